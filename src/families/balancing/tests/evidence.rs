//! Findings are in the reader's language, and a sentence states only what was observed.

use lamplight_balancing::Balancing;
use lamplight_balancing::protocol::{Timer, Violation};
use lamplight_check::evidence::in_language;
use lamplight_protocol::{EffectBody, NodeId, Participant};
use lamplight_scene::{Lang, Portray};
use lamplight_testkit::step_checkers::{finding_without, preset};

#[test]
fn a_finding_is_in_both_languages() {
    let [english, chinese] = [Lang::En, Lang::Zh].map(|lang| {
        in_language(lang, || {
            finding_without::<Balancing>(preset("round-robin"), |effect| {
                matches!(effect.body, EffectBody::SetTimer { timer: Timer::Timeout(_), .. })
            })
        })
    });
    assert!(english.contains("without a response, a timeout or a scheduled retry"), "{english}");
    assert!(chinese.contains("也没有为它设置超时或安排重试"), "{chinese}");
}

/// With `timeouts_skip_budget`, the balancer's own count still has tokens, and the retry is only scheduled.
#[test]
fn a_retry_over_budget_is_not_said_to_be_sent() {
    let (_, sentence) = Balancing::violation_text(&Violation::OverBudget { balancer: NodeId(1) }, &Lang::En);
    assert!(sentence.starts_with("n2 decides to retry or hedge, but its earlier retries"), "{sentence}");
}

#[test]
fn every_rule_has_a_sentence_in_both_languages() {
    for rule in Balancing::RULES {
        assert!(Balancing::rule_text(rule.name, Lang::En).unwrap().ends_with('.'), "{}", rule.name);
        assert!(Balancing::rule_text(rule.name, Lang::Zh).unwrap().ends_with('。'), "{}", rule.name);
    }
}
