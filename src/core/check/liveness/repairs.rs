//! The faults that are still in effect, and whether a protocol must make progress in spite of them.

use crate::check::Checkable;
use crate::protocol::{ClientId, NodeId, Participant};
use crate::sim::step::Event;
use crate::sim::{Address, Cluster, Intervention, InterventionOf};

/// The slowest link or fsync of a node that counts as slow, in µs.
const SLOW_US: u64 = 200_000;

/// The interventions that undo every fault that is still in effect, except for a lost disk.
pub fn repairs<P: Participant>(cluster: &Cluster<P>) -> Vec<InterventionOf<P>> {
    let (setup, network) = (cluster.setup(), cluster.network());
    let mut acts = Vec::new();
    acts.extend(cluster.chaos().map(|_| Intervention::Chaos { chaos: None }));
    acts.extend((!network.is_whole()).then_some(Intervention::Heal));
    acts.extend(
        (network.options() != setup.network).then_some(Intervention::Network { options: setup.network }),
    );
    acts.extend(network.links_of_their_own().map(|(from, to)| Intervention::Link {
        from,
        to,
        options: None,
    }));
    for node in (0..setup.nodes).map(NodeId) {
        let Some(host) = cluster.host(node) else { continue };
        if host.disk.options() != setup.disk {
            acts.push(Intervention::Disk { node: Some(node), options: setup.disk });
        }
        if host.clock.skew_us() != 0 || host.clock.drift_ppm() != 0 {
            acts.push(Intervention::Clock { node, skew_us: 0, drift_ppm: 0 });
        }
        acts.extend(host.paused.then_some(Intervention::Resume { node }));
        acts.extend(cluster.node(node).is_none().then_some(Intervention::Restart { node }));
    }
    // A client retries, so a held request or response is only a lost one.
    let blocks = |event: &Event<P>| match event {
        Event::Message(message) => message.from.node().and(message.to.node()).is_some(),
        _ => true,
    };
    let held = cluster.queue().iter().filter(|entry| entry.held && blocks(&entry.event));
    let mut held: Vec<_> = held.map(|entry| (entry.due_us, entry.id)).collect();
    held.sort_unstable();
    acts.extend(held.into_iter().map(|(_, event)| Intervention::Release { event }));
    acts
}

/// Whether the remaining faults, which `repairs` would undo, are one of the impairments that the protocol tolerates.
pub(super) fn is_tolerated<P: Checkable>(cluster: &Cluster<P>, repairs: &[InterventionOf<P>]) -> bool {
    let (setup, network) = (cluster.setup(), cluster.network());
    let (tolerance, nodes) = (P::tolerance(setup), || (0..setup.nodes).map(NodeId));
    let those =
        |test: &dyn Fn(NodeId) -> bool| -> Vec<NodeId> { nodes().filter(|node| test(*node)).collect() };
    let out = those(&|node| cluster.node(node).is_some_and(P::is_out)).len();
    let fits = |impaired: &[NodeId], most: u16| {
        !impaired.is_empty()
            && impaired.len() + out <= usize::from(most)
            && impaired.iter().all(|node| P::may_impair(*node, setup))
    };
    if repairs.iter().all(|act| matches!(act, Intervention::Restart { .. })) {
        return fits(&those(&|node| cluster.node(node).is_none()), tolerance.down);
    }
    if matches!(repairs, [Intervention::Heal]) {
        let clients = (0..setup.clients).map(|client| Address::Client(ClientId(client)));
        let parties: Vec<Address> = nodes().map(Address::Node).chain(clients).collect();
        let closed = |from: &Address| parties.iter().filter(|to| !network.is_open(*from, **to)).count();
        let closed: usize = parties.iter().map(closed).sum();
        return [(tolerance.unheard, true), (tolerance.deaf, false)].into_iter().any(
            |(most, is_outgoing)| {
                let impaired = those(&|node| {
                    nodes().filter(|other| *other != node).all(|other| {
                        let (from, to) = if is_outgoing { (node, other) } else { (other, node) };
                        !network.is_open(Address::Node(from), Address::Node(to))
                    })
                });
                closed == impaired.len() * usize::from(setup.nodes.saturating_sub(1)) && fits(&impaired, most)
            },
        );
    }
    let slow = those(&|node| {
        let disk = cluster.host(node).map(|host| host.disk.options());
        disk.is_some_and(|disk| disk != setup.disk && disk.sync_us_max <= SLOW_US)
    });
    let is_slow = |party: &Address| party.node().is_some_and(|node| slow.contains(&node));
    fits(&slow, tolerance.slow)
        && repairs.iter().all(|act| match act {
            Intervention::Disk { node: Some(node), .. } => slow.contains(node),
            Intervention::Link { from, to, .. } => {
                let link = network.link(*from, *to);
                (is_slow(from) || is_slow(to)) && link.latency_us_min <= SLOW_US && link.loss_ppm == 0
            }
            _ => false,
        })
}
