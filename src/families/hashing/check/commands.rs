//! Commands of every shape, and counters that show which shapes a history contains.

use std::sync::Arc;

use lamplight_check::audit::Audit;
use lamplight_check::history::OperationOf;
use lamplight_check::key_value::draw_unusual_text;
use lamplight_protocol::ClientId;
use lamplight_sim::random::Stream;

use crate::protocol::store::{Answer, Command, Server, VersionVector, key_name};

/// How far back in the history keys and contexts are reused.
const RECENT: usize = 48;
/// One run in this many writes one key without a context until it reaches the limit on siblings.
const CROWDED_EVERY: u64 = 16;

/// Draws a command. Unlike the workload, it also writes with the context of a recent or outdated read, reads keys that only
/// exist from the start, and uses empty, non-ASCII and long keys and values.
pub(super) fn draw(
    (seed, initial_keys): (u64, u32),
    client: ClientId,
    history: &[OperationOf<Server>],
    stream: &mut Stream,
) -> Command {
    let recent = || history.iter().rev().take(RECENT);
    let fresh = format!("{client}:{}", history.len());
    let value = if stream.chance(100_000) { draw_unusual_text(&fresh, stream) } else { Arc::from(fresh) };
    if seed.is_multiple_of(CROWDED_EVERY) && stream.chance(900_000) {
        return Command::Put { key: "crowded".into(), value, context: VersionVector::default() };
    }
    let key = match (stream.between(0, 19), recent().nth(stream.between(0, 3) as usize)) {
        (0, _) => draw_unusual_text("key", stream),
        (1..=3, _) | (_, None) => key_name(stream.between(0, initial_keys.into()) as u32),
        (_, Some(operation)) => operation.command.key().clone(),
    };
    match stream.between(0, 11) {
        0..=4 => Command::Get { key },
        5 => Command::Update { key, value },
        6 => Command::Delete { key },
        7 => Command::Put { key, value, context: VersionVector::default() },
        _ => {
            let mut reads = recent().filter_map(|operation| match &operation.answered {
                Some((_, Answer::Versions { siblings })) => Some((operation.command.key(), siblings)),
                _ => None,
            });
            let age = if stream.chance(500_000) { 0 } else { stream.between(1, 8) as usize };
            match reads.nth(age) {
                Some((key, siblings)) => {
                    Command::Put { key: key.clone(), value, context: siblings.context() }
                }
                None => Command::Get { key },
            }
        }
    }
}

/// Counts the completed commands by shape and outcome.
pub(super) fn count_shapes(history: &[OperationOf<Server>], audit: &mut Audit) {
    use {Answer as A, Command as C};
    type Shape = fn(&Command, &Answer) -> bool;
    let shapes: [(&str, Shape); 11] = [
        ("get, key absent", |_, answer| matches!(answer, A::Versions { siblings } if siblings.is_empty())),
        ("get, one version", |_, answer| matches!(answer, A::Versions { siblings } if siblings.len() == 1)),
        ("get, siblings", |_, answer| matches!(answer, A::Versions { siblings } if siblings.len() > 1)),
        (
            "get, key deleted",
            |_, answer| matches!(answer, A::Versions { siblings } if siblings.are_deleted()),
        ),
        (
            "put with a context",
            |command, _| matches!(command, C::Put { context, .. } if context.iter().len() > 0),
        ),
        (
            "put without a context",
            |command, _| matches!(command, C::Put { context, .. } if context.iter().len() == 0),
        ),
        ("write refused, too many siblings", |_, answer| matches!(answer, A::TooManySiblings)),
        ("update", |command, _| matches!(command, C::Update { .. })),
        ("delete", |command, _| matches!(command, C::Delete { .. })),
        ("empty key", |command, _| command.key().is_empty()),
        (
            "empty value",
            |command, _| matches!(command, C::Put { value, .. } | C::Update { value, .. } if value.is_empty()),
        ),
    ];
    for (name, has_shape) in shapes {
        let matching = history.iter().filter(|operation| {
            operation.answered.as_ref().is_some_and(|(_, answer)| has_shape(&operation.command, answer))
        });
        audit.count(name, matching.count() as u64);
    }
}
