//! Heuristic decisions (X/Open XA 1991, §2.3.3).
//!
//! An operator commits or rolls back an in-doubt transaction at one participant, which frees its locks. That is a guess.
//! The participant remembers it until it learns the real decision, and reports a wrong guess to the coordinator until an
//! operator tells it to forget. The commands have PostgreSQL's names, but PostgreSQL keeps no such record and reports nothing.

use lamplight_protocol::{Effects, NodeId};

use super::options::AddedRule;
use super::{Options, Reason, Rejection, Server};
use crate::protocol::log::Then;
use crate::protocol::site::{Heuristic, HeuristicState};
use crate::protocol::{COORDINATOR, Message, Outcome, Record, Timer, TransactionId, Vote};

/// How many heuristic decisions a participant remembers. It rejects further ones.
const HEURISTICS_MAX: usize = 64;
/// How many reports the coordinator remembers. Participants repeat theirs, so one that is dropped comes back.
const REPORTS_MAX: usize = 4_096;

impl Server {
    pub(super) fn decide_heuristically(
        &mut self,
        wanted: Option<TransactionId>,
        guessed: Outcome,
        effects: &mut Effects<Server>,
    ) {
        let site = &mut self.node.site;
        if site.heuristics.len() >= HEURISTICS_MAX {
            return effects.note(Reason::Rejects { why: Rejection::TooMany });
        }
        let found = site.in_doubt().map(|(transaction, _)| transaction).find(|it| is_meant(*it, wanted));
        let Some((transaction, branch)) = found.and_then(|it| Some((it, site.branches.remove(&it)?))) else {
            return effects.note(Reason::Rejects { why: Rejection::NotInDoubt });
        };
        if guessed == Outcome::Abort {
            site.store.undo(&branch.undo);
        }
        let why = Reason::DecidesHeuristically { transaction, guessed };
        self.node.log.force(Record::of_heuristic(transaction, guessed), Then::Nothing, why, effects);
        let state = HeuristicState::Logging { records: self.node.log.written() };
        site.heuristics.insert(transaction, Heuristic { guessed, state });
    }

    pub(super) fn release_once_durable(&mut self, effects: &mut Effects<Server>) {
        let durable = self.node.log.durable_written();
        let site = &mut self.node.site;
        for (transaction, heuristic) in &mut site.heuristics {
            if matches!(heuristic.state, HeuristicState::Logging { records } if records <= durable) {
                heuristic.state = HeuristicState::Applied;
                site.granted.extend(site.locks.release(*transaction));
                effects.note(Reason::ReleasesAfterHeuristic { transaction: *transaction });
            }
        }
    }

    /// Handles a message about a transaction that was decided heuristically here.
    pub(super) fn on_message(
        &mut self,
        options: &Options,
        from: NodeId,
        message: &Message,
        effects: &mut Effects<Server>,
    ) {
        let transaction = message.transaction();
        let Some(Heuristic { guessed, state }) = self.node.site.heuristics.get(&transaction).copied() else {
            return;
        };
        match (message, state) {
            // Its decision timer makes the participant retry once the guess is durable.
            (Message::Decision { .. }, HeuristicState::Logging { .. }) => {}
            (Message::Decision { outcome, .. }, _) if *outcome == guessed => {
                self.resolve(
                    options,
                    transaction,
                    guessed,
                    Reason::HeuristicMatches { transaction, guessed },
                    effects,
                );
            }
            (Message::Decision { .. }, _) => self.report_damage(options, transaction, effects),
            // A guess that other participants took for the decision would spread the damage.
            (Message::Inquire { .. }, _) => effects.note(Reason::WithholdsHeuristic { transaction }),
            // After a rollback, the vote is not repeated: the coordinator then times out, and aborts too.
            (Message::Prepare { incarnation, .. }, _) if guessed == Outcome::Commit => {
                let vote = Message::Vote { transaction, incarnation: *incarnation, vote: Vote::Yes };
                effects.send(from, vote, crate::protocol::Reason::VotesAgain { transaction }.into());
            }
            _ => {}
        }
    }

    fn report_damage(
        &mut self,
        options: &Options,
        transaction: TransactionId,
        effects: &mut Effects<Server>,
    ) {
        let Some(heuristic) = self.node.site.heuristics.get_mut(&transaction) else { return };
        let guessed = heuristic.guessed;
        effects.reached(AddedRule::HideHeuristicDamage.index());
        if AddedRule::HideHeuristicDamage.is_in(options.broken_rules()) {
            let why = Reason::HidesDamage { transaction, guessed };
            return self.resolve(options, transaction, guessed.opposite(), why, effects);
        }
        let why = match std::mem::replace(&mut heuristic.state, HeuristicState::Damaged) {
            HeuristicState::Damaged => Reason::ReportsDamageAgain { transaction },
            _ => Reason::FindsDamage { transaction, guessed },
        };
        effects.send(COORDINATOR, Message::report_of_heuristic(transaction, guessed), why);
    }

    pub(super) fn on_report(
        &mut self,
        site: NodeId,
        transaction: TransactionId,
        guessed: Outcome,
        effects: &mut Effects<Server>,
    ) {
        let damage = &mut self.node.coordinator.damage;
        if damage.insert((transaction, site), guessed).is_none() {
            effects.note(Reason::LearnsOfDamage { transaction, site, guessed });
        }
        if damage.len() > REPORTS_MAX {
            damage.pop_first();
        }
    }

    /// A participant that has reported damage acknowledges the decision only after it has forgotten its guess.
    pub(super) fn close_report(&mut self, site: NodeId, message: &Message) {
        if let Message::Acknowledge { transaction } = *message {
            self.node.coordinator.damage.remove(&(transaction, site));
        }
    }

    pub(super) fn forget(
        &mut self,
        options: &Options,
        wanted: Option<TransactionId>,
        effects: &mut Effects<Server>,
    ) {
        // A report outlives the guess if the acknowledgment is lost, or if a late copy of the report follows it.
        let reports = &mut self.node.coordinator.damage;
        if let Some((transaction, site)) = reports.keys().copied().find(|(it, _)| is_meant(*it, wanted)) {
            reports.remove(&(transaction, site));
            return effects.note(Reason::ForgetsReport { transaction, site });
        }
        let found = self.node.site.damaged().find(|(transaction, _)| is_meant(*transaction, wanted));
        let Some((transaction, guessed)) = found else {
            return effects.note(Reason::Rejects { why: Rejection::NoDamage });
        };
        self.resolve(
            options,
            transaction,
            guessed.opposite(),
            Reason::ForgetsHeuristic { transaction },
            effects,
        );
    }

    /// Logs the real decision in place of the guess, which changes no value. The participant may then tell it to others.
    fn resolve(
        &mut self,
        options: &Options,
        transaction: TransactionId,
        outcome: Outcome,
        why: Reason,
        effects: &mut Effects<Server>,
    ) {
        let heuristic = self.node.site.heuristics.remove(&transaction);
        let was_reported = heuristic.is_some_and(|it| it.state == HeuristicState::Damaged);
        self.node.site.end(transaction, outcome.into());
        effects.cancel_timer(Timer::Decision(transaction), why);
        // Even a presumed outcome is acknowledged after a report, so that the coordinator drops the report.
        let then = match was_reported || options.presumption.acknowledges(outcome) {
            true => Then::Acknowledge(transaction),
            false => Then::Nothing,
        };
        self.node.log.force(Record::of_decision(transaction, outcome, &[]), then, why, effects);
    }
}

fn is_meant(transaction: TransactionId, wanted: Option<TransactionId>) -> bool {
    wanted.is_none_or(|wanted| wanted == transaction)
}

impl Record {
    pub(crate) fn of_decision(transaction: TransactionId, outcome: Outcome, to_tell: &[NodeId]) -> Record {
        match outcome {
            Outcome::Commit => Record::Commit { transaction, participants: to_tell.into(), origin: None },
            Outcome::Abort => Record::Abort { transaction, participants: to_tell.into() },
        }
    }
}
