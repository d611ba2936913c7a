//! Random faults, drawn from the seed.

use serde::{Deserialize, Serialize};

use super::bounds::require;
use super::network::PartsPerMillion;
use crate::protocol::bound_error::BoundError;

/// Random fault injection. At random intervals, one fault or repair is drawn according to the weights below; a
/// weight of 0 disables it. When fault injection ends, all faults are repaired.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(default, deny_unknown_fields)]
pub struct Chaos {
    /// Mean time between two draws, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = 1_000, max = 60_000_000)))]
    pub beat_us_mean: u64,
    /// Maximum number of nodes that are down, paused or quarantined at the same time.
    pub victims_max: u16,
    /// Weight of crashing a node, which tears its unsynced writes.
    #[cfg_attr(feature = "schema", schemars(range(max = 1_000_000)))]
    pub crash: u32,
    /// Weight of restarting a crashed node.
    #[cfg_attr(feature = "schema", schemars(range(max = 1_000_000)))]
    pub restart: u32,
    /// Weight of pausing a node.
    #[cfg_attr(feature = "schema", schemars(range(max = 1_000_000)))]
    pub pause: u32,
    /// Weight of resuming a paused node.
    #[cfg_attr(feature = "schema", schemars(range(max = 1_000_000)))]
    pub resume: u32,
    /// Weight of partitioning the network into two groups.
    #[cfg_attr(feature = "schema", schemars(range(max = 1_000_000)))]
    pub partition: u32,
    /// Weight of cutting a link in one direction.
    #[cfg_attr(feature = "schema", schemars(range(max = 1_000_000)))]
    pub cut: u32,
    /// Weight of healing all partitions and cut links.
    #[cfg_attr(feature = "schema", schemars(range(max = 1_000_000)))]
    pub heal: u32,
    /// Weight of dropping a message in flight.
    #[cfg_attr(feature = "schema", schemars(range(max = 1_000_000)))]
    pub drop: u32,
    /// Weight of delaying a message in flight.
    #[cfg_attr(feature = "schema", schemars(range(max = 1_000_000)))]
    pub delay: u32,
    /// Weight of duplicating a message in flight.
    #[cfg_attr(feature = "schema", schemars(range(max = 1_000_000)))]
    pub duplicate: u32,
    /// Weight of holding a message in flight until a later draw releases it.
    #[cfg_attr(feature = "schema", schemars(range(max = 1_000_000)))]
    pub hold: u32,
    /// Weight of changing a clock's skew and drift.
    #[cfg_attr(feature = "schema", schemars(range(max = 1_000_000)))]
    pub clock: u32,
    /// Weight of slowing a disk down or restoring its speed.
    #[cfg_attr(feature = "schema", schemars(range(max = 1_000_000)))]
    pub slow_disk: u32,
    /// Weight of corrupting the tail of a log.
    #[cfg_attr(feature = "schema", schemars(range(max = 1_000_000)))]
    pub corrupt_tail: u32,
    /// Weight of losing a disk.
    #[cfg_attr(feature = "schema", schemars(range(max = 1_000_000)))]
    pub lose_disk: u32,
    /// Maximum number of disks lost or corrupted in the whole run. A majority-based protocol survives only a
    /// minority.
    pub disks_lost_max: u16,
    /// Maximum number of nodes quarantined at the same time after a lost or corrupted disk; 0 applies only the
    /// limit for the whole run.
    #[serde(skip_serializing_if = "is_default_out")]
    #[cfg_attr(feature = "schema", schemars(extend("default" = Chaos::default().disks_out_max)))]
    pub disks_out_max: u16,
    /// Maximum delay of a message, in µs. A duplicate is delayed by at most half of this.
    #[serde(skip_serializing_if = "is_default_delay")]
    #[cfg_attr(feature = "schema", schemars(extend("default" = Chaos::default().delay_us_max)))]
    #[cfg_attr(feature = "schema", schemars(range(min = 2_000, max = 60_000_000)))]
    pub delay_us_max: u64,
    /// Probability that a held message is released at a draw that affects messages, in parts per million.
    #[serde(skip_serializing_if = "is_default_release")]
    #[cfg_attr(feature = "schema", schemars(extend("default" = Chaos::default().release_ppm)))]
    #[cfg_attr(feature = "schema", schemars(range(max = 1_000_000)))]
    pub release_ppm: PartsPerMillion,
    /// The network's message loss during fault injection, in parts per million.
    #[cfg_attr(feature = "schema", schemars(range(max = 1_000_000)))]
    pub loss_ppm: PartsPerMillion,
    /// The network's message duplication during fault injection, in parts per million.
    #[cfg_attr(feature = "schema", schemars(range(max = 1_000_000)))]
    pub duplication_ppm: PartsPerMillion,
}

const DELAY_US_MAX: u64 = 200_000;
const RELEASE_PPM: PartsPerMillion = 1_000_000;

// What was added later is written only where it is not the default, so that older files and links stay as they are.

fn is_default_out(nodes: &u16) -> bool {
    *nodes == 0
}

fn is_default_delay(us: &u64) -> bool {
    *us == DELAY_US_MAX
}

fn is_default_release(ppm: &PartsPerMillion) -> bool {
    *ppm == RELEASE_PPM
}

/// How many kinds of fault there are.
pub const KINDS: usize = 15;

impl Default for Chaos {
    fn default() -> Self {
        Chaos {
            beat_us_mean: 60_000,
            victims_max: 1,
            crash: 4,
            restart: 8,
            pause: 2,
            resume: 6,
            partition: 3,
            cut: 3,
            heal: 6,
            drop: 6,
            delay: 6,
            duplicate: 6,
            hold: 4,
            clock: 2,
            slow_disk: 2,
            corrupt_tail: 0,
            lose_disk: 0,
            disks_lost_max: 0,
            disks_out_max: 0,
            delay_us_max: DELAY_US_MAX,
            release_ppm: RELEASE_PPM,
            loss_ppm: 10_000,
            duplication_ppm: 10_000,
        }
    }
}

impl Chaos {
    /// The weights in a fixed order, with the name of each fault.
    pub fn weights(&self) -> [(&'static str, u32); KINDS] {
        [
            ("crash", self.crash),
            ("restart", self.restart),
            ("pause", self.pause),
            ("resume", self.resume),
            ("partition", self.partition),
            ("cut", self.cut),
            ("heal", self.heal),
            ("drop", self.drop),
            ("delay", self.delay),
            ("duplicate", self.duplicate),
            ("hold", self.hold),
            ("clock", self.clock),
            ("slow_disk", self.slow_disk),
            ("corrupt_tail", self.corrupt_tail),
            ("lose_disk", self.lose_disk),
        ]
    }

    /// The weights in the same order, to be changed.
    pub fn weights_mut(&mut self) -> [&mut u32; KINDS] {
        [
            &mut self.crash,
            &mut self.restart,
            &mut self.pause,
            &mut self.resume,
            &mut self.partition,
            &mut self.cut,
            &mut self.heal,
            &mut self.drop,
            &mut self.delay,
            &mut self.duplicate,
            &mut self.hold,
            &mut self.clock,
            &mut self.slow_disk,
            &mut self.corrupt_tail,
            &mut self.lose_disk,
        ]
    }

    /// Whether the figures are within bounds.
    ///
    /// # Errors
    /// The first that is not.
    pub(crate) fn check_bounds(&self) -> Result<(), BoundError> {
        require!(self.beat_us_mean, 1_000, 60_000_000);
        require!(self.delay_us_max, 2_000, super::network::LATENCY_US_MAX);
        require!(self.loss_ppm, 0, 1_000_000);
        require!(self.duplication_ppm, 0, 1_000_000);
        require!(self.release_ppm, 0, 1_000_000);
        self.weights()
            .into_iter()
            .try_for_each(|(field, weight)| super::bounds::check(field, weight.into(), 0, 1_000_000))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_weights_that_are_changed_are_those_that_are_listed() {
        let mut chaos = Chaos::default();
        for (at, weight) in (100..).zip(chaos.weights_mut()) {
            *weight = at;
        }
        let listed = chaos.weights().map(|(_, weight)| weight);
        assert!(listed.iter().copied().eq(100..100 + KINDS as u32), "{listed:?}");
    }
}
