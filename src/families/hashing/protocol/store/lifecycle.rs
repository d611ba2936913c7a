//! Starting, joining, leaving, and coming back after a lost disk (§4.8.1, §4.9).
//!
//! A node decides about its own entry in the membership and nobody else does, so there is nothing to agree
//! upon: an operator tells it, it writes the decision down, and gossip spreads it.
//!
//! * *Join*: outside → joining, while it fetches what it is going to own → member, once that is on its disk.
//! * *Leave*: member → leaving, while it hands over all it holds → outside, once everybody who is going to own
//!   it has confirmed, those included who are about to join. Another one that is leaving itself is handed nothing: of what it
//!   gains it answers no reads before it has fetched that, and it goes only then.
//! * *A leave taken back*: leaving → member. Others who leave may have handed over without it, so it fetches what it lacks of
//!   that, and each of them hears of it.
//! * *Removal*: a node that is dead and will not come back decides nothing any more, so an operator has another one
//!   remove it. Those who own its ranges from then on fetch what the other members hold of them, and answer no reads
//!   there before that has arrived. What the dead node alone held is out of reach until it comes back: then it hears
//!   that it was removed, and hands over all it has.
//! * *A lost disk*: it says so as `refilling`, stores what it is sent and answers no reads until it has fetched
//!   again what it owns. It stays an owner, so no range moves for it.
//!
//! Nothing is agreed upon, and yet no change may pass another one unheard: a node that joins has to know who else joined or
//! left, or it would own what it lacks. So a change is to the members what a write is to the owners of a key. Before it
//! takes effect W members know of it, and whoever joins or refills a lost disk hears all but W − 1 of them: one of those whom
//! it hears knows.
//!
//! Each of these survives a crash at any point: the decision is on disk, what has arrived is on disk, and the
//! process that starts next goes on.

use std::sync::Arc;

use lamplight_protocol::NodeId;
use lamplight_protocol::sorted::{SortedMap, SortedSet};

use super::disk::Action;
use super::member::{Entry, Membership, Status};
use super::message::RequestNumber;
use super::options::{Options, Rule};
use super::reason::Reason;
use super::ring::{Place, Ring, RingPool};
use super::storage::{DiskLoss, Persistent, Record};
use super::{Context, Server};

/// The rings that a node acts by.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Rings {
    /// By which keys are owned: members, and those that are leaving.
    pub(super) current: Ring,
    /// Without those that are leaving.
    pub(super) staying: Ring,
    /// With those that are joining, too.
    pub(super) coming: Ring,
    /// For each node that joins, the ring with it, and the same once those have left that are leaving.
    joining: Vec<(NodeId, [Ring; 2])>,
    /// With those that were removed and whose ranges have not arrived yet, if there are any: what this node owns now
    /// and not in that ring, it does not have.
    before: Option<Ring>,
}

impl Rings {
    pub(super) fn of(membership: &Membership, unfilled: &SortedMap<NodeId, u64>, pool: &RingPool) -> Rings {
        let of = |members: &[NodeId]| pool.ring(members);
        let current = of(&membership.nodes_with(Entry::owns));
        let same_or = |is: fn(&Entry) -> bool| {
            let members = membership.nodes_with(is);
            if members == current.members() { current.clone() } else { of(&members) }
        };
        let staying = same_or(|entry| entry.status == Status::Member);
        let coming = same_or(|entry| entry.status != Status::Outside);
        let with = |node: NodeId, ring: &Ring| {
            let members: SortedSet<NodeId> = ring.members().iter().copied().chain([node]).collect();
            let members: Vec<NodeId> = members.into_iter().collect();
            if members == coming.members() { coming.clone() } else { of(&members) }
        };
        let rings_with = |node: NodeId| {
            let now = with(node, &current);
            let later = if staying == current { now.clone() } else { with(node, &staying) };
            (node, [now, later])
        };
        let joining = membership.nodes_with(|entry| entry.status == Status::Joining);
        let joining: Vec<(NodeId, [Ring; 2])> = joining.into_iter().map(rings_with).collect();
        let before = (!unfilled.is_empty()).then(|| {
            let members: SortedSet<NodeId> = unfilled.keys().chain(current.members()).copied().collect();
            of(&members.into_iter().collect::<Vec<NodeId>>())
        });
        Rings { staying, coming, joining, before, current }
    }

    pub(super) fn all(&self) -> impl Iterator<Item = &Ring> {
        let joining = self.joining.iter().flat_map(|(_, rings)| rings);
        [&self.current, &self.staying, &self.coming].into_iter().chain(joining).chain(&self.before)
    }
}

/// What keeps a leaving node in the ring.
#[cfg(feature = "scene")]
pub(crate) enum LeaveObstacle {
    /// Its first fsync has not finished.
    Starting,
    /// It lacks keys that it has to hand off.
    Fetching,
    /// Every other member is leaving too.
    NoSuccessor,
    /// These nodes have not acknowledged its keys.
    Handoff(Vec<NodeId>),
    /// Fewer than W members are known to have heard of the leave.
    Unannounced,
}

impl Server {
    pub(super) fn with(id: NodeId, found: Persistent, pool: &RingPool, cx: &mut Context) -> Server {
        let begins_anew = found.starts > 0 && cx.breaks(Rule::StartsNotCounted);
        Server {
            id,
            starts: if begins_anew { found.starts } else { found.starts.saturating_add(1) },
            life: found.life,
            rings: Rings::of(&found.membership, &found.unfilled, pool),
            membership: found.membership,
            unfilled: found.unfilled,
            data: Arc::new(found.data.iter().map(|(place, held)| (place.clone(), held.clone())).collect()),
            disk: Default::default(),
            fence: Default::default(),
            is_ready: false,
            versions_made: 0,
            requests_begun: 0,
            coordinated: 0,
            requests: Default::default(),
            passed_on: Default::default(),
            heartbeats: super::gossip::Heartbeats::new(cx.nodes, cx.surroundings.now_us),
            know_of_leave: Default::default(),
            silent: Default::default(),
            handoff: Default::default(),
            trees: Default::default(),
            transfer: None,
            next_peer: id.0,
            last_leaf: 0,
            fresh: Vec::new(),
        }
    }

    /// Starts with a disk that cannot be trusted: it says so, and knows nothing.
    pub(super) fn with_a_lost_disk(id: NodeId, loss: DiskLoss, pool: &RingPool, cx: &mut Context) -> Server {
        // Numbers of earlier lives may still be under way. It is unlikely that it draws one of those.
        let starts = cx.surroundings.random_between(1 << 16, 1 << 20);
        let life = cx.surroundings.random_between(1, u64::from(u32::MAX)) as u32;
        let mut membership = Membership::unknown(cx.nodes);
        membership.set(id, Entry { status: Status::Outside, refilling: true, ..Entry::default() });
        let (data, unfilled) = (Default::default(), Default::default());
        let found = Persistent { starts, life, membership, data, unfilled };
        let node = Server::with(id, found, pool, cx);
        let why = Reason::DiskLost { loss };
        cx.effects.note(why);
        cx.effects.rewrite(node.persistent().records(id), why);
        node
    }

    /// What every process does first.
    pub(super) fn begin(&mut self, cx: &mut Context) {
        let why = Reason::Started { starts: self.starts, keys: self.data.len() as u32 };
        self.append(Record::Started { starts: self.starts, life: self.life }, why, cx);
        if !self.data.is_empty() && cx.breaks(Rule::ReadAtStartCountsAsDurable) {
            let held = Arc::make_mut(&mut self.data).values_mut();
            held.for_each(|held| held.durable = held.siblings.clone());
            self.fresh = self.data.keys().cloned().collect();
            self.is_ready = true;
            self.disk.trust();
        } else {
            self.disk.read(self.data.iter().map(|(place, held)| (place.clone(), held.siblings.clone())));
            self.when_durable(Action::Ready, cx);
        }
        self.review_all(cx);
        self.plan_gossip(cx.options.gossip_interval_us / 4, cx);
        self.plan_anti_entropy(cx);
        self.resume(cx);
    }

    /// Goes on with what it was about when the membership changed, or the process ended.
    pub(super) fn resume(&mut self, cx: &mut Context) {
        self.begin_transfer(cx);
        if self.membership.get(self.id).status == Status::Leaving || self.handoff.is_any_due() {
            self.plan_handoff(cx);
        }
        self.leave_if_handed_over(cx);
    }

    /// The membership has changed, so others own what.
    pub(super) fn set_rings(&mut self, cx: &mut Context) {
        let pool = self.rings.current.pool();
        self.rings = Rings::of(&self.membership, &self.unfilled, pool);
        self.update_fence(cx);
        self.trees.clear();
        self.confirm_tombstones_anew(cx);
        self.review_all(cx);
    }

    /// Whether it has heard how every node stands to the ring; one that lost its disk has to be told.
    pub fn knows_the_ring(&self) -> bool {
        self.membership.iter().all(|(_, entry)| entry.number > 0)
    }

    /// Whether it has taken back its leave, and others may not have heard of that.
    pub(super) fn comes_back(&self) -> bool {
        self.unfilled.contains_key(&self.id)
    }

    /// Whether a key belongs here: now, once this node has joined, or once those have left that are leaving.
    pub(crate) fn keeps(&self, place: &Place, options: &Options) -> bool {
        let owns = |ring: &Ring| ring.is_owner(self.id, place, options);
        match self.membership.get(self.id).status {
            Status::Outside => false,
            Status::Joining => {
                self.joining_owners(place, options).contains(&self.id) || owns(&self.rings.coming)
            }
            Status::Member => {
                owns(&self.rings.current)
                    || self.rings.staying != self.rings.current && owns(&self.rings.staying)
            }
            Status::Leaving => owns(&self.rings.current),
        }
    }

    /// Whether this node owns a key now, as it sees the ring.
    pub(super) fn owns(&self, place: &Place, options: &Options) -> bool {
        self.membership.get(self.id).owns() && self.rings.current.is_owner(self.id, place, options)
    }

    /// Who is about to own a key. It may have asked already for what there is, so it must not miss what is written now.
    pub(super) fn joining_owners(&self, place: &Place, options: &Options) -> Vec<NodeId> {
        let owns = |(node, rings): &&(NodeId, [Ring; 2])| {
            rings.iter().any(|ring| ring.is_owner(*node, place, options))
        };
        self.rings.joining.iter().filter(owns).map(|(node, _)| *node).collect()
    }

    /// Who has to have what is written to a key now, as this node sees the ring: its owners, and those who are about to be.
    pub(super) fn who_must_have(&self, place: &Place, options: &Options) -> Vec<NodeId> {
        let mut nodes = self.rings.current.owners(place, options);
        nodes.extend(self.joining_owners(place, options));
        nodes
    }

    /// Whether the write with this number may count on this node: it owns the key, or is about to.
    pub(super) fn is_written_to(&self, number: RequestNumber, place: &Place, options: &Options) -> bool {
        let is_owner = self.owns(place, options) && self.is_caught_up(place, options);
        self.is_same_ring(number, options)
            && (is_owner || self.joining_owners(place, options).contains(&self.id))
    }

    /// Whether the read with this number may count on this node.
    pub(super) fn is_read_from(&self, number: RequestNumber, place: &Place, options: &Options) -> bool {
        self.is_same_ring(number, options) && self.counts_in_reads(place, options)
    }

    /// Whether a read may count on this node: it owns the key, and has all that an owner must have.
    pub fn counts_in_reads(&self, place: &Place, options: &Options) -> bool {
        let is_owner = |ring: &Ring| ring.is_owner(self.id, place, options);
        let entry = self.membership.get(self.id);
        let is_needed = options.read_quorum >= options.replicas;
        entry.owns()
            && (!entry.refilling || options.break_rules.refilling_answers_reads)
            && (is_needed || !self.is_about_to_go(options))
            && is_owner(&self.rings.current)
            && self.rings.before.as_ref().is_none_or(is_owner)
            && self.is_caught_up(place, options)
    }

    /// Decides about its own entry. Others hear of it once it is on disk.
    #[track_caller]
    pub(super) fn decide(&mut self, status: Status, refilling: bool, why: Reason, cx: &mut Context) {
        let own = self.membership.get(self.id);
        let changes_ring = own.owns() != Entry { status, ..own }.owns();
        let number = own.next_number(changes_ring.into(), cx.options);
        // Who was removed and says so under a number of its own is removed still, also while it joins again: who has not
        // heard of it before must not take it for a node that handed over what it had before it left.
        let is_outside = matches!(status, Status::Outside | Status::Joining);
        let is_removed = own.is_removed && is_outside;
        let entry = Entry { status, refilling, number, is_removed };
        self.membership.set(self.id, entry);
        self.append(Record::Heard { node: self.id, entry }, why, cx);
        if status == Status::Leaving {
            self.know_of_leave.clear();
            Arc::make_mut(&mut self.data).values_mut().for_each(|held| held.delivered.clear());
        }
        self.set_rings(cx);
        self.tell_everyone(why, cx);
    }

    /// An operator says that another node is dead.
    pub(super) fn on_removal_asked(&mut self, node: NodeId, cx: &mut Context) {
        let known = self.membership.get(node);
        let (owns, is_joining) = (known.owns(), known.status == Status::Joining);
        if !self.is_ready || !self.knows_the_ring() {
            cx.effects.note(Reason::NotReady);
            return;
        }
        if node == self.id || !(owns || is_joining) {
            cx.effects.note(Reason::NothingToRemove { node });
            return;
        }
        if self.seems_up(node, cx.options) {
            cx.effects.note(Reason::RemovalOfTheLiving { node });
            return;
        }
        // Who joins counts: it may be there to take the place of the dead one, and waits for it where each write is on all disks.
        let stays = |entry: &Entry| matches!(entry.status, Status::Member | Status::Joining);
        let remaining = self.membership.nodes_with(stays).iter().filter(|member| **member != node).count();
        let needed = usize::from(cx.options.replicas);
        if owns && remaining < needed {
            let (remaining, needed) = (remaining as u16, needed as u16);
            cx.effects.note(Reason::RemovalRefused { node, remaining, needed });
            return;
        }
        // A joining node may have entered the ring by now, so its removal counts as an entry and an exit.
        let number = known.next_number(if owns { 1 } else { 2 }, cx.options);
        let entry = Entry { status: Status::Outside, refilling: false, number, is_removed: true };
        let why = Reason::Removes { node };
        self.hear(node, entry, why, cx);
        self.set_rings(cx);
        self.tell_everyone(why, cx);
        self.resume(cx);
    }

    /// Writes down how another node stands to the ring.
    #[track_caller]
    pub(super) fn hear(&mut self, node: NodeId, entry: Entry, why: Reason, cx: &mut Context) {
        let known = self.membership.get(node);
        self.membership.set(node, entry);
        if entry.is_removed && (!entry.repeats_removal(&known) || self.unfilled.contains_key(&node)) {
            self.unfilled.insert(node, entry.number);
        }
        // Who leaves hands over to those who stay. This node is about to go, and gains something as long as it is there. That
        // stands first, because a crash may keep the first record and not the second. Who joins again has left before, be it that
        // nobody has told of that.
        let has_left = known.owns() && !entry.owns() && !entry.is_removed;
        let was_to_go = self.membership.get(self.id).status == Status::Leaving || self.comes_back();
        if has_left && was_to_go {
            let number = entry.number - u64::from(entry.status == Status::Joining);
            self.unfilled.insert(node, number);
            self.append(Record::Unfilled { removed: vec![(node, number)] }, why, cx);
        }
        if entry.refilling || entry.decisions() > known.decisions() + 1 {
            // What it knew was on the disk that it lost, or may have been on one that it has lost and refilled since.
            self.know_of_leave.remove(&node);
        }
        self.append(Record::Heard { node, entry }, why, cx);
    }

    /// Whether it refuses every operation until the record of its start is durable. A joining node can always give up.
    #[cfg(feature = "scene")]
    pub(crate) fn refuses_until_ready(&self) -> bool {
        !self.is_ready && self.membership.get(self.id).status != Status::Joining
    }

    pub(super) fn on_join_asked(&mut self, cx: &mut Context) {
        let own = self.membership.get(self.id);
        if own.status == Status::Leaving && self.is_ready {
            // It has given nothing up yet. Where all members leave at once, nobody else could end that.
            let why = Reason::LeaveTakenBack;
            if !cx.breaks(Rule::RangesTakenTooEarly) {
                // Others who leave may hand over as if it went, too, until they have heard of this.
                self.unfilled.insert(self.id, own.number);
                self.append(Record::Unfilled { removed: vec![(self.id, own.number)] }, why, cx);
            }
            self.decide(Status::Member, own.refilling, why, cx);
            self.resume(cx);
            return;
        }
        if own.status != Status::Outside || !self.knows_the_ring() || !self.is_ready {
            cx.effects.note(Reason::NothingToJoin);
            return;
        }
        let members = self.rings.current.members().len() as u16;
        if members == 0 || cx.breaks(Rule::RangeHandedOverBeforeItArrived) {
            // The first member of a ring has nothing to fetch.
            self.decide(Status::Member, false, Reason::Joined { keys: 0 }, cx);
        } else {
            self.decide(Status::Joining, false, Reason::Joins { members }, cx);
        }
        self.resume(cx);
    }

    pub(super) fn on_leave_asked(&mut self, cx: &mut Context) {
        let own = self.membership.get(self.id);
        match own.status {
            Status::Joining => {
                self.transfer = None;
                self.decide(Status::Outside, false, Reason::JoinGivenUp, cx);
            }
            Status::Member if !own.refilling && self.is_ready => {
                let remaining = self.rings.staying.members().len().saturating_sub(1);
                if !cx.options.allows_leave(remaining) {
                    let needed = cx.options.replicas;
                    cx.effects.note(Reason::LeaveRefused { remaining: remaining as u16, needed });
                    return;
                }
                let why = Reason::Leaves { keys: self.data.len() as u32 };
                self.decide(Status::Leaving, false, why, cx);
            }
            _ => cx.effects.note(Reason::NothingToLeave),
        }
        self.resume(cx);
    }

    /// Whether it leaves, and has all that it is to hand over to somebody who stays.
    pub(super) fn may_go(&self) -> bool {
        let own = self.membership.get(self.id);
        let has_all = !own.refilling && self.unfilled.is_empty() && self.is_ready;
        own.status == Status::Leaving && has_all && !self.rings.staying.members().is_empty()
    }

    /// Whoever joins hears all but W − 1 of the members, so one of them has to tell it of this leave, or this node of it.
    pub(super) fn is_known_to_leave(&self, options: &Options) -> bool {
        let full = self.membership.nodes_with(Entry::is_full);
        let gone = self.membership.nodes_with(|entry| entry.owns() && entry.refilling).len();
        let needed = usize::from(options.write_quorum).saturating_sub(gone).min(full.len());
        1 + self.know_of_leave.iter().filter(|node| full.contains(node)).count() >= needed
    }

    /// The first condition of [`Self::leave_if_handed_over`] that a leaving node does not meet.
    #[cfg(feature = "scene")]
    pub(crate) fn leave_obstacle(&self) -> Option<LeaveObstacle> {
        (self.entry().status == Status::Leaving).then(|| {
            if !self.is_ready {
                LeaveObstacle::Starting
            } else if self.entry().refilling || !self.unfilled.is_empty() {
                LeaveObstacle::Fetching
            } else if self.rings.staying.members().is_empty() {
                LeaveObstacle::NoSuccessor
            } else if !self.handoff.is_all_confirmed() {
                LeaveObstacle::Handoff(self.handoff.awaited())
            } else {
                LeaveObstacle::Unannounced
            }
        })
    }

    /// The end of a departure: everybody who is going to own what it holds has it on disk.
    pub(super) fn leave_if_handed_over(&mut self, cx: &mut Context) {
        if !self.may_go()
            || !self.handoff.is_all_confirmed() && !cx.breaks(Rule::LeftBeforeHandover)
            || !self.is_known_to_leave(cx.options) && !cx.breaks(Rule::LeftBeforeHandover)
        {
            return;
        }
        let why = Reason::Left { keys: self.data.len() as u32 };
        self.transfer = None;
        self.decide(Status::Outside, false, why, cx);
        self.plan_handoff(cx);
    }
}
