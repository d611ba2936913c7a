//! The machines' names by role.

use lamplight_protocol::NodeId;
use lamplight_scene::names::{Form, Names};
use lamplight_scene::{Lang, say, word};

use crate::protocol::options::FIRST_SERVER;
use crate::protocol::{INDEX, PAGER, PROMETHEUS, SOURCE};

pub(super) fn name(node: NodeId, lang: Lang) -> String {
    match node {
        SOURCE => say!(lang, "clients", "客户端"),
        PROMETHEUS => "Prometheus".to_owned(),
        INDEX => say!(lang, "log index", "日志索引"),
        PAGER => say!(lang, "pager", "通知器"),
        _ => say!(lang, "server {}", "服务器 {}", node.0 - (FIRST_SERVER - 1)),
    }
}

/// The grammar of [`name`].
pub(super) fn form(node: NodeId, lang: Lang) -> Form {
    match node {
        SOURCE => Form::Plural,
        PROMETHEUS => Form::Proper,
        INDEX | PAGER => Form::Definite,
        _ => Form::Member { many: word!(lang, "servers", "台服务器") },
    }
}

/// The ending of an English verb whose subject is this node. Only `clients` is a plural.
pub(super) fn verb_ending(node: NodeId, names: &dyn Names) -> &'static str {
    if node == SOURCE && names.of(node) != node.to_string() { "" } else { "s" }
}
