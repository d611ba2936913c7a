//! An operator's decisions by hand that are right or unchecked, and commands to forget a wrong one.

use lamplight_protocol::NodeId;
use lamplight_scene::moment::Moment;
use lamplight_scene::names::Names;
use lamplight_scene::situation::{Cause, Fact, Facts, Kind, Move, State, Words};
use lamplight_scene::{Lang, say, word};

use super::banks;
use crate::protocol::{COORDINATOR, Node, Outcome, Reason, TransactionId};
use crate::scene::Drawn;
use crate::scene::beats::transaction_name;
use crate::scene::causes::ended_text;

/// What came of an operator's command.
#[expect(missing_docs, reason = "each variant's sentence says what its fields are")]
#[derive(PartialEq, Debug)]
pub enum ByHand {
    /// An operator has guessed since the move, and no node has decided.
    Guessed { t: TransactionId, bank: NodeId, guessed: Outcome },
    /// A guess has turned out to match the decision.
    Right { t: TransactionId, bank: NodeId, guessed: Outcome },
    /// Some guess has no decision yet.
    Unchecked,
    /// A node has dropped a wrong guess, or its report.
    Forgotten(NodeId),
    /// The coordinator has dropped a report that this bank will repeat.
    StillReported(NodeId),
}

pub(super) fn find<V: Drawn>(now: &Moment<'_, Node<V>>, facts: &mut Facts<Node<V>>) {
    if now.cluster.monitor().guesses().any(|(_, real)| real.is_none()) {
        facts.add(Kind::Noted, ByHand::Unchecked);
    }
}

pub(super) fn find_since<V: Drawn>(
    made: &Move<'_, Node<V>>,
    now: &Moment<'_, Node<V>>,
    facts: &mut Facts<Node<V>>,
) {
    let checked = |moment: &Moment<'_, Node<V>>| {
        Vec::from_iter(
            moment.cluster.monitor().guesses().map(|(it, real)| (it.transaction, it.site, it.guessed, real)),
        )
    };
    let earlier = checked(made.before);
    for (t, bank, guessed, real) in checked(now).into_iter().filter(|it| !earlier.contains(it)) {
        match real {
            None => facts.add(Kind::Blocked, ByHand::Guessed { t, bank, guessed }),
            Some(real) if real == guessed => {
                facts.add(Kind::Outcome(State::Done), ByHand::Right { t, bank, guessed })
            }
            Some(_) => {}
        }
    }
    let Some((node, _)) = made.operation().filter(|(_, operation)| **operation != V::CHECKPOINT) else {
        return;
    };
    let damage = |moment: &Moment<'_, Node<V>>, node| {
        let (site, coordinator) =
            moment.state(node).map(|it| (it.site(), it.coordinator())).unwrap_or_default();
        site.map_or(0, |it| it.damaged().count()) + coordinator.map_or(0, |it| it.damage.len())
    };
    let remembers = banks(now).find(|bank| node == COORDINATOR && damage(now, *bank) > 0);
    let forgotten = (damage(now, node) < damage(made.before, node)).then_some(ByHand::Forgotten(node));
    remembers
        .map(ByHand::StillReported)
        .or(forgotten)
        .into_iter()
        .for_each(|it| facts.add(Kind::Outcome(State::Done), it));
}

pub(super) fn explanation(lang: Lang) -> String {
    say!(
        lang,
        "A decision by hand frees the locks, but cannot be undone. It keeps the transaction atomic only if it matches the coordinator's decision.",
        "手动决定可以释放锁，但无法撤销。只有它与协调者的决定一致，事务才能保持原子性。"
    )
}

impl<V: Drawn> Fact<Node<V>> for ByHand {
    fn words(&self, _: bool, names: &dyn Names) -> Words {
        let lang = names.lang();
        let of_report = |words: Words, node: NodeId| {
            words.about([node]).explained(say!(
                lang,
                "A participant reports a wrong guess until an operator tells it to forget. That ends the reports, but repairs no data.",
                "参与者会一直报告错误的猜测，直到运维人员命令它遗忘。这只是停止报告，并不会修复数据。"
            ))
        };
        match *self {
            ByHand::Guessed { bank, .. } => {
                let sentence = say!(lang, "{} has released its locks", "{}释放了锁", names.of(bank));
                Words::new(word!(lang, "guessed", "凭猜测"), sentence)
                    .about([bank])
                    .explained(explanation(lang))
            }
            ByHand::Right { t, bank, guessed } => Words::new(
                word!(lang, "right guess", "猜对了"),
                say!(lang, "The guess at {} is right", "{}上的猜测是对的", names.of(bank)),
            )
            .detail(say!(lang, "{} {}", "{}{}", transaction_name(t, lang), ended_text(guessed, lang)))
            .about([bank])
            .explained(explanation(lang)),
            ByHand::Unchecked => {
                let sentence = say!(lang, "The operator's guess may be wrong", "运维人员的猜测可能是错的");
                Words::new(word!(lang, "unchecked", "尚未核对"), sentence).explained(explanation(lang))
            }
            ByHand::Forgotten(node) => {
                let sentence =
                    say!(lang, "{} has forgotten a wrong guess", "{}遗忘了错误的猜测", names.of(node));
                of_report(Words::new(word!(lang, "forgotten", "已遗忘"), sentence), node)
            }
            ByHand::StillReported(bank) => {
                let words = Words::new(
                    word!(lang, "still reported", "仍会报告"),
                    say!(lang, "The damage report will return", "不一致报告还会出现"),
                );
                of_report(
                    words.detail(say!(
                        lang,
                        "{} still remembers its wrong guess",
                        "{}还记得自己猜错了",
                        names.of(bank)
                    )),
                    COORDINATOR,
                )
            }
        }
    }

    fn cause(&self, node: NodeId, reason: &Reason, names: &dyn Names) -> Option<Cause> {
        let lang = names.lang();
        match (self, reason) {
            (ByHand::Guessed { t, bank, guessed }, Reason::DecidesHeuristically { transaction, .. })
                if (t, *bank) == (transaction, node) =>
            {
                let (t, ended) = (transaction_name(*t, lang), ended_text(*guessed, lang));
                Some(Cause::new(say!(lang, "an operator guessed that {t} {ended}", "运维人员猜测{t}{ended}")))
            }
            (ByHand::Forgotten(own), Reason::ForgetsHeuristic { .. } | Reason::ForgetsReport { .. })
                if *own == node =>
            {
                Some(Cause::new(say!(lang, "an operator told it to", "运维人员下了命令")))
            }
            _ => None,
        }
    }
}
