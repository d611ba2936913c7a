//! Reduces a run to a few explicit interventions that lead to the same finding.
//!
//! Any change to a run also changes its later latencies and timeouts, so an edit that fails once may succeed with another
//! anchor or seed. Delta debugging would stall on that. This is a randomized local search instead: it edits the plan of
//! the current run, or continues a prefix of it with new random faults, and keeps what is cheaper.

mod commands;
mod cost;
mod edits;
mod plan;
mod setups;

use serde_json::Value;

pub(crate) use self::commands::with_plain_values;
use self::cost::{INTERVENTION, cost, story_cost};
use self::plan::{Plan, Style};
pub(crate) use self::setups::changed_options;
use crate::check::FaultModel;
use crate::draw::{below, one_in, one_of, weighted};
use crate::finder::Space;
use crate::injector::Injector;
use crate::limits::Excess;
use crate::liveness;
use crate::meter::Meter;
use crate::protocol::RuleSet;
use crate::sim::random::Stream;
use crate::subject::{BREAK_RULES, Finding, Kind, Run, Subject, Watching};
use crate::trial::{Found, Trace, Trial};

/// Candidates wait for only this fraction of a liveness deadline. The result is confirmed with all of it.
const DEADLINE_DIVISOR: u32 = 12;
/// How many of the best runs are kept, in case the last ones are not confirmed.
const KEPT_MAX: usize = 8;
/// How much worse than the best run the current one may be. This lets the search leave a local minimum.
const SLACK: u64 = INTERVENTION / 2;
/// The length of a run whose waits were removed.
const COMPRESSED_STEPS_MAX: u32 = 400;
const STREAM: u64 = (1 << 41) + 1;

#[derive(Clone, Copy)]
enum Edit {
    Remove,
    Hasten,
    /// Moves all interventions to the start of a run with another seed.
    Compress,
    SimplifyAct,
    Surroundings,
    Protocol,
    /// Keeps some interventions, and injects new faults after them.
    Continue,
    /// Starts over with a drawn setup.
    Redraw,
    /// Replaces the workload with the commands that it sent.
    ScriptCommands,
    RemoveCommands,
}

/// The later the last intervention is, the more compressing gains, and the cheaper it is beside other edits.
fn compress_weight(last_step: u32) -> u32 {
    (last_step.saturating_sub(COMPRESSED_STEPS_MAX / 4) / 5).min(400)
}

/// A plan, and the faults to inject after it.
struct Candidate {
    plan: Plan,
    steps: u32,
    /// The most interventions in all, if faults are injected.
    acts_max: Option<usize>,
    faults: Option<FaultModel>,
}

pub(crate) struct Shrinker<'a> {
    subject: &'a dyn Subject,
    meter: &'a Meter,
    space: &'a Space,
    stream: Stream,
    default_options: Value,
    target: Finding,
    /// How far the original run left the fault model. No candidate goes further.
    excess: Excess,
    is_asynchronous: bool,
    /// Whether the original run passes with its rules intact. Then every result must, too.
    blames_rules: bool,
    /// Whether explicit commands are better than a workload.
    wants_commands: bool,
    current: Trace,
    /// The best runs so far, best last.
    kept: Vec<Trace>,
    best_cost: u64,
    /// Candidates since the last improvement that mattered.
    failures: usize,
}

impl<'a> Shrinker<'a> {
    pub(crate) async fn new(
        subject: &'a dyn Subject,
        meter: &'a Meter,
        space: &'a Space,
        found: &Found,
    ) -> Self {
        let (trace, default_options) = (&found.trace, subject.default_options());
        let trial = Trial::start(subject, meter, &trace.setup, trace.seed, Watching::Invariants);
        let mut shrinker = Shrinker {
            subject,
            meter,
            space,
            stream: Stream::new(trace.seed, STREAM),
            best_cost: 0,
            wants_commands: false,
            default_options,
            target: found.finding.clone(),
            excess: if trace.has_chaos() { trace.excess.with(Excess::DISKS_IN_ALL) } else { trace.excess },
            is_asynchronous: trial.is_some_and(|trial| trial.contract.faults.asynchronous),
            blames_rules: false,
            current: trace.clone(),
            kept: vec![trace.clone()],
            failures: 0,
        };
        shrinker.best_cost = shrinker.cost(trace);
        shrinker.blames_rules = space.goal.is_none()
            && space.broken != RuleSet::default()
            && !shrinker.fails_with_rules_intact(trace).await;
        shrinker
    }

    /// Whether the original run passes once its broken rules are restored.
    pub(crate) fn blames_rules(&self) -> bool {
        self.blames_rules
    }

    pub(crate) fn best(&self) -> &Trace {
        self.kept.last().unwrap_or(&self.current)
    }

    /// From now on, replaces the workload with explicit commands. They come last, because any earlier change to the run would
    /// need other commands. Returns whether there is a workload that can go; a liveness deadline needs one.
    pub(crate) fn prefer_explicit_commands(&mut self) -> bool {
        self.wants_commands = self.best().has_workload() && !matches!(self.target.kind, Kind::Liveness(_));
        (self.current, self.failures) = (self.best().clone(), 0);
        self.best_cost = self.cost(&self.current);
        self.wants_commands
    }

    fn cost(&self, trace: &Trace) -> u64 {
        let extra = if self.space.is_for_story { story_cost(trace, &self.default_options) } else { 0 };
        cost(trace, self.target.kind, &self.default_options, self.wants_commands) + extra
    }

    /// Whether so many candidates have failed that more are unlikely to help.
    pub(crate) fn has_stalled(&self) -> bool {
        self.failures > 400 + 600 * self.best().acts.len().min(8)
    }

    /// Tries one candidate.
    pub(crate) async fn next(&mut self) {
        self.meter.charge(1);
        self.meter.pause().await;
        let Some(candidate) = self.draw() else { return };
        self.failures += 1;
        let is_drawn = candidate.faults.is_some();
        let Some(found) = self.attempt(candidate).await else { return };
        // A drawn setup keeps such an invariant while its rules are intact. With another mechanism, such as a Redis
        // without persistence, the faults alone may violate it, and the restored run would pass only by its timing.
        let keeps_mechanism = is_drawn || setups::has_same_choices(&found.trace.setup, &self.current.setup);
        if self.blames_rules && found.finding.is_conditional && !keeps_mechanism {
            return;
        }
        let cost = self.cost(&found.trace);
        if cost > self.best_cost + SLACK || !self.excess.contains(found.trace.excess) {
            return;
        }
        if cost < self.best_cost {
            if self.blames_rules && self.fails_with_rules_intact(&found.trace).await {
                self.current = self.best().clone();
                return;
            }
            if cost + 10 <= self.best_cost {
                self.failures = 0;
            }
            self.best_cost = cost;
            if self.kept.len() == KEPT_MAX {
                // The oldest runs stay, because they differ most from the best.
                self.kept.remove(KEPT_MAX / 2);
            }
            self.kept.push(found.trace.clone());
        }
        self.current = found.trace;
    }

    /// Takes the best of the remaining runs. The last is the original.
    pub(crate) async fn take_best(&mut self) -> Option<Run> {
        let run = self.kept.pop()?.run();
        let Kind::Liveness(property) = self.target.kind else { return Some(run) };
        let watching = self.space.watching(&self.target);
        let mut trial = Trial::start(self.subject, self.meter, &run.setup, run.seed, watching)?;
        trial.replay(&run).await;
        liveness::test(&mut trial, property, 1).await;
        Some(trial.trace.run())
    }

    fn draw(&mut self) -> Option<Candidate> {
        let (trace, stream) = (&self.current, &mut self.stream);
        let count = trace.acts.len();
        let has_acts = u32::from(count > 0);
        let may_change_protocol = u32::from(self.space.base.is_none());
        let may_redraw = u32::from(self.space.base.is_some() || self.space.broken != RuleSet::default());
        // Edits rarely help while faults are random.
        let boost = if trace.has_random_faults() { 5 } else { 1 };
        let edits = [
            (Edit::ScriptCommands, 100 * u32::from(self.wants_commands && trace.has_workload())),
            (Edit::RemoveCommands, 40 * u32::from(self.wants_commands && !trace.setup.script.is_empty())),
            (Edit::Remove, 40 * has_acts),
            (Edit::Hasten, 12 * has_acts),
            (
                Edit::Compress,
                if self.space.is_for_story {
                    trace.acts.last().map_or(0, |it| compress_weight(it.step))
                } else {
                    0
                },
            ),
            (Edit::SimplifyAct, 6 * has_acts),
            (Edit::Surroundings, 20),
            (Edit::Protocol, 12 * may_change_protocol),
            (Edit::Continue, 14 * boost),
            (Edit::Redraw, 6 * boost * may_redraw),
        ];
        let (edit, style) = (weighted(&edits, stream)?, edits::draw_style(trace, stream));
        let length = match self.target.kind {
            Kind::Liveness(_) => trace.acts.last().map_or(0, |applied| applied.step),
            _ => trace.steps,
        };
        let plan = match edit {
            Edit::Remove => edits::remove(trace, style, stream),
            Edit::Compress => Plan::compressed(trace, stream),
            _ => Plan::of(trace, style, &mut |_| true),
        };
        let mut candidate = Candidate { plan, steps: length + length / 3 + 80, acts_max: None, faults: None };
        let plan = &mut candidate.plan;
        let at = below(plan.entries.len(), stream);
        match edit {
            Edit::Remove => {}
            Edit::Compress => {
                candidate.steps = candidate.steps.min(COMPRESSED_STEPS_MAX);
                setups::simplify_surroundings(&mut plan.setup, self.is_asynchronous, stream);
            }
            Edit::ScriptCommands => commands::script(plan, trace).then_some(())?,
            Edit::RemoveCommands => commands::remove(&mut plan.setup, stream).then_some(())?,
            Edit::Hasten => plan.entries.get_mut(at)?.hasten(stream),
            Edit::SimplifyAct => edits::simplify(&mut plan.entries.get_mut(at)?.act, stream).then_some(())?,
            Edit::Surroundings => {
                setups::simplify_surroundings(&mut plan.setup, self.is_asynchronous, stream).then_some(())?;
            }
            Edit::Protocol => setups::simplify_protocol(plan, &self.default_options, stream).then_some(())?,
            Edit::Continue | Edit::Redraw => {
                let starts_over =
                    matches!(edit, Edit::Redraw) || trace.has_random_faults() || one_in(3, stream);
                plan.entries.truncate(if starts_over { 0 } else { at });
                if matches!(edit, Edit::Redraw) {
                    (plan.setup, candidate.faults) = self.space.draw(self.subject, stream)?;
                }
                if starts_over {
                    plan.seed = stream.between(1, 9_999);
                    plan.setup.chaos = None;
                    (plan.setup.network.loss_ppm, plan.setup.network.duplication_ppm) = (0, 0);
                }
                candidate.steps = (length * one_of(&[1, 2, 4, 6], stream) / 4).min(self.subject.steps()) + 60;
                candidate.acts_max =
                    Some(if boost > 1 { count + 20 } else { count.saturating_sub(below(2, stream)) });
            }
        }
        if candidate.acts_max.is_none() {
            match below(8, stream) {
                0 => plan.seed = stream.between(1, 9_999),
                1 | 2 => {
                    let at = below(plan.entries.len(), stream);
                    plan.entries.get_mut(at).into_iter().for_each(|entry| entry.nudge(stream));
                }
                _ => {}
            }
        }
        self.space.admits(self.subject, &plan.setup).then_some(candidate)
    }

    /// Runs a candidate, and returns it if it has the target's finding.
    async fn attempt(&mut self, candidate: Candidate) -> Option<Found> {
        let Candidate { plan, steps, acts_max, faults } = candidate;
        let watching = self.space.watching(&self.target);
        let mut trial = Trial::start(self.subject, self.meter, &plan.setup, plan.seed, watching)?;
        plan.follow(&mut trial, steps).await;
        if let Some(acts_max) = acts_max {
            let faults = faults.unwrap_or_else(|| trial.contract.faults.clone());
            let injector = Injector::new(&faults, plan.setup.nodes, self.space.broken, &mut self.stream);
            injector.run(&mut trial, steps, acts_max).await;
        }
        if let Kind::Liveness(property) = self.target.kind {
            // The nodes boot first, or the repairs would start them.
            while trial.trace.steps < plan.setup.nodes.into() && trial.step() {}
            liveness::test(&mut trial, property, DEADLINE_DIVISOR).await;
        } else {
            while trial.trace.steps < steps && trial.step() {
                self.meter.pause().await;
            }
        }
        if self.target.kind == Kind::History || matches!(watching, Watching::Harm) {
            trial.check_history().await;
        }
        trial.found().filter(|found| found.finding.is_like(&self.target))
    }

    /// Whether the trace breaks rules, and a similar run has the same safety violation without that.
    /// Liveness is left out, because candidates wait for only a part of its deadline.
    pub(crate) async fn has_another_cause(&mut self, trace: &Trace) -> bool {
        !matches!(self.target.kind, Kind::Condition | Kind::Liveness(_))
            && trace.setup.broken(self.subject.rules()) != RuleSet::default()
            && self.fails_with_rules_intact(trace).await
    }

    /// Guards against a simpler run that violates the same property for another reason than the broken rules.
    async fn fails_with_rules_intact(&mut self, trace: &Trace) -> bool {
        let mut plan = Plan::of(trace, Style::EXACT, &mut |_| true);
        setups::reset_option(&mut plan.setup, BREAK_RULES);
        self.attempt(Candidate { plan, steps: trace.steps, acts_max: None, faults: None }).await.is_some()
    }
}
