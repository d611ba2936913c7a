//! Regions, zones and racks as labeled boxes around their machines, with the round-trip times between them.

use super::hosts::{self, Columns};
use super::rect::{Extent, Rect};
use super::sheet::{BOLD, LINE, Sheet, TEXT, TITLE, line, whole};
use crate::kit::picture::deployment::{Site, Sites};
use crate::list::{Anchor, Item};
use crate::palette::Paint;
use crate::path::{Path, Point};
use crate::word;

const COLUMN_WIDTH_MIN: f64 = 150.0;
const COLUMN_WIDTH_MAX: f64 = 240.0;
/// The room for messages between columns.
const COLUMN_GAP: f64 = 26.0;
const COLUMN_GAP_MAX: f64 = 110.0;
/// The room for the messages between stacked machines, and on the other side for each line of a round trip.
const GUTTER: f64 = 14.0;
const LINE_PITCH: f64 = 8.0;
const PADDING: f64 = 6.0;
const HEADER: f64 = 24.0;
const HOST_GAP: Extent = Extent { min: 4.0, max: 12.0 };
/// The height of each level of the lines below a row of sites.
const LEVEL: f64 = 18.0;

/// How the sites are arranged at one width.
struct Grid {
    columns: usize,
    /// The width of a site, and the space between two.
    width: f64,
    gap: f64,
}

impl Grid {
    fn new(part: &Sites, width: f64) -> Grid {
        let count = part.sites.len().max(1);
        let fitting = ((width + COLUMN_GAP) / (COLUMN_WIDTH_MIN + COLUMN_GAP)) as usize;
        // The lines of round trips can join only one row or one column.
        let can_wrap = part.round_trips.is_empty() && fitting > 1;
        let columns = if count <= fitting {
            count
        } else if can_wrap {
            count.div_ceil(count.div_ceil(fitting))
        } else {
            1
        };
        if columns == 1 {
            let lines = LINE_PITCH * distant(part).count() as f64;
            return Grid { columns, width: width - gutter(part) - lines, gap: 0.0 };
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
            (1, false) => Extent::new(LINE + 2.0, 30.0),
            (1, true) => Extent::new(8.0, 34.0),
            _ => Extent::new(34.0, 60.0),
        }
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

fn gutter(part: &Sites) -> f64 {
    if part.sites.iter().any(|site| !site.hosts.is_empty()) { GUTTER } else { 0.0 }
}

/// The round trips between sites that are not neighbors.
fn distant(part: &Sites) -> impl Iterator<Item = &([usize; 2], String)> {
    part.round_trips.iter().filter(|([one, other], _)| one + 1 < *other)
}

fn host_width(site: &Site, width: f64) -> f64 {
    if site.name.is_empty() { width } else { width - 2.0 * PADDING }
}

fn site_extent(site: &Site, width: f64) -> Extent {
    let count = site.hosts.len();
    let hosts = hosts::extent(width - 2.0 * PADDING).times(count) + HOST_GAP.times(count.saturating_sub(1));
    let frame = if count == 0 { HEADER + 2.0 } else { HEADER + PADDING };
    hosts + Extent::fixed(if site.name.is_empty() { 0.0 } else { frame })
}

fn row_extent(sites: &[Site], width: f64) -> Extent {
    let extents = sites.iter().map(|site| site_extent(site, width));
    extents.fold(Extent::default(), |a, b| Extent::new(a.min.max(b.min), a.max.max(b.max)))
}

pub(super) fn extent(part: &Sites, width: f64) -> Extent {
    let grid = Grid::new(part, width);
    let rows = part.sites.chunks(grid.columns);
    let gaps = grid.row_gap(part).times(rows.len().saturating_sub(1));
    // Messages that skip a column pass above and below it.
    let margins = if grid.columns > 2 { Extent::new(8.0, 44.0) } else { Extent::default() };
    rows.map(|row| row_extent(row, grid.width)).sum::<Extent>()
        + gaps
        + margins
        + Extent::fixed(grid.foot(part))
}

pub(super) fn draw(sheet: &mut Sheet<'_>, part: &Sites, rect: Rect) {
    let (grid, share) = (Grid::new(part, rect.width), extent(part, rect.width).share(rect.height));
    let hosts = Vec::from_iter(part.sites.iter().flat_map(|site| &site.hosts));
    let columns = Columns::new(sheet, &hosts, grid.width - 2.0 * PADDING);
    let (mut rest, mut boxes) = (rect, Vec::new());
    rest.take_top(if grid.columns > 2 { Extent::new(8.0, 22.0).at(share) } else { 0.0 });
    for row in part.sites.chunks(grid.columns) {
        let mut strip = rest.take_top(row_extent(row, grid.width).at(share));
        let used = (grid.width + grid.gap) * row.len() as f64 - grid.gap;
        strip.take_left(if grid.columns == 1 { gutter(part) } else { (strip.width - used) / 2.0 });
        for site in row {
            let place = strip.take_left(grid.width);
            strip.take_left(grid.gap);
            draw_site(sheet, site, &columns, place, share);
            boxes.push(place);
        }
        rest.take_top(grid.row_gap(part).at(share));
    }
    let mut level = 0.0;
    for ([one, other], text) in &part.round_trips {
        let Some((first, second)) = boxes.get(*one).zip(boxes.get(*other)) else { continue };
        let is_distant = one + 1 < *other;
        level += f64::from(u8::from(is_distant));
        let own_level = if is_distant { level } else { 0.0 };
        let (points, label) = if grid.columns == 1 {
            beside(*first, *second, own_level, text, &boxes, *other)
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

/// The line between two sites of a row, and the center of its label.
fn below(left: Rect, right: Rect, level: f64) -> (Vec<Point>, Point) {
    let inward = (0.25 - 0.12 * level).max(-0.4) * left.width;
    let (from, to) = (left.center().0 + inward, right.center().0 - inward);
    let y = left.bottom() + LEVEL * (level + 1.0) - 2.0;
    (vec![(from, left.bottom()), (from, y), (to, y), (to, right.bottom())], (f64::midpoint(from, to), y))
}

/// The same in a column. The label is in the gap above the lower site, which is at `index` of `boxes`.
fn beside(
    upper: Rect,
    lower: Rect,
    level: f64,
    text: &str,
    boxes: &[Rect],
    index: usize,
) -> (Vec<Point>, Point) {
    let above = boxes.get(index - 1).map_or(lower.y, |it| it.bottom());
    let y = f64::midpoint(above, lower.y);
    if level == 0.0 {
        let x = upper.x + 22.0;
        return (vec![(x, upper.bottom()), (x, lower.y)], (x + 8.0 + BOLD.width(text) / 2.0, y));
    }
    let (edge, x) = (upper.right(), upper.right() + LINE_PITCH * level);
    let (top, bottom) = (upper.center().1, lower.center().1);
    // Lines that end at the same site have their labels side by side.
    let label = (
        x - 6.0
            - BOLD.width(text) / 2.0
            - 56.0 * (index - 2 - boxes.iter().position(|it| *it == upper).unwrap_or(0)) as f64,
        y,
    );
    (vec![(edge, top), (x, top), (x, bottom), (edge, bottom)], label)
}

fn draw_site(sheet: &mut Sheet<'_>, site: &Site, columns: &Columns, rect: Rect, share: f64) {
    let mut rest = Rect::around(rect.center(), host_width(site, rect.width), rect.height);
    if !site.name.is_empty() {
        let (fill, border) =
            if site.is_down { (Paint::BadSoft, Paint::Bad) } else { (Paint::Soft, Paint::Edge) };
        sheet.zones.push(rect.item(10.0).class("site").fill(fill).stroke(border, 1.0));
        header(sheet, site, rest.take_top(HEADER).inset(3.0, 0.0), fill);
    }
    for host in &site.hosts {
        hosts::draw(sheet, host, columns, rest.take_top(hosts::extent(rect.width - 2.0 * PADDING).at(share)));
        rest.take_top(HOST_GAP.at(share));
    }
}

fn header(sheet: &mut Sheet<'_>, site: &Site, rect: Rect, background: Paint) {
    let (lang, y) = (sheet.view.lang, rect.center().1 + 1.0);
    let button = site.button.as_ref().filter(|_| sheet.view.has_controls);
    let (state, ink) = match (site.is_down, button) {
        (true, Some(_)) => (word!(lang, "down · restart", "宕机 · 重启"), Paint::Bad),
        (true, None) => (word!(lang, "down", "宕机"), Paint::Bad),
        (false, Some(_)) => (word!(lang, "take down", "使其宕机"), Paint::Muted),
        (false, None) => ("", Paint::Muted),
    };
    let font = if site.is_down { BOLD } else { TEXT };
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
    button.into_iter().for_each(|button| sheet.place_input(format!("site {}", site.name), rect, button));
}
