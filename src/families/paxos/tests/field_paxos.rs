//! Small inputs that once went wrong, with the outcome that is right.

use std::collections::BTreeSet;

use crate::paxos_run::Run;
use lamplight_paxos::protocol::multi::{BreakRules, Message, MultiPaxos, Reason, Role, Violation};
use lamplight_paxos::protocol::synod::{Answer, Synod};
use lamplight_protocol::NodeId;
use lamplight_scene::lang::Lang;
use lamplight_scene::model::MarkKind;
use lamplight_scene::scenario::{Presets, json};
use lamplight_scene::{Selection, Workbench};
use lamplight_sim::step::{Body, Event};
use lamplight_sim::{Address, ClusterSetup, Intervention, Unsynced, Workload};
use serde_json::Value;

const SECOND_US: u64 = 1_000_000;

fn run_of<P: Presets>(name: &str) -> Run<P> {
    let path = format!("{}/tests/field/{name}.json", env!("CARGO_MANIFEST_DIR"));
    let text = std::fs::read_to_string(&path).unwrap_or_else(|problem| panic!("{path}: {problem}"));
    let scenario = json::read::<P>(&text).unwrap_or_else(|problem| panic!("{path}: {problem}"));
    Run::new((*scenario.setup).clone(), scenario.seed)
}

fn leaderships(run: &Run<MultiPaxos>) -> usize {
    let ballot = |why: &Reason| match why {
        Reason::Leads { ballot, .. } => Some(*ballot),
        _ => None,
    };
    run.seen.reasons.iter().filter_map(|(_, why)| ballot(why)).collect::<BTreeSet<_>>().len()
}

/// The log on disk is replaced by few records, the older ballot last; a promise must not go back to it at the next
/// start ("Paxos Made Simple" §2.5).
#[test]
fn a_promise_is_not_rolled_back_by_a_log_that_was_replaced() {
    let mut run = run_of::<Synod>("promise-rolled-back");
    run.for_us(1_500_000);
    assert!(run.seen.violations.is_empty(), "{:?}", run.seen.violations);
    run.heal();
    run.for_us(20 * SECOND_US);
    assert!(run.seen.violations.is_empty(), "{:?}", run.seen.violations);
    let values: Vec<_> = run.seen.answers.iter().map(|answered| &answered.answer).collect();
    assert!(!values.is_empty());
    for answer in &values {
        assert!(matches!(answer, Answer::Chosen { .. }) && *answer == values[0], "{values:?}");
    }
}

/// An acceptor that dies before it has told anybody that it accepted, and lives again, tells the learner in its own process
/// when that asks; together with one other acceptance that is a quorum ("Paxos Made Simple" §2.3). The monitor did not hear
/// it and called what was learned a violation. (Found by seed 4914146 of three nodes.)
#[test]
fn what_an_acceptor_tells_itself_again_counts() {
    let text = include_str!("field/learner-is-the-acceptor.json");
    let Ok(mut bench) = lamplight_scene::registry::open_among(lamplight_paxos::PROTOCOLS, text, None) else {
        panic!("it cannot be opened")
    };
    assert_eq!(bench.seek(44), 44);
    let marks = bench.tape(Lang::En).marks;
    assert!(marks.iter().all(|mark| mark.kind != MarkKind::Violation), "{marks:?}");
    // Now a quorum is known of, so another value would be seen: the learner in this very process has learned.
    let learned = bench.inspect(Selection::Party(Address::Node(NodeId(1))), Lang::En);
    let learned = learned.map(|fields| format!("{fields:?}")).unwrap_or_default();
    assert!(learned.contains("c2.2801"), "{learned}");
}

/// A promise whose acceptor has trimmed what the proposer does not know does not count; others do in its place.
#[test]
fn a_healthy_majority_does_not_wait_for_what_somebody_else_has_trimmed() {
    let mut run = run_of::<MultiPaxos>("leader-stuck-on-trimmed-slots");
    run.for_us(120 * SECOND_US);
    assert!(run.seen.violations.is_empty(), "{:?}", run.seen.violations);
    let waiting: Vec<_> =
        run.cluster.clients().iter().filter(|client| client.outstanding.is_some()).map(|c| c.id).collect();
    assert!(waiting.is_empty(), "{waiting:?} wait");
    assert!(run.seen.answers.len() >= 16, "{}", run.seen.answers.len());
}

/// A leader that everybody hears and that hears nobody gives up, and another one takes over within a few time-outs.
#[test]
fn a_leader_that_hears_nobody_makes_way() {
    let mut run = run_of::<MultiPaxos>("one-way-cut");
    run.for_us(2 * SECOND_US);
    let old = run.cluster.leader().unwrap_or_else(|| panic!("nobody leads"));
    let before = run.seen.answers.len();
    run.until("another one leads", 1_500_000, |run| {
        run.cluster.nodes().iter().enumerate().any(|(at, node)| {
            at != old.index() && node.as_ref().is_some_and(|node| matches!(node.role(), Role::Leading(_)))
        })
    });
    assert!(run.gave_reason(|why| matches!(why, Reason::Unheard { .. })));
    run.for_us(56 * SECOND_US);
    assert!(run.seen.answers.len() > before + 2_000, "{} commands", run.seen.answers.len() - before);
    assert_eq!(leaderships(&run), 2, "and it stays the leader");
    assert!(run.seen.violations.is_empty());
}

/// Two nodes that do not hear each other and are both heard by a third: one leads, and goes on leading.
#[test]
fn a_chain_of_connections_keeps_its_leader() {
    let mut run = run_of::<MultiPaxos>("chain-of-connections");
    run.for_us(30 * SECOND_US);
    assert!(leaderships(&run) <= 2, "{} changes of leader", leaderships(&run) - 1);
    assert!(run.seen.answers.len() > 1_000, "{}", run.seen.answers.len());
    assert!(run.seen.violations.is_empty());
}

/// Whoever is told that slots are trimmed asks for the state once, and part by part.
#[test]
fn a_snapshot_travels_in_parts_and_once() {
    let mut run = run_of::<MultiPaxos>("leader-stuck-on-trimmed-slots");
    run.for_us(120 * SECOND_US);
    let is_part = |message: &Message| matches!(message, Message::Snapshot { .. });
    let parts = run.seen.messages.iter().filter(|(_, message)| is_part(message)).count();
    assert!(parts <= 40, "{parts} parts");
}

/// Who is sent a state gets that one to its end, however often somebody else falls behind meanwhile and needs a newer one.
#[test]
fn a_snapshot_arrives_although_others_need_newer_ones() {
    let mut run = run_of::<MultiPaxos>("snapshot-starved");
    run.for_us(12 * SECOND_US);
    let installed = |node: u16| {
        let installs = |why: &Reason| matches!(why, Reason::SnapshotInstalled { .. });
        run.seen.reasons.iter().filter(|(at, why)| *at == NodeId(node) && installs(why)).count()
    };
    assert!(installed(3) > 5, "the one on the lossy link needs many");
    assert!(installed(4) > 0, "and the one on the slow link gets its own");
    assert!(run.seen.violations.is_empty());
}

/// Whoever is behind asks for what it lacks, and the question comes once more when a part of the state has arrived. The
/// sender keeps to the state that it is sending, and nothing that has arrived is given up.
#[test]
fn a_question_that_comes_late_does_not_begin_a_snapshot_anew() {
    let mut run = run_of::<MultiPaxos>("snapshot-starved");
    let (mut doubled, mut last) = (BTreeSet::new(), None);
    let mut given_up = 0;
    while run.cluster.now_us() < 12 * SECOND_US && run.step() {
        let questions = run.cluster.queue().in_order_where(|entry| match &entry.event {
            Event::Message(sent) => {
                sent.from == Address::Node(NodeId(4))
                    && matches!(sent.body, Body::Peer(Message::CatchUp { .. }))
            }
            _ => false,
        });
        let questions: Vec<_> = questions.into_iter().map(|entry| entry.id).collect();
        for event in questions {
            if !doubled.insert(event) {
                continue;
            }
            doubled.insert(run.cluster.queue().next_id());
            run.act(Intervention::Duplicate { event, after_us: SECOND_US });
        }
        let node = run.node(4);
        let arrived = node.incoming().map(|incoming| (incoming.through, incoming.received()));
        if let (Some((through, received)), Some((before, had))) = (arrived, last) {
            given_up += u32::from(through != before && node.applied() < before && had > received);
        }
        last = arrived;
    }
    assert!(doubled.len() > 2, "nobody asked");
    assert_eq!(given_up, 0);
}

fn leads(run: &Run<MultiPaxos>, node: u16) -> bool {
    matches!(run.node(node).role(), Role::Leading(_))
}

/// The only proposer that is left lacks what the others have trimmed, and its link pauses for longer than an election time-out
/// again and again. Each time the transfer goes on where it was, so it ends.
#[test]
fn an_interrupted_snapshot_goes_on_where_it_was() {
    let mut run = run_of::<MultiPaxos>("snapshot-interrupted");
    run.until("the last proposer leads", 20 * SECOND_US, |run| leads(run, 3));
    assert!(run.seen.violations.is_empty());
}

/// A leader's disk finishes nothing any more, and the leader is cut off from one of the two others. Whoever cannot accept does
/// not count as a follower, so the leader makes way for the other two.
#[test]
fn a_leader_whose_disk_hangs_makes_way() {
    let mut run = run_of::<MultiPaxos>("hung-disk-and-a-cut");
    run.for_us(SECOND_US);
    let old = run.cluster.leader().unwrap_or_else(|| panic!("nobody leads"));
    run.until("another one leads", 5 * SECOND_US, |run| (0..3).any(|node| node != old.0 && leads(run, node)));
    let before = run.seen.answers.len();
    run.for_us(10 * SECOND_US);
    assert!(run.seen.answers.len() > before + 100, "{} commands", run.seen.answers.len() - before);
    assert!(run.seen.violations.is_empty());
}

/// The leader dies while each sync takes longer than the longest election time-out. A promise that is on its way to a disk is
/// waited for, and nobody begins a higher ballot meanwhile.
#[test]
fn a_leader_is_elected_although_disks_are_slow() {
    let text = include_str!("field/slow-disks-no-leader.json");
    for sync_us in [200_000, 400_000, 800_000] {
        let text = text.replace("200000", &sync_us.to_string());
        let scenario = json::read::<MultiPaxos>(&text).unwrap_or_else(|problem| panic!("{problem}"));
        let mut run = Run::new((*scenario.setup).clone(), scenario.seed);
        run.for_us(9 * SECOND_US);
        run.until("somebody leads", 10 * SECOND_US, |run| (0..3).any(|node| leads(run, node)));
        assert!(run.seen.violations.is_empty());
    }
}

/// One promise is enough here, and all three have to accept. Two nodes do not hear each other; only the third reaches everybody,
/// and the others leave the lead to it.
#[test]
fn who_cannot_have_anything_chosen_does_not_keep_others_from_leading() {
    let mut run = run_of::<MultiPaxos>("small-first-quorum");
    run.for_us(5 * SECOND_US);
    let before = run.seen.answers.len();
    run.for_us(10 * SECOND_US);
    assert!(run.seen.answers.len() > before + 100, "{} commands", run.seen.answers.len() - before);
    assert!(run.seen.violations.is_empty());
}

/// A round trip takes longer than the longest election time-out. Nobody else may lead, so there is nobody to make way for.
#[test]
fn the_only_proposer_leads_however_far_away_the_others_are() {
    let mut run = run_of::<MultiPaxos>("one-proposer-far-away");
    run.for_us(30 * SECOND_US);
    assert!(run.seen.answers.len() > 20, "{} commands", run.seen.answers.len());
    assert_eq!(leaderships(&run), 1);
    assert!(run.seen.violations.is_empty());
}

/// The only proposer begins to fetch what it lacks from an acceptor that dies. It asks another one.
#[test]
fn the_only_proposer_leads_although_the_sender_of_its_snapshot_dies() {
    let mut run = run_of::<MultiPaxos>("one-proposer-and-a-dead-sender");
    run.for_us(62 * SECOND_US);
    run.until("it leads", 20 * SECOND_US, |run| leads(run, 0));
    assert!(run.seen.violations.is_empty());
}

/// A bit of a synced record flips in front of the zeros of a write that was torn: the node knows that it has lost what it
/// had said, and stays out.
#[test]
fn damage_in_front_of_a_torn_tail_is_no_torn_tail() {
    let mut run = run_of::<MultiPaxos>("damage-before-zeros");
    run.for_us(7 * SECOND_US);
    assert!(run.cluster.nodes().iter().flatten().any(MultiPaxos::is_out));
    assert!(run.seen.violations.is_empty(), "{:?}", run.seen.violations);
}

/// A leader that answers reads without asking whether it still leads is seen to do so.
#[test]
fn a_stale_read_is_seen_by_the_monitor() {
    let mut run = run_of::<MultiPaxos>("stale-read");
    run.for_us(5 * SECOND_US);
    let is_stale = |violation: &Violation| matches!(violation, Violation::StaleRead { .. });
    assert!(run.seen.violations.iter().any(is_stale), "{:?}", run.seen.violations);
    let mut setup = ClusterSetup::clone(run.cluster.setup());
    setup.options.break_rules = BreakRules::default();
    let mut run: Run<MultiPaxos> = Run::new(setup, 7);
    run.for_us(5 * SECOND_US);
    assert!(run.seen.violations.is_empty(), "{:?}", run.seen.violations);
}

/// An acceptor takes no slot that lies more than 65,536 beyond its last one. Where it is needed for a quorum, it catches up first.
#[test]
fn an_acceptor_that_is_very_far_behind_comes_to_count_again() {
    let workload = Some(Workload { think_us_mean: 100, ..Workload::default() });
    let setup = ClusterSetup { nodes: 3, clients: 16, workload, ..ClusterSetup::default() };
    let mut run: Run<MultiPaxos> = Run::new(setup, 1);
    let crash = |node| Intervention::Crash { node, unsynced: Unsynced::Lost, unsent: 0 };
    let applied = |run: &Run<MultiPaxos>| run.cluster.nodes().iter().flatten().map(MultiPaxos::applied).max();
    run.for_us(SECOND_US / 10);
    run.act(crash(NodeId(2)));
    run.until("the others are far ahead", 1_000 * SECOND_US, |run| applied(run) > Some(66_000));
    run.act(crash(NodeId(u16::from(leads(&run, 0)))));
    run.act(Intervention::Restart { node: NodeId(2) });
    run.until("more is chosen", 2 * SECOND_US, |run| applied(run) > Some(66_100));
    assert!(run.seen.violations.is_empty(), "{:?}", run.seen.violations);
}

/// Slow disks and a duel, with these rules broken and no crash.
fn duel(protocol: &str, rules: &[&str], seed: u64) -> Box<dyn Workbench> {
    let mut file: Value = include_str!("field/overtaken-replies.json").parse().unwrap();
    file["protocol"] = protocol.into();
    file["seed"] = seed.into();
    let options = &mut file["setup"]["options"];
    options["break_rules"] = rules.iter().map(|rule| (*rule, true)).collect();
    if protocol == "multi-paxos" {
        options["election_timeout_us_min"] = 60_000.into();
        options["election_timeout_us_max"] = 80_000.into();
        options["heartbeat_interval_us"] = 40_000.into();
    }
    let opened = lamplight_scene::registry::open_among(lamplight_paxos::PROTOCOLS, &file.to_string(), None);
    opened.unwrap_or_else(|_| panic!("it cannot be opened"))
}

fn sentences(run: &mut dyn Workbench) -> Vec<String> {
    let end = run.seek(800);
    run.sentences(0, end, Lang::En).into_iter().map(|sentence| sentence.text).collect()
}

/// A reply that skips fsync overtakes those that wait for it. The acceptor decided on those first, so it keeps its promises.
#[test]
fn an_overtaken_reply_breaks_no_promise() {
    for protocol in ["paxos", "multi-paxos"] {
        for rule in ["promise_before_durable", "accept_before_durable"] {
            let breaks_promise = |rules: &[&str], seed| {
                sentences(duel(protocol, rules, seed).as_mut())
                    .iter()
                    .any(|text| text.contains("Promises kept"))
            };
            for seed in 0..20 {
                assert!(!breaks_promise(&[rule], seed), "{protocol}, {rule}, seed {seed}");
            }
            assert!(
                (0..20).any(|seed| breaks_promise(&[rule, "accept_below_promise"], seed)),
                "{protocol}, {rule}"
            );
        }
    }
}

#[test]
fn a_reply_after_fsync_is_not_told_as_a_second_decision() {
    for protocol in ["paxos", "multi-paxos"] {
        let told = sentences(duel(protocol, &[], 0).as_mut());
        for reply in ["Promise", "Accepted"] {
            let released = format!("fsync finishes, so it now replies {reply}");
            assert!(told.iter().any(|text| text.contains(&released)), "{protocol}: {told:#?}");
        }
    }
}

#[test]
fn a_reply_to_the_nodes_own_proposer_is_not_told_as_a_message() {
    for (protocol, local) in [("paxos", "promise for its own ballot"), ("multi-paxos", "its own vote")] {
        let told: Vec<_> = (0..5).flat_map(|seed| sentences(duel(protocol, &[], seed).as_mut())).collect();
        assert!(told.iter().any(|text| text.contains(local)), "{protocol}");
        for text in told.iter().filter(|text| text.contains("now replies Promise")) {
            let (acceptor, _) = text.split_once('\'').unwrap();
            assert!(!text.ends_with(&format!(".{acceptor}.")), "{protocol}: {text}");
        }
    }
}
