//! A hash ring or buckets with their servers and keys, the servers' loads, and the inputs that change them.

use super::{CommandBox, Fill, Label, Tile};
use crate::kit::control::Input;
use crate::model::Tone;
use crate::protocol::NodeId;
use crate::sim::{Address, EventId};

/// A position on a ring: the upper half of a hash. It starts at the top and goes clockwise.
pub type Turn = u32;

/// Without ranges, it shows only the servers around their client.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct KeyRing {
    /// Clockwise. Each starts where the one before it ends.
    pub ranges: Vec<RingRange>,
    /// None if there are too many to draw.
    pub servers: Vec<RingServer>,
    /// The servers' other virtual nodes, if they are few.
    pub virtual_nodes: Vec<(Turn, NodeId)>,
    /// The numbers of the positions that an operator has chosen.
    pub tokens: Vec<(Turn, String)>,
    /// Clockwise. Many keys have no names, and are drawn as a density band.
    pub keys: Vec<RingKey>,
    pub walk: Option<RingWalk>,
    /// They share the middle.
    pub clients: Vec<Address>,
    pub key_box: Option<CommandBox>,
    /// The lines below that: the hash of the walk's key, and the response.
    pub notes: Vec<(Label, Tone)>,
    /// A button in their place.
    pub button: Option<Input>,
    /// What is below the key box when nothing else is.
    pub hint: Label,
    /// Whether a list beside the ring has the servers' whole names and their data.
    pub is_listed: bool,
    /// The index of each node's color. Without one, a node has its own.
    pub colors: Vec<u16>,
}

impl KeyRing {
    /// Whether the room around the ring is for the servers' statuses, instead of for keys.
    pub fn has_statuses(&self) -> bool {
        self.servers.iter().any(|server| server.status.is_some())
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RingRange {
    pub end: Turn,
    pub owner: NodeId,
    /// Whether the latest change of the members has given it another owner.
    pub has_moved: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RingServer {
    pub node: NodeId,
    pub position: Turn,
    pub is_member: bool,
    /// Whether the followed key belongs to it.
    pub is_replica: bool,
    /// The button that adds or removes it.
    pub button: Option<Input>,
    pub status: Option<ServerStatus>,
}

/// What a server has of the followed key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ServerStatus {
    /// A line outside the ring, such as `replica 2`.
    pub caption: Label,
    pub tone: Tone,
    /// Up to two tiles below the caption.
    pub tiles: Vec<Tile>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RingKey {
    /// A user's text.
    pub name: String,
    /// Its whole hash, by which a reader selects it.
    pub hash: u64,
    pub position: Turn,
    pub owner: NodeId,
    pub state: KeyState,
    /// Whether *Why?* points to it.
    pub is_evidence: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum KeyState {
    Kept,
    Moved,
    /// No running server has it.
    Unavailable,
}

/// The way from a key to the virtual node of its last replica.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RingWalk {
    /// A user's text.
    pub name: String,
    pub from: Turn,
    pub to: Turn,
    /// The virtual nodes at which it finds a replica, and those whose server it has met already.
    pub hits: Vec<Turn>,
    pub skips: Vec<Turn>,
}

/// Each server's keys side by side, for a rule that has no ring.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Buckets {
    /// The rule, applied to one key.
    pub rule: Label,
    /// They share one card.
    pub clients: Vec<Address>,
    pub key_box: Option<CommandBox>,
    pub response: Option<(Label, Tone)>,
    pub buckets: Vec<Bucket>,
    /// How many keys each bucket has room for, at least.
    pub rows: u16,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Bucket {
    pub node: NodeId,
    pub is_member: bool,
    pub caption: Label,
    /// The button that adds a spare.
    pub button: Option<Input>,
    pub keys: Vec<BucketKey>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct BucketKey {
    /// A user's text.
    pub name: String,
    /// Its hash, or where it moves.
    pub note: Label,
    pub fill: Fill,
    pub tone: Tone,
    pub is_followed: bool,
    /// Whether *Why?* points to it.
    pub is_evidence: bool,
    /// The message that carries it, and the bucket to which that goes.
    pub flight: Option<(EventId, NodeId)>,
}

/// How many keys each server has.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Bars {
    pub title: Label,
    /// The list that replaces the title's algorithm.
    pub list: Option<Input>,
    /// The one number that matters now, and what it means.
    pub figure: Label,
    pub figure_tone: Tone,
    pub figure_note: Label,
    pub bars: Vec<Bar>,
    /// The count of a bar of full height. Panels that are compared share it.
    pub scale: u32,
    /// The sum of all counts and the number of members, if the mean is drawn.
    pub mean: Option<(u32, u16)>,
    /// Whether messages end here, because the ring has no room for the servers.
    pub has_servers: bool,
}

/// Its segments are listed from the bottom up.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Bar {
    pub is_member: bool,
    pub kept: u32,
    /// The keys that have arrived, or have yet to leave.
    pub moved: u32,
    /// These are not counted.
    pub awaited: u32,
}

/// Inputs side by side, below a title.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct InputGroup {
    /// It tells the group from the others.
    pub key: String,
    pub title: Label,
    /// The current value, after the title.
    pub value: String,
    /// Each button's face. A button without an input is disabled.
    pub inputs: Vec<(String, Option<Input>)>,
    /// Whether a phone leaves it out.
    pub is_optional: bool,
}
