//! The faults of a run, and what each of them met.

use std::fmt;

use serde::{Deserialize, Serialize};

/// A kind of fault. None affects the clients or the services.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Nemesis {
    /// Splits the nodes into groups.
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

impl fmt::Display for Nemesis {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        self.serialize(f)
    }
}

/// A fault as it was scheduled.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Fault {
    pub kind: Nemesis,
    pub start_us: u64,
    pub end_us: u64,
    /// The indices of the nodes that it aims at, such as a partition's minority.
    pub nodes: Vec<u16>,
}

/// A fault that was injected.
#[derive(Debug, Serialize)]
#[non_exhaustive]
pub struct FaultReport {
    #[serde(flatten)]
    pub fault: Fault,
    /// The names of its nodes.
    pub names: Vec<String>,
    /// The updates that clients sent while it lasted.
    pub updates: u32,
    /// The messages that were lost in that time, for any reason.
    pub lost_messages: u32,
}

impl fmt::Display for FaultReport {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        let seconds = |us: u64| us as f64 / 1e6;
        write!(
            f,
            "{} ({}) from {:.2} s to {:.2} s; updates sent: {}, messages lost: {}",
            self.fault.kind,
            self.names.join(", "),
            seconds(self.fault.start_us),
            seconds(self.fault.end_us),
            self.updates,
            self.lost_messages
        )
    }
}
