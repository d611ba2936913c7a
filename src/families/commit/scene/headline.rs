//! How things stand in a cluster that commits transactions, as facts and as a line.

use lamplight_scene::lang::plural;
use lamplight_scene::names::Names;
use lamplight_scene::say;

use super::causes::ended_text;
use super::roles;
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
pub(super) fn text(headline: &Headline, names: &dyn Names) -> String {
    let (lang, coordinator) = (names.lang(), roles::coordinator(names));
    match *headline {
        Headline::Absent { why, in_doubt, locked } => {
            let why = match why {
                Absence::Down => say!(lang, "{coordinator} is down", "{coordinator}已停机"),
                Absence::Starting => say!(lang, "{coordinator} is starting", "{coordinator}正在启动"),
                Absence::KeptOut => say!(
                    lang,
                    "{coordinator} is quarantined because its disk cannot be trusted",
                    "{coordinator}因磁盘不可信被隔离停用"
                ),
            };
            let Some((t, count)) = in_doubt else {
                return say!(lang, "{why}, so no transaction can start.", "{why}，无法开始新事务。");
            };
            let s = plural(count);
            say!(
                lang,
                "{why}. {t} is in doubt at {count} participant{s}. Locked accounts: {locked}.",
                "{why}。{count} 个参与者对 {t} 存疑，{locked} 个账户被锁定。"
            )
        }
        Headline::Open { transaction, phase, sites, votes, awaited, waiting } => {
            open_text(transaction, phase, [sites, votes, awaited, waiting], names)
        }
        Headline::Untold(count) => {
            say!(
                lang,
                "{coordinator} has no active transactions. Participants still in doubt: {count}.",
                "{coordinator}没有进行中的事务，仍有 {count} 个参与者存疑。"
            )
        }
        Headline::Idle { total, down: 0 } => say!(
            lang,
            "No active transactions. The total balance is {total}.",
            "没有进行中的事务，账户总余额为 {total}。"
        ),
        Headline::Idle { down, .. } => {
            let (s, verb) = (plural(down), if down == 1 { "is" } else { "are" });
            say!(
                lang,
                "{coordinator} has no active transactions; {down} participant{s} {verb} down.",
                "{coordinator}没有进行中的事务，{down} 个参与者已停机。"
            )
        }
    }
}

fn open_text(t: TransactionId, phase: Phase, figures: [usize; 4], names: &dyn Names) -> String {
    let (lang, coordinator) = (names.lang(), roles::coordinator(names));
    let [sites, votes, awaited, waiting] = figures;
    match phase {
        Phase::Working if waiting > 0 => {
            let s = plural(waiting);
            say!(
                lang,
                "{t} is executing, with {waiting} transaction{s} waiting for a lock.",
                "{t} 正在执行，有 {waiting} 个事务在等待锁。"
            )
        }
        Phase::Working => {
            let s = plural(sites);
            say!(lang, "{t} is executing at {sites} participant{s}.", "{t} 正在 {sites} 个参与者上执行。")
        }
        Phase::Initiating | Phase::Voting | Phase::OnePhase => {
            say!(lang, "{t}: {votes} of {sites} votes received.", "{t}：已收到 {sites} 票中的 {votes} 票。")
        }
        Phase::PreCommitting => say!(
            lang,
            "{t}: all voted yes. Pre-commit acknowledgments pending: {awaited}.",
            "{t}：全票赞成，还有 {awaited} 个参与者未确认预提交。"
        ),
        Phase::Deciding(Outcome::Commit) => say!(
            lang,
            "{t}: all voted yes. {coordinator} is logging the commit.",
            "{t}：全票赞成，{coordinator}正在写入提交记录。"
        ),
        Phase::Deciding(Outcome::Abort) => say!(
            lang,
            "{t} is aborting. {coordinator} is logging the decision.",
            "{t} 即将中止，{coordinator}正在写入中止记录。"
        ),
        Phase::Completing(outcome) => {
            let outcome = ended_text(outcome, lang);
            say!(
                lang,
                "{t} {outcome}. Acknowledgments pending: {awaited}.",
                "{t} {outcome}，还有 {awaited} 个参与者未确认。"
            )
        }
        Phase::Asking => say!(
            lang,
            "{t}: {coordinator} is asking the participants for the outcome.",
            "{t}：{coordinator}正在向参与者查询结果。"
        ),
    }
}
