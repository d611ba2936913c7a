//! `lamplight export`: a run in the form of another tool (`docs/reference/EXPORTS.md`).

use std::io::{self, Write};
use std::path::PathBuf;

use clap::{Args, ValueEnum};

use super::files::{self, Content, Output, file_of, write_file};
use super::input::{Changes, Input};
use super::run::write_trace;
use super::{CliError, Ending, seek, values};
use crate::lang::Lang;
use crate::scene::export::{diagram, mermaid, prometheus, shiviz};
use crate::scene::{Workbench, svg};

/// How many steps are told where nothing says where to end; fewer if the run is over before.
const STEPS_DEFAULT: u32 = 60;

/// What is written.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
pub(crate) enum Format {
    /// A Mermaid sequence diagram of up to 500 steps
    Mermaid,
    /// A ShiViz log with vector clocks
    Shiviz,
    /// Metrics up to the last step, in Prometheus text format
    Prometheus,
    /// An NDJSON trace up to the last step
    Trace,
    /// A scenario file that opens at the last step
    Scenario,
    /// The cluster after the last step, as SVG
    Stage,
    /// A space-time diagram, as SVG
    Diagram,
}

/// The languages of what is told.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
pub(crate) enum Language {
    /// English
    #[value(aliases = ["en-US", "en-GB", "english"])]
    En,
    /// Simplified Chinese
    #[value(aliases = ["zh-CN", "zh-Hans", "chinese"])]
    Zh,
}

/// Writes a run in the form of another tool.
#[derive(Args, Clone, Debug)]
pub(crate) struct ExportArgs {
    /// A built-in scenario, a JSON or script file (- for standard input), or a link
    pub scenario: String,
    /// Output format
    #[arg(long, value_name = "FORMAT", ignore_case = true)]
    pub format: Format,
    /// Use this seed instead of the scenario's
    #[arg(long, value_name = "N", value_parser = values::number::<u64>, allow_negative_numbers = true)]
    pub seed: Option<u64>,
    /// First step to export
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = values::step, allow_negative_numbers = true)]
    pub from_step: u32,
    /// Last step to export [default: the scenario's saved step, or enough for 60 steps]
    #[arg(long, value_name = "N", value_parser = values::number::<u32>, allow_negative_numbers = true)]
    pub to_step: Option<u32>,
    /// Language of the narration and labels
    #[arg(long, value_name = "LANG", default_value = "en", ignore_case = true)]
    pub lang: Language,
    /// Write to this file instead of standard output
    #[arg(long, value_name = "FILE")]
    pub output: Option<PathBuf>,
    #[command(flatten)]
    changes: Changes,
}

/// Like `run`, it writes a run whose script has a false claim, because that helps to find the cause.
pub(super) fn run(args: &ExportArgs, output: &mut dyn Write) -> Result<Ending, CliError> {
    let content =
        if matches!(args.format, Format::Stage | Format::Diagram) { Content::Svg } else { Content::Text };
    files::check_outputs(&[&args.scenario], &[Output::new("--output", &args.output, content)])?;
    let (mut bench, report) =
        Input { scenario: args.scenario.clone(), seed: args.seed, changes: args.changes.clone() }
            .open(Lang::En)?;
    let to = match (args.to_step, bench.cursor()) {
        (Some(step), _) => {
            seek(bench.as_mut(), step)?;
            step
        }
        (None, own) if own >= args.from_step => own,
        // Nobody asked for so many steps, so a run that has fewer is told to its end.
        (None, _) => {
            seek(bench.as_mut(), args.from_step)?;
            bench.seek(args.from_step.saturating_add(STEPS_DEFAULT - 1))
        }
    };
    if args.from_step > to {
        return Err(CliError::Input(format!(
            "--from-step {} comes after the last step ({to})",
            args.from_step
        )));
    }
    let length = to - args.from_step + 1;
    if args.format == Format::Mermaid && length > mermaid::STEPS_MAX {
        let most = mermaid::STEPS_MAX;
        return Err(CliError::Input(format!(
            "{length} steps are too many for one Mermaid diagram: choose at most {most} with --from-step and --to-step"
        )));
    }
    if args.from_step > 1 && matches!(args.format, Format::Prometheus | Format::Trace) {
        return Err(CliError::Input("--from-step: this format always starts at step 1".to_owned()));
    }
    let bench = bench.as_ref();
    match file_of(&args.output) {
        Some(path) => write_file(path, |file| write(args, bench, to, file))?,
        None => write(args, bench, to, output)?,
    }
    let is_true = report.iter().flat_map(|report| &report.expectations).all(|expectation| expectation.holds);
    Ok(if is_true { Ending::Well } else { Ending::Never })
}

fn write(args: &ExportArgs, bench: &dyn Workbench, to: u32, output: &mut dyn Write) -> io::Result<()> {
    let lang = match args.lang {
        Language::En => Lang::En,
        Language::Zh => Lang::Zh,
    };
    let from = args.from_step;
    let text = match args.format {
        Format::Mermaid => mermaid::write(bench, from, to, lang),
        Format::Shiviz => {
            let mut result = Ok(());
            shiviz::write(bench, from, to, lang, &mut |line| {
                result = writeln!(output, "{line}");
                result.is_ok()
            });
            return result;
        }
        Format::Trace => return write_trace(bench, output, file_of(&args.output).is_some()),
        Format::Prometheus => prometheus::write(bench),
        Format::Scenario => bench.json() + "\n",
        Format::Stage => svg::render(bench, lang),
        Format::Diagram => diagram::draw(bench, bench.time_at(from), bench.time_at(to), lang).svg,
    };
    output.write_all(text.as_bytes())
}
