//! Raft's messages in words.

use lamplight_protocol::key_value::Store;
use lamplight_scene::Lang;
use lamplight_scene::model::Field;
use lamplight_scene::{say, word};

use super::payload_text;
use super::recovery::cluster_text;
use crate::protocol::message::AppendResult;
use crate::protocol::{MESSAGE_KINDS, Message};

fn kind(message: &Message<Store>) -> &'static str {
    MESSAGE_KINDS.get(usize::from(message.kind())).copied().unwrap_or_default()
}

pub(super) fn text(message: &Message<Store>, lang: Lang) -> String {
    let (kind, term) = (kind(message), message.term());
    let granted = |granted: bool| match granted {
        true => word!(lang, "yes", "同意"),
        false => word!(lang, "no", "拒绝"),
    };
    match message.content() {
        Message::PreVoteResponse { vote_granted, .. } | Message::RequestVoteResponse { vote_granted, .. } => {
            let answer = granted(*vote_granted);
            say!(lang, "{kind}: {answer} (term {term})", "{kind}：{answer}（任期 {term}）")
        }
        Message::AppendEntries(append) if !append.entries.is_empty() => {
            let (count, after) = (append.entries.len(), append.previous_log_index);
            say!(
                lang,
                "{kind}: {count} after index {after} (term {term})",
                "{kind}：索引 {after} 之后 {count} 条（任期 {term}）"
            )
        }
        Message::AppendEntriesResponse { result, .. } => match result {
            AppendResult::Matched { match_index } => {
                say!(
                    lang,
                    "{kind}: matchIndex {match_index} (term {term})",
                    "{kind}：matchIndex {match_index}（任期 {term}）"
                )
            }
            AppendResult::OldTerm => {
                say!(
                    lang,
                    "{kind}: stale term (current term {term})",
                    "{kind}：任期已过时（当前任期 {term}）"
                )
            }
            AppendResult::Rejected { previous_log_index, .. } => say!(
                lang,
                "{kind}: mismatch at index {previous_log_index} (term {term})",
                "{kind}：索引 {previous_log_index} 处不匹配（任期 {term}）"
            ),
        },
        Message::InstallSnapshot(install) => {
            let (to, from, all) = (install.last_included_index, install.offset_bytes, install.total_bytes);
            say!(
                lang,
                "{kind}: up to index {to}, byte {from} of {all} (term {term})",
                "{kind}：至索引 {to}，第 {from} / {all} 字节（任期 {term}）"
            )
        }
        Message::ReadIndexResponse { read_index, .. } => {
            let answer = read_index.map_or_else(|| granted(false).to_owned(), |index| index.to_string());
            say!(lang, "{kind}: {answer} (term {term})", "{kind}：{answer}（任期 {term}）")
        }
        _ => say!(lang, "{kind} (term {term})", "{kind}（任期 {term}）"),
    }
}

pub(super) fn fields(message: &Message<Store>, lang: Lang) -> Vec<Field> {
    let mut fields = vec![Field::shown(word!(lang, "term", "任期"), message.term().to_string())];
    let mut put = |name: &str, value: String| fields.push(Field::shown(name, value));
    let yes_no = |yes: bool| match yes {
        true => word!(lang, "yes", "是").to_owned(),
        false => word!(lang, "no", "否").to_owned(),
    };
    match message {
        Message::PreVote { last_log_index, last_log_term, .. }
        | Message::RequestVote { last_log_index, last_log_term, .. } => {
            put(word!(lang, "lastLogIndex", "lastLogIndex"), last_log_index.to_string());
            put(word!(lang, "lastLogTerm", "lastLogTerm"), last_log_term.to_string());
            if let Message::RequestVote { leadership_transfer: true, .. } = message {
                put(word!(lang, "leader transfer", "领导权移交"), yes_no(true));
            }
        }
        Message::PreVoteResponse { vote_granted, .. } | Message::RequestVoteResponse { vote_granted, .. } => {
            put(word!(lang, "voteGranted", "voteGranted"), yes_no(*vote_granted));
        }
        Message::AppendEntries(append) => {
            put(word!(lang, "prevLogIndex", "prevLogIndex"), append.previous_log_index.to_string());
            put(word!(lang, "prevLogTerm", "prevLogTerm"), append.previous_log_term.to_string());
            put(word!(lang, "leaderCommit", "leaderCommit"), append.leader_commit.to_string());
            put(word!(lang, "round", "轮次"), append.round.to_string());
            for (at, entry) in append.entries.as_slice().iter().enumerate() {
                let index = append.previous_log_index + 1 + at as u64;
                let (term, payload) = (entry.term, payload_text(&entry.payload, &lang));
                put(
                    &say!(lang, "entry {index}", "条目 {index}"),
                    say!(lang, "term {term}, {payload}", "任期 {term}，{payload}"),
                );
            }
        }
        Message::AppendEntriesResponse { round, result, counts, .. } => {
            match result {
                AppendResult::Matched { match_index } => {
                    put(word!(lang, "matchIndex", "matchIndex"), match_index.to_string());
                }
                AppendResult::OldTerm => {
                    put(word!(lang, "rejected", "拒绝"), word!(lang, "stale term", "任期已过时").to_owned());
                }
                AppendResult::Rejected { previous_log_index, hint_index, hint_term } => {
                    put(word!(lang, "mismatch at", "不匹配的索引"), previous_log_index.to_string());
                    put(word!(lang, "hint index", "提示索引"), hint_index.to_string());
                    put(word!(lang, "of term", "其任期"), hint_term.to_string());
                }
            }
            put(word!(lang, "round", "轮次"), round.to_string());
            put(word!(lang, "counts in quorum", "计入法定人数"), yes_no(*counts));
        }
        Message::InstallSnapshot(install) => {
            put(
                word!(lang, "lastIncludedIndex", "lastIncludedIndex"),
                install.last_included_index.to_string(),
            );
            put(word!(lang, "of term", "其任期"), install.last_included_term.to_string());
            put(word!(lang, "offset", "offset"), install.offset_bytes.to_string());
            put(word!(lang, "total bytes", "总字节数"), install.total_bytes.to_string());
        }
        Message::InstallSnapshotResponse {
            last_included_index,
            offset_bytes,
            bytes_received,
            installed,
            counts,
            ..
        } => {
            put(word!(lang, "lastIncludedIndex", "lastIncludedIndex"), last_included_index.to_string());
            put(word!(lang, "offset", "offset"), offset_bytes.to_string());
            put(word!(lang, "bytes received", "已收字节"), bytes_received.to_string());
            put(word!(lang, "installed", "已安装"), yes_no(*installed));
            put(word!(lang, "counts in quorum", "计入法定人数"), yes_no(*counts));
        }
        Message::TimeoutNow { .. } => {}
        Message::InCluster { cluster, message } => {
            put(word!(lang, "cluster", "集群"), cluster_text(*cluster, &lang));
            fields.extend(self::fields(message, lang).into_iter().skip(1));
        }
        Message::ReadIndex { read, .. } => put(word!(lang, "read ID", "读请求编号"), read.to_string()),
        Message::ReadIndexResponse { read, read_index, .. } => {
            put(word!(lang, "read ID", "读请求编号"), read.to_string());
            put(
                word!(lang, "read index", "读索引"),
                read_index.map_or_else(|| "–".to_owned(), |index| index.to_string()),
            );
        }
        Message::Readmit { incarnation, .. } => {
            put(word!(lang, "incarnation", "实例编号"), incarnation.to_string());
        }
    }
    fields
}
