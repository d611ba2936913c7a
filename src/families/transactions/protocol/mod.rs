//! Percolator transactions over sharded Raft groups, as TiKV runs them.
//!
//! Consistent hashing places the data, Raft replicates each shard, and two-phase commit spans the shards.
//!
//! * A *gateway* coordinates transactions, and keeps nothing on disk (`gateway/`, `resolver`, `rpc`).
//! * A *shard* is a Raft group that stores the versions and locks of its keys ([`Row`], [`Shard`]).
//! * The *placement driver* (PD) is a Raft group that issues timestamps and knows the owner of each slot ([`Directory`]).
//!   Its leader also moves slots and collects garbage (`driver/`).

pub(crate) mod command;
mod directory;
pub(crate) mod driver;
pub(crate) mod gateway;
pub(crate) mod history;
mod key;
mod machine;
pub(crate) mod message;
mod monitor;
mod mvcc;
pub(crate) mod options;
mod placement;
mod reason;
mod records;
pub(crate) mod replica;
mod request;
mod resolver;
pub(crate) mod rpc;
mod shard;
mod watched;
mod workload;

pub use command::{AbortCause, Answer, Command, Operation, Read, Statement};
pub use directory::{Directory, Move};
use gateway::Gateway;
pub use key::{InvalidKey, Key};
use lamplight_protocol::wal::Recovered;
use lamplight_protocol::{
    Disposition, Effects, Input, OptionError, Participant, RuleName, Setup, Surroundings,
};
use lamplight_raft::protocol::group::{self, Group};
pub use machine::{Entry, Machine, Output};
pub use message::{Message, Timer};
pub use monitor::{TransactionMonitor, Violation, WriteSkew};
pub use mvcc::{Horizon, Lock, Mutation, Row, Timestamp, Write};
pub use options::{BreakRules, GroupId, Isolation, Options, Rule};
pub use placement::{Routes, ShardId, Slot, Slots};
pub use reason::Reason;
pub use records::Records;
use replica::Replica;
pub use request::{Action, CallId, Handover, KeyRequest, KeyResponse, Request, Response, TxnStatus};
pub use shard::Shard;

/// A record on a replica's disk.
pub type Record = group::Record<Machine>;

/// One node: a gateway, or a replica of PD or of a shard.
#[derive(Clone, PartialEq, Debug)]
pub struct Transactions(Role);

#[derive(Clone, PartialEq, Debug)]
enum Role {
    Gateway(Box<Gateway>),
    Replica(Box<Replica>),
}

type Context<'a, 'r> = lamplight_protocol::Context<'a, 'r, Transactions>;

impl Transactions {
    /// Its membership in a Raft group, unless it is a gateway.
    pub fn raft(&self) -> Option<&Group<Machine>> {
        self.replica().map(|replica| &replica.raft)
    }

    pub(crate) fn gateway(&self) -> Option<&Gateway> {
        if let Role::Gateway(gateway) = &self.0 { Some(gateway) } else { None }
    }

    pub(crate) fn replica(&self) -> Option<&Replica> {
        if let Role::Replica(replica) = &self.0 { Some(replica) } else { None }
    }
}

impl Participant for Transactions {
    type Options = Options;
    type Message = Message;
    type Timer = Timer;
    type Record = Record;
    type Command = Command;
    type Answer = Answer;
    type Operation = Operation;
    type Reason = Reason;
    type Monitor = TransactionMonitor;

    const NAME: &'static str = "transactions";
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
        let group = setup.options.group_of(setup.id, setup.nodes);
        group.map_or_else(Vec::new, |group| Replica::format(group, setup))
    }

    fn start(
        setup: Setup<'_, Options>,
        disk: Recovered<Record>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) -> Self {
        let cx = &mut Context::new(&setup, surroundings, effects, ());
        Transactions(match setup.options.group_of(setup.id, setup.nodes) {
            None => Role::Gateway(Box::new(Gateway::start(cx))),
            Some(group) => Role::Replica(Box::new(Replica::start(group, disk, cx))),
        })
    }

    fn set_wall_clock(&mut self, wall_us: i64) {
        if let Role::Replica(replica) = &mut self.0 {
            replica.wall_us = u64::try_from(wall_us).unwrap_or(0);
        }
    }

    fn handle(
        &mut self,
        setup: Setup<'_, Options>,
        input: Input<Self>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) {
        let cx = &mut Context::new(&setup, surroundings, effects, ());
        match &mut self.0 {
            Role::Gateway(gateway) => gateway.handle(input, cx),
            Role::Replica(replica) => replica.handle(input, cx),
        }
    }

    fn message_kind(message: &Message) -> u8 {
        message.kind()
    }

    /// A client must not retry after a timeout, because the transaction would run twice.
    fn timeout_answer() -> Option<Answer> {
        Some(Answer::Unknown)
    }

    fn timer_index(timer: Timer) -> u8 {
        timer.index()
    }

    fn disposition(_: &Answer) -> Disposition {
        Disposition::Done
    }
}
