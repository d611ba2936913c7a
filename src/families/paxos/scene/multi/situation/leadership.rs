//! Who leads, and who has caught up.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::names::Names;
use lamplight_scene::say;
use lamplight_scene::situation::{Cause, Fact, Facts, Fault, Kind, Move, State, Words, are_linked, reached};

use super::{Now, able_leader, leaders, leading};
use crate::protocol::Ballot;
use crate::protocol::multi::{Leading, MultiPaxos, Reason};
use crate::scene::picture::quorum_word;
use crate::scene::situation::{self as shared, Reach, some};

#[derive(PartialEq, Debug)]
pub enum Leadership {
    /// The ballot has completed phase 1 since the move.
    Leads {
        ballot: Ballot,
        needed: u16,
        acceptors: u16,
    },
    /// This node acts as leader with a lower ballot.
    Deposed(NodeId),
    /// A fault had kept these nodes from slots that the leader had applied.
    CaughtUp {
        nodes: NodeSet,
        leader: NodeId,
    },
    StillLeads(Reach),
}

/// Whether every node that the leader reaches follows it and has applied its slots, and whether every client is served.
fn is_in_step(made: &Move<'_, MultiPaxos>, now: &Now<'_>, leader: &Leading) -> bool {
    let id = leader.ballot.node;
    let wanted = match now.cluster.workload() {
        _ if made.request.as_ref().is_some_and(|request| request.is_waiting) => return false,
        // Under a workload, the followers are always a little behind.
        Some(_) => made.before.cluster.nodes().iter().flatten().map(MultiPaxos::applied).max().unwrap_or(0),
        None if now.waiting().any(|client| are_linked(now.cluster, client, id)) => return false,
        None => leader.next.saturating_sub(1),
    };
    let lags =
        |other, node: &MultiPaxos| node.applied() < wanted || (other != id && node.leader() != Some(id));
    now.those(reached(now.cluster, id, now.available), lags).is_empty()
}

pub(super) fn find(made: &Move<'_, MultiPaxos>, now: &Now<'_>, is_told: bool, facts: &mut Facts<MultiPaxos>) {
    let Some(leader) = able_leader(now).filter(|leader| is_told || is_in_step(made, now, leader)) else {
        return if !is_told {
            facts.leave_open()
        };
    };
    let (before, ballot, id) = (made.before, leader.ballot, leader.ballot.node);
    if before.cluster.node(id).and_then(leading).is_none_or(|it| it.ballot != ballot) {
        let leads = Leadership::Leads { ballot, needed: now.quorums.phase_1, acceptors: now.acceptors.len() };
        facts.add(Kind::Outcome(State::Done), leads);
        if let Some(old) = leaders(now).find(|it| it.ballot < ballot) {
            facts.add(Kind::Noted, Leadership::Deposed(old.ballot.node));
        }
    }
    shared::find_quarantined(made, now, facts);
    if is_told {
        return;
    }
    let due = before.cluster.node(id).map_or(0, MultiPaxos::applied);
    let nodes = now.those(now.available, |other, node| {
        node.applied() >= due
            && !Fault::between(before, id, other).is_empty()
            && before.state(other).is_some_and(|it| it.applied() < due)
    });
    if !nodes.is_empty() {
        facts.add(Kind::Noted, Leadership::CaughtUp { nodes, leader: id });
    }
    facts.add(Kind::Standing, Leadership::StillLeads(now.reach(id, now.quorums.phase_2)));
}

impl Fact<MultiPaxos> for Leadership {
    fn words(&self, _: bool, names: &dyn Names) -> Words {
        let lang = names.lang();
        match *self {
            Leadership::Leads { ballot, .. } => {
                let id = names.of(ballot.node);
                Words::new(say!(lang, "{id} takes over", "{id} 接任"), say!(lang, "{id} now leads", "现在由 {id} 领导"))
                    .about([ballot.node])
                    .explained(say!(
                        lang,
                        "A new leader runs phase 1 once, for all open slots. The promises report every value that may have been chosen, and it proposes those again before any new command.",
                        "新领导者为所有未完成的槽位执行一次第一阶段。承诺会报告所有可能已被选定的值，它先重新提议这些值，再处理新命令。"
                    ))
            }
            Leadership::Deposed(old) => {
                Words::note(say!(lang, "{} still acts as leader", "{} 仍以领导者自居", names.of(old)))
            }
            Leadership::CaughtUp { nodes, leader } => {
                let (ids, id) = (some(nodes, names), names.of(leader));
                let (has, it, label) = match nodes.len() {
                    1 => ("has", "it", say!(lang, "{ids} catches up", "{ids} 已追上")),
                    _ => ("have", "they", say!(lang, "caught up", "已追上")),
                };
                Words::new(label, say!(lang, "{ids} {has} caught up with the leader, {id}", "{ids} 已追上领导者 {id}"))
                    .detail(say!(lang, "{it} {has} applied the slots that {it} lacked", "缺少的槽位都已应用"))
                    .about(nodes.iter())
                    .explained(say!(
                        lang,
                        "A node reads what it can from its disk. The leader's heartbeats say how far the log is chosen, so it asks for the slots that it lacks, or gets a snapshot.",
                        "节点先从自己的磁盘恢复。领导者的心跳会说明日志已选定到哪里，节点据此索取缺少的槽位，或者接收快照。"
                    ))
            }
            Leadership::StillLeads(reach) => {
                let id = names.of(reach.node);
                Words::new(say!(lang, "{id} still leads", "{id} 仍领导"), say!(lang, "{id} still leads", "{id} 仍是领导者"))
                    .detail(reach.clause(&shared::it(lang), lang))
                    .about([reach.node])
                    .explained(say!(
                        lang,
                        "A leader has run phase 1 already, so it needs only enough acceptors for phase 2. Its heartbeats keep the nodes that hear them from starting a ballot.",
                        "领导者已经完成了第一阶段，所以只需要够第二阶段用的接受者。它的心跳使收到心跳的节点不会发起提案。"
                    ))
            }
        }
    }

    fn cause(&self, _: NodeId, reason: &Reason, names: &dyn Names) -> Option<Cause> {
        let (&Leadership::Leads { ballot, needed, acceptors }, lang) = (self, names.lang()) else {
            return None;
        };
        matches!(reason, Reason::Leads { ballot: won, .. } if *won == ballot).then(|| {
            Cause::new(say!(
                lang,
                "a {} promised its ballot",
                "{}承诺了它的编号",
                quorum_word(needed, acceptors, lang)
            ))
        })
    }
}
