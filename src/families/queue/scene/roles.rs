//! What the machines are called.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::names::{Form, Names};
use lamplight_scene::{Lang, word};

use crate::protocol::Options;

/// A role has a number only if several machines have it. Brokers always have one, as in Kafka. The options do not say how
/// many controllers there are, so the first is just `controller`.
pub(super) fn name(node: NodeId, options: &Options, lang: Lang) -> String {
    let (producers, first_controller) = (options.producer_nodes(), options.first_controller());
    let (role, first, is_numbered) = if node.0 < options.brokers {
        return broker(node);
    } else if producers.contains(&node.0) {
        (word!(lang, "producer", "生产者"), producers.start, options.producers > 1)
    } else if node.0 < first_controller {
        (word!(lang, "consumer", "消费者"), producers.end, options.consumers > 1)
    } else {
        (word!(lang, "controller", "控制器"), first_controller, node.0 > first_controller)
    };
    if is_numbered { format!("{role} {}", u32::from(node.0 - first) + 1) } else { role.to_owned() }
}

/// The grammar of [`name`].
pub(super) fn form(node: NodeId, options: &Options, lang: Lang) -> Form {
    let (producers, first_controller) = (options.producer_nodes(), options.first_controller());
    let (many, is_numbered) = if node.0 < options.brokers {
        (word!(lang, "brokers", "个 broker"), true)
    } else if producers.contains(&node.0) {
        (word!(lang, "producers", "个生产者"), options.producers > 1)
    } else if node.0 < first_controller {
        (word!(lang, "consumers", "个消费者"), options.consumers > 1)
    } else {
        (word!(lang, "controllers", "个控制器"), node.0 > first_controller)
    };
    if is_numbered { Form::Member { many } } else { Form::Definite }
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
