//! A producer buffers its clients' records by partition, sends a window of them to each leader, and retries.

use std::collections::VecDeque;

use lamplight_protocol::{ClientId, Input, RequestId};

use super::message::COUNT_MAX;
use super::uplink::Uplink;
use super::{
    Acks, Answer, Command, Context, ContextExt, Error, Item, Message, Produce, Queue, Reason, Receipt, Timer,
    partition_of,
};

/// The most buffered records of one partition.
const BUFFER_MAX: usize = 32;

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Producer {
    pub uplink: Uplink,
    pub id: u64,
    pub serial: u32,
    buffers: Vec<Buffer>,
    /// Each client's latest request, and its answer once there is one.
    sessions: Vec<(ClientId, RequestId, Option<Answer>)>,
    is_retry_scheduled: bool,
}

#[derive(Clone, PartialEq, Debug, Default)]
struct Buffer {
    sequence: u32,
    /// The leader epoch that the records in flight were sent to.
    leader_epoch: u32,
    records: VecDeque<Buffered>,
}

#[derive(Clone, Copy, PartialEq, Debug)]
struct Buffered {
    item: Item,
    /// The request that is complete once this record and all before it are.
    completes: Option<(ClientId, RequestId)>,
    sent_us: Option<u64>,
    /// Whether it reached the leader before its predecessor. It is sent again as soon as it is the oldest.
    was_early: bool,
    outcome: Option<Answer>,
}

impl Producer {
    pub(super) fn start(cx: &mut Context) -> Producer {
        Producer {
            uplink: Uplink::new(cx),
            id: cx.random_id(),
            serial: 0,
            buffers: vec![Buffer::default(); cx.options.partitions.into()],
            sessions: Vec::new(),
            is_retry_scheduled: false,
        }
    }

    /// The number of records that wait to be sent or acknowledged.
    #[cfg(any(feature = "check", feature = "scene"))]
    pub(crate) fn buffered(&self) -> usize {
        self.buffers
            .iter()
            .flat_map(|buffer| &buffer.records)
            .filter(|record| record.outcome.is_none())
            .count()
    }

    /// The records that wait to be sent or acknowledged.
    #[cfg(feature = "scene")]
    pub(crate) fn unacknowledged(&self) -> impl Iterator<Item = Item> {
        let records = self.buffers.iter().flat_map(|buffer| &buffer.records);
        records.filter(|record| record.outcome.is_none()).map(|record| record.item)
    }

    pub(super) fn handle(&mut self, input: Input<Queue>, cx: &mut Context) {
        let mut is_timeout = false;
        match input {
            Input::Request { client, request, command } => self.on_request(client, request, command, cx),
            Input::Message { message: Message::ProduceResponse(produce, result), .. } => {
                self.on_response(produce, result, cx);
            }
            Input::Message { from, message: Message::Metadata(metadata) } => {
                self.uplink.receive(from, metadata, cx);
            }
            Input::Timer(Timer::Retry) => {
                (is_timeout, self.is_retry_scheduled) = (true, false);
                cx.effects.note(Reason::AwaitsAcknowledgments);
            }
            _ => {}
        }
        let mut suspects_leader = cx.options.acks == Acks::Zero;
        for partition in 0..cx.options.partitions {
            self.answer_clients(partition, cx);
            suspects_leader |= self.send_window(partition, is_timeout, cx);
        }
        if is_timeout && suspects_leader {
            self.uplink.poll(Message::MetadataRequest, Reason::AsksForMetadata, cx);
        }
        self.schedule_retry(cx);
        // With acks=0, a record is done as soon as it is sent.
        (0..cx.options.partitions).for_each(|partition| self.answer_clients(partition, cx));
    }

    fn on_request(&mut self, client: ClientId, request: RequestId, command: Command, cx: &mut Context) {
        let Command::Send { key, count } = command;
        if let Some(&(_, latest, answer)) = self.sessions.iter().find(|it| it.0 == client && it.1 >= request)
        {
            if let Some(answer) = answer.filter(|_| latest == request) {
                cx.effects.reply(client, request, answer, Reason::AnswersClient);
            }
            return;
        }
        if !(1..=COUNT_MAX).contains(&count) {
            return cx.effects.reply(client, request, Answer::InvalidCount, Reason::Unavailable);
        }
        let buffer = self.buffers.get_mut(usize::from(partition_of(key, cx.options.partitions)));
        let Some(buffer) = buffer.filter(|buffer| buffer.records.len() + usize::from(count) <= BUFFER_MAX)
        else {
            return cx.effects.reply(client, request, Answer::Unavailable, Reason::Unavailable);
        };
        for number in 1..=count {
            let item = Item { producer: self.id, sequence: buffer.sequence, serial: self.serial, key };
            let completes = (number == count).then_some((client, request));
            buffer.records.push_back(Buffered {
                item,
                completes,
                sent_us: None,
                was_early: false,
                outcome: None,
            });
            (buffer.sequence, self.serial) = (buffer.sequence + 1, self.serial + 1);
        }
        self.sessions.retain(|(other, ..)| *other != client);
        self.sessions.push((client, request, None));
        cx.effects.note(Reason::Buffers);
    }

    fn on_response(&mut self, produce: Produce, result: Result<Receipt, Error>, cx: &mut Context) {
        let Produce { partition, item, .. } = produce;
        let Some(buffer) = self.buffers.get_mut(usize::from(partition)) else { return };
        let Some(record) = buffer.records.iter_mut().find(|it| it.item == item && it.outcome.is_none())
        else {
            return;
        };
        match result {
            Ok(receipt) => {
                record.outcome = Some(Answer::Stored(receipt));
                cx.effects.note(Reason::Acknowledged { partition, offset: receipt.offset, item });
            }
            Err(error) => {
                record.was_early = error == Error::OutOfOrderSequence && !produce.is_oldest;
                cx.effects.note(Reason::SendRefused(item, error));
            }
        }
    }

    fn answer_clients(&mut self, partition: u8, cx: &mut Context) {
        let Some(buffer) = self.buffers.get_mut(usize::from(partition)) else { return };
        while let Some(record) = buffer.records.pop_front_if(|record| record.outcome.is_some()) {
            let Some(((client, request), answer)) = record.completes.zip(record.outcome) else { continue };
            if let Some(session) = self.sessions.iter_mut().find(|it| it.0 == client && it.1 == request) {
                session.2 = Some(answer);
                cx.effects.reply(client, request, answer, Reason::AnswersClient);
            }
        }
    }

    /// Sends the records that are due. Returns whether the leader is unknown, or has left a record unacknowledged.
    fn send_window(&mut self, partition: u8, is_timeout: bool, cx: &mut Context) -> bool {
        let Some(buffer) = self.buffers.get_mut(usize::from(partition)) else { return false };
        let state = self.uplink.metadata.partition(partition);
        let Some(to) = state.leader else { return !buffer.records.is_empty() };
        let has_new_leader =
            std::mem::replace(&mut buffer.leader_epoch, state.leader_epoch) != state.leader_epoch;
        let window = if cx.options.acks == Acks::Zero { BUFFER_MAX } else { cx.options.max_in_flight.into() };
        let mut has_timed_out = false;
        for (place, record) in buffer.records.iter_mut().take(window).enumerate() {
            let (item, is_oldest, is_retry) = (record.item, place == 0, record.sent_us.is_some());
            let is_overdue = is_timeout
                && record.sent_us.is_some_and(|sent_us| sent_us + cx.options.retry_us <= cx.now_us());
            let is_due = !is_retry || is_overdue || has_new_leader || (record.was_early && is_oldest);
            if record.outcome.is_none() && is_due {
                has_timed_out |= is_overdue;
                (record.sent_us, record.was_early) = (Some(cx.now_us()), false);
                record.outcome = (cx.options.acks == Acks::Zero).then_some(Answer::Sent);
                let produce = Produce { partition, item, is_oldest };
                cx.effects.send(to, Message::Produce(produce), Reason::Sends { item, to, is_retry });
            }
        }
        has_timed_out
    }

    /// Sets the retry timer for the next record to time out, or for `retry_us` if no deadline lies ahead.
    fn schedule_retry(&mut self, cx: &mut Context) {
        let is_idle = self.buffers.iter().all(|buffer| buffer.records.is_empty());
        // With acks=0, the timer only refreshes the metadata, because nothing else would reveal a new leader.
        if is_idle && cx.options.acks != Acks::Zero && std::mem::take(&mut self.is_retry_scheduled) {
            cx.effects.cancel_timer(Timer::Retry, Reason::AwaitsAcknowledgments);
        }
        if is_idle || self.is_retry_scheduled {
            return;
        }
        let (now_us, retry_us) = (cx.now_us(), cx.options.retry_us);
        let records = self.buffers.iter().flat_map(|buffer| &buffer.records);
        let left = records.filter_map(|record| (record.sent_us? + retry_us).checked_sub(now_us));
        self.is_retry_scheduled = true;
        // A fast clock would round a very short wait down to nothing.
        cx.effects.set_timer(
            Timer::Retry,
            left.min().unwrap_or(retry_us).max(10),
            Reason::AwaitsAcknowledgments,
        );
    }
}
