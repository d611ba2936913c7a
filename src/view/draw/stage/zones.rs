//! What lies behind the nodes: the boxes of zones, and the arrows of a pipeline.

use super::glyphs::{SMALL_BOLD, label};
use super::layout::StageLayout;
use super::routes::route;
use crate::area::Area;
use crate::frame::Frame;
use crate::kit::zone::Zone;
use crate::list::Item;
use crate::model::Party;
use crate::palette::Paint;
use crate::path::{Path, distance, lerp};
use crate::sim::Address;

/// The space between a zone's nodes and its outline.
const PADDING: f64 = 5.0;
const LABEL: f64 = 13.0;

/// Returns the items behind the links, and the names of the zones.
pub(super) fn zones(layout: &StageLayout, frame: &Frame) -> (Vec<Item>, Vec<Item>) {
    let (mut behind, mut names) = (Vec::new(), Vec::new());
    for zone in &frame.annotations.zones {
        let Some(area) = extent(layout, zone) else { continue };
        behind.push(
            area.item().fill(Paint::Raised).stroke(Paint::Edge, 1.0).class("zone").tooltip(&zone.label),
        );
        // Inside at the bottom, or else on the top edge.
        let (width, (x, y)) = (SMALL_BOLD.width(&zone.label) + 6.0, area.centre);
        let inset = (area.half.0 - width / 2.0 - PADDING).max(0.0);
        let spots =
            [(x, y + area.half.1 - LABEL / 2.0 - 2.0), (x, y - area.half.1), (x - inset, y - area.half.1)];
        let mut spots = spots.into_iter().map(|centre| Area::rect(centre, width, LABEL));
        names.extend(spots.find(|spot| is_free(layout, frame, *spot)).map(|spot| {
            let name = label(spot.centre, &zone.label, SMALL_BOLD).fill(Paint::Muted);
            Item::group(vec![spot.item().class("box").fill(Paint::Raised), name]).class("zone-name")
        }));
    }
    let mut arrows = Path::default();
    for pair in frame.annotations.pipeline.windows(2) {
        let [from, to] = pair else { continue };
        let Some((from, to)) = layout.slot(*from).zip(layout.slot(*to)) else { continue };
        let points = route(layout, from, to);
        if let [.., before, tip] = *points.as_slice() {
            let length = distance(before, tip).max(0.1);
            let (dx, dy) = ((tip.0 - before.0) / length, (tip.1 - before.1) / length);
            let barb = |side: f64| (tip.0 - 8.0 * dx + side * dy, tip.1 - 8.0 * dy - side * dx);
            arrows.polyline([barb(5.5), tip, barb(-5.5)]);
            arrows.polyline(points);
        }
    }
    behind.push(Item::path(arrows).class("pipeline").stroke(Paint::Member, 3.0).round().opacity(0.7));
    (behind, names)
}

/// Whether nothing is drawn there. Below a caption, the rows for a badge and a log may be empty.
fn is_free(layout: &StageLayout, frame: &Frame, spot: Area) -> bool {
    let clears = |party: &Party| {
        let Some(slot) = layout.slot(party.address) else { return true };
        let has_rows = party.address.node().is_none() || party.badge.is_some() || !party.tail.is_empty();
        let used = slot.annex.map(|annex| {
            if has_rows || annex.centre.1 < slot.body.centre.1 {
                return annex;
            }
            let height = layout.detail.caption_height();
            Area::rect(
                (annex.centre.0, annex.centre.1 - annex.half.1 + height / 2.0),
                2.0 * annex.half.0,
                height,
            )
        });
        slot.body.gap(spot) >= 1.0 && used.is_none_or(|used| used.gap(spot) >= 0.0)
    };
    spot.is_within(layout.room) && frame.stage.parties.iter().all(clears)
}

/// The box around a zone's nodes and their captions.
fn extent(layout: &StageLayout, zone: &Zone) -> Option<Area> {
    let slots = zone.nodes.iter().filter_map(|node| layout.slot(Address::Node(*node)));
    let corners = slots
        .flat_map(|slot| slot.areas())
        .map(|Area { centre: (x, y), half, .. }| ((x - half.0, y - half.1), (x + half.0, y + half.1)));
    let (low, high) = corners.reduce(|(low, high), (from, to)| {
        ((low.0.min(from.0), low.1.min(from.1)), (high.0.max(to.0), high.1.max(to.1)))
    })?;
    let left = low.0.max(PADDING + 1.0);
    let (right, bottom) =
        (high.0.min(layout.room.0 - PADDING - 1.0), high.1.min(layout.room.1 - PADDING - 2.0));
    Some(Area::rect(lerp((left, low.1), (right, bottom), 0.5), right - left, bottom - low.1).grown(PADDING))
}
