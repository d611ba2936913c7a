//! A story as plain data, in one language.

use serde::{Deserialize, Serialize};

use crate::model::{Cell, Tone};
use crate::sim::Address;

/// How a run came to a failure or to a step.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Story {
    /// What went wrong, or which step is explained.
    pub headline: String,
    /// The broken rule that is to blame, or else what is known about why it can happen. It may be empty.
    pub cause: String,
    /// The cluster, its options and its faults, in one line.
    pub summary: String,
    /// The parties that appear, from left to right.
    pub lanes: Vec<Lane>,
    /// In the order of their steps.
    pub passages: Vec<Passage>,
    /// The violated properties, how many of the messages are shown, and the broken rules.
    pub footer: String,
    /// The cursor position before its first step.
    pub start_step: u32,
    /// The step at which it ends, counted from 1.
    pub step: u32,
    /// Whether it ends in a failure that a client sees.
    pub ends_in_harm: bool,
    /// Whether a request with `shows_all` would show more messages.
    pub omits_messages: bool,
    /// The same faults with all rules intact, if any rule is broken.
    pub restored: Option<Restored>,
}

/// The column of a party.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Lane {
    /// Whose it is.
    pub address: Address,
    /// Its role name, or else its address.
    pub name: String,
}

/// A run with its broken rules restored.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Restored {
    /// Its link, without `#`.
    pub link: String,
    /// What happens in it, in a sentence.
    pub outcome: String,
}

/// A few sentences, and the part of the diagram that they tell.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Passage {
    /// Its part in the story.
    pub kind: PassageKind,
    /// Bold words before the text, such as "The harm." It may be empty.
    pub label: String,
    /// The sentences.
    pub text: String,
    /// Its last step, counted from 1.
    pub step: u32,
    /// From top to bottom.
    pub rows: Vec<Row>,
}

/// The part that a passage has in its story.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PassageKind {
    /// What leads to the other passages.
    Plain,
    /// A broken rule acts.
    Rule,
    /// A property is violated.
    Failure,
    /// The step that is explained.
    Subject,
}

/// A line of the diagram.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Row {
    /// An arrow, where the message arrives or is lost.
    Message(StoryMessage),
    /// A label beside a lane, or across all lanes if it has no party.
    Event {
        /// Where it happens.
        party: Option<Address>,
        /// How it is marked.
        kind: EventKind,
        /// A few words.
        text: String,
    },
    /// The end of a node's log, or the value that it holds. It shares the line of the row before it if there is room.
    State {
        /// Whose.
        party: Address,
        /// Oldest first.
        cells: Vec<Cell>,
    },
    /// Idle time.
    Gap {
        /// Such as "212 ms later".
        text: String,
    },
}

/// A message of the diagram.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct StoryMessage {
    /// Its sender.
    pub from: Address,
    /// Its receiver.
    pub to: Address,
    /// Its kind, such as `AppendEntries`.
    pub name: String,
    /// Its key field. It may be empty.
    pub gist: String,
    /// When it was sent, if its place in the diagram would mislead. It is mostly empty.
    pub note: String,
    /// Whether it responds to another message.
    pub is_response: bool,
    /// Whether it never arrives.
    pub is_lost: bool,
    /// Whether it has not arrived yet when the story ends.
    pub is_in_flight: bool,
    /// Whether the broken rule sent it, or it shows the failure.
    pub is_wrong: bool,
}

/// What an event does to its lane.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum EventKind {
    /// The node is down from here on.
    Crash,
    /// The node is up again.
    Restart,
    /// Another fault or repair, or an operator's command.
    Intervention,
    /// The node has another role, whose tone colors its lane from here on.
    Role(Tone),
    /// Something that a node does by itself, such as a timeout.
    Note,
    /// A broken rule acts, or a property is violated.
    Warning,
}
