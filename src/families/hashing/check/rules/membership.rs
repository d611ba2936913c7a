//! Gossip and membership changes (Dynamo §4.8): an entry changes only by an operator's request, a newer rumor, or a finished transfer.

use std::sync::Arc;

use lamplight_check::evidence::language;
use lamplight_check::{evidence, require};
use lamplight_protocol::{Effect, EffectBody, Input, NodeId};

use super::facts::{EPOCH, Facts, START_SHIFT};
use super::{Rules, Verdict};
use crate::describe;
use crate::protocol::store::message::Rumour;
use crate::protocol::store::{Entry, Message, Operation, Reason, Record, Server, Status, Timer};

/// The higher number wins. On a tie, a removal does.
pub(super) fn supersedes(entry: Entry, known: Entry) -> bool {
    let rank = |of: Entry| {
        (of.number, of.is_removed && of.status == Status::Outside, of.is_removed, of.status, of.refilling)
    };
    entry.number > 0 && rank(entry) > rank(known)
}

fn is_in_ring(status: Status) -> bool {
    matches!(status, Status::Member | Status::Leaving)
}

/// The change that an operator's request must make, unless the node must refuse it.
fn outcome(operation: Operation, facts: &Facts) -> Option<(NodeId, Status)> {
    let (own, replicas) = (facts.own(), facts.options().replicas);
    let is_informed = facts.is_ready() && facts.knows_the_ring();
    let status = match (operation, own.status) {
        (Operation::Join, Status::Leaving) if facts.is_ready() => Status::Member,
        (Operation::Join, Status::Outside) if is_informed && facts.roles.members.is_empty() => Status::Member,
        (Operation::Join, Status::Outside) if is_informed => Status::Joining,
        (Operation::Leave, Status::Joining) => Status::Outside,
        (Operation::Leave, Status::Member)
            if facts.is_ready() && !own.refilling && facts.staying().len() > replicas =>
        {
            Status::Leaving
        }
        (Operation::Remove { node }, _) if is_informed && !facts.seems_up(node) => {
            let remaining =
                facts.staying().union(facts.roles.joining).iter().filter(|other| *other != node).count();
            let is_spare = facts.roles.members.contains(node) && remaining >= replicas.into();
            return (is_spare || facts.roles.joining.contains(node)).then_some((node, Status::Outside));
        }
        _ => return None,
    };
    Some((facts.id, status))
}

/// The entry that a node must write when a rumor about itself is not older than what it knows.
fn recollection(rumor: Entry, own: Entry) -> Option<Entry> {
    (rumor.number >= own.number.max(1) && rumor != own).then(|| Entry {
        status: rumor.status,
        refilling: rumor.status != Status::Outside && (own.refilling || own.status != rumor.status),
        number: rumor.number + 1,
        is_removed: rumor.is_removed && !is_in_ring(rumor.status),
    })
}

#[derive(Default)]
pub(super) struct MembershipRules {
    /// The entries that this step must write, in order.
    due: Vec<(NodeId, Entry)>,
    rumors: Option<Arc<[Rumour]>>,
    /// Whether this step must gossip unless it has to wait for its disk, and to whom if that is not its choice.
    must_gossip: Option<Option<NodeId>>,
    /// Whether messages of this step may have been composed in an earlier one.
    is_release: bool,
    /// The least heartbeat that the node may send next.
    heartbeat: u64,
}

impl MembershipRules {
    fn check_entry(&mut self, node: NodeId, entry: Entry, why: Reason, facts: &Facts) -> Verdict {
        let (known, Entry { status, number, .. }) = (facts.entry(node), entry);
        if self.due.first() == Some(&(node, entry)) {
            self.due.remove(0);
        } else {
            // The rules of transfers and handoff check whether these came too early.
            let done = match (why, known.status) {
                (Reason::Joined { .. }, Status::Joining) => Some(Status::Member),
                (Reason::Left { .. }, Status::Leaving) => Some(Status::Outside),
                (Reason::Refilled { .. }, status) if known.refilling => Some(status),
                _ => None,
            };
            require!(
                node == facts.id && done.map(|status| next_entry(node, status, facts)) == Some(entry),
                "recorded {node} as {} with entry {number}, which does not follow from entry {} and its input",
                "记下 {node} {}（记录 {number}），这无法由记录 {} 和它的输入得出",
                describe::status_text(status, language()),
                known.number
            );
        }
        let unfilled = &facts.log.image.unfilled;
        let gains = if node == facts.id {
            matches!(why, Reason::LeaveTakenBack)
        } else {
            let has_left = is_in_ring(known.status) && !is_in_ring(status) && !entry.is_removed;
            has_left && (facts.is_leaving() || unfilled.contains_key(&facts.id))
        };
        require!(
            !gains || unfilled.contains_key(&node),
            "did not record that it may lack ranges now that {node} is {}",
            "得知 {node} {}之后，没有记下自己可能缺少区间",
            describe::status_text(status, language())
        );
        Ok(())
    }

    fn check_gossip(&mut self, rumors: &[Rumour], facts: &Facts) -> Verdict {
        for ((node, rumor), peer) in facts.all().iter().zip(rumors).zip(&facts.peers) {
            require!(
                rumor.entry.number <= facts.log.synced_entries.get(&node).copied().unwrap_or(0),
                "gossiped entry {} of {node} before it was durable",
                "在 {node} 的记录 {} 持久化之前就通过 gossip 传播了它",
                rumor.entry.number
            );
            if self.is_release {
                continue;
            }
            require!(
                rumor.entry == facts.entry(node),
                "gossiped an entry of {node} that is not its latest",
                "通过 gossip 传播的 {node} 的记录不是它所知最新的"
            );
            if node == facts.id {
                require!(
                    rumor.heartbeat >= self.heartbeat
                        && rumor.heartbeat >> START_SHIFT == facts.log.image.starts,
                    "did not raise its heartbeat",
                    "没有增加自己的心跳计数"
                );
                self.heartbeat = rumor.heartbeat;
            } else {
                require!(
                    rumor.heartbeat == peer.heartbeat,
                    "gossiped a heartbeat of {node} that is not its latest",
                    "通过 gossip 传播的 {node} 的心跳不是它所知最新的"
                );
            }
        }
        Ok(())
    }
}

fn next_entry(node: NodeId, status: Status, facts: &Facts) -> Entry {
    let (known, is_removal) = (facts.entry(node), node != facts.id);
    let ring_changes = match known.status {
        Status::Joining if is_removal => 2,
        before => u64::from(is_in_ring(before) != is_in_ring(status)),
    };
    Entry {
        status,
        refilling: false,
        number: known.number + 1 + if facts.shared.is_fenced { ring_changes * EPOCH } else { 0 },
        is_removed: is_removal || known.is_removed && !is_in_ring(status),
    }
}

impl Rules for MembershipRules {
    fn input(&mut self, input: &Input<Server>, facts: &Facts) -> Verdict {
        self.is_release = matches!(input, Input::Synced(_));
        match input {
            Input::Operation(operation) => {
                self.due.extend(outcome(*operation, facts).map(|(node, status)| {
                    let refilling = node == facts.id && facts.is_leaving() && facts.own().refilling;
                    (node, Entry { refilling, ..next_entry(node, status, facts) })
                }))
            }
            Input::Message { from, message: Message::Gossip { rumours, asks, .. } } => {
                let entries = facts.all().iter().zip(rumours.iter().map(|rumor| rumor.entry));
                self.due.extend(
                    entries
                        .filter(|(node, entry)| *node != facts.id && supersedes(*entry, facts.entry(*node))),
                );
                let own =
                    rumours.get(facts.id.index()).and_then(|rumor| recollection(rumor.entry, facts.own()));
                self.due.extend(own.map(|entry| (facts.id, entry)));
                self.rumors = Some(rumours.clone());
                self.must_gossip = (*asks && facts.knows_the_ring()).then_some(Some(*from));
            }
            Input::Message { from, message: Message::Fetch { entry, .. } }
                if facts.is_ready() && supersedes(*entry, facts.entry(*from)) =>
            {
                self.due.push((*from, *entry));
            }
            Input::Timer(Timer::Gossip) => {
                self.heartbeat += 1;
                self.must_gossip = (facts.all().len() > 1).then_some(None);
            }
            _ => {}
        }
        Ok(())
    }

    fn effect(&mut self, effect: &Effect<Server>, facts: &Facts) -> Verdict {
        match &effect.body {
            EffectBody::Append { record: Record::Heard { node, entry } } => {
                self.check_entry(*node, *entry, effect.why, facts)?
            }
            EffectBody::Send { to, message: Message::Gossip { rumours, asks, .. } } => {
                require!(*to != facts.id, "gossiped with itself", "向自己发送了 gossip");
                self.must_gossip.take_if(|due| due.map_or(*asks, |due| due == *to && !asks));
                self.check_gossip(rumours, facts)?;
            }
            EffectBody::SetTimer { timer: Timer::Gossip, after_us } => {
                let mean_us = facts.options().gossip_interval_us;
                let least_us = if facts.log.syncs_outstanding() == 0 && !facts.is_ready() {
                    mean_us / 4
                } else {
                    mean_us / 2
                };
                require!(
                    (least_us..=mean_us * 3 / 2).contains(after_us),
                    "gossips next in {after_us} µs, but the interval is {mean_us} µs",
                    "把下一轮 gossip 安排在 {after_us} µs 之后，而间隔是 {mean_us} µs"
                );
            }
            _ => {}
        }
        Ok(())
    }

    fn finish(&mut self, _: &Server, facts: &Facts) -> Verdict {
        if let Some((node, entry)) = self.due.first() {
            return Err(evidence!(
                "did not record {node} as {} with entry {}",
                "没有记下 {node} {}（记录 {}）",
                describe::status_text(entry.status, language()),
                entry.number
            ));
        }
        require!(
            self.must_gossip.take().is_none() || !facts.log.is_clean(),
            "did not gossip when it was due",
            "没有按时发送 gossip"
        );
        require!(facts.is_running(Timer::Gossip), "stopped gossiping", "停止了 gossip");
        let heard =
            self.rumors.take().and_then(|rumors| rumors.get(facts.id.index()).map(|own| own.heartbeat));
        require!(
            heard.unwrap_or(0) >> START_SHIFT <= facts.log.image.starts,
            "did not overtake the heartbeat of an earlier process",
            "的心跳计数没有超过先前进程的心跳"
        );
        Ok(())
    }
}
