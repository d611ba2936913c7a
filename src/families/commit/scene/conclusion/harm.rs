//! Verdicts about what the protocol cannot protect against: conflicting decisions, lost disks and an operator's guesses.

use lamplight_protocol::NodeId;
use lamplight_scene::conclusion::{Conclusion, State};
use lamplight_scene::{say, word};
use lamplight_sim::{Cluster, Intervention};

use super::Case;
use crate::protocol::monitor::Guess;
use crate::protocol::{COORDINATOR, Node, Outcome, Site};
use crate::scene::Drawn;
use crate::scene::beats::transaction_name;
use crate::scene::causes::ended_text;
use crate::scene::picture::focus::{Focus, is_split};

/// A guess, with the real decision if there is one yet.
type Checked = (Guess, Option<Outcome>);

impl<V: Drawn> Case<'_, V> {
    pub(super) fn harm(&self) -> Option<Conclusion> {
        self.split()
            .or_else(|| self.released_lock())
            .or_else(|| self.wrong_guess())
            .or_else(|| self.lost_disk())
    }

    fn split(&self) -> Option<Conclusion> {
        let (lang, cluster) = (self.lang, self.now.moment.cluster);
        let earlier = self.made.before.monitor().accounts();
        let mut accounts = cluster.monitor().accounts().iter();
        let (t, _) =
            accounts.find(|(t, account)| is_split(account) && !earlier.get(t).is_some_and(is_split))?;
        let (focus, t) = (Focus::about(cluster, *t)?, transaction_name(*t, lang));
        let outcome = say!(lang, "{t} has both committed and aborted", "{t}既提交又中止");
        let harmed = Conclusion::new(State::Harmed, word!(lang, "not atomic", "失去原子性"), outcome)
            .note(say!(lang, "Atomicity is lost.", "原子性被破坏了。"))
            .about(focus.committed.iter().chain(focus.aborted.iter()));
        if let Some(backup) = focus.aborting_backup(cluster) {
            let name = self.name(backup);
            let cause = say!(
                lang,
                "{name} got no pre-commit in time and aborted",
                "{name}没有及时收到预提交，便中止了"
            );
            return Some(harmed.because(cause).explained(say!(
                lang,
                "3PC takes silence for a crash. If a partition or a delay hides running nodes from each other, the side with a pre-commit commits, and the side without one aborts.",
                "3PC 把没有响应当作崩溃。如果分区或延迟使运行中的节点互相失联，收到预提交的一侧会提交，没收到的一侧会中止。"
            )));
        }
        let (committer, aborter) = (self.name(focus.committed.first()?), self.name(focus.aborted.first()?));
        if committer == aborter {
            return None;
        }
        let cause = say!(
            lang,
            "{committer} committed it while {aborter} aborted it",
            "{committer}提交了，{aborter}却中止了"
        );
        Some(harmed.because(cause).explained(say!(
            lang,
            "All nodes must reach the same decision. Neither a commit nor an abort can be taken back, so only an operator can repair the data.",
            "所有节点必须作出相同的决定。提交和中止都无法收回，所以只有运维人员才能修复数据。"
        )))
    }

    fn released_lock(&self) -> Option<Conclusion> {
        let (lang, bank, cluster) = (self.lang, &self.bank, self.now.moment.cluster);
        let is_exposed = |site: &Site| {
            site.in_doubt()
                .any(|(t, branch)| branch.undo.iter().any(|(key, _)| site.locks().held(t, key).is_none()))
        };
        let exposed =
            self.now.banks().find(|bank| cluster.node(*bank).and_then(Node::site).is_some_and(is_exposed));
        let exposed = exposed.filter(|_| !self.made.follows_violation)?;
        let name = self.name(exposed);
        let outcome = say!(lang, "{name} may be unable to keep its promise", "{name}可能无法履行承诺");
        Some(
            Conclusion::new(State::Harmed, word!(lang, "lock released", "锁被释放"), outcome)
                .because(say!(lang, "it released its lock before it knew the decision", "它还不知道决定就释放了锁"))
                .about([exposed])
                .explained(say!(
                    lang,
                    "Another transaction can now build on the change. If the decision is abort, the {bank} cannot undo one without destroying the other.",
                    "其他事务现在可以在这笔改动的基础上继续修改。如果决定是中止，{bank}撤销前者就会破坏后者。"
                )),
        )
    }

    /// A guess that was made or checked since the move.
    fn new_guess(&self, is_meant: impl Fn(&Checked) -> bool) -> Option<Checked> {
        let is_in = |cluster: &Cluster<Node<V>>, (guess, real): &Checked| {
            let mut known = cluster.monitor().guesses();
            known
                .any(|(it, known)| (it.transaction, it.site, known) == (guess.transaction, guess.site, *real))
        };
        self.now.moment.cluster.monitor().guesses().find(|it| is_meant(it) && !is_in(self.made.before, it))
    }

    fn guess_explanation(&self) -> String {
        say!(
            self.lang,
            "A decision by hand frees the locks, but cannot be undone. It keeps the transaction atomic only if it matches the coordinator's decision.",
            "手动决定可以释放锁，但无法撤销。只有它与协调者的决定一致，事务才能保持原子性。"
        )
    }

    fn wrong_guess(&self) -> Option<Conclusion> {
        let (guess, _) = self.new_guess(|(guess, real)| *real == Some(guess.guessed.opposite()))?;
        let (lang, accounts, name) = (self.lang, &self.accounts, self.name(guess.site));
        let (t, ended) =
            (transaction_name(guess.transaction, lang), ended_text(guess.guessed.opposite(), lang));
        let outcome = say!(lang, "The guess at {name} is wrong", "{name}上的猜测是错的");
        Some(
            Conclusion::new(State::Harmed, word!(lang, "wrong guess", "猜错了"), outcome)
                .because(say!(lang, "{t} {ended}", "{t}{ended}"))
                .note(say!(
                    lang,
                    "Only an operator can repair the {accounts}.",
                    "只有运维人员才能修复{accounts}。"
                ))
                .about([guess.site])
                .explained(self.guess_explanation()),
        )
    }

    /// A guess that is right or unchecked, or an operator's command to forget a wrong one.
    pub(super) fn by_hand(&self) -> Option<Conclusion> {
        let lang = self.lang;
        let is_waiting = self.made.request.as_ref().is_some_and(|request| request.is_waiting);
        let state = if is_waiting || self.now.blocked().is_some() { State::Stuck } else { State::Done };
        let Some((guess, real)) = self.new_guess(|_| true) else {
            let (node, _) = self.made.operation().filter(|(_, operation)| **operation != V::CHECKPOINT)?;
            return self.forgotten(node, state);
        };
        let (name, t) = (self.name(guess.site), transaction_name(guess.transaction, lang));
        let ended = ended_text(guess.guessed, lang);
        let conclusion = match real {
            Some(_) => {
                let outcome = say!(lang, "The guess at {name} is right", "{name}上的猜测是对的");
                Conclusion::new(state, word!(lang, "right guess", "猜对了"), outcome).because(say!(
                    lang,
                    "{t} {ended}",
                    "{t}{ended}"
                ))
            }
            None => {
                let outcome = say!(lang, "{name} has released its locks", "{name}释放了锁");
                Conclusion::new(State::Stuck, word!(lang, "guessed", "凭猜测"), outcome).because(say!(
                    lang,
                    "an operator guessed that {t} {ended}",
                    "运维人员猜测{t}{ended}"
                ))
            }
        };
        Some(conclusion.note(self.losses()).about([guess.site]).explained(self.guess_explanation()))
    }

    fn forgotten(&self, node: NodeId, state: State) -> Option<Conclusion> {
        let (lang, name) = (self.lang, self.name(node));
        let is_damaged = |bank: &NodeId| {
            self.now
                .moment
                .state(*bank)
                .and_then(Node::site)
                .is_some_and(|site| site.damaged().next().is_some())
        };
        let remembers = self.now.banks().find(is_damaged).filter(|_| node == COORDINATOR);
        let conclusion = match remembers.map(|bank| self.name(bank)) {
            Some(bank) => Conclusion::new(
                state,
                word!(lang, "still reported", "仍会报告"),
                say!(lang, "The damage report will return", "不一致报告还会出现"),
            )
            .because(say!(
                lang,
                "{bank} still remembers its wrong guess",
                "{bank}还记得自己猜错了"
            )),
            None => Conclusion::new(
                state,
                word!(lang, "forgotten", "已遗忘"),
                say!(lang, "{name} has forgotten a wrong guess", "{name}遗忘了错误的猜测"),
            )
            .because(say!(lang, "an operator told it to", "运维人员下了命令")),
        };
        // An operation that is waiting at a paused node has had no effect yet.
        self.now.absence(node).is_none().then(|| {
            conclusion.note(self.losses()).about([node]).explained(say!(
                lang,
                "A participant reports a wrong guess until an operator tells it to forget. That ends the reports, but repairs no data.",
                "参与者会一直报告错误的猜测，直到运维人员命令它遗忘。这只是停止报告，并不会修复数据。"
            ))
        })
    }

    pub(super) fn no_copies_text(&self) -> String {
        say!(
            self.lang,
            "Atomic commit keeps different data consistent, but keeps no copy of it. To survive a lost disk, each node must also be replicated, for example with Raft.",
            "原子提交让不同的数据保持一致，却不保存副本。要经得起磁盘丢失，每个节点还需要复制，例如使用 Raft。"
        )
    }

    /// The coordinator's disk holds no money, so its loss only makes others wait.
    fn lost_disk(&self) -> Option<Conclusion> {
        let (lang, accounts) = (self.lang, &self.accounts);
        let bank = self.made.actions.iter().find_map(|action| match action {
            Intervention::LoseDisk { node } | Intervention::CorruptTail { node } => Some(*node),
            _ => None,
        });
        let bank = bank.filter(|bank| *bank != COORDINATOR && self.now.has_lost_disk(*bank))?;
        let name = self.name(bank);
        let outcome = say!(lang, "The {accounts} of {name} are lost", "{name}的{accounts}丢失了");
        Some(
            Conclusion::new(State::Harmed, word!(lang, "disk lost", "磁盘丢失"), outcome)
                .because(say!(lang, "its disk held the only copy", "它的磁盘上是唯一的一份"))
                .note(say!(lang, "No restart brings them back.", "重启也找不回来。"))
                .about([bank])
                .explained(self.no_copies_text()),
        )
    }
}
