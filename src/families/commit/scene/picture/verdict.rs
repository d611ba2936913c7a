//! The headline: what is going right or wrong with the transaction in focus.

use std::cell::Cell;

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::names::{Names, sentence};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Cluster;
use lamplight_sim::step::{Body, Envelope, Event};

use super::focus::{Focus, is_open, latest_aborts};
use crate::protocol::deadlock::WaitForGraph;
use crate::protocol::{AbortCause, COORDINATOR, Duty, Message, Node, Phase, TransactionId};
use crate::scenario::{ACCOUNT, BANK, MONEY};
use crate::scene::Drawn;
use crate::scene::beats::transaction_name;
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
            None => say!(lang, "{t} aborts, so no {money} moves.", "{t} 中止，没有{money}被转出。"),
        };
        Verdict::new(text, Tone::Plain)
    }
}

pub(super) fn of<V: Drawn>(cluster: &Cluster<Node<V>>, focus: &Focus<'_>, names: &dyn Names) -> Verdict {
    let (lang, t) = (names.lang(), focus.t);
    match (focus.committed.is_empty(), focus.aborted.is_empty()) {
        (true, false) | (false, true) if holds_up_next_request(cluster, t) => {
            let coordinator = roles::coordinator(names);
            let text = say!(
                lang,
                "{coordinator} is down, so no transaction can start.",
                "{coordinator}不可用，任何事务都无法开始。"
            );
            Verdict::new(text, Tone::Plain)
        }
        (false, false) => {
            let detail =
                focus.aborting_backup(cluster).map(|backup| termination(cluster, focus, backup, names));
            Verdict { detail: detail.unwrap_or_default(), ..Verdict::split(t, lang) }
        }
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
            // A decision that only the crashed coordinator's disk has helps no bank.
            if let Some(blocked) = blocked(cluster, focus, names) {
                return blocked;
            }
            let mut unaware =
                focus.account.participants.iter().filter(|site| !focus.committed.contains(**site));
            let is_one_down = unaware.any(|site| cluster.node(*site).is_none());
            Verdict::committed(t, is_one_down || !focus.in_doubt.is_empty(), names)
        }
        (true, false) => aborted(cluster, focus, names),
        (true, true) => stuck(cluster, focus, names)
            .unwrap_or_else(|| Verdict::new(progress(cluster, focus, names), Tone::Plain)),
    }
}

fn is_coordinating<V: Drawn>(cluster: &Cluster<Node<V>>) -> bool {
    cluster.node(COORDINATOR).is_some_and(|node| node.duty() == Duty::TakesPart)
}

/// Whether a request waits for the crashed coordinator, after each earlier one has been answered and `t` is over.
fn holds_up_next_request<V: Drawn>(cluster: &Cluster<Node<V>>, t: TransactionId) -> bool {
    let clients = cluster.clients().iter();
    let started = cluster.monitor().accounts().len() as u64;
    cluster.node(COORDINATOR).is_none()
        && !is_open(cluster, t)
        && clients.clone().any(|client| client.outstanding.is_some())
        && clients.map(|client| client.done).sum::<u64>() >= started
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

fn stuck<V: Drawn>(cluster: &Cluster<Node<V>>, focus: &Focus<'_>, names: &dyn Names) -> Option<Verdict> {
    let (lang, t) = (names.lang(), focus.t);
    if let Some(cycle) = deadlock(cluster, t) {
        let text = say!(
            lang,
            "{} transactions are deadlocked, waiting for each other's locks.",
            "{} 个事务互相等锁，陷入死锁。",
            cycle.len()
        );
        let cycle: Vec<String> = cycle.iter().chain([&t]).map(|t| transaction_name(*t, lang)).collect();
        return Some(Verdict {
            text,
            tone: Tone::Bad,
            detail: cycle.join(word!(lang, " waits for ", " 等待 ")),
        });
    }
    blocked(cluster, focus, names)
}

fn blocked<V: Drawn>(cluster: &Cluster<Node<V>>, focus: &Focus<'_>, names: &dyn Names) -> Option<Verdict> {
    let (lang, t) = (names.lang(), focus.t);
    // A bank that has crashed after its yes vote is in doubt again when it restarts.
    let crashed_in_doubt = |site: NodeId| {
        cluster.node(site).is_none() && focus.agreed(site) == Some(true) && !focus.committed.contains(site)
    };
    let all_in_doubt = !focus.in_doubt.is_empty()
        && focus
            .account
            .participants
            .iter()
            .all(|site| focus.in_doubt.contains(*site) || crashed_in_doubt(*site));
    let has_backup = V::settings(&cluster.setup().options).asks_outcomes;
    let (t, coordinator) = (transaction_name(t, lang), roles::coordinator(names));
    let is_announced = cluster.queue().iter().any(|entry| {
        let Event::Message(Envelope { body: Body::Peer(message), .. }) = &entry.event else { return false };
        matches!(message, Message::Decision { .. }) && message.transaction() == focus.t
    });
    (all_in_doubt && !is_announced && !has_backup && !is_coordinating(cluster)).then(|| Verdict {
        text: say!(
            lang,
            "{t} is blocked until {coordinator} replies.",
            "{t} 被阻塞，只能等{coordinator}答复。"
        ),
        tone: Tone::Bad,
        detail: say!(
            lang,
            "Every {} voted yes, so none may decide alone.",
            "所有{}都投了赞成票，不能自行决定。",
            BANK.one(names)
        ),
    })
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
