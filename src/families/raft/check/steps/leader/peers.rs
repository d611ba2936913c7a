//! What the responses of this term prove about each follower, and which followers the leader must serve.

use std::collections::VecDeque;

use lamplight_protocol::{NodeId, NodeSet};

use super::super::quorum::{members, reached};
use super::super::turn::Turn;
use super::snapshots::Sending;
use crate::protocol::message::AppendResult;
use crate::protocol::{Configuration, Index, Message, Timer};

#[derive(Clone, Default)]
pub(super) struct Peer {
    pub(super) is_quarantined: bool,
    pub(super) match_index: Index,
    /// The latest round of heartbeats that it has acknowledged as a member.
    pub(super) round: u64,
    /// The last index of each unacknowledged AppendEntries since the leader last went back.
    pub(super) in_flight: VecDeque<Index>,
    /// The last index of the latest AppendEntries with entries, and whether the peer has sent anything since.
    pub(super) sent_index: Index,
    pub(super) has_responded: bool,
    /// The leader's own `nextIndex` before this step.
    pub(super) next_index: Index,
    pub(super) sending: Option<Sending>,
}

/// What the message of this step means for the leader.
#[derive(Clone, Copy, Default)]
pub(super) struct News {
    /// Whether it responds to an AppendEntries of this term.
    pub(super) is_append_response: bool,
    pub(super) has_match: bool,
    /// The follower that must be sent a snapshot chunk now.
    pub(super) needs_chunk: Option<NodeId>,
}

pub(super) struct Peers {
    peers: Vec<Peer>,
    /// The members that have responded since the last CheckQuorum.
    pub(super) heard: NodeSet,
    /// The highest round in any AppendEntries, before and after this step.
    pub(super) previous_round: u64,
    pub(super) round: u64,
    pub(super) snapshot_bytes_max: u32,
    /// Removed servers, which are served for one more election timeout.
    leaving: NodeSet,
    leaving_until_us: u64,
}

impl Peers {
    pub(super) fn new(nodes: u16) -> Peers {
        Peers {
            peers: vec![Peer::default(); nodes.into()],
            heard: NodeSet::EMPTY,
            previous_round: 0,
            round: 0,
            snapshot_bytes_max: 0,
            leaving: NodeSet::EMPTY,
            leaving_until_us: 0,
        }
    }

    pub(super) fn get(&self, node: NodeId) -> Option<&Peer> {
        self.peers.get(node.index())
    }

    pub(super) fn get_mut(&mut self, node: NodeId) -> Option<&mut Peer> {
        self.peers.get_mut(node.index())
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &Peer> {
        self.peers.iter()
    }

    pub(super) fn match_index(&self, node: NodeId) -> Index {
        self.get(node).map_or(0, |peer| peer.match_index)
    }

    pub(super) fn counts(&self, node: NodeId) -> bool {
        self.get(node).is_some_and(|peer| !peer.is_quarantined)
    }

    /// The last index that a quorum has stored durably.
    pub(super) fn stored(&self, turn: &Turn, configuration: &Configuration) -> Index {
        reached(configuration, |node| {
            if node == turn.id { turn.node.durable_index() } else { self.match_index(node) }
        })
    }

    /// The latest round that a quorum has acknowledged; `u64::MAX` if the leader alone is a quorum.
    pub(super) fn confirmed_round(&self, turn: &Turn, configuration: &Configuration) -> u64 {
        reached(configuration, |node| {
            if node == turn.id { u64::MAX } else { self.get(node).map_or(0, |peer| peer.round) }
        })
    }

    /// The servers that it replicates to while `latest` is its configuration.
    pub(super) fn recipients(&self, turn: &Turn, latest: &Configuration) -> NodeSet {
        members(latest)
            .union(members(&turn.after.committed))
            .union(self.leaving)
            .without(NodeSet::of(turn.id))
    }

    pub(super) fn receive(&mut self, turn: &Turn) -> News {
        self.previous_round = self.round;
        let mut news = News::default();
        let Some((from, message)) = turn.message().filter(|_| turn.before.leads()) else { return news };
        let counts = match *message {
            Message::AppendEntriesResponse { term, counts, .. }
            | Message::InstallSnapshotResponse { term, counts, .. }
                if term == turn.before.term =>
            {
                counts
            }
            Message::Readmit { term, .. } if term <= turn.before.term => false,
            _ => return news,
        };
        let Some(peer) = self.peers.get_mut(from.index()) else { return news };
        if counts {
            self.heard.insert(from);
        } else if !peer.is_quarantined {
            *peer = Peer { is_quarantined: true, next_index: peer.next_index, ..Peer::default() };
        }
        if counts && std::mem::take(&mut peer.is_quarantined) {
            peer.in_flight.clear();
        }
        peer.has_responded = true;
        let mut matched = None;
        match *message {
            Message::AppendEntriesResponse { result: AppendResult::OldTerm, .. } => {}
            Message::AppendEntriesResponse { round, result, .. } => {
                news.is_append_response = true;
                peer.round = peer.round.max(if counts { round } else { 0 });
                news.needs_chunk = peer.sending.filter(|sending| sending.is_overdue(round)).map(|_| from);
                match result {
                    AppendResult::Matched { match_index } => matched = Some(match_index),
                    _ => peer.in_flight.clear(),
                }
            }
            Message::InstallSnapshotResponse { last_included_index, installed: true, .. } => {
                matched = peer
                    .sending
                    .take_if(|sending| sending.index == last_included_index)
                    .map(|sent| sent.index);
            }
            Message::InstallSnapshotResponse {
                last_included_index, offset_bytes, bytes_received, ..
            } => {
                let sending = peer.sending.as_mut().filter(|sending| sending.index == last_included_index);
                news.needs_chunk = sending
                    .is_some_and(|sending| sending.confirm(offset_bytes, bytes_received))
                    .then_some(from);
            }
            _ => {}
        }
        if let Some(index) = matched {
            news.has_match = true;
            peer.in_flight.retain(|last| *last > index);
            peer.match_index = peer.match_index.max(if counts { index } else { 0 });
        }
        news
    }

    /// Nothing is known about a server that joins, whatever it acknowledged as an earlier member.
    pub(super) fn follow_configuration(&mut self, turn: &Turn) {
        let (mut index, mut configuration) = turn.history.configuration(turn.after.commit);
        let remaining = members(&configuration);
        while index > turn.before.commit {
            (index, configuration) = turn.history.configuration(index - 1);
            self.leaving = self.leaving.union(members(&configuration)).without(remaining);
            self.leaving_until_us = turn.clock_us() + turn.options.election_timeout_us_max;
        }
        let mut forgotten = NodeSet::EMPTY;
        if turn.fired(Timer::Heartbeat) && turn.clock_us() >= self.leaving_until_us {
            forgotten = std::mem::take(&mut self.leaving).without(members(&turn.before.configuration));
        }
        let added =
            members(&turn.after.configuration).without(self.recipients(turn, &turn.before.configuration));
        for node in forgotten.union(added).iter() {
            if let Some(peer) = self.get_mut(node) {
                *peer = Peer::default();
            }
        }
    }
}
