//! Turns items into compact elements, whose styles are shared classes.

use super::Clock;
use crate::ink::escape;
use crate::list::{Item, Shape};
use crate::motion::{Effect, Motion};
use crate::palette::Paint;
use crate::path::{Number, Pair, Path, Point};

/// A shape, or a group that moves as one.
pub(super) struct Sprite<'a> {
    pub markup: String,
    /// Tells apart tokens that look alike.
    pub key: &'a str,
    /// With the lag of its clock.
    pub motion: Option<(Motion, i64)>,
}

/// Custom properties would be shorter, but CairoSVG and WeasyPrint paint them black.
#[derive(PartialEq)]
struct Class {
    /// Each property with its value in the light theme.
    light: Vec<(&'static str, String)>,
    /// Those that the dark theme replaces.
    dark: Vec<(&'static str, String)>,
}

#[derive(Default)]
pub(super) struct Styles {
    /// The position of each is its number.
    classes: Vec<Class>,
}

impl Styles {
    /// A frame's sprites, back to front.
    pub(super) fn sprites<'a>(
        &mut self,
        items: &mut dyn Iterator<Item = &'a Item>,
        clock: Clock,
    ) -> Vec<Sprite<'a>> {
        let mut sprites = Vec::new();
        items.for_each(|item| self.collect(item, (0.0, 0.0), &item.key, clock, &mut sprites));
        sprites
    }

    fn collect<'a>(
        &mut self,
        item: &Item,
        parent: Point,
        key: &'a str,
        clock: Clock,
        into: &mut Vec<Sprite<'a>>,
    ) {
        let time_us = match (clock, &item.motion) {
            (Clock::Running(lag_ms), Some(motion)) => {
                let markup = self.moving(item, motion, parent);
                return into.push(Sprite { markup, key, motion: Some((motion.clone(), lag_ms)) });
            }
            (Clock::Running(_), None) => 0,
            (Clock::Stopped(time_us), _) => time_us,
        };
        let (x, y) = item.origin(time_us);
        let origin = (parent.0 + x, parent.1 + y);
        item.children().iter().for_each(|child| self.collect(child, origin, key, clock, into));
        into.extend(self.element(item, origin, time_us).map(|markup| Sprite {
            markup,
            key: "",
            motion: None,
        }));
    }

    /// The item without its motion. An enclosing group then animates its position or its dash offset.
    fn moving(&mut self, item: &Item, motion: &Motion, parent: Point) -> String {
        let mut whole = Item { motion: None, ..item.clone() };
        match motion.effect {
            Effect::Travel => whole.at = (0.0, 0.0),
            Effect::Trail => {
                whole.shape = Shape::Path { d: Path::through(super::keyframes::corners(motion)) }
            }
            Effect::Countdown => {}
        }
        let is_stroked = motion.effect != Effect::Travel;
        if is_stroked {
            whole.style.dash = Some((1.0, 2.0));
        }
        let mut parts = Vec::new();
        self.collect(&whole, parent, "", Clock::Stopped(0), &mut parts);
        let markup: String = parts.into_iter().map(|part| part.markup).collect();
        if is_stroked { markup.replacen("<path", r#"<path pathLength="1""#, 1) } else { markup }
    }

    fn element(&mut self, item: &Item, origin: Point, time_us: u64) -> Option<String> {
        item.style.fill.or(item.style.stroke)?;
        let x = Number(origin.0);
        let y = Number(origin.1);
        let rest = match &item.shape {
            Shape::Rect { width, height, radius } => format!(
                r#"x="{x}" y="{y}" width="{}" height="{}" rx="{}"/>"#,
                Number(*width),
                Number(*height),
                Number(*radius)
            ),
            Shape::Circle { radius } => format!(r#"cx="{x}" cy="{y}" r="{}"/>"#, Number(*radius)),
            // Dashed as in the live figure, because a cut curve would end slightly elsewhere.
            Shape::Path { d }
                if let Some(motion @ Motion { effect: Effect::Countdown, .. }) = &item.motion =>
            {
                format!(
                    r#"transform="translate({x} {y})" pathLength="1" stroke-dasharray="1 2" stroke-dashoffset="{}" d="{d}"/>"#,
                    super::keyframes::dash_offset(motion, time_us)
                )
            }
            Shape::Path { .. } if origin == (0.0, 0.0) => format!(r#"d="{}"/>"#, item.outline(time_us)?),
            Shape::Path { .. } => {
                format!(r#"transform="translate({x} {y})" d="{}"/>"#, item.outline(time_us)?)
            }
            Shape::Text { text, .. } => format!(r#"x="{x}" y="{y}">{}</text>"#, escape(text)),
            Shape::Group { .. } => return None,
        };
        Some(format!(r#"<{} class="s{}" {rest}"#, item.shape.tag(), self.class(item)))
    }

    fn class(&mut self, Item { style, shape, .. }: &Item) -> usize {
        let colors = |color: fn(Paint) -> &'static str| {
            let paints = [("fill", style.fill), ("stroke", style.stroke)].into_iter();
            Vec::from_iter(paints.filter_map(|(property, paint)| Some((property, color(paint?).to_owned()))))
        };
        let mut light = colors(Paint::light);
        light.extend(style.stroke.map(|_| ("stroke-width", Number(style.width).to_string())));
        light.extend(style.dash.map(|dash| ("stroke-dasharray", Pair(dash).to_string())));
        light.extend(style.round.then(|| ("stroke-linecap", "round".to_owned())));
        light.extend(style.opacity.map(|opacity| ("opacity", Number(opacity).to_string())));
        if let Shape::Text { font, anchor, .. } = shape {
            light.push(("font-size", format!("{}px", Number(font.size))));
            light.push(("font-weight", font.weight.to_string()));
            light.push(("text-anchor", anchor.name().to_owned()));
        }
        let class = Class { light, dark: colors(Paint::dark) };
        self.classes.iter().position(|known| *known == class).unwrap_or_else(|| {
            self.classes.push(class);
            self.classes.len() - 1
        })
    }

    /// Repeats the light theme's styles as attributes, for a host that blocks style sheets.
    pub(super) fn with_attributes(&self, markup: &str) -> String {
        // A countdown has a dash pattern of its own.
        let is_countdown = markup.contains("pathLength=\"");
        self.classes.iter().enumerate().fold(markup.to_owned(), |markup, (number, class)| {
            let fixed = class.light.iter().filter(|(name, _)| *name != "stroke-dasharray" || !is_countdown);
            let attributes = String::from_iter(fixed.map(|(name, value)| format!(r#" {name}="{value}""#)));
            let class = format!(r#" class="s{number}""#);
            markup.replace(&class, &format!("{class}{attributes}"))
        })
    }

    /// The rules apply only below the class `scope`.
    pub(super) fn css(&self, scope: &str) -> String {
        let rules = |theme: fn(&Class) -> &[(&'static str, String)]| {
            String::from_iter(self.classes.iter().enumerate().map(|(number, class)| {
                let declarations = theme(class).iter().map(|(name, value)| format!("{name}:{value}"));
                format!(".{scope} .s{number}{{{}}}", Vec::from_iter(declarations).join(";"))
            }))
        };
        let (light, dark) = (rules(|class| &class.light), rules(|class| &class.dark));
        format!("{light}\n@media (prefers-color-scheme:dark){{{dark}}}\n")
    }
}
