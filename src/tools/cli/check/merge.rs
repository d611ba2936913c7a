//! `lamplight merge`: adds up the JSON reports of `check --shard`, and finds missing and overlapping shards.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::{self, Read, Write};
use std::ops::Range;
use std::path::{Path, PathBuf};

use clap::Args;
use encoding_rs::UTF_8;
use serde_json::Value;

use super::summary::{FORMAT, Summary};
use crate::cli::notices::notice;
use crate::cli::{CliError, Ending};
use crate::lang::Lang;

/// The largest file of reports, in bytes.
const FILE_BYTES_MAX: u64 = 256 << 20;

#[derive(Args, Clone, Debug)]
pub(in crate::cli) struct MergeArgs {
    /// Files written by `check --json` (- for standard input). A file may hold several reports
    #[arg(value_name = "FILE", required = true)]
    files: Vec<PathBuf>,
    /// Print the merged report as JSON
    #[arg(long)]
    json: bool,
}

/// A report, and what messages call it.
struct Part {
    name: String,
    summary: Summary,
}

pub(in crate::cli) fn run(args: &MergeArgs, output: &mut dyn Write) -> Result<Ending, CliError> {
    let mut parts = Vec::new();
    for path in &args.files {
        parts.extend(read(path)?);
    }
    let (merged, missing) = merge(parts).map_err(CliError::Input)?;
    if args.json {
        merged.print_json(output)?
    } else {
        merged.print(Lang::En, output)?
    }
    output.flush()?;
    if !merged.totals.passes() {
        missing.into_iter().for_each(notice);
        return Ok(Ending::Violation);
    }
    missing.map_or(Ok(Ending::Well), |missing| Err(CliError::Input(missing)))
}

/// The reports in a file. An empty file, as a killed job leaves it, has none.
fn read(path: &Path) -> Result<Vec<Part>, CliError> {
    let failed = |error| CliError::File { path: path.to_owned(), error };
    let source: Box<dyn Read> = if path.as_os_str() == "-" {
        Box::new(io::stdin())
    } else {
        Box::new(File::open(path).map_err(failed)?)
    };
    let mut bytes = Vec::new();
    source.take(FILE_BYTES_MAX + 1).read_to_end(&mut bytes).map_err(failed)?;
    let refused = |why: String| CliError::Input(format!("{}: {why}", path.display()));
    if bytes.len() as u64 > FILE_BYTES_MAX {
        return Err(refused(format!("a file of reports has at most {} MiB", FILE_BYTES_MAX >> 20)));
    }
    let foreign = |error: serde_json::Error| refused(format!("not a report of `check --json`: {error}"));
    let part = |value: serde_json::Result<Value>| {
        let value = value.map_err(foreign)?;
        if let Some(format) = value.get("check_report").and_then(Value::as_u64).filter(|n| *n > FORMAT.into())
        {
            return Err(refused(format!("report format {format} needs a newer version of Lamplight")));
        }
        let summary: Summary = serde_json::from_value(value).map_err(foreign)?;
        if !is_consistent(&summary) {
            return Err(refused(
                "the report is damaged: its seeds do not match its number of runs".to_owned(),
            ));
        }
        let shard = summary.shard.map(|shard| format!(" (shard {shard})")).unwrap_or_default();
        Ok(Part { name: format!("{}{shard}", path.display()), summary })
    };
    let (text, ..) = UTF_8.decode(&bytes);
    serde_json::Deserializer::from_str(&text).into_iter().map(part).collect()
}

fn is_consistent(summary: &Summary) -> bool {
    let planned = summary.planned();
    let runs = summary.covered.iter().try_fold(0_u64, |runs, seeds| {
        let is_planned = planned.start <= seeds.start && seeds.end <= planned.end;
        runs.checked_add(seeds.end.checked_sub(seeds.start).filter(|_| is_planned)?)
    });
    runs == Some(summary.totals.runs)
}

/// The sum of the parts, and a sentence that names the seeds that none of them ran.
fn merge(parts: Vec<Part>) -> Result<(Summary, Option<String>), String> {
    let Some(first) = parts.first() else { return Err("the files hold no report".to_owned()) };
    if let Some(other) = parts.iter().find(|part| part.summary.job != first.summary.job) {
        let fields = differing_fields(&first.summary, &other.summary);
        return Err(format!("{} and {} belong to different checks: {fields}", first.name, other.name));
    }
    let covered = coverage(&parts)?;
    let missing = missing(&covered, &parts);
    let mut merged = Summary { shard: None, covered, totals: Default::default(), ..first.summary.clone() };
    parts.into_iter().for_each(|part| merged.totals.add(part.summary.totals));
    merged.totals.violations.sort_by_key(|violation| violation.seed);
    Ok((merged, missing))
}

fn differing_fields(first: &Summary, second: &Summary) -> String {
    let [first, second] =
        [first, second].map(|summary| serde_json::to_value(&summary.job).unwrap_or_default());
    // Either report may leave out a field that has its default.
    let fields: BTreeSet<&String> =
        [&first, &second].into_iter().filter_map(Value::as_object).flat_map(|job| job.keys()).collect();
    let names: Vec<&str> =
        fields.into_iter().map(String::as_str).filter(|name| first.get(name) != second.get(name)).collect();
    format!("they differ in {}", names.join(", "))
}

/// The seeds that were run, as few ranges as possible.
///
/// # Errors
/// Two parts ran the same seed.
fn coverage(parts: &[Part]) -> Result<Vec<Range<u64>>, String> {
    let ranges =
        parts.iter().flat_map(|part| part.summary.covered.iter().map(move |seeds| (seeds, &part.name)));
    let mut ranges: Vec<_> = ranges.filter(|(seeds, _)| !seeds.is_empty()).collect();
    ranges.sort_by_key(|(seeds, _)| seeds.start);
    for ((earlier, first), (later, second)) in ranges.iter().zip(ranges.iter().skip(1)) {
        if later.start < earlier.end {
            let both = later.start..earlier.end.min(later.end);
            return Err(format!("overlapping shards: {first} and {second} both ran seeds {both:?}"));
        }
    }
    let mut covered: Vec<Range<u64>> = Vec::new();
    for (seeds, _) in ranges {
        match covered.last_mut() {
            Some(last) if last.end == seeds.start => last.end = seeds.end,
            _ => covered.push(seeds.clone()),
        }
    }
    Ok(covered)
}

fn missing(covered: &[Range<u64>], parts: &[Part]) -> Option<String> {
    let all = &parts.first()?.summary.job.seeds;
    let mut shards = parts.iter().filter_map(|part| part.summary.shard);
    // Shards can be named only if all parts split the seeds in the same way.
    let split = shards.next().filter(|first| shards.all(|other| other.has_count_of(*first)));
    let starts = [all.start].into_iter().chain(covered.iter().map(|seeds| seeds.end));
    let ends = covered.iter().map(|seeds| seeds.start).chain([all.end]);
    let gaps = starts.zip(ends).map(|(start, end)| start..end).filter(|gap| !gap.is_empty());
    let describe = |gap: Range<u64>| match split.map(|split| split.covering(all, &gap)) {
        None => format!("{gap:?}"),
        Some((first, last)) if first == last => format!("{gap:?} (shard {first})"),
        Some((first, last)) => format!("{gap:?} (shards {first} to {last})"),
    };
    let gaps: Vec<String> = gaps.map(describe).collect();
    (!gaps.is_empty()).then(|| format!("incomplete: no report covers seeds {}", gaps.join(", ")))
}
