//! Membership changes beside the `raft` crate.
//!
//! That crate uses a configuration once it is applied, and the paper as soon as it is appended. The two agree whenever no
//! change is in flight, so a schedule repairs all faults before a change and compares both clusters after it. The faults
//! in between then test the quorums of each new configuration. A second test starts both inside joint consensus.

use std::sync::Arc;

use lamplight_raft::protocol::{Configuration, Payload, Record};
use protobuf::Message as _;
use raft::eraftpb::{
    ConfChangeSingle, ConfChangeTransition, ConfChangeType, ConfChangeV2, ConfState, Entry, EntryType,
};

use super::*;

pub(super) fn their_ids(nodes: NodeSet) -> Vec<u64> {
    nodes.iter().map(|node| u64::from(node.0) + 1).collect()
}

fn our_ids(ids: &[u64]) -> NodeSet {
    ids.iter().map(|id| NodeId(*id as u16 - 1)).collect()
}

/// Applies the configuration changes among committed entries, once each, and stores the result.
pub(super) fn apply_changes(process: &mut RawNode<MemStorage>, committed: &[Entry], applied: &mut u64) {
    for entry in committed {
        if entry.get_entry_type() == EntryType::EntryConfChangeV2 && entry.index > *applied {
            let state =
                process.apply_conf_change(&ConfChangeV2::parse_from_bytes(&entry.data).unwrap()).unwrap();
            process.store().wl().set_conf_state(state);
            *applied = entry.index;
        }
    }
}

pub(super) fn draw_change(nodes: u16, draw: &mut impl FnMut(u32) -> u32) -> Operation {
    let node = NodeId(draw(nodes.into()) as u16);
    match draw(5) {
        0 => Operation::AddLearner { node },
        1 => Operation::AddVoter { node },
        2 => Operation::RemoveServer { node },
        _ => Operation::ChangeVoters { voters: (0..nodes).filter(|_| draw(3) > 0).map(NodeId).collect() },
    }
}

/// Their form of the step from one configuration to the next. An empty change leaves joint consensus.
fn their_change(from: &Configuration, to: &Configuration) -> ConfChangeV2 {
    let mut change = ConfChangeV2::default();
    if from.is_joint() {
        return change;
    }
    if to.is_joint() {
        change.set_transition(ConfChangeTransition::Explicit);
    }
    for (kind, nodes) in [
        (ConfChangeType::AddNode, to.voters.without(from.voters)),
        (ConfChangeType::AddLearnerNode, to.learners.without(from.learners)),
        (ConfChangeType::RemoveNode, from.members().without(to.voters.union(to.learners))),
    ] {
        for node_id in their_ids(nodes) {
            change.mut_changes().push(ConfChangeSingle { change_type: kind, node_id, ..Default::default() });
        }
    }
    change
}

impl Pair {
    /// Repairs all faults and has the leader make a change. Returns the number of configuration entries.
    pub(super) fn change_members(&mut self, operation: Operation) -> u64 {
        self.connections = Connections { groups: vec![0; usize::from(self.ours.nodes)], cut: Vec::new() };
        for id in 0..self.ours.nodes {
            if self.ours.processes[usize::from(id)].is_none() {
                self.ours.start(id);
                self.theirs.start(id);
            }
        }
        self.settle();
        let processes = || self.ours.processes.iter().flatten();
        let Some(leader) =
            processes().find(|process| process.is_ready() && process.transferring_to().is_none())
        else {
            return 0;
        };
        let (id, term, voters) = (leader.id(), leader.term(), self.configuration.voters);
        let newcomers = match &operation {
            Operation::ChangeVoters { voters } if voters.contains(&id) => voters.clone(),
            Operation::AddVoter { .. } => Vec::new(),
            Operation::AddLearner { node } | Operation::RemoveServer { node } if *node != id => Vec::new(),
            // Theirs keeps leading after it is removed.
            _ => return 0,
        };
        if processes().any(|process| process.term() > term) || self.ours.explained.is_some() {
            return 0;
        }
        // They add one learner for each entry.
        let learners = newcomers
            .into_iter()
            .filter(|node| !voters.contains(*node))
            .map(|node| Operation::AddLearner { node });
        learners.chain([operation]).map(|operation| self.operate(id.0, operation)).sum()
    }

    /// Gives ours the operation, and proposes to theirs each configuration that ours appends.
    fn operate(&mut self, leader: u16, operation: Operation) -> u64 {
        let log = |pair: &Pair| pair.ours.processes[usize::from(leader)].as_ref().unwrap().log().clone();
        let first = log(self).last_index() + 1;
        self.ours(leader, Input::Operation(operation));
        self.settle();
        for (_, entry) in log(self).iter_from(first) {
            let Payload::Configuration(next) = &entry.payload else { panic!("unexpected entry {entry:?}") };
            let change = their_change(&self.configuration, next);
            self.theirs(leader, |process| process.propose_conf_change(vec![], change).unwrap());
            self.settle();
            self.configuration = **next;
        }
        assert!(!self.configuration.is_joint());
        for node in self.configuration.members().iter() {
            let ours = self.ours.processes[node.index()].as_ref().unwrap().configuration();
            let theirs =
                self.theirs.processes[node.index()].as_ref().unwrap().raft.prs().conf().to_conf_state();
            let theirs = [&theirs.voters, &theirs.voters_outgoing, &theirs.learners].map(|ids| our_ids(ids));
            assert_eq!([ours.voters, ours.old_voters, ours.learners], theirs, "{node}");
        }
        log(self).last_index() + 1 - first
    }
}

#[test]
fn both_agree_through_membership_changes() {
    let mut tally = Tally::default();
    for seed in FIXED_SCHEDULES..FIXED_SCHEDULES + 500 {
        run_schedule(seed, &mut tally);
    }
    println!("{tally:?}");
    assert!(tally.schedules - tally.explained.values().sum::<u32>() >= 300, "{tally:?}");
    assert!(tally.configurations > 2_000 && tally.elections > 500, "the schedules are too dull: {tally:?}");
}

/// Every node starts with the same joint configuration, and some of them can reach a candidate.
#[test]
fn both_need_the_same_servers_during_joint_consensus() {
    const NODES: u16 = 6;
    let mut random = Pcg64Mcg::seed_from_u64(1);
    let mut draw_set = || (0..NODES).filter(|_| random.next_u32() % 5 < 3).map(NodeId).collect::<NodeSet>();
    let (mut won, mut lost) = (0, 0);
    for seed in 0..600 {
        let (old_voters, reachable) = (draw_set(), draw_set());
        let mut joint = Configuration::new(draw_set(), draw_set().without(old_voters));
        joint.old_voters = old_voters;
        let Some(candidate) = joint.all_voters().iter().find(|node| reachable.contains(*node)) else {
            continue;
        };
        if joint.voters.is_empty() || old_voters.is_empty() {
            continue;
        }
        let mut pair = Pair::new(NODES, options(seed % 2 == 0, true), seed);
        pair.configuration = joint;
        for id in 0..NODES {
            let entry = Arc::new(ours::Entry { term: 1, payload: Payload::Configuration(Box::new(joint)) });
            let records = [Record::HardState { term: 1, voted_for: None }, Record::Entry { index: 1, entry }];
            pair.ours.disks[usize::from(id)].extend(records);
            pair.ours.start(id);
            {
                let mut disk = pair.theirs.disks[usize::from(id)].wl();
                disk.mut_hard_state().term = 1;
                disk.append(&[Entry { term: 1, index: 1, ..Default::default() }]).unwrap();
                let state = ConfState::from((their_ids(joint.voters), their_ids(joint.learners)));
                disk.set_conf_state(ConfState { voters_outgoing: their_ids(old_voters), ..state });
            }
            pair.theirs.start(id);
            pair.connections.groups[usize::from(id)] = reachable.contains(NodeId(id)).into();
        }
        pair.stand(candidate.0);
        // Ours goes on to C_new, so only the commit of the first no-op entry is compared.
        let [ours, theirs] = [pair.ours.view(candidate.0), pair.theirs.view(candidate.0)]
            .map(|view| view.unwrap().commit >= 2);
        assert_eq!(ours, theirs, "{candidate} reaches {reachable:?} in {joint:?}");
        *(if ours { &mut won } else { &mut lost }) += 1;
    }
    assert!(won > 100 && lost > 100, "{won} elections won, {lost} lost");
}
