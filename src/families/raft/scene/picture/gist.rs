//! The key field of each message.

use lamplight_protocol::key_value::Store;
use lamplight_scene::{Lang, say};

use crate::protocol::Message;
use crate::protocol::message::AppendResult;

pub(crate) fn gist(message: &Message<Store>, lang: Lang) -> String {
    match message.content() {
        Message::PreVote { term, last_log_index, .. } | Message::RequestVote { term, last_log_index, .. }
            if *last_log_index > 0 =>
        {
            say!(lang, "term {term}, last entry {last_log_index}", "任期 {term}，末条目 {last_log_index}")
        }
        Message::PreVoteResponse { vote_granted, .. } | Message::RequestVoteResponse { vote_granted, .. } => {
            if *vote_granted {
                say!(lang, "granted", "同意")
            } else {
                say!(lang, "refused", "拒绝")
            }
        }
        Message::AppendEntries(append) if !append.entries.is_empty() => {
            let first = append.previous_log_index.saturating_add(1);
            match append.previous_log_index.saturating_add(append.entries.len()) {
                last if last == first => say!(lang, "entry {first}", "条目 {first}"),
                last => say!(lang, "entries {first}–{last}", "条目 {first}–{last}"),
            }
        }
        Message::AppendEntriesResponse { result, .. } => match result {
            AppendResult::Matched { match_index: 0 } | AppendResult::OldTerm => {
                say!(lang, "term {}", "任期 {}", message.term())
            }
            AppendResult::Matched { match_index } => {
                say!(lang, "has entry {match_index}", "已有条目 {match_index}")
            }
            AppendResult::Rejected { .. } => say!(lang, "mismatch", "不匹配"),
        },
        Message::InstallSnapshot(install) => {
            say!(lang, "up to entry {}", "至条目 {}", install.last_included_index)
        }
        Message::InstallSnapshotResponse { installed: true, .. } => say!(lang, "installed", "已安装"),
        Message::InstallSnapshotResponse { bytes_received, .. } => {
            say!(lang, "{bytes_received} bytes", "{bytes_received} 字节")
        }
        Message::ReadIndexResponse { read_index: Some(index), .. } => {
            say!(lang, "index {index}", "索引 {index}")
        }
        Message::ReadIndexResponse { read_index: None, .. } => say!(lang, "refused", "拒绝"),
        _ => say!(lang, "term {}", "任期 {}", message.term()),
    }
}
