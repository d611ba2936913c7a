//! The verdict on a reader's move in 2PC and 3PC: how the transaction ended, who is left waiting, and whether money is lost.

mod endings;
mod harm;
mod requests;
mod situation;
mod waits;

use lamplight_protocol::NodeId;
use lamplight_scene::conclusion::{Conclusion, Move, Request, State};
use lamplight_scene::moment::Moment;
use lamplight_scene::{Lang, say};

use self::requests::Settled;
use self::situation::{Fault, Obstacle, Situation};
use super::Drawn;
use super::heuristic::is_damaged;
use crate::protocol::{COORDINATOR, Node};
use crate::scenario::{ACCOUNT, BANK, MONEY};

struct Case<'a, V: Drawn> {
    made: &'a Move<'a, Node<V>>,
    now: Situation<'a, V>,
    settled: Vec<Settled>,
    lang: Lang,
    /// The nouns, which a script can replace.
    bank: String,
    money: String,
    accounts: String,
}

pub(super) fn of<'a, V: Drawn>(made: &'a Move<'a, Node<V>>, moment: &'a Moment<'a, Node<V>>) -> Conclusion {
    let (now, names) = (Situation { moment, before: made.before }, made.names);
    let (bank, money, accounts) = (BANK.one(names), MONEY.one(names), ACCOUNT.many(names));
    let settled = requests::settled(made, moment);
    let case = Case { made, now, settled, lang: moment.lang, bank, money, accounts };
    case.harm().or_else(|| Some(case.with_others(case.result()?))).unwrap_or_else(Conclusion::undecided)
}

impl<V: Drawn> Case<'_, V> {
    /// `None` while the nodes are still at work. A response does not end that, because the banks may apply the decision later.
    fn result(&self) -> Option<Conclusion> {
        let unanswered = match self.made.request.as_ref().filter(|request| request.is_waiting) {
            Some(request) => Some((request, self.now.silence(request.client)?)),
            None => None,
        };
        // A coordinator that waits for a bank starts a new transaction for each retry.
        let retries = unanswered.is_some_and(|(_, obstacle)| obstacle.node != COORDINATOR);
        if !retries && self.now.is_settling() {
            return None;
        }
        if let Some(request @ Request { response: Some(response), .. }) = &self.made.request {
            return self.answered(request.command, response);
        }
        self.by_hand()
            .or_else(|| unanswered.map(|(request, obstacle)| self.unanswered(request, obstacle)))
            .or_else(|| self.has_just_lost_coordinator().then(|| self.availability()))
            .or_else(|| self.unfinished(None))
            .or_else(|| self.ended_without_reader())
            .or_else(|| Some(self.availability()))
    }

    /// That matters more than an older transaction that waits for a bank, unless it blocks one.
    fn has_just_lost_coordinator(&self) -> bool {
        self.is_target(COORDINATOR)
            && self.now.absence(COORDINATOR).is_some()
            && self.now.blocked().is_none()
            && self.now.unapplied().is_some()
    }

    fn name(&self, node: NodeId) -> String {
        self.made.names.of(node)
    }

    fn obstacle_text(&self, Obstacle { node, fault }: Obstacle) -> String {
        let (lang, node) = (self.lang, self.name(node));
        match fault {
            Fault::Down => say!(lang, "{node} is down", "{node}已宕机"),
            Fault::Paused => say!(lang, "{node} is paused", "{node}已暂停"),
            Fault::DiskLost => say!(lang, "{node} has lost its disk", "{node}的磁盘已丢失"),
            Fault::Unreachable => say!(lang, "{node} is unreachable", "联系不上{node}"),
        }
    }

    /// What an earlier move has lost or put at risk.
    fn earlier_loss(&self) -> Option<String> {
        let (lang, accounts, monitor) = (self.lang, &self.accounts, self.now.moment.cluster.monitor());
        if let Some(bank) = self.now.banks().find(|bank| self.now.has_lost_disk(*bank)) {
            let bank = self.name(bank);
            return Some(say!(lang, "The {accounts} of {bank} remain lost.", "{bank}的{accounts}仍然丢失。"));
        }
        if is_damaged(monitor) {
            return Some(say!(
                lang,
                "The damage from the wrong guess remains.",
                "猜错造成的不一致依然存在。"
            ));
        }
        let is_unchecked = monitor.guesses().any(|(_, real)| real.is_none());
        is_unchecked.then(|| say!(lang, "The operator's guess may be wrong.", "运维人员的猜测可能是错的。"))
    }

    fn losses(&self) -> String {
        let money = &self.money;
        self.earlier_loss().unwrap_or_else(|| say!(self.lang, "No {money} is lost.", "{money}没有丢。"))
    }

    /// Adds the most important thing that is still wrong after a transaction has ended, or else this note.
    fn with_aftermath(&self, mut conclusion: Conclusion, note: String) -> Conclusion {
        if let Some(blocked) = self.now.blocked() {
            // The label takes the color of the state, so it names what is stuck.
            (conclusion.state, conclusion.label) = (State::Stuck, say!(self.lang, "blocked", "被阻塞"));
            return conclusion.note(self.blocked_text(&blocked));
        }
        let absence = self.now.absence(COORDINATOR).map(|obstacle| self.obstacle_text(obstacle));
        conclusion.note(self.earlier_loss().or(absence).unwrap_or(note))
    }
}
