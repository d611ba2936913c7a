//! The picture in Watch: clients, balancers and servers, beside charts of rates and latency.

mod balancers;
mod headline;
mod plots;
mod servers;

use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::model::Tone;
use lamplight_scene::names::{Names, Roles};
use lamplight_scene::picture::{Block, Card, Content, Importance, Label, Part, Picture, Slots, Symbol};
use lamplight_scene::{Lang, word};
use lamplight_sim::{Address, Cluster};

use crate::protocol::{Balancing, Options, SOURCE, Settings, Summary};

type Moment<'a> = lamplight_scene::moment::Moment<'a, Balancing>;

const CHART_NAME_CHARS_MAX: usize = 12;

/// What all parts of the picture read.
struct View<'a> {
    cluster: &'a Cluster<Balancing>,
    options: &'a Options,
    recent: Summary,
    /// The settings of the first balancer that is up.
    settings: Settings,
    names: &'a dyn Names,
    lang: Lang,
}

impl View<'_> {
    fn servers(&self) -> impl ExactSizeIterator<Item = NodeId> + Clone + use<> {
        self.options.servers(self.cluster.setup().nodes).map(NodeId)
    }

    fn balancers(&self) -> impl ExactSizeIterator<Item = NodeId> + Clone + use<> {
        self.options.balancers().map(NodeId)
    }

    fn name(&self, node: NodeId) -> String {
        self.names.of(node)
    }

    /// A name for a chart, which has little room.
    fn brief_name(&self, node: NodeId) -> String {
        let brief = self.names.of_run().and_then(|run| run.naming().brief(node.into(), CHART_NAME_CHARS_MAX));
        brief.map_or_else(|| self.name(node), str::to_owned)
    }

    fn is_running(&self, node: NodeId) -> bool {
        self.cluster.node(node).is_some() && self.cluster.host(node).is_some_and(|host| !host.paused)
    }
}

/// The source, together with the simulator's clients that have sent a request.
fn clients(view: &View, moment: &Moment) -> Block {
    let metrics = view.cluster.monitor().metrics();
    let senders = (0..).zip(view.cluster.clients()).filter(|(_, client)| client.issued > 0);
    let addresses =
        [Address::Node(SOURCE)].into_iter().chain(senders.map(|(at, _)| Address::Client(ClientId(at))));
    let is_skewed = view.options.zipf_keys && view.options.keys > 1;
    let status = is_skewed.then(|| word!(view.lang, "hot key", "热点键").into());
    let outcomes = [
        Content::Number(metrics.succeeded as i64).under(word!(view.lang, "ok", "成功")),
        Content::Number(metrics.failed as i64).under(word!(view.lang, "failed", "失败")),
    ];
    let card = Card { status, ..Card::new(addresses, moment.name(SOURCE)) };
    card.with(Slots::new(60, outcomes)).block()
}

fn view<'a>(cluster: &'a Cluster<Balancing>, names: &'a dyn Names) -> View<'a> {
    let options = &cluster.setup().options;
    let balancer = options.balancers().find_map(|node| cluster.node(NodeId(node)));
    let settings = balancer.map_or_else(|| Settings::of(options), |node| node.settings);
    let recent = cluster.monitor().metrics().summary(cluster.now_us());
    View { cluster, options, recent, settings, names, lang: names.lang() }
}

pub(super) fn fault_periods(cluster: &Cluster<Balancing>, lang: Lang) -> Vec<(u64, u64, Tone, String)> {
    plots::periods(&view(cluster, &Roles::in_cluster(cluster.setup(), lang)), 0)
}

pub(super) fn picture(moment: &Moment) -> Picture {
    let view = &view(moment.cluster, moment.names());
    let mut picture = Picture::new(Block::either(wide(view, moment), narrow(view, moment)));
    for balancer in view.balancers() {
        let servers = balancers::linked_servers(view, balancer).into_iter().map(Address::Node);
        let balancer = Address::Node(balancer);
        picture = picture.link(Address::Node(SOURCE), [balancer]).link(balancer, servers);
    }
    Picture { headline: Some(headline::headline(view, moment)), ..explain(view, picture) }
}

fn explain(view: &View, mut picture: Picture) -> Picture {
    let lang = view.lang;
    let has_hedges = view.options.hedge_us > 0;
    // Retries can outlast the setting that allowed them.
    let has_retries = view.settings.retries > 0 || view.cluster.monitor().metrics().retries > 0;
    let marks = [
        (true, Tone::Member, word!(lang, "request", "请求")),
        (has_retries, Tone::Contender, word!(lang, "retry", "重试")),
        (has_hedges, Tone::Leader, word!(lang, "hedge", "对冲")),
        (has_hedges, Tone::Bad, word!(lang, "abandoned", "已放弃")),
        (!has_hedges, Tone::Bad, word!(lang, "timed out", "已超时")),
    ];
    for (_, tone, meaning) in marks.into_iter().filter(|(is_needed, ..)| *is_needed) {
        picture = picture.explain(Symbol::Glyph(servers::glyph(tone), tone), meaning);
    }
    picture.explain(Symbol::Worker, Label::or(word!(lang, "serving", "处理中"), ""))
}

/// Room for messages. Unlike a gap, it grows with the stage.
fn corridor(weight: u8) -> Block {
    Block::from(Part::Space).weight(weight)
}

fn wide(view: &View, moment: &Moment) -> Block {
    let machines = Block::row(vec![
        clients(view, moment).width(104),
        corridor(4),
        balancers::wide(view, moment).width(156),
        corridor(4),
        Block::column(servers::cards(view, moment, true)).gaps(0, 6).weight(9),
    ]);
    let charts = Block::column(plots::blocks(view, moment, &[Importance::Essential, Importance::Secondary]));
    Block::row(vec![machines.gaps(0, 0).weight(2), charts]).gaps(20, 0)
}

fn narrow(view: &View, moment: &Moment) -> Block {
    let balancers = balancers::shared(view, moment, false);
    let servers = servers::cards(view, moment, false);
    let machines = if servers::fit_one_row(view) {
        let front = Block::row(vec![clients(view, moment).weight(10), corridor(6), balancers.weight(15)]);
        Block::column(vec![front.gaps(0, 0), Block::row(servers).gaps(6, 0)]).gaps(0, 100)
    } else {
        // Messages to a second row would cross the first.
        let front = Block::column(vec![clients(view, moment), balancers]).gaps(0, 60);
        Block::row(vec![front.weight(14), corridor(6), Block::column(servers).gaps(0, 4).weight(11)])
            .gaps(0, 0)
    };
    let charts = plots::blocks(view, moment, &[Importance::Secondary]);
    Block::column([machines].into_iter().chain(charts).collect()).gaps(0, 4)
}
