//! The message flow: what a diagram asks a run for, and what it gets.

use serde::{Deserialize, Serialize};

use super::{ARROWS_MAX, HEADER_HEIGHT, TimeScale};
use crate::model::{Arrow, SpaceTime};
use crate::sim::Address;

/// The height of a row at the initial zoom, in pixels.
const ROW_HEIGHT: f64 = 16.0;

/// A low diagram squeezes its rows, so that it still shows a few round trips.
const ROWS_MIN: f64 = 16.0;

/// How many rows of a [`TimeScale`] a diagram of this height shows at first.
pub fn initial_rows(height: f64) -> f64 {
    ((height - HEADER_HEIGHT) / ROW_HEIGHT).max(ROWS_MIN)
}

/// The reader's choice of messages.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Filter {
    /// Whether heartbeats and their responses are left out.
    pub hides_heartbeats: bool,
    /// Follows the client request that this step belongs to, or else the nearest one.
    pub request_at: Option<u32>,
}

/// A part of a run.
#[derive(Clone, Copy, PartialEq, Debug, Serialize, Deserialize)]
pub enum Extent {
    /// Rows of folded time around a moment, at the run's own pace.
    Around {
        /// The moment, in µs.
        time_us: u64,
        /// How many rows precede it.
        rows_before: f64,
        /// How many rows follow it.
        rows_after: f64,
    },
    /// A range of virtual time.
    Between {
        /// The start, in µs.
        from_us: u64,
        /// The end, in µs.
        to_us: u64,
        /// How many rows the picture has.
        rows: f64,
    },
}

/// A request for a [`Flow`].
#[derive(Clone, Copy, PartialEq, Debug, Serialize, Deserialize)]
pub struct FlowQuery {
    /// The part of the run.
    pub extent: Extent,
    /// The choice of messages.
    pub filter: Filter,
    /// The time of the cursor in µs. During playback it may be past the last recorded step.
    pub now_us: u64,
    /// Beyond about this many arrows, only a sample is returned.
    pub arrows_max: u32,
}

impl FlowQuery {
    /// A query for an interactive diagram.
    pub fn new(extent: Extent, filter: Filter, now_us: u64) -> FlowQuery {
        FlowQuery { extent, filter, now_us, arrows_max: ARROWS_MAX }
    }
}

/// The messages in a part of a run.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Flow {
    /// The lanes, arrows and marks.
    pub data: SpaceTime,
    /// The start of the part, in µs.
    pub from_us: u64,
    /// The end of the part, in µs.
    pub to_us: u64,
    /// The breaks in and around it.
    pub scale: TimeScale,
    /// The names of the protocol's messages, indexed by [`Arrow::kind`].
    pub names: Vec<String>,
    /// Whether the protocol has heartbeats.
    pub has_heartbeats: bool,
    /// The request that is followed, if the filter asks for one and the recording has one.
    pub request: Option<RequestPath>,
}

/// The steps that lead from a client's request to its response, including redirects and retries.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct RequestPath {
    /// The client.
    pub client: Address,
    /// The steps as cursor positions, ascending. Without a response, they are all that the request has caused so far.
    pub steps: Vec<u32>,
    /// When the client first sent it, in µs.
    pub sent_us: u64,
    /// When the final response arrived, in µs.
    pub answered_us: Option<u64>,
    /// The first step of the previous request of any client.
    pub previous: Option<u32>,
    /// The first step of the next recorded request of any client.
    pub next: Option<u32>,
}

impl RequestPath {
    /// Whether a message is on the path.
    pub fn includes(&self, arrow: &Arrow) -> bool {
        let has = |step| self.steps.binary_search(&step).is_ok();
        let is_clients = [arrow.from, arrow.to].contains(&self.client);
        has(arrow.sent_step) && arrow.received_step.map_or(is_clients || self.answered_us.is_none(), has)
    }
}
