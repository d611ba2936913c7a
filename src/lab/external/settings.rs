//! What to run, under which load and faults.

use std::ffi::OsString;
use std::time::Duration;

use lamplight_scene::Lang;
use lamplight_sim::LinkOptions;
use serde::Deserialize;

use crate::maelstrom::Workload;

/// A kind of fault. None affects the clients or the services.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Nemesis {
    /// Splits the nodes into two groups.
    Partition,
    /// Cuts a node's links in one direction.
    OneWay,
    /// Delays and reorders the messages on a node's links.
    Delay,
    /// Loses half of them.
    Loss,
    /// Duplicates them.
    Duplicate,
    /// Kills a process, and later starts another.
    Kill,
}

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

/// The flags of `lamplight lab`, which documents and validates them.
#[derive(Clone, Debug)]
pub struct Settings {
    pub program: OsString,
    pub arguments: Vec<OsString>,
    pub workload: Workload,
    pub lock_step: bool,
    pub nodes: u16,
    pub clients: u16,
    pub keys: u16,
    /// The mean time between two requests of any client.
    pub request_gap_us: u64,
    pub time_limit_us: u64,
    pub recovery_us: u64,
    pub nemeses: Vec<Nemesis>,
    pub nemesis_interval_us: u64,
    pub network: LinkOptions,
    pub topology: Topology,
    pub availability_ppm: u32,
    pub logs_stderr: bool,
    pub response_timeout: Duration,
    pub lang: Lang,
}
