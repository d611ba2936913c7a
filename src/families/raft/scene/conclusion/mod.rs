//! The verdict on a reader's move: whether the cluster still serves, who leads it, and whether anything is lost.

mod leader;
mod no_leader;
mod requests;

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::conclusion::{Conclusion, Move, Request, State};
use lamplight_scene::moment::Moment;
use lamplight_scene::{Lang, Portray, say, word};
use lamplight_sim::{Cluster, Intervention};

use super::picture::situation::Situation;
use super::picture::{recovery, verdict};
use crate::Server;
use crate::protocol::majority;
use crate::protocol::{Answer, Index, Term};

struct Case<'a> {
    made: &'a Move<'a, Server>,
    now: Situation<'a>,
    lang: Lang,
    /// The leader that can commit.
    leader: Option<&'a Server>,
}

pub(super) fn of<'a>(made: &'a Move<'a, Server>, moment: &'a Moment<'a, Server>) -> Conclusion {
    let now = Situation::of(moment);
    let leader = now
        .leader()
        .filter(|leader| is_running(moment.cluster, leader) && verdict::reaches_quorum(&now, leader));
    let case = Case { made, now, lang: moment.lang, leader };
    if let Some(harm) = case.harm() {
        return harm;
    }
    match (&made.request, leader) {
        (Some(request @ Request { response: Some(Answer::Done(outcome)), .. }), _) => {
            made.with_earlier_responses(case.served(request, outcome))
        }
        (_, None) => case.without_leader(),
        (Some(request), Some(leader)) if request.is_waiting => case.unserved(request, leader),
        (_, Some(leader)) => case.with_leader(leader),
    }
}

fn is_running(cluster: &Cluster<Server>, node: &Server) -> bool {
    !node.is_out() && cluster.host(node.id()).is_some_and(|host| !host.paused)
}

fn holds(node: &Server, index: Index, term: Term) -> bool {
    node.log().base_index() >= index || node.log().term(index) == Some(term)
}

/// The first and the last of the committed entries that no disk has.
fn erased_entries(cluster: &Cluster<Server>) -> Option<(Index, Index)> {
    let monitor = cluster.monitor();
    let last = Some(monitor.committed_index()).filter(|_| !monitor.has_forks())?;
    let kept_by = |node: &Server| {
        let is_kept =
            |index: &Index| monitor.commitment(*index).is_none_or(|(term, _)| holds(node, *index, term));
        (1..=last.min(node.log().last_index())).rev().find(is_kept).unwrap_or(0)
    };
    let mut kept = 0;
    for id in (0..cluster.setup().nodes).map(NodeId) {
        let own = cluster.node(id).map(kept_by).or_else(|| cluster.on_disk(id).map(|node| kept_by(&node)));
        kept = kept.max(own.unwrap_or(0));
        if kept == last {
            return None;
        }
    }
    Some((kept + 1, last))
}

/// Whether a node's configuration is joint, and the set has no majority of its old voters.
fn lacks_old_voters(node: &Server, set: NodeSet) -> bool {
    let old = node.configuration().old_voters;
    node.configuration().is_joint() && usize::from(old.len() - old.without(set).len()) < majority(old.len())
}

/// The leader with the latest term, whether it can commit or not.
fn latest_leader(cluster: &Cluster<Server>) -> Option<&Server> {
    let leaders = cluster.nodes().iter().flatten().filter(|node| node.is_leader());
    leaders.max_by_key(|node| (node.cluster(), node.term()))
}

impl<'a> Case<'a> {
    fn name(&self, node: NodeId) -> String {
        self.made.names.of(node)
    }

    fn running(&self) -> impl Iterator<Item = &'a Server> + use<'a> {
        let cluster = self.now.moment.cluster;
        cluster.nodes().iter().flatten().filter(|node| is_running(cluster, node))
    }

    /// How many of a node's voters are in a set, how many it has, and how many make a majority. In a joint configuration, it
    /// counts the old voters if those fall short.
    fn count(&self, node: &Server, set: NodeSet) -> (u16, u16, usize) {
        let configuration = node.configuration();
        let voters =
            if lacks_old_voters(node, set) { configuration.old_voters } else { configuration.voters };
        (voters.len() - voters.without(set).len(), voters.len(), majority(voters.len()))
    }

    fn harm(&self) -> Option<Conclusion> {
        let (lang, cluster) = (self.lang, self.now.moment.cluster);
        let harmed = |label: &str, outcome: String| Conclusion::new(State::Harmed, label, outcome);
        if let Some(((index, _), leader)) =
            self.now.lost_entry().zip(self.now.leader()).filter(|_| !self.made.follows_violation)
        {
            let id = self.name(leader.id());
            let outcome = say!(lang, "The committed entry {index} is lost", "已提交的条目 {index} 丢失了");
            let cause = say!(lang, "{id} was elected without it", "没有它的 {id} 当选了");
            return Some(
                harmed(word!(lang, "entry lost", "条目丢失"), outcome).because(cause).about([leader.id()]),
            );
        }
        let has_grown = Server::hazard(cluster, lang) != Server::hazard(self.made.before, lang);
        if let Some(leader) = self.now.leader().filter(|_| has_grown) {
            let split = recovery::split_brain(&self.now, leader)
                .map(|(text, _)| (word!(lang, "split brain", "脑裂"), text));
            let lost =
                || Some((word!(lang, "write lost", "写入丢失"), recovery::lost_write(&self.now, leader)?.0));
            if let Some((label, text)) = split.or_else(lost) {
                return Some(harmed(label, text).explained(say!(
                    lang,
                    "A forced recovery overrides the majority rule. The survivor keeps only its own log, and the old members do not know that they were replaced.",
                    "强制恢复绕过了多数派规则。幸存者只保留自己的日志，而旧成员并不知道自己已被取代。"
                )));
            }
        }
        let is_new = |(first, _): &(Index, Index)| {
            erased_entries(self.made.before).is_none_or(|(earlier, _)| *first < earlier)
        };
        erased_entries(cluster).filter(is_new).map(|(first, last)| {
            let (outcome, it) = match first == last {
                true => (say!(lang, "The committed entry {last} is lost", "已提交的条目 {last} 丢失了"), word!(lang, "it", "它")),
                false => (
                    say!(lang, "The committed entries {first} to {last} are lost", "已提交的条目 {first} 至 {last} 丢失了"),
                    word!(lang, "them", "它们"),
                ),
            };
            harmed(word!(lang, "entry lost", "条目丢失"), outcome)
                .because(say!(lang, "every server that stored {it} has lost its disk", "存有{it}的服务器都丢失了磁盘"))
                .explained(say!(
                    lang,
                    "A committed entry is on a majority of the disks. It survives any crash, but not the loss of all those disks.",
                    "已提交的条目存放在多数派的磁盘上。它经得起任何崩溃，但经不起这些磁盘全部丢失。"
                ))
        })
    }

    /// [`Case::harm`] has found no new loss.
    fn reassurance(&self) -> String {
        let (lang, cluster) = (self.lang, self.now.moment.cluster);
        let wiped = self.made.actions.iter().find_map(|action| match action {
            Intervention::LoseDisk { node } => Some(self.name(*node)),
            _ => None,
        });
        match (erased_entries(cluster), wiped) {
            (Some((first, last)), _) if first == last => {
                say!(lang, "The committed entry {last} remains lost.", "已提交的条目 {last} 仍然丢失。")
            }
            (Some((first, last)), _) => say!(
                lang,
                "The committed entries {first} to {last} remain lost.",
                "已提交的条目 {first} 至 {last} 仍然丢失。"
            ),
            _ if Server::hazard(cluster, lang).is_some() => String::new(),
            (None, Some(id)) => say!(
                lang,
                "{id}'s disk is empty, but no committed entry is lost.",
                "{id} 的磁盘已清空，但已提交的条目都还在。"
            ),
            (None, None) => say!(lang, "Nothing is lost.", "没有丢失任何数据。"),
        }
    }
}
