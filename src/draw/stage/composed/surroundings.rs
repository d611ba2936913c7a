//! What is in the way of arrows and pills.

use std::rc::Rc;

use super::Composed;
use super::card::CORNER;
use super::rect::Rect;
use super::routes::{cross, intersects, legs, length, overlap, point_at};
use super::wires::Wire;
use crate::area::Area;
use crate::list::{Item, Shape};
use crate::path::Point;

/// The labels of a ring of keys are this far outside it.
const KEYS_RIM: f64 = 34.0;
/// The least distance between a pill and a line that it does not name.
const LINE_GAP: f64 = 4.0;

/// What does not depend on the messages.
struct Fixed {
    room: Point,
    cards: Vec<Area>,
    /// What a pill must not cover.
    contents: Vec<Area>,
    /// The text that is not inside a machine.
    labels: Vec<Rect>,
    cuts: Vec<Vec<Point>>,
}

#[derive(Clone)]
pub(super) struct Surroundings {
    fixed: Rc<Fixed>,
    arrows: Vec<Vec<Point>>,
    pills: Vec<Area>,
}

impl Surroundings {
    pub(super) fn of(composed: &Composed) -> Surroundings {
        let (cards, mut contents): (Vec<Area>, Vec<Area>) =
            composed.routes.obstacles().iter().partition(|area| area.corner == CORNER);
        let mut texts = Vec::new();
        for item in composed.parts.iter().chain(&composed.timers) {
            collect_contents(item, &mut contents);
            collect_texts(item, &mut texts);
        }
        contents.extend(composed.keys.map(|keys| Area::circle(keys.centre, keys.radius + KEYS_RIM)));
        contents.extend(composed.cuts.iter().filter_map(|cut| cut.tag));
        let is_outside =
            |text: &Rect| !composed.machines.iter().any(|machine| Rect::of(machine.area).contains(*text));
        let tags = composed.cuts.iter().filter_map(|cut| cut.tag);
        let labels = texts.into_iter().chain(tags).map(Rect::of).filter(is_outside).collect();
        let cuts = composed.cuts.iter().map(|cut| cut.route.clone()).collect();
        let fixed = Fixed { room: composed.routes.room(), cards, contents, labels, cuts };
        Surroundings { fixed: Rc::new(fixed), arrows: Vec::new(), pills: Vec::new() }
    }

    pub(super) fn add(&mut self, wire: &Wire) {
        self.arrows.extend(wire.branches.iter().map(|branch| branch.route.clone()));
        self.pills.extend(wire.pill.as_ref().map(|pill| pill.spot.area));
    }

    pub(super) fn room(&self) -> Point {
        self.fixed.room
    }

    pub(super) fn cards(&self) -> &[Area] {
        &self.fixed.cards
    }

    /// Whether an arrow stays off all text, pills and other arrows.
    pub(super) fn admits(&self, route: &[Point]) -> bool {
        !self.arrows.iter().any(|other| cross(route, other) || overlap(route, other))
            && !self.pills.iter().any(|pill| touches(*pill, route))
            && !self.fixed.labels.iter().any(|label| legs(route).any(|(a, b)| intersects(*label, a, b)))
    }

    /// Whether a pill here hides nothing and touches no arrow of another wire.
    pub(super) fn is_free(&self, pill: Area) -> bool {
        pill.is_within(self.fixed.room)
            && !self.arrows.iter().any(|route| touches(pill, route))
            && self.pills.iter().all(|other| other.gap(pill) >= LINE_GAP)
            && self.fixed.contents.iter().all(|other| other.gap(pill) >= 1.0)
    }

    pub(super) fn is_on_cut(&self, pill: Area) -> bool {
        self.fixed.cuts.iter().any(|route| touches(pill, route))
    }
}

fn touches(pill: Area, route: &[Point]) -> bool {
    legs(route).any(|(a, b)| intersects(Rect::of(pill.grown(LINE_GAP)), a, b))
}

/// The start of an arrow and its head, which its pill must leave visible.
pub(super) fn ends(route: &[Point]) -> [Area; 3] {
    let end = length(route);
    [4.0, end - 10.0, end - 4.0].map(|at| Area::circle(point_at(route, at), 5.0))
}

/// Adds text, tiles and queues.
fn collect_contents(item: &Item, contents: &mut Vec<Area>) {
    item.children().iter().for_each(|child| collect_contents(child, contents));
    contents.extend(Area::placed(item).filter(|_| item.style.fill.is_some() && item.class != "body"));
}

pub(super) fn collect_texts(item: &Item, texts: &mut Vec<Area>) {
    item.children().iter().for_each(|child| collect_texts(child, texts));
    texts.extend(Area::placed(item).filter(|_| matches!(item.shape, Shape::Text { .. })));
}
