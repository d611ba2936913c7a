//! Racks of DataNodes with their replicas. Detail drops from a tile per byte, to a tile per replica, to a table per rack.

use lamplight_protocol::{NodeId, wal};
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, CardStyle, Fill, Label, Lane, Lanes, Slots, Tile};
use lamplight_scene::say;
use lamplight_sim::Address;

use super::blocks::{Blocks, SHOWN_MAX, Shown, replica};
use super::{Moment, data_node_number, stamped};
use crate::describe::hdfs::replica_text;
use crate::protocol::hdfs::{Chunk, Record, Replica, ReplicaState};
use crate::scene::parts::{padded, slot, spaced};

/// The width of a rack with one column of DataNodes.
const RACK_WIDTH: u16 = 196;
const CORRIDOR: u16 = 120;
/// Larger blocks are one tile each.
const BYTE_TILES_MAX: u8 = 4;
/// A rack with more DataNodes has two tables.
const TABLE_ROWS_MAX: usize = 6;

pub(super) struct Racks<'a> {
    moment: &'a Moment<'a>,
    blocks: &'a Blocks,
    nodes: Vec<Vec<NodeId>>,
}

impl<'a> Racks<'a> {
    pub(super) fn of(moment: &'a Moment<'a>, blocks: &'a Blocks) -> Racks<'a> {
        let options = moment.options();
        let count = moment.cluster.setup().nodes;
        let all: Vec<_> = options.data_nodes(count).map(NodeId).collect();
        let racks = all.chunk_by(|a, b| options.rack(*a, count) == options.rack(*b, count));
        Racks { moment, blocks, nodes: racks.map(<[_]>::to_vec).collect() }
    }

    /// Whether a wide stage has room for a card for each DataNode.
    pub(super) fn have_cards(&self) -> bool {
        self.nodes.iter().flatten().count() <= if self.nodes.len() > 2 { 4 } else { 6 }
    }

    pub(super) fn are_two_pairs(&self) -> bool {
        self.nodes.iter().map(Vec::len).eq([2, 2])
    }

    pub(super) fn wide(&self) -> Block {
        if !self.have_cards() {
            return self.tables();
        }
        let zones = self.zones(|zone, cards| {
            let width = cards.len() as u16 * (RACK_WIDTH + CORRIDOR) - CORRIDOR;
            zone.with(Block::row(cards).gaps(CORRIDOR, 0)).block().width(width)
        });
        Block::row(zones).gaps(CORRIDOR - 20, 0)
    }

    pub(super) fn narrow(&self) -> Block {
        if self.nodes.len() > 2 || self.nodes.iter().any(|nodes| nodes.len() > 3) {
            return self.tables();
        }
        spaced(self.upright(70))
    }

    /// Racks whose DataNodes are stacked. Three of them take two rows where the stage is wide enough.
    pub(super) fn upright(&self, gap: u16) -> Vec<Block> {
        let width = if self.nodes.iter().any(|nodes| nodes.len() > 2) { 310 } else { RACK_WIDTH };
        self.zones(|zone, cards| zone.with(Block::wrap(100, cards).gaps(56, gap)).block().width(width))
    }

    fn name(&self, number: u16) -> String {
        say!(self.moment.lang, "rack {number}", "机架 {number}")
    }

    fn zones(&self, arrange: impl Fn(Card, Vec<Block>) -> Block) -> Vec<Block> {
        let zones = (1..).zip(&self.nodes).map(|(number, nodes)| {
            let zone = Card::new([], self.name(number)).style(CardStyle::Zone);
            arrange(zone, nodes.iter().map(|node| self.card(*node)).collect())
        });
        zones.collect()
    }

    fn card(&self, node: NodeId) -> Block {
        let moment = self.moment;
        let size = moment.options().block_size;
        let shows_bytes = self.blocks.shown.len() <= 1 && size <= BYTE_TILES_MAX;
        let shows_disk = moment.shows("disk");
        let row = self.blocks.row(|block| {
            let Some((block, replica)) =
                block.and_then(|block| Some((block, replica(moment, node, block.id)?)))
            else {
                return if shows_bytes { padded(size.into(), []).titled("") } else { slot("", None) };
            };
            let header = stamped(moment, block.id, replica.stamp);
            let durable = shows_disk.then(|| durable_length(moment, node, replica));
            if shows_bytes {
                Slots {
                    on_disk: durable.unwrap_or(0) as u16,
                    ..padded(size.into(), byte_tiles(moment, block, replica)).titled(header)
                }
            } else {
                Slots {
                    on_disk: (durable == Some(replica.chunks.len())).into(),
                    ..slot(header, Some(whole_tile(moment, block, replica)))
                }
            }
        });
        let number = data_node_number(moment, node);
        let title =
            label!(moment.lang, "DataNode {number}", "DataNode {number}", "node {number}", "节点 {number}");
        Card::new([Address::Node(node)], title).with(row).block()
    }

    fn tables(&self) -> Block {
        let moment = self.moment;
        let shown = &self.blocks.shown;
        let lane = |&node: &NodeId| {
            let tile = |block| Some(whole_tile(moment, block, replica(moment, node, block.id)?));
            let name = moment.name_or(node, data_node_number(moment, node));
            let cross = if moment.cluster.node(node).is_none() { " ×" } else { "" };
            let shorter = name.forms().skip(1).map(str::to_owned).collect();
            let name = Label { shorter, ..Label::or(format!("{}{cross}", name.text), &name.text) };
            Lane::new(Some(Address::Node(node)), name, shown.iter().map(tile).collect())
        };
        let header = |at: usize| shown.get(at).map_or_else(|| "–".to_owned(), |block| block.id.to_string());
        let table = |nodes: &[NodeId]| Lanes {
            axis: say!(moment.lang, "node", "节点").into(),
            columns: (0..SHOWN_MAX).map(header).collect(),
            rows: nodes.iter().map(lane).collect(),
            name_width: 38,
            tile_width: 44,
            ..Lanes::default()
        };
        let racks = (1..).zip(&self.nodes).map(|(number, nodes)| {
            let lanes = Block::row(nodes.chunks(TABLE_ROWS_MAX).map(|nodes| table(nodes).block()).collect());
            Card::new(nodes.iter().copied().map(Address::Node), self.name(number)).with(lanes).block()
        });
        let racks: Vec<_> = racks.collect();
        Block::either(Block::row(racks.clone()).gaps(CORRIDOR, 0), Block::wrap(150, racks).gaps(8, 8))
    }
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

fn byte_tiles(moment: &Moment, block: &Shown, replica: &Replica) -> Vec<Tile> {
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
    held.chain(lacking).collect()
}

fn whole_tile(moment: &Moment, block: &Shown, replica: &Replica) -> Tile {
    let is_sound = Chunk::are_intact(&replica.chunks) && block.lacks(replica) == 0;
    let (fill, tone) =
        if is_sound { look(block, replica, replica.chunks.len()) } else { (Fill::Filled, Tone::Bad) };
    let text = Chunk::text(&replica.chunks) + &"?".repeat(block.lacks(replica));
    Tile::new(text, fill, tone).hint(replica_text(replica, moment.lang))
}
