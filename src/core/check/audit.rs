//! Which properties were checked in how many runs, and why the others were skipped.
//!
//! A run without a violation says nothing about a property that was not checked in it.

use std::collections::BTreeMap;

use crate::rule::CheckedRule;

/// The protocol's monitor accepted every step.
pub const INVARIANTS: &str = "invariants";
/// The durable records back what the nodes said; see [`crate::Judge`].
pub const DURABILITY: &str = "durability";
/// The clients' history satisfies the protocol's guarantee, such as linearizability.
pub const CLIENT_HISTORY: &str = "client history";
/// Every client is served once all faults are repaired.
pub const LIVENESS_AFTER_REPAIR: &str = "liveness after repair";
/// Every client is served while a tolerated number of nodes is impaired.
pub const LIVENESS_UNDER_FAILURES: &str = "liveness under tolerated failures";
/// Operational nodes finish their work while crashed nodes stay down.
pub const NON_BLOCKING: &str = "non-blocking";
/// The idle cluster settles, and its replicas agree.
pub const CONVERGENCE: &str = "convergence";

/// The report order of the common properties. A protocol's own follow alphabetically.
const ORDER: [&str; 7] = [
    INVARIANTS,
    DURABILITY,
    CLIENT_HISTORY,
    LIVENESS_AFTER_REPAIR,
    LIVENESS_UNDER_FAILURES,
    NON_BLOCKING,
    CONVERGENCE,
];

/// A key that sorts properties into the order of a report. A protocol's own all have the same key.
pub fn report_order(property: &str) -> usize {
    ORDER.iter().position(|common| *common == property).unwrap_or(ORDER.len())
}

/// How often one property was checked and skipped.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Tally {
    /// Runs in which it was checked, whether or not it held.
    pub checked: u64,
    /// Runs in which it was skipped, by reason.
    pub skipped: BTreeMap<&'static str, u64>,
}

/// What was checked in one run, or in many.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Audit {
    properties: BTreeMap<&'static str, Tally>,
    counters: BTreeMap<&'static str, u64>,
    hazards: BTreeMap<&'static str, u64>,
    undecided_runs: u64,
    /// By seed.
    pub(crate) violated_rules: BTreeMap<u64, CheckedRule>,
    pub(crate) runs_without_acknowledgement: u64,
}

impl Audit {
    /// Records that one run checked this property.
    pub fn checked(&mut self, property: &'static str) {
        self.properties.entry(property).or_default().checked += 1;
    }

    /// Records that one run skipped this property. `reason` is a lowercase clause, such as "no read completed".
    pub fn skipped(&mut self, property: &'static str, reason: &'static str) {
        *self.properties.entry(property).or_default().skipped.entry(reason).or_default() += 1;
    }

    /// Like [`Audit::skipped`], for a step checker that lost track of the run and left steps unchecked.
    pub fn paused(&mut self, property: &'static str, reason: &'static str) {
        self.skipped(property, reason);
        self.undecided_runs = self.undecided_runs.max(1);
    }

    /// The number of runs that a step checker could not follow to the end.
    pub fn undecided_runs(&self) -> u64 {
        self.undecided_runs
    }

    /// The rule that the run with this seed violated, if a step checker ended it.
    pub fn violated_rule(&self, seed: u64) -> Option<CheckedRule> {
        self.violated_rules.get(&seed).copied()
    }

    /// Adds to a named counter, such as the commands of one shape. A counter is reported even if it stays at 0.
    pub fn count(&mut self, counter: &'static str, amount: u64) {
        *self.counters.entry(counter).or_default() += amount;
    }

    /// Counts a hazard: a dangerous state that the protocol allows and must survive. It does not fail a run.
    pub fn hazard(&mut self, hazard: &'static str, amount: u64) {
        *self.hazards.entry(hazard).or_default() += amount;
    }

    /// All hazards with their counts, by name.
    pub fn hazards(&self) -> impl Iterator<Item = (&'static str, u64)> {
        self.hazards.iter().map(|(name, amount)| (*name, *amount))
    }

    /// Adds the audit of other runs.
    pub fn add(&mut self, other: &Audit) {
        for (property, more) in &other.properties {
            let tally = self.properties.entry(property).or_default();
            tally.checked += more.checked;
            for (reason, runs) in &more.skipped {
                *tally.skipped.entry(reason).or_default() += runs;
            }
        }
        for (counter, amount) in other.counters() {
            self.count(counter, amount);
        }
        for (hazard, amount) in other.hazards() {
            self.hazard(hazard, amount);
        }
        self.undecided_runs += other.undecided_runs;
        self.violated_rules.extend(&other.violated_rules);
        self.runs_without_acknowledgement += other.runs_without_acknowledgement;
    }

    /// The tally of one property, if any run recorded it.
    pub fn property(&self, property: &str) -> Option<&Tally> {
        self.properties.get(property)
    }

    /// All properties, in report order.
    pub fn properties(&self) -> impl Iterator<Item = (&'static str, &Tally)> {
        let mut all: Vec<_> = self.properties.iter().map(|(name, tally)| (*name, tally)).collect();
        all.sort_by_key(|(name, _)| report_order(name));
        all.into_iter()
    }

    /// All counters, by name.
    pub fn counters(&self) -> impl Iterator<Item = (&'static str, u64)> {
        self.counters.iter().map(|(name, amount)| (*name, *amount))
    }

    /// The number of runs in which no command got a final reply.
    pub fn runs_without_acknowledgement(&self) -> u64 {
        self.runs_without_acknowledgement
    }
}
