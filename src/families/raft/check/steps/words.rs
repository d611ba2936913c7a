//! Messages, replies and timers as they appear in findings.

use lamplight_check::evidence;
use lamplight_protocol::key_value::Outcome;

use super::turn::Message;
use crate::group::message::AppendResult;
use crate::group::server::Answer;
use crate::group::{MESSAGE_KINDS, MessageOf, Timer, Unavailable};

/// The kind and term of a message, and the fields that the rules for elections and responses compare.
pub(super) fn message(message: &Message) -> String {
    let kind = MESSAGE_KINDS.get(usize::from(message.kind())).copied().unwrap_or_default();
    let term = message.term();
    let fields = match *message {
        MessageOf::PreVote { last_log_index, last_log_term, .. }
        | MessageOf::RequestVote { last_log_index, last_log_term, .. } => evidence!(
            "lastLogIndex {last_log_index}, lastLogTerm {last_log_term}",
            "lastLogIndex {last_log_index}，lastLogTerm {last_log_term}"
        ),
        MessageOf::PreVoteResponse { vote_granted, .. }
        | MessageOf::RequestVoteResponse { vote_granted, .. } => {
            if vote_granted {
                evidence!("granted", "同意")
            } else {
                evidence!("denied", "拒绝")
            }
        }
        MessageOf::AppendEntriesResponse { round, result, .. } => {
            evidence!("round {round}, {}", "第 {round} 轮，{}", append_result(result))
        }
        MessageOf::InstallSnapshotResponse { last_included_index, bytes_received, .. } => evidence!(
            "lastIncludedIndex {last_included_index}, {bytes_received} bytes received",
            "lastIncludedIndex {last_included_index}，已收 {bytes_received} 字节"
        ),
        _ => return evidence!("{kind} (term {term})", "{kind}（任期 {term}）"),
    };
    evidence!("{kind} (term {term}, {fields})", "{kind}（任期 {term}，{fields}）")
}

fn append_result(result: AppendResult) -> String {
    match result {
        AppendResult::Matched { match_index } => format!("matchIndex {match_index}"),
        AppendResult::OldTerm => evidence!("stale term", "任期已过时"),
        AppendResult::Rejected { previous_log_index, hint_index, .. } => evidence!(
            "mismatch at index {previous_log_index}, hint {hint_index}",
            "索引 {previous_log_index} 处不匹配，提示索引 {hint_index}"
        ),
    }
}

pub(super) fn answer(answer: &Answer) -> String {
    let (text, hint) = match answer {
        Answer::Done(result) => return outcome(result),
        Answer::NotLeader { hint } => (evidence!("not the leader", "不是领导者"), *hint),
        Answer::OutcomeUnknown { hint } => (evidence!("outcome unknown", "结果未知"), *hint),
        Answer::Unavailable(Unavailable::Overloaded) => return evidence!("overloaded", "过载"),
        Answer::Unavailable(Unavailable::TransferringLeadership) => {
            return evidence!("leadership transfer in progress", "领导权正在移交");
        }
    };
    match hint {
        Some(leader) => evidence!("{text}; try {leader}", "{text}；请改试 {leader}"),
        None => text,
    }
}

pub(super) fn outcome(outcome: &Outcome) -> String {
    match outcome {
        Outcome::Value(Some(value)) => value.to_string(),
        Outcome::Value(None) => evidence!("no value", "无值"),
        Outcome::Applied => evidence!("done", "完成"),
        Outcome::Swapped(true) => evidence!("set", "已设置"),
        Outcome::Swapped(false) => evidence!("not set", "未设置"),
        Outcome::Stale => evidence!("stale", "过期"),
    }
}

pub(super) fn timer(timer: Timer) -> &'static str {
    Timer::NAMES.get(usize::from(timer.position())).copied().unwrap_or_default()
}
