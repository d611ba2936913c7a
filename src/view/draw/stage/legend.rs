//! The strip below the stage: what the symbols on it mean, and which invariant has been violated.

use super::glyphs::{self, LETTER_RADIUS_MIN, ORIGIN, SMALL, SMALL_BOLD, label};
use super::layout::{LEGEND_ROW, StageLayout, Status};
use super::parties::{INITIAL_MIN, LABELLED_MIN, TIMER_MIN, initial};
use crate::frame::Frame;
use crate::lang::Lang;
use crate::list::{Anchor, Item};
use crate::model::{Fate, Message, Party};
use crate::palette::Paint;
use crate::path::Path;
use crate::{say, word};

const MARGIN: f64 = 6.0;
/// The width of a symbol with the space after it, and the space between entries.
const SYMBOL: f64 = 22.0;
const GAP: f64 = 10.0;
const SYMBOL_CENTRE: f64 = 9.0;
/// The space for the count of entries that do not fit.
const OVERFLOW: f64 = 24.0;

pub(super) fn legend(layout: &StageLayout, frame: &Frame, lang: Lang) -> Vec<Item> {
    let (width, height) = layout.size;
    let middle = |rows_left: u8| height - 3.0 - (f64::from(rows_left.max(1)) - 0.5) * LEGEND_ROW;
    let (mut x, mut rows_left) = (MARGIN, layout.legend_rows);
    let mut items = Vec::new();
    if let Some(invariant) = frame.annotations.violated() {
        let text = say!(lang, "Violated: {invariant}", "违反：{invariant}");
        let text = SMALL_BOLD.fit(&text, width - 2.0 * MARGIN - 32.0);
        let wide = SMALL_BOLD.width(&text) + 32.0;
        let banner = Item::group(vec![
            Item::rect((0.0, -9.0), wide, 18.0, 5.0).class("box").fill(Paint::Bad),
            glyphs::alert(Paint::OnBad, Paint::Bad).at((13.0, 0.5)),
            label((wide / 2.0 + 10.0, 0.0), text, SMALL_BOLD).fill(Paint::OnBad),
        ]);
        items.push(
            Item::rect((1.0, 1.0), width - 2.0, height - 2.0, 9.0).key("border").stroke(Paint::Bad, 2.0),
        );
        items.push(
            banner
                .key("violation")
                .class("violation")
                .at((x, middle(rows_left)))
                .tooltip(&frame.stage.headline),
        );
        x += wide + GAP;
    } else if let Some(hazard) = frame.annotations.hazard() {
        let text = say!(lang, "Hazard: {hazard}", "后果：{hazard}");
        let text = SMALL_BOLD.fit(&text, width - 2.0 * MARGIN - 16.0);
        let wide = SMALL_BOLD.width(&text) + 16.0;
        let banner = Item::group(vec![
            Item::rect((0.0, -9.0), wide, 18.0, 5.0).class("box").fill(Paint::Amber),
            label((wide / 2.0, 0.0), text, SMALL_BOLD).fill(Paint::OnAmber),
        ]);
        let banner = banner.key("hazard").class("hazard").at((x, middle(rows_left)));
        items.push(banner.tooltip(&frame.stage.headline));
        x += wide + GAP;
    }
    if rows_left == 0 {
        return items;
    }
    let mut omitted = Vec::new();
    for (symbol, name) in entries(layout, frame, lang) {
        let wide = SYMBOL + SMALL.width(name);
        if x + wide > width - MARGIN && rows_left > 1 {
            (x, rows_left) = (MARGIN, rows_left - 1);
        }
        if rows_left == 1 && x + wide > width - MARGIN - OVERFLOW {
            omitted.push(name);
            continue;
        }
        let text = Item::text((SYMBOL - SYMBOL_CENTRE, 4.0), name, SMALL, Anchor::Start).fill(Paint::Muted);
        let entry = Item::group(vec![symbol.class(""), text]).key(name.to_owned());
        items.push(entry.class("legend-entry").at((x + SYMBOL_CENTRE, middle(rows_left))));
        x += wide + GAP;
    }
    if !omitted.is_empty() && x - GAP + OVERFLOW <= width - MARGIN {
        let count =
            Item::text((width - MARGIN, middle(1) + 4.0), format!("+{}", omitted.len()), SMALL, Anchor::End);
        items.push(count.fill(Paint::Muted).tooltip(omitted.join(", ")));
    }
    items
}

/// The symbols that are on the stage now, most important first.
fn entries<'a>(layout: &StageLayout, frame: &'a Frame, lang: Lang) -> Vec<(Item, &'a str)> {
    let stage = &frame.stage;
    let mut kinds: Vec<&Message> = Vec::new();
    for message in stage.messages.iter().filter(|message| message.fate != Fate::Lost) {
        if let Err(at) = kinds.binary_search_by(|known| known.kind.cmp(&message.kind)) {
            kinds.insert(at, message);
        }
    }
    let radius = layout.message_radius().min(LETTER_RADIUS_MIN);
    let mut entries: Vec<(Item, &str)> = kinds
        .into_iter()
        .map(|message| (Item::group(glyphs::message(message, radius)), &*message.kind))
        .collect();
    let half = layout.detail.body.half.1;
    let any_message = |fate| stage.messages.iter().any(|message| message.fate == fate);
    let any_marker = |test: fn(&Party) -> bool| half >= LABELLED_MIN && stage.parties.iter().any(test);
    if !stage.cuts.is_empty() {
        entries.push((glyphs::cross(4.5), word!(lang, "link cut, message lost", "链路切断、消息丢失")));
    } else if any_message(Fate::Lost) {
        entries.push((glyphs::cross(4.5), word!(lang, "message lost", "消息丢失")));
    }
    if any_marker(|party| party.paused) || any_message(Fate::Held) {
        entries.push((glyphs::pause(), word!(lang, "paused", "已暂停")));
    }
    if layout.detail.rows > 0
        && frame.annotations.durable.iter().any(|state| state.badge.is_some() || !state.tail.is_empty())
    {
        let symbol = Item::circle(ORIGIN, 6.5).stroke(Paint::Absent, 1.5).dash(2.5, 2.5);
        entries.push((symbol, word!(lang, "crashed: state on disk", "已崩溃：磁盘上的状态")));
    }
    if any_marker(|party| party.is_locked) {
        entries.push((glyphs::lock(Paint::Muted), word!(lang, "locked", "已加锁")));
    }
    if layout.detail.status == Status::Initial && half >= INITIAL_MIN {
        for Party { role, .. } in stage.parties.iter().filter(|party| party.address.node().is_some()) {
            if entries.iter().all(|(_, name)| name != role) {
                entries.push((label(ORIGIN, initial(role), SMALL), role));
            }
        }
    }
    let spoke =
        |tone| Item::line((-5.0, 0.0), (5.0, 0.0)).stroke(Paint::line(tone), 5.0).round().opacity(0.4);
    let named = &frame.annotations.quorum_names;
    // The colors of named quorums cannot be guessed, so these entries come first.
    entries.splice(0..0, named.iter().map(|(tone, name)| (spoke(*tone), name.as_str())));
    if let Some(quorum) = stage.quorums.first().filter(|_| named.is_empty()) {
        entries.push((spoke(quorum.tone), word!(lang, "quorum", "法定人数")));
    }
    if half >= TIMER_MIN && stage.parties.iter().any(|party| party.timer.is_some()) {
        let mut arc = Path::default();
        arc.arc(ORIGIN, 6.0, 0.0, 0.7);
        entries.push((Item::path(arc).stroke(Paint::Muted, 2.0).round(), word!(lang, "timer", "定时器")));
    }
    if any_marker(|party| party.unsynced) {
        entries.push((glyphs::unsynced(Paint::Muted), word!(lang, "awaiting fsync", "等待 fsync")));
    }
    entries
}
