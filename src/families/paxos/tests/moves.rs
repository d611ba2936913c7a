//! Every move of a reader ends in a verdict whose facts are true.

use lamplight_paxos::protocol::multi::{self, Role, Slot};
use lamplight_paxos::protocol::synod::{Answer, Command, Proposal, Reason, Value};
use lamplight_paxos::protocol::{Ballot, Quorums};
use lamplight_paxos::scene::multi::situation::{self as log, Leadership, Served};
use lamplight_paxos::scene::situation::{Progress, Reach, Setback};
use lamplight_paxos::scene::synod::situation::{Choice, Lack, Loss, Obstacle, Occasion, Response};
use lamplight_paxos::{MultiPaxos, PROTOCOLS, Synod};
use lamplight_protocol::{ClientId, NodeId, NodeSet};
use lamplight_scene::detail::Detail;
use lamplight_scene::situation::{Entry, NothingLost};
use lamplight_scene::{Action, Lang, Portray};
use lamplight_sim::Cluster;
use lamplight_sim::random::Stream;
use lamplight_testkit::moves::{Monkey, make};
use lamplight_testkit::questions::{crash, restart};
use lamplight_testkit::tours::Script;
use lamplight_testkit::verdicts::{Oracle, Seen};

fn proposal(stream: &mut Stream) -> String {
    format!("propose {}", ["tea", "coffee", "cocoa", "beer"][stream.between(0, 3) as usize])
}

fn command(stream: &mut Stream) -> String {
    let (key, value) = (["x", "a"][stream.between(0, 1) as usize], stream.between(1, 9));
    match stream.between(0, 6) {
        0..=2 => format!("put {key} {value}"),
        3 | 4 => format!("get {key}"),
        5 => format!("cas {key} {value} 0"),
        _ => format!("delete {key}"),
    }
}

/// What the checks of both protocols need.
struct Roles<'a, P: Portray> {
    seen: &'a Seen<P>,
    proposers: NodeSet,
    acceptors: NodeSet,
    quorums: Quorums,
    is_out: fn(&P) -> bool,
    ballot: fn(&P) -> Option<Ballot>,
}

impl<P: Portray> Roles<'_, P> {
    fn available(&self, cluster: &Cluster<P>, among: NodeSet) -> NodeSet {
        let is_in =
            |id| cluster.node(id).is_some_and(|it| !(self.is_out)(it)) && !cluster.host(id).unwrap().paused;
        self.seen.those(|id| among.contains(id) && is_in(id))
    }

    fn reached(&self, cluster: &Cluster<P>, from: NodeId) -> NodeSet {
        let is_open =
            |one: NodeId, other: NodeId| one == other || cluster.network().is_open(one.into(), other.into());
        self.available(cluster, self.acceptors)
            .iter()
            .filter(|id| is_open(from, *id) && is_open(*id, from))
            .collect()
    }

    fn is_reach(&self, Reach { node, count, acceptors, needed }: Reach, is_enough: bool) -> bool {
        (count, acceptors, count >= needed)
            == (self.reached(&self.seen.now, node).len(), self.acceptors.len(), is_enough)
            && [self.quorums.phase_1, self.quorums.phase_2].contains(&needed)
    }

    fn are_out(&self, nodes: NodeSet) -> bool {
        self.seen.states().iter().all(|(id, node)| !nodes.contains(*id) || (self.is_out)(node))
    }

    fn never(&self, holds: impl Fn(&Cluster<P>) -> bool) -> bool {
        self.seen.has_timed_actions() || !self.seen.comes_true(holds)
    }

    /// `prevents` checks what a livelock is said to prevent.
    fn is_setback(&self, fact: &Setback, prevents: impl Fn(Progress) -> bool) -> bool {
        let seen = self.seen;
        let ballot = |cluster: &Cluster<P>, id| cluster.node(id).and_then(self.ballot);
        let rises =
            |id| seen.has_timed_actions() || seen.comes_true(|it| ballot(it, id) > ballot(&seen.now, id));
        match *fact {
            Setback::Livelock { rivals, prevents: progress } => {
                rivals.len() > 1 && rivals.iter().all(rises) && prevents(progress)
            }
            Setback::IsLivelock => self.proposers.iter().filter(|id| rises(*id)).count() > 1,
            Setback::ClientCutOff { client, servers } => {
                servers.iter().all(|id| seen.runs(id) && !seen.are_linked(client, id))
            }
            Setback::Quarantined { node, is_back } => {
                self.are_out(NodeSet::of(node)) && (!is_back || seen.now.node(node).is_some())
            }
        }
    }
}

/// The acceptors that have held a proposal at some time up to a cursor position.
fn voters(seen: &Seen<Synod>, until: u32, test: impl Fn(&Proposal) -> bool) -> NodeSet {
    let (mut cluster, mut voters) = (seen.run.at(0), NodeSet::EMPTY);
    for step in 1..=until {
        seen.run.move_to(&mut cluster, step);
        let holds = |id| cluster.node(id).and_then(|it| it.acceptor().accepted.as_ref()).is_some_and(&test);
        voters = voters.union(seen.those(holds));
    }
    voters
}

fn is_true_of_synod(seen: &Seen<Synod>, entry: &Entry<Synod>) -> bool {
    let (fact, options, nodes, now) =
        (entry.any(), &seen.now.setup().options, seen.now.setup().nodes, &seen.now);
    let (proposers, acceptors, quorums) =
        (options.proposers(nodes), options.acceptors(nodes), options.quorums(nodes));
    let roles = Roles {
        seen,
        proposers,
        acceptors,
        quorums,
        is_out: Synod::is_out,
        ballot: |it| it.proposer().ballot(),
    };
    let has_quorum = |at: &Cluster<Synod>, own: &Proposal| {
        voters(seen, at.steps(), |it| it == own).len() >= quorums.phase_2
    };
    let is_chosen =
        |at, value: &Value| now.monitor().votes().any(|(it, _)| it.value == *value && has_quorum(at, it));
    let holders = |value: &Value| {
        let holds = |node: &Synod| node.acceptor().accepted.as_ref().is_some_and(|it| it.value == *value);
        seen.states().iter().filter(|(_, node)| holds(node)).count()
    };
    let knows = |at: &Cluster<Synod>, id, value: &Value| {
        at.node(id).and_then(Synod::chosen).is_some_and(|it| it.value == *value)
    };
    let has_wished = |id, wish: &Value| {
        let mut states = seen.steps_of(id).into_iter().filter_map(|step| step.before);
        states.any(|it| it.proposer().wish.as_ref() == Some(wish))
    };
    let is_stuck = |id| {
        now.node(id).unwrap().proposer().is_busy()
            && roles.never(|it| it.node(id).unwrap().chosen().is_some())
    };
    let is_answer =
        |value: &Value| seen.responses().iter().any(|(_, it)| *it == Answer::Chosen { value: value.clone() });
    let target = |at: &Cluster<Synod>| at.clients()[seen.client.unwrap().index()].target;
    if let Some(fact) = fact.downcast_ref() {
        match fact {
            Choice::Chosen(chosen, occasion) => {
                let (proposal, value) = (&chosen.proposal, &chosen.proposal.value);
                let at = if chosen.is_earlier { &seen.before } else { now };
                has_quorum(at, proposal)
                    && chosen.voters.without(voters(seen, at.steps(), |it| it == proposal)).is_empty()
                    && (chosen.is_earlier
                        || seen.before.monitor().chosen().is_none_or(|it| it.value != *value))
                    && match occasion {
                        Occasion::Decided => true,
                        Occasion::InsteadOf(wish) => {
                            let is_sent =
                                seen.responses().iter().any(|(Command::Propose { value }, _)| value == wish);
                            wish != value && (is_sent || proposers.iter().any(|id| has_wished(id, wish)))
                        }
                        Occasion::Learned(id) => knows(now, *id, value),
                    }
            }
            Choice::Adopted { proposal: Proposal { ballot, value }, wish, reporters } => {
                let earlier = voters(seen, now.steps(), |it| it.value == *value && it.ballot < *ballot);
                wish != value
                    && has_wished(ballot.node, wish)
                    && knows(now, ballot.node, value)
                    && reporters.without(earlier).is_empty()
            }
            Choice::Preempted(own) => {
                let mut effects = seen.steps_of(own.node).into_iter().flat_map(|step| step.effects);
                effects.any(|it| matches!(it.why, Reason::Preempted { ballot, .. } if ballot == *own))
            }
            Choice::Kept { value, holders: count, .. } => {
                is_chosen(&seen.before, value) && holders(value) == usize::from(*count)
            }
            Choice::Open(reach) => now.monitor().chosen().is_none() && roles.is_reach(*reach, true),
            Choice::OutOfReach(needed) => {
                let has_quorum = |at| {
                    roles.available(at, proposers).iter().any(|id| roles.reached(at, id).len() >= *needed)
                };
                has_quorum(&seen.before) && !has_quorum(now)
            }
            Choice::InReach(reach) => roles.is_reach(*reach, true),
            Choice::Uninformed(id) => now.node(*id).is_some_and(|it| it.chosen().is_none()),
            Choice::IsChosen(value) => is_chosen(now, value),
            Choice::StaysChosen(value) => is_chosen(&seen.before, value),
            Choice::NothingYet => now.monitor().chosen().is_none(),
        }
    } else if let Some(fact) = fact.downcast_ref() {
        match fact {
            Obstacle::Lacks(Lack::Proposer { is_asked }) => {
                roles.available(now, proposers).is_empty()
                    && if *is_asked {
                        now.clients().iter().any(|it| it.outstanding.is_some() || !it.waiting.is_empty())
                    } else {
                        now.monitor().chosen().is_none()
                    }
            }
            Obstacle::Lacks(Lack::Acceptors(it)) => {
                let [earlier, reached] = [&seen.before, now].map(|at| roles.reached(at, it.reach.node));
                roles.is_reach(it.reach, false)
                    && roles.are_out(it.out)
                    && (!it.is_busy || is_stuck(it.reach.node))
                    && it
                        .counted
                        .without(voters(seen, now.steps(), |vote| vote.ballot.node == it.reach.node))
                        .is_empty()
                    && it.lost == earlier.without(reached).without(it.counted)
                    && it.gained.without(reached.without(earlier)).is_empty()
                    && (!it.is_unchanged || earlier.union(it.counted) == reached.union(it.counted))
            }
            Obstacle::AlsoStuck(nodes) => nodes.iter().all(is_stuck),
        }
    } else if let Some(fact) = fact.downcast_ref() {
        match fact {
            Response::Known { server, value } => is_answer(value) && knows(&seen.before, *server, value),
            Response::TimedOut { server, value } => {
                is_answer(value) && knows(now, *server, value) && is_stuck(target(&seen.before))
            }
            Response::Rerouted { first, server } => {
                (*first, *server) == (target(&seen.before), target(now)) && first != server
            }
            Response::SameServer(server) => [*server; 2] == [target(&seen.before), target(now)],
        }
    } else if let Some(fact) = fact.downcast_ref() {
        match fact {
            Loss::SecondValue { first, second, is_chosen, reporter } => {
                let had_first = voters(seen, now.steps(), |it| it.value == first.value);
                first.value != second.value
                    && has_quorum(now, first)
                    && (!is_chosen || has_quorum(now, second))
                    && reporter.is_none_or(|id| had_first.contains(id))
            }
            Loss::Erased(value) => is_chosen(now, value) && holders(value) == 0,
        }
    } else {
        let prevents = |progress| match progress {
            Progress::Choice => {
                now.monitor().chosen().is_none() && roles.never(|it| it.monitor().chosen().is_some())
            }
            _ => roles.never(|it| proposers.iter().any(|id| it.node(id).and_then(Synod::chosen).is_some())),
        };
        fact.downcast_ref().is_some_and(|fact| roles.is_setback(fact, prevents))
    }
}

/// Compares the node before and after the step.
fn is_cause_in_synod(_: &Seen<Synod>, entry: &Entry<Synod>, step: &Detail<Synod>, _: &Reason) -> bool {
    use lamplight_paxos::protocol::synod::Phase::Proposing;
    let (fact, before, after) = (entry.any(), step.before.as_ref().unwrap(), step.after.as_ref().unwrap());
    let proposes = |node: &Synod, own: &Proposal| matches!(&node.proposer().phase, Proposing { proposal, .. } if proposal == own);
    let begins = |own| proposes(after, own) && !proposes(before, own);
    match (fact.downcast_ref(), fact.downcast_ref()) {
        (Some(Choice::Chosen(chosen, _)), _) => {
            after.acceptor().accepted_ballot() >= Some(chosen.proposal.ballot)
        }
        (Some(Choice::Adopted { proposal, .. }), _) => begins(proposal),
        (_, Some(Loss::SecondValue { second, .. })) => {
            begins(second) && after.proposer().wish.as_ref() == Some(&second.value)
        }
        _ if fact.is::<Response>() => before.chosen().is_some(),
        _ => fact.is::<Setback>() && after.proposer().ballot() > before.proposer().ballot(),
    }
}

fn ballot_led(cluster: &Cluster<MultiPaxos>, id: NodeId) -> Option<Ballot> {
    cluster.node(id).filter(|it| matches!(it.role(), Role::Leading(_)))?.role().ballot()
}

fn is_true_of_log(seen: &Seen<MultiPaxos>, entry: &Entry<MultiPaxos>) -> bool {
    let (fact, options, nodes, now) =
        (entry.any(), &seen.now.setup().options, seen.now.setup().nodes, &seen.now);
    let (proposers, acceptors, quorums) =
        (options.proposers(nodes), options.acceptors(nodes), options.quorums(nodes));
    let roles = Roles {
        seen,
        proposers,
        acceptors,
        quorums,
        is_out: MultiPaxos::is_out,
        ballot: |it| it.role().ballot(),
    };
    let (states, monitor) = (seen.states(), now.monitor());
    let holders = |slot: Slot| {
        let value = monitor.chosen(slot).map(|it| &it.value);
        let holds = |it: &multi::Slots| {
            slot <= it.trimmed() || it.chosen(slot).or(it.accepted(slot).map(|it| &it.value)) == value
        };
        states.iter().filter(|(_, node)| holds(node.slots())).count()
    };
    let last = states.iter().map(|(_, node)| node.slots().last()).max().unwrap();
    let never_grows = || roles.never(|it| it.nodes().iter().flatten().any(|node| node.applied() > last));
    let is_violated = seen.run.violations().next().is_some();
    if let Some(&fact) = fact.downcast_ref::<Leadership>().as_ref() {
        match *fact {
            Leadership::Leads { ballot, .. } => {
                ballot_led(now, ballot.node) == Some(ballot)
                    && ballot_led(&seen.before, ballot.node) != Some(ballot)
            }
            Leadership::Deposed(id) => {
                ballot_led(now, id).is_some()
                    && proposers.iter().any(|it| ballot_led(now, it) > ballot_led(now, id))
            }
            Leadership::CaughtUp { nodes, leader } => nodes.iter().all(|id| {
                let earlier = seen.before.node(id).cloned().or_else(|| seen.before.on_disk(id)).unwrap();
                (earlier.applied() + 1..=now.node(id).unwrap().applied())
                    .contains(&seen.before.node(leader).unwrap().applied())
            }),
            Leadership::StillLeads(reach) => {
                ballot_led(now, reach.node).is_some() && roles.is_reach(reach, true)
            }
        }
    } else if let Some(fact) = fact.downcast_ref() {
        match *fact {
            log::Obstacle::Lacks(lack) => {
                never_grows()
                    && match lack {
                        log::Lack::Followers { leader, .. } => {
                            ballot_led(now, leader.node).is_some() && roles.is_reach(leader, false)
                        }
                        log::Lack::Proposer => roles.available(now, proposers).is_empty(),
                        log::Lack::Acceptors { available, needed, .. } => {
                            available == roles.available(now, acceptors).len()
                                && roles
                                    .available(now, proposers)
                                    .iter()
                                    .all(|id| roles.reached(now, id).len() < needed)
                        }
                    }
            }
            log::Obstacle::MayNotVote(nodes) => roles.are_out(nodes),
        }
    } else if let Some(Served { command, outcome, slot, .. }) = fact.downcast_ref() {
        let is_own = |slot| matches!(&monitor.chosen(slot).unwrap().value, multi::Value::Command(it) if it.command == *command);
        seen.responses().contains(&(command.clone(), multi::Answer::Done(outcome.clone())))
            && slot.is_none_or(|(slot, count)| {
                is_own(slot) && (quorums.phase_2..=acceptors.len()).contains(&count)
            })
    } else if let Some(fact) = fact.downcast_ref() {
        match *fact {
            log::Loss::SecondValue { slot, ballot, .. } => {
                is_violated
                    && monitor
                        .votes(slot)
                        .any(|(it, _)| it.ballot == ballot && it.value != monitor.chosen(slot).unwrap().value)
            }
            log::Loss::Missed { slot, leader } => {
                monitor.chosen(slot).is_some()
                    && ballot_led(now, leader).is_some()
                    && now.node(leader).unwrap().applied() < slot
            }
            log::Loss::Erased(slot) => monitor.chosen(slot).is_some() && holders(slot) == 0,
        }
    } else if fact.is::<NothingLost>() {
        !is_violated && (1..=last + 8).all(|slot| monitor.chosen(slot).is_none() || holders(slot) > 0)
    } else {
        fact.downcast_ref().is_some_and(|fact| roles.is_setback(fact, |_| never_grows()))
    }
}

fn is_cause_in_log(
    _: &Seen<MultiPaxos>,
    entry: &Entry<MultiPaxos>,
    step: &Detail<MultiPaxos>,
    _: &multi::Reason,
) -> bool {
    let (fact, before, after) = (entry.any(), step.before.as_ref().unwrap(), step.after.as_ref().unwrap());
    let leads = |node: &MultiPaxos| matches!(node.role(), Role::Leading(_));
    let knows = |node: &MultiPaxos, slot| node.applied() >= slot || node.slots().chosen(slot).is_some();
    match (fact.downcast_ref(), fact.downcast_ref(), fact.downcast_ref()) {
        (Some(&Leadership::Leads { ballot, .. }), ..) => {
            after.role().ballot() == Some(ballot) && leads(after) && !leads(before)
        }
        (_, Some(&Served { slot: Some((slot, _)), .. }), _) => {
            leads(after) && knows(after, slot) && !knows(before, slot)
        }
        (_, Some(Served { server, .. }), _) => step.party == Some((*server).into()) && leads(before),
        (.., Some(&log::Loss::SecondValue { slot, ballot, .. })) => {
            after.role().ballot() == Some(ballot) && !knows(before, slot)
        }
        _ => fact.is::<Setback>() && after.role().ballot() != before.role().ballot(),
    }
}

fn run<P: Portray>(command: fn(&mut Stream) -> String, oracle: Oracle<P>, moves: usize) {
    let tours = concat!(env!("CARGO_MANIFEST_DIR"), "/tours");
    let tally = Monkey { protocols: PROTOCOLS, tours, command, oracle: Some(oracle) }.run(moves);
    tally.assert_specific();
    assert!(tally.repairs > 5, "{tally:?}");
}

#[test]
fn every_move_in_paxos_gets_a_true_verdict_within_six_seconds() {
    run(proposal, Oracle { is_true: is_true_of_synod, is_cause: is_cause_in_synod }, 450);
}

#[test]
fn every_move_in_multi_paxos_gets_a_true_verdict_within_six_seconds() {
    run(command, Oracle { is_true: is_true_of_log, is_cause: is_cause_in_log }, 250);
}

/// The verdict on the last of these moves, which follow the crashes of two acceptors.
fn after_two_crashes(stop: usize, moves: [Action; 2]) -> String {
    let script =
        Script { protocols: PROTOCOLS, text: include_str!("../tours/multi-paxos/leader-crash.lamp") };
    let mut player = script.player_at(stop);
    [crash(4), crash(3)]
        .into_iter()
        .chain(moves)
        .map(|it| make(&mut player, it).text())
        .fold(String::new(), |_, it| it)
}

#[test]
fn a_repair_follows_the_readers_command_and_not_the_last_one_of_a_workload() {
    let verdict = after_two_crashes(
        2,
        [Action::Command { client: ClientId(1), command: "get unused".to_owned() }, restart(3)],
    );
    assert!(verdict.starts_with("Your read finds no value"), "{verdict}");
}

#[test]
fn a_log_that_is_stuck_names_the_acceptor_that_runs_without_its_disk() {
    let verdict = after_two_crashes(0, [Action::LoseDisk { node: NodeId(1) }, restart(2)]);
    assert!(verdict.ends_with("Quinn may not vote after losing data."), "{verdict}");
}

#[test]
fn a_move_after_the_choice_says_what_a_new_ballot_could_do() {
    let text = "protocol paxos\nnodes 3\nc1 propose tea\nexpect c1 was answered\nwait 100ms\nsay \"Go.\"";
    let mut player = Script { protocols: PROTOCOLS, text }.player_at(0);
    let verdicts = [crash(2), crash(3), restart(3)].map(|it| make(&mut player, it).text());
    let starts = ["“tea” stays chosen", "No new ballot could finish now", "A new ballot could finish again"];
    assert!(verdicts.iter().zip(starts).all(|(verdict, start)| verdict.starts_with(start)), "{verdicts:#?}");
}

#[test]
fn the_headline_names_every_proposer_that_is_stuck() {
    let text = "protocol paxos\nnodes 5\nclients 2\ncrash n3\ncrash n4\ncrash n5\nc1 propose tea\nc2 propose coffee\nwait 100ms\nsay \"Go.\"";
    let player = Script { protocols: PROTOCOLS, text }.player_at(0);
    let frame = player.bench().frame(Lang::En);
    assert_eq!(frame.annotations.headline(&frame.stage), "No value is chosen, and n1 and n2 are stuck.");
}
