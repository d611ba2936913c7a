//! The short sentences of playback.

use lamplight_scene::model::Tone;
use lamplight_scene::playback::{Cue, Parties};
use lamplight_scene::{Lang, say};

use crate::protocol::{ClientPacket, Label, Message, Packet, Reason as R, SyncKind, SyncMode};

pub(super) fn cue(message: &Message, from: &Parties, to: &Parties, lang: Lang) -> Option<Cue> {
    let s = from.s();
    let refusal = |action| Some(Cue::new(action).tone(Tone::Plain));
    let reset = || refusal(say!(lang, "{from} disconnect{s}.", "{from} 断开连接。"));
    Some(Cue::new(match message {
        Message::Notification(_) => say!(lang, "{from} vote{s} for a leader.", "{from} 发出选票。"),
        Message::Quorum(segment) if segment.message().is_none() => return reset(),
        Message::Client(segment) if segment.message().is_none() => return reset(),
        Message::Quorum(segment) => match segment.message()? {
            Packet::FollowerInfo { .. } => {
                say!(lang, "{from} ask{s} to follow {to}.", "{from} 请求跟随 {to}。")
            }
            Packet::LeaderInfo { epoch } => {
                say!(lang, "{from} announce{s} epoch {epoch}.", "{from} 宣布纪元 {epoch}。")
            }
            Packet::AckEpoch { .. } => say!(lang, "{from} acknowledge{s} the epoch.", "{from} 确认该纪元。"),
            Packet::History { mode: SyncMode::Diff, .. } => {
                say!(lang, "{from} send{s} a DIFF.", "{from} 发送 DIFF 以同步日志。")
            }
            Packet::History { mode: SyncMode::Trunc(_), .. } => {
                say!(lang, "{from} tell{s} {to} to truncate.", "{from} 让 {to} 截断日志。")
            }
            Packet::History { .. } => say!(lang, "{from} send{s} a snapshot.", "{from} 发送快照。"),
            Packet::NewLeader { .. } => {
                say!(lang, "{from} propose{s} its history.", "{from} 提议初始历史。")
            }
            Packet::AckNewLeader(_) => {
                say!(lang, "{from} acknowledge{s} {to}'s history.", "{from} 确认 {to} 的历史。")
            }
            Packet::UpToDate(_) => {
                say!(lang, "{from} end{s} the synchronization.", "{from} 通知同步已完成。")
            }
            Packet::Proposal(txn) => {
                say!(lang, "{from} propose{s} transaction {}.", "{from} 提议事务 {}。", txn.zxid)
            }
            Packet::Ack(zxid) => say!(lang, "{from} acknowledge{s} {zxid}.", "{from} 确认 {zxid}。"),
            Packet::Commit(zxid) => {
                say!(lang, "{from} announce{s} commit {zxid}.", "{from} 宣布 {zxid} 已提交。")
            }
            Packet::Resolved { .. } => say!(lang, "{from} respond{s} to {to}.", "{from} 响应 {to}。"),
            Packet::Request { .. } => {
                say!(lang, "{from} forward{s} the request.", "{from} 转发客户端的请求。")
            }
            _ => return None,
        },
        Message::Client(segment) => match segment.message()? {
            ClientPacket::Connect { session: None, .. } => {
                say!(lang, "{from} request{s} a session.", "{from} 请求创建会话。")
            }
            ClientPacket::Connect { .. } => {
                say!(lang, "{from} ask{s} to resume a session.", "{from} 请求恢复会话。")
            }
            ClientPacket::Connected { .. } => {
                say!(lang, "{from} accept{s} the session.", "{from} 接受会话。")
            }
            ClientPacket::Request(request) => {
                say!(lang, "{from} send{s} “{}”.", "{from} 发送“{}”。", Label::from(request))
            }
            ClientPacket::Response { .. } => say!(lang, "{from} respond{s} to {to}.", "{from} 响应 {to}。"),
            ClientPacket::Expired => {
                return refusal(say!(lang, "{from} report{s} the session's end.", "{from} 告知会话已结束。"));
            }
            ClientPacket::Event(_) => {
                say!(lang, "{from} report{s} a watched change.", "{from} 发出变更通知。")
            }
            _ => return None,
        },
    }))
}

pub(super) fn outcome(why: &R, who: &Parties, lang: Lang) -> Option<String> {
    let s = who.s();
    Some(match *why {
        R::LeaderTimedOut(leader) => {
            say!(lang, "{who} time{s} out on {}.", "{who} 等待 {} 超时。", who.other(leader))
        }
        R::ChangesVote { vote, .. } => {
            say!(lang, "{who} now vote{s} for {}.", "{who} 改投 {}。", who.other(vote.leader))
        }
        R::Leads => say!(lang, "{who} win{s} the election.", "{who} 赢得选举。"),
        R::Follows { leader, .. } => {
            say!(lang, "{who} follow{s} {}.", "{who} 跟随 {}。", who.other(leader))
        }
        R::AdoptsEpoch(_) => say!(lang, "{who} start{s} synchronization.", "{who} 开始同步。"),
        R::WritesHistory { kind: SyncKind::Trunc(zxid), .. } => {
            say!(lang, "{who} discard{s} transactions after {zxid}.", "{who} 丢弃 {zxid} 之后的事务。")
        }
        R::WritesHistory { kind: SyncKind::Snap(_), .. } => {
            say!(lang, "{who} install{s} the snapshot.", "{who} 安装快照。")
        }
        R::Establishes { epoch, .. } => {
            say!(lang, "{who} now lead{s} epoch {epoch}.", "{who} 成为纪元 {epoch} 的领导者。")
        }
        R::UpToDate(_) => say!(lang, "{who} start{s} serving.", "{who} 开始对外服务。"),
        R::Logs(zxid, _) => say!(lang, "{who} log{s} {zxid}.", "{who} 把 {zxid} 写入日志。"),
        R::Commits(zxid) => say!(lang, "{who} commit{s} {zxid}.", "{who} 提交 {zxid}。"),
        R::WritesEpochFirst(epoch) => say!(
            lang,
            "{who} write{s} epoch {epoch} before the history.",
            "{who} 未写历史，先写纪元 {epoch}。"
        ),
        R::AcksNewLeader { is_durable: false } => {
            say!(lang, "{who} acknowledge{s} before fsync.", "{who} 未等 fsync 就确认。")
        }
        R::Delivers { zxid, .. } => say!(lang, "{who} deliver{s} {zxid}.", "{who} 交付 {zxid}。"),
        R::Completes { request, error: None, .. } => say!(lang, "“{request}” succeeds.", "“{request}”成功。"),
        R::Completes { error: Some(error), .. } | R::Fails(_, error) => {
            say!(lang, "{who} get{s} {error:?}.", "{who} 得到 {error:?}。")
        }
        R::SyncsWithoutQuorum => {
            say!(lang, "{who} skip{s} the leadership check.", "{who} 未确认自己是否仍是领导者。")
        }
        R::SessionExpired => say!(lang, "{who} lose{s} the session.", "{who} 的会话已过期。"),
        R::Notified(..) => say!(lang, "{who}'s watch fires.", "{who} 的监视被触发。"),
        R::LostQuorum => say!(lang, "Without a quorum, {who} step{s} down.", "不足法定人数，{who} 退位。"),
        R::ExpiresSession(session) => {
            say!(lang, "Session {session} times out at {who}.", "{who} 发现会话 {session} 超时。")
        }
        _ => return None,
    })
}
