//! What keeps the log from growing.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::names::Names;
use lamplight_scene::say;
use lamplight_scene::situation::{Fact, Facts, Kind, Move, Words, are_linked};
use lamplight_sim::Cluster;

use super::{Now, able_leader, leaders};
use crate::protocol::multi::MultiPaxos;
use crate::scene::situation::{self as shared, Progress, Reach};

#[derive(PartialEq, Debug)]
pub enum Obstacle {
    /// No leader can get a slot chosen, and none can be elected. A repair can turn one lack into another.
    Lacks(Lack),
    /// These acceptors are up but quarantined, so the count would seem wrong without them.
    MayNotVote(NodeSet),
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Lack {
    /// `is_heard` says whether the leader's messages get to every node that is up.
    Followers {
        leader: Reach,
        is_heard: bool,
    },
    Proposer,
    /// If enough are available, no proposer reaches them.
    Acceptors {
        available: u16,
        acceptors: u16,
        needed: u16,
    },
}

fn is_heard(now: &Now<'_>, from: NodeId, to: NodeId) -> bool {
    from == to || now.cluster.network().is_open(from.into(), to.into())
}

fn followers(now: &Now<'_>, id: NodeId) -> Lack {
    let deaf = now.those(now.moment.node_ids().collect(), |other, _| !is_heard(now, id, other));
    Lack::Followers { leader: now.reach(id, now.quorums.phase_2), is_heard: deaf.is_empty() }
}

fn lack(now: &Now<'_>) -> Option<Lack> {
    // At first, the nodes have yet to start.
    let is_starting = now.moment.node_ids().any(|id| now.cluster.host(id).is_some_and(|host| host.life == 0));
    if able_leader(now).is_some() || (is_starting && now.cluster.now_us() == 0) {
        return None;
    }
    let (stale, proposers) =
        (leaders(now).map(|it| it.ballot).max().map(|it| it.node), now.available(now.proposers));
    // The heartbeats of a leader that never steps down keep its followers from campaigning.
    let is_held_back =
        |id| !now.moment.options().check_quorum && stale.is_some_and(|old| is_heard(now, old, id));
    let (available, acceptors, needed) =
        (now.available(now.acceptors).len(), now.acceptors.len(), now.needed());
    match stale {
        _ if proposers.iter().any(|id| now.reached(id).len() >= needed && !is_held_back(id)) => None,
        Some(id) => Some(followers(now, id)),
        None if proposers.is_empty() => Some(Lack::Proposer),
        None => Some(Lack::Acceptors { available, acceptors, needed }),
    }
}

pub(super) fn find(now: &Now<'_>, facts: &mut Facts<MultiPaxos>) {
    if let Some(lack) = lack(now) {
        facts.blame(Kind::Blocked, Obstacle::Lacks(lack), now.faults(now.proposers));
    }
}

/// The obstacles that only the reader's request, or the time since their move, can show. Returns whether there is any.
pub(super) fn find_since(made: &Move<'_, MultiPaxos>, now: &Now<'_>, facts: &mut Facts<MultiPaxos>) -> bool {
    if lack(now).is_some() {
        let out = now.those(now.acceptors, |_, node| node.is_out());
        if !out.is_empty() {
            facts.add(Kind::Noted, Obstacle::MayNotVote(out));
        }
        return true;
    }
    let client = made.request.as_ref().filter(|request| request.is_waiting).map(|request| request.client);
    if let Some((client, leader)) = client.zip(able_leader(now).map(|it| it.ballot.node))
        && !are_linked(now.cluster, client, leader)
    {
        shared::add_cut_off(client, NodeSet::of(leader), facts);
        return true;
    }
    let applied =
        |cluster: &Cluster<MultiPaxos>| cluster.nodes().iter().flatten().map(MultiPaxos::applied).max();
    let busy = now.those(now.available(now.proposers), |_, node| node.role().ballot().is_some());
    !now.moment.options().back_off
        && applied(now.cluster) <= applied(made.before.cluster)
        && shared::find_livelock(made, now, busy, Progress::Slots, facts)
}

impl Obstacle {
    /// For the headline, which also tells of a leader without a quorum while the others elect its successor.
    pub(in crate::scene::multi) fn of_leader(moment: &Moment<'_, MultiPaxos>, id: NodeId) -> Obstacle {
        Obstacle::Lacks(followers(&Now::of(moment), id))
    }
}

impl Fact<MultiPaxos> for Obstacle {
    fn words(&self, _: bool, names: &dyn Names) -> Words {
        let (lang, sentence) = (names.lang(), Progress::Slots.denied(names.lang()));
        match *self {
            Obstacle::Lacks(Lack::Followers { leader, is_heard }) => {
                let id = names.of(leader.node);
                let headline = match is_heard {
                    true => say!(
                        lang,
                        "{id} leads, but cannot hear from a quorum.",
                        "{id} 是领导者，但收不到足够的响应。"
                    ),
                    false => say!(
                        lang,
                        "{id} leads, but cannot reach a quorum.",
                        "{id} 是领导者，但连不上足够的接受者。"
                    ),
                };
                shared::no_quorum(sentence, leader.clause(&id, lang), lang)
                    .about([leader.node])
                    .headline(headline, Tone::Bad)
            }
            Obstacle::Lacks(Lack::Proposer) => shared::no_proposer(sentence, lang).headline(
                say!(lang, "No proposer is available to lead.", "没有可用的提议者，选不出领导者。"),
                Tone::Bad,
            ),
            Obstacle::Lacks(Lack::Acceptors { available, acceptors, needed }) => {
                let detail = match available < needed {
                    true => say!(
                        lang,
                        "a leader needs {needed} of the {acceptors} acceptors, and has only {available} available",
                        "领导者需要 {acceptors} 个接受者中的 {needed} 个，而可用的只有 {available} 个"
                    ),
                    false => say!(
                        lang,
                        "no proposer reaches {needed} of the {acceptors} acceptors",
                        "没有哪个提议者能联系到 {acceptors} 个接受者中的 {needed} 个"
                    ),
                };
                let headline = say!(
                    lang,
                    "No node can reach a quorum to become leader.",
                    "没有节点能凑齐法定人数，选不出领导者。"
                );
                shared::no_quorum(sentence, detail, lang).headline(headline, Tone::Bad)
            }
            Obstacle::MayNotVote(out) => Words::note(say!(
                lang,
                "{} may not vote after losing data",
                "{} 丢失了数据，不能投票",
                shared::some(out, names)
            )),
        }
    }
}
