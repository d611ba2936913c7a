//! The style that reaches a program's limits and its background work.

use lamplight_protocol::NodeSet;
use lamplight_sim::Intervention;

use super::{OPERATION_US, Planner, ROUND_US};
use crate::grader::search::plan::{Activity, Anchor, Fate, Filter, MS, Move, Release, Selection, Until};
use crate::grader::search::requests::Intent;
use crate::options::Workload;

impl Planner {
    /// Fills logs, batches and counters while a part of the cluster falls behind.
    pub(super) fn long(&mut self) {
        let requests_max = match self.workload {
            Workload::UniqueIds => 300,
            Workload::Echo | Workload::Broadcast | Workload::Gossip => 120,
            _ => 32,
        };
        let is_extreme = self.dice.percent(if self.workload.has_restarts() { 10 } else { 30 });
        for phase in 0..if is_extreme { 1 } else { 2 + self.dice.below(2) } {
            self.wait_for_leader();
            self.leave_behind();
            let target = self.server();
            let is_spread = self.dice.percent(30);
            let count =
                if phase == 0 && is_extreme { 3 * requests_max } else { self.dice.magnitude(requests_max) };
            for _ in 0..count + if self.workload == Workload::Kv { 12 } else { 0 } {
                let target = if is_spread { self.server() } else { target };
                self.request(target, Intent::Update);
                self.wait(Until::Steps(Activity::Responds, 1), ROUND_US);
            }
            if self.workload.is_raft() && self.dice.percent(60) {
                self.promote_straggler();
            }
            self.strike();
            self.request(target, Intent::Any);
            self.pause();
            self.repair_some();
        }
    }

    /// The mark catches up, and then has to serve from what it has received.
    fn promote_straggler(&mut self) {
        let straggler = Anchor::Mark.plus(0);
        let selection = Selection::sent_to(straggler);
        self.moves.extend([
            Move::ClearFilters,
            Move::Apply(Intervention::Heal),
            Move::Restart(NodeSet::all(self.nodes)),
        ]);
        self.moves.extend(
            self.dice.percent(50).then_some(Move::Filter(Filter { selection, fate: Fate::HoldCopy })),
        );
        self.wait(Until::Deadline, OPERATION_US);
        self.load(2);
        self.moves
            .extend([Move::ClearFilters, Move::Release(self.dice.one_of([Release::Kind, Release::All]))]);
        self.wait(Until::Deadline, MS);
        if self.dice.percent(30) {
            self.reboot(straggler);
        }
        self.moves
            .extend([Move::Isolate { target: Anchor::Leader.plus(0), count: 1 }, Move::Timeout(straggler)]);
        self.load(6);
    }
}
