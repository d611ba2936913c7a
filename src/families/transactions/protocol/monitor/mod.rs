//! The invariants, checked after every step.
//!
//! A group's state is that of the replica that has applied the most. What transactions read and write is taken from the
//! gateways' RPCs. No reason or note is believed.

mod calls;
mod keys;
mod ledger;
mod violation;

use std::collections::VecDeque;

use calls::Calls;
use lamplight_protocol::sorted::SortedMap;
use lamplight_protocol::{EffectBody, Input, Monitor, NodeId, Observation};
use ledger::Ledger;
pub use violation::{Violation, WriteSkew};

use super::history::History;
use super::{Answer, GroupId, Machine, Message, Options, Request, Shard, ShardId, Slot, Timer, Transactions};

/// How many of a group's latest states are kept for its followers to be compared with.
const STATES_MAX: usize = 4;

type Checked = Result<(), Violation>;

/// Checks the invariants of [`Violation`].
#[derive(Clone, PartialEq, Debug)]
pub struct TransactionMonitor {
    /// Each node's applied index after its last step.
    applied: Vec<u64>,
    /// Each group's latest states, oldest first.
    states: SortedMap<GroupId, VecDeque<State>>,
    /// For each slot, the shard that served it last.
    holders: Vec<ShardId>,
    calls: Calls,
    ledger: Ledger,
    /// What the input of the current step has violated.
    found: Option<Violation>,
    pub(crate) history: History,
}

#[derive(Clone, PartialEq, Debug)]
struct State {
    index: u64,
    node: NodeId,
    machine: Machine,
}

impl TransactionMonitor {
    /// How many transactions have committed with write skew, which snapshot isolation allows.
    pub fn write_skews(&self) -> u64 {
        self.ledger.write_skews
    }

    /// The latest write skew.
    pub fn last_write_skew(&self) -> Option<WriteSkew> {
        self.ledger.last_write_skew
    }

    /// How many reads and records went unchecked, because the monitor had forgotten what they depend on.
    pub fn undecided(&self) -> u64 {
        self.ledger.undecided + self.calls.untracked
    }

    /// The most advanced state that a replica of a group has reached.
    pub(crate) fn machine(&self, group: GroupId) -> Option<&Machine> {
        Some(&self.states.get(&group)?.back()?.machine)
    }

    fn shard(&self, id: ShardId) -> Option<&Shard> {
        self.machine(GroupId::Shard(id))?.shard()
    }

    fn observe_gateway(&mut self, step: &Observation<'_, Transactions>) -> Checked {
        let mut checked = Ok(());
        for effect in step.effects {
            match &effect.body {
                EffectBody::Send { message: Message::Request { id, request }, .. } => {
                    self.calls.sent(step.node, *id, request);
                    if let Request::Key(request) = request {
                        checked = checked.and(self.ledger.requested(*request));
                    }
                }
                EffectBody::CancelTimer { timer: Timer::Retry(id) } => self.calls.ended(step.node, *id),
                EffectBody::Reply {
                    answer: Answer::Committed { start_ts, commit_ts: Some(ts), .. }, ..
                } => {
                    checked = checked.and(self.ledger.reported(*start_ts, *ts));
                }
                _ => {}
            }
        }
        checked
    }

    fn observe_replica(&mut self, group: GroupId, node: NodeId, index: u64, machine: &Machine) -> Checked {
        if self.applied.get_mut(node.index()).is_none_or(|last| std::mem::replace(last, index) == index) {
            return Ok(());
        }
        let states = self.states.entry(group).or_default();
        if states.back().is_some_and(|latest| latest.index >= index) {
            return match states.iter().find(|state| state.index == index && state.machine != *machine) {
                Some(state) => {
                    Err(Violation::ReplicaAgreement { group, index, first: state.node, second: node })
                }
                None => Ok(()),
            };
        }
        let checked = match (group, machine.shard()) {
            (GroupId::Shard(id), Some(shard)) => self.observe_shard(id, shard),
            _ => Ok(()),
        };
        let states = self.states.entry(group).or_default();
        if states.len() == STATES_MAX {
            states.pop_front();
        }
        states.push_back(State { index, node, machine: machine.clone() });
        checked
    }

    fn observe_shard(&mut self, id: ShardId, shard: &Shard) -> Checked {
        let mut checked = self.check_frozen_rows(id, shard);
        let holder = |slot: Slot| self.holders.get(usize::from(slot.0)).copied().unwrap_or(id);
        let arrived: Vec<_> = shard.serving.iter().filter(|slot| holder(*slot) != id).collect();
        if let Some(&slot) = arrived
            .iter()
            .find(|slot| self.shard(holder(**slot)).is_some_and(|old| old.serving.contains(**slot)))
        {
            checked = Err(Violation::SingleOwner { slot, first: holder(slot), second: id });
        }
        for slot in &arrived {
            if let Some(holder) = self.holders.get_mut(usize::from(slot.0)) {
                *holder = id;
            }
        }
        let holds = |slot: Slot| self.holders.get(usize::from(slot.0)) == Some(&id);
        checked.and(self.ledger.stored(id, shard, holds, &arrived))
    }

    /// A shard that changes a row after another has taken it over acts as a second owner, whatever it says it serves.
    fn check_frozen_rows(&self, id: ShardId, shard: &Shard) -> Checked {
        let Some(before) = self.shard(id).filter(|_| shard.frozen != Default::default()) else {
            return Ok(());
        };
        for (key, row) in shard.rows() {
            let slot = Slot::of(key);
            if let Some(&second) = self.holders.get(usize::from(slot.0))
                && second != id
                && shard.frozen.contains(slot)
                && before.row(key) != Some(row)
            {
                return Err(Violation::SingleOwner { slot, first: id, second });
            }
        }
        Ok(())
    }
}

impl Monitor<Transactions> for TransactionMonitor {
    type Violation = Violation;

    fn new(nodes: u16, options: &Options) -> Self {
        let routes = options.initial_routes();
        TransactionMonitor {
            applied: vec![0; nodes.into()],
            states: SortedMap::new(),
            holders: Slot::all().map(|slot| routes.owner(slot)).collect(),
            calls: Calls::default(),
            ledger: Ledger::new(options),
            found: None,
            history: History::default(),
        }
    }

    fn observe_input(&mut self, node: NodeId, now_us: u64, input: &Input<Transactions>) {
        match input {
            Input::Request { command, .. } => self.ledger.commanded(command),
            Input::Message { message: Message::Response { id, response }, .. } => {
                self.found = self.calls.received(node, *id, response, &mut self.ledger).err();
                self.history.observe_response(response, now_us);
            }
            _ => {}
        }
    }

    fn observe(&mut self, step: &Observation<'_, Transactions>) -> Option<Violation> {
        let group = step.options.group_of(step.node, step.nodes.len() as u16);
        let checked = match (step.subject().map(Transactions::raft), group) {
            (None, _) => {
                self.calls.crashed(step.node);
                Ok(())
            }
            (Some(Some(raft)), Some(group)) => {
                self.observe_replica(group, step.node, raft.applied_index(), raft.state())
            }
            _ => self.observe_gateway(step),
        };
        let violation = self.found.take().or(checked.err());
        self.history.observe(step, violation);
        violation
    }
}
