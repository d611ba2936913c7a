//! The report of a check as plain data. It is printed as text or JSON, and reports of different seeds add up.

use std::collections::BTreeMap;
use std::io::{self, Write};
use std::ops::Range;

use serde::{Deserialize, Serialize};

use super::claims::Claims;
use super::shard::Shard;
use crate::check::audit::{Audit, report_order};
use crate::check::rule::RuleKind;
use crate::cli::progress::interrupted;
use crate::cli::{CliError, shrink};
use crate::lang::Lang;

/// The version of the JSON form (docs/internals/CHECKING.md).
pub(super) const FORMAT: u32 = 1;

type Counts = BTreeMap<String, u64>;

/// What was asked for. Only reports of the same job can be merged.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(super) struct Job {
    /// The version of Lamplight.
    pub version: String,
    pub subject: String,
    pub protocol: String,
    /// A digest of the scenario's content, if the subject is one.
    pub scenario_digest: Option<String>,
    pub nodes: u16,
    pub steps: u32,
    pub broken_rule: Option<String>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub guarantees_only: bool,
    /// The seeds of all shards together.
    pub seeds: Range<u64>,
    /// The faults that can be injected and the rules that can be broken, in the order of the report.
    pub fault_kinds: Vec<String>,
    pub rules: Vec<String>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub(super) struct Tally {
    checked: u64,
    skipped: Counts,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(super) struct Violation {
    pub seed: u64,
    pub step: u32,
    pub text: String,
    pub link: String,
    /// Present if a step checker found it. Every other property is a guarantee.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rule: Option<ViolatedRule>,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(super) struct ViolatedRule {
    pub name: String,
    pub kind: RuleKind,
}

/// What the runs did and found.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub(super) struct Totals {
    pub runs: u64,
    pub steps: u64,
    pub faults: Counts,
    pub commands_acknowledged: u64,
    /// How often each rule decided something.
    pub rules: Counts,
    pub cases: Counts,
    pub hazards: Counts,
    pub properties: BTreeMap<String, Tally>,
    pub runs_without_acknowledgement: u64,
    pub histories_undecided: u64,
    /// Runs that a step checker could not follow to the end.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub runs_undecided: u64,
    /// Present if the subject is a script.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub script: Option<Claims>,
    pub violations: Vec<Violation>,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(super) struct Summary {
    pub check_report: u32,
    pub job: Job,
    pub shard: Option<Shard>,
    /// The seeds that were run, in order. They fall short of the shard's if the check stopped early.
    pub covered: Vec<Range<u64>>,
    pub totals: Totals,
}

pub(super) fn counts<'a>(counts: impl Iterator<Item = (&'a str, u64)>) -> Counts {
    counts.map(|(name, count)| (name.to_owned(), count)).collect()
}

fn is_zero(count: &u64) -> bool {
    *count == 0
}

fn add(total: &mut u64, more: u64) {
    *total = total.saturating_add(more);
}

fn add_all(totals: &mut Counts, more: Counts) {
    more.into_iter().for_each(|(name, count)| add(totals.entry(name).or_default(), count));
}

fn sum(counts: &Counts) -> u64 {
    counts.values().fold(0, |total, count| total.saturating_add(*count))
}

impl Totals {
    /// The part of the totals that an audit has.
    pub(super) fn of(audit: &Audit) -> Totals {
        let properties = audit.properties().map(|(name, tally)| {
            let skipped = counts(tally.skipped.iter().map(|(reason, runs)| (*reason, *runs)));
            (name.to_owned(), Tally { checked: tally.checked, skipped })
        });
        Totals {
            cases: counts(audit.counters()),
            hazards: counts(audit.hazards()),
            properties: properties.collect(),
            runs_without_acknowledgement: audit.runs_without_acknowledgement(),
            runs_undecided: audit.undecided_runs(),
            ..Totals::default()
        }
    }

    /// A pass needs evidence: a run that every checker followed to the end, an acknowledged command, and a run
    /// for each claim of a script.
    pub(super) fn passes(&self) -> bool {
        let is_every_run = |count: u64| count > 0 && count >= self.runs;
        self.violations.is_empty()
            && self.script.as_ref().is_none_or(Claims::have_evidence)
            && !is_every_run(self.runs_undecided)
            && !is_every_run(self.runs_without_acknowledgement)
    }

    /// Adds the totals of later seeds.
    pub(super) fn add(&mut self, more: Totals) {
        add(&mut self.runs, more.runs);
        add(&mut self.steps, more.steps);
        add(&mut self.commands_acknowledged, more.commands_acknowledged);
        add(&mut self.runs_without_acknowledgement, more.runs_without_acknowledgement);
        add(&mut self.histories_undecided, more.histories_undecided);
        add(&mut self.runs_undecided, more.runs_undecided);
        add_all(&mut self.faults, more.faults);
        add_all(&mut self.rules, more.rules);
        add_all(&mut self.cases, more.cases);
        add_all(&mut self.hazards, more.hazards);
        for (name, more) in more.properties {
            let tally = self.properties.entry(name).or_default();
            add(&mut tally.checked, more.checked);
            add_all(&mut tally.skipped, more.skipped);
        }
        if let Some(claims) = more.script {
            self.script.get_or_insert_default().add(claims);
        }
        self.violations.extend(more.violations);
    }

    fn print_audit(&self, output: &mut dyn Write) -> io::Result<()> {
        for (heading, counts) in [
            ("cases exercised:", &self.cases),
            ("hazards (allowed by the protocol, not violations):", &self.hazards),
        ] {
            if !counts.is_empty() {
                writeln!(output, "{heading}")?;
            }
            for (name, amount) in counts {
                writeln!(output, "  {name}: {amount}")?;
            }
        }
        let mut properties: Vec<_> = self.properties.iter().collect();
        properties.sort_by_key(|(name, _)| report_order(name));
        writeln!(output, "properties, in runs:")?;
        for (property, tally) in &properties {
            writeln!(output, "  {property}: {} checked, {} skipped", tally.checked, sum(&tally.skipped))?;
            for (reason, runs) in &tally.skipped {
                writeln!(output, "    {runs} skipped because {reason}")?;
            }
        }
        for (property, tally) in properties.iter().filter(|(_, tally)| tally.checked == 0) {
            let reasons: Vec<&str> = tally.skipped.keys().map(String::as_str).collect();
            writeln!(output, "not checked: {property}, because {}", reasons.join(", or "))?;
        }
        let (silent, runs) = (self.runs_without_acknowledgement, self.runs);
        if silent > 0 {
            writeln!(output, "warning: no command was acknowledged in {silent} of {runs} runs")?;
        }
        if silent > 0 && silent == runs && self.violations.is_empty() {
            writeln!(output, "undecided: a pass needs at least one acknowledged command")?;
        }
        if self.runs_undecided > 0 {
            writeln!(
                output,
                "undecided: a step checker lost track in {} of {runs} runs",
                self.runs_undecided
            )?;
        }
        Ok(())
    }
}

impl Summary {
    /// The seeds that this report was asked to cover.
    pub(super) fn planned(&self) -> Range<u64> {
        self.shard.map_or(self.job.seeds.clone(), |shard| shard.of(&self.job.seeds))
    }

    pub(super) fn print_json(&self, output: &mut dyn Write) -> io::Result<()> {
        writeln!(output, "{}", serde_json::to_string(self)?)
    }

    /// Prints the report as text, and shrinks its first violation.
    pub(super) fn print(&self, lang: Lang, output: &mut dyn Write) -> Result<(), CliError> {
        let (job, totals, seeds) = (&self.job, &self.totals, self.planned());
        writeln!(output, "subject: {}", job.subject)?;
        writeln!(output, "nodes: {}", job.nodes)?;
        writeln!(output, "seeds: {seeds:?}")?;
        if let Some(shard) = self.shard {
            writeln!(output, "shard: {shard} of seeds {:?}", job.seeds)?;
        }
        if job.guarantees_only {
            writeln!(output, "scope: guarantees only")?;
        }
        writeln!(output, "runs: {}", totals.runs)?;
        writeln!(output, "steps: {}", totals.steps)?;
        writeln!(output, "faults: {}", sum(&totals.faults))?;
        for (kind, count) in &totals.faults {
            writeln!(output, "  {kind}: {count}")?;
        }
        for kind in job.fault_kinds.iter().filter(|kind| !totals.faults.contains_key(*kind)) {
            writeln!(output, "  {kind}: 0")?;
        }
        writeln!(output, "commands acknowledged: {}", totals.commands_acknowledged)?;
        writeln!(output, "rules that decided something:")?;
        for rule in &job.rules {
            writeln!(output, "  {rule}: {}", totals.rules.get(rule).unwrap_or(&0))?;
        }
        totals.print_audit(output)?;
        totals.script.iter().try_for_each(|claims| claims.print(output))?;
        writeln!(output, "histories undecided: {}", totals.histories_undecided)?;
        writeln!(output, "violations: {}", totals.violations.len())?;
        for Violation { seed, step, text, link, .. } in &totals.violations {
            writeln!(output, "  seed {seed}, step {step}: {text}")?;
            writeln!(output, "    {link}")?;
        }
        if totals.violations.iter().filter_map(|it| it.rule.as_ref()).any(|rule| rule.kind == RuleKind::Model)
        {
            writeln!(
                output,
                "note: a model rule describes this implementation, so a correct change can violate it; --guarantees-only leaves those out"
            )?;
        }
        match totals.violations.first().filter(|_| !interrupted()) {
            Some(first) => shrink::print_for_check(
                &job.protocol,
                first.seed,
                &first.link,
                job.guarantees_only,
                lang,
                output,
            ),
            None => Ok(()),
        }
    }
}
