//! What the adversary does in one run. A plan waits for the program's own steps and names no message, so it fits any
//! program, and can be repeated after an edit. Any part of a plan is also a valid plan.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_sim::{ClusterSetup, DiskOptions, InterventionOf, Unsynced};

use super::strikes::{CrashPoints, Moment};
use crate::node::Foreign;
use crate::request::Request;

pub(super) type Act = InterventionOf<Foreign>;

pub(super) const MS: u64 = 1_000;

/// The task of unique IDs promises no more.
pub(super) const CRASHES_MAX: u32 = 10;
/// The slowest that the tasks announce.
pub(super) const SLOW_DISK: DiskOptions = DiskOptions { sync_us_min: 40 * MS, sync_us_max: 40 * MS };
/// The first kind of message in a run, as a bit of [`Selection::Link`]. It asks for votes, promises or versions.
pub(super) const OPENING_KIND: u8 = 1;

pub(super) struct Plan {
    pub style: Style,
    pub setup: ClusterSetup<Foreign>,
    pub seed: u64,
    pub moves: Vec<Move>,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Style {
    /// No faults. It measures the messages per operation.
    Calm,
    /// One of the enumerated delivery orders of a small case.
    Systematic,
    /// A few rounds of faults and requests.
    Rounds,
    /// Each multicast reaches other nodes.
    Quorums,
    /// Requests on both sides of one partition after another.
    SplitBrain,
    /// A schedule, with the strikes that it allows.
    Sweep,
    /// A crash in the middle of an operation, which the client then repeats.
    Recovery,
    /// Several nodes crash, and never return.
    Outage,
    /// Many requests between the faults.
    Long,
    /// The tactics with which `lamplight check` attacks the built-in protocols.
    Tactics,
}

#[derive(Clone)]
pub(super) enum Move {
    Request {
        target: Target,
        request: Request,
    },
    /// A request after all faults are repaired, and the nodes have had time to recover.
    Probe {
        node: NodeId,
        request: Request,
    },
    /// Sends the requests one after another, and stops as soon as the node shows a snapshot.
    FillLog {
        node: NodeId,
        requests: Vec<Request>,
        /// How long each request may take.
        max_us: u64,
    },
    Wait {
        until: Until,
        max_us: u64,
    },
    Apply(Act),
    Crash {
        target: Target,
        unsynced: Unsynced,
        unsent: u16,
    },
    /// Restarts those of the nodes that are down.
    Restart(NodeSet),
    Reboots(Reboots),
    /// It widens the time in which a crash loses a write.
    SlowDisk(Target),
    /// Sets [`Anchor::Mark`].
    Mark(Target),
    /// Partitions this many nodes from the others, starting with the target.
    Isolate {
        target: Target,
        count: u16,
    },
    /// Stalls the cluster until the node's next timer fires.
    Timeout(Target),
    Filter(Filter),
    /// Whenever the node writes, a client sends it each of these requests.
    AskDuringSync {
        node: NodeId,
        requests: Vec<Request>,
    },
    /// Also ends the reboots, and the requests during syncs.
    ClearFilters,
    Release(Release),
    StartTactics,
    /// Numbers the kinds of message anew, so that a greeting at the start is not the [`OPENING_KIND`].
    ForgetKinds,
    /// Delivers the messages that a strike has held for this moment.
    Reach(Moment),
    /// Starts counting a turn's writes, and says where a strike may crash a node.
    CrashPoints(CrashPoints),
}

/// From now on, these nodes crash and restart after a share of the steps in which they do something.
#[derive(Clone, Copy)]
pub(super) struct Reboots {
    pub nodes: NodeSet,
    pub after: Activity,
    pub ppm: u32,
    pub unsynced: Unsynced,
}

/// The node that is `offset` places after the anchor.
#[derive(Clone, Copy)]
pub(super) struct Target {
    pub anchor: Anchor,
    pub offset: u16,
}

#[derive(Clone, Copy)]
pub(super) enum Anchor {
    First,
    /// Unlike the following ones, it stays while the roles change.
    Mark,
    /// The node that got the last request, or whose step ended the last wait.
    Focus,
    /// A node for which no client waits, so that its crash ends no operation.
    Bystander,
    Leader,
    /// Of the nodes that claim to lead, the one with the lowest term.
    OldLeader,
}

impl Anchor {
    pub(super) fn plus(self, offset: u16) -> Target {
        Target { anchor: self, offset }
    }
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Until {
    Deadline,
    /// No message or sync is in flight.
    Quiet,
    /// No client waits for a response.
    Served,
    /// No response is on its way to a client.
    Delivered,
    /// A leader can reach a majority.
    Led,
    /// This many steps have done it.
    Steps(Activity, u32),
    /// A step of this node has done it.
    Does(NodeId, Activity),
    /// The node leads, or is a candidate in a later term than the last node that was waited for. A rival needs only the
    /// same term.
    Campaigns {
        node: NodeId,
        is_rival: bool,
    },
}

/// What a node can be seen to do in a step.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Activity {
    Sends,
    Responds,
    Appends,
    /// Sends or responds while it has unsynced records.
    SendsUnsynced,
    /// Sends a peer the [`OPENING_KIND`], or responds.
    Opens,
    /// Sends a peer another kind, or responds.
    Proceeds,
}

/// Applies to the messages between nodes that are sent from now on.
#[derive(Clone, Copy)]
pub(super) struct Filter {
    pub selection: Selection,
    pub fate: Fate,
}

#[derive(Clone, Copy)]
pub(super) enum Selection {
    /// `kinds` has a bit for each kind of message, in the order in which the run first sends them.
    Link { from: Option<Target>, to: Option<Target>, kinds: u8, ppm: u32 },
    /// Of each step that sends to several nodes, all but a bare majority. After `phases` such steps, all but a
    /// minority, which stalls the operation. It replaces an earlier selection of this kind.
    BeyondQuorum { phases: u32 },
    /// The node's own copy of a multicast of these kinds. Unlike a link to itself, it leaves out the node's replies
    /// to itself, without which the node may have no quorum.
    OwnCopy { node: NodeId, kinds: u8 },
    /// The message that follows this many others.
    Nth(u32),
}

impl Selection {
    pub(super) const ALL: Selection =
        Selection::Link { from: None, to: None, kinds: u8::MAX, ppm: 1_000_000 };

    pub(super) fn sent_by(node: Target) -> Selection {
        Selection::Link { from: Some(node), to: None, kinds: u8::MAX, ppm: 1_000_000 }
    }

    pub(super) fn sent_to(node: Target) -> Selection {
        Selection::Link { from: None, to: Some(node), kinds: u8::MAX, ppm: 1_000_000 }
    }

    pub(super) fn ends(self) -> [Option<Target>; 2] {
        match self {
            Selection::Link { from, to, .. } => [from, to],
            _ => [None; 2],
        }
    }
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Fate {
    Drop,
    Duplicate,
    /// A copy arrives while a slow disk syncs what the original wrote.
    PromptCopy,
    /// A copy arrives seconds later, when a table of recent requests may have expired.
    LateCopy,
    /// By a random time up to this one.
    Delay(u64),
    /// Until a [`Move::Release`].
    Hold,
    /// Until its receiver again sends to its sender, so that an old response meets a new request.
    NextRound,
    /// It arrives on time, and a copy is held.
    HoldCopy,
    /// It arrives on time, and a copy in the next round.
    CopyToNextRound,
}

#[derive(Clone, Copy)]
pub(super) enum Release {
    One,
    /// Those of one kind from one sender.
    Kind,
    /// The rest of the oldest multicast that has reached only a minority.
    Stalled,
    SentBy(NodeId),
    All,
}
