//! What an operator configures.

use std::sync::Arc;

use lamplight_protocol::{NodeId, rules};
use serde::{Deserialize, Serialize};

use crate::protocol::{Algorithm, Settings};

/// The longest interval or timeout, in µs: an hour.
pub(super) const DURATION_US_MAX: u64 = 3_600_000_000;
/// The most replicas of a key.
pub const REPLICAS_MAX: u16 = 16;
/// The most keys that a cluster can begin with.
pub const INITIAL_KEYS_MAX: u32 = 10_000;
/// The most virtual nodes per unit of weight in the store.
pub const VIRTUAL_NODES_MAX: u32 = 1_000;
/// How often a coordinator waits for replicas before it gives a request up.
pub(super) const PATIENCE: u8 = 3;
/// The most versions of one key beside each other. A coordinator that knows so many takes no further one which
/// does not replace any.
pub const SIBLINGS_MAX: usize = 32;
/// The greatest bound on the entries of a version vector.
pub(super) const VECTOR_ENTRIES_MAX: u64 = 10_000;
/// The most keys in [`Options::initial_data`]. Each is a part of a run's link.
pub(crate) const INITIAL_DATA_MAX: usize = 200;
/// The longest name of a server or a rack.
pub(crate) const NAME_CHARS_MAX: usize = 64;
/// The most entries of [`Options::tokens`], and of [`Options::key_tokens`].
pub(super) const TOKENS_MAX: usize = 1_000;
/// The range of a 32-bit hash.
pub(super) const TOKEN_RANGE_MAX: u64 = 1 << 32;

/// Options for the Dynamo-style store. All nodes use the same values.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "StoreOptions"))]
#[serde(default, deny_unknown_fields)]
pub struct Options {
    /// The replication factor N: how many nodes store each key (Dynamo §4.3).
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = REPLICAS_MAX)))]
    pub replicas: u16,
    /// The read quorum R: how many responses a read waits for (Dynamo §4.5).
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = REPLICAS_MAX)))]
    pub read_quorum: u16,
    /// The write quorum W: how many nodes must store a write durably before it is acknowledged (Dynamo §4.5).
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = REPLICAS_MAX)))]
    pub write_quorum: u16,
    /// The algorithm that assigns keys to nodes. The store rejects `jump`, `anchor` and `bounded-loads`.
    #[cfg_attr(feature = "schema", schemars(extend("not" = { "enum": ["jump", "anchor", "bounded-loads"] })))]
    pub algorithm: Algorithm,
    /// Virtual nodes per unit of weight (Dynamo §4.2), for `ring` and `multi-probe`. 0 selects the algorithm's
    /// default.
    #[cfg_attr(feature = "schema", schemars(range(max = 1_000)))]
    pub virtual_nodes: u32,
    /// The weight of each node, in order. Nodes beyond the end of the list have weight 1.
    #[cfg_attr(feature = "schema", schemars(length(max = lamplight_protocol::NODES_MAX), inner(range(min = 1, max = crate::protocol::WEIGHT_MAX))))]
    pub weights: Vec<u32>,
    /// How many nodes, counting from n1, start as members. The rest wait for a `join` operation. 0 means all nodes.
    #[cfg_attr(feature = "schema", schemars(range(max = lamplight_protocol::NODES_MAX)))]
    pub initial_members: u16,
    /// How many keys the store starts with. They are named `user:0`, `user:1` and so on.
    #[cfg_attr(feature = "schema", schemars(range(max = 10_000)))]
    pub initial_keys: u32,
    /// Whether fallback nodes replace unreachable replicas, using hinted handoff (Dynamo §4.6).
    pub sloppy_quorum: bool,
    /// The maximum number of keys for which a node holds hints. At the limit, it rejects hinted writes for new
    /// keys. 0 means no limit.
    #[cfg_attr(feature = "schema", schemars(range(max = 1_000_000)))]
    pub hinted_keys_max: u32,
    /// Whether a read updates the replicas that returned stale data (Dynamo §5).
    pub read_repair: bool,
    /// The load factor c = 1 + ε, in thousandths. When a node forwards reads, no replica gets more than c times its weighted
    /// share of the reads in flight, rounded up (Mirrokni, Thorup and Zadimoghaddam, SODA 2018). With 0 there is no bound, and
    /// forwarded reads go to the key's primary.
    #[cfg_attr(feature = "schema", schemars(extend("anyOf" = [{ "const": 0 }, { "minimum": 1_001 }])))]
    #[cfg_attr(feature = "schema", schemars(range(max = 1_000_000)))]
    pub read_load_factor_thousandths: u32,
    /// The mean interval between a node's gossip rounds, in µs (Dynamo §4.8.1).
    #[cfg_attr(feature = "schema", schemars(range(min = 1_000, max = DURATION_US_MAX)))]
    pub gossip_interval_us: u64,
    /// How long a node goes without news of a peer before it suspects that the peer has failed, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = 1_000, max = DURATION_US_MAX)))]
    pub suspect_after_us: u64,
    /// How long a coordinator waits for a replica before it retries, in µs. It gives up after three timeouts.
    #[cfg_attr(feature = "schema", schemars(range(min = 1_000, max = DURATION_US_MAX)))]
    pub replica_timeout_us: u64,
    /// The interval between a node's anti-entropy rounds, which compare Merkle trees, in µs (Dynamo §4.7). 0
    /// disables anti-entropy.
    #[cfg_attr(feature = "schema", schemars(extend("anyOf" = [{ "const": 0 }, { "minimum": 1_000 }])))]
    #[cfg_attr(feature = "schema", schemars(range(max = DURATION_US_MAX)))]
    pub anti_entropy_interval_us: u64,
    /// The interval between attempts to hand off keys that belong on other nodes, in µs (Dynamo §4.6).
    #[cfg_attr(feature = "schema", schemars(range(min = 1_000, max = DURATION_US_MAX)))]
    pub handoff_interval_us: u64,
    /// The maximum number of keys in one handoff or range transfer message.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = 1_024)))]
    pub chunk_keys: u32,
    /// The number of log records that triggers compaction. 0 disables compaction.
    #[cfg_attr(feature = "schema", schemars(range(max = 1_000_000)))]
    pub compact_every_records: u32,
    /// The maximum number of entries in a version vector. A write drops the oldest entries beyond it (Dynamo §4.4).
    /// 0 means no limit.
    #[cfg_attr(feature = "schema", schemars(range(max = 10_000)))]
    pub vector_entries_max: u32,
    /// The minimum time that each replica keeps a tombstone, in µs. 0 keeps tombstones forever.
    ///
    /// After this period, a node waits until no member holds older data for handoff and every replica has confirmed
    /// that it has no older version. It then waits one more period before it deletes the tombstone. No tombstone is
    /// deleted while a member is down. A removed node that returns later with an older version resurrects the key.
    /// This scheme is Lamplight's own design.
    #[cfg_attr(feature = "schema", schemars(extend("anyOf" = [{ "const": 0 }, { "minimum": 1_000 }])))]
    #[cfg_attr(feature = "schema", schemars(range(max = DURATION_US_MAX)))]
    pub tombstone_grace_us: u64,
    /// Protocol rules to break on purpose, to show why each is needed.
    pub break_rules: BreakRules,
    /// The name of each node, in order. The placement algorithm hashes it instead of the address, such as `n1`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub server_names: Vec<Arc<str>>,
    /// The nodes' positions on the ring, as with Cassandra's `initial_token`. The first token is n1's, the second n2's, and so
    /// on. Further tokens are assigned in the same order, starting again at n1. This option overrides `virtual_nodes`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "schema", schemars(length(max = TOKENS_MAX)))]
    pub tokens: Vec<u64>,
    /// Tokens run from 0 to this number minus 1, and a key's hash is scaled to that range. 0 selects the first power of ten
    /// above all of `tokens` and `key_tokens`.
    #[serde(skip_serializing_if = "is_zero")]
    #[cfg_attr(feature = "schema", schemars(range(max = TOKEN_RANGE_MAX)))]
    pub token_range: u64,
    /// Keys that have a given token instead of their hash, to reproduce an example that uses another hash function.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "schema", schemars(length(max = TOKENS_MAX)))]
    pub key_tokens: Vec<KeyToken>,
    /// The rack or zone of each node, in order. A key's replicas are then in distinct racks, if there are enough racks.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub racks: Vec<Arc<str>>,
    /// Nodes that wait for a `join` operation, although `initial_members` includes them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub spares: Vec<NodeId>,
    /// Keys that the store starts with, in addition to `initial_keys`, such as `[{"key": "a", "value": "1"}]`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "schema", schemars(length(max = INITIAL_DATA_MAX)))]
    pub initial_data: Vec<KeyValue>,
    /// Whether clients send requests only to the ring's current members, like a client that polls the membership (Dynamo §6.4).
    /// Otherwise they also ask nodes outside the ring, which forward the requests.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub clients_ask_members: bool,
}

/// A key with its value.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub struct KeyValue {
    /// The key.
    pub key: Arc<str>,
    /// Its value.
    pub value: Arc<str>,
}

/// A key with a given position on the ring.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub struct KeyToken {
    /// The key.
    pub key: Arc<str>,
    /// Its token.
    pub token: u64,
}

fn is_zero(number: &u64) -> bool {
    *number == 0
}

rules! {
    /// The preference list does not skip virtual nodes of the same physical node, so its first two entries are one
    /// node (violates Dynamo §4.3).
    two_replicas_on_one_node => TwoReplicasOnOneNode,
    /// Hinted writes are acknowledged but kept only in memory (violates Dynamo §4.6).
    hints_dropped_at_a_crash => HintsDroppedAtACrash,
    /// A joining node takes over its ranges immediately, and the previous replicas delete the keys as soon as they
    /// send them.
    range_handed_over_before_it_arrived => RangeHandedOverBeforeItArrived,
    /// A replica acknowledges a write before it is durable.
    acknowledged_before_durable => AcknowledgedBeforeDurable,
    /// A coordinator replicates a new version before its own copy is durable, so a crash can erase a version that
    /// other nodes have.
    told_before_own_disk => ToldBeforeOwnDisk,
    /// A write is acknowledged as soon as W − 1 nodes have stored it (violates Dynamo §4.5).
    acknowledged_by_too_few => AcknowledgedByTooFew,
    /// A read returns after only R − 1 responses (violates Dynamo §4.5).
    read_of_too_few => ReadOfTooFew,
    /// A duplicate response counts twice toward a quorum (violates Dynamo §4.5).
    same_replica_counted_twice => SameReplicaCountedTwice,
    /// A late response to an update's read counts as an acknowledgment of its write.
    late_read_counted_as_write => LateReadCountedAsWrite,
    /// Read repair overwrites a replica's versions, even newer ones, instead of merging (violates Dynamo §5).
    repair_overwrites => RepairOverwrites,
    /// Only the last of several siblings is kept (violates Dynamo §4.4).
    siblings_dropped => SiblingsDropped,
    /// A write supersedes every version on its coordinator, including those that the client has not read (violates
    /// Dynamo §4.4).
    context_covers_unread => ContextCoversUnread,
    /// A handoff counts as acknowledged as soon as it is sent (violates Dynamo §4.6).
    forgotten_when_sent => ForgottenWhenSent,
    /// A handoff acknowledgment also counts for versions that arrived after the handoff was sent.
    old_confirmation_counts => OldConfirmationCounts,
    /// A node answers a handoff offer by claiming versions that are not yet durable.
    offer_answered_from_memory => OfferAnsweredFromMemory,
    /// A node acknowledges a handoff before the keys are durable.
    handover_confirmed_before_durable => HandoverConfirmedBeforeDurable,
    /// An older membership entry replaces a newer one (violates Dynamo §4.8.1).
    older_ring_accepted => OlderRingAccepted,
    /// A restarted node reuses its version counters, so two versions get the same identifier (dot).
    starts_not_counted => StartsNotCounted,
    /// Anti-entropy deletes keys that the other replica lacks (violates Dynamo §4.7).
    comparing_deletes => ComparingDeletes,
    /// A tombstone is deleted before all replicas have acknowledged it, so the deleted key can reappear.
    tombstone_dropped_too_early => TombstoneDroppedTooEarly,
    /// A node leaves before its handoff is acknowledged, or before W members know that it is leaving.
    left_before_handover => LeftBeforeHandover,
    /// A node that lost its disk carries on as if it still had all its keys.
    lost_disk_not_told => LostDiskNotTold,
    /// A joining node takes over its ranges before enough members have sent their keys or learned of the join.
    ranges_taken_too_early => RangesTakenTooEarly,
    /// A member serves a key transfer although the requester's ring is outdated. The requester then lacks some keys that it owns.
    range_of_an_older_ring => RangeOfAnOlderRing,
    /// A write does not wait for joining replicas, so a new replica can lack an acknowledged write.
    joining_owner_missed => JoiningOwnerMissed,
    /// A node counts toward a quorum although it is no longer a replica for the key, uses a different ring version,
    /// or has not caught up.
    former_owner_counts => FormerOwnerCounts,
    /// A duplicate update is executed again and overwrites later writes.
    update_repeated => UpdateRepeated,
    /// A replica sends an expired tombstone back to replicas that have already deleted it.
    old_tombstone_brought_back => OldTombstoneBroughtBack,
    /// A node serves reads while it is still refilling a lost disk.
    refilling_answers_reads => RefillingAnswersReads,
    /// A replica answers a read with versions that are not yet durable on its disk.
    read_from_memory => ReadFromMemory,
    /// A restarted process assumes that the log it reads is durable, although the previous process may have been
    /// killed before fsync.
    read_at_start_counts_as_durable => ReadAtStartCountsAsDurable,
}

impl Default for Options {
    fn default() -> Self {
        Options {
            replicas: 3,
            read_quorum: 2,
            write_quorum: 2,
            algorithm: Algorithm::Ring,
            virtual_nodes: 16,
            weights: Vec::new(),
            initial_members: 0,
            initial_keys: 0,
            sloppy_quorum: true,
            hinted_keys_max: 10_000,
            read_repair: true,
            read_load_factor_thousandths: 0,
            gossip_interval_us: 100_000,
            suspect_after_us: 600_000,
            replica_timeout_us: 50_000,
            anti_entropy_interval_us: 400_000,
            handoff_interval_us: 60_000,
            chunk_keys: 16,
            compact_every_records: 2_000,
            vector_entries_max: 10,
            tombstone_grace_us: 60_000_000,
            break_rules: BreakRules::default(),
            server_names: Vec::new(),
            tokens: Vec::new(),
            token_range: 0,
            key_tokens: Vec::new(),
            racks: Vec::new(),
            spares: Vec::new(),
            initial_data: Vec::new(),
            clients_ask_members: false,
        }
    }
}

impl Options {
    #[cfg(feature = "scene")]
    pub(crate) fn broken_rules(&self) -> lamplight_protocol::RuleSet {
        self.break_rules.broken()
    }

    /// The settings of the placement.
    pub fn settings(&self) -> Settings {
        let virtual_nodes = Some(self.virtual_nodes).filter(|number| *number > 0 && self.has_virtual_nodes());
        // A prime that is large enough for the most nodes and small enough to be built at every change.
        Settings { virtual_nodes, maglev_table_size: 2_039, ..Settings::default() }
    }

    fn has_virtual_nodes(&self) -> bool {
        matches!(self.algorithm, Algorithm::Ring | Algorithm::MultiProbe)
    }

    /// The weight of a node.
    pub fn weight(&self, node: NodeId) -> u32 {
        self.weights.get(node.index()).copied().unwrap_or(1)
    }

    /// How long a coordinator tries before it tells the client that too few replicas answer, in µs.
    pub fn gives_up_after_us(&self) -> u64 {
        self.replica_timeout_us.saturating_mul(PATIENCE.into())
    }

    /// Whether every read quorum intersects every write quorum: both are strict, and R + W > N.
    pub(crate) fn quorums_intersect(&self) -> bool {
        !self.sloppy_quorum && self.read_quorum.saturating_add(self.write_quorum) > self.replicas
    }

    /// Whether nodes keep quorums intersecting across membership changes; see [`super::fence`].
    pub(super) fn fences_quorums(&self) -> bool {
        self.quorums_intersect() && !self.break_rules.former_owner_counts
    }

    /// Whether a node may leave if so many members remain. Every key must still have all its copies.
    pub(crate) fn allows_leave(&self, remaining: usize) -> bool {
        remaining >= self.replicas.into()
    }

    /// Whether a node is a member at the start.
    pub fn is_initial_member(&self, node: NodeId) -> bool {
        (self.initial_members == 0 || node.0 < self.initial_members) && !self.spares.contains(&node)
    }
}
