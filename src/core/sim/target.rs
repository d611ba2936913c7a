//! Identifies a pending event by what it is, because its number shifts whenever anything before it changes.

use std::fmt;
use std::sync::Arc;

use super::step::{Body, Event};
use super::{Cluster, EventId};
use crate::protocol::Participant;

/// A description of the event that an intervention acts on, such as `AppendEntries n1>n2 @254000` (sent at 254,000 µs)
/// or `election timer n3`.
///
/// Saved runs hold these texts and compare them for equality, so their form must never change.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Target(Arc<str>);

impl Target {
    /// Describes the pending event with this number.
    pub fn of<P: Participant>(cluster: &Cluster<P>, event: EventId) -> Option<Target> {
        cluster.pending(event).and_then(describe).map(|text| Target(text.into()))
    }

    /// The pending event that fits this description: `saved` if it does, or else the only one that does.
    pub fn find<P: Participant>(&self, cluster: &Cluster<P>, saved: EventId) -> Option<EventId> {
        let fits = |event: &Event<P>| describe(event).is_some_and(|text| text == *self.0);
        if cluster.pending(saved).is_some_and(fits) {
            return Some(saved);
        }
        let mut found = cluster.queue().iter().filter(|entry| {
            // A timer that was cancelled or reset stays in the queue for a while.
            let is_stale = matches!(entry.event, Event::Timer { node, timer }
                if cluster.running_timer(node, timer, entry.id).is_none());
            !is_stale && fits(&entry.event)
        });
        found.next().filter(|_| found.next().is_none()).map(|entry| entry.id)
    }
}

impl From<&str> for Target {
    fn from(text: &str) -> Target {
        Target(text.into())
    }
}

impl fmt::Display for Target {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

fn describe<P: Participant>(event: &Event<P>) -> Option<String> {
    Some(match event {
        Event::Message(envelope) => {
            let kind = match &envelope.body {
                Body::Peer(message) => P::message_kind_name(message),
                Body::Request { .. } => "Request",
                Body::Answer { .. } => "Answer",
            };
            format!("{kind} {}>{} @{}", envelope.from, envelope.to, envelope.sent_us)
        }
        Event::Timer { node, timer } => {
            format!("{} timer {node}", P::TIMERS.get(usize::from(P::timer_index(*timer)))?)
        }
        Event::Sync { node, sync, .. } => format!("sync {node} #{}", sync.0),
        Event::Wake { client, .. } => format!("wake {client}"),
        Event::Boot(node) => format!("boot {node}"),
        Event::Script(_) | Event::Chaos => return None,
    })
}
