//! The results of a run, as text and as JSON.

use std::io::{self, Write};

use lamplight_lab::Status;
use lamplight_lab::external::{Run, Settings};
use serde_json::{Value, json};

use crate::cli::progress::interrupted;

/// Why a run without a failure does not pass.
pub(super) fn doubt(run: &Run) -> Option<&str> {
    let why = interrupted().then_some("interrupted").or(run.limit()).or(run.report.undecided.as_deref());
    why.filter(|_| run.report.failure.is_none())
}

pub(super) fn json(run: &Run, settings: &Settings, passed: u64) -> Value {
    let verdict = match run.report.failure {
        Some(_) => Status::Failed,
        None if doubt(run).is_some() => Status::Undecided,
        None => Status::Passed,
    };
    json!({
        "verdict": verdict,
        "workload": settings.workload,
        "node_ids": settings.node_ids(),
        "clients": settings.clients,
        "seed": run.seed(),
        "seeds_passed": passed,
        "properties": run.report.properties,
        "failure": run.report.failure,
        "undecided": doubt(run),
        "missing": run.report.missing,
        "spoiled_by_lag": run.report.spoiled_by_lag,
        "faults": run.whole().faults,
        "statistics": run.whole().statistics,
        "lag": run.lag(),
    })
}

pub(super) fn print_counts(run: &Run, output: &mut dyn Write) -> io::Result<()> {
    let counts = run.whole().counts;
    writeln!(
        output,
        "seed {}: {} ok, {} failed, {} unknown; {:.1} messages between nodes per operation",
        run.seed(),
        counts.ok,
        counts.failed,
        counts.unknown,
        run.whole().statistics.messages_per_operation
    )?;
    output.flush()
}

pub(super) fn print_statistics(run: &Run, output: &mut dyn Write) -> io::Result<()> {
    let report = run.whole();
    if !report.faults.is_empty() {
        writeln!(output, "\nFaults of seed {}:", run.seed())?;
        report.faults.iter().try_for_each(|fault| writeln!(output, "  {fault}"))?;
    }
    let statistics = &report.statistics;
    writeln!(output, "\nStatistics of seed {}:", run.seed())?;
    for (function, it) in &statistics.by_function {
        writeln!(output, "  {function}: {} ok, {} failed, {} unknown", it.ok, it.failed, it.unknown)?;
    }
    writeln!(
        output,
        "  messages: {} between nodes ({:.2} per operation), {} from and to clients",
        statistics.server_messages, statistics.messages_per_operation, statistics.client_messages
    )?;
    if let Some(it) = &statistics.stable_latencies_ms {
        writeln!(
            output,
            "  stable latencies: median {} ms, p95 {} ms, p99 {} ms, max {} ms",
            it.median, it.p95, it.p99, it.max
        )?;
    }
    if let Some(lag) = run.lag() {
        writeln!(
            output,
            "  Lamplight's lag: max {} ms, {} ms lost",
            lag.max_us / 1_000,
            lag.lost_us / 1_000
        )?;
    }
    Ok(())
}

pub(super) fn print_properties(run: &Run, output: &mut dyn Write) -> io::Result<()> {
    run.report.properties.iter().try_for_each(|row| {
        let status = match row.status {
            Status::Passed => "holds",
            Status::Failed => "VIOLATED",
            Status::Undecided => "undecided",
        };
        writeln!(output, "  {status:<10} {}", row.name)
    })
}
