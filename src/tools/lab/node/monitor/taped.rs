//! The invariants of an external program: it runs, its responses are well-formed, and enough of them are successes.

use std::collections::BTreeMap;
use std::sync::Arc;

use lamplight_protocol::run_event::RunEvent;
use lamplight_protocol::{ClientId, EffectBody, Input, NodeId, Observation, RequestId};
use lamplight_scene::{Lang, say};
use serde::Serialize;

use super::RESPONSE_CHARS_MAX;
use super::property::{Checked, Property, Violation};
use crate::body::Body;
use crate::maelstrom::{self, Clients, Defect, Outcome, Reply, Request};
use crate::node::{Answer, Foreign};
use crate::tape::Tape;
use crate::text::{Bilingual, VALUE_CHARS_MAX, clipped};

/// What has happened so far.
#[derive(Clone, Copy, PartialEq, Debug, Default, Serialize)]
#[non_exhaustive]
pub struct Counts {
    /// Operations that succeeded.
    pub ok: u32,
    /// Those of them that were not reads.
    pub updates: u32,
    /// Operations that definitely had no effect.
    pub failed: u32,
    /// Timeouts and indefinite errors.
    pub unknown: u32,
    /// Messages that were sent between nodes and services.
    pub messages: u32,
}

#[derive(Clone, PartialEq, Debug)]
struct Pending {
    request: Request,
    number: RequestId,
    node: NodeId,
    is_final: bool,
    has_arrived: bool,
    /// The `in_reply_to` of a message to its client that was not its response. 0 stands for none.
    stray: Option<RequestId>,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Responses {
    tape: Arc<Tape>,
    pending: BTreeMap<ClientId, Pending>,
    pub counts: Counts,
    pub clients: Clients,
    /// The next request of the client that has just had a response.
    pub follow_up: Option<Body>,
    /// How many final requests have ended, and how many of those failed.
    finals: u32,
    failed_finals: u32,
    /// Whether a reader has changed the run. A missing response is then not the program's fault.
    is_changed: bool,
}

impl Responses {
    pub(super) fn new(tape: Arc<Tape>) -> Responses {
        Responses {
            clients: Clients::new(&tape),
            follow_up: None,
            tape,
            pending: BTreeMap::new(),
            counts: Counts::default(),
            finals: 0,
            failed_finals: 0,
            is_changed: false,
        }
    }

    /// Whether every node has had its final request.
    pub(crate) fn is_complete(&self) -> bool {
        self.finals >= self.tape.nodes.into()
    }

    pub(super) fn receive(&mut self, input: &Input<Foreign>) {
        if let Input::Request { client, .. } = input
            && let Some(pending) = self.pending.get_mut(client)
        {
            pending.has_arrived = true;
        }
    }

    pub(super) fn observe(&mut self, step: &Observation<'_, Foreign>) -> Checked {
        for effect in step.effects {
            match &effect.body {
                EffectBody::Send { .. } => self.counts.messages += 1,
                EffectBody::Reply { client, request, .. } => {
                    if let Some(pending) = self.pending.get_mut(client).filter(|it| it.number != *request) {
                        pending.stray = Some(*request);
                    }
                }
                _ => {}
            }
        }
        match step.subject() {
            Some(node) if node.is_off_tape() => self.is_changed = true,
            Some(Foreign { error: Some(error), .. }) => {
                let facts = Bilingual::of(|lang| error.sentence(&self.tape.name(step.node, lang), lang));
                return Err(Violation { property: Property::NoErrors, facts, line: error.line });
            }
            _ => {}
        }
        Ok(())
    }

    pub(super) fn observe_run(&mut self, now_us: u64, event: &RunEvent<'_, Foreign>) -> Checked {
        match *event {
            _ if self.is_changed || now_us > self.tape.end_us => {}
            // The recorded faults end before this time.
            RunEvent::Health(_) => self.is_changed = now_us > self.tape.settled_us,
            RunEvent::Request { client, request: number, node, command } => {
                let is_final = maelstrom::final_target(command).is_some();
                let pending = |request| {
                    (client, Pending { request, number, node, is_final, has_arrived: false, stray: None })
                };
                self.pending.extend(Request::of(command).map(pending));
            }
            RunEvent::Response { client, answer, .. } => {
                if let Some(pending) = self.pending.remove(&client) {
                    return self.end(client, &pending, answer);
                }
            }
        }
        Ok(())
    }

    fn end(&mut self, client: ClientId, pending: &Pending, answer: &Answer) -> Checked {
        let reply = Reply::of(&self.tape, &pending.request, answer);
        // For Maelstrom, every error is a failure (`client.clj`). Older tapes count those that are results as successes.
        let counted =
            if self.tape.options.is_none() && reply.is_served() { Outcome::Ok } else { reply.outcome() };
        match counted {
            Outcome::Ok => self.counts.ok += 1,
            Outcome::Failed => self.counts.failed += 1,
            Outcome::Unknown => self.counts.unknown += 1,
        }
        self.counts.updates += u32::from(reply.outcome() == Outcome::Ok && pending.request.is_update());
        let outcome = |lang| pending.outcome(&self.tape, answer, lang);
        if let Reply::Malformed(defect) = &reply {
            return Property::ValidResponses
                .fails(Bilingual::of(|lang| malformed(&outcome(lang), defect, lang)));
        }
        self.follow_up = self.clients.receive(client, &pending.request, &reply);
        self.finals += u32::from(pending.is_final && self.follow_up.is_none());
        self.failed_finals += u32::from(pending.is_final && pending.has_arrived && !reply.is_served());
        if !self.tape.workload.allows_refusals() && self.failed_finals > 0 {
            return Property::Recovery.fails(Bilingual::of(|lang| {
                say!(lang, "{}, although no fault remains.", "{}，而故障已全部消除。", outcome(lang))
            }));
        }
        if self.failed_finals == u32::from(self.tape.nodes) {
            return Property::Recovery.fails(Bilingual::of(|lang| {
                say!(
                    lang,
                    "no node served its final read, although no fault remains. For example, {}.",
                    "故障已全部消除，但没有节点完成最后的读取。例如，{}。",
                    outcome(lang)
                )
            }));
        }
        let Counts { ok, failed, unknown, .. } = self.counts;
        let all = ok + failed + unknown;
        let required = self.tape.availability_ppm;
        if required >= 1_000_000 && counted != Outcome::Ok {
            return Property::Availability.fails(Bilingual::of(|lang| {
                say!(lang, "{}, but every request must succeed.", "{}，但每个请求都必须成功。", outcome(lang))
            }));
        }
        if self.is_complete() && u64::from(ok) * 1_000_000 < u64::from(all) * u64::from(required) {
            return Property::Availability
                .fails(both!("only {ok} of {all} requests succeeded.", "{all} 个请求中只有 {ok} 个成功。"));
        }
        Ok(())
    }
}

impl Pending {
    /// The first clause of a sentence.
    fn outcome(&self, tape: &Tape, answer: &Answer, lang: Lang) -> String {
        let node = tape.name(self.node, lang);
        let request = self.request.body().text();
        let RequestId(number) = self.number;
        match (answer, self.stray) {
            (Answer::Response(body), _) => say!(
                lang,
                "{node} responded to “{request}” with {}",
                "{node} 对“{request}”的响应是 {}",
                clipped(&body.0, RESPONSE_CHARS_MAX)
            ),
            (Answer::Timeout, None) => {
                say!(lang, "{node} did not respond to “{request}”", "{node} 没有响应“{request}”")
            }
            (Answer::Timeout, Some(RequestId(0))) => say!(
                lang,
                "{node} did not respond to “{request}” (a message to the client lacked in_reply_to: {number})",
                "{node} 没有响应“{request}”（发给客户端的消息缺少 in_reply_to: {number}）"
            ),
            (Answer::Timeout, Some(RequestId(stray))) => say!(
                lang,
                "{node} did not respond to “{request}” (a message to the client had in_reply_to {stray}, but the request's msg_id is {number})",
                "{node} 没有响应“{request}”（发给客户端的消息中 in_reply_to 为 {stray}，而请求的 msg_id 为 {number}）"
            ),
        }
    }
}

fn malformed(outcome: &str, defect: &Defect, lang: Lang) -> String {
    match defect {
        Defect::Shape(shape) => say!(lang, "{outcome}. Expected {shape}.", "{outcome}，应为 {shape}。"),
        Defect::ExtraField(name) => say!(
            lang,
            "{outcome}. Maelstrom does not allow the field “{}” in this response.",
            "{outcome}。Maelstrom 不允许该响应包含字段“{}”。",
            clipped(name, VALUE_CHARS_MAX)
        ),
        Defect::OtherTransaction => say!(
            lang,
            "{outcome}. Expected the request's operations in their order, with only the reads filled in.",
            "{outcome}。响应应按原顺序返回请求中的操作，只填入读取的结果。"
        ),
    }
}
