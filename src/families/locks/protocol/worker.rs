//! A worker runs each command in a critical section: lock, read, compute, write, unlock.
//!
//! A timer ends the critical section when the lock's validity runs out, like a watchdog thread. It cannot stop a write
//! that is already due when a paused process resumes, or one that is in flight.

use std::collections::VecDeque;

use lamplight_protocol::sorted::SortedMap;
use lamplight_protocol::{ClientId, Input, RequestId};

use super::lock::{Event, Lock};
use super::storage::{Access, Outcome};
use super::{Answer, Command, Context, ContextExt, Locks, Message, Owner, Reason, Rule, Timer};

/// The most commands that wait, and the most clients whose last response is kept.
const CLIENTS_MAX: usize = 32;

/// What a worker is doing.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Phase {
    Idle,
    Acquiring,
    BackingOff,
    Reading,
    /// It computes the value that it will write.
    Working(u64),
    Writing(u64),
    /// The lock lapsed while a write was in flight. It neither resends nor unlocks until it knows the outcome, or the TTL
    /// has passed.
    Unconfirmed,
}

#[derive(Clone, Copy, PartialEq, Debug)]
struct Job {
    client: ClientId,
    request: RequestId,
    command: Command,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Worker {
    pub phase: Phase,
    /// The current attempt.
    pub owner: Owner,
    /// The token of the current attempt, or 0.
    pub token: u64,
    /// The highest token that it has heard of.
    highest_token: u64,
    lock: Lock,
    /// The first job is in progress.
    jobs: VecDeque<Job>,
    answered: SortedMap<ClientId, (RequestId, u64)>,
}

impl Worker {
    pub(super) fn start(cx: &mut Context) -> Worker {
        cx.effects.note(Reason::WorkerStarts);
        Worker {
            phase: Phase::Idle,
            owner: Owner { node: cx.id, nonce: 0 },
            token: 0,
            highest_token: 0,
            lock: Lock::new(cx),
            jobs: VecDeque::new(),
            answered: SortedMap::new(),
        }
    }

    /// Whether it acts as the owner of the lock, whatever the lock service says.
    pub(crate) fn believes(&self) -> bool {
        matches!(self.phase, Phase::Reading | Phase::Working(_) | Phase::Writing(_))
    }

    pub(crate) fn is_waiting(&self) -> bool {
        matches!(self.phase, Phase::Acquiring | Phase::BackingOff)
    }

    /// Its ZooKeeper session, if it has one.
    pub(crate) fn session(&self) -> Option<lamplight_zab::protocol::SessionId> {
        if let Lock::Zookeeper(client) = &self.lock { client.session() } else { None }
    }

    #[cfg(feature = "scene")]
    pub(crate) fn jobs(&self) -> usize {
        self.jobs.len()
    }

    /// How many Redis servers it knows to have granted its current attempt.
    #[cfg(feature = "scene")]
    pub(crate) fn grants(&self) -> usize {
        if let Lock::Redis(client) = &self.lock { client.grants() } else { 0 }
    }

    pub(super) fn handle(&mut self, input: Input<Locks>, cx: &mut Context) {
        match (input, self.phase) {
            (Input::Request { client, request, command }, _) => {
                self.enqueue(Job { client, request, command }, cx);
            }
            (Input::Message { message: Message::Outcome(owner, outcome), .. }, _) if owner == self.owner => {
                self.on_outcome(outcome, cx);
            }
            (Input::Timer(Timer::Backoff), Phase::BackingOff) => self.next_attempt(cx),
            (Input::Timer(Timer::Work), Phase::Working(value)) => {
                self.phase = Phase::Writing(value);
                self.access(Reason::Writes { value, token: self.token }, cx);
            }
            (Input::Timer(Timer::StorageRequest), Phase::Reading | Phase::Writing(_)) => {
                self.access(Reason::Resends, cx);
            }
            (Input::Timer(Timer::StorageRequest), Phase::Unconfirmed) => {
                self.back_off(Reason::OutcomeUnknown, cx)
            }
            (Input::Timer(Timer::Validity), _) => self.on_event(Event::Lapsed(Reason::ValidityEnds), cx),
            (input, _) => {
                if let Some(event) = self.lock.handle(input, cx) {
                    self.on_event(event, cx);
                }
            }
        }
    }

    fn enqueue(&mut self, job: Job, cx: &mut Context) {
        let Job { client, request, .. } = job;
        if let Some(&(answered, value)) = self.answered.get(&client).filter(|(last, _)| *last >= request) {
            return cx.effects.reply(client, answered, Answer::Value(value), Reason::RepeatsAnswer(client));
        }
        if self.jobs.iter().any(|other| other.client == client && other.request >= request) {
            return cx.effects.note(Reason::Ignores);
        }
        // A client has one request in flight, so another worker has served its earlier one.
        if let Some(obsolete) = self.jobs.iter_mut().skip(1).find(|other| other.client == client) {
            *obsolete = job;
        } else if self.jobs.len() < CLIENTS_MAX {
            self.jobs.push_back(job);
        } else {
            return cx.effects.reply(client, request, Answer::Unavailable, Reason::Unavailable);
        }
        if self.phase == Phase::Idle {
            self.next_attempt(cx);
        } else {
            cx.effects.note(Reason::Queues(client));
        }
    }

    fn next_attempt(&mut self, cx: &mut Context) {
        self.phase = Phase::Acquiring;
        self.owner.nonce = cx.surroundings.random.next_u32();
        self.lock.acquire(self.owner, self.highest_token, cx);
    }

    fn on_event(&mut self, event: Event, cx: &mut Context) {
        match event {
            Event::Acquired { token, since_us } if self.phase == Phase::Acquiring => {
                self.enter(token, since_us, cx);
            }
            Event::Acquired { since_us, .. } if self.believes() => {
                self.watch_validity(since_us, Reason::Renewed, cx);
            }
            Event::Lapsed(_) if self.believes() && cx.breaks(Rule::IgnoreValidity) => {
                cx.effects.note(Reason::IgnoresValidity);
            }
            Event::Lapsed(_) if matches!(self.phase, Phase::Writing(_)) => {
                self.phase = Phase::Unconfirmed;
                let wait_us = cx.options.ttl_us - cx.options.validity_us() + cx.options.retry_us;
                cx.effects.set_timer(Timer::StorageRequest, wait_us, Reason::AwaitsOutcome);
                cx.effects.cancel_timer(Timer::Validity, Reason::AwaitsOutcome);
            }
            Event::Lapsed(why) | Event::Failed(why) if self.believes() || self.phase == Phase::Acquiring => {
                self.back_off(why, cx);
            }
            _ => cx.effects.note(Reason::Ignores),
        }
    }

    /// Enters the critical section.
    fn enter(&mut self, token: u64, since_us: Option<u64>, cx: &mut Context) {
        if since_us.is_some_and(|since_us| cx.validity_left_us(since_us) == 0)
            && !cx.breaks(Rule::IgnoreValidity)
        {
            return self.back_off(Reason::AcquiresTooLate, cx);
        }
        self.phase = Phase::Reading;
        self.token = if cx.options.fencing { token } else { 0 };
        self.highest_token = self.highest_token.max(token);
        let why = Reason::Acquires { token: self.token };
        if cx.breaks(Rule::ReleaseBeforeWork) {
            self.lock.release(Reason::ReleasesEarly, cx);
        }
        self.access(why, cx);
        self.watch_validity(since_us, why, cx);
    }

    fn watch_validity(&self, since_us: Option<u64>, why: Reason, cx: &mut Context) {
        if let Some(since_us) = since_us {
            cx.effects.set_timer(Timer::Validity, cx.validity_left_us(since_us), why);
        }
    }

    /// Sends the read or the write of the current phase.
    #[track_caller]
    fn access(&self, why: Reason, cx: &mut Context) {
        let write = if let Phase::Writing(value) = self.phase { Some(value) } else { None };
        let access = Access { owner: self.owner, token: self.token, write };
        cx.effects.send(cx.options.storage(), Message::Access(access), why);
        cx.effects.set_timer(Timer::StorageRequest, cx.options.retry_us, why);
    }

    fn on_outcome(&mut self, outcome: Outcome, cx: &mut Context) {
        let only_reads = self.jobs.front().is_some_and(|job| job.command == Command::Read);
        match (outcome, self.phase) {
            (Outcome::Value(value), Phase::Reading) if only_reads => self.finish(value, cx),
            (Outcome::Value(value), Phase::Reading) => {
                self.phase = Phase::Working(value.saturating_add(1));
                cx.effects.set_timer(Timer::Work, cx.options.work_us, Reason::Works { value });
                cx.effects.cancel_timer(Timer::StorageRequest, Reason::Works { value });
            }
            (Outcome::Written(value), Phase::Writing(_) | Phase::Unconfirmed) => self.finish(value, cx),
            (Outcome::Rejected(highest), phase) if self.believes() || phase == Phase::Unconfirmed => {
                self.highest_token = self.highest_token.max(highest);
                self.back_off(Reason::GivesUpFenced, cx);
            }
            _ => cx.effects.note(Reason::Ignores),
        }
    }

    fn finish(&mut self, value: u64, cx: &mut Context) {
        let why = Reason::Finishes { value };
        if let Some(Job { client, request, .. }) = self.jobs.pop_front() {
            cx.effects.reply(client, request, Answer::Value(value), why);
            self.answered.insert(client, (request, value));
            if self.answered.len() > CLIENTS_MAX {
                self.answered.pop_first();
            }
        }
        if self.jobs.is_empty() {
            self.leave(Phase::Idle, why, cx);
        } else {
            // The pause gives other workers a chance to lock.
            self.back_off(why, cx);
        }
    }

    /// Ends the attempt, and starts another after a random delay that desynchronizes the workers.
    #[track_caller]
    fn back_off(&mut self, why: Reason, cx: &mut Context) {
        let mean_us = cx.options.retry_us;
        let delay_us = cx.surroundings.random_between(mean_us / 2, mean_us + mean_us / 2);
        cx.effects.set_timer(Timer::Backoff, delay_us, why);
        self.leave(Phase::BackingOff, why, cx);
    }

    fn leave(&mut self, next: Phase, why: Reason, cx: &mut Context) {
        self.lock.release(why, cx);
        if !self.is_waiting() {
            for timer in [Timer::Validity, Timer::Work, Timer::StorageRequest] {
                cx.effects.cancel_timer(timer, why);
            }
        }
        (self.phase, self.token) = (next, 0);
    }
}
