//! The nodes as peers, beside one table for their plain values and one for each collection that they show.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{
    Block, Card, CardStyle, Fill, Label, Lane, Lanes, Part, Peer, Picture, Symbol, Text, Tile,
};
use lamplight_scene::{Portray, say, word};
use lamplight_sim::{Address, Cluster};
use serde_json::Value;

use super::NAME_CHARS_MAX;
use crate::guest::view::{Shown, View, term_of};
use crate::node::Foreign;
use crate::text::{clipped, plain};

type Moment<'a> = lamplight_scene::moment::Moment<'a, Foreign>;

const TABLES_MAX: usize = 3;
const COLUMNS_MAX: usize = 24;
const CLIENT_LINES_MAX: usize = 3;
/// A ring of fewer peers has room for their names at its least height, and one of more at no height.
const CROWDED_PEERS: std::ops::RangeInclusive<u16> = 16..=56;

pub(super) fn picture(moment: &Moment) -> Picture {
    if let Some(picture) = super::spacetime::picture(moment).or_else(|| super::cards::picture(moment)) {
        return picture;
    }
    let (lang, views) = (moment.lang, views(moment.cluster));
    // The first node that shows a field decides its kind.
    let mut fields: Vec<&(String, Shown)> = Vec::new();
    for field in views.iter().flatten().flat_map(|view| view.0.iter().take(COLUMNS_MAX)) {
        if !["role", "term"].contains(&field.0.as_str()) && fields.iter().all(|known| known.0 != field.0) {
            fields.push(field);
        }
    }
    let (values, collections): (Vec<_>, Vec<_>) =
        fields.into_iter().partition(|(_, it)| matches!(it, Shown::Value(_)));
    let mut side = Vec::from_iter((!values.is_empty()).then(|| value_table(moment, &views, &values).block()));
    for (position, (name, shown)) in collections.iter().take(TABLES_MAX).enumerate() {
        let table = if matches!(shown, Shown::List { .. }) {
            list_table(moment, &views, name)
        } else {
            keyed_table(moment, &views, name)
        }
        .block();
        side.push(match position {
            0 => table,
            1 => table.secondary(),
            _ => table.aside(),
        });
    }
    let peers = Block::column([ring(moment)].into_iter().chain(clients(moment)).collect()).gaps(12, 32);
    let root =
        if side.is_empty() { peers } else { Block::wrap(320, vec![peers, Block::column(side)]).gaps(24, 12) };
    let mut picture = Picture::new(root);
    if moment.options().tape.as_ref().is_none_or(|tape| tape.lock_step) {
        picture = picture.explain(Symbol::Timer, word!(lang, "time left on a timer", "定时器的剩余时间"));
    }
    match views.iter().flatten().any(|view| view.number("commit").and(view.last_index()).is_some()) {
        true => picture
            .explain(
                Symbol::Tile(Fill::Filled, Tone::Era(1)),
                word!(lang, "committed, by term", "已提交，按任期着色"),
            )
            .explain(Symbol::Tile(Fill::Outlined, Tone::Era(1)), word!(lang, "not committed", "未提交")),
        false => picture,
    }
}

fn views(cluster: &Cluster<Foreign>) -> Vec<Option<&View>> {
    // A service shows nothing.
    let nodes = cluster.setup().options.tape.as_ref().map_or(usize::MAX, |tape| tape.nodes.into());
    cluster.nodes().iter().take(nodes).map(|node| node.as_ref().map(Foreign::view)).collect()
}

fn ring(moment: &Moment) -> Block {
    let ring = Block::from(Part::Peers(moment.node_ids().map(|node| peer(moment, node)).collect()));
    let count = moment.cluster.setup().nodes;
    if !CROWDED_PEERS.contains(&count) {
        return ring;
    }
    // On a low stage, a ring shrinks to dots without names. Empty lines beside it keep it high enough.
    let strut = Text { lines: (count / 2 + 2) as u8, ..Text::new("") };
    Block::row(vec![ring, Block { is_blank: true, ..strut.block().width(0) }]).gaps(0, 0)
}

/// A tape counts its nodes from 0. A name with that number is shortened to it.
fn name(moment: &Moment, node: NodeId) -> Label {
    let number = node.0.to_string();
    match Foreign::role_name(node, moment.options(), moment.lang) {
        Some(name) if name.ends_with(&number) => Label::or(name, number),
        Some(name) => name.into(),
        None => Label::of_address(node),
    }
}

fn peer(moment: &Moment, node: NodeId) -> Peer {
    let portrait = moment.cluster.node(node).map(|it| it.portrait(node, moment.options(), moment.lang));
    let (role, detail, tone) =
        portrait.map_or((String::new(), String::new(), Tone::Plain), |it| (it.role, it.figure, it.tone));
    Peer {
        address: Address::Node(node),
        name: name(moment, node),
        role: if role.is_empty() { word!(moment.lang, "running", "运行中").into() } else { role.into() },
        detail: detail.into(),
        tone,
        tag: Label::default(),
        tag_tone: Tone::Plain,
    }
}

fn clients(moment: &Moment) -> Option<Block> {
    let (all, lang) = (moment.cluster.clients(), moment.lang);
    let card =
        Card::new(all.iter().map(|client| Address::Client(client.id)), word!(lang, "clients", "客户端"))
            .style(CardStyle::Supporting);
    let mut shown = Vec::from_iter(all);
    shown.sort_by_key(|client| (client.outstanding.is_none(), client.issued == 0));
    shown.truncate(if CROWDED_PEERS.contains(&moment.cluster.setup().nodes) { 1 } else { CLIENT_LINES_MAX });
    shown.sort_by_key(|client| client.id);
    let lines = shown.into_iter().map(|client| {
        moment.label(|names| {
            let id = names.party(Address::Client(client.id));
            match (&client.outstanding, moment.cluster.result(client.id)) {
                (Some(request), _) => say!(lang, "{id} sent {}", "{id} 已发送 {}", request.command.text()),
                (None, Some(answer)) => {
                    say!(lang, "{id} got {}", "{id} 得到 {}", Foreign::answer_text(answer, &lang))
                }
                (None, None) => say!(lang, "{id} is idle", "{id} 空闲"),
            }
        })
    });
    (!all.is_empty()).then(|| lines.fold(card, |card, line| card.with(Text::new(line))).block())
}

/// One row for each node. Tiles are as wide as their longest text needs, within bounds.
fn table(
    moment: &Moment,
    views: &[Option<&View>],
    title: &str,
    columns: Vec<String>,
    tiles: &dyn Fn(&View) -> Vec<Option<Tile>>,
) -> Lanes {
    let row = |(node, view): (NodeId, &Option<&View>)| {
        let name = moment.name_or(node, node.to_string());
        Lane::new(Some(Address::Node(node)), name, view.map(tiles).unwrap_or_default())
    };
    let rows = Vec::from_iter((0..).map(NodeId).zip(views).map(row));
    let texts =
        rows.iter().flat_map(|row| row.tiles.iter().flatten()).map(|tile| &tile.text.text).chain(&columns);
    let longest = texts.map(|text| text.chars().count()).max().unwrap_or(0);
    let tile_width = 14 + 8 * longest.clamp(2, 10) as u16;
    Lanes {
        title: clipped(title, NAME_CHARS_MAX).into(),
        columns,
        rows,
        name_width: 30,
        tile_width,
        ..Lanes::default()
    }
}

fn tile(value: &Value, fill: Fill, tone: Tone) -> Tile {
    Tile::new(plain(value), fill, tone).hint(plain(value))
}

fn value_table(moment: &Moment, views: &[Option<&View>], fields: &[&(String, Shown)]) -> Lanes {
    let columns = fields.iter().map(|(name, _)| clipped(name, NAME_CHARS_MAX)).collect();
    let tiles = |view: &View| {
        fields.iter().map(|(name, _)| Some(tile(view.value(name)?, Fill::Bare, Tone::Plain))).collect()
    };
    Lanes { focus: Some(0), ..table(moment, views, "", columns, &tiles) }
}

/// The last positions of a list. A `log` is colored by term, and filled up to `commit`.
fn list_table(moment: &Moment, views: &[Option<&View>], name: &str) -> Lanes {
    let ends = views
        .iter()
        .flatten()
        .filter_map(|view| view.list(name))
        .map(|(skipped, items)| skipped + items.len() as u64);
    let length = ends.max().unwrap_or(0);
    let end = length.max(3);
    let positions = || end.saturating_sub(COLUMNS_MAX as u64)..end;
    let tile_at = |view: &View, position: u64| {
        let (skipped, items) = view.list(name)?;
        let item = items.get(usize::try_from(position.checked_sub(skipped)?).ok()?)?;
        let Some(term) = term_of(item).filter(|_| name == "log") else {
            return Some(tile(item, Fill::Filled, Tone::Member));
        };
        let fill = if view.number("commit").is_none_or(|commit| position < commit) {
            Fill::Filled
        } else {
            Fill::Outlined
        };
        Some(Tile::new(term.to_string(), fill, Tone::Era(term)).hint(plain(item)))
    };
    // Numbers above an empty table would look like its content.
    let header = |position: u64| if position < length { (position + 1).to_string() } else { " ".to_owned() };
    table(moment, views, name, positions().map(header).collect(), &|view| {
        positions().map(|it| tile_at(view, it)).collect()
    })
}

/// Sets and maps have a column for each member or key, so that a gap shows what a node lacks.
fn keyed_table(moment: &Moment, views: &[Option<&View>], name: &str) -> Lanes {
    fn entries<'a>(view: &'a View, name: &str) -> Vec<(&'a Value, &'a Value)> {
        match view.get(name) {
            Some(Shown::Set(items)) => items.iter().map(|item| (item, item)).collect(),
            Some(Shown::Map(entries)) => entries.iter().map(|(key, value)| (key, value)).collect(),
            _ => Vec::new(),
        }
    }
    let mut keys =
        Vec::from_iter(views.iter().flatten().flat_map(|view| entries(view, name)).map(|(key, _)| key));
    keys.sort_by_cached_key(|key| (key.as_i64(), key.to_string()));
    keys.dedup();
    keys.drain(..keys.len().saturating_sub(COLUMNS_MAX));
    let is_map = views.iter().flatten().any(|view| matches!(view.get(name), Some(Shown::Map(_))));
    let mut columns = Vec::from_iter(keys.iter().map(|key| if is_map { plain(key) } else { String::new() }));
    // An empty map keeps its header line, so that the picture stays still.
    columns.extend(keys.is_empty().then(|| if is_map { " " } else { "" }.to_owned()));
    table(moment, views, name, columns, &|view| {
        let own = entries(view, name);
        keys.iter()
            .map(|key| Some(tile(own.iter().find(|entry| entry.0 == *key)?.1, Fill::Filled, Tone::Member)))
            .collect()
    })
}
