//! What the committed log means: its configurations, and a key-value store with sessions (thesis §6.3).
//!
//! It grows by at most one item per step, so the simulator's limit on steps bounds it.

use std::collections::BTreeMap;
use std::sync::Arc;

use lamplight_check::{evidence, require};
use lamplight_protocol::key_value::{Command, Outcome};
use lamplight_protocol::{ClientId, RequestId};

use super::Verdict;
use super::log_copy::LogCopy;
use crate::protocol::{Configuration, Index, Payload, Server, Term};

pub(super) struct History {
    last_index: Index,
    /// The first committed index of each term.
    terms: Vec<(Index, Term)>,
    configurations: Vec<(Index, Configuration)>,
    values: BTreeMap<Arc<str>, Arc<str>>,
    sessions: BTreeMap<ClientId, (RequestId, Outcome)>,
}

/// The last item at or before `index`.
fn as_of<T: Copy + Default>(items: &[(Index, T)], index: Index) -> (Index, T) {
    let position = items.partition_point(|(first, _)| *first <= index).saturating_sub(1);
    items.get(position).copied().unwrap_or_default()
}

impl History {
    pub(super) fn new(initial: Configuration) -> History {
        History {
            last_index: 0,
            terms: vec![(0, 0)],
            configurations: vec![(0, initial)],
            values: BTreeMap::new(),
            sessions: BTreeMap::new(),
        }
    }

    /// The history of the cluster that a member of this one has just been forced to form.
    pub(super) fn recovered_by(&self, survivor: &Server) -> History {
        let (last_index, store) = (survivor.commit_index(), survivor.store());
        let sessions =
            store.sessions().map(|(client, session)| (client, (session.request, session.outcome.clone())));
        History {
            last_index,
            terms: self.terms.iter().filter(|(index, _)| *index <= last_index).copied().collect(),
            configurations: self
                .configurations
                .iter()
                .filter(|(index, _)| *index <= last_index)
                .copied()
                .collect(),
            values: store.entries().map(|(key, value)| (key.clone(), value.clone())).collect(),
            sessions: sessions.collect(),
        }
    }

    pub(super) fn term(&self, index: Index) -> Term {
        as_of(&self.terms, index).1
    }

    /// The latest configuration at or before a committed index, with the index of its entry.
    pub(super) fn configuration(&self, index: Index) -> (Index, Configuration) {
        as_of(&self.configurations, index)
    }

    /// Whether a committed command justifies this reply to a write.
    pub(super) fn justifies(&self, client: ClientId, request: RequestId, outcome: &Outcome) -> bool {
        // A client that has sent a later request no longer reads this reply.
        let session = self.sessions.get(&client);
        session.is_some_and(|(latest, result)| request < *latest || (request == *latest && result == outcome))
    }

    /// Applies the entries that this node is the first to commit, and compares its state machine with the result.
    pub(super) fn extend(&mut self, node: &Server, old_log: &LogCopy) -> Verdict {
        let (id, first, last) = (node.id(), self.last_index + 1, node.commit_index());
        self.last_index = self.last_index.max(last);
        let entry_at = |index| node.log().get(index).or_else(|| old_log.get(index));
        for index in first..=last {
            let Some(entry) = entry_at(index) else {
                return Err(evidence!(
                    "{id} committed entry {index}, which was never in its log",
                    "{id} 提交了条目 {index}，但该条目从未出现在它的日志中"
                ));
            };
            if self.term(index) != entry.term {
                self.terms.push((index, entry.term));
            }
            match &entry.payload {
                Payload::Command { client, request, command } => self.apply(*client, *request, command),
                Payload::Configuration(configuration) => self.configurations.push((index, **configuration)),
                _ => {}
            }
        }
        for entry in (first..=last).filter_map(entry_at) {
            let Payload::Command { client, command, .. } = &entry.payload else { continue };
            let key = command.key();
            require!(
                node.store().get(key).as_ref() == self.values.get(key),
                "{id}'s value of key “{key}” is not the one that the {last} committed entries produce",
                "{id} 上键“{key}”的值与 {last} 个已提交条目应产生的值不同"
            );
            require!(
                session_of(node, *client).as_ref() == self.sessions.get(client),
                "{id}'s session for {client} is not the one that the {last} committed entries produce",
                "{id} 上 {client} 的会话与 {last} 个已提交条目应产生的会话不同"
            );
        }
        Ok(())
    }

    fn apply(&mut self, client: ClientId, request: RequestId, command: &Command) {
        if self.sessions.get(&client).is_some_and(|(latest, _)| request <= *latest) {
            return;
        }
        let outcome = match command {
            Command::Get { key } => Outcome::Value(self.values.get(key).cloned()),
            Command::Put { key, value } => {
                self.values.insert(key.clone(), value.clone());
                Outcome::Applied
            }
            Command::Delete { key } => {
                self.values.remove(key);
                Outcome::Applied
            }
            Command::CompareAndSet { key, expected, value } if self.values.get(key) == expected.as_ref() => {
                self.values.insert(key.clone(), value.clone());
                Outcome::Swapped(true)
            }
            Command::CompareAndSet { .. } => Outcome::Swapped(false),
        };
        self.sessions.insert(client, (request, outcome));
    }
}

/// The client's latest applied request at this node, and its result.
pub(super) fn session_of(node: &Server, client: ClientId) -> Option<(RequestId, Outcome)> {
    let (_, session) = node.store().sessions().find(|(owner, _)| *owner == client)?;
    Some((session.request, session.outcome.clone()))
}
