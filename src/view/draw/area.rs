//! Rounded rectangles, for collision and hit tests.

use super::list::{Anchor, DisplayList, Item, Shape};
use super::path::{Point, distance};

/// A rounded rectangle; a circle if the corner radius equals both half sizes.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub(crate) struct Area {
    pub centre: Point,
    /// Half the width and half the height.
    pub half: Point,
    pub corner: f64,
}

impl Area {
    pub(super) fn rect(centre: Point, width: f64, height: f64) -> Area {
        Area { centre, half: (width / 2.0, height / 2.0), corner: 0.0 }
    }

    pub(super) fn circle(centre: Point, radius: f64) -> Area {
        Area { centre, half: (radius, radius), corner: radius }
    }

    pub(super) fn is_circle(self) -> bool {
        self.half == (self.corner, self.corner)
    }

    pub(super) fn grown(self, by: f64) -> Area {
        Area { half: (self.half.0 + by, self.half.1 + by), corner: self.corner + by, ..self }
    }

    /// The distance between the two outlines; negative if the areas overlap.
    pub(super) fn gap(self, other: Area) -> f64 {
        let corner = self.corner + other.corner;
        let x = (self.centre.0 - other.centre.0).abs() - self.half.0 - other.half.0 + corner;
        let y = (self.centre.1 - other.centre.1).abs() - self.half.1 - other.half.1 + corner;
        // `f64::max` is a library call in WebAssembly, and routing spends its time here.
        let larger = if x > y { x } else { y };
        (if x > 0.0 && y > 0.0 { distance((x, y), (0.0, 0.0)) } else { larger }) - corner
    }

    /// Whether it lies between the origin and this corner.
    pub(super) fn is_within(self, (width, height): Point) -> bool {
        let Area { centre: (x, y), half, .. } = self;
        x >= half.0 && y >= half.1 && x + half.0 <= width && y + half.1 <= height
    }

    /// Its outline as an unpainted item.
    pub(super) fn item(self) -> Item {
        let Area { centre: (x, y), half, corner } = self;
        if self.is_circle() {
            return Item::circle((x, y), corner);
        }
        Item::rect((x - half.0, y - half.1), 2.0 * half.0, 2.0 * half.1, corner)
    }

    /// The area of an item, relative to the origin of its parent.
    pub(super) fn placed(item: &Item) -> Option<Area> {
        let area = Area::of(&item.shape)?;
        Some(Area { centre: (item.at.0 + area.centre.0, item.at.1 + area.centre.1), ..area })
    }

    /// The area of a shape, relative to its origin. Paths and groups have none.
    fn of(shape: &Shape) -> Option<Area> {
        match shape {
            Shape::Rect { width, height, .. } => {
                Some(Area::rect((width / 2.0, height / 2.0), *width, *height))
            }
            Shape::Circle { radius } => Some(Area::circle((0.0, 0.0), *radius)),
            Shape::Text { text, font, anchor } => {
                let width = font.width(text);
                let x = match anchor {
                    Anchor::Start => width / 2.0,
                    Anchor::Middle => 0.0,
                    Anchor::End => -width / 2.0,
                };
                Some(Area::rect((x, -0.35 * font.size), width, font.size))
            }
            Shape::Path { .. } | Shape::Group { .. } => None,
        }
    }
}

impl Item {
    /// The distance from a point to the item, and the innermost tooltip of its nearest part.
    fn probe(&self, (x, y): Point, time_us: u64) -> Option<(f64, &str)> {
        let origin = self.origin(time_us);
        let local = (x - origin.0, y - origin.1);
        let own = Area::of(&self.shape).map(|area| (area.gap(Area::circle(local, 0.0)).max(0.0), ""));
        let children = self.children().iter().rev().filter_map(|child| child.probe(local, time_us));
        let (gap, tooltip) = children.chain(own).min_by(|a, b| a.0.total_cmp(&b.0))?;
        Some((gap, if tooltip.is_empty() { &self.tooltip } else { tooltip }))
    }
}

impl DisplayList {
    /// The nearest, then frontmost, item with a target or tooltip within `reach` of a point, and its tooltip there.
    pub fn hit(&self, point: Point, reach: f64, time_us: u64) -> Option<(&Item, &str)> {
        let candidates = self.items().rev().filter(|item| item.target.is_some() || !item.tooltip.is_empty());
        let probed = candidates.filter_map(|item| Some((item.probe(point, time_us)?, item)));
        let ((gap, tooltip), item) = probed.min_by(|a, b| a.0.0.total_cmp(&b.0.0))?;
        (gap <= reach).then_some((item, tooltip))
    }
}
