//! The peers on their ring, each with its current probe.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Label, Peer};
use lamplight_scene::say;
use lamplight_sim::Address;

use super::{Group, Subject, Truth};
use crate::protocol::{State, Swim, Timer};

pub(super) fn all(group: &Group) -> Vec<Peer> {
    group.subjects.iter().map(|subject| peer(group, subject)).collect()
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
    let (tag, tag_tone) = match (target, node.map_or(0, Swim::health)) {
        (_, health @ 1..) if truth == Truth::Slow => {
            (say!(lang, "probes {}× less often", "探测周期 ×{}", health + 1), Tone::Contender)
        }
        (Some(target), _) if !awaits_direct_ack => {
            (say!(lang, "no Ack from {target}", "未收到 {target} 的 Ack"), Tone::Contender)
        }
        _ => (String::new(), Tone::Plain),
    };
    let detail = target.map(|it| Label::or(say!(lang, "probes {it}", "探测 {it}"), format!("→ {it}")));
    Peer {
        address: Address::Node(id),
        name: id.to_string(),
        role: truth.text(lang).into(),
        detail: detail.unwrap_or_default(),
        tone: if truth == Truth::Up { Tone::Member } else { truth.tone() },
        tag: tag.into(),
        tag_tone,
    }
}
