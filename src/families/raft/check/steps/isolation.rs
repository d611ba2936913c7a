//! After a forced recovery, the clusters do not act on each other's messages.

use std::collections::BTreeMap;

use lamplight_check::node_step::NodeStep;
use lamplight_check::require;
use lamplight_check::rule::CheckedRule;
use lamplight_check::step_checker::StepChecker;
use lamplight_protocol::{EffectBody, NodeId};
use lamplight_sim::{Cluster, Step};

use super::Verdict;
use crate::check::rule_names as rule;
use crate::protocol::{Answer, ClusterId, Server, Term};

#[derive(Default)]
pub(super) struct Isolation {
    /// Each node's cluster and term after its last step.
    before: BTreeMap<NodeId, (ClusterId, Term)>,
}

impl Isolation {
    fn check(&mut self, step: &NodeStep<'_, Server>) -> Verdict {
        let (id, cluster) = (step.id, step.node.cluster());
        let (old_cluster, old_term) = self.before.insert(id, (cluster, step.node.term())).unwrap_or_default();
        require!(
            step.sends().all(|(_, message)| message.cluster() == cluster),
            "{id} sent a message that does not name its cluster",
            "{id} 发送的消息没有标明它所属的集群"
        );
        let Some((from, message)) = step.message() else { return Ok(()) };
        require!(
            cluster == old_cluster || old_term == 0,
            "{id} joined {from}'s cluster although it has the state of another",
            "{id} 持有另一个集群的状态，却加入了 {from} 的集群"
        );
        // Any step can notice that a client's read has waited too long for a leader.
        let is_ignored = step.effects.iter().all(|effect| {
            matches!(
                effect.body,
                EffectBody::Note | EffectBody::Reply { answer: Answer::NotLeader { .. }, .. }
            )
        });
        require!(
            message.cluster() == cluster || is_ignored,
            "{id} acted on a message from {from}, which belongs to another cluster",
            "{from} 属于另一个集群，{id} 却处理了它的消息"
        );
        Ok(())
    }
}

impl StepChecker<Server> for Isolation {
    fn rule(&self) -> CheckedRule {
        rule::CLUSTER_ISOLATION
    }

    fn step(&mut self, cluster: &Cluster<Server>, step: &Step<'_, Server>) -> Option<String> {
        self.check(&NodeStep::of(cluster, step)?).err()
    }
}
