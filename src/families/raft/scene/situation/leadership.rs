//! Who leads, who follows, and who votes.

use std::any::Any;
use std::cmp::Reverse;

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::names::Names;
use lamplight_scene::situation::{Cause, Fact, Facts, Fault, Kind, Move, State, Words, listed};
use lamplight_scene::{say, word};

use super::{Situation, able_leader, available, holds, states, tally};
use crate::Server;
use crate::protocol::{Index, Operation, Reason, Tally, Term};
use crate::scene::picture::situation::reachable;

#[derive(PartialEq, Debug)]
pub enum Leadership {
    Leads {
        node: NodeId,
        term: Term,
    },
    /// The leader from before the move has lost its term, and has won a later one.
    Reelected {
        node: NodeId,
        term: Term,
    },
    /// These servers act as leaders, although a later term has one.
    Deposed(NodeSet),
    /// The leader reaches the servers of the tally.
    StillLeads {
        node: NodeId,
        tally: Tally,
    },
    /// `term` is that of the leader.
    SteppedDown {
        node: NodeId,
        leader: NodeId,
        term: Term,
    },
    /// The last entry of a server that has stepped down is no longer in its log.
    Replaced {
        node: NodeId,
        index: Index,
    },
    /// A fault had kept the server from the leader. `had_missed` says whether it lacked a committed entry.
    Returned {
        node: NodeId,
        leader: NodeId,
        had_missed: bool,
    },
    Quarantined(NodeId),
    Members {
        voters: NodeSet,
        learners: NodeSet,
    },
    Transferred {
        to: NodeId,
    },
    TransferFailed(Fault),
}

pub(super) fn find(now: &Situation<'_>, facts: &mut Facts<Server>) {
    let mut leaders =
        Vec::from_iter(now.moment.cluster.nodes().iter().flatten().filter(|node| node.is_leader()));
    leaders.sort_by_key(|node| Reverse((node.cluster(), node.term())));
    leaders
        .iter()
        .for_each(|node| facts.add(Kind::Holds, Leadership::Leads { node: node.id(), term: node.term() }));
    let deposed: NodeSet = leaders.iter().filter(|node| now.is_deposed(node)).map(|node| node.id()).collect();
    if !deposed.is_empty() && able_leader(now).is_some() {
        facts.add(Kind::Holds, Leadership::Deposed(deposed));
    }
}

pub(super) fn find_since(made: &Move<'_, Server>, now: &Situation<'_>, facts: &mut Facts<Server>) {
    for node in now.moment.cluster.nodes().iter().flatten().filter(|node| node.is_out()) {
        if !made.before.cluster.node(node.id()).is_some_and(Server::is_out) {
            facts.add(Kind::Noted, Leadership::Quarantined(node.id()));
        }
    }
    let Some(leader) = able_leader(now) else { return };
    let (before, id, configuration) = (made.before, leader.id(), leader.configuration());
    let (reached, members) = (reachable(now, leader), configuration.members());
    let followers =
        || available(now).filter(|node| reached.contains(node.id()) && members.contains(node.id()));
    let committed =
        before.cluster.monitor().of_cluster(leader.cluster()).map_or(0, |it| it.committed_index());
    // Under a workload, the followers are always a little behind.
    let wanted = if now.moment.cluster.workload().is_some() { committed } else { leader.log().last_index() };
    let is_changing = configuration.is_joint()
        || leader.requested_configuration().is_some_and(|target| target.voters.without(reached).is_empty());
    if is_changing
        || !leader.is_ready()
        || followers().any(|it| it.term() != leader.term() || it.commit_index() < wanted)
    {
        return facts.leave_open();
    }
    let former = states(before).filter(|node| node.cluster() == leader.cluster() && !node.is_blank());
    if former
        .max_by_key(|node| node.configuration_index())
        .is_some_and(|it| it.configuration() != configuration)
    {
        let members = Leadership::Members { voters: configuration.voters, learners: configuration.learners };
        facts.add(Kind::Outcome(State::Done), members);
    }
    if let Some((_, &Operation::TransferLeadership { to })) = made.operation() {
        match Fault::between(now.moment, id, to).first() {
            Some(fault) => facts.add(Kind::Outcome(State::Refused), Leadership::TransferFailed(*fault)),
            None if to == id => return facts.add(Kind::Outcome(State::Done), Leadership::Transferred { to }),
            None => {}
        }
    }
    let has_stayed_up =
        before.cluster.host(id).map(|it| it.life) == now.moment.cluster.host(id).map(|it| it.life);
    if has_stayed_up
        && before
            .cluster
            .node(id)
            .is_some_and(|it| it.is_leader() && it.cluster() == leader.cluster() && it.term() < leader.term())
    {
        facts.add(Kind::Outcome(State::Done), Leadership::Reelected { node: id, term: leader.term() });
    }
    // If the new leader is the one that was cut off, the others have not been away.
    let former_leader = able_leader(&Situation::of(before)).map_or(id, Server::id);
    for node in now.moment.cluster.nodes().iter().flatten().filter(|node| node.id() != id && !node.is_out()) {
        let (earlier, node_id) = (before.cluster.node(node.id()), node.id());
        let was_away = made.revived().any(|it| it == node_id)
            || !Fault::between(before, former_leader, node_id).is_empty();
        if let Some(log) = earlier.filter(|it| it.is_leader() && !node.is_leader()).map(Server::log) {
            facts
                .add(Kind::Noted, Leadership::SteppedDown { node: node_id, leader: id, term: leader.term() });
            if !holds(node, log.last_index(), log.last_term())
                && log.last_index() > earlier.map_or(0, Server::commit_index)
            {
                facts.add(Kind::Noted, Leadership::Replaced { node: node_id, index: log.last_index() });
            }
        } else if was_away && followers().any(|it| it.id() == node_id) {
            let term = now.commitment(leader, committed).map(|(term, _)| term);
            let had_missed =
                term.zip(before.state(node_id)).is_some_and(|(term, it)| !holds(it, committed, term));
            facts.add(Kind::Noted, Leadership::Returned { node: node_id, leader: id, had_missed });
        }
    }
    facts.add(Kind::Standing, Leadership::StillLeads { node: id, tally: tally(leader, reached) });
}

impl Fact<Server> for Leadership {
    fn words(&self, _: bool, names: &dyn Names) -> Words {
        let lang = names.lang();
        match *self {
            Leadership::Leads { node, .. } => {
                let id = names.of(node);
                Words::new(say!(lang, "{id} takes over", "{id} 接任"), say!(lang, "{id} now leads", "现在由 {id} 领导"))
                    .about([node])
                    .explained(say!(
                        lang,
                        "A server votes only for a candidate whose log is at least as up to date as its own. Every majority includes a server with all committed entries, so the winner has them too.",
                        "服务器只投票给日志不比自己旧的候选人。任何多数派中都有一台存有全部已提交的条目，所以当选者一定也有。"
                    ))
            }
            Leadership::Reelected { node, term } => {
                let id = names.of(node);
                Words::new(say!(lang, "{id} again", "{id} 再次当选"), say!(lang, "{id} had to be elected again, in term {term}", "{id} 不得不在任期 {term} 重新当选"))
                    .about([node])
                    .explained(say!(
                        lang,
                        "A server that hears no leader raises its term with each election that it starts. Once the leader sees that term, it must step down. PreVote prevents this disruption.",
                        "收不到领导者消息的服务器每发起一次选举，任期就加一。领导者一见到这个任期就必须退位。PreVote 可以避免这种干扰。"
                    ))
            }
            Leadership::Deposed(nodes) => {
                let (old, has) = (listed(nodes.iter(), names), if nodes.len() == 1 { "has" } else { "have" });
                let text = say!(
                    lang,
                    "{old} {has} not stepped down, but can commit nothing",
                    "{old} 仍以领导者自居，但什么也提交不了"
                );
                Words::new(word!(lang, "old leader", "旧领导者"), text).about(nodes.iter())
            }
            Leadership::StillLeads { node, tally } => {
                let (id, count, voters, needed) = (names.of(node), tally.count, tally.voters, tally.needed());
                Words::new(say!(lang, "{id} still leads", "{id} 仍领导"), say!(lang, "{id} still leads", "{id} 仍是领导者"))
                    .detail(say!(
                        lang,
                        "it reaches {count} of {voters} servers, and needs only {needed}",
                        "它能联系到 {voters} 台服务器中的 {count} 台，而只需要 {needed} 台"
                    ))
                    .about([node])
                    .explained(say!(
                        lang,
                        "A leader needs only a majority, itself included, to commit. Its heartbeats keep that majority from starting an election.",
                        "领导者只需要包括自己在内的多数派就能提交。它的心跳使这个多数派不会发起选举。"
                    ))
            }
            Leadership::SteppedDown { node, .. } => {
                let id = names.of(node);
                Words::new(say!(lang, "{id} steps down", "{id} 退位"), say!(lang, "{id} steps down", "{id} 退位了"))
                    .about([node])
                    .explained(say!(
                        lang,
                        "A higher term proves that an election has happened since. A server that sees one becomes a follower, and where the two logs differ, the new leader's wins.",
                        "更高的任期证明此后又进行过选举。服务器一见到它就成为跟随者；两份日志不一致的地方，以新领导者的为准。"
                    ))
            }
            Leadership::Replaced { index, .. } => Words::note(say!(
                lang,
                "Its uncommitted entry {index} is replaced",
                "它未提交的条目 {index} 被替换了"
            )),
            Leadership::Returned { node, leader, had_missed } => {
                let (id, leader) = (names.of(node), names.of(leader));
                let words = match had_missed {
                    true => Words::new(
                        say!(lang, "{id} catches up", "{id} 已追上"),
                        say!(lang, "{id} has caught up", "{id} 已追上进度"),
                    ),
                    false => Words::new(
                        say!(lang, "{id} is back", "{id} 已恢复"),
                        say!(lang, "{id} is back, and follows {leader}", "{id} 已恢复，并跟随 {leader}"),
                    )
                    .detail(say!(
                        lang,
                        "it had missed no committed entry",
                        "它没有错过任何已提交的条目"
                    )),
                };
                words.about([node]).explained(say!(
                    lang,
                    "The leader finds the last entry on which both logs agree, and sends everything after it. Its messages also say how much is committed.",
                    "领导者找到两份日志一致的最后一个条目，再发送其后的全部条目。它的消息还会说明已提交到哪里。"
                ))
            }
            Leadership::Quarantined(node) => {
                let id = names.of(node);
                Words::new(say!(lang, "{id} stays out", "{id} 被排除"), say!(lang, "{id} may not vote until it is readmitted", "{id} 在重新接纳之前不能投票"))
                    .about([node])
                    .explained(say!(
                        lang,
                        "Its disk held its vote and the entries that it acknowledged. Without them it could vote twice, or help elect a leader that lacks a committed write. Its menu can readmit it.",
                        "它的磁盘上存着投过的票和确认过的条目。丢了这些，它就可能重复投票，或帮助缺少已提交写入的服务器当选。可以在它的菜单中重新接纳它。"
                    ))
            }
            Leadership::Members { voters, learners } => {
                let voters = listed(voters.iter(), names);
                let text = match listed(learners.iter(), names) {
                    _ if learners.is_empty() => {
                        say!(lang, "The voters are now {voters}", "现在的投票成员是 {voters}")
                    }
                    learners => say!(
                        lang,
                        "The members have changed (voters: {voters}; learners: {learners})",
                        "成员已变更（投票成员：{voters}；学习者：{learners}）"
                    ),
                };
                Words::new(say!(lang, "new members", "成员已变更"), text).explained(say!(
                    lang,
                    "A configuration is an entry in the log. The voters change in steps whose majorities overlap, so two leaders can never be elected in one term.",
                    "配置也是日志中的条目。投票成员分步变更，每一步前后的多数派都有交集，所以同一任期不会选出两个领导者。"
                ))
            }
            Leadership::Transferred { to } => {
                let id = names.of(to);
                Words::new(say!(lang, "{id} takes over", "{id} 接任"), say!(lang, "The transfer to {id} has succeeded", "向 {id} 的移交成功了"))
                    .about([to])
                    .explained(say!(
                        lang,
                        "To hand over, a leader stops taking writes and brings its successor's log up to date. It then sends TimeoutNow, so the successor campaigns before any other server can.",
                        "移交时，领导者先停止接收写入，把接任者的日志补齐，再发送 TimeoutNow。这样接任者就会抢在其他服务器之前发起竞选。"
                    ))
            }
            Leadership::TransferFailed(fault) => {
                let (id, state) = Fault::described(&[fault], names);
                Words::new(
                    say!(lang, "no transfer", "移交失败"),
                    say!(lang, "The transfer to {id} has failed", "向 {id} 的移交失败了"),
                )
                .detail(say!(lang, "{id} {state}", "{id} {state}"))
                .about([fault.node()])
            }
        }
    }

    fn repeats(&self, earlier: &dyn Any) -> bool {
        match (self, earlier.downcast_ref()) {
            (Leadership::Leads { node, .. }, Some(Leadership::Leads { node: former, .. })) => node == former,
            (_, earlier) => earlier == Some(self),
        }
    }

    fn cause(&self, at: NodeId, reason: &Reason, names: &dyn Names) -> Option<Cause> {
        let lang = names.lang();
        Some(Cause::new(match (self, *reason) {
            (
                &Leadership::Leads { node, term },
                Reason::BecameLeader { term: won, .. } | Reason::JointElected { term: won, .. },
            ) if (node, term) == (at, won) => {
                say!(lang, "a majority elected it in term {term}", "多数派在任期 {term} 选出了它")
            }
            (&Leadership::Reelected { node, .. }, Reason::SteppedDown { .. }) if node == at => {
                say!(
                    lang,
                    "another server's higher term made it step down",
                    "另一台服务器更高的任期迫使它退位"
                )
            }
            (&Leadership::Transferred { to }, Reason::ToldToTimeOutNow { leader, .. }) if to == at => {
                say!(
                    lang,
                    "{} told it to start an election at once",
                    "{} 让它立即发起了选举",
                    names.of(leader)
                )
            }
            (&Leadership::SteppedDown { node, leader, term }, Reason::SteppedDown { term: seen })
                if (node, term) == (at, seen) =>
            {
                say!(lang, "{} leads a newer term", "{} 领导着更新的任期", names.of(leader))
            }
            (
                &Leadership::Returned { node, had_missed: true, .. },
                Reason::Appended { leader, .. } | Reason::InstalledSnapshot { leader, .. },
            ) if node == at => {
                say!(
                    lang,
                    "the leader, {}, sent it what it had missed",
                    "领导者 {} 补发了它错过的内容",
                    names.of(leader)
                )
            }
            (&Leadership::Quarantined(node), Reason::KeptOut { .. }) if node == at => {
                say!(lang, "it has lost data that others relied on", "它丢失了别人所依赖的数据")
            }
            (Leadership::Members { .. }, Reason::ConfigurationCommitted { .. }) => {
                say!(lang, "the new configuration is committed", "新配置已提交")
            }
            _ => return None,
        }))
    }
}
