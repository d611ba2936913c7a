//! The machines' names by role.

use lamplight_protocol::NodeId;
use lamplight_scene::lang::Language;
use lamplight_scene::names::{Names, Role};
use lamplight_scene::{Lang, say, word};

use crate::protocol::Options;

/// A node's role in a cluster of `nodes` nodes.
pub(super) fn role(node: NodeId, nodes: u16, options: &Options, lang: Lang) -> Role {
    let caches = options.caches(nodes);
    if node.0 < caches.start {
        Role::member(say!(lang, "app {}", "应用 {}", node.0 + 1), word!(lang, "apps", "个应用"))
    } else if node.0 >= caches.end {
        Role::definite(word!(lang, "database", "数据库"))
    } else if caches.len() == 1 {
        Role::definite(word!(lang, "cache", "缓存"))
    } else {
        let number = node.0 - caches.start + 1;
        Role::member(say!(lang, "cache {number}", "缓存 {number}"), word!(lang, "caches", "个缓存"))
    }
}

/// A name inside a sentence. Chinese has a space beside a Latin letter or a digit, and nowhere else.
pub(super) fn inline(node: NodeId, names: &dyn Names) -> String {
    let name = names.of(node);
    let is_chinese = names.lang().language == Language::Zh;
    let gap = |end: Option<char>| if is_chinese && end.is_some_and(|end| end.is_ascii()) { " " } else { "" };
    format!("{}{name}{}", gap(name.chars().next()), gap(name.chars().next_back()))
}
