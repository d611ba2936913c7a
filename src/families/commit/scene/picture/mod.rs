//! The picture of 2PC and 3PC: the coordinator with its votes, above the banks with their accounts, locks and logs.

pub(super) mod account;
mod coordinator;
mod focus;
mod log;
mod participant;
pub(super) mod parts;
pub(super) mod verdict;

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Fill, Part, Picture, Symbol};
use lamplight_scene::word;

use self::focus::Focus;
use self::verdict::Verdict;
use crate::protocol::Node;
use crate::scenario::Staged;

/// How many cards fit in the row of banks.
const WIDE_CARDS: usize = 4;
const NARROW_CARDS: usize = 3;
const CLIENT_WIDTH: u16 = 110;
const NARROW_CLIENT_WIDTH: u16 = 44;

pub(super) fn picture<V: Staged>(moment: &Moment<'_, Node<V>>) -> Picture {
    let lang = moment.lang;
    let focus = Focus::of(moment.cluster);
    let focus = focus.as_ref();
    let verdict = Verdict::written(moment.names(), &|names| {
        focus.map_or_else(|| Verdict::idle(lang), |focus| verdict::of(moment.cluster, focus, names))
    });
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
    let space = || Block::from(Part::Space);
    let clients = |width| Block::column(moment.client_cards(2)).width(width);
    let top = vec![
        clients(CLIENT_WIDTH),
        space(),
        coordinator(true).width(380),
        space(),
        space().width(CLIENT_WIDTH),
    ];
    let gap_x = if sites.len() <= NARROW_CARDS { 130 } else { 30 };
    let wide = Block::column(vec![Block::row(top), banks(true).gaps(gap_x, 8)]).gaps(0, 100);
    let top = Block::row(vec![clients(NARROW_CLIENT_WIDTH), coordinator(false)]).gaps(48, 0);
    let narrow = Block::column(vec![top, banks(false).gaps(6, 8)]).gaps(0, 100);
    Picture::new(Block::either(wide, narrow))
        .headline(verdict.text, verdict.tone, verdict.detail)
        .explain(Symbol::Tile(Fill::Filled, Tone::Member), word!(lang, "on disk", "已落盘"))
        .explain(Symbol::Tile(Fill::Outlined, Tone::Member), word!(lang, "not on disk", "未落盘"))
}
