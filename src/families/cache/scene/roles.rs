//! The machines' names by role.

use lamplight_protocol::NodeId;
use lamplight_scene::lang::Language;
use lamplight_scene::names::{Form, Names};
use lamplight_scene::{Lang, say, word};

use crate::protocol::Options;

/// A node's name in a cluster of `nodes` nodes.
pub(super) fn name(node: NodeId, nodes: u16, options: &Options, lang: Lang) -> String {
    let caches = options.caches(nodes);
    if node.0 < caches.start {
        say!(lang, "app {}", "应用 {}", node.0 + 1)
    } else if node.0 >= caches.end {
        say!(lang, "database", "数据库")
    } else if caches.len() == 1 {
        say!(lang, "cache", "缓存")
    } else {
        say!(lang, "cache {}", "缓存 {}", node.0 - caches.start + 1)
    }
}

/// The grammar of [`name`].
pub(super) fn form(node: NodeId, nodes: u16, options: &Options, lang: Lang) -> Form {
    let caches = options.caches(nodes);
    if node.0 < caches.start {
        Form::Member { many: word!(lang, "apps", "个应用") }
    } else if node.0 >= caches.end || caches.len() == 1 {
        Form::Definite
    } else {
        Form::Member { many: word!(lang, "caches", "个缓存") }
    }
}

/// A name inside a sentence. Chinese has a space beside a Latin letter or a digit, and nowhere else.
pub(super) fn inline(node: NodeId, names: &dyn Names) -> String {
    let name = names.of(node);
    let is_chinese = names.lang().language == Language::Zh;
    let gap = |end: Option<char>| if is_chinese && end.is_some_and(|end| end.is_ascii()) { " " } else { "" };
    format!("{}{name}{}", gap(name.chars().next()), gap(name.chars().next_back()))
}
