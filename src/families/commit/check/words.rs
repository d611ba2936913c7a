//! How findings name outcomes, states and messages.

use std::fmt::Display;

use lamplight_check::evidence::language;
use lamplight_check::{evidence, evidence_word};
use lamplight_protocol::{ClientId, NodeId, RequestId};

use crate::describe::{branch_text, outcome_text, state_text, vote_text};
use crate::protocol::message::MESSAGE_KINDS;
use crate::protocol::{BranchState, Duty, LockMode, Message, Outcome, Phase};

/// The items, or a word that says that there are none.
pub(super) fn list(items: impl IntoIterator<Item = impl Display>) -> String {
    let items: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    if items.is_empty() { evidence!("none", "无") } else { items.join(evidence_word!(", ", "、")) }
}

/// A name, followed by its details in parentheses.
pub(super) fn detailed(name: impl Display, details: impl Display) -> String {
    evidence!("{name} ({details})", "{name}（{details}）")
}

pub(super) fn request((client, RequestId(number)): (ClientId, RequestId)) -> String {
    evidence!("{client}'s request {number}", "{client} 的请求 {number}")
}

pub(super) fn outcome(outcome: Outcome) -> &'static str {
    outcome_text(outcome, language())
}

pub(super) fn write(is_forced: bool) -> &'static str {
    if is_forced {
        evidence_word!("forced", "强制写入")
    } else {
        evidence_word!("lazy", "非强制写入")
    }
}

pub(super) fn lock(mode: Option<LockMode>) -> &'static str {
    match mode {
        None => evidence_word!("no lock", "无锁"),
        Some(LockMode::Shared) => evidence_word!("a shared lock", "共享锁"),
        Some(LockMode::Exclusive) => evidence_word!("an exclusive lock", "排他锁"),
    }
}

pub(super) fn duty(duty: Duty) -> &'static str {
    match duty {
        Duty::Starting => evidence_word!("is still starting", "仍在启动"),
        Duty::TakesPart => evidence_word!("takes part", "已参与协议"),
        Duty::Out(_) => evidence_word!("is quarantined", "已被隔离停用"),
    }
}

pub(super) fn branch(state: BranchState) -> &'static str {
    branch_text(state, language())
}

/// `None` is the phase of a transaction that the coordinator has forgotten.
pub(super) fn phase(phase: Option<Phase>) -> &'static str {
    match phase {
        Some(Phase::Working) => evidence_word!("executing", "执行中"),
        Some(Phase::Initiating) => evidence_word!("initiating", "发起中"),
        Some(Phase::OnePhase) => evidence_word!("one-phase", "一阶段"),
        Some(Phase::Voting) => evidence_word!("voting", "投票中"),
        Some(Phase::PreCommitting) => evidence_word!("pre-commit", "预提交"),
        Some(Phase::Deciding(Outcome::Commit)) => evidence_word!("committing", "提交中"),
        Some(Phase::Deciding(Outcome::Abort)) => evidence_word!("aborting", "中止中"),
        Some(Phase::Completing(Outcome::Commit)) => evidence_word!("committed", "已提交"),
        Some(Phase::Completing(Outcome::Abort)) => evidence_word!("aborted", "已中止"),
        Some(Phase::Asking) => evidence_word!("inquiring", "询问中"),
        None => evidence_word!("forgotten", "已遗忘"),
    }
}

/// Its kind and the fields that the rules compare, so that a wrong message reads differently from the right one.
pub(super) fn message(message: &Message) -> String {
    let mut details = vec![message.transaction().to_string()];
    match message {
        Message::Vote { vote, .. } => details.push(vote_text(*vote, language()).to_owned()),
        Message::State { state, .. } => details.push(state_text(*state, language()).to_owned()),
        Message::Prepare { participants, .. } => {
            details.push(evidence!("participants {}", "参与者 {}", list(participants.iter())));
        }
        Message::Decision { outcome: decided, acknowledge, .. } => {
            details.push(outcome(*decided).to_owned());
            details.extend(acknowledge.then(|| evidence!("to be acknowledged", "需要确认")));
        }
        _ => {}
    }
    if let Message::Worked { incarnation, .. }
    | Message::GaveUp { incarnation, .. }
    | Message::Prepare { incarnation, .. }
    | Message::CommitOnePhase { incarnation, .. }
    | Message::Vote { incarnation, .. } = message
    {
        details.push(evidence!("incarnation {incarnation}", "第 {incarnation} 次启动"));
    }
    detailed(MESSAGE_KINDS.get(usize::from(message.kind())).copied().unwrap_or_default(), list(details))
}

pub(super) fn sends<'a>(sends: impl Iterator<Item = (NodeId, &'a Message)>) -> String {
    list(sends.map(|(to, sent)| evidence!("{} to {to}", "发给 {to} 的 {}", message(sent))))
}
