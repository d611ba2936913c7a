//! Findings, violations and narration state only what was observed, in the reader's language.

use lamplight_check::evidence::in_language;
use lamplight_protocol::{NodeId, Participant};
use lamplight_raft::Server;
use lamplight_raft::protocol::{Options, Reason, Violation};
use lamplight_scene::names::Roles;
use lamplight_scene::{Lang, Portray};
use lamplight_testkit::step_checkers::{first_finding, preset};

const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);

fn facts(violation: Violation) -> String {
    Server::violation_text(&violation, &Lang::En).1
}

#[test]
fn a_violation_does_not_guess_how_it_came_about() {
    // The target of a transfer can lead without an election.
    assert!(!facts(Violation::ElectionSafety { term: 2, first: N1, second: N2 }).contains("elected"));
    // A copy can be lost after the acknowledgment.
    assert!(!facts(Violation::Durability { index: 3, term: 2, holders: 1, needed: 2 }).contains("while"));
    let one_node = facts(Violation::LogMatching { index: 3, term: 2, first: N1, second: N1 });
    assert_eq!(one_node.matches("n1").count(), 1, "{one_node}");
}

#[test]
fn narration_does_not_claim_what_a_broken_rule_skips() {
    for (rule, why, claim) in [
        ("vote_not_persisted", Reason::VoteGranted { candidate: N2, term: 2 }, "has not voted"),
        ("acknowledge_before_sync", Reason::Acknowledges { match_index: 3 }, "is durable"),
        ("answer_before_sync", Reason::Durable { last_index: 3 }, "fsync completes"),
        ("answer_before_commit", Reason::AppliedAndAnswered { index: 3, term: 2 }, "committed entry"),
        ("apply_uncommitted", Reason::CommitLearned { leader: N2, commit: 3 }, "leaderCommit"),
        ("transfer_without_election", Reason::ToldToTimeOutNow { leader: N2, term: 2 }, "starts an election"),
        ("return_without_entry", Reason::Returns { leader: N2, term: 2, last_index: 3 }, "is committed"),
    ] {
        let mut options = Options::default();
        let text =
            |options: &Options| Server::reason_text(&why, N1, &Roles::<Server>::new(options, Lang::En));
        assert!(text(&options).contains(claim), "{rule}");
        Server::break_rule(
            &mut options,
            Server::RULES.iter().find(|known| known.name == rule).unwrap().index,
        );
        assert!(!text(&options).contains(claim), "{rule}");
    }
}

#[test]
fn a_finding_is_in_the_language_of_the_reader() {
    let finding = |lang| {
        let mut setup = preset::<Server>("calm");
        setup.options.break_rules.campaign_before_sync = true;
        in_language(lang, || first_finding(setup, 1, |_| true, false)).unwrap()
    };
    assert!(finding(Lang::En).contains("before its own vote was durable"));
    assert!(finding(Lang::Zh).contains("选票持久化之前"));
}

#[test]
fn every_rule_has_one_topic() {
    let mut grouped: Vec<String> = Server::setup_form(Lang::En)
        .rule_groups
        .into_iter()
        .filter(|it| !it.is_basic)
        .flat_map(|group| group.fields)
        .collect();
    let mut names: Vec<&str> = Server::RULES.iter().map(|rule| rule.name).collect();
    grouped.sort_unstable();
    names.sort_unstable();
    assert_eq!(grouped, names);
}

#[test]
fn a_timer_that_is_fired_at_the_start_is_not_told_as_silence() {
    let script = "protocol raft\nfire election timer of n2";
    let mut run =
        lamplight_scene::registry::run_script(lamplight_raft::PROTOCOLS, script, None, Lang::En).run.unwrap();
    let last = run.cursor();
    let text = run.sentence(last, Lang::En).unwrap().text;
    assert!(run.now_us() == 0 && text.contains("timer is fired") && !text.contains(" ms"), "{text}");
}

#[test]
fn a_contested_election_of_nine_counts_only_the_nodes_that_refuse() {
    use lamplight_scene::playback::{Advance, Goal, Manner, Playback};
    let fires = (1..=3).map(|node| format!("fire election timer of n{node}\n")).collect::<String>();
    let script = format!("protocol raft\nnodes 9\nset options.pre_vote = off\n{fires}wait 20ms");
    let mut run = lamplight_scene::registry::run_script(lamplight_raft::PROTOCOLS, &script, None, Lang::En)
        .run
        .unwrap();
    let (mut playback, mut captions) = (Playback::default(), String::new());
    playback.set_manner(Manner {
        goal: Some(Goal::End { from: 9, to: run.cursor() }),
        is_still: true,
        ..Manner::default()
    });
    run.seek(9);
    while playback.next_beat(run.as_mut()) != Advance::Over
        && let Some(shot) = playback.shot()
    {
        captions += &format!("{} {}\n", shot.caption.action, shot.caption.outcome);
    }
    assert!(captions.contains("vote") && !captions.contains("9 nodes already voted"), "{captions}");
}

/// The narration of the steps of a script that mention something.
fn steps_with(script: &str, part: &str) -> Vec<String> {
    let run =
        lamplight_scene::registry::run_script(lamplight_raft::PROTOCOLS, script, None, Lang::En).run.unwrap();
    let texts = run.sentences(1, run.cursor(), Lang::En).into_iter().map(|sentence| sentence.text);
    texts.filter(|text| text.contains(part)).collect()
}

#[test]
fn a_step_tells_every_entry_that_it_appends() {
    assert_eq!(
        steps_with(include_str!("field/batch-sentence.lamp"), "n2 appends"),
        ["n2 appends entries 2 to 6 from n1's AppendEntries and waits for fsync."]
    );
}

#[test]
fn a_leader_that_steps_down_says_why() {
    let isolated = include_str!("field/step-down-reason.lamp");
    assert_eq!(
        steps_with(isolated, "steps down"),
        ["n1 steps down in term 1: CheckQuorum finds 1 active node, and a quorum needs 2."]
    );
}
