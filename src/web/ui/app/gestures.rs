//! What the reader does to the stage outside its targets. Only the engine knows what is there.

use super::page::Page;
use crate::scene::draw::Point;
use crate::scene::model::Cut;
use crate::scene::{Command, Selection};
use crate::sim::Intervention;
use crate::ui::ask::{Ask, Gesture, Subject};
use crate::ui::dom;
use crate::ui::prefs::Mode;
use crate::wire::Hit;

impl Page {
    /// Returns whether the page must be rendered again. [`Page::follow_viewport`] handles a changed viewport.
    pub(super) async fn on_gesture(&mut self, gesture: Gesture) -> bool {
        let Some(run) = self.run.clone() else { return false };
        let ask = match gesture {
            Gesture::Resize(size) => {
                self.viewport.size = size;
                None
            }
            Gesture::ResizeBranch { side, size } => return self.resize_branch(side, size).await,
            Gesture::Hover(point) => {
                self.viewport.hovered_key = run.hit(point).await.key;
                None
            }
            Gesture::Leave => {
                (self.viewport.hovered_key, self.viewport.partition_line) = (None, None);
                None
            }
            Gesture::Drag { from, to } => {
                self.viewport.partition_line = Some((from, to));
                None
            }
            Gesture::Release { from, to } => {
                self.viewport.partition_line = None;
                run.split(from, to).await.map(Ask::Player)
            }
            Gesture::Tap { point, is_touch } => {
                self.viewport.partition_line = None;
                return self.tap(run.hit(point).await, is_touch).await;
            }
            Gesture::Menu { point, in_window: (x, y) } => {
                run.hit(point).await.link.map(|link| Ask::Menu(Subject::Link(link), x, y))
            }
        };
        match ask {
            Some(ask) => self.answer(ask).await,
            None => false,
        }
    }

    async fn resize_branch(&mut self, side: usize, size: Point) -> bool {
        self.shot.branch_sizes.get_mut(side).into_iter().for_each(|known| *known = size);
        let Some(run) = &self.run else { return false };
        self.shot.refresh_comparison(run, self.other, self.ui.lang).await;
        true
    }

    /// Selects a key, or in Watch removes a wall. A click on nothing ends the selection.
    async fn tap(&mut self, Hit { key, link, is_partition }: Hit, is_touch: bool) -> bool {
        let is_watch = self.mode == Mode::Watch;
        let mut asks = Vec::new();
        if is_touch && key.is_some() {
            asks.extend(is_watch.then_some(Ask::Interrupt));
        } else if let Some(Cut { from, to, .. }) = link.filter(|_| is_watch) {
            let repair = if is_partition { Intervention::Heal } else { Intervention::Mend { from, to } };
            asks.push(Ask::Player(Command::Act(repair)));
        }
        if !is_touch || key.is_some() {
            asks.push(Ask::Player(Command::Select(key.map(Selection::Key))));
        }
        let mut is_changed = false;
        for ask in asks {
            is_changed |= self.answer(ask).await;
        }
        // From the slider, the arrow keys reach the neighboring keys.
        key.filter(|_| !is_touch).and_then(|_| dom::find(".circle-slider")).iter().for_each(dom::focus);
        is_changed
    }

    /// Requests a new stage if the viewport, the selection or playback has changed. Returns whether it did.
    pub(super) async fn follow_viewport(&mut self) -> bool {
        let Some(run) = self.run.as_ref().filter(|run| run.fault().is_none()) else { return false };
        let shown = &self.shot.shown;
        if (shown.viewport, shown.selection, shown.is_playing)
            == (self.viewport, run.selection(), run.is_playing())
        {
            return false;
        }
        run.set_viewport(self.viewport);
        self.shot.refresh_stage(run, self.ui.lang).await;
        true
    }
}
