//! A stretch of a run as plain data, so that the planner is compiled once for all protocols.

use lamplight_draw::kit::traffic::{Obstacle, Progress, TokenLabel};

use super::Because;
use crate::Lang;
use crate::sim::{Address, EventId};

const SLOW_US: u64 = 100_000;

/// The steps and losses of a stretch, in their recorded order, and its messages.
pub struct Log {
    /// The cursor and the virtual time before the first event.
    pub(super) from: u32,
    pub(super) from_us: u64,
    pub(super) events: Vec<Event>,
    pub(super) flights: Vec<Flight>,
    pub(super) shows_load: bool,
    pub(super) narrator: Box<dyn Narrator>,
}

/// A step, or the end of a message between two steps. Events and flights refer to each other by index.
#[derive(Clone, Copy)]
pub(super) struct Event {
    pub kind: EventKind,
    /// The cursor after it.
    pub cursor: u32,
    pub virtual_us: u64,
    pub party: Option<Address>,
    /// The message that arrives or is lost.
    pub flight: Option<usize>,
    pub cause: Option<usize>,
    /// Whether it is a milestone, an intervention or a violation.
    pub is_stop: bool,
    pub is_violation: bool,
    /// Whether a client gets its final response.
    pub is_served: bool,
    /// The weight of its leading reason.
    pub weight: u8,
    /// Equal for milestones whose leading reasons are of one kind.
    pub reason_kind: Option<usize>,
    /// Whether a rule that is broken on purpose affects it.
    pub breaks_rule: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum EventKind {
    Arrival,
    Loss,
    /// A message reaches a paused node, which will read it when it resumes.
    Backlog,
    Timer(u8),
    Sync,
    Boot,
    /// A client is given a command.
    Command,
    /// A client sends a request.
    Ask,
    /// Any other intervention, with its code in the recording.
    Fault(u8),
}

impl Event {
    pub(super) fn is_fault(&self) -> bool {
        matches!(self.kind, EventKind::Fault(_))
    }

    pub(super) fn is_intervention(&self) -> bool {
        self.is_fault() || self.kind == EventKind::Command
    }

    pub(super) fn is_step(&self) -> bool {
        !matches!(self.kind, EventKind::Loss | EventKind::Backlog)
    }
}

/// One message.
#[derive(Clone, Copy)]
pub(super) struct Flight {
    pub id: EventId,
    pub from: Address,
    pub to: Address,
    pub kind: u8,
    pub is_response: bool,
    /// Whether it is a heartbeat, the response to one, part of a redirect, or internal to a replica group.
    pub is_routine: bool,
    pub is_internal: bool,
    /// Whether its sender crashed or paused before the log began.
    pub has_lost_sender: bool,
    /// `None` if that happens outside the log.
    pub sent: Option<usize>,
    pub end: Option<usize>,
    /// Set if it ends by being lost.
    pub obstacle: Option<Obstacle>,
    /// Where it first appears. A paused node's backlog has already made the trip.
    pub start: Progress,
}

impl Flight {
    pub(super) fn is_sent_before(&self, event: usize) -> bool {
        self.sent.is_none_or(|sent| sent < event)
    }

    pub(super) fn ends_before(&self, event: usize) -> bool {
        self.end.is_some_and(|end| end < event)
    }
}

impl Log {
    /// The cursor after this many events.
    pub(super) fn cursor_after(&self, events: usize) -> u32 {
        self.last_of(events).map_or(self.from, |event| event.cursor)
    }

    pub(super) fn virtual_us_after(&self, events: usize) -> u64 {
        self.last_of(events).map_or(self.from_us, |event| event.virtual_us)
    }

    fn last_of(&self, events: usize) -> Option<&Event> {
        self.events.get(events.checked_sub(1)?)
    }

    /// How many events have happened when the cursor has just arrived here.
    pub(super) fn events_until(&self, cursor: u32) -> usize {
        if cursor <= self.from { 0 } else { self.events.partition_point(|event| event.cursor < cursor) + 1 }
    }

    /// Whether so much time passes before it ends that a reader would forget it.
    pub(super) fn is_slow(&self, flight: &Flight) -> bool {
        let is_slow =
            |(sent, end)| self.virtual_us_after(end + 1) > self.virtual_us_after(sent + 1) + SLOW_US;
        !self.shows_load && flight.sent.zip(flight.end).is_some_and(is_slow)
    }

    pub(super) fn flight_of(&self, event: &Event) -> Option<&Flight> {
        self.flights.get(event.flight?)
    }

    /// The message that ends in an event, unless it only arrives within a replica group.
    pub(super) fn outer_flight(&self, event: &Event) -> Option<usize> {
        let is_internal = self.flight_of(event)?.is_internal;
        event.flight.filter(|_| !is_internal || event.kind != EventKind::Arrival)
    }

    /// A completed sync continues the event that asked for it. So does replication within a group.
    pub(super) fn root(&self, mut event: usize) -> usize {
        let continues = |it: &&Event| it.kind == EventKind::Sync || it.flight != self.outer_flight(it);
        while let Some(cause) = self.events.get(event).filter(continues).and_then(|it| it.cause) {
            event = cause;
        }
        event
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Change {
    Crash,
    Restart,
    Cut {
        from: Address,
        to: Address,
    },
    /// A parameter of a clock, a disk or the network.
    Setting,
}

/// Words for a log's flights and events.
pub(super) trait Narrator {
    fn label(&self, flight: usize, lang: Lang) -> Option<TokenLabel>;

    /// Divides messages into groups, each of which one sentence can tell.
    fn alike(&self, flights: &[usize], lang: Lang) -> Vec<Vec<usize>>;

    /// The sentence of such a group, if the family has one. It gives a reason only if all the messages have the same.
    fn action(&self, flights: &[usize], has_reason: bool, lang: Lang) -> Option<String>;

    /// What a sentence can quote of a message.
    fn content(&self, flight: usize, lang: Lang) -> Option<String>;

    /// The family's short sentence for a step that each of these parties has taken.
    fn outcome(&self, event: usize, parties: &[Address], has_reason: bool, lang: Lang) -> Option<String>;

    /// The reasons that `action` and `outcome` give, without the names of those who act.
    fn reason_to_send(&self, flight: usize, lang: Lang) -> Option<Because>;
    fn reason_of_step(&self, event: usize, lang: Lang) -> Option<Because>;

    /// An intervention's sentence, or the first one of a step's narration.
    fn sentence(&self, event: usize, lang: Lang) -> String;

    /// What a fault does, if that matters for telling it with others.
    fn change(&self, event: usize) -> Option<Change>;

    /// Writes a sentence with the names of the run's parties.
    fn write(&self, lang: Lang, write: &dyn Fn(&dyn crate::names::Names) -> String) -> String;
}
