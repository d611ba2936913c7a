//! A PN-counter and an observed-remove set (Shapiro et al. 2011, §3.1.3 and §3.3.5).

use std::collections::BTreeSet;

use super::ledger::{Ledger, Operation};
use super::property::{Checked, Property};
use crate::request::{Request, Response};
use crate::text::plain;

pub(super) fn check(ledger: &Ledger, read: &Operation, response: &Response) -> Checked {
    let Request::Read { .. } = read.request else { return Ok(()) };
    counter(ledger, read, response.count)?;
    if BTreeSet::from_iter(&response.elements).len() < response.elements.len() {
        return Property::ValidResponses.fails(both!(
            "{} listed an element of the set twice.",
            "{} 把集合中的某个元素列出了两次。",
            read.node
        ));
    }
    let inserted = ledger
        .operations()
        .filter_map(|it| if let Request::Insert { element } = &it.request { Some(element) } else { None });
    for element in BTreeSet::from_iter(inserted.chain(&response.elements)) {
        membership(ledger, read, element, response.elements.contains(element))?;
    }
    let sees_all = |reader| {
        ledger
            .operations()
            .all(|it| matches!(it.request, Request::Read { .. }) || ledger.must_see(reader, it))
    };
    let differs =
        |other: &Response| BTreeSet::from_iter(&other.elements) != BTreeSet::from_iter(&response.elements);
    let mut reads = ledger.responses().filter(|(it, _)| it.request == read.request);
    match sees_all(read).then(|| reads.find(|(it, other)| differs(other) && sees_all(it))).flatten() {
        Some((other, _)) => Property::Convergence.fails(both!(
            "{} and {} returned different sets, although both must have seen every update.",
            "{} 和 {} 都应已看到所有更新，返回的集合却不同。",
            other.node,
            read.node
        )),
        None => Ok(()),
    }
}

fn counter(ledger: &Ledger, read: &Operation, count: i64) -> Checked {
    let (mut low, mut high, node) = (0, 0, read.node);
    for operation in ledger.operations() {
        let Request::Add { delta } = operation.request else { continue };
        let is_seen = ledger.must_see(read, operation);
        low += i64::from(if is_seen { delta } else { delta.min(0) });
        high += i64::from(if is_seen { delta } else { delta.max(0) });
    }
    let only_grows = !ledger.operations().any(|it| matches!(it.request, Request::Add { delta: ..0 }));
    let earlier = ledger
        .responses()
        .filter(|(it, _)| it.node == node && ledger.must_see(read, it))
        .map(|(_, it)| it.count)
        .max();
    if let Some(earlier) = earlier.filter(|earlier| only_grows && count >= low && count < *earlier) {
        return Property::Counter.fails(both!(
            "{node} returned {earlier} and then {count}, but no delta is negative.",
            "{node} 先返回 {earlier}，后返回 {count}，但没有任何增量是负数。"
        ));
    }
    if (low..=high).contains(&count) {
        return Ok(());
    }
    Property::Counter.fails(match low == high {
        true => both!(
            "{node} returned {count}, but the deltas add up to {low}.",
            "{node} 返回 {count}，但各增量之和为 {low}。"
        ),
        false => both!(
            "{node} returned {count}, but the deltas that it can have seen give {low} to {high}.",
            "{node} 返回 {count}，但它可能看到的增量之和在 {low} 到 {high} 之间。"
        ),
    })
}

fn membership(ledger: &Ledger, read: &Operation, element: &str, is_present: bool) -> Checked {
    let all = |request: Request| Vec::from_iter(ledger.operations().filter(|it| it.request == request));
    let (inserts, removes) =
        (all(Request::Insert { element: element.into() }), all(Request::Remove { element: element.into() }));
    // A read that returns the element has seen its only insert.
    let sightings = Vec::from_iter(
        ledger.responses().filter(|(_, it)| inserts.len() == 1 && it.elements.iter().any(|it| it == element)),
    );
    let has_seen = |later: &Operation, insert: &Operation| {
        ledger.must_see(later, insert) || sightings.iter().any(|(it, _)| ledger.must_see(later, it))
    };
    let (node, element) = (read.node, plain(&element.into()));
    let is_removed = |insert: &&Operation| {
        removes.iter().any(|remove| has_seen(remove, insert) && ledger.must_see(read, remove))
    };
    if is_present && inserts.is_empty() {
        return Property::OrSet.fails(both!(
            "{node} returned “{element}”, which no client has inserted.",
            "{node} 返回了“{element}”，但没有客户端插入过它。"
        ));
    }
    if is_present && inserts.iter().all(is_removed) {
        return Property::OrSet.fails(both!(
            "{node} returned “{element}”, but every insert of it has been removed.",
            "{node} 返回了“{element}”，但它的每次插入都已被删除。"
        ));
    }
    let survivor = inserts
        .iter()
        .find(|insert| has_seen(read, insert) && !removes.iter().any(|remove| may_see(remove, insert)));
    match survivor.filter(|_| !is_present) {
        Some(insert) => Property::OrSet.fails(both!(
            "{node}'s set lacks “{element}”, but no remove can have seen its insert at {}.",
            "{node} 的集合缺少“{element}”，但没有任何删除操作可能看到 {} 上的那次插入。",
            insert.node
        )),
        None => Ok(()),
    }
}

/// A node learns of another node's insert only through a message.
fn may_see(remove: &Operation, insert: &Operation) -> bool {
    let Some(end) = remove.end.as_ref().filter(|end| end.response.is_some()) else { return true };
    insert.sent_us < if remove.node == insert.node { end.at_us } else { end.heard_us }
}
