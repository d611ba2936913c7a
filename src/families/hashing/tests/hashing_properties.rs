//! What the papers promise about change: minimal disruption, monotonicity, preference lists, the load bound.
//! Pools, weights, changes and keys are drawn at random.

use std::collections::BTreeSet;

use lamplight_hashing::protocol::measure::Moves;
use lamplight_hashing::protocol::{Algorithm, BoundedLoads, Disruption, Node, Placement, Settings};
use lamplight_protocol::NodeId;
use proptest::prelude::*;
use proptest::sample::Index;

/// A change of the nodes.
#[derive(Clone, Debug)]
enum Change {
    Join(u32),
    Leave(Index),
    Weight(Index, u32),
}

fn changes() -> impl Strategy<Value = Change> {
    prop_oneof![
        (1_u32..6).prop_map(Change::Join),
        any::<Index>().prop_map(Change::Leave),
        (any::<Index>(), 1_u32..6).prop_map(|(node, weight)| Change::Weight(node, weight)),
    ]
}

fn keys(seed: u32, count: u32) -> Vec<Vec<u8>> {
    (0..count).map(|number| format!("{seed:x}/{number}").into_bytes()).collect()
}

/// Node names carry the seed, so that every pool lies elsewhere.
fn node(seed: u32, id: u16, weight: u32) -> Node {
    Node::new(id, format!("{seed:x}-node-{id}")).with_weight(weight)
}

fn pool(algorithm: Algorithm, seed: u32, weights: &[u32]) -> Box<dyn Placement> {
    let mut placement = algorithm.build(&Settings::default()).unwrap();
    let weight = |weight| if unequal_weights_keep_the_promise(algorithm) { weight } else { 1 };
    let nodes: Vec<Node> = (0..).zip(weights).map(|(id, chosen)| node(seed, id, weight(*chosen))).collect();
    placement.add_nodes(&nodes).unwrap();
    placement
}

/// Ketama shares out points by the whole pool, so only equal weights leave the others' points alone.
fn unequal_weights_keep_the_promise(algorithm: Algorithm) -> bool {
    algorithm.has_weights() && !matches!(algorithm, Algorithm::Ketama | Algorithm::KetamaLibmemcached)
}

/// Makes a change, if the algorithm allows it and a node is left; otherwise nothing happens.
fn apply(placement: &mut dyn Placement, seed: u32, change: &Change) {
    let algorithm = placement.algorithm();
    let weighted = unequal_weights_keep_the_promise(algorithm);
    let ids: Vec<NodeId> = placement.roster().ids().collect();
    let pick =
        |index: &Index| if algorithm.has_free_membership() { *index.get(&ids) } else { ids[ids.len() - 1] };
    match change {
        Change::Join(weight) => {
            // A number that is free: for jump the one after the last, otherwise the lowest.
            let last = ids.last().map_or(0, |id| id.0 + 1);
            let free = (0..).find(|id| !ids.contains(&NodeId(*id))).unwrap();
            let id = if algorithm.has_free_membership() { free } else { last };
            placement.add_node(node(seed, id, if weighted { *weight } else { 1 })).unwrap();
        }
        Change::Leave(index) if ids.len() > 1 => placement.remove_node(pick(index)).unwrap(),
        Change::Weight(index, weight) if weighted => {
            placement.set_weight(pick(index), *weight).unwrap();
        }
        Change::Leave(_) | Change::Weight(..) => {}
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    /// Karger et al., "monotone", and Mendelson et al., "minimal disruption": a key moves only to a node that
    /// joined or gained weight, or from one that left or lost weight; through any sequence of changes.
    #[test]
    fn only_keys_whose_owner_had_to_change_move(
        seed: u32,
        weights in proptest::collection::vec(1_u32..6, 1..20),
        changes in proptest::collection::vec(changes(), 1..6),
    ) {
        let keys = keys(seed, 300);
        for algorithm in Algorithm::ALL {
            if algorithm.disruption() != Disruption::Minimal {
                continue;
            }
            let mut placement = pool(algorithm, seed, &weights);
            for change in &changes {
                let before = placement.clone();
                apply(placement.as_mut(), seed, change);
                // With 25 equal servers libmemcached loses a digest of each (`hashing_ketama.rs`).
                if algorithm == Algorithm::KetamaLibmemcached && placement.roster().len() > 24 {
                    break;
                }
                let moves = Moves::between(before.as_ref(), placement.as_ref(), &keys);
                prop_assert_eq!(moves.needless, 0, "{} at {:?}", algorithm.name(), change);
            }
        }
    }

    /// Eisenbud et al., §5.3: Maglev moves a few keys needlessly. With 65,537 entries and up to 20 nodes they
    /// are below 4 % of all keys for one change of the membership.
    #[test]
    fn maglev_moves_few_keys_needlessly(
        seed: u32,
        nodes in 2_usize..20,
        change in prop_oneof![Just(Change::Join(1)), any::<Index>().prop_map(Change::Leave)],
    ) {
        let keys = keys(seed, 5_000);
        let mut placement = pool(Algorithm::Maglev, seed, &vec![1; nodes]);
        let before = placement.clone();
        apply(placement.as_mut(), seed, &change);
        let moves = Moves::between(before.as_ref(), placement.as_ref(), &keys);
        prop_assert!(moves.needless < 200, "{moves:?}");
    }

    /// All but AnchorHash forget how they came to their nodes; AnchorHash undoes changes in reverse order.
    #[test]
    fn a_join_that_is_taken_back_leaves_no_trace(
        seed: u32,
        weights in proptest::collection::vec(1_u32..6, 1..12),
        weight in 1_u32..6,
    ) {
        for algorithm in Algorithm::ALL {
            let mut placement = pool(algorithm, seed, &weights);
            for key in keys(seed, 50) {
                placement.place_key(&key).unwrap();
            }
            let before = format!("{placement:?}");
            apply(placement.as_mut(), seed, &Change::Join(weight));
            prop_assert!(before != format!("{placement:?}"), "{}", algorithm.name());
            placement.remove_node(NodeId(weights.len() as u16)).unwrap();
            prop_assert!(before == format!("{placement:?}"), "{}", algorithm.name());
        }
    }

    /// DeCandia et al., §4.3: the preference list holds distinct nodes, and the owner is the first of them.
    #[test]
    fn preference_lists_are_distinct_and_begin_with_the_owner(
        seed: u32,
        weights in proptest::collection::vec(1_u32..6, 0..12),
    ) {
        for algorithm in Algorithm::ALL {
            let placement = pool(algorithm, seed, &weights);
            for key in keys(seed, 20) {
                let all = placement.preference_list(&key, usize::MAX);
                let distinct: BTreeSet<NodeId> = all.iter().copied().collect();
                prop_assert_eq!(distinct, placement.roster().ids().collect(), "{}", algorithm.name());
                prop_assert_eq!(all.len(), weights.len());
                prop_assert_eq!(all.first().copied(), placement.node_for_key(&key));
                for count in 0..=all.len() {
                    prop_assert_eq!(&placement.preference_list(&key, count)[..], &all[..count]);
                }
            }
        }
    }

    /// What the list is for: when the owner leaves, the next on the list owns the key. It holds for the
    /// algorithms that rank all nodes for a key; the others define no such order.
    #[test]
    fn the_second_on_the_list_succeeds_the_owner(
        seed: u32,
        weights in proptest::collection::vec(1_u32..6, 2..12),
    ) {
        let ranking = [Algorithm::Ring, Algorithm::Ketama, Algorithm::Rendezvous, Algorithm::MultiProbe];
        for algorithm in ranking {
            let placement = pool(algorithm, seed, &weights);
            for key in keys(seed, 5) {
                let list = placement.preference_list(&key, 2);
                let mut without = placement.clone();
                without.remove_node(list[0]).unwrap();
                prop_assert_eq!(without.node_for_key(&key), Some(list[1]), "{}", algorithm.name());
            }
        }
    }

    /// Mirrokni, Thorup and Zadimoghaddam, §1: no load exceeds ⌈cm/n⌉ (here by weights), and the assignment
    /// depends on the keys and nodes that are there, not on how they came.
    #[test]
    fn bounded_loads_keep_the_bound_and_forget_their_history(
        seed: u32,
        weights in proptest::collection::vec(1_u32..6, 1..8),
        load_factor_thousandths in 1_001_u32..3_000,
        steps in proptest::collection::vec(
            prop_oneof![
                6 => any::<Index>().prop_map(Ok),
                1 => changes().prop_map(Err),
            ],
            1..150,
        ),
    ) {
        let mut placement = BoundedLoads::new(20, load_factor_thousandths).unwrap();
        let nodes: Vec<Node> = (0..).zip(&weights).map(|(id, weight)| node(seed, id, *weight)).collect();
        placement.add_nodes(&nodes).unwrap();
        let keys = keys(seed, 40);
        let mut placed = BTreeSet::new();
        for step in steps {
            match step {
                // A key, up to three copies of it; who is there goes, who is not there comes.
                Ok(index) => {
                    let index = index.index(3 * keys.len());
                    let (key, copy) = (&keys[index / 3], index as u32 % 3);
                    if placed.remove(&index) {
                        placement.release(key, copy);
                        prop_assert_eq!(placement.placed_node(key, copy), None);
                    } else {
                        placed.insert(index);
                        let node = placement.place(key, copy).unwrap();
                        prop_assert!(node.is_some());
                        prop_assert_eq!(placement.placed_node(key, copy), node);
                    }
                }
                Err(change) => apply(&mut placement, seed, &change),
            }
            let mut fresh = BoundedLoads::new(20, load_factor_thousandths).unwrap();
            fresh.set_roster(placement.roster().clone()).unwrap();
            for index in placed.iter().rev() {
                fresh.place(&keys[index / 3], *index as u32 % 3).unwrap();
            }
            prop_assert_eq!(&placement, &fresh);
            let total_weight = placement.roster().total_weight();
            for node in placement.roster().iter() {
                let due = u64::from(load_factor_thousandths) * placed.len() as u64 * u64::from(node.weight);
                let bound = due.div_ceil(1_000 * total_weight);
                let capacity = placement.capacity(node.id).unwrap();
                prop_assert!(capacity == bound || capacity + 1 == bound, "{} of {}", capacity, bound);
                prop_assert!(placement.load(node.id) <= capacity);
            }
            let loads: u64 = placement.roster().ids().map(|id| placement.load(id)).sum();
            prop_assert_eq!(loads, placed.len() as u64);
        }
    }
}

/// Mirrokni, Thorup and Zadimoghaddam, theorem 1: one key more or less moves O(1/ε²) keys in expectation, and a
/// node O(1/ε²) times the keys of a node. With ε = 0.25, 1/ε² is 16; the measured means are far below.
#[test]
fn bounded_loads_move_few_keys_a_change() {
    let mut placement = BoundedLoads::new(100, 1_250).unwrap();
    let nodes: Vec<Node> = (0..50).map(|id| node(7, id, 1)).collect();
    placement.add_nodes(&nodes).unwrap();
    let keys = keys(7, 5_000);
    for key in &keys {
        placement.place(key, 0).unwrap();
    }
    let moved = |before: &BoundedLoads, after: &BoundedLoads| {
        keys.iter().filter(|key| before.placed_node(key, 0) != after.placed_node(key, 0)).count()
    };
    let (mut by_keys, mut most) = (0, 0);
    for number in 0..100_u32 {
        let before = placement.clone();
        placement.place(format!("one more {number}").as_bytes(), 0).unwrap();
        let by_key = moved(&before, &placement);
        (by_keys, most) = (by_keys + by_key, most.max(by_key));
    }
    eprintln!("100 keys more move {by_keys} keys, one of them {most} at the most");
    assert!(by_keys < 4 * 100, "{by_keys}");
    // Never one for each node, as if all of them were given a place more at once.
    assert!(most < 30, "{most}");
    let before = placement.clone();
    placement.remove_node(NodeId(20)).unwrap();
    let by_node = moved(&before, &placement);
    assert!((100..4 * 100).contains(&by_node), "{by_node}");
}

/// A hot key: a thousand requests at a time land on one node of the plain ring, and with bounded loads no node
/// serves more than its bound.
#[test]
fn a_hot_key_spreads_over_nodes() {
    let mut placement = BoundedLoads::new(100, 1_250).unwrap();
    placement.add_nodes(&(0..10).map(|id| node(1, id, 1)).collect::<Vec<_>>()).unwrap();
    for request in 0..1_000 {
        placement.place(b"hot", request).unwrap();
    }
    let loads: Vec<u64> = placement.roster().ids().map(|id| placement.load(id)).collect();
    // ⌈1.25 × 1000 / 10⌉ = 125: eight nodes serve it.
    assert_eq!((loads.iter().max(), loads.iter().filter(|load| **load > 0).count()), (Some(&125), 8));
}

/// For contrast: when 20 nodes become 21, modulo moves 20 keys of 21, and the others about one.
#[test]
fn modulo_moves_nearly_every_key_and_the_others_few() {
    let keys = keys(3, 20_000);
    for algorithm in Algorithm::ALL {
        let mut placement = pool(algorithm, 3, &[1; 20]);
        let before = placement.clone();
        apply(placement.as_mut(), 3, &Change::Join(1));
        if algorithm == Algorithm::BoundedLoads {
            // Nothing is placed, so no node is full; the moves under load are measured above.
            continue;
        }
        let moves = Moves::between(before.as_ref(), placement.as_ref(), &keys);
        assert!((moves.ideal - 20_000.0 / 21.0).abs() < 1e-6);
        let over_ideal = moves.moved as f64 / moves.ideal;
        if algorithm == Algorithm::Modulo {
            assert!(over_ideal > 19.5, "{over_ideal}");
        } else {
            assert!((0.6..1.6).contains(&over_ideal), "{} {over_ideal}", algorithm.name());
        }
    }
}
