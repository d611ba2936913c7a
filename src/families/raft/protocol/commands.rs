//! The commands of a workload for Raft, and the node that an operation names.

use lamplight_protocol::{ClientId, Commands, NodeId};

use super::{Command, Operation, Raft};

impl Commands for Raft {
    fn random_command(client: ClientId, _nodes: u16, keys: u16, random: &mut dyn rand::Rng) -> Command {
        Command::random(client, keys, random)
    }

    fn node_of_operation(operation: &mut Operation) -> Option<&mut NodeId> {
        match operation {
            Operation::TransferLeadership { to } => Some(to),
            Operation::Readmit => None,
        }
    }
}
