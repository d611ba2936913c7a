//! The messages on a picture: where each one is, and how it moves in screen time.

use serde::{Deserialize, Serialize};

use crate::model::Tone;
use crate::sim::{Address, EventId};

/// A position on a message's path, from 0 at its sender to [`ARRIVED`].
pub type Progress = u16;

pub const ARRIVED: Progress = 1_000;
/// A message that has come no further than this is on its sender's side of any wall.
pub const HALFWAY: Progress = ARRIVED / 2;

pub(crate) fn fraction(progress: Progress) -> f64 {
    f64::from(progress) / f64::from(ARRIVED)
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Traffic {
    pub tokens: Vec<Token>,
    /// A fast-forward has these in place of the tokens that would be too fast to see.
    pub streams: Vec<Stream>,
    /// `None` in a still picture of one step.
    pub shot: Option<Shot>,
}

impl Traffic {
    /// Whether a cross is drawn.
    pub fn shows_loss(&self) -> bool {
        self.tokens.iter().any(Token::is_crossed)
            || self.streams.iter().any(|stream| stream.obstacle.is_some())
    }
}

/// One message.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Token {
    pub id: EventId,
    pub from: Address,
    pub to: Address,
    pub is_response: bool,
    /// A token without a label is a dot.
    pub label: Option<TokenLabel>,
    pub travel: Travel,
    pub state: TokenState,
    /// What stops it. During a beat, it is set only if that happens within the beat, or is shown in advance.
    pub obstacle: Option<Obstacle>,
    /// A still picture shows a loss in advance. A beat does so only for a message that such a picture has shown.
    pub shows_loss_in_advance: bool,
}

impl Token {
    pub fn is_crossed(&self) -> bool {
        self.obstacle.is_some() && (self.shows_loss_in_advance || self.state == TokenState::Lost)
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TokenLabel {
    /// The message's kind, such as `Prepare`.
    pub name: String,
    /// What it carries, such as `entry 3` or `yes`. It may be empty.
    pub face: String,
    pub tone: Tone,
}

impl TokenLabel {
    /// As a sentence quotes it.
    pub fn text(&self) -> String {
        format!("{} {}", self.name, self.face).trim().to_owned()
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TokenState {
    Flying,
    Held,
    /// Only its trail is left.
    Landed,
    Lost,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Obstacle {
    Wall,
    CrashedReceiver,
    /// Random loss, or an intervention.
    Network,
}

/// A movement at constant speed between two screen times.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Travel {
    pub from: Progress,
    pub to: Progress,
    pub from_us: u64,
    pub to_us: u64,
}

impl Travel {
    pub fn resting(at: Progress) -> Travel {
        Travel { from: at, to: at, from_us: 0, to_us: 0 }
    }

    pub fn at(self, screen_us: u64) -> Progress {
        if screen_us >= self.to_us {
            return self.to;
        }
        let way = u64::from(self.to.saturating_sub(self.from));
        let duration_us = self.to_us.saturating_sub(self.from_us).max(1);
        self.from + (way * screen_us.saturating_sub(self.from_us) / duration_us) as Progress
    }
}

/// The recent messages in one direction of a link.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Stream {
    pub from: Address,
    pub to: Address,
    pub messages: u8,
    /// What has stopped the latest of them.
    pub obstacle: Option<Obstacle>,
    /// Under load, its recent requests per virtual second.
    pub per_second: Option<u32>,
}

/// The part of a beat between two changes of state.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Shot {
    /// Tells the shots of one beat from those of the next.
    pub beat: u32,
    pub is_fast_forward: bool,
    /// Whether it shows a loss that only the next step records. A repair before that step would revive the message.
    pub has_unrecorded_loss: bool,
    pub caption: Caption,
    /// Whether the caption is still the previous one, because no sentence of this beat is true yet.
    pub keeps_caption: bool,
    /// Whether it ends a beat after which the run only repeats itself.
    pub repeats: bool,
    pub bookmark: Bookmark,
    /// The party whose step the caption reports.
    pub actor: Option<Address>,
    /// When the shot was taken, and when the next one is due.
    pub from: Instant,
    pub to: Instant,
}

/// A moment within a beat. Together with a link to the run, it brings back the same picture and caption.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Bookmark {
    /// The cursor position at which the plan starts.
    pub window: u32,
    /// How many of the plan's events had happened when the beat began, and how many have now.
    pub start: usize,
    pub done: usize,
}

/// A moment on both clocks.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Instant {
    pub screen_us: u64,
    pub virtual_us: u64,
}

/// A beat's text, as far as it is true yet.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Caption {
    pub action: String,
    pub outcome: String,
}
