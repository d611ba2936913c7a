//! The schedules of the systematic search for the workloads with a coordinator.
//!
//! Each first brings about one outcome, and then gives the nodes every chance to reach the opposite one.

use lamplight_protocol::{NodeId, NodeSet};

use super::{ELECTION_US, OPERATION_US, Planner};
use crate::grader::search::plan::{Activity, Anchor, Fate, Filter, Move, Release, Selection, Until};
use crate::grader::search::strikes::{CrashPoints, Moment};
use crate::options::Workload;
use crate::request::Request;

const COORDINATOR: NodeId = NodeId(0);
const FIRST: NodeId = NodeId(1);
const SECOND: NodeId = NodeId(2);

/// Each names its transaction.
#[derive(Clone, Copy)]
pub(super) enum Turn {
    Begin(i64),
    /// This node is cut off, so the transaction aborts unless it is decided.
    BeginWithout(i64, NodeId),
    /// The votes wait for a participant's timer, whose messages then meet the unsynced decision.
    BeginSlowly(i64),
    /// The coordinator crashes as soon as it has asked for the votes.
    BeginAndCrash(i64),
    /// At these participants, before they can ask the coordinator.
    Cancel(i64, &'static [NodeId]),
    /// The participants get time to ask the coordinator, and then report.
    Look(i64),
}

/// The node has a slow disk, and gets requests and duplicates during each sync.
type Schedule = (NodeId, &'static [Turn]);

pub(super) fn all(workload: Workload) -> &'static [Schedule] {
    use Turn::{Begin, BeginAndCrash, BeginSlowly, BeginWithout, Cancel, Look};
    const COMMITTED: &[Turn] =
        &[Begin(1), Cancel(1, &[FIRST, SECOND]), BeginWithout(1, COORDINATOR), Look(1)];
    const TIMED_OUT: Schedule = (COORDINATOR, &[BeginWithout(1, COORDINATOR), Begin(1), Look(1)]);
    const ASKED: Schedule = (COORDINATOR, &[BeginSlowly(1), BeginWithout(1, COORDINATOR), Look(1)]);
    match workload {
        Workload::Commit => &[
            (FIRST, COMMITTED),
            (COORDINATOR, COMMITTED),
            (FIRST, &[Cancel(1, &[FIRST]), Begin(1), Look(1)]),
            TIMED_OUT,
            ASKED,
            (SECOND, &[Begin(1), Cancel(2, &[FIRST]), BeginWithout(2, FIRST), Look(2)]),
            (COORDINATOR, &[BeginAndCrash(1), Look(1), Begin(1), Look(1)]),
        ],
        Workload::Saga => &[(FIRST, COMMITTED), TIMED_OUT, ASKED],
        _ => &[],
    }
}

impl Planner {
    pub(super) fn transact(&mut self, &(slow, turns): &Schedule) {
        let all = NodeSet::all(self.nodes);
        self.slow_down(Some(slow));
        for (number, turn) in turns.iter().enumerate() {
            let at = Moment { turn: number as u8, driver: COORDINATOR, wave: 0 };
            let crash_points = match turn {
                _ if number + 1 == turns.len() => CrashPoints::None,
                _ if number == 0 => CrashPoints::All,
                _ => CrashPoints::Unsynced,
            };
            self.begin_turn(at, crash_points, number == 0);
            self.separate(match *turn {
                Turn::BeginWithout(_, node) => all.without(NodeSet::of(node)),
                Turn::Cancel(..) => all.without(NodeSet::of(COORDINATOR)),
                _ => all,
            });
            self.moves.push(Move::Restart(all));
            match *turn {
                Turn::Begin(id)
                | Turn::BeginWithout(id, _)
                | Turn::BeginSlowly(id)
                | Turn::BeginAndCrash(id) => {
                    let requests = vec![self.question(slow, id)];
                    self.moves.extend((number == 0).then_some(Move::AskDuringSync { node: slow, requests }));
                    self.begin(id, at, *turn);
                }
                Turn::Cancel(id, nodes) if self.workload == Workload::Commit => {
                    let request = Request::Cancel { id };
                    let requests = vec![self.question(slow, id), request.clone()];
                    self.moves.push(Move::AskDuringSync { node: slow, requests });
                    nodes.iter().for_each(|node| self.send(*node, request.clone()));
                    self.wait(Until::Quiet, OPERATION_US);
                }
                Turn::Cancel(..) => {}
                Turn::Look(id) => {
                    self.wait(Until::Deadline, 2 * OPERATION_US);
                    for node in [FIRST, SECOND] {
                        self.send(node, self.question(node, id));
                    }
                    self.wait(Until::Quiet, OPERATION_US);
                }
            }
        }
    }

    fn begin(&mut self, id: i64, at: Moment, turn: Turn) {
        let waits_for_timer = matches!(turn, Turn::BeginSlowly(_));
        let selection = Selection::sent_to(Anchor::First.plus(COORDINATOR.0));
        self.moves.extend(waits_for_timer.then_some(Move::Filter(Filter { selection, fate: Fate::Hold })));
        self.send(COORDINATOR, self.question(COORDINATOR, id));
        self.wait(Until::Does(COORDINATOR, Activity::Opens), OPERATION_US);
        self.moves.push(Move::Reach(Moment { wave: 1, ..at }));
        if matches!(turn, Turn::BeginAndCrash(_)) {
            self.cut_power(NodeSet::of(COORDINATOR));
            return self.wait(Until::Quiet, OPERATION_US);
        }
        if waits_for_timer {
            self.wait(Until::Quiet, OPERATION_US);
            self.moves.extend([
                Move::ClearFilters,
                Move::Timeout(Anchor::First.plus(FIRST.0)),
                Move::Release(Release::All),
            ]);
        }
        self.wait(Until::Served, ELECTION_US);
    }

    fn send(&mut self, node: NodeId, request: Request) {
        self.moves.push(Move::Request { target: Anchor::First.plus(node.0), request });
    }

    /// The request to which a node responds with the state of a transaction.
    fn question(&self, node: NodeId, id: i64) -> Request {
        match (self.workload, node) {
            (Workload::Saga, COORDINATOR) => Request::Order { id, amount: 1 },
            (Workload::Saga, _) => Request::Read { key: None },
            (_, COORDINATOR) => Request::Txn { id },
            _ => Request::Status { id: Some(id) },
        }
    }
}
