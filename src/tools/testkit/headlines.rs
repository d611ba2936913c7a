//! A headline is a fact, and true: each is compared with another reading of the same run, which goes by what nodes have
//! said to each other and by what their machines do. All built-in scenarios, and runs with faults from seeds.

use std::sync::Arc;

use lamplight_check::faults::FaultModel;
use lamplight_protocol::{EffectBody, Monitor, NodeId, Participant};
use lamplight_scene::Portray;
use lamplight_sim::random::Stream;
use lamplight_sim::{Address, Cluster, ClusterSetup, Recording, Step, Watcher};

/// How many steps of each run are looked at.
const STEPS: u32 = 1_500;
/// How many runs with faults there are of each protocol.
const FAULTY_RUNS: u64 = 24;

/// What was heard of a run, and whether a headline agrees with it.
pub trait Reading<P: Portray>: Default {
    /// The keys of the facts that the inspector shows under the same key, with the same text.
    const SHOWN_FACTS: &'static [&'static str] = &[];

    /// Looks at the nodes after each step.
    fn see(_heard: &mut Self, _cluster: &Cluster<P>) {}

    /// What is false in a violation.
    fn violation_fault(
        _violation: &<P::Monitor as Monitor<P>>::Violation,
        _cluster: &Cluster<P>,
        _heard: &Self,
    ) -> Option<&'static str> {
        None
    }

    /// A node says something.
    fn hear(heard: &mut Self, from: NodeId, to: NodeId, message: &P::Message);

    /// What is false in a headline.
    fn fault(headline: &P::Headline, cluster: &Cluster<P>, heard: &Self) -> Option<&'static str>;
}

/// Checks the headline after every step.
pub struct Reader<H> {
    /// What the messages so far show.
    pub heard: H,
    /// The false headlines so far.
    pub false_ones: Vec<String>,
}

impl<P: Portray, H: Reading<P>> Watcher<P> for Reader<H> {
    fn step(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) {
        if let Some(Address::Node(node)) = step.party {
            for effect in step.effects {
                if let EffectBody::Send { to, message } = &effect.body {
                    H::hear(&mut self.heard, node, *to, message);
                }
            }
        }
        H::see(&mut self.heard, cluster);
        if let Some(violation) = step.violation
            && let Some(fault) = H::violation_fault(violation, cluster, &self.heard)
        {
            self.false_ones.push(format!("step {}: {violation:?}: {fault}", step.index + 1));
        }
        let headline = P::headline(cluster);
        if let Some(fault) = H::fault(&headline, cluster, &self.heard) {
            self.false_ones.push(format!("step {}: {headline:?}: {fault}", step.index + 1));
        }
    }
}

/// All that is false in a run.
fn read<P: Portray, H: Reading<P>>(setup: ClusterSetup<P>, seed: u64) -> Vec<String> {
    let mut recording = Recording::new(Arc::new(setup), seed);
    let _ = recording.record_until(u64::MAX, STEPS);
    let mut reader = Reader { heard: H::default(), false_ones: Vec::new() };
    recording.run_on(&mut recording.at(0), recording.steps(), &mut reader);
    reader.false_ones
}

/// Checks every built-in scenario, and some runs with random faults.
pub fn every_headline_is_true<P: Portray, H: Reading<P>>() {
    let mut wrong = Vec::new();
    for preset in P::presets() {
        let found = read::<P, H>((preset.setup)(), preset.seed);
        wrong.extend(found.into_iter().take(3).map(|fault| format!("{}: {fault}", preset.name)));
    }
    let presets = P::presets();
    for seed in 0..FAULTY_RUNS {
        let preset = &presets[seed as usize % presets.len()];
        let mut setup = (preset.setup)();
        let mut stream = Stream::new(seed, 1);
        setup.chaos = Some(FaultModel::asynchronous(setup.nodes).draw_chaos(setup.nodes, &mut stream));
        let found = read::<P, H>(setup, seed);
        wrong.extend(
            found
                .into_iter()
                .take(3)
                .map(|fault| format!("{} with faults, seed {seed}: {fault}", preset.name)),
        );
    }
    assert!(wrong.is_empty(), "{} are false:\n{}", wrong.len(), wrong.join("\n"));
}

/// Whether the node is paused.
pub fn is_paused<P: Participant>(cluster: &Cluster<P>, node: NodeId) -> bool {
    cluster.host(node).unwrap().paused
}

/// The nodes that are up and not paused.
pub fn running<P: Participant>(cluster: &Cluster<P>) -> impl Iterator<Item = (NodeId, &P)> {
    let all = (0..).map(NodeId).zip(cluster.nodes());
    all.filter_map(|(id, node)| Some((id, node.as_ref()?))).filter(|(id, _)| !is_paused(cluster, *id))
}

/// What is wrong, if this does not hold.
pub fn unless(holds: bool, wrong: &'static str) -> Option<&'static str> {
    (!holds).then_some(wrong)
}
