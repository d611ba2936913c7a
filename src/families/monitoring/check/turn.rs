//! One step of one node, and the comparisons that every checker makes with its effects.

use std::collections::VecDeque;
use std::ops::Deref;

use lamplight_check::node_step::NodeStep;
pub(super) use lamplight_check::node_step::TimerChange;
use lamplight_check::{evidence, evidence_word};
use lamplight_protocol::{EffectBody, Input, NodeId, SyncId};

use super::cases::Cases;
use super::words::Words;
use crate::protocol::{Answer, Message, Monitoring, Reason, Record, Timer};

/// A finding is a sentence without its subject, which is the node.
pub(super) type Checked<T = ()> = Result<T, String>;

/// Checks one incarnation of a node. It is created from the records that the node read when it started.
pub(super) trait Incarnation {
    fn input(&mut self, turn: &Turn<'_>, input: &Input<Monitoring>, cases: &mut Cases) -> Checked;
}

pub(super) struct Turn<'a> {
    pub(super) step: &'a NodeStep<'a, Monitoring>,
}

impl<'a> Deref for Turn<'a> {
    type Target = NodeStep<'a, Monitoring>;

    fn deref(&self) -> &Self::Target {
        self.step
    }
}

impl Words for TimerChange {
    fn words(&self) -> String {
        match self {
            TimerChange::Unchanged => evidence!("unchanged", "保持不变"),
            TimerChange::Canceled => evidence!("canceled", "被取消"),
            TimerChange::Set(after_us) => evidence!("set to {after_us} µs", "被设为 {after_us} µs"),
        }
    }
}

pub(super) enum Write<'a> {
    Append(&'a Record),
    /// The records after the header.
    Rewrite(&'a [Record]),
}

pub(super) fn same<T: PartialEq + Words>(what: &str, actual: T, expected: T) -> Checked {
    if actual == expected {
        return Ok(());
    }
    let (actual, expected) = (actual.words(), expected.words());
    // The words leave out some fields.
    Err(if actual == expected {
        evidence!(
            "has {actual} as {what}, with a wrong value in another field",
            "的“{what}”是 {actual}，但其他字段的值不对"
        )
    } else {
        evidence!(
            "has {actual} as {what}, but should have {expected}",
            "的“{what}”是 {actual}，但应为 {expected}"
        )
    })
}

impl<'a> Turn<'a> {
    /// The step sends exactly these messages, among those of the kinds that `is_own` selects.
    pub(super) fn must_send(&self, is_own: fn(&Message) -> bool, expected: &[(NodeId, Message)]) -> Checked {
        let sent = || self.sends().filter(|(_, message)| is_own(message));
        if sent().eq(expected.iter().map(|(to, message)| (*to, message))) {
            return Ok(());
        }
        let list = |sends: Vec<(NodeId, &Message)>| {
            let texts: Vec<_> = sends
                .iter()
                .map(|(to, message)| evidence!("{} to {to}", "给 {to} 的{}", message.words()))
                .collect();
            if texts.is_empty() {
                evidence!("nothing", "空")
            } else {
                texts.join(evidence_word!(" and ", "、"))
            }
        };
        let expected = list(expected.iter().map(|(to, message)| (*to, message)).collect());
        Err(evidence!(
            "sends {}, but should send {expected}",
            "发送的消息为{}，但应为{expected}",
            list(sent().collect())
        ))
    }

    pub(super) fn replies(&self) -> impl Iterator<Item = &'a Answer> + use<'a> {
        self.effects.iter().filter_map(|effect| match &effect.body {
            EffectBody::Reply { answer, .. } => Some(answer),
            _ => None,
        })
    }

    /// The step sets the timer to this duration, or leaves it alone if there is none.
    pub(super) fn must_set(&self, timer: Timer, after_us: Option<u64>) -> Checked {
        let (actual, expected) =
            (self.timer(timer), after_us.map_or(TimerChange::Unchanged, TimerChange::Set));
        if actual == expected {
            return Ok(());
        }
        Err(evidence!(
            "leaves its {} timer {}, but it should be {}",
            "的{}定时器{}，但它应{}",
            timer.words(),
            actual.words(),
            expected.words()
        ))
    }

    /// The notes that `is_own` selects are these, in any order. Facts and charts count them.
    pub(super) fn must_note(&self, is_own: fn(&Reason) -> bool, expected: &[Reason]) -> Checked {
        let notes = self.effects.iter().filter(|effect| matches!(effect.body, EffectBody::Note));
        let noted: Vec<Reason> = notes.map(|effect| effect.why).filter(is_own).collect();
        if noted.len() == expected.len() && expected.iter().all(|why| noted.contains(why)) {
            return Ok(());
        }
        Err(evidence!(
            "reports {}, but what happened is {}",
            "报告了 {}，但实际发生的是 {}",
            noted.words(),
            expected.words()
        ))
    }

    pub(super) fn writes(&self) -> impl Iterator<Item = Write<'a>> + use<'a> {
        self.effects.iter().filter_map(|effect| match &effect.body {
            EffectBody::Append { record } => Some(Write::Append(record)),
            EffectBody::Rewrite { records } => Some(Write::Rewrite(records.get(1..).unwrap_or_default())),
            _ => None,
        })
    }

    /// The step appends exactly these records. Compaction may take the place of one, if `restores` accepts the new log.
    pub(super) fn must_write(&self, expected: &[Record], restores: impl Fn(&[Record]) -> bool) -> Checked {
        let mut writes = self.writes();
        for record in expected {
            match writes.next() {
                Some(Write::Append(written)) => {
                    same(evidence_word!("its next log record", "下一条日志记录"), written, record)?
                }
                Some(Write::Rewrite(records)) if restores(records) => {}
                Some(Write::Rewrite(records)) => {
                    let count = records.len();
                    return Err(evidence!(
                        "compacts its log to {count} records that do not restore its state",
                        "把日志压缩为 {count} 条记录，但它们无法恢复其状态"
                    ));
                }
                None => {
                    return Err(evidence!(
                        "does not write {} to its log",
                        "没有把{}写入日志",
                        record.words()
                    ));
                }
            }
        }
        match writes.next() {
            Some(Write::Append(record)) => {
                Err(evidence!("writes {} to its log without a cause", "无故把{}写入日志", record.words()))
            }
            Some(Write::Rewrite(_)) => Err(evidence!("replaces its log without a cause", "无故替换了日志")),
            None => Ok(()),
        }
    }
}

/// What waits for a sync, oldest first.
pub(super) struct Unsynced<T> {
    pub(super) items: VecDeque<(SyncId, T)>,
    /// The first sync of the current file. Earlier ones do not make it durable.
    first_valid: SyncId,
}

impl<T> Unsynced<T> {
    pub(super) fn new() -> Self {
        Unsynced { items: VecDeque::new(), first_valid: SyncId(0) }
    }

    /// Makes the item wait for the sync that this step begins.
    pub(super) fn hold(&mut self, turn: &Turn<'_>, item: T) -> Checked {
        let sync = turn.effects.iter().rev().find_map(|effect| match effect.body {
            EffectBody::Sync { sync } => Some(sync),
            _ => None,
        });
        let sync = sync.ok_or(evidence_word!(
            "does not sync its log, although its next response depends on it",
            "没有同步日志，但它的下一个响应依赖于此"
        ))?;
        if turn.writes().any(|write| matches!(write, Write::Rewrite(_))) {
            self.first_valid = sync;
        }
        self.items.push_back((sync, item));
        Ok(())
    }

    pub(super) fn release(&mut self, sync: SyncId) -> Vec<T> {
        let count = self.items.partition_point(|(awaited, _)| *awaited <= sync && self.first_valid <= sync);
        self.items.drain(..count).map(|(_, item)| item).collect()
    }
}
