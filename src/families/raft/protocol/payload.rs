//! The contents of a log entry.

use std::fmt::Debug;

use lamplight_protocol::{ClientId, NodeId, RequestId};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::{Configuration, StateMachine};

/// The contents of a log entry.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", bound = "")]
#[non_exhaustive]
pub enum Payload<M: StateMachine> {
    /// Nothing. A leader begins its term with it (thesis §6.4).
    NoOp,
    /// A client's command.
    Command {
        /// The client.
        client: ClientId,
        /// The request number, the same for each retry.
        request: RequestId,
        /// The command.
        command: M::Command,
    },
    /// Readmits a quarantined node; see [`super::readmission`].
    Readmit {
        /// The node.
        node: NodeId,
        /// The random number that identifies its disk loss.
        incarnation: u64,
    },
    /// A command that a leader proposed itself.
    OwnCommand(M::Command),
    /// A configuration. It takes effect on a server as soon as it is in that server's log (Raft §6).
    Configuration(Box<Configuration>),
}

/// A borrowed [`Payload`].
#[derive(Debug)]
#[non_exhaustive]
pub enum PayloadRef<'a, M: StateMachine> {
    /// A no-op entry.
    NoOp,
    /// A command, with the client and request that it came from.
    Command(Option<(ClientId, RequestId)>, &'a M::Command),
    /// A readmission: the node and its incarnation.
    Readmit(NodeId, u64),
    /// A configuration.
    Configuration(&'a Configuration),
}

/// A representation of [`Payload`] in the log: `Payload` itself, or a type with fewer variants.
///
/// A leader refuses an entry that the type cannot represent with [`Reason::UnsupportedEntry`](super::Reason). If it cannot
/// represent configurations, a follower also refuses a snapshot that has one.
pub trait LogPayload<M: StateMachine>:
    Clone + PartialEq + Debug + Serialize + DeserializeOwned + 'static
{
    /// Borrows the contents.
    fn view(&self) -> PayloadRef<'_, M>;

    /// Converts a payload, unless this type cannot represent it.
    fn from_payload(payload: Payload<M>) -> Option<Self>;
}

impl<M: StateMachine> LogPayload<M> for Payload<M> {
    fn view(&self) -> PayloadRef<'_, M> {
        match self {
            Payload::NoOp => PayloadRef::NoOp,
            Payload::Command { client, request, command } => {
                PayloadRef::Command(Some((*client, *request)), command)
            }
            Payload::Readmit { node, incarnation } => PayloadRef::Readmit(*node, *incarnation),
            Payload::OwnCommand(command) => PayloadRef::Command(None, command),
            Payload::Configuration(configuration) => PayloadRef::Configuration(configuration),
        }
    }

    fn from_payload(payload: Payload<M>) -> Option<Self> {
        Some(payload)
    }
}
