//! A read rests on acknowledgments that a quorum sent after it arrived, or recently enough for a lease (thesis §6.4).
//!
//! This uses true time instead of the leader's round numbers, so any way of batching reads passes.

use std::collections::BTreeMap;

use lamplight_check::evidence;
use lamplight_check::node_step::NodeStep;
use lamplight_check::rule::{CheckedRule, RuleViolation};
use lamplight_check::step_checker::StepChecker;
use lamplight_protocol::key_value::{Outcome, Store};
use lamplight_protocol::{ClientId, EffectBody, Input, NodeId, RequestId};
use lamplight_sim::{Cluster, Happening, Intervention, Step};

use super::lease_exclusion::ROUNDING_US;
use super::quorum::reached;
use crate::check::rule_names as rule;
use crate::protocol::{Answer, ClusterId, Configuration, Message, ReadPolicy, Record, Server};

#[derive(Default)]
pub(super) struct ReadQuorum {
    /// Each client's latest request, and when it first reached a node.
    arrivals: BTreeMap<ClientId, (RequestId, u64)>,
    /// By follower and leader, when the latest acknowledgment was sent.
    sent_us: BTreeMap<(NodeId, NodeId), u64>,
    /// The value of `sent_us` when the leader last received an acknowledgment: an upper bound on when that one was sent.
    received_us: BTreeMap<(NodeId, NodeId), u64>,
    /// When each node last received an AppendEntries of its term.
    followed_us: BTreeMap<NodeId, u64>,
    /// Each leader's configuration before the step, which may replace it.
    leaders: BTreeMap<NodeId, Configuration>,
    /// By cluster, the latest time at which a leader can know that it had no successor.
    confirmed_us: BTreeMap<ClusterId, u64>,
    has_excessive_drift: bool,
}

fn is_acknowledgment(message: &Message<Store>) -> bool {
    matches!(
        message.content(),
        Message::AppendEntriesResponse { counts: true, .. }
            | Message::InstallSnapshotResponse { counts: true, .. }
    )
}

impl ReadQuorum {
    fn follow(&mut self, step: &NodeStep<'_, Server>, now_us: u64) {
        let id = step.id;
        match step.input {
            Some(Input::Request { client, request, .. })
                if self.arrivals.get(client).is_none_or(|(latest, _)| latest < request) =>
            {
                self.arrivals.insert(*client, (*request, now_us));
            }
            Some(Input::Message { from, message })
                if (message.cluster(), message.term()) == (step.node.cluster(), step.node.term()) =>
            {
                if is_acknowledgment(message) {
                    self.received_us.extend(self.sent_us.get_key_value(&(*from, id)));
                } else if matches!(message.content(), Message::AppendEntries(_)) {
                    self.followed_us.insert(id, now_us);
                }
            }
            _ => {}
        }
        self.sent_us.extend(step.receivers(is_acknowledgment).iter().map(|to| ((id, to), now_us)));
        let after = step.node.is_leader().then(|| *step.node.configuration());
        let before = self.leaders.remove(&id).filter(|before| Some(*before) != after);
        self.leaders.extend(after.map(|configuration| (id, configuration)));
        let heard_us = |peer| self.received_us.get(&(peer, id)).copied().unwrap_or(0);
        for configuration in before.iter().chain(&after) {
            let quorum_us = reached(configuration, |peer| if peer == id { now_us } else { heard_us(peer) });
            let confirmed_us = self.confirmed_us.entry(step.node.cluster()).or_default();
            *confirmed_us = quorum_us.max(*confirmed_us);
        }
    }
}

impl StepChecker<Server> for ReadQuorum {
    fn rule(&self) -> CheckedRule {
        rule::CONFIRMED_READS
    }

    fn step(&mut self, cluster: &Cluster<Server>, step: &Step<'_, Server>) -> Option<String> {
        self.violation(cluster, step).map(|found| found.evidence)
    }

    fn violation(&mut self, cluster: &Cluster<Server>, step: &Step<'_, Server>) -> Option<RuleViolation> {
        let (options, now_us) = (&cluster.setup().options, step.time_us);
        if let Happening::Intervention { act: Intervention::Clock { drift_ppm, .. }, .. } = step.happening {
            self.has_excessive_drift |= drift_ppm.unsigned_abs() > options.clock_drift_ppm_max;
        }
        // The minimum election timeout on the fastest clock.
        let lease_us = match options.reads {
            ReadPolicy::ReadIndex => 0,
            ReadPolicy::Lease if self.has_excessive_drift => return None,
            ReadPolicy::Lease => {
                options.election_timeout_us_min.saturating_mul(1_000_000)
                    / (1_000_000 + u64::from(options.clock_drift_ppm_max))
            }
        };
        let step = NodeStep::of(cluster, step)?;
        self.follow(&step, now_us);
        let id = step.id;
        let confirmed_us = self.confirmed_us.get(&step.node.cluster()).copied().unwrap_or(0);
        let message = step.message().map(|(from, message)| (from, message.content()));
        step.effects.iter().find_map(|effect| match (&effect.body, message) {
            (EffectBody::Reply { client, request, answer: Answer::Done(Outcome::Value(_)) }, _) => {
                let (_, arrived_us) = self.arrivals.get(client).filter(|(latest, _)| latest == request)?;
                (arrived_us.saturating_sub(confirmed_us) > lease_us + ROUNDING_US).then(|| {
                    rule::CONFIRMED_READS.violated(evidence!(
                        "{id} served {client} a read that neither a quorum nor a lease had confirmed",
                        "{id} 响应了 {client} 的读请求，但它既未经法定人数确认，也不在租约期内"
                    ))
                })
            }
            (
                EffectBody::Append { record: Record::HardState { voted_for: Some(_), .. } },
                Some((from, Message::RequestVote { leadership_transfer: false, .. })),
            ) if now_us + ROUNDING_US < self.followed_us.get(&id)? + lease_us => {
                Some(rule::LEASE_EXCLUSION.violated(evidence!(
                    "{id} voted for {from} while its leader could still hold a lease",
                    "领导者的租约可能仍然有效，{id} 却投票给了 {from}"
                )))
            }
            _ => None,
        })
    }
}
