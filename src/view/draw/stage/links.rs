//! Lines between parties: the network mesh, cut links and quorums.

use super::glyphs;
use super::layout::{DETAILED_NODES_MAX, Slot, StageLayout};
use crate::list::Item;
use crate::model::{Cut, Quorum, Stage, Tone};
use crate::palette::Paint;
use crate::path::{Path, Point, distance, lerp};

/// A large partition cuts thousands of links; an even sample of this size shows its shape.
const FAINT_CUTS_MAX: usize = 120;
/// How close to a link a point must be to hit it.
const REACH: f64 = 7.0;
/// The distance between the rings of a node that is in two named quorums.
const NESTING_GAP: f64 = 4.0;

impl StageLayout {
    /// Every pair of nodes, in clusters small enough to show their links.
    fn mesh(&self) -> impl Iterator<Item = (&Slot, &Slot)> {
        let nodes = if self.nodes.len() <= DETAILED_NODES_MAX { self.nodes.as_slice() } else { &[] };
        nodes.iter().enumerate().flat_map(move |(at, a)| nodes.iter().skip(at + 1).map(move |b| (a, b)))
    }

    /// Whether the wall of a whole partition is at a point.
    pub fn is_partition_at(&self, point: Point) -> bool {
        self.composed.as_ref().is_some_and(|composed| composed.is_partition_at(point, REACH))
    }

    /// The link at a point. If it is cut, the result has the direction of the cut.
    pub fn link_at(&self, stage: &Stage, point: Point) -> Option<Cut> {
        if let Some(composed) = &self.composed {
            return composed.link_at(point, REACH);
        }
        let away = |(from, to): &(&Slot, &Slot)| {
            let (a, b) = (from.body.centre, to.body.centre);
            let dot = (point.0 - a.0) * (b.0 - a.0) + (point.1 - a.1) * (b.1 - a.1);
            distance(point, lerp(a, b, (dot / distance(a, b).powi(2)).clamp(0.0, 1.0)))
        };
        let (a, b) =
            self.mesh().filter(|link| away(link) <= REACH).min_by(|a, b| away(a).total_cmp(&away(b)))?;
        Some(cut_between(stage, a, b).unwrap_or(Cut { from: a.address, to: b.address, both_ways: false }))
    }
}

pub(super) fn cut_between(stage: &Stage, a: &Slot, b: &Slot) -> Option<Cut> {
    let directions = [(a.address, b.address), (b.address, a.address)];
    stage.cuts.iter().find(|cut| directions.contains(&(cut.from, cut.to))).copied()
}

pub(super) fn links(layout: &StageLayout, stage: &Stage) -> Vec<Item> {
    let (mut open, mut faint) = (Path::default(), Path::default());
    for (a, b) in layout.mesh().filter(|(a, b)| cut_between(stage, a, b).is_none()) {
        open.polyline([a.body.centre, b.body.centre]);
    }
    let mut items = vec![Item::path(open).class("mesh").stroke(Paint::Lane, 1.0)];
    let stride = stage.cuts.len().div_ceil(FAINT_CUTS_MAX);
    for (at, cut) in stage.cuts.iter().enumerate() {
        let Some((from, to)) = layout.slot(cut.from).zip(layout.slot(cut.to)) else { continue };
        let (a, b) = (from.body.centre, to.body.centre);
        if layout.nodes.len() <= DETAILED_NODES_MAX && cut.from.node().and(cut.to.node()).is_some() {
            // A one-way cut is marked nearer to the node that no longer receives.
            let shift =
                if cut.both_ways { 0.0 } else { 0.22 * from.body.gap(to.body) / distance(a, b).max(1.0) };
            let mark = lerp(a, b, 0.5 + shift);
            let line = Item::line(a, b).stroke(Paint::Bad, 1.0).dash(3.0, 5.0).opacity(0.7);
            items.push(Item::group(vec![line, glyphs::cross(5.0).at(mark)]).class("link is-cut"));
        } else if at.is_multiple_of(stride) {
            faint.polyline([a, b]);
        }
    }
    if !faint.segments().is_empty() {
        items.push(Item::path(faint).class("cuts").stroke(Paint::Bad, 1.0).dash(3.0, 5.0).opacity(0.3));
    }
    items
}

pub(super) fn quorums(layout: &StageLayout, stage: &Stage, names: &[(Tone, String)]) -> Vec<Item> {
    let draw = |quorum: &Quorum| {
        let (hub, paint) = (layout.slot(quorum.asked_by)?.body.centre, Paint::line(quorum.tone));
        let nesting = names.iter().position(|(tone, _)| *tone == quorum.tone).unwrap_or(0) as f64;
        let (mut spokes, mut rings) = (Path::default(), Path::default());
        for Slot { body, .. } in quorum.members.iter().filter_map(|member| layout.slot(*member)) {
            spokes.polyline([hub, body.centre]);
            if body.is_circle() {
                rings.arc(
                    body.centre,
                    body.corner + (body.corner * 0.5).min(8.0) + nesting * NESTING_GAP,
                    0.0,
                    1.0,
                );
            }
        }
        let spokes = Item::path(spokes).class("spokes").round();
        let rings = Item::path(rings).stroke(paint, 3.0).opacity(0.35);
        let parts = if quorum.is_complete {
            vec![spokes.stroke(paint, 7.0).opacity(0.3), rings.fill(paint)]
        } else {
            vec![spokes.stroke(paint, 3.0).dash(1.0, 7.0).opacity(0.7), rings]
        };
        Some(Item::group(parts).class(glyphs::class(
            "quorum",
            quorum.tone,
            &[(quorum.is_complete, "is-complete")],
        )))
    };
    stage.quorums.iter().filter_map(draw).collect()
}
