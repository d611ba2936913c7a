//! What the parts draw on, and the text styles that they share.

use super::drawn::Drawn;
use super::ledger::Ledger;
use super::partition::Sides;
use super::rect::Rect;
use crate::area::Area;
use crate::frame::Frame;
use crate::kit::control::{Control, Input, PlacedInput};
use crate::kit::picture::{Importance, Label, Subject, Tile};
use crate::list::{Anchor, Font, Item};
use crate::model::{Party, Tone};
use crate::palette::Paint;
use crate::path::Point;
use crate::scale::Scale;
use crate::sim::Address;
use crate::view::View;

pub(super) const TEXT: Font = Font::regular(12.0);
pub(super) const BOLD: Font = Font::bold(12.0);
pub(super) const TITLE: Font = Font::bold(13.0);
/// The height of a line of text, and of a title.
pub(super) const LINE: f64 = 16.0;
pub(super) const TITLE_LINE: f64 = 20.0;

/// The class of a label that gives way to a wall.
pub(super) const REMARK: &str = "remark";

/// A place where messages start and end.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Machine {
    pub addresses: Vec<Address>,
    pub area: Area,
}

pub(super) struct Sheet<'a> {
    pub frame: &'a Frame,
    pub view: &'a View,
    pub is_wide: bool,
    pub least_importance: Importance,
    /// Whether parts drop details, as a last resort before the stage scrolls.
    pub is_tight: bool,
    pub sides: Sides,
    pub has_side_tags: bool,
    pub marks: Drawn,
    pub ledger: Ledger,
    /// Whether the current part is inside a machine, and whether that machine is down.
    pub is_inside: bool,
    pub is_down: bool,
    /// The name that is drawn on that machine.
    pub name: Option<String>,
    /// Whether the current tiles are votes.
    pub is_tally: bool,
    pub zones: Vec<Item>,
    pub items: Vec<Item>,
    pub timers: Vec<Item>,
    /// The parties of a space-time part. It draws the messages between them itself, as tokens with trails.
    pub lanes: Vec<Address>,
    pub tokens: Vec<Item>,
    pub trails: Vec<Item>,
    pub machines: Vec<Machine>,
    /// The clients whose boxes are on the current machine's card, and those on earlier cards, with the card.
    pub boxes: Vec<Address>,
    pub guests: Vec<(Address, Area)>,
    /// The box around the members of the group that is open.
    pub open_group: Option<Machine>,
    /// The table rows that stand for a machine. Messages do not go to them.
    pub rows: Vec<(Address, Area)>,
    /// What messages go around.
    pub obstacles: Vec<Area>,
    pub tiles: Vec<(Rect, Tile)>,
    /// The box of the last chart and its plot area, so that a timeline below it can share its time axis.
    pub last_plot: Option<(Rect, Rect)>,
    pub scales: Vec<Scale>,
    pub controls: Vec<Control>,
    pub inputs: Vec<PlacedInput>,
    /// Where each key of a hash ring is, with its hash.
    pub ring_keys: Vec<(Point, u64)>,
    /// See [`KeyRing::colors`](crate::kit::picture::key_ring::KeyRing::colors).
    pub ring_colors: Vec<u16>,
}

impl<'a> Sheet<'a> {
    pub(super) fn new(frame: &'a Frame, view: &'a View, is_wide: bool) -> Sheet<'a> {
        Sheet {
            frame,
            view,
            is_wide,
            least_importance: Importance::Aside,
            is_tight: false,
            sides: Sides::of(&frame.stage),
            has_side_tags: false,
            marks: Drawn::default(),
            ledger: Ledger::default(),
            is_inside: false,
            is_down: false,
            name: None,
            is_tally: false,
            zones: Vec::new(),
            items: Vec::new(),
            timers: Vec::new(),
            lanes: Vec::new(),
            tokens: Vec::new(),
            trails: Vec::new(),
            machines: Vec::new(),
            boxes: Vec::new(),
            guests: Vec::new(),
            open_group: None,
            rows: Vec::new(),
            obstacles: Vec::new(),
            tiles: Vec::new(),
            last_plot: None,
            scales: Vec::new(),
            controls: Vec::new(),
            inputs: Vec::new(),
            ring_keys: Vec::new(),
            ring_colors: Vec::new(),
        }
    }

    /// A word that the layout adds, or the author's replacement for it.
    pub(super) fn own_word(&self, ours: &'a str) -> &'a str {
        self.frame
            .annotations
            .picture
            .as_deref()
            .and_then(|picture| picture.own_labels.get(ours))
            .unwrap_or(ours)
    }

    pub(super) fn cited(&self) -> &'a [Subject] {
        self.frame.annotations.picture.as_deref().map_or(&[], |picture| &picture.cited)
    }

    pub(super) fn party(&self, address: Address) -> Option<&'a Party> {
        let parties = &self.frame.stage.parties;
        let by_number = address.node().and_then(|node| parties.get(node.index()));
        by_number.into_iter().chain(parties).find(|party| party.address == address)
    }

    pub(super) fn push(&mut self, item: Item) {
        self.items.push(item);
    }

    /// Writes the name of the current machine.
    pub(super) fn push_name(&mut self, at: Point, name: &str, font: Font, anchor: Anchor) {
        let ink = if self.is_down { Paint::Muted } else { Paint::Ink };
        self.name.get_or_insert_with(|| name.to_owned());
        self.push(line(at, name, font, anchor).class("name").fill(ink));
    }

    /// Has the host lay an invisible input over a box.
    pub(super) fn place_input(&mut self, key: String, rect: Rect, input: &Input) {
        if self.view.has_controls {
            let (at, size) = ((rect.x, rect.y), (rect.width, rect.height));
            self.inputs.push(PlacedInput { key, at, size, input: input.clone() });
        }
    }

    /// Keeps messages out of a box.
    pub(super) fn occupy(&mut self, rect: Rect) {
        if !self.is_inside {
            self.obstacles.push(rect.area(0.0));
        }
    }

    /// The state of a machine that is down is gray, except for what is harmful.
    pub(super) fn tone(&self, tone: Tone) -> Tone {
        if self.is_down && tone != Tone::Bad { Tone::Absent } else { tone }
    }

    /// Writes one line, centered vertically in a box, and returns its width.
    pub(super) fn write(
        &mut self,
        rect: Rect,
        label: &Label,
        font: Font,
        anchor: Anchor,
        paint: Paint,
    ) -> f64 {
        let text = fit(label, font, rect.width);
        let width = font.width(&text);
        if !text.is_empty() {
            let x = match anchor {
                Anchor::Start => rect.x,
                Anchor::Middle => rect.center().0,
                Anchor::End => rect.right(),
            };
            let tooltip = if text == label.text { "" } else { label.text.as_str() };
            self.push(line((x, rect.center().1), text, font, anchor).fill(paint).tooltip(tooltip));
        }
        width
    }

    /// Writes as many lines as the box holds, centered vertically in it or from its top.
    pub(super) fn write_lines(&mut self, rect: Rect, label: &Label, style: Paragraph) {
        let lines = wrap(label, style.font, rect.width, style.lines_in(rect));
        let free = rect.height - lines.len() as f64 * style.leading;
        let mut rest = Rect { y: rect.y + if style.from_top { 0.0 } else { free / 2.0 }, ..rect };
        for text in lines {
            self.write(rest.take_top(style.leading), &text.into(), style.font, style.anchor, style.paint);
        }
    }

    /// Writes a title above a part, unless it is empty.
    pub(super) fn title(&mut self, rect: &mut Rect, title: &Label) {
        if !title.is_empty() {
            self.write(rect.take_top(TITLE_LINE), title, TITLE, Anchor::Start, Paint::Ink);
        }
    }
}

#[derive(Clone, Copy)]
pub(super) struct Paragraph {
    pub font: Font,
    pub anchor: Anchor,
    pub paint: Paint,
    pub leading: f64,
    pub from_top: bool,
}

impl Paragraph {
    fn lines_in(self, rect: Rect) -> usize {
        (((rect.height + 2.0) / self.leading) as usize).max(1)
    }

    /// A note: muted, or bold in the color of its tone.
    pub(super) fn note(tone: Tone, anchor: Anchor) -> Paragraph {
        Paragraph { font: note_font(tone), anchor, paint: Paint::text(tone), leading: 14.0, from_top: false }
    }
}

pub(super) fn note_font(tone: Tone) -> Font {
    if tone == Tone::Bad { BOLD } else { TEXT }
}

pub(super) fn title_height(title: &Label) -> f64 {
    if title.is_empty() { 0.0 } else { TITLE_LINE }
}

/// A line of text whose middle is at this height.
pub(super) fn line((x, y): Point, text: impl Into<String>, font: Font, anchor: Anchor) -> Item {
    Item::text((x, y + 0.35 * font.size), text, font, anchor)
}

/// The longest form of a label that fits whole.
pub(super) fn whole(label: &Label, font: Font, width: f64) -> Option<&str> {
    label.forms().find(|text| font.width(text) <= width)
}

/// The longest form of a label that fits, or its shortest one with an ellipsis.
pub(super) fn fit(label: &Label, font: Font, width: f64) -> String {
    match whole(label, font, width) {
        Some(text) => text.to_owned(),
        None => font.fit(label.shortest(), width),
    }
}

fn wrap_whole(label: &Label, font: Font, width: f64, lines_max: usize) -> Option<Vec<&str>> {
    let splits_no_word =
        |text: &&str| text.split(' ').all(|word| !word.is_ascii() || font.width(word) <= width);
    label
        .forms()
        .filter(splits_no_word)
        .map(|text| font.wrap(text, width))
        .find(|lines| lines.len() <= lines_max)
}

fn wrap(label: &Label, font: Font, width: f64, lines_max: usize) -> Vec<String> {
    if let Some(lines) = wrap_whole(label, font, width, lines_max) {
        return lines.into_iter().map(str::to_owned).collect();
    }
    let lines = font.wrap(label.shortest(), width);
    let (kept, rest) = lines.split_at((lines_max - 1).min(lines.len().saturating_sub(2)));
    kept.iter().map(|text| (*text).to_owned()).chain([font.fit(&rest.join(" "), width)]).collect()
}
