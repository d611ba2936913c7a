//! Interventions that are anchored to what happens in a run, rather than to step numbers.
//!
//! Removing one intervention renumbers every later step and event. A plan still applies each remaining intervention at a
//! similar moment, and to a similar event.

use crate::draw::{below, one_in};
use crate::sim::random::Stream;
use crate::sim::{Address, Doer};
use crate::subject::{Act, Setup};
use crate::trial::{Aim, Mark, Trace, Trial};

/// How many steps an intervention waits for its event before it is left out.
const EVENT_WAIT_STEPS: u32 = 40;
/// In a compressed plan, an intervention waits for at most this many steps of its kind.
const COMPRESSED_COUNT_MAX: usize = 6;

/// How the moment of an intervention is recognized. Each way reproduces an unchanged run exactly.
#[derive(Clone, Copy)]
pub(super) enum Anchor {
    /// At the same time.
    Time,
    /// After the same time since the previous intervention.
    Elapsed,
    /// After the same kind of step at the same party, at about the same time.
    Trigger,
    /// After the same number of such steps since the previous intervention.
    Count,
}

/// An intervention that is due after `count` steps that match `trigger` and happen at or after `from_us`.
#[derive(Clone)]
pub(super) struct Entry {
    pub act: Act,
    pub aim: Option<Aim>,
    pub trigger: Option<(Option<Address>, u8)>,
    count: usize,
    from_us: u64,
    /// Whether `from_us` counts from the previous intervention.
    is_relative: bool,
}

impl Entry {
    /// `waited` has the steps since the previous intervention, which was at `since_us`.
    fn new(act: Act, aim: Option<Aim>, waited: &[Mark], since_us: u64, anchor: Anchor) -> Entry {
        let mut entry = Entry { act, aim, trigger: None, count: 0, from_us: 0, is_relative: false };
        let Some(last) = waited.last() else { return entry };
        if matches!(anchor, Anchor::Trigger | Anchor::Count) {
            entry.trigger = Some((last.party, last.kind));
        }
        let mut times = waited.iter().rev().filter(|mark| entry.matches(mark)).map(|mark| mark.time_us);
        let simultaneous = times.clone().take_while(|time_us| *time_us == last.time_us).count();
        let (count, from_us) = match anchor {
            Anchor::Time => (simultaneous, last.time_us),
            Anchor::Elapsed => (simultaneous, last.time_us - since_us),
            Anchor::Trigger => (
                simultaneous,
                times.nth(simultaneous).map_or(0, |earlier| earlier.midpoint(last.time_us) + 1),
            ),
            Anchor::Count => (times.count(), 0),
        };
        Entry { count, from_us, is_relative: matches!(anchor, Anchor::Elapsed), ..entry }
    }

    fn matches(&self, mark: &Mark) -> bool {
        self.trigger.is_none_or(|trigger| trigger == (mark.party, mark.kind))
    }

    /// Makes it due earlier.
    pub(super) fn hasten(&mut self, stream: &mut Stream) {
        if one_in(3, stream) {
            (self.count, self.from_us) = (self.count.min(below(2, stream)), 0);
        } else {
            self.count = self.count.min(1 + below(self.count, stream));
            self.from_us = stream.between(if self.is_relative { 0 } else { self.from_us / 2 }, self.from_us);
        }
    }

    /// Makes it due a little earlier or later.
    pub(super) fn nudge(&mut self, stream: &mut Stream) {
        self.count = (self.count + below(5, stream)).saturating_sub(1);
    }
}

pub(super) struct Plan {
    pub setup: Setup,
    pub seed: u64,
    pub entries: Vec<Entry>,
}

/// How a plan is made from a trace.
#[derive(Clone, Copy)]
pub(super) struct Style {
    pub anchor: Anchor,
    /// Whether the time that the removed interventions took is removed too.
    pub closes_gaps: bool,
    /// Whether the interventions of chaos and of the setup's script become explicit.
    pub flattens: bool,
}

impl Style {
    pub(super) const EXACT: Style = Style { anchor: Anchor::Trigger, closes_gaps: false, flattens: false };
}

impl Plan {
    /// The plan that repeats those interventions of a trace whose positions `keeps` accepts.
    pub(super) fn of(trace: &Trace, style: Style, keeps: &mut dyn FnMut(usize) -> bool) -> Plan {
        let mut plan = Plan { setup: trace.setup.clone(), seed: trace.seed, entries: Vec::new() };
        if style.flattens {
            (plan.setup.chaos, plan.setup.script) = (None, Vec::new());
        }
        let mut since: usize = 0;
        for (at, applied) in trace.acts.iter().enumerate() {
            let is_explicit = match style.flattens {
                true => !matches!(applied.act, Act::Chaos { .. }),
                false => applied.by == Doer::Person,
            };
            let is_kept = is_explicit && keeps(at);
            if is_kept {
                let waited = trace.marks.get(since..applied.marks).unwrap_or_default();
                let previous = since.checked_sub(1).and_then(|at| trace.marks.get(at));
                let since_us = previous.map_or(0, |mark| mark.time_us);
                plan.entries.push(Entry::new(
                    applied.act.clone(),
                    applied.aim,
                    waited,
                    since_us,
                    style.anchor,
                ));
            }
            if is_kept || is_explicit && style.closes_gaps {
                since = applied.marks;
            }
        }
        plan
    }

    /// The same interventions after the same kinds of steps, without the long waits between them.
    pub(super) fn compressed(trace: &Trace, stream: &mut Stream) -> Plan {
        let mut plan = Plan::of(trace, Style { anchor: Anchor::Count, ..Style::EXACT }, &mut |_| true);
        for entry in &mut plan.entries {
            entry.count = entry.count.min(1 + below(COMPRESSED_COUNT_MAX, stream));
        }
        Plan { seed: stream.between(1, 9_999), ..plan }
    }

    /// Runs until every entry has had its turn, or for at most `steps` steps.
    pub(super) async fn follow(&self, trial: &mut Trial<'_>, steps: u32) {
        for entry in &self.entries {
            let from_us = entry.from_us + if entry.is_relative { trial.sim.now_us() } else { 0 };
            let mut seen = 0;
            while seen < entry.count && !is_last_chance(trial) {
                let marks = trial.trace.marks.len();
                if trial.trace.steps >= steps || !trial.step() {
                    return;
                }
                let is_counted = |mark: &Mark| mark.time_us >= from_us && entry.matches(mark);
                seen += usize::from(trial.trace.marks.get(marks).is_some_and(is_counted));
                trial.meter.pause().await;
            }
            apply(entry, trial);
        }
    }
}

/// Whether nothing is pending, so that waiting longer would end the run.
fn is_last_chance(trial: &Trial) -> bool {
    trial.is_running_out()
        && trial.trace.steps >= trial.trace.setup.nodes.into()
        && trial.sim.pending().is_empty()
        && trial.sim.is_idle()
}

fn apply(entry: &Entry, trial: &mut Trial) {
    if entry.act.event().is_none() {
        trial.act(entry.act.clone());
        return;
    }
    let Some(aim) = &entry.aim else { return };
    for _ in 0..EVENT_WAIT_STEPS {
        if let Some(event) = aim.find(&trial.sim.pending(), trial.sim.now_us()) {
            trial.act(entry.act.clone().with_event(event.id));
            return;
        }
        if !trial.step() {
            return;
        }
    }
}
