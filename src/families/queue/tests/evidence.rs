//! Findings are in the reader's language, and a sentence states only what was observed.

use lamplight_check::evidence::in_language;
use lamplight_protocol::{EffectBody, NodeId};
use lamplight_queue::Queue;
use lamplight_queue::protocol::Violation;
use lamplight_scene::{Lang, Portray};
use lamplight_testkit::step_checkers::{finding_without, preset};
use serde_json::json;

#[test]
fn a_finding_is_in_both_languages() {
    let [english, chinese] = [Lang::En, Lang::Zh].map(|lang| {
        in_language(lang, || {
            finding_without::<Queue>(preset("replication"), |effect| {
                matches!(effect.body, EffectBody::Reply { .. })
            })
        })
    });
    assert!(english.contains("with Stored (partition 0, offset 0, leader epoch 0)"), "{english}");
    assert!(chinese.contains("以 Stored（分区 0，位移 0，领导者纪元 0）"), "{chinese}");
}

fn sentence(violation: Violation) -> String {
    Queue::violation_text(&violation, &Lang::En).1
}

/// After a retry, the same record can be at the same offset in an entry of another epoch.
#[test]
fn a_sentence_is_about_the_entry_and_not_its_record() {
    let item =
        serde_json::from_value(json!({ "producer": 1, "sequence": 0, "serial": 0, "key": 0 })).unwrap();
    let (partition, broker, offset) = (0, NodeId(0), 0);
    for violation in [
        Violation::LeaderCompleteness { partition, broker, offset, item },
        Violation::LeaderCandidateCompleteness { partition, broker, offset, item },
        Violation::ConsistentRead { partition, offset, item },
    ] {
        assert!(sentence(violation).contains("that entry"), "{violation:?}");
    }
}

#[test]
fn an_offset_that_did_not_fall_is_from_an_earlier_epoch() {
    let names_epoch = |to| {
        sentence(Violation::MonotonicOffsets { partition: 0, from: 3, to }).contains("earlier leader epoch")
    };
    assert_eq!([2, 3, 4].map(names_epoch), [false, true, true]);
}
