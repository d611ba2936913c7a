//! The configuration of an ensemble, and the rules that can be broken.

use std::sync::Arc;

use lamplight_protocol::{NodeId, OptionError, Problem, rules};
use serde::{Deserialize, Serialize};

use super::{Change, Txn, Zxid};

const SERVERS_MAX: u16 = 99;
const TICK_US_MIN: u64 = 1_000;
const TICK_US_MAX: u64 = 10_000_000;
const LIMIT_MIN: u32 = 2;
const LIMIT_MAX: u32 = 1_000;
const SESSION_US_MIN: u64 = 4 * TICK_US_MIN;
const SESSION_US_MAX: u64 = 600_000_000;
const TXNS_MAX: u32 = 10_000;
/// One initial transaction for each letter.
const INITIAL_LOG_MAX: u32 = 26;

/// The options of a ZooKeeper ensemble and its clients.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "ZabOptions"))]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Options {
    /// The number of servers, which are the first nodes. The others are applications that hold sessions. It is less than `nodes`.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = SERVERS_MAX)))]
    pub servers: u16,
    /// The interval between the leader's pings, in µs (tickTime).
    #[cfg_attr(feature = "schema", schemars(range(min = TICK_US_MIN, max = TICK_US_MAX)))]
    pub tick_us: u64,
    /// How many ticks discovery and synchronization may take (initLimit).
    #[cfg_attr(feature = "schema", schemars(range(min = LIMIT_MIN, max = LIMIT_MAX)))]
    pub init_limit: u32,
    /// How many ticks of silence end the connection between a leader and a follower (syncLimit). It also limits how long
    /// a follower may take to acknowledge a proposal.
    #[cfg_attr(feature = "schema", schemars(range(min = LIMIT_MIN, max = LIMIT_MAX)))]
    pub sync_limit: u32,
    /// How long a session may be silent before the leader expires it, in µs. It must be at least four ticks, and is rounded up
    /// to whole ticks.
    #[cfg_attr(feature = "schema", schemars(range(min = SESSION_US_MIN, max = SESSION_US_MAX)))]
    pub session_timeout_us: u64,
    /// How many committed transactions a server keeps for DIFF. A follower that is further behind gets a snapshot.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = TXNS_MAX)))]
    pub committed_log: u32,
    /// After how many committed transactions a server compacts its disk into a snapshot.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = TXNS_MAX)))]
    pub snapshot_every: u32,
    /// How many transactions of epoch 1 each server has logged at the start, at most 26. They create `/a`, `/b` and
    /// so on. If the list is empty, the ensemble is new. A transaction that a quorum has logged counts as committed.
    #[cfg_attr(feature = "schema", schemars(length(max = SERVERS_MAX), inner(range(max = INITIAL_LOG_MAX))))]
    pub initial_logs: Vec<u32>,
    /// Whether the leader sends SNAP where TRUNC would cross an epoch boundary, as ZooKeeper does.
    pub snap_across_epochs: bool,
    /// Whether a server joins an established leader only if a quorum of other servers names it, as in ZooKeeper.
    /// If false, the joining server counts itself toward that quorum.
    pub join_by_quorum: bool,
    /// Whether every failed connection attempt fails the queued requests with ConnectionLoss, as in ZooKeeper.
    /// If false, a request fails only after it has waited as long as the session timeout.
    pub fail_queued_requests: bool,
    /// Whether a server adds each transaction that it applies to a separate list in memory, and makes DIFF from that list,
    /// like ZooKeeper's committedLog. Otherwise it makes DIFF from its transaction log.
    pub separate_committed_log: bool,
    /// Rules to break on purpose.
    pub break_rules: BreakRules,
}

impl Default for Options {
    fn default() -> Self {
        Options {
            servers: 3,
            tick_us: 50_000,
            init_limit: 10,
            sync_limit: 5,
            session_timeout_us: 1_500_000,
            committed_log: 32,
            snapshot_every: 64,
            initial_logs: Vec::new(),
            snap_across_epochs: true,
            join_by_quorum: true,
            fail_queued_requests: true,
            separate_committed_log: true,
            break_rules: BreakRules::default(),
        }
    }
}

rules! {
    /// A follower acknowledges a proposal before it is durable.
    ack_before_fsync => AckBeforeFsync,
    /// A follower acknowledges NEWLEADER before the leader's history is durable (ZOOKEEPER-3911, ZOOKEEPER-4646).
    ack_newleader_before_fsync => AckNewleaderBeforeFsync,
    /// A follower persists currentEpoch before the leader's history (ZOOKEEPER-4643).
    epoch_before_history => EpochBeforeHistory,
    /// The leader sends DIFF instead of TRUNC to a follower whose log diverges but is not ahead (ZOOKEEPER-1154).
    skip_truncation => SkipTruncation,
    /// Transactions received during synchronization are missing from the log that DIFF is made of (ZOOKEEPER-4925).
    hole_in_committed_log => HoleInCommittedLog,
    /// The leader sends proposals only to followers that have acknowledged NEWLEADER.
    propose_only_to_synced => ProposeOnlyToSynced,
    /// Election and discovery ignore the servers' histories, so the highest server ID wins.
    elect_by_id => ElectById,
    /// The leader answers sync without asking a quorum, as ZooKeeper does (ZOOKEEPER-1675).
    sync_without_quorum => SyncWithoutQuorum,
    /// A server accepts a client that has seen a later zxid or epoch than its own.
    connect_without_zxid_check => ConnectWithoutZxidCheck,
    /// A server restores a reconnecting client's watches without firing those that missed a change.
    skip_missed_watches => SkipMissedWatches,
    /// A restarted server ignores the acceptedEpoch on its disk, and uses its currentEpoch instead.
    forget_accepted_epoch => ForgetAcceptedEpoch,
}

impl Options {
    pub(crate) fn errors(&self, nodes: u16) -> Vec<OptionError> {
        let mut invalid = Vec::new();
        let longest_log = self.initial_logs.iter().copied().max().unwrap_or(0);
        let ranges: [(&str, u64, u64, u64); 8] = [
            ("servers", self.servers.into(), 1, SERVERS_MAX.into()),
            ("tick_us", self.tick_us, TICK_US_MIN, TICK_US_MAX),
            ("init_limit", self.init_limit.into(), LIMIT_MIN.into(), LIMIT_MAX.into()),
            ("sync_limit", self.sync_limit.into(), LIMIT_MIN.into(), LIMIT_MAX.into()),
            ("session_timeout_us", self.session_timeout_us, SESSION_US_MIN, SESSION_US_MAX),
            ("committed_log", self.committed_log.into(), 1, TXNS_MAX.into()),
            ("snapshot_every", self.snapshot_every.into(), 1, TXNS_MAX.into()),
            ("initial_logs", longest_log.into(), 0, INITIAL_LOG_MAX.into()),
        ];
        for (field, value, low, high) in ranges {
            invalid
                .extend(Problem::of_range(value, low, high).map(|problem| OptionError::new(field, problem)));
        }
        let mut require = |holds: bool, field: &str, english: &str, chinese: &str| {
            if !holds && invalid.iter().all(|known| known.field != field) {
                invalid.push(OptionError::new(field, Problem::custom(english, chinese)));
            }
        };
        require(
            self.servers < nodes,
            "servers",
            "must be less than nodes: at least one node must be an application that holds a session",
            "必须小于节点数：至少要有一个节点作为持有会话的应用",
        );
        require(
            self.session_timeout_us / 4 >= self.tick_us,
            "session_timeout_us",
            "must be at least four times tick_us, or sessions expire between pings",
            "至少为 tick_us 的四倍，否则会话会在两次 PING 之间过期",
        );
        require(
            self.initial_logs.is_empty() || self.initial_logs.len() == usize::from(self.servers),
            "initial_logs",
            "must be empty or have one entry for each server",
            "必须为空，或为每台服务器各给出一项",
        );
        invalid
    }

    /// The size of a quorum: a majority of the servers.
    pub fn quorum(&self) -> usize {
        usize::from(self.servers / 2 + 1)
    }

    /// Whether a node is a server.
    pub fn is_server(&self, node: NodeId) -> bool {
        node.0 < self.servers
    }

    pub(super) fn ticks_us(&self, ticks: u32) -> u64 {
        self.tick_us.saturating_mul(ticks.into())
    }

    /// The first transactions of epoch 1; see [`Options::initial_logs`].
    pub(crate) fn initial_txns(count: u32) -> impl Iterator<Item = Arc<Txn>> {
        (1..=count).zip('a'..='z').map(|(counter, name)| {
            let change = Change::Create { path: format!("/{name}").into(), data: "".into(), owner: None };
            Arc::new(Txn { zxid: Zxid { epoch: 1, counter }, connection: None, change })
        })
    }
}
