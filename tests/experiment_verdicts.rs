//! An experiment passes only if it tested its hypothesis. The files in `field/verdicts/` once passed without doing so.

use std::cell::RefCell;
use std::fs;
use std::future::ready;

use lamplight::scene::open;
use lamplight::scene::registry::PROTOCOLS;
use lamplight_scene::lang::Lang;
use lamplight_wire::experiment::{Experiment, Form, Outcome, Report, Run};
use lamplight_wire::{Host, Remote, Source, at_once};
use serde_json::{Value, json};

fn engine() -> Remote {
    Remote::new(Box::new(RefCell::new(Host::new(PROTOCOLS, || 0.0))))
}

fn execute(mut experiment: Experiment, lang: Lang) -> Report {
    experiment.seeds = 0..1;
    at_once(experiment.run(&engine(), lang, &|_| Box::pin(ready(true)))).unwrap().unwrap()
}

fn field(name: &str, lang: Lang) -> Run {
    let read = |name: &str| fs::read_to_string(format!("tests/field/verdicts/{name}")).unwrap();
    let mut experiment = Experiment::read(read(&format!("{name}.json")).as_bytes()).unwrap();
    if experiment.scenario.ends_with(".lamp") {
        experiment.scenario = read(&experiment.scenario);
    }
    execute(experiment, lang).runs.remove(0)
}

fn report(scenario: &str, mut file: Value) -> Report {
    (file["format"], file["scenario"]) = (json!(1), json!(scenario));
    execute(Experiment::read(file.to_string().as_bytes()).unwrap(), Lang::En)
}

#[test]
fn no_field_input_passes_and_each_link_replays() {
    for (name, outcome) in [
        ("experiment-abort-ignored-in-recovery-a", Outcome::Aborted),
        ("experiment-latency-fault-speeds-up-a", Outcome::NoRecovery),
        ("experiment-lost-requests-pass-a", Outcome::Outage),
        ("experiment-no-traffic-a", Outcome::NoTraffic),
        ("experiment-no-traffic-b", Outcome::NoTraffic),
        ("experiment-rejected-command-a", Outcome::NoFault),
        ("experiment-script-half-applied-a", Outcome::NoSteadyState),
        ("experiment-skipped-fault-a", Outcome::NoFault),
        ("experiment-dead-app-a", Outcome::Outage),
        ("experiment-no-transactions-a", Outcome::NoTraffic),
        ("half-script-experiment", Outcome::NoSteadyState),
    ] {
        let run = field(name, Lang::En);
        assert_eq!(run.outcome, outcome, "{name}: {}", run.text(Lang::En));
        let bench = open(run.link.as_ref().unwrap()).ok().unwrap();
        assert_eq!((bench.cursor(), bench.now_us()), (run.step, run.time_us), "{name}");
        assert_eq!(bench.notices(Lang::En), [""; 0], "{name}");
    }
}

#[test]
fn a_refused_command_is_not_counted_and_is_explained_in_both_languages() {
    for (lang, expected) in [(Lang::En, "had no effect. "), (Lang::Zh, "的故障没有生效。")] {
        let run = field("experiment-rejected-command-a", lang);
        let text = run.text(lang);
        assert!(run.faults == 0 && !text.split_once(expected).unwrap().1.is_empty(), "{text}");
    }
}

#[test]
fn a_hypothesis_about_requests_passes_when_they_ran_and_ended() {
    let file = json!({
        "steady_state": {"condition": "cluster.success_percent >= 90", "tolerance": "0s"},
        "blast_radius": {"nodes": ["n3"]}, "faults": [{"kind": "latency", "latency": "5ms", "duration": "1s"}],
    });
    assert_eq!(report("balancing/round-robin", file).runs[0].outcome, Outcome::Passed);
}

#[test]
fn a_network_fault_that_meets_no_message_tests_nothing() {
    let file = json!({"steady_state": {"condition": "every node is up"}, "faults": [{"kind": "partition", "duration": "1s"}]});
    let run = report("protocol two-phase-commit\nnodes 3", file).runs.remove(0);
    assert!(run.outcome == Outcome::NoFault && run.text(Lang::En).contains("No message"), "{run:?}");
}

#[test]
fn a_request_that_never_ends_is_inconclusive() {
    let script = "protocol raft\nnodes 1\ncut c1 and n1\nc1 put a 1";
    let file =
        json!({"steady_state": {"condition": "n1 is up"}, "faults": [{"kind": "pause", "duration": "1s"}]});
    assert_eq!(report(script, file).runs[0].outcome, Outcome::Unfinished);
}

#[test]
fn latency_adds_to_the_settings_that_a_link_has_at_each_moment() {
    let script = "protocol raft\nnodes 3\nlink n1 to n2 latency_us_min=20ms\nat 1200ms: link n1 to n2 latency_us_min=30ms";
    let file = json!({
        "steady_state": {"condition": "any node is up"}, "abort": "any node is paused", "blast_radius": {"nodes": ["n1"]},
        "faults": [{"kind": "latency", "latency": "5ms", "duration": "500ms"}, {"kind": "pause", "at": "1s", "duration": "1ms"}],
    });
    let run = report(script, file).runs.remove(0);
    let saved: Value = serde_json::from_str(&open(run.link.as_ref().unwrap()).ok().unwrap().json()).unwrap();
    let entries = saved["setup"]["script"].as_array().unwrap().iter();
    let mut latencies: Vec<_> = entries
        .filter_map(|entry| {
            entry["at_us"].as_u64().zip(entry["act"]["link"]["options"]["latency_us_min"].as_u64())
        })
        .filter(|(_, latency_us)| *latency_us >= 20_000)
        .collect();
    latencies.sort_unstable();
    assert_eq!(
        latencies,
        [(1_000_000, 25_000), (1_200_000, 30_000), (1_200_001, 35_000), (1_500_000, 30_000)]
    );
}

#[test]
fn a_script_that_a_fault_stops_is_inconclusive() {
    let file = json!({
        "steady_state": {"condition": "any node is up"}, "blast_radius": {"nodes": ["n1"]},
        "faults": [{"kind": "crash", "duration": "1s"}],
    });
    let run = report("protocol raft\nnodes 3\nat 1500ms: pause n1", file).runs.remove(0);
    assert!(run.outcome == Outcome::ScriptStopped && run.text(Lang::En).contains("Line 3"), "{run:?}");
}

#[test]
fn a_script_is_watched_to_its_end() {
    let file = json!({
        "steady_state": {"condition": "every node is up", "recovery": "1ms"},
        "faults": [{"kind": "pause", "duration": "1ms"}],
    });
    assert_eq!(
        report("protocol raft\nnodes 3\nat 3s: crash n1", file).runs[0].outcome,
        Outcome::ControlFailed
    );
}

#[test]
fn refused_operations_and_omitted_interventions_are_warnings() {
    let file = json!({"steady_state": {"condition": "every node is up"}, "faults": [{"kind": "pause", "duration": "1ms"}]});
    let script = "protocol balancing\nn2 fail 100";
    let warnings = report(script, file.clone()).warnings;
    assert!(warnings.len() == 1 && warnings[0].contains("refused an operation"), "{warnings:?}");
    let warnings = report(&open(script).ok().unwrap().link(), file.clone()).warnings;
    assert!(warnings.len() == 1 && warnings[0].contains("refused an operation"), "{warnings:?}");
    let warnings = report(&open("protocol raft\ndrop next any").ok().unwrap().link(), file).warnings;
    assert!(warnings.len() == 1 && warnings[0].contains("belong to one seed"), "{warnings:?}");
}

#[test]
fn the_page_runs_and_downloads_the_script_that_it_opened() {
    let (engine, script) = (engine(), include_str!("field/verdicts/half-script.lamp"));
    let script_of = |source: &str| {
        at_once(engine.open(Source::Text(source.to_owned()), None, None, Lang::En)).unwrap().unwrap();
        at_once(engine.script()).unwrap()
    };
    assert_eq!((script_of(script).as_deref(), script_of("raft/calm")), (Some(script), None));
    let form = Form::new("any node leads");
    assert_eq!(Experiment::read(form.file(script).as_bytes()), form.experiment(script, Lang::En));
}

#[test]
fn a_violation_that_no_invariant_shows_fails_the_run() {
    let file = json!({
        "steady_state": {"condition": "n1 is up"},
        "blast_radius": {"nodes": ["n3"]}, "faults": [{"kind": "latency", "latency": "5ms", "duration": "1s"}],
    });
    let run = |script: &str| report(script, file.clone()).runs.remove(0);
    assert_eq!(run("protocol hdfs\nworkload keys=1\n").outcome, Outcome::Passed);
    let broken = run("protocol hdfs\nbreak hsync_without_fsync\nworkload keys=1\n");
    let bench = open(broken.link.as_ref().unwrap()).ok().unwrap();
    let verdict = bench.review(bench.cursor(), Lang::En).verdicts.remove(0);
    assert_eq!(
        (broken.outcome, broken.step, broken.violation),
        (Outcome::Violation, verdict.step, Some(verdict.explanation))
    );
}

#[test]
fn an_experiment_does_not_pass_by_healing_the_partition_of_its_scenario() {
    let file = json!({"steady_state": {"condition": "every node is up"}, "faults": [{"kind": "partition", "duration": "100ms"}]});
    assert_eq!(report("protocol raft\nc1 put a 1\nwait 1ms", file.clone()).runs[0].outcome, Outcome::Passed);
    let split = "protocol raft\nc1 put a 1\npartition n1";
    for scenario in [split, &open(split).ok().unwrap().link()] {
        let run = &report(scenario, file.clone()).runs[0];
        assert!(
            run.outcome == Outcome::Undecided && run.reason.as_ref().unwrap().contains("cuts links"),
            "{run:?}"
        );
    }
}

#[test]
fn an_experiment_refuses_a_script_with_a_false_claim() {
    let file = json!({
        "format": 1,
        "scenario": include_str!("field/scripts/false-in-every-seed.lamp"),
        "steady_state": {"condition": "every node is up"},
        "faults": [{"kind": "pause", "duration": "1ms"}],
    });
    let experiment = Experiment::read(file.to_string().as_bytes()).unwrap();
    let result = at_once(experiment.run(&engine(), Lang::En, &|_| Box::pin(ready(true)))).unwrap();
    assert!(result.unwrap_err().to_string().contains("`expect 3 nodes lead within 50ms` fails"));
}
