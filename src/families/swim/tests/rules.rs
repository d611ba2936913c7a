//! Edge cases that random faults reach only by chance, and invalid input.

use lamplight_check::{Checkable, Judgement, history};
use lamplight_protocol::{ClientId, EffectBody, NodeId, NodeSet, Participant, RequestId};
use lamplight_scene::registry::open_among;
use lamplight_scene::{Lang, Portray};
use lamplight_sim::{Cluster, ClusterSetup, Intervention, Scratch, Step, Watcher};
use lamplight_swim::protocol::{Answer, Command, Kind, Operation, State};
use lamplight_swim::{PROTOCOLS, Swim};
use serde_json::json;

use crate::runs::{Run, crash};

const N1: NodeId = NodeId(0);

fn operate(run: &mut Run, operation: Operation) {
    run.act(Intervention::Operation { node: N1, operation });
}

#[test]
fn every_detector_detects_crashes_and_readmits_restarted_nodes() {
    for (detector, nodes) in [("heartbeat", 8), ("phi", 8), ("swim", 2), ("lifeguard", 3), ("lifeguard", 100)]
    {
        let mut run = Run::of(&json!({ "nodes": nodes, "options": { "detector": detector } }), 1);
        run.until_us(500_000);
        run.act(crash(0));
        run.until(&|cluster| cluster.monitor().quality.detection_us.is_some());
        assert!((1..nodes).all(|node| run.node(node).view()[0].state == State::Dead), "{detector}");
        run.act(Intervention::Restart { node: N1 });
        run.until(&|cluster| {
            cluster.nodes().iter().flatten().all(|node| node.view()[0].state == State::Alive)
        });
    }
}

#[test]
fn a_node_that_left_stays_out_after_a_restart_and_overtakes_its_incarnation_after_losing_its_disk() {
    let mut run = Run::of(&json!({}), 1);
    run.until_us(200_000);
    for operation in [Operation::Leave, Operation::Join, Operation::Leave] {
        operate(&mut run, operation);
    }
    run.until(&|cluster| cluster.nodes().iter().flatten().all(|node| node.view()[0].state == State::Left));
    run.act(crash(0));
    run.act(Intervention::Restart { node: N1 });
    run.until_us(3_000_000);
    assert!(!run.node(0).is_active() && run.cluster.monitor().is_converged());

    run.act(Intervention::LoseDisk { node: N1 });
    run.act(Intervention::Restart { node: N1 });
    run.until(&|cluster| cluster.node(N1).unwrap().is_active() && cluster.monitor().is_converged());
    assert_eq!(run.node(1).view()[0].incarnation, 2);
}

#[test]
fn a_slow_node_survives_full_queues_and_recovers_after_its_stalls() {
    let mut run = Run::of(&json!({ "options": { "detector": "heartbeat" } }), 1);
    run.until_us(200_000);
    operate(&mut run, Operation::Slow { ms: 10_000, stalls: 2 });
    let recovered_us = run.until(&|cluster| cluster.node(N1).unwrap().slow_ms() == 0);
    assert_eq!(recovered_us / 1_000_000, 20);
    run.until(&|cluster| cluster.monitor().is_converged());
}

#[test]
fn phi_recovers_after_a_burst_of_heartbeats_has_filled_its_window() {
    let options = json!({ "detector": "phi", "phi_window": 10, "phi_pause_us": 0 });
    let mut run = Run::of(&json!({ "options": options }), 1);
    run.until_us(1_000_000);
    operate(&mut run, Operation::Slow { ms: 2_000, stalls: 1 });
    let settled = run.until_us(6_000_000).false_positives;
    assert_eq!(run.until_us(9_000_000).false_positives, settled);
}

/// The most updates that were piggybacked on one message.
struct Fullest(usize);

impl Watcher<Swim> for Fullest {
    fn step(&mut self, _: &Cluster<Swim>, step: &Step<'_, Swim>) {
        for effect in step.effects {
            if let EffectBody::Send { message, .. } = &effect.body
                && !matches!(message.kind, Kind::PushPull | Kind::PushPullResponse)
            {
                self.0 = self.0.max(message.updates.len());
            }
        }
    }
}

#[test]
fn the_update_for_an_accused_receiver_counts_toward_the_piggyback_limit() {
    let mut run = Run::of(&json!({ "nodes": 32, "options": { "detector": "lifeguard" } }), 1);
    run.act(Intervention::Partition { groups: vec![(0..16).map(NodeId).collect()] });
    let (mut fullest, mut scratch) = (Fullest(0), Scratch::default());
    while run.cluster.now_us() < 2_000_000 {
        run.cluster.step(&mut scratch, &mut fullest).unwrap();
    }
    assert_eq!(fullest.0, 8);
}

#[test]
fn the_caption_shows_a_new_incarnation_only_once_it_is_announced() {
    let mut run = Run::of(&json!({}), 1);
    let caption = |run: &Run| run.node(0).portrait(N1, &run.cluster.setup().options, Lang::En).figure;
    run.until_us(200_000);
    operate(&mut run, Operation::Leave);
    operate(&mut run, Operation::Join);
    assert_eq!(run.node(0).own().unwrap().incarnation, 1);
    assert_eq!(caption(&run), "inc. 0");
    run.until(&|cluster| cluster.node(N1).unwrap().view()[0].incarnation == 1);
    assert_eq!(caption(&run), "inc. 1");
}

#[test]
fn a_list_without_its_own_node_violates_self_inclusion() {
    let judge = |members| {
        let operation = history::Operation {
            client: ClientId(0),
            request: RequestId(1),
            command: Command::Members,
            asked: 0,
            reached: Vec::new(),
            answered: Some((1, Answer::Members(N1, members))),
        };
        Swim::judge(&ClusterSetup::default(), &[operation])
    };
    assert!(matches!(judge(NodeSet::of(N1)), Judgement::Kept));
    assert!(matches!(judge(NodeSet::of(NodeId(1))), Judgement::Broken(_)));
}

#[test]
fn invalid_options_are_refused_with_field_and_reason() {
    for (setup, expected) in [
        (json!({ "nodes": 1 }), "nodes: must be at least 2"),
        (json!({ "nodes": 33, "options": { "detector": "phi" } }), "nodes: must be at most 32"),
        (
            json!({ "options": { "ack_timeout_us": 100_000 } }),
            "options.ack_timeout_us: must be less than period_us",
        ),
        (
            json!({ "options": { "detector": "heartbeat", "timeout_us": 100_000 } }),
            "options.timeout_us: must be greater",
        ),
        (json!({ "options": { "phi_window": 1 } }), "options.phi_window: 1 is not between 2 and 1000"),
    ] {
        let file = json!({ "format": 1, "protocol": "swim", "setup": setup }).to_string();
        let cause = open_among(PROTOCOLS, &file, None).err().unwrap().cause.to_string();
        assert!(cause.starts_with(expected), "{cause}");
    }
}

#[test]
fn operations_round_trip_as_text() {
    for text in ["leave", "join", "slow 0", "slow 65535", "slow 300 2"] {
        assert_eq!(Swim::operation_text(&Swim::parse_operation(text, Lang::En).unwrap()), text);
    }
    for text in ["", "slow", "slow -1", "slow 65536", "slow 1 2 3", "leave now"] {
        assert!(Swim::parse_operation(text, Lang::Zh).is_err(), "{text}");
    }
}

#[test]
fn every_rule_is_described_in_both_languages() {
    for rule in Swim::RULES {
        assert_eq!(Swim::rule_text(rule.name, Lang::En), Some(rule.meaning.trim()));
        assert_ne!(Swim::rule_text(rule.name, Lang::Zh), Swim::rule_text(rule.name, Lang::En));
    }
}
