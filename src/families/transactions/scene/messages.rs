//! How messages, timers and records look and read.

use lamplight_raft::protocol::group::{self, Payload};
use lamplight_scene::model::{Field, Tone};
use lamplight_scene::names::Names;
use lamplight_scene::portray::Face;
use lamplight_scene::{Lang, say, word};

use super::names::{self, key_count, lock_count, message_kind, transaction};
use super::reasons::move_text;
use crate::describe::{key_response_text, status_text};
use crate::protocol::message::{FIRST_RAFT_KIND, PROBE_KIND};
use crate::protocol::{Action, Entry, Handover, KeyRequest, KeyResponse, Machine, Message, Mutation, Record};
use crate::protocol::{Request, Response, Timer, TxnStatus};

/// Commits are green, other steps of a transaction blue, lock resolution and moves violet, and Raft gray.
pub(super) fn face(kind: u8) -> Face {
    let name = message_kind(kind);
    let (letter, tone) = match name {
        _ if (FIRST_RAFT_KIND..PROBE_KIND).contains(&kind) => (None, Tone::Plain),
        "Commit" => (None, Tone::Good),
        "GetTimestamp" => (Some('T'), Tone::Member),
        "Get" | "Prewrite" | "Rollback" | "KeyResponse" | "Timestamp" => (None, Tone::Member),
        "CheckTxnStatus" => (Some('S'), Tone::Contender),
        "ResolveLock" | "ScanLocks" => (Some('L'), Tone::Contender),
        "GetRoutes" => (Some('R'), Tone::Contender),
        "NotLeader" => (None, Tone::Plain),
        _ => (None, Tone::Contender),
    };
    let answer = name.ends_with("Response")
        || matches!(name, "Timestamp" | "Routes" | "Frozen" | "Locks" | "Done" | "Stale" | "NotLeader");
    Face { letter: letter.or(name.chars().next()).unwrap_or('?'), tone, answer }
}

pub(super) fn mutation_text(mutation: Mutation, lang: Lang) -> String {
    match mutation {
        Mutation::Put(value) => value.to_string(),
        Mutation::Delete => say!(lang, "delete", "删除"),
        Mutation::Lock => say!(lang, "lock only", "仅加锁"),
    }
}

fn field(name: &str, value: impl ToString) -> Field {
    Field::shown(name, value.to_string())
}

fn key_request_fields(KeyRequest { key, start_ts, action }: KeyRequest, lang: Lang) -> Vec<Field> {
    let mut fields = vec![
        field(word!(lang, "key", "键"), key),
        field(word!(lang, "transaction", "事务"), transaction(start_ts)),
    ];
    match action {
        Action::Prewrite { primary, mutation, .. } => fields.extend([
            field(word!(lang, "write", "写入"), mutation_text(mutation, lang)),
            field(word!(lang, "primary key", "主键"), primary),
        ]),
        Action::Commit { commit_ts } | Action::ResolveLock { commit_ts: Some(commit_ts) } => {
            fields.push(field(word!(lang, "commit timestamp", "提交时间戳"), commit_ts));
        }
        Action::ResolveLock { commit_ts: None } => {
            fields.push(field(word!(lang, "outcome", "结果"), status_text(TxnStatus::RolledBack, lang)));
        }
        Action::Get | Action::Rollback | Action::CheckTxnStatus { .. } => {}
    }
    fields
}

fn epoch_field(epoch: u64, lang: Lang) -> Field {
    field(word!(lang, "epoch", "纪元"), epoch)
}

fn handover_fields(handover: &Handover, lang: Lang) -> Vec<Field> {
    let locks = handover.rows.iter().filter(|(_, row)| row.lock.is_some()).count();
    vec![
        epoch_field(handover.epoch, lang),
        field(word!(lang, "slots", "槽位数"), handover.slots.iter().count()),
        field(word!(lang, "keys", "键数"), handover.rows.len()),
        field(word!(lang, "locks", "锁数"), locks),
    ]
}

fn request_fields(request: &Request, lang: Lang) -> Vec<Field> {
    let slot_count = |count: usize| field(word!(lang, "slots", "槽位数"), count);
    match *request {
        Request::Key(request) => key_request_fields(request, lang),
        Request::Timestamp | Request::Routes | Request::Probe => Vec::new(),
        Request::Place { ref owners } => {
            vec![slot_count(owners.iter().map(|(_, slots)| slots.iter().count()).sum())]
        }
        Request::Freeze { epoch, slots } => vec![epoch_field(epoch, lang), slot_count(slots.iter().count())],
        Request::Install(ref handover) => handover_fields(handover, lang),
        Request::Release { epoch } => vec![epoch_field(epoch, lang)],
        Request::ScanLocks { safe_point } | Request::Collect { safe_point } => {
            vec![field(word!(lang, "safe point", "安全点"), safe_point)]
        }
    }
}

fn response_fields(response: &Response, names: &dyn Names) -> Vec<Field> {
    let lang = names.lang();
    match *response {
        Response::Key(response) => {
            let detail = match response {
                KeyResponse::Value { commit_ts: Some(commit_ts), .. }
                | KeyResponse::WriteConflict { commit_ts } => {
                    Some(field(word!(lang, "commit timestamp", "提交时间戳"), commit_ts))
                }
                KeyResponse::Locked(lock) => Some(field(word!(lang, "primary key", "主键"), lock.primary)),
                KeyResponse::TooOld { safe_point } => {
                    Some(field(word!(lang, "safe point", "安全点"), safe_point))
                }
                _ => None,
            };
            [field(word!(lang, "result", "结果"), key_response_text(response, lang))]
                .into_iter()
                .chain(detail)
                .collect()
        }
        Response::Timestamp { ts, .. } => vec![field(word!(lang, "timestamp", "时间戳"), ts)],
        Response::Routes(ref routes) => vec![epoch_field(routes.epoch, lang)],
        Response::Frozen(ref handover) => handover_fields(handover, lang),
        Response::Locks { ref locks, .. } => vec![field(word!(lang, "locks", "锁数"), locks.len())],
        Response::NotLeader { hint: Some(leader) } => {
            vec![field(word!(lang, "leader", "领导者"), names.of(leader))]
        }
        Response::NotLeader { hint: None } | Response::Done | Response::Stale => Vec::new(),
    }
}

fn raft_fields(message: &group::Message<Machine>, lang: Lang) -> Vec<Field> {
    let mut fields = vec![field(word!(lang, "term", "任期"), message.term())];
    if let group::Message::AppendEntries(append) = message {
        fields.extend([
            field(word!(lang, "entries", "条目数"), append.entries.len()),
            field("leaderCommit", append.leader_commit),
        ]);
    }
    fields
}

pub(super) fn fields(message: &Message, names: &dyn Names) -> Vec<Field> {
    match message {
        Message::Request { request, .. } => request_fields(request, names.lang()),
        Message::Response { response, .. } => response_fields(response, names),
        Message::Raft(message) => raft_fields(message, names.lang()),
        Message::MinStartTs { start_ts } => {
            vec![field(word!(names.lang(), "transaction", "事务"), transaction(*start_ts))]
        }
    }
}

/// `Prewrite (key: alice, transaction: T1)`.
fn described(kind: u8, fields: &[Field], lang: Lang) -> String {
    let kind = message_kind(kind);
    if fields.is_empty() {
        return kind.to_owned();
    }
    let pair = |field: &Field| say!(lang, "{}: {}", "{}：{}", field.name, field.value);
    let pairs = Vec::from_iter(fields.iter().map(pair)).join(word!(lang, ", ", "，"));
    say!(lang, "{kind} ({pairs})", "{kind}（{pairs}）")
}

pub(super) fn text(kind: u8, message: &Message, names: &dyn Names) -> String {
    described(kind, &fields(message, names), names.lang())
}

pub(super) fn gist(message: &Message, lang: Lang) -> String {
    let epoch = |epoch: u64| say!(lang, "epoch {epoch}", "纪元 {epoch}");
    match message {
        Message::Request { request, .. } => match *request {
            Request::Key(KeyRequest { action: Action::CheckTxnStatus { .. }, start_ts, .. }) => {
                transaction(start_ts)
            }
            Request::Key(request) => request.key.to_string(),
            Request::Freeze { slots, .. } => names::slots(slots, lang),
            Request::Install(ref handover) => key_count(handover.rows.len(), lang),
            Request::Release { epoch: number } => epoch(number),
            Request::ScanLocks { safe_point } | Request::Collect { safe_point } => format!("≤ {safe_point}"),
            Request::Timestamp | Request::Routes | Request::Place { .. } | Request::Probe => String::new(),
        },
        Message::Response { response, .. } => match response {
            Response::Key(response) => key_response_text(*response, lang),
            Response::Timestamp { ts, .. } => ts.to_string(),
            Response::Routes(routes) => epoch(routes.epoch),
            Response::Frozen(handover) => key_count(handover.rows.len(), lang),
            Response::Locks { locks, .. } => lock_count(locks.len(), lang),
            Response::Done | Response::Stale | Response::NotLeader { .. } => String::new(),
        },
        Message::Raft(message) => say!(lang, "term {}", "任期 {}", message.term()),
        Message::MinStartTs { start_ts } => transaction(*start_ts),
    }
}

pub(super) fn timer_name(timer: Timer, lang: Lang) -> &'static str {
    match timer {
        Timer::Retry(_) => word!(lang, "RPC retry", "RPC 重试"),
        Timer::Report => word!(lang, "transaction report", "事务上报"),
        Timer::Collect => word!(lang, "garbage collection", "垃圾回收"),
        Timer::Raft(group::Timer::Election) => word!(lang, "election", "选举"),
        Timer::Raft(group::Timer::Heartbeat) => word!(lang, "heartbeat", "心跳"),
        Timer::Raft(group::Timer::CheckQuorum) => word!(lang, "quorum check", "多数派检查"),
        Timer::Raft(group::Timer::Transfer) => word!(lang, "leadership transfer", "领导权转交"),
        Timer::Raft(group::Timer::Readmit) => word!(lang, "readmission", "重新加入"),
    }
}

fn entry_text(entry: &Entry, lang: Lang) -> String {
    match entry {
        Entry::Bootstrap(_) => say!(lang, "initial state", "初始状态"),
        Entry::Call { request, .. } => described(request.kind(), &request_fields(request, lang), lang),
        Entry::BeginMove(next) => say!(lang, "move {}", "迁移：{}", move_text(*next, lang)),
        Entry::Publish { epoch } => say!(lang, "routes of epoch {epoch}", "纪元 {epoch} 的路由"),
    }
}

pub(super) fn record_text(record: &Record, lang: Lang) -> String {
    match record {
        Record::Entry { index, entry } => {
            let content = match &entry.payload {
                Payload::Command { command, .. } | Payload::OwnCommand(command) => entry_text(command, lang),
                Payload::NoOp => say!(lang, "no-op", "空操作"),
                _ => say!(lang, "Raft membership", "Raft 成员变更"),
            };
            say!(lang, "entry {index}: {content}", "条目 {index}：{content}")
        }
        Record::HardState { term, .. } => say!(lang, "term {term} and vote", "任期 {term} 及投票"),
        Record::Snapshot(_) => say!(lang, "Raft snapshot", "Raft 快照"),
        _ => say!(lang, "Raft state", "Raft 状态"),
    }
}
