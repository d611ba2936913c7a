//! Outside a tour, the URL's query says what Watch shows at the link's step: a moment of a beat, because several captions
//! can belong to one step, and which interventions are the reader's moves.

use super::page::Page;
use crate::scene::playback::traffic::Bookmark;
use crate::scene::player::MovesPlace;
use crate::ui::dom;

const BEAT: &str = "beat";
const MOVES: &str = "moves";
const BY_BEATS: &str = "by-beats";

#[derive(Clone, Copy)]
pub(super) struct WatchPlace {
    moves: Option<MovesPlace>,
    beat: Option<Bookmark>,
}

/// The place that the URL asks for.
pub(super) fn requested_place() -> Option<WatchPlace> {
    let from = dom::query_parameter(MOVES).and_then(|text| text.parse().ok());
    let moves = from.map(|from| MovesPlace { from, by_beats: dom::query_parameter(BY_BEATS).is_some() });
    let beat = requested_bookmark();
    (moves.is_some() || beat.is_some()).then_some(WatchPlace { moves, beat })
}

fn requested_bookmark() -> Option<Bookmark> {
    let text = dom::query_parameter(BEAT)?;
    let [window, start, done] = *text.split('.').collect::<Vec<_>>() else { return None };
    Some(Bookmark { window: window.parse().ok()?, start: start.parse().ok()?, done: done.parse().ok()? })
}

impl Page {
    fn bookmark(&self) -> Option<Bookmark> {
        let shot = self.shot.annotations.traffic.shot.as_ref()?;
        (!shot.is_fast_forward).then_some(shot.bookmark)
    }

    pub(super) fn write_bookmark_query(&self) {
        let text = self.bookmark().map(|Bookmark { window, start, done }| format!("{window}.{start}.{done}"));
        dom::set_query_parameter(BEAT, text.as_deref());
        dom::set_query_parameter(MOVES, self.moves_place.map(|place| place.from.to_string()).as_deref());
        dom::set_query_parameter(BY_BEATS, self.moves_place.filter(|place| place.by_beats).map(|_| "1"));
    }

    /// A search opens its result as a custom run, in which the reader has made no move yet.
    pub(super) fn way_back(&self) -> Option<yew::AttrValue> {
        let has_moves = self.moves_place.is_some() || self.commentary().is_some_and(|it| it.undo.is_some());
        let is_elsewhere = self.tour.is_none() && !has_moves && self.facts().scenario == "custom";
        self.own_run_url.clone().filter(|_| is_elsewhere)
    }

    pub(super) async fn show_place(&mut self, WatchPlace { moves, beat }: WatchPlace) {
        let Some(run) = self.run.clone() else { return };
        if let Some(moves) = moves {
            let change = run.resume_moves(moves).await;
            self.follow(change).await;
        }
        if let Some(bookmark) = beat {
            let change = run.show_beat(bookmark).await;
            self.follow(change).await;
        }
    }
}
