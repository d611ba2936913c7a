//! A server: it serves requests from a queue, counts them, and exposes the counts.

use lamplight_protocol::Input;
use lamplight_protocol::load::{Admission, Discipline, Distribution, Station};
use lamplight_protocol::wal::Recovered;

use super::metrics::{Metrics, QUEUE, REJECTED};
use super::options::SOURCE;
use super::shipper::Shipper;
use super::{Context, ContextExt, Message, Monitoring, Operation, Reason, Record, Rule, Timer};

/// A request in the tail takes this many mean service times in addition.
const TAIL_FACTOR: u64 = 20;

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Server {
    /// The jobs are request numbers.
    pub(crate) station: Station<u64>,
    pub(crate) metrics: Metrics,
    /// It runs on the same machine, so it shares the server's disk and its crashes.
    pub(crate) shipper: Shipper,
}

impl Server {
    pub(super) fn start(disk: &Recovered<Record>, cx: &mut Context) -> Server {
        let shipper = Shipper::start(disk, cx);
        let mut station = Station::new(cx.options.slots, cx.options.queue);
        if let Some(Operation::Slow(percent)) = shipper.setting {
            station.set_slowdown(percent);
        }
        Server { station, metrics: Metrics::default(), shipper }
    }

    pub(super) fn handle(&mut self, input: Input<Monitoring>, cx: &mut Context) {
        match input {
            Input::Message { message: Message::Request(request), .. } => self.admit(request, cx),
            Input::Timer(Timer::Service(slot)) => self.finish(slot, cx),
            Input::Message { from, message: Message::Scrape(at_ms) } => {
                let mut metrics = self.metrics;
                metrics.add(QUEUE, self.station.queue().len() as u64);
                let why = Reason::Exposes { requests: metrics.requests() };
                cx.effects.send(from, Message::Metrics(at_ms, metrics), why);
            }
            Input::Timer(Timer::Flush) => self.shipper.flush(cx),
            Input::Message { message: Message::BulkAck(last), .. } => self.shipper.on_ack(last, cx),
            Input::Operation(operation @ Operation::Slow(percent)) if operation.is_valid() => {
                self.station.set_slowdown(percent);
                self.shipper.setting = Some(operation);
                self.shipper.write(Record::Setting(operation), Reason::Slows { percent }, cx);
            }
            other => cx.decline(other),
        }
    }

    fn admit(&mut self, request: u64, cx: &mut Context) {
        match self.station.offer(request, cx.surroundings.now_us) {
            Admission::Started(slot) => self.serve(slot, request, cx),
            Admission::Queued => cx.effects.note(Reason::Queues { request }),
            _ => {
                self.metrics.add(REJECTED, 1);
                cx.effects.send(SOURCE, Message::Response(request, 503), Reason::Rejects { request });
                self.shipper.log(request, 503, 0, cx);
            }
        }
    }

    fn serve(&mut self, slot: u16, request: u64, cx: &mut Context) {
        let mean_us = cx.options.service_us;
        let mut service_us =
            self.station.service_us(Distribution::Exponential, mean_us, cx.surroundings.random);
        if cx.surroundings.random_between(1, 100) <= cx.options.tail_percent.into() {
            service_us += self.station.service_us(
                Distribution::Constant,
                mean_us * TAIL_FACTOR,
                cx.surroundings.random,
            );
        }
        cx.effects.set_timer(Timer::Service(slot), service_us, Reason::Serves { request });
    }

    fn finish(&mut self, slot: u16, cx: &mut Context) {
        let Some(job) = self.station.finish(slot) else { return };
        let (request, latency_us) = (job.work, cx.surroundings.now_us.saturating_sub(job.arrived_us));
        self.metrics.observe(latency_us, !cx.breaks(Rule::NonCumulativeBuckets));
        cx.effects.send(SOURCE, Message::Response(request, 200), Reason::Responds { request, latency_us });
        self.shipper.log(request, 200, latency_us, cx);
        if let Some((slot, next)) = self.station.start_next(Discipline::Fifo) {
            let request = next.work;
            self.serve(slot, request, cx);
        }
    }
}
