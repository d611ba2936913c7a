//! The flags of `lamplight lab` and `lamplight test`. Those that Maelstrom also has keep its names and units.

use std::collections::BTreeSet;
use std::ffi::OsString;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::builder::{OsStringValueParser, TypedValueParser};
use clap::{Args, ValueEnum};
use lamplight_history::transactions::Consistency;
use lamplight_lab::external::{Nemesis, Printer, Settings, Topology, is_reserved};
use lamplight_lab::{CLIENTS_MAX, NAME_BYTES_MAX, Workload, WorkloadOptions};
use serde::de::DeserializeOwned;

use crate::cli::check::Seeds;
use crate::cli::language_of;
use crate::cli::notices::{print_line, warn};
use crate::scenario::spelling::{duration_us, join_words, unquote};
use crate::sim::{Jitter, LinkOptions};

const SECOND_US: u64 = 1_000_000;
const NODES_MAX: u16 = 50;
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
    /// The same as --workload
    #[arg(value_name = "WORKLOAD", value_parser = word::<Workload>, conflicts_with = "workload")]
    name: Option<Workload>,
    /// The program that every node runs, with its arguments
    #[arg(last = true)]
    command: Vec<OsString>,
    /// Print the library for lock-step programs in Python; save it as lamplight.py
    #[arg(long, exclusive = true)]
    pub python_library: bool,
    #[command(flatten)]
    flags: Flags,
}

impl LabArgs {
    pub(super) fn flags(self) -> Flags {
        Flags { workload: self.name.or(self.flags.workload), words: self.command, ..self.flags }
    }
}

// The defaults of Maelstrom's `core.clj` and Jepsen's `cli.clj`.
#[derive(Args, Clone, Debug)]
#[command(
    args_override_self = true,
    mut_arg("workload", |it| it.default_value("lin-kv")),
    mut_arg("bin", |it| it.required(true)),
    mut_arg("node_count", |it| it.help("Number of nodes, named from n0; overrides --nodes")),
    mut_arg("nodes", |it| it.default_value("n1,n2,n3,n4,n5")),
    mut_arg("concurrency", |it| it.default_value("1n")),
    mut_arg("time_limit", |it| it.default_value("60").help("How long the requests and faults last")),
    mut_arg("rate", |it| it.default_value("5")),
    mut_arg("nemesis_interval", |it| it.default_value("10").help("Mean length of a fault, and of the time between two")),
    mut_arg("latency", |it| it.default_value("0").help("Mean latency of a message between nodes")),
    mut_arg("store", |it| it.default_value("store")),
)]
pub(in crate::cli) struct TestArgs {
    /// The program's arguments
    #[arg(value_parser = OsStringValueParser::new().try_map(program_argument))]
    arguments: Vec<OsString>,
    #[command(flatten)]
    flags: Flags,
}

impl TestArgs {
    pub(in crate::cli) fn flags(self) -> Flags {
        Flags { words: self.arguments, prints_stderr: self.flags.log_stderr, ..self.flags }
    }
}

#[derive(Args, Clone, Debug)]
pub(in crate::cli) struct Flags {
    /// The command, or what follows --bin in it.
    #[arg(skip)]
    words: Vec<OsString>,
    #[arg(skip)]
    prints_stderr: bool,
    /// echo, unique-ids, broadcast, g-set, g-counter, pn-counter, lin-kv, kafka, txn-rw-register or txn-list-append
    #[arg(short, long, value_parser = word::<Workload>)]
    workload: Option<Workload>,
    /// The program that every node runs
    #[arg(long, value_name = "FILE")]
    bin: Option<PathBuf>,
    /// The program uses the simulator's clock, so that seeds repeat and failures shrink
    #[arg(long)]
    lock_step: bool,
    /// Number of nodes; overrides --nodes [default: 3]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=i64::from(NODES_MAX)))]
    node_count: Option<u16>,
    /// The IDs of the nodes, separated by commas
    #[arg(short, long, alias = "node", value_name = "IDS", value_delimiter = ',', value_parser = node_id, conflicts_with = "lock_step")]
    nodes: Vec<String>,
    /// Number of clients, or with a trailing n, of clients per node; at least one per node
    #[arg(long, value_name = "N", default_value = "2n")]
    concurrency: String,
    /// How long the requests and faults last [default: 10, or 5 in lock step]
    #[arg(long, value_name = "SECONDS", value_parser = seconds)]
    time_limit: Option<u64>,
    /// Approximate number of requests per second; 0 sends only the final requests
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
    /// Mean latency of a message between nodes [default: from 3 to 6]
    #[arg(long, value_name = "MS", value_parser = clap::value_parser!(u64).range(..=5_000))]
    latency: Option<u64>,
    /// Distribution of that latency [default: constant]
    #[arg(long, value_name = "NAME", ignore_case = true)]
    latency_dist: Option<Distribution>,
    /// The neighbors that broadcast offers: grid, line, total, tree2, tree3 or tree4
    #[arg(long, value_name = "NAME", default_value = "grid", value_parser = word::<Topology>)]
    topology: Topology,
    /// The fraction of requests that must succeed: 0 to 1, or total
    #[arg(long, value_name = "FRACTION", default_value = "0", value_parser = fraction_ppm)]
    availability: u32,
    /// Number of keys in use at once [default: 4 in lin-kv, otherwise 10]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=10_000))]
    key_count: Option<u16>,
    /// What transactions must satisfy, separated by commas
    #[arg(long, value_name = "MODELS", value_delimiter = ',', default_value = "strict-serializable")]
    consistency_models: Vec<Consistency>,
    /// Max operations in a transaction
    #[arg(long, value_name = "N", default_value_t = 4, value_parser = clap::value_parser!(u8).range(1..=32))]
    max_txn_length: u8,
    /// Max writes to a key in kafka and in transactions
    #[arg(long, value_name = "N", default_value_t = 16, value_parser = clap::value_parser!(u32).range(1..))]
    max_writes_per_key: u32,
    /// Run this many seeds, or until one fails
    #[arg(long, value_name = "N", conflicts_with = "seeds", value_parser = clap::value_parser!(u32).range(1..))]
    test_count: Option<u32>,
    /// How many seeds to run from 1 until one fails, or a range that excludes B [default: 1, or 20 in lock step]
    #[arg(long, value_name = "N|A..B", value_parser = Seeds::from_one)]
    seeds: Option<Seeds>,
    /// Run only this seed
    #[arg(long, value_name = "N", conflicts_with_all = ["seeds", "test_count"], value_parser = Seeds::single)]
    seed: Option<Seeds>,
    /// Save the program's standard error in the tape, and show it with each step; `test` also prints it
    #[arg(long, conflicts_with = "lock_step")]
    log_stderr: bool,
    /// Print each message when it is sent
    #[arg(long)]
    log_net_send: bool,
    /// Print each message when it is received
    #[arg(long)]
    log_net_recv: bool,
    /// How long the program may take for init, or in lock step for any input
    #[arg(long, value_name = "SECONDS", default_value = "10", value_parser = seconds)]
    response_timeout: u64,
    /// Where to save the last run [default: in --store, or else a new file, WORKLOAD.tape.json]
    #[arg(long, value_name = "FILE")]
    pub tape: Option<PathBuf>,
    /// Keep results.json, history.edn and each node's standard error in a new folder under this one
    #[arg(long, value_name = "DIR")]
    pub store: Option<PathBuf>,
    /// Print only the results, as JSON
    #[arg(long)]
    pub json: bool,
    /// Language of the properties and the story: en or zh
    #[arg(long, value_name = "TAG", default_value = "en")]
    lang: String,
}

fn word<T: DeserializeOwned>(text: &str) -> Result<T, String> {
    let read = |word: String| serde_json::from_value(word.into());
    let word = join_words(unquote(text), '-');
    // That also splits `tree4`.
    read(word.replace('-', ""))
        .or_else(|_| read(word))
        .map_err(|error| error.to_string().replace("variant", "name"))
}

/// Web pages turn hyphens into dashes, and the run would silently lack that flag.
fn program_argument(word: OsString) -> Result<OsString, &'static str> {
    if word.to_string_lossy().starts_with(['–', '—']) {
        return Err("a flag starts with two hyphens, and this is a dash");
    }
    Ok(word)
}

/// An ID also names its node's log file.
fn node_id(text: &str) -> Result<String, String> {
    let id = text.trim();
    if !(1..=NAME_BYTES_MAX).contains(&id.len())
        || !id.chars().all(|it| it.is_ascii_alphanumeric() || "-_.".contains(it))
    {
        return Err(format!("expected up to {NAME_BYTES_MAX} letters, digits, dots, hyphens or underscores"));
    }
    if is_reserved(id) { Err("a client or a service has that ID".to_owned()) } else { Ok(id.to_owned()) }
}

fn printer(is_on: bool) -> Option<Printer> {
    is_on.then_some(|line| print_line(line))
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

impl Flags {
    /// The words of the program's command, any of which may name one of its files.
    pub(super) fn program_files(&self) -> Vec<&Path> {
        self.bin.as_deref().into_iter().chain(self.words.iter().map(Path::new)).collect()
    }

    pub(super) fn seeds(&self) -> Range<u64> {
        let count = self.test_count.unwrap_or(if self.lock_step { 20 } else { 1 });
        self.seed.clone().or(self.seeds.clone()).map_or(1..u64::from(count) + 1, |it| it.0)
    }

    pub(super) fn settings(&self) -> Result<Settings, String> {
        // Maelstrom's --bin is a file, and is not searched for on the PATH.
        let bin = self.bin.iter().map(|it| PathBuf::from(".").join(it).into_os_string());
        let mut words = bin.chain(self.words.iter().cloned());
        let (workload, program) = self
            .workload
            .zip(words.next())
            .ok_or("name a workload and a command, such as: lamplight lab echo -- python3 echo.py")?;
        if self.latency_dist.is_some() && self.latency.is_none() {
            return Err("--latency-dist needs --latency".to_owned());
        }
        if self.rate != 0.0 && !(0.1..=100_000.0).contains(&self.rate) {
            return Err("--rate: expected 0.1 to 100000 requests per second, or 0".to_owned());
        }
        let request_gap_us = (self.rate > 0.0).then(|| (1e6 / self.rate) as u64);
        let time_limit_us = self.time_limit.unwrap_or(if self.lock_step { 5 } else { 10 } * SECOND_US);
        if self.lock_step && request_gap_us.is_some_and(|it| time_limit_us / it > LOCK_STEP_REQUESTS_MAX) {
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
        let names = self.names()?;
        let nodes = if names.is_empty() { self.node_count.unwrap_or(3) } else { names.len() as u16 };
        if let Some(kind) = nemeses.iter().find(|it| nodes == 1 && **it != Nemesis::Kill) {
            return Err(format!("--nemesis {kind} needs at least two nodes; remove it, or add nodes"));
        }
        Ok(Settings {
            program,
            arguments: words.collect(),
            workload,
            lock_step: self.lock_step,
            options: WorkloadOptions {
                max_txn_length: self.max_txn_length,
                max_writes_per_key: self.max_writes_per_key,
                consistency_models: self.consistency_models.clone(),
            },
            nodes,
            names: if self.lock_step { Vec::new() } else { names.to_vec() },
            clients: self.clients(nodes)?,
            keys: self.key_count.or(workload.default_keys()).unwrap_or(4),
            request_gap_us,
            time_limit_us,
            recovery_us: self.recovery_time.unwrap_or(recovery_s * SECOND_US),
            nemeses,
            nemesis_interval_us: self.nemesis_interval.unwrap_or(time_limit_us / 5),
            network: self.network(),
            topology: self.topology,
            availability_ppm: self.availability,
            logs_stderr: self.log_stderr,
            on_stderr: printer(self.prints_stderr),
            on_send: printer(self.log_net_send),
            on_receive: printer(self.log_net_recv),
            response_timeout: Duration::from_micros(self.response_timeout),
            lang: language_of(&self.lang),
        })
    }

    fn names(&self) -> Result<&[String], String> {
        if self.nodes.len() > NODES_MAX.into() || BTreeSet::from_iter(&self.nodes).len() < self.nodes.len() {
            return Err(format!("--nodes: expected up to {NODES_MAX} different IDs"));
        }
        Ok(if self.node_count.is_some() { &[] } else { &self.nodes })
    }

    fn clients(&self, nodes: u16) -> Result<u16, String> {
        let clients = match self.concurrency.strip_suffix('n') {
            Some(count) => count.parse().map(|it| nodes.saturating_mul(it)),
            None => self.concurrency.parse(),
        };
        let clients = clients
            .ok()
            .filter(|it| *it > 0)
            .ok_or("--concurrency: expected a number of clients, such as 6 or 2n")?;
        if clients > CLIENTS_MAX {
            warn(format_args!("--concurrency: using {CLIENTS_MAX} clients, which is the limit"));
        }
        if clients < nodes {
            warn(format_args!("--concurrency: using {nodes} clients, so that requests reach every node"));
        }
        Ok(clients.clamp(nodes, CLIENTS_MAX))
    }

    fn network(&self) -> LinkOptions {
        let Some(mean_us) = self.latency.map(|ms| ms * 1_000) else { return LinkOptions::default() };
        let (fixed_us, jitter_us_mean, jitter) = match self.latency_dist.unwrap_or(Distribution::Constant) {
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
