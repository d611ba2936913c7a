//! Nodes and clients, with their state markers and timers.

use std::borrow::Cow;

use super::annex;
use super::glyphs::{self, ORIGIN, SMALL, label};
use super::layout::{StageLayout, Status};
use super::marks::perimeter;
use crate::area::Area;
use crate::frame::Frame;
use crate::kit::picture::Label;
use crate::list::{Font, Item};
use crate::model::{Party, Stage, Tone};
use crate::motion::{Effect, Motion};
use crate::palette::Paint;
use crate::view::View;
use crate::{Lang, Selection};
use crate::{say, word};

/// The least half height of a node with text and markers, and of one with a timer.
pub(super) const LABELLED_MIN: f64 = 12.0;
pub(super) const TIMER_MIN: f64 = 7.0;
/// The least half height of a node with the initial of its role.
pub(super) const INITIAL_MIN: f64 = 20.0;

/// The party; if it has crashed, with the state that it would recover.
fn with_durable_state<'a>(party: &'a Party, frame: &Frame, lang: Lang) -> Cow<'a, Party> {
    let Some(state) = frame.annotations.durable.iter().find(|state| party.address.node() == Some(state.node))
    else {
        return Cow::Borrowed(party);
    };
    let mut party = party.clone();
    let hints = state.badge.iter().map(|cell| cell.hint.as_str());
    let parts: Vec<&str> =
        [state.figure.as_str()].into_iter().chain(hints).filter(|part| !part.is_empty()).collect();
    if !parts.is_empty() {
        let status = say!(lang, "{}, {} (on disk)", "{}, {}（磁盘上）", party.role, parts.join(", "));
        party.description = party.description.replacen(&party.role, &status, 1);
    }
    let state = state.clone();
    Cow::Owned(Party {
        figure: state.figure,
        tail: state.tail,
        badge: state.badge,
        is_locked: state.is_locked,
        ..party
    })
}

pub(super) fn parties(layout: &StageLayout, frame: &Frame, view: &View) -> Vec<Item> {
    let cut_off = view.partition_line.map(|line| layout.minority(line)).unwrap_or_default();
    let violator = frame.annotations.violation.as_ref().and_then(|violation| violation.party);
    let draw =
        |party: &Party| {
            let party = &*with_durable_state(party, frame, view.lang);
            let (address, slot, tone) = (party.address, layout.slot(party.address)?, party.tone);
            let body = Area { centre: ORIGIN, ..slot.body };
            let (is_client, violates) = (address.node().is_none(), violator == Some(address));
            let is_selected = view.selection == Some(Selection::Party(address));
            let (is_acting, is_pointed) = (view.acting == Some(address), view.highlighted.contains(&address));

            let rim = if is_client { 3.0 } else { (body.half.1 * 0.6).clamp(4.0, 8.5) };
            let halo = match party.tone {
                _ if violates => Some((Paint::Bad, 0.45)),
                Tone::Leader => Some((Paint::Amber, 0.34)),
                Tone::Contender | Tone::Bad => Some((Paint::line(party.tone), 0.13)),
                _ => None,
            };
            let mut items = Vec::with_capacity(6);
            items.extend(halo.map(|(paint, opacity)| {
                body.grown(rim - 1.5).item().key("halo").fill(paint).opacity(opacity)
            }));
            let ring = body.grown(rim).item().class("ring");
            items.push(match () {
                () if is_selected => ring.stroke(Paint::Ink, 2.0),
                () if is_pointed => ring.stroke(Paint::Ink, 3.0),
                () if is_acting => ring.stroke(Paint::Cursor, 2.0),
                () => ring,
            });
            let shape = body.item().class("body").fill(Paint::soft(tone)).stroke(Paint::line(tone), 1.8);
            items.push(match () {
                () if cut_off.contains(&address) => shape.stroke(Paint::Bad, 1.8).dash(6.0, 4.0),
                () if !party.up => shape.dash(3.5, 4.5),
                () if party.paused => shape.fill(Paint::Soft).dash(10.0, 4.0),
                () => shape,
            });
            let description = party.description.clone();
            if body.half.1 >= LABELLED_MIN {
                items.extend(inscription(
                    party,
                    frame.annotations.given_name(address),
                    body,
                    layout.detail.status,
                ));
                items.extend(annex::annex(party, slot, &layout.detail));
                let badge_has_lock = party.badge.is_some() && layout.detail.rows > 0;
                items.extend(markers(party, body, Paint::line(tone), badge_has_lock, violates, view.lang));
            }
            let mut name = description.clone();
            if items.iter().any(|item| item.key == "tail") {
                let cells: Vec<&str> = party.tail.iter().map(|cell| cell.text.as_str()).collect();
                name += &say!(view.lang, "; log: {}", "；日志：{}", cells.join(", "));
            }
            let name = super::accessible_name::spoken(&name, &items);
            let flags = [
                (is_client, "is-client"),
                (!party.up, "is-down"),
                (party.paused, "is-paused"),
                (is_selected, "is-selected"),
                (is_acting, "is-here"),
                (is_pointed, "is-pointed"),
            ];
            let group = Item::group(items)
                .at(slot.body.centre)
                .key(address.to_string())
                .class(glyphs::class("party", tone, &flags));
            Some(group.target(Selection::Party(address), name, is_selected).tooltip(description))
        };
    frame.stage.parties.iter().filter_map(draw).collect()
}

/// One letter abbreviates an English role; a Chinese one takes two characters.
pub(super) fn initial(role: &str) -> String {
    role.chars().take(if role.is_ascii() { 1 } else { 2 }).map(|letter| letter.to_ascii_uppercase()).collect()
}

/// The text inside a body.
fn inscription(party: &Party, given: Option<&Label>, body: Area, status: Status) -> Vec<Item> {
    let half = body.half.1;
    // The width of the body at the edge of the line that is further from the centre.
    let width = |y: f64, font: Font| {
        let into_corner = (y.abs() + 0.4 * font.size - (half - body.corner)).clamp(0.0, body.corner);
        2.0 * (body.half.0 - body.corner + (body.corner.powi(2) - into_corner.powi(2)).sqrt()) - 2.0
    };
    let line = |y: f64, text: &str, font: Font| label((0.0, y), font.fit(text, width(y, font)), font);
    let name = |y: f64, size: f64| {
        let forms = given.into_iter().flat_map(Label::forms);
        let mut forms = forms.flat_map(|form| [(form, Font::bold(size)), (form, glyphs::SMALL_BOLD)]);
        let fitting = forms.find(|(form, font)| font.width(form) <= width(y, *font));
        let (text, font) = fitting.unwrap_or((&party.name, Font::bold(size)));
        line(y, text, font).class("name").fill(if party.up { Paint::Ink } else { Paint::Muted })
    };
    let figure = |y: f64, text: &str| line(y, text, SMALL).class("figure").fill(Paint::Muted);
    match status {
        Status::Inside if half >= 30.0 => {
            vec![name(-14.0, 16.0), figure(2.5, &party.role), figure(16.5, &party.figure)]
        }
        Status::Inside if half >= 20.0 => {
            vec![name(-13.5, 13.0), figure(0.5, &party.role), figure(13.5, &party.figure)]
        }
        Status::Initial if half >= INITIAL_MIN => {
            vec![name(-5.0, 13.0), figure(8.5, &initial(&party.role))]
        }
        // The number alone is more useful than a truncated name.
        _ if half < 14.0 && given.is_none() && party.name.len() > 2 => {
            vec![line(0.0, party.name.trim_start_matches('n'), glyphs::SMALL_BOLD).class("name")]
        }
        _ => vec![name(0.0, (half * 0.75).clamp(11.0, 16.0).round())],
    }
}

/// State markers, one at each corner of a body.
fn markers(
    party: &Party,
    body: Area,
    paint: Paint,
    badge_has_lock: bool,
    violates: bool,
    lang: Lang,
) -> Vec<Item> {
    let inset = 0.29 * body.corner;
    let (x, y) = (body.half.0 - inset + 6.0, body.half.1 - inset + 1.0);
    let mut items = Vec::new();
    if party.unsynced {
        let tooltip = word!(lang, "Writes are waiting for fsync", "写入正在等待 fsync");
        items.push(glyphs::unsynced(paint).key("unsynced").at((x, y)).tooltip(tooltip));
    }
    if party.paused {
        items.push(glyphs::pause().key("pause").at((x, -y)));
    }
    if party.is_locked && !badge_has_lock {
        items.push(glyphs::lock(Paint::Ink).key("lock").at((-x, y)));
    }
    if violates {
        items.push(glyphs::alert(Paint::Bad, Paint::OnBad).key("alert").at((-x, -y)));
    }
    items
}

pub(super) fn timers(layout: &StageLayout, stage: &Stage) -> Vec<Item> {
    let draw = |party: &Party| {
        let timer = party.timer?;
        let body = layout.slot(party.address).filter(|slot| slot.body.half.1 >= TIMER_MIN)?.body;
        let (offset, width) = if body.half.1 > 17.0 { (4.5, 3.0) } else { (3.5, 2.0) };
        let paint = if party.paused { Paint::Absent } else { Paint::line(party.tone) };
        let item =
            Item::path(perimeter(body.grown(offset))).key(format!("t{}", party.address)).class("timer");
        Some(item.stroke(paint, width).round().motion(Motion::new(
            Effect::Countdown,
            &[],
            timer.set_us,
            timer.due_us,
        )))
    };
    stage.parties.iter().filter_map(draw).collect()
}
