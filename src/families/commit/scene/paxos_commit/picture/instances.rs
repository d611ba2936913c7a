//! What each acceptor holds in each instance, and how close each instance is to a majority.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::names::phrase;
use lamplight_scene::picture::{Block, Card, CardStyle, Content, Fill, Label, Slots, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::{bank_status, is_split};
use crate::protocol::Duty;
use crate::protocol::paxos_commit::PaxosCommit;
use crate::protocol::paxos_commit::leader::Phase;
use crate::scene::beats::transaction_name;
use crate::scene::paxos_commit::votes::accepted_cell;
use crate::scene::picture::parts;

/// How many instances are drawn.
pub(super) const SHOWN: usize = 3;
/// The width of a tally before its threshold.
const MAJORITY_WIDTH: u16 = 44;
/// About this much of a bank's name fits in the title of a tally.
const VOTER_CHARS_MAX: usize = 8;

/// A card for each of the first `most` acceptors, and one for all others.
pub(super) fn acceptors(moment: &Moment<'_, PaxosCommit>, voters: &[NodeId], most: usize) -> Vec<Block> {
    let acceptors = moment.options().acceptors(moment.cluster.setup().nodes);
    let card = |id| {
        let slot = |site: &NodeId| Content::from(vote(moment, id, *site)).under(parts::voter(moment, *site));
        let mut slots = Slots { is_tall: true, ..Slots::new(72, voters.iter().map(slot)) };
        slots.slots.resize(SHOWN, Content::Nothing.under(""));
        let (status, tone) = status(moment, id).unwrap_or((Label::default(), Tone::Plain));
        Card::new([Address::Node(id)], moment.name(id))
            .status(status, tone)
            .with(moment.part("votes", slots.block()))
            .block()
    };
    let others = usize::from(acceptors.len()).saturating_sub(most);
    let others = (others > 0).then(|| {
        let title = say!(moment.lang, "{others} more", "另 {others} 个");
        Card::new(acceptors.iter().skip(most).map(Address::Node), title).style(CardStyle::Supporting).block()
    });
    acceptors.iter().take(most).map(card).chain(others).collect()
}

/// How many acceptors have accepted each vote. No machine knows this, so it is outside the cards.
pub(super) fn tallies(moment: &Moment<'_, PaxosCommit>, voters: &[NodeId]) -> Vec<Block> {
    let lang = moment.lang;
    let quorum = moment.options().quorum();
    let watch = moment.cluster.monitor().focus();
    let tally = |site: &NodeId| {
        let tile = match watch.and_then(|watch| watch.chosen(*site, quorum).next()) {
            Some((_, is_prepared)) => Tile::new("", Fill::Solid, tone(is_prepared)),
            None => Tile::new("", Fill::Filled, Tone::Member),
        };
        let support = watch.map_or(0, |watch| watch.support(*site));
        let slots = (0..quorum).map(|at| Content::from((at < support).then(|| tile.clone())).into());
        let label = if voters.last() == Some(site) { word!(lang, "majority", "多数派") } else { "" };
        let threshold = Some((quorum, label.into()));
        let initial = super::super::roles::initial(*site, moment.cluster.setup().nodes, moment.options());
        let voter = moment.brief_name(*site, VOTER_CHARS_MAX, initial);
        let title = say!(lang, "vote {voter}", "{voter} 的票");
        Slots { threshold, ..Slots::new(MAJORITY_WIDTH / quorum.max(1), slots) }.titled(title).block()
    };
    let mut tallies: Vec<Block> = voters.iter().map(tally).collect();
    tallies.resize(SHOWN, Slots::default().titled("").block());
    tallies
}

/// A no is not red, because an abort that everyone agrees on is a correct outcome.
fn tone(is_prepared: bool) -> Tone {
    if is_prepared { Tone::Good } else { Tone::Plain }
}

fn vote(moment: &Moment<'_, PaxosCommit>, id: NodeId, site: NodeId) -> Option<Tile> {
    let lang = moment.lang;
    let watch = moment.cluster.monitor().focus()?;
    let instances = moment.state(id)?.acceptor.transactions.get(&watch.txn.id)?;
    let accepted = instances.vote_of(site)?;
    let is_prepared = accepted.vote.is_prepared();
    let is_chosen =
        watch.chosen(site, moment.options().quorum()).any(|chosen| chosen == (accepted.ballot, is_prepared));
    let text = if is_prepared { "✓" } else { word!(lang, "no", "否") };
    let t = transaction_name(watch.txn.id, lang);
    let hint = phrase(moment.names(), &|names| {
        accepted_cell(id, instances, site, &t, names).map(|cell| cell.hint).unwrap_or_default()
    });
    let tile = match instances.settled.contains(site) {
        // A tick would suggest that the vote already counts.
        false => Tile::new(if is_prepared { "…" } else { text }, Fill::Outlined, Tone::Member),
        true if is_chosen => Tile::new(text, Fill::Solid, tone(is_prepared)),
        true => Tile::new(text, Fill::Filled, Tone::Member),
    };
    let tile = if moment.shows("ballots") { tile.corner(accepted.ballot.round) } else { tile };
    Some(tile.hint(hint))
}

fn status(moment: &Moment<'_, PaxosCommit>, id: NodeId) -> Option<(Label, Tone)> {
    let lang = moment.lang;
    let node = moment.cluster.node(id)?;
    if matches!(node.duty, Duty::Out(_)) {
        return Some((parts::quarantined(lang), Tone::Bad));
    }
    let txn = moment.cluster.monitor().focus()?.txn;
    if let Some(lead) = node.leader.open.get(&txn.id) {
        let leader = word!(lang, "leader", "领导者");
        return Some(match lead.ballot.round {
            _ if lead.phase == Phase::BackingOff => (word!(lang, "preempted", "被抢占").into(), Tone::Plain),
            0 => (leader.into(), Tone::Leader),
            round => {
                (Label::or(say!(lang, "leads ballot {round}", "领导者，提案 {round}"), leader), Tone::Leader)
            }
        });
    }
    if let Some((t, outcome)) = node.leader.last_decided.filter(|(t, _)| *t == txn.id) {
        let (text, tone) = parts::ended(outcome, is_split(moment, t), lang);
        return Some((text.into(), tone));
    }
    if txn.participants.contains(id) {
        return Some(bank_status(moment, node));
    }
    let round = node.acceptor.transactions.get(&txn.id)?.promised.round;
    (round > 0).then(|| {
        (Label::or(say!(lang, "promised {round}", "已承诺 {round}"), format!("≥ {round}")), Tone::Plain)
    })
}
