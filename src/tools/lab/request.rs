//! The requests of each workload, and the responses that they need.

use std::collections::BTreeMap;

use lamplight_protocol::NodeId;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use crate::body::{Body, KEY_DOES_NOT_EXIST, PRECONDITION_FAILED};
use crate::options::Workload;

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub(crate) enum Request {
    Echo {
        echo: Value,
    },
    Generate,
    Broadcast {
        message: i64,
    },
    Read {
        #[serde(skip_serializing_if = "Option::is_none")]
        key: Option<String>,
    },
    Add {
        delta: i32,
    },
    Insert {
        element: String,
    },
    Remove {
        element: String,
    },
    Transfer {
        to: String,
        amount: i32,
    },
    Snapshot,
    Write {
        key: String,
        value: Value,
    },
    Cas {
        key: String,
        from: Value,
        to: Value,
    },
    Txn {
        id: i64,
    },
    Cancel {
        id: i64,
    },
    Status {
        #[serde(skip_serializing_if = "Option::is_none")]
        id: Option<i64>,
    },
    Propose {
        value: Value,
    },
    /// All requests with one `id` are copies of one operation.
    Increment {
        key: String,
        id: i64,
    },
    /// It may be repeated too.
    Order {
        id: i64,
        amount: u16,
    },
}

#[derive(Clone, Copy, PartialEq, Debug, Default, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum TxnState {
    #[default]
    Unknown,
    Prepared,
    Committed,
    Aborted,
}

#[derive(Clone, PartialEq, Debug, Deserialize)]
pub(crate) struct Transfer {
    pub from: String,
    pub to: String,
    pub amount: i32,
}

/// A successful response. Only the fields that its request needs are set.
#[derive(Clone, PartialEq, Debug, Default, Deserialize)]
#[serde(default)]
pub(crate) struct Response {
    pub echo: Value,
    pub count: i64,
    pub id: u16,
    pub messages: Vec<i64>,
    pub elements: Vec<String>,
    pub balances: BTreeMap<String, i32>,
    pub in_flight: Vec<Transfer>,
    pub value: Value,
    pub state: TxnState,
    pub role: String,
    pub term: u64,
    pub confirmed: bool,
    pub available: i64,
    pub reserved: Vec<i64>,
    pub sold: Vec<i64>,
    /// A compare-and-set found another value.
    pub is_mismatch: bool,
}

pub(crate) enum Failure {
    /// An `error` response. The operation may still take effect.
    Error,
    /// With the shape that was expected.
    Malformed(String),
}

impl Request {
    /// `None` for a request that is not part of the workload. Nothing is checked about it.
    pub(crate) fn of(body: &Body, workload: Workload) -> Option<Request> {
        serde_json::from_str(&body.0)
            .ok()
            .filter(|request: &Request| request.response_fields(workload).is_some())
    }

    pub(crate) fn body(&self) -> Body {
        Body::of(&serde_json::to_value(self).unwrap_or_default())
    }

    /// The names and types of the response's fields.
    fn response_fields(&self, workload: Workload) -> Option<&'static [(&'static str, &'static str)]> {
        use {Request as R, Workload as W};
        Some(match (workload, self) {
            (W::Echo, R::Echo { .. }) => &[("echo", "…"), ("count", "integer")],
            (W::UniqueIds, R::Generate) => &[("id", "0…65535")],
            (W::Broadcast | W::Causal | W::Gossip, R::Read { .. }) => &[("messages", "[integer, …]")],
            (W::Crdt, R::Read { .. }) => &[("count", "integer"), ("elements", "[string, …]")],
            (W::Snapshot, R::Snapshot) => {
                &[("balances", "{ n1: integer, … }"), ("in_flight", "[{ from, to, amount }, …]")]
            }
            (W::Register | W::Replication, R::Read { key: Some(_) }) => &[("value", "… | null")],
            (W::Commit, R::Txn { .. } | R::Cancel { .. } | R::Status { id: Some(_) }) => {
                &[("state", r#""unknown" | "prepared" | "committed" | "aborted""#)]
            }
            (W::Paxos, R::Propose { .. }) => &[("value", "…")],
            (W::Election, R::Status { .. }) => &[("role", "string"), ("term", "integer")],
            (W::Kv, R::Increment { .. } | R::Read { key: Some(_) }) => &[("count", "integer")],
            (W::Saga, R::Order { .. }) => &[("confirmed", "boolean")],
            (W::Saga, R::Read { key: None }) => {
                &[("available", "integer"), ("reserved", "[integer, …]"), ("sold", "[integer, …]")]
            }
            (W::Broadcast | W::Causal | W::Gossip, R::Broadcast { .. })
            | (W::Crdt, R::Add { .. } | R::Insert { .. } | R::Remove { .. })
            | (W::Snapshot, R::Transfer { .. })
            | (W::Register | W::Replication, R::Write { .. })
            | (W::Replication, R::Cas { .. }) => &[],
            _ => return None,
        })
    }

    pub(crate) fn read_response(&self, body: &Body, workload: Workload) -> Result<Response, Failure> {
        let mut fields = body.fields();
        if body.kind() == "error" {
            return match (self, fields.get("code").and_then(Value::as_u64)) {
                (Request::Read { key: Some(_) }, Some(KEY_DOES_NOT_EXIST)) => Ok(Response::default()),
                (Request::Cas { .. }, Some(KEY_DOES_NOT_EXIST | PRECONDITION_FAILED)) => {
                    Ok(Response { is_mismatch: true, ..Response::default() })
                }
                _ => Err(Failure::Error),
            };
        }
        let (kind, needed) = (self.body().kind() + "_ok", self.response_fields(workload).unwrap_or_default());
        let found: Option<Map<_, _>> = needed.iter().map(|(name, _)| fields.remove_entry(*name)).collect();
        found
            .filter(|_| body.kind() == kind)
            .and_then(|found| serde_json::from_value(found.into()).ok())
            .ok_or_else(|| {
                let shapes = Vec::from_iter(needed.iter().map(|(name, shape)| format!(", {name}: {shape}")));
                Failure::Malformed(format!("{{ type: \"{kind}\"{} }}", shapes.concat()))
            })
    }

    /// A random request to a node. `serial` is unique in the run and grows with time. `bits` are random.
    pub(crate) fn draw(
        workload: Workload,
        node: NodeId,
        nodes: u16,
        serial: u32,
        bits: u32,
    ) -> Option<Request> {
        use {Request as R, Workload as W};
        let (choice, rest) = (bits % 8, bits / 8);
        let element = || if rest % 2 == 0 { "a" } else { "b" }.to_owned();
        let key = if workload == W::Kv && rest % 4 == 3 { "y" } else { "x" }.to_owned();
        // Requests that are close in time concern the same transaction.
        let id = i64::from(serial / 6) + 1;
        Some(match (workload, choice) {
            (W::None, _) => return None,
            (W::Echo, _) => R::Echo { echo: element().into() },
            (W::UniqueIds, _) => R::Generate,
            (W::Broadcast | W::Causal, 0..3) | (W::Gossip, 0..4) => R::Broadcast { message: serial.into() },
            (W::Crdt, 0..2) => R::Add { delta: (1 + rest % 5) as i32 * if choice == 0 { -1 } else { 2 } },
            (W::Crdt, 2..4) => R::Insert { element: element() },
            (W::Crdt, 4) => R::Remove { element: element() },
            (W::Saga, _) if node.0 == 0 => {
                // Neighboring serials repeat an order. n2 has too little stock for 150 units, or for 55 twice.
                let id = serial / 2;
                R::Order { id: id.into(), amount: *[1, 55, 2, 150, 3, 1, 2].get(id as usize % 7)? }
            }
            (W::Broadcast | W::Causal | W::Crdt | W::Gossip | W::Saga, _) => R::Read { key: None },
            (W::Snapshot, 0..4) if node.0 == 0 => R::Snapshot,
            (W::Snapshot, _) => {
                let to = NodeId((node.0 + 1 + rest as u16 % nodes.saturating_sub(1).max(1)) % nodes.max(1));
                R::Transfer { to: to.to_string(), amount: (1 + serial % 30) as i32 }
            }
            (W::Register | W::Replication, 0..3) => R::Write { key, value: serial.into() },
            (W::Replication, 3) => {
                R::Cas { key, from: serial.saturating_sub(1 + rest % 6).into(), to: serial.into() }
            }
            (W::Kv, 0..4) => R::Increment { key, id: serial.into() },
            (W::Register | W::Replication | W::Kv, _) => R::Read { key: Some(key) },
            (W::Commit, _) if node.0 == 0 => R::Txn { id },
            (W::Commit, 0..2) => R::Cancel { id },
            (W::Commit, _) => R::Status { id: Some(id) },
            (W::Paxos, _) => R::Propose { value: serial.into() },
            (W::Election, _) => R::Status { id: None },
        })
    }

    /// What to ask a node after the faults, so that a program which has stalled or diverged does not pass.
    /// `next_serial` is above every serial that was drawn, and may be the same for all nodes.
    pub(crate) fn probes(workload: Workload, node: NodeId, nodes: u16, next_serial: u32) -> Vec<Request> {
        use {Request as R, Workload as W};
        let serial = next_serial + u32::from(node.0);
        let transactions = i64::from(next_serial.saturating_sub(1) / 6) + 1;
        match (workload, node.0) {
            (W::Commit, 0) => vec![R::Txn { id: transactions + 1 }],
            (W::Commit, _) => (1..=transactions).map(|id| R::Status { id: Some(id) }).collect(),
            (W::Snapshot, 0) => vec![R::Snapshot],
            (W::Kv, _) => vec![
                R::Increment { key: "x".to_owned(), id: serial.into() },
                R::Read { key: Some("y".to_owned()) },
            ],
            (W::Saga, 0) => vec![R::Order { id: serial.into(), amount: 1 }],
            // These bits draw a workload's read, or else its only request.
            _ => Vec::from_iter(R::draw(workload, node, nodes, serial, 7)),
        }
    }
}
