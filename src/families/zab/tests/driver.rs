//! Drives a cluster by hand.

use std::sync::Arc;

use lamplight_protocol::{EffectBody, NodeId};
use lamplight_scene::{Lang, Portray};
use lamplight_sim::{
    Cluster, ClusterSetup, Doer, Intervention, InterventionOf, Scratch, Step, Unsynced, Watcher,
};
use lamplight_zab::Zab;
use lamplight_zab::protocol::{Application, ClientPacket, Completion, Message, Reason, Server, WatchEvent};

/// What the steps so far have shown.
#[derive(Default)]
pub(crate) struct Seen {
    pub reasons: Vec<(NodeId, Reason)>,
    /// The watch events that servers sent, with their receivers.
    pub events: Vec<(NodeId, WatchEvent)>,
    pub violations: Vec<String>,
}

impl Watcher<Zab> for Seen {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, _: &Cluster<Zab>, step: &Step<'_, Zab>) {
        self.violations.extend(step.violation.map(|violation| Zab::violation_text(violation, &Lang::En).0));
        let Some(node) = step.party.and_then(|party| party.node()) else { return };
        for effect in step.effects {
            self.reasons.push((node, effect.why));
            if let EffectBody::Send { to, message: Message::Client(segment) } = &effect.body
                && let (Reason::FiresWatch { .. }, Some(ClientPacket::Event(event))) =
                    (effect.why, segment.message())
            {
                self.events.push((*to, event.clone()));
            }
        }
    }
}

pub(crate) fn crash(node: u16) -> InterventionOf<Zab> {
    Intervention::Crash { node: NodeId(node), unsynced: Unsynced::Lost, unsent: 0 }
}

pub(crate) struct Driver {
    pub cluster: Cluster<Zab>,
    pub seen: Seen,
    scratch: Scratch<Zab>,
}

impl Driver {
    pub(crate) fn new(setup: ClusterSetup<Zab>, seed: u64) -> Driver {
        Driver {
            cluster: Cluster::new(Arc::new(setup), seed),
            seen: Seen::default(),
            scratch: Scratch::default(),
        }
    }

    /// Three servers with a leader, and three applications.
    pub(crate) fn established(adjust: impl FnOnce(&mut ClusterSetup<Zab>)) -> Driver {
        let mut setup = ClusterSetup { nodes: 6, clients: 0, ..ClusterSetup::default() };
        adjust(&mut setup);
        let mut driver = Driver::new(setup, 1);
        driver.until(|driver| driver.cluster.leader().is_some() && driver.is_converged());
        driver
    }

    pub(crate) fn until(&mut self, holds: impl Fn(&Driver) -> bool) {
        for _ in 0..50_000 {
            if holds(self) {
                return;
            }
            self.cluster.step(&mut self.scratch, &mut self.seen).unwrap();
        }
        panic!("the condition never holds");
    }

    pub(crate) fn act(&mut self, act: InterventionOf<Zab>) {
        self.cluster.intervene(&act, Doer::Person, &mut self.scratch, &mut self.seen).unwrap();
    }

    pub(crate) fn server(&self, node: u16) -> &Server {
        self.cluster.node(NodeId(node)).and_then(Zab::server).unwrap()
    }

    pub(crate) fn application(&self, node: u16) -> &Application {
        self.cluster.node(NodeId(node)).and_then(Zab::application).unwrap()
    }

    /// Whether all servers that are up serve clients from the same tree.
    pub(crate) fn is_converged(&self) -> bool {
        let servers: Vec<&Server> = self.cluster.nodes().iter().flatten().filter_map(Zab::server).collect();
        let serves = |server: &Server| server.phase() == Some(lamplight_zab::protocol::Phase::Broadcast);
        servers.iter().all(|server| serves(server) && server.tree() == servers[0].tree())
    }

    /// Runs a typed command at an application until it has a result.
    pub(crate) fn run(&mut self, node: u16, command: &str) -> Completion {
        let before = self.application(node).completions().0;
        let operation = Zab::parse_command(command, Lang::En).unwrap();
        assert_eq!(Zab::command_text(&operation), command);
        self.act(Intervention::Operation { node: NodeId(node), operation });
        self.until(|driver| driver.application(node).completions().0 > before);
        self.application(node).completions().1.unwrap().clone()
    }
}
