//! The messages and operator commands of [`Raft`](crate::Raft).

use lamplight_protocol::NodeId;
use serde::{Deserialize, Serialize};

use super::log::{Index, Payload, Term};
pub use crate::group::message::{
    AppendEntriesOf, AppendResult, EntriesOf, InstallSnapshot, Timer, Unavailable,
};
use crate::group::message::{Response, Viewed};
pub use crate::group::server::Answer;
use crate::group::{self, MessageOf};

/// A [`MessageOf`] without the messages of follower reads. It is encoded the same way.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs, reason = "`MessageOf` documents the variants")]
pub enum Message {
    PreVote {
        term: Term,
        last_log_index: Index,
        last_log_term: Term,
    },
    PreVoteResponse {
        term: Term,
        vote_granted: bool,
    },
    RequestVote {
        term: Term,
        last_log_index: Index,
        last_log_term: Term,
        leadership_transfer: bool,
    },
    RequestVoteResponse {
        term: Term,
        vote_granted: bool,
    },
    AppendEntries(AppendEntries),
    AppendEntriesResponse {
        term: Term,
        round: u64,
        result: AppendResult,
        counts: bool,
    },
    InstallSnapshot(InstallSnapshot),
    InstallSnapshotResponse {
        term: Term,
        last_included_index: Index,
        offset_bytes: u32,
        bytes_received: u32,
        installed: bool,
        counts: bool,
    },
    TimeoutNow {
        term: Term,
    },
    Readmit {
        term: Term,
        incarnation: u64,
    },
}

/// The AppendEntries RPC of [`super::Raft`].
pub type AppendEntries = AppendEntriesOf<Payload>;
/// The entries of such a message.
pub type Entries = EntriesOf<Payload>;

impl Message {
    /// The names of the kinds, in the order of [`Message::kind`].
    pub const KINDS: &'static [&'static str] = &[
        "PreVote",
        "PreVoteResponse",
        "RequestVote",
        "RequestVoteResponse",
        "AppendEntries",
        "Heartbeat",
        "AppendEntriesResponse",
        "InstallSnapshot",
        "InstallSnapshotResponse",
        "TimeoutNow",
        "Readmit",
    ];

    /// The position of its kind in [`Message::KINDS`]. An AppendEntries without entries is a heartbeat.
    pub fn kind(&self) -> u8 {
        match self {
            Message::PreVote { .. } => 0,
            Message::PreVoteResponse { .. } => 1,
            Message::RequestVote { .. } => 2,
            Message::RequestVoteResponse { .. } => 3,
            Message::AppendEntries(append) if append.entries.is_empty() => 5,
            Message::AppendEntries(_) => 4,
            Message::AppendEntriesResponse { .. } => 6,
            Message::InstallSnapshot(_) => 7,
            Message::InstallSnapshotResponse { .. } => 8,
            Message::TimeoutNow { .. } => 9,
            Message::Readmit { .. } => 10,
        }
    }

    /// The term that it carries.
    pub fn term(&self) -> Term {
        match self {
            Message::PreVote { term, .. }
            | Message::PreVoteResponse { term, .. }
            | Message::RequestVote { term, .. }
            | Message::RequestVoteResponse { term, .. }
            | Message::AppendEntriesResponse { term, .. }
            | Message::InstallSnapshotResponse { term, .. }
            | Message::TimeoutNow { term }
            | Message::Readmit { term, .. } => *term,
            Message::AppendEntries(append) => append.term,
            Message::InstallSnapshot(install) => install.term,
        }
    }
}

/// Converts the variants that both message types have. `$rest` matches the remaining ones.
macro_rules! convert {
    ($message:expr, $from:ident => $to:ident, $($rest:tt)*) => {
        convert!(@ $message, $from, $to, [
            PreVote { term, last_log_index, last_log_term }
            PreVoteResponse { term, vote_granted }
            RequestVote { term, last_log_index, last_log_term, leadership_transfer }
            RequestVoteResponse { term, vote_granted }
            AppendEntries(append)
            AppendEntriesResponse { term, round, result, counts }
            InstallSnapshot(install)
            InstallSnapshotResponse { term, last_included_index, offset_bytes, bytes_received, installed, counts }
            TimeoutNow { term }
            Readmit { term, incarnation }
        ], $($rest)*)
    };
    (@ $message:expr, $from:ident, $to:ident, [$($variant:ident $fields:tt)*], $($rest:tt)*) => {
        match $message {
            $($from::$variant $fields => $to::$variant $fields,)*
            $($rest)*
        }
    };
}

impl Message {
    #[inline]
    pub(super) fn widen(self) -> MessageOf<Payload> {
        convert!(self, Message => MessageOf,)
    }

    /// Returns `None` for the messages of follower reads and of a recovered cluster.
    #[inline]
    pub(super) fn narrow(message: MessageOf<Payload>) -> Option<Message> {
        Some(convert!(message, MessageOf => Message,
            MessageOf::ReadIndex { .. } | MessageOf::ReadIndexResponse { .. } | MessageOf::InCluster { .. } => return None,
        ))
    }
}

/// The released [`Group::held_messages`](crate::Group::held_messages) returns references to [`Message`]s, so every group has
/// to store one for each response that waits for the disk.
impl Viewed for Response {
    type View = Message;

    #[inline]
    fn view(self) -> Message {
        match self {
            Response::PreVote { term, vote_granted } => Message::PreVoteResponse { term, vote_granted },
            Response::RequestVote { term, vote_granted } => {
                Message::RequestVoteResponse { term, vote_granted }
            }
            Response::AppendEntries { term, round, result, counts } => {
                Message::AppendEntriesResponse { term, round, result, counts }
            }
            Response::InstallSnapshot {
                term,
                last_included_index,
                offset_bytes,
                bytes_received,
                installed,
                counts,
            } => Message::InstallSnapshotResponse {
                term,
                last_included_index,
                offset_bytes,
                bytes_received,
                installed,
                counts,
            },
        }
    }
}

/// An operator command for a running node.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "RaftOperation"))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Operation {
    /// Tells a leader to transfer leadership to another node (thesis §3.10).
    TransferLeadership {
        /// The node that should become leader.
        to: NodeId,
    },
    /// Allows a node that was quarantined after a lost or corrupt disk to request readmission.
    Readmit,
}

impl From<Operation> for group::Operation {
    fn from(operation: Operation) -> Self {
        match operation {
            Operation::TransferLeadership { to } => Self::TransferLeadership { to },
            Operation::Readmit => Self::Readmit,
        }
    }
}

#[cfg(any(feature = "check", feature = "scene"))]
impl Operation {
    /// Returns `None` for a membership change.
    pub(super) fn narrow(operation: group::Operation) -> Option<Operation> {
        match operation {
            group::Operation::TransferLeadership { to } => Some(Operation::TransferLeadership { to }),
            group::Operation::Readmit => Some(Operation::Readmit),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_stays_small_because_thousands_are_under_way() {
        assert!(size_of::<Message>() <= 64, "{} bytes", size_of::<Message>());
    }
}
