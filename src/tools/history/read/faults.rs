//! Turns the nemesis's events into intervals. Jepsen has only conventions for their names, and no verdict depends on them.

use std::collections::{BTreeMap, BTreeSet};

use super::event::{DETAIL_CHARS, Event};
use crate::history::Fault;
use crate::value::{Value, shorten};

enum Effect<'a> {
    /// Starts a fault of this kind.
    Start(&'a str),
    Repair(&'a str),
    RepairAll,
    /// Lasts only as long as the nemesis's operation.
    Brief,
}

/// `start` is a fault in `start-partition`, and a repair after `kill`. `restarts` tells them apart by their subject.
fn effect(name: &str, restarts: impl Fn(&str) -> bool) -> Effect<'_> {
    let (verb, subject) = match name.rsplit_once(['-', '_']) {
        Some((subject, verb @ ("start" | "stop"))) => (verb, subject),
        _ => name.split_once(['-', '_']).unwrap_or((name, "")),
    };
    match (verb, subject) {
        ("start", _) if restarts(subject) => Effect::Repair("kill"),
        ("start", _) => Effect::Start(subject),
        ("stop" | "heal" | "recover", "" | "all") => Effect::RepairAll,
        ("stop" | "heal" | "reset", _) => Effect::Repair(subject),
        ("kill" | "crash", _) => Effect::Start("kill"),
        ("restart", _) => Effect::Repair("kill"),
        ("pause", _) => Effect::Start("pause"),
        ("resume", _) => Effect::Repair("pause"),
        ("partition" | "isolate", _) => Effect::Start("partition"),
        ("bump" | "strobe", _) => Effect::Start(subject),
        _ => Effect::Brief,
    }
}

pub(super) fn bands(events: &[Event]) -> Vec<Fault> {
    let nemesis = Vec::from_iter(events.iter().filter(|event| event.is_nemesis()));
    let names = BTreeSet::from_iter(nemesis.iter().map(|event| &*event.function));
    let restarts = |subject: &str| match subject {
        "" => names.len() > 1 && !names.contains("stop"),
        _ => names.contains(format!("kill-{subject}").as_str()),
    };
    let mut faults: Vec<Fault> = Vec::new();
    let mut active: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    // Jepsen logs each operation of the nemesis twice: when it begins, and with its result.
    for operation in nemesis.chunk_by(|a, b| a.function == b.function).flat_map(|run| run.chunks(2)) {
        let (Some(first), Some(last)) = (operation.first(), operation.last()) else { continue };
        let fault = |end| Fault {
            name: shorten(&first.function, DETAIL_CHARS),
            detail: detail(operation),
            start: first.at,
            end,
        };
        let mut repaired = Vec::new();
        match effect(&first.function, restarts) {
            Effect::Start(kind) => {
                active.entry(kind).or_default().push(faults.len());
                faults.push(fault(None));
            }
            Effect::Brief => faults.push(fault(Some(last.at))),
            Effect::Repair(kind) => repaired = active.remove(kind).unwrap_or_default(),
            Effect::RepairAll => repaired.extend(std::mem::take(&mut active).into_values().flatten()),
        }
        for at in repaired {
            if let Some(fault) = faults.get_mut(at) {
                fault.end = Some(last.at);
            }
        }
    }
    faults
}

fn detail(operation: &[&Event]) -> String {
    let values =
        operation.iter().filter_map(|event| event.value.as_ref()).filter(|value| **value != Value::Nil);
    let mut texts =
        Vec::from_iter(values.map(|value| value.text().map_or_else(|| value.to_string(), str::to_owned)));
    texts.dedup();
    shorten(&Vec::from_iter(texts.join(" ").split_whitespace()).join(" "), DETAIL_CHARS)
}
