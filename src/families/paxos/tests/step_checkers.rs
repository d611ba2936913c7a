//! The step checkers fire when a rule that they guard is broken, and only then.

use lamplight_paxos::{MultiPaxos, Synod};
use lamplight_testkit::step_checkers::{expect_finding, expect_no_false_alarm};

#[test]
fn the_roles_of_single_decree_paxos_are_checked_in_each_step() {
    expect_finding::<Synod>("accept_without_promise", "but its log has the promise");
    expect_finding::<Synod>("count_promise_of_older_ballot", "does not follow from the responses");
    expect_finding::<Synod>("count_mixed_ballots", "learned the value of ballot");
}

#[test]
fn a_proposal_needs_a_quorum_of_promises() {
    expect_finding::<Synod>("count_promise_of_older_ballot", "no quorum of promises allows");
}

#[test]
fn a_read_needs_a_quorum_for_a_round_that_began_after_it() {
    expect_finding::<MultiPaxos>("read_without_confirmation", "no quorum had acknowledged");
    expect_finding::<MultiPaxos>("confirm_by_older_round", "before a quorum had confirmed");
    expect_finding::<MultiPaxos>("read_before_inherited", "before it had applied slot");
}

#[test]
fn a_leader_fills_gaps_and_steps_down_without_a_quorum() {
    expect_finding::<MultiPaxos>("leave_gaps", "without proposing a value for the open slot");
    expect_finding::<MultiPaxos>("lead_unheard", "kept ballot");
}

#[test]
fn a_multi_paxos_node_matches_its_log() {
    expect_finding::<MultiPaxos>("accept_without_promise", "holds the promise");
    expect_finding::<MultiPaxos>("trim_accepted", "does not hold exactly the later slots");
    expect_finding::<MultiPaxos>("ignore_sessions", "keys or sessions differ");
}

#[test]
fn manual_delivery_raises_no_false_alarm() {
    expect_no_false_alarm::<Synod>();
    expect_no_false_alarm::<MultiPaxos>();
}
