//! An independent reading of a run, against which the conformance suite checks each headline.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use lamplight_protocol::key_value::Store;
use lamplight_protocol::{NodeId, NodeSet};
use lamplight_raft::Server;
use lamplight_raft::protocol::message::AppendResult;
use lamplight_raft::protocol::{ClusterId, Message, Role, majority};
use lamplight_raft::scene::headline::Headline as H;
use lamplight_scene::Portray;
use lamplight_scene::scenario::Presets;
use lamplight_sim::{Cluster, Recording};
use lamplight_testkit::headlines::{Reader, Reading, running, unless};

#[derive(Default)]
pub(crate) struct RaftHeard {
    /// Who spoke as the leader of a term. Each cluster counts its own terms.
    leaders: BTreeMap<(ClusterId, u64), NodeId>,
    /// Who gave its vote to whom, by term.
    votes: BTreeMap<(u64, NodeId), BTreeSet<NodeId>>,
    /// Up to where each node has confirmed that its log agrees with a leader's.
    confirmed: BTreeMap<NodeId, u64>,
}

impl Reading<Server> for RaftHeard {
    const SHOWN_FACTS: &'static [&'static str] = &["term", "voted_for", "commit_index", "last_applied"];

    fn hear(heard: &mut RaftHeard, from: NodeId, to: NodeId, message: &Message<Store>) {
        use Message as M;
        let cluster = message.cluster();
        match message.content() {
            M::AppendEntries(append) => drop(heard.leaders.insert((cluster, append.term), from)),
            M::InstallSnapshot(install) => drop(heard.leaders.insert((cluster, install.term), from)),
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

    fn fault(headline: &H, cluster: &Cluster<Server>, heard: &RaftHeard) -> Option<&'static str> {
        let nodes = cluster.nodes().len();
        // A headline reports a node's own commitIndex and vote count. Only the rules make those agree with the other nodes.
        let is_broken = cluster.setup().options.break_rules != Default::default();
        let able: NodeSet = running(cluster).filter(|(_, node)| !node.is_out()).map(|(id, _)| id).collect();
        let count = |voters: NodeSet| voters.iter().filter(|voter| able.contains(*voter)).count();
        let is_enough = |voters: NodeSet| voters.is_empty() || count(voters) >= majority(voters.len());
        let halves = || {
            able.iter()
                .map(|id| cluster.node(id).unwrap().configuration())
                .map(|known| [known.voters, known.old_voters])
        };
        let has_quorum = halves().any(|halves| halves.into_iter().all(is_enough));
        let is_fixed = cluster.nodes().iter().flatten().all(|node| node.configuration_index() == 0);
        let leads = |node: &Server| node.role() == Role::Leader;
        let leaders = || running(cluster).filter(|(_, node)| leads(node) && !node.is_out());
        match headline {
            H::Starting => unless(cluster.now_us() == 0, "they have had time to start"),
            H::TooFew { able: told, nodes: of, majority: needed } => {
                let is_half = |voters: NodeSet| (count(voters), usize::from(voters.len())) == (*told, *of);
                let is_counted = if able.is_empty() { *told == 0 } else { halves().flatten().any(is_half) };
                unless(!has_quorum && is_counted && told < needed, "enough can")
            }
            H::TwoClusters { old, new } => {
                let (old, new) = (cluster.node(*old)?, cluster.node(*new)?);
                unless(leads(old) && leads(new), "one of them does not lead")
                    .or(unless(old.cluster() < new.cluster(), "the second cluster is not the later one"))
            }
            _ if !has_quorum => Some("a majority is missing"),
            H::LeadsJoint { leader, old, new } => {
                let known = cluster.node(*leader)?.configuration();
                unless(leaders().map(|(id, _)| id).eq([*leader]), "it is not the only leader").or(unless(
                    (known.old_voters, known.voters) == (*old, *new),
                    "its configuration is another",
                ))
            }
            H::StandsJoint { candidate, pre_vote: false, old, new } if !is_broken => {
                let given =
                    heard.votes.get(&(cluster.node(*candidate)?.term(), *candidate)).map_or(0, BTreeSet::len);
                unless(leaders().next().is_none(), "somebody leads").or(unless(
                    usize::from(old.count.max(new.count)) <= given + 1,
                    "fewer have given their vote",
                ))
            }
            H::StandsJoint { .. } | H::StandsAsNonVoter { .. } => {
                unless(leaders().next().is_none(), "somebody leads")
            }
            H::Leads { leader, term, commit, former } => {
                let node = cluster.node(*leader)?;
                let others: Vec<NodeId> = leaders().map(|(id, _)| id).filter(|id| id != leader).collect();
                let holders = (0..nodes as u16).map(NodeId).filter(|id| {
                    heard.confirmed.get(id).is_some_and(|index| index >= commit)
                        || heard.leaders.values().any(|other| other == id)
                });
                // After a change, a commit may date from a configuration with a single voter.
                let needed = if is_fixed { majority(node.configuration().voters.len()) } else { 1 };
                unless(leads(node) && node.term() == *term, "it does not lead in that term")
                    .or(unless(
                        is_broken
                            || heard
                                .leaders
                                .get(&(node.cluster(), *term))
                                .is_none_or(|other| other == leader),
                        "another one spoke as leader",
                    ))
                    .or(unless(node.commit_index() == *commit, "its commitIndex is another"))
                    .or(unless(others == *former, "others believe that they lead"))
                    .or(unless(
                        leaders().all(|(_, other)| other.term() <= *term),
                        "another one leads in a later term",
                    ))
                    .or(unless(
                        is_broken || *commit == 0 || holders.count() >= needed,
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
    let preset = Server::preset("calm").unwrap();
    let mut recording = Recording::new(Arc::new((preset.setup)()), preset.seed);
    recording.record_until(400_000, u32::MAX).unwrap();
    let mut reader = Reader { heard: RaftHeard::default(), false_ones: Vec::new() };
    recording.run_on(&mut recording.at(0), recording.steps(), &mut reader);
    let H::Leads { leader, term, commit, former } = Server::headline(recording.head()) else {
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
