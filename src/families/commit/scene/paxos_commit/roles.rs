//! What the machines of Paxos Commit are called.

use lamplight_protocol::NodeId;
use lamplight_scene::names::{Form, Names};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Cluster;

use crate::protocol::paxos_commit::{PaxosCommit, PaxosCommitOptions};
use crate::scene::roles::bank;

/// An acceptor may also hold accounts, and any acceptor may lead, but it keeps this one name.
pub(super) fn name(node: NodeId, nodes: u16, options: &PaxosCommitOptions, lang: Lang) -> String {
    match options.acceptors(nodes).iter().position(|acceptor| acceptor == node) {
        Some(at) => say!(lang, "acceptor {}", "接受者 {}", at + 1),
        None => bank(node, lang),
    }
}

/// The grammar of [`name`].
pub(super) fn form(node: NodeId, nodes: u16, options: &PaxosCommitOptions, lang: Lang) -> Form {
    match options.acceptors(nodes).iter().any(|acceptor| acceptor == node) {
        true => Form::Member { many: word!(lang, "acceptors", "个接受者") },
        false => Form::Member { many: word!(lang, "banks", "家银行") },
    }
}

/// The names of [`name`] in one cluster.
pub(super) struct ByRole<'a> {
    pub nodes: u16,
    pub options: &'a PaxosCommitOptions,
    pub lang: Lang,
}

impl<'a> ByRole<'a> {
    pub(super) fn new(cluster: &'a Cluster<PaxosCommit>, lang: Lang) -> Self {
        ByRole { nodes: cluster.setup().nodes, options: &cluster.setup().options, lang }
    }
}

impl Names for ByRole<'_> {
    fn lang(&self) -> Lang {
        self.lang
    }

    fn of(&self, node: NodeId) -> String {
        name(node, self.nodes, self.options, self.lang)
    }
}
