//! Routes messages around nodes and labels.

use super::layout::{DETAILED_NODES_MAX, Slot, StageLayout};
use crate::scene::draw::area::Area;
use crate::scene::draw::path::{Point, distance, lerp};

/// How many intervals of a candidate curve are tested for collisions.
const SAMPLES: u8 = 40;
/// How many straight legs approximate a curve.
const LEGS: u8 = 8;
/// Sideways offsets of the curve's control point, in order of preference.
const BENDS: [f64; 15] =
    [0.0, 30.0, -30.0, 60.0, -60.0, 90.0, -90.0, 120.0, -120.0, 150.0, -150.0, 190.0, -190.0, 240.0, -240.0];
/// A shorter route would not show which way its message goes.
const LENGTH_MIN: f64 = 14.0;

/// The waypoints of a message, from the edge of its sender to the edge of its receiver.
pub(super) fn route(layout: &StageLayout, from: &Slot, to: &Slot) -> Vec<Point> {
    let radius = layout.message_radius();
    if from.address == to.address {
        let middle = (layout.room.0 / 2.0 + 1.0, layout.room.1 / 2.0);
        return vec![beside(from.body, middle, radius + 7.0)];
    }
    let (a, b) = (from.body.centre, to.body.centre);
    let length = distance(a, b).max(1.0);
    let shifted = |(x, y): Point, by: f64| (x - (b.1 - a.1) / length * by, y + (b.0 - a.0) / length * by);
    // The two directions of a link run side by side.
    let lane = radius * 0.45;
    let curved = |bend: &f64| {
        let (start, control, end) =
            (shifted(a, lane), shifted(lerp(a, b, 0.5), lane + bend), shifted(b, lane));
        let curve = |t: f64| lerp(lerp(start, control, t), lerp(control, end, t), t);
        let (first, last) = free_span(layout, from, to, &curve)?;
        let legs = if *bend == 0.0 { 1 } else { LEGS };
        Some((0..=legs).map(|leg| curve(first + (last - first) * f64::from(leg) / f64::from(legs))).collect())
    };
    let bends = if layout.nodes.len() <= DETAILED_NODES_MAX { BENDS.as_slice() } else { &[] };
    bends.iter().find_map(curved).unwrap_or_else(|| {
        vec![
            shifted(beside(from.body, b, radius + 2.0), lane),
            shifted(beside(to.body, a, radius + 2.0), lane),
        ]
    })
}

/// The parameter range of a curve between its two parties, unless something else is in the way.
fn free_span(
    layout: &StageLayout,
    from: &Slot,
    to: &Slot,
    curve: &impl Fn(f64) -> Point,
) -> Option<(f64, f64)> {
    let radius = layout.message_radius() + 1.0;
    let parameter = |sample: u8| f64::from(sample) / f64::from(SAMPLES);
    let disc = |sample: u8| Area::circle(curve(parameter(sample)), radius);
    let touches = |slot: &Slot, disc: Area| {
        slot.body.gap(disc) < 3.0 || slot.annex.is_some_and(|annex| annex.gap(disc) < 0.0)
    };
    let first = (0..=SAMPLES).rfind(|sample| touches(from, disc(*sample)))? + 1;
    let last = (0..=SAMPLES).find(|sample| touches(to, disc(*sample)))?.checked_sub(1)?;
    let is_free = |disc: Area| {
        disc.is_within(layout.room)
            && layout.ring.is_none_or(|ring| ring.summary_area().gap(disc) >= 0.0)
            && !layout.nodes.iter().chain(&layout.clients).any(|slot| touches(slot, disc))
    };
    (first < last
        && distance(disc(first).centre, disc(last).centre) >= LENGTH_MIN
        && (first..=last).map(disc).all(is_free))
    .then(|| (parameter(first), parameter(last)))
}

/// The point at `clearance` outside a body, in the direction of another point.
fn beside(body: Area, towards: Point, clearance: f64) -> Point {
    let length = distance(body.centre, towards).max(0.1);
    let Area { centre, half, .. } = body.grown(clearance);
    let fraction = if body.is_circle() {
        half.0 / length
    } else {
        (half.0 / (towards.0 - centre.0).abs().max(0.1)).min(half.1 / (towards.1 - centre.1).abs().max(0.1))
    };
    lerp(centre, towards, fraction)
}
