//! RPCs and rows as findings show them. The names of RPCs are English in both languages.
//!
//! A finding compares two of them, so each field that the checker predicts is mentioned.

use lamplight_check::evidence::language;
use lamplight_check::{evidence, evidence_word};

use crate::describe::{abort_text, key_response_text};
use crate::protocol::{
    AbortCause, Action, Answer, Entry, Handover, Key, KeyRequest, KeyResponse, Lock, Move, Mutation, Read,
    Request, Response, Row, ShardId, Slots, Timestamp, Write,
};

pub(super) fn or_nothing<T>(item: Option<T>, text: impl Fn(T) -> String) -> String {
    item.map_or_else(|| evidence!("nothing", "无"), text)
}

fn list(items: impl Iterator<Item = String>) -> String {
    format!("[{}]", Vec::from_iter(items).join(evidence_word!(", ", "、")))
}

/// `Collect (safe point 3)`.
fn named(name: &str, details: String) -> String {
    evidence!("{name} ({details})", "{name}（{details}）")
}

pub(super) fn slots(slots: Slots) -> String {
    list(slots.iter().map(|slot| slot.0.to_string()))
}

fn shard(id: ShardId) -> String {
    evidence!("shard {}", "分片 {}", u16::from(id.0) + 1)
}

fn epoch(epoch: u64) -> String {
    evidence!("epoch {epoch}", "纪元 {epoch}")
}

fn safe_point(ts: Timestamp) -> String {
    evidence!("safe point {ts}", "安全点 {ts}")
}

fn value(value: Option<i64>) -> String {
    value.map_or_else(|| evidence!("no value", "空值"), |value| value.to_string())
}

fn mutation(mutation: Mutation) -> String {
    match mutation {
        Mutation::Put(value) => evidence!("writes {value}", "写入 {value}"),
        Mutation::Delete => evidence!("deletes", "删除"),
        Mutation::Lock => evidence!("only locks", "仅加锁"),
    }
}

fn lock_terms(primary: Key, change: Mutation, expires_us: u64) -> String {
    evidence!(
        "{}, primary key {primary}, expires at {expires_us} µs",
        "{}，主键 {primary}，{expires_us} µs 时过期",
        mutation(change)
    )
}

fn lock(lock: Lock) -> String {
    let terms = lock_terms(lock.primary, lock.mutation, lock.expires_us);
    evidence!("T{}'s lock ({terms})", "T{} 的锁（{terms}）", lock.start_ts)
}

fn record(write: Write) -> String {
    match write {
        Write::Commit { start_ts, commit_ts, mutation: change } => evidence!(
            "T{start_ts}'s commit at {commit_ts} ({})",
            "T{start_ts} 在 {commit_ts} 的提交（{}）",
            mutation(change)
        ),
        Write::Rollback { start_ts } => evidence!("T{start_ts}'s rollback", "T{start_ts} 的回滚"),
    }
}

pub(super) fn row(row: &Row) -> String {
    let held = row.lock.map_or_else(|| evidence!("no lock", "没有锁"), lock);
    evidence!("{held} and the records {}", "{held}，记录为 {}", list(row.writes.iter().copied().map(record)))
}

fn handover(data: &Handover) -> String {
    evidence!(
        "{}, slots {}, {}, collected up to {}, keys {}",
        "{}，槽位 {}，{}，已回收至 {}，键 {}",
        epoch(data.epoch),
        slots(data.slots),
        safe_point(data.horizon.safe_point),
        data.horizon.collected,
        list(data.rows.iter().map(|(key, stored)| evidence!("{key} with {}", "{key}：{}", row(stored))))
    )
}

pub(super) fn slot_move(it: Move) -> String {
    evidence!(
        "{}, slots {} from {} to {}",
        "{}，槽位 {} 从{} 迁往{}",
        epoch(it.epoch),
        slots(it.slots),
        shard(it.from),
        shard(it.to)
    )
}

fn status_check(now_us: u64, rollback_if_missing: bool) -> String {
    // Garbage collection sends the end of time.
    let expiry = match now_us {
        u64::MAX => evidence!("treating its lock as expired", "视其锁为已过期"),
        _ => evidence!("as of {now_us} µs", "当前时间 {now_us} µs"),
    };
    match rollback_if_missing {
        true => evidence!("{expiry}, with a rollback if the lock is missing", "{expiry}，锁不存在则回滚"),
        false => expiry,
    }
}

fn key_request(KeyRequest { key, start_ts, action }: KeyRequest) -> String {
    let commit = |ts| Some(evidence!("commit timestamp {ts}", "提交时间戳 {ts}"));
    let (name, terms) = match action {
        Action::Get => ("Get", None),
        Action::Prewrite { primary, mutation, expires_us } => {
            ("Prewrite", Some(lock_terms(primary, mutation, expires_us)))
        }
        Action::Commit { commit_ts } => ("Commit", commit(commit_ts)),
        Action::Rollback => ("Rollback", None),
        Action::CheckTxnStatus { now_us, rollback_if_missing } => {
            ("CheckTxnStatus", Some(status_check(now_us, rollback_if_missing)))
        }
        Action::ResolveLock { commit_ts: Some(commit_ts) } => ("ResolveLock", commit(commit_ts)),
        Action::ResolveLock { commit_ts: None } => ("ResolveLock", Some(evidence!("roll back", "回滚"))),
    };
    let details = [key.to_string(), format!("T{start_ts}")].into_iter().chain(terms);
    named(name, Vec::from_iter(details).join(evidence_word!(", ", "，")))
}

pub(super) fn request(request: &Request) -> String {
    match request {
        Request::Key(step) => key_request(*step),
        Request::Timestamp => "GetTimestamp".into(),
        Request::Routes => "GetRoutes".into(),
        Request::Probe => "Probe".into(),
        Request::Place { owners } => {
            let share = |(id, owned): &(ShardId, Slots)| {
                evidence!("slots {} to {}", "槽位 {} 归{}", slots(*owned), shard(*id))
            };
            named("Place", list(owners.iter().map(share)))
        }
        Request::Freeze { epoch: number, slots: frozen } => {
            named("Freeze", evidence!("{}, slots {}", "{}，槽位 {}", epoch(*number), slots(*frozen)))
        }
        Request::Install(data) => named("Install", handover(data)),
        Request::Release { epoch: number } => named("Release", epoch(*number)),
        Request::ScanLocks { safe_point: ts } => named("ScanLocks", safe_point(*ts)),
        Request::Collect { safe_point: ts } => named("Collect", safe_point(*ts)),
    }
}

fn key_response(response: KeyResponse) -> String {
    match response {
        KeyResponse::Value { value: read, commit_ts: Some(ts) } => {
            evidence!("{}, committed at {ts}", "{}，提交于 {ts}", value(read))
        }
        KeyResponse::Value { value: read, commit_ts: None } => value(read),
        KeyResponse::Locked(held) => evidence!("blocked by {}", "受阻于 {}", lock(held)),
        KeyResponse::WriteConflict { commit_ts } => {
            evidence!("write conflict with the commit at {commit_ts}", "与时间戳 {commit_ts} 的提交冲突")
        }
        KeyResponse::TooOld { safe_point: ts } => evidence!("too old for {}", "快照过旧，{}", safe_point(ts)),
        KeyResponse::Prewritten | KeyResponse::Status(_) | KeyResponse::Full | KeyResponse::WrongShard => {
            key_response_text(response, language())
        }
    }
}

pub(super) fn response(response: &Response) -> String {
    match response {
        Response::Key(response) => named("KeyResponse", key_response(*response)),
        Response::Timestamp { ts, clock_us } => {
            named("Timestamp", evidence!("{ts}, clock at {clock_us} µs", "{ts}，时钟为 {clock_us} µs"))
        }
        Response::Routes(routes) => named("Routes", epoch(routes.epoch)),
        Response::Frozen(data) => named("Frozen", handover(data)),
        Response::Locks { slots: scanned, locks } => {
            let locks =
                list(locks.iter().map(|(key, held)| evidence!("{key} with {}", "{key}：{}", lock(*held))));
            named("Locks", evidence!("slots {}, keys {locks}", "槽位 {}，键 {locks}", slots(*scanned)))
        }
        Response::Done => "Done".into(),
        Response::Stale => "Stale".into(),
        Response::NotLeader { hint: Some(leader) } => {
            named("NotLeader", evidence!("the leader is {leader}", "领导者是 {leader}"))
        }
        Response::NotLeader { hint: None } => "NotLeader".into(),
    }
}

pub(super) fn entry(entry: &Entry) -> String {
    match entry {
        Entry::Bootstrap(_) => evidence!("the initial state", "初始状态"),
        Entry::Call { caller, request: call, clock_us, .. } => {
            evidence!(
                "{} from {caller} at {clock_us} µs",
                "{}，来自 {caller}，时钟为 {clock_us} µs",
                request(call)
            )
        }
        Entry::BeginMove(next) => named(evidence_word!("a move", "迁移"), slot_move(*next)),
        Entry::Publish { epoch } => evidence!("the routes of epoch {epoch}", "纪元 {epoch} 的路由"),
    }
}

pub(super) fn answer(answer: &Answer) -> String {
    let read = |read: &Read| format!("{} = {}", read.key, value(read.value));
    let with_reads = |outcome: String, reads: &[Read]| match reads {
        [] => outcome,
        _ => evidence!("{outcome}, read {}", "{outcome}，读到 {}", list(reads.iter().map(read))),
    };
    let text = match answer {
        Answer::Begun { start_ts } => evidence!("began T{start_ts}", "已开启 T{start_ts}"),
        Answer::Value(result) => read(result),
        Answer::Buffered => evidence!("buffered", "已缓存"),
        Answer::Committed { start_ts, commit_ts: Some(ts), reads } => {
            with_reads(evidence!("T{start_ts} committed at {ts}", "T{start_ts} 提交于 {ts}"), reads)
        }
        Answer::Committed { start_ts, commit_ts: None, reads } => {
            with_reads(evidence!("T{start_ts} ended without writes", "T{start_ts} 已结束，没有写入"), reads)
        }
        Answer::Declined { start_ts, reads } => {
            with_reads(evidence!("T{start_ts} declined", "T{start_ts} 已拒绝"), reads)
        }
        Answer::NoTransaction => abort_text(AbortCause::NoTransaction, language()),
        Answer::Aborted(cause) => evidence!("aborted: {}", "已中止：{}", abort_text(*cause, language())),
        Answer::Unknown => evidence!("outcome unknown", "结果未知"),
    };
    format!("“{text}”")
}
