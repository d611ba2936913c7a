//! How messages, records and errors look and read.

use lamplight_protocol::Participant;
use lamplight_scene::model::Tone;
use lamplight_scene::names::Names;
use lamplight_scene::portray::Face;
use lamplight_scene::{Lang, say, word};

use crate::protocol::hdfs::block::Lease;
use crate::protocol::hdfs::{
    Block, Call, Chunk, Error, Hdfs, Message, Obstacle, Order, Record, Replica, ReplicaState, Response, Stage,
};
use crate::scene::list;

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

pub(super) fn error_text(error: Error, lang: Lang) -> &'static str {
    match error {
        Error::Invalid => word!(
            lang,
            "names and text must be 1 to 8 letters from a to z",
            "文件名和文本必须是 1 到 8 个小写字母"
        ),
        Error::NotFound => word!(lang, "no such file", "文件不存在"),
        Error::NotOpen => word!(lang, "this writer does not have the file open", "该写入者没有打开此文件"),
        Error::Busy => word!(lang, "another writer holds the lease", "另一个写入者持有租约"),
        Error::LeaseLost => word!(lang, "the writer's lease has ended", "写入者的租约已结束"),
        Error::Full => word!(
            lang,
            "the limit of 8 files, or 8 blocks per file, is reached",
            "已达到 8 个文件或每个文件 8 个块的上限"
        ),
        Error::BlockMissing => word!(lang, "a block has no known replica", "某个块没有已知副本"),
        Error::PipelineFailed => {
            word!(lang, "too few DataNodes are left in the pipeline", "流水线中剩下的 DataNode 太少")
        }
        Error::TimedOut => word!(lang, "timed out", "已超时"),
    }
}

pub(super) fn obstacle_text(obstacle: Obstacle, lang: Lang) -> &'static str {
    match obstacle {
        Obstacle::SafeMode => word!(lang, "the NameNode is in safe mode", "NameNode 处于安全模式"),
        Obstacle::Recovering => word!(lang, "lease recovery must finish first", "须先完成租约恢复"),
        Obstacle::TooFewNodes => word!(lang, "too few DataNodes are available", "可用的 DataNode 太少"),
        Obstacle::TooFewReplicas => word!(lang, "too few finalized replicas are known", "已知的定稿副本太少"),
    }
}

pub(super) fn lease_text(lease: Lease, names: &dyn Names) -> String {
    let lang = names.lang();
    match lease {
        Lease::Closed => say!(lang, "closed", "已关闭"),
        Lease::Held(writer, _) => tell!(names, [writer] "leased to {writer}", "租给 {writer}"),
        Lease::Recovering(_) => say!(lang, "in recovery", "恢复中"),
    }
}

fn version(Block { id, stamp, .. }: Block, lang: Lang) -> String {
    say!(lang, "{id}, stamp {stamp}", "{id}，世代戳 {stamp}")
}

fn sized(block: Block, lang: Lang) -> String {
    say!(lang, "{}, length {}", "{}，长度 {}", version(block, lang), block.length)
}

fn state_text(state: ReplicaState, lang: Lang) -> &'static str {
    match state {
        ReplicaState::Finalized => word!(lang, "finalized", "已定稿"),
        ReplicaState::BeingWritten => "RBW",
        ReplicaState::WaitingForRecovery => "RWR",
    }
}

pub(super) fn replica_text(replica: &Replica, lang: Lang) -> String {
    let (text, state) = (Chunk::text(&replica.chunks), state_text(replica.state, lang));
    let corrupt =
        if Chunk::are_intact(&replica.chunks) { "" } else { word!(lang, ", corrupt", "，已损坏") };
    say!(
        lang,
        "{}, {state}, “{text}”{corrupt}",
        "{}，{state}，“{text}”{corrupt}",
        version(replica.block(), lang)
    )
}

fn order_text(order: &Order, names: &dyn Names) -> String {
    let lang = names.lang();
    match order {
        Order::Report(_) => say!(lang, "send a block report", "发送块报告"),
        Order::Invalidate(id) => say!(lang, "delete {id}", "删除 {id}"),
        Order::Transfer(Block { id, .. }, to) => {
            say!(lang, "copy {id} to {}", "把 {id} 复制到 {}", names.of(*to))
        }
        Order::Recover(Block { id, .. }, stamp, _) => {
            say!(lang, "recover {id} with ID {stamp}", "以 ID {stamp} 恢复 {id}")
        }
    }
}

/// What a message says besides its kind.
pub(super) fn content(message: &Message, names: &dyn Names) -> String {
    let lang = names.lang();
    let none = || say!(lang, "no replica", "没有副本");
    match message {
        Message::Call(_, Call::UpdatePipeline(block, nodes)) => {
            format!("{}: {}", version(*block, lang), list(nodes.clone(), names))
        }
        Message::Call(caller, _) => caller.file.to_string(),
        Message::Response(_, response) => match response {
            Response::Done => say!(lang, "done", "完成"),
            Response::Opened(_) => say!(lang, "lease granted", "已授予租约"),
            Response::Allocated(block, nodes) => {
                format!("{}: {}", version(*block, lang), list(nodes.iter().map(|(node, _)| *node), names))
            }
            Response::Stamp(stamp) => say!(lang, "stamp {stamp}", "世代戳 {stamp}"),
            Response::Locations(_, blocks) => say!(lang, "blocks: {}", "块数：{}", blocks.len()),
            Response::Later(obstacle) => obstacle_text(*obstacle, lang).to_owned(),
            Response::DataNode(node) => names.of(*node),
            Response::Refused(error) => error_text(*error, lang).to_owned(),
        },
        Message::RenewLease(_) => say!(lang, "still writing", "仍在写入"),
        Message::Heartbeat(_) => say!(lang, "alive", "存活"),
        Message::Downstream(envelope, Stage::Packet { chunks, sync }) => {
            format!(
                "{}: “{}”{}",
                version(envelope.block, lang),
                Chunk::text(chunks),
                if *sync { " + fsync" } else { "" }
            )
        }
        Message::Downstream(envelope, _) => version(envelope.block, lang),
        Message::Ack(id, _, None) => id.to_string(),
        Message::Ack(id, _, Some(node)) => {
            say!(lang, "{id} failed at {}", "{id} 在 {} 处失败", names.of(*node))
        }
        Message::ReadBlock(_, block) | Message::InitRecovery(block) => version(*block, lang),
        Message::BlockData(_, Some(chunks)) => format!("“{}”", Chunk::text(chunks)),
        Message::BlockData(_, None) => say!(lang, "no readable replica", "没有可读的副本"),
        Message::BadBlock(Block { id, .. }, node) => {
            say!(lang, "{id} on {}", "{} 上的 {id}", names.of(*node))
        }
        Message::Commands(_, orders) => {
            Vec::from_iter(orders.iter().map(|order| order_text(order, names))).join(word!(lang, "; ", "；"))
        }
        Message::BlockReport(_, _, replicas) => say!(lang, "replicas: {}", "副本数：{}", replicas.len()),
        Message::IncrementalReport(_, id, None) => say!(lang, "{id} deleted", "{id} 已删除"),
        Message::IncrementalReport(_, _, replica) | Message::ReplicaInfo(_, replica) => replica
            .map_or_else(none, |(block, state)| {
                say!(lang, "{}, {}", "{}，{}", sized(block, lang), state_text(state, lang))
            }),
        Message::CopyReplica(request) => order_text(&Order::Transfer(request.block, request.target), names),
        Message::PartialReplica(request, chunks) => {
            format!("{}: “{}”", version(request.block, lang), Chunk::text(chunks))
        }
        Message::Transfer(replica) => replica_text(replica, lang),
        Message::UpdateReplica(block) | Message::ReplicaUpdated(block) | Message::CommitSync(block) => {
            sized(*block, lang)
        }
    }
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

pub(super) fn record_text(record: &Record, lang: Lang) -> String {
    match record {
        Record::Image(_) => "fsimage".to_owned(),
        Record::Edit(name, None, _) => say!(lang, "delete {name}", "删除 {name}"),
        Record::Edit(name, Some(inode), _) => {
            let last =
                inode.blocks.last().map(|block| format!("; {}", sized(*block, lang))).unwrap_or_default();
            format!("{name} {}{last}", lease_text(inode.lease, &lang))
        }
        Record::Replica(replica) => replica_text(replica, lang),
        Record::Deleted(id) => say!(lang, "delete {id}", "删除 {id}"),
    }
}
