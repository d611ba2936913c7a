//! Heuristic decisions in words: the operator's commands, the narration and the captions.

use lamplight_protocol::{Input, NodeId};
use lamplight_scene::detail::Detail;
use lamplight_scene::facts::{ClusterFactOf, FactKind, FactName, FactValue};
use lamplight_scene::lang::Caption;
use lamplight_scene::model::Prompt;
use lamplight_scene::names::Names;
use lamplight_scene::playback::{Because, Decision, Parties};
use lamplight_scene::story::{Clue, Kind, Topic};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Happening;

use super::beats::{self, transaction_name, transaction_text};
use super::causes::{ended_text, guess_text};
use super::{because, refusals, roles, story};
use crate::protocol::monitor::Member;
use crate::protocol::server::{Operation, Reason, Rejection, Server};
use crate::protocol::{CommitMonitor, Duty, Message, Outcome, TransactionId};

pub(super) const CLUSTER_FACTS: &[ClusterFactOf<Server>] = &[ClusterFactOf {
    name: FactName {
        key: "hazard",
        kind: FactKind::Flag,
        says: Caption::new(|lang| {
            word!(
                lang,
                "whether a heuristic decision has contradicted the real one",
                "是否有启发式决定与真正的决定相反"
            )
        }),
    },
    read: |monitor, _| FactValue::Flag(is_damaged(monitor)),
}];

pub(super) fn is_damaged(monitor: &CommitMonitor) -> bool {
    monitor.guesses().any(|(guess, real)| real == Some(guess.guessed.opposite()))
}

pub(super) fn operation_text(operation: &Operation) -> String {
    let (command, transaction) = match operation {
        Operation::Checkpoint => ("checkpoint", &None),
        Operation::CommitPrepared { transaction } => ("commit prepared", transaction),
        Operation::RollbackPrepared { transaction } => ("rollback prepared", transaction),
        Operation::Forget { transaction } => ("forget", transaction),
    };
    transaction.map_or_else(|| command.to_owned(), |transaction| format!("{command} {transaction}"))
}

pub(super) fn parse_operation(text: &str, lang: Lang) -> Result<Operation, String> {
    read_operation(&text.to_lowercase()).ok_or_else(|| {
        say!(
            lang,
            "Unknown command. Enter “checkpoint”, “commit prepared”, “rollback prepared” or “forget”. The last three can name a transaction, as in “forget t1.2”.",
            "未知命令，请输入 checkpoint、commit prepared、rollback prepared 或 forget。后三者可以指定事务，例如 forget t1.2。"
        )
    })
}

fn read_operation(text: &str) -> Option<Operation> {
    let target = |words: &[&str]| match words {
        [] => Some(None),
        [name] => read_transaction(name).map(Some),
        _ => None,
    };
    Some(match text.split_whitespace().collect::<Vec<_>>().as_slice() {
        ["checkpoint"] => Operation::Checkpoint,
        ["commit", "prepared", rest @ ..] => Operation::CommitPrepared { transaction: target(rest)? },
        ["rollback", "prepared", rest @ ..] => Operation::RollbackPrepared { transaction: target(rest)? },
        ["forget", rest @ ..] => Operation::Forget { transaction: target(rest)? },
        _ => return None,
    })
}

/// `t1.2` as in the narration, or `t2` and `2` as in the picture.
fn read_transaction(name: &str) -> Option<TransactionId> {
    let name = name.strip_prefix('t').unwrap_or(name);
    let (incarnation, number) = name.split_once('.').unwrap_or(("1", name));
    Some(TransactionId { incarnation: incarnation.parse().ok()?, number: number.parse().ok()? })
}

/// The commands that this node would execute now.
pub(super) fn prompts(server: &Server, lang: Lang) -> Vec<Prompt> {
    if server.duty() != Duty::TakesPart {
        return Vec::new();
    }
    let mut prompts = Vec::new();
    let mut offer = |label: &str, operation| {
        prompts.push(Prompt { label: label.to_owned(), example: operation_text(&operation) });
    };
    let transaction = None;
    if server.site().is_some_and(|site| site.in_doubt().next().is_some()) {
        offer(word!(lang, "commit by hand", "手动提交"), Operation::CommitPrepared { transaction });
        offer(word!(lang, "roll back by hand", "手动回滚"), Operation::RollbackPrepared { transaction });
    }
    if server.site().is_some_and(|site| site.damaged().next().is_some()) {
        offer(word!(lang, "forget the wrong guess", "遗忘错误的猜测"), Operation::Forget { transaction });
    }
    if server.coordinator().is_some_and(|coordinator| !coordinator.damage.is_empty()) {
        offer(word!(lang, "drop the damage report", "删除不一致报告"), Operation::Forget { transaction });
    }
    prompts
}

/// The narration of any reason but [`Reason::Base`].
pub(super) fn text(why: &Reason, id: NodeId, names: &dyn Names) -> String {
    let lang = names.lang();
    let node = names.of(id);
    let coordinator = roles::coordinator(names);
    let t = transaction_text(why.transaction().unwrap_or_default(), names);
    let real = |guessed: Outcome| ended_text(guessed.opposite(), lang);
    match *why {
        Reason::DecidesHeuristically { guessed: Outcome::Commit, .. } => say!(
            lang,
            "An operator commits {t} at {node} without knowing the decision. {node} logs this heuristic decision before it releases the locks.",
            "运维人员在不知道决定的情况下，在 {node} 上提交 {t}。{node} 先把这个启发式决定写入日志，再释放锁。"
        ),
        Reason::DecidesHeuristically { guessed: Outcome::Abort, .. } => say!(
            lang,
            "An operator rolls back {t} at {node} without knowing the decision. {node} logs this heuristic decision before it releases the locks.",
            "运维人员在不知道决定的情况下，在 {node} 上回滚 {t}。{node} 先把这个启发式决定写入日志，再释放锁。"
        ),
        Reason::ReleasesAfterHeuristic { .. } => say!(
            lang,
            "{node} releases the locks of {t}, because its heuristic decision is now durable.",
            "启发式决定已持久化，{node} 于是释放 {t} 的锁。"
        ),
        Reason::AsksAfterHeuristic { .. } => say!(
            lang,
            "{node} asks {coordinator} for the decision on {t}, to compare it with the operator's guess.",
            "{node} 向{coordinator}询问 {t} 的决定，以便与运维人员的猜测比较。"
        ),
        Reason::WithholdsHeuristic { .. } => say!(
            lang,
            "{node} does not answer the inquiry about {t}, because it knows only the operator's guess, which may be wrong.",
            "{node} 不回答关于 {t} 的询问，因为它只知道运维人员的猜测，而猜测可能是错的。"
        ),
        Reason::HeuristicMatches { guessed, .. } => say!(
            lang,
            "{node} learns that {t} {}, as the operator guessed, and logs the decision.",
            "{node} 得知 {t} {}，与运维人员的猜测一致，于是记录该决定。",
            ended_text(guessed, lang)
        ),
        Reason::FindsDamage { guessed, .. } => say!(
            lang,
            "{node} learns that {t} {}, but its own part was {}. It cannot reverse that, so it reports the damage to {coordinator}.",
            "{node} 得知 {t} {}，而它自己的部分{}。这无法撤销，因此它向{coordinator}报告数据不一致。",
            real(guessed),
            guess_text(guessed, lang)
        ),
        Reason::ReportsDamageAgain { .. } => say!(
            lang,
            "{node} reports the damage to {t} again, because no operator has told it to forget.",
            "运维人员尚未下令遗忘，{node} 于是再次报告 {t} 的数据不一致。"
        ),
        Reason::HidesDamage { guessed, .. } => say!(
            lang,
            "{node} logs that {t} {}, and does not report that its own part was {}.",
            "{node} 记录 {t} {}，却不报告它自己的部分{}。",
            real(guessed),
            guess_text(guessed, lang)
        ),
        Reason::LearnsOfDamage { site, guessed, .. } => say!(
            lang,
            "{node} learns that {t} was {} at {}, against the decision. Only an operator can repair the data.",
            "{node} 得知 {t} {}（在 {} 上），与决定相反。只有运维人员才能修复数据。",
            guess_text(guessed, lang),
            names.of(site)
        ),
        Reason::ForgetsHeuristic { .. } => say!(
            lang,
            "An operator tells {node} to forget the wrong guess on {t}. {node} logs the real decision and stops reporting, but its data stays as it is.",
            "运维人员让 {node} 遗忘对 {t} 的错误猜测。{node} 记录真正的决定并停止报告，但它的数据保持不变。"
        ),
        Reason::ForgetsReport { site, .. } => say!(
            lang,
            "An operator tells {node} to drop the damage report on {t}. It returns unless {} is also told to forget.",
            "运维人员让 {node} 删除关于 {t} 的不一致报告。除非也向 {} 发送 forget，否则报告会再次出现。",
            names.of(site)
        ),
        Reason::Rejects { why } => refusals::sentence(id, rejection_text(why, lang), names),
        Reason::Base(_) => String::new(),
    }
}

/// The sentence of a step in which an acknowledgment makes the coordinator drop a report. That has no effect of its own, so
/// that saved runs keep their digests.
pub(super) fn closed_report(detail: &Detail<Server>, names: &dyn Names) -> Option<String> {
    let Happening::Input { input: Some(Input::Message { from, message }), .. } = &detail.happening else {
        return None;
    };
    let Message::Acknowledge { transaction } = *message else { return None };
    let coordinator = detail.before.as_ref()?;
    coordinator.coordinator()?.damage.get(&(transaction, *from))?;
    let (node, site, t) = (names.of(coordinator.id()), names.of(*from), transaction_text(transaction, names));
    Some(say!(
        names.lang(),
        "{site} acknowledges the decision on {t} after forgetting its guess, so {node} drops the damage report.",
        "{site} 遗忘猜测后确认了 {t} 的决定，{node} 于是删除不一致报告。"
    ))
}

fn rejection_text(why: Rejection, lang: Lang) -> &'static str {
    match why {
        Rejection::NotReady => word!(lang, "it is starting or quarantined", "它正在启动或已停用"),
        Rejection::NotInDoubt => {
            word!(lang, "it is not in doubt about any such transaction", "它没有这样的存疑事务")
        }
        Rejection::NoDamage => word!(lang, "it knows of no such wrong guess", "它不知道有这样的错误猜测"),
        Rejection::TooMany => {
            word!(lang, "it has too many unresolved heuristic decisions", "它未了结的启发式决定太多")
        }
    }
}

pub(super) fn outcome(why: &Reason, who: &Parties, lang: Lang) -> Option<String> {
    let s = who.s();
    let t = transaction_name(why.transaction().unwrap_or_default(), lang);
    Some(match why {
        Reason::Base(why) => return beats::outcome(why, who, lang),
        Reason::DecidesHeuristically { guessed: Outcome::Commit, .. } => {
            say!(lang, "{who} commit{s} {t} on a guess.", "{who} 凭猜测提交 {t}。")
        }
        Reason::DecidesHeuristically { guessed: Outcome::Abort, .. } => {
            say!(lang, "{who} roll{s} back {t} on a guess.", "{who} 凭猜测回滚 {t}。")
        }
        Reason::ReleasesAfterHeuristic { .. } => {
            say!(lang, "{who} release{s} the locks of {t}.", "{who} 释放 {t} 的锁。")
        }
        Reason::HeuristicMatches { .. } => {
            say!(lang, "{who} log{s} the outcome of {t}.", "{who} 记录 {t} 的结果。")
        }
        Reason::FindsDamage { .. } => {
            say!(lang, "{who} must report damage to {t}.", "{who} 必须报告 {t} 的数据不一致。")
        }
        Reason::HidesDamage { .. } => {
            say!(lang, "{who} hide{s} the wrong guess on {t}.", "{who} 隐瞒了对 {t} 的错误猜测。")
        }
        Reason::LearnsOfDamage { .. } => {
            say!(lang, "{who} learn{s} that {t} is damaged.", "{who} 得知 {t} 的数据不一致。")
        }
        Reason::ForgetsReport { .. } => {
            say!(lang, "{who} drop{s} the report on {t}.", "{who} 删除关于 {t} 的报告。")
        }
        Reason::ForgetsHeuristic { .. } => say!(lang, "{who} stop{s} reporting {t}.", "{who} 停止报告 {t}。"),
        _ => return None,
    })
}

pub(super) fn because(decision: &Decision<'_, Server>) -> Option<Because> {
    let lang = decision.lang;
    Some(Because::Fact(match decision.why {
        Reason::Base(why) => return because::of(why, decision),
        Reason::HidesDamage { .. } | Reason::Rejects { .. } => return Some(Because::Narration),
        Reason::DecidesHeuristically { .. } => say!(lang, "An operator will not wait", "运维人员不愿再等"),
        Reason::ReleasesAfterHeuristic { .. } => say!(lang, "The guess is on disk", "猜测已落盘"),
        Reason::AsksAfterHeuristic { .. } => say!(lang, "A guess is not the decision", "猜测不等于决定"),
        Reason::HeuristicMatches { .. } => say!(lang, "The guess was right", "猜测是对的"),
        Reason::FindsDamage { .. } => say!(lang, "The guess was wrong", "猜测是错的"),
        Reason::LearnsOfDamage { site, .. } => {
            say!(lang, "{} guessed wrong", "{} 猜错了", decision.name(*site))
        }
        Reason::ForgetsHeuristic { .. } | Reason::ForgetsReport { .. } => {
            say!(lang, "An operator has seen the damage", "运维人员已知晓问题")
        }
        Reason::WithholdsHeuristic { .. } | Reason::ReportsDamageAgain { .. } => return None,
    }))
}

pub(super) fn topics(clue: Clue<'_, Server>) -> Vec<Topic> {
    match clue {
        Clue::Reason(Reason::Base(why)) => story::reason_topics(why),
        Clue::Reason(why) => why.transaction().iter().map(|t| Kind::Transaction.of(t)).collect(),
        Clue::Violation(violation) => story::violation_topics(violation),
        Clue::Command(_) => Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_is_read_as_it_is_shown_or_as_the_picture_names_it() {
        for text in ["checkpoint", "commit prepared", "rollback prepared t2.3", "forget t1.2"] {
            assert_eq!(operation_text(&parse_operation(text, Lang::En).unwrap()), text);
        }
        for text in ["FORGET T2", "forget 2"] {
            assert_eq!(parse_operation(text, Lang::En), parse_operation("forget t1.2", Lang::En));
        }
        for text in ["commit", "forget alice", "forget 1 2", "checkpoint t1"] {
            assert!(parse_operation(text, Lang::En).is_err(), "{text}");
        }
    }
}
