//! The key field of each message.

use lamplight_scene::{Lang, say};

use super::applications::event_text;
use crate::protocol::{Call, ClientPacket, Label, Message, Packet, SyncMode};
use crate::scene::commands::result_text;
use crate::scene::tree::shorten;

pub(crate) fn gist(message: &Message, lang: Lang) -> String {
    match message {
        Message::Notification(notification) => {
            Some(say!(lang, "vote {}", "投给 {}", notification.vote.leader))
        }
        Message::Quorum(segment) => segment.message().and_then(|packet| of_packet(packet, lang)),
        Message::Client(segment) => segment.message().and_then(|packet| of_client_packet(packet, lang)),
    }
    .unwrap_or_default()
}

fn of_packet(packet: &Packet, lang: Lang) -> Option<String> {
    Some(match packet {
        Packet::FollowerInfo { accepted_epoch: epoch }
        | Packet::LeaderInfo { epoch }
        | Packet::NewLeader { epoch } => {
            say!(lang, "epoch {epoch}", "纪元 {epoch}")
        }
        Packet::AckEpoch { last_zxid, .. } => say!(lang, "has {last_zxid}", "已有 {last_zxid}"),
        Packet::History { mode: SyncMode::Diff, txns } => match txns.last() {
            Some(txn) => say!(lang, "up to {}", "至 {}", txn.zxid),
            None => say!(lang, "empty", "空"),
        },
        Packet::History { mode: SyncMode::Trunc(zxid), .. } => say!(lang, "to {zxid}", "至 {zxid}"),
        Packet::History { mode: SyncMode::Snap(tree), .. } => {
            say!(lang, "up to {}", "至 {}", tree.last_zxid())
        }
        Packet::AckNewLeader(zxid) | Packet::UpToDate(zxid) | Packet::Ack(zxid) | Packet::Commit(zxid) => {
            zxid.to_string()
        }
        Packet::Proposal(txn) => txn.zxid.to_string(),
        Packet::Request { call: Call::Write(_, request), .. } => Label::from(request).to_string(),
        Packet::Request { .. } => say!(lang, "session", "会话"),
        Packet::Resolved { .. } | Packet::Ping | Packet::PingReply(_) => return None,
    })
}

fn of_client_packet(packet: &ClientPacket, lang: Lang) -> Option<String> {
    Some(match packet {
        ClientPacket::Connect { session: None, .. } => say!(lang, "new session", "新会话"),
        ClientPacket::Connect { session: Some(session), .. } | ClientPacket::Connected { session, .. } => {
            say!(lang, "session {session}", "会话 {session}")
        }
        ClientPacket::Request(request) => Label::from(request).to_string(),
        ClientPacket::Response { result, .. } => shorten(&result_text(result, lang)),
        ClientPacket::Event(event) => event_text(event, lang),
        ClientPacket::Expired | ClientPacket::Ping | ClientPacket::PingReply => return None,
    })
}
