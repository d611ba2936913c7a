//! The short sentences of playback.

use lamplight_scene::model::Tone;
use lamplight_scene::names::{Names, phrase};
use lamplight_scene::playback::traffic::TokenLabel;
use lamplight_scene::playback::{Cue, Parties};
use lamplight_scene::{Lang, say};
use lamplight_sim::step::Body;

use crate::protocol::Outcome;
use crate::protocol::paxos_commit::{Ballot, Message, PaxosCommit, Reason as R};
use crate::scene::beats::{client_pill, transaction_name};

pub(super) fn cue(message: &Message, from: &Parties, to: &Parties, lang: Lang) -> Option<Cue> {
    let s = from.s();
    // The cards show a ballot without its leader.
    let round = |ballot: &Ballot| say!(lang, "ballot {}", "提案 {}", ballot.round);
    let cue = Cue::new(match message {
        Message::Execute { .. } => {
            say!(lang, "{from} pass{} on the work.", "{from} 转交操作。{:.0}", from.either("es", ""))
        }
        Message::BeginCommit { .. } => {
            say!(lang, "{from} ask{s} the leader to commit.", "{from} 请领导者提交。")
        }
        Message::Prepare { .. } => say!(lang, "{from} ask{s} for votes.", "{from} 请求投票。"),
        Message::Phase1a { .. } => {
            say!(lang, "{from} ask{s} for promises.", "{from} 请求承诺。")
        }
        Message::Phase1b { .. } => say!(lang, "{from} promise{s}.", "{from} 作出承诺。"),
        Message::Phase2a { ballot, .. } if ballot.round == 0 => {
            say!(lang, "{from} send{s} {}.", "{from} 发出投票。{:.0}", from.either("its vote", "votes"))
        }
        Message::Phase2a { .. } => {
            say!(lang, "{from} propose{s} the votes.", "{from} 为每张票发起提议。")
        }
        Message::Phase2b { .. } => {
            say!(lang, "{from} report{s} accepting.", "{from} 报告已接受。")
        }
        Message::Decision { outcome: Outcome::Commit, .. } => {
            say!(lang, "{from} announce{s} the commit.", "{from} 通知提交。")
        }
        Message::Decision { .. } => say!(lang, "{from} announce{s} the abort.", "{from} 通知中止。"),
        Message::TakeOver { .. } => say!(lang, "{from} nominate{s} {to}.", "{from} 请 {to} 接管。"),
        Message::Preempted { .. } => {
            say!(lang, "{from} reject{s} the ballot.", "{from} 拒绝该提案。")
        }
        Message::Cleanup { .. } => {
            say!(lang, "{from} ask{s} which transactions are finished.", "{from} 询问哪些事务已完成。")
        }
        _ => return None,
    });
    Some(match message {
        Message::Execute { .. } | Message::Prepare { .. } | Message::Phase2b { .. } => cue.face(""),
        Message::Phase1a { ballot, .. } => cue.face(round(ballot)),
        Message::Decision { outcome: Outcome::Commit, .. } => cue.tone(Tone::Good),
        Message::Decision { .. } => cue.tone(Tone::Plain),
        Message::Preempted { promised, .. } => cue.face(round(promised)).tone(Tone::Plain),
        _ => cue,
    })
}

/// `Discarded` has no cue that could give it a face.
pub(super) fn pill(body: &Body<PaxosCommit>, names: &dyn Names) -> Option<TokenLabel> {
    let Body::Peer(Message::Discarded { txn }) = body else { return client_pill(body, names) };
    let face = phrase(names, &|names| transaction_name(txn.id, names.lang()));
    Some(TokenLabel { name: "Discarded".to_owned(), face, tone: Tone::Member })
}

pub(super) fn outcome(why: &R, who: &Parties, lang: Lang) -> Option<String> {
    let s = who.s();
    let name = |t| transaction_name(t, lang);
    Some(match *why {
        R::WaitsForLock { t, holder } => {
            say!(lang, "{} waits for {}.", "{} 等待 {}。", name(t), name(holder))
        }
        R::Executes { .. } => {
            say!(lang, "{who} execute{s} it.", "{who} 执行操作。")
        }
        R::BeginsCommit { .. } | R::Votes { prepared: true, .. } => {
            say!(lang, "{who} vote{s} Prepared.", "{who} 投 Prepared。")
        }
        R::Votes { .. } => say!(lang, "{who} vote{s} Aborted.", "{who} 投 Aborted。"),
        R::VotesAgain { .. } => say!(lang, "{who} resend{s} the vote.", "{who} 重发投票。"),
        R::Accepts { .. } => say!(lang, "{who} accept{s}.", "{who} 接受。"),
        R::AsksToTakeOver { .. } => say!(lang, "{who} remain{s} in doubt.", "{who} 仍然存疑。"),
        R::StartsBallot { .. } => say!(lang, "{who} start{s} a ballot.", "{who} 发起新提案。"),
        R::Proposes { aborted: 0, .. } => {
            say!(lang, "{who} propose{s} only Prepared votes.", "{who} 全部提议 Prepared。")
        }
        R::Proposes { aborted: 1, .. } => {
            say!(lang, "{who} propose{s} one Aborted vote.", "{who} 提议一张 Aborted 票。")
        }
        R::Proposes { aborted, .. } => {
            say!(lang, "{who} propose{s} {aborted} Aborted votes.", "{who} 提议 {aborted} 张 Aborted 票。")
        }
        R::AbortsWithoutBallot { .. } => {
            say!(lang, "{who} abort{s} without a ballot.", "{who} 未经提案就中止。")
        }
        R::Recovers { .. } => say!(lang, "{who} recover{s} from the log.", "{who} 根据日志恢复。"),
        R::Rejects { .. } => say!(lang, "{who} promised a higher ballot.", "{who} 已承诺更高的提案。"),
        R::BacksOff { .. } => say!(lang, "{who} back{s} off.", "{who} 退避。"),
        R::Decides { t, outcome: Outcome::Commit } => {
            say!(lang, "{who} commit{s} {}.", "{who} 决定提交 {}。", name(t))
        }
        R::Decides { t, .. } => say!(lang, "{who} abort{s} {}.", "{who} 决定中止 {}。", name(t)),
        R::Learns { t, outcome: Outcome::Commit } => {
            say!(lang, "{who} commit{s} {}.", "{who} 提交 {}。", name(t))
        }
        R::Learns { t, .. } => say!(lang, "{who} abort{s} {}.", "{who} 中止 {}。", name(t)),
        _ => return None,
    })
}
