//! A consumer joins the group, fetches from its partitions, and processes and commits one batch at a time.

use lamplight_protocol::{Input, NodeId};

use super::uplink::Uplink;
use super::{
    Context, ContextExt, Delivery, Entry, Fetch, Fetched, Message, OffsetCommit, Queue, Reason, Rule, Timer,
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
    records: Vec<Entry>,
    /// The broker that it last fetched from, and whether the next tick repeats that fetch.
    source: Option<NodeId>,
    is_overdue: bool,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Batch {
    /// The offset to commit.
    end: u64,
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
                let position = group.offset(partition);
                Claim { partition, position, records: Vec::new(), source: None, is_overdue: false }
            };
            (self.generation, self.claims) =
                (Some(group.generation), member.partitions.iter().map(claim).collect());
            cx.effects
                .note(Reason::Assigned { generation: group.generation, partitions: self.claims.len() as u8 });
        }
        self.join(cx);
        for claim in &mut self.claims {
            if claim.source != metadata.partition(claim.partition).leader {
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
        self.batch = Some(Batch { end: claim.position + claim.records.len() as u64, is_working: false });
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
        batch.is_working = claim.position < batch.end;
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
        let is_working = self.batch.is_some_and(|batch| batch.is_working);
        let Some(claim) = self.claims.first_mut().filter(|claim| is_working && !claim.records.is_empty())
        else {
            return;
        };
        let item = claim.records.remove(0).item;
        cx.effects.note(Reason::Processes { partition: claim.partition, offset: claim.position, item });
        claim.position += 1;
        claim.fetch(&self.uplink, cx);
        self.work(cx);
    }

    fn is_committed(&self) -> bool {
        let batch = self.batch.zip(self.claims.first());
        batch.is_some_and(|(batch, claim)| self.uplink.metadata.group.offset(claim.partition) >= batch.end)
    }

    #[track_caller]
    fn commit(&self, cx: &mut Context) {
        if let (Some(generation), Some(batch), Some(claim)) =
            (self.generation, self.batch, self.claims.first())
        {
            let (partition, offset) = (claim.partition, batch.end);
            let commit = OffsetCommit { member: self.id, generation, partition, offset };
            self.uplink.send(Message::OffsetCommit(commit), Reason::CommitsOffset { partition, offset }, cx);
        }
    }
}

impl Claim {
    fn next_fetch(&self) -> Option<Fetch> {
        self.records.is_empty().then_some(Fetch {
            partition: self.partition,
            offset: self.position,
            follower: None,
        })
    }

    fn fetch(&mut self, uplink: &Uplink, cx: &mut Context) {
        (self.source, self.is_overdue) = (uplink.metadata.partition(self.partition).leader, false);
        if let Some((leader, fetch)) = self.source.zip(self.next_fetch()) {
            let why = Reason::Fetches { partition: self.partition, offset: self.position };
            cx.effects.send(leader, Message::Fetch(fetch), why);
        }
    }
}
