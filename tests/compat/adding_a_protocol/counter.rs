//! The rules of a counter that only grows, kept by several nodes (Shapiro et al., "A comprehensive study of convergent and
//! commutative replicated data types", §3.1.1).
//!
//! Each node counts what it is asked to count, and nobody else writes that figure. Now and then it tells the others all
//! figures that it knows; of two figures for the same node the larger one is newer. Their sum is the counter.

use lamplight::protocol::wal::{Recovered, Tail};
use lamplight::protocol::{
    AfterSync, ClientId, Disposition, Effects, Input, Invalid, Monitor, NodeId, Observation, Participant,
    RequestId, Setup, Surroundings, SyncId,
};
use serde::{Deserialize, Serialize};

/// Whoever asks when so many wait for the disk is asked to come again.
const WAITING_MAX: usize = 64;

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Options {
    /// How long a node waits before it tells the others what it knows, in µs.
    pub gossip_us: u64,
    /// Breaks the rule that nobody is told of a figure before it is durable.
    pub tells_before_durable: bool,
}

impl Default for Options {
    fn default() -> Self {
        Options { gossip_us: 50_000, tells_before_durable: false }
    }
}

/// All figures that the sender knows, by node.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub(crate) struct Figures(pub Vec<u64>);

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) enum Timer {
    Gossip,
}

/// What a node has counted itself, so far.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct Counted(pub u64);

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Command {
    Add,
    Read,
}

#[derive(Clone, PartialEq, Debug, Serialize)]
pub(crate) enum Answer {
    /// It counts, and is the so many-th that this node has counted.
    Added(u64),
    /// As many as this node knows of.
    Sum(u64),
    /// Not now, or not here.
    TryAnother,
}

/// Why a node did something. A sentence for each stands in `portray.rs`.
#[derive(Clone, Copy, PartialEq, Debug, Serialize)]
pub(crate) enum Reason {
    Starts { own: u64 },
    LostItsDisk,
    Counts { own: u64 },
    Durable { own: u64 },
    Reads { sum: u64 },
    Tells,
    Learns { from: NodeId, more: u64 },
    DiskBehind,
}

/// An answer that waits until what it says is durable.
#[derive(Clone, PartialEq, Debug)]
struct Waiting {
    own: u64,
    to: Option<(ClientId, RequestId)>,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Counter {
    /// What each node has counted, as far as this one knows.
    figures: Vec<u64>,
    /// How much of its own figure is durable: as much as anybody may hear of.
    durable: u64,
    waiting: AfterSync<Waiting>,
    next_sync: u64,
    /// Whether it has forgotten its own figure, with its disk. Then it never counts again: the others know a figure of it
    /// that it would count up to a second time.
    is_out: bool,
}

impl Counter {
    pub(crate) fn sum(&self) -> u64 {
        self.figures.iter().sum()
    }

    pub(crate) fn own(&self, me: NodeId) -> u64 {
        self.figures.get(me.index()).copied().unwrap_or_default()
    }

    pub(crate) fn is_out(&self) -> bool {
        self.is_out
    }

    /// Writes its own figure, and lets an answer wait for that.
    fn write(&mut self, me: NodeId, to: Option<(ClientId, RequestId)>, effects: &mut Effects<Counter>) {
        let (own, sync) = (self.own(me), SyncId(self.next_sync));
        self.next_sync += 1;
        effects.append(Counted(own), Reason::Counts { own });
        effects.sync(sync, Reason::Counts { own });
        self.waiting.hold(sync, Waiting { own, to });
    }

    /// What may be told: of its own figure only what a loss of power cannot take back.
    fn told(&self, me: NodeId) -> Vec<u64> {
        let mut figures = self.figures.clone();
        if let Some(own) = figures.get_mut(me.index()) {
            *own = self.durable;
        }
        figures
    }
}

impl Participant for Counter {
    type Options = Options;
    type Message = Figures;
    type Timer = Timer;
    type Record = Counted;
    type Command = Command;
    type Answer = Answer;
    type Operation = ();
    type Reason = Reason;
    type Monitor = Acknowledged;

    const NAME: &'static str = "counter";
    const MESSAGE_KINDS: &'static [&'static str] = &["Figures"];
    const TIMERS: &'static [&'static str] = &["gossip"];

    fn validate(_: &Options, _: u16) -> Result<(), Vec<Invalid>> {
        Ok(())
    }

    fn format(_: Setup<'_, Options>) -> Vec<Counted> {
        vec![Counted(0)]
    }

    fn start(
        setup: Setup<'_, Options>,
        disk: Recovered<Counted>,
        _: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) -> Self {
        // Figures only grow, so the largest record is the newest one, in whatever order they were written.
        let own = disk.records.iter().map(|record| record.0).max();
        let is_out = own.is_none() || matches!(disk.tail, Tail::Damaged { .. });
        let mut figures = vec![0; usize::from(setup.nodes)];
        if let Some(figure) = figures.get_mut(setup.id.index()) {
            *figure = own.unwrap_or_default();
        }
        let mut node = Counter { figures, durable: 0, waiting: AfterSync::default(), next_sync: 0, is_out };
        let why = if is_out { Reason::LostItsDisk } else { Reason::Starts { own: own.unwrap_or_default() } };
        effects.set_timer(Timer::Gossip, setup.options.gossip_us, why);
        if !is_out {
            // What was read may not be durable: the last process may have been killed before its sync.
            node.write(setup.id, None, effects);
        }
        node
    }

    fn handle(
        &mut self,
        setup: Setup<'_, Options>,
        input: Input<Self>,
        _: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) {
        let me = setup.id;
        match input {
            Input::Request { client, request, command: Command::Read } => {
                let sum = self.sum();
                effects.reply(client, request, Answer::Sum(sum), Reason::Reads { sum });
            }
            Input::Request { client, request, command: Command::Add } => {
                if self.is_out || self.waiting.len() >= WAITING_MAX {
                    let why = if self.is_out { Reason::LostItsDisk } else { Reason::DiskBehind };
                    return effects.reply(client, request, Answer::TryAnother, why);
                }
                if let Some(own) = self.figures.get_mut(me.index()) {
                    *own += 1;
                }
                let own = self.own(me);
                if setup.options.tells_before_durable {
                    effects.reply(client, request, Answer::Added(own), Reason::Counts { own });
                    self.durable = own;
                    self.write(me, None, effects);
                } else {
                    self.write(me, Some((client, request)), effects);
                }
            }
            Input::Synced(sync) => {
                while let Some(Waiting { own, to }) = self.waiting.release(sync) {
                    self.durable = self.durable.max(own);
                    if let Some((client, request)) = to {
                        effects.reply(client, request, Answer::Added(own), Reason::Durable { own });
                    }
                }
            }
            Input::Timer(Timer::Gossip) => {
                for node in (0..setup.nodes).map(NodeId).filter(|node| *node != me) {
                    effects.send(node, Figures(self.told(me)), Reason::Tells);
                }
                effects.set_timer(Timer::Gossip, setup.options.gossip_us, Reason::Tells);
            }
            Input::Message { from, message: Figures(theirs) } => {
                let before = self.sum();
                let others =
                    self.figures.iter_mut().zip(theirs).enumerate().filter(|(at, _)| *at != me.index());
                for (_, (figure, heard)) in others {
                    *figure = heard.max(*figure);
                }
                effects.note(Reason::Learns { from, more: self.sum() - before });
            }
            Input::Operation(()) => {}
        }
    }

    fn message_kind(_: &Figures) -> u8 {
        0
    }

    fn timer_index(_: Timer) -> u8 {
        0
    }

    fn disposition(answer: &Answer) -> Disposition {
        match answer {
            Answer::TryAnother => Disposition::Retry,
            Answer::Added(_) | Answer::Sum(_) => Disposition::Done,
        }
    }
}

/// The invariant: what a client was told to be counted is counted for good.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Acknowledged {
    /// The largest figure of each node that a client was told.
    told: Vec<u64>,
}

/// A node has counted less than it had told.
#[derive(Clone, Copy, PartialEq, Debug, Serialize)]
pub(crate) struct Forgotten {
    pub node: NodeId,
    pub told: u64,
    pub own: u64,
}

impl Monitor<Counter> for Acknowledged {
    type Violation = Forgotten;

    fn new(nodes: u16, _: &Options) -> Self {
        Acknowledged { told: vec![0; usize::from(nodes)] }
    }

    fn observe(&mut self, step: &Observation<'_, Counter>) -> Option<Forgotten> {
        let node = step.node;
        let told = self.told.get_mut(node.index())?;
        for effect in step.effects {
            if let lamplight::protocol::EffectBody::Reply { answer: Answer::Added(own), .. } = &effect.body {
                *told = (*told).max(*own);
            }
        }
        let own = step.subject().filter(|node| !node.is_out())?.own(node);
        (own < *told).then_some(Forgotten { node, told: *told, own })
    }
}
