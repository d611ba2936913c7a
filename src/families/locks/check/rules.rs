//! Checks the rules of each role at every step, so that a bug is found where it acts and not only when it does damage.

use lamplight_check::calm::Calm;
use lamplight_check::node_step::{NodeModel, PROTOCOL_RULES, Stop};
use lamplight_protocol::NodeId;
use lamplight_sim::{Cluster, Step};

use super::etcd_history::History;
use super::etcd_server::EtcdServer;
use super::redis_server::RedisServer;
use super::storage::Storage;
use super::turn::Turn;
use super::worker::Worker;
use super::zookeeper_server::{Ensemble, ZookeeperServer};
use crate::protocol::{Locks, Record, Role};

/// What is known of one process.
pub(super) enum Process {
    Worker(Box<Worker>),
    Storage(Storage),
    Redis(RedisServer),
    Etcd(EtcdServer),
    Zookeeper(ZookeeperServer),
}

#[derive(Default)]
pub(super) struct Shared {
    /// The token in the storage node's last durable record.
    durable_token: u64,
    history: History,
    ensemble: Ensemble,
    calm: Calm,
}

impl NodeModel<Locks> for Process {
    type Shared = Shared;
    const PROPERTY: Option<&'static str> = Some(PROTOCOL_RULES);
    const NAMES_NODE: bool = true;
    const STOPS_ALL: bool = true;

    fn start(turn: &mut Turn<'_>, _: Option<Self>, _: &mut Shared) -> Result<Option<Self>, Stop> {
        Ok(Some(match turn.node.role {
            Role::Worker(_) => Process::Worker(Box::new(Worker::start(turn))),
            Role::Storage(_) => Process::Storage(Storage::start(turn)),
            Role::Redis(_) => Process::Redis(RedisServer::start(turn)),
            Role::Etcd(_) => Process::Etcd(EtcdServer::default()),
            Role::Zookeeper(_) => Process::Zookeeper(ZookeeperServer::default()),
        }))
    }

    fn step(&mut self, turn: &mut Turn<'_>, shared: &mut Shared) -> Result<(), Stop> {
        let verdict = match (self, &turn.node.role) {
            (Process::Worker(rules), Role::Worker(worker)) => {
                let session = worker.session().filter(|_| turn.sends().next().is_some());
                shared.ensemble.active_us.extend(session.map(|session| (session, turn.cluster.now_us())));
                rules.step(turn, worker, &shared.ensemble)
            }
            (Process::Storage(rules), _) => rules.step(turn, turn.node.register(), shared.durable_token),
            (Process::Redis(rules), Role::Redis(server)) => rules.step(turn, server),
            (Process::Etcd(rules), Role::Etcd(server)) => {
                rules.step(turn, &server.group, &mut shared.history)
            }
            (Process::Zookeeper(rules), Role::Zookeeper(server)) => {
                rules.step(turn, server, &mut shared.ensemble)
            }
            _ => Ok(()),
        };
        Ok(verdict?)
    }

    fn observe(shared: &mut Shared, cluster: &Cluster<Locks>, step: &Step<'_, Locks>) {
        shared.calm.step(cluster, step);
        let calm_us = shared.calm.duration_us(step.time_us);
        shared.ensemble.calm_since_us = shared.ensemble.calm_since_us.max(step.time_us - calm_us);
    }

    fn durable(shared: &mut Shared, _: NodeId, record: &Record) {
        if let Record::Storage(register) = record {
            shared.durable_token = register.token;
        }
    }
}
