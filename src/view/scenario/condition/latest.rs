//! What a script claims about a client is about the client's latest command. A response to an earlier one proves nothing.

use super::{Condition, Operand, Test, Whom};
use crate::protocol::Participant;
use crate::sim::client::Client;

/// How far a client is with its commands.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ClientProgress {
    /// How many commands it has been given, including those in its queue.
    given: u64,
    ended: u64,
}

impl ClientProgress {
    /// How far this client is now.
    pub fn of<P: Participant>(client: &Client<P>) -> ClientProgress {
        ClientProgress { given: client.issued + client.waiting.len() as u64, ended: client.done }
    }

    fn is_waiting(self) -> bool {
        self.ended < self.given
    }
}

impl Test {
    fn reads_response(&self) -> bool {
        self.of == Whom::Clients && (self.fact == "result" || self.field.is_some())
    }
}

impl Condition {
    /// Makes it a claim about the commands that these clients have been given so far.
    pub(crate) fn refer_to_latest_commands(&mut self, clients: Vec<ClientProgress>) {
        self.clients = clients;
    }

    /// Whether the response that a test is about has arrived.
    pub(super) fn has_response_for<P: Participant>(
        &self,
        test: &Test,
        clients: &[Client<P>],
        party: u16,
    ) -> bool {
        let party = usize::from(party);
        let Some((before, client)) = self.clients.get(party).zip(clients.get(party)) else { return true };
        if test.value == Operand::Response {
            return before.given == 0 || client.has_response_to(before.given);
        }
        // Any new response counts, because a script may queue several commands and then expect the result of each.
        !(test.reads_response() && before.is_waiting() && before.ended > 0 && client.done == before.ended)
    }

    /// Whether a test can fail because a response is missing.
    pub(super) fn may_await_response(&self, test: &Test) -> bool {
        (test.value == Operand::Response || test.reads_response())
            && self.clients.iter().any(|it| it.is_waiting())
    }
}
