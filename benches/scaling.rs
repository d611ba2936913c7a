//! CPU time and peak heap memory at size n and at size 10n. `docs/internals/PERFORMANCE.md` explains the table.
//!
//! An argument selects the rows whose title contains it: `cargo bench --bench scaling -- script`.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, missing_docs)]

#[path = "../tests/scaling/workloads.rs"]
mod workloads;

use cpu_time::ThreadTime;
use lamplight::scene::registry::PROTOCOLS;
use lamplight_hashing::protocol::Algorithm;
use workloads::{BACKLOGS, busy, dense_ring, hash, run, run_file, script};

const RUNS: usize = 3;

/// The median CPU time in milliseconds, and the peak of the heap in MB.
fn measure(work: &dyn Fn()) -> (f64, f64) {
    let mut peak_bytes = 0;
    let mut times = [0.0; RUNS].map(|_| {
        let started = ThreadTime::now();
        peak_bytes = allocation_counter::measure(work).bytes_max;
        started.elapsed().as_secs_f64() * 1e3
    });
    times.sort_by(f64::total_cmp);
    (times[RUNS / 2], peak_bytes as f64 / 1e6)
}

fn row<T>(title: &str, n: u32, work: impl Fn(u32) -> T) {
    let filter = std::env::args().skip(1).find(|argument| !argument.starts_with('-'));
    if filter.is_some_and(|filter| !title.contains(&filter)) {
        return;
    }
    let [(ms, mb), (ms_10n, mb_10n)] =
        [n, 10 * n].map(|size| measure(&|| drop(std::hint::black_box(work(size)))));
    let (time_ratio, memory_ratio) = (ms_10n / ms, mb_10n / mb);
    println!(
        "| {title:<38} | {n:>7} | {ms:>7.1} | {ms_10n:>9.1} | {time_ratio:>5.1} | {mb:>7.2} | {mb_10n:>9.2} | {memory_ratio:>5.1} |"
    );
}

fn main() {
    println!("\nTenfold scaling: CPU time (median of {RUNS} runs) and peak heap\n");
    println!("| {:<38} |       n | ms at n | ms at 10n | ratio | MB at n | MB at 10n | ratio |", "size");
    println!("|{:-<40}|--------:|--------:|----------:|------:|--------:|----------:|------:|", "");
    for n in [20_000, 100_000] {
        for protocol in PROTOCOLS.iter().map(|protocol| protocol.name) {
            row(&format!("steps, {protocol}"), n, |steps| run(protocol, &busy(10_000), steps));
        }
    }
    // The cost of a step must not depend on how many keys a store holds.
    for protocol in ["raft", "multi-paxos", "two-phase-commit", "consistent-hashing"] {
        row(&format!("keys, {protocol}"), 1_000, |keys| run(protocol, &busy(keys), 200_000));
    }
    for (name, file) in BACKLOGS {
        row(&format!("steps, {name}"), 10_000, |steps| run_file(file, steps));
    }
    row("script actions, raft", 1_000, script);
    row("store nodes", 10, |nodes| run("consistent-hashing", &dense_ring(nodes), 1_000));
    for algorithm in Algorithm::ALL {
        row(&format!("hash nodes, {}", algorithm.name()), 400, |nodes| hash(algorithm, nodes, 1, 100_000));
    }
    row("hash nodes, weighted bounded-loads", 400, |nodes| hash(Algorithm::BoundedLoads, nodes, 4, 100_000));
    row("hash keys, bounded-loads", 100_000, |keys| hash(Algorithm::BoundedLoads, 400, 1, keys));
}
