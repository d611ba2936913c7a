//! A replica applies exactly the chosen slots, in order; it compacts its log, catches up and helps others to.

use std::collections::BTreeMap;

use lamplight_check::node_step::Verdict;
use lamplight_check::{evidence, require};
use lamplight_protocol::key_value::Store;
use lamplight_protocol::{NodeId, NodeSet};

use super::Step;
use super::acceptor::AHEAD_MAX;
use super::log::Log;
use crate::protocol::multi::{Message, Slot, Value};

const SLOTS_MAX: usize = 8_192;

/// The values that nodes have logged as chosen, and the states that they lead to.
#[derive(Default)]
pub(in crate::check) struct Chosen {
    values: BTreeMap<Slot, Value>,
    states: BTreeMap<Slot, Store>,
    /// The state after the longest prefix of chosen slots.
    latest: Store,
    prefix: Slot,
    pub(super) has_forgotten: bool,
}

impl Chosen {
    pub(super) fn add(&mut self, slot: Slot, value: Option<&Value>) -> Verdict {
        let Some(value) = value else {
            return Err(evidence!(
                "logged slot {slot} as chosen without a value",
                "把槽位 {slot} 记录为已选定，却没有对应的值"
            ));
        };
        require!(
            self.values.entry(slot).or_insert_with(|| value.clone()) == value,
            "logged a value as chosen for slot {slot}, but another value was logged before",
            "记录了槽位 {slot} 选定的值，但此前已记录过另一个值"
        );
        while let Some(value) = self.values.get(&(self.prefix + 1)) {
            if let Value::Command(next) = value {
                self.latest.apply(next.client, next.request, &next.command);
            }
            self.prefix += 1;
            self.states.insert(self.prefix, self.latest.clone());
        }
        while self.states.len() > SLOTS_MAX {
            self.states.pop_first();
        }
        while self.values.len() > SLOTS_MAX
            && self.values.keys().next().is_some_and(|first| *first <= self.prefix)
        {
            self.values.pop_first();
        }
        Ok(())
    }

    /// The state after a slot, unless it is forgotten or not yet chosen.
    pub(super) fn state(&mut self, slot: Slot) -> Option<Store> {
        let state = if slot == 0 { Some(Store::default()) } else { self.states.get(&slot).cloned() };
        self.has_forgotten |= state.is_none() && slot <= self.prefix;
        state
    }
}

/// A snapshot transfer: the sender, the last slot, the size and the bytes received.
type Transfer = (NodeId, Slot, u64, u64);

#[derive(Default)]
pub(super) struct Replica {
    pub(super) applied: Slot,
    trimmed: Slot,
    transfer: Option<Transfer>,
    asked_us: Option<u64>,
    /// Consecutive heartbeats that showed a gap which the node could have asked about.
    ignored_gaps: u8,
}

fn is_request(message: &Message) -> bool {
    matches!(message, Message::CatchUp { .. } | Message::SnapshotMore { .. })
}

impl Replica {
    pub(super) fn new(log: &Log) -> Replica {
        Replica { applied: log.snapshot, trimmed: log.trimmed, ..Replica::default() }
    }

    pub(super) fn step(
        &mut self,
        step: &Step<'_>,
        log: &Log,
        is_rewriting: bool,
        chosen: &mut Chosen,
    ) -> Verdict {
        let (applied, trimmed) = (step.node.applied(), step.node.slots().trimmed());
        require!(
            applied >= self.applied,
            "went back from slot {} to slot {applied}",
            "从槽位 {} 退回到槽位 {applied}",
            self.applied
        );
        if applied > self.applied || step.input.is_none() {
            require!(
                applied <= chosen.prefix,
                "applied slot {}, which is not chosen",
                "应用了尚未选定的槽位 {}",
                chosen.prefix + 1
            );
            require!(
                chosen.state(applied).is_none_or(|state| state == *step.node.store()),
                "applied the slots up to {applied}, but its keys or sessions differ from what their commands produce",
                "已应用到槽位 {applied}，但它的键或会话与这些命令应产生的结果不同"
            );
            self.ignored_gaps = 0;
        }
        require!(
            !log.chosen.contains_key(&(applied + 1)),
            "did not apply slot {}, which it knows to be chosen",
            "已知槽位 {} 被选定，却没有应用它",
            applied + 1
        );
        let (every, kept) =
            (u64::from(step.options.snapshot_every_slots), u64::from(step.options.kept_slots));
        if every > 0 && applied > self.applied {
            require!(
                is_rewriting || step.node.is_out() || applied < log.snapshot + every,
                "applied slot {applied} without a snapshot since slot {}, with snapshot_every_slots {every}",
                "已应用槽位 {applied}，自槽位 {} 起却未生成快照，而 snapshot_every_slots 为 {every}",
                log.snapshot
            );
            require!(
                applied < trimmed + every + kept,
                "still keeps the applied slots {} to {applied}",
                "仍保留已应用的槽位 {} 至 {applied}",
                trimmed + 1
            );
        }
        require!(
            trimmed == self.trimmed
                || trimmed + kept <= applied
                || matches!(step.message(), Some((_, Message::Snapshot { .. }))),
            "discarded the slots up to {trimmed} after applying slot {applied}, with kept_slots {kept}",
            "应用槽位 {applied} 后丢弃了 {trimmed} 及之前的槽位，而 kept_slots 为 {kept}"
        );
        if let Some((from, message)) = step.message() {
            self.on_message(step, from, message)?;
        }
        for (to, message) in step.sends() {
            check_sent(step, message, chosen)
                .map_err(|what| evidence!("sent {to} {what}", "向 {to} 发送了{what}"))?;
        }
        (self.applied, self.trimmed) = (applied, trimmed);
        self.transfer = step.node.incoming().map(|it| (it.from, it.through, it.total, it.received()));
        Ok(())
    }

    fn on_message(&self, step: &Step<'_>, from: NodeId, message: &Message) -> Verdict {
        let (applied, slots) = (step.node.applied(), step.node.slots());
        let learn = |slot: Slot, value: &Value| -> Verdict {
            require!(
                slot <= applied || slot > slots.last() + AHEAD_MAX || slots.chosen(slot) == Some(value),
                "did not learn the decision for slot {slot} from {from}",
                "没有学习 {from} 发来的槽位 {slot} 的选定值"
            );
            Ok(())
        };
        let responds = |is_it: &dyn Fn(&Message) -> bool| step.receivers(is_it).contains(from);
        match message {
            Message::Decision { slot, value } => learn(*slot, value)?,
            Message::Decisions { first, values, chosen_through } => {
                (*first..).zip(values.iter()).try_for_each(|(slot, value)| learn(slot, value))?;
                require!(
                    applied == self.applied
                        || applied >= *chosen_through
                        || !step.receivers(is_request).is_empty(),
                    "stopped catching up at slot {applied} of {chosen_through}",
                    "在槽位 {applied} 停止追赶，而已选定至槽位 {chosen_through}"
                );
            }
            Message::CatchUp { from: first } if *first <= slots.trimmed() => {
                require!(
                    responds(
                        &|sent| matches!(sent, Message::Snapshot { through, offset: 0, .. } if through >= first)
                    ),
                    "did not send {from} a snapshot that includes the compacted slot {first}",
                    "没有向 {from} 发送包含已压缩槽位 {first} 的快照"
                );
            }
            Message::CatchUp { from: first } if *first <= applied => {
                let count = (applied - first + 1).min(step.options.catch_up_slots_max.into());
                require!(
                    responds(
                        &|sent| matches!(sent, Message::Decisions { first: start, values, chosen_through }
                        if start == first && values.len() as u64 == count && *chosen_through == applied)
                    ),
                    "did not send {from} the {count} chosen slots from slot {first}",
                    "没有向 {from} 发送从槽位 {first} 起的 {count} 个已选定槽位"
                );
            }
            Message::SnapshotMore { through: wanted, offset: next } => {
                require!(
                    responds(&|sent| matches!(sent, Message::Snapshot { through, offset, .. }
                        if *offset == 0 || (through, offset) == (wanted, next))),
                    "did not send {from} the snapshot chunk that it asked for",
                    "没有向 {from} 发送其请求的快照分块"
                );
            }
            Message::Snapshot { through, total, offset, bytes } if *through > self.applied => {
                let transfer = self.transfer.filter(|(_, through, ..)| *through > self.applied);
                let received = offset + bytes.len() as u64;
                if transfer.map_or(*offset == 0, |transfer| transfer == (from, *through, *total, *offset)) {
                    require!(
                        received < *total || applied >= *through,
                        "did not install the snapshot of slot {through}",
                        "没有安装截至槽位 {through} 的快照"
                    );
                    if received < *total {
                        step.must_send(
                            NodeSet::of(from),
                            &Message::SnapshotMore { through: *through, offset: received },
                        )?;
                    }
                } else if let Some((sender, last, size, before)) = transfer
                    && (sender, last, size) == (from, *through, *total)
                {
                    require!(
                        step.node.incoming().is_some_and(|incoming| incoming.received() == before),
                        "did not ignore a snapshot chunk at offset {offset} while it expected offset {before}",
                        "期望的偏移量是 {before}，却没有忽略偏移量为 {offset} 的快照分块"
                    );
                }
            }
            _ => {}
        }
        Ok(())
    }

    /// `leader_applied` is from a heartbeat that the node has followed in this step.
    pub(super) fn notice_gap(&mut self, step: &Step<'_>, leader_applied: Option<Slot>) -> Verdict {
        if step.sends().any(|(_, message)| is_request(message)) {
            (self.asked_us, self.ignored_gaps) = (Some(step.clock_us()), 0);
        } else if let Some(through) = leader_applied {
            let pause_us = step.options.heartbeat_interval_us;
            let may_ask = self.asked_us.is_none_or(|asked_us| step.clock_us() >= asked_us + pause_us);
            self.ignored_gaps = if through > self.applied && may_ask { self.ignored_gaps + 1 } else { 0 };
            require!(
                self.ignored_gaps < 2,
                "did not ask for slot {} after two heartbeats showed it chosen",
                "从两次心跳得知槽位 {} 已选定，却没有请求补发",
                self.applied + 1
            );
        }
        Ok(())
    }
}

fn check_sent(step: &Step<'_>, message: &Message, chosen: &Chosen) -> Verdict {
    let applied = step.node.applied();
    match message {
        Message::Decisions { first, values, .. } => {
            for (slot, value) in (*first..).zip(values.iter()) {
                require!(
                    chosen.values.get(&slot).is_none_or(|known| known == value),
                    "a wrong value for slot {slot}",
                    "槽位 {slot} 的错误值"
                );
            }
        }
        Message::Snapshot { total, offset, bytes, .. } => {
            let size = total.saturating_sub(*offset).min(step.options.snapshot_chunk_bytes_max.into());
            require!(
                bytes.len() as u64 == size,
                "a snapshot chunk of {} bytes instead of {size}",
                "大小为 {} 字节而不是 {size} 字节的快照分块",
                bytes.len()
            );
        }
        Message::CatchUp { from } => {
            require!(
                *from == applied + 1,
                "a request for slot {from} after applying slot {applied}",
                "对槽位 {from} 的请求，而它已应用到槽位 {applied}"
            );
        }
        _ => {}
    }
    Ok(())
}
