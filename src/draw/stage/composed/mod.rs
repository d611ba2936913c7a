//! Lays out a system's own [`Picture`].
//!
//! Widths are handed down the tree, and each part reports the range of heights that it can use. Text never shrinks: if
//! the picture is too high, its less important blocks are left out, and after that the stage scrolls.

mod card;
mod containers;
mod key;
mod lanes;
mod messages;
mod partition;
mod peers;
mod pills;
mod plot;
mod rect;
mod ring;
mod routes;
mod sheet;
mod small_parts;
mod tally;
mod tiles;
mod timeline;

use std::sync::Arc;

use self::rect::{Extent, Rect};
use self::routes::{Routes, midway};
use self::sheet::{Machine, Sheet};
use super::hash_ring::HashRing;
use crate::area::Area;
use crate::circle::Circle;
use crate::frame::Frame;
use crate::kit::picture::{Importance, Picture};
use crate::list::{Item, Layer};
use crate::model::{Cut, Stage};
use crate::palette::Paint;
use crate::path::{Path, Point, distance};
use crate::sim::Address;
use crate::view::View;

/// Stages of at least this width show the wide arrangement.
const WIDE_MIN: f64 = 900.0;
/// Larger stages magnify the picture, so that it is legible on a projector.
pub(super) const UNSCALED_MAX: Point = (1_366.0, 470.0);
/// Room for a tag on the top border of a card.
const VERTICAL_MARGIN: f64 = 8.0;
const LINKS_MAX: usize = 24;
/// The parts need this width.
pub(super) const WIDTH_MIN: f64 = 300.0;

/// A picture with everything in place.
#[derive(Clone, Debug)]
pub(super) struct Composed {
    picture: Arc<Picture>,
    /// It is higher than the stage if the picture does not fit.
    pub size: Point,
    pub keys: Option<HashRing>,
    machines: Vec<Machine>,
    routes: Routes,
    zones: Vec<Item>,
    links: Vec<Item>,
    pills: Vec<Item>,
    timers: Vec<Item>,
    parts: Vec<Item>,
    key: Vec<Item>,
}

impl Composed {
    pub(super) fn new(
        picture: &Arc<Picture>,
        frame: &Frame,
        view: &View,
        (width, height): Point,
        previous: Option<Composed>,
    ) -> Composed {
        let mut sheet = Sheet::new(frame, view, width >= WIDE_MIN);
        // The margins are also the channels through which messages pass a machine.
        let margin = if sheet.is_wide { 24.0 } else { 14.0 };
        let inner = width - 2.0 * margin;
        let (mut key, mut key_height, mut extent) = (Vec::new(), 0.0, Extent::default());
        for least in [Importance::Aside, Importance::Secondary, Importance::Essential] {
            sheet.least_importance = least;
            if view.legend {
                (key, key_height) = key::key(&sheet, picture, inner);
            }
            extent = containers::extent(&sheet, &picture.root, inner);
            if extent.min + key_height + 2.0 * VERTICAL_MARGIN <= height {
                break;
            }
        }
        let room = (height - key_height - 2.0 * VERTICAL_MARGIN).max(extent.min);
        let used = room.min(extent.max);
        let top = VERTICAL_MARGIN + (room - used) / 2.0;
        containers::draw(&mut sheet, &picture.root, Rect::new(margin, top, inner, used));
        let key_top = room + 2.0 * VERTICAL_MARGIN;
        let routes = Routes::new((width, key_top), sheet.obstacles, previous.map(|previous| previous.routes));
        let mut composed = Composed {
            picture: Arc::clone(picture),
            size: (width, key_top + key_height),
            keys: sheet.keys.map(|keys| HashRing { room: (width, key_top), ..keys }),
            links: sheet.sides.cut_links(&frame.stage, &sheet.machines, &routes),
            pills: Vec::new(),
            machines: sheet.machines,
            routes,
            zones: sheet.zones,
            timers: sheet.timers,
            parts: sheet.items,
            key: vec![Item::group(key).class("key").at((margin, key_top))],
        };
        composed.links.insert(0, composed.usual_links());
        composed.pills = composed.place_pills(&frame.stage.messages, view);
        composed
    }

    fn place(&self, address: Address) -> Option<Area> {
        self.machines.iter().find(|machine| machine.addresses.contains(&address)).map(|machine| machine.area)
    }

    fn usual_links(&self) -> Item {
        let (mut path, mut drawn) = (Path::default(), Vec::new());
        for ends in self.picture.links.iter().filter_map(|(from, to)| self.place(*from).zip(self.place(*to)))
        {
            if ends.0 != ends.1 && !drawn.contains(&ends) && drawn.len() < LINKS_MAX {
                drawn.push(ends);
                path.polyline(self.routes.between(ends.0, ends.1));
            }
        }
        Item::path(path).class("mesh").stroke(Paint::Edge, 1.4)
    }

    /// Where each machine is.
    pub(super) fn places(&self) -> impl Iterator<Item = (Address, Area)> {
        self.machines
            .iter()
            .flat_map(|machine| machine.addresses.iter().map(|address| (*address, machine.area)))
    }

    /// The cut link at a point. Open links are not drawn, so they cannot be pointed at.
    pub(super) fn link_at(&self, stage: &Stage, point: Point, reach: f64) -> Option<Cut> {
        let is_marked_here = |cut: &&Cut| {
            let ends = self.place(cut.from).zip(self.place(cut.to));
            ends.is_some_and(|(from, to)| {
                distance(midway(&self.routes.between(from, to), 0.5), point) <= 2.0 * reach
            })
        };
        stage
            .cuts
            .iter()
            .filter(|_| self.links.iter().any(|link| link.class == partition::CUT_CLASS))
            .take(partition::CUT_LINKS_MAX)
            .find(is_marked_here)
            .copied()
    }

    /// The layers, back to front. Arrows and dots pass behind the parts, so they never hide a label.
    pub(super) fn layers(&self, frame: &Frame, circle: Option<&Circle>, view: &View) -> Vec<Layer> {
        let (mut layers, mut labels) = match self.keys.zip(circle) {
            Some((keys, circle)) => (
                keys.layers(circle, &view.known_revisions),
                keys.labels(circle, view, self.routes.obstacles()),
            ),
            None => Default::default(),
        };
        labels.extend(view.partition_line.map(super::marks::partition_line));
        if frame.annotations.violated().is_some() {
            let border = Rect::new(0.0, 0.0, self.size.0, self.size.1).inset(1.0, 1.0);
            labels.push(border.item(9.0).key("border").stroke(Paint::Bad, 2.0));
        }
        let messages = self.messages(&frame.stage.messages, view);
        layers.extend([
            Layer::new("zones", self.zones.clone()),
            Layer::new("links", self.links.clone()),
            Layer { animated: true, dense: messages.dense, ..Layer::new("timers", self.timers.clone()) },
            messages,
            Layer::new("parties", self.parts.clone()),
            Layer::new("pills", self.pills.clone()),
            Layer::new("labels", labels),
            Layer::new("legend", self.key.clone()),
        ]);
        layers
    }
}
