//! The messages, timers and replies of single-decree Paxos.

use lamplight_check::evidence::{Lang, say, word};
use lamplight_protocol::Participant;

use crate::protocol::synod::{Answer, Message, Proposal, Synod, Timer};

/// A proposal in short: `1.n1 tea`.
pub(crate) fn proposal_text(proposal: &Proposal) -> String {
    format!("{} {}", proposal.ballot, proposal.value)
}

pub(crate) fn message_text(message: &Message, lang: Lang) -> String {
    let kind = Synod::message_kind_name(message);
    match message {
        Message::Prepare { ballot } => format!("{kind} {ballot}"),
        Message::Promise { ballot, accepted: None } => {
            say!(lang, "{kind} {ballot}, nothing accepted", "{kind} {ballot}，未接受过")
        }
        Message::Promise { ballot, accepted: Some(accepted) } => {
            let accepted = proposal_text(accepted);
            say!(lang, "{kind} {ballot}, accepted {accepted}", "{kind} {ballot}，已接受 {accepted}")
        }
        Message::Accept(proposal) | Message::Accepted(proposal) | Message::Chosen(proposal) => {
            format!("{kind} {}", proposal_text(proposal))
        }
        Message::Refused { ballot, promised } => {
            say!(lang, "{kind} {ballot}, promised {promised}", "{kind} {ballot}，已承诺 {promised}")
        }
        Message::Ask { .. } => say!(lang, "{kind}: what was chosen?", "{kind}：选定了什么？"),
    }
}

pub(crate) fn timer_name(timer: Timer, lang: Lang) -> &'static str {
    match timer {
        Timer::Resend => word!(lang, "resend", "重发"),
        Timer::BackOff => word!(lang, "backoff", "退避"),
        Timer::AskAgain => word!(lang, "learner retry", "学习者重试"),
    }
}

pub(crate) fn answer_text(answer: &Answer, lang: Lang) -> String {
    match answer {
        Answer::Chosen { value } => say!(lang, "chosen: {value}", "已选定：{value}"),
        Answer::NotProposer { ask } => {
            say!(lang, "not a proposer; try {ask}", "不是提议者；请改试 {ask}")
        }
        Answer::Out => word!(lang, "quarantined", "已停用").to_owned(),
    }
}
