//! Handoff (Dynamo §4.6, §4.9): a node offers what belongs to others, and lets go of a key, a hint or a tombstone only after
//! every node that needs it has acknowledged those very versions.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use lamplight_check::{evidence, require};
use lamplight_protocol::{Effect, EffectBody, Input, NodeId, NodeSet};

use super::facts::Facts;
use super::log::Deferred;
use super::replica::Intake;
use super::versions::{self, digest, is_tombstone};
use super::{Rules, Verdict};
use crate::protocol::store::message::{Item, Offered};
use crate::protocol::store::{Message, Place, Reason, Record, Server, Status, Timer, Writer};

/// A chunk is sent again after at most this many replica timeouts.
const RETRY_TIMEOUTS_MAX: u64 = 32;
/// How many of the keys that belong to others are looked at in one step.
const SAMPLE: usize = 64;

/// The nodes that must acknowledge a key.
fn heirs(place: &Place, facts: &Facts) -> NodeSet {
    let (key, owners) = (facts.log.key(place), facts.owners(place));
    let strays = key.hints.without(owners);
    let heirs = if facts.is_leaving() {
        facts.owners_among(facts.staying(), place)
    } else if facts.keeps(place) {
        return facts.others(if key.hints.is_empty() { owners } else { key.hints.without(strays) });
    } else if key.is_own || key.hints.is_empty() || !strays.is_empty() {
        owners
    } else {
        key.hints.union(owners.iter().filter(|owner| facts.entry(*owner).refilling).collect())
    };
    facts.others(heirs.union(facts.joiners(place)))
}

/// Tombstones stay while a replica may arrive with something older.
fn is_ring_settled(facts: &Facts) -> bool {
    facts.roles.joining.union(facts.roles.leaving).is_empty()
        && facts.log.image.unfilled.is_empty()
        && facts.roles.members.iter().all(|member| !facts.entry(member).refilling)
}

fn accepts<'a>(mut places: impl Iterator<Item = &'a Place>, facts: &Facts) -> bool {
    facts.is_ready() && !facts.is_leaving() && places.all(|place| facts.keeps(place))
}

struct Chunk {
    number: u64,
    sent_us: u64,
    /// Each key with the digest of its versions.
    keys: Vec<(Place, u64)>,
}

struct Tombstone {
    /// When its grace period ends at the earliest.
    ripe_us: u64,
    /// When another replica first said that it had ended.
    prompted_us: Option<u64>,
}

#[derive(Default)]
pub(super) struct HandoffRules {
    /// The keys that have hints or do not belong here.
    foreign: BTreeSet<Place>,
    in_flight: BTreeMap<NodeId, Chunk>,
    /// Who has acknowledged the current versions of each key.
    acknowledged: BTreeMap<Place, NodeSet>,
    /// By digest.
    tombstones: BTreeMap<u64, Tombstone>,
    /// When each node last said, with the same membership, that it holds nothing for others.
    clear_us: BTreeMap<NodeId, u64>,
    /// The nodes that have gossiped this node's decision to leave.
    know_of_leave: NodeSet,
    offers: Deferred<(NodeId, u64, Vec<Place>)>,
    handoffs: Deferred<(NodeId, u64, Arc<[Item]>)>,
    intake: Intake,
    gossip: Option<(NodeId, Message)>,
    must_offer: bool,
    is_release: bool,
}

impl HandoffRules {
    pub(super) fn new(facts: &Facts) -> HandoffRules {
        let mut rules = HandoffRules::default();
        facts.log.image.keys.values().for_each(|key| rules.note_versions(&key.siblings, facts));
        rules
    }

    fn note_versions(&mut self, siblings: &crate::protocol::store::Siblings, facts: &Facts) {
        let grace_us = facts.options().tombstone_grace_us;
        if grace_us > 0 && is_tombstone(siblings) {
            let tombstone = Tombstone { ripe_us: facts.now_us + grace_us, prompted_us: None };
            self.tombstones.entry(digest(siblings)).or_insert(tombstone);
        }
    }

    fn unacknowledged(&self, place: &Place, facts: &Facts) -> NodeSet {
        heirs(place, facts).without(self.acknowledged.get(place).copied().unwrap_or_default())
    }

    fn require_acknowledged(&self, action: impl FnOnce() -> String, place: &Place, facts: &Facts) -> Verdict {
        let missing = self.unacknowledged(place, facts).first();
        missing.map_or(Ok(()), |node| {
            Err(evidence!(
                "{} before {node} had acknowledged its versions",
                "在 {node} 确认相应版本之前就{}",
                action()
            ))
        })
    }

    /// Another node relies on this copy from now on, so this node may no longer rely on earlier acknowledgments.
    fn vouch_for(&mut self, place: &Place) {
        self.acknowledged.remove(place);
        self.in_flight.values_mut().for_each(|chunk| chunk.keys.retain(|(other, _)| other != place));
    }

    fn on_offer(&mut self, from: NodeId, chunk: u64, keys: &[Offered], facts: &Facts) {
        let mut wanted = Vec::new();
        for offered in keys {
            let has = facts.log.image.keys.get(&offered.place).map_or(offered.may_go, |key| {
                key.is_own && digest(&facts.log.on_disk(&offered.place)) == offered.digest
            });
            if !has {
                wanted.push(offered.place.clone());
            } else if !offered.may_go {
                self.vouch_for(&offered.place);
            } else if let Some(tombstone) = self.tombstones.get_mut(&offered.digest) {
                tombstone.prompted_us.get_or_insert(facts.now_us);
            }
        }
        wanted.sort();
        self.offers.push((from, chunk, wanted));
    }

    fn on_acknowledgment(&mut self, from: NodeId, number: u64, wanted: &[Place], facts: &Facts) {
        if self.in_flight.get(&from).is_none_or(|chunk| chunk.number != number) {
            return;
        }
        for (place, sent) in self.in_flight.remove(&from).map(|chunk| chunk.keys).unwrap_or_default() {
            if !wanted.contains(&place) && digest(&facts.log.key(&place).siblings) == sent {
                self.acknowledged.entry(place).or_default().insert(from);
            }
        }
    }

    fn on_chunk_sent(&mut self, to: NodeId, number: u64, keys: Vec<(Place, u64)>, facts: &Facts) -> Verdict {
        require!(
            keys.len() <= facts.options().chunk_keys as usize,
            "sent {to} a chunk of {} keys, which exceeds chunk_keys",
            "向 {to} 发送了一批 {} 个键，超过了 chunk_keys",
            keys.len()
        );
        for (place, sent) in &keys {
            require!(
                facts.log.synced.get(place).map(digest) == Some(*sent),
                "offered {to} versions of {} that are not its durable ones",
                "提议移交给 {to} 的 {} 的版本不是它已持久化的版本",
                place.key
            );
        }
        let previous = self.in_flight.insert(to, Chunk { number, sent_us: facts.now_us, keys });
        require!(
            previous.is_none_or(|chunk| chunk.number != number),
            "gave two chunks for {to} the same number",
            "给发往 {to} 的两批键分配了相同的编号"
        );
        Ok(())
    }

    fn check_offer(&self, to: NodeId, offered: &Offered, facts: &Facts) -> Verdict {
        let (place, key) = (&offered.place, &offered.place.key);
        require!(
            heirs(place, facts).contains(to),
            "offered {key} to {to}, which does not need it",
            "提议把 {key} 移交给并不需要它的 {to}"
        );
        let is_own = !facts.is_leaving() && facts.keeps(place) && facts.log.key(place).hints.is_empty();
        require!(
            is_own || !offered.may_go,
            "told {to} that it need not store {key}, which it is handing off",
            "正在移交 {key}，却告知 {to} 无需保存它"
        );
        if !offered.may_go {
            return Ok(());
        }
        let is_ripe = |tombstone: &Tombstone| {
            let is_clear =
                |node| self.clear_us.get(&node).is_some_and(|said_us| *said_us >= tombstone.ripe_us);
            tombstone.prompted_us.is_some() || facts.others(facts.roles.members).iter().all(is_clear)
        };
        require!(
            is_ring_settled(facts) && self.tombstones.get(&offered.digest).is_some_and(is_ripe),
            "began to collect the tombstone of {key} before its grace period had ended with no handoff pending",
            "没有等到宽限期结束且没有待移交的键，就开始回收 {key} 的墓碑"
        );
        Ok(())
    }

    fn check_collection(&self, place: &Place, facts: &Facts) -> Verdict {
        let tombstone = self.tombstones.get(&digest(&facts.log.key(place).siblings));
        let aged_us =
            tombstone.map(|tombstone| tombstone.ripe_us.min(tombstone.prompted_us.unwrap_or(u64::MAX)));
        require!(
            is_ring_settled(facts)
                && aged_us
                    .is_some_and(|aged_us| facts.now_us >= aged_us + facts.options().tombstone_grace_us),
            "collected {} before a second grace period had passed in a stable ring",
            "没有在稳定的环中等满第二个宽限期，就回收了 {}",
            place.key
        );
        self.require_acknowledged(
            || evidence!("collected the tombstone of {}", "回收了 {} 的墓碑", place.key),
            place,
            facts,
        )
    }

    fn check_departure(&self, facts: &Facts) -> Verdict {
        require!(
            facts.may_go() && !facts.staying().is_empty(),
            "left while it still had ranges to fetch, or no node to hand off to",
            "在仍有区间待拉取或没有节点可接手时就离开了"
        );
        facts.log.image.keys.keys().try_for_each(|place| {
            self.require_acknowledged(|| evidence!("left with {}", "带着 {} 离开了", place.key), place, facts)
        })?;
        let refilling = facts.nodes_with(|entry| entry.refilling);
        let full = facts.roles.members.without(refilling);
        let needed = facts
            .options()
            .write_quorum
            .saturating_sub(facts.roles.members.len() - full.len())
            .min(full.len());
        let informed = 1 + self.know_of_leave.iter().filter(|node| full.contains(*node)).count();
        require!(
            informed >= needed.into(),
            "left when it knew of only {informed} of {needed} members that had heard of its leave",
            "只确知 {informed} 个成员（需 {needed} 个）已得知它要离开，就离开了"
        );
        Ok(())
    }

    fn on_record(&mut self, record: &Record, why: Reason, facts: &Facts) -> Verdict {
        match record {
            Record::Stored { place, siblings, hints, own } => {
                let before = facts.log.key(place);
                if !before.hints.without(hints.iter().copied().collect()).is_empty() {
                    require!(
                        *own && facts.keeps(place),
                        "dropped the hints of {}, which is not its own",
                        "删除了 {} 的提示，而该键不属于它",
                        place.key
                    );
                    self.require_acknowledged(
                        || evidence!("dropped the hints of {}", "删除了 {} 的提示", place.key),
                        place,
                        facts,
                    )?;
                    self.acknowledged.remove(place);
                }
                if before.siblings != *siblings {
                    self.acknowledged.remove(place);
                    self.note_versions(siblings, facts);
                }
            }
            Record::Dropped { places, life, .. } | Record::Collected { places, life } => {
                let own = Writer { node: facts.id, life: facts.log.image.life };
                for place in places {
                    if matches!(record, Record::Collected { .. }) {
                        self.check_collection(place, facts)?;
                    } else {
                        require!(
                            facts.knows_the_ring() && !facts.keeps(place) && !heirs(place, facts).is_empty(),
                            "dropped {}, for which it is still responsible",
                            "删除了仍由它负责的 {}",
                            place.key
                        );
                        self.require_acknowledged(
                            || evidence!("dropped {}", "删除了 {}", place.key),
                            place,
                            facts,
                        )?;
                    }
                    let siblings = facts.log.key(place).siblings;
                    let mut dots =
                        siblings.iter().flat_map(|version| version.context.iter().chain([version.dot]));
                    require!(
                        *life != own.life || dots.all(|dot| dot.writer != own),
                        "forgot its own versions of {} without becoming a new writer",
                        "遗忘了自己生成的 {} 的版本，却没有换用新的写入者标识",
                        place.key
                    );
                }
                for place in places {
                    self.acknowledged.remove(place);
                }
            }
            Record::Heard { .. } if matches!(why, Reason::Left { .. }) => self.check_departure(facts)?,
            Record::Heard { node, entry } if *node == facts.id && entry.status == Status::Leaving => {
                (self.acknowledged, self.know_of_leave) = Default::default();
            }
            Record::Heard { node, entry } if entry.refilling => self.know_of_leave.remove(*node),
            _ => {}
        }
        Ok(())
    }

    /// A gossip message counts once the entries that it brought have been recorded.
    fn note_gossip(&mut self, facts: &Facts) {
        let Some((from, Message::Gossip { rumours, has_keys_of_others, .. })) = &self.gossip else { return };
        if !has_keys_of_others && rumours.iter().map(|rumor| &rumor.entry).eq(&facts.log.image.entries) {
            self.clear_us.insert(*from, facts.now_us);
        }
        if facts.is_leaving() && rumours.get(facts.id.index()).is_some_and(|rumor| rumor.entry == facts.own())
        {
            self.know_of_leave.insert(*from);
        }
    }

    fn on_send(&mut self, to: NodeId, message: &Message, facts: &Facts) -> Verdict {
        match message {
            Message::Offer { chunk, keys } => {
                keys.iter().try_for_each(|offered| self.check_offer(to, offered, facts))?;
                self.on_chunk_sent(
                    to,
                    *chunk,
                    keys.iter().map(|key| (key.place.clone(), key.digest)).collect(),
                    facts,
                )?;
            }
            Message::Handoff { chunk, items } => {
                let keys = items.iter().map(|(place, siblings)| (place.clone(), digest(siblings))).collect();
                self.on_chunk_sent(to, *chunk, keys, facts)?;
            }
            Message::OfferAnswer { chunk, wanted } => {
                let offer = self
                    .offers
                    .take(&facts.log, |(from, number, due)| (*from, number, due) == (to, chunk, wanted));
                require!(
                    offer.is_some(),
                    "responded to {to}'s offer contrary to the keys that it owns and has durably",
                    "对 {to} 的移交提议的响应，与它负责且已持久化的键不符"
                );
            }
            Message::HandoffAnswer { chunk } => {
                let is_it = |(from, number, items): &(NodeId, u64, Arc<[Item]>)| {
                    (*from, number) == (to, chunk) && has_taken(items, facts)
                };
                let handoff = self.handoffs.take(&facts.log, is_it);
                let (.., items) = handoff.ok_or_else(|| {
                    evidence!(
                        "acknowledged keys from {to} that it is not a replica of, or that are not durable",
                        "确认了来自 {to} 的键，而它不是这些键的副本或尚未将其持久化"
                    )
                })?;
                items.iter().for_each(|(place, _)| self.vouch_for(place));
            }
            Message::Gossip { has_keys_of_others, .. } if !self.is_release && facts.knows_the_ring() => {
                let has_values =
                    self.foreign.iter().any(|place| !is_tombstone(&facts.log.key(place).siblings));
                require!(
                    if *has_keys_of_others {
                        facts.is_leaving() || !self.foreign.is_empty()
                    } else {
                        !has_values
                    },
                    "told {to} wrongly whether it holds keys for others",
                    "错误地告知 {to} 自己是否替其他节点保存着键"
                );
            }
            _ => {}
        }
        Ok(())
    }
}

fn has_taken(items: &[Item], facts: &Facts) -> bool {
    accepts(items.iter().map(|(place, _)| place), facts)
        && items.iter().all(|(place, siblings)| versions::includes_all(&facts.log.on_disk(place), siblings))
}

impl Rules for HandoffRules {
    fn input(&mut self, input: &Input<Server>, facts: &Facts) -> Verdict {
        self.is_release = matches!(input, Input::Synced(_));
        self.must_offer =
            matches!(input, Input::Timer(Timer::Handoff)) && facts.log.is_clean() && facts.knows_the_ring();
        let Input::Message { from, message } = input else { return Ok(()) };
        match message {
            Message::Offer { chunk, keys } if accepts(keys.iter().map(|key| &key.place), facts) => {
                self.on_offer(*from, *chunk, keys, facts);
            }
            Message::Handoff { chunk, items } if accepts(items.iter().map(|(place, _)| place), facts) => {
                self.intake.expect(items, None, facts);
                self.handoffs.push((*from, *chunk, items.clone()));
            }
            Message::Handoff { .. } => self.intake.expect(&[], None, facts),
            Message::OfferAnswer { chunk, wanted } => self.on_acknowledgment(*from, *chunk, wanted, facts),
            Message::HandoffAnswer { chunk } => self.on_acknowledgment(*from, *chunk, &[], facts),
            Message::Gossip { .. } => self.gossip = Some((*from, message.clone())),
            _ => {}
        }
        Ok(())
    }

    fn effect(&mut self, effect: &Effect<Server>, facts: &Facts) -> Verdict {
        match &effect.body {
            EffectBody::Send { to, message } => self.on_send(*to, message, facts)?,
            EffectBody::Append { record } => {
                if matches!(effect.why, Reason::Left { .. }) {
                    self.note_gossip(facts);
                }
                self.on_record(record, effect.why, facts)?;
            }
            EffectBody::SetTimer { timer: Timer::Handoff, after_us } => {
                require!(
                    *after_us == facts.options().handoff_interval_us && !facts.is_running(Timer::Handoff),
                    "postponed its next handoff, or did not keep to handoff_interval_us",
                    "推迟了下一次移交，或没有遵守 handoff_interval_us"
                );
            }
            _ => {}
        }
        self.intake.effect(effect)
    }

    fn finish(&mut self, _: &Server, facts: &Facts) -> Verdict {
        self.intake.finish(facts)?;
        self.note_gossip(facts);
        self.gossip = None;
        if let Some((from, ..)) = self.offers.overdue(&facts.log).first() {
            return Err(evidence!("did not respond to {from}'s offer", "没有响应 {from} 的移交提议"));
        }
        for (from, _, items) in self.handoffs.overdue(&facts.log) {
            require!(
                facts.has_ring_changed || !has_taken(&items, facts),
                "did not acknowledge the durable keys from {from}",
                "没有确认来自 {from} 的已持久化的键"
            );
        }
        let keys = &facts.log.image.keys;
        for place in facts.log.touched.iter().chain(keys.keys().take(if facts.has_ring_changed {
            keys.len()
        } else {
            0
        })) {
            if keys.get(place).is_some_and(|key| !key.hints.is_empty() || !facts.keeps(place)) {
                self.foreign.insert(place.clone());
            } else {
                self.foreign.remove(place);
            }
        }
        require!(
            self.foreign.is_empty() || facts.is_running(Timer::Handoff),
            "holds keys for others, but plans no handoff",
            "替其他节点保存着键，却没有安排移交"
        );
        if self.must_offer && !facts.has_ring_changed {
            let patience_us = RETRY_TIMEOUTS_MAX * facts.options().replica_timeout_us;
            for place in self.foreign.iter().take(SAMPLE) {
                for heir in self.unacknowledged(place, facts).iter() {
                    require!(
                        self.in_flight
                            .get(&heir)
                            .is_some_and(|chunk| facts.now_us < chunk.sent_us + patience_us),
                        "offers nothing to {heir}, although it holds {} for it",
                        "替 {heir} 保存着 {}，却没有向它提议移交",
                        place.key
                    );
                }
            }
        }
        Ok(())
    }
}
