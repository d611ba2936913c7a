//! One topic of a Kafka-style queue: brokers, producers, a consumer group, and controllers on Raft.
//!
//! Replication follows the description of KIP-966 in Jack Vanlightly's `kafka-tlaplus`, and the rules in `Kip320.tla`
//! of Jason Gustafson's `kafka-specification`. `docs/reference/protocols/queue.md` lists where it differs from Kafka.

pub(crate) mod broker;
pub(crate) mod consumer;
mod controller;
mod log;
pub(crate) mod message;
pub(crate) mod metadata;
mod monitor;
pub(crate) mod options;
mod placement;
mod producer;
mod reason;
mod uplink;

use std::ops::Range;

use broker::Broker;
use consumer::Consumer;
use controller::Controller;
use lamplight_protocol::wal::Recovered;
use lamplight_protocol::{
    ClientId, Commands, Disposition, Effects, Input, Lane, OptionError, Participant, RuleName, Setup,
    Standing, Surroundings, Watched,
};
pub use log::{Entry, Item};
pub use message::{
    AlterPartition, Answer, Command, Error, Fetch, Fetched, LogEnd, Message, OffsetCommit, Operation,
    Produce, Receipt, Record, Timer,
};
pub use metadata::{Image, Metadata};
#[cfg(feature = "scene")]
pub(crate) use monitor::Append;
pub use monitor::{Anomalies, QueueMonitor, Violation};
pub use options::{Acks, BreakRules, Delivery, OffsetReset, Options, Rule};
pub use placement::{Assignor, murmur2, partition_of};
use producer::Producer;
pub use reason::{Election, Reason};

/// One node: a broker, a producer, a consumer or a controller.
#[derive(Clone, PartialEq, Debug)]
pub struct Queue(pub(crate) Role);

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Role {
    Broker(Broker),
    Producer(Producer),
    Consumer(Consumer),
    Controller(Box<Controller>),
}

/// What a role needs to handle one input.
pub(crate) type Context<'a, 'r> = lamplight_protocol::Context<'a, 'r, Queue>;

impl lamplight_protocol::HasRules for Options {
    type Rule = Rule;

    fn is_broken(&self, rule: Rule) -> bool {
        self.break_rules.breaks(rule)
    }
}

#[easy_ext::ext(ContextExt)]
impl Context<'_, '_> {
    /// An ID for this process. It is never 0.
    fn random_id(&mut self) -> u64 {
        self.surroundings.random.next_u64() | 1
    }

    #[track_caller]
    fn set_tick(&mut self, why: Reason) {
        self.effects.set_timer(Timer::Tick, self.options.heartbeat_us, why);
    }
}

impl Queue {
    pub(crate) fn broker(&self) -> Option<&Broker> {
        if let Role::Broker(broker) = &self.0 { Some(broker) } else { None }
    }

    /// The latest committed metadata that this node knows.
    pub(crate) fn metadata(&self) -> &std::sync::Arc<Metadata> {
        match &self.0 {
            Role::Broker(Broker { uplink, .. })
            | Role::Producer(Producer { uplink, .. })
            | Role::Consumer(Consumer { uplink, .. }) => &uplink.metadata,
            Role::Controller(controller) => &controller.committed,
        }
    }
}

impl Participant for Queue {
    type Options = Options;
    type Message = Message;
    type Timer = Timer;
    type Record = Record;
    type Command = Command;
    type Answer = Answer;
    type Operation = Operation;
    type Reason = Reason;
    type Monitor = QueueMonitor;

    const NAME: &'static str = "queue";
    const MESSAGE_KINDS: &'static [&'static str] = &message::KINDS;
    const TIMERS: &'static [&'static str] = &message::TIMERS;
    const RULES: &'static [RuleName] = Rule::NAMES;

    fn option_errors(options: &Options, nodes: u16) -> Vec<OptionError> {
        options.errors(nodes)
    }

    fn break_rule(options: &mut Options, index: u8) {
        options.break_rules.break_rule(index);
    }

    fn format(setup: Setup<'_, Options>) -> Vec<Record> {
        match setup.id.0 {
            id if id < setup.options.brokers => vec![Record::Formatted],
            id if id < setup.options.first_controller() => Vec::new(),
            _ => Controller::format(setup),
        }
    }

    fn start(
        setup @ Setup { id, options, .. }: Setup<'_, Options>,
        disk: Recovered<Record>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) -> Self {
        let cx = &mut Context::new(&setup, surroundings, effects, ());
        cx.effects.note(Reason::Starts);
        Queue(match id.0 {
            id if id < options.brokers => Role::Broker(Broker::start(&disk, cx)),
            id if id < options.producer_nodes().end => Role::Producer(Producer::start(cx)),
            id if id < options.first_controller() => Role::Consumer(Consumer::start(cx)),
            _ => Role::Controller(Box::new(Controller::start(disk, cx))),
        })
    }

    fn handle(
        &mut self,
        setup: Setup<'_, Options>,
        input: Input<Self>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) {
        let cx = &mut Context::new(&setup, surroundings, effects, ());
        match (&mut self.0, input) {
            (Role::Consumer(consumer), Input::Operation(Operation::Seek)) => consumer.resume(cx),
            (_, Input::Operation(Operation::Seek)) => cx.effects.note(Reason::HasNothingToSeek),
            (Role::Controller(controller), input @ Input::Operation(_)) => controller.handle(input, cx),
            (_, Input::Operation(_)) => cx.effects.note(Reason::NotAController),
            (Role::Producer(producer), input) => producer.handle(input, cx),
            (_, Input::Request { client, request, .. }) => {
                cx.effects.reply(client, request, Answer::Unavailable, Reason::Unavailable);
            }
            (Role::Broker(broker), input) => broker.handle(input, cx),
            (Role::Consumer(consumer), input) => consumer.handle(input, cx),
            (Role::Controller(controller), input) => controller.handle(input, cx),
        }
        if cx.effects.as_slice().is_empty() {
            cx.effects.note(Reason::Ignores);
        }
    }

    fn message_kind(message: &Message) -> u8 {
        message.kind()
    }

    fn timer_index(timer: Timer) -> u8 {
        timer.index()
    }

    fn disposition(answer: &Answer) -> Disposition {
        if *answer == Answer::Unavailable { Disposition::Retry } else { Disposition::Done }
    }
}

impl Commands for Queue {
    fn random_command(_: ClientId, _: u16, keys: u16, random: &mut dyn rand::Rng) -> Command {
        let key = (random.next_u32() % u32::from(keys.max(1))) as u16;
        Command::Send { key, count: if random.next_u32().is_multiple_of(4) { 3 } else { 1 } }
    }

    fn client_targets(_: u16, options: &Options) -> Range<u16> {
        options.producer_nodes()
    }
}

/// Each of the first records of a partition is worth a stop of its own.
const NARRATED_OFFSETS: u64 = 4;

impl Watched for Queue {
    /// Only the leader of a partition counts as a leader, with the epoch of the first partition that it leads.
    fn lane(&self) -> Lane {
        let (standing, era) = match &self.0 {
            Role::Broker(broker) => match broker.replicas.iter().find(|replica| replica.is_leader()) {
                Some(replica) => (Standing::Leader, replica.state.leader_epoch),
                None if broker.epoch.is_none() => (Standing::Contender, 0),
                None => (
                    Standing::Member,
                    broker.replicas.first().map_or(0, |replica| replica.state.leader_epoch),
                ),
            },
            Role::Consumer(consumer) if consumer.generation.is_none() => (Standing::Contender, 0),
            Role::Controller(controller) if controller.raft.is_out() => (Standing::Out, 0),
            _ => (Standing::Member, 0),
        };
        Lane { standing, era: era.into() }
    }

    fn is_milestone(why: &Reason) -> bool {
        use Reason as R;
        matches!(
            why,
            R::Leads { epoch: 1.., .. }
                | R::Commits { .. }
                | R::Truncates { .. }
                | R::Deduplicates { .. }
                | R::Refuses { error: Error::NotEnoughReplicas | Error::OutOfOrderSequence, .. }
                | R::FindsNoLeader { .. }
                | R::Assigned { partitions: 1.., .. }
                | R::Processes { .. }
                | R::RefusesOffset { .. }
                | R::Rewinds { .. }
                | R::StopsWithoutOffset { .. }
                | R::StopsAtTruncation { .. }
        )
    }

    fn is_same_milestone(first: &Reason, second: &Reason) -> bool {
        let place = |why: &Reason| match *why {
            Reason::Commits { high_watermark: at, .. } | Reason::Processes { offset: at, .. } => {
                at.min(NARRATED_OFFSETS)
            }
            _ => 0,
        };
        std::mem::discriminant(first) == std::mem::discriminant(second) && place(first) == place(second)
    }
}
