//! What the machines of GlusterFS are called.

use lamplight_protocol::NodeId;
use lamplight_scene::names::Form;
use lamplight_scene::{Lang, say, word};

use crate::protocol::gluster::Options;

pub(super) fn name(node: NodeId, options: &Options, lang: Lang) -> String {
    match node.0.checked_sub(options.healer().0) {
        None => say!(lang, "mount {}", "挂载点 {}", node.index() + 1),
        Some(0) => say!(lang, "self-heal daemon", "自愈守护进程"),
        Some(number) => say!(lang, "brick {number}", "brick {number}"),
    }
}

/// The grammar of [`name`].
pub(super) fn form(node: NodeId, options: &Options, lang: Lang) -> Form {
    match node.0.checked_sub(options.healer().0) {
        None => Form::Member { many: word!(lang, "mounts", "个挂载点") },
        Some(0) => Form::Definite,
        Some(_) => Form::Member { many: word!(lang, "bricks", "个 brick") },
    }
}
