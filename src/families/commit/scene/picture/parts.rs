//! What the pictures of all three commit protocols share about banks and their accounts.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Card, CardStyle, Label, Text};
use lamplight_scene::{Lang, Portray, say, word};
use lamplight_sim::Address;

use crate::protocol::store::Store;
use crate::protocol::{Key, Lock, LockTable, Outcome, TransactionId};
use crate::scene::causes::ended_text;

/// Longer account names are cut.
const KEY_CHARS_MAX: usize = 6;
/// How many of a bank's locks or accounts are searched for the one to show.
const KEYS_SEARCHED: usize = 16;

/// The first two names, and the number of the others.
pub(crate) fn names(names: impl IntoIterator<Item = String>, lang: Lang) -> String {
    let names: Vec<String> = names.into_iter().collect();
    let comma = word!(lang, ", ", "、");
    match names.as_slice() {
        [first, second, _, _, ..] => {
            say!(lang, "{first}, {second} and {} more", "{first}、{second} 及另外 {} 个", names.len() - 2)
        }
        _ => names.join(comma),
    }
}

/// An outcome is harm only if another node has reached the opposite one.
pub(crate) fn ended(outcome: Outcome, is_split: bool, lang: Lang) -> (&'static str, Tone) {
    let tone = match outcome {
        _ if is_split => Tone::Bad,
        Outcome::Commit => Tone::Good,
        Outcome::Abort => Tone::Plain,
    };
    (ended_text(outcome, lang), tone)
}

pub(crate) fn quarantined(lang: Lang) -> Label {
    Label::or(word!(lang, "quarantined", "已停用"), word!(lang, "bad disk", "已停用"))
}

/// The verdict names the transaction in focus, so a state names only another one, where there is room.
pub(crate) fn state_label(t: TransactionId, focus: Option<TransactionId>, state: &str) -> Label {
    if focus == Some(t) { state.into() } else { Label::or(format!("{t} {state}"), state) }
}

/// At most `most` cards. The last one summarizes the banks that do not fit.
pub(crate) fn bank_cards<P: Portray>(
    moment: &Moment<'_, P>,
    sites: &[NodeId],
    most: usize,
    card: &dyn Fn(NodeId) -> Card,
    is_in_doubt: &dyn Fn(NodeId) -> bool,
) -> Vec<Block> {
    let lang = moment.lang;
    let shown = if sites.len() > most { most.saturating_sub(1) } else { sites.len() };
    let (shown, others) = sites.split_at_checked(shown).unwrap_or((sites, &[]));
    let mut cards: Vec<Block> = shown.iter().map(|site| card(*site).block()).collect();
    if !others.is_empty() {
        let count = others.len();
        let title = Label::or(
            say!(lang, "{count} more banks", "另外 {count} 家银行"),
            say!(lang, "{count} more", "另 {count} 家"),
        );
        let in_doubt = others.iter().filter(|site| is_in_doubt(**site)).count();
        let down = others.iter().filter(|site| moment.cluster.node(**site).is_none()).count();
        let tone = if in_doubt > 0 { Tone::Contender } else { Tone::Plain };
        let card = Card::new(others.iter().copied().map(Address::Node), title).with(lines(vec![
            Text::new(say!(lang, "{in_doubt} in doubt", "{in_doubt} 家存疑")).tone(tone),
            Text::new(say!(lang, "{down} down", "{down} 家宕机")),
        ]));
        cards.push(card.style(CardStyle::Supporting).block());
    }
    cards
}

pub(crate) fn lines(lines: Vec<Text>) -> Block {
    Block::column(lines.into_iter().map(Text::block).collect()).gaps(0, 1)
}

/// The account that says most about a bank.
pub(crate) struct Ledger<'a> {
    pub key: &'a Key,
    pub lock: Option<&'a Lock>,
    pub value: i64,
}

impl<'a> Ledger<'a> {
    /// An account with a waiter, or else a locked one, or else the one that was written last.
    pub(crate) fn of(store: &'a Store, locks: &'a LockTable) -> Option<Ledger<'a>> {
        let locked = locks.iter().take(KEYS_SEARCHED).min_by_key(|(_, lock)| lock.waiters.is_empty());
        let written = || store.iter().take(KEYS_SEARCHED).max_by_key(|(_, version)| version.written_by);
        let key = locked.map(|(key, _)| key).or_else(|| Some(written()?.0))?;
        Some(Ledger { key, lock: locked.map(|(_, lock)| lock), value: store.get(key).value })
    }

    pub(crate) fn holder(&self) -> Option<TransactionId> {
        Some(self.lock?.holders.first()?.0)
    }

    pub(crate) fn name(&self) -> String {
        let cut = if self.key.chars().nth(KEY_CHARS_MAX).is_some() { "…" } else { "" };
        self.key.chars().take(KEY_CHARS_MAX).chain(cut.chars()).collect()
    }
}
