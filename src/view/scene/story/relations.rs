//! Finds the steps that relate to a step: its causes, its consequences, and the messages beside it.

use super::log::{Log, Record, Trigger};

/// How many steps ahead the consequences of a step are looked for.
pub(super) const CONSEQUENCE_STEPS: usize = 400;
/// A crash is about what its node did in this many steps of its own before it.
const STEPS_BEFORE_CRASH: usize = 3;
/// How many of a node's steps count as recent.
pub(super) const RECENT_STEPS: usize = 12;
/// Bounds a chain that has no messages, such as a timer that sets itself.
const CHAIN_STEPS_MAX: usize = 40;

/// A step and its chain of causes, latest first.
pub(super) fn causes(log: &Log, index: u32) -> impl Iterator<Item = &Record> {
    std::iter::successors(log.get(index), |record| log.get(record.cause?)).take(CHAIN_STEPS_MAX)
}

/// The last few steps of a fault's node, latest first.
pub(super) fn steps_before<'a>(log: &'a Log, fault: &'a Record) -> impl Iterator<Item = &'a Record> {
    let earlier = log.records.iter().rev().skip_while(|record| record.index >= fault.index);
    let own = earlier.take(CONSEQUENCE_STEPS).filter(|record| record.party == fault.party);
    own.take_while(|record| !matches!(record.trigger, Trigger::Fault(_))).take(STEPS_BEFORE_CRASH)
}

/// Whether a step is more than bookkeeping.
pub(super) fn is_telling(record: &Record) -> bool {
    record.weight >= 5 && record.trigger != Trigger::Message { is_heartbeat: true }
}

/// The arrivals of what a step sent, at once or after its fsync.
pub(super) fn deliveries(log: &Log, index: u32) -> impl Iterator<Item = u32> {
    let is_its_own = move |cause: u32| {
        let synced = log.get(cause).filter(|record| record.trigger == Trigger::Synced);
        cause == index || synced.is_some_and(|record| record.cause == Some(index))
    };
    let later = log.since(index).iter().take(CONSEQUENCE_STEPS);
    later
        .filter(move |record| record.is_drawable() && record.cause.is_some_and(is_its_own))
        .map(|it| it.index)
}

/// A recent message of the same kind and route as that of this step. Rules about duplicates and order concern both.
pub(super) fn predecessor(log: &Log, index: u32) -> Option<u32> {
    let step = log
        .get(index)
        .filter(|it| it.trigger == Trigger::Message { is_heartbeat: false } && !it.is_internal)?;
    let label = |record: &Record| Some((record.kind, log.get(record.cause?)?.party));
    log.own_before(step).take(RECENT_STEPS).find(|it| label(it) == label(step)).map(|it| it.index)
}

/// The arrival of a step's slowest message, and the sending and arrival of the last message that overtakes it.
pub(super) fn overtaking(log: &Log, sender: u32) -> impl Iterator<Item = u32> {
    let arrivals = || log.since(sender).iter().take(CONSEQUENCE_STEPS).filter(|record| record.is_drawable());
    let slowest = arrivals().rfind(|record| record.cause == Some(sender));
    let origin = |record: &Record| log.get(record.cause?)?.party;
    let faster = slowest.and_then(|slowest| {
        arrivals().rfind(|it| {
            (origin(it), it.party) == (origin(slowest), slowest.party)
                && it.cause > slowest.cause
                && it.index < slowest.index
        })
    });
    [faster, slowest].into_iter().flatten().map(|record| record.index).chain(faster.and_then(|it| it.cause))
}

/// The last arrival of a request from the client of this response, before it.
pub(super) fn request_of(log: &Log, response: &Record) -> Option<u32> {
    let earlier = log.records.iter().rev().skip_while(|record| record.index >= response.index);
    let mut requests = earlier.filter(|record| record.trigger == Trigger::Request);
    let client = |request: &Record| log.get(request.cause?)?.party;
    requests.find(|request| client(request) == response.party).map(|request| request.index)
}

/// For each client that is still waiting, the last arrival of its request.
pub(super) fn unanswered_requests(log: &Log) -> impl Iterator<Item = u32> {
    let mut settled = Vec::new();
    log.records.iter().rev().filter_map(move |record| {
        let client = match record.trigger {
            Trigger::Response { is_final: true } => record.party,
            Trigger::Request => log.get(record.cause?)?.party,
            _ => return None,
        };
        let is_latest = !settled.contains(&client);
        settled.extend(is_latest.then_some(client));
        (is_latest && record.trigger == Trigger::Request).then_some(record.index)
    })
}
