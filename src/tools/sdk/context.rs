//! What a node can do.

use std::fmt::Display;
use std::ops::RangeInclusive;
use std::time::Duration;

use lamplight_protocol::rand::Rng;
use lamplight_protocol::{AfterSync, ClientId, Effects, Setup, Surroundings, SyncId};
use lamplight_sim::limits::TIME_US_MAX;

use crate::debug_text::{SENTENCE_CHARS_MAX, clipped};
use crate::node::{Answer, Node, Reason, Verb};
use crate::options::Options;
use crate::{NodeId, Protocol, RequestId};

/// The most effects of one step, together with the messages that wait for the disk.
const EFFECTS_MAX: usize = 10_000;
const NOTES_MAX: usize = 4;

/// A node's network, timers, disk, clock and randomness during one step.
pub struct Context<'a, P: Protocol> {
    pub(crate) setup: Setup<'a, Options<P>>,
    pub(crate) now_us: u64,
    pub(crate) source: &'a mut dyn Rng,
    pub(crate) effects: &'a mut Effects<Node<P>>,
    pub(crate) runtime: &'a mut Runtime<P>,
}

/// What a context keeps between steps.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Runtime<P: Protocol> {
    syncs_started: u64,
    syncs_finished: u64,
    held: AfterSync<(Output<P>, Reason)>,
    /// Those of the last step.
    pub notes: Vec<String>,
    /// Why the node has halted.
    pub error: Option<String>,
}

impl<P: Protocol> Default for Runtime<P> {
    fn default() -> Self {
        Runtime {
            syncs_started: 0,
            syncs_finished: 0,
            held: AfterSync::default(),
            notes: Vec::new(),
            error: None,
        }
    }
}

#[derive(Clone, PartialEq, Debug)]
enum Output<P: Protocol> {
    Message(NodeId, P::Message),
    Reply(RequestId, Answer<P::Response>),
}

impl<P: Protocol> Context<'_, P> {
    /// This node.
    pub fn id(&self) -> NodeId {
        NodeId(self.setup.id.0)
    }

    /// All nodes, including this one.
    pub fn nodes(&self) -> impl ExactSizeIterator<Item = NodeId> + use<P> {
        (0..self.setup.nodes).map(NodeId)
    }

    /// All other nodes.
    pub fn peers(&self) -> impl Iterator<Item = NodeId> + use<P> {
        let id = self.id();
        self.nodes().filter(move |node| *node != id)
    }

    /// The size of the smallest majority.
    pub fn majority(&self) -> usize {
        self.nodes().len() / 2 + 1
    }

    /// The time since this node last started, by its own clock.
    pub fn now(&self) -> Duration {
        Duration::from_micros(self.now_us)
    }

    /// A number in this range, drawn from the run's seed.
    pub fn random(&mut self, range: RangeInclusive<u64>) -> u64 {
        Surroundings { now_us: self.now_us, random: self.source }.random_between(*range.start(), *range.end())
    }

    /// Sends a message. One that a node sends to itself also crosses the network.
    #[track_caller]
    pub fn send(&mut self, to: NodeId, message: P::Message) {
        if self.require_node(to) {
            self.output(Output::Message(to, message), Reason::here(Verb::Sends));
        }
    }

    /// Sends a message to each of these nodes, such as [`Context::peers`].
    #[track_caller]
    pub fn send_all(&mut self, to: impl IntoIterator<Item = NodeId>, message: P::Message) {
        for node in to {
            self.send(node, message.clone());
        }
    }

    /// Responds to a client.
    #[track_caller]
    pub fn reply(&mut self, id: RequestId, response: P::Response) {
        self.answer(id, Answer::Response(response));
    }

    /// Tells a client to retry at this node, or later at any node. This needs [`Protocol::CLIENTS_RETRY`].
    #[track_caller]
    pub fn redirect(&mut self, id: RequestId, to: Option<NodeId>) {
        if !P::CLIENTS_RETRY {
            self.fail("redirect needs `const CLIENTS_RETRY: bool = true`");
        } else if self.require_node(to.unwrap_or(self.id())) {
            self.answer(id, Answer::Redirect(to));
        }
    }

    /// Starts a timer, or restarts an equal one. It fires once, after 24 hours at most.
    #[track_caller]
    pub fn set_timer(&mut self, timer: P::Timer, after: Duration) {
        if self.may_act() {
            let after_us = after.as_micros().min(TIME_US_MAX.into()) as u64;
            self.effects.set_timer(timer, after_us, Reason::here(Verb::SetsTimer));
        }
    }

    /// Stops a timer, if it is running.
    #[track_caller]
    pub fn cancel_timer(&mut self, timer: P::Timer) {
        if self.may_act() {
            self.effects.cancel_timer(timer, Reason::here(Verb::CancelsTimer));
        }
    }

    /// Appends a record to the log on disk. A crash can lose it until a [`Context::sync`] has completed.
    #[track_caller]
    pub fn append(&mut self, record: P::Record) {
        if self.may_act() {
            self.effects.append(record, Reason::here(Verb::Writes));
        }
    }

    /// Makes the appended records durable. As with a blocking fsync, every later message and response of this node
    /// leaves only after that, including those of later steps.
    #[track_caller]
    pub fn sync(&mut self) {
        if self.may_act() {
            self.runtime.syncs_started += 1;
            self.effects.sync(SyncId(self.runtime.syncs_started), Reason::here(Verb::Syncs));
        }
    }

    /// Replaces the whole log atomically, and syncs it.
    #[track_caller]
    pub fn rewrite(&mut self, records: Vec<P::Record>) {
        if self.may_act() {
            self.effects.rewrite(records, Reason::here(Verb::Writes));
            self.sync();
            self.runtime.held.wait_for_new_log(SyncId(self.runtime.syncs_started));
        }
    }

    /// Narrates this step in your own words, and makes it a milestone of the run.
    #[track_caller]
    pub fn note(&mut self, sentence: impl Display) {
        if self.runtime.notes.len() < NOTES_MAX {
            self.runtime.notes.push(clipped(&sentence.to_string(), SENTENCE_CHARS_MAX));
            self.effects.note(Reason::here(Verb::Notes));
        }
    }

    /// Reports a violation and halts this node. Unlike after a panic, the run still opens in a browser.
    #[track_caller]
    pub fn fail(&mut self, reason: impl Display) {
        if self.runtime.error.is_none() {
            self.runtime.error = Some(clipped(&reason.to_string(), SENTENCE_CHARS_MAX));
            self.effects.note(Reason::here(Verb::Halts));
        }
    }

    /// Whether this one of [`Protocol::BUGS`] is switched on. Ask only where it makes a difference, because stories
    /// point to those steps.
    #[track_caller]
    pub fn has_bug(&mut self, name: &str) -> bool {
        let Some(index) = self.or_fail(Options::<P>::bug_index(name)) else { return false };
        self.effects.reached(index);
        self.setup.options.bugs.iter().any(|bug| bug == index)
    }

    /// The value of one of [`Protocol::SETTINGS`].
    #[track_caller]
    pub fn setting(&mut self, name: &str) -> u64 {
        let index = self.or_fail(Options::<P>::setting_index(name));
        index.and_then(|index| self.setup.options.values.get(index)).copied().unwrap_or_default()
    }

    #[track_caller]
    pub(crate) fn answer(&mut self, id: RequestId, answer: Answer<P::Response>) {
        let verb = if matches!(answer, Answer::Response(_)) { Verb::Replies } else { Verb::Sends };
        self.output(Output::Reply(id, answer), Reason::here(verb));
    }

    pub(crate) fn finish_sync(&mut self, sync: SyncId) {
        self.runtime.syncs_finished = self.runtime.syncs_finished.max(sync.0);
        while let Some((output, reason)) = self.runtime.held.release(sync) {
            self.emit(output, reason);
        }
    }

    #[track_caller]
    fn or_fail<T>(&mut self, result: Result<T, String>) -> Option<T> {
        if let Err(reason) = &result {
            self.fail(reason);
        }
        result.ok()
    }

    #[track_caller]
    fn require_node(&mut self, node: NodeId) -> bool {
        let exists = node.0 < self.setup.nodes;
        if !exists {
            self.fail(format_args!("the cluster has no {node}; set MIN_NODES if the protocol needs it"));
        }
        exists
    }

    #[track_caller]
    fn may_act(&mut self) -> bool {
        if self.effects.as_slice().len() + self.runtime.held.len() >= EFFECTS_MAX {
            self.fail(format_args!("more than {EFFECTS_MAX} actions are in one step or wait for the disk"));
        }
        self.runtime.error.is_none()
    }

    #[track_caller]
    fn output(&mut self, output: Output<P>, reason: Reason) {
        if !self.may_act() {
            return;
        }
        if self.runtime.syncs_finished < self.runtime.syncs_started {
            self.runtime.held.hold(SyncId(self.runtime.syncs_started), (output, reason));
        } else {
            self.emit(output, reason);
        }
    }

    #[track_caller]
    fn emit(&mut self, output: Output<P>, reason: Reason) {
        match output {
            Output::Message(to, message) => self.effects.send(to.inner(), message, reason),
            Output::Reply(RequestId { client, sequence }, answer) => {
                self.effects.reply(ClientId(client), lamplight_protocol::RequestId(sequence), answer, reason);
            }
        }
    }
}
