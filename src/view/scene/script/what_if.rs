//! Tries a script's `whatif` block on a fork after each step that it covers.

use std::ops::RangeInclusive;

use lamplight_scenario::script::{Guide, ScriptError, Trial, VerdictId, WhatIf};

use super::machine::Started;
use crate::lang::Lang;
use crate::say;
use crate::workbench::Workbench;

/// A verdict, and the cursor position on a fork at which it is found.
pub(crate) type PlacedVerdict = (u32, VerdictId);

/// A block with the run that it forks.
pub(crate) struct Forks {
    pub(crate) block: WhatIf,
    /// The cursor positions at which it forks.
    pub(crate) cursors: RangeInclusive<u32>,
    base: Started,
    /// For each of those positions, the verdict of each row that has one. `None` if the block exceeds its budget.
    verdicts: std::cell::OnceCell<Option<Vec<Vec<VerdictId>>>>,
}

/// One way through the block, from one cursor position.
struct Attempt {
    fork: Started,
    /// What it has found in each row that it has reached.
    rows: Vec<Option<Finding>>,
    /// About how many steps it has simulated.
    work: u32,
}

/// What one way through the block has found in a row, and at which cursor position.
#[derive(Clone, Copy)]
struct Finding {
    verdict: Option<VerdictId>,
    cursor: u32,
}

impl Forks {
    /// `None` if the run has not reached the block.
    pub(super) fn new(block: WhatIf, guide: &Guide, run: &Started) -> Option<Forks> {
        let (from, to) = (guide.stops.get(block.from_stop)?.step, guide.stops.get(block.to_stop)?.step);
        Some(Forks { block, cursors: from + 1..=to, base: run.fork(to), verdicts: Default::default() })
    }

    /// They are computed when they are first needed, because only a tour shows them.
    pub(crate) fn verdicts(&self) -> &[Vec<VerdictId>] {
        self.verdicts_within_budget().unwrap_or_default()
    }

    /// Runs the forks, unless they exceed the block's budget.
    pub(crate) fn error(&self, lang: Lang) -> Option<ScriptError> {
        self.verdicts_within_budget().is_none().then(|| self.block.budget_error(lang))
    }

    fn verdicts_within_budget(&self) -> Option<&[Vec<VerdictId>]> {
        let mut work = 0;
        let all = || self.cursors.clone().map(|cursor| self.judge(cursor, &mut work)).collect();
        self.verdicts.get_or_init(all).as_deref()
    }

    /// Tells the author if some forks end without a verdict, which leaves a hole in the strip.
    pub(crate) fn hint(&self, lang: Lang) -> Option<String> {
        let cells = self.cursors.clone().zip(self.verdicts());
        let undecided = Vec::from_iter(cells.filter(|(_, verdicts)| verdicts.is_empty()));
        let ((first, _), count) = (undecided.first()?, undecided.len());
        let (line, all) = (self.block.line, self.verdicts().len());
        Some(say!(
            lang,
            "Line {line}: no `outcome` holds after {count} of the {all} steps that this `whatif` covers, first after step {first}. Add an outcome, or wait longer before them.",
            "第 {line} 行：这个 `whatif` 覆盖 {all} 步，其中 {count} 步之后没有任何 `outcome` 成立，最早是第 {first} 步。请增加一个 outcome，或在它们之前等待更久。"
        ))
    }

    /// A row has a verdict only if every alternative has one there. An alternative that is impossible has none.
    /// Adds to `work`, and returns `None` once that exceeds the budget.
    fn judge(&self, cursor: u32, work: &mut u32) -> Option<Vec<VerdictId>> {
        let rows_of = |trial: &Trial| {
            let attempt = self.attempt(cursor, trial);
            *work = work.saturating_add(attempt.work);
            self.block.affords(*work).then_some(attempt.rows)
        };
        let found: Vec<_> = self.block.trials(cursor).iter().map(rows_of).collect::<Option<_>>()?;
        let of_row = |row: usize| {
            let all: Vec<VerdictId> =
                found.iter().map(|rows| (*rows.get(row)?)?.verdict).collect::<Option<_>>()?;
            let first = *all.first()?;
            if all.iter().all(|other| *other == first) {
                return Some(first);
            }
            Some(VerdictId { row, place: self.block.rows.get(row)?.iter().position(|it| it.varies)? })
        };
        let mut verdicts: Vec<VerdictId> = (0..self.block.rows.len()).filter_map(of_row).collect();
        // A later row adds nothing if it repeats the first.
        verdicts.dedup_by_key(|id| self.block.verdict(*id).map(|verdict| verdict.label.get(Lang::En)));
        Some(verdicts)
    }

    fn attempt(&self, cursor: u32, trial: &Trial) -> Attempt {
        let mut fork = self.base.fork(cursor);
        let outcome = trial.plan.run(fork.as_mut(), None, Lang::En);
        let mut rows: Vec<Option<Finding>> = vec![None; self.block.rows.len()];
        for (statement, id) in &trial.checks {
            let seen = outcome.observations.iter().find(|seen| seen.statement == *statement);
            if let Some((seen, row)) = seen.zip(rows.get_mut(id.row)) {
                let finding = row.get_or_insert(Finding { verdict: None, cursor: seen.step });
                finding.verdict = finding.verdict.or(seen.is_met.then_some(*id));
            }
        }
        Attempt { fork, rows, work: outcome.work }
    }

    /// The fork of the first alternative at one of the cells, and its verdicts.
    pub(crate) fn run(&self, cell: usize) -> Option<(Box<dyn Workbench>, Vec<PlacedVerdict>)> {
        let cursor = self.cursors.clone().nth(cell)?;
        let ids = self.verdicts().get(cell)?;
        let Attempt { fork, rows, .. } = self.attempt(cursor, self.block.trials(cursor).first()?);
        let place = |id: &VerdictId| Some(((*rows.get(id.row)?)?.cursor, *id));
        let verdicts = ids.iter().filter_map(place).collect();
        let mut run = fork.finish(Vec::new(), None);
        run.seek(cursor);
        Some((run, verdicts))
    }
}
