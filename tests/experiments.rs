//! Chaos experiments: verdicts, the effect of each fault, replays, and the page's form.

use std::cell::RefCell;
use std::future::ready;

use lamplight::scene::registry::PROTOCOLS;
use lamplight::scene::{catalogue, open};
use lamplight_scene::Workbench;
use lamplight_scene::lang::Lang;
use lamplight_wire::experiment::{
    Experiment, ExperimentError, Form, Outcome, Report, Run, SUGGESTED_CONDITIONS, Verdict,
};
use lamplight_wire::{Host, Remote, at_once};
use serde_json::{Value, json};

/// Runs an experiment, and cancels it after this many runs.
fn execute(experiment: &Experiment, runs_max: u32) -> Result<Report, ExperimentError> {
    let engine = Remote::new(Box::new(RefCell::new(Host::new(PROTOCOLS, || 0.0))));
    at_once(experiment.run(&engine, Lang::En, &|finished| Box::pin(ready(finished < runs_max)))).unwrap()
}

/// Three Raft nodes, one of which crashes from 1 s to 2 s, with these top-level fields replaced.
fn experiment(changes: Value) -> Result<Experiment, ExperimentError> {
    let mut file = json!({
        "format": 1, "scenario": "raft/first-election", "seeds": 3,
        "steady_state": {"condition": "every node is up"},
        "faults": [{"kind": "crash", "duration": "1s"}],
    });
    file.as_object_mut().unwrap().extend(changes.as_object().unwrap().clone());
    Experiment::read(file.to_string().as_bytes())
}

fn report(changes: Value) -> Report {
    execute(&experiment(changes).unwrap(), u32::MAX).unwrap()
}

/// The first run of an experiment in which all runs have this outcome.
#[track_caller]
fn all_end(outcome: Outcome, changes: Value) -> Run {
    let report = report(changes);
    assert!(report.runs.iter().all(|run| run.outcome == outcome), "{report:#?}");
    assert_eq!(report.verdict(), outcome.verdict());
    report.runs[0].clone()
}

#[track_caller]
fn replay(run: &Run) -> Box<dyn Workbench> {
    let bench = open(run.link.as_ref().unwrap()).ok().unwrap();
    assert_eq!((bench.seed(), bench.cursor(), bench.now_us()), (run.seed, run.step, run.time_us));
    assert_eq!(bench.notices(Lang::En), [""; 0], "the fingerprint matches");
    bench
}

fn holds(bench: &mut dyn Workbench, condition: &str) -> bool {
    bench.holds_at(&bench.condition(condition).unwrap(), bench.cursor())
}

/// The time of the next step at which a condition holds.
fn next_us(bench: &mut dyn Workbench, condition: &str) -> Option<u64> {
    let step = bench.until(&bench.condition(condition).unwrap(), bench.cursor(), 2_000)?;
    Some(bench.time_at(step))
}

/// The script of a run with these faults, which is made to fail at its end to get a link.
fn script(faults: Value, radius: Value) -> Vec<Value> {
    let steady = json!({"condition": "any node is up"});
    let faults =
        [faults.as_array().unwrap().clone(), vec![json!({"kind": "pause", "at": "2s", "duration": "1ms"})]]
            .concat();
    let changes = json!({"steady_state": steady, "faults": faults, "blast_radius": radius, "abort": "any node is paused"});
    let file: Value = serde_json::from_str(&replay(&all_end(Outcome::Aborted, changes)).json()).unwrap();
    let entries = file["setup"]["script"].as_array().unwrap().iter();
    entries.filter(|entry| entry["at_us"].as_u64().unwrap() < 3_000_000).cloned().collect()
}

#[test]
fn the_tolerance_is_exact_to_the_microsecond() {
    let tolerating =
        |tolerance| json!({"steady_state": {"condition": "every node is up", "tolerance": tolerance}});
    let run = all_end(Outcome::Passed, tolerating("1s"));
    assert_eq!((run.longest_outage_us, run.faults, run.link), (1_000_000, 1, None));
    let mut bench = replay(&all_end(Outcome::Outage, tolerating("999999us")));
    assert!(holds(bench.as_mut(), "exactly 1 node is down"));
    assert_eq!(next_us(bench.as_mut(), "every node is up"), Some(2_000_000));
    all_end(Outcome::Passed, tolerating(""));
}

#[test]
fn outages_are_measured_one_by_one() {
    let faults = json!([{"kind": "crash", "duration": "300ms"}, {"kind": "crash", "at": "400ms", "duration": "350ms"}]);
    let steady = json!({"condition": "every node is up", "tolerance": "400ms"});
    let run = all_end(Outcome::Passed, json!({"faults": faults, "steady_state": steady}));
    assert_eq!((run.longest_outage_us, run.faults), (350_000, 2));
}

#[test]
fn an_outage_counts_while_the_cluster_is_idle() {
    let changes = |tolerance| json!({"steady_state": {"condition": "any node is up", "tolerance": tolerance}, "blast_radius": {"max_at_once": 3}});
    assert_eq!(all_end(Outcome::Passed, changes("1s")).longest_outage_us, 1_000_000);
    assert_eq!(all_end(Outcome::Outage, changes("900ms")).time_us, 1_000_000);
}

#[test]
fn a_fault_is_not_blamed_if_the_control_run_fails_too() {
    let run = all_end(Outcome::ControlFailed, json!({"steady_state": {"condition": "time < 1500ms"}}));
    let mut control = replay(&run);
    control.seek(50);
    assert_eq!((run.faults, next_us(control.as_mut(), "any node is down")), (0, None));
}

#[test]
fn raft_fails_a_recovery_period_that_is_shorter_than_an_election() {
    let hasty = json!({"condition": "every node is up and any node leads", "recovery": "1ms"});
    let run =
        all_end(Outcome::NoRecovery, json!({"steady_state": hasty, "blast_radius": {"max_at_once": 3}}));
    assert!(holds(replay(&run).as_mut(), "every node is up and no node leads"));
}

#[test]
fn an_untested_hypothesis_is_inconclusive() {
    let run = all_end(Outcome::NoSteadyState, json!({"steady_state": {"condition": "any node is down"}}));
    assert!(run.faults == 0 && replay(&run).now_us() < 1_000_000);
    let run = all_end(Outcome::NoFault, json!({"blast_radius": {"where": "this node is paused"}}));
    assert_eq!((run.faults, run.faults_skipped), (0, 1));
}

#[test]
fn a_canceled_experiment_does_not_pass() {
    let report = execute(&experiment(json!({})).unwrap(), 2).unwrap();
    assert_eq!((report.count(Verdict::Passed), report.verdict()), (2, Verdict::Inconclusive));
    assert!(report.summary(Lang::En)[1].starts_with("Runs: 2 of 3 "));
}

#[test]
fn an_abort_rolls_back_at_once_and_drops_later_faults() {
    let faults = json!([
        {"kind": "crash", "duration": "1s", "count": 1},
        {"kind": "crash", "at": "100ms", "duration": "1s", "count": 1},
        {"kind": "pause", "at": "200ms", "duration": "1s"},
    ]);
    let changes = json!({"faults": faults, "blast_radius": {"max_at_once": 3}, "abort": "2 nodes are down"});
    let run = all_end(Outcome::Aborted, changes);
    assert_eq!((run.time_us, run.faults), (1_100_000, 2));
    let mut bench = replay(&run);
    assert!(holds(bench.as_mut(), "2 nodes are down"));
    assert_eq!(next_us(bench.as_mut(), "every node is up"), Some(1_100_001));
    assert_eq!(next_us(bench.as_mut(), "any node is paused"), None);
}

#[test]
fn only_listed_nodes_are_hit_and_the_seed_chooses_among_them() {
    let steady = json!({"condition": "n1 is up and n2 is up", "tolerance": "0"});
    let report =
        report(json!({"seeds": 12, "steady_state": steady, "blast_radius": {"nodes": ["n2", "n3"]}}));
    assert!(report.count(Verdict::Passed) > 0 && report.verdict() == Verdict::Failed);
    for run in report.runs.iter().filter(|run| run.outcome != Outcome::Passed) {
        assert!(holds(replay(run).as_mut(), "n2 is down and n1 is up and n3 is up"));
    }
}

#[test]
fn overlapping_partitions_heal_separately() {
    let partition = |at| json!({"kind": "partition", "at": at, "duration": "500ms", "count": 1});
    let script = script(json!([partition("0"), partition("200ms")]), json!({"max_at_once": 2}));
    let groups = |index: usize| script[index]["act"]["partition"]["groups"].as_array().unwrap().clone();
    assert_eq!([groups(0), groups(2)].concat(), groups(1));
    assert_eq!(
        (script.len(), &script[3]["act"], &script[3]["at_us"]),
        (4, &json!("heal"), &json!(1_700_000))
    );
}

#[test]
fn loss_and_latency_add_up_on_the_links_of_their_nodes() {
    let faults = json!([
        {"kind": "loss", "loss": "12.5%", "duration": "500ms", "count": 1},
        {"kind": "latency", "latency": "40ms", "at": "100ms", "duration": "500ms", "count": 1},
    ]);
    let script = script(faults, json!({"nodes": "n1 n2", "max_at_once": 2}));
    let options_at = |at_us: u64| {
        let links = script.iter().filter(|entry| entry["at_us"] == at_us);
        let options = links.map(|entry| &entry["act"]["link"]["options"]);
        let mut pairs: Vec<_> =
            options.map(|link| link["loss_ppm"].as_u64().zip(link["latency_us_min"].as_u64())).collect();
        pairs.sort();
        pairs
    };
    let (lossy, slow, both) = (Some((125_000, 3_000)), Some((0, 43_000)), Some((125_000, 43_000)));
    // Each node has links in both directions to two nodes and one client.
    assert_eq!(options_at(1_000_000), [lossy; 6]);
    assert_eq!(options_at(1_100_000), [slow, slow, slow, slow, both, both]);
    assert_eq!(options_at(1_500_000), [None, None, None, None, slow, slow]);
    assert_eq!(options_at(1_600_000), [None; 6]);
}

#[test]
fn raft_survives_a_follower_crash_but_not_a_leader_crash_without_an_outage() {
    let crash = |filter| json!({"steady_state": {"condition": "any node leads", "tolerance": "0"}, "blast_radius": {"where": filter}});
    all_end(Outcome::Passed, crash("this node follows"));
    let run = all_end(Outcome::Outage, crash("cluster.leader = this node"));
    assert!(holds(replay(&run).as_mut(), "no node leads and time = 1s"));
}

#[test]
fn raft_takes_an_operator_command_and_its_undo() {
    // With this seed, n1 leads throughout.
    let faults = json!([{"kind": "command", "do": "remove n3", "undo": "add n3", "duration": "500ms"}]);
    let changes = |tolerance| {
        json!({
            "scenario": "raft/first-election", "seeds": "6..7", "faults": faults, "blast_radius": {"where": "this node leads"},
            "steady_state": {"condition": "no node.voters < 3", "tolerance": tolerance},
        })
    };
    let run = all_end(Outcome::Passed, changes("1s"));
    assert!((400_000..700_000).contains(&run.longest_outage_us), "{run:?}");
    assert!(holds(replay(&all_end(Outcome::Outage, changes("100ms"))).as_mut(), "any node.voters = 2"));
}

#[test]
fn raft_with_a_broken_rule_fails_although_the_steady_state_holds() {
    let seed = open("raft/figure-8-broken").ok().unwrap().seed();
    let changes = json!({
        "scenario": "raft/figure-8-broken", "seeds": format!("{seed}..{}", seed + 1),
        "steady_state": {"condition": "time >= 0s", "warmup": "1ms", "recovery": "10s"},
        "faults": [{"kind": "pause", "at": "9s", "duration": "1ms"}],
    });
    let run = all_end(Outcome::Violation, changes);
    let mut bench = replay(&run);
    assert!(holds(bench.as_mut(), "violated"));
    assert_eq!(run.violation, Some(bench.stage(Lang::En).headline));
    bench.seek(run.step - 1);
    assert!(!holds(bench.as_mut(), "violated"));
}

#[test]
fn every_protocol_runs_the_presets_of_the_form() {
    let mut cards = catalogue(Lang::En);
    cards.dedup_by_key(|card| card.protocol);
    for card in cards {
        let bench = open(&card.id).ok().unwrap();
        assert!(SUGGESTED_CONDITIONS.iter().any(|condition| bench.condition(condition).is_ok()));
        for (preset, name) in Form::presets(Lang::En).enumerate() {
            let mut form = Form::new("any node is up");
            form.choose(preset);
            for (path, text) in [
                ("seeds", "1"),
                ("steady_state.recovery", "100ms"),
                ("steady_state.warmup", "500ms"),
                ("faults[0].duration", "100ms"),
                ("faults[0].day", "50ms"),
            ] {
                form.set(path, text);
            }
            // The page runs the form; the command line runs its file.
            let experiment = form.experiment(&bench.json(), Lang::En).unwrap();
            assert_eq!(Experiment::read(form.file(&bench.json()).as_bytes()).as_ref(), Ok(&experiment));
            match (name, execute(&experiment, u32::MAX)) {
                ("Operator command", Err(error)) => assert_eq!(error.field, "faults[0].do"),
                ("Operator command", Ok(report)) if report.runs[0].faults == 0 => {
                    assert!(report.runs[0].reason.as_ref().unwrap().contains("had no effect"), "{}", card.id);
                }
                ("Crash the leader", Ok(report)) if report.runs[0].outcome == Outcome::NoFault => {}
                (_, report) => assert!(report.unwrap().runs[0].faults > 0, "{}: {name}", card.id),
            }
        }
    }
}

#[test]
fn errors_name_the_field_and_the_cause() {
    let fault = |fault: Value| json!({"faults": [fault]});
    for (changes, expected) in [
        (json!({"format": 2}), "format: this version reads only"),
        (json!({"abbort": "x"}), "unknown field `abbort`: did you mean `abort`?"),
        (json!({"seeds": 10_001}), "seeds: Enter 1 to 10000 seeds"),
        (json!({"seeds": "5..5"}), "seeds: Enter 1 to 10000 seeds"),
        (json!({"scenario": null}), "scenario: This field is required."),
        (json!({"scenario": "raft/nothing"}), "scenario: Unknown scenario"),
        (json!({"steady_state": "n1 leads"}), "steady_state: expected an object"),
        (json!({"steady_state": {"condition": "n1.trem = 1"}}), "unknown fact `trem`"),
        (json!({"steady_state": {"condition": "n1 is up) or (n2 is up"}}), "steady_state.condition: "),
        (json!({"abort": "n1 is up or ".repeat(50)}), "abort: Enter at most 500 bytes."),
        (json!({"blast_radius": {"nodes": [1]}}), "blast_radius.nodes: List nodes by name"),
        (json!({"blast_radius": {"nodes": []}}), "blast_radius.nodes: List nodes by name"),
        (
            json!({"blast_radius": {"nodes": ["n4"]}}),
            "blast_radius.nodes: The scenario's nodes are n1 to n3.",
        ),
        (json!({"blast_radius": {"where": "n1 leads"}}), "blast_radius.where: Write a condition about"),
        (
            json!({"blast_radius": {"max_at_once": 3}, "faults": [{"kind": "partition", "duration": "1s"}]}),
            "other side",
        ),
        (json!({"faults": []}), "faults: List 1 to 32 faults."),
        (
            fault(json!({"kind": "crsh"})),
            "faults[0].kind: unknown kind of fault `crsh`: did you mean `crash`?",
        ),
        (
            fault(json!({"kind": "crash", "duration": 500})),
            "faults[0].duration: Enter a duration with a unit",
        ),
        (
            fault(json!({"kind": "crash", "duration": "1s", "count": 2})),
            "faults[0].count: Enter a whole number from 1 to 1.",
        ),
        (
            fault(json!({"kind": "crash", "duration": "1s", "loss": "1%"})),
            "a `crash` fault has no field `loss`",
        ),
        (fault(json!({"kind": "loss", "duration": "1s", "loss": 0.3})), "faults[0].loss: Enter a percentage"),
        (fault(json!({"kind": "command", "duration": "1s", "do": "dance"})), "faults[0].do: "),
    ] {
        let error =
            experiment(changes).and_then(|experiment| execute(&experiment, 1)).unwrap_err().to_string();
        assert!(error.contains(expected), "{error}");
    }
    let error = Experiment::read(br#"{"seeds": 1, "seeds": 2}"#).unwrap_err().to_string();
    assert!(error.contains("duplicate field `seeds` at line 1"), "{error}");
}

#[test]
fn a_file_as_people_type_it_is_the_same_experiment() {
    let typed = "\u{feff}{ // Crash one node.\r\n Format: '1', scenario: 'raft/first-election', seeds: 3.0,
        steadyState: {condition: \"'every node is up'\", warmUp: '1000 ms'}, faults: [{kind: 'Crash', duration: '1 s'},], }";
    assert_eq!(Experiment::read(typed.as_bytes()), experiment(json!({})));
}
