//! `lamplight run`: a run from its first step, with its digest and, on demand, every step of it.

use std::io::{self, Write};
use std::path::PathBuf;

use clap::Args;
use serde_json::{Map, Value};

use super::files::{self, Content, Output, file_of, write_file};
use super::input::{Changes, Input};
use super::narrate::{self, Narration};
use super::notices::{notice, warn_all};
use super::progress::{Progress, interrupted};
use super::simulate::{self, Stop};
use super::{CliError, Ending, language_of, values};
use crate::lang::{Lang, time};
use crate::scene::export::prometheus;
use crate::scene::model::MarkKind;
use crate::scene::script::Expectation;
use crate::scene::trace;
use crate::scene::verdict::Review;
use crate::scene::{Workbench, condition};
use crate::sim::limits;

/// How far a scenario is run that does not say so itself.
const STEPS_DEFAULT: u32 = 1_000;

/// How far a condition is waited for, if nothing else is said.
pub(crate) const UNTIL_STEPS_DEFAULT: u32 = 100_000;

/// Runs a scenario and prints its digest.
#[derive(Args, Clone, Debug)]
pub(crate) struct RunArgs {
    /// A built-in scenario, a JSON or script file (- for standard input), or a link
    pub scenario: String,
    /// Use this seed instead of the scenario's
    #[arg(long, value_name = "N", value_parser = values::number::<u64>, allow_negative_numbers = true)]
    pub seed: Option<u64>,
    /// Number of steps to run [default: the scenario's saved step, or 1000]. With --until, the maximum number of
    /// steps [default: 100000]
    #[arg(long, value_name = "N", conflicts_with = "until_us", value_parser = values::number::<u32>, allow_negative_numbers = true)]
    pub steps: Option<u32>,
    /// Run until this virtual time: a number of microseconds, or a duration such as 500ms
    #[arg(long, value_name = "T", value_parser = values::time_us, allow_negative_numbers = true)]
    pub until_us: Option<u64>,
    /// Run until a condition holds, such as "n3 leads". Exits with status 1 if it does not hold within
    /// the step limit
    #[arg(long, value_name = "CONDITION", conflicts_with = "until_us")]
    pub until: Option<String>,
    /// Write a trace to this file, one JSON object per step (- for standard output)
    #[arg(long, value_name = "FILE")]
    pub trace: Option<PathBuf>,
    /// Write the final metrics to this file in Prometheus text format (- for standard output)
    #[arg(long, value_name = "FILE")]
    pub metrics: Option<PathBuf>,
    /// Print what happened before the summary: the notable steps, or with --narrate=all every step
    #[arg(long, value_name = "STEPS", num_args = 0..=1, require_equals = true, default_missing_value = "notable", ignore_case = true)]
    narrate: Option<Narration>,
    #[command(flatten)]
    changes: Changes,
    /// Language of the narration and the verdicts: en or zh [default: en]
    #[arg(long, value_name = "TAG")]
    lang: Option<String>,
    /// Print the summary as JSON
    #[arg(long, conflicts_with = "narrate")]
    json: bool,
}

/// Runs the scenario.
///
/// # Errors
/// The scenario or the condition cannot be used, or a file cannot be written.
pub(crate) fn run(args: &RunArgs, output: &mut dyn Write) -> Result<Ending, CliError> {
    if let Some(steps) = args.steps.filter(|steps| *steps > limits::STEPS_MAX && args.until.is_none()) {
        let most = limits::STEPS_MAX;
        return Err(CliError::Input(format!("--steps: a run has at most {most} steps, not {steps}")));
    }
    let narration = args.narrate.map(|_| PathBuf::from("-"));
    files::check_outputs(
        &[&args.scenario],
        &[
            Output::new("--narrate", &narration, Content::Text),
            Output::new("--trace", &args.trace, Content::Text),
            Output::new("--metrics", &args.metrics, Content::Text),
        ],
    )?;
    let lang = args.lang.as_deref().map_or(Lang::En, language_of);
    let input = Input { scenario: args.scenario.clone(), seed: args.seed, changes: args.changes.clone() };
    let (mut bench, report) = input.open(lang)?;
    let first_run_expectations = report.as_ref().map_or(0, |report| report.first_run_expectations);
    let outcome = report.as_ref().and_then(|report| report.guide.outcomes.label(lang)).map(str::to_owned);
    let (mut guide, expectations) = report.map(|report| (report.guide, report.expectations)).unzip();
    // A changed run may fail later than the saved one did.
    let may_differ = expectations.is_none() && input.is_varied();
    let end = match expectations {
        Some(_) => "the script ends here",
        None if may_differ => "the original run was saved at this step; run further with --steps",
        None => "the run was saved at this step",
    };
    let bench = bench.as_mut();
    let until = args.until.as_ref().map(|text| condition::read(bench, text, Lang::En));
    let until = until.transpose().map_err(CliError::Input)?;
    // Programs read this output, so it keeps the addresses.
    if let Some(guide) = &mut guide {
        guide.names.clear();
        bench.name_after(guide);
    }
    let stop = match (until, args.steps, args.until_us) {
        (Some(condition), steps_max, _) => {
            Some(simulate::to_condition(bench, &condition, steps_max.unwrap_or(UNTIL_STEPS_DEFAULT)))
        }
        (None, Some(steps), _) => Some(simulate::to_step(bench, steps)),
        (None, None, Some(until_us)) => Some(simulate::to_time(bench, until_us)),
        (None, None, None) if bench.cursor() == 0 => Some(simulate::to_step(bench, STEPS_DEFAULT)),
        // A saved run is shown at its own step.
        (None, None, None) => None,
    };
    let holds = matches!(stop, Some(Stop::Condition));
    let mut tally =
        Tally::of(&expectations.unwrap_or_default(), first_run_expectations, bench.cursor(), args.until_us);
    tally.outcome = outcome.filter(|_| stop.is_none());
    let failures = tally.failed;
    let written = write_results(args, lang, bench, holds, &tally, output).and_then(|()| Ok(output.flush()?));
    match written {
        // A reader that closes the pipe must not hide a failed expectation.
        Err(CliError::Output(error)) if failures > 0 && error.kind() == io::ErrorKind::BrokenPipe => {
            return Ok(Ending::Never);
        }
        other => other?,
    }
    let unperformed = bench.unperformed(Lang::En);
    if stop.is_some() || may_differ || !unperformed.is_empty() {
        let (step, now) = (bench.cursor(), time(bench.now_us(), Lang::En));
        let cause = stop.map_or(end.to_owned(), |stop| stop_text(&stop, args));
        notice(format_args!("stopped at step {step} ({now}): {cause}"));
    }
    unperformed.iter().for_each(notice);
    warn_all(&tally.not_reached);
    Ok(if failures > 0 || args.until.is_some() && !holds { Ending::Never } else { Ending::Well })
}

/// A script's expectations, in a run that may stop before the script's end.
#[derive(Default)]
struct Tally {
    met: usize,
    /// This includes those that were not reached.
    failed: usize,
    /// One sentence for each expectation that is decided only after the run has stopped.
    not_reached: Vec<String>,
    /// The label of the script's outcome, if the run stops at the script's end.
    outcome: Option<String>,
}

impl Tally {
    /// The cursor is in the script's first run, which has the first `in_first_run` expectations. Later runs are complete.
    fn of(expectations: &[Expectation], in_first_run: usize, cursor: u32, until_us: Option<u64>) -> Tally {
        let mut tally = Tally::default();
        for (index, Expectation { line, text, holds, step, time_us, .. }) in expectations.iter().enumerate() {
            let is_reached = index >= in_first_run
                || (*step <= cursor && until_us.is_none_or(|until_us| *time_us <= until_us));
            if !is_reached {
                let due = time(*time_us, Lang::En);
                tally.not_reached.push(format!(
                    "Line {line}: `expect {text}` is not reached. It is decided at step {step} ({due})."
                ));
            }
            *(if is_reached && *holds { &mut tally.met } else { &mut tally.failed }) += 1;
        }
        tally
    }
}

fn stop_text(stop: &Stop, args: &RunArgs) -> String {
    let cause = match stop {
        Stop::Condition => return "the condition holds".to_owned(),
        Stop::Steps if args.steps.is_some() => "the step limit was reached (--steps)",
        Stop::Steps if args.until.is_some() => "the default step limit was reached; raise it with --steps",
        Stop::Steps => "the default step limit was reached; run further with --steps, --until-us or --until",
        Stop::Time => "the time limit was reached (--until-us)",
        Stop::AtRest => "the cluster is idle, with no events pending",
        Stop::Limit(problem) => &problem.to_string(),
        Stop::Interrupted => "interrupted by Ctrl-C",
    };
    if args.until.is_some() { format!("the condition never held, and {cause}") } else { cause.to_owned() }
}

/// Writes the trace, the metrics and the summary, as far as they were asked for.
fn write_results(
    args: &RunArgs,
    lang: Lang,
    bench: &mut dyn Workbench,
    holds: bool,
    tally: &Tally,
    output: &mut dyn Write,
) -> Result<(), CliError> {
    let [prints_trace, prints_metrics] =
        [&args.trace, &args.metrics].map(|path| path.is_some() && file_of(path).is_none());
    if let Some(path) = file_of(&args.trace) {
        write_file(path, |file| write_trace(bench, file, true))?;
    }
    if let Some(path) = file_of(&args.metrics) {
        write_file(path, |file| file.write_all(prometheus::write(bench).as_bytes()))?;
    }
    if let Some(narration) = args.narrate {
        narrate::write_steps(bench, narration, lang, output)?;
    }
    if prints_trace {
        return Ok(write_trace(bench, output, false)?);
    }
    if prints_metrics {
        return Ok(output.write_all(prometheus::write(bench).as_bytes())?);
    }
    let mut summary = Summary { output, json: args.json.then(Map::new) };
    write_summary(bench, args.until.is_some().then_some(holds), tally, lang, &mut summary)?;
    if let Some(fields) = summary.json {
        writeln!(output, "{:#}", Value::Object(fields))?;
    }
    Ok(())
}

/// Prints each field as a `name: value` line, or collects them all for JSON.
struct Summary<'a> {
    output: &'a mut dyn Write,
    json: Option<Map<String, Value>>,
}

impl Summary<'_> {
    fn field(&mut self, name: &str, value: impl Into<Value>) -> io::Result<()> {
        match (&mut self.json, value.into()) {
            (Some(fields), value) => drop(fields.insert(name.to_owned(), value)),
            (None, Value::String(text)) => writeln!(self.output, "{name}: {text}")?,
            (None, value) => writeln!(self.output, "{name}: {value}")?,
        }
        Ok(())
    }
}

/// `holds` says whether the condition of `--until` holds, if there is one.
fn write_summary(
    bench: &mut dyn Workbench,
    holds: Option<bool>,
    tally: &Tally,
    lang: Lang,
    summary: &mut Summary<'_>,
) -> io::Result<()> {
    let cursor = bench.cursor();
    let marks = bench.tape(Lang::En).marks;
    let violations = marks.iter().filter(|mark| mark.kind == MarkKind::Violation && mark.step <= cursor);
    summary.field("scenario", bench.scenario())?;
    summary.field("protocol", bench.protocol())?;
    summary.field("seed", bench.seed())?;
    summary.field("nodes", bench.nodes())?;
    summary.field("steps", cursor)?;
    summary.field("time_us", bench.now_us())?;
    // The checkers and the digest replay the whole run, so the lines above are shown first, and a partial report omits both.
    summary.output.flush()?;
    let review = if interrupted() {
        notice("interrupted by Ctrl-C: only the monitor's violations are counted");
        Review::default()
    } else {
        bench.review(cursor, lang)
    };
    summary.field("violations", review.violation_count(violations.count() as u64))?;
    if summary.json.is_none() {
        narrate::write_review(&review, summary.output)?;
    }
    summary.output.flush()?;
    if interrupted() {
        return Ok(());
    }
    if let Some(fields) = &mut summary.json {
        fields.extend(narrate::review_fields(&review).map(|(name, value)| (name.to_owned(), value)));
    }
    summary.field("digest", trace::hex(bench.digest()))?;
    if let Some(holds) = holds {
        summary.field("condition", if holds { "holds" } else { "never" })?;
    }
    if tally.met + tally.failed > 0 {
        summary.field("expectations_met", tally.met)?;
        summary.field("expectations_failed", tally.failed)?;
    }
    if let Some(outcome) = &tally.outcome {
        summary.field("outcome", outcome.as_str())?;
    }
    if !tally.not_reached.is_empty() {
        summary.field("expectations_not_reached", tally.not_reached.len())?;
    }
    Ok(())
}

/// Writes the trace up to the cursor. Ctrl-C ends it after a whole line, unless Ctrl-C has already ended the run.
pub(super) fn write_trace(bench: &dyn Workbench, output: &mut dyn Write, is_file: bool) -> io::Result<()> {
    // A bar would garble a trace on the same terminal, or the pager that shows it.
    let progress = is_file.then(|| Progress::start(bench.cursor().into(), "trace lines"));
    let was_interrupted = interrupted();
    let mut result = Ok(());
    let is_complete = bench.trace(&mut |line| {
        result = writeln!(output, "{line}");
        progress.iter().for_each(|progress| progress.advance(1));
        result.is_ok() && interrupted() == was_interrupted
    });
    drop(progress);
    if !is_complete && result.is_ok() {
        notice("interrupted by Ctrl-C: the trace is incomplete");
    }
    result
}
