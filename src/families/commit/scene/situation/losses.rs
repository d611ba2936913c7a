//! What the protocol cannot protect against: conflicting decisions, wrong guesses and lost disks.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::names::Names;
use lamplight_scene::situation::{Cause, Fact, Facts, Fault, Kind, Move, State, Words};
use lamplight_scene::{say, word};

use super::{banks, guesses, has_lost_disk, running_banks, settings};
use crate::protocol::monitor::Guess;
use crate::protocol::{COORDINATOR, Node, Outcome, Reason, TransactionId};
use crate::scenario::{ACCOUNT, BANK};
use crate::scene::Drawn;
use crate::scene::beats::transaction_name;
use crate::scene::causes::ended_text;
use crate::scene::picture::focus::Focus;

/// A broken guarantee, or data that is gone.
#[expect(missing_docs, reason = "each variant's sentence says what its fields are")]
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Loss {
    /// The first nodes that reached each decision. If it `has_bug`, a node can record a reason that is untrue.
    Split { t: TransactionId, committer: NodeId, aborter: NodeId, has_bug: bool },
    /// An operator has ended a transaction at a bank, and the real decision is the opposite.
    WrongGuess { t: TransactionId, bank: NodeId, guessed: Outcome },
    /// A bank in doubt lacks the lock on an account that it has changed.
    LockReleased { t: TransactionId, bank: NodeId },
    /// A bank has lost its disk. The coordinator's disk holds no money, so its loss only makes others wait.
    Accounts(NodeId),
    /// The move has restarted such a bank.
    StaysOut(NodeId),
    /// The move has destroyed a bank's disk.
    Permanent,
}

impl Loss {
    /// The transaction that it has harmed.
    pub fn transaction(self) -> Option<TransactionId> {
        let (Loss::Split { t, .. } | Loss::WrongGuess { t, .. } | Loss::LockReleased { t, .. }) = self else {
            return None;
        };
        Some(t)
    }
}

/// The newest of each kind, and every lost disk.
pub(crate) fn all<V: Drawn>(now: &Moment<'_, Node<V>>) -> impl Iterator<Item = Loss> {
    let monitor = now.cluster.monitor();
    let split = monitor.accounts().iter().rev().find_map(|(t, account)| {
        let first =
            |outcome| account.decided.iter().find(|(_, other)| *other == outcome).map(|(node, _)| *node);
        let (committer, aborter) = (first(Outcome::Commit)?, first(Outcome::Abort)?);
        Some(Loss::Split { t: *t, committer, aborter, has_bug: settings(now).break_rules.any() })
    });
    // The monitor counts a decision later than the picture shows it.
    let is_wrong = |(guess, real): &(Guess, Option<Outcome>)| match real {
        Some(real) => *real != guess.guessed,
        None => Focus::about(now.cluster, guess.transaction).is_some_and(|focus| focus.is_wrong(guess)),
    };
    let wrong = monitor.guesses().filter(is_wrong).last();
    let wrong =
        wrong.map(|(it, _)| Loss::WrongGuess { t: it.transaction, bank: it.site, guessed: it.guessed });
    let released = running_banks(now).find_map(|(bank, site)| {
        let mut in_doubt = site.in_doubt();
        let (t, _) = in_doubt
            .find(|(t, branch)| branch.undo.iter().any(|(key, _)| site.locks().held(*t, key).is_none()))?;
        Some(Loss::LockReleased { t, bank })
    });
    [split, wrong, released]
        .into_iter()
        .flatten()
        .chain(banks(now).filter(|bank| has_lost_disk(now, *bank)).map(Loss::Accounts))
}

pub(super) fn find<V: Drawn>(now: &Moment<'_, Node<V>>, facts: &mut Facts<Node<V>>) {
    for loss in all(now) {
        facts.blame(
            Kind::Lost,
            loss,
            if let Loss::Accounts(bank) = loss { Some(Fault::LostDisk(bank)) } else { None },
        );
    }
}

pub(super) fn find_since<V: Drawn>(
    made: &Move<'_, Node<V>>,
    now: &Moment<'_, Node<V>>,
    facts: &mut Facts<Node<V>>,
) {
    let is_lost = |moment, node| node != COORDINATOR && has_lost_disk(moment, node);
    if made.damaged().any(|bank| is_lost(now, bank) && !has_lost_disk(made.before, bank)) {
        facts.add(Kind::Outcome(State::Refused), Loss::Permanent);
    } else if let Some(bank) = made.revived().find(|bank| is_lost(now, *bank)) {
        facts.blame(Kind::Outcome(State::Refused), Loss::StaysOut(bank), [Fault::LostDisk(bank)]);
    }
}

impl<V: Drawn> Fact<Node<V>> for Loss {
    fn words(&self, is_new: bool, names: &dyn Names) -> Words {
        let (lang, bank, accounts) = (names.lang(), BANK.one(names), ACCOUNT.many(names));
        let no_copies = || {
            say!(
                lang,
                "Atomic commit keeps different data consistent, but keeps no copy of it. To survive a lost disk, each node must also be replicated, for example with Raft.",
                "原子提交让不同的数据保持一致，却不保存副本。要经得起磁盘丢失，每个节点还需要复制，例如使用 Raft。"
            )
        };
        match *self {
            Loss::Split { t, committer, aborter, .. } => {
                let (t, first, second) = (transaction_name(t, lang), names.of(committer), names.of(aborter));
                Words::new(word!(lang, "not atomic", "失去原子性"), say!(lang, "{t} has both committed and aborted", "{t}既提交又中止"))
                    .detail(say!(lang, "{first} committed it while {second} aborted it", "{first}提交了，{second}却中止了"))
                    .about([committer, aborter])
                    .explained(say!(
                        lang,
                        "All nodes must reach the same decision. Neither a commit nor an abort can be taken back, so only an operator can repair the data.",
                        "所有节点必须作出相同的决定。提交和中止都无法收回，所以只有运维人员才能修复数据。"
                    ))
            }
            Loss::WrongGuess { .. } if !is_new => {
                Words::note(say!(lang, "The damage from the wrong guess remains", "猜错造成的不一致依然存在"))
            }
            Loss::WrongGuess { t, bank, guessed } => {
                let (t, name, ended) =
                    (transaction_name(t, lang), names.of(bank), ended_text(guessed.opposite(), lang));
                let headline = match guessed {
                    Outcome::Commit => say!(
                        lang,
                        "{t} aborted, but {name} committed it by hand.",
                        "{t} 已中止，{name} 却手动提交了它。"
                    ),
                    Outcome::Abort => say!(
                        lang,
                        "{t} committed, but {name} rolled it back by hand.",
                        "{t} 已提交，{name} 却手动回滚了它。"
                    ),
                };
                Words::new(
                    word!(lang, "wrong guess", "猜错了"),
                    say!(lang, "The guess at {name} is wrong", "{name}上的猜测是错的"),
                )
                .headline(headline, Tone::Bad)
                .detail(say!(
                    lang,
                    "{t} {ended}, and only an operator can repair the {accounts}",
                    "{t}{ended}，只有运维人员才能修复{accounts}"
                ))
                .about([bank])
                .explained(guesses::explanation(lang))
            }
            Loss::LockReleased { bank: id, .. } => {
                let sentence =
                    say!(lang, "{} may be unable to keep its promise", "{}可能无法履行承诺", names.of(id));
                Words::new(word!(lang, "lock released", "锁被释放"), sentence)
                    .detail(say!(lang, "it released its lock before it knew the decision", "它还不知道决定就释放了锁"))
                    .about([id])
                    .explained(say!(
                        lang,
                        "Another transaction can now build on the change. If the decision is abort, the {bank} cannot undo one without destroying the other.",
                        "其他事务现在可以在这笔改动的基础上继续修改。如果决定是中止，{bank}撤销前者就会破坏后者。"
                    ))
            }
            Loss::Accounts(id) => {
                let (name, are) = (
                    names.of(id),
                    if is_new {
                        word!(lang, "are lost", "丢失了")
                    } else {
                        word!(lang, "remain lost", "仍然丢失")
                    },
                );
                Words::new(
                    word!(lang, "disk lost", "磁盘丢失"),
                    say!(lang, "The {accounts} of {name} {are}", "{name}的{accounts}{are}"),
                )
                .detail(say!(lang, "its disk held the only copy", "它的磁盘上是唯一的一份"))
                .about([id])
                .explained(no_copies())
            }
            Loss::StaysOut(id) => Words::new(
                word!(lang, "stays out", "已停用"),
                say!(lang, "{} cannot take part again", "{}无法再参与事务", names.of(id)),
            )
            .detail(say!(
                lang,
                "its disk held its {accounts} and its votes",
                "它的{accounts}和投票记录都在丢失的磁盘上"
            ))
            .about([id])
            .explained(no_copies()),
            Loss::Permanent => Words::note(say!(lang, "No restart brings them back", "重启也找不回来")),
        }
    }

    fn cause(&self, node: NodeId, reason: &Reason, names: &dyn Names) -> Option<Cause> {
        let (Loss::Split { t, has_bug: false, .. }, Reason::AllUncertain { transaction, .. }) =
            (self, reason)
        else {
            return None;
        };
        let (lang, name) = (names.lang(), names.of(node));
        (t == transaction).then(|| {
            Cause::new(say!(lang, "{name} got no pre-commit in time and aborted", "{name}没有及时收到预提交，便中止了")).explained(say!(
                lang,
                "3PC takes silence for a crash. If a partition or a delay hides running nodes from each other, the side with a pre-commit commits, and the side without one aborts.",
                "3PC 把没有响应当作崩溃。如果分区或延迟使运行中的节点互相失联，收到预提交的一侧会提交，没收到的一侧会中止。"
            ))
        })
    }
}
