//! The consumer group: what it has processed, and what each member is doing.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, Fill, Label, Lane, Lanes, Pointer, PointerShape, Text, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::partition::Shown;
use super::{Note, Width, lines, listed, note};
use crate::protocol::consumer::{Claim, Consumer};
use crate::protocol::{Delivery, Entry, OffsetReset, Queue, Role};
use crate::scene::{facts, roles};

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
fn processed(shown: &Shown<'_>, offset: u64) -> Option<(Entry, u8)> {
    let (ledger, deliveries) = shown.cluster.monitor().partitions.get(usize::from(shown.number))?;
    Some((*ledger.committed.get(offset)?, *deliveries.counts.get(offset)?))
}

/// What the group has processed, aligned with the logs.
pub(super) fn lane(shown: &Shown<'_>) -> Lane {
    let lang = shown.lang;
    let tile = |offset| {
        let (Entry { item, epoch }, count) = processed(shown, offset)?;
        let hint = say!(lang, "{item}, times processed: {count}", "{item}，处理次数：{count}");
        let tile = match count {
            0 => Tile::new(item.to_string(), Fill::Outlined, Tone::Bad),
            1 => Tile::new(item.to_string(), Fill::Filled, Tone::Era(epoch.into())),
            _ => Tile::new(Label::or(format!("{item} ×{count}"), item.to_string()), Fill::Filled, Tone::Bad),
        };
        Some(tile.hint(hint))
    };
    let pointer = |offset, shape, label: Label| {
        Some(Pointer::new(shown.column(offset)?, shape, Tone::Contender, label))
    };
    let committed = shown.cluster.monitor().metadata.group.offset(shown.number);
    let text = say!(lang, "saved offset {committed}", "保存的位移 {committed}");
    let mut pointers = Vec::from_iter(pointer(committed, PointerShape::Triangle, Label::or(text, "")));
    let claims = members(shown).filter_map(|(node, consumer)| Some((node, claim(shown, consumer?)?)));
    // A position at the committed offset would cover its mark.
    for (node, Claim { position, .. }) in claims.filter(|(_, claim)| claim.position != committed) {
        let text = match shown.options.consumers {
            1 => say!(lang, "position {position}", "消费位置 {position}"),
            _ => roles::name(node, shown.options, lang),
        };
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
    if let Some(items) = listed(records().filter(|(_, count)| *count == 0).map(|(entry, _)| entry.item), lang)
    {
        let options = shown.options;
        let has_other_cause =
            options.auto_offset_reset == Some(OffsetReset::Latest) || monitor.anomalies().lost > 0;
        let text = if options.delivery == Delivery::AtMostOnce && !has_other_cause {
            say!(
                lang,
                "{items} skipped: offset saved before processing",
                "{items} 被跳过：未处理就保存了位移"
            )
        } else {
            say!(lang, "{items} skipped, not processed", "{items} 被跳过，没有处理")
        };
        return note(text, say!(lang, "{items} skipped", "{items} 被跳过"), Tone::Bad);
    }
    if let Some(items) = listed(records().filter(|(_, count)| *count > 1).map(|(entry, _)| entry.item), lang)
    {
        if monitor.fenced_commits > 0 {
            return note(
                say!(lang, "{items} repeated; stale offset refused", "{items} 重复处理；已拒绝过期位移"),
                say!(lang, "repeat; save refused", "重复；位移被拒"),
                Tone::Bad,
            );
        }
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
    let refused = monitor.fenced_commits;
    if refused > 0 {
        return note(
            say!(lang, "stale offsets refused: {refused}", "已拒绝过期位移：{refused}"),
            say!(lang, "stale offset refused", "已拒绝过期位移"),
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
    lines(texts)
}

pub(super) fn consumers(shown: &Shown<'_>, width: Width) -> Vec<Block> {
    let (count, lang) = (shown.options.consumers, shown.lang);
    let card = |(number, (node, consumer)): (u16, (NodeId, Option<&Consumer>))| {
        let title = roles::name(node, shown.options, lang);
        let (status, tone) = consumer.map_or((Label::default(), Tone::Plain), |it| activity(shown, it));
        let status = if width == Width::Narrow && count > 2 { Label::or(status.text, "") } else { status };
        let card =
            Card::new([Address::Node(node)], Label::or(title, format!("#{number}"))).status(status, tone);
        if width == Width::Wide && count <= 2 {
            card.with(fetched(shown, consumer)).block()
        } else {
            card.block()
        }
    };
    (1..).zip(members(shown)).map(card).collect()
}

/// The same row as the card of the group's only consumer.
pub(super) fn consumer_lane(shown: &Shown<'_>) -> Lane {
    let (mut lane, lang) = (lane(shown), shown.lang);
    // Inside the consumer's card, the saved offset would seem to be stored there.
    if let Some(saved) = lane.pointers.iter_mut().find(|it| it.shape == PointerShape::Triangle) {
        let text = std::mem::take(&mut saved.label.text);
        saved.label = Label::or(say!(lang, "{text} (at controller)", "{text}（在控制器上）"), text);
    }
    let Some((node, consumer)) = members(shown).next() else { return lane };
    let working = consumer.filter(|it| it.batch.is_some_and(|batch| batch.is_working));
    let lane = match working.map(|it| activity(shown, it)) {
        Some((doing, Tone::Member)) if lane.note.is_empty() => lane.note(doing, Tone::Member),
        _ => lane,
    };
    let trouble = consumer.map(|it| activity(shown, it)).filter(|(_, tone)| *tone == Tone::Bad);
    let (status, tone) =
        trouble.unwrap_or_else(|| (word!(lang, "has processed", "已处理").into(), Tone::Plain));
    let name = roles::name(node, shown.options, lang).into();
    Lane { address: Some(Address::Node(node)), name, ..lane.status(status, tone) }
}

/// The records that a consumer has fetched and not yet processed.
fn fetched(shown: &Shown<'_>, consumer: Option<&Consumer>) -> Lanes {
    let lang = shown.lang;
    let records = consumer.and_then(|it| claim(shown, it)).into_iter().flat_map(|claim| &claim.records);
    let tile =
        |entry: &Entry| Some(Tile::new(entry.item.to_string(), Fill::Filled, Tone::Era(entry.epoch.into())));
    let mut tiles: Vec<_> = records.map(tile).collect();
    if tiles.is_empty() && consumer.is_some() {
        tiles.push(Some(Tile::new(Label::or(word!(lang, "none", "无"), "–"), Fill::Bare, Tone::Plain)));
    }
    let name = if consumer.is_some() { word!(lang, "to do", "待处理") } else { "" };
    let rows = vec![Lane::new(None, name, tiles)];
    Lanes { rows, focus: Some(0), name_width: 46, tile_width: 22, ..Lanes::default() }
}

fn activity(shown: &Shown<'_>, consumer: &Consumer) -> Note {
    let lang = shown.lang;
    let Some(generation) = consumer.generation else {
        return note(
            say!(lang, "joining the group", "正在加入消费者组"),
            say!(lang, "joining", "加入中"),
            Tone::Plain,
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
        Some(Claim { records, .. }) if consumer.batch.is_some_and(|batch| batch.is_working) => {
            let item = listed(records.first().map(|entry| entry.item), lang).unwrap_or_default();
            note(
                say!(lang, "processing {item}", "正在处理 {item}"),
                say!(lang, "working", "处理中"),
                Tone::Member,
            )
        }
        Some(Claim { position, .. }) => note(
            say!(lang, "next: offset {position}", "下一个：位移 {position}"),
            say!(lang, "at {position}", "位于 {position}"),
            Tone::Member,
        ),
        None => note(say!(lang, "reads {partitions}", "读取 {partitions}"), partitions, Tone::Member),
    }
}
