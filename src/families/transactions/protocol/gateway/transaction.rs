//! One transaction at its gateway, up to its commit: the start timestamp, reads, and the locks that they meet.

use lamplight_protocol::sorted::SortedSet;
use lamplight_protocol::{ClientId, RequestId};

use super::buffer::Buffer;
use crate::protocol::resolver::{self, Progress};
use crate::protocol::rpc::{Call, Client, Task};
use crate::protocol::{
    AbortCause, Action, Answer, Command, Context, GroupId, Key, KeyRequest, KeyResponse, Read, Reason,
    Request, Response, Timestamp,
};

/// What a transaction waits for, or how it has ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Phase {
    /// For its start timestamp.
    Starting,
    /// For values.
    Reading,
    /// For its client's next command.
    Open,
    /// For its locks.
    Prewriting,
    /// For its commit timestamp.
    Prewritten,
    /// For the commit of its primary key. From here on the gateway cannot abort it.
    Committing,
    /// Its secondary keys may still be locked.
    Committed,
    /// It wrote nothing.
    ReadOnly,
    /// Its keys may still be locked.
    Aborted(AbortCause),
    /// The record of its outcome was collected.
    Unknown,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Transaction {
    number: u64,
    pub client: ClientId,
    /// The request that still needs a response.
    request: Option<RequestId>,
    /// The client's latest command.
    pub command: Command,
    pub phase: Phase,
    start: Option<Start>,
    pub commit_ts: Option<Timestamp>,
    /// The key whose record decides the transaction, once the commit has begun.
    pub primary: Option<Key>,
    pub buffer: Buffer,
    /// The keys whose responses the current phase waits for.
    pub waiting: SortedSet<Key>,
    /// What a whole transaction returns.
    pub reads: Vec<Read>,
    /// How often it has backed off from a lock.
    pub lock_waits: u32,
}

#[derive(Clone, Copy, PartialEq, Debug)]
struct Start {
    ts: Timestamp,
    oracle_us: u64,
    local_us: u64,
}

impl Transaction {
    pub(super) fn begin(
        number: u64,
        client: ClientId,
        request: RequestId,
        command: Command,
        rpc: &mut Client,
        cx: &mut Context,
    ) -> Transaction {
        let mut transaction = Transaction {
            number,
            client,
            request: Some(request),
            command,
            phase: Phase::Starting,
            start: None,
            commit_ts: None,
            primary: None,
            buffer: Buffer::default(),
            waiting: SortedSet::default(),
            reads: Vec::new(),
            lock_waits: 0,
        };
        if transaction.buffer.has_room_for(&transaction.command) {
            rpc.call(GroupId::Pd, Request::Timestamp, transaction.task(), Reason::Begins { client }, cx);
        } else {
            transaction.abort(AbortCause::TooLarge, rpc, cx);
        }
        transaction
    }

    pub(crate) fn start_ts(&self) -> Option<Timestamp> {
        self.start.map(|start| start.ts)
    }

    pub(super) fn has_ended(&self) -> bool {
        matches!(self.phase, Phase::Committed | Phase::ReadOnly | Phase::Aborted(_) | Phase::Unknown)
    }

    pub(crate) fn is_finished(&self) -> bool {
        self.has_ended() && self.waiting.is_empty()
    }

    pub(crate) fn task(&self) -> Task {
        Task::Transaction(self.number)
    }

    /// The start timestamp, in the phases that have one.
    pub(super) fn ts(&self) -> Timestamp {
        self.start_ts().unwrap_or_default()
    }

    /// The time on the oracle's clock, extrapolated from the start timestamp.
    pub(super) fn oracle_now_us(&self, cx: &Context) -> u64 {
        self.start.map_or(0, |start| start.oracle_us + cx.since_us(start.local_us))
    }

    /// Executes the next command of an open transaction.
    pub(super) fn resume(
        &mut self,
        request: RequestId,
        command: Command,
        rpc: &mut Client,
        cx: &mut Context,
    ) {
        (self.request, self.command) = (Some(request), command);
        if !self.buffer.has_room_for(&self.command) {
            return self.abort(AbortCause::TooLarge, rpc, cx);
        }
        self.fetch(rpc, cx);
    }

    /// The client has moved on. A transaction that may have committed is finished in the background.
    pub(super) fn abandon(&mut self, rpc: &mut Client, cx: &mut Context) {
        self.request = None;
        use Phase as P;
        if matches!(self.phase, P::Starting | P::Reading | P::Open | P::Prewriting | P::Prewritten) {
            self.abort(AbortCause::Abandoned, rpc, cx);
        }
    }

    #[track_caller]
    pub(super) fn respond(&mut self, answer: Answer, why: Reason, cx: &mut Context) {
        match self.request.take() {
            Some(request) => cx.effects.reply(self.client, request, answer, why),
            None => cx.effects.note(why),
        }
    }

    pub(super) fn on_response(&mut self, call: Call, response: Response, rpc: &mut Client, cx: &mut Context) {
        match (call.request, response) {
            (_, Response::Timestamp { ts, clock_us }) if self.phase == Phase::Starting => {
                self.start = Some(Start { ts, oracle_us: clock_us, local_us: cx.now_us() });
                self.fetch(rpc, cx);
            }
            (_, Response::Timestamp { ts, .. }) => self.on_commit_timestamp(ts, rpc, cx),
            (Request::Key(request), Response::Key(response)) => match call.purpose.resolves {
                None => self.on_key_response(request, response, rpc, cx),
                Some((key, lock)) => match resolver::on_response(call.purpose, request, response, rpc, cx) {
                    Progress::Continues => {}
                    Progress::Undecided(status) => {
                        self.lock_waits = self.lock_waits.saturating_add(1);
                        self.retry(key, self.lock_waits, Reason::WaitsForLock { key, lock, status }, rpc, cx);
                    }
                    Progress::Resolved => {
                        self.retry(key, 0, Reason::RetriesAfterLock { start_ts: self.ts(), key }, rpc, cx);
                    }
                },
            },
            _ => cx.effects.note(Reason::IgnoresResponse),
        }
    }

    fn on_key_response(
        &mut self,
        request: KeyRequest,
        response: KeyResponse,
        rpc: &mut Client,
        cx: &mut Context,
    ) {
        let KeyRequest { key, start_ts, action } = request;
        match (action, response) {
            (Action::Commit { .. } | Action::Rollback, _) => self.on_key_finished(key, response, rpc, cx),
            (_, KeyResponse::Value { value, .. }) => {
                self.buffer.snapshot.insert(key, value);
                self.waiting.remove(&key);
                cx.effects.note(Reason::HasRead { start_ts, key, value });
                if self.waiting.is_empty() {
                    self.execute(rpc, cx);
                }
            }
            (_, KeyResponse::Prewritten) => self.on_prewritten(key, rpc, cx),
            // If the younger transaction commits, this one must abort anyway (client-go's prewrite.go). Waiting only for
            // older transactions also rules out deadlocks.
            (_, KeyResponse::Locked(lock)) if lock.start_ts > start_ts => {
                self.abort(AbortCause::WriteConflict { key }, rpc, cx);
            }
            (_, KeyResponse::Locked(lock)) => {
                resolver::start(key, lock, self.oracle_now_us(cx), self.task(), rpc, cx)
            }
            (_, KeyResponse::WriteConflict { .. }) => self.abort(AbortCause::WriteConflict { key }, rpc, cx),
            (_, KeyResponse::TooOld { .. }) => self.abort(AbortCause::TooOld, rpc, cx),
            (_, KeyResponse::Full) => self.abort(AbortCause::Full { key }, rpc, cx),
            (_, KeyResponse::Status(_) | KeyResponse::WrongShard) => {
                self.abort(AbortCause::RolledBack, rpc, cx)
            }
        }
    }

    /// Repeats the request that met a lock.
    #[track_caller]
    fn retry(&self, key: Key, failures: u32, why: Reason, rpc: &mut Client, cx: &mut Context) {
        let action = self.prewrite_of(key, cx).unwrap_or(Action::Get);
        rpc.call_key(KeyRequest { key, start_ts: self.ts(), action }, self.task(), failures, why, cx);
    }

    /// Sends one request for each key, and waits for them all.
    #[track_caller]
    pub(super) fn request_all(
        &mut self,
        requests: Vec<(Key, Action)>,
        why: Reason,
        rpc: &mut Client,
        cx: &mut Context,
    ) {
        self.waiting = requests.iter().map(|(key, _)| *key).collect();
        for (key, action) in requests {
            rpc.call_key(KeyRequest { key, start_ts: self.ts(), action }, self.task(), 0, why, cx);
        }
    }

    /// Reads the keys that the command needs, in parallel.
    fn fetch(&mut self, rpc: &mut Client, cx: &mut Context) {
        let (missing, start_ts) = (self.buffer.missing(&self.command), self.ts());
        if missing.is_empty() {
            if let Command::Get { key } = self.command {
                cx.effects.note(Reason::ReadsBuffer { start_ts, key });
            }
            return self.execute(rpc, cx);
        }
        self.phase = Phase::Reading;
        let why = Reason::Reads { start_ts, keys: missing.len() as u8 };
        self.request_all(missing.into_iter().map(|key| (key, Action::Get)).collect(), why, rpc, cx);
    }

    fn execute(&mut self, rpc: &mut Client, cx: &mut Context) {
        let (client, start_ts) = (self.client, self.ts());
        self.phase = Phase::Open;
        match self.command {
            Command::Begin => {
                self.respond(Answer::Begun { start_ts }, Reason::Opens { client, start_ts }, cx)
            }
            Command::Get { key } => {
                let read = self.buffer.read(key).unwrap_or(Read { key, value: None });
                self.respond(
                    Answer::Value(read),
                    Reason::ReturnsValue { client, key, value: read.value },
                    cx,
                );
            }
            Command::Put { key, value } => self.write(key, Some(value), cx),
            Command::Delete { key } => self.write(key, None, cx),
            Command::Commit => self.commit(rpc, cx),
            Command::Rollback => self.abort(AbortCause::Requested, rpc, cx),
            Command::Transfer { .. }
            | Command::Withdraw { .. }
            | Command::Read { .. }
            | Command::Run { .. } => {
                let evaluation = self.buffer.evaluate(&self.command);
                self.reads = evaluation.reads;
                if !evaluation.is_declined {
                    return self.commit(rpc, cx);
                }
                self.phase = Phase::ReadOnly;
                let answer = Answer::Declined { start_ts, reads: self.reads.clone() };
                self.respond(answer, Reason::Declines { start_ts }, cx);
            }
        }
    }

    fn write(&mut self, key: Key, value: Option<i64>, cx: &mut Context) {
        self.buffer.write(key, value);
        self.respond(Answer::Buffered, Reason::Buffers { start_ts: self.ts(), key, value }, cx);
    }
}
