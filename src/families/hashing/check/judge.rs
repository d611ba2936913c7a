//! What the disks say of the store, and whether it is what clients were told.
//!
//! The monitor asks the nodes what they have on disk. This judge does not: it is handed every record once it is durable,
//! and keeps its own book of what each disk holds.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use lamplight_check::evidence;
use lamplight_check::judge::{Judge, Replacement};
use lamplight_check::rule::RuleViolation;
use lamplight_protocol::{ClientId, Effect, EffectBody, Input, NodeId, RequestId};
use lamplight_sim::{Cluster, ClusterSetup, Happening, Step};

use super::freshness::Freshness;
use super::rule_names::{
    CAUSALITY, DISK, DURABLE_WRITES, FRESH_READS, MONOTONIC_MEMBERSHIP, SAFE_COLLECTION,
};
use super::writes::Writes;
use crate::protocol::disruption::has_stable_order;
use crate::protocol::store::{
    Answer, Command, Dot, Entry, Message, Options, Place, Reason, Record, Ring, Server, Sessions, Siblings,
    Version, VersionVector,
};

/// The book of all disks.
#[derive(Clone, PartialEq, Debug)]
pub struct StoreJudge {
    options: Options,
    disks: Vec<Disk>,
    /// All versions of each key that ever were on a disk.
    made: BTreeMap<Place, Vec<Made>>,
    /// Where each of them belongs: a dot is never used twice.
    dots: BTreeMap<Dot, (Place, Content)>,
    /// What the clients had read that wrote a value without reading it first, by key and value.
    put: BTreeMap<(Arc<str>, Arc<str>), VersionVector>,
    /// By key and client, the latest request that a put has replaced without inheriting its session. A context names no
    /// sessions, so the put inherits only from versions that its coordinator holds. A retry of that request may apply again.
    forgotten: BTreeMap<(Place, ClientId), RequestId>,
    /// Values that were written in the place of what was there.
    updated: BTreeSet<(Arc<str>, Arc<str>)>,
    /// What clients were told is written, and when.
    told: BTreeMap<Place, Vec<(Dot, u64)>>,
    /// What tombstones had replaced that a node has dropped. No read has to see it any more, and that it was deleted
    /// nobody can tell, be it that the client hears of its write only now.
    gone: BTreeMap<Place, VersionVector>,
    /// Tombstones that went with the latest step.
    collected: Vec<(NodeId, Place, Dot, u64)>,
    pub(super) freshness: Freshness,
    /// Whether a write that is acknowledged has to be on the disks of W owners: nobody stands in for one, keys move no more
    /// than they must, and no disk was lost or belongs to a node that was removed.
    is_on_owners: bool,
    /// Whether versions name all the requests that have led to them, because there are no more clients than they may name.
    names_all_sessions: bool,
    /// Counts what became durable.
    count: u64,
    found: Option<String>,
    older_entry: Option<String>,
    writes: Writes,
}

/// What a disk holds.
#[derive(Clone, PartialEq, Debug, Default)]
struct Disk {
    keys: BTreeMap<Place, Stored>,
    /// What it held before its log was written anew, until all of that has been read.
    replaced: BTreeMap<Place, Stored>,
    entries: BTreeMap<NodeId, Entry>,
    /// Tombstones that the node has dropped, and whose record has not come to the disk. It never does where the log is
    /// written anew meanwhile; then they are those that the new log does not name.
    collects: BTreeSet<Place>,
}

/// The versions of a key, each with the count at which it came to the disk.
#[derive(Clone, PartialEq, Debug, Default)]
struct Stored {
    siblings: Siblings,
    since: BTreeMap<Dot, u64>,
}

/// A version that is or was on a disk.
#[derive(Clone, PartialEq, Debug)]
struct Made {
    dot: Dot,
    /// All that it replaces, also what was cut off its vector.
    replaces: VersionVector,
    /// The disks that have it or what replaces it, or had.
    disks: BTreeSet<NodeId>,
    /// The requests that have led to it.
    sessions: Sessions,
}

impl Made {
    fn includes(&self, dot: &Dot) -> bool {
        self.dot == *dot || self.replaces.covers(dot)
    }
}

/// What some versions are and replace. All versions that were ever made are looked through once, however often one asks.
struct Coverage<'a> {
    siblings: &'a Siblings,
    replaced: Vec<&'a VersionVector>,
}

impl<'a> Coverage<'a> {
    fn of(siblings: &'a Siblings, made: &'a [Made]) -> Coverage<'a> {
        let is_there = |known: &&Made| siblings.iter().any(|version| version.dot == known.dot);
        let replaced = made.iter().filter(is_there).map(|known| &known.replaces).collect();
        Coverage { siblings, replaced }
    }

    /// Whether they are, or replace, the version with that dot.
    fn includes(&self, dot: &Dot) -> bool {
        self.siblings.include(dot) || self.replaced.iter().any(|replaced| replaced.covers(dot))
    }
}

/// The same for one question.
fn include(siblings: &Siblings, dot: &Dot, made: &[Made]) -> bool {
    siblings.include(dot) || Coverage::of(siblings, made).includes(dot)
}

impl Judge<Server> for StoreJudge {
    fn new(setup: &ClusterSetup<Server>) -> Self {
        let options = setup.options.clone();
        StoreJudge {
            disks: vec![Disk::default(); usize::from(setup.nodes)],
            made: BTreeMap::new(),
            dots: BTreeMap::new(),
            put: BTreeMap::new(),
            forgotten: BTreeMap::new(),
            updated: BTreeSet::new(),
            told: BTreeMap::new(),
            gone: BTreeMap::new(),
            collected: Vec::new(),
            freshness: Freshness::new(&options),
            is_on_owners: !options.sloppy_quorum
                && has_stable_order(options.algorithm, &options.weights, setup.nodes),
            names_all_sessions: options.vector_entries_max == 0
                || options.vector_entries_max >= u32::from(setup.clients),
            count: 0,
            found: None,
            older_entry: None,
            writes: Writes::default(),
            options,
        }
    }

    fn durable(&mut self, node: NodeId, record: Record) {
        self.count += 1;
        match record {
            Record::Stored { place, siblings, .. } => self.stored(node, &place, &siblings),
            Record::Dropped { places, .. } => {
                if let Some(disk) = self.disks.get_mut(node.index()) {
                    for place in &places {
                        disk.keys.remove(place);
                        disk.replaced.remove(place);
                    }
                }
            }
            Record::Collected { places, .. } => {
                for place in places {
                    let Some(disk) = self.disks.get_mut(node.index()) else { return };
                    disk.collects.remove(&place);
                    let stored = disk.keys.remove(&place).unwrap_or_default();
                    self.collected(node, &place, &stored);
                }
            }
            Record::Heard { node: about, entry } => self.heard(node, about, entry),
            Record::Formatted { .. }
            | Record::Started { .. }
            | Record::Filled { .. }
            | Record::CaughtUp { .. }
            | Record::Unfilled { .. } => {}
        }
    }

    fn replaced(&mut self, node: NodeId, cause: Replacement) {
        let Some(disk) = self.disks.get_mut(node.index()) else { return };
        match cause {
            Replacement::Harmed => {
                *disk = Disk::default();
                self.is_on_owners = false;
            }
            Replacement::Rewritten => disk.replaced = std::mem::take(&mut disk.keys),
        }
    }

    fn step(&mut self, cluster: &Cluster<Server>, step: &Step<'_, Server>) -> Option<String> {
        self.violation(cluster, step).map(|found| found.evidence)
    }

    fn violation(&mut self, cluster: &Cluster<Server>, step: &Step<'_, Server>) -> Option<RuleViolation> {
        self.note(step);
        self.freshness.observe(cluster, step);
        if let Some(node) = step.party.and_then(|party| party.node()) {
            self.dropped_with_the_log(node);
        }
        // All of them run, because some keep state and a run may continue after a finding.
        let unwritten = self.writes.check(step, &self.options, |dot| !self.dots.contains_key(dot));
        let found = [
            (CAUSALITY, self.found.take().or_else(|| superseded_sibling(step))),
            (MONOTONIC_MEMBERSHIP, self.older_entry.take()),
            (DURABLE_WRITES, self.acknowledged(cluster, step)),
            (DURABLE_WRITES, self.joined(cluster, step).or_else(|| discarded_disk(cluster, step))),
            (FRESH_READS, self.read(step)),
            (SAFE_COLLECTION, self.collected_too_early(cluster)),
            (DISK, self.told_of_what_is_nowhere(step)),
        ];
        unwritten.or(found.into_iter().find_map(|(rule, evidence)| Some(rule.violated(evidence?))))
    }
}

fn superseded_sibling(step: &Step<'_, Server>) -> Option<String> {
    let Happening::Answered { command, answer: Answer::Versions { siblings }, .. } = step.happening else {
        return None;
    };
    let is_covered = |version: &&Version| siblings.iter().any(|other| other.context.covers(&version.dot));
    // Forged contexts can cover each other in a cycle, in which no version is the successor.
    let mut latest = siblings.iter().filter(|version| !is_covered(version));
    let old = latest.find_map(|new| siblings.iter().find(|old| new.context.covers(&old.dot)))?;
    let (key, value) = (command.key(), version_text(old));
    Some(evidence!(
        "a read of {key} returned {value} beside a version that superseded it",
        "对 {key} 的读取同时返回了{value}和已取代它的版本"
    ))
}

/// A lost disk excuses lost writes and stale reads, so the node's word for it is not enough.
fn discarded_disk(cluster: &Cluster<Server>, step: &Step<'_, Server>) -> Option<String> {
    let node = step.party?.node()?;
    step.effects.iter().find(|effect| matches!(effect.why, Reason::DiskLost { .. }))?;
    (cluster.host(node)?.disk.harms() == 0)
        .then(|| evidence!("{node} discarded its intact disk", "{node} 丢弃了完好磁盘上的数据"))
}

impl StoreJudge {
    /// Whether a read that returned these versions missed a write that no collected tombstone replaced.
    pub(super) fn has_missed(&self, siblings: &Siblings, place: &Place, dot: &Dot) -> bool {
        let made = self.made.get(place).map(Vec::as_slice).unwrap_or_default();
        !include(siblings, dot, made) && !self.gone.get(place).is_some_and(|gone| gone.covers(dot))
    }

    /// A node drops a tombstone. It answers reads without it from now on, before that is on its disk: should it lose that
    /// again, the tombstone is back, which says the same.
    fn drops(&mut self, node: NodeId, place: &Place) {
        let Some(disk) = self.disks.get_mut(node.index()) else { return };
        disk.collects.insert(place.clone());
        let gone = self.gone.entry(place.clone()).or_default();
        let made = self.made.get(place).map(Vec::as_slice).unwrap_or_default();
        for stored in [disk.keys.get(place), disk.replaced.get(place)].into_iter().flatten() {
            gone.join(&stored.siblings.context());
            let is_there = |known: &&Made| stored.siblings.iter().any(|version| version.dot == known.dot);
            made.iter().filter(is_there).for_each(|known| gone.join(&known.replaces));
        }
    }

    /// A tombstone has gone from a disk.
    fn collected(&mut self, node: NodeId, place: &Place, stored: &Stored) {
        for version in stored.siblings.iter().filter(|version| version.is_deleted) {
            let since = stored.since.get(&version.dot).copied().unwrap_or(u64::MAX);
            self.collected.push((node, place.clone(), version.dot, since));
        }
    }

    /// What a new log does not name was dropped with it.
    fn dropped_with_the_log(&mut self, node: NodeId) {
        let Some(disk) = self.disks.get_mut(node.index()) else { return };
        for (place, stored) in std::mem::take(&mut disk.replaced) {
            let is_collected =
                self.disks.get_mut(node.index()).is_some_and(|disk| disk.collects.remove(&place));
            if is_collected {
                self.collected(node, &place, &stored);
            }
        }
    }

    /// A key is on a disk. What was there is there still, or was replaced.
    fn stored(&mut self, node: NodeId, place: &Place, siblings: &Siblings) {
        let made = self.made.entry(place.clone()).or_default();
        for version in siblings.iter() {
            let at = (place.clone(), content_of(version));
            let first = self.dots.entry(version.dot).or_insert_with(|| at.clone());
            if *first != at {
                let (writer, key) = (version.dot.writer.node, &place.key);
                self.found.get_or_insert(evidence!(
                    "{writer} used a dot twice: for {0} in {1} and for {2} in {key}",
                    "{writer} 重复使用了同一个 dot：{1} 中的{0}和 {key} 中的{2}",
                    content_text(&first.1),
                    first.0.key,
                    version_text(version)
                ));
            }
            if !made.iter().any(|known| known.dot == version.dot) {
                let mut replaces = version.context.clone();
                for known in made.iter().filter(|known| version.context.covers(&known.dot)) {
                    replaces.join(&known.replaces);
                }
                let gone = self.gone.get(place);
                if !version.is_deleted && self.put.contains_key(&(place.key.clone(), version.value.clone())) {
                    let replaced = made.iter().filter(|known| replaces.covers(&known.dot));
                    for (client, request) in replaced.filter_map(|known| known.sessions.own()) {
                        if !version.sessions.include(client, request) {
                            let latest = self.forgotten.entry((place.clone(), client)).or_insert(request);
                            *latest = request.max(*latest);
                        }
                    }
                }
                let own = version.sessions.own().filter(|(client, request)| {
                    self.forgotten.get(&(place.clone(), *client)).is_none_or(|latest| latest < request)
                });
                let is_repeated = |known: &&Made| {
                    own.is_some_and(|(client, request)| known.sessions.include(client, request))
                        && version.context.covers(&known.dot)
                        && !gone.is_some_and(|gone| gone.covers(&known.dot))
                };
                if self.names_all_sessions && made.iter().any(|known| is_repeated(&known)) {
                    let (key, value) = (&place.key, version_text(version));
                    let why = evidence!(
                        "a duplicate request wrote {value} to {key} and superseded a version that already reflected that request, or a later one of its client",
                        "重复的请求把{value}写入 {key}，而它取代的版本已经反映了该请求或同一客户端更晚的请求"
                    );
                    self.found.get_or_insert(why);
                }
                let (dot, sessions) = (version.dot, version.sessions.clone());
                made.push(Made { dot, replaces, disks: BTreeSet::new(), sessions });
                let value = (place.key.clone(), version.value.clone());
                if let Some(read) = self.put.get(&value)
                    && !version.is_deleted
                    && !self.updated.contains(&value)
                    && !read.includes(&version.context)
                {
                    let (key, value) = value;
                    self.found.get_or_insert(evidence!("“{value}” in {key} has a context that covers a version which its writer had not read", "{key} 中“{value}”的上下文涵盖了写入者没有读过的版本"
                    ));
                }
            }
        }
        let now = Coverage::of(siblings, made);
        let there: Vec<bool> = made.iter().map(|known| now.includes(&known.dot)).collect();
        drop(now);
        for (known, _) in made.iter_mut().zip(there).filter(|(_, is_there)| *is_there) {
            known.disks.insert(node);
        }
        let Some(disk) = self.disks.get_mut(node.index()) else { return };
        let mut replaced = disk.replaced.remove(place);
        let goes_on =
            |stored: &Stored| stored.siblings.iter().all(|version| include(siblings, &version.dot, made));
        let mut went = None;
        if !replaced.as_ref().is_some_and(goes_on) && disk.collects.remove(place) {
            // The tombstone went, and the key was written anew, between the old log and this one.
            went = replaced.take();
        }
        let before = disk.keys.entry(place.clone()).or_insert_with(|| replaced.unwrap_or_default());
        if let Some(lost) = before.siblings.iter().find(|version| !include(siblings, &version.dot, made)) {
            let (value, key) = (version_text(lost), &place.key);
            self.found.get_or_insert(evidence!(
                "{node} lost {value} in {key}, which no version superseded",
                "{node} 丢失了 {key} 中的{value}，而没有版本取代它"
            ));
        }
        let since =
            |version: &Version| (version.dot, before.since.get(&version.dot).copied().unwrap_or(self.count));
        *before = Stored { since: siblings.iter().map(since).collect(), siblings: siblings.clone() };
        if let Some(stored) = went {
            self.collected(node, place, &stored);
        }
    }

    /// A ring never goes back.
    fn heard(&mut self, node: NodeId, about: NodeId, entry: Entry) {
        let Some(disk) = self.disks.get_mut(node.index()) else { return };
        let before = disk.entries.insert(about, entry).unwrap_or_default();
        if entry.number < before.number {
            let (number, was) = (entry.number, before.number);
            self.older_entry.get_or_insert(evidence!(
                "{node} replaced {about}'s membership entry {was} with the older entry {number}",
                "{node} 用较旧的成员记录 {number} 取代了 {about} 的成员记录 {was}"
            ));
        }
    }

    /// Remembers what clients ask for, and which nodes and disks are gone.
    fn note(&mut self, step: &Step<'_, Server>) {
        if let Happening::Ask { command, .. } = step.happening {
            match command {
                Command::Put { key, value, context } => {
                    self.put.entry((key.clone(), value.clone())).or_default().join(context);
                }
                Command::Update { key, value } => {
                    self.updated.insert((key.clone(), value.clone()));
                }
                Command::Get { .. } | Command::Delete { .. } => {}
            }
        }
        for effect in step.effects {
            match (&effect.body, effect.why) {
                (EffectBody::Append { record: Record::Heard { entry, .. } }, _) => {
                    self.is_on_owners &= !entry.is_removed;
                }
                (EffectBody::Append { record: Record::Collected { places, .. } }, _) => {
                    if let Some(node) = step.party.and_then(|party| party.node()) {
                        places.iter().for_each(|place| self.drops(node, place));
                    }
                }
                (EffectBody::Note, Reason::DiskLost { .. }) => {
                    if let Some(disk) = step
                        .party
                        .and_then(|party| party.node())
                        .and_then(|node| self.disks.get_mut(node.index()))
                    {
                        *disk = Disk::default();
                    }
                }
                _ => {}
            }
        }
    }

    /// Nobody hears of a version that is on no disk: whoever made it could forget it, and use its number again.
    fn told_of_what_is_nowhere(&self, step: &Step<'_, Server>) -> Option<String> {
        let unknown = |siblings: &Siblings| {
            let mut versions = siblings.iter();
            versions.find(|version| !self.dots.contains_key(&version.dot)).map(version_text)
        };
        let of_items = |items: &[(Place, Siblings)]| items.iter().find_map(|(_, siblings)| unknown(siblings));
        step.effects.iter().find_map(|effect| {
            let value = match &effect.body {
                EffectBody::Send { message, .. } => match message {
                    Message::ReadAnswer { siblings, .. } | Message::Write { siblings, .. } => {
                        unknown(siblings)
                    }
                    Message::Handoff { items, .. }
                    | Message::Range { items, .. }
                    | Message::Leaves { items, .. } => of_items(items),
                    _ => None,
                },
                EffectBody::Reply { answer: Answer::Versions { siblings }, .. } => unknown(siblings),
                _ => None,
            }?;
            let node = step.party?;
            Some(evidence!(
                "{node} sent {value} before it was durable on any node",
                "{node} 发送了尚未在任何节点上持久化的{value}"
            ))
        })
    }

    /// A write that a client is told of is on W disks.
    fn acknowledged(&self, cluster: &Cluster<Server>, step: &Step<'_, Server>) -> Option<String> {
        let is_relayed = matches!(
            step.happening,
            Happening::Input {
                input: Some(Input::Message { message: Message::ForwardAnswer { .. }, .. }) | None,
                ..
            }
        );
        step.effects.iter().find_map(|effect| {
            let is_relayed = is_relayed && !matches!(effect.why, Reason::WriteAcknowledged { .. });
            let (place, dot) = match (&effect.body, is_relayed) {
                (
                    EffectBody::Reply { answer: Answer::Written { place, dot }, .. }
                    | EffectBody::Send {
                        message: Message::ForwardAnswer { answer: Answer::Written { place, dot }, .. },
                        ..
                    },
                    false,
                ) => (place, dot),
                _ => return None,
            };
            let made = self.made.get(place).map(Vec::as_slice).unwrap_or_default();
            let disks: BTreeSet<NodeId> = made
                .iter()
                .filter(|known| known.includes(dot))
                .flat_map(|known| &known.disks)
                .copied()
                .collect();
            let (needed, count) = (usize::from(self.options.write_quorum), disks.len());
            let key = &place.key;
            if count < needed {
                return Some(evidence!(
                    "a write of {key} was acknowledged on only {count} of {needed} disks",
                    "对 {key} 的写入已确认，却只在 {count} 块磁盘上（需 {needed} 块）"
                ));
            }
            // A node that has given its range up knows it, and no read looks there.
            let keeps =
                |node: &NodeId| cluster.node(*node).is_none_or(|node| node.keeps(place, &self.options));
            let owners = self.holders(place, dot).filter(keeps).count();
            let is_gone = self.gone.get(place).is_some_and(|gone| gone.covers(dot));
            (self.is_on_owners && owners < needed && !is_gone).then(|| {
                evidence!(
                    "a write of {key} was acknowledged on only {owners} of {needed} replicas",
                    "对 {key} 的写入已确认，却只在 {owners} 个副本上（需 {needed} 个）"
                )
            })
        })
    }

    /// Whose disks have a version, or what replaces it.
    fn holders<'a>(&'a self, place: &'a Place, dot: &'a Dot) -> impl Iterator<Item = NodeId> + 'a {
        let made = self.made.get(place).map(Vec::as_slice).unwrap_or_default();
        let has = move |disk: &Disk| {
            let stored = disk.keys.get(place).or_else(|| disk.replaced.get(place));
            stored.is_some_and(|stored| include(&stored.siblings, dot, made))
        };
        (0..).map(NodeId).zip(&self.disks).filter(move |(_, disk)| has(disk)).map(|(node, _)| node)
    }

    /// A node that joins takes the place of one owner, where keys move no more than they must. What clients were told is written is with W of the owners still, so
    /// that a read of R of them finds it where R + W > N.
    fn joined(&self, cluster: &Cluster<Server>, step: &Step<'_, Server>) -> Option<String> {
        let joins = |effect: &Effect<Server>| matches!(effect.why, Reason::Joined { .. });
        let by = step.party?.node().filter(|_| self.is_on_owners)?;
        step.effects.iter().find(|effect| joins(effect))?;
        let owns = |(node, disk): (NodeId, &Disk)| {
            let said = disk.entries.get(&node).copied().unwrap_or_default();
            cluster.node(node).map_or(said, Server::entry).owns().then_some(node)
        };
        let members: Vec<NodeId> = (0..).map(NodeId).zip(&self.disks).filter_map(owns).collect();
        let ring = Ring::new(&members, cluster.setup().nodes, &self.options);
        let needed = usize::from(self.options.write_quorum);
        let told = self.told.iter().filter(|(place, _)| ring.is_owner(by, place, &self.options));
        told.flat_map(|(place, told)| told.iter().map(move |(dot, _)| (place, dot))).find_map(
            |(place, dot)| {
                let is_gone = self.gone.get(place).is_some_and(|gone| gone.covers(dot));
                let owners = ring.owners(place, &self.options);
                // An owner that knows that it lacks something answers no reads. The new member has just fetched its ranges.
                let counts = |owner: &&NodeId| {
                    let node = cluster.node(**owner);
                    **owner == by || node.is_none_or(|node| node.counts_in_reads(place, &self.options))
                };
                let holders: BTreeSet<NodeId> = self.holders(place, dot).collect();
                let lacking = owners.iter().filter(|owner| !holders.contains(*owner)).filter(counts).count();
                let count = owners.len().saturating_sub(lacking);
                let (key, value) = (&place.key, &self.dots.get(dot)?.1);
                (!is_gone && count < needed).then(|| {
                    let value = content_text(value);
                    evidence!(
                        "{by} joined, but only {count} of {needed} replicas have {value} in {key}",
                        "{by} 已加入，而 {key} 中的{value}只在 {count} 个副本上（需 {needed} 个）"
                    )
                })
            },
        )
    }

    /// With R + W > N a read sees the initial value and every write that was acknowledged before it began.
    fn read(&mut self, step: &Step<'_, Server>) -> Option<String> {
        let Happening::Answered { command, answer, since_us, .. } = step.happening else { return None };
        match (command, answer) {
            (_, Answer::Written { place, dot }) => {
                self.told.entry(place.clone()).or_default().push((*dot, step.time_us));
                if matches!(command, Command::Put { .. }) {
                    None
                } else {
                    self.left_behind(place, dot, *since_us)
                }
            }
            (Command::Get { key }, Answer::Versions { siblings }) if self.freshness.count_read() => {
                let place = Place::of(key);
                let made = self.made.get(&place).map(Vec::as_slice).unwrap_or_default();
                let told = self.told.get(&place).map(Vec::as_slice).unwrap_or_default();
                let gone = self.gone.get(&place);
                let read = Coverage::of(siblings, made);
                let initial = made.iter().map(|known| &known.dot).filter(|dot| dot.is_initial());
                let earlier = told.iter().filter(|(_, at_us)| at_us < since_us).map(|(dot, _)| dot);
                let dot = initial.chain(earlier).find(|dot| {
                    self.freshness.protects(dot)
                        && !gone.is_some_and(|gone| gone.covers(dot))
                        && !read.includes(dot)
                })?;
                let value = content_text(&self.dots.get(dot)?.1);
                Some(if dot.is_initial() {
                    evidence!(
                        "a read of {key} missed the initial value {value}, which counts as acknowledged before it began",
                        "对 {key} 的读取漏掉了初始值{value}，它视同在读取开始之前已确认"
                    )
                } else {
                    evidence!(
                        "a read of {key} missed {value}, acknowledged before it began",
                        "对 {key} 的读取漏掉了在它开始之前已确认的{value}"
                    )
                })
            }
            _ => None,
        }
    }

    /// An update or a delete begins with a read. Where that is fresh, it replaces every earlier write.
    fn left_behind(&self, place: &Place, dot: &Dot, since_us: u64) -> Option<String> {
        let made = self.made.get(place)?.iter().rfind(|known| known.dot == *dot)?;
        let may_be_cut =
            (1..=made.replaces.iter().len()).contains(&(self.options.vector_entries_max as usize));
        let (missed, _) = self.told.get(place).filter(|_| !may_be_cut)?.iter().find(|(earlier, at_us)| {
            *at_us < since_us
                && self.freshness.guarantees(earlier)
                && !made.includes(earlier)
                && !self.gone.get(place).is_some_and(|gone| gone.covers(earlier))
        })?;
        let (key, value) = (&place.key, content_text(&self.dots.get(missed)?.1));
        Some(evidence!(
            "an update or delete of {key} missed {value}, acknowledged before it began",
            "对 {key} 的更新或删除漏掉了在它开始之前已确认的{value}"
        ))
    }

    /// A tombstone goes only when no owner has anything older that was there before it.
    fn collected_too_early(&mut self, cluster: &Cluster<Server>) -> Option<String> {
        let collected = std::mem::take(&mut self.collected);
        collected.into_iter().find_map(|(node, place, tombstone, since)| {
            let owners = cluster.node(node)?.ring().owners(&place, &self.options);
            let made = self.made.get(&place)?;
            let older = &made.iter().find(|known| known.dot == tombstone)?.replaces;
            owners.into_iter().filter(|owner| *owner != node).find_map(|owner| {
                let stored = self.disks.get(owner.index())?.keys.get(&place)?;
                // It has the tombstone, too, whose vector was cut, so that what it replaces stands beside it.
                if include(&stored.siblings, &tombstone, made) {
                    return None;
                }
                let (dot, _) = stored.since.iter().find(|(dot, at)| older.covers(dot) && **at < since)?;
                let value = content_text(&self.dots.get(dot)?.1);
                Some(evidence!(
                    "{node} dropped the tombstone of {} while {owner} still had {value}",
                    "{node} 清除了 {} 的墓碑，而 {owner} 上仍有{value}",
                    place.key
                ))
            })
        })
    }
}

/// What a version says: its value, or `None` if it is a tombstone.
type Content = Option<Arc<str>>;

fn content_of(version: &Version) -> Content {
    (!version.is_deleted).then(|| version.value.clone())
}

fn content_text(content: &Content) -> String {
    content.as_ref().map_or_else(|| evidence!("a tombstone", "墓碑"), |value| format!("“{value}”"))
}

pub(super) fn version_text(version: &Version) -> String {
    content_text(&content_of(version))
}
