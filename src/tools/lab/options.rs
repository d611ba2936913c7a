//! A lab's options: the program, and the workload that it must serve.

use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::kinds::{Kinds, kinds_of};
use crate::tape::Tape;

pub(crate) const PROGRAM_BYTES_MAX: usize = 64 * 1024;

/// What the clients ask for, and which properties are checked.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Workload {
    #[default]
    None,
    Echo,
    UniqueIds,
    Broadcast,
    Causal,
    Crdt,
    Snapshot,
    Register,
    Commit,
    Paxos,
    Election,
    Replication,
    Kv,
    Gossip,
    Saga,
}

impl Workload {
    pub(crate) fn is_raft(self) -> bool {
        matches!(self, Workload::Election | Workload::Replication | Workload::Kv)
    }

    /// Whether nodes must recover from a crash.
    pub(crate) fn has_restarts(self) -> bool {
        self.is_raft()
            || matches!(
                self,
                Workload::UniqueIds
                    | Workload::Register
                    | Workload::Commit
                    | Workload::Paxos
                    | Workload::Saga
            )
    }

    /// How long the nodes may take to recover from a fault, or to spread an update.
    pub(crate) fn settle_us(self) -> u64 {
        if self.is_raft() { 2_000_000 } else { 1_000_000 }
    }
}

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Options {
    pub(crate) workload: Workload,
    /// Whether the page shows the playground instead of the workload's lab.
    pub(crate) playground: bool,
    pub(crate) program: Program,
    /// Whether only the monitors watch the run, so that the program need not report its lines or its whole view.
    #[serde(skip)]
    pub(crate) is_headless: bool,
    /// What an external program did. It replaces the other options.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "crate::tape::read")]
    pub(crate) tape: Option<Arc<Tape>>,
}

impl Options {
    pub(crate) fn kinds(&self) -> Kinds {
        self.tape.as_ref().map_or(self.program.kinds, |tape| tape.kinds)
    }
}

/// JavaScript source. A file has it as a list of lines, and a call of the grader as one string.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Program {
    /// As they were written, because a file must read back unchanged. One of them may hold several lines.
    lines: Arc<[String]>,
    pub source: Arc<str>,
    pub kinds: Kinds,
}

impl Program {
    fn new(lines: Vec<String>) -> Program {
        let source = lines.join("\n");
        Program { lines: lines.into(), kinds: kinds_of(types_in(&source)), source: source.into() }
    }
}

impl Default for Program {
    fn default() -> Program {
        Program::new(vec![String::new()])
    }
}

impl Serialize for Program {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.lines.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Program {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Program, D::Error> {
        #[derive(Deserialize)]
        #[serde(untagged, expecting = "expected a string or a list of lines")]
        enum Written {
            Text(String),
            Lines(Vec<String>),
        }
        Ok(Program::new(match Written::deserialize(deserializer)? {
            Written::Text(text) => text.split('\n').map(str::to_owned).collect(),
            Written::Lines(lines) => lines,
        }))
    }
}

/// The types that the source names in `on("…")` or `type: "…"`. They only label messages, so a missed one is `other`.
fn types_in(source: &str) -> impl Iterator<Item = &str> {
    const QUOTES: [char; 3] = ['"', '\'', '`'];
    let rests = [".on(", "type:"].into_iter().flat_map(|lead| source.split(lead).skip(1));
    rests.filter_map(|rest| Some(rest.trim_start().strip_prefix(QUOTES)?.split_once(QUOTES)?.0))
}
