//! `lamplight experiment`: runs a chaos experiment from a file and prints its verdict.

use std::cell::{Cell, RefCell};
use std::fs::File;
use std::future::ready;
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};

use clap::Args;
use serde_json::{Value, json};

use lamplight_scenario::form_error::FormError;
use lamplight_scenario::json::FileError;
use lamplight_scene::registry::{OpenCause, OpenError};
use lamplight_scene::source;
use lamplight_scene::{say, word};

use super::check::Seeds;
use super::input::{Changes, Input};
use super::notices::{notice, warn_about, warn_all};
use super::progress::{Progress, interrupted};
use super::{CliError, Ending, language_of, script};
use crate::lang::Lang;
use crate::scene::FILE_BYTES_READ;
use crate::scene::registry;
use crate::scene::script::protocol_of;
use crate::wire::experiment::{Experiment, Report, Run, SEEDS_MAX, Verdict};
use crate::wire::{Host, Remote, at_once};
use lamplight::scene::registry::PROTOCOLS;

/// How many seeds the summary lists.
const SEEDS_LISTED: usize = 20;

#[derive(Args, Clone, Debug)]
pub(super) struct ExperimentArgs {
    /// An experiment file (- for standard input)
    file: PathBuf,
    /// How many seeds to run from 0, or a range that excludes B [default: the file's]
    #[arg(long, value_name = "N|A..B")]
    seeds: Option<Seeds>,
    /// Run only this seed
    #[arg(long, value_name = "N", conflicts_with = "seeds", value_parser = Seeds::single, allow_negative_numbers = true)]
    seed: Option<Seeds>,
    #[command(flatten)]
    changes: Changes,
    /// Language of the verdict: en or zh
    #[arg(long, value_name = "TAG", default_value = "en")]
    lang: String,
    /// Print the verdict and every run as JSON
    #[arg(long)]
    json: bool,
}

pub(super) fn run(args: &ExperimentArgs, output: &mut dyn Write) -> Result<Ending, CliError> {
    let name =
        if args.file == Path::new("-") { "standard input".into() } else { args.file.to_string_lossy() };
    let invalid = |error: String| CliError::Input(format!("{name}: {error}"));
    let mut experiment = Experiment::read(&read(&args.file)?).map_err(|error| invalid(error.to_string()))?;
    if let Some(Seeds(seeds)) = args.seed.as_ref().or(args.seeds.as_ref()) {
        if seeds.end - seeds.start > SEEDS_MAX {
            return Err(CliError::Input(format!("--seeds: an experiment has at most {SEEDS_MAX} seeds")));
        }
        experiment.seeds = seeds.clone();
    }
    let scenario = scenario_file(&experiment.scenario, &args.file);
    experiment.scenario = scenario.map_err(|error| invalid(format!("scenario: {error}")))?;
    if !args.changes.is_empty() {
        change(&mut experiment, &args.changes)?;
    }

    let lang = language_of(&args.lang);
    let report = execute(&experiment, lang).map_err(invalid)?;
    warn_all(&report.warnings);
    if args.json {
        writeln!(output, "{:#}", to_json(&report))?;
    } else {
        write_summary(&report, lang, output)?;
    }
    if interrupted() {
        notice("interrupted by Ctrl-C: the report covers the runs that had finished");
    }
    Ok(match report.verdict() {
        Verdict::Passed => Ending::Well,
        Verdict::Failed => Ending::Violation,
        _ => Ending::Never,
    })
}

fn read(path: &Path) -> Result<Vec<u8>, CliError> {
    let failed = |error| CliError::File { path: path.to_owned(), error };
    let input: Box<dyn Read> = match path == Path::new("-") {
        true => Box::new(io::stdin().lock()),
        false => Box::new(File::open(path).map_err(failed)?),
    };
    let mut bytes = Vec::new();
    input.take(FILE_BYTES_READ as u64).read_to_end(&mut bytes).map_err(failed)?;
    Ok(bytes)
}

/// The experiment's scenario as a complete file or a script. A path is relative to the experiment file.
fn scenario_file(scenario: &str, experiment: &Path) -> Result<String, CliError> {
    if protocol_of(scenario).is_some() {
        return Ok(scenario.to_owned());
    }
    if scenario.starts_with('{') {
        let refused = |rejected: OpenError| {
            CliError::Input(match rejected.cause {
                // A position would refer to a copy of the object, not to the experiment file.
                OpenCause::File(FileError::Form(error)) => {
                    FormError::new(error.path, error.cause).to_string()
                }
                other => other.to_string(),
            })
        };
        let bench = registry::finish(source::begin(PROTOCOLS, scenario, None)).map_err(refused)?;
        warn_about(bench.as_ref());
        return Ok(bench.json());
    }
    let path = experiment.with_file_name(scenario);
    let argument = path.to_str().filter(|_| path.is_file()).unwrap_or(scenario);
    let (bench, script) = Input::plain(argument).open_for_seeds()?;
    Ok(script.unwrap_or_else(|| bench.json()))
}

fn change(experiment: &mut Experiment, changes: &Changes) -> Result<(), CliError> {
    if protocol_of(&experiment.scenario).is_some() {
        // A wrong setting is reported as a flag, not as an error in the experiment's file.
        script::run("scenario", &experiment.scenario, None, &changes.overrides(), Lang::En)?;
        experiment.script_settings = changes.settings().map(|(path, text)| (path, text.to_owned())).collect();
    } else {
        experiment.scenario = changes.apply(&experiment.scenario)?.json();
    }
    Ok(())
}

fn execute(experiment: &Experiment, lang: Lang) -> Result<Report, String> {
    let engine = Remote::new(Box::new(RefCell::new(Host::new(PROTOCOLS, || 0.0))));
    let progress = Progress::start(experiment.seeds.end - experiment.seeds.start, "seeds");
    let counted = Cell::new(0);
    let report = at_once(experiment.run(&engine, lang, &|finished| {
        progress.advance((finished - counted.replace(finished)).into());
        Box::pin(ready(!interrupted()))
    }));
    report.ok_or("the engine did not answer")?.map_err(|error| error.to_string())
}

fn write_summary(report: &Report, lang: Lang, output: &mut dyn Write) -> io::Result<()> {
    for line in report.summary(lang) {
        writeln!(output, "{line}")?;
    }
    let (failing, inconclusive) = (word!(lang, "Failing", "失败"), word!(lang, "Inconclusive", "无法判定"));
    for (verdict, title) in [(Verdict::Failed, failing), (Verdict::Inconclusive, inconclusive)] {
        let runs = report.runs.iter().filter(|run| run.outcome.verdict() == verdict);
        let mut seeds: Vec<String> = runs.map(|run| run.seed.to_string()).collect();
        if seeds.len() > SEEDS_LISTED {
            let more = seeds.split_off(SEEDS_LISTED).len();
            seeds.push(say!(lang, "and {more} more", "另有 {more} 个"));
        }
        if !seeds.is_empty() {
            let seeds = seeds.join(", ");
            writeln!(output, "{}", say!(lang, "{title} seeds: {seeds}.", "{title}的种子：{seeds}。"))?;
        }
    }
    if let Some(run) = report.example() {
        writeln!(output, "{}\nReplay: #{}", run.text(lang), run.link.as_deref().unwrap_or_default())?;
    }
    Ok(())
}

fn to_json(report: &Report) -> Value {
    let run = |run: &Run| {
        json!({
            "seed": run.seed,
            "outcome": run.outcome.name(),
            "step": run.step,
            "time_us": run.time_us,
            "faults": run.faults,
            "faults_skipped": run.faults_skipped,
            "longest_outage_us": run.longest_outage_us,
            "violation": run.violation,
            "reason": run.reason,
            "link": run.link.as_ref().map(|link| format!("#{link}")),
        })
    };
    json!({
        "verdict": match report.verdict() {
            Verdict::Passed => "passed",
            Verdict::Failed => "failed",
            _ => "inconclusive",
        },
        "planned": report.planned,
        "passed": report.count(Verdict::Passed),
        "failed": report.count(Verdict::Failed),
        "inconclusive": report.count(Verdict::Inconclusive),
        "runs": report.runs.iter().map(run).collect::<Vec<_>>(),
    })
}
