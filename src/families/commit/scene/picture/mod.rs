//! The picture of 2PC and 3PC: the coordinator with its votes, above the banks with their accounts, locks and logs.

pub(super) mod bug;
pub(super) mod clients;
mod coordinator;
mod focus;
mod log;
pub(super) mod note;
mod participant;
pub(super) mod parts;
mod verdict;

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Fill, Picture, Symbol};
use lamplight_scene::word;

use self::focus::Focus;
use crate::protocol::Node;
use crate::scenario::Staged;

/// How many cards fit in the row of banks.
const WIDE_CARDS: usize = 4;
const NARROW_CARDS: usize = 3;

pub(super) fn picture<V: Staged>(moment: &Moment<'_, Node<V>>) -> Picture {
    let lang = moment.lang;
    let focus = Focus::of(moment.cluster);
    let focus = focus.as_ref();
    let verdict = verdict::verdict(moment, focus);
    let verdict = bug::disclose::<Node<V>>(verdict, &V::settings(moment.options()).break_rules, lang);
    let sites: Vec<NodeId> = moment.node_ids().skip(1).collect();
    let is_in_doubt = |site| {
        moment.cluster.node(site).and_then(Node::site).is_some_and(|site| site.in_doubt().next().is_some())
    };
    let banks = |is_wide| {
        let most = if is_wide { WIDE_CARDS } else { NARROW_CARDS };
        let card = |site| participant::card(moment, focus, site, is_wide, verdict.tone);
        Block::row(parts::bank_cards(moment, &sites, most, &card, &is_in_doubt))
    };
    let coordinator = |is_wide| coordinator::card(moment, focus, is_wide).block();
    let top =
        vec![clients::card(moment, 3).width(130), coordinator(true).weight(6), verdict.block(6).weight(5)];
    let gap_x = if sites.len() <= NARROW_CARDS { 130 } else { 30 };
    let wide = Block::column(vec![Block::row(top).gaps(80, 8), banks(true).gaps(gap_x, 8)]);
    let machines = Block::column(vec![coordinator(false), banks(false).gaps(6, 8)]).gaps(0, 36);
    let narrow = Block::column(vec![verdict.block(2), machines]).gaps(0, 6);
    Picture::new(Block::either(wide.gaps(0, 56), narrow))
        .explain(Symbol::Tile(Fill::Filled, Tone::Plain), word!(lang, "logged on disk", "日志已落盘"))
        .explain(Symbol::Tile(Fill::Outlined, Tone::Plain), word!(lang, "not on disk yet", "尚未落盘"))
}
