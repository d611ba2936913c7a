//! Checks lin-kv for linearizability.

use lamplight_history::{Simulated, check_simulated};
use lamplight_protocol::key_value::{Command, Outcome};
use lamplight_scene::say;

use super::{Case, Contradiction, Verdict};
use crate::history::{StoreOperation, line};
use crate::maelstrom::history::{Call, NEVER};
use crate::maelstrom::{Missing, Reply, Request};
use crate::text::clipped;

pub(super) fn check(&Case { history, lang, .. }: &Case) -> Verdict {
    let until = |step| Vec::from_iter(history.until(step).filter_map(|it| on_store(it, step)));
    let operations = until(NEVER);
    let (step, key, text, cited) = match check_simulated(&operations, lang) {
        Simulated::Linearizable => return Verdict::Holds,
        Simulated::Unobserved => return Verdict::Lacks(Missing::Observation),
        Simulated::Undecided => return Verdict::OutOfBudget,
        Simulated::Contradiction { step, key, text, cited } => (step, key, text, cited),
    };
    // A refusal removes its operation, so the history may become wrong only when one that was in flight is refused.
    let ended = history.ended();
    let is_wrong = |end| matches!(check_simulated(&until(end), lang), Simulated::Contradiction { .. });
    let in_flight = Vec::from_iter(ended.iter().filter(|it| it.asked < step && it.ended >= step));
    // A wrong history stays wrong, so a binary search finds that one.
    let last = in_flight.get(in_flight.partition_point(|it| !is_wrong(it.ended))).copied();
    let step = last.or(ended.last()).map_or(step, |it| it.ended);
    let mut evidence = say!(
        lang,
        "Key {key} is not linearizable. {} The operations:",
        "键 {key} 不满足线性一致性。{}涉及的操作：",
        clipped(&text, usize::MAX)
    );
    evidence
        .extend(('A'..).zip(&cited).map(|(letter, it)| format!("\n  {letter} = {}", line(it).trim_start())));
    let mut found = Contradiction::new(step, [], evidence);
    let ends = cited.iter().flat_map(|it| [Some(it.asked), it.answered.as_ref().map(|it| it.0)]);
    found.finding.related_steps.extend(ends.flatten().filter(|related| *related < step));
    Verdict::Violated(found)
}

/// The operation as it is known after this step. `None` if it definitely failed.
fn on_store(call: &Call, step: u32) -> Option<StoreOperation> {
    let text = |number: u32| number.to_string().into();
    let command = match call.request {
        Request::Read { key } => Command::Get { key: text(key?) },
        Request::Write { key, value } => Command::Put { key: text(key), value: text(value) },
        Request::Cas { key, from, to } => {
            Command::CompareAndSet { key: text(key), expected: Some(text(from)), value: text(to) }
        }
        _ => return None,
    };
    let outcome = match (&call.reply, &call.request) {
        _ if call.ended > step => None,
        (Reply::Failed, _) => return None,
        (Reply::Absent, _) => Some(Outcome::Value(None)),
        (Reply::Value(value), _) => Some(Outcome::Value((value != "null").then(|| value.as_str().into()))),
        (Reply::Mismatch, _) => Some(Outcome::Swapped(false)),
        (Reply::Done, Request::Cas { .. }) => Some(Outcome::Swapped(true)),
        (Reply::Done, _) => Some(Outcome::Applied),
        _ => None,
    };
    Some(StoreOperation {
        client: call.client,
        request: call.number,
        command,
        asked: call.asked,
        reached: Vec::new(),
        answered: outcome.map(|it| (call.ended, it)),
    })
}
