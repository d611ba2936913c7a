//! An independent reading of a run, against which the conformance suite checks each headline.

use std::collections::{BTreeMap, BTreeSet};

use lamplight_commit::protocol::node::{Node, Variant};
use lamplight_commit::protocol::{self as commit, BranchState, Duty, Outcome, Phase, TransactionId};
use lamplight_commit::scene as atomic_commit;
use lamplight_commit::scene::Drawn;
use lamplight_commit::scene::headline::Headline;
use lamplight_protocol::NodeId;
use lamplight_scene::Portray;
use lamplight_sim::Cluster;
use lamplight_testkit::headlines::{Reading, unless};

/// What sites have said of transactions.
#[derive(Default)]
pub(crate) struct CommitHeard {
    votes: BTreeMap<TransactionId, BTreeSet<NodeId>>,
    decided: BTreeMap<TransactionId, Outcome>,
}

impl<V: Drawn> Reading<Node<V>> for CommitHeard {
    const SHOWN_FACTS: &'static [&'static str] = &["starts"];

    fn hear(heard: &mut CommitHeard, from: NodeId, _: NodeId, message: &commit::Message) {
        match message {
            // The coordinator counts a site that gives up during the vote as voting no.
            commit::Message::Vote { transaction, .. } | commit::Message::GaveUp { transaction, .. } => {
                heard.votes.entry(*transaction).or_default().insert(from);
            }
            commit::Message::Decision { transaction, outcome, .. } if from == commit::COORDINATOR => {
                heard.decided.insert(*transaction, *outcome);
            }
            _ => {}
        }
    }

    fn fault(
        headline: &<Node<V> as Portray>::Headline,
        cluster: &Cluster<Node<V>>,
        heard: &CommitHeard,
    ) -> Option<&'static str> {
        let nodes = Vec::from_iter(cluster.nodes().iter().map(Option::as_ref));
        fault(
            headline,
            &nodes,
            heard,
            V::settings(&cluster.setup().options).break_rules != Default::default(),
        )
    }
}

fn fault<V: Variant>(
    headline: &Headline,
    nodes: &[Option<&Node<V>>],
    heard: &CommitHeard,
    is_broken: bool,
) -> Option<&'static str> {
    use atomic_commit::headline::{Absence, Headline as H};
    let coordinator = nodes[0];
    let coordinates = coordinator.is_some_and(|node| node.duty() == Duty::TakesPart);
    let prepared = |t: TransactionId| doubtful(nodes).filter(|other| *other == t).count();
    match headline {
        H::Absent { why, in_doubt, .. } => unless(!coordinates, "it coordinates")
            .or(unless((*why == Absence::Down) == coordinator.is_none(), "it is the other way round"))
            .or(in_doubt.and_then(|(t, count)| {
                unless(count == prepared(t) && count > 0, "another number is in doubt")
            })),
        _ if !coordinates => Some("the coordinator is absent"),
        H::Open { transaction, phase, votes, .. } => {
            let said = heard.votes.get(transaction).map_or(0, BTreeSet::len);
            // With a rule broken, a coordinator can reverse a decision or reuse a transaction's name.
            let decided = heard.decided.get(transaction).filter(|_| !is_broken);
            let mut open = coordinator?.coordinator()?.transactions();
            if !open.any(|(other, book)| other == *transaction && book.phase == *phase) {
                return Some("the coordinator is in another phase");
            }
            let is_told = |outcome: &Outcome| decided.is_none_or(|told| told == outcome);
            unless(*votes <= said, "fewer have voted").or(match phase {
                Phase::Completing(outcome) => unless(is_told(outcome), "something else was told"),
                Phase::Working | Phase::Voting => unless(decided.is_none(), "it is decided"),
                _ => None,
            })
        }
        H::Untold(count) => unless(doubtful(nodes).count() == *count, "another number is in doubt"),
        H::Idle { down, .. } => unless(doubtful(nodes).next().is_none(), "somebody is in doubt")
            .or(unless(nodes.iter().filter(|node| node.is_none()).count() == *down, "others run")),
    }
}

/// The transactions that sites are prepared for without an outcome, once for each site.
fn doubtful<V: Variant>(nodes: &[Option<&Node<V>>]) -> impl Iterator<Item = TransactionId> {
    let sites = nodes.iter().flatten().filter_map(|node| node.site());
    let is_prepared = |state: BranchState| matches!(state, BranchState::Prepared | BranchState::PreCommitted);
    sites.flat_map(move |site| {
        site.branches().filter(move |(_, branch)| is_prepared(branch.state)).map(|(t, _)| t)
    })
}
