//! What nodes, groups, transactions and values are called.

use lamplight_protocol::{NodeId, Participant};
use lamplight_scene::lang::plural;
use lamplight_scene::names::Role;
use lamplight_scene::{Lang, say, word};

use crate::protocol::{GroupId, Key, Options, ShardId, Slots, Timestamp, Transactions, WriteSkew};

/// `gateway 1`, `PD 2` or `shard 1a`. A shard's replicas have letters, because its number is taken.
pub(super) fn role(node: NodeId, nodes: u16, options: &Options, lang: Lang) -> Role {
    let Some(id) = options.group_of(node, nodes) else {
        let name = say!(lang, "gateway {}", "网关 {}", node.index() + 1);
        return Role::member(name, word!(lang, "gateways", "个网关"));
    };
    let position = node.0.saturating_sub(options.members(id, nodes).start);
    let name = match id {
        GroupId::Pd => format!("PD {}", position + 1),
        GroupId::Shard(id) => {
            format!("{}{}", shard(id, lang), ('a'..='z').nth(position.into()).unwrap_or('?'))
        }
    };
    Role { group: Some(group(id, lang)), ..Role::member(name, word!(lang, "replicas", "个副本")) }
}

/// People count shards from 1.
pub(super) fn shard_number(shard: ShardId) -> u16 {
    u16::from(shard.0) + 1
}

pub(super) fn shard(shard: ShardId, lang: Lang) -> String {
    say!(lang, "shard {}", "分片 {}", shard_number(shard))
}

pub(super) fn group(group: GroupId, lang: Lang) -> String {
    match group {
        GroupId::Pd => "PD".to_owned(),
        GroupId::Shard(id) => shard(id, lang),
    }
}

/// PD, and then the shards.
pub(super) fn groups(options: &Options) -> impl Iterator<Item = GroupId> + use<> {
    [GroupId::Pd].into_iter().chain(options.shard_ids().map(GroupId::Shard))
}

/// A transaction is named by its start timestamp.
pub(super) fn transaction(start_ts: Timestamp) -> String {
    format!("T{start_ts}")
}

pub(super) fn message_kind(kind: u8) -> &'static str {
    Transactions::MESSAGE_KINDS.get(usize::from(kind)).copied().unwrap_or_default()
}

/// `alice = 70`.
pub(super) fn assignment(key: Key, value: Option<i64>, lang: Lang) -> String {
    match value {
        Some(value) => format!("{key} = {value}"),
        None => say!(lang, "{key} = no value", "{key} = 空值"),
    }
}

/// `slot 7` or `12 slots`.
pub(super) fn slots(slots: Slots, lang: Lang) -> String {
    match (slots.iter().next(), slots.iter().count()) {
        (Some(slot), 1) => say!(lang, "slot {}", "槽位 {}", slot.0),
        (_, count) => say!(lang, "{count} slots", "{count} 个槽位"),
    }
}

pub(super) fn key_count(count: usize, lang: Lang) -> String {
    counted(count, word!(lang, "key", "个键"), lang)
}

pub(super) fn lock_count(count: usize, lang: Lang) -> String {
    counted(count, word!(lang, "lock", "把锁"), lang)
}

pub(super) fn record_count(count: usize, lang: Lang) -> String {
    counted(count, word!(lang, "record", "条记录"), lang)
}

fn counted(count: usize, noun: &str, lang: Lang) -> String {
    let ending = plural(count);
    say!(lang, "{count} {noun}{ending}", "{count} {noun}")
}

pub(super) fn list<T: ToString>(items: impl IntoIterator<Item = T>, lang: Lang) -> String {
    Vec::from_iter(items.into_iter().map(|item| item.to_string())).join(word!(lang, ", ", "、"))
}

pub(super) fn write_skew(WriteSkew { first, second, others, .. }: WriteSkew, lang: Lang) -> String {
    match others {
        None => say!(
            lang,
            "T{first} and T{second} committed with write skew.",
            "T{first} 和 T{second} 都已提交，发生了写偏斜。"
        ),
        Some(others) => say!(
            lang,
            "T{first}, T{second} and {others} more committed with write skew.",
            "T{first}、T{second} 和另外 {others} 个事务发生了写偏斜。"
        ),
    }
}

pub(super) fn lost_update(first: Timestamp, second: Timestamp, key: Key, lang: Lang) -> String {
    say!(
        lang,
        "T{first} and T{second} both read the old {key} and committed a new one, so an update is lost.",
        "T{first} 和 T{second} 都读到 {key} 的旧值并提交了新值，其中一次更新丢失。"
    )
}
