//! Quorums, as tinted areas behind their members. Where two overlap, the shared members say so.

use super::rect::Rect;
use super::sheet::{BOLD, REMARK, Sheet, line, whole};
use crate::area::Area;
use crate::kit::picture::Region;
use crate::list::{Anchor, Item};
use crate::palette::Paint;
use crate::sim::Address;
use crate::word;

const LABEL_HEIGHT: f64 = 16.0;
const SHARED_MAX: usize = 2;

/// Draws the first two, once the machines have their places.
pub(super) fn draw(sheet: &mut Sheet<'_>, regions: &[Region]) {
    let mut drawn: Vec<(&Region, Vec<Rect>)> =
        regions.iter().take(2).map(|region| (region, runs(sheet, &region.members))).collect();
    drawn.retain(|(_, runs)| !runs.is_empty());
    let middle = |runs: &[Rect]| runs.iter().map(|run| run.center().0).sum::<f64>() / runs.len() as f64;
    let is_first_left = !matches!(drawn.as_slice(), [(_, one), (_, other)] if middle(one) > middle(other));
    let lowest: Vec<f64> =
        drawn.iter().map(|(_, runs)| runs.iter().map(|run| run.bottom()).fold(0.0, f64::max)).collect();
    let mut labels: Vec<Rect> = Vec::new();
    for (at, (region, runs)) in drawn.iter().enumerate() {
        let is_shared = |run: &Rect, x: f64| {
            let mut others =
                drawn.iter().enumerate().filter(|(other, _)| *other != at).flat_map(|(_, it)| &it.1);
            others.any(|other| other.area(0.0).gap(Area::circle((x, run.center().1), 1.0)) < 0.0)
        };
        // Below a shared member, a label would read as the other region's.
        let is_left = match runs.as_slice() {
            [run] if is_shared(run, run.x + 4.0) != is_shared(run, run.right() - 4.0) => {
                is_shared(run, run.right() - 4.0)
            }
            _ => (at == 0) == is_first_left,
        };
        // The second one is larger, so that both outlines show.
        let across = match (sheet.is_wide, sheet.sides.exist()) {
            (true, _) => 8.0 + 5.0 * at as f64,
            (false, true) => 0.0,
            (false, false) => 2.0,
        };
        let down = if sheet.is_wide { 7.0 } else { 4.0 } + 2.0 * at as f64;
        let side = if is_left { -1.0 } else { 1.0 };
        let order = |run: &Rect| (run.bottom(), side * run.x);
        let labeled =
            runs.iter().copied().reduce(|best, run| if order(&run) > order(&best) { run } else { best });
        for run in runs {
            let mut area = run.inset(-across, -down);
            // An outline must not cross the other region's label.
            if lowest.contains(&run.bottom()) {
                area.height += LABEL_HEIGHT;
            }
            if labeled == Some(*run) {
                let room = Rect::new(run.x + 2.0, run.bottom() + 3.0, run.width - 4.0, LABEL_HEIGHT);
                labels.extend(label(sheet, region, room, is_left, labels.first().copied()));
            }
            let (shape, tone) = (area.item(12.0).class("region"), region.tone);
            sheet.zones.push(shape.clone().fill(Paint::soft(tone)).opacity(0.7));
            sheet.zones.push(shape.stroke(Paint::line(tone), 1.3));
        }
    }
    // The sides of a partition have tags in the same places.
    if let [(one, _), (other, _)] = drawn.as_slice()
        && !sheet.sides.exist()
    {
        let shared = one.members.iter().filter(|member| other.members.contains(member));
        let areas: Vec<Area> = shared.filter_map(|member| own_area(sheet, *member)).collect();
        // On many cards, the tag would point to nothing in particular.
        if areas.len() <= SHARED_MAX {
            areas.into_iter().for_each(|area| mark_shared(sheet, area, &labels));
        }
    }
}

fn own_area(sheet: &Sheet<'_>, member: Address) -> Option<Area> {
    sheet.machines.iter().find(|machine| machine.addresses == [member]).map(|machine| machine.area)
}

/// A box around each run of members that are neighbors in a row.
fn runs(sheet: &Sheet<'_>, members: &[Address]) -> Vec<Rect> {
    let nodes =
        sheet.machines.iter().filter(|machine| machine.addresses.iter().all(|it| it.node().is_some()));
    let mut runs: Vec<Rect> = Vec::new();
    let (mut follows_member, mut previous) = (false, None);
    for machine in nodes {
        let rect = Rect::of(machine.area);
        let is_member = machine.addresses.iter().all(|address| members.contains(address));
        // A partition's wall passes between them, and must not cut the outline.
        let own = machine.addresses.first().copied();
        let is_apart =
            previous.zip(own).is_some_and(|(one, other)| sheet.sides.separate(one, other) == Some(true));
        previous = own;
        match runs
            .last_mut()
            .filter(|run| follows_member && !is_apart && run.y < rect.bottom() && rect.y < run.bottom())
        {
            _ if !is_member => {}
            Some(run) => {
                let (top, bottom) = (run.y.min(rect.y), run.bottom().max(rect.bottom()));
                *run = Rect::new(run.x, top, rect.right() - run.x, bottom - top);
            }
            None => runs.push(rect),
        }
        follows_member = is_member;
    }
    runs
}

/// Writes the longest form that keeps clear of the other label, and returns its box.
fn label(
    sheet: &mut Sheet<'_>,
    region: &Region,
    room: Rect,
    is_left: bool,
    other: Option<Rect>,
) -> Option<Rect> {
    let is_in_room = |other: &Rect| {
        (other.y - room.y).abs() < LABEL_HEIGHT
            && other.x < room.right() + 6.0
            && room.x < other.right() + 6.0
    };
    let free = match other.filter(is_in_room) {
        Some(other) if is_left => other.x - 6.0 - room.x,
        Some(other) => room.right() - other.right() - 6.0,
        None => room.width,
    };
    let text = whole(&region.label, BOLD, free.min(room.width))?;
    let width = BOLD.width(text);
    let place = Rect { x: if is_left { room.x } else { room.right() - width }, width, ..room };
    let item = line((place.x, place.center().1), text, BOLD, Anchor::Start);
    sheet.push(Item::group(vec![item.class("region-label").fill(Paint::on_tint(region.tone))]).class(REMARK));
    Some(place)
}

/// The tag moves above the card where it would cover a label.
fn mark_shared(sheet: &mut Sheet<'_>, card: Area, labels: &[Rect]) {
    let text = word!(sheet.view.lang, "in both", "重叠");
    let (card, width) = (Rect::of(card), BOLD.width(text) + 10.0);
    let corner = (card.width >= 2.0 * width).then(|| (card.right() - width / 2.0 - 8.0, card.y - 2.0));
    let is_free = |place: &Rect| labels.iter().all(|label| label.area(0.0).gap(place.area(0.0)) >= 0.0);
    let centers = corner.into_iter().chain([card.bottom() + 3.0, card.y - 2.0].map(|y| (card.center().0, y)));
    let Some(place) = centers.map(|center| Rect::around(center, width, 15.0)).find(is_free) else { return };
    let words = line(place.center(), text, BOLD, Anchor::Middle).fill(Paint::Paper);
    sheet.push(Item::group(vec![place.item(7.5).fill(Paint::Ink), words]).class("shared"));
}
