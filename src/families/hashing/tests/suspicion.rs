//! The step checker blames a wrong suspicion on the failure detector, and not on the disk.

use lamplight_check::judge::DiskReader;
use lamplight_check::rule::RuleViolation;
use lamplight_check::step_checker::Checkers;
use lamplight_hashing::protocol::store::{Message, Record, Server};
use lamplight_protocol::{Input, NodeId};
use lamplight_sim::{
    Cluster, ClusterSetup, Happening, Intervention, Scratch, Scripted, Step, Unsynced, Watcher,
};

const CRASHED: NodeId = NodeId(2);

/// Once a node suspects the crashed node, tells the checkers that its gossip responses come from that node.
struct WrongSender {
    checkers: DiskReader<Checkers<Server>, Record>,
    found: Option<RuleViolation>,
}

impl Watcher<Server> for WrongSender {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, cluster: &Cluster<Server>, step: &Step<'_, Server>) {
        let mut happening = step.happening.clone();
        let node = step.party.and_then(|party| cluster.node(party.node()?));
        if node.is_some_and(|node| node.suspects(&cluster.setup().options).contains(&CRASHED))
            && let Happening::Input { input: Some(Input::Message { from, message }), .. } = &mut happening
            && matches!(message, Message::Gossip { asks: false, .. })
        {
            *from = CRASHED;
        }
        self.found = self.checkers.violation(cluster, &Step { happening: &happening, ..*step });
    }
}

#[test]
fn a_wrong_suspicion_violates_the_membership_rule() {
    let act = Intervention::Crash { node: CRASHED, unsynced: Unsynced::Lost, unsent: 0 };
    let script = vec![Scripted { at_us: 100_000, from_leader: false, act }];
    let setup = ClusterSetup::<Server> { script, ..ClusterSetup::default() };
    let (mut cluster, mut scratch) = (Cluster::new(setup.into(), 1), Scratch::default());
    let mut watcher = WrongSender { checkers: DiskReader::new(&cluster), found: None };
    while watcher.found.is_none() && cluster.steps() < 4_000 {
        cluster.step(&mut scratch, &mut watcher).unwrap();
    }
    let found = watcher.found.unwrap();
    assert!(found.evidence.contains("suspects n3, contrary to its messages"), "{found:?}");
    assert_eq!(found.rule.name, "consistent-hashing/membership");
}
