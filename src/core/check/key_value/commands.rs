//! Key-value commands of every shape, and counters that show which shapes a history contains.

use std::sync::Arc;

use crate::audit::Audit;
use crate::history::Operation;
use crate::protocol::ClientId;
use crate::protocol::key_value::{Command, Outcome, TEXT_BYTES_MAX};
use crate::sim::random::Stream;

/// How far back in the history keys and values are reused.
const RECENT: usize = 24;

/// The value that a command tries to write.
fn written(command: &Command) -> Option<&Arc<str>> {
    match command {
        Command::Put { value, .. } | Command::CompareAndSet { value, .. } => Some(value),
        Command::Get { .. } | Command::Delete { .. } => None,
    }
}

/// Empty, non-ASCII or as long as allowed. `tag` makes the last two distinct.
pub fn draw_unusual_text(tag: &str, stream: &mut Stream) -> Arc<str> {
    match stream.between(0, 4) {
        0 | 1 => Arc::from(""),
        2 | 3 => Arc::from(format!("灯 \"{tag}\"")),
        _ => Arc::from(format!("{tag:x<TEXT_BYTES_MAX$}")),
    }
}

/// Draws a command for [`crate::Checkable::draw_command`]. It reuses recent keys and values, so a compare-and-set
/// sometimes matches, sometimes expects an overwritten value, and sometimes restores one (ABA).
pub fn draw_command<A>(client: ClientId, history: &[Operation<Command, A>], stream: &mut Stream) -> Command {
    let recent = || history.iter().rev().take(RECENT).map(|operation| &operation.command);
    let key = match recent().nth(stream.between(0, 3) as usize) {
        _ if stream.chance(30_000) => draw_unusual_text("key", stream),
        Some(command) => Arc::from(command.key()),
        None => Arc::from("a"),
    };
    let values: Vec<&Arc<str>> =
        recent().filter(|command| command.key() == &*key).filter_map(written).collect();
    let older = values.get(stream.between(0, 3) as usize).copied().cloned();
    let fresh = format!("{client}:{}", history.len());
    let value = match (stream.between(0, 9), &older) {
        (0, Some(older)) => older.clone(),
        (1, _) => draw_unusual_text(&fresh, stream),
        _ => Arc::from(fresh),
    };
    match stream.between(0, 11) {
        0 | 1 => Command::Get { key },
        2 | 3 => Command::Put { key, value },
        4 => Command::Delete { key },
        5..=8 => Command::CompareAndSet { key, expected: values.first().copied().cloned(), value },
        9 => Command::CompareAndSet { key, expected: older, value },
        // The empty value must not match an absent key.
        10 => Command::CompareAndSet { key, expected: Some(Arc::from("")), value },
        _ => Command::CompareAndSet { key, expected: None, value },
    }
}

/// Counts the acknowledged commands by shape and outcome. `outcome` is as for [`super::judge`].
pub fn count_shapes<A>(
    history: &[Operation<Command, A>],
    outcome: impl Fn(&A) -> Option<Outcome>,
    audit: &mut Audit,
) {
    use {Command as C, Outcome as O};
    type Shape = fn(&Command, &Outcome) -> bool;
    let shapes: [(&str, Shape); 12] = [
        ("get, key present", |_, outcome| matches!(outcome, O::Value(Some(_)))),
        ("get, key absent", |_, outcome| matches!(outcome, O::Value(None))),
        ("put", |command, _| matches!(command, C::Put { .. })),
        ("delete", |command, _| matches!(command, C::Delete { .. })),
        ("compare-and-set expecting a value, matched", |command, outcome| {
            matches!((command, outcome), (C::CompareAndSet { expected: Some(_), .. }, O::Swapped(true)))
        }),
        ("compare-and-set expecting a value, failed", |command, outcome| {
            matches!((command, outcome), (C::CompareAndSet { expected: Some(_), .. }, O::Swapped(false)))
        }),
        ("compare-and-set expecting no value, matched", |command, outcome| {
            matches!((command, outcome), (C::CompareAndSet { expected: None, .. }, O::Swapped(true)))
        }),
        ("compare-and-set expecting no value, failed", |command, outcome| {
            matches!((command, outcome), (C::CompareAndSet { expected: None, .. }, O::Swapped(false)))
        }),
        ("empty key", |command, _| command.key().is_empty()),
        ("empty value", |command, _| written(command).is_some_and(|value| value.is_empty())),
        ("key of maximum length", |command, _| command.key().len() == TEXT_BYTES_MAX),
        ("value of maximum length", |command, _| written(command).is_some_and(|v| v.len() == TEXT_BYTES_MAX)),
    ];
    let acknowledged: Vec<(&Command, Outcome)> = history
        .iter()
        .filter_map(|operation| Some((&operation.command, outcome(&operation.answered.as_ref()?.1)?)))
        .collect();
    for (name, has_shape) in shapes {
        let count = acknowledged.iter().filter(|(command, outcome)| has_shape(command, outcome)).count();
        audit.count(name, count as u64);
    }
}
