//! HDFS's messages, records, responses and timers as they appear in findings.

use lamplight_check::{evidence, evidence_word};

use crate::check::words::{Worded, list};
use crate::protocol::hdfs::block::{Inode, Lease};
use crate::protocol::hdfs::{
    Answer, Block, Call, Chunk, Error, Hdfs, Message, Obstacle, Order, Record, Replica, ReplicaState,
    Response, Stage, Timer,
};

fn block(Block { id, stamp, length }: Block) -> String {
    evidence!("{id} with stamp {stamp} and length {length}", "{id}，世代戳 {stamp}，长度 {length}")
}

fn summary((version, state): (Block, ReplicaState)) -> String {
    let state = match state {
        ReplicaState::Finalized => evidence_word!("finalized", "已定稿"),
        ReplicaState::BeingWritten => "RBW",
        ReplicaState::WaitingForRecovery => "RWR",
    };
    evidence!("{}, {state}", "{}，{state}", block(version))
}

fn replica(replica: &Replica) -> String {
    format!("{}: “{}”", summary(replica.summary()), Chunk::text(&replica.chunks))
}

fn inode(inode: &Inode) -> String {
    let lease = match inode.lease {
        Lease::Closed => evidence!("closed", "已关闭"),
        Lease::Held(writer, _) => evidence!("leased to {writer}", "租给 {writer}"),
        Lease::Recovering(_) => evidence!("in recovery", "恢复中"),
    };
    let (blocks, pipeline) = (list(inode.blocks.iter().copied().map(block)), list(&inode.pipeline));
    evidence!("{lease}, blocks {blocks}, pipeline {pipeline}", "{lease}，块 {blocks}，流水线 {pipeline}")
}

fn error(error: Error) -> &'static str {
    match error {
        Error::Invalid => evidence_word!("invalid name or text", "文件名或文本无效"),
        Error::NotFound => evidence_word!("no such file", "文件不存在"),
        Error::NotOpen => evidence_word!("the file is not open", "文件未打开"),
        Error::Busy => evidence_word!("another writer holds the lease", "另一个写入者持有租约"),
        Error::LeaseLost => evidence_word!("the lease has ended", "租约已结束"),
        Error::Full => evidence_word!("too many files or blocks", "文件或块太多"),
        Error::BlockMissing => evidence_word!("a block has no known replica", "某个块没有已知副本"),
        Error::PipelineFailed => evidence_word!("the pipeline has failed", "流水线已失败"),
        Error::TimedOut => evidence_word!("timed out", "已超时"),
    }
}

fn response(response: &Response) -> String {
    match response {
        Response::Done => evidence!("done", "完成"),
        Response::Opened(opened) => inode(opened),
        Response::Allocated(new, nodes) => {
            format!("{}: {}", block(*new), list(nodes.iter().map(|(node, _)| node)))
        }
        Response::Stamp(stamp) => evidence!("stamp {stamp}", "世代戳 {stamp}"),
        Response::Locations(_, blocks) => {
            list(blocks.iter().map(|(block, nodes, _)| format!("{}: {}", block.id, list(nodes))))
        }
        Response::Later(Obstacle::SafeMode) => evidence!("in safe mode", "处于安全模式"),
        Response::Later(Obstacle::Recovering) => {
            evidence!("lease recovery must finish first", "须先完成租约恢复")
        }
        Response::Later(Obstacle::TooFewNodes) => evidence!("too few DataNodes", "DataNode 太少"),
        Response::Later(Obstacle::TooFewReplicas) => evidence!("too few replicas", "副本太少"),
        Response::Refused(why) => error(*why).to_owned(),
        Response::DataNode(node) => node.to_string(),
    }
}

fn order(order: &Order) -> String {
    match order {
        Order::Report(_) => evidence!("send a block report", "发送块报告"),
        Order::Invalidate(id) => evidence!("delete {id}", "删除 {id}"),
        Order::Transfer(Block { id, .. }, to) => evidence!("copy {id} to {to}", "把 {id} 复制到 {to}"),
        Order::Recover(Block { id, .. }, stamp, _) => {
            evidence!("recover {id} with ID {stamp}", "以 ID {stamp} 恢复 {id}")
        }
    }
}

impl Worded for Hdfs {
    fn content_words(message: &Message) -> String {
        match message {
            Message::Call(
                caller,
                Call::AddBlock(Some(last), _) | Call::Complete(Some(last)) | Call::UpdatePipeline(last, _),
            ) => format!("{}: {}", caller.file, block(*last)),
            Message::Call(caller, _) => caller.file.to_string(),
            Message::Response(_, result) => response(result),
            Message::RenewLease(_) | Message::Heartbeat(_) => String::new(),
            Message::Downstream(envelope, Stage::Packet { chunks, sync }) => {
                format!(
                    "{}: “{}”{}",
                    block(envelope.block),
                    Chunk::text(chunks),
                    if *sync { " + fsync" } else { "" }
                )
            }
            Message::Downstream(envelope, _) => block(envelope.block),
            Message::Ack(id, _, None) => id.to_string(),
            Message::Ack(id, _, Some(node)) => evidence!("{id} failed at {node}", "{id} 在 {node} 处失败"),
            Message::BlockData(_, Some(chunks)) | Message::PartialReplica(_, chunks) => {
                format!("“{}”", Chunk::text(chunks))
            }
            Message::BlockData(_, None) | Message::ReplicaInfo(_, None) => {
                evidence!("no replica", "没有副本")
            }
            Message::BadBlock(Block { id, .. }, node) => evidence!("{id} on {node}", "{node} 上的 {id}"),
            Message::Commands(_, orders) => list(orders.iter().map(order)),
            Message::BlockReport(_, _, replicas) => evidence!("replicas: {}", "副本数：{}", replicas.len()),
            Message::IncrementalReport(_, id, None) => evidence!("{id} deleted", "{id} 已删除"),
            Message::IncrementalReport(_, _, Some(held)) | Message::ReplicaInfo(_, Some(held)) => {
                summary(*held)
            }
            Message::Transfer(copy) => replica(copy),
            Message::CopyReplica(request) => order(&Order::Transfer(request.block, request.target)),
            Message::ReadBlock(_, about)
            | Message::InitRecovery(about)
            | Message::UpdateReplica(about)
            | Message::ReplicaUpdated(about)
            | Message::CommitSync(about) => block(*about),
        }
    }

    fn record_words(record: &Record) -> String {
        match record {
            Record::Image(_) => "fsimage".to_owned(),
            Record::Edit(name, None, _) => evidence!("delete {name}", "删除 {name}"),
            Record::Edit(name, Some(edited), _) => format!("{name}: {}", inode(edited)),
            Record::Replica(stored) => replica(stored),
            Record::Deleted(id) => evidence!("delete {id}", "删除 {id}"),
        }
    }

    fn answer_words(answer: &Answer) -> String {
        match answer {
            Answer::Written { offset, .. } => {
                evidence!("written at offset {offset}", "已写入偏移量 {offset} 处")
            }
            Answer::Data(_, text) => evidence!("contents: {text}", "内容：{text}"),
            Answer::Done => evidence!("done", "完成"),
            Answer::Failed(why) => error(*why).to_owned(),
            Answer::Unavailable => evidence!("unavailable", "不可用"),
        }
    }

    fn timer_words(timer: Timer) -> &'static str {
        match timer {
            Timer::Check => evidence_word!("check", "检查"),
            Timer::Heartbeat => evidence_word!("heartbeat", "心跳"),
            Timer::Recovery => evidence_word!("recovery", "恢复"),
            Timer::Retry => evidence_word!("retry", "重试"),
            Timer::Renewal => evidence_word!("renewal", "续租"),
        }
    }
}
