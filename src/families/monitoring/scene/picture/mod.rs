//! The picture in Watch: the servers and the machines that watch them, beside what happened and what was seen of it.

mod headline;
mod plot;
mod servers;
mod timeline;
mod watchers;

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::names::{Names, Roles};
use lamplight_scene::picture::{Block, Glyph, Part, Picture, Symbol};
use lamplight_scene::{Lang, word};
use lamplight_sim::{Address, Cluster};

use super::charts::WINDOW_US;
use crate::protocol::history::{History, Seen};
use crate::protocol::options::FIRST_SERVER;
use crate::protocol::{INDEX, Monitoring, Options, PAGER, PROMETHEUS, SOURCE};

/// The time axis grows from this length to the whole window.
const AXIS_US_MIN: u64 = 6_000_000;
const CHART_NAME_CHARS_MAX: usize = 12;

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
    names: &'a dyn Names,
    lang: Lang,
}

impl View<'_> {
    fn servers(&self) -> impl ExactSizeIterator<Item = NodeId> + Clone + use<> {
        (FIRST_SERVER..self.cluster.setup().nodes).map(NodeId)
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

fn view<'a>(cluster: &'a Cluster<Monitoring>, names: &'a dyn Names) -> View<'a> {
    let options = &cluster.setup().options;
    let history = &cluster.monitor().history;
    let subject = match history.thresholds {
        _ if options.logs && options.alerts.is_empty() => Subject::Logs,
        [_, Some(_)] => Subject::Latency,
        _ if history.measure.is_some() => Subject::Rule,
        _ => Subject::Traffic,
    };
    let from_us = cluster.now_us().saturating_sub(WINDOW_US);
    // The margin keeps the mark of a new page apart from the name of its row.
    let to_us = (cluster.now_us() + (cluster.now_us() - from_us) / 16).max(AXIS_US_MIN);
    View { cluster, options, history, subject, from_us, to_us, names, lang: names.lang() }
}

pub(super) fn fault_periods(cluster: &Cluster<Monitoring>, lang: Lang) -> Vec<(u64, u64, Tone, String)> {
    let roles = Roles::in_cluster(cluster.setup(), lang);
    plot::faults(&View { from_us: 0, ..view(cluster, &roles) }, |_| true)
}

pub(super) fn picture(moment: &Moment<'_, Monitoring>) -> Picture {
    let lang = moment.lang;
    let mut view = view(moment.cluster, moment.names());
    // A lesson on shipping needs the buffers even in a scenario that has alerting rules.
    if moment.is_chosen("logs") && view.options.logs {
        view.subject = Subject::Logs;
    }
    let view = &view;
    let (text, tone) = headline::headline(view, moment.shows("alerts"));
    let picture = Picture::new(Block::either(wide(view, moment), narrow(view, moment)))
        .headline(text, tone, headline::delay(view).unwrap_or_default())
        .link(Address::Node(SOURCE), view.servers().map(Address::Node))
        .link(view.watcher(), view.servers().map(Address::Node))
        .link(Address::Node(PROMETHEUS), [Address::Node(PAGER)]);
    if view.subject != Subject::Logs {
        return picture;
    }
    let meaning = if view.options.log_spool {
        word!(lang, "line on disk", "磁盘中的日志")
    } else {
        word!(lang, "line in memory", "内存中的日志")
    };
    picture.explain(Symbol::Glyph(Glyph::Dot, Tone::Member), meaning)
}

/// Room for messages. Unlike a gap, it grows with the stage.
fn corridor(weight: u8) -> Block {
    Block::from(Part::Space).weight(weight)
}

fn wide(view: &View, moment: &Moment<'_, Monitoring>) -> Block {
    let machines = Block::row(vec![
        servers::clients(view, moment, true).width(74),
        corridor(1),
        servers::column(view, moment, true).width(132),
        corridor(1),
        watchers::column(view, moment, true).width(224),
    ]);
    let mut charts = vec![moment.part("chart", plot::plot(view, !moment.shows("timeline")).block())];
    charts.extend(
        (view.subject != Subject::Logs)
            .then(|| moment.part("timeline", timeline::timeline(view).secondary())),
    );
    Block::row(vec![machines.gaps(0, 0).weight(5), Block::column(charts).weight(3)]).gaps(20, 0)
}

/// Requests and scrapes share one corridor, which leaves the height to the chart.
fn narrow(view: &View, moment: &Moment<'_, Monitoring>) -> Block {
    let clients = servers::clients(view, moment, false);
    let others = Block::column(vec![clients, watchers::column(view, moment, false)]).gaps(0, 4);
    let machines =
        Block::row(vec![servers::column(view, moment, false).weight(12), corridor(7), others.weight(20)]);
    let mut rows =
        vec![machines.gaps(0, 0), moment.part("chart", plot::plot(view, true).block().secondary())];
    if moment.is_chosen("timeline") && view.subject != Subject::Logs {
        rows.push(moment.part("timeline", timeline::timeline(view)));
    }
    Block::column(rows).gaps(0, 4)
}
