//! A request that a node rejects does not postpone its election (Raft Figure 2).
//!
//! Otherwise a node that cannot win keeps the others from starting an election for as long as it asks. A request that raises
//! the term is left to the model, because etcd also resets its timer then.

use std::collections::BTreeMap;

use lamplight_check::evidence;
use lamplight_check::node_step::NodeStep;
use lamplight_check::rule::CheckedRule;
use lamplight_check::step_checker::StepChecker;
use lamplight_protocol::NodeId;
use lamplight_protocol::key_value::Store;
use lamplight_sim::{Cluster, Step};

use crate::check::rule_names as rule;
use crate::protocol::message::AppendResult;
use crate::protocol::{Message, Server, Term, Timer};

#[derive(Default)]
pub(super) struct ElectionTimer {
    terms: BTreeMap<NodeId, Term>,
}

fn is_rejection(message: &Message<Store>) -> bool {
    matches!(
        message.content(),
        Message::PreVoteResponse { vote_granted: false, .. }
            | Message::RequestVoteResponse { vote_granted: false, .. }
            | Message::AppendEntriesResponse { result: AppendResult::OldTerm, .. }
    )
}

impl StepChecker<Server> for ElectionTimer {
    fn rule(&self) -> CheckedRule {
        rule::ELECTION_TIMER
    }

    fn step(&mut self, cluster: &Cluster<Server>, step: &Step<'_, Server>) -> Option<String> {
        let step = NodeStep::of(cluster, step)?;
        let (id, term) = (step.id, step.node.term());
        let keeps_term = self.terms.insert(id, term) == Some(term);
        let (from, _) = step.message()?;
        (keeps_term && step.restarts(Timer::Election) && step.receivers(is_rejection).contains(from)).then(
            || {
                evidence!(
                    "{id} rejected {from}'s request, but reset its election timer",
                    "{id} 拒绝了 {from} 的请求，却重置了选举定时器"
                )
            },
        )
    }
}
