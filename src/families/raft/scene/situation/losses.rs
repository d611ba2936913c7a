//! Committed entries that are gone, and clusters that have diverged.

use std::any::Any;

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::names::Names;
use lamplight_scene::situation::{Cause, Fact, Facts, Fault, Kind, Move, NothingLost, Words};
use lamplight_scene::{Lang, Portray, say, word};
use lamplight_sim::Intervention;

use super::{Situation, holds, states};
use crate::Server;
use crate::protocol::{Index, Reason, Term};
use crate::scene::picture::data::assignment;
use crate::scene::picture::situation::reaches_quorum;

#[derive(PartialEq, Debug)]
pub enum Loss {
    /// The leader lacks an entry that an earlier term committed, against Leader Completeness.
    Missing {
        index: Index,
        term: Term,
        leader: NodeId,
    },
    /// No disk has these committed entries.
    Erased {
        first: Index,
        last: Index,
        with_disks: bool,
    },
    SplitBrain {
        old: NodeId,
        new: NodeId,
    },
    /// A forced recovery has dropped a committed write.
    Dropped {
        leader: NodeId,
        index: Index,
        assignment: Option<String>,
    },
    /// Only this disk is lost.
    OnlyDisk(NodeId),
}

fn erased(now: &Situation<'_>) -> Option<(Index, Index)> {
    let monitor = now.moment.cluster.monitor();
    let last = Some(monitor.committed_index()).filter(|_| !monitor.has_forks())?;
    let mut kept = 0;
    for node in states(now.moment) {
        let is_kept =
            |index: &Index| monitor.commitment(*index).is_none_or(|(term, _)| holds(node, *index, term));
        kept = (kept + 1..=last.min(node.log().last_index())).rev().find(is_kept).unwrap_or(kept);
        if kept == last {
            return None;
        }
    }
    (kept < last).then_some((kept + 1, last))
}

pub(super) fn find(now: &Situation<'_>, facts: &mut Facts<Server>) {
    if let Some(((index, term), leader)) = now.lost_entry().zip(now.leader()) {
        return facts.add(Kind::Lost, Loss::Missing { index, term, leader: leader.id() });
    }
    if let Some((first, last)) = erased(now) {
        let disks = Fault::lost_disks(now.moment.cluster);
        facts.blame(Kind::Lost, Loss::Erased { first, last, with_disks: !disks.is_empty() }, disks);
    }
    if let Some((old, new)) = now.other_leader.zip(now.leader())
        && reaches_quorum(now, old)
        && reaches_quorum(now, new)
    {
        facts.add(Kind::Lost, Loss::SplitBrain { old: old.id(), new: new.id() });
    }
}

impl Loss {
    /// The cluster lives with this loss, so the headline tells it only when nothing else is going on.
    pub(in crate::scene) fn by_recovery(now: &Situation<'_>) -> Option<Loss> {
        let leader = now.leader()?;
        let recovery = now.moment.cluster.monitor().recoveries().find(|it| it.cluster == leader.cluster())?;
        let write = recovery.lost_write()?;
        Some(Loss::Dropped {
            leader: leader.id(),
            index: write.index,
            assignment: assignment(&write.entry.payload),
        })
    }
}

pub(super) fn find_since(
    made: &Move<'_, Server>,
    now: &Situation<'_>,
    is_told: bool,
    facts: &mut Facts<Server>,
) {
    let hazard = |cluster| Server::hazard(cluster, Lang::En).is_some();
    let wiped = made.damaged().find(|node| made.actions.contains(&Intervention::LoseDisk { node: *node }));
    match (hazard(now.moment.cluster), wiped) {
        (true, _) => {
            let loss = Loss::by_recovery(now).filter(|_| !hazard(made.before.cluster));
            loss.into_iter().for_each(|loss| facts.add(Kind::Lost, loss));
        }
        _ if is_told => {}
        (false, Some(node)) => facts.add(Kind::Intact, Loss::OnlyDisk(node)),
        (false, None) => facts.add(Kind::Intact, NothingLost),
    }
}

impl Fact<Server> for Loss {
    fn words(&self, is_new: bool, names: &dyn Names) -> Words {
        let lang = names.lang();
        let lost = |first: Index, last: Index| {
            let (is, are) = if is_new { ("is", "are") } else { ("remains", "remain") };
            let gone = if is_new { "丢失了" } else { "仍然丢失" };
            Words::new(
                word!(lang, "entry lost", "条目丢失"),
                match first == last {
                    true => say!(lang, "The committed entry {last} {is} lost", "已提交的条目 {last} {gone}"),
                    false => say!(
                        lang,
                        "The committed entries {first} to {last} {are} lost",
                        "已提交的条目 {first} 至 {last} {gone}"
                    ),
                },
            )
        };
        let recovery = word!(
            lang,
            "A forced recovery overrides the majority rule. The survivor keeps only its own log, and the old members do not know that they were replaced.",
            "强制恢复绕过了多数派规则。幸存者只保留自己的日志，而旧成员并不知道自己已被取代。"
        );
        match *self {
            Loss::Missing { index, term, leader } => {
                let id = names.of(leader);
                let headline = say!(
                    lang,
                    "Entry {index} of term {term} was committed, but the leader {id} does not have it.",
                    "任期 {term} 的条目 {index} 已提交，但领导者 {id} 没有它。"
                );
                lost(index, index).about([leader]).headline(headline, Tone::Bad)
            }
            Loss::Erased { first, last, with_disks } => {
                let it = if first == last { word!(lang, "it", "它") } else { word!(lang, "them", "它们") };
                lost(first, last)
                    .detail(match with_disks {
                        true => say!(lang, "every server that stored {it} has lost its disk", "存有{it}的服务器都丢失了磁盘"),
                        false => say!(lang, "no disk has {it}", "没有磁盘存有{it}"),
                    })
                    .explained(say!(
                        lang,
                        "A committed entry is on a majority of the disks. It survives any crash, but not the loss of all those disks.",
                        "已提交的条目存放在多数派的磁盘上。它经得起任何崩溃，但经不起这些磁盘全部丢失。"
                    ))
            }
            Loss::SplitBrain { old, new } => {
                let (old, new) = (names.of(old), names.of(new));
                let text = say!(
                    lang,
                    "Split brain: {old} and {new} lead separate clusters, and both can commit writes",
                    "脑裂：{old} 和 {new} 各自领导一个集群，都能提交写入"
                );
                Words::new(word!(lang, "split brain", "脑裂"), text).explained(recovery)
            }
            Loss::Dropped { leader, index, ref assignment } => {
                let id = names.of(leader);
                let write =
                    assignment.clone().unwrap_or_else(|| say!(lang, "in entry {index}", "条目 {index}"));
                let text = say!(
                    lang,
                    "{id} serves again, but its new cluster has lost the committed write {write}",
                    "{id} 已恢复服务，但它的新集群丢失了已提交的写入（{write}）"
                );
                Words::new(word!(lang, "write lost", "写入丢失"), text).explained(recovery)
            }
            Loss::OnlyDisk(node) => Words::note(say!(
                lang,
                "{}'s disk is empty, but no committed entry is lost",
                "{} 的磁盘已清空，但已提交的条目都还在",
                names.of(node)
            )),
        }
    }

    fn cause(&self, node: NodeId, reason: &Reason, names: &dyn Names) -> Option<Cause> {
        let is_election = matches!(reason, Reason::BecameLeader { .. } | Reason::JointElected { .. });
        (is_election && matches!(self, Loss::Missing { leader, .. } if *leader == node)).then(|| {
            Cause::new(say!(names.lang(), "{} was elected without it", "没有它的 {} 当选了", names.of(node)))
        })
    }

    fn repeats(&self, earlier: &dyn Any) -> bool {
        match (self, earlier.downcast_ref()) {
            (
                Loss::Missing { index, .. } | Loss::Erased { first: index, .. },
                Some(Loss::Missing { index: lost, .. } | Loss::Erased { first: lost, .. }),
            ) => lost <= index,
            (Loss::SplitBrain { .. }, earlier) => matches!(earlier, Some(Loss::SplitBrain { .. })),
            _ => false,
        }
    }
}
