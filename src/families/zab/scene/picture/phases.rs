//! Each server's role and phase.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Label, Peer, Steps, StepsRow};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::ensemble::Ensemble;
use crate::protocol::{Phase, Server, State};

pub(super) fn role(ensemble: &Ensemble<'_>, server: &Server) -> (Label, Tone) {
    let lang = ensemble.lang;
    match (server.state(), server.phase()) {
        (None, _) => {
            (Label::or(word!(lang, "quarantined", "已停用"), word!(lang, "excluded", "已停用")), Tone::Bad)
        }
        (Some(State::Looking), _) => (word!(lang, "electing", "选举中").into(), Tone::Contender),
        (Some(State::Leading), Some(Phase::Broadcast)) => {
            (word!(lang, "leader", "领导者").into(), Tone::Leader)
        }
        (Some(State::Leading), _) => (word!(lang, "elected", "已当选").into(), Tone::Leader),
        (_, Some(Phase::Broadcast)) => (word!(lang, "follower", "跟随者").into(), Tone::Member),
        (_, Some(Phase::Discovery)) => (word!(lang, "joining", "加入中").into(), Tone::Member),
        _ => (word!(lang, "syncing", "同步中").into(), Tone::Member),
    }
}

pub(super) fn steps(ensemble: &Ensemble<'_>) -> Steps {
    let lang = ensemble.lang;
    let row = |id: &NodeId| {
        let server = ensemble.server(*id).filter(|_| ensemble.is_up(*id));
        StepsRow {
            name: id.to_string(),
            phase: server.and_then(Server::phase).map(|phase| phase as u8),
            tone: server.map_or(Tone::Absent, |server| role(ensemble, server).1),
        }
    };
    let phases = vec![
        Label::or(word!(lang, "election", "选举"), word!(lang, "elect", "选举")),
        Label::or(word!(lang, "discovery", "发现"), word!(lang, "epoch", "发现")),
        Label::or(word!(lang, "synchronization", "同步"), word!(lang, "sync", "同步")),
        Label::or(word!(lang, "broadcast", "广播"), word!(lang, "serve", "广播")),
    ];
    Steps { phases, rows: ensemble.shown.iter().map(row).collect() }
}

pub(super) fn peers(ensemble: &Ensemble<'_>) -> Vec<Peer> {
    let peer = |id: NodeId| {
        // Replaying the disks of many crashed servers would be slow.
        let server = ensemble.moment.cluster.node(id).and_then(|node| node.server());
        let (role, tone) = server.map_or((Label::default(), Tone::Absent), |server| role(ensemble, server));
        let epoch = server.map(|server| say!(ensemble.lang, "epoch {}", "纪元 {}", server.current_epoch()));
        Peer {
            address: Address::Node(id),
            name: id.to_string(),
            role,
            detail: Label::or(epoch.unwrap_or_default(), ""),
            tone,
            tag: Label::default(),
            tag_tone: Tone::Plain,
        }
    };
    (0..ensemble.size()).map(NodeId).map(peer).collect()
}
