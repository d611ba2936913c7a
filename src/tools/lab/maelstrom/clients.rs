//! What the clients remember between requests. The monitor keeps it, so that a replay sends the same requests.

use lamplight_protocol::ClientId;
use serde::{Deserialize, Serialize};

use super::consumers::Consumers;
use super::{Generator, Reply, Request, Workload, final_target, format_1_requests};
use crate::body::Body;
use crate::tape::Tape;

/// Stands for a random request until [`Clients::prepare`] draws it. No step shows one.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Undrawn {
    keys: u16,
    bits: u32,
}

/// A client's next command in a run whose requests are not scripted. `count` numbers the client's commands.
pub(crate) fn next_command(tape: &Tape, client: ClientId, count: u32, keys: u16, bits: u32) -> Body {
    match tape.options {
        Some(_) => Body::of(&serde_json::json!(Undrawn { keys, bits })),
        None => format_1_requests::draw(tape.workload, client, count, keys, bits).body(),
    }
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Clients {
    generator: Generator,
    consumers: Option<Consumers>,
}

impl Clients {
    pub(crate) fn new(tape: &Tape) -> Clients {
        Clients {
            generator: Generator::new(tape.workload, &tape.options.clone().unwrap_or_default()),
            consumers: (tape.workload == Workload::Kafka).then(Consumers::default),
        }
    }

    /// The command as it is sent.
    pub(crate) fn prepare(&mut self, client: ClientId, mut command: Body) -> Body {
        if let Ok(Undrawn { keys, bits }) = serde_json::from_str(&command.0) {
            command = self.generator.draw(keys, bits);
        }
        if let Some(consumers) = &mut self.consumers
            && let Some(request) = Request::of(&command)
        {
            return match final_target(&command) {
                Some(node) => consumers.final_poll(client, node),
                None => consumers.prepare(client, request).body(),
            };
        }
        command
    }

    /// Returns the request that continues the operation.
    pub(crate) fn receive(&mut self, client: ClientId, request: &Request, reply: &Reply) -> Option<Body> {
        self.consumers.as_mut()?.receive(client, request, reply)
    }
}
