//! A leader sends TimeoutNow once, as soon as the target has its whole log (thesis §3.10), or when it is removed
//! and has no transfer in progress.

use lamplight_check::{evidence, require};
use lamplight_protocol::NodeId;

use super::super::Verdict;
use super::super::turn::Turn;
use super::peers::Peers;
use crate::protocol::{Message, Operation, Timer};

#[derive(Default)]
pub(super) struct Transfer {
    target: Option<NodeId>,
    is_told: bool,
}

impl Transfer {
    pub(super) fn is_active(&self) -> bool {
        self.target.is_some()
    }

    pub(super) fn check(&mut self, turn: &Turn, peers: &Peers, is_removed: bool) -> Verdict {
        let (id, voters) = (turn.id, turn.before.configuration.voters);
        let mut begins = false;
        match turn.operation() {
            Some(Operation::TransferLeadership { to }) if *to == id => self.target = None,
            Some(Operation::TransferLeadership { to }) if self.target != Some(*to) => {
                begins = voters.contains(*to) && peers.counts(*to);
                if begins {
                    *self = Transfer { target: Some(*to), is_told: false };
                }
            }
            _ if turn.fired(Timer::Transfer) => self.target = None,
            _ => {}
        }
        let due = self.target.filter(|to| !self.is_told && peers.match_index(*to) == turn.before.end.index);
        self.is_told |= due.is_some();
        let mut told = turn.sends().filter(|(_, message)| matches!(message, Message::TimeoutNow { .. }));
        let order = Message::TimeoutNow { term: turn.after.term };
        if let Some(to) = due {
            require!(
                told.next() == Some((to, &order)),
                "{id} did not send TimeoutNow to {to}, which has its whole log",
                "{to} 已拥有全部日志，{id} 却没有向它发送 TimeoutNow"
            );
        }
        let eligible = || voters.iter().filter(|node| peers.counts(*node));
        if is_removed
            && !self.is_active()
            && let Some(best) = eligible().map(|node| peers.match_index(node)).max()
        {
            let is_best = |to| eligible().any(|node| node == to) && peers.match_index(to) == best;
            require!(
                told.next().is_some_and(|(to, message)| is_best(to) && *message == order),
                "{id} was removed, but did not send TimeoutNow to the most up-to-date voter",
                "{id} 已被移除，却没有向日志最新的投票成员发送 TimeoutNow"
            );
        }
        if let Some((to, _)) = told.next() {
            return Err(evidence!(
                "{id} sent {to} a TimeoutNow that was not due",
                "{id} 向 {to} 发送了不该发送的 TimeoutNow"
            ));
        }
        require!(
            !turn.after.leads()
                || (turn.node.transferring_to(), turn.timer_set(Timer::Transfer).is_some())
                    == (self.target, begins),
            "{id}'s leadership transfer does not follow from the operator's commands and their timeout",
            "{id} 的领导权移交状态与运维命令及其超时不符"
        );
        Ok(())
    }
}
