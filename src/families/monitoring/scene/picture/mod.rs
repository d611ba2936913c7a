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
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Cluster;

use super::charts::WINDOW_US;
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
        let lang = self.lang;
        match node {
            SOURCE => say!(lang, "clients", "客户端"),
            PROMETHEUS => "Prometheus".to_owned(),
            INDEX => say!(lang, "log index", "日志索引"),
            PAGER => say!(lang, "pager", "寻呼器"),
            _ => say!(lang, "server {}", "服务器 {}", node.0 + 1 - FIRST_SERVER),
        }
    }

    fn is_running(&self, node: NodeId) -> bool {
        self.cluster.node(node).is_some() && self.cluster.host(node).is_some_and(|host| !host.paused)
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

pub(super) fn picture(cluster: &Cluster<Monitoring>, lang: Lang) -> Picture {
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
    let view = &View { cluster, options, history, subject, from_us, to_us, lang };

    let behind = Block::row(vec![servers::wide(view).width(144), watchers::wide(view)]).gaps(76, 0);
    let machines =
        Block::row(vec![Block::column(servers::clients(view, true)).width(104), behind]).gaps(24, 0);
    let verdict =
        Block::column(bug::line(view).into_iter().chain([finding::finding(view).block()]).collect())
            .gaps(0, 0);
    let mut charts = vec![verdict.clone(), plot::plot(view, false).block()];
    charts.extend((subject != Subject::Logs).then(|| timeline::timeline(view).secondary()));
    let wide = Block::wrap(620, vec![machines, Block::column(charts)]).gaps(28, 12);

    let machines = Block::column(vec![servers::narrow(view), watchers::narrow(view)]).gaps(0, 26);
    let chart = plot::plot(view, true).block().secondary();
    let narrow = Block::column(vec![machines, verdict, chart]);

    let picture = Picture::new(Block::either(wide, narrow));
    if subject != Subject::Logs {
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
