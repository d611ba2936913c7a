//! Counts work, and suspends a job when its slice is used up.
//!
//! The algorithms are `async` functions only so that the compiler writes their state machines. Nothing is ever woken:
//! each slice polls the job once.

use std::cell::Cell;
use std::future::poll_fn;
use std::task::Poll;

/// Work done so far, in simulation steps or their equivalent.
#[derive(Default)]
pub(crate) struct Meter {
    spent: Cell<u64>,
    slice_end: Cell<u64>,
    stopped: Cell<bool>,
}

impl Meter {
    pub(crate) fn spent(&self) -> u64 {
        self.spent.get()
    }

    pub(crate) fn charge(&self, work: u64) {
        self.spent.set(self.spent().saturating_add(work));
    }

    /// Starts a slice.
    pub(crate) fn grant(&self, work: u32) {
        self.slice_end.set(self.spent() + u64::from(work.max(1)));
    }

    /// Waits for the next slice if this one is used up.
    pub(crate) fn pause(&self) -> impl Future<Output = ()> {
        poll_fn(|_| if self.spent() < self.slice_end.get() { Poll::Ready(()) } else { Poll::Pending })
    }

    /// Asks the job to finish with what it has.
    pub(crate) fn stop(&self) {
        self.stopped.set(true);
    }

    pub(crate) fn is_stopped(&self) -> bool {
        self.stopped.get()
    }
}
