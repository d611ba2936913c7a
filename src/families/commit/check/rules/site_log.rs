//! What a participant's log says about its values, votes and outcomes.

use std::collections::BTreeMap;

use lamplight_check::node_step::Verdict;
use lamplight_check::require;
use lamplight_protocol::{ClientId, NodeSet, RequestId};

use super::set_of;
use crate::protocol::{Key, Outcome, Record, TransactionId};

/// The records that the participant has written, durable or not.
#[derive(Default)]
pub(super) struct SiteLog {
    /// The values that have been written, committed or not.
    pub(super) values: BTreeMap<Key, i64>,
    /// For each open transaction, the keys that it wrote and their values before its first write.
    pub(super) writes: BTreeMap<TransactionId, BTreeMap<Key, i64>>,
    /// The peers and the read keys of each transaction that is prepared and undecided.
    pub(super) prepared: BTreeMap<TransactionId, (NodeSet, Vec<Key>)>,
    pub(super) outcomes: BTreeMap<TransactionId, Outcome>,
    /// The heuristic decisions that no real decision has replaced.
    pub(super) heuristics: BTreeMap<TransactionId, Outcome>,
    pub(super) forgotten: TransactionId,
    /// Each client's latest request that this site committed in one phase.
    pub(super) sessions: BTreeMap<ClientId, (RequestId, TransactionId)>,
}

impl SiteLog {
    pub(super) fn of(records: &[Record]) -> SiteLog {
        let mut log = SiteLog::default();
        records.iter().for_each(|record| log.read(record));
        log
    }

    pub(super) fn read(&mut self, record: &Record) {
        match record {
            Record::Update { transaction, key, before, after } => {
                self.writes.entry(*transaction).or_default().entry(key.clone()).or_insert(before.value);
                self.values.insert(key.clone(), *after);
            }
            Record::Prepared { transaction, participants, reads } => {
                self.prepared.insert(*transaction, (set_of(participants), reads.to_vec()));
            }
            Record::Commit { transaction, origin, .. } => {
                self.end(*transaction, Outcome::Commit);
                origin.iter().for_each(|origin| self.remember(origin.client, origin.request, *transaction));
            }
            Record::Abort { transaction, .. } => self.end(*transaction, Outcome::Abort),
            Record::Heuristic { transaction, guessed } => {
                self.close(*transaction, *guessed);
                self.heuristics.insert(*transaction, *guessed);
            }
            Record::Checkpoint(checkpoint) => {
                self.values
                    .extend(checkpoint.versions.iter().map(|(key, version)| (key.clone(), version.value)));
                self.outcomes.extend(checkpoint.outcomes.iter().copied());
                self.forgotten = checkpoint.forgotten;
                checkpoint
                    .sessions
                    .iter()
                    .for_each(|it| self.remember(it.client, it.request, it.transaction));
            }
            Record::Started { .. } | Record::Initiation { .. } | Record::Refused(_) | Record::End { .. } => {}
        }
    }

    fn remember(&mut self, client: ClientId, request: RequestId, t: TransactionId) {
        if self.sessions.get(&client).is_none_or(|(latest, _)| *latest < request) {
            self.sessions.insert(client, (request, t));
        }
    }

    fn close(&mut self, t: TransactionId, outcome: Outcome) {
        self.values
            .extend(self.writes.remove(&t).filter(|_| outcome == Outcome::Abort).into_iter().flatten());
        self.prepared.remove(&t);
    }

    fn end(&mut self, t: TransactionId, outcome: Outcome) {
        self.close(t, outcome);
        self.heuristics.remove(&t);
        self.outcomes.insert(t, outcome);
    }

    /// A checkpoint may forget only outcomes, and only those that `may_forget` allows.
    pub(super) fn rewrite(
        &mut self,
        records: &[Record],
        may_forget: impl Fn(TransactionId) -> bool,
    ) -> Verdict {
        let new = SiteLog::of(records);
        for (key, value) in &self.values {
            require!(
                new.values.get(key) == Some(value),
                "lost the value {value} of {key} in a checkpoint",
                "在检查点中丢失了 {key} 的值 {value}"
            );
        }
        require!(
            (&new.writes, &new.prepared, &new.heuristics) == (&self.writes, &self.prepared, &self.heuristics),
            "lost the records of an open transaction in a checkpoint",
            "在检查点中丢失了未结束事务的记录"
        );
        require!(
            new.sessions == self.sessions,
            "lost a client session in a checkpoint",
            "在检查点中丢失了客户端会话"
        );
        require!(
            new.forgotten >= self.forgotten,
            "lost track of the forgotten transactions in a checkpoint",
            "在检查点中丢失了哪些事务已被遗忘的信息"
        );
        for (t, outcome) in &self.outcomes {
            require!(
                new.outcomes
                    .get(t)
                    .map_or_else(|| *t <= new.forgotten && may_forget(*t), |kept| kept == outcome),
                "forgot the outcome of {t} in a checkpoint, although a node may still ask for it",
                "在检查点中遗忘了 {t} 的结果，而仍可能有节点询问它"
            );
        }
        *self = new;
        Ok(())
    }
}
