//! Which servers can answer for a key now.

use lamplight_protocol::sorted::SortedMap;
use lamplight_protocol::{ClientId, Commands, NodeId, NodeSet};
use lamplight_scene::moment::Moment;
use lamplight_scene::{Lang, word};
use lamplight_sim::{Address, Cluster};

use crate::protocol::store::{Place, Ring, Server};

/// Why some servers do not answer.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Obstacle {
    Down,
    Paused,
    CutOff,
    /// They run, but lack their keys or the membership.
    NotReady,
    Various,
}

impl Obstacle {
    /// The predicate of a clause about this many servers.
    pub(super) fn text(self, servers: u16, lang: Lang) -> &'static str {
        match (self, servers) {
            (Obstacle::Down, 1) => word!(lang, "is down", "已宕机"),
            (Obstacle::Down, _) => word!(lang, "are down", "已宕机"),
            (Obstacle::Paused, 1) => word!(lang, "is paused", "已暂停"),
            (Obstacle::Paused, _) => word!(lang, "are paused", "已暂停"),
            (Obstacle::CutOff, 1) => word!(lang, "is cut off", "被网络隔开了"),
            (Obstacle::CutOff, _) => word!(lang, "are cut off", "被网络隔开了"),
            (Obstacle::NotReady, 1) => word!(lang, "has not caught up", "还没有补齐数据"),
            (Obstacle::NotReady, _) => word!(lang, "have not caught up", "还没有补齐数据"),
            (Obstacle::Various, _) => word!(lang, "cannot answer", "无法响应"),
        }
    }
}

/// A server that the client can ask: its view of the ring, and the running servers that it reaches.
#[derive(PartialEq)]
struct Side<'a> {
    ring: &'a Ring,
    reached: NodeSet,
}

/// The servers whose responses a request lacks. There are none if the client reaches no server.
pub(super) struct Shortfall {
    pub nodes: NodeSet,
    /// The servers on the side that comes closest to a quorum.
    pub reached: NodeSet,
    /// Whether the replicas would suffice without one that is joining.
    pub is_for_joiner: bool,
}

/// The stored keys that no read can return.
pub(super) struct Outage {
    pub keys: usize,
    pub all: usize,
    pub nodes: NodeSet,
    pub obstacle: Obstacle,
    /// Whether those nodes are the keys' replicas. If not, they still have keys that now belong to others.
    pub are_replicas: bool,
}

pub(in crate::scene) struct Health<'a> {
    moment: &'a Moment<'a, Server>,
    pub running: NodeSet,
    sides: Vec<Side<'a>>,
}

/// The process that has heard of the most membership changes.
pub(super) fn latest(cluster: &Cluster<Server>) -> Option<&Server> {
    let informed = cluster.nodes().iter().flatten().filter(|node| node.knows_the_ring());
    informed.max_by_key(|node| node.membership().era())
}

fn are_linked(cluster: &Cluster<Server>, one: Address, other: Address) -> bool {
    one == other || cluster.network().is_open(one, other) && cluster.network().is_open(other, one)
}

impl<'a> Health<'a> {
    pub(in crate::scene) fn of(moment: &'a Moment<'a, Server>, client: Option<ClientId>) -> Health<'a> {
        let cluster = moment.cluster;
        let runs =
            |id: &NodeId| cluster.node(*id).is_some() && cluster.host(*id).is_some_and(|it| !it.paused);
        let mut health =
            Health { moment, running: moment.node_ids().filter(runs).collect(), sides: Vec::new() };
        for node in health.running.iter().filter_map(|id| cluster.node(id)) {
            let is_asked = Server::is_known_to_clients(node.id(), cluster.nodes(), moment.options())
                && client.is_none_or(|client| are_linked(cluster, client.into(), node.id().into()));
            let side = Side { ring: node.ring(), reached: health.reached_by(node.id()) };
            if is_asked && node.knows_the_ring() && !health.sides.contains(&side) {
                health.sides.push(side);
            }
        }
        health
    }

    /// The running servers with which one can exchange messages.
    pub(super) fn reached_by(&self, node: NodeId) -> NodeSet {
        self.running
            .iter()
            .filter(|other| are_linked(self.moment.cluster, node.into(), (*other).into()))
            .collect()
    }

    pub(super) fn obstacle(&self, nodes: NodeSet, reached: NodeSet) -> Obstacle {
        let of = |node: NodeId| match self.moment.cluster.node(node) {
            None => Obstacle::Down,
            Some(_) if !self.running.contains(node) => Obstacle::Paused,
            Some(_) if !reached.contains(node) => Obstacle::CutOff,
            Some(_) => Obstacle::NotReady,
        };
        nodes
            .iter()
            .map(of)
            .reduce(|one, other| if one == other { one } else { Obstacle::Various })
            .unwrap_or(Obstacle::Various)
    }

    /// Whether every member runs, and reaches all the others.
    pub(in crate::scene) fn is_whole(&self) -> bool {
        let Some(ring) = latest(self.moment.cluster).map(Server::ring) else { return false };
        let members: NodeSet = ring.members().iter().copied().collect();
        members.iter().all(|node| members.without(self.reached_by(node)).is_empty())
    }

    /// Whether the network separates two of these servers that both run.
    pub(in crate::scene) fn is_split(&self, nodes: NodeSet) -> bool {
        let running = nodes.without(nodes.without(self.running));
        running.iter().any(|node| !running.without(self.reached_by(node)).is_empty())
    }

    pub(in crate::scene) fn is_readable(&self, place: &Place) -> bool {
        self.shortfall(place, true).is_none()
    }

    /// `None` if some server that the client can ask would get a quorum (Dynamo §4.5, §4.6).
    pub(super) fn shortfall(&self, place: &Place, is_read: bool) -> Option<Shortfall> {
        let (cluster, options) = (self.moment.cluster, self.moment.options());
        let mut best: Option<(u16, Shortfall)> = None;
        for &Side { ring, reached } in &self.sides {
            let those = |nodes: &[NodeId], test: &dyn Fn(&Server) -> bool| -> NodeSet {
                let counts = |id: &NodeId| reached.contains(*id) && cluster.node(*id).is_some_and(test);
                nodes.iter().copied().filter(counts).collect()
            };
            let list = ring.owners(place, options);
            let replicas: NodeSet = list.iter().copied().collect();
            let answering = those(&list, &|it| {
                if is_read { it.counts_in_reads(place, options) } else { it.entry().owns() }
            });
            let missing = replicas.without(answering);
            let is_fallback =
                |it: &Server| !replicas.contains(it.id()) && (!is_read || it.held(place).is_some());
            let fallbacks = match options.sloppy_quorum && !missing.is_empty() {
                true => those(ring.members(), &is_fallback).len().min(missing.len()),
                false => 0,
            };
            let have = answering.len() + fallbacks;
            let needed = if is_read { options.read_quorum } else { options.write_quorum };
            let absent =
                if is_read { NodeSet::default() } else { self.joining_replicas(place).without(reached) };
            if have >= needed + absent.len() {
                return None;
            }
            let is_for_joiner = have >= needed;
            if best.as_ref().is_none_or(|(most, _)| have > *most) {
                let nodes = if is_for_joiner { absent } else { missing };
                best = Some((have, Shortfall { nodes, reached, is_for_joiner }));
            }
        }
        let nobody = NodeSet::default();
        Some(best.map_or(Shortfall { nodes: nobody, reached: nobody, is_for_joiner: false }, |(_, it)| it))
    }

    fn joining_replicas(&self, place: &Place) -> NodeSet {
        let Some(node) = latest(self.moment.cluster) else { return NodeSet::default() };
        let coming = node.coming_ring().owners(place, self.moment.options());
        coming.into_iter().filter(|it| !node.ring().members().contains(it)).collect()
    }

    /// Each stored key, with the servers that have it in memory or on disk.
    pub(super) fn holders(&self) -> SortedMap<&'a Place, NodeSet> {
        let moment = self.moment;
        let nodes = moment.node_ids().filter_map(|id| moment.state(id));
        let copies = nodes.flat_map(|node| node.data().map(move |(place, _)| (place, node.id())));
        let mut copies = Vec::from_iter(copies);
        copies.sort_unstable();
        let keys = copies.chunk_by(|one, next| one.0 == next.0);
        keys.filter_map(|same| Some((same.first()?.0, same.iter().map(|(_, id)| *id).collect()))).collect()
    }

    pub(super) fn outage(&self) -> Option<Outage> {
        let holders = self.holders();
        let (mut keys, mut replicas, mut others, mut reached) =
            (0, NodeSet::default(), NodeSet::default(), self.running);
        for (place, nodes) in holders.iter() {
            match self.shortfall(place, true) {
                Some(lack) => {
                    (replicas, reached) =
                        (replicas.union(lack.nodes), reached.without(reached.without(lack.reached)))
                }
                None if nodes.without(self.running) == *nodes => others = others.union(*nodes),
                None => continue,
            }
            keys += 1;
        }
        let (nodes, are_replicas) = (replicas.union(others), others.is_empty());
        (keys > 0).then(|| Outage {
            keys,
            all: holders.len(),
            nodes,
            obstacle: self.obstacle(nodes, reached),
            are_replicas,
        })
    }
}
