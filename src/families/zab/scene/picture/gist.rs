//! The key field of each message.

use lamplight_scene::{Lang, say};

use super::applications::event_text;
use super::servers::assignment;
use crate::describe::{resolution_text, result_text};
use crate::protocol::{Call, ClientPacket, Label, Message, Packet, Request, SyncMode};
use crate::scene::znodes::shorten;

pub(crate) fn gist(message: &Message, lang: Lang) -> String {
    match message {
        Message::Notification(notification) => {
            Some(say!(lang, "vote for {}", "投给 {}", notification.vote.leader))
        }
        Message::Quorum(segment) => segment.message().map(|packet| of_packet(packet, lang)),
        Message::Client(segment) => segment.message().map(|packet| of_client_packet(packet, lang)),
    }
    .unwrap_or_else(|| say!(lang, "connection closed", "连接已关闭"))
}

/// ZooKeeper's packet names explain little, so each gist says what its packet means.
fn of_packet(packet: &Packet, lang: Lang) -> String {
    match packet {
        Packet::FollowerInfo { accepted_epoch } => {
            say!(lang, "knows epoch {accepted_epoch}", "已知纪元 {accepted_epoch}")
        }
        Packet::LeaderInfo { epoch } => say!(lang, "new epoch {epoch}", "新纪元 {epoch}"),
        Packet::NewLeader { epoch } => say!(lang, "adopt epoch {epoch}", "采用纪元 {epoch}"),
        Packet::AckEpoch { last_zxid: zxid, .. } | Packet::AckNewLeader(zxid) | Packet::Ack(zxid) => {
            say!(lang, "has {zxid}", "已有 {zxid}")
        }
        Packet::History { mode: SyncMode::Diff, txns } => match txns.last() {
            Some(txn) => say!(lang, "add up to {}", "补至 {}", txn.zxid),
            None => say!(lang, "nothing to add", "无需补充"),
        },
        Packet::History { mode: SyncMode::Trunc(zxid), .. } => {
            say!(lang, "cut back to {zxid}", "截断至 {zxid}")
        }
        Packet::History { mode: SyncMode::Snap(tree), .. } => {
            say!(lang, "whole tree at {}", "至 {} 的整棵树", tree.last_zxid())
        }
        Packet::UpToDate(_) => say!(lang, "start serving", "开始服务"),
        Packet::Commit(zxid) => zxid.to_string(),
        Packet::Proposal(txn) => txn.zxid.to_string(),
        Packet::Request { call: Call::Write(_, request), .. } => of_request(request),
        Packet::Request { .. } => say!(lang, "session request", "会话请求"),
        Packet::Resolved { resolution, .. } => resolution_text(resolution, lang).to_owned(),
        Packet::Ping => say!(lang, "alive?", "存活？"),
        Packet::PingReply(_) => say!(lang, "alive", "存活"),
    }
}

fn of_client_packet(packet: &ClientPacket, lang: Lang) -> String {
    match packet {
        ClientPacket::Connect { session: None, .. } => say!(lang, "new session", "新会话"),
        ClientPacket::Connect { session: Some(_), .. } => say!(lang, "resume session", "恢复会话"),
        ClientPacket::Connected { .. } => say!(lang, "session open", "会话有效"),
        ClientPacket::Request(request) => of_request(request),
        ClientPacket::Response { result, .. } => shorten(&result_text(result, lang)),
        ClientPacket::Event(event) => event_text(event, lang),
        ClientPacket::Expired => say!(lang, "session over", "会话结束"),
        ClientPacket::Ping => say!(lang, "alive?", "存活？"),
        ClientPacket::PingReply => say!(lang, "alive", "存活"),
    }
}

fn of_request(request: &Request) -> String {
    match request {
        Request::SetData { path, data, .. } => format!("set {}", assignment(path, data)),
        _ => Label::from(request).to_string(),
    }
}
