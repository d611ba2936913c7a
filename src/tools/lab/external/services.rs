//! The stores and the timestamp oracle that programs may call (Maelstrom's `doc/services.md`).

use std::collections::{BTreeMap, VecDeque};
use std::ops::ControlFlow::{self, Break, Continue};

use lamplight_sim::random::Stream;

use super::directory::{Envelope, json};
use crate::body::{KEY_DOES_NOT_EXIST, PRECONDITION_FAILED};
use crate::maelstrom::{NESTING_MAX, canonical};
use crate::tape::Service;
use crate::text::{VALUE_CHARS_MAX, clipped};

/// A read of seq-kv may miss fewer writes than this, as in Maelstrom.
const STALE_WRITES_MAX: u64 = 32;
const NOT_SUPPORTED: u64 = 10;
const MALFORMED_REQUEST: u64 = 12;
const STREAM: u64 = 1 << 44;

/// The last versions of each key: the number of the write, and the value as canonical JSON. The tape's size bounds it.
type Versions = BTreeMap<String, VecDeque<(u64, String)>>;

pub(super) struct Store {
    service: Service,
    versions: Versions,
    /// The second replica of lww-kv.
    other: Versions,
    writes: u64,
    /// The latest write that each client of seq-kv has seen.
    seen: BTreeMap<String, u64>,
    stream: Stream,
}

enum Response {
    Value(String),
    Timestamp(u64),
    Written,
    Error(u64, String),
}

enum Operation {
    Read,
    Write(String),
    Cas { from: String, to: String, creates: bool },
}

impl Operation {
    /// Continues with the value to write. The errors have Maelstrom's texts, because some programs read them.
    fn apply(&self, current: Option<&str>) -> ControlFlow<Response, &str> {
        match (self, current) {
            (Operation::Read, Some(value)) => Break(Response::Value(value.to_owned())),
            (Operation::Read | Operation::Cas { creates: false, .. }, None) => {
                Break(Response::Error(KEY_DOES_NOT_EXIST, "key does not exist".to_owned()))
            }
            (Operation::Cas { from, .. }, Some(value)) if value != from => {
                let [value, from] = [value, from].map(|it| clipped(it, VALUE_CHARS_MAX));
                Break(Response::Error(PRECONDITION_FAILED, format!("current value {value} is not {from}")))
            }
            (Operation::Write(value) | Operation::Cas { to: value, .. }, _) => Continue(value),
        }
    }
}

impl Store {
    pub(super) fn new(service: Service, seed: u64) -> Store {
        let stream = Stream::new(seed, STREAM + service as u64);
        Store {
            service,
            versions: Versions::new(),
            other: Versions::new(),
            writes: 0,
            seen: BTreeMap::new(),
            stream,
        }
    }

    /// The body of the response, as JSON.
    pub(super) fn respond(&mut self, request: &Envelope) -> String {
        let kind: String = request.field("type").unwrap_or_default();
        let malformed = Response::Error(MALFORMED_REQUEST, "a field is missing".to_owned());
        let fields = match self.execute(&kind, request).unwrap_or(malformed) {
            Response::Value(value) => format!(r#""type":"read_ok","value":{value}"#),
            Response::Timestamp(ts) => format!(r#""type":"ts_ok","ts":{ts}"#),
            Response::Written => format!(r#""type":"{kind}_ok""#),
            Response::Error(code, text) => format!(r#""type":"error","code":{code},"text":{}"#, json(&text)),
        };
        format!(r#"{{{fields},"in_reply_to":{}}}"#, request.body.get("msg_id").map_or("null", |it| it.get()))
    }

    fn execute(&mut self, kind: &str, request: &Envelope) -> Option<Response> {
        let field = |name: &str| request.body.get(name).map(|it| canonical(it.get(), NESTING_MAX));
        match (self.service == Service::LinTso, kind) {
            (true, "ts") => {
                self.writes += 1;
                return Some(Response::Timestamp(self.writes - 1));
            }
            (false, "read" | "write" | "cas") => {}
            _ => return Some(Response::Error(NOT_SUPPORTED, "unknown request type".to_owned())),
        }
        let key = field("key")?;
        if self.service == Service::LwwKv {
            self.choose_replica(&key);
        }
        let operation = match kind {
            "read" => Operation::Read,
            "write" => Operation::Write(field("value")?),
            _ => Operation::Cas {
                from: field("from").unwrap_or_else(|| "null".to_owned()),
                to: field("to")?,
                creates: request.field("create_if_not_exists") == Some(true),
            },
        };
        let seen = self.seen.entry(request.src.clone()).or_default();
        let versions = self.versions.entry(key).or_default();
        let value_at =
            |time: u64| versions.iter().rfind(|(write, _)| *write <= time).map(|(_, value)| value.as_str());
        // Any operation that changes nothing in an old state may run there (`Sequential` in `service.clj`).
        if self.service == Service::SeqKv {
            *seen =
                self.stream.between(self.writes.saturating_sub(STALE_WRITES_MAX - 1).max(*seen), self.writes);
            match operation.apply(value_at(*seen)) {
                Break(response) => return Some(response),
                Continue(value) if Some(value) == value_at(*seen) => return Some(Response::Written),
                Continue(_) => *seen = self.writes,
            }
        }
        let value = match operation.apply(value_at(self.writes)) {
            Break(response) => return Some(response),
            Continue(value) => value.to_owned(),
        };
        self.writes += 1;
        *seen = self.writes;
        if versions.len() as u64 == STALE_WRITES_MAX {
            versions.pop_front();
        }
        versions.push_back((self.writes, value));
        Some(Response::Written)
    }

    /// Either replica serves a request, and sometimes first learns of a later write at the other.
    fn choose_replica(&mut self, key: &str) {
        if self.stream.chance(500_000) {
            std::mem::swap(&mut self.versions, &mut self.other);
        }
        let own = self.versions.entry(key.to_owned()).or_default();
        if let Some(later) =
            self.other.get(key).filter(|it| it.back() > own.back() && self.stream.chance(250_000))
        {
            own.clone_from(later);
        }
    }
}
