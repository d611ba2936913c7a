//! Finds where a run stops doing anything new, such as a blocked commit or an election without a majority.

use super::log::{Event, EventKind, Log};
use super::plan::{Beat, Topic};
use crate::Workbench;
use crate::sim::recording::StepInfo;
use crate::sorted::{SortedMap, SortedSet};

/// How many steps beyond a plan must bring nothing new before a run is said to repeat itself.
const LOOKAHEAD_STEPS: u32 = 8_000;
/// An event that happens to one party this often is periodic, so it is not news when it happens to another.
const PERIODIC_MIN: u32 = 3;

/// What follows the last news of a plan.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Outlook {
    /// Something new happens later, or the run ends.
    Changes,
    /// Clients keep getting responses.
    Serves,
    Repeats,
}

/// The event after the last told beat in which something happens for the first time since an intervention.
pub(super) fn end_of_news(log: &Log, beats: &[Beat]) -> usize {
    let kind = |event: &Event| {
        (event.kind, log.flight_of(event).map(|flight| flight.kind), event.reason_kind, event.is_violation)
    };
    let mut counts = SortedMap::new();
    for event in log.events.iter().filter(|event| event.is_stop) {
        *counts.entry((kind(event), event.party)).or_insert(0_u32) += 1;
    }
    let mut seen = SortedSet::new();
    let mut is_news = |event: &Event| {
        if event.is_intervention() {
            seen = SortedSet::new();
        }
        let is_rare = counts.get(&(kind(event), event.party)).is_some_and(|count| *count < PERIODIC_MIN);
        let party = event.party.filter(|_| event.is_stop && is_rare);
        // A heartbeat that happens to arrive during a repetition does not make that news.
        let is_routine = log.flight_of(event).is_some_and(|flight| flight.is_routine);
        let matters = event.is_stop || event.is_intervention() || (event.flight.is_some() && !is_routine);
        matters && seen.insert((kind(event), party))
    };
    let news: Vec<bool> = log.events.iter().map(&mut is_news).collect();
    let has_news = |beat: &&Beat| news.get(beat.first..beat.end).is_some_and(|news| news.contains(&true));
    beats.iter().filter(|beat| beat.topic != Topic::FastForward).rfind(has_news).map_or(0, |beat| beat.end)
}

/// The event after the last arrival of any kind of message that stops in the first half of the log. Until then, a transfer
/// in chunks brings no news, but it does make progress.
pub(super) fn end_of_transfers(log: &Log) -> usize {
    let middle_us = log.from_us.midpoint(log.virtual_us_after(log.events.len()));
    let mut seen = SortedSet::new();
    let is_last = |event: &Event| {
        let flight = log.flight_of(event).filter(|it| !it.is_routine && event.kind == EventKind::Arrival);
        flight.is_some_and(|flight| seen.insert(flight.kind)) && event.virtual_us < middle_us
    };
    log.events.iter().rposition(is_last).map_or(0, |last| last + 1)
}

/// Unless clients are served, this runs a copy of the run beyond the log. `quiet` is the log's [`end_of_news`].
pub(super) fn outlook(bench: &dyn Workbench, log: &Log, quiet: usize) -> Outlook {
    if log.events.iter().skip(quiet).any(|event| event.is_served) {
        return Outlook::Serves;
    }
    let end = log.cursor_after(log.events.len());
    let Some(steps) = bench.unscripted_steps(log.from..end.saturating_add(LOOKAHEAD_STEPS)) else {
        return Outlook::Changes;
    };
    let (planned, later) = steps.split_at(steps.partition_point(|step| step.index < end));
    let stops = planned.iter().filter(|step| step.flags.is_worth_a_stop());
    let known: SortedSet<u8> = stops.map(|step| step.kind).collect();
    let is_news = |step: &StepInfo| {
        let is_new_kind = step.flags.is_violation() || !known.contains(&step.kind);
        step.flags.is_intervention() || (step.flags.is_worth_a_stop() && is_new_kind)
    };
    if later.iter().any(is_news) {
        Outlook::Changes
    } else if later.iter().any(|step| step.flags.is_done()) {
        Outlook::Serves
    } else {
        Outlook::Repeats
    }
}
