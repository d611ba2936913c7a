//! A consumer joins the group, fetches from its partitions, and processes and commits one batch at a time.

use lamplight_protocol::{Input, NodeId};

use super::message::ConsumerEpochs;
use super::metadata::Position;
use super::uplink::Uplink;
use super::{
    Context, ContextExt, Delivery, Entry, Fetch, Fetched, Message, OffsetCommit, OffsetReset, Queue, Reason,
    Rule, Timer,
};

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Consumer {
    pub uplink: Uplink,
    id: u64,
    /// The generation in which it believes that it owns `claims`.
    pub generation: Option<u32>,
    /// The batch belongs to the first.
    pub claims: Vec<Claim>,
    pub batch: Option<Batch>,
}

/// An assigned partition.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Claim {
    pub partition: u8,
    /// The offset of the next record to process.
    pub position: u64,
    /// The fetched records from that offset on.
    pub records: Vec<Entry>,
    /// The broker that it last fetched from, and whether the next tick repeats that fetch.
    source: Option<NodeId>,
    is_overdue: bool,
    /// Present with `auto_offset_reset`.
    pub epochs: Option<ConsumerEpochs>,
    /// The epoch of the leader that served `records`.
    served_in: u32,
    /// With `auto_offset_reset = manual`, it fetches nothing until an operator lets it continue from here.
    pub stopped: Option<SeekTarget>,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct SeekTarget {
    offset: u64,
    /// The epoch of the record before that offset.
    last_epoch: Option<u32>,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Batch {
    /// The position to commit.
    end: Position,
    /// The number of its records that have not been processed.
    left: usize,
    /// Whether it is processing a record. Otherwise it waits for the commit.
    pub is_working: bool,
}

impl Consumer {
    pub(super) fn start(cx: &mut Context) -> Consumer {
        let (uplink, id) = (Uplink::new(cx), cx.random_id());
        let mut consumer = Consumer { uplink, id, generation: None, claims: Vec::new(), batch: None };
        consumer.on_tick(cx);
        consumer
    }

    pub(super) fn handle(&mut self, input: Input<Queue>, cx: &mut Context) {
        match input {
            Input::Timer(Timer::Tick) => self.on_tick(cx),
            Input::Timer(Timer::Work) => self.on_processed(cx),
            Input::Message { from, message: Message::Metadata(metadata) } => {
                if self.uplink.receive(from, metadata, cx) {
                    self.on_metadata(cx);
                } else if self.uplink.metadata.version == 0 {
                    self.join(cx);
                }
            }
            Input::Message { message: Message::FetchResponse(fetch, fetched), .. } => {
                self.on_fetched(fetch, fetched, cx);
            }
            _ => {}
        }
        self.next_batch(cx);
    }

    pub(super) fn resume(&mut self, cx: &mut Context) {
        if !self.is_stopped() {
            cx.effects.note(Reason::HasNothingToSeek);
        }
        for claim in &mut self.claims {
            if let Some(SeekTarget { offset, last_epoch }) = claim.stopped.take() {
                claim.seek(offset, last_epoch);
                cx.effects.note(Reason::Seeks { partition: claim.partition, offset });
                claim.fetch(&self.uplink, cx);
            }
        }
    }

    /// Whether a partition waits for an operator's seek.
    pub(crate) fn is_stopped(&self) -> bool {
        self.claims.iter().any(|claim| claim.stopped.is_some())
    }

    fn on_tick(&mut self, cx: &mut Context) {
        cx.set_tick(Reason::Heartbeats);
        self.uplink.poll(Message::GroupHeartbeat(self.id), Reason::Heartbeats, cx);
        self.join(cx);
        if self.batch.is_some_and(|batch| !batch.is_working) {
            self.commit(cx);
        }
        for claim in &mut self.claims {
            if std::mem::replace(&mut claim.is_overdue, true) {
                claim.fetch(&self.uplink, cx);
            }
        }
    }

    fn join(&self, cx: &mut Context) {
        let group = &self.uplink.metadata.group;
        if self.generation.is_none() && group.member(self.id).is_none_or(|member| !member.has_joined) {
            self.uplink.send(Message::JoinGroup(self.id, group.generation), Reason::Joins, cx);
        }
    }

    fn on_metadata(&mut self, cx: &mut Context) {
        let metadata = self.uplink.metadata.clone();
        let (group, member) = (&metadata.group, metadata.group.member(self.id));
        if self.generation.is_some_and(|own| own != group.generation || member.is_none()) {
            (self.generation, self.claims, self.batch) = (None, Vec::new(), None);
            cx.effects.cancel_timer(Timer::Work, Reason::LosesPartitions);
        }
        if let Some(member) = member.filter(|_| self.generation.is_none() && !group.is_rebalancing) {
            let claim = |&partition: &u8| {
                let Position { offset, last_epoch, .. } = group.position(partition);
                let epochs = cx.options.auto_offset_reset.map(|reset| ConsumerEpochs {
                    leader: 0,
                    last_fetched: last_epoch,
                    wants_latest: reset == OffsetReset::Latest && offset == 0,
                });
                // Kafka throws NoOffsetForPartitionException (`SubscriptionState.java`).
                let stops = cx.options.auto_offset_reset == Some(OffsetReset::Manual) && offset == 0;
                Claim {
                    partition,
                    position: offset,
                    records: Vec::new(),
                    source: None,
                    is_overdue: false,
                    epochs,
                    served_in: 0,
                    stopped: stops.then_some(SeekTarget { offset, last_epoch }),
                }
            };
            (self.generation, self.claims) =
                (Some(group.generation), member.partitions.iter().map(claim).collect());
            cx.effects
                .note(Reason::Assigned { generation: group.generation, partitions: self.claims.len() as u8 });
            for claim in self.claims.iter().filter(|claim| claim.stopped.is_some()) {
                cx.effects.note(Reason::StopsWithoutOffset { partition: claim.partition });
            }
        }
        self.join(cx);
        for claim in &mut self.claims {
            let state = metadata.partition(claim.partition);
            if claim.source != state.leader
                || claim.epochs.is_some_and(|epochs| epochs.leader != state.leader_epoch)
            {
                claim.fetch(&self.uplink, cx);
            }
        }
        if self.batch.is_some_and(|batch| !batch.is_working) && self.is_committed() {
            self.work(cx);
        }
    }

    fn on_fetched(&mut self, fetch: Fetch, fetched: Fetched, cx: &mut Context) {
        let Some(claim) = self.claims.iter_mut().find(|claim| claim.next_fetch() == Some(fetch)) else {
            return;
        };
        match fetched {
            Fetched::Records(records, _) if !records.is_empty() => {
                cx.effects.note(Reason::Receives { partition: claim.partition, count: records.len() as u8 });
                claim.records = records;
                claim.served_in = claim.epochs.map_or(0, |epochs| epochs.leader);
            }
            // Kafka throws LogTruncationException with this offset, and leaves the seek to the application (KIP-320).
            Fetched::Diverged(last_epoch, end)
                if cx.options.auto_offset_reset == Some(OffsetReset::Manual) =>
            {
                let offset = end.min(claim.position);
                claim.stopped = Some(SeekTarget { offset, last_epoch });
                cx.effects.note(Reason::StopsAtTruncation { partition: claim.partition, offset });
            }
            Fetched::Diverged(epoch, end) => {
                // Kafka continues at the end of the epoch that the leader found (`SubscriptionState.java`). If that is
                // not the consumer's epoch, the logs may diverge earlier, and only offset 0 is sure to skip nothing.
                let is_exact = claim.epochs.is_some_and(|epochs| epochs.last_fetched == epoch);
                if is_exact || !cx.options.delivers_every_record() {
                    claim.seek(end.min(claim.position), epoch);
                } else {
                    claim.seek(0, None);
                }
                cx.effects.note(Reason::Rewinds { partition: claim.partition, offset: claim.position });
                claim.fetch(&self.uplink, cx);
            }
            Fetched::Latest(epoch, offset) => {
                claim.seek(offset, epoch);
                cx.effects.note(Reason::StartsAtEnd { partition: claim.partition, offset });
                claim.fetch(&self.uplink, cx);
            }
            Fetched::Refused(error) => {
                claim.is_overdue = true;
                cx.effects.note(Reason::FetchRefused(error));
            }
            _ => claim.fetch(&self.uplink, cx),
        }
    }

    /// Between batches, it takes part in a rebalance, or turns to the next partition that has records.
    fn next_batch(&mut self, cx: &mut Context) {
        if self.batch.is_some() || self.generation.is_none() {
            return;
        }
        if self.uplink.metadata.group.is_rebalancing {
            (self.generation, self.claims) = (None, Vec::new());
            return self.join(cx);
        }
        let Some((place, claim)) =
            self.claims.iter().enumerate().find(|(_, claim)| !claim.records.is_empty())
        else {
            return;
        };
        let left = claim.records.len();
        let end = Position {
            leader_epoch: claim.served_in,
            offset: claim.position + left as u64,
            last_epoch: claim.records.last().map(|entry| entry.epoch),
        };
        self.batch = Some(Batch { end, left, is_working: false });
        self.claims.rotate_left(place);
        let (commits, works) = match cx.options.delivery {
            Delivery::AtMostOnce => (true, cx.breaks(Rule::SkipCommitWait)),
            Delivery::AtLeastOnce => (cx.breaks(Rule::CommitOnFetch), true),
        };
        if commits {
            self.commit(cx);
        }
        if works {
            self.work(cx);
        }
    }

    /// Starts on the next record of the batch. After the last, it ends the batch or waits for its commit.
    fn work(&mut self, cx: &mut Context) {
        let is_committed = self.is_committed();
        let Some((batch, claim)) = self.batch.as_mut().zip(self.claims.first()) else { return };
        // The next batch may have been fetched already.
        batch.is_working = batch.left > 0;
        match claim.records.first().filter(|_| batch.is_working) {
            Some(entry) => cx.effects.set_timer(Timer::Work, cx.options.work_us, Reason::Works(entry.item)),
            None if is_committed => {
                self.batch = None;
                self.claims.rotate_left(1);
            }
            None => self.commit(cx),
        }
    }

    fn on_processed(&mut self, cx: &mut Context) {
        let Some(batch) = self.batch.as_mut().filter(|batch| batch.is_working) else { return };
        let Some(claim) = self.claims.first_mut().filter(|claim| !claim.records.is_empty()) else { return };
        let Entry { epoch, item } = claim.records.remove(0);
        batch.left = batch.left.saturating_sub(1);
        cx.effects.note(Reason::Processes { partition: claim.partition, offset: claim.position, item });
        claim.seek(claim.position + 1, Some(epoch));
        claim.fetch(&self.uplink, cx);
        self.work(cx);
    }

    fn is_committed(&self) -> bool {
        let batch = self.batch.zip(self.claims.first());
        batch.is_some_and(|(batch, claim)| {
            !self.uplink.metadata.group.position(claim.partition).is_before(batch.end)
        })
    }

    #[track_caller]
    fn commit(&self, cx: &mut Context) {
        if let (Some(generation), Some(batch), Some(claim)) =
            (self.generation, self.batch, self.claims.first())
        {
            let (partition, offset) = (claim.partition, batch.end.offset);
            let epochs = claim.epochs.map(|_| (batch.end.leader_epoch, batch.end.last_epoch));
            let commit = OffsetCommit { member: self.id, generation, partition, offset, epochs };
            self.uplink.send(Message::OffsetCommit(commit), Reason::CommitsOffset { partition, offset }, cx);
        }
    }
}

impl Claim {
    fn seek(&mut self, offset: u64, last_epoch: Option<u32>) {
        self.position = offset;
        if let Some(epochs) = &mut self.epochs {
            (epochs.last_fetched, epochs.wants_latest) = (last_epoch, false);
        }
    }

    fn next_fetch(&self) -> Option<Fetch> {
        (self.records.is_empty() && self.stopped.is_none()).then_some(Fetch {
            partition: self.partition,
            offset: self.position,
            follower: None,
            consumer: self.epochs,
        })
    }

    fn fetch(&mut self, uplink: &Uplink, cx: &mut Context) {
        let state = uplink.metadata.partition(self.partition);
        (self.source, self.is_overdue) = (state.leader, false);
        if let Some(epochs) = &mut self.epochs {
            epochs.leader = state.leader_epoch;
        }
        if let Some((leader, fetch)) = self.source.zip(self.next_fetch()) {
            let why = Reason::Fetches { partition: self.partition, offset: self.position };
            cx.effects.send(leader, Message::Fetch(fetch), why);
        }
    }
}
