//! Who owns a key, as one node sees the members.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fmt;
use std::rc::{Rc, Weak};
use std::sync::Arc;

use lamplight_protocol::{NodeId, deliberate_bug, shared};
use serde::{Deserialize, Serialize};

use super::options::Options;
use crate::protocol::{Placement, key_hash};

/// A key and its hash, by which a node sorts its keys. The hash is also the key's position on the ring, except with ketama
/// and for a key in `key_tokens`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub struct Place {
    /// The hash of the key.
    pub position: u64,
    /// The key.
    #[serde(deserialize_with = "shared::text")]
    pub key: Arc<str>,
}

impl Place {
    /// Where a key lies.
    pub fn of(key: &Arc<str>) -> Place {
        Place { position: key_hash(key.as_bytes()), key: key.clone() }
    }
}

/// Some members and how keys are assigned to them. A clone shares the tables; it compares by the members,
/// because the options are the same everywhere.
#[derive(Clone, Debug)]
pub struct Ring {
    tables: Rc<Tables>,
    pool: RingPool,
}

/// What follows from the members and the options.
#[derive(Debug)]
struct Tables {
    members: Vec<NodeId>,
    /// `None` without members, or if the options were not validated.
    placement: Option<Box<dyn Placement>>,
    /// Walks that were taken before. A walk from a key is always the same, and is asked for at nearly every step.
    walks: RefCell<Walks>,
}

/// The rings that are in use in one cluster, so that its nodes build and store each ring once.
///
/// A ring depends only on its members and the options, so sharing it cannot change a run. The pool does not keep a ring alive.
#[derive(Clone)]
pub(crate) struct RingPool(Rc<Pool>);

struct Pool {
    options: Options,
    nodes: u16,
    rings: RefCell<Vec<Weak<Tables>>>,
}

impl RingPool {
    pub(crate) fn new(nodes: u16, options: &Options) -> RingPool {
        RingPool(Rc::new(Pool { options: options.clone(), nodes, rings: RefCell::default() }))
    }

    /// The ring of these members, by rising number.
    pub(crate) fn ring(&self, members: &[NodeId]) -> Ring {
        let Pool { options, nodes, rings } = &*self.0;
        let mut known = rings.borrow_mut();
        let same = known.iter().rev().filter_map(Weak::upgrade).find(|tables| tables.members == members);
        let tables = same.unwrap_or_else(|| {
            let placement = if members.is_empty() { None } else { options.placement(members, *nodes).ok() };
            let tables = Rc::new(Tables { members: members.into(), placement, walks: RefCell::default() });
            known.retain(|tables| tables.strong_count() > 0);
            known.push(Rc::downgrade(&tables));
            tables
        });
        Ring { tables, pool: self.clone() }
    }
}

/// The contents of a pool are not part of a node's state.
impl fmt::Debug for RingPool {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("RingPool")
    }
}

/// Walks by the position of the key and how many nodes were asked for, each with its key: positions are hashes.
type Walks = BTreeMap<(u64, usize), (Arc<str>, Rc<[NodeId]>)>;

/// The most walks that a ring remembers: more than the keys of the largest workload.
const WALKS_MAX: usize = 16_384;

impl PartialEq for Ring {
    fn eq(&self, other: &Ring) -> bool {
        self.members() == other.members()
    }
}

impl Ring {
    /// The ring of these members, by rising number, in a cluster of `nodes`.
    pub fn new(members: &[NodeId], nodes: u16, options: &Options) -> Ring {
        RingPool::new(nodes, options).ring(members)
    }

    /// The pool that this ring belongs to.
    pub(super) fn pool(&self) -> &RingPool {
        &self.pool
    }

    /// The options that it was built with.
    #[cfg(feature = "scene")]
    pub(crate) fn options(&self) -> &Options {
        &self.pool.0.options
    }

    /// The members, by rising number.
    pub fn members(&self) -> &[NodeId] {
        &self.tables.members
    }

    /// How the keys are assigned.
    pub fn placement(&self) -> Option<&dyn Placement> {
        self.tables.placement.as_deref()
    }

    /// The nodes in the order in which a walk from the key meets them, the preference list first (§4.3).
    pub fn walk(&self, place: &Place, count: usize) -> Vec<NodeId> {
        self.distinct_nodes(place, count).to_vec()
    }

    fn distinct_nodes(&self, place: &Place, count: usize) -> Rc<[NodeId]> {
        let at = (place.position, count);
        let known = self
            .tables
            .walks
            .borrow()
            .get(&at)
            .filter(|(key, _)| *key == place.key)
            .map(|(_, nodes)| nodes.clone());
        if let Some(nodes) = known {
            return nodes;
        }
        let list = |placement: &dyn Placement| placement.preference_list(place.key.as_bytes(), count);
        let nodes: Rc<[NodeId]> = self.placement().map(list).unwrap_or_default().into();
        let mut walks = self.tables.walks.borrow_mut();
        if walks.len() >= WALKS_MAX {
            *walks = Walks::new();
        }
        walks.insert(at, (place.key.clone(), nodes.clone()));
        nodes
    }

    /// The top N of the preference list: the first N distinct nodes clockwise, the key's coordinator first (§4.3).
    pub fn owners(&self, place: &Place, options: &Options) -> Vec<NodeId> {
        let owners = self.distinct_nodes(place, usize::from(options.replicas));
        deliberate_bug!(let [first, _, rest @ ..] = &*owners, options.break_rules.two_replicas_on_one_node
            => return [&[*first, *first], rest].concat());
        owners.to_vec()
    }

    /// Whether a node is on the key's preference list.
    pub fn is_owner(&self, node: NodeId, place: &Place, options: &Options) -> bool {
        if options.break_rules.two_replicas_on_one_node {
            return self.owners(place, options).contains(&node);
        }
        self.distinct_nodes(place, usize::from(options.replicas)).contains(&node)
    }

    /// A number that rings of the same members share.
    pub fn fingerprint(&self) -> u64 {
        let bytes: Vec<u8> = self.members().iter().flat_map(|node| node.0.to_le_bytes()).collect();
        key_hash(&bytes)
    }
}
