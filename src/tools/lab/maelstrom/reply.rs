//! What a response means, and the shape that it needs.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use lamplight_history::Value;
use lamplight_history::transactions::MicroOp;
use serde::de::DeserializeOwned;

use super::request::{Access, LogKey, MicroRequest, Offsets};
use super::{NESTING_MAX, RawFields, Request, Workload, canonical};
use crate::body::{Answer, KEY_DOES_NOT_EXIST, PRECONDITION_FAILED};
use crate::tape::Tape;

/// After any other error code, the operation may have happened (Maelstrom's `doc/protocol.md`).
const DEFINITE_ERRORS: [u64; 9] = [1, 10, 11, 12, 14, 20, 21, 22, 30];
const ROUTING_FIELDS: [&str; 3] = ["type", "msg_id", "in_reply_to"];

/// For each log, offsets with their messages.
pub(crate) type Polled = BTreeMap<LogKey, Vec<(i64, i64)>>;

/// How an operation ended.
#[derive(PartialEq, Debug)]
pub(crate) enum Reply {
    Done,
    /// Canonical JSON text.
    Value(String),
    Members(BTreeSet<i64>),
    Count(i64),
    Offset(i64),
    Polled(Polled),
    Listed(Offsets),
    Txn(Arc<[MicroOp]>),
    /// A read found no such key.
    Absent,
    /// A compare-and-set found another value.
    Mismatch,
    /// It had no effect.
    Failed,
    /// It may take effect at any later time.
    Unknown,
    Malformed(Defect),
}

#[derive(PartialEq, Debug)]
pub(crate) enum Defect {
    /// With the shape that was expected.
    Shape(String),
    ExtraField(String),
    /// The response has other micro-operations than the request.
    OtherTransaction,
}

/// Jepsen's `:ok`, `:fail` and `:info`.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum Outcome {
    Ok,
    Failed,
    Unknown,
}

impl Reply {
    pub(crate) fn of(tape: &Tape, request: &Request, answer: &Answer) -> Reply {
        let Answer::Response(body) = answer else { return Reply::Unknown };
        let fields: RawFields = serde_json::from_str(&body.0).unwrap_or_default();
        let field = |name: &str| fields.get(name).map(|it| it.get());
        let kind: String = field("type").and_then(parse).unwrap_or_default();
        if kind == "error" {
            return match (request, field("code").and_then(parse)) {
                (Request::Read { key: Some(_) }, Some(KEY_DOES_NOT_EXIST)) => Reply::Absent,
                (Request::Cas { .. }, Some(KEY_DOES_NOT_EXIST | PRECONDITION_FAILED)) => Reply::Mismatch,
                (_, Some(code)) if DEFINITE_ERRORS.contains(&code) => Reply::Failed,
                _ => Reply::Unknown,
            };
        }
        let result = result_field(tape.workload, request);
        let reply = result.map_or(Some(Reply::Done), |(name, _)| read(tape.workload, request, field(name)?));
        let expected = format!("{}_ok", request.function());
        let Some(reply) = reply.filter(|_| kind == expected) else {
            let shape = result.map(|(name, shape)| format!(", {name}: {shape}")).unwrap_or_default();
            return Reply::Malformed(Defect::Shape(format!("{{ type: \"{expected}\"{shape} }}")));
        };
        // Maelstrom's schemas are closed (`client.clj`). A lock-step program follows the labs, whose schemas are open.
        let is_closed = tape.options.is_some() && !tape.lock_step;
        let is_known = |name: &str| ROUTING_FIELDS.contains(&name) || result.is_some_and(|it| it.0 == name);
        let extra = fields.into_keys().find(|name| is_closed && !is_known(name));
        extra.map_or(reply, |name| Reply::Malformed(Defect::ExtraField(name)))
    }

    pub(crate) fn outcome(&self) -> Outcome {
        match self {
            Reply::Absent | Reply::Mismatch | Reply::Failed => Outcome::Failed,
            Reply::Unknown | Reply::Malformed(_) => Outcome::Unknown,
            _ => Outcome::Ok,
        }
    }

    /// Whether the node executed the request, even if its result is an error.
    pub(crate) fn is_served(&self) -> bool {
        self.outcome() == Outcome::Ok || matches!(self, Reply::Absent | Reply::Mismatch)
    }
}

fn parse<T: DeserializeOwned>(json: &str) -> Option<T> {
    serde_json::from_str(json).ok()
}

/// The name and the shape of the field that has the result.
fn result_field(workload: Workload, request: &Request) -> Option<(&'static str, &'static str)> {
    Some(match (workload, request) {
        (_, Request::Echo { .. }) => ("echo", "…"),
        (_, Request::Generate) => ("id", "…"),
        (Workload::Broadcast, Request::Read { .. }) => ("messages", "[integer, …]"),
        (Workload::GSet, Request::Read { .. }) => ("value", "[integer, …]"),
        (Workload::LinKv, Request::Read { .. }) => ("value", "…"),
        (_, Request::Read { .. }) => ("value", "integer"),
        (_, Request::Send { .. }) => ("offset", "integer"),
        (_, Request::Poll { .. }) => ("msgs", "{ key: [[offset, msg], …], … }"),
        (_, Request::ListCommittedOffsets { .. }) => ("offsets", "{ key: integer, … }"),
        (Workload::TxnListAppend, Request::Txn { .. }) => {
            ("txn", r#"[["r", key, [value, …] | null] | ["append", key, value], …]"#)
        }
        (_, Request::Txn { .. }) => ("txn", r#"[["r" | "w", key, value], …]"#),
        _ => return None,
    })
}

/// Any list may be null, which is how Go writes an empty slice.
fn read(workload: Workload, request: &Request, json: &str) -> Option<Reply> {
    match (workload, request) {
        (Workload::Broadcast | Workload::GSet, Request::Read { .. }) => {
            parse(json).map(Option::unwrap_or_default).map(Reply::Members)
        }
        (Workload::GCounter | Workload::PnCounter, Request::Read { .. }) => {
            json.parse().ok().map(Reply::Count)
        }
        (_, Request::Send { .. }) => parse(json).map(Reply::Offset),
        (_, Request::Poll { .. }) => {
            let logs: BTreeMap<_, Option<_>> = parse(json)?;
            Some(Reply::Polled(logs.into_iter().map(|(key, log)| (key, log.unwrap_or_default())).collect()))
        }
        (_, Request::ListCommittedOffsets { .. }) => parse(json).map(Reply::Listed),
        (_, Request::Txn { txn }) => transaction(workload, txn, parse(json)?),
        _ => Some(Reply::Value(canonical(json, NESTING_MAX))),
    }
}

fn transaction(
    workload: Workload,
    asked: &[MicroRequest],
    returned: Vec<(Access, u32, Value)>,
) -> Option<Reply> {
    let is_same = asked.len() == returned.len()
        && asked.iter().zip(&returned).all(|(&(access, key, written), found)| {
            (access, key) == (found.0, found.1)
                && written.is_none_or(|it| found.2 == Value::Integer(it.into()))
        });
    if !is_same {
        return Some(Reply::Malformed(Defect::OtherTransaction));
    }
    let operations = returned.into_iter().map(|(access, key, value)| {
        let needs_list = workload == Workload::TxnListAppend && access == Access::Read;
        (!needs_list || matches!(value, Value::Nil | Value::List(_))).then(|| micro_op(access, key, value))
    });
    operations.collect::<Option<_>>().map(Reply::Txn)
}

fn micro_op(access: Access, key: u32, value: Value) -> MicroOp {
    let key = Value::Integer(key.into());
    if access == Access::Read { MicroOp::Read { key, value } } else { MicroOp::Write { key, value } }
}

/// A transaction whose reads have no results.
pub(super) fn unanswered(txn: &[MicroRequest]) -> Arc<[MicroOp]> {
    let value = |written: Option<u32>| written.map_or(Value::Nil, |it| Value::Integer(it.into()));
    txn.iter().map(|&(access, key, written)| micro_op(access, key, value(written))).collect()
}
