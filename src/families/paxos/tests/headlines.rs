//! An independent reading of a run, against which the conformance suite checks each headline.

use std::collections::{BTreeMap, BTreeSet};

use lamplight_paxos::protocol::Ballot;
use lamplight_paxos::protocol::multi::Role as Leading;
use lamplight_paxos::protocol::multi::{self, MultiPaxos};
use lamplight_paxos::protocol::synod::{self, Synod};
use lamplight_paxos::scene as paxos;
use lamplight_protocol::NodeId;
use lamplight_scene::scenario::json;
use lamplight_scene::{Lang, Portray};
use lamplight_sim::{Cluster, Recording};
use lamplight_testkit::headlines::{Reading, running, unless};
use lamplight_testkit::narration::unknown_node;

type Votes = BTreeMap<(Ballot, String), BTreeSet<NodeId>>;

/// Who accepted which proposal.
#[derive(Default)]
pub(crate) struct SynodHeard {
    /// By the messages that acceptors sent.
    sent: Votes,
    /// By the acceptors' state after each step. This includes acceptances that were never sent.
    held: Votes,
}

/// The values that a phase 2 quorum has accepted under one ballot.
fn with_quorum<'a>(votes: &'a Votes, cluster: &Cluster<Synod>) -> BTreeSet<&'a str> {
    let setup = cluster.setup();
    let needed = usize::from(setup.options.quorums(setup.nodes).phase_2);
    votes.iter().filter(|(_, who)| who.len() >= needed).map(|((_, value), _)| value.as_str()).collect()
}

impl Reading<Synod> for SynodHeard {
    const SHOWN_FACTS: &'static [&'static str] = &["promised", "highest_ballot"];

    fn hear(heard: &mut SynodHeard, from: NodeId, _: NodeId, message: &synod::Message) {
        if let synod::Message::Accepted(proposal) = message {
            heard.sent.entry((proposal.ballot, proposal.value.to_string())).or_default().insert(from);
        }
    }

    fn see(heard: &mut SynodHeard, cluster: &Cluster<Synod>) {
        for (id, node) in (0..).map(NodeId).zip(cluster.nodes()) {
            if let Some(proposal) = node.as_ref().and_then(|node| node.acceptor().accepted.as_ref()) {
                heard.held.entry((proposal.ballot, proposal.value.to_string())).or_default().insert(id);
            }
        }
    }

    fn violation_fault(
        violation: &synod::Violation,
        cluster: &Cluster<Synod>,
        heard: &SynodHeard,
    ) -> Option<&'static str> {
        use synod::Violation as V;
        let is_chosen =
            |proposal: &synod::Proposal| with_quorum(&heard.held, cluster).contains(&*proposal.value);
        match violation {
            V::Agreement { first, second } => {
                unless(is_chosen(first) && is_chosen(second), "one is not chosen")
            }
            V::P2c { chosen, .. } => unless(is_chosen(chosen), "it is not chosen"),
            V::LearnedOnlyIfChosen { proposal, .. } => {
                unless(!with_quorum(&heard.sent, cluster).contains(&*proposal.value), "it is chosen")
            }
            _ => None,
        }
    }

    fn fault(
        headline: &<Synod as Portray>::Headline,
        cluster: &Cluster<Synod>,
        heard: &SynodHeard,
    ) -> Option<&'static str> {
        use paxos::synod::headline::Headline as H;
        let (announced, held) = (with_quorum(&heard.sent, cluster), with_quorum(&heard.held, cluster));
        let is_chosen = |value: &str| unless(held.contains(value), "no quorum has accepted it");
        let up = || cluster.nodes().iter().flatten();
        let learners =
            |value: &str| up().filter_map(Synod::chosen).filter(|known| &*known.value == value).count();
        let accepted = up().any(|node| node.acceptor().accepted.is_some());
        // The fact `chosen` of the cluster.
        if cluster.monitor().chosen().is_some_and(|chosen| is_chosen(&chosen.value).is_some()) {
            return Some("the monitor calls a value chosen that no quorum has accepted");
        }
        match headline {
            H::TwoChosen(first, second) => is_chosen(first).or(is_chosen(second)),
            _ if announced.len() > 1 => Some("two values are chosen"),
            H::Chosen { value, learned, .. } => {
                is_chosen(value).or(unless(learners(value) == *learned, "another number knows"))
            }
            H::ChosenUnknown(value) => is_chosen(value).or(unless(learners(value) == 0, "a node knows")),
            _ if !announced.is_empty() => Some("a value is chosen"),
            H::Preparing { proposer, ballot, .. } => unless(
                cluster.node(*proposer)?.acceptor().promised.is_none_or(|own| own.round + 9 >= ballot.round),
                "that is old",
            ),
            H::Proposing { proposal, acceptances, .. } => {
                let who =
                    heard.held.get(&(proposal.ballot, proposal.value.to_string())).map_or(0, BTreeSet::len);
                unless(usize::from(*acceptances) <= who, "fewer have accepted it")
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
    const SHOWN_FACTS: &'static [&'static str] = &["applied", "promised", "leader"];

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

/// n1 reuses ballot 1.n1 after a restart. One acceptor of three accepts v1 under it, and the two others accept v2.
#[test]
fn a_reused_ballot_chooses_only_the_value_that_a_quorum_accepted() {
    let file = include_str!("field/sentence-same-ballot.json");
    let mut run = lamplight_testkit::open::<Synod>(file);
    run.seek(57);
    let sentences = run.sentences(1, 57, Lang::En);
    let text = sentences.iter().map(|sentence| sentence.text.as_str()).collect::<Vec<_>>().join("\n");
    assert!(text.contains("n1 forgot its last ballot when it restarted and reuses 1.n1."), "{text}");
    assert!(text.contains("1.n1 v1 and 1.n1 v2 were proposed with the same ballot"), "{text}");
    assert_eq!(unknown_node(&text, 4), None);
    assert_eq!(unknown_node("n1 picks ballot 1.n1, higher than 0.n65536.", 4), Some("n65536"));
    assert!(!text.contains("Agreement is violated"), "{text}");

    let scenario = json::read::<Synod>(file).unwrap();
    let mut recording = Recording::new(scenario.setup.clone(), scenario.seed);
    recording.record_until(u64::MAX, 57).unwrap();
    let headline = Synod::headline_text(&Synod::headline(recording.head()), &Lang::En);
    assert!(headline.starts_with("“v2” is chosen"), "{headline}");
}
