//! Sequences of faults that turn a wrong step into harm that a client sees.
//!
//! Random faults reach most bugs, but rarely follow one with the fault and the request that expose it. Each tactic here
//! waits for the cluster's own moves. It reads no message, so it works for any participant, including a learner's program.

mod tactics;

use std::collections::VecDeque;

pub use self::tactics::Tactic;
use crate::faults::{FaultModel, draw_steps, pick};
use crate::protocol::{Commands, Disposition, EffectBody, Input, NodeId, Standing, Watched};
use crate::sim::random::Stream;
use crate::sim::{Address, Cluster, Happening, InterventionOf, Step};

/// How long a stage waits for the cluster, in steps.
const PATIENCE_STEPS: u32 = 600;

/// What a stage waits for.
#[derive(Clone, Copy)]
enum Trigger {
    /// Only its deadline.
    Deadline,
    /// Final responses to clients.
    Responses(u32),
    /// A node becomes a leader.
    NewLeader,
    /// Work that no request started: a compaction of the node's log, or a write at a timer.
    BackgroundWork(NodeId),
}

/// A part of a tactic: it waits for its trigger, for at most `steps_max` steps, and then intervenes.
struct Stage<P: Watched> {
    trigger: Trigger,
    steps_max: u32,
    interventions: Vec<InterventionOf<P>>,
}

/// Applies one tactic after another. It assumes that nothing else repairs faults meanwhile.
pub struct Adversary<P: Watched> {
    model: FaultModel,
    tactics: Vec<Tactic>,
    stream: Stream,
    stages: VecDeque<Stage<P>>,
    /// For each node, the term in which it led after its last step.
    led: Vec<Option<u64>>,
    /// How many more interventions it may plan. This keeps a failure's link short.
    budget: usize,
}

impl<P: Watched + Commands> Adversary<P> {
    /// Draws some of the tactics that stay within `model`. Returns `None` if none does.
    pub fn draw(model: &FaultModel, nodes: u16, budget: usize, mut stream: Stream) -> Option<Self> {
        let allowed: Vec<_> = Tactic::ALL.into_iter().filter(|tactic| tactic.fits(model)).collect();
        let mut tactics: Vec<_> = allowed.iter().copied().filter(|_| stream.chance(300_000)).collect();
        tactics.push(pick(&allowed, &mut stream)?);
        let mut adversary = Adversary {
            model: model.clone(),
            tactics,
            stream,
            stages: VecDeque::new(),
            led: vec![None; nodes.into()],
            budget,
        };
        adversary.wait(Trigger::Deadline, nodes.into(), Vec::new());
        Some(adversary)
    }

    /// Call this at every step, from a watcher that wants details.
    pub fn observe(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) {
        let node = step.party.and_then(Address::node);
        let is_elected = node.is_some_and(|node| {
            let lane = cluster.node(node).map(P::lane).filter(|lane| lane.standing == Standing::Leader);
            let term = lane.map(|lane| lane.era);
            self.led.get_mut(node.index()).is_some_and(|led| std::mem::replace(led, term) < term)
        });
        let Some(stage) = self.stages.front_mut() else { return };
        let is_triggered = match (&mut stage.trigger, step.happening) {
            (Trigger::Responses(left), Happening::Answered { answer, .. }) => {
                let is_final = P::disposition(answer) == Disposition::Done
                    && P::timeout_answer().as_ref() != Some(answer);
                *left = left.saturating_sub(is_final.into());
                *left == 0
            }
            (Trigger::NewLeader, _) => is_elected,
            (Trigger::BackgroundWork(worker), _) => node == Some(*worker) && is_background_work(step),
            _ => false,
        };
        stage.steps_max = if is_triggered { 0 } else { stage.steps_max.saturating_sub(1) };
    }

    /// Begins a tactic if none is in progress and the cluster is ready for one.
    pub fn begin(&mut self, cluster: &Cluster<P>) -> Option<Tactic> {
        if !self.stages.is_empty() || self.budget == 0 {
            return None;
        }
        let tactic = pick(&self.tactics, &mut self.stream)?;
        let has_begun = self.plan(tactic, cluster).is_some();
        if !has_begun {
            self.wait_a_while(4, Vec::new());
        }
        has_begun.then_some(tactic)
    }

    /// The interventions to apply now, in order. The caller ignores those that are no longer possible.
    pub fn due(&mut self) -> Vec<InterventionOf<P>> {
        let count = self.stages.iter().take_while(|stage| stage.steps_max == 0).count();
        self.stages.drain(..count).flat_map(|stage| stage.interventions).collect()
    }

    /// The rest of the tactic in progress, which releases what it holds back.
    pub fn finish(self) -> Vec<InterventionOf<P>> {
        self.stages.into_iter().flat_map(|stage| stage.interventions).collect()
    }

    fn wait(&mut self, trigger: Trigger, steps_max: u32, interventions: Vec<InterventionOf<P>>) {
        self.budget = self.budget.saturating_sub(interventions.len());
        self.stages.push_back(Stage { trigger, steps_max, interventions });
    }

    fn at_once(&mut self, interventions: Vec<InterventionOf<P>>) {
        self.wait(Trigger::Deadline, 0, interventions);
    }

    /// Waits for fewer than `2^bits` steps.
    fn wait_a_while(&mut self, bits: u64, interventions: Vec<InterventionOf<P>>) {
        let steps = draw_steps(bits, &mut self.stream);
        self.wait(Trigger::Deadline, steps, interventions);
    }

    /// Waits for 1 to `most` responses.
    fn wait_for_responses(&mut self, most: u64, interventions: Vec<InterventionOf<P>>) {
        let count = self.stream.between(1, most) as u32;
        self.wait(Trigger::Responses(count), PATIENCE_STEPS, interventions);
    }
}

fn is_background_work<P: Watched>(step: &Step<'_, P>) -> bool {
    let is_timer = matches!(step.happening, Happening::Input { input: Some(Input::Timer(_)), .. });
    step.effects.iter().any(|effect| match effect.body {
        EffectBody::Rewrite { .. } => true,
        EffectBody::Append { .. } => is_timer,
        _ => false,
    })
}
