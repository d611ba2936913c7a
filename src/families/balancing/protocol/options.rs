//! Options, the roles that they assign to nodes, and the rules that can be broken.

use std::ops::Range;

use lamplight_protocol::load::{Discipline, Distribution};
use lamplight_protocol::{NODES_MAX, NodeId, OptionError, Problem, rules};
use serde::{Deserialize, Serialize};

/// The node that generates the traffic.
pub const SOURCE: NodeId = NodeId(0);
pub(crate) const RATE_MAX: u32 = 10_000;
pub(crate) const RETRIES_MAX: u32 = 10;
pub(crate) const DURATION_US_MAX: u32 = 60_000_000;
/// Bounds the size of the hash ring, which each balancer builds when it starts.
const RING_WEIGHT_MAX: u32 = 32 * NODES_MAX as u32;

/// How a balancer picks a server.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "BalancingPolicy"))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Policy {
    /// Each server in turn. Weights are ignored.
    RoundRobin,
    /// The smooth weighted round robin of nginx.
    Weighted,
    /// A random server, in proportion to its weight.
    Random,
    /// The server with the lowest load per weight. Weighted round robin breaks ties, as in nginx.
    LeastConnections,
    /// Of two random servers, the one with the lower load per weight.
    TwoChoices,
    /// Of two random servers, the one with the lower latency estimate times load plus one, per weight.
    PeakEwma,
    /// The first server after the request's key on a hash ring.
    ConsistentHash,
}

/// Declares each option once, with its default and its bounds.
macro_rules! options {
    ($( $(#[$doc:meta])+ $name:ident: $type:ty = $default:expr $(, $min:literal ..= $max:expr)?; )+) => {
        /// The options of a cluster. Its first node is the source, the next are the balancers, and the rest are servers.
        #[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
        #[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "BalancingOptions"))]
        #[serde(default, deny_unknown_fields)]
        #[non_exhaustive]
        pub struct Options {
            $(
                $(#[$doc])+
                $(#[cfg_attr(feature = "schema", schemars(range(min = $min, max = $max)))])?
                pub $name: $type,
            )+
        }

        impl Default for Options {
            fn default() -> Self {
                Options { $($name: $default,)+ }
            }
        }

        impl Options {
            fn out_of_range(&self) -> Vec<OptionError> {
                let ranges: &[(&str, u64, u32, u32)] =
                    &[$($((stringify!($name), self.$name.into(), $min, $max),)?)+];
                let check = |&(field, value, min, max): &(&str, u64, u32, u32)| {
                    Some(OptionError::new(field, Problem::of_range(value, min.into(), max.into())?))
                };
                ranges.iter().filter_map(check).collect()
            }
        }
    };
}

options! {
    /// The number of balancers. The source sends each request to a random one.
    balancers: u16 = 1, 1..=16;
    /// How a balancer picks a server.
    policy: Policy = Policy::RoundRobin;
    /// The servers' weights, in order: 1 to 255. A server without an entry has weight 1. With `consistent_hash`, they add up to
    /// at most 3,200.
    weights: Vec<u8> = Vec::new();
    /// Whether a server's load is what it reported in its last health check, instead of the balancer's own count of
    /// attempts in flight. It needs `check_us`.
    load_reports: bool = false;
    /// The time constant of peak EWMA's latency estimate, in µs.
    ewma_decay_us: u64 = 10_000_000, 1_000..=DURATION_US_MAX;

    /// Arrivals per second.
    rate: u32 = 18, 0..=RATE_MAX;
    /// The distribution of the gaps between arrivals.
    arrivals: Distribution = Distribution::Exponential;
    /// The number of keys from which the source draws.
    keys: u16 = 100, 1..=10_000;
    /// Whether keys follow Zipf's law instead of being uniform: key k is drawn in proportion to 1 / (k + 1).
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    zipf_keys: bool = false;
    /// How long the source waits for a response, in µs. Beyond 16,384 open requests, it abandons the oldest early.
    deadline_us: u64 = 10_000_000, 1_000..=DURATION_US_MAX;

    /// The mean service time, in µs.
    service_us: u64 = 100_000, 1..=DURATION_US_MAX;
    /// The distribution of service times. `log_normal` has σ = 1, so its p99 is ten times its median.
    service: Distribution = Distribution::Exponential;
    /// How many requests a server executes at once.
    slots: u16 = 1, 1..=64;
    /// How many requests can wait at a server. It rejects the rest.
    queue_capacity: u32 = 20, 0..=10_000;
    /// Which waiting request a server takes next.
    discipline: Discipline = Discipline::Fifo;
    /// A server sheds a request that has waited longer than this, in µs. 0 turns this off.
    shed_after_us: u64 = 0, 0..=DURATION_US_MAX;
    /// After a restart, service times fall linearly from five times normal over this period, in µs.
    warmup_us: u64 = 0, 0..=DURATION_US_MAX;

    /// How long a balancer waits for each attempt, in µs. The server is not told, and executes the attempt anyway.
    timeout_us: u64 = 2_000_000, 1_000..=DURATION_US_MAX;
    /// The maximum number of retries per request.
    retries: u32 = 0, 0..=RETRIES_MAX;
    /// The backoff before the first retry, in µs. It doubles with each further retry.
    backoff_us: u64 = 100_000, 0..=DURATION_US_MAX;
    /// Whether the backoff is drawn uniformly between 0 and its nominal value (full jitter).
    backoff_jitter: bool = true;
    /// Retries and hedges are limited to this percentage of requests, plus a burst of 10. 0 turns the limit off.
    retry_budget_percent: u32 = 0, 0..=100;
    /// A balancer sends a second attempt if the first takes longer than this, in µs. 0 turns this off. The slower attempt is
    /// canceled if it is still queued.
    hedge_us: u64 = 0, 0..=DURATION_US_MAX;
    /// A balancer sheds new requests while it has this many in progress.
    concurrency_max: u32 = 1_000, 1..=10_000;
    /// The circuit breaker opens when this percentage of the last 20 attempts have failed. 0 turns it off.
    breaker_percent: u32 = 0, 0..=100;
    /// How long the circuit breaker stays open before a probe, in µs.
    breaker_us: u64 = 2_000_000, 1_000..=DURATION_US_MAX;

    /// The interval between health checks, which is also their timeout, in µs. 0 turns them off.
    check_us: u64 = 0, 0..=DURATION_US_MAX;
    /// How many consecutive failed checks mark a server unhealthy.
    check_fall: u32 = 2, 1..=100;
    /// How many consecutive passed checks mark a server healthy again.
    check_rise: u32 = 2, 1..=100;
    /// As in nginx: after this many failed attempts, a server is skipped for `fail_timeout_us`. 0 turns this off.
    max_fails: u32 = 0, 0..=100;
    /// The `fail_timeout` of nginx, in µs. A skipped server gets one trial per timeout.
    fail_timeout_us: u64 = 10_000_000, 1_000..=DURATION_US_MAX;
    /// How many consecutive failed attempts eject a server as an outlier. 0 turns this off.
    eject_after: u32 = 0, 0..=100;
    /// The length of a first ejection, in µs. Repeated ejections last up to ten times as long.
    ejection_us: u64 = 5_000_000, 1_000..=DURATION_US_MAX;
    /// A server is not ejected if more than this percentage of the servers would then be ejected. As in Envoy, a limit of 50%
    /// lets one of three servers be ejected. With 10% and nine servers, none can be ejected.
    ejected_percent_max: u32 = 50, 0..=100;
    /// Whether an ejected server returns to service when it passes a health check, as it does by default in Envoy. This applies
    /// only if the checks have not marked it unhealthy.
    check_ends_ejection: bool = true;
    /// A balancer ignores health checks and ejections while fewer than this percentage of servers are available. `max_fails`
    /// still applies.
    panic_percent: u32 = 50, 0..=100;
    /// The period over which a recovered server's traffic ramps up, in µs. 0 turns this off.
    slow_start_us: u64 = 0, 0..=DURATION_US_MAX;

    /// Rules to break on purpose.
    break_rules: BreakRules = BreakRules::default();
}

impl Options {
    /// The numbers of the balancers.
    pub fn balancers(&self) -> Range<u16> {
        1..self.balancers.saturating_add(1)
    }

    /// The numbers of the servers in a cluster of this size.
    pub fn servers(&self, nodes: u16) -> Range<u16> {
        self.balancers().end..nodes
    }

    /// The weight of a server.
    pub fn weight(&self, server: NodeId) -> u32 {
        let index = server.0.wrapping_sub(self.balancers().end);
        self.weights.get(usize::from(index)).map_or(1, |weight| u32::from(*weight))
    }

    pub(crate) fn errors(&self, nodes: u16) -> Vec<OptionError> {
        let mut invalid = self.out_of_range();
        if !invalid.is_empty() {
            return invalid;
        }
        let mut refuse = |field, english: &str, chinese: &str| {
            invalid.push(OptionError::new(field, Problem::custom(english, chinese)));
        };
        let least = self.balancers + 2;
        if nodes < least {
            refuse(
                "nodes",
                &format!("must be at least {least}: the source, the balancers and a server"),
                &format!("至少为 {least}：流量源、负载均衡器和一个服务器"),
            );
        } else if self.weights.len() > self.servers(nodes).len() {
            refuse("weights", "has more entries than there are servers", "条目数多于服务器数");
        }
        if (1..1_000).contains(&self.check_us) {
            refuse("check_us", "must be 0 or at least 1000", "必须为 0 或至少为 1000");
        }
        if self.load_reports && self.check_us == 0 {
            refuse(
                "load_reports",
                "needs check_us: servers report their load in health checks",
                "需要设置 check_us：服务器通过健康检查报告负载",
            );
        }
        let total_weight: u32 = self.servers(nodes).map(|server| self.weight(NodeId(server))).sum();
        if self.policy == Policy::ConsistentHash && total_weight > RING_WEIGHT_MAX {
            refuse(
                "weights",
                &format!("must add up to at most {RING_WEIGHT_MAX} with consistent_hash"),
                &format!("使用 consistent_hash 时，总和不能超过 {RING_WEIGHT_MAX}"),
            );
        }
        let weight = |weight: &u8| Problem::of_range((*weight).into(), 1, u8::MAX.into());
        invalid
            .extend(self.weights.iter().find_map(weight).map(|problem| OptionError::new("weights", problem)));
        invalid
    }
}

rules! {
    /// Weighted round robin gives each server its whole share in a row.
    bunch_weights => BunchWeights,
    /// A balancer does not decrement a server's in-flight count when an attempt times out.
    leak_on_timeout => LeakOnTimeout,
    /// A balancer forwards the results of both attempts of a hedged request.
    forward_both_results => ForwardBothResults,
    /// A retry can go to an unhealthy or ejected server.
    retry_ignores_health => RetryIgnoresHealth,
    /// Outlier detection ejects any number of servers.
    eject_without_limit => EjectWithoutLimit,
    /// Retries after a timeout are not charged to the retry budget.
    timeouts_skip_budget => TimeoutsSkipBudget,
    /// Retries bypass an open circuit breaker.
    retry_past_breaker => RetryPastBreaker,
    /// A half-open circuit breaker keeps waiting for its probe after the probe has failed.
    ignore_failed_probe => IgnoreFailedProbe,
    /// The source reuses request IDs after a restart.
    reuse_request_ids => ReuseRequestIds,
}
