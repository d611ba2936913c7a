//! What `lamplight lab` spends on each message of 25 processes, as the messages in flight grow. An argument replaces
//! the rate of 20,000 messages a second. This executable is also the program under test.

#![expect(clippy::disallowed_types, reason = "the nodes send in real time")]

use std::cell::OnceCell;
use std::error::Error;
use std::time::{Duration, Instant};
use std::{env, fs, io, thread};

use lamplight_lab::external::{Run, Settings, Topology};
use lamplight_lab::{Workload, WorkloadOptions};
use lamplight_scene::lang::Lang;
use lamplight_sim::LinkOptions;
use serde_json::{Value, json};

const NODES: u16 = 25;
const SECOND_US: u64 = 1_000_000;

fn gossip(id: &Value, rate: u32) {
    let gap = Duration::from_secs(NODES.into()) / rate;
    let started = Instant::now();
    for serial in 0..u32::MAX {
        // Like a node in a grid, it sends to four peers at a time.
        thread::sleep((gap * (serial - serial % 4)).saturating_sub(started.elapsed()));
        let peer = serial % u32::from(NODES);
        println!(r#"{{"src":{id},"dest":"n{peer}","body":{{"type":"gossip","message":{serial}}}}}"#);
    }
}

fn serve(rate: u32) -> Result<(), Box<dyn Error>> {
    for line in io::stdin().lines().map_while(Result::ok).filter(|it| !it.contains("gossip")) {
        let message: Value = line.parse()?;
        let field = |path| message.pointer(path).cloned().unwrap_or_default();
        let id = field("/dest");
        let is_init = field("/body/type") == "init";
        let body = match is_init {
            true => json!({ "type": "init_ok", "in_reply_to": field("/body/msg_id") }),
            false => {
                json!({ "type": "echo_ok", "in_reply_to": field("/body/msg_id"), "echo": field("/body/echo") })
            }
        };
        println!("{}", json!({ "src": id, "dest": field("/src"), "body": body }));
        if is_init {
            thread::spawn(move || gossip(&id, rate));
        }
    }
    Ok(())
}

/// Of all threads, without the nodes: `utime` and `stime` in Linux's proc_pid_stat(5).
fn cpu_seconds() -> f64 {
    let ticks = |stat: String| stat.split(' ').skip(13).take(2).flat_map(str::parse::<f64>).sum();
    fs::read_to_string("/proc/self/stat").map_or(f64::NAN, ticks) / 100.0
}

fn measure(rate: u32, latency_us: u64) -> Result<(), Box<dyn Error>> {
    let settings = Settings {
        program: env::current_exe()?.into(),
        arguments: vec!["--node".into(), rate.to_string().into()],
        workload: Workload::Echo,
        options: WorkloadOptions::default(),
        lock_step: false,
        nodes: NODES,
        names: Vec::new(),
        clients: NODES,
        keys: 1,
        request_gap_us: Some(10_000),
        time_limit_us: 6 * SECOND_US,
        recovery_us: SECOND_US / 10,
        nemeses: Vec::new(),
        nemesis_interval_us: SECOND_US,
        network: LinkOptions { latency_us_min: latency_us, jitter_us_mean: 0, ..LinkOptions::default() },
        topology: Topology::Grid,
        availability_ppm: 0,
        logs_stderr: false,
        on_stderr: None,
        on_send: None,
        on_receive: None,
        response_timeout: Duration::from_secs(10),
        lang: Lang::En,
    };
    // The network has filled by the first sample.
    let samples = [2, 6].map(|second| (second * SECOND_US, OnceCell::new()));
    let run = Run::new(&settings, 1, &|now_us| {
        for (_, sample) in samples.iter().filter(|(at_us, _)| now_us >= *at_us) {
            sample.get_or_init(|| (Instant::now(), cpu_seconds()));
        }
        true
    })?;
    let [Some(first), Some(last)] = samples.map(|(_, sample)| sample.into_inner()) else {
        return Err(
            format!("the run ended early: {:?} {:?}", run.report.failure, run.report.undecided).into()
        );
    };
    let cores = (last.1 - first.1) / (last.0 - first.0).as_secs_f64();
    println!(
        "  {:>6} in flight: {:.1} µs per message, {:.0}% of a core, {} ms lost",
        u64::from(rate) * latency_us / SECOND_US,
        cores * 1e6 / f64::from(rate),
        cores * 100.0,
        run.lag().unwrap_or_default().lost_us / 1_000
    );
    Ok(())
}

fn main() -> Result<(), Box<dyn Error>> {
    let rate = env::args().find_map(|it| it.parse().ok()).unwrap_or(20_000).max(1);
    if env::args().any(|it| it == "--node") {
        return serve(rate);
    }
    println!("External programs: {NODES} nodes, {rate} messages a second");
    [10_000, 100_000, SECOND_US].into_iter().try_for_each(|latency_us| measure(rate, latency_us))
}
