//! One step of one node: its state before and after, its input and its effects.

use std::ops::Deref;

use lamplight_check::evidence::quote;
use lamplight_check::node_step::NodeStep;
use lamplight_check::require;
use lamplight_protocol::key_value::Store;
use lamplight_protocol::{EffectBody, Input, NodeId};

use super::Verdict;
use super::history::History;
use super::log_copy::LogCopy;
use super::quorum::{members, voters};
use crate::protocol::{
    ClusterId, Configuration, Index, Membership, Message, Operation, ReadPolicy, Role, Server, Term,
};

/// The last entry of a log. The greater one is more up-to-date (Raft §5.4.1).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub(super) struct LogEnd {
    pub(super) term: Term,
    pub(super) index: Index,
}

#[derive(Clone, Copy)]
pub(super) struct State {
    pub(super) cluster: ClusterId,
    pub(super) term: Term,
    pub(super) vote: Option<NodeId>,
    pub(super) role: Role,
    pub(super) leader: Option<NodeId>,
    pub(super) is_out: bool,
    pub(super) is_returning: bool,
    pub(super) hard_state_is_durable: bool,
    pub(super) end: LogEnd,
    pub(super) base: Index,
    pub(super) snapshot: Index,
    pub(super) commit: Index,
    // The remaining fields are computed from the entries, not read from the node.
    pub(super) configuration: Configuration,
    pub(super) configuration_index: Index,
    pub(super) committed: Configuration,
    /// A voter that is being removed campaigns until it knows that the removal is committed (thesis §4.2.2).
    pub(super) may_campaign: bool,
}

impl State {
    pub(super) fn of(node: &Server, pending: &[(Index, Configuration)], history: &History) -> State {
        let committed = history.configuration(node.commit_index());
        let mut newest_first = pending.iter().rev().copied();
        let (configuration_index, configuration) = newest_first.next().unwrap_or(committed);
        let (_, previous) = newest_first.next().unwrap_or(committed);
        State {
            cluster: node.cluster(),
            term: node.term(),
            vote: node.voted_for(),
            role: node.role(),
            leader: node.leader(),
            is_out: node.is_out(),
            is_returning: matches!(node.membership(), Membership::Out(out) if out.returning.is_some()),
            hard_state_is_durable: node.hard_state_is_durable(),
            end: LogEnd { term: node.log().last_term(), index: node.log().last_index() },
            base: node.log().base_index(),
            snapshot: node.snapshot().last_included_index,
            commit: node.commit_index(),
            configuration,
            configuration_index,
            committed: committed.1,
            may_campaign: voters(&configuration).union(voters(&previous)).contains(node.id()),
        }
    }

    pub(super) fn leads(&self) -> bool {
        self.role == Role::Leader
    }

    /// Whether it starts an election when it hears from no leader.
    pub(super) fn awaits_leader(&self) -> bool {
        self.may_campaign && !self.is_out && !self.leads()
    }

    /// A quarantined node writes nothing until it is readmitted.
    pub(super) fn persists(&self) -> bool {
        !self.is_out || self.is_returning
    }
}

pub(super) struct Turn<'a> {
    pub(super) step: &'a NodeStep<'a, Server>,
    /// How long ago, before this step, it started or heard from a leader.
    pub(super) silent_us: u64,
    pub(super) is_stalled: bool,
    /// Whether a file that replaces its log was still waiting for a sync when it handled the input.
    pub(super) is_rewriting: bool,
    pub(super) before: State,
    pub(super) after: State,
    pub(super) old_log: &'a LogCopy,
    pub(super) history: &'a History,
}

impl<'a> Deref for Turn<'a> {
    type Target = NodeStep<'a, Server>;

    fn deref(&self) -> &Self::Target {
        self.step
    }
}

impl<'a> Turn<'a> {
    /// The message that it must handle. A quarantined node handles only what a leader replicates.
    pub(super) fn message(&self) -> Option<(NodeId, &'a Message<Store>)> {
        let Input::Message { from, message } = self.input? else { return None };
        let message = message.within(self.after.cluster)?;
        let replicates = matches!(message, Message::AppendEntries(_) | Message::InstallSnapshot(_));
        (replicates || !self.before.is_out).then_some((*from, message))
    }

    /// The messages that it sends, without the name of its cluster.
    pub(super) fn sends(&self) -> impl Iterator<Item = (NodeId, &'a Message<Store>)> + use<'a> {
        self.step.sends().map(|(to, message)| (to, message.content()))
    }

    pub(super) fn operation(&self) -> Option<&'a Operation> {
        let Input::Operation(operation) = self.input? else { return None };
        Some(operation)
    }

    pub(super) fn rewrites(&self) -> bool {
        self.effects.iter().any(|effect| matches!(effect.body, EffectBody::Rewrite { .. }))
    }

    pub(super) fn is_elected(&self) -> bool {
        self.after.leads() && (!self.before.leads() || self.after.term != self.before.term)
    }

    /// The sender of an AppendEntries or InstallSnapshot whose term is not stale (Raft §5.1).
    pub(super) fn leader_heard(&self) -> Option<NodeId> {
        let (from, message @ (Message::AppendEntries(_) | Message::InstallSnapshot(_))) = self.message()?
        else {
            return None;
        };
        (message.term() >= self.before.term).then_some(from)
    }

    /// Whether a leader may still count on this node's promise not to vote (thesis §6.4.1).
    pub(super) fn is_bound_by_lease(&self) -> bool {
        self.options.reads == ReadPolicy::Lease && self.silent_us < self.options.election_timeout_us_min
    }

    /// The response to a PreVote or RequestVote (Raft §5.2, §5.4.1), or `None` if the request must be ignored to protect a
    /// live leader (thesis §4.2.3).
    pub(super) fn vote_due(&self) -> Option<bool> {
        let (from, message) = self.message()?;
        let (term, end, is_transfer, is_binding) = match *message {
            Message::PreVote { term, last_log_index, last_log_term } => {
                (term, LogEnd { term: last_log_term, index: last_log_index }, false, false)
            }
            Message::RequestVote { term, last_log_index, last_log_term, leadership_transfer } => {
                (term, LogEnd { term: last_log_term, index: last_log_index }, leadership_transfer, true)
            }
            _ => return None,
        };
        let own = &self.before;
        let has_live_leader =
            own.leads() || (own.leader.is_some() && self.silent_us < self.options.election_timeout_us_min);
        let is_outsider = !voters(&own.configuration).contains(from) && end <= own.end;
        let disrupts = term > own.term && has_live_leader && (self.options.check_quorum || is_outsider);
        let breaks_lease = is_binding && term >= own.term && self.is_bound_by_lease();
        let is_free = own.vote.map_or(own.leader.is_none(), |candidate| candidate == from);
        let grants = (term > own.term || (term == own.term && is_free)) && end >= own.end;
        (is_transfer || !(disrupts || breaks_lease)).then_some(grants)
    }

    /// The leader that it names to clients.
    pub(super) fn leader_hint(&self) -> Option<NodeId> {
        let is_recent =
            self.leader_heard().is_some() || self.silent_us < self.options.election_timeout_us_max;
        self.after.leader.filter(|leader| *leader != self.id && (is_recent || self.after.may_campaign))
    }

    /// The leader that it asks for a read index, if it serves follower reads.
    pub(super) fn read_source(&self) -> Option<NodeId> {
        let is_member = !self.after.is_out && members(&self.after.configuration).contains(self.id);
        self.leader_hint().filter(|_| self.options.follower_reads && is_member)
    }

    /// A server uses the latest configuration in its log, committed or not (Raft §6).
    pub(super) fn check_configuration(&self) -> Verdict {
        let (id, used) = (self.id, *self.node.configuration());
        require!(
            used == self.after.configuration,
            "{id} uses {}, but its log prescribes {}",
            "{id} 使用的配置是 {}，但按它的日志应为 {}",
            quote(&used),
            quote(&self.after.configuration)
        );
        require!(
            *self.node.committed_configuration().1 == self.after.committed,
            "{id}'s committed configuration is not the latest one up to its commit index {}",
            "{id} 的已提交配置不是截至 commitIndex {} 的最新配置",
            self.after.commit
        );
        Ok(())
    }
}
