//! A machine as its name and one row of cells, and a client as one line.

use std::ops::Range;

use super::log_columns::COUNT_WIDTH;
use super::machine::{self, Look, crash_mark, fault};
use super::rect::{Extent, Rect};
use super::replicas::crown;
use super::sheet::{BOLD, LINE, Sheet, TEXT, TITLE, fit, line, note_font, whole};
use super::tiles;
use crate::kit::picture::deployment::{Exchange, Host, Seat, Sites};
use crate::kit::picture::{Label, Symbol, Tile};
use crate::list::{Anchor, Item};
use crate::model::Tone;
use crate::palette::Paint;

pub(super) const EXCHANGE: Extent = Extent { min: 28.0, max: 34.0 };
/// A wider host has its cells beside its name.
pub(super) const ONE_LINE_MIN: f64 = 250.0;
const CORNER: f64 = 7.0;
const PADDING: f64 = 6.0;
const MARK_WIDTH: f64 = 21.0;
const CELL_HEIGHT: f64 = 20.0;
const CELL_GAP: f64 = 3.0;
/// The width of a column without any tile, and of a tile without text.
const FREE_WIDTH: f64 = 26.0;
pub(super) const BLANK_WIDTH: f64 = 9.0;
const CELL_WIDTH_MAX: f64 = 120.0;

pub(super) fn extent(is_one_line: bool) -> Extent {
    if is_one_line { Extent::new(26.0, 36.0) } else { Extent::new(46.0, 56.0) }
}

/// Whether the hosts have their cells beside their names, and not below them.
pub(super) fn is_one_line(part: &Sites, width: f64) -> bool {
    let has_cells = part.sites.iter().flat_map(|site| &site.hosts).any(|host| !host.cells.is_empty());
    width >= ONE_LINE_MIN || part.is_list || !has_cells
}

/// The columns that all hosts share.
pub(super) struct Columns {
    /// `None` if the names are above the cells.
    name_width: Option<f64>,
    visible: Range<usize>,
    widths: Vec<f64>,
    /// The room for the cells, and whether it starts with the number of those that are left out.
    room: f64,
    has_counts: bool,
}

impl Columns {
    /// Shows as many of the last columns as fit. Texts get shorter only so that more tiles have room.
    pub(super) fn new(sheet: &Sheet<'_>, part: &Sites, width: f64) -> Columns {
        let hosts = &Vec::from_iter(part.sites.iter().flat_map(|site| &site.hosts));
        let share = match hosts.iter().map(|host| host.cells.len()).max() {
            None | Some(0) => 0.65,
            _ if part.is_list => 0.56,
            _ => 0.48,
        };
        let shown = |host: &&Host| TITLE.width(&fit(name(sheet, host), TITLE, share * width - MARK_WIDTH));
        let widest = hosts.iter().map(shown).fold(0.0, f64::max);
        let name_width = is_one_line(part, width).then(|| (MARK_WIDTH + widest + 8.0).min(share * width));
        let room = width - 2.0 * PADDING - name_width.unwrap_or(0.0) + CELL_GAP;
        let count = hosts.iter().map(|host| host.cells.len()).max().unwrap_or(0);
        let tiles = |column: usize| hosts.iter().filter_map(move |host| host.cells.get(column)?.as_ref());
        let used = (0..count).rev().find(|column| tiles(*column).next().is_some()).map_or(0, |last| last + 1);
        // A tile whose shortest form is empty matters least, and gives way first.
        let texts: [fn(&Label) -> &str; 3] =
            [|it| &it.text, |it| if it.shortest().is_empty() { "" } else { &it.text }, Label::shortest];
        let measured = texts.map(|text| {
            let width = |tile: &Tile| match text(&tile.text) {
                "" => BLANK_WIDTH,
                text => (BOLD.width(text) + 8.0)
                    .clamp(FREE_WIDTH, CELL_WIDTH_MAX.min(room - CELL_GAP).max(FREE_WIDTH)),
            };
            Vec::from_iter(
                (0..count).map(|column| tiles(column).map(width).reduce(f64::max).unwrap_or(FREE_WIDTH)),
            )
        });
        let fits = |widths: &[f64], columns: Range<usize>| {
            widths.get(columns).unwrap_or_default().iter().map(|it| it + CELL_GAP).sum::<f64>() <= room
        };
        let [whole, without_minor, shortest] = measured;
        let last_two = used.saturating_sub(2)..used;
        let widths = match (fits(&whole, 0..used), fits(&without_minor, last_two)) {
            (true, _) => whole,
            (_, true) => without_minor,
            _ => shortest,
        };
        let has_counts = hosts.iter().any(|host| host.earlier > 0) || !fits(&widths, 0..used);
        let mut columns = Columns { name_width, visible: 0..0, widths, room, has_counts };
        let first = columns.first_before(used, has_counts);
        let end = (used..=count).rev().find(|end| columns.fit(first..*end, has_counts)).unwrap_or(used);
        columns.visible = first..end;
        columns
    }

    fn fit(&self, columns: Range<usize>, has_count: bool) -> bool {
        let needed: f64 = self.widths.get(columns).unwrap_or_default().iter().map(|it| it + CELL_GAP).sum();
        needed + if has_count { COUNT_WIDTH } else { 0.0 } <= self.room
    }

    /// The first of as many columns before `end` as fit.
    fn first_before(&self, end: usize, has_count: bool) -> usize {
        (0..end).find(|first| self.fit(*first..end, has_count)).unwrap_or(end.saturating_sub(1))
    }

    /// A host's columns, and whether room for a count precedes them. One that has fallen behind the shared columns shows
    /// its own last tiles, because it would otherwise look empty.
    fn of(&self, host: &Host) -> (Range<usize>, bool) {
        let end = host.cells.iter().rposition(Option::is_some).map_or(0, |last| last + 1);
        if end > self.visible.start {
            return (self.visible.start..end, self.has_counts);
        }
        let has_count = host.earlier > 0 || !self.fit(0..end, false);
        (self.first_before(end, has_count)..end, has_count)
    }
}

fn name<'a>(sheet: &Sheet<'a>, host: &'a Host) -> &'a Label {
    sheet.given_name(&[host.address]).unwrap_or(&host.name)
}

/// A row of a list has a machine's look, but its messages go elsewhere.
fn row(sheet: &mut Sheet<'_>, host: &Host, rect: Rect, contents: impl FnOnce(&mut Sheet<'_>)) {
    let is_down = sheet.party(host.address).is_some_and(|party| !party.up);
    let body = rect.item(CORNER).fill(if is_down { Paint::Soft } else { Paint::Raised });
    let is_pointed = sheet.view.highlighted.contains(&host.address);
    sheet.push(if is_pointed { body.stroke(Paint::Ink, 2.0) } else { body.stroke(Paint::Edge, 1.0) });
    let was_down = std::mem::replace(&mut sheet.is_down, is_down);
    contents(sheet);
    sheet.is_down = was_down;
    sheet.occupy(rect);
}

pub(super) fn draw(sheet: &mut Sheet<'_>, host: &Host, columns: &Columns, rect: Rect, is_row: bool) {
    let fault = sheet.party(host.address).and_then(|party| fault(sheet, party));
    let is_down = sheet.party(host.address).is_some_and(|party| !party.up);
    // A listed machine's status says itself what a crash means for it.
    let fault = fault.filter(|_| !(is_row && is_down) || host.status.is_empty()).map(Label::from);
    let (status, tone) = (
        fault.as_ref().unwrap_or(&host.status),
        if is_down || fault.is_some() { Tone::Bad } else { host.tone },
    );
    let name = name(sheet, host).clone();
    let contents = |sheet: &mut Sheet<'_>| {
        let mut cells = rect.inset(PADDING, 3.0);
        let mut head = match columns.name_width {
            Some(width) => cells.take_left(width),
            None => cells.take_top(cells.height - CELL_HEIGHT - 2.0),
        };
        let mark = head.take_left(MARK_WIDTH).center();
        sheet.push(match host.tone {
            _ if sheet.is_down => crash_mark((mark.0 - 2.0, mark.1)),
            Tone::Leader => crown((mark.0 - 2.0, mark.1 + 5.0)),
            tone @ Tone::Owner(_) => Item::circle((mark.0 - 2.0, mark.1), 6.0).fill(Paint::text(tone)),
            _ => match host.seat {
                Seat::Member => Item::circle((mark.0 - 2.0, mark.1), 3.5).fill(Paint::Good),
                Seat::NonVoter => Item::circle((mark.0 - 2.0, mark.1), 3.5).stroke(Paint::Good, 1.5),
                Seat::Outside => {
                    Item::line((mark.0 - 6.0, mark.1), (mark.0 + 2.0, mark.1)).stroke(Paint::Muted, 2.0)
                }
            },
        });
        let text = fit(&name, TITLE, head.width);
        let place = head.take_left(TITLE.width(&text) + 6.0);
        sheet.push_name((place.x, place.center().1), &text, TITLE, Anchor::Start);
        sheet.ledger.begin_row(Some(host.address), host.earlier + host.cells.iter().flatten().count());
        // A box after the last tile would read as a value that is missing.
        let (visible, has_count) = columns.of(host);
        if has_count {
            let place = Rect::around(cells.take_left(COUNT_WIDTH).center(), COUNT_WIDTH - 2.0, LINE);
            tiles::count(
                sheet,
                host.earlier + host.cells.iter().take(visible.start).flatten().count(),
                place,
            );
        }
        for column in visible {
            let width = columns.widths.get(column).copied().unwrap_or_default().min(cells.width);
            let place =
                Rect::around(cells.take_left(width).center(), width, CELL_HEIGHT.min(rect.height - 4.0));
            cells.take_left(CELL_GAP);
            match host.cells.get(column) {
                Some(Some(tile)) => {
                    if width == BLANK_WIDTH {
                        sheet.marks.add(Symbol::Sample(String::new()));
                    }
                    tiles::tile(sheet, &Tile { corner: String::new(), ..tile.clone() }, place)
                }
                Some(None) => sheet.push(place.item(4.0).class("slot").stroke(Paint::Hairline, 1.0)),
                None => {}
            }
        }
        sheet.ledger.end_row();
        let room = if columns.name_width.is_some() { cells } else { head };
        if let Some(text) = whole(status, note_font(tone), room.width - CELL_GAP) {
            let ink = if matches!(tone, Tone::Leader | Tone::Good | Tone::Bad) {
                Paint::text(tone)
            } else {
                Paint::Muted
            };
            sheet.push(line((room.right(), room.center().1), text, note_font(tone), Anchor::End).fill(ink));
        }
    };
    match is_row {
        true => row(sheet, host, rect, contents),
        false => machine::draw(sheet, &[host.address], rect.area(CORNER), look(host), contents),
    }
}

/// Only a voter has a solid border, and only a member has a card's color.
fn look(host: &Host) -> Look {
    let card = Look::card(host.tone, false);
    match host.seat {
        Seat::Member => card,
        Seat::NonVoter => Look { border: Paint::Muted, is_dashed: true, ..card },
        Seat::Outside => Look { fill: Paint::Paper, border: Paint::Absent, is_dashed: true, ..card },
    }
}

pub(super) fn exchange(sheet: &mut Sheet<'_>, exchange: &Exchange, rect: Rect) {
    machine::draw(sheet, &[exchange.client], rect.area(CORNER), Look::card(Tone::Plain, false), |sheet| {
        let mut rest = rect.inset(PADDING + 3.0, 0.0);
        let spare = rest.width - TEXT.width(&exchange.command) - BOLD.width(&exchange.response.text) - 16.0;
        let name = fit(&exchange.name, TITLE, spare.max(0.3 * rest.width));
        let place = rest.take_left(TITLE.width(&name) + 8.0);
        sheet.push_name((place.x, place.center().1), &name, TITLE, Anchor::Start);
        let room = (rest.width - TEXT.width(&exchange.command) - 8.0).max(0.5 * rest.width);
        let response = fit(&exchange.response, BOLD, room);
        let command = rest.take_left(rest.width - BOLD.width(&response) - 6.0);
        let text = TEXT.fit(&exchange.command, command.width);
        let (y, is_past) = (rect.center().1, exchange.tone == Tone::Absent);
        sheet.push(
            line((command.x, y), text, TEXT, Anchor::Start)
                .class("value")
                .fill(if is_past { Paint::Muted } else { Paint::Ink })
                .tooltip(&exchange.command),
        );
        sheet.push(
            line((rest.right(), y), response, if is_past { TEXT } else { BOLD }, Anchor::End)
                .class("value")
                .fill(if is_past { Paint::Muted } else { Paint::text(exchange.tone) }),
        );
    });
}
