//! The inside of a card in the tier layout: its name, captions and queue, as far as its size allows.

use super::glyphs::{SMALL, SMALL_BOLD};
use super::{annex, queues};
use crate::area::Area;
use crate::kit::picture::Label;
use crate::kit::tiers::Queue;
use crate::list::{Anchor, Font, Item};
use crate::model::Party;
use crate::palette::Paint;

/// The least and the greatest height of a line.
const LINE_MIN: f64 = 12.0;
const LINE_MAX: f64 = 16.0;
/// The least height and width of a line with a badge or a log.
const CELLS_LINE_MIN: f64 = 15.0;
const CELLS_WIDTH_MIN: f64 = 50.0;
/// The space between two things on a line.
const GAP: f64 = 5.0;
/// On a card of one line, text gives way until the queue has this width.
const LANE_WIDTH_MIN: f64 = 18.0;

/// The items on a body that is centered on the origin.
pub(super) fn card(party: &Party, given: Option<&Label>, body: Area, queue: Option<&Queue>) -> Vec<Item> {
    let (half_width, height) = (body.half.0, 2.0 * body.half.1);
    let width = 2.0 * (half_width - (half_width * 0.12).clamp(3.5, 8.0)).max(0.5);
    let inner = height - 2.0 * (height * 0.1 - 1.5).clamp(0.5, 5.0);
    let lines = (inner / LINE_MIN).floor();
    let mut card = Card { party, given, width, items: Vec::new() };
    match queue {
        Some(queue) if lines >= 2.0 => card.stacked(queue, inner),
        Some(queue) => card.inline(queue, height, lines >= 1.0),
        None if lines >= 1.0 => card.plain(inner),
        None => {}
    }
    card.items
}

/// The text, with an ellipsis if necessary. Nothing if only a meaningless stub of it would fit.
fn shortened(text: &str, room: f64) -> String {
    if room < 55.0 && SMALL.width(text) > room { String::new() } else { SMALL.fit(text, room) }
}

struct Card<'a> {
    party: &'a Party,
    /// The script's name for it.
    given: Option<&'a Label>,
    /// The width inside the padding.
    width: f64,
    items: Vec<Item>,
}

impl Card<'_> {
    /// The name, with captions below it.
    fn plain(&mut self, height: f64) {
        let Party { role, figure, badge, tail, .. } = self.party;
        let texts = [role, figure].into_iter().filter(|text| !shortened(text, self.width).is_empty()).count();
        let has_cells = (badge.is_some() || !tail.is_empty()) && self.width >= CELLS_WIDTH_MIN;
        let lines = (height / LINE_MIN).floor().min((1 + texts + usize::from(has_cells)).min(3) as f64);
        let line = (height / lines).min(LINE_MAX);
        let y = -(lines - 1.0) * line / 2.0;
        self.name((0.0, y), self.width, line, Anchor::Middle);
        self.captions(y + line, line, lines - 1.0, Anchor::Middle);
    }

    /// The name and the count, then captions, then the queue.
    fn stacked(&mut self, queue: &Queue, height: f64) {
        let captions = ((height - 2.0 * LINE_MIN - 3.0) / LINE_MIN).floor().clamp(0.0, 1.0);
        let line = (height / (captions + 2.0)).min(LINE_MAX);
        let (left, y) = (-self.width / 2.0, (line - height) / 2.0);
        let mut free = self.width - self.name((left, y), self.width, line, Anchor::Start) - GAP;
        let start = self.width / 2.0 - free;
        if self.party.up {
            free -= self.count(queue, y, free);
        }
        if captions == 0.0 {
            let caption = self.caption(free);
            if SMALL.width(&caption) <= free {
                self.muted((start, y), caption, Anchor::Start);
            }
        }
        self.captions(y + line, line, captions, Anchor::Start);
        let lane = height - (captions + 1.0) * line - 2.0;
        let area = Area::rect((0.0, (height - lane) / 2.0 - 0.5), self.width, lane);
        self.items.push(queues::queue(queue, area, self.party));
    }

    /// The name, the queue and the count side by side.
    fn inline(&mut self, queue: &Queue, height: f64, has_text: bool) {
        let (mut left, mut right) = (-self.width / 2.0, self.width / 2.0);
        if has_text {
            // Short names get equal room, so that the queues of a tier line up.
            let room = self.width - LANE_WIDTH_MIN - 2.0;
            let name = self.name((left, 0.0), room, LINE_MIN, Anchor::Start);
            left += name.max(SMALL_BOLD.width("n00").min(room)).max(0.0) + 2.0;
            let count = SMALL.width(&queue.capacity.to_string()) + GAP;
            if right - left - count >= 2.0 * LANE_WIDTH_MIN {
                self.count(queue, 0.0, count);
                right -= count;
            }
        }
        let area = Area::rect(((left + right) / 2.0, 0.0), right - left, (height * 0.62).min(13.0));
        self.items.push(queues::queue(queue, area, self.party));
    }

    /// Writes the name, or else the address or the number, and returns the width that it takes.
    fn name(&mut self, (x, y): (f64, f64), room: f64, line: f64, anchor: Anchor) -> f64 {
        let (name, address) = (self.party.name.as_str(), self.party.address.to_string());
        let large = if line >= 14.0 && self.width >= 90.0 { Font::bold(12.5) } else { SMALL_BOLD };
        let number = address.trim_start_matches('n');
        let usual = Label::of_forms([name, &address, number].map(str::to_owned).into());
        let small = self.given.unwrap_or(&usual).forms().map(|form| (form, SMALL_BOLD));
        let Some((text, font)) =
            [(name, large)].into_iter().chain(small).find(|(text, font)| font.width(text) <= room)
        else {
            return 0.0;
        };
        let item = Item::text((x, y + 0.35 * font.size), text, font, anchor).key("name").class("name");
        self.items.push(item.fill(if self.party.up { Paint::Ink } else { Paint::Muted }));
        font.width(text)
    }

    /// Writes the number of waiting jobs at the right, with the capacity if any number leaves room for it. Returns the
    /// width that it reserves.
    fn count(&mut self, queue: &Queue, y: f64, room: f64) -> f64 {
        let (waiting, capacity) = (queues::waiting(queue), queue.capacity);
        let short = SMALL.width(&capacity.max(waiting).to_string());
        let (text, width) = match 2.0 * short + SMALL.width("/") {
            _ if capacity == 0 || short > room => return 0.0,
            long if long <= room => (format!("{waiting}/{capacity}"), long),
            _ => (waiting.to_string(), short),
        };
        let paint = match waiting {
            0 => Paint::Muted,
            _ if waiting >= capacity => Paint::Bad,
            _ => Paint::Ink,
        };
        let item = Item::text((self.width / 2.0, y + 3.85), text, SMALL, Anchor::End);
        self.items.push(item.key("count").class("count").fill(paint));
        width + GAP
    }

    /// The role and the figure in one line. If only one fits, it is the figure, because the heading names the role.
    fn caption(&self, room: f64) -> String {
        let Party { role, figure, up, address, .. } = self.party;
        let both = [role, ", ", figure].concat();
        match () {
            () if figure.is_empty() || address.node().is_none() => role.clone(),
            () if SMALL.width(&both) <= room => both,
            () if *up && SMALL.width(figure) <= room => figure.clone(),
            () if shortened(role, room).is_empty() => figure.clone(),
            () => role.clone(),
        }
    }

    /// Fills up to two lines, the first of which is centered on `y`. A badge or a log takes the last one.
    fn captions(&mut self, y: f64, line: f64, mut lines: f64, anchor: Anchor) {
        let party = self.party;
        if lines >= 1.0 && line >= CELLS_LINE_MIN && self.width >= CELLS_WIDTH_MIN {
            let badge = party.badge.as_ref().map(|cell| annex::badge(cell, party, self.width));
            if let Some(cells) =
                badge.or_else(|| (!party.tail.is_empty()).then(|| annex::log(party, self.width)))
            {
                lines -= 1.0;
                self.items.push(cells.at((0.0, y + lines * line)));
            }
        }
        let x = if anchor == Anchor::Start { -self.width / 2.0 } else { 0.0 };
        if lines >= 2.0 {
            self.muted((x, y), shortened(&party.role, self.width), anchor);
            self.muted((x, y + line), shortened(&party.figure, self.width), anchor);
        } else if lines >= 1.0 {
            self.muted((x, y), shortened(&self.caption(self.width), self.width), anchor);
        }
    }

    fn muted(&mut self, (x, y): (f64, f64), text: String, anchor: Anchor) {
        self.items.push(Item::text((x, y + 3.85), text, SMALL, anchor).class("figure").fill(Paint::Muted));
    }
}
