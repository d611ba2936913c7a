//! The SVG text back end. Its output has no style sheet or `style` attribute, so it passes a strict CSP.

use std::fmt::{self, Write};

use super::list::{Anchor, DisplayList, Item, Shape, Style};
use super::palette::Paint;
use super::path::{Number, Pair};
use crate::ink::escape;

/// How colours are written.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Theme {
    /// Fixed colours of the light theme, which every SVG viewer understands.
    Light,
    /// CSS colours that follow the page's custom properties and colour scheme.
    Themed,
}

impl Theme {
    fn colour(self, paint: Paint) -> String {
        match self {
            Theme::Light => paint.light().to_owned(),
            Theme::Themed => paint.themed(),
        }
    }
}

/// CairoSVG reads only the first family, and has no fallback for the characters that it lacks.
pub(crate) const CHINESE_FONTS: &str = "Noto Sans CJK SC, PingFang SC, Microsoft YaHei, sans-serif";
pub(crate) const PAGE_FONTS: &str = "system-ui, sans-serif";

/// A complete SVG document.
pub fn document(list: &DisplayList, theme: Theme) -> String {
    document_in(list, theme, PAGE_FONTS)
}

pub(crate) fn document_in(list: &DisplayList, theme: Theme, fonts: &str) -> String {
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {}\" width=\"{}\" height=\"{}\" \
         font-family=\"{fonts}\" role=\"img\">\n<title>{}</title>\n{}</svg>\n",
        Pair((list.width, list.height)),
        Number(list.width * list.scale),
        Number(list.height * list.scale),
        escape(&list.label),
        elements(list, theme),
    )
}

/// One `<g>` element per layer, without a root element.
pub fn elements(list: &DisplayList, theme: Theme) -> String {
    let mut svg = String::new();
    // Writing to a string cannot fail.
    let _ = list.layers.iter().filter(|layer| !layer.items.is_empty()).try_for_each(|layer| {
        writeln!(svg, r#"<g class="{}">"#, escape(&layer.key))?;
        layer.items.iter().try_for_each(|item| write_item(&mut svg, item, list.now_us, theme))?;
        writeln!(svg, "</g>")
    });
    svg
}

impl Shape {
    /// The name of its SVG element.
    pub fn tag(&self) -> &'static str {
        match self {
            Shape::Rect { .. } => "rect",
            Shape::Circle { .. } => "circle",
            Shape::Path { .. } => "path",
            Shape::Text { .. } => "text",
            Shape::Group { .. } => "g",
        }
    }
}

impl Anchor {
    /// The value of SVG's `text-anchor`.
    pub fn name(self) -> &'static str {
        match self {
            Anchor::Start => "start",
            Anchor::Middle => "middle",
            Anchor::End => "end",
        }
    }
}

fn write_item(svg: &mut String, item: &Item, time_us: u64, theme: Theme) -> fmt::Result {
    let is_group = matches!(item.shape, Shape::Group { .. });
    if !is_group && item.style.fill.or(item.style.stroke).is_none() {
        return Ok(());
    }
    write!(svg, "<{}", item.shape.tag())?;
    let origin = item.origin(time_us);
    if origin != (0.0, 0.0) {
        write!(svg, r#" transform="translate({})""#, Pair(origin))?;
    }
    let mut content = String::new();
    if !item.tooltip.is_empty() {
        write!(content, "<title>{}</title>", escape(&item.tooltip))?;
    }
    match &item.shape {
        Shape::Rect { width, height, radius } => {
            write!(
                svg,
                r#" width="{}" height="{}" rx="{}""#,
                Number(*width),
                Number(*height),
                Number(*radius)
            )?;
        }
        Shape::Circle { radius } => write!(svg, r#" r="{}""#, Number(*radius))?,
        Shape::Path { .. } => write!(svg, r#" d="{}""#, item.outline(time_us).unwrap_or_default())?,
        Shape::Text { text, font, anchor } => {
            let (size, weight, anchor) = (Number(font.size), font.weight, anchor.name());
            write!(svg, r#" font-size="{size}" font-weight="{weight}" text-anchor="{anchor}""#)?;
            content.push_str(&escape(text));
        }
        Shape::Group { items } => {
            content.push('\n');
            items.iter().try_for_each(|child| write_item(&mut content, child, time_us, theme))?;
        }
    }
    if !is_group {
        write_style(svg, &item.style, theme)?;
    }
    if content.is_empty() { writeln!(svg, "/>") } else { writeln!(svg, ">{content}</{}>", item.shape.tag()) }
}

fn write_style(svg: &mut String, style: &Style, theme: Theme) -> fmt::Result {
    write!(svg, r#" fill="{}""#, style.fill.map(|paint| theme.colour(paint)).as_deref().unwrap_or("none"))?;
    if let Some(paint) = style.stroke {
        write!(svg, r#" stroke="{}" stroke-width="{}""#, theme.colour(paint), Number(style.width))?;
    }
    if let Some(dash) = style.dash {
        write!(svg, r#" stroke-dasharray="{}""#, Pair(dash))?;
    }
    if style.round {
        svg.push_str(r#" stroke-linecap="round""#);
    }
    style.opacity.map_or(Ok(()), |opacity| write!(svg, r#" opacity="{}""#, Number(opacity)))
}
