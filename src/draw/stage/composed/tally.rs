//! Votes that count toward a labeled line.

use super::rect::{Extent, Rect};
use super::sheet::{BOLD, LINE, Paragraph, Sheet, TEXT, TITLE, TITLE_LINE, forms, line, whole};
use super::tiles::painted;
use crate::kit::picture::{Fill, Tally, Vote, VoteState};
use crate::list::{Anchor, Item};
use crate::model::Tone;
use crate::palette::Paint;
use crate::path::Path;

const NOTES: f64 = 29.0;
/// The space around the line.
const DIVIDE: f64 = 12.0;
const PITCH_MAX: f64 = 130.0;
/// Narrower votes have no notes.
const NOTE_WIDTH_MIN: f64 = 44.0;

fn notes_height(sheet: &Sheet<'_>) -> f64 {
    if sheet.is_tight { 3.0 } else { NOTES }
}

pub(super) fn extent(sheet: &Sheet<'_>) -> Extent {
    Extent::fixed(TITLE_LINE + LINE + notes_height(sheet)) + Extent::new(24.0, 36.0)
}

pub(super) fn draw(sheet: &mut Sheet<'_>, tally: &Tally, rect: Rect) {
    sheet.occupy(rect);
    let mut votes: Vec<&Vote> = tally.votes.iter().collect();
    votes.sort_by_key(|vote| vote.state);
    let needed = usize::from(tally.needed).min(votes.len());
    let pitch = ((rect.width - DIVIDE) / votes.len().max(1) as f64).clamp(0.0, PITCH_MAX);
    let x = rect.x + pitch * needed as f64 + DIVIDE / 2.0;

    let mut rest = rect;
    sheet.write(rest.take_top(TITLE_LINE), &tally.title, TITLE, Anchor::Start, Paint::Ink);
    let label = rest.take_top(LINE);
    let boxes = rest.take_top(rest.height - notes_height(sheet));
    if !votes.is_empty() {
        let (before, after) = (x - rect.x - 6.0, rect.right() - x - 6.0);
        let is_after =
            forms(&tally.threshold).next().is_some_and(|text| BOLD.width(text) > before) && after > before;
        let (left, width, anchor) =
            if is_after { (x + 6.0, after, Anchor::Start) } else { (rect.x, before, Anchor::End) };
        sheet.write(Rect::new(left, label.y - 2.5, width, LINE), &tally.threshold, BOLD, anchor, Paint::Ink);
        // The line turns into a bracket over the votes that are needed.
        let bracket = [(rect.x + 2.0, boxes.y + 1.0), (rect.x + 2.0, boxes.y - 2.5), (x, boxes.y - 2.5)];
        sheet.push(Item::path(Path::through(bracket)).stroke(Paint::Ink, 1.0));
        let rule = Item::line((x, label.y + 1.0), (x, boxes.bottom() + 3.0));
        sheet.push(rule.class("threshold").stroke(Paint::Ink, 2.2).round());
    }
    for (at, vote) in votes.into_iter().enumerate() {
        let left = rect.x + pitch * at as f64 + if at < needed { 0.0 } else { DIVIDE };
        let place = Rect::new(left, boxes.y, pitch, boxes.height).inset((pitch / 12.0).min(2.5), 0.0);
        draw_vote(sheet, vote, sheet.tone(tally.tone), place);
        if pitch >= NOTE_WIDTH_MIN && !sheet.is_tight {
            let tone = if vote.state == VoteState::No { Tone::Bad } else { Tone::Plain };
            let style = Paragraph { from_top: true, font: TEXT, ..Paragraph::note(tone, Anchor::Middle) };
            sheet.write_whole_lines(
                Rect::new(left + 1.0, rest.y + 3.0, pitch - 2.0, NOTES - 1.0),
                &vote.note,
                style,
            );
        }
    }
}

fn draw_vote(sheet: &mut Sheet<'_>, vote: &Vote, tone: Tone, mut rect: Rect) {
    let tone = if matches!(tone, Tone::Era(_) | Tone::Owner(_)) { Tone::Member } else { tone };
    let (fill, tone) = match vote.state {
        VoteState::Yes => (Fill::Solid, tone),
        VoteState::Pending => (Fill::Outlined, tone),
        VoteState::Silent => (Fill::Outlined, Tone::Absent),
        VoteState::No => (Fill::Outlined, Tone::Bad),
    };
    let ink = if fill == Fill::Solid { Paint::on(tone) } else { Paint::text(tone) };
    let tooltip = if vote.note.is_empty() {
        vote.name.text.clone()
    } else {
        format!("{}: {}", vote.name.text, vote.note.text)
    };
    sheet.push(painted(rect.item(5.0_f64.min(rect.width / 3.0)).class("vote"), fill, tone).tooltip(tooltip));
    let has_sign = matches!(vote.state, VoteState::Yes | VoteState::No);
    let with_sign = whole(&vote.name, BOLD, rect.width - 22.0).filter(|_| has_sign);
    let name = with_sign.or_else(|| whole(&vote.name, BOLD, rect.width - 4.0)).unwrap_or_default();
    if has_sign && (with_sign.is_some() || name.is_empty()) && rect.width >= 14.0 {
        rect = Rect::around(
            rect.center(),
            BOLD.width(name) + if name.is_empty() { 14.0 } else { 16.0 },
            rect.height,
        );
        let (x, y) = rect.take_left(14.0).center();
        let sign = match vote.state {
            VoteState::Yes => Path::through([(x - 4.5, y), (x - 1.5, y + 3.0), (x + 4.0, y - 3.5)]),
            _ => Path::cross((x, y), 3.5),
        };
        sheet.push(Item::path(sign).stroke(ink, 1.8).round());
    }
    if !name.is_empty() {
        sheet.push(line(rect.center(), name, BOLD, Anchor::Middle).fill(ink));
    }
}
