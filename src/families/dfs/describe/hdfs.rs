//! HDFS's timers, responses, messages and records.

use lamplight_check::evidence::{Lang, say, word};
use lamplight_protocol::NodeId;

use crate::protocol::hdfs::block::Lease;
use crate::protocol::hdfs::{
    Answer, Block, Call, Chunk, Error, Message, Obstacle, Order, Record, Replica, ReplicaState, Response,
    Stage, Timer,
};

/// Gives a node's ID or its role name.
type NodeName<'a> = &'a dyn Fn(NodeId) -> String;

fn list(nodes: impl IntoIterator<Item = NodeId>, lang: Lang, name: NodeName<'_>) -> String {
    Vec::from_iter(nodes.into_iter().map(name)).join(word!(lang, ", ", "、"))
}

pub(crate) fn timer_name(timer: Timer, lang: Lang) -> &'static str {
    match timer {
        Timer::Check => word!(lang, "check", "检查"),
        Timer::Heartbeat => word!(lang, "heartbeat", "心跳"),
        Timer::Recovery => word!(lang, "block recovery", "块恢复"),
        Timer::Retry => word!(lang, "retry", "重试"),
        Timer::Renewal => word!(lang, "lease renewal", "续租"),
    }
}

pub(crate) fn answer_text(answer: &Answer, lang: Lang) -> String {
    match answer {
        Answer::Written { offset, .. } => {
            say!(lang, "written at offset {offset}", "已写入偏移量 {offset} 处")
        }
        Answer::Data(_, text) => format!("“{text}”"),
        Answer::Done => say!(lang, "done", "完成"),
        Answer::Failed(error) => error_text(*error, lang).to_owned(),
        Answer::Unavailable => say!(lang, "unavailable", "不可用"),
    }
}

pub(crate) fn error_text(error: Error, lang: Lang) -> &'static str {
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

pub(crate) fn obstacle_text(obstacle: Obstacle, lang: Lang) -> &'static str {
    match obstacle {
        Obstacle::SafeMode => word!(lang, "the NameNode is in safe mode", "NameNode 处于安全模式"),
        Obstacle::Recovering => word!(lang, "lease recovery must finish first", "须先完成租约恢复"),
        Obstacle::TooFewNodes => word!(lang, "too few DataNodes are available", "可用的 DataNode 太少"),
        Obstacle::TooFewReplicas => word!(lang, "too few finalized replicas are known", "已知的定稿副本太少"),
    }
}

pub(crate) fn lease_text(lease: Lease, lang: Lang, name: NodeName<'_>) -> String {
    match lease {
        Lease::Closed => say!(lang, "closed", "已关闭"),
        Lease::Held(writer, _) => say!(lang, "leased to {}", "租给 {}", name(writer)),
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

pub(crate) fn replica_text(replica: &Replica, lang: Lang) -> String {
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

fn order_text(order: &Order, lang: Lang, name: NodeName<'_>) -> String {
    match order {
        Order::Report(_) => say!(lang, "send a block report", "发送块报告"),
        Order::Invalidate(id) => say!(lang, "delete {id}", "删除 {id}"),
        Order::Transfer(Block { id, .. }, to) => {
            say!(lang, "copy {id} to {}", "把 {id} 复制到 {}", name(*to))
        }
        Order::Recover(Block { id, .. }, stamp, _) => {
            say!(lang, "recover {id} with ID {stamp}", "以 ID {stamp} 恢复 {id}")
        }
    }
}

/// What a message says besides its kind.
pub(crate) fn content(message: &Message, lang: Lang, name: NodeName<'_>) -> String {
    let none = || say!(lang, "no replica", "没有副本");
    match message {
        Message::Call(_, Call::UpdatePipeline(block, nodes)) => {
            format!("{}: {}", version(*block, lang), list(nodes.clone(), lang, name))
        }
        Message::Call(caller, _) => caller.file.to_string(),
        Message::Response(_, response) => match response {
            Response::Done => say!(lang, "done", "完成"),
            Response::Opened(_) => say!(lang, "lease granted", "已授予租约"),
            Response::Allocated(block, nodes) => {
                format!(
                    "{}: {}",
                    version(*block, lang),
                    list(nodes.iter().map(|(node, _)| *node), lang, name)
                )
            }
            Response::Stamp(stamp) => say!(lang, "stamp {stamp}", "世代戳 {stamp}"),
            Response::Locations(_, blocks) => say!(lang, "blocks: {}", "块数：{}", blocks.len()),
            Response::Later(obstacle) => obstacle_text(*obstacle, lang).to_owned(),
            Response::DataNode(node) => name(*node),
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
            say!(lang, "{id} failed at {}", "{id} 在 {} 处失败", name(*node))
        }
        Message::ReadBlock(_, block) | Message::InitRecovery(block) => version(*block, lang),
        Message::BlockData(_, Some(chunks)) => format!("“{}”", Chunk::text(chunks)),
        Message::BlockData(_, None) => say!(lang, "no readable replica", "没有可读的副本"),
        Message::BadBlock(Block { id, .. }, node) => {
            say!(lang, "{id} on {}", "{} 上的 {id}", name(*node))
        }
        Message::Commands(_, orders) => {
            Vec::from_iter(orders.iter().map(|order| order_text(order, lang, name)))
                .join(word!(lang, "; ", "；"))
        }
        Message::BlockReport(_, _, replicas) => say!(lang, "replicas: {}", "副本数：{}", replicas.len()),
        Message::IncrementalReport(_, id, None) => say!(lang, "{id} deleted", "{id} 已删除"),
        Message::IncrementalReport(_, _, replica) | Message::ReplicaInfo(_, replica) => replica
            .map_or_else(none, |(block, state)| {
                say!(lang, "{}, {}", "{}，{}", sized(block, lang), state_text(state, lang))
            }),
        Message::CopyReplica(request) => {
            order_text(&Order::Transfer(request.block, request.target), lang, name)
        }
        Message::PartialReplica(request, chunks) => {
            format!("{}: “{}”", version(request.block, lang), Chunk::text(chunks))
        }
        Message::Transfer(replica) => replica_text(replica, lang),
        Message::UpdateReplica(block) | Message::ReplicaUpdated(block) | Message::CommitSync(block) => {
            sized(*block, lang)
        }
    }
}

pub(crate) fn record_text(record: &Record, lang: Lang) -> String {
    match record {
        Record::Image(_) => "fsimage".to_owned(),
        Record::Edit(name, None, _) => say!(lang, "delete {name}", "删除 {name}"),
        Record::Edit(name, Some(inode), _) => {
            let last =
                inode.blocks.last().map(|block| format!("; {}", sized(*block, lang))).unwrap_or_default();
            format!("{name} {}{last}", lease_text(inode.lease, lang, &|node| node.to_string()))
        }
        Record::Replica(replica) => replica_text(replica, lang),
        Record::Deleted(id) => say!(lang, "delete {id}", "删除 {id}"),
    }
}
