//! Scrolls a picture that is higher than its frame to the machines that the sentence is about.

use web_sys::Element;

use super::surface::Surface;
use crate::scene::Selection;
use crate::sim::Address;
use crate::wire::Shown;

/// The space that is kept around those machines, in pixels.
const MARGIN: f64 = 6.0;

pub(super) struct Follower {
    frame: Element,
    /// The machines that were last scrolled into view. The reader's own scrolling stands until they change.
    followed: Vec<Address>,
}

impl Follower {
    pub(super) fn new(frame: Element) -> Follower {
        Follower { frame, followed: Vec::new() }
    }

    pub(super) fn follow(&mut self, surface: &Surface, shown: &Shown) {
        let list = surface.list();
        if list.height * list.scale <= shown.viewport.size.1 + 1.0 {
            return self.followed.clear();
        }
        let named = shown.subjects.clone();
        if named.is_empty() || std::mem::replace(&mut self.followed, named) == self.followed {
            return;
        }
        let is_named =
            |selection| matches!(selection, Selection::Party(party) if self.followed.contains(&party));
        let boxes = surface.targets().filter(|(selection, _)| is_named(*selection)).map(|(_, element)| {
            let bounds = element.get_bounding_client_rect();
            (bounds.top(), bounds.bottom())
        });
        let Some((top, bottom)) = boxes.reduce(|a, b| (a.0.min(b.0), a.1.max(b.1))) else { return };
        let shown = self.frame.get_bounding_client_rect();
        // If they do not all fit, the first ones stay in view.
        let by = (top - MARGIN - shown.top()).min((bottom + MARGIN - shown.bottom()).max(0.0));
        self.frame.set_scroll_top(self.frame.scroll_top() + by.round() as i32);
    }
}
