//! A line such as `network` or `disk` changes only the fields that it names.

use lamplight_lang::Lang;
use lamplight_raft::Server;
use lamplight_scenario::json::read_saved;
use lamplight_scene::registry::run_script;
use lamplight_scene::script::print;
use serde_json::{Value, json};

use crate::support::PROTOCOLS;

/// The scenario file of a script's run. The script that is printed for it must lead to the same run.
fn file(body: &str) -> Value {
    let file = |script: &str| {
        let report = run_script(PROTOCOLS, script, None, Lang::En);
        assert_eq!(report.error, None, "{script}");
        report.run.unwrap().json()
    };
    let first = file(&format!("protocol raft\nnodes 3\n{body}"));
    assert_eq!(file(&print(&read_saved::<Server>(&first).unwrap().0)), first, "{body}");
    first.parse().unwrap()
}

fn actions(body: &str) -> Vec<Value> {
    file(body)["interventions"].as_array().unwrap().iter().map(|it| it["act"].clone()).collect()
}

#[test]
fn a_field_that_a_line_leaves_out_keeps_its_value() {
    for (body, pointer, kept) in [
        ("set network.latency_us_min = 40ms\nnetwork loss_ppm=1", "/network/options/latency_us_min", 40_000),
        ("network loss_ppm=7\nnetwork latencyUsMin=1ms", "/network/options/loss_ppm", 7),
        ("network loss_ppm=7\nlink n1 to n2 latency_us_min=1ms", "/link/options/loss_ppm", 7),
        ("link n1 to n2 loss_ppm=7\nlink n1 to n2 reordering=off", "/link/options/loss_ppm", 7),
        ("disk all sync_us_max=70ms\ndisk n2 sync_us_min=60ms", "/disk/options/sync_us_max", 70_000),
        ("clock n1 skew_us=-50ms\nclock n1 drift_ppm=2%", "/clock/skew_us", -50_000),
        ("clock all drift_ppm=7\nclock n2 n3 skew_us=1ms", "/clock/drift_ppm", 7),
        ("workload keys=7 begins_at_us=1s\nworkload begins_at_us=0", "/workload/workload/keys", 7),
        ("chaos crash=7 delay_us_max=1s\nchaos delay_us_max=200ms", "/chaos/chaos/crash", 7),
    ] {
        assert_eq!(actions(body).last().unwrap().pointer(pointer), Some(&json!(kept)), "{body}");
    }
}

#[test]
fn each_disk_keeps_its_own_values() {
    let actions = actions("disk n2 sync_us_max=70ms\ndisk all sync_us_min=1us");
    let longest =
        Vec::from_iter(actions[1..].iter().map(|it| it["disk"]["options"]["sync_us_max"] == 70_000));
    assert_eq!(longest, [false, true, false]);
}

#[test]
fn a_line_without_fields_restores_the_defaults() {
    assert_eq!(actions("network loss_ppm=7\nnetwork")[1]["network"]["options"]["loss_ppm"], 0);
}

#[test]
fn loss_also_affects_the_links_between_regions() {
    let actions =
        actions("region \"east\" n1 n2\nregion \"west\" n3\nrtt east west 60ms\nnetwork loss_ppm=100%");
    let links = Vec::from_iter(actions.iter().filter_map(|it| it.get("link")).map(|link| &link["options"]));
    assert!(links.len() == 6 && links.iter().all(|link| link["loss_ppm"] == 1_000_000), "{links:?}");
    assert_eq!(links.iter().filter(|link| link["latency_us_min"].as_u64() > Some(20_000)).count(), 4);
}
