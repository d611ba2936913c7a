//! What a leader owes in each step, derived from the requests that it has received in its epoch.
//!
//! The rules are the rows Replication, ISR and Producers of `docs/reference/protocols/queue.md`.

use lamplight_protocol::NodeId;

use super::process::{ProcessStep, replicas};
use super::replica::{Actions, Replica};
use crate::protocol::message::FollowerEpochs;
use crate::protocol::metadata::Partition;
use crate::protocol::{
    Acks, AlterPartition, Entry, Error, Fetch, Fetched, Item, Message, Metadata, Options, Produce, Receipt,
    Timer,
};

/// The limits that the protocol's page states.
const LOG_MAX: u64 = 100_000;
const SEQUENCES_REMEMBERED: usize = 5;
const WAITING_MAX: usize = 128;
const FOLLOWER_BATCH_MAX: usize = 32;
const CONSUMER_BATCH_MAX: usize = 8;

/// One broker's time as the leader of a partition.
pub(super) struct Term {
    pub epoch: u32,
    start_offset: u64,
    followers: Vec<Evidence>,
    /// The change to the ISR that may still take effect.
    proposal: Option<AlterPartition>,
    unanswered: Vec<(NodeId, Fetch)>,
    unacknowledged: Vec<(NodeId, Item, u64)>,
}

/// What a follower's valid fetches have shown.
struct Evidence {
    node: NodeId,
    /// The highest broker epoch, and the highest offset in it.
    furthest: Option<(u32, u64)>,
    caught_up_us: u64,
    last_fetch_us: u64,
    leader_end_at_last_fetch: u64,
}

impl Term {
    pub(super) fn begin(epoch: u32, replica: &Replica, step: &ProcessStep) -> Term {
        let evidence = |node| Evidence {
            node,
            furthest: None,
            caught_up_us: step.clock_us(),
            last_fetch_us: step.clock_us(),
            leader_end_at_last_fetch: replica.end(),
        };
        let followers = replicas(step.options, replica.partition).filter(|node| *node != step.id);
        Term {
            epoch,
            start_offset: replica.end(),
            followers: followers.map(evidence).collect(),
            proposal: None,
            unanswered: Vec::new(),
            unacknowledged: Vec::new(),
        }
    }

    pub(super) fn derive(
        &mut self,
        replica: &mut Replica,
        metadata: &Metadata,
        step: &ProcessStep,
        due: &mut Actions,
    ) {
        let (partition, options, is_tick) = (replica.partition, step.options, step.fired(Timer::Tick));
        let state = metadata.partition(partition);
        self.proposal.take_if(|proposal| proposal.epoch != state.epoch);
        let had_proposal = self.proposal.is_some();
        let mut arrived = None;
        match step.message() {
            Some((from, Message::Produce(produce))) if produce.partition == partition => {
                match place_of(produce, replica, state, options) {
                    Ok(offset) => self.store(from, produce.item, offset, replica, options, due),
                    Err(error) => due.receipts.push((from, produce.item, Err(error))),
                }
            }
            Some((from, Message::Fetch(fetch))) if fetch.partition == partition => {
                match self.objection(fetch, replica) {
                    Some(fetched) => due.responses.push((from, *fetch, fetched)),
                    None => {
                        if let Some(epochs) = fetch.follower {
                            self.observe_follower(
                                (from, epochs),
                                fetch.offset,
                                replica,
                                metadata,
                                step.clock_us(),
                            );
                        }
                        arrived = Some((from, *fetch));
                    }
                }
            }
            _ => {}
        }
        if is_tick && !had_proposal {
            let lagging = self.followers.iter().find(|it| {
                state.isr.contains(it.node)
                    && it.furthest.is_none_or(|(_, end)| end != replica.end())
                    && step.clock_us() > it.caught_up_us + options.replica_lag_us
            });
            self.proposal = lagging.map(|it| AlterPartition {
                partition,
                epoch: state.epoch,
                follower: it.node,
                joins_in: None,
            });
        }
        due.proposals.extend(self.proposal.clone().filter(|_| is_tick || !had_proposal));

        if state.isr.len() >= options.min_insync_replicas {
            let proposed = self.proposal.as_ref().map(|proposal| proposal.follower);
            let electable =
                self.followers.iter().filter(|it| state.isr.contains(it.node) || Some(it.node) == proposed);
            let ends = electable.map(|it| it.furthest.map_or(0, |(_, end)| end));
            replica.high_watermark = ends.fold(replica.end(), u64::min).max(replica.high_watermark);
        }
        let is_done = |offset: u64| options.acks == Acks::One || offset < replica.high_watermark;
        for (to, item, offset) in self.unacknowledged.extract_if(.., |(.., offset)| is_done(*offset)) {
            due.receipts.push((to, item, Ok(Receipt { partition, offset, leader_epoch: self.epoch })));
        }
        self.respond(arrived, is_tick, replica, due);
    }

    fn store(
        &mut self,
        from: NodeId,
        item: Item,
        offset: u64,
        replica: &mut Replica,
        options: &Options,
        due: &mut Actions,
    ) {
        if offset == replica.end() {
            let entry = Entry { epoch: self.epoch, item };
            replica.log.push(entry);
            due.appended.push(entry);
        }
        let is_dropped = offset >= replica.high_watermark
            && (self.unacknowledged.len() == WAITING_MAX
                || self.unacknowledged.iter().any(|it| it.2 == offset));
        if options.acks != Acks::Zero && !is_dropped {
            self.unacknowledged.push((from, item, offset));
        }
    }

    /// The response to a fetch that must not get records (KIP-101, KIP-320).
    fn objection(&self, fetch: &Fetch, replica: &Replica) -> Option<Fetched> {
        let of_follower = fetch.follower.map(|epochs| (epochs.leader, epochs.last_fetched));
        let (leader, last) =
            of_follower.or(fetch.consumer.map(|epochs| (epochs.leader, epochs.last_fetched)))?;
        if leader != self.epoch {
            return Some(Fetched::Refused(Error::WrongLeaderEpoch));
        }
        if fetch.consumer.is_some_and(|epochs| epochs.wants_latest) {
            return Some(Fetched::Latest(
                replica.epoch_before(replica.high_watermark),
                replica.high_watermark,
            ));
        }
        let (epoch, end) = replica.end_of(last);
        (epoch != last || end < fetch.offset).then_some(Fetched::Diverged(epoch, end))
    }

    /// A follower is due for the ISR once its registered, unfenced process has every record that may be committed.
    fn observe_follower(
        &mut self,
        (node, epochs): (NodeId, FollowerEpochs),
        offset: u64,
        replica: &Replica,
        metadata: &Metadata,
        now_us: u64,
    ) {
        let is_current = |it: &Evidence| it.furthest.is_none_or(|(epoch, _)| epoch <= epochs.broker);
        let Some(it) = self.followers.iter_mut().find(|it| it.node == node && is_current(it)) else { return };
        it.furthest = it.furthest.max(Some((epochs.broker, offset)));
        if offset >= it.leader_end_at_last_fetch {
            it.caught_up_us = if offset == replica.end() { now_us } else { it.last_fetch_us };
        }
        (it.last_fetch_us, it.leader_end_at_last_fetch) = (now_us, replica.end());

        let (partition, registration) = (replica.partition, metadata.broker(node));
        let state = metadata.partition(partition);
        if !state.isr.contains(node)
            && (registration.epoch, registration.is_fenced) == (epochs.broker, false)
            && offset >= replica.high_watermark
            && offset >= self.start_offset
        {
            let joins_in = Some(epochs.broker);
            self.proposal.get_or_insert(AlterPartition {
                partition,
                epoch: state.epoch,
                follower: node,
                joins_in,
            });
        }
    }

    /// A fetch is answered as soon as there are records for it, and at the next tick otherwise.
    fn respond(
        &mut self,
        arrived: Option<(NodeId, Fetch)>,
        is_tick: bool,
        replica: &Replica,
        due: &mut Actions,
    ) {
        let batch = |fetch: &Fetch| {
            let (end, most) = match fetch.follower {
                Some(_) => (replica.end(), FOLLOWER_BATCH_MAX),
                None => (replica.high_watermark, CONSUMER_BATCH_MAX),
            };
            replica.log.get(fetch.offset as usize..end as usize).unwrap_or_default().chunks(most).next()
        };
        if let Some((from, fetch)) = arrived {
            // A fetch that has to wait replaces its sender's previous one.
            if batch(&fetch).is_none() {
                self.unanswered.retain(|(node, old)| *node != from || batch(old).is_some());
            }
            self.unanswered.push((from, fetch));
        }
        for (to, fetch) in self.unanswered.extract_if(.., |(_, fetch)| is_tick || batch(fetch).is_some()) {
            let entries = batch(&fetch).unwrap_or_default().to_vec();
            due.responses.push((to, fetch, Fetched::Records(entries, replica.high_watermark)));
        }
    }
}

/// The offset that a record has or gets, or why it must be refused.
fn place_of(produce: &Produce, replica: &Replica, state: Partition, options: &Options) -> Result<u64, Error> {
    if options.acks == Acks::All && state.isr.len() < options.min_insync_replicas {
        return Err(Error::NotEnoughReplicas);
    }
    if options.idempotent {
        let item = produce.item;
        let own = || replica.log.iter().enumerate().rev().filter(|(_, it)| it.item.producer == item.producer);
        let next = own().next().map_or(0, |(_, last)| last.item.sequence + 1);
        if item.sequence < next {
            let copy = own().take(SEQUENCES_REMEMBERED).find(|(_, it)| it.item == item);
            return copy.map(|(offset, _)| offset as u64).ok_or(Error::OutOfOrderSequence);
        }
        if item.sequence > next && !produce.is_oldest {
            return Err(Error::OutOfOrderSequence);
        }
    }
    if replica.end() < LOG_MAX { Ok(replica.end()) } else { Err(Error::LogFull) }
}
