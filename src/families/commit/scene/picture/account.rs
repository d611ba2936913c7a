//! A bank's account with its lock, in the pictures of all three commit protocols.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::names::phrase;
use lamplight_scene::picture::{Block, Content, Fill, Label, Slot, Slots, Tile};
use lamplight_scene::{Portray, say, word};

use crate::protocol::store::Store;
use crate::protocol::{Key, LockTable, Site, TransactionId};
use crate::scene::beats::{transaction_name, transaction_tag};

/// Longer account names are cut.
const KEY_CHARS_MAX: usize = 6;
/// How many of a bank's locks or accounts are searched for the one to show.
pub(super) const KEYS_SEARCHED: usize = 16;

/// A bank updates in place, so the committed balance is in the undo record.
pub(crate) fn of_site(site: &Site) -> Option<Account<'_>> {
    let mut account = Account::of(site.store(), site.locks())?;
    let holder = site.branches().find(|(t, _)| Some(*t) == account.holder);
    if let Some((_, before)) =
        holder.and_then(|(_, branch)| branch.undo.iter().find(|(key, _)| key == account.key))
    {
        account.pending = Some(account.committed);
        account.committed = before.value;
    }
    Some(account)
}

pub(crate) struct Account<'a> {
    pub key: &'a Key,
    pub committed: i64,
    /// The balance if the lock's holder commits.
    pub pending: Option<i64>,
    pub holder: Option<TransactionId>,
    /// Whether *Why?* marks the pending change.
    pub is_evidence: bool,
    waiter: Option<TransactionId>,
    locks: &'a LockTable,
}

impl<'a> Account<'a> {
    /// An account with a waiter, or else a locked one, or else the one that was written last.
    pub(crate) fn of(store: &'a Store, locks: &'a LockTable) -> Option<Account<'a>> {
        let locked = locks.iter().take(KEYS_SEARCHED).min_by_key(|(_, lock)| lock.waiters.is_empty());
        let written = || store.iter().take(KEYS_SEARCHED).max_by_key(|(_, version)| version.written_by);
        let key = locked.map(|(key, _)| key).or_else(|| Some(written()?.0))?;
        let holder = locked.and_then(|(_, lock)| Some(lock.holders.first()?.0));
        let waiter = locked.and_then(|(_, lock)| Some(lock.waiters.front()?.0));
        Some(Account {
            key,
            committed: store.get(key).value,
            pending: None,
            holder,
            is_evidence: false,
            waiter,
            locks,
        })
    }

    /// The balance, its pending change, the lock and its first waiter. The lock is red only if the headline is.
    pub(crate) fn slots<P: Portray>(
        &self,
        moment: &Moment<'_, P>,
        site: NodeId,
        focus: Option<TransactionId>,
        headline: Tone,
    ) -> [Slot; 4] {
        let lang = moment.lang;
        let cut = if self.key.chars().nth(KEY_CHARS_MAX).is_some() { "…" } else { "" };
        let name: String = self.key.chars().take(KEY_CHARS_MAX).chain(cut.chars()).collect();
        let whole = Label::of_forms(vec![self.key.to_string(), name.clone()]);
        let tone = if headline == Tone::Bad { Tone::Bad } else { Tone::Member };
        let lock = self.holder.map_or(Content::Nothing, |t| {
            let t = transaction_name(t, lang);
            Content::Lock(tone, phrase(&lang, &|_| say!(lang, "{name} locked by {t}", "{name} 被 {t} 锁住")))
        });
        let change = self.pending.map_or(Content::Nothing, |after| {
            let text = format!("{:+}", after.saturating_sub(self.committed)).replace('-', "−");
            let hint = say!(lang, "{after} on commit", "提交后为 {after}");
            Content::Tile(Tile {
                is_evidence: self.is_evidence,
                ..Tile::new(text, Fill::Bare, Tone::Plain).hint(hint)
            })
        });
        let owner = self.holder.filter(|_| self.holder != focus || self.waiter.is_some());
        let owner = owner.map(transaction_tag).unwrap_or_default();
        let waiting = self.waiter.zip(self.holder).map_or(Content::Nothing.into(), |(waiter, holder)| {
            // A holder that upgrades its lock waits for the other holders.
            let blocker = self.locks.waits_for(waiter).first().copied().unwrap_or(holder);
            let tile = Tile::new(transaction_tag(waiter), Fill::Outlined, Tone::Contender);
            let [waiter, blocker] = [waiter, blocker].map(|t| transaction_name(t, lang));
            let hint =
                phrase(&lang, &|_| say!(lang, "{waiter} waits for {blocker}", "{waiter} 等待 {blocker}"));
            Content::Tile(tile.hint(hint)).under(word!(lang, "queue", "排队"))
        });
        // A command names an account this way.
        let name = match moment.is_chosen("addresses") && moment.shows("addresses") {
            true => Label::or(format!("{name}@{}", moment.name_or(site, site.to_string()).text), name),
            false => whole.clone(),
        };
        // Without its balance, the lock says what it protects.
        let owner = if moment.shows("balances") || self.holder.is_none() { owner.into() } else { whole };
        [Content::Number(self.committed).under(name), change.into(), lock.under(owner), waiting]
    }
}

/// Keeps the space of an account that cannot be read.
pub(crate) fn blank() -> [Slot; 4] {
    std::array::from_fn(|_| Content::Nothing.under(""))
}

/// One line, or two in a narrow card.
pub(crate) fn block<P: Portray>(moment: &Moment<'_, P>, [balance, change, lock, waiter]: [Slot; 4]) -> Block {
    let halves = vec![
        moment.part("balances", Slots::new(64, [balance, change]).block()),
        moment.part("locks", Slots::new(48, [lock, waiter]).block()),
    ];
    // Two banks have room for one line even on a phone, if the balance gets more of it.
    match moment.cluster.setup().nodes {
        ..=3 => {
            Block::row(halves.into_iter().zip([3, 2]).map(|(half, weight)| half.weight(weight)).collect())
        }
        _ => Block::wrap(76, halves),
    }
    .gaps(4, 0)
}
