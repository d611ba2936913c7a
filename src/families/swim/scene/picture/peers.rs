//! The peers on their ring, each with its current probe.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Label, Peer};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::{Group, Subject, Truth};
use crate::protocol::{State, Swim, Timer};

pub(super) fn all(group: &Group) -> Vec<Peer> {
    group.subjects.iter().map(|subject| peer(group, subject)).collect()
}

fn peer(group: &Group, &Subject { id, truth, .. }: &Subject) -> Peer {
    let node = group.cluster.node(id);
    let lang = group.lang;
    // A probe can outlast the news that its target is gone, and no longer matters then.
    let is_member = |target: &NodeId| {
        let belief = node.and_then(|node| node.view().get(target.index()));
        belief.is_some_and(|belief| matches!(belief.state, State::Alive | State::Suspect))
    };
    let target = node.and_then(Swim::probe_target).filter(is_member);
    let awaits_direct_ack = group.cluster.host(id).is_some_and(|host| host.timer(Timer::Ack).is_some());
    // The node's own list has a new incarnation only once it is durable and announced.
    let incarnation = node.and_then(|node| node.view().get(id.index())).map_or(0, |own| own.incarnation);
    let (tag, tag_tone) = match node.map_or(0, Swim::health) {
        health @ 1.. if group.shows_periods => {
            (say!(lang, "period ×{}", "周期 ×{}", health + 1).into(), Tone::Contender)
        }
        _ if group.shows_incarnations
            && incarnation > 0
            && group.options.detector.probes()
            && !truth.is_gone() =>
        {
            // The whole word has no room beside the lower peers of a narrow ring.
            (Label::or(format!("incarnation {incarnation}"), format!("inc. {incarnation}")), Tone::Plain)
        }
        _ => (Label::default(), Tone::Plain),
    };
    let probe =
        target.map(|it| group.moment.label(|names| format!("→ {}", names.of(it)))).unwrap_or_default();
    let (role, detail) = match truth {
        Truth::Up if target.is_some() && !awaits_direct_ack => {
            (probe, Label::from(word!(lang, "no Ack", "无 Ack")))
        }
        Truth::Up => (probe, Label::default()),
        _ => (Label::from(truth.text(lang)), probe),
    };
    Peer {
        address: Address::Node(id),
        name: Label::of_address(id),
        role,
        detail,
        tone: if truth == Truth::Up { Tone::Member } else { truth.tone() },
        tag,
        tag_tone,
    }
}
