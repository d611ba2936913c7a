//! What the machines are called.

use lamplight_protocol::NodeId;
use lamplight_scene::{Lang, word};

use crate::protocol::Options;

/// A role has a number only if several machines have it. Brokers always have one, as in Kafka. The options do not say how
/// many controllers there are, so the first is just `controller`.
pub(super) fn name(node: NodeId, options: &Options, lang: Lang) -> String {
    let (producers, first_controller) = (options.producer_nodes(), options.first_controller());
    let (role, first, is_numbered) = if node.0 < options.brokers {
        ("broker", 0, true)
    } else if producers.contains(&node.0) {
        (word!(lang, "producer", "生产者"), producers.start, options.producers > 1)
    } else if node.0 < first_controller {
        (word!(lang, "consumer", "消费者"), producers.end, options.consumers > 1)
    } else {
        (word!(lang, "controller", "控制器"), first_controller, node.0 > first_controller)
    };
    if is_numbered { format!("{role} {}", u32::from(node.0 - first) + 1) } else { role.to_owned() }
}
