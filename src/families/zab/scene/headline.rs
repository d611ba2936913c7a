//! The state of the ensemble in one line.

use lamplight_protocol::NodeId;
use lamplight_scene::names::Names;
use lamplight_scene::say;
use lamplight_sim::Cluster;

use crate::protocol::{Phase, Server, State, Zab, Zxid};

/// The state of the ensemble.
#[derive(Clone, Copy, PartialEq, Debug)]
#[non_exhaustive]
#[allow(missing_docs, reason = "each variant describes its fields")]
pub enum Headline {
    /// Too few servers are running and intact to form a quorum.
    NoQuorum { available: usize, needed: usize },
    /// No running server considers itself leader.
    Leaderless,
    /// This server won an election, and is not established yet.
    Recovering { leader: NodeId, phase: Phase },
    /// The running established leader with the highest epoch, what it has committed, and another that has not stepped down.
    Leading { leader: NodeId, epoch: u32, committed: Zxid, deposed: Option<NodeId> },
}

/// The servers that are up.
pub(super) fn servers(nodes: &[Option<Zab>]) -> impl Iterator<Item = (NodeId, &Server)> + Clone {
    (0..).map(NodeId).zip(nodes).filter_map(|(id, node)| Some((id, node.as_ref()?.server()?)))
}

pub(super) fn of(cluster: &Cluster<Zab>) -> Headline {
    let is_running = |id: NodeId| cluster.host(id).is_some_and(|host| !host.paused);
    let running = servers(cluster.nodes()).filter(|(id, server)| is_running(*id) && server.state().is_some());
    // A server that has not booted yet is not missing.
    let options = &cluster.setup().options;
    let is_booting =
        |id: &NodeId| cluster.node(*id).is_none() && cluster.host(*id).is_some_and(|host| host.life == 0);
    let available = running.clone().count() + (0..options.servers).map(NodeId).filter(is_booting).count();
    if available < options.quorum() {
        return Headline::NoQuorum { available, needed: options.quorum() };
    }
    let mut established = running.clone().filter(|(_, server)| server.is_established_leader());
    if let Some((leader, server)) = established.clone().max_by_key(|(_, server)| server.current_epoch()) {
        let committed = server.tree().map_or(Zxid::ZERO, |tree| tree.last_zxid());
        let deposed = established.find(|(id, _)| *id != leader).map(|(id, _)| id);
        return Headline::Leading { leader, epoch: server.current_epoch(), committed, deposed };
    }
    let elected = running.filter(|(_, server)| server.state() == Some(State::Leading));
    let furthest = elected.filter_map(|(id, server)| Some((server.phase()?, id))).max();
    furthest.map_or(Headline::Leaderless, |(phase, leader)| Headline::Recovering { leader, phase })
}

pub(super) fn text(headline: &Headline, names: &dyn Names) -> String {
    let lang = names.lang();
    match *headline {
        Headline::NoQuorum { available, needed } => say!(
            lang,
            "No quorum. Servers available: {available}; needed: {needed}.",
            "不足法定人数：可用服务器 {available} 台，需要 {needed} 台。"
        ),
        Headline::Leaderless => say!(lang, "No running server leads.", "运行中的服务器里没有领导者。"),
        Headline::Recovering { leader, phase: Phase::Discovery } => {
            let leader = names.of(leader);
            say!(
                lang,
                "Discovery: {leader} was elected and needs a new epoch.",
                "发现阶段：{leader} 已当选，正在确立新纪元。"
            )
        }
        Headline::Recovering { leader, .. } => say!(
            lang,
            "Synchronization: {} waits for a quorum to adopt its history.",
            "同步阶段：{} 等待过半节点采纳它的历史。",
            names.of(leader)
        ),
        Headline::Leading { leader, epoch, deposed: Some(other), .. } => say!(
            lang,
            "{} leads epoch {epoch}, but {} has not stepped down yet.",
            "{} 是纪元 {epoch} 的领导者，但 {} 尚未退位。",
            names.of(leader),
            names.of(other)
        ),
        Headline::Leading { leader, epoch, committed: Zxid::ZERO, .. } => {
            say!(lang, "{} leads epoch {epoch}.", "{} 是纪元 {epoch} 的领导者。", names.of(leader))
        }
        Headline::Leading { leader, epoch, committed, .. } => say!(
            lang,
            "{} leads epoch {epoch} and has committed up to {committed}.",
            "{} 是纪元 {epoch} 的领导者，已提交至 {committed}。",
            names.of(leader)
        ),
    }
}
