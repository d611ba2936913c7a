//! Reassembles the streams of one node's connections from their segments, as a packet analyzer would.

use std::collections::{BTreeMap, VecDeque};

use lamplight_check::require;
use lamplight_protocol::channel::{Segment, WINDOW};
use lamplight_protocol::{NodeId, wal};
use serde::{Deserialize, Serialize};

use super::turn::{Checked, Stop, Turn, TurnExt};

/// The start of an encoded segment. The acceptor's nonce is 0 until it is known.
#[derive(Clone, Copy, Default, Deserialize)]
pub(super) struct Header {
    opener: u32,
    pub acceptor: u32,
    ack: u64,
}

impl Header {
    pub(super) fn of<M: Serialize>(segment: &Segment<M>) -> Header {
        let mut bytes = Vec::with_capacity(128);
        wal::append(segment, &mut bytes);
        wal::recover(&bytes).records.pop().unwrap_or_default()
    }

    fn nonces(self) -> (u32, u32) {
        (self.opener, self.acceptor)
    }
}

/// One end of a connection.
struct End<M> {
    opener: u32,
    acceptor: u32,
    is_opener: bool,
    received: u64,
    early: BTreeMap<u64, M>,
    acknowledged: u64,
    /// When each unacknowledged message was last sent.
    sent_us: VecDeque<u64>,
}

impl<M> End<M> {
    fn new(header: Header, is_opener: bool) -> Self {
        End {
            opener: header.opener,
            acceptor: 0,
            is_opener,
            received: u64::from(!is_opener),
            early: BTreeMap::new(),
            acknowledged: 0,
            sent_us: VecDeque::new(),
        }
    }
}

/// A segment that arrived on an open connection.
pub(super) struct Heard<M> {
    pub from: NodeId,
    /// The packets that it makes deliverable, in order.
    pub packets: Vec<M>,
    pub is_reset: bool,
}

/// The first transmission of a packet on an open connection.
pub(super) struct Sent<'a, M> {
    pub to: NodeId,
    /// Its position among the step's effects.
    pub effect: usize,
    pub connection: u32,
    /// `None` for the reset that closes the connection.
    pub packet: Option<&'a M>,
}

/// What one step receives and sends on open connections.
pub(super) struct Traffic<'a, M> {
    pub heard: Option<Heard<M>>,
    pub sent: Vec<Sent<'a, M>>,
}

impl<'a, M> Traffic<'a, M> {
    pub(super) fn received(&self) -> &[M] {
        self.heard.as_ref().map_or(&[], |heard| &heard.packets)
    }

    pub(super) fn is_reset(&self) -> bool {
        self.heard.as_ref().is_some_and(|heard| heard.is_reset)
    }

    pub(super) fn packets(&self) -> impl Iterator<Item = (NodeId, &'a M)> {
        self.sent.iter().filter_map(|sent| Some((sent.to, sent.packet?)))
    }

    pub(super) fn closes(&self, peer: NodeId) -> bool {
        self.sent.iter().any(|sent| sent.to == peer && sent.packet.is_none())
    }
}

/// A node's connections of one kind, by peer.
pub(super) struct Wire<M>(BTreeMap<NodeId, End<M>>);

impl<M> Default for Wire<M> {
    fn default() -> Self {
        Wire(BTreeMap::new())
    }
}

impl<M: Clone + Serialize> Wire<M> {
    pub(super) fn accept(&mut self, peer: NodeId, opening: Header) {
        self.0.insert(peer, End::new(opening, false));
    }

    pub(super) fn close(&mut self, peer: NodeId) {
        self.0.remove(&peer);
    }

    /// `None` if the segment belongs to no open connection.
    pub(super) fn receive(&mut self, from: NodeId, segment: &Segment<M>) -> Option<Heard<M>> {
        let (header, end) = (Header::of(segment), self.0.get_mut(&from)?);
        if end.is_opener && end.opener == header.opener && end.acceptor == 0 {
            end.acceptor = header.acceptor;
        }
        let is_unanswered = !end.is_opener && header.acceptor == 0;
        if end.opener != header.opener || (end.acceptor != header.acceptor && !is_unanswered) {
            return None;
        }
        while end.acknowledged < header.ack && end.sent_us.pop_front().is_some() {
            end.acknowledged += 1;
        }
        let mut packets = Vec::new();
        match (segment.message(), segment.sequence()) {
            (None, _) => self.close(from),
            (Some(packet), None) => packets.push(packet.clone()),
            (Some(packet), Some(sequence)) => {
                if sequence >= end.received {
                    end.early.insert(sequence, packet.clone());
                }
                while let Some(packet) = end.early.remove(&end.received) {
                    packets.push(packet);
                    end.received += 1;
                }
            }
        }
        Some(Heard { from, packets, is_reset: segment.message().is_none() })
    }

    /// Follows the segments that a step sends. `stray` is a segment that it received outside any connection.
    pub(super) fn send<'a>(
        &mut self,
        turn: &Turn<'_>,
        stray: Option<&Segment<M>>,
        segments: impl Iterator<Item = (usize, NodeId, &'a Segment<M>)>,
    ) -> Checked<Vec<Sent<'a, M>>> {
        let (node, refused) = (turn.id, stray.map(|segment| Header::of(segment).nonces()));
        let mut sent = Vec::new();
        for (effect, to, segment) in segments {
            let (header, packet) = (Header::of(segment), segment.message());
            if packet.is_none() && refused == Some(header.nonces()) {
                continue;
            }
            if segment.is_opening() && self.0.get(&to).is_none_or(|end| end.opener != header.opener) {
                self.0.insert(to, End::new(header, true));
            }
            let Some(end) = self.0.get_mut(&to).filter(|end| end.opener == header.opener) else {
                require!(
                    packet.is_none(),
                    "{node} sends to {to} on a connection that is not open",
                    "{node} 在未打开的连接上向 {to} 发送消息"
                );
                continue;
            };
            end.acceptor = header.acceptor;
            if let Some(sequence) = segment.sequence() {
                let Some(position) = sequence.checked_sub(end.acknowledged) else { continue };
                if let Some(sent_us) = end.sent_us.get_mut(position as usize) {
                    *sent_us = turn.clock_us();
                    continue;
                }
                end.sent_us.push_back(turn.clock_us());
                if end.sent_us.len() as u64 >= WINDOW {
                    return Err(Stop::Undecided("a connection's window filled up"));
                }
            }
            if packet.is_none() {
                self.close(to);
            }
            sent.push(Sent { to, effect, connection: header.acceptor, packet });
        }
        Ok(sent)
    }

    /// After a chance to retransmit, no message to this peer may have waited for the longest backoff.
    pub(super) fn check_retransmission(&self, turn: &Turn<'_>, peer: NodeId, timeout_ticks: u32) -> Checked {
        let oldest_us = self.0.get(&peer).and_then(|end| end.sent_us.front());
        let waited_us = oldest_us.map_or(0, |sent_us| turn.clock_us().saturating_sub(*sent_us));
        require!(
            waited_us < turn.ticks_us(4 * timeout_ticks),
            "{} does not retransmit a message that {peer} has left unacknowledged for {waited_us} µs",
            "一条消息已有 {waited_us} µs 未被 {peer} 确认，{} 却没有重传",
            turn.id
        );
        Ok(())
    }
}
