//! The words for single-decree Paxos.

use lamplight_check::evidence;
use lamplight_check::evidence::language;

use super::{none, nothing};
use crate::describe::synod::answer_text;
use crate::protocol::synod::{Answer, Phase, Proposal};

pub(in crate::check) fn proposal(proposal: Option<&Proposal>) -> String {
    proposal.map_or_else(none, |Proposal { ballot, value }| format!("{ballot} “{value}”"))
}

pub(in crate::check) fn reply(reply: Option<&Answer>) -> String {
    reply.map_or_else(nothing, |answer| format!("“{}”", answer_text(answer, language())))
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
