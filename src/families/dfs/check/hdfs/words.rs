//! HDFS's findings use the narration's words, except where those omit a field that a contract compares.

use lamplight_check::evidence;
use lamplight_check::evidence::language;

use crate::check::words::{Worded, list};
use crate::describe::hdfs as describe;
use crate::protocol::hdfs::block::Inode;
use crate::protocol::hdfs::{Answer, Block, Call, Chunk, Hdfs, Message, Record, Response, Stage, Timer};

fn block(Block { id, stamp, length }: Block) -> String {
    evidence!("{id} with stamp {stamp} and length {length}", "{id}，世代戳 {stamp}，长度 {length}")
}

fn inode(inode: &Inode) -> String {
    let lease = describe::lease_text(inode.lease, language(), &|node| node.to_string());
    let (blocks, pipeline) = (list(inode.blocks.iter().copied().map(block)), list(&inode.pipeline));
    evidence!("{lease}, blocks {blocks}, pipeline {pipeline}", "{lease}，块 {blocks}，流水线 {pipeline}")
}

impl Worded for Hdfs {
    fn content_words(message: &Message) -> String {
        match message {
            Message::Call(
                caller,
                Call::AddBlock(Some(last), _) | Call::Complete(Some(last)) | Call::UpdatePipeline(last, _),
            ) => format!("{}: {}", caller.file, block(*last)),
            Message::Response(_, Response::Opened(opened)) => inode(opened),
            Message::Response(_, Response::Allocated(new, nodes)) => {
                format!("{}: {}", block(*new), list(nodes.iter().map(|(node, _)| node)))
            }
            Message::Response(_, Response::Locations(_, blocks)) => {
                list(blocks.iter().map(|(block, nodes, _)| format!("{}: {}", block.id, list(nodes))))
            }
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
            Message::ReadBlock(_, about) | Message::InitRecovery(about) => block(*about),
            _ => describe::content(message, language(), &|node| node.to_string()),
        }
    }

    fn record_words(record: &Record) -> String {
        match record {
            Record::Edit(name, Some(edited), _) => format!("{name}: {}", inode(edited)),
            _ => describe::record_text(record, language()),
        }
    }

    fn answer_words(answer: &Answer) -> String {
        match answer {
            Answer::Data(_, text) => evidence!("contents: {text}", "内容：{text}"),
            _ => describe::answer_text(answer, language()),
        }
    }

    fn timer_words(timer: Timer) -> &'static str {
        describe::timer_name(timer, language())
    }
}
