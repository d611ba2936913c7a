//! The cards of the clients, the producers and the controllers.

use std::ops::Range;

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, CardStyle, Fill, Label, Slots, Text, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::partition::Shown;
use super::{Width, group, slots};
use crate::protocol::{Acks, Item, Queue, Role};

/// One card for all machines of a role.
fn card(shown: &Shown<'_>, nodes: Range<u16>) -> Card {
    let role = match shown.options.producer_nodes().contains(&nodes.start) {
        true => word!(shown.lang, "producer", "生产者"),
        false => word!(shown.lang, "controller", "控制器"),
    };
    let title = match nodes.len() {
        1 => role.into(),
        count => Label::or(say!(shown.lang, "{count} {role}s", "{count} 个{role}"), role),
    };
    Card::new(nodes.map(|node| Address::Node(NodeId(node))), title)
}

pub(super) fn clients(shown: &Shown<'_>) -> Block {
    let clients = shown.cluster.clients();
    let title = match clients {
        [only] => say!(shown.lang, "client {}", "客户端 {}", only.id),
        _ => say!(shown.lang, "clients", "客户端"),
    };
    let card = Card::new(clients.iter().map(|client| Address::Client(client.id)), title);
    Block::row(vec![card.style(CardStyle::Supporting).block().width(100)])
}

pub(super) fn producer(shown: &Shown<'_>, width: Width) -> Block {
    let nodes = shown.options.producer_nodes();
    let acks = match shown.options.acks {
        _ if !shown.moment.shows("acks") => "",
        Acks::Zero => "acks=0",
        Acks::One => "acks=1",
        Acks::All => "acks=all",
    };
    let count = if width == Width::Wide { 5 } else { 4 };
    let row = |node| slots(count as usize, records(shown, NodeId(node), count)).titled(acks);
    nodes.clone().map(row).fold(card(shown, nodes), Card::with).block()
}

/// A producer's latest records, and what has become of them.
fn records(shown: &Shown<'_>, node: NodeId, count: u32) -> Vec<Option<Tile>> {
    let lang = shown.lang;
    let shows_outcomes = shown.moment.shows("outcomes");
    let Some(Queue(Role::Producer(producer))) = shown.cluster.node(node) else { return Vec::new() };
    let tile = |serial| {
        let name = Item { producer: producer.id, sequence: 0, serial, key: 0 }.to_string();
        let is_it = |item: Item| item.producer == producer.id && item.serial == serial;
        let (mark, fill, tone, fate) = if producer.unacknowledged().any(is_it) {
            ("", Fill::Outlined, Tone::Plain, word!(lang, "not yet acknowledged", "尚未获确认"))
        } else if !shows_outcomes && shown.options.acks != Acks::Zero {
            // Only what the producer knows: it has discarded the record, and never learns of a loss.
            let hint = say!(lang, "record {name}: acknowledged", "记录 {name}：已获确认");
            return Some(Tile::new("✓", Fill::Filled, Tone::Good).hint(hint));
        } else if shown.lost().any(is_it) {
            ("×", Fill::Solid, Tone::Bad, word!(lang, "lost", "已丢失"))
        } else if shown.options.acks == Acks::Zero {
            ("", Fill::Filled, Tone::Plain, word!(lang, "sent", "已发送"))
        } else {
            ("✓", Fill::Solid, Tone::Good, word!(lang, "acknowledged", "已获确认"))
        };
        let hint = say!(lang, "record {name}: {fate}", "记录 {name}：{fate}");
        Some(Tile::new(Label::or(format!("{name}{mark}"), name), fill, tone).hint(hint))
    };
    (producer.serial.saturating_sub(count)..producer.serial).map(tile).collect()
}

pub(super) fn controller(shown: &Shown<'_>) -> Block {
    let Shown { moment, options, lang, .. } = *shown;
    let mut card = card(shown, options.first_controller()..shown.cluster.setup().nodes);
    if options.consumers > 1 && options.brokers == 1 {
        let generation = group::generation(shown.cluster.monitor().metadata.group.generation, lang);
        card =
            card.status(if moment.shows("generations") { generation } else { Label::default() }, Tone::Plain);
    }
    if options.unclean_election {
        card = card.with(Text::new(Label::or(
            word!(lang, "unclean election", "非同步选举"),
            word!(lang, "unclean", "非同步"),
        )));
    }
    if options.replication_factor > 1 {
        card = card.with(moment.part("isr", in_sync(shown).block()));
    }
    if options.consumers > 0 {
        let monitor = shown.cluster.monitor();
        let tone = if monitor.has_offset_moved_backward() { Tone::Bad } else { Tone::Contender };
        let tile =
            |number| Some(Tile::new(monitor.metadata.group.offset(number).to_string(), Fill::Filled, tone));
        let offsets = slots(options.partitions.into(), (0..options.partitions).map(tile));
        let offsets = offsets.titled(word!(lang, "saved offset", "保存的位移"));
        card = card.with(moment.part("saved-offset", offsets.block()));
    }
    card.block()
}

/// The ISR, counted against `min.insync.replicas`.
fn in_sync(shown: &Shown<'_>) -> Slots {
    let tile = |node: NodeId| {
        let tone = if shown.state.leader == Some(node) { Tone::Leader } else { Tone::Good };
        Some(Tile::new(shown.broker_number(node), Fill::Filled, tone).hint(shown.moment.names().of(node)))
    };
    let needed = shown.options.min_insync_replicas;
    let label = Label::or(say!(shown.lang, "min {needed}", "至少 {needed}"), format!("≥{needed}"));
    let members = slots(shown.options.replication_factor.into(), shown.state.isr.iter().map(tile));
    let threshold = shown.moment.shows("min-isr").then_some((needed, label));
    Slots { threshold, ..members.titled(shown.qualified("ISR")) }
}
