//! The picture in Watch: the servers and the machines that watch them, beside what happened and what was seen of it.

mod bug;
mod finding;
mod plot;
mod servers;
mod timeline;
mod watchers;

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Glyph, Label, Picture, Symbol};
use lamplight_scene::{Lang, word};
use lamplight_sim::{Address, Cluster};

use super::charts::WINDOW_US;
use super::roles;
use crate::protocol::history::{History, Seen};
use crate::protocol::metrics::decimal;
use crate::protocol::options::FIRST_SERVER;
use crate::protocol::{INDEX, Monitoring, Options, PAGER, PROMETHEUS, SOURCE};

/// The time axis grows from this length to the whole window.
const AXIS_US_MIN: u64 = 6_000_000;

/// What the chart compares.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Subject {
    Traffic,
    Latency,
    /// The expression of an alerting rule that uses neither query.
    Rule,
    Logs,
}

/// What all parts of the picture read.
struct View<'a> {
    cluster: &'a Cluster<Monitoring>,
    options: &'a Options,
    history: &'a History,
    subject: Subject,
    /// The ends of the time axis.
    from_us: u64,
    to_us: u64,
    lang: Lang,
}

impl View<'_> {
    fn servers(&self) -> impl ExactSizeIterator<Item = NodeId> + Clone + use<> {
        (FIRST_SERVER..self.cluster.setup().nodes).map(NodeId)
    }

    fn name(&self, node: NodeId) -> String {
        roles::name(node, self.lang)
    }

    fn is_running(&self, node: NodeId) -> bool {
        self.cluster.node(node).is_some() && self.cluster.host(node).is_some_and(|host| !host.paused)
    }

    /// The machine that collects what the chart is about.
    fn watcher(&self) -> Address {
        Address::Node(if self.subject == Subject::Logs { INDEX } else { PROMETHEUS })
    }

    /// Prometheus's evaluations on the time axis, oldest first.
    fn seen(&self) -> impl Iterator<Item = &Seen> {
        let seen = &self.history.seen;
        seen.iter_from(seen.partition_point(0, u64::MAX, |it| it.at_us < self.from_us))
    }

    /// The times of the pages on the time axis.
    fn pages(&self) -> impl Iterator<Item = u64> {
        self.history.paged_us.iter().copied().filter(|at_us| *at_us >= self.from_us)
    }
}

fn duration(us: u64) -> String {
    format!("{} s", decimal(us as i64))
}

fn view(cluster: &Cluster<Monitoring>, lang: Lang) -> View<'_> {
    let (options, history) = (&cluster.setup().options, &cluster.monitor().history);
    let subject = match history.thresholds {
        _ if options.logs && options.alerts.is_empty() => Subject::Logs,
        [_, Some(_)] => Subject::Latency,
        _ if history.measure.is_some() => Subject::Rule,
        _ => Subject::Traffic,
    };
    let from_us = cluster.now_us().saturating_sub(WINDOW_US);
    // The margin keeps the mark of a new page apart from the name of its row.
    let to_us = (cluster.now_us() + (cluster.now_us() - from_us) / 16).max(AXIS_US_MIN);
    View { cluster, options, history, subject, from_us, to_us, lang }
}

pub(super) fn fault_periods(cluster: &Cluster<Monitoring>, lang: Lang) -> Vec<(u64, u64, Tone, String)> {
    plot::faults(&View { from_us: 0, ..view(cluster, lang) }, |_| true)
}

pub(super) fn picture(cluster: &Cluster<Monitoring>, lang: Lang) -> Picture {
    let view = &view(cluster, lang);

    let picture = Picture::new(Block::either(wide(view), narrow(view)))
        .link(Address::Node(SOURCE), view.servers().map(Address::Node))
        .link(view.watcher(), view.servers().map(Address::Node))
        .link(Address::Node(PROMETHEUS), [Address::Node(PAGER)]);
    if view.subject != Subject::Logs {
        return picture;
    }
    let meaning = word!(lang, "buffered log line, not yet acknowledged", "缓冲的日志行，尚未确认");
    picture
        .explain(
            Symbol::Glyph(Glyph::Dot, Tone::Member),
            Label::or(meaning, word!(lang, "buffered line", "缓冲的日志行")),
        )
        .explain(Symbol::Glyph(Glyph::Speck, Tone::Plain), word!(lang, "free", "空位"))
}

fn verdict(view: &View) -> Block {
    let cause = (view.subject != Subject::Logs).then(|| finding::cause(view).block().secondary());
    let lines = bug::line(view).into_iter().chain([finding::finding(view).block()]).chain(cause);
    Block::column(lines.collect()).gaps(0, 0)
}

fn wide(view: &View) -> Block {
    let behind = Block::row(vec![servers::wide(view).width(136), watchers::wide(view)]).gaps(70, 0);
    let machines =
        Block::row(vec![Block::column(servers::clients(view, true)).width(104), behind]).gaps(40, 0);
    let mut charts = vec![verdict(view), plot::plot(view, false).block()];
    charts.extend((view.subject != Subject::Logs).then(|| timeline::timeline(view).secondary()));
    Block::wrap(620, vec![machines, Block::column(charts)]).gaps(28, 12)
}

/// The clients give way to the chart.
fn narrow(view: &View) -> Block {
    let clients = Block::row(servers::clients(view, false)).aside();
    let machines = Block::column(vec![clients, servers::narrow(view), watchers::narrow(view)]).gaps(0, 24);
    Block::column(vec![machines, verdict(view), plot::plot(view, true).block().secondary()]).gaps(0, 4)
}
