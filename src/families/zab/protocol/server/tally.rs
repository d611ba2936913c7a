//! What a server is counting toward a quorum. Only the picture reads it.

use lamplight_protocol::{NodeId, NodeSet};

use super::leader::Progress;
use super::{Phase, Role, Server};
use crate::protocol::Zxid;

/// What a quorum must agree to.
#[derive(Clone, Copy)]
pub(crate) enum Question {
    Leader(NodeId),
    Epoch,
    History,
    /// The next proposal to commit, or else the last one.
    Proposal(Zxid),
}

impl Server {
    /// The question, and the servers whose agreement this server, `id`, has counted. A follower counts nothing.
    pub(crate) fn tally(&self, id: NodeId) -> Option<(Question, NodeSet)> {
        let member = self.0.as_ref()?;
        let leader = match &member.role {
            Role::Looking(election) => {
                return Some((Question::Leader(election.vote.leader), election.supporters(id).collect()));
            }
            Role::Following(_) => return None,
            Role::Leading(leader) => leader,
        };
        let store = &member.replica.store;
        let next =
            store.log.since(store.tree.last_zxid()).next().map_or(store.log.last_zxid(), |txn| txn.zxid);
        let question = match leader.phase {
            Phase::Discovery => Question::Epoch,
            Phase::Broadcast if next.epoch == store.current_epoch => Question::Proposal(next),
            _ => Question::History,
        };
        let agrees = |progress: Progress| match question {
            Question::Epoch => matches!(progress, Progress::AckEpoch { is_promise: true, .. }),
            Question::Proposal(zxid) => progress.acked() >= Some(zxid),
            _ => progress.acked().is_some(),
        };
        let all =
            leader.learners.iter().map(|(id, learner)| (*id, learner.progress)).chain([(id, leader.own)]);
        Some((question, all.filter(|(_, progress)| agrees(*progress)).map(|(id, _)| id).collect()))
    }
}
