//! `swim/fresh-sequences` reports a reused sequence number, within one process and across a restart.

use lamplight_check::Checkable;
use lamplight_check::step_checker::StepChecker;
use lamplight_protocol::{EffectBody, NodeId};
use lamplight_sim::{Address, Cluster, ClusterSetup, Doer, Intervention, Scratch, Step, Unsynced, Watcher};
use lamplight_swim::Swim;
use lamplight_swim::protocol::{Kind, Message};

const NODE: NodeId = NodeId(0);

/// Shows the checker one of n1's pings with the number of an earlier one.
struct Reuse {
    checker: Box<dyn StepChecker<Swim>>,
    /// The positions of the two pings, counted from 0 across restarts.
    earlier: usize,
    later: usize,
    sequences: Vec<u32>,
    violated: Vec<&'static str>,
}

impl Watcher<Swim> for Reuse {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, cluster: &Cluster<Swim>, step: &Step<'_, Swim>) {
        let mut effects = step.effects.to_vec();
        for effect in effects.iter_mut().filter(|_| step.party == Some(Address::Node(NODE))) {
            if let EffectBody::Send { message: Message { kind: Kind::Ping(sequence), .. }, .. } =
                &mut effect.body
            {
                self.sequences.push(*sequence);
                if self.sequences.len() == self.later + 1 {
                    *sequence = self.sequences[self.earlier];
                }
            }
        }
        let found = self.checker.violation(cluster, &Step { effects: &effects, ..*step });
        self.violated.extend(found.map(|found| found.rule.name));
    }
}

/// The rules that the reuse violates, if n1 restarts after `restart_after` pings.
fn violated_rules(nodes: u16, restart_after: usize, earlier: usize, later: usize) -> Vec<&'static str> {
    let setup = ClusterSetup::<Swim> { nodes, ..ClusterSetup::default() };
    let mut checkers = Swim::step_checkers(&setup).into_iter();
    let checker = checkers.find(|checker| checker.rule().name == "swim/justified-list").unwrap();
    let mut watcher = Reuse { checker, earlier, later, sequences: Vec::new(), violated: Vec::new() };
    let (mut cluster, mut scratch) = (Cluster::new(setup.into(), 1), Scratch::default());
    let mut restart = vec![
        Intervention::Crash { node: NODE, unsynced: Unsynced::Lost, unsent: 0 },
        Intervention::Restart { node: NODE },
    ];
    while watcher.sequences.len() <= later {
        if watcher.sequences.len() == restart_after {
            for act in restart.drain(..) {
                cluster.intervene(&act, Doer::Script, &mut scratch, &mut watcher).unwrap();
            }
        }
        cluster.step(&mut scratch, &mut watcher).unwrap();
    }
    watcher.violated
}

const REPORTED: [&str; 1] = ["swim/fresh-sequences"];

/// With two nodes, every ping has the same target, so only the restart makes the reuse wrong.
#[test]
fn a_recent_number_is_not_reused_after_a_restart() {
    for (earlier, later) in [(39, 40), (35, 40), (39, 45), (8, 40)] {
        assert_eq!(violated_rules(2, 40, earlier, later), REPORTED, "pings {earlier} and {later}");
    }
}

#[test]
fn the_first_number_is_not_reused_after_a_restart() {
    assert_eq!(violated_rules(2, 40, 0, 40), REPORTED);
}

/// The first round probes four different members.
#[test]
fn a_recent_number_is_not_reused_for_another_target() {
    assert_eq!(violated_rules(5, 40, 0, 3), REPORTED);
}

#[test]
fn a_retry_may_keep_its_number() {
    assert_eq!(violated_rules(2, 40, 4, 5), [""; 0]);
}
