//! The keys in one bucket for each server, below their client and the rule that places them.

use super::key_ring::{self, TARGET};
use super::machine::{self, Look};
use super::rect::{Extent, Rect};
use super::sheet::{BOLD, LINE, Sheet, TEXT, fit, line, whole};
use super::{command_box, tiles};
use crate::area::Area;
use crate::kit::picture::key_ring::{Bucket, BucketKey, Buckets};
use crate::kit::picture::{Label, Subject};
use crate::kit::traffic::{TokenState, fraction};
use crate::list::{Anchor, Font, Item};
use crate::model::Tone;
use crate::motion::{Effect, Motion};
use crate::palette::Paint;
use crate::sort::CompactSort;
use crate::stage::glyphs::ORIGIN;

const RULE: Font = Font::bold(15.0);
const RULE_HEIGHT: f64 = 22.0;
const CLIENT_HEIGHT: f64 = 28.0;
const BOX_WIDTH: f64 = 210.0;
const RADIUS: f64 = 15.0;
/// What a bucket needs besides its keys: the server, the caption and the margins.
const RIM_HEIGHT: f64 = 2.0 * RADIUS + LINE + 6.0;
const BUCKET_WIDTH_MAX: f64 = 190.0;
/// The heights of a key's row: with its name, with its note below that, and at most.
const NAMED_MIN: f64 = 16.0;
const TWO_LINES_MIN: f64 = 30.0;
const ROW_MAX: f64 = 42.0;
const NAME_WIDTH_MIN: f64 = 52.0;
/// A bucket that lacks room for this many names counts the rest. With more, all keys are bricks.
const EXCESS_MAX: usize = 3;

fn client_height(sheet: &Sheet<'_>, part: &Buckets) -> f64 {
    if part.key_box.is_some() && sheet.view.has_controls { command_box::BOX_HEIGHT } else { CLIENT_HEIGHT }
}

/// The room for the messages between the client and the servers, and that of the keys.
fn flexible(part: &Buckets) -> (Extent, Extent) {
    (Extent::new(12.0, 40.0), Extent::new(64.0, (ROW_MAX * f64::from(part.rows)).clamp(64.0, 300.0)))
}

pub(super) fn extent(sheet: &Sheet<'_>, part: &Buckets) -> Extent {
    let (gap, keys) = flexible(part);
    Extent::fixed(RULE_HEIGHT + client_height(sheet, part) + RIM_HEIGHT) + gap + keys
}

pub(super) fn draw(sheet: &mut Sheet<'_>, part: &Buckets, mut rect: Rect) {
    let share = extent(sheet, part).share(rect.height);
    let rule = rect.take_top(RULE_HEIGHT);
    let text = fit(&part.rule, RULE, rule.width);
    sheet.push(
        line((rule.center().0, rule.y + 8.0), text, RULE, Anchor::Middle).class("value").fill(Paint::Ink),
    );
    client(sheet, part, rect.take_top(client_height(sheet, part)));
    let count = part.buckets.len().max(1) as f64;
    let pitch = (rect.width / count).min(BUCKET_WIDTH_MAX);
    rect.take_left((rect.width - pitch * count) / 2.0);
    let mut grids = Vec::new();
    // A bucket has room for the keys that are on their way to it.
    let flights = || part.buckets.iter().flat_map(|it| &it.keys).filter_map(|key| key.flight);
    let needed = |it: &Bucket| it.keys.len() + flights().filter(|(_, to)| *to == it.node).count();
    let rows = part.buckets.iter().map(needed).fold(part.rows.into(), usize::max);
    // The names matter more than the length of the client's arrows.
    let (gap, _) = flexible(part);
    let spare = rect.height - RIM_HEIGHT - NAMED_MIN * rows as f64 - 1.0;
    rect.take_top(gap.at(share).min(spare).max(gap.min));
    for bucket in &part.buckets {
        let room = frame(sheet, bucket, rect.take_left(pitch).inset((0.04 * pitch).min(8.0), 0.0));
        grids.push((Grid::new(room, rows), bucket.keys.len()));
    }
    for (index, bucket) in part.buckets.iter().enumerate() {
        let mut keys = Vec::from_iter(&bucket.keys);
        if let Some((grid, _)) = grids.get(index).filter(|(grid, _)| keys.len() > grid.capacity) {
            keys.compact_sort_by_key(|key| (!key.is_followed, key.tone != Tone::Bad));
            let rest = Label::from(format!("+{}", keys.split_off(grid.capacity - 1).len()));
            sheet.write(grid.cell(keys.len()), &rest, TEXT, Anchor::Middle, Paint::Muted);
        }
        for (at, key) in keys.into_iter().enumerate() {
            let Some(cell) = grids.get(index).map(|(grid, _)| grid.cell(at)) else { continue };
            let target = key.flight.and_then(|(_, to)| part.buckets.iter().position(|it| it.node == to));
            let target = target.and_then(|index| grids.get_mut(index)).map(|(grid, used)| {
                *used += 1;
                grid.cell(*used - 1)
            });
            draw_key(sheet, key, cell, target);
        }
    }
}

/// On a narrow stage, the box steps aside for the response.
fn client(sheet: &mut Sheet<'_>, part: &Buckets, row: Rect) {
    let key_box = part.key_box.as_ref().filter(|_| sheet.view.has_controls);
    let width = if key_box.is_some() { BOX_WIDTH } else { 0.5 * BOX_WIDTH };
    let mut card = Rect::around(row.center(), width, row.height);
    card.x = card.x.min(row.right() - width - 135.0).max(row.x);
    key_ring::client_card(sheet, &part.clients, key_box, card);
    if let Some((response, tone)) = &part.response {
        let text = fit(response, BOLD, row.right() - card.right() - 8.0);
        let item = line((card.right() + 8.0, row.center().1), text, BOLD, Anchor::Start);
        sheet.push(item.class("value").fill(Paint::text(*tone)));
    }
}

/// Draws a server on the rim of its bucket, and returns the room for its keys.
fn frame(sheet: &mut Sheet<'_>, bucket: &Bucket, mut rect: Rect) -> Rect {
    let (address, tone) = (bucket.node.into(), Tone::Owner(bucket.node.0));
    let disc = Area::circle((rect.center().0, rect.y + RADIUS), RADIUS);
    rect.take_top(RADIUS);
    let body = rect.item(9.0).class("bucket").stroke(key_ring::color(sheet, bucket.node), 1.5);
    sheet.zones.push(if bucket.is_member { body.fill(Paint::Raised) } else { body.dash(3.5, 2.5) });
    rect.take_top(RADIUS + 2.0);
    sheet.occupy(rect.inset(0.0, 4.0));
    let look = if bucket.is_member { Look::disc(tone) } else { Look::card(Tone::Plain, true) };
    machine::draw(sheet, &[address], disc, look, |sheet| {
        sheet.name_disc(address, &Label::of_address(bucket.node), disc.centre, 2.0 * RADIUS - 2.0);
        let corner = (disc.centre.0 + 0.75 * RADIUS, disc.centre.1 - 0.75 * RADIUS);
        sheet.items.extend(sheet.is_down.then(|| machine::crash_mark(corner)));
    });
    // The tag would cover the caption. The band around the disc shows its side.
    sheet.items.last_mut().into_iter().for_each(machine::remove_side_tag);
    sheet.write(rect.take_top(LINE).inset(2.0, 0.0), &bucket.caption, TEXT, Anchor::Middle, Paint::Muted);
    if let Some(button) = bucket.button.as_ref().filter(|_| sheet.view.has_controls) {
        let place = Rect::around(rect.center(), TARGET.min(rect.width), TARGET);
        sheet.push(Item::circle(place.center(), 16.0).fill(Paint::Raised).stroke(Paint::Muted, 1.2));
        sheet.push(line(place.center(), "+", RULE, Anchor::Middle).fill(Paint::Ink));
        sheet.place_input(bucket.node.to_string(), place, button);
    }
    rect.inset(3.0, 2.0)
}

/// The places of a bucket's keys. Where their names do not fit, they are bricks.
struct Grid {
    room: Rect,
    /// At least 1.
    capacity: usize,
    columns: usize,
    pitch: f64,
}

impl Grid {
    fn new(room: Rect, count: usize) -> Grid {
        let lines = ((room.height / NAMED_MIN) as usize).max(1);
        let names = lines * ((room.width / NAME_WIDTH_MIN) as usize).max(1);
        let count = if count <= names + EXCESS_MAX { count.clamp(1, names) } else { count };
        let named = count.div_ceil(lines);
        let (columns, most) = match named == 1 || room.width / named as f64 >= NAME_WIDTH_MIN {
            true => (named, ROW_MAX),
            false => {
                ((count as f64 * room.width / room.height.max(1.0)).sqrt().ceil() as usize, NAMED_MIN - 1.0)
            }
        };
        let columns = columns.max(1);
        Grid {
            room,
            capacity: count,
            columns,
            pitch: (room.height / count.div_ceil(columns) as f64).min(most),
        }
    }

    fn cell(&self, at: usize) -> Rect {
        let at = at.min(self.capacity - 1);
        let width = self.room.width / self.columns as f64;
        let (column, row) = ((at % self.columns) as f64, (at / self.columns) as f64);
        Rect::new(self.room.x + width * column, self.room.y + self.pitch * row, width, self.pitch)
    }
}

/// While a beat shows the message that carries a key, the key travels with it to the cell `target`.
fn draw_key(sheet: &mut Sheet<'_>, key: &BucketKey, cell: Rect, target: Option<Rect>) {
    sheet.ledger.add_cell(cell.inset(1.0, 1.0), 1);
    if cell.height >= NAMED_MIN || key.is_followed {
        sheet.ledger.add(&Subject::Key(key.name.clone()));
    }
    let traffic = &sheet.frame.annotations.traffic;
    let token = key.flight.and_then(|(id, _)| traffic.tokens.iter().find(|token| token.id == id));
    let is_seen = |state| traffic.shot.is_some() && state == TokenState::Flying;
    let travel = token.filter(|it| is_seen(it.state) && it.obstacle.is_none()).map(|it| it.travel);
    let Some((travel, target)) = travel.zip(target) else {
        return sheet.push(
            Item::group(items(key, cell)).key(format!("key {:.0} {}", cell.x, key.name)).class("bucket-key"),
        );
    };
    let motion = Motion::new(Effect::Travel, &[cell.center(), target.center()], travel.from_us, travel.to_us);
    let moving = Item::group(items(key, Rect::around(ORIGIN, cell.width, cell.height)));
    let motion = motion.between((fraction(travel.from), fraction(travel.to)));
    sheet.tokens.push(moving.key(format!("key {}", key.name)).class("bucket-key").motion(motion));
}

fn items(key: &BucketKey, cell: Rect) -> Vec<Item> {
    let rect = cell.inset(1.0, 1.0);
    let mut items = vec![tiles::painted(rect.item(4.0), key.fill, key.tone).tooltip(&key.name)];
    items.extend(key.is_evidence.then(|| cell.item(6.0).class("evidence").stroke(Paint::Amber, 3.0)));
    if cell.height < NAMED_MIN {
        // The rule above the buckets names the key that is followed.
        items.extend(key.is_followed.then(|| rect.item(4.0).fill(Paint::Amber).stroke(Paint::Ink, 1.5)));
        return items;
    }
    let ((x, y), room) = (rect.center(), rect.width - 4.0);
    let name = |at, anchor| {
        let font = if key.is_followed { BOLD } else { TEXT };
        line(at, font.fit(&key.name, room), font, anchor).class("value").fill(Paint::Ink)
    };
    let note = |at, text: &str, anchor| line(at, text, TEXT, anchor).fill(Paint::text(key.tone));
    let has_two_lines = cell.height >= TWO_LINES_MIN;
    let note_room = if has_two_lines { room } else { room - BOLD.width(&key.name) - 6.0 };
    match whole(&key.note, TEXT, note_room).filter(|text| !text.is_empty()) {
        None => items.push(name((x, y), Anchor::Middle)),
        Some(text) if has_two_lines => {
            items.extend([name((x, y - 7.0), Anchor::Middle), note((x, y + 6.5), text, Anchor::Middle)]);
        }
        Some(text) => {
            items.extend([
                name((rect.x + 3.0, y), Anchor::Start),
                note((rect.right() - 3.0, y), text, Anchor::End),
            ]);
        }
    }
    items
}
