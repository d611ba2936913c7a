//! Each node's share of the requests, as a bar of tiles.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Fill, Lane, Lanes, Pointer, PointerShape, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use crate::protocol::store::Server;

const COLUMNS: usize = 18;

fn mean(total: usize, members: usize) -> Option<usize> {
    (total + members / 2).checked_div(members).filter(|_| total > 0)
}

fn even_share(moment: &Moment<'_, Server>, total: usize, members: usize, unit: usize) -> Vec<Pointer> {
    let Some(mean) = mean(total, members) else {
        return Vec::new();
    };
    let label = say!(moment.lang, "mean: {mean}", "平均：{mean}");
    vec![Pointer::new(((mean + unit / 2) / unit).min(COLUMNS) as u16, PointerShape::Line, Tone::Plain, label)]
}

/// How many requests each of these nodes has coordinated.
pub(super) fn of_requests(moment: &Moment<'_, Server>, nodes: &[NodeId], members: usize) -> Block {
    let lang = moment.lang;
    let requests = |id| moment.cluster.node(id).map_or(0, Server::coordinated) as usize;
    let total: usize = moment.node_ids().map(requests).sum();
    let unit = moment.node_ids().map(requests).max().unwrap_or(0).div_ceil(COLUMNS).max(1);
    let row = |&id: &NodeId| {
        let count = requests(id);
        let is_hot = is_hot(count as u64, total as u64, members);
        let (fill, tone) = if is_hot { (Fill::Solid, Tone::Bad) } else { (Fill::Filled, Tone::Plain) };
        let tiles = vec![Some(Tile::new("", fill, tone)); (count + unit / 2) / unit];
        let note = if is_hot { word!(lang, "hot spot", "热点") } else { "" };
        let name = moment.label(|names| format!("{}: {count}", names.of(id)));
        Lane::new(Some(Address::Node(id)), name, tiles).note(note, Tone::Bad)
    };
    Lanes {
        title: word!(lang, "Requests coordinated", "已协调的请求").into(),
        rows: nodes.iter().map(row).collect(),
        lines: Some(even_share(moment, total, members, unit)),
        name_width: 70,
        tile_width: 9,
        note_width: 70,
        columns: vec![String::new(); COLUMNS],
        focus: Some(0),
        ..Lanes::default()
    }
    .block()
}

/// Whether a node has coordinated over three times its share of enough requests to tell.
pub(super) fn is_hot(requests: u64, total: u64, members: usize) -> bool {
    const REQUESTS_MIN: u64 = 8;
    total >= REQUESTS_MIN && requests * members as u64 > 3 * total
}
