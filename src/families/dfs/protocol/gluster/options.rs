//! Options, the roles and replica sets that they assign to nodes, and the rules that can be broken.

use std::ops::Range;

use lamplight_protocol::{NodeId, NodeSet, OptionError, Problem, rules};
use serde::{Deserialize, Serialize};

use super::hash::placement_hash;
use crate::protocol::{Word, out_of_range};

pub(super) const MOUNTS_MAX: u16 = 4;
pub(super) const REPLICA_MAX: u16 = 3;
const SETS_MAX: u16 = 4;
const DURATION_US_MIN: u64 = 10_000;
const DURATION_US_MAX: u64 = 3_600_000_000;

/// The options of a volume. Its first nodes are the mounts, the next is the self-heal daemon, and the rest are bricks.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "GlusterOptions"))]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Options {
    /// The number of nodes that have mounted the volume.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = MOUNTS_MAX)))]
    pub mounts: u16,
    /// The number of bricks in each replica set, including an arbiter.
    #[cfg_attr(feature = "schema", schemars(range(min = 2, max = REPLICA_MAX)))]
    pub replica: u16,
    /// Whether the third brick of each set stores only changelogs. It needs `replica` 3 and `quorum`.
    pub arbiter: bool,
    /// Whether an operation needs a quorum: two of three bricks, or the first brick of a pair (`cluster.quorum-type auto`).
    pub quorum: bool,
    /// How long a node waits before it repeats a request, in µs. After a second timeout, the node continues without that brick.
    #[cfg_attr(feature = "schema", schemars(range(min = DURATION_US_MIN, max = DURATION_US_MAX)))]
    pub timeout_us: u64,
    /// The time between the self-heal daemon's crawls, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = DURATION_US_MIN, max = DURATION_US_MAX)))]
    pub heal_us: u64,
    /// Whether a write that finds a lock taken waits for the bricks' locks in order, as in AFR. Otherwise it retries after a
    /// random delay.
    pub blocking_locks: bool,
    /// Rules to break on purpose.
    pub break_rules: BreakRules,
}

impl Default for Options {
    fn default() -> Self {
        Options {
            mounts: 1,
            replica: 3,
            arbiter: false,
            quorum: true,
            timeout_us: 40_000,
            heal_us: 500_000,
            blocking_locks: true,
            break_rules: BreakRules::default(),
        }
    }
}

impl Options {
    /// The self-heal daemon.
    pub fn healer(&self) -> NodeId {
        NodeId(self.mounts)
    }

    /// The numbers of the bricks in a cluster of this size.
    pub fn bricks(&self, nodes: u16) -> Range<u16> {
        self.mounts.saturating_add(1)..nodes
    }

    /// The number of replica sets.
    pub fn sets(&self, nodes: u16) -> u16 {
        (self.bricks(nodes).len() as u16 / self.replica.max(1)).max(1)
    }

    /// The bricks of the replica set with this number.
    pub fn set(&self, number: u16) -> NodeSet {
        let first = self.mounts + 1 + number * self.replica;
        (first..first + self.replica).map(NodeId).collect()
    }

    /// The bricks that store a file. The sets divide the 32-bit hash space into equal ranges.
    pub fn set_of(&self, file: Word, nodes: u16) -> NodeSet {
        let sets = u32::from(self.sets(nodes));
        self.set((placement_hash(file.bytes()) / (u32::MAX / sets)).min(sets - 1) as u16)
    }

    /// A brick's position in its set.
    pub fn place(&self, brick: NodeId) -> usize {
        usize::from(brick.0.saturating_sub(self.mounts + 1) % self.replica.max(1))
    }

    /// Whether this brick stores no data.
    pub fn is_arbiter(&self, brick: NodeId) -> bool {
        self.arbiter && self.place(brick) == 2
    }

    /// Whether these bricks of one set are enough for an operation.
    pub(crate) fn is_quorum(&self, bricks: NodeSet) -> bool {
        match bricks.first() {
            None => false,
            Some(first) => !self.quorum || bricks.len() >= 2 || self.replica == 2 && self.place(first) == 0,
        }
    }

    pub(crate) fn errors(&self, nodes: u16) -> Vec<OptionError> {
        let mut invalid = out_of_range(&[
            ("mounts", self.mounts.into(), 1, MOUNTS_MAX.into()),
            ("replica", self.replica.into(), 2, REPLICA_MAX.into()),
            ("timeout_us", self.timeout_us, DURATION_US_MIN, DURATION_US_MAX),
            ("heal_us", self.heal_us, DURATION_US_MIN, DURATION_US_MAX),
        ]);
        if !invalid.is_empty() {
            return invalid;
        }
        let [a, b, c, d] = [1, 2, 3, SETS_MAX].map(|sets| self.mounts + 1 + sets * self.replica);
        if ![a, b, c, d].contains(&nodes) {
            let problem = Problem::custom(
                &format!(
                    "must be {a}, {b}, {c} or {d}: the mounts, the self-heal daemon and 1 to 4 replica sets"
                ),
                &format!("必须是 {a}、{b}、{c} 或 {d}：挂载点、自愈守护进程和 1 到 4 个副本集"),
            );
            invalid.push(OptionError::new("nodes", problem));
        }
        if self.arbiter && (self.replica != 3 || !self.quorum) {
            let problem = Problem::custom("needs replica 3 and quorum", "需要 replica 为 3 并启用 quorum");
            invalid.push(OptionError::new("arbiter", problem));
        }
        invalid
    }
}

rules! {
    /// The pre-op does not mark the file dirty, so an interrupted write leaves no trace.
    skip_dirty_mark => SkipDirtyMark,
    /// The post-op does not blame the bricks that missed the write.
    skip_blame => SkipBlame,
    /// A mount reads from the first brick that responds, even if others blame it.
    read_blamed_brick => ReadBlamedBrick,
    /// A mount writes although every data brick that it reaches is blamed.
    write_without_source => WriteWithoutSource,
    /// A brick ignores locks, so transactions can interleave.
    ignore_locks => IgnoreLocks,
}
