//! The verdict on a move that leaves no leader that can commit.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::conclusion::{Conclusion, State};
use lamplight_scene::lang::plural;
use lamplight_scene::{key_value, say, word};

use super::{Case, lacks_old_voters};
use crate::Server;
use crate::protocol::Role;
use crate::scene::picture::verdict;

/// After this many election timeouts without a leader, the elections are failing.
const TIMEOUTS_WAITED: u64 = 5;

impl Case<'_> {
    pub(super) fn without_leader(&self) -> Conclusion {
        let (lang, moment) = (self.lang, self.now.moment);
        let reach = |node: &Server| verdict::reachable(&self.now, node);
        let is_voter = |node: &&Server| node.configuration().is_voter(node.id());
        let can_win = |node: &Server| {
            node.configuration().is_quorum(reach(node)) && !verdict::was_removed(&self.now, node)
        };
        if self.running().filter(is_voter).any(can_win) {
            return self.failed_elections();
        }
        let stale =
            self.running().filter(|node| node.is_leader()).max_by_key(|node| (node.cluster(), node.term()));
        let disks = moment.node_ids().filter_map(|id| moment.state(id)).filter(|node| !node.is_blank());
        let newest =
            disks.max_by_key(|node| (node.cluster(), node.configuration_index(), node.log().last_index()));
        let Some(member) = stale.or(newest) else { return Conclusion::undecided() };
        let running: NodeSet =
            self.running().filter(|node| node.cluster() == member.cluster()).map(Server::id).collect();
        let (up, voters, needed) = self.count(member, running);
        let (are, run) = if up == 1 { ("is", "runs") } else { ("are", "run") };
        let has_lost_disks = moment.cluster.nodes().iter().flatten().any(Server::is_out);
        let cause = match stale {
            Some(leader) if has_lost_disks && !leader.configuration().is_joint() => {
                let (id, (count, _, needed)) = (self.name(leader.id()), self.count(leader, reach(leader)));
                let s = plural(count);
                say!(
                    lang,
                    "{id} reaches only {count} server{s} with intact data, and needs {needed}",
                    "{id} 只能联系到 {count} 台数据完好的服务器，而它需要 {needed} 台"
                )
            }
            Some(leader) => {
                let (id, (count, voters, needed)) =
                    (self.name(leader.id()), self.count(leader, reach(leader)));
                let configuration = leader.configuration();
                let servers = match configuration.is_joint() {
                    false => word!(lang, "servers", "服务器"),
                    true if lacks_old_voters(leader, reach(leader)) => {
                        word!(lang, "old voters", "旧投票成员")
                    }
                    true => word!(lang, "new voters", "新投票成员"),
                };
                say!(
                    lang,
                    "{id} reaches only {count} of {voters} {servers}, and needs {needed}",
                    "{id} 只能联系到 {voters} 台{servers}中的 {count} 台，而它需要 {needed} 台"
                )
            }
            None if usize::from(up) >= needed => say!(
                lang,
                "no server reaches {needed} of the {voters}, which an election needs",
                "选举需要 {voters} 台中的 {needed} 台，而没有哪台服务器能联系到这么多"
            ),
            None if has_lost_disks => say!(
                lang,
                "only {up} of {voters} servers {run} with intact data, and an election needs {needed}",
                "{voters} 台服务器中只有 {up} 台带着数据在运行，而选举需要 {needed} 台"
            ),
            None => say!(
                lang,
                "only {up} of {voters} servers {are} running, and an election needs {needed}",
                "{voters} 台服务器中只有 {up} 台在运行，而选举需要 {needed} 台"
            ),
        };
        let outcome = match self.made.request.as_ref().filter(|request| request.is_waiting) {
            Some(request) => key_value::unanswered(request.command, lang),
            None if stale.is_some() => say!(lang, "Nothing can commit", "任何写入都无法提交"),
            None => say!(lang, "The cluster has no leader", "集群没有领导者"),
        };
        let label = if stale.is_some() {
            word!(lang, "no majority", "没有多数派")
        } else {
            word!(lang, "no leader", "没有领导者")
        };
        let has_data = |id: &NodeId| moment.state(*id).is_some_and(|node| !node.is_out() && !node.is_blank());
        let is_for_good =
            has_lost_disks && !member.configuration().is_quorum(moment.node_ids().filter(has_data).collect());
        let explanation = match is_for_good {
            true => say!(
                lang,
                "A server that lost its disk counts toward no majority until a majority readmits it, and too few are left for that. Only a forced recovery on a survivor helps, and that may lose writes.",
                "丢失磁盘的服务器要由多数派重新接纳后才能计入多数派，而剩下的服务器已经不够了。只能在幸存的服务器上强制恢复，这可能丢失写入。"
            ),
            false => say!(
                lang,
                "Electing a leader and committing a write both take a majority. If a minority were enough, two sides of a partition could accept different writes. So Raft waits.",
                "选出领导者和提交写入都需要多数派。如果少数派就够，分区的两侧就可能各自接受不同的写入。所以 Raft 宁可等待。"
            ),
        };
        Conclusion::new(State::Stuck, label, outcome)
            .because(cause)
            .note(self.reassurance())
            .about(stale.map(Server::id))
            .explained(explanation)
    }

    /// A majority can communicate, so this is only a verdict once several timeouts have passed without any leader.
    fn failed_elections(&self) -> Conclusion {
        let (lang, before, cluster) = (self.lang, self.made.before, self.now.moment.cluster);
        // A new leader begins with an entry of its term.
        let last_term = cluster.nodes().iter().flatten().map(|node| node.log().last_term()).max();
        let newest_before =
            self.now.moment.node_ids().filter_map(|id| before.node(id)).map(Server::term).max();
        let patience_us = TIMEOUTS_WAITED * self.now.moment.options().election_timeout_us_max;
        let has_led = last_term > newest_before || self.running().any(Server::is_leader);
        if has_led || cluster.now_us() < before.now_us() + patience_us {
            return Conclusion::undecided();
        }
        let mut campaigning = self.running().filter(|node| node.role() != Role::Follower);
        let loser =
            campaigning.next().filter(|it| campaigning.next().is_none() && !verdict::can_win(&self.now, it));
        let cause = match loser.map(|node| self.name(node.id())) {
            Some(id) => say!(
                lang,
                "only {id} ever campaigns, and its log is too old to win",
                "始终只有 {id} 在竞选，而它的日志太旧，无法当选"
            ),
            None => say!(lang, "every election ends without a majority", "每次选举都没有人得到多数票"),
        };
        let outcome = match self.made.request.as_ref().filter(|request| request.is_waiting) {
            Some(request) => key_value::unanswered(request.command, lang),
            None => say!(lang, "The cluster has no leader", "集群没有领导者"),
        };
        Conclusion::new(State::Stuck, word!(lang, "no leader", "没有领导者"), outcome)
            .because(cause)
            .note(self.reassurance())
            .about(loser.map(Server::id))
            .explained(say!(
                lang,
                "Raft never elects two leaders in a term, but it cannot promise to elect one. A server with an up-to-date log must time out, and collect its votes before another timer runs out.",
                "Raft 不会在一个任期内选出两个领导者，但也无法保证一定选得出。必须有一台日志足够新的服务器超时，并赶在别的定时器到期之前收齐选票。"
            ))
    }
}
