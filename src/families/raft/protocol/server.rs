//! The key-value store on a [`Group`], as a [`Participant`].

use lamplight_protocol::key_value::{Command, Outcome, Store};
use lamplight_protocol::wal::Recovered;
use lamplight_protocol::{
    ClientId, Disposition, Effects, Input, NodeId, OptionError, Participant, RequestId, RuleName, Setup,
    Surroundings, SyncId,
};

use super::monitor::RaftMonitor;
use super::{Answer, Group, Host, MESSAGE_KINDS, Message, Operation, Options, Reason, Record, Rule, Timer};

/// One node of a replicated key-value store. This is the protocol `raft` of the page and the command line.
pub type Server = Group<Store>;

impl Participant for Server {
    type Options = Options;
    type Message = Message<Store>;
    type Timer = Timer;
    type Record = Record<Store>;
    type Command = Command;
    type Answer = Answer<Outcome>;
    type Operation = Operation;
    type Reason = Reason;
    type Monitor = RaftMonitor;

    const NAME: &'static str = "raft";
    const MESSAGE_KINDS: &'static [&'static str] = MESSAGE_KINDS;
    const TIMERS: &'static [&'static str] = Timer::NAMES;
    const RULES: &'static [RuleName] = Rule::NAMES;

    fn option_errors(options: &Options, nodes: u16) -> Vec<OptionError> {
        options.validate(nodes).err().unwrap_or_default()
    }

    fn break_rule(options: &mut Options, index: u8) {
        options.break_rules.break_rule(index);
    }

    fn format(setup: Setup<'_, Options>) -> Vec<Record<Store>> {
        Self::initial_records(setup)
    }

    fn start(
        setup: Setup<'_, Options>,
        disk: Recovered<Record<Store>>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) -> Self {
        Self::open(setup, disk, surroundings, &mut Direct(effects))
    }

    fn handle(
        &mut self,
        setup: Setup<'_, Options>,
        input: Input<Self>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) {
        let input = match input {
            Input::Message { from, message } => super::Input::Message { from, message },
            Input::Timer(timer) => super::Input::Timer(timer),
            Input::Request { client, request, command: Command::Get { key } } => {
                super::Input::Read { client, request, query: key }
            }
            Input::Request { client, request, command } => super::Input::Propose { client, request, command },
            Input::Synced(sync) => super::Input::Synced(sync),
            Input::Operation(operation) => super::Input::Operation(operation),
        };
        self.step(setup, input, surroundings, &mut Direct(effects));
    }

    fn message_kind(message: &Message<Store>) -> u8 {
        message.kind()
    }

    fn timer_index(timer: Timer) -> u8 {
        timer.position()
    }

    fn disposition(answer: &Answer<Outcome>) -> Disposition {
        match answer {
            Answer::Done(_) => Disposition::Done,
            Answer::NotLeader { hint: Some(leader) } | Answer::OutcomeUnknown { hint: Some(leader) } => {
                Disposition::Redirect(*leader)
            }
            Answer::NotLeader { hint: None }
            | Answer::OutcomeUnknown { hint: None }
            | Answer::Unavailable(_) => Disposition::Retry,
        }
    }
}

/// The host of a group that is the whole participant.
struct Direct<'a>(&'a mut Effects<Server>);

impl Host<Store> for Direct<'_> {
    fn send(&mut self, to: NodeId, message: Message<Store>, why: Reason) {
        self.0.send(to, message, why);
    }

    fn set_timer(&mut self, timer: Timer, after_us: u64, why: Reason) {
        self.0.set_timer(timer, after_us, why);
    }

    fn cancel_timer(&mut self, timer: Timer, why: Reason) {
        self.0.cancel_timer(timer, why);
    }

    fn append(&mut self, record: Record<Store>, why: Reason) {
        self.0.append(record, why);
    }

    fn rewrite(&mut self, records: Vec<Record<Store>>, why: Reason) {
        self.0.rewrite(records, why);
    }

    fn sync(&mut self, sync: SyncId, why: Reason) {
        self.0.sync(sync, why);
    }

    fn reply(&mut self, client: ClientId, request: RequestId, answer: Answer<Outcome>, why: Reason) {
        self.0.reply(client, request, answer, why);
    }

    fn note(&mut self, why: Reason) {
        self.0.note(why);
    }

    fn reached(&mut self, rule: Rule) {
        self.0.reached(rule);
    }
}
