//! A worker's card: what it believes, and what it is about to write.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, Content, Fill, Label, Slot, Slots, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Address;
use lamplight_sim::step::{Body, Event};

use super::loss::Loss;
use super::{Moment, optional, server_ids, worker_label};
use crate::protocol::worker::{Phase, Worker};
use crate::protocol::{Locks, Message, Outcome, Service};
use crate::scene::facts;

pub(super) fn card(moment: &Moment, id: NodeId) -> Card {
    let lang = moment.lang;
    let options = moment.options();
    let worker = moment.cluster.node(id).and_then(Locks::worker);
    let phase = worker.map_or(Phase::Idle, |worker| worker.phase);
    let card = Card::new([Address::Node(id)], worker_label(moment, id));
    let lock = lock(moment, id, worker);
    let value = match phase {
        Phase::Working(value) | Phase::Writing(value) => Some(value),
        Phase::Unconfirmed => worker.and_then(|worker| value_in_flight(moment, worker)),
        _ => None,
    };
    let value = value.map(|value| {
        let text = Label::or(format!("{}→{value}", value.saturating_sub(1)), value.to_string());
        Tile::new(text, Fill::Filled, Tone::Plain)
    });
    if options.workers > 2 {
        let mut slots = vec![Slot::from(lock.content)];
        slots.extend(optional(moment, "values", Content::from(value).into()));
        let narrow = Slots::new(68, slots.first().cloned());
        return card.with(Block::either(Slots::new(68, slots).block(), narrow.block()));
    }
    let mut slots = vec![lock];
    slots.extend(optional(moment, "values", Content::from(value).under(word!(lang, "value", "值"))));
    if options.fencing {
        // Beside the grants, a phone has room for only one number.
        slots.truncate(if options.service == Service::Redlock { 1 } else { 2 });
        let hint = word!(lang, "The fencing token of this grant", "这次授予的防护令牌");
        let token = worker.map(|worker| worker.token).filter(|token| *token > 0);
        let tile = token.map(|token| Tile::new(token.to_string(), Fill::Filled, Tone::Plain).hint(hint));
        slots.extend(optional(moment, "tokens", Content::from(tile).under(word!(lang, "token", "令牌"))));
    }
    let slots = Slots::new(104, slots).block();
    if options.service == Service::Redlock {
        return card.with(Block::row(vec![slots.weight(2), grants(moment, worker)]).gaps(4, 0));
    }
    let status = match phase {
        Phase::Idle | Phase::Acquiring | Phase::BackingOff => "",
        Phase::Unconfirmed => facts::phase(Phase::Writing(0), lang).1,
        _ => facts::phase(phase, lang).1,
    };
    card.status(status, Tone::Plain).with(slots)
}

/// A worker forgets its value when its lock lapses, but its write or the acknowledgment still carries it.
fn value_in_flight(moment: &Moment, worker: &Worker) -> Option<u64> {
    moment.cluster.queue().iter().find_map(|entry| {
        let Event::Message(envelope) = &entry.event else { return None };
        match &envelope.body {
            Body::Peer(Message::Access(access)) if access.owner == worker.owner => access.write,
            Body::Peer(Message::Outcome(owner, Outcome::Written(value))) if *owner == worker.owner => {
                Some(*value)
            }
            _ => None,
        }
    })
}

/// A padlock is the worker's belief. It is red where the lock service disagrees.
fn lock(moment: &Moment, id: NodeId, worker: Option<&Worker>) -> Slot {
    let lang = moment.lang;
    let title = word!(lang, "lock", "锁");
    if worker.is_some_and(|worker| worker.phase == Phase::Unconfirmed) {
        let text = Label::or(word!(lang, "expired", "已过期"), "×");
        return Content::Tile(Tile::new(text, Fill::Outlined, Tone::Bad)).under(title);
    }
    if !worker.is_some_and(Worker::believes) {
        let tile =
            Tile::new(Label::or(word!(lang, "waiting", "等待中"), "?"), Fill::Outlined, Tone::Contender);
        return Content::from(worker.is_some_and(Worker::is_waiting).then_some(tile)).under(title);
    }
    match loss(moment, id) {
        Some(loss) => Content::Lock(Tone::Bad, loss.sentence(moment, id))
            .under(Label::or(word!(lang, "believes", "自认持有"), title)),
        None if has_stolen(moment, id) => {
            Content::Lock(Tone::Member, say!(lang, "It holds a stolen lock", "持有抢来的锁")).under(title)
        }
        None => Content::Lock(Tone::Member, say!(lang, "It holds the lock", "持有锁")).under(title),
    }
}

fn grants(moment: &Moment, worker: Option<&Worker>) -> Block {
    let lang = moment.lang;
    let servers = server_ids(moment).len();
    let granted = worker.map_or(0, Worker::grants);
    let tile = Tile::new("", Fill::Solid, Tone::Member);
    let slots = (0..servers).map(|at| Content::from((at < granted).then(|| tile.clone())).into());
    let threshold = Some((servers as u16 / 2 + 1, word!(lang, "majority", "多数派").into()));
    Slots { threshold, ..Slots::new(30, slots).titled(word!(lang, "grants", "同意")) }.block()
}

/// How a worker has lost the lock that it believes it holds, if it has.
pub(super) fn loss(moment: &Moment, id: NodeId) -> Option<Loss> {
    let monitor = moment.cluster.monitor();
    if monitor.holder == Some(id) {
        return has_expired(moment, id).then_some(Loss::Expired);
    }
    Some(Loss::latest(id, &monitor.history, moment.options()).unwrap_or(Loss::Other))
}

/// Whether its lock depends on a Redis key that has expired. The monitor counts such a key until the server deletes it.
fn has_expired(moment: &Moment, id: NodeId) -> bool {
    let cluster = moment.cluster;
    let servers = || server_ids(moment).map(NodeId);
    let is_expired = |server| {
        let key = cluster.node(server)?.redis()?.keys.lock.filter(|key| key.owner.node == id)?;
        Some(key.expires_us? < cluster.host(server)?.clock.reading_us(cluster.now_us()))
    };
    // A server that is down may still have the key.
    let valid =
        servers().filter(|server| cluster.node(*server).is_none() || is_expired(*server) == Some(false));
    (moment.options().service == Service::Redlock || servers().len() == 1)
        && servers().any(|server| is_expired(server) == Some(true))
        && 2 * valid.count() <= servers().len()
}

/// Whether it overwrote the key of a worker that still believes it holds the lock.
fn has_stolen(moment: &Moment, id: NodeId) -> bool {
    let monitor = moment.cluster.monitor();
    let loss = |other| Loss::latest(other, &monitor.history, moment.options());
    monitor.believers.iter().any(|other| loss(other) == Some(Loss::Overwritten(id)))
}
