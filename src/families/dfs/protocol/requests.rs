//! The clients' commands at a node that executes one at a time.

use lamplight_protocol::{ClientId, RequestId};

/// Holds at most one waiting request and one response per client.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Requests<C, A> {
    /// The first one is being executed.
    queue: Vec<(ClientId, RequestId, C)>,
    answered: Vec<(ClientId, RequestId, A)>,
}

pub(super) enum Admission<A> {
    /// No other command is ahead of it.
    First,
    Queued,
    /// It is already queued, or the client has moved on.
    Duplicate,
    Answered(A),
}

impl<C: Copy, A: Clone> Requests<C, A> {
    pub(super) fn new() -> Self {
        Requests { queue: Vec::new(), answered: Vec::new() }
    }

    pub(super) fn admit(&mut self, client: ClientId, request: RequestId, command: C) -> Admission<A> {
        match self.answered.iter().find(|entry| entry.0 == client) {
            Some((_, last, answer)) if *last == request => return Admission::Answered(answer.clone()),
            Some((_, last, _)) if *last > request => return Admission::Duplicate,
            _ => {}
        }
        if self.queue.iter().any(|entry| entry.0 == client && entry.1 >= request) {
            return Admission::Duplicate;
        }
        // Another node has answered the client's previous request.
        match self.queue.iter_mut().skip(1).find(|entry| entry.0 == client) {
            Some(waiting) => *waiting = (client, request, command),
            None => self.queue.push((client, request, command)),
        }
        if self.queue.len() == 1 { Admission::First } else { Admission::Queued }
    }

    pub(super) fn current(&self) -> Option<C> {
        self.queue.first().map(|entry| entry.2)
    }

    #[cfg(feature = "scene")]
    pub(super) fn last_answer(&self) -> Option<&A> {
        self.answered.last().map(|entry| &entry.2)
    }

    /// Ends the current command, and returns where to send the response.
    pub(super) fn finish(&mut self, answer: &A) -> Option<(ClientId, RequestId)> {
        let &(client, request, _) = self.queue.first()?;
        self.queue.remove(0);
        self.answered.retain(|entry| entry.0 != client);
        self.answered.push((client, request, answer.clone()));
        Some((client, request))
    }
}
