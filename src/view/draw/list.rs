//! The display list: everything that a back end needs to know.

use std::borrow::Cow;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::motion::{Effect, Motion};
use super::palette::Paint;
use super::path::{Path, Point, snap};
use crate::Selection;
use crate::sparse::{is_default, serialize_sparsely};

/// A picture made of primitives.
#[derive(Clone, PartialEq, Debug, Default, Deserialize)]
#[non_exhaustive]
pub struct DisplayList {
    /// The width in units.
    pub width: f64,
    /// The height in units.
    pub height: f64,
    /// CSS pixels per unit.
    pub scale: f64,
    /// The accessible name of the picture.
    pub label: String,
    /// The time at which a still picture evaluates motions, in µs.
    pub now_us: u64,
    /// The layers, back to front.
    pub layers: Vec<Layer>,
    /// The scales that its charts need for their own values.
    pub scales: Vec<crate::Scale>,
    /// The inputs that a host lays over it.
    pub controls: Vec<crate::kit::control::Control>,
    /// Where the host places its input fields.
    pub inputs: Vec<crate::kit::control::PlacedInput>,
}

impl DisplayList {
    /// An empty picture whose units are pixels.
    pub fn new(width: f64, height: f64, label: impl Into<String>) -> DisplayList {
        DisplayList { width, height, scale: 1.0, label: label.into(), ..DisplayList::default() }
    }

    /// The top-level items of all layers, back to front.
    pub fn items(&self) -> impl DoubleEndedIterator<Item = &Item> {
        self.layers.iter().flat_map(|layer| &layer.items)
    }
}

/// Items that change together.
#[derive(Clone, PartialEq, Debug, Default, Deserialize)]
#[non_exhaustive]
pub struct Layer {
    /// Identifies the layer within its list.
    pub key: Cow<'static, str>,
    /// Whether the items move. A back end may paint such a layer on a canvas.
    pub animated: bool,
    /// Whether there are too many items to give each a DOM element cheaply.
    pub dense: bool,
    /// The items, back to front.
    pub items: Vec<Item>,
}

impl Layer {
    /// A still layer.
    pub fn new(key: &'static str, items: Vec<Item>) -> Layer {
        Layer { key: key.into(), items, ..Layer::default() }
    }
}

/// A primitive with its position, style and behaviour.
#[derive(Clone, PartialEq, Debug, Deserialize)]
#[non_exhaustive]
pub struct Item {
    /// Identifies the item among its siblings from one list to the next. Items without a key are matched in order.
    pub key: Cow<'static, str>,
    /// Space-separated names for tests and tools. They carry no styling, except that a DOM back end shows keyboard focus
    /// by stroking the `ring` of a target.
    pub class: Cow<'static, str>,
    /// The item's origin, relative to that of its parent.
    pub at: Point,
    /// What is drawn.
    pub shape: Shape,
    /// How it is painted. Groups have no style.
    pub style: Style,
    /// What clicking it selects. Only top-level items have a target.
    pub target: Option<Target>,
    /// Plain text to show on hover.
    pub tooltip: String,
    /// How it moves.
    pub motion: Option<Motion>,
}

/// A drawing primitive.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(remote = "Self")]
#[non_exhaustive]
pub enum Shape {
    /// A rectangle whose top left corner is the origin.
    Rect {
        /// The width.
        width: f64,
        /// The height.
        height: f64,
        /// The corner radius.
        radius: f64,
    },
    /// A circle around the origin.
    Circle {
        /// The radius.
        radius: f64,
    },
    /// An outline.
    Path {
        /// The path data.
        d: Path,
    },
    /// One line of text whose baseline passes through the origin.
    Text {
        /// Plain text, never markup.
        text: String,
        /// The font.
        font: Font,
        /// Which part of the line is at the origin.
        anchor: Anchor,
    },
    /// Items that share an origin.
    Group {
        /// The children, back to front.
        items: Vec<Item>,
    },
}

/// The horizontal alignment of text, named as in SVG.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Anchor {
    /// The text starts at the origin.
    Start,
    /// The text is centred on the origin.
    Middle,
    /// The text ends at the origin.
    End,
}

/// A size and weight of the host's sans-serif typeface.
#[derive(Clone, Copy, PartialEq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Font {
    /// The size in units.
    pub size: f64,
    /// The CSS font weight.
    pub weight: u16,
}

impl Font {
    /// Regular text.
    pub const fn regular(size: f64) -> Font {
        Font { size, weight: 400 }
    }

    /// Bold text.
    pub const fn bold(size: f64) -> Font {
        Font { size, weight: 650 }
    }
}

/// How a primitive is painted. The default paints nothing.
#[derive(Clone, Copy, PartialEq, Debug, Default, Deserialize)]
#[non_exhaustive]
pub struct Style {
    /// The colour of the interior, or of text.
    pub fill: Option<Paint>,
    /// The colour of the outline.
    pub stroke: Option<Paint>,
    /// The width of the outline.
    pub width: f64,
    /// The lengths of a dash and a gap.
    pub dash: Option<(f64, f64)>,
    /// Whether lines have round caps.
    pub round: bool,
    /// The opacity, if it is below 1.
    pub opacity: Option<f64>,
}

/// Makes an item selectable.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Target {
    /// What the item represents.
    pub selection: Selection,
    /// The accessible name.
    pub label: String,
    /// Whether it is currently selected.
    pub selected: bool,
}

serialize_sparsely!(DisplayList {
    width, height, scale, label, now_us, layers,
    scales unless Vec::is_empty, controls unless Vec::is_empty, inputs unless Vec::is_empty,
});
serialize_sparsely!(Layer { key, animated unless is_default, dense unless is_default, items });
serialize_sparsely!(Item {
    key unless is_default, class unless is_default, at unless is_default, shape, style unless is_default,
    target unless Option::is_none, tooltip unless String::is_empty, motion unless Option::is_none,
});
serialize_sparsely!(Style {
    fill unless is_default, stroke unless is_default, width unless is_default, dash unless is_default,
    round unless is_default, opacity unless is_default,
});

/// A shape in JSON.
#[derive(Serialize)]
#[serde(remote = "Shape", tag = "type", rename_all = "snake_case")]
enum TaggedShape {
    Rect { width: f64, height: f64, radius: f64 },
    Circle { radius: f64 },
    Path { d: Path },
    Text { text: String, font: Font, anchor: Anchor },
    Group { items: Vec<Item> },
}

impl Serialize for Shape {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match serializer.is_human_readable() {
            true => TaggedShape::serialize(self, serializer),
            false => Shape::serialize(self, serializer),
        }
    }
}

impl<'de> Deserialize<'de> for Shape {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Shape, D::Error> {
        Shape::deserialize(deserializer)
    }
}

impl Item {
    fn new(shape: Shape) -> Item {
        let (key, class, at, style, target, tooltip, motion) = Default::default();
        Item { key, class, at, shape, style, target, tooltip, motion }
    }

    /// A rectangle with this top left corner.
    pub fn rect(corner: Point, width: f64, height: f64, radius: f64) -> Item {
        Item::new(Shape::Rect { width: snap(width), height: snap(height), radius: snap(radius) }).at(corner)
    }

    /// A circle.
    pub fn circle(centre: Point, radius: f64) -> Item {
        Item::new(Shape::Circle { radius: snap(radius) }).at(centre)
    }

    /// A path.
    pub fn path(d: Path) -> Item {
        Item::new(Shape::Path { d })
    }

    /// A straight line.
    pub fn line(from: Point, to: Point) -> Item {
        Item::path(Path::through([from, to]))
    }

    /// A line of text in [`Paint::Ink`].
    pub fn text(at: Point, text: impl Into<String>, font: Font, anchor: Anchor) -> Item {
        Item::new(Shape::Text { text: text.into(), font, anchor }).at(at).fill(Paint::Ink)
    }

    /// A group.
    pub fn group(items: Vec<Item>) -> Item {
        Item::new(Shape::Group { items })
    }

    /// Sets the origin.
    pub fn at(mut self, (x, y): Point) -> Item {
        self.at = (snap(x), snap(y));
        self
    }

    /// Sets the key.
    pub fn key(mut self, key: impl Into<Cow<'static, str>>) -> Item {
        self.key = key.into();
        self
    }

    /// Sets the class.
    pub fn class(mut self, class: impl Into<Cow<'static, str>>) -> Item {
        self.class = class.into();
        self
    }

    /// Fills the shape.
    pub fn fill(mut self, paint: Paint) -> Item {
        self.style.fill = Some(paint);
        self
    }

    /// Outlines the shape.
    pub fn stroke(mut self, paint: Paint, width: f64) -> Item {
        (self.style.stroke, self.style.width) = (Some(paint), width);
        self
    }

    /// Dashes the outline.
    pub fn dash(mut self, dash: f64, gap: f64) -> Item {
        self.style.dash = Some((dash, gap));
        self
    }

    /// Rounds the line caps.
    pub fn round(mut self) -> Item {
        self.style.round = true;
        self
    }

    /// Makes the shape translucent.
    pub fn opacity(mut self, opacity: f64) -> Item {
        self.style.opacity = Some(opacity).filter(|opacity| *opacity < 1.0);
        self
    }

    /// Makes the item selectable.
    pub fn target(mut self, selection: Selection, label: impl Into<String>, selected: bool) -> Item {
        self.target = Some(Target { selection, label: label.into(), selected });
        self
    }

    /// Sets the tooltip.
    pub fn tooltip(mut self, tooltip: impl Into<String>) -> Item {
        self.tooltip = tooltip.into();
        self
    }

    /// Animates the item.
    pub fn motion(mut self, motion: Motion) -> Item {
        self.motion = Some(motion);
        self
    }

    /// The children of a group; empty for other shapes.
    pub fn children(&self) -> &[Item] {
        if let Shape::Group { items } = &self.shape { items } else { &[] }
    }

    /// The origin at this time.
    pub fn origin(&self, time_us: u64) -> Point {
        match &self.motion {
            Some(motion) if motion.effect == Effect::Travel => motion.position(time_us),
            _ => self.at,
        }
    }

    /// The outline of a path at this time; `None` for other shapes.
    pub fn outline(&self, time_us: u64) -> Option<Cow<'_, Path>> {
        let Shape::Path { d } = &self.shape else { return None };
        Some(match self.motion.as_ref().map(|motion| (motion.effect, motion)) {
            Some((Effect::Trail, motion)) => Cow::Owned(motion.trail(time_us)),
            Some((Effect::Countdown, motion)) => Cow::Owned(d.prefix(1.0 - motion.progress(time_us))),
            _ => Cow::Borrowed(d),
        })
    }
}
