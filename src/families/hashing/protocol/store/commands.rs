//! The commands of a workload for the store, the nodes that clients ask, and the node that an operation names.

use lamplight_protocol::{ClientId, Commands, NodeId};

use super::{Command, Operation, Options, Server};

impl Commands for Server {
    fn random_command(client: ClientId, _nodes: u16, keys: u16, random: &mut dyn rand::Rng) -> Command {
        Command::random(client, keys, random)
    }

    fn is_known_to_clients(node: NodeId, nodes: &[Option<Self>], options: &Options) -> bool {
        let informed = nodes.iter().flatten().filter(|it| it.knows_the_ring());
        !options.clients_ask_members
            || informed
                .max_by_key(|it| it.membership().era())
                .is_none_or(|it| it.membership().get(node).owns())
    }

    fn node_of_operation(operation: &mut Operation) -> Option<&mut NodeId> {
        match operation {
            Operation::Remove { node } => Some(node),
            Operation::Join | Operation::Leave => None,
        }
    }
}
