//! Drives one balancer by hand, without the simulator.

use lamplight_balancing::Balancing;
use lamplight_balancing::protocol::{AttemptId, Failure, Message, Options, Outcome, Request, SOURCE, Timer};
use lamplight_protocol::wal::{Recovered, Tail};
use lamplight_protocol::{EffectBody, Effects, Input, NodeId, Participant, Setup, Surroundings};
use lamplight_sim::random::Stream;
use serde_json::Value;

const BALANCER: NodeId = NodeId(1);

/// What the balancer did with a request.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum Next {
    /// It sent an attempt to the server with this index.
    Attempt(u16, AttemptId),
    Backoff(Request, u64),
    Response(Outcome),
    Nothing,
}

pub(crate) struct Driver {
    pub(crate) now_us: u64,
    nodes: u16,
    options: Options,
    node: Balancing,
    stream: Stream,
}

impl Driver {
    pub(crate) fn new(servers: u16, options: Value) -> Driver {
        let (nodes, options): (u16, Options) = (servers + 2, serde_json::from_value(options).unwrap());
        assert_eq!(Balancing::option_errors(&options, nodes), []);
        let mut stream = Stream::new(1, 1);
        let (setup, disk) = (
            Setup { id: BALANCER, nodes, options: &options },
            Recovered { records: Vec::new(), tail: Tail::Clean },
        );
        let node = Balancing::start(
            setup,
            disk,
            &mut Surroundings { now_us: 0, random: stream.source() },
            &mut Effects::new(),
        );
        Driver { now_us: 0, nodes, options, node, stream }
    }

    pub(crate) fn input(&mut self, input: Input<Balancing>) -> Next {
        let (setup, mut effects) =
            (Setup { id: BALANCER, nodes: self.nodes, options: &self.options }, Effects::new());
        self.node.handle(
            setup,
            input,
            &mut Surroundings { now_us: self.now_us, random: self.stream.source() },
            &mut effects,
        );
        let next = effects.as_slice().iter().find_map(|effect| match effect.body {
            EffectBody::Send { to, message: Message::Attempt(id, ..) } => Some(Next::Attempt(to.0 - 2, id)),
            EffectBody::Send { message: Message::Response(_, outcome), .. } => Some(Next::Response(outcome)),
            EffectBody::SetTimer { timer: Timer::Backoff(request), after_us } => {
                Some(Next::Backoff(request, after_us))
            }
            _ => None,
        });
        next.unwrap_or(Next::Nothing)
    }

    pub(crate) fn request(&mut self, number: u32, key: u16) -> Next {
        self.input(Input::Message {
            from: SOURCE,
            message: Message::Request(Request::Generated(0, number), key),
        })
    }

    pub(crate) fn finish(&mut self, attempt: Next, succeeds: bool) -> Next {
        let Next::Attempt(server, id) = attempt else { panic!("{attempt:?} is not an attempt") };
        let from = NodeId(server + 2);
        let outcome = if succeeds { Outcome::Served(from, 0) } else { Outcome::Failed(Failure::Error) };
        self.input(Input::Message { from, message: Message::Result(id, outcome) })
    }

    /// Ends the backoff, if this is one.
    pub(crate) fn retry(&mut self, next: Next) -> Next {
        if let Next::Backoff(request, _) = next {
            self.input(Input::Timer(Timer::Backoff(request)))
        } else {
            next
        }
    }

    /// Sends a request, lets it succeed, and returns its server.
    pub(crate) fn pick(&mut self, key: u16) -> u16 {
        let attempt = self.request(0, key);
        self.finish(attempt, true);
        server_of(attempt)
    }
}

pub(crate) fn server_of(attempt: Next) -> u16 {
    if let Next::Attempt(server, _) = attempt { server } else { panic!("{attempt:?} is not an attempt") }
}
