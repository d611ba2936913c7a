//! The invariants and the hazard, checked after every step.

use lamplight_protocol::sorted::SortedMap;
use lamplight_protocol::{EffectBody, Fault, Input, Monitor, NodeId, NodeSet, Observation};
use serde::Serialize;

use super::exclusion::Exclusion;
use super::history::{Event, History, State};
use super::redis::{Key, Keyspace, Primary};
use super::worker::Worker;
use super::{Locks, Message, Options, Outcome, Reason, Service};

/// A violated invariant.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub enum Violation {
    /// An increment did not raise the counter, because it was computed from an outdated read.
    LostUpdate {
        /// The worker whose write was applied.
        worker: NodeId,
        /// What it wrote.
        value: u64,
        /// What the counter was.
        previous: u64,
    },
    /// The storage node restarted with a lower value than it had reported.
    Durability {
        /// The highest value in its responses.
        acknowledged: u64,
        /// The value on its disk.
        recovered: u64,
    },
    /// Two workers believed that they held the lock, although no assumption of the lock was broken for either.
    #[non_exhaustive]
    MutualExclusion {
        /// The worker that was already in its critical section.
        first: NodeId,
        /// The worker that entered.
        second: NodeId,
    },
    /// A worker entered its critical section with a fencing token that does not exceed that of an earlier holder.
    #[non_exhaustive]
    TokenOrder {
        /// The worker.
        worker: NodeId,
        /// Its token.
        token: u64,
        /// The earlier holder's token.
        previous: u64,
    },
}

/// Watches the storage node, and compares what workers believe with what the lock servers hold.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct LockMonitor {
    now_us: u64,
    paused: NodeSet,
    up: NodeSet,
    /// The latest version of a replicated lock service that any server has applied.
    version: u64,
    /// The keys that each Redis server had after its last input, and its rank if it was a primary. They expire in true time.
    redis: SortedMap<NodeId, (Option<Primary>, Keyspace)>,
    acknowledged: u64,
    pub(crate) counter: u64,
    pub(crate) holder: Option<NodeId>,
    pub(crate) believers: NodeSet,
    pub(crate) hazards: u64,
    pub(crate) lost_updates: u64,
    pub(crate) rejections: u64,
    pub(crate) wakeups: u64,
    pub(crate) history: History,
    pub(crate) exclusion: Exclusion,
}

impl Monitor<Locks> for LockMonitor {
    type Violation = Violation;

    fn new(_: u16, options: &Options) -> Self {
        LockMonitor { exclusion: Exclusion::new(options), ..LockMonitor::default() }
    }

    fn observe_input(&mut self, _: NodeId, _: u64, input: &Input<Locks>) {
        self.exclusion.was_promotion_requested |= matches!(input, Input::Operation(_));
    }

    fn observe_fault(&mut self, _: u64, fault: Fault) {
        self.exclusion.on_fault(fault);
    }

    fn observe_host(&mut self, node: NodeId, now_us: u64, is_paused: bool) {
        self.now_us = now_us;
        if is_paused {
            self.paused.insert(node);
        } else {
            self.paused.remove(node);
        }
    }

    fn observe(&mut self, step: &Observation<'_, Locks>) -> Option<Violation> {
        self.observe_servers(step);
        if step.node == step.options.storage() {
            return self.observe_storage(step);
        }
        if step.options.is_worker(step.node) {
            let believers = self.believers;
            self.observe_worker(step);
            return self.exclusion.observe_worker(step, believers, self.lost_updates, self.now_us);
        }
        self.exclusion.observe_expiries(step);
        None
    }
}

impl LockMonitor {
    fn observe_worker(&mut self, step: &Observation<'_, Locks>) {
        let (node, now_us, worker) = (step.node, self.now_us, step.subject().and_then(Locks::worker));
        if worker.is_some() {
            self.up.insert(node);
        } else if self.up.contains(node) {
            self.up.remove(node);
            self.history.record(node, Event::Crashed, now_us);
        }
        let believes = worker.is_some_and(Worker::believes);
        if believes {
            self.believers.insert(node);
        } else {
            self.believers.remove(node);
        }
        self.history.set(node, State::Requested, worker.is_some_and(Worker::is_waiting), now_us);
        self.history.set(node, State::Believes, believes, now_us);
        self.history.set(node, State::Paused, self.paused.contains(node), now_us);
        self.hazards +=
            u64::from(self.history.set(NodeId(0), State::Hazard, self.believers.len() > 1, now_us));
        if step.effects.iter().any(|effect| effect.why == Reason::WakesUp) {
            self.wakeups += 1;
            self.history.record(node, Event::Woken, now_us);
        }
    }

    fn observe_servers(&mut self, step: &Observation<'_, Locks>) {
        let now_us = self.now_us as i64;
        if let Some(node) = step.subject().filter(|_| !step.effects.is_empty())
            && let Some(server) = node.redis()
        {
            let mut keys = server.keys;
            // The wall clock is not set at startup.
            if let Some(Key { expires_us: Some(at_us), .. }) =
                keys.lock.as_mut().filter(|_| node.wall_us != 0)
            {
                *at_us += now_us - node.wall_us;
            }
            let rank = server.is_primary.then_some(server.primary);
            let has_changed = self.redis.get(&step.node).is_some_and(|(before, _)| *before != rank);
            self.redis.insert(step.node, (rank, keys));
            if has_changed || self.redis.values().filter(|(rank, _)| rank.is_some()).count() > 1 {
                self.exclusion.on_failover();
            }
        }
        // A crashed or paused server cannot delete its key, which counts until it expires or the server restarts without it.
        let mut released_us = self.now_us;
        let has_wall_clock = step.subject().is_some_and(|node| node.wall_us != 0);
        for (node, (_, keys)) in self.redis.iter_mut() {
            let is_stopped =
                self.paused.contains(*node) || step.nodes.get(node.index()).is_some_and(Option::is_none);
            if let Some(Key { expires_us: Some(at_us), .. }) = keys.lock
                && (is_stopped || (*node == step.node && has_wall_clock))
                && let Some(owner) = keys.expire(now_us)
                && is_stopped
                && Some(owner.node) == self.holder
            {
                released_us = at_us as u64;
            }
        }
        let holder = match step.options.service {
            Service::Redis => {
                let primary =
                    self.redis.values().filter(|(rank, _)| rank.is_some()).max_by_key(|(rank, _)| *rank);
                primary.and_then(|(_, keys)| Some(keys.lock?.owner.node))
            }
            Service::Redlock => {
                let servers = step.options.servers(step.nodes.len() as u16).len();
                let owners = || self.redis.values().filter_map(|(_, keys)| Some(keys.lock?.owner));
                let has_majority = |owner: &_| 2 * owners().filter(|other| other == owner).count() > servers;
                owners().find(has_majority).map(|owner| owner.node)
            }
            _ => match step.subject().and_then(|server| Some((server, server.version()?))) {
                Some((server, version)) if version > self.version => {
                    self.version = version;
                    server.queue().first().copied()
                }
                _ => self.holder,
            },
        };
        if holder != self.holder {
            for (worker, holds, at_us) in [(self.holder, false, released_us), (holder, true, self.now_us)] {
                if let Some(worker) = worker {
                    self.history.set(worker, State::Holds, holds, at_us);
                }
            }
            self.holder = holder;
        }
    }

    fn observe_storage(&mut self, step: &Observation<'_, Locks>) -> Option<Violation> {
        for effect in step.effects {
            if let EffectBody::Send { message: Message::Outcome(_, outcome), .. } = effect.body
                && let Outcome::Value(value) | Outcome::Written(value) = outcome
            {
                self.acknowledged = self.acknowledged.max(value);
            }
        }
        let previous = self.counter;
        self.counter = step.subject()?.register()?.value;
        match step.effects.first()?.why {
            Reason::Stores { worker, value, token } => {
                let loses_update = value <= previous;
                self.lost_updates += u64::from(loses_update);
                self.history.record(worker, Event::Stored { value, token, loses_update }, self.now_us);
                loses_update.then_some(Violation::LostUpdate { worker, value, previous })
            }
            Reason::Rejects { worker, token, highest, .. } => {
                self.rejections += 1;
                self.history.record(worker, Event::Rejected { token, highest }, self.now_us);
                None
            }
            // A stale write can lower the counter too, but that has been reported already.
            Reason::StorageStarts { value } if value < self.acknowledged && self.lost_updates == 0 => {
                let acknowledged = std::mem::replace(&mut self.acknowledged, value);
                Some(Violation::Durability { acknowledged, recovered: value })
            }
            _ => None,
        }
    }
}
