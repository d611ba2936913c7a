//! The headlines after a forced recovery.

use lamplight_scene::model::Tone;
use lamplight_scene::say;

use super::data::assignment;
use super::situation::{Situation, is_foreign};
use super::verdict::{Verdict, reaches_quorum};
use crate::Server;
use crate::protocol::monitor::recovery::Write;

pub(in crate::scene) fn split_brain(now: &Situation<'_>, leader: &Server) -> Option<Verdict> {
    let other = now.other_leader.filter(|other| reaches_quorum(now, other) && reaches_quorum(now, leader))?;
    let (old, new) = (now.name(other.id()), now.name(leader.id()));
    let text = say!(
        now.lang,
        "Split brain: {old} and {new} lead separate clusters, and both can commit writes.",
        "脑裂：{old} 和 {new} 各自领导一个集群，都能提交写入。"
    );
    Some((text, Tone::Bad))
}

/// An old member was added without being wiped.
pub(super) fn foreign_learner(now: &Situation<'_>, leader: &Server) -> Option<Verdict> {
    let mut learners = leader.configuration().learners.iter().filter_map(|id| now.moment.cluster.node(id));
    let node = now.name(learners.find(|node| is_foreign(leader, node))?.id());
    let text = say!(
        now.lang,
        "{node} still has another cluster's data, so it ignores {}. Wipe its disk first.",
        "{node} 仍保存着另一个集群的数据，因此不理会 {}。请先清空它的磁盘。",
        now.name(leader.id())
    );
    Some((text, Tone::Contender))
}

pub(in crate::scene) fn lost_write(now: &Situation<'_>, leader: &Server) -> Option<Verdict> {
    let recovery = now.moment.cluster.monitor().recoveries().find(|it| it.cluster == leader.cluster())?;
    let Write { index, entry, .. } = recovery.lost_write()?;
    let (lang, id) = (now.lang, now.name(leader.id()));
    let write = assignment(&entry.payload).unwrap_or_else(|| say!(lang, "in entry {index}", "条目 {index}"));
    let text = say!(
        lang,
        "{id} serves again, but the forced recovery lost the committed write {write}.",
        "{id} 已恢复服务，但强制恢复丢失了已提交的写入（{write}）。"
    );
    Some((text, Tone::Bad))
}
