//! The picture of a lock: the workers, the lock service and the storage, above a timeline of who believes that it
//! holds the lock and who really does.

mod headline;
mod history;
mod loss;
mod servers;
mod storage;
mod workers;

use std::ops::Range;

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::names::sentence;
use lamplight_scene::picture::{Block, Card, CardStyle, Content, Fill, Label, Part, Picture, Slot, Symbol};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::roles;
use crate::protocol::{Locks, Service};

type Moment<'a> = lamplight_scene::moment::Moment<'a, Locks>;

const WORKER_CARDS: u16 = 5;
const SERVER_CARDS: u16 = 3;
const CARD_WIDTH: u16 = 232;

pub(super) fn picture(moment: &Moment) -> Picture {
    let wide = if moment.options().workers <= 2 { columns(moment) } else { rows(moment, 60) };
    let machines = Block::either(wide, rows(moment, 6));
    let timeline =
        moment.part("timeline", Part::Timeline(Label::default(), history::timeline(moment)).into());
    let (headline, tone) = headline::headline(moment);
    let picture = Picture::new(Block::column(vec![machines, timeline])).headline(headline, tone, "");
    if !moment.shows("timeline") && !moment.is_chosen("timeline") {
        return picture;
    }
    picture.explain(Symbol::Tile(Fill::Filled, Tone::Bad), word!(moment.lang, "overlap", "重叠"))
}

/// The workers are in the middle, because the lock service and the storage never talk.
fn columns(moment: &Moment) -> Block {
    let mut servers = cards(moment, server_ids(moment), SERVER_CARDS, servers::card);
    let is_replicated = moment.options().service != Service::Redlock;
    // In a triangle, each replica has a free path to the others.
    let apex = servers.split_off(if is_replicated { servers.len().min(2) } else { servers.len() });
    let gap = if apex.is_empty() { 250 } else { 121 };
    let servers = Block::column(servers).gaps(0, if is_replicated { 110 } else { 12 });
    let workers = Block::column(cards(moment, 0..moment.options().workers, WORKER_CARDS, workers::card));
    let workers = workers.gaps(0, 36).width(if is_replicated { CARD_WIDTH } else { 320 });
    let service = apex.into_iter().chain([servers]).map(|block| block.width(CARD_WIDTH));
    Block::row(service.chain([workers, storage::card(moment).width(CARD_WIDTH)]).collect()).gaps(gap, 0)
}

fn rows(moment: &Moment, gap: u16) -> Block {
    let options = moment.options();
    let mut servers = cards(moment, server_ids(moment), SERVER_CARDS, servers::card);
    let storage = storage::card(moment);
    let row = |cards: Vec<Block>, width, gap| {
        Block::row(cards.into_iter().map(|card| card.width(width)).collect()).gaps(gap, 0)
    };
    let width = if options.workers <= 2 { 280 } else { 160 };
    let workers = |card| row(cards(moment, 0..options.workers, WORKER_CARDS, card), width, gap);
    if servers.len() == 1 {
        servers.push(storage);
        return Block::column(vec![row(servers, 280, gap), workers(workers::card)])
            .gaps(0, if options.workers <= 2 { 130 } else { 260 });
    }
    let gap = match servers.len() {
        _ if options.service == Service::Redlock => gap,
        2 => gap + 64,
        _ => gap + 22,
    };
    let workers = workers(|moment, id| Card { status: None, ..workers::card(moment, id) });
    Block::column(vec![row(servers, 190, gap), workers, row(vec![storage], CARD_WIDTH, 0)]).gaps(0, 130)
}

/// A slot of an optional part. It is a gap until the lesson introduces it.
fn optional(moment: &Moment, part: &str, slot: Slot) -> Option<Slot> {
    if moment.shows(part) { Some(slot) } else { moment.is_chosen(part).then(|| Content::Nothing.into()) }
}

fn server_ids(moment: &Moment) -> Range<u16> {
    moment.options().servers(moment.cluster.setup().nodes)
}

fn worker_label(moment: &Moment, id: NodeId) -> Label {
    moment.name_or(id, Label::or(roles::worker(id, moment.lang), format!("#{}", id.0 + 1)))
}

/// A sentence around a worker's name.
fn about(moment: &Moment, worker: NodeId, write: impl Fn(&str) -> String) -> String {
    sentence(moment.names(), &|names| write(&names.of(worker)))
}

/// At most `most` cards. The last one stands for the machines that do not fit.
fn cards(moment: &Moment, nodes: Range<u16>, most: u16, card: fn(&Moment, NodeId) -> Card) -> Vec<Block> {
    let end = if nodes.len() > most.into() { nodes.start + most - 1 } else { nodes.end };
    let mut cards = Vec::from_iter((nodes.start..end).map(|node| card(moment, NodeId(node)).block()));
    let others = (end..nodes.end).map(NodeId);
    if let count @ 1.. = others.len() {
        let lang = moment.lang;
        let running = others.clone().filter_map(|id| moment.cluster.node(id));
        let locked = running.clone().filter(|node| node.believes() || !node.queue().is_empty()).count();
        let status = match count - running.count() {
            0 => say!(lang, "{locked} locked", "{locked} 个已加锁"),
            down => say!(lang, "{down} down", "{down} 个宕机"),
        };
        let title = Label::or(say!(lang, "{count} more", "另外 {count} 个"), format!("+{count}"));
        let card = Card::new(others.map(Address::Node), title).style(CardStyle::Supporting);
        cards.push(card.status(Label::or(status, ""), Tone::Plain).block());
    }
    cards
}
