//! Raft's picture in Watch: each node with its log, and with the tally that it keeps against the majority.

mod gist;
mod logs;
mod peers;
mod situation;
mod tally;
mod verdict;
mod window;

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Fill, Label, Part, Peer, Picture, Symbol, Text};
use lamplight_scene::word;

pub(super) use self::gist::gist;
use self::situation::Situation;
use crate::Server;

/// With snapshots at least this frequent, the key explains their tiles. Otherwise only the line in the logs does.
const FREQUENT_SNAPSHOT_ENTRIES: u32 = 100;
/// On a widget with room for two such columns, the logs are beside the ring instead of below it.
const NARROW_COLUMN_WIDTH: u16 = 310;
/// A larger cluster has its logs in a table.
const FACING_NODES_MAX: u16 = 5;
const DISC_WIDTH: u16 = 96;
const CLIENT_WIDTH: u16 = 96;
/// How far the middle one of three nodes is set back, so that the messages of the others pass it.
const SETBACK: u16 = 140;

pub(super) fn of(moment: &Moment<'_, Server>) -> Picture {
    let now = &Situation::of(moment);
    let ring = |clients_width| {
        Block::row(vec![clients(now).width(clients_width), Part::Peers(peers::all(now)).into()]).gaps(4, 8)
    };
    let state = |is_wide| {
        let logs = moment.part("log", logs::table(now, is_wide).block());
        Block::column(vec![tally::optional(now, tally::of_cluster(now)), logs]).gaps(8, 4)
    };
    let wide = match moment.cluster.setup().nodes {
        2..=FACING_NODES_MAX => facing(now),
        _ => Block::row(vec![ring(CLIENT_WIDTH), state(true)]).gaps(24, 8),
    };
    let narrow = Block::wrap(NARROW_COLUMN_WIDTH, vec![ring(48), state(false)]).gaps(16, 4);
    let (headline, tone) = verdict::of(now);
    explain(now, Picture::new(Block::either(wide, narrow)).headline(headline, tone, ""))
}

fn explain(now: &Situation<'_>, picture: Picture) -> Picture {
    let (moment, lang) = (now.moment, now.lang);
    let timer = word!(lang, "timer", "定时器");
    if !now.has_room_for("log") {
        return picture.explain(Symbol::Timer, timer);
    }
    // A lesson's key omits absent marks, and must explain the numbers even while nothing is committed.
    let (picture, committed) = match moment.is_chosen("log") {
        true => (
            picture.explain(Symbol::Sample("1".to_owned()), word!(lang, "term", "任期")),
            word!(lang, "committed", "已提交"),
        ),
        false => (picture, word!(lang, "committed, by term", "已提交（数字为任期）")),
    };
    let mut picture = picture
        .explain(Symbol::Tile(Fill::Filled, Tone::Era(1)), committed)
        .explain(Symbol::Tile(Fill::Outlined, Tone::Era(1)), word!(lang, "pending", "待提交"))
        .explain(Symbol::Tile(Fill::Outlined, now.outdated_tone()), word!(lang, "! conflict", "! 冲突"));
    if now.has_room_for("disk") {
        picture = picture.explain(Symbol::Disk, word!(lang, "on disk", "已落盘"));
    }
    // A lesson on logs comes after the one on timers, and a phone has no room for a second row.
    if !moment.is_chosen("log") {
        picture = picture.explain(Symbol::Timer, timer);
    }
    if (1..=FREQUENT_SNAPSHOT_ENTRIES).contains(&moment.options().snapshot_every_entries) {
        return picture.explain(Symbol::Sample("S".to_owned()), word!(lang, "compacted", "已压缩"));
    }
    picture
}

/// They keep to the top and the bottom, where their messages pass the nodes.
fn clients(now: &Situation<'_>) -> Block {
    let mut clients = now.moment.client_cards(2);
    clients.resize(2, Text::new("").lines(3).block());
    now.moment.part("clients", Block::column(clients).gaps(0, 220))
}

/// Two columns of nodes, counterclockwise from the top left. Their state is outside, and their messages are between them.
fn facing(now: &Situation<'_>) -> Block {
    let nodes: Vec<NodeId> = now.moment.node_ids().collect();
    let window = logs::window(now, &nodes);
    let space = || Block::from(Part::Space);
    let parts = |id: NodeId| {
        let peer = peers::peer(now, id);
        let remark = Text::new(peer.tag.clone()).tone(peer.tag_tone).block();
        let below = tally::optional(now, Block::row(tally::of_node(now, id, false)).gaps(12, 0));
        let log = now.moment.part("log", logs::slots(now, id, &window).block());
        let state = Block::column(vec![remark, log, space(), below]).gaps(0, 3);
        (Block::from(Part::Peers(vec![Peer { tag: Label::default(), ..peer }])).width(DISC_WIDTH), state)
    };
    let (left, right) = nodes.split_at(nodes.len() / 2);
    let left_row = |id: &NodeId| {
        let (disc, state) = parts(*id);
        Block::row(vec![state, disc]).gaps(8, 0)
    };
    let right_row = |(at, id): (usize, &NodeId)| {
        let (disc, state) = parts(*id);
        let row = match (right.len(), at) {
            (3, 1) => vec![space().width(SETBACK), disc, state],
            (3, _) => vec![disc, state, space().width(SETBACK)],
            _ => vec![disc, state],
        };
        Block::row(row).gaps(8, 0)
    };
    Block::row(vec![
        Block::column(left.iter().map(left_row).collect()).gaps(0, 40).weight(3),
        clients(now).width(CLIENT_WIDTH),
        Block::column(right.iter().rev().enumerate().map(right_row).collect())
            .gaps(0, if right.len() == 3 { 24 } else { 60 })
            .weight(4),
    ])
    .gaps(70, 0)
}
