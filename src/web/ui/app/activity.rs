//! Publishes whether the page has work left as `<html data-activity>`, so that tests can wait for it.

use crate::ui::dom;

/// What the page still has to do without further input.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Activity {
    /// Input is queued, the engine is working, something moves, or a panel is out of date.
    Busy,
    /// Everything is drawn, but the URL does not hold the run yet.
    Saving,
    /// Nothing is pending.
    Idle,
}

impl Activity {
    pub(super) fn publish(self) {
        let name = match self {
            Activity::Busy => "busy",
            Activity::Saving => "saving",
            Activity::Idle => "idle",
        };
        if let Some(root) = dom::document().document_element() {
            dom::set_attribute(&root, "data-activity", name);
        }
    }
}
