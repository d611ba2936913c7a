//! How a request or a transaction has ended, and why.

use lamplight_protocol::NodeId;
use lamplight_scene::moment::Moment;
use lamplight_scene::names::Names;
use lamplight_scene::situation::{Cause, Fact, Facts, Kind, Move, State, Words};
use lamplight_scene::{say, word};

use super::progress::{ended, transaction_of};
use super::requests::{attempts, owner};
use super::{Absent, Named, Standing, faults, has_lost_disk, obstacles, settings};
use crate::protocol::{
    AbortCause, Answer, COORDINATOR, Command, Ended, NoVote, Node, Outcome, Reason, Refusal, TransactionId,
};
use crate::scenario::BANK;
use crate::scene::beats::transaction_name;
use crate::scene::causes::{abort_text, ended_text, gave_up_text, no_vote_text, refusal_text};
use crate::scene::picture::focus::Focus;
use crate::scene::{Drawn, roles};

/// Without a `request`, it is about a transaction that the move met.
#[expect(missing_docs, reason = "each variant's sentence says what its fields are")]
#[derive(PartialEq, Debug)]
pub enum Ending {
    /// `votes` is `None` unless every bank has agreed.
    Committed { t: TransactionId, request: Option<Named>, votes: Option<Votes> },
    /// `why` is what the coordinator says. `absent` has the banks that it cannot reach, and `balance` is that of a payer who has
    /// too little. If it `has_bug`, a node can record a reason that is untrue.
    Aborted {
        t: TransactionId,
        request: Option<Named>,
        why: Option<AbortCause>,
        absent: Absent,
        balance: Option<i64>,
        has_bug: bool,
    },
    /// The coordinator has refused to start a transaction.
    Rejected { request: Named, why: Refusal },
    /// A bank that was in doubt has applied a decision from before the move.
    Learned { t: TransactionId, bank: NodeId, outcome: Outcome },
    /// So has another bank.
    AlsoLearned { t: TransactionId, bank: NodeId, outcome: Outcome },
    /// The transaction that a retry has replaced.
    Replaced(TransactionId),
}

/// How the banks have agreed to a commit.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Votes {
    /// Each voted yes.
    AllYes,
    /// Some may have only read.
    NoneNo,
}

fn committed<V: Drawn>(now: &Moment<'_, Node<V>>, t: TransactionId, request: Option<Named>) -> Ending {
    // A bank that has only read drops out, and logs nothing.
    let has_promised = |bank: &NodeId| {
        let site = now.state(*bank).and_then(Node::site);
        site.is_some_and(|it| {
            it.ended(t) == Some(Ended::Committed) || it.in_doubt().any(|(other, _)| other == t)
        })
    };
    let votes = Focus::about(now.cluster, t).and_then(|focus| {
        let banks = &focus.account.participants;
        let votes = if !settings(now).read_only_vote || banks.iter().all(has_promised) {
            Votes::AllYes
        } else {
            Votes::NoneNo
        };
        banks.iter().all(|bank| focus.agreed(*bank) == Some(true)).then_some(votes)
    });
    Ending::Committed { t, request, votes }
}

fn aborted<V: Drawn>(
    now: &Moment<'_, Node<V>>,
    t: TransactionId,
    request: Option<Named>,
    why: Option<AbortCause>,
) -> Ending {
    let banks =
        Focus::about(now.cluster, t).into_iter().flat_map(|focus| focus.account.participants.iter().copied());
    let is_late = matches!(why, Some(AbortCause::VoteTimeout { .. } | AbortCause::WorkTimeout { .. }));
    let absent = Absent::of(now, faults(now, COORDINATOR, banks.filter(|_| is_late)));
    let balance = request.as_ref().and_then(|request| {
        let Command::Transfer { from, amount, .. } = &request.command else { return None };
        let balance = now.state(from.site)?.site()?.store().get(&from.key).value;
        let is_overdrawn = why == Some(AbortCause::VotedNo { site: from.site, why: NoVote::Overdrawn });
        (is_overdrawn && balance < *amount && !has_lost_disk(now, from.site)).then_some(balance)
    });
    Ending::Aborted { t, request, why, absent, balance, has_bug: settings(now).break_rules.any() }
}

fn of_response<V: Drawn>(now: &Moment<'_, Node<V>>, request: Named, response: &Answer) -> Option<Ending> {
    match response {
        Answer::Committed { transaction, .. } => Some(committed(now, *transaction, Some(request))),
        Answer::Aborted { transaction, why } => Some(aborted(now, *transaction, Some(request), Some(*why))),
        Answer::Refused { why } => Some(Ending::Rejected { request, why: *why }),
        Answer::Redirected { .. } | Answer::NotReady => None,
    }
}

fn add_outcome<V: Drawn>(ending: Ending, facts: &mut Facts<Node<V>>) {
    let is_done =
        matches!(ending, Ending::Committed { .. } | Ending::Learned { outcome: Outcome::Commit, .. });
    if let Ending::Aborted { why, .. } = ending {
        facts.add(Kind::Intact, Standing::NothingMoved { made_way: why == Some(AbortCause::Deadlock) });
    }
    facts.add(Kind::Outcome(if is_done { State::Done } else { State::Refused }), ending);
}

pub(super) fn find_response<V: Drawn>(
    made: &Move<'_, Node<V>>,
    now: &Moment<'_, Node<V>>,
    facts: &mut Facts<Node<V>>,
) {
    let Some((request, response)) = made.request.as_ref().and_then(|it| Some((it, it.response?))) else {
        return;
    };
    let (monitor, t) = (now.cluster.monitor(), transaction_of(response));
    let is_replaced = |earlier: &TransactionId| {
        t.is_some_and(|t| t > *earlier && monitor.request_of(t) == monitor.request_of(*earlier))
            && Focus::about(now.cluster, *earlier)
                .is_some_and(|it| it.committed.is_empty() && !it.aborted.is_empty())
    };
    let replaced = attempts(made.before.cluster, request.client).find(is_replaced);
    let named = Named::of(now, request.client, request.command);
    let is_queued =
        made.before.cluster.clients().get(request.client.index()).is_some_and(|it| !it.waiting.is_empty());
    let named = Named { is_retried: replaced.is_some(), has_amount: named.has_amount || is_queued, ..named };
    if let Answer::Committed { transaction: t, readings } = response {
        if let Some(obstacle) = obstacles::of_commit(now, *t, &named) {
            return obstacles::add([obstacle], facts);
        }
        Standing::balances(*t, readings).into_iter().for_each(|it| facts.add(Kind::Intact, it));
    }
    of_response(now, named, response).into_iter().for_each(|it| add_outcome(it, facts));
    replaced.into_iter().for_each(|t| facts.add(Kind::Noted, Ending::Replaced(t)));
}

/// The responses to the reader's other clients, or without a request, the transaction that the move met.
pub(super) fn find_others<V: Drawn>(
    made: &Move<'_, Node<V>>,
    now: &Moment<'_, Node<V>>,
    facts: &mut Facts<Node<V>>,
) {
    let before = made.before.cluster;
    if let Some(request) = &made.request {
        let others =
            before.clients().iter().zip(now.cluster.clients()).filter(|(it, _)| it.id != request.client);
        for (earlier, client) in others {
            let last = earlier.waiting.back().or(earlier.outstanding.as_ref().map(|it| &it.command));
            let number = earlier.issued + earlier.waiting.len() as u64;
            let named =
                last.filter(|_| client.done == number).and_then(|it| Named::typed(now, client.id, it));
            let ending =
                named.zip(now.cluster.result(client.id)).and_then(|(named, it)| of_response(now, named, it));
            ending.into_iter().for_each(|it| facts.add(Kind::Noted, it));
        }
    } else if let Some(focus) = ended(before, now.cluster) {
        let (t, outcome) = (focus.t, if focus.aborted.is_empty() { Outcome::Commit } else { Outcome::Abort });
        let has_learned = |bank: &NodeId| {
            let site = made.before.state(*bank).and_then(Node::site);
            site.is_some_and(|site| site.in_doubt().any(|(other, _)| other == t))
                && now.cluster.node(*bank).and_then(|node| node.site()?.ended(t)?.outcome()) == Some(outcome)
                && focus.guesses.iter().all(|guess| guess.site != *bank)
        };
        let was_decided = before.monitor().accounts().get(&t).is_some_and(|it| !it.decided.is_empty());
        let mut learners =
            focus.account.participants.iter().copied().filter(|_| was_decided).filter(has_learned);
        let ending = match (learners.next(), outcome) {
            (Some(bank), _) => Ending::Learned { t, bank, outcome },
            // The verdict on a guess names the decision.
            (None, _) if !focus.guesses.is_empty() => return,
            (None, Outcome::Commit) => committed(now, t, None),
            (None, Outcome::Abort) => aborted(now, t, None, focus.abort_cause(now.cluster)),
        };
        add_outcome(ending, facts);
        learners.for_each(|bank| facts.add(Kind::Noted, Ending::AlsoLearned { t, bank, outcome }));
    }
}

/// A clause, and the answer to *Why?*.
type Grounds = (String, String);

fn agreement(votes: Votes, names: &dyn Names) -> Grounds {
    let (lang, bank) = (names.lang(), BANK.one(names));
    let clause = match votes {
        Votes::AllYes => say!(lang, "every {bank} voted yes", "所有{bank}都投了赞成票"),
        Votes::NoneNo => say!(lang, "no {bank} voted no", "没有{bank}投反对票"),
    };
    (
        clause,
        say!(
            lang,
            "A yes is a promise to commit if told to, even after a crash. Once no {bank} can refuse any more, the coordinator commits.",
            "赞成票是一个承诺：只要接到通知就能提交，即使中途崩溃过。没有{bank}还能反悔时，协调者就提交。"
        ),
    )
}

fn before_votes(clause: String, names: &dyn Names) -> Grounds {
    let bank = BANK.one(names);
    (
        clause,
        say!(
            names.lang(),
            "Until it votes yes, each {bank} may abort alone. The transaction cannot commit without its vote, so the others abort too.",
            "投赞成票之前，{bank}可以自行中止。少了它的票，事务就无法提交，所以其他{bank}也会中止。"
        ),
    )
}

fn after_crash(clause: String, names: &dyn Names) -> Grounds {
    let bank = BANK.one(names);
    (
        clause,
        say!(
            names.lang(),
            "A commit is announced only once it is in a log. No log has one, so no {bank} can have committed, and all abort.",
            "提交只有写入日志之后才会宣布。日志里没有提交记录，就不可能有{bank}已经提交，所以全部中止。"
        ),
    )
}

impl Ending {
    fn abort_grounds(&self, cause: AbortCause, names: &dyn Names) -> Option<Grounds> {
        let Ending::Aborted { request, absent, balance, .. } = self else { return None };
        let (lang, bank) = (names.lang(), BANK.one(names));
        Some(match cause {
            AbortCause::VotedNo { site, why } => {
                let payer = request.as_ref().and_then(|it| owner(it.command.places().first()?));
                let (name, why) = (
                    names.of(site),
                    match payer.zip(*balance) {
                        Some((owner, balance)) => {
                            say!(lang, "{owner} has only {balance}", "{owner} 只有 {balance}")
                        }
                        None => no_vote_text(why, names),
                    },
                );
                (
                    say!(lang, "{name} voted no: {why}", "{name}投了反对票：{why}"),
                    say!(
                        lang,
                        "A commit needs a yes from every {bank}, so one no is enough to abort. The others then undo their changes.",
                        "提交需要所有{bank}赞成，所以一张反对票就足以中止。其他{bank}随后撤销各自的改动。"
                    ),
                )
            }
            AbortCause::VoteTimeout { missing } | AbortCause::WorkTimeout { missing } => {
                // With fewer replies missing, some of the absent banks have replied, and it is unknown which.
                let clause = match (1..=usize::from(missing)).contains(&absent.nodes().len()) {
                    true => absent.text(names),
                    false => say!(lang, "not every {bank} was ready in time", "有{bank}没有按时就绪"),
                };
                (
                    clause,
                    say!(
                        lang,
                        "A commit needs a yes from every {bank}, and the coordinator waits for that only so long. Aborting is safe, because no {bank} commits before it is told to.",
                        "提交需要所有{bank}赞成，而协调者不会无限期地等待。中止是安全的，因为{bank}接到通知之前不会提交。"
                    ),
                )
            }
            AbortCause::Deadlock => (
                say!(lang, "it deadlocked with an older transaction", "它与更早的事务陷入了死锁"),
                say!(
                    lang,
                    "Each transaction held a lock that the other needed, so neither could finish. The coordinator found that cycle in its wait-for graph, and aborted the youngest to free the rest.",
                    "每个事务都持有对方需要的锁，所以谁也无法完成。协调者在等待图中发现了这个环，于是中止最晚开始的事务，让其余的继续。"
                ),
            ),
            AbortCause::GaveUp { site, why } => {
                let (name, why) = (names.of(site), gave_up_text(why, lang));
                before_votes(say!(lang, "{name} gave up: {why}", "{name}放弃了：{why}"), names)
            }
            AbortCause::SiteRestarted { .. } => before_votes(abort_text(cause, names), names),
            AbortCause::CoordinatorCrashed => after_crash(abort_text(cause, names), names),
            AbortCause::Termination => return None,
        })
    }

    fn recorded_grounds(&self, node: NodeId, reason: Reason, names: &dyn Names) -> Option<Grounds> {
        let (lang, bank, name) = (names.lang(), BANK.one(names), names.of(node));
        match (self, reason) {
            (Ending::Rejected { request, why }, Reason::RefusesCommand { why: recorded })
                if *why == recorded =>
            {
                let clause = match (why, &request.command) {
                    (Refusal::ValueOutOfRange, Command::Transfer { amount: ..0, .. }) => {
                        say!(lang, "an amount cannot be negative", "金额不能为负数")
                    }
                    _ => refusal_text(*why, names),
                };
                Some((clause, String::new()))
            }
            _ if reason.transaction() != self.transaction() => None,
            (Ending::Learned { bank, .. }, Reason::LearnsDecision { from, .. })
                if node == *bank && from != node =>
            {
                Some((
                    say!(lang, "it learned the decision from {}", "它从{}得知了决定", names.of(from)),
                    String::new(),
                ))
            }
            (Ending::Committed { .. }, Reason::DecidesAlone { .. }) => Some((
                say!(lang, "{name} could decide alone", "{name}可以自行决定"),
                say!(
                    lang,
                    "With only one {bank}, no two can disagree. So the coordinator skips the vote, and leaves the decision to that {bank}.",
                    "只有一家{bank}参与时不会出现分歧。所以协调者省去投票，让它自己决定。"
                ),
            )),
            (
                Ending::Committed { .. },
                Reason::SomeCommittable { committable: 1.., .. } | Reason::CommitsAfterPreCommit { .. },
            ) if node != COORDINATOR => Some((
                say!(lang, "{name} took over and found a pre-commit", "{name}接管后发现了预提交"),
                say!(
                    lang,
                    "A pre-commit proves that every {bank} voted yes. So a backup coordinator that finds one can commit without the coordinator.",
                    "预提交说明所有{bank}都投了赞成票。所以备份协调者只要发现预提交，不等协调者也能提交。"
                ),
            )),
            (
                Ending::Committed { votes, .. },
                Reason::DecidesCommit { .. }
                | Reason::CommitsReadOnly { .. }
                | Reason::CommitsAfterPreCommit { .. },
            ) => votes.map(|votes| agreement(votes, names)),
            (Ending::Aborted { has_bug: false, .. }, Reason::TotalFailure { .. }) => Some(after_crash(
                say!(
                    lang,
                    "every node crashed and none had logged a decision",
                    "所有节点都崩溃过，且都没有记下决定"
                ),
                names,
            )),
            (
                Ending::Aborted { .. },
                Reason::DecidesAbort { cause, .. } | Reason::GivesWorkUp { cause, .. },
            ) => self.abort_grounds(cause, names),
            (Ending::Aborted { why: Some(cause), .. }, Reason::DecidesAlone { .. }) => {
                self.abort_grounds(*cause, names)
            }
            // The coordinator has not aborted it, or does not remember why.
            (Ending::Aborted { why: None | Some(AbortCause::Termination), has_bug: false, .. }, _) => {
                match reason {
                    Reason::VotesNo { why, .. } => {
                        self.abort_grounds(AbortCause::VotedNo { site: node, why }, names)
                    }
                    Reason::AllUncertain { .. } => Some((
                        say!(lang, "{name} found no pre-commit", "{name}没有发现预提交"),
                        say!(
                            lang,
                            "In 3PC, a commit follows only after every running {bank} has a pre-commit. If none has one, no node can have committed, so they abort without the coordinator.",
                            "在 3PC 中，所有运行中的{bank}都收到预提交之后才会提交。如果谁都没有收到，就不可能有节点已经提交，所以它们不等协调者就中止。"
                        ),
                    )),
                    Reason::AbortsUnvoted { .. }
                    | Reason::AbortsUnvotedWhenAsked { .. }
                    | Reason::AbortsOfFormerCoordinator { .. }
                    | Reason::UndoesLoser { .. } => {
                        Some(before_votes(say!(lang, "{name} never voted yes", "{name}没有投赞成票"), names))
                    }
                    Reason::Presumes { outcome: Outcome::Abort, .. } => {
                        let coordinator = roles::coordinator(names);
                        Some(after_crash(
                            say!(
                                lang,
                                "{coordinator} had logged no commit",
                                "{coordinator}的日志里没有提交记录"
                            ),
                            names,
                        ))
                    }
                    _ => None,
                }
            }
            _ => None,
        }
    }

    /// `None` for a request that has started none.
    pub fn transaction(&self) -> Option<TransactionId> {
        match self {
            Ending::Committed { t, .. }
            | Ending::Aborted { t, .. }
            | Ending::Learned { t, .. }
            | Ending::AlsoLearned { t, .. }
            | Ending::Replaced(t) => Some(*t),
            Ending::Rejected { .. } => None,
        }
    }
}

impl<V: Drawn> Fact<Node<V>> for Ending {
    fn words(&self, _: bool, names: &dyn Names) -> Words {
        let (lang, bank) = (names.lang(), BANK.one(names));
        let ended = |t, request: &Option<Named>, outcome, grounds: Option<Grounds>| {
            let name = request.as_ref().map_or_else(|| transaction_name(t, lang), |it| it.text(names));
            let (ended, (clause, explanation)) = (ended_text(outcome, lang), grounds.unwrap_or_default());
            Words::new(ended, say!(lang, "{name} {ended}", "{name}{ended}"))
                .detail(clause)
                .explained(explanation)
        };
        match self {
            Ending::Committed { t, request, votes } => {
                ended(*t, request, Outcome::Commit, votes.map(|it| agreement(it, names))).about([COORDINATOR])
            }
            Ending::Aborted { t, request, why, absent, .. } => {
                let explanation = why.and_then(|why| self.abort_grounds(why, names)).unwrap_or_default().1;
                let about = match why {
                    Some(AbortCause::VotedNo { site, .. } | AbortCause::GaveUp { site, .. } | AbortCause::SiteRestarted { site }) => *site,
                    _ => absent.faults.first().map_or(COORDINATOR, |it| it.node()),
                };
                ended(*t, request, Outcome::Abort, why.map(|why| (abort_text(why, names), explanation))).about([about])
            }
            Ending::Rejected { request, why } => {
                Words::new(word!(lang, "rejected", "被拒绝"), say!(lang, "{} is rejected", "{}被拒绝", request.text(names)))
                    .detail(refusal_text(*why, names))
                    .about([COORDINATOR])
                    .explained(say!(
                        lang,
                        "The coordinator checks a request before it starts a transaction, so this one locked and changed nothing.",
                        "协调者先检查请求，再发起事务，所以这个请求没有加锁，也没有改动任何数据。"
                    ))
            }
            Ending::Learned { t, bank: id, outcome } => {
                let (name, t, ended) = (names.of(*id), transaction_name(*t, lang), ended_text(*outcome, lang));
                Words::new(ended, say!(lang, "{name} has {ended} {t}", "{name}{ended}{t}")).about([*id]).explained(say!(
                    lang,
                    "A decision never changes, so any node that knows it may pass it on. Each {bank} in doubt keeps asking until one does.",
                    "决定一旦作出就不会改变，所以任何知道它的节点都可以转告。存疑的{bank}会不断询问，直到得到答案。"
                ))
            }
            Ending::AlsoLearned { t, bank: id, outcome } => {
                let (name, t, ended) = (names.of(*id), transaction_name(*t, lang), ended_text(*outcome, lang));
                Words::note(say!(lang, "{name} has {ended} it too", "{name}也{ended}{t}"))
            }
            Ending::Replaced(t) => {
                Words::note(say!(lang, "Its earlier attempt, {}, aborted", "先前的那次尝试（{}）已中止", transaction_name(*t, lang)))
            }
        }
    }

    fn cause(&self, node: NodeId, reason: &Reason, names: &dyn Names) -> Option<Cause> {
        let (clause, explanation) = self.recorded_grounds(node, *reason, names)?;
        Some(Cause::new(clause).explained(explanation))
    }
}
