//! What an in-doubt participant must send and decide: cooperative termination in 2PC, and the election and the
//! termination rules in 3PC.

use std::collections::BTreeMap;

use lamplight_protocol::{Input, NodeId, NodeSet};

use super::{Config, Step};
use crate::protocol::{COORDINATOR, Message, Outcome, ProcessState, Timer, TransactionId, Variant};

#[derive(Clone, Copy, PartialEq)]
enum Stage {
    Waiting,
    Elected(NodeId),
    CollectingStates,
    /// The uncertain participants that have not acknowledged the backup coordinator's PreCommit.
    PreCommitting(NodeSet),
}

/// What a step owes for the transactions that are in doubt.
#[derive(Default)]
pub(super) struct Due {
    pub(super) sends: Vec<(NodeId, Message)>,
    pub(super) decision: Option<Outcome>,
    /// Whether the participant must start to wait for a decision again.
    pub(super) resets_timer: bool,
}

impl Due {
    fn send(&mut self, to: NodeSet, message: &Message) {
        self.sends.extend(to.iter().map(|node| (node, message.clone())));
    }
}

/// One participant's doubt about one transaction.
pub(super) struct Doubt {
    t: TransactionId,
    id: NodeId,
    pub(super) peers: NodeSet,
    has_crashed: bool,
    is_committable: bool,
    leader: NodeId,
    suspects: NodeSet,
    stage: Stage,
    states: BTreeMap<NodeId, ProcessState>,
}

impl Doubt {
    pub(super) fn new(t: TransactionId, id: NodeId, participants: NodeSet, has_crashed: bool) -> Doubt {
        let (peers, suspects) = (participants.without(NodeSet::of(id)), NodeSet::EMPTY);
        Doubt {
            t,
            id,
            peers,
            has_crashed,
            is_committable: false,
            leader: COORDINATOR,
            suspects,
            stage: Stage::Waiting,
            states: BTreeMap::new(),
        }
    }

    pub(super) fn leads(&self) -> bool {
        matches!(self.stage, Stage::CollectingStates | Stage::PreCommitting(_))
    }

    pub(super) fn timer(&self) -> Timer {
        match self.stage {
            Stage::Waiting => Timer::Decision(self.t),
            Stage::Elected(_) => Timer::Election(self.t),
            Stage::CollectingStates | Stage::PreCommitting(_) => Timer::Backup(self.t),
        }
    }

    pub(super) fn inquire(&self, config: Config<'_>, due: &mut Due) {
        let peers = if config.asks_peers { self.peers } else { NodeSet::EMPTY };
        due.send(peers.union(NodeSet::of(COORDINATOR)), &Message::Inquire { transaction: self.t });
    }

    /// Handles a message or timer of this transaction.
    pub(super) fn step<V: Variant>(&mut self, step: &Step<'_, V>, config: Config<'_>, due: &mut Due) {
        let transaction = self.t;
        match step.input {
            Some(Input::Timer(Timer::Decision(_))) if !config.is_three_phase || self.has_crashed => {
                self.inquire(config, due)
            }
            Some(Input::Message { from, message: Message::Inquire { .. } }) if !config.is_three_phase => {
                due.send(NodeSet::of(*from), &Message::InDoubt { transaction });
            }
            _ if !config.is_three_phase => {}
            Some(Input::Message { from, message }) if self.has_crashed => {
                self.after_crash(*from, message, due)
            }
            Some(Input::Message { from, message }) => self.while_operational(*from, message, due),
            Some(Input::Timer(timer)) => match (timer, self.stage) {
                (Timer::Decision(_), _) => self.elect(self.leader, due),
                (Timer::Election(_), Stage::Elected(candidate)) => self.elect(candidate, due),
                (Timer::Backup(_), Stage::CollectingStates) => self.apply_termination_rules(due),
                (Timer::Backup(_), Stage::PreCommitting(_)) => due.decision = Some(Outcome::Commit),
                _ => {}
            },
            _ => {}
        }
    }

    /// A participant that has crashed since it voted decides only after a total failure.
    fn after_crash(&mut self, from: NodeId, message: &Message, due: &mut Due) {
        match *message {
            Message::Inquire { transaction }
            | Message::Elect { transaction }
            | Message::AskState { transaction } => {
                due.send(NodeSet::of(from), &Message::State { transaction, state: ProcessState::Recovered });
            }
            Message::State { state, .. } => {
                self.states.insert(from, state);
                let has_recovered = |node| self.states.get(&node) == Some(&ProcessState::Recovered);
                due.decision =
                    self.peers.iter().chain([COORDINATOR]).all(has_recovered).then_some(Outcome::Abort);
            }
            _ => {}
        }
    }

    fn while_operational(&mut self, from: NodeId, message: &Message, due: &mut Due) {
        let (transaction, sender) = (self.t, NodeSet::of(from));
        match (message, self.stage) {
            (Message::PreCommit { .. }, _) if from == self.leader => {
                (self.is_committable, due.resets_timer) = (true, true);
                due.send(sender, &Message::PreCommitted { transaction });
            }
            (Message::AskState { .. }, _) if from >= self.leader => {
                (self.leader, self.stage, due.resets_timer) = (from, Stage::Waiting, true);
                let state =
                    if self.is_committable { ProcessState::Committable } else { ProcessState::Uncertain };
                due.send(sender, &Message::State { transaction, state });
            }
            (Message::Elect { .. }, Stage::Waiting | Stage::Elected(_)) => self.take_over(due),
            (Message::State { state: ProcessState::Recovered, .. }, Stage::Elected(candidate))
                if candidate == from =>
            {
                self.elect(from, due)
            }
            (Message::State { state, .. }, Stage::CollectingStates) => {
                self.states.insert(from, *state);
                if self.peers.iter().all(|peer| self.states.contains_key(&peer)) {
                    self.apply_termination_rules(due);
                }
            }
            (Message::PreCommitted { .. }, Stage::PreCommitting(silent)) => {
                self.await_acknowledgments(silent.without(sender), due)
            }
            _ => {}
        }
    }

    fn elect(&mut self, silent: NodeId, due: &mut Due) {
        self.suspects.insert(silent);
        match self.peers.without(self.suspects).first().filter(|lowest| *lowest < self.id) {
            Some(candidate) => {
                self.stage = Stage::Elected(candidate);
                due.send(NodeSet::of(candidate), &Message::Elect { transaction: self.t });
            }
            None => self.take_over(due),
        }
    }

    fn take_over(&mut self, due: &mut Due) {
        (self.leader, self.stage) = (self.id, Stage::CollectingStates);
        self.states.clear();
        due.send(self.peers, &Message::AskState { transaction: self.t });
        if self.peers.is_empty() {
            self.apply_termination_rules(due);
        }
    }

    /// TR3 and TR4.
    fn apply_termination_rules(&mut self, due: &mut Due) {
        self.is_committable |= self.states.values().any(|state| *state == ProcessState::Committable);
        if !self.is_committable {
            due.decision = Some(Outcome::Abort);
            return;
        }
        let uncertain = self.states.iter().filter(|(_, state)| **state == ProcessState::Uncertain);
        let uncertain = uncertain.map(|(peer, _)| *peer).collect();
        due.send(uncertain, &Message::PreCommit { transaction: self.t });
        self.await_acknowledgments(uncertain, due);
    }

    fn await_acknowledgments(&mut self, silent: NodeSet, due: &mut Due) {
        self.stage = Stage::PreCommitting(silent);
        due.decision = silent.is_empty().then_some(Outcome::Commit);
    }
}
