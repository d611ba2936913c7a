//! The headline: what is going right or wrong with the transaction in focus.

use std::cell::Cell;

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::names::{Names, sentence};
use lamplight_scene::situation::{Fact, stated};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Cluster;

use super::focus::{Focus, latest_aborts};
use super::heuristic;
use crate::protocol::deadlock::WaitForGraph;
use crate::protocol::{AbortCause, COORDINATOR, Duty, Node, Phase, TransactionId};
use crate::scenario::{ACCOUNT, BANK, MONEY};
use crate::scene::Drawn;
use crate::scene::beats::transaction_name;
use crate::scene::situation::progress::settling;
use crate::scene::situation::requests::attempts;
use crate::scene::situation::{Loss, Obstacle, losses, obstacles};
use crate::scene::{causes, roles};

/// How many waiters of each bank are searched for a deadlock.
const WAITERS_SEARCHED: usize = 8;

/// A headline of any of the three commit protocols.
pub(crate) struct Verdict {
    pub text: String,
    pub tone: Tone,
    pub detail: String,
}

impl Verdict {
    pub(crate) fn new(text: String, tone: Tone) -> Verdict {
        Verdict { text, tone, detail: String::new() }
    }

    /// Fits the names of machines and transactions into the text and the detail.
    pub(crate) fn written(names: &dyn Names, write: &dyn Fn(&dyn Names) -> Verdict) -> Verdict {
        let rest = Cell::new((Tone::Plain, String::new()));
        let text = sentence(names, &|names| {
            let Verdict { text, tone, detail } = write(names);
            rest.set((tone, detail));
            text
        });
        let (tone, detail) = rest.into_inner();
        Verdict { text, tone, detail: sentence(names, &|_| detail.clone()) }
    }

    pub(crate) fn idle(lang: Lang) -> Verdict {
        Verdict::new(say!(lang, "No transaction has started yet.", "事务尚未开始。"), Tone::Plain)
    }

    pub(crate) fn split(t: TransactionId, lang: Lang) -> Verdict {
        let t = transaction_name(t, lang);
        let text = say!(lang, "{t} has both committed and aborted.", "{t} 既提交又中止。");
        Verdict::new(text, Tone::Bad)
    }

    pub(crate) fn committed(t: TransactionId, is_in_doubt: bool, names: &dyn Names) -> Verdict {
        let (lang, bank) = (names.lang(), BANK.one(names));
        let t = transaction_name(t, lang);
        let text = match is_in_doubt {
            true => {
                say!(lang, "{t} commits, but not every {bank} knows yet.", "{t} 已提交，但还有{bank}不知道。")
            }
            false => say!(lang, "{t} has committed.", "{t} 已提交。"),
        };
        Verdict::new(text, Tone::Good)
    }

    pub(crate) fn aborted(t: TransactionId, refused_by: Option<String>, names: &dyn Names) -> Verdict {
        let (lang, money) = (names.lang(), MONEY.one(names));
        let t = transaction_name(t, lang);
        let text = match refused_by {
            Some(bank) => say!(lang, "{t} aborts because {bank} voted no.", "{bank} 投了反对票，{t} 中止。"),
            None => say!(lang, "{t} aborts, so it moves no {money}.", "{t} 中止，它没有转出{money}。"),
        };
        Verdict::new(text, Tone::Plain)
    }
}

/// A loss, an obstacle, or else how far the transaction is.
pub(super) fn of<V: Drawn>(moment: &Moment<'_, Node<V>>, focus: Option<&Focus<'_>>) -> Verdict {
    let (cluster, lang) = (moment.cluster, moment.lang);
    let of_fact = |fact: &dyn Fact<Node<V>>, detail: &dyn Fn(&dyn Names) -> String| {
        let (text, tone) = stated(fact, moment);
        Verdict { text, tone, detail: sentence(moment.names(), detail) }
    };
    let t = focus.map(|focus| focus.t);
    // A lost disk stays, so it gives way to a transaction in progress.
    let is_shown =
        |loss: &Loss| loss.transaction().map_or_else(|| settling(moment).is_empty(), |own| Some(own) == t);
    if let Some(loss) = losses::all(moment).find(is_shown) {
        return of_fact(&loss, &|names| {
            focus.map(|it| loss_detail(cluster, it, loss, names)).unwrap_or_default()
        });
    }
    let Some(focus) = focus else { return Verdict::idle(lang) };
    let blocked = obstacles::in_doubt(moment, |t| t == focus.t);
    let obstacle = match blocked {
        // An abort is the news, although a bank has yet to learn it.
        Some(_) => blocked.filter(|_| focus.aborted.is_empty() && focus.guesses.is_empty()),
        None => obstacles::no_coordinator(moment).filter(|_| is_another_awaited(moment, focus.t)),
    };
    match obstacle {
        Some((obstacle, _)) => of_fact(&obstacle, &|names| match obstacle {
            Obstacle::InDoubt { is_total: true, have_crashed: false, .. } => say!(
                lang,
                "Every {} voted yes, so none may decide alone.",
                "所有{}都投了赞成票，不能自行决定。",
                BANK.one(names)
            ),
            _ => String::new(),
        }),
        None => Verdict::written(moment.names(), &|names| {
            heuristic::verdict(focus, names).unwrap_or_else(|| ordinary(cluster, focus, names))
        }),
    }
}

fn ordinary<V: Drawn>(cluster: &Cluster<Node<V>>, focus: &Focus<'_>, names: &dyn Names) -> Verdict {
    let (lang, t) = (names.lang(), focus.t);
    match (focus.committed.is_empty(), focus.aborted.is_empty()) {
        (false, false) => Verdict::split(t, lang),
        (false, true)
            if !is_coordinating(cluster)
                && focus.account.participants.iter().all(|site| focus.committed.contains(*site)) =>
        {
            let (t, coordinator) = (transaction_name(t, lang), roles::coordinator(names));
            let state = if cluster.node(COORDINATOR).is_some() { "takes no part" } else { "is down" };
            let text = say!(
                lang,
                "{t} has committed, although {coordinator} {state}.",
                "{coordinator}不可用，但 {t} 已提交。"
            );
            Verdict::new(text, Tone::Good)
        }
        (false, true) => {
            let mut unaware =
                focus.account.participants.iter().filter(|site| !focus.committed.contains(**site));
            let is_one_down = unaware.any(|site| cluster.node(*site).is_none());
            Verdict::committed(t, is_one_down || !focus.in_doubt.is_empty(), names)
        }
        (true, false) => aborted(cluster, focus, names),
        (true, true) => deadlocked(cluster, t, lang)
            .unwrap_or_else(|| Verdict::new(progress(cluster, focus, names), Tone::Plain)),
    }
}

fn is_coordinating<V: Drawn>(cluster: &Cluster<Node<V>>) -> bool {
    cluster.node(COORDINATOR).is_some_and(|node| node.duty() == Duty::TakesPart)
}

/// Whether no node is at work, and a client waits for a request that `t` has not executed.
fn is_another_awaited<V: Drawn>(moment: &Moment<'_, Node<V>>, t: TransactionId) -> bool {
    let mut waiting =
        moment.cluster.clients().iter().filter(|client| client.outstanding.is_some()).peekable();
    waiting.peek().is_some()
        && waiting.all(|client| attempts(moment.cluster, client.id).all(|own| own != t))
        && settling(moment).is_empty()
}

fn loss_detail<V: Drawn>(
    cluster: &Cluster<Node<V>>,
    focus: &Focus<'_>,
    loss: Loss,
    names: &dyn Names,
) -> String {
    let (lang, coordinator) = (names.lang(), roles::coordinator(names));
    match loss {
        Loss::Split { .. } => focus
            .aborting_backup(cluster)
            .map(|backup| termination(cluster, focus, backup, names))
            .unwrap_or_default(),
        Loss::WrongGuess { bank, .. } if focus.guesses.iter().any(|it| it.site == bank && it.is_reported) => {
            say!(
                lang,
                "{coordinator} has received the report. Only an operator can repair the {}.",
                "{coordinator}已收到报告。只有运维人员才能修复{}。",
                ACCOUNT.many(names)
            )
        }
        Loss::WrongGuess { .. } => {
            say!(lang, "{coordinator} does not know about the damage.", "{coordinator}并不知道数据已不一致。")
        }
        _ => String::new(),
    }
}

/// Why the backup coordinator of 3PC aborted a transaction that others committed.
fn termination<V: Drawn>(
    cluster: &Cluster<Node<V>>,
    focus: &Focus<'_>,
    backup: NodeId,
    names: &dyn Names,
) -> String {
    let (lang, bank, coordinator) = (names.lang(), names.of(backup), roles::coordinator(names));
    let cause = if cluster.network().is_whole() { "" } else { word!(lang, "Partition. ", "网络分区。") };
    let mut text = say!(
        lang,
        "{cause}No pre-commit (“all voted yes”) reached {bank} in time, so it took over as backup coordinator and aborted.",
        "{cause}预提交（“全票赞成”）没有及时到达{bank}，它便作为备份协调者接管并中止。"
    );
    // After a restart, the coordinator may have learned the commit from a bank instead.
    let has_stayed_up =
        cluster.node(COORDINATOR).is_some_and(|node| node.incarnation() == focus.t.incarnation);
    if has_stayed_up && focus.committed.contains(COORDINATOR) {
        text += &say!(
            lang,
            " {coordinator} took silence for a crash and committed.",
            "{coordinator}把没有响应当作崩溃，已经提交。"
        );
    }
    text
}

fn aborted<V: Drawn>(cluster: &Cluster<Node<V>>, focus: &Focus<'_>, names: &dyn Names) -> Verdict {
    let lang = names.lang();
    let t = transaction_name(focus.t, lang);
    let text = match (focus.abort_cause(cluster), focus.aborting_backup(cluster)) {
        (Some(AbortCause::VotedNo { site, why }), _) => {
            let bank = names.of(site);
            let why = causes::no_vote_text(why, names);
            let detail =
                say!(lang, "Cause: {bank} voted no because {why}.", "原因：{bank} 投了反对票，因为{why}。");
            return Verdict { detail, ..Verdict::aborted(focus.t, Some(bank), names) };
        }
        (Some(AbortCause::VoteTimeout { .. }), _) => {
            say!(lang, "{t} aborts because a vote did not arrive in time.", "有投票未按时到达，{t} 中止。")
        }
        (_, Some(_)) => say!(
            lang,
            "{t} aborts because the backup coordinator found no pre-commit.",
            "备份协调者没有发现预提交，{t} 中止。"
        ),
        (Some(cause), _) => {
            let detail = say!(lang, "Cause: {}.", "原因：{}。", causes::abort_text(cause, names));
            return Verdict { detail, ..Verdict::aborted(focus.t, None, names) };
        }
        (None, None) => {
            let refused = focus.account.participants.iter().find(|site| focus.agreed(**site) == Some(false));
            // A bank that aborts without voting can still forget that in a crash.
            if refused.is_none() && focus.book.is_some_and(|book| book.phase == Phase::Voting) {
                return Verdict::new(progress(cluster, focus, names), Tone::Plain);
            }
            return Verdict::aborted(focus.t, refused.map(|site| names.of(*site)), names);
        }
    };
    Verdict::new(text, Tone::Plain)
}

fn deadlocked<V: Drawn>(cluster: &Cluster<Node<V>>, t: TransactionId, lang: Lang) -> Option<Verdict> {
    let cycle = deadlock(cluster, t)?;
    let text = say!(
        lang,
        "{} transactions are deadlocked, waiting for each other's locks.",
        "{} 个事务互相等锁，陷入死锁。",
        cycle.len()
    );
    let cycle: Vec<String> = cycle.iter().chain([&t]).map(|t| transaction_name(*t, lang)).collect();
    Some(Verdict { text, tone: Tone::Bad, detail: cycle.join(word!(lang, " waits for ", " 等待 ")) })
}

fn progress<V: Drawn>(cluster: &Cluster<Node<V>>, focus: &Focus<'_>, names: &dyn Names) -> String {
    let lang = names.lang();
    let (t, coordinator) = (transaction_name(focus.t, lang), roles::coordinator(names));
    if !is_coordinating(cluster) {
        return say!(
            lang,
            "{coordinator} is down, and {t} is undecided.",
            "{coordinator}不可用，{t} 尚未决定。"
        );
    }
    let Some(book) = focus.book else {
        return say!(lang, "{coordinator} has forgotten {t}.", "{coordinator}已不记得 {t}。");
    };
    match book.phase {
        Phase::Working => match latest_aborts(cluster)
            .into_iter()
            .find(|(other, cause)| *other > focus.t && *cause == AbortCause::Deadlock)
        {
            Some((victim, _)) => say!(
                lang,
                "{coordinator} aborted {} to break a deadlock.",
                "{coordinator}中止了 {} 以解除死锁。",
                transaction_name(victim, lang)
            ),
            None => say!(lang, "{t} is locking its {}.", "{t} 正在给{}加锁。", ACCOUNT.many(names)),
        },
        Phase::OnePhase => {
            say!(lang, "The only {} in {t} decides alone.", "{t} 由唯一的{}自行决定。", BANK.one(names))
        }
        Phase::Initiating | Phase::Voting => {
            say!(
                lang,
                "{t} needs a yes from every {} to commit.",
                "只有全票赞成，{t} 才能提交。{:.0}",
                BANK.one(names)
            )
        }
        Phase::PreCommitting => {
            say!(lang, "{t} is in pre-commit, and not yet decided.", "{t} 处于预提交阶段，尚未决定。")
        }
        Phase::Deciding(_) | Phase::Completing(_) => {
            say!(lang, "The decision on {t} is not yet on disk.", "{t} 的决定尚未落盘。")
        }
        Phase::Asking => {
            say!(lang, "{coordinator} does not know how {t} ended.", "{coordinator}不知道 {t} 的结果。")
        }
    }
}

/// The cycle through `t` in the banks' own lock tables, which the coordinator may not know yet.
fn deadlock<V: Drawn>(cluster: &Cluster<Node<V>>, t: TransactionId) -> Option<Vec<TransactionId>> {
    let mut graph = WaitForGraph::default();
    for (id, site) in cluster.nodes().iter().flatten().filter_map(|node| Some((node.id(), node.site()?))) {
        for waiter in site.locks().waiting().take(WAITERS_SEARCHED) {
            graph.waits(waiter, id, site.locks().waits_for(waiter));
        }
    }
    Some(graph.circle(t)).filter(|cycle| !cycle.is_empty())
}
