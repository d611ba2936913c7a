//! Failures, recovery, cleanup and invalid options.

use lamplight_commit::PaxosCommit;
use lamplight_commit::protocol::paxos_commit::{PaxosCommitOptions, Reason};
use lamplight_commit::protocol::{AbortCause, Answer, Command, GaveUp, TransactionId};
use lamplight_protocol::{NodeId, Participant};
use lamplight_scene::{Lang, Portray};
use lamplight_sim::{Cluster, Intervention, Unsynced, Workload};
use lamplight_testkit::open;

use super::{Setup, ask, at, increment, preset, run};

fn crash(
    at_us: u64,
    node: u16,
    unsynced: Unsynced,
) -> lamplight_sim::Scripted<lamplight_sim::InterventionOf<PaxosCommit>> {
    at(at_us, Intervention::Crash { node: NodeId(node), unsynced, unsent: 0 })
}

fn field(cluster: &Cluster<PaxosCommit>, node: u16, key: &str) -> String {
    let fields = cluster.node(NodeId(node)).unwrap().fields(&cluster.setup().options, &Lang::En);
    fields.into_iter().find(|field| field.key == key).map(|field| field.value).unwrap_or_default()
}

fn balances(cluster: &Cluster<PaxosCommit>) -> [String; 3] {
    [(1, "alice"), (2, "bob"), (3, "carol")]
        .map(|(node, name)| field(cluster, node, &format!("value {name}")))
}

#[test]
fn each_scenario_shows_what_its_description_says() {
    for (name, condition) in [
        (
            "where-two-phase-blocks",
            "n1 is down and 3 nodes committed and n5.decided = commit and time < 200ms",
        ),
        ("one-acceptor-blocks", "n1 is down and 3 nodes are in doubt and time >= 1s"),
        ("one-acceptor-blocks", "3 nodes committed and no node holds locks and time > 1500ms"),
        ("no-vote", "n2 aborted and n3 aborted and n5.accepted_aborted has n2 and n5.promised = none"),
        (
            "missing-vote",
            "n2 aborted and n4 aborted and n5.accepted_aborted has n3 and n5.accepted_prepared = 2",
        ),
        ("spare-acceptor", "3 nodes committed and n6.accepted_prepared = 3 and n6.promised = none"),
        ("majority-down", "3 nodes are in doubt and n6.leading = 1 and time >= 500ms"),
        ("majority-down", "n1 is down and 3 nodes committed"),
        ("leader-aborts-alone", "n1.decided = abort and c1 was answered and 3 nodes committed"),
        ("isolated-leader", "n1.leading = 1 and n5.leading = 1"),
        (
            "isolated-leader",
            "n1.decided = commit and n5.decided = commit and c1 was answered and not violated",
        ),
        ("workload", "sends Finished"),
    ] {
        let mut bench = open::<PaxosCommit>(&format!("paxos-commit/{name}"));
        let parsed = bench.condition(condition).unwrap();
        assert!(bench.until(&parsed, 1, 1_000).is_some(), "{name}: {condition}");
    }
}

/// Any F acceptors crash at any moment and stay down. The client's retry has the same outcome, and applies it once.
#[test]
fn no_crash_of_a_minority_of_acceptors_blocks() {
    let victims: [(&str, &[u16]); 5] = [
        ("commit", &[0]),
        ("commit", &[4]),
        ("five-acceptors", &[0, 4]),
        ("five-acceptors", &[0, 7]),
        ("five-acceptors", &[4, 5]),
    ];
    let mut outcomes = [0, 0];
    for ((name, victims), at_us) in
        victims.into_iter().flat_map(|case| (20..62).map(move |ms| (case, ms * 1_000 + 500)))
    {
        let mut setup = preset(name);
        setup.script.extend(victims.iter().map(|node| crash(at_us, *node, Unsynced::Lost)));
        let (cluster, observed) = run(setup, 60_000_000);
        let case = format!("{name}, {victims:?} at {at_us} µs");
        let committed = observed.answers.iter().any(|answer| matches!(answer, Answer::Committed { .. }));
        let aborted = observed.answers.iter().any(|answer| matches!(answer, Answer::Aborted { .. }));
        assert!(committed != aborted && observed.violations.is_empty(), "{case}");
        assert_eq!(balances(&cluster), if committed { ["90", "90", "120"] } else { ["100"; 3] }, "{case}");
        assert!(cluster.nodes().iter().flatten().all(|node| !node.is_locked()), "{case}");
        outcomes[usize::from(committed)] += 1;
    }
    assert!(outcomes.iter().all(|count| *count > 0), "{outcomes:?}");
}

/// The outcome is not forced, so only the acceptors' disks can restore it.
#[test]
fn a_commit_survives_a_power_cut_of_every_node() {
    let mut setup = preset("commit");
    setup.script.extend((0..6).map(|node| crash(70_000, node, Unsynced::Lost)));
    setup.script.extend((0..6).map(|node| at(80_000, Intervention::Restart { node: NodeId(node) })));
    assert_eq!(balances(&run(setup.clone(), 90_000).0), ["100"; 3]);
    assert_eq!(balances(&run(setup, u64::MAX).0), ["90", "90", "120"]);
}

#[test]
fn acceptors_keep_one_transaction_per_client_once_the_load_ends() {
    let workload = Some(Workload { think_us_mean: 1_000, commands_per_client: 150, ..Workload::default() });
    let (cluster, observed) = run(Setup { workload, ..preset("workload") }, 60_000_000);
    assert_eq!(cluster.clients().iter().map(|client| client.done).sum::<u64>(), 300);
    assert_eq!((field(&cluster, 0, "stored").as_str(), observed.violations), ("2", Vec::new()));
}

/// Transactions at a crashed participant cannot be discarded. Their number is bounded, and other clients continue.
#[test]
fn a_crashed_participant_limits_only_its_own_transactions() {
    let mut setup = Setup { clients: 2, ..preset("commit") };
    let command = |site| -> Command { increment([site]) };
    setup.script = vec![crash(10_000, 1, Unsynced::Lost)];
    setup.script.extend((0..260).map(|number| ask(20_000 + number * 150_000, 0, command(1))));
    setup.script.push(ask(40_000_000, 1, command(2)));
    let (cluster, _) = run(setup.clone(), 41_000_000);
    assert_eq!([0, 1].map(|client| cluster.clients()[client].done), [256, 1]);
    setup.script.push(at(41_000_000, Intervention::Restart { node: NodeId(1) }));
    let (cluster, _) = run(setup, 60_000_000);
    assert_eq!((cluster.clients()[0].done, field(&cluster, 1, "value account").as_str()), (260, "104"));
}

/// No single participant reaches its backlog limit, and the cleanup is too rare to make room.
#[test]
fn leaders_refuse_transactions_before_the_acceptors_are_full() {
    let mut setup = Setup { nodes: 20, ..preset("commit") };
    setup.options.cleanup_us = 3_600_000_000;
    let request = |number: u16| ask(20_000 + u64::from(number) * 40_000, 0, increment([1 + number % 17]));
    setup.script = (0..4_200).map(request).collect();
    let (cluster, _) = run(setup, 175_000_000);
    assert!(cluster.clients()[0].done >= 4_096 / 3);
    assert!(cluster.nodes().iter().flatten().all(|node| !node.is_locked()));
}

/// The same timer ends both waits, so the sentence must not name only one of them.
#[test]
fn a_participant_that_gives_up_may_have_waited_for_a_lock() {
    let against = Some(AbortCause::GaveUp { site: NodeId(1), why: GaveUp::NotAsked });
    let why = Reason::ForcesVote { t: TransactionId::default(), against };
    for (lang, lock) in [(Lang::En, "lock"), (Lang::Zh, "锁")] {
        assert!(PaxosCommit::reason_text(&why, NodeId(1), &lang).contains(lock));
    }
}

#[test]
fn a_vote_that_is_sent_before_it_is_durable_can_be_lost() {
    let mut setup = preset("commit");
    setup.options.break_rules.vote_before_durable = true;
    setup
        .script
        .extend([crash(36_500, 3, Unsynced::Lost), at(38_000, Intervention::Restart { node: NodeId(3) })]);
    assert!(run(setup, 100_000).1.violations[0].starts_with("Durability"));
}

#[test]
fn each_invariant_is_violated_by_breaking_its_rule() {
    let restarts = [crash(50_000, 1, Unsynced::Lost), at(51_000, Intervention::Restart { node: NodeId(1) })];
    for (name, rule, script, invariant) in [
        ("isolated-leader", "abort_without_ballot", &[][..], "Consistency"),
        ("missing-vote", "presume_prepared", &[], "Validity"),
        ("majority-down", "ignore_accepted_votes", &[], "Agreement"),
        ("commit", "recover_without_locks", &restarts, "Isolation"),
    ] {
        let mut setup = preset(name);
        setup.script.extend_from_slice(script);
        assert_eq!(run(setup.clone(), 2_000_000).1.violations, [""; 0], "{name}");
        let index = PaxosCommit::RULES.iter().find(|known| known.name == rule).unwrap().index;
        PaxosCommit::break_rule(&mut setup.options, index);
        let violations = run(setup, 2_000_000).1.violations;
        assert!(
            violations.first().is_some_and(|first| first.starts_with(invariant)),
            "{rule}: {violations:?}"
        );
    }
}

#[test]
fn invalid_options_are_refused_by_field() {
    let refused = |nodes, change: fn(&mut PaxosCommitOptions)| {
        let mut options = PaxosCommitOptions::default();
        change(&mut options);
        let problems = PaxosCommit::option_errors(&options, nodes);
        problems.into_iter().map(|invalid| invalid.field).collect::<Vec<_>>()
    };
    assert_eq!(refused(3, |_| {}), [""; 0]);
    assert_eq!(refused(4, |options| options.faults = 2), ["faults"]);
    assert_eq!(refused(20, |options| options.faults = u16::MAX), ["faults"]);
    assert_eq!(refused(1, |options| options.faults = 0), ["nodes"]);
    assert_eq!(
        refused(3, |options| (options.retransmit_us, options.cleanup_us) = (0, 0)),
        ["retransmit_us", "cleanup_us"]
    );
}

#[test]
fn rules_are_translated_and_example_conditions_parse() {
    assert!(PaxosCommit::RULES.iter().all(|rule| PaxosCommit::rule_text(rule.name, Lang::Zh).is_some()));
    let bench = open::<PaxosCommit>("paxos-commit/commit");
    for prompt in PaxosCommit::example_conditions(Lang::En) {
        assert!(bench.condition(&prompt.example).is_ok(), "{}", prompt.example);
    }
}
