//! The words for single-decree Paxos.

use lamplight_check::{evidence, evidence_word};

use super::{none, nothing};
use crate::protocol::synod::{Answer, Message, Phase, Proposal, Timer};

pub(in crate::check) fn proposal(proposal: Option<&Proposal>) -> String {
    proposal.map_or_else(none, |Proposal { ballot, value }| format!("{ballot} “{value}”"))
}

pub(in crate::check) fn message(message: &Message) -> String {
    match message {
        Message::Prepare { ballot } => format!("Prepare {ballot}"),
        Message::Promise { ballot, accepted: None } => format!("Promise {ballot}"),
        Message::Promise { ballot, accepted } => {
            evidence!(
                "Promise {ballot} (accepted {})",
                "Promise {ballot}（已接受 {}）",
                proposal(accepted.as_ref())
            )
        }
        Message::Accept(sent) => format!("Accept {}", proposal(Some(sent))),
        Message::Accepted(sent) => format!("Accepted {}", proposal(Some(sent))),
        Message::Chosen(sent) => format!("Chosen {}", proposal(Some(sent))),
        Message::Refused { ballot, promised } => {
            evidence!("Refused {ballot} (promised {promised})", "Refused {ballot}（已承诺 {promised}）")
        }
        Message::Ask { .. } => "Ask".to_owned(),
    }
}

pub(in crate::check) fn reply(reply: Option<&Answer>) -> String {
    match reply {
        None => nothing(),
        Some(Answer::Chosen { value }) => evidence!("“chosen: {value}”", "“已选定：{value}”"),
        Some(Answer::NotProposer { ask }) => {
            evidence!("“not a proposer; try {ask}”", "“不是提议者；请改试 {ask}”")
        }
        Some(Answer::Out) => evidence!("“quarantined”", "“已停用”"),
    }
}

/// What a proposer is doing, as the predicate of a sentence.
pub(in crate::check) fn phase(phase: &Phase) -> String {
    match phase {
        Phase::Idle => evidence!("idle", "处于空闲状态"),
        Phase::BackingOff => evidence!("backing off", "正在退避"),
        Phase::Recording { .. } => evidence!("persisting a new ballot", "正在持久化新的提案编号"),
        Phase::Preparing { .. } => evidence!("in phase 1", "处于阶段一"),
        Phase::Proposing { proposal: sent, .. } => {
            evidence!("in phase 2 with the proposal {}", "以提案 {} 进入了阶段二", proposal(Some(sent)))
        }
    }
}

pub(in crate::check) fn timer(timer: Timer) -> &'static str {
    match timer {
        Timer::Resend => evidence_word!("resend", "重发"),
        Timer::BackOff => evidence_word!("backoff", "退避"),
        Timer::AskAgain => evidence_word!("learner retry", "学习者重试"),
    }
}
