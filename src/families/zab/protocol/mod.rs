//! Zab and the coordination service on top of it.
//!
//! The protocol follows `Zab.tla` and `FastLeaderElection.tla` in the `zookeeper-specifications` folder of Apache
//! ZooKeeper. [`Server`] and [`Session`] can be part of any participant that implements [`Embedding`]. [`Zab`] is the
//! simplest such participant: its first nodes are servers, and each of the others holds one session.

mod api;
mod application;
mod context;
mod message;
mod monitor;
mod options;
mod reason;
mod server;
mod session;
mod tree;
mod txn;
mod workload;
mod zxid;

use lamplight_protocol::wal::Recovered;
use lamplight_protocol::{
    ClientId, Commands, Disposition, Effects, Input, Lane, NodeId, OptionError, Participant, RuleName, Setup,
    Standing, Surroundings, Watched,
};

pub use self::api::{
    DATA_BYTES_MAX, Error, EventKind, PATH_BYTES_MAX, Reply, Request, Stat, Watch, WatchEvent, WatchKind,
    split_path,
};
pub use self::application::{Answer, Application, Completion};
pub use self::context::{Context, Embedding, Host};
pub use self::message::{
    Call, ClientPacket, Message, Notification, Packet, Resolution, State, SyncMode, Timer, Vote,
};
pub use self::monitor::{Invariants, Violation};
pub use self::options::{BreakRules, Options, Rule};
pub use self::reason::{Label, Reason, SyncKind};
#[cfg(feature = "scene")]
pub(crate) use self::server::Question;
pub use self::server::{Log, Phase, Server};
pub use self::session::{Event, Session, WATCHES_MAX};
pub use self::tree::{Tree, ZNODES_MAX, Znode};
pub use self::txn::{Change, Record, Txn};
pub use self::zxid::{SessionId, Xid, Zxid};

/// A node of a ZooKeeper deployment.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub enum Zab {
    /// A member of the ensemble.
    Server(Box<Server>),
    /// A client of the ensemble.
    Application(Box<Application>),
}

impl Zab {
    /// The server, if this node is one.
    pub fn server(&self) -> Option<&Server> {
        if let Zab::Server(server) = self { Some(server) } else { None }
    }

    /// The application, if this node is one.
    pub fn application(&self) -> Option<&Application> {
        if let Zab::Application(application) = self { Some(application) } else { None }
    }

    /// The application that runs a client's commands. Clients are assigned to the applications in turn.
    pub fn application_of(client: ClientId, nodes: u16, options: &Options) -> NodeId {
        NodeId(options.servers + client.0 % nodes.saturating_sub(options.servers).max(1))
    }
}

impl Embedding for Zab {
    fn rule(rule: Rule) -> Option<u8> {
        Some(rule.into())
    }
}

impl Participant for Zab {
    type Options = Options;
    type Message = Message;
    type Timer = Timer;
    type Record = Record;
    type Command = Request;
    type Answer = Answer;
    /// A request that an application makes by itself.
    type Operation = Request;
    type Reason = Reason;
    type Monitor = Invariants;

    const NAME: &'static str = "zab";
    const MESSAGE_KINDS: &'static [&'static str] = Message::KINDS;
    const TIMERS: &'static [&'static str] = Timer::NAMES;
    const RULES: &'static [RuleName] = Rule::NAMES;

    fn option_errors(options: &Options, nodes: u16) -> Vec<OptionError> {
        options.errors(nodes)
    }

    fn break_rule(options: &mut Options, index: u8) {
        options.break_rules.break_rule(index);
    }

    fn format(setup: Setup<'_, Options>) -> Vec<Record> {
        if setup.options.is_server(setup.id) { Server::format(setup.id, setup.options) } else { Vec::new() }
    }

    fn start(
        setup: Setup<'_, Options>,
        disk: Recovered<Record>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) -> Self {
        if !setup.options.is_server(setup.id) {
            return Zab::Application(Box::default());
        }
        Zab::Server(Box::new(Server::start(
            disk,
            &mut Context::new(setup.id, setup.options, surroundings, effects),
        )))
    }

    fn handle(
        &mut self,
        setup: Setup<'_, Options>,
        input: Input<Self>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) {
        if let Input::Request { client, request, .. } = input {
            let home = Zab::application_of(client, setup.nodes, setup.options);
            if home != setup.id {
                return effects.reply(client, request, Answer::Redirect(home), Reason::Redirects(home));
            }
        }
        let cx = &mut Context::new(setup.id, setup.options, surroundings, effects);
        let application = match self {
            Zab::Application(application) => application,
            Zab::Server(server) => {
                return match input {
                    Input::Message { from, message } => server.on_message(from, message, cx),
                    Input::Timer(timer) => server.on_timer(timer, cx),
                    Input::Synced(sync) => server.on_synced(sync, cx),
                    Input::Request { .. } | Input::Operation(_) => cx.host.note(Reason::NotAnApplication),
                };
            }
        };
        let (mut events, mut known) = (Vec::new(), None);
        match input {
            Input::Message { from, message } => events = application.session.on_message(from, message, cx),
            Input::Timer(_) => events = application.session.on_timer(cx),
            Input::Request { client, request, command } => {
                known = application.on_command(client, request, command, cx)
            }
            Input::Operation(request) => drop(application.session.submit(request, cx)),
            Input::Synced(_) => {}
        }
        for (client, request, completion) in application.on_events(events).into_iter().chain(known) {
            effects.reply(client, request, Answer::Done(completion), Reason::Replies);
        }
    }

    fn message_kind(message: &Message) -> u8 {
        message.kind()
    }

    fn timer_index(timer: Timer) -> u8 {
        timer.index()
    }

    fn disposition(answer: &Answer) -> Disposition {
        match answer {
            Answer::Done(_) => Disposition::Done,
            Answer::Redirect(node) => Disposition::Redirect(*node),
        }
    }
}

impl Commands for Zab {
    fn random_command(client: ClientId, _: u16, keys: u16, random: &mut dyn rand::Rng) -> Request {
        Request::random(client, keys, random)
    }

    fn client_targets(nodes: u16, options: &Options) -> std::ops::Range<u16> {
        options.servers..nodes
    }
}

impl Watched for Zab {
    fn lane(&self) -> Lane {
        self.server().map_or(Lane { standing: Standing::Member, era: 0 }, Server::lane)
    }

    fn is_milestone(why: &Reason) -> bool {
        why.is_milestone()
    }
}
