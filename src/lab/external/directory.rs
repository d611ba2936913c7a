//! Translates between a program's messages and the simulator's addresses.

use lamplight_protocol::NodeId;
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};
use serde_json::value::{RawValue, to_raw_value};

use crate::body::FINAL_TARGET;
use crate::guest::output::{Action, ErrorKind, ProgramError};
use crate::maelstrom::RawFields;
use crate::tape::Service;

pub(super) const SERVICES: [Service; 4] = [Service::LinKv, Service::SeqKv, Service::LwwKv, Service::LinTso];
/// A program may send under another name, as when it forwards a request. In transit, that name is in this field.
const FORWARDED: &str = "_src";
/// More than a run has kinds of message.
const TYPES_MAX: usize = 64;

#[derive(Serialize, Deserialize)]
pub(super) struct Envelope<'a> {
    pub src: String,
    pub dest: String,
    #[serde(borrow)]
    pub body: RawFields<'a>,
}

impl<'a> Envelope<'a> {
    pub(super) fn field<T: Deserialize<'a>>(&self, name: &str) -> Option<T> {
        serde_json::from_str(self.body.get(name).copied()?.get()).ok()
    }
}

pub(super) fn json(value: &impl Serialize) -> String {
    serde_json::to_string(value).unwrap_or_default()
}

/// Reads a line of a program's output.
pub(super) fn parse<'a, T: Deserialize<'a>>(line: &'a str) -> Result<T, ProgramError> {
    serde_json::from_str(line).map_err(|error| match serde_json::from_str::<IgnoredAny>(line) {
        Ok(_) => ProgramError::new(ErrorKind::Protocol, &format!("{error} of {line}")),
        Err(_) => ProgramError::new(ErrorKind::NotJson, line),
    })
}

pub(super) struct Directory {
    /// The program's names for its nodes.
    pub nodes: Vec<String>,
    /// In the order of their first use, so that a tape can leave out the others.
    pub services: Vec<Service>,
    pub types: Vec<String>,
}

impl Directory {
    /// Maelstrom counts nodes from n0, and the labs from n1.
    pub(super) fn new(nodes: u16, lock_step: bool) -> Directory {
        let nodes = (0..nodes).map(|node| format!("n{}", node + u16::from(lock_step))).collect();
        Directory { nodes, services: Vec::new(), types: Vec::new() }
    }

    fn names(&self) -> impl Iterator<Item = &str> {
        self.nodes.iter().map(String::as_str).chain(self.services.iter().map(|it| it.name()))
    }

    pub(super) fn name(&self, node: NodeId) -> String {
        self.names().nth(node.index()).unwrap_or_default().to_owned()
    }

    /// A message from the simulator's address `from`, as the program sees it.
    pub(super) fn incoming<'a>(&self, from: &str, to: NodeId, body: &'a RawValue) -> Envelope<'a> {
        let mut body: RawFields = serde_json::from_str(body.get()).unwrap_or_default();
        let src = match index_of(from, 'n') {
            Some(node) => body
                .remove(FORWARDED)
                .and_then(|it| serde_json::from_str(it.get()).ok())
                .unwrap_or_else(|| self.name(NodeId(node))),
            None => {
                body.remove(FINAL_TARGET);
                from.to_owned()
            }
        };
        Envelope { src, dest: self.name(to), body }
    }

    pub(super) fn outgoing(&mut self, from: NodeId, message: Envelope) -> Result<Action, ProgramError> {
        let forwarded = to_raw_value(&message.src).ok().filter(|_| message.src != self.name(from));
        let (kind, request) =
            (message.field::<String>("type").unwrap_or_default(), message.field("in_reply_to"));
        let Envelope { dest, mut body, .. } = message;
        if let Some(client) = index_of(&dest, 'c') {
            body.remove("in_reply_to");
            // No request has the number 0, so the client ignores a message that responds to none.
            return Ok(Action::Reply { client, request: request.unwrap_or(0), body: json(&body).into() });
        }
        let unused = SERVICES.into_iter().find(|it| it.name() == dest && !self.services.contains(it));
        self.services.extend(unused);
        let node = self.names().position(|name| name == dest).ok_or_else(|| {
            ProgramError::new(
                ErrorKind::Protocol,
                &format!("its dest {dest:?} is not a node, a client or a service"),
            )
        })?;
        body.extend(forwarded.as_deref().map(|src| (FORWARDED.to_owned(), src)));
        if self.types.len() < TYPES_MAX && !self.types.contains(&kind) {
            self.types.push(kind.clone());
        }
        Ok(Action::Send { node: node as u16, kind, body: json(&body).into() })
    }
}

/// 0 for `n1` or `c1`.
fn index_of(address: &str, prefix: char) -> Option<u16> {
    address.strip_prefix(prefix)?.parse::<u16>().ok()?.checked_sub(1)
}
