//! A machine as its name and one row of cells, and a client as one line.

use std::ops::Range;

use super::machine::{self, Look, crash_mark, fault};
use super::rect::{Extent, Rect};
use super::replicas::crown;
use super::sheet::{BOLD, Sheet, TEXT, TITLE, fit, line, note_font, whole};
use super::tiles;
use crate::kit::picture::deployment::{Exchange, Host};
use crate::kit::picture::{Label, Symbol, Tile};
use crate::list::{Anchor, Item};
use crate::model::Tone;
use crate::palette::Paint;

pub(super) const EXCHANGE: Extent = Extent { min: 28.0, max: 34.0 };
/// A wider host has its cells beside its name.
const ONE_LINE_MIN: f64 = 250.0;
const CORNER: f64 = 7.0;
const PADDING: f64 = 6.0;
const MARK_WIDTH: f64 = 21.0;
const CELL_HEIGHT: f64 = 20.0;
const CELL_GAP: f64 = 3.0;
/// The width of a column without any tile, and of a tile without text.
const FREE_WIDTH: f64 = 26.0;
pub(super) const BLANK_WIDTH: f64 = 9.0;
const CELL_WIDTH_MAX: f64 = 120.0;

pub(super) fn extent(width: f64) -> Extent {
    if width >= ONE_LINE_MIN { Extent::new(26.0, 36.0) } else { Extent::new(46.0, 56.0) }
}

/// The columns that all hosts share.
pub(super) struct Columns {
    /// `None` if the names are above the cells.
    name_width: Option<f64>,
    visible: Range<usize>,
    widths: Vec<f64>,
}

impl Columns {
    /// Shows as many of the last columns as fit. Texts get shorter only so that every tile has room.
    pub(super) fn new(sheet: &Sheet<'_>, hosts: &[&Host], width: f64) -> Columns {
        let widest = hosts.iter().map(|host| TITLE.width(&name(sheet, host).text)).fold(0.0, f64::max);
        let name_width = (width >= ONE_LINE_MIN).then(|| (MARK_WIDTH + widest + 8.0).min(0.48 * width));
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
        let first = (0..used).find(|first| fits(&widths, *first..used)).unwrap_or(used.saturating_sub(1));
        let end = (used..=count).rev().find(|end| fits(&widths, first..*end)).unwrap_or(used);
        Columns { name_width, visible: first..end, widths }
    }
}

fn name<'a>(sheet: &Sheet<'a>, host: &'a Host) -> &'a Label {
    sheet.given_name(&[host.address]).unwrap_or(&host.name)
}

pub(super) fn draw(sheet: &mut Sheet<'_>, host: &Host, columns: &Columns, rect: Rect) {
    let fault = sheet.party(host.address).and_then(|party| fault(sheet, party)).map(Label::from);
    let (status, tone) = fault.as_ref().map_or((&host.status, host.tone), |fault| (fault, Tone::Bad));
    let name = name(sheet, host).clone();
    machine::draw(sheet, &[host.address], rect.area(CORNER), Look::card(host.tone, false), |sheet| {
        let mut cells = rect.inset(PADDING, 3.0);
        let mut head = match columns.name_width {
            Some(width) => cells.take_left(width),
            None => cells.take_top(cells.height - CELL_HEIGHT - 2.0),
        };
        let mark = head.take_left(MARK_WIDTH).center();
        sheet.push(match host.tone {
            _ if sheet.is_down => crash_mark((mark.0 - 2.0, mark.1)),
            Tone::Leader => crown((mark.0 - 2.0, mark.1 + 5.0)),
            tone => Item::circle((mark.0 - 2.0, mark.1), 3.5).stroke(Paint::line(tone), 1.6),
        });
        let text = fit(&name, TITLE, head.width);
        let place = head.take_left(TITLE.width(&text) + 6.0);
        sheet.push_name((place.x, place.center().1), &text, TITLE, Anchor::Start);
        // On one line, empty slots would only take the status's room.
        let has_tiles = columns.visible.clone().any(|column| matches!(host.cells.get(column), Some(Some(_))));
        for column in columns.visible.clone().filter(|_| has_tiles || columns.name_width.is_none()) {
            let width = columns.widths.get(column).copied().unwrap_or_default();
            let place = Rect::around(cells.take_left(width).center(), width, CELL_HEIGHT);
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
        let room = if columns.name_width.is_some() { cells } else { head };
        if let Some(text) = whole(status, note_font(tone), room.width - CELL_GAP) {
            let ink = if tone == Tone::Member { Paint::Muted } else { Paint::text(tone) };
            sheet.push(line((room.right(), room.center().1), text, note_font(tone), Anchor::End).fill(ink));
        }
    });
}

pub(super) fn exchange(sheet: &mut Sheet<'_>, exchange: &Exchange, rect: Rect) {
    machine::draw(sheet, &[exchange.client], rect.area(CORNER), Look::card(Tone::Plain, false), |sheet| {
        let mut rest = rect.inset(PADDING + 3.0, 0.0);
        let name = fit(&exchange.name, TITLE, 0.35 * rest.width);
        let place = rest.take_left(TITLE.width(&name) + 8.0);
        sheet.push_name((place.x, place.center().1), &name, TITLE, Anchor::Start);
        let room = (rest.width - TEXT.width(&exchange.command) - 8.0).max(0.5 * rest.width);
        let response = fit(&exchange.response, BOLD, room);
        let command = rest.take_left(rest.width - BOLD.width(&response) - 6.0);
        let text = TEXT.fit(&exchange.command, command.width);
        let y = rect.center().1;
        sheet.push(
            line((command.x, y), text, TEXT, Anchor::Start)
                .class("value")
                .fill(Paint::Ink)
                .tooltip(&exchange.command),
        );
        sheet.push(
            line((rest.right(), y), response, BOLD, Anchor::End)
                .class("value")
                .fill(Paint::text(exchange.tone)),
        );
    });
}
