//! `lamplight lab` and `lamplight test`: test an external program, and save its tape (`docs/guides/PROGRAMS.md`).

mod flags;
mod results;
mod store;

use std::cell::Cell;
use std::io::{self, Write};

use lamplight_lab::external::{PYTHON_LIBRARY, Run, SHRINK_RUNS_MAX, Settings};

use self::flags::Flags;
pub(super) use self::flags::{LabArgs, TestArgs};
use self::store::Store;
use super::notices::warn;
use super::progress::{Progress, interrupted};
use super::{CliError, Ending};
use crate::scene::export::story_text;
use crate::scene::story::StoryRequest;

pub(super) fn run(args: LabArgs, output: &mut dyn Write) -> Result<Ending, CliError> {
    if args.python_library {
        output.write_all(PYTHON_LIBRARY.as_bytes())?;
        return Ok(Ending::Well);
    }
    test(&args.flags(), output)
}

pub(super) fn test(flags: &Flags, stdout: &mut dyn Write) -> Result<Ending, CliError> {
    let settings = flags.settings().map_err(CliError::Input)?;
    let store = Store::open(flags, settings.workload)?;
    let output: &mut dyn Write = if flags.json { &mut io::sink() } else { &mut *stdout };
    let (mut run, passed) = search(flags, &settings, output)?;
    if settings.lock_step && run.limit().is_none() {
        run = shrink(run, &settings, output)?;
    }
    results::print_properties(&run, output)?;
    results::print_statistics(&run, output)?;
    let json = results::json(&run, &settings, passed);
    let saved = store.save_results(&run, &json);
    let (verdict, ending) = match (&run.report.failure, results::doubt(&run)) {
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
    let has_story = run.report.failure.is_some() && !run.has_halted() && !flags.json;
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
    store.save_tape(&bench.json(), matches!(ending, Ending::Violation), output)?;
    if let Some(folder) = saved? {
        writeln!(output, "Saved results.json, history.edn and node-logs in {}.", folder.display())?;
    }
    if flags.json {
        writeln!(stdout, "{json:#}")?;
    }
    Ok(ending)
}

fn cannot_start(settings: &Settings, error: &io::Error) -> CliError {
    CliError::Input(format!("cannot start {}: {error}", settings.program.display()))
}

/// The first run that fails, or else one that is undecided, or else the last. Also how many passed.
fn search(flags: &Flags, settings: &Settings, output: &mut dyn Write) -> Result<(Run, u64), CliError> {
    let (seeds, seconds) =
        (flags.seeds(), (settings.time_limit_us + settings.recovery_us).div_ceil(1_000_000));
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
        progress.suspend(|| results::print_counts(&run, output))?;
        if run.report.failure.is_some() || run.limit().is_some() || interrupted() {
            return Ok((run, passed));
        }
        passed += u64::from(run.report.undecided.is_none());
        // The faults of one seed may leave it without evidence. That only matters if no seed has enough.
        let rank = |run: &Run| (run.report.missing.is_empty(), run.report.undecided.is_some());
        if kept.as_ref().is_none_or(|it| rank(&run) >= rank(it)) {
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
