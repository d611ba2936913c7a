//! The invariants. The monitor follows each balancer through its effects, and compares them with what it may do.

use lamplight_protocol::sorted::SharedSet;
use lamplight_protocol::{Effect, EffectBody, Monitor, NodeId, NodeSet, Observation};
use serde::Serialize;

use super::balancer::budget::Budget;
use super::episodes::Condition;
use super::{AttemptKind, Balancing, Message, Metrics, Options, Policy, Reason, Request, Timer};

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
}

/// What one incarnation of a balancer has done.
#[derive(Clone, PartialEq, Debug)]
struct Ledger {
    unanswered: SharedSet<Request>,
    in_flight: u32,
    unhealthy: NodeSet,
    ejected: NodeSet,
    budget: Budget,
    /// How many attempts the breaker lets through, unless it is closed.
    passes: Option<u32>,
    /// Weighted picks by node. It is emptied once a failure or a hedge may have changed the shares.
    picks: Vec<u64>,
}

impl BalancingMonitor {
    /// The run's time series and totals.
    pub fn metrics(&self) -> &Metrics {
        &self.metrics
    }
}

impl Ledger {
    fn new(nodes: usize, options: &Options) -> Ledger {
        Ledger {
            unanswered: SharedSet::default(),
            in_flight: 0,
            unhealthy: NodeSet::default(),
            ejected: NodeSet::default(),
            budget: Budget::FULL,
            passes: None,
            picks: vec![0; if options.policy == Policy::Weighted { nodes } else { 0 }],
        }
    }

    fn follow(&mut self, effect: &Effect<Balancing>, step: &Observation<'_, Balancing>) -> Option<Violation> {
        let (balancer, options) = (step.node, step.options);
        let percent = step.subject()?.settings.budget_percent;
        match (&effect.body, effect.why) {
            (EffectBody::Note, Reason::BalancerStarts { .. }) => {
                *self = Ledger::new(step.nodes.len(), options)
            }
            (_, Reason::Accepts(request)) => {
                self.unanswered.insert(request);
                self.budget.deposit(percent);
            }
            (EffectBody::Send { message: Message::Response(request, _), .. }, _) => {
                return self.respond(balancer, *request);
            }
            (EffectBody::Reply { client, request, .. }, _) => {
                return self.respond(balancer, Request::Client(*client, *request));
            }
            (EffectBody::Send { to, message: Message::Attempt(.., kind) }, _) => {
                return self.attempt(*to, *kind, percent, step);
            }
            (EffectBody::CancelTimer { timer: Timer::Timeout(_) }, why) => {
                self.in_flight = self.in_flight.saturating_sub(1);
                if !matches!(why, Reason::Forwards { .. }) {
                    self.picks.clear();
                }
            }
            (EffectBody::SetTimer { timer: Timer::Backoff(_), .. }, _) => {
                return (!self.budget.withdraw(percent)).then_some(Violation::OverBudget { balancer });
            }
            (_, Reason::MarksUnhealthy { server, .. }) => {
                self.unhealthy.insert(server);
                self.picks.clear();
            }
            (_, Reason::MarksHealthy { server, .. }) => self.unhealthy.remove(server),
            (_, Reason::Ejects { server, .. }) => {
                let servers = options.servers(step.nodes.len() as u16).len() as u16;
                self.ejected.insert(server);
                let allowed = options.ejected_percent_max * u32::from(servers) / 100;
                return (u32::from(self.ejected.len()) > allowed).then_some(Violation::TooManyEjected {
                    balancer,
                    ejected: self.ejected.len(),
                    servers,
                });
            }
            (_, Reason::EndsEjection(server) | Reason::CheckEndsEjection(server)) => {
                self.ejected.remove(server)
            }
            (_, Reason::BreakerOpens { .. } | Reason::BreakerReopens) => self.passes = Some(0),
            (_, Reason::BreakerHalfOpens) => self.passes = Some(1),
            (_, Reason::BreakerCloses) => self.passes = None,
            _ => {}
        }
        None
    }

    fn respond(&mut self, balancer: NodeId, request: Request) -> Option<Violation> {
        (!self.unanswered.remove(&request)).then_some(Violation::SecondResponse { balancer, request })
    }

    fn attempt(
        &mut self,
        server: NodeId,
        kind: AttemptKind,
        budget_percent: u32,
        step: &Observation<'_, Balancing>,
    ) -> Option<Violation> {
        let (balancer, options) = (step.node, step.options);
        let servers = options.servers(step.nodes.len() as u16);
        self.in_flight += 1;
        if kind == AttemptKind::Hedge {
            self.picks.clear();
            if !self.budget.withdraw(budget_percent) {
                return Some(Violation::OverBudget { balancer });
            }
        }
        match &mut self.passes {
            Some(0) => return Some(Violation::PastBreaker { balancer, server }),
            Some(passes) => *passes -= 1,
            None => {}
        }
        let unavailable = self.unhealthy.union(self.ejected);
        let available = servers.len() - usize::from(unavailable.len());
        if unavailable.contains(server) && available * 100 >= options.panic_percent as usize * servers.len() {
            return Some(Violation::UnavailablePick { balancer, server });
        }
        let picked = self.picks.get_mut(server.index())?;
        *picked += 1;
        let (picked, of) = (*picked, self.picks.iter().sum::<u64>());
        let weight = options.weight(server);
        let total_weight: u32 = servers.map(|server| options.weight(NodeId(server))).sum();
        let is_ahead = (picked - 1) * u64::from(total_weight) >= of * u64::from(weight);
        is_ahead.then_some(Violation::Bunched { balancer, server, picked, of, weight, total_weight })
    }
}

impl Monitor<Balancing> for BalancingMonitor {
    type Violation = Violation;

    fn new(nodes: u16, options: &Options) -> Self {
        let ledgers = vec![Ledger::new(nodes.into(), options); options.balancers.into()];
        BalancingMonitor { metrics: Metrics::new(nodes, options), ledgers, is_paused: false }
    }

    fn observe_host(&mut self, _: NodeId, now_us: u64, is_paused: bool) {
        self.is_paused = is_paused;
        self.metrics.advance(now_us);
    }

    fn observe(&mut self, step: &Observation<'_, Balancing>) -> Option<Violation> {
        self.metrics.set_queue(step.node, step.subject().and_then(Balancing::queued).unwrap_or(0));
        self.metrics.set_condition(step.node, Condition::of(step.subject(), self.is_paused, step.options));
        step.effects.iter().for_each(|effect| self.metrics.count(effect));
        let Some(balancer) = step.subject()?.balancer() else {
            return step.effects.iter().find_map(|effect| match effect.why {
                Reason::Succeeds { request, key, served_key, .. } if key != served_key => {
                    Some(Violation::WrongResponse { request, key, served_key })
                }
                _ => None,
            });
        };
        let ledger = self.ledgers.get_mut(step.node.index().checked_sub(1)?)?;
        let mut found = None;
        for effect in step.effects {
            found = found.or(ledger.follow(effect, step));
        }
        let (counted, actual) =
            (balancer.pool.peers.iter().map(|peer| peer.in_flight).sum(), ledger.in_flight);
        found.or((counted != actual).then_some(Violation::WrongCount {
            balancer: step.node,
            counted,
            actual,
        }))
    }
}
