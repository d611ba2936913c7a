//! Checks the rules of each role at every step, so that a bug is found where it acts and not only when it does damage.

use std::collections::BTreeMap;

use lamplight_check::audit::Audit;
use lamplight_check::calm::Calm;
use lamplight_check::step_checker::StepChecker;
use lamplight_protocol::NodeId;
use lamplight_sim::{Cluster, Happening, Intervention, Step};

use super::etcd_history::History;
use super::etcd_server::EtcdServer;
use super::redis_server::RedisServer;
use super::storage::Storage;
use super::turn::{Checked, Turn};
use super::worker::Worker;
use super::zookeeper_server::{Ensemble, ZookeeperServer};
use crate::protocol::{Locks, Record, Role};

/// What is known of one process.
enum Process {
    Worker(Box<Worker>),
    Storage(Storage),
    Redis(RedisServer),
    Etcd(EtcdServer),
    Zookeeper(ZookeeperServer),
}

#[derive(Default)]
pub(super) struct Rules {
    processes: BTreeMap<NodeId, Process>,
    /// The token in the storage node's last durable record.
    durable_token: u64,
    history: History,
    ensemble: Ensemble,
    calm: Calm,
    /// After a finding, the nodes' states no longer follow from the rules, so further findings would mislead.
    has_finding: bool,
    lacks_inputs: bool,
}

impl Rules {
    fn check(&mut self, cluster: &Cluster<Locks>, step: &Step<'_, Locks>) -> Checked {
        self.calm.step(cluster, step);
        let calm_us = self.calm.duration_us(step.time_us);
        self.ensemble.calm_since_us = self.ensemble.calm_since_us.max(step.time_us - calm_us);
        let input = match step.happening {
            Happening::Input { input, .. } => {
                self.lacks_inputs = input.is_none();
                input.as_ref()
            }
            Happening::Boot | Happening::Intervention { act: Intervention::Restart { .. }, .. } => None,
            _ => return Ok(()),
        };
        let Some(node) = step.party.and_then(|party| party.node()).filter(|_| !self.lacks_inputs) else {
            return Ok(());
        };
        let Some((subject, host)) = cluster.node(node).zip(cluster.host(node)) else { return Ok(()) };
        let turn = &Turn {
            cluster,
            options: &cluster.setup().options,
            node,
            clock_us: host.process_us(step.time_us),
            wall_us: host.clock.reading_us(step.time_us),
            input,
            is_chosen: step.chosen,
            effects: step.effects,
        };
        if input.is_none() {
            let process = match subject.role {
                Role::Worker(_) => Process::Worker(Box::new(Worker::start(turn))),
                Role::Storage(_) => Process::Storage(Storage::start(turn)),
                Role::Redis(_) => Process::Redis(RedisServer::start(turn)),
                Role::Etcd(_) => Process::Etcd(EtcdServer::default()),
                Role::Zookeeper(_) => Process::Zookeeper(ZookeeperServer::default()),
            };
            self.processes.insert(node, process);
        }
        match (self.processes.get_mut(&node), &subject.role) {
            (Some(Process::Worker(rules)), Role::Worker(worker)) => {
                let session = worker.session().filter(|_| turn.sent().next().is_some());
                self.ensemble.active_us.extend(session.map(|session| (session, step.time_us)));
                rules.step(turn, worker, &self.ensemble)
            }
            (Some(Process::Storage(rules)), _) => rules.step(turn, subject.register(), self.durable_token),
            (Some(Process::Redis(rules)), Role::Redis(server)) => rules.step(turn, server),
            (Some(Process::Etcd(rules)), Role::Etcd(server)) => {
                rules.step(turn, &server.group, &mut self.history)
            }
            (Some(Process::Zookeeper(rules)), Role::Zookeeper(server)) => {
                rules.step(turn, server, &mut self.ensemble)
            }
            _ => Ok(()),
        }
    }
}

impl StepChecker<Locks> for Rules {
    fn checks_disks(&self) -> bool {
        true
    }

    fn durable(&mut self, _: NodeId, record: &Record) {
        if let Record::Storage(register) = record {
            self.durable_token = register.token;
        }
    }

    fn step(&mut self, cluster: &Cluster<Locks>, step: &Step<'_, Locks>) -> Option<String> {
        if self.has_finding || self.lacks_inputs {
            return None;
        }
        self.check(cluster, step).inspect_err(|_| self.has_finding = true).err()
    }

    fn audit(&self, audit: &mut Audit) {
        const PROPERTY: &str = "protocol rules";
        match self.lacks_inputs {
            true => audit.paused(PROPERTY, "the run was watched without its inputs"),
            false => audit.checked(PROPERTY),
        }
    }
}
