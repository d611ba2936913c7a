//! Linearizability of counters whose increments are retried. All copies of an increment are one operation.
//!
//! The counts in the responses give the only possible order, so this needs no search.

use std::collections::BTreeMap;

use super::ledger::{Ledger, Operation};
use super::property::{Checked, Property};
use crate::request::Request;

/// An operation whose result is known.
struct Point<'a> {
    count: i64,
    is_read: bool,
    /// When the first copy that may have taken effect was sent.
    start_us: u64,
    end_us: u64,
    operation: &'a Operation,
}

impl Point<'_> {
    fn of(operation: &Operation, start_us: u64) -> Option<Point<'_>> {
        Some(Point {
            count: operation.response()?.count,
            is_read: matches!(operation.request, Request::Read { .. }),
            start_us,
            end_us: operation.end.as_ref()?.at_us,
            operation,
        })
    }

    fn request(&self) -> String {
        self.operation.request.body().text()
    }
}

fn key_of(operation: &Operation) -> Option<&String> {
    match &operation.request {
        Request::Read { key: Some(key) } | Request::Increment { key, .. } => Some(key),
        _ => None,
    }
}

/// The copies of each increment that were not refused, in the order of their sending.
pub(super) fn increments(ledger: &Ledger) -> BTreeMap<i64, Vec<&Operation>> {
    let mut increments: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for operation in ledger.operations().filter(|it| !it.is_refused) {
        if let Request::Increment { id, .. } = operation.request {
            increments.entry(id).or_default().push(operation);
        }
    }
    increments
}

/// The ledger already has the operation's end, because a refusal can contradict an earlier response too.
pub(super) fn check(ledger: &Ledger, operation: &Operation) -> Checked {
    let increments = increments(ledger);
    // The task promises that an ID is used for one key only.
    if increments.values().any(|copies| !copies.is_sorted_by(|a, b| a.request == b.request)) {
        return Ok(());
    }
    let is_related = |it: &&Operation| key_of(it) == key_of(operation);
    let answered = ledger.operations().filter(is_related).filter_map(|it| Point::of(it, it.sent_us));
    let mut points = Vec::from_iter(answered.filter(|it| it.is_read));
    let mut open_us = Vec::new();
    for copies in increments.values() {
        let Some(start_us) = copies.first().copied().filter(is_related).map(|it| it.sent_us) else {
            continue;
        };
        let results = || copies.iter().filter_map(|it| Point::of(it, start_us));
        let Some(first) = results().min_by_key(|it| it.end_us) else {
            open_us.push(start_us);
            continue;
        };
        if let Some(other) = results().find(|it| it.count != first.count) {
            return Property::ExactlyOnce.fails(both!(
                "{} responded to “{}” with count {}, but another copy of that request had got count {}.",
                "{} 对“{}”返回了计数 {}，而同一请求先前得到的计数是 {}。",
                other.operation.node,
                other.request(),
                other.count,
                first.count
            ));
        }
        points.push(first);
    }
    open_us.sort_unstable();
    points.sort_by_key(|it| (it.count, it.is_read, it.start_us));
    check_order(&points)?;
    check_counts(&points, &open_us)
}

fn check_order(points: &[Point<'_>]) -> Checked {
    let Some(mut latest) = points.first() else { return Ok(()) };
    for (before, point) in points.iter().zip(points.iter().skip(1)) {
        if !point.is_read && point.count == before.count {
            return Property::Linearizability.fails(both!(
                "“{}” and “{}” both got count {}, so one of them was lost.",
                "“{}”和“{}”都得到了计数 {}，可见其中一次更新丢失了。",
                before.request(),
                point.request(),
                point.count
            ));
        }
        if point.end_us <= latest.start_us {
            return Property::Linearizability.fails(both!(
                "{} responded to “{}” with count {}, but before that request was sent, “{}” had already got count {}.",
                "{} 对“{}”返回了计数 {}，但在该请求发出之前，“{}”就已得到计数 {}。",
                latest.operation.node, latest.request(), latest.count, point.request(), point.count
            ));
        }
        if point.start_us > latest.start_us {
            latest = point;
        }
    }
    Ok(())
}

/// Each count that no increment returned needs an increment of unknown outcome. `open_us` has their starts.
fn check_counts(points: &[Point<'_>], open_us: &[u64]) -> Checked {
    let mut known = 0;
    for point in points {
        known += i64::from(!point.is_read);
        let most = known + open_us.partition_point(|start_us| *start_us <= point.end_us) as i64;
        if !(known..=most).contains(&point.count) {
            let possible = if known == most { most.to_string() } else { format!("{known}–{most}") };
            return Property::ExactlyOnce.fails(both!(
                "{} responded to “{}” with count {}, but the distinct increments that can have taken effect by then add up to {possible}.",
                "{} 对“{}”返回了计数 {}，但去重之后，到那时可能生效的递增共有 {possible} 次。",
                point.operation.node, point.request(), point.count
            ));
        }
    }
    Ok(())
}
