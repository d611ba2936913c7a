//! Which membership changes move only the keys that they must.
//!
//! [`Algorithm::disruption`] states the best case. Ketama divides its virtual nodes in proportion to weight, with rounding, so
//! a change can also add or remove virtual nodes of the servers that stay.

use super::ketama::{KetamaShare, digests_of_share};
use super::{Algorithm, Disruption, Roster};

fn ketama_share(algorithm: Algorithm) -> Option<KetamaShare> {
    match algorithm {
        Algorithm::Ketama => Some(KetamaShare::Libketama),
        Algorithm::KetamaLibmemcached => Some(KetamaShare::Libmemcached),
        _ => None,
    }
}

/// Whether going from one roster to the other is guaranteed to move no key between nodes that are in both.
pub(crate) fn is_minimal_change(algorithm: Algorithm, before: &Roster, after: &Roster) -> bool {
    let Some(share) = ketama_share(algorithm) else { return algorithm.disruption() == Disruption::Minimal };
    let digests =
        |weight, roster: &Roster| digests_of_share(share, weight, roster.total_weight(), roster.len());
    let mut staying = before.iter().filter(|node| after.ids().any(|id| id == node.id));
    staying.all(|node| digests(node.weight, before) == digests(node.weight, after))
}

/// Whether any two of `nodes` nodes have the same order in a key's preference list, whichever others are members. Nodes beyond
/// the end of `weights` have weight 1.
pub(crate) fn has_stable_order(algorithm: Algorithm, weights: &[u32], nodes: u16) -> bool {
    let Some(share) = ketama_share(algorithm) else { return algorithm.disruption() == Disruption::Minimal };
    let weight_of = |node: usize| weights.get(node).copied().unwrap_or(1);
    let weight = weight_of(0);
    let digests =
        |servers: usize| digests_of_share(share, weight, u64::from(weight) * servers as u64, servers);
    (0..usize::from(nodes)).all(|node| weight_of(node) == weight && digests(node + 1) == digests(1))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::{Node, Settings};

    fn roster(weights: &[u32]) -> Roster {
        Roster::new(
            (0..).zip(weights).map(|(id, weight)| Node::new(id, format!("n{id}")).with_weight(*weight)),
        )
        .unwrap()
    }

    /// Whether the join of the last node moves one of 5,000 keys between two other nodes.
    fn moves_others(algorithm: Algorithm, before: &Roster, after: &Roster) -> bool {
        let [old, new] = [before, after].map(|roster| {
            let mut placement = algorithm.build(&Settings::default()).unwrap();
            placement.set_roster(roster.clone()).unwrap();
            placement
        });
        (0..5_000).map(|key| format!("user:{key}")).any(|key| {
            let owner = new.node_for_key(key.as_bytes());
            owner != old.node_for_key(key.as_bytes()) && owner != after.ids().last()
        })
    }

    #[test]
    fn a_join_is_minimal_exactly_when_it_moves_no_key_between_other_nodes() {
        let cases: [(Algorithm, &[u32], bool); 10] = [
            (Algorithm::Ketama, &[1, 1, 1, 1], true),
            (Algorithm::Ketama, &[1, 1, 1, 2], false),
            // A node of the mean weight changes no other node's share.
            (Algorithm::Ketama, &[1, 3, 2], true),
            // Rounding takes one digest from each of 25 equal servers in libmemcached, and of 61 in libketama.
            (Algorithm::Ketama, &[1; 25], true),
            (Algorithm::KetamaLibmemcached, &[1; 25], false),
            (Algorithm::Ketama, &[1; 61], false),
            (Algorithm::Ring, &[1, 1, 1, 2], true),
            (Algorithm::Rendezvous, &[1, 1, 1, 2], true),
            (Algorithm::MultiProbe, &[1, 1, 1, 2], true),
            (Algorithm::Modulo, &[1, 1, 1, 1], false),
        ];
        for (algorithm, weights, is_minimal) in cases {
            let (before, after) = (roster(&weights[..weights.len() - 1]), roster(weights));
            assert_eq!(
                is_minimal_change(algorithm, &before, &after),
                is_minimal,
                "{algorithm:?} {weights:?}"
            );
            assert_eq!(
                is_minimal_change(algorithm, &after, &before),
                is_minimal,
                "{algorithm:?} {weights:?}"
            );
            assert_eq!(moves_others(algorithm, &before, &after), !is_minimal, "{algorithm:?} {weights:?}");
        }
    }

    #[test]
    fn ketama_has_a_stable_order_only_while_every_pool_gives_each_server_the_same_share() {
        assert!(has_stable_order(Algorithm::Ketama, &[], 60));
        assert!(has_stable_order(Algorithm::Ketama, &[3, 3, 3], 3));
        assert!(!has_stable_order(Algorithm::Ketama, &[3, 3, 3], 4));
        assert!(!has_stable_order(Algorithm::Ketama, &[], 61));
        assert!(!has_stable_order(Algorithm::KetamaLibmemcached, &[], 25));
        assert!(has_stable_order(Algorithm::Ring, &[1, 5], 100));
        assert!(!has_stable_order(Algorithm::Maglev, &[], 3));
    }
}
