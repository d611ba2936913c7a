//! Range transfers (Dynamo §4.9): a source sends all that the asker will own, and the asker takes its ranges over only after
//! enough sources have sent all of theirs under the same ring.

use std::collections::BTreeMap;
use std::ops::Bound;

use lamplight_check::{evidence, require};
use lamplight_protocol::{Effect, EffectBody, Input, NodeId, NodeSet};

use super::facts::{Facts, Roles};
use super::log::Deferred;
use super::membership::supersedes;
use super::replica::Intake;
use super::{Rules, Verdict};
use crate::protocol::store::message::Item;
use crate::protocol::store::{Message, Place, Reason, Record, Server, Timer};

/// The response that a Fetch is due, unless the node is no source or knows of a change that the asker does not.
fn range_for(from: NodeId, fetch: &Message, facts: &Facts) -> Option<Message> {
    let Message::Fetch { transfer, entry, ring, after } = fetch else { return None };
    let set = |nodes: &[NodeId]| nodes.iter().copied().collect::<NodeSet>();
    let (members, leaving, roles) = (set(&ring.members), set(&ring.leaving), facts.roles);
    let inside = roles.members.union(roles.joining);
    let unnamed = members
        .without(inside)
        .union(facts.staying().without(members))
        .union(roles.leaving.without(leaving))
        .union(facts.others(roles.joining).without(members).without(set(&ring.joining)));
    if !inside.contains(facts.id)
        || !unnamed.without(NodeSet::of(from)).is_empty()
        || supersedes(facts.entry(from), *entry)
        || !facts.is_current(*transfer)
    {
        return None;
    }
    let is_member = roles.members.contains(facts.id);
    let gains = |place: &Place| {
        [members, members.without(leaving)].iter().any(|ring| facts.owners_among(*ring, place).contains(from))
    };
    let rest =
        facts.log.synced.range((after.as_ref().map_or(Bound::Unbounded, Bound::Excluded), Bound::Unbounded));
    let mut rest = rest
        .filter(|(place, _)| is_member && gains(place))
        .map(|(place, siblings)| (place.clone(), siblings.clone()));
    let items: Vec<Item> = rest.by_ref().take(facts.options().chunk_keys as usize).collect();
    let departed = facts.log.image.unfilled.iter().filter(|(node, _)| is_member && **node != facts.id);
    let refills = facts.own().refilling.then_some((facts.id, facts.own().number));
    Some(Message::Range {
        transfer: *transfer,
        after: after.clone(),
        items: items.into(),
        is_last: rest.next().is_none(),
        unfilled: departed.map(|(node, number)| (*node, *number)).chain(refills).collect(),
    })
}

struct Chunk {
    from: NodeId,
    last: Option<Place>,
    is_last: bool,
    unfilled: NodeSet,
}

/// A transfer to this node.
#[derive(Default)]
struct Progress {
    number: Option<u64>,
    roles: Roles,
    /// The last durable key from each source.
    cursors: BTreeMap<NodeId, Option<Place>>,
    done: NodeSet,
    /// The nodes whose data a source said that it lacks, and the same as of the previous step.
    lacking: NodeSet,
    lacking_before: NodeSet,
    chunks: Deferred<Chunk>,
}

impl Progress {
    fn sources(&self, facts: &Facts) -> NodeSet {
        facts.others(self.roles.members.union(self.roles.joining))
    }

    fn count_durable(&mut self, facts: &Facts) {
        for chunk in self.chunks.overdue(&facts.log) {
            let cursor = self.cursors.entry(chunk.from).or_default();
            if !self.done.contains(chunk.from) && *cursor <= chunk.last {
                *cursor = chunk.last;
                self.lacking = self.lacking.union(chunk.unfilled);
                if chunk.is_last {
                    self.done.insert(chunk.from);
                }
            }
        }
    }

    /// The sources must intersect every write quorum, and with fenced quorums every read quorum and every other transfer.
    fn check_end(&mut self, facts: &Facts) -> Verdict {
        self.count_durable(facts);
        let (options, roles, own) = (facts.options(), facts.roles, facts.own());
        require!(
            self.roles == roles,
            "finished a transfer that began under another ring",
            "完成了在另一个环下开始的传输"
        );
        let is_changing = roles.version != 0 || !roles.joining.union(roles.leaving).is_empty();
        let quorum = match facts.shared.is_fenced && is_changing {
            true => options.write_quorum.min(options.read_quorum).min(options.replicas.div_ceil(2)),
            false => options.write_quorum,
        };
        let departed: NodeSet = facts.log.image.unfilled.keys().copied().collect();
        // A chunk that became durable in this very step may or may not have been counted, so it only excuses.
        let gone = |lacking: NodeSet| facts.others(departed.union(lacking)).len() + u16::from(own.refilling);
        let excused = departed.union(self.lacking);
        let missing = self.sources(facts).without(self.done).without(excused).len();
        let spared = (quorum - 1).saturating_sub(gone(self.lacking_before));
        require!(
            missing <= spared,
            "took over its ranges before enough sources had finished (missing: {missing}, allowed: {spared})",
            "在足够多的数据源发完之前就接管了区间（缺少 {missing} 个，最多允许 {spared} 个）"
        );
        require!(
            !departed.contains(facts.id) || facts.others(roles.leaving).without(self.done).is_empty(),
            "took back its leave before every leaving member had confirmed hearing of that",
            "在每个正在离开的成员确认得知之前就取消了离开"
        );
        let members = roles.members.without(excused);
        let informed = members.len() - members.without(self.done).len();
        let needed = options.write_quorum.saturating_sub(gone(self.lacking)).min(members.len());
        require!(
            !roles.joining.contains(facts.id)
                || informed + self.lacking.without(self.lacking_before).len() >= needed,
            "joined when it knew of only {informed} of {needed} members that had heard of its join",
            "只确知 {informed} 个成员（需 {needed} 个）已得知它要加入，就加入了"
        );
        Ok(())
    }
}

#[derive(Default)]
pub(super) struct TransferRules {
    /// This step's Fetch. Its response depends on the entry that it carries, which the node records first.
    fetch: Option<(NodeId, Message)>,
    ranges: Deferred<(NodeId, Message)>,
    progress: Progress,
    intake: Intake,
    has_ended: bool,
}

impl TransferRules {
    fn settle_fetch(&mut self, facts: &Facts) {
        if let Some((from, fetch)) = self.fetch.take()
            && let Some(range) = range_for(from, &fetch, facts)
        {
            self.ranges.push((from, range));
        }
    }
}

impl Rules for TransferRules {
    fn input(&mut self, input: &Input<Server>, facts: &Facts) -> Verdict {
        let progress = &mut self.progress;
        (progress.lacking_before, self.has_ended) = (progress.lacking, false);
        match input {
            Input::Message { from, message: fetch @ Message::Fetch { .. } } if facts.is_ready() => {
                self.fetch = Some((*from, fetch.clone()));
            }
            Input::Message {
                from,
                message: Message::Range { transfer, after, items, is_last, unfilled },
            } => {
                let is_next = facts.is_ready()
                    && progress.number == Some(*transfer)
                    && progress.sources(facts).without(progress.done).contains(*from)
                    && progress.cursors.get(from).and_then(Option::as_ref) == after.as_ref();
                self.intake.expect(if is_next { items } else { &[] }, None, facts);
                if is_next {
                    let last = items.last().map(|(place, _)| place).or(after.as_ref()).cloned();
                    let unfilled = unfilled.iter().map(|(node, _)| *node).collect();
                    progress.chunks.push(Chunk { from: *from, last, is_last: *is_last, unfilled });
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn effect(&mut self, effect: &Effect<Server>, facts: &Facts) -> Verdict {
        match (&effect.body, effect.why) {
            (EffectBody::SetTimer { timer: Timer::Transfer, .. }, Reason::TransferBegins { .. }) => {
                self.progress = Progress { roles: facts.roles, ..Progress::default() };
            }
            (EffectBody::CancelTimer { timer: Timer::Transfer }, _) => {
                self.has_ended = true;
                std::mem::take(&mut self.progress).check_end(facts)?;
            }
            (EffectBody::Append { record: Record::Filled { .. } | Record::CaughtUp { .. } }, _)
            | (
                EffectBody::Append { record: Record::Heard { .. } },
                Reason::Joined { .. } | Reason::Refilled { .. },
            ) => {
                require!(
                    self.has_ended || facts.roles.members.is_empty(),
                    "took over ranges without a transfer",
                    "没有经过传输就接管了区间"
                );
            }
            (EffectBody::Send { to, message: Message::Fetch { entry, .. } }, _) => {
                require!(
                    facts.log.synced_entries.get(&facts.id).is_some_and(|number| *number >= entry.number),
                    "asked {to} for ranges before its own entry was durable",
                    "在自己的成员记录持久化之前就向 {to} 请求区间"
                );
            }
            (EffectBody::Send { to, message: range @ Message::Range { .. } }, _) => {
                self.settle_fetch(facts);
                require!(
                    self.ranges.take(&facts.log, |(from, due)| (from, due) == (to, range)).is_some(),
                    "sent {to} a range that does not follow from its ring and its durable records",
                    "发给 {to} 的区间与它的环和已持久化的记录不符"
                );
            }
            _ => {}
        }
        self.intake.effect(effect)
    }

    fn finish(&mut self, node: &Server, facts: &Facts) -> Verdict {
        self.intake.finish(facts)?;
        self.settle_fetch(facts);
        if let Some((from, _)) = self.ranges.overdue(&facts.log).first() {
            return Err(evidence!(
                "did not send {from} the range that it had asked for",
                "没有把 {from} 请求的区间发给它"
            ));
        }
        self.progress.count_durable(facts);
        self.progress.number = node.transfer().map(|transfer| transfer.number());
        let lacks_ranges = facts.roles.joining.contains(facts.id)
            || facts.own().refilling
            || facts.roles.members.contains(facts.id) && !facts.log.image.unfilled.is_empty();
        if lacks_ranges && facts.knows_the_ring() || self.progress.number.is_some() {
            require!(
                self.progress.number.is_some() && facts.is_running(Timer::Transfer),
                "lacks ranges, but is not fetching them",
                "缺少区间，却没有在拉取"
            );
            require!(
                self.progress.roles == facts.roles,
                "goes on with a transfer that began under another ring",
                "仍在继续另一个环下开始的传输"
            );
            require!(
                self.progress.done != self.progress.sources(facts) || !self.progress.lacking.is_empty(),
                "did not finish a transfer that every source has completed",
                "没有结束所有数据源都已完成的传输"
            );
        }
        Ok(())
    }
}
