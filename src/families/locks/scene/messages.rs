//! How messages and records look and read.

use lamplight_protocol::{NodeId, Participant};
use lamplight_raft::protocol::group;
use lamplight_scene::lang::time;
use lamplight_scene::model::{Field, Tone};
use lamplight_scene::names::Names;
use lamplight_scene::portray::Face;
use lamplight_scene::{Lang, say, word};

use super::reasons::with_token;
use crate::describe::{outcome_text, reply_text};
use crate::protocol::message::FIRST_RAFT_KIND;
use crate::protocol::{Access, Locks, Message, Outcome, Record, etcd, redis};

fn kind_name(kind: u8) -> &'static str {
    Locks::MESSAGE_KINDS.get(usize::from(kind)).copied().unwrap_or_default()
}

/// Storage traffic is green, lock traffic is blue, and replication is gray.
pub(super) fn face(kind: u8) -> Face {
    let name = kind_name(kind);
    let (letter, tone) = match name {
        "Read" | "Write" | "StorageReply" => (name.chars().next(), Tone::Good),
        "Del" | "DelIfEqual" | "LeaseRevoke" => (Some('D'), Tone::Member),
        "Watch" | "WatchResponse" | "WatchEvent" => (Some('W'), Tone::Contender),
        _ if matches!(name, "Replicate" | "Follows") || kind >= FIRST_RAFT_KIND => {
            (name.chars().next(), Tone::Plain)
        }
        _ => (name.chars().next(), Tone::Member),
    };
    let answer = ["Reply", "Response", "Event"].iter().any(|ending| name.ends_with(ending));
    Face { letter: letter.unwrap_or('?'), tone, answer }
}

fn keys_text(keys: &redis::Keyspace, lang: Lang) -> String {
    match keys.lock {
        Some(key) => format!("lock = {}", key.owner),
        None => say!(lang, "no lock", "没有锁"),
    }
}

/// What a message says besides its kind.
fn content(message: &Message, names: &dyn Names) -> String {
    let lang = names.lang();
    match *message {
        Message::Access(Access { write: Some(value), token, .. }) => {
            format!("{value}{}", with_token(token, lang))
        }
        Message::Access(Access { token, .. }) => {
            say!(lang, "the counter{}", "计数器{}", with_token(token, lang))
        }
        Message::Outcome(_, outcome) => outcome_text(outcome, lang),
        Message::Redis(_, redis::Command::Set(set)) => {
            let px = set.px_ms.map(|ms| format!(" PX {ms}")).unwrap_or_default();
            let token = set.token_above.map_or("", |_| word!(lang, ", and issue a token", "，并签发令牌"));
            format!("lock {}{}{px}{token}", set.owner, if set.nx { " NX" } else { "" })
        }
        Message::Redis(_, redis::Command::DelIfEqual(owner)) => format!("lock {owner}"),
        Message::Redis(..) => "lock".to_owned(),
        Message::RedisReply(_, reply) => reply_text(reply, lang, |node| names.of(node)),
        Message::Follows(primary) => names.of(primary.node),
        Message::Replicate(update) => keys_text(&update.keys, lang),
        Message::Etcd(_, _, lease) | Message::Deleted(lease) => say!(lang, "lease {lease}", "租约 {lease}"),
        Message::EtcdReply(_, etcd::Reply::Status(status)) => match status.key {
            _ if !status.is_alive => say!(lang, "the lease has ended", "租约已结束"),
            Some(key) => say!(lang, "revision {key}, {} ahead", "修订号 {key}，前面有 {} 个", status.ahead),
            None => say!(lang, "the lease exists", "租约有效"),
        },
        Message::EtcdReply(..) => say!(lang, "ask the leader", "请询问领导者"),
        Message::Watch(etcd::Watch { key: Some(key), .. }) => {
            say!(lang, "the key of revision {key}", "修订号为 {key} 的键")
        }
        Message::Watch(_) => say!(lang, "all keys", "所有键"),
        Message::Raft(_) => "Raft".to_owned(),
        Message::Zab(_) => "ZooKeeper".to_owned(),
    }
}

pub(super) fn text(message: &Message, names: &dyn Names) -> String {
    say!(
        names.lang(),
        "{} ({})",
        "{}（{}）",
        kind_name(Locks::message_kind(message)),
        content(message, names)
    )
}

/// The key field of a message.
pub(super) fn gist(message: &Message, lang: Lang, worker: impl Fn(NodeId) -> String) -> String {
    match *message {
        Message::Access(Access { write: None, token: 0, .. }) => say!(lang, "counter", "计数器"),
        Message::Access(Access { write: None, token, .. }) => say!(lang, "token {token}", "令牌 {token}"),
        Message::Access(Access { write: Some(value), token: 0, .. })
        | Message::Outcome(_, Outcome::Value(value)) => say!(lang, "counter = {value}", "计数器 = {value}"),
        Message::Access(Access { write: Some(value), token, .. }) => {
            say!(lang, "{value}, token {token}", "{value}，令牌 {token}")
        }
        Message::Outcome(_, Outcome::Rejected(_)) => say!(lang, "rejected", "已拒绝"),
        Message::Redis(_, redis::Command::Set(set)) if set.nx => say!(lang, "lock NX", "锁 NX"),
        Message::Redis(..) => say!(lang, "lock", "锁"),
        Message::EtcdReply(_, etcd::Reply::Status(status)) if status.is_alive && status.key.is_some() => {
            say!(lang, "{} ahead", "前面有 {} 个", status.ahead)
        }
        Message::RedisReply(_, redis::Reply::Value(owner)) => worker(owner.node),
        Message::RedisReply(_, redis::Reply::ReadOnly(_)) => say!(lang, "not the primary", "不是主节点"),
        Message::Replicate(update) => match update.keys.lock {
            Some(key) => say!(lang, "{}'s lock", "{} 的锁", worker(key.owner.node)),
            None => say!(lang, "no lock", "没有锁"),
        },
        Message::Follows(_)
        | Message::Etcd(..)
        | Message::Deleted(_)
        | Message::Raft(_)
        | Message::Zab(_) => String::new(),
        Message::Watch(etcd::Watch { key: Some(key), .. }) => say!(lang, "revision {key}", "修订号 {key}"),
        _ => content(message, &lang),
    }
}

pub(super) fn fields(message: &Message, lang: Lang) -> Vec<Field> {
    vec![Field::shown(word!(lang, "content", "内容"), content(message, &lang))]
}

/// When a Redis key expires, by the server's own clock.
pub(super) fn expiry_text(key: &redis::Key, lang: Lang) -> String {
    match key.expires_us {
        Some(us) => format!("{}{}", if us < 0 { "−" } else { "" }, time(us.unsigned_abs(), lang)),
        None => say!(lang, "never", "永不"),
    }
}

pub(super) fn record_text(record: &Record, lang: Lang) -> String {
    match record {
        Record::Storage(register) => {
            say!(lang, "counter {}{}", "计数器 {}{}", register.value, with_token(register.token, lang))
        }
        Record::Unused => say!(lang, "unused", "未使用"),
        Record::Primary(primary) => say!(lang, "primary {}", "主节点 {}", primary.node),
        Record::Keys(keys) => keys_text(keys, lang),
        Record::Raft(group::Record::Entry { index, .. }) => {
            say!(lang, "entry {index}", "条目 {index}")
        }
        Record::Raft(_) => say!(lang, "Raft state", "Raft 状态"),
        Record::Zab(_) => say!(lang, "Zab record", "Zab 记录"),
    }
}
