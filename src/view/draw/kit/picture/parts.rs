//! The small parts of a picture.

use serde::{Deserialize, Serialize};

use super::{Block, Label};
use crate::model::Tone;
use crate::sim::Address;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CardStyle {
    Main,
    /// A machine that is not the point of the picture.
    Supporting,
    /// A rack or another group. Messages pass through it.
    Zone,
    /// A box inside a machine, such as a phase. [`Tone::Leader`] marks the current one.
    Panel,
    /// A machine of which the reader's node knows nothing.
    Fogged,
}

/// A machine with its state inside. The layout shows whether it is down, paused, partitioned, selected or acting.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Card {
    /// The machines that it stands for: usually one, and several for a summary such as `12 more servers`. Messages
    /// between them run along its top border.
    pub addresses: Vec<Address>,
    /// Its role, such as `broker 2`. The layout adds the address where there is room.
    pub title: Label,
    /// Shown after the title in a card of 230 px or more, and below it otherwise. `None` takes no space. The layout
    /// replaces it while the machine is down or paused.
    pub status: Option<Label>,
    /// The color of the status. [`Tone::Leader`] and [`Tone::Bad`] also color the border.
    pub tone: Tone,
    pub style: CardStyle,
    /// Stacked inside it, with 10 px of padding.
    pub body: Vec<Block>,
    /// Lets a card of several machines open.
    pub group: Option<Box<Group>>,
    /// Draws its machine's next timer as a line that drains around it.
    pub shows_timer: bool,
}

/// What a card shows while one of its machines is selected.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Group {
    /// The machine that a click on the folded card selects.
    pub selects: Address,
    /// A card for each machine, with room for their messages. It goes below the body.
    pub members: Block,
}

impl Card {
    /// An empty card that stands for these machines.
    pub fn new(addresses: impl IntoIterator<Item = Address>, title: impl Into<Label>) -> Card {
        let (addresses, title) = (addresses.into_iter().collect(), title.into());
        Card {
            addresses,
            title,
            status: None,
            tone: Tone::Plain,
            style: CardStyle::Main,
            body: Vec::new(),
            group: None,
            shows_timer: false,
        }
    }

    /// Sets a word after the title, such as `leader`.
    pub fn status(self, status: impl Into<Label>, tone: Tone) -> Card {
        Card { status: Some(status.into()), tone, ..self }
    }

    pub fn style(self, style: CardStyle) -> Card {
        Card { style, ..self }
    }

    pub fn opens(self, selects: Address, members: Block) -> Card {
        Card { group: Some(Box::new(Group { selects, members })), ..self }
    }

    /// Adds a part to its body.
    pub fn with(mut self, block: impl Into<Block>) -> Card {
        self.body.push(block.into());
        self
    }
}

/// The reader's command box, with their last command and its response. These three are a user's text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CommandBox {
    pub client: crate::protocol::ClientId,
    pub suggestion: String,
    /// If it is set, the box holds only this part of a command.
    pub argument: Option<Argument>,
    pub live: Option<Live>,
    pub shows_response: bool,
    /// Whether a workload runs, which a command ends.
    pub stops_load: bool,
    pub command: Label,
    pub response: Label,
    pub tone: Tone,
}

/// Makes the picture follow a box while the reader types.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Live {
    /// The setting that gets the text.
    pub setting: String,
    pub placeholder: String,
    /// Whether Enter makes that final, instead of sending a command.
    pub is_setting: bool,
    /// Whether the picture follows a text. When that ends, the box returns to its suggestion.
    pub has_text: bool,
    /// A second button, which sends another command with the same text. In a high box, both are below the text.
    pub second: Option<Argument>,
}

/// The one word of a command that the reader types.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Argument {
    /// The command's text around it.
    pub before: String,
    pub after: String,
    /// The accessible name of the input, and the text of its button.
    pub label: String,
    pub button: String,
    pub is_number: bool,
}

/// Machines that form a quorum.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Region {
    pub members: Vec<Address>,
    pub label: Label,
    pub tone: Tone,
}

/// Text that wraps into a fixed number of lines of 16 px.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Text {
    pub label: Label,
    pub lines: u8,
    /// [`Tone::Plain`] is muted, unless the text is bold.
    pub tone: Tone,
    pub bold: bool,
    pub centered: bool,
}

impl Text {
    pub fn new(label: impl Into<Label>) -> Text {
        Text { label: label.into(), lines: 1, tone: Tone::Plain, bold: false, centered: false }
    }

    pub fn lines(self, lines: u8) -> Text {
        Text { lines, ..self }
    }

    pub fn tone(self, tone: Tone) -> Text {
        Text { tone, ..self }
    }

    pub fn bold(self) -> Text {
        Text { bold: true, ..self }
    }

    pub fn centered(self) -> Text {
        Text { centered: true, ..self }
    }
}

/// A large number followed by its unit, 26 px high.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Figure {
    pub value: String,
    pub unit: Label,
    pub tone: Tone,
}

impl Figure {
    /// A figure such as `3 records`.
    pub fn new(value: impl ToString, unit: impl Into<Label>, tone: Tone) -> Figure {
        Figure { value: value.to_string(), unit: unit.into(), tone }
    }
}

/// One of several equal machines on a ring. Five of them need 190 px of height, and use up to 440.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Peer {
    pub address: Address,
    pub name: Label,
    /// A word, such as `follower`.
    pub role: Label,
    /// A figure, such as `term 3`.
    pub detail: Label,
    pub tone: Tone,
    /// A remark beside it, such as `voted for n2`. Left out where it has no room.
    pub tag: Label,
    pub tag_tone: Tone,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Glyph {
    Dot,
    HollowDot,
    Diamond,
    Cross,
    /// A free place.
    Speck,
}

/// Items that wait in a tray, with those in service in boxes at its right end. It is 22 to 28 px high.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Queue {
    /// The next one to be served first. Those that do not fit are counted.
    pub waiting: Vec<(Glyph, Tone)>,
    /// How many more wait behind those.
    pub more: u32,
    /// How many can wait. Free places are drawn as specks.
    pub capacity: u16,
    /// One for each worker, up to four.
    pub serving: Vec<Option<(Glyph, Tone)>>,
}

/// What one node has received, written and sent, oldest first.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Journal {
    pub title: Label,
    pub entries: Vec<JournalEntry>,
    /// Whether an unknown number of entries precede these.
    pub is_cut: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct JournalEntry {
    pub mark: char,
    pub text: String,
    /// Whether it is the node's latest input.
    pub is_latest: bool,
}
