//! The schedules of the systematic search for the workloads that rely on majorities.
//!
//! A schedule only arranges that consecutive majorities have as few nodes in common as possible. Its last turn asks a
//! majority that knows nothing else, so a forgotten write or a miscounted reply becomes a violation.

use lamplight_protocol::NodeId;

use crate::grader::search::requests::Intent;
use crate::options::Workload;

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);
const D: NodeId = NodeId(3);
const E: NodeId = NodeId(4);

pub(super) struct Schedule {
    pub turns: Vec<Turn>,
    /// Its disk is slow, and every message arrives twice, so that the node has something to answer during a sync.
    pub slow: Option<NodeId>,
    /// Whether the nodes are numbered in reverse, because ties between ballots may be broken either way.
    pub is_mirrored: bool,
}

/// One node runs an election or an operation.
#[derive(Clone, Copy)]
pub(super) struct Turn {
    pub driver: NodeId,
    /// The nodes that get its first kind of message, such as a request for votes or promises.
    pub quorum: &'static [NodeId],
    /// The nodes that get its other messages.
    pub reach: &'static [NodeId],
    /// The nodes that miss its first kind of message, and get the others only when it resumes.
    pub late: &'static [NodeId],
    pub start: Start,
    pub load: Load,
    pub intent: Intent,
}

/// How many requests a Raft leader gets in its turn.
#[derive(Clone, Copy)]
pub(super) enum Load {
    Requests(u8),
    /// Up to the one that makes it compact its log. The followers then compact when they next hear from a leader,
    /// whatever threshold the program has chosen.
    UntilCompaction,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Start {
    /// A new attempt. A leader continues its term.
    Anew,
    /// The driver restarts first.
    Reboot,
    /// It campaigns in the same term as the last driver.
    Rival,
    /// The messages that its last turn held back now arrive.
    Resume,
}

/// One update that succeeds.
const fn whole(driver: NodeId, quorum: &'static [NodeId]) -> Turn {
    partial(driver, quorum, quorum)
}

const fn partial(driver: NodeId, quorum: &'static [NodeId], reach: &'static [NodeId]) -> Turn {
    Turn {
        driver,
        quorum,
        reach,
        late: &[],
        start: Start::Anew,
        load: Load::Requests(1),
        intent: Intent::Update,
    }
}

const fn read(driver: NodeId, quorum: &'static [NodeId]) -> Turn {
    Turn { intent: Intent::Read, ..whole(driver, quorum) }
}

impl Turn {
    const fn start(self, start: Start) -> Turn {
        Turn { start, ..self }
    }

    const fn requests(self, requests: u8) -> Turn {
        Turn { load: Load::Requests(requests), ..self }
    }

    const fn late(self, late: &'static [NodeId]) -> Turn {
        Turn { late, ..self }
    }
}

impl Schedule {
    fn of(turns: &[Turn]) -> Schedule {
        Schedule { turns: turns.to_vec(), slow: None, is_mirrored: false }
    }

    fn slow(self, node: NodeId) -> Schedule {
        Schedule { slow: Some(node), ..self }
    }

    fn mirrored(self) -> Schedule {
        Schedule { is_mirrored: true, ..self }
    }

    pub(super) fn nodes(&self) -> u16 {
        if self.turns.iter().any(|turn| turn.quorum.contains(&E)) { 5 } else { 3 }
    }
}

pub(super) fn all(workload: Workload) -> Vec<Schedule> {
    match workload {
        Workload::Paxos => paxos(),
        Workload::Register => register(),
        Workload::Election => elections(),
        Workload::Replication => logs().into_iter().chain(elections()).collect(),
        Workload::Kv => logs().into_iter().chain(snapshots()).chain(elections()).collect(),
        _ => Vec::new(),
    }
}

/// Only the common node knows what the first majority has done.
fn handovers() -> [Schedule; 2] {
    [
        Schedule::of(&[whole(A, &[A, B]), read(C, &[B, C])]).slow(B),
        Schedule::of(&[whole(A, &[A, B]), read(C, &[A, C])]).slow(A),
    ]
}

fn paxos() -> Vec<Schedule> {
    let stalled = partial(A, &[A, B], &[A]);
    let resumed = whole(A, &[A, B]).start(Start::Resume);
    // Only B's promise to C keeps A's proposal from being chosen as well.
    let duel = [stalled, partial(C, &[B, C], &[C]), resumed, whole(C, &[B, C]).start(Start::Resume)];
    let mut schedules = vec![
        Schedule::of(&duel).slow(B),
        Schedule::of(&duel).mirrored(),
        // The same duel for an acceptor that has already accepted a value.
        Schedule::of(&[
            stalled,
            partial(B, &[B, C], &[B]).late(&[A]),
            partial(C, &[A, C], &[C]),
            whole(B, &[A, B]).start(Start::Resume),
            whole(C, &[A, C]).start(Start::Resume),
        ])
        .slow(A),
        // B's last write is a promise, but only B knows the chosen value.
        Schedule::of(&[whole(A, &[A, B]), partial(C, &[B, C], &[]), whole(C, &[B, C]).start(Start::Reboot)]),
        // B accepts E's proposal without having promised.
        Schedule::of(&[
            partial(A, &[A, B, C], &[A]),
            partial(E, &[C, D, E], &[B, D, E]),
            resumed,
            whole(C, &[A, B, C]),
        ]),
        // A's second ballot gets no promise but its own.
        Schedule::of(&[stalled, whole(C, &[B, C]), partial(A, &[A], &[A, B])]),
        // A's next ballot may equal its first one, with another value.
        Schedule::of(&[partial(A, &[A, B], &[B]), whole(A, &[A, C]).start(Start::Reboot), whole(B, &[B, C])]),
        // The same, if the others can promise before A's own disk has.
        Schedule::of(&[partial(A, &[A, B, C], &[B]), whole(A, &[A, C]), whole(B, &[B, C])]).slow(A),
        // Only the ballots tell that A's value is newer than C's.
        Schedule::of(&[stalled, partial(C, &[B, C], &[C]), whole(A, &[A, B]), whole(C, &[A, C])]),
        // Most of the last majority has accepted a value that was not chosen.
        Schedule::of(&[partial(A, &[A, B, C], &[A, B]), whole(E, &[C, D, E]), whole(B, &[A, B, C])]),
        // Three of five nodes accept A's value, but not in one ballot.
        Schedule::of(&[
            partial(A, &[A, B, C], &[A, B]),
            partial(E, &[C, D, E], &[E]),
            partial(A, &[A, C, D], &[A, C]),
            whole(D, &[B, D, E]),
        ]),
    ];
    schedules.extend(handovers());
    schedules
}

fn register() -> Vec<Schedule> {
    // Two writes pick the same version, and a read has to finish the one that wins the tie.
    let tie = [partial(C, &[B, C], &[C]), whole(A, &[A, B]), read(B, &[B, C]), read(A, &[A, B])];
    let mut schedules = Vec::from(handovers());
    schedules.extend([
        Schedule::of(&tie),
        Schedule::of(&tie).mirrored(),
        // A read has to finish the write.
        Schedule::of(&[partial(A, &[A, B], &[A]), read(A, &[A, B]), read(C, &[B, C])]).slow(B),
        // Only an old reply can complete A's second operation.
        Schedule::of(&[whole(A, &[A, B]), whole(C, &[B, C]), read(A, &[A])]),
        Schedule::of(&[whole(A, &[A, B]), partial(A, &[A, B], &[A]), read(C, &[B, C])]),
        // A's next version may equal its first one, with another value.
        Schedule::of(&[
            partial(A, &[A, B], &[B]),
            whole(A, &[A, C]).start(Start::Reboot),
            read(B, &[B, C]),
            read(C, &[A, C]),
        ]),
    ]);
    schedules
}

/// Two candidates ask for one node's vote in the same term.
fn elections() -> Vec<Schedule> {
    let elect = |driver, quorum| whole(driver, quorum).requests(0);
    let first = elect(A, &[A, B]);
    let rival = elect(C, &[B, C]).start(Start::Rival);
    vec![
        Schedule::of(&[first, rival]).slow(B),
        Schedule::of(&[first, elect(C, &[A, C]).start(Start::Rival)]).slow(A),
        // B votes for A in two terms.
        Schedule::of(&[first, first.start(Start::Reboot), rival]),
        // Only an old vote can elect A in its second term.
        Schedule::of(&[first, elect(A, &[A]), rival]),
    ]
}

/// The last candidate is the node that may lack a committed entry.
fn logs() -> Vec<Schedule> {
    let all = &[A, B, C];
    vec![
        Schedule::of(&[whole(A, &[A, B]), read(B, all)]).slow(B),
        Schedule::of(&[whole(A, &[A, B]), read(A, all).start(Start::Reboot)]).slow(A),
        // C has a part of the term's entries.
        Schedule::of(&[whole(A, all), whole(A, &[A, B]), read(C, all)]),
        // The common node replaces an entry.
        Schedule::of(&[
            partial(A, &[A, B], &[A]),
            partial(C, &[B, C], &[A, C]),
            read(A, all).start(Start::Reboot),
        ])
        .slow(A),
        // A leads again after its log was replaced by a shorter one, of which B knows nothing.
        Schedule::of(&[
            partial(A, &[A, B, C], &[A, B]).requests(3),
            partial(C, &[C, D, E], &[A, C, D, E]),
            partial(A, &[A, D, E], &[A, D]),
            read(E, &[A, B, C, D, E]),
        ]),
        // The same, but it is A's own copy that is missing.
        Schedule::of(&[
            partial(A, &[A, B], &[A]).requests(3),
            partial(C, &[B, C], all),
            whole(A, &[A, B]),
            read(A, all).start(Start::Reboot),
        ])
        .slow(A),
        // Figure 8 of the Raft paper.
        Schedule::of(&[
            partial(A, &[A, B], &[A]),
            partial(C, &[B, C], &[C]),
            whole(A, &[A, B]).start(Start::Reboot).requests(0),
            read(C, all).start(Start::Reboot),
        ]),
    ]
}

/// A snapshot replaces all that a node has on disk, so its term, its vote and its last entry have to survive that.
fn snapshots() -> Vec<Schedule> {
    let fill = |quorum| Turn { load: Load::UntilCompaction, ..whole(A, quorum) };
    // B votes, and then takes or receives a snapshot of an older term's entries.
    let again = whole(A, &[A, B]).start(Start::Reboot).requests(0);
    let rival = whole(C, &[B, C]).start(Start::Rival).requests(0);
    vec![
        // C gets the log as a snapshot.
        Schedule::of(&[whole(A, &[A, B]).requests(12), whole(A, &[A, C]), read(C, &[A, B, C])]).slow(C),
        Schedule::of(&[fill(&[A, B, C]), again, rival]),
        Schedule::of(&[fill(&[A, C]), again, rival]),
        // No entry commits unless B can continue from its snapshot.
        Schedule::of(&[fill(&[A, B]), again]),
    ]
}
