//! Draws a broadcast as one arrow that forks at its pill, and equal responses as arrows that merge there.

use super::Composed;
use super::pills::{EDGE_GAP, Pill, Spot};
use super::rect::{Rect, within};
use super::routes::{edge, overlap};
use super::surroundings::{Surroundings, ends};
use super::wires::{Branch, Placed, Wire};
use crate::Lang;
use crate::area::Area;
use crate::path::{Point, distance, lerp};

/// Where the fork is tried between the shared machine and the others, and how far beside that line.
const PLACES: [f64; 6] = [0.5, 0.65, 0.35, 0.8, 0.25, 1.0];
const SHIFTS: [Point; 7] =
    [(0.0, 0.0), (0.0, -22.0), (0.0, 22.0), (-44.0, 0.0), (44.0, 0.0), (0.0, -40.0), (0.0, 40.0)];
/// An arrow meets a card this far from its corners.
const CORNER_GAP: f64 = 22.0;

impl Composed {
    pub(super) fn fan(&self, group: &[Placed<'_>], around: &Surroundings, lang: Lang) -> Option<Wire> {
        let first = group.first()?;
        let is_broadcast = group.iter().all(|other| other.from == first.from);
        let shared = if is_broadcast { first.from } else { first.to };
        let others: Vec<Area> = group.iter().map(|at| if is_broadcast { at.to } else { at.from }).collect();
        let start = port(shared, mean(others.iter().map(|other| other.centre)));
        let end = mean(others.iter().map(|other| port(*other, start)));
        let forks = SHIFTS.into_iter().flat_map(|(right, down)| {
            PLACES.map(|place| lerp(start, end, place)).map(|(x, y)| (x + right, y + down))
        });
        let forks: Vec<Point> = forks.collect();
        let fan = |note: &str, fork: Point| {
            let area = Pill::area(first.message, note, fork, lang);
            let has_room = area.grown(EDGE_GAP).is_within(around.room())
                && around.cards().iter().all(|card| card.gap(area) >= 2.0)
                && around.is_free(area);
            let branch = |at: &Placed<'_>| {
                let route = vec![port(at.from, fork), fork, port(at.to, fork)];
                let is_visible = ends(&route).iter().all(|end| end.gap(area) >= 0.0);
                Some(Branch::new(*at, route)).filter(|branch| is_visible && self.is_clean(branch, around))
            };
            let branches: Vec<Branch> =
                has_room.then(|| group.iter().map(branch).collect::<Option<_>>())??;
            let pill = Pill { note: note.to_owned(), spot: Spot { area, anchor: fork }, cost: 0 };
            are_apart(&others, fork).then_some(Wire { branches, pill: Some(pill) })
        };
        let notes = [self.short_gist(first.message), ""];
        notes.into_iter().find_map(|note| forks.iter().find_map(|fork| fan(note, *fork)))
    }
}

/// Whether the prongs can be told apart. They are compared from halfway, because all of them meet at the fork.
fn are_apart(machines: &[Area], fork: Point) -> bool {
    let prongs = machines.iter().map(|machine| port(*machine, fork));
    let prongs: Vec<[Point; 2]> = prongs.map(|end| [lerp(fork, end, 0.5), end]).collect();
    prongs.iter().enumerate().all(|(at, a)| prongs.iter().take(at).all(|b| !overlap(a, b)))
}

/// Where a line from a point meets a machine.
fn port(machine: Area, point: Point) -> Point {
    let core = Rect::of(machine).inset(
        CORNER_GAP.max(machine.corner).min(machine.half.0),
        CORNER_GAP.max(machine.corner).min(machine.half.1),
    );
    let inside = (within(point.0, core.x, core.right()), within(point.1, core.y, core.bottom()));
    if distance(inside, point) < 1.0 { inside } else { edge(machine, inside, point) }
}

fn mean(points: impl ExactSizeIterator<Item = Point>) -> Point {
    let count = points.len().max(1) as f64;
    points.fold((0.0, 0.0), |sum, (x, y)| (sum.0 + x / count, sum.1 + y / count))
}
