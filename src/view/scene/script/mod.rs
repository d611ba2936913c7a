//! Scripts: scenarios that people write, one statement per line (`docs/reference/SCRIPTS.md`).
//!
//! Running a script yields an ordinary run with explicit interventions. [`crate::registry::run_script`] runs one, and
//! [`print()`] writes a scenario as one.

mod labels;
mod machine;
mod quotes;
mod what_if;

use std::convert::Infallible;
use std::rc::Rc;

pub use lamplight_scenario::plan::STEPS_MAX;
use lamplight_scenario::plan::{Outcome, Plan};
use lamplight_scenario::script::{self as language, Execution, Variation};
pub use lamplight_scenario::script::{BYTES_MAX, Expectation, ScriptError, protocol_of};
pub use lamplight_scenario::script::{Guide, Slot, Stop};
use serde::Serialize;
use serde::de::DeserializeOwned;

pub(crate) use self::machine::{schedule, start};
pub(crate) use self::what_if::Forks;
use crate::lang::Lang;
use crate::parts::Parts;
use crate::playback::Tour;
use crate::portray::Portray;
use crate::scenario::Scenario;
use crate::scenario::json::text_of;
use crate::sim::ClusterSetup;
use crate::typed::{self, Parse};
use crate::workbench::Workbench;

/// Starts a cluster of one protocol from a script's header.
pub(crate) type Start = language::Start<machine::Started>;

/// The result of running a script. Its sentences are in the language that was asked for.
#[derive(Default)]
#[non_exhaustive]
pub struct Report {
    /// The protocol that the script names, known or not.
    pub protocol: String,
    /// The run, or the first of several, with its cursor at its end. `None` if the script was refused before it started.
    pub run: Option<Box<dyn Workbench>>,
    /// The result of each `expect` line that was reached.
    pub expectations: Vec<Expectation>,
    /// One sentence for each operation that a node refused, with its line and the node's reason.
    pub warnings: Vec<String>,
    /// Advice for the script's author. Unlike warnings, it is not shown to the readers of a figure.
    pub hints: Vec<String>,
    /// Why the script did not run to its end.
    pub error: Option<ScriptError>,
    /// Its statements, which `run_plan` can run under another seed.
    pub plan: Plan,
    /// The stops and names of its first run.
    pub guide: Guide,
    /// The stops of all its runs, if it has any.
    pub tour: Option<Tour>,
    /// The runs after each `---`.
    pub later_runs: Vec<Box<dyn Workbench>>,
    later_guides: Vec<Guide>,
    /// How many of the expectations belong to the first run.
    pub first_run_expectations: usize,
}

impl Report {
    /// Itself, or else the sentence about its error or its first failed expectation.
    pub(crate) fn passed(self) -> Result<Report, String> {
        let failed = self.expectations.iter().find(|expectation| !expectation.holds);
        let problem = self.error.as_ref().map(|error| &error.text).or(failed.map(|failed| &failed.message));
        problem.cloned().map_or(Ok(self), Err)
    }

    /// Runs the forks of its `whatif`, which running the script leaves until a tour shows them. Sets the error if they
    /// exceed their budget.
    pub fn run_forks(&mut self, lang: Lang) {
        if self.error.is_none() {
            self.error = self.tour.as_ref().and_then(|tour| tour.forks()?.error(lang));
        }
    }

    /// Its hints, and those that take too long for a reader to wait for: this searches every picture for the labels of the
    /// `word` lines, and runs every fork of the `whatif`.
    pub fn all_hints(&mut self, lang: Lang) -> Vec<String> {
        self.run_forks(lang);
        let mut labels = labels::Search::default();
        let first = self.run.iter_mut().zip([&self.guide]);
        for (run, guide) in first.chain(self.later_runs.iter_mut().zip(&self.later_guides)) {
            labels.add(run.as_mut(), guide, lang);
        }
        let strip = self.tour.as_ref().and_then(|tour| tour.forks()?.hint(lang));
        self.hints.iter().cloned().chain(labels.hint(lang)).chain(strip).collect()
    }
}

/// Runs a script for one of these protocols.
pub(crate) fn run(
    among: &[(&'static str, Start)],
    text: &str,
    variation: Variation<'_>,
    lang: Lang,
) -> Report {
    let executions = language::run(among, text, variation, lang);
    let mut report = Report::default();
    for execution in &executions {
        report.expectations.extend_from_slice(&execution.expectations);
        report.warnings.extend_from_slice(&execution.warnings);
        report.hints.extend_from_slice(&execution.hints);
    }
    report.first_run_expectations = executions.first().map_or(0, |first| first.expectations.len());
    report.hints.dedup();
    let failed = report.expectations.iter().filter(|expectation| !expectation.holds);
    // A host reads the notices of the run that it opens.
    let mut notices = report.warnings.iter().chain(failed.map(|failed| &failed.message)).cloned().collect();
    let (mut whole, mut forks) = (Guide::default(), None);
    for (index, execution) in executions.into_iter().enumerate() {
        let Execution { protocol, machine, plan, mut guide, what_if, expectations, error, .. } = execution;
        let own_forks = what_if.zip(machine.as_ref()).and_then(|(block, run)| Forks::new(block, &guide, run));
        forks = forks.or(own_forks.map(|forks| (whole.stops.len(), Rc::new(forks))));
        let unmet = expectations.into_iter().find(|expectation| !expectation.holds);
        let mut run = machine.map(|machine| machine.finish(std::mem::take(&mut notices), unmet));
        let part_error = || picture_error(run.as_deref_mut()?, &guide, lang);
        report.error = report.error.or(error).or_else(part_error);
        let input_before = |node, cursor| run.as_ref()?.viewpoints()?.input_before(node, cursor);
        let decision_error = guide.place_decision(&input_before, lang).err();
        report.error = report.error.or(decision_error);
        run.iter_mut().for_each(|run| quotes::fill(&mut guide, run.as_mut()));
        whole.append(&guide, index);
        if index > 0 {
            report.later_guides.extend(run.is_some().then_some(guide));
            report.later_runs.extend(run);
            continue;
        }
        let named = lamplight_scenario::aliases::resolve(&protocol);
        run.as_ref().map_or(named, |run| run.protocol()).clone_into(&mut report.protocol);
        (report.run, report.plan, report.guide) = (run, plan, guide);
    }
    report.tour = Tour::new(&whole).map(|tour| tour.with_forks(forks));
    report
}

/// The first `show` or `follow` that the pictures at the stops cannot honor.
fn picture_error(run: &mut dyn Workbench, guide: &Guide, lang: Lang) -> Option<ScriptError> {
    let Some(parts) = guide.stops.iter().rev().find_map(Parts::of_stop) else {
        // A script that has no stop yet may already hide parts.
        let offered = guide.part_error(&[], lang).map(|_| {
            let parts = Parts::default();
            run.frame_with(&parts, lang);
            parts.into_offered()
        });
        return guide
            .part_error(&offered.unwrap_or_default(), lang)
            .or_else(|| guide.follow_error(true, lang));
    };
    let cursor = run.cursor();
    for stop in &guide.stops {
        run.seek(stop.step);
        run.frame_with(&parts, lang);
    }
    run.seek(cursor);
    let follow_error = guide.follow_error(parts.can_follow(), lang);
    guide.part_error(&parts.into_offered(), lang).or(follow_error)
}

/// Runs a fault plan on a valid setup, and returns the run with its cursor at the last step.
pub fn run_plan<P: Portray>(
    setup: ClusterSetup<P>,
    seed: u64,
    plan: &Plan,
    lang: Lang,
) -> (Box<dyn Workbench>, Outcome) {
    let mut machine = machine::Started::new(Scenario::of_setup(setup, seed));
    let outcome = plan.run(machine.as_mut(), None, lang);
    (machine.finish(Vec::new(), None), outcome)
}

/// The script of a scenario: a header with what differs from the defaults, one `at step N:` line for each intervention,
/// and a wait until the cursor. The text ends with a line break, so `expect` lines can be appended.
///
/// An intervention that is impossible is printed too, and the script then stops at its line with an error.
pub fn print<P: Portray>(scenario: &Scenario<P>) -> String {
    language::print(scenario, |act| {
        let Ok(action) = act.try_map(
            |command| Ok::<_, Infallible>(typed(&command, P::command_text, P::parse_command)),
            |operation| Ok(typed(&operation, P::operation_text, P::parse_operation)),
        );
        action
    })
}

/// A command or an operation as a person would type it, or as JSON if that text would not be read back the same.
fn typed<T: Serialize + DeserializeOwned>(value: &T, write: fn(&T) -> String, parse: Parse<T>) -> String {
    let (text, json) = (write(value), text_of(value));
    let is_plain = text.trim() == text
        && text.bytes().all(|byte| matches!(byte, b' '..=b'~') && !matches!(byte, b'#' | b'"'));
    if is_plain && typed::read(&text, Lang::En, parse).is_ok_and(|again| text_of(&again) == json) {
        text
    } else {
        json
    }
}
