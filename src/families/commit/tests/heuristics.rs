//! An operator's heuristic decisions in two-phase commit.

use lamplight_check::run::{Plan, Scope, Subject, run_audited};
use lamplight_commit::{PROTOCOLS, TwoPhaseCommit};
use lamplight_protocol::Participant;
use lamplight_scene::Lang;
use lamplight_testkit::field::passes;
use lamplight_testkit::picture_when;

/// The coordinator crashes with both banks in doubt. Its commit record is durable only if `is_committed`.
fn blocked(presumption: &str, is_committed: bool) -> String {
    // Under presumed commit, the coordinator forgets a transaction as soon as it has committed.
    let moment =
        if presumption == "commit" { "c1 was answered" } else { "coordinator.phase = completing-commit" };
    format!(
        "protocol two-phase-commit
        nodes 3
        set options.presumption = {presumption}
        wait 20ms
        c1 transfer 30 from alice to bob
        wait until 2 nodes are in doubt
        {}
        crash n1
        wait 50ms
        expect now 2 nodes are in doubt",
        if is_committed { format!("cut n1 to n2\ncut n1 to n3\nwait until {moment}") } else { String::new() }
    )
}

#[test]
fn a_guess_frees_the_locks_and_a_right_one_leaves_no_trace() {
    for presumption in ["nothing", "abort", "commit"] {
        passes::<TwoPhaseCommit>(&format!(
            "{}
            n2 rollback prepared
            wait 500ms
            expect now n2.locked = 0 and n2.heuristic = aborted and n3 is in doubt
            restart n1
            wait until n2 aborted and n3 aborted
            expect now n2.heuristic = none and n2.balance = 100 and not cluster.hazard and not violated",
            blocked(presumption, false)
        ));
    }
}

#[test]
fn a_wrong_commit_is_reported_under_every_presumption() {
    for presumption in ["nothing", "abort", "commit"] {
        passes::<TwoPhaseCommit>(&format!(
            "{}
            n2 commit prepared
            wait 50ms
            restart n1
            wait until coordinator.damaged >= 1
            expect now n2.balance = 70 and cluster.hazard and not violated",
            blocked(presumption, false)
        ));
    }
}

#[test]
fn a_wrong_guess_survives_checkpoints_and_restarts_until_it_is_forgotten() {
    let script = format!(
        "{}
        n2 rollback prepared t1
        wait 50ms
        n2 forget
        n2 checkpoint
        wait 50ms
        crash n2
        restart n2
        heal
        restart n1
        wait until coordinator.damaged >= 1 and n3 committed
        expect now n2.balance = 100 and n3.balance = 130 and n2.heuristic = aborted
        crash n1
        restart n1
        wait until coordinator.damaged >= 1
        n2 forget
        wait 500ms
        expect now n2.heuristic = none and coordinator.open = 0 and n2.balance = 100
        expect now cluster.hazard and not violated",
        blocked("abort", true)
    );
    passes::<TwoPhaseCommit>(&script);
    let picture = picture_when(PROTOCOLS, &script, "coordinator.damaged >= 1");
    for part in ["but bank A rolled it back by hand", "has received the report", "manual abort"] {
        assert!(picture.contains(part), "{part}: {picture}");
    }
}

#[test]
fn the_coordinator_takes_forget_for_the_damage_that_it_lists() {
    let run = passes::<TwoPhaseCommit>(include_str!("field/forget.lamp"));
    let narration = format!("{:?}", run.sentences(1, run.cursor(), Lang::En));
    assert!(
        narration.contains("unless bank B is also told to forget") && !narration.contains("rejects"),
        "{narration}"
    );
}

#[test]
fn the_coordinator_lists_damage_until_the_participant_forgets_it() {
    for presumption in ["nothing", "abort", "commit"] {
        for (is_committed, guess) in [(true, "rollback"), (false, "commit")] {
            let reported = format!(
                "{}
                n2 {guess} prepared
                wait 50ms
                heal
                restart n1
                wait until coordinator.damaged >= 1",
                blocked(presumption, is_committed)
            );
            let cleared = "wait 2s\nexpect now n1.damaged = none and n1.open = 0 and not violated";
            let run = passes::<TwoPhaseCommit>(&format!("{reported}\nn2 forget\n{cleared}"));
            let sentences = run.sentences(1, run.cursor(), Lang::En);
            assert!(sentences.iter().any(|it| it.text.ends_with("the coordinator drops the damage report.")));
            passes::<TwoPhaseCommit>(&format!(
                "{reported}
                n1 forget
                expect now n1.damaged = none
                expect n1.damaged >= 1
                wait 20ms
                cut n2 to n1
                n2 forget
                wait 50ms
                heal
                n1 forget
                {cleared}"
            ));
        }
    }
}

#[test]
fn the_guarantees_alone_find_hidden_damage() {
    let rule = TwoPhaseCommit::RULES.iter().find(|rule| rule.name == "hide_heuristic_damage").unwrap();
    let subject = Subject::<TwoPhaseCommit>::Protocol { nodes: 5, adjust: |_| {}, broken: Some(rule.index) };
    assert!((0..200).any(|seed| {
        let plan = Plan::of::<TwoPhaseCommit>();
        let (_, audit) = run_audited(&subject, seed, plan, Scope::default().guarantees_only());
        audit.violated_rule(seed).is_some_and(|rule| rule.name == "two-phase-commit/heuristic-damage")
    }));
}
