//! What the scenarios promise, and what survives a crash.

use lamplight_monitoring::Monitoring;
use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::workbench::Action;
use lamplight_scene::{Lang, Workbench};
use lamplight_sim::Unsynced;
use lamplight_testkit::open;

const N2: NodeId = NodeId(1);
const N3: NodeId = NodeId(2);
const N5: NodeId = NodeId(4);

struct Run(Box<dyn Workbench>);

impl Run {
    fn of(scenario: &str) -> Run {
        Run(open::<Monitoring>(&format!("monitoring/{scenario}")))
    }

    fn with(options: &str) -> Run {
        Run(open::<Monitoring>(&format!(
            r#"{{"format": 1, "protocol": "monitoring", "setup": {{"options": {{{options}}}}}}}"#
        )))
    }

    fn find(&mut self, condition: &str) -> Option<u32> {
        let parsed = self.0.condition(condition).unwrap();
        let from = self.0.cursor();
        self.0.until(&parsed, from, 2_500)
    }

    #[track_caller]
    fn until(&mut self, condition: &str) -> &mut Run {
        let Some(step) = self.find(condition) else { panic!("never: {condition}") };
        self.0.seek(step);
        self
    }

    #[track_caller]
    fn claim(&mut self, condition: &str) -> &mut Run {
        let (parsed, cursor) = (self.0.condition(condition).unwrap(), self.0.cursor());
        assert!(
            self.0.holds_at(&parsed, cursor),
            "{condition} at {} µs: {:?}",
            self.0.now_us(),
            self.0.cluster_facts()
        );
        self
    }

    fn act(&mut self, action: Action) -> &mut Run {
        self.0.act(action, Lang::En).unwrap();
        self
    }

    fn reboot(&mut self, node: NodeId) -> &mut Run {
        self.act(Action::Crash { node, unsynced: Unsynced::Lost, unsent: 0 }).act(Action::Restart { node })
    }

    fn sentence(&mut self) -> String {
        let cursor = self.0.cursor();
        self.0.sentence(cursor, Lang::En).unwrap().text
    }

    fn ask(&mut self, command: &str) -> String {
        self.act(Action::Command { client: ClientId(0), command: command.to_owned() });
        self.until("c1 waits").until("not c1 waits").sentence()
    }
}

#[test]
fn each_fix_changes_what_its_failure_reports() {
    for (failure, fix, moment, wrong, right) in [
        (
            "negative-rate",
            "counter-reset",
            "time >= 9500ms",
            "violated and cluster.seen_rate < 5",
            "not violated and cluster.seen_rate >= 8",
        ),
        (
            "partition-hole",
            "partition-up",
            "time >= 25s",
            "cluster.pages = 0 and cluster.slow_requests >= 15",
            "cluster.pages = 1",
        ),
        ("late-alert", "prompt-alert", "time >= 20s", "cluster.pages = 0", "cluster.pages = 1"),
        ("flapping", "keep-firing", "time >= 30s", "cluster.pages = 6", "cluster.pages = 1"),
        (
            "average",
            "percentile",
            "time >= 20s",
            "cluster.pages = 0 and cluster.slow_requests >= 10",
            "cluster.pages >= 1",
        ),
        ("dead-scraper", "watchdog", "time >= 20s", "cluster.pages = 0 and cluster.gap", "cluster.pages = 1"),
        ("logs-lost", "logs-spooled", "time >= 12s", "cluster.logs_lost >= 10", "cluster.logs_lost = 0"),
        (
            "logs-duplicated",
            "logs-deduplicated",
            "time >= 12s",
            "cluster.logs_duplicated >= 10",
            "cluster.logs_duplicated = 0",
        ),
    ] {
        Run::of(failure).until(moment).claim(wrong);
        Run::of(fix).until(moment).claim(right);
    }
}

#[test]
fn a_search_finds_a_retried_line_once_only_with_ids() {
    let line = "[host:n5 request:31 status:200 level:info]";
    let found = |scenario| Run::of(scenario).until("c1 was answered").sentence();
    assert_eq!(found("logs-duplicated").matches(line).count(), 3);
    assert!(found("logs-duplicated").contains("6 hits"));
    assert!(found("logs-deduplicated").contains(&format!("1 hit {line}")));
}

#[test]
fn a_failed_scrape_ends_a_series_but_its_range_keeps_the_older_samples() {
    let mut run = Run::of("partition-hole");
    run.until("n2.unreachable = 3").claim("cluster.seen_rate >= 1");
    assert!(run.ask("query http_requests_total").contains("no data"));
    assert!(run.ask("query up{instance=\"n6\"}").contains("instance=\"n6\" 0"));
    run.until("cluster.gap").claim("cluster.goodput >= 5");
}

#[test]
fn a_restart_of_prometheus_keeps_its_samples_and_restarts_for() {
    let mut undisturbed = Run::of("late-alert");
    let fires_us = undisturbed.until("n2.firing has HighLatency").0.now_us();
    let mut run = Run::of("late-alert");
    run.until(&format!("time >= {}us", fires_us - 500_000)).claim("n2.pending has HighLatency");
    run.reboot(N2).claim("n2.pending = none");
    // The range is full at the first evaluation, so the alert is pending again at once.
    run.until("n2.pending has HighLatency").claim(&format!("time < {}us", fires_us + 100_000));
    run.until("n2.firing has HighLatency").claim(&format!("time >= {}us", fires_us + 7_900_000));
}

#[test]
fn settings_and_samples_survive_compaction_and_a_restart() {
    let mut run = Run::with(r#""scrape_interval_us": 50000, "rate": 5, "service_us": 1000"#);
    run.until("time >= 1s").act(Action::Operation { node: N5, operation: "slow 300".to_owned() });
    run.act(Action::Operation { node: NodeId(0), operation: "rate 40".to_owned() });
    run.until("time >= 5s").until("time >= 10s").until("time >= 14s").reboot(N2).reboot(N5).reboot(NodeId(0));
    // A rate of about 40 over ten seconds needs the samples from before the restart.
    assert!(run.ask("query count(sum(rate(http_requests_total[10s])) > 30)").contains(": 1"));
    let lang = Lang::En;
    let settings = [NodeId(0), N5].map(|node| {
        let selection = lamplight_scene::workbench::Selection::Party(lamplight_sim::Address::Node(node));
        format!("{:?}", run.0.inspect(selection, lang).unwrap())
    });
    assert!(settings[0].contains("value: \"40\"") && settings[1].contains("300%"), "{settings:?}");
    run.claim("not violated");
}

#[test]
fn a_full_buffer_drops_lines_and_the_rest_arrive_once() {
    let mut run = Run::with(r#""log_buffer": 40"#);
    run.until("time >= 1s").act(Action::Crash { node: N3, unsynced: Unsynced::Torn, unsent: 0 });
    run.until("cluster.logs_lost = 5").claim("n5.buffered = 40").act(Action::Restart { node: N3 });
    run.act(Action::Operation { node: NodeId(0), operation: "rate 0".to_owned() }).until("time >= 12s");
    let facts = run.0.cluster_facts();
    let fact =
        |key| facts.iter().find(|fact| fact.key == key).unwrap().value.to_string().parse::<u64>().unwrap();
    let kept = fact("logs_written") - fact("logs_lost");
    assert!(run.ask("search *").contains(&format!("{kept} hits")));
}

#[test]
fn an_early_acknowledgment_is_reported_when_the_index_restarts() {
    let mut run = Run::with(r#""break_rules": {"acknowledge_before_sync": true}"#);
    assert!(run.until("sends BulkAck").reboot(N3).sentence().contains("Index Durability"));
}

#[test]
fn the_trace_has_every_round_of_samples() {
    let mut run = Run::of("scrape");
    let mut rounds = 0;
    run.until("time >= 3500ms").0.trace(&mut |line| {
        rounds += line.matches(r#"up{instance=\"n5\"}":"1""#).count() as u64;
        true
    });
    assert_eq!(rounds, (run.0.recorded_us() - 20_000) / 1_000_000 + 1);
}

#[test]
fn success_percent_counts_failed_requests_but_not_those_in_flight() {
    for scenario in ["scrape", "flapping", "average"] {
        assert_eq!(Run::of(scenario).find("cluster.success_percent < 90"), None, "{scenario}");
    }
    let mut run = Run::of("scrape");
    run.until("time >= 2s").act(Action::Crash { node: N5, unsynced: Unsynced::Lost, unsent: 0 });
    run.until("time >= 6s").claim("cluster.success_percent >= 60 and cluster.success_percent <= 72");
    // The source numbers its requests from 1 again.
    run.reboot(NodeId(0)).act(Action::Restart { node: N5 });
    run.until("time >= 11s").claim("cluster.success_percent = 100");
}

#[test]
fn a_fix_sees_the_same_requests_as_its_failure() {
    for pair in [["flapping", "keep-firing"], ["average", "percentile"], ["late-alert", "prompt-alert"]] {
        let [failure, fix] = pair.map(|scenario| {
            let mut facts = Run::of(scenario).until("time >= 20500ms").0.cluster_facts();
            facts.retain(|fact| ["slow_requests", "latency_ms"].contains(&fact.key));
            facts.iter().map(|fact| fact.value.to_string()).collect::<Vec<_>>()
        });
        assert!(failure.len() == 2 && failure == fix, "{pair:?}: {failure:?}, {fix:?}");
    }
}

#[test]
fn a_counter_reset_is_reported_once_while_earlier_rounds_await_fsync() {
    let mut run = Run(open::<Monitoring>(
        r#"{"format": 1, "protocol": "monitoring", "setup": {"options": {"logs": false},
            "disk": {"sync_us_min": 2500000, "sync_us_max": 2500000}}}"#,
    ));
    run.until("time >= 10200ms").reboot(N5).until("time >= 16s").claim("cluster.counter_resets = 1");
}
