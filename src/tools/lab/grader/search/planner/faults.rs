//! The faults of a plan. A workload gets only those that its task announces.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_sim::{Address, Intervention, LinkOptions, Unsynced};

use super::Planner;
use crate::grader::search::dice::Dice;
use crate::grader::search::plan::{
    Activity, Anchor, Fate, Filter, MS, Move, Reboots, Release, SLOW_DISK, Selection, Target,
};
use crate::options::Workload;

const SLOW_US_MAX: u64 = 300 * MS;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Fault {
    Messages(Fate),
    SlowLink,
    Partition,
    Cut,
    Crash,
    PowerLoss,
    Reboots,
    SlowDisk,
    ClockJump,
}

impl Fault {
    /// A kind may be drawn twice, and is then more frequent in the run.
    pub(super) fn draw(workload: Workload, dice: &mut Dice) -> Vec<Fault> {
        use Fault::{ClockJump, Crash, Cut, Messages, Partition, PowerLoss, Reboots, SlowDisk, SlowLink};
        let network = [
            Messages(Fate::Drop),
            Messages(Fate::Drop),
            Messages(Fate::Duplicate),
            Messages(Fate::Delay(SLOW_US_MAX / 4)),
            Messages(Fate::Hold),
            Messages(Fate::NextRound),
            Messages(Fate::HoldCopy),
            Messages(Fate::CopyToNextRound),
            SlowLink,
            Cut,
        ];
        let mut faults = Vec::from_iter((0..=dice.below(3)).map(|_| dice.one_of(network)));
        faults.extend(dice.percent(60).then_some(Partition));
        match workload {
            // Elsewhere, gossip would fill the wait with steps.
            Workload::Echo if dice.percent(20) => faults.push(Messages(Fate::LateCopy)),
            Workload::Snapshot => faults = vec![SlowLink],
            Workload::UniqueIds => {
                faults = vec![
                    dice.one_of([Partition, ClockJump, SlowDisk]),
                    dice.one_of([Crash, Reboots, PowerLoss]),
                ]
            }
            Workload::Broadcast if dice.percent(50) => faults.push(Crash),
            _ if workload.has_restarts() && dice.percent(60) => {
                faults.push(dice.one_of([Crash, Crash, Reboots, Reboots, PowerLoss]));
                faults.extend(dice.percent(40).then_some(SlowDisk));
            }
            _ => {}
        }
        faults
    }

    /// Whether its moment matters.
    fn is_strike(self) -> bool {
        matches!(self, Fault::Partition | Fault::Crash | Fault::PowerLoss)
    }
}

impl Planner {
    /// A fault that the next requests meet.
    pub(super) fn arrange(&mut self) {
        self.inject_one(|fault| !matches!(fault, Fault::Crash | Fault::PowerLoss));
    }

    /// A node's first steps decide the most, so its reboots and its slow disk start early.
    pub(super) fn prepare(&mut self) {
        self.inject_one(|fault| fault == Fault::Reboots);
        self.inject_one(|fault| fault == Fault::SlowDisk);
    }

    /// A fault just after the last step.
    pub(super) fn strike(&mut self) {
        self.inject_one(Fault::is_strike);
    }

    pub(super) fn leave_behind(&mut self) {
        if self.workload == Workload::Snapshot || self.dice.percent(35) {
            return self.arrange();
        }
        let target = Anchor::Leader.plus(1 + self.dice.below(self.nodes - 1));
        self.moves.extend([Move::Mark(target), Move::Isolate { target, count: 1 }]);
    }

    pub(super) fn repair_some(&mut self) {
        let release = self.dice.one_of([Release::One, Release::Kind, Release::All]);
        let mut repairs = vec![Move::Apply(Intervention::Heal), Move::ClearFilters, Move::Release(release)];
        repairs.retain(|_| self.dice.percent(35));
        if self.workload.has_restarts() && self.dice.percent(60) {
            self.moves.push(Move::Restart(NodeSet::all(self.nodes)));
        }
        self.moves.extend(repairs);
    }

    pub(super) fn victim(&mut self) -> Target {
        match self.dice.below(4) {
            0 => self.any_node(),
            1 => Anchor::Leader.plus(0),
            _ => Anchor::Focus.plus(0),
        }
    }

    pub(super) fn crash(&mut self, target: Target) {
        let unsynced = self.unsynced();
        let unsent = if self.dice.percent(30) { self.dice.below(self.nodes) } else { 0 };
        self.moves.push(Move::Crash { target, unsynced, unsent });
    }

    pub(super) fn reboot(&mut self, target: Target) {
        self.crash(target);
        self.moves.push(Move::Restart(NodeSet::all(self.nodes)));
    }

    fn unsynced(&mut self) -> Unsynced {
        self.dice.one_of([Unsynced::Lost, Unsynced::Lost, Unsynced::Lost, Unsynced::Kept, Unsynced::Torn])
    }

    fn inject_one(&mut self, is_wanted: fn(Fault) -> bool) {
        let wanted = Vec::from_iter(self.faults.iter().copied().filter(|it| is_wanted(*it)));
        let Some(fault) = self.dice.pick(&wanted) else { return };
        let all = NodeSet::all(self.nodes);
        let node = NodeId(self.dice.below(self.nodes));
        let from = Address::Node(node);
        let to = Address::Node(NodeId((node.0 + 1 + self.dice.below(self.nodes - 1)) % self.nodes));
        let next = match *fault {
            Fault::Messages(fate) => Move::Filter(Filter { selection: self.selection(), fate }),
            Fault::SlowLink => {
                let usual =
                    LinkOptions { reordering: self.workload != Workload::Snapshot, ..LinkOptions::default() };
                let half_us = self.dice.duration_us(SLOW_US_MAX / 2);
                let slow = LinkOptions {
                    latency_us_min: usual.latency_us_min + half_us,
                    jitter_us_mean: half_us / 2,
                    ..usual
                };
                Move::Apply(Intervention::Link { from, to, options: Some(slow) })
            }
            Fault::Partition => Move::Isolate {
                target: self.victim(),
                count: self.dice.one_of([1, self.nodes / 2, self.nodes / 2]),
            },
            Fault::Cut => Move::Apply(Intervention::Cut { from, to, both_ways: self.dice.percent(60) }),
            Fault::Crash => {
                let target = self.victim();
                self.crash(target);
                if !self.workload.has_restarts() {
                    return self.faults.retain(|it| *it != Fault::Crash);
                }
                Move::Restart(if self.dice.percent(65) { all } else { NodeSet::of(node) })
            }
            Fault::PowerLoss => {
                self.cut_power(all);
                let count = self.dice.one_of([self.nodes, self.nodes / 2 + 1]);
                Move::Restart(self.dice.subset(all, count))
            }
            Fault::Reboots => {
                let (nodes, after, ppm) = self.dice.one_of([
                    (all, Activity::SendsUnsynced, 300_000),
                    (all, Activity::SendsUnsynced, 800_000),
                    (all, Activity::Responds, 700_000),
                    (all, Activity::Sends, 100_000),
                    (NodeSet::of(node), Activity::Sends, 800_000),
                ]);
                Move::Reboots(Reboots { nodes, after, ppm, unsynced: self.unsynced() })
            }
            Fault::SlowDisk => Move::Apply(Intervention::Disk {
                node: self.dice.percent(70).then_some(node),
                options: SLOW_DISK,
            }),
            Fault::ClockJump => Move::Apply(Intervention::Clock {
                node,
                skew_us: self.dice.duration_us(SLOW_US_MAX) as i64,
                drift_ppm: 0,
            }),
        };
        self.moves.push(next);
    }

    fn selection(&mut self) -> Selection {
        let from = self.dice.percent(55).then(|| self.server());
        let to = self.dice.percent(45).then(|| self.any_node());
        let kinds = match self.dice.below(3) {
            0 => u8::MAX,
            1 => 1 << self.dice.below(4),
            _ => self.dice.below(256) as u8,
        };
        Selection::Link { from, to, kinds, ppm: self.dice.one_of([1_000_000, 1_000_000, 500_000]) }
    }
}
