//! Which servers a client can use for a key, and what keeps the others from answering.

use std::cmp::Reverse;

use lamplight_protocol::{ClientId, NodeId, NodeSet};
use lamplight_scene::moment::Moment;
use lamplight_scene::names::Names;
use lamplight_scene::situation::{Fault, are_linked, listed, reached, running};
use lamplight_scene::{say, word};
use lamplight_sim::Cluster;

use crate::protocol::store::{Dot, Place, Ring, Server, Status};

/// Servers that do not answer. One without a fault runs, but lacks its keys or the membership.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Absent {
    pub nodes: NodeSet,
    pub faults: Vec<Fault>,
    /// The servers out of their reach from which those without a fault still need keys.
    pub sources: NodeSet,
}

impl Absent {
    /// Adds the servers that `from` needs. A lost disk only delays a server that is otherwise in order.
    pub(super) fn with(mut self, reach: &Reach<'_>, from: NodeId, nodes: NodeSet) -> Absent {
        let faults = Fault::among(reach.moment, from, nodes).into_iter();
        self.faults.extend(faults.filter(|fault| !matches!(fault, Fault::LostDisk(_))));
        for id in common(nodes, reach.by(from)).iter() {
            let awaited =
                reach.moment.cluster.node(id).and_then(Server::transfer).map(|it| set(&it.awaited()));
            self.sources = self.sources.union(awaited.unwrap_or_default().without(reach.by(id)));
        }
        Absent { nodes: self.nodes.union(nodes), ..self }
    }

    fn are_all_faulty(&self) -> bool {
        !self.faults.is_empty()
            && self.nodes.iter().all(|node| self.faults.iter().any(|it| it.node() == node))
    }

    /// While keys move, a server that is back may have to catch up from any other. A partition decides which side is closest.
    pub(super) fn blames(&self, reach: &Reach<'_>) -> Vec<Fault> {
        let is_settled = |node: &Server| {
            node.knows_the_ring()
                && node.transfer().is_none()
                && Some(node.ring()) == reach.latest.map(Server::ring)
        };
        let is_plain = self.are_all_faulty()
            && reach.moment.node_ids().all(|id| reach.moment.state(id).is_none_or(is_settled));
        let mut faults = reach.faults.clone();
        faults.retain(|fault| {
            !is_plain || self.nodes.contains(fault.node()) || matches!(fault, Fault::CutOff(_))
        });
        faults
    }

    /// The subject and the predicate of a clause: `n2 and n3`, `are down`.
    pub(super) fn described(&self, names: &dyn Names) -> (String, String) {
        let (lang, sources) = (names.lang(), listed(self.sources.iter(), names));
        let (has, s) = if self.nodes.len() == 1 { ("has", "s") } else { ("have", "") };
        let (subject, state) = match self.faults.is_empty() {
            true if self.sources.is_empty() => {
                return (
                    listed(self.nodes.iter(), names),
                    say!(lang, "{has} not caught up", "还没有补齐数据"),
                );
            }
            true => {
                let state = say!(lang, "still need{s} keys from {sources}", "还在等 {sources} 传来键");
                return (listed(self.nodes.iter(), names), state);
            }
            false if self.are_all_faulty() => Fault::described(&self.faults, names),
            false => Fault::itemized(self.nodes, &self.faults, word!(lang, "behind", "未补齐"), names),
        };
        (subject, state.to_owned())
    }
}

/// A server that the client can ask. It stands for all that have its ring and reach the same running servers.
pub(super) struct Side<'a> {
    pub gate: NodeId,
    pub reached: NodeSet,
    ring: &'a Ring,
    /// The reached members that count for all of their keys, so that no key needs a closer look at them.
    settled: NodeSet,
}

/// The servers whose responses a request lacks on one side.
pub(super) struct Shortfall {
    pub gate: NodeId,
    pub nodes: NodeSet,
    /// Whether the replicas would suffice without one that is joining.
    pub is_for_joiner: bool,
    responses: u16,
}

pub(in crate::scene) struct Reach<'a> {
    pub(super) moment: &'a Moment<'a, Server>,
    pub(super) running: NodeSet,
    pub(super) latest: Option<&'a Server>,
    pub(super) sides: Vec<Side<'a>>,
    /// Every fault in the cluster.
    pub(super) faults: Vec<Fault>,
    /// The crashed nodes that would start without a key. The monitor learns of a lost disk only at that start.
    pub(super) wiped: NodeSet,
}

/// The process that has heard of the most membership changes.
pub(super) fn latest(cluster: &Cluster<Server>) -> Option<&Server> {
    let informed = cluster.nodes().iter().flatten().filter(|node| node.knows_the_ring());
    informed.max_by_key(|node| node.membership().era())
}

pub(super) fn set(nodes: &[NodeId]) -> NodeSet {
    nodes.iter().copied().collect()
}

pub(super) fn common(one: NodeSet, other: NodeSet) -> NodeSet {
    one.without(one.without(other))
}

/// The nodes among these that pass a test. It is not generic, because the engine's size is limited.
pub(super) fn those(nodes: NodeSet, test: &dyn Fn(NodeId) -> bool) -> NodeSet {
    nodes.iter().filter(|node| test(*node)).collect()
}

impl<'a> Reach<'a> {
    /// Without a client, any server can be asked.
    pub(super) fn of(moment: &'a Moment<'a, Server>, client: Option<ClientId>) -> Reach<'a> {
        let (cluster, all) = (moment.cluster, NodeSet::all(moment.cluster.setup().nodes));
        let is_empty =
            |id| cluster.node(id).is_none() && moment.state(id).is_some_and(|it| it.data().len() == 0);
        let mut reach = Reach {
            moment,
            running: running(cluster).map(|(id, _)| id).collect(),
            latest: latest(cluster),
            sides: Vec::new(),
            faults: Vec::new(),
            wiped: those(all, &is_empty),
        };
        for gate in all.iter() {
            let links = reached(cluster, gate, all);
            let has_client = client.is_none_or(|client| are_linked(cluster, client, gate));
            reach.faults.extend(Fault::between(moment, gate, gate));
            if links != all || !has_client {
                reach.faults.push(Fault::CutOff(gate));
            }
            let Some(ring) = cluster.node(gate).filter(|it| it.knows_the_ring()).map(Server::ring) else {
                continue;
            };
            let reached = common(links, reach.running);
            let is_known = !moment.options().clients_ask_members || reach.members().contains(gate);
            let is_new = !reach.sides.iter().any(|side| side.reached == reached && side.ring == ring);
            if has_client && is_known && is_new && reached.contains(gate) {
                let is_settled = |it: &Server| {
                    it.entry().status == Status::Member
                        && it.knows_the_ring()
                        && it.transfer().is_none()
                        && it.ring() == ring
                };
                let settled = those(reached, &|id| cluster.node(id).is_some_and(is_settled));
                reach.sides.push(Side { gate, reached, ring, settled });
            }
        }
        // Of two sides that come equally close, the larger one names the other as cut off.
        reach.sides.sort_by_key(|side| Reverse(common(side.reached, set(side.ring.members())).len()));
        reach
    }

    pub(super) fn members(&self) -> NodeSet {
        set(self.latest.map_or(&[], |node| node.ring().members()))
    }

    /// The running servers with which one can exchange messages.
    pub(super) fn by(&self, node: NodeId) -> NodeSet {
        reached(self.moment.cluster, node, self.running)
    }

    /// Whether the network separates two running members.
    pub(in crate::scene) fn is_split(&self) -> bool {
        let members = common(self.members(), self.running);
        !self.faults.is_empty() && members.iter().any(|node| !members.without(self.by(node)).is_empty())
    }

    /// The servers that have a version on disk. A crash can undo a deletion, which the monitor learns only at the restart.
    pub(super) fn holders(&self, place: &Place, dot: &Dot, known: NodeSet) -> NodeSet {
        let has_it = |id| {
            let disk = self.moment.cluster.node(id).is_none().then(|| self.moment.state(id)).flatten();
            disk.and_then(|it| it.held(place)).is_some_and(|held| held.siblings.include(dot))
        };
        match known.without(self.wiped) {
            NodeSet::EMPTY => those(NodeSet::all(self.moment.cluster.setup().nodes), &has_it),
            holders => holders,
        }
    }

    /// Visits each key that is on a disk, by position, with the servers that have it.
    pub(super) fn each_key(&self, visit: &mut dyn FnMut(&Place, NodeSet)) {
        for (place, versions) in self.moment.cluster.monitor().keys() {
            let holders =
                versions.fold(NodeSet::EMPTY, |all, it| all.union(self.holders(place, &it.dot, it.holders)));
            if !holders.is_empty() {
                visit(place, holders);
            }
        }
    }

    /// `Ok` if some side gets a quorum. The error is the side that comes closest, if there is any.
    pub(super) fn quorum(&self, place: &Place, is_read: bool) -> Result<(), Option<Shortfall>> {
        let mut best: Option<Shortfall> = None;
        for side in &self.sides {
            let Some(lack) = self.shortfall(side, place, is_read) else { return Ok(()) };
            best = best.filter(|best| best.responses >= lack.responses).or(Some(lack));
        }
        Err(best)
    }

    /// `None` if this side gets a quorum (Dynamo §4.5, §4.6).
    pub(super) fn shortfall(&self, side: &Side<'_>, place: &Place, is_read: bool) -> Option<Shortfall> {
        let (cluster, options, members) = (self.moment.cluster, self.moment.options(), side.ring.members());
        let needed = if is_read { options.read_quorum } else { options.write_quorum };
        let unsettled = (members.len() as u16).saturating_sub(side.settled.len());
        if is_read && unsettled + needed <= options.replicas.min(members.len() as u16) {
            return None;
        }
        let replicas = set(&side.ring.owners(place, options));
        let counts =
            |it: &Server| if is_read { it.counts_in_reads(place, options) } else { it.entry().owns() };
        let is_missing = |id| !side.reached.contains(id) || !cluster.node(id).is_some_and(counts);
        let missing = those(replicas.without(side.settled), &is_missing);
        let mut responses = replicas.without(missing).len();
        if options.sloppy_quorum && !missing.is_empty() {
            let can_stand_in = |id| !is_read || cluster.node(id).is_some_and(|it| it.held(place).is_some());
            let fallbacks = those(common(set(members), side.reached).without(replicas), &can_stand_in);
            responses += fallbacks.len().min(missing.len());
        }
        let joiners = match self.latest.filter(|_| !is_read) {
            Some(node) => {
                set(&node.coming_ring().owners(place, options)).without(self.members()).without(side.reached)
            }
            None => NodeSet::EMPTY,
        };
        let is_for_joiner = responses >= needed;
        let nodes = if is_for_joiner { joiners } else { missing };
        (responses < needed + joiners.len()).then_some(Shortfall {
            gate: side.gate,
            nodes,
            is_for_joiner,
            responses,
        })
    }
}
