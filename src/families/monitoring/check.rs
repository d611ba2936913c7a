//! What `lamplight check monitoring` draws and verifies.

use lamplight_check::audit::Audit;
use lamplight_check::history::OperationOf;
use lamplight_check::{Checkable, FaultModel, Judgement, Tolerance};
use lamplight_protocol::NodeId;
use lamplight_sim::random::Stream;
use lamplight_sim::{Cluster, ClusterSetup, Workload};

use crate::protocol::options::{FIRST_SERVER, mean_latency};
use crate::protocol::{
    AlertRule, Answer, Command, INDEX, Line, Monitoring, Operation, Options, PAGER, PROMETHEUS, Role,
};

/// Whether a line has every term of a search, without the inverted index.
fn matches(line: &Line, search: &str) -> bool {
    let (host, status, request, level) = (line.host, line.status, line.request, line.level());
    let terms = format!("* host:{host} status:{status} request:{request} level:{level}");
    search.split_whitespace().all(|term| terms.split(' ').any(|own| own == term))
}

fn wrong_answer(command: &Command, answer: &Answer, options: &Options) -> Option<&'static str> {
    match (command, answer) {
        (Command::Search(text), Answer::Hits(hits, lines)) => {
            let repeats = |(at, line): (usize, &Line)| lines.iter().take(at).any(|other| other.id == line.id);
            if lines.len() as u64 != (*hits).min(3) || !lines.iter().all(|line| matches(line, text)) {
                Some("does not match the search")
            } else {
                (options.log_ids && lines.iter().enumerate().any(repeats)).then_some("has one line twice")
            }
        }
        (Command::Query(text), Answer::Vector(vector)) => {
            let mut values = vector.iter().map(|(_, value)| value.millionths());
            match text.split('(').next() {
                Some("up") => values.any(|up| !matches!(up, Some(0 | 1_000_000))).then_some("is not 0 or 1"),
                Some("rate") => values.any(|rate| rate < Some(0)).then_some("has a negative rate"),
                _ => None,
            }
        }
        (_, Answer::Invalid) => None,
        _ => Some("is of the wrong kind"),
    }
}

impl Checkable for Monitoring {
    type Judge = ();

    const STEPS: u32 = 1_200;
    const OPERATION_KINDS: &'static [&'static str] = &["load change", "slow server"];

    /// `servers` counts the servers. The four other roles are added.
    fn draw_setup(servers: u16, stream: &mut Stream) -> ClusterSetup<Self> {
        let interval_ms = stream.between(80, 200);
        let range = format!("{}ms", stream.between(interval_ms, 4 * interval_ms));
        let mut rule = |name, expr: &str| AlertRule {
            keep_firing_for_us: stream.between(0, 2) * interval_ms * 1_000,
            ..AlertRule::new(name, expr, stream.between(0, 4 * interval_ms) * 1_000)
        };
        let alerts = vec![
            rule("TargetDown", "up == 0"),
            rule("HighLatency", &format!("{} > 0.05", mean_latency(&range))),
            rule("Busy", &format!("increase(http_requests_total[{range}]) > 2")),
        ];
        let options = Options {
            rate: stream.between(10, 40) as u32,
            service_us: stream.between(10_000, 120_000),
            tail_percent: stream.between(0, 5) as u32,
            slots: stream.between(1, 3) as u16,
            queue: stream.between(0, 4) as u32,
            scrape_interval_us: interval_ms * 1_000,
            alerts,
            watchdog: stream.chance(500_000),
            log_buffer: stream.between(2, 80) as u32,
            log_spool: stream.chance(700_000),
            log_ids: stream.chance(700_000),
            log_flush_us: stream.between(80_000, 250_000),
            prometheus_3: stream.chance(500_000),
            ..Options::default()
        };
        let workload = Workload { think_us_mean: stream.between(60_000, 300_000), ..Workload::default() };
        let nodes = servers.saturating_add(FIRST_SERVER);
        ClusterSetup { nodes, clients: 2, options, workload: Some(workload), ..ClusterSetup::default() }
    }

    fn fault_model(setup: &ClusterSetup<Self>) -> FaultModel {
        FaultModel::asynchronous(setup.nodes)
    }

    fn draw_operation(&self, _: &ClusterSetup<Self>, stream: &mut Stream) -> Option<Operation> {
        match self.role {
            Role::Source(_) => Some(Operation::Rate(stream.between(0, 60) as u32)),
            Role::Server(_) => Some(Operation::Slow(stream.between(50, 800) as u32)),
            _ => None,
        }
    }

    fn operation_kind(operation: &Operation) -> &'static str {
        match operation {
            Operation::Rate(_) => "load change",
            Operation::Slow(_) => "slow server",
        }
    }

    /// Queries and searches need only Prometheus and the index.
    fn tolerance(setup: &ClusterSetup<Self>) -> Tolerance {
        Tolerance::of_any(setup.nodes.saturating_sub(2))
    }

    fn may_impair(node: NodeId, _: &ClusterSetup<Self>) -> bool {
        ![PROMETHEUS, INDEX].contains(&node)
    }

    fn judge(setup: &ClusterSetup<Self>, history: &[OperationOf<Self>]) -> Judgement {
        let wrong = history.iter().find_map(|operation| {
            let (_, answer) = operation.answered.as_ref()?;
            let fault = wrong_answer(&operation.command, answer, &setup.options)?;
            Some(format!(
                "the response to {}'s {:?} {fault}: {answer:?}",
                operation.client, operation.command
            ))
        });
        wrong.map_or(Judgement::Kept, Judgement::Broken)
    }

    /// Requests never stop. Monitoring has caught up when its samples are recent, the pager has its alerts, and no line
    /// has waited long.
    fn unsettled(cluster: &Cluster<Self>) -> Option<String> {
        let (options, now_us) = (&cluster.setup().options, cluster.now_us());
        let round_trip_us = lamplight_check::expectations::round_trip_us(cluster.setup());
        if let Some((server, ..)) = cluster
            .monitor()
            .ledger
            .in_transit
            .first()
            .filter(|(.., written_us)| written_us + 2 * (options.log_flush_us + round_trip_us) < now_us)
        {
            return Some(format!("a log line of {server} has not reached the index"));
        }
        let node = cluster.node(PROMETHEUS)?;
        let can_scrape = round_trip_us < options.scrape_interval_us / 2;
        let is_current = node.prometheus()?.tsdb.last().is_some_and(|round| {
            now_us.abs_diff(round.at_ms * 1_000) < 2 * options.scrape_interval_us && round.down().is_empty()
        });
        if can_scrape && !is_current {
            return Some("Prometheus has no recent samples of every server".to_owned());
        }
        (cluster.node(PAGER)?.firing() != node.firing())
            .then(|| "the pager has other alerts than Prometheus".to_owned())
    }

    fn audit(cluster: &Cluster<Self>, _: &(), _: &[OperationOf<Self>], audit: &mut Audit) {
        let (history, ledger) = (&cluster.monitor().history, &cluster.monitor().ledger);
        audit.hazard("log lines lost to a full buffer, a crash or a lost disk", ledger.lost);
        audit.hazard("log lines indexed twice, without document IDs or past retention", ledger.duplicates);
        audit.count("log lines written", ledger.written);
        audit.count("counter resets scraped", history.counter_resets);
        audit.count("pages", history.pages);
    }
}
