//! Evaluates PromQL as Prometheus 2.42 does, or with `prometheus_3` as Prometheus 3 does.
//!
//! Values are `f64`, with only the four basic operations, which give the same result on every platform. The bits of a
//! NaN do not, so a value becomes a [`Value`] before it enters any state or message.

use std::fmt;

use lamplight_protocol::NodeId;
use serde::Serialize;

use super::metrics::{BOUNDS_US, Labels, decimal};
use super::promql::{Aggregation, Expr, Selector};
use super::tsdb::{Round, Tsdb};

/// A value in the result of a query.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct Value(Option<i64>);

impl Value {
    pub(crate) fn of(value: f64) -> Value {
        let half = if value < 0.0 { -0.5 } else { 0.5 };
        Value((!value.is_nan()).then_some((value * 1e6 + half) as i64))
    }

    /// The value in millionths, or `None` for NaN. It saturates, so infinity is `i64::MAX`.
    pub fn millionths(self) -> Option<i64> {
        self.0
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            None => f.write_str("NaN"),
            Some(i64::MAX) => f.write_str("+Inf"),
            Some(i64::MIN) => f.write_str("-Inf"),
            Some(millionths) => f.write_str(&decimal(millionths)),
        }
    }
}

type Vector = Vec<(Labels, f64)>;

impl Expr {
    /// The instant vector at this time.
    pub(crate) fn evaluate(&self, tsdb: &Tsdb, at_ms: u64) -> Vec<(Labels, Value)> {
        self.vector(tsdb, at_ms).into_iter().map(|(labels, value)| (labels, Value::of(value))).collect()
    }

    fn vector(&self, tsdb: &Tsdb, at_ms: u64) -> Vector {
        match self {
            Expr::Number(number) => vec![(Labels::default(), *number)],
            Expr::Instant(selector) => {
                let window = tsdb.lookback(at_ms);
                select(selector, tsdb, &|target, column| tsdb.instant(target, column, &window))
            }
            Expr::Increase { selector, range_ms, is_rate } => {
                let per_seconds = if *is_rate { *range_ms as f64 / 1e3 } else { 1.0 };
                let window = tsdb.window(at_ms, *range_ms);
                select(selector, tsdb, &|target, column| {
                    tsdb.increase((target, column), &window, per_seconds)
                })
            }
            Expr::Aggregate(aggregation, by, inner) => {
                reduce(inner.vector(tsdb, at_ms), *by, &|group| aggregate(*aggregation, group))
            }
            Expr::Quantile(quantile, inner) => {
                let mut buckets = inner.vector(tsdb, at_ms);
                buckets.retain(|(Labels([.., bucket]), _)| *bucket != 0);
                reduce(buckets, [true, true, false], &|group| histogram_quantile(*quantile, group))
            }
            Expr::Binary(operator, left, right) => {
                let (lefts, rights) = (left.vector(tsdb, at_ms), right.vector(tsdb, at_ms));
                let combine = |&(labels, value): &(Labels, f64)| {
                    let result = match (left.scalar(), right.scalar()) {
                        (Some(number), _) => operator.apply(number, value, value),
                        (_, Some(number)) => operator.apply(value, number, value),
                        _ => {
                            operator.apply(value, rights.iter().find(|(other, _)| *other == labels)?.1, value)
                        }
                    };
                    Some((labels, result?))
                };
                if left.scalar().is_some() { &rights } else { &lefts }.iter().filter_map(combine).collect()
            }
        }
    }
}

fn select(selector: &Selector, tsdb: &Tsdb, read: &dyn Fn(NodeId, usize) -> Option<f64>) -> Vector {
    let mut vector = Vec::new();
    for target in tsdb.last().map(Round::targets).unwrap_or_default() {
        for column in selector.columns.clone() {
            let labels = Labels::of(target, column);
            let mut matchers = selector.matchers.iter();
            if matchers.all(|&(label, value, is_equal)| (labels.0.get(label).copied() == value) == is_equal) {
                vector.extend(read(target, column).map(|value| (labels, value)));
            }
        }
    }
    vector
}

/// Groups the elements by the labels in `by`, and gives each group one value.
fn reduce(vector: Vector, by: [bool; 3], value_of: &dyn Fn(&Vector) -> f64) -> Vector {
    let mut groups: Vec<(Labels, Vector)> = Vec::new();
    for element in vector {
        let mut key = element.0;
        key.0.iter_mut().zip(by).filter(|(_, is_kept)| !is_kept).for_each(|(label, _)| *label = 0);
        match groups.iter_mut().find(|(other, _)| *other == key) {
            Some((_, group)) => group.push(element),
            None => groups.push((key, vec![element])),
        }
    }
    groups.iter().map(|(key, group)| (*key, value_of(group))).collect()
}

fn aggregate(aggregation: Aggregation, group: &Vector) -> f64 {
    let values = group.iter().map(|(_, value)| *value);
    match aggregation {
        Aggregation::Sum => values.sum(),
        Aggregation::Avg => values.sum::<f64>() / group.len() as f64,
        Aggregation::Min => values.fold(f64::NAN, f64::min),
        Aggregation::Max => values.fold(f64::NAN, f64::max),
        Aggregation::Count => group.len() as f64,
    }
}

/// Finds the bucket that holds the quantile, and assumes that its observations are spread evenly. In the `+Inf` bucket,
/// the result is the highest finite bound.
fn histogram_quantile(quantile: f64, group: &Vector) -> f64 {
    let mut buckets: Vec<(u64, f64)> = Vec::new();
    for (number, bound_us) in (1..).zip(BOUNDS_US) {
        if let Some(&(_, count)) = group.iter().find(|(Labels([.., bucket]), _)| *bucket == number) {
            // Extrapolation can leave a bucket below its predecessor.
            let floor = buckets.last().map_or(count, |(_, below)| *below);
            buckets.push((bound_us, if count < floor { floor } else { count }));
        }
    }
    let Some((&(u64::MAX, total), finite @ [_, ..])) = buckets.split_last() else { return f64::NAN };
    if total == 0.0 {
        return f64::NAN;
    }
    let (rank, mut low, mut below) = (quantile * total, 0.0, 0.0);
    for &(bound_us, count) in finite {
        let high = bound_us as f64 / 1e6;
        if count >= rank {
            return low + (high - low) * ((rank - below) / (count - below));
        }
        (low, below) = (high, count);
    }
    low
}
