//! An operator's settings take effect on the role that they are for, reach the disk, and return after a restart.

use lamplight_check::evidence_word;
use lamplight_protocol::{EffectBody, NodeId, wal};
use lamplight_sim::Cluster;

use super::obligations::{Turn, Verdict};
use crate::protocol::{Balancing, Operation, Options, Settings};

/// The last record on the disk. The options apply at the first start, and if the disk was lost or damaged.
pub(super) fn at_start(node: NodeId, cluster: &Cluster<Balancing>) -> Settings {
    let options = &cluster.setup().options;
    let configured = Settings {
        rate: options.rate,
        timeout_us: options.timeout_us,
        retries: options.retries,
        budget_percent: options.retry_budget_percent,
        slow_percent: 100,
        is_warm: false,
    };
    match cluster.host(node) {
        Some(host) if host.life > 1 || host.disk.harms() > 0 => {
            wal::recover::<Settings>(&host.disk.bytes()).records.pop().unwrap_or(configured)
        }
        _ => Settings { is_warm: options.warmup_us > 0 && node.0 > options.balancers, ..configured },
    }
}

pub(super) fn apply(operation: Operation, node: NodeId, options: &Options, settings: &mut Settings) {
    let (is_source, is_server) = (node.0 == 0, node.0 > options.balancers);
    let is_balancer = !is_source && !is_server;
    match operation {
        Operation::Rate(rate @ 0..=10_000) if is_source => settings.rate = rate,
        Operation::Timeout(ms @ 1..=60_000) if is_balancer => settings.timeout_us = u64::from(ms) * 1_000,
        Operation::Retries(retries @ 0..=10) if is_balancer => settings.retries = retries,
        Operation::Budget(percent @ 0..=100) if is_balancer => settings.budget_percent = percent,
        Operation::Slow(percent @ 1..=100_000) if is_server => settings.slow_percent = percent,
        _ => {}
    }
}

pub(super) fn must_be_saved(before: Settings, turn: &mut Turn<'_>) -> Verdict {
    if turn.settings != before {
        turn.must_emit(
            EffectBody::Rewrite { records: vec![turn.settings] },
            evidence_word!("its settings have changed", "它的设置已改变"),
        )?;
        let is_synced =
            matches!(turn.effects.last(), Some(last) if matches!(last.body, EffectBody::Sync { .. }));
        turn.take(|body| matches!(body, EffectBody::Sync { .. }).then_some(()))
            .filter(|()| is_synced)
            .ok_or(evidence_word!("does not sync its settings after writing them", "写入设置之后没有同步"))?;
    }
    Ok(())
}
