//! Options, and the rules that can be broken.

use lamplight_protocol::{OptionError, Problem, rules};
use serde::{Deserialize, Serialize};

const PERIOD_US_MIN: u64 = 10_000;
const ACK_TIMEOUT_US_MIN: u64 = 1_000;
const DURATION_US_MAX: u64 = 60_000_000;
const THRESHOLD_MAX: u16 = 100;
const WINDOW_MAX: u16 = 1_000;
const COUNT_MAX: u16 = 100;
/// All-to-all heartbeats cost n² messages per period.
const HEARTBEAT_NODES_MAX: u16 = 32;

/// The failure detector.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "FailureDetector"))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Detector {
    /// All-to-all heartbeats with a fixed timeout.
    Heartbeat,
    /// All-to-all heartbeats with the φ accrual detector.
    Phi,
    /// SWIM: direct and indirect probes, suspicion and incarnation numbers.
    Swim,
    /// SWIM with the Lifeguard extensions.
    Lifeguard,
}

impl Detector {
    /// Whether it probes its peers instead of waiting for their heartbeats.
    pub fn probes(self) -> bool {
        matches!(self, Detector::Swim | Detector::Lifeguard)
    }
}

/// The options of a cluster.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "SwimOptions"))]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Options {
    /// The failure detector.
    pub detector: Detector,
    /// The heartbeat interval, or SWIM's protocol period, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = PERIOD_US_MIN, max = DURATION_US_MAX)))]
    pub period_us: u64,
    /// The silence after which the `heartbeat` detector marks a node dead, in µs. It is more than `period_us`.
    #[cfg_attr(feature = "schema", schemars(range(min = PERIOD_US_MIN, max = DURATION_US_MAX)))]
    pub timeout_us: u64,
    /// The value of φ at which the `phi` detector marks a node dead.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = THRESHOLD_MAX)))]
    pub phi_threshold: u16,
    /// How many inter-arrival times φ is computed from.
    #[cfg_attr(feature = "schema", schemars(range(min = 2, max = WINDOW_MAX)))]
    pub phi_window: u16,
    /// The least standard deviation that φ assumes, in µs. Near 0, slight jitter after a steady period crosses the threshold.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = DURATION_US_MAX)))]
    pub phi_deviation_us_min: u64,
    /// A margin that φ adds to the mean inter-arrival time, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = 0, max = DURATION_US_MAX)))]
    pub phi_pause_us: u64,
    /// How long a node waits for an Ack before it probes indirectly, in µs. It is less than `period_us`. If it exceeds half a period,
    /// the Nacks of Lifeguard's helpers come too late to count.
    #[cfg_attr(feature = "schema", schemars(range(min = ACK_TIMEOUT_US_MIN, max = DURATION_US_MAX)))]
    pub ack_timeout_us: u64,
    /// How many members a node asks to probe for it: SWIM's k.
    #[cfg_attr(feature = "schema", schemars(range(min = 0, max = COUNT_MAX)))]
    pub indirect_probes: u16,
    /// The suspicion timeout in periods, which is multiplied by max(1, log₁₀ members). Lifeguard uses it as the minimum.
    /// With 0, a failed probe marks its target dead.
    #[cfg_attr(feature = "schema", schemars(range(min = 0, max = COUNT_MAX)))]
    pub suspicion_periods: u16,
    /// How many independent confirmations reduce Lifeguard's suspicion timeout to its minimum. With fewer than
    /// `confirmations` + 2 members, the timeout is the minimum.
    #[cfg_attr(feature = "schema", schemars(range(min = 0, max = COUNT_MAX)))]
    pub confirmations: u16,
    /// How many members get a node's pending updates once per period, besides piggybacking.
    #[cfg_attr(feature = "schema", schemars(range(min = 0, max = COUNT_MAX)))]
    pub gossip_fanout: u16,
    /// The number of periods between a node's push-pull exchanges.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = COUNT_MAX)))]
    pub push_pull_periods: u16,
    /// Rules to break on purpose.
    pub break_rules: BreakRules,
    /// A Lifeguard node lengthens its period if it seems to be slow itself. If this option is true, its Ack timeout stays fixed,
    /// as in memberlist. Otherwise that timeout grows too.
    pub fixed_ack_timeout: bool,
}

impl Default for Options {
    fn default() -> Self {
        Options {
            detector: Detector::Swim,
            period_us: 100_000,
            timeout_us: 250_000,
            phi_threshold: 8,
            phi_window: 100,
            phi_deviation_us_min: 10_000,
            phi_pause_us: 300_000,
            ack_timeout_us: 30_000,
            indirect_probes: 3,
            suspicion_periods: 4,
            confirmations: 2,
            gossip_fanout: 0,
            push_pull_periods: 10,
            break_rules: BreakRules::default(),
            fixed_ack_timeout: true,
        }
    }
}

impl Options {
    pub(crate) fn errors(&self, nodes: u16) -> Vec<OptionError> {
        let count = |field, value: u16, min, max: u16| (field, value.into(), min, max.into());
        let ranges = [
            ("period_us", self.period_us, PERIOD_US_MIN, DURATION_US_MAX),
            ("timeout_us", self.timeout_us, PERIOD_US_MIN, DURATION_US_MAX),
            count("phi_threshold", self.phi_threshold, 1, THRESHOLD_MAX),
            count("phi_window", self.phi_window, 2, WINDOW_MAX),
            ("phi_deviation_us_min", self.phi_deviation_us_min, 1, DURATION_US_MAX),
            ("phi_pause_us", self.phi_pause_us, 0, DURATION_US_MAX),
            ("ack_timeout_us", self.ack_timeout_us, ACK_TIMEOUT_US_MIN, DURATION_US_MAX),
            count("indirect_probes", self.indirect_probes, 0, COUNT_MAX),
            count("suspicion_periods", self.suspicion_periods, 0, COUNT_MAX),
            count("confirmations", self.confirmations, 0, COUNT_MAX),
            count("gossip_fanout", self.gossip_fanout, 0, COUNT_MAX),
            count("push_pull_periods", self.push_pull_periods, 1, COUNT_MAX),
        ];
        let mut invalid: Vec<OptionError> = ranges
            .into_iter()
            .filter_map(|(field, value, min, max)| {
                Some(OptionError::new(field, Problem::of_range(value, min, max)?))
            })
            .collect();
        let in_range = invalid.is_empty();
        let mut refuse = |is_wrong: bool, field: &str, english: &str, chinese: &str| {
            if is_wrong {
                invalid.push(OptionError::new(field, Problem::custom(english, chinese)));
            }
        };
        refuse(
            nodes < 2,
            "nodes",
            "must be at least 2: a detector needs a peer",
            "至少为 2：检测器需要另一个节点",
        );
        refuse(
            !self.detector.probes() && nodes > HEARTBEAT_NODES_MAX,
            "nodes",
            "must be at most 32 with all-to-all heartbeats; the swim and lifeguard detectors allow more",
            "全互连心跳最多支持 32 个节点；swim 和 lifeguard 检测器支持更多",
        );
        refuse(
            in_range && self.detector == Detector::Heartbeat && self.timeout_us <= self.period_us,
            "timeout_us",
            "must be greater than period_us, or it expires between heartbeats",
            "必须大于 period_us，否则会在两次心跳之间超时",
        );
        refuse(
            in_range && self.detector.probes() && self.ack_timeout_us >= self.period_us,
            "ack_timeout_us",
            "must be less than period_us, or no time is left for an indirect probe",
            "必须小于 period_us，否则没有时间进行间接探测",
        );
        invalid
    }
}

rules! {
    /// A node ignores reports that it is suspect or dead.
    never_refute => NeverRefute,
    /// A node accepts an Alive update whatever its incarnation number.
    accept_stale_alive => AcceptStaleAlive,
    /// A node raises the incarnation number of a member that it suspects.
    accuser_raises_incarnation => AccuserRaisesIncarnation,
    /// A node restarts with incarnation 0 instead of the one on its disk.
    forget_incarnation => ForgetIncarnation,
    /// A node announces an incarnation before it is durable.
    announce_before_sync => AnnounceBeforeSync,
    /// A node picks each probe target at random instead of in round-robin order.
    random_probe_target => RandomProbeTarget,
    /// Any Ack completes the current probe, whatever its sequence number.
    accept_any_ack => AcceptAnyAck,
    /// Each repeated suspicion restarts the suspicion timeout.
    restart_suspicion_timeout => RestartSuspicionTimeout,
    /// Push-pull skips the members that a node has marked dead.
    never_contact_the_dead => NeverContactTheDead,
    /// A node ignores heartbeats from a node that it has marked dead.
    ignore_heartbeats_from_the_dead => IgnoreHeartbeatsFromTheDead,
}
