//! Findings are in the reader's language, and a sentence states only what was observed.

use lamplight_check::evidence::in_language;
use lamplight_protocol::{EffectBody, NodeId};
use lamplight_scene::{Lang, Portray};
use lamplight_sim::ClusterSetup;
use lamplight_swim::Swim;
use lamplight_swim::protocol::Reason;
use lamplight_testkit::step_checkers::finding_without;

#[test]
fn a_finding_is_in_both_languages() {
    let [english, chinese] = [Lang::En, Lang::Zh].map(|lang| {
        in_language(lang, || {
            finding_without::<Swim>(ClusterSetup { nodes: 3, ..ClusterSetup::default() }, |effect| {
                matches!(effect.body, EffectBody::Sync { .. })
            })
        })
    });
    assert!(english.contains("did not sync its entry for incarnation 0"), "{english}");
    assert!(chinese.contains("没有同步 incarnation 0 的条目"), "{chinese}");
}

/// With `accept_any_ack`, the sender may never have pinged the target.
#[test]
fn an_ack_from_another_node_is_not_said_to_be_forwarded() {
    let why = Reason::Acked { target: NodeId(1), helper: Some(NodeId(2)) };
    assert_eq!(
        Swim::reason_text(&why, NodeId(0), &Lang::En),
        "n1 takes an Ack from n3 as n2's response, so the probe succeeds."
    );
}
