//! A decision and the message that its fsync releases are two steps, with two sentences.

use std::sync::Arc;

use lamplight_commit::TwoPhaseCommit;
use lamplight_commit::protocol::paxos_commit::PaxosCommit;
use lamplight_scene::detail::Detail;
use lamplight_scene::{Lang, Portray, telling};
use lamplight_sim::{Happening, InputKind, Recording};

/// The sentences of a scenario's first steps. No fsync may repeat that of the step that started it.
fn narrate<P: Portray>(scenario: &str, adjust: fn(&mut P::Options)) -> Vec<String> {
    let mut setup = (P::preset(scenario).unwrap().setup)();
    adjust(&mut setup.options);
    let options = setup.options.clone();
    let mut recording = Recording::new(Arc::new(setup), 1);
    recording.record_until(1_500_000, u32::MAX).unwrap();
    let mut told: Vec<String> = Vec::new();
    for detail in Detail::of_all(&recording, &Vec::from_iter(0..recording.steps())) {
        let text = telling::sentence(&detail, &options, Lang::En).text;
        if let Happening::Input { kind: InputKind::Synced, .. } = detail.happening {
            assert_ne!(text, told[detail.cause.unwrap() as usize]);
        }
        told.push(text);
    }
    told
}

#[test]
fn a_forced_no_vote_aborts_once() {
    let told = narrate::<TwoPhaseCommit>("presumed-commit", |_| {});
    let count = |part| told.iter().filter(|text| text.contains(part)).count();
    assert_eq!(["aborts immediately", "sends its no vote"].map(count), [1, 1]);
}

#[test]
fn a_finished_message_is_said_to_wait_only_if_it_does() {
    let waits =
        |told: Vec<String>| told.iter().any(|text| text.contains("waits for fsync before it confirms"));
    assert!(waits(narrate::<PaxosCommit>("workload", |_| {})));
    assert!(!waits(narrate::<PaxosCommit>("workload", |options| options
        .break_rules
        .finish_before_durable = true)));
}

#[test]
fn a_restarted_coordinator_says_what_it_finds_and_what_it_does() {
    let recovery = |script: &str| {
        let report =
            lamplight_scene::registry::run_script(lamplight_commit::PROTOCOLS, script, None, Lang::En);
        let run = report.run.unwrap();
        let mut texts = run.sentences(1, run.cursor(), Lang::En).into_iter().map(|sentence| sentence.text);
        texts.find(|text| text.contains("has recovered")).unwrap()
    };
    let told = recovery(include_str!("field/coordinator-recovery.lamp"));
    assert_eq!(
        told.matches("The coordinator finds a commit record for t1.1 and resends").count(),
        1,
        "{told}"
    );
    let told = recovery("protocol two-phase-commit\nwait 100ms\ncrash n1\nrestart n1\nwait 100ms");
    assert!(told.ends_with("finds no unfinished transaction there."), "{told}");
}
