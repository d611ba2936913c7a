//! Verdicts about a transaction that has committed or aborted.

use lamplight_protocol::NodeId;
use lamplight_scene::conclusion::{Conclusion, State};
use lamplight_scene::key_value::is_quotable;
use lamplight_scene::{say, word};

use super::Case;
use super::situation::Fault;
use crate::protocol::{
    AbortCause, Answer, COORDINATOR, Command, Ended, NoVote, Outcome, Place, Reading, Refusal, TransactionId,
};
use crate::scenario::ACCOUNTS;
use crate::scene::Drawn;
use crate::scene::beats::transaction_name;
use crate::scene::causes::{abort_text, ended_text, gave_up_text, no_vote_text, refusal_text};
use crate::scene::picture::focus::Focus;

/// The tours call the built-in accounts by their owners' names. `None` if a key is unfit for a sentence.
fn owner(place: &Place) -> Option<String> {
    let mut name = is_quotable(&place.key).then(|| place.key.to_string())?;
    if ACCOUNTS.iter().any(|(key, _)| *key == name) {
        name.get_mut(..1)?.make_ascii_uppercase();
    }
    Some(name)
}

impl<V: Drawn> Case<'_, V> {
    pub(super) fn answered(&self, command: &Command, response: &Answer) -> Option<Conclusion> {
        let (lang, yours) = (self.lang, self.yours(command));
        match response {
            Answer::Committed { transaction, readings } => {
                self.unfinished(Some((*transaction, &yours))).or_else(|| {
                    let balances = self.balances(*transaction, readings).filter(|_| !self.is_superseded());
                    let note = balances.unwrap_or_else(|| self.losses());
                    Some(self.with_aftermath(self.committed(*transaction, &yours), note))
                })
            }
            Answer::Aborted { transaction, why } => {
                Some(self.aborted(*transaction, &yours, Some(*why), Some(command)))
            }
            Answer::Refused { why } => {
                let cause = match (why, command) {
                    (Refusal::ValueOutOfRange, Command::Transfer { amount: ..0, .. }) => {
                        say!(lang, "an amount cannot be negative", "金额不能为负数")
                    }
                    _ => refusal_text(*why, self.made.names),
                };
                let outcome = say!(lang, "{yours} is rejected", "{yours}被拒绝");
                let conclusion = Conclusion::new(State::Refused, word!(lang, "rejected", "被拒绝"), outcome);
                let conclusion = conclusion.because(cause).about([COORDINATOR]).explained(say!(
                    lang,
                    "The coordinator checks a request before it starts a transaction, so this one locked and changed nothing.",
                    "协调者先检查请求，再发起事务，所以这个请求没有加锁，也没有改动任何数据。"
                ));
                Some(self.with_aftermath(conclusion, self.losses()))
            }
            Answer::Redirected { .. } | Answer::NotReady => None,
        }
    }

    /// The transaction that the move met, if the reader awaits no response.
    pub(super) fn ended_without_reader(&self) -> Option<Conclusion> {
        let focus = self.now.ended()?;
        let (lang, bank, t) = (self.lang, &self.bank, transaction_name(focus.t, self.lang));
        let outcome = if focus.aborted.is_empty() { Outcome::Commit } else { Outcome::Abort };
        let was_decided =
            Focus::about(self.made.before, focus.t).is_some_and(|it| !it.account.decided.is_empty());
        let conclusion = match (was_decided.then(|| self.now.learner(focus.t)).flatten(), outcome) {
            (Some((learner, source)), _) => {
                let (name, from, ended) = (self.name(learner), self.name(source), ended_text(outcome, lang));
                let state = if outcome == Outcome::Commit { State::Done } else { State::Refused };
                Conclusion::new(state, ended, say!(lang, "{name} has {ended} {t}", "{name}{ended}{t}"))
                    .because(say!(lang, "it learned the decision from {from}", "它从{from}得知了决定"))
                    .about([learner, source])
                    .explained(say!(
                        lang,
                        "A decision never changes, so any node that knows it may pass it on. Each {bank} in doubt keeps asking until one does.",
                        "决定一旦作出就不会改变，所以任何知道它的节点都可以转告。存疑的{bank}会不断询问，直到得到答案。"
                    ))
            }
            (None, Outcome::Commit) => self.committed(focus.t, &t),
            (None, Outcome::Abort) => {
                return Some(self.aborted(focus.t, &t, focus.abort_cause(self.now.moment.cluster), None));
            }
        };
        Some(self.with_aftermath(conclusion, self.losses()))
    }

    /// What a committed transaction has left in one or two accounts.
    fn balances(&self, t: TransactionId, readings: &[Reading]) -> Option<String> {
        let lang = self.lang;
        let part = |reading: &Reading| {
            let (owner, value) = (owner(&reading.at)?, reading.value);
            Some(say!(lang, "{owner} with {value}", "{owner} 有 {value}"))
        };
        let list = match readings {
            [first, second] if first.at != second.at => {
                say!(lang, "{} and {}", "{}，{}", part(first)?, part(second)?)
            }
            [only] | [_, only] => part(only)?,
            _ => return None,
        };
        Some(match readings.iter().any(|reading| reading.written_by == Some(t)) {
            true => say!(lang, "It leaves {list}.", "提交后 {list}。"),
            false => say!(lang, "It finds {list}.", "读到 {list}。"),
        })
    }

    fn committed(&self, t: TransactionId, name: &str) -> Conclusion {
        let (lang, bank, settings) = (self.lang, &self.bank, self.now.settings());
        let outcome = say!(lang, "{name} committed", "{name}已提交");
        let conclusion = Conclusion::new(State::Done, ended_text(Outcome::Commit, lang), outcome);
        let Some(focus) = Focus::about(self.now.moment.cluster, t) else { return conclusion };
        let banks = &focus.account.participants;
        if let ([only], true) = (banks.as_slice(), settings.one_phase) {
            let name = self.name(*only);
            return conclusion.because(say!(lang, "{name} could decide alone", "{name}可以自行决定")).about([*only]).explained(say!(
                lang,
                "With only one {bank}, no two can disagree. So the coordinator skips the vote, and leaves the decision to that {bank}.",
                "只有一家{bank}参与时不会出现分歧。所以协调者省去投票，让它自己决定。"
            ));
        }
        if let Some((backup, _)) = focus.account.decided.first().filter(|(node, _)| *node != COORDINATOR)
            && settings.asks_outcomes
            && !settings.break_rules.any()
        {
            let name = self.name(*backup);
            return conclusion.because(say!(lang, "{name} took over and found a pre-commit", "{name}接管后发现了预提交")).about([*backup]).explained(say!(
                lang,
                "A pre-commit proves that every {bank} voted yes. So a backup coordinator that finds one can commit without the coordinator.",
                "预提交说明所有{bank}都投了赞成票。所以备份协调者只要发现预提交，不等协调者也能提交。"
            ));
        }
        let has_only_read = |bank: &NodeId| {
            self.now.moment.state(*bank).and_then(|node| node.site()?.ended(t)) == Some(Ended::DroppedOut)
        };
        let cause = match banks.iter().any(has_only_read) {
            _ if banks.iter().any(|bank| focus.agreed(*bank) != Some(true)) => return conclusion,
            true => say!(lang, "no {bank} voted no", "没有{bank}投反对票"),
            false => say!(lang, "every {bank} voted yes", "所有{bank}都投了赞成票"),
        };
        conclusion.because(cause).about([COORDINATOR]).explained(say!(
            lang,
            "A yes is a promise to commit if told to, even after a crash. Once no {bank} can refuse any more, the coordinator commits.",
            "赞成票是一个承诺：只要接到通知就能提交，即使中途崩溃过。没有{bank}还能反悔时，协调者就提交。"
        ))
    }

    fn aborted(
        &self,
        t: TransactionId,
        name: &str,
        why: Option<AbortCause>,
        command: Option<&Command>,
    ) -> Conclusion {
        let (lang, money) = (self.lang, &self.money);
        let outcome = say!(lang, "{name} aborted", "{name}已中止");
        let conclusion = Conclusion::new(State::Refused, ended_text(Outcome::Abort, lang), outcome);
        let conclusion = match why {
            _ if self.now.is_total_failure(t) => {
                self.after_crash(conclusion).because(say!(lang, "every node crashed and none had logged a decision", "所有节点都崩溃过，且都没有记下决定"))
            }
            Some(AbortCause::VotedNo { site, why }) => self.vetoed(conclusion, site, why, command),
            Some(AbortCause::VoteTimeout { .. } | AbortCause::WorkTimeout { .. }) => self.timed_out(conclusion, t),
            Some(AbortCause::Deadlock) => {
                conclusion.because(say!(lang, "it deadlocked with an older transaction", "它与更早的事务陷入了死锁")).about([COORDINATOR]).explained(say!(
                    lang,
                    "Each transaction held a lock that the other needed, so neither could finish. The coordinator found that cycle in its wait-for graph, and aborted the youngest to free the rest.",
                    "每个事务都持有对方需要的锁，所以谁也无法完成。协调者在等待图中发现了这个环，于是中止最晚开始的事务，让其余的继续。"
                ))
            }
            Some(AbortCause::GaveUp { site, why }) => {
                let (name, why) = (self.name(site), gave_up_text(why, lang));
                self.before_votes(conclusion.because(say!(lang, "{name} gave up: {why}", "{name}放弃了：{why}")).about([site]))
            }
            Some(cause @ AbortCause::SiteRestarted { site }) => {
                self.before_votes(conclusion.because(abort_text(cause, self.made.names)).about([site]))
            }
            Some(AbortCause::CoordinatorCrashed) => self.after_crash(conclusion),
            Some(AbortCause::Termination) | None => self.terminated(conclusion, t),
        };
        // After a deadlock, the picture goes on to show the other transaction, which does move money.
        let note = match why {
            Some(AbortCause::Deadlock) if !self.has_settled_others() => say!(
                lang,
                "It moved no {money}, and made way for the other.",
                "它没有转走任何{money}，并给对方让了路。"
            ),
            _ => say!(lang, "It moved no {money}.", "它没有转走任何{money}。"),
        };
        self.with_aftermath(conclusion, note)
    }

    fn vetoed(
        &self,
        aborted: Conclusion,
        voter: NodeId,
        why: NoVote,
        command: Option<&Command>,
    ) -> Conclusion {
        let (lang, bank, name) = (self.lang, &self.bank, self.name(voter));
        let shortfall = || {
            let Some(Command::Transfer { from, amount, .. }) = command else { return None };
            let balance = self.now.moment.state(voter)?.site()?.store().get(&from.key).value;
            let is_short = why == NoVote::Overdrawn && from.site == voter && balance < *amount;
            let owner = owner(from).filter(|_| is_short && !self.now.has_lost_disk(voter))?;
            Some(say!(lang, "{owner} has only {balance}", "{owner} 只有 {balance}"))
        };
        let why = shortfall().unwrap_or_else(|| no_vote_text(why, self.made.names));
        aborted.because(say!(lang, "{name} voted no: {why}", "{name}投了反对票：{why}")).about([voter]).explained(say!(
            lang,
            "A commit needs a yes from every {bank}, so one no is enough to abort. The others then undo their changes.",
            "提交需要所有{bank}赞成，所以一张反对票就足以中止。其他{bank}随后撤销各自的改动。"
        ))
    }

    /// A repair would let the same request commit, unless a disk is lost.
    fn timed_out(&self, mut aborted: Conclusion, t: TransactionId) -> Conclusion {
        let (lang, bank) = (self.lang, &self.bank);
        let focus = Focus::about(self.now.moment.cluster, t);
        let banks = focus.iter().flat_map(|focus| &focus.account.participants);
        let obstacles = Vec::from_iter(banks.filter_map(|bank| self.now.obstacle(COORDINATOR, *bank)));
        let obstacle = obstacles.iter().copied().min_by_key(|it| it.fault != Fault::DiskLost);
        let has = |fault: Fault| obstacles.iter().any(|it| it.fault == fault);
        let is_isolated = obstacles.len() > 1
            && obstacles.len() == self.now.banks().count()
            && has(Fault::Unreachable)
            && !has(Fault::DiskLost);
        if obstacle.is_some_and(|it| it.fault != Fault::DiskLost) {
            (aborted.state, aborted.label) = (State::Stuck, say!(lang, "timed out", "已超时"));
        }
        let cause = match obstacle {
            _ if is_isolated => {
                let coordinator = self.name(COORDINATOR);
                say!(lang, "{coordinator} reaches no {bank}", "{coordinator}联系不上任何{bank}")
            }
            Some(obstacle) => self.obstacle_text(obstacle),
            None => say!(lang, "not every {bank} was ready in time", "有{bank}没有按时就绪"),
        };
        aborted.because(cause).about([obstacle.map_or(COORDINATOR, |it| it.node)]).explained(say!(
            lang,
            "A commit needs a yes from every {bank}, and the coordinator waits for that only so long. Aborting is safe, because no {bank} commits before it is told to.",
            "提交需要所有{bank}赞成，而协调者不会无限期地等待。中止是安全的，因为{bank}接到通知之前不会提交。"
        ))
    }

    fn before_votes(&self, aborted: Conclusion) -> Conclusion {
        let bank = &self.bank;
        aborted.explained(say!(
            self.lang,
            "Until it votes yes, each {bank} may abort alone. The transaction cannot commit without its vote, so the others abort too.",
            "投赞成票之前，{bank}可以自行中止。少了它的票，事务就无法提交，所以其他{bank}也会中止。"
        ))
    }

    fn after_crash(&self, aborted: Conclusion) -> Conclusion {
        let (lang, bank) = (self.lang, &self.bank);
        aborted.because(abort_text(AbortCause::CoordinatorCrashed, self.made.names)).about([COORDINATOR]).explained(say!(
            lang,
            "A commit is announced only once it is in a log. No log has one, so no {bank} can have committed, and all abort.",
            "提交只有写入日志之后才会宣布。日志里没有提交记录，就不可能有{bank}已经提交，所以全部中止。"
        ))
    }

    /// The coordinator has not aborted it, or does not remember why.
    fn terminated(&self, aborted: Conclusion, t: TransactionId) -> Conclusion {
        let (lang, bank, cluster) = (self.lang, &self.bank, self.now.moment.cluster);
        let Some(focus) = Focus::about(cluster, t) else { return aborted };
        if let Some(backup) = focus.aborting_backup(cluster) {
            let name = self.name(backup);
            return aborted.because(say!(lang, "{name} found no pre-commit", "{name}没有发现预提交")).about([backup]).explained(say!(
                lang,
                "In 3PC, a commit follows only after every running {bank} has a pre-commit. If none has one, no node can have committed, so they abort without the coordinator.",
                "在 3PC 中，所有运行中的{bank}都收到预提交之后才会提交。如果谁都没有收到，就不可能有节点已经提交，所以它们不等协调者就中止。"
            ));
        }
        let banks = || focus.account.participants.iter().copied();
        match banks().filter(|bank| focus.agreed(*bank) != Some(true)).max_by_key(|bank| focus.agreed(*bank))
        {
            Some(site) => {
                let name = self.name(site);
                self.before_votes(
                    aborted.because(say!(lang, "{name} never voted yes", "{name}没有投赞成票")).about([site]),
                )
            }
            None if self
                .now
                .moment
                .state(COORDINATOR)
                .is_some_and(|node| node.incarnation() > t.incarnation)
                && !self.now.settings().break_rules.any() =>
            {
                let coordinator = self.name(COORDINATOR);
                self.after_crash(aborted).because(say!(
                    lang,
                    "{coordinator} had logged no commit",
                    "{coordinator}的日志里没有提交记录"
                ))
            }
            None => aborted,
        }
    }
}
