//! The conformance suite, and the tests that only the counter needs.

use std::collections::BTreeMap;

use lamplight_counter::protocol::Gossip;
use lamplight_counter::{Counter, PROTOCOLS};
use lamplight_protocol::{EffectBody, NodeId};
use lamplight_scene::Lang;
use lamplight_scene::registry::open_among;
use lamplight_sim::Cluster;
use lamplight_testkit::conformance;
use lamplight_testkit::headlines::{Reading, unless};
use lamplight_testkit::step_checkers::finding_without;

conformance!(counter, Counter, headlines: Gossiped);

/// The highest count that each node has gossiped for itself.
#[derive(Default)]
struct Gossiped(BTreeMap<NodeId, u64>);

impl Reading<Counter> for Gossiped {
    fn hear(heard: &mut Self, from: NodeId, _: NodeId, Gossip(counts): &Gossip) {
        let highest = heard.0.entry(from).or_default();
        *highest = counts.get(from.index()).map_or(*highest, |count| *count.max(highest));
    }

    /// No replica can read more than all nodes have accepted or announced.
    fn fault(
        headline: &Option<(u64, u64)>,
        cluster: &Cluster<Counter>,
        heard: &Self,
    ) -> Option<&'static str> {
        let bound = |node: NodeId| cluster.node(node).and_then(Counter::own).max(heard.0.get(&node).copied());
        let total: u64 = (0..cluster.setup().nodes).map(NodeId).filter_map(bound).sum();
        unless(headline.is_none_or(|(min, max)| min <= max && max <= total), "it reports too many increments")
    }
}

#[test]
fn a_single_node_is_refused_in_both_languages() {
    let file = r#"{"format": 1, "protocol": "counter", "setup": {"nodes": 1}}"#;
    let cause = open_among(PROTOCOLS, file, None).err().unwrap().cause;
    assert_eq!(cause.to_string(), "nodes: must be at least 2: gossip needs a peer");
    assert_eq!(cause.text(Lang::Zh), "设置无效：nodes：至少为 2：gossip 需要另一个节点。");
}

#[test]
fn the_model_notices_a_peer_that_gets_no_gossip() {
    let finding = finding_without::<Counter>(Default::default(), |effect| {
        matches!(effect.body, EffectBody::Send { to: NodeId(1), .. })
    });
    assert!(finding.ends_with("does not gossip to every peer"), "{finding}");
}
