//! The metrics that a server exposes, and the labels of their series.

use std::fmt;
use std::ops::Range;

use lamplight_protocol::NodeId;
use serde::{Deserialize, Serialize, Serializer};

use super::alerts::Name;

/// The upper bounds of the latency histogram's buckets, in µs. The last is `+Inf`.
pub(crate) const BOUNDS_US: [u64; 8] =
    [50_000, 100_000, 250_000, 500_000, 1_000_000, 2_500_000, 5_000_000, u64::MAX];

// Each series of a target has a column.
pub(crate) const SERVED: usize = 0;
pub(crate) const REJECTED: usize = 1;
pub(crate) const BUCKETS: Range<usize> = 2..10;
pub(crate) const SUM: usize = 10;
pub(crate) const COUNT: usize = 11;
pub(crate) const QUEUE: usize = 12;
/// Prometheus writes this series itself.
pub(crate) const UP: usize = 13;

/// Each metric's name and columns.
pub(crate) const METRICS: [(&str, Range<usize>); 6] = [
    ("up", UP..UP + 1),
    ("http_requests_total", SERVED..REJECTED + 1),
    ("http_request_duration_seconds_bucket", BUCKETS),
    ("http_request_duration_seconds_sum", SUM..SUM + 1),
    ("http_request_duration_seconds_count", COUNT..COUNT + 1),
    ("http_queue_length", QUEUE..QUEUE + 1),
];

pub(crate) const LABEL_NAMES: [&str; 4] = ["instance", "code", "le", "job"];
/// Says for each of [`LABEL_NAMES`] whether it is in the set.
pub(crate) type LabelSet = [bool; 4];
/// The `job` of every server.
pub(super) const JOB: &str = "api";

/// What a server exposes. It exists only in memory, so a restart resets every counter.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Metrics([u64; UP]);

impl Metrics {
    /// The value of a column. The sum of latencies is in µs.
    pub(crate) fn get(&self, column: usize) -> u64 {
        self.0.get(column).copied().unwrap_or(0)
    }

    pub(super) fn add(&mut self, column: usize, amount: u64) {
        if let Some(value) = self.0.get_mut(column) {
            *value = value.saturating_add(amount);
        }
    }

    /// Counts a served request in every bucket whose bound it does not exceed, or only in the first of them.
    pub(super) fn observe(&mut self, latency_us: u64, is_cumulative: bool) {
        let buckets = BUCKETS.zip(BOUNDS_US).filter(|(_, bound_us)| latency_us <= *bound_us);
        for (column, _) in buckets.take(if is_cumulative { BOUNDS_US.len() } else { 1 }) {
            self.add(column, 1);
        }
        self.add(SERVED, 1);
        self.add(COUNT, 1);
        self.add(SUM, latency_us);
    }

    pub(crate) fn requests(&self) -> u64 {
        self.get(SERVED).saturating_add(self.get(REJECTED))
    }
}

/// The labels `job`, `instance`, `code` and `le` of a series. It displays as in PromQL, without the braces.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
// The numbers are `instance`, `code` and `le`, and 0 means that a label is absent. An instance and a bucket are numbered
// from 1.
pub struct Labels(pub(super) [u16; 3], pub(super) Option<Name>);

/// The job is written only if there is one, so that other results keep their bytes in traces and digests.
impl Serialize for Labels {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match *self {
            Labels(numbers, None) => serializer.serialize_newtype_struct("Labels", &numbers),
            Labels([instance, code, bucket], Some(job)) => {
                serializer.serialize_newtype_struct("Labels", &(instance, code, bucket, job.to_string()))
            }
        }
    }
}

impl Labels {
    pub(crate) fn of(target: NodeId, column: usize) -> Labels {
        let code = match column {
            SERVED => 200,
            REJECTED => 503,
            _ => 0,
        };
        let bucket = if BUCKETS.contains(&column) { column - BUCKETS.start + 1 } else { 0 };
        Labels([target.0 + 1, code, bucket as u16], None)
    }

    pub(super) fn only(mut self, kept @ [.., keeps_job]: LabelSet) -> Labels {
        self.0.iter_mut().zip(kept).filter(|(_, is_kept)| !is_kept).for_each(|(label, _)| *label = 0);
        Labels(self.0, self.1.filter(|_| keeps_job))
    }

    /// The node that `instance` names.
    pub fn target(&self) -> Option<NodeId> {
        let [instance, ..] = self.0;
        instance.checked_sub(1).map(NodeId)
    }

    /// The name and value of each label that is present.
    pub fn pairs(&self) -> Vec<(&'static str, String)> {
        let present = LABEL_NAMES.into_iter().zip(self.0).filter(|(_, value)| *value != 0);
        let job = self.1.map(|job| ("job", job.to_string()));
        job.into_iter().chain(present.map(|(name, value)| (name, label_text(name, value)))).collect()
    }
}

impl fmt::Display for Labels {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let pairs: Vec<_> = self.pairs().iter().map(|(name, value)| format!("{name}=\"{value}\"")).collect();
        f.write_str(&pairs.join(","))
    }
}

/// The text of a label's value.
pub(super) fn label_text(name: &str, value: u16) -> String {
    match (name, BOUNDS_US.get(usize::from(value).wrapping_sub(1))) {
        _ if value == 0 => String::new(),
        ("instance", _) => format!("n{value}"),
        ("le", Some(&bound_us)) if bound_us < u64::MAX => decimal(bound_us as i64),
        ("le", _) => "+Inf".to_owned(),
        _ => value.to_string(),
    }
}

/// A number of millionths as a decimal, without trailing zeros.
pub(crate) fn decimal(millionths: i64) -> String {
    let (sign, size) = (if millionths < 0 { "-" } else { "" }, millionths.unsigned_abs());
    let text = format!("{sign}{}.{:06}", size / 1_000_000, size % 1_000_000);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// Every series of these targets: its PromQL selector, its target and its column.
pub(crate) fn all_series(targets: &[NodeId]) -> Vec<(String, NodeId, usize)> {
    let mut all = Vec::new();
    for (name, columns) in METRICS {
        for &target in targets {
            for column in columns.clone() {
                all.push((format!("{name}{{{}}}", Labels::of(target, column)), target, column));
            }
        }
    }
    all
}
