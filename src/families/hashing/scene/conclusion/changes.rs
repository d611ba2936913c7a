//! The verdict on a join, a leave or a restart, and on what keeps one from finishing.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::conclusion::{Conclusion, State};
use lamplight_scene::{say, word};

use super::Case;
use super::health::latest;
use crate::protocol::Algorithm;
use crate::protocol::store::{LeaveObstacle, Ring, Server, Status};
use crate::scene::circle::has_ranges;

/// How the servers that join, leave or recover are getting on.
pub(super) enum Progress {
    Settled,
    Running,
    Blocked(Conclusion),
}

fn members(ring: &Ring) -> NodeSet {
    ring.members().iter().copied().collect()
}

impl Case<'_> {
    pub(super) fn progress(&self) -> Progress {
        let cluster = self.moment.cluster;
        let knows = |id: NodeId| cluster.node(id).is_some_and(Server::knows_the_ring);
        let is_starting = |node: &Server| {
            node.is_recovering()
                || !node.knows_the_ring() && self.health.reached_by(node.id()).iter().any(knows)
        };
        let running = || self.health.running.iter().filter_map(|id| cluster.node(id));
        if running().any(is_starting) {
            return Progress::Running;
        }
        let mut changes = Vec::from_iter(running().filter(|node| {
            node.transfer().is_some() || !node.knows_the_ring() || node.entry().status == Status::Leaving
        }));
        changes.sort_by_key(|node| self.made.operation().is_none_or(|(own, _)| own != node.id()));
        // One server may wait for another that is blocked, so a block anywhere decides.
        match changes.iter().find_map(|node| self.blocked(node)).or_else(|| self.interrupted()) {
            Some(mut stuck) => {
                if let Some(event) = self.event() {
                    stuck.outcome = say!(self.lang, "{event}, but {}", "{event}，但 {}", stuck.outcome);
                }
                Progress::Blocked(stuck.note(self.loss_note()))
            }
            None if !changes.is_empty() || running().any(|node| self.is_returning_keys(node)) => {
                Progress::Running
            }
            None => Progress::Settled,
        }
    }

    /// A server that was removed while it was down hands its keys to the members once it reaches them.
    fn is_returning_keys(&self, node: &Server) -> bool {
        let Some(ring) = latest(self.moment.cluster).map(Server::ring) else { return false };
        let reached = self.health.reached_by(node.id());
        node.data().len() > 0
            && !ring.members().contains(&node.id())
            && ring.members().iter().all(|member| reached.contains(*member))
    }

    fn cannot_finish(&self, node: NodeId, status: Status, is_refilling: bool) -> Conclusion {
        let (lang, id) = (self.lang, self.name(node));
        let outcome = match status {
            Status::Joining => say!(lang, "{id} cannot finish joining", "{id} 无法完成加入"),
            Status::Leaving => say!(lang, "{id} cannot finish leaving", "{id} 无法完成离开"),
            _ if is_refilling => say!(lang, "{id} cannot refill its disk", "{id} 无法补齐磁盘上的数据"),
            _ => say!(lang, "{id} cannot take over its new keys", "{id} 无法接管新分到的键"),
        };
        Conclusion::new(State::Stuck, word!(lang, "blocked", "受阻"), outcome).about([node]).explained(say!(
            lang,
            "A server answers for its new keys only once it has them on disk. Until then the old servers keep them, so a change that is blocked loses nothing.",
            "服务器只有把新分到的键存到磁盘之后，才为它们提供服务。在此之前原来的服务器会保留这些键，所以变更受阻不会丢失数据。"
        ))
    }

    /// `None` if a running server may still finish its change.
    fn blocked(&self, node: &Server) -> Option<Conclusion> {
        let (lang, reached) = (self.lang, self.health.reached_by(node.id()));
        let stuck = self.cannot_finish(node.id(), node.entry().status, node.entry().refilling);
        if !node.knows_the_ring() {
            return Some(stuck.because(say!(
                lang,
                "it reaches no server that knows the members",
                "它连不上任何知道成员名单的服务器"
            )));
        }
        let awaited: NodeSet = match (node.transfer(), node.leave_obstacle()) {
            (_, Some(LeaveObstacle::NoSuccessor)) => {
                return Some(stuck.because(say!(
                    lang,
                    "no member stays to take its keys",
                    "没有成员留下来接管它的键"
                )));
            }
            (_, Some(LeaveObstacle::Handoff(nodes))) => nodes.into_iter().collect(),
            (_, Some(LeaveObstacle::Unannounced)) => members(node.ring()).without(reached),
            (transfer, _) => transfer?.awaited().into_iter().collect(),
        };
        if awaited.is_empty() || awaited.without(reached) != awaited {
            return None;
        }
        let (listed, state) = (
            self.made.listed(awaited.iter()),
            self.health.obstacle(awaited, reached).text(awaited.len(), lang),
        );
        let stuck =
            stuck.because(say!(lang, "it waits for {listed}, which {state}", "它要等待的 {listed} {state}"));
        Some(stuck.about([node.id()].into_iter().chain(awaited.iter())))
    }

    /// A server that has stopped in the middle of its join or leave.
    fn interrupted(&self) -> Option<Conclusion> {
        let known = latest(self.moment.cluster)?.membership();
        let mut stopped = known.iter().filter(|(id, _)| !self.health.running.contains(*id));
        let (id, entry) =
            stopped.find(|(_, entry)| matches!(entry.status, Status::Joining | Status::Leaving))?;
        let state = self.health.obstacle(NodeSet::of(id), self.health.running).text(1, self.lang);
        Some(self.cannot_finish(id, entry.status, false).because(say!(self.lang, "it {state}", "它{state}")))
    }

    /// Who has joined or left since the move.
    fn event(&self) -> Option<String> {
        let (lang, known) = (self.lang, latest(self.moment.cluster)?);
        let (before, after) = (members(latest(self.made.before)?.ring()), members(known.ring()));
        let changed = before.without(after).union(after.without(before));
        let node = changed.first()?;
        let id = self.name(node);
        Some(match (changed.len(), after.contains(node)) {
            (2.., _) => say!(lang, "The members have changed", "成员已变更"),
            (_, true) => say!(lang, "{id} has joined", "{id} 已加入"),
            _ if known.membership().get(node).is_removed => say!(lang, "{id} is removed", "{id} 已被移除"),
            _ => say!(lang, "{id} has left", "{id} 已离开"),
        })
    }

    /// `None` if the members are those from before the move.
    pub(super) fn changed_members(&self) -> Option<Conclusion> {
        let (lang, options, cluster) = (self.lang, self.moment.options(), self.moment.cluster);
        let (old, known) = (latest(self.made.before)?.ring(), latest(cluster)?);
        let (before, after) = (members(old), members(known.ring()));
        let changed = before.without(after).union(after.without(before));
        let (node, event) = (changed.first()?, self.event()?);
        let (mut moved, mut all) = (0, 0);
        for (place, holders) in self.health.holders().iter() {
            let [from, to] = [old, known.ring()].map(|ring| NodeSet::from_iter(ring.owners(place, options)));
            // A key has moved once its new servers have it, and its old ones have deleted it.
            let is_moving = |holder: NodeId| {
                let (missing, reached) = (to.without(*holders), self.health.reached_by(holder));
                let can_delete = from.contains(holder) && to.without(reached).is_empty();
                self.health.running.contains(holder) && (missing.without(reached) != missing || can_delete)
            };
            if holders.without(to).iter().any(is_moving) {
                return Some(Conclusion::undecided());
            }
            (moved, all) = (moved + usize::from(to.without(from).len()), all + usize::from(to.len()));
        }
        let outcome = match options.replicas {
            1 => say!(
                lang,
                "{event}, and {moved} of {all} keys changed servers",
                "{event}，{all} 个键中有 {moved} 个换了服务器"
            ),
            _ => say!(
                lang,
                "{event}, and {moved} of {all} copies changed servers",
                "{event}，{all} 个副本中有 {moved} 个换了服务器"
            ),
        };
        let done = Conclusion::new(State::Done, say!(lang, "{moved} moved", "迁移 {moved} 个"), outcome);
        let done = done.about(changed.iter()).note(self.loss_note());
        Some(match options.algorithm {
            Algorithm::Modulo => done
                .because(say!(lang, "the divisor went from {} to {}", "除数从 {} 变成了 {}", before.len(), after.len()))
                .explained(say!(
                    lang,
                    "A key stays only if its new remainder picks the same server as the old one did. With n + 1 servers, that holds for about one key in n + 1.",
                    "只有新余数选中的服务器与原来相同，键才留在原处。有 n + 1 台服务器时，大约每 n + 1 个键中只有一个如此。"
                )),
            algorithm if has_ranges(algorithm) && changed.len() == 1 && options.weights.is_empty() => done
                .because(match after.contains(node) {
                    // Its ranges on the ring show only the keys for which it is the first replica.
                    _ if options.replicas > 1 => say!(lang, "only its own copies move", "只有属于它的副本需要迁移"),
                    true => say!(lang, "only keys in its new ranges move", "只有落在它新区间里的键需要迁移"),
                    false => say!(lang, "only keys in its old ranges move", "只有落在它原区间里的键需要迁移"),
                })
                .explained(say!(
                    lang,
                    "A key belongs to the next server clockwise, and no other server's position changes. So a key moves only if its walk meets the server that joins or leaves.",
                    "键属于顺时针方向的第一台服务器，而其他服务器的位置都没有变。所以只有查找途中遇到这台服务器的键才会迁移。"
                )),
            _ => done.explained(say!(
                lang,
                "Every server computes the placement from the list of members. When that list changes, each key goes to the servers that the new placement picks.",
                "每台服务器都根据成员名单计算键的位置。名单一变，每个键就迁往新的计算结果所选中的服务器。"
            )),
        })
    }

    /// A member that the move has restarted.
    pub(super) fn revived(&self) -> Option<Conclusion> {
        let (lang, before) = (self.lang, self.made.before);
        let mut restarted = self.made.revived().filter(|id| before.node(*id).is_none());
        let node = restarted.find_map(|id| self.moment.cluster.node(id).filter(|it| it.entry().owns()))?;
        let (id, was_wiped) = (self.name(node.id()), before.on_disk(node.id())?.entry().refilling);
        let back = |outcome: String| {
            Conclusion::new(State::Done, word!(lang, "back", "已恢复"), outcome).about([node.id()])
        };
        let refill = say!(
            lang,
            "A server that lost its disk keeps its place. It fetches its keys from the other servers, and answers no reads until it has them.",
            "丢失磁盘的服务器仍保留原来的位置。它从其他服务器拉取自己的键，拉取完成之前不响应读请求。"
        );
        Some(match (was_wiped, node.data().len()) {
            (false, _) => back(say!(lang, "{id} serves its keys again", "{id} 重新为它的键提供服务"))
                .because(say!(lang, "its disk survived the crash", "它的磁盘在崩溃后完好无损"))
                .explained(say!(
                    lang,
                    "A crashed server keeps its place, so no key moves. It reads its keys from its disk when it restarts.",
                    "崩溃的服务器仍保留原来的位置，所以没有键需要迁移。它重启时从磁盘读回自己的键。"
                )),
            (true, 0) => back(say!(lang, "{id} is back with an empty disk", "{id} 已恢复，但磁盘是空的"))
                .because(say!(lang, "no other server had keys for it", "其他服务器上没有属于它的键"))
                .explained(refill),
            (true, _) => back(say!(lang, "{id} has refilled its disk", "{id} 已补齐磁盘上的数据"))
                .because(say!(lang, "other servers had copies of its keys", "其他服务器上有这些键的副本"))
                .explained(refill),
        })
    }
}
