//! Options, the roles of the nodes, and the rules that can be broken.

use lamplight_protocol::{NodeId, OptionError, Problem, rules};
use serde::{Deserialize, Serialize};

use super::promql::Expr;

/// The source of requests.
pub const SOURCE: NodeId = NodeId(0);
/// The Prometheus server.
pub const PROMETHEUS: NodeId = NodeId(1);
/// The log index.
pub const INDEX: NodeId = NodeId(2);
/// The pager, which receives alerts.
pub const PAGER: NodeId = NodeId(3);
/// This node and all after it are servers.
pub(crate) const FIRST_SERVER: u16 = 4;

pub(crate) const RATE_MAX: u32 = 1_000;
pub(super) const NAME_BYTES_MAX: usize = 24;
pub(super) const SERVERS_MAX: u16 = 12;
const ALERTS_MAX: usize = 16;
const SLOTS_MAX: u16 = 16;
const QUEUE_MAX: u32 = 1_000;
const LOG_BUFFER_MAX: u32 = 1_000;
const INTERVAL_US_MIN: u64 = 50_000;
const SERVICE_US_MIN: u64 = 1_000;
const DURATION_US_MAX: u64 = 60_000_000;
/// Prometheus restores the pending time of longer rules after a restart, which is not implemented here.
const FOR_US_MAX: u64 = 300_000_000;

/// A Prometheus alerting rule.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct AlertRule {
    /// Its name: up to 24 letters, digits and underscores, starting with a letter.
    pub alert: String,
    /// A PromQL expression. Each element of its result is an alert.
    pub expr: String,
    /// How long an alert is pending before it fires, in µs.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(range(max = FOR_US_MAX)))]
    pub for_us: u64,
    /// How long an alert keeps firing after the expression stops returning it, in µs.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(range(max = FOR_US_MAX)))]
    pub keep_firing_for_us: u64,
}

impl AlertRule {
    /// A rule whose alerts resolve as soon as the expression stops returning them.
    pub fn new(alert: &str, expr: &str, for_us: u64) -> AlertRule {
        AlertRule { alert: alert.to_owned(), expr: expr.to_owned(), for_us, keep_firing_for_us: 0 }
    }
}

/// The options of a cluster. n1 is the source of requests, n2 Prometheus, n3 the log index, n4 the pager, and the rest are servers.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "MonitoringOptions"))]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Options {
    /// Requests per second, as a Poisson process.
    #[cfg_attr(feature = "schema", schemars(range(max = RATE_MAX)))]
    pub rate: u32,
    /// The mean of the exponentially distributed service time, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = SERVICE_US_MIN, max = DURATION_US_MAX)))]
    pub service_us: u64,
    /// The percentage of requests that get an extra delay of 20 times the mean service time.
    #[cfg_attr(feature = "schema", schemars(range(max = 100)))]
    pub tail_percent: u32,
    /// How many requests a server handles at once.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = SLOTS_MAX)))]
    pub slots: u16,
    /// How many requests can wait at a server. It rejects further ones with status 503.
    #[cfg_attr(feature = "schema", schemars(range(max = QUEUE_MAX)))]
    pub queue: u32,
    /// The interval between scrapes and between rule evaluations, in µs. The interval must be a whole number of milliseconds. A
    /// scrape times out after half an interval.
    #[cfg_attr(feature = "schema", schemars(range(min = INTERVAL_US_MIN, max = DURATION_US_MAX)))]
    pub scrape_interval_us: u64,
    /// The PromQL expression of the traffic chart, in requests per second. The chart shows its largest element.
    pub traffic_query: String,
    /// The PromQL expression of the latency chart, in seconds. The chart shows its largest element.
    pub latency_query: String,
    /// The alerting rules. There are at most 16, and each of their durations is at most five minutes. A rule of the form `QUERY >
    /// NUMBER` adds its threshold to the chart of that query.
    #[cfg_attr(feature = "schema", schemars(length(max = ALERTS_MAX)))]
    pub alerts: Vec<AlertRule>,
    /// Whether the pager pages when it has heard nothing from Prometheus for four scrape intervals.
    pub watchdog: bool,
    /// Whether servers log each request and ship the lines to the index.
    pub logs: bool,
    /// How many unacknowledged lines a shipper keeps. It drops further ones.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = LOG_BUFFER_MAX)))]
    pub log_buffer: u32,
    /// Whether a shipper's buffer is on disk rather than in memory.
    pub log_spool: bool,
    /// Whether the index uses the shipper's ID of a line as its document ID, so that a retry adds no second copy.
    pub log_ids: bool,
    /// The interval at which a shipper sends its oldest unacknowledged lines, in µs.
    #[cfg_attr(feature = "schema", schemars(range(min = INTERVAL_US_MIN, max = DURATION_US_MAX)))]
    pub log_flush_us: u64,
    /// Rules to break on purpose.
    pub break_rules: BreakRules,
    /// Evaluates ranges as Prometheus 3 does rather than 2.42. A range then excludes its start. If a series begins long after the
    /// start of the range, `rate` extrapolates backward by at most half a scrape interval.
    pub prometheus_3: bool,
}

/// The query for the mean latency over a range such as `5s`.
pub(crate) fn mean_latency(range: &str) -> String {
    let rate = |part| format!("sum(rate(http_request_duration_seconds_{part}[{range}]))");
    format!("{} / {}", rate("sum"), rate("count"))
}

impl Default for Options {
    fn default() -> Self {
        Options {
            rate: 12,
            service_us: 100_000,
            tail_percent: 0,
            slots: 4,
            queue: 8,
            scrape_interval_us: 1_000_000,
            traffic_query: "sum(rate(http_requests_total[3s]))".to_owned(),
            latency_query: mean_latency("3s"),
            alerts: vec![AlertRule::new("TargetDown", "up == 0", 2_000_000)],
            watchdog: true,
            logs: true,
            log_buffer: 200,
            log_spool: true,
            log_ids: true,
            log_flush_us: 500_000,
            break_rules: BreakRules::default(),
            prometheus_3: true,
        }
    }
}

impl Options {
    pub(crate) fn errors(&self, nodes: u16) -> Vec<OptionError> {
        let mut invalid = Vec::new();
        let mut refuse = |field: &str, problem: Option<Problem>| {
            invalid.extend(problem.map(|problem| OptionError::new(field, problem)));
        };
        let syntax = |text: &str| Expr::parse(text).err().map(Problem::from);
        // Prometheus counts time in milliseconds.
        let duration = |us: u64, low, high| {
            let whole = || Problem::custom("must be a whole number of milliseconds", "必须是整数毫秒");
            Problem::of_range(us, low, high).or((!us.is_multiple_of(1_000)).then(whole))
        };
        for (field, value, low, high) in [
            ("rate", self.rate.into(), 0, RATE_MAX.into()),
            ("service_us", self.service_us, SERVICE_US_MIN, DURATION_US_MAX),
            ("tail_percent", self.tail_percent.into(), 0, 100),
            ("slots", self.slots.into(), 1, SLOTS_MAX.into()),
            ("queue", self.queue.into(), 0, QUEUE_MAX.into()),
            ("log_buffer", self.log_buffer.into(), 1, LOG_BUFFER_MAX.into()),
            ("log_flush_us", self.log_flush_us, INTERVAL_US_MIN, DURATION_US_MAX),
        ] {
            refuse(field, Problem::of_range(value, low, high));
        }
        refuse("scrape_interval_us", duration(self.scrape_interval_us, INTERVAL_US_MIN, DURATION_US_MAX));
        refuse("traffic_query", syntax(&self.traffic_query));
        refuse("latency_query", syntax(&self.latency_query));
        let count = self.alerts.len();
        refuse("alerts", (count > ALERTS_MAX).then_some(Problem::TooMany { count, most: ALERTS_MAX }));
        for (at, rule) in self.alerts.iter().enumerate().take(ALERTS_MAX) {
            let field = |name| format!("alerts[{at}].{name}");
            let is_repeated = self.alerts.iter().take(at).any(|other| other.alert == rule.alert);
            refuse(&field("alert"), name_problem(&rule.alert, is_repeated));
            refuse(&field("expr"), syntax(&rule.expr));
            refuse(&field("for_us"), duration(rule.for_us, 0, FOR_US_MAX));
            refuse(&field("keep_firing_for_us"), duration(rule.keep_firing_for_us, 0, FOR_US_MAX));
        }
        if !(FIRST_SERVER + 1..=FIRST_SERVER + SERVERS_MAX).contains(&nodes) {
            let problem = Problem::custom(
                "must be from 5 to 16: the source, Prometheus, the log index, the pager and 1 to 12 servers",
                "必须在 5 到 16 之间：请求源、Prometheus、日志索引、通知器和 1 到 12 台服务器",
            );
            refuse("nodes", Some(problem));
        }
        invalid
    }
}

fn name_problem(name: &str, is_repeated: bool) -> Option<Problem> {
    let is_valid = name.len() <= NAME_BYTES_MAX
        && name.starts_with(|letter: char| letter.is_ascii_alphabetic())
        && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_');
    if !is_valid {
        return Some(Problem::custom(
            "must be 1 to 24 letters, digits or underscores, starting with a letter",
            "必须由 1 到 24 个字母、数字或下划线组成，并以字母开头",
        ));
    }
    is_repeated.then(|| Problem::custom("is also the name of an earlier rule", "与前面的规则重名"))
}

rules! {
    /// `rate` and `increase` subtract the first sample from the last, even if the counter was reset between them.
    ignore_counter_resets => IgnoreCounterResets,
    /// Prometheus writes no staleness markers when a scrape fails, so queries keep returning the last values.
    skip_stale_markers => SkipStaleMarkers,
    /// Prometheus uses samples before they are durable in its write-ahead log.
    query_before_sync => QueryBeforeSync,
    /// An alert fires at once, without waiting for its `for` duration.
    fire_without_for => FireWithoutFor,
    /// A pending alert keeps its start time through evaluations at which its expression does not hold.
    stay_pending_through_gaps => StayPendingThroughGaps,
    /// A server counts each request in only one bucket of its histogram.
    non_cumulative_buckets => NonCumulativeBuckets,
    /// A shipper discards lines as soon as it has sent them.
    discard_after_send => DiscardAfterSend,
    /// The index acknowledges lines before they are durable.
    acknowledge_before_sync => AcknowledgeBeforeSync,
    /// The index compares document IDs only with those that it has received since its last restart.
    forget_ids_on_restart => ForgetIdsOnRestart,
}
