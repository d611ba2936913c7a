//! The picture in Watch: clients, balancers and servers, beside charts of rates and latency.

mod balancers;
mod bug;
mod plots;
mod servers;

use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, Figure, Glyph, Label, Picture, Symbol, Text};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::{Address, Cluster};

use crate::protocol::metrics::SECOND_US;
use crate::protocol::{Balancing, Options, SOURCE, Settings, Summary};

/// What all parts of the picture read.
struct View<'a> {
    cluster: &'a Cluster<Balancing>,
    options: &'a Options,
    recent: Summary,
    /// The settings of the first balancer that is up.
    settings: Settings,
    lang: Lang,
}

impl View<'_> {
    fn servers(&self) -> impl ExactSizeIterator<Item = NodeId> + Clone + use<> {
        self.options.servers(self.cluster.setup().nodes).map(NodeId)
    }

    fn balancers(&self) -> impl ExactSizeIterator<Item = NodeId> + Clone + use<> {
        self.options.balancers().map(NodeId)
    }

    /// Servers are numbered from 1.
    fn server_number(&self, server: NodeId) -> u16 {
        server.0.saturating_sub(self.options.balancers)
    }

    fn name(&self, node: NodeId) -> String {
        let lang = self.lang;
        match node {
            SOURCE => say!(lang, "clients", "客户端"),
            _ if node.0 > self.options.balancers => {
                say!(lang, "server {}", "服务器 {}", self.server_number(node))
            }
            _ if self.options.balancers == 1 => say!(lang, "load balancer", "负载均衡器"),
            _ => say!(lang, "load balancer {}", "负载均衡器 {}", node.0),
        }
    }

    /// Rates are unknown until a whole second has passed.
    fn rate(&self, per_second: u32) -> String {
        if self.cluster.now_us() < SECOND_US { "–".to_owned() } else { per_second.to_string() }
    }

    fn is_running(&self, node: NodeId) -> bool {
        self.cluster.node(node).is_some() && self.cluster.host(node).is_some_and(|host| !host.paused)
    }
}

/// A duration without trailing zeros, to a tenth of its unit.
fn duration(us: u64) -> String {
    let (tenths, unit) = if us < 1_000_000 { (us / 100, "ms") } else { (us / 100_000, "s") };
    format!("{} {unit}", tenths as f64 / 10.0)
}

/// The source, together with the simulator's clients that have sent a request.
fn clients(view: &View, is_wide: bool) -> Card {
    let (lang, offered) = (view.lang, view.rate(view.recent.offered));
    let senders = (0..).zip(view.cluster.clients()).filter(|(_, client)| client.issued > 0);
    let addresses =
        [Address::Node(SOURCE)].into_iter().chain(senders.map(|(at, _)| Address::Client(ClientId(at))));
    let outcome = match view.recent.success_percent {
        None => Text::new(""),
        Some(100) => Text::new(word!(lang, "none fail", "没有失败")).tone(Tone::Good),
        Some(percent) => Text::new(say!(lang, "{}% fail", "{}% 失败", 100 - percent)).tone(Tone::Bad),
    };
    let is_skewed = view.options.zipf_keys && view.options.keys > 1;
    let mut card = Card::new(addresses, view.name(SOURCE));
    if is_wide {
        card = card.with(Figure::new(&offered, "", Tone::Member)).with(Text::new(word!(
            lang,
            "requests/s",
            "请求/秒"
        )));
    } else if !is_skewed {
        card = card.with(Text::new(Label::or(
            say!(lang, "{offered} requests/s", "{offered} 请求/秒"),
            format!("{offered}/s"),
        )));
    }
    if is_skewed {
        card = card.with(Text::new(word!(lang, "key 0 is hot", "键 0 是热点")).tone(Tone::Leader));
    }
    card.with(outcome.bold())
}

pub(super) fn picture(cluster: &Cluster<Balancing>, lang: Lang) -> Picture {
    let options = &cluster.setup().options;
    let balancer = options.balancers().find_map(|node| cluster.node(NodeId(node)));
    let settings = balancer.map_or_else(|| Settings::of(options), |node| node.settings);
    let recent = cluster.monitor().metrics().summary(cluster.now_us());
    let view = &View { cluster, options, recent, settings, lang };

    let [first, second] = plots::plots(view);
    let behind = Block::row(vec![balancers::wide(view).width(164), servers::wide(view)]).gaps(100, 0);
    let machines = Block::row(vec![clients(view, true).block().width(104), behind]).gaps(28, 0);
    let charts = Block::column(
        bug::line(view).into_iter().chain([first.clone().block(), second.block().secondary()]).collect(),
    );
    let wide = Block::wrap(620, vec![machines, charts]).gaps(28, 12);

    let front = vec![clients(view, false).block().weight(2), balancers::narrow(view).block().weight(3)];
    let machines = Block::column(vec![Block::row(front).gaps(20, 0), servers::narrow(view)]).gaps(0, 24);
    let narrow = Block::column(
        [machines].into_iter().chain(bug::line(view)).chain([first.block().secondary()]).collect(),
    );

    let mark = |tone| Symbol::Glyph(servers::glyph(tone), tone);
    let mut picture = Picture::new(Block::either(wide, narrow))
        .explain(mark(Tone::Member), word!(lang, "first try", "首次尝试"))
        .explain(mark(Tone::Contender), word!(lang, "retry", "重试"));
    let mut abandoned = word!(lang, "timed out", "已超时");
    if options.hedge_us > 0 {
        picture = picture.explain(
            mark(Tone::Leader),
            Label::or(word!(lang, "hedge (second copy)", "对冲（第二份请求）"), word!(lang, "hedge", "对冲")),
        );
        abandoned = word!(lang, "abandoned", "已放弃");
    }
    let wasted = say!(lang, "{abandoned}: nobody waits for its result", "{abandoned}：结果已无人等待");
    picture
        .explain(mark(Tone::Bad), Label::or(wasted, abandoned))
        .explain(
            Symbol::Glyph(Glyph::Speck, Tone::Plain),
            Label::or(word!(lang, "free place in the queue", "队列空位"), word!(lang, "free", "空位")),
        )
        .explain(Symbol::Worker, Label::or(word!(lang, "in service", "处理中"), ""))
        .explain(Symbol::Sample("#7".to_owned()), Label::or(word!(lang, "request number", "请求编号"), ""))
}
