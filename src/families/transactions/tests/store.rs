//! A cluster without faults that executes one command at a time.

use std::sync::Arc;

use lamplight_protocol::{ClientId, NodeId};
use lamplight_sim::{Cluster, ClusterSetup, Doer, Intervention, InterventionOf, Scratch};
use lamplight_transactions::Transactions;
use lamplight_transactions::protocol::{Answer, Command, GroupId, Key, Operation, Options, Shard, ShardId};

pub(crate) struct Store {
    pub(crate) cluster: Cluster<Transactions>,
    scratch: Scratch<Transactions>,
}

impl Store {
    /// Three clients, and three replicas in each group.
    pub(crate) fn new(options: Options, seed: u64) -> Store {
        Store::with_client_timeout(options, seed, 30_000_000)
    }

    pub(crate) fn with_client_timeout(options: Options, seed: u64, timeout_us: u64) -> Store {
        let mut setup =
            ClusterSetup { nodes: options.nodes(3), clients: 3, options, ..ClusterSetup::default() };
        setup.client.timeout_us = timeout_us;
        Store { cluster: Cluster::new(Arc::new(setup), seed), scratch: Scratch::default() }
    }

    pub(crate) fn intervene(&mut self, intervention: &InterventionOf<Transactions>) {
        self.cluster.intervene(intervention, Doer::Person, &mut self.scratch, &mut ()).unwrap();
    }

    pub(crate) fn until(&mut self, is_reached: impl Fn(&Store) -> bool) {
        for _ in 0..100_000 {
            if is_reached(self) {
                return;
            }
            self.cluster.step(&mut self.scratch, &mut ()).unwrap();
        }
        panic!("the state was not reached");
    }

    pub(crate) fn execute(&mut self, client: u16, command: Command) -> Answer {
        let done = |store: &Store| store.cluster.clients()[usize::from(client)].done;
        let before = done(self);
        self.intervene(&Intervention::Command { client: ClientId(client), command });
        self.until(|store| done(store) > before);
        self.cluster.result(ClientId(client)).unwrap().clone()
    }

    pub(crate) fn operate(&mut self, operation: Operation) {
        self.until(|store| store.cluster.node(NodeId(0)).is_some());
        self.intervene(&Intervention::Operation { node: NodeId(0), operation });
    }

    pub(crate) fn read(&mut self, keys: &[Key]) -> Vec<Option<i64>> {
        match self.execute(0, Command::Read { keys: keys.to_vec() }) {
            Answer::Committed { reads, .. } => reads.iter().map(|read| read.value).collect(),
            other => panic!("{other:?}"),
        }
    }

    /// The state of a shard at its leader.
    pub(crate) fn shard(&self, shard: u8) -> Option<&Shard> {
        let setup = self.cluster.setup();
        let members = setup.options.members(GroupId::Shard(ShardId(shard)), setup.nodes);
        let mut replicas = members.filter_map(|node| self.cluster.node(NodeId(node))?.raft());
        replicas.find(|raft| raft.is_ready())?.state().shard()
    }
}
