//! The nodes as peers, beside one table for their plain fields and one for each collection.

use std::collections::{BTreeMap, BTreeSet};

use lamplight_protocol::NodeId;
use lamplight_scene::facts::FactKind;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{
    Block, Card, CardStyle, Fill, Label, Lane, Lanes, Part, Peer, Picture, Symbol, Text, Tile,
};
use lamplight_scene::{Portray, say, word};
use lamplight_sim::Address;

use crate::debug_text::{NAME_CHARS_MAX, SENTENCE_CHARS_MAX, clipped, compact, items, plain};
use crate::node::Node;
use crate::{Data, Protocol};

const COLLECTIONS_MAX: usize = 3;
const COLUMNS_MAX: usize = 24;
const CLIENT_LINES_MAX: usize = 3;

/// One text for each node.
type Texts = Vec<Option<String>>;

struct Column {
    header: String,
    texts: Texts,
}

pub(crate) fn picture<P: Protocol>(moment: &Moment<'_, Node<P>>) -> Picture {
    let texts = |index| Vec::from_iter(moment.node_ids().map(|node| moment.state(node)?.field_text(index)));
    let (collections, values): (Vec<_>, Vec<_>) =
        P::FIELDS.iter().enumerate().partition(|(_, field)| field.kind == FactKind::Names);
    let values = values.iter().take(COLUMNS_MAX);
    let values =
        Vec::from_iter(values.map(|(index, it)| Column { header: it.name.into(), texts: texts(*index) }));
    let mut tables = Vec::new();
    if !values.is_empty() {
        tables.push(Lanes { focus: Some(0), ..table(moment, "", &values) }.block());
    }
    for (index, field) in collections.into_iter().take(COLLECTIONS_MAX) {
        let block = table(moment, field.name, &elements(&texts(index))).block();
        tables.push(match tables.len() {
            0 => block,
            1 => block.secondary(),
            _ => block.aside(),
        });
    }

    let peers = Block::from(Part::Peers(moment.node_ids().map(|node| peer(moment, node)).collect()));
    let machines = Block::column([peers].into_iter().chain(clients(moment)).collect()).gaps(12, 32);
    let lang = moment.lang;
    let picture = match tables.is_empty() {
        true => Picture::new(machines),
        false => Picture::new(Block::wrap(320, vec![machines, Block::column(tables)]).gaps(24, 12))
            .explain(
                Symbol::Tile(Fill::Filled, Tone::Member),
                word!(lang, "same on a majority", "多数节点一致"),
            )
            .explain(
                Symbol::Tile(Fill::Outlined, Tone::Contender),
                word!(lang, "only on a minority", "仅少数节点持有"),
            ),
    };
    match P::Timer::VARIANTS {
        [] => picture,
        _ => picture.explain(Symbol::Timer, word!(lang, "time left on a timer", "定时器的剩余时间")),
    }
}

fn peer<P: Protocol>(moment: &Moment<'_, Node<P>>, node: NodeId) -> Peer {
    let portrait = moment.cluster.node(node).map(|it| it.portrait(node, moment.options(), moment.lang));
    let (role, tone) = portrait.map_or((Label::default(), Tone::Plain), |it| (it.role.into(), it.tone));
    // The first plain field is usually the one that the protocol is about.
    let first = P::FIELDS.iter().position(|field| field.kind != FactKind::Names && field.name != "role");
    let value = first.and_then(|index| moment.cluster.node(node)?.field_text(index));
    let value = Label::or(compact(&value.unwrap_or_default()), "");
    let (role, detail) = if role.is_empty() { (value, role) } else { (role, value) };
    let (address, name) = (Address::Node(node), Label::of_address(node));
    Peer { address, name, role, detail, tone, tag: Label::default(), tag_tone: Tone::Plain }
}

fn clients<P: Protocol>(moment: &Moment<'_, Node<P>>) -> Option<Block> {
    let (all, lang) = (moment.cluster.clients(), moment.lang);
    let card =
        Card::new(all.iter().map(|client| Address::Client(client.id)), word!(lang, "clients", "客户端"));
    let lines = all.iter().take(CLIENT_LINES_MAX).map(|client| {
        Text::new(moment.label(|names| {
            let id = names.party(Address::Client(client.id));
            match (&client.outstanding, moment.cluster.result(client.id)) {
                (Some(request), _) => say!(lang, "{id} sent {}", "{id} 已发送 {}", request.command.text()),
                (None, Some(answer)) => {
                    say!(lang, "{id} got {}", "{id} 得到 {}", Node::<P>::answer_text(answer, &lang))
                }
                (None, None) => say!(lang, "{id} is idle", "{id} 空闲"),
            }
        }))
    });
    (!all.is_empty()).then(|| lines.fold(card.style(CardStyle::Supporting), Card::with).block())
}

/// Where an element belongs, so that a gap in a column shows what a node lacks. Keys sort as numbers if they can.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Place<'a> {
    Index(usize),
    Key(Option<i128>, &'a str),
    Member(Option<i128>, &'a str),
}

fn places(text: &str) -> BTreeMap<Place<'_>, &str> {
    let placed = items(text).into_iter().enumerate().map(|(index, item)| match item.key {
        _ if text.starts_with('[') => (Place::Index(index), item.value),
        Some(key) => (Place::Key(key.parse().ok(), key), item.value),
        None => (Place::Member(item.value.parse().ok(), item.value), item.value),
    });
    placed.collect()
}

/// The last columns of a list, map or set.
fn elements(texts: &Texts) -> Vec<Column> {
    let nodes = Vec::from_iter(texts.iter().map(|text| places(text.as_deref().unwrap_or_default())));
    let all = BTreeSet::from_iter(nodes.iter().flat_map(|node| node.keys().rev().take(COLUMNS_MAX)));
    // A blank header keeps its line, so that the picture stays still.
    let blank = || " ".to_owned();
    if all.is_empty() {
        return vec![Column { header: blank(), texts: vec![None; texts.len()] }];
    }
    let columns = all.iter().skip(all.len().saturating_sub(COLUMNS_MAX)).map(|place| Column {
        header: match place {
            Place::Index(index) => index.to_string(),
            Place::Key(_, key) => clipped(plain(key), NAME_CHARS_MAX),
            Place::Member(..) => blank(),
        },
        texts: nodes.iter().map(|node| node.get(place).map(|text| (*text).to_owned())).collect(),
    });
    columns.collect()
}

fn tile(column: &Column, node: NodeId) -> Option<Tile> {
    let text = column.texts.get(node.index())?.as_ref()?;
    let copies = column.texts.iter().flatten().filter(|other| *other == text).count();
    let is_majority = 2 * copies > column.texts.len();
    let (fill, tone) =
        if is_majority { (Fill::Filled, Tone::Member) } else { (Fill::Outlined, Tone::Contender) };
    let label = Label::or(clipped(plain(text), NAME_CHARS_MAX), compact(text));
    Some(Tile::new(label, fill, tone).hint(clipped(text, SENTENCE_CHARS_MAX)))
}

fn table<P: Protocol>(moment: &Moment<'_, Node<P>>, title: &str, columns: &[Column]) -> Lanes {
    let nodes = (0..).map(NodeId).take(columns.first().map_or(0, |column| column.texts.len()));
    let rows = Vec::from_iter(nodes.map(|node| {
        Lane::new(
            Some(Address::Node(node)),
            moment.name(node),
            columns.iter().map(|it| tile(it, node)).collect(),
        )
    }));
    let columns = Vec::from_iter(columns.iter().map(|column| column.header.clone()));
    let texts =
        rows.iter().flat_map(|row| row.tiles.iter().flatten()).filter_map(|tile| tile.text.short.as_ref());
    let longest = texts.chain(&columns).map(|text| text.chars().count()).max().unwrap_or(0);
    let tile_width = 14 + 8 * longest.clamp(2, 16) as u16;
    Lanes { title: title.into(), columns, rows, name_width: 30, tile_width, ..Lanes::default() }
}
