//! Findings are in the reader's language, and a sentence states only what was observed.

use lamplight_check::evidence::in_language;
use lamplight_monitoring::Monitoring;
use lamplight_monitoring::protocol::{Timer, Violation};
use lamplight_protocol::{EffectBody, Participant};
use lamplight_scene::{Lang, Portray};
use lamplight_testkit::step_checkers::{finding_without, preset};

#[test]
fn a_finding_is_in_both_languages() {
    let [english, chinese] = [Lang::En, Lang::Zh].map(|lang| {
        in_language(lang, || {
            finding_without::<Monitoring>(preset("scrape"), |effect| {
                matches!(effect.body, EffectBody::SetTimer { timer: Timer::ScrapeTimeout, .. })
            })
        })
    });
    assert!(english.contains("does not set its scrape timeout timer to"), "{english}");
    assert!(chinese.contains("没有把“抓取超时”定时器设为"), "{chinese}");
}

/// The count includes copies that have left retention.
#[test]
fn duplicates_are_not_said_to_be_retained() {
    let (_, sentence) = Monitoring::violation_text(&Violation::Idempotence { copies: 2 }, &Lang::En);
    assert!(sentence.ends_with("the index has stored 2 duplicates."), "{sentence}");
}

#[test]
fn every_rule_has_a_sentence_in_both_languages() {
    for rule in Monitoring::RULES {
        assert!(Monitoring::rule_text(rule.name, Lang::En).unwrap().ends_with('.'), "{}", rule.name);
        assert!(Monitoring::rule_text(rule.name, Lang::Zh).unwrap().ends_with('。'), "{}", rule.name);
    }
}
