//! Application servers read and write a database through partitioned cache nodes.
//!
//! The options choose the caching pattern, and [`Options::guarantee`] states how stale a read may be under it.

// The scene and the checker read state that the protocol itself only writes.
#![cfg_attr(not(all(feature = "scene", feature = "check")), allow(dead_code))]

mod app;
pub(crate) mod database;
pub(crate) mod history;
mod keyspace;
pub(crate) mod message;
mod missed;
mod monitor;
pub(crate) mod options;
mod reason;
mod router;
pub(crate) mod server;
pub(crate) mod settings;
pub(crate) mod statistics;
mod through;

use std::ops::Range;

use app::App;
use database::{Database, State};
pub use keyspace::{Keyspace, Lookup, Status};
use lamplight_protocol::wal::Recovered;
use lamplight_protocol::{
    ClientId, Commands, Disposition, Effects, Input, Lane, NodeId, OptionError, Participant, RuleName, Setup,
    Standing, Surroundings, Watched,
};
pub use message::{Answer, Call, Command, Key, Message, Operation, Record, Row, Timer};
pub use monitor::{CacheMonitor, Violation};
pub use options::{BreakRules, Guarantee, Invalidation, Mode, Options, Placement, Rule};
pub use reason::Reason;
use server::Server;

/// Call numbers and lease tokens count up in this many bits, below the bits that identify an incarnation.
pub(crate) const COUNTER_BITS: u32 = 22;

/// One node: an application server, a cache node or the database.
#[derive(Clone, PartialEq, Debug)]
pub struct Cache {
    pub(crate) role: Role,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Role {
    App(App),
    Server(Server),
    Database(Database),
}

/// What a role needs to handle one input.
pub(crate) type Context<'a, 'r> = lamplight_protocol::Context<'a, 'r, Cache>;

impl lamplight_protocol::HasRules for Options {
    type Rule = Rule;

    fn is_broken(&self, rule: Rule) -> bool {
        self.break_rules.breaks(rule)
    }
}

#[easy_ext::ext(ContextExt)]
impl Context<'_, '_> {
    fn database(&self) -> NodeId {
        options::database(self.nodes)
    }

    /// A random start for call numbers and lease tokens, so that those from before a restart match nothing.
    fn draw_incarnation(&mut self) -> u64 {
        self.surroundings.random_between(1, 1 << 30) << COUNTER_BITS
    }
}

impl Cache {
    /// The row that this cache node would serve, or that this database has committed.
    pub fn row(&self, key: Key) -> Option<Row> {
        match &self.role {
            Role::App(_) => None,
            Role::Server(server) => {
                server.through.dirty.get(&key).map(|dirty| dirty.row).or_else(|| server.keys.entry(key)?.row)
            }
            Role::Database(database) => (database.state != State::Lost).then(|| database.row(key)),
        }
    }

    pub(crate) fn server(&self) -> Option<&Server> {
        if let Role::Server(server) = &self.role { Some(server) } else { None }
    }

    pub(crate) fn database(&self) -> Option<&Database> {
        if let Role::Database(database) = &self.role { Some(database) } else { None }
    }
}

impl Participant for Cache {
    type Options = Options;
    type Message = Message;
    type Timer = Timer;
    type Record = Record;
    type Command = Command;
    type Answer = Answer;
    type Operation = Operation;
    type Reason = Reason;
    type Monitor = CacheMonitor;

    const NAME: &'static str = "cache";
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
        if setup.id == options::database(setup.nodes) { Database::format(setup.options) } else { Vec::new() }
    }

    fn start(
        setup @ Setup { id, options, .. }: Setup<'_, Options>,
        disk: Recovered<Record>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) -> Self {
        let cx = &mut Context::new(&setup, surroundings, effects, ());
        let role = if id.0 < options.apps {
            Role::App(App::start(&disk.records, cx))
        } else if id == cx.database() {
            Role::Database(Database::start(disk, cx))
        } else {
            Role::Server(Server::start(&disk.records, cx))
        };
        Cache { role }
    }

    fn handle(
        &mut self,
        setup: Setup<'_, Options>,
        input: Input<Self>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) {
        let cx = &mut Context::new(&setup, surroundings, effects, ());
        match (&mut self.role, input) {
            (_, Input::Operation(operation)) if !operation.is_valid() => {
                cx.effects.note(Reason::RefusesOperation)
            }
            (Role::App(app), input) => app.handle(input, cx),
            (Role::Server(server), input) => server.handle(input, cx),
            (Role::Database(database), input) => database.handle(input, cx),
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
            Answer::Row(_) => Disposition::Done,
            Answer::Unavailable => Disposition::Retry,
        }
    }
}

impl Commands for Cache {
    fn random_command(_: ClientId, _: u16, keys: u16, random: &mut dyn rand::Rng) -> Command {
        let key = Key(1 + (random.next_u32() % u32::from(keys.clamp(1, 255))) as u8);
        if random.next_u32().is_multiple_of(3) {
            Command::Write { key, value: 1 + (random.next_u32() % 999) as u16 }
        } else {
            Command::Read(key)
        }
    }

    fn client_targets(_: u16, options: &Options) -> Range<u16> {
        0..options.apps
    }
}

impl Watched for Cache {
    fn lane(&self) -> Lane {
        let standing = match &self.role {
            Role::Database(database) if database.state == State::Lost => Standing::Out,
            Role::Server(server) if server.is_stopped => Standing::Out,
            _ => Standing::Member,
        };
        Lane { standing, era: 0 }
    }

    fn is_milestone(why: &Reason) -> bool {
        use Reason as R;
        matches!(
            why,
            R::Stores(..)
                | R::RefusesSet(..)
                | R::Deletes(_)
                | R::Revokes(_)
                | R::Expires(_)
                | R::Joins(_)
                | R::BacksOff(_)
                | R::Ejects(_)
                | R::Commits(..)
                | R::Rejects
                | R::Reports(..)
                | R::DataLost
                | R::Stops
        )
    }

    fn is_same_milestone(first: &Reason, second: &Reason) -> bool {
        match (first, second) {
            (Reason::Reports(first, _), Reason::Reports(second, _)) => first == second,
            _ => std::mem::discriminant(first) == std::mem::discriminant(second),
        }
    }

    fn is_told_for_all(_: &Reason) -> bool {
        true
    }
}
