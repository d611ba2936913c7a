//! What a frame shows of the current beat.

use std::sync::Arc;

use super::Playback;
use super::captions::Line;
use super::log::{EventKind, Flight, Log};
use super::plan::Topic;
use super::schedule::Schedule;
use super::traffic::{Bookmark, Caption, Instant, Shot, Stream, Token, TokenState, Traffic};
use crate::draw::Frame;
use crate::model::Fate;
use crate::sim::Address;
use crate::sorted::SortedMap;

/// How long a stream outlasts its last message, so that periodic traffic looks steady.
const STREAM_US: u64 = 600_000;
/// A rate stays this long, so that it can be read.
const RATE_STEP_US: u64 = 500_000;
const SECOND_US: u64 = 1_000_000;

impl Playback {
    /// The virtual time that is shown, while a beat is.
    pub fn virtual_us(&self) -> Option<u64> {
        self.instant(self.screen_us).map(|now| now.virtual_us)
    }

    /// The virtual clock runs evenly between two events, and stands still while a beat is read.
    fn instant(&self, screen_us: u64) -> Option<Instant> {
        let (plan, schedule) = self.current()?;
        let next = (self.done + 1).min(schedule.events.end);
        let from_us = plan.log.virtual_us_after(self.done);
        let way_us = plan.log.virtual_us_after(next).saturating_sub(from_us);
        let since_us = schedule.time_after(self.done);
        let share = screen_us.saturating_sub(since_us) as f64
            / schedule.time_after(next).saturating_sub(since_us).max(1) as f64;
        Some(Instant { screen_us, virtual_us: from_us + (way_us as f64 * share.min(1.0)) as u64 })
    }

    /// The current beat's text and clocks.
    pub fn shot(&self) -> Option<Shot> {
        let (plan, schedule) = self.current()?;
        let mut since_step =
            plan.log.events.get(..self.done)?.iter().rev().take_while(|event| !event.is_step());
        let shown = |line: &Line| if line.after <= self.done { line.text.clone() } else { String::new() };
        let own = Caption { action: shown(&schedule.action), outcome: shown(&schedule.outcome) };
        let keeps_caption = own == Caption::default();
        Some(Shot {
            beat: self.beats_played,
            is_fast_forward: self.is_fast_forward(),
            has_unrecorded_loss: since_step.any(|event| event.kind == EventKind::Loss),
            caption: if keeps_caption { schedule.earlier.clone() } else { own },
            keeps_caption,
            repeats: self.repeats(),
            bookmark: Bookmark { window: plan.log.from, start: schedule.events.start, done: self.done },
            actor: schedule.outcome.actor.filter(|_| schedule.outcome.after <= self.done),
            from: self.instant(self.screen_us)?,
            to: self.instant(self.next_shot_us().max(self.screen_us))?,
        })
    }

    /// The current beat's messages.
    pub fn traffic(&self) -> Option<Traffic> {
        let (plan, schedule) = self.current()?;
        let has_struck = schedule.beat.topic == Topic::Faults && self.done > schedule.beat.first;
        let recent =
            schedule.events_by(schedule.time_after(self.done).saturating_sub(STREAM_US)).min(self.done);
        let token = |(flight, token): &(Flight, Token)| {
            let state = match token.obstacle {
                _ if !flight.is_sent_before(self.done) => return None,
                _ if !flight.ends_before(self.done) => TokenState::Flying,
                _ if self.is_fast_forward() && flight.ends_before(recent) => return None,
                // The fault may have removed the wall at which it died.
                Some(_) if has_struck && flight.ends_before(schedule.beat.first) => return None,
                Some(_) => TokenState::Lost,
                None => token.label.as_ref().map(|_| TokenState::Landed)?,
            };
            Some(Token { state, ..token.clone() })
        };
        let streams =
            if self.is_fast_forward() { streams(&plan.log, schedule, recent, self.done) } else { Vec::new() };
        Some(Traffic {
            tokens: schedule.tokens.iter().filter_map(token).collect(),
            streams,
            shot: self.shot(),
        })
    }

    /// Replaces the still tokens in the frame of a cursor position with those of the current beat.
    pub fn animate(&self, frame: &mut Frame, cursor: u32) {
        let Some(mut traffic) = self.traffic().filter(|_| self.is_at(cursor)) else { return };
        if (self.manner.is_still || self.manner.omits_streams) && self.is_fast_forward() {
            traffic = Traffic { shot: traffic.shot, ..Traffic::clone(&frame.annotations.traffic) };
        }
        for held in frame.stage.messages.iter().filter(|message| message.fate == Fate::Held) {
            traffic
                .tokens
                .iter_mut()
                .filter(|token| token.id == held.id)
                .for_each(|token| token.state = TokenState::Held);
        }
        // Without the cross that the reader has seen, a message would look like a retry.
        for still in frame
            .annotations
            .traffic
            .tokens
            .iter()
            .filter(|it| it.is_crossed() && self.crossed.contains(&it.id))
        {
            if let Some(token) = traffic.tokens.iter_mut().find(|token| token.id == still.id) {
                token.obstacle = token.obstacle.or(still.obstacle);
                token.shows_loss_in_advance = true;
            }
        }
        frame.annotations.traffic = Arc::new(traffic);
    }
}

/// The requests on each link in the last second.
fn rates(log: &Log, done: usize) -> SortedMap<(Address, Address), u32> {
    let mut counts = SortedMap::new();
    let to_us = log.virtual_us_after(done) / RATE_STEP_US * RATE_STEP_US;
    if let Some(from_us) =
        to_us.checked_sub(SECOND_US).filter(|from_us| log.shows_load && *from_us >= log.from_us)
    {
        let is_counted = |flight: &&Flight| {
            let is_recent =
                flight.sent.is_some_and(|sent| (from_us..to_us).contains(&log.virtual_us_after(sent + 1)));
            is_recent && !flight.is_response && !flight.is_routine
        };
        for flight in log.flights.iter().filter(is_counted) {
            *counts.entry((flight.from, flight.to)).or_insert(0) += 1;
        }
    }
    counts
}

fn streams(log: &Log, schedule: &Schedule, recent: usize, done: usize) -> Vec<Stream> {
    let rates = rates(log, done);
    let mut links = SortedMap::new();
    for flight in
        log.flights.iter().take_while(|it| it.is_sent_before(done)).filter(|it| !it.ends_before(recent))
    {
        if schedule.tokens.iter().any(|(_, token)| token.id == flight.id) {
            continue;
        }
        let stream = links.entry((flight.from, flight.to)).or_insert(Stream {
            from: flight.from,
            to: flight.to,
            messages: 0,
            obstacle: None,
            per_second: rates.get(&(flight.from, flight.to)).copied(),
        });
        stream.messages = stream.messages.saturating_add(1);
        if flight.ends_before(done) {
            stream.obstacle = flight.obstacle;
        }
    }
    links.values().copied().collect()
}
