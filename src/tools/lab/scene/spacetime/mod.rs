//! The space-time picture of a program that declares `spacetime`.

mod marks;
mod trace;

use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::spacetime::{Event, SpaceTime};
use lamplight_scene::picture::{Block, Fill, Lane, Lanes, Part, Picture, Tile};
use lamplight_scene::{Lang, word};
use lamplight_sim::Address;

use self::marks::Reader;
use crate::node::Foreign;

const PAGE_MS: u32 = 200;
const CLIENTS_MAX: usize = 4;
const SORTED_MAX: usize = 24;

pub(super) fn picture(moment: &Moment<'_, Foreign>) -> Option<Picture> {
    let figure = &super::figure(moment.cluster);
    let settings = figure.spacetime.as_ref()?;
    if !moment.is_chosen("spacetime") && figure.cards.is_some() {
        return None;
    }
    let reader = Reader { figure, settings, lang: moment.lang };
    let (events, flights) = trace::recent(moment.recording?, moment.cluster.steps(), &reader);
    // Whole pages, so that nothing moves while the reader watches.
    let page_us = u64::from(settings.ms.map_or(PAGE_MS, u32::from)) * 1_000;
    let from_us = events.last().map_or(0, |event| event.time_us / page_us * page_us);
    let order = moment.is_chosen("order").then(|| moment.part("order", sorted(&events, moment.lang)));
    let part = SpaceTime {
        lanes: lanes(moment),
        from_us,
        to_us: from_us + page_us,
        events,
        flights,
        has_ticks: moment.shows("time"),
        is_selectable: moment.shows("causality"),
    };
    Some(Picture::new(Block::column([Part::SpaceTime(part).into()].into_iter().chain(order).collect())))
}

/// The first clients talk to the first nodes, so half of them are above the nodes.
fn lanes(moment: &Moment<'_, Foreign>) -> Vec<Address> {
    let count = if moment.shows("clients") { CLIENTS_MAX } else { 0 };
    let mut lanes =
        Vec::from_iter(moment.cluster.clients().iter().take(count).map(|it| Address::Client(it.id)));
    let middle = lanes.len().div_ceil(2);
    lanes.splice(middle..middle, moment.node_ids().map(Address::Node));
    lanes
}

/// The named events by timestamp, and then by node.
fn sorted(events: &[Event], lang: Lang) -> Block {
    let named = events.iter().rev().filter(|event| !event.name.is_empty()).take(SORTED_MAX);
    let mut stamped = Vec::from_iter(named.filter_map(|event| match event.tags.first()?.stamp.as_slice() {
        [stamp] => Some((*stamp, event.party, event.name.as_str())),
        _ => None,
    }));
    stamped.sort_unstable();
    let tiles = stamped.iter().map(|(.., name)| Some(Tile::new(*name, Fill::Filled, Tone::Member)));
    Lanes {
        columns: stamped.iter().map(|(stamp, ..)| stamp.to_string()).collect(),
        rows: vec![Lane::new(None, word!(lang, "sorted", "排序后"), tiles.collect())],
        name_width: 56,
        tile_width: 26,
        ..Lanes::default()
    }
    .block()
}
