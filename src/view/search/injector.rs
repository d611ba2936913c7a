//! Injects random faults as explicit interventions.
//!
//! The faults are those of the protocol's [`FaultModel`]. Unlike `lamplight check`, this uses no chaos and no random loss, so
//! the shrinker can remove each fault by itself. Each run draws its own mixture, and aims some faults at the steps in which a
//! broken rule decides something.

use crate::check::FaultModel;
use crate::check::faults::LateMessages;
use crate::draw::{below, one_in, one_of, pick, weighted};
use crate::limits::Excess;
use crate::protocol::{ClientId, NodeId, RuleSet};
use crate::sim::cluster::kind_code;
use crate::sim::random::Stream;
use crate::sim::{Address, DiskOptions, Unsynced};
use crate::subject::{Act, NodeState, Pending};
use crate::trial::Trial;

#[derive(Clone, Copy)]
enum Fault {
    Crash,
    Restart,
    Pause,
    Resume,
    Partition,
    Cut,
    Heal,
    Drop,
    Delay,
    Duplicate,
    Clock,
    SlowDisk,
    CorruptTail,
    LoseDisk,
    Operation,
    Remedy,
    Hasten,
    Network,
}

/// The mean distance between two faults.
#[derive(Clone, Copy)]
enum Pace {
    Steps(u64),
    Micros(u64),
}

/// One to turn a wrong step into a violated invariant, and one to turn that into harm.
const EXPLOITS_MAX: u8 = 2;
const SLOW_DISK: DiskOptions = DiskOptions { sync_us_min: 10_000, sync_us_max: 60_000 };

pub(crate) struct Injector<'a> {
    model: &'a FaultModel,
    stream: &'a mut Stream,
    broken: RuleSet,
    weights: [(Fault, u32); 18],
    pace: Pace,
    delay_us_max: u64,
    /// The chance of a crash after a step that writes or sends, and of a fault after a step in which a broken rule decided.
    aimed_ppm: u32,
    guided_ppm: u32,
    /// The share of commands that come from `Checkable::draw_command`.
    commands_ppm: u32,
    late: LateMessages,
    /// No intervention is added to a trace that has this many.
    acts_max: usize,
    exploits: u8,
}

impl<'a> Injector<'a> {
    /// Draws the mixture of faults for one run.
    pub(crate) fn new(model: &'a FaultModel, nodes: u16, broken: RuleSet, stream: &'a mut Stream) -> Self {
        let chaos = model.draw_chaos(nodes, stream);
        let mut sometimes =
            |is_allowed: bool, weight: u32| u32::from(is_allowed) * weight * one_of(&[0, 1, 4], stream);
        let weights = [
            (Fault::Crash, chaos.crash),
            (Fault::Restart, chaos.restart),
            (Fault::Pause, chaos.pause),
            (Fault::Resume, chaos.resume),
            (Fault::Partition, chaos.partition),
            (Fault::Cut, chaos.cut),
            (Fault::Heal, chaos.heal),
            (Fault::Drop, chaos.drop),
            (Fault::Delay, chaos.delay),
            (Fault::Duplicate, chaos.duplicate),
            (Fault::Clock, chaos.clock / 2),
            (Fault::SlowDisk, chaos.slow_disk),
            (Fault::CorruptTail, chaos.corrupt_tail),
            (Fault::LoseDisk, chaos.lose_disk),
            (Fault::Operation, sometimes(true, if model.operators_ppm > 0 { 8 } else { 3 })),
            (Fault::Remedy, 4),
            (Fault::Hasten, sometimes(model.asynchronous, 2)),
            (Fault::Network, sometimes(!model.networks.is_empty(), 1)),
        ];
        let pace = match one_in(2, stream) {
            true => Pace::Steps(one_of(&[4, 10, 25, 60], stream).into()),
            false => Pace::Micros(one_of(&[5_000, 15_000, 40_000, 100_000], stream).into()),
        };
        Injector {
            model,
            broken,
            weights,
            pace,
            delay_us_max: chaos.delay_us_max,
            aimed_ppm: model.aimed_ppm * one_of(&[0, 0, 1, 4, 16], stream) / 4,
            guided_ppm: one_of(&[0, 30_000, 300_000], stream),
            commands_ppm: one_of(&[0, 0, 0, 150_000, 500_000], stream),
            late: if one_in(2, stream) { model.late.draw(stream) } else { LateMessages::default() },
            acts_max: usize::MAX,
            exploits: 0,
            stream,
        }
    }

    /// Runs the trial until it has `steps` steps or a finding, and injects faults until it has `acts_max` interventions.
    pub(crate) async fn run(mut self, trial: &mut Trial<'_>, steps: u32, acts_max: usize) {
        self.acts_max = acts_max;
        // Without a quiet start, a few faults would all strike before the first election.
        let quiet = if one_in(2, self.stream) { 0 } else { steps.saturating_sub(trial.trace.steps) / 2 };
        let first = (trial.trace.steps + below(quiet as usize, self.stream) as u32)
            .max(trial.trace.setup.nodes.into());
        let mut due = 0;
        while trial.trace.steps < steps && trial.step() {
            trial.meter.pause().await;
            if trial.trace.steps < first || trial.trace.acts.len() >= acts_max {
                continue;
            }
            self.react(trial);
            let (now, mean) = match self.pace {
                Pace::Steps(mean) => (trial.trace.steps.into(), mean),
                Pace::Micros(mean) => (trial.sim.now_us(), mean),
            };
            if now >= due {
                due = now + self.stream.between(1, 2 * mean);
                self.inject(trial, None);
            }
            for _ in 0..self.weights.len() {
                if !trial.is_running_out() || !trial.sim.pending().is_empty() {
                    break;
                }
                self.inject(trial, None);
            }
        }
    }

    fn apply(&self, trial: &mut Trial, act: Act) -> bool {
        trial.trace.acts.len() < self.acts_max
            && Excess::of(&act, self.model, &trial.nodes(), trial.disks_lost) == Excess::NONE
            && trial.act(act)
    }

    /// Injects the faults that depend on what the last step did.
    fn react(&mut self, trial: &mut Trial) {
        let last = &trial.last;
        if let Some(client) = last.finished {
            if self.stream.chance(self.commands_ppm) {
                self.command(trial, client);
            }
        } else if last.kind == kind_code::ASK {
            if self.stream.chance(self.late.echoes_ppm / 4) {
                for event in just_sent(trial) {
                    let after_us = self.late_us(2_000_000);
                    self.apply(trial, Act::Duplicate { event: event.id, after_us });
                }
            }
        } else if let Some(node) = last.party.and_then(Address::node) {
            let is_opening = trial.seeks_harm
                && self.exploits < EXPLOITS_MAX
                && (last.violates && one_in(2, self.stream)
                    || last.rules.0 & self.broken.0 != 0 && self.stream.chance(2 * self.guided_ppm));
            if is_opening {
                self.exploit(trial, node);
            } else if last.has_last_words && self.stream.chance(self.late.last_words_ppm) {
                self.outlive_last_words(trial, node);
            } else if last.rules.0 & self.broken.0 != 0 && self.stream.chance(self.guided_ppm) {
                self.inject(trial, Some(node));
            } else if (last.writes || last.sends > 0) && self.stream.chance(self.aimed_ppm) {
                self.crash(trial, node);
            }
        }
    }

    /// A wrong step often does harm only if nodes fail before the next fsync or message repairs it, which
    /// independent faults rarely achieve.
    fn exploit(&mut self, trial: &mut Trial, violator: NodeId) {
        self.exploits += 1;
        let strikes_others = one_in(if trial.last.violates { 1 } else { 3 }, self.stream);
        for node in trial.node_ids().filter(|node| strikes_others && *node != violator) {
            if !one_in(3, self.stream)
                && self.model.chaos.restart > 0
                && self.apply(trial, Act::Crash { node, unsynced: Unsynced::Lost, unsent: 0 })
            {
                self.apply(trial, Act::Restart { node });
            }
        }
        if one_in(2, self.stream) {
            self.apply(trial, Act::Partition { groups: vec![vec![violator]] });
        } else {
            self.crash(trial, violator);
        }
    }

    fn command(&mut self, trial: &mut Trial, client: ClientId) {
        if let Some(act) = trial.sim.draw_command(client, self.stream) {
            self.apply(trial, act);
        }
    }

    /// The node crashes and restarts, and what it has just sent arrives afterwards.
    fn outlive_last_words(&mut self, trial: &mut Trial, node: NodeId) {
        let (sent, now_us) = (just_sent(trial), trial.sim.now_us());
        if !self.apply(trial, Act::Crash { node, unsynced: Unsynced::Lost, unsent: 0 }) {
            return;
        }
        for event in sent {
            let by_us = match self.late.within_us {
                Some(within_us) => self.stream.between(0, (now_us + within_us).saturating_sub(event.due_us)),
                None => self.late_us(400_000),
            };
            trial.act(Act::Delay { event: event.id, by_us });
        }
        self.apply(trial, Act::Restart { node });
    }

    fn crash(&mut self, trial: &mut Trial, node: NodeId) {
        let sends = if trial.last.party == Some(Address::Node(node)) { trial.last.sends } else { 0 };
        let unsent = if one_in(3, self.stream) { self.stream.between(0, sends.into()) as u16 } else { 0 };
        let unsynced = pick(&[Unsynced::Lost, Unsynced::Lost, Unsynced::Kept, Unsynced::Torn], self.stream);
        self.take_down(trial, node, Act::Crash { node, unsynced: unsynced.unwrap_or_default(), unsent });
    }

    /// In half of the cases, the node restarts at once.
    fn take_down(&mut self, trial: &mut Trial, node: NodeId, act: Act) {
        if self.apply(trial, act) && self.model.chaos.restart > 0 && one_in(2, self.stream) {
            self.apply(trial, Act::Restart { node });
        }
    }

    /// A whole number of milliseconds. Each halving of the longest delay is equally likely.
    fn late_us(&mut self, most_us: u64) -> u64 {
        let most_ms = (most_us / 1_000) >> self.stream.between(0, 6);
        self.stream.between(1, most_ms.max(2)) * 1_000
    }

    fn node_where(&mut self, trial: &Trial, test: fn(&NodeState) -> bool) -> Option<NodeId> {
        let nodes: Vec<NodeId> = trial.node_ids().filter(|node| test(&trial.sim.node(*node))).collect();
        pick(&nodes, self.stream)
    }

    /// Injects one fault or repair, if the drawn one is possible. `focus` is the node that it should hit.
    fn inject(&mut self, trial: &mut Trial, focus: Option<NodeId>) {
        let Some(fault) = weighted(&self.weights, self.stream) else { return };
        let favorite = match below(4, self.stream) {
            0 => trial.sim.leader(),
            1 => trial.last.party.and_then(Address::node),
            _ => None,
        };
        let Some(node) = focus.or(favorite).or_else(|| self.node_where(trial, |_| true)) else { return };
        match fault {
            Fault::Crash => self.crash(trial, node),
            Fault::CorruptTail => self.take_down(trial, node, Act::CorruptTail { node }),
            Fault::LoseDisk => self.take_down(trial, node, Act::LoseDisk { node }),
            _ => {
                if let Some(act) = self.draw(trial, fault, node) {
                    self.apply(trial, act);
                }
            }
        }
    }

    fn draw(&mut self, trial: &Trial, fault: Fault, node: NodeId) -> Option<Act> {
        let setup = &trial.trace.setup;
        Some(match fault {
            Fault::Restart => Act::Restart { node: self.node_where(trial, |node| !node.up)? },
            Fault::Pause => Act::Pause { node },
            Fault::Resume => Act::Resume { node: self.node_where(trial, |node| node.paused)? },
            Fault::Partition => {
                let share_ppm = one_of(&[0, 300_000], self.stream);
                let group: Vec<NodeId> = trial
                    .node_ids()
                    .filter(|other| *other == node || self.stream.chance(share_ppm))
                    .collect();
                (group.len() < setup.nodes.into()).then(|| Act::Partition { groups: vec![group] })?
            }
            Fault::Cut => {
                let other = match self.model.asynchronous && setup.clients > 0 && one_in(6, self.stream) {
                    true => Address::Client(ClientId(below(setup.clients.into(), self.stream) as u16)),
                    false => Address::Node(self.node_where(trial, |_| true).filter(|other| *other != node)?),
                };
                let is_incoming = other.node().is_some() && one_in(2, self.stream);
                let (from, to) =
                    if is_incoming { (other, Address::Node(node)) } else { (Address::Node(node), other) };
                Act::Cut { from, to, both_ways: one_in(3, self.stream) }
            }
            Fault::Heal => (!trial.sim.network().is_whole()).then_some(Act::Heal)?,
            Fault::Drop => Act::Drop { event: self.message(trial)?.id },
            Fault::Delay => {
                Act::Delay { event: self.message(trial)?.id, by_us: self.late_us(self.delay_us_max) }
            }
            Fault::Duplicate => Act::Duplicate {
                event: self.message(trial)?.id,
                after_us: self.late_us(self.delay_us_max / 2),
            },
            Fault::Clock => {
                let skew_us = (self.stream.between(0, 200) as i64 - 100) * 1_000;
                Act::Clock { node, skew_us, drift_ppm: (self.stream.between(0, 4) as i32 - 2) * 10_000 }
            }
            Fault::SlowDisk => {
                let options = if trial.sim.node(node).disk == setup.disk { SLOW_DISK } else { setup.disk };
                Act::Disk { node: Some(node), options }
            }
            Fault::Operation => trial.sim.draw_operation(node, self.stream)?,
            Fault::Remedy => trial.sim.remedy(self.node_where(trial, |node| node.awaits_remedy)?)?,
            Fault::Hasten => {
                let mut events = trial.sim.pending();
                let is_timer =
                    |event: &Pending| (kind_code::TIMER..kind_code::SYNCED).contains(&event.label.kind);
                let wants_timer = one_in(2, self.stream);
                events.retain(|event| if wants_timer { is_timer(event) } else { event.sent.is_some() });
                Act::DeliverNow { event: pick(&events, self.stream)?.id }
            }
            Fault::Network => {
                let options = pick(&self.model.networks, self.stream).filter(|_| !one_in(3, self.stream));
                let options = options.filter(|link| link.loss_ppm == 0 && link.duplication_ppm == 0);
                let options = options.unwrap_or(setup.network);
                (options != trial.sim.network().options()).then_some(Act::Network { options })?
            }
            Fault::Crash | Fault::CorruptTail | Fault::LoseDisk => return None,
        })
    }

    fn message(&mut self, trial: &Trial) -> Option<Pending> {
        let mut messages = if one_in(2, self.stream) { just_sent(trial) } else { Vec::new() };
        if messages.is_empty() {
            messages = trial.sim.pending();
            messages.retain(|event| event.sent.is_some());
        }
        pick(&messages, self.stream)
    }
}

/// The messages that the last step sent.
fn just_sent(trial: &Trial) -> Vec<Pending> {
    let mut messages = trial.sim.pending();
    messages.retain(|event| event.sent.is_some_and(|(_, step)| step + 1 == trial.trace.steps));
    messages
}
