//! The contents of a log entry.

use lamplight_protocol::{ClientId, NodeId, RequestId};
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

impl<M: StateMachine> Payload<M> {
    /// The command for the state machine, if there is one.
    pub fn command(&self) -> Option<&M::Command> {
        match self {
            Payload::Command { command, .. } | Payload::OwnCommand(command) => Some(command),
            Payload::NoOp | Payload::Readmit { .. } | Payload::Configuration(_) => None,
        }
    }

    /// The client and request that its command came from, if a client sent it.
    pub fn origin(&self) -> Option<(ClientId, RequestId)> {
        match self {
            Payload::Command { client, request, .. } => Some((*client, *request)),
            _ => None,
        }
    }

    /// The configuration, if it is one.
    pub fn configuration(&self) -> Option<Configuration> {
        match self {
            Payload::Configuration(configuration) => Some(**configuration),
            _ => None,
        }
    }
}
