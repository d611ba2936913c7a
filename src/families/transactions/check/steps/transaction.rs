//! The requests and replies of one transaction at its gateway.

use std::collections::{BTreeMap, BTreeSet};

use lamplight_protocol::{ClientId, RequestId};

use super::Step;
use super::caller::{Call, Caller, Job, Resolution};
use crate::check::meaning::{SIZE_MAX, Values, continues, payment, statements};
use crate::protocol::{
    AbortCause, Action, Answer, Command, GroupId, Isolation, Key, KeyRequest, KeyResponse, Mutation, Read,
    Request, Response, Statement, Timestamp, TxnStatus,
};

pub(super) type Reply = (ClientId, RequestId, Answer);

/// What the gateway owes to other nodes and to clients.
pub(super) struct Outputs {
    pub caller: Caller,
    pub replies: Vec<Reply>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    /// It waits for its start timestamp or for values.
    Reading,
    Open,
    /// It waits for its locks or its commit timestamp.
    Locking,
    /// Only its primary key can decide it now.
    Deciding,
    Ended,
}

pub(super) struct Transaction {
    job: Job,
    pub client: ClientId,
    unanswered: Option<RequestId>,
    command: Command,
    stage: Stage,
    /// 0 until it is known.
    start_ts: Timestamp,
    /// The oracle's clock and the gateway's own at the start timestamp.
    origin_us: (u64, u64),
    snapshot: Values,
    writes: Values,
    /// The results of the latest command's reads.
    results: Vec<Read>,
    /// Empty until the commit begins.
    mutations: BTreeMap<Key, Mutation>,
    outstanding: BTreeSet<Key>,
    lock_waits: usize,
}

impl Transaction {
    pub(super) fn new(job: Job, client: ClientId) -> Transaction {
        Transaction {
            job,
            client,
            unanswered: None,
            command: Command::Begin,
            stage: Stage::Reading,
            start_ts: 0,
            origin_us: (0, 0),
            snapshot: Values::new(),
            writes: Values::new(),
            results: Vec::new(),
            mutations: BTreeMap::new(),
            outstanding: BTreeSet::new(),
            lock_waits: 0,
        }
    }

    pub(super) fn is_open(&self) -> bool {
        self.stage == Stage::Open
    }

    /// Its start timestamp, while it needs its snapshot.
    pub(super) fn snapshot_ts(&self) -> Option<Timestamp> {
        (self.start_ts > 0 && self.stage != Stage::Ended).then_some(self.start_ts)
    }

    pub(super) fn is_done(&self) -> bool {
        self.stage == Stage::Ended && self.outstanding.is_empty()
    }

    pub(super) fn on_command(
        &mut self,
        request: RequestId,
        command: &Command,
        out: &mut Outputs,
        step: &Step<'_>,
    ) {
        (self.unanswered, self.command) = (Some(request), command.clone());
        let statements = statements(command);
        let known = self.snapshot.keys().chain(self.writes.keys()).copied();
        let keys: BTreeSet<Key> = known.chain(statements.iter().map(|statement| statement.key())).collect();
        if keys.len().max(statements.len()) > SIZE_MAX {
            self.abort(AbortCause::TooLarge, out, step);
        } else if continues(command) {
            self.fetch(out, step);
        } else {
            out.caller.call(self.job, GroupId::Pd, Request::Timestamp, step);
        }
    }

    pub(super) fn abandon(&mut self, out: &mut Outputs, step: &Step<'_>) {
        self.unanswered = None;
        if !matches!(self.stage, Stage::Deciding | Stage::Ended) {
            self.abort(AbortCause::Abandoned, out, step);
        }
    }

    pub(super) fn on_response(
        &mut self,
        call: &Call,
        response: &Response,
        out: &mut Outputs,
        step: &Step<'_>,
    ) {
        match (call.obstacle, &call.request, response) {
            (Some((key, _)), ..) => match out.caller.continue_resolving(call, response, step) {
                Resolution::InProgress => {}
                Resolution::Done => out.caller.call_key(self.job, self.access(key, step), 0, step),
                Resolution::Blocked => {
                    self.lock_waits += 1;
                    out.caller.call_key(self.job, self.access(key, step), self.lock_waits, step);
                }
            },
            (_, _, &Response::Timestamp { ts, clock_us }) if self.stage == Stage::Reading => {
                (self.start_ts, self.origin_us) = (ts, (clock_us, step.clock_us()));
                self.fetch(out, step);
            }
            (_, _, &Response::Timestamp { ts, .. }) => {
                self.stage = Stage::Deciding;
                self.finish(
                    self.primary().into_iter().collect(),
                    Action::Commit { commit_ts: ts },
                    out,
                    step,
                );
            }
            (_, Request::Key(request), Response::Key(response)) => {
                self.on_key(request.key, *response, out, step)
            }
            _ => {}
        }
    }

    fn on_key(&mut self, key: Key, response: KeyResponse, out: &mut Outputs, step: &Step<'_>) {
        let start_ts = self.start_ts;
        self.outstanding.remove(&key);
        match (self.stage, response) {
            (Stage::Ended, _) => {}
            (Stage::Deciding, KeyResponse::Status(TxnStatus::Committed { commit_ts })) => {
                self.end(
                    Answer::Committed { start_ts, commit_ts: Some(commit_ts), reads: self.results.clone() },
                    out,
                );
                let secondaries = self.mutations.keys().copied().filter(|other| *other != key).collect();
                self.finish(secondaries, Action::Commit { commit_ts }, out, step);
            }
            (Stage::Deciding, KeyResponse::Status(TxnStatus::Forgotten)) => self.end(Answer::Unknown, out),
            (Stage::Reading, KeyResponse::Value { value, .. }) => {
                self.snapshot.insert(key, value);
                if self.outstanding.is_empty() {
                    self.execute(out, step);
                }
            }
            (Stage::Locking, KeyResponse::Prewritten) if self.outstanding.is_empty() => {
                out.caller.call(self.job, GroupId::Pd, Request::Timestamp, step);
            }
            (Stage::Locking, KeyResponse::Prewritten) => {}
            (_, KeyResponse::Locked(lock)) if lock.start_ts <= start_ts => {
                self.outstanding.insert(key);
                out.caller.resolve(self.job, key, lock, self.oracle_us(step), step);
            }
            (_, KeyResponse::Locked(_) | KeyResponse::WriteConflict { .. }) => {
                self.abort(AbortCause::WriteConflict { key }, out, step);
            }
            (_, KeyResponse::TooOld { .. }) => self.abort(AbortCause::TooOld, out, step),
            (_, KeyResponse::Full) => self.abort(AbortCause::Full { key }, out, step),
            _ => self.abort(AbortCause::RolledBack, out, step),
        }
    }

    fn primary(&self) -> Option<Key> {
        self.writes.keys().next().copied()
    }

    fn oracle_us(&self, step: &Step<'_>) -> u64 {
        self.origin_us.0 + step.clock_us().saturating_sub(self.origin_us.1)
    }

    /// The read of a key, or its prewrite once the commit has begun.
    fn access(&self, key: Key, step: &Step<'_>) -> KeyRequest {
        let expires_us = self.oracle_us(step) + step.options.lock_ttl_us;
        let action = match self.primary().zip(self.mutations.get(&key)) {
            Some((primary, &mutation)) => Action::Prewrite { primary, mutation, expires_us },
            None => Action::Get,
        };
        KeyRequest { key, start_ts: self.start_ts, action }
    }

    fn access_all(&mut self, stage: Stage, keys: BTreeSet<Key>, out: &mut Outputs, step: &Step<'_>) {
        keys.iter().for_each(|key| out.caller.call_key(self.job, self.access(*key, step), 0, step));
        (self.stage, self.outstanding) = (stage, keys);
    }

    fn finish(&mut self, keys: BTreeSet<Key>, action: Action, out: &mut Outputs, step: &Step<'_>) {
        for &key in &keys {
            out.caller.call_key(self.job, KeyRequest { key, start_ts: self.start_ts, action }, 0, step);
        }
        self.outstanding = keys;
    }

    fn fetch(&mut self, out: &mut Outputs, step: &Step<'_>) {
        let mut known: BTreeSet<Key> = self.snapshot.keys().chain(self.writes.keys()).copied().collect();
        let first_uses =
            statements(&self.command).into_iter().filter(|statement| known.insert(statement.key()));
        let missing: BTreeSet<Key> =
            first_uses.filter(|first| matches!(first, Statement::Get { .. })).map(Statement::key).collect();
        if missing.is_empty() {
            self.execute(out, step)
        } else {
            self.access_all(Stage::Reading, missing, out, step)
        }
    }

    fn execute(&mut self, out: &mut Outputs, step: &Step<'_>) {
        let start_ts = self.start_ts;
        (self.stage, self.results) = (Stage::Open, Vec::new());
        for statement in statements(&self.command) {
            match statement {
                Statement::Get { key } => {
                    let value = self.writes.get(&key).or(self.snapshot.get(&key)).copied().flatten();
                    self.results.push(Read { key, value });
                }
                Statement::Put { key, value } => self.writes.extend([(key, Some(value))]),
                Statement::Delete { key } => self.writes.extend([(key, None)]),
            }
        }
        match (&self.command, self.results.first(), payment(&self.command, &self.snapshot)) {
            (Command::Begin, ..) => self.reply(Answer::Begun { start_ts }, out),
            (Command::Get { .. }, Some(&read), _) => self.reply(Answer::Value(read), out),
            (Command::Put { .. } | Command::Delete { .. }, ..) => self.reply(Answer::Buffered, out),
            (Command::Rollback, ..) => self.abort(AbortCause::Requested, out, step),
            (.., None) => self.end(Answer::Declined { start_ts, reads: self.results.clone() }, out),
            (.., Some(balances)) => {
                self.writes.extend(balances);
                self.commit(out, step);
            }
        }
    }

    fn commit(&mut self, out: &mut Outputs, step: &Step<'_>) {
        if self.writes.is_empty() {
            let reads = self.results.clone();
            return self.end(Answer::Committed { start_ts: self.start_ts, commit_ts: None, reads }, out);
        }
        if step.options.isolation == Isolation::Serializable {
            self.mutations.extend(self.snapshot.keys().map(|key| (*key, Mutation::Lock)));
        }
        self.mutations.extend(
            self.writes.iter().map(|(key, value)| (*key, value.map_or(Mutation::Delete, Mutation::Put))),
        );
        self.access_all(Stage::Locking, self.mutations.keys().copied().collect(), out, step);
    }

    fn reply(&mut self, answer: Answer, out: &mut Outputs) {
        out.replies.extend(self.unanswered.take().map(|request| (self.client, request, answer)));
    }

    fn end(&mut self, answer: Answer, out: &mut Outputs) {
        self.stage = Stage::Ended;
        self.reply(answer, out);
    }

    fn abort(&mut self, cause: AbortCause, out: &mut Outputs, step: &Step<'_>) {
        self.end(Answer::Aborted(cause), out);
        out.caller.cancel(self.job, step);
        self.finish(self.mutations.keys().copied().collect(), Action::Rollback, out, step);
    }
}
