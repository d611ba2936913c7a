//! Many runs, on all processors, with one result whatever their number.

use std::num::NonZeroUsize;
use std::ops::Range;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;

use super::audit::Audit;
use super::checkable::Checkable;
use super::faults::Faults;
use super::run::{Failure, Finding, Plan, RuleCounts, Run, Scope, Subject, run_audited};

/// What came out of a range of seeds.
#[derive(Clone, Debug)]
pub struct Report<P: Checkable> {
    /// How many runs there were.
    pub runs: u64,
    /// How many steps they took together.
    pub steps: u64,
    /// The faults of all of them.
    pub faults: Faults,
    /// How many commands were answered.
    pub acknowledged: u64,
    /// How often the guard of each rule decided something.
    pub rules: RuleCounts,
    /// What was found, by seed.
    pub failures: Vec<(u64, Failure<P>)>,
}

impl<P: Checkable> Default for Report<P> {
    fn default() -> Self {
        Report {
            runs: 0,
            steps: 0,
            faults: Faults::default(),
            acknowledged: 0,
            rules: RuleCounts::default(),
            failures: Vec::new(),
        }
    }
}

impl<P: Checkable> Report<P> {
    fn add(&mut self, run: Run<P>) {
        self.runs += 1;
        self.steps += u64::from(run.steps);
        self.faults.add(&run.faults);
        self.acknowledged += run.acknowledged;
        self.rules.add(&run.rules);
        if let Some(failure) = run.failure {
            self.failures.push((run.seed, failure));
        }
    }

    /// How many histories could not be judged with the work that was allowed. Each is a failure, too.
    pub fn undecided(&self) -> usize {
        let is_undecided = |failure: &Failure<P>| matches!(failure.finding, Finding::Undecided(_));
        self.failures.iter().filter(|(_, failure)| is_undecided(failure)).count()
    }

    fn merge(&mut self, other: Report<P>) {
        self.runs += other.runs;
        self.steps += other.steps;
        self.faults.add(&other.faults);
        self.acknowledged += other.acknowledged;
        self.rules.add(&other.rules);
        self.failures.extend(other.failures);
    }
}

/// Runs all seeds of a range, and stops early once `failures_max` failures were found. Without failures the
/// report does not depend on the number of processors.
pub fn check<P>(subject: &Subject<P>, seeds: Range<u64>, plan: Plan, failures_max: u64) -> Report<P>
where
    P: Checkable,
    Subject<P>: Sync,
    Report<P>: Send,
{
    check_audited(subject, seeds, plan, Scope::default(), failures_max, &|| true).0
}

/// Like [`check`], and also returns which properties were checked. Worker threads call `proceed` before each run. Once it
/// returns `false` they stop, and the report covers the first seeds of the range, without a gap.
pub fn check_audited<P>(
    subject: &Subject<P>,
    seeds: Range<u64>,
    plan: Plan,
    scope: Scope,
    failures_max: u64,
    proceed: &(dyn Fn() -> bool + Sync),
) -> (Report<P>, Audit)
where
    P: Checkable,
    Subject<P>: Sync,
    Report<P>: Send,
{
    check_each(seeds, failures_max, proceed, &|seed| run_audited(subject, seed, plan, scope))
}

/// Like [`check_audited`], with a function that runs one seed.
pub fn check_each<P>(
    seeds: Range<u64>,
    failures_max: u64,
    proceed: &(dyn Fn() -> bool + Sync),
    run_seed: &(dyn Fn(u64) -> (Run<P>, Audit) + Sync),
) -> (Report<P>, Audit)
where
    P: Checkable,
    Report<P>: Send,
{
    let next = AtomicU64::new(seeds.start);
    let failures = AtomicU64::new(0);
    let whole = Mutex::new((Report::default(), Audit::default()));
    let workers = thread::available_parallelism().map_or(1, NonZeroUsize::get);
    thread::scope(|threads| {
        for _ in 0..workers {
            threads.spawn(|| {
                let (mut report, mut audit) = (Report::default(), Audit::default());
                while failures.load(Ordering::Relaxed) < failures_max
                    && next.load(Ordering::Relaxed) < seeds.end
                    && proceed()
                {
                    let seed = next.fetch_add(1, Ordering::Relaxed);
                    if seed >= seeds.end {
                        break;
                    }
                    let (run, audited) = run_seed(seed);
                    audit.add(&audited);
                    if run.failure.is_some() {
                        failures.fetch_add(1, Ordering::Relaxed);
                    }
                    report.add(run);
                }
                // A worker that panicked took its own report with it; the others' are as good as before.
                let mut whole = whole.lock().unwrap_or_else(|poisoned| poisoned.into_inner());
                whole.0.merge(report);
                whole.1.add(&audit);
            });
        }
    });
    let (mut report, audit) = whole.into_inner().unwrap_or_else(|poisoned| poisoned.into_inner());
    report.failures.sort_by_key(|(seed, _)| *seed);
    (report, audit)
}
