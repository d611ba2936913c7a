//! Workers increment a counter on a storage node, under a lock from a lock service.
//!
//! A lock with a TTL cannot guarantee that only one worker believes it holds the lock once a timing assumption is broken.
//! That is a *hazard*. A lost update is a *violation*, and fencing tokens keep the first from becoming the second.

pub mod etcd;
mod exclusion;
pub(crate) mod history;
mod journal;
mod lock;
pub(crate) mod message;
mod monitor;
mod options;
mod owner;
mod reason;
pub mod redis;
mod storage;
pub(crate) mod worker;
mod zookeeper;

use std::ops::Range;

use lamplight_protocol::wal::Recovered;
use lamplight_protocol::{
    ClientId, Commands, Disposition, Effects, Input, Lane, NodeId, OptionError, Participant, RuleName, Setup,
    Standing, Surroundings, Watched,
};
pub use message::{Answer, Command, Message, Operation, Record, Timer};
pub use monitor::{LockMonitor, Violation};
pub use options::{BreakRules, Options, Persistence, Rule, Service};
pub use owner::Owner;
pub use reason::Reason;
use storage::Storage;
pub use storage::{Access, Outcome, Register};
use worker::Worker;

/// One node: a worker, the storage node or a lock server.
#[derive(Clone, PartialEq, Debug)]
pub struct Locks {
    pub(crate) role: Role,
    wall_us: i64,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Role {
    Worker(Box<Worker>),
    Storage(Storage),
    Redis(redis::Server),
    Etcd(Box<etcd::Server>),
    Zookeeper(Box<lamplight_zab::protocol::Server>),
}

/// What a role needs to handle one input.
pub(crate) type Context<'a, 'r> = lamplight_protocol::Context<'a, 'r, Locks, Own>;

/// What the roles share during one input.
pub(crate) struct Own {
    /// The wall clock. It is not set at startup.
    wall_us: i64,
}

impl lamplight_protocol::HasRules for Options {
    type Rule = Rule;

    fn is_broken(&self, rule: Rule) -> bool {
        self.break_rules.breaks(rule)
    }
}

#[easy_ext::ext(ContextExt)]
impl Context<'_, '_> {
    fn servers(&self) -> Range<u16> {
        self.options.servers(self.nodes)
    }

    fn server_after(&self, server: NodeId) -> NodeId {
        NodeId(if server.0 + 1 < self.nodes { server.0 + 1 } else { self.servers().start })
    }

    /// How long a lock that was requested or renewed at this time is still valid.
    fn validity_left_us(&self, since_us: u64) -> u64 {
        (since_us + self.options.validity_us()).saturating_sub(self.surroundings.now_us)
    }
}

impl Locks {
    /// Whether this is a worker that believes it holds the lock.
    pub fn believes(&self) -> bool {
        self.worker().is_some_and(Worker::believes)
    }

    /// The counter and the highest token, if this is the storage node and it has its data.
    pub fn register(&self) -> Option<&Register> {
        if let Role::Storage(storage) = &self.role { storage.register.as_ref() } else { None }
    }

    /// The workers in a lock server's data: the owner of the lock, and then those that wait in its queue.
    pub fn queue(&self) -> Vec<NodeId> {
        match &self.role {
            Role::Redis(server) => Vec::from_iter(server.owner()),
            Role::Etcd(server) => server.group.state().queue().iter().map(|(lease, _)| lease.node).collect(),
            Role::Zookeeper(server) => zookeeper::queue(server),
            Role::Worker(_) | Role::Storage(_) => Vec::new(),
        }
    }

    /// How far a replica of etcd or ZooKeeper has come. Replicas with the same version have the same queue.
    pub(crate) fn version(&self) -> Option<u64> {
        match &self.role {
            Role::Etcd(server) => Some(server.group.state().revision()),
            Role::Zookeeper(server) => Some(server.tree()?.last_zxid().as_u64()),
            _ => None,
        }
    }

    pub(crate) fn worker(&self) -> Option<&Worker> {
        if let Role::Worker(worker) = &self.role { Some(worker) } else { None }
    }

    pub(crate) fn redis(&self) -> Option<&redis::Server> {
        if let Role::Redis(server) = &self.role { Some(server) } else { None }
    }
}

impl Participant for Locks {
    type Options = Options;
    type Message = Message;
    type Timer = Timer;
    type Record = Record;
    type Command = Command;
    type Answer = Answer;
    type Operation = Operation;
    type Reason = Reason;
    type Monitor = LockMonitor;

    const NAME: &'static str = "locks";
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
        match setup.options.service {
            _ if setup.options.is_worker(setup.id) => Vec::new(),
            _ if setup.id == setup.options.storage() => vec![Record::Storage(Register::default())],
            Service::Redis | Service::Redlock => vec![Record::Unused],
            Service::Etcd => etcd::Server::format(setup),
            Service::Zookeeper => zookeeper::format_server(setup),
        }
    }

    fn start(
        setup @ Setup { id, options, .. }: Setup<'_, Options>,
        disk: Recovered<Record>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) -> Self {
        let cx = &mut Context::new(&setup, surroundings, effects, Own { wall_us: 0 });
        let role = match options.service {
            _ if options.is_worker(id) => Role::Worker(Box::new(Worker::start(cx))),
            _ if id == options.storage() => Role::Storage(Storage::start(disk, cx)),
            Service::Redis | Service::Redlock => Role::Redis(redis::Server::start(disk, cx)),
            Service::Etcd => Role::Etcd(Box::new(etcd::Server::start(disk, cx))),
            Service::Zookeeper => Role::Zookeeper(Box::new(zookeeper::start_server(disk, cx))),
        };
        Locks { role, wall_us: 0 }
    }

    fn set_wall_clock(&mut self, wall_us: i64) {
        self.wall_us = wall_us;
    }

    fn handle(
        &mut self,
        setup: Setup<'_, Options>,
        input: Input<Self>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) {
        let cx = &mut Context::new(&setup, surroundings, effects, Own { wall_us: self.wall_us });
        match (&mut self.role, input) {
            (Role::Redis(server), input @ Input::Operation(_)) => server.handle(input, cx),
            (_, Input::Operation(_)) => cx.effects.note(Reason::NotPromotable),
            (Role::Worker(worker), input) => worker.handle(input, cx),
            (_, Input::Request { client, request, .. }) => {
                cx.effects.reply(client, request, Answer::Unavailable, Reason::Unavailable);
            }
            (Role::Storage(storage), input) => storage.handle(input, cx),
            (Role::Redis(server), input) => server.handle(input, cx),
            (Role::Etcd(server), input) => server.handle(input, cx),
            (Role::Zookeeper(server), input) => zookeeper::handle_server(server, input, cx),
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
            Answer::Value(_) => Disposition::Done,
            Answer::Unavailable => Disposition::Retry,
        }
    }
}

impl Commands for Locks {
    fn random_command(_: ClientId, _: u16, _: u16, random: &mut dyn rand::Rng) -> Command {
        if random.next_u32().is_multiple_of(8) { Command::Read } else { Command::Increment }
    }

    fn client_targets(_: u16, options: &Options) -> Range<u16> {
        0..options.workers
    }
}

impl Watched for Locks {
    fn lane(&self) -> Lane {
        let standing = match &self.role {
            Role::Worker(worker) if worker.believes() => Standing::Blocked,
            Role::Worker(worker) if worker.is_waiting() => Standing::Contender,
            Role::Storage(storage) if storage.register.is_none() => Standing::Out,
            Role::Redis(server) if server.is_delayed => Standing::Out,
            Role::Redis(server) if server.is_primary && !server.is_redlock => {
                return Lane { standing: Standing::Leader, era: server.primary.epoch };
            }
            Role::Etcd(server) => return server.group.lane(),
            Role::Zookeeper(server) => return server.lane(),
            _ => Standing::Member,
        };
        Lane { standing, era: 0 }
    }

    fn is_milestone(why: &Reason) -> bool {
        use Reason as R;
        matches!(
            why,
            R::Acquires { .. }
                | R::Stores { .. }
                | R::Rejects { .. }
                | R::KeyExpires { .. }
                | R::LeaseExpires { .. }
                | R::Promoted { .. }
                | R::Notifies { .. }
                | R::ValidityEnds
                | R::StorageLost
                | R::Zab(lamplight_zab::protocol::Reason::ExpiresSession(_))
        )
    }
}
