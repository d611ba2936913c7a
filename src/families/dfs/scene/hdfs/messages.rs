//! How messages look and read.

use lamplight_protocol::Participant;
use lamplight_scene::model::Tone;
use lamplight_scene::names::Names;
use lamplight_scene::portray::Face;
use lamplight_scene::{Lang, say};

use crate::describe::hdfs as describe;
use crate::protocol::hdfs::{Block, Chunk, Hdfs, Message, Order, Replica, Response, Stage};

fn kind_name(kind: u8) -> &'static str {
    Hdfs::MESSAGE_KINDS.get(usize::from(kind)).copied().unwrap_or_default()
}

/// Data is green, recovery is plum, routine traffic is gray, and calls to the NameNode are amber.
pub(super) fn face(kind: u8) -> Face {
    let name = kind_name(kind);
    let tone = match name {
        "Setup" | "Packet" | "LastPacket" | "Ack" | "ReadBlock" | "BlockData" | "Transfer"
        | "CopyReplica" | "PartialReplica" => Tone::Good,
        "InitRecovery" | "ReplicaInfo" | "UpdateReplica" | "ReplicaUpdated" | "CommitSync" => Tone::Contender,
        "Heartbeat" | "Commands" | "BlockReport" | "IncrementalReport" | "RenewLease" => Tone::Plain,
        "BadBlock" => Tone::Bad,
        _ => Tone::Leader,
    };
    let answer =
        matches!(name, "Response" | "Ack" | "BlockData" | "Commands" | "ReplicaInfo" | "ReplicaUpdated");
    Face { letter: name.chars().next().unwrap_or('?'), tone, answer }
}

pub(super) fn content(message: &Message, names: &dyn Names) -> String {
    describe::content(message, names.lang(), &|node| names.of(node))
}

pub(super) fn gist(message: &Message, lang: Lang) -> String {
    match message {
        Message::Downstream(_, Stage::Packet { chunks, .. })
        | Message::BlockData(_, Some(chunks))
        | Message::PartialReplica(_, chunks) => format!("“{}”", Chunk::text(chunks)),
        Message::Downstream(envelope, Stage::Reopen(_)) => {
            say!(lang, "stamp {}", "世代戳 {}", envelope.block.stamp)
        }
        Message::Downstream(envelope, _) => envelope.block.id.to_string(),
        Message::Call(caller, _) => say!(lang, "file {}", "文件 {}", caller.file),
        Message::Response(_, Response::Later(_)) => say!(lang, "try later", "稍后重试"),
        Message::Response(_, Response::Refused(_)) => say!(lang, "refused", "拒绝"),
        Message::Ack(_, _, Some(_)) => say!(lang, "failed", "失败"),
        Message::Response(_, Response::Allocated(block, _))
        | Message::ReadBlock(_, block)
        | Message::InitRecovery(block)
        | Message::BadBlock(block, _)
        | Message::ReplicaUpdated(block) => block.id.to_string(),
        Message::CopyReplica(request) => request.block.id.to_string(),
        Message::IncrementalReport(_, id, _) | Message::Transfer(Replica { id, .. }) => id.to_string(),
        Message::ReplicaInfo(_, Some((block, _)))
        | Message::UpdateReplica(block)
        | Message::CommitSync(block) => {
            say!(lang, "length {}", "长度 {}", block.length)
        }
        Message::Commands(_, orders) => match orders.first() {
            Some(Order::Report(_)) => say!(lang, "report", "报告"),
            Some(Order::Invalidate(id)) => say!(lang, "delete {id}", "删除 {id}"),
            Some(Order::Transfer(Block { id, .. }, _)) => say!(lang, "copy {id}", "复制 {id}"),
            Some(Order::Recover(Block { id, .. }, ..)) => say!(lang, "recover {id}", "恢复 {id}"),
            None => String::new(),
        },
        Message::Heartbeat(_) | Message::RenewLease(_) => String::new(),
        Message::Response(_, Response::DataNode(_)) => say!(lang, "a replacement", "替补节点"),
        _ => content(message, &lang),
    }
}

pub(super) fn text(message: &Message, names: &dyn Names) -> String {
    say!(names.lang(), "{} ({})", "{}（{}）", kind_name(Hdfs::message_kind(message)), content(message, names))
}
