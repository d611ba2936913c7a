//! Every RPC gets the response that it is owed as soon as the disk allows, and no other response is sent.

use std::ops::RangeInclusive;

use lamplight_check::evidence::quote;
use lamplight_check::{evidence, require};
use lamplight_protocol::key_value::Store;
use lamplight_protocol::{Input, NodeId, SyncId};

use super::Verdict;
use super::syncs::Syncs;
use super::turn::Turn;
use crate::protocol::message::AppendResult;
use crate::protocol::{Index, Message, Term};

/// Fewer than a node holds back before it gives up the oldest.
const DEBTS_MAX: usize = 1_000;

pub(super) enum Owed {
    Exactly(Message<Store>),
    /// An acknowledgment. That of a heartbeat may stop at the last durable entry.
    Match {
        round: u64,
        indexes: RangeInclusive<Index>,
        counts: bool,
    },
}

struct Debt {
    to: NodeId,
    owed: Owed,
    /// The sync by which it must be sent, or `None` if it must be sent in this step.
    due: Option<SyncId>,
    is_paid: bool,
}

#[derive(Default)]
pub(super) struct Responses {
    debts: Vec<Debt>,
    /// Set from an overflow until the disk is idle.
    has_forgotten: bool,
}

impl Owed {
    fn may_wait(&self, turn: &Turn) -> bool {
        !turn.after.hard_state_is_durable
            || match self {
                Owed::Match { indexes, .. } => {
                    turn.is_stalled || *indexes.start() > turn.node.durable_index()
                }
                Owed::Exactly(message) => {
                    matches!(message, Message::InstallSnapshotResponse { installed: true, .. })
                }
            }
    }
}

impl Debt {
    /// Notes a response, and returns whether this debt explains it. One acknowledgment may stand for several earlier ones.
    fn pay(&mut self, response: &Message<Store>, own_term: Term) -> bool {
        match (&self.owed, response) {
            (Owed::Exactly(owed), _) => {
                self.is_paid |= owed == response;
                owed == response
            }
            (
                Owed::Match { round: owed_round, indexes, counts: owed_counts },
                Message::AppendEntriesResponse {
                    term,
                    round,
                    result: AppendResult::Matched { match_index },
                    counts,
                },
            ) => {
                self.is_paid |= match_index >= indexes.start();
                (*term, round, counts) == (own_term, owed_round, owed_counts) && indexes.contains(match_index)
            }
            _ => false,
        }
    }
}

impl Responses {
    pub(super) fn has_forgotten(&self) -> bool {
        self.has_forgotten
    }

    pub(super) fn check(&mut self, turn: &Turn, owed: Option<Owed>, syncs: &Syncs) -> Verdict {
        if turn.after.term != turn.before.term {
            self.debts.clear();
        }
        if turn.rewrites() {
            for debt in &mut self.debts {
                debt.due = syncs.covering();
            }
        }
        if let (Some(owed), Some((to, _))) = (owed, turn.message()) {
            let due = syncs.covering().filter(|_| owed.may_wait(turn));
            self.debts.push(Debt { to, owed, due, is_paid: false });
        }
        if self.has_forgotten || self.debts.len() > DEBTS_MAX {
            self.debts.clear();
            self.has_forgotten = !syncs.is_idle();
            return Ok(());
        }
        let sent = self.check_sent(turn);
        let finished = match turn.input {
            Some(Input::Synced(sync)) => Some(*sync),
            _ => None,
        };
        let unpaid = self.debts.iter().find(|debt| debt.due <= finished && !debt.is_paid).map(|debt| debt.to);
        self.debts.retain(|debt| debt.due > finished);
        sent?;
        unpaid.map_or(Ok(()), |to| {
            Err(evidence!(
                "{} did not respond to {to}, although the response needs no further sync",
                "{} 没有响应 {to}，尽管该响应已无需再等待 fsync",
                turn.id
            ))
        })
    }

    fn check_sent(&mut self, turn: &Turn) -> Verdict {
        let id = turn.id;
        for (to, message) in turn.sends() {
            let is_match = match message {
                Message::AppendEntriesResponse { result, counts, .. } => {
                    *counts && matches!(result, AppendResult::Matched { .. })
                }
                Message::PreVoteResponse { .. }
                | Message::RequestVoteResponse { .. }
                | Message::InstallSnapshotResponse { .. } => false,
                _ => continue,
            };
            let mut is_owed = false;
            for debt in self.debts.iter_mut().filter(|debt| debt.to == to) {
                is_owed |= debt.pay(message, turn.after.term);
            }
            require!(
                is_owed,
                "{id} sent {to} {}, which is not the correct response to any of its requests",
                "{id} 向 {to} 发送了 {}，这不是对其任何请求的正确响应",
                quote(message)
            );
            require!(
                !(is_match && turn.is_stalled),
                "{id} acknowledged {to}'s AppendEntries while its disk was stalled",
                "{id} 在磁盘停滞期间确认了 {to} 的 AppendEntries"
            );
        }
        Ok(())
    }
}
