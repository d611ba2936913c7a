//! The commands of a workload for the store, and the node that an operation names.

use lamplight_protocol::{ClientId, Commands, NodeId};

use super::{Command, Operation, Store, StoreOptions};

impl<O: StoreOptions> Commands for Store<O> {
    fn random_command(client: ClientId, _nodes: u16, keys: u16, random: &mut dyn rand::Rng) -> Command {
        Command::random(client, keys, random)
    }

    fn node_of_operation(operation: &mut Operation) -> Option<&mut NodeId> {
        match operation {
            Operation::Remove { node } => Some(node),
            Operation::Join | Operation::Leave => None,
        }
    }
}
