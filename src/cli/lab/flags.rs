//! The flags of `lamplight lab`. Those that Maelstrom also has keep its names and units.

use std::ffi::OsString;
use std::ops::Range;
use std::path::PathBuf;
use std::time::Duration;

use clap::{Args, ValueEnum};
use lamplight_lab::Workload;
use lamplight_lab::external::{Nemesis, Settings, Topology};
use serde::de::DeserializeOwned;

use crate::cli::check::Seeds;
use crate::cli::language_of;
use crate::scenario::spelling::{duration_us, join_words, unquote};
use crate::sim::limits::CLIENTS_MAX;
use crate::sim::{Jitter, LinkOptions};

const SECOND_US: u64 = 1_000_000;
/// They are listed in the run's script, which also holds the faults.
const LOCK_STEP_REQUESTS_MAX: u64 = 5_000;
/// Without any latency, two nodes that answer each other would stop virtual time.
const LATENCY_US_MIN: u64 = 100;

#[derive(Clone, Copy, Debug, ValueEnum)]
enum Distribution {
    Constant,
    Uniform,
    Exponential,
}

#[derive(Args, Clone, Debug)]
pub(in crate::cli) struct LabArgs {
    /// echo, unique-ids, broadcast, g-set, g-counter, pn-counter or lin-kv
    #[arg(value_parser = word::<Workload>)]
    workload: Option<Workload>,
    /// The program that every node runs, with its arguments
    #[arg(last = true)]
    command: Vec<OsString>,
    /// The workload, as Maelstrom takes it
    #[arg(short = 'w', long = "workload", value_name = "WORKLOAD", value_parser = word::<Workload>, conflicts_with = "workload")]
    named_workload: Option<Workload>,
    /// The program, as Maelstrom takes it
    #[arg(long, value_name = "FILE")]
    bin: Option<PathBuf>,
    /// The program uses the simulator's clock, so that seeds repeat and failures shrink
    #[arg(long)]
    lock_step: bool,
    /// Print the library for lock-step programs in Python; save it as lamplight.py
    #[arg(long, exclusive = true)]
    pub python_library: bool,
    /// Number of nodes
    #[arg(long, value_name = "N", default_value_t = 3, value_parser = clap::value_parser!(u16).range(1..=50))]
    node_count: u16,
    /// Number of clients, or with a trailing n, of clients per node; at most 16 in all
    #[arg(long, value_name = "N", default_value = "2n")]
    concurrency: String,
    /// How long the requests and faults last [default: 10, or 5 in lock step]
    #[arg(long, value_name = "SECONDS", value_parser = seconds)]
    time_limit: Option<u64>,
    /// Approximate number of requests per second
    #[arg(long, value_name = "N", default_value_t = 20.0)]
    rate: f64,
    /// Faults, separated by commas: partition, one-way, delay, loss, duplicate, kill
    #[arg(long, value_name = "FAULTS", value_delimiter = ',', value_parser = word::<Nemesis>)]
    nemesis: Vec<Nemesis>,
    /// Mean length of a fault, and of the time between two [default: a fifth of the time limit]
    #[arg(long, value_name = "SECONDS", value_parser = seconds)]
    nemesis_interval: Option<u64>,
    /// Time without faults before the final requests [default: 10, or 3 in lock step, or 1 for echo and unique-ids]
    #[arg(long, value_name = "SECONDS", value_parser = seconds)]
    recovery_time: Option<u64>,
    /// Mean latency of a message [default: from 3 to 6]
    #[arg(long, value_name = "MS", value_parser = clap::value_parser!(u64).range(..=5_000))]
    latency: Option<u64>,
    /// Distribution of that latency
    #[arg(long, value_name = "NAME", default_value = "constant", ignore_case = true, requires = "latency")]
    latency_dist: Distribution,
    /// The neighbors that broadcast offers: grid, line, total, tree2, tree3 or tree4
    #[arg(long, value_name = "NAME", default_value = "grid", value_parser = word::<Topology>)]
    topology: Topology,
    /// The fraction of requests that must succeed: 0 to 1, or total
    #[arg(long, value_name = "FRACTION", default_value = "0", value_parser = fraction_ppm)]
    availability: u32,
    /// Number of keys in lin-kv
    #[arg(long, value_name = "N", default_value_t = 4, value_parser = clap::value_parser!(u16).range(1..=10_000))]
    key_count: u16,
    /// Range of seeds to run until one fails, excluding B [default: 1..2, or 1..21 in lock step]
    #[arg(long, value_name = "A..B")]
    seeds: Option<Seeds>,
    /// Narrate an unchanged program's steps with its standard error, which then becomes part of the tape
    #[arg(long, conflicts_with = "lock_step")]
    log_stderr: bool,
    /// How long the program may take for init, or in lock step for any input
    #[arg(long, value_name = "SECONDS", default_value = "10", value_parser = seconds)]
    response_timeout: u64,
    /// Where to save the last run [default: a new file, WORKLOAD.tape.json]
    #[arg(long, value_name = "FILE")]
    pub tape: Option<PathBuf>,
    /// Language of the properties and the story: en or zh
    #[arg(long, value_name = "TAG", default_value = "en")]
    lang: String,
}

fn word<T: DeserializeOwned>(text: &str) -> Result<T, String> {
    let word = join_words(unquote(text), '-');
    serde_json::from_value(word.into()).map_err(|error| error.to_string().replace("variant", "name"))
}

/// In µs.
fn seconds(text: &str) -> Result<u64, String> {
    let text = unquote(text);
    let time_us = duration_us(&format!("{text}s"))
        .filter(|_| text.ends_with(|c: char| c.is_ascii_digit()))
        .or_else(|| duration_us(text));
    time_us
        .filter(|it| (SECOND_US / 100..=3_600 * SECOND_US).contains(it))
        .ok_or_else(|| "expected 0.01 to 3600 seconds, such as 20 or 500ms".to_owned())
}

fn fraction_ppm(text: &str) -> Result<u32, String> {
    let fraction = if text.eq_ignore_ascii_case("total") { Some(1.0) } else { text.parse::<f64>().ok() };
    fraction
        .filter(|it| (0.0..=1.0).contains(it))
        .map(|it| (it * 1e6).round() as u32)
        .ok_or_else(|| "expected a number from 0 to 1, or total".to_owned())
}

impl LabArgs {
    pub(super) fn seeds(&self) -> Range<u64> {
        self.seeds.clone().map_or(if self.lock_step { 1..21 } else { 1..2 }, |it| it.0)
    }

    pub(super) fn settings(&self) -> Result<Settings, String> {
        // Maelstrom's --bin is a file, and is not searched for on the PATH.
        let bin = self.bin.iter().map(|it| PathBuf::from(".").join(it).into_os_string());
        let mut words = bin.chain(self.command.iter().cloned());
        let (workload, program) = self
            .workload
            .or(self.named_workload)
            .zip(words.next())
            .ok_or("name a workload and a command, such as: lamplight lab echo -- python3 echo.py")?;
        if !(0.1..=100_000.0).contains(&self.rate) {
            return Err("--rate: expected 0.1 to 100000 requests per second".to_owned());
        }
        let request_gap_us = (1e6 / self.rate) as u64;
        let time_limit_us = self.time_limit.unwrap_or(if self.lock_step { 5 } else { 10 } * SECOND_US);
        if self.lock_step && time_limit_us / request_gap_us > LOCK_STEP_REQUESTS_MAX {
            return Err(format!(
                "a lock-step run has at most {LOCK_STEP_REQUESTS_MAX} requests; lower --rate or --time-limit, and run more --seeds"
            ));
        }
        let recovery_s = match workload {
            Workload::Echo | Workload::UniqueIds => 1,
            _ if self.lock_step => 3,
            _ => 10,
        };
        let mut nemeses = self.nemesis.clone();
        nemeses.sort_by_key(|it| *it as u8);
        nemeses.dedup();
        Ok(Settings {
            program,
            arguments: words.collect(),
            workload,
            lock_step: self.lock_step,
            nodes: self.node_count,
            clients: self.clients().ok_or("--concurrency: expected a positive number, such as 6 or 2n")?,
            keys: self.key_count,
            request_gap_us,
            time_limit_us,
            recovery_us: self.recovery_time.unwrap_or(recovery_s * SECOND_US),
            nemeses,
            nemesis_interval_us: self.nemesis_interval.unwrap_or(time_limit_us / 5),
            network: self.network(),
            topology: self.topology,
            availability_ppm: self.availability,
            logs_stderr: self.log_stderr,
            response_timeout: Duration::from_micros(self.response_timeout),
            lang: language_of(&self.lang),
        })
    }

    fn clients(&self) -> Option<u16> {
        let (count, factor) = self
            .concurrency
            .strip_suffix('n')
            .map_or((self.concurrency.as_str(), 1), |it| (it, self.node_count));
        Some(count.parse::<u16>().ok().filter(|it| *it > 0)?.saturating_mul(factor).min(CLIENTS_MAX))
    }

    fn network(&self) -> LinkOptions {
        let Some(mean_us) = self.latency.map(|ms| ms * 1_000) else { return LinkOptions::default() };
        let (fixed_us, jitter_us_mean, jitter) = match self.latency_dist {
            Distribution::Constant => (mean_us, 0, Jitter::Uniform),
            Distribution::Uniform => (0, mean_us, Jitter::Uniform),
            Distribution::Exponential => (0, mean_us, Jitter::LongTail),
        };
        LinkOptions {
            latency_us_min: fixed_us.max(LATENCY_US_MIN),
            jitter_us_mean,
            jitter,
            ..LinkOptions::default()
        }
    }
}
