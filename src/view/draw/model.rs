//! What is drawn, as plain data: no pixels, no colours, no Yew.
//!
//! Positions are in the unit square of the stage (0 to 1, y grows downwards). Times are virtual, in µs.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};

use crate::sim::{Address, Chaos, DiskOptions, EventId, LinkOptions, Workload};

/// The meaning of a color. The style sheet defines each tone for the light and dark themes.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Tone {
    /// Neutral.
    Plain,
    /// An ordinary member: steel blue.
    Member,
    /// A candidate, or a participant in doubt: plum.
    Contender,
    /// A leader: amber.
    Leader,
    /// Successful, agreed or committed: green.
    Good,
    /// Lost, rejected or violated: red.
    Bad,
    /// Absent or crashed: gray.
    Absent,
    /// The color of this term or ballot number. Colors repeat.
    Era(u64),
    /// The color of the node with this index. Colors repeat, so show the node's name as well.
    Owner(u16),
}

/// A snapshot of the cluster, ready to draw.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Stage {
    /// A one-line summary of the cluster's state.
    pub headline: String,
    /// The nodes in index order, followed by the clients.
    pub parties: Vec<Party>,
    /// The links that are cut.
    pub cuts: Vec<Cut>,
    /// Quorums that are forming or have formed.
    pub quorums: Vec<Quorum>,
    /// Messages in flight, including those that are held or will be lost.
    pub messages: Vec<Message>,
    /// The current virtual time, in microseconds.
    pub now_us: u64,
}

/// The shape of a node or client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Outline {
    /// A node on the ring.
    Disc,
    /// A coordinator or participant.
    Card,
    /// A client: small, outside the ring.
    Client,
}

/// A node or client.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Party {
    /// Its address.
    pub address: Address,
    /// The display name, such as `n1`, `c1` or `coordinator`.
    pub name: String,
    /// Horizontal position of the center, from 0 (left) to 1 (right).
    pub x: f32,
    /// Vertical position of the center, from 0 (top) to 1 (bottom).
    pub y: f32,
    /// Its shape.
    pub outline: Outline,
    /// Its color.
    pub tone: Tone,
    /// Its role or state, such as `leader` or `in doubt 35 ms`.
    pub role: String,
    /// The value shown below its name, such as `term 3`.
    pub figure: String,
    /// Whether its process is up. A paused process is up.
    pub up: bool,
    /// Whether it is paused.
    pub paused: bool,
    /// Its most important timer, if one is set.
    pub timer: Option<TimerArc>,
    /// The last few entries of its log, oldest first.
    pub tail: Vec<Cell>,
    /// A single value that summarizes its state, such as `1.n1 tea`. Drawn filled when settled.
    pub badge: Option<Cell>,
    /// Whether its data is locked.
    pub is_locked: bool,
    /// Whether the disk has writes that are not durable yet.
    pub unsynced: bool,
    /// A text description for screen readers.
    pub description: String,
}

/// Its place is never NaN. (What is `Eq` is compared by its address first where it is shared, and the page compares
/// all that it shows in every step.)
impl Eq for Party {}

/// A running timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct TimerArc {
    /// The virtual time at which it was set, in microseconds.
    pub set_us: u64,
    /// The virtual time at which it expires, in microseconds.
    pub due_us: u64,
}

/// A link that is cut.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Cut {
    /// The sending end.
    pub from: Address,
    /// The receiving end.
    pub to: Address,
    /// Whether the other direction is cut as well.
    pub both_ways: bool,
}

/// The nodes that have agreed to a request so far.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Quorum {
    /// The node that made the request.
    pub asked_by: Address,
    /// The nodes that have agreed, which may include the requester.
    pub members: Vec<Address>,
    /// Its color.
    pub tone: Tone,
    /// Whether the members form a quorum.
    pub is_complete: bool,
}

/// The delivery status of a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Fate {
    /// In flight.
    Flying,
    /// In flight, but will be lost.
    Lost,
    /// Held until it is released.
    Held,
}

/// A message between two nodes, or between a node and a client.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Message {
    /// Its event number, unique within the run.
    pub id: EventId,
    /// The sender.
    pub from: Address,
    /// The recipient.
    pub to: Address,
    /// The message kind, such as `AppendEntries`.
    pub kind: Cow<'static, str>,
    /// The letter on its disc.
    pub letter: char,
    /// Its color.
    pub tone: Tone,
    /// Whether it is a response. Responses are drawn hollow.
    pub answer: bool,
    /// The virtual time at which it was sent, in microseconds.
    pub sent_us: u64,
    /// The virtual time at which it is due to arrive, in microseconds.
    pub due_us: u64,
    /// Its delivery status.
    pub fate: Fate,
    /// A text description for screen readers.
    pub description: String,
}

/// One cell of a table or a log tail.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Cell {
    /// Its text.
    pub text: String,
    /// Its color.
    pub tone: Tone,
    /// Filled when settled (committed, chosen, forced), outlined when not.
    pub settled: bool,
    /// Whether the current step changed it.
    pub changed: bool,
    /// Its tooltip.
    pub hint: String,
}

/// A table: logs side by side, slots, records on disk, keys by owner.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Table {
    /// Its title.
    pub title: String,
    /// Bars that show the same at a glance.
    #[cfg_attr(feature = "schema", schemars(skip))]
    pub chart: Option<Chart>,
    /// A note shown beside the title, such as `filled = committed`.
    pub note: String,
    /// The column headers.
    pub columns: Vec<String>,
    /// The rows.
    pub rows: Vec<Row>,
}

/// Bars, one for each node: the table that it belongs to says the same in figures.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Chart {
    /// The bars, in the order of the rows.
    pub bars: Vec<Bar>,
    /// The mean, in hundredths.
    pub mean_hundredths: u64,
    /// What the mean is called: `mean 200`.
    pub mean_text: String,
    /// What it means that a bar is dashed; empty if none is.
    pub before_text: String,
}

/// A bar of a chart.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Bar {
    /// Whose it is.
    pub name: String,
    /// Its color.
    pub tone: Tone,
    /// How long it is.
    pub value: u64,
    /// How long it was before the change, if that was another length.
    pub before: Option<u64>,
}

/// A row of a table.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Row {
    /// The row header.
    pub name: String,
    /// The node or client that the row describes, if any. Selecting the row selects it.
    pub address: Option<Address>,
    /// Whether the row is dimmed because the node is down.
    pub faint: bool,
    /// The key that it is about, by its position on the circle: choosing the row chooses the key.
    #[cfg_attr(feature = "schema", schemars(skip))]
    pub key: Option<u64>,
    /// Whether it is about what runs here, of all that the table compares.
    #[cfg_attr(feature = "schema", schemars(skip))]
    pub is_current: bool,
    /// One cell per column. An empty cell has no value.
    pub cells: Vec<Option<Cell>>,
}

/// A named value in the inspector.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Field {
    /// A language-independent name, such as `commit_index`. It matches the name of the corresponding fact. If a
    /// node has several fields of one kind, the key includes the subject: `locks t1.2`. Empty for fields of
    /// clients, messages, steps and ring keys.
    pub key: Cow<'static, str>,
    /// Its name, in the reader's language.
    pub name: String,
    /// Its current value.
    pub value: String,
    /// Its previous value, if the current step changed it.
    pub before: Option<String>,
    /// Its tooltip.
    pub hint: String,
}

impl Field {
    /// A field of a node that did not change. No other field of the node has its key.
    pub fn new(
        key: impl Into<Cow<'static, str>>,
        name: impl Into<String>,
        value: impl Into<String>,
    ) -> Field {
        Field { key: key.into(), ..Field::shown(name, value) }
    }

    /// A field that is only shown, and that nobody looks for.
    pub fn shown(name: impl Into<String>, value: impl Into<String>) -> Field {
        Field {
            key: Cow::Borrowed(""),
            name: name.into(),
            value: value.into(),
            before: None,
            hint: String::new(),
        }
    }

    /// With an explanation.
    pub fn hint(mut self, hint: impl Into<String>) -> Field {
        self.hint = hint.into();
        self
    }
}

/// The inspector's contents for a selection.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Inspection {
    /// The heading, such as `n3 · follower`.
    pub title: String,
    /// Its fields.
    pub fields: Vec<Field>,
}

/// One sentence of the narration.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Sentence {
    /// The step that it describes.
    pub step: u32,
    /// The virtual time of the step, in microseconds.
    pub time_us: u64,
    /// The node or client involved, if any.
    pub address: Option<Address>,
    /// What happened and why.
    pub text: String,
    /// The paper and section that specify this behavior, such as `Raft §5.4.1`.
    pub source: Option<String>,
    /// Whether the step is an intervention by the user or a script.
    pub intervention: bool,
}

/// A step in a chain of causes.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Cause {
    /// What happened.
    pub sentence: Sentence,
    /// How often the same timer had run out before, each time set by the time before: those steps are left out.
    pub earlier: u32,
}

/// A place in the source that ran in a step.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct SourceSpot {
    /// The file, relative to the repository.
    pub file: Cow<'static, str>,
    /// The line, counted from 1.
    pub line: u32,
}

/// The kind of a marker on the timeline or the space-time diagram.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum MarkKind {
    /// A node crashed.
    Crash,
    /// A node restarted.
    Restart,
    /// The network was partitioned or healed.
    Network,
    /// Any other intervention.
    Intervention,
    /// A milestone: a significant protocol event.
    Milestone,
    /// An invariant was violated.
    Violation,
}

/// A marker at one step.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Mark {
    /// The step number.
    pub step: u32,
    /// The virtual time of the step, in microseconds.
    pub time_us: u64,
    /// The node or client involved, if any.
    pub address: Option<Address>,
    /// Its kind.
    pub kind: MarkKind,
}

/// A range of steps on the timeline or the space-time diagram.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Span {
    /// The first step (inclusive).
    pub from_step: u32,
    /// The end step (exclusive).
    pub to_step: u32,
    /// The start time, in microseconds.
    pub from_us: u64,
    /// The end time, in microseconds.
    pub to_us: u64,
    /// Its color.
    pub tone: Tone,
    /// Its label. Empty if the color is enough.
    pub label: String,
}

/// A message in the space-time diagram.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Arrow {
    /// The step that sent it.
    pub sent_step: u32,
    /// The step that received it; `None` while under way, or if it was lost.
    pub received_step: Option<u32>,
    /// Who sent it.
    pub from: Address,
    /// Who was to get it.
    pub to: Address,
    /// When it was sent.
    pub sent_us: u64,
    /// When it arrived, was lost, or will arrive.
    pub end_us: u64,
    /// The index of its kind.
    pub kind: u8,
    /// Its colour.
    pub tone: Tone,
    /// Whether it was lost.
    pub lost: bool,
}

/// One party's lane in the space-time diagram.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct LaneView {
    /// Whose.
    pub address: Address,
    /// Its name.
    pub name: String,
    /// How it stood, over time.
    pub spans: Vec<Span>,
}

/// The part of the space-time diagram between two moments.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct SpaceTime {
    /// The lanes, nodes first.
    pub lanes: Vec<LaneView>,
    /// The messages that touch the window; thinned out where there are more than were asked for.
    pub arrows: Vec<Arrow>,
    /// Marks on the lanes.
    pub marks: Vec<Mark>,
    /// When connections were cut.
    pub cuts: Vec<Span>,
    /// Whether some arrows were left out.
    pub thinned: bool,
}

/// The data shown on the timeline.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Tape {
    /// Terms, ballots or phases, from the first step to the last.
    pub eras: Vec<Span>,
    /// The periods that had a leader.
    pub leaders: Vec<Span>,
    /// The markers.
    pub marks: Vec<Mark>,
}

/// A branch of the history.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct BranchView {
    /// Its number; 0 is the first history.
    pub id: u32,
    /// What it is called.
    pub name: String,
    /// The branch that it left.
    pub parent: Option<u32>,
    /// The first step that differs.
    pub forked_at: u32,
    /// How many steps it has.
    pub steps: u32,
    /// When it ends.
    pub end_us: u64,
    /// How many steps it has in common with the branch that is shown.
    pub common_steps: u32,
    /// When it parts from the branch that is shown.
    pub parts_us: u64,
    /// Whether it is the one that is shown.
    pub current: bool,
}

/// The causality of a step, as cursor positions in ascending order. Both lists hold the step itself.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Cone {
    /// What led to it.
    pub past: Vec<u32>,
    /// What came of it.
    pub future: Vec<u32>,
}

/// Something that a person did.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Deed {
    /// The step that it was, as a cursor position.
    pub step: u32,
    /// When.
    pub time_us: u64,
    /// What, as a sentence.
    pub text: String,
}

/// An event that waits for its turn; in manual mode the person chooses among these.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Pending {
    /// Its number, to choose it by.
    pub id: EventId,
    /// When it is due.
    pub due_us: u64,
    /// Whom it will happen to.
    pub address: Address,
    /// What it is, in words.
    pub text: String,
    /// Whether it is a message.
    pub message: bool,
}

/// What surrounds the nodes: the settings that hold where no link and no disk has its own.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Conditions {
    /// How all connections behave.
    #[serde(with = "super::as_json")]
    pub network: LinkOptions,
    /// How all disks behave.
    #[serde(with = "super::as_json")]
    pub disk: DiskOptions,
    /// What the clients do; `None` if nothing.
    #[serde(with = "super::as_json")]
    pub workload: Option<Workload>,
    /// Random faults; `None` if there are none.
    #[serde(with = "super::as_json")]
    pub chaos: Option<Chaos>,
}

/// What a person can type for a client or an operator, with an example to start from.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Prompt {
    /// What it does.
    pub label: String,
    /// The text that does it: `put a 1`.
    pub example: String,
}
