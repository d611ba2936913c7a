//! The machines' names by role.

use lamplight_protocol::NodeId;
use lamplight_scene::names::{Form, Names, Role};
use lamplight_scene::{Lang, say, word};

use crate::protocol::{Options, SOURCE};

/// Servers are numbered from 1.
pub(super) fn server_number(server: NodeId, options: &Options) -> u16 {
    server.0.saturating_sub(options.balancers)
}

pub(super) fn role(node: NodeId, options: &Options, lang: Lang) -> Role {
    match node {
        SOURCE => Role::new(word!(lang, "clients", "客户端"), Form::Plural),
        _ if node.0 > options.balancers => Role::member(
            say!(lang, "server {}", "服务器 {}", server_number(node, options)),
            word!(lang, "servers", "台服务器"),
        ),
        _ if options.balancers == 1 => Role::definite(word!(lang, "balancer", "均衡器")),
        _ => {
            Role::member(say!(lang, "balancer {}", "均衡器 {}", node.0), word!(lang, "balancers", "个均衡器"))
        }
    }
}

/// The ending of an English verb whose subject is this node.
pub(super) fn verb_ending(node: NodeId, names: &dyn Names) -> &'static str {
    if names.form(node) == Form::Plural { "" } else { "s" }
}
