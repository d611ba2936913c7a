//! The faults of the systematic search. A schedule first runs without one, and so lists the strikes that the program's
//! own messages allow. It then runs once for each.

use std::collections::{BTreeMap, BTreeSet};

use lamplight_protocol::NodeId;
use lamplight_sim::{EventId, Intervention};
use serde::{Deserialize, Serialize};

use super::filters::{HELD_MAX, Sent, bit_of};
use super::observer::{Observer, Output};
use super::plan::{Act, Activity, MS, OPENING_KIND};

/// A node's later writes in a turn are not told apart.
const WRITES_MAX: u8 = 4;

/// A place in a schedule. In each turn, one node drives an election or an operation.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct Moment {
    pub turn: u8,
    pub driver: NodeId,
    /// How many rounds of messages the driver has sent in the turn.
    pub wave: u8,
}

/// After which outputs of a turn a node is crashed.
#[derive(Clone, Copy, PartialEq, Default)]
pub(super) enum CrashPoints {
    #[default]
    None,
    Unsynced,
    All,
}

/// The first output of a kind that leaves a node in a turn.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct Point {
    turn: u8,
    node: NodeId,
    output: Output,
}

/// A sweep tries them in this order. A `kind` counts the types of message in the order in which the run first sends them.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) enum Strike {
    /// The output leaves while the node's `write`th write of the turn is unsynced. The node then loses power, and stays
    /// down for the rest of the turn, so that no retry repairs its state.
    CrashUnsynced { point: Point, write: u8 },
    /// The messages of this kind and role from earlier turns arrive now. `node.rpc` ignores a copy of a reply, and a
    /// program that waits for the original may go no further without it, so both are tried.
    Late { role: Role, at: Moment, kind: u8, are_copies: bool },
    /// Nothing is unsynced, but the node may not have written what it said.
    Crash(Point),
}

impl Strike {
    pub(super) fn is_crash(self) -> bool {
        matches!(self, Strike::CrashUnsynced { .. } | Strike::Crash(_))
    }
}

/// What is known of a message without its name. A reply is any message to the driver of the turn.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) enum Role {
    ReplyTo(NodeId),
    Request,
}

/// Lists the possible strikes of a run, and applies at most one. The sets are bounded by the turns, nodes and kinds.
#[derive(Default)]
pub(super) struct Striker {
    pub candidates: BTreeSet<Strike>,
    pub has_struck: bool,
    strike: Option<Strike>,
    /// `None` outside of a schedule.
    now: Option<Moment>,
    crash_points: CrashPoints,
    /// How many steps of each node have written in this turn.
    writes: BTreeMap<NodeId, u8>,
    /// The first turn in which each kind of message had each role.
    first_turns: BTreeMap<(u8, Role), u8>,
    held: Vec<Sent>,
}

impl Striker {
    pub(super) fn new(strike: Option<Strike>) -> Striker {
        Striker { strike, ..Striker::default() }
    }

    pub(super) fn is_active(&self) -> bool {
        self.now.is_some()
    }

    pub(super) fn set_crash_points(&mut self, points: CrashPoints) {
        self.crash_points = points;
        self.writes.clear();
    }

    /// Returns the held messages that arrive now, in their order.
    pub(super) fn reach(&mut self, at: Moment) -> Vec<Sent> {
        self.now = Some(at);
        let earlier = || self.first_turns.iter().filter(|(_, turn)| **turn < at.turn).map(|(key, _)| *key);
        let has_driven = earlier().any(|(_, role)| role == Role::ReplyTo(at.driver));
        for (kind, role) in earlier() {
            let is_possible = match role {
                Role::ReplyTo(node) => node == at.driver && at.wave > 0,
                // Between two turns, and when a driver's old requests can meet its new ones.
                Role::Request => at.wave == 0 || at.wave == 1 && has_driven,
            };
            let late = |are_copies| Strike::Late { role, at, kind, are_copies };
            self.candidates.extend(is_possible.then_some(late(true)));
            // Without the driver's first requests, the earlier turns would not take place.
            let is_opening = role == Role::Request && bit_of(kind) == OPENING_KIND;
            self.candidates.extend((is_possible && !is_opening).then_some(late(false)));
        }
        match self.strike {
            // The oldest comes last, so that the newer ones do not repair what it does.
            Some(Strike::Late { at: due, role: Role::Request, .. }) if due == at => {
                self.held.drain(..).rev().collect()
            }
            Some(Strike::Late { at: due, .. }) if due == at => std::mem::take(&mut self.held),
            _ => Vec::new(),
        }
    }

    /// The node to crash after the last step.
    pub(super) fn victim(&mut self, observer: &Observer) -> Option<NodeId> {
        let turn = self.now?.turn;
        let node = observer.node?;
        let write = self.writes.entry(node).or_default();
        *write = WRITES_MAX.min(*write + u8::from(observer.activities.contains(&Activity::Appends)));
        let is_unsynced = observer.activities.contains(&Activity::SendsUnsynced);
        let mut is_due = false;
        for &output in &observer.outputs {
            let point = Point { turn, node, output };
            let strike = match self.crash_points {
                CrashPoints::Unsynced | CrashPoints::All if is_unsynced => {
                    Strike::CrashUnsynced { point, write: *write }
                }
                CrashPoints::All => Strike::Crash(point),
                _ => continue,
            };
            is_due |= self.candidates.insert(strike) && self.strike == Some(strike);
        }
        self.has_struck |= is_due;
        is_due.then_some(node)
    }

    /// The interventions for the messages of one step, from which it removes those that it holds. The simulator will give
    /// the next event `next_event`.
    pub(super) fn hold(&mut self, sent: &mut Vec<Sent>, mut next_event: EventId) -> Vec<Act> {
        let mut acts = Vec::new();
        let Some(now) = self.now else { return acts };
        sent.retain(|&message| {
            if message.from == message.to {
                return true;
            }
            let role = if message.to == now.driver { Role::ReplyTo(now.driver) } else { Role::Request };
            self.first_turns.entry((message.kind, role)).or_insert(now.turn);
            let Some(Strike::Late { role: wanted, at, kind, are_copies }) = self.strike else { return true };
            if now.turn >= at.turn || (message.kind, role) != (kind, wanted) || self.held.len() == HELD_MAX {
                return true;
            }
            let mut event = message.event;
            if are_copies {
                acts.push(Intervention::Duplicate { event, after_us: MS });
                event = next_event;
                next_event.0 += 1;
            }
            acts.push(Intervention::Hold { event });
            self.held.push(Sent { event, ..message });
            are_copies
        });
        acts
    }
}
