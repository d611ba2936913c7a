//! Racks of DataNodes with their replicas. Detail drops from a tile per byte, to a tile per replica, to a table per rack.

use lamplight_protocol::{NodeId, wal};
use lamplight_scene::lang::plural;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, CardStyle, Fill, Lane, Lanes, Tile};
use lamplight_scene::say;
use lamplight_sim::Address;

use super::blocks::{Blocks, ROWS, Shown, replica, replicas};
use super::writers::rest_of_pipeline;
use super::{Moment, data_nodes};
use crate::protocol::hdfs::{Chunk, Record, Replica, ReplicaState};
use crate::scene::hdfs::messages::replica_text;
use crate::scene::parts::{Note, card, rows_of, spaced};

/// Larger blocks are one tile each.
const BYTE_TILES_MAX: u8 = 4;
/// A rack with more DataNodes has two tables.
const TABLE_ROWS_MAX: usize = 6;

fn racks(moment: &Moment) -> Vec<Vec<NodeId>> {
    let (options, nodes) = (moment.options(), moment.cluster.setup().nodes);
    let all: Vec<_> = options.data_nodes(nodes).map(NodeId).collect();
    all.chunk_by(|a, b| options.rack(*a, nodes) == options.rack(*b, nodes)).map(<[_]>::to_vec).collect()
}

fn rack_name(moment: &Moment, index: usize) -> String {
    say!(moment.lang, "rack {}", "机架 {}", index + 1)
}

fn zone(moment: &Moment, index: usize, body: Block) -> Block {
    Card::new([], rack_name(moment, index)).style(CardStyle::Zone).with(body).block()
}

/// Whether a wide stage has room for a card for each DataNode.
pub(super) fn has_wide_cards(moment: &Moment) -> bool {
    let options = moment.options();
    options.data_nodes(moment.cluster.setup().nodes).len() <= if options.racks > 2 { 4 } else { 6 }
}

pub(super) fn wide(moment: &Moment, blocks: &Blocks) -> Block {
    let racks = racks(moment);
    let count: usize = racks.iter().map(Vec::len).sum();
    if !has_wide_cards(moment) {
        return tables(moment, blocks, &racks, racks.len());
    }
    let weight: u8 = if count > 4 { 4 } else { 3 };
    let rack = |(index, nodes): (usize, &Vec<NodeId>)| {
        let cards = nodes.iter().map(|node| data_node(moment, blocks, *node, count <= 4).weight(weight));
        zone(moment, index, spaced(cards)).weight(nodes.len() as u8 * (weight + 1))
    };
    spaced(racks.iter().enumerate().map(rack))
}

pub(super) fn narrow(moment: &Moment, blocks: &Blocks) -> Block {
    let racks = racks(moment);
    if racks.len() > 2 || racks.iter().any(|nodes| nodes.len() > 2) {
        return tables(moment, blocks, &racks, racks.len().min(2));
    }
    let rack = |(index, nodes): (usize, &Vec<NodeId>)| {
        let cards = nodes.iter().map(|node| data_node(moment, blocks, *node, true));
        zone(moment, index, Block::wrap(130, cards.collect()).gaps(28, 8))
    };
    Block::row(racks.iter().enumerate().map(rack).collect()).gaps(8, 0)
}

fn data_node(moment: &Moment, blocks: &Blocks, node: NodeId, shows_bytes: bool) -> Block {
    let size = moment.options().block_size;
    let shows_bytes = shows_bytes && size <= BYTE_TILES_MAX;
    let lane = |row: usize| {
        let held = blocks.shown.get(row).and_then(|block| Some((block, replica(moment, node, block.id)?)));
        let Some((block, replica)) = held else { return Lane::new(None, "", Vec::new()) };
        let durable = durable_length(moment, node, replica);
        let (tiles, on_disk) = if shows_bytes {
            (byte_tiles(moment, block, replica), durable)
        } else {
            (vec![Some(whole_tile(moment, block, replica))], usize::from(durable == replica.chunks.len()))
        };
        Lane { on_disk: on_disk as u16, ..Lane::new(None, block.id.to_string(), tiles) }
    };
    let lanes = Lanes {
        columns: vec![String::new(); if shows_bytes { size.into() } else { 1 }],
        rows: (0..ROWS).map(lane).collect(),
        name_width: 26,
        tile_width: if shows_bytes { 20 } else { 48 },
        ..Lanes::default()
    };
    let number = data_nodes(moment, [node], "");
    let title =
        label!(moment.lang, "DataNode {number}", "DataNode {number}", "node {number}", "节点 {number}");
    card(node, title, status(moment, blocks, node)).with(lanes).block()
}

fn tables(moment: &Moment, blocks: &Blocks, racks: &[Vec<NodeId>], per_row: usize) -> Block {
    let lane = |&node: &NodeId| {
        let tile = |block| Some(whole_tile(moment, block, replica(moment, node, block.id)?));
        Lane::new(
            Some(Address::Node(node)),
            data_nodes(moment, [node], ""),
            blocks.shown.iter().map(tile).collect(),
        )
    };
    let header = |row: usize| {
        blocks.shown.get(row).map_or_else(|| "–".to_owned(), |block: &Shown| block.id.to_string())
    };
    let table = |nodes: &[NodeId]| Lanes {
        axis: say!(moment.lang, "node", "节点").into(),
        columns: (0..ROWS).map(header).collect(),
        rows: nodes.iter().map(lane).collect(),
        name_width: 38,
        tile_width: 44,
        ..Lanes::default()
    };
    let rack = |(index, nodes): (usize, &Vec<NodeId>)| {
        let (lang, count) = (moment.lang, nodes.len());
        let down = nodes.iter().filter(|node| moment.cluster.node(**node).is_none()).count();
        let (status, tone) = match down {
            0 => {
                let ends = nodes.first().into_iter().chain(nodes.iter().skip(1).next_back());
                let range = data_nodes(moment, ends.copied(), "–");
                let s = plural(count);
                (
                    label!(
                        lang,
                        "DataNode{s} {range}",
                        "DataNode {range}",
                        "node{s} {range}",
                        "节点 {range}"
                    ),
                    Tone::Plain,
                )
            }
            _ => (say!(lang, "{down} of {count} crashed", "{down}/{count} 已崩溃").into(), Tone::Bad),
        };
        let lanes = Block::row(nodes.chunks(TABLE_ROWS_MAX).map(|nodes| table(nodes).block()).collect());
        let card = Card::new(nodes.iter().copied().map(Address::Node), rack_name(moment, index));
        card.status(status, tone).with(lanes).block()
    };
    rows_of(per_row, racks.iter().enumerate().map(rack).collect())
}

/// How many bytes of a replica would survive a power cut.
fn durable_length(moment: &Moment, node: NodeId, replica: &Replica) -> usize {
    let Some(host) = moment.cluster.host(node).filter(|host| host.disk.has_unsynced()) else {
        return replica.chunks.len();
    };
    let records = wal::recover::<Record>(&host.disk.durable_bytes(0)).records;
    let length = records.iter().rev().find_map(|record| match record {
        Record::Replica(stored) if stored.id == replica.id => Some(stored.chunks.len()),
        Record::Deleted(id) if *id == replica.id => Some(0),
        _ => None,
    });
    length.unwrap_or(0).min(replica.chunks.len())
}

/// The look of a replica's first `length` bytes.
fn look(block: &Shown, replica: &Replica, length: usize) -> (Fill, Tone) {
    match replica.state {
        _ if block.is_stale(replica) => (Fill::Filled, Tone::Bad),
        ReplicaState::Finalized => (Fill::Filled, Tone::Member),
        _ if length <= block.acknowledged => (Fill::Filled, Tone::Good),
        _ => (Fill::Outlined, Tone::Good),
    }
}

fn byte_tiles(moment: &Moment, block: &Shown, replica: &Replica) -> Vec<Option<Tile>> {
    let hint = replica_text(replica, moment.lang);
    let held = replica.chunks.iter().enumerate().map(|(at, chunk)| {
        let (fill, tone) = if Chunk::are_intact(&[*chunk]) {
            look(block, replica, at + 1)
        } else {
            (Fill::Filled, Tone::Bad)
        };
        Tile::new(Chunk::text(&[*chunk]), fill, tone).hint(&hint)
    });
    let lacking = (0..block.lacks(replica)).map(|_| Tile::new("?", Fill::Filled, Tone::Bad));
    held.chain(lacking).map(Some).collect()
}

fn whole_tile(moment: &Moment, block: &Shown, replica: &Replica) -> Tile {
    let is_sound = Chunk::are_intact(&replica.chunks) && block.lacks(replica) == 0;
    let (fill, tone) =
        if is_sound { look(block, replica, replica.chunks.len()) } else { (Fill::Filled, Tone::Bad) };
    let text = Chunk::text(&replica.chunks) + &"?".repeat(block.lacks(replica));
    Tile::new(text, fill, tone).hint(replica_text(replica, moment.lang))
}

/// What is wrong with its replicas, or else its stamp or place in a pipeline.
fn status(moment: &Moment, blocks: &Blocks, node: NodeId) -> Note {
    let lang = moment.lang;
    let problem = |block: &Shown| {
        let replica = replica(moment, node, block.id)?;
        let (id, stamp) = (block.id, replica.stamp);
        Some(if !Chunk::are_intact(&replica.chunks) {
            Note::new(label!(lang, "{id} is corrupt", "{id} 已损坏", "corrupt", "已损坏"), Tone::Bad)
        } else if block.is_stale(replica) {
            Note::new(
                label!(lang, "stale: stamp {stamp}", "过时：世代戳 {stamp}", "stale", "已过时"),
                Tone::Bad,
            )
        } else if block.lacks(replica) > 0
            && rest_of_pipeline(moment, node).is_none()
            && replicas(moment, id).iter().any(|other| other.stamp == stamp && block.lacks(other) == 0)
        {
            // The stamp is what makes it pass for one of the complete replicas.
            Note::new(
                label!(lang, "same stamp {stamp}", "世代戳同为 {stamp}", "stamp {stamp}", "世代戳 {stamp}"),
                Tone::Bad,
            )
        } else if block.lacks(replica) > 0 {
            Note::new(
                label!(lang, "lacks acknowledged bytes", "缺少已确认的字节", "lacks bytes", "缺少字节"),
                Tone::Bad,
            )
        } else if replica.state == ReplicaState::WaitingForRecovery {
            Note::new(
                label!(
                    lang,
                    "restarted: {id} is not finalized",
                    "已重启：{id} 未定稿",
                    "{id} unusable",
                    "{id} 不可用"
                ),
                Tone::Plain,
            )
        } else {
            return None;
        })
    };
    let place = || {
        let next = rest_of_pipeline(moment, node)?.first().map(|next| data_nodes(moment, [*next], ""));
        let held = blocks.shown.iter().filter_map(|block| replica(moment, node, block.id));
        let stamp =
            held.rev().find(|replica| replica.state != ReplicaState::Finalized).map(|replica| replica.stamp);
        let label = match (stamp, next) {
            (Some(stamp), _) => say!(lang, "stamp {stamp}", "世代戳 {stamp}").into(),
            (None, Some(next)) => {
                label!(
                    lang,
                    "forwards to DataNode {next}",
                    "转发给 DataNode {next}",
                    "on to {next}",
                    "转发给 {next} 号"
                )
            }
            (None, None) => label!(lang, "ends the pipeline", "流水线末端", "last hop", "末端"),
        };
        Some(Note::new(label, Tone::Member))
    };
    // A finalized replica without its bar would otherwise look like a mistake.
    let unsynced = |block: &Shown| {
        let (id, replica) = (block.id, replica(moment, node, block.id)?);
        let is_unsynced = replica.state == ReplicaState::Finalized
            && durable_length(moment, node, replica) < replica.chunks.len();
        let label = label!(lang, "{id} is not on disk yet", "{id} 尚未落盘", "{id} in memory", "{id} 在内存");
        is_unsynced.then(|| Note::new(label, Tone::Plain))
    };
    let shown = || blocks.shown.iter();
    shown()
        .find_map(problem)
        .or_else(place)
        .or_else(|| shown().find_map(unsynced))
        .unwrap_or_else(Note::empty)
}
