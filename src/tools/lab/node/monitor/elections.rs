//! When Raft's nodes start elections: a follower must time out without a leader, and no node may with one.
//!
//! The task does not prescribe the fields of a message, so its term is bounded by what its sender has shown.

use lamplight_protocol::NodeId;

use super::ledger::{Ledger, Operation};
use super::property::{Checked, Property};
use crate::guest::view::View;
use crate::text::Bilingual;

/// Well above the task's longest election timeout, which is 300 ms.
const SILENCE_US_MAX: u64 = 1_000_000;
/// Without faults, a new term reaches every node within this time.
const SPREAD_US: u64 = 100_000;

/// A period in which a follower has had no reason to reset its election timer.
#[derive(Clone, Copy, PartialEq, Debug)]
struct Silence {
    term: u64,
    since_us: u64,
    /// The last node of an older term from which it has received a message.
    stale_sender: Option<NodeId>,
}

#[derive(Clone, PartialEq, Debug, Default)]
struct Member {
    /// Across restarts, because its messages can outlive an unsynced term.
    highest_term: u64,
    /// `None` unless it is a running follower.
    silence: Option<Silence>,
}

/// The start of a term.
#[derive(Clone, Copy, PartialEq, Debug)]
struct Election {
    node: NodeId,
    term: u64,
    at_us: u64,
    /// The leader of the term before, and when `node` had last received a message from it.
    previous: Option<(NodeId, Option<u64>)>,
    winner: Option<NodeId>,
}

#[derive(Clone, PartialEq, Debug)]
pub(super) struct Elections {
    members: Vec<Member>,
    latest: Option<Election>,
}

impl Elections {
    pub(super) fn new(nodes: u16) -> Elections {
        Elections { members: vec![Member::default(); nodes.into()], latest: None }
    }

    pub(super) fn receive(&mut self, node: NodeId, from: NodeId, now_us: u64) {
        let Some(sender_term) = self.members.get(from.index()).map(|it| it.highest_term) else { return };
        match self.members.get_mut(node.index()).and_then(|it| it.silence.as_mut()) {
            Some(silence) if sender_term < silence.term => silence.stale_sender = Some(from),
            Some(silence) => *silence = Silence { since_us: now_us, stale_sender: None, ..*silence },
            None => {}
        }
    }

    /// A node that is down has no view.
    pub(super) fn observe(&mut self, ledger: &Ledger, node: NodeId, view: Option<&View>) {
        let Some(member) = self.members.get_mut(node.index()) else { return };
        let silence = member.silence.take();
        let Some((role, term)) = view.and_then(|it| it.role().zip(it.number("term"))) else { return };
        member.highest_term = member.highest_term.max(term);
        if role == "follower" {
            let new = Silence { term, since_us: ledger.now_us, stale_sender: None };
            member.silence = silence.filter(|it| it.term >= term).or(Some(new));
        }
        if term > self.latest.map_or(0, |it| it.term) {
            let leader = self.latest.and_then(|it| it.winner);
            let previous = leader.map(|leader| (leader, ledger.heard_us(node, leader)));
            self.latest = Some(Election { node, term, at_us: ledger.now_us, previous, winner: None });
        }
        if let Some(election) = self.latest.as_mut().filter(|it| role == "leader" && it.term == term) {
            election.winner = Some(node);
        }
    }

    /// Checks a `status` that reported this term.
    pub(super) fn check_status(&self, ledger: &Ledger, operation: &Operation, term: u64) -> Checked {
        self.check_stability(ledger, operation, term)?;
        self.check_timeout(ledger, operation.node)
    }

    fn check_timeout(&self, ledger: &Ledger, node: NodeId) -> Checked {
        let silence = self.members.get(node.index()).and_then(|it| it.silence);
        let Some((silence, prompt_us)) = silence.zip(ledger.prompt_since_us) else { return Ok(()) };
        if ledger.now_us < silence.since_us.max(prompt_us) + SILENCE_US_MAX {
            return Ok(());
        }
        let (term, ms) = (silence.term, (ledger.now_us - silence.since_us) / 1_000);
        Property::ElectionTimeout.fails(match silence.stale_sender {
            Some(sender) => both!(
                "{node} has not started an election after {ms} ms without a message of term {term}. The messages from {sender} are of an older term, and must not reset its election timer.",
                "{node} 已有 {ms} ms 没有收到任期 {term} 的消息，却没有发起选举。{sender} 的消息属于更早的任期，不应重置它的选举定时器。"
            ),
            None => both!(
                "{node} has not started an election after {ms} ms without a message of term {term}. Every follower needs a running election timer, including a former leader.",
                "{node} 已有 {ms} ms 没有收到任期 {term} 的消息，却没有发起选举。每个跟随者的选举定时器都必须在运行，卸任的领导者也不例外。"
            ),
        })
    }

    fn check_stability(&self, ledger: &Ledger, operation: &Operation, term: u64) -> Checked {
        if !ledger.has_majority() || !ledger.is_settled(operation) {
            return Ok(());
        }
        let differing = ledger.responses().find(|(it, status)| ledger.is_settled(it) && status.term != term);
        let Some((earlier, status)) = differing else { return Ok(()) };
        let (node, first, first_term) = (operation.node, earlier.node, status.term);
        let mut facts = both!(
            "after 2 s without a new fault, {first} reported term {first_term}, and then {node} reported term {term}.",
            "已有 2 s 没有新的故障，{first} 报告的任期是 {first_term}，随后 {node} 报告的却是 {term}。"
        );
        if let Some(election) = self.latest {
            let behind = if first_term < term { earlier } else { operation };
            let cause = election.explain(behind);
            facts = Bilingual { en: format!("{} {}", facts.en, cause.en), zh: facts.zh + &cause.zh };
        }
        Property::StableLeader.fails(facts)
    }
}

impl Election {
    /// Why a `status` reported an older term: its node ignored this election, or the election was needless.
    fn explain(self, behind: &Operation) -> Bilingual {
        let (node, term, at_ms) = (self.node, self.term, self.at_us / 1_000);
        match self.previous {
            _ if self.at_us + SPREAD_US < behind.sent_us => both!(
                "{} had not adopted term {term}, which {node} started at {at_ms} ms.",
                "{} 没有采用 {node} 在 {at_ms} ms 时开始的任期 {term}。",
                behind.node
            ),
            Some((leader, _)) if leader == node => both!(
                "{node} started the election for term {term} at {at_ms} ms, although it had won the previous term itself.",
                "{node} 在 {at_ms} ms 时发起了任期 {term} 的选举，而它自己就是上一任期的领导者。"
            ),
            Some((leader, Some(heard_us))) => both!(
                "{node} started the election for term {term} at {at_ms} ms, {} ms after it last heard from the leader, {leader}.",
                "{node} 在 {at_ms} ms 时发起了任期 {term} 的选举，距它上次收到领导者 {leader} 的消息 {} ms。",
                self.at_us.saturating_sub(heard_us) / 1_000
            ),
            Some((leader, None)) => both!(
                "{node} started the election for term {term} at {at_ms} ms, and had never heard from the leader, {leader}.",
                "{node} 在 {at_ms} ms 时发起了任期 {term} 的选举，此前从未收到领导者 {leader} 的消息。"
            ),
            None => both!(
                "{node} started the election for term {term} at {at_ms} ms, when no node had won the previous term.",
                "{node} 在 {at_ms} ms 时发起了任期 {term} 的选举，当时上一任期没有选出领导者。"
            ),
        }
    }
}
