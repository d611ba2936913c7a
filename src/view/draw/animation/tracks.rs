//! Merges frames into one list of shapes, of which each frame is a subsequence. That preserves every frame's paint order.

use std::ops::Range;

use super::Numbered;
use super::keyframes::{Keyframes, Move};
use super::markup::{Sprite, Styles};

/// A sprite over time.
struct Track {
    /// Sprites with the same identity can share a track.
    identity: usize,
    markup: String,
    shown: Vec<Range<i64>>,
    moves: Vec<Move>,
}

#[derive(Default)]
pub(super) struct Tracks {
    /// Back to front.
    all: Vec<Track>,
    identities: Numbered,
}

impl Tracks {
    pub(super) fn bytes(&self) -> usize {
        self.all.iter().map(|track| track.markup.len()).sum()
    }

    pub(super) fn push(&mut self, sprites: Vec<Sprite<'_>>, times: &Range<i64>) {
        let identities: Vec<usize> = sprites.iter().map(|sprite| self.identity(sprite)).collect();
        let matches = self.common_subsequence(&identities);
        let mut earlier = std::mem::take(&mut self.all).into_iter();
        let mut taken = 0;
        for ((sprite, identity), position) in sprites.into_iter().zip(identities).zip(matches) {
            match position {
                Some(position) => {
                    self.all.extend(earlier.by_ref().take(position + 1 - taken));
                    taken = position + 1;
                }
                None => self.all.push(Track {
                    identity,
                    markup: sprite.markup,
                    shown: Vec::new(),
                    moves: Vec::new(),
                }),
            }
            let Some(track) = self.all.last_mut() else { continue };
            match track.shown.last_mut() {
                Some(last) if last.end == times.start => last.end = times.end,
                _ => track.shown.push(times.clone()),
            }
            let Some((motion, lag_ms)) = sprite.motion else { continue };
            match track.moves.last_mut() {
                Some(last) if last.motion == motion && last.lag_ms == lag_ms => last.times.end = times.end,
                _ => track.moves.push(Move { motion, lag_ms, times: times.clone() }),
            }
        }
        self.all.extend(earlier);
    }

    fn identity(&mut self, Sprite { markup, key, motion }: &Sprite<'_>) -> usize {
        self.identities.number(match motion {
            None => markup.clone(),
            // A repeating motion has an animation of its own, which cannot change.
            Some((motion, _)) if motion.phase.is_some() => {
                format!("{markup}{}", super::keyframes::cycle(motion))
            }
            Some(_) => format!("{markup} {key}"),
        })
    }

    /// The track of each sprite in a longest common subsequence (Hunt and Szymanski, 1977).
    fn common_subsequence(&self, identities: &[usize]) -> Vec<Option<usize>> {
        #[derive(Clone, Copy)]
        struct Link {
            sprite: usize,
            track: usize,
            previous: Option<usize>,
        }
        let mut positions = vec![Vec::new(); self.identities.0.len()];
        for (position, track) in self.all.iter().enumerate().rev() {
            positions.get_mut(track.identity).into_iter().for_each(|list| list.push(position));
        }
        let mut links: Vec<Link> = Vec::new();
        // For each length, the last link of the subsequence that ends earliest.
        let mut ends: Vec<usize> = Vec::new();
        for (sprite, identity) in identities.iter().enumerate() {
            for &track in positions.get(*identity).into_iter().flatten() {
                let length =
                    ends.partition_point(|end| links.get(*end).is_some_and(|link| link.track < track));
                let previous = length.checked_sub(1).and_then(|shorter| ends.get(shorter)).copied();
                match ends.get_mut(length) {
                    Some(end) => *end = links.len(),
                    None => ends.push(links.len()),
                }
                links.push(Link { sprite, track, previous });
            }
        }
        let mut matches = vec![None; identities.len()];
        let last = ends.last().and_then(|end| links.get(*end));
        for link in std::iter::successors(last, |link| links.get(link.previous?)) {
            matches.get_mut(link.sprite).into_iter().for_each(|found| *found = Some(link.track));
        }
        matches
    }

    /// Without its style sheet, the image paints only the shapes of its last frame.
    pub(super) fn markup(&self, keyframes: &mut Keyframes, styles: &Styles) -> String {
        let mut svg = String::new();
        for tracks in self.all.chunk_by(|one, next| one.shown == next.shown) {
            let Some(first) = tracks.first() else { continue };
            svg += &format!("<g{}>", keyframes.visibility(&first.shown));
            for Track { markup, moves, .. } in tracks {
                match keyframes.motion(moves) {
                    Some(attributes) => svg += &format!("<g{attributes}>{markup}</g>"),
                    None if keyframes.reaches_end(&first.shown) => svg += &styles.with_attributes(markup),
                    None => svg += markup,
                }
            }
            svg += "</g>\n";
        }
        svg
    }
}
