//! Maelstrom's workloads (its `doc/workloads.md`): the requests, and the responses that they need.

pub(crate) mod check;

use std::collections::{BTreeMap, BTreeSet};

use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::property::Property;
use lamplight_scene::{Lang, word};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use serde_json::value::RawValue;

use crate::body::{Answer, Body, FINAL_TARGET, KEY_DOES_NOT_EXIST, PRECONDITION_FAILED};

/// After any other error code, the operation may have happened (Maelstrom's `doc/protocol.md`).
const DEFINITE_ERRORS: [u64; 9] = [1, 10, 11, 12, 14, 20, 21, 22, 30];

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
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub(crate) enum Request {
    Echo {
        echo: String,
    },
    Generate,
    Broadcast {
        message: u32,
    },
    Add(Addend),
    Read {
        #[serde(skip_serializing_if = "Option::is_none")]
        key: Option<u32>,
    },
    Write {
        key: u32,
        value: u32,
    },
    Cas {
        key: u32,
        from: u32,
        to: u32,
    },
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(untagged)]
pub(crate) enum Addend {
    Set { element: u32 },
    Counter { delta: i8 },
}

/// How an operation ended.
#[derive(PartialEq, Debug)]
pub(crate) enum Reply {
    Done,
    /// Canonical JSON text.
    Value(String),
    Members(BTreeSet<i64>),
    Count(i64),
    /// A compare-and-set found another value.
    Mismatch,
    /// It had no effect.
    Failed,
    /// It may take effect at any later time.
    Unknown,
    /// With the shape that was expected.
    Malformed(String),
}

impl Request {
    pub(crate) fn of(body: &Body) -> Option<Request> {
        serde_json::from_str(&body.0).ok()
    }

    pub(crate) fn body(&self) -> Body {
        Body::of(&serde_json::to_value(self).unwrap_or_default())
    }
}

pub(crate) fn is_final(command: &Body) -> bool {
    command.fields().contains_key(FINAL_TARGET)
}

/// A client stays with one node, except for the final requests, which must reach every node.
pub(crate) fn target(nodes: u16, client: ClientId, command: &Body) -> NodeId {
    let index = command.fields().get(FINAL_TARGET).and_then(Value::as_u64).unwrap_or(client.0.into());
    NodeId((index % u64::from(nodes.max(1))) as u16)
}

impl Workload {
    /// A random request. `serial` is unique in the run. Saved tapes depend on the result.
    pub(crate) fn draw(self, serial: u32, keys: u16, bits: u32) -> Request {
        let (choice, small, key) = (bits % 4, bits / 4 % 25, bits / 100 % u32::from(keys.max(1)));
        match (self, choice) {
            (Workload::Echo, _) => Request::Echo { echo: format!("Please echo {serial}") },
            (Workload::UniqueIds, _) => Request::Generate,
            (Workload::LinKv, 0..2) => Request::Read { key: Some(key) },
            // Unique values show which write a read saw. A comparison succeeds often only among few values.
            (Workload::LinKv, _) if key % 2 == 1 => Request::Write { key, value: serial },
            (Workload::LinKv, 2) => Request::Write { key, value: small % 5 },
            (Workload::LinKv, _) => Request::Cas { key, from: small % 5, to: small / 5 },
            (_, 0..2) => Request::Read { key: None },
            (Workload::Broadcast, _) => Request::Broadcast { message: serial },
            (Workload::GSet, _) => Request::Add(Addend::Set { element: serial }),
            (Workload::GCounter, _) => Request::Add(Addend::Counter { delta: 1 + small as i8 % 5 }),
            (Workload::PnCounter, _) => Request::Add(Addend::Counter { delta: small as i8 % 11 - 5 }),
        }
    }

    pub(crate) fn reply(self, request: &Request, answer: &Answer) -> Reply {
        let Answer::Response(body) = answer else { return Reply::Unknown };
        let fields: RawFields = serde_json::from_str(&body.0).unwrap_or_default();
        let field = |name: &str| fields.get(name).map(|it| it.get());
        let kind: String = field("type").and_then(|it| serde_json::from_str(it).ok()).unwrap_or_default();
        if kind == "error" {
            return match (request, field("code").and_then(|it| it.parse().ok())) {
                (Request::Read { key: Some(_) }, Some(KEY_DOES_NOT_EXIST)) => Reply::Value("null".to_owned()),
                (Request::Cas { .. }, Some(KEY_DOES_NOT_EXIST | PRECONDITION_FAILED)) => Reply::Mismatch,
                (_, Some(code)) if DEFINITE_ERRORS.contains(&code) => Reply::Failed,
                _ => Reply::Unknown,
            };
        }
        let value = |name| field(name).map(|it| Reply::Value(canonical(it, NESTING_MAX)));
        // Go writes an empty slice as null.
        let members = |name| {
            serde_json::from_str::<Option<_>>(field(name)?)
                .ok()
                .map(|it| Reply::Members(it.unwrap_or_default()))
        };
        let (reply, shape) = match (self, request) {
            (_, Request::Echo { .. }) => (value("echo"), ", echo: …"),
            (_, Request::Generate) => (value("id"), ", id: …"),
            (Workload::Broadcast, Request::Read { .. }) => (members("messages"), ", messages: [integer, …]"),
            (Workload::GSet, Request::Read { .. }) => (members("value"), ", value: [integer, …]"),
            (Workload::LinKv, Request::Read { .. }) => (value("value"), ", value: …"),
            (_, Request::Read { .. }) => {
                (field("value").and_then(|it| it.parse().ok()).map(Reply::Count), ", value: integer")
            }
            _ => (Some(Reply::Done), ""),
        };
        let expected = request.body().kind() + "_ok";
        reply
            .filter(|_| kind == expected)
            .unwrap_or_else(|| Reply::Malformed(format!("{{ type: \"{expected}\"{shape} }}")))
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
