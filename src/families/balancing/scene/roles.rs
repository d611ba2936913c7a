//! The machines' names by role.

use lamplight_protocol::NodeId;
use lamplight_scene::names::{Form, Names};
use lamplight_scene::{Lang, say, word};

use crate::protocol::{Options, SOURCE};

/// Servers are numbered from 1.
pub(super) fn server_number(server: NodeId, options: &Options) -> u16 {
    server.0.saturating_sub(options.balancers)
}

pub(super) fn name(node: NodeId, options: &Options, lang: Lang) -> String {
    match node {
        SOURCE => say!(lang, "clients", "客户端"),
        _ if node.0 > options.balancers => say!(lang, "server {}", "服务器 {}", server_number(node, options)),
        _ if options.balancers == 1 => say!(lang, "balancer", "均衡器"),
        _ => say!(lang, "balancer {}", "均衡器 {}", node.0),
    }
}

/// The grammar of [`name`].
pub(super) fn form(node: NodeId, options: &Options, lang: Lang) -> Form {
    match node {
        SOURCE => Form::Plural,
        _ if node.0 > options.balancers => Form::Member { many: word!(lang, "servers", "台服务器") },
        _ if options.balancers == 1 => Form::Definite,
        _ => Form::Member { many: word!(lang, "balancers", "个均衡器") },
    }
}

/// The ending of an English verb whose subject is this node. Only `clients` is a plural.
pub(super) fn verb_ending(node: NodeId, names: &dyn Names) -> &'static str {
    if node == SOURCE && names.of(node) != node.to_string() { "" } else { "s" }
}
