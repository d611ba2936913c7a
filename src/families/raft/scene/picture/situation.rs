//! The nodes that the picture is about, and what its parts ask about the others.

use lamplight_protocol::key_value::Store;
use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::{Lang, word};
use lamplight_sim::Address;

use crate::Server;
use crate::protocol::{ClusterId, Index, Message, Role, Term};

/// How many of the latest committed entries a leader's log is checked for.
const COMMITS_CHECKED: u64 = 32;

pub(in crate::scene) struct Situation<'a> {
    pub moment: &'a Moment<'a, Server>,
    pub lang: Lang,
    /// The leader of the latest term that has one, or else the candidate that is furthest ahead. After a forced recovery, it
    /// is in the newest cluster that has either.
    pub subject: Option<&'a Server>,
    /// Another leader of the subject's cluster, or else another candidate.
    pub rival: Option<&'a Server>,
    /// The leader of another cluster.
    pub other_leader: Option<&'a Server>,
    pub evidence: Option<super::evidence::Evidence>,
}

impl<'a> Situation<'a> {
    pub(in crate::scene) fn of(moment: &'a Moment<'a, Server>) -> Situation<'a> {
        let active = || moment.cluster.nodes().iter().flatten().filter(|node| node.role() != Role::Follower);
        let rank = |node: &&Server| {
            (node.cluster(), node.is_leader(), node.term(), node.role(), std::cmp::Reverse(node.id()))
        };
        let subject = active().max_by_key(rank);
        let others = || active().filter(|node| Some(node.id()) != subject.map(Server::id));
        let is_peer = |node: &Server| Some(node.cluster()) == subject.map(Server::cluster);
        let rival = others().filter(|node| is_peer(node)).max_by_key(rank);
        let other_leader = others().filter(|node| !is_peer(node) && node.is_leader()).max_by_key(rank);
        Situation {
            moment,
            lang: moment.lang,
            subject,
            rival,
            other_leader,
            evidence: super::evidence::of(moment),
        }
    }

    /// The running nodes of this one's cluster.
    pub(in crate::scene) fn peers(&self, of: &Server) -> impl Iterator<Item = &'a Server> + use<'a> {
        let cluster = of.cluster();
        self.moment.cluster.nodes().iter().flatten().filter(move |node| node.cluster() == cluster)
    }

    /// The newest cluster, if a forced recovery has left the nodes in several.
    pub(in crate::scene) fn newest_of_several_clusters(&self) -> Option<ClusterId> {
        self.moment.cluster.monitor().has_forks().then_some(())?;
        let states = self.moment.node_ids().filter_map(|id| self.moment.state(id));
        let clusters: Vec<_> = states.filter(|node| !node.is_blank()).map(Server::cluster).collect();
        clusters.iter().max().copied().filter(|newest| clusters.iter().any(|cluster| cluster != newest))
    }

    /// The term of the entry that this node's cluster committed at an index, and the term in which it did.
    pub(in crate::scene) fn commitment(&self, node: &Server, index: Index) -> Option<(Term, Term)> {
        self.moment.cluster.monitor().of_cluster(node.cluster())?.commitment(index)
    }

    pub(in crate::scene) fn leader(&self) -> Option<&'a Server> {
        self.subject.filter(|node| node.is_leader())
    }

    /// A node's whole name, for the headline or a tooltip.
    pub(in crate::scene) fn name(&self, node: NodeId) -> String {
        self.moment.names().of(node)
    }

    /// Whether an optional part is shown, now or later in the lesson.
    pub(in crate::scene) fn has_room_for(&self, part: &str) -> bool {
        self.moment.shows(part) || self.moment.is_chosen(part)
    }

    pub(in crate::scene) fn is_down(&self, node: NodeId) -> bool {
        let cluster = self.moment.cluster;
        cluster.node(node).is_none() && cluster.host(node).is_some_and(|host| host.life > 0)
    }

    /// Whether this node acts as leader although a later term has one, or has committed something.
    pub(in crate::scene) fn is_deposed(&self, node: &Server) -> bool {
        let leader = self.leader().filter(|leader| leader.cluster() == node.cluster());
        let monitor = self.moment.cluster.monitor().of_cluster(node.cluster());
        let committed_in = monitor.and_then(|it| it.commitment(it.committed_index())).map(|(_, term)| term);
        node.is_leader() && leader.map(Server::term).max(committed_in) > Some(node.term())
    }

    /// The color of a replaced leader and its leftover entries. Raft repairs them, so they are red only if a rule is broken.
    pub(in crate::scene) fn outdated_tone(&self) -> Tone {
        if self.moment.options().break_rules.any() { Tone::Bad } else { Tone::Contender }
    }

    /// Whether messages between the two are lost in either direction.
    pub(in crate::scene) fn is_cut(&self, one: NodeId, other: NodeId) -> bool {
        let (network, here, there) =
            (self.moment.cluster.network(), Address::Node(one), Address::Node(other));
        !(network.is_open(here, there) && network.is_open(there, here))
    }

    /// What keeps `node` from responding to `asker`.
    pub(in crate::scene) fn obstacle(&self, asker: NodeId, node: NodeId) -> Option<&'static str> {
        let (cluster, lang) = (self.moment.cluster, self.lang);
        if self.is_down(node) {
            Some(word!(lang, "crashed", "已崩溃"))
        } else if cluster.host(node).is_some_and(|host| host.paused) {
            Some(word!(lang, "paused", "已暂停"))
        } else if cluster.node(node).is_some_and(Server::is_out) {
            Some(word!(lang, "lost disk", "磁盘丢失"))
        } else if cluster
            .node(asker)
            .zip(cluster.node(node))
            .is_some_and(|(asker, node)| is_foreign(asker, node))
        {
            Some(word!(lang, "other cluster", "其他集群"))
        } else if self.is_cut(asker, node) {
            Some(word!(lang, "cut off", "不可达"))
        } else {
            None
        }
    }

    /// The senders of the matching messages in flight to this node.
    pub(in crate::scene) fn senders(
        &self,
        receiver: NodeId,
        matches: impl Fn(&Message<Store>) -> bool,
    ) -> NodeSet {
        let cluster = self.moment.state(receiver).map(Server::cluster).unwrap_or_default();
        let in_flight = self.moment.in_flight();
        let messages = in_flight
            .filter(|(_, to, message)| *to == receiver && message.within(cluster).is_some_and(&matches));
        messages.map(|(from, ..)| from).collect()
    }

    /// The nodes whose refusal is in flight to a candidate.
    pub(in crate::scene) fn refusing(&self, candidate: &Server) -> NodeSet {
        self.senders(candidate.id(), |message| match message {
            Message::RequestVoteResponse { term, vote_granted: false } => {
                candidate.role() == Role::Candidate && *term >= candidate.term()
            }
            _ => false,
        })
    }

    /// An entry that was committed in an earlier term and is not in the leader's log, against Leader Completeness.
    pub(in crate::scene) fn lost_entry(&self) -> Option<(Index, Term)> {
        let leader = self.leader()?;
        let monitor = self.moment.cluster.monitor().of_cluster(leader.cluster())?;
        let last = monitor.committed_index();
        let first = last.saturating_sub(COMMITS_CHECKED).max(leader.log().base_index()) + 1;
        (first..=last).find_map(|index| {
            let (term, in_term) = monitor.commitment(index)?;
            (in_term < leader.term() && leader.log().term(index) != Some(term)).then_some((index, term))
        })
    }
}

/// Whether `node` ignores `asker`, because it has the state of another cluster.
pub(in crate::scene) fn is_foreign(asker: &Server, node: &Server) -> bool {
    node.cluster() != asker.cluster() && !node.is_blank()
}

/// The members that a leader knows to have its log on disk up to this index.
pub(in crate::scene) fn holders(leader: &Server, index: Index) -> NodeSet {
    let holds = |node: &NodeId| match leader.progress(*node) {
        _ if *node == leader.id() => leader.durable_index() >= index,
        Some(progress) => progress.counts && progress.match_index >= index,
        None => false,
    };
    leader.configuration().members().iter().filter(holds).collect()
}

/// Whether the follower's next entry is no longer in the leader's log.
pub(in crate::scene) fn needs_snapshot(leader: &Server, follower: &Server) -> bool {
    follower.log().last_index() < leader.log().base_index()
        && leader.configuration().members().contains(follower.id())
}

/// Whether the latest committed configuration is not in the node's log, and does not have it as a voter.
pub(in crate::scene) fn was_removed(now: &Situation<'_>, node: &Server) -> bool {
    let committed = now.peers(node).map(Server::committed_configuration);
    committed.max_by_key(|(index, _)| *index).is_some_and(|(index, configuration)| {
        index > node.configuration_index() && !configuration.is_voter(node.id())
    })
}

/// Whether a quorum of the running voters has logs that allow them to vote for this candidate.
pub(in crate::scene) fn can_win(now: &Situation<'_>, candidate: &Server) -> bool {
    let log = candidate.log();
    let could_grant =
        now.peers(candidate).filter(|node| node.log().is_not_ahead_of(log.last_index(), log.last_term()));
    candidate.configuration().is_quorum(could_grant.map(Server::id).collect())
}

pub(in crate::scene) fn reachable(now: &Situation<'_>, node: &Server) -> NodeSet {
    now.moment.node_ids().filter(|id| *id == node.id() || now.obstacle(node.id(), *id).is_none()).collect()
}

pub(in crate::scene) fn reaches_quorum(now: &Situation<'_>, node: &Server) -> bool {
    node.configuration().is_quorum(reachable(now, node))
}
