//! The sentences for an algorithm that has neither a ring nor ranges, such as modulo hashing.

use lamplight_scene::detail::Detail;
use lamplight_scene::lang::plural;
use lamplight_scene::names::Names;
use lamplight_scene::say;

use super::broken_reasons;
use super::circle::has_ranges;
use crate::protocol::store::{DiskLoss, Reason as R, Server, Status};

/// `None` if the usual sentence fits.
pub(super) fn text(why: &R, step: &Detail<Server>, names: &dyn Names) -> Option<String> {
    let store = step.after.as_ref().filter(|store| !has_ranges(store.ring().options().algorithm))?;
    let (node, lang) = (store.id(), names.lang());
    if broken_reasons::text(why, node, names.broken_rules(), lang).is_some() {
        return None;
    }
    Some(match *why {
        R::DiskLost { loss: DiskLoss::Empty } => say!(
            lang,
            "{node} finds its disk empty. It serves no reads until it has fetched its keys from other replicas.",
            "{node} 发现磁盘为空。从其他副本补齐数据之前，它不处理读请求。"
        ),
        R::Joins { members } => say!(
            lang,
            "{node} starts joining the {members}-node cluster. It must fetch its keys first.",
            "{node} 开始加入 {members} 个节点的集群，先拉取自己的键。"
        ),
        R::Joined { keys } => say!(
            lang,
            "{node} joins the cluster with {keys} key{} on disk.",
            "{node} 加入集群，现有 {keys} 个键。{:.0}",
            plural(keys)
        ),
        R::JoinGivenUp => say!(lang, "{node} cancels its join.", "{node} 取消加入。"),
        R::Left { keys } => say!(
            lang,
            "{node} leaves the cluster after handing off its {keys} key{}.",
            "{node} 移交完 {keys} 个键，离开集群。{:.0}",
            plural(keys)
        ),
        R::TransferBegins { sources } => say!(
            lang,
            "{node} requests its keys from {sources} node{}.",
            "{node} 向 {sources} 个节点请求属于自己的键。{:.0}",
            plural(sources)
        ),
        R::Removes { node: dead } => say!(
            lang,
            "{node} removes {dead} from the cluster. Other nodes fetch its keys from the surviving replicas.",
            "{node} 把 {dead} 移出集群。其他节点从剩余副本拉取它的键。"
        ),
        R::Filled { keys } => say!(
            lang,
            "{node} has caught up and serves reads for its {keys} key{}.",
            "{node} 已补齐数据，{keys} 个键均可读取。{:.0}",
            plural(keys)
        ),
        R::HeardOf { node: other, status: Status::Outside, from } => say!(
            lang,
            "{node} learns from {from} that {other} is not a member.",
            "{node} 从 {from} 得知 {other} 不是成员。"
        ),
        R::OfferedKeysOfOthers { from } => say!(
            lang,
            "{from} offers keys that do not belong to {node}. One of them has a stale list of members.",
            "{from} 要移交的键不属于 {node}，有一方的成员视图已过时。"
        ),
        _ => return None,
    })
}
