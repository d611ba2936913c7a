//! The database: its rows for a few keys, or its queue.

use lamplight_protocol::NodeId;
use lamplight_protocol::load::Job;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, Content, Fill, Glyph, Label, Queue, Slots, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::{Moment, SLOT_WIDTH, name, row_label};
use crate::protocol::database::{Database, State};
use crate::protocol::{Cache, Key, Message, options};

/// A queue's picture has at most this many workers.
const SLOTS_SHOWN: usize = 4;

pub(super) fn id(moment: &Moment) -> NodeId {
    options::database(moment.cluster.setup().nodes)
}

pub(super) fn running<'a>(moment: &'a Moment) -> Option<&'a Database> {
    moment.cluster.node(id(moment)).and_then(Cache::database)
}

fn card(moment: &Moment) -> Card {
    let lang = moment.lang;
    let (status, tone) = match running(moment).map(|database| (database, database.station.queue().len())) {
        Some((database, _)) if database.state == State::Lost => {
            (say!(lang, "data lost", "数据丢失"), Tone::Bad)
        }
        None | Some((_, 0)) => (String::new(), Tone::Plain),
        Some((database, count)) if count >= database.station.capacity() as usize => {
            (say!(lang, "queue full", "队列已满"), Tone::Bad)
        }
        Some((_, count)) => (say!(lang, "{count} waiting", "{count} 个排队"), Tone::Plain),
    };
    Card::new([Address::Node(id(moment))], name(moment, id(moment))).status(status, tone)
}

fn is_write(job: &Job<(NodeId, Message)>) -> bool {
    matches!(job.work.1, Message::Write(..) | Message::Flush(..))
}

pub(super) fn with_rows(moment: &Moment, keys: &[Key]) -> Block {
    let lang = moment.lang;
    let slot = |key: &Key| {
        let row = moment.state(id(moment)).and_then(|node| node.row(*key)).filter(|row| row.exists());
        Content::from(row.map(|row| Tile::new(row_label(row, lang), Fill::Filled, Tone::Good)))
            .under(key.to_string())
    };
    let jobs =
        Vec::from_iter(running(moment).into_iter().flat_map(|database| database.station.slots()).flatten());
    let work = match jobs.as_slice() {
        [] => None,
        [job] if is_write(job) => Some(say!(lang, "write", "写入")),
        [_] => Some(say!(lang, "read", "读取")),
        _ => Some(say!(lang, "{} queries", "{} 个查询", jobs.len())),
    };
    // A bare count would look like a row's value.
    let work =
        work.map(|text| Tile::new(Label::or(text, word!(lang, "busy", "忙")), Fill::Outlined, Tone::Member));
    let work = match moment.shows("work") {
        true => Content::from(work).under(word!(lang, "work", "任务")),
        false => Content::Nothing.into(),
    };
    let slots = keys.iter().map(slot).chain([work]);
    card(moment).with(Slots::new(SLOT_WIDTH, slots)).block()
}

pub(super) fn with_queue(moment: &Moment) -> Block {
    let glyph =
        |job| if is_write(job) { (Glyph::Diamond, Tone::Contender) } else { (Glyph::Dot, Tone::Member) };
    let station = running(moment).map(|database| &database.station);
    let mut serving: Vec<_> =
        station.iter().flat_map(|station| station.slots()).map(|slot| slot.as_ref().map(glyph)).collect();
    // A part of the slots would make the database look busier or idler than it is.
    let slots = usize::from(moment.options().slots);
    serving.resize(if slots <= SLOTS_SHOWN { slots } else { 0 }, None);
    let waiting = station.iter().flat_map(|station| station.queue()).map(glyph).collect();
    let queue = Queue { waiting, capacity: moment.options().queue_capacity, serving, ..Queue::default() };
    // A narrow card needs its room for the queries that wait.
    let narrow = if slots <= 2 { queue.clone() } else { Queue { serving: Vec::new(), ..queue.clone() } };
    card(moment).with(Block::either(queue.block(), narrow.block())).block()
}
