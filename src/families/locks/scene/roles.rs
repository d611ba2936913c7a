//! What the machines are called.

use lamplight_protocol::NodeId;
use lamplight_scene::names::{Names, Role};
use lamplight_scene::{Lang, say, word};

use crate::protocol::{Options, Service};

/// The options do not say how many lock servers there are, so even a single one has a number.
pub(super) fn role(node: NodeId, options: &Options, lang: Lang) -> Role {
    let product = match options.service {
        Service::Redis | Service::Redlock => "Redis",
        Service::Etcd => "etcd",
        Service::Zookeeper => "ZooKeeper",
    };
    match node.0.checked_sub(options.storage().0) {
        None => Role::member(worker(node, lang), word!(lang, "workers", "个工作节点")),
        Some(0) => Role::definite(word!(lang, "storage", "存储节点")),
        Some(number) => Role::member(format!("{product} {number}"), word!(lang, "servers", "台服务器")),
    }
}

/// Workers are the first nodes, so their names do not depend on the options.
pub(super) fn worker(node: NodeId, lang: Lang) -> String {
    say!(lang, "worker {}", "工作节点 {}", node.index() + 1)
}

pub(super) fn list(nodes: impl IntoIterator<Item = NodeId>, separator: &str, names: &dyn Names) -> String {
    Vec::from_iter(nodes.into_iter().map(|node| names.of(node))).join(separator)
}
