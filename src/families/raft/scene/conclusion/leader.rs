//! The verdict on a fault, a repair or an operation after which a leader can commit.

use lamplight_protocol::NodeId;
use lamplight_scene::conclusion::{Conclusion, State};
use lamplight_scene::{say, word};
use lamplight_sim::Intervention;

use super::{Case, holds, latest_leader};
use crate::Server;
use crate::protocol::Operation;
use crate::scene::picture::verdict;

impl<'a> Case<'a> {
    /// Whether every member that the leader reaches follows it, and has what is committed.
    fn is_in_step(&self, leader: &Server) -> bool {
        let cluster = self.now.moment.cluster;
        let committed_before =
            self.made.before.monitor().of_cluster(leader.cluster()).map_or(0, |it| it.committed_index());
        // Under a workload, the followers are always a little behind.
        let wanted = if cluster.workload().is_some() { committed_before } else { leader.log().last_index() };
        let (reached, members) = (verdict::reachable(&self.now, leader), leader.configuration().members());
        let mut followers =
            self.running().filter(|node| reached.contains(node.id()) && members.contains(node.id()));
        leader.is_ready()
            && followers.all(|node| node.term() == leader.term() && node.commit_index() >= wanted)
    }

    /// A replaced leader has learned of this one.
    fn stepped_down(&self, leader: &Server) -> Option<Conclusion> {
        let lang = self.lang;
        let before = |node: &Server| {
            self.made.before.node(node.id()).filter(|it| it.is_leader() && it.cluster() == leader.cluster())
        };
        let (node, former) =
            self.running().find_map(|node| Some((node, before(node)?)).filter(|_| !node.is_leader()))?;
        let (name, id, last) = (self.name(node.id()), self.name(leader.id()), former.log().last_index());
        let note = match holds(node, last, former.log().last_term()) {
            true => self.reassurance(),
            false => {
                say!(lang, "Its uncommitted entry {last} is replaced.", "它未提交的条目 {last} 被替换了。")
            }
        };
        let outcome = say!(lang, "{name} steps down", "{name} 退位了");
        let conclusion = Conclusion::new(State::Done, say!(lang, "{name} steps down", "{name} 退位"), outcome)
            .because(say!(lang, "{id} leads a newer term", "{id} 领导着更新的任期"))
            .note(note)
            .about([node.id()])
            .explained(say!(
                lang,
                "A higher term proves that an election has happened since. A server that sees one becomes a follower, and where the two logs differ, the new leader's wins.",
                "更高的任期证明此后又进行过选举。服务器一见到它就成为跟随者；两份日志不一致的地方，以新领导者的为准。"
            ));
        Some(conclusion)
    }

    pub(super) fn with_leader(&self, leader: &'a Server) -> Conclusion {
        let (lang, id) = (self.lang, self.name(leader.id()));
        if let Some((text, _)) = verdict::stalled_change(&self.now, leader) {
            return Conclusion::new(State::Stuck, word!(lang, "change waits", "变更等待中"), text)
                .about([leader.id()]);
        }
        let configuration = leader.configuration();
        if !self.is_in_step(leader) || configuration.is_joint() || leader.requested_configuration().is_some()
        {
            return Conclusion::undecided();
        }
        let former = latest_leader(self.made.before);
        let (count, voters, needed) = self.count(leader, verdict::reachable(&self.now, leader));
        let before = |node: NodeId| self.made.before.node(node);
        let is_out = |node: &&Server| node.is_out() && !before(node.id()).is_some_and(Server::is_out);
        let has_returned = |node: &&Server| {
            // A restart forgets the commit index, even if the same move has crashed the node.
            let was_behind = self.made.actions.contains(&Intervention::Restart { node: node.id() })
                || before(node.id())
                    .is_none_or(|it| it.is_out() || it.commit_index() < leader.commit_index());
            let is_back = self.made.revived().any(|it| it == node.id())
                || before(node.id()).is_some_and(Server::is_out);
            is_back
                && was_behind
                && !node.is_leader()
                && configuration.members().contains(node.id())
                && self.now.obstacle(leader.id(), node.id()).is_none()
        };
        let done = |label: String, outcome: String| {
            Conclusion::new(State::Done, label, outcome).note(self.reassurance())
        };
        if let Some(node) = self.now.moment.cluster.nodes().iter().flatten().find(is_out) {
            let name = self.name(node.id());
            return done(say!(lang, "{name} stays out", "{name} 被排除"), say!(lang, "{name} may not vote until it is readmitted", "{name} 在重新接纳之前不能投票"))
                .because(say!(lang, "it has lost data that others relied on", "它丢失了别人所依赖的数据"))
                .about([node.id()])
                .explained(say!(
                    lang,
                    "Its disk held its vote and the entries that it acknowledged. Without them it could vote twice, or help elect a leader that lacks a committed write. Its menu can readmit it.",
                    "它的磁盘上存着投过的票和确认过的条目。丢了这些，它就可能重复投票，或帮助缺少已提交写入的服务器当选。可以在它的菜单中重新接纳它。"
                ));
        }
        // A repair can finish a change that was waiting.
        let was_changing = |former: &Server| {
            let joint = Some(former.configuration()).filter(|it| it.is_joint());
            former.requested_configuration().or(joint).is_some_and(|it| it.voters == configuration.voters)
        };
        if former.is_some_and(|former| {
            former.configuration() != configuration
                && (self.made.operation().is_some() || was_changing(former))
        }) {
            let voters = self.made.listed(configuration.voters.iter());
            let outcome = match configuration.learners.is_empty() {
                true => say!(lang, "The voters are now {voters}", "现在的投票成员是 {voters}"),
                false => say!(
                    lang,
                    "The members have changed (voters: {voters}; learners: {})",
                    "成员已变更（投票成员：{voters}；学习者：{}）",
                    self.made.listed(configuration.learners.iter())
                ),
            };
            return done(say!(lang, "new members", "成员已变更"), outcome)
                .because(say!(lang, "the new configuration is committed", "新配置已提交"))
                .about([leader.id()])
                .explained(say!(
                    lang,
                    "A configuration is an entry in the log. The voters change in steps whose majorities overlap, so two leaders can never be elected in one term.",
                    "配置也是日志中的条目。投票成员分步变更，每一步前后的多数派都有交集，所以同一任期不会选出两个领导者。"
                ));
        }
        if let Some((from, Operation::TransferLeadership { to })) = self.made.operation()
            && *to == leader.id()
            && former.is_some_and(|former| former.id() == from && from != *to)
        {
            let from = self.name(from);
            return done(say!(lang, "{id} takes over", "{id} 接任"), say!(lang, "{id} now leads", "现在由 {id} 领导"))
                .because(say!(lang, "{from} told it to start an election at once", "{from} 让它立即发起了选举"))
                .about([leader.id()])
                .explained(say!(
                    lang,
                    "To hand over, a leader stops taking writes and brings its successor's log up to date. It then sends TimeoutNow, so the successor campaigns before any other server can.",
                    "移交时，领导者先停止接收写入，把接任者的日志补齐，再发送 TimeoutNow。这样接任者就会抢在其他服务器之前发起竞选。"
                ));
        }
        if former.is_none_or(|former| former.id() != leader.id()) {
            let nodes = self.now.moment.cluster.nodes().iter().flatten();
            let is_deposed = |node: &&Server| node.term() < leader.term() && self.now.is_deposed(node);
            let deposed = Vec::from_iter(nodes.filter(is_deposed).map(Server::id));
            let (old, acts) =
                (self.made.listed(deposed.iter().copied()), if deposed.len() == 1 { "acts" } else { "act" });
            let note = (!deposed.is_empty()).then(|| {
                say!(
                    lang,
                    "{old} still {acts} as leader, but can commit nothing.",
                    "{old} 仍以领导者自居，但什么也提交不了。"
                )
            });
            return done(say!(lang, "{id} takes over", "{id} 接任"), say!(lang, "{id} now leads", "现在由 {id} 领导"))
                .because(say!(lang, "a majority elected it in term {}", "多数派在任期 {} 选出了它", leader.term()))
                .note(note.unwrap_or_else(|| self.reassurance()))
                .about([leader.id()])
                .explained(say!(
                    lang,
                    "A server votes only for a candidate whose log is at least as up to date as its own. Every majority includes a server with all committed entries, so the winner has them too.",
                    "服务器只投票给日志不比自己旧的候选人。任何多数派中都有一台存有全部已提交的条目，所以当选者一定也有。"
                ));
        }
        if let Some((_, Operation::TransferLeadership { to })) = self.made.operation()
            && let Some(obstacle) = self.now.obstacle(leader.id(), *to)
            && leader.id() != *to
        {
            let name = self.name(*to);
            return Conclusion::new(
                State::Refused,
                say!(lang, "no transfer", "移交失败"),
                say!(lang, "The transfer to {name} has failed", "向 {name} 的移交失败了"),
            )
            .because(say!(lang, "{name} ({obstacle}) cannot take over", "{name}（{obstacle}）无法接任"))
            .note(say!(lang, "{id} still leads.", "{id} 仍是领导者。"))
            .about([*to]);
        }
        if let Some(conclusion) = self.stepped_down(leader) {
            return conclusion;
        }
        if let Some(node) = self.running().find(has_returned) {
            let name = self.name(node.id());
            return done(say!(lang, "{name} catches up", "{name} 已追上"), say!(lang, "{name} has caught up", "{name} 已追上进度"))
                .because(say!(lang, "the leader, {id}, sent it what it had missed", "领导者 {id} 补发了它错过的内容"))
                .about([node.id()])
                .explained(say!(
                    lang,
                    "The leader finds the last entry on which both logs agree, and sends everything after it. Its messages also say how much is committed.",
                    "领导者找到两份日志一致的最后一个条目，再发送其后的全部条目。它的消息还会说明已提交到哪里。"
                ));
        }
        done(say!(lang, "{id} still leads", "{id} 仍领导"), say!(lang, "{id} still leads", "{id} 仍是领导者"))
            .because(say!(
                lang,
                "it reaches {count} of {voters} servers, and needs only {needed}",
                "它能联系到 {voters} 台服务器中的 {count} 台，而只需要 {needed} 台"
            ))
            .about([leader.id()])
            .explained(say!(
                lang,
                "A leader needs only a majority, itself included, to commit. Its heartbeats keep that majority from starting an election.",
                "领导者只需要包括自己在内的多数派就能提交。它的心跳使这个多数派不会发起选举。"
            ))
    }
}
