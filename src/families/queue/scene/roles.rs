//! What the machines are called.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::names::{Names, Role};
use lamplight_scene::{Lang, word};

use crate::protocol::Options;

/// A role has a number only if several machines have it. Brokers always have one, as in Kafka. The options do not say how
/// many controllers there are, so the first is just `controller`.
pub(super) fn role(node: NodeId, options: &Options, lang: Lang) -> Role {
    let (producers, first_controller) = (options.producer_nodes(), options.first_controller());
    let ((role, many), first, is_numbered) = if node.0 < options.brokers {
        return Role::member(broker(node), word!(lang, "brokers", "个 broker"));
    } else if producers.contains(&node.0) {
        let words = (word!(lang, "producer", "生产者"), word!(lang, "producers", "个生产者"));
        (words, producers.start, options.producers > 1)
    } else if node.0 < first_controller {
        let words = (word!(lang, "consumer", "消费者"), word!(lang, "consumers", "个消费者"));
        (words, producers.end, options.consumers > 1)
    } else {
        let words = (word!(lang, "controller", "控制器"), word!(lang, "controllers", "个控制器"));
        (words, first_controller, node.0 > first_controller)
    };
    if is_numbered {
        Role::member(format!("{role} {}", u32::from(node.0 - first) + 1), many)
    } else {
        Role::definite(role)
    }
}

/// Brokers are the first nodes, so their names do not depend on the options.
pub(super) fn broker(node: NodeId) -> String {
    format!("broker {}", node.index() + 1)
}

/// Several nodes by name, or a dash for none.
pub(super) fn list(nodes: NodeSet, names: &dyn Names) -> String {
    if nodes.is_empty() {
        return "–".to_owned();
    }
    Vec::from_iter(nodes.iter().map(|node| names.of(node))).join(word!(names.lang(), ", ", "、"))
}
