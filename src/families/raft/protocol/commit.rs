//! Committing and applying (Raft §5.3, §5.4.2, Figure 2 "Rules for Servers").

use lamplight_protocol::{NodeSet, deliberate_bug};

use super::log::{Index, Term};
use super::state::RoleState;
use super::{Answer, Context, Group, Payload, Reason, Rule, StateMachine};

/// An entry that the leader could commit.
#[derive(Clone, Copy)]
struct Stored {
    index: Index,
    term: Term,
    holders: NodeSet,
    /// It is, unless a rule is broken.
    is_on_majority: bool,
}

impl<M: StateMachine> Group<M> {
    /// A leader commits the last entry that a majority has, and all before it, if that entry is of its own term (Raft
    /// Figure 2). An entry of an earlier term may still be overwritten, even on a majority (§5.4.2, Figure 8).
    pub(super) fn advance_commit(&mut self, cx: &mut Context<M>) {
        let Some(stored) = self.last_uncommitted_on_majority(cx) else { return };
        let is_of_own_term = stored.term == self.term;
        deliberate_bug!(!is_of_own_term && cx.breaks(Rule::CommitEarlierTerm) => let is_of_own_term = true);
        if is_of_own_term {
            cx.effects.note(self.commit_reason(stored));
            self.commit_to(stored.index, cx);
        } else {
            self.explain_waiting(stored, cx);
        }
    }

    #[track_caller]
    fn explain_waiting(&self, Stored { index, term, is_on_majority, .. }: Stored, cx: &mut Context<M>) {
        if is_on_majority {
            cx.effects.note(Reason::NotCommittedByCounting { index, term, own_term: self.term });
        }
    }

    /// Figure 2's N: the highest index above commitIndex with a majority of `matchIndex[i] ≥ N`. Only durable copies count.
    #[inline]
    fn last_uncommitted_on_majority(&self, cx: &mut Context<M>) -> Option<Stored> {
        let RoleState::Leader(leadership) = &self.role else { return None };
        let last_index = self.log.last_index();
        let own_index = self.disk.durable_index();
        deliberate_bug!(own_index < last_index && cx.breaks(Rule::LeaderCountsUnsynced)
            => let own_index = last_index);
        // Most responses come before or after the one that completes a majority.
        if self.commit >= last_index {
            return None;
        }
        let quorums = self.quorums(cx);
        let own = (self.id, own_index);
        if !leadership.may_have_copied_beyond(self.commit, quorums.voters.len(), own) {
            return None;
        }
        let copies = leadership.copies(&quorums, own, false);
        deliberate_bug!(copies.kept_out_has_more && cx.breaks(Rule::CountKeptOut)
            => let copies = leadership.copies(&quorums, own, true));
        let index = copies.majority;
        deliberate_bug!(copies.one_less > index.max(self.commit) && cx.breaks(Rule::CommitWithoutMajority)
            => let index = copies.one_less);
        let term = self.log.term(index).filter(|_| index > self.commit)?;
        let holders = leadership.holders(index, own, false);
        Some(Stored { index, term, holders, is_on_majority: index == copies.majority })
    }

    /// Explains a commit by the nodes that really hold the entry, which are too few if a rule is broken.
    fn commit_reason(&self, Stored { index, term, holders, .. }: Stored) -> Reason {
        let (stored, own_term) = (self.configuration().tally(holders), self.term);
        match self.configuration().old_tally(holders) {
            Some(old) => Reason::JointCommitted { index, old, new: stored },
            None if stored.is_majority() => Reason::Committed { index, term, own_term, nodes: stored.voters },
            None => Reason::CommittedWithoutMajority { index, term, stored },
        }
    }

    /// Takes an index for committed and applies up to it. A leader answers the clients that wait.
    pub(super) fn commit_to(&mut self, index: Index, cx: &mut Context<M>) {
        self.commit = self.commit.max(index.min(self.log.last_index()));
        while self.applied < self.commit {
            let index = self.applied + 1;
            let Some(entry) = self.log.get(index) else { break };
            match &entry.payload {
                Payload::NoOp => {}
                Payload::Command { command, .. } | Payload::OwnCommand(command) => {
                    let origin = entry.payload.origin();
                    let store = &mut self.machine.store;
                    let output = match origin {
                        Some((client, request))
                            if store.is_repeat(client, request) && cx.breaks(Rule::IgnoreSessions) =>
                        {
                            store.apply_repeat(index, (client, request), command)
                        }
                        _ => store.apply(index, origin, command),
                    };
                    cx.effects.host.applied(index, origin, command, &output);
                    if let (RoleState::Leader(leadership), Some((client, request))) = (&mut self.role, origin)
                        && leadership.proposals.applied(client, request, index)
                    {
                        let why = Reason::AppliedAndAnswered { index, term: entry.term };
                        cx.effects.reply(client, request, Answer::Done(output), why);
                    }
                }
                &Payload::Readmit { node, incarnation } => {
                    self.machine.readmit(node, incarnation);
                    if let RoleState::Leader(leadership) = &mut self.role {
                        leadership.readmissions.retain(|known| *known != (node, incarnation));
                    }
                }
                Payload::Configuration(configuration) => {
                    self.commit_configuration((index, **configuration), cx)
                }
            }
            self.applied = index;
        }
        self.return_if_readmitted(cx);
        self.snapshot_if_due(cx);
        self.begin_reads(cx);
    }
}
