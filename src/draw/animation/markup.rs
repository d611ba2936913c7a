//! Turns items into compact elements, whose styles are shared classes.

use super::{Clock, Numbered};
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

#[derive(Default)]
pub(super) struct Styles {
    classes: Numbered,
    paints: Vec<Paint>,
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
        let mut rules = Vec::new();
        for (property, paint) in [("fill", style.fill), ("stroke", style.stroke)] {
            let Some(paint) = paint else { continue };
            if !self.paints.contains(&paint) {
                self.paints.push(paint);
            }
            // The fixed color is for viewers without custom properties.
            rules.push(format!("{property}:{};{property}:var(--{})", paint.light(), paint.name()));
        }
        rules.extend(style.stroke.map(|_| format!("stroke-width:{}", Number(style.width))));
        rules.extend(style.dash.map(|dash| format!("stroke-dasharray:{}", Pair(dash))));
        rules.extend(style.round.then(|| "stroke-linecap:round".to_owned()));
        rules.extend(style.opacity.map(|opacity| format!("opacity:{}", Number(opacity))));
        if let Shape::Text { font, anchor, .. } = shape {
            rules.push(format!(
                "font-size:{}px;font-weight:{};text-anchor:{}",
                Number(font.size),
                font.weight,
                anchor.name()
            ));
        }
        self.classes.number(rules.join(";"))
    }

    /// Repeats the light theme's styles as attributes, for a host that blocks style sheets.
    pub(super) fn with_attributes(&self, markup: &str) -> String {
        self.classes.0.iter().fold(markup.to_owned(), |markup, (rules, number)| {
            let fixed = rules
                .split(';')
                .filter(|rule| !rule.contains("var("))
                .filter_map(|rule| rule.split_once(':'));
            // A countdown has a dash pattern of its own.
            let fixed =
                fixed.filter(|(name, _)| *name != "stroke-dasharray" || !markup.contains("pathLength=\""));
            let attributes = String::from_iter(fixed.map(|(name, value)| format!(r#" {name}="{value}""#)));
            let class = format!(r#" class="s{number}""#);
            markup.replace(&class, &format!("{class}{attributes}"))
        })
    }

    pub(super) fn css(&self) -> String {
        let theme = |color: fn(Paint) -> &'static str| {
            Vec::from_iter(self.paints.iter().map(|paint| format!("--{}:{}", paint.name(), color(*paint))))
                .join(";")
        };
        let classes = self.classes.0.iter().map(|(rules, number)| format!(".s{number}{{{rules}}}"));
        format!(
            "svg{{{}}}@media (prefers-color-scheme:dark){{svg{{{}}}}}\n{}\n",
            theme(Paint::light),
            theme(Paint::dark),
            String::from_iter(classes)
        )
    }
}
