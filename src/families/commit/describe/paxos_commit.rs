//! The votes, messages and timers of Paxos Commit.

use lamplight_check::evidence::{Lang, say, word};
use lamplight_protocol::NodeId;

use super::outcome_text;
use crate::protocol::TransactionId;
use crate::protocol::paxos_commit::{Accepted, Message, Timer};

/// The paper's name for a vote, in both languages.
pub(crate) fn vote_name(prepared: bool) -> &'static str {
    if prepared { "Prepared" } else { "Aborted" }
}

pub(crate) fn votes_text(votes: &[Accepted], name: &dyn Fn(NodeId) -> String, lang: Lang) -> String {
    let text = |Accepted { site, ballot, vote }: &Accepted| {
        let (site, vote) = (name(*site), vote_name(vote.is_prepared()));
        say!(lang, "{site} {vote} (ballot {ballot})", "{site} {vote}（提案 {ballot}）")
    };
    match votes {
        [] => say!(lang, "no votes", "没有投票"),
        _ => votes.iter().map(text).collect::<Vec<_>>().join(word!(lang, ", ", "、")),
    }
}

pub(crate) fn ids_text(ids: &[TransactionId], lang: Lang) -> String {
    ids.iter().map(ToString::to_string).collect::<Vec<_>>().join(word!(lang, ", ", "、"))
}

pub(crate) fn message_text(message: &Message, name: &dyn Fn(NodeId) -> String, lang: Lang) -> String {
    let t = message.txn().map(|txn| txn.id).unwrap_or_default();
    match message {
        Message::Execute { .. } => say!(lang, "Execute for {t}", "{t} 的 Execute"),
        Message::BeginCommit { vote: Accepted { site, .. }, .. } => {
            let site = name(*site);
            say!(lang, "BeginCommit for {t}, with {site}'s vote", "{t} 的 BeginCommit，附带 {site} 的投票")
        }
        Message::Prepare { .. } => say!(lang, "Prepare for {t}", "{t} 的 Prepare"),
        Message::Phase1a { ballot, .. } => {
            say!(lang, "Phase1a for {t} in ballot {ballot}", "{t} 的 Phase1a，提案 {ballot}")
        }
        Message::Phase1b { ballot, votes, .. } => {
            let votes = votes_text(votes, name, lang);
            say!(
                lang,
                "Phase1b for {t} in ballot {ballot}, reporting {votes}",
                "{t} 的 Phase1b，提案 {ballot}，报告：{votes}"
            )
        }
        Message::Phase2a { votes, .. } => {
            let votes = votes_text(votes, name, lang);
            say!(lang, "Phase2a for {t}, proposing {votes}", "{t} 的 Phase2a，提议 {votes}")
        }
        Message::Phase2b { votes, .. } => {
            let votes = votes_text(votes, name, lang);
            say!(lang, "Phase2b for {t}, accepting {votes}", "{t} 的 Phase2b，接受 {votes}")
        }
        Message::Decision { outcome, .. } => {
            let outcome = outcome_text(*outcome, lang);
            say!(lang, "Decision to {outcome} {t}", "Decision：{outcome} {t}")
        }
        Message::TakeOver { .. } => say!(lang, "TakeOver for {t}", "{t} 的 TakeOver"),
        Message::Preempted { promised, .. } => {
            say!(lang, "Preempted for {t}, by ballot {promised}", "{t} 的 Preempted，已承诺提案 {promised}")
        }
        Message::Discarded { .. } => say!(lang, "Discarded for {t}", "{t} 的 Discarded"),
        Message::Cleanup { up_to } => {
            let ids = ids_text(up_to, lang);
            say!(lang, "Cleanup for transactions up to {ids}", "Cleanup，截至事务 {ids}")
        }
        Message::Finished { up_to } => {
            let ids = ids_text(up_to, lang);
            say!(lang, "Finished for transactions up to {ids}", "Finished，截至事务 {ids}")
        }
    }
}

pub(crate) fn timer_name(timer: Timer, lang: Lang) -> String {
    match timer {
        Timer::Decision(t) => say!(lang, "{t} decision", "{t} 等待决定"),
        Timer::Ballot(t) => say!(lang, "{t} ballot", "{t} 发起提案"),
        Timer::Prepare(t) => say!(lang, "{t} prepare", "{t} 等待准备"),
        Timer::Retransmit(t) => say!(lang, "{t} retry", "{t} 重试"),
        Timer::Cleanup => say!(lang, "cleanup", "清理"),
    }
}
