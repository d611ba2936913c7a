//! Gives the events and tokens of one beat their screen times.

use std::ops::Range;

use lamplight_draw::kit::traffic::{
    ARRIVED, Caption, HALFWAY, Obstacle, Progress, Token, TokenState, Travel,
};

use super::captions::{self, Line, reading_us};
use super::log::{Event, Flight, Log};
use super::plan::{Beat, Plan, Topic};
use super::waves::Rank;
use crate::Lang;
use crate::sim::EventId;
use crate::sorted::SortedMap;

/// How long a told message travels. One that is overtaken may take up to the maximum.
pub(super) const HOP_US: u64 = 1_100_000;
const HOP_US_MAX: u64 = 1_500_000;
const UNTOLD_HOP_US: u64 = 300_000;
/// The time between the action's text and its motion, and that between a beat's last event and the next beat.
const LEAD_US: u64 = 300_000;
const REST_US: u64 = 800_000;
/// The time between two events. In a crowded beat, they share the total.
const SPACING_US: u64 = 60_000;
const SPACINGS_US_MAX: u64 = 700_000;
/// This much virtual time without an event is shown as a wait, in which timers run down.
const LULL_US: u64 = 20_000;
const WAIT_US: u64 = 450_000;
/// An estimate, for planning, of what an untold event adds to a beat.
pub(super) const TYPICAL_UNTOLD_US: u64 = 170_000;
/// Where a message waits for its beat, and where a fault or the end of its own beat catches it.
const NEAR_SENDER: Progress = 120;
const MIDAIR: Progress = 350;
const FAST_FORWARD_TOKENS_MAX: usize = 24;

/// The situation in which a beat starts.
#[derive(Default)]
pub(super) struct Start {
    pub event: usize,
    pub screen_us: u64,
    pub positions: SortedMap<EventId, Progress>,
    pub lang: Lang,
    /// Whether its first event has already happened.
    pub is_late: bool,
    /// Whether the run only repeats itself from here on.
    pub repeats: bool,
    /// The caption that stays until the beat has one of its own.
    pub earlier: Caption,
}

pub(super) struct Schedule {
    pub beat: Beat,
    pub events: Range<usize>,
    /// One for each event, in increasing order.
    times_us: Vec<u64>,
    pub tokens: Vec<(Flight, Token)>,
    pub action: Line,
    pub outcome: Line,
    pub earlier: Caption,
    pub repeats: bool,
    start_us: u64,
    /// When nothing moves any more, and when the text has been read.
    pub settled_us: u64,
    pub end_us: u64,
}

/// Queues and charts are the point of a protocol that shows load, so it streams in real time.
pub(super) fn fast_forward_us(log: &Log, events: Range<usize>) -> u64 {
    if log.shows_load {
        log.virtual_us_after(events.end)
            .saturating_sub(log.virtual_us_after(events.start))
            .clamp(1_000_000, 8_000_000)
    } else {
        (events.len() as u64 * 15_000).clamp(1_000_000, 3_000_000)
    }
}

impl Schedule {
    pub(super) fn new(plan: &Plan, beat: Beat, start: &Start) -> Schedule {
        let log = &plan.log;
        let beat = Beat { first: beat.first.max(start.event), ..beat };
        let alive = || {
            log.flights
                .iter()
                .enumerate()
                .filter(|(_, it)| it.is_sent_before(beat.end) && !it.ends_before(start.event))
        };
        let is_told = |(at, flight): &(usize, &Flight)| match beat.topic {
            _ if flight.ends_before(beat.first) => false,
            Topic::Wave(wave) => plan.waves.of_flight(*at) == Some(wave),
            Topic::Faults => flight.ends_before(beat.end),
            Topic::Step | Topic::FastForward => false,
        };
        let told: Vec<usize> = alive().filter(is_told).map(|(at, _)| at).collect();
        let lines = captions::lines(plan, beat, &told, start.lang);
        let repeats = start.repeats && beat.topic != Topic::FastForward;
        let [action, outcome] =
            if repeats { captions::as_repetition(lines, beat, start.lang) } else { lines };
        let mut schedule = Schedule {
            beat,
            events: start.event..beat.end,
            times_us: Vec::new(),
            tokens: Vec::new(),
            action,
            outcome,
            earlier: start.earlier.clone(),
            repeats,
            start_us: start.screen_us,
            settled_us: 0,
            end_us: 0,
        };
        if beat.topic == Topic::FastForward {
            schedule.time_fast_forward(log);
        } else {
            schedule.time_events(log, &told, start.is_late);
        }
        for (at, flight) in alive() {
            if beat.topic == Topic::FastForward && !schedule.stays_token(log, flight) {
                continue;
            }
            let Flight { id, from, to, is_response, .. } = *flight;
            // A delayed message that will matter stays named while others overtake it.
            let is_awaited = log.is_slow(flight)
                && flight.end.is_some_and(|end| end >= beat.end && plan.waves.rank(end) >= Rank::Unique);
            let label = (is_awaited || told.binary_search(&at).is_ok())
                .then(|| log.narrator.label(at, start.lang))
                .flatten();
            let position = start.positions.get(&id).copied().unwrap_or(flight.start);
            let travel = schedule.travel(log, flight, position, label.is_some());
            let obstacle = flight.obstacle.filter(|_| flight.ends_before(beat.end));
            let token = Token {
                id,
                from,
                to,
                is_response,
                label,
                travel,
                state: TokenState::Flying,
                obstacle,
                shows_loss_in_advance: false,
            };
            schedule.tokens.push((*flight, token));
        }
        schedule
    }

    pub(super) fn speed_up(&mut self, percent: u64) {
        let travels =
            self.tokens.iter_mut().flat_map(|(_, it)| [&mut it.travel.from_us, &mut it.travel.to_us]);
        for time_us in travels.chain(&mut self.times_us).chain([&mut self.settled_us, &mut self.end_us]) {
            *time_us = self.start_us + time_us.saturating_sub(self.start_us) * 100 / percent;
        }
    }

    /// Whether a message of a fast-forward is slow enough to be followed. As a stream, it would seem to arrive again and again.
    fn stays_token(&self, log: &Log, flight: &Flight) -> bool {
        let end_us = flight.end.map_or(self.end_us, |end| self.time_after(end + 1));
        !log.shows_load
            && self.tokens.len() < FAST_FORWARD_TOKENS_MAX
            && end_us >= self.ready_us(flight, false) + UNTOLD_HOP_US
    }

    /// The screen time at which this many of the log's events have happened.
    pub(super) fn time_after(&self, events: usize) -> u64 {
        let last = events.checked_sub(self.events.start + 1);
        last.map_or(self.start_us, |last| self.times_us.get(last).copied().unwrap_or(self.end_us))
    }

    pub(super) fn events_by(&self, screen_us: u64) -> usize {
        self.events.start + self.times_us.partition_point(|time_us| *time_us <= screen_us)
    }

    pub(super) fn reading_us(&self) -> u64 {
        reading_us(&self.action.text) + reading_us(&self.outcome.text)
    }

    /// Half of the time follows the virtual clock and half the events, so that neither a burst nor a lull is skipped.
    fn time_fast_forward(&mut self, log: &Log) {
        let half_us = (fast_forward_us(log, self.events.clone()) / 2) as f64;
        let passed = |events| {
            log.virtual_us_after(events).saturating_sub(log.virtual_us_after(self.events.start)) as f64
        };
        let whole = passed(self.events.end);
        for (count, event) in (1..).zip(self.events.clone()) {
            let by_count = f64::from(count) / self.events.len() as f64;
            let by_time = if whole > 0.0 { passed(event + 1) / whole } else { by_count };
            self.times_us.push(self.start_us + (half_us * (by_count + by_time)) as u64);
        }
        self.settled_us = self.time_after(self.events.end);
        self.end_us = self.settled_us;
    }

    fn time_events(&mut self, log: &Log, told: &[usize], is_late: bool) {
        let spacing_us = (SPACINGS_US_MAX / self.events.len().max(1) as u64).clamp(1, SPACING_US);
        for (at, event) in log.events.iter().enumerate().take(self.events.end).skip(self.events.start) {
            let is_lull = event.virtual_us >= log.virtual_us_after(at) + LULL_US;
            let waits = is_lull || (at == self.beat.first && event.flight.is_none());
            let due_us = self.time_after(at) + if waits { WAIT_US } else { spacing_us };
            let arrival_us = event.flight.and_then(|flight| {
                let is_told = told.binary_search(&flight).is_ok();
                Some(
                    self.ready_us(log.flights.get(flight)?, is_told)
                        + if is_told { HOP_US } else { UNTOLD_HOP_US },
                )
            });
            self.times_us.push(if is_late && at == self.events.start {
                self.start_us
            } else {
                due_us.max(arrival_us.unwrap_or(0))
            });
        }
        let last_us = self.time_after(self.events.end);
        self.settled_us = last_us + UNTOLD_HOP_US;
        self.end_us = (last_us + REST_US)
            .max(self.time_after(self.action.after) + self.reading_us())
            .max(self.time_after(self.outcome.after) + LEAD_US + reading_us(&self.outcome.text));
    }

    /// The earliest time at which a message can move.
    fn ready_us(&self, flight: &Flight, is_told: bool) -> u64 {
        let sent_us = self.time_after(flight.sent.map_or(0, |sent| sent + 1));
        if is_told { sent_us.max(self.time_after(self.action.after) + LEAD_US) } else { sent_us }
    }

    fn travel(&self, log: &Log, flight: &Flight, from: Progress, is_told: bool) -> Travel {
        let ready_us = self.ready_us(flight, is_told);
        let Some(end) = flight.end.filter(|end| self.events.contains(end)) else {
            let to = if is_told || self.beat.topic == Topic::Faults { MIDAIR } else { NEAR_SENDER };
            let to_us = if is_told { self.settled_us } else { ready_us + UNTOLD_HOP_US };
            return Travel { from, to: to.max(from), from_us: ready_us, to_us };
        };
        let to = match flight.obstacle {
            Some(_) if log.events.get(end).is_some_and(Event::is_fault) => NEAR_SENDER,
            Some(Obstacle::Wall | Obstacle::Network) => HALFWAY,
            Some(Obstacle::CrashedReceiver) | None => ARRIVED,
        };
        let to_us = self.time_after(end + 1);
        Travel {
            from,
            to: to.max(from),
            from_us: ready_us.max(to_us.saturating_sub(HOP_US_MAX)).min(to_us),
            to_us,
        }
    }
}
