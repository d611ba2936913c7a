//! `lamplight lab`: tests an external program, and saves its tape (`docs/guides/PROGRAMS.md`).

mod flags;

use std::cell::Cell;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use lamplight_lab::external::{PYTHON_LIBRARY, Run, SHRINK_RUNS_MAX, Settings};
use lamplight_lab::{Report, Status};

pub(super) use self::flags::LabArgs;
use super::notices::warn;
use super::progress::{Progress, interrupted};
use super::{CliError, Ending, write_file};
use crate::scenario::json::{JSON_BYTES_MAX, value_of};
use crate::scene::export::story_text;
use crate::scene::story::StoryRequest;

pub(super) fn run(args: &LabArgs, output: &mut dyn Write) -> Result<Ending, CliError> {
    if args.python_library {
        output.write_all(PYTHON_LIBRARY.as_bytes())?;
        return Ok(Ending::Well);
    }
    let settings = args.settings().map_err(CliError::Input)?;
    // A paced run cannot be repeated, so a wrong path must not cost its tape.
    if let Some(path) = args
        .tape
        .as_ref()
        .filter(|path| path.is_dir() || !Path::new(".").join(path).parent().is_some_and(Path::is_dir))
    {
        return Err(CliError::Input(format!(
            "--tape: {} is not a file in an existing directory",
            path.display()
        )));
    }
    let (mut run, passed) = search(args, &settings, output)?;
    if settings.lock_step && run.limit().is_none() {
        run = shrink(run, &settings, output)?;
    }
    print_properties(&run, output)?;
    let (verdict, ending) = match (&run.report.failure, run.limit().or(run.report.undecided.as_deref())) {
        (Some(failure), _) => (
            format!("FAILED at step {} of seed {}. {}", failure.step, run.seed(), failure.text),
            Ending::Violation,
        ),
        _ if interrupted() => ("UNDECIDED: interrupted.".to_owned(), Ending::Never),
        (None, Some(why)) => (format!("UNDECIDED in seed {}: {why}", run.seed()), Ending::Never),
        (None, None) => {
            (format!("PASSED: {passed} {}.", if passed == 1 { "seed" } else { "seeds" }), Ending::Well)
        }
    };
    let has_story = run.report.failure.is_some() && !run.has_halted();
    let stderr = run.stderr().map(|(node, text)| match text {
        "" => format!("The standard error of {node} is empty."),
        _ => format!("The standard error of {node} ends with:\n  {}", text.replace('\n', "\n  ")),
    });
    let mut bench = run.open();
    let story = has_story.then(|| bench.story(StoryRequest::default(), settings.lang)).flatten();
    for part in story.map(|it| story_text(&it, settings.lang)).into_iter().chain(stderr).chain([verdict]) {
        writeln!(output, "\n{}", part.trim_end())?;
    }
    output.flush()?;
    save(&bench.json(), &args.tape.clone().unwrap_or_else(|| free_name(&settings)), output)?;
    Ok(ending)
}

fn cannot_start(settings: &Settings, error: &io::Error) -> CliError {
    CliError::Input(format!("cannot start {}: {error}", settings.program.display()))
}

/// The first run that fails, or else one that is undecided, or else the last. Also how many passed.
fn search(args: &LabArgs, settings: &Settings, output: &mut dyn Write) -> Result<(Run, u64), CliError> {
    let (seeds, seconds) =
        (args.seeds(), (settings.time_limit_us + settings.recovery_us).div_ceil(1_000_000));
    let progress = Progress::start((seeds.end - seeds.start).saturating_mul(seconds), "simulated seconds");
    let (mut kept, mut passed) = (None::<Run>, 0);
    for seed in seeds {
        let counted = Cell::new(0);
        let heartbeat = |now_us: u64| {
            let second = seconds.min(now_us / 1_000_000);
            progress.advance(second - counted.replace(second));
            !interrupted()
        };
        let run = Run::new(settings, seed, &heartbeat).map_err(|error| cannot_start(settings, &error))?;
        progress.suspend(|| print_counts(&run, output))?;
        let Report { failure, undecided, counts, .. } = &run.report;
        if failure.is_some() || run.limit().is_some() || interrupted() {
            return Ok((run, passed));
        }
        passed += u64::from(undecided.is_none());
        // The faults of one seed may allow no update. That only matters if no seed has one.
        let rank = |undecided: &Option<String>, updates: u32| (updates > 0, undecided.is_some());
        if kept.as_ref().is_none_or(|it| {
            rank(undecided, counts.updates) >= rank(&it.report.undecided, it.report.counts.updates)
        }) {
            kept = Some(run);
        }
    }
    kept.map(|run| (run, passed)).ok_or_else(|| CliError::Input("--seeds: the range is empty".to_owned()))
}

/// Checks that a lock-step run repeats, and shrinks it if it fails.
fn shrink(run: Run, settings: &Settings, output: &mut dyn Write) -> Result<Run, CliError> {
    let (progress, heartbeat) = (Progress::start(SHRINK_RUNS_MAX.into(), "shorter runs"), |_| !interrupted());
    if interrupted() || run.has_hung() {
        return Ok(run);
    }
    if !run.repeats(settings, &heartbeat).map_err(|error| cannot_start(settings, &error))? && !interrupted() {
        warn(
            "the program is not deterministic, so seeds do not repeat and failures do not shrink; take time and randomness only from the simulator",
        );
        return Ok(run);
    }
    if run.report.failure.is_none() {
        return Ok(run);
    }
    let before = run.events();
    let run = run.shrink(settings, &heartbeat, &|| {
        progress.advance(1);
        !interrupted()
    });
    drop(progress);
    writeln!(output, "Shrunk from {before} requests and faults to {}.", run.events())?;
    Ok(run)
}

fn print_counts(run: &Run, output: &mut dyn Write) -> io::Result<()> {
    let counts = run.report.counts;
    let per_operation =
        f64::from(counts.messages) / f64::from((counts.ok + counts.failed + counts.unknown).max(1));
    writeln!(
        output,
        "seed {}: {} ok, {} failed, {} unknown; {per_operation:.1} messages between nodes per operation",
        run.seed(),
        counts.ok,
        counts.failed,
        counts.unknown
    )?;
    output.flush()
}

fn print_properties(run: &Run, output: &mut dyn Write) -> io::Result<()> {
    run.report.properties.iter().try_for_each(|row| {
        let status = match row.status {
            Status::Passed => "holds",
            Status::Failed => "VIOLATED",
            Status::Undecided => "undecided",
        };
        writeln!(output, "  {status:<10} {}", row.name)
    })
}

/// An earlier tape may be the only record of a rare failure.
fn free_name(settings: &Settings) -> PathBuf {
    let workload = value_of(&settings.workload);
    let suffixes = [String::new()].into_iter().chain((2..u32::MAX).map(|number| format!("-{number}")));
    let mut names = suffixes
        .map(|suffix| PathBuf::from(format!("{}{suffix}.tape.json", workload.as_str().unwrap_or_default())));
    names.find(|name| !name.exists()).unwrap_or_default()
}

fn save(tape: &str, path: &Path, output: &mut dyn Write) -> Result<(), CliError> {
    if tape.len() > JSON_BYTES_MAX {
        warn(format_args!(
            "the tape was not saved: it has {} bytes, and the limit is {JSON_BYTES_MAX}; lower --rate or --time-limit",
            tape.len()
        ));
        return Ok(());
    }
    write_file(path, |file| file.write_all(tape.as_bytes()))?;
    Ok(writeln!(
        output,
        "Saved the tape as {}. Drop it on the workbench to step through it.",
        path.display()
    )?)
}
