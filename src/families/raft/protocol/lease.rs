//! Lease reads (thesis §6.4.1).
//!
//! A server that hears from a leader neither votes nor starts an election for the minimum election timeout. So once a
//! quorum has acknowledged a round of heartbeats, no other leader can be elected until that long after the round began.
//! The leader and the followers measure this time on different clocks, which makes the lease depend on a bound on drift.

use std::collections::VecDeque;

use lamplight_protocol::NodeId;

use super::state::RoleState;
use super::{Context, Group, ReadPolicy, Reason, Rule, StateMachine};

/// How many rounds are remembered. Forgetting an old one can only shorten the lease.
const ROUNDS_MAX: usize = 64;

/// A leader's lease.
#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct Lease {
    /// The rounds that no quorum has acknowledged yet, each with the time when it began.
    rounds: VecDeque<(u64, u64)>,
    /// When it expires, on the leader's clock; 0 before the first acknowledged round.
    pub(super) expires_us: u64,
    /// Set for the rest of the term once TimeoutNow is sent. That message can arrive at any later time, and the election
    /// that it starts ignores the lease.
    is_revoked: bool,
}

impl Lease {
    pub(super) fn begin_round(&mut self, round: u64, now_us: u64) {
        if self.is_revoked {
            return;
        }
        if self.rounds.len() >= ROUNDS_MAX {
            self.rounds.pop_front();
        }
        self.rounds.push_back((round, now_us));
    }

    pub(super) fn revoke(&mut self) {
        *self = Lease { is_revoked: true, ..Lease::default() };
    }
}

impl<M: StateMachine> Group<M> {
    /// Extends the lease by the rounds that a quorum has acknowledged.
    #[inline]
    pub(super) fn renew_lease(&mut self, cx: &mut Context<M>) {
        if cx.options.reads == ReadPolicy::Lease {
            self.count_acknowledged_rounds(cx);
        }
    }

    fn count_acknowledged_rounds(&mut self, cx: &mut Context<M>) {
        let quorums = self.quorums(cx);
        let RoleState::Leader(leadership) = &mut self.role else { return };
        while let Some((round, began_us)) = leadership.lease.rounds.front().copied()
            && quorums.is_quorum(leadership.acknowledgements(self.id, round, false))
        {
            leadership.lease.rounds.pop_front();
            leadership.lease.expires_us = began_us.saturating_add(cx.options.lease_us());
        }
    }

    /// The time left on the lease, if this leader may serve a read without a round of heartbeats.
    pub(super) fn lease_remaining_us(&self, cx: &mut Context<M>) -> Option<u64> {
        let expires_us = self.lease_expires_us().filter(|_| self.is_ready())?;
        let remaining_us = expires_us.saturating_sub(cx.surroundings.now_us);
        (remaining_us > 0 || cx.breaks(Rule::ReadAfterLeaseExpiry)).then_some(remaining_us)
    }

    /// When the leader's latest lease expires or expired, on its own clock.
    pub fn lease_expires_us(&self) -> Option<u64> {
        let RoleState::Leader(leadership) = &self.role else { return None };
        Some(leadership.lease.expires_us).filter(|expires_us| *expires_us > 0)
    }

    /// Whether this server must ignore a vote request to honor a lease. That holds even if it has since moved to another
    /// term, and after a restart, when it cannot know whether it acknowledged a round just before.
    pub(super) fn honors_lease(&self, candidate: NodeId, cx: &mut Context<M>) -> bool {
        if cx.options.reads != ReadPolicy::Lease {
            return false;
        }
        let silent_us = cx.surroundings.now_us.saturating_sub(self.leader_heard_at_us);
        let remaining_us = cx.options.election_timeout_us_min.saturating_sub(silent_us);
        if remaining_us > 0 {
            cx.effects.note(Reason::IgnoredDuringLease { candidate, remaining_us });
        }
        remaining_us > 0
    }
}
