//! Checks a protocol from a test, and tells the story of a failure.

use std::fmt;
use std::ops::Range;

use lamplight_check::run::{self, Finding, Plan, Subject};
use lamplight_protocol::NODES_MAX;
use lamplight_scenario::plan::Statement;
use lamplight_scene::export::story_text;
use lamplight_scene::scenario::{Scenario, json, link};
use lamplight_scene::story::StoryRequest;
use lamplight_scene::{Lang, Workbench, registry, script, source};
use lamplight_search::{Counterexample, Job, SearchRequest};

use crate::Protocol;
use crate::node::Node;
use crate::options::Options;
use crate::presets::Entry;
use crate::validate::validate;

/// Where `npx lamplight serve` listens by default.
const SITE: &str = "http://127.0.0.1:8080/";
/// So many seeds run twice, to detect nondeterminism.
const REPEATED_SEEDS: u64 = 2;

/// Runs [`Check::new`], and prints its summary.
///
/// # Panics
/// If the check fails, with the story of the shrunk run and its link.
#[track_caller]
#[expect(clippy::panic, reason = "this is how a test fails")]
pub fn check<P: Protocol>() {
    match Check::new().run::<P>() {
        Ok(summary) => println!("{}: {summary}", P::NAME),
        Err(failure) => panic!("{failure}"),
    }
}

/// Runs a protocol's scenarios, and then random faults under many seeds.
#[derive(Clone, Debug)]
#[must_use]
pub struct Check {
    seeds: Range<u64>,
    nodes: Option<u16>,
    steps: Option<u32>,
    shrink_steps: u64,
    bug: Option<String>,
}

/// What a successful check has covered.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Summary {
    /// The random runs.
    pub runs: u64,
    /// Their steps.
    pub steps: u64,
    /// The faults and repairs in them.
    pub faults: u64,
}

/// A failed check. Both `Display` and `Debug` print the whole report, so a test can return or unwrap it.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Failure {
    /// The violated property. `None` for other failures, such as an invalid scenario or an undecided history.
    pub property: Option<String>,
    /// What happened.
    pub story: String,
    /// The run, as the part of a link after `#`.
    pub link: Option<String>,
}

impl Default for Check {
    fn default() -> Check {
        Check { seeds: 0..200, nodes: None, steps: None, shrink_steps: 500_000, bug: None }
    }
}

impl Check {
    /// 200 seeds, alternating between three and five nodes.
    pub fn new() -> Check {
        Check::default()
    }

    /// Runs these seeds.
    pub fn seeds(self, seeds: Range<u64>) -> Check {
        Check { seeds, ..self }
    }

    /// Runs every seed on so many nodes.
    pub fn nodes(self, nodes: u16) -> Check {
        Check { nodes: Some(nodes), ..self }
    }

    /// Injects faults for so many steps of each run, instead of 1,500.
    pub fn steps(self, steps: u32) -> Check {
        Check { steps: Some(steps), ..self }
    }

    /// Spends about so many steps on shrinking a failure, and as many on finding a shorter one, instead of 500,000.
    pub fn shrink_steps(self, shrink_steps: u64) -> Check {
        Check { shrink_steps, ..self }
    }

    /// Switches on one of [`Protocol::BUGS`] in the random runs.
    pub fn bug(self, name: &str) -> Check {
        Check { bug: Some(name.to_owned()), ..self }
    }

    /// Runs the check. The result is the same every time.
    ///
    /// # Errors
    /// The first failure.
    pub fn run<P: Protocol>(&self) -> Result<Summary, Failure> {
        validate::<P>().map_err(Failure::plain)?;
        let broken = self.bug.as_deref().map(Options::<P>::bug_index).transpose().map_err(Failure::plain)?;
        if self.seeds.is_empty()
            || self.nodes.is_some_and(|nodes| !(P::MIN_NODES..=NODES_MAX).contains(&nodes))
        {
            let least = P::MIN_NODES;
            return Err(Failure::plain(format!(
                "A check needs at least one seed, and {least} to {NODES_MAX} nodes."
            )));
        }
        P::SCENARIOS.iter().try_for_each(|scenario| check_scenario::<P>(Entry::Own(*scenario)))?;

        let mut plan = Plan::of::<Node<P>>();
        plan.steps = self.steps.unwrap_or(plan.steps);
        let (mut summary, mut undecided) = (Summary::default(), None);
        for seed in self.seeds.clone() {
            let nodes = self.nodes.unwrap_or(if seed % 2 == 0 { 3 } else { 5 });
            let subject = Subject::<Node<P>>::Protocol { nodes, adjust: |_| {}, broken };
            let run = run::run(&subject, seed, plan);
            if (summary.runs < REPEATED_SEEDS || run.failure.is_some())
                && run != run::run(&subject, seed, plan)
            {
                return Err(Failure::plain(format!(
                    "The protocol is not deterministic: seed {seed} gave two different runs. \
                     Look for a HashMap, a HashSet, a global, or the system's clock or randomness."
                )));
            }
            if let Some(failure) = run.failure {
                // An undecided history fails the check too, but a later seed may show a clear violation.
                let is_undecided = matches!(failure.finding, Finding::Undecided(_));
                let failure = self.shrink(seed, failure);
                if !is_undecided || undecided.is_some() {
                    return Err(failure);
                }
                undecided = Some(failure);
            }
            summary.runs += 1;
            summary.steps += u64::from(run.steps);
            summary.faults += run.faults.total();
        }
        undecided.map_or(Ok(summary), Err)
    }

    fn search_request(&self, few_nodes: u16) -> SearchRequest {
        let mut request = SearchRequest::default();
        request.rules.extend(self.bug.clone());
        (request.nodes, request.steps_max, request.story) =
            (self.nodes.or(Some(few_nodes)), self.shrink_steps, true);
        request
    }

    /// The best that a job finds within the budget.
    fn finish(&self, job: Result<Job, String>) -> Option<Counterexample> {
        let mut job = job.ok()?;
        job.advance(self.shrink_steps.try_into().unwrap_or(u32::MAX));
        job.stop();
        while !job.advance(u32::MAX) {}
        job.progress(Lang::En).result
    }

    fn shrink<P: Protocol>(&self, seed: u64, failure: run::Failure<Node<P>>) -> Failure {
        let run::Failure { finding, setup, interventions, steps } = failure;
        let scenario =
            Scenario { interventions, cursor: steps, ..Scenario::of_setup((*setup).clone(), seed) };
        let shrunk = || {
            let own =
                self.finish(Job::shrink::<Node<P>>(&json::write(&scenario), self.shrink_steps, Lang::En))?;
            let original = own.before.text(Lang::En);
            // The search starts from small runs, and often finds a shorter way to the same violation.
            let found =
                self.finish(Job::search::<Node<P>>(&self.search_request(P::MIN_NODES.max(3)), Lang::En));
            let best =
                found.filter(|it| it.property == own.property && length(it) < length(&own)).unwrap_or(own);
            let heading = format!(
                "Seed {seed} fails with {original}. The shortest such failure found has {}.",
                best.after.text(Lang::En)
            );
            let begun = source::begin(&[registry::line::<Node<P>>()], &best.link, None);
            Failure::of(&mut *registry::finish(begun).ok()?, &heading)
        };
        let is_violation = !matches!(finding, Finding::Stopped(_) | Finding::Undecided(_));
        is_violation.then(shrunk).flatten().unwrap_or_else(|| Failure {
            property: None,
            story: format!("Seed {seed} fails at step {steps}: {}", finding_text(finding)),
            link: Some(link::write(&scenario)),
        })
    }
}

/// How long a run is to a reader, for whom a fault weighs far more than a step.
fn length(run: &Counterexample) -> usize {
    run.after.steps as usize + 25 * run.after.interventions
}

fn finding_text<P: Protocol>(finding: Finding<Node<P>>) -> String {
    match finding {
        Finding::Invariant(violation) => violation.evidence,
        Finding::Clients(why) | Finding::Disk(why) | Finding::Unsettled(why) => why,
        Finding::NoProgress { client, answered } => {
            format!("{client} completed only {answered} requests in time")
        }
        Finding::Undecided(_) => {
            "linearizability is undecided. Implement `Sequential::is_read` and `key`, or lower `Check::steps`"
                .into()
        }
        Finding::Stopped(problem) => problem.to_string(),
    }
}

/// A scenario must meet its expectations, and may violate a property only if it expects a violation.
fn check_scenario<P: Protocol>(entry: Entry) -> Result<(), Failure> {
    let compiled = entry.compile::<P>().map_err(Failure::plain)?;
    let (mut run, outcome) = script::run_plan(compiled.setup, compiled.seed, &compiled.rest, Lang::En);
    let heading = format!("Scenario `{}` fails.", entry.name());
    let expects_violation =
        compiled.rest.sequence.iter().any(|it| matches!(it, Statement::ExpectViolation { .. }));
    if !expects_violation && let Some(failure) = Failure::of(&mut *run, &heading) {
        return Err(failure);
    }
    let unmet = outcome.observations.iter().zip(&compiled.expectations).find(|(seen, _)| !seen.is_met);
    let story = match (outcome.halt, unmet) {
        (Some(halt), _) => format!("{heading} A wait cannot finish at step {}.", halt.step),
        (None, Some((seen, line))) => format!("{heading} {line} is not met. {}", seen.found.join(", ")),
        (None, None) => return Ok(()),
    };
    Err(Failure { property: None, story, link: Some(run.link()) })
}

impl Failure {
    fn plain(story: String) -> Failure {
        Failure { property: None, story, link: None }
    }

    /// The first violation up to a run's cursor, if there is one.
    fn of(run: &mut dyn Workbench, heading: &str) -> Option<Failure> {
        let verdict = run.verdicts(run.cursor(), Lang::En).into_iter().next()?;
        run.seek(verdict.step);
        let link = Some(run.link());
        let story = run.story(StoryRequest::default(), Lang::En);
        let story = story.map_or(verdict.explanation, |story| story_text(&story, Lang::En));
        let story = format!("{heading}\n\n{story}\n{}", verdict.evidence.unwrap_or_default());
        Some(Failure { property: Some(verdict.property), story, link })
    }
}

impl fmt::Display for Summary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "no violation in {} runs, with {} steps and {} faults", self.runs, self.steps, self.faults)
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.story.trim_end())?;
        let Some(link) = &self.link else { return Ok(()) };
        write!(
            f,
            "\n\nRun `npx lamplight build` and `npx lamplight serve --engine target/engine`, and open\n{SITE}#{link}"
        )
    }
}

impl fmt::Debug for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self}")
    }
}

impl std::error::Error for Failure {}
