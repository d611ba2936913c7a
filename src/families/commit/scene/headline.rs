//! How things stand in a cluster that commits transactions, as facts and as a line.

use lamplight_scene::Lang;
use lamplight_scene::lang::plural;
use lamplight_scene::{say, word};

use super::view::View;
use crate::protocol::{Duty, Outcome, Phase, Site, TransactionId};

/// How things stand.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Headline {
    /// The coordinator does not coordinate.
    Absent {
        /// Why.
        why: Absence,
        /// A transaction that participants are in doubt about, and how many are.
        in_doubt: Option<(TransactionId, usize)>,
        /// How many accounts are locked at sites that run.
        locked: usize,
    },
    /// The oldest transaction of the coordinator.
    Open {
        /// Which one.
        transaction: TransactionId,
        /// How far it is.
        phase: Phase,
        /// How many sites take part in it.
        sites: usize,
        /// How many votes are in.
        votes: usize,
        /// How many have yet to answer what it waits for.
        awaited: usize,
        /// How many transactions wait for a lock somewhere.
        waiting: usize,
    },
    /// The coordinator has nothing to do, and so many participants are in doubt.
    Untold(usize),
    /// Nothing is under way.
    Idle {
        /// What all accounts of the sites that run hold together.
        total: i64,
        /// How many sites do not run.
        down: usize,
    },
}

/// Why the coordinator does not coordinate.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Absence {
    /// It does not run.
    Down,
    /// It runs, and has not read its log yet.
    Starting,
    /// It cannot trust its disk.
    KeptOut,
}

/// How things stand between these nodes.
pub(super) fn of(nodes: &[Option<View<'_>>]) -> Headline {
    let sites = || nodes.iter().flatten().filter_map(|node| node.site);
    let coordinator = nodes.first().and_then(Option::as_ref);
    let in_doubt: Vec<TransactionId> = sites().flat_map(|site| site.in_doubt().map(|(t, _)| t)).collect();
    let absence = match coordinator.map(|node| node.duty) {
        Some(Duty::TakesPart) => None,
        None => Some(Absence::Down),
        Some(Duty::Out(_)) => Some(Absence::KeptOut),
        Some(_) => Some(Absence::Starting),
    };
    if let Some(why) = absence {
        let count = |t: &TransactionId| in_doubt.iter().filter(|other| *other == t).count();
        return Headline::Absent {
            why,
            in_doubt: in_doubt.first().map(|t| (*t, count(t))),
            locked: sites().map(|site| site.locks().iter().count()).sum(),
        };
    }
    let open = coordinator.and_then(|node| node.coordinator).and_then(|c| c.transactions().next());
    if let Some((transaction, book)) = open {
        let waiting = |site: &Site| site.locks().iter().map(|(_, lock)| lock.waiters.len()).sum::<usize>();
        return Headline::Open {
            transaction,
            phase: book.phase,
            sites: book.participants.len(),
            votes: book.votes.len(),
            awaited: book.awaited.len(),
            waiting: sites().map(waiting).sum(),
        };
    }
    if !in_doubt.is_empty() {
        return Headline::Untold(in_doubt.len());
    }
    Headline::Idle {
        total: sites().flat_map(|site| site.store().iter()).map(|(_, version)| version.value).sum(),
        down: nodes.iter().filter(|node| node.is_none()).count(),
    }
}

/// The same as a line.
pub(super) fn text(headline: &Headline, lang: Lang) -> String {
    match *headline {
        Headline::Absent { why, in_doubt, locked } => {
            let why = match why {
                Absence::Down => word!(lang, "The coordinator does not run", "协调者没有运行"),
                Absence::Starting => word!(lang, "The coordinator is starting", "协调者正在启动"),
                Absence::KeptOut => word!(
                    lang,
                    "The coordinator keeps out, because its disk cannot be trusted",
                    "协调者的磁盘不可信，因此不参与"
                ),
            };
            let Some((t, count)) = in_doubt else {
                return say!(lang, "{why}; nothing can be begun.", "{why}；无法开始任何事务。");
            };
            let s = plural(count);
            say!(
                lang,
                "{why}. {count} participant{s} said yes to {t} without knowing the outcome; accounts locked: {locked}.",
                "{why}。{count} 个参与者对 {t} 说了“是”，却不知道结果；{locked} 个账户保持锁定。"
            )
        }
        Headline::Open { transaction, phase, sites, votes, awaited, waiting } => {
            open_text(transaction, phase, [sites, votes, awaited, waiting], lang)
        }
        Headline::Untold(count) => {
            say!(
                lang,
                "The coordinator has no transaction under way; participants that said yes and do not know the outcome yet: {count}.",
                "协调者没有进行中的事务；{count} 个参与者投了赞成票，还不知道结果。"
            )
        }
        Headline::Idle { total, down: 0 } => say!(
            lang,
            "No transaction is under way; the accounts hold {total} in all.",
            "没有进行中的事务；所有账户共有 {total}。"
        ),
        Headline::Idle { down, .. } => {
            let (s, verb) = (plural(down), if down == 1 { "does" } else { "do" });
            say!(
                lang,
                "The coordinator has no transaction under way; {down} participant{s} {verb} not run.",
                "协调者没有进行中的事务；{down} 个参与者没有运行。"
            )
        }
    }
}

fn open_text(t: TransactionId, phase: Phase, figures: [usize; 4], lang: Lang) -> String {
    let [sites, votes, awaited, waiting] = figures;
    match phase {
        Phase::Working if waiting > 0 => {
            let s = plural(waiting);
            say!(
                lang,
                "{t} does its work, with {waiting} transaction{s} waiting for a lock.",
                "{t} 正在工作；有 {waiting} 个事务在等待锁。"
            )
        }
        Phase::Working => {
            let s = plural(sites);
            say!(lang, "{t} does its work at {sites} site{s}.", "{t} 正在 {sites} 个站点工作。")
        }
        Phase::Initiating | Phase::Voting | Phase::OnePhase => {
            say!(lang, "{t}: {votes} of {sites} votes are in.", "{t}：{sites} 张选票已到 {votes} 张。")
        }
        Phase::PreCommitting => say!(
            lang,
            "{t}: all have voted yes; yet to confirm that they know: {awaited}.",
            "{t}：全体赞成；还有 {awaited} 个尚未确认知晓。"
        ),
        Phase::Deciding(Outcome::Commit) => say!(
            lang,
            "{t}: all have voted yes; the decision is being written.",
            "{t}：全体赞成；决定正在写入磁盘。"
        ),
        Phase::Deciding(Outcome::Abort) => say!(
            lang,
            "{t} is to be aborted; the decision is being written.",
            "{t} 将被中止；决定正在写入磁盘。"
        ),
        Phase::Completing(outcome) => {
            let outcome = match outcome {
                Outcome::Commit => word!(lang, "committed", "已提交"),
                Outcome::Abort => word!(lang, "aborted", "已中止"),
            };
            say!(
                lang,
                "{t} is {outcome}; yet to confirm: {awaited}.",
                "{t} {outcome}；还有 {awaited} 个尚未确认。"
            )
        }
        Phase::Asking => say!(
            lang,
            "{t}: the coordinator asks what was decided without it.",
            "{t}：协调者在询问它缺席时的决定。"
        ),
    }
}
