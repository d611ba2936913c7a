//! What a chaos experiment reads from a recorded run to decide whether the run tested its hypothesis.

use lamplight_scenario::condition::Condition;
use lamplight_scenario::experiment::{Exposure, Injection, LinkChange};

use crate::lang::Lang;

/// The recorded steps of an open run. Times are in µs.
pub trait RunLog {
    /// Whether a condition measures requests, and so holds or fails vacuously without them.
    fn is_about_requests(&self, condition: &Condition) -> bool;

    /// The changes of link settings with their times, in order.
    fn link_changes(&self) -> Vec<(u64, LinkChange)>;

    /// What these faults met. The run is recorded at least until their rollback.
    fn exposure(&self, faults: &[Injection], lang: Lang) -> Exposure;

    /// How many requests that were sent before one time have no outcome at a later one.
    fn open_requests(&self, sent_before_us: u64, at_us: u64) -> u32;
}
