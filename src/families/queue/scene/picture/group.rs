//! The consumer group: what it has processed, and what each member is doing.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, Fill, Label, Lane, Pointer, PointerShape, Text, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::partition::Shown;
use super::{Note, Width, listed, note};
use crate::protocol::consumer::{Claim, Consumer};
use crate::protocol::{Delivery, Item, OffsetReset, Queue, Role};
use crate::scene::facts;

fn members<'a>(shown: &Shown<'a>) -> impl Iterator<Item = (NodeId, Option<&'a Consumer>)> {
    let nodes = shown.options.producer_nodes().end..shown.options.first_controller();
    nodes.map(NodeId).map(|node| match shown.cluster.node(node) {
        Some(Queue(Role::Consumer(consumer))) => (node, Some(consumer)),
        _ => (node, None),
    })
}

fn claim<'a>(shown: &Shown<'_>, consumer: &'a Consumer) -> Option<&'a Claim> {
    consumer.claims.iter().find(|claim| claim.partition == shown.number)
}

/// The consumers that believe they own the partition.
pub(super) fn readers(shown: &Shown<'_>) -> Vec<Address> {
    let readers =
        members(shown).filter(|(_, consumer)| consumer.is_some_and(|it| claim(shown, it).is_some()));
    readers.map(|(node, _)| Address::Node(node)).collect()
}

/// The committed record at an offset that the group has passed, and how often it was processed.
fn processed(shown: &Shown<'_>, offset: u64) -> Option<(Item, u8)> {
    let (ledger, deliveries) = shown.cluster.monitor().partitions.get(usize::from(shown.number))?;
    Some((ledger.committed.get(offset)?.item, *deliveries.counts.get(offset)?))
}

/// What the group has processed, aligned with the logs.
pub(super) fn lane(shown: &Shown<'_>) -> Lane {
    let lang = shown.lang;
    let tile = |offset| {
        let (item, count) = processed(shown, offset)?;
        let hint = say!(lang, "{item}, times processed: {count}", "{item}，处理次数：{count}");
        let tile = match count {
            0 => Tile::new(item.to_string(), Fill::Outlined, Tone::Bad),
            1 => Tile::new(item.to_string(), Fill::Solid, Tone::Good),
            _ => Tile::new(Label::or(format!("{item} ×{count}"), item.to_string()), Fill::Solid, Tone::Bad),
        };
        Some(tile.hint(hint))
    };
    let pointer = |offset, shape, label: Label| {
        Some(Pointer::new(shown.column(offset)?, shape, Tone::Contender, label))
    };
    let committed = shown.cluster.monitor().metadata.group.offset(shown.number);
    let text = say!(lang, "saved offset {committed}", "保存的位移 {committed}");
    let mut pointers = Vec::from_iter(pointer(committed, PointerShape::Triangle, Label::or(text, "")));
    let claims = members(shown).filter_map(|(_, consumer)| claim(shown, consumer?));
    // A position at the committed offset would cover its mark.
    for Claim { position, .. } in claims.filter(|claim| claim.position != committed) {
        let text = say!(lang, "position {position}", "消费位置 {position}");
        pointers.extend(pointer(*position, PointerShape::HollowTriangle, Label::or(text, "")));
    }
    let (remark, tone) = verdict(shown);
    let lane = Lane::new(None, word!(lang, "processed", "已处理"), shown.offsets().map(tile).collect())
        .status(Label::or(word!(lang, "by consumers", "由消费者"), ""), Tone::Plain)
        .note(remark, tone);
    Lane { pointers, labels_pointers: true, ..lane }
}

fn verdict(shown: &Shown<'_>) -> Note {
    let (monitor, lang) = (shown.cluster.monitor(), shown.lang);
    let records = || shown.offsets().filter_map(|offset| processed(shown, offset));
    if monitor.has_offset_moved_backward() {
        return note(
            say!(lang, "a saved offset has moved backward", "保存的位移曾倒退"),
            say!(lang, "offset moved back", "位移曾倒退"),
            Tone::Bad,
        );
    }
    if let Some(items) = listed(records().filter(|(_, count)| *count == 0).map(|(item, _)| item), lang) {
        return note(
            say!(lang, "{items} skipped, not processed", "{items} 被跳过，没有处理"),
            say!(lang, "{items} skipped", "{items} 被跳过"),
            Tone::Bad,
        );
    }
    if let Some(items) = listed(records().filter(|(_, count)| *count > 1).map(|(item, _)| item), lang) {
        return note(
            say!(lang, "{items} processed more than once", "{items} 被重复处理"),
            say!(lang, "{items} repeated", "{items} 重复处理"),
            Tone::Bad,
        );
    }
    if monitor.rewinds > 0 {
        return note(
            say!(lang, "a consumer has detected a truncation", "消费者发现过日志截断"),
            say!(lang, "truncation detected", "发现过截断"),
            Tone::Good,
        );
    }
    (Label::default(), Tone::Plain)
}

/// The options that decide what the group may skip or repeat.
pub(super) fn policy(shown: &Shown<'_>) -> Block {
    let (options, lang) = (shown.options, shown.lang);
    let order = match options.delivery {
        Delivery::AtMostOnce => Label::or(
            word!(lang, "saves offset, then processes", "先保存位移，后处理"),
            word!(lang, "saves first", "先保存"),
        ),
        Delivery::AtLeastOnce => Label::or(
            word!(lang, "processes, then saves offset", "先处理，后保存位移"),
            word!(lang, "saves last", "后保存"),
        ),
    };
    let title = Label::or(word!(lang, "consumer group", "消费者组"), word!(lang, "group", "消费者组"));
    let mut texts = vec![Text::new(title).bold(), Text::new(order)];
    texts.extend(options.auto_offset_reset.map(|reset| {
        let value = match reset {
            OffsetReset::Earliest => "earliest",
            OffsetReset::Latest => "latest",
            OffsetReset::Manual => "none",
        };
        Text::new(Label::or(
            format!("auto.offset.reset = {value}"),
            say!(lang, "reset: {value}", "重置：{value}"),
        ))
    }));
    let refused = shown.cluster.monitor().fenced_commits;
    let fenced = Label::or(say!(lang, "stale offsets refused: {refused}", "已拒绝过期位移：{refused}"), "");
    texts.push(Text::new(if refused > 0 { fenced } else { Label::default() }).tone(Tone::Good));
    Block::column(texts.into_iter().map(Text::block).collect()).gaps(0, 1)
}

pub(super) fn consumers(shown: &Shown<'_>, width: Width) -> Vec<Block> {
    let (count, lang) = (shown.options.consumers, shown.lang);
    let card = |(number, (node, consumer)): (u16, (NodeId, Option<&Consumer>))| {
        let title = match count {
            1 => say!(lang, "consumer", "消费者"),
            _ => say!(lang, "consumer {number}", "消费者 {number}"),
        };
        let (status, tone) = consumer.map_or((Label::default(), Tone::Plain), |it| activity(shown, it));
        let status = if width == Width::Narrow && count > 2 { Label::or(status.text, "") } else { status };
        Card::new([Address::Node(node)], Label::or(title, node.to_string())).status(status, tone).block()
    };
    (1..).zip(members(shown)).map(card).collect()
}

fn activity(shown: &Shown<'_>, consumer: &Consumer) -> Note {
    let lang = shown.lang;
    let Some(generation) = consumer.generation else {
        return note(
            say!(lang, "joining the group", "正在加入消费者组"),
            say!(lang, "joining", "加入中"),
            Tone::Contender,
        );
    };
    if consumer.claims.is_empty() {
        return note(
            say!(lang, "idle: has no partition", "空闲：没有分区"),
            say!(lang, "idle", "空闲"),
            Tone::Plain,
        );
    }
    if generation < shown.cluster.monitor().metadata.group.generation {
        return note(
            say!(lang, "zombie: old generation {generation}", "僵尸：仍在第 {generation} 代"),
            say!(lang, "zombie", "僵尸"),
            Tone::Bad,
        );
    }
    if consumer.is_stopped() {
        return note(
            say!(lang, "stopped until a seek", "已停止，等待 seek"),
            say!(lang, "stopped", "已停止"),
            Tone::Bad,
        );
    }
    let partitions = facts::partitions(consumer);
    match claim(shown, consumer).filter(|_| shown.options.partitions == 1) {
        Some(Claim { position, .. }) => note(
            say!(lang, "at offset {position}", "位于位移 {position}"),
            say!(lang, "at {position}", "位于 {position}"),
            Tone::Member,
        ),
        None => note(say!(lang, "reads {partitions}", "读取 {partitions}"), partitions, Tone::Member),
    }
}
