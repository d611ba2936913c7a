//! What travels to an engine.

use serde::{Deserialize, Serialize};

use super::experiment_calls::ExperimentCall;
use super::{REQUEST_BYTES_MAX, Request, VERSION, Wrong};
use crate::protocol::NodeId;
use crate::scene::draw::diagram::{Filter, FlowQuery};
use crate::scene::playback::traffic::Bookmark;
use crate::scene::story::StoryRequest;
use crate::scene::workbench::Layouts;
use crate::scene::{Action, Lang};
use crate::sim::Scripted;

/// A call of an engine. [`Request`] is released as exhaustive, so new calls are added here.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) enum Call {
    Request(Request),
    /// See [`Remote::find`](super::Remote::find). The reply is a [`Result`] of whether the condition was met, and what is
    /// wrong with it.
    Find {
        condition: String,
        steps_max: u32,
        lang: Lang,
    },
    /// Opens the setup of a scenario file with more timed actions. The reply is that of [`Request::Open`].
    OpenTimed {
        file: String,
        #[serde(with = "crate::scene::as_json")]
        timed: Vec<Scripted<Action>>,
        seed: u64,
        cursor: u32,
        lang: Lang,
    },
    /// See [`Remote::set_beats`](super::Remote::set_beats).
    SetBeats(Option<Lang>),
    /// Like [`Request::Tick`]. The change is followed by the screen time.
    Tick {
        elapsed_us: u64,
    },
    /// See [`Remote::stop_at`](super::Remote::stop_at).
    StopAt(u32),
    /// The reply is the list of the options that format 2 changes.
    RealDefaults,
    /// The reply is the list of the setup dialog's headings.
    OptionGroups {
        lang: Lang,
    },
    /// The reply is a [`Flow`](crate::scene::draw::diagram::Flow).
    Flow(FlowQuery),
    /// Exports the diagram with the reader's choice of messages. The reply is a [`Saved`](super::Saved).
    ExportFlow {
        from_us: u64,
        to_us: u64,
        filter: Filter,
        lang: Lang,
    },
    /// A request whose reply, if it has a frame, needs only what these layouts show.
    ForLayouts(Layouts, Request),
    /// Like [`Request::Compare`]. The comparison is followed by the [`Frame`](crate::scene::draw::Frame) of each branch.
    ComparePictures {
        other: u32,
        lang: Lang,
    },
    /// The reply is a [`Naming`](crate::scene::names::Naming).
    Naming,
    Experiment(ExperimentCall),
    /// The reply is a [`Story`](crate::scene::story::Story), if there is one.
    Story(StoryRequest, Lang),
    /// The reply is a property's name, if there is one.
    CheckerFailure(Lang),
    /// See [`Remote::show_beat`](super::Remote::show_beat). The reply is a [`Change`](crate::scene::player::Change).
    ShowBeat(Bookmark),
    /// See [`Remote::operations_on`](super::Remote::operations_on).
    OperationsOn(NodeId, Lang),
    /// See [`Remote::press`](super::Remote::press).
    Press {
        press: crate::scene::commentary::Press,
        glides: bool,
        lang: Lang,
    },
    /// See [`Remote::act`](super::Remote::act).
    Act {
        #[serde(with = "crate::scene::as_json")]
        actions: Vec<crate::scene::Action>,
        glides: bool,
        lang: Lang,
    },
    /// See [`Remote::enter_tour`](super::Remote::enter_tour).
    EnterTour(Option<crate::scene::player::TourPlace>),
    /// See [`Remote::tour_place`](super::Remote::tour_place).
    TourPlace,
    /// See [`Remote::moves_place`](super::Remote::moves_place).
    MovesPlace,
    /// See [`Remote::resume_moves`](super::Remote::resume_moves).
    ResumeMoves(crate::scene::player::MovesPlace),
    /// See [`Remote::shared_link`](super::Remote::shared_link).
    SharedLink,
    /// See [`Remote::reseed`](super::Remote::reseed).
    Reseed(u64, Lang),
    /// See [`Remote::adjust`](super::Remote::adjust).
    Adjust(crate::scene::control::Adjustment, Lang),
}

impl Call {
    pub(crate) fn encode(&self) -> Vec<u8> {
        // Writing into a vector fails only for a value that cannot be serialized, and every call can.
        postcard::to_extend(&(VERSION, self), Vec::new()).unwrap_or_default()
    }

    pub(crate) fn decode(bytes: &[u8]) -> Result<Call, Wrong> {
        match bytes.split_first() {
            None => Err(Wrong::Malformed),
            Some((version, _)) if *version != VERSION => Err(Wrong::Version(VERSION)),
            Some(_) if bytes.len() > REQUEST_BYTES_MAX => Err(Wrong::TooLong),
            Some((_, rest)) => match postcard::take_from_bytes(rest) {
                Ok((call, [])) => Ok(call),
                _ => Err(Wrong::Malformed),
            },
        }
    }
}
