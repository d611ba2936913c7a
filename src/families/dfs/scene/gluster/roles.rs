//! What the machines of GlusterFS are called.

use lamplight_protocol::NodeId;
use lamplight_scene::names::Role;
use lamplight_scene::{Lang, say, word};

use crate::protocol::gluster::Options;

pub(super) fn role(node: NodeId, options: &Options, lang: Lang) -> Role {
    match node.0.checked_sub(options.healer().0) {
        None => Role::member(
            say!(lang, "mount {}", "挂载点 {}", node.index() + 1),
            word!(lang, "mounts", "个挂载点"),
        ),
        Some(0) => Role::definite(word!(lang, "self-heal daemon", "自愈守护进程")),
        Some(number) => Role::member(format!("brick {number}"), word!(lang, "bricks", "个 brick")),
    }
}
