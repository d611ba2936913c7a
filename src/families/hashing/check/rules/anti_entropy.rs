//! Anti-entropy (Dynamo §4.7): a node compares trees over the durable keys that it shares with each member in turn, and exchanges
//! the keys of the leaves that differ.

use lamplight_check::{evidence, require};
use lamplight_protocol::{Effect, EffectBody, Input, NodeId};

use super::facts::Facts;
use super::placement::hash;
use super::replica::Intake;
use super::versions::{digest, is_tombstone};
use super::{Rules, Verdict};
use crate::protocol::store::merkle::MerkleTree;
use crate::protocol::store::message::Item;
use crate::protocol::store::{Message, Place, Server, Siblings, Timer};

/// The hashes of a larger store are not recomputed, because that takes a scan of all keys.
const KEYS_MAX: usize = 256;
const LEAF_LEVEL: u8 = 2;
const LEAF_SHIFT: u32 = 56;

fn fingerprint(facts: &Facts) -> u64 {
    hash(0, &facts.roles.members.iter().flat_map(|node| node.0.to_le_bytes()).collect::<Vec<u8>>())
}

fn is_shared(place: &Place, peer: NodeId, facts: &Facts) -> bool {
    let owners = facts.owners(place);
    owners.contains(peer) && owners.contains(facts.id)
}

/// A tombstone leaves the comparison once it is being collected.
fn may_be_left_out(siblings: &Siblings, facts: &Facts) -> bool {
    facts.options().tombstone_grace_us > 0 && is_tombstone(siblings)
}

/// A tree that is built from scratch, and the leaves whose hashes are uncertain.
struct Tree {
    hashes: MerkleTree,
    uncertain: Vec<u16>,
}

impl Tree {
    fn shared_with(peer: NodeId, facts: &Facts) -> Option<Tree> {
        if facts.log.synced.len() > KEYS_MAX {
            return None;
        }
        let shared = facts.log.synced.iter().filter(|(place, _)| is_shared(place, peer, facts));
        let (tombstones, keys): (Vec<_>, Vec<_>) =
            shared.partition(|(_, siblings)| may_be_left_out(siblings, facts));
        Some(Tree {
            hashes: MerkleTree::of(
                keys.into_iter().map(|(place, siblings)| (place.position, digest(siblings))),
            ),
            uncertain: tombstones.iter().map(|(place, _)| (place.position >> LEAF_SHIFT) as u16).collect(),
        })
    }

    /// The indexes of the nodes whose hashes are certain to differ from this tree's.
    fn differing(&self, level: u8, nodes: &[(u16, u64)]) -> Vec<u16> {
        let shift = 4 * LEAF_LEVEL.saturating_sub(level);
        let differs = |(index, hash): &&(u16, u64)| {
            self.uncertain.iter().all(|leaf| leaf >> shift != *index)
                && self.hashes.hash(level, *index) != Some(*hash)
        };
        nodes.iter().filter(differs).map(|(index, _)| *index).collect()
    }
}

fn check_leaves(to: NodeId, leaves: &[u16], items: &[Item], facts: &Facts) -> Verdict {
    for (place, siblings) in items {
        require!(
            is_shared(place, to, facts) && facts.log.synced.get(place) == Some(siblings),
            "sent {to} versions of {} that are not durable, or not shared with it",
            "向 {to} 发送了 {} 的版本，而它们尚未持久化或并非双方共有",
            place.key
        );
    }
    for leaf in leaves.iter().copied().map(u64::from) {
        let first = Place { position: leaf << LEAF_SHIFT, key: "".into() };
        for (place, siblings) in
            facts.log.synced.range(first..).take_while(|(place, _)| place.position >> LEAF_SHIFT == leaf)
        {
            require!(
                items.iter().any(|(sent, _)| sent == place)
                    || may_be_left_out(siblings, facts)
                    || !is_shared(place, to, facts),
                "left {} out of a leaf that it sent to {to}",
                "在发给 {to} 的叶节点中漏掉了 {}",
                place.key
            );
        }
    }
    Ok(())
}

/// The message that a step owes a peer.
enum Due {
    /// Hashes of this level, which include the children of these nodes.
    Hashes(u8, Vec<u16>),
    Leaves {
        asks: bool,
    },
}

pub(super) struct AntiEntropyRules {
    last_peer: NodeId,
    due: Option<(NodeId, Due)>,
    is_optional: bool,
    tree: Option<Tree>,
    intake: Intake,
}

impl AntiEntropyRules {
    pub(super) fn new(facts: &Facts) -> AntiEntropyRules {
        AntiEntropyRules {
            last_peer: facts.id,
            due: None,
            is_optional: false,
            tree: None,
            intake: Intake::default(),
        }
    }

    fn on_send(&mut self, to: NodeId, message: &Message, facts: &Facts) -> Verdict {
        let (Message::Tree { ring, .. } | Message::Leaves { ring, .. }) = message else { return Ok(()) };
        let due = self.due.take().filter(|(peer, _)| *peer == to && *ring == fingerprint(facts));
        match (message, due) {
            (Message::Tree { level, nodes, .. }, Some((_, Due::Hashes(due, parents)))) if *level == due => {
                require!(
                    self.tree.as_ref().is_none_or(|tree| tree.differing(*level, nodes).is_empty()),
                    "sent {to} a Merkle tree that does not match their shared durable keys",
                    "发给 {to} 的 Merkle 树与双方共有的已持久化的键不符"
                );
                let has_children =
                    |parent: &u16| nodes.iter().filter(|(index, _)| index / 16 == *parent).count() == 16;
                require!(
                    !nodes.is_empty() && parents.iter().all(has_children),
                    "did not descend into every subtree that differs from {to}'s",
                    "没有深入比较每棵与 {to} 不同的子树"
                );
                Ok(())
            }
            (Message::Leaves { leaves, items, asks, .. }, Some((_, Due::Leaves { asks: due })))
                if *asks == due =>
            {
                check_leaves(to, leaves, items, facts)
            }
            _ => Err(evidence!(
                "sent {to} an anti-entropy message that was not due",
                "向 {to} 发送了不应发送的反熵消息"
            )),
        }
    }
}

impl Rules for AntiEntropyRules {
    fn input(&mut self, input: &Input<Server>, facts: &Facts) -> Verdict {
        self.is_optional = false;
        let accepts = |ring: &u64| facts.is_ready() && *ring == fingerprint(facts);
        match input {
            Input::Timer(Timer::AntiEntropy) if facts.roles.members.contains(facts.id) => {
                let peers = facts.others(facts.roles.members);
                let Some(peer) = peers.iter().find(|peer| *peer > self.last_peer).or(peers.first()) else {
                    return Ok(());
                };
                (self.last_peer, self.tree) = (peer, Tree::shared_with(peer, facts));
                self.due = facts.is_ready().then_some((peer, Due::Hashes(0, Vec::new())));
            }
            Input::Message { from, message: Message::Tree { ring, level, nodes } } if accepts(ring) => {
                self.tree = Tree::shared_with(*from, facts);
                let differing =
                    self.tree.as_ref().map(|tree| tree.differing(*level, nodes)).unwrap_or_default();
                self.is_optional = differing.is_empty();
                if !self.is_optional || self.tree.as_ref().is_none_or(|tree| !tree.uncertain.is_empty()) {
                    let due = if *level < LEAF_LEVEL {
                        Due::Hashes(level + 1, differing)
                    } else {
                        Due::Leaves { asks: true }
                    };
                    self.due = Some((*from, due));
                }
            }
            Input::Message { from, message: Message::Leaves { ring, items, asks, .. } } => {
                self.due = (*asks && accepts(ring)).then_some((*from, Due::Leaves { asks: false }));
                if !facts.may_go() {
                    self.intake.expect(if accepts(ring) { items } else { &[] }, None, facts);
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn effect(&mut self, effect: &Effect<Server>, facts: &Facts) -> Verdict {
        match &effect.body {
            EffectBody::Send { to, message } => self.on_send(*to, message, facts)?,
            EffectBody::SetTimer { timer: Timer::AntiEntropy, after_us } => {
                let mean_us = facts.options().anti_entropy_interval_us;
                require!(
                    mean_us > 0 && (mean_us / 2..=mean_us * 3 / 2).contains(after_us),
                    "compares trees next in {after_us} µs, but the interval is {mean_us} µs",
                    "把下一轮反熵安排在 {after_us} µs 之后，而间隔是 {mean_us} µs"
                );
            }
            _ => {}
        }
        self.intake.effect(effect)
    }

    fn finish(&mut self, _: &Server, facts: &Facts) -> Verdict {
        if let Some((peer, _)) = self.due.take().filter(|_| !self.is_optional) {
            return Err(evidence!(
                "did not begin or continue anti-entropy with {peer}",
                "没有开始或继续与 {peer} 的反熵"
            ));
        }
        require!(
            facts.options().anti_entropy_interval_us == 0 || facts.is_running(Timer::AntiEntropy),
            "stopped running anti-entropy",
            "停止了反熵"
        );
        self.intake.finish(facts)
    }
}
