//! Finds the steps that concern the same key, transaction or log entry as a failure.
//!
//! Recorded causes lead from a message to its sender, but not from a read to the write that it saw. Topics stand in for
//! those missing links.

use super::anchors::Goals;
use super::hints::Topic;
use super::log::Log;
use super::relations::causes;

/// How far back along its causes a step without topics looks for some.
const CAUSES_MAX: usize = 4;

/// The topics of a step, or else those of its nearest cause that has any.
pub(super) fn of_step(log: &Log, index: u32) -> Vec<&Topic> {
    let own =
        |index| Vec::from_iter(log.topics.iter().filter(|(at, _)| *at == index).map(|(_, topic)| topic));
    causes(log, index).take(CAUSES_MAX).map(|it| own(it.index)).find(|it| !it.is_empty()).unwrap_or_default()
}

/// The steps that concern a story's failures.
pub(super) fn of_failure(log: &Log, goals: &Goals) -> Vec<u32> {
    // A read that only reveals an earlier failure is about something else, such as its own transaction.
    let reveals = !goals.failures.is_empty() && log.get(goals.end).is_some_and(|it| it.is_client());
    let end = (!goals.is_deadline && !reveals).then_some(&goals.end);
    let responses =
        goals.related.iter().filter_map(|index| log.get(*index).filter(|it| it.is_arrival())?.cause);
    let turns = end.into_iter().chain(&goals.failures).copied().chain(responses);
    steps(log, &Vec::from_iter(turns.flat_map(|index| of_step(log, index))))
}

/// The steps that have one of these topics, latest first.
pub(super) fn steps(log: &Log, wanted: &[&Topic]) -> Vec<u32> {
    let sharing = log.topics.iter().rev().filter(|(_, topic)| wanted.contains(&topic));
    let mut steps = Vec::from_iter(sharing.map(|(index, _)| *index));
    steps.dedup();
    steps
}
