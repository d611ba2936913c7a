//! What to run, under which load and faults.

use std::ffi::OsString;
use std::time::Duration;

use lamplight_scene::Lang;
use lamplight_sim::LinkOptions;
use serde::Deserialize;

use super::Nemesis;
use crate::maelstrom::{Workload, WorkloadOptions};

/// Prints a line while the program runs.
pub type Printer = fn(&str);

/// The neighbors that a broadcast program is offered.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Topology {
    /// Up to four, in a square.
    Grid,
    /// Up to two.
    Line,
    /// All other nodes.
    Total,
    /// A parent and two children.
    #[serde(alias = "tree")]
    Tree2,
    /// A parent and three children.
    Tree3,
    /// A parent and four children.
    Tree4,
}

impl Topology {
    pub(super) fn links(self, a: u16, b: u16, nodes: u16) -> bool {
        let (low, high, side) = (a.min(b), a.max(b), (nodes - 1).isqrt() + 1);
        low != high
            && match self {
                Topology::Grid => high - low == side || high - low == 1 && high % side != 0,
                Topology::Line => high - low == 1,
                Topology::Total => true,
                Topology::Tree2 => (high - 1) / 2 == low,
                Topology::Tree3 => (high - 1) / 3 == low,
                Topology::Tree4 => (high - 1) / 4 == low,
            }
    }
}

/// The flags of `lamplight lab`, which validates them.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The executable that every node runs.
    pub program: OsString,
    /// The program's arguments.
    pub arguments: Vec<OsString>,
    /// What the clients ask, and how the run is checked.
    pub workload: Workload,
    /// The workload's parameters.
    pub options: WorkloadOptions,
    /// Whether the program uses the lock-step protocol instead of Maelstrom's.
    pub lock_step: bool,
    /// How many nodes run the program.
    pub nodes: u16,
    /// The IDs of the nodes, unless they are the usual ones.
    pub names: Vec<String>,
    /// How many clients send requests.
    pub clients: u16,
    /// How many keys the requests use.
    pub keys: u16,
    /// The mean time between two requests of any client. With `None`, there are only the final requests.
    pub request_gap_us: Option<u64>,
    /// How long the clients send requests.
    pub time_limit_us: u64,
    /// How long the nodes have to recover before the final requests.
    pub recovery_us: u64,
    /// The kinds of fault to inject.
    pub nemeses: Vec<Nemesis>,
    /// The mean time between two changes of a fault.
    pub nemesis_interval_us: u64,
    /// The latency and reliability of every link.
    pub network: LinkOptions,
    /// The neighbors in the broadcast workload.
    pub topology: Topology,
    /// The share of requests that must succeed, in parts per million.
    pub availability_ppm: u32,
    /// Whether the tape keeps the program's standard error.
    pub logs_stderr: bool,
    /// Prints each line of the program's standard error.
    pub on_stderr: Option<Printer>,
    /// Prints each message that is sent.
    pub on_send: Option<Printer>,
    /// Prints each message that is received.
    pub on_receive: Option<Printer>,
    /// How long to wait for the program, in real time.
    pub response_timeout: Duration,
    /// The language of the report.
    pub lang: Lang,
}

impl Settings {
    /// The program's names for its nodes. Maelstrom counts them from n0, and the labs from n1.
    pub fn node_ids(&self) -> Vec<String> {
        match self.names.is_empty() {
            true => (0..self.nodes).map(|node| format!("n{}", node + u16::from(self.lock_step))).collect(),
            false => self.names.clone(),
        }
    }
}
