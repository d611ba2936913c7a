//! Messages, timers and their names.

use lamplight_raft::protocol::group;
use serde::{Deserialize, Serialize};

use super::{Action, CallId, Machine, Request, Response, Timestamp};

/// A message between two nodes.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[allow(missing_docs, reason = "the sentence above each variant explains its fields")]
#[non_exhaustive]
pub enum Message {
    /// An RPC to the presumed leader of a group.
    Request { id: CallId, request: Request },
    /// The response to the RPC with this ID.
    Response { id: CallId, response: Response },
    /// A message within a Raft group.
    Raft(group::Message<Machine>),
    /// From a gateway to PD: the start timestamp of its oldest open transaction.
    MinStartTs { start_ts: Timestamp },
}

const OWN_KINDS: &[&str] = &[
    "Get",
    "Prewrite",
    "Commit",
    "Rollback",
    "CheckTxnStatus",
    "ResolveLock",
    "GetTimestamp",
    "GetRoutes",
    "Place",
    "Freeze",
    "Install",
    "Release",
    "ScanLocks",
    "Collect",
    "KeyResponse",
    "Timestamp",
    "Routes",
    "Frozen",
    "Locks",
    "Done",
    "Stale",
    "NotLeader",
];
pub(crate) const FIRST_RAFT_KIND: u8 = OWN_KINDS.len() as u8;
/// Later kinds follow Raft's, because saved runs depend on the positions.
pub(crate) const PROBE_KIND: u8 = FIRST_RAFT_KIND + group::MESSAGE_KINDS.len() as u8;
pub(super) const KINDS: [&str; PROBE_KIND as usize + 2] =
    concat(OWN_KINDS, group::MESSAGE_KINDS, &["Probe", "MinStartTs"]);

impl Message {
    pub(super) fn kind(&self) -> u8 {
        match self {
            Message::Request { request, .. } => request.kind(),
            Message::Response { response, .. } => match response {
                Response::Key(_) => 14,
                Response::Timestamp { .. } => 15,
                Response::Routes(_) => 16,
                Response::Frozen(_) => 17,
                Response::Locks { .. } => 18,
                Response::Done => 19,
                Response::Stale => 20,
                Response::NotLeader { .. } => 21,
            },
            Message::Raft(message) => FIRST_RAFT_KIND + message.kind(),
            Message::MinStartTs { .. } => PROBE_KIND + 1,
        }
    }
}

impl Request {
    /// The position of its name among the kinds of message.
    pub(crate) fn kind(&self) -> u8 {
        match self {
            Request::Key(request) => match request.action {
                Action::Get => 0,
                Action::Prewrite { .. } => 1,
                Action::Commit { .. } => 2,
                Action::Rollback => 3,
                Action::CheckTxnStatus { .. } => 4,
                Action::ResolveLock { .. } => 5,
            },
            Request::Timestamp => 6,
            Request::Routes => 7,
            Request::Place { .. } => 8,
            Request::Freeze { .. } => 9,
            Request::Install(_) => 10,
            Request::Release { .. } => 11,
            Request::ScanLocks { .. } => 12,
            Request::Collect { .. } => 13,
            Request::Probe => PROBE_KIND,
        }
    }
}

/// A timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Timer {
    /// An RPC has timed out, or its backoff has ended.
    Retry(CallId),
    /// The leader of PD starts a round of garbage collection.
    Collect,
    /// A timer of Raft.
    Raft(group::Timer),
    /// A gateway reports its oldest open transaction to PD.
    Report,
}

const OWN_TIMERS: &[&str] = &["retry", "garbage collection"];
pub(super) const TIMERS: [&str; OWN_TIMERS.len() + group::Timer::NAMES.len() + 1] =
    concat(OWN_TIMERS, group::Timer::NAMES, &["report"]);

impl Timer {
    pub(super) fn index(self) -> u8 {
        match self {
            Timer::Retry(_) => 0,
            Timer::Collect => 1,
            Timer::Raft(timer) => OWN_TIMERS.len() as u8 + timer.position(),
            Timer::Report => TIMERS.len() as u8 - 1,
        }
    }
}

const fn concat<const N: usize>(
    first: &[&'static str],
    second: &[&'static str],
    third: &[&'static str],
) -> [&'static str; N] {
    let mut all = [""; N];
    let (front, rest) = all.split_at_mut(first.len());
    let (middle, back) = rest.split_at_mut(second.len());
    front.copy_from_slice(first);
    middle.copy_from_slice(second);
    back.copy_from_slice(third);
    all
}

impl From<group::Message<Machine>> for Message {
    fn from(message: group::Message<Machine>) -> Self {
        Message::Raft(message)
    }
}

impl From<group::Timer> for Timer {
    fn from(timer: group::Timer) -> Self {
        Timer::Raft(timer)
    }
}
