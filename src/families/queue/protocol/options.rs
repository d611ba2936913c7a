//! Options, the roles that they assign to nodes, and the rules that can be broken.

use std::ops::Range;

use lamplight_protocol::{NodeId, OptionError, Problem, rules};
use serde::{Deserialize, Serialize};

use super::Assignor;

const BROKERS_MAX: u16 = 7;
const PRODUCERS_MAX: u16 = 3;
const CONSUMERS_MAX: u16 = 4;
const CONTROLLERS_MAX: u16 = 5;
pub(super) const PARTITIONS_MAX: u8 = 4;
/// A leader recognizes this many of a producer's latest records, so no more may be in flight.
pub(crate) const IN_FLIGHT_MAX: u8 = 5;
const DURATION_US_MIN: u64 = 1_000;
const DURATION_US_MAX: u64 = 60_000_000;

/// What a producer waits for before it considers a record sent.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "QueueAcks"))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Acks {
    /// Nothing, and it never retries (`acks=0`).
    Zero,
    /// The leader has appended the record (`acks=1`).
    One,
    /// Every in-sync replica has the record (`acks=all`).
    All,
}

/// When a consumer commits the offset of a batch.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "QueueDelivery"))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Delivery {
    /// Before it processes the batch. A crash can skip records.
    AtMostOnce,
    /// After it has processed the batch. A crash can repeat records.
    AtLeastOnce,
}

/// Where a consumer starts if its group has no committed offset (Kafka's `auto.offset.reset`).
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "QueueOffsetReset"))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum OffsetReset {
    /// At the start of the log.
    Earliest,
    /// At the leader's high watermark. The group never processes earlier records.
    Latest,
    /// Kafka's `none`: a consumer that has no offset, or detects a truncation, stops until the operation `seek`.
    Manual,
}

/// The options of a cluster. Its nodes are the brokers, then the producers, then the consumers. The rest are controllers.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "QueueOptions"))]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Options {
    /// The number of brokers.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = BROKERS_MAX)))]
    pub brokers: u16,
    /// The number of producers.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = PRODUCERS_MAX)))]
    pub producers: u16,
    /// The number of consumers. They form one group.
    #[cfg_attr(feature = "schema", schemars(range(max = CONSUMERS_MAX)))]
    pub consumers: u16,
    /// The number of partitions of the topic. Partition 0 starts with leader n1, partition 1 with n2, and so on in turn.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = PARTITIONS_MAX)))]
    pub partitions: u8,
    /// The number of replicas of each partition, at most `brokers`.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = BROKERS_MAX)))]
    pub replication_factor: u16,
    /// The smallest ISR with which a leader commits records, at most `replication_factor`. With a smaller ISR, it refuses
    /// `acks=all`.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = BROKERS_MAX)))]
    pub min_insync_replicas: u16,
    /// Whether a replica that may lack committed records can be elected when no other is available.
    pub unclean_election: bool,
    /// What a producer waits for. With `zero`, it never retries.
    pub acks: Acks,
    /// Whether leaders check the producers' sequence numbers. This needs `acks` to be `all`.
    pub idempotent: bool,
    /// How many records of a partition a producer may have in flight.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = IN_FLIGHT_MAX)))]
    pub max_in_flight: u8,
    /// When a consumer commits offsets.
    pub delivery: Delivery,
    /// How partitions are divided among consumers.
    pub assignor: Assignor,
    /// The time between heartbeats, and the longest wait of a fetch at the leader, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = DURATION_US_MIN, max = DURATION_US_MAX)))]
    pub heartbeat_us: u64,
    /// How long a broker or consumer may be silent before it is fenced, in µs. At least twice `heartbeat_us`.
    #[cfg_attr(feature = "schema", schemars(range(min = DURATION_US_MIN, max = DURATION_US_MAX)))]
    pub session_us: u64,
    /// How long a follower may lag before the leader removes it from the ISR, in µs. At least twice `heartbeat_us`.
    #[cfg_attr(feature = "schema", schemars(range(min = DURATION_US_MIN, max = DURATION_US_MAX)))]
    pub replica_lag_us: u64,
    /// How long a broker leaves a write in the page cache before it starts an fsync, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = DURATION_US_MIN, max = DURATION_US_MAX)))]
    pub flush_us: u64,
    /// How long a producer waits for an acknowledgment before it retries, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = DURATION_US_MIN, max = DURATION_US_MAX)))]
    pub retry_us: u64,
    /// How long a consumer takes to process one record, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = DURATION_US_MIN, max = DURATION_US_MAX)))]
    pub work_us: u64,
    /// Where a consumer starts without a committed offset. If the option is set, consumers also detect that the log was truncated
    /// below their position (KIP-320). If it is `null`, they start at offset 0 and never rewind. `manual` is the value that
    /// Kafka calls `none`.
    pub auto_offset_reset: Option<OffsetReset>,
    /// Whether the controller elects the previous leader once restarts have left no replica eligible, as Kafka does. That broker
    /// may have lost committed records. If false, the controller waits for all formerly eligible replicas, and compares their logs.
    pub elect_last_known_leader: bool,
    /// Whether a leader compares only a follower's end offset with its own, and not the epochs of their records, as
    /// before KIP-101. This applies only while the rule `truncate_to_high_watermark` is broken.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub compare_offsets_only: bool,
    /// Rules to break on purpose.
    pub break_rules: BreakRules,
}

impl Default for Options {
    fn default() -> Self {
        Options {
            brokers: 2,
            producers: 1,
            consumers: 1,
            partitions: 1,
            replication_factor: 2,
            min_insync_replicas: 1,
            unclean_election: false,
            acks: Acks::All,
            idempotent: true,
            max_in_flight: IN_FLIGHT_MAX,
            delivery: Delivery::AtLeastOnce,
            assignor: Assignor::Range,
            heartbeat_us: 100_000,
            session_us: 300_000,
            replica_lag_us: 400_000,
            flush_us: 200_000,
            retry_us: 150_000,
            work_us: 10_000,
            auto_offset_reset: Some(OffsetReset::Latest),
            elect_last_known_leader: true,
            compare_offsets_only: false,
            break_rules: BreakRules::default(),
        }
    }
}

impl Options {
    pub(crate) fn producer_nodes(&self) -> Range<u16> {
        self.brokers..self.brokers.saturating_add(self.producers)
    }

    pub(crate) fn first_controller(&self) -> u16 {
        self.producer_nodes().end.saturating_add(self.consumers)
    }

    /// Whether the group must process every committed record, even one that replaces a lost record.
    pub(crate) fn delivers_every_record(&self) -> bool {
        self.auto_offset_reset == Some(OffsetReset::Earliest) && self.delivery == Delivery::AtLeastOnce
    }

    /// The brokers that hold a partition, the preferred leader first.
    pub fn replicas(&self, partition: u8) -> impl Iterator<Item = NodeId> + use<> {
        let brokers = self.brokers.max(1);
        (0..self.replication_factor).map(move |place| NodeId((u16::from(partition) + place) % brokers))
    }

    pub(crate) fn errors(&self, nodes: u16) -> Vec<OptionError> {
        let count = |field, value: u16, low, high: u16| (field, u64::from(value), low, u64::from(high));
        let duration = |field, value| (field, value, DURATION_US_MIN, DURATION_US_MAX);

        let ranges = [
            count("brokers", self.brokers, 1, BROKERS_MAX),
            count("producers", self.producers, 1, PRODUCERS_MAX),
            count("consumers", self.consumers, 0, CONSUMERS_MAX),
            count("partitions", self.partitions.into(), 1, PARTITIONS_MAX.into()),
            count("replication_factor", self.replication_factor, 1, self.brokers),
            count("min_insync_replicas", self.min_insync_replicas, 1, self.replication_factor),
            count("max_in_flight", self.max_in_flight.into(), 1, IN_FLIGHT_MAX.into()),
            duration("heartbeat_us", self.heartbeat_us),
            duration("session_us", self.session_us),
            duration("replica_lag_us", self.replica_lag_us),
            duration("flush_us", self.flush_us),
            duration("retry_us", self.retry_us),
            duration("work_us", self.work_us),
        ];
        let mut invalid = Vec::new();
        for (field, value, low, high) in ranges {
            invalid
                .extend(Problem::of_range(value, low, high).map(|problem| OptionError::new(field, problem)));
        }
        if !invalid.is_empty() {
            return invalid;
        }
        let (low, high) = (self.first_controller() + 1, self.first_controller() + CONTROLLERS_MAX);
        if !(low..=high).contains(&nodes) {
            let problem = Problem::custom(
                &format!(
                    "must be from {low} to {high}: the brokers, producers, consumers and 1 to 5 controllers"
                ),
                &format!("必须在 {low} 到 {high} 之间：broker、生产者、消费者和 1 到 5 个控制器"),
            );
            invalid.push(OptionError::new("nodes", problem));
        }
        for (field, value) in [("session_us", self.session_us), ("replica_lag_us", self.replica_lag_us)] {
            if value < 2 * self.heartbeat_us {
                let problem =
                    Problem::custom("must be at least twice heartbeat_us", "至少为 heartbeat_us 的两倍");
                invalid.push(OptionError::new(field, problem));
            }
        }
        if self.idempotent && self.acks != Acks::All {
            let problem = Problem::custom("must be off unless acks is all", "acks 不是 all 时必须关闭");
            invalid.push(OptionError::new("idempotent", problem));
        }
        invalid
    }
}

rules! {
    /// A follower truncates its log to its own high watermark in each new leader epoch, as before KIP-101.
    truncate_to_high_watermark => TruncateToHighWatermark,
    /// Replicas compare only end offsets, even if the leader has no record of the follower's last epoch, as before KIP-279.
    ignore_epoch_gaps => IgnoreEpochGaps,
    /// A leader adds a follower to the ISR before it has caught up.
    expand_isr_early => ExpandIsrEarly,
    /// A leader that has asked to add a follower to the ISR commits without waiting for that follower.
    ignore_pending_isr => IgnorePendingIsr,
    /// A leader advances the high watermark while the ISR is smaller than min_insync_replicas.
    commit_below_min_isr => CommitBelowMinIsr,
    /// The controller keeps a restarted broker eligible for leadership, although it may have lost unflushed records.
    trust_restarted_broker => TrustRestartedBroker,
    /// The controller adds a follower to the ISR although it has restarted since it caught up.
    ignore_broker_epoch => IgnoreBrokerEpoch,
    /// With acks=all, a leader acknowledges a record before it is committed.
    acknowledge_before_commit => AcknowledgeBeforeCommit,
    /// A leader appends an idempotent producer's record although it already has that sequence number.
    accept_duplicates => AcceptDuplicates,
    /// A leader appends an idempotent producer's record although an earlier one is missing.
    accept_sequence_gaps => AcceptSequenceGaps,
    /// A leader serves records above the high watermark to consumers.
    serve_uncommitted => ServeUncommitted,
    /// The coordinator accepts an offset commit from a consumer that no longer owns the partition.
    ignore_generation => IgnoreGeneration,
    /// An at-least-once consumer commits a batch in the background as soon as it starts to process it.
    commit_on_fetch => CommitOnFetch,
    /// An at-most-once consumer processes a batch without waiting for its offset commit to succeed.
    skip_commit_wait => SkipCommitWait,
}
