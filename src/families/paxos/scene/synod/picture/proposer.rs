//! What a proposer has counted in each phase, by name, and the reader's box that fires it.

use std::cmp::Reverse;

use lamplight_protocol::{ClientId, NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{
    Argument, Block, CommandBox, Content, Fill, Label, Part, Slots, Subject, Tile,
};
use lamplight_scene::{say, word};
use lamplight_sim::{Address, Intervention, InterventionOf};

use super::{Decree, Evidence};
use crate::protocol::synod::{Command, Phase, Synod, Tally};
use crate::scene::picture::{clipped, quorum_word, subject_of};
use crate::scene::synod::ballot_tone;

const VOTE_WIDTH: u16 = 64;
/// A larger cluster has boxes only up to the quorum.
const BOXES_MAX: u16 = 7;
/// What the first two clients offer unless the run has other values.
const VALUES: [&str; 2] = ["tea", "coffee"];

/// The tallies of both phases. If there is no room for both, the one that is in use.
pub(super) fn tallies(decree: &Decree, id: NodeId, is_wide: bool, has_room: bool) -> Vec<Block> {
    let (lang, running) = (decree.lang, decree.moment.cluster.node(id));
    // A preempted proposer has abandoned what it had counted.
    let counted = running
        .map(Synod::proposer)
        .filter(|it| it.phase != Phase::BackingOff)
        .and_then(|it| it.tally.as_ref());
    let row = |part, title: &str, needed: u16, tiles: Vec<Tile>, is_tall| {
        let count = decree.acceptors.len();
        let boxes = if is_wide && count <= BOXES_MAX { count } else { needed };
        let mut tiles = tiles.into_iter();
        let slots = Slots::new(VOTE_WIDTH, (0..boxes).map(|_| Content::from(tiles.next()).into()));
        let threshold = Some((needed, quorum_word(needed, count, lang).into()));
        let block = Slots { threshold, is_tall, ..slots }.titled(title).block();
        // A crashed node's card shows its disk, which has no tally.
        decree.moment.part(part, Block { is_blank: running.is_none(), ..block })
    };
    let promises = counted.map(|tally| promises(decree, tally, is_wide)).unwrap_or_default();
    let votes = counted.map(|tally| votes(decree, tally)).unwrap_or_default();
    // The winning promises stay until there is more to count than the proposer's own vote.
    let has_votes = votes.len() >= usize::from(decree.quorums.phase_2.min(2))
        || !(decree.moment.shows("promises") || decree.moment.is_chosen("promises"));
    let promises =
        row("promises", word!(lang, "promises", "收到的承诺"), decree.quorums.phase_1, promises, is_wide);
    let votes = row("votes", word!(lang, "votes", "收到的投票"), decree.quorums.phase_2, votes, false);
    match has_room {
        true => vec![promises, votes],
        false => vec![if has_votes { votes } else { promises }],
    }
}

/// The ballot that a proposer runs, or has last completed.
pub(super) fn badge(decree: &Decree, id: NodeId) -> Option<(Address, Tile)> {
    let proposer =
        Some(decree.moment.cluster.node(id)?.proposer()).filter(|it| it.phase != Phase::BackingOff)?;
    let ballot = proposer.ballot().or(proposer.tally.as_ref().map(|tally| tally.ballot))?;
    let tile = Tile::new(decree.name(ballot), Fill::Filled, ballot_tone(ballot)).about(subject_of(ballot));
    Some((id.into(), tile.hint(say!(decree.lang, "its ballot", "它的提案编号"))))
}

fn names(decree: &Decree, voters: NodeSet, fill: Fill, tone: Tone) -> Vec<Tile> {
    let tile = |id: NodeId| {
        Tile::new(decree.moment.name(id).or_else(""), fill, tone).about(Subject::Machine(id.into()))
    };
    voters.iter().map(tile).collect()
}

fn votes(decree: &Decree, tally: &Tally) -> Vec<Tile> {
    let tone = decree.proposal(tally.ballot).map_or(ballot_tone(tally.ballot), |it| decree.value_tone(it));
    names(decree, tally.accepted_by, Fill::Solid, tone)
}

/// Promises with a report come first, from the highest ballot down, each in the color of its value.
fn promises(decree: &Decree, tally: &Tally, is_tall: bool) -> Vec<Tile> {
    let mut reports = Vec::from_iter(tally.reports.iter());
    reports.sort_by_key(|(_, report)| Reverse(report.ballot));
    let reporters: NodeSet = reports.iter().map(|(id, _)| **id).collect();
    let tiles = reports.into_iter().map(|(id, report)| {
        let (name, value) = (decree.moment.name(*id).text, clipped(&report.value));
        let both = say!(decree.lang, "{name}: {value}", "{name}：{value}");
        let (text, corner) =
            if is_tall { (value.into(), name) } else { (Label::or(&both, value), String::new()) };
        let is_evidence = decree.evidence == Some(Evidence::Votes(report.ballot));
        Tile {
            is_evidence,
            ..Tile::new(text, Fill::Filled, decree.value_tone(report)).corner(corner).hint(both)
        }
    });
    // A promise looks as it does on its acceptor's card, because full color means a vote.
    tiles
        .chain(names(decree, tally.promised_by.without(reporters), Fill::Filled, ballot_tone(tally.ballot)))
        .collect()
}

/// The client that asks this proposer first, unless a workload keeps it busy.
pub(super) fn client(decree: &Decree, id: NodeId) -> Option<ClientId> {
    let moment = decree.moment;
    (id.0 < moment.cluster.setup().clients && !moment.has_workload()).then_some(ClientId(id.0))
}

/// The reader types only the value.
pub(super) fn command_box(decree: &Decree, client: ClientId) -> Block {
    let (moment, lang) = (decree.moment, decree.lang);
    let timed = moment.actions().find_map(|act: &InterventionOf<Synod>| match act {
        Intervention::Command { client: sender, command } if *sender == client => Some(command),
        _ => None,
    });
    let planned = moment.planned_command(client);
    let known = moment.next_command(client).or(moment.last_command(client)).or(planned.as_ref()).or(timed);
    let usual = VALUES.get(client.index() % VALUES.len()).copied().unwrap_or_default();
    let argument = Argument {
        before: "propose ".to_owned(),
        after: String::new(),
        label: say!(lang, "Value for {}", "{} 要提议的值", moment.name(NodeId(client.0)).text),
        button: word!(lang, "Propose", "提议").to_owned(),
        is_number: false,
    };
    Part::CommandBox(CommandBox {
        suggestion: known.map_or(usual, |Command::Propose { value }| value).to_owned(),
        argument: Some(argument),
        shows_response: false,
        ..moment.command_box(client, |_| String::new())
    })
    .into()
}
