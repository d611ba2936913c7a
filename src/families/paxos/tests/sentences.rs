//! Findings, violations and narration state only what was observed, in the reader's language.

use lamplight_check::evidence::in_language;
use lamplight_paxos::protocol::Ballot;
use lamplight_paxos::protocol::{multi, synod};
use lamplight_paxos::{MultiPaxos, Synod};
use lamplight_protocol::{Effect, EffectBody, NodeId};
use lamplight_scene::names::Roles;
use lamplight_scene::{Lang, Portray};
use lamplight_testkit::step_checkers::{first_finding, preset};

const N3: NodeId = NodeId(2);
const HIGH: Ballot = Ballot { round: 2, node: NodeId(0) };
const LOW: Ballot = Ballot { round: 1, node: NodeId(1) };

/// The English sentence for a reason while a rule is broken. Without the rule, both languages have another one.
fn told<P: Portray>(rule: &str, why: P::Reason) -> String
where
    P::Options: Default,
{
    let mut options = P::Options::default();
    let text = |options: &P::Options, lang| P::reason_text(&why, N3, &Roles::<P>::new(options, lang));
    let usual = Lang::ALL.map(|lang| text(&options, lang));
    P::break_rule(&mut options, P::RULES.iter().find(|known| known.name == rule).unwrap().index);
    assert!(Lang::ALL.iter().all(|lang| !usual.contains(&text(&options, *lang))), "{rule}");
    text(&options, Lang::En)
}

#[test]
fn a_ballot_that_was_only_accepted_is_not_called_a_forgotten_promise() {
    for (now, expected) in [
        (None, "n3 promised or accepted ballot 2.n1, but now holds no promise."),
        (Some(LOW), "n3 promised or accepted ballot 2.n1, but allows the lower ballot 1.n2."),
    ] {
        let violation = synod::Violation::PromisesKept { node: N3, promised: HIGH, now };
        assert_eq!(Synod::violation_text(&violation, &Lang::En).1, expected);
        let violation = multi::Violation::PromisesKept { node: N3, promised: HIGH, now };
        assert_eq!(MultiPaxos::violation_text(&violation, &Lang::En).1, expected);
    }
}

#[test]
fn a_lost_acceptance_is_told_in_words() {
    let violation = synod::Violation::AcceptedNeverGoesBack { node: N3, accepted: HIGH, now: None };
    assert!(Synod::violation_text(&violation, &Lang::En).1.ends_with("holds no accepted proposal."));
    let violation = multi::Violation::AcceptedNeverGoesBack { slot: 4, node: N3, accepted: HIGH, now: None };
    assert!(MultiPaxos::violation_text(&violation, &Lang::En).1.ends_with("no accepted proposal for it."));
}

/// Acceptors may hold the value without having said so, or under different ballots.
#[test]
fn a_value_learned_too_early_is_compared_with_what_acceptors_reported() {
    let proposal = synod::Proposal { ballot: HIGH, value: "tea".into() };
    let violation = synod::Violation::LearnedOnlyIfChosen { node: N3, proposal };
    assert!(Synod::violation_text(&violation, &Lang::En).1.contains("no quorum has reported"));
    let violation = multi::Violation::LearnedOnlyIfChosen { slot: 4, node: N3, value: multi::Value::NoOp };
    assert!(MultiPaxos::violation_text(&violation, &Lang::En).1.contains("no quorum has reported"));
}

#[test]
fn narration_does_not_claim_what_a_broken_rule_skips() {
    let accepted = synod::Reason::Accepted { ballot: LOW };
    assert!(told::<Synod>("accept_below_promise", accepted).contains("without checking"));
    assert!(told::<Synod>("accept_before_durable", accepted).contains("without waiting for fsync"));
    assert!(told::<Synod>("lost_disk_rejoins", synod::Reason::DiskLost).contains("not quarantined"));
    assert!(!told::<MultiPaxos>("damaged_disk_rejoins", multi::Reason::DiskLost).contains("quarantined"));
    let chosen = synod::Reason::Chosen { ballot: LOW, count: 2 };
    assert!(!told::<Synod>("learn_from_one", chosen).contains("counts a quorum"));
    let read = multi::Reason::ReadConfirmed { slot: 4, count: 0 };
    assert!(told::<MultiPaxos>("read_without_confirmation", read).contains("without confirming"));
}

#[test]
fn a_finding_is_in_the_language_of_the_reader() {
    let finding = |lang| {
        let setup = preset::<Synod>("forgotten");
        let drops_writes = |effect: &mut Effect<Synod>| {
            !matches!(effect.body, EffectBody::Append { record: synod::Record::Promised { .. } })
        };
        in_language(lang, || first_finding(setup, 1, drops_writes, false)).unwrap()
    };
    let (english, chinese) = (finding(Lang::En), finding(Lang::Zh));
    assert!(english.contains("promise") && !english.contains("Some("), "{english}");
    assert!(chinese.contains("承诺") && !chinese.contains("promise"), "{chinese}");
}

#[test]
fn inspect_writes_the_ballot_of_a_named_proposer_as_the_narration_does() {
    use lamplight_scene::names::named_tables;
    use lamplight_scene::workbench::Selection;

    let script = "protocol paxos\nname n2 \"Quinn\"\nQuinn proposes tea\nexpect sends accepted";
    let report = lamplight_scene::registry::run_script(lamplight_paxos::PROTOCOLS, script, None, Lang::En);
    let mut run = report.run.unwrap();
    run.name_after(&report.guide);
    let stage = run.frame(Lang::En).stage;
    let messages = stage.messages.iter().map(|message| Selection::Message(message.id));
    let selections = messages.chain([Selection::Party(N3.into()), Selection::Step(run.cursor())]);
    let mut shown = Vec::from_iter(selections.map(|it| format!("{:?}", run.inspect_folded(it, Lang::En))));
    shown.push(format!("{stage:?}"));
    for table in 0..run.tables(0, Lang::En).len() {
        shown.push(format!("{:?}", named_tables(run.tables(table, Lang::En), &run.naming(), Lang::En)));
    }
    assert!(shown.iter().any(|text| text.contains("1.2")));
    shown.retain(|text| text.contains("1.n2"));
    assert!(shown.is_empty(), "{shown:#?}");
}
