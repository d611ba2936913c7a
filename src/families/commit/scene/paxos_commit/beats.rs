//! The short sentences of playback.

use lamplight_scene::model::Tone;
use lamplight_scene::playback::{Cue, Parties};
use lamplight_scene::{Lang, say};

use crate::protocol::Outcome;
use crate::protocol::paxos_commit::{Message, Reason as R};

pub(super) fn cue(message: &Message, from: &Parties, to: &Parties, lang: Lang) -> Option<Cue> {
    let s = from.s();
    let refusal = |action| Some(Cue::new(action).tone(Tone::Plain));
    Some(Cue::new(match message {
        Message::Execute { .. } => {
            say!(lang, "{from} hand{s} on the transaction's operations.", "{from} 转交事务的操作。")
        }
        Message::BeginCommit { .. } => {
            say!(lang, "{from} ask{s} the leader to commit.", "{from} 请领导者提交。")
        }
        Message::Prepare { .. } => say!(lang, "{from} ask{s} {to} to vote.", "{from} 请 {to} 投票。"),
        Message::Phase1a { .. } => {
            say!(lang, "{from} ask{s} which votes were accepted.", "{from} 询问已接受哪些投票。")
        }
        Message::Phase1b { .. } => say!(
            lang,
            "{from} promise{s}, reporting any accepted votes.",
            "{from} 承诺，并报告已接受的投票。"
        ),
        Message::Phase2a { ballot, .. } if ballot.round == 0 => {
            say!(lang, "{from} submit{s} a vote for acceptance.", "{from} 把投票发给接受者。")
        }
        Message::Phase2a { .. } => {
            say!(lang, "{from} propose{s} a vote per participant.", "{from} 为每个参与者提议一张票。")
        }
        Message::Phase2b { .. } => {
            say!(lang, "{from} report{s} the accepted votes.", "{from} 报告已接受的投票。")
        }
        Message::Decision { outcome: Outcome::Commit, .. } => {
            say!(lang, "{from} announce{s} the commit.", "{from} 通知提交。")
        }
        Message::Decision { .. } => say!(lang, "{from} announce{s} the abort.", "{from} 通知中止。"),
        Message::TakeOver { .. } => say!(lang, "{from} ask{s} {to} to lead.", "{from} 请 {to} 担任领导者。"),
        Message::Preempted { .. } => {
            return refusal(say!(lang, "{from} reject{s} the ballot.", "{from} 拒绝该提案。"));
        }
        Message::Cleanup { .. } => {
            say!(lang, "{from} ask{s} which transactions are finished.", "{from} 询问哪些事务已完成。")
        }
        _ => return None,
    }))
}

pub(super) fn outcome(why: &R, who: &Parties, lang: Lang) -> Option<String> {
    let s = who.s();
    Some(match *why {
        R::WaitsForLock { t, holder } => say!(lang, "{t} waits for {holder}.", "{t} 等待 {holder}。"),
        R::Executes { .. } => {
            say!(lang, "{who} execute{s} the local operations.", "{who} 执行自己的那部分操作。")
        }
        R::BeginsCommit { .. } | R::Votes { prepared: true, .. } => {
            say!(lang, "{who} vote{s} Prepared.", "{who} 投 Prepared。")
        }
        R::Votes { .. } => say!(lang, "{who} vote{s} Aborted.", "{who} 投 Aborted。"),
        R::VotesAgain { .. } => say!(lang, "{who} resend{s} the vote.", "{who} 重发投票。"),
        R::Accepts { .. } => say!(lang, "{who} accept{s} the received votes.", "{who} 接受收到的投票。"),
        R::AsksToTakeOver { .. } => say!(lang, "{who} remain{s} in doubt.", "{who} 仍然存疑。"),
        R::StartsBallot { .. } => say!(lang, "{who} start{s} a new ballot.", "{who} 发起新提案。"),
        R::Proposes { aborted: 0, .. } => {
            say!(lang, "{who} propose{s} only Prepared votes.", "{who} 全部提议 Prepared。")
        }
        R::Proposes { aborted: 1, .. } => {
            say!(lang, "{who} propose{s} one Aborted vote.", "{who} 提议一张 Aborted 票。")
        }
        R::Proposes { aborted, .. } => {
            say!(lang, "{who} propose{s} {aborted} Aborted votes.", "{who} 提议 {aborted} 张 Aborted 票。")
        }
        R::Rejects { .. } => say!(lang, "{who} promised a higher ballot.", "{who} 已承诺更高的提案。"),
        R::BacksOff { .. } => say!(lang, "A higher ballot preempts {who}.", "{who} 被更高的提案抢占。"),
        R::Decides { t, outcome: Outcome::Commit } => {
            say!(lang, "{who} decide{s} to commit {t}.", "{who} 决定提交 {t}。")
        }
        R::Decides { t, .. } => say!(lang, "{who} decide{s} to abort {t}.", "{who} 决定中止 {t}。"),
        R::Learns { t, outcome: Outcome::Commit } => say!(lang, "{who} commit{s} {t}.", "{who} 提交 {t}。"),
        R::Learns { t, .. } => say!(lang, "{who} abort{s} {t}.", "{who} 中止 {t}。"),
        _ => return None,
    })
}
