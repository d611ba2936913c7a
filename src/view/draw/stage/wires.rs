//! The curves between the cards of the tier layout. Links and messages follow the same ones.

use super::glyphs;
use super::layout::Slot;
use crate::area::Area;
use crate::kit::tiers::Tier;
use crate::list::Item;
use crate::model::{Cut, Stage};
use crate::motion::along;
use crate::palette::Paint;
use crate::path::{Path, Point, distance, lerp};
use crate::sim::Address;

/// How many straight legs approximate a curve.
const LEGS: u8 = 12;
/// Two tiers with more pairs of nodes than this have no wires, because those would merge into a blot.
const PAIRS_MAX: usize = 48;
/// At most this many cut links are drawn in addition to the wires.
const EXTRA_CUTS_MAX: usize = 60;

struct Column {
    left: f64,
    right: f64,
    slots: Vec<Slot>,
}

pub(super) struct Wires {
    pub message_radius: f64,
    gutter: f64,
    /// The top and bottom of the space for curves.
    span: Point,
    width: f64,
    columns: Vec<Column>,
    /// The pairs that have a wire, upstream end first.
    pairs: Vec<(Slot, Slot)>,
}

impl Wires {
    pub(super) fn new(message_radius: f64, gutter: f64, span: Point, width: f64) -> Wires {
        Wires { message_radius, gutter, span, width, columns: Vec::new(), pairs: Vec::new() }
    }

    /// Adds a column to the right of the others.
    pub(super) fn add_column(&mut self, left: f64, right: f64, slots: Vec<Slot>) {
        self.columns.push(Column { left, right, slots });
    }

    pub(super) fn slot(&self, address: Address) -> Option<Slot> {
        self.columns.iter().flat_map(|column| &column.slots).find(|slot| slot.address == address).copied()
    }

    /// Joins each tier to those that feed it. Of a tier with several stacks, only the nearest one gets wires.
    pub(super) fn connect(&mut self, tiers: &[Tier]) {
        let stack = |tier: &Tier, side: f64| {
            let mut slots: Vec<Slot> =
                tier.nodes.iter().filter_map(|(node, _)| self.slot(Address::Node(*node))).collect();
            let edge = slots.iter().map(|slot| side * slot.body.centre.0).fold(f64::MIN, f64::max);
            slots.retain(|slot| side * slot.body.centre.0 == edge);
            slots
        };
        let mut pairs = Vec::new();
        for (at, tier) in tiers.iter().enumerate() {
            for (index, feeder) in tiers.iter().enumerate() {
                let feeds = tier.feeders.as_ref().map_or(index + 1 == at, |feeders| feeders.contains(&index));
                if feeds && index != at {
                    let side = if index < at { 1.0 } else { -1.0 };
                    let (from, to) = (stack(feeder, side), stack(tier, -side));
                    if from.len() * to.len() <= PAIRS_MAX {
                        pairs.extend(from.iter().flat_map(|a| to.iter().map(|b| (*a, *b))));
                    }
                }
            }
        }
        self.pairs = pairs;
    }

    /// The curve from the edge of one card to the edge of another. It passes other columns between their cards.
    fn curve(&self, from: Area, to: Area) -> Vec<Point> {
        let column_of = |body: Area| self.columns.iter().filter(|column| column.left < body.centre.0).count();
        let (first, last) = (column_of(from), column_of(to));
        if first > last {
            let mut points = self.curve(to, from);
            points.reverse();
            return points;
        }
        let steps = || (0..=LEGS).map(|leg| f64::from(leg) / f64::from(LEGS));
        if first == last {
            // An arc beside the column, on the side that has a gutter.
            let side = if last == self.columns.len() { -1.0 } else { 1.0 };
            let [a, b] = [from, to].map(|body| (body.centre.0 + side * body.half.0, body.centre.1));
            let point = |t: f64| {
                let (x, y) = lerp(a, b, ease(t));
                (x + side * self.gutter * 1.6 * t * (1.0 - t), y)
            };
            return steps().map(point).collect();
        }
        let (start, end) =
            ((from.centre.0 + from.half.0, from.centre.1), (to.centre.0 - to.half.0, to.centre.1));
        let (mut points, mut pen) = (Vec::new(), start);
        let mut bend = |a: Point, b: Point| {
            points.extend(steps().map(|t| (lerp(a, b, t).0, lerp(a, b, ease(t)).1)));
        };
        for column in self.columns.get(first..last - 1).unwrap_or_default() {
            let y = self.passage(column, (pen.1 + end.1) / 2.0);
            bend(pen, (column.left, y));
            pen = (column.right, y);
            bend((column.left, y), pen);
        }
        bend(pen, end);
        points
    }

    /// The height nearest to `wanted` at which a curve can cross a column: above, below or between its cards.
    fn passage(&self, column: &Column, wanted: f64) -> f64 {
        let clearance = |y: f64| {
            let gaps = column.slots.iter().map(|Slot { body, .. }| (y - body.centre.1).abs() - body.half.1);
            gaps.fold(self.message_radius + 2.0, f64::min)
        };
        let cost = |y: &f64| (y - wanted).abs() - 12.0 * clearance(*y);
        let beside = column.slots.iter().flat_map(|Slot { body, .. }| {
            let gap = (body.half.1 * 0.18).min(7.0);
            [gap, -gap, self.message_radius + 2.0, -self.message_radius - 2.0]
                .map(|by| body.centre.1 + by + body.half.1.copysign(by))
        });
        let candidates = beside.chain([wanted]).map(|y| y.min(self.span.1).max(self.span.0));
        candidates.min_by(|a, b| cost(a).total_cmp(&cost(b))).unwrap_or(wanted)
    }

    /// The waypoints of a message. It stays clear of both ends, so that it is fully visible when sent and when due.
    pub(super) fn route(&self, from: &Slot, to: &Slot) -> Vec<Point> {
        let mut points = self.curve(from.body, to.body);
        let (Some(&(a, _)), Some(&(b, _))) = (points.first(), points.last()) else { return points };
        let inset = self.message_radius + 1.5;
        for (x, y) in &mut points {
            if (a - b).abs() > 2.0 * inset {
                *x = x.max(a.min(b) + inset).min(a.max(b) - inset);
            } else if (a - b).abs() < 1.0 {
                *x += inset.copysign(a - from.body.centre.0);
            }
            (*x, *y) = (
                x.min(self.width - inset).max(inset),
                y.min(self.span.1 + 3.0 - inset).max(self.span.0 + inset - 6.0),
            );
        }
        points
    }

    /// The links that are drawn, each with its cut. Cuts without a wire are added.
    fn links(&self, stage: &Stage) -> Vec<(Slot, Slot, Option<Cut>)> {
        let mut links: Vec<_> =
            self.pairs.iter().map(|(a, b)| (*a, *b, super::links::cut_between(stage, a, b))).collect();

        // A partition cuts every link across it. Those that carry requests say enough.
        let is_partition =
            links.iter().any(|link| link.2.is_some()) && stage.cuts.len() + 1 >= stage.parties.len();
        for cut in stage.cuts.iter().filter(|_| !is_partition).take(EXTRA_CUTS_MAX) {
            if links.iter().all(|link| link.2 != Some(*cut)) {
                links.extend(self.slot(cut.from).zip(self.slot(cut.to)).map(|(a, b)| (a, b, Some(*cut))));
            }
        }
        links
    }

    pub(super) fn draw(&self, stage: &Stage) -> Vec<Item> {
        let (mut open, mut items) = (Path::default(), Vec::new());
        for (from, to, cut) in self.links(stage) {
            let points = self.curve(from.body, to.body);
            let Some(cut) = cut else {
                open.polyline(points);
                continue;
            };
            // A one-way cut is marked nearer to the node that no longer receives.
            let shift = if cut.to == to.address { 0.2 } else { -0.2 };
            let mark = along(&points, if cut.both_ways { 0.5 } else { 0.5 + shift });
            let line = Item::path(Path::through(points)).stroke(Paint::Bad, 1.0).dash(3.0, 4.0).opacity(0.7);
            items.push(Item::group(vec![line, glyphs::cross(4.0).at(mark)]).class("link is-cut"));
        }
        items.insert(0, Item::path(open).class("mesh").stroke(Paint::Lane, 1.3));
        items
    }

    pub(super) fn link_at(&self, stage: &Stage, point: Point, reach: f64) -> Option<Cut> {
        let (mut nearest, mut found) = (reach, None);
        for (from, to, cut) in self.links(stage) {
            let points = self.curve(from.body, to.body);
            let samples = 4 * points.len() as u32;
            for sample in 0..=samples {
                let away = distance(point, along(&points, f64::from(sample) / f64::from(samples)));
                if away <= nearest {
                    nearest = away;
                    found = cut.or(Some(Cut { from: from.address, to: to.address, both_ways: false }));
                }
            }
        }
        found
    }
}

/// Smoothstep: from 0 to 1, level at both ends.
fn ease(t: f64) -> f64 {
    t * t * (3.0 - 2.0 * t)
}
