//! The order of a list's versions: the longest read gives it, and every append that it lacks comes later.

use std::collections::BTreeSet;

use super::anomaly::{Basis, Reason, WrongRead};
use super::graph::LAST_WRITE;
use super::inference::{Accesses, Inference, Read};
use crate::value::Value;

/// Adds the ww and rw edges of one key.
pub(super) fn infer<'a>(
    inference: &mut Inference<'a>,
    key: &'a Value,
    accesses: &Accesses<'a>,
    external: &[&Read<'a>],
) {
    for read in accesses.reads.iter().filter(|read| !matches!(read.value, Value::Nil | Value::List(_))) {
        inference.report(WrongRead::Garbage, &[read.by], key, read.value);
    }
    let Some(order) = version_order(inference, key, accesses) else { return };
    let versions = Vec::from_iter(order.iter().map(|value| {
        accesses
            .writes
            .get(value)
            .filter(|write| inference.is_committed(write))
            .map(|write| (value, write.by))
    }));
    let seen = BTreeSet::from_iter(order);
    let unseen = accesses.writes.iter().filter(|(value, write)| write.is_final && !seen.contains(*value));
    let later = inference.writers(unseen.map(|(_, write)| write));
    let graph = &mut inference.graph;

    let committed = || versions.iter().flatten().copied();
    for ((value, from), (next, to)) in committed().zip(committed().skip(1)) {
        graph.link(from, to, Reason::Ww { key, value, next, basis: Basis::List });
    }
    if let Some((value, from)) = committed().next_back() {
        for to in &later {
            graph.link(from, *to, Reason::Ww { key, value, next: LAST_WRITE, basis: Basis::Absent });
        }
    }
    let mut later = graph.chain(later.into_iter());
    for read in external {
        let missed = |next| {
            let basis = if read.elements.is_empty() { Basis::Initial } else { Basis::Absent };
            Reason::Rw { key, value: read.version(), next, basis }
        };
        match versions.get(read.elements.len()) {
            Some(Some((next, to))) => graph.link(read.by, *to, missed(*next)),
            // The longest read has G1a or garbage, which every model with rw edges forbids.
            Some(None) => {}
            None => graph.link_all(read.by, &mut later, None, missed(LAST_WRITE)),
        }
    }
}

/// `None` if the reads do not agree on one.
fn version_order<'a>(inference: &mut Inference, key: &Value, accesses: &Accesses<'a>) -> Option<&'a [Value]> {
    let longest = accesses.reads.iter().rev().max_by_key(|read| read.elements.len())?;
    let mut is_agreed = check_elements(inference, key, accesses, longest);
    for read in accesses.reads.iter().filter(|read| !longest.elements.starts_with(read.elements)) {
        check_elements(inference, key, accesses, read);
        inference.report(WrongRead::Diverged, &[read.by, longest.by], key, read.value);
        is_agreed = false;
    }
    is_agreed.then_some(longest.elements)
}

/// Reports repeated and reordered elements. Returns whether the elements are distinct.
fn check_elements(inference: &mut Inference, key: &Value, accesses: &Accesses, read: &Read) -> bool {
    let mut seen = BTreeSet::new();
    for element in read.elements {
        if !seen.insert(element) {
            inference.report(WrongRead::Duplicate, &[read.by], key, element);
        }
        if let Some(write) = accesses.writes.get(element)
            && write.previous.is_some_and(|previous| !seen.contains(previous))
        {
            inference.report(WrongRead::Reordered, &[read.by, write.by], key, element);
        }
    }
    seen.len() == read.elements.len()
}
