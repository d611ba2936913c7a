//! Placements without ranges: where some keys belong before and after a change. With modulo, that is a numbered bucket.

use lamplight_protocol::NodeId;
use lamplight_scene::circle::Placed;
use lamplight_scene::lang::plural;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Figure, Fill, Label, Lane, Lanes, Text, Tile};
use lamplight_scene::{say, word};

use super::shares::MOVED;
use crate::protocol::Algorithm;
use crate::protocol::store::{Dynamo, Place, key_name};
use crate::scene::tables::algorithm_text;

const WIDE_KEYS: u32 = 8;
const NARROW_KEYS: u32 = 3;

pub(super) fn block(moment: &Moment<'_, Dynamo>, placed: &Placed) -> Block {
    let (algorithm, lang) = (moment.options().algorithm, moment.lang);
    let rule = match algorithm {
        Algorithm::Modulo => Label::or(
            word!(
                lang,
                "Modulo hashing: bucket = hash(key) mod number of nodes",
                "取模哈希：桶号 = 键的哈希值 mod 节点数"
            ),
            word!(lang, "Modulo: bucket = hash mod nodes", "取模：桶号 = 哈希值 mod 节点数"),
        ),
        _ => algorithm_text(algorithm, lang).into(),
    };
    let figure = moment.circle.map(|circle| circle.figure(lang));
    let (large, lines) = figure.map(|figure| (figure.large, figure.lines)).unwrap_or_default();
    let mut lines = lines.into_iter();
    // Twice the unavoidable number of moves is more than chance explains.
    let tone = if placed.moved as f64 > 2.0 * placed.ideal { Tone::Bad } else { Tone::Plain };
    let figure = Figure::new(large, lines.next().unwrap_or_default(), tone);
    let (moved, keys, ideal) = (placed.moved, placed.keys.len(), placed.ideal.round());
    let details = Text::new(match moment.circle.filter(|_| keys > 0 && placed.has_change()) {
        Some(circle) => Label::or(
            say!(
                lang,
                "{moved} of {keys} keys, where the ideal is {ideal}. Arrived: {}.",
                "{keys} 个键中的 {moved} 个，理想值为 {ideal} 个。已到达 {} 个。",
                circle.moved_and_arrived()
            ),
            say!(
                lang,
                "{moved} of {keys} keys; the ideal is {ideal}",
                "{moved} / {keys} 个键，理想值 {ideal} 个"
            ),
        ),
        None => lines.collect::<Vec<_>>().join(" · ").into(),
    });
    let table = Block::either(table(moment, placed, WIDE_KEYS), table(moment, placed, NARROW_KEYS));
    Block::column(vec![Text::new(rule).bold().block(), table.secondary(), figure.block(), details.block()])
        .gaps(12, 4)
}

fn table(moment: &Moment<'_, Dynamo>, placed: &Placed, count: u32) -> Block {
    let (options, members, lang) = (moment.options(), &placed.members, moment.lang);
    let is_modulo = options.algorithm == Algorithm::Modulo;
    let tile = |node: NodeId, among: &[NodeId], tone| {
        let text = match among.iter().position(|other| *other == node).filter(|_| is_modulo) {
            Some(bucket) => Label::or(
                say!(lang, "bucket {bucket}: {node}", "桶 {bucket}：{node}"),
                format!("{bucket}: {node}"),
            ),
            None => node.to_string().into(),
        };
        Some(Tile::new(text, Fill::Filled, tone))
    };
    let row = |number| {
        let name = key_name(number);
        let key = placed.find(Place::of(&name).position).and_then(|index| placed.keys.get(index));
        let mut tiles = Vec::new();
        if let Some(owners) = key.map(|key| key.owners) {
            tiles.push(tile(owners.before, &members.before, Tone::Member));
            if placed.has_change() {
                let (verdict, tone) = if owners.moves() {
                    (word!(lang, "moves", "迁移"), MOVED)
                } else {
                    (word!(lang, "stays", "不动"), Tone::Member)
                };
                tiles.push(tile(owners.then, &members.then, tone));
                tiles.push(Some(Tile::new(verdict, Fill::Bare, tone)));
            }
        }
        Lane::new(None, &*name, tiles)
    };
    let header = |nodes: usize| say!(lang, "{nodes} node{}", "{nodes} 个节点{:.0}", plural(nodes));
    let after = if placed.has_change() { header(members.then.len()) } else { String::new() };
    Lanes {
        axis: word!(lang, "key", "键").into(),
        columns: vec![header(members.before.len()), after, String::new()],
        rows: (0..count.min(options.initial_keys)).map(row).collect(),
        name_width: 60,
        tile_width: 68,
        ..Lanes::default()
    }
    .block()
}
