//! Translates between a program's messages and the simulator's addresses.

use lamplight_protocol::NodeId;
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};
use serde_json::value::{RawValue, to_raw_value};

use super::{Printer, Settings};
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
    on_send: Option<Printer>,
    on_receive: Option<Printer>,
}

/// Whether this ID belongs to a client or a service.
pub fn is_reserved(id: &str) -> bool {
    id.strip_prefix('c').is_some_and(|it| it.parse::<u16>().is_ok())
        || SERVICES.iter().any(|it| it.name() == id)
}

impl Directory {
    pub(super) fn new(settings: &Settings) -> Directory {
        Directory {
            nodes: settings.node_ids(),
            services: Vec::new(),
            types: Vec::new(),
            on_send: settings.on_send,
            on_receive: settings.on_receive,
        }
    }

    fn log_send(&self, message: &Envelope) {
        self.on_send.inspect(|print| print(&format!("send {}", json(message))));
    }

    fn log_receive(&self, message: &Envelope) {
        self.on_receive.inspect(|print| print(&format!("recv {}", json(message))));
    }

    /// A message from or to a client arrives as it is sent.
    pub(super) fn log_both(&self, message: &Envelope) {
        self.log_send(message);
        self.log_receive(message);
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
        let message = Envelope { src, dest: self.name(to), body };
        match index_of(from, 'c') {
            Some(_) => self.log_both(&message),
            None => self.log_receive(&message),
        }
        message
    }

    pub(super) fn outgoing(&mut self, from: NodeId, message: Envelope) -> Result<Action, ProgramError> {
        match index_of(&message.dest, 'c') {
            Some(_) => self.log_both(&message),
            None => self.log_send(&message),
        }
        let forwarded = (message.src != self.name(from)).then(|| to_raw_value(&message.src).ok()).flatten();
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
