//! What one process knows: its log, the rings that follow from it, and which peers it has heard from.

use std::rc::Rc;

use lamplight_check::{evidence_word, require};
use lamplight_protocol::wal::{self, Tail};
use lamplight_protocol::{Effect, EffectBody, Input, NodeId, NodeSet};
use lamplight_sim::ClusterSetup;
use lamplight_sim::disk::Disk;

use super::Verdict;
use super::log::{Image, Log};
use super::placement::Placements;
use crate::protocol::disruption::has_stable_order;
use crate::protocol::store::{
    Entry, Message, Options, Place, Reason, Record, Server, Status, Timer, key_name,
};

/// With fenced quorums, an entry's number rises by this whenever its node enters or leaves the ring.
pub(super) const EPOCH: u64 = 1_000_000;
/// Dots and heartbeats hold the number of starts above this bit.
pub(super) const START_SHIFT: u32 = 24;
/// Request and transfer numbers hold the ring version above this bit.
const VERSION_SHIFT: u32 = 45;

/// What all processes of a run have in common.
pub(super) struct Shared {
    options: Options,
    nodes: u16,
    pub clients: u16,
    pub is_fenced: bool,
    has_stable_order: bool,
    placements: Placements,
}

impl Shared {
    pub(super) fn new(setup: &ClusterSetup<Server>) -> Shared {
        let options = setup.options.clone();
        let intersect =
            !options.sloppy_quorum && options.read_quorum + options.write_quorum > options.replicas;
        Shared {
            nodes: setup.nodes,
            clients: setup.clients,
            // Breaking this rule switches fencing off, to show the stale read that follows.
            is_fenced: intersect && !options.break_rules.former_owner_counts,
            has_stable_order: has_stable_order(options.algorithm, &options.weights, setup.nodes),
            placements: Placements::new(setup.nodes),
            options,
        }
    }
}

/// The nodes of each status, as one process has heard.
#[derive(Clone, Copy, PartialEq, Default)]
pub(super) struct Roles {
    /// Those in the ring, including the ones that are leaving.
    pub members: NodeSet,
    pub leaving: NodeSet,
    pub joining: NodeSet,
    /// A checksum of every node's epoch, or 0 for the initial ring.
    pub version: u64,
}

#[derive(Clone, Copy, Default)]
pub(super) struct Peer {
    pub heartbeat: u64,
    heard_us: u64,
    /// Whether a request to it has timed out since its last message.
    pub is_silent: bool,
}

pub(super) struct Facts {
    pub id: NodeId,
    pub shared: Rc<Shared>,
    /// The process's own clock.
    pub now_us: u64,
    pub log: Log,
    pub roles: Roles,
    pub peers: Vec<Peer>,
    /// Whether this step has changed the membership, or which ranges have arrived.
    pub has_ring_changed: bool,
    /// The periodic timers that are running.
    timers: Vec<Timer>,
}

impl Facts {
    pub(super) fn start(
        id: NodeId,
        shared: Rc<Shared>,
        disk: &Disk,
        effects: &[Effect<Server>],
    ) -> Result<Facts, String> {
        let found = wal::recover::<Record>(&disk.bytes());
        let mut image = Image::of(&found.records, shared.nodes);
        let is_lost = found.records.is_empty() || matches!(found.tail, Tail::Damaged { .. });
        if is_lost {
            let rewritten = effects.iter().find_map(|effect| match &effect.body {
                EffectBody::Rewrite { records } => Some(Image::of(records, shared.nodes)),
                _ => None,
            });
            image = rewritten
                .ok_or(evidence_word!("went on with a lost or damaged disk", "在磁盘丢失或损坏后照常运行"))?;
            require!(
                image.entries.get(id.index()).is_some_and(|own| own.refilling) && image.life != 0,
                "lost its disk, but did not record that it must refill it as a new writer",
                "丢失了磁盘，却没有记下必须以新的写入者标识补齐数据"
            );
        }
        let is_counted = |effect: &Effect<Server>| {
            matches!(effect.body, EffectBody::Append { record: Record::Started { starts, life } }
                if life == image.life && starts >= image.starts + u64::from(!is_lost))
        };
        require!(
            effects.iter().any(is_counted),
            "did not record a new start, so it can reuse a dot",
            "没有记录新的启动，因而可能重复使用 dot"
        );
        let is_new = image.starts == 0 && disk.harms() == 0;
        let mut facts = Facts {
            id,
            now_us: 0,
            log: Log::recovered(image),
            roles: Roles::default(),
            peers: vec![Peer::default(); shared.nodes.into()],
            has_ring_changed: true,
            timers: Vec::new(),
            shared,
        };
        facts.update_roles();
        let given = facts.options().initial_data.iter().map(|entry| entry.key.clone());
        for key in (0..facts.options().initial_keys).map(key_name).chain(given).filter(|_| is_new) {
            let place = Place::of(&key);
            require!(
                facts.log.image.keys.contains_key(&place) == facts.owners(&place).contains(id),
                "is a replica of the initial key {} without having it, or the reverse",
                "是初始键 {} 的副本却没有它，或者相反",
                place.key
            );
        }
        Ok(facts)
    }

    fn update_roles(&mut self) {
        let entries = &self.log.image.entries;
        let modulus = (1 << (u64::BITS - VERSION_SHIFT)) - 1;
        let checksum = entries.iter().fold(0, |sum, entry| (sum * 1_009 + entry.number / EPOCH) % modulus);
        let is_changed = self.shared.is_fenced && entries.iter().any(|entry| entry.number >= EPOCH);
        self.roles = Roles {
            members: self.nodes_with(|entry| matches!(entry.status, Status::Member | Status::Leaving)),
            leaving: self.nodes_with(|entry| entry.status == Status::Leaving),
            joining: self.nodes_with(|entry| entry.status == Status::Joining),
            version: if is_changed { checksum + 1 } else { 0 },
        };
    }

    pub(super) fn input(&mut self, input: &Input<Server>) {
        self.has_ring_changed = false;
        self.log.touched.clear();
        match input {
            Input::Synced(sync) => self.log.end_sync(*sync),
            Input::Timer(timer) => self.timers.retain(|running| running != timer),
            Input::Message { from, message } => {
                if let Some(peer) = self.peers.get_mut(from.index()) {
                    (peer.heard_us, peer.is_silent) = (self.now_us, false);
                }
                let Message::Gossip { rumours, .. } = message else { return };
                for (peer, rumor) in self.peers.iter_mut().zip(rumours.iter()) {
                    if rumor.heartbeat > peer.heartbeat {
                        (peer.heard_us, peer.heartbeat) = (self.now_us, rumor.heartbeat);
                    }
                }
            }
            Input::Request { .. } | Input::Operation(_) => {}
        }
    }

    pub(super) fn effect(&mut self, effect: &Effect<Server>) -> Verdict {
        match (&effect.body, effect.why) {
            (EffectBody::Append { record }, _) => {
                self.log.append(record, self.id);
                if matches!(
                    record,
                    Record::Heard { .. }
                        | Record::Filled { .. }
                        | Record::CaughtUp { .. }
                        | Record::Unfilled { .. }
                ) {
                    self.has_ring_changed = true;
                    self.update_roles();
                }
            }
            (EffectBody::Rewrite { records }, Reason::LogCompacted { .. }) => {
                require!(
                    Image::of(records, self.shared.nodes) == self.log.image,
                    "compacted its log into one that describes another state",
                    "压缩后的日志描述的是另一个状态"
                );
            }
            (EffectBody::Sync { sync }, _) => self.log.begin_sync(*sync),
            (EffectBody::SetTimer { timer: Timer::Request(_), .. }, _) => {}
            (EffectBody::SetTimer { timer, .. }, _) if !self.is_running(*timer) => self.timers.push(*timer),
            (EffectBody::CancelTimer { timer }, _) => self.timers.retain(|running| running != timer),
            // The rules of requests check this note.
            (EffectBody::Note, Reason::FoundSilent { node }) => {
                self.peers.get_mut(node.index()).into_iter().for_each(|peer| peer.is_silent = true);
            }
            _ => {}
        }
        Ok(())
    }

    /// The node's memory must equal its log after every step, the first one included.
    pub(super) fn compare(&self, node: &Server) -> Verdict {
        let image = &self.log.image;
        require!(self.log.is_syncing_all(), "wrote a record without syncing it", "写入了记录却没有同步");
        require!(
            node.life() == image.life,
            "writes as incarnation {}, but its log says {}",
            "以写入者标识 {} 写入，而它的日志给出的是 {}",
            node.life(),
            image.life
        );
        for ((of, entry), logged) in node.membership().iter().zip(&image.entries) {
            require!(
                entry == *logged,
                "has entry {} of {of} in memory, which differs from its log",
                "内存中 {of} 的记录 {} 与日志不符",
                entry.number
            );
        }
        require!(
            node.ring().members().iter().copied().eq(self.roles.members.iter()),
            "uses a ring that differs from its membership",
            "使用的环与它的成员视图不符"
        );
        let (held, logged) = (node.data().len(), image.keys.len());
        require!(
            held == logged,
            "holds {held} keys, but its log has {logged}",
            "保存着 {held} 个键，而它的日志中有 {logged} 个"
        );
        for place in &self.log.touched {
            let held =
                node.held(place).map(|held| (&held.siblings, held.hints.iter().copied().collect(), held.own));
            let logged = image.keys.get(place).map(|key| (&key.siblings, key.hints, key.is_own));
            require!(
                held == logged,
                "holds versions or hints of {} that differ from its log",
                "保存的 {} 的版本或提示与日志不符",
                place.key
            );
            require!(
                node.held(place).map(|held| &held.durable).filter(|durable| !durable.is_empty())
                    == self.log.synced.get(place),
                "treats other versions of {} as durable than its finished syncs cover",
                "视为已持久化的 {} 的版本，与已完成的同步所涵盖的不符",
                place.key
            );
        }
        Ok(())
    }

    /// The node must suspect exactly the peers that seem to be down.
    pub(super) fn compare_suspects(&self, node: &Server) -> Verdict {
        let suspects: NodeSet = node.suspects(self.options()).into_iter().collect();
        for peer in self.all().iter() {
            require!(
                suspects.contains(peer) != self.seems_up(peer),
                "{} {peer}, contrary to its messages, heartbeats and timeouts",
                "{} {peer}，与它收到的消息、心跳和超时不符",
                if suspects.contains(peer) {
                    evidence_word!("suspects", "怀疑")
                } else {
                    evidence_word!("does not suspect", "没有怀疑")
                }
            );
        }
        Ok(())
    }

    pub(super) fn options(&self) -> &Options {
        &self.shared.options
    }

    pub(super) fn all(&self) -> NodeSet {
        NodeSet::all(self.shared.nodes)
    }

    pub(super) fn others(&self, nodes: NodeSet) -> NodeSet {
        nodes.without(NodeSet::of(self.id))
    }

    pub(super) fn nodes_with(&self, test: impl Fn(&Entry) -> bool) -> NodeSet {
        (0..)
            .map(NodeId)
            .zip(&self.log.image.entries)
            .filter(|(_, entry)| test(entry))
            .map(|(node, _)| node)
            .collect()
    }

    pub(super) fn entry(&self, of: NodeId) -> Entry {
        self.log.image.entries.get(of.index()).copied().unwrap_or_default()
    }

    pub(super) fn own(&self) -> Entry {
        self.entry(self.id)
    }

    pub(super) fn is_leaving(&self) -> bool {
        self.roles.leaving.contains(self.id)
    }

    /// Whether its first sync has finished.
    pub(super) fn is_ready(&self) -> bool {
        self.log.durable > 0
    }

    pub(super) fn knows_the_ring(&self) -> bool {
        self.log.image.entries.iter().all(|entry| entry.number > 0)
    }

    pub(super) fn is_running(&self, timer: Timer) -> bool {
        self.timers.contains(&timer)
    }

    pub(super) fn seems_up(&self, node: NodeId) -> bool {
        let is_up =
            |peer: &Peer| !peer.is_silent && self.now_us <= peer.heard_us + self.options().suspect_after_us;
        node == self.id || self.peers.get(node.index()).is_some_and(is_up)
    }

    /// All members, in the key's order of preference.
    pub(super) fn walk(&self, place: &Place) -> Rc<[NodeId]> {
        self.shared.placements.list(self.roles.members, place, self.options())
    }

    pub(super) fn owners_among(&self, members: NodeSet, place: &Place) -> NodeSet {
        let list = self.shared.placements.list(members, place, self.options());
        list.iter().copied().take(self.options().replicas.into()).collect()
    }

    pub(super) fn owners(&self, place: &Place) -> NodeSet {
        self.owners_among(self.roles.members, place)
    }

    pub(super) fn staying(&self) -> NodeSet {
        self.roles.members.without(self.roles.leaving)
    }

    /// The joining nodes that will own the key, before or after the pending leaves.
    pub(super) fn joiners(&self, place: &Place) -> NodeSet {
        let gains = |node: &NodeId| {
            let rings = [self.roles.members, self.staying()].into_iter();
            rings
                .map(|ring| ring.union(NodeSet::of(*node)))
                .any(|ring| self.owners_among(ring, place).contains(*node))
        };
        self.roles.joining.iter().filter(gains).collect()
    }

    /// Whether the key belongs on this node, now or after the pending joins or leaves.
    pub(super) fn keeps(&self, place: &Place) -> bool {
        let owns = |ring| self.owners_among(ring, place).contains(self.id);
        match self.own().status {
            Status::Outside => false,
            Status::Joining => {
                self.joiners(place).contains(self.id) || owns(self.roles.members.union(self.roles.joining))
            }
            Status::Member | Status::Leaving => owns(self.roles.members) || owns(self.staying()),
        }
    }

    pub(super) fn is_current(&self, number: u64) -> bool {
        !self.shared.is_fenced || number >> VERSION_SHIFT == self.roles.version
    }

    /// Whether the node has owned the key in every ring since its last catch-up.
    fn has_owned_throughout(&self, place: &Place) -> bool {
        if !self.owners(place).contains(self.id) {
            return false;
        }
        let epoch_then =
            |node: NodeId| self.log.image.caught_up.get(node.index()).map_or(0, |(_, number)| number / EPOCH);
        let has_changed =
            |node: &NodeId| self.shared.is_fenced && self.entry(*node).number / EPOCH != epoch_then(*node);
        let changed: NodeSet = self.all().iter().filter(has_changed).collect();
        let members = self.roles.members;
        let other_ring = match changed.len() {
            _ if changed.contains(self.id) || self.own().refilling && self.roles.version != 0 => {
                return false;
            }
            0 => return true,
            _ if self.shared.has_stable_order => members.union(changed),
            1 => members.without(changed).union(changed.without(members)),
            _ => return false,
        };
        self.owners_among(other_ring, place).contains(self.id)
    }

    /// Whether the node may count toward the write quorum of this request.
    pub(super) fn counts_in_write(&self, number: u64, place: &Place) -> bool {
        self.is_current(number) && (self.has_owned_throughout(place) || self.joiners(place).contains(self.id))
    }

    /// Whether the node may count toward the read quorum of this request. One that is about to leave may decline.
    pub(super) fn counts_in_read(&self, number: u64, place: &Place) -> bool {
        let departed = self.log.image.unfilled.keys().copied().collect();
        self.is_current(number)
            && self.has_owned_throughout(place)
            && self.owners_among(self.roles.members.union(departed), place).contains(self.id)
    }

    pub(super) fn serves_reads(&self) -> bool {
        self.is_ready() && self.knows_the_ring() && !self.own().refilling
    }

    /// Whether it leaves and has nothing left to fetch, so that it may refuse writes.
    pub(super) fn may_go(&self) -> bool {
        self.is_leaving() && self.is_ready() && !self.own().refilling && self.log.image.unfilled.is_empty()
    }

    /// Whether a hint for this key would exceed `hinted_keys_max`.
    pub(super) fn is_full_of_hints(&self, place: &Place) -> bool {
        let (keys, most) = (&self.log.image.keys, self.options().hinted_keys_max as usize);
        (1..=keys.len()).contains(&most)
            && self.log.key(place).hints.is_empty()
            && keys.values().filter(|key| !key.hints.is_empty()).count() >= most
    }
}
