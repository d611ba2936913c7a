//! Checks that each node uses the configuration that its log prescribes (Raft §6), and counts what the run exercised.

use lamplight_check::audit::Audit;
use lamplight_check::evidence;
use lamplight_protocol::key_value::Store;
use lamplight_protocol::{Effect, EffectBody, NodeId};

use super::committed::Committed;
use crate::protocol::{ChangeStep, Configuration, Message, Reason, Server};

const CASES: [&str; 14] = [
    "joint configurations committed",
    "leaders elected during joint consensus",
    "leaders removed",
    "configurations rolled back",
    "vote requests from non-voters ignored",
    "lease reads",
    "follower reads",
    "membership changes canceled",
    "membership changes abandoned",
    "transfers during a membership change",
    "single-server changes committed",
    "changes that waited for a new leader's first commit",
    "forced recoveries",
    "messages from another cluster ignored",
];

/// Whether the node's configuration is joint, or not yet committed.
pub(super) fn is_changing(node: &Server) -> bool {
    node.configuration().is_joint() || node.configuration_index() > node.commit_index()
}

/// The configurations of a run, as read from the logs.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Configurations {
    /// What each node's log prescribed after its last step.
    prescribed: Vec<Configuration>,
    cases: [u64; CASES.len()],
}

impl Configurations {
    pub(super) fn new(initial: Configuration, nodes: u16) -> Self {
        Configurations { prescribed: vec![initial; nodes.into()], cases: [0; CASES.len()] }
    }

    /// The configuration under which a node began its current step.
    pub(super) fn of(&self, node: NodeId) -> Configuration {
        self.prescribed.get(node.index()).copied().unwrap_or_default()
    }

    /// Looks at a node after a step, and after the entries that it applied were passed to `committed`.
    pub(super) fn look(
        &mut self,
        node: &Server,
        committed: &Committed,
        effects: &[Effect<Server>],
    ) -> Option<String> {
        let mut may_differ = self.of(node.id()) != *node.configuration();
        for effect in effects {
            may_differ |= matches!(effect.body, EffectBody::Rewrite { .. })
                || matches!(effect.why, Reason::Started { .. } | Reason::RemovedConflict { .. });
            self.count(node, effect);
        }
        if !may_differ {
            return None;
        }
        let (id, applied) = (node.id(), node.applied_index());
        let in_log = node.log().iter_from(applied + 1).filter_map(|(_, entry)| entry.payload.configuration());
        let prescribed = in_log.last().or_else(|| committed.configuration(applied))?;
        *self.prescribed.get_mut(id.index())? = prescribed;
        (prescribed != *node.configuration()).then(|| {
            evidence!(
                "{id} does not use the latest configuration in its log and snapshot",
                "{id} 没有使用其日志和快照中最新的配置"
            )
        })
    }

    /// A server outside the configuration must not depose a leader (thesis §4.2.3), unless its log is newer.
    pub(super) fn look_at_message(
        &self,
        node: &Server,
        from: NodeId,
        message: &Message<Store>,
        effects: &[Effect<Server>],
    ) -> Option<String> {
        let stepped_down = |effect: &Effect<Server>| matches!(effect.why, Reason::SteppedDown { .. });
        let is_disruption = matches!(message, Message::RequestVote { leadership_transfer: false, last_log_term, last_log_index, .. } if (*last_log_term, *last_log_index) <= (node.log().last_term(), node.log().last_index()))
            && !self.of(node.id()).is_voter(from)
            && effects.iter().any(stepped_down);
        is_disruption.then(|| {
            evidence!(
                "{from}, which is not a voter, deposed leader {}",
                "{from} 不是投票成员，却迫使领导者 {} 退位",
                node.id()
            )
        })
    }

    fn count(&mut self, node: &Server, effect: &Effect<Server>) {
        use Reason as R;
        let case = match (effect.why, &effect.body) {
            (R::ConfigurationCommitted { step: ChangeStep::Joint, .. }, _) => 0,
            (R::JointElected { .. }, EffectBody::CancelTimer { .. }) => 1,
            (R::RemovedLeaderStepsDown { .. }, EffectBody::Note) => 2,
            (R::ConfigurationReverted { .. }, _) => 3,
            (R::IgnoredNonVoter { .. }, _) => 4,
            (R::LeaseRead { .. }, _) => 5,
            (R::FollowerRead { .. }, _) => 6,
            (R::ChangeCanceled, _) => 7,
            (R::ChangeAbandoned, _) => 8,
            (Reason::TellsToTimeOutNow { .. }, _) if is_changing(node) => 9,
            (R::ConfigurationCommitted { step: ChangeStep::Single, .. }, _) => 10,
            (R::ChangeAwaitsOwnCommit { .. }, _) => 11,
            (R::ForcedNewCluster { .. }, EffectBody::Note) => 12,
            (R::OtherCluster { .. }, _) => 13,
            _ => return,
        };
        if let Some(count) = self.cases.get_mut(case) {
            *count += 1;
        }
    }

    pub(super) fn audit(&self, audit: &mut Audit) {
        for (name, count) in CASES.into_iter().zip(self.cases) {
            audit.count(name, count);
        }
    }
}
