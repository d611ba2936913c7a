//! Maelstrom's workloads: what the clients ask, and how a run is judged (`docs/reference/WORKLOADS.md`).

pub(crate) mod check;
mod clients;
mod consumers;
pub(crate) mod edn;
pub(crate) mod evidence;
pub(crate) mod faults;
mod format_1_requests;
mod generator;
mod history;
mod reply;
mod request;
mod statistics;

use std::collections::BTreeMap;

use lamplight_history::transactions::Consistency;
use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::property::Property;
use lamplight_scene::{Lang, word};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use serde_json::value::RawValue;

pub(crate) use self::clients::{Clients, next_command};
pub use self::evidence::Missing;
pub(crate) use self::faults::{FaultReport, Nemesis};
pub(crate) use self::generator::Generator;
pub(crate) use self::history::History;
pub(crate) use self::reply::{Defect, Outcome, Reply};
pub(crate) use self::request::{Function, Request};
pub(crate) use self::statistics::Statistics;
use crate::body::{Body, FINAL_TARGET};

/// A body's fields as they were written. Parsing them would round long numbers.
pub(crate) type RawFields<'a> = BTreeMap<String, &'a RawValue>;

/// What the clients of an external program ask for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Workload {
    /// Return a string.
    #[default]
    Echo,
    /// Generate an ID.
    UniqueIds,
    /// Spread integers to all nodes.
    Broadcast,
    /// A grow-only set.
    #[serde(alias = "set")]
    GSet,
    /// A grow-only counter.
    #[serde(alias = "counter")]
    GCounter,
    /// A counter with negative deltas.
    PnCounter,
    /// A linearizable key-value store.
    LinKv,
    /// Append-only logs with offsets.
    Kafka,
    /// Transactions that read and write registers.
    TxnRwRegister,
    /// Transactions that read lists and append to them.
    TxnListAppend,
}

/// The options of kafka and the transactional workloads. The defaults are Maelstrom's.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct WorkloadOptions {
    /// The most micro-operations in a transaction.
    pub max_txn_length: u8,
    /// After so many writes, a new key replaces a key.
    pub max_writes_per_key: u32,
    /// The transactions must satisfy all of them.
    pub consistency_models: Vec<Consistency>,
}

impl Default for WorkloadOptions {
    fn default() -> WorkloadOptions {
        WorkloadOptions {
            max_txn_length: 4,
            max_writes_per_key: 16,
            consistency_models: vec![Consistency::default()],
        }
    }
}

/// The index of the node, if this is a final request.
pub(crate) fn final_target(command: &Body) -> Option<u16> {
    command.fields().get(FINAL_TARGET)?.as_u64()?.try_into().ok()
}

/// A client stays with one node, except for the final requests, which must reach every node.
pub(crate) fn target(nodes: u16, client: ClientId, command: &Body) -> NodeId {
    NodeId(final_target(command).unwrap_or(client.0) % nodes.max(1))
}

impl Workload {
    /// How many keys are in use at a time, where Maelstrom has a default (`elle.txn`).
    pub fn default_keys(self) -> Option<u16> {
        matches!(self, Workload::Kafka | Workload::TxnRwRegister | Workload::TxnListAppend).then_some(10)
    }

    /// Whether a correct program may serve requests only at a leader, or abort them.
    pub(crate) fn allows_refusals(self) -> bool {
        matches!(self, Workload::LinKv | Workload::TxnRwRegister | Workload::TxnListAppend)
    }

    /// The guarantee that [`check`] verifies.
    pub(crate) fn property(self, lang: Lang) -> Property {
        let (name, statement) = match self {
            Workload::Echo => (
                word!(lang, "Echo", "回显"),
                word!(lang, "Each response returns its request's text.", "每个响应都返回其请求中的文本。"),
            ),
            Workload::UniqueIds => (
                word!(lang, "Uniqueness", "唯一性"),
                word!(lang, "No ID is returned twice.", "同一个 ID 不会返回两次。"),
            ),
            Workload::Broadcast | Workload::GSet => (
                word!(lang, "Eventual delivery", "最终交付"),
                word!(
                    lang,
                    "Reads return only values that clients sent, and the final reads return every acknowledged one.",
                    "读取只返回客户端发送过的值，且最后的读取返回所有已确认的值。"
                ),
            ),
            Workload::GCounter | Workload::PnCounter => (
                word!(lang, "Counter value", "计数器的值"),
                word!(
                    lang,
                    "Reads stay within what the deltas allow, and the final reads count every acknowledged delta once.",
                    "读取结果不超出各增量允许的范围，且最后的读取对每个已确认的增量恰好计数一次。"
                ),
            ),
            Workload::LinKv => (
                word!(lang, "Linearizability", "线性一致性"),
                word!(
                    lang,
                    "Each operation takes effect at one moment between its request and its response.",
                    "每个操作都在其请求与响应之间的某一时刻生效。"
                ),
            ),
            Workload::Kafka => (
                word!(lang, "Log consistency", "日志一致性"),
                word!(
                    lang,
                    "Each message has its own offset, polls return messages in order without gaps, and no acknowledged message is lost.",
                    "每条消息独占一个偏移量，拉取按顺序返回消息且没有遗漏，已确认的消息不会丢失。"
                ),
            ),
            Workload::TxnRwRegister | Workload::TxnListAppend => (
                word!(lang, "Isolation", "隔离性"),
                word!(
                    lang,
                    "The transactions show no anomaly that the chosen consistency models forbid.",
                    "事务不出现所选一致性模型禁止的任何异常。"
                ),
            ),
        };
        Property::client_history(name, statement)
    }
}

/// Deeper values are compared as they were written.
pub(crate) const NESTING_MAX: u8 = 8;

/// The same text for equal values. Numbers keep their digits, because 128-bit IDs may differ only in the last ones.
pub(crate) fn canonical(json: &str, depth: u8) -> String {
    let inner = |value: &RawValue| canonical(value.get(), depth - 1);
    let rewritten = match json.chars().next().filter(|_| depth > 0) {
        Some('"') => json.parse::<Value>().ok().map(|it| it.to_string()),
        Some('[') => serde_json::from_str::<Vec<&RawValue>>(json)
            .ok()
            .map(|items| format!("[{}]", Vec::from_iter(items.into_iter().map(inner)).join(","))),
        Some('{') => serde_json::from_str::<RawFields>(json).ok().map(|fields| {
            let fields =
                fields.into_iter().map(|(name, value)| format!("{}:{}", Value::from(name), inner(value)));
            format!("{{{}}}", Vec::from_iter(fields).join(","))
        }),
        _ => None,
    };
    rewritten.unwrap_or_else(|| json.to_owned())
}
