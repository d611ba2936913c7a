//! The trait that users implement.

use crate::{Bug, Context, Data, Fault, NodeId, Property, Random, RequestId, Scenario, Setting, State};

/// One node of a distributed protocol, as a state machine without I/O. Mark the type with [`state`](crate::state).
///
/// It must be deterministic: take time and randomness from the [`Context`], and do not iterate over a `HashMap`. Use
/// [`Never`](crate::Never) for the associated types that you do not need.
#[allow(unused_variables, reason = "the parameters' names are documentation")]
pub trait Protocol: State {
    /// What nodes send to each other. It has at most 64 variants, and none is named `Request` or `Answer`.
    type Message: Data;
    /// Each distinct value is one timer. It has at most 32 variants.
    type Timer: Data + Copy + Eq;
    /// What a node appends to its log on disk.
    type Record: Data;
    /// What clients send.
    type Request: Data;
    /// What clients receive.
    type Response: Data;

    /// The name in links and scripts: lowercase letters, digits and hyphens.
    const NAME: &'static str;
    /// The name in the workbench's picker.
    const TITLE: &'static str = Self::NAME;
    /// How it works, in a sentence or two. A story's first passage has this.
    const SUMMARY: &'static str = "";
    /// What it guarantees. That no node panics and that clients are served after all faults end is always checked.
    const PROPERTIES: &'static [Property<Self>] = &[];
    /// The faults that it must survive.
    const FAULTS: &'static [Fault] = Fault::DEFAULT;
    /// Its scenarios, at most 30. The standard `calm` and `chaos` follow, unless these have the same names.
    const SCENARIOS: &'static [Scenario] = &[];
    /// Bugs that can be switched on, at most 64. See [`Context::has_bug`].
    const BUGS: &'static [Bug] = &[];
    /// Numbers that scenarios and readers can change. See [`Context::setting`].
    const SETTINGS: &'static [Setting] = &[];
    /// The smallest cluster on which it works.
    const MIN_NODES: u16 = 1;
    /// By default, a client stays with one node, its request arrives at most once, and it gives up after a timeout. With
    /// `true`, it retries at other nodes under the same [`RequestId`] and follows [`Context::redirect`].
    const CLIENTS_RETRY: bool = false;

    /// Starts or restarts a node with the records on its disk, oldest first.
    fn start(cx: &mut Context<Self>, records: Vec<Self::Record>) -> Self;

    /// Handles a message from a node.
    fn on_message(&mut self, cx: &mut Context<Self>, from: NodeId, message: Self::Message);

    /// Handles a timer that has expired.
    fn on_timer(&mut self, cx: &mut Context<Self>, timer: Self::Timer) {
        cx.fail("a timer has expired, but on_timer is not implemented");
    }

    /// Handles a client's request. Any node can [`reply`](Context::reply) to it, now or later.
    fn on_request(&mut self, cx: &mut Context<Self>, id: RequestId, request: Self::Request) {
        cx.fail("a request has arrived, but on_request is not implemented");
    }

    /// Draws a client's next request. A protocol that has requests must implement this.
    fn workload(random: &mut Random) -> Option<Self::Request> {
        None
    }

    /// The term or ballot that this node leads, if it considers itself the leader. The leader is highlighted, faults
    /// are aimed at it, and conditions can say `any node leads`.
    fn leads(&self) -> Option<u64> {
        None
    }

    /// How many nodes may stay down while all clients must still be served. This needs [`Protocol::CLIENTS_RETRY`].
    fn tolerated_crashes(nodes: u16) -> u16 {
        0
    }
}
