//! Reduces a contradiction to a few results that conflict whatever the other operations returned.

use super::register::Register;
use super::search::{Budget, Found, Search};
use super::{Contradiction, Reason};
use crate::history::Operation;

const WORK_MAX: usize = 1_000_000;
const ATTEMPT_WORK_MAX: usize = 20_000;
/// How many of the results before the culprit's are tried, in turn.
const WINDOWS: [usize; 10] = [0, 1, 2, 4, 8, 16, 32, 64, 128, 512];
/// More operations than this explain nothing to a reader.
const OTHERS_MAX: usize = 16;

/// `work_max` is the limit under which the culprit was found.
pub(super) fn explain<'a>(
    register: &Register<'a>,
    culprit: &'a Operation,
    work_max: usize,
) -> Contradiction<'a> {
    if let Some(others) = conflict(register, culprit) {
        return Contradiction { culprit, others, reason: Reason::Conflict };
    }
    let blamed = Search::whole(register).blamed(work_max).into_iter().rev();
    let others = blamed.filter(|other| other.deadline() != culprit.deadline()).take(OTHERS_MAX).collect();
    Contradiction { culprit, others, reason: Reason::Prefix }
}

fn conflict<'a>(register: &Register<'a>, culprit: &'a Operation) -> Option<Vec<&'a Operation>> {
    let mut budget = Budget(WORK_MAX);
    let mut conflicts = |others: &[&Operation]| {
        let search = Search::relaxed(register, &[others, &[culprit]].concat());
        matches!(search.run(ATTEMPT_WORK_MAX, &mut budget), Found::Contradiction(_))
    };
    let mut earlier = Vec::from_iter(
        register.operations.iter().copied().filter(|other| other.deadline() < culprit.deadline()),
    );
    earlier.sort_by_key(|other| other.deadline());
    let mut windows = WINDOWS.iter().filter_map(|size| earlier.get(earlier.len().saturating_sub(*size)..));
    let mut others = windows.find(|window| conflicts(window))?.to_vec();
    let mut chunk = others.len();
    while chunk > 1 {
        chunk = chunk.div_ceil(2);
        let mut at = 0;
        while at < others.len() {
            let mut fewer = others.clone();
            fewer.drain(at..others.len().min(at + chunk));
            if conflicts(&fewer) {
                others = fewer;
            } else {
                at += chunk;
            }
        }
    }
    (others.len() <= OTHERS_MAX).then_some(others)
}
