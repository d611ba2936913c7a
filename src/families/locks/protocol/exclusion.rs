//! Mutual exclusion and the order of fencing tokens, which hold only under the assumptions of a lock.
//!
//! A fault excuses only the attempts that are in progress when it strikes, and only if it can take the lock from them.

use lamplight_protocol::sorted::SortedMap;
use lamplight_protocol::{EffectBody, Fault, NodeId, NodeSet, Observation};
use lamplight_zab::protocol as zab;

use super::{Locks, Message, Options, Owner, Persistence, Reason, Service, Violation};

/// The last tenth of the TTL covers a worker whose clock is this slow together with a server whose clock is this fast.
const DRIFT_PPM_MAX: i32 = 40_000;

/// A worker's latest attempt to take the lock.
#[derive(Clone, Copy, PartialEq, Debug)]
struct Attempt {
    owner: Owner,
    started_us: u64,
    /// The highest token of any holder when the attempt began.
    earlier_token: u64,
    /// Whether a pause, a moved timer or a slow clock can keep the worker from noticing that its lock has expired.
    may_be_late: bool,
    /// Whether the lock service can have dropped its lock early.
    may_be_dropped: bool,
}

/// An overlap in a run without fencing. It is reported once both workers have left, unless it has lost an update by then:
/// that violation shows the same failure, and its consequence too.
#[derive(Clone, Copy, PartialEq, Debug)]
struct Overlap {
    violation: Violation,
    inside: NodeSet,
    lost_updates: u64,
}

#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct Exclusion {
    options: Options,
    attempts: SortedMap<NodeId, Attempt>,
    /// The workers whose clock is too slow, and the lock servers whose clock is too fast.
    drifting: NodeSet,
    pub(super) was_promotion_requested: bool,
    /// Whether Redis can have lost increments of its token counter.
    may_repeat_tokens: bool,
    highest_token: u64,
    unreported: Option<Overlap>,
    /// How many overlaps a broken assumption has excused.
    pub(crate) excused: u64,
}

impl Exclusion {
    pub(super) fn new(options: &Options) -> Exclusion {
        Exclusion { options: options.clone(), ..Exclusion::default() }
    }

    pub(super) fn on_fault(&mut self, fault: Fault) {
        let (node, is_worker) = (fault.node(), self.options.is_worker(fault.node()));
        if node == self.options.storage() {
            return;
        }
        if let Fault::Clock { drift_ppm, .. } = fault {
            if drift_ppm.saturating_mul(if is_worker { -1 } else { 1 }) > DRIFT_PPM_MAX {
                self.drifting.insert(node);
            } else {
                self.drifting.remove(node);
            }
        }
        if !is_worker {
            return self.on_server_fault(fault);
        }
        if let Some(attempt) = self.attempts.get_mut(&node) {
            attempt.may_be_late |=
                matches!(fault, Fault::Pause(_) | Fault::TimerMoved(_)) || self.drifting.contains(node);
        }
    }

    fn on_server_fault(&mut self, fault: Fault) {
        let Options { service, persistence, .. } = self.options;
        let may_be_primary = self.was_promotion_requested || fault.node().0 == self.options.storage().0 + 1;
        let loses_writes = match fault {
            Fault::Kill(_) => persistence == Persistence::Off,
            Fault::PowerLoss(_) => persistence != Persistence::Always,
            Fault::DiskLost(_) | Fault::DiskCorrupted(_) => true,
            _ => false,
        };
        let drops_locks = match (service, fault) {
            // Redis expires keys by the wall clock, which can jump.
            (Service::Redis, Fault::Clock { .. }) => may_be_primary,
            (Service::Redis, _) => may_be_primary && loses_writes,
            // The restart delay covers a server that forgets, unless its timer is moved or the damage looks like a torn write.
            (Service::Redlock, Fault::Clock { .. } | Fault::TimerMoved(_)) => true,
            (Service::Redlock, Fault::DiskCorrupted(_)) => persistence == Persistence::Always,
            (Service::Etcd, Fault::Clock { node, .. }) => self.drifting.contains(node),
            _ => false,
        };
        self.may_repeat_tokens |= service == Service::Redis && may_be_primary && loses_writes;
        if drops_locks {
            self.excuse_attempts();
        }
    }

    /// A Redis server has changed its role, or several act as the primary.
    pub(super) fn on_failover(&mut self) {
        if self.was_promotion_requested && self.options.service == Service::Redis {
            self.may_repeat_tokens = true;
            self.excuse_attempts();
        }
    }

    fn excuse_attempts(&mut self) {
        self.attempts.values_mut().for_each(|attempt| attempt.may_be_dropped = true);
    }

    /// A ZooKeeper worker cannot tell when the leader last heard of it, so its lock assumes that the session stays alive.
    pub(super) fn observe_expiries(&mut self, step: &Observation<'_, Locks>) {
        for effect in step.effects {
            let Reason::Zab(zab::Reason::ExpiresSession(session)) = effect.why else { continue };
            for (node, attempt) in self.attempts.iter_mut() {
                let worker = step.nodes.get(node.index()).and_then(|node| node.as_ref()?.worker());
                attempt.may_be_dropped |= worker.is_some_and(|worker| worker.session() == Some(session));
            }
        }
    }

    /// Whether the worker's lock can be gone without a bug. Lateness matters only once the lock is old enough to expire.
    fn is_excused(&self, worker: NodeId, now_us: u64) -> bool {
        self.attempts.get(&worker).is_some_and(|attempt| {
            let can_expire = self.options.service != Service::Zookeeper
                && 10 * now_us.saturating_sub(attempt.started_us) >= 9 * self.options.ttl_us;
            attempt.may_be_dropped || (attempt.may_be_late && can_expire)
        })
    }

    /// `believers` are the workers that believed they held the lock before this step.
    pub(super) fn observe_worker(
        &mut self,
        step: &Observation<'_, Locks>,
        believers: NodeSet,
        lost_updates: u64,
        now_us: u64,
    ) -> Option<Violation> {
        let (node, worker) = (step.node, step.subject().and_then(Locks::worker));
        if let Some(worker) = worker
            && self.attempts.get(&node).is_none_or(|attempt| attempt.owner != worker.owner)
        {
            self.begin_attempt(worker.owner, now_us);
        }
        if !worker.is_some_and(|worker| worker.believes()) {
            self.unreported.as_mut()?.inside.remove(node);
            let overlap = self.unreported.take_if(|overlap| overlap.inside.is_empty())?;
            return (overlap.lost_updates == lost_updates).then_some(overlap.violation);
        }
        if believers.contains(node) {
            return None;
        }
        let misordered = self.check_token(step, now_us);
        self.check_overlap(node, believers, lost_updates, now_us).or(misordered)
    }

    fn begin_attempt(&mut self, owner: Owner, started_us: u64) {
        let has_fast_server = self.drifting.iter().any(|node| !self.options.is_worker(node));
        let attempt = Attempt {
            owner,
            started_us,
            earlier_token: self.highest_token,
            may_be_late: self.drifting.contains(owner.node),
            may_be_dropped: has_fast_server && self.options.service != Service::Zookeeper,
        };
        self.attempts.insert(owner.node, attempt);
    }

    fn check_overlap(
        &mut self,
        second: NodeId,
        others: NodeSet,
        lost_updates: u64,
        now_us: u64,
    ) -> Option<Violation> {
        let first = others.iter().find(|first| !self.is_excused(*first, now_us));
        let Some(first) = first.filter(|_| !self.is_excused(second, now_us)) else {
            self.excused += u64::from(!others.is_empty());
            return None;
        };
        let violation = Violation::MutualExclusion { first, second };
        if self.options.fencing {
            return Some(violation);
        }
        let inside = NodeSet::of(first).union(NodeSet::of(second));
        self.unreported.get_or_insert(Overlap { violation, inside, lost_updates });
        None
    }

    /// Checks the token of the first access in a critical section. Redlock's counters are independent, and have no order.
    fn check_token(&mut self, step: &Observation<'_, Locks>, now_us: u64) -> Option<Violation> {
        if !self.options.fencing || self.options.service == Service::Redlock || self.may_repeat_tokens {
            return None;
        }
        let token = step.effects.iter().find_map(|effect| match &effect.body {
            EffectBody::Send { message: Message::Access(access), .. } => Some(access.token),
            _ => None,
        })?;
        // A worker that has lost its lock can enter after its successors, but still follows those before its request.
        let previous = if self.is_excused(step.node, now_us) {
            self.attempts.get(&step.node)?.earlier_token
        } else {
            self.highest_token
        };
        self.highest_token = self.highest_token.max(token);
        (token <= previous).then_some(Violation::TokenOrder { worker: step.node, token, previous })
    }
}
