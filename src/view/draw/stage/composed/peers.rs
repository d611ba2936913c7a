//! Equal peers on a ring, in the richest form that leaves room for messages.

use super::machine::{self, Look};
use super::polyline::intersects;
use super::rect::{Extent, Rect, within};
use super::sheet::{BOLD, REMARK, Sheet, TEXT, line};
use crate::area::Area;
use crate::kit::picture::{Label, Peer};
use crate::list::{Anchor, Item};
use crate::model::Tone;
use crate::palette::Paint;
use crate::path::Point;
use crate::sort::CompactSort;
use crate::turn;

/// The space around a peer for its timer.
const RIM: f64 = 7.0;
/// With more peers than this, their links fill the ring anyway.
const LINKED_PEERS_MAX: usize = 7;
const TAG_LINE: f64 = 14.0;

#[derive(Clone, Copy)]
struct Form {
    half: Point,
    corner: f64,
    /// The lines of text inside: name, role and detail.
    lines: u8,
    /// The least distance between neighbors.
    spacing: f64,
}

const fn disc(radius: f64, lines: u8, spacing: f64) -> Form {
    Form { half: (radius, radius), corner: radius, lines, spacing }
}

const FORMS: [Form; 10] = [
    disc(43.0, 3, 56.0),
    Form { half: (42.0, 26.0), corner: 16.0, lines: 3, spacing: 34.0 },
    Form { half: (39.0, 18.0), corner: 14.0, lines: 2, spacing: 14.0 },
    disc(19.0, 1, 12.0),
    disc(15.0, 1, 5.0),
    disc(10.0, 1, 2.0),
    disc(7.0, 0, 2.0),
    disc(5.0, 0, 1.0),
    disc(3.0, 0, 1.0),
    disc(2.0, 0, 0.0),
];

pub(super) fn extent(peers: &[Peer], width: f64, is_tight: bool) -> Extent {
    let min = match peers.len() {
        0..=2 => 70.0,
        3 => 130.0,
        _ if is_tight => 150.0,
        _ => 170.0,
    };
    Extent::new(min, width.clamp(min, 440.0))
}

fn places(count: usize, form: Form, rect: Rect) -> Vec<Area> {
    if count == 1 {
        return vec![Area { centre: rect.center(), half: form.half, corner: form.corner }];
    }
    let start = if count == 2 { 0.75 } else { 0.0 };
    let units: Vec<Point> =
        (0..count).map(|at| turn::at((0.0, 0.0), 1.0, start + at as f64 / count as f64)).collect();
    let reach = units.iter().map(|(x, _)| x.abs()).fold(0.1, f64::max);
    let (top, bottom) =
        units.iter().fold((0.0, 0.0), |(top, bottom): Point, (_, y)| (top.min(*y), bottom.max(*y)));
    let room = rect.inset(form.half.0 + RIM, form.half.1 + RIM);
    let (across, down) = (room.width / 2.0 / reach, room.height / (bottom - top).max(0.1));
    // A wide ring leaves the edges of its box to the tags.
    let across = if across > 200.0 { (across - 70.0).max(200.0) } else { across };
    let (across, down) = (across.min(down * if count > 9 { 1.4 } else { 2.6 }), down.min(across * 1.2));
    let (x, y) = rect.center();
    let place = |unit: Point| (x + unit.0 * across, y + (unit.1 - (top + bottom) / 2.0) * down);
    units.into_iter().map(|unit| Area { centre: place(unit), half: form.half, corner: form.corner }).collect()
}

pub(super) fn draw(sheet: &mut Sheet<'_>, peers: &[Peer], rect: Rect) {
    let mut candidates = FORMS.into_iter().map(|form| (form, places(peers.len(), form, rect)));
    let fits = |(form, areas): &(Form, Vec<Area>)| {
        let next = areas.iter().cycle().skip(1);
        let are_apart = areas.len() < 2 || areas.iter().zip(next).all(|(a, b)| a.gap(*b) >= form.spacing);
        (are_apart && 2.0 * form.half.1 <= rect.height) || form.spacing == 0.0
    };
    let Some((form, areas)) = candidates.find(fits) else { return };
    let mut taken: Vec<Area> =
        areas.iter().map(|area| area.grown(if form.lines > 1 { 4.0 } else { 1.0 })).collect();
    for (peer, area) in peers.iter().zip(&areas) {
        machine::draw(sheet, &[peer.address], *area, Look::disc(peer.tone), |sheet| {
            inscribe(sheet, peer, *area, form.lines)
        });
        if form.half.1 < 15.0 {
            continue;
        }
        machine::timer(sheet, peer.address, *area, peer.tone);
    }
    let centers: Vec<Point> = areas.iter().map(|area| area.centre).collect();
    let linked = if centers.len() <= LINKED_PEERS_MAX { centers.as_slice() } else { &[] };
    // The side of a partition is on a peer's top border.
    if sheet.sides.exist() {
        taken.extend(
            areas
                .iter()
                .map(|area| Area::rect((area.centre.0, area.centre.1 - area.half.1 - 2.0), 60.0, 18.0)),
        );
    }
    // Unusual roles come first, in case not all tags have room.
    let mut tagged: Vec<(&Peer, Area)> = peers.iter().zip(areas).collect();
    tagged.compact_sort_by_key(|(peer, _)| peer.tone == Tone::Member);
    for (peer, area) in tagged {
        let fault = sheet.party(peer.address).and_then(|party| machine::fault(sheet, party)).map(Label::from);
        let (label, tone) = match &fault {
            Some(fault) if form.lines < 2 => (fault, Tone::Bad),
            None if form.lines < 2 && peer.tone != Tone::Member => (&peer.role, peer.tone),
            _ => (&peer.tag, peer.tag_tone),
        };
        tag(sheet, (label, tone), area, rect, linked, &mut taken);
    }
}

fn inscribe(sheet: &mut Sheet<'_>, peer: &Peer, area: Area, lines: u8) {
    let (x, y) = area.centre;
    let mut top = y - 7.5 * (f64::from(lines) - 1.0);
    match lines {
        // A peer without a detail has its figure in place of its role.
        2 if !peer.detail.is_empty() => {
            let right = x + area.half.0 + 2.0;
            let name = sheet.given_name(&[peer.address]).unwrap_or(&peer.name);
            let is_wide =
                right - machine::badge_width(sheet, peer.address) < x + BOLD.width(&name.text) / 2.0;
            machine::badge(sheet, peer.address, (right, y - area.half.1 - if is_wide { 10.0 } else { 1.0 }));
        }
        2.. => machine::note_badge(sheet, peer.address),
        _ if area.half.1 >= 15.0 && machine::badge_width(sheet, peer.address) > 0.0 => {
            machine::disc_badge(sheet, peer.address, area);
            top -= 7.0;
        }
        _ => {}
    }
    if lines > 0 {
        // A disc is narrower at its first line than at its center.
        let room = 2.0 * area.half.0 - if lines > 2 { 8.0 } else { 3.0 };
        sheet.name_disc(peer.address, &peer.name, (x, top), room);
    }
    let fault = sheet.party(peer.address).and_then(|party| machine::fault(sheet, party)).map(Label::from);
    let role = fault.as_ref().map_or((&peer.role, peer.tone), |fault| (fault, Tone::Bad));
    for (at, (label, tone)) in (1..lines).zip([role, (&peer.detail, Tone::Plain)]) {
        let width = 2.0 * area.half.0 - if at == 2 { 10.0 } else { 4.0 };
        let font = if at == 1 && BOLD.width(&label.text) <= width { BOLD } else { TEXT };
        let mut place = Rect::around((x, top + 15.0 * f64::from(at)), width, 15.0);
        if at == 1 && sheet.is_down && font.width(&label.text) + machine::CROSS <= width {
            place.take_left(machine::CROSS);
            sheet.push(machine::crash_mark((x - font.width(&label.text) / 2.0 - 2.0, place.center().1)));
        }
        sheet.write(place, label, font, Anchor::Middle, Paint::on_tint(tone));
    }
}

/// Puts a remark on a free side of its peer, off the lines to the `linked` peers.
fn tag(
    sheet: &mut Sheet<'_>,
    (label, tone): (&Label, Tone),
    peer: Area,
    room: Rect,
    linked: &[Point],
    taken: &mut Vec<Area>,
) {
    let (x, y) = peer.centre;
    let (right, down) =
        (if x < room.center().0 - 1.0 { -1.0 } else { 1.0 }, if y < room.center().1 { -1.0 } else { 1.0 });
    let margin = if peer.half.1 > 15.0 { RIM + 1.0 } else { 3.0 };
    let two_lines = |text| {
        Some(TEXT.wrap(text, 0.7 * TEXT.width(text)))
            .filter(|lines: &Vec<&str>| lines.join(" ") == text && lines.len() == 2)
    };
    let texts: Vec<Vec<&str>> = label
        .forms()
        .filter(|text| !text.is_empty())
        .flat_map(|text| std::iter::once(vec![text]).chain(two_lines(text)))
        .collect();
    let sides = [[(right, 0.0), (0.0, down)], [(0.0, -down), (-right, 0.0)]];
    let mut places = sides.into_iter().flat_map(|sides| {
        texts.iter().flat_map(move |lines| {
            let width = lines.iter().map(|text| TEXT.width(text)).fold(0.0, f64::max) + 10.0;
            let height = TAG_LINE * lines.len() as f64 + 4.0;
            sides.map(|(right, down): Point| {
                let level = within(x, room.x + width / 2.0 + 0.1, room.right() - width / 2.0 - 0.1);
                let x = if right == 0.0 { level } else { x + right * (peer.half.0 + margin + width / 2.0) };
                (lines, Rect::around((x, y + down * (peer.half.1 + margin + height / 2.0)), width, height))
            })
        })
    });
    let is_free = |rect: Rect| {
        room.contains(rect)
            && taken.iter().all(|other| other.gap(rect.area(0.0)) >= 1.0)
            && linked.iter().all(|a| linked.iter().all(|b| !intersects(rect.inset(-4.0, -4.0), *a, *b)))
    };
    let Some((lines, rect)) = places.find(|(_, rect)| is_free(*rect)) else { return };
    taken.push(rect.area(0.0));
    sheet.occupy(rect);
    let fill = if matches!(tone, Tone::Plain | Tone::Absent) { Paint::Soft } else { Paint::soft(tone) };
    let mut rest = rect.inset(0.0, 2.0);
    let text = |text: &&str| {
        line(rest.take_top(TAG_LINE).center(), *text, TEXT, Anchor::Middle).fill(Paint::text(tone))
    };
    let items = std::iter::once(rect.item(5.0).class("tag").fill(fill)).chain(lines.iter().map(text));
    sheet.push(Item::group(items.collect()).class(REMARK));
}
