//! Checks the rules of each role at every step, so that a bug is found where it acts and not only when it does damage.

use lamplight_check::node_step::{NodeModel, PROTOCOL_RULES, Stop, Under};
use lamplight_check::rule::CheckedRule;

use super::etcd_history::History;
use super::etcd_server::EtcdServer;
use super::redis_server::RedisServer;
use super::rule_names::{ETCD, REDIS, STORAGE, WORKER, ZOOKEEPER};
use super::storage::Storage;
use super::turn::Turn;
use super::worker::Worker;
use super::zookeeper_server::Ensemble;
use crate::protocol::{Locks, Role};

/// What is known of one process.
pub(super) enum Process {
    Worker(Box<Worker>),
    Storage(Storage),
    Redis(RedisServer),
    Etcd(EtcdServer),
    Zookeeper,
}

#[derive(Default)]
pub(super) struct Shared {
    history: History,
    ensemble: Ensemble,
}

impl NodeModel<Locks> for Process {
    type Shared = Shared;
    const RULE: CheckedRule = WORKER;
    const PROPERTY: Option<&'static str> = Some(PROTOCOL_RULES);
    const NAMES_NODE: bool = true;
    const STOPS_ALL: bool = true;

    fn start(turn: &mut Turn<'_>, _: Option<Self>, _: &mut Shared) -> Result<Option<Self>, Stop> {
        Ok(Some(match turn.node.role {
            Role::Worker(_) => Process::Worker(Box::new(Worker::start(turn))),
            Role::Storage(_) => Process::Storage(Storage::start(turn)),
            Role::Redis(_) => Process::Redis(RedisServer::start(turn)),
            Role::Etcd(_) => Process::Etcd(EtcdServer::default()),
            Role::Zookeeper(_) => Process::Zookeeper,
        }))
    }

    fn step(&mut self, turn: &mut Turn<'_>, shared: &mut Shared) -> Result<(), Stop> {
        match (self, &turn.node.role) {
            (Process::Worker(rules), Role::Worker(worker)) => rules.step(turn, worker, &shared.ensemble),
            (Process::Storage(rules), _) => rules.step(turn, turn.node.register()).under(STORAGE),
            (Process::Redis(rules), Role::Redis(server)) => rules.step(turn, server).under(REDIS),
            (Process::Etcd(rules), Role::Etcd(server)) => {
                rules.step(turn, &server.group, &mut shared.history).under(ETCD)
            }
            (Process::Zookeeper, Role::Zookeeper(server)) => {
                shared.ensemble.follow(turn, server).under(ZOOKEEPER)
            }
            _ => Ok(()),
        }
    }
}
