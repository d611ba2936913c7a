//! What one cluster's committed log amounts to. A forced recovery starts another from the survivor's log.

use std::collections::VecDeque;
use std::sync::Arc;

use lamplight_protocol::key_value::Store;

use crate::protocol::{ClusterId, Configuration, Index, Machine, Payload, Server, StateMachine};

/// How many snapshots are remembered, to compare later ones of the same index with.
const SNAPSHOTS_MAX: usize = 64;

#[derive(Clone, PartialEq, Debug)]
pub(super) struct Committed {
    pub(super) cluster: ClusterId,
    /// The state machine after the entry at `index`.
    pub(super) machine: Machine<Store>,
    pub(super) index: Index,
    /// In log order, starting with the initial one.
    configurations: Vec<(Index, Configuration)>,
    /// The configuration entries of the forced recoveries that led to the cluster.
    forced_indexes: Vec<Index>,
    snapshots: VecDeque<(Index, Machine<Store>)>,
}

impl Committed {
    pub(super) fn new(initial: Configuration) -> Committed {
        Committed {
            cluster: ClusterId::ORIGINAL,
            machine: Machine::default(),
            index: 0,
            configurations: vec![(0, initial)],
            forced_indexes: Vec::new(),
            snapshots: VecDeque::new(),
        }
    }

    /// The cluster that a member of this one has just been forced to form.
    pub(super) fn recovered_by(&self, survivor: &Server) -> Committed {
        let applied = survivor.applied_index();
        Committed {
            cluster: survivor.cluster(),
            machine: survivor.machine().clone(),
            index: applied,
            configurations: self
                .configurations
                .iter()
                .filter(|(index, _)| *index <= applied)
                .copied()
                .collect(),
            forced_indexes: [self.forced_indexes.as_slice(), &[survivor.log().last_index()]].concat(),
            snapshots: self.snapshots.iter().filter(|(index, _)| *index <= applied).cloned().collect(),
        }
    }

    /// The latest configuration at or before a committed index.
    pub(super) fn configuration(&self, at: Index) -> Option<Configuration> {
        self.configurations.iter().rfind(|(index, _)| *index <= at).map(|(_, configuration)| *configuration)
    }

    /// Whether the quorums of the next entry's configuration intersect those of the last one. Majorities do if their voters
    /// differ by at most one server. Only a forced recovery is exempt.
    pub(super) fn may_follow(&self, next: &Configuration) -> bool {
        let groups =
            |of: &Configuration| [of.voters, of.old_voters].into_iter().filter(|voters| !voters.is_empty());
        let mut last = self.configurations.last().into_iter().flat_map(|(_, last)| groups(last));
        self.forced_indexes.contains(&(self.index + 1))
            || last.any(|old| groups(next).any(|new| old.without(new).len() + new.without(old).len() <= 1))
    }

    /// Applies the next entry.
    pub(super) fn apply(&mut self, payload: &Payload<Store>) {
        self.index += 1;
        match payload {
            Payload::NoOp => {}
            Payload::Command { command, .. } | Payload::OwnCommand(command) => {
                StateMachine::apply(&mut self.machine.store, self.index, payload.origin(), command);
            }
            Payload::Readmit { node, incarnation } => {
                Arc::make_mut(&mut self.machine.readmitted).insert(*node, *incarnation);
            }
            Payload::Configuration(configuration) => self.configurations.push((self.index, **configuration)),
        }
    }

    /// Takes over a node's state, for entries that it compacted before anyone was seen to apply them.
    pub(super) fn skip_to(&mut self, node: &Server) {
        self.machine = node.machine().clone();
        self.index = node.applied_index();
        let (index, configuration) = node.committed_configuration();
        self.configurations.push((index, *configuration));
    }

    /// Whether a snapshot agrees with what is known of that index. It is remembered for later ones.
    pub(super) fn accepts_snapshot(&mut self, index: Index, machine: &Machine<Store>) -> bool {
        if let Some((_, known)) = self.snapshots.iter().find(|(known, _)| *known == index) {
            return known == machine;
        }
        if index == self.index && self.machine != *machine {
            return false;
        }
        if self.snapshots.len() >= SNAPSHOTS_MAX {
            self.snapshots.pop_front();
        }
        self.snapshots.push_back((index, machine.clone()));
        true
    }
}
