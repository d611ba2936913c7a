//! The source stands for many independent users. It sends requests at a set mean rate, without waiting for responses.

use lamplight_protocol::sorted::SharedMap;
use lamplight_protocol::zipf;
use lamplight_protocol::{Input, NodeId};

use super::{Balancing, Context, ContextExt, Message, Outcome, Reason, Request, Rule, Timer};

/// The interval between reports.
pub(crate) const REPORT_US: u64 = 2_000_000;
/// Beyond this many open requests, the oldest is abandoned before its deadline.
const OPEN_MAX: usize = 16_384;

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Source {
    incarnation: u32,
    pub(crate) sent: u32,
    /// The key and start time of each request without an outcome, oldest first.
    pub(crate) open: SharedMap<Request, (u16, u64)>,
    reports: u32,
    reported_us: u64,
    interval: Tally,
}

#[derive(Clone, Copy, PartialEq, Debug, Default)]
struct Tally {
    sent: u32,
    succeeded: u32,
    failed: u32,
    latency_sum_us: u64,
}

#[track_caller]
pub(super) fn schedule_arrival(why: Reason, cx: &mut Context) {
    match cx.options.arrivals.gap_us(cx.own.settings.rate, cx.surroundings.random) {
        Some(gap_us) => cx.effects.set_timer(Timer::Arrival, gap_us, why),
        None => cx.effects.cancel_timer(Timer::Arrival, why),
    }
}

impl Source {
    pub(super) fn start(cx: &mut Context) -> Source {
        let why = Reason::SourceStarts { rate: cx.own.settings.rate };
        // Responses to an earlier incarnation can still arrive, and must not match new requests.
        let random = cx.surroundings.random.next_u32();
        let incarnation = if cx.breaks(Rule::ReuseRequestIds) { 0 } else { random };
        schedule_arrival(why, cx);
        cx.effects.set_timer(Timer::Report, REPORT_US, why);
        Source {
            incarnation,
            sent: 0,
            open: SharedMap::new(),
            reports: 0,
            reported_us: cx.now_us(),
            interval: Tally::default(),
        }
    }

    pub(super) fn handle(&mut self, input: Input<Balancing>, cx: &mut Context) {
        match input {
            Input::Timer(Timer::Arrival) => self.generate(cx),
            Input::Timer(Timer::Deadline) => self.abandon_oldest(cx),
            Input::Timer(Timer::Report) => self.report(cx),
            Input::Message { message: Message::Response(request, outcome), .. } => {
                self.complete(request, outcome, cx);
            }
            _ => cx.effects.note(Reason::Ignores),
        }
    }

    /// A number for each request without an outcome.
    #[cfg(feature = "scene")]
    pub(crate) fn open_ids(&self) -> Vec<u64> {
        let id = |request: &Request| match *request {
            Request::Generated(incarnation, number) => Some(u64::from(incarnation) << 32 | u64::from(number)),
            Request::Client(..) => None,
        };
        self.open.keys().filter_map(id).collect()
    }

    fn generate(&mut self, cx: &mut Context) {
        self.sent = self.sent.wrapping_add(1);
        self.interval.sent += 1;
        let request = Request::Generated(self.incarnation, self.sent);
        let keys = cx.options.keys.into();
        let key =
            if cx.options.zipf_keys { zipf::draw_rank(keys, cx.surroundings) - 1 } else { cx.below(keys) }
                as u16;
        let balancer = NodeId(cx.options.balancers().start + cx.below(cx.options.balancers.into()) as u16);
        let why = Reason::Generates { request, balancer };
        cx.effects.send(balancer, Message::Request(request, key), why);
        schedule_arrival(why, cx);
        self.open.insert(request, (key, cx.now_us()));
        if self.open.len() > OPEN_MAX {
            self.abandon_oldest(cx);
        } else if self.open.len() == 1 {
            self.watch_oldest(why, cx);
        }
    }

    fn complete(&mut self, request: Request, outcome: Outcome, cx: &mut Context) {
        let was_oldest = self.open.keys().next() == Some(&request);
        let Some((key, sent_us)) = self.open.remove(&request) else {
            return cx.effects.note(Reason::Ignores);
        };
        let why = match outcome {
            Outcome::Served(_, served_key) => {
                let latency_us = cx.since_us(sent_us);
                self.interval.succeeded += 1;
                self.interval.latency_sum_us += latency_us;
                Reason::Succeeds { request, latency_us, key, served_key }
            }
            Outcome::Failed(failure) => {
                self.interval.failed += 1;
                Reason::Fails { request, failure }
            }
        };
        cx.effects.note(why);
        if was_oldest {
            self.watch_oldest(why, cx);
        }
    }

    fn abandon_oldest(&mut self, cx: &mut Context) {
        let Some(request) = self.open.keys().next().copied() else { return };
        self.open.remove(&request);
        self.interval.failed += 1;
        cx.effects.note(Reason::Abandons(request));
        self.watch_oldest(Reason::Abandons(request), cx);
    }

    /// All requests have the same deadline, so one timer is enough.
    fn watch_oldest(&self, why: Reason, cx: &mut Context) {
        match self.open.values().next() {
            Some((_, sent_us)) => {
                let left_us = cx.options.deadline_us.saturating_sub(cx.since_us(*sent_us));
                cx.effects.set_timer(Timer::Deadline, left_us, why);
            }
            None => cx.effects.cancel_timer(Timer::Deadline, why),
        }
    }

    fn report(&mut self, cx: &mut Context) {
        let Tally { sent, succeeded, failed, latency_sum_us } = std::mem::take(&mut self.interval);
        // A pause can delay the report.
        let span_us = cx.since_us(std::mem::replace(&mut self.reported_us, cx.now_us()));
        let why = if sent + succeeded + failed == 0 {
            Reason::Idles
        } else {
            self.reports = self.reports.wrapping_add(1);
            let mean_us = latency_sum_us / u64::from(succeeded.max(1));
            Reason::Reports { number: self.reports, span_us, sent, succeeded, failed, mean_us }
        };
        cx.effects.set_timer(Timer::Report, REPORT_US, why);
    }
}
