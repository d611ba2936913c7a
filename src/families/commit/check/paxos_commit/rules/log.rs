//! What a node's log says, and what records and checkpoints may do to it.

use std::collections::BTreeMap;
use std::sync::Arc;

use lamplight_check::node_step::Verdict;
use lamplight_check::require;
use lamplight_protocol::{EffectBody, Input, NodeId};

use super::Step;
use crate::protocol::paxos_commit::{Accepted, Ballot, Record, Txn, Vote};
use crate::protocol::{Key, Outcome, Reading, TransactionId};

#[derive(Clone, PartialEq)]
pub(super) struct Instances {
    pub(super) txn: Txn,
    pub(super) promised: Ballot,
    pub(super) votes: Arc<[Accepted]>,
}

/// The records that the node has written, durable or not. A transaction's `incarnation` is its client.
#[derive(Default)]
pub(super) struct Log {
    pub(super) values: BTreeMap<Key, i64>,
    pub(super) prepared: BTreeMap<TransactionId, Arc<[Reading]>>,
    closed: BTreeMap<u32, TransactionId>,
    pub(super) instances: BTreeMap<TransactionId, Instances>,
    finished: BTreeMap<(NodeId, u32), TransactionId>,
    records: usize,
    checkpointed: usize,
}

impl Log {
    pub(super) fn of(records: &[Record]) -> Log {
        let mut log = Log::default();
        records.iter().for_each(|record| log.read(record));
        log.discard();
        log
    }

    pub(super) fn is_closed(&self, t: TransactionId) -> bool {
        self.closed.get(&t.incarnation) >= Some(&t)
    }

    pub(super) fn has_finished(&self, site: NodeId, t: TransactionId) -> bool {
        self.finished.get(&(site, t.incarnation)) >= Some(&t)
    }

    pub(super) fn is_finished(&self, txn: Txn) -> bool {
        txn.participants.iter().all(|site| self.has_finished(site, txn.id))
    }

    pub(super) fn promised(&self, t: TransactionId) -> Ballot {
        self.instances.get(&t).map_or(Ballot::ZERO, |instances| instances.promised)
    }

    fn discard(&mut self) {
        let mut instances = std::mem::take(&mut self.instances);
        instances.retain(|_, instances| !self.is_finished(instances.txn));
        self.instances = instances;
    }

    fn close(&mut self, t: TransactionId) {
        if !self.is_closed(t) {
            self.closed.insert(t.incarnation, t);
        }
    }

    fn read(&mut self, record: &Record) {
        self.records += 1;
        match record {
            Record::Header => {}
            Record::Voted { txn, vote: Vote::Prepared(readings) } => {
                drop(self.prepared.insert(txn.id, readings.clone()))
            }
            Record::Voted { txn: Txn { id: t, .. }, .. } | Record::Closed { up_to: t } => self.close(*t),
            Record::Ended { id, outcome } => {
                let readings =
                    self.prepared.remove(id).filter(|_| *outcome == Outcome::Commit).unwrap_or_default();
                let writes = readings.iter().filter(|reading| reading.written_by == Some(*id));
                self.values.extend(writes.map(|write| (write.at.key.clone(), write.value)));
                self.close(*id);
            }
            Record::Value { key, version } => drop(self.values.insert(key.clone(), version.value)),
            Record::Instances { txn, promised, votes } => {
                self.instances
                    .insert(txn.id, Instances { txn: *txn, promised: *promised, votes: votes.clone() });
            }
            Record::Finished { site, up_to } => {
                self.finished.insert((*site, up_to.incarnation), *up_to);
            }
        }
    }

    fn check_append(&self, step: &Step<'_>, record: &Record) -> Verdict {
        match record {
            Record::Instances { txn, promised, votes } => {
                let t = txn.id;
                require!(
                    !self.is_finished(*txn),
                    "voted again on {t}, which it had discarded",
                    "对已丢弃的 {t} 再次投票"
                );
                require!(
                    *promised >= self.promised(t),
                    "lowered its promise for {t} to {promised}",
                    "把对 {t} 的承诺降低到 {promised}"
                );
                let old = self.instances.get(&t).map_or(&[][..], |old| &old.votes);
                for vote in old {
                    let is_kept = votes
                        .iter()
                        .any(|new| new == vote || (new.site == vote.site && new.ballot > vote.ballot));
                    require!(
                        is_kept,
                        "lost the vote of {} on {t} from ballot {}",
                        "丢失了 {} 对 {t} 的投票（提案 {}）",
                        vote.site,
                        vote.ballot
                    );
                }
                for Accepted { ballot, .. } in votes.iter().filter(|vote| !old.contains(vote)) {
                    require!(
                        (self.promised(t)..=*promised).contains(ballot),
                        "accepted a vote on {t} in ballot {ballot}, with the promise {promised}",
                        "在承诺为 {promised} 时接受了 {t} 在提案 {ballot} 中的投票"
                    );
                }
            }
            Record::Finished { site, up_to } => {
                require!(
                    !self.has_finished(*site, *up_to),
                    "logged that {site} finished {up_to}, which its log already covers",
                    "记录了 {site} 已完成 {up_to}，而它的日志早已涵盖该事务"
                );
                require!(
                    *site == step.id || step.message().is_some_and(|(from, _)| from == *site),
                    "logged that {site} finished {up_to} without a report",
                    "没有收到报告就记录了 {site} 已完成 {up_to}"
                );
            }
            _ => {}
        }
        Ok(())
    }

    pub(super) fn follow(&mut self, step: &Step<'_>) -> Verdict {
        let limit = step.options.checkpoint_records as usize;
        let mut is_asked = matches!(step.input, Some(Input::Operation(_)));
        let is_long = |log: &Log| limit > 0 && log.records >= limit.max(2 * log.checkpointed);
        for effect in step.effects {
            match &effect.body {
                EffectBody::Append { record } => {
                    self.check_append(step, record)?;
                    self.read(record);
                    if matches!(record, Record::Finished { .. }) {
                        self.discard();
                    }
                }
                EffectBody::Rewrite { records } => {
                    require!(
                        std::mem::take(&mut is_asked) || is_long(self),
                        "wrote a checkpoint that was not due, after {} records",
                        "在 {} 条记录之后写入了时机未到的检查点",
                        self.records
                    );
                    let new = Log { checkpointed: records.len(), ..Log::of(records) };
                    let keeps = |(t, old): (&TransactionId, &Instances)| {
                        new.instances.get(t).is_some_and(|new| {
                            new.promised == old.promised
                                && old.votes.iter().all(|vote| new.votes.contains(vote))
                        })
                    };
                    require!(
                        self.instances.iter().all(keeps) && new.finished == self.finished,
                        "lost acceptor state in a checkpoint",
                        "在检查点中丢失了接受者状态"
                    );
                    require!(
                        records.first() == Some(&Record::Header)
                            && (&new.prepared, &new.closed) == (&self.prepared, &self.closed)
                            && self.values.iter().all(|(key, value)| new.values.get(key) == Some(value)),
                        "lost its header, a value, a vote or an ended transaction in a checkpoint",
                        "在检查点中丢失了日志头、某个值、投票或已结束的事务"
                    );
                    *self = new;
                }
                _ => {}
            }
        }
        require!(
            !is_asked && !is_long(self),
            "did not write a checkpoint that was due after {} records",
            "在 {} 条记录之后没有写入应写的检查点",
            self.records
        );
        Ok(())
    }
}
