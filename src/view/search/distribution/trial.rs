//! One run of one setting.

use std::sync::Arc;

use lamplight_scenario::overrides::Override;

use super::request::Request;
use crate::lang::Lang;
use crate::scene::condition::{Vocabulary, Watch, parse_with_roles};
use crate::scene::names::naming;
use crate::scene::seeded::{Seeded, Warnings};
use crate::scene::{Condition, Portray};
use crate::sim::{Cluster, ClusterSetup, Doer, Problem, Scratch, Step, Watcher};

/// The most steps of one run.
const STEPS_MAX: u32 = 100_000;
/// How long after the end of the script a run waits for its clock to start, unless the time limit is longer, in µs.
const START_US_MAX: u64 = 60_000_000;

/// How a run ended. Times are in µs since its clock started.
#[derive(Clone, Copy)]
pub(super) enum Outcome {
    Observed(u64),
    /// The condition had not held by this time.
    Censored(u64),
    NotStarted,
}

pub(super) trait Trial {
    /// The outcome with this seed, and how many steps it took.
    fn run(&self, seed: u64, warnings: &mut Warnings) -> (Outcome, u32);
}

pub(super) type RunScript<P> = fn(&str, u64, &[Override], Lang) -> Result<Seeded<P>, String>;

/// A script with the settings of one side.
pub(super) struct Script<P: Portray> {
    text: String,
    run: RunScript<P>,
    changes: Vec<Override>,
    lang: Lang,
}

impl<P: Portray> Script<P> {
    /// Fails if the script is invalid with these settings.
    pub(super) fn new(
        text: &str,
        run: RunScript<P>,
        changes: Vec<Override>,
        lang: Lang,
    ) -> Result<Self, String> {
        run(text, 1, &changes, lang)?;
        Ok(Script { text: text.to_owned(), run, changes, lang })
    }
}

pub(super) struct Measure<P: Portray> {
    setup: Arc<ClusterSetup<P>>,
    script: Option<Script<P>>,
    from: Option<Condition>,
    until: Condition,
    limit_us: u64,
}

struct Watches<'a, P: Portray> {
    from: Option<Watch<'a, P>>,
    until: Watch<'a, P>,
}

impl<P: Portray> Watcher<P> for Watches<'_, P> {
    fn wants_details(&self) -> bool {
        self.until.wants_details() || self.from.as_ref().is_some_and(Watch::wants_details)
    }

    fn step(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) {
        self.until.step(cluster, step);
        if let Some(from) = &mut self.from {
            from.step(cluster, step);
        }
    }
}

impl<P: Portray> Measure<P> {
    pub(super) fn new(
        setup: ClusterSetup<P>,
        script: Option<Script<P>>,
        request: &Request,
    ) -> Result<Self, String> {
        let vocabulary = Vocabulary::of::<P>(setup.nodes, setup.clients);
        let roles = naming::<P>(setup.nodes, &setup.options);
        let condition = |text: &str| {
            parse_with_roles(text, &vocabulary, &roles)
                .map_err(|error| error.text_with_roles(&roles, request.lang()))
        };
        let (from, until) = (request.from.as_deref().map(condition).transpose()?, condition(&request.until)?);
        Ok(Measure { setup: Arc::new(setup), script, from, until, limit_us: request.limit_us })
    }
}

impl<P: Portray> Trial for Measure<P> {
    fn run(&self, seed: u64, warnings: &mut Warnings) -> (Outcome, u32) {
        let Some(script) = &self.script else { return self.measure(seed, None) };
        let scripted = (script.run)(&script.text, seed, &script.changes, script.lang);
        warnings.add(seed, &scripted);
        let Ok(scripted) = scripted else { return (Outcome::NotStarted, 0) };
        let (outcome, steps) = self.measure(seed, Some(&scripted));
        (outcome, steps + scripted.scenario.cursor)
    }
}

impl<P: Portray> Measure<P> {
    fn measure(&self, seed: u64, scripted: Option<&Seeded<P>>) -> (Outcome, u32) {
        let setup = scripted.map_or(&self.setup, |run| &run.scenario.setup);
        let (mut cluster, mut scratch) = (Cluster::new(setup.clone(), seed), Scratch::default());
        // Past the line at which a script stopped, the run is not the one that it describes.
        let halt = scripted.filter(|run| run.halt.is_some());
        let steps_max = halt.map_or(STEPS_MAX, |run| run.scenario.cursor.min(STEPS_MAX));
        let mut watches =
            Watches { from: self.from.as_ref().map(Watch::new), until: Watch::new(&self.until) };
        let mut started_us = self.from.is_none().then_some(0);
        let timed = setup.script.iter().map(|timed| timed.at_us);
        let script_ends_us = timed.chain(scripted.map(|run| run.end_us)).max().unwrap_or(0);
        let start_by_us = script_ends_us + self.limit_us.max(START_US_MAX);
        let outcome = loop {
            let before_us = cluster.now_us();
            let stepped = match scripted.and_then(|run| run.scenario.interventions.get(&cluster.steps())) {
                Some(act) => cluster.intervene(act, Doer::Person, &mut scratch, &mut watches),
                None => cluster.step(&mut scratch, &mut watches),
            };
            let is_at_rest = stepped == Err(Problem::AtRest);
            // A call that finds no step may still advance the clock past lost messages.
            let now_us = if stepped.is_ok() { cluster.now_us() } else { before_us };
            // Nodes count as down until they boot, so conditions are not evaluated before then.
            let has_booted = cluster.steps() >= u32::from(self.setup.nodes) || stepped.is_err();
            if has_booted
                && now_us <= start_by_us
                && watches.from.take_if(|from| from.holds(&cluster, is_at_rest)).is_some()
            {
                started_us = Some(now_us);
            }
            let must_stop = stepped.is_err() || cluster.steps() >= steps_max;
            match started_us.map(|started_us| now_us - started_us) {
                None if must_stop || now_us > start_by_us => break Outcome::NotStarted,
                None => {}
                Some(elapsed_us) if elapsed_us > self.limit_us => break Outcome::Censored(self.limit_us),
                Some(elapsed_us) if has_booted && watches.until.holds(&cluster, is_at_rest) => {
                    break Outcome::Observed(elapsed_us);
                }
                Some(_) if is_at_rest => break Outcome::Censored(self.limit_us),
                Some(elapsed_us) if must_stop => break Outcome::Censored(elapsed_us),
                Some(_) => {}
            }
        };
        (outcome, cluster.steps())
    }
}
