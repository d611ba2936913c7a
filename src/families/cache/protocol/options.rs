//! Options, the roles and the guarantee that follow from them, and the rules that can be broken.

use std::ops::Range;

use lamplight_protocol::load::Distribution;
use lamplight_protocol::{NodeId, OptionError, Problem, rules};
use serde::{Deserialize, Serialize};

const APPS_MAX: u16 = 8;
const CACHES_MAX: u16 = 16;
pub(crate) const KEYS_MAX: u16 = 200;
pub(crate) const RATE_MAX: u16 = 500;
const CAPACITY_MAX: u16 = 256;
const JITTER_PERCENT_MAX: u16 = 90;
const SLOTS_MAX: u16 = 16;
const QUEUE_MAX: u16 = 1_000;
const DURATION_US_MIN: u64 = 1_000;
pub(crate) const DURATION_US_MAX: u64 = 60_000_000;

/// Who talks to the database, and when.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "CacheMode"))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Mode {
    /// The application server queries the database on a miss, and fills the cache.
    CacheAside,
    /// The cache node loads rows itself, and acknowledges a write after the database has committed it.
    WriteThrough,
    /// The cache node loads rows itself, acknowledges a write from memory, and flushes it later.
    WriteBehind,
}

/// How cache-aside removes an entry when its row changes.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "CacheInvalidation"))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Invalidation {
    /// The entry stays until it expires or is evicted.
    Never,
    /// The writer deletes the entry, and then writes the row.
    DeleteBefore,
    /// The writer writes the row, and then deletes the entry.
    DeleteAfter,
    /// The database sends the keys in its commit log to every cache node.
    CommitLog,
}

/// How keys are assigned to cache nodes.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "CachePlacement"))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Placement {
    /// Consistent hashing.
    Ring,
    /// The hash modulo the number of nodes.
    Modulo,
}

/// Which writes a read must see. With every guarantee, no entry is served after its TTL.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub enum Guarantee {
    /// None: only the TTL limits how long a stale entry stays.
    Expiry,
    /// Those whose invalidation every cache node had acknowledged when the read began.
    ReadAfterInvalidation,
    /// Those that were acknowledged when the read began.
    ReadAfterWrite,
    /// The same, except for writes that were not committed when their cache node crashed.
    ReadAfterWriteUnlessLost,
}

/// The options of a cluster. Its first nodes are the application servers, the last is the database, and the rest are cache nodes.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "CacheOptions"))]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Options {
    /// The caching pattern.
    pub mode: Mode,
    /// How cache-aside removes an entry when its row changes.
    pub invalidation: Invalidation,
    /// Whether cache-aside needs a lease to fill an entry.
    pub leases: bool,
    /// Whether concurrent misses of a key at one application server share a query. Applies to cache-aside without leases.
    pub single_flight: bool,
    /// Whether the absence of a row is cached.
    pub negative_caching: bool,
    /// How keys are assigned to cache nodes.
    pub placement: Placement,
    /// The number of application servers.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = APPS_MAX)))]
    pub apps: u16,
    /// The number of entries in a cache node. With write-behind, this is also the maximum number of dirty rows that the node
    /// buffers. Eviction is LRU.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = CAPACITY_MAX)))]
    pub capacity: u16,
    /// The time to live of an entry, in µs. With 0, entries do not expire.
    #[cfg_attr(feature = "schema", schemars(range(min = 0, max = DURATION_US_MAX)))]
    pub ttl_us: u64,
    /// Each TTL is shortened at random by up to this percentage.
    #[cfg_attr(feature = "schema", schemars(range(min = 0, max = JITTER_PERCENT_MAX)))]
    pub ttl_jitter_percent: u16,
    /// The interval between the flushes of write-behind, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = DURATION_US_MIN, max = DURATION_US_MAX)))]
    pub flush_us: u64,
    /// How long cache-aside routes around a cache node after two consecutive timeouts or refused connections, in µs. With 0, it
    /// never does.
    #[cfg_attr(feature = "schema", schemars(range(min = 0, max = DURATION_US_MAX)))]
    pub eject_us: u64,
    /// The timeout of a database query, and the lifetime of a lease, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = DURATION_US_MIN, max = DURATION_US_MAX)))]
    pub timeout_us: u64,
    /// The timeout of a cache request, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = DURATION_US_MIN, max = DURATION_US_MAX)))]
    pub cache_timeout_us: u64,
    /// The number of rows that the database starts with: k1, k2 and so on.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = KEYS_MAX)))]
    pub keys: u16,
    /// Whether the keys of arrivals follow Zipf's law instead of being uniform: key k is drawn in proportion to 1 / k.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub zipf_keys: bool,
    /// Open-loop arrivals per second at each application server. Requests that arrive while the server is down or paused
    /// count as failures.
    #[cfg_attr(feature = "schema", schemars(range(min = 0, max = RATE_MAX)))]
    pub rate: u16,
    /// The percentage of arrivals that are writes. They write the value 0.
    #[cfg_attr(feature = "schema", schemars(range(min = 0, max = 100)))]
    pub write_percent: u16,
    /// The percentage of arriving reads that ask for k201 to k204, which have no row at the start.
    #[cfg_attr(feature = "schema", schemars(range(min = 0, max = 100)))]
    pub missing_percent: u16,
    /// The number of queries that the database serves at once.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = SLOTS_MAX)))]
    pub slots: u16,
    /// The number of queries that may wait at the database.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = QUEUE_MAX)))]
    pub queue_capacity: u16,
    /// The mean service time of a database read, in µs. A write takes twice as long.
    #[cfg_attr(feature = "schema", schemars(range(min = DURATION_US_MIN, max = DURATION_US_MAX)))]
    pub query_us: u64,
    /// The distribution of the database's service times. `log_normal` has σ = 1.
    #[serde(skip_serializing_if = "is_constant")]
    #[cfg_attr(feature = "schema", schemars(extend("default" = Options::default().service)))]
    pub service: Distribution,
    /// Rules to break on purpose.
    pub break_rules: BreakRules,
}

fn is_constant(distribution: &Distribution) -> bool {
    *distribution == Distribution::Constant
}

impl Default for Options {
    fn default() -> Self {
        Options {
            mode: Mode::CacheAside,
            invalidation: Invalidation::DeleteAfter,
            leases: true,
            single_flight: false,
            negative_caching: false,
            placement: Placement::Ring,
            apps: 2,
            capacity: 64,
            ttl_us: 5_000_000,
            ttl_jitter_percent: 0,
            flush_us: 500_000,
            eject_us: 0,
            timeout_us: 1_500_000,
            cache_timeout_us: 100_000,
            keys: 8,
            zipf_keys: false,
            rate: 10,
            write_percent: 5,
            missing_percent: 0,
            slots: 2,
            queue_capacity: 12,
            query_us: 50_000,
            service: Distribution::Constant,
            break_rules: BreakRules::default(),
        }
    }
}

/// The database of a cluster of this size.
pub(crate) fn database(nodes: u16) -> NodeId {
    NodeId(nodes.saturating_sub(1))
}

impl Options {
    /// The numbers of the cache nodes in a cluster of this size.
    pub fn caches(&self, nodes: u16) -> Range<u16> {
        self.apps..database(nodes).0
    }

    /// What these options guarantee under every fault.
    pub fn guarantee(&self) -> Guarantee {
        match (self.mode, self.invalidation) {
            (Mode::WriteThrough, _) => Guarantee::ReadAfterWrite,
            (Mode::WriteBehind, _) => Guarantee::ReadAfterWriteUnlessLost,
            (_, Invalidation::CommitLog) if self.leases => Guarantee::ReadAfterInvalidation,
            // After an ejection, the writer and a reader can disagree about the owner of a key.
            (_, Invalidation::DeleteAfter) if self.leases && self.eject_us == 0 => Guarantee::ReadAfterWrite,
            _ => Guarantee::Expiry,
        }
    }

    pub(crate) fn invalidates(&self, how: Invalidation) -> bool {
        self.mode == Mode::CacheAside && self.invalidation == how
    }

    pub(crate) fn errors(&self, nodes: u16) -> Vec<OptionError> {
        let count = |field, value: u16, low, high: u16| (field, u64::from(value), low, u64::from(high));
        let ranges = [
            count("apps", self.apps, 1, APPS_MAX),
            count("capacity", self.capacity, 1, CAPACITY_MAX),
            ("ttl_us", self.ttl_us, 0, DURATION_US_MAX),
            count("ttl_jitter_percent", self.ttl_jitter_percent, 0, JITTER_PERCENT_MAX),
            ("flush_us", self.flush_us, DURATION_US_MIN, DURATION_US_MAX),
            ("eject_us", self.eject_us, 0, DURATION_US_MAX),
            ("timeout_us", self.timeout_us, DURATION_US_MIN, DURATION_US_MAX),
            ("cache_timeout_us", self.cache_timeout_us, DURATION_US_MIN, DURATION_US_MAX),
            count("keys", self.keys, 1, KEYS_MAX),
            count("rate", self.rate, 0, RATE_MAX),
            count("write_percent", self.write_percent, 0, 100),
            count("missing_percent", self.missing_percent, 0, 100),
            count("slots", self.slots, 1, SLOTS_MAX),
            count("queue_capacity", self.queue_capacity, 1, QUEUE_MAX),
            ("query_us", self.query_us, DURATION_US_MIN, DURATION_US_MAX),
        ];
        let mut invalid = Vec::new();
        for (field, value, low, high) in ranges {
            invalid
                .extend(Problem::of_range(value, low, high).map(|problem| OptionError::new(field, problem)));
        }
        if !invalid.is_empty() {
            return invalid;
        }
        let (low, high) = (self.apps + 2, self.apps + 1 + CACHES_MAX);
        if !(low..=high).contains(&nodes) {
            let problem = Problem::custom(
                &format!(
                    "must be from {low} to {high}: the application servers, 1 to 16 cache nodes and a database"
                ),
                &format!("必须在 {low} 到 {high} 之间：应用服务器、1 到 16 个缓存节点和一个数据库"),
            );
            invalid.push(OptionError::new("nodes", problem));
        }
        if self.eject_us > 0 && self.mode != Mode::CacheAside {
            let problem = Problem::custom(
                "must be 0 unless mode is cache_aside: the other modes need one fixed owner per key",
                "mode 不是 cache_aside 时必须为 0：其他模式要求每个键固定属于一个节点",
            );
            invalid.push(OptionError::new("eject_us", problem));
        }
        invalid
    }
}

rules! {
    /// A cache node stores a value without checking its lease token.
    ignore_lease_token => IgnoreLeaseToken,
    /// A delete removes a value, but leaves an outstanding lease valid.
    delete_keeps_lease => DeleteKeepsLease,
    /// An application server fills the cache without a lease after its get has timed out or was refused.
    fill_without_lease => FillWithoutLease,
    /// An application server acknowledges a write without waiting for the response to its delete.
    acknowledge_before_delete => AcknowledgeBeforeDelete,
    /// Every hit restarts the TTL, so a popular entry never expires.
    hit_renews_ttl => HitRenewsTtl,
    /// With write-through, an application server writes to the database directly when the cache node times out or refuses the connection.
    write_around_cache => WriteAroundCache,
    /// With write-behind, an application server reads the database directly when the cache node times out or refuses the connection.
    read_around_cache => ReadAroundCache,
    /// With write-behind, a cache node marks a row clean when it sends the flush.
    clean_before_commit => CleanBeforeCommit,
    /// After a restart, the database skips the invalidations that were not acknowledged.
    skip_log_after_restart => SkipLogAfterRestart,
    /// The database commits a write before it is durable.
    commit_before_sync => CommitBeforeSync,
}
