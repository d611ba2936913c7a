//! Work whose size can be multiplied, for `tests/scaling.rs` and `benches/scaling.rs`.

use lamplight_hashing::protocol::{Algorithm, Node, Settings};
use lamplight_scene::Workbench;
use serde_json::{Value, json};

/// Opens a scenario file and records `steps` steps, as the page does.
pub(crate) fn record(protocol: &str, setup: &Value, steps: u32) -> Box<dyn Workbench> {
    let file = json!({ "format": 1, "protocol": protocol, "setup": setup });
    let mut run = lamplight::scene::open(&file.to_string()).map_err(|error| error.cause).unwrap();
    assert_eq!(run.seek(steps), steps, "the run ended early");
    run
}

/// Records a run and replays it for its digest, as `lamplight run` does.
pub(crate) fn run(protocol: &str, setup: &Value, steps: u32) -> u64 {
    record(protocol, setup, steps).digest()
}

/// Scenario files whose backlog of requests or versions, or whose range of samples, keeps growing.
pub(crate) const BACKLOGS: [(&str, &str); 6] = [
    ("long queues", include_str!("../field/backlog/slow-balancing-a.json")),
    ("long timeouts", include_str!("../field/backlog/slow-balancing-b.json")),
    ("retry storm", include_str!("../field/backlog/slow-balancing-c.json")),
    ("quantile rules", include_str!("../field/backlog/slow-monitoring.json")),
    ("shard down", include_str!("../field/backlog/transactions-shard-down.json")),
    ("uncollected versions", include_str!("../field/backlog/transactions-versions.json")),
];

/// Like [`run`], for a scenario file.
pub(crate) fn run_file(file: &str, steps: u32) -> u64 {
    let file: Value = serde_json::from_str(file).unwrap();
    run(file["protocol"].as_str().unwrap(), &file["setup"], steps)
}

/// Eight clients that send commands for `keys` keys almost without a pause.
pub(crate) fn busy(keys: u32) -> Value {
    json!({ "clients": 8, "workload": { "keys": keys, "think_us_mean": 1_000 } })
}

/// Raft with a script of `actions` writes, run until all of them are done.
pub(crate) fn script(actions: u32) -> u64 {
    const STEPS_PER_ACTION: u32 = 23;
    let action = |number: u32| {
        let command = json!({ "put": { "key": format!("k{number}"), "value": "v" } });
        json!({ "at_us": 500_000 + 30_000 * number, "act": { "command": { "client": 0, "command": command } } })
    };
    let script: Vec<Value> = (0..actions).map(action).collect();
    run("raft", &json!({ "script": script }), actions * STEPS_PER_ACTION)
}

/// A store of `nodes` nodes with 1,000 virtual nodes each.
pub(crate) fn dense_ring(nodes: u32) -> Value {
    json!({ "nodes": nodes, "options": { "virtual_nodes": 1_000 } })
}

/// Places `keys` keys on `nodes` nodes, as `lamplight hash` does. The weights cycle through `1..=weights`.
pub(crate) fn hash(algorithm: Algorithm, nodes: u32, weights: u32, keys: u32) {
    let mut placement = algorithm.build(&Settings { anchor_capacity: 4_096, ..Settings::default() }).unwrap();
    let node = |id: u32| Node::new(id as u16, format!("node-{id}")).with_weight(1 + id % weights);
    placement.add_nodes(&(0..nodes).map(node).collect::<Vec<Node>>()).unwrap();
    for key in 0..keys {
        assert!(placement.place_key(format!("key-{key}").as_bytes()).unwrap().is_some());
    }
}
