//! What one node knows, for its point of view.

use lamplight_scene::model::Tone;
use lamplight_scene::names::Names;
use lamplight_scene::picture::{Block, Content, Fill, Slots, Tile};
use lamplight_scene::{say, word};

use super::account;
use crate::protocol::{Record, Vote};
use crate::scene::beats::transaction_tag;
use crate::scene::records;
use crate::scene::view::View;

const VOTES_SHOWN: usize = 4;

/// A bank's account, or the votes that the coordinator has.
pub(in crate::scene) fn state(node: View<'_>, names: &dyn Names) -> Vec<Block> {
    let lang = names.lang();
    let mut slots = Vec::new();
    if let Some(account) = node.site.and_then(account::of_site) {
        let change = |after: i64| format!("{:+}", after.saturating_sub(account.committed)).replace('-', "−");
        let pending = account.pending.map(|after| Tile::new(change(after), Fill::Outlined, Tone::Member));
        slots.push(Content::Number(account.committed).under(account.key.to_string()));
        slots.push(Content::from(pending).under(word!(lang, "pending", "待提交")));
        let lock = Content::Lock(Tone::Member, word!(lang, "locked", "已加锁").to_owned());
        slots.extend(account.holder.map(|_| lock.under(word!(lang, "locked", "已加锁"))));
    }
    for (_, book) in node.coordinator.iter().flat_map(|coordinator| coordinator.transactions()).take(1) {
        let tile = |vote: &Vote| match vote {
            Vote::No(_) => Tile::new(word!(lang, "no", "反对"), Fill::Filled, Tone::Bad),
            _ => Tile::new(word!(lang, "yes", "赞成"), Fill::Filled, Tone::Good),
        };
        let slot = |bank| Content::from(book.votes.get(&bank).map(tile)).under(names.of(bank));
        slots.extend(book.participants.iter().copied().take(VOTES_SHOWN).map(slot));
    }
    let nothing = word!(lang, "no transaction", "没有事务");
    let slots = if slots.is_empty() { vec![Content::Empty.under(nothing)] } else { slots };
    vec![Slots { is_tall: true, ..Slots::new(110, slots) }.block()]
}

pub(in crate::scene) fn record(record: &Record, names: &dyn Names) -> Option<String> {
    let lang = names.lang();
    Some(match record {
        Record::Started { .. } | Record::Checkpoint(_) => return None,
        Record::Update { key, before, after, .. } => format!("{key} {} → {after}", before.value),
        Record::Prepared { transaction, .. } => {
            say!(lang, "prepared for {}", "已为 {} 做好准备", transaction_tag(*transaction))
        }
        Record::Commit { transaction, .. } => {
            say!(lang, "commit {}", "提交 {}", transaction_tag(*transaction))
        }
        Record::Abort { transaction, .. } => say!(lang, "abort {}", "中止 {}", transaction_tag(*transaction)),
        Record::Refused(session) => {
            let client = names.party(session.client.into());
            say!(lang, "{client}: {} aborted", "{client}：{} 已中止", transaction_tag(session.transaction))
        }
        _ => records::text(record, lang),
    })
}
