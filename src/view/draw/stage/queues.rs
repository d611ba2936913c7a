//! A queue: a lane that fills toward the service slots at its right end.
//!
//! Each job is a dot where the capacity allows that, and a share of a bar otherwise. A row of dots is one dashed line with
//! round caps, so the cost depends on the number of colors and not on the number of jobs.

use super::glyphs::ORIGIN;
use crate::area::Area;
use crate::kit::tiers::Queue;
use crate::lang::Lang;
use crate::list::Item;
use crate::model::{Party, Tone};
use crate::palette::Paint;
use crate::path::Path;
use crate::{say, word};

/// The range of distances between two dots.
const PITCHES: std::ops::RangeInclusive<u8> = 4..=14;
/// Free places are drawn from this distance on.
const FREE_PITCH_MIN: f64 = 6.0;
/// The length of the dash that makes a dot.
const DASH: f64 = 0.1;
const PADDING: f64 = 1.0;
/// The largest share of the width that the slots take.
const SLOTS_SHARE_MAX: f64 = 0.32;

/// The number of waiting jobs.
pub(super) fn waiting(queue: &Queue) -> u32 {
    queue.waiting.iter().fold(0, |sum, (_, count)| sum.saturating_add(*count))
}

/// The end of its node's accessible name.
pub(super) fn description(queue: &Queue, lang: Lang) -> String {
    let (busy, slots) = (queue.slots.iter().flatten().count(), queue.slots.len());
    let (waiting, capacity) = (waiting(queue), queue.capacity);
    say!(
        lang,
        "; in service: {busy}/{slots}; queued: {waiting}/{capacity}",
        "；处理中：{busy}/{slots}；排队中：{waiting}/{capacity}"
    )
}

pub(super) fn queue(queue: &Queue, area: Area, party: &Party) -> Item {
    let (Area { centre: (x, y), half, .. }, mut items) = (area, Vec::new());
    let (height, mut right) = (2.0 * half.1, x + half.0);
    if !queue.slots.is_empty() {
        let (count, side) = (queue.slots.len() as f64, height.min(16.0));
        let rows = (height / 13.0).floor().clamp(1.0, count);
        let share = if queue.capacity == 0 { 1.0 } else { SLOTS_SHARE_MAX };
        let width = ((count / rows).ceil() * (side - 2.0) + 2.0).max(height).min(2.0 * half.0 * share);
        let slots = Area::rect((right - width / 2.0, y), width, height);
        // Busy slots come first, so that a bar of them has no holes.
        let runs: Vec<(Tone, u32)> = queue.slots.iter().flatten().map(|tone| (*tone, 1)).collect();
        items.push(slots_box(slots, Paint::line(party.tone)));
        marks(&runs, count, slots, "in-service", &mut items);
        right -= width + (half.0 * 0.06).min(3.0);
    }
    if queue.capacity > 0 {
        let (left, waiting) = (x - half.0, waiting(queue));
        let lane = Area::rect(((left + right) / 2.0, y), right - left, height);
        items.push(lane_box(lane, if waiting >= queue.capacity { Paint::Bad } else { Paint::Edge }));
        marks(&queue.waiting, queue.capacity.max(waiting).into(), lane, "queued", &mut items);
    }
    Item::group(items).key("queue").class("queue")
}

fn rounded(area: Area) -> Item {
    Area { corner: (area.half.0.min(area.half.1) * 0.6).min(4.5), ..area }.item()
}

fn slots_box(area: Area, paint: Paint) -> Item {
    rounded(area).key("slots").class("slots").fill(Paint::Raised).stroke(paint, 1.3)
}

fn lane_box(area: Area, paint: Paint) -> Item {
    rounded(area).key("lane").class("lane").fill(Paint::Paper).stroke(paint, 0.8)
}

/// Fills an area of `places` places from the right, with one path per color.
fn marks(runs: &[(Tone, u32)], places: f64, area: Area, class: &'static str, items: &mut Vec<Item>) {
    let (width, height) = (2.0 * (area.half.0 - PADDING), 2.0 * (area.half.1 - PADDING));
    if width <= 0.0 || height <= 0.0 {
        return;
    }
    let (right, y) = (area.centre.0 + width / 2.0, area.centre.1);
    let fits = |pitch: &f64| (width / pitch).floor() * (height / pitch).floor() >= places;
    let pitch = PITCHES.rev().map(f64::from).find(fits);
    let mut paths: Vec<(Paint, Path)> = Vec::new();
    let mut add = |paint: Paint, from: f64, to: f64| {
        if paths.iter().all(|(known, _)| *known != paint) {
            paths.push((paint, Path::default()));
        }
        let Some((_, path)) = paths.iter_mut().find(|(known, _)| *known == paint) else { return };
        let Some(pitch) = pitch else {
            let start = right - width * from / places;
            // The first job is visible however large the capacity is.
            let length = (width * (to - from) / places).max(if from == 0.0 { 1.5 } else { 0.0 });
            return path.polyline([(start, y), (start - length, y)]);
        };
        let rows = (places / (width / pitch).floor()).ceil();
        let stride = stride(width, places, pitch);
        let margin = (width - (places / rows).ceil() * stride) / 2.0;
        for row in (0..rows as u32).map(f64::from) {
            let (first, end) = (((from - row) / rows).ceil(), ((to - row) / rows).ceil());
            let at = |column: f64| {
                (right - margin - (column + 0.5) * stride, y + (row - (rows - 1.0) / 2.0) * pitch)
            };
            if first < end {
                // The line ends between two dots, so that rounding cannot drop the last one.
                path.polyline([at(first), at(end - 0.5)]);
            }
        }
    };
    let mut taken = 0.0;
    for (tone, count) in runs.iter().filter(|(_, count)| *count > 0) {
        add(Paint::solid(*tone), taken, taken + f64::from(*count));
        taken += f64::from(*count);
    }
    if taken < places && pitch.is_some_and(|pitch| pitch >= FREE_PITCH_MIN) {
        add(Paint::Edge, taken, places);
    }
    items.extend(paths.into_iter().map(|(paint, path)| {
        let is_free = paint == Paint::Edge;
        let item = Item::path(path).class(if is_free { "free" } else { class });
        let Some(pitch) = pitch else { return item.stroke(paint, (height - 1.0).max(0.5)) };
        let diameter = if is_free { 2.5 } else { (pitch * 0.78).round() };
        item.stroke(paint, diameter).dash(DASH, stride(width, places, pitch) - DASH).round()
    }));
}

/// The horizontal distance between dots. They spread out, so that a full queue fills its lane. Back ends round dashes to
/// tenths, so this does too.
fn stride(width: f64, places: f64, pitch: f64) -> f64 {
    let rows = (places / (width / pitch).floor()).ceil();
    (width / (places / rows).ceil() * 10.0).floor() / 10.0
}

/// The legend's entries for these queues.
pub(super) fn legend<'a>(queues: impl Iterator<Item = &'a Queue>, lang: Lang) -> Vec<(Item, &'static str)> {
    let (has_lane, has_slots) = queues.fold((false, false), |(lane, slots), queue| {
        (lane || queue.capacity > 0, slots || !queue.slots.is_empty())
    });
    let dot = |x: f64, radius: f64| Item::circle((x, 0.0), radius).fill(Paint::Muted);
    let mut entries = Vec::new();
    if has_lane {
        let lane = lane_box(Area::rect(ORIGIN, 19.0, 10.0), Paint::Edge);
        entries
            .push((Item::group(vec![lane, dot(-0.5, 2.3), dot(5.0, 2.3)]), word!(lang, "queued", "排队中")));
    }
    if has_slots {
        let slot = slots_box(Area::rect(ORIGIN, 13.0, 13.0), Paint::Muted);
        entries.push((Item::group(vec![slot, dot(0.0, 3.5)]), word!(lang, "in service", "处理中")));
    }
    entries
}
