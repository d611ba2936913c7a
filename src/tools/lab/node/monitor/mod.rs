//! Checks a program from outside: by what its clients see, the messages that arrive, the faults and true time.
//!
//! Deadlines depend on the faults, so a violation stays true however a run is edited or shrunk.

mod broadcast;
mod commit;
mod compaction;
mod crdt;
mod elections;
pub(crate) mod exchanges;
mod gossip;
mod kv;
mod ledger;
mod progress;
pub(crate) mod property;
mod raft;
mod saga;
mod snapshot;
pub(crate) mod taped;
mod values;

use lamplight_protocol::run_event::RunEvent;
use lamplight_protocol::{ClientId, Input, Monitor, NodeId, Observation};

use self::ledger::{Ledger, Operation};
use self::property::{Checked, Property, Violation};
use crate::body::Body;
use crate::history::is_refusal;
use crate::node::{Answer, Foreign};
use crate::options::{Options, Workload};
use crate::request::{Failure, Response};
use crate::text::{Bilingual, clipped};

const RESPONSE_CHARS_MAX: usize = 120;

#[derive(Clone, PartialEq, Debug)]
pub struct Properties {
    ledger: Ledger,
    pub(crate) exchanges: exchanges::Exchanges,
    raft: raft::Views,
    elections: elections::Elections,
    compaction: compaction::Compaction,
    traffic: gossip::Traffic,
    /// It replaces the others in the run of a tape.
    pub(crate) taped: Option<taped::Responses>,
    /// Only a run's first violation is reported. Later ones mostly follow from it.
    violated: Option<Property>,
}

impl Properties {
    /// Whether the run has more operations than are checked.
    pub(crate) fn is_full(&self) -> bool {
        self.ledger.is_full
    }

    pub(crate) fn violated(&self) -> Option<Property> {
        self.violated
    }

    fn first(&mut self, check: impl FnOnce(&mut Self) -> Checked) -> Option<Violation> {
        let violation = self.violated.is_none().then(|| check(self))?.err()?;
        self.violated = Some(violation.property);
        Some(violation)
    }

    fn check_end(&mut self, mut operation: Operation, answer: &Answer) -> Checked {
        let response = match answer {
            Answer::Timeout => None,
            Answer::Response(body) => match operation.request.read_response(body, self.ledger.workload) {
                Ok(response) => Some(response),
                Err(Failure::Error) => {
                    operation.is_refused = is_refusal(body);
                    None
                }
                Err(Failure::Malformed(shape)) => {
                    let (node, found) = (operation.node, clipped(&body.0, RESPONSE_CHARS_MAX));
                    return Property::ValidResponses.fails(both!(
                        "{node} responded with {found}. Expected {shape}.",
                        "{node} 的响应是 {found}，应为 {shape}。"
                    ));
                }
            },
        };
        let checked = response.as_ref().map_or(Ok(()), |response| self.check_response(&operation, response));
        let operation = self.ledger.end(operation, response, *answer == Answer::Timeout);
        checked?;
        match self.ledger.workload {
            Workload::Kv => {
                kv::check(&self.ledger, &operation)?;
                self.compaction.check_commit(&self.ledger, &operation)?;
            }
            Workload::Saga => saga::check(&self.ledger, &operation)?,
            _ => {}
        }
        progress::check(&self.ledger, &operation)
    }

    /// The ledger does not have this response yet.
    fn check_response(&mut self, operation: &Operation, response: &Response) -> Checked {
        let ledger = &self.ledger;
        match ledger.workload {
            Workload::Echo => values::echo(ledger, operation, response),
            Workload::UniqueIds => values::unique_id(ledger, operation, response),
            Workload::Paxos => values::consensus(ledger, operation, response),
            Workload::Broadcast | Workload::Causal => broadcast::check(ledger, operation, response),
            Workload::Crdt => crdt::check(ledger, operation, response),
            Workload::Snapshot => snapshot::check(ledger, operation, response),
            Workload::Commit => commit::check(ledger, operation, response),
            Workload::Election => {
                self.raft.check_status(operation, response)?;
                self.elections.check_status(ledger, operation, response.term)
            }
            Workload::Replication => self.raft.check_write(ledger, operation),
            Workload::Gossip => {
                broadcast::check(ledger, operation, response)?;
                self.traffic.check(ledger, operation, response)
            }
            Workload::None | Workload::Register | Workload::Kv | Workload::Saga => Ok(()),
        }
    }
}

impl Monitor<Foreign> for Properties {
    type Violation = Violation;

    const OBSERVES_RUN: bool = true;

    fn new(nodes: u16, options: &Options) -> Self {
        Properties {
            ledger: Ledger::new(nodes, options.workload),
            exchanges: exchanges::Exchanges::default(),
            raft: raft::Views::new(nodes),
            elections: elections::Elections::new(nodes),
            compaction: compaction::Compaction::new(nodes),
            traffic: gossip::Traffic::default(),
            taped: options.tape.clone().map(taped::Responses::new),
            violated: None,
        }
    }

    fn prepare_command(&mut self, client: ClientId, command: Body) -> Body {
        match &mut self.taped {
            Some(taped) => taped.clients.prepare(client, command),
            None => command,
        }
    }

    fn take_follow_up(&mut self) -> Option<Body> {
        self.taped.as_mut()?.follow_up.take()
    }

    fn observe_host(&mut self, _: NodeId, now_us: u64, _: bool) {
        self.ledger.now_us = now_us;
    }

    fn observe_input(&mut self, node: NodeId, now_us: u64, input: &Input<Foreign>) {
        if let Some(taped) = &mut self.taped {
            return taped.receive(input);
        }
        self.ledger.now_us = now_us;
        self.ledger.receive(node, input);
        if let Input::Message { from, .. } = input {
            self.traffic.received += 1;
            self.raft.receive(node, *from);
            self.elections.receive(node, *from, now_us);
        }
    }

    fn observe(&mut self, step: &Observation<'_, Foreign>) -> Option<Violation> {
        self.first(|this| {
            if let Some(taped) = &mut this.taped {
                return taped.observe(step);
            }
            this.ledger.observe(step);
            this.traffic.observe(step);
            if this.ledger.workload == Workload::Election {
                this.elections.observe(&this.ledger, step.node, step.subject().map(Foreign::view));
            }
            match step.subject() {
                Some(Foreign { error: Some(error), .. }) => Err(Violation {
                    property: Property::NoErrors,
                    facts: Bilingual::of(|lang| error.sentence(&step.node.to_string(), lang)),
                    line: error.line,
                }),
                Some(node) if this.ledger.workload.is_raft() => {
                    this.raft.observe(step.node, &node.entry.view, this.ledger.now_us)
                }
                _ => Ok(()),
            }?;
            if this.ledger.workload == Workload::Kv {
                this.compaction.observe(&this.ledger, step)?;
            }
            Ok(())
        })
    }

    fn observe_run(&mut self, now_us: u64, event: RunEvent<'_, Foreign>) -> Option<Violation> {
        self.ledger.now_us = now_us;
        self.exchanges.observe(&event, &self.ledger);
        self.first(|this| {
            if let Some(taped) = &mut this.taped {
                return taped.observe_run(now_us, &event);
            }
            match event {
                RunEvent::Health(health) => {
                    this.ledger.set_health(health);
                    this.compaction.disturbed_us = now_us;
                }
                RunEvent::Request { client, request, node, command } => {
                    this.ledger.begin(client, request, node, command)
                }
                RunEvent::Response { client, request, answer } => {
                    if let Some(operation) = this.ledger.find(client, request).cloned() {
                        return this.check_end(operation, answer);
                    }
                }
            }
            Ok(())
        })
    }
}
