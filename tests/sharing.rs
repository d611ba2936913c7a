//! A run that was shared is the same run: whatever was done to it survives the link, the scenario file and being
//! opened again.

use std::collections::BTreeSet;

use lamplight::scene::{catalogue, open};
use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::Workbench;
use lamplight_scene::lang::Lang;
use lamplight_sim::{Address, Intervention};
use lamplight_testkit::sharing::{KINDS, acts, disturb, round_trips};
use proptest::prelude::*;
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};

fn opened(source: &str) -> Box<dyn Workbench> {
    open(source).map_err(|error| error.cause).unwrap()
}

#[test]
fn any_interventions_survive_link_file_and_being_opened_again() {
    let names: Vec<String> = catalogue(Lang::En).into_iter().map(|card| card.id).collect();
    let kinds = round_trips(&names, opened, 32);
    let missing: Vec<&str> =
        (0..KINDS.len()).filter(|kind| !kinds.contains(kind)).map(|kind| KINDS[kind]).collect();
    assert!(missing.is_empty(), "never possible, so never tested: {missing:?}");
}

/// A run comes to rest when the last message was lost. Time passed for it, but no step happened, so whoever opens the
/// run again does not know of that: what is done next has to be done before it.
#[test]
fn what_is_done_at_rest_is_the_same_for_who_opens_the_run_again() {
    const FAR: u32 = 6_000;
    let mut rested = 0;
    for card in catalogue(Lang::En) {
        let mut run = opened(&card.id);
        if run.seek(FAR) == FAR {
            continue;
        }
        let command = run.commands(Lang::En).into_iter().next().map(|prompt| prompt.example);
        for node in (0..run.nodes()).map(NodeId) {
            // What the client sends from here on is lost, and it asks nobody else while it waits.
            let (from, to) = (Address::Client(ClientId(0)), Address::Node(node));
            let _ = run.act(Intervention::Cut { from, to, both_ways: true }, Lang::En);
            let other = Address::Node(NodeId(0));
            let _ = run.act(Intervention::Cut { from: to, to: other, both_ways: true }, Lang::En);
        }
        let client = ClientId(0);
        if let Some(command) = command {
            let _ = run.act(Intervention::Command { client, command }, Lang::En);
        }
        let end = run.recorded();
        run.seek(end + FAR);
        let _ = run.act(Intervention::Heal, Lang::En);
        let _ = run.act(Intervention::Pause { node: NodeId(0) }, Lang::En);
        let end = run.recorded();
        run.seek(end + 200);
        rested += 1;
        for shared in [run.json(), run.link()] {
            assert_eq!(opened(&shared).digest(), run.digest(), "{}", card.id);
        }
    }
    assert!(rested > 2, "only {rested} runs come to rest");
}

/// What stands before the fragment, with room for a longer host and folder than those of most project pages.
const ADDRESS_CHARS: usize = 60;

#[test]
fn fifty_interventions_of_any_kind_fit_into_a_link_of_two_thousand_characters() {
    let names: Vec<String> = catalogue(Lang::En).into_iter().map(|card| card.id).collect();
    let longest = std::cell::Cell::new(0);
    // A length is a figure to watch, not a thing to find by luck: the same cases each time.
    let config = Config {
        cases: lamplight_testkit::soak::count(128, 512),
        failure_persistence: None,
        ..Config::default()
    };
    let mut runner = TestRunner::new_with_rng(config, TestRng::deterministic_rng(RngAlgorithm::ChaCha));
    runner
        .run(&(0..names.len(), acts(90)), |(scenario, acts)| {
            let mut run = opened(&names[scenario]);
            let mut done = 0;
            for act in acts {
                done += disturb(run.as_mut(), &[act]).len();
                if done == 50 {
                    break;
                }
            }
            prop_assume!(done == 50);
            let length = run.link().chars().count() + ADDRESS_CHARS;
            longest.set(longest.get().max(length));
            prop_assert!(length <= 2_000, "{length} characters");
            // A run of its own, which has to say what it started from, is no longer than that either.
            let own = opened(&run.json()).link().chars().count() + ADDRESS_CHARS;
            longest.set(longest.get().max(own));
            prop_assert!(own <= 2_000, "{own} characters with the setup");
            Ok(())
        })
        .unwrap();
    println!("the longest has {} characters", longest.get());
    assert!(longest.get() > 400, "the links hold what was done");
}

#[test]
fn every_intervention_that_a_file_knows_is_tried_here() {
    let schema: serde_json::Value =
        serde_json::from_str(include_str!("../docs/scenario.schema.json")).unwrap();
    let mut known = BTreeSet::new();
    for form in schema["$defs"]["InterventionWithRaftOperation"]["oneOf"].as_array().unwrap() {
        // One without fields is a bare name, or one of several.
        let names = form["required"].as_array().or(form["enum"].as_array()).cloned().unwrap_or_default();
        known.extend(
            names
                .into_iter()
                .chain([form["const"].clone()])
                .filter_map(|name| Some(name.as_str()?.to_owned())),
        );
    }
    assert_eq!(known, KINDS.iter().map(|kind| (*kind).to_owned()).collect());
}

#[test]
fn a_scenario_that_nobody_touched_is_named_with_its_seed_and_its_step() {
    let bench = opened("raft/leader-crash?seed=7&step=420");
    assert_eq!((bench.scenario(), bench.seed(), bench.cursor()), ("raft/leader-crash", 7, 420));
    assert_eq!(opened(&bench.link()).cursor(), 420);
    // What else stands there is of no concern to the run; a step beyond all runs is the last one that there can be.
    let bench = opened("raft/leader-crash?utm_source=chat&seed=x");
    assert_eq!((bench.seed(), bench.cursor()), (opened("raft/leader-crash").seed(), 0));
}
