//! The peers on their ring, each with its current probe and its mistakes.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Label, Peer};
use lamplight_scene::say;
use lamplight_sim::Address;

use super::{Group, Subject, Truth};
use crate::protocol::{State, Swim, Timer};
use crate::scene::words;

/// A tag counts more nodes than this instead of naming them.
const NAMES_MAX: u16 = 3;

pub(super) fn all(group: &Group) -> Vec<Peer> {
    group.subjects.iter().map(|subject| peer(group, subject)).collect()
}

/// The healthy nodes that a peer lists as dead.
fn mistake(group: &Group, id: NodeId) -> Option<Label> {
    let (lang, listed) = (group.lang, group.subjects.iter().filter(|it| it.dead_for.contains(id)));
    let dead: NodeSet = listed.filter(|it| it.truth == Truth::Up).map(|it| it.id).collect();
    let (names, count) = (words::names(dead, lang), dead.len());
    let counted = say!(lang, "{count} false alarms", "误判 {count} 个节点");
    Some(match count {
        0 => return None,
        1 => say!(lang, "thinks {names} is dead", "认为 {names} 已死亡").into(),
        2..=NAMES_MAX => Label::or(say!(lang, "thinks {names} are dead", "认为 {names} 已死亡"), counted),
        _ => counted.into(),
    })
}

fn peer(group: &Group, &Subject { id, truth, .. }: &Subject) -> Peer {
    let (node, lang) = (group.cluster.node(id), group.lang);
    // A probe can outlast the news that its target is gone, and no longer matters then.
    let is_member = |target: &NodeId| {
        let belief = node.and_then(|node| node.view().get(target.index()));
        belief.is_some_and(|belief| matches!(belief.state, State::Alive | State::Suspect))
    };
    let target = node.and_then(Swim::probe_target).filter(is_member);
    let awaits_direct_ack = group.cluster.host(id).is_some_and(|host| host.timer(Timer::Ack).is_some());
    // The node's own list has a new incarnation only once it is durable and announced.
    let incarnation = node.and_then(|node| node.view().get(id.index())).map_or(0, |own| own.incarnation);
    let (tag, tag_tone) = match (mistake(group, id), target, node.map_or(0, Swim::health)) {
        (Some(mistake), ..) => (mistake, Tone::Bad),
        (.., health @ 1..) if truth == Truth::Slow => {
            (say!(lang, "probes {}× less often", "探测周期 ×{}", health + 1).into(), Tone::Contender)
        }
        (_, Some(target), _) if !awaits_direct_ack => {
            (say!(lang, "no Ack from {target}", "未收到 {target} 的 Ack").into(), Tone::Contender)
        }
        _ if incarnation > 0 && group.options.detector.probes() && !truth.is_gone() => {
            // The whole word has no room beside the lower peers of a narrow ring.
            let short = format!("inc. {incarnation}");
            let long =
                say!(lang, "declared itself alive: incarnation {incarnation}", "已宣布自己存活：{short}");
            (Label::or(long, short), Tone::Plain)
        }
        _ => (Label::default(), Tone::Plain),
    };
    let detail = target.map(|it| Label::or(say!(lang, "probes {it}", "探测 {it}"), format!("→ {it}")));
    Peer {
        address: Address::Node(id),
        name: id.to_string(),
        role: truth.text(lang).into(),
        detail: detail.unwrap_or_default(),
        tone: if truth == Truth::Up { Tone::Member } else { truth.tone() },
        tag,
        tag_tone,
    }
}
