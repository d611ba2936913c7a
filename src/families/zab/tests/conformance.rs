//! The conformance suite.

use std::collections::{BTreeMap, BTreeSet};

use lamplight_protocol::NodeId;
use lamplight_sim::Cluster;
use lamplight_testkit::conformance;
use lamplight_testkit::headlines::{Reading, running, unless};
use lamplight_zab::Zab;
use lamplight_zab::protocol::{Message, Packet};
use lamplight_zab::scene::Headline;

conformance!(
    zab,
    Zab,
    headlines: Heard,
);

/// What the packets of synchronization show.
#[derive(Default)]
struct Heard {
    /// The epoch of the last NEWLEADER on each link.
    offered: BTreeMap<(NodeId, NodeId), u32>,
    /// The followers that acknowledged each leader's epoch.
    acknowledged: BTreeMap<(NodeId, u32), BTreeSet<NodeId>>,
}

impl Reading<Zab> for Heard {
    fn hear(heard: &mut Self, from: NodeId, to: NodeId, message: &Message) {
        let Message::Quorum(segment) = message else { return };
        match segment.message() {
            Some(Packet::NewLeader { epoch }) => drop(heard.offered.insert((from, to), *epoch)),
            Some(Packet::AckNewLeader(_)) => {
                heard.acknowledged.entry((to, heard.offered[&(to, from)])).or_default().insert(from);
            }
            _ => {}
        }
    }

    fn fault(headline: &Headline, cluster: &Cluster<Zab>, heard: &Self) -> Option<&'static str> {
        let quorum = cluster.setup().options.quorum();
        let servers = || running(cluster).filter_map(|(id, node)| Some((id, node.server()?)));
        match *headline {
            Headline::Leading { leader, epoch, committed, .. } => {
                let followers = heard.acknowledged.get(&(leader, epoch)).map_or(0, BTreeSet::len);
                unless(1 + followers >= quorum, "no quorum acknowledged NEWLEADER")
                    .or(unless(committed.epoch <= epoch, "it committed in a later epoch"))
                    .or(unless(servers().any(|(id, _)| id == leader), "the leader is not running"))
            }
            Headline::NoQuorum { .. } => unless(
                servers().filter(|(_, server)| server.state().is_some()).count() < quorum,
                "a quorum runs",
            ),
            _ => unless(servers().all(|(_, server)| !server.is_established_leader()), "a server leads"),
        }
    }
}
