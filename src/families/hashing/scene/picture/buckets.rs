//! Modulo hashing as one bucket for each remainder, with the keys that move between them.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::key_value::is_quotable;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::key_ring::{Bucket, BucketKey, Buckets};
use lamplight_scene::picture::{Fill, Label};
use lamplight_scene::{say, word};
use lamplight_sim::step::{Body, Event};
use lamplight_sim::{Address, EventId, Intervention};

use super::spread::{Focus, Spread};
use super::{inputs, ring};
use crate::protocol::store::{INITIAL_DATA_MAX, Message, Place, Server};
use crate::protocol::{Algorithm, key_hash};

const BUCKETS_MAX: u16 = 8;
/// The least common multiple of 1 to [`BUCKETS_MAX`]. A hash that is reduced by it leaves the same remainders as the whole
/// hash, and a reader can check them.
const SHORT_HASHES: u64 = 840;

/// Whether the setup places few enough keys on few enough servers by modulo.
pub(super) fn suit(moment: &Moment<'_, Server>) -> bool {
    let options = moment.options();
    options.algorithm == Algorithm::Modulo
        && options.racks.is_empty()
        && moment.cluster.setup().nodes <= BUCKETS_MAX
        && options.initial_keys as usize + options.initial_data.len() <= INITIAL_DATA_MAX
}

fn short_hash(key: &str) -> u64 {
    key_hash(key.as_bytes()) % SHORT_HASHES
}

/// The first spare has a bucket even if no script adds it, so that the buckets stay in place when the reader takes over.
pub(super) fn servers(spread: &Spread<'_>) -> NodeSet {
    let moment = spread.moment;
    let spare = moment.node_ids().find(|node| !moment.options().is_initial_member(*node));
    spread.involved.union(spare.filter(|_| moment.shows("controls")).into_iter().collect())
}

pub(super) fn of(spread: &Spread<'_>) -> Buckets {
    let (moment, lang, change) = (spread.moment, spread.moment.lang, spread.own.change);
    let (has_controls, shows_rule) = (moment.shows("controls"), moment.shows("buckets"));
    let last_key = moment.past_actions().rev().find_map(|action| match action {
        Intervention::Command { command, .. } => Some(&**command.key()),
        _ => None,
    });
    let followed = match spread.focus {
        Focus::Key { name, .. } => name,
        _ => last_key.unwrap_or_else(|| inputs::example_key(spread)),
    };
    let bucket = |node: NodeId| {
        let remainder = change.after.iter().position(|it| it == node);
        let caption = match remainder {
            Some(number) if shows_rule => {
                Label::of_forms(vec![say!(lang, "remainder {number}", "余数 {number}"), number.to_string()])
            }
            Some(_) => Label::default(),
            None if spread.placed.members.now.contains(&node) => {
                Label::or(word!(lang, "leaving", "离开中"), "")
            }
            None => Label::or(word!(lang, "not a member", "不是成员"), ""),
        };
        let is_spare = remainder.is_none() && !spread.placed.members.now.contains(&node);
        let button = inputs::membership(spread, node).filter(|_| has_controls && is_spare);
        Bucket { node, is_member: remainder.is_some(), caption, button, keys: Vec::new() }
    };
    let mut buckets = Vec::from_iter(servers(spread).iter().map(bucket));
    let mut keys = Vec::from_iter((0..spread.placed.keys.len()).flat_map(|index| copies(spread, index)));
    keys.sort_by_key(|(_, stage, _)| *stage);
    for (node, _, key) in keys {
        let key = BucketKey { is_followed: shows_rule && key.name == followed, ..key };
        buckets.iter_mut().find(|it| it.node == node).into_iter().for_each(|it| it.keys.push(key.clone()));
    }
    buckets.iter_mut().filter(|it| !it.keys.is_empty()).for_each(|it| it.button = None);
    let load = |node: NodeId| {
        let count = |is_after| {
            spread
                .own
                .keys
                .iter()
                .filter(|it| if is_after { it.after } else { it.before }.contains(node))
                .count()
        };
        count(true).max(count(false))
    };
    Buckets {
        rule: if shows_rule { rule(spread, followed) } else { Label::default() },
        clients: moment.cluster.clients().iter().map(|client| Address::Client(client.id)).collect(),
        key_box: has_controls.then(|| inputs::key_box(spread)).flatten(),
        response: spread.sent.and_then(|name| ring::response(spread, name)),
        buckets,
        rows: spread.involved.iter().map(load).max().unwrap_or(0) as u16,
    }
}

fn rule(spread: &Spread<'_>, key: &str) -> Label {
    let (lang, hash, members) = (spread.moment.lang, short_hash(key), spread.own.change.after.len());
    let division = format!("{hash} mod {members} = {}", hash % u64::from(members.max(1)));
    let name = if is_quotable(key) { key } else { word!(lang, "your key", "你的键") };
    // Until a change is complete, requests follow the old divisor.
    let old = spread.placed.members.now.len() as u64;
    if old > 0 && old != u64::from(members) {
        let (was, will_be) = (hash % old, hash % u64::from(members.max(1)));
        let both = say!(
            lang,
            "{hash} mod {old} = {was}, soon mod {members} = {will_be}",
            "{hash} mod {old} = {was}，即将改为 mod {members} = {will_be}"
        );
        return Label::or(format!("{name} → {both}"), both);
    }
    Label::of_forms(vec![
        say!(lang, "{name} → hash {hash} → {division}", "{name} → 哈希 {hash} → {division}"),
        format!("{name} → {division}"),
        division,
    ])
}

/// The order of the keys in a bucket.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Stage {
    Stays,
    Leaves,
    Arrived,
}

/// Each copy of a key, with its bucket. One that moves is in the old bucket until the new server has it, and then
/// only in the new one, although the old server deletes it a little later.
fn copies(spread: &Spread<'_>, index: usize) -> Vec<(NodeId, Stage, BucketKey)> {
    let (moment, lang) = (spread.moment, spread.moment.lang);
    let Some((key, replicas)) = spread.placed.keys.get(index).zip(spread.own.keys.get(index)) else {
        return Vec::new();
    };
    let place = Place { position: key.position, key: key.name.clone() };
    let holds = |node: &NodeId| moment.state(*node).is_some_and(|it| it.held(&place).is_some());
    let holders: NodeSet = spread.involved.iter().filter(holds).collect();
    let tile = |note: Label, fill, tone| BucketKey {
        name: key.name.to_string(),
        note,
        fill,
        tone: if spread.is_unavailable(index) { Tone::Bad } else { tone },
        is_followed: false,
        is_evidence: spread.is_evidence(index),
        flight: None,
    };
    let hash = short_hash(&key.name);
    let resting = match spread.focus {
        Focus::Change => word!(lang, "stays", "不动").into(),
        _ if moment.shows("buckets") => Label::or(say!(lang, "hash {hash}", "哈希 {hash}"), hash.to_string()),
        _ => Label::default(),
    };
    let mut copies = Vec::new();
    let mut sources = replicas.before.without(replicas.after).iter();
    let mut misplaced = holders.without(replicas.after);
    for to in replicas.after.iter() {
        let source = replicas.new_ones().contains(to).then(|| sources.next().unwrap_or(replicas.old_primary));
        let sender = source.filter(|it| misplaced.contains(*it)).or(misplaced.first());
        // What a crashed server still has from earlier has not arrived there in this change.
        let is_stalled = source.is_some()
            && !spread.running.contains(to)
            && sender.is_some_and(|it| spread.running.contains(it));
        match (holders.contains(to) && !is_stalled, source, sender) {
            (true, None, _) => {
                copies.push((to, Stage::Stays, tile(resting.clone(), Fill::Filled, Tone::Plain)))
            }
            (true, Some(from), _) => {
                let note = moment.label(|names| {
                    Label::or(
                        say!(lang, "from {}", "来自 {}", names.of(from)),
                        format!("←{}", names.of(from)),
                    )
                });
                copies.push((to, Stage::Arrived, tile(note, Fill::Filled, Tone::Leader)));
            }
            (false, _, Some(from)) => {
                let note = moment.label(|names| {
                    Label::or(say!(lang, "to {}", "迁往 {}", names.of(to)), format!("→{}", names.of(to)))
                });
                let flight = carrier(moment, &place, to).map(|id| (id, to));
                copies.push((
                    from,
                    Stage::Leaves,
                    BucketKey { flight, ..tile(note, Fill::Outlined, Tone::Leader) },
                ));
                misplaced.remove(from);
            }
            (false, _, None) => {}
        }
    }
    copies
}

/// The message that brings a key to a node.
fn carrier(moment: &Moment<'_, Server>, place: &Place, to: NodeId) -> Option<EventId> {
    moment.cluster.queue().iter().find_map(|entry| {
        let Event::Message(envelope) = &entry.event else { return None };
        let Body::Peer(Message::Range { items, .. } | Message::Handoff { items, .. }) = &envelope.body else {
            return None;
        };
        (envelope.to == to.into() && items.iter().any(|(other, _)| other == place)).then_some(entry.id)
    })
}
