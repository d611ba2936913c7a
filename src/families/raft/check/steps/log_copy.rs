//! A node's log as it was before a step. Keeping it up to date costs only as much as the step changed.

use std::collections::VecDeque;
use std::sync::Arc;

use lamplight_protocol::key_value::Store;

use crate::protocol::{Configuration, Entry, Index, Log, Payload, Server, Term};

#[derive(Default)]
pub(super) struct LogCopy {
    base_index: Index,
    base_term: Term,
    entries: VecDeque<Arc<Entry<Store>>>,
    /// The configuration entries after the commit index.
    pending: Vec<(Index, Configuration)>,
}

impl LogCopy {
    fn last_index(&self) -> Index {
        self.base_index + self.entries.len() as u64
    }

    pub(super) fn get(&self, index: Index) -> Option<&Arc<Entry<Store>>> {
        self.entries.get(usize::try_from(index.checked_sub(self.base_index + 1)?).ok()?)
    }

    pub(super) fn term(&self, index: Index) -> Option<Term> {
        if index == self.base_index { Some(self.base_term) } else { self.get(index).map(|entry| entry.term) }
    }

    /// The index up to which `log` has the same entries or has compacted them. By Log Matching, equal terms are enough.
    pub(super) fn common_prefix(&self, log: &Log<Store>) -> Index {
        let mut index = self.last_index().min(log.last_index());
        while index > log.base_index() && self.term(index) != log.term(index) {
            index -= 1;
        }
        index
    }

    /// The node's uncommitted configuration entries, given that its log is unchanged up to `kept`.
    pub(super) fn pending_configurations(&self, node: &Server, kept: Index) -> Vec<(Index, Configuration)> {
        let added = node.log().iter_from(kept + 1).filter_map(|(index, entry)| match &entry.payload {
            Payload::Configuration(configuration) => Some((index, **configuration)),
            _ => None,
        });
        let old = self.pending.iter().copied().filter(|(index, _)| *index <= kept);
        old.chain(added).filter(|(index, _)| *index > node.commit_index()).collect()
    }

    pub(super) fn follow(&mut self, log: &Log<Store>, kept: Index, pending: Vec<(Index, Configuration)>) {
        self.entries.truncate(kept.saturating_sub(self.base_index) as usize);
        let compacted = log.base_index().checked_sub(self.base_index).unwrap_or(u64::MAX);
        self.entries.drain(..compacted.min(self.entries.len() as u64) as usize);
        (self.base_index, self.base_term, self.pending) = (log.base_index(), log.base_term(), pending);
        self.entries.extend(log.iter_from(self.last_index() + 1).map(|(_, entry)| entry.clone()));
    }
}
