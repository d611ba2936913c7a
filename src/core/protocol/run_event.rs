//! What a monitor can observe of a run besides the steps of its nodes.

use super::{ClientId, NodeId, Participant, RequestId};

/// The faults that are in effect, apart from nodes that are down. Times are true times in µs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Health {
    /// From when no machine is paused or slow. `None` while one is.
    pub prompt_from_us: Option<u64>,
    /// From when the network is also whole, fast and lossless, and every delayed message has arrived.
    pub calm_from_us: Option<u64>,
}

pub enum RunEvent<'a, P: Participant> {
    /// The run has started, or a fault was injected or repaired.
    Health(Health),
    /// A client sends a request for the first time.
    Request {
        client: ClientId,
        request: RequestId,
        node: NodeId,
        command: &'a P::Command,
    },
    Response {
        client: ClientId,
        request: RequestId,
        answer: &'a P::Answer,
    },
}
