//! How things stand in a cluster of Raft, as facts and as a line.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::{Lang, telling};
use lamplight_scene::{say, word};
use lamplight_sim::Cluster;

use super::membership::listed;
use crate::protocol::{Role, Server, Tally};

/// How things stand. A node that is paused does nothing, so it neither leads nor stands here. The numbers of nodes count
/// voters only.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Headline {
    /// The nodes are just starting.
    Starting,
    /// So few can take part that nothing can be elected or committed.
    TooFew {
        /// How many can.
        able: usize,
        /// Of how many.
        nodes: usize,
        /// How many it takes.
        majority: usize,
    },
    /// The leader of the latest term that has one.
    Leads {
        /// Which node.
        leader: NodeId,
        /// Its term.
        term: u64,
        /// Its commitIndex.
        commit: u64,
        /// The other nodes that act as leader: of an earlier term, or with a rule broken, of the same term.
        former: Vec<NodeId>,
    },
    /// Nobody leads, and this node wants to.
    Stands {
        /// Which node.
        candidate: NodeId,
        /// Whether it only asks who would vote for it.
        in_advance: bool,
        /// How many votes it has, its own included.
        votes: usize,
        /// How many it takes.
        majority: usize,
    },
    /// Nobody leads, and nobody wants to yet.
    NoLeader,
    /// The only leader uses a joint configuration.
    LeadsJoint {
        /// The leader.
        leader: NodeId,
        /// The voters of C_old.
        old: NodeSet,
        /// The voters of C_new.
        new: NodeSet,
    },
    /// There is no leader, and a candidate or pre-candidate uses a joint configuration.
    StandsJoint {
        /// The candidate.
        candidate: NodeId,
        /// Whether it is collecting pre-votes.
        pre_vote: bool,
        /// Its votes in C_old.
        old: Tally,
        /// Its votes in C_new.
        new: Tally,
    },
    /// There is no leader, and a server that is being removed campaigns without counting its own vote (thesis §4.2.2).
    StandsAsNonVoter {
        /// The candidate or pre-candidate.
        candidate: NodeId,
    },
    /// After a forced recovery, two clusters each have a leader.
    TwoClusters {
        /// The leader of the older one.
        old: NodeId,
        /// The leader of the newer one.
        new: NodeId,
    },
}

/// How things stand in this cluster.
pub(super) fn of(cluster: &Cluster<Server>) -> Headline {
    let leaders = || cluster.nodes().iter().flatten().filter(|node| node.is_leader());
    let rank = |node: &&Server| (node.cluster(), node.term());
    if let Some(new) = leaders().max_by_key(rank)
        && let Some(old) = leaders().filter(|node| node.cluster() != new.cluster()).max_by_key(rank)
    {
        return Headline::TwoClusters { old: old.id(), new: new.id() };
    }
    let headline = simple(cluster);
    during_change(cluster, &headline).unwrap_or(headline)
}

/// What replaces the headline if the node that it names is in the middle of a membership change.
fn during_change(cluster: &Cluster<Server>, headline: &Headline) -> Option<Headline> {
    match *headline {
        Headline::Leads { leader, ref former, .. } if former.is_empty() => {
            let configuration = cluster.node(leader)?.configuration();
            let (old, new) = (configuration.old_voters, configuration.voters);
            configuration.is_joint().then_some(Headline::LeadsJoint { leader, old, new })
        }
        Headline::Stands { candidate, in_advance: pre_vote, .. } => {
            let node = cluster.node(candidate)?;
            let (configuration, granted) = (node.configuration(), node.votes()?.granted);
            match configuration.old_tally(granted) {
                Some(old) => Some(Headline::StandsJoint {
                    candidate,
                    pre_vote,
                    old,
                    new: configuration.tally(granted),
                }),
                None if !configuration.is_voter(candidate) => Some(Headline::StandsAsNonVoter { candidate }),
                None => None,
            }
        }
        _ => None,
    }
}

/// The headline without the details of a membership change.
fn simple(cluster: &Cluster<Server>) -> Headline {
    let is_paused = |node: NodeId| cluster.host(node).is_some_and(|host| host.paused);
    let able = || cluster.nodes().iter().flatten().filter(|node| !node.is_out() && !is_paused(node.id()));
    let running: NodeSet = able().map(Server::id).collect();
    // The node with the most up-to-date log has the configuration that is most likely to prevail.
    let newest = able().max_by_key(|node| (node.log().last_term(), node.log().last_index()));
    let initial = || cluster.setup().options.initial_configuration(cluster.setup().nodes);
    let configuration = newest.map_or_else(initial, |node| *node.configuration());
    if !able().any(|node| node.configuration().is_quorum(running)) {
        if cluster.now_us() == 0 {
            return Headline::Starting;
        }
        let old = configuration.old_tally(running).filter(|old| !old.is_majority());
        let tally = old.unwrap_or_else(|| configuration.tally(running));
        let (able, nodes, majority) = (tally.count.into(), tally.voters.into(), tally.needed().into());
        return Headline::TooFew { able, nodes, majority };
    }
    let leaders = || able().filter(|node| node.is_leader());
    if let Some(leader) = leaders().max_by_key(|node| node.term()) {
        let former: Vec<NodeId> = leaders().map(Server::id).filter(|other| *other != leader.id()).collect();
        let (term, commit) = (leader.term(), leader.commit_index());
        return Headline::Leads { leader: leader.id(), term, commit, former };
    }
    let stands = |node: &&Server| matches!(node.role(), Role::Candidate | Role::PreCandidate);
    let Some(node) = able().filter(stands).max_by_key(|node| (node.term(), node.role())) else {
        return Headline::NoLeader;
    };
    let (candidate, pre_vote) = (node.id(), node.role() == Role::PreCandidate);
    let granted = node.votes().map_or(NodeSet::EMPTY, |votes| votes.granted);
    let new = node.configuration().tally(granted);
    Headline::Stands {
        candidate,
        in_advance: pre_vote,
        votes: new.count.into(),
        majority: new.needed().into(),
    }
}

/// `2 of (n1 n2 n3)`, or without the names if they would not fit in a line.
fn majority_of(voters: NodeSet, lang: Lang) -> String {
    let needed = Tally::of(voters, voters).needed();
    let voters =
        if voters.len() > 5 { voters.len().to_string() } else { format!("({})", listed(voters, &lang)) };
    say!(lang, "{needed} of {voters}", "{voters} 中的 {needed} 个")
}

/// The same as a line.
pub(super) fn text(headline: &Headline, lang: Lang) -> String {
    match headline {
        Headline::LeadsJoint { leader, old, new } => {
            let (old, new) = (majority_of(*old, lang), majority_of(*new, lang));
            say!(
                lang,
                "Joint consensus: {leader} needs {old} and {new}.",
                "联合共识：{leader} 需要 {old}以及 {new}。"
            )
        }
        Headline::TwoClusters { old, new } => say!(
            lang,
            "After a forced recovery, {old} and {new} lead separate clusters.",
            "强制恢复之后，{old} 和 {new} 各自领导一个集群。"
        ),
        Headline::StandsAsNonVoter { candidate } => say!(
            lang,
            "No leader. {candidate} is seeking election, but its own vote does not count.",
            "没有领导者。{candidate} 正在竞选，但它自己的选票不计入。"
        ),
        Headline::StandsJoint { candidate, pre_vote, old, new } => {
            let votes = if *pre_vote {
                word!(lang, "pre-votes", "预选票")
            } else {
                word!(lang, "votes", "选票")
            };
            let (a, b, c, d) = (old.count, old.needed(), new.count, new.needed());
            say!(
                lang,
                "No leader. {candidate} has {a} old and {c} new {votes}; it needs {b} and {d}.",
                "没有领导者。{candidate} 在旧、新配置中各有 {a}、{c} 张{votes}，分别需要 {b}、{d} 张。"
            )
        }
        Headline::Starting => word!(lang, "The nodes are starting.", "节点正在启动。").to_owned(),
        Headline::TooFew { able, nodes, majority } => say!(
            lang,
            "Only {able} of {nodes} nodes can participate; a quorum needs {majority}.",
            "{nodes} 个节点中只有 {able} 个可用，法定人数为 {majority}。"
        ),
        Headline::Leads { leader, term, commit: 0, former } if former.is_empty() => say!(
            lang,
            "{leader} is the leader in term {term}; its commitIndex is still 0.",
            "{leader} 是任期 {term} 的领导者，commitIndex 仍为 0。"
        ),
        Headline::Leads { leader, term, commit, former } if former.is_empty() => say!(
            lang,
            "{leader} is the leader in term {term}; its commitIndex is {commit}.",
            "{leader} 是任期 {term} 的领导者，commitIndex 为 {commit}。"
        ),
        Headline::Leads { leader, term, former, .. } => {
            let names: Vec<String> = former.iter().map(NodeId::to_string).collect();
            let names = telling::listed(&names, lang);
            let verb =
                if former.len() == 1 { "believes it is the leader" } else { "believe they are the leader" };
            say!(
                lang,
                "{leader} is the leader in term {term}. {names} also {verb}.",
                "{leader} 是任期 {term} 的领导者。{names} 也认为自己是领导者。"
            )
        }
        // A vote for itself counts once it is durable.
        Headline::Stands { candidate, in_advance: false, votes: 0, .. } => say!(
            lang,
            "No leader. {candidate} is a candidate and is persisting its own vote.",
            "没有领导者。候选人 {candidate} 正在持久化投给自己的选票。"
        ),
        Headline::Stands { candidate, in_advance: false, votes, majority } => say!(
            lang,
            "No leader. Candidate {candidate} has {votes} of the {majority} votes it needs.",
            "没有领导者。候选人 {candidate} 已获得 {votes} 票，需要 {majority} 票。"
        ),
        Headline::Stands { candidate, in_advance: true, votes, majority } => say!(
            lang,
            "No leader. {candidate} has {votes} of the {majority} pre-votes it needs.",
            "没有领导者。{candidate} 已获得 {votes} 张预选票，需要 {majority} 张。"
        ),
        Headline::NoLeader => word!(
            lang,
            "No leader. The first node to time out will start an election.",
            "没有领导者。最先超时的节点将发起选举。"
        )
        .to_owned(),
    }
}
