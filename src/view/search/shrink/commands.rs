//! Turns a workload into a few explicit commands with plain values.

use serde_json::Value;

use super::plan::Plan;
use crate::draw::{below, one_in};
use crate::protocol::key_value::TEXT_BYTES_MAX;
use crate::sim::random::Stream;
use crate::subject::{Act, COMMANDS_MAX, Run, Setup, Subject};
use crate::trial::Trace;

/// Values that a reader tells apart at a glance.
const VALUES: [&str; 12] =
    ["coffee", "tea", "milk", "juice", "cocoa", "soda", "water", "cider", "latte", "mocha", "chai", "cola"];

/// Moves the trace's commands into the plan's script, each at the time at which it was sent. Returns whether the trace has
/// all of them.
pub(super) fn script(plan: &mut Plan, trace: &Trace) -> bool {
    let is_load = |act: &Act| matches!(act, Act::Command { .. } | Act::Workload { .. });
    plan.entries.retain(|entry| !is_load(&entry.act));
    plan.setup.workload = None;
    plan.setup.script.retain(|line| !is_load(&line.act));
    plan.setup.script.extend(trace.commands.iter().map(|(_, command)| command.clone()));
    plan.setup.script.sort_by_key(|line| line.at_us);
    trace.commands.len() < COMMANDS_MAX
}

/// Removes one command from the script, or a stretch of them. Returns whether there was one.
pub(super) fn remove(setup: &mut Setup, stream: &mut Stream) -> bool {
    let count = setup.script.len();
    let first = below(count, stream);
    let chosen = first..=first + if one_in(3, stream) { below(count - first, stream) } else { 0 };
    let mut positions = 0..;
    setup.script.retain(|line| {
        let is_chosen = positions.next().is_some_and(|at| chosen.contains(&at));
        !(is_chosen && matches!(line.act, Act::Command { .. }))
    });
    setup.script.len() < count
}

/// The run with words in place of generated values such as `c1.1203`, plainest first. The later ones keep the empty and then all
/// unusual texts, in case the failure needs them.
pub(crate) fn with_plain_values(subject: &dyn Subject, run: &Run) -> Vec<Run> {
    let tests: [fn(&str) -> bool; 3] = [
        |text| is_generated(text) || is_unusual(text) || text.is_empty(),
        |text| is_generated(text) || is_unusual(text),
        is_generated,
    ];
    let mut runs = Vec::from_iter(tests.into_iter().filter_map(|test| renamed(subject, run, test)));
    runs.dedup_by_key(|(count, _)| *count);
    runs.into_iter().map(|(_, run)| run).collect()
}

/// Also counts the values that are replaced. `None` if there are none, or too many.
fn renamed(subject: &dyn Subject, run: &Run, is_replaced: fn(&str) -> bool) -> Option<(usize, Run)> {
    let (mut plain, mut known) = (run.clone(), Vec::new());
    let scripted = plain.setup.script.iter_mut().map(|line| &mut line.act);
    for act in scripted.chain(plain.interventions.iter_mut().map(|(_, act)| act)) {
        if let Act::Command { command, .. } = act {
            *command = subject.edit_command(command, &mut |value| rename(value, is_replaced, &mut known))?;
        }
    }
    (1..=VALUES.len()).contains(&known.len()).then_some((known.len(), plain))
}

/// `known` has the generated values so far, in the order of [`VALUES`].
fn rename(value: &mut Value, is_replaced: fn(&str) -> bool, known: &mut Vec<String>) {
    match value {
        Value::String(text) if is_replaced(text) => {
            let at = known.iter().position(|other| other == text).unwrap_or_else(|| {
                known.push(text.clone());
                known.len() - 1
            });
            if let Some(word) = VALUES.get(at) {
                *text = (*word).to_owned();
            }
        }
        Value::Array(items) => items.iter_mut().for_each(|item| rename(item, is_replaced, known)),
        Value::Object(fields) => fields.values_mut().for_each(|field| rename(field, is_replaced, known)),
        _ => {}
    }
}

/// The checker draws such texts to test encodings and limits.
fn is_unusual(text: &str) -> bool {
    !text.is_ascii() && text.contains('"') || text.len() == TEXT_BYTES_MAX
}

/// Workloads make a value unique by writing a number after the client's name.
fn is_generated(text: &str) -> bool {
    let numbers = text.strip_prefix('c').and_then(|rest| rest.split_once(['.', ':']));
    numbers.is_some_and(|(client, number)| client.parse::<u16>().is_ok() && number.parse::<u32>().is_ok())
}
