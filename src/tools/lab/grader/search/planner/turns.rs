//! Turns a schedule for majorities into moves.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_sim::{DiskOptions, Intervention, Unsynced};

use super::schedules::{Load, Schedule, Start, Turn};
use super::{ELECTION_US, OPERATION_US, Planner, ROUND_US};
use crate::grader::search::plan::{
    Activity, Anchor, Fate, Filter, MS, Move, OPENING_KIND, Release, Selection, Until,
};
use crate::grader::search::requests::Intent;
use crate::grader::search::strikes::{CrashPoints, Moment};

/// Longer than a round trip, but so short that several turns fit into a common timeout.
const LAGGING_DISK: DiskOptions = DiskOptions { sync_us_min: 10 * MS, sync_us_max: 10 * MS };
/// The task requires a compaction after 10 entries. A retry may get no entry of its own.
const FILLING_REQUESTS_MAX: usize = 20;

/// A turn with its actual nodes.
struct Cast {
    at: Moment,
    quorum: NodeSet,
    reach: NodeSet,
    late: NodeSet,
}

impl Planner {
    pub(super) fn follow(&mut self, schedule: &Schedule) {
        let last = self.nodes - 1;
        let actual = |node: NodeId| if schedule.is_mirrored { NodeId(last - node.0) } else { node };
        let set = |nodes: &[NodeId]| NodeSet::from_iter(nodes.iter().copied().map(actual));
        self.slow_down(schedule.slow.map(actual));
        for (number, turn) in schedule.turns.iter().enumerate() {
            let earlier = schedule.turns.iter().take(number);
            let later = schedule.turns.iter().skip(number);
            let at = Moment { turn: number as u8, driver: actual(turn.driver), wave: 0 };
            let crash_points = match later.len() {
                1 => CrashPoints::None,
                // Raft's turns restart the voters anyway.
                _ if self.workload.is_raft() => CrashPoints::Unsynced,
                _ => CrashPoints::All,
            };
            self.begin_turn(at, crash_points, schedule.slow.is_some());
            let cast = Cast { at, quorum: set(turn.quorum), reach: set(turn.reach), late: set(turn.late) };
            self.restrict(&cast);
            if self.workload.is_raft() {
                let returns = |node: &NodeId| {
                    later.clone().find(|it| it.driver == *node).is_some_and(|it| it.start == Start::Anew)
                };
                let returning = earlier.map(|it| it.driver).filter(returns).map(actual).collect();
                self.elect(turn, &cast, returning);
                self.replicate(turn, &cast);
            } else {
                self.operate(turn, &cast);
            }
        }
    }

    pub(super) fn slow_down(&mut self, slow: Option<NodeId>) {
        let disk = |node| Move::Apply(Intervention::Disk { node: Some(node), options: LAGGING_DISK });
        self.moves.extend(slow.map(disk));
    }

    pub(super) fn begin_turn(&mut self, at: Moment, crash_points: CrashPoints, duplicates: bool) {
        self.reach(at, 0);
        self.moves.extend((at.turn == 0).then_some(Move::ForgetKinds));
        self.moves.extend([Move::CrashPoints(crash_points), Move::ClearFilters]);
        let filter = Filter { selection: Selection::ALL, fate: Fate::PromptCopy };
        self.moves.extend(duplicates.then_some(Move::Filter(filter)));
    }

    /// Lets the messages of a strike arrive and take effect.
    fn reach(&mut self, at: Moment, wave: u8) {
        self.moves.push(Move::Reach(Moment { wave, ..at }));
        self.wait(Until::Quiet, OPERATION_US);
    }

    pub(super) fn separate(&mut self, side: NodeSet) {
        // A partition does not replace the cuts that a late delivery leaves.
        self.moves.push(Move::Apply(Intervention::Heal));
        let partition = Intervention::Partition { groups: vec![side.iter().collect()] };
        self.moves.extend((side.len() < self.nodes).then_some(Move::Apply(partition)));
    }

    pub(super) fn cut_power(&mut self, nodes: NodeSet) {
        let crash = |node| Move::Apply(Intervention::Crash { node, unsynced: Unsynced::Lost, unsent: 0 });
        self.moves.extend(nodes.iter().map(crash));
    }

    /// Keeps each of the driver's messages from the nodes of its side that should not get it.
    fn restrict(&mut self, &Cast { at, quorum, reach, late }: &Cast) {
        let from = Some(Anchor::First.plus(at.driver.0));
        let later_fate = if self.workload.is_raft() { Fate::Drop } else { Fate::Hold };
        for (nodes, kinds, fate) in [
            (reach.without(quorum).union(late), OPENING_KIND, Fate::Drop),
            (quorum.without(reach).union(late), !OPENING_KIND, later_fate),
        ] {
            for node in nodes.iter() {
                let to = Some(Anchor::First.plus(node.0));
                let selection = if node == at.driver {
                    Selection::OwnCopy { node, kinds }
                } else {
                    Selection::Link { from, to, kinds, ppm: 1_000_000 }
                };
                self.moves.push(Move::Filter(Filter { selection, fate }));
            }
        }
    }

    fn operate(&mut self, turn: &Turn, &Cast { at, quorum, reach, late }: &Cast) {
        if turn.start == Start::Reboot {
            self.cut_power(NodeSet::of(at.driver));
        }
        self.moves.push(Move::Restart(NodeSet::all(self.nodes)));
        self.separate(quorum.union(reach).union(late));
        if turn.start == Start::Resume {
            self.moves.push(Move::Release(Release::SentBy(at.driver)));
            return self.wait(Until::Quiet, OPERATION_US);
        }
        self.request(Anchor::First.plus(at.driver.0), turn.intent);
        self.wait(Until::Does(at.driver, Activity::Opens), 2 * OPERATION_US);
        self.moves.push(Move::Reach(Moment { wave: 1, ..at }));
        // A rejected ballot is retried after a timeout and a pause.
        let patience_us = if 2 * quorum.len() > self.nodes { 3 * OPERATION_US } else { ROUND_US };
        self.wait(Until::Does(at.driver, Activity::Proceeds), patience_us);
        self.reach(at, 2);
    }

    /// The other nodes are down until the driver campaigns, which works however a program keeps its timers. Only those
    /// that drive again stay up, because what they remember of their last term may be the mistake.
    fn elect(&mut self, turn: &Turn, &Cast { at, quorum, reach, .. }: &Cast, returning: NodeSet) {
        let driver = NodeSet::of(at.driver);
        let side = quorum.union(reach);
        let others = returning.without(driver);
        let up = if turn.start == Start::Reboot { others } else { others.union(driver) };
        self.cut_power(NodeSet::all(self.nodes).without(up));
        self.separate(side.without(others));
        self.moves.push(Move::Restart(driver));
        let is_rival = turn.start == Start::Rival;
        // The driver may be several terms behind.
        self.wait(Until::Campaigns { node: at.driver, is_rival }, 2 * ELECTION_US);
        if side.without(others) != side {
            self.separate(side);
        }
        self.moves.push(Move::Restart(side));
        self.reach(at, 1);
        self.reach(at, 2);
    }

    /// The waits allow for a leader that replicates only with its heartbeats.
    fn replicate(&mut self, turn: &Turn, &Cast { at, reach, .. }: &Cast) {
        let driver = Anchor::First.plus(at.driver.0);
        let Load::Requests(requests) = turn.load else { return self.fill_log(at.driver, turn.intent) };
        let is_stalled = 2 * reach.len() <= self.nodes;
        for _ in 0..requests {
            self.request(driver, turn.intent);
            if !is_stalled {
                self.wait(Until::Does(at.driver, Activity::Responds), OPERATION_US);
                self.wait(Until::Quiet, OPERATION_US);
            }
        }
        if is_stalled && requests > 0 {
            self.wait(Until::Deadline, 2 * ROUND_US);
            self.reach(at, 3);
        } else if requests == 0 && turn.start == Start::Reboot {
            // It repairs the other logs with the entries that it had on disk.
            self.wait(Until::Deadline, OPERATION_US);
        }
    }

    fn fill_log(&mut self, node: NodeId, intent: Intent) {
        let requests = (0..FILLING_REQUESTS_MAX).filter_map(|_| self.requests.next(node, intent)).collect();
        self.moves.push(Move::FillLog { node, requests, max_us: OPERATION_US });
        // A heartbeat would make the followers compact in this term.
        self.separate(NodeSet::of(node));
        self.wait(Until::Quiet, OPERATION_US);
    }
}
