//! Packets and results as they appear in findings. ZooKeeper's own names are the same in both languages.

use lamplight_check::evidence;
use lamplight_check::evidence::language;

use crate::describe::{result_text, state_text};
use crate::protocol::{
    ClientPacket, Error, Label, Notification, Packet, Reply, SessionId, SyncKind, Timer, Vote, Watch,
    WatchEvent,
};

/// A longer list ends in an ellipsis.
const ITEMS_MAX: usize = 6;

pub(super) fn list(mut items: impl Iterator<Item = String>) -> String {
    let mut shown: Vec<String> = items.by_ref().take(ITEMS_MAX).collect();
    shown.extend(items.next().map(|_| "…".to_owned()));
    format!("[{}]", shown.join(", "))
}

pub(super) fn session(session: Option<SessionId>) -> String {
    session.map_or_else(|| evidence!("(none)", "（无）"), |session| session.to_string())
}

pub(super) fn watches<'a>(watches: impl IntoIterator<Item = &'a Watch>) -> String {
    list(watches.into_iter().map(|watch| watch.path.to_string()))
}

pub(super) fn timer(timer: Timer) -> &'static str {
    Timer::NAMES.get(usize::from(timer.index())).copied().unwrap_or_default()
}

pub(super) fn notification(notification: Notification) -> String {
    let Notification { state: sender, round, vote: Vote { epoch, zxid, leader } } = notification;
    evidence!(
        "a vote for {leader} ({}, round {round}, epoch {epoch}, zxid {zxid})",
        "投给 {leader} 的选票（{}，第 {round} 轮，纪元 {epoch}，zxid {zxid}）",
        state_text(sender)
    )
}

pub(super) fn sync_kind(kind: SyncKind) -> String {
    match kind {
        SyncKind::Diff => "DIFF".to_owned(),
        SyncKind::Trunc(zxid) => format!("TRUNC {zxid}"),
        SyncKind::Snap(zxid) => format!("SNAP {zxid}"),
    }
}

pub(super) fn packet(packet: &Packet) -> String {
    match packet {
        Packet::FollowerInfo { accepted_epoch } => format!("FOLLOWERINFO {accepted_epoch}"),
        Packet::LeaderInfo { epoch } => format!("LEADERINFO {epoch}"),
        Packet::AckEpoch { current_epoch, last_zxid, .. } => {
            format!("ACKEPOCH (currentEpoch {current_epoch}, lastZxid {last_zxid})")
        }
        Packet::History { mode, .. } => sync_kind(mode.kind()),
        Packet::NewLeader { epoch } => format!("NEWLEADER {epoch}"),
        Packet::AckNewLeader(zxid) => format!("ACKLD {zxid}"),
        Packet::UpToDate(zxid) => format!("UPTODATE {zxid}"),
        Packet::Proposal(txn) => format!("PROPOSAL {}", txn.zxid),
        Packet::Ack(zxid) => format!("ACK {zxid}"),
        Packet::Commit(zxid) => format!("COMMIT {zxid}"),
        Packet::Request { .. } => "FORWARD".to_owned(),
        Packet::Resolved { .. } => "RESOLVED".to_owned(),
        Packet::Ping => "PING".to_owned(),
        Packet::PingReply(alive) => {
            evidence!(
                "PONG (live sessions {})",
                "PONG（活跃会话 {}）",
                list(alive.iter().map(ToString::to_string))
            )
        }
    }
}

pub(super) fn client_packet(packet: &ClientPacket) -> String {
    match packet {
        ClientPacket::Connect { session: resumed, epoch, last_zxid, watches: kept, .. } => evidence!(
            "Connect (session {}, epoch {epoch}, zxid {last_zxid}, watches {})",
            "Connect（会话 {}，纪元 {epoch}，zxid {last_zxid}，监视 {}）",
            session(*resumed),
            watches(kept)
        ),
        ClientPacket::Connected { session, epoch, zxid } => evidence!(
            "Connected (session {session}, epoch {epoch}, zxid {zxid})",
            "Connected（会话 {session}，纪元 {epoch}，zxid {zxid}）"
        ),
        ClientPacket::Expired => "Expired".to_owned(),
        ClientPacket::Request(request) => format!("“{}”", Label::from(request)),
        ClientPacket::Response { zxid, result: sent } => {
            evidence!("a response as of {zxid} ({})", "截至 {zxid} 的响应（{}）", result(sent))
        }
        ClientPacket::Event(fired) => event(fired),
        ClientPacket::Ping => "PING".to_owned(),
        ClientPacket::PingReply => "PONG".to_owned(),
    }
}

pub(super) fn event(WatchEvent { kind, path }: &WatchEvent) -> String {
    evidence!("{kind:?} for {path}", "{path} 的 {kind:?} 事件")
}

pub(super) fn result(result: &Result<Reply, Error>) -> String {
    let text = result_text(result, language());
    match result {
        Ok(Reply::Stat(_) | Reply::Data { .. } | Reply::Children(_)) | Err(_) => text,
        Ok(_) => format!("“{text}”"),
    }
}
