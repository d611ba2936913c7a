//! Liveness as a property of one run, with the deadlines of `lamplight check`.
//!
//! A run violates it if its faults are repaired or tolerated, and it then stays stuck without further interventions for as
//! long as the protocol may take. So a link shows a liveness violation by itself.

mod repairs;

pub use self::repairs::repairs;
use super::expectations::Expectations;
use super::fault_watch::FaultWatch;
use super::run::Plan;
use super::{Checkable, FaultModel};
use crate::evidence;
use crate::protocol::{ClientId, Disposition, Input, NodeId, Standing};
use crate::sim::step::{Event, InputKind};
use crate::sim::{Address, Cluster, ClusterSetup, Happening, Intervention, Problem, Scratch, Step, Workload};

/// How many commands each client must complete.
const COMMANDS: u64 = 3;
/// The deadline in steps, in case virtual time passes slowly. Convergence may take twice as many.
const STEPS_MAX: u32 = 400_000;

/// A liveness property.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Liveness {
    AfterRepair,
    UnderFailures,
    NonBlocking,
    Convergence,
}

/// The period since the last intervention.
#[derive(Default)]
struct Quiet {
    since_us: u64,
    since_step: u32,
    served: Vec<u64>,
    /// The property that applied when half of the deadline had passed.
    watched: Option<Liveness>,
    /// Whether the period has had its verdict.
    is_decided: bool,
}

/// Follows a run, and decides which liveness property applies and whether its deadline was missed.
pub struct LivenessWatch {
    faults: FaultWatch,
    remaining_faults: FaultModel,
    expected: Expectations,
    patience_us: u64,
    /// How often each client was served.
    served: Vec<u64>,
    /// For each node, the incarnation in which it last received its remedy.
    remedied: Vec<Option<u32>>,
    /// For each node, whether it needed a remedy after its last step.
    needed_remedy: Vec<bool>,
    quiet: Quiet,
}

/// Whether the cluster has no next step.
pub fn is_idle<P: Checkable>(cluster: &Cluster<P>) -> bool {
    cluster.clone().step(&mut Scratch::default(), &mut ()) == Err(Problem::AtRest)
}

/// What an operator does about a node that keeps out of the cluster.
pub fn remedy<P: Checkable>(cluster: &Cluster<P>, node: NodeId) -> Option<P::Operation> {
    cluster.node(node).filter(|process| process.lane().standing == Standing::Out)?.remedy()
}

impl LivenessWatch {
    pub fn new<P: Checkable>(setup: &ClusterSetup<P>) -> LivenessWatch {
        let (mut settled, mut remaining_faults, plan) =
            (setup.clone(), P::fault_model(setup), Plan::of::<P>());
        let expected = Expectations::settle(&mut settled, &mut remaining_faults, plan.progress);
        LivenessWatch {
            faults: FaultWatch::new(setup),
            remaining_faults,
            expected,
            patience_us: plan.patience_us.max(P::patience_us(&settled)).max(expected.patience_us),
            served: vec![0; setup.clients.into()],
            remedied: vec![None; setup.nodes.into()],
            needed_remedy: vec![false; setup.nodes.into()],
            quiet: Quiet::default(),
        }
    }

    /// The faults so far.
    pub fn faults(&self) -> &FaultWatch {
        &self.faults
    }

    /// The faults that the protocol must survive on top of those in the setup's script.
    pub fn remaining_faults(&self) -> &FaultModel {
        &self.remaining_faults
    }

    /// Call this at every step, from a watcher that wants details.
    pub fn step<P: Checkable>(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) {
        self.faults.step(cluster, step);
        match (step.happening, step.party) {
            (Happening::Answered { answer, .. }, Some(Address::Client(client)))
                if P::disposition(answer) == Disposition::Done =>
            {
                if let Some(served) = self.served.get_mut(client.index()) {
                    *served += u64::from(P::serves(answer));
                }
            }
            (
                Happening::Input { input: Some(Input::Operation(operation)), .. },
                Some(Address::Node(node)),
            ) => {
                // A node that no longer offers a remedy has accepted this one.
                let is_remedy = self.needed_remedy.get(node.index()) == Some(&true)
                    && cluster.node(node).and_then(P::remedy).is_none_or(|remedy| remedy == *operation);
                // Any other operation, such as `leave`, may take the node out again on purpose.
                if let Some(remedied) = self.remedied.get_mut(node.index()) {
                    *remedied = cluster.host(node).map(|host| host.life).filter(|_| is_remedy);
                }
            }
            _ => {}
        }
        if let Some(Address::Node(node)) = step.party
            && let Some(needed) = self.needed_remedy.get_mut(node.index())
        {
            *needed = remedy(cluster, node).is_some();
        }
        let lasts_until_us = match step.happening {
            Happening::Intervention { act: Intervention::Disk { .. }, .. } => {
                // A sync that began on a slow disk keeps its duration.
                let syncs = cluster.queue().iter().filter(|entry| matches!(entry.event, Event::Sync { .. }));
                syncs.map(|entry| entry.due_us).max()
            }
            Happening::Intervention { act: Intervention::Delay { event, .. }, .. } => {
                let delayed = cluster.queue().get(*event);
                delayed.filter(|entry| !matches!(entry.event, Event::Message(_))).map(|entry| entry.due_us)
            }
            Happening::Intervention { .. } | Happening::Input { kind: InputKind::Operation, .. } => None,
            _ if step.chosen => None,
            _ => return,
        };
        self.quiet = Quiet {
            since_us: self.quiet.since_us.max(step.time_us).max(lasts_until_us.unwrap_or(0)),
            since_step: step.index,
            served: self.served.clone(),
            ..Quiet::default()
        };
    }

    /// Whether an operator has yet to ask this node to rejoin.
    pub fn awaits_remedy<P: Checkable>(&self, cluster: &Cluster<P>, node: NodeId) -> bool {
        let life = cluster.host(node).map(|host| host.life);
        self.remedied.get(node.index()) != Some(&life) && remedy(cluster, node).is_some()
    }

    /// The liveness property that applies to the cluster as it is now.
    pub fn owed<P: Checkable>(&self, cluster: &Cluster<P>) -> Option<Liveness> {
        let is_excused = !self.expected.progress
            || self.faults.lost_too_many_disks()
            || self.faults.excuse().is_some()
            || cluster.now_us() < self.expected.script_ends_us
            || (0..cluster.setup().nodes).any(|node| self.awaits_remedy(cluster, NodeId(node)));
        if is_excused {
            return None;
        }
        let repairs = repairs(cluster);
        match cluster.workload() {
            Some(load) if load.commands_per_client > 0 || load.begins_at_us > self.quiet.since_us => None,
            Some(_) if P::is_crippled(cluster) => None,
            Some(_) if repairs.is_empty() => Some(Liveness::AfterRepair),
            Some(_) => repairs::is_tolerated(cluster, &repairs).then_some(Liveness::UnderFailures),
            // A cluster that has served no client may have nothing to agree on.
            None if repairs.is_empty() => {
                self.served.iter().any(|count| *count > 0).then_some(Liveness::Convergence)
            }
            None => {
                let only_crashes = repairs.iter().all(|act| matches!(act, Intervention::Restart { .. }));
                (P::NON_BLOCKING && only_crashes).then_some(Liveness::NonBlocking)
            }
        }
    }

    /// The first client that has not completed enough commands since the last intervention, and how many it has.
    fn unserved(&self, may_pass_over: bool) -> Option<(ClientId, u64)> {
        let counts = self.served.iter().enumerate();
        let counts = counts.map(|(at, count)| count - self.quiet.served.get(at).copied().unwrap_or(0));
        if may_pass_over && counts.clone().sum::<u64>() >= COMMANDS * self.served.len() as u64 {
            return None;
        }
        (0..).map(ClientId).zip(counts).find(|(_, count)| *count < COMMANDS)
    }

    /// What is still missing for the property to hold.
    pub fn missing<P: Checkable>(&self, cluster: &Cluster<P>, property: Liveness) -> Option<String> {
        match property {
            Liveness::AfterRepair | Liveness::UnderFailures => {
                let (client, count) = self.unserved(P::may_pass_over(cluster.setup()))?;
                Some(evidence!(
                    "{client} completed {count} of {COMMANDS} commands",
                    "{client} 完成了 {COMMANDS} 条命令中的 {count} 条"
                ))
            }
            Liveness::NonBlocking => P::unfinished(cluster),
            Liveness::Convergence => {
                match cluster.clients().iter().find(|client| client.outstanding.is_some()) {
                    Some(client) if !P::is_crippled(cluster) => {
                        Some(evidence!("{} is still waiting for a response", "{} 仍在等待响应", client.id))
                    }
                    _ => P::unsettled(cluster)
                        .or_else(|| P::differing(cluster).filter(|_| self.expected.agreement)),
                }
            }
        }
    }

    /// Whether `1 / divisor` of the deadline has passed.
    pub fn is_overdue<P: Checkable>(&self, cluster: &Cluster<P>, property: Liveness, divisor: u32) -> bool {
        let steps_max = if property == Liveness::Convergence { 2 * STEPS_MAX } else { STEPS_MAX };
        let elapsed_us = cluster.now_us().saturating_sub(self.quiet.since_us);
        // Clients that pause for longer than usual between commands get that time on top of either deadline.
        let think_us = cluster.workload().map_or(0, |load| load.think_us_mean);
        let pauses_us = 2 * COMMANDS * think_us.saturating_sub(Workload::default().think_us_mean);
        elapsed_us.checked_sub(pauses_us).is_some_and(|elapsed_us| {
            elapsed_us > self.patience_us / u64::from(divisor)
                || cluster.steps() - self.quiet.since_step > steps_max / divisor
        })
    }

    /// The deadline that the last step missed, with the evidence. Call this after every step.
    ///
    /// A cluster that is busy at the deadline is not stuck, so the property must have failed to hold at every step in
    /// the second half of the period.
    pub fn missed_deadline<P: Checkable>(&mut self, cluster: &Cluster<P>) -> Option<(Liveness, String)> {
        if self.quiet.is_decided || !self.is_overdue(cluster, Liveness::AfterRepair, 2) {
            return None;
        }
        self.quiet.is_decided = true;
        let property = self.quiet.watched.or_else(|| self.owed(cluster))?;
        let why = self.missing(cluster, property)?;
        if !self.is_overdue(cluster, property, 1) {
            (self.quiet.watched, self.quiet.is_decided) = (Some(property), false);
            return None;
        }
        (self.owed(cluster) == Some(property)).then_some((property, why))
    }

    /// The property that can never hold, because the cluster has no next step, with the evidence.
    pub fn stuck<P: Checkable>(&self, cluster: &Cluster<P>) -> Option<(Liveness, String)> {
        let property = self.owed(cluster)?;
        let why = self.missing(cluster, property)?;
        is_idle(cluster).then_some((property, why))
    }
}
