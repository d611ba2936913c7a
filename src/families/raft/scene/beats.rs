//! The short sentences and the tokens of playback.

use lamplight_protocol::key_value::Store;
use lamplight_scene::model::Tone;
use lamplight_scene::playback::{Cue, Parties};
use lamplight_scene::{Lang, say, word};

use crate::group::message::AppendResult::{Matched, OldTerm, Rejected};
use crate::group::{BaseReason, ChangeStep, Message, MessageOf, Reason};

pub(super) fn cue(message: &Message<Store>, from: &Parties, to: &Parties, lang: Lang) -> Option<Cue> {
    let s = from.s();
    let gist = super::picture::gist(message, lang);
    let yes = word!(lang, "yes", "同意");
    let no = word!(lang, "no", "拒绝");
    Some(match message {
        MessageOf::PreVote { .. } => {
            Cue::new(say!(lang, "{from} ask{s} for pre-votes.", "{from} 试探能否当选。"))
                .face("?")
                .tone(Tone::Contender)
        }
        MessageOf::PreVoteResponse { vote_granted: true, .. } => {
            Cue::new(say!(lang, "{from} would vote for {to}.", "{from} 愿意投票给 {to}。"))
                .face(yes)
                .tone(Tone::Contender)
        }
        MessageOf::PreVoteResponse { .. } => {
            Cue::new(say!(lang, "{from} would not vote for {to}.", "{from} 不会投票给 {to}。"))
                .face(no)
                .tone(Tone::Plain)
        }
        MessageOf::RequestVote { term, .. } => Cue::new(say!(
            lang,
            "{from} request{s} votes for term {term}.",
            "{from} 请求投票（任期 {term}）。"
        ))
        .face(say!(lang, "term {term}", "任期 {term}"))
        .tone(Tone::Contender),
        MessageOf::RequestVoteResponse { vote_granted: true, .. } => {
            Cue::new(say!(lang, "{from} vote{s} for {to}.", "{from} 投票给 {to}。"))
                .face(yes)
                .tone(Tone::Contender)
        }
        MessageOf::RequestVoteResponse { .. } => {
            Cue::new(say!(lang, "{from} refuse{s} to vote for {to}.", "{from} 拒绝投票给 {to}。"))
                .face(no)
                .tone(Tone::Plain)
        }
        MessageOf::AppendEntries(append) if append.entries.is_empty() => {
            Cue::new(say!(lang, "{from} send{s} a heartbeat to {to}.", "{from} 向 {to} 发送心跳。")).face("")
        }
        MessageOf::AppendEntries(_) => {
            Cue::new(say!(lang, "{from} send{s} {gist} to {to}.", "{from} 向 {to} 发送{gist}。"))
        }
        MessageOf::AppendEntriesResponse { result: Matched { match_index: index @ 1.. }, .. } => {
            Cue::new(say!(lang, "{from} acknowledge{s} entry {index}.", "{from} 确认已有条目 {index}。"))
                .face(say!(lang, "has entry {index}", "已有条目 {index}"))
                .tone(Tone::Good)
        }
        MessageOf::AppendEntriesResponse { result: OldTerm, .. } => Cue::new(say!(
            lang,
            "{from} report{s} a later term to {to}.",
            "{from} 告知 {to} 已有更高的任期。"
        ))
        .tone(Tone::Plain),
        MessageOf::AppendEntriesResponse { result: Rejected { .. }, .. } => {
            Cue::new(say!(lang, "{from} report{s} a log mismatch.", "{from} 报告日志不匹配。"))
                .tone(Tone::Plain)
        }
        MessageOf::InstallSnapshot(_) => {
            Cue::new(say!(lang, "{from} send{s} a snapshot chunk to {to}.", "{from} 向 {to} 发送快照分块。"))
        }
        MessageOf::TimeoutNow { .. } => {
            Cue::new(say!(lang, "{from} tell{s} {to} to start an election.", "{from} 让 {to} 立即发起选举。"))
        }
        _ => return None,
    })
}

pub(super) fn outcome(why: &Reason, who: &Parties, lang: Lang) -> Option<String> {
    let s = who.s();
    Some(match why {
        Reason::Base(why) => return base_outcome(why, who, lang),
        Reason::LeaseRead { remaining_us: 0, .. } => {
            say!(lang, "{who} trust{s} an expired lease.", "{who} 凭过期的租约直接读取。")
        }
        Reason::LeaseRead { .. } => say!(lang, "{who} trust{s} the lease.", "{who} 凭租约直接读取。"),
        Reason::IgnoredNonVoter { .. } => {
            say!(lang, "{who} ignore{s} the non-voter.", "{who} 不理会非投票成员。")
        }
        Reason::ConfigurationAppended { step: ChangeStep::Direct, .. } => {
            say!(lang, "{who} skip{s} joint consensus.", "{who} 跳过联合共识，直接更换投票成员。")
        }
        _ => return None,
    })
}

fn base_outcome(why: &BaseReason, who: &Parties, lang: Lang) -> Option<String> {
    let s = who.s();
    Some(match why {
        BaseReason::ElectionTimedOut { .. } => {
            say!(lang, "{who} time{s} out.", "{who} 等待超时。")
        }
        BaseReason::AsksForPreVote { .. } => {
            say!(lang, "{who} start{s} a pre-vote.", "{who} 发起预投票。")
        }
        BaseReason::StandsForElection { term } => {
            say!(lang, "{who} campaign{s} in term {term}.", "{who} 在任期 {term} 发起选举。")
        }
        // After the first term, the new entry could be mistaken for a request to the previous leader.
        BaseReason::BecameLeader { term: term @ 2.., .. } => say!(
            lang,
            "{who} win{s} term {term}, appending a no-op.",
            "{who} 在任期 {term} 当选，追加空操作。"
        ),
        BaseReason::BecameLeader { term, .. } => {
            say!(lang, "{who} win{s} term {term}.", "{who} 赢得任期 {term} 的选举。")
        }
        BaseReason::ElectionLost { .. } => {
            say!(lang, "{who} cannot win.", "{who} 无法当选。")
        }
        BaseReason::SteppedDown { .. } => {
            say!(lang, "{who} step{s} down.", "{who} 不再担任领导者。")
        }
        BaseReason::LostQuorum { .. } => {
            say!(
                lang,
                "{who} hear{s} from no majority, and step{s} down.",
                "{who} 联系不上多数节点，不再担任领导者。"
            )
        }
        BaseReason::RefusedVotedAlready { .. } => {
            say!(lang, "{who} already voted.", "{who} 已经投过票。")
        }
        BaseReason::RefusedOlderLastTerm { .. } | BaseReason::RefusedShorterLog { .. } => {
            say!(lang, "{who} hold{s} a newer log.", "{who} 的日志较新。")
        }
        BaseReason::IgnoredLeaderAlive { leader, .. } => {
            say!(lang, "{who} stay{s} with {leader}.", "{who} 仍认 {leader} 为领导者。")
        }
        BaseReason::AppendedForClient { index, .. } => {
            say!(lang, "{who} append{s} entry {index}.", "{who} 追加条目 {index}。")
        }
        BaseReason::RemovedConflict { index, .. } => {
            say!(lang, "{who} delete{s} conflicting entry {index}.", "{who} 删除冲突的条目 {index}。")
        }
        BaseReason::Committed { index, .. } => {
            say!(lang, "{who} commit{s} entry {index}.", "{who} 提交条目 {index}。")
        }
        BaseReason::NotCommittedByCounting { index, .. } => {
            say!(
                lang,
                "Entry {index} is too old to commit by counting.",
                "条目 {index} 属于旧任期，不能按副本数提交。"
            )
        }
        BaseReason::ReadConfirmed { round: 0, .. } => {
            say!(lang, "{who} skip{s} the leadership check.", "{who} 未确认领导权就读取。")
        }
        BaseReason::TransferBegins { to, .. } => {
            say!(lang, "{who} start{s} handing leadership to {to}.", "{who} 开始向 {to} 移交领导权。")
        }
        BaseReason::ToldToTimeOutNow { .. } => say!(lang, "{who} campaign{s} at once.", "{who} 随即参选。"),
        BaseReason::OnlyLeaderServes { .. } => {
            say!(lang, "Only a leader serves clients.", "只有领导者处理请求。")
        }
        BaseReason::InstalledSnapshot { .. } => {
            say!(lang, "{who} install{s} the snapshot.", "{who} 安装快照。")
        }
        _ => return None,
    })
}
