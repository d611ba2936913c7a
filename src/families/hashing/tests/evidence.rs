//! Findings, violations and narration state only what was observed, in the reader's language.

use lamplight_check::evidence::in_language;
use lamplight_hashing::protocol::store::{Options, Reason, Server, Violation};
use lamplight_protocol::{EffectBody, NodeId};
use lamplight_scene::names::Roles;
use lamplight_scene::{Lang, Portray};
use lamplight_sim::ClusterSetup;
use lamplight_testkit::step_checkers::finding_without;

#[test]
fn a_finding_is_in_both_languages() {
    let [english, chinese] = [Lang::En, Lang::Zh].map(|lang| {
        in_language(lang, || {
            finding_without::<Server>(ClusterSetup { nodes: 3, ..ClusterSetup::default() }, |effect| {
                matches!(effect.body, EffectBody::Sync { .. })
            })
        })
    });
    assert!(english.contains("wrote a record without syncing it"), "{english}");
    assert!(chinese.contains("写入了记录却没有同步"), "{chinese}");
}

/// The monitor also reports a node that leaves the ring with the key still on its disk.
#[test]
fn a_key_that_was_given_up_is_not_said_to_be_deleted() {
    let violation = Violation::KeyAlwaysOwned { position: 0, owner: NodeId(1), by: NodeId(0) };
    let (_, facts) = Server::violation_text(&violation, &Lang::En);
    assert!(facts.starts_with("n1 gave up a key"), "{facts}");
}

#[test]
fn narration_does_not_claim_what_a_broken_rule_skips() {
    let told = |options: &Options, why| {
        Server::reason_text(&why, NodeId(0), &Roles::<Server>::new(options, Lang::En))
    };
    let (mut options, stored) = (Options::default(), Reason::StoredDurably { position: 0 });
    assert!(told(&options, stored).contains("is now durable"));
    options.break_rules.acknowledged_before_durable = true;
    assert!(told(&options, stored).contains("whether or not it is durable"));
    options.break_rules.acknowledged_by_too_few = true;
    assert!(told(&options, Reason::WriteAcknowledged { have: 1, needed: 2 }).contains("only 1 of the 2"));
}
