//! Each step checker is shown a correct run with one kind of effect falsified, and must object.

use std::sync::Arc;

use lamplight_check::judge::{DiskReader, Judge};
use lamplight_check::step_checker::Checkers;
use lamplight_monitoring::Monitoring;
use lamplight_monitoring::protocol::{Answer, Message, Metrics, Observer, Reason, Record, Timer, Violation};
use lamplight_protocol::{Effect, EffectBody as Body, Fault, Monitor, Observation};
use lamplight_sim::{Cluster, ClusterSetup, Happening, Intervention, Scratch, Step, Watcher};
use lamplight_testkit::step_checkers::findings;
use serde_json::{Value, json};

/// Changes an effect, or returns `false` to hide it.
type Falsify = fn(&mut Effect<Monitoring>) -> bool;

struct Falsifier {
    checkers: DiskReader<Checkers<Monitoring>, Record>,
    falsify: Falsify,
    finding: Option<String>,
}

impl Watcher<Monitoring> for Falsifier {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, cluster: &Cluster<Monitoring>, step: &Step<'_, Monitoring>) {
        let mut effects = step.effects.to_vec();
        effects.retain_mut(self.falsify);
        self.finding = self.checkers.step(cluster, &Step { effects: &effects, ..*step });
    }
}

fn setup(options: Value) -> ClusterSetup<Monitoring> {
    let query = "sum(rate(http_requests_total[3s])) - 100";
    serde_json::from_value(json!({
        "options": options,
        "script": [
            { "at_us": 1_100_000, "act": { "crash": { "node": 4 } } },
            { "at_us": 4_600_000, "act": { "restart": { "node": 4 } } },
            { "at_us": 5_100_000, "act": { "corrupt_tail": { "node": 2 } } },
            { "at_us": 5_200_000, "act": { "restart": { "node": 2 } } },
            { "at_us": 7_200_000, "act": { "command": { "client": 0, "command": { "query": query } } } },
            { "at_us": 7_700_000, "act": { "command": { "client": 0, "command": { "search": "*" } } } },
        ],
    }))
    .unwrap()
}

fn finding(falsify: Falsify) -> Option<String> {
    let (mut cluster, mut scratch) = (Cluster::new(Arc::new(setup(json!({}))), 1), Scratch::default());
    let mut watcher = Falsifier { checkers: DiskReader::new(&cluster), falsify, finding: None };
    while cluster.now_us() < 20_000_000 && watcher.finding.is_none() {
        cluster.step(&mut scratch, &mut watcher).unwrap();
    }
    watcher.finding
}

/// Changes the effects whose body matches a pattern.
macro_rules! change {
    ($pattern:pat => $change:expr) => {
        |effect| {
            if let $pattern = &mut effect.body {
                $change;
            }
            true
        }
    };
}

#[test]
fn each_checker_objects_to_a_falsified_effect() {
    assert_eq!(finding(|_| true), None);
    let cases: [(Falsify, &str); 16] = [
        (|it| !matches!(it.body, Body::Sync { .. }), "starts without syncing"),
        (
            change!(Body::Rewrite { records } => records.truncate(1)),
            "n3 does not replace its lost or damaged log",
        ),
        (
            change!(Body::SetTimer { timer: Timer::Arrival, after_us } => *after_us *= 3),
            "as long between requests",
        ),
        (
            change!(Body::SetTimer { timer: Timer::Service(_), after_us } => *after_us /= 4),
            "its mean service time",
        ),
        (
            change!(Body::SetTimer { timer: Timer::Service(_), after_us } => *after_us += 2_000_000),
            "is very slow",
        ),
        (
            change!(Body::Send { message: Message::Metrics(_, it), .. } => *it = Metrics::default()),
            "the true value is",
        ),
        (|it| !matches!(it.body, Body::Append { record: Record::Shipped(_) }), "does not append Shipped"),
        (|it| !matches!(it.body, Body::Send { message: Message::BulkAck(_), .. }), "does not send BulkAck"),
        (change!(Body::Reply { answer: Answer::Hits(hits, _), .. } => *hits += 1), "its reply to the search"),
        (
            change!(Body::SetTimer { timer: Timer::ScrapeTimeout, after_us } => *after_us += 1),
            "scrape timeout timer",
        ),
        (
            change!(Body::Reply { answer: Answer::Vector(vector), .. } => vector.clear()),
            "but its samples give",
        ),
        (|it| !matches!(it.why, Reason::Resolves { .. }), "report Resolves (name TargetDown)"),
        (
            change!(Body::Send { message: Message::Alerts(_, names), .. } => names.clear()),
            "misinforms the pager",
        ),
        (|it| !matches!(it.why, Reason::Clears { .. }), "n4 does not report Clears"),
        (|it| !matches!(it.why, Reason::Pages { .. }), "report Pages (name TargetDown)"),
        (|it| !matches!(it.body, Body::Reply { .. }), "the requests that it replies to"),
    ];
    for (falsify, expected) in cases {
        let found = finding(falsify).unwrap_or_default();
        assert!(found.contains(expected), "expected {expected:?}, found {found:?}");
    }
}

/// The monitor takes each rule's result from Prometheus, so only the step checker can see that this one is wrong.
#[test]
fn alerts_are_compared_with_the_samples() {
    let alerts = json!([{ "alert": "Falls", "expr": "increase(http_requests_total[5s]) < 0" }]);
    let options = json!({ "alerts": alerts, "rate": 100, "break_rules": { "ignore_counter_resets": true } });
    let (_, found) = findings(setup(options), 1, 6_000).checkers.unwrap();
    assert!(found.contains("for Falls at 5000 ms, but its samples imply []"), "{found}");
}

#[test]
fn the_checkers_accept_samples_that_leave_retention() {
    let alerts = json!([{ "alert": "Old", "expr": "count_over_time(up[1h]) > 60 and up offset 55m" }]);
    let mut setup =
        setup(json!({ "alerts": alerts, "rate": 0, "logs": false, "scrape_interval_us": 60_000_000 }));
    setup.script = serde_json::from_value(json!([
        { "at_us": 16_000_000_000u64, "act": { "crash": { "node": 1 } } },
        { "at_us": 16_500_000_000u64, "act": { "restart": { "node": 1 } } },
    ]))
    .unwrap();
    let found = findings(setup, 1, 6_000);
    assert!(found.checkers.is_none() && !found.has_violation, "{found:?}");
}

/// A second monitor, which is told that a lost disk was only corrupted.
struct Misinformed {
    monitor: Observer,
    violation: Option<Violation>,
}

impl Watcher<Monitoring> for Misinformed {
    fn step(&mut self, cluster: &Cluster<Monitoring>, step: &Step<'_, Monitoring>) {
        assert_eq!(step.violation, None);
        let Some(node) = step.party.and_then(|party| party.node()) else { return };
        if let Happening::Intervention { act: Intervention::LoseDisk { .. }, .. } = step.happening {
            self.monitor.observe_fault(step.time_us, Fault::DiskCorrupted(node));
        }
        let (nodes, options) = (cluster.nodes(), &cluster.setup().options);
        let found = self.monitor.observe(&Observation { node, nodes, effects: step.effects, options });
        self.violation = self.violation.or(found);
    }
}

#[test]
fn a_corrupted_disk_excuses_only_its_last_record() {
    let [samples, documents] = [1, 2].map(|node| {
        let mut setup = setup(json!({}));
        setup.script = serde_json::from_value(json!([
            { "at_us": 6_100_000, "act": { "lose_disk": { "node": node } } },
            { "at_us": 6_200_000, "act": { "restart": { "node": node } } },
        ]))
        .unwrap();
        let mut watcher =
            Misinformed { monitor: Observer::new(setup.nodes, &setup.options), violation: None };
        let (mut cluster, mut scratch) = (Cluster::new(Arc::new(setup), 1), Scratch::default());
        while cluster.now_us() < 7_000_000 {
            cluster.step(&mut scratch, &mut watcher).unwrap();
        }
        watcher.violation
    });
    assert_eq!(samples, Some(Violation::SampleDurability { at_ms: 5_000 }));
    assert!(matches!(documents, Some(Violation::IndexDurability { recovered: 0, .. })), "{documents:?}");
}

/// Tells the checkers of the shippers' records but not of the index's, so that shipped lines seem lost.
struct SpoolsOnly(Checkers<Monitoring>, Vec<&'static str>);

impl Watcher<Monitoring> for SpoolsOnly {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, cluster: &Cluster<Monitoring>, step: &Step<'_, Monitoring>) {
        self.1.extend(self.0.violation(cluster, step).map(|found| found.rule.name));
        for effect in step.effects {
            if let Body::Append { record: record @ Record::Line(line) } = &effect.body {
                self.0.durable(line.host, record.clone());
            }
        }
    }
}

#[test]
fn the_guarantees_rest_on_the_disks() {
    let (mut cluster, mut scratch) = (Cluster::new(Arc::new(setup(json!({}))), 1), Scratch::default());
    let mut watcher = SpoolsOnly(Checkers::new(cluster.setup()), Vec::new());
    while cluster.now_us() < 5_000_000 {
        cluster.step(&mut scratch, &mut watcher).unwrap();
    }
    assert_eq!(watcher.1, ["monitoring/queries", "monitoring/search", "monitoring/spool"]);
}
