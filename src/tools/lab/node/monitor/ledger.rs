//! The clients' operations and the faults, in true time.

use std::collections::BTreeMap;
use std::sync::Arc;

use lamplight_protocol::run_event::Health;
use lamplight_protocol::{ClientId, EffectBody, Input, NodeId, Observation, RequestId};

use crate::body::Body;
use crate::node::Foreign;
use crate::options::Workload;
use crate::request::{Request, Response};

/// Each response is compared with all earlier operations. A longer history is undecided.
const OPERATIONS_MAX: usize = 1_000;

#[derive(Clone, PartialEq, Debug)]
pub(super) struct Operation {
    client: ClientId,
    number: RequestId,
    pub node: NodeId,
    pub request: Request,
    pub sent_us: u64,
    pub arrived_us: Option<u64>,
    /// Whether a node has sent a response. It may have been lost.
    pub is_replied: bool,
    /// Whether its client was told that it will never take effect.
    pub is_refused: bool,
    pub end: Option<End>,
}

#[derive(Clone, PartialEq, Debug)]
pub(super) struct End {
    pub at_us: u64,
    /// `None` after an error or a timeout.
    pub response: Option<Response>,
    pub is_timeout: bool,
    /// When the operation's node had last received a message from another node.
    pub heard_us: u64,
}

impl Operation {
    pub(super) fn response(&self) -> Option<&Response> {
        self.end.as_ref()?.response.as_ref()
    }

    /// Whether its client had a successful response by this time.
    pub(super) fn is_done_by(&self, time_us: u64) -> bool {
        self.end.as_ref().is_some_and(|end| end.response.is_some() && end.at_us <= time_us)
    }
}

#[derive(Clone, PartialEq, Debug, Default)]
struct Machine {
    is_down: bool,
    crashed_us: Option<u64>,
    /// When it last received a message from each other node.
    heard_us: BTreeMap<NodeId, u64>,
}

#[derive(Clone, PartialEq, Debug)]
pub(super) struct Ledger {
    pub workload: Workload,
    pub now_us: u64,
    pub is_full: bool,
    operations: Vec<Arc<Operation>>,
    machines: Vec<Machine>,
    /// Since when there has been no fault, apart from nodes that stay down.
    calm_since_us: Option<u64>,
    /// Since when no machine has been paused or slow.
    pub prompt_since_us: Option<u64>,
    /// One for each node's first start, and one for each fault or repair.
    health_reports: usize,
}

impl Ledger {
    pub(super) fn new(nodes: u16, workload: Workload) -> Ledger {
        let machines = vec![Machine::default(); nodes.into()];
        Ledger {
            workload,
            now_us: 0,
            is_full: false,
            operations: Vec::new(),
            machines,
            calm_since_us: None,
            prompt_since_us: None,
            health_reports: 0,
        }
    }

    pub(super) fn set_health(&mut self, health: Health) {
        self.health_reports += 1;
        // A timer that an earlier intervention postponed may still be due.
        self.calm_since_us = health.calm_from_us.map(|from_us| from_us.max(self.calm_since_us.unwrap_or(0)));
        self.prompt_since_us = health.prompt_from_us.map(|from_us| match self.prompt_since_us {
            Some(since_us) if from_us <= self.now_us => since_us,
            _ => from_us,
        });
    }

    pub(super) fn begin(&mut self, client: ClientId, number: RequestId, node: NodeId, command: &Body) {
        let Some(request) = Request::of(command, self.workload) else { return };
        self.is_full |= self.operations.len() == OPERATIONS_MAX;
        if self.is_full {
            return self.operations.clear();
        }
        let operation = Operation {
            client,
            number,
            node,
            request,
            sent_us: self.now_us,
            arrived_us: None,
            is_replied: false,
            is_refused: false,
            end: None,
        };
        self.operations.push(Arc::new(operation));
    }

    pub(super) fn find(&mut self, client: ClientId, number: RequestId) -> Option<&mut Operation> {
        self.operations.iter_mut().rfind(|it| (it.client, it.number) == (client, number)).map(Arc::make_mut)
    }

    pub(super) fn end(
        &mut self,
        mut operation: Operation,
        response: Option<Response>,
        is_timeout: bool,
    ) -> Operation {
        let heard_us = self
            .machines
            .get(operation.node.index())
            .and_then(|machine| machine.heard_us.values().copied().max())
            .unwrap_or(0);
        operation.end = Some(End { at_us: self.now_us, response, is_timeout, heard_us });
        self.find(operation.client, operation.number).into_iter().for_each(|it| it.clone_from(&operation));
        operation
    }

    pub(super) fn receive(&mut self, node: NodeId, input: &Input<Foreign>) {
        let now_us = self.now_us;
        match *input {
            Input::Request { client, request, .. } => {
                self.find(client, request).into_iter().for_each(|it| it.arrived_us = Some(now_us))
            }
            Input::Message { from, .. } if from != node => self
                .machines
                .get_mut(node.index())
                .into_iter()
                .for_each(|it| it.heard_us.extend([(from, now_us)])),
            _ => {}
        }
    }

    pub(super) fn observe(&mut self, step: &Observation<'_, Foreign>) {
        if let Some(machine) = self.machines.get_mut(step.node.index()) {
            machine.is_down = step.subject().is_none();
            machine.crashed_us = machine.is_down.then_some(self.now_us).or(machine.crashed_us);
        }
        for effect in step.effects {
            if let EffectBody::Reply { client, request, .. } = effect.body {
                self.find(client, request).into_iter().for_each(|it| it.is_replied = true);
            }
        }
    }

    /// In the order of their sending.
    pub(super) fn operations(&self) -> impl DoubleEndedIterator<Item = &Operation> + Clone {
        self.operations.iter().map(|it| &**it)
    }

    pub(super) fn responses(&self) -> impl Iterator<Item = (&Operation, &Response)> + Clone {
        self.operations().filter_map(|it| Some((it, it.response()?)))
    }

    pub(super) fn nodes(&self) -> impl ExactSizeIterator<Item = NodeId> + Clone + use<> {
        (0..self.machines.len() as u16).map(NodeId)
    }

    pub(super) fn running(&self) -> impl Iterator<Item = NodeId> {
        self.nodes().zip(&self.machines).filter(|(_, machine)| !machine.is_down).map(|(node, _)| node)
    }

    pub(super) fn are_all_running(&self) -> bool {
        self.running().count() == self.machines.len()
    }

    pub(super) fn has_majority(&self) -> bool {
        2 * self.running().count() > self.machines.len()
    }

    /// When a node last received a message from another one.
    pub(super) fn heard_us(&self, node: NodeId, from: NodeId) -> Option<u64> {
        self.machines.get(node.index())?.heard_us.get(&from).copied()
    }

    pub(super) fn has_heard_since(&self, node: NodeId, from: NodeId, time_us: u64) -> bool {
        node == from || self.heard_us(node, from) > Some(time_us)
    }

    pub(super) fn has_crashed_since(&self, node: NodeId, time_us: u64) -> bool {
        self.machines.get(node.index()).is_some_and(|machine| machine.crashed_us >= Some(time_us))
    }

    pub(super) fn is_fault_free(&self) -> bool {
        self.health_reports <= self.machines.len() && self.is_calm_since(0)
    }

    /// Whether there has been no fault from this time on. A lab without restarts owes no recovery from one,
    /// and efficient broadcast none from a crash.
    pub(super) fn is_calm_since(&self, time_us: u64) -> bool {
        let has_restarted =
            self.machines.iter().any(|machine| machine.crashed_us.is_some() && !machine.is_down);
        self.calm_since_us.is_some_and(|since_us| since_us <= time_us)
            && (self.workload.has_restarts() || !has_restarted)
            && (self.workload != Workload::Gossip || self.are_all_running())
    }

    /// Whether the nodes had time to recover from all faults before this operation, and have had none since.
    pub(super) fn is_settled(&self, operation: &Operation) -> bool {
        match operation.sent_us.checked_sub(self.workload.settle_us()) {
            Some(time_us) => self.is_calm_since(time_us),
            // Raft starts with an election.
            None => self.is_calm_since(0) && !self.workload.is_raft(),
        }
    }

    /// Whether the node of `later` must know of `earlier`: it has acknowledged that itself, or there was time to spread it.
    pub(super) fn must_see(&self, later: &Operation, earlier: &Operation) -> bool {
        let has_spread = || {
            self.is_settled(later)
                && earlier.is_done_by(later.sent_us.saturating_sub(self.workload.settle_us()))
        };
        !self.has_crashed_since(earlier.node, earlier.sent_us)
            && if earlier.node == later.node { earlier.is_done_by(later.sent_us) } else { has_spread() }
    }
}
