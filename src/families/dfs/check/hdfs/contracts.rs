//! Which contract each node of an HDFS cluster gets.

use lamplight_check::require;
use lamplight_protocol::NodeId;
use lamplight_protocol::wal::{Recovered, Tail};

use super::data_node::DataNodeContract;
use super::name_node::NameNodeContract;
use super::writer::WriterContract;
use crate::check::roles::{Contract, Contracted, Turn, Verdict};
use crate::protocol::hdfs::{Hdfs, Message, NAME_NODE, Record, Role};

impl Contracted for Hdfs {
    fn contract(turn: &Turn<'_, Self>, disk: Recovered<Record>) -> Verdict<Option<Box<dyn Contract<Self>>>> {
        let is_damaged = matches!(disk.tail, Tail::Damaged { .. });
        if turn.id.0 > turn.options.writers {
            require!(
                !is_damaged || turn.rewritten().is_some(),
                "keeps its damaged log",
                "保留了已损坏的日志"
            );
            let records = if is_damaged { &[] } else { disk.records.as_slice() };
            return Ok(Some(Box::new(DataNodeContract::start(turn, records)?)));
        }
        if turn.id != NAME_NODE {
            return Ok(Some(Box::new(WriterContract::new())));
        }
        let is_out = turn.node.0 == Role::Lost;
        if is_damaged || disk.records.is_empty() {
            require!(
                is_out,
                "serves the file system, although its edit log is lost or damaged",
                "的编辑日志已丢失或损坏，却仍提供文件系统服务"
            );
            return Ok(None);
        }
        require!(!is_out, "does not start, although its edit log is intact", "的编辑日志完好，却没有启动");
        Ok(Some(Box::new(NameNodeContract::start(turn, &disk.records)?)))
    }

    fn waiting(&self, skipped: usize) -> Vec<(NodeId, Message)> {
        self.held(skipped)
    }

    fn needs_sync(message: &Message) -> bool {
        matches!(
            message,
            Message::Response(..)
                | Message::Commands(..)
                | Message::Ack(_, _, None)
                | Message::BlockReport(..)
                | Message::IncrementalReport(..)
                | Message::ReplicaInfo(..)
                | Message::ReplicaUpdated(_)
                | Message::CommitSync(_)
        )
    }
}
