//! What AppendEntries and InstallSnapshot do to their receiver (Raft Figures 2 and 13), and which response each RPC is owed.

use lamplight_check::require;
use lamplight_protocol::key_value::Store;

use super::Verdict;
use super::responses::Owed;
use super::turn::{LogEnd, Turn};
use crate::protocol::message::{AppendEntries, AppendResult, InstallSnapshot};
use crate::protocol::{Index, Message};

/// The consecutive bytes of one snapshot that have arrived.
#[derive(Clone, Copy)]
struct Incoming {
    end: LogEnd,
    bytes: u32,
}

/// The log and commit index that a step must leave.
struct Expected {
    end: LogEnd,
    commit: Index,
}

#[derive(Default)]
pub(super) struct Follower {
    incoming: Option<Incoming>,
}

impl Follower {
    pub(super) fn check(&mut self, turn: &Turn) -> (Option<Owed>, Verdict) {
        let (own, counts) = (&turn.before, !turn.before.is_out);
        let mut expected = Expected { end: own.end, commit: own.commit };
        let owed = turn.message().and_then(|(_, message)| match message {
            Message::PreVote { term, .. } => turn.vote_due().map(|vote_granted| {
                let term = if vote_granted { *term } else { own.term };
                Owed::Exactly(Message::PreVoteResponse { term, vote_granted })
            }),
            Message::RequestVote { term, .. } => turn.vote_due().map(|vote_granted| {
                Owed::Exactly(Message::RequestVoteResponse { term: own.term.max(*term), vote_granted })
            }),
            Message::AppendEntries(_) | Message::InstallSnapshot(_) if turn.leader_heard().is_none() => {
                let (term, result) = (own.term, AppendResult::OldTerm);
                Some(Owed::Exactly(Message::AppendEntriesResponse { term, round: 0, result, counts }))
            }
            Message::AppendEntries(request) => Some(append(turn, request, &mut expected)),
            Message::InstallSnapshot(chunk) => Some(self.receive(turn, chunk, &mut expected)),
            _ => None,
        });
        if turn.after.leads() {
            self.incoming = None;
        }
        (owed, check_log(turn, &expected))
    }

    fn receive(&mut self, turn: &Turn, chunk: &InstallSnapshot, expected: &mut Expected) -> Owed {
        let end = LogEnd { term: chunk.last_included_term, index: chunk.last_included_index };
        let mut bytes = chunk.total_bytes;
        if end.index > turn.before.commit {
            bytes = self.incoming.filter(|incoming| incoming.end == end).map_or(0, |incoming| incoming.bytes);
            if chunk.offset_bytes == bytes {
                bytes = bytes.saturating_add(chunk.data.len() as u32);
            }
            self.incoming = (bytes < chunk.total_bytes).then_some(Incoming { end, bytes });
            if self.incoming.is_none() {
                expected.commit = end.index;
                if turn.old_log.term(end.index) != Some(end.term) {
                    expected.end = end;
                }
            }
        }
        Owed::Exactly(Message::InstallSnapshotResponse {
            term: chunk.term,
            last_included_index: end.index,
            offset_bytes: chunk.offset_bytes,
            bytes_received: bytes,
            installed: bytes >= chunk.total_bytes,
            counts: !turn.before.is_out,
        })
    }
}

fn append(turn: &Turn, request: &AppendEntries<Store>, expected: &mut Expected) -> Owed {
    let AppendEntries { term, round, previous_log_index, previous_log_term, .. } = *request;
    let (own, log, counts) = (&turn.before, turn.old_log, !turn.before.is_out);
    // Compacted entries are committed, so they match those of every current leader.
    if previous_log_index >= own.base && log.term(previous_log_index) != Some(previous_log_term) {
        let mut candidates = (own.base..=previous_log_index.min(own.end.index)).rev();
        let hint_index =
            candidates.find(|index| log.term(*index) <= Some(previous_log_term)).unwrap_or(own.base);
        let hint_term = log.term(hint_index).unwrap_or(0);
        let result = AppendResult::Rejected { previous_log_index, hint_index, hint_term };
        return Owed::Exactly(Message::AppendEntriesResponse { term, round, result, counts });
    }
    let index = previous_log_index + request.entries.len();
    let last = request.entries.as_slice().last();
    // By Log Matching, a log that has the last entry has them all.
    if let Some(last) = last.filter(|last| index > own.base && log.term(index) != Some(last.term)) {
        expected.end = LogEnd { term: last.term, index };
    }
    expected.commit = own.commit.max(request.leader_commit.min(index));
    let least = if last.is_some() || !counts { index } else { index.min(turn.node.durable_index()) };
    Owed::Match { round, indexes: least..=index, counts }
}

fn check_log(turn: &Turn, expected: &Expected) -> Verdict {
    let (id, after, applied) = (turn.id, &turn.after, turn.node.applied_index());
    require!(
        applied == after.commit,
        "{id} has applied {applied} entries, but its commit index is {}",
        "{id} 已应用 {applied} 个条目，但它的 commitIndex 是 {}",
        after.commit
    );
    if after.leads() || (turn.before.leads() && after.term == turn.before.term) {
        return Ok(());
    }
    require!(
        after.end == expected.end,
        "{id}'s log ends with entry {} (term {}), but after this step it should end with entry {} (term {})",
        "{id} 的日志止于条目 {}（任期 {}），但这一步之后应止于条目 {}（任期 {}）",
        after.end.index,
        after.end.term,
        expected.end.index,
        expected.end.term
    );
    require!(
        after.commit == expected.commit,
        "{id}'s commit index is {}, but after this step it should be {}",
        "{id} 的 commitIndex 是 {}，但这一步之后应为 {}",
        after.commit,
        expected.commit
    );
    Ok(())
}
