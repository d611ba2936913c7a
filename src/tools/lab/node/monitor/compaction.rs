//! Whether Raft's log stays bounded, both as a node shows it and on its disk.

use lamplight_protocol::{EffectBody, NodeId, Observation};

use super::kv;
use super::ledger::{Ledger, Operation};
use super::property::{Checked, Property};
use crate::node::{Foreign, Verb};
use crate::request::Request;

/// Only committed entries count, because no others can be compacted.
const ENTRIES_MAX: u64 = 10;
/// A program may compact on a timer, or after a sync.
const GRACE_US: u64 = 500_000;
const BASE_BYTES: u64 = 1_000;
const INCREMENT_BYTES: u64 = 100;
const ENTRY_BYTES: u64 = 200;

#[derive(Clone, PartialEq, Debug, Default)]
struct Replica {
    /// The length of its shown log.
    entries: u64,
    /// The most that its last rewrite can have compacted.
    rewritten: u64,
    /// A commit index that calls for a compaction, and when the node reached it.
    due: Option<(u64, u64)>,
}

#[derive(Clone, PartialEq, Debug)]
pub(super) struct Compaction {
    replicas: Vec<Replica>,
    /// The highest that any node has shown.
    commit: u64,
    /// The time of the last intervention. A chosen timer stalls the others, so the grace starts again.
    pub disturbed_us: u64,
}

impl Compaction {
    pub(super) fn new(nodes: u16) -> Compaction {
        Compaction { replicas: vec![Replica::default(); nodes.into()], commit: 0, disturbed_us: 0 }
    }

    pub(super) fn observe(&mut self, ledger: &Ledger, step: &Observation<'_, Foreign>) -> Checked {
        let node = step.node;
        let Some(replica) = self.replicas.get_mut(node.index()) else { return Ok(()) };
        let due = replica.due.take();
        let Some(view) = step.subject().map(Foreign::view) else { return Ok(()) };
        let Some(((commit, snapshot), last)) =
            view.number("commit").zip(view.number("snapshot")).zip(view.last_index())
        else {
            return Property::TruthfulView.fails(both!(
                "{node} must show a list “log” and the integers “commit” and “snapshot” with node.show.",
                "{node} 必须用 node.show 显示列表“log”以及整数“commit”和“snapshot”。"
            ));
        };
        self.commit = self.commit.max(commit);
        let entries = last.saturating_sub(snapshot);
        // The removal of a torn record at a start is not the program's rewrite.
        for effect in step.effects.iter().filter(|it| it.why.verb != Verb::Runs) {
            if let EffectBody::Rewrite { records } = &effect.body {
                replica.rewritten = self.commit;
                let bytes = records.iter().map(|it| it.len() as u64).sum();
                check_size(ledger, node, bytes, entries.max(replica.entries))?;
            }
        }
        replica.entries = entries;
        let limit = snapshot.min(replica.rewritten).saturating_add(ENTRIES_MAX);
        replica.due = due.into_iter().chain([(commit, ledger.now_us)]).find(|(index, _)| *index > limit);
        let Some(((index, since_us), prompt_us)) = replica.due.zip(ledger.prompt_since_us) else {
            return Ok(());
        };
        if ledger.now_us <= since_us.max(prompt_us).max(self.disturbed_us) + GRACE_US {
            return Ok(());
        }
        Property::BoundedLog.fails(match index.saturating_sub(snapshot) {
            kept if kept > ENTRIES_MAX => both!(
                "{node} still has {kept} entries in its log that it committed over 500 ms ago. The limit is {ENTRIES_MAX}.",
                "{node} 的日志中仍有 {kept} 个提交已超过 500 ms 的条目，上限是 {ENTRIES_MAX} 个。"
            ),
            _ => both!(
                "{node} shows a snapshot up to index {snapshot}, but has not replaced the records on its disk with node.rewrite within 500 ms.",
                "{node} 显示快照已覆盖到索引 {snapshot}，却没有在 500 ms 内用 node.rewrite 替换磁盘上的记录。"
            ),
        })
    }

    /// Otherwise a program could avoid compaction by showing a log that never grows.
    pub(super) fn check_commit(&self, ledger: &Ledger, operation: &Operation) -> Checked {
        let is_acknowledged = |copies: &&Vec<&Operation>| copies.iter().any(|it| it.response().is_some());
        let count = kv::increments(ledger).values().filter(is_acknowledged).count() as u64;
        if count <= self.commit {
            return Ok(());
        }
        Property::CommitBeforeReply.fails(both!(
            "{} acknowledged increment number {count}, but no node has shown a “commit” above {}.",
            "{} 确认了第 {count} 次递增，但没有节点显示过大于 {} 的“commit”。",
            operation.node,
            self.commit
        ))
    }
}

fn check_size(ledger: &Ledger, node: NodeId, bytes: u64, entries: u64) -> Checked {
    let increments = kv::increments(ledger).len() as u64;
    let limit = BASE_BYTES + INCREMENT_BYTES * increments + ENTRY_BYTES * entries;
    // The allowances assume the checks' keys, and a user can type longer ones.
    let has_long_key = |it: &Operation| matches!(&it.request, Request::Read { key: Some(key) } | Request::Increment { key, .. } if key.len() > 1);
    if bytes <= limit || ledger.is_full || ledger.operations().any(has_long_key) {
        return Ok(());
    }
    Property::BoundedLog.fails(both!(
        "{node} rewrote its disk with {bytes} bytes. The limit for {increments} increments and {entries} log entries is {limit}.",
        "{node} 重写磁盘时写入了 {bytes} 字节，而 {increments} 次递增和 {entries} 个日志条目对应的上限是 {limit} 字节。"
    ))
}
