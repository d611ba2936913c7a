//! An independent reading of a run, against which the conformance suite checks each headline.

use std::collections::{BTreeMap, BTreeSet};

use lamplight_paxos::protocol::Ballot;
use lamplight_paxos::protocol::multi::Role as Leading;
use lamplight_paxos::protocol::multi::{self, MultiPaxos};
use lamplight_paxos::protocol::synod::{self, Synod};
use lamplight_paxos::scene as paxos;
use lamplight_protocol::NodeId;
use lamplight_scene::Portray;
use lamplight_sim::Cluster;
use lamplight_testkit::headlines::{Reading, running, unless};

/// Who has said that it accepted what under a ballot.
#[derive(Default)]
pub(crate) struct SynodHeard(BTreeMap<(Ballot, String), BTreeSet<NodeId>>);

impl Reading<Synod> for SynodHeard {
    fn hear(heard: &mut SynodHeard, from: NodeId, _: NodeId, message: &synod::Message) {
        if let synod::Message::Accepted(proposal) = message {
            let vote = (proposal.ballot, proposal.value.to_string());
            heard.0.entry(vote).or_default().insert(from);
        }
    }

    fn fault(
        headline: &<Synod as Portray>::Headline,
        cluster: &Cluster<Synod>,
        heard: &SynodHeard,
    ) -> Option<&'static str> {
        use paxos::synod::headline::Headline as H;
        let setup = cluster.setup();
        let needed = usize::from(setup.options.quorums(setup.nodes).phase_2);
        let said = |value: &String, least: usize| {
            heard.0.iter().any(|((_, other), who)| other == value && who.len() >= least)
        };
        let chosen: BTreeSet<&String> =
            heard.0.iter().filter(|(_, who)| who.len() >= needed).map(|((_, value), _)| value).collect();
        let up = || cluster.nodes().iter().flatten();
        let accepted = up().any(|node| node.acceptor().accepted.is_some());
        match headline {
            H::TwoChosen(first, second) => {
                unless(said(first, needed) && said(second, needed), "they are not")
            }
            H::Chosen { value, learned, .. } => {
                unless(said(value, needed.saturating_sub(1)), "no quorum has said that it accepted it").or(
                    unless(
                        up().filter(|node| node.chosen().is_some()).count() == *learned,
                        "another number knows",
                    ),
                )
            }
            // What is on a disk may not be said yet.
            H::ChosenUnknown(_) => unless(up().all(|node| node.chosen().is_none()), "somebody knows"),
            _ if !chosen.is_empty() => Some("a value is chosen"),
            H::Preparing { proposer, ballot, .. } => unless(
                cluster.node(*proposer)?.acceptor().promised.is_none_or(|own| own.round + 9 >= ballot.round),
                "that is old",
            ),
            H::Proposing { proposal, acceptances, .. } => {
                let who =
                    heard.0.get(&(proposal.ballot, proposal.value.to_string())).map_or(0, BTreeSet::len);
                unless(usize::from(*acceptances) <= who + 1, "fewer have said so")
            }
            H::Begins(_) | H::Compete(_) => None,
            H::Left { value, holders } => {
                let holds = |id: &NodeId| {
                    let held = cluster.node(*id).and_then(|node| node.acceptor().accepted.as_ref());
                    held.is_some_and(|held| held.value.to_string() == *value)
                };
                unless(!holders.is_empty() && holders.iter().all(holds), "they do not hold it")
            }
            H::Nothing { all_run } => unless(!accepted, "a value was accepted").or(unless(
                *all_run == cluster.nodes().iter().all(Option::is_some),
                "it is the other way round",
            )),
        }
    }
}

/// Who spoke as the leader under a ballot.
#[derive(Default)]
pub(crate) struct MultiHeard(BTreeMap<Ballot, NodeId>);

impl Reading<MultiPaxos> for MultiHeard {
    fn hear(heard: &mut MultiHeard, from: NodeId, _: NodeId, message: &multi::Message) {
        if let multi::Message::Heartbeat { ballot, .. } = message {
            heard.0.insert(*ballot, from);
        }
    }

    fn fault(
        headline: &<MultiPaxos as Portray>::Headline,
        cluster: &Cluster<MultiPaxos>,
        heard: &MultiHeard,
    ) -> Option<&'static str> {
        use paxos::multi::headline::Headline as H;
        let leaders = || running(cluster).filter(|(_, node)| matches!(node.role(), Leading::Leading(_)));
        match headline {
            H::Starting => unless(cluster.now_us() == 0, "they have had time to start"),
            H::TooFew { able, needed } => unless(*able < usize::from(*needed), "enough can"),
            H::Leads { leader, ballot, applied, former, .. } => {
                let others: Vec<NodeId> = leaders().map(|(id, _)| id).filter(|id| id != leader).collect();
                unless(
                    ballot.node == *leader && heard.0.get(ballot).is_none_or(|other| other == leader),
                    "it is another's ballot",
                )
                .or(unless(leaders().any(|(id, _)| id == *leader), "it does not lead"))
                .or(unless(others == *former, "others believe that they lead"))
                .or(unless(cluster.node(*leader)?.applied() == *applied, "it has applied something else"))
            }
            H::Prepares { .. } | H::NoLeader => unless(leaders().next().is_none(), "somebody leads"),
        }
    }
}
