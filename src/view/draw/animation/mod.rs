//! The animated SVG back end. It writes CSS keyframes and no script, so that the image plays in an `<img>`.
//!
//! Each shape is written once, with the intervals in which it shows. All times are in ms from the start of the image.

mod captions;
mod keyframes;
mod markup;
mod tracks;

use std::ops::Range;

pub use self::captions::Caption;
use self::markup::Styles;
use self::tracks::Tracks;
use crate::ink::escape;
use crate::kit::control::Control;
use crate::list::{Anchor, DisplayList, Font, Item};
use crate::palette::Paint;
use crate::path::Number;

/// How a frame's motions are shown.
#[derive(Clone, Copy, Debug)]
enum Clock {
    /// As they are at this time, in µs.
    Stopped(u64),
    /// Their clock is behind the image's by this many ms.
    Running(i64),
}

/// Collects frames.
#[derive(Default)]
pub struct Animator {
    styles: Styles,
    stage: Tracks,
    captions: Vec<(Range<i64>, Caption)>,
    duration_ms: i64,
    width: f64,
    height: f64,
    scale: f64,
}

/// A finished image.
#[derive(Debug)]
pub struct Image {
    pub svg: String,
    pub width: f64,
    pub height: f64,
}

impl Animator {
    /// The time at which the next frame starts.
    pub fn duration_ms(&self) -> i64 {
        self.duration_ms
    }

    /// What the latest frame says.
    pub fn last_caption(&self) -> Caption {
        self.captions.last().map(|(_, caption)| caption.clone()).unwrap_or_default()
    }

    /// A lower bound of the image's size.
    pub fn bytes(&self) -> usize {
        self.stage.bytes()
    }

    /// Adds a frame whose motions run until their clock reads `until_us`.
    pub fn play(&mut self, list: &DisplayList, until_us: u64, caption: Caption) {
        let now_ms = ms(list.now_us);
        self.push(list, ms(until_us) - now_ms, Clock::Running(self.duration_ms - now_ms), caption);
    }

    /// Adds a still. The last frame must be one: readers who prefer reduced motion see only that.
    pub fn hold(&mut self, list: &DisplayList, duration_us: u64, caption: Caption) {
        self.push(list, ms(duration_us), Clock::Stopped(list.now_us), caption);
    }

    fn push(&mut self, list: &DisplayList, duration_ms: i64, clock: Clock, caption: Caption) {
        if duration_ms <= 0 {
            return;
        }
        let times = self.duration_ms..self.duration_ms + duration_ms;
        self.duration_ms = times.end;
        self.scale = list.scale;
        self.width = (list.width * list.scale).round();
        self.height = self.height.max((list.height * list.scale).ceil());
        let boxes = Vec::from_iter(list.controls.iter().map(disabled_box));
        self.stage.push(self.styles.sprites(&mut list.items().chain(&boxes), clock), &times);
        match self.captions.last_mut() {
            Some((shown, last)) if *last == caption => shown.end = times.end,
            _ => self.captions.push((times, caption)),
        }
    }

    /// Writes the document. `description` is its text alternative.
    pub fn finish(self, description: &str, language: &str) -> Image {
        let real_ms = self.duration_ms;
        self.finish_in(real_ms, description, language)
    }

    /// The same, but the image plays at the speed at which it takes `real_ms`.
    pub fn finish_in(mut self, real_ms: i64, description: &str, language: &str) -> Image {
        let Animator { width, duration_ms, .. } = self;
        let band = self.captions.iter().map(|(_, caption)| caption.height(width)).fold(0.0, f64::max);
        let height = self.height + band;
        let mut behind = Tracks::default();
        for (times, caption) in &self.captions {
            let paper = Item::rect((0.0, 0.0), width, height, 8.0).fill(Paint::Paper);
            let items = [paper, caption.item(width).at((0.0, self.height))];
            behind.push(self.styles.sprites(&mut items.iter(), Clock::Stopped(0)), times);
        }
        let scope = scope_of(&format!(
            "{description} {width} {height} {real_ms} {duration_ms} {}",
            self.stage.bytes()
        ));
        let mut keyframes = keyframes::Keyframes::new(duration_ms, scope.clone());
        let behind = behind.markup(&mut keyframes, &self.styles);
        let stage = self.stage.markup(&mut keyframes, &self.styles);
        let fonts =
            if language.starts_with("zh") { crate::svg::CHINESE_FONTS } else { crate::svg::PAGE_FONTS };
        let svg = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {0} {1}\" width=\"{0}\" height=\"{1}\" \
             font-family=\"{fonts}\" fill=\"none\" role=\"img\" id=\"still\" class=\"{scope}\" lang=\"{language}\">\n\
             <title>{2}</title>\n<style>{3}{4}</style>\n{behind}<g transform=\"scale({5})\">{stage}</g></svg>\n",
            Number(width),
            Number(height),
            escape(description),
            self.styles.css(&scope),
            keyframes.css(real_ms),
            keyframes::thousandths(self.scale),
        );
        Image { svg, width, height }
    }
}

/// Five letters that tell images apart. Style sheets that are inlined in one page share their selectors and animation names.
fn scope_of(summary: &str) -> String {
    // FNV-1a.
    let hash = summary
        .bytes()
        .fold(0x811c_9dc5_u32, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193));
    (0..5).map(|place| char::from(b'a' + (hash / 26_u32.pow(place) % 26) as u8)).collect()
}

/// An image has no native input to lay over a command box.
fn disabled_box(Control { at: (x, y), size: (width, height), suggestion, .. }: &Control) -> Item {
    let (font, padding) = (Font::regular(16.0), 10.0);
    let text = font.fit(suggestion, width - 2.0 * padding);
    let baseline = (x + padding, y + height / 2.0 + 0.35 * font.size);
    Item::group(vec![
        Item::rect((*x, *y), *width, *height, 9.0).fill(Paint::Soft).stroke(Paint::Edge, 1.5),
        Item::text(baseline, text, font, Anchor::Start).fill(Paint::Muted),
    ])
}

fn ms(us: u64) -> i64 {
    (us / 1_000) as i64
}

/// Numbers texts, so that each is written once.
#[derive(Default)]
struct Numbered(std::collections::BTreeMap<String, usize>);

impl Numbered {
    fn number(&mut self, text: String) -> usize {
        let next = self.0.len();
        *self.0.entry(text).or_insert(next)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::list::Layer;

    fn image(frames: &[&[&str]]) -> String {
        let mut animator = Animator::default();
        for texts in frames {
            let item = |text: &&str| Item::text((0.0, 0.0), *text, Font::regular(12.0), Anchor::Start);
            let mut list = DisplayList::new(400.0, 100.0, "");
            list.layers.push(Layer::new("all", texts.iter().map(item).collect()));
            animator.hold(&list, 1_000_000, Caption::default());
        }
        animator.finish("", "en").svg
    }

    fn texts(svg: &str) -> Vec<&str> {
        svg.split("</text>").filter_map(|part| part.rsplit('>').next()).filter(|it| *it != "\n").collect()
    }

    #[test]
    fn a_shape_that_returns_is_written_once() {
        let svg = image(&[&["a", "c"], &["b", "c"], &["a", "c"], &["a", "c"]]);
        assert_eq!(texts(&svg), ["b", "a", "c"]);
        assert!(svg.contains("{0%,50%{visibility:visible}25%{visibility:hidden}}"), "{svg}");
    }

    #[test]
    fn a_shape_is_repeated_to_keep_the_paint_order() {
        assert_eq!(texts(&image(&[&["a", "b", "c"], &["c", "a", "b"]])), ["c", "a", "b", "c"]);
    }

    #[test]
    fn text_is_escaped() {
        assert_eq!(texts(&image(&[&["<b>&"]])), ["&lt;b&gt;&amp;"]);
    }
}
