//! FIFO connections over a network that loses, duplicates and reorders messages.
//!
//! A [`Channel`] gives a protocol what TCP would: each end receives a prefix of what the other end sent, in order and
//! without duplicates. Segments carry sequence numbers and cumulative acknowledgements. Each end also picks a random
//! nonce, so a segment of an earlier connection or incarnation is never taken for part of this one. The exception is
//! the opening message: a late copy of it opens a new connection, on which no further message will arrive.
//!
//! A channel has no timer and sends no acknowledgements of its own. Its owner sends heartbeats with
//! [`Channel::datagram`], calls [`Channel::retransmit`] periodically, and drops the channel when the peer is silent.

use std::collections::VecDeque;

use serde::Serialize;

use crate::sorted::SortedMap;

/// The most messages that can be unacknowledged.
pub const WINDOW: u64 = 1_024;
/// The most segments that one call of [`Channel::retransmit`] returns.
const BURST: usize = 32;
/// The retransmission timeout doubles at most this many times.
const BACKOFF_MAX: u8 = 2;
/// The acceptor's nonce until the opener has learned it.
const UNKNOWN: u32 = 0;

/// What travels over the network.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Segment<M> {
    opener: u32,
    acceptor: u32,
    /// How many messages the sender has received in order.
    ack: u64,
    body: Body<M>,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
enum Body<M> {
    Data { sequence: u64, message: M },
    Datagram(M),
    Reset,
}

impl<M> Segment<M> {
    /// The message that it carries, or `None` for a reset.
    pub fn message(&self) -> Option<&M> {
        match &self.body {
            Body::Data { message, .. } | Body::Datagram(message) => Some(message),
            Body::Reset => None,
        }
    }

    /// The position of its message in the stream, from 0. Datagrams and resets have none.
    pub fn sequence(&self) -> Option<u64> {
        if let Body::Data { sequence, .. } = self.body { Some(sequence) } else { None }
    }

    /// Whether it asks to open a connection.
    pub fn is_opening(&self) -> bool {
        self.acceptor == UNKNOWN && self.sequence() == Some(0)
    }

    /// The reset that tells its sender that there is no such connection. A reset gets no response.
    pub fn refusal(&self) -> Option<Segment<M>> {
        self.message().map(|_| Segment {
            opener: self.opener,
            acceptor: self.acceptor,
            ack: 0,
            body: Body::Reset,
        })
    }
}

/// One end of a connection.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Channel<M> {
    opener: u32,
    acceptor: u32,
    is_opener: bool,
    /// How many messages the peer has acknowledged.
    acknowledged: u64,
    /// The messages after those, each with the time at which it was last sent.
    unacknowledged: VecDeque<(u64, M)>,
    backoff: u8,
    /// How many messages have been received in order.
    received: u64,
    /// Messages that arrived after a gap.
    early: SortedMap<u64, M>,
}

impl<M: Clone> Channel<M> {
    fn new(opener: u32, acceptor: u32, is_opener: bool) -> Self {
        let (unacknowledged, early) = Default::default();
        let received = u64::from(!is_opener);
        Channel { opener, acceptor, is_opener, acknowledged: 0, unacknowledged, backoff: 0, received, early }
    }

    /// Opens a connection with its first message. No other can be sent until the peer has responded.
    pub fn open(message: M, now_us: u64, random: &mut dyn rand::Rng) -> (Self, Segment<M>) {
        let mut channel = Channel::new(random.next_u32(), UNKNOWN, true);
        channel.unacknowledged.push_back((now_us, message.clone()));
        let segment = channel.segment(Body::Data { sequence: 0, message });
        (channel, segment)
    }

    /// Accepts a connection and returns its first message, if the segment opens one.
    pub fn accept(segment: &Segment<M>, random: &mut dyn rand::Rng) -> Option<(Self, M)> {
        let message = segment.message().filter(|_| segment.is_opening())?.clone();
        Some((Channel::new(segment.opener, random.next_u32().max(1), false), message))
    }

    /// Identifies the connection. It is `None` at the opener until the peer has responded, and then the same at both ends.
    pub fn id(&self) -> Option<u32> {
        Some(self.acceptor).filter(|id| *id != UNKNOWN)
    }

    /// Whether a segment from the peer belongs to this connection.
    pub fn owns(&self, segment: &Segment<M>) -> bool {
        let known_to_opener = if self.is_opener { self.acceptor } else { segment.acceptor };
        segment.opener == self.opener && (known_to_opener == UNKNOWN || segment.acceptor == self.acceptor)
    }

    fn segment(&self, body: Body<M>) -> Segment<M> {
        Segment { opener: self.opener, acceptor: self.acceptor, ack: self.received, body }
    }

    /// Appends a message to the stream. Returns `None`, and sends nothing, if the window is full or the peer has not yet
    /// responded. Close the connection in that case, because the stream would have a gap.
    #[must_use]
    pub fn send(&mut self, message: M, now_us: u64) -> Option<Segment<M>> {
        let in_flight = self.unacknowledged.len() as u64;
        self.id().filter(|_| in_flight < WINDOW)?;
        self.unacknowledged.push_back((now_us, message.clone()));
        Some(self.segment(Body::Data { sequence: self.acknowledged + in_flight, message }))
    }

    /// Wraps a message that may be lost, duplicated or reordered, such as a heartbeat. It carries the acknowledgement.
    pub fn datagram(&self, message: M) -> Segment<M> {
        self.segment(Body::Datagram(message))
    }

    /// The segment that tells the peer that this end is closed.
    pub fn reset(&self) -> Segment<M> {
        self.segment(Body::Reset)
    }

    /// Returns the messages that a segment makes deliverable, in order, or `None` if the peer reset the connection.
    /// A segment of another connection delivers nothing.
    pub fn receive(&mut self, segment: Segment<M>) -> Option<Vec<M>> {
        if !self.owns(&segment) {
            return Some(Vec::new());
        }
        if self.acceptor == UNKNOWN {
            self.acceptor = segment.acceptor;
        }
        while self.acknowledged < segment.ack && self.unacknowledged.pop_front().is_some() {
            self.acknowledged += 1;
            self.backoff = 0;
        }
        match segment.body {
            Body::Reset => None,
            Body::Datagram(message) => Some(vec![message]),
            Body::Data { sequence, message } => {
                if (self.received..self.received + WINDOW).contains(&sequence) {
                    self.early.insert(sequence, message);
                }
                let mut messages = Vec::new();
                while let Some(message) = self.early.remove(&self.received) {
                    messages.push(message);
                    self.received += 1;
                }
                Some(messages)
            }
        }
    }

    /// The segments to send again because they have been unacknowledged for `timeout_us`. The timeout backs off while
    /// nothing is acknowledged.
    pub fn retransmit(&mut self, now_us: u64, timeout_us: u64) -> Vec<Segment<M>> {
        let timeout_us = timeout_us.saturating_mul(1 << self.backoff);
        let mut due = Vec::new();
        for (sequence, (sent_us, message)) in (self.acknowledged..).zip(&mut self.unacknowledged).take(BURST)
        {
            // A clock that was set back must not postpone the retransmission.
            if now_us.abs_diff(*sent_us) >= timeout_us {
                *sent_us = now_us;
                due.push(Body::Data { sequence, message: message.clone() });
            }
        }
        if !due.is_empty() {
            self.backoff = (self.backoff + 1).min(BACKOFF_MAX);
        }
        due.into_iter().map(|body| self.segment(body)).collect()
    }
}

#[cfg(test)]
mod tests {
    use std::convert::Infallible;

    use proptest::prelude::*;

    use super::*;

    /// Yields 1, 2, 3, … as nonces.
    struct Nonces(u32);

    impl rand::TryRng for Nonces {
        type Error = Infallible;

        fn try_next_u32(&mut self) -> Result<u32, Infallible> {
            self.0 += 1;
            Ok(self.0)
        }

        fn try_next_u64(&mut self) -> Result<u64, Infallible> {
            self.try_next_u32().map(u64::from)
        }

        fn try_fill_bytes(&mut self, bytes: &mut [u8]) -> Result<(), Infallible> {
            bytes.fill(0);
            Ok(())
        }
    }

    /// An opener, an acceptor, and the segment that connected them.
    fn connected(nonces: &mut Nonces) -> (Channel<u32>, Channel<u32>, Segment<u32>) {
        let (mut opener, opening) = Channel::open(0, 0, nonces);
        assert_eq!(opener.send(1, 0), None);
        let (acceptor, first) = Channel::accept(&opening, nonces).unwrap();
        assert_eq!((first, opener.receive(acceptor.datagram(9))), (0, Some(vec![9])));
        assert_eq!(opener.id(), acceptor.id());
        (opener, acceptor, opening)
    }

    proptest! {
        #[test]
        fn delivers_in_order_exactly_once(picks in prop::collection::vec(0..50usize, 0..150)) {
            let (mut opener, mut acceptor, _) = connected(&mut Nonces(0));
            let sent: Vec<_> = (0..50).map(|message| opener.send(message, 0).unwrap()).collect();
            let mut received = Vec::new();
            for pick in picks {
                received.extend(acceptor.receive(sent[pick].clone()).unwrap());
            }
            for round in 1..=3 {
                opener.receive(acceptor.datagram(0));
                for segment in opener.retransmit(round * 100, 10) {
                    received.extend(acceptor.receive(segment).unwrap());
                }
            }
            prop_assert_eq!(received, Vec::from_iter(0..50));
            prop_assert!(opener.retransmit(1_000, 10).is_empty());
        }
    }

    #[test]
    fn a_replayed_opening_does_not_revive_the_old_stream() {
        let mut nonces = Nonces(0);
        let (mut opener, _, opening) = connected(&mut nonces);
        let old = opener.send(1, 0).unwrap();
        let (mut restarted, _) = Channel::accept(&opening, &mut nonces).unwrap();
        assert_eq!(restarted.receive(old.clone()), Some(vec![]));
        assert_eq!(opener.receive(restarted.send(7, 0).unwrap()), Some(vec![]));
        assert_eq!(opener.receive(opening.refusal().unwrap()), Some(vec![]));
        let refusal = old.refusal().unwrap();
        assert_eq!(refusal.refusal(), None);
        assert_eq!(opener.receive(refusal), None);
    }

    #[test]
    fn the_window_is_bounded_and_retransmission_backs_off() {
        let (mut opener, ..) = connected(&mut Nonces(0));
        assert_eq!((0..2_000).filter_map(|message| opener.send(message, 0)).count() as u64, WINDOW);
        let times = (0..120).filter(|now_us| !opener.retransmit(*now_us, 10).is_empty());
        assert_eq!(Vec::from_iter(times), [10, 30, 70, 110]);
    }
}
