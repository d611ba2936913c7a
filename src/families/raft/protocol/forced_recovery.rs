//! Forced recovery: an operator makes one survivor a cluster of its own.
//!
//! Raft cannot continue without a majority, so real systems have a way around it: etcd's `--force-new-cluster`, and
//! `peers.json` in Consul and Vault. The survivor keeps its whole log, as in HashiCorp's `RecoverCluster`, because an entry
//! that it holds may have been committed without its knowledge. etcd instead discards the entries above the commit index that
//! it knows. Either way, recovery gives up two guarantees:
//!
//! * A committed entry that the survivor lacks is lost.
//! * Old members know nothing of it. If a majority of them returns, they continue as a second cluster.
//!
//! The two clusters have different entries with the same index and term, so neither may act on the other's messages. Every
//! message therefore names its cluster, and an old member must be wiped before it can join the new one. That is Lamplight's
//! own design: etcd's recovery keeps the old cluster ID, and HashiCorp's library has none.

use std::sync::Arc;

use lamplight_protocol::{NodeId, NodeSet};
use serde::{Deserialize, Serialize};

use super::log::Entry;
use super::state::RoleState;
use super::{Configuration, Context, Group, Message, Payload, Reason, Record, Rule, StateMachine, Timer};

/// Identifies a cluster. Each forced recovery creates one, which is ordered after the survivor's previous one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub struct ClusterId {
    generation: u16,
    survivor: NodeId,
    /// Tells apart two recoveries of one node, if a crash undid the first.
    nonce: u32,
}

impl ClusterId {
    /// The cluster before any forced recovery.
    pub const ORIGINAL: ClusterId = ClusterId { generation: 0, survivor: NodeId(0), nonce: 0 };

    /// How many forced recoveries have led to it.
    pub fn generation(self) -> u16 {
        self.generation
    }

    /// The node that it was recovered from; `None` for the original cluster.
    pub fn survivor(self) -> Option<NodeId> {
        (self != ClusterId::ORIGINAL).then_some(self.survivor)
    }
}

impl Default for ClusterId {
    fn default() -> Self {
        ClusterId::ORIGINAL
    }
}

impl<M: StateMachine> Message<M> {
    #[cold]
    pub(super) fn in_cluster(self, cluster: ClusterId) -> Message<M> {
        Message::InCluster { cluster, message: Box::new(self) }
    }

    /// The sender's cluster.
    pub fn cluster(&self) -> ClusterId {
        match self {
            Message::InCluster { cluster, .. } => *cluster,
            _ => ClusterId::ORIGINAL,
        }
    }

    /// The message without [`Message::InCluster`] around it.
    pub fn content(&self) -> &Message<M> {
        match self {
            Message::InCluster { message, .. } => message,
            message => message,
        }
    }

    /// Its content, if it comes from this cluster.
    #[cfg(any(feature = "check", feature = "scene"))]
    pub(crate) fn within(&self, cluster: ClusterId) -> Option<&Message<M>> {
        (self.cluster() == cluster).then(|| self.content())
    }
}

impl<M: StateMachine> Record<M> {
    pub(super) fn cluster(&self) -> Option<ClusterId> {
        match self {
            Record::Cluster(cluster) => Some(*cluster),
            _ => None,
        }
    }
}

impl<M: StateMachine> Group<M> {
    /// The cluster that it belongs to.
    pub fn cluster(&self) -> ClusterId {
        self.cluster
    }

    /// Whether it has no state of any cluster: a spare that no leader has contacted, or a node that starts quarantined.
    pub fn is_blank(&self) -> bool {
        self.term == 0 && (self.is_out() || !self.configuration().is_voter(self.id))
    }

    /// Real systems do this while the process is stopped. So, as in a restart, waiting clients get no reply.
    #[cold]
    pub(super) fn force_new_cluster(&mut self, cx: &mut Context<M>) {
        if self.is_out() {
            return cx.effects.note(Reason::NothingToRecover);
        }
        let configuration = Configuration::new(NodeSet::of(self.id), NodeSet::EMPTY);
        let Some(term) = self.term.checked_add(1) else {
            return cx.effects.note(Reason::NoLaterTerm { term: self.term });
        };
        let why = Reason::ForcedNewCluster { index: self.log.last_index() + 1 };
        cx.effects.note(why);
        if let RoleState::Leader(_) = std::mem::replace(&mut self.role, RoleState::Follower) {
            for timer in [Timer::Heartbeat, Timer::CheckQuorum, Timer::Transfer] {
                cx.effects.cancel_timer(timer, why);
            }
        }
        self.leader = None;
        self.elections = 0;
        self.incoming_snapshot = None;
        self.follower_reads.clear();
        self.disk.forget_held();

        let generation = self.cluster.generation.saturating_add(1);
        self.enter(ClusterId { generation, survivor: self.id, nonce: cx.surroundings.random.next_u32() }, cx);
        self.term = term;
        self.voted_for = None;
        let payload = Payload::Configuration(Box::new(configuration));
        let index = self.log.push(Arc::new(Entry { term, payload }));
        self.configurations.append((index, configuration));
        // One atomic rewrite, so that a crash leaves the node wholly in one cluster or the other.
        self.disk.sync_of_hard_state();
        self.rewrite_disk(why, cx);
        self.reset_election_timer(why, cx);
    }

    /// Whether to handle a message from another cluster. A blank node joins the first leader that replicates to it.
    #[cold]
    pub(super) fn admits_other_cluster(
        &mut self,
        from: NodeId,
        cluster: ClusterId,
        message: &Message<M>,
        cx: &mut Context<M>,
    ) -> bool {
        if self.is_blank() && matches!(message, Message::AppendEntries(_) | Message::InstallSnapshot(_)) {
            let why = Reason::JoinedCluster { leader: from };
            cx.effects.note(why);
            self.enter(cluster, cx);
            if self.persists() {
                cx.effects.append(Record::Cluster(cluster), why);
                self.disk.sync_of_hard_state();
            }
            return true;
        }
        let is_accepted = cx.breaks(Rule::IgnoreClusterId);
        cx.effects.note(Reason::OtherCluster { from, is_accepted });
        is_accepted
    }

    fn enter(&mut self, cluster: ClusterId, cx: &mut Context<M>) {
        self.cluster = cluster;
        cx.effects.cluster = cluster;
    }
}
