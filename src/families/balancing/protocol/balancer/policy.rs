//! The policies. Each picks one of the candidates, which are in node order.

use std::sync::Arc;

use lamplight_hashing::protocol::{HashRing, Node, Placement, Roster, key_hash};
use lamplight_protocol::NodeId;

use super::peer::Peer;
use crate::protocol::{Basis, Context, ContextExt, Policy, Rule};

/// Virtual nodes per unit of weight.
const VIRTUAL_NODES: u32 = 100;

type Pick = Option<(NodeId, Basis)>;

/// The state of a policy, apart from what it keeps per server.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Picker {
    previous: NodeId,
    ring: Option<Arc<HashRing>>,
}

impl Picker {
    pub(super) fn new(peers: &[Peer], cx: &Context) -> Picker {
        let ring = if cx.options.policy == Policy::ConsistentHash { ring_of(peers) } else { None };
        // Under round robin, each balancer begins with a different server, so they do not move in lockstep.
        let first = (cx.id.index() - 1).checked_rem(peers.len()).and_then(|index| peers.get(index));
        Picker { previous: NodeId(first.map_or(0, |peer| peer.id.0 - 1)), ring }
    }

    pub(super) fn pick(&mut self, candidates: &mut [&mut Peer], key: u16, cx: &mut Context) -> Pick {
        let is_reported = cx.options.load_reports;
        let policy = cx.options.policy;
        match policy {
            Policy::RoundRobin => {
                self.previous =
                    candidates.iter().find(|peer| peer.id > self.previous).or(candidates.first())?.id;
                Some((self.previous, Basis::Turn))
            }
            Policy::Weighted if cx.breaks(Rule::BunchWeights) => bunched(candidates),
            Policy::Weighted => smooth_weighted(candidates.iter_mut().map(|peer| &mut **peer)),
            Policy::Random => random(candidates, cx),
            Policy::LeastConnections => least_connections(candidates, cx),
            Policy::TwoChoices | Policy::PeakEwma if candidates.len() < 2 => {
                Some((candidates.first()?.id, Basis::OnlyCandidate))
            }
            Policy::TwoChoices => {
                let [(server, load), (other, other_load)] =
                    two_choices(candidates, |peer, cx| peer.load(cx), cx)?;
                Some((server, Basis::LowerLoad { load, other, other_load, is_reported }))
            }
            Policy::PeakEwma => {
                let [(server, cost_ms), (other, other_cost_ms)] = two_choices(candidates, cost_ms, cx)?;
                Some((server, Basis::LowerCost { cost_ms, other, other_cost_ms }))
            }
            Policy::ConsistentHash => {
                candidates.first()?;
                let mut points = self.ring.as_ref()?.circle().walk(key_hash(&key.to_le_bytes()));
                let point = points.find(|point| candidates.iter().any(|peer| peer.id == point.node))?;
                Some((point.node, Basis::Hash { key }))
            }
        }
    }
}

fn ring_of(peers: &[Peer]) -> Option<Arc<HashRing>> {
    let nodes = peers.iter().map(|peer| Node::new(peer.id.0, peer.id.to_string()).with_weight(peer.weight));
    let mut ring = HashRing::new(VIRTUAL_NODES).ok()?;
    ring.set_roster(Roster::new(nodes).ok()?).ok()?;
    Some(Arc::new(ring))
}

/// As `ngx_http_upstream_get_peer`: every server gains its effective weight, and the one with the highest current weight
/// is picked and pays the total. An effective weight that failures have lowered recovers by 1 per round.
fn smooth_weighted<'a>(candidates: impl Iterator<Item = &'a mut Peer>) -> Pick {
    let (mut best, mut total) = (None::<&mut Peer>, 0);
    for peer in candidates {
        peer.current_weight = peer.current_weight.saturating_add_unsigned(peer.effective_weight);
        total += peer.effective_weight;
        peer.effective_weight = peer.weight.min(peer.effective_weight + 1);
        if best.as_ref().is_none_or(|best| peer.current_weight > best.current_weight) {
            best = Some(peer);
        }
    }
    let best = best?;
    let basis = Basis::CurrentWeight(best.current_weight);
    best.current_weight = best.current_weight.saturating_sub_unsigned(total);
    Some((best.id, basis))
}

/// Uses the current weight as a quota, and exhausts one server's before it moves on.
fn bunched(candidates: &mut [&mut Peer]) -> Pick {
    if candidates.iter().all(|peer| peer.current_weight <= 0) {
        candidates.iter_mut().for_each(|peer| peer.current_weight = peer.weight as i32);
    }
    let peer = candidates.iter_mut().find(|peer| peer.current_weight > 0)?;
    peer.current_weight -= 1;
    Some((peer.id, Basis::Quota))
}

fn random(candidates: &[&mut Peer], cx: &mut Context) -> Pick {
    let mut left = cx.below(candidates.iter().map(|peer| u64::from(peer.weight)).sum());
    for peer in candidates {
        match left.checked_sub(peer.weight.into()) {
            Some(rest) => left = rest,
            None => return Some((peer.id, Basis::Random)),
        }
    }
    None
}

/// Compares load per weight without dividing.
fn compare((load, weight): (u32, u32), (other_load, other_weight): (u32, u32)) -> std::cmp::Ordering {
    (u64::from(load) * u64::from(other_weight)).cmp(&(u64::from(other_load) * u64::from(weight)))
}

/// As nginx's `least_conn`.
fn least_connections(candidates: &mut [&mut Peer], cx: &Context) -> Pick {
    let share = |peer: &Peer| (peer.load(cx), peer.weight);
    let least = candidates.iter().map(|peer| share(peer)).min_by(|a, b| compare(*a, *b))?;
    let is_tied = |peer: &Peer| compare(share(peer), least).is_eq();
    let has_ties = candidates.iter().filter(|peer| is_tied(peer)).count() > 1;
    let mut tied = candidates.iter_mut().map(|peer| &mut **peer).filter(|peer| is_tied(peer));
    let server = if has_ties { smooth_weighted(tied)?.0 } else { tied.next()?.id };
    let load = candidates.iter().find(|peer| peer.id == server)?.load(cx);
    Some((server, Basis::LeastLoad { load, is_reported: cx.options.load_reports }))
}

fn cost_ms(peer: &mut Peer, cx: &Context) -> u32 {
    let estimate_us = peer.latency.read_us(cx.now_us(), cx.options.ewma_decay_us);
    u32::try_from(estimate_us.saturating_mul(u64::from(peer.load(cx)) + 1).div_ceil(1_000))
        .unwrap_or(u32::MAX)
}

/// Draws two different candidates, and returns them with their costs: first the one with the lower cost per weight.
fn two_choices(
    candidates: &mut [&mut Peer],
    cost: fn(&mut Peer, &Context) -> u32,
    cx: &mut Context,
) -> Option<[(NodeId, u32); 2]> {
    let count = candidates.len() as u64;
    let first = cx.below(count);
    let second = (first + 1 + cx.below(count.checked_sub(1)?)) % count;
    let mut rate = |index: u64| {
        let peer = candidates.get_mut(index as usize)?;
        Some((peer.id, (cost(peer, cx), peer.weight)))
    };
    let (a, b) = (rate(first)?, rate(second)?);
    let order = if compare(a.1, b.1).is_le() { [a, b] } else { [b, a] };
    Some(order.map(|(server, (cost, _))| (server, cost)))
}
