//! Why a node refuses an operator's command, and what a membership change waits for.
//!
//! One [`Reason`] covers several causes, and reasons are part of a run's digest. So the cause comes from the node's state.

use lamplight_protocol::{Input, NodeId};
use lamplight_scene::detail::Detail;
use lamplight_scene::names::Names;
use lamplight_scene::telling::{leading_effect, listed};
use lamplight_scene::{Lang, Portray, say, word};
use lamplight_sim::Happening;

use crate::protocol::store::{LeaveObstacle, Operation, Reason, Server, Status, Timer};

pub(super) fn step_text(detail: &Detail<Server>, names: &dyn Names) -> Option<String> {
    let Happening::Input { input: Some(input), .. } = &detail.happening else { return None };
    let (node, lang) = (detail.after.as_ref()?, names.lang());
    let has = |wanted: fn(&Reason) -> bool| detail.effects.iter().any(|effect| wanted(&effect.why));
    match input {
        Input::Operation(operation) if has(is_vague_refusal) => {
            Some(refusal(detail.before.as_ref()?, operation, lang))
        }
        Input::Timer(Timer::Transfer) if has(|why| *why == Reason::FetchesAgain) => transfer_wait(node, lang),
        Input::Timer(Timer::Handoff) => {
            let wait = leave_wait(node, lang)?;
            let offer =
                leading_effect(&detail.effects).filter(|effect| effect.why != Reason::HasKeysOfOthers);
            let offer =
                offer.map(|effect| Server::reason_text(&effect.why, node.id(), names) + word!(lang, " ", ""));
            Some(offer.unwrap_or_default() + &wait)
        }
        _ => None,
    }
}

fn is_vague_refusal(why: &Reason) -> bool {
    matches!(
        why,
        Reason::NotReady | Reason::NothingToJoin | Reason::NothingToLeave | Reason::NothingToRemove { .. }
    )
}

fn refusal(node: &Server, operation: &Operation, lang: Lang) -> String {
    let (id, own) = (node.id(), node.entry());
    let cause = match (operation, own.status) {
        (Operation::Join, Status::Member) => say!(lang, "it is already a member", "它已经是成员"),
        (Operation::Join, Status::Joining) => say!(lang, "it is already joining", "它已经在加入"),
        (Operation::Leave, Status::Leaving) => say!(lang, "it is already leaving", "它已经在离开"),
        _ if node.is_recovering() => say!(lang, "it is still starting", "它还在启动"),
        (Operation::Leave, Status::Member) => {
            say!(lang, "it must first refill its lost disk", "它必须先补齐随磁盘丢失的数据")
        }
        _ if !node.knows_the_ring() => {
            say!(
                lang,
                "it lost its disk and has not learned the membership yet",
                "它的磁盘已丢失，尚未获知成员信息"
            )
        }
        (Operation::Remove { node: other }, _) if *other == id => {
            say!(lang, "a running node uses “leave” instead", "运行中的节点应改用 leave")
        }
        (Operation::Remove { node: other }, _) => {
            say!(lang, "{other} is not in its view of the ring", "它的成员视图中没有 {other}")
        }
        (Operation::Join | Operation::Leave, _) => say!(lang, "it is not in the ring", "它不在环中"),
    };
    match *operation {
        Operation::Join => say!(lang, "{id} cannot join because {cause}.", "{id} 不能加入，因为{cause}。"),
        Operation::Leave => say!(lang, "{id} cannot leave because {cause}.", "{id} 不能离开，因为{cause}。"),
        Operation::Remove { node: other } => {
            say!(lang, "{id} cannot remove {other} because {cause}.", "{id} 不能移除 {other}，因为{cause}。")
        }
    }
}

fn transfer_wait(node: &Server, lang: Lang) -> Option<String> {
    let id = node.id();
    let goal = match node.entry().status {
        Status::Joining => word!(lang, "finish joining", "完成加入"),
        _ if node.entry().refilling => word!(lang, "finish refilling its disk", "补齐磁盘上的数据"),
        _ => word!(lang, "serve its new keys", "为新分到的键提供服务"),
    };
    Some(match node.transfer()?.awaited().as_slice() {
        [] => say!(
            lang,
            "{id} cannot {goal} until other replicas have refilled their lost disks.",
            "其他副本补齐随磁盘丢失的数据之前，{id} 无法{goal}。"
        ),
        sources => say!(
            lang,
            "{id} cannot {goal} yet: it still waits for keys from {}, and retries.",
            "{id} 还无法{goal}：它仍在等待 {} 的键，于是重试。",
            list(sources, lang)
        ),
    })
}

fn leave_wait(node: &Server, lang: Lang) -> Option<String> {
    let id = node.id();
    let until = match node.leave_obstacle()? {
        LeaveObstacle::Starting => say!(lang, "it has finished starting", "它完成启动"),
        LeaveObstacle::Fetching => say!(lang, "it has fetched the keys that it lacks", "它拉取到缺少的键"),
        LeaveObstacle::NoSuccessor => {
            say!(lang, "some member stays to take its keys", "有成员留下来接管它的键")
        }
        LeaveObstacle::Handoff(nodes) => {
            say!(lang, "its keys are acknowledged by {}", "它的键得到 {} 的确认", list(&nodes, lang))
        }
        LeaveObstacle::Unannounced => {
            say!(lang, "a write quorum of members knows of the leave", "得知它要离开的成员达到写法定人数")
        }
    };
    Some(say!(lang, "{id} cannot leave until {until}.", "{id} 要等到{until}才能离开。"))
}

fn list(nodes: &[NodeId], lang: Lang) -> String {
    listed(&Vec::from_iter(nodes.iter().map(NodeId::to_string)), lang)
}
