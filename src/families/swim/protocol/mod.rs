//! Four failure detectors behind one interface: each node keeps a list of which nodes it believes are alive.

mod belief;
mod context;
mod heartbeats;
mod member;
mod message;
pub(crate) mod monitor;
mod options;
mod quality;
mod reason;
mod stall;

use std::mem::take;

pub use belief::{Belief, State, Update};
pub use heartbeats::ArrivalWindow;
use lamplight_protocol::wal::Recovered;
use lamplight_protocol::{
    ClientId, Commands, Disposition, Effects, Input, Lane, NodeId, NodeSet, OptionError, Participant,
    RuleName, Setup, Standing, Surroundings, Watched,
};
pub use member::SuspicionTimeout;
pub use message::{Answer, Command, Kind, Message, Operation, Timer};
pub use monitor::{SwimMonitor, Violation};
pub use options::{BreakRules, Detector, Options, Rule};
pub use quality::Quality;
pub use reason::Reason;

use self::context::{Context, Own};
use self::heartbeats::Heartbeats;
use self::member::Member;
use self::stall::Stall;

#[derive(Clone, PartialEq, Debug)]
enum Machine {
    Heartbeats(Heartbeats),
    Member(Box<Member>),
}

impl Machine {
    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match self {
            Machine::Heartbeats(detector) => detector.on_heartbeat(from, cx),
            Machine::Member(member) => member.on_message(from, message, cx),
        }
    }
}

/// One node, running the detector that the options select.
#[derive(Clone, PartialEq, Debug)]
pub struct Swim {
    machine: Machine,
    stall: Stall,
    /// Its clock at the last input.
    now_us: u64,
}

impl Swim {
    fn member(&self) -> Option<&Member> {
        match &self.machine {
            Machine::Member(member) => Some(member),
            Machine::Heartbeats(_) => None,
        }
    }

    /// Its membership list: one entry per node, including itself.
    pub fn view(&self) -> &[Belief] {
        match &self.machine {
            Machine::Heartbeats(detector) => &detector.view,
            Machine::Member(member) => &member.view,
        }
    }

    /// The nodes that it lists in a state that satisfies `test`.
    pub fn listed(&self, test: fn(State) -> bool) -> NodeSet {
        (0..)
            .map(NodeId)
            .zip(self.view())
            .filter(|(_, belief)| test(belief.state))
            .map(|(node, _)| node)
            .collect()
    }

    /// Whether it takes part. A SWIM member does not while it starts, or after it has left.
    pub fn is_active(&self) -> bool {
        self.member().is_none_or(|member| member.is_active)
    }

    /// A SWIM member's newest entry about itself, which may not be durable or announced yet.
    pub fn own(&self) -> Option<Belief> {
        self.member().map(|member| member.written)
    }

    /// The member whose Ack it is waiting for.
    pub fn probe_target(&self) -> Option<NodeId> {
        self.member()?.probe_target()
    }

    /// Lifeguard's local health multiplier, from 0 (healthy) to 7.
    pub fn health(&self) -> u8 {
        self.member().map_or(0, |member| member.health)
    }

    /// How long each of its stalls lasts, in ms, or 0 if it is not slow.
    pub fn slow_ms(&self) -> u16 {
        self.stall.ms
    }

    /// The messages that wait for the end of a stall, each with its receiver.
    #[cfg(feature = "check")]
    pub(crate) fn queued_sends(&self) -> &[(NodeId, Message)] {
        &self.stall.outbox.0
    }

    /// φ for a peer when this node's clock shows `now_us`, if it runs the φ detector.
    pub fn phi(&self, peer: NodeId, now_us: u64, options: &Options) -> Option<f64> {
        match &self.machine {
            Machine::Heartbeats(detector) => detector.phi(peer, now_us, options),
            Machine::Member(_) => None,
        }
    }

    /// Ends a stall: sends and handles everything that waited. If the node is still slow, the next stall begins.
    fn catch_up(&mut self, cx: &mut Context) {
        let (outbox, inbox) = (take(&mut self.stall.outbox).0, take(&mut self.stall.inbox).0);
        let why = Reason::CatchesUp { sent: outbox.len() as u16, received: inbox.len() as u16 };
        match self.stall.ms {
            0 => cx.effects.cancel_timer(Timer::Stall, why),
            ms => cx.effects.set_timer(Timer::Stall, u64::from(ms) * 1000, why),
        }
        for (to, message) in outbox {
            cx.effects.send(to, message, why);
        }
        for (from, message) in inbox {
            self.machine.on_message(from, message, cx);
        }
    }
}

impl Participant for Swim {
    type Options = Options;
    type Message = Message;
    type Timer = Timer;
    /// A SWIM member's entry about itself. The heartbeat detectors store nothing.
    type Record = Belief;
    type Command = Command;
    type Answer = Answer;
    type Operation = Operation;
    type Reason = Reason;
    type Monitor = SwimMonitor;

    const NAME: &'static str = "swim";
    const MESSAGE_KINDS: &'static [&'static str] = Kind::NAMES;
    const TIMERS: &'static [&'static str] = Timer::NAMES;
    const RULES: &'static [RuleName] = Rule::NAMES;

    fn option_errors(options: &Options, nodes: u16) -> Vec<OptionError> {
        options.errors(nodes)
    }

    fn break_rule(options: &mut Options, index: u8) {
        options.break_rules.break_rule(index);
    }

    fn format(setup: Setup<'_, Options>) -> Vec<Belief> {
        Vec::from_iter(setup.options.detector.probes().then(Belief::default))
    }

    fn start(
        setup @ Setup { options, .. }: Setup<'_, Options>,
        disk: Recovered<Belief>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) -> Self {
        let cx = &mut Context::new(&setup, surroundings, effects, Own { outbox: None });
        let machine = if options.detector.probes() {
            Machine::Member(Box::new(Member::start(&disk, cx)))
        } else {
            Machine::Heartbeats(Heartbeats::start(cx))
        };
        Swim { machine, stall: Stall::default(), now_us: cx.now_us() }
    }

    fn handle(
        &mut self,
        setup @ Setup { id, .. }: Setup<'_, Options>,
        input: Input<Self>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) {
        self.now_us = surroundings.now_us;
        let mut cx = Context::new(&setup, surroundings, effects, Own { outbox: None });
        match input {
            Input::Request { client, request, command: Command::Members } if self.is_active() => {
                let members = self.listed(State::is_member);
                cx.effects.reply(client, request, Answer::Members(id, members), Reason::Lists(members.len()));
            }
            Input::Request { client, request, .. } => {
                cx.effects.reply(client, request, Answer::Unavailable, Reason::Inactive);
            }
            Input::Operation(Operation::Slow { ms, stalls }) => {
                (self.stall.ms, self.stall.remaining) = (ms, stalls);
                cx.effects.note(Reason::Slows(ms));
                self.catch_up(&mut cx);
            }
            Input::Timer(Timer::Stall) => {
                self.stall.count();
                self.catch_up(&mut cx);
            }
            Input::Message { from, message } if self.stall.ms > 0 => {
                let fits = self.stall.inbox.push(from, message);
                cx.effects.note(if fits { Reason::HoldsIncoming(from) } else { Reason::Overflows });
            }
            Input::Message { from, message } => self.machine.on_message(from, message, &mut cx),
            input => {
                cx.own.outbox = (self.stall.ms > 0).then_some(&mut self.stall.outbox);
                match (&mut self.machine, input) {
                    (Machine::Heartbeats(detector), Input::Timer(timer)) => detector.on_timer(timer, &mut cx),
                    (Machine::Member(member), Input::Timer(timer)) => member.on_timer(timer, &mut cx),
                    (Machine::Member(member), Input::Synced(sync)) => member.on_synced(sync, &mut cx),
                    (Machine::Member(member), Input::Operation(operation)) => {
                        member.leave_or_join(operation == Operation::Leave, &mut cx);
                    }
                    _ => cx.effects.note(Reason::Refuses),
                }
            }
        }
    }

    fn message_kind(message: &Message) -> u8 {
        message.kind.index()
    }

    fn timer_index(timer: Timer) -> u8 {
        timer.index()
    }

    fn disposition(answer: &Answer) -> Disposition {
        match answer {
            Answer::Members(..) => Disposition::Done,
            Answer::Unavailable => Disposition::Retry,
        }
    }
}

impl Commands for Swim {
    fn random_command(_: ClientId, _: u16, _: u16, _: &mut dyn rand::Rng) -> Command {
        Command::Members
    }
}

impl Watched for Swim {
    fn lane(&self) -> Lane {
        let standing = match self.own() {
            Some(own) if own.state == State::Left => Standing::Out,
            _ if self.stall.ms > 0 => Standing::Blocked,
            _ => Standing::Member,
        };
        Lane { standing, era: 0 }
    }

    fn is_milestone(why: &Reason) -> bool {
        use Reason as R;
        matches!(
            why,
            R::TimesOut { .. }
                | R::HearsAgain(_)
                | R::Acked { helper: Some(_), .. }
                | R::Suspects(_)
                | R::Condemns(_)
                | R::Declares(_)
                | R::Refutes(_)
                | R::Leaves
                | R::LostDisk
                | R::Joins(1..)
                | R::Clears
                | R::Skips(_)
                | R::Slows(_)
                | R::Health(member::HEALTH_MAX)
        )
    }

    fn is_told_for_all(why: &Reason) -> bool {
        *why != Reason::Clears
    }
}
