//! The request beside the ring: its responses count toward the quorum.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Content, Fill, Label, Slots, Text, Tile};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::step::{Body, Event};

use super::walk::Walk;
use crate::protocol::store::{Answer, Message, Request, Server, Siblings};

const SLOT_WIDTH: u16 = 84;
/// A longer value does not fit in the line about a stale read on a phone.
const NARROW_VALUE_BYTES: usize = 10;

struct Open<'a> {
    coordinator: &'a Server,
    request: &'a Request,
    is_write: bool,
}

/// A stale read of the ring's key, or else the request whose responses are in flight, or else one for the ring's key.
fn shown<'a>(walk: &Walk<'a>) -> Option<Open<'a>> {
    let open = || {
        walk.moment.cluster.nodes().iter().flatten().flat_map(|coordinator| {
            coordinator.requests().map(move |(request, is_write)| Open { coordinator, request, is_write })
        })
    };
    let responses: Vec<(NodeId, bool)> = walk
        .moment
        .in_flight()
        .filter_map(|(_, to, message)| match message {
            Message::ReadAnswer { .. } => Some((to, false)),
            Message::WriteAnswer { .. } => Some((to, true)),
            _ => None,
        })
        .collect();
    let is_followed = |it: &Open<'_>| it.request.place == *walk.place;
    let is_receiving = |it: &Open<'_>| responses.contains(&(it.coordinator.id(), it.is_write));
    // A write that was acknowledged can wait long for its last replica, and must not hide the other requests.
    open().find(|it| stale_read(walk, it).is_some()).or_else(|| {
        open()
            .filter(|it| is_followed(it) || is_receiving(it))
            .min_by_key(|it| (!is_receiving(it), it.request.is_answered(), !is_followed(it)))
    })
}

/// Without a request, it keeps its space.
pub(super) fn tally(walk: &Walk<'_>) -> Block {
    let lang = walk.moment.lang;
    let open = shown(walk);
    let has_quorum = open.as_ref().is_some_and(|it| it.request.is_answered());
    let (title, slots) = match (finished(walk).filter(|_| !has_quorum), open) {
        (Some(finished), _) => finished,
        (None, Some(open)) => {
            let action =
                if open.is_write { word!(lang, "writes", "写入") } else { word!(lang, "reads", "读取") };
            let title = walk.moment.label(|names| {
                let short = format!("{} {action}", names.of(open.coordinator.id()));
                Label::or(format!("{short} {}", open.request.place.key), short)
            });
            (Text::new(title), responses(walk, &open))
        }
        (None, None) => (Text::new(""), Slots::new(SLOT_WIDTH, []).titled("")),
    };
    Block::column(vec![title.bold().block(), slots.block()]).gaps(0, 1)
}

/// A coordinator forgets a request at its last response, so a result in flight stands for the quorum that it reached.
fn finished(walk: &Walk<'_>) -> Option<(Text, Slots)> {
    let cluster = walk.moment.cluster;
    let options = walk.moment.options();
    let lang = walk.moment.lang;
    // A workload's results are mostly for other keys, and with a broken rule a result proves no quorum.
    if cluster.workload().is_some() || options.break_rules != Default::default() {
        return None;
    }
    let (title, needed) = cluster.queue().iter().find_map(|entry| {
        let Event::Message(envelope) = &entry.event else { return None };
        let (Body::Answer { answer, .. } | Body::Peer(Message::ForwardAnswer { answer, .. })) =
            &envelope.body
        else {
            return None;
        };
        match answer {
            Answer::Written { place, dot } => Some((
                walk.moment.label(|names| {
                    say!(lang, "{} wrote {}", "{} 已写入 {}", names.of(dot.writer.node), place.key)
                }),
                options.write_quorum,
            )),
            Answer::Versions { .. } => {
                Some((word!(lang, "read complete", "读取完成").into(), options.read_quorum))
            }
            Answer::TooManySiblings | Answer::Unavailable => None,
        }
    })?;
    let tiles = (0..needed).map(|_| Tile::new("✓", Fill::Solid, Tone::Member));
    Some((Text::new(title), toward_quorum(tiles, 0, needed, lang)))
}

fn responses(walk: &Walk<'_>, &Open { coordinator, request, is_write }: &Open<'_>) -> Slots {
    let lang = walk.moment.lang;
    let counted = request.slots.iter().filter(|slot| slot.counts(!is_write));
    let tiles = counted.map(|slot| {
        let label = |prefix: &str, suffix: &str| {
            walk.moment.label(|names| {
                let name = names.of(slot.asked);
                Label::or(format!("{prefix}{name}{suffix}"), name)
            })
        };
        let Some(read) = slot.answer.as_ref().filter(|_| !is_write && request.place == *walk.place) else {
            return Tile::new(label("✓ ", ""), Fill::Solid, Tone::Member);
        };
        let values: Vec<String> = read.iter().map(|version| walk.name(version)).collect();
        let values = if values.is_empty() { say!(lang, "none", "无") } else { values.join(", ") };
        let tone = if is_latest(walk, read) { Tone::Member } else { Tone::Bad };
        Tile::new(label("", &format!(": {values}")), Fill::Filled, tone)
    });
    let (_, needed) = coordinator.quorum(request, walk.moment.options());
    toward_quorum(tiles, request.slots.len(), needed, lang)
}

fn toward_quorum(tiles: impl Iterator<Item = Tile>, asked: usize, needed: u16, lang: Lang) -> Slots {
    let mut slots = Slots::new(SLOT_WIDTH, tiles.map(|tile| Content::Tile(tile).into()));
    slots.slots.resize(asked.max(needed.into()), Content::Empty.into());
    slots.threshold = Some((needed, word!(lang, "quorum", "法定人数").into()));
    slots.titled(word!(lang, "responses", "响应"))
}

fn is_latest(walk: &Walk<'_>, seen: &Siblings) -> bool {
    walk.copies.latest.iter().all(|version| seen.include(&version.dot))
}

/// Reports an answered read whose responses lack a latest version.
fn stale_read(walk: &Walk<'_>, &Open { coordinator, request, is_write }: &Open<'_>) -> Option<String> {
    if is_write || !request.is_answered() || request.place != *walk.place {
        return None;
    }
    let node = walk.moment.names().of(coordinator.id());
    let lang = walk.moment.lang;
    let responses = || request.slots.iter().filter_map(|slot| slot.answer.as_ref());
    let seen = responses().fold(Siblings::default(), |all, siblings| all.merge(siblings));
    if is_latest(walk, &seen) {
        return None;
    }
    // With different responses, some may have arrived after the answer.
    let only = seen.iter().next().filter(|_| seen.len() == 1 && responses().all(|other| *other == seen));
    Some(match only.map(|version| walk.name(version)).filter(|name| name.len() <= NARROW_VALUE_BYTES) {
        Some(name) => {
            say!(lang, "{node} answered a read with stale “{name}”.", "{node} 的读取返回了旧值“{name}”。")
        }
        None => {
            say!(lang, "{node} answered a read without the latest value.", "{node} 的读取没有返回最新值。")
        }
    })
}

/// The headline while the request beside the ring is a stale read.
pub(super) fn harm(walk: &Walk<'_>) -> Option<String> {
    stale_read(walk, &shown(walk)?)
}
