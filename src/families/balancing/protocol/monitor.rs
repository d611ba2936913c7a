//! The invariants. The monitor follows each balancer through its inputs, and compares its effects with what it may do.

pub(crate) mod ledger;

use lamplight_protocol::sorted::SharedMap;
use lamplight_protocol::{EffectBody, Input, Monitor, NodeId, Observation};
pub(crate) use ledger::Ledger;
use serde::Serialize;

use super::episodes::Condition;
use super::{Balancing, Message, Metrics, Options, Outcome, Reason, Request, SOURCE};

/// A broken invariant.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
#[expect(missing_docs, reason = "the variants' comments describe their fields")]
pub enum Violation {
    /// A balancer responded twice to a request that it accepted once.
    SecondResponse { balancer: NodeId, request: Request },
    /// The source accepted the response to another request.
    WrongResponse { request: Request, key: u16, served_key: u16 },
    /// A balancer's in-flight counts do not add up to the attempts that it waits for.
    WrongCount { balancer: NodeId, counted: u32, actual: u32 },
    /// Outside panic mode, a balancer picked an unhealthy or ejected server.
    UnavailablePick { balancer: NodeId, server: NodeId },
    /// A balancer ejected a larger share of the servers than its limit allows.
    TooManyEjected { balancer: NodeId, ejected: u16, servers: u16 },
    /// A balancer retried or hedged without a token.
    OverBudget { balancer: NodeId },
    /// An attempt passed an open breaker, or a second one passed a half-open breaker.
    PastBreaker { balancer: NodeId, server: NodeId },
    /// Weighted round robin got a whole request ahead of a server's share.
    Bunched { balancer: NodeId, server: NodeId, picked: u64, of: u64, weight: u32, total_weight: u32 },
}

/// Checks the invariants and keeps the metrics.
#[derive(Clone, PartialEq, Debug)]
pub struct BalancingMonitor {
    metrics: Metrics,
    ledgers: Vec<Ledger>,
    /// Whether the node of the current step is paused.
    is_paused: bool,
    /// The input of the current step.
    input: Option<Input<Balancing>>,
    /// The key with which the source sent each of its open requests.
    keys: SharedMap<Request, u16>,
}

impl BalancingMonitor {
    /// The run's time series and totals.
    pub fn metrics(&self) -> &Metrics {
        &self.metrics
    }

    #[cfg(feature = "check")]
    pub(crate) fn ledger(&self, balancer: NodeId) -> Option<&Ledger> {
        self.ledgers.get(balancer.index().checked_sub(1)?)
    }

    /// The notes only say which request has ended. Both keys are read from the messages.
    fn check_source(
        &mut self,
        input: Option<Input<Balancing>>,
        step: &Observation<'_, Balancing>,
    ) -> Option<Violation> {
        let mut found = None;
        for effect in step.effects {
            match (&effect.body, effect.why) {
                (&EffectBody::Send { message: Message::Request(request, key), .. }, _) => {
                    self.keys.insert(request, key);
                }
                (
                    EffectBody::Note,
                    Reason::Succeeds { request, .. }
                    | Reason::Fails { request, .. }
                    | Reason::Abandons(request),
                ) => {
                    if let Some(key) = self.keys.remove(&request)
                        && matches!(effect.why, Reason::Succeeds { .. })
                        && let Some(Input::Message { message: Message::Response(_, outcome), .. }) = input
                        && let Outcome::Served(_, served_key) = outcome
                        && served_key != key
                    {
                        found = Some(Violation::WrongResponse { request, key, served_key });
                    }
                }
                _ => {}
            }
        }
        found
    }
}

impl Monitor<Balancing> for BalancingMonitor {
    type Violation = Violation;

    fn new(nodes: u16, options: &Options) -> Self {
        let ledgers = vec![Ledger::new(nodes, options); options.balancers.into()];
        BalancingMonitor {
            metrics: Metrics::new(nodes, options),
            ledgers,
            is_paused: false,
            input: None,
            keys: SharedMap::new(),
        }
    }

    fn observe_host(&mut self, _: NodeId, now_us: u64, is_paused: bool) {
        self.is_paused = is_paused;
        self.metrics.advance(now_us);
    }

    fn observe_input(&mut self, _: NodeId, _: u64, input: &Input<Balancing>) {
        self.input = Some(input.clone());
    }

    fn observe(&mut self, step: &Observation<'_, Balancing>) -> Option<Violation> {
        self.metrics.set_queue(step.node, step.subject().and_then(Balancing::queued).unwrap_or(0));
        self.metrics.set_condition(step.node, Condition::of(step.subject(), self.is_paused, step.options));
        step.effects.iter().for_each(|effect| self.metrics.count(effect));
        let (input, node) = (self.input.take(), step.subject()?);
        let has_started = input.is_none() && !step.effects.is_empty();
        if step.node == SOURCE {
            if has_started {
                self.keys = SharedMap::new();
            }
            return self.check_source(input, step);
        }
        let ledger = self.ledgers.get_mut(step.node.index().checked_sub(1)?)?;
        // A monitor cannot read the disk. The rule `balancing/durable-settings` compares this with it.
        let percent = node.settings.budget_percent;
        if has_started {
            *ledger = Ledger::new(step.nodes.len() as u16, step.options);
        } else if let Some(input) = &input {
            ledger.on_input(input, percent, step.options);
        }
        let mut found = None;
        for effect in step.effects {
            found = found.or(ledger.on_effect(&effect.body, step.node, percent, step.options));
        }
        let counted = node.balancer()?.pool.peers.iter().map(|peer| peer.in_flight).sum();
        let actual = ledger.in_flight.len() as u32;
        found.or((counted != actual).then_some(Violation::WrongCount {
            balancer: step.node,
            counted,
            actual,
        }))
    }
}
