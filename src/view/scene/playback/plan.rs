//! Cuts a log into beats. A beat is a contiguous range of events, so nothing is ever reordered.

use std::cell::OnceCell;

use super::log::{Event, EventKind, Log};
use super::repetition::{self, Outlook};
use super::schedule::{self, Schedule, Start};
use super::waves::{Rank, Waves};
use super::{Because, Goal};
use crate::Workbench;
use crate::sim::cluster::kind_code;

/// A longer gap between two told beats is a fast-forward. A shorter one opens the second beat.
const GAP_MAX: usize = 12;
/// A beat does not wait this much virtual time for the next message of its wave.
const STRAGGLER_US: u64 = 25_000;
/// How long the way to a scenario's point or a figure's end may take, that to a lesson's next paragraph, and that to a tour's next stop.
const STORY_US: u64 = 58_000_000;
const PARAGRAPH_US: u64 = 12_000_000;
const TOUR_STOP_US: u64 = 5_500_000;
/// The way to a verdict has as many beats as would take the longer time, and speeds up to take the shorter one.
const VERDICT_BEATS_US: u64 = 8_000_000;
const VERDICT_US: u64 = 4_800_000;
/// The same for a figure's next stop. It speeds up only so far, because a faster message cannot be followed.
const FIGURE_BEATS_US: u64 = 8_000_000;
const FIGURE_US: u64 = 3_000_000;
const FIGURE_SPEED_PERCENT_MAX: u64 = 200;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Topic {
    Wave(usize),
    Faults,
    /// One step without a message, such as a timeout.
    Step,
    FastForward,
}

/// It starts where the previous one ends.
#[derive(Clone, Copy)]
pub(super) struct Beat {
    pub topic: Topic,
    /// The first event of its topic.
    pub first: usize,
    /// The event after its last.
    pub end: usize,
    pub rank: Rank,
    /// Whether its caption gives reasons. If time is short, a reason is given only once, and again near the goal.
    pub has_reasons: bool,
}

pub(super) struct Plan {
    pub log: Log,
    pub waves: Waves,
    pub beats: Vec<Beat>,
    /// How fast the beats play, compared with their usual speed.
    pub speed_percent: u64,
    /// The event from which nothing new happens.
    quiet: usize,
    /// See [`repetition::end_of_transfers`].
    transferred: usize,
    /// The beats from there on for a reader who steps: one for each wave, so that no step leads far ahead.
    rounds: Vec<Beat>,
    outlook: OnceCell<Outlook>,
}

/// How a beat is reached.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Pace {
    /// By playing, which fast-forwards through repetitions.
    #[default]
    Play,
    /// By a press of Next or Back.
    Step,
}

impl Plan {
    /// With a goal, the log ends there or on the way to it.
    pub(super) fn new(log: Log, goal: Option<Goal>) -> Plan {
        let opening = if matches!(goal, Some(Goal::Point(_))) { opening(&log) } else { 0 };
        let opening = log.events.iter().take(opening).position(|event| event.breaks_rule).unwrap_or(opening);
        let mut plan = Plan {
            waves: Waves::of(&log, goal, opening),
            quiet: log.events.len(),
            transferred: repetition::end_of_transfers(&log),
            log,
            beats: Vec::new(),
            speed_percent: 100,
            rounds: Vec::new(),
            outlook: OnceCell::new(),
        };
        let mut told = plan.told_beats(0);
        if let Some(goal) = goal {
            plan.shorten(&mut told, goal);
        }
        plan.beats = plan.with_fast_forwards(0, told);
        plan.speed_percent = match goal {
            Some(Goal::Verdict { .. }) => (100 * plan.motion_us()).div_ceil(VERDICT_US).max(100),
            Some(Goal::FigureStop { .. }) => {
                (100 * plan.motion_us()).div_ceil(FIGURE_US).clamp(100, FIGURE_SPEED_PERCENT_MAX)
            }
            _ => 100,
        };
        // Under load, the queues and charts change although the messages do not.
        if goal.is_none() && !plan.log.shows_load {
            plan.quiet = repetition::end_of_news(&plan.log, &plan.beats);
            plan.waves.rank_rounds(&plan.log, plan.quiet);
            let told = plan.told_beats(plan.quiet);
            plan.rounds = plan.with_fast_forwards(plan.quiet, told);
        }
        plan
    }

    /// How long the beats take at their usual speed, without time to read.
    fn motion_us(&self) -> u64 {
        let starts = std::iter::once(0).chain(self.beats.iter().map(|beat| beat.end));
        let schedule =
            |(event, beat): (usize, &Beat)| Schedule::new(self, *beat, &Start { event, ..Start::default() });
        starts.zip(&self.beats).map(|beat| schedule(beat).settled_us).sum()
    }

    /// The beat that an event belongs to.
    pub(super) fn beat_at(&self, bench: &dyn Workbench, event: usize, pace: Pace) -> Option<Beat> {
        let find = |beats: &[Beat]| beats.iter().find(|beat| beat.end > event).copied();
        let first_round =
            self.rounds.iter().find(|beat| beat.topic != Topic::FastForward && beat.end > self.transferred);
        match (self.outlook_at(bench, event), pace) {
            (Outlook::Changes, _) | (Outlook::Serves, Pace::Play) => find(&self.beats),
            (Outlook::Repeats, Pace::Play) if event < self.transferred => {
                Some(fast_forward(event, self.transferred))
            }
            (Outlook::Repeats, Pace::Play) if first_round.is_none_or(|round| round.end <= event) => {
                find(&[fast_forward(event, self.log.events.len())])
            }
            _ => find(&self.rounds),
        }
    }

    /// The first event of the last told beat that is over after this many events.
    pub(super) fn start_of_last_told(&self, bench: &dyn Workbench, events: usize) -> Option<usize> {
        let beats: Vec<&Beat> = match self.outlook_at(bench, events.saturating_sub(1)) {
            Outlook::Changes => self.beats.iter().collect(),
            _ => self.beats.iter().take_while(|beat| beat.end <= self.quiet).chain(&self.rounds).collect(),
        };
        let told = beats.iter().rposition(|beat| beat.end <= events && beat.topic != Topic::FastForward)?;
        Some(beats.get(..told)?.last().map_or(0, |before| before.end))
    }

    /// Whether the run only repeats itself from an event on.
    pub(super) fn repeats_at(&self, bench: &dyn Workbench, event: usize) -> bool {
        event >= self.transferred && self.outlook_at(bench, event) == Outlook::Repeats
    }

    /// What the run does from an event on. Looking ahead is slow, so it waits until the plan has no more news.
    fn outlook_at(&self, bench: &dyn Workbench, event: usize) -> Outlook {
        if event < self.quiet || self.rounds.is_empty() {
            return Outlook::Changes;
        }
        *self.outlook.get_or_init(|| repetition::outlook(bench, &self.log, self.quiet))
    }

    /// Fills the long gaps between told beats, from an event to the end of the log.
    fn with_fast_forwards(&self, mut start: usize, told: Vec<Beat>) -> Vec<Beat> {
        let mut beats = Vec::new();
        for beat in told {
            beats.extend((beat.first - start > GAP_MAX).then(|| fast_forward(start, beat.first)));
            beats.push(beat);
            start = beat.end;
        }
        let end = self.log.events.len();
        beats.extend((start < end).then(|| fast_forward(start, end)));
        beats
    }

    fn told_beats(&mut self, mut first: usize) -> Vec<Beat> {
        let mut beats = Vec::new();
        while let Some(event) = self.log.events.get(first) {
            if self.rank(first) == Rank::Untold {
                first += 1;
                continue;
            }
            let (topic, end) = match self.wave_at(first) {
                Some(wave) => (Topic::Wave(wave), self.end_of_wave(wave, first)),
                None if event.is_fault() => (Topic::Faults, self.end_of_faults(first)),
                None => (Topic::Step, first + 1),
            };
            let rank = (first..end).map(|at| self.waves.rank(at)).fold(self.rank(first), Rank::max);
            // Its stragglers are told again only if they matter by themselves.
            if let Some(wave) = self.wave_at(first).and_then(|wave| self.waves.all.get_mut(wave)) {
                wave.rank = Rank::Untold;
            }
            beats.push(Beat { topic, first, end, rank, has_reasons: true });
            first = end;
        }
        beats
    }

    fn wave_at(&self, event: usize) -> Option<usize> {
        self.waves.of_flight(self.log.outer_flight(self.log.events.get(event)?)?)
    }

    fn rank(&self, event: usize) -> Rank {
        let wave = self.wave_at(event).and_then(|wave| self.waves.all.get(wave));
        self.waves.rank(event).max(wave.map(|wave| wave.rank).unwrap_or_default())
    }

    /// Faults share a beat if nothing happens between them. A node is not seen to crash if it restarts in the same beat.
    fn end_of_faults(&self, first: usize) -> usize {
        let events = self.log.events.get(first..).unwrap_or_default();
        let is = |event: &Event, code| event.kind == EventKind::Fault(code);
        let joins = |(at, next): &(usize, &Event)| {
            events.iter().take(*at).all(|earlier| {
                let reverses = earlier.party == next.party
                    && is(earlier, kind_code::CRASH)
                    && is(next, kind_code::RESTART);
                next.is_fault()
                    && next.virtual_us <= earlier.virtual_us + STRAGGLER_US
                    && is(earlier, kind_code::OPERATION) == is(next, kind_code::OPERATION)
                    && !reverses
            })
        };
        first + events.iter().enumerate().take_while(joins).count()
    }

    /// A beat ends when its wave has landed and been handled, or before something else that must be told.
    fn end_of_wave(&self, wave: usize, first: usize) -> usize {
        let patience = GAP_MAX + self.waves.all.get(wave).map_or(0, |wave| wave.size);
        let mut end = first + 1;
        let mut has_passed_other = false;
        for (at, event) in self.log.events.iter().enumerate().skip(end) {
            if at - end > patience || event.virtual_us > self.log.virtual_us_after(end) + STRAGGLER_US {
                break;
            }
            if self.waves.of_event(&self.log, at) == Some(wave)
                && (event.flight.is_some() || !has_passed_other)
            {
                end = at + 1;
                has_passed_other = false;
                continue;
            }
            let other = self.wave_at(at).and_then(|other| self.waves.all.get(other));
            let is_consequence =
                other.is_some_and(|other| other.parent == Some(wave) && other.rank != Rank::Untold);
            if is_consequence || self.rank(at) >= if event.is_stop { Rank::Minor } else { Rank::Milestone } {
                break;
            }
            has_passed_other |= self.rank(at) != Rank::Untold;
        }
        // A loss becomes part of the run only with the next step. Until then, an intervention could undo it.
        let last_step = self.log.events.iter().enumerate().skip(end - 1).find(|(_, event)| event.is_step());
        let sealed = last_step
            .map(|(at, _)| at + 1)
            .filter(|sealed| (end..*sealed).all(|at| self.rank(at) == Rank::Untold));
        sealed.unwrap_or(end)
    }

    /// Leaves out repeated reasons, and then the least important beats, until the rest fit into the time.
    fn shorten(&self, beats: &mut Vec<Beat>, goal: Goal) {
        let budget_us = match goal {
            Goal::Point(_) | Goal::End { .. } => STORY_US,
            Goal::Paragraph { .. } | Goal::Stop { .. } => PARAGRAPH_US,
            Goal::FigureStop { .. } => FIGURE_BEATS_US,
            Goal::TourStop { .. } => TOUR_STOP_US,
            Goal::Verdict { .. } => VERDICT_BEATS_US,
        };
        // Wording a beat replays a step, so those that cannot fit are ruled out before that.
        while beats.len() as u64 * schedule::HOP_US > budget_us {
            beats.remove(least_important(beats));
        }
        let mut costs: Vec<Cost> = beats.iter().map(|beat| self.cost(*beat, goal)).collect();
        let fits = |beats: &[Beat], costs: &[Cost]| {
            let starts = std::iter::once(0).chain(beats.iter().map(|beat| beat.end));
            let gaps_us = starts.zip(beats).map(|(start, beat)| match beat.first - start {
                events @ ..=GAP_MAX => events as u64 * schedule::TYPICAL_UNTOLD_US,
                _ => schedule::fast_forward_us(&self.log, start..beat.first),
            });
            let beats_us = beats
                .iter()
                .zip(costs)
                .map(|(beat, it)| if beat.has_reasons { it.full_us } else { it.terse_us });
            gaps_us.chain(beats_us).sum::<u64>() <= budget_us
        };
        if fits(beats, &costs) {
            return;
        }
        loop {
            let mut given = Vec::new();
            for (beat, cost) in beats.iter_mut().zip(&costs) {
                beat.has_reasons =
                    beat.rank >= Rank::LeadsToGoal || cost.reasons.iter().any(|it| !given.contains(&it));
                given.extend(&cost.reasons);
            }
            if beats.len() <= 1 || fits(beats, &costs) {
                return;
            }
            let least = least_important(beats);
            beats.remove(least);
            costs.remove(least);
        }
    }

    fn cost(&self, beat: Beat, goal: Goal) -> Cost {
        let schedule =
            |beat: Beat| Schedule::new(self, beat, &Start { event: beat.first, ..Start::default() });
        let duration_us = |it: &Schedule| if goal.is_stop() { it.settled_us } else { it.end_us };
        let full = schedule(beat);
        let full_us = duration_us(&full);
        let reasons: Vec<Because> = full.action.reason.into_iter().chain(full.outcome.reason).collect();
        let terse_us = if reasons.is_empty() {
            full_us
        } else {
            duration_us(&schedule(Beat { has_reasons: false, ..beat }))
        };
        Cost { full_us, terse_us, reasons }
    }
}

/// How long a beat takes with and without its reasons.
struct Cost {
    full_us: u64,
    terse_us: u64,
    reasons: Vec<Because>,
}

fn fast_forward(first: usize, end: usize) -> Beat {
    Beat { topic: Topic::FastForward, first, end, rank: Rank::Untold, has_reasons: false }
}

/// Of equals, the one that is furthest from a fault or the goal goes first. But the first waves of a run show how the
/// protocol normally works.
fn least_important(beats: &[Beat]) -> usize {
    let anchors: Vec<usize> =
        beats.iter().filter(|beat| beat.rank >= Rank::Fault).map(|beat| beat.first).collect();
    let order = |(at, beat): &(usize, &Beat)| {
        let next = anchors.partition_point(|anchor| *anchor < beat.first);
        let nearby = anchors.iter().skip(next.saturating_sub(1)).take(2);
        let distance = nearby.map(|anchor| anchor.abs_diff(beat.first)).min().unwrap_or(0);
        (beat.rank, std::cmp::Reverse(if beat.rank == Rank::New { *at } else { distance }))
    };
    beats.iter().enumerate().min_by_key(order).map_or(0, |(at, _)| at)
}

/// Where a scenario's story starts: at the request that is pending at the first fault, or else at the last one before it.
fn opening(log: &Log) -> usize {
    if log.shows_load || log.from_us > 0 {
        return 0;
    }
    let Some(fault) = log.events.iter().position(|event| event.is_fault() && event.virtual_us > 0) else {
        return 0;
    };
    let early = || log.events.iter().enumerate().take(fault);
    // The workload is only the background of an operation such as a join.
    let is_operation =
        log.events.get(fault).is_some_and(|it| it.kind == EventKind::Fault(kind_code::OPERATION));
    if is_operation && early().all(|(_, event)| event.kind != EventKind::Command) {
        return fault;
    }
    let mut requests = early().filter(|(_, event)| event.kind == EventKind::Ask);
    let is_pending = |(at, request): &(usize, &Event)| {
        !early().skip(*at).any(|(_, event)| event.kind == EventKind::Arrival && event.party == request.party)
    };
    requests.clone().find(is_pending).or_else(|| requests.next_back()).map_or(fault, |(at, _)| at)
}
