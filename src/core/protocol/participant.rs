//! The contract between a protocol and whatever runs it.
//!
//! Whoever drives a participant calls [`Participant::start`] once per life of the process and then
//! [`Participant::handle`] for each input, and carries out the effects in the order in which they were
//! emitted. A write is durable only when [`Input::Synced`] says so: a participant that must not answer before
//! a write is durable keeps the answer back until then.

use std::fmt::{self, Debug};
use std::panic::Location;

use serde::{Deserialize, Serialize, de::DeserializeOwned};

use super::{OptionError, RuleName, RuleSet};

/// A node, numbered from 0. Displayed as `n1`, `n2`, …
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(extend("maximum" = NODES_MAX - 1)))]
#[serde(transparent)]
pub struct NodeId(pub u16);

/// The most nodes that a cluster may have.
pub const NODES_MAX: u16 = 100;

/// A client, numbered from 0. Displayed as `c1`, `c2`, …
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(extend("maximum" = 15)))]
#[serde(transparent)]
pub struct ClientId(pub u16);

/// The number of a client's request, unique and increasing for each client; a retry keeps its number.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[serde(transparent)]
pub struct RequestId(pub u64);

/// The number that a participant gives to a disk sync, so that it knows which one has finished.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[serde(transparent)]
pub struct SyncId(pub u64);

impl NodeId {
    /// Position in a vector that holds one element for each node.
    pub fn index(self) -> usize {
        usize::from(self.0)
    }
}

impl ClientId {
    /// Position in a vector that holds one element for each client.
    pub fn index(self) -> usize {
        usize::from(self.0)
    }
}

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "n{}", u32::from(self.0) + 1)
    }
}

impl fmt::Display for ClientId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "c{}", u32::from(self.0) + 1)
    }
}

/// What a participant knows before it starts: who it is, and how the cluster was set up.
#[derive(Clone, Copy, Debug)]
pub struct Setup<'a, O> {
    /// The participant's own name.
    pub id: NodeId,
    /// How many nodes the cluster has; their names are `0..nodes`.
    pub nodes: u16,
    /// The protocol's options, already validated.
    pub options: &'a O,
}

/// What is handed in with every input because a participant has none of its own.
pub struct Surroundings<'a> {
    /// The participant's own monotonic clock in µs. It may drift against those of the others, and starts
    /// anew with the process, so it is good for measuring durations and for nothing else.
    pub now_us: u64,
    /// Randomness that whoever drives the participant accounts for.
    pub random: &'a mut dyn rand::Rng,
}

impl Surroundings<'_> {
    /// A random integer of `low..=high`; `low` where the range is empty.
    pub fn random_between(&mut self, low: u64, high: u64) -> u64 {
        if high <= low {
            return low;
        }
        // Multiplying instead of dividing keeps the draw portable and cheap; the bias is below 2^-32 for
        // the ranges in use (less than 2^32).
        let span = u128::from(high - low) + 1;
        low + ((u128::from(self.random.next_u64()) * span) >> 64) as u64
    }
}

/// One thing that happens to a participant.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(bound = "")]
pub enum Input<P: Participant> {
    /// A message from another node arrived. It may be late, doubled or out of order.
    Message {
        /// Who sent it.
        from: NodeId,
        /// What it says.
        message: P::Message,
    },
    /// A timer that the participant set has expired.
    Timer(P::Timer),
    /// A client asks for something. The same request may arrive more than once.
    Request {
        /// Who asks.
        client: ClientId,
        /// The request's number, the same for each retry.
        request: RequestId,
        /// What is asked.
        command: P::Command,
    },
    /// All that was appended before the sync of this number is durable.
    Synced(SyncId),
    /// An operator of the cluster asks for something, such as a transfer of leadership.
    Operation(P::Operation),
}

/// One thing that a participant wants done, with why and where in the source it was decided.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(bound = "")]
pub struct Effect<P: Participant> {
    /// What is to be done.
    pub body: EffectBody<P>,
    /// The rule of the protocol that asks for it.
    pub why: P::Reason,
    /// The line that emitted it. Not part of a run's bytes: a comment added above it must not change them.
    #[serde(skip)]
    pub at: &'static Location<'static>,
}

/// The kinds of effect.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(bound = "")]
pub enum EffectBody<P: Participant> {
    /// Send a message to another node. It may be lost.
    Send {
        /// The receiver.
        to: NodeId,
        /// What to say.
        message: P::Message,
    },
    /// Set a timer, or set it anew: a timer of the same name is replaced.
    SetTimer {
        /// Which one.
        timer: P::Timer,
        /// When it expires, in µs of the participant's own clock from now.
        after_us: u64,
    },
    /// Forget a timer; nothing happens if it was not set.
    CancelTimer {
        /// Which one.
        timer: P::Timer,
    },
    /// Append a record to the log on disk. Not durable before a later [`EffectBody::Sync`] has finished.
    Append {
        /// The record.
        record: P::Record,
    },
    /// Replace the whole log on disk by these records, atomically: a crash before the sync that follows has
    /// finished leaves the old one. This is how a log is compacted (new file, sync, rename).
    Rewrite {
        /// All that the log will hold.
        records: Vec<P::Record>,
    },
    /// Make durable what was appended so far, and say so with [`Input::Synced`].
    Sync {
        /// The number to say it with.
        sync: SyncId,
    },
    /// Answer a client. The answer may be lost.
    Reply {
        /// Who asked.
        client: ClientId,
        /// The number of the request.
        request: RequestId,
        /// What to answer.
        answer: P::Answer,
    },
    /// Nothing to do: a fact worth telling, such as a vote that was refused.
    Note,
}

/// Where a participant puts its effects.
///
/// Every method takes the reason, and remembers the line that called it.
pub struct Effects<P: Participant> {
    list: Vec<Effect<P>>,
    reached: RuleSet,
}

impl<P: Participant> Default for Effects<P> {
    fn default() -> Self {
        Effects { list: Vec::new(), reached: RuleSet::default() }
    }
}

impl<P: Participant> Debug for Effects<P> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.as_slice()).finish()
    }
}

impl<P: Participant> Effects<P> {
    /// An empty list.
    pub fn new() -> Self {
        Self::default()
    }

    /// Growing is a separate path so that the effect is usually built in place. A plain `Vec::push` builds it on the stack
    /// and copies it, and that copy stalls on the stores just before it.
    #[inline]
    #[track_caller]
    fn push(&mut self, body: EffectBody<P>, why: P::Reason) {
        let at = Location::caller();
        if self.list.len() < self.list.capacity() {
            self.list.push(Effect { body, why, at });
        } else {
            self.grow_and_push(Effect { body, why, at });
        }
    }

    #[cold]
    #[inline(never)]
    fn grow_and_push(&mut self, effect: Effect<P>) {
        self.list.push(effect);
    }

    /// Emits [`EffectBody::Send`].
    #[inline]
    #[track_caller]
    pub fn send(&mut self, to: NodeId, message: P::Message, why: P::Reason) {
        self.push(EffectBody::Send { to, message }, why);
    }

    /// Emits [`EffectBody::SetTimer`].
    #[inline]
    #[track_caller]
    pub fn set_timer(&mut self, timer: P::Timer, after_us: u64, why: P::Reason) {
        self.push(EffectBody::SetTimer { timer, after_us }, why);
    }

    /// Emits [`EffectBody::CancelTimer`].
    #[inline]
    #[track_caller]
    pub fn cancel_timer(&mut self, timer: P::Timer, why: P::Reason) {
        self.push(EffectBody::CancelTimer { timer }, why);
    }

    /// Emits [`EffectBody::Append`].
    #[inline]
    #[track_caller]
    pub fn append(&mut self, record: P::Record, why: P::Reason) {
        self.push(EffectBody::Append { record }, why);
    }

    /// Emits [`EffectBody::Rewrite`].
    #[inline]
    #[track_caller]
    pub fn rewrite(&mut self, records: Vec<P::Record>, why: P::Reason) {
        self.push(EffectBody::Rewrite { records }, why);
    }

    /// Emits [`EffectBody::Sync`].
    #[inline]
    #[track_caller]
    pub fn sync(&mut self, sync: SyncId, why: P::Reason) {
        self.push(EffectBody::Sync { sync }, why);
    }

    /// Emits [`EffectBody::Reply`].
    #[inline]
    #[track_caller]
    pub fn reply(&mut self, client: ClientId, request: RequestId, answer: P::Answer, why: P::Reason) {
        self.push(EffectBody::Reply { client, request, answer }, why);
    }

    /// Emits [`EffectBody::Note`].
    #[inline]
    #[track_caller]
    pub fn note(&mut self, why: P::Reason) {
        self.push(EffectBody::Note, why);
    }

    /// Notes that this rule decides something in this step: without it the step would be another one.
    pub fn reached(&mut self, rule: impl Into<u8>) {
        self.reached.insert(rule.into());
    }

    /// The rules that decided something so far.
    pub fn rules_reached(&self) -> RuleSet {
        self.reached
    }

    /// What was emitted so far, in order.
    pub fn as_slice(&self) -> &[Effect<P>] {
        &self.list
    }

    /// Takes all effects out, in order; the room stays for the next input.
    pub fn drain(&mut self) -> std::vec::Drain<'_, Effect<P>> {
        self.reached = RuleSet::default();
        self.list.drain(..)
    }

    /// Forgets all effects.
    pub fn clear(&mut self) {
        self.reached = RuleSet::default();
        self.list.clear();
    }
}

/// What a generic client does with an answer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Disposition {
    /// The request is done; the answer is final.
    Done,
    /// Ask this node instead.
    Redirect(NodeId),
    /// Nothing happened, and nobody is known to ask: try again later, at any node.
    Retry,
}

/// One node's part of a protocol: a state machine without I/O.
///
/// It is cheap to clone (what is large is shared), compares by value, and never panics, whatever arrives.
///
#[doc = include_str!("doc/participant.md")]
pub trait Participant: Clone + PartialEq + Debug + Sized + 'static {
    /// What an operator configures, the same for all nodes of a cluster.
    type Options: Clone + PartialEq + Debug + Default + Serialize + DeserializeOwned;
    /// What nodes say to each other.
    type Message: Clone + PartialEq + Debug + Serialize;
    /// The names of the timers; each can be set at most once at a time.
    type Timer: Copy + PartialEq + Eq + Debug + Serialize + DeserializeOwned;
    /// What stands in the log on disk.
    type Record: Clone + PartialEq + Debug + Serialize + DeserializeOwned;
    /// What a client asks for.
    type Command: Clone + PartialEq + Debug + Serialize + DeserializeOwned;
    /// What a client is told.
    type Answer: Clone + PartialEq + Debug + Serialize;
    /// What an operator can ask of a running node.
    type Operation: Clone + PartialEq + Debug + Serialize + DeserializeOwned;
    /// Why something is done: the rules of the protocol by name, with the figures that a sentence needs.
    type Reason: Copy + PartialEq + Debug + Serialize;
    /// The invariants of the protocol, checked after every step.
    type Monitor: Monitor<Self>;

    /// The protocol's name in scenarios, links and on the command line: lower case with hyphens.
    const NAME: &'static str;
    /// How many kinds of message there are; see [`Participant::message_kind`].
    const MESSAGE_KINDS: &'static [&'static str];
    /// How many timers there are; see [`Participant::timer_index`].
    const TIMERS: &'static [&'static str];
    /// The rules that can be broken on purpose, in the order of their places.
    const RULES: &'static [RuleName] = &[];
    /// Whether a view may call [`Participant::start`] to show what a crashed node would recover.
    const PREVIEWS_RECOVERY: bool = true;

    /// Everything that is wrong with these options in a cluster of `nodes`, so that a form can show it all at once.
    fn option_errors(_options: &Self::Options, _nodes: u16) -> Vec<OptionError> {
        Vec::new()
    }

    /// Breaks the rule at this place of [`Participant::RULES`].
    fn break_rule(_options: &mut Self::Options, _index: u8) {}

    /// What the operator writes to an empty disk before a node's very first start. A node that later finds
    /// nothing there knows that its disk was lost.
    fn format(setup: Setup<'_, Self::Options>) -> Vec<Self::Record>;

    /// Starts the process from what the disk holds.
    fn start(
        setup: Setup<'_, Self::Options>,
        disk: crate::protocol::wal::Recovered<Self::Record>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) -> Self;

    /// The results of [`Participant::format`] for all nodes, in order. A protocol overrides this to do common work once.
    fn format_all(nodes: u16, options: &Self::Options) -> Vec<Vec<Self::Record>> {
        (0..nodes).map(|node| Self::format(Setup { id: NodeId(node), nodes, options })).collect()
    }

    /// Starts the process like [`Participant::start`], in the same address space as `peer`, a running node of the same cluster.
    ///
    /// A protocol overrides this to share large immutable tables between nodes. The process and its effects must equal
    /// those of `start`: it must not learn anything from `peer`.
    fn start_beside(
        _peer: &Self,
        setup: Setup<'_, Self::Options>,
        disk: crate::protocol::wal::Recovered<Self::Record>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) -> Self {
        Self::start(setup, disk, surroundings, effects)
    }

    /// Receives the machine's wall clock before each call of [`Participant::handle`], in µs since an epoch that all nodes
    /// share. Unlike [`Surroundings::now_us`], it continues across restarts and can jump in either direction.
    /// Exhaustive exploration has no time, and does not call this.
    fn set_wall_clock(&mut self, _wall_us: i64) {}

    /// Handles one input.
    fn handle(
        &mut self,
        setup: Setup<'_, Self::Options>,
        input: Input<Self>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    );

    /// Position of the message's kind in [`Participant::MESSAGE_KINDS`].
    fn message_kind(message: &Self::Message) -> u8;

    /// [`Participant::MESSAGE_KINDS`], for a protocol whose kinds depend on its options.
    fn message_kinds(_options: &Self::Options) -> &'static [&'static str] {
        Self::MESSAGE_KINDS
    }

    /// The name of the message's kind. Override this together with `message_kinds`.
    fn message_kind_name(message: &Self::Message) -> &'static str {
        Self::MESSAGE_KINDS.get(usize::from(Self::message_kind(message))).copied().unwrap_or_default()
    }

    /// With `Some`, clients behave as in Jepsen: each stays with one node, its request arrives at most once, and after a
    /// timeout it takes this as the response instead of retrying.
    fn timeout_answer() -> Option<Self::Answer> {
        None
    }

    /// A lower limit on the steps of a run than the simulator's.
    fn run_steps_max(_options: &Self::Options) -> u32 {
        u32::MAX
    }

    /// Another limit on the clients than the simulator's.
    fn run_clients_max(_options: &Self::Options) -> Option<u16> {
        None
    }

    /// A fixed latency for the messages from and to clients, in place of the network's.
    fn client_latency_us(_options: &Self::Options) -> Option<u64> {
        None
    }

    /// Position of the timer in [`Participant::TIMERS`].
    fn timer_index(timer: Self::Timer) -> u8;

    /// What a client does with an answer.
    fn disposition(answer: &Self::Answer) -> Disposition;
}

/// One step, as the protocol's invariants see it.
pub struct Observation<'a, P: Participant> {
    /// The node that the step happened to.
    pub node: NodeId,
    /// The nodes after the step; `None` while one is down.
    pub nodes: &'a [Option<P>],
    /// The effects of the step; empty for a crash.
    pub effects: &'a [Effect<P>],
    /// The cluster's options.
    pub options: &'a P::Options,
}

impl<P: Participant> Observation<'_, P> {
    /// The node that the step happened to, if it is up.
    pub fn subject(&self) -> Option<&P> {
        self.nodes.get(self.node.index())?.as_ref()
    }
}

/// The invariants of a protocol, evaluated incrementally.
///
/// Its state is part of a keyframe, so it has to be small and cheap to clone.
///
#[doc = include_str!("doc/monitor.md")]
pub trait Monitor<P: Participant>: Clone + PartialEq + Debug {
    /// What contradicts what: the invariant by the name that the paper gives it, and the two facts.
    type Violation: Clone + PartialEq + Debug + Serialize;

    /// Whether `observe_run` is called.
    const OBSERVES_RUN: bool = false;

    /// The monitor of a cluster that has not yet started.
    fn new(nodes: u16, options: &P::Options) -> Self;

    /// Receives what no node can know, before each call of [`Monitor::observe`]: the true time in µs, and whether the
    /// step's node is paused. Exhaustive exploration has no time, and does not call this.
    fn observe_host(&mut self, _node: NodeId, _now_us: u64, _is_paused: bool) {}

    /// Receives the input that a node is about to handle, and the true time in µs. [`Monitor::observe`] then sees the
    /// effects. A start, a crash or another fault has no input. Exhaustive exploration does not call this.
    fn observe_input(&mut self, _node: NodeId, _now_us: u64, _input: &Input<P>) {}

    /// Receives an injected fault, and the true time in µs, before the step that reports it. Exhaustive exploration
    /// does not call this.
    fn observe_fault(&mut self, _now_us: u64, _fault: super::Fault) {}

    /// Receives a client's step or a change of the faults, and the true time in µs, before [`Monitor::observe`].
    fn observe_run(
        &mut self,
        _now_us: u64,
        _event: super::run_event::RunEvent<'_, P>,
    ) -> Option<Self::Violation> {
        None
    }

    /// The command that a client sends in place of this one. The simulator's clients remember nothing, so a monitor
    /// keeps the state of those whose requests depend on earlier responses.
    fn prepare_command(&mut self, _client: ClientId, command: P::Command) -> P::Command {
        command
    }

    /// What a client sends at once after the response that `observe_run` has just received.
    fn take_follow_up(&mut self) -> Option<P::Command> {
        None
    }

    /// Looks at one step and reports the first violation that it brings.
    fn observe(&mut self, step: &Observation<'_, P>) -> Option<Self::Violation>;
}
