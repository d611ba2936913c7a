//! Routes messages around nodes and labels.

use super::layout::{DETAILED_NODES_MAX, Slot, StageLayout};
use crate::area::Area;
use crate::path::{Point, distance, lerp};

/// How many intervals of a candidate curve are tested for collisions.
const SAMPLES: u8 = 40;
/// How many straight legs approximate a curve.
const LEGS: u8 = 12;
/// Sideways offsets of a curve's control points, in order of preference.
const BENDS: [f64; 15] =
    [0.0, 20.0, -20.0, 45.0, -45.0, 70.0, -70.0, 100.0, -100.0, 140.0, -140.0, 190.0, -190.0, 260.0, -260.0];
/// How many of them count as gentle.
const GENTLE: usize = 5;
/// The least distance between a message and a party's outline.
const BODY_CLEARANCE: f64 = 3.0;
/// Passing behind a party costs as much as reaching four units into the box of a text.
const BODY_PENALTY: usize = 16;
/// A shorter route would not show which way its message goes.
const LENGTH_MIN: f64 = 14.0;

/// The waypoints of a message, from the edge of its sender to the edge of its receiver.
pub(super) fn route(layout: &StageLayout, from: &Slot, to: &Slot) -> Vec<Point> {
    let radius = layout.message_radius();
    if from.address == to.address {
        let middle = (layout.room.0 / 2.0 + 1.0, layout.room.1 / 2.0);
        return vec![beside(from.body, middle, radius + 7.0)];
    }
    let link = Link { layout, from, to, radius };
    if layout.nodes.len() > DETAILED_NODES_MAX {
        return link.straight();
    }
    let (mut known, key) = (layout.routes.take(), (from.address, to.address));
    let points = known.get(&key).cloned().or_else(|| link.search()).unwrap_or_else(|| link.straight());
    known.insert(key, points.clone());
    layout.routes.replace(known);
    points
}

struct Link<'a> {
    layout: &'a StageLayout,
    from: &'a Slot,
    to: &'a Slot,
    /// The radius of a message.
    radius: f64,
}

impl Link<'_> {
    /// Moves a point sideways into this direction's lane, and then by `bend`.
    fn shifted(&self, (x, y): Point, bend: f64) -> Point {
        let (a, b) = (self.from.body.centre, self.to.body.centre);
        let by = (self.radius * 0.45 + bend) / distance(a, b).max(1.0);
        (x - (b.1 - a.1) * by, y + (b.0 - a.0) * by)
    }

    fn straight(&self) -> Vec<Point> {
        let end = |own: &Slot, other: &Slot| {
            self.shifted(beside(own.body, other.body.centre, self.radius + 2.0), 0.0)
        };
        vec![end(self.from, self.to), end(self.to, self.from)]
    }

    /// The first curve that hits nothing, or else the one that hits least. Gentle arcs from body to body come first; the
    /// other candidates may start and end at an annex.
    fn search(&self) -> Option<Vec<Point>> {
        let arcs = BENDS.map(|bend| (bend, bend));
        let skewed = BENDS.into_iter().flat_map(|a| BENDS.map(|b| (a, b)));
        let gentle = arcs.into_iter().take(GENTLE).map(|bends| (bends, false));
        let (mut best, mut lowest) = (None, usize::MAX);
        for (bends, ends_at_annex) in gentle.chain(arcs.into_iter().chain(skewed).map(|bends| (bends, true)))
        {
            let curve = self.curve(bends);
            let disc = |sample: u8| Area::circle(curve(sample.into()), self.radius + 1.0);
            let is_clear = |slot: &Slot, sample: u8| {
                !touches(&Slot { annex: slot.annex.filter(|_| ends_at_annex), ..*slot }, disc(sample))
            };
            let first = (0..=SAMPLES).find(|sample| is_clear(self.from, *sample)).unwrap_or(SAMPLES);
            let last = (0..=SAMPLES).rfind(|sample| is_clear(self.to, *sample)).unwrap_or(0);
            if first >= last || distance(disc(first).centre, disc(last).centre) < LENGTH_MIN {
                continue;
            }
            let add = |sum: usize, sample| Some(sum + self.penalty(disc(sample))).filter(|sum| *sum < lowest);
            let Some(cost) = (first..=last).try_fold(0, add) else { continue };
            if (first..=last).all(|sample| disc(sample).is_within(self.layout.room)) {
                let legs = if bends == (0.0, 0.0) { 1 } else { LEGS };
                let step = f64::from(last - first) / f64::from(legs);
                best = Some((0..=legs).map(|leg| curve(f64::from(first) + step * f64::from(leg))).collect());
                lowest = cost;
            }
            if lowest == 0 {
                break;
            }
        }
        best
    }

    /// A cubic Bézier curve between the two centres, with its parameter running from 0 to [`SAMPLES`].
    fn curve(&self, bends: (f64, f64)) -> impl Fn(f64) -> Point {
        let [a, b, c, d] = [(0.0, 0.0), (1.0 / 3.0, bends.0), (2.0 / 3.0, bends.1), (1.0, 0.0)]
            .map(|(along, bend)| self.shifted(lerp(self.from.body.centre, self.to.body.centre, along), bend));
        move |sample| {
            let t = sample / f64::from(SAMPLES);
            let middle = lerp(b, c, t);
            lerp(lerp(lerp(a, b, t), middle, t), lerp(middle, lerp(c, d, t), t), t)
        }
    }

    /// The cost of a message at this position. Grazing the box of a text is cheap, because text rarely fills it.
    fn penalty(&self, disc: Area) -> usize {
        let StageLayout { nodes, clients, .. } = self.layout;
        let slots = || nodes.iter().chain(clients);
        let text = slots().filter_map(|slot| slot.annex);
        let depths = text.map(|area| (-area.gap(disc)).ceil() as usize);
        depths.map(|depth| depth * depth).sum::<usize>()
            + BODY_PENALTY * usize::from(slots().any(|slot| slot.body.gap(disc) < BODY_CLEARANCE))
    }
}

fn touches(slot: &Slot, disc: Area) -> bool {
    slot.body.gap(disc) < BODY_CLEARANCE || slot.annex.is_some_and(|annex| annex.gap(disc) < 0.0)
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
