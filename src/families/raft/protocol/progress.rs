//! What a leader knows of its followers, and what else belongs to a leadership.

use std::collections::VecDeque;
use std::sync::Arc;

use lamplight_protocol::{NODES_MAX, NodeId, NodeSet};

use super::client::Proposals;
use super::lease::Lease;
use super::log::{Entry, Index};
use super::quorum::majority;
use super::read_index::WaitingReads;
use super::reconfiguration::Change;
use super::snapshot::Outgoing;
use super::{Configuration, Payload, StateMachine};

/// The most nodes of a cluster whose match indexes are sorted in a small buffer.
const SMALL_CLUSTER: u16 = 8;

/// How many messages in flight to one follower a leader abandons per heartbeat interval before it becomes selective about
/// rejections. See [`Progress::is_current_rejection`].
const ABANDONED_MAX: usize = 1024;

/// What a leader knows of one follower (Raft Figure 2: `nextIndex[]`, `matchIndex[]`).
#[derive(Clone, PartialEq, Debug)]
pub struct Progress {
    /// The last index up to which the follower's log is durably the leader's, as a vote for commitment.
    pub match_index: Index,
    /// The last index that the follower has received. Runs ahead of `match_index` only for a node that does
    /// not count.
    pub received_index: Index,
    /// The index of the next entry to send.
    pub next_index: Index,
    /// How entries are sent to it.
    pub state: ProgressState,
    /// The last heartbeat round that it has answered as a member.
    pub acknowledged_round: u64,
    /// False while it is quarantined. Only voters count in majorities, whatever this says.
    pub counts: bool,
    /// The oldest message that was under way at the last heartbeat, by its last index; 0 for none.
    pub(super) oldest_at_heartbeat: Index,
    /// How large the snapshot was that it has installed, in bytes, until it has caught up with the log behind it.
    pub(super) installed_bytes: u32,
    /// How many messages in flight the leader has abandoned since its heartbeat timer last fired.
    pub(super) abandoned: usize,
}

/// How a leader sends entries to a follower. The names are those of etcd and of the thesis, §10.2.1.
#[derive(Clone, PartialEq, Debug)]
pub enum ProgressState {
    /// Where the logs agree is not known: one message at a time.
    Probe {
        /// Whether that message is under way.
        waiting: bool,
    },
    /// The logs agree: entries are sent without waiting for answers.
    Pipeline {
        /// The last index of each message that has not been answered.
        in_flight: VecDeque<Index>,
    },
    /// The follower needs entries that were compacted, so it gets a snapshot.
    Snapshot(Outgoing),
}

impl Progress {
    fn new(next_index: Index) -> Self {
        Progress {
            match_index: 0,
            received_index: 0,
            next_index,
            state: ProgressState::Probe { waiting: false },
            acknowledged_round: 0,
            counts: true,
            oldest_at_heartbeat: 0,
            installed_bytes: 0,
            abandoned: 0,
        }
    }

    /// The last index that the follower is known to hold in the leader's version.
    pub(super) fn held_index(&self) -> Index {
        self.match_index.max(self.received_index)
    }

    /// The follower's log is the leader's up to an index. Returns whether that is news.
    pub(super) fn matched(&mut self, index: Index, counts: bool) -> bool {
        let known = if counts { &mut self.match_index } else { &mut self.received_index };
        let is_news = index > *known;
        *known = (*known).max(index);
        let held = self.held_index();
        self.next_index = self.next_index.max(held + 1);
        match &mut self.state {
            // In a probe, only the answer to the probe itself tells where the logs agree.
            ProgressState::Probe { .. } if held + 1 >= self.next_index => {
                self.state = ProgressState::Pipeline { in_flight: VecDeque::new() };
            }
            ProgressState::Probe { .. } | ProgressState::Snapshot(_) => {}
            ProgressState::Pipeline { in_flight } => {
                while in_flight.front().is_some_and(|last| *last <= held) {
                    in_flight.pop_front();
                }
            }
        }
        is_news
    }

    /// A quarantined follower stores nothing, so after a restart it rejects what it had received.
    pub(super) fn note_rejection(&mut self, previous_log_index: Index) {
        if !self.counts && previous_log_index <= self.received_index {
            self.received_index = 0;
        }
    }

    /// Whether the rejection of the entries after `previous_log_index` calls for a new probe.
    ///
    /// A rejection does not say which copy of a message it answers. On a network that reorders, each of a window's many
    /// rejections could restart the window, and the traffic would multiply with every round trip. Past a budget, only the
    /// rejection that ends a window counts, and the next heartbeat recovers from any other.
    pub(super) fn is_current_rejection(&self, previous_log_index: Index) -> bool {
        let is_last = previous_log_index == self.next_index - 1;
        match self.state {
            ProgressState::Probe { .. } => is_last,
            ProgressState::Pipeline { .. } => {
                (self.held_index() + 1..self.next_index).contains(&previous_log_index)
                    && (is_last || self.abandoned < ABANDONED_MAX)
            }
            ProgressState::Snapshot(_) => false,
        }
    }

    /// The follower's log differs; goes on from `next_index`, one message at a time.
    pub(super) fn probe_from(&mut self, next_index: Index) {
        if let ProgressState::Pipeline { in_flight } = &self.state {
            self.abandoned = self.abandoned.saturating_add(in_flight.len());
        }
        self.next_index = next_index.max(self.held_index() + 1);
        self.state = ProgressState::Probe { waiting: false };
    }

    /// Which entry the next heartbeat asks about, and whether the answer is needed to go on.
    ///
    /// A message that was under way at the heartbeat before and still is was probably lost; asking about the
    /// last entry sent finds out. Otherwise the heartbeat asks about one that is known to match, so that it may
    /// overtake entries without alarm. While a snapshot is sent nothing is known, and index 0 always matches.
    pub(super) fn heartbeat_asks_about(&mut self) -> (Index, bool) {
        match &self.state {
            ProgressState::Probe { .. } => (self.next_index - 1, true),
            ProgressState::Snapshot(_) => (0, false),
            ProgressState::Pipeline { in_flight } => {
                let oldest = in_flight.front().copied().unwrap_or(0);
                let is_stuck = oldest != 0 && oldest == self.oldest_at_heartbeat;
                self.oldest_at_heartbeat = oldest;
                if is_stuck { (self.next_index - 1, true) } else { (self.held_index(), false) }
            }
        }
    }

    /// The follower counts again. What it had received while it did not need not be on its disk, so where the logs agree
    /// is to be found out.
    pub(super) fn count_again(&mut self) {
        self.received_index = 0;
        if matches!(self.state, ProgressState::Pipeline { .. }) {
            self.state = ProgressState::Probe { waiting: false };
        }
        self.counts = true;
    }

    /// The follower has lost what it had: nothing of it counts until it says otherwise.
    pub(super) fn stop_counting(&mut self) {
        *self = Progress { counts: false, ..Progress::new(self.next_index) };
    }
}

/// A transfer of leadership that is under way (thesis §3.10).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Transfer {
    pub(super) to: NodeId,
    pub(super) told: bool,
}

/// What a leader knows of the durable copies of its log.
#[derive(Clone, Copy, Default, Debug)]
pub(super) struct Copies {
    /// A majority holds the log up to here.
    pub(super) majority: Index,
    /// One node less than a majority holds it up to here, which is not enough.
    pub(super) one_less: Index,
    /// Whether some node that is kept out has received more.
    pub(super) kept_out_has_more: bool,
}

/// All that only a leader has. Gone when it steps down.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Leadership<Q> {
    /// One for each node; the leader's own is not used.
    pub(super) progress: Vec<Progress>,
    /// The count of heartbeat rounds.
    pub(super) round: u64,
    /// Members heard from since CheckQuorum counted last.
    heard_from: NodeSet,
    pub(super) reads: WaitingReads<Q>,
    pub(super) lease: Lease,
    pub(super) proposals: Proposals,
    pub(super) transfer: Option<Transfer>,
    /// The readmissions that stand in the log and are not committed.
    pub(super) readmissions: Vec<(NodeId, u64)>,
    pub(super) change: Option<Change>,
    /// Removed servers that still receive heartbeats, and until when.
    pub(super) leaving: NodeSet,
    pub(super) leaving_until_us: u64,
}

impl<Q> Leadership<Q> {
    pub(super) fn new(nodes: u16, next_index: Index) -> Self {
        Leadership {
            progress: (0..nodes).map(|_| Progress::new(next_index)).collect(),
            round: 0,
            heard_from: NodeSet::default(),
            reads: WaitingReads::default(),
            proposals: Proposals::default(),
            transfer: None,
            readmissions: Vec::new(),
            lease: Lease::default(),
            change: None,
            leaving: NodeSet::EMPTY,
            leaving_until_us: 0,
        }
    }

    /// Forgets what is known about these servers.
    pub(super) fn reset_progress(&mut self, nodes: NodeSet, next_index: Index) {
        for node in nodes.iter() {
            if let Some(progress) = self.progress.get_mut(node.index()) {
                *progress = Progress::new(next_index);
            }
        }
    }

    /// Learns what earlier leaders left uncommitted, so that a retried command is not appended again.
    pub(super) fn remember_uncommitted<'a, M: StateMachine>(
        &mut self,
        entries: impl Iterator<Item = (Index, &'a Arc<Entry<M>>)>,
    ) {
        for (index, entry) in entries {
            match entry.payload {
                Payload::Command { client, request, .. } => self.proposals.found(client, request, index),
                Payload::Readmit { node, incarnation } => self.readmissions.push((node, incarnation)),
                _ => {}
            }
        }
    }

    pub(super) fn heard(&mut self, from: NodeId) {
        self.heard_from.insert(from);
    }

    pub(super) fn take_heard_from(&mut self) -> NodeSet {
        std::mem::take(&mut self.heard_from)
    }

    /// Up to which index a node counts as holding the log, the leader's own being durable up to `own_index`. Nodes that are
    /// kept out hold nothing that counts, unless a rule is broken on purpose.
    fn copied(&self, node: NodeId, (leader, own_index): (NodeId, Index), count_kept_out: bool) -> Index {
        match self.progress.get(node.index()) {
            _ if node == leader => own_index,
            Some(progress) if progress.counts => progress.match_index,
            Some(progress) if count_kept_out => progress.received_index,
            _ => 0,
        }
    }

    /// The nodes that hold the log up to `index`.
    pub(super) fn holders(&self, index: Index, own: (NodeId, Index), count_kept_out: bool) -> NodeSet {
        let nodes = (0..self.progress.len() as u16).map(NodeId);
        nodes.filter(|node| self.copied(*node, own, count_kept_out) >= index).collect()
    }

    /// Whether [`Leadership::copies`] can tell of anything beyond this index: a quick look that spares most of the counting. All
    /// nodes count for it, and one less than a majority is enough, because a rule may be broken on purpose.
    pub(super) fn may_have_copied_beyond(&self, index: Index, voters: u16, own: (NodeId, Index)) -> bool {
        let nodes = (0..self.progress.len() as u16).map(NodeId);
        nodes.filter(|node| self.copied(*node, own, true) > index).count() + 1 >= majority(voters)
    }

    /// How far the log is copied, counted over all voters. During joint consensus, the slower majority decides.
    pub(super) fn copies(
        &self,
        quorums: &Configuration,
        own: (NodeId, Index),
        count_kept_out: bool,
    ) -> Copies {
        let (mut majority, mut one_less) = self.copies_among(quorums.voters, own, count_kept_out);
        if quorums.is_joint() {
            let old = self.copies_among(quorums.old_voters, own, count_kept_out);
            (majority, one_less) = (majority.min(old.0), one_less.min(old.1));
        }
        let mut others = self.progress.iter().enumerate().filter(|(node, _)| *node != own.0.index());
        let kept_out_has_more =
            others.any(|(_, progress)| !progress.counts && progress.received_index > majority);
        Copies { majority, one_less, kept_out_has_more }
    }

    /// The last index that a majority of `voters` holds, and the last that one voter fewer holds.
    fn copies_among(&self, voters: NodeSet, own: (NodeId, Index), count_kept_out: bool) -> (Index, Index) {
        let select = |buffer: &mut [Index]| {
            let mut count = 0;
            for (node, slot) in voters.iter().zip(buffer.iter_mut()) {
                *slot = self.copied(node, own, count_kept_out);
                count += 1;
            }
            let indexes = buffer.get_mut(..usize::from(count))?;
            indexes.sort_unstable_by(|a, b| b.cmp(a));
            let needed = majority(count);
            Some((*indexes.get(needed - 1)?, *indexes.get(needed.saturating_sub(2))?))
        };
        // This runs for most responses, and clearing the large buffer takes longer than counting a usual cluster.
        let is_small = voters.without(NodeSet::all(SMALL_CLUSTER)).is_empty();
        let found = match is_small {
            true => select(&mut [0; SMALL_CLUSTER as usize]),
            false if voters.len() <= NODES_MAX => select(&mut [0; NODES_MAX as usize]),
            false => None,
        };
        found.unwrap_or((0, 0))
    }

    /// The nodes that have answered a heartbeat round, the leader included.
    pub(super) fn acknowledgements(&self, leader: NodeId, round: u64, count_kept_out: bool) -> NodeSet {
        let acknowledged = |(node, progress): &(NodeId, &Progress)| {
            let may_count = progress.counts || count_kept_out;
            *node == leader || (may_count && progress.acknowledged_round >= round)
        };
        (0..).map(NodeId).zip(&self.progress).filter(acknowledged).map(|(node, _)| node).collect()
    }
}
