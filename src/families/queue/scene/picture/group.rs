//! The consumer group: what each member holds, and what they have processed together.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, Fill, Label, Slots, Text, Tile};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Address;

use super::partition::Shown;
use super::{record_tone, slots};
use crate::protocol::consumer::Consumer;
use crate::protocol::{Delivery, Entry, OffsetReset, Queue, Role};

const FETCHED_SHOWN: usize = 3;
/// In a larger group, a card has no room for records.
const DETAILED_MEMBERS_MAX: u16 = 2;

/// A member that is down has no state.
pub(super) fn members<'a>(shown: &Shown<'a>) -> impl Iterator<Item = (NodeId, Option<&'a Consumer>)> {
    let nodes = shown.options.producer_nodes().end..shown.options.first_controller();
    nodes.map(NodeId).map(|node| match shown.cluster.node(node) {
        Some(Queue(Role::Consumer(consumer))) => (node, Some(consumer)),
        _ => (node, None),
    })
}

pub(super) fn is_zombie(shown: &Shown<'_>, consumer: &Consumer) -> bool {
    let current = shown.cluster.monitor().metadata.group.generation;
    !consumer.claims.is_empty() && consumer.generation.is_some_and(|own| own < current)
}

pub(super) fn consumers(shown: &Shown<'_>) -> Vec<Block> {
    let card = |(node, consumer): (NodeId, Option<&Consumer>)| {
        let (status, tone) = consumer.map_or((Label::default(), Tone::Plain), |it| status(shown, it));
        let mut card = Card::new([Address::Node(node)], shown.moment.name(node)).status(status, tone);
        if shown.options.consumers <= DETAILED_MEMBERS_MAX {
            card = card.with(holdings(shown, consumer));
        }
        card.block()
    };
    members(shown).map(card).collect()
}

pub(super) fn generation(number: u32, lang: Lang) -> Label {
    Label::or(say!(lang, "generation {number}", "第 {number} 代"), "")
}

fn status(shown: &Shown<'_>, consumer: &Consumer) -> (Label, Tone) {
    let lang = shown.lang;
    match consumer.generation {
        None => (word!(lang, "joining", "加入中").into(), Tone::Plain),
        _ if is_zombie(shown, consumer) => (word!(lang, "zombie", "僵尸").into(), Tone::Bad),
        _ if consumer.is_stopped() => (word!(lang, "stopped", "已停止").into(), Tone::Bad),
        _ if shown.options.consumers == 1 || !shown.moment.shows("generations") => {
            (Label::default(), Tone::Plain)
        }
        Some(number) => (generation(number, lang), Tone::Plain),
    }
}

/// The records that a consumer has fetched and not yet processed, or, among several partitions, those that it reads.
fn holdings(shown: &Shown<'_>, consumer: Option<&Consumer>) -> Slots {
    let claim = |number| consumer?.claims.iter().find(|claim| claim.partition == number);
    if let count @ 2.. = shown.options.partitions {
        let tile = |number| claim(number).map(|_| Tile::new(format!("p{number}"), Fill::Filled, Tone::Plain));
        return slots(count.into(), (0..count).map(tile));
    }
    let Some(claim) = claim(0) else { return slots(FETCHED_SHOWN, []).titled("") };
    let title = match shown.moment.shows("position") {
        true => say!(shown.lang, "position {}", "消费位置 {}", claim.position),
        false => String::new(),
    };
    slots(FETCHED_SHOWN, claim.records.iter().map(|entry| Some(record(shown, entry)))).titled(title)
}

fn record(shown: &Shown<'_>, entry: &Entry) -> Tile {
    Tile::new(entry.item.to_string(), Fill::Filled, record_tone(shown.moment, entry.epoch))
}

/// What the group has processed. No machine knows this, so it is outside the cards.
pub(super) fn processed(main: &Shown<'_>, drawn: &[&Shown<'_>]) -> Option<Block> {
    let Shown { options, lang, .. } = *main;
    let row = |shown: &&Shown<'_>| {
        let tile = |offset| {
            let (entry, count) = shown.processed(offset)?;
            let item = entry.item.to_string();
            let hint = say!(lang, "{item}, times processed: {count}", "{item}，处理次数：{count}");
            let text = Label::or(format!("{item}×{count}"), item);
            let tile = match count {
                0 => Tile::new(text, Fill::Outlined, Tone::Bad),
                1 => record(shown, &entry),
                _ => Tile::new(text, Fill::Solid, Tone::Bad),
            };
            Some(tile.hint(hint))
        };
        let title = shown.qualified(word!(lang, "processed", "已处理"));
        // A lesson's narrow figure has this row below another machine, whose state it would seem to be.
        let title = match main.moment.is_chosen("processed") && options.consumers == 1 {
            true => Label::or(say!(lang, "{title} by consumer", "消费者{title}"), title),
            false => title.into(),
        };
        slots(shown.offsets().count(), shown.offsets().map(tile)).titled(title).block()
    };
    let order = (options.delivery == Delivery::AtMostOnce).then_some(word!(lang, "at most once", "至多一次"));
    let reset = options.auto_offset_reset.map(|reset| match reset {
        OffsetReset::Earliest => "reset=earliest",
        OffsetReset::Latest => "reset=latest",
        OffsetReset::Manual => "reset=none",
    });
    let settings = order.into_iter().chain(reset).map(|text| Text::new(text).block());
    let rows = drawn.iter().map(row).chain(settings);
    (options.consumers > 0).then(|| main.moment.part("processed", Block::column(rows.collect()).gaps(0, 3)))
}
