//! What the machines of Paxos Commit are called.

use lamplight_protocol::NodeId;
use lamplight_scene::names::Role;
use lamplight_scene::{Lang, say, word};

use crate::protocol::paxos_commit::PaxosCommitOptions;
use crate::scene::roles::{bank, letter};

/// What tells a node from the others of its role.
pub(super) fn initial(node: NodeId, nodes: u16, options: &PaxosCommitOptions) -> String {
    let number = options.acceptors(nodes).iter().position(|acceptor| acceptor == node);
    number.map_or_else(|| letter(node), |at| (at + 1).to_string())
}

/// An acceptor may also hold accounts, and any acceptor may lead, but it keeps this one name.
pub(super) fn role(node: NodeId, nodes: u16, options: &PaxosCommitOptions, lang: Lang) -> Role {
    match options.acceptors(nodes).iter().position(|acceptor| acceptor == node) {
        Some(at) => {
            Role::member(say!(lang, "acceptor {}", "接受者 {}", at + 1), word!(lang, "acceptors", "个接受者"))
        }
        None => bank(node, lang),
    }
}
