//! The sentences that need a node's state as well as its reason, such as why an operation is refused or waits.

use lamplight_protocol::{Input, NodeId, NodeSet};
use lamplight_scene::detail::Detail;
use lamplight_scene::names::Names;
use lamplight_scene::{Lang, say, word};
use lamplight_sim::{Happening, InputKind};

use super::membership::listed;
use crate::protocol::{Operation, Reason, Server};

/// `None` if the reason's own sentence says it all.
pub(super) fn text(why: &Reason, step: &Detail<Server>, names: &dyn Names) -> Option<String> {
    let lang = names.lang();
    let state = step.after.as_ref()?;
    let node = state.id();
    Some(match *why {
        Reason::ChangeAccepted { newcomers } => return waiting_change(state, newcomers, names),
        Reason::TransferImpossible { to } => {
            let cause = transfer_obstacle(state, to, lang);
            say!(
                lang,
                "{node} cannot transfer leadership to {to}, because {to} {cause}.",
                "{node} 无法把领导权移交给 {to}，因为 {to} {cause}。"
            )
        }
        Reason::TransferGivenUp { to, .. } => match step.happening {
            Happening::Input { kind: InputKind::Operation, .. } => say!(
                lang,
                "{node} cancels the leadership transfer to {to}, because the operator has named {node} itself.",
                "运维人员指定了 {node} 自己，因此它取消向 {to} 移交领导权。"
            ),
            _ => say!(
                lang,
                "{node} aborts the leadership transfer, because {to} has not taken over before the transfer timer fired.",
                "直到移交定时器触发，{to} 仍未接任，因此 {node} 中止移交领导权。"
            ),
        },
        Reason::Durable { .. } if state.is_replacing_log_file() => {
            say!(
                lang,
                "{node}'s fsync of its previous log file completes. It still waits for the fsync of the new file.",
                "{node} 旧日志文件的 fsync 完成，它仍在等待新文件的 fsync。"
            )
        }
        Reason::AppendedForClient { client, index, .. }
            if state.configuration().members() == NodeSet::of(node) =>
        {
            say!(
                lang,
                "{node} appends {client}'s command to its log at index {index}.",
                "{node} 将 {client} 的命令追加到日志索引 {index}。"
            )
        }
        Reason::Appended { leader, .. } => {
            let mut indexes = step.effects.iter().filter_map(|effect| match effect.why {
                Reason::Appended { index, .. } => Some(index),
                _ => None,
            });
            let first = indexes.next()?;
            let last = indexes.next_back().filter(|last| *last > first)?;
            say!(
                lang,
                "{node} appends entries {first} to {last} from {leader}'s AppendEntries and waits for fsync.",
                "{node} 追加 {leader} 通过 AppendEntries 发来的条目 {first} 到 {last}，等待 fsync。"
            )
        }
        Reason::HigherTerm { from, term, old_term }
            if step.effects.iter().any(|effect| matches!(effect.why, Reason::SteppedDown { .. })) =>
        {
            say!(
                lang,
                "{node} sees a higher term from {from} and moves from term {old_term} to {term}.",
                "{node} 发现 {from} 的任期更高，将任期从 {old_term} 更新为 {term}。"
            )
        }
        _ => return None,
    })
}

/// The cause of a step-down is always told. A reason that another one's sentence already has is not.
pub(super) fn is_told(why: &Reason, step: &Detail<Server>) -> Option<bool> {
    use Reason as R;
    step.effects.iter().find_map(|other| match (why, other.why) {
        (R::HeardFromLeader { .. } | R::NonVoterHeardFromLeader { .. }, R::SteppedDown { .. }) => Some(true),
        (
            R::SteppedDown { .. },
            R::LostQuorum { .. } | R::JointQuorumChecked { .. } | R::RemovedLeaderStepsDown { .. },
        )
        | (R::ConfigurationAppended { .. }, R::ChangedBeforeOwnCommit { .. }) => Some(false),
        _ => None,
    })
}

/// The sentence for an operation that has no effect, because the node is already executing it.
pub(super) fn repeated_operation(step: &Detail<Server>, lang: Lang) -> Option<String> {
    let Happening::Input { input: Some(Input::Operation(operation)), .. } = &step.happening else {
        return None;
    };
    let node = step.after.as_ref().filter(|_| step.effects.is_empty())?.id();
    match operation {
        Operation::TransferLeadership { to } => Some(say!(
            lang,
            "{node} ignores the command, because it is already transferring leadership to {to}.",
            "{node} 已经在向 {to} 移交领导权，因此忽略该命令。"
        )),
        Operation::Readmit => Some(say!(
            lang,
            "{node} ignores the command, because its readmission is committed and waits only for an fsync.",
            "{node} 的重新接纳已经提交，只差 fsync 完成，因此它忽略该命令。"
        )),
        _ => None,
    }
}

fn transfer_obstacle(leader: &Server, to: NodeId, lang: Lang) -> &'static str {
    let configuration = leader.configuration();
    if to == leader.id() {
        word!(lang, "is already the leader", "已经是领导者")
    } else if configuration.learners.contains(to) {
        word!(lang, "is a learner, and only a voter can lead", "是学习者，而只有投票成员才能当领导者")
    } else if configuration.old_voters.contains(to) && !configuration.voters.contains(to) {
        word!(lang, "is not a voter in the new configuration", "不是新配置中的投票成员")
    } else if !configuration.voters.contains(to) {
        word!(lang, "is not a voter", "不是投票成员")
    } else {
        word!(lang, "is quarantined", "已被隔离停用")
    }
}

fn waiting_change(leader: &Server, newcomers: u16, names: &dyn Names) -> Option<String> {
    let lang = names.lang();
    let node = leader.id();
    let target = leader.requested_configuration()?;
    if !leader.is_ready() {
        let term = leader.term();
        return Some(say!(
            lang,
            "{node} accepts the membership change, which waits until {node} has committed an entry of term {term}.",
            "{node} 接受成员变更，但要先提交一个任期 {term} 的条目才能开始。"
        ));
    }
    let voters = listed(target.voters, names);
    (newcomers == 0).then(|| {
        say!(
            lang,
            "{node} accepts the membership change. It waits until a majority of the new voters ({voters}) responds, because otherwise the change could not commit.",
            "{node} 接受成员变更，并等待新配置（{voters}）的多数派响应，否则变更将无法提交。"
        )
    })
}
