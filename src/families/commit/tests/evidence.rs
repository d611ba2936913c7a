//! Findings, violations and narration state only what was observed, in the reader's language.

use lamplight_check::Checkable;
use lamplight_check::evidence::in_language;
use lamplight_commit::protocol::{
    BreakRules, CommitViolation, Outcome, Reason, TransactionId, TwoPhaseOptions,
};
use lamplight_commit::{PaxosCommit, TwoPhaseCommit};
use lamplight_protocol::{EffectBody, NodeId};
use lamplight_scene::names::Roles;
use lamplight_scene::{Lang, Portray};
use lamplight_testkit::step_checkers::{Doctor, first_finding, preset};

const T: TransactionId = TransactionId { incarnation: 1, number: 1 };

/// The first finding in English and in Chinese.
fn findings<P: Checkable + Portray>(doctor: Doctor<P>) -> [String; 2] {
    [Lang::En, Lang::Zh]
        .map(|lang| in_language(lang, || first_finding(preset::<P>("commit"), 1, doctor, false)).unwrap())
}

#[test]
fn a_missing_message_is_named_in_words() {
    use lamplight_commit::protocol::Message;
    let [english, chinese] = findings::<TwoPhaseCommit>(|effect| {
        !matches!(effect.body, EffectBody::Send { message: Message::Prepare { .. }, .. })
    });
    assert!(english.contains("does not send Prepare (transaction t1.1, "), "{english}");
    assert!(chinese.contains("没有向 n2 发送 Prepare（事务 t1.1，"), "{chinese}");
    assert!(english.contains("participants [n2, ") && chinese.contains("参与者 [n2"), "{english} {chinese}");
}

#[test]
fn a_finding_of_paxos_commit_is_in_both_languages() {
    let [english, chinese] =
        findings::<PaxosCommit>(|effect| !matches!(effect.body, EffectBody::Sync { .. }));
    assert!(english.contains("does not wait until its recovered log is durable"), "{english}");
    assert!(chinese.contains("没有等待恢复出的日志持久化"), "{chinese}");
}

/// A participant that releases its locks as it votes is never seen to hold any while it is in doubt.
#[test]
fn locks_that_were_never_counted_are_not_said_to_have_dwindled() {
    let violation =
        CommitViolation::LockReleasedInDoubt { transaction: T, site: NodeId(1), held: 0, left: 0 };
    let (_, facts) = TwoPhaseCommit::violation_text(&violation, &Lang::En);
    assert!(facts.ends_with("lacks the exclusive lock on an account that it wrote."), "{facts}");
}

#[test]
fn a_participant_is_not_said_to_have_announced_a_decision() {
    let violation =
        CommitViolation::LostDecision { transaction: T, node: NodeId(1), decided: Outcome::Commit };
    let (_, facts) = TwoPhaseCommit::violation_text(&violation, &Lang::En);
    assert!(facts.contains("acknowledged the decision to commit t1.1"), "{facts}");
}

#[test]
fn narration_does_not_claim_what_a_broken_rule_skips() {
    let told = |break_rules| {
        let options = TwoPhaseOptions { break_rules, ..TwoPhaseOptions::default() };
        let names = Roles::<TwoPhaseCommit>::new(&options, Lang::En);
        TwoPhaseCommit::reason_text(&Reason::VotesYes { transaction: T }, NodeId(1), &names)
    };
    assert!(told(BreakRules::default()).contains("holds its locks"));
    let broken = BreakRules { release_locks_with_the_vote: true, ..BreakRules::default() };
    assert!(told(broken).contains("releases its locks"));
}
