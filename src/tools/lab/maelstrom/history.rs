//! What the clients of a tape saw. The checkers, the statistics and `history.edn` share one replay.

use std::collections::{BTreeMap, BTreeSet};

use lamplight_history::Status;
use lamplight_protocol::{ClientId, NodeId, RequestId};
use lamplight_sim::step::InputKind;
use lamplight_sim::{Address, Cluster, Happening, Intervention, Recording, Step, Watcher};

use super::{Outcome, Reply, Request, Workload, final_target};
use crate::node::{Answer, Foreign};
use crate::tape::Tape;

/// The end of a call that is in flight.
pub(super) const NEVER: u32 = u32::MAX;

/// A request with its response. Its steps count from 1.
#[derive(Debug)]
pub(super) struct Call {
    pub client: ClientId,
    pub number: RequestId,
    pub node: NodeId,
    pub request: Request,
    pub reply: Reply,
    pub asked: u32,
    pub asked_us: u64,
    pub ended: u32,
    pub ended_us: u64,
    pub has_response: bool,
    pub is_final: bool,
}

impl Call {
    /// What its client knows after this step.
    pub(super) fn status_at(&self, step: u32) -> Status {
        match self.reply.outcome() {
            Outcome::Ok if self.ended <= step => Status::Ok(self.ended),
            Outcome::Failed if self.ended <= step => Status::Failed,
            _ => Status::Unknown,
        }
    }

    /// Whether it was acknowledged early enough for the final reads to include it.
    pub(super) fn is_settled(&self, tape: &Tape) -> bool {
        self.reply.outcome() == Outcome::Ok && self.ended_us <= tape.settled_us
    }
}

#[derive(Debug, Default)]
pub(crate) struct History {
    pub(super) workload: Workload,
    /// In the order of their requests.
    pub(super) calls: Vec<Call>,
    /// The nodes that received a request before the final ones.
    pub(super) exercised: BTreeSet<NodeId>,
    /// When the simulator injected or repaired a fault.
    pub(super) fault_times_us: BTreeSet<u64>,
    /// The step at which the last of the final requests ended.
    pub completed: Option<u32>,
}

impl History {
    /// Replays the first `steps` steps.
    pub(crate) fn of(tape: &Tape, recording: &Recording<Foreign>, steps: u32) -> History {
        let mut log = Log { tape, history: History::default(), in_flight: BTreeMap::new() };
        recording.run_on(&mut recording.at(0), steps, &mut log);
        History { workload: tape.workload, ..log.history }
    }

    /// The calls that have ended, in that order.
    pub(super) fn ended(&self) -> Vec<&Call> {
        let mut calls = Vec::from_iter(self.calls.iter().filter(|it| it.ended != NEVER));
        calls.sort_by_key(|it| it.ended);
        calls
    }

    /// The calls that were sent by this step.
    pub(super) fn until(&self, step: u32) -> impl Iterator<Item = &Call> {
        self.calls.iter().take_while(move |it| it.asked <= step)
    }
}

struct Log<'a> {
    tape: &'a Tape,
    history: History,
    in_flight: BTreeMap<ClientId, usize>,
}

impl Watcher<Foreign> for Log<'_> {
    fn step(&mut self, cluster: &Cluster<Foreign>, step: &Step<'_, Foreign>) {
        let calls = &mut self.history.calls;
        match (step.party, step.happening) {
            (
                Some(Address::Client(client)),
                Happening::Ask { request: number, command, node, retries: 0 },
            ) => {
                let Some(request) = Request::of(command) else { return };
                self.in_flight.insert(client, calls.len());
                calls.push(Call {
                    client,
                    number: *number,
                    node: *node,
                    request,
                    reply: Reply::Unknown,
                    asked: step.index + 1,
                    asked_us: step.time_us,
                    ended: NEVER,
                    ended_us: u64::MAX,
                    has_response: false,
                    is_final: final_target(command).is_some(),
                });
            }
            (Some(Address::Client(client)), Happening::Answered { answer, .. }) => {
                let Some(call) = self.in_flight.remove(&client).and_then(|at| calls.get_mut(at)) else {
                    return;
                };
                call.reply = Reply::of(self.tape, &call.request, answer);
                call.ended = step.index + 1;
                call.ended_us = step.time_us;
                call.has_response = *answer != Answer::Timeout;
                if cluster.monitor().taped.as_ref().is_some_and(|it| it.is_complete()) {
                    self.history.completed.get_or_insert(call.ended);
                }
            }
            (Some(Address::Node(node)), Happening::Input { kind: InputKind::Request, .. })
                if step.time_us < self.tape.settled_us =>
            {
                self.history.exercised.insert(node);
            }
            (_, Happening::Intervention { act, .. })
                if !matches!(act, Intervention::Command { .. } | Intervention::Workload { .. }) =>
            {
                self.history.fault_times_us.insert(step.time_us);
            }
            _ => {}
        }
    }
}
