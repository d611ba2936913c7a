//! The picture of a program that declares `cards`: each node and each client is a card with its state inside.

mod client;
mod headline;
mod machine;
mod snapshot;
mod store;
pub(super) mod values;

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Fill, Part, Picture, Symbol};
use lamplight_scene::{Lang, word};
use lamplight_sim::Address;
use serde_json::Value;

use self::snapshot::Snapshot;
use self::store::Store;
use crate::guest::figure::{Figure, Shape, Topic};
use crate::guest::view::Shown;
use crate::node::Foreign;
use crate::node::monitor::exchanges::Exchanges;

type Moment<'a> = lamplight_scene::moment::Moment<'a, Foreign>;

const CARD_WIDTH: u16 = 210;
const CARD_WIDTH_MIN: u16 = 110;
const GAP_ACROSS: u16 = 240;
/// Two of these let a message travel straight between rows.
const HALF_GAP_DOWN: u16 = 26;

/// What all parts of the picture are made from.
struct Scene<'a> {
    moment: &'a Moment<'a>,
    figure: &'a Figure,
    exchanges: &'a Exchanges,
    store: Option<Store>,
    lang: Lang,
}

impl Scene<'_> {
    fn label(&self, word: &str) -> String {
        self.figure.label(word, self.lang)
    }

    /// The script's name for a machine, or else the title of its card.
    fn name(&self, machine: impl Into<Address>) -> String {
        let address = machine.into();
        let usual = match address {
            Address::Node(node) => node.to_string(),
            Address::Client(client) => self.label(&client.to_string()),
        };
        self.moment.name_or(address, usual).text
    }

    /// Whether a lesson is about the two sides of a partition, and not about how the nodes replicate.
    fn is_about_cap(&self) -> bool {
        self.moment.is_chosen("verdicts")
    }

    /// A field on each running node that shows it.
    fn shown(&self, field: &str) -> impl Iterator<Item = (NodeId, &Shown)> {
        self.moment
            .node_ids()
            .filter_map(move |id| Some((id, self.moment.cluster.node(id)?.view().get(field)?)))
    }

    fn integer(&self, node: NodeId, field: &str) -> Option<i64> {
        self.moment.cluster.node(node)?.view().value(field)?.as_i64()
    }

    fn node_named(&self, name: &Value) -> Option<NodeId> {
        self.moment.node_ids().find(|node| *name == node.to_string())
    }
}

pub(super) fn picture(moment: &Moment) -> Option<Picture> {
    let figure = &*super::figure(moment.cluster);
    let shapes = figure.cards.as_ref()?;
    let exchanges = &moment.cluster.monitor().exchanges;
    let store = match &figure.about {
        Some(Topic::Store { initial, .. }) => Store::of(exchanges, initial),
        _ => None,
    };
    let scene = Scene { moment, figure, exchanges, store, lang: moment.lang };
    let snapshot = Snapshot::of(&scene);
    let mut blocks = vec![arranged(&scene, snapshot.is_some())];
    blocks.extend(scene.store.as_ref().map(|store| moment.part("verdicts", store.verdicts(&scene))));
    blocks.extend(snapshot.map(|snapshot| moment.part("total", snapshot.sum(&scene))));
    let mut picture = Picture::new(Block::column(blocks).gaps(0, 10));
    for node in moment.node_ids() {
        picture = picture.link(Address::Node(node), moment.node_ids().map(Address::Node));
    }
    for (client, node) in moment.cluster.clients().iter().zip(moment.node_ids().cycle()) {
        let ends = [Address::Client(client.id), Address::Node(node)];
        picture = ends.into_iter().fold(picture, |picture, end| picture.link(end, ends));
    }
    if moment.shows("timers") {
        picture =
            picture.explain(Symbol::Timer, word!(scene.lang, "time left on a timer", "定时器的剩余时间"));
    }
    if let Some((field, _)) =
        shapes.iter().find(|(field, shape)| **shape == Shape::Channels && moment.shows(field))
    {
        picture = with_channels(picture, &scene, field);
    }
    let has_halted = moment.cluster.nodes().iter().flatten().any(|node| node.error.is_some());
    Some(match headline::of(&scene).filter(|_| !has_halted) {
        Some((text, tone)) => picture.headline(text, tone, ""),
        None => picture,
    })
}

/// Colors the link to each node from the senders that it lists in this field.
fn with_channels(mut picture: Picture, scene: &Scene, field: &str) -> Picture {
    let tone = scene.figure.color(field).unwrap_or(Tone::Contender);
    for (receiver, shown) in scene.shown(field) {
        let senders = values::items(shown).into_iter().filter_map(|(_, name)| scene.node_named(name));
        picture.channels.extend(senders.map(|sender| (Address::Node(sender), Address::Node(receiver), tone)));
    }
    picture.explain(Symbol::Tile(Fill::Filled, tone), scene.label(field))
}

/// Up to three nodes form a triangle, so that one wall can cut off any of them. Each client is next to its node.
fn arranged(scene: &Scene, has_initiator: bool) -> Block {
    let moment = scene.moment;
    let nodes = Vec::from_iter(moment.node_ids().map(|node| machine::card(scene, node)));
    let has_clients = moment.shows("clients") || moment.is_chosen("clients");
    let clients = moment.cluster.clients().iter().filter(|_| has_clients);
    let clients = Vec::from_iter(clients.map(|it| moment.part("clients", client::card(scene, it.id))));
    let space = || Block::from(Part::Space);
    let cell = |cards: &[Block], at: usize| cards.get(at).cloned().unwrap_or_else(space);
    let pair = |cards: &[Block], first: usize| {
        let cells = [first, first + 1].map(|at| cell(cards, at).width(CARD_WIDTH));
        (first < cards.len()).then(|| Block::row(cells.into()).gaps(GAP_ACROSS, 0))
    };
    let apex = |at: usize| {
        let cells =
            [(cell(&clients, at), 150), (space(), 95), (cell(&nodes, at), CARD_WIDTH), (space(), 245)];
        (at < nodes.len()).then(|| Block::row(cells.map(|(cell, width)| cell.width(width)).into()).gaps(0, 0))
    };
    let grid = |cards: &[Block]| {
        (!cards.is_empty()).then(|| Block::wrap(CARD_WIDTH_MIN, cards.to_vec()).gaps(56, 2 * HALF_GAP_DOWN))
    };
    let rows = match nodes.len().max(clients.len()) {
        3 if has_initiator && nodes.len() == 3 => [apex(0), pair(&nodes, 1), pair(&clients, 1)],
        // With n3 below n1, the wall that cuts off n2 stands upright between two sides.
        3 if scene.is_about_cap() && clients.len() <= 2 => {
            [pair(&clients, 0), pair(&nodes, 0), pair(&nodes, 2)]
        }
        ..=3 if clients.len() <= nodes.len() => [pair(&clients, 0), pair(&nodes, 0), apex(2)],
        _ => [grid(&clients), grid(&nodes), None],
    };
    let spaced = rows.into_iter().flatten().flat_map(|row| [space(), row]).skip(1);
    Block::column(spaced.collect())
        .gaps(0, if clients.is_empty() { 2 * HALF_GAP_DOWN } else { HALF_GAP_DOWN })
}
