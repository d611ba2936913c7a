//! A broker: its registration, its disk, and the replicas that it hosts.
//!
//! A broker acknowledges records that are only in the page cache. What protects them is replication, and the rule that
//! a restarted broker does nothing until the controller has registered it and taken it out of every ISR.

mod follower;
mod leader;
mod replica;

use lamplight_protocol::wal::{Recovered, Tail};
use lamplight_protocol::{Input, NodeId, SyncId};
pub(crate) use replica::Replica;

use super::uplink::Uplink;
use super::{Context, ContextExt, Error, Fetched, Message, Queue, Reason, Record, Timer};

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Broker {
    pub uplink: Uplink,
    pub replicas: Vec<Replica>,
    incarnation: u64,
    /// The broker epoch, while the metadata lists this process.
    pub epoch: Option<u32>,
    /// The last sync that was requested, and the last that finished. The first is the one at startup.
    requested: u64,
    finished: u64,
    is_flush_scheduled: bool,
}

impl Broker {
    pub(super) fn start(disk: &Recovered<Record>, cx: &mut Context) -> Broker {
        let is_new = disk.records == [Record::Formatted] && disk.tail == Tail::Clean;
        if matches!(disk.tail, Tail::Damaged { .. }) {
            cx.effects.rewrite(vec![Record::Started], Reason::DiscardsLog);
        } else if is_new {
            cx.effects.append(Record::Started, Reason::Starts);
        }
        let options = cx.options;
        let hosted = (0..options.partitions).filter(|number| options.replicas(*number).any(|id| id == cx.id));
        let mut broker = Broker {
            replicas: hosted.map(|partition| Replica::recover(partition, disk)).collect(),
            uplink: Uplink::new(cx),
            incarnation: if is_new { 0 } else { cx.random_id() },
            epoch: None,
            requested: 0,
            finished: 0,
            is_flush_scheduled: false,
        };
        broker.flush(cx);
        broker
    }

    pub(crate) fn replica(&self, partition: u8) -> Option<&Replica> {
        self.replicas.iter().find(|replica| replica.partition == partition)
    }

    pub(super) fn handle(&mut self, input: Input<Queue>, cx: &mut Context) {
        match input {
            Input::Message { from, message } => self.on_message(from, message, cx),
            Input::Timer(Timer::Tick) => {
                self.heartbeat(cx);
                self.replicas.iter_mut().for_each(|replica| replica.on_tick(&self.uplink, cx));
            }
            Input::Timer(Timer::Flush) => {
                self.is_flush_scheduled = false;
                self.flush(cx);
            }
            Input::Synced(sync) => self.on_synced(sync, cx),
            _ => {}
        }
        if self.replicas.iter().any(Replica::must_flush) {
            self.flush(cx);
        } else if !self.is_flush_scheduled
            && self.finished == self.requested
            && self.replicas.iter().any(Replica::is_dirty)
        {
            self.is_flush_scheduled = true;
            let why = cx.effects.as_slice().last().map_or(Reason::Flushed, |effect| effect.why);
            cx.effects.set_timer(Timer::Flush, cx.options.flush_us, why);
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        let refusal = Reason::Refuses { to: from, error: Error::NotLeader };
        let replicas = &mut self.replicas;
        match message {
            Message::Metadata(metadata) => {
                let is_newer = self.uplink.receive(from, metadata, cx);
                if is_newer && self.finished > 0 {
                    self.apply_metadata(cx);
                }
            }
            Message::Produce(produce) => match leader_of(replicas, produce.partition) {
                Some(replica) => replica.on_produce(from, produce, cx),
                None => {
                    cx.effects.send(from, Message::ProduceResponse(produce, Err(Error::NotLeader)), refusal)
                }
            },
            Message::Fetch(fetch) => match leader_of(replicas, fetch.partition) {
                Some(replica) => replica.on_fetch(from, fetch, &self.uplink, cx),
                None => {
                    cx.effects.send(
                        from,
                        Message::FetchResponse(fetch, Fetched::Refused(Error::NotLeader)),
                        refusal,
                    );
                }
            },
            Message::FetchResponse(fetch, fetched) => {
                // A response counts only if the follower would send the same request now.
                if let Some(replica) = replicas.iter_mut().find(|replica| replica.next_fetch() == Some(fetch))
                {
                    replica.on_fetched(fetched, cx);
                }
            }
            _ => {}
        }
    }

    fn apply_metadata(&mut self, cx: &mut Context) {
        let metadata = &self.uplink.metadata;
        let registration = metadata.broker(cx.id);
        self.epoch = (registration.incarnation == self.incarnation).then_some(registration.epoch);
        for replica in &mut self.replicas {
            replica.apply(metadata.partition(replica.partition), self.epoch, cx);
        }
    }

    fn heartbeat(&mut self, cx: &mut Context) {
        let (message, why) = match self.epoch {
            Some(epoch) => {
                let ends = self.replicas.iter().filter_map(Replica::leaderless_end).collect();
                (Message::BrokerHeartbeat(epoch, ends), Reason::Heartbeats)
            }
            None => (Message::BrokerRegistration(self.incarnation), Reason::Registers),
        };
        self.uplink.poll(message, why, cx);
        cx.set_tick(why);
    }

    fn flush(&mut self, cx: &mut Context) {
        self.replicas.iter_mut().for_each(|replica| replica.begin_flush(cx));
        self.requested += 1;
        cx.effects.sync(SyncId(self.requested), Reason::Flushes);
    }

    fn on_synced(&mut self, SyncId(sync): SyncId, cx: &mut Context) {
        cx.effects.note(Reason::Flushed);
        let was_starting = self.finished == 0;
        self.finished = self.finished.max(sync);
        if self.finished == self.requested {
            self.replicas.iter_mut().for_each(|replica| replica.end_flush(cx));
        }
        if was_starting {
            self.apply_metadata(cx);
            self.heartbeat(cx);
        }
    }
}

fn leader_of(replicas: &mut [Replica], partition: u8) -> Option<&mut Replica> {
    replicas.iter_mut().find(|replica| replica.partition == partition && replica.is_leader())
}
