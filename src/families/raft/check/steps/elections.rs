//! Terms, votes, roles and the election timer (Raft §5.1, §5.2 and Figure 4; thesis §3.10 and §9.6).

use std::fmt;

use lamplight_check::evidence::quote;
use lamplight_check::{evidence, evidence_word, require};
use lamplight_protocol::{NodeId, NodeSet};

use super::quorum::{is_quorum, members, voters};
use super::syncs::{STALL_TIMEOUTS, Syncs};
use super::turn::{State, Turn};
use super::{Verdict, is_sync};
use crate::protocol::{Message, Role, Term, Timer};

/// A candidate waits longer after so many consecutive elections.
const PROMPT_ELECTIONS: u64 = 2;
/// So many equal timeouts in a row from a range of at least [`RANDOM_RANGE_US_MIN`] are not random.
const EQUAL_TIMEOUTS_MAX: u32 = 16;
const RANDOM_RANGE_US_MIN: u64 = 100;

#[derive(Clone, Copy, PartialEq)]
struct Standing {
    role: Role,
    term: Term,
    vote: Option<NodeId>,
    leader: Option<NodeId>,
}

impl Standing {
    fn of(state: &State) -> Standing {
        Standing { role: state.role, term: state.term, vote: state.vote, leader: state.leader }
    }
}

impl fmt::Display for Standing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let role = match self.role {
            Role::Follower => evidence_word!("a follower", "跟随者"),
            Role::PreCandidate => evidence_word!("a pre-candidate", "预候选人"),
            Role::Candidate => evidence_word!("a candidate", "候选人"),
            Role::Leader => evidence_word!("the leader", "领导者"),
        };

        f.write_str(&evidence!(
            "{role} in term {} (vote: {}, leader: {})",
            "任期 {} 的{role}（选票：{}，领导者：{}）",
            self.term,
            quote(&self.vote),
            quote(&self.leader)
        ))
    }
}

/// The responses in the current election or pre-vote.
#[derive(Default)]
struct Poll {
    granted: NodeSet,
    refused: NodeSet,
}

#[derive(Default)]
pub(super) struct Elections {
    poll: Poll,
    is_transfer: bool,
    /// Elections since it last knew a leader.
    consecutive: u64,
    /// When its current election began.
    began_us: u64,
    last_timeout_us: u64,
    equal_timeouts: u32,
}

/// The term that the input obliges the node to adopt.
fn higher_term(turn: &Turn) -> Option<Term> {
    let (from, message) = turn.message()?;
    let is_binding = match message {
        Message::AppendEntries(_) | Message::InstallSnapshot(_) | Message::RequestVoteResponse { .. } => true,
        Message::PreVoteResponse { vote_granted, .. } => !vote_granted,
        Message::RequestVote { .. } => turn.vote_due().is_some(),
        Message::AppendEntriesResponse { .. } | Message::InstallSnapshotResponse { .. } => {
            !turn.before.leads() || members(&turn.before.configuration).contains(from)
        }
        _ => false,
    };
    Some(message.term()).filter(|term| is_binding && *term > turn.before.term)
}

fn granted_candidate(turn: &Turn) -> Option<NodeId> {
    let (from, Message::RequestVote { .. }) = turn.message()? else { return None };
    turn.vote_due()?.then_some(from)
}

/// A timeout is postponed while a vote waits for the disk, and while a lease binds the node.
fn times_out(turn: &Turn) -> bool {
    let own = &turn.before;
    turn.fired(Timer::Election)
        && own.awaits_leader()
        && (own.vote.is_none() || own.hard_state_is_durable)
        && !turn.is_bound_by_lease()
}

impl Elections {
    pub(super) fn check(&mut self, turn: &Turn, syncs: &Syncs) -> Verdict {
        let id = turn.id;
        let has_asked = turn.sends().any(|(_, message)| matches!(message, Message::RequestVote { .. }));
        // A candidate asks, and counts its own vote, once that vote is durable.
        let asks = turn.before.role == Role::Candidate
            && is_sync(turn.input)
            && (has_asked || turn.after.leads() || syncs.is_idle())
            && self.poll.granted.insert(id);
        let (expected, actual) = (self.expected(turn), Standing::of(&turn.after));
        let timed = self.check_timer(turn, asks);
        if actual.leader.is_some() {
            self.consecutive = 0;
        }
        require!(
            actual == expected,
            "{id} is {actual}, but this step should leave it {expected}",
            "{id} 是{actual}，但这一步之后它应是{expected}"
        );
        self.check_requests(turn, asks)?;
        timed
    }

    fn expected(&mut self, turn: &Turn) -> Standing {
        let (id, own) = (turn.id, &turn.before);
        let mut next = match higher_term(turn) {
            Some(term) => Standing { role: Role::Follower, term, vote: None, leader: None },
            None => Standing::of(own),
        };
        if let Some(leader) = turn.leader_heard() {
            (next.role, next.leader) = (Role::Follower, Some(leader));
        } else if own.leads() && turn.after.role == Role::Follower {
            // The leader's checker decides whether it had a reason to step down.
            (next.role, next.leader) = (Role::Follower, None);
        }
        if turn.after.is_returning && !own.is_returning {
            next.vote = next.leader;
        }
        next.vote = granted_candidate(turn).or(next.vote);
        match (turn.message(), next.role) {
            (Some((from, Message::PreVoteResponse { term, vote_granted })), Role::PreCandidate)
                if !vote_granted || *term == own.term + 1 =>
            {
                self.poll.add(from, *vote_granted);
            }
            (Some((from, Message::RequestVoteResponse { term, vote_granted })), Role::Candidate)
                if *term == own.term =>
            {
                self.poll.add(from, *vote_granted);
            }
            (Some((_, Message::TimeoutNow { term })), _) if *term >= own.term && own.awaits_leader() => {
                return self.campaign(turn, *term, true);
            }
            _ if times_out(turn) && !turn.options.pre_vote => return self.campaign(turn, own.term, false),
            _ if times_out(turn) => {
                self.poll = Poll { granted: NodeSet::of(id), refused: NodeSet::EMPTY };
                (next.role, next.leader) = (Role::PreCandidate, None);
            }
            _ => {}
        }
        let Poll { granted, refused } = self.poll;
        let has_won = is_quorum(&own.configuration, granted);
        let can_win =
            is_quorum(&own.configuration, voters(&own.configuration).without(refused).union(granted));
        match next.role {
            Role::PreCandidate if has_won => self.campaign(turn, own.term, false),
            Role::Candidate if has_won => Standing { role: Role::Leader, leader: Some(id), ..next },
            Role::PreCandidate | Role::Candidate if !can_win => Standing { role: Role::Follower, ..next },
            _ => next,
        }
    }

    fn campaign(&mut self, turn: &Turn, old_term: Term, is_transfer: bool) -> Standing {
        (self.poll, self.is_transfer) = (Poll::default(), is_transfer);
        (self.consecutive, self.began_us) = (self.consecutive + 1, turn.clock_us());
        Standing { role: Role::Candidate, term: old_term + 1, vote: Some(turn.id), leader: None }
    }

    /// Requests go to every other voter, and describe the candidate's log.
    fn check_requests(&self, turn: &Turn, asks: bool) -> Verdict {
        let (id, own) = (turn.id, &turn.before);
        let (last_log_index, last_log_term) = (own.end.index, own.end.term);
        let due = if asks {
            let leadership_transfer = self.is_transfer;
            Some(Message::RequestVote { term: own.term, last_log_index, last_log_term, leadership_transfer })
        } else {
            let request = Message::PreVote { term: own.term + 1, last_log_index, last_log_term };
            (times_out(turn) && turn.options.pre_vote).then_some(request)
        };
        let mut asked = NodeSet::EMPTY;
        for (to, message) in turn.sends() {
            if matches!(message, Message::PreVote { .. } | Message::RequestVote { .. }) {
                require!(
                    Some(message) == due.as_ref(),
                    "{id} sent {to} {}, which does not follow from its term {} and its log",
                    "{id} 向 {to} 发送了 {}，这与它的任期 {} 和日志不符",
                    quote(message),
                    own.term
                );
                asked.insert(to);
            }
        }
        let others = voters(&own.configuration).without(NodeSet::of(id));
        require!(
            due.is_none() || asked == others,
            "{id} asked {} for votes, but the other voters are {}",
            "{id} 向 {} 请求选票，但其他投票成员是 {}",
            quote(&asked),
            quote(&others)
        );
        Ok(())
    }

    /// Only a current leader, a granted vote and the node's own election postpone its timeout (Raft Figure 2).
    fn check_timer(&mut self, turn: &Turn, asks: bool) -> Verdict {
        let (id, before, after) = (turn.id, &turn.before, &turn.after);
        let campaigns = after.role == Role::Candidate && after.term > before.term;
        let (min_us, max_us) = (turn.options.election_timeout_us_min, turn.options.election_timeout_us_max);
        // A candidate whose own disk was slow allows the voters as much time for theirs.
        let elapsed_us = turn.clock_us().saturating_sub(self.began_us);
        let waited_for_disk = asks && elapsed_us >= min_us / 4;
        let awaits_votes = campaigns || waited_for_disk;
        let is_due = turn.leader_heard().or(granted_candidate(turn)).is_some() || awaits_votes;
        let Some(timeout_us) = turn.timer_set(Timer::Election) else {
            require!(
                !is_due || !after.awaits_leader(),
                "{id} did not reset its election timer",
                "{id} 没有重置选举定时器"
            );
            return Ok(());
        };
        let starts = turn.input.is_none() || turn.fired(Timer::Election) || !before.awaits_leader();
        require!(
            is_due || starts,
            "{id} reset its election timer without hearing from a current leader or granting a vote",
            "{id} 既未收到现任领导者的消息，也未投出选票，却重置了选举定时器"
        );
        let backoff_us = self.consecutive.saturating_sub(PROMPT_ELECTIONS).saturating_mul(max_us);
        let extra_us = if awaits_votes { backoff_us.max(elapsed_us).min(STALL_TIMEOUTS * max_us) } else { 0 };
        let (least_us, most_us) = (min_us + extra_us, max_us + extra_us);
        require!(
            (least_us..=most_us).contains(&timeout_us),
            "{id} drew an election timeout of {timeout_us} µs, which is not between {least_us} and {most_us} µs",
            "{id} 选取的选举超时为 {timeout_us} µs，不在 {least_us} 至 {most_us} µs 之间"
        );
        self.equal_timeouts = if timeout_us == self.last_timeout_us { self.equal_timeouts + 1 } else { 1 };
        self.last_timeout_us = timeout_us;
        require!(
            self.equal_timeouts < EQUAL_TIMEOUTS_MAX || max_us - min_us < RANDOM_RANGE_US_MIN,
            "{id} drew an election timeout of {timeout_us} µs {EQUAL_TIMEOUTS_MAX} times in a row",
            "{id} 连续 {EQUAL_TIMEOUTS_MAX} 次选取了 {timeout_us} µs 的选举超时"
        );
        Ok(())
    }
}

impl Poll {
    fn add(&mut self, from: NodeId, is_granted: bool) {
        let set = if is_granted { &mut self.granted } else { &mut self.refused };
        set.insert(from);
    }
}
