//! The money in all accounts together, which a transfer must not change.

use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Content, Figure, Fill, Label, Slots, Tile};
use lamplight_scene::{say, word};

use super::focus::Focus;
use super::verdict::Verdict;
use crate::protocol::{Balance, Duty, Node, Outcome, Place, TransactionId};
use crate::scenario::ACCOUNT;
use crate::scene::Drawn;

/// With more accounts, the bar would be too fine to read.
const ACCOUNTS_MAX: usize = 4;
/// A share's least width, in percent, so that its label fits.
pub(super) const SHARE_MIN: i64 = 24;
/// The same beside the reader's card on a phone, where a name needs almost half of the bar.
pub(super) const NARROW_SHARE_MIN: i64 = 75;

/// The accounts, as the bar shows them.
#[derive(Clone)]
pub(super) struct Money {
    opening: i64,
    total: i64,
    shares: Vec<(Label, i64, Fill, Tone)>,
}

/// `None` unless the setup lists a few accounts, and only chosen commands change them.
pub(super) fn count<V: Drawn>(moment: &Moment<'_, Node<V>>, focus: Option<&Focus<'_>>) -> Option<Money> {
    let listed = &V::settings(moment.options()).resources.balances;
    if !(2..=ACCOUNTS_MAX).contains(&listed.len()) || moment.has_workload() {
        return None;
    }
    let mut shares: Vec<(Label, i64, Fill, Tone)> = Vec::new();
    let accounts = Vec::from_iter(listed.iter().cloned().chain(unlisted(moment, listed)));
    let mut balances =
        Vec::from_iter(accounts.iter().map(|it| (name(it, &accounts), balance(moment, focus, it))));
    if accounts.len() > ACCOUNTS_MAX {
        let others = balances.drain(listed.len()..).fold((0, 0), |sum, (_, it)| (sum.0 + it.0, sum.1 + it.1));
        balances.push((Label::or(word!(moment.lang, "others", "其他"), "…"), others));
    }
    // What is due cancels out until one of the banks has committed.
    let mut owed: i64 = balances.iter().map(|(_, (_, due))| due).sum();
    for (name, (now, due)) in balances {
        if owed != 0 && due.signum() == owed.signum() {
            shares.push((
                Label::or(word!(moment.lang, "due", "待结算"), word!(moment.lang, "due", "待结")),
                std::mem::take(&mut owed),
                Fill::Outlined,
                Tone::Good,
            ));
        }
        shares.push((name, now, Fill::Solid, Tone::Plain));
    }
    let total = shares.iter().map(|(_, amount, ..)| amount).sum();
    Some(Money { opening: accounts.iter().map(|account| account.balance).sum(), total, shares })
}

/// The accounts that a command has written although the setup does not list them. They open with the default balance.
fn unlisted<V: Drawn>(moment: &Moment<'_, Node<V>>, listed: &[Balance]) -> Vec<Balance> {
    let balance = V::settings(moment.options()).resources.opening_balance;
    let sites = moment.node_ids().skip(1).filter_map(|id| Some((id, moment.state(id)?.site()?)));
    let written = sites.flat_map(|(id, site)| {
        let versions = site.store().iter().filter(|(_, version)| version.written_by.is_some());
        versions.map(move |(key, _)| Place { site: id, key: key.clone() })
    });
    written.filter(|at| listed.iter().all(|it| it.at != *at)).map(|at| Balance { at, balance }).collect()
}

/// An account's name, or its initial where that is unique and the name does not fit.
fn name(account: &Balance, all: &[Balance]) -> Label {
    let initial = |it: &Balance| it.at.key.chars().next();
    let is_unique = all.iter().filter(|it| initial(it) == initial(account)).count() == 1;
    let short = initial(account).filter(|_| is_unique).map(|letter| format!("{letter}."));
    Label::of_forms([account.at.key.to_string()].into_iter().chain(short).collect())
}

/// The headline of an author who points at the total, once that has changed.
pub(super) fn verdict<V: Drawn>(moment: &Moment<'_, Node<V>>, money: &Money) -> Option<Verdict> {
    let Money { opening, total, .. } = money;
    let text = say!(
        moment.lang,
        "The {} hold {total} instead of {opening}.",
        "{}总额从 {opening} 变成了 {total}。",
        ACCOUNT.many(moment.names())
    );
    (total != opening && moment.is_chosen("total")).then(|| Verdict::new(text, Tone::Plain))
}

/// A changed total is harm only if the headline reports some.
pub(super) fn block<V: Drawn>(
    moment: &Moment<'_, Node<V>>,
    money: &Money,
    headline: Tone,
    share_min: i64,
) -> Block {
    let (Money { opening, total, mut shares }, lang) = (money.clone(), moment.lang);
    let tone = if total != opening && headline == Tone::Bad { Tone::Bad } else { Tone::Plain };
    shares.extend(
        (total < opening)
            .then(|| (word!(lang, "gone", "少了").into(), opening - total, Fill::Outlined, tone)),
    );
    let share = |(name, amount, fill, tone): (Label, i64, Fill, Tone)| {
        let percent = (amount.saturating_mul(100) / total.max(opening).max(1)).clamp(share_min, 100);
        // A part of a number would be another number. The banks' cards have every amount too.
        let amount = Label::or(amount.to_string().replace('-', "−"), "");
        let slot = Content::Tile(Tile::new(amount, fill, tone)).under(name);
        Slots::new(u16::MAX, [slot]).block().weight(percent as u8)
    };
    let unit = match total == opening {
        true => Label::or(word!(lang, "in total", "总额"), word!(lang, "total", "总额")),
        false => Label::or(
            say!(lang, "in total, was {opening}", "总额，原为 {opening}"),
            word!(lang, "total", "总额"),
        ),
    };
    let bar = Block::row(shares.into_iter().map(share).collect()).gaps(2, 0);
    let figure = Figure::new(total, unit, tone).block();
    moment.part("total", Block::column(vec![figure, bar]).gaps(0, 2))
}

/// An account's committed balance, and the change that a committed transaction still owes it. A lost disk holds nothing.
fn balance<V: Drawn>(
    moment: &Moment<'_, Node<V>>,
    focus: Option<&Focus<'_>>,
    account: &Balance,
) -> (i64, i64) {
    let (id, key) = (account.at.site, &account.at.key);
    let node = moment.state(id).filter(|node| !matches!(node.duty(), Duty::Out(_)));
    let Some(site) = node.and_then(Node::site) else { return (0, 0) };
    let in_place = site.store().get(key).value;
    let before = site
        .branches()
        .find_map(|(t, branch)| Some((t, branch.undo.iter().find(|(other, _)| other == key)?.1.value)));
    match before {
        Some((t, before)) if is_committed(moment, focus, t) => (before, in_place - before),
        Some((_, before)) => (before, 0),
        None => (in_place, 0),
    }
}

fn is_committed<V: Drawn>(moment: &Moment<'_, Node<V>>, focus: Option<&Focus<'_>>, t: TransactionId) -> bool {
    let decisions =
        moment.cluster.monitor().accounts().get(&t).into_iter().flat_map(|account| &account.decided);
    focus.is_some_and(|focus| focus.t == t && !focus.committed.is_empty())
        || decisions.into_iter().any(|(_, outcome)| *outcome == Outcome::Commit)
}
