//! Messages in words.

use lamplight_scene::model::{Field, Tone};
use lamplight_scene::portray::Face;
use lamplight_scene::{Lang, say, word};

use super::commands;
use crate::describe::{resolution_text, result_text, state_text};
use crate::protocol::{Call, ClientPacket, Label, Message, Packet, SyncMode};

/// The look of the kind of message at this position of [`Message::KINDS`].
pub fn face(kind: u8) -> Face {
    let (letter, tone, answer) = match Message::KINDS.get(usize::from(kind)).copied().unwrap_or_default() {
        "NOTIFICATION" => ('V', Tone::Contender, false),
        "FOLLOWERINFO" => ('F', Tone::Contender, false),
        "LEADERINFO" => ('E', Tone::Contender, false),
        "ACKEPOCH" => ('E', Tone::Contender, true),
        "DIFF" => ('D', Tone::Member, false),
        "TRUNC" => ('T', Tone::Member, false),
        "SNAP" => ('S', Tone::Member, false),
        "NEWLEADER" => ('N', Tone::Leader, false),
        "ACKLD" => ('N', Tone::Leader, true),
        "UPTODATE" => ('U', Tone::Good, false),
        "PROPOSAL" => ('P', Tone::Member, false),
        "ACK" => ('A', Tone::Good, true),
        "COMMIT" => ('C', Tone::Good, false),
        "FORWARD" => ('R', Tone::Member, false),
        "RESOLVED" => ('R', Tone::Member, true),
        "PING" => ('H', Tone::Plain, false),
        "PONG" => ('H', Tone::Plain, true),
        "Connect" => ('S', Tone::Plain, false),
        "Connected" => ('S', Tone::Plain, true),
        "Expired" => ('S', Tone::Contender, true),
        "ClientRequest" => ('R', Tone::Plain, false),
        "ClientResponse" => ('R', Tone::Plain, true),
        "WatchEvent" => ('W', Tone::Contender, false),
        _ => ('X', Tone::Contender, false),
    };
    Face { letter, tone, answer }
}

type Pairs = Vec<(&'static str, String)>;

fn joined(items: impl ExactSizeIterator<Item = String>) -> String {
    const SHOWN_MAX: usize = 6;
    let more = if items.len() > SHOWN_MAX { " …" } else { "" };
    let items: Vec<String> = items.take(SHOWN_MAX).collect();
    format!("[{}{more}]", items.join(" "))
}

fn quorum_pairs(packet: &Packet, lang: Lang) -> Pairs {
    let (epoch_name, session_name) = (word!(lang, "epoch", "纪元"), word!(lang, "session", "会话"));
    match packet {
        Packet::FollowerInfo { accepted_epoch } => vec![("acceptedEpoch", accepted_epoch.to_string())],
        Packet::LeaderInfo { epoch } | Packet::NewLeader { epoch } => vec![(epoch_name, epoch.to_string())],
        Packet::AckEpoch { current_epoch, last_zxid, .. } => {
            vec![("currentEpoch", current_epoch.to_string()), ("lastZxid", last_zxid.to_string())]
        }
        Packet::History { mode, txns } => {
            let start = match mode {
                SyncMode::Diff => None,
                SyncMode::Trunc(zxid) => Some((word!(lang, "to", "截断至"), zxid.to_string())),
                SyncMode::Snap(tree) => Some((word!(lang, "as of", "快照至"), tree.last_zxid().to_string())),
            };
            let txns =
                (word!(lang, "transactions", "事务"), joined(txns.iter().map(|txn| txn.zxid.to_string())));
            start.into_iter().chain([txns]).collect()
        }
        Packet::AckNewLeader(zxid) | Packet::UpToDate(zxid) | Packet::Ack(zxid) | Packet::Commit(zxid) => {
            vec![("zxid", zxid.to_string())]
        }
        Packet::Proposal(txn) => {
            vec![
                ("zxid", txn.zxid.to_string()),
                (word!(lang, "change", "变更"), Label::from(&txn.change).to_string()),
            ]
        }
        Packet::Request { call, .. } => vec![match call {
            Call::Open => (session_name, say!(lang, "new", "新建")),
            Call::Resume(session, _) => (session_name, session.to_string()),
            Call::Write(_, request) => (word!(lang, "request", "请求"), Label::from(request).to_string()),
        }],
        Packet::Resolved { resolution, .. } => {
            vec![(word!(lang, "result", "结果"), resolution_text(resolution, lang).to_owned())]
        }
        Packet::PingReply(sessions) if !sessions.is_empty() => {
            vec![(word!(lang, "live sessions", "活跃会话"), joined(sessions.iter().map(ToString::to_string)))]
        }
        Packet::Ping | Packet::PingReply(_) => Vec::new(),
    }
}

fn client_pairs(packet: &ClientPacket, lang: Lang) -> Pairs {
    let session_name = word!(lang, "session", "会话");
    match packet {
        ClientPacket::Connect { session, last_zxid, watches, .. } => vec![
            (session_name, session.map_or_else(|| say!(lang, "new", "新建"), |session| session.to_string())),
            ("lastZxidSeen", last_zxid.to_string()),
            (word!(lang, "watches", "监视"), joined(watches.iter().map(|watch| watch.path.to_string()))),
        ],
        ClientPacket::Connected { session, zxid, .. } => {
            vec![(session_name, session.to_string()), ("zxid", zxid.to_string())]
        }
        ClientPacket::Request(request) => vec![(word!(lang, "request", "请求"), commands::text(request))],
        ClientPacket::Response { zxid, result } => {
            vec![("zxid", zxid.to_string()), (word!(lang, "result", "结果"), result_text(result, lang))]
        }
        ClientPacket::Event(event) => {
            vec![
                (word!(lang, "type", "类型"), format!("{:?}", event.kind)),
                (word!(lang, "path", "路径"), event.path.to_string()),
            ]
        }
        ClientPacket::Expired | ClientPacket::Ping | ClientPacket::PingReply => Vec::new(),
    }
}

fn pairs(message: &Message, lang: Lang) -> Pairs {
    match message {
        Message::Notification(notification) => {
            vec![
                (word!(lang, "state", "状态"), state_text(notification.state).to_owned()),
                (word!(lang, "round", "轮次"), notification.round.to_string()),
                (word!(lang, "vote", "选票"), notification.vote.leader.to_string()),
                (word!(lang, "epoch", "纪元"), notification.vote.epoch.to_string()),
                ("zxid", notification.vote.zxid.to_string()),
            ]
        }
        Message::Quorum(segment) => {
            segment.message().map(|packet| quorum_pairs(packet, lang)).unwrap_or_default()
        }
        Message::Client(segment) => {
            segment.message().map(|packet| client_pairs(packet, lang)).unwrap_or_default()
        }
    }
}

/// A message's kind and fields in one phrase.
pub fn message_text(message: &Message, lang: Lang) -> String {
    let kind = Message::KINDS.get(usize::from(message.kind())).copied().unwrap_or_default();
    let pairs: Vec<String> =
        pairs(message, lang).iter().map(|(name, value)| format!("{name} {value}")).collect();
    if pairs.is_empty() {
        return kind.to_owned();
    }
    say!(lang, "{kind} ({})", "{kind}（{}）", pairs.join(word!(lang, ", ", "，")))
}

/// A message's fields, with its position on its connection.
pub fn message_fields(message: &Message, lang: Lang) -> Vec<Field> {
    let sequence = match message {
        Message::Notification(_) => None,
        Message::Quorum(segment) => segment.sequence(),
        Message::Client(segment) => segment.sequence(),
    };
    let sequence = sequence.map(|number| (word!(lang, "sequence number", "序号"), number.to_string()));
    pairs(message, lang).into_iter().chain(sequence).map(|(name, value)| Field::shown(name, value)).collect()
}
