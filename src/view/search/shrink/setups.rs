//! Random simplifications of a plan's setup.

use std::rc::Rc;

use serde_json::Value;

use super::plan::Plan;
use crate::draw::{below, one_in, pick};
use crate::protocol::NodeId;
use crate::sim::random::Stream;
use crate::sim::{Address, ClientOptions, DiskOptions, LinkOptions, Workload};
use crate::subject::{Act, BREAK_RULES, Setup};

/// Smaller clusters have no majority that differs from all nodes, so they teach little.
const NODES_MIN: u16 = 3;

/// The options that differ from their defaults, apart from the broken rules, each with its JSON pointer.
pub(crate) fn changed_options<'a>(setup: &'a Setup, defaults: &Value) -> Vec<(String, &'a Value)> {
    fn collect<'a>(path: String, value: &'a Value, default: &Value, all: &mut Vec<(String, &'a Value)>) {
        match value.as_object() {
            _ if value == default => {}
            // An object with other fields than its default is a variant of an enum, and changes as a whole.
            Some(fields) if path.is_empty() || fields.keys().all(|name| default.get(name).is_some()) => {
                for (name, field) in fields.iter().filter(|(name, _)| *name != BREAK_RULES) {
                    collect(format!("{path}/{name}"), field, default.get(name).unwrap_or(&Value::Null), all);
                }
            }
            _ => all.push((path, value)),
        }
    }
    let mut all = Vec::new();
    collect(String::new(), &setup.options, defaults, &mut all);
    all
}

/// Whether the options agree in every switch and named choice.
pub(super) fn has_same_choices(one: &Setup, other: &Setup) -> bool {
    let is_kept_in = |one: &Setup, other: &Setup| {
        let fields = one.options.as_object().into_iter().flatten();
        fields
            .filter(|(_, it)| it.is_boolean() || it.is_string())
            .all(|(name, it)| other.options.get(name) == Some(it))
    };
    is_kept_in(one, other) && is_kept_in(other, one)
}

/// The number of values in an option: 1, or more for a list.
pub(super) fn length(value: &Value) -> u64 {
    1 + value.as_array().map_or(0, |items| items.iter().map(length).sum())
}

/// Removes an option, which gives it its default.
pub(super) fn reset_option(setup: &mut Setup, name: &str) {
    if let Some(fields) = Rc::make_mut(&mut setup.options).as_object_mut() {
        fields.remove(name);
    }
}

/// Cuts off the end of a list, or of a list in it.
fn shorten(items: &mut Vec<Value>, stream: &mut Stream) {
    let at = below(items.len(), stream);
    match items.get_mut(at) {
        Some(Value::Array(inner)) => shorten(inner, stream),
        _ => items.truncate(at),
    }
}

/// Resets or shortens some options, or removes nodes. Returns whether anything changed.
pub(super) fn simplify_protocol(plan: &mut Plan, defaults: &Value, stream: &mut Stream) -> bool {
    if plan.setup.nodes > NODES_MIN && one_in(3, stream) {
        for _ in 0..=below((plan.setup.nodes - NODES_MIN).into(), stream) {
            remove_node(plan, NodeId(below(plan.setup.nodes.into(), stream) as u16));
        }
        return true;
    }
    let before = plan.setup.clone();
    let changed = changed_options(&before, defaults);
    for _ in 0..pick(&[1, 1, 2, 4, 16], stream).unwrap_or(1) {
        let Some((path, _)) = changed.get(below(changed.len(), stream)) else { return false };
        match (Rc::make_mut(&mut plan.setup.options).pointer_mut(path), defaults.pointer(path)) {
            (Some(Value::Array(items)), _) if !one_in(3, stream) => shorten(items, stream),
            (Some(value), Some(default)) => value.clone_from(default),
            _ => reset_option(&mut plan.setup, path.trim_start_matches('/')),
        }
    }
    true
}

/// Simplifies the clients, the workload, the network, the disks or the script. Returns whether anything changed.
/// A timed protocol, which is not `asynchronous`, keeps the latencies that it was configured for.
pub(super) fn simplify_surroundings(setup: &mut Setup, asynchronous: bool, stream: &mut Stream) -> bool {
    fn set<T: PartialEq>(field: &mut T, value: T) -> bool {
        std::mem::replace(field, value) != *field
    }
    let reliable = LinkOptions { loss_ppm: 0, duplication_ppm: 0, ..setup.network };
    match below(9, stream) {
        0 | 1 => {
            let fewer = below(setup.clients.into(), stream) as u16;
            set(&mut setup.clients, fewer)
        }
        2 => set(&mut setup.workload, None),
        3 => set(&mut setup.network, reliable),
        4 if asynchronous => set(&mut setup.network, LinkOptions::default()),
        5 if asynchronous => set(&mut setup.disk, DiskOptions::default()),
        6 => set(&mut setup.client, ClientOptions::default()),
        7 if setup.workload.is_some() => set(&mut setup.workload, Some(Workload::default())),
        8 if !setup.script.is_empty() => {
            let start = below(setup.script.len(), stream);
            let end = if one_in(3, stream) { setup.script.len() } else { start + 1 };
            setup.script.drain(start..end);
            true
        }
        _ => false,
    }
}

/// The last node takes the place of the removed one, whose interventions are dropped.
fn remove_node(plan: &mut Plan, removed: NodeId) {
    plan.setup.nodes -= 1;
    let last = NodeId(plan.setup.nodes);
    let rename = |node: &mut NodeId| {
        if *node == last {
            *node = removed;
        }
    };
    let rename_party = |party: &mut Address| {
        if let Address::Node(node) = party {
            rename(node);
        }
    };
    // A list with one item for each node probably describes the nodes. If not, the setup is refused or the run passes.
    for option in
        Rc::make_mut(&mut plan.setup.options).as_object_mut().into_iter().flat_map(|all| all.values_mut())
    {
        if let Some(items) = option.as_array_mut().filter(|items| items.len() == last.index() + 1) {
            items.swap_remove(removed.index());
        }
    }
    let gone = Address::Node(removed);
    plan.entries.retain_mut(|entry| {
        if let Act::Partition { groups } = &mut entry.act {
            groups.iter_mut().for_each(|group| group.retain(|node| *node != removed));
            groups.retain(|group| !group.is_empty());
            if groups.is_empty() {
                return false;
            }
        }
        let label = entry.aim.as_mut().map(|aim| aim.label_mut());
        if entry.act.parties().contains(&gone)
            || label.as_ref().is_some_and(|label| label.to == gone || label.from == Some(gone))
        {
            return false;
        }
        if let Some(label) = label {
            label.from.iter_mut().chain([&mut label.to]).for_each(rename_party);
        }
        entry.trigger.take_if(|(party, _)| *party == Some(gone));
        entry.trigger.iter_mut().filter_map(|(party, _)| party.as_mut()).for_each(rename_party);
        match &mut entry.act {
            Act::Crash { node, .. }
            | Act::Restart { node }
            | Act::Pause { node }
            | Act::Resume { node }
            | Act::Clock { node, .. }
            | Act::Disk { node: Some(node), .. }
            | Act::CorruptTail { node }
            | Act::LoseDisk { node }
            | Act::Operation { node, .. } => rename(node),
            Act::Cut { from, to, .. } | Act::Mend { from, to } | Act::Link { from, to, .. } => {
                [from, to].into_iter().for_each(rename_party);
            }
            Act::Partition { groups } => groups.iter_mut().flatten().for_each(rename),
            _ => {}
        }
        true
    });
}
