//! The style that mixes up two attempts at one operation.

use lamplight_protocol::NodeSet;
use lamplight_sim::Unsynced;

use super::{ELECTION_US, Planner};
use crate::grader::search::plan::{
    Activity, Anchor, CRASHES_MAX, Fate, Filter, Move, Reboots, Release, Selection, Until,
};
use crate::grader::search::requests::Intent;
use crate::options::Workload;

impl Planner {
    /// The first node coordinates.
    pub(super) fn recovery(&mut self) {
        if self.workload == Workload::UniqueIds {
            return self.restart_often();
        }
        let coordinator = Anchor::First.plus(0);
        // A duplicate may be acknowledged before the original is synced.
        if self.dice.percent(35) {
            let slow = self.any_node();
            let ppm = self.dice.one_of([300_000, 1_000_000]);
            self.moves.extend([
                Move::SlowDisk(slow),
                Move::Filter(Filter { selection: Selection::ALL, fate: Fate::Duplicate }),
                Move::Reboots(Reboots {
                    nodes: NodeSet::all(self.nodes),
                    after: Activity::SendsUnsynced,
                    ppm,
                    unsynced: Unsynced::Lost,
                }),
            ]);
            if self.dice.percent(50) {
                self.arrange();
            }
            for _ in 0..2 {
                self.request(coordinator, Intent::Update);
                self.wait(Until::Steps(Activity::Responds, 1), ELECTION_US);
            }
            return;
        }
        if self.dice.percent(50) {
            self.arrange();
        }
        self.request(coordinator, Intent::Update);
        let retry = self.moves.last().cloned();
        self.wait_for_step();
        let victim =
            self.dice.one_of([coordinator, coordinator, Anchor::Focus.plus(0), Anchor::First.plus(1)]);
        let fate = self.dice.one_of([Fate::Hold, Fate::Hold, Fate::HoldCopy, Fate::Drop]);
        self.moves.extend([
            Move::ClearFilters,
            Move::Filter(Filter { selection: Selection::sent_by(victim), fate }),
        ]);
        self.reboot(victim);
        let down_us = self.dice.duration_us(2 * ELECTION_US);
        self.wait(Until::Deadline, down_us);
        if self.dice.percent(25) {
            self.reboot(victim);
        }
        self.moves.push(Move::ClearFilters);
        self.moves.extend(retry);
        self.wait_for_step();
        // The clients look before newer messages can correct what the old ones did.
        self.moves.push(Move::Release(Release::All));
        self.wait(Until::Deadline, 0);
        self.moves.extend(self.dice.percent(60).then_some(Move::Isolate { target: victim, count: 1 }));
        self.read_everywhere();
    }

    /// Uses all of a run's restarts on one node.
    fn restart_often(&mut self) {
        let target = self.any_node();
        for _ in 0..CRASHES_MAX {
            self.read_everywhere();
            self.reboot(target);
        }
    }
}
