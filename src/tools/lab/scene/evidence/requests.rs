//! What a node did for one client's request.

use std::collections::{BTreeMap, BTreeSet};

use lamplight_protocol::{Input, NodeId};
use lamplight_scene::verdict::Verdict;
use lamplight_scene::{say, word};
use lamplight_sim::{Address, Happening};
use serde_json::Value;

use super::trace::{Step, Trace};
use super::{CLUES_MAX, Clue, messages};
use crate::body::Body;
use crate::guest::output::Action;
use crate::node::Answer;
use crate::node::monitor::property::Property;

const ROUNDS_MAX: usize = 2;

/// The arrival of the request that a client's step ends, and the steps of that node which follow from it.
fn work<'a>(trace: &'a Trace, end: &Step) -> Option<Vec<&'a Step>> {
    let Happening::Answered { request, .. } = end.detail.happening else { return None };
    let Address::Client(client) = end.detail.party? else { return None };
    let arrival = trace.until(end).find(|it| it.request() == Some((client, request)))?;
    let last = trace.cause(end).unwrap_or(end).number();
    let mut caused = BTreeSet::from([arrival.detail.index]);
    let mut own = vec![arrival];
    for step in trace.after(arrival).iter().take_while(|it| it.number() <= last) {
        if step.node().is_some() && step.detail.cause.is_some_and(|it| caused.contains(&it)) {
            caused.insert(step.detail.index);
            own.extend((step.node() == arrival.node()).then_some(step));
        }
    }
    Some(own)
}

/// The RPCs with one body, including their retries.
struct Round<'a> {
    start: &'a Step,
    line: u32,
    body: Body,
    ids: BTreeSet<u64>,
    receivers: BTreeSet<NodeId>,
}

impl<'a> Round<'a> {
    /// The last ones of a request, in order.
    fn all(work: &[&'a Step]) -> Vec<Self> {
        let mut rounds = BTreeMap::new();
        for start in work {
            for (line, to, body) in start.sends() {
                let Some(id) = body.msg_id() else { continue };
                let round = rounds.entry(body.content()).or_insert(Round {
                    start,
                    line,
                    body,
                    ids: BTreeSet::new(),
                    receivers: BTreeSet::new(),
                });
                round.ids.insert(id);
                round.receivers.insert(to);
            }
        }
        let mut rounds = Vec::from_iter(rounds.into_values());
        rounds.sort_by_key(|it| it.start.number());
        rounds.split_off(rounds.len().saturating_sub(ROUNDS_MAX))
    }

    /// Each node's first reply, up to a step.
    fn replies(&self, trace: &'a Trace, last: &Step) -> BTreeMap<NodeId, &'a Body> {
        let since = trace.own_until(last).take_while(|it| it.number() > self.start.number());
        since
            .filter_map(Step::message)
            .filter(|(_, it)| it.in_reply_to().is_some_and(|id| self.ids.contains(&id)))
            .collect()
    }
}

/// A sentence for each round, with how many nodes have replied up to a step.
fn tallies(trace: &Trace, work: &[&Step], last: &Step) -> Vec<String> {
    let tally = |round: &Round| {
        say!(
            trace.lang,
            "Replies to “{}” (line {}): {} of {}.",
            "“{}”（第 {} 行）已收到 {}/{} 个回复。",
            round.body.summary(),
            round.line,
            round.replies(trace, last).len(),
            round.receivers.len()
        )
    };
    // A Raft leader's RPCs do not belong to one request.
    if trace.workload.is_raft() { Vec::new() } else { Round::all(work).iter().map(tally).collect() }
}

/// The step that began a request's last round, with the replies to the round before.
pub(super) fn last_round<'a>(trace: &'a Trace, end: &Step) -> Option<Clue<'a>> {
    let lang = trace.lang;
    let rounds = Round::all(&work(trace, end)?);
    let [before, Round { start, body, .. }] = rounds.as_slice() else { return None };
    let replies = Some(before.replies(trace, start)).filter(|it| !it.is_empty())?;
    let replies = replies.iter().map(|(from, it)| say!(lang, "{from}'s “{}”", "{from} 的“{}”", it.outline()));
    let replies = Vec::from_iter(replies).join(word!(lang, ", ", "、"));
    let remark =
        say!(lang, "It sends “{}” after {replies}.", "发送“{}”之前，它收到了 {replies}。", body.summary());
    Some(Clue { step: start, line: trace.first_line_with(start, &format!("\"{}\"", body.kind())), remark })
}

/// The step that sent the response which a client receives.
pub(super) fn response<'a>(trace: &'a Trace, end: &Step) -> Option<Clue<'a>> {
    let work = work(trace, end)?;
    let step = trace.cause(end)?;
    let Address::Client(receiver) = end.detail.party? else { return None };
    let line = step.line_of(|it| matches!(it, Action::Reply { client, .. } if *client == receiver.0))?;
    Some(Clue { step, line, remark: tallies(trace, &work, step).join(word!(trace.lang, " ", "")) })
}

/// The last request that a node handled, other than a read.
pub(super) fn last_update(trace: &Trace) -> Option<Clue<'_>> {
    let is_update =
        |it: &&Step| matches!(it.input(), Some(Input::Request { command, .. }) if command.kind() != "read");
    trace.steps.iter().rfind(is_update).map(Clue::of)
}

/// The earlier responses that the last one conflicts with, latest first.
pub(super) fn contradicted<'a>(
    trace: &'a Trace,
    end: &Step,
    verdict: &Verdict,
    property: Property,
) -> Vec<Clue<'a>> {
    // A field of the response, or else of its request.
    let field = |step: &Step, name: &str| -> Option<Value> {
        let Happening::Answered { answer: Answer::Response(body), command, .. } = &step.detail.happening
        else {
            return None;
        };
        body.fields()
            .remove(name)
            .or_else(|| command.fields().remove(name).filter(|_| body.kind() != "error"))
    };
    let conflicts = |step: &&Step| {
        let is_same = |name| field(step, name).zip(field(end, name)).map(|(old, new)| old == new);
        match property {
            Property::Agreement => is_same("value") == Some(false),
            Property::Uniqueness => is_same("id") == Some(true),
            Property::ExactlyOnce => is_same("count") == Some(true),
            Property::Atomicity => is_same("id") == Some(true) && is_same("state") == Some(false),
            _ => verdict.related_steps.contains(&step.number()),
        }
    };
    trace.until(end).skip(1).filter(conflicts).filter_map(|it| response(trace, it)).take(CLUES_MAX).collect()
}

/// Follows the node whose client has given up.
pub(super) fn stuck<'a>(trace: &'a Trace, end: &Step) -> Option<Vec<Clue<'a>>> {
    let lang = trace.lang;
    let work = work(trace, end)?;
    let arrival = *work.first()?;
    let step = *work.iter().rfind(|it| !it.lines().is_empty())?;
    let (client, _) = arrival.request()?;
    let mut sentences = vec![say!(
        lang,
        "This is its last step that follows from {client}'s request.",
        "这是 {client} 的请求在该节点上引发的最后一步。"
    )];
    sentences.extend(tallies(trace, &work, step));
    sentences.push(match pending(trace, &work) {
        Some((line, Action::Sync { .. })) => {
            say!(lang, "The sync of line {line} has not completed.", "第 {line} 行的 sync 尚未完成。")
        }
        Some((line, _)) => {
            say!(lang, "The timeout of line {line} has not fired.", "第 {line} 行设置的超时尚未触发。")
        }
        None => say!(
            lang,
            "No timer, RPC or sync that this request started is pending.",
            "由该请求发起的定时器、RPC 和 sync 均已结束。"
        ),
    });
    // A loop that serves all requests may still retry it.
    let is_repeat = |later: &&Step| {
        later.node() == step.node()
            && later.sends().any(|(_, to, body)| {
                step.sends().any(|sent| (sent.1, sent.2.content()) == (to, body.content()))
            })
    };
    if let Some(repeat) = trace.until(end).take_while(|it| it.number() > step.number()).find(is_repeat) {
        let number = repeat.number();
        sentences.push(say!(
            lang,
            "The node sends the same message again, last in step {number}.",
            "该节点重发了同一条消息，最后一次在第 {number} 步。"
        ));
    }
    let last = Clue { remark: sentences.join(word!(lang, " ", "")), ..Clue::of(step) };
    Some([last].into_iter().chain(messages::undelivered(trace, step)).chain([Clue::of(arrival)]).collect())
}

/// The last timer or sync of the work that has not ended. An RPC has a timer.
fn pending<'a>(trace: &Trace, work: &[&'a Step]) -> Option<&'a (u32, Action)> {
    let mut timers = BTreeSet::new();
    let mut syncs = BTreeSet::new();
    let arrival = work.first()?;
    for step in trace.steps.iter().filter(|it| it.node() == arrival.node() && it.number() >= arrival.number())
    {
        match step.input() {
            Some(Input::Timer(id)) => timers.remove(id),
            Some(Input::Synced(id)) => syncs.remove(&id.0),
            _ if step.survivors.is_some() => return None,
            _ => false,
        };
        for (_, action) in step.actions() {
            match action {
                Action::Timer { id, .. } => timers.insert(*id),
                Action::Cancel { id } => timers.remove(id),
                Action::Sync { id } => syncs.insert(*id),
                _ => false,
            };
        }
    }
    work.iter().flat_map(|it| it.actions()).rfind(|(_, action)| match action {
        Action::Timer { id, .. } => timers.contains(id),
        Action::Sync { id } => syncs.contains(id),
        _ => false,
    })
}
