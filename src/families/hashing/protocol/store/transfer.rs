//! Fetching what a node is going to own, in chunks (§4.9).
//!
//! A node that joins asks every member for the keys that it will own in the ring with itself in it, chunk after
//! chunk; a chunk is asked for once the one before is on disk. When at most W − 1 members have not sent all of
//! theirs, those that lost their disks included, one of the W disks that hold an acknowledged write is among the
//! others, so the node has it: its ranges have arrived, and it becomes an owner. A node that refills its own lost
//! disk counts itself among those that have not. Another one that does is asked all the same, and says so with what it has:
//! what was heard of it may be old, and it may have all by now. The same is done by members that gain ranges because another one was
//! removed: it, too, counts among those that have not, also where only the one that is asked has not made up for it yet.
//!
//! All of that holds for one ring. Who is asked and knows of a member that the other has not heard of may have given
//! keys up for it, so it tells of that member and sends nothing. Nor does it where the one that asks has not heard that a
//! member has left: that one would not ask for what it gains by that. The same goes for a node that is about to be a member: it
//! may be one by now, and have what nobody else has that is asked. So those are asked, too. They have nothing to send, and
//! know from then on who else joins. Two nodes that join at the same time hear of each other from a member that has answered
//! both.
//!
//! With strict quorums and R + W > N, a member also fetches after any change that may have given it keys, and may miss fewer
//! sources; see [`super::fence`].
//!
//! Chunks are asked for again until they come, and a source only reads, so it does not matter who dies
//! half-way. If the membership changes meanwhile, the ranges are others, and it begins anew; what has arrived
//! is not sent for nothing, because it is on disk and merging it again changes nothing.

use std::ops::Bound;
use std::sync::Arc;

use lamplight_protocol::NodeId;
use lamplight_protocol::sorted::SortedMap;

use super::disk::Action;
use super::member::Entry;
use super::message::{Item, Message, Seen, Timer};
use super::options::Rule;
use super::reason::Reason;
use super::ring::{Place, Ring};
use super::storage::Record;
use super::{Context, Server, Status};

/// A transfer under way to this node.
#[derive(Clone, PartialEq, Debug)]
pub struct Transfer {
    number: u64,
    /// The ring that it is for.
    ring: Seen,
    sources: Vec<Source>,
    /// How many keys have arrived.
    keys: u32,
    /// Where all are asked once more, the nodes whose part was lacking the time before, each with the number of a decision.
    lacked: SortedMap<NodeId, u64>,
}

/// How far one member has sent what it has.
#[derive(Clone, PartialEq, Debug)]
struct Source {
    node: NodeId,
    after: Option<Place>,
    is_done: bool,
    /// Nodes of whose ranges it lacked a part when it sent some of what it has, each with the number of a decision: those that
    /// were removed, and itself while it refills a lost disk.
    unfilled: Vec<(NodeId, u64)>,
}

/// A part of a range.
pub(super) struct Chunk {
    pub(super) transfer: u64,
    pub(super) after: Option<Place>,
    pub(super) items: Arc<[Item]>,
    pub(super) is_last: bool,
    pub(super) unfilled: Vec<(NodeId, u64)>,
}

impl Transfer {
    /// The number that its messages carry.
    #[cfg(feature = "check")]
    pub(crate) fn number(&self) -> u64 {
        self.number
    }

    /// The sources that have not sent all of their keys.
    #[cfg(feature = "scene")]
    pub(crate) fn awaited(&self) -> Vec<NodeId> {
        self.sources.iter().filter(|source| !source.is_done).map(|source| source.node).collect()
    }

    /// How many keys have arrived, how many members have sent all of theirs, and how many there are.
    pub fn progress(&self) -> (u32, usize, usize) {
        (self.keys, self.sources.iter().filter(|source| source.is_done).count(), self.sources.len())
    }
}

impl Server {
    /// Begins a transfer if one is needed and none is under way for this very ring.
    pub(super) fn begin_transfer(&mut self, cx: &mut Context) {
        let own = self.membership.get(self.id);
        let is_filling = own.owns() && (!self.unfilled.is_empty() || self.fence.is_behind());
        let is_needed =
            self.knows_the_ring() && (own.status == Status::Joining || own.refilling || is_filling);
        if !is_needed {
            self.transfer = None;
            return;
        }
        let mut members = self.membership.nodes_with(Entry::owns);
        if let Err(at) = members.binary_search(&self.id) {
            members.insert(at, self.id);
        }
        let leaving = self.membership.nodes_with(|entry| entry.status == Status::Leaving);
        let mut joining = self.membership.nodes_with(|entry| entry.status == Status::Joining);
        joining.retain(|node| *node != self.id);
        let mut asked = self.membership.nodes_with(Entry::owns);
        asked.retain(|node| *node != self.id);
        asked.extend(&joining);
        let has_all_by_now = |source: &Source| {
            let entry = self.membership.get(source.node);
            entry.is_full()
                && source.unfilled.iter().any(|(node, number)| *node == source.node && *number < entry.number)
        };
        let is_same = |transfer: &Transfer| {
            !transfer.sources.iter().any(has_all_by_now)
                && self.is_same_ring(transfer.number, cx.options)
                && *transfer.ring.members == *members
                && *transfer.ring.leaving == *leaving
                && transfer.sources.iter().map(|source| source.node).eq(asked.iter().copied())
        };
        if self.transfer.as_ref().is_some_and(is_same) {
            return;
        }
        let number = self.next_versioned_number(cx.options);
        let source =
            |node: &NodeId| Source { node: *node, after: None, is_done: false, unfilled: Vec::new() };
        let sources = asked.iter().map(source).collect();
        let why = Reason::TransferBegins { sources: asked.len() as u16 };
        let ring = Seen { members: members.into(), leaving: leaving.into(), joining: joining.into() };
        self.transfer = Some(Transfer { number, ring, sources, keys: 0, lacked: SortedMap::new() });
        self.fetch_from_all(why, cx);
        // `older_ring_accepted` can take a member back to the initial ring, where no transfer ends its catch-up. If it needed
        // no source, each transfer would finish and begin the next within this step.
        let is_endless = own.owns() && self.has_initial_ring() && self.fence.is_behind();
        if !is_endless {
            self.finish_transfer(cx);
        }
    }

    #[track_caller]
    fn fetch_from_all(&mut self, why: Reason, cx: &mut Context) {
        let Some(transfer) = self.transfer.clone() else { return };
        for source in transfer.sources.iter().filter(|source| !source.is_done) {
            self.fetch(&transfer, source, why, cx);
        }
        cx.effects.set_timer(Timer::Transfer, cx.options.replica_timeout_us.saturating_mul(2), why);
    }

    #[track_caller]
    fn fetch(&mut self, transfer: &Transfer, source: &Source, why: Reason, cx: &mut Context) {
        let (entry, after) = (self.membership.get(self.id), source.after.clone());
        let message = Message::Fetch { transfer: transfer.number, entry, ring: transfer.ring.clone(), after };
        // Its decision to join is on disk before it acts on it.
        self.send_when_durable(source.node, message, why, cx);
    }

    pub(super) fn on_transfer_timeout(&mut self, cx: &mut Context) {
        let Some(before) = self.transfer.as_ref().map(|transfer| transfer.number) else { return };
        // An answer may have come after the news that made it old.
        self.begin_transfer(cx);
        if self.transfer.as_ref().is_some_and(|transfer| transfer.number == before) {
            self.fetch_from_all(Reason::FetchesAgain, cx);
        }
    }

    /// A source sends the next keys. It only reads, and goes by the ring that the other names.
    pub(super) fn on_fetch(
        &mut self,
        from: NodeId,
        (transfer, entry): (u64, Entry),
        seen: &Seen,
        after: Option<Place>,
        cx: &mut Context,
    ) {
        let Seen { members, leaving, joining } = seen;
        // What is written from now on has to reach it, so it is known from now on that it is about to own a part of that.
        if entry.replaces(&self.membership.get(from)) {
            self.hear(from, entry, Reason::HeardOf { node: from, status: entry.status, from }, cx);
            self.set_rings(cx);
            self.resume(cx);
        }
        let own = self.membership.get(self.id);
        let joins = own.status == Status::Joining && !cx.breaks(Rule::RangesTakenTooEarly);
        if !(own.owns() || joins) || members.len() > usize::from(cx.nodes) {
            cx.effects.note(Reason::IsNoSource { from });
            return;
        }
        let is_named = |(node, known): (NodeId, Entry)| match known.status {
            // It lost its disk, and with it what it had decided since.
            _ if node == from => !known.replaces(&entry),
            // What it owned others own now, and the one that asks may be among them.
            Status::Outside => !members.contains(&node),
            Status::Joining => node == self.id || members.contains(&node) || joining.contains(&node),
            Status::Leaving => leaving.contains(&node),
            Status::Member => members.contains(&node),
        };
        if !self.membership.iter().all(is_named) && !cx.breaks(Rule::RangeOfAnOlderRing) {
            // It may be this node that knows less: so both tell each other.
            let message = self.gossip(true);
            self.send_when_durable(from, message, Reason::TellsOfMembers { to: from }, cx);
            return;
        }
        if !self.is_same_ring(transfer, cx.options) && !cx.breaks(Rule::RangeOfAnOlderRing) {
            self.reconcile_rings(from, transfer, cx);
            return;
        }
        let refills = own.refilling.then_some((self.id, own.number));
        if joins {
            let (items, why) = ([].into(), Reason::JoinsItself { to: from });
            let unfilled = refills.into_iter().collect();
            let message = Message::Range { transfer, after, items, is_last: true, unfilled };
            self.send_when_durable(from, message, why, cx);
            return;
        }
        let ring_of = |members: &[NodeId]| -> Ring {
            let known = self.rings.all().find(|ring| ring.members() == members);
            known.cloned().unwrap_or_else(|| self.rings.current.pool().ring(members))
        };
        // It is going to own what it gains when those have left that are leaving, and they may not know that it joins.
        let staying =
            || -> Vec<NodeId> { members.iter().copied().filter(|node| !leaving.contains(node)).collect() };
        let mut rings = vec![ring_of(members)];
        rings.extend((!leaving.is_empty()).then(|| ring_of(&staying())));
        let owns = |place: &Place| rings.iter().any(|ring| ring.is_owner(from, place, cx.options));
        let start = after.as_ref().map_or(Bound::Unbounded, Bound::Excluded);
        let chunk = cx.options.chunk_keys as usize;
        let mut rest = self
            .data
            .range_from(start)
            .filter(|(place, _)| owns(place))
            .filter(|(_, held)| !held.durable.is_empty())
            .map(|(place, held)| (place.clone(), held.durable.clone()));
        let items: Arc<[Item]> = rest.by_ref().take(chunk).collect();
        let is_last = rest.next().is_none();
        drop(rest);
        let why = Reason::SendsRange { to: from, keys: items.len() as u32, is_last };
        let removed = self.unfilled.iter().filter(|(node, _)| **node != self.id);
        let unfilled = removed.map(|(node, number)| (*node, *number)).chain(refills).collect();
        let message = Message::Range { transfer, after, items, is_last, unfilled };
        // Whoever joins counts on being remembered by those who have answered it.
        self.send_when_durable(from, message, why, cx);
    }

    pub(super) fn on_range(&mut self, from: NodeId, chunk: Chunk, cx: &mut Context) {
        let is_expected = self.transfer.as_ref().is_some_and(|transfer| {
            let mut sources = transfer.sources.iter();
            transfer.number == chunk.transfer
                && sources.any(|source| source.node == from && !source.is_done && source.after == chunk.after)
        });
        if !is_expected {
            cx.effects.note(Reason::LateAnswer { from });
            return;
        }
        let keys = chunk.items.len() as u32;
        for (place, siblings) in chunk.items.iter() {
            if *place == Place::of(&place.key) {
                self.store(place, siblings, None, Reason::RangeArrives { from, keys }, cx);
            }
        }
        let after = chunk.items.last().map(|(place, _)| place.clone()).or(chunk.after);
        let Chunk { transfer, is_last, unfilled, .. } = chunk;
        let arrived = Action::Arrived { transfer, from, after, is_last, unfilled };
        self.when_durable(arrived, cx);
    }

    /// What arrived is on disk, so the next part may be asked for.
    pub(super) fn on_chunk_durable(
        &mut self,
        number: u64,
        from: NodeId,
        after: Option<Place>,
        is_last: bool,
        unfilled: Vec<(NodeId, u64)>,
        cx: &mut Context,
    ) {
        let Some(mut transfer) = self.transfer.take() else { return };
        if transfer.number == number
            && let Some(source) = transfer.sources.iter_mut().find(|source| source.node == from)
            && !source.is_done
            && source.after <= after
        {
            (source.after, source.is_done) = (after, is_last);
            // What it got since may belong before what it sends now.
            source.unfilled.retain(|known| !unfilled.contains(known));
            source.unfilled.extend(unfilled);
            let source = source.clone();
            transfer.keys = self.data.len() as u32;
            let keys = transfer.keys;
            cx.effects.note(Reason::RangeArrived { from, keys, is_last });
            if !is_last {
                self.fetch(&transfer, &source, Reason::FetchesNext { from }, cx);
            }
        }
        self.transfer = Some(transfer);
        self.finish_transfer(cx);
    }

    /// The ranges have arrived: the node owns them from now on.
    fn finish_transfer(&mut self, cx: &mut Context) {
        let Some(transfer) = &self.transfer else { return };
        let own = self.membership.get(self.id);
        // Who lost its disk while it joined may have been an owner already.
        let has_lost = own.refilling && own.status != Status::Outside;
        // A node that was removed has not sent its part either, be it that only a source has not made up for that yet; nor has
        // one that refills, as it says itself.
        let mut removed = self.unfilled.clone();
        removed.remove(&self.id);
        let of_sources = transfer.sources.iter().flat_map(|source| &source.unfilled);
        for (node, number) in of_sources.filter(|(node, _)| *node != self.id) {
            let known = removed.entry(*node).or_default();
            *known = (*known).max(*number);
        }
        // Who is asked because its removal has not been heard of here is one of them, and counts once. Who is a member again
        // since has a part to send like the others.
        let is_missing = |source: &&Source| {
            let is_back = |removal: &u64| self.membership.get(source.node).number > *removal;
            !source.is_done && removed.get(&source.node).is_none_or(is_back)
        };
        let missing = transfer.sources.iter().filter(is_missing).count();
        let gone = usize::from(has_lost) + removed.len();
        let may_miss = self.sources_spared(cx.options).saturating_sub(gone);
        // Others that lost their disks get back what is anywhere and hold again what was written since, so there is
        // something to wait for. Those that refill do not wait for each other: nobody would ever begin.
        let refills = |source: &Source| source.unfilled.iter().any(|(node, _)| *node == source.node);
        let seems_lost = gone >= usize::from(cx.options.write_quorum) && transfer.sources.iter().any(refills);
        let may_come = seems_lost && !own.refilling;
        if (missing > may_miss || may_come) && !cx.breaks(Rule::RangesTakenTooEarly) {
            return;
        }
        // Answers are of different moments: one source may have got everything back from another before that lost it in turn. They
        // were without their disks at the same time only if all say the same twice (the double collect of Afek et al., "Atomic
        // Snapshots of Shared Memory", 1993).
        if seems_lost && transfer.lacked != removed && !cx.breaks(Rule::RangesTakenTooEarly) {
            self.transfer = None;
            self.begin_transfer(cx);
            if let Some(again) = &mut self.transfer {
                again.lacked = removed;
            }
            return;
        }
        // Those who leave hand over to those who stay, so each has to know first that this node stays after all.
        let has_answered = |node: &NodeId| {
            *node == self.id || transfer.sources.iter().any(|source| source.node == *node && source.is_done)
        };
        if self.comes_back() && !transfer.ring.leaving.iter().all(has_answered) {
            return;
        }
        // Whoever asks later hears all but W − 1 of the members, so W have to know of this one, as W have to have a write.
        if own.status == Status::Joining {
            let is_member = |source: &&Source| {
                self.membership.get(source.node).owns() && !removed.contains_key(&source.node)
            };
            let members = || transfer.sources.iter().filter(is_member);
            let know = members().filter(|source| source.is_done).count();
            let needed = usize::from(cx.options.write_quorum).saturating_sub(gone).min(members().count());
            if know < needed && !cx.breaks(Rule::RangesTakenTooEarly) {
                return;
            }
        }
        let keys = transfer.keys;
        self.transfer = None;
        let (status, why) = match own.status {
            Status::Joining => (Status::Member, Reason::Joined { keys }),
            other if own.refilling => (other, Reason::Refilled { keys }),
            other => (other, Reason::Filled { keys }),
        };
        cx.effects.cancel_timer(Timer::Transfer, why);
        let removed: Vec<(NodeId, u64)> = std::mem::take(&mut self.unfilled).into_iter().collect();
        if !removed.is_empty() {
            self.append(Record::Filled { removed }, why, cx);
        }
        self.note_caught_up(why, cx);
        if own.refilling || status != own.status {
            self.decide(status, false, why, cx);
        } else {
            self.set_rings(cx);
        }
        self.resume(cx);
    }
}
