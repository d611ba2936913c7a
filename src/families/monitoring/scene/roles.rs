//! The machines' names by role.

use lamplight_protocol::NodeId;
use lamplight_scene::names::{Form, Names, Role, given_or};
use lamplight_scene::{Lang, say, word};

use crate::protocol::options::FIRST_SERVER;
use crate::protocol::{INDEX, PAGER, PROMETHEUS, SOURCE};

pub(super) fn role(node: NodeId, lang: Lang) -> Role {
    match node {
        SOURCE => Role::new(word!(lang, "clients", "客户端"), Form::Plural),
        PROMETHEUS => Role::proper("Prometheus"),
        INDEX => Role::definite(word!(lang, "log index", "日志索引")),
        PAGER => Role::definite(word!(lang, "pager", "通知器")),
        _ => Role::member(
            say!(lang, "server {}", "服务器 {}", node.0 - (FIRST_SERVER - 1)),
            word!(lang, "servers", "台服务器"),
        ),
    }
}

/// The ending of an English verb whose subject is this node.
pub(super) fn verb_ending(node: NodeId, names: &dyn Names) -> &'static str {
    if names.form(node) == Form::Plural { "" } else { "s" }
}

pub(super) fn prometheus(names: &dyn Names) -> String {
    given_or(PROMETHEUS, names, "Prometheus")
}

pub(super) fn index(names: &dyn Names) -> String {
    given_or(INDEX, names, word!(names.lang(), "the index", "索引"))
}

pub(super) fn pager(names: &dyn Names) -> String {
    given_or(PAGER, names, word!(names.lang(), "the pager", "通知器"))
}
