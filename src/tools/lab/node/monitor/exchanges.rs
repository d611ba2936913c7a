//! What the clients of any workload asked and got, for the picture.

use std::sync::Arc;

use lamplight_protocol::run_event::RunEvent;
use lamplight_protocol::{ClientId, NodeId, RequestId};

use super::ledger::Ledger;
use crate::body::{Answer, Body};
use crate::node::Foreign;

/// Each frame reads all of them.
const EXCHANGES_MAX: usize = 100;

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Exchange {
    pub client: ClientId,
    pub request: RequestId,
    pub command: Body,
    /// Positions in the sequence of all requests and responses.
    pub asked: u32,
    pub answered: Option<(u32, Answer)>,
    /// Whether its node was down at some point, and so owed no response.
    pub is_excused: bool,
    node: NodeId,
    sent_us: u64,
}

#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct Exchanges {
    /// In the order of their sending.
    pub latest: Vec<Arc<Exchange>>,
    /// Whether earlier ones were dropped, so that nothing can be concluded from the rest.
    pub is_partial: bool,
    events: u32,
}

impl Exchanges {
    pub(super) fn observe(&mut self, event: &RunEvent<'_, Foreign>, ledger: &Ledger) {
        self.events = self.events.saturating_add(1);
        match *event {
            RunEvent::Health(_) => {}
            RunEvent::Request { client, request, node, command } => {
                if self.latest.len() == EXCHANGES_MAX {
                    self.latest.remove(0);
                    self.is_partial = true;
                }
                self.latest.push(Arc::new(Exchange {
                    client,
                    request,
                    command: command.clone(),
                    asked: self.events,
                    answered: None,
                    is_excused: ledger.running().all(|it| it != node),
                    node,
                    sent_us: ledger.now_us,
                }));
            }
            RunEvent::Response { client, request, answer } => {
                let found = self.latest.iter_mut().rfind(|it| (it.client, it.request) == (client, request));
                if let Some(exchange) = found.map(Arc::make_mut) {
                    exchange.answered = Some((self.events, answer.clone()));
                    exchange.is_excused |= ledger.has_crashed_since(exchange.node, exchange.sent_us);
                }
            }
        }
    }
}

impl Exchange {
    /// `None` while it is pending, and after a timeout or an error.
    pub(crate) fn response(&self) -> Option<&Body> {
        match &self.answered {
            Some((_, Answer::Response(body))) if body.kind() != "error" => Some(body),
            _ => None,
        }
    }

    pub(crate) fn has_failed(&self) -> bool {
        self.answered.is_some() && self.response().is_none()
    }
}
