//! What the roles of one node share while it handles an input: the log, the outbox and the options.

use std::collections::VecDeque;
use std::sync::Arc;

use lamplight_protocol::{AfterSync, NodeId, NodeSet, SyncId};
use serde::Serialize;

use super::message::{Accepted, Ballot, Message, Record, Txn};
use super::node::PaxosCommit;
use super::options::{PaxosCommitOptions, Rule};
use super::reason::Reason;
use crate::protocol::transaction::TransactionId;

/// What a node does once its log is durable.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub(super) enum Then {
    Start,
    Vote(TransactionId),
    Promise { txn: Txn, ballot: Ballot, votes: Arc<[Accepted]> },
    Accept { txn: Txn, leader: NodeId, votes: Arc<[Accepted]> },
    ReportFinished { to: NodeId, up_to: Arc<[TransactionId]> },
}

/// The state of a node's write-ahead log.
#[derive(Clone, PartialEq, Debug, Default, Serialize)]
pub(super) struct Log {
    /// The number of records.
    pub(super) records: usize,
    /// The number of records that the last checkpoint wrote.
    pub(super) checkpointed: usize,
    /// Whether the log has records that no sync covers yet.
    pub(super) is_dirty: bool,
    pub(super) requested: u64,
    pub(super) completed: u64,
    pub(super) waiting: AfterSync<Then>,
}

/// Work that one role of a node hands to another.
pub(super) enum Local {
    Message(Message),
    Durable(Then),
}

pub(super) type Context<'a, 'r> = lamplight_protocol::Context<'a, 'r, PaxosCommit, Own<'a>>;

/// What the roles share during one input.
pub(super) struct Own<'a> {
    pub(super) log: &'a mut Log,
    pub(super) local: VecDeque<Local>,
}

impl lamplight_protocol::HasRules for PaxosCommitOptions {
    type Rule = Rule;

    fn is_broken(&self, rule: Rule) -> bool {
        self.break_rules.breaks(rule)
    }
}

#[easy_ext::ext(ContextExt)]
pub(super) impl Context<'_, '_> {
    fn acceptors(&self) -> NodeSet {
        self.options.acceptors(self.nodes)
    }

    /// A message to another role of the same node does not use the network.
    #[track_caller]
    fn send(&mut self, to: NodeId, message: Message, why: Reason) {
        if to == self.id {
            self.effects.note(why);
            self.own.local.push_back(Local::Message(message));
        } else {
            self.effects.send(to, message, why);
        }
    }

    #[track_caller]
    fn send_all(&mut self, to: NodeSet, message: &Message, why: Reason) {
        for node in to.iter() {
            self.send(node, message.clone(), why);
        }
    }

    /// Appends a record, which becomes durable with the next sync.
    #[track_caller]
    fn append(&mut self, record: Record, why: Reason) {
        self.own.log.records += 1;
        self.own.log.is_dirty = true;
        self.effects.append(record, why);
    }

    #[track_caller]
    fn sync(&mut self, why: Reason) -> SyncId {
        if self.own.log.is_dirty {
            self.own.log.is_dirty = false;
            self.own.log.requested += 1;
            self.effects.sync(SyncId(self.own.log.requested), why);
        }
        SyncId(self.own.log.requested)
    }

    /// Forces the log, and continues with `then` once it is durable. If `rule` is broken, it does not wait.
    #[track_caller]
    fn force(&mut self, then: Then, rule: Rule, why: Reason) {
        let sync = self.sync(why);
        if sync.0 <= self.own.log.completed || self.breaks(rule) {
            self.own.local.push_back(Local::Durable(then));
        } else {
            self.own.log.waiting.hold(sync, then);
        }
    }
}

/// A count for a sentence.
pub(super) fn count(items: usize) -> u16 {
    u16::try_from(items).unwrap_or(u16::MAX)
}
