//! Every move of a reader ends in a verdict whose facts are true.

use lamplight_protocol::key_value::Command;
use lamplight_protocol::{NodeId, NodeSet};
use lamplight_raft::protocol::{Answer, Index, Reason, Role, Tally};
use lamplight_raft::scene::situation::{Leadership, Loss, Obstacle, Response};
use lamplight_raft::{PROTOCOLS, Server};
use lamplight_scene::Lang;
use lamplight_scene::detail::Detail;
use lamplight_scene::situation::{Entry, Fault, NothingLost};
use lamplight_sim::random::Stream;
use lamplight_sim::{Cluster, Intervention};
use lamplight_testkit::moves::{Monkey, make};
use lamplight_testkit::questions::{crash, restart, send};
use lamplight_testkit::tours::Script;
use lamplight_testkit::verdicts::Oracle;

type Seen = lamplight_testkit::verdicts::Seen<Server>;

const LED_BY_N1: &str =
    "protocol raft\nnodes 5\nfire election timer of n1\nexpect every node.commit_index = 1\nsay \"Go.\"";
const ORACLE: Oracle<Server> = Oracle { is_true, is_cause };

fn command(stream: &mut Stream) -> String {
    let (key, value) = (["x", "y"][stream.between(0, 1) as usize], stream.between(1, 9));
    match stream.between(0, 6) {
        0..=2 => format!("put {key} {value}"),
        3 | 4 => format!("get {key}"),
        5 => format!("cas {key} {value} 0"),
        _ => format!("delete {key}"),
    }
}

fn leads(cluster: &Cluster<Server>, node: NodeId) -> bool {
    cluster.node(node).is_some_and(Server::is_leader)
}

fn has_committed(seen: &Seen, node: &Server, index: Index) -> bool {
    let term = seen.now.monitor().of_cluster(node.cluster()).and_then(|it| it.commitment(index));
    node.log().base_index() >= index || term.is_none_or(|(term, _)| node.log().term(index) == Some(term))
}

fn is_stored(seen: &Seen, index: Index) -> bool {
    seen.states().iter().any(|(_, node)| has_committed(seen, node, index))
}

/// Whether a tally counts those of a server's voters that run with their data, and maybe only those that it reaches.
fn is_tally(seen: &Seen, of: &Server, are_reached: bool, tally: Tally) -> bool {
    let counts = |id| {
        let is_peer =
            |it: &Server| !it.is_out() && (it.cluster() == of.cluster() || are_reached && it.is_blank());
        seen.runs(id)
            && seen.now.node(id).is_some_and(is_peer)
            && (!are_reached || seen.are_linked(of.id(), id))
    };
    let configuration = of.configuration();
    [configuration.voters, configuration.old_voters]
        .iter()
        .any(|it| Tally::of(seen.those(counts), *it) == tally)
}

fn never_commits(seen: &Seen) -> bool {
    let last = seen.states().iter().map(|(_, node)| node.log().last_index()).max();
    seen.has_timed_actions()
        || !seen.comes_true(|it| it.nodes().iter().flatten().map(Server::commit_index).max() > last)
}

fn is_true(seen: &Seen, entry: &Entry<Server>) -> bool {
    let (fact, monitor) = (entry.any(), seen.now.monitor());
    let loses_nothing = || !monitor.has_forks() && is_stored(seen, monitor.committed_index());
    if let Some(fact) = fact.downcast_ref() {
        is_leadership(seen, fact, entry.is_new)
    } else if let Some(fact) = fact.downcast_ref() {
        is_obstacle(seen, fact)
    } else if let Some(fact) = fact.downcast_ref() {
        is_response(seen, fact)
    } else {
        match fact.downcast_ref() {
            Some(&Loss::Missing { index, leader, .. }) => {
                leads(&seen.now, leader) && !has_committed(seen, seen.now.node(leader).unwrap(), index)
            }
            Some(&Loss::Erased { first, last, .. }) => {
                last == monitor.committed_index() && !is_stored(seen, first)
            }
            Some(&Loss::SplitBrain { old, new }) => {
                leads(&seen.now, old) && leads(&seen.now, new) && monitor.has_forks()
            }
            Some(&Loss::Dropped { leader, index, .. }) => {
                let earlier = seen
                    .before
                    .nodes()
                    .iter()
                    .flatten()
                    .cloned()
                    .chain(seen.states().into_iter().map(|(_, it)| it));
                let own = seen.now.node(leader).unwrap().log().term(index);
                let clusters = earlier.filter_map(|it| monitor.of_cluster(it.cluster()));
                clusters.filter_map(|it| it.commitment(index)).any(|(term, _)| own != Some(term))
            }
            Some(Loss::OnlyDisk(_)) | None => {
                (fact.is::<Loss>() || fact.is::<NothingLost>()) && (monitor.has_forks() || loses_nothing())
            }
        }
    }
}

fn is_leadership(seen: &Seen, fact: &Leadership, is_new: bool) -> bool {
    let node = |id| seen.now.node(id).unwrap();
    match *fact {
        Leadership::Leads { node: id, term } => {
            leads(&seen.now, id) && node(id).term() == term && is_new != leads(&seen.before, id)
        }
        Leadership::Reelected { node: id, term } => {
            let had_led = seen.before.node(id).is_some_and(|it| it.is_leader() && it.term() < term);
            had_led && leads(&seen.now, id) && node(id).term() == term
        }
        Leadership::Deposed(nodes) => nodes.iter().all(|id| {
            leads(&seen.now, id)
                && seen.states().iter().any(|(_, it)| it.is_leader() && it.term() > node(id).term())
        }),
        Leadership::StillLeads { node: id, tally } => {
            leads(&seen.now, id) && tally.is_majority() && is_tally(seen, node(id), true, tally)
        }
        Leadership::SteppedDown { node: id, leader, .. } => {
            leads(&seen.before, id) && !leads(&seen.now, id) && leads(&seen.now, leader)
        }
        Leadership::Replaced { node: id, index } => {
            let earlier = seen.before.node(id).unwrap();
            earlier.commit_index() < index && earlier.log().term(index) != node(id).log().term(index)
        }
        Leadership::Returned { node: id, leader, had_missed } => {
            let earlier = seen.before.node(id).cloned().or_else(|| seen.before.on_disk(id)).unwrap();
            let committed =
                seen.before.monitor().of_cluster(node(leader).cluster()).map_or(0, |it| it.committed_index());
            node(id).term() == node(leader).term()
                && node(id).commit_index() >= committed
                && had_missed != has_committed(seen, &earlier, committed)
        }
        Leadership::Quarantined(id) => node(id).is_out(),
        Leadership::Members { voters, learners } => seen.states().iter().any(|(_, it)| {
            let (_, committed) = it.committed_configuration();
            it.is_leader() && (committed.voters, committed.learners) == (voters, learners)
        }),
        Leadership::Transferred { to } => leads(&seen.now, to),
        Leadership::TransferFailed(fault) => {
            !seen.comes_true(|it| leads(it, fault.node()) && !leads(&seen.now, fault.node()))
        }
    }
}

fn is_obstacle(seen: &Seen, fact: &Obstacle) -> bool {
    let has_leader = !seen.those(|id| seen.runs(id) && leads(&seen.now, id)).is_empty();
    match *fact {
        Obstacle::NoMajority { leader: Some(id), tally, .. } => {
            leads(&seen.now, id)
                && is_tally(seen, seen.now.node(id).unwrap(), true, tally)
                && never_commits(seen)
        }
        Obstacle::NoMajority { leader: None, tally, .. } => {
            !has_leader
                && seen.states().iter().any(|(_, it)| is_tally(seen, it, false, tally))
                && never_commits(seen)
        }
        Obstacle::ChangeWaits { leader, .. } => {
            let voters = seen.now.node(leader).unwrap().configuration().voters;
            seen.has_timed_actions()
                || !seen
                    .comes_true(|it| it.node(leader).is_some_and(|it| it.configuration().voters != voters))
        }
        Obstacle::ElectionsFail { loser } => {
            let stands =
                seen.those(|id| seen.runs(id) && seen.now.node(id).unwrap().role() != Role::Follower);
            !has_leader
                && loser.is_none_or(|id| stands == NodeSet::of(id) && !seen.comes_true(|it| leads(it, id)))
        }
        Obstacle::ClientCutOff { client, leader } => {
            leads(&seen.now, leader) && !seen.are_linked(client, leader)
        }
    }
}

fn is_response(seen: &Seen, fact: &Response) -> bool {
    match fact {
        Response::Served { command, outcome, entry, .. } => {
            let holders =
                |index| seen.states().iter().filter(|(_, it)| has_committed(seen, it, index)).count();
            seen.responses().contains(&(command.clone(), Answer::Done(outcome.clone())))
                && entry.is_none_or(|(index, tally)| holders(index) >= tally.count.into())
        }
        Response::StaleRead { server } => {
            let applied = seen.states().iter().map(|(_, it)| it.applied_index()).max();
            matches!(seen.responses().last(), Some((Command::Get { .. }, _)))
                && seen.now.node(*server).map(Server::applied_index) < applied
        }
        Response::Retried { first, server } => *first != Some(*server) && !seen.responses().is_empty(),
    }
}

/// Compares the node before and after the step.
fn is_cause(_: &Seen, entry: &Entry<Server>, step: &Detail<Server>, reason: &Reason) -> bool {
    let (before, after) = (step.before.as_ref(), step.after.as_ref().unwrap());
    let (id, had_led) = (after.id(), before.is_some_and(Server::is_leader));
    let has_reached =
        |index| after.commit_index() >= index && before.is_none_or(|it| it.commit_index() < index);
    match (entry.any().downcast_ref(), entry.any().downcast_ref()) {
        (Some(&Leadership::Leads { node, term }), _) => {
            (id, after.term()) == (node, term) && after.is_leader() && !had_led
        }
        (Some(&Leadership::SteppedDown { node, term, .. }), _) => {
            (id, after.term()) == (node, term) && had_led
        }
        (Some(&Leadership::Reelected { node, .. }), _) => {
            id == node && had_led && before.is_some_and(|it| it.term() < after.term())
        }
        (Some(&Leadership::Returned { node, .. }), _) => {
            id == node && before.map(Server::log) != Some(after.log())
        }
        (Some(&Leadership::Quarantined(node)), _) => id == node && after.is_out(),
        (Some(&Leadership::Transferred { to }), _) => id == to && after.role() != Role::Follower,
        (Some(Leadership::Members { .. }), _) => has_reached(after.committed_configuration().0),
        (_, Some(&Response::Served { entry: Some((index, _)), .. })) => has_reached(index),
        (_, Some(&Response::Served { server, .. })) => {
            id == server && (had_led || matches!(reason, Reason::FollowerRead { .. }))
        }
        _ if entry.any().is::<Loss>() => after.is_leader() && !had_led,
        _ => entry.any().is::<Obstacle>() && after.role() == Role::Follower,
    }
}

#[test]
fn every_move_gets_a_true_verdict_within_six_seconds() {
    let tours = concat!(env!("CARGO_MANIFEST_DIR"), "/tours");
    let tally = Monkey { protocols: PROTOCOLS, tours, command, oracle: Some(ORACLE) }.run(450);
    tally.assert_specific();
    assert!(tally.repairs > 20, "{tally:?}");
}

#[test]
fn the_check_refuses_a_false_cause() {
    let mut player = Script { protocols: PROTOCOLS, text: LED_BY_N1 }.player_at(0);
    for node in 2..=5 {
        make(&mut player, crash(node));
    }
    let from = player.bench().cursor();
    make(&mut player, send("put x 1"));
    let (seen, mut judgment) = Seen::of(player.bench(), from);
    assert_eq!(seen.check(&judgment, Some(&ORACLE)), Ok(()));
    // One restart is too few, and n1 is not down.
    for planted in [Fault::Down(NodeId(4)), Fault::Down(NodeId(0))] {
        judgment.obstacle.as_mut().unwrap().blames = vec![planted];
        assert!(seen.check(&judgment, Some(&ORACLE)).is_err(), "{planted:?}");
    }
}

#[test]
fn a_follower_that_missed_nothing_does_not_catch_up() {
    let mut player = Script { protocols: PROTOCOLS, text: LED_BY_N1 }.player_at(0);
    make(&mut player, crash(2));
    let verdict = make(&mut player, restart(2)).text();
    assert!(
        verdict.starts_with("n2 is back, and follows n1: it had missed no committed entry."),
        "{verdict}"
    );
}

#[test]
fn after_three_wipes_the_verdict_says_that_no_restart_can_help() {
    let mut player = Script { protocols: PROTOCOLS, text: LED_BY_N1 }.player_at(0);
    let verdicts =
        [1, 2, 3].map(|node| make(&mut player, Intervention::LoseDisk { node: NodeId(node) }).text());
    assert_eq!(
        verdicts.each_ref().map(|it| it.contains("No restart can help.")),
        [false, false, true],
        "{verdicts:#?}"
    );
}

#[test]
fn a_move_that_leaves_the_obstacle_says_so() {
    let mut player = Script { protocols: PROTOCOLS, text: LED_BY_N1 }.player_at(0);
    for node in 3..=5 {
        make(&mut player, crash(node));
    }
    let verdict = make(&mut player, Intervention::Partition { groups: vec![vec![NodeId(4)]] }).text();
    assert!(verdict.contains("needs 3. Your move did not change that."), "{verdict}");
}

#[test]
fn a_response_is_followed_by_what_a_fault_or_a_repair_has_left() {
    let mut player = Script { protocols: PROTOCOLS, text: LED_BY_N1 }.player_at(0);
    player.apply(lamplight_scene::Command::Act(send("put x 1")), Lang::En).unwrap();
    let crashed = make(&mut player, crash(2)).text();
    assert!(crashed.ends_with("n1 still leads: it reaches 4 of 5 servers, and needs only 3."), "{crashed}");

    make(&mut player, Intervention::Partition { groups: vec![vec![NodeId(2), NodeId(3)]] });
    make(&mut player, send("put x 2"));
    let healed = make(&mut player, Intervention::Heal).text();
    assert!(healed.starts_with("Your write") && healed.contains("lead"), "{healed}");
}
