//! The picture of 2PC and 3PC: the coordinator with its phases, above the banks with their accounts, locks and logs.

pub(super) mod account;
mod coordinator;
mod evidence;
pub(super) mod focus;
mod heuristic;
mod log;
pub(super) mod own;
mod participant;
pub(super) mod parts;
mod reader;
mod topic;
mod total;
pub(super) mod verdict;

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::deployment::Host;
use lamplight_scene::picture::{Block, Fill, Part, Picture, Symbol};
use lamplight_scene::word;

use self::focus::Focus;
use crate::protocol::{COORDINATOR, Node};
use crate::scene::Drawn;

/// How many cards fit in the row of banks.
const WIDE_CARDS: usize = 4;
const NARROW_CARDS: usize = 3;
const CLIENT_WIDTH: u16 = 110;
/// The room on each side of the coordinator, for the reader's card and for the total.
const SIDE_WIDTH: u16 = 276;
const BANK_WIDTH: u16 = 330;
const NARROW_TOTAL_WIDTH: u16 = 96;
const NARROW_CLIENT_WIDTH: u16 = 44;

pub(super) fn picture<V: Drawn>(moment: &Moment<'_, Node<V>>) -> Picture {
    let lang = moment.lang;
    let focus = topic::of(moment).map(|focus| Focus { evidence: evidence::of(moment), ..focus });
    let focus = focus.as_ref();
    let verdict = verdict::of(moment, focus);
    let money = total::count(moment, focus);
    let changed =
        money.as_ref().filter(|_| verdict.tone != Tone::Bad).and_then(|it| total::verdict(moment, it));
    let verdict = changed.unwrap_or(verdict);
    let explained = |picture: Picture| {
        let picture = picture.headline(verdict.text.clone(), verdict.tone, verdict.detail.clone());
        // The key explains the records of the logs.
        if !moment.shows("log") && !moment.is_chosen("log") {
            return picture;
        }
        picture
            .explain(Symbol::Tile(Fill::Filled, Tone::Plain), word!(lang, "on disk", "已落盘"))
            .explain(Symbol::Tile(Fill::Outlined, Tone::Plain), word!(lang, "not on disk", "未落盘"))
    };
    if moment.has_groups() {
        let card = |id| match id {
            COORDINATOR => coordinator::card(moment, focus, false),
            site => participant::card(moment, focus, site, false, verdict.tone),
        };
        return explained(moment.deployed(None, &|id| Host::of_card(id.into(), card(id))));
    }
    let sites: Vec<NodeId> = moment.node_ids().skip(1).collect();
    let is_in_doubt = |site| {
        moment.cluster.node(site).and_then(Node::site).is_some_and(|site| site.in_doubt().next().is_some())
    };
    let banks = |is_wide| {
        let most = if is_wide { WIDE_CARDS } else { NARROW_CARDS };
        let card = |site| participant::card(moment, focus, site, is_wide, verdict.tone);
        parts::bank_cards(moment, &sites, most, &card, &is_in_doubt)
    };
    let coordinator = |is_wide| coordinator::card(moment, focus, is_wide).block();
    let bar = |share_min| money.as_ref().map(|money| total::block(moment, money, verdict.tone, share_min));
    let total = bar(total::SHARE_MIN);
    let space = || Block::from(Part::Space);
    let wide = |clients: Block, second: Option<Block>| {
        let total =
            Block::column(total.iter().cloned().chain([space()]).collect()).gaps(0, 0).width(SIDE_WIDTH);
        let mut banks = Vec::from_iter(banks(true).into_iter().map(|bank| bank.width(BANK_WIDTH)));
        let right = match second {
            Some(second) => {
                banks.insert(banks.len() / 2, total);
                second.width(SIDE_WIDTH)
            }
            None => total,
        };
        let width = coordinator::width::<V>(moment);
        let top = vec![clients.width(SIDE_WIDTH), coordinator(true).width(width), right];
        let gap_x = if sites.len() <= NARROW_CARDS && banks.len() == sites.len() { 150 } else { 30 };
        Block::column(vec![Block::row(top).gaps(130, 0), Block::row(banks).gaps(gap_x, 8)]).gaps(0, 100)
    };
    let above_banks =
        |top: Block| Block::column(vec![top, Block::row(banks(false)).gaps(10, 8)]).gaps(0, 100);
    let clients = |width| Block::column(moment.client_cards(2)).width(width);
    // In an author's own system, the command says what the transaction is about.
    let top = match moment.has_named_nodes() {
        true => Block::column(vec![moment.client_lines(), coordinator(false)]).gaps(0, 70),
        false => Block::row(vec![clients(NARROW_CLIENT_WIDTH), coordinator(false)]).gaps(36, 0),
    };
    let narrow = Block::column(
        [above_banks(top)]
            .into_iter()
            .chain(total.clone().map(|it| if moment.is_chosen("total") { it } else { it.aside() }))
            .collect(),
    );
    let beside = match moment.has_named_nodes() {
        true => moment.client_lines(),
        false => Block::row(vec![space(), clients(CLIENT_WIDTH)]),
    };
    let mut root = Block::either(wide(beside, None), narrow);
    if let Some(reader) = reader::card(moment) {
        let second = reader::second_card(moment);
        let others = if second.is_some() { Vec::new() } else { moment.other_client_cards(1) };
        let beside = Block::column([reader.clone()].into_iter().chain(others.clone()).collect());
        // Room is short, so another client takes the total's place only once the reader has used it.
        let mut clients = moment.cluster.clients().iter().filter(|it| Some(it.id) != moment.reader());
        let used =
            others.into_iter().next().filter(|_| clients.any(|it| moment.last_command(it.id).is_some()));
        let total = used.or_else(|| bar(total::NARROW_SHARE_MIN)).map(|it| it.width(NARROW_TOTAL_WIDTH));
        let first = Block::row([reader].into_iter().chain(second.clone().or(total)).collect()).gaps(8, 0);
        let mut middle = coordinator::card(moment, focus, false);
        // Two boxes side by side need the room of the phases.
        middle.body.retain(|_| second.is_none());
        let narrow = above_banks(Block::column(vec![first, middle.block()]).gaps(0, 28));
        root = Block::either(wide(beside, second), narrow).with_controls_or(root);
    }
    explained(Picture::new(root))
}
