//! Messages and states as they appear in findings. Commands have the same names in both languages.

use lamplight_check::evidence::language;
use lamplight_check::{evidence, evidence_word};
use lamplight_protocol::ClientId;

use crate::describe::{outcome_text, reply_text};
use crate::protocol::etcd::{Call, Status, Watch};
use crate::protocol::redis::{Command, Key, Keyspace, Primary, Set};
use crate::protocol::worker::Phase;
use crate::protocol::{Access, Answer, Message, Owner};

/// A longer list ends in an ellipsis.
const ITEMS_MAX: usize = 6;

pub(super) fn list(mut items: impl Iterator<Item = String>) -> String {
    let mut shown: Vec<String> = items.by_ref().take(ITEMS_MAX).collect();
    shown.extend(items.next().map(|_| "…".to_owned()));
    if shown.is_empty() { evidence!("none", "无") } else { shown.join(evidence_word!("; ", "；")) }
}

pub(super) fn phase(phase: Phase) -> String {
    match phase {
        Phase::Idle => evidence!("idle", "空闲"),
        Phase::Acquiring => evidence!("acquiring the lock", "正在加锁"),
        Phase::BackingOff => evidence!("backing off", "正在退避"),
        Phase::Reading => evidence!("reading the counter", "正在读取计数器"),
        Phase::Working(value) => evidence!("computing the value {value}", "正在计算值 {value}"),
        Phase::Writing(value) => evidence!("writing {value}", "正在写入 {value}"),
        Phase::Unconfirmed => evidence!("waiting for the outcome of its write", "正在等待写入的结果"),
    }
}

pub(super) fn answer(client: ClientId, answer: Answer) -> String {
    match answer {
        Answer::Value(value) => evidence!("{value} to {client}", "向 {client} 返回 {value}"),
        Answer::Unavailable => evidence!("“unavailable” to {client}", "向 {client} 返回“不可用”"),
    }
}

pub(super) fn access(Access { owner, token, write }: Access) -> String {
    let kind = write.map_or_else(|| "Read".to_owned(), |value| format!("Write {value}"));
    evidence!("{kind} (attempt {owner}, token {token})", "{kind}（加锁尝试 {owner}，令牌 {token}）")
}

/// A response of the storage node or of Redis.
pub(super) fn response(message: &Message) -> String {
    match *message {
        Message::Outcome(owner, outcome) => {
            let outcome = outcome_text(outcome, language());
            evidence!("“{outcome}” (attempt {owner})", "“{outcome}”（加锁尝试 {owner}）")
        }
        Message::RedisReply(request, reply) => {
            let reply = reply_text(reply, language(), |node| node.to_string());
            evidence!("“{reply}” (request {request})", "“{reply}”（请求 {request}）")
        }
        _ => evidence!("a message", "一条消息"),
    }
}

pub(super) fn command(command: Command) -> String {
    match command {
        Command::Get => "GET lock".to_owned(),
        Command::Set(Set { owner, nx, px_ms, token_above }) => {
            let px = px_ms.map(|ms| format!(" PX {ms}")).unwrap_or_default();
            let token = token_above
                .map(|floor| evidence!(" (for a token above {floor})", "（申请大于 {floor} 的令牌）"));
            format!("SET lock {owner}{}{px}{}", if nx { " NX" } else { "" }, token.unwrap_or_default())
        }
        Command::Del => "DEL lock".to_owned(),
        Command::DelIfEqual(owner) => format!("DelIfEqual lock {owner}"),
    }
}

pub(super) fn keys(Keyspace { lock, token }: Keyspace) -> String {
    let lock = match lock {
        None => evidence!("no lock", "没有锁"),
        Some(Key { owner, expires_us: None }) => {
            evidence!("lock {owner} without expiry", "锁 {owner} 永不过期")
        }
        Some(Key { owner, expires_us: Some(us) }) => {
            evidence!("lock {owner} until {us} µs", "锁 {owner} 在 {us} µs 过期")
        }
    };
    evidence!("“{lock}, last token {token}”", "“{lock}，最新令牌 {token}”")
}

pub(super) fn primary(Primary { epoch, node }: Primary) -> String {
    evidence!("{node} (epoch {epoch})", "{node}（纪元 {epoch}）")
}

pub(super) fn call(call: Call, lease: Owner) -> String {
    let name = match call {
        Call::Grant => "LeaseGrant",
        Call::Enqueue => "Txn",
        Call::KeepAlive => "KeepAlive",
        Call::Revoke => "LeaseRevoke",
    };
    evidence!("{name} for lease {lease}", "{name}（租约 {lease}）")
}

pub(super) fn status(Status { revision, is_alive, key, predecessor, ahead }: Status) -> String {
    let lease = match is_alive {
        true => evidence_word!("the lease exists", "租约有效"),
        false => evidence_word!("the lease has ended", "租约已结束"),
    };
    let key = match (key, predecessor) {
        (None, _) => evidence!("no key", "没有键"),
        (Some(key), None) => evidence!("key {key} with {ahead} ahead", "键 {key} 前面有 {ahead} 个"),
        (Some(key), Some(before)) => evidence!(
            "key {key} with {ahead} ahead, after key {before}",
            "键 {key} 前面有 {ahead} 个，紧随键 {before}"
        ),
    };
    evidence!("“{lease}, {key}, revision {revision}”", "“{lease}，{key}，修订号 {revision}”")
}

pub(super) fn watch(Watch { key, after, .. }: Watch) -> String {
    match key {
        Some(key) => evidence!("key {key} after revision {after}", "键 {key} 在修订号 {after} 之后的删除"),
        None => evidence!("all keys after revision {after}", "所有键在修订号 {after} 之后的删除"),
    }
}
