//! One key's walk to its replicas. Nodes are spaced evenly, in the order in which the walk first meets them.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::lang::plural;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{
    Block, Card, CardStyle, Fill, Label, Picture, Ring, RingArc, RingStop, Symbol, Text, Tile,
};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Address;

use super::copies::{self, Copies, value};
use super::shares;
use crate::protocol::store::{Dynamo, Options, Place, Siblings, Version};
use crate::scene::circle::has_ranges;
use crate::scene::command_text;
use crate::scene::key::vector_text;

const STOPS_MAX: usize = 7;
const VERSIONS_MAX: usize = 3;

/// Follows the first of `keys`, and lists the others.
pub(super) fn picture(moment: &Moment<'_, Dynamo>, keys: &[Place]) -> Picture {
    let (cluster, options, lang) = (moment.cluster, moment.options(), moment.lang);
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
    let mut side = vec![walk.rules()];
    if walk.shows_load {
        side.push(shares::of_requests(moment, &by_number, members.len()).wide_only());
    } else if keys.len() > 1 {
        side.push(copies::table(moment, ring, keys, &by_number).wide_only());
    } else {
        side.push(walk.versions().wide_only());
    }
    side.extend(clients(moment));
    let root = Block::flow(vec![walk.ring().block().weight(5), Block::column(side).gaps(12, 14).weight(4)]);
    let order = if has_ranges(options.algorithm) {
        word!(lang, "clockwise from the key to its replicas", "从键出发，顺时针找到副本节点")
    } else {
        word!(lang, "the key's preference list, in order", "该键的偏好列表，依次排列")
    };
    let picture = Picture::new(root.gaps(24, 4))
        .explain(
            Symbol::Arrow { tone: Tone::Member, dashed: false },
            Label::or(order, word!(lang, "to the replicas", "找到副本节点")),
        )
        .explain(Symbol::Tile(Fill::Filled, Tone::Member), word!(lang, "latest value", "最新的值"))
        .explain(Symbol::Tile(Fill::Filled, Tone::Bad), word!(lang, "stale value", "过时的值"));
    if !options.sloppy_quorum || walk.shows_load {
        return picture;
    }
    picture.explain(
        Symbol::Arrow { tone: Tone::Contender, dashed: true },
        word!(lang, "handoff to come", "待移交"),
    )
}

struct Walk<'a> {
    moment: &'a Moment<'a, Dynamo>,
    place: &'a Place,
    members: &'a [NodeId],
    /// The nodes that are drawn.
    order: &'a [NodeId],
    copies: Copies<'a>,
    shows_load: bool,
}

impl Walk<'_> {
    /// The key is at the top, and takes a place like a node.
    fn position(&self, node: NodeId) -> Option<u16> {
        let place = self.order.iter().position(|other| *other == node)?;
        // At the quarters, messages between two of three nodes would cross the text in the middle.
        if self.order.len() == 3 {
            return Some(((2 * place + 1) * (1 << 16) / 6) as u16);
        }
        Some(((place + 1) * (1 << 16) / (self.order.len() + 1)) as u16)
    }

    fn ring(&self) -> Ring {
        let lang = self.moment.lang;
        let key = RingStop {
            position: 0,
            address: None,
            name: self.place.key.to_string(),
            tone: Tone::Plain,
            caption: Label::or(
                word!(lang, "this key hashes here", "该键哈希到这里"),
                word!(lang, "key", "键"),
            ),
            tiles: Vec::new(),
        };
        let mut stops = vec![key];
        stops.extend(self.order.iter().filter_map(|node| self.stop(*node)));
        let to = self.copies.replicas.iter().filter_map(|node| self.position(*node)).max().unwrap_or(0);
        let mut arcs = vec![RingArc { from: 0, to, tone: Tone::Member, arrow: false, dashed: false }];
        let first = self.order.first().and_then(|node| self.position(*node)).unwrap_or(0);
        arcs.push(RingArc { from: 0, to: first / 3 * 2, tone: Tone::Member, arrow: true, dashed: false });
        arcs.extend(self.copies.hints().filter_map(|(fallback, replica)| {
            let (from, to) = (self.position(fallback)?, self.position(replica)?);
            Some(RingArc { from, to, tone: Tone::Contender, arrow: true, dashed: true })
        }));
        Ring { arcs, stops, center: self.center() }
    }

    fn stop(&self, node: NodeId) -> Option<RingStop> {
        let (copies, lang) = (&self.copies, self.moment.lang);
        let held = copies.on(node);
        let rank = copies.replicas.iter().position(|other| *other == node).map(|place| place + 1);
        let hint = held.and_then(|held| held.hints.first());
        let (caption, tone) = match (rank, hint) {
            (Some(rank), _) if copies.is_behind(node) && held.is_some() => (
                Label::or(
                    say!(lang, "replica {rank}: stale", "副本 {rank}：过时"),
                    word!(lang, "stale", "过时"),
                ),
                Tone::Bad,
            ),
            (Some(rank), _) => (say!(lang, "replica {rank}", "副本 {rank}").into(), Tone::Member),
            (None, Some(replica)) => (
                Label::or(
                    say!(lang, "fallback: hint for {replica}", "后备：替 {replica} 暂存"),
                    say!(lang, "hint for {replica}", "替 {replica} 暂存"),
                ),
                Tone::Contender,
            ),
            (None, None) if self.members.contains(&node) => {
                (Label::or(word!(lang, "not a replica", "不是副本节点"), ""), Tone::Plain)
            }
            (None, None) => (Label::or(word!(lang, "not a member", "不是成员"), ""), Tone::Absent),
        };
        let tile = |text: &str| Tile::new(text, Fill::Filled, copies.tone(node));
        let mut tiles: Vec<Tile> = match held.map(|held| &held.siblings) {
            Some(siblings) if siblings.len() > 2 => {
                vec![tile(&say!(lang, "{} values", "{} 个值", siblings.len()))]
            }
            Some(siblings) => siblings.iter().map(|version| tile(&self.name(version))).collect(),
            None if rank.is_some() && copies.is_behind(node) => {
                vec![Tile::new(word!(lang, "missing", "缺失"), Fill::Outlined, Tone::Bad)]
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
        let (address, name) = (Some(Address::Node(node)), node.to_string());
        Some(RingStop { position: self.position(node)?, address, name, tone, caption, tiles })
    }

    /// A workload's values are random numbers that only seem to have an order, so they are named by their age.
    fn name(&self, version: &Version) -> String {
        let (latest, lang) = (&self.copies.latest, self.moment.lang);
        if self.moment.cluster.setup().workload.is_none() || version.is_deleted {
            return value(version, lang).to_owned();
        }
        match latest.iter().position(|other| other.dot == version.dot) {
            None => say!(lang, "old value", "旧值"),
            Some(_) if latest.len() == 1 => say!(lang, "new value", "新值"),
            Some(place) => say!(lang, "sibling {}", "并发值 {}", place + 1),
        }
    }

    fn requests(&self, node: NodeId) -> u64 {
        self.moment.cluster.node(node).map_or(0, Dynamo::coordinated)
    }

    fn center(&self) -> Vec<(Label, Tone)> {
        let (copies, lang) = (&self.copies, self.moment.lang);
        if copies.latest.is_empty() {
            return vec![(word!(lang, "no value", "没有值").into(), Tone::Plain)];
        }
        let (all, siblings) = (copies.replicas.len(), copies.latest.len());
        let fresh = copies.replicas.iter().filter(|node| !copies.is_behind(**node)).count();
        let count = Label::or(
            say!(lang, "{fresh} of {all} replicas", "{fresh} / {all} 个副本"),
            format!("{fresh} / {all}"),
        );
        let mut lines = vec![
            (count, if fresh == all { Tone::Good } else { Tone::Bad }),
            (word!(lang, "up to date", "是最新的").into(), Tone::Plain),
        ];
        if siblings > 1 {
            let text = say!(lang, "{siblings} concurrent writes", "{siblings} 次并发写入");
            lines.push((
                Label::or(text, say!(lang, "{siblings} siblings", "{siblings} 个版本")),
                Tone::Contender,
            ));
        }
        lines
    }

    /// The options that decide what a read can return, and what is in the replicas' way.
    fn rules(&self) -> Block {
        let (options, lang) = (self.moment.options(), self.moment.lang);
        let Options { replicas, read_quorum, write_quorum, .. } = *options;
        let quorums = Label::or(
            say!(
                lang,
                "Dynamo: N = {replicas} replicas. A write waits for W = {write_quorum}, a read for R = {read_quorum}.",
                "Dynamo：N = {replicas} 个副本。写入等待 W = {write_quorum} 个，读取等待 R = {read_quorum} 个。"
            ),
            say!(
                lang,
                "Dynamo: N={replicas} copies, write W={write_quorum}, read R={read_quorum}",
                "Dynamo：N={replicas} 个副本，写 W={write_quorum}，读 R={read_quorum}"
            ),
        );
        let mut texts = vec![Text::new(quorums).bold(), self.guarantee(), self.obstacle()];
        let hidden = self.moment.cluster.nodes().len() - self.order.len();
        texts.extend((hidden > 0).then(|| {
            Text::new(say!(
                lang,
                "{hidden} more node{} not drawn",
                "另有 {hidden} 个节点未画出{:.0}",
                plural(hidden)
            ))
        }));
        Block::column(texts.into_iter().map(Text::block).collect()).gaps(0, 3)
    }

    /// The latest versions with their version vectors, which show why none replaces another.
    fn versions(&self) -> Block {
        let (latest, lang) = (&self.copies.latest, self.moment.lang);
        let title = Label::or(
            word!(lang, "Latest versions, with their version vectors", "最新的版本及其版本向量"),
            word!(lang, "Latest versions", "最新的版本"),
        );
        let mut texts = vec![Text::new(title).bold()];
        texts.extend((0..VERSIONS_MAX).map(|place| {
            let Some(version) = latest.iter().nth(place) else { return Text::new("") };
            let vector = vector_text(&Siblings::of(version.clone()).context());
            let writer = version.dot.writer.node;
            let short = say!(lang, "written through {writer}", "经 {writer} 写入");
            Text::new(Label::or(
                say!(lang, "“{}”, {short}: {vector}", "“{}”，{short}：{vector}", self.name(version)),
                short,
            ))
        }));
        let reading = word!(
            lang,
            "A vector such as [n1: 2] covers n1's writes up to number 2.",
            "向量 [n1: 2] 表示涵盖n1 序号不超过 2 的写入。"
        );
        texts.insert(1, Text::new(Label::or(reading, "")));
        let count = latest.len();
        let remark = Label::or(
            say!(
                lang,
                "{count} siblings: no write saw another, so all are kept",
                "{count} 个并发版本：写入互不知情，因此全部保留"
            ),
            say!(lang, "{count} siblings are kept", "保留 {count} 个并发版本"),
        );
        texts.push(Text::new(if count > 1 { remark } else { Label::default() }).tone(Tone::Contender));
        Block::column(texts.into_iter().map(Text::block).collect()).gaps(0, 3)
    }

    fn guarantee(&self) -> Text {
        let (options, lang) = (self.moment.options(), self.moment.lang);
        let factor = options.read_load_factor_thousandths;
        if factor > 0 {
            let factor = f64::from(factor) / 1_000.0;
            Text::new(Label::or(
                say!(
                    lang,
                    "Bounded loads: reads beyond {factor} × a node's share move on",
                    "有界负载：超过份额 {factor} 倍的读请求顺延"
                ),
                say!(lang, "Bounded loads: {factor} × a node's share", "有界负载：份额的 {factor} 倍"),
            ))
        } else if self.shows_load {
            Text::new(word!(lang, "No bound on a node's share of the reads", "节点承担的读请求没有上限"))
        } else if options.sloppy_quorum {
            Text::new(Label::or(
                word!(
                    lang,
                    "Sloppy quorum: a hint, a copy kept for an unreachable replica, counts too",
                    "宽松法定人数：后备节点替不可达的副本暂存写入，也计入"
                ),
                word!(lang, "Hint: a copy kept for an unreachable replica", "后备节点替不可达的副本暂存写入"),
            ))
        } else if options.quorums_intersect() {
            Text::new(word!(lang, "R + W > N: reads and writes overlap", "R + W > N：读写必相交"))
                .tone(Tone::Good)
        } else {
            Text::new(word!(lang, "R + W ≤ N: a read can miss a write", "R + W ≤ N：读取可能错过写入"))
                .tone(Tone::Bad)
        }
    }

    fn obstacle(&self) -> Text {
        let (network, lang) = (self.moment.cluster.network(), self.moment.lang);
        let cut_off = |from: NodeId| {
            let others = self.order.iter().copied().filter(move |to| *to != from);
            others.filter(move |to| !network.is_open(Address::Node(from), Address::Node(*to)))
        };
        let Some(node) = self.order.iter().copied().max_by_key(|node| cut_off(*node).count()) else {
            return Text::new("");
        };
        let far: NodeSet = cut_off(node).collect();
        if far.is_empty() {
            return Text::new("");
        }
        let near: NodeSet =
            self.order.iter().copied().filter(|other| cut_off(*other).collect::<NodeSet>() == far).collect();
        let names = |nodes: NodeSet| {
            let names: Vec<String> = nodes.iter().map(|node| node.to_string()).collect();
            names.join(if lang == Lang::En { ", " } else { "、" })
        };
        let (near, far) = (names(near), names(far));
        Text::new(Label::or(
            say!(lang, "Partition: {near} cannot reach {far}", "网络分区：{near} 无法到达 {far}"),
            say!(lang, "{near} cannot reach {far}", "{near} 无法到达 {far}"),
        ))
        .tone(Tone::Bad)
    }
}

fn clients(moment: &Moment<'_, Dynamo>) -> Option<Block> {
    let (clients, lang) = (moment.cluster.clients(), moment.lang);
    let waiting = clients.iter().find_map(|client| Some((client.id, client.outstanding.as_ref()?)));
    let status = match waiting {
        Some((id, request)) => {
            Label::or(format!("{id}: {}", command_text(&request.command)), word!(lang, "waiting", "等待中"))
        }
        None => word!(lang, "none is waiting", "都没有在等待").into(),
    };
    let card =
        Card::new(clients.iter().map(|client| Address::Client(client.id)), word!(lang, "clients", "客户端"));
    (!clients.is_empty())
        .then(|| card.status(status, Tone::Plain).style(CardStyle::Supporting).block().aside())
}
