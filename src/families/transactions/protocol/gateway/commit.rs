//! Percolator's two-phase commit: lock every key, get a commit timestamp, and commit the primary key.
//!
//! The decision is one record at the primary key, which Raft replicates. Unlike in classic 2PC, the coordinator holds no
//! state that others must wait for.

use super::{Phase, Transaction};
use crate::protocol::rpc::Client;
use crate::protocol::{
    AbortCause, Action, Answer, Context, GroupId, Isolation, Key, KeyResponse, Reason, Request, Rule,
    Timestamp, TxnStatus,
};

impl Transaction {
    pub(super) fn commit(&mut self, rpc: &mut Client, cx: &mut Context) {
        let start_ts = self.ts();
        self.primary = self.buffer.mutations.keys().next().copied();
        if self.primary.is_none() {
            // Even at the serializable level: writers are ordered by commit timestamp, and a snapshot is a prefix of them.
            self.phase = Phase::ReadOnly;
            let answer = Answer::Committed { start_ts, commit_ts: None, reads: self.reads.clone() };
            return self.respond(answer, Reason::EndsReadOnly { start_ts }, cx);
        }
        if cx.breaks(Rule::EarlyCommitTimestamp) {
            return self.request_commit_timestamp(Phase::Prewriting, rpc, cx);
        }
        self.prewrite(rpc, cx);
    }

    fn prewrite(&mut self, rpc: &mut Client, cx: &mut Context) {
        let Some(primary) = self.primary else { return };
        let read_locks =
            if cx.options.isolation == Isolation::Serializable { self.buffer.lock_reads() } else { 0 };
        self.phase = Phase::Prewriting;
        let keys = self.buffer.mutations.keys();
        let requests: Vec<_> = keys.filter_map(|key| Some((*key, self.prewrite_of(*key, cx)?))).collect();
        let (keys, read_locks) = (requests.len() as u8, read_locks as u8);
        self.request_all(
            requests,
            Reason::Prewrites { start_ts: self.ts(), primary, keys, read_locks },
            rpc,
            cx,
        );
    }

    /// The prewrite for a key, once the commit has begun.
    pub(super) fn prewrite_of(&self, key: Key, cx: &Context) -> Option<Action> {
        let (primary, mutation) = (self.primary?, *self.buffer.mutations.get(&key)?);
        Some(Action::Prewrite {
            primary,
            mutation,
            expires_us: self.oracle_now_us(cx) + cx.options.lock_ttl_us,
        })
    }

    pub(super) fn on_prewritten(&mut self, key: Key, rpc: &mut Client, cx: &mut Context) {
        self.waiting.remove(&key);
        cx.effects.note(Reason::HasLocked { start_ts: self.ts(), key, remaining: self.waiting.len() as u8 });
        if !self.waiting.is_empty() {
            return;
        }
        match self.commit_ts {
            Some(commit_ts) => self.decide(commit_ts, rpc, cx),
            // Only now, so that a reader with a higher start timestamp is sure to meet either a lock or the new version.
            None => self.request_commit_timestamp(Phase::Prewritten, rpc, cx),
        }
    }

    #[track_caller]
    fn request_commit_timestamp(&mut self, phase: Phase, rpc: &mut Client, cx: &mut Context) {
        self.phase = phase;
        let why = Reason::RequestsCommitTs { start_ts: self.ts(), holds_locks: phase == Phase::Prewritten };
        rpc.call(GroupId::Pd, Request::Timestamp, self.task(), why, cx);
    }

    pub(super) fn on_commit_timestamp(&mut self, commit_ts: Timestamp, rpc: &mut Client, cx: &mut Context) {
        self.commit_ts = Some(commit_ts);
        match self.phase {
            Phase::Prewritten => self.decide(commit_ts, rpc, cx),
            _ => self.prewrite(rpc, cx),
        }
    }

    fn decide(&mut self, commit_ts: Timestamp, rpc: &mut Client, cx: &mut Context) {
        self.phase = Phase::Committing;
        // Until the primary key is committed, another transaction can still roll this one back.
        if self.buffer.mutations.len() > 1 && cx.breaks(Rule::CommitSecondaryFirst) {
            let why = Reason::CommitsSecondariesFirst { start_ts: self.ts(), commit_ts };
            return self.request_all(self.secondary_commits(commit_ts), why, rpc, cx);
        }
        self.commit_primary(commit_ts, rpc, cx);
    }

    fn commit_primary(&mut self, commit_ts: Timestamp, rpc: &mut Client, cx: &mut Context) {
        let Some(primary) = self.primary else { return };
        let why = Reason::CommitsPrimary { start_ts: self.ts(), commit_ts, primary };
        self.request_all(vec![(primary, Action::Commit { commit_ts })], why, rpc, cx);
    }

    fn secondary_commits(&self, commit_ts: Timestamp) -> Vec<(Key, Action)> {
        let secondaries = self.buffer.mutations.keys().filter(|key| Some(**key) != self.primary);
        secondaries.map(|key| (*key, Action::Commit { commit_ts })).collect()
    }

    /// Handles the response to a Commit or a Rollback.
    pub(super) fn on_key_finished(
        &mut self,
        key: Key,
        response: KeyResponse,
        rpc: &mut Client,
        cx: &mut Context,
    ) {
        self.waiting.remove(&key);
        if self.phase == Phase::Committing && Some(key) == self.primary {
            return self.on_primary_decided(response, rpc, cx);
        }
        cx.effects.note(Reason::HasFinishedKey {
            start_ts: self.ts(),
            key,
            remaining: self.waiting.len() as u8,
        });
        if let (Phase::Committing, true, Some(commit_ts)) =
            (self.phase, self.waiting.is_empty(), self.commit_ts)
        {
            self.commit_primary(commit_ts, rpc, cx);
        }
    }

    fn on_primary_decided(&mut self, response: KeyResponse, rpc: &mut Client, cx: &mut Context) {
        let (client, start_ts) = (self.client, self.ts());
        match response {
            // The client need not wait for the secondary keys: a reader that meets their locks commits them.
            KeyResponse::Status(TxnStatus::Committed { commit_ts }) => {
                self.phase = Phase::Committed;
                let requests = self.secondary_commits(commit_ts);
                let why =
                    Reason::ReportsCommit { client, start_ts, commit_ts, secondaries: requests.len() as u8 };
                let answer =
                    Answer::Committed { start_ts, commit_ts: Some(commit_ts), reads: self.reads.clone() };
                self.respond(answer, why, cx);
                self.request_all(requests, why, rpc, cx);
            }
            // An earlier attempt may have committed the key, before a later version made its record garbage.
            KeyResponse::Status(TxnStatus::Forgotten) => {
                self.phase = Phase::Unknown;
                self.respond(Answer::Unknown, Reason::ReportsUnknown { start_ts }, cx);
            }
            _ => self.abort(AbortCause::RolledBack, rpc, cx),
        }
    }

    /// Ends a transaction whose primary key cannot be committed any more, and rolls back every key that it may have locked.
    #[track_caller]
    pub(super) fn abort(&mut self, cause: AbortCause, rpc: &mut Client, cx: &mut Context) {
        self.phase = Phase::Aborted(cause);
        let locked = self.buffer.mutations.keys().filter(|_| self.primary.is_some());
        let requests: Vec<_> = locked.map(|key| (*key, Action::Rollback)).collect();
        let why = Reason::Aborts {
            client: self.client,
            start_ts: self.start_ts(),
            cause,
            keys: requests.len() as u8,
        };
        self.respond(Answer::Aborted(cause), why, cx);
        rpc.cancel(|task| task == self.task(), cx);
        self.request_all(requests, why, rpc, cx);
    }
}
