//! Pending events as plans name them, and what a plan can do to one.

use super::Party;
use crate::protocol::{Commands, Watched};
use crate::sim::step::{Body, Event};
use crate::sim::{Address, Cluster, EventId, Intervention};
use crate::spelling::same_name;

/// The kinds of messages between clients and nodes.
pub(crate) const CLIENT_KINDS: [&str; 2] = ["Request", "Answer"];
/// The events that are neither messages nor a protocol's timers.
pub(crate) const OTHER_KINDS: [&str; 3] = ["fsync", "wake", "boot"];

/// A message in flight, a running timer, or one of the simulator's own events.
pub struct Pending {
    pub id: EventId,
    pub kind: &'static str,
    /// The sender; `None` if it is not a message.
    pub from: Option<Address>,
    pub to: Address,
    pub is_held: bool,
    /// When the queue will look at it next, in µs.
    pub due_us: u64,
}

/// The pending events from this ID on, oldest first. Messages that the network has already lost are left out.
pub fn pending<P: Watched + Commands>(cluster: &Cluster<P>, first: u32) -> Vec<Pending> {
    let mut all = Vec::new();
    for entry in cluster.queue().iter().filter(|entry| entry.id.0 >= first) {
        let (kind, from, to) = match &entry.event {
            Event::Message(envelope) if !envelope.doomed => {
                let kind = match &envelope.body {
                    Body::Peer(message) => {
                        P::message_kinds(&cluster.setup().options).get(usize::from(P::message_kind(message)))
                    }
                    Body::Request { .. } => CLIENT_KINDS.first(),
                    Body::Answer { .. } => CLIENT_KINDS.last(),
                };
                (kind, Some(envelope.from), envelope.to)
            }
            Event::Timer { node, timer } if cluster.running_timer(*node, *timer, entry.id).is_some() => {
                (P::TIMERS.get(usize::from(P::timer_index(*timer))), None, Address::Node(*node))
            }
            Event::Sync { node, .. } => (OTHER_KINDS.first(), None, Address::Node(*node)),
            Event::Wake { client, .. }
                if cluster.clients().get(client.index()).is_some_and(|actor| actor.wakes_by(entry.id)) =>
            {
                (OTHER_KINDS.get(1), None, Address::Client(*client))
            }
            Event::Boot(node) => (OTHER_KINDS.last(), None, Address::Node(*node)),
            _ => continue,
        };
        let kind = kind.copied().unwrap_or_default();
        all.push(Pending { id: entry.id, kind, from, to, is_held: entry.held, due_us: entry.due_us });
    }
    all.sort_unstable_by_key(|event| event.id);
    all
}

/// Which events a statement means. An empty kind or list matches all.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Pattern {
    pub is_message: bool,
    pub kind: &'static str,
    pub from: Vec<Party>,
    pub to: Vec<Party>,
}

impl Pattern {
    pub(super) fn matches(&self, event: &Pending) -> bool {
        self.is_message == event.from.is_some()
            && (self.kind.is_empty() || same_name(self.kind, event.kind))
            && (self.from.is_empty()
                || event.from.is_some_and(|from| self.from.contains(&Party::Fixed(from))))
            && (self.to.is_empty() || self.to.contains(&Party::Fixed(event.to)))
    }
}

/// What is done to an event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Treatment {
    Allow,
    Drop,
    Hold,
    Release,
    Delay(u64),
    Duplicate(u64),
    Deliver,
    Choose,
}

impl Treatment {
    /// Whether it makes sense for this event. Only such events are counted by `next`, `2nd` and so on.
    pub(super) fn suits(self, event: &Pending) -> bool {
        match self {
            Treatment::Release => event.is_held,
            Treatment::Hold | Treatment::Delay(_) => !event.is_held,
            _ => true,
        }
    }

    /// What an action does to which event, if it is about one.
    pub(crate) fn of(action: &Intervention<String, String>) -> Option<(Treatment, EventId)> {
        let treatment = match *action {
            Intervention::Drop { .. } => Treatment::Drop,
            Intervention::Hold { .. } => Treatment::Hold,
            Intervention::Release { .. } => Treatment::Release,
            Intervention::Delay { by_us, .. } => Treatment::Delay(by_us),
            Intervention::Duplicate { after_us, .. } => Treatment::Duplicate(after_us),
            Intervention::DeliverNow { .. } => Treatment::Deliver,
            Intervention::Choose { .. } => Treatment::Choose,
            _ => return None,
        };
        Some((treatment, action.event()?))
    }

    pub(crate) fn action(self, event: EventId) -> Option<Intervention<String, String>> {
        Some(match self {
            Treatment::Allow => return None,
            Treatment::Drop => Intervention::Drop { event },
            Treatment::Hold => Intervention::Hold { event },
            Treatment::Release => Intervention::Release { event },
            Treatment::Delay(by_us) => Intervention::Delay { event, by_us },
            Treatment::Duplicate(after_us) => Intervention::Duplicate { event, after_us },
            Treatment::Deliver => Intervention::DeliverNow { event },
            Treatment::Choose => Intervention::Choose { event },
        })
    }
}
