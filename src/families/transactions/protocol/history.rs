//! What the picture shows although no node holds it. No invariant depends on it.

use lamplight_protocol::sorted::SortedMap;
use lamplight_protocol::{Effect, EffectBody, NodeId, Observation};

use super::gateway::Gateway;
use super::{Action, GroupId, KeyResponse, Reason, Response, Timestamp, Transactions, TxnStatus, Violation};

/// It has one entry for each gateway.
#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct History {
    /// The start timestamps of each gateway's unfinished transactions. A crash leaves them here.
    pub unfinished: SortedMap<NodeId, Vec<Timestamp>>,
    /// The latest timestamp that PD sent. It differs from PD's state if a rule is broken.
    pub sent_ts: Timestamp,
    /// The latest reading of the oracle's clock that a gateway received, and the time of its arrival, in µs.
    clock_reading: (u64, u64),
    /// The latest incident since a transaction last began, or began to commit.
    pub incident: Option<Incident>,
    pub first_violation: Option<Violation>,
}

/// A step in which a shard refused a request, resolved a lock, deleted records or undid a rollback.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Incident {
    pub why: Reason,
    pub group: GroupId,
    pub caller: NodeId,
}

impl History {
    /// The oracle's clock, as a gateway estimates it from the latest timestamp.
    #[cfg(feature = "scene")]
    pub(crate) fn clock_us(&self, now_us: u64) -> u64 {
        let (clock_us, received_us) = self.clock_reading;
        clock_us.saturating_add(now_us.saturating_sub(received_us))
    }

    pub(super) fn observe_response(&mut self, response: &Response, now_us: u64) {
        if let Response::Timestamp { clock_us, .. } = *response
            && clock_us > self.clock_reading.0
        {
            self.clock_reading = (clock_us, now_us);
        }
    }

    pub(super) fn observe(&mut self, step: &Observation<'_, Transactions>, violation: Option<Violation>) {
        self.first_violation = self.first_violation.or(violation);
        let Some(node) = step.subject() else { return };
        if let Some(gateway) = node.gateway() {
            self.observe_gateway(step.node, gateway, step.effects);
        } else if let Some(replica) = node.replica() {
            self.observe_replica(replica.id, step.effects);
        }
    }

    fn observe_gateway(&mut self, id: NodeId, gateway: &Gateway, effects: &[Effect<Transactions>]) {
        let unfinished = self.unfinished.entry(id).or_default();
        unfinished.clear();
        let transactions = gateway.transactions.values().filter(|transaction| !transaction.is_finished());
        unfinished.extend(transactions.filter_map(|transaction| transaction.start_ts()));
        // A request that went to the wrong shard is retried, so the refusal is over once a transaction commits.
        self.incident.take_if(|incident| {
            let is_misrouted =
                matches!(incident.why, Reason::Executes { response: KeyResponse::WrongShard, .. });
            effects.iter().any(|effect| match effect.why {
                Reason::Begins { .. } | Reason::Prewrites { .. } => true,
                Reason::ReportsCommit { .. } => is_misrouted,
                _ => false,
            })
        });
    }

    fn observe_replica(&mut self, group: GroupId, effects: &[Effect<Transactions>]) {
        for Effect { body, why, .. } in effects {
            match (body, *why) {
                (EffectBody::Send { .. }, Reason::IssuesTimestamp { ts }) => self.sent_ts = ts,
                (EffectBody::Send { to, .. }, why) if is_incident(why) => {
                    self.incident = Some(Incident { why, group, caller: *to });
                }
                (EffectBody::Send { to, .. }, why @ Reason::Executes { request, has_changed: true, .. }) => {
                    // A secondary key may still be locked after a rollback. The primary key only if a rule is broken.
                    if let Action::Prewrite { primary, .. } = request.action
                        && self.incident.is_some_and(|incident| incident.rolls_back(request.start_ts))
                    {
                        self.incident =
                            (request.key == primary).then_some(Incident { why, group, caller: *to });
                    }
                }
                _ => {}
            }
        }
    }
}

impl Incident {
    fn rolls_back(&self, start_ts: Timestamp) -> bool {
        let Reason::Executes { request, has_changed: true, .. } = self.why else { return false };
        request.start_ts == start_ts
            && matches!(
                request.action,
                Action::CheckTxnStatus { .. } | Action::ResolveLock { commit_ts: None }
            )
    }
}

fn is_incident(why: Reason) -> bool {
    let Reason::Executes { request, response, has_changed } = why else {
        return matches!(why, Reason::Collects { deleted: 1.., .. } | Reason::Installs { .. });
    };
    match (request.action, response) {
        (_, KeyResponse::WriteConflict { .. } | KeyResponse::TooOld { .. } | KeyResponse::WrongShard) => true,
        (Action::Prewrite { .. }, KeyResponse::Locked(lock)) => lock.start_ts > request.start_ts,
        (Action::Prewrite { .. } | Action::Commit { .. }, KeyResponse::Status(TxnStatus::RolledBack)) => true,
        (Action::ResolveLock { .. } | Action::CheckTxnStatus { .. }, _) => has_changed,
        _ => false,
    }
}
