//! One key's walk to its replicas. Nodes are spaced evenly, in the order in which the walk first meets them.

use lamplight_protocol::NodeId;
use lamplight_scene::lang::plural;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Fill, Label, Picture, Ring, RingArc, RingStop, Symbol, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::copies::{self, Copies, value};
use super::{CLIENTS_MAX, clients, halves, headline, requests, shares};
use crate::protocol::store::{Dynamo, Place, Version};

const STOPS_MAX: usize = 7;

/// Follows the first of `keys`, and lists the others.
pub(super) fn picture(moment: &Moment<'_, Dynamo>, keys: &[Place]) -> Picture {
    let cluster = moment.cluster;
    let options = moment.options();
    let lang = moment.lang;
    let Some(place) = keys.first() else { return Picture::new(Block::column(Vec::new())) };
    let latest = cluster.nodes().iter().flatten().max_by_key(|node| node.membership().era());
    let ring = latest.map_or(cluster.monitor().ring(), Dynamo::ring);
    let members = ring.members();
    let mut order = ring.walk(place, STOPS_MAX.min(members.len()));
    order.extend(moment.node_ids().filter(|node| !members.contains(node)));
    order.truncate(STOPS_MAX);
    let copies = Copies::new(moment, ring, place, &order);
    let walk = Walk { moment, place, members, order: &order, copies, shows_load: options.initial_keys > 0 };

    let mut by_number = order.clone();
    by_number.sort();
    let (name, details) = if walk.shows_load {
        ("load", shares::of_requests(moment, &by_number, members.len()))
    } else if keys.len() > 1 {
        ("copies", copies::table(moment, ring, keys, &by_number))
    } else {
        ("versions", walk.versions())
    };
    let side = vec![
        moment.part("quorums", walk.rules()),
        moment.part("responses", requests::tally(&walk)),
        moment.part(name, details.aside()),
    ];
    let side = Block::column(side).gaps(12, 8).weight(4);
    let ring = walk.ring().block().weight(5);
    let wide = Block::row(vec![clients(moment), ring.clone(), side.clone()]).gaps(24, 4);
    let cards = Block::row(moment.client_cards(CLIENTS_MAX)).gaps(8, 0).secondary();
    let root = Block::either(wide, halves(ring, Block::column(vec![cards, side]).gaps(0, 6)));
    let (text, tone) = headline::of_walk(&walk);
    let picture = Picture::new(root)
        .headline(text, tone, headline::freshness(&walk))
        .explain(
            Symbol::Arrow { tone: Tone::Member, dashed: false },
            word!(lang, "replica order", "副本顺序"),
        )
        .explain(Symbol::Tile(Fill::Filled, Tone::Member), word!(lang, "latest", "最新"))
        .explain(Symbol::Tile(Fill::Filled, Tone::Owner(0)), word!(lang, "siblings", "并发版本"))
        .explain(Symbol::Tile(Fill::Filled, Tone::Bad), word!(lang, "stale", "过时"));
    if !options.sloppy_quorum || walk.shows_load {
        return picture;
    }
    picture.explain(Symbol::Arrow { tone: Tone::Contender, dashed: true }, word!(lang, "hint", "待移交"))
}

pub(super) struct Walk<'a> {
    pub moment: &'a Moment<'a, Dynamo>,
    pub place: &'a Place,
    pub members: &'a [NodeId],
    /// The nodes that are drawn.
    pub order: &'a [NodeId],
    pub copies: Copies<'a>,
    pub shows_load: bool,
}

impl Walk<'_> {
    /// The key is at the top, between two nodes, which leaves the longest paths for messages.
    fn position(&self, node: NodeId) -> Option<u16> {
        let place = self.order.iter().position(|other| *other == node)?;
        Some(((2 * place + 1) * (1 << 15) / self.order.len()) as u16)
    }

    fn ring(&self) -> Ring {
        let lang = self.moment.lang;
        let key = RingStop {
            position: 0,
            address: None,
            name: self.place.key.to_string().into(),
            tone: Tone::Plain,
            caption: word!(lang, "key", "键").into(),
            tiles: Vec::new(),
        };
        let mut stops = vec![key];
        stops.extend(self.order.iter().filter_map(|node| self.stop(*node)));
        let to = self.copies.replicas.iter().filter_map(|node| self.position(*node)).max().unwrap_or(0);
        let mut arcs = vec![RingArc { from: 0, to, tone: Tone::Member, arrow: false, dashed: false }];
        let first = self.order.first().and_then(|node| self.position(*node)).unwrap_or(0);
        arcs.push(RingArc { from: 0, to: first / 3 * 2, tone: Tone::Member, arrow: true, dashed: false });
        arcs.extend(self.copies.hints().filter_map(|(fallback, replica)| {
            let from = self.position(fallback)?;
            let to = self.position(replica)?;
            Some(RingArc { from, to, tone: Tone::Contender, arrow: true, dashed: true })
        }));
        Ring { arcs, stops, center: Vec::new() }
    }

    fn stop(&self, node: NodeId) -> Option<RingStop> {
        let copies = &self.copies;
        let lang = self.moment.lang;
        let held = copies.on(node);
        let rank = copies.replicas.iter().position(|other| *other == node).map(|place| place + 1);
        let hint = held.and_then(|held| held.hints.first());
        let cluster = self.moment.cluster;
        let has_crashed =
            cluster.node(node).is_none() && cluster.host(node).is_some_and(|host| host.life > 0);
        let (caption, tone) = match (rank, hint) {
            (Some(rank), _) if has_crashed => (
                Label::or(
                    say!(lang, "replica {rank}: down", "副本 {rank}：宕机"),
                    word!(lang, "down", "宕机"),
                ),
                Tone::Bad,
            ),
            (Some(rank), _) if copies.is_stale(node) => (
                Label::or(
                    say!(lang, "replica {rank}: stale", "副本 {rank}：过时"),
                    word!(lang, "stale", "过时"),
                ),
                Tone::Bad,
            ),
            (Some(rank), _) => (say!(lang, "replica {rank}", "副本 {rank}").into(), Tone::Member),
            (None, Some(replica)) => (
                self.moment.label(|names| {
                    let replica = names.of(*replica);
                    Label::or(
                        say!(lang, "fallback: hint for {replica}", "后备：替 {replica} 暂存"),
                        say!(lang, "hint for {replica}", "替 {replica} 暂存"),
                    )
                }),
                Tone::Contender,
            ),
            (None, None) if self.members.contains(&node) => (Label::default(), Tone::Plain),
            (None, None) => (Label::or(word!(lang, "not a member", "不是成员"), ""), Tone::Absent),
        };
        let tile = |(place, version)| {
            let name = self.name(version);
            let text = if place == 0 { name.clone() } else { say!(lang, "or {name}", "或 {name}") };
            let tone = if hint.is_some() { Tone::Contender } else { copies.version_tone(version) };
            Tile::new(Label::or(text, name), Fill::Filled, tone)
        };
        let mut tiles: Vec<Tile> = match held.map(|held| &held.siblings) {
            Some(siblings) if siblings.len() > 2 => {
                let text = say!(lang, "{} values", "{} 个值", siblings.len());
                vec![Tile::new(text, Fill::Filled, copies.tone(node))]
            }
            Some(siblings) => siblings.iter().enumerate().map(tile).collect(),
            None if rank.is_some() && copies.is_behind(node) => {
                vec![Tile::new(word!(lang, "missing", "缺失"), Fill::Outlined, Tone::Absent)]
            }
            None => Vec::new(),
        };
        let requests = self.requests(node);
        if self.shows_load && requests > 0 && tiles.len() < 2 {
            let total = self.moment.node_ids().map(|node| self.requests(node)).sum();
            let tone =
                if shares::is_hot(requests, total, self.members.len()) { Tone::Bad } else { Tone::Plain };
            let text = say!(lang, "{requests} request{}", "{requests} 个请求{:.0}", plural(requests));
            tiles.push(Tile::new(text, Fill::Bare, tone));
        }
        let address = Some(Address::Node(node));
        let name = Label::of_address(node);
        Some(RingStop { position: self.position(node)?, address, name, tone, caption, tiles })
    }

    /// A workload's values are random numbers that only seem to have an order, so they are named by their age.
    pub(super) fn name(&self, version: &Version) -> String {
        let latest = &self.copies.latest;
        let lang = self.moment.lang;
        if self.moment.cluster.setup().workload.is_none() || version.is_deleted {
            return value(version, lang).to_owned();
        }
        match latest.iter().position(|other| other.dot == version.dot) {
            None => say!(lang, "old value", "旧值"),
            Some(_) if latest.len() == 1 => say!(lang, "new value", "新值"),
            Some(place) => say!(lang, "sibling {}", "并发值 {}", place + 1),
        }
    }

    pub(super) fn requests(&self, node: NodeId) -> u64 {
        self.moment.cluster.node(node).map_or(0, Dynamo::coordinated)
    }
}
