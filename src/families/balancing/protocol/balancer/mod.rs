//! A balancer: it turns each request into one or more attempts, and responds once.

pub(crate) mod breaker;
pub(crate) mod budget;
mod ewma;
pub(crate) mod peer;
mod policy;
mod pool;

use std::collections::VecDeque;

use breaker::Breaker;
use budget::Budget;
use lamplight_protocol::sorted::SharedMap;
use lamplight_protocol::{Input, NodeId, NodeSet};
use pool::Pool;

use super::options::DURATION_US_MAX;
use super::{
    AttemptId, AttemptKind, Balancing, Command, Context, ContextExt, Failure, Message, Outcome, Reason,
    Request, Rule, SOURCE, Timer,
};

/// How many recent picks are kept for display.
pub(crate) const PICKS_KEPT: usize = 14;

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Balancer {
    pub(crate) pool: Pool,
    pub(crate) breaker: Breaker,
    pub(crate) budget: Budget,
    pub(crate) calls: SharedMap<Request, Call>,
    pub(crate) picks: VecDeque<NodeId>,
    pub(crate) attempts_sent: u32,
}

/// A request in progress. It has no attempt in flight while it backs off, and two while it is hedged.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Call {
    key: u16,
    retries: u32,
    tried: NodeSet,
    pub(crate) attempts: [Option<Attempt>; 2],
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Attempt {
    pub(crate) number: u32,
    server: NodeId,
    sent_us: u64,
}

#[track_caller]
fn respond(request: Request, outcome: Outcome, why: Reason, cx: &mut Context) {
    match request {
        Request::Generated(..) => cx.effects.send(SOURCE, Message::Response(request, outcome), why),
        Request::Client(client, number) => cx.effects.reply(client, number, outcome, why),
    }
}

impl Balancer {
    pub(super) fn start(cx: &mut Context) -> Balancer {
        let why = Reason::BalancerStarts { servers: cx.options.servers(cx.nodes).len() as u16 };
        cx.effects.note(why);
        Balancer {
            pool: Pool::start(why, cx),
            breaker: Breaker::CLOSED,
            budget: Budget::FULL,
            calls: SharedMap::new(),
            picks: VecDeque::new(),
            attempts_sent: 0,
        }
    }

    pub(super) fn handle(&mut self, input: Input<Balancing>, cx: &mut Context) {
        match input {
            Input::Request { client, request, command: Command::Get(key) } => {
                self.accept(Request::Client(client, request), key, cx);
            }
            Input::Message { message: Message::Request(request, key), .. } => self.accept(request, key, cx),
            Input::Message { from: server, message: Message::Result(id, outcome) } => {
                match self.take_attempt(id, Some(server)) {
                    Some(attempt) => self.conclude(id, attempt, outcome, cx),
                    None => {
                        let was_served = matches!(outcome, Outcome::Served(..));
                        cx.effects.note(Reason::Discards { request: id.request, server, was_served });
                    }
                }
            }
            Input::Message { from, message: Message::Health { round, is_ready, load } } => {
                self.pool.on_health(from, round, is_ready, load, cx);
            }
            Input::Timer(Timer::Timeout(id)) => {
                if let Some(attempt) = self.take_attempt(id, None) {
                    self.conclude(id, attempt, Outcome::Failed(Failure::Timeout), cx);
                }
            }
            Input::Timer(Timer::Backoff(request)) => self.send_or_reject(request, AttemptKind::Retry, cx),
            Input::Timer(Timer::Hedge(request)) => self.hedge(request, cx),
            Input::Timer(Timer::Check) => self.pool.check(cx),
            Input::Timer(Timer::Ejection(server)) => {
                if let Some(peer) = self.pool.peer(server) {
                    peer.readmit(Reason::EndsEjection(server), cx);
                }
            }
            Input::Timer(Timer::Breaker) => self.breaker.on_timer(cx),
            _ => cx.effects.note(Reason::Ignores),
        }
    }

    fn accept(&mut self, request: Request, key: u16, cx: &mut Context) {
        if self.calls.contains_key(&request) {
            return cx.effects.note(Reason::InProgress(request));
        }
        cx.effects.note(Reason::Accepts(request));
        self.budget.deposit(cx.own.settings.budget_percent);
        if self.calls.len() >= cx.options.concurrency_max as usize {
            return self.reject(request, Failure::ConcurrencyLimit, cx);
        }
        self.calls.insert(request, Call { key, retries: 0, tried: NodeSet::default(), attempts: [None; 2] });
        self.send_or_reject(request, AttemptKind::First, cx);
    }

    fn send_or_reject(&mut self, request: Request, kind: AttemptKind, cx: &mut Context) {
        if !(self.breaker.allows() || (kind == AttemptKind::Retry && cx.breaks(Rule::RetryPastBreaker))) {
            self.reject(request, Failure::BreakerOpen, cx);
        } else if self.send(request, kind, cx).is_none() {
            self.reject(request, Failure::NoServer, cx);
        }
    }

    #[track_caller]
    fn reject(&mut self, request: Request, failure: Failure, cx: &mut Context) {
        self.calls.remove(&request);
        respond(request, Outcome::Failed(failure), Reason::Rejects { request, failure }, cx);
    }

    /// Sends an attempt, unless no server is eligible.
    fn send(&mut self, request: Request, kind: AttemptKind, cx: &mut Context) -> Option<()> {
        let call = self.calls.get_mut(&request)?;
        if kind == AttemptKind::Retry && usize::from(call.tried.len()) == self.pool.peers.len() {
            call.tried = NodeSet::default();
        }
        let free = call.attempts.iter_mut().find(|attempt| attempt.is_none())?;
        let (server, basis) = self.pool.pick(call.key, kind, call.tried, cx)?;
        self.attempts_sent = self.attempts_sent.wrapping_add(1);
        let id = AttemptId { request, number: self.attempts_sent };
        *free = Some(Attempt { number: id.number, server, sent_us: cx.now_us() });
        call.tried.insert(server);
        self.breaker.on_send(id);
        if self.picks.len() == PICKS_KEPT {
            self.picks.pop_front();
        }
        self.picks.push_back(server);

        let in_panic = self.pool.is_in_panic(cx.options.panic_percent);
        let why = Reason::Picks { request, kind, server, basis, in_panic };
        cx.effects.send(server, Message::Attempt(id, call.key, kind), why);
        cx.effects.set_timer(Timer::Timeout(id), cx.own.settings.timeout_us, why);
        if kind == AttemptKind::First && cx.options.hedge_us > 0 {
            cx.effects.set_timer(Timer::Hedge(request), cx.options.hedge_us, why);
        }
        Some(())
    }

    /// A hedge is never a probe and a probe is never hedged, so nothing cancels the attempt that the breaker waits for.
    fn hedge(&mut self, request: Request, cx: &mut Context) {
        let percent = cx.own.settings.budget_percent;
        let is_allowed = self.breaker.is_closed() && self.budget.allows(percent);
        if is_allowed && self.send(request, AttemptKind::Hedge, cx).is_some() {
            self.budget.withdraw(percent);
        } else {
            cx.effects.note(Reason::SkipsHedge(request));
        }
    }

    fn take_attempt(&mut self, id: AttemptId, server: Option<NodeId>) -> Option<Attempt> {
        let matches = |attempt: &mut Attempt| {
            attempt.number == id.number && server.is_none_or(|server| server == attempt.server)
        };
        self.calls.get_mut(&id.request)?.attempts.iter_mut().find_map(|attempt| attempt.take_if(matches))
    }

    fn conclude(&mut self, id: AttemptId, attempt: Attempt, outcome: Outcome, cx: &mut Context) {
        let (request, server) = (id.request, attempt.server);
        if !(outcome == Outcome::Failed(Failure::Timeout) && cx.breaks(Rule::LeakOnTimeout)) {
            self.pool.release(server);
        }
        let failed = matches!(outcome, Outcome::Failed(_));
        self.pool.record(server, cx.since_us(attempt.sent_us), failed, cx);
        self.breaker.record(id, failed, cx);
        let why = match outcome {
            Outcome::Served(..) => self.succeed(request, server, outcome, cx),
            Outcome::Failed(failure) => self.fail(request, server, failure, cx),
        };
        cx.effects.cancel_timer(Timer::Timeout(id), why);
        if cx.options.hedge_us > 0 {
            cx.effects.cancel_timer(Timer::Hedge(request), why);
        }
    }

    fn other_attempt(&self, request: Request) -> Option<Attempt> {
        self.calls.get(&request)?.attempts.into_iter().flatten().next()
    }

    fn succeed(&mut self, request: Request, server: NodeId, outcome: Outcome, cx: &mut Context) -> Reason {
        let why = Reason::Forwards { request, server };
        respond(request, outcome, why, cx);
        if let Some(Attempt { number, server, sent_us }) = self.other_attempt(request) {
            if cx.breaks(Rule::ForwardBothResults) {
                return why;
            }
            let (id, why) = (AttemptId { request, number }, Reason::Cancels { request, server });
            self.pool.cancel(server, cx.since_us(sent_us), cx);
            cx.effects.send(server, Message::Cancel(id), why);
            cx.effects.cancel_timer(Timer::Timeout(id), why);
        }
        self.calls.remove(&request);
        why
    }

    fn fail(&mut self, request: Request, server: NodeId, failure: Failure, cx: &mut Context) -> Reason {
        if self.other_attempt(request).is_some() {
            return Reason::AwaitsOther { request, server, failure };
        }
        let why = match self.calls.get_mut(&request).filter(|call| call.retries < cx.own.settings.retries) {
            None => Reason::GivesUp { request, server, failure },
            Some(call) => {
                let is_free = failure == Failure::Timeout && cx.breaks(Rule::TimeoutsSkipBudget);
                if is_free || self.budget.withdraw(cx.own.settings.budget_percent) {
                    let nominal_us = (cx.options.backoff_us << call.retries).min(DURATION_US_MAX.into());
                    let delay_us =
                        if cx.options.backoff_jitter { cx.below(nominal_us + 1) } else { nominal_us };
                    call.retries += 1;
                    let why = Reason::BacksOff { request, server, failure, delay_us };
                    cx.effects.set_timer(Timer::Backoff(request), delay_us, why);
                    return why;
                }
                Reason::BudgetExhausted { request, server, failure }
            }
        };
        self.calls.remove(&request);
        respond(request, Outcome::Failed(failure), why, cx);
        why
    }
}
