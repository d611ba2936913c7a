//! The commands of a workload for Raft, and the node that an operation names.

use lamplight_protocol::key_value::Command;
use lamplight_protocol::{ClientId, Commands, NodeId};

use super::{Operation, Server};

impl Commands for Server {
    fn random_command(client: ClientId, _nodes: u16, keys: u16, random: &mut dyn rand::Rng) -> Command {
        Command::random(client, keys, random)
    }

    fn node_of_operation(operation: &mut Operation) -> Option<&mut NodeId> {
        use Operation as O;
        match operation {
            O::TransferLeadership { to: node }
            | O::AddLearner { node }
            | O::AddVoter { node }
            | O::RemoveServer { node } => Some(node),
            O::Readmit | O::ChangeVoters { .. } | O::ForceNewCluster => None,
        }
    }
}
