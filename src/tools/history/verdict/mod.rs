//! Decides whether a history is linearizable, one key at a time.
//!
//! One key can take hours while another fails at once. So all keys are searched in rounds with a growing limit, and the
//! first round that finds a contradiction is the last.

mod minimize;
mod model;
mod register;
mod search;
mod stale;

use self::register::Register;
use self::search::{Budget, Found, Search};
use crate::history::{History, Operation};

/// Work that is not charged to the budget, so that length alone never leaves a history undecided.
const FREE_WORK_PER_OPERATION: usize = 32;
const GROWTH: usize = 4;
/// How many operations of unknown outcome stay open in the attempts to find an order quickly.
const OPEN_UNKNOWNS: [usize; 2] = [3, 24];

pub(crate) enum Verdict<'a> {
    Linearizable,
    Contradiction(Contradiction<'a>),
    Undecided { keys: Vec<usize>, limit: Limit },
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Limit {
    Budget,
    /// More operations are open at once than the checker can track.
    Concurrency,
}

pub(crate) struct Contradiction<'a> {
    /// The operation whose result no order explains.
    pub culprit: &'a Operation,
    /// The operations that completed before it and rule its result out.
    pub others: Vec<&'a Operation>,
    pub reason: Reason,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Reason {
    /// Nothing could have written the value that the culprit saw.
    Unwritten,
    /// The one other operation shows that this value was gone.
    Stale,
    /// These results conflict, whichever of the remaining writes took effect.
    Conflict,
    /// These results conflict, given the results before them.
    Prefix,
}

pub(crate) fn decide(history: &History, budget: u32) -> Verdict<'_> {
    let mut budget =
        Budget((budget as usize).saturating_add(history.operations.len() * FREE_WORK_PER_OPERATION));
    let mut open = Register::all(history);
    let mut crowded = Vec::new();
    let mut effort = GROWTH;
    while !open.is_empty() && budget.0 > 0 {
        let (mut refuted, mut unfinished) = (Vec::new(), Vec::new());
        for register in open {
            let work_max = effort.saturating_mul(register.operations.len() + 16);
            match attempt(&register, work_max, &mut budget) {
                Found::Order => {}
                Found::Contradiction(culprit) => refuted.push((culprit, register, work_max)),
                Found::Nothing(Limit::Budget) => unfinished.push(register),
                Found::Nothing(Limit::Concurrency) => crowded.push(register.key),
            }
        }
        if let Some((culprit, register, work_max)) =
            refuted.into_iter().min_by_key(|(culprit, ..)| culprit.deadline())
        {
            let stale = stale::all(&register).find(|found| found.culprit.deadline() == culprit.deadline());
            return Verdict::Contradiction(
                stale.unwrap_or_else(|| minimize::explain(&register, culprit, work_max)),
            );
        }
        open = unfinished;
        effort = effort.saturating_mul(GROWTH);
    }
    let limit = if open.is_empty() { Limit::Concurrency } else { Limit::Budget };
    let keys = Vec::from_iter(open.iter().map(|register| register.key).chain(crowded));
    if keys.is_empty() { Verdict::Linearizable } else { Verdict::Undecided { keys, limit } }
}

/// The exact search and, if it gives up, two incomplete methods: one can only refute, and one can only confirm.
fn attempt<'a>(register: &Register<'a>, work_max: usize, budget: &mut Budget) -> Found<'a> {
    let search = Search::whole(register);
    let mut limit = match search.run(work_max, budget) {
        Found::Nothing(limit) => limit,
        decided => return decided,
    };
    if let Some(found) = stale::all(register).min_by_key(|found| found.culprit.deadline()) {
        return Found::Contradiction(found.culprit);
    }
    for narrowed in OPEN_UNKNOWNS.into_iter().filter_map(|open| search.with_open_unknowns(open)) {
        match narrowed.run(work_max, budget) {
            Found::Order => return Found::Order,
            Found::Nothing(Limit::Budget) => limit = Limit::Budget,
            Found::Nothing(Limit::Concurrency) | Found::Contradiction(_) => {}
        }
    }
    Found::Nothing(limit)
}

#[cfg(test)]
mod tests;
