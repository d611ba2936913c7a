//! Ten times the size takes about ten times the memory and work, at most.
//!
//! These tests count the bytes that their own thread allocates, so they do not depend on the machine or its load. They are a
//! program of their own because the counting allocator is global. `benches/scaling.rs` measures time, at larger sizes.

#![cfg(not(target_arch = "wasm32"))]
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test fails by panicking")]

#[path = "scaling/workloads.rs"]
mod workloads;

use allocation_counter::AllocationInfo;
use lamplight_hashing::protocol::Algorithm;
use serde_json::json;
use workloads::{BACKLOGS, busy, dense_ring, hash, run, run_file, script};

fn allocations<T>(work: impl FnOnce() -> T) -> AllocationInfo {
    allocation_counter::measure(|| drop(work()))
}

#[track_caller]
fn assert_ratio(what: &str, [small, large]: [u64; 2], ratio_max: f64) {
    let ratio = large as f64 / small as f64;
    println!("{what}: {small} and {large}, a ratio of {ratio:.1}");
    assert!(ratio <= ratio_max, "{what}: the ratio is {ratio:.1}, and must be at most {ratio_max}");
}

/// The margin above ten is for the depth of the trees, which grows while the workload adds keys.
#[test]
fn memory_grows_in_proportion_to_the_steps_of_a_run_with_many_keys() {
    for protocol in ["raft", "multi-paxos", "two-phase-commit", "consistent-hashing"] {
        let peak = |steps| allocations(|| run(protocol, &busy(10_000), steps)).bytes_max;
        assert_ratio(protocol, [10_000, 100_000].map(peak), 15.0);
    }
}

#[test]
fn the_cost_of_a_step_does_not_grow_with_the_backlog() {
    for (name, file) in BACKLOGS {
        let [short, long] = [10_000, 100_000].map(|steps| allocations(|| run_file(file, steps)));
        assert_ratio(&format!("{name}, peak"), [short.bytes_max, long.bytes_max], 15.0);
        assert_ratio(&format!("{name}, total"), [short.bytes_total, long.bytes_total], 15.0);
    }
}

/// A host finds one of many timers by its hash, which must not change the run. The digests are those of release ebd6c69.
#[test]
fn a_node_with_hundreds_of_timers_takes_the_same_steps() {
    let digests = [0x927f_ea17_7af9_dea7, 0x4a21_9612_c5d6_4fa5, 0xc88f_d6df_9cd8_a361];
    for ((name, file), digest) in BACKLOGS.into_iter().zip(digests) {
        assert_eq!(run_file(file, 10_000), digest, "{name}");
    }
}

#[test]
fn a_keyframe_does_not_copy_the_keys_of_a_store() {
    let further_steps = |initial_keys: u32| {
        let mut setup = busy(100);
        setup["options"] = json!({ "initial_keys": initial_keys });
        let [short, long] = [5_000, 20_000].map(|steps| {
            let mut kept = None;
            let bytes = allocations(|| kept = Some(workloads::record("consistent-hashing", &setup, steps)));
            bytes.bytes_current
        });
        (long - short) as u64
    };
    assert_ratio("memory of 15,000 further steps", [1_000, 10_000].map(further_steps), 2.0);
}

#[test]
fn memory_grows_in_proportion_to_the_length_of_a_script() {
    assert_ratio("script", [300, 3_000].map(|actions| allocations(|| script(actions)).bytes_max), 13.0);
}

/// The total, unlike the peak, also counts rings that a node builds and drops again.
#[test]
fn store_nodes_build_each_ring_once() {
    let [small, large] =
        [10, 100].map(|nodes| allocations(|| run("consistent-hashing", &dense_ring(nodes), 300)));
    assert_ratio("peak", [small.bytes_max, large.bytes_max], 12.0);
    assert_ratio("total", [small.bytes_total, large.bytes_total], 12.0);
}

#[test]
fn store_nodes_share_weighted_rings_through_a_restart_and_a_join() {
    let setup = |nodes: u16| {
        let options = json!({
            "virtual_nodes": 250, "weights": vec![8; nodes.into()], "initial_members": nodes - 1, "initial_keys": 20,
        });
        let script = json!([
            { "at_us": 10_000, "act": { "crash": { "node": 0 } } },
            { "at_us": 20_000, "act": { "restart": { "node": 0 } } },
            { "at_us": 30_000, "act": { "operation": { "node": nodes - 1, "operation": "join" } } },
        ]);
        json!({ "nodes": nodes, "options": options, "script": script })
    };
    let [small, large] = [5, 50].map(|nodes| allocations(|| run("consistent-hashing", &setup(nodes), 2_000)));
    assert_ratio("peak", [small.bytes_max, large.bytes_max], 13.0);
    assert_ratio("total", [small.bytes_total, large.bytes_total], 13.0);
}

/// Rebuilding a Merkle tree allocates for every key, so the count of allocations shows it.
#[test]
fn ageing_tombstones_do_not_make_the_store_rebuild_its_merkle_trees() {
    let count = |tombstone_grace_us: u32| {
        let mut setup = busy(2_000);
        setup["options"] = json!({ "initial_keys": 2_000, "tombstone_grace_us": tombstone_grace_us });
        allocations(|| run("consistent-hashing", &setup, 20_000)).count_total
    };
    assert_ratio("allocations without and with collection", [0, 100_000].map(count), 1.3);
}

/// Visiting all nodes for each key allocates a list of them.
#[test]
fn placing_a_key_under_bounded_loads_does_not_visit_every_node() {
    for weights in [1, 3] {
        let further_keys = |nodes| {
            let total =
                |keys| allocations(|| hash(Algorithm::BoundedLoads, nodes, weights, keys)).bytes_total;
            total(30_000) - total(20_000)
        };
        assert_ratio("bytes for 10,000 further keys", [200, 2_000].map(further_keys), 3.0);
    }
}
