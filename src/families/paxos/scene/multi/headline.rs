//! How things stand in a cluster that fills a log of slots, as facts and as a line.

use lamplight_protocol::NodeId;
use lamplight_scene::{Lang, telling};
use lamplight_scene::{say, word};
use lamplight_sim::Cluster;

use crate::protocol::Ballot;
use crate::protocol::multi::{MultiPaxos, Preparing, Role, Slot};

/// How things stand. A node that is paused does nothing, so it neither leads nor prepares here.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Headline {
    /// The nodes are just starting.
    Starting,
    /// So few acceptors can take part that nothing can be chosen.
    TooFew {
        /// How many can.
        able: usize,
        /// How many it takes in phase 2.
        needed: u16,
    },
    /// The leader with the highest ballot.
    Leads {
        /// Which node.
        leader: NodeId,
        /// Its ballot.
        ballot: Ballot,
        /// The last slot that has changed its state.
        applied: Slot,
        /// How many slots it has under way.
        under_way: usize,
        /// Who believes that it leads with a lower ballot.
        former: Vec<NodeId>,
    },
    /// Nobody leads, and this node is in phase 1.
    Prepares {
        /// Which node.
        proposer: NodeId,
        /// Its ballot.
        ballot: Ballot,
        /// How many have promised it.
        promises: u16,
        /// How many it takes.
        needed: u16,
    },
    /// Nobody leads, and nobody is in phase 1.
    NoLeader,
}

/// How things stand in this cluster.
pub(super) fn of(cluster: &Cluster<MultiPaxos>) -> Headline {
    let (nodes, options) = (cluster.nodes(), &cluster.setup().options);
    let needed = options.quorums(nodes.len() as u16);
    let runs = |id: &NodeId| !cluster.host(*id).is_some_and(|host| host.paused);
    let running = || (0..).map(NodeId).zip(nodes).filter_map(|(id, node)| Some((id, node.as_ref()?)));
    let all = || running().filter(|(id, _)| runs(id));
    let acceptors = options.acceptors(nodes.len() as u16);
    let able = all().filter(|(id, node)| acceptors.contains(*id) && !node.is_out()).count();
    if able < usize::from(needed.phase_2) {
        if cluster.now_us() == 0 {
            return Headline::Starting;
        }
        return Headline::TooFew { able, needed: needed.phase_2 };
    }
    let leaders = || {
        all().filter_map(|(id, node)| match node.role() {
            Role::Leading(leading) => Some((id, node, leading)),
            _ => None,
        })
    };
    if let Some((leader, node, leading)) = leaders().max_by_key(|(_, _, leading)| leading.ballot) {
        return Headline::Leads {
            leader,
            ballot: leading.ballot,
            applied: node.applied(),
            under_way: leading.in_flight.len(),
            former: leaders().map(|(id, ..)| id).filter(|id| *id != leader).collect(),
        };
    }
    let preparing = all().filter_map(|(id, node)| match node.role() {
        Role::Preparing(Preparing { ballot, promised_by, .. }) => Some((id, *ballot, promised_by.len())),
        _ => None,
    });
    match preparing.max_by_key(|(_, ballot, _)| *ballot) {
        Some((proposer, ballot, promises)) => {
            Headline::Prepares { proposer, ballot, promises, needed: needed.phase_1 }
        }
        None => Headline::NoLeader,
    }
}

/// The same as a line.
pub(super) fn text(headline: &Headline, lang: Lang) -> String {
    match headline {
        Headline::Starting => word!(lang, "The nodes are starting.", "节点正在启动。").to_owned(),
        Headline::TooFew { able, needed } => say!(
            lang,
            "{able} acceptors can take part; {needed} are needed for anything to be chosen.",
            "只有 {able} 个接受者可以参与；至少需要 {needed} 个才能选定任何值。"
        ),
        Headline::Leads { leader, ballot, former, .. } if !former.is_empty() => {
            let names: Vec<String> = former.iter().map(NodeId::to_string).collect();
            let names = telling::listed(&names, lang);
            let verb = if former.len() == 1 { "believes that it leads" } else { "believe that they lead" };
            say!(
                lang,
                "{leader} leads with ballot {ballot}. {names} still {verb}, with a lower ballot.",
                "{leader} 以编号 {ballot} 领导。{names} 仍以为自己以更低的编号领导。"
            )
        }
        Headline::Leads { leader, ballot, applied: 0, under_way, .. } => say!(
            lang,
            "{leader} leads with ballot {ballot}; it knows of no chosen slot yet, {under_way} in flight.",
            "{leader} 以编号 {ballot} 领导；它还不知道有已选定的槽位，{under_way} 个进行中。"
        ),
        Headline::Leads { leader, ballot, applied, under_way, .. } => say!(
            lang,
            "{leader} leads with ballot {ballot}: it has applied slots up to {applied}, {under_way} in flight.",
            "{leader} 以编号 {ballot} 领导：已应用至槽位 {applied}，{under_way} 个进行中。"
        ),
        Headline::Prepares { proposer, ballot, promises, needed } => say!(
            lang,
            "No leader. {proposer} has {promises} of the {needed} promises that it needs for ballot {ballot}.",
            "没有领导者。{proposer} 的编号 {ballot} 已得到 {promises} 个承诺，需要 {needed} 个。"
        ),
        Headline::NoLeader => word!(
            lang,
            "No leader. Whoever's timer runs out first will begin a ballot.",
            "没有领导者。谁的定时器先到期，谁就发起新的编号。"
        )
        .to_owned(),
    }
}
