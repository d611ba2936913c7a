//! The database reveals no row and no log position before it is durable, and every write to a disk precedes its sync.

use std::collections::BTreeMap;

use lamplight_check::step_checker::StepChecker;
use lamplight_check::{Replacement, evidence};
use lamplight_protocol::{EffectBody, NodeId};
use lamplight_sim::{Cluster, Step};

use crate::protocol::{Cache, Key, Message, Record, Row};

#[derive(Default)]
pub(super) struct DurabilityChecker {
    /// The node whose disk holds commits.
    database: Option<NodeId>,
    versions: BTreeMap<Key, u32>,
    position: u64,
}

impl StepChecker<Cache> for DurabilityChecker {
    fn rule(&self) -> lamplight_check::rule::CheckedRule {
        lamplight_check::rule::CheckedRule::model("cache/durability")
    }

    fn checks_disks(&self) -> bool {
        true
    }

    fn durable(&mut self, node: NodeId, record: &Record) {
        if let Record::Commit(position, key, row) = *record {
            self.database = Some(node);
            self.versions.insert(key, row.version);
            self.position = self.position.max(position);
        }
    }

    fn replaced(&mut self, node: NodeId, _: Replacement) {
        if self.database == Some(node) {
            (self.versions, self.position) = (BTreeMap::new(), 0);
        }
    }

    fn step(&mut self, _: &Cluster<Cache>, step: &Step<'_, Cache>) -> Option<String> {
        let node = step.party?.node()?;
        let bodies = || step.effects.iter().map(|effect| &effect.body);
        let mut after_sync = bodies().skip_while(|body| !matches!(body, EffectBody::Sync { .. }));
        if after_sync.any(|body| matches!(body, EffectBody::Append { .. } | EffectBody::Rewrite { .. })) {
            return Some(evidence!(
                "{node} starts a sync before the write that it should cover",
                "{node} 在写入之前就发起了本应覆盖该写入的 fsync"
            ));
        }
        self.database.filter(|database| *database == node)?;
        let judge = |key: Key, row: Row| {
            let durable = self.versions.get(&key).copied().unwrap_or(0);
            (row.version > durable).then(|| match durable {
                0 => evidence!(
                    "{node} reveals {key} {row}, but no version of it is durable",
                    "{node} 对外给出了 {key} {row}，但该行没有任何版本已持久化"
                ),
                _ => evidence!(
                    "{node} reveals {key} {row}, but only v{durable} is durable",
                    "{node} 对外给出了 {key} {row}，但已持久化的只有 v{durable}"
                ),
            })
        };
        bodies().find_map(|body| match body {
            EffectBody::Send { message: Message::Row(_, key, row, _), .. } => judge(*key, *row),
            EffectBody::Send { message: Message::Rows(_, rows), .. } => {
                rows.iter().find_map(|(key, row)| judge(*key, *row))
            }
            EffectBody::Send { message: Message::Invalidate(position, _), .. }
                if *position > self.position =>
            {
                Some(evidence!(
                    "{node} invalidates up to position {position}, but only {} is durable",
                    "{node} 发出了截至位置 {position} 的失效通知，但日志只持久化到位置 {}",
                    self.position
                ))
            }
            _ => None,
        })
    }
}
