//! Versions of a value, and which of them have replaced which.
//!
//! DeCandia et al., "Dynamo", SOSP 2007, §4.4: each version carries a vector clock, a list of (node, counter)
//! pairs, and of two versions of which neither descends from the other both are kept, as siblings. One vector
//! for a version is not enough when clients write through the same coordinator without having read each other:
//! the second would seem to descend from the first. So the event that made a version, its *dot*, is kept apart
//! from what its writer had read, its *context* (Preguiça, Baquero, Almeida, Fonte and Gonçalves, "Dotted
//! version vectors", arXiv:1011.5808, 2010).
//!
//! A context is a plain vector: a pair (writer, n) stands for all dots of that writer up to n. That is true as
//! long as nobody has the n-th dot of a writer for a key without having met the earlier ones. Three rules keep
//! it true. Nodes send each other the whole set of siblings; a coordinator has its new version on its own disk
//! before it tells anybody; and a node that gave up a key, or lost its disk, goes on as another [`Writer`].

use std::sync::Arc;

use lamplight_protocol::sorted::SortedSet;
use lamplight_protocol::{ClientId, NodeId, RequestId, shared};
use serde::{Deserialize, Serialize};

use crate::protocol::key_hash;

/// The creator of a version: one incarnation of a node. An incarnation ends when the node loses track of its
/// writes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Writer {
    /// The node.
    pub node: NodeId,
    /// The incarnation's identifier. Identifiers are not ordered.
    pub life: u32,
}

/// The event that made a version. No two versions share one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Dot {
    /// Who made it.
    pub writer: Writer,
    /// Which of the writer's, rising.
    pub counter: u64,
}

/// One entry of a version vector.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
struct Seen {
    writer: Writer,
    /// The entry covers all of this writer's versions up to this counter.
    counter: u64,
    /// The length of the chain of versions that led to this one. It orders entries by age without a clock.
    #[serde(default)]
    height: u64,
}

impl Seen {
    fn dot(&self) -> Dot {
        Dot { writer: self.writer, counter: self.counter }
    }
}

/// A version vector: for each writer, the counter of the latest version seen (Dynamo §4.4).
///
/// Vectors would grow without bound as writers come and go. Dynamo timestamps each entry and drops the oldest at a
/// threshold, such as ten. Lamplight orders entries by *height* instead, which is the same on every node and
/// increases from a version to its successor. A vector is truncated only when its version is created, so all nodes
/// see the same vector for that version. Truncation can make a descendant look concurrent: a superseded version may
/// reappear as a sibling, but no version is lost.
#[derive(Clone, PartialEq, Eq, Default, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct VersionVector {
    /// The entries, sorted by writer, with at most one per writer.
    entries: Vec<Seen>,
}

impl VersionVector {
    /// Whether it includes the event.
    pub fn covers(&self, dot: &Dot) -> bool {
        self.counter_of(dot.writer) >= dot.counter
    }

    /// The last event of a writer that it includes; 0 for none.
    pub fn counter_of(&self, writer: Writer) -> u64 {
        let at = self.entries.binary_search_by_key(&writer, |entry| entry.writer);
        at.ok().and_then(|at| self.entries.get(at)).map_or(0, |entry| entry.counter)
    }

    /// Includes the event, at the height of its version, and all before it of the same writer.
    pub fn include(&mut self, dot: Dot, height: u64) {
        let seen = Seen { writer: dot.writer, counter: dot.counter, height };
        match self.entries.binary_search_by_key(&dot.writer, |entry| entry.writer) {
            Ok(at) => {
                if let Some(entry) = self.entries.get_mut(at) {
                    entry.counter = entry.counter.max(seen.counter);
                    entry.height = entry.height.max(seen.height);
                }
            }
            Err(at) => self.entries.insert(at, seen),
        }
    }

    /// Includes all that the other one does.
    pub fn join(&mut self, other: &VersionVector) {
        for seen in &other.entries {
            self.include(seen.dot(), seen.height);
        }
    }

    /// The last event of each writer, by writer.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = Dot> {
        self.entries.iter().map(Seen::dot)
    }

    /// Whether it includes all that the other one does.
    pub fn includes(&self, other: &VersionVector) -> bool {
        other.iter().all(|dot| self.covers(&dot))
    }

    /// The greatest height of an entry; 0 if there is none.
    pub fn height(&self) -> u64 {
        self.entries.iter().map(|entry| entry.height).max().unwrap_or_default()
    }

    /// Drops the oldest entries until `limit` remain (§4.4), but none of these writers'. Returns how many went.
    pub fn truncate(&mut self, limit: usize, keep: &SortedSet<Writer>) -> usize {
        let excess = self.entries.len().saturating_sub(limit);
        let mut oldest: Vec<(u64, Writer)> = self
            .entries
            .iter()
            .filter(|entry| !keep.contains(&entry.writer))
            .map(|entry| (entry.height, entry.writer))
            .collect();
        oldest.sort();
        oldest.truncate(excess);
        let gone: SortedSet<Writer> = oldest.into_iter().map(|(_, writer)| writer).collect();
        self.entries.retain(|entry| !gone.contains(&entry.writer));
        gone.len()
    }

    /// Takes back what it claims to have seen of this event and later ones of the same writer: nobody can have seen
    /// what is only being made.
    pub fn exclude(&mut self, dot: &Dot) {
        for entry in &mut self.entries {
            if entry.writer == dot.writer {
                entry.counter = entry.counter.min(dot.counter.saturating_sub(1));
            }
        }
        self.entries.retain(|entry| entry.counter > 0);
    }
}

/// The requests that have led to a version: the latest of each client, the one that made the version last.
///
/// Whoever reads a key and writes in the place of what was read must not do that a second time when a copy of the request
/// comes late: by then the client, or another one, may have written something newer. A client has one request under way at
/// a time and numbers them upwards, so its latest is enough (Ongaro, "Consensus: Bridging Theory and Practice", §6.3). Like
/// a vector this is made with the version and never changes, and is cut to a bound.
#[derive(Clone, PartialEq, Eq, Default, Debug, Serialize, Deserialize)]
pub struct Sessions(Vec<(ClientId, RequestId)>);

impl Sessions {
    /// Those of a version that this request makes in the place of others; 0 for no bound.
    pub fn after<'a>(
        replaced: impl Iterator<Item = &'a Version>,
        (client, request): (ClientId, RequestId),
        limit: usize,
    ) -> Sessions {
        let mut latest: Vec<(ClientId, RequestId)> = Vec::new();
        for (client, request) in replaced.flat_map(|version| &version.sessions.0) {
            match latest.iter_mut().find(|(known, _)| known == client) {
                Some((_, known)) => *known = (*known).max(*request),
                None => latest.push((*client, *request)),
            }
        }
        latest.retain(|(known, _)| *known != client);
        latest.push((client, request));
        let excess = if limit == 0 { 0 } else { latest.len().saturating_sub(limit) };
        latest.drain(..excess);
        Sessions(latest)
    }

    /// Whether this request of a client, or a later one, is among them.
    pub fn include(&self, client: ClientId, request: RequestId) -> bool {
        self.0.iter().any(|(known, latest)| *known == client && *latest >= request)
    }

    /// The latest request of each client.
    #[cfg(feature = "check")]
    pub(crate) fn latest(&self) -> &[(ClientId, RequestId)] {
        &self.0
    }

    /// The request that made the version; `None` if it was there from the start.
    pub fn own(&self) -> Option<(ClientId, RequestId)> {
        self.0.last().copied()
    }
}

/// One version of a key's value.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Version {
    /// The event that made it.
    pub dot: Dot,
    /// What its writer had read: it replaces all of that.
    pub context: VersionVector,
    /// The value; empty in a tombstone.
    #[serde(deserialize_with = "shared::text")]
    pub value: Arc<str>,
    /// Whether it is a tombstone: it says that the key was deleted, and replaces what its writer had read.
    pub is_deleted: bool,
    /// The requests that have led to it.
    pub sessions: Sessions,
}

impl Version {
    /// How many versions, one on the other, have led to it, itself included.
    pub fn height(&self) -> u64 {
        self.context.height().saturating_add(1)
    }

    /// Whether this is the version with that dot or descends from it.
    pub fn includes(&self, dot: &Dot) -> bool {
        self.dot == *dot || self.context.covers(dot)
    }
}

/// The versions of a key of which none descends from another: one in quiet times, more after concurrent
/// writes (§4.4). A clone shares them.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Siblings {
    /// By dot.
    versions: Arc<[Version]>,
}

impl Default for Siblings {
    fn default() -> Self {
        Siblings { versions: Arc::from([]) }
    }
}

impl Version {
    /// No context covers its own version's dot, so `others` may include this one.
    fn is_ancestor_of_any(&self, others: &[&Version]) -> bool {
        others.iter().any(|descendant| descendant.context.covers(&self.dot))
    }
}

/// The versions that are no ancestors of others. A truncated clock no longer covers all its ancestors. So a version is forgotten
/// only for a descendant that is kept, or two replicas could restore each other's versions forever.
fn without_ancestors(mut undecided: Vec<&Version>) -> Vec<&Version> {
    let mut kept = Vec::new();
    loop {
        let (mut ancestors, latest): (Vec<&Version>, Vec<&Version>) =
            undecided.iter().partition(|version| version.is_ancestor_of_any(&undecided));
        if latest.is_empty() {
            // Nothing is left, unless corrupt clocks form a cycle. Keeping all of it loses no write.
            kept.extend(ancestors);
            return kept;
        }
        kept.extend(latest);
        ancestors.retain(|version| !version.is_ancestor_of_any(&kept));
        undecided = ancestors;
    }
}

impl Siblings {
    /// One version alone.
    pub fn of(version: Version) -> Siblings {
        Siblings { versions: Arc::from([version]) }
    }

    /// The versions, by dot.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = &Version> {
        self.versions.iter()
    }

    /// How many there are.
    pub fn len(&self) -> usize {
        self.versions.len()
    }

    /// Whether the key was never written.
    pub fn is_empty(&self) -> bool {
        self.versions.is_empty()
    }

    /// Whether the version with that dot is here, or one that descends from it.
    pub fn include(&self, dot: &Dot) -> bool {
        self.versions.iter().any(|version| version.includes(dot))
    }

    /// What a client has seen that reads them: the context of its next write (§4.4). It replaces all of them alike, so none of
    /// them counts as old when the vector is cut.
    pub fn context(&self) -> VersionVector {
        let mut context = VersionVector::default();
        let height = self.versions.iter().map(Version::height).max().unwrap_or_default();
        for version in self.versions.iter() {
            context.join(&version.context);
            context.include(version.dot, height);
        }
        context
    }

    /// Whether the key was deleted, and nobody has written it since or at the same time.
    pub fn are_deleted(&self) -> bool {
        !self.is_empty() && self.versions.iter().all(|version| version.is_deleted)
    }

    /// Syntactic reconciliation (§4.4): both sets together, without the versions that are ancestors of others. The clocks are
    /// dotted version vectors, so a version is an ancestor of another if the other's context covers its dot.
    ///
    /// Merging is commutative and idempotent, and associative unless a clock was truncated.
    #[must_use]
    pub fn merge(&self, other: &Siblings) -> Siblings {
        // If the sets are equal or one is empty, there is nothing to reconcile.
        if let Some(unchanged) = self.trivial_merge(other) {
            return unchanged.clone();
        }
        // An ancestor is forgotten. Versions that are concurrent all stay.
        let mut kept = without_ancestors(self.union(other));
        kept.sort_by_key(|version| version.dot);
        Siblings { versions: kept.into_iter().cloned().collect() }
    }

    fn trivial_merge<'a>(&'a self, other: &'a Siblings) -> Option<&'a Siblings> {
        if self == other || other.is_empty() { Some(self) } else { self.is_empty().then_some(other) }
    }

    fn union<'a>(&'a self, other: &'a Siblings) -> Vec<&'a Version> {
        let mut versions: Vec<&Version> = self.versions.iter().chain(other.versions.iter()).collect();
        versions.sort_by_key(|version| version.dot);
        versions.dedup_by_key(|version| version.dot);
        versions
    }

    /// The last of them alone: what a store would keep that does not know siblings.
    #[must_use]
    pub(super) fn only_last(&self) -> Siblings {
        self.versions.last().cloned().map(Siblings::of).unwrap_or_default()
    }

    /// A number that is the same for the same versions and, but for a chance of 2⁻⁶⁴, for no others.
    pub fn digest(&self) -> u64 {
        let mut bytes = Vec::with_capacity(self.versions.len() * 14);
        for Version { dot, .. } in self.versions.iter() {
            bytes.extend_from_slice(&dot.writer.node.0.to_le_bytes());
            bytes.extend_from_slice(&dot.writer.life.to_le_bytes());
            bytes.extend_from_slice(&dot.counter.to_le_bytes());
        }
        key_hash(&bytes)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn dot(node: u16, counter: u64) -> Dot {
        Dot { writer: Writer { node: NodeId(node), life: 0 }, counter }
    }

    fn version(made: Dot, read: &[Dot]) -> Version {
        let mut context = VersionVector::default();
        read.iter().for_each(|dot| context.include(*dot, dot.counter));
        let sessions = Sessions::default();
        Version { dot: made, context, value: "x".into(), is_deleted: false, sessions }
    }

    fn dots(siblings: &Siblings) -> Vec<Dot> {
        siblings.iter().map(|version| version.dot).collect()
    }

    #[test]
    fn figure_3_two_writes_on_one_version_are_siblings_until_a_third_has_read_both() {
        // D1 and D2 are written through Sx, D3 through Sy and D4 through Sz, both after D2; D5 reads both.
        let (d1, d2, d3, d4, d5) = (dot(0, 1), dot(0, 2), dot(1, 1), dot(2, 1), dot(0, 3));
        let mut all = Siblings::of(version(d1, &[]));
        all = all.merge(&Siblings::of(version(d2, &[d1])));
        assert_eq!(dots(&all), [d2], "D2 replaces D1");
        all = all.merge(&Siblings::of(version(d3, &[d2])));
        all = all.merge(&Siblings::of(version(d4, &[d2])));
        assert_eq!(dots(&all), [d3, d4], "neither descends from the other");
        all = all.merge(&Siblings::of(version(d5, &[d2, d3, d4])));
        assert_eq!(dots(&all), [d5]);
    }

    #[test]
    fn two_blind_writes_through_one_coordinator_are_siblings_and_not_a_sequence() {
        let (first, second) = (dot(0, 1), dot(0, 2));
        let all = Siblings::of(version(first, &[])).merge(&Siblings::of(version(second, &[])));
        assert_eq!(dots(&all), [first, second]);
        let context = all.context();
        let merged = all.merge(&Siblings::of(Version {
            dot: dot(1, 1),
            context,
            value: "both".into(),
            is_deleted: false,
            sessions: Sessions::default(),
        }));
        assert_eq!(dots(&merged), [dot(1, 1)], "a client that has read both replaces both");
    }

    #[test]
    fn section_4_4_the_oldest_entries_are_dropped_and_never_one_that_is_just_being_replaced() {
        let mut vector = VersionVector::default();
        (1..=20).for_each(|n| vector.include(dot(n, 1), u64::from(n)));
        let keep = SortedSet::from([dot(3, 1).writer]);
        assert_eq!(vector.truncate(10, &keep), 10);
        let nodes: Vec<u16> = vector.iter().map(|dot| dot.writer.node.0).collect();
        assert_eq!(nodes, [3, 12, 13, 14, 15, 16, 17, 18, 19, 20]);
        assert_eq!(vector.truncate(10, &keep), 0);
        assert_eq!(vector.height(), 20);
    }

    /// Seed 4,950,608 with five nodes: the vector of the last version was cut, so it covers the one before and not what
    /// that one had replaced. One replica held the one and its neighbour the other, and they took it from each other and
    /// gave it back for ever.
    #[test]
    fn a_version_goes_only_if_one_that_stays_covers_it() {
        let [oldest, old, middle, last] = [dot(1, 86), dot(4, 52), dot(2, 111), dot(2, 113)];
        let (oldest, old) = (version(oldest, &[]), version(old, &[oldest]));
        let middle = version(middle, &[old.dot]);
        let last = version(last, &[middle.dot]);
        let of = |versions: &[&Version]| {
            versions.iter().fold(Siblings::default(), |all, one| all.merge(&Siblings::of((*one).clone())))
        };
        let owner = of(&[&last, &old]);
        assert_eq!(dots(&owner), [last.dot, old.dot], "what the cut vector does not cover stays beside it");
        let stand_in = of(&[&middle]).merge(&of(&[&oldest]));
        let merged = owner.merge(&stand_in);
        assert_eq!(merged, owner, "and is not taken away by what goes itself");
        assert_eq!(stand_in.merge(&owner), owner);
        for version in stand_in.iter().chain(owner.iter()) {
            assert!(merged.include(&version.dot), "{:?} is included in what comes out", version.dot);
        }
    }

    #[test]
    fn nobody_has_seen_what_is_only_being_made() {
        let mut vector = VersionVector::default();
        vector.include(dot(1, u64::MAX), u64::MAX);
        vector.include(dot(2, 7), 3);
        vector.exclude(&dot(1, 5));
        assert!(!vector.covers(&dot(1, 5)) && vector.covers(&dot(1, 4)) && vector.covers(&dot(2, 7)));
        vector.exclude(&dot(1, 1));
        assert_eq!(vector.iter().len(), 1);
    }

    /// What replicas make of writes: each write takes the state of one replica as its context, or none.
    fn histories() -> impl Strategy<Value = Vec<(usize, usize, bool)>> {
        prop::collection::vec((0..3usize, 0..3usize, any::<bool>()), 1..24)
    }

    proptest! {
        /// Merging is a join: the order in which replicas meet does not matter (§4.4, §4.7), and no version is
        /// lost that nobody has replaced.
        #[test]
        fn replicas_that_have_met_the_same_writes_hold_the_same_versions(history in histories()) {
            let mut replicas = [Siblings::default(), Siblings::default(), Siblings::default()];
            let mut written: Vec<Version> = Vec::new();
            for (counter, (at, meets, blind)) in (1..).zip(history) {
                let context = if blind { VersionVector::default() } else { replicas[at].context() };
                let dot = dot(at as u16, counter);
                let sessions = Sessions::default();
                let version = Version { dot, context, value: "x".into(), is_deleted: false, sessions };
                written.push(version.clone());
                replicas[at] = replicas[at].merge(&Siblings::of(version));
                replicas[meets] = replicas[meets].merge(&replicas[at]);
            }
            let forwards = replicas.iter().fold(Siblings::default(), |all, one| all.merge(one));
            let backwards = replicas.iter().rev().fold(Siblings::default(), |all, one| one.merge(&all));
            prop_assert_eq!(&forwards, &backwards);
            prop_assert_eq!(forwards.digest(), backwards.digest());
            prop_assert_eq!(&forwards.merge(&forwards), &forwards);
            for version in &written {
                let replaced = written.iter().any(|later| later.context.covers(&version.dot));
                let held = forwards.iter().any(|other| other.dot == version.dot);
                prop_assert_eq!(held, !replaced, "{:?}", version.dot);
            }
        }
    }
}
