//! Placements without ranges: where some keys belong before and after a change. With modulo, that is a numbered bucket.

use lamplight_protocol::NodeId;
use lamplight_scene::circle::Placed;
use lamplight_scene::lang::plural;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Figure, Fill, Lane, Lanes, Text, Tile};
use lamplight_scene::{say, word};

use super::shares::MOVED;
use crate::protocol::Algorithm;
use crate::protocol::store::{Dynamo, Place, key_name};
use crate::scene::tables::algorithm_text;

const SAMPLE_KEYS: u32 = 3;

pub(super) fn block(moment: &Moment<'_, Dynamo>, placed: &Placed) -> Block {
    let algorithm = moment.options().algorithm;
    let lang = moment.lang;
    let rule = match algorithm {
        Algorithm::Modulo => say!(lang, "bucket = hash mod nodes", "桶号 = 哈希值 mod 节点数"),
        _ => algorithm_text(algorithm, lang).into(),
    };
    let figure = moment.circle.map(|circle| circle.figure(lang));
    let (large, lines) = figure.map(|figure| (figure.large, figure.lines)).unwrap_or_default();
    let figure = Figure::new(large, lines.into_iter().next().unwrap_or_default(), Tone::Plain);
    let table = table(moment, placed);
    Block::column(vec![
        moment.part("buckets", Text::new(rule).bold().block()),
        moment.part("buckets", table.secondary()),
        moment.part("summary", figure.block()),
    ])
    .gaps(12, 4)
}

fn table(moment: &Moment<'_, Dynamo>, placed: &Placed) -> Block {
    let options = moment.options();
    let members = &placed.members;
    let lang = moment.lang;
    let is_modulo = options.algorithm == Algorithm::Modulo;
    let tile = |node: NodeId, among: &[NodeId], fill, tone| {
        let text = match among.iter().position(|other| *other == node).filter(|_| is_modulo) {
            Some(bucket) => moment.label(|names| format!("{bucket}: {}", names.of(node))),
            None => moment.name(node),
        };
        Some(Tile::new(text, fill, tone))
    };
    let row = |number| {
        let name = key_name(number);
        let key = placed.find(Place::of(&name).position).and_then(|index| placed.keys.get(index));
        let mut tiles = Vec::new();
        if let Some(owners) = key.map(|key| key.owners) {
            tiles.push(tile(owners.before, &members.before, Fill::Filled, Tone::Member));
            if placed.has_change() {
                let (fill, tone) =
                    if owners.moves() { (Fill::Solid, MOVED) } else { (Fill::Filled, Tone::Member) };
                tiles.push(tile(owners.then, &members.then, fill, tone));
            }
        }
        Lane::new(None, &*name, tiles)
    };
    let header = |nodes: usize| say!(lang, "{nodes} node{}", "{nodes} 个节点{:.0}", plural(nodes));
    let after = if placed.has_change() { header(members.then.len()) } else { String::new() };
    Lanes {
        axis: word!(lang, "key", "键").into(),
        columns: vec![header(members.before.len()), after],
        rows: (0..SAMPLE_KEYS.min(options.initial_keys)).map(row).collect(),
        name_width: 60,
        tile_width: 68,
        ..Lanes::default()
    }
    .block()
}
