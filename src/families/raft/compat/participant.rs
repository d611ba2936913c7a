//! [`Raft`] as a [`Participant`].

use lamplight_protocol::key_value::{Command, Outcome, Store};
use lamplight_protocol::wal::Recovered;
use lamplight_protocol::{
    ClientId, Commands, Disposition, Effects, Input, Invalid, Lane, NodeId, Participant, RequestId, RuleName,
    Setup, Surroundings, SyncId, Watched,
};

use super::log::{Payload, Term};
use super::message::{Answer, Message, Operation, Timer};
use super::monitor::RaftMonitor;
use super::options::{Options, Rule};
use super::reason::Reason;
use super::storage::{self, Record};
use crate::group::{self, Group, Host, LogPayload, MessageOf, RecordOf, Server, StateMachine};

/// One node of a replicated key-value store with a fixed set of voters. It takes the same steps as a [`Server`] that uses
/// none of the additional features.
///
/// No input of its [`Participant`] interface turns those features on. If a caller does so through [`Group::open`] or
/// [`Group::step`], [`Participant::handle`] reports each message, record and reason that it cannot represent as
/// [`Reason::ImpossibleMessage`] from the node itself.
pub type Raft = Group<Store, Payload>;

impl<M: StateMachine, P: LogPayload<M>> Group<M, P> {
    /// What it has decided to say and holds back until its disk has finished: to whom, and what.
    pub fn held_messages(&self) -> impl Iterator<Item = (NodeId, &Message)> {
        self.held_responses().map(|(to, held)| (to, &held.view))
    }
}

impl Participant for Raft {
    type Options = Options;
    type Message = Message;
    type Timer = Timer;
    type Record = Record;
    type Command = Command;
    type Answer = Answer;
    type Operation = Operation;
    type Reason = Reason;
    type Monitor = RaftMonitor;

    const NAME: &'static str = Server::NAME;
    const MESSAGE_KINDS: &'static [&'static str] = Message::KINDS;
    const TIMERS: &'static [&'static str] = Server::TIMERS;
    const RULES: &'static [RuleName] = Rule::NAMES;

    fn validate(options: &Options, nodes: u16) -> Result<(), Vec<Invalid>> {
        options.validate(nodes)
    }

    fn break_rule(options: &mut Options, index: u8) {
        options.break_rules.break_rule(index);
    }

    fn format(setup: Setup<'_, Options>) -> Vec<Record> {
        storage::format(setup)
    }

    fn start(
        Setup { id, nodes, options }: Setup<'_, Options>,
        disk: Recovered<Record>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) -> Self {
        let setup = Setup { id, nodes, options: &options.widen_without_logs() };
        Self::open(setup, storage::widen(disk), surroundings, &mut Narrowing { effects, id, term: 0 })
    }

    fn handle(
        &mut self,
        Setup { id, nodes, options }: Setup<'_, Options>,
        input: Input<Self>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) {
        let input = match input {
            Input::Message { from, message } => group::Input::Message { from, message: message.widen() },
            Input::Timer(timer) => group::Input::Timer(timer),
            Input::Request { client, request, command } => group::Input::request(client, request, command),
            Input::Synced(sync) => group::Input::Synced(sync),
            Input::Operation(operation) => group::Input::Operation(operation.into()),
        };
        let setup = Setup { id, nodes, options: &options.widen_without_logs() };
        self.step(setup, input, surroundings, &mut Narrowing { effects, id, term: self.term() });
    }

    fn message_kind(message: &Message) -> u8 {
        message.kind()
    }

    fn timer_index(timer: Timer) -> u8 {
        Server::timer_index(timer)
    }

    fn disposition(answer: &Answer) -> Disposition {
        Server::disposition(answer)
    }
}

impl Commands for Raft {
    fn random_command(client: ClientId, nodes: u16, keys: u16, random: &mut dyn rand::Rng) -> Command {
        Server::random_command(client, nodes, keys, random)
    }

    fn node_of_operation(operation: &mut Operation) -> Option<&mut NodeId> {
        match operation {
            Operation::TransferLeadership { to } => Some(to),
            Operation::Readmit => None,
        }
    }
}

impl Watched for Raft {
    fn lane(&self) -> Lane {
        Group::lane(self)
    }

    fn is_milestone(why: &Reason) -> bool {
        Server::is_milestone(&(*why).into())
    }

    fn is_same_milestone(first: &Reason, second: &Reason) -> bool {
        Server::is_same_milestone(&(*first).into(), &(*second).into())
    }
}

/// The host that converts a group's effects to those of [`Raft`].
struct Narrowing<'a> {
    effects: &'a mut Effects<Raft>,
    id: NodeId,
    term: Term,
}

impl Narrowing<'_> {
    /// [`Reason`] cannot gain a variant, and this one comes closest to "cannot be represented".
    fn unrepresentable(&self) -> Reason {
        Reason::ImpossibleMessage { from: self.id, term: self.term }
    }

    #[inline]
    fn reason(&self, why: group::Reason) -> Reason {
        Reason::narrow(why).unwrap_or_else(|| self.unrepresentable())
    }
}

impl Host<Store, Payload> for Narrowing<'_> {
    fn send(&mut self, to: NodeId, message: MessageOf<Payload>, why: group::Reason) {
        match Message::narrow(message) {
            Some(message) => self.effects.send(to, message, self.reason(why)),
            None => self.effects.note(self.unrepresentable()),
        }
    }

    fn set_timer(&mut self, timer: Timer, after_us: u64, why: group::Reason) {
        self.effects.set_timer(timer, after_us, self.reason(why));
    }

    fn cancel_timer(&mut self, timer: Timer, why: group::Reason) {
        self.effects.cancel_timer(timer, self.reason(why));
    }

    fn append(&mut self, record: RecordOf<Store, Payload>, why: group::Reason) {
        match Record::narrow(record) {
            Some(record) => self.effects.append(record, self.reason(why)),
            None => self.effects.note(self.unrepresentable()),
        }
    }

    fn rewrite(&mut self, records: Vec<RecordOf<Store, Payload>>, why: group::Reason) {
        let mut narrowed = Vec::with_capacity(records.len());
        for record in records {
            match Record::narrow(record) {
                Some(record) => narrowed.push(record),
                None => self.effects.note(self.unrepresentable()),
            }
        }
        self.effects.rewrite(narrowed, self.reason(why));
    }

    fn sync(&mut self, sync: SyncId, why: group::Reason) {
        self.effects.sync(sync, self.reason(why));
    }

    fn reply(
        &mut self,
        client: ClientId,
        request: RequestId,
        answer: group::Answer<Outcome>,
        why: group::Reason,
    ) {
        self.effects.reply(client, request, Answer::of(answer), self.reason(why));
    }

    fn note(&mut self, why: group::Reason) {
        self.effects.note(self.reason(why));
    }

    fn reached(&mut self, rule: group::Rule) {
        self.effects.reached(rule);
    }
}
