//! Preference lists from the definition of each algorithm, without the lookup structures of the real implementations.
//!
//! Except in rendezvous hashing, each node has points and each key has probes, and the nodes are ranked by the least clockwise
//! distance from a probe to one of their points.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use lamplight_protocol::{NodeId, NodeSet};
use md5::{Digest, Md5};
use siphasher::sip::SipHasher13;

use crate::protocol::Algorithm;
use crate::protocol::store::{Options, Place};

const MAGLEV_ENTRIES: u64 = 2_039;
const PROBES: u64 = 21;
/// The cache is emptied at this many sets of members, or this many keys of one set.
const LAYOUTS_MAX: usize = 64;
const LISTS_MAX: usize = 16_384;

pub(super) fn hash(role: u64, bytes: &[u8]) -> u64 {
    SipHasher13::new_with_keys(role, 0).hash(bytes)
}

fn name_hash(role: u64, node: NodeId, options: &Options) -> u64 {
    hash(role, options.server_name(node).as_bytes())
}

/// The finalizer of SplitMix64.
fn mix(bits: u64) -> u64 {
    let bits = (bits ^ bits >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let bits = (bits ^ bits >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
    bits ^ bits >> 31
}

fn split_mix(seed: u64, count: u64) -> Vec<u64> {
    (1..=count).map(|step| mix(seed.wrapping_add(step.wrapping_mul(0x9e37_79b9_7f4a_7c15)))).collect()
}

fn md5_words(text: &str) -> [u64; 4] {
    let digest = u128::from_le_bytes(Md5::digest(text).into());
    [0, 32, 64, 96].map(|shift| u64::from((digest >> shift) as u32))
}

/// Each node claims its next free entry whenever its weight has added up to that of the heaviest node.
fn maglev_entries(members: NodeSet, options: &Options) -> BTreeMap<NodeId, Vec<u64>> {
    let heaviest = members.iter().map(|node| options.weight(node)).max().map_or(1, u64::from);
    let wishes = |node| {
        let (offset, skip) = (
            name_hash(1, node, options) % MAGLEV_ENTRIES,
            name_hash(2, node, options) % (MAGLEV_ENTRIES - 1) + 1,
        );
        (node, (0..MAGLEV_ENTRIES).map(move |turn| (offset + turn * skip) % MAGLEV_ENTRIES), Vec::new())
    };
    let mut nodes: Vec<_> = members.iter().map(wishes).collect();
    let mut is_free = [true; MAGLEV_ENTRIES as usize];
    for round in 1..=MAGLEV_ENTRIES {
        for (node, wishes, entries) in &mut nodes {
            if round * u64::from(options.weight(*node)) / heaviest > entries.len() as u64 {
                entries.extend(
                    wishes.find(|entry| is_free.get_mut(*entry as usize).is_some_and(std::mem::take)),
                );
            }
        }
    }
    nodes.into_iter().map(|(node, _, entries)| (node, entries)).collect()
}

fn points(members: NodeSet, nodes: u16, options: &Options) -> BTreeMap<NodeId, Vec<u64>> {
    let total = members.iter().map(|node| u64::from(options.weight(node))).sum::<u64>() as f32;
    let servers = f32::from(members.len());
    let of_node = |(index, node): (usize, NodeId)| {
        let weight = options.weight(node);
        let mut name = options.server_name(node);
        if options.algorithm == Algorithm::KetamaLibmemcached && name.ends_with(":11211") {
            name.truncate(name.len() - ":11211".len());
        }
        let tokens = options.tokens.iter().skip(node.index()).step_by(nodes.max(1).into());
        let virtual_nodes = |default| {
            let each = if options.virtual_nodes == 0 { default } else { options.virtual_nodes };
            split_mix(name_hash(1, node, options), u64::from(weight) * u64::from(each))
        };
        let ketama =
            |digests: f32| (0..digests as u32).flat_map(|at| md5_words(&format!("{name}-{at}"))).collect();
        let share = weight as f32 / total;
        let points = match options.algorithm {
            _ if !options.tokens.is_empty() => tokens.map(|it| options.token_position(*it)).collect(),
            Algorithm::Ring => virtual_nodes(160),
            Algorithm::MultiProbe => virtual_nodes(1),
            Algorithm::Ketama => ketama((f64::from(share) * 40.0 * f64::from(servers)) as f32),
            Algorithm::KetamaLibmemcached => ketama(share * 160.0 / 4.0 * servers),
            Algorithm::Rendezvous => vec![name_hash(1, node, options)],
            _ => vec![index as u64],
        };
        (node, points)
    };
    let mut points = match options.algorithm {
        Algorithm::Maglev => maglev_entries(members, options),
        _ => members.iter().enumerate().map(of_node).collect(),
    };
    points.values_mut().for_each(|points| points.sort_unstable());
    points
}

fn rank(points: &BTreeMap<NodeId, Vec<u64>>, key: &str, options: &Options) -> Rc<[NodeId]> {
    let given = options.token_of(key).map(|token| options.token_position(token));
    let position = given.unwrap_or_else(|| hash(0, key.as_bytes()));
    let probes = match options.algorithm {
        Algorithm::MultiProbe => split_mix(position, PROBES),
        Algorithm::Ketama | Algorithm::KetamaLibmemcached => md5_words(key).into_iter().take(1).collect(),
        Algorithm::Maglev => vec![((position >> 32) * MAGLEV_ENTRIES) >> 32],
        Algorithm::Modulo => vec![position % points.len().max(1) as u64],
        _ => vec![position],
    };
    let distance = |node: NodeId, points: &[u64], probe: u64| {
        let point = *points.get(points.partition_point(|point| *point < probe)).or(points.first())?;
        if options.algorithm != Algorithm::Rendezvous {
            return Some(point.wrapping_sub(probe));
        }
        // The bits of non-negative floats have the order of their values.
        let uniform = mix(probe ^ point) as f64 / u64::MAX as f64;
        Some((uniform.ln().abs() / f64::from(options.weight(node))).to_bits())
    };
    let least = |(node, points): (&NodeId, &Vec<u64>)| {
        (probes.iter().filter_map(|probe| distance(*node, points, *probe)).min().unwrap_or(u64::MAX), *node)
    };
    let mut ranking: Vec<(u64, NodeId)> = points.iter().map(least).collect();
    ranking.sort_unstable();
    let rack = |(_, node): &(u64, NodeId)| options.racks.get(node.index());
    // The nearest node of each rack comes before all others.
    let is_repeat = |it: &(u64, NodeId)| ranking.iter().any(|other| other < it && rack(other) == rack(it));
    let mut by_rack = ranking.clone();
    by_rack.sort_by_cached_key(is_repeat);
    by_rack.into_iter().map(|(_, node)| node).collect()
}

struct Layout {
    points: BTreeMap<NodeId, Vec<u64>>,
    lists: BTreeMap<u64, Rc<[NodeId]>>,
}

pub(super) struct Placements {
    nodes: u16,
    layouts: RefCell<BTreeMap<NodeSet, Layout>>,
}

impl Placements {
    pub(super) fn new(nodes: u16) -> Placements {
        Placements { nodes, layouts: RefCell::default() }
    }

    /// All members, in the key's order of preference.
    pub(super) fn list(&self, members: NodeSet, place: &Place, options: &Options) -> Rc<[NodeId]> {
        let mut layouts = self.layouts.borrow_mut();
        if layouts.len() > LAYOUTS_MAX {
            layouts.clear();
        }
        let Layout { points, lists } = layouts.entry(members).or_insert_with(|| Layout {
            points: points(members, self.nodes, options),
            lists: BTreeMap::new(),
        });
        if lists.len() > LISTS_MAX {
            lists.clear();
        }
        lists.entry(place.position).or_insert_with(|| rank(points, &place.key, options)).clone()
    }
}
