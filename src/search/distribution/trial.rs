//! One run of one setting.

use std::sync::Arc;

use super::request::Request;
use crate::scene::condition::{Vocabulary, Watch, parse_with_roles};
use crate::scene::names::role_names;
use crate::scene::{Condition, Portray};
use crate::sim::{Cluster, ClusterSetup, Problem, Scratch, Step, Watcher};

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
    fn run(&self, seed: u64) -> (Outcome, u32);
}

pub(super) struct Measure<P: Portray> {
    setup: Arc<ClusterSetup<P>>,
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
    pub(super) fn new(setup: ClusterSetup<P>, request: &Request) -> Result<Self, String> {
        let vocabulary = Vocabulary::of::<P>(setup.nodes, setup.clients);
        let roles = role_names::<P>(setup.nodes, &setup.options);
        let condition = |text: &str| {
            parse_with_roles(text, &vocabulary, &roles)
                .map_err(|error| error.text_with_roles(&roles, request.lang()))
        };
        let (from, until) = (request.from.as_deref().map(condition).transpose()?, condition(&request.until)?);
        Ok(Measure { setup: Arc::new(setup), from, until, limit_us: request.limit_us })
    }
}

impl<P: Portray> Trial for Measure<P> {
    fn run(&self, seed: u64) -> (Outcome, u32) {
        let (mut cluster, mut scratch) = (Cluster::new(self.setup.clone(), seed), Scratch::default());
        let mut watches =
            Watches { from: self.from.as_ref().map(Watch::new), until: Watch::new(&self.until) };
        let mut started_us = self.from.is_none().then_some(0);
        let script_ends_us = self.setup.script.iter().map(|scripted| scripted.at_us).max().unwrap_or(0);
        let start_by_us = script_ends_us + self.limit_us.max(START_US_MAX);
        let outcome = loop {
            let before_us = cluster.now_us();
            let stepped = cluster.step(&mut scratch, &mut watches);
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
            let must_stop = stepped.is_err() || cluster.steps() >= STEPS_MAX;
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
