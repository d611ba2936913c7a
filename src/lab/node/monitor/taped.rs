//! The invariants of an external program: it runs, its responses are well-formed, and enough of them are successes.

use std::collections::BTreeMap;
use std::sync::Arc;

use lamplight_protocol::run_event::RunEvent;
use lamplight_protocol::{ClientId, Input, NodeId, Observation};
use lamplight_scene::say;
use serde::Serialize;

use super::RESPONSE_CHARS_MAX;
use super::property::{Checked, Property, Violation};
use crate::maelstrom::{self, Reply, Request, Workload};
use crate::node::{Answer, Foreign};
use crate::tape::Tape;
use crate::text::{Bilingual, clipped};

/// What has happened so far.
#[derive(Clone, Copy, PartialEq, Debug, Default, Serialize)]
#[non_exhaustive]
pub struct Counts {
    /// Operations that returned a result.
    pub ok: u32,
    /// Those of them that were not reads or failed comparisons.
    pub updates: u32,
    /// Operations that definitely had no effect.
    pub failed: u32,
    /// Timeouts and indefinite errors.
    pub unknown: u32,
    /// Messages that were delivered between nodes and services.
    pub messages: u32,
}

#[derive(Clone, PartialEq, Debug)]
struct Pending {
    request: Request,
    node: NodeId,
    is_final: bool,
    has_arrived: bool,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Responses {
    tape: Arc<Tape>,
    pending: BTreeMap<ClientId, Pending>,
    pub counts: Counts,
    /// How many final requests have ended, and how many of those failed.
    finals: u32,
    failed_finals: u32,
    /// Whether a reader has changed the run. A missing response is then not the program's fault.
    is_changed: bool,
}

impl Responses {
    pub(super) fn new(tape: Arc<Tape>) -> Responses {
        Responses {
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
        match input {
            Input::Message { .. } => self.counts.messages += 1,
            Input::Request { client, .. } => {
                self.pending.get_mut(client).into_iter().for_each(|it| it.has_arrived = true)
            }
            _ => {}
        }
    }

    pub(super) fn observe(&mut self, step: &Observation<'_, Foreign>) -> Checked {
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
            RunEvent::Request { client, node, command, .. } => {
                let is_final = maelstrom::is_final(command);
                let pending = |request| (client, Pending { request, node, is_final, has_arrived: false });
                self.pending.extend(Request::of(command).map(pending));
            }
            RunEvent::Response { client, answer, .. } => {
                if let Some(pending) = self.pending.remove(&client) {
                    return self.end(&pending, answer);
                }
            }
        }
        Ok(())
    }

    fn end(&mut self, pending: &Pending, answer: &Answer) -> Checked {
        let reply = self.tape.workload.reply(&pending.request, answer);
        match reply {
            Reply::Failed => self.counts.failed += 1,
            Reply::Unknown | Reply::Malformed(_) => self.counts.unknown += 1,
            _ => {
                self.counts.ok += 1;
                self.counts.updates +=
                    u32::from(reply != Reply::Mismatch && !matches!(pending.request, Request::Read { .. }));
            }
        }
        let outcome = |lang| {
            let (node, request) = (self.tape.name(pending.node, lang), pending.request.body().text());
            match answer {
                Answer::Timeout => {
                    say!(lang, "{node} did not respond to “{request}”", "{node} 没有响应“{request}”")
                }
                Answer::Response(body) => say!(
                    lang,
                    "{node} responded to “{request}” with {}",
                    "{node} 对“{request}”的响应是 {}",
                    clipped(&body.0, RESPONSE_CHARS_MAX)
                ),
            }
        };
        if let Reply::Malformed(shape) = &reply {
            return Property::ValidResponses.fails(Bilingual::of(|lang| {
                say!(lang, "{}. Expected {shape}.", "{}，应为 {shape}。", outcome(lang))
            }));
        }
        let has_failed = matches!(reply, Reply::Failed | Reply::Unknown);
        self.finals += u32::from(pending.is_final);
        self.failed_finals += u32::from(pending.is_final && pending.has_arrived && has_failed);
        // A linearizable store may serve requests only at its leader.
        if self.tape.workload != Workload::LinKv && self.failed_finals > 0 {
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
        let (all, required) = (ok + failed + unknown, self.tape.availability_ppm);
        if required >= 1_000_000 && has_failed {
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
