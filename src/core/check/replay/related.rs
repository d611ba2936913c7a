//! The few operations that make a history wrong.

use crate::check::history::OperationOf;
use crate::check::{Checkable, Judgement};
use crate::sim::ClusterSetup;

/// The longest history that is judged again for each of its operations.
const REJUDGED_MAX: usize = 256;
/// The most operations that are named.
const OPERATIONS_MAX: usize = 8;

/// The steps before `last` of the requests and responses that contradict each other. `history` ends with the response at
/// step `last`, which makes it wrong for the reason `evidence`.
pub(super) fn steps<P: Checkable>(
    setup: &ClusterSetup<P>,
    judge: &P::Judge,
    mut history: Vec<OperationOf<P>>,
    last: u32,
    evidence: &str,
) -> Vec<u32> {
    let response = |operation: &OperationOf<P>| operation.answered.as_ref().map(|(step, _)| *step);
    let wrong = history.iter().find(|operation| response(operation) == Some(last)).map(|found| found.asked);
    let annotations = P::annotate(setup, judge, &history);
    let mut requests = annotations.contradiction;
    let stale = annotations.stale_reads.iter().filter(|stale| Some(stale.read) == wrong && !stale.is_allowed);
    requests.extend(stale.map(|stale| stale.write));
    if requests.is_empty() && history.len() <= REJUDGED_MAX {
        // An unknown response can only allow more, so an operation is unrelated if the same finding remains without its own.
        for at in 0..history.len() {
            let Some(answered) = history.get_mut(at).and_then(|operation| operation.answered.take()) else {
                continue;
            };
            if !matches!(P::judge_run(setup, judge, &history), Judgement::Broken(why) if why == evidence)
                && let Some(operation) = history.get_mut(at)
            {
                operation.answered = Some(answered);
                requests.push(operation.asked);
            }
        }
    }
    requests.extend(wrong);
    let related = history.iter().rev().filter(|operation| requests.contains(&operation.asked));
    let steps =
        related.take(OPERATIONS_MAX).flat_map(|operation| [Some(operation.asked), response(operation)]);
    let mut steps: Vec<u32> = steps.flatten().filter(|step| *step < last).collect();
    steps.sort_unstable();
    steps
}
