//! The causality of a step: what led to it, and what came of it.

use super::model::Cone;
use crate::protocol::Participant;
use crate::sim::Recording;
use crate::sim::cluster::kind_code;

/// The longest past that is followed, in causes.
const PAST_MAX: usize = 4_096;

/// How far ahead the future is followed, in steps.
const FUTURE_STEPS_MAX: usize = 20_000;

/// The past and the future of a step, given by its cursor position, along the causes that the recording knows: who
/// sent the message, who set the timer.
pub fn cone<P: Participant>(recording: &Recording<P>, cursor: u32) -> Cone {
    let Some(index) = cursor.checked_sub(1) else { return Cone::default() };
    let cause_of = |index: &u32| recording.info(*index)?.cause;
    let mut past: Vec<u32> =
        std::iter::successors(Some(index), cause_of).take(PAST_MAX).map(|index| index + 1).collect();
    past.reverse();
    // Causes come before what they cause, so one pass finds all that follows, and the list stays sorted.
    let mut future = vec![cursor];
    for info in recording.infos(cursor).take(FUTURE_STEPS_MAX) {
        if info.cause.is_some_and(|cause| future.binary_search(&(cause + 1)).is_ok()) {
            future.push(info.index + 1);
        }
    }
    Cone { past, future }
}

/// The causes of a step, itself first. A timer that sets itself anew whenever it runs out, as that of a heartbeat does,
/// would fill the whole chain: only the last of these steps is in it, with how many came before.
pub fn chain<P: Participant>(
    recording: &Recording<P>,
    last: Option<u32>,
    length_max: usize,
) -> Vec<(u32, u32)> {
    let mut chain = Vec::new();
    let mut next = last;
    while let Some(index) = next.filter(|_| chain.len() < length_max) {
        let (first, earlier) = first_round(recording, index);
        chain.push((index, earlier));
        next = recording.info(first).and_then(|info| info.cause);
    }
    chain
}

/// The step in which the timer that runs out in this one ran out for the first time, and how many times that is ago.
fn first_round<P: Participant>(recording: &Recording<P>, index: u32) -> (u32, u32) {
    let timer_of = |index: u32| {
        let info = recording.info(index)?;
        (kind_code::TIMER..kind_code::SYNCED)
            .contains(&info.kind)
            .then_some((info.party, info.kind, info.cause))
    };
    let (mut first, mut earlier) = (index, 0);
    while let Some((party, kind, Some(cause))) = timer_of(first)
        && timer_of(cause).is_some_and(|(other, before, _)| (other, before) == (party, kind))
        && earlier < PAST_MAX as u32
    {
        (first, earlier) = (cause, earlier + 1);
    }
    (first, earlier)
}
