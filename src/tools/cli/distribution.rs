//! `lamplight distribution`: the time until a condition holds, over many seeds and for several settings.

use std::io::{self, Write};
use std::path::PathBuf;

use clap::Args;
use lamplight_search::distribution::{Distribution, Report};
use serde_json::{Map, Value, json};

use super::check::Seeds;
use super::files::{self, Content, Output, file_of, write_file};
use super::input::{Changes, Input, with_addresses};
use super::notices::{notice, warn_all};
use super::progress::{Progress, interrupted};
use super::{CliError, Ending, language_of, values};
use crate::families::each_protocol;
use crate::scenario::spelling::unquote;
use crate::scene::Portray;

/// The steps between two looks at Ctrl-C.
const SLICE_STEPS: u32 = 20_000;

#[derive(Args, Clone, Debug)]
pub(super) struct DistributionArgs {
    /// A built-in scenario, a JSON file or a script (- for standard input), or a link
    scenario: String,
    /// Measure the time until this condition first holds, such as "any node leads"
    #[arg(long, value_name = "CONDITION")]
    until: String,
    /// Start the clock when this condition first holds [default: at time 0]
    #[arg(long, value_name = "CONDITION")]
    from: Option<String>,
    /// Compare up to four values of a setting, such as nodes=3,5; a list goes in square brackets
    #[arg(long, value_name = "PATH=A,B", value_parser = values::assignment)]
    vary: Option<(String, String)>,
    #[command(flatten)]
    changes: Changes,
    /// How many seeds to run from 1 for each value, or a range that excludes B
    #[arg(long, value_name = "N|A..B", default_value = "1000", value_parser = Seeds::from_one, allow_negative_numbers = true)]
    seeds: Seeds,
    /// Censor a run this long after its clock starts
    #[arg(long, value_name = "TIME", default_value = "10s", value_parser = values::time_us)]
    limit: u64,
    /// Write one row per run to this file (- for standard output, instead of the summary)
    #[arg(long, value_name = "FILE.csv")]
    csv: Option<PathBuf>,
    /// Write the cumulative distributions to this file (- for standard output, instead of the summary)
    #[arg(long, value_name = "FILE.svg")]
    svg: Option<PathBuf>,
    /// Language of the chart: en or zh
    #[arg(long, value_name = "TAG", default_value = "en")]
    lang: String,
    /// Print the summary as JSON
    #[arg(long)]
    json: bool,
}

/// A number or a switch, or else a text such as `lease`, `150ms` or `[1, 2]`, which its field reads.
fn value_of(text: &str) -> Value {
    let parsed =
        serde_json::from_str(text).ok().filter(|value: &Value| value.is_number() || value.is_boolean());
    parsed.unwrap_or_else(|| unquote(text).into())
}

/// Splits at the commas that are outside lists, objects and quotes.
fn split_values(text: &str) -> impl Iterator<Item = &str> {
    let (mut depth, mut is_quoted) = (0_usize, false);
    text.split(move |letter| {
        match letter {
            '"' => is_quoted = !is_quoted,
            '[' | '{' if !is_quoted => depth += 1,
            ']' | '}' if !is_quoted => depth = depth.saturating_sub(1),
            _ => {}
        }
        letter == ',' && depth == 0 && !is_quoted
    })
}

type Start = fn(&str, Option<&str>) -> Result<Distribution, String>;

const fn line<P: Portray>() -> (&'static str, Start) {
    (P::NAME, Distribution::start_with_script::<P>)
}

const PROTOCOLS: &[(&str, Start)] = &each_protocol!(line);

fn sides(args: &DistributionArgs) -> Vec<Value> {
    let common: Map<String, Value> =
        args.changes.settings().map(|(path, value)| (path, value_of(value))).collect();
    let Some((path, values)) = &args.vary else { return vec![json!({ "changes": common })] };
    let side = |value: &str| {
        let mut changes = common.clone();
        changes.insert(path.clone(), value_of(value));
        json!({ "label": format!("{} = {value}", path.strip_prefix("options.").unwrap_or(path)), "changes": changes })
    };
    split_values(values).map(str::trim).map(side).collect()
}

pub(super) fn run(args: &DistributionArgs, output: &mut dyn Write) -> Result<Ending, CliError> {
    files::check_outputs(
        &[&args.scenario],
        &[Output::new("--csv", &args.csv, Content::Text), Output::new("--svg", &args.svg, Content::Svg)],
    )?;
    let (bench, script) = Input::plain(&args.scenario).open_for_seeds()?;
    let lang = language_of(&args.lang);
    // The script's names are not part of its setup. Other settings may give the cluster more nodes than this run has.
    let condition =
        |text: &String| with_addresses(text, bench.as_ref(), lang).unwrap_or_else(|_| text.clone());
    let Seeds(seeds) = &args.seeds;
    let request = json!({
        "source": bench.json(),
        "lang": lang.tag(),
        "until": condition(&args.until),
        "from": args.from.as_ref().map(condition),
        "sides": sides(args),
        "seeds": u32::try_from(seeds.end - seeds.start).unwrap_or(u32::MAX),
        "limit_us": args.limit,
    });
    let (_, start) = PROTOCOLS
        .iter()
        .find(|(name, _)| *name == bench.protocol())
        .ok_or_else(|| CliError::Input(format!("unknown protocol {}", bench.protocol())))?;
    let distribution = start(&request.to_string(), script.as_deref()).map_err(CliError::Input)?;
    let report = measure(distribution.with_first_seed(seeds.start));
    for (option, text) in [(&args.csv, &report.csv), (&args.svg, &report.svg)] {
        match file_of(option) {
            Some(path) => write_file(path, |file| file.write_all(text.as_bytes()))?,
            None if option.is_some() => output.write_all(text.as_bytes())?,
            None => {}
        }
    }
    let is_piped = |option: &Option<PathBuf>| option.is_some() && file_of(option).is_none();
    if !is_piped(&args.csv) && !is_piped(&args.svg) {
        match args.json {
            true => writeln!(output, "{:#}", json!({ "title": report.title, "sides": report.sides }))?,
            false => write_summary(&report, output)?,
        }
    }
    if interrupted() {
        notice("interrupted by Ctrl-C: the report covers the runs that had finished");
    }
    Ok(if report.sides.iter().any(|side| side.observed > 0) { Ending::Well } else { Ending::Never })
}

fn measure(mut distribution: Distribution) -> Report {
    let mut state = distribution.progress();
    let progress = Progress::start(state.total as u64, "runs");
    while !state.done && !interrupted() {
        let before = state.runs;
        state = distribution.advance(SLICE_STEPS);
        progress.advance((state.runs - before) as u64);
    }
    drop(progress);
    warn_all(&distribution.warnings());
    distribution.report()
}

fn write_summary(report: &Report, output: &mut dyn Write) -> io::Result<()> {
    writeln!(output, "{}", report.title)?;
    for side in &report.sides {
        let (observed, censored, not_started) = (side.observed, side.censored, side.not_started);
        writeln!(
            output,
            "{}: {observed} observed, {censored} censored, {not_started} not started",
            side.label
        )?;
        for quantile in &side.quantiles {
            let Some(seed) = quantile.seed else { continue };
            let name = match quantile.percent {
                0 => "min".to_owned(),
                100 => "max".to_owned(),
                percent => format!("p{percent}"),
            };
            writeln!(output, "  {name} {:>10}  seed {seed}", quantile.text)?;
        }
    }
    Ok(())
}
