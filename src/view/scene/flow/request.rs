//! Traces a client's request through the causes that a recording knows.
//!
//! A client has one request outstanding at a time. So a request is all of the client's steps from its first attempt to
//! the final response.

use crate::draw::diagram::RequestPath;
use crate::portray::Portray;
use crate::sim::Recording;
use crate::sim::cluster::kind_code;
use crate::sim::recording::StepInfo;

/// How far any search goes, in steps. The diagram repeats them while a run plays.
const STEPS_MAX: u32 = 20_000;

/// The request that the step before a cursor position belongs to. For any other step, it is the latest request that was
/// sent before it, or else the first one after it.
pub(super) fn path<P: Portray>(recording: &Recording<P>, cursor: u32) -> Option<RequestPath> {
    let cursor = cursor.min(recording.steps());
    let is_attempt = |info: &StepInfo| info.kind == kind_code::ASK;
    let attempt = cursor
        .checked_sub(1)
        .and_then(|index| causes(recording, index).take_while(|info| !is_timer(info)).find(is_attempt))
        .or_else(|| before(recording, cursor).find(is_attempt))
        .or_else(|| after(recording, cursor).find(is_attempt))?;
    let first = first_attempt(recording, attempt);
    let client = first.party?;
    let mut own = Vec::new();
    for info in after(recording, first.index).filter(|info| info.party == Some(client)) {
        own.push(info);
        if info.flags.is_done() {
            break;
        }
    }
    let response = own.last().filter(|info| info.flags.is_done());
    let mut steps: Vec<u32> = own.iter().filter(|info| is_attempt(info)).map(|info| info.index).collect();
    // A response may be caused by a batch or a timer instead of the request, so the attempts are traced forward too.
    let end = response.map_or(u32::MAX, |response| response.index);
    for info in after(recording, first.index).take_while(|info| info.index < end) {
        let is_wanted = if response.is_some() { info.kind == kind_code::REQUEST } else { !is_timer(&info) };
        if is_wanted
            && info.cause.is_some_and(|cause| steps.binary_search(&cause).is_ok())
            && let Err(at) = steps.binary_search(&info.index)
        {
            steps.insert(at, info.index);
        }
    }
    for answer in own.iter().filter(|info| info.kind == kind_code::ANSWER) {
        steps.extend(
            causes(recording, answer.index).map(|info| info.index).take_while(|at| *at >= first.index),
        );
    }
    steps.sort_unstable();
    steps.dedup();
    let is_first = |info: &StepInfo| is_attempt(info) && earlier_attempts(recording, *info).next().is_none();
    Some(RequestPath {
        client,
        steps: steps.into_iter().map(|index| index + 1).collect(),
        sent_us: first.time_us,
        answered_us: response.map(|response| response.time_us),
        previous: before(recording, first.index).find(is_first).map(|info| info.index + 1),
        next: after(recording, first.index + 1).find(is_first).map(|info| info.index + 1),
    })
}

fn is_timer(info: &StepInfo) -> bool {
    (kind_code::TIMER..kind_code::SYNCED).contains(&info.kind)
}

fn first_attempt<P: Portray>(recording: &Recording<P>, attempt: StepInfo) -> StepInfo {
    earlier_attempts(recording, attempt).last().unwrap_or(attempt)
}

/// The earlier attempts of the same request, latest first.
fn earlier_attempts<P: Portray>(
    recording: &Recording<P>,
    attempt: StepInfo,
) -> impl Iterator<Item = StepInfo> {
    before(recording, attempt.index)
        .filter(move |info| info.party == attempt.party)
        .take_while(|info| !info.flags.is_done())
        .filter(|info| info.kind == kind_code::ASK)
}

/// A step and its causes, latest first.
fn causes<P: Portray>(recording: &Recording<P>, index: u32) -> impl Iterator<Item = StepInfo> {
    std::iter::successors(recording.info(index), |info| recording.info(info.cause?)).take(STEPS_MAX as usize)
}

/// The steps before this one, latest first.
fn before<P: Portray>(recording: &Recording<P>, index: u32) -> impl Iterator<Item = StepInfo> {
    (index.saturating_sub(STEPS_MAX)..index).rev().filter_map(|index| recording.info(index))
}

/// This step and those after it.
fn after<P: Portray>(recording: &Recording<P>, index: u32) -> impl Iterator<Item = StepInfo> {
    recording.infos(index).take(STEPS_MAX as usize)
}
