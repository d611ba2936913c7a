//! A lease runs from the start of a round that a quorum has acknowledged, and ends with TimeoutNow (thesis §6.4.1).

use std::collections::VecDeque;

use lamplight_check::require;

use super::super::Verdict;
use super::super::turn::Turn;
use super::peers::Peers;
use crate::protocol::{Message, ReadPolicy};

const MILLION: u128 = 1_000_000;
/// A leader need not remember when an older round than this began.
const RECENT_ROUNDS: u64 = 60;

struct Round {
    number: u64,
    expires_us: u64,
}

/// All times are on the leader's clock.
#[derive(Default)]
pub(super) struct Lease {
    /// The rounds that could still give a lease.
    rounds: VecDeque<Round>,
    is_revoked: bool,
    /// Until when it may serve reads locally.
    pub(super) allowed_until_us: u64,
    /// Until when it must.
    pub(super) required_until_us: u64,
}

impl Lease {
    pub(super) fn check(&mut self, turn: &Turn, peers: &Peers, is_append_response: bool) -> Verdict {
        if turn.sends().any(|(_, message)| matches!(message, Message::TimeoutNow { .. })) {
            *self = Lease { is_revoked: true, ..Lease::default() };
        }
        if turn.options.reads == ReadPolicy::Lease && !self.is_revoked {
            self.renew(turn, peers, is_append_response);
        }
        let (id, expires_us) = (turn.id, turn.node.lease_expires_us().unwrap_or(0));
        require!(
            expires_us <= self.allowed_until_us.max(turn.clock_us()),
            "{id} holds a lease for another {} µs, but the acknowledged heartbeats justify only {} µs",
            "{id} 的租约还剩 {} µs，但已获确认的心跳只能支持 {} µs",
            expires_us - turn.clock_us(),
            self.allowed_until_us.saturating_sub(turn.clock_us())
        );
        Ok(())
    }

    fn renew(&mut self, turn: &Turn, peers: &Peers, is_append_response: bool) {
        let drift = u128::from(turn.options.clock_drift_ppm_max);
        let length_us =
            u128::from(turn.options.election_timeout_us_min) * (MILLION - drift) / (MILLION + drift);
        let expires_us = turn.clock_us() + length_us as u64;
        if peers.round > peers.previous_round {
            self.rounds.push_back(Round { number: peers.previous_round + 1, expires_us });
        }
        while self.rounds.front().is_some_and(|round| round.expires_us <= turn.clock_us()) {
            self.rounds.pop_front();
        }
        let latest = |confirmed| self.rounds.iter().rfind(|round| round.number <= confirmed);
        let before = peers.confirmed_round(turn, &turn.before.configuration);
        let either = match turn.after.configuration == turn.before.configuration {
            true => before,
            false => before.max(peers.confirmed_round(turn, &turn.after.configuration)),
        };
        let allowed_us =
            if either == u64::MAX { expires_us } else { latest(either).map_or(0, |round| round.expires_us) };
        self.allowed_until_us = self.allowed_until_us.max(allowed_us);
        // The leader renews before it begins this step's rounds.
        let required = latest(before.min(peers.previous_round));
        if let Some(round) =
            required.filter(|round| is_append_response && round.number + RECENT_ROUNDS > peers.round)
        {
            self.required_until_us = self.required_until_us.max(round.expires_us);
        }
    }
}
