//! Detects a run in which virtual time has stopped.
//!
//! Phases end after a number of steps, so a timer that keeps firing at one instant would otherwise use up the fault phase
//! unnoticed.

use crate::check::Checkable;
use crate::sim::step::InputKind;
use crate::sim::{Happening, Problem, Step};

/// The most timers that may fire at one instant, for each node. A protocol has at most 32 kinds of timer.
const TIMERS_PER_NODE_MAX: u32 = 200;

#[derive(Default)]
pub(super) struct Stall {
    instant_us: u64,
    timers: u32,
}

impl Stall {
    /// Records a step, and returns the problem if time has stopped.
    pub(super) fn step<P: Checkable>(&mut self, nodes: u16, step: &Step<'_, P>) -> Option<Problem> {
        if step.time_us > self.instant_us {
            *self = Stall { instant_us: step.time_us, timers: 0 };
        }
        self.timers +=
            u32::from(matches!(step.happening, Happening::Input { kind: InputKind::Timer(_), .. }));
        let limit = TIMERS_PER_NODE_MAX * u32::from(nodes);
        let what = "timers at one instant of virtual time";
        (self.timers > limit).then(|| Problem::Full { what: what.into(), limit: limit.into() })
    }

    /// Whether so many timers have fired at this instant that the phase should wait for the next.
    pub(super) fn is_suspected(&self) -> bool {
        self.timers > TIMERS_PER_NODE_MAX / 4
    }
}
