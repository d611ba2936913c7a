//! The styles that attack the intersection of majorities, on which every replicated workload relies.

use super::{OPERATION_US, Planner};
use crate::grader::search::plan::{Anchor, Fate, Filter, Move, Release, Selection, Until};
use crate::grader::search::requests::Intent;
use crate::options::Workload;

impl Planner {
    /// Consecutive quorums share as few nodes as chance allows, and the messages to the others arrive rounds later.
    pub(super) fn quorums(&mut self) {
        if self.dice.percent(15) {
            self.arrange();
        }
        let is_paxos = self.workload == Workload::Paxos;
        let stall_percent = self.dice.one_of([0, 40, 90]);
        let reboot_percent = self.dice.one_of([0, 0, 50, 100]);
        let release_percent = self.dice.one_of([0, if is_paxos { 90 } else { 0 }, 40, 90]);
        let later_intent = self.dice.one_of([Intent::Any, Intent::Read]);
        // Ties are usually broken by the node's ID, so in this order each operation overtakes the last.
        let mut target = if self.dice.percent(75) { Anchor::First.plus(0) } else { self.any_node() };
        let last = if is_paxos { self.dice.one_of([2, 2, 3]) } else { 6 };
        for round in 0..=last {
            let stalls = round < last && self.dice.percent(if round == 0 { 85 } else { stall_percent });
            let phases =
                if stalls { self.dice.percent(90).into() } else { self.dice.one_of([2, 2, u32::MAX]) };
            self.moves.push(Move::Filter(Filter {
                selection: Selection::BeyondQuorum { phases },
                fate: Fate::Hold,
            }));
            if self.workload.is_raft() {
                self.moves.push(Move::Timeout(target));
                self.wait(Until::Quiet, OPERATION_US);
            }
            self.request(target, if round == 0 { Intent::Update } else { later_intent });
            self.wait(Until::Quiet, OPERATION_US);
            if round < last && self.dice.percent(reboot_percent) {
                let victim = self.dice.one_of([Anchor::Bystander, Anchor::Bystander, Anchor::Focus]);
                self.reboot(victim.plus(0));
            }
            for which in [Release::Stalled, self.dice.one_of([Release::Stalled, Release::One])] {
                if round > 0 && self.dice.percent(release_percent) {
                    self.moves.push(Move::Release(which));
                    self.wait(Until::Quiet, OPERATION_US);
                }
            }
            target.offset += if self.dice.percent(80) { 1 } else { self.dice.below(self.nodes) };
        }
    }

    pub(super) fn split_brain(&mut self) {
        // A minority may count its duplicates as a majority.
        if self.dice.percent(35) {
            self.moves.push(Move::Filter(Filter { selection: Selection::ALL, fate: Fate::Duplicate }));
        }
        let is_raft = self.workload.is_raft();
        // A leader without requests of its own replicates only the entries of older terms (Raft, Figure 8).
        let outside_percent = if is_raft { self.dice.one_of([0, 40, 80]) } else { 80 };
        if self.workload != Workload::Election {
            self.wait_for_leader();
        }
        for _ in 0..if self.workload == Workload::Paxos { 1 } else { 3 + self.dice.below(4) } {
            let target = if is_raft { Anchor::Leader.plus(0) } else { self.any_node() };
            let count = self.nodes / 2;
            self.moves.extend([Move::Mark(target), Move::Isolate { target, count }]);
            let outside = if is_raft { target } else { Anchor::Mark.plus(count) };
            for intent in [Intent::Update, Intent::Any] {
                for (side, percent) in [(Anchor::Mark.plus(0), 65), (outside, outside_percent)] {
                    if self.dice.percent(percent) {
                        self.request(side, intent);
                        self.wait(Until::Quiet, OPERATION_US);
                    }
                    self.wait_for_leader();
                }
            }
            if self.dice.percent(30) {
                self.wait(Until::Deadline, OPERATION_US);
            }
        }
    }
}
