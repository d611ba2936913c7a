//! Options, the roles that they assign to nodes, and the rules that can be broken.

use std::ops::Range;

use lamplight_protocol::{HasRules, NodeId, OptionError, Problem, rules};
use serde::{Deserialize, Serialize};

use super::{Key, Routes, ShardId};

const GATEWAYS_MAX: u16 = 4;
pub(crate) const SHARDS_MAX: u8 = 4;
const REPLICAS_MAX: u16 = 5;
const ACCOUNTS: [&str; 8] = ["alice", "bob", "carol", "dave", "erin", "frank", "grace", "heidi"];
const DURATION_US_MIN: u64 = 10_000;
const DURATION_US_MAX: u64 = 3_600_000_000;
const SNAPSHOT_ENTRIES_MAX: u32 = 100_000;

/// What concurrent transactions may observe.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Isolation {
    /// A transaction reads one snapshot, and aborts if a concurrent one wrote a key that it writes. Write skew is possible.
    Snapshot,
    /// A transaction that writes also locks the keys that it read, so it aborts if any of them has changed.
    Serializable,
}

/// The options of a cluster. Its first nodes are the gateways. The rest form Raft groups of equal size: the placement
/// driver (PD), and then the shards.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "TransactionsOptions"))]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Options {
    /// The isolation level of every transaction.
    pub isolation: Isolation,
    /// The number of gateways.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = GATEWAYS_MAX)))]
    pub gateways: u16,
    /// The number of shards.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = SHARDS_MAX)))]
    pub shards: u8,
    /// How many of the shards are not on the ring at first, and so own no slots.
    #[cfg_attr(feature = "schema", schemars(range(max = SHARDS_MAX - 1)))]
    pub spare_shards: u8,
    /// How many of the keys alice, bob, carol, dave, erin, frank, grace and heidi exist at first.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = ACCOUNTS.len())))]
    pub accounts: u8,
    /// The initial value of each account.
    pub balance: u32,
    /// How old a lock must be before another transaction may roll it back, in µs since its prewrite. A client waits that long for
    /// a crashed gateway's lock, so `client.timeout_us` should be longer.
    #[cfg_attr(feature = "schema", schemars(range(min = DURATION_US_MIN, max = DURATION_US_MAX)))]
    pub lock_ttl_us: u64,
    /// How long old versions are kept at least, in µs. A transaction that runs for longer may be aborted, unless
    /// `hold_safe_point` is set.
    #[cfg_attr(feature = "schema", schemars(range(min = DURATION_US_MIN, max = DURATION_US_MAX)))]
    pub gc_lifetime_us: u64,
    /// How long a node waits for the first response of a Raft group before it tries another replica, in µs. It doubles up to
    /// three times.
    #[cfg_attr(feature = "schema", schemars(range(min = DURATION_US_MIN, max = DURATION_US_MAX)))]
    pub rpc_timeout_us: u64,
    /// The number of applied entries between two Raft snapshots.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = SNAPSHOT_ENTRIES_MAX)))]
    pub snapshot_every_entries: u32,
    /// Whether an open transaction holds the safe point of garbage collection below its start timestamp, as in TiDB.
    pub hold_safe_point: bool,
    /// Whether PD waits for a response from a move's destination before it freezes the slots. If false, the slots
    /// stay frozen while the destination is down.
    pub probe_destination: bool,
    /// Rules to break on purpose.
    pub break_rules: BreakRules,
}

impl Default for Options {
    fn default() -> Self {
        Options {
            isolation: Isolation::Snapshot,
            gateways: 2,
            shards: 2,
            spare_shards: 0,
            accounts: 4,
            balance: 100,
            // `defaultLockTTL` in client-go's txnkv/transaction/2pc.go.
            lock_ttl_us: 3_000_000,
            gc_lifetime_us: 5_000_000,
            rpc_timeout_us: 150_000,
            snapshot_every_entries: 200,
            hold_safe_point: true,
            probe_destination: true,
            break_rules: BreakRules::default(),
        }
    }
}

/// A Raft group.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[non_exhaustive]
pub enum GroupId {
    /// The placement driver: the timestamp oracle, the routes, and the driver of moves and garbage collection.
    Pd,
    /// A shard.
    Shard(ShardId),
}

impl Options {
    /// The size of a cluster with this many replicas in each Raft group.
    pub fn nodes(&self, replicas: u16) -> u16 {
        self.gateways.saturating_add(replicas.saturating_mul(self.groups()))
    }

    /// The number of replicas in each Raft group of a cluster of this size.
    pub fn replicas(&self, nodes: u16) -> u16 {
        nodes.saturating_sub(self.gateways) / self.groups()
    }

    /// The numbers of a group's nodes.
    pub fn members(&self, group: GroupId, nodes: u16) -> Range<u16> {
        let position = match group {
            GroupId::Pd => 0,
            GroupId::Shard(shard) => u16::from(shard.0) + 1,
        };
        let first = self.gateways + position * self.replicas(nodes);
        first..first + self.replicas(nodes)
    }

    /// The group that a node belongs to, or `None` for a gateway.
    pub fn group_of(&self, node: NodeId, nodes: u16) -> Option<GroupId> {
        let position = node.0.checked_sub(self.gateways)?.checked_div(self.replicas(nodes))?;
        Some(position.checked_sub(1).map_or(GroupId::Pd, |shard| GroupId::Shard(ShardId(shard as u8))))
    }

    /// All shards.
    pub fn shard_ids(&self) -> impl Iterator<Item = ShardId> + use<> {
        (0..self.shards).map(ShardId)
    }

    /// The keys that exist at first.
    pub fn account_keys(&self) -> impl Iterator<Item = Key> + use<> {
        ACCOUNTS.into_iter().take(self.accounts.into()).filter_map(|name| name.parse().ok())
    }

    /// The routes before any move.
    pub fn initial_routes(&self) -> Routes {
        Routes::on_ring(self.shards.saturating_sub(self.spare_shards))
    }

    fn groups(&self) -> u16 {
        u16::from(self.shards) + 1
    }

    pub(crate) fn errors(&self, nodes: u16) -> Vec<OptionError> {
        let ranges = [
            ("gateways", self.gateways.into(), 1, GATEWAYS_MAX.into()),
            ("shards", self.shards.into(), 1, SHARDS_MAX.into()),
            ("spare_shards", self.spare_shards.into(), 0, self.shards.saturating_sub(1).into()),
            ("accounts", self.accounts.into(), 1, ACCOUNTS.len() as u64),
            ("lock_ttl_us", self.lock_ttl_us, DURATION_US_MIN, DURATION_US_MAX),
            ("gc_lifetime_us", self.gc_lifetime_us, DURATION_US_MIN, DURATION_US_MAX),
            ("rpc_timeout_us", self.rpc_timeout_us, DURATION_US_MIN, DURATION_US_MAX),
            ("snapshot_every_entries", self.snapshot_every_entries.into(), 1, SNAPSHOT_ENTRIES_MAX.into()),
        ];
        let mut errors: Vec<_> = ranges
            .into_iter()
            .filter_map(|(field, value, low, high)| {
                Some(OptionError::new(field, Problem::of_range(value, low, high)?))
            })
            .collect();
        let sizes = || (1..=REPLICAS_MAX).map(|replicas| self.nodes(replicas));
        if errors.is_empty() && !sizes().any(|size| size == nodes) {
            let sizes: Vec<_> = sizes().map(|size| size.to_string()).collect();
            let cause = Problem::custom(
                &format!(
                    "must be one of {}: the gateways, and 1 to {REPLICAS_MAX} replicas each for PD and every shard",
                    sizes.join(", ")
                ),
                &format!(
                    "必须是 {} 之一：网关，加上 PD 和每个分片各 1 到 {REPLICAS_MAX} 个副本",
                    sizes.join("、")
                ),
            );
            errors.push(OptionError::new("nodes", cause));
        }
        errors
    }
}

impl HasRules for Options {
    type Rule = Rule;

    fn is_broken(&self, rule: Rule) -> bool {
        self.break_rules.breaks(rule)
    }
}

rules! {
    /// A read returns the latest committed version although an older transaction has locked the key.
    ignore_locks => IgnoreLocks,
    /// A prewrite succeeds although another transaction has committed the key since its snapshot.
    skip_conflict_check => SkipConflictCheck,
    /// A prewrite replaces the lock of another transaction.
    overwrite_lock => OverwriteLock,
    /// A gateway gets the commit timestamp before it prewrites.
    early_commit_timestamp => EarlyCommitTimestamp,
    /// A gateway commits the secondary keys before the primary.
    commit_secondary_first => CommitSecondaryFirst,
    /// A transaction rolls back an expired lock without checking that lock's primary key.
    roll_back_without_primary => RollBackWithoutPrimary,
    /// A rollback at a primary key that is not locked yet leaves no record, so the late prewrite succeeds.
    omit_rollback_record => OmitRollbackRecord,
    /// The leader of PD counts timestamps only in memory, so the next leader issues them again.
    reuse_timestamps => ReuseTimestamps,
    /// A shard keeps serving a slot after it has handed the slot's data over. A slot is a set of keys that move between shards together.
    serve_moved_slot => ServeMovedSlot,
    /// A slot moves without its locks. A slot is a set of keys that move between shards together.
    move_without_locks => MoveWithoutLocks,
    /// Garbage collection deletes old records before the locks that depend on them are resolved.
    collect_before_resolving => CollectBeforeResolving,
    /// A shard serves reads at or below the safe point, where versions may have been deleted.
    read_below_safe_point => ReadBelowSafePoint,
}

impl BreakRules {
    pub(super) fn broken_set(&self) -> lamplight_protocol::RuleSet {
        self.broken()
    }
}
