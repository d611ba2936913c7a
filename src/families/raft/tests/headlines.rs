//! An independent reading of a run, against which the conformance suite checks each headline.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use lamplight_protocol::NodeId;
use lamplight_raft::protocol::message::AppendResult;
use lamplight_raft::protocol::{self as raft, Raft, Role, majority};
use lamplight_scene::Portray;
use lamplight_scene::scenario::Presets;
use lamplight_sim::{Cluster, Recording};
use lamplight_testkit::headlines::{Reader, Reading, running, unless};

#[derive(Default)]
pub(crate) struct RaftHeard {
    /// Who spoke as the leader of a term.
    leaders: BTreeMap<u64, NodeId>,
    /// Who gave its vote to whom, by term.
    votes: BTreeMap<(u64, NodeId), BTreeSet<NodeId>>,
    /// Up to where each node has confirmed that its log agrees with a leader's.
    confirmed: BTreeMap<NodeId, u64>,
}

impl Reading<Raft> for RaftHeard {
    const SHOWN_FACTS: &'static [&'static str] = &["term", "voted_for", "commit_index", "last_applied"];

    fn hear(heard: &mut RaftHeard, from: NodeId, to: NodeId, message: &raft::Message) {
        use raft::Message as M;
        match message {
            M::AppendEntries(append) => drop(heard.leaders.insert(append.term, from)),
            M::InstallSnapshot(install) => drop(heard.leaders.insert(install.term, from)),
            M::RequestVoteResponse { term, vote_granted: true } => {
                heard.votes.entry((*term, to)).or_default().insert(from);
            }
            M::AppendEntriesResponse { result: AppendResult::Matched { match_index }, .. } => {
                let confirmed = heard.confirmed.entry(from).or_default();
                *confirmed = (*confirmed).max(*match_index);
            }
            _ => {}
        }
    }

    fn fault(
        headline: &<Raft as Portray>::Headline,
        cluster: &Cluster<Raft>,
        heard: &RaftHeard,
    ) -> Option<&'static str> {
        use lamplight_raft::scene::headline::Headline as H;
        let nodes = cluster.nodes().len();
        // A headline reports a node's own commitIndex and vote count. Only the rules make those agree with the other nodes.
        let is_broken = cluster.setup().options.break_rules != Default::default();
        let able = running(cluster).filter(|(_, node)| !node.is_out()).count();
        let leads = |node: &Raft| node.role() == Role::Leader;
        let leaders = || running(cluster).filter(|(_, node)| leads(node) && !node.is_out());
        match headline {
            H::Starting => unless(cluster.now_us() == 0, "they have had time to start"),
            H::TooFew { able: told, .. } => {
                unless(*told == able && able < majority(nodes as u16), "enough can")
            }
            _ if able < majority(nodes as u16) => Some("a majority is missing"),
            H::Leads { leader, term, commit, former } => {
                let node = cluster.node(*leader)?;
                let others: Vec<NodeId> = leaders().map(|(id, _)| id).filter(|id| id != leader).collect();
                let holders = (0..nodes as u16).map(NodeId).filter(|id| {
                    heard.confirmed.get(id).is_some_and(|index| index >= commit)
                        || heard.leaders.values().any(|other| other == id)
                });
                unless(leads(node) && node.term() == *term, "it does not lead in that term")
                    .or(unless(
                        is_broken || heard.leaders.get(term).is_none_or(|other| other == leader),
                        "another one spoke as leader",
                    ))
                    .or(unless(node.commit_index() == *commit, "its commitIndex is another"))
                    .or(unless(others == *former, "others believe that they lead"))
                    .or(unless(
                        leaders().all(|(_, other)| other.term() <= *term),
                        "another one leads in a later term",
                    ))
                    .or(unless(
                        is_broken || *commit == 0 || holders.count() >= majority(nodes as u16),
                        "no majority holds that much",
                    ))
            }
            H::Stands { candidate, in_advance, votes, .. } => {
                let term = cluster.node(*candidate)?.term();
                let given = heard.votes.get(&(term, *candidate)).map_or(0, BTreeSet::len);
                unless(leaders().next().is_none(), "somebody leads").or(unless(
                    *in_advance || is_broken || *votes <= given + 1,
                    "fewer have given their vote",
                ))
            }
            H::NoLeader => unless(leaders().next().is_none(), "somebody leads"),
        }
    }
}

/// A reading that agrees with everything would be worth nothing.
#[test]
fn a_false_headline_is_found() {
    use lamplight_raft::scene::headline::Headline as H;
    let preset = Raft::preset("calm").unwrap();
    let mut recording = Recording::new(Arc::new((preset.setup)()), preset.seed);
    recording.record_until(400_000, u32::MAX).unwrap();
    let mut reader = Reader { heard: RaftHeard::default(), false_ones: Vec::new() };
    recording.run_on(&mut recording.at(0), recording.steps(), &mut reader);
    let H::Leads { leader, term, commit, former } = Raft::headline(recording.head()) else {
        panic!("nobody leads")
    };
    let other = NodeId((leader.0 + 1) % 5);
    for wrong in [
        H::NoLeader,
        H::TooFew { able: 2, nodes: 5, majority: 3 },
        H::Leads { leader: other, term, commit, former: former.clone() },
        H::Leads { leader, term: term + 1, commit, former: former.clone() },
        H::Leads { leader, term, commit: commit + 50, former },
        H::Leads { leader, term, commit, former: vec![other] },
    ] {
        assert!(RaftHeard::fault(&wrong, recording.head(), &reader.heard).is_some(), "{wrong:?}");
    }
}
