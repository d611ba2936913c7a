//! Fits the parties' unit-square positions into a viewport.
//!
//! Text never shrinks. The layout tries levels of detail from richest to plainest and takes the first in which nothing
//! overlaps. It reserves space regardless of what nodes currently hold, so they stay in place throughout a run.

use std::cell::RefCell;

use super::composed::{self, Composed};
use crate::area::Area;
use crate::frame::Frame;
use crate::model::{Outline, Party, Stage};
use crate::path::{Point, distance};
use crate::sim::Address;
use crate::sorted::SortedMap;
use crate::view::View;

/// Larger viewports magnify the stage, so that it is legible on a projector.
const UNSCALED_MAX: Point = (620.0, 430.0);
const SCALE_MAX: f64 = 3.0;
/// Viewport sizes are clamped to this range, in pixels.
const SIDE_MIN: f64 = 80.0;
const SIDE_MAX: f64 = 8_192.0;
/// Larger clusters have no annexes or link mesh, and their messages fly straight.
pub(super) const DETAILED_NODES_MAX: usize = 12;
/// The space around a node for its timer and selection ring.
pub(super) const RIM: f64 = 10.0;
/// The heights of a caption, a row of cells and a row of the legend.
pub(super) const CAPTION: f64 = 14.0;
pub(super) const ROW: f64 = 19.0;
pub(super) const LEGEND_ROW: f64 = 20.0;
/// The widths and line counts that are tried for a client's caption.
const CLIENT_CAPTIONS: [(f64, f64); 7] =
    [(130.0, 2.0), (100.0, 2.0), (170.0, 1.0), (76.0, 2.0), (130.0, 1.0), (100.0, 1.0), (76.0, 1.0)];
/// Nodes above this unit height have their annex on top, out of the way of messages.
const UPPER_HALF: f32 = 0.42;

/// Where a node shows its role and figure.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub(super) enum Status {
    Inside,
    /// In a caption of this many lines.
    Caption(u8),
    /// Only as the role's initial, if that fits.
    #[default]
    Initial,
}

/// A level of detail.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub(super) struct Detail {
    /// A node's body, around the origin.
    pub body: Area,
    pub status: Status,
    /// Rows for the badge and the log.
    pub rows: u8,
    annex_width: f64,
    /// The least distance between two bodies.
    spacing: f64,
}

impl Detail {
    pub(super) fn caption_height(&self) -> f64 {
        if let Status::Caption(lines) = self.status { f64::from(lines) * CAPTION } else { 0.0 }
    }

    fn annex_height(&self, is_above: bool) -> f64 {
        self.caption_height() + f64::from(if is_above { self.rows.min(1) } else { self.rows }) * ROW
    }
}

/// The space of one party.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) struct Slot {
    pub address: Address,
    pub body: Area,
    /// The box above or below the body for its caption, badge and log.
    pub annex: Option<Area>,
}

impl Slot {
    pub(super) fn areas(&self) -> impl Iterator<Item = Area> + use<> {
        std::iter::once(self.body).chain(self.annex)
    }
}

/// What a layout depends on.
#[derive(Clone, PartialEq, Debug, Default)]
struct Inputs {
    parties: Vec<(Address, f32, f32, Outline)>,
    viewport: Point,
    has_legend: bool,
}

impl Inputs {
    fn of(stage: &Stage, view: &View) -> Inputs {
        let parties =
            stage.parties.iter().map(|party| (party.address, party.x, party.y, party.outline)).collect();
        Inputs { parties, viewport: (view.width, view.height), has_legend: view.legend }
    }
}

/// The positions and sizes of everything on a stage, in units.
#[derive(Clone, Debug, Default)]
pub struct StageLayout {
    inputs: Inputs,
    pub(super) scale: f64,
    pub(super) size: Point,
    /// The size without the legend.
    pub(super) room: Point,
    pub(super) legend_rows: u8,
    pub(super) detail: Detail,
    pub(super) nodes: Vec<Slot>,
    pub(super) clients: Vec<Slot>,
    pub(super) composed: Option<Composed>,
    /// The routes found so far, by sender and receiver.
    pub(super) routes: RefCell<SortedMap<(Address, Address), Vec<Point>>>,
}

impl StageLayout {
    fn of_network(inputs: Inputs, stage: &Stage, view: &View) -> StageLayout {
        let (width, height) = (bounded(view.width), bounded(view.height));
        let scale = (width / UNSCALED_MAX.0).min(height / UNSCALED_MAX.1).clamp(1.0, SCALE_MAX);
        let size = (width / scale, height / scale);
        let legend_rows = match size {
            _ if !view.legend => 0,
            (..500.0, 280.0..) => 2,
            _ => 1,
        };
        let room = (size.0, size.1 - f64::from(legend_rows) * LEGEND_ROW - 3.0);
        let mut layout = StageLayout { inputs, scale, size, room, legend_rows, ..StageLayout::default() };
        let (nodes, clients): (Vec<&Party>, Vec<&Party>) =
            stage.parties.iter().partition(|party| party.address.node().is_some());
        let mut details = details(&nodes, size).into_iter().peekable();
        while let Some(detail) = details.next() {
            layout.detail = detail;
            layout.place_nodes(&nodes);
            if (details.peek().is_none() || layout.nodes_fit()) && layout.place_clients(&clients) {
                break;
            }
        }
        layout.place_client_captions();
        layout
    }

    /// Lays out another moment. Within one run and viewport this rarely changes anything, and the routes are kept.
    pub fn update_for(&mut self, frame: &Frame, view: &View) {
        if let Some(picture) = frame.annotations.picture.as_ref().filter(|_| view.composed) {
            let (width, height) = (bounded(view.width), bounded(view.height));
            let unscaled = if view.is_panel { composed::UNSCALED_PANEL_MAX } else { composed::UNSCALED_MAX };
            let scale = (width / unscaled.0).min(height / unscaled.1);
            let scale = scale.clamp(1.0, SCALE_MAX).min(width / composed::WIDTH_MIN);
            let composed =
                Composed::new(picture, frame, view, (width / scale, height / scale), self.composed.take());
            let slots = composed.places().map(|(address, body)| Slot { address, body, annex: None });
            let (nodes, clients) = slots.partition(|slot| slot.address.node().is_some());
            let size = composed.size;
            *self = StageLayout {
                scale,
                size,
                nodes,
                clients,
                composed: Some(composed),
                ..StageLayout::default()
            };
            return;
        }
        let inputs = Inputs::of(&frame.stage, view);
        if self.inputs != inputs || self.scale == 0.0 {
            *self = StageLayout::of_network(inputs, &frame.stage, view);
        }
    }

    fn place_nodes(&mut self, nodes: &[&Party]) {
        let (detail, (width, height)) = (self.detail, self.room);
        let span = |of: fn(&Party) -> f32| {
            let values = nodes.iter().map(|party| f64::from(of(party)));
            let (low, high) = values.fold((0.4, 0.6), |(low, high), at| (at.min(low), at.max(high)));
            ((low + high) / 2.0, high - low)
        };
        let ((middle_x, span_x), (middle_y, span_y)) = (span(|party| party.x), span(|party| party.y));
        let side = (detail.body.half.0 + RIM).max(detail.annex_width / 2.0) + 3.0;
        let [top, bottom] =
            [true, false].map(|above| detail.body.half.1 + RIM + detail.annex_height(above) + 3.0);
        let (across, down) =
            ((width - 2.0 * side).max(1.0) / span_x, (height - top - bottom).max(1.0) / span_y);
        // A low stage may stretch further, because it needs all of its width.
        let stretch = (480.0 / down).max(1.3);
        let (across, down) = (across.min(down * stretch), down.min(across * 1.3));
        let project = |x: f64, y: f64| {
            (width / 2.0 + (x - middle_x) * across, (top + height - bottom) / 2.0 + (y - middle_y) * down)
        };
        let slot = |party: &&Party| {
            let (x, y) = project(party.x.into(), party.y.into());
            let is_above = party.y < UPPER_HALF;
            let high = detail.annex_height(is_above);
            let offset = (detail.body.half.1 + RIM + high / 2.0) * if is_above { -1.0 } else { 1.0 };
            let annex = (high > 0.0).then(|| Area::rect((x, y + offset), detail.annex_width, high));
            let mut body = Area { centre: (x, y), ..detail.body };
            // A card among discs takes the same space.
            if party.outline == Outline::Card && body.is_circle() {
                body.corner *= 0.44;
            }
            Slot { address: party.address, body, annex }
        };
        self.nodes = nodes.iter().map(slot).collect();
        self.clients.clear();
    }

    fn nodes_fit(&self) -> bool {
        let apart = |a: &Slot, b: &Slot| {
            let clears = |a: &Slot, b: &Slot| {
                a.annex.is_none_or(|annex| {
                    annex.gap(b.body) >= 7.0 && b.annex.is_none_or(|other| annex.gap(other) >= 2.0)
                })
            };
            a.body.gap(b.body) >= self.detail.spacing && clears(a, b) && clears(b, a)
        };
        self.nodes.iter().enumerate().all(|(at, a)| {
            a.areas().all(|area| area.is_within(self.room))
                && self.nodes.iter().skip(at + 1).all(|b| apart(a, b))
        })
    }

    /// Puts each client on the free spot nearest to its position. Returns whether all found one.
    fn place_clients(&mut self, clients: &[&Party]) -> bool {
        const GRID: u8 = 20;
        let (width, height) = self.room;
        let is_roomy = height >= 300.0;
        let half = if is_roomy || clients.iter().any(|party| party.name.len() > 2) { 15.0 } else { 12.0 };
        let across = (width - 2.0 * half - 12.0).min(height * 1.7);
        let down =
            height - 2.0 * half - 12.0 - if is_roomy { clients.len().min(2) as f64 * CAPTION } else { 0.0 };
        let body_at = |x: f64, y: f64| Area {
            centre: (width / 2.0 + (x - 0.5) * across, half + 6.0 + y * down),
            half: (half, half),
            corner: 7.0,
        };
        let mut all_fit = true;
        for party in clients {
            let outwards = |at: f32| ((f64::from(at) - 0.06) / 0.88).clamp(0.0, 1.0);
            let wanted = body_at(outwards(party.x), outwards(party.y));
            let is_free = |body: &Area| {
                self.is_free(*body, 6.0) && self.nodes.iter().all(|node| node.body.gap(*body) >= RIM + 4.0)
            };
            let found = Some(wanted).filter(is_free).or_else(|| {
                let steps = || (0..=GRID).map(|step| f64::from(step) / f64::from(GRID));
                let away = |body: Area| distance(body.centre, wanted.centre);
                steps().flat_map(|y| steps().map(move |x| body_at(x, y))).fold(None, |best, body| {
                    let is_better = best.is_none_or(|best| away(body) < away(best)) && is_free(&body);
                    if is_better { Some(body) } else { best }
                })
            });
            all_fit &= found.is_some();
            self.clients.push(Slot { address: party.address, body: found.unwrap_or(wanted), annex: None });
        }
        all_fit
    }

    /// Gives each client the widest caption that is free.
    fn place_client_captions(&mut self) {
        for at in 0..self.clients.len() {
            let annex = self.clients.get(at).and_then(|Slot { body, .. }| {
                let inwards = ((0.5 - body.centre.0 / self.room.0) * 3.0).round().clamp(-1.0, 1.0);
                let boxes = CLIENT_CAPTIONS.map(|(width, lines)| {
                    let height = lines * CAPTION;
                    let x = body.centre.0 + inwards * (width / 2.0 - body.half.0);
                    Area::rect((x, body.centre.1 + body.half.1 + 4.0 + height / 2.0), width, height)
                });
                boxes.into_iter().find(|area| {
                    self.is_free(*area, 2.0) && self.nodes.iter().all(|node| node.body.gap(*area) >= RIM)
                })
            });
            if let Some(slot) = self.clients.get_mut(at) {
                slot.annex = annex;
            }
        }
    }

    fn is_free(&self, area: Area, margin: f64) -> bool {
        area.is_within(self.room) && self.occupied().all(|other| other.gap(area) >= margin)
    }

    pub(super) fn occupied(&self) -> impl Iterator<Item = Area> {
        self.nodes.iter().chain(&self.clients).flat_map(Slot::areas)
    }

    pub(super) fn slot(&self, address: Address) -> Option<&Slot> {
        let is_it = |slot: &&Slot| slot.address == address;
        let by_number = address.node().and_then(|node| self.nodes.get(node.index())).filter(is_it);
        by_number.or_else(|| self.clients.iter().chain(&self.nodes).find(is_it))
    }

    pub(super) fn message_radius(&self) -> f64 {
        match self.detail.body.half.1 {
            28.0.. => 11.0,
            12.0.. if self.nodes.len() <= DETAILED_NODES_MAX => 8.5,
            half => (half * 0.5).clamp(3.0, 6.0),
        }
    }

    /// The position of the key at a point of the picture's hash ring.
    pub fn key_at(&self, point: Point) -> Option<u64> {
        self.composed.as_ref()?.key_at(point)
    }

    /// The nodes on the side of a line that has fewer of them.
    pub fn minority(&self, (a, b): (Point, Point)) -> Vec<Address> {
        let (left, right): (Vec<&Slot>, Vec<&Slot>) = self.nodes.iter().partition(|slot| {
            let (x, y) = slot.body.centre;
            (b.0 - a.0) * (y - a.1) < (b.1 - a.1) * (x - a.0)
        });
        (if left.len() <= right.len() { left } else { right }).iter().map(|slot| slot.address).collect()
    }
}

fn bounded(side: f64) -> f64 {
    if side.is_nan() { SIDE_MIN } else { side.clamp(SIDE_MIN, SIDE_MAX) }
}

/// The levels of detail to try, richest first.
fn details(nodes: &[&Party], (width, height): Point) -> Vec<Detail> {
    let side = width.min(height);
    let disc = |radius: f64| Area::circle((0.0, 0.0), radius);
    let card = |half: Point| Area { centre: (0.0, 0.0), half, corner: half.0.min(half.1) * 0.44 };
    let are_cards = !nodes.is_empty() && nodes.iter().all(|party| party.outline == Outline::Card);
    let mut details = Vec::new();
    let mut add = |body, status, rows, annex_width, spacing| {
        details.push(Detail { body, status, rows, annex_width, spacing })
    };
    let is_detailed = nodes.len() <= DETAILED_NODES_MAX;
    if is_detailed && are_cards {
        let (half_height, rows) = match height {
            360.0.. => (34.0, 2),
            280.0.. => (24.0, 2),
            195.0.. => (24.0, 1),
            _ => (24.0, 0),
        };
        for half_width in [62.0, 54.0, 48.0, 42.0, 34.0] {
            add(card((half_width, half_height)), Status::Inside, rows, 2.0 * half_width + 8.0, 12.0);
        }
    } else if is_detailed {
        for radius in [41.0, 37.0, 34.0].into_iter().filter(|radius| *radius <= side * 0.1) {
            add(disc(radius), Status::Inside, 1, 112.0, 50.0);
        }
        let largest = (side * 0.07).clamp(14.0, 24.0).round();
        for rows in [1, 0] {
            for (lines, annex_width) in [(1, 124.0), (1, 108.0), (2, 78.0), (1, 62.0)] {
                for radius in [largest, 14.0] {
                    add(disc(radius), Status::Caption(lines), rows, annex_width, 30.0);
                }
            }
        }
    }
    for half in [24.0, 20.0, 17.0, 14.0, 12.0, 9.0, 7.0, 5.0, 3.5, 2.0] {
        let (body, spacing) = if are_cards { (card((half, half)), 0.4) } else { (disc(half), 0.7) };
        if half <= (side * 0.09).max(12.0) {
            add(body, Status::Initial, 0, 0.0, half * spacing);
        }
    }
    details
}
