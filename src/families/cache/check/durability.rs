//! The database reveals no row and no log position before it is durable, and keeps each revealed row on its disk.
//! It keeps each invalidation until every cache node has acknowledged it.

use std::collections::{BTreeMap, BTreeSet};

use lamplight_check::rule::CheckedRule;
use lamplight_check::step_checker::StepChecker;
use lamplight_check::{Replacement, evidence};
use lamplight_protocol::{EffectBody, NodeId};
use lamplight_sim::{Cluster, Step};

use super::rule_names::DURABILITY;
use crate::protocol::{Cache, Invalidation, Key, Message, Record, Row};

#[derive(Default)]
pub(super) struct DurabilityChecker {
    /// The node whose disk holds commits.
    database: Option<NodeId>,
    versions: BTreeMap<Key, u32>,
    /// Every key, version and value that has been durable. The simulator's limit on steps bounds them.
    rows: BTreeSet<(Key, u32, u16)>,
    position: u64,
    /// The latest version of each row in a response, since the last disk fault.
    revealed: BTreeMap<Key, u32>,
    is_rewritten: bool,
    /// The highest log position that each cache node has acknowledged.
    acknowledged: BTreeMap<u16, u64>,
}

impl StepChecker<Cache> for DurabilityChecker {
    fn rule(&self) -> CheckedRule {
        DURABILITY
    }

    fn checks_disks(&self) -> bool {
        true
    }

    fn durable(&mut self, node: NodeId, record: &Record) {
        if let Record::Commit(position, key, row) = *record {
            self.database = Some(node);
            self.versions.insert(key, row.version);
            self.rows.insert((key, row.version, row.value));
            self.position = self.position.max(position);
        }
    }

    fn replaced(&mut self, node: NodeId, cause: Replacement) {
        if self.database == Some(node) {
            (self.versions, self.position) = (BTreeMap::new(), 0);
            self.is_rewritten = cause == Replacement::Rewritten;
            if !self.is_rewritten {
                self.revealed.clear();
                self.rows.clear();
            }
        }
    }

    fn step(&mut self, cluster: &Cluster<Cache>, step: &Step<'_, Cache>) -> Option<String> {
        let node = step.party?.node()?;
        for effect in step.effects {
            if let EffectBody::Send { message: Message::Invalidated(position), .. } = effect.body {
                let known = self.acknowledged.entry(node.0).or_default();
                *known = position.max(*known);
            }
        }
        self.database.filter(|database| *database == node)?;
        // The monitor relies on this position.
        let (setup, invalidated) =
            (cluster.setup(), cluster.node(node).and_then(Cache::database).map_or(0, |it| it.invalidated()));
        let is_behind = |cache: &u16| self.acknowledged.get(cache).unwrap_or(&0) < &invalidated;
        if setup.options.invalidates(Invalidation::CommitLog)
            && let Some(cache) = setup.options.caches(setup.nodes).find(is_behind).map(NodeId)
        {
            return Some(evidence!(
                "{node} drops the invalidations up to position {invalidated}, which {cache} has not acknowledged",
                "{node} 丢弃了截至位置 {invalidated} 的失效通知，但 {cache} 尚未确认"
            ));
        }
        if std::mem::take(&mut self.is_rewritten)
            && let Some((key, version)) =
                self.revealed.iter().find(|(key, version)| self.versions.get(key).unwrap_or(&0) < version)
        {
            return Some(evidence!(
                "{node} has revealed {key} v{version}, but its compacted log lacks it",
                "{node} 已对外给出 {key} v{version}，但压缩后的日志中没有它"
            ));
        }
        let mut judge = |key: Key, row: Row| {
            self.revealed.insert(key, row.version);
            let durable = self.versions.get(&key).copied().unwrap_or(0);
            if (1..=durable).contains(&row.version) && !self.rows.contains(&(key, row.version, row.value)) {
                return Some(evidence!(
                    "{node} reveals {key} {row} with a value that is not on its disk",
                    "{node} 对外给出了 {key} {row}，但它的值与磁盘上的不符"
                ));
            }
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
        step.effects.iter().find_map(|effect| match &effect.body {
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
