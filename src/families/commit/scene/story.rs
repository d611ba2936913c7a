//! Stories follow a transaction, and say what became of the money.

use lamplight_protocol::Participant;
use lamplight_scene::names::Names;
use lamplight_scene::say;
use lamplight_scene::story::{Clue, Harm, Kind, Topic};

use crate::protocol::monitor::CommitViolation as V;
use crate::protocol::{Answer, Command, Node, Operation, Reason as R, Variant};

pub(super) fn topics<T: Variant>(clue: Clue<'_, Node<T>>) -> Vec<Topic> {
    match clue {
        Clue::Reason(why) => reason_topics(why),
        Clue::Violation(violation) => violation_topics(violation),
        Clue::Command(_) => Vec::new(),
    }
}

fn reason_topics(why: R) -> Vec<Topic> {
    match why {
        R::VotesYes { transaction, .. }
        | R::VotesTooEarly { transaction, .. }
        | R::VotesNo { transaction, .. }
        | R::VotesReadOnly { transaction, .. }
        | R::DecidesCommit { transaction, .. }
        | R::DecidesOnMajority { transaction, .. }
        | R::DecidesAbort { transaction, .. }
        | R::DecidesAlone { transaction, .. }
        | R::TellsDecision { transaction, .. }
        | R::LearnsDecision { transaction, .. }
        | R::Presumes { transaction, .. }
        | R::UndoesLoser { transaction, .. }
        | R::AbortsUnvoted { transaction, .. }
        | R::AbortsAloneInDoubt { transaction, .. }
        | R::Blocked { transaction, .. }
        | R::PreCommits { transaction, .. }
        | R::CommitsAfterPreCommit { transaction, .. }
        | R::TakesOver { transaction, .. }
        | R::AllUncertain { transaction, .. }
        | R::SomeCommittable { transaction, .. }
        | R::DecidesHeuristically { transaction, .. }
        | R::ReleasesAfterHeuristic { transaction, .. }
        | R::HeuristicMatches { transaction, .. }
        | R::FindsDamage { transaction, .. }
        | R::HidesDamage { transaction, .. }
        | R::LearnsOfDamage { transaction, .. }
        | R::ForgetsReport { transaction, .. }
        | R::ForgetsHeuristic { transaction, .. }
        | R::AsksAfterHeuristic { transaction, .. }
        | R::WithholdsHeuristic { transaction, .. }
        | R::ReportsDamageAgain { transaction, .. } => vec![Kind::Transaction.of(&transaction)],
        _ => Vec::new(),
    }
}

fn violation_topics(violation: &V) -> Vec<Topic> {
    match violation {
        V::SplitDecision { transaction, .. }
        | V::ReversedDecision { transaction, .. }
        | V::CommittedWithoutVote { transaction, .. }
        | V::LostDecision { transaction, .. }
        | V::LockReleasedInDoubt { transaction, .. }
        | V::LostWrite { committed: transaction, .. } => vec![Kind::Transaction.of(transaction)],
        V::TwoOutcomes { first, second, .. } | V::DirtyRead { reader: first, writer: second, .. } => {
            vec![Kind::Transaction.of(first), Kind::Transaction.of(second)]
        }
        V::NotSerialisable { circle } => circle.iter().map(|it| Kind::Transaction.of(it)).collect(),
    }
}

pub(super) fn harm<P: Participant<Command = Command, Answer = Answer>>(
    harm: Harm<'_, P>,
    names: &dyn Names,
) -> Option<String> {
    let Harm::Response(wrong) = harm else { return None };
    let Answer::Committed { readings, .. } = wrong.answer else { return None };
    let (lang, client) = (names.lang(), names.party(wrong.client));
    let operations = |command: &Command| command.operations(u16::MAX).unwrap_or_default();
    let own = operations(wrong.command);
    own.iter().map(Operation::at).find_map(|at| {
        let mut values = readings.iter().filter(|it| it.at == *at).map(|it| it.value);
        let found = match own.iter().find(|it| it.at() == at)? {
            Operation::Read { .. } => values.next()?,
            Operation::Add { amount, .. } => match values.clone().next_back()? {
                balance @ ..0 => {
                    return Some(say!(
                        lang,
                        "A transaction commits although it overdraws account {at}, to {balance}.",
                        "事务把账户 {at} 透支到 {balance}，却仍然提交了。"
                    ));
                }
                _ => values.next()?.checked_sub(*amount)?,
            },
            Operation::Write { .. } => return None,
        };
        let (write, Answer::Committed { readings, .. }) = wrong.last_write(|command, answer| {
            matches!(answer, None | Some(Answer::Committed { .. }))
                && operations(command).iter().any(|it| it.at() == at && !it.is_read())
        })?
        else {
            return None;
        };
        let due = readings.iter().rfind(|it| it.at == *at)?.value;
        let (missing, amount) = (due.checked_sub(found)?, due.abs_diff(found));
        let is_undone = operations(write).contains(&Operation::Add { at: at.clone(), amount: missing });
        let what = match missing {
            0 => return None,
            1.. => say!(lang, "{amount} has vanished from account {at}", "账户 {at} 凭空少了 {amount}"),
            _ if is_undone => say!(
                lang,
                "A committed withdrawal of {amount} from account {at} has vanished",
                "账户 {at} 一笔已提交的扣款 {amount} 不见了"
            ),
            _ => say!(lang, "Account {at} has {amount} too much", "账户 {at} 凭空多了 {amount}"),
        };
        Some(say!(
            lang,
            "{what}: client {client} finds {found} instead of {due}.",
            "{what}：客户端 {client} 读到 {found}，而不是 {due}。"
        ))
    })
}
