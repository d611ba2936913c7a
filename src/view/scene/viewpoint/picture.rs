//! The picture of a point of view: the other nodes in fog, the node's own card, and its journal.

use std::sync::Arc;

use lamplight_draw::Frame;
use lamplight_draw::frame::{Annotations, Fog};
use lamplight_draw::kit::traffic::{Token, Traffic};

use crate::model::{Cell, Outline, Party, Stage, Tone};
use crate::names::{Names, RunNames, phrase};
use crate::picture::{
    Block, Card, CardStyle, Content, Fill, Journal, JournalEntry, Label, Part, Picture, Slots, Text, Tile,
};
use crate::protocol::NodeId;
use crate::sim::Address;
use crate::{Lang, Portray, narration, say, word};

/// More nodes than this share one card.
const FOGGED_CARDS_MAX: usize = 6;
/// A narrower stage has the journal below the machines.
const COLUMN_WIDTH_MIN: u16 = 300;

/// What a running node's card shows.
pub(super) struct Own {
    role: String,
    tone: Tone,
    parts: Vec<Block>,
}

impl Own {
    pub(super) fn of<P: Portray>(process: &P, node: NodeId, options: &P::Options, names: &RunNames) -> Own {
        let mut portrait = process.portrait(node, options, names.lang());
        narration::name_ballots(&mut portrait.figure, names);
        let mut parts = (P::VIEWPOINT.state)(process, node, options, names);
        if parts.is_empty() {
            let cells = process.badge(names.lang()).into_iter().chain(portrait.tail);
            parts = usual_parts(portrait.figure, cells.collect(), names);
        }
        Own { role: portrait.role, tone: portrait.tone, parts }
    }
}

fn usual_parts(figure: String, cells: Vec<Cell>, names: &RunNames) -> Vec<Block> {
    let slot = |Cell { text, tone, settled, hint, .. }| {
        let fill = if settled { Fill::Filled } else { Fill::Outlined };
        Content::Tile(Tile::new(text, fill, tone).hint(hint)).into()
    };
    vec![
        Text::new(narration::named(figure, names)).block(),
        Slots::new(90, cells.into_iter().map(slot)).block(),
    ]
}

pub(super) fn journal(entries: Vec<JournalEntry>, is_cut: bool, lang: Lang) -> Journal {
    Journal { title: word!(lang, "All that you know", "你所知道的一切").into(), entries, is_cut }
}

fn fogged(others: &[NodeId], clients: &[Address], names: &RunNames) -> Block {
    let lang = names.lang();
    let card = |nodes: &[NodeId]| {
        let title = match nodes {
            [node] => names
                .naming()
                .given_forms((*node).into())
                .map_or_else(|| names.of(*node).into(), Label::of_name),
            _ => Label::from(say!(lang, "{} other nodes", "其他 {} 个节点", nodes.len())),
        };
        let card = Card::new(nodes.iter().copied().map(Address::Node), title).style(CardStyle::Fogged);
        card.with(Text::new("?").bold().centered()).block()
    };
    let size = if others.len() > FOGGED_CARDS_MAX { others.len() } else { 1 };
    let client = |client: &Address| {
        let card = Card::new([*client], Label::from(names.party(*client))).style(CardStyle::Fogged);
        card.with(Text::new("?").bold().centered()).block()
    };
    Block::row(clients.iter().map(client).chain(others.chunks(size).map(card)).collect()).gaps(6, 0)
}

/// `own` is `None` while the node is down.
pub(super) fn frame(
    node: NodeId,
    nodes: u16,
    own: Option<Own>,
    journal: Journal,
    tokens: Vec<Token>,
    names: &RunNames,
) -> Frame {
    let (lang, up) = (names.lang(), own.is_some());
    let down = || Own {
        role: word!(lang, "not running", "未运行").to_owned(),
        tone: Tone::Absent,
        parts: Vec::new(),
    };
    let Own { role, tone, parts } = own.unwrap_or_else(down);
    let title = phrase(names, &|names| say!(lang, "You: {}", "你：{}", names.of(node)));
    let status = if role == names.of(node) { String::new() } else { role.clone() };
    let card = Card { body: parts, ..Card::new([node.into()], title.as_str()).status(status, tone) };
    let others = Vec::from_iter((0..nodes).map(NodeId).filter(|other| *other != node));
    let ends = tokens.iter().flat_map(|token| [token.from, token.to]);
    let client = Vec::from_iter(ends.filter(|address| address.node().is_none()).take(1));
    let machines = Block::column(vec![fogged(&others, &client, names), card.block()]).gaps(0, 44);
    let root = Block::wrap(COLUMN_WIDTH_MIN, vec![machines, Part::Journal(journal).into()]).gaps(32, 12);
    let headline = word!(lang, "You see only your own disk and messages.", "你只看得到自己的磁盘和消息。");
    let picture = Picture { omits_key: true, ..Picture::new(root).headline(headline, Tone::Plain, "") };
    let party = Party {
        address: node.into(),
        name: names.of(node),
        x: 0.5,
        y: 0.5,
        outline: Outline::Disc,
        tone,
        description: format!("{title}, {role}"),
        role,
        figure: String::new(),
        up,
        paused: false,
        timer: None,
        tail: Vec::new(),
        badge: None,
        is_locked: false,
        unsynced: false,
    };
    let mut annotations = Annotations::default();
    annotations.picture = Some(Arc::new(picture));
    annotations.traffic = Arc::new(Traffic { tokens, ..Traffic::default() });
    annotations.fog = Some(Fog::Author);
    Frame::new(Stage { headline: headline.to_owned(), parties: vec![party], ..Stage::default() }, annotations)
}
