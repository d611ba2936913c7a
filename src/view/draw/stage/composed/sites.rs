//! Regions, zones and racks as labeled boxes around their machines, with the round-trip times between them.

use super::hosts::{self, Columns};
use super::rect::{Extent, Rect};
use super::sheet::{BOLD, LINE, Sheet, TEXT, TITLE, line, whole};
use crate::kit::picture::Label;
use crate::kit::picture::deployment::{Region, Site, Sites};
use crate::lang::Lang;
use crate::list::{Anchor, Font, Item};
use crate::palette::Paint;
use crate::path::{Path, Point};
use crate::word;

const COLUMN_WIDTH_MIN: f64 = 150.0;
const COLUMN_WIDTH_MAX: f64 = 240.0;
/// The room for messages between columns.
const COLUMN_GAP: f64 = 26.0;
const COLUMN_GAP_MAX: f64 = 110.0;
/// The room to the right of stacked machines, in which the curves of their messages nest.
const GUTTER: Extent = Extent { min: 14.0, max: 28.0 };
const CURVE_PITCH: f64 = 7.0;
/// The room to their left for each line of a round trip.
const LINE_PITCH: f64 = 8.0;
const PADDING: f64 = 6.0;
const HEADER: f64 = 24.0;
const TARGET: f64 = 44.0;
/// Where there is room, the outline of a highlighted machine clears the heading.
const BELOW_HEADER: Extent = Extent { min: 0.0, max: 5.0 };
/// In a list, a site has its name beside its machines.
const SIDE_WIDTH: Extent = Extent { min: 58.0, max: 112.0 };
const LIST_ROW: Extent = Extent { min: 22.0, max: 34.0 };
const LIST_GAP: Extent = Extent { min: 2.0, max: 6.0 };
const LIST_PADDING: f64 = 3.0;
const HOST_GAP: Extent = Extent { min: 4.0, max: 12.0 };
/// The height of each level of the lines below a row of sites.
const LEVEL: f64 = 18.0;
/// A region's frame lies this far outside its sites, and has its name above them.
const REGION_PADDING: f64 = 5.0;
const REGION_HEADER: f64 = 21.0;

/// How the sites are arranged at one width.
struct Grid {
    columns: usize,
    /// The width of a site, and the space between two.
    width: f64,
    gap: f64,
}

impl Grid {
    fn new(part: &Sites, width: f64) -> Grid {
        let (count, width) = (part.sites.len().max(1), width - 2.0 * region_padding(part));
        let fitting = ((width + COLUMN_GAP) / (COLUMN_WIDTH_MIN + COLUMN_GAP)) as usize;
        // The lines of round trips, and the frames of regions, can join only one row or one column.
        let can_wrap = part.round_trips.is_empty() && part.regions.is_empty() && fitting > 1;
        let columns = if part.is_list {
            1
        } else if count <= fitting {
            count
        } else if can_wrap {
            count.div_ceil(count.div_ceil(fitting))
        } else {
            1
        };
        if columns == 1 {
            let rest = width - lines_width(part);
            return Grid { columns, width: rest - gutter(part, rest), gap: 0.0 };
        }
        let own = ((width + COLUMN_GAP) / columns as f64 - COLUMN_GAP).min(COLUMN_WIDTH_MAX);
        Grid {
            columns,
            width: own,
            gap: ((width - own * columns as f64) / (columns - 1) as f64).min(COLUMN_GAP_MAX),
        }
    }

    fn row_gap(&self, part: &Sites) -> Extent {
        match (self.columns, part.round_trips.is_empty()) {
            (1, true) if part.is_list => Extent::new(4.0, 10.0),
            (1, false) => Extent::new(LINE + 2.0, 30.0),
            (1, true) => Extent::new(8.0, 34.0),
            _ => Extent::new(34.0, 60.0),
        }
    }

    /// The room above and below the row with these sites that the frames of regions take.
    fn frame(&self, part: &Sites, row: usize) -> (f64, f64) {
        let sites = row * self.columns..(row + 1) * self.columns;
        let starts = part.regions.iter().any(|region| sites.contains(&region.sites.start));
        let ends = part.regions.iter().any(|region| sites.contains(&region.sites.end.saturating_sub(1)));
        (if starts { REGION_HEADER } else { 0.0 }, if ends { REGION_PADDING } else { 0.0 })
    }

    /// The height of the lines below a single row.
    fn foot(&self, part: &Sites) -> f64 {
        if self.columns == 1 || part.round_trips.is_empty() {
            0.0
        } else {
            LEVEL * (1 + distant(part).count()) as f64 + LINE / 2.0
        }
    }
}

fn region_padding(part: &Sites) -> f64 {
    if part.regions.is_empty() { 0.0 } else { REGION_PADDING }
}

/// It takes only what the machines can spare without a second line.
fn gutter(part: &Sites, width: f64) -> f64 {
    let count: usize = part.sites.iter().map(|site| site.hosts.len()).sum();
    if part.is_list || count == 0 {
        return 0.0;
    }
    let spare = host_width(part, width) - hosts::ONE_LINE_MIN - 1.0;
    (CURVE_PITCH * (count - 1) as f64).min(spare).clamp(GUTTER.min, GUTTER.max)
}

fn lines_width(part: &Sites) -> f64 {
    LINE_PITCH * distant(part).count() as f64
}

/// The round trips between sites that are not neighbors.
fn distant(part: &Sites) -> impl Iterator<Item = &([usize; 2], Label)> {
    part.round_trips.iter().filter(|([one, other], _)| one + 1 < *other)
}

/// The width of the machines in a site of this width.
fn host_width(part: &Sites, width: f64) -> f64 {
    match part.is_list {
        true if part.sites.iter().all(|site| site.name.is_empty()) => width,
        true => width - side_width(part) - LIST_PADDING,
        false => width - 2.0 * PADDING,
    }
}

fn side_width(part: &Sites) -> f64 {
    let widest = part.sites.iter().map(|site| BOLD.width(&site.name)).fold(0.0, f64::max);
    // Without room for its whole name, a site takes two lines.
    Some(widest + 12.0).filter(|it| *it <= SIDE_WIDTH.max).unwrap_or(0.8 * SIDE_WIDTH.max).max(SIDE_WIDTH.min)
}

fn host_extent(part: &Sites, width: f64) -> Extent {
    if part.is_list { LIST_ROW } else { hosts::extent(hosts::is_one_line(part, host_width(part, width))) }
}

fn host_gap(part: &Sites) -> Extent {
    if part.is_list { LIST_GAP } else { HOST_GAP }
}

fn site_extent(part: &Sites, site: &Site, width: f64) -> Extent {
    let count = site.hosts.len();
    let hosts = host_extent(part, width).times(count) + host_gap(part).times(count.saturating_sub(1));
    let frame = match count {
        _ if site.name.is_empty() => Extent::default(),
        0 => Extent::fixed(HEADER + 2.0),
        _ if part.is_list => Extent::fixed(2.0 * LIST_PADDING),
        _ => Extent::fixed(HEADER + PADDING) + BELOW_HEADER,
    };
    hosts + frame
}

fn row_extent(part: &Sites, sites: &[Site], width: f64) -> Extent {
    let extents = sites.iter().map(|site| site_extent(part, site, width));
    extents.fold(Extent::default(), |a, b| Extent::new(a.min.max(b.min), a.max.max(b.max)))
}

pub(super) fn extent(part: &Sites, width: f64) -> Extent {
    let grid = Grid::new(part, width);
    let rows = part.sites.chunks(grid.columns);
    let gaps = grid.row_gap(part).times(rows.len().saturating_sub(1));
    // Messages that skip a column pass above and below it.
    let margins = if grid.columns > 2 { Extent::new(8.0, 44.0) } else { Extent::default() };
    let frames = (0..rows.len()).map(|row| grid.frame(part, row)).map(|(above, below)| above + below).sum();
    rows.map(|row| row_extent(part, row, grid.width)).sum::<Extent>()
        + Extent::fixed(frames)
        + gaps
        + margins
        + Extent::fixed(grid.foot(part))
}

pub(super) fn draw(sheet: &mut Sheet<'_>, part: &Sites, rect: Rect) {
    let (grid, share) = (Grid::new(part, rect.width), extent(part, rect.width).share(rect.height));
    let columns = Columns::new(sheet, part, host_width(part, grid.width));
    let (mut rest, mut boxes) = (rect.inset(region_padding(part), 0.0), Vec::new());
    rest.take_top(if grid.columns > 2 { Extent::new(8.0, 22.0).at(share) } else { 0.0 });
    for (number, row) in part.sites.chunks(grid.columns).enumerate() {
        let (above, below) = grid.frame(part, number);
        rest.take_top(above);
        let mut strip = rest.take_top(row_extent(part, row, grid.width).at(share));
        let used = (grid.width + grid.gap) * row.len() as f64 - grid.gap;
        strip.take_left(if grid.columns == 1 { lines_width(part) } else { (strip.width - used) / 2.0 });
        for _ in row {
            boxes.push(strip.take_left(grid.width));
            strip.take_left(grid.gap);
        }
        rest.take_top(below + grid.row_gap(part).at(share));
    }
    part.regions.iter().for_each(|region| draw_region(sheet, region, &boxes));
    for (site, place) in part.sites.iter().zip(&boxes) {
        draw_site(sheet, part, site, &columns, *place, share);
    }
    // In a column, the lines and their labels keep clear of the frames.
    for (number, place) in boxes.iter_mut().enumerate().filter(|_| grid.columns == 1) {
        let (above, below) = grid.frame(part, number);
        (place.y, place.height) = (place.y - above, place.height + above + below);
    }
    let mut level = 0.0;
    // A site's button reaches into the gap above it, where a tap on a label must not take the site down.
    let has_buttons = sheet.view.has_controls && part.sites.iter().any(|site| site.button.is_some());
    let clearance = if has_buttons { TEXT.width(take_down(sheet.view.lang)) } else { 0.0 };
    for ([one, other], label) in &part.round_trips {
        let room = if grid.columns == 1 { grid.width - clearance - 24.0 } else { 1.25 * grid.width };
        let text = whole(label, BOLD, room).unwrap_or(label.shortest());
        let Some((first, second)) = boxes.get(*one).zip(boxes.get(*other)) else { continue };
        let is_distant = one + 1 < *other;
        level += f64::from(u8::from(is_distant));
        let own_level = if is_distant { level } else { 0.0 };
        let named = (is_distant && grid.columns == 1 && label.short.is_none())
            .then(|| with_ends(part, [*one, *other], text, grid.width - clearance));
        let text = &named.flatten().unwrap_or_else(|| text.to_owned());
        let (points, label) = if grid.columns == 1 {
            beside(*first, *second, own_level, text, &boxes, *other, clearance)
        } else {
            below(*first, *second, own_level)
        };
        sheet.zones.push(
            Item::path(Path::through(points)).class("round-trip").stroke(Paint::Absent, 1.2).dash(2.0, 3.0),
        );
        let place = Rect::around(label, BOLD.width(text) + 8.0, LINE - 2.0);
        sheet.zones.push(place.item(4.0).fill(Paint::Paper));
        sheet.push(
            line(label, text, BOLD, Anchor::Middle).class("round-trip").fill(Paint::Muted).tooltip(word!(
                sheet.view.lang,
                "round-trip time",
                "往返时间"
            )),
        );
    }
}

fn draw_region(sheet: &mut Sheet<'_>, region: &Region, boxes: &[Rect]) {
    let own = boxes.get(region.sites.clone()).unwrap_or_default();
    let Some((first, last)) = own.first().zip(own.last()) else { return };
    let (x, y) = (first.x - REGION_PADDING, first.y - REGION_HEADER);
    let frame = Rect::new(x, y, last.right() + REGION_PADDING - x, last.bottom() + REGION_PADDING - y);
    sheet.zones.push(frame.item(13.0).class("region").stroke(Paint::Absent, 1.2));
    let name = TITLE.fit(&region.name, frame.width - 2.0 * (PADDING + REGION_PADDING));
    let place = Rect::new(first.x + PADDING, y + 3.0, TITLE.width(&name), REGION_HEADER - 5.0);
    sheet.occupy(place);
    // An arrow passes behind the text.
    sheet.push(place.item(3.0).fill(Paint::Paper));
    let title = line((place.x, place.center().1), name, TITLE, Anchor::Start);
    sheet.push(title.class("value").fill(Paint::Ink).tooltip(&region.name));
}

/// In a column, the label of a distant pair shares its gap with that of two neighbors, so it names its own ends.
fn with_ends(part: &Sites, ends: [usize; 2], time: &str, width: f64) -> Option<String> {
    let [one, other] = ends.map(|index| part.sites.get(index).map_or("", |site| &site.name));
    let is_alone = distant(part).filter(|([_, lower], _)| *lower == ends[1]).count() == 1;
    let forms = [format!("{one} ↔ {other}: {time}"), format!("↔ {one}: {time}")];
    forms.into_iter().find(|form| is_alone && BOLD.width(form) <= width - 90.0)
}

/// The line between two sites of a row, and the center of its label.
fn below(left: Rect, right: Rect, level: f64) -> (Vec<Point>, Point) {
    let inward = (0.25 - 0.12 * level).max(-0.4) * left.width;
    let (from, to) = (left.center().0 + inward, right.center().0 - inward);
    let y = left.bottom() + LEVEL * (level + 1.0) - 2.0;
    (vec![(from, left.bottom()), (from, y), (to, y), (to, right.bottom())], (f64::midpoint(from, to), y))
}

/// The same in a column. The label is in the gap above the lower site, which is at `index` of `boxes`.
/// It leaves `clearance` free at the right.
fn beside(
    upper: Rect,
    lower: Rect,
    level: f64,
    text: &str,
    boxes: &[Rect],
    index: usize,
    clearance: f64,
) -> (Vec<Point>, Point) {
    let above = boxes.get(index - 1).map_or(lower.y, |it| it.bottom());
    let y = f64::midpoint(above, lower.y);
    if level == 0.0 {
        let x = upper.right() - clearance - 12.0;
        return (vec![(x, upper.bottom()), (x, lower.y)], (x - 8.0 - BOLD.width(text) / 2.0, y));
    }
    let (edge, x) = (upper.x, upper.x - LINE_PITCH * level);
    let (top, bottom) = (upper.center().1, lower.center().1);
    // Lines that end at the same site have their labels side by side.
    let label = (
        x + 6.0
            + BOLD.width(text) / 2.0
            + 56.0 * (index - 2 - boxes.iter().position(|it| *it == upper).unwrap_or(0)) as f64,
        y,
    );
    (vec![(edge, top), (x, top), (x, bottom), (edge, bottom)], label)
}

fn draw_site(sheet: &mut Sheet<'_>, part: &Sites, site: &Site, columns: &Columns, rect: Rect, share: f64) {
    let mut rest = rect;
    if !site.name.is_empty() {
        let (fill, border) =
            if site.is_down { (Paint::BadSoft, Paint::Bad) } else { (Paint::Soft, Paint::Edge) };
        sheet.zones.push(rect.item(10.0).class("site").fill(fill).stroke(border, 1.0));
        if part.is_list {
            rest = rect.inset(LIST_PADDING, LIST_PADDING);
            side_header(sheet, site, rest.take_left(side_width(part) - LIST_PADDING));
        } else {
            rest = rect.inset(PADDING, 0.0);
            header(sheet, site, rest.take_top(HEADER).inset(3.0, 0.0), fill);
            rest.take_top(BELOW_HEADER.at(share));
        }
    }
    for host in &site.hosts {
        hosts::draw(
            sheet,
            host,
            columns,
            rest.take_top(host_extent(part, rect.width).at(share)),
            part.is_list,
        );
        rest.take_top(host_gap(part).at(share));
    }
}

fn take_down(lang: Lang) -> &'static str {
    word!(lang, "take down", "使其宕机")
}

/// Whether a site is down, or what its button does.
fn state<'a>(sheet: &Sheet<'a>, site: &Site) -> (&'a str, Font, Paint) {
    let lang = sheet.view.lang;
    match (site.is_down, site.button.is_some() && sheet.view.has_controls) {
        (true, true) => (word!(lang, "down · restart", "宕机 · 重启"), BOLD, Paint::Bad),
        (true, false) => (sheet.own_word(word!(lang, "down", "宕机")), BOLD, Paint::Bad),
        (false, true) => (take_down(lang), TEXT, Paint::Muted),
        (false, false) => ("", TEXT, Paint::Muted),
    }
}

/// The name beside the machines, above the state if there is room for that. A long name takes both lines.
fn side_header(sheet: &mut Sheet<'_>, site: &Site, rect: Rect) {
    let (state, font, ink) = state(sheet, site);
    let (inner, title_ink) = (rect.inset(3.0, 0.0), if site.is_down { Paint::Bad } else { Paint::Ink });
    let has_two_lines = rect.height >= 2.0 * LINE - 6.0;
    let break_at =
        site.name.find([' ', '-', '@']).filter(|_| has_two_lines && BOLD.width(&site.name) > inner.width);
    let lines = match break_at.and_then(|at| site.name.split_at_checked(at + 1)) {
        Some((first, second)) => vec![(first, BOLD, title_ink), (second, BOLD, title_ink)],
        None if rect.height >= 2.0 * LINE && !state.is_empty() => {
            // Of `down · restart`, the action has room.
            vec![
                (site.name.as_str(), BOLD, title_ink),
                (state.rsplit(" · ").next().unwrap_or(state), font, ink),
            ]
        }
        None => vec![(site.name.as_str(), BOLD, title_ink)],
    };
    let mut rest = Rect::around(inner.center(), inner.width, (LINE - 2.0) * lines.len() as f64);
    for (text, font, ink) in lines {
        let at = (rest.x, rest.take_top(LINE - 2.0).center().1);
        sheet.push(
            line(at, font.fit(text, inner.width), font, Anchor::Start)
                .class("value")
                .fill(ink)
                .tooltip(&site.name),
        );
    }
    let button = site.button.as_ref().filter(|_| sheet.view.has_controls);
    button.into_iter().for_each(|button| sheet.place_input(format!("site {}", site.name), rect, button));
}

fn header(sheet: &mut Sheet<'_>, site: &Site, rect: Rect, background: Paint) {
    let ((state, font, ink), y) = (state(sheet, site), rect.center().1);
    let button = site.button.as_ref().filter(|_| sheet.view.has_controls);
    // The name comes first. Of `down · restart`, the action needs less room.
    let fits = |state: &&str| TITLE.width(&site.name) + font.width(state) + 6.0 <= rect.width;
    let state =
        [state, state.rsplit(" · ").next().unwrap_or(state)].into_iter().find(fits).unwrap_or_default();
    let mut rest = Rect { width: rect.width - font.width(state) - 6.0, ..rect };
    let name = TITLE.fit(&site.name, rest.width);
    let place = rest.take_left(TITLE.width(&name) + 8.0);
    sheet.occupy(place);
    // An arrow passes behind the text.
    let backing = |x: f64, width: f64| Rect::new(x, y - 7.0, width, 14.0).item(3.0).fill(background);
    sheet.push(backing(place.x, place.width - 6.0));
    let title = line((place.x, y), name, TITLE, Anchor::Start).class("value").tooltip(&site.name);
    sheet.push(title.fill(if site.is_down { Paint::Bad } else { Paint::Ink }));
    if let Some(note) = whole(&site.note, TEXT, rest.width).filter(|note| !note.is_empty()) {
        sheet.push(backing(rest.x, TEXT.width(note)));
        sheet.push(line((rest.x, y), note, TEXT, Anchor::Start).class("value").fill(Paint::Muted));
    }
    if !state.is_empty() {
        sheet.push(backing(rect.right() - font.width(state), font.width(state)));
        sheet.push(line((rect.right(), y), state, font, Anchor::End).fill(ink));
    }
    // A touch target is higher than the heading, so it reaches into the gap above the site.
    let width = (font.width(state) + 2.0 * PADDING).max(TARGET);
    let target = Rect::new(rect.right() + PADDING - width, rect.bottom() + 4.0 - TARGET, width, TARGET);
    button.into_iter().for_each(|button| sheet.place_input(format!("site {}", site.name), target, button));
}
