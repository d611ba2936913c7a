//! Messages that arrived twice, late or never.

use std::collections::{BTreeMap, BTreeSet};

use lamplight_scene::say;

use super::Clue;
use super::trace::{Step, Trace};
use crate::body::Body;

/// Several times the delay of a healthy link.
const LATE_MS: u64 = 50;

/// Says how old a step's message is, if it is late.
pub(super) fn delay(trace: &Trace, step: &Step) -> Option<String> {
    let sender = step.message().and(trace.cause(step))?;
    let ms = step.detail.time_us.saturating_sub(sender.detail.time_us) / 1_000;
    (ms >= LATE_MS).then(|| {
        say!(
            trace.lang,
            "The message that it receives is {ms} ms old.",
            "它收到的是 {ms} ms 之前发出的消息。"
        )
    })
}

/// The steps that handle a message with the same key as an earlier one at their node.
fn repeats<K: Ord>(trace: &Trace, key: fn(&Step) -> Option<K>) -> Vec<Clue<'_>> {
    let mut arrivals = BTreeMap::new();
    let clues = trace.steps.iter().filter_map(|step| {
        let first = *arrivals.entry((step.node(), key(step)?)).or_insert(step.number());
        let line = *step.lines().first().filter(|_| first != step.number())?;
        let remark = say!(
            trace.lang,
            "The same content had already arrived in step {first}.",
            "相同内容的消息已在第 {first} 步到达过。"
        );
        Some(Clue { step, line, remark })
    });
    clues.collect()
}

/// The last copy that the network made, and that its receiver acted on.
pub(super) fn duplicate(trace: &Trace) -> Option<Clue<'_>> {
    let copies = repeats(trace, |step| Some((step.detail.cause?, step.message()?.1.0.clone())));
    let is_news = |body: Body| body.in_reply_to().is_none() && !body.kind().ends_with("_ok");
    copies.into_iter().rfind(|it| it.step.changes_view() || it.step.sends().any(|(_, _, body)| is_news(body)))
}

/// The last request that a node got again, from any sender.
pub(super) fn repeated(trace: &Trace) -> Option<Clue<'_>> {
    repeats(trace, |step| step.call().map(Body::content)).pop()
}

/// The last step that handled another node's request, or else the last one that sent any.
pub(super) fn last_request(trace: &Trace) -> Option<Clue<'_>> {
    let step = trace.steps.iter().rfind(|it| it.call().is_some());
    step.map(|it| Clue::of_change(trace, it)).or_else(|| last_send(trace))
}

/// The last message that changed a shown `balance`.
pub(super) fn last_transfer(trace: &Trace) -> Option<Clue<'_>> {
    trace.steps.iter().rfind(|it| it.call().is_some() && it.changes("balance")).map(Clue::of)
}

pub(super) fn last_send(trace: &Trace) -> Option<Clue<'_>> {
    trace.steps.iter().rfind(|it| it.sends().any(|(_, _, body)| body.in_reply_to().is_none())).map(Clue::of)
}

/// The last message to or from a step's node of which no copy arrived.
pub(super) fn undelivered<'a>(trace: &'a Trace, last: &Step) -> Option<Clue<'a>> {
    let node = last.node()?;
    let arrivals = trace.steps.iter().filter_map(|it| Some((it.node()?, it.message()?.1.content())));
    let arrivals = BTreeSet::from_iter(arrivals);
    let mut old = trace.until(last).filter(|it| it.detail.time_us + 1_000 * LATE_MS < last.detail.time_us);
    old.find_map(|step| {
        let (line, to, body) = step.sends().find(|(_, to, body)| {
            (*to == node || step.node() == Some(node))
                && body.in_reply_to().is_none()
                && !arrivals.contains(&(*to, body.content()))
        })?;
        let ms = (last.detail.time_us - step.detail.time_us) / 1_000;
        let mut remark = say!(
            trace.lang,
            "No copy of this {} reaches {to} in the next {ms} ms.",
            "此后 {ms} ms 内，{to} 始终没有收到这条 {}。",
            body.kind()
        );
        // A later batch may carry the same data.
        let is_alike = |it: &&Step| {
            it.node() == Some(to)
                && it
                    .message()
                    .is_some_and(|(from, later)| Some(from) == step.node() && later.kind() == body.kind())
        };
        if let Some(later) = trace.until(last).take_while(|it| it.number() > step.number()).find(is_alike) {
            let number = later.number();
            remark += &say!(
                trace.lang,
                " One with other contents arrives in step {number}.",
                "第 {number} 步收到了一条内容不同的同类消息。"
            );
        }
        Some(Clue { step, line, remark })
    })
}
