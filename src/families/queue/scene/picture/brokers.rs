//! A broker as its log.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, Fill, Label, Lane, Lanes, Pointer, PointerShape, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::partition::{Misplacement, Shown};
use super::{Width, record_tone};
use crate::protocol::Entry;
use crate::protocol::broker::Replica;
use crate::scene::roles;

/// More brokers than this share one card, because there is no room for messages between them.
const CARDS_MAX: u16 = 3;

pub(super) fn cards(main: &Shown<'_>, drawn: &[&Shown<'_>], width: Width) -> Vec<Block> {
    let ids = (0..main.options.brokers).map(NodeId);
    let tile_width = if width == Width::Wide { 38 } else { 29 };
    let table = |rows| Lanes { rows, tile_width, focus: Some(main.focus()), ..Lanes::default() };
    let with_offsets = |rows| Lanes {
        axis: main.qualified(word!(main.lang, "offset", "位移")).into(),
        columns: main.offsets().map(|offset| offset.to_string()).collect(),
        ..table(rows)
    };
    let name_width = if width == Width::Wide { 72 } else { 26 };
    if main.options.brokers > CARDS_MAX {
        let row = |node| Lane { name: main.broker_number(node), ..lane(main, node) };
        let logs = Lanes { name_width, tile_width: 24, ..with_offsets(ids.clone().map(row).collect()) };
        return vec![
            Card::new(ids.map(Address::Node), word!(main.lang, "brokers", "broker")).with(logs).block(),
        ];
    }
    let card = |node| {
        if drawn.len() > 1 {
            let row = |it: &&Shown<'_>| Lane {
                address: None,
                name: format!("p{}", it.number).into(),
                ..lane(it, node)
            };
            let logs = Lanes { name_width, tile_width: 24, ..table(drawn.iter().map(row).collect()) };
            return Card::new([Address::Node(node)], roles::broker(node)).with(logs).block();
        }
        let rows = vec![lane(main, node)];
        let log = if node == NodeId(0) { with_offsets(rows) } else { table(rows) };
        Lanes { machines: true, name_width: 100, ..log }.block()
    };
    ids.map(card).collect()
}

fn lane(shown: &Shown<'_>, node: NodeId) -> Lane {
    let lane = Lane::new(Some(Address::Node(node)), roles::broker(node), Vec::new());
    let Some(replica) = shown.replica(node) else {
        return lane.status(Label::or(word!(shown.lang, "no replica", "没有副本"), ""), Tone::Plain);
    };
    let pointer = |offset, shape, tone, label| Some(Pointer::new(shown.column(offset)?, shape, tone, label));
    let mut pointers = Vec::new();
    // Only a sole broker has the height for a labeled mark.
    let labels_pointers =
        shown.options.consumers > 0 && shown.options.brokers == 1 && shown.options.partitions == 1;
    if labels_pointers && shown.moment.shows("saved-offset") {
        let saved = shown.cluster.monitor().metadata.group.offset(shown.number);
        pointers.extend(pointer(
            saved,
            PointerShape::Triangle,
            Tone::Contender,
            word!(shown.lang, "saved", "进度"),
        ));
    }
    if shown.moment.shows("watermark") {
        pointers.extend(pointer(replica.high_watermark, PointerShape::Line, Tone::Plain, ""));
    }
    let (tiles, flaws): (Vec<_>, Vec<_>) =
        shown.offsets().map(|offset| tile(shown, node, replica, offset)).unzip();
    let flaw = flaws.into_iter().flatten().next_back().unwrap_or_default();
    let (status, tone) = status(shown, node, replica);
    Lane {
        tiles: tiles.into_iter().map(Some).collect(),
        on_disk: if shown.moment.shows("disk") { shown.columns_before(replica.flushed) } else { 0 },
        pointers,
        labels_pointers,
        ..lane.status(Label::or(status, ""), tone).note(flaw, Tone::Bad)
    }
}

/// A place in a log, and if it is red, the word that says why.
fn tile(shown: &Shown<'_>, node: NodeId, replica: &Replica, offset: u64) -> (Tile, Option<&'static str>) {
    let lang = shown.lang;
    let Some(entry @ &Entry { item, epoch }) = replica.log.get(offset) else {
        let Some(item) = shown.lost_at(node, offset) else {
            return (Tile::new("", Fill::Filled, Tone::Absent), None);
        };
        let hint = say!(
            lang,
            "offset {offset} held record {item}, which is lost",
            "位移 {offset} 曾是记录 {item}，它已丢失"
        );
        let flaw = shown.moment.shows("outcomes").then_some(word!(lang, "lost", "丢失"));
        return (Tile::new("×", Fill::Outlined, Tone::Bad).hint(hint), flaw);
    };
    let flaw = match shown.misplacement(&replica.log, offset) {
        _ if shown.leader().is_some_and(|it| it.log.get(offset) != Some(entry)) => {
            Some(word!(lang, "diverged", "有分歧"))
        }
        Some(Misplacement::Duplicate) => Some(word!(lang, "duplicate", "重复")),
        Some(Misplacement::Late) => Some(word!(lang, "reordered", "乱序")),
        None => None,
    };
    let mut hint = say!(
        lang,
        "offset {offset}: record {item}, epoch {epoch}",
        "位移 {offset}：记录 {item}，纪元 {epoch}"
    );
    if shown.options.idempotent {
        hint += &say!(lang, ", sequence {}", "，序列号 {}", item.sequence);
    }
    // Producers are idempotent by default, so the numbers are left out until a broker has needed them.
    let text = match shown.cluster.monitor().deduplications {
        0 => Label::from(item.to_string()),
        _ => Label::or(format!("{item} #{}", item.sequence), item.to_string()),
    };
    let fill = if offset < replica.high_watermark { Fill::Filled } else { Fill::Outlined };
    let tone = if flaw.is_some() { Tone::Bad } else { record_tone(shown.moment, epoch) };
    let tile = Tile::new(text, fill, tone).hint(hint);
    (if shown.moment.shows("epochs") { tile.corner(epoch) } else { tile }, flaw)
}

fn status(shown: &Shown<'_>, node: NodeId, replica: &Replica) -> (&'static str, Tone) {
    let lang = shown.lang;
    let Some(broker) = shown.cluster.node(node).and_then(|it| it.broker()) else { return ("", Tone::Absent) };
    if !shown.moment.shows("roles") {
        ("", Tone::Plain)
    } else if replica.is_leader() && replica.state.leader_epoch == shown.state.leader_epoch {
        (word!(lang, "leader", "领导者"), Tone::Leader)
    } else if replica.is_leader() {
        (word!(lang, "stale", "已过期"), Tone::Bad)
    } else if broker.epoch.is_none() {
        (word!(lang, "starting", "启动中"), Tone::Plain)
    } else if shown.state.leader == Some(node) {
        (word!(lang, "elected", "已当选"), Tone::Good)
    } else if shown.state.isr.contains(node) {
        (word!(lang, "in sync", "同步"), Tone::Good)
    } else {
        (word!(lang, "not in ISR", "未同步"), Tone::Plain)
    }
}
