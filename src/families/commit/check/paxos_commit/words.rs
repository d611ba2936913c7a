//! How findings name the votes, messages and timers of Paxos Commit.

use lamplight_check::evidence;
use lamplight_protocol::Participant;

use crate::check::words::detailed;
pub(super) use crate::check::words::{list, outcome};
use crate::protocol::paxos_commit::{Accepted, Message, PaxosCommit, Timer, Vote};

/// Both languages use the paper's names.
pub(super) fn vote(vote: &Vote) -> &'static str {
    if vote.is_prepared() { "Prepared" } else { "Aborted" }
}

pub(super) fn accepted(accepted: &Accepted) -> String {
    let (site, ballot, vote) = (accepted.site, accepted.ballot, vote(&accepted.vote));
    evidence!("{vote} for {site} in ballot {ballot}", "提案 {ballot} 中 {site} 的投票 {vote}")
}

pub(super) fn message(message: &Message) -> String {
    let mut details = Vec::from_iter(message.txn().map(|txn| txn.id.to_string()));
    match message {
        Message::BeginCommit { vote, .. } => details.push(accepted(vote)),
        Message::Phase1a { ballot, .. }
        | Message::Phase1b { ballot, .. }
        | Message::Preempted { promised: ballot, .. } => {
            details.push(evidence!("ballot {ballot}", "提案 {ballot}"))
        }
        Message::Phase2a { votes, .. } | Message::Phase2b { votes, .. } => {
            details.extend(votes.iter().map(accepted))
        }
        Message::Decision { outcome: decided, .. } => details.push(outcome(*decided).to_owned()),
        Message::Cleanup { up_to } | Message::Finished { up_to } => {
            details.push(evidence!("up to {}", "截至 {}", list(up_to.iter())));
        }
        Message::Execute { .. }
        | Message::Prepare { .. }
        | Message::TakeOver { .. }
        | Message::Discarded { .. } => {}
    }
    let kind = PaxosCommit::MESSAGE_KINDS.get(usize::from(PaxosCommit::message_kind(message)));
    detailed(kind.copied().unwrap_or_default(), list(details))
}

pub(super) fn timer(timer: Timer) -> String {
    match timer {
        Timer::Decision(t) => evidence!("decision timer for {t}", "{t} 的等待决定定时器"),
        Timer::Ballot(t) => evidence!("ballot timer for {t}", "{t} 的发起提案定时器"),
        Timer::Prepare(t) => evidence!("prepare timer for {t}", "{t} 的等待准备定时器"),
        Timer::Retransmit(t) => evidence!("retry timer for {t}", "{t} 的重试定时器"),
        Timer::Cleanup => evidence!("cleanup timer", "清理定时器"),
    }
}
