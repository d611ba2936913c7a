//! The log of a [`Raft`](crate::Raft) node.

use lamplight_protocol::key_value::{Command, Store};
use lamplight_protocol::{ClientId, NodeId, RequestId};
use serde::{Deserialize, Serialize};

pub use crate::group::log::{EntryOf, INDEX_MAX, Index, LogOf, TERM_MAX, Term};
use crate::group::{self, LogPayload, PayloadRef};

/// An entry of [`super::Raft`]'s log.
pub type Entry = EntryOf<Payload>;
/// The log of a [`super::Raft`] node.
pub type Log = LogOf<Payload>;

/// What an entry asks of the state machine.
///
/// [`group::Payload`] also has configuration entries.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Payload {
    /// Nothing. A leader begins its term with it (Ongaro, "Consensus: Bridging Theory and Practice", §6.4).
    NoOp,
    /// A client's command.
    Command {
        /// Who asked.
        client: ClientId,
        /// The number of the request, the same for each retry.
        request: RequestId,
        /// What was asked.
        command: Command,
    },
    /// A node that had lost its disk may count again; see [`group::readmission`].
    Readmit {
        /// Which one.
        node: NodeId,
        /// The number that the node drew when it found its disk lost, so that an entry from an earlier loss
        /// does not readmit it.
        incarnation: u64,
    },
}

impl LogPayload<Store> for Payload {
    fn view(&self) -> PayloadRef<'_, Store> {
        match self {
            Self::NoOp => PayloadRef::NoOp,
            Self::Command { client, request, command } => {
                PayloadRef::Command(Some((*client, *request)), command)
            }
            Self::Readmit { node, incarnation } => PayloadRef::Readmit(*node, *incarnation),
        }
    }

    fn from_payload(payload: group::Payload<Store>) -> Option<Self> {
        match payload {
            group::Payload::NoOp => Some(Self::NoOp),
            group::Payload::Command { client, request, command } => {
                Some(Self::Command { client, request, command })
            }
            group::Payload::Readmit { node, incarnation } => Some(Self::Readmit { node, incarnation }),
            group::Payload::OwnCommand(_) | group::Payload::Configuration(_) => None,
        }
    }
}
