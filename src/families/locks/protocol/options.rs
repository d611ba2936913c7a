//! Options, the roles that they assign to nodes, and the rules that can be broken.

use std::ops::Range;

use lamplight_protocol::{NodeId, OptionError, Problem, rules};
use serde::{Deserialize, Serialize};

pub(crate) const WORKERS_MAX: u16 = 16;
const SERVERS_MAX: u16 = 9;
const TTL_US_MIN: u64 = 50_000;
const DURATION_US_MIN: u64 = 1_000;
const DURATION_US_MAX: u64 = 60_000_000;

/// The lock service.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "LockService"))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Service {
    /// One Redis primary. The other lock servers are asynchronous replicas.
    Redis,
    /// Independent Redis servers, of which a worker must lock a majority.
    Redlock,
    /// Leases and a queue of keys, replicated with Raft as in etcd.
    Etcd,
    /// Ephemeral sequential znodes, replicated with Zab.
    Zookeeper,
}

/// When Redis makes a write durable.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "RedisPersistence"))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Persistence {
    /// Never: keys exist only in memory.
    Off,
    /// It replies at once, and syncs the append-only file within a second.
    Everysec,
    /// It syncs the append-only file before it replies.
    Always,
}

/// The options of a cluster. Its first nodes are the workers, the next is the storage node, and the rest are lock servers.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "LocksOptions"))]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Options {
    /// The lock service.
    pub service: Service,
    /// The number of workers.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = WORKERS_MAX)))]
    pub workers: u16,
    /// Whether locks come with fencing tokens, which the storage node checks.
    pub fencing: bool,
    /// The time to live of a lock, lease or session, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = TTL_US_MIN, max = DURATION_US_MAX)))]
    pub ttl_us: u64,
    /// How long a worker computes between its read and its write, in µs. With Redis or Redlock, this time plus two round trips
    /// must be less than 90% of `ttl_us`.
    #[cfg_attr(feature = "schema", schemars(range(min = DURATION_US_MIN, max = DURATION_US_MAX)))]
    pub work_us: u64,
    /// How long a worker waits for a response, in µs. This is also the average delay before it tries to lock again.
    #[cfg_attr(feature = "schema", schemars(range(min = DURATION_US_MIN, max = DURATION_US_MAX)))]
    pub retry_us: u64,
    /// When Redis makes a write durable.
    pub persistence: Persistence,
    /// Whether a waiter watches the whole queue instead of its predecessor, so that every release wakes it.
    pub watch_all: bool,
    /// Whether the `zookeeper` service runs Zab with its defaults, which follow ZooKeeper. If false, Zab's
    /// `snap_across_epochs`, `join_by_quorum`, `fail_queued_requests` and `separate_committed_log` are off.
    pub zab_defaults: bool,
    /// Rules to break on purpose.
    pub break_rules: BreakRules,
}

impl Default for Options {
    fn default() -> Self {
        Options {
            service: Service::Redis,
            workers: 2,
            fencing: true,
            ttl_us: 300_000,
            work_us: 40_000,
            retry_us: 60_000,
            persistence: Persistence::Everysec,
            watch_all: false,
            zab_defaults: true,
            break_rules: BreakRules::default(),
        }
    }
}

impl Options {
    /// Whether this node is a worker.
    pub fn is_worker(&self, node: NodeId) -> bool {
        node.0 < self.workers
    }

    /// The node that stores the counter.
    pub fn storage(&self) -> NodeId {
        NodeId(self.workers)
    }

    /// The numbers of the lock servers in a cluster of this size.
    pub fn servers(&self, nodes: u16) -> Range<u16> {
        self.workers.saturating_add(1)..nodes
    }

    /// How long a worker relies on a lock after requesting or renewing it. The last tenth of the TTL allows for clock
    /// drift and for a write that is still in flight.
    pub fn validity_us(&self) -> u64 {
        self.ttl_us - self.ttl_us / 10
    }

    pub(crate) fn uses_redis(&self) -> bool {
        matches!(self.service, Service::Redis | Service::Redlock)
    }

    pub(crate) fn errors(&self, nodes: u16) -> Vec<OptionError> {
        let ranges = [
            ("workers", u64::from(self.workers), 1, u64::from(WORKERS_MAX)),
            ("ttl_us", self.ttl_us, TTL_US_MIN, DURATION_US_MAX),
            ("work_us", self.work_us, DURATION_US_MIN, DURATION_US_MAX),
            ("retry_us", self.retry_us, DURATION_US_MIN, DURATION_US_MAX),
        ];
        let mut invalid = Vec::new();
        for (field, value, low, high) in ranges {
            invalid
                .extend(Problem::of_range(value, low, high).map(|problem| OptionError::new(field, problem)));
        }
        if !invalid.is_empty() {
            return invalid;
        }
        let (low, high) = (self.workers + 2, self.workers + 1 + SERVERS_MAX);
        if !(low..=high).contains(&nodes) {
            let problem = Problem::custom(
                &format!("must be from {low} to {high}: the workers, a storage node and 1 to 9 lock servers"),
                &format!("必须在 {low} 到 {high} 之间：工作节点、一个存储节点和 1 到 9 个锁服务器"),
            );
            invalid.push(OptionError::new("nodes", problem));
        }
        if self.uses_redis() && self.work_us >= self.validity_us() {
            let problem = Problem::custom(
                "must be less than 90% of ttl_us: workers do not extend a Redis lock",
                "必须小于 ttl_us 的 90%：工作节点不会为 Redis 锁续期",
            );
            invalid.push(OptionError::new("work_us", problem));
        }
        invalid
    }
}

rules! {
    /// A worker releases the lock before it starts to work, as code does that returns from inside a `with lock:` block.
    release_before_work => ReleaseBeforeWork,
    /// A worker checks the Redis key with GET, and then sets it with a separate command.
    check_then_set => CheckThenSet,
    /// A worker sets the Redis key without NX, so the command succeeds even if the key exists.
    set_without_nx => SetWithoutNx,
    /// A worker sets the Redis key without an expiry time.
    set_without_expiry => SetWithoutExpiry,
    /// A worker releases a Redis lock with a plain DEL, even if another worker owns it.
    delete_without_compare => DeleteWithoutCompare,
    /// A worker keeps using a lock after its validity time has passed.
    ignore_validity => IgnoreValidity,
    /// A Redlock server that may have lost keys serves requests immediately after a restart.
    restart_without_delay => RestartWithoutDelay,
    /// The storage node accepts every fencing token.
    ignore_tokens => IgnoreTokens,
    /// The storage node checks and records fencing tokens on writes, but not on reads.
    fence_writes_only => FenceWritesOnly,
    /// The storage node lets a second owner reuse the highest token that it has seen.
    accept_reused_token => AcceptReusedToken,
    /// The storage node replies before its state is durable.
    acknowledge_before_sync => AcknowledgeBeforeSync,
}
