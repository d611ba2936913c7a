//! The open-loop source: it sends requests to the servers in turn, whatever became of earlier ones.

use std::collections::VecDeque;

use lamplight_protocol::load::Distribution;
use lamplight_protocol::wal::Recovered;
use lamplight_protocol::{Input, NodeId};

use super::journal::Journal;
use super::options::FIRST_SERVER;
use super::{Context, ContextExt, Message, Monitoring, Operation, Reason, Record, Timer};

/// The source gives up on the oldest request beyond this many.
const IN_FLIGHT_MAX: usize = 1_024;

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Source {
    pub(crate) rate: u32,
    pub(crate) sent: u64,
    in_flight: VecDeque<u64>,
    journal: Journal,
}

impl Source {
    pub(super) fn start(disk: &Recovered<Record>, cx: &mut Context) -> Source {
        let mut rate = cx.options.rate;
        for record in &disk.records {
            if let Record::Setting(Operation::Rate(set)) = record {
                rate = *set;
            }
        }
        let why = Reason::SendsAt { rate };
        let source =
            Source { rate, sent: 0, in_flight: VecDeque::new(), journal: Journal::open(disk, why, cx).0 };
        source.schedule(why, cx);
        source
    }

    fn schedule(&self, why: Reason, cx: &mut Context) {
        match Distribution::Exponential.gap_us(self.rate, cx.surroundings.random) {
            Some(gap_us) => cx.effects.set_timer(Timer::Arrival, gap_us, why),
            None => cx.effects.cancel_timer(Timer::Arrival, why),
        }
    }

    pub(super) fn handle(&mut self, input: Input<Monitoring>, cx: &mut Context) {
        match input {
            Input::Timer(Timer::Arrival) => {
                let servers = u64::from(cx.nodes.saturating_sub(FIRST_SERVER).max(1));
                let to = NodeId(FIRST_SERVER + (self.sent % servers) as u16);
                self.sent += 1;
                if self.in_flight.len() == IN_FLIGHT_MAX {
                    self.in_flight.pop_front();
                }
                self.in_flight.push_back(self.sent);
                let why = Reason::Sends { request: self.sent, to };
                cx.effects.send(to, Message::Request(self.sent), why);
                self.schedule(why, cx);
            }
            Input::Message { message: Message::Response(request, status), .. } => {
                let known =
                    self.in_flight.binary_search(&request).ok().and_then(|at| self.in_flight.remove(at));
                cx.effects.note(known.map_or(Reason::Ignores, |_| Reason::Completes { request, status }));
            }
            Input::Operation(operation @ Operation::Rate(rate)) if operation.is_valid() => {
                self.rate = rate;
                let why = Reason::SendsAt { rate };
                self.journal.write(Record::Setting(operation), &|| vec![Record::Setting(operation)], why, cx);
                self.schedule(why, cx);
            }
            other => cx.decline(other),
        }
    }
}
