//! What whoever runs a protocol has to know of its commands: how to draw one, and which nodes are named in one.

use std::ops::Range;

use super::{ClientId, NodeId, Participant};

/// A participant that can be given work. No node of the protocol asks for any of this.
///
#[doc = include_str!("doc/commands.md")]
pub trait Commands: Participant {
    /// A client's next command, drawn at random: what a steady workload consists of. `keys` says over how
    /// many keys it spreads.
    fn random_command(client: ClientId, nodes: u16, keys: u16, random: &mut dyn rand::Rng) -> Self::Command;

    /// [`Commands::random_command`], for a protocol whose commands depend on its options. `count` numbers the client's commands.
    fn workload_command(
        _options: &Self::Options,
        client: ClientId,
        _count: u32,
        nodes: u16,
        keys: u16,
        random: &mut dyn rand::Rng,
    ) -> Option<Self::Command> {
        Some(Self::random_command(client, nodes, keys, random))
    }

    /// The nodes that clients send requests to, by number. It must not be empty for valid options.
    fn client_targets(nodes: u16, _options: &Self::Options) -> Range<u16> {
        0..nodes
    }

    /// Whether clients currently count one of [`Commands::client_targets`] among the servers. A node that is down is `None`.
    fn is_known_to_clients(_node: NodeId, _nodes: &[Option<Self>], _options: &Self::Options) -> bool {
        true
    }

    /// The node that must get this command, in place of the client's usual one.
    fn command_target(
        _options: &Self::Options,
        _client: ClientId,
        _command: &Self::Command,
    ) -> Option<NodeId> {
        None
    }

    /// The nodes that a command names, so that a scenario can be refused that names one that there is not.
    fn nodes_of_command(command: &Self::Command) -> Vec<NodeId> {
        let _ = command;
        Vec::new()
    }

    /// The node that an operator's request names besides the one that it is made to: a scenario is refused that names
    /// one that there is not, and a script that counts from the leader counts this one, too.
    fn node_of_operation(operation: &mut Self::Operation) -> Option<&mut NodeId> {
        let _ = operation;
        None
    }
}
