//! A server: service slots behind a bounded queue. It does not learn of timeouts, so it executes abandoned attempts too.

use lamplight_protocol::load::{Admission, Station};
use lamplight_protocol::{Input, NodeId};

use super::{
    AttemptId, AttemptKind, Balancing, Context, ContextExt, Failure, Message, Outcome, Reason, Timer,
};

/// The extra service time of a server that has just restarted, as a multiple of the normal one.
pub(crate) const COLD_PENALTY: u64 = 4;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Work {
    pub(crate) balancer: NodeId,
    pub(crate) attempt: AttemptId,
    pub(crate) kind: AttemptKind,
    key: u16,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Server {
    pub(crate) station: Station<Work>,
    pub(crate) fail_percent: u32,
    pub(crate) is_ready: bool,
    /// The process is stopped, and only the host's network stack responds.
    pub(crate) is_stopped: bool,
    pub(crate) received: u64,
    pub(crate) executed: u64,
    pub(crate) warm_at_us: u64,
}

impl Work {
    #[track_caller]
    fn answer(self, outcome: Outcome, why: Reason, cx: &mut Context) {
        cx.effects.send(self.balancer, Message::Result(self.attempt, outcome), why);
    }

    #[track_caller]
    fn refuse(self, failure: Failure, cx: &mut Context) {
        self.answer(Outcome::Failed(failure), Reason::Refuses { request: self.attempt.request, failure }, cx);
    }
}

impl Server {
    pub(super) fn start(cx: &mut Context) -> Server {
        let warmup_us = if cx.own.settings.is_warm { 0 } else { cx.options.warmup_us };
        cx.effects.note(Reason::ServerStarts { is_cold: warmup_us > 0 });
        let mut station = Station::new(cx.options.slots, cx.options.queue_capacity);
        station.set_slowdown(cx.own.settings.slow_percent);
        let warm_at_us = cx.now_us() + warmup_us;
        Server {
            station,
            fail_percent: 0,
            is_ready: true,
            is_stopped: false,
            received: 0,
            executed: 0,
            warm_at_us,
        }
    }

    /// The process exits, and its host resets the connections that it held.
    pub(super) fn stop(&mut self, why: Reason, cx: &mut Context) {
        self.is_stopped = true;
        let held =
            std::mem::replace(&mut self.station, Station::new(cx.options.slots, cx.options.queue_capacity));
        for (slot, _) in (0..).zip(held.slots()).filter(|(_, job)| job.is_some()) {
            cx.effects.cancel_timer(Timer::Service(slot), why);
        }
        for job in held.slots().iter().flatten().chain(held.queue()) {
            job.work.answer(Outcome::Failed(Failure::ConnectionReset), why, cx);
        }
    }

    /// A new process starts, as after a restart of the host.
    pub(super) fn resume(&mut self, cx: &mut Context) {
        if self.is_stopped {
            *self = Server::start(cx);
        }
    }

    fn refuse_connection(from: NodeId, message: Message, cx: &mut Context) {
        let refusal = match message {
            Message::Attempt(attempt, ..) => {
                Message::Result(attempt, Outcome::Failed(Failure::ConnectionRefused))
            }
            Message::Check(round) => Message::Health { round, is_ready: false, load: 0 },
            _ => return cx.effects.note(Reason::Ignores),
        };
        cx.effects.send(from, refusal, Reason::RefusesConnection);
    }

    pub(super) fn handle(&mut self, input: Input<Balancing>, cx: &mut Context) {
        match input {
            Input::Message { from, message } if self.is_stopped => {
                Server::refuse_connection(from, message, cx)
            }
            Input::Message { from: balancer, message: Message::Attempt(attempt, key, kind) } => {
                self.admit(Work { balancer, attempt, kind, key }, cx);
            }
            Input::Message { from, message: Message::Cancel(attempt) } => {
                match self.station.cancel(|work| work.balancer == from && work.attempt == attempt) {
                    Some(_) => cx.effects.note(Reason::Dequeues(attempt.request)),
                    None => cx.effects.note(Reason::CannotCancel(attempt.request)),
                }
            }
            // The check bypasses the queue and executes no request, so a slow or failing server passes it.
            Input::Message { from, message: Message::Check(round) } => {
                let (is_ready, load) =
                    (self.is_ready, (self.station.busy() + self.station.queue().len()) as u32);
                let why = Reason::AnswersCheck { is_ready, load };
                cx.effects.send(from, Message::Health { round, is_ready, load }, why);
            }
            Input::Timer(Timer::Service(slot)) => self.finish(slot, cx),
            _ => cx.effects.note(Reason::Ignores),
        }
    }

    fn admit(&mut self, work: Work, cx: &mut Context) {
        self.received += 1;
        if self.fail_percent > 0 && cx.below(100) < self.fail_percent.into() {
            return work.refuse(Failure::Error, cx);
        }
        match self.station.offer(work, cx.now_us()) {
            Admission::Started(slot) => self.begin(slot, work, 0, cx),
            Admission::Queued => {
                let length = self.station.queue().len() as u32;
                cx.effects.note(Reason::Queues { request: work.attempt.request, length });
            }
            _ => work.refuse(Failure::QueueFull, cx),
        }
    }

    fn begin(&self, slot: u16, work: Work, waited_us: u64, cx: &mut Context) {
        let (options, now_us) = (cx.options, cx.now_us());
        let cold_us = self.warm_at_us.saturating_sub(now_us);
        let mean_us =
            options.service_us + options.service_us * COLD_PENALTY * cold_us / options.warmup_us.max(1);
        let service_us = self.station.service_us(options.service, mean_us, cx.surroundings.random);
        let why = Reason::Begins { request: work.attempt.request, waited_us };
        cx.effects.set_timer(Timer::Service(slot), service_us, why);
    }

    fn finish(&mut self, slot: u16, cx: &mut Context) {
        if let Some(job) = self.station.finish(slot) {
            self.executed += 1;
            job.work.answer(
                Outcome::Served(cx.id, job.work.key),
                Reason::Finishes(job.work.attempt.request),
                cx,
            );
        }
        while let Some((slot, job)) = self.station.start_next(cx.options.discipline) {
            let (work, waited_us) = (job.work, cx.since_us(job.arrived_us));
            if cx.options.shed_after_us == 0 || waited_us <= cx.options.shed_after_us {
                return self.begin(slot, work, waited_us, cx);
            }
            self.station.finish(slot);
            let why = Reason::Sheds { request: work.attempt.request, waited_us };
            work.answer(Outcome::Failed(Failure::Shed), why, cx);
        }
    }
}
