//! A forced recovery leaves the survivor's log as it is, and makes it the only voter of a new cluster.

use lamplight_check::require;
use lamplight_protocol::NodeSet;

use super::Verdict;
use super::turn::{LogEnd, Turn};
use crate::protocol::{Configuration, Role};

pub(super) fn check(turn: &Turn) -> Verdict {
    let (id, before, after) = (turn.id, &turn.before, &turn.after);
    let end = LogEnd { term: before.term + 1, index: before.end.index + 1 };
    require!(
        after.end == end
            && turn.node.log().term(before.end.index) == Some(before.end.term)
            && after.configuration == Configuration::new(NodeSet::of(id), NodeSet::EMPTY),
        "{id} did not recover with its whole log, followed by a configuration in which only it votes",
        "{id} 恢复后的日志不是原有的全部日志加上一个只有它自己投票的配置"
    );
    require!(
        after.cluster > before.cluster && (after.role, after.term) == (Role::Follower, end.term),
        "{id} is not a follower in a new term of a new cluster",
        "{id} 没有成为新集群中新任期的跟随者"
    );
    require!(
        turn.rewrites() && turn.sends().next().is_none(),
        "{id} did not save its new cluster atomically before acting in it",
        "{id} 没有先原子地保存新集群就开始行动"
    );
    Ok(())
}
