//! What keeps a proposer from finishing.

use lamplight_protocol::{ClientId, NodeId, NodeSet};
use lamplight_scene::moment::Moment;
use lamplight_scene::names::Names;
use lamplight_scene::say;
use lamplight_scene::situation::{Fact, Facts, Kind, Move, Words, are_linked, reached, running};

use super::Now;
use crate::protocol::synod::{Phase, Synod};
use crate::scene::situation::{self as shared, NAMES_MAX, Progress, Reach, some};
use crate::scene::synod::held_by_quorum;

#[derive(PartialEq, Debug)]
pub enum Obstacle {
    /// Restarting a proposer can turn one lack into the other.
    Lacks(Lack),
    /// More proposers that are at work, and have no way to the result.
    AlsoStuck(NodeSet),
}

#[derive(PartialEq, Debug)]
pub enum Lack {
    /// `is_asked` says whether a client waits.
    Proposer {
        is_asked: bool,
    },
    Acceptors(Stuck),
}

/// A proposer that reaches too few acceptors.
#[derive(PartialEq, Debug)]
pub struct Stuck {
    pub reach: Reach,
    pub is_busy: bool,
    /// The acceptors that it would reach, were they not quarantined.
    pub out: NodeSet,
    /// The acceptors whose votes it has counted, and that it no longer reaches. Those votes stay valid.
    pub counted: NodeSet,
    /// The acceptors that it reached only before the move, and only after it.
    pub lost: NodeSet,
    pub gained: NodeSet,
    /// Whether the move has changed nothing for it.
    pub is_unchanged: bool,
}

/// The available proposers that do not know the result.
pub(super) fn proposers(now: &Now<'_>) -> NodeSet {
    now.those(now.available(now.proposers), |_, node| node.chosen().is_none())
}

fn busy(now: &Now<'_>, among: NodeSet) -> NodeSet {
    now.those(among, |_, node| node.proposer().is_busy())
}

/// Those that can finish a ballot. Responses that one has counted stay valid when their senders fail.
pub(super) fn able(now: &Now<'_>) -> NodeSet {
    now.those(proposers(now), |id, node| match (&node.proposer().phase, now.reached(id)) {
        (Phase::Proposing { accepted_by, .. }, reached) => {
            reached.union(*accepted_by).len() >= now.quorums.phase_2
        }
        (Phase::Preparing { promised_by, .. }, reached) => {
            reached.union(*promised_by).len() >= now.quorums.phase_1 && reached.len() >= now.quorums.phase_2
        }
        (_, reached) => reached.len() >= now.needed(),
    })
}

/// The running nodes that know the result, or would hear it by asking for it.
fn informed(now: &Now<'_>) -> NodeSet {
    let knowing: NodeSet =
        running(now.cluster).filter(|(_, node)| node.chosen().is_some()).map(|(id, _)| id).collect();
    let learners = now.moment.options().learners(now.cluster.setup().nodes);
    let can_learn = |id: &NodeId| {
        let ballots =
            now.reached(*id).iter().filter_map(|voter| now.cluster.node(voter)?.acceptor().accepted_ballot());
        let ballots = Vec::from_iter(ballots);
        let is_chosen =
            |ballot| ballots.iter().filter(|it| *it == ballot).count() >= now.quorums.phase_2.into();
        !reached(now.cluster, *id, knowing).is_empty() || ballots.iter().any(is_chosen)
    };
    knowing.union(
        running(now.cluster)
            .map(|(id, _)| id)
            .filter(|id| learners.contains(*id))
            .filter(can_learn)
            .collect(),
    )
}

/// The proposers that have no way to the result.
fn blocked(now: &Now<'_>) -> NodeSet {
    let unable = proposers(now).without(able(now));
    if unable.is_empty() { unable } else { unable.without(informed(now)) }
}

/// Those among them that are at work.
pub(super) fn stuck(now: &Now<'_>) -> NodeSet {
    busy(now, blocked(now))
}

/// A client that waits, with the nodes that could answer it. It times out and tries each node in turn.
fn waiting(made: &Move<'_, Synod>, now: &Now<'_>) -> Option<(ClientId, NodeSet)> {
    let own = made.request.as_ref().filter(|request| request.is_waiting).map(|request| request.client);
    Some((own.or_else(|| now.waiting().next())?, informed(now).union(able(now))))
}

/// Returns whether the cluster is still at work, which in a livelock it always will be.
pub(super) fn find_work(made: &Move<'_, Synod>, now: &Now<'_>, facts: &mut Facts<Synod>) -> bool {
    let is_served =
        |(client, servers): (_, NodeSet)| servers.iter().any(|id| are_linked(now.cluster, client, id));
    let is_running = !busy(now, able(now)).is_empty();
    let prevents = held_by_quorum(now.cluster).map_or(Progress::Choice, |_| Progress::Learning);
    let is_at_work = is_running || waiting(made, now).is_some_and(is_served);
    let may_duel = is_running && !now.moment.options().back_off;
    if is_at_work
        && !(may_duel && shared::find_livelock(made, now, busy(now, proposers(now)), prevents, facts))
    {
        facts.leave_open();
    }
    is_at_work
}

/// Returns whether there is an obstacle. Once the move has a result, a proposer with nothing to propose has none.
pub(super) fn find(
    made: &Move<'_, Synod>,
    now: &Now<'_>,
    has_result: bool,
    facts: &mut Facts<Synod>,
) -> bool {
    let (waiting, stuck) = (waiting(made, now).filter(|_| !made.has_ended_request()), stuck(now));
    let blocked = if has_result && waiting.is_none() { stuck } else { blocked(now) };
    let client = made.request.as_ref().map(|request| request.client).or(waiting.map(|(client, _)| client));
    let asked =
        client.and_then(|client| made.before.cluster.clients().get(client.index())).map(|it| it.target);
    let subject = blocked.iter().min_by_key(|id| (!stuck.contains(*id), Some(*id) != asked));
    if let Some(id) = subject {
        let lack = Lack::Acceptors(Stuck::of(id, now).since(made, now));
        facts.blame(Kind::Blocked, Obstacle::Lacks(lack), now.faults(blocked));
        let others = stuck.without(NodeSet::of(id));
        if !others.is_empty() {
            facts.add(Kind::Noted, Obstacle::AlsoStuck(others));
        }
    }
    let is_wanted = waiting.map_or(held_by_quorum(now.cluster).is_none(), |(_, servers)| servers.is_empty());
    let has_none = is_wanted && now.available(now.proposers).is_empty();
    if has_none {
        facts.blame(
            Kind::Blocked,
            Obstacle::Lacks(Lack::Proposer { is_asked: waiting.is_some() }),
            now.faults(now.proposers),
        );
    }
    if let Some((client, servers)) = waiting.filter(|(_, servers)| !servers.is_empty()) {
        shared::add_cut_off(client, servers, facts);
    }
    subject.is_some() || has_none || waiting.is_some()
}

impl Stuck {
    fn of(id: NodeId, now: &Now<'_>) -> Stuck {
        let phase = now.cluster.node(id).map(|node| &node.proposer().phase);
        let needed =
            if matches!(phase, Some(Phase::Proposing { .. })) { now.quorums.phase_2 } else { now.needed() };
        let votes = if let Some(Phase::Proposing { accepted_by, .. }) = phase {
            *accepted_by
        } else {
            NodeSet::EMPTY
        };
        Stuck {
            reach: now.reach(id, needed),
            counted: votes.without(now.reached(id)),
            is_busy: phase != Some(&Phase::Idle),
            out: reached(now.cluster, id, now.those(now.acceptors, |_, node| node.is_out())),
            lost: NodeSet::EMPTY,
            gained: NodeSet::EMPTY,
            is_unchanged: false,
        }
    }

    fn since(self, made: &Move<'_, Synod>, now: &Now<'_>) -> Stuck {
        let (before, id) = (&Now::of(made.before), self.reach.node);
        let (earlier, reached) = (before.reached(id), now.reached(id));
        let was_so = blocked(before).contains(id) && stuck(before).contains(id) == self.is_busy;
        Stuck {
            lost: earlier.without(reached).without(self.counted),
            gained: reached.without(earlier).without(NodeSet::of(id)),
            is_unchanged: was_so
                && earlier.union(self.counted) == reached.union(self.counted)
                && !made.sends_command(),
            ..self
        }
    }
}

/// The proposers that are at work, if every one of them is stuck.
pub(in crate::scene::synod) fn all_stuck(moment: &Moment<'_, Synod>) -> Option<NodeSet> {
    let now = &Now::of(moment);
    busy(now, able(now)).is_empty().then(|| stuck(now)).filter(|stuck| !stuck.is_empty())
}

impl Fact<Synod> for Obstacle {
    fn words(&self, _: bool, names: &dyn Names) -> Words {
        let lang = names.lang();
        match *self {
            Obstacle::Lacks(Lack::Proposer { is_asked: true }) => {
                shared::no_proposer(shared::unanswered(lang), lang)
            }
            Obstacle::Lacks(Lack::Proposer { .. }) => {
                shared::no_proposer(say!(lang, "No ballot can start", "无法发起提案"), lang)
            }
            Obstacle::Lacks(Lack::Acceptors(Stuck {
                reach,
                is_busy,
                out,
                counted,
                lost,
                gained,
                is_unchanged,
            })) => {
                let (id, Reach { count, needed, .. }) = (names.of(reach.node), reach);
                let state = match (is_busy, is_unchanged) {
                    (true, false) => say!(lang, "{id} is stuck", "{id} 卡住了"),
                    (true, true) => say!(lang, "{id} is still stuck", "{id} 仍然卡着"),
                    (false, false) => say!(lang, "{id} cannot finish a ballot", "{id} 将无法完成提案"),
                    (false, true) => say!(lang, "{id} still cannot finish a ballot", "{id} 仍然无法完成提案"),
                };
                let sentence = match (lost.is_empty() || lost.len() > NAMES_MAX, gained.is_empty()) {
                    (false, _) => say!(lang, "Without {}, {state}", "少了 {}，{state}", some(lost, names)),
                    (_, false) => {
                        say!(lang, "Even with {}, {state}", "即使加上 {}，{state}", some(gained, names))
                    }
                    _ => state,
                };
                let detail = match out.is_empty() {
                    _ if !counted.is_empty() => say!(
                        lang,
                        "it needs {needed} votes, and reaches only {count} besides {}, which had voted",
                        "它需要 {needed} 票，而除去已投票的 {}，只能联系到 {count} 个接受者",
                        some(counted, names)
                    ),
                    true => reach.clause(&shared::it(lang), lang),
                    false => say!(
                        lang,
                        "it needs {needed} acceptors, and reaches only {count} besides {}, whose data is lost",
                        "它需要 {needed} 个接受者，而除去丢失数据的 {}，只能联系到 {count} 个",
                        some(out, names)
                    ),
                };
                shared::no_quorum(sentence, detail, lang).about([reach.node])
            }
            Obstacle::AlsoStuck(nodes) => {
                let (ids, is) = (some(nodes, names), if nodes.len() == 1 { "is" } else { "are" });
                Words::note(say!(lang, "{ids} {is} stuck too", "{ids} 也卡住了"))
            }
        }
    }
}
