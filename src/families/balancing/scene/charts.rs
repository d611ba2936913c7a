//! What the picture's charts and queues have in common.

use lamplight_protocol::load::Job;
use lamplight_scene::chart::Series;
use lamplight_scene::model::Tone;
use lamplight_sim::Cluster;

use crate::protocol::metrics::SECOND_US;
use crate::protocol::server::Work;
use crate::protocol::{AttemptKind, Balancing, Options, Summary};

pub(super) const WINDOW_US: u64 = 20_000_000;

/// The whole seconds on a chart's time axis that have passed, in µs.
pub(super) fn seconds(now_us: u64) -> impl Iterator<Item = u64> {
    let first = now_us.saturating_sub(WINDOW_US).div_ceil(SECOND_US).max(1);
    (first..=now_us / SECOND_US).map(|second| second * SECOND_US)
}

/// A line through the summaries that the headline has shown, so that the two always agree.
pub(super) fn summarized(
    cluster: &Cluster<Balancing>,
    label: &str,
    tone: Tone,
    read: fn(Summary) -> Option<u32>,
) -> Series {
    let value = |at_us| read(cluster.monitor().metrics().summary(at_us)).map(i64::from);
    Series::new(label, tone, seconds(cluster.now_us()).map(|at_us| (at_us, value(at_us))))
}

/// Requests per second that all servers can execute at normal speed.
pub(super) fn capacity(options: &Options, nodes: u16) -> u64 {
    options.servers(nodes).len() as u64 * u64::from(options.slots) * 1_000_000 / options.service_us.max(1)
}

/// A job has the color of its message, or is red if its balancer no longer waits for it.
pub(super) fn tone(job: &Job<Work>, cluster: &Cluster<Balancing>) -> Tone {
    let Work { balancer, attempt, kind, .. } = job.work;
    let call = cluster.node(balancer).and_then(|node| node.balancer()?.calls.get(&attempt.request));
    let is_awaited =
        call.is_some_and(|call| call.attempts.iter().flatten().any(|it| it.number == attempt.number));
    match kind {
        _ if !is_awaited => Tone::Bad,
        AttemptKind::First => Tone::Member,
        AttemptKind::Retry => Tone::Contender,
        AttemptKind::Hedge => Tone::Leader,
    }
}
