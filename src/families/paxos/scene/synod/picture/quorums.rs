//! The acceptors behind the latest ballot, and those behind the earlier one that it must respect.

use lamplight_protocol::NodeSet;
use lamplight_scene::picture::{Label, Region};
use lamplight_scene::word;
use lamplight_sim::Address;

use super::Decree;
use crate::protocol::Ballot;
use crate::scene::synod::ballot_tone;

pub(super) fn regions(decree: &Decree) -> Vec<Region> {
    let promises = decree.acceptors.iter().filter_map(|id| decree.moment.state(id)?.acceptor().promised);
    let votes = decree.votes().filter(|(_, by)| !by.is_empty()).map(|(proposal, _)| proposal.ballot);
    let Some(latest) = promises.chain(votes).max() else { return Vec::new() };
    let voted =
        decree.votes().filter(|(it, by)| it.ballot < latest && !by.is_empty()).map(|(it, _)| it.ballot);
    let earlier =
        decree.chosen.map(|chosen| chosen.ballot).filter(|chosen| *chosen < latest).or(voted.last());
    // Once every vote is replaced, the cards would contradict the region's label.
    let is_held = |ballot: &Ballot| {
        let mut states = decree.acceptors.iter().filter_map(|id| decree.moment.state(id));
        states.any(|node| node.acceptor().accepted_ballot() == Some(*ballot))
    };
    let mut regions: Vec<Region> =
        earlier.filter(is_held).map(|ballot| accepted(decree, ballot)).into_iter().collect();
    regions.push(match voters(decree, latest).len() >= decree.quorums.phase_2 {
        true => accepted(decree, latest),
        false => promised(decree, latest),
    });
    regions.retain(|region| !region.members.is_empty());
    // Two regions with the same members show no overlap worth pointing out.
    if matches!(regions.as_slice(), [earlier, latest] if earlier.members == latest.members) {
        regions.remove(0);
    }
    regions
}

fn voters(decree: &Decree, ballot: Ballot) -> NodeSet {
    decree.votes().filter(|(it, _)| it.ballot == ballot).last().map_or(NodeSet::EMPTY, |(_, by)| by)
}

fn accepted(decree: &Decree, ballot: Ballot) -> Region {
    region(decree, voters(decree, ballot), ballot, word!(decree.lang, "accepted", "已接受"))
}

fn promised(decree: &Decree, ballot: Ballot) -> Region {
    let has_promised =
        |id: &_| decree.moment.state(*id).is_some_and(|it| it.acceptor().promised == Some(ballot));
    let members = decree.acceptors.iter().filter(has_promised).collect();
    region(decree, members, ballot, word!(decree.lang, "promised", "已承诺"))
}

fn region(decree: &Decree, members: NodeSet, ballot: Ballot, verb: &str) -> Region {
    let name = decree.name(ballot);
    let members = members.iter().map(Address::Node).collect();
    Region { members, label: Label::or(format!("{verb} {name}"), name), tone: ballot_tone(ballot) }
}
