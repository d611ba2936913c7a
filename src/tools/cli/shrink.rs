//! `lamplight shrink`, and the shrunk run in the report of `lamplight check`.

use std::io::Write;

use clap::Args;
use lamplight_search::{Counterexample, Job, Progress as JobProgress, SHRINK_STEPS};

use super::input::Input;
use super::notices::notice;
use super::progress::{Progress, interrupted};
use super::{CliError, Ending, language_of, values};
use crate::check::Checkable;
use crate::check::rule::RuleKind;
use crate::lang::Lang;
use crate::scenario::json::text_of;
use crate::scene::Portray;

/// The work that `check` spends on shrinking its first failure, in steps.
const CHECK_STEPS: u64 = 200_000;
/// The work between two looks at Ctrl-C, in steps.
const SLICE_STEPS: u32 = 10_000;

#[derive(Args, Clone, Debug)]
pub(super) struct ShrinkArgs {
    #[command(flatten)]
    input: Input,
    /// Stop after simulating about this many steps
    #[arg(long, value_name = "N", default_value_t = SHRINK_STEPS, value_parser = values::number::<u64>, allow_negative_numbers = true)]
    budget: u64,
    /// Language of the narration: en or zh
    #[arg(long, value_name = "TAG", default_value = "en")]
    lang: String,
    /// Print the result as JSON, or null if the run shows no violation
    #[arg(long)]
    json: bool,
}

type Start = fn(&str, u64, Lang) -> Result<Job, String>;

const fn line<P: Checkable + Portray>() -> (&'static str, Start) {
    (P::NAME, Job::shrink::<P>)
}

const PROTOCOLS: &[(&str, Start)] = &crate::families::each_protocol!(line);

/// Shrinks a link until the job ends. After Ctrl-C, it ends with the smallest run so far.
fn shrink(protocol: &str, link: &str, budget: u64, lang: Lang) -> Result<JobProgress, CliError> {
    let start = PROTOCOLS.iter().find(|(name, _)| *name == protocol).map(|(_, start)| start);
    let start = start.ok_or_else(|| CliError::Input(format!("{protocol} cannot be checked")))?;
    Ok(finish(start(link, budget, lang).map_err(CliError::Input)?, budget, lang))
}

/// Runs a job of about `budget` steps to its end, or until Ctrl-C.
pub(super) fn finish(mut job: Job, budget: u64, lang: Lang) -> JobProgress {
    let progress = Progress::start(budget, "steps");
    while !job.advance(SLICE_STEPS) {
        progress.advance(SLICE_STEPS.into());
        if interrupted() {
            job.stop();
        }
    }
    job.progress(lang)
}

pub(super) fn run(args: &ShrinkArgs, output: &mut dyn Write) -> Result<Ending, CliError> {
    let (scenario, link, _) = args.input.open_linked()?;
    let lang = language_of(&args.lang);
    let done = shrink(scenario.protocol(), &link, args.budget, lang)?;
    print(done, args.json, lang, output)
}

/// Prints a finished job's counterexample, or says why there is none.
pub(super) fn print(
    done: JobProgress,
    as_json: bool,
    lang: Lang,
    output: &mut dyn Write,
) -> Result<Ending, CliError> {
    if as_json {
        writeln!(output, "{}", text_of(&done.result))?;
    }
    let Some(result) = &done.result else {
        notice(done.text);
        return Ok(Ending::Never);
    };
    if !as_json {
        writeln!(output, "property: {}", result.property)?;
        writeln!(output, "before: {}", result.before.text(lang))?;
        writeln!(output, "after: {}", result.after.text(lang))?;
        print_run(result, "", output)?;
        writeln!(output, "link: #{}", result.link)?;
        writeln!(output, "script:")?;
        for line in result.script.lines() {
            writeln!(output, "  {line}")?;
        }
    }
    Ok(Ending::Well)
}

/// Prints nothing for a failure that is not a violation, such as an undecided history.
pub(super) fn print_for_check(
    protocol: &str,
    seed: u64,
    link: &str,
    guarantees_only: bool,
    lang: Lang,
    output: &mut dyn Write,
) -> Result<(), CliError> {
    // The report so far is worth reading while this runs.
    output.flush()?;
    // A link that cannot be read back, because it is too long, must not change the exit status of the check.
    let Some(result) = shrink(protocol, link, CHECK_STEPS, lang).ok().and_then(|done| done.result) else {
        return Ok(());
    };
    // Shrinking keeps the run's first violation, which may be one that this check leaves out.
    if guarantees_only && result.rule.is_some_and(|rule| rule.kind == RuleKind::Model) {
        return Ok(());
    }
    let (before, after) = (result.before.text(Lang::En), result.after.text(Lang::En));
    writeln!(output, "shrunk: the run of seed {seed}, from {before} to {after}")?;
    print_run(&result, "  ", output)?;
    // In this report, `link` is the name of a fault.
    Ok(writeln!(output, "  replay: #{}", result.link)?)
}

fn print_run(result: &Counterexample, indent: &str, output: &mut dyn Write) -> Result<(), CliError> {
    writeln!(output, "{indent}setup:")?;
    for sentence in &result.background {
        writeln!(output, "{indent}  {sentence}")?;
    }
    writeln!(output, "{indent}run:")?;
    for line in &result.interventions {
        writeln!(output, "{indent}  step {}: {}", line.step, line.text)?;
    }
    writeln!(output, "{indent}  step {}: {}", result.after.steps, result.explanation)?;
    for line in result.evidence.iter().flat_map(|evidence| evidence.lines()) {
        writeln!(output, "{indent}    {line}")?;
    }
    Ok(())
}
