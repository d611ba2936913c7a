//! What the options promise, beyond the monitor's invariants. These rules need the disks and the hosts' timers.

use std::collections::BTreeMap;

use lamplight_check::evidence::{Describe, language};
use lamplight_check::node_step::{NodeModel, NodeStep, Stop, Under, Verdict};
use lamplight_check::rule::CheckedRule;
use lamplight_check::{agree, require};
use lamplight_protocol::{EffectBody, Input, NodeId};

use super::rule_names::{DURABLE_SETTINGS, JUSTIFIED_RESPONSES, LIMITS};
use super::settings;
use crate::describe;
use crate::protocol::monitor::Ledger;
use crate::protocol::{
    AttemptId, AttemptKind, Balancing, Failure, Message, Outcome, Request, Settings, Timer,
};

pub(super) struct Guarantees {
    settings: Settings,
    /// A retry that was scheduled under a higher limit is still sent.
    retries_max: u32,
    calls: BTreeMap<Request, Call>,
    /// When each server last got an attempt or failed one, by the balancer's clock. `max_fails` counts from there.
    used_us: BTreeMap<NodeId, u64>,
    /// The same for a timeout, whose input does not name the server.
    timed_out_us: u64,
}

/// An unanswered request that has had an attempt.
#[derive(Default)]
struct Call {
    attempts: Vec<AttemptId>,
    retries: u32,
    results: Vec<Outcome>,
}

fn request_of(timer: Timer) -> Option<Request> {
    match timer {
        Timer::Timeout(id) => Some(id.request),
        Timer::Backoff(request) | Timer::Hedge(request) => Some(request),
        _ => None,
    }
}

impl Guarantees {
    /// The monitor takes the retry budget from the node's settings, so this rule vouches for them.
    fn check_settings(&mut self, step: &NodeStep<'_, Balancing>) -> Verdict {
        let before = self.settings;
        if let Some(Input::Operation(operation)) = step.input {
            settings::apply(*operation, step.id, step.options, &mut self.settings);
        }
        self.retries_max = self.retries_max.max(self.settings.retries);
        let mut from_write = step.effects.iter().skip_while(|effect| match &effect.body {
            EffectBody::Rewrite { records } => records.last() != Some(&self.settings),
            body => *body != EffectBody::Append { record: self.settings },
        });
        require!(
            before == self.settings
                || from_write.any(|effect| matches!(effect.body, EffectBody::Sync { .. })),
            "does not make its new settings durable",
            "没有持久化新的设置"
        );
        agree!(step.node.settings, self.settings, "its settings", "设置")
    }

    fn check_limits(&mut self, ledger: &Ledger, step: &NodeStep<'_, Balancing>) -> Verdict {
        for (to, message) in step.sends() {
            let &Message::Attempt(id, _, kind) = message else { continue };
            self.used_us.insert(to, step.clock_us());
            let call = self.calls.entry(id.request).or_default();
            if !call.attempts.contains(&id) {
                call.attempts.push(id);
                call.retries += u32::from(kind == AttemptKind::Retry);
            }
            require!(
                call.retries <= self.retries_max
                    && ledger.unanswered.len() <= step.options.concurrency_max as usize,
                "sends {} beyond its limit of retries or of concurrent requests",
                "超出重试次数或并发上限，仍发送了{}",
                Balancing::quote(&id)
            );
        }
        Ok(())
    }

    fn check_response(
        &mut self,
        request: Request,
        outcome: Outcome,
        ledger: &Ledger,
        step: &NodeStep<'_, Balancing>,
    ) -> Verdict {
        let options = step.options;
        let call = self.calls.remove(&request);
        // A request that has tried some servers may fail although they are eligible.
        let has_tried = call.is_some();
        let may_be_suspended = |id| {
            let used_us = self.used_us.get(&id).map(|us| self.timed_out_us.max(*us));
            options.max_fails > 0 && used_us.is_some_and(|us| step.clock_us() <= us + options.fail_timeout_us)
        };
        let is_justified = match outcome {
            Outcome::Served(..) => call.is_some_and(|call| call.results.contains(&outcome)),
            Outcome::Failed(Failure::BreakerOpen) => !ledger.admits_attempt(),
            Outcome::Failed(Failure::ConcurrencyLimit) => {
                ledger.unanswered.len() >= options.concurrency_max as usize
            }
            Outcome::Failed(Failure::NoServer) => {
                has_tried
                    || ledger
                        .servers
                        .iter()
                        .all(|it| !ledger.may_pick(it.id, options) || may_be_suspended(it.id))
            }
            Outcome::Failed(_) => has_tried,
        };
        require!(
            is_justified,
            "responds to request {} with “{}”, which its inputs do not justify",
            "对请求 {} 的响应是“{}”，但它的输入并不支持这个结果",
            describe::name(request),
            describe::outcome(outcome, &|id| id.to_string(), language())
        );
        Ok(())
    }

    fn check_responses(&mut self, ledger: &Ledger, step: &NodeStep<'_, Balancing>) -> Verdict {
        if let Some((_, &Message::Result(id, outcome))) = step.message()
            && let Some(call) = self.calls.get_mut(&id.request)
        {
            call.results.push(outcome);
        }
        for effect in step.effects {
            let (request, outcome) = match effect.body {
                EffectBody::Send { message: Message::Response(request, outcome), .. } => (request, outcome),
                EffectBody::Reply { client, request, answer } => (Request::Client(client, request), answer),
                _ => continue,
            };
            self.check_response(request, outcome, ledger, step)?;
        }
        let subject = match step.input {
            Some(&Input::Request { client, request, .. }) => Some(Request::Client(client, request)),
            Some(&Input::Message { message: Message::Request(request, _), .. }) => Some(request),
            Some(&Input::Message { from, message: Message::Result(id, _) }) => {
                self.used_us.insert(from, step.clock_us());
                Some(id.request)
            }
            Some(&Input::Timer(Timer::Timeout(id))) => {
                self.timed_out_us = step.clock_us();
                Some(id.request)
            }
            Some(&Input::Timer(timer)) => request_of(timer),
            _ => None,
        };
        let canceled = step.effects.iter().filter_map(|effect| match effect.body {
            EffectBody::CancelTimer { timer } => request_of(timer),
            _ => None,
        });
        subject.into_iter().chain(canceled).try_for_each(|request| self.check_timer(request, ledger, step))
    }

    /// Any message can be lost, so only a timer makes a response certain. Any one will do, because this check repeats
    /// when it fires or is canceled. The model rule `balancing/balancer` requires a timeout for each attempt.
    fn check_timer(&self, request: Request, ledger: &Ledger, step: &NodeStep<'_, Balancing>) -> Verdict {
        let attempts = self.calls.get(&request).into_iter().flat_map(|call| &call.attempts);
        let mut timers =
            attempts.map(|id| Timer::Timeout(*id)).chain([Timer::Backoff(request), Timer::Hedge(request)]);
        require!(
            !ledger.unanswered.contains(&request) || timers.any(|timer| step.is_running(timer)),
            "leaves request {} without a response, a timeout or a scheduled retry",
            "没有响应请求 {}，也没有为它设置超时或安排重试",
            describe::name(request)
        );
        Ok(())
    }
}

impl NodeModel<Balancing> for Guarantees {
    type Shared = ();
    const RULE: CheckedRule = JUSTIFIED_RESPONSES;

    fn start(step: &mut NodeStep<'_, Balancing>, _: Option<Self>, _: &mut ()) -> Result<Option<Self>, Stop> {
        let settings = Settings { is_warm: false, ..settings::at_start(step.id, step.cluster) };
        Ok(Some(Guarantees {
            settings,
            retries_max: 0,
            calls: BTreeMap::new(),
            used_us: BTreeMap::new(),
            timed_out_us: 0,
        }))
    }

    fn step(&mut self, step: &mut NodeStep<'_, Balancing>, _: &mut ()) -> Result<(), Stop> {
        self.check_settings(step).under(DURABLE_SETTINGS)?;
        let Some(ledger) = step.cluster.monitor().ledger(step.id) else { return Ok(()) };
        self.check_limits(ledger, step).under(LIMITS)?;
        Ok(self.check_responses(ledger, step)?)
    }
}
