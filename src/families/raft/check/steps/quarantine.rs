//! A quarantined node asks for readmission when it may, and returns exactly when the readmission is applied and durable.

use lamplight_check::require;

use super::turn::Turn;
use super::{Verdict, is_sync};
use crate::protocol::{Membership, Message, Operation, Timer};

#[derive(Default)]
pub(super) struct Quarantine {
    /// The number that it drew at its latest start in quarantine.
    incarnation: Option<u64>,
    may_ask: bool,
}

impl Quarantine {
    pub(super) fn check(&mut self, turn: &Turn) -> Verdict {
        let (id, before, after) = (turn.id, &turn.before, &turn.after);
        if let (None, Membership::Out(out)) = (turn.input, turn.node.membership()) {
            self.may_ask = false;
            let previous = self.incarnation.replace(out.incarnation);
            require!(
                previous != self.incarnation,
                "{id} reused the number that identified its previous quarantine",
                "{id} 重复使用了标识上一次隔离停用的编号"
            );
        }
        let is_durable = before.is_returning && is_sync(turn.input) && !turn.is_rewriting;
        require!(
            after.is_out || !before.is_out || is_durable,
            "{id} left quarantine before its state was durable",
            "{id} 在状态持久化之前就解除了停用"
        );
        require!(
            !after.is_out || (before.is_out && !is_durable),
            "{id} is quarantined, but should be a member",
            "{id} 处于隔离停用状态，但它应是正常成员"
        );
        let (true, Some(incarnation)) = (before.is_out && !before.is_returning, self.incarnation) else {
            return Ok(());
        };
        let is_readmitted = turn.node.machine().readmitted.get(&id) == Some(&incarnation);
        // The converse is part of `raft/membership`.
        require!(
            !is_readmitted || after.is_returning,
            "{id} applied its readmission, but is not rejoining",
            "{id} 已应用自己的重新接纳条目，却没有重新加入"
        );
        // Two nodes or fewer with fixed voters have no quorum without this one.
        let is_possible = turn.nodes > 2 || turn.options.chooses_members() || after.configuration_index > 0;
        let is_allowed = turn.operation() == Some(&Operation::Readmit) && is_possible;
        self.may_ask |= is_allowed;
        let request = Message::Readmit { term: after.term, incarnation };
        let due = after.leader.filter(|_| is_allowed || (self.may_ask && turn.fired(Timer::Readmit)));
        let sent = turn.sends().find(|(_, message)| matches!(message, Message::Readmit { .. }));
        require!(
            sent == due.map(|leader| (leader, &request)),
            "{id}'s requests for readmission do not follow from the operator's command and its retry timer",
            "{id} 的重新接纳请求与运维命令及其重试定时器不符"
        );
        Ok(())
    }
}
