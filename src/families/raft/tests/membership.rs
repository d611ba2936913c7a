//! The edge cases of membership changes, leases and follower reads, one step at a time.

use lamplight_protocol::{ClientId, NodeId, NodeSet, RequestId};
use lamplight_raft::protocol::{
    Answer, Configuration, Input, Operation, Options, ReadPolicy, Reason, Refusal, Timer,
};

use crate::group::{Net, Sum, set};

fn voters(nodes: &[u16]) -> Input<Sum> {
    Input::Operation(Operation::ChangeVoters { voters: set(nodes).iter().collect() })
}

fn learner(node: u16) -> Input<Sum> {
    Input::Operation(Operation::AddLearner { node: NodeId(node) })
}

/// n1 has appended C_old,new from {n1, n2, n3} to {n1, n4, n5}, and its messages are in flight.
fn entering_joint_consensus() -> Net {
    let mut net = Net::new(&[0, 1, 2], |_| {});
    net.step(0, voters(&[0, 3, 4]));
    net.deliver_until(|net| net.node(0).configuration().is_joint());
    net
}

#[test]
fn joint_consensus_needs_both_majorities_for_commits_reads_and_check_quorum() {
    for isolated in [[1, 2], [3, 4]] {
        let mut net = entering_joint_consensus();
        net.isolated = set(&isolated);
        assert_eq!((net.add(0, 1), net.read(0)), (None, None));
        assert!(net.node(0).configuration().is_joint());
        for _ in 0..2 {
            net.heartbeat(0);
            net.run(0, Input::Timer(Timer::CheckQuorum));
        }
        assert!(!net.node(0).is_leader());
    }
}

#[test]
fn the_next_leader_finishes_a_joint_configuration() {
    let mut net = entering_joint_consensus();
    net.deliver_until(|net| (1..5).all(|node| net.node(node).configuration().is_joint()));
    net.isolated = set(&[0]);
    net.time_out(3);
    assert_eq!(net.node(3).committed_configuration().1, &Configuration::new(set(&[0, 3, 4]), NodeSet::EMPTY));
    net.heartbeat(3);
    assert!(!net.hosts[1].has_election_timer, "a removed server learns of its removal");
}

#[test]
fn an_overwritten_configuration_is_rolled_back() {
    let mut net = entering_joint_consensus();
    net.isolated = set(&[0]);
    net.time_out(1);
    net.isolated = NodeSet::EMPTY;
    net.heartbeat(1);
    assert_eq!(net.node(0).configuration(), &Configuration::new(set(&[0, 1, 2]), set(&[3, 4])));
}

#[test]
fn a_learner_counts_only_after_its_promotion() {
    let mut net = Net::new(&[0, 1], |_| {});
    net.run(0, learner(2));
    net.isolated = set(&[1]);
    assert_eq!((net.add(0, 1), net.hosts[2].has_election_timer), (None, false));
    net.isolated = NodeSet::EMPTY;
    (0..2).for_each(|_| net.heartbeat(0));
    net.run(0, Input::Operation(Operation::AddVoter { node: NodeId(2) }));
    net.isolated = set(&[1]);
    assert_eq!((net.add(0, 1), net.hosts[2].has_election_timer), (Some(Answer::Done(2)), true));
}

#[test]
fn an_unreachable_server_stays_a_learner_and_blocks_nothing() {
    let mut net = Net::new(&[0], |_| {});
    net.isolated = set(&[1]);
    net.run(0, voters(&[0, 1]));
    assert_eq!(net.add(0, 1), Some(Answer::Done(1)));
    net.run(0, voters(&[0]));
    assert_eq!(
        (net.hosts[0].notes.last(), net.node(0).requested_configuration()),
        (Some(&Reason::ChangeCanceled), None)
    );
}

#[test]
fn a_server_that_cannot_keep_up_is_not_promoted() {
    let mut net =
        Net::new(&[0], |options| (options.entries_per_message_max, options.messages_in_flight_max) = (1, 1));
    (0..3).for_each(|_| net.step(0, Input::ProposeOwn(1)));
    net.step(0, voters(&[0, 1]));
    for _ in 0..80 {
        // Each round trip takes longer than an election timeout, and the log grows meanwhile.
        let held = |net: &Net| net.node(0).progress(NodeId(1)).unwrap().match_index;
        let before = held(&net);
        net.now_us += 200_000;
        net.step(0, Input::ProposeOwn(1));
        net.deliver_until(|net| held(net) > before);
    }
    assert!(net.hosts[0].notes.contains(&Reason::ChangeAbandoned));
    assert_eq!(net.node(0).configuration(), &Configuration::new(set(&[0]), set(&[1])));
}

#[test]
fn a_removed_leader_hands_over_without_a_timeout() {
    let mut net = Net::new(&[0, 1, 2], |_| {});
    net.run(0, voters(&[3, 4, 5]));
    assert!(!net.node(0).is_leader() && !net.hosts[0].has_election_timer);
    assert_eq!(net.add(3, 1), Some(Answer::Done(1)));
}

/// Thesis §4.2.2: only n1 has C_new, which excludes it. n2 still needs n1's vote, which n1's longer log denies. After its
/// restart, n1 knows of no committed configuration but the initial one, which excludes it too.
#[test]
fn a_server_that_is_being_removed_campaigns_until_the_removal_is_committed() {
    let mut net = Net::new(&[1], |_| {});
    net.run(1, voters(&[0, 1]));
    net.run(1, Input::Operation(Operation::TransferLeadership { to: NodeId(0) }));
    net.step(0, voters(&[1]));
    net.deliver_until(|net| net.node(0).configuration().all_voters() == set(&[1]));
    net.isolated = set(&[0]);
    net.restart(0);
    net.time_out(1);
    net.isolated = NodeSet::EMPTY;
    net.time_out(1);
    assert!(!net.node(1).is_leader());
    net.time_out(0);
    assert_eq!(net.add(1, 1), Some(Answer::Done(1)));
}

#[test]
fn a_configuration_survives_snapshots_and_restarts() {
    let mut net =
        Net::new(&[0, 1, 2], |options| (options.snapshot_every_entries, options.log_tail_entries) = (2, 0));
    net.run(0, voters(&[0, 3]));
    net.isolated = set(&[4]);
    net.run(0, learner(4));
    for _ in 0..6 {
        net.add(0, 1);
    }
    net.isolated = NodeSet::EMPTY;
    (0..3).for_each(|_| net.heartbeat(0));
    for node in [0, 3, 4] {
        net.restart(node);
        assert!(net.node(node).log().base_index() > net.node(node).configuration_index());
        assert_eq!(net.node(node).configuration(), &Configuration::new(set(&[0, 3]), set(&[4])));
    }
}

#[test]
fn impossible_changes_are_refused_with_the_reason() {
    let refusal = |net: &mut Net, node: u16, input| {
        net.step(node, input);
        match net.hosts[usize::from(node)].notes.last() {
            Some(Reason::ChangeRefused { refusal }) => *refusal,
            other => panic!("{other:?}"),
        }
    };
    let net = &mut Net::new(&[0, 1, 2], |_| {});
    assert_eq!(refusal(net, 1, learner(3)), Refusal::NotLeader);
    assert_eq!(refusal(net, 0, voters(&[])), Refusal::NoVoters);
    assert_eq!(refusal(net, 0, learner(u16::MAX)), Refusal::NoSuchNode);
    assert_eq!(refusal(net, 0, voters(&[0, 1, 2])), Refusal::Unchanged);
    assert_eq!(refusal(&mut entering_joint_consensus(), 0, learner(5)), Refusal::InProgress);
}

#[test]
fn a_change_waits_while_the_new_majority_needs_a_quarantined_or_dead_server() {
    let mut net = Net::new(&[0, 1, 2], |_| {});
    net.lose_disk(2);
    net.run(0, voters(&[0, 2]));
    assert_eq!(net.add(0, 1), Some(Answer::Done(1)));
    net.run(2, Input::Operation(Operation::Readmit));
    (0..4).for_each(|_| net.heartbeat(0));
    assert_eq!(net.node(0).committed_configuration().1.voters, set(&[0, 2]));

    let mut net = Net::new(&[0], |_| {});
    net.run(0, learner(1));
    net.isolated = set(&[1]);
    net.run(0, voters(&[0, 1]));
    assert_eq!(net.add(0, 1), Some(Answer::Done(1)));
}

#[test]
fn a_pending_read_is_served_when_the_leader_becomes_the_only_voter() {
    let mut net = Net::new(&[0, 1], |_| {});
    net.step(0, voters(&[0]));
    net.deliver_until(|net| net.node(1).configuration().is_joint());
    net.step(0, Input::Read { client: ClientId(1), request: RequestId(1), query: () });
    net.deliver_until(|net| !net.node(0).configuration().is_joint());
    assert_eq!(net.hosts[0].answers, [Answer::Done(0)]);
}

#[test]
fn a_stale_leader_votes_for_a_server_that_joined_without_its_knowledge() {
    let mut net = Net::new(&[0, 1, 2], |options| options.check_quorum = false);
    net.isolated = set(&[0]);
    net.time_out(1);
    net.run(1, voters(&[0, 3, 4]));
    net.isolated = set(&[1, 2, 3]);
    net.time_out(4);
    assert_eq!(net.add(4, 1), Some(Answer::Done(1)));
}

#[test]
fn the_response_of_a_removed_server_does_not_depose_the_leader() {
    let mut net = Net::new(&[0, 1, 2], |options| options.pre_vote = false);
    net.isolated = set(&[2]);
    net.time_out(2);
    net.run(0, voters(&[0, 1]));
    net.isolated = NodeSet::EMPTY;
    net.heartbeat(0);
    assert!(net.node(0).is_leader() && net.node(2).term() > net.node(0).term());
}

fn with_lease() -> Net {
    let mut net =
        Net::new(&[0, 1, 2], |options| (options.reads, options.check_quorum) = (ReadPolicy::Lease, false));
    net.heartbeat(0);
    net
}

#[test]
fn a_lease_lasts_from_the_start_of_the_round_and_allows_for_drift() {
    let mut net = with_lease();
    let lease_us = Options::default().lease_us();
    assert_eq!(lease_us, 135_714);
    net.step(0, Input::Timer(Timer::Heartbeat));
    net.now_us += lease_us - 1;
    net.deliver_until(|_| false);
    net.isolated = set(&[0]);
    assert_eq!(net.read(0), Some(Answer::Done(0)));
    net.now_us += 1;
    assert_eq!(net.read(0), None);
}

#[test]
fn a_restarted_follower_honors_the_lease() {
    let mut net = with_lease();
    net.now_us += 200_000;
    net.isolated = set(&[2]);
    net.heartbeat(0);
    net.restart(1);
    net.isolated = set(&[0]);
    net.run(2, Input::Timer(Timer::Election));
    assert!(!net.node(2).is_leader());
    net.time_out(2);
    assert!(net.node(2).is_leader());
}

#[test]
fn a_failed_transfer_ends_the_lease_for_the_term() {
    let mut net = with_lease();
    net.isolated = set(&[1]);
    net.run(0, Input::Operation(Operation::TransferLeadership { to: NodeId(1) }));
    net.run(0, Input::Timer(Timer::Transfer));
    net.heartbeat(0);
    assert_eq!((net.node(0).lease_expires_us(), net.read(0)), (None, Some(Answer::Done(0))));
}

#[test]
fn followers_and_learners_serve_current_reads_only_while_the_leader_has_a_quorum() {
    let mut net = Net::new(&[0, 1, 2], |options| options.follower_reads = true);
    net.run(0, learner(3));
    net.add(0, 4);
    assert_eq!(net.node(3).state(), &Sum(0));
    assert_eq!((net.read(3), net.read(1)), (Some(Answer::Done(4)), Some(Answer::Done(4))));
    net.isolated = set(&[1, 2]);
    assert_eq!(net.read(3), None);
}

#[test]
fn a_learner_stops_naming_a_leader_that_has_gone_silent() {
    let mut net = Net::new(&[0, 1, 2], |options| options.follower_reads = true);
    net.run(0, learner(3));
    let hint = |hint| Some(Answer::NotLeader { hint });
    net.isolated = set(&[0]);
    net.now_us += Options::default().election_timeout_us_max - 1;
    assert_eq!(net.add(3, 1), hint(Some(NodeId(0))));
    net.now_us += 1;
    assert_eq!((net.add(3, 1), net.read(3)), (hint(None), hint(None)));
    net.isolated = NodeSet::EMPTY;
    net.heartbeat(0);
    assert_eq!(net.add(3, 1), hint(Some(NodeId(0))));
}
