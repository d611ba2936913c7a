//! What a client asks.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::body::{Body, FINAL_TARGET};

/// The name of one of kafka's logs.
pub(crate) type LogKey = Arc<str>;
pub(crate) type Offsets = BTreeMap<LogKey, i64>;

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
    Send {
        key: LogKey,
        msg: u32,
    },
    Poll {
        offsets: Offsets,
    },
    CommitOffsets {
        offsets: Offsets,
    },
    ListCommittedOffsets {
        keys: Vec<LogKey>,
    },
    Txn {
        txn: Vec<MicroRequest>,
    },
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(untagged)]
pub(crate) enum Addend {
    Set { element: u32 },
    Counter { delta: i8 },
}

/// With its key, and the value that it writes.
pub(crate) type MicroRequest = (Access, u32, Option<u32>);

#[derive(Clone, Copy, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) enum Access {
    #[serde(rename = "r")]
    Read,
    #[serde(rename = "w")]
    Write,
    #[serde(rename = "append")]
    Append,
}

/// The `type` of a request.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Function {
    Echo,
    Generate,
    Broadcast,
    Add,
    Read,
    Write,
    Cas,
    Send,
    Poll,
    CommitOffsets,
    ListCommittedOffsets,
    Txn,
}

impl fmt::Display for Function {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        self.serialize(f)
    }
}

impl fmt::Display for Access {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        self.serialize(f)
    }
}

impl Request {
    pub(crate) fn of(body: &Body) -> Option<Request> {
        serde_json::from_str(&body.0).ok()
    }

    pub(crate) fn body(&self) -> Body {
        Body::of(&serde_json::to_value(self).unwrap_or_default())
    }

    /// As a final request to this node.
    pub(super) fn final_body(&self, node: u16) -> Body {
        let mut fields = self.body().fields();
        fields.insert(FINAL_TARGET.to_owned(), node.into());
        Body::of(&fields.into())
    }

    pub(crate) fn function(&self) -> Function {
        match self {
            Request::Echo { .. } => Function::Echo,
            Request::Generate => Function::Generate,
            Request::Broadcast { .. } => Function::Broadcast,
            Request::Add(_) => Function::Add,
            Request::Read { .. } => Function::Read,
            Request::Write { .. } => Function::Write,
            Request::Cas { .. } => Function::Cas,
            Request::Send { .. } => Function::Send,
            Request::Poll { .. } => Function::Poll,
            Request::CommitOffsets { .. } => Function::CommitOffsets,
            Request::ListCommittedOffsets { .. } => Function::ListCommittedOffsets,
            Request::Txn { .. } => Function::Txn,
        }
    }

    /// Whether it gives the checker something new to look for.
    pub(crate) fn is_update(&self) -> bool {
        match self {
            Request::Read { .. }
            | Request::Poll { .. }
            | Request::CommitOffsets { .. }
            | Request::ListCommittedOffsets { .. } => false,
            Request::Txn { txn } => txn.iter().any(|(access, ..)| *access != Access::Read),
            _ => true,
        }
    }

    /// The value that it adds to a set.
    pub(super) fn element(&self) -> Option<i64> {
        match *self {
            Request::Broadcast { message: value } | Request::Add(Addend::Set { element: value }) => {
                Some(value.into())
            }
            _ => None,
        }
    }
}
