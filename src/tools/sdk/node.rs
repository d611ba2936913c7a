//! A user's [`Protocol`] as a participant of the simulator.

use std::panic::Location;

use lamplight_protocol::rand::Rng;
use lamplight_protocol::wal::{Recovered, Tail};
use lamplight_protocol::{
    ClientId, Commands, Disposition, Effects, Input, Lane, NODES_MAX, OptionError, Participant, Problem,
    RuleName, Setup, Standing, Surroundings, Watched,
};
use serde::Serialize;

use crate::command::Command;
use crate::context::Runtime;
use crate::monitor::Invariants;
use crate::options::Options;
use crate::{Context, Data, Never, NodeId, Protocol, Random, RequestId, panics};

/// A running node.
#[derive(Clone, PartialEq, Debug)]
pub struct Node<P: Protocol> {
    /// `None` if it failed to start.
    pub(crate) state: Option<P>,
    pub(crate) runtime: Runtime<P>,
}

#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Answer<R> {
    Response(R),
    Redirect(Option<NodeId>),
    /// The response to [`Command::Ping`].
    Pong,
    /// The client has given up.
    Timeout,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Verb {
    Runs,
    Sends,
    Replies,
    SetsTimer,
    CancelsTimer,
    Writes,
    Syncs,
    Notes,
    Leads,
    Halts,
}

#[derive(Clone, Copy, PartialEq, Debug, Serialize)]
pub struct Reason {
    pub(crate) verb: Verb,
    /// The effect's own location is not the user's line if the effect has waited for the disk.
    #[serde(skip)]
    at: &'static Location<'static>,
}

impl Reason {
    #[track_caller]
    pub(crate) fn here(verb: Verb) -> Reason {
        Reason { verb, at: Location::caller() }
    }

    /// The user's line, unless the adapter acted by itself.
    pub(crate) fn source(self) -> Option<&'static Location<'static>> {
        Some(self.at).filter(|at| at.file() != file!())
    }
}

impl<P: Protocol> Node<P> {
    pub(crate) fn term_led(&self) -> Option<u64> {
        self.state.as_ref()?.leads()
    }

    /// Runs the user's code for one step.
    fn step(
        &mut self,
        setup: Setup<'_, Options<P>>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
        code: impl FnOnce(&mut Option<P>, &mut Context<P>),
    ) {
        let led = self.term_led();
        let Node { state, runtime } = self;
        runtime.notes.clear();
        if runtime.error.is_some() {
            return;
        }
        let mut cx =
            Context { setup, now_us: surroundings.now_us, source: surroundings.random, effects, runtime };
        if let Err(panic) = panics::catch(|| code(state, &mut cx)) {
            cx.fail(panic);
        }
        if self.term_led().is_some_and(|term| led != Some(term)) {
            effects.note(Reason::here(Verb::Leads));
        }
        // Stories skip a step without effects, but this one may have changed the state.
        if effects.as_slice().is_empty() {
            effects.note(Reason::here(Verb::Runs));
        }
    }
}

impl<P: Protocol> Participant for Node<P> {
    type Options = Options<P>;
    type Message = P::Message;
    type Timer = P::Timer;
    type Record = P::Record;
    type Command = Command<P::Request>;
    type Answer = Answer<P::Response>;
    type Operation = Never;
    type Reason = Reason;
    type Monitor = Invariants<P>;

    const NAME: &str = P::NAME;
    const MESSAGE_KINDS: &[&str] = P::Message::VARIANTS;
    const TIMERS: &[&str] = P::Timer::VARIANTS;
    const RULES: &[RuleName] = Options::<P>::RULES;

    fn option_errors(options: &Options<P>, nodes: u16) -> Vec<OptionError> {
        let size = ("nodes", nodes.into(), P::MIN_NODES.into()..=NODES_MAX.into());
        let settings = P::SETTINGS.iter().zip(&options.values);
        let numbers = settings.map(|(setting, value)| (setting.name, *value, setting.range.clone()));
        let errors = numbers.chain([size]).filter_map(|(name, value, range)| {
            Some(OptionError::new(name, Problem::of_range(value, *range.start(), *range.end())?))
        });
        errors.collect()
    }

    fn break_rule(options: &mut Options<P>, index: u8) {
        options.bugs.insert(index);
    }

    fn format(_: Setup<'_, Options<P>>) -> Vec<P::Record> {
        Vec::new()
    }

    fn start(
        setup: Setup<'_, Options<P>>,
        disk: Recovered<P::Record>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) -> Self {
        let mut node = Node { state: None, runtime: Runtime::default() };
        node.step(setup, surroundings, effects, |state, cx| {
            if matches!(disk.tail, Tail::Damaged { .. }) {
                return cx.fail("its log is corrupted, or has a record that postcard cannot read back");
            }
            // After a kill, the records may be only in the page cache.
            if !disk.records.is_empty() {
                cx.sync();
            }
            *state = Some(P::start(cx, disk.records));
        });
        node
    }

    fn handle(
        &mut self,
        setup: Setup<'_, Options<P>>,
        input: Input<Self>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) {
        self.step(setup, surroundings, effects, |state, cx| {
            let Some(state) = state else { return };
            match input {
                Input::Message { from, message } => state.on_message(cx, NodeId(from.0), message),
                Input::Timer(timer) => state.on_timer(cx, timer),
                Input::Request { client, request, command } => {
                    let id = RequestId { client: client.0, sequence: request.0 };
                    match command {
                        Command::Request(request) => state.on_request(cx, id, request),
                        Command::Ping => cx.answer(id, Answer::Pong),
                    }
                }
                Input::Synced(sync) => cx.finish_sync(sync),
                Input::Operation(never) => match never {},
            }
        });
    }

    fn message_kind(message: &P::Message) -> u8 {
        message.variant_index() as u8
    }

    fn timer_index(timer: P::Timer) -> u8 {
        timer.variant_index() as u8
    }

    fn timeout_answer() -> Option<Self::Answer> {
        (!P::CLIENTS_RETRY).then_some(Answer::Timeout)
    }

    fn disposition(answer: &Self::Answer) -> Disposition {
        match answer {
            Answer::Redirect(Some(node)) => Disposition::Redirect(node.inner()),
            Answer::Redirect(None) => Disposition::Retry,
            Answer::Response(_) | Answer::Pong | Answer::Timeout => Disposition::Done,
        }
    }
}

impl<P: Protocol> Watched for Node<P> {
    fn lane(&self) -> Lane {
        match self.term_led() {
            Some(era) => Lane { standing: Standing::Leader, era },
            None => Lane { standing: Standing::Member, era: 0 },
        }
    }

    fn is_milestone(why: &Reason) -> bool {
        matches!(why.verb, Verb::Replies | Verb::Notes | Verb::Leads | Verb::Halts)
    }

    fn is_same_milestone(first: &Reason, second: &Reason) -> bool {
        first == second
    }
}

impl<P: Protocol> Commands for Node<P> {
    fn random_command(client: ClientId, nodes: u16, keys: u16, source: &mut dyn Rng) -> Self::Command {
        Self::workload_command(&Options::default(), client, 1, nodes, keys, source).unwrap_or(Command::Ping)
    }

    fn workload_command(
        _: &Options<P>,
        client: ClientId,
        count: u32,
        nodes: u16,
        keys: u16,
        source: &mut dyn Rng,
    ) -> Option<Self::Command> {
        // 302 is the third request of c2.
        let unique = 100 * u64::from(count) + u64::from(client.0) + 1;
        Some(P::workload(&mut Random { source, nodes, keys, unique }).map_or(Command::Ping, Command::Request))
    }
}
