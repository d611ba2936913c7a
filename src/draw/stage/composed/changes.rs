//! Marks the tiles that the current beat has changed, so that the eye finds where a message has landed.

use super::rect::Rect;
use crate::kit::picture::{Fill, Tile};
use crate::kit::traffic::Shot;
use crate::list::Item;
use crate::palette::Paint;

/// More changes than this mean that the tiles have scrolled.
const MARKS_MAX: usize = 10;
const TILES_MAX: usize = 400;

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

    pub(super) fn marks(&self) -> Vec<Item> {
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
            rect.inset(-1.5, -1.0).item(5.0).class("changed").stroke(Paint::Amber, 2.0)
        };
        let marks: Vec<Item> = self.now.iter().filter(is_new).map(mark).collect();
        if marks.len() > MARKS_MAX { Vec::new() } else { marks }
    }
}
