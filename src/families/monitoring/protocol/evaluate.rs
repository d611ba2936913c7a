//! Evaluates PromQL as Prometheus 3 does, or with `prometheus_3` off as Prometheus 2.42 does.
//!
//! Values are `f64`, with only the four basic operations and the square root, which give the same result on every platform. The bits of a
//! NaN do not, so a value becomes a [`Value`] before it enters any state or message.

use std::fmt;

use lamplight_protocol::NodeId;
use serde::Serialize;

use super::alerts::Name;
use super::metrics::{BOUNDS_US, JOB, LabelSet, Labels, decimal};
use super::promql::{Aggregation, Expr, RangeFunction, Selector, SetOperator};
use super::tsdb::{Round, Tsdb, Window};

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
                let Some(at_ms) = at_ms.checked_sub(selector.offset_ms) else { return Vec::new() };
                let window = tsdb.lookback(at_ms);
                select(selector, tsdb, &|target, column| tsdb.instant(target, column, &window))
            }
            Expr::Range { function, selector, range_ms } => {
                let Some(at_ms) = at_ms.checked_sub(selector.offset_ms) else { return Vec::new() };
                let window = tsdb.window(at_ms, *range_ms);
                select(selector, tsdb, &|target, column| {
                    function.apply(tsdb, (target, column), &window, *range_ms)
                })
            }
            Expr::Absent(labels, inner) => {
                Vec::from_iter(inner.vector(tsdb, at_ms).is_empty().then_some((*labels, 1.0)))
            }
            Expr::Aggregate(aggregation, kept, inner) => reduce(inner.vector(tsdb, at_ms), *kept, &|group| {
                aggregate(*aggregation, group.iter().map(|(_, value)| *value))
            }),
            Expr::Quantile(quantile, inner) => {
                let mut buckets = inner.vector(tsdb, at_ms);
                buckets.retain(|(Labels([.., bucket], _), _)| *bucket != 0);
                reduce(buckets, [true, true, false, true], &|group| histogram_quantile(*quantile, group))
            }
            Expr::Binary(operator, left, right) => {
                combine(left, right, tsdb, at_ms, &|left, right, kept| operator.apply(left, right, kept))
            }
            Expr::Truth(operator, left, right) => {
                combine(left, right, tsdb, at_ms, &|left, right, _| Some(operator.truth(left, right)))
            }
            // Prometheus's "Operators" page, "Logical/set binary operators".
            Expr::Set(operator, left, right) => {
                let (mut lefts, mut rights) = (left.vector(tsdb, at_ms), right.vector(tsdb, at_ms));
                match operator {
                    SetOperator::And => lefts.retain(|(labels, _)| value_of(&rights, labels).is_some()),
                    SetOperator::Unless => lefts.retain(|(labels, _)| value_of(&rights, labels).is_none()),
                    SetOperator::Or => {
                        rights.retain(|(labels, _)| value_of(&lefts, labels).is_none());
                        lefts.append(&mut rights);
                    }
                }
                lefts
            }
        }
    }
}

fn value_of(vector: &Vector, labels: &Labels) -> Option<f64> {
    vector.iter().find(|(other, _)| other == labels).map(|(_, value)| *value)
}

/// Pairs each element with a number, or with the element that has the same labels. `apply` gets the left value, the right
/// value, and the value that a filter keeps.
fn combine(
    left: &Expr,
    right: &Expr,
    tsdb: &Tsdb,
    at_ms: u64,
    apply: &dyn Fn(f64, f64, f64) -> Option<f64>,
) -> Vector {
    let (lefts, rights) = (left.vector(tsdb, at_ms), right.vector(tsdb, at_ms));
    let pair = |&(labels, value): &(Labels, f64)| {
        let result = match (left.scalar(), right.scalar()) {
            (Some(number), _) => apply(number, value, value),
            (_, Some(number)) => apply(value, number, value),
            _ => apply(value, value_of(&rights, &labels)?, value),
        };
        Some((labels, result?))
    };
    if left.scalar().is_some() { &rights } else { &lefts }.iter().filter_map(pair).collect()
}

impl RangeFunction {
    fn apply(self, tsdb: &Tsdb, series: (NodeId, usize), window: &Window, range_ms: u64) -> Option<f64> {
        let mut samples = tsdb.samples(series.0, series.1, window);
        let values = || {
            let values: Vec<f64> = tsdb.samples(series.0, series.1, window).map(|(_, value)| value).collect();
            (!values.is_empty()).then_some(values)
        };
        match self {
            RangeFunction::Rate => tsdb.increase(series, window, range_ms as f64 / 1e3),
            RangeFunction::Increase => tsdb.increase(series, window, 1.0),
            RangeFunction::Irate => {
                let ((last_ms, last), (previous_ms, previous)) = (samples.next_back()?, samples.next_back()?);
                let growth = if last < previous { last } else { last - previous };
                Some(growth / ((last_ms - previous_ms) as f64 / 1e3))
            }
            RangeFunction::Last => samples.next_back().map(|(_, value)| value),
            RangeFunction::Present => samples.next_back().map(|_| 1.0),
            RangeFunction::Aggregate(aggregation) => Some(aggregate(aggregation, values()?.into_iter())),
            RangeFunction::Stddev => Some(variance(&values()?).sqrt()),
            RangeFunction::Stdvar => Some(variance(&values()?)),
            RangeFunction::Quantile(quantile) => {
                let mut values = values()?;
                values.sort_unstable_by(f64::total_cmp);
                let rank = quantile * (values.len() - 1) as f64;
                let (index, weight) = (rank as usize, rank - (rank as usize) as f64);
                let lower = values.get(index)?;
                Some(lower * (1.0 - weight) + values.get(index + 1).unwrap_or(lower) * weight)
            }
        }
    }
}

/// The population variance. Values are taken relative to the first, so that equal values give exactly 0.
fn variance(values: &[f64]) -> f64 {
    let first = values.first().copied().unwrap_or_default();
    let shifted = values.iter().map(|value| value - first);
    let mean = aggregate(Aggregation::Avg, shifted.clone());
    aggregate(Aggregation::Avg, shifted.map(|value| (value - mean) * (value - mean)))
}

fn select(selector: &Selector, tsdb: &Tsdb, read: &dyn Fn(NodeId, usize) -> Option<f64>) -> Vector {
    let job = selector.sees_job.then(|| Name::new(JOB));
    let mut vector = Vec::new();
    for target in tsdb.last().map(Round::targets).unwrap_or_default() {
        for column in selector.columns.clone() {
            let labels = Labels(Labels::of(target, column).0, job);
            if selector.matches(labels) {
                vector.extend(read(target, column).map(|value| (labels, value)));
            }
        }
    }
    vector
}

/// Groups the elements by the labels in `kept`, and gives each group one value.
fn reduce(vector: Vector, kept: LabelSet, value_of: &dyn Fn(&Vector) -> f64) -> Vector {
    let mut groups: Vec<(Labels, Vector)> = Vec::new();
    for element in vector {
        let key = element.0.only(kept);
        match groups.iter_mut().find(|(other, _)| *other == key) {
            Some((_, group)) => group.push(element),
            None => groups.push((key, vec![element])),
        }
    }
    groups.iter().map(|(key, group)| (*key, value_of(group))).collect()
}

fn aggregate(aggregation: Aggregation, values: impl ExactSizeIterator<Item = f64>) -> f64 {
    let count = values.len() as f64;
    match aggregation {
        Aggregation::Sum => values.sum(),
        Aggregation::Avg => values.sum::<f64>() / count,
        Aggregation::Min => values.fold(f64::NAN, f64::min),
        Aggregation::Max => values.fold(f64::NAN, f64::max),
        Aggregation::Count => count,
    }
}

/// Finds the bucket that holds the quantile, and assumes that its observations are spread evenly. In the `+Inf` bucket,
/// the result is the highest finite bound.
fn histogram_quantile(quantile: f64, group: &Vector) -> f64 {
    let mut buckets: Vec<(u64, f64)> = Vec::new();
    for (number, bound_us) in (1..).zip(BOUNDS_US) {
        if let Some(&(_, count)) = group.iter().find(|(Labels([.., bucket], _), _)| *bucket == number) {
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
