//! A Redis server: expiry by the wall clock, the append-only file, asynchronous replication and the delayed restart.
//!
//! The keyspace is tiny, so each record and each replication message carries all of it.

use lamplight_protocol::wal::{Recovered, Tail};
use lamplight_protocol::{Input, NodeId};

use super::{Command, Keyspace, Primary, Reply, Update};
use crate::protocol::journal::Journal;
use crate::protocol::{
    Context, ContextExt, Locks, Message, Operation, Persistence, Reason, Record, Rule, Service, Timer,
};

/// The longest time between two checks for expiry, which notice a jump of the wall clock.
const EXPIRY_CHECK_US: u64 = 100_000;
const FSYNC_US: u64 = 1_000_000;
/// How often a primary repeats its data, which repairs lost messages and demotes an older primary.
const PING_US: u64 = 500_000;

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Server {
    pub keys: Keyspace,
    /// Under Redlock, every server is its own primary.
    pub primary: Primary,
    pub is_primary: bool,
    pub is_redlock: bool,
    /// Whether it waits until every lock that it may have forgotten has expired.
    pub is_delayed: bool,
    position: (u32, u64),
    is_fsync_due: bool,
    journal: Journal,
}

impl Server {
    pub(crate) fn start(disk: Recovered<Record>, cx: &mut Context) -> Server {
        let is_redlock = cx.options.service == Service::Redlock;
        let node = if is_redlock { cx.id } else { NodeId(cx.servers().start) };
        let (mut primary, mut keys) = (Primary { epoch: 0, node }, Keyspace::default());
        for record in &disk.records {
            match record {
                Record::Primary(stored) => primary = *stored,
                Record::Keys(stored) => keys = *stored,
                _ => {}
            }
        }
        let is_intact = !disk.records.is_empty() && !matches!(disk.tail, Tail::Damaged { .. });
        let remembers =
            is_intact && (disk.records == [Record::Unused] || cx.options.persistence == Persistence::Always);
        let is_delayed = is_redlock && !remembers && !cx.breaks(Rule::RestartWithoutDelay);
        let mut server = Server {
            keys,
            primary,
            is_primary: primary.node == cx.id,
            is_redlock,
            is_delayed,
            position: (cx.surroundings.random.next_u32(), 0),
            is_fsync_due: false,
            journal: Journal::default(),
        };
        let why =
            if is_delayed { Reason::DelaysRestart } else { Reason::RedisStarts { owner: server.owner() } };
        if is_delayed {
            // The disk stays as it is, so that a crash during the delay leads to another delay.
            cx.effects.set_timer(Timer::RestartDelay, cx.options.ttl_us + cx.options.ttl_us / 10, why);
            return server;
        }
        server.serve(why, cx);
        server
    }

    pub(crate) fn owner(&self) -> Option<NodeId> {
        self.keys.lock.map(|key| key.owner.node)
    }

    /// Makes its role durable, and starts its timers.
    fn serve(&mut self, why: Reason, cx: &mut Context) {
        self.journal.replace(state(self.primary, self.keys, cx.options.persistence), why, cx);
        if self.is_primary && self.keys.lock.is_some() {
            cx.effects.set_timer(Timer::Expiry, 0, why);
        }
        if self.has_replicas(cx) || !self.is_primary {
            cx.effects.set_timer(Timer::Ping, PING_US, why);
        }
    }

    fn has_replicas(&self, cx: &Context) -> bool {
        self.is_primary && !self.is_redlock && cx.servers().len() > 1
    }

    pub(crate) fn handle(&mut self, input: Input<Locks>, cx: &mut Context) {
        match input {
            Input::Message { from, message: Message::Redis(id, command) } => {
                let (reply, why) = self.execute(from, command, cx);
                self.journal.respond(from, Message::RedisReply(id, reply), why, cx);
            }
            Input::Message { message: Message::Replicate(update), .. } => self.on_update(update, cx),
            Input::Timer(Timer::Expiry) if self.is_primary => {
                self.expire(cx);
                self.schedule_expiry(Reason::ChecksExpiry, cx);
            }
            Input::Timer(Timer::Fsync) => {
                self.is_fsync_due = false;
                self.journal.sync_in_background(Reason::SyncsInBackground, cx);
            }
            Input::Timer(Timer::Ping) if self.is_primary => {
                self.replicate(cx);
                cx.effects.set_timer(Timer::Ping, PING_US, Reason::Replicates);
            }
            Input::Timer(Timer::Ping) => {
                let why = Reason::PingsPrimary(self.primary.node);
                cx.effects.send(self.primary.node, Message::Follows(self.primary), why);
                cx.effects.set_timer(Timer::Ping, PING_US, why);
            }
            // A crash or a lost disk can erase a promotion that the replicas have followed.
            Input::Message { from, message: Message::Follows(primary) } if primary > self.primary => {
                self.lead(primary.epoch, Reason::ResumesAsPrimary(from), cx);
            }
            Input::Message { from, message: Message::Follows(_) } if self.is_primary => {
                cx.effects.note(Reason::IsPrimaryAlready(from));
            }
            Input::Timer(Timer::RestartDelay) => {
                self.is_delayed = false;
                self.serve(Reason::Rejoins, cx);
            }
            Input::Synced(sync) => self.journal.on_synced(sync, cx),
            Input::Operation(Operation::Promote) if !self.is_primary => {
                self.lead(self.primary.epoch + 1, Reason::Promoted { owner: self.owner() }, cx);
            }
            Input::Operation(_) => cx.effects.note(Reason::NotPromotable),
            _ => cx.effects.note(Reason::Ignores),
        }
    }

    fn lead(&mut self, epoch: u64, why: Reason, cx: &mut Context) {
        (self.primary, self.is_primary) = (Primary { epoch, node: cx.id }, true);
        self.position = (cx.surroundings.random.next_u32(), 0);
        self.serve(why, cx);
        self.replicate(cx);
    }

    fn execute(&mut self, worker: NodeId, command: Command, cx: &mut Context) -> (Reply, Reason) {
        if self.is_delayed {
            return (Reply::Unavailable, Reason::StillDelayed(worker));
        }
        if !self.is_primary {
            return (Reply::ReadOnly(self.primary.node), Reason::NotPrimary(self.primary.node));
        }
        self.expire(cx);
        let (before, owner) = (self.keys, self.owner());
        let reply = self.keys.execute(command, cx.own.wall_us);
        let why = match (command, owner) {
            (Command::Get, _) => Reason::ReportsOwner { owner },
            (Command::Set(_), None) => Reason::Sets { worker },
            (Command::Set(_), Some(owner)) if reply == Reply::Nil => Reason::RefusesSet { worker, owner },
            (Command::Set(_), Some(owner)) => Reason::Overwrites { worker, owner },
            (_, Some(owner)) if self.keys.lock.is_none() => Reason::Deletes { worker, owner },
            _ => Reason::KeepsKey { worker },
        };
        if self.keys != before {
            self.propagate(why, cx);
            self.schedule_expiry(why, cx);
        }
        (reply, why)
    }

    fn expire(&mut self, cx: &mut Context) {
        if let Some(owner) = self.keys.expire(cx.own.wall_us) {
            let why = Reason::KeyExpires { owner: owner.node };
            cx.effects.note(why);
            self.propagate(why, cx);
        }
    }

    fn schedule_expiry(&self, why: Reason, cx: &mut Context) {
        match self.keys.lock.and_then(|key| key.expires_us) {
            Some(at_us) => {
                // A fast clock would round a very short wait down to nothing.
                let left_us = at_us.saturating_sub(cx.own.wall_us).unsigned_abs().clamp(10, EXPIRY_CHECK_US);
                cx.effects.set_timer(Timer::Expiry, left_us, why);
            }
            None => cx.effects.cancel_timer(Timer::Expiry, why),
        }
    }

    /// Passes a write on to the disk and the replicas. The reply never waits for a replica.
    fn propagate(&mut self, why: Reason, cx: &mut Context) {
        self.position.1 += 1;
        self.persist(why, cx);
        self.replicate(cx);
    }

    fn persist(&mut self, why: Reason, cx: &mut Context) {
        let (primary, keys, persistence) = (self.primary, self.keys, cx.options.persistence);
        if persistence == Persistence::Off {
            return;
        }
        self.journal.append(Record::Keys(keys), || state(primary, keys, persistence), why, cx);
        if persistence == Persistence::Always {
            self.journal.sync(why, cx);
        } else if !std::mem::replace(&mut self.is_fsync_due, true) {
            cx.effects.set_timer(Timer::Fsync, FSYNC_US, why);
        }
    }

    fn replicate(&self, cx: &mut Context) {
        if self.has_replicas(cx) {
            let update = Update { primary: self.primary, position: self.position, keys: self.keys };
            for replica in cx.servers().map(NodeId).filter(|node| *node != self.primary.node) {
                cx.effects.send(replica, Message::Replicate(update), Reason::Replicates);
            }
        }
    }

    /// Follows the newest primary. A former primary discards its own data.
    fn on_update(&mut self, update: Update, cx: &mut Context) {
        let is_old = update.position.0 == self.position.0 && update.position.1 < self.position.1;
        if update.primary < self.primary || (update.primary == self.primary && is_old) {
            return cx.effects.note(Reason::Ignores);
        }
        let why = Reason::Copies { primary: update.primary.node };
        cx.effects.note(why);
        let (has_failed_over, has_changed) = (update.primary != self.primary, update.keys != self.keys);
        (self.primary, self.position, self.keys) = (update.primary, update.position, update.keys);
        self.is_primary = false;
        if has_failed_over {
            self.serve(why, cx);
        } else if has_changed {
            self.persist(why, cx);
        }
    }
}

/// The records that replace a server's log. Its role is durable in every mode, like a configuration file.
fn state(primary: Primary, keys: Keyspace, persistence: Persistence) -> Vec<Record> {
    let keys = (persistence != Persistence::Off).then_some(Record::Keys(keys));
    keys.into_iter().chain([Record::Primary(primary)]).collect()
}
