//! A check is worth what it finds: each rule that a protocol keeps is broken in turn, and the faults drawn from seeds
//! have to find that out. A rule that they do not find stands in a list with the reason why.

#![expect(clippy::disallowed_types, reason = "how long a check takes is the machine's time")]

use std::time::Instant;

use lamplight_check::Checkable;
use lamplight_check::audit::{self, Audit};
use lamplight_check::range::{Report, check_audited};
use lamplight_check::run::{Failure, Plan, Scope, Subject, run, run_audited};
use lamplight_protocol::RuleName;

/// The seeds within which each broken rule must be found.
const SEEDS: u64 = 200;
/// The default size of `lamplight check`.
const NODES: u16 = 5;

/// A run that shows a broken rule.
pub struct Counterexample<P: Checkable> {
    /// The name of the rule.
    pub rule: &'static str,
    /// The seed of the run.
    pub seed: u64,
    /// The run up to the finding.
    pub failure: Failure<P>,
}

/// The seed that a table of `rule` and `seed` has for a rule.
fn known_seed(table: &str, rule: &str) -> Option<u64> {
    let seed = table.lines().find_map(|line| line.strip_prefix(rule)?.strip_prefix('\t'))?;
    seed.parse().ok().filter(|seed| *seed < SEEDS)
}

/// A run that finds a broken rule: the known one, or else the first.
fn first_found<P: Checkable>(rule: &RuleName, known: Option<u64>) -> Option<Counterexample<P>> {
    let subject = Subject::<P>::Protocol { nodes: NODES, adjust: |_| {}, broken: Some(rule.index) };
    known.into_iter().chain(0..SEEDS).find_map(|seed| {
        let failure = run(&subject, seed, Plan::of::<P>()).failure?;
        Some(Counterexample { rule: rule.name, seed, failure })
    })
}

/// Breaks each rule, prints what finds it, and wants all to be found but those in the list, which have a reason.
///
/// `tests/rule_seeds/PROTOCOL.tsv` names a run that finds each rule, which saves the search for one. The search is still
/// made where that run finds nothing, and `LAMPLIGHT_WRITE=1` records its results.
pub fn every_broken_rule_is_found<P: Checkable>(excused: &[(&str, &str)]) -> Vec<Counterexample<P>> {
    let path = format!("tests/rule_seeds/{}.tsv", P::NAME);
    let table = std::fs::read_to_string(&path).unwrap_or_default();
    let (mut runs, mut survivors) = (Vec::new(), Vec::new());
    for rule in P::RULES {
        if let Some((_, why)) = excused.iter().find(|(name, _)| *name == rule.name) {
            println!("{:20} {:45} not looked for: {why}", P::NAME, rule.name);
            continue;
        }
        let started = Instant::now();
        let found = first_found::<P>(rule, known_seed(&table, rule.name));
        let ms = started.elapsed().as_millis();
        match found {
            Some(run) => {
                println!("{:20} {:45} seed {}, {ms} ms", P::NAME, rule.name, run.seed);
                runs.push(run);
            }
            None => survivors.push(rule.name),
        }
    }
    assert!(
        survivors.is_empty(),
        "{}: none of {SEEDS} seeds finds that these are broken: {survivors:?}",
        P::NAME
    );
    for (name, _) in excused {
        assert!(P::RULES.iter().any(|rule| rule.name == *name), "{}: there is no rule {name}", P::NAME);
    }
    if crate::generated::is_writing() {
        let row = |run: &Counterexample<P>| format!("{}\t{}\n", run.rule, run.seed);
        crate::generated::assert_current(&path, &runs.iter().map(row).collect::<String>());
    }
    runs
}

/// The guard of each rule decides something in some run: otherwise the faults do not reach what the rule is for.
/// The same runs must draw every fault and every case that the protocol counts, and check every property.
///
/// It makes at most `runs_max` runs, none of which may fail. Except in a soak, it stops once everything has been reached.
pub fn every_guard_is_reached<P: Checkable>(runs_max: u64)
where
    Subject<P>: Sync,
    Report<P>: Send,
{
    /// The seeds at each size between two looks at what has been reached.
    const SLICE: u64 = 20;
    const RUNS_MIN: u64 = 80;
    let kinds = P::fault_model(&P::draw_setup(5, &mut lamplight_sim::random::Stream::new(0, 0))).kinds();
    let mut rules = lamplight_check::run::RuleCounts::default();
    let mut faults = lamplight_check::faults::Faults::default();
    let mut audit = Audit::default();
    let mut runs = 0;
    loop {
        for nodes in [3, 5] {
            let subject = Subject::<P>::Protocol { nodes, adjust: |_| {}, broken: None };
            let seeds = runs / 2..runs / 2 + SLICE;
            let (report, audited) =
                check_audited(&subject, seeds, Plan::of::<P>(), Scope::default(), 1, &|| true);
            audit.add(&audited);
            let found = report
                .failures
                .iter()
                .map(|(seed, failure)| (seed, &failure.finding, failure.steps, &failure.setup.options));
            assert!(report.failures.is_empty(), "{nodes} nodes: {:?}", found.collect::<Vec<_>>());
            rules.add(&report.rules);
            faults.add(&report.faults);
        }
        runs += 2 * SLICE;
        let guards = P::RULES
            .iter()
            .filter(|rule| rules.of(rule.index) == 0)
            .map(|rule| format!("guard {}", rule.name));
        let unused = kinds.iter().filter(|kind| faults.of(kind) == 0).map(|kind| format!("fault {kind}"));
        let cases = audit.counters().chain(audit.hazards()).filter(|(_, amount)| *amount == 0);
        // A protocol need not have a disk checker, or tolerate any failure.
        let optional = [audit::DURABILITY, audit::LIVENESS_UNDER_FAILURES];
        let unchecked =
            audit.properties().filter(|(name, tally)| tally.checked == 0 && !optional.contains(name));
        let missed: Vec<_> = guards
            .chain(unused)
            .chain(cases.map(|(name, _)| format!("case {name}")))
            .chain(unchecked.map(|(name, _)| format!("property {name}")))
            .collect();
        if runs >= runs_max || runs >= RUNS_MIN && missed.is_empty() && !crate::soak::is_on() {
            assert!(missed.is_empty(), "{}: no run reaches {missed:?}", P::NAME);
            break;
        }
    }
    for (property, tally) in audit.properties() {
        let recorded = tally.checked + tally.skipped.values().sum::<u64>();
        assert_eq!(recorded, runs, "{}: {property} is not recorded once per run", P::NAME);
    }
}

/// Reruns a seed that once found a bug, with the steady workload that it had then.
pub fn rerun<P: Checkable>(subject: &Subject<P>, seed: u64, plan: Plan) -> Option<Failure<P>> {
    run_audited(subject, seed, plan, Scope::default().workload_only()).0.failure
}

/// Whether some three-node run loses more than three disks, each after the previous one was recovered.
pub fn loses_disks_repeatedly<P: Checkable>() -> bool {
    let subject = Subject::<P>::Protocol { nodes: 3, adjust: |_| {}, broken: None };
    let mut runs = (0..100).map(|seed| run(&subject, seed, Plan::of::<P>()));
    runs.any(|run| run.faults.of("lose disk") + run.faults.of("corrupt tail") > 3)
}
