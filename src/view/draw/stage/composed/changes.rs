//! Marks the tiles that the current beat has changed, so that the eye finds where a message has landed.

use super::rect::Rect;
use crate::area::Area;
use crate::kit::picture::{Fill, Tile};
use crate::kit::traffic::Shot;
use crate::list::Item;
use crate::motion::{Effect, Motion};
use crate::palette::Paint;
use crate::path::Point;
use crate::stage::glyphs::ORIGIN;

/// More changes than this mean that the tiles have scrolled.
const MARKS_MAX: usize = 10;
const TILES_MAX: usize = 400;
/// How long a dot takes from the end of a message's path to its tile. It arrives before the beat settles.
const GLIDE_US: u64 = 280_000;

/// Where and when a told message has reached a card or a row.
pub(super) struct Landing {
    pub receiver: Area,
    pub point: Point,
    pub screen_us: u64,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Changes {
    beat: Option<u32>,
    /// The tiles before the beat, and now.
    before: Vec<(Rect, Tile)>,
    now: Vec<(Rect, Tile)>,
}

impl Changes {
    pub(super) fn new(mut now: Vec<(Rect, Tile)>, shot: Option<&Shot>, previous: Option<Changes>) -> Changes {
        now.truncate(TILES_MAX);
        let beat = shot.filter(|shot| !shot.is_fast_forward).map(|shot| shot.beat);
        let before = match previous {
            _ if beat.is_none() => Vec::new(),
            Some(previous) if previous.beat == beat => previous.before,
            Some(previous) if previous.beat < beat => previous.now,
            _ => now.clone(),
        };
        Changes { beat, before, now }
    }

    /// A mark takes over from the first message that has landed at its machine.
    pub(super) fn marks(&self, landings: &[Landing]) -> Vec<Item> {
        let is_new = |(rect, tile): &&(Rect, Tile)| {
            let is_same = |(at, old): &(Rect, Tile)| {
                at == rect && (&old.text, &old.corner, old.fill) == (&tile.text, &tile.corner, tile.fill)
            };
            self.beat.is_some()
                && tile.fill != Fill::Bare
                && !tile.text.is_empty()
                && !self.before.iter().any(is_same)
        };
        let mark = |(rect, _): &(Rect, Tile)| {
            let area = rect.inset(-1.5, -1.0).area(5.0);
            let own = landings.iter().filter(|it| it.receiver.gap(Area::circle(area.centre, 0.0)) <= 0.0);
            let dot = own.min_by_key(|it| it.screen_us).map(|Landing { point, screen_us, .. }| {
                let path = [*point, (rect.x, rect.y)];
                let glide = Motion::new(Effect::Travel, &path, *screen_us, screen_us + GLIDE_US);
                Item::circle(ORIGIN, 3.5).fill(Paint::Amber).motion(glide)
            });
            Item::group([area.item().stroke(Paint::Amber, 2.0)].into_iter().chain(dot).collect())
                .class("changed")
        };
        let marks: Vec<Item> = self.now.iter().filter(is_new).map(mark).collect();
        if marks.len() > MARKS_MAX { Vec::new() } else { marks }
    }
}
