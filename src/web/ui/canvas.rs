//! Canvases: what is painted on them is written to a list first, and the list is painted by `static/painter.js`, in a
//! worker where the browser can do that. Without a graphics card that is most of the work of a frame.

use std::cell::Cell;
use std::f64::consts::TAU;

use js_sys::{Array, Float32Array};
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::HtmlCanvasElement;
use yew::NodeRef;

use super::colours::Colours;
use super::dom;
use super::stage::svg::tenths;
use crate::scene::draw::{Anchor, Font, Item, Point, Segment, Shape, Style};

#[wasm_bindgen(module = "/static/painter.js")]
extern "C" {
    fn paints_itself() -> bool;
    fn prepare();
    fn paint_on(
        canvas: &HtmlCanvasElement,
        width: f64,
        height: f64,
        ratio: f64,
        list: Float32Array,
        words: Array,
    );
}

/// Starts the worker ahead of need. A canvas stays blank until the worker is running.
pub(crate) fn start_painter() {
    prepare();
}

/// Whether the page paints itself, because the browser gives it no worker for that.
pub(crate) fn is_painted_here() -> bool {
    paints_itself()
}

/// What to do next, in the order in which `static/painter.js` knows it.
#[derive(Clone, Copy)]
enum Op {
    BeginPath,
    MoveTo,
    LineTo,
    Arc,
    Rect,
    RoundRect,
    Stroke,
    Fill,
    FillRect,
    Text,
    StrokeColour,
    FillColour,
    LineWidth,
    LineCap,
    Alpha,
    Dash,
    NoDash,
    Font,
    TextAlign,
}

/// Display-list items as drawing commands, in CSS pixels. Every sketch begins with an empty canvas.
#[derive(PartialEq, Default)]
pub(crate) struct Sketch {
    list: Vec<f32>,
    words: Vec<String>,
    /// The style and font that the commands so far have set.
    style: Option<Style>,
    font: Option<Font>,
    /// Whether a path in that style has been started but not painted.
    is_path_open: bool,
}

impl Sketch {
    /// An empty list.
    pub(crate) fn new() -> Sketch {
        Sketch::default()
    }

    fn push(&mut self, op: Op, figures: &[f64]) {
        self.list.push(f32::from(op as u8));
        self.list.extend(figures.iter().map(|figure| *figure as f32));
    }

    /// The place of a word among the words.
    fn word(&mut self, word: &str) -> f64 {
        let known = self.words.iter().position(|known| known == word);
        let at = known.unwrap_or(self.words.len());
        if known.is_none() {
            self.words.push(word.to_owned());
        }
        at as f64
    }

    fn push_word(&mut self, op: Op, word: &str) {
        let word = self.word(word);
        self.push(op, &[word]);
    }

    /// Paints items as they are at this time. Consecutive shapes of one style become a single path.
    pub(crate) fn items(&mut self, items: &[Item], time_us: u64, colours: &Colours) {
        for item in items {
            self.item(item, (0.0, 0.0), time_us, colours);
        }
        self.paint_path();
    }

    fn item(&mut self, item: &Item, parent: Point, time_us: u64, colours: &Colours) {
        let (origin, style) = (item.origin(time_us), item.style);
        let (x, y) = (parent.0 + origin.0, parent.1 + origin.1);
        for child in item.children() {
            self.item(child, (x, y), time_us, colours);
        }
        if style.fill.or(style.stroke).is_none() {
            return;
        }
        self.set_style(style, colours);
        if let Shape::Text { text, font, anchor } = &item.shape {
            if self.font.replace(*font) != Some(*font) {
                self.push_word(
                    Op::Font,
                    &format!("{} {}px {}", font.weight, tenths(font.size), colours.font),
                );
            }
            self.push_word(Op::TextAlign, if *anchor == Anchor::Middle { "center" } else { anchor.name() });
            let text = self.word(text);
            return self.push(Op::Text, &[text, x, y]);
        }
        if !std::mem::replace(&mut self.is_path_open, true) {
            self.push(Op::BeginPath, &[]);
        }
        match item.shape {
            Shape::Rect { width, height, radius } => self.push(Op::RoundRect, &[x, y, width, height, radius]),
            Shape::Circle { radius } => {
                self.push(Op::MoveTo, &[x + radius, y]);
                self.push(Op::Arc, &[x, y, radius, 0.0, TAU]);
            }
            _ => self.segments(item.outline(time_us).unwrap_or_default().segments(), (x, y), style),
        }
        // Its fill has to cover the outlines of earlier shapes.
        if style.fill.and(style.stroke).is_some() {
            self.paint_path();
        }
    }

    fn segments(&mut self, segments: &[Segment], (x, y): Point, style: Style) {
        // Canvas angles are in radians, with 0 on the right.
        let angle = |turn: f64| (turn - 0.25) * TAU;
        // Thousands of squares are filled much faster one by one than as a path.
        let square = if style.stroke.is_none() { Op::FillRect } else { Op::Rect };
        for segment in segments {
            match *segment {
                Segment::Move(to) => self.push(Op::MoveTo, &[x + to.0, y + to.1]),
                Segment::Line(to) => self.push(Op::LineTo, &[x + to.0, y + to.1]),
                Segment::Arc { centre, radius, from, to } => {
                    self.push(Op::Arc, &[x + centre.0, y + centre.1, radius, angle(from), angle(to)]);
                }
                Segment::Square(centre, half) => {
                    self.push(square, &[x + centre.0 - half, y + centre.1 - half, 2.0 * half, 2.0 * half]);
                }
                _ => {}
            }
        }
    }

    fn paint_path(&mut self) {
        let Some(style) = self.style.filter(|_| std::mem::take(&mut self.is_path_open)) else { return };
        for op in [style.fill.and(Some(Op::Fill)), style.stroke.and(Some(Op::Stroke))].into_iter().flatten() {
            self.push(op, &[]);
        }
    }

    fn set_style(&mut self, style: Style, colours: &Colours) {
        if self.style == Some(style) {
            return;
        }
        self.paint_path();
        self.style = Some(style);
        self.push(Op::Alpha, &[style.opacity.unwrap_or(1.0)]);
        if let Some(fill) = style.fill {
            self.push_word(Op::FillColour, colours.paint(fill));
        }
        if let Some(stroke) = style.stroke {
            self.push_word(Op::StrokeColour, colours.paint(stroke));
            self.push(Op::LineWidth, &[style.width]);
            self.push_word(Op::LineCap, if style.round { "round" } else { "butt" });
            match style.dash {
                Some((dash, gap)) => self.push(Op::Dash, &[dash, gap]),
                None => self.push(Op::NoDash, &[]),
            }
        }
    }
}

/// A canvas of the document.
pub(crate) struct Canvas {
    element: HtmlCanvasElement,
    width: f64,
    height: f64,
    scale: f64,
    /// What it shows, and in how many pixels for each CSS pixel.
    shown: Cell<Option<(Sketch, f64)>>,
}

impl Canvas {
    /// Gives a canvas this size, in units of which each is so many CSS pixels. Nothing if it is not there.
    pub(crate) fn new(node: &NodeRef, width: f64, height: f64, scale: f64) -> Option<Canvas> {
        Some(Canvas::of(node.cast()?, width, height, scale))
    }

    /// The same for an element that Yew does not manage.
    pub(crate) fn of(element: HtmlCanvasElement, width: f64, height: f64, scale: f64) -> Canvas {
        dom::set_property(&element, "width", &format!("{}px", tenths(width * scale)));
        dom::set_property(&element, "height", &format!("{}px", tenths(height * scale)));
        Canvas { element, width, height, scale, shown: Cell::default() }
    }

    /// Shows a sketch, in place of what it showed. Nothing is painted if that was the same.
    pub(crate) fn show(&self, sketch: Sketch) {
        let ratio = dom::pixel_ratio() * self.scale;
        let wanted = (sketch, ratio);
        if self.shown.take().as_ref() != Some(&wanted) {
            let list = Float32Array::from(wanted.0.list.as_slice());
            let words: Array = wanted.0.words.iter().map(wasm_bindgen::JsValue::from).collect();
            paint_on(&self.element, self.width, self.height, ratio, list, words);
        }
        self.shown.set(Some(wanted));
    }
}
