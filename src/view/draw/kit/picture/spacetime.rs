//! A space-time picture: a line for each party, its events, and the messages between them.

use serde::Deserialize;

use crate::model::Tone;
use crate::sim::{Address, EventId};

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct SpaceTime {
    /// From top to bottom.
    pub lanes: Vec<Address>,
    pub from_us: u64,
    pub to_us: u64,
    /// In order. Those of other times and parties are not drawn, but a causal chain can pass through them.
    pub events: Vec<Event>,
    pub flights: Vec<Flight>,
    pub has_ticks: bool,
    /// Whether the reader can select a named event, to see its past and its future.
    pub is_selectable: bool,
}

/// One step of one party.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Event {
    /// As a cursor position.
    pub step: u32,
    pub party: Address,
    pub time_us: u64,
    pub name: String,
    pub tags: Vec<Tag>,
    /// Shown until the next event.
    pub note: String,
    /// The title of a period that starts here.
    pub phase: String,
    /// What the party saves for a snapshot, if the cut passes through this event.
    pub saved: Option<i64>,
}

/// A label beside an event.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Tag {
    pub text: String,
    /// One number, or a vector.
    pub stamp: Vec<i64>,
    pub tone: Tone,
    pub status: Option<Status>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Status {
    Waiting,
    Discarded,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Flight {
    pub id: EventId,
    pub from: Address,
    pub to: Address,
    pub sent_step: u32,
    pub sent_us: u64,
    pub due_us: u64,
    pub outcome: Outcome,
    pub text: String,
    pub tone: Tone,
    /// What it adds to a snapshot whose cut it crosses.
    pub amount: Option<i64>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Outcome {
    InFlight,
    ReceivedAt(u32),
    Lost,
}
