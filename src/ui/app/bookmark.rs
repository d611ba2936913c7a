//! The URL's query names the moment of the beat that Watch shows, because several captions can belong to one step.

use super::page::Page;
use crate::scene::playback::traffic::Bookmark;
use crate::ui::dom;

const PARAMETER: &str = "beat";

/// The moment that the URL asks for.
pub(super) fn requested_bookmark() -> Option<Bookmark> {
    let text = dom::query_parameter(PARAMETER)?;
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
        dom::set_query_parameter(PARAMETER, text.as_deref());
    }

    pub(super) async fn show_beat(&mut self, bookmark: Bookmark) {
        let Some(run) = self.run.clone() else { return };
        let change = run.show_beat(bookmark).await;
        self.follow(change).await;
    }
}
