//! Messages, timers, disk records, commands and operations.

use std::fmt;

use lamplight_protocol::NodeId;
use serde::{Deserialize, Serialize};

use super::keyspace::Lookup;

/// A key, displayed as `k1`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "CacheKey"))]
#[serde(transparent)]
pub struct Key(pub u8);

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "k{}", self.0)
    }
}

/// One version of a row, displayed as `v2`. The default, version 0, means that the row does not exist.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Row {
    /// Every write raises it.
    pub version: u32,
    /// The data.
    pub value: u16,
}

impl Row {
    /// The next version, with this value.
    #[must_use]
    pub fn updated(self, value: u16) -> Row {
        Row { version: self.version.saturating_add(1), value }
    }

    /// Whether the row exists.
    pub fn exists(self) -> bool {
        self.version > 0
    }
}

impl fmt::Display for Row {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.exists() { write!(f, "v{}", self.version) } else { f.write_str("∅") }
    }
}

/// Pairs a response with its request.
pub type Call = u64;

/// The call number of a request that no timer waits for.
pub(crate) const UNTRACKED: Call = 0;

/// A message between nodes.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[non_exhaustive]
pub enum Message {
    /// Memcached's `mg`. The flag asks for a lease on a miss.
    Get(Call, Key, bool),
    /// The response to a get.
    Lookup(Call, Key, Lookup),
    /// Memcached's `ms`, with a lease token if there is one, and a TTL in µs. It has no response.
    Set(Key, Row, Option<u64>, u64),
    /// Memcached's `md`. With a token, it only releases that lease.
    Delete(Call, Key, Option<u64>),
    /// The response to a delete.
    Deleted(Call),
    /// Reads a row from the database, or through a cache node.
    Read(Call, Key),
    /// Writes a value to the database, or through a cache node.
    Write(Call, Key, u16),
    /// Stores a dirty row, if the database still has the version given last.
    Flush(Key, Row, u32),
    /// The response to a read, write or flush. The flag marks a cache hit.
    Row(Call, Key, Row, bool),
    /// Reads all rows, to warm a cache node.
    Scan(Call),
    /// The response to a scan.
    Rows(Call, Vec<(Key, Row)>),
    /// The request was rejected, or its outcome is unknown.
    Error(Call),
    /// The keys that have changed, up to this position of the commit log.
    Invalidate(u64, Vec<Key>),
    /// Acknowledges the invalidations up to this position.
    Invalidated(u64),
    /// The database rejected a flush of this key.
    FlushError(Key),
    /// The cache node's process is not running, so its host refused or reset the connection.
    Refused(Call),
}

pub(crate) const KINDS: [&str; 18] = [
    "Get",
    "Hit",
    "Miss",
    "Lease",
    "Wait",
    "Set",
    "Delete",
    "Deleted",
    "Read",
    "Write",
    "Flush",
    "Row",
    "Scan",
    "Rows",
    "Error",
    "Invalidate",
    "Invalidated",
    "Refused",
];

impl Message {
    pub(crate) fn kind(&self) -> u8 {
        match self {
            Message::Get(..) => 0,
            Message::Lookup(_, _, Lookup::Hit(_)) => 1,
            Message::Lookup(_, _, Lookup::Miss) => 2,
            Message::Lookup(_, _, Lookup::Lease(_)) => 3,
            Message::Lookup(_, _, Lookup::Wait) => 4,
            Message::Set(..) => 5,
            Message::Delete(..) => 6,
            Message::Deleted(_) => 7,
            Message::Read(..) => 8,
            Message::Write(..) => 9,
            Message::Flush(..) => 10,
            Message::Row(..) => 11,
            Message::Scan(_) => 12,
            Message::Rows(..) => 13,
            Message::Error(_) | Message::FlushError(_) => 14,
            Message::Invalidate(..) => 15,
            Message::Invalidated(_) => 16,
            Message::Refused(_) => 17,
        }
    }

    /// The response that rejects this query.
    pub(super) fn rejection(&self) -> Message {
        match *self {
            Message::Flush(key, ..) => Message::FlushError(key),
            _ => Message::Error(self.call()),
        }
    }

    /// The call that the message begins or ends.
    pub(crate) fn call(&self) -> Call {
        match *self {
            Message::Get(call, ..)
            | Message::Lookup(call, ..)
            | Message::Delete(call, ..)
            | Message::Deleted(call)
            | Message::Read(call, _)
            | Message::Write(call, ..)
            | Message::Row(call, ..)
            | Message::Scan(call)
            | Message::Rows(call, _)
            | Message::Error(call)
            | Message::Refused(call) => call,
            Message::Set(..)
            | Message::Flush(..)
            | Message::FlushError(_)
            | Message::Invalidate(..)
            | Message::Invalidated(_) => UNTRACKED,
        }
    }
}

/// A timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Timer {
    /// The next open-loop request arrives.
    Arrival,
    /// This call times out, or its wait for another reader's lease ends.
    Timeout(Call),
    /// The ejection of this cache node ends.
    Rejoin(NodeId),
    /// The next entry expires.
    Expiry,
    /// Dirty rows are due to be flushed.
    Flush,
    /// The query in this slot of the database is done.
    Served(u16),
    /// Unacknowledged invalidations are due to be sent again.
    Resend,
}

pub(crate) const TIMERS: [&str; 7] = ["arrival", "timeout", "rejoin", "expiry", "flush", "served", "resend"];

impl Timer {
    pub(super) fn index(self) -> u8 {
        match self {
            Timer::Arrival => 0,
            Timer::Timeout(_) => 1,
            Timer::Rejoin(_) => 2,
            Timer::Expiry => 3,
            Timer::Flush => 4,
            Timer::Served(_) => 5,
            Timer::Resend => 6,
        }
    }
}

/// A record on disk.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Record {
    /// A write at this position of the commit log. The initial rows have position 0.
    Commit(u64, Key, Row),
    /// Every cache node has acknowledged the invalidations up to this position.
    Invalidated(u64),
    /// What the operator has set: the arrival rate, the percentage of writes, and the TTL in µs.
    Settings(u16, u16, u64),
}

/// A client's request.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "CacheCommand"))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub enum Command {
    /// Reads the row with this key.
    Read(Key),
    /// Creates or updates a row. A retry can apply it again, as another version.
    Write {
        /// The key.
        key: Key,
        /// The new value.
        value: u16,
    },
}

/// The response to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub enum Answer {
    /// The row that was read or written.
    Row(Row),
    /// The request failed. A write may still take effect.
    Unavailable,
}

/// An operator's request.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "CacheOperation"))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Operation {
    /// Sets an application server's arrivals per second, up to 500.
    Rate(u16),
    /// Sets the percentage of an application server's arrivals that are writes.
    Writes(u16),
    /// Sets the TTL of the entries that this node fills from now on, in ms, up to 60,000. With 0, they do not expire.
    Ttl(u16),
    /// Sets the database's service time in percent of normal, from 1, until it restarts.
    Slow(u16),
    /// Makes a cache node load its share of the initial keys with one scan.
    Warm,
    /// Stops a cache node's process, which loses its memory. Its host stays up, and refuses connections.
    Stop,
    /// Starts a stopped cache node's process.
    Start,
}

impl Operation {
    /// Whether its number is within bounds.
    pub(crate) fn is_valid(self) -> bool {
        match self {
            Operation::Rate(rate) => rate <= super::options::RATE_MAX,
            Operation::Writes(percent) => percent <= 100,
            Operation::Ttl(ms) => u64::from(ms) * 1_000 <= super::options::DURATION_US_MAX,
            Operation::Slow(percent) => percent > 0,
            Operation::Warm | Operation::Stop | Operation::Start => true,
        }
    }
}
