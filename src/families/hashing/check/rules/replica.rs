//! A replica returns what is durable, merges what it is sent, acknowledges it once that is durable, and says truly whether it counts.

use std::sync::Arc;

use lamplight_check::{evidence, evidence_word, require};
use lamplight_protocol::{Effect, EffectBody, Input, NodeId, NodeSet};

use super::facts::Facts;
use super::log::{Deferred, Key};
use super::{Rules, Verdict, versions};
use crate::protocol::store::{Message, Place, Reason, Record, Server, Siblings};

/// The versions that a step must merge into the node's keys. It may store no others.
#[derive(Default)]
pub(super) struct Intake {
    /// `None` if the step's input is not the concern of these rules.
    due: Option<Vec<Merge>>,
}

struct Merge {
    place: Place,
    before: Key,
    incoming: Siblings,
    hint: Option<NodeId>,
}

impl Intake {
    pub(super) fn expect(&mut self, items: &[(Place, Siblings)], hint: Option<NodeId>, facts: &Facts) {
        let merge = |(place, incoming): &(Place, Siblings)| Merge {
            place: place.clone(),
            before: facts.log.key(place),
            incoming: incoming.clone(),
            hint,
        };
        self.due = Some(items.iter().map(merge).collect());
    }

    pub(super) fn effect(&self, effect: &Effect<Server>) -> Verdict {
        if let (Some(due), EffectBody::Append { record: Record::Stored { place, .. } }) =
            (&self.due, &effect.body)
        {
            require!(
                due.iter().any(|merge| merge.place == *place),
                "stored {} from a message that it must refuse",
                "保存了本应拒绝的消息中的 {}",
                place.key
            );
        }
        Ok(())
    }

    pub(super) fn finish(&mut self, facts: &Facts) -> Verdict {
        for Merge { place, before, incoming, hint } in self.due.take().unwrap_or_default() {
            let (after, key) = (facts.log.key(&place), &place.key);
            if (after.siblings != incoming || before.siblings != incoming)
                && let Some(flaw) = versions::flaw(&after.siblings, &[&before.siblings, &incoming])
            {
                return Err(evidence!(
                    "merged received versions into {key} wrongly: {flaw}",
                    "错误地把收到的版本合并进 {key}：{flaw}"
                ));
            }
            require!(
                after.hints == before.hints.union(hint.into_iter().collect())
                    && after.is_own == (before.is_own || hint.is_none()),
                "did not record correctly for whom it keeps {key}",
                "没有正确记录它替谁保存 {key}"
            );
        }
        Ok(())
    }
}

struct Write {
    from: NodeId,
    number: u64,
    place: Place,
    siblings: Siblings,
    named: Arc<[NodeId]>,
}

impl Write {
    fn is_durable(&self, facts: &Facts) -> bool {
        versions::includes_all(&facts.log.on_disk(&self.place), &self.siblings)
    }
}

#[derive(Default)]
pub(super) struct ReplicaRules {
    read: Option<(NodeId, u64, Place)>,
    intake: Intake,
    /// The write of this step, until it is clear that the node has not refused it.
    arrived: Option<Write>,
    unacknowledged: Deferred<Write>,
}

impl Rules for ReplicaRules {
    fn input(&mut self, input: &Input<Server>, facts: &Facts) -> Verdict {
        match input {
            Input::Message { from, message: Message::Read { number, place } } if facts.serves_reads() => {
                self.read = Some((*from, *number, place.clone()));
            }
            Input::Message { from, message: Message::Write { number, place, siblings, hint, owners } } => {
                let hint = hint.filter(|owner| *owner != facts.id);
                if !facts.is_ready() || hint.is_some() && facts.is_full_of_hints(place) {
                    self.intake.expect(&[], None, facts);
                    return Ok(());
                }
                let (from, place, siblings) = (*from, place.clone(), siblings.clone());
                self.intake.expect(&[(place.clone(), siblings.clone())], hint, facts);
                self.arrived =
                    number.map(|number| Write { from, number, place, siblings, named: owners.clone() });
            }
            _ => {}
        }
        Ok(())
    }

    fn effect(&mut self, effect: &Effect<Server>, facts: &Facts) -> Verdict {
        match (&effect.body, effect.why) {
            (EffectBody::Note, Reason::LeavesWritesToOthers) => {
                require!(
                    facts.may_go(),
                    "refused a write although it is not about to leave",
                    "并非即将离开，却拒绝了写入"
                );
                (self.arrived, self.intake) = Default::default();
            }
            (EffectBody::Send { to, message: Message::ReadAnswer { number, siblings, is_owner } }, _) => {
                let read = self.read.take().filter(|(from, asked, _)| (from, asked) == (to, number));
                let (.., place) = read.ok_or_else(|| {
                    evidence!(
                        "sent {to} a response to a read that it may not serve",
                        "向 {to} 响应了它不应处理的读请求"
                    )
                })?;
                let key = &place.key;
                require!(
                    *siblings == facts.log.on_disk(&place),
                    "returned versions of {key} that are not its durable ones",
                    "返回的 {key} 的版本不是它已持久化的版本"
                );
                let counts = facts.counts_in_read(*number, &place);
                let may_decline = facts.may_go() && facts.options().read_quorum < facts.options().replicas;
                require!(
                    *is_owner == counts || counts && may_decline,
                    "told {to} wrongly that it {} toward the read quorum of {key}",
                    "错误地告知 {to}，自己{} {key} 的读法定人数",
                    counts_text(*is_owner)
                );
            }
            (EffectBody::Send { to, message: Message::WriteAnswer { number, is_owner, missed } }, _) => {
                self.arrived.take().into_iter().for_each(|write| self.unacknowledged.push(write));
                let is_it =
                    |write: &Write| (write.from, write.number) == (*to, *number) && write.is_durable(facts);
                let write = self.unacknowledged.take(&facts.log, is_it);
                let Write { place, named, .. } = write.ok_or_else(|| {
                    evidence!(
                        "acknowledged a write from {to} that is not durable on its disk",
                        "确认了来自 {to} 的写入，而它尚未在本地持久化"
                    )
                })?;
                require!(
                    *is_owner == facts.counts_in_write(*number, &place),
                    "told {to} wrongly that it {} toward the write quorum of {}",
                    "错误地告知 {to}，自己{} {} 的写法定人数",
                    counts_text(*is_owner),
                    place.key
                );
                let replicas = facts.others(facts.owners(&place).union(facts.joiners(&place)));
                require!(
                    missed.iter().copied().collect::<NodeSet>()
                        == replicas.without(named.iter().copied().collect()),
                    "did not tell {to} exactly which replicas of {} its write had left out",
                    "没有准确告知 {to} 它的写入漏掉了 {} 的哪些副本",
                    place.key
                );
            }
            _ => {}
        }
        self.intake.effect(effect)
    }

    fn finish(&mut self, _: &Server, facts: &Facts) -> Verdict {
        if let Some((from, _, place)) = self.read.take() {
            return Err(evidence!(
                "did not respond to {from}'s read of {}",
                "没有响应 {from} 对 {} 的读取",
                place.key
            ));
        }
        self.intake.finish(facts)?;
        self.arrived.take().into_iter().for_each(|write| self.unacknowledged.push(write));
        for write in self.unacknowledged.overdue(&facts.log) {
            require!(
                !write.is_durable(facts),
                "did not acknowledge {}'s durable write of {}",
                "没有确认 {} 对 {} 的已持久化的写入",
                write.from,
                write.place.key
            );
        }
        Ok(())
    }
}

/// Whether a replica counts toward a quorum.
fn counts_text(counts: bool) -> &'static str {
    if counts { evidence_word!("counts", "计入") } else { evidence_word!("does not count", "不计入") }
}
