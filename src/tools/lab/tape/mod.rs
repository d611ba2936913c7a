//! A tape: the outputs of an external program in one run, which replay without the program (`docs/guides/PROGRAMS.md`).

mod frames;
pub(crate) mod lag;
pub(crate) mod report;

use std::cell::RefCell;
use std::sync::Arc;

use lamplight_protocol::NodeId;
use lamplight_scene::{Lang, say};
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::Value;

pub(crate) use self::frames::*;
use self::lag::Lag;
use crate::guest::output::{ErrorKind, Output};
use crate::kinds::{Kinds, kinds_of};
use crate::maelstrom::faults::{Fault, Nemesis};
use crate::maelstrom::{Workload, WorkloadOptions};

pub(crate) const FORMAT: u32 = 2;
pub(crate) const STEPS_MAX: u32 = 2_000_000;
/// The limit on `--concurrency`.
pub const CLIENTS_MAX: u16 = 1_000;
/// The limit on an ID in `--nodes`.
pub const NAME_BYTES_MAX: usize = 32;
/// With the requests, the faults must fit into a script. Each has at least two actions.
pub(crate) const FAULT_ACTIONS_MAX: usize = 4_000;
pub(crate) const MESSAGES_PER_SECOND_MAX: u32 = 20_000;
/// The timer that stands for an unchanged program's output between two inputs. A program's own timers count from 1.
pub(crate) const WAKE: u32 = 0;

pub(crate) type Recorder = Box<dyn FnMut(NodeId, &str) -> Output>;

// Only `external` sets it, while it runs the command that the user typed. Nothing in a file can.
thread_local!(pub(crate) static RECORDER: RefCell<Option<Recorder>> = const { RefCell::new(None) });

/// One of Maelstrom's services, which runs as a further node.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Service {
    LinKv,
    SeqKv,
    LwwKv,
    LinTso,
}

impl Service {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Service::LinKv => "lin-kv",
            Service::SeqKv => "seq-kv",
            Service::LwwKv => "lww-kv",
            Service::LinTso => "lin-tso",
        }
    }
}

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Tape {
    pub format: u32,
    /// The file name of the program. It is only shown.
    pub title: String,
    pub workload: Workload,
    pub lock_step: bool,
    /// How many nodes run the program. The services follow them.
    pub nodes: u16,
    pub services: Vec<Service>,
    /// The final reads must include the updates that were acknowledged by this time.
    pub settled_us: u64,
    /// Nothing later was recorded.
    pub end_us: u64,
    pub availability_ppm: u32,
    /// Format 1 has none, and keeps its own requests and rules.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub options: Option<WorkloadOptions>,
    /// The kinds of fault that were requested.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub nemeses: Vec<Nemesis>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub faults: Vec<Fault>,
    /// The IDs that the user chose for the nodes.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub names: Vec<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lag: Option<Lag>,
    /// The types of the messages between nodes.
    pub types: Vec<String>,
    #[serde(skip)]
    pub kinds: Kinds,
    pub frames: Frames,
}

/// Checks the format first, because a later one may have other fields.
pub(crate) fn read<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Arc<Tape>>, D::Error> {
    let value = Value::deserialize(deserializer)?;
    if let Some(format) =
        value.get("format").and_then(Value::as_u64).filter(|it| !(1..=FORMAT.into()).contains(it))
    {
        return Err(D::Error::custom(format!(
            "the tape uses format {format}; this version supports formats 1 to {FORMAT}"
        )));
    }
    let tape: Tape = serde_json::from_value(value).map_err(D::Error::custom)?;
    // A report repeats the names for each fault.
    let nodes = usize::from(tape.nodes);
    if tape.names.len() > nodes || tape.names.iter().any(|it| it.len() > NAME_BYTES_MAX) {
        return Err(D::Error::custom(format!(
            "a tape has at most one name for each node, of up to {NAME_BYTES_MAX} bytes"
        )));
    }
    if tape.faults.len() > FAULT_ACTIONS_MAX || tape.faults.iter().any(|it| it.nodes.len() > nodes) {
        return Err(D::Error::custom(format!(
            "a tape has at most {FAULT_ACTIONS_MAX} faults, and none has more nodes than the tape"
        )));
    }
    Ok(Some(tape.shared()))
}

impl Tape {
    pub(crate) fn shared(self) -> Arc<Tape> {
        Arc::new(Tape { kinds: kinds_of(self.types.iter().map(String::as_str)), ..self })
    }

    pub(crate) fn fits(&self, nodes: u16) -> bool {
        self.nodes > 0 && usize::from(self.nodes) + self.services.len() == usize::from(nodes)
    }

    /// As in Maelstrom (`net.clj`), clients outrun replication, because their latency would hide stale reads.
    pub(crate) fn client_latency_us(&self) -> Option<u64> {
        (self.format > 1).then_some(1)
    }

    /// In a second of virtual time. That may span many seconds of an unchanged program, so its process counts instead.
    pub(crate) fn messages_per_second_max(&self) -> u32 {
        if self.lock_step || self.format == 1 { MESSAGES_PER_SECOND_MAX } else { u32::MAX }
    }

    /// What a process does for an input. `position` is `None` at its start.
    pub(crate) fn output(&self, node: NodeId, position: &mut Option<Position>, input: &str) -> Output {
        RECORDER
            .with_borrow_mut(|recorder| recorder.as_mut().map(|record| record(node, input)))
            .or_else(|| self.frames.next(position, input).map(Output::parse))
            .unwrap_or_else(|| Output::failed(ErrorKind::OffTape))
    }

    pub(crate) fn service(&self, node: NodeId) -> Option<Service> {
        self.services.get(node.index().checked_sub(self.nodes.into())?).copied()
    }

    /// Maelstrom counts nodes from n0, and our addresses from n1, so its n0 is "node 0".
    pub(crate) fn role(&self, node: NodeId, lang: Lang) -> Option<String> {
        match self.service(node).map(Service::name).or(self.names.get(node.index()).map(String::as_str)) {
            Some(name) => (name != node.to_string()).then(|| name.to_owned()),
            None => (!self.lock_step).then(|| say!(lang, "node {}", "节点 {}", node.0)),
        }
    }

    pub(crate) fn name(&self, node: NodeId, lang: Lang) -> String {
        self.role(node, lang).unwrap_or_else(|| node.to_string())
    }
}
