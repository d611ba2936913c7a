//! Every move of a reader ends in a verdict whose facts are true. The checks send their own reads to forks of the run.

use std::collections::BTreeSet;
use std::sync::Arc;

use lamplight_hashing::protocol::Algorithm;
use lamplight_hashing::protocol::store::{Answer, Command, Dot, Place, Reason, Ring, Siblings, Status};
use lamplight_hashing::scene::situation::{
    Absent, Availability, Basis, Change, Copies, Event, Loss, Need, Response, Rule, Task, Wait,
};
use lamplight_hashing::{PROTOCOLS, Server};
use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::detail::Detail;
use lamplight_scene::moves::Evidence;
use lamplight_scene::situation::{Entry, Fault, NothingLost};
use lamplight_sim::random::Stream;
use lamplight_sim::{Cluster, Intervention};
use lamplight_testkit::moves::{Monkey, make};
use lamplight_testkit::questions::{crash, restart, send};
use lamplight_testkit::verdicts::Oracle;

use crate::tour::{FIRST_JOIN, REPLICAS, TOUR, operate};

type Seen = lamplight_testkit::verdicts::Seen<Server>;

const ORACLE: Oracle<Server> = Oracle { is_true, is_cause };
/// A larger store is checked with a sample, because each read takes a fork.
const KEYS_READ_MAX: usize = 16;
const SAMPLE_KEYS: usize = 6;

fn command(stream: &mut Stream) -> String {
    let key = ["melon", "pepper", "cart", "user:2"][stream.between(0, 3) as usize];
    match stream.between(0, 7) {
        0..=3 => format!("get {key}"),
        4 | 5 => format!("update {key} {}", stream.between(2, 9)),
        6 => format!("put {key} {}", stream.between(2, 9)),
        _ => format!("delete {key}"),
    }
}

fn ring(cluster: &Cluster<Server>) -> &Ring {
    let informed = cluster.nodes().iter().flatten().filter(|it| it.knows_the_ring());
    informed.max_by_key(|it| it.membership().era()).unwrap().ring()
}

fn owners(cluster: &Cluster<Server>, key: &Arc<str>) -> Vec<NodeId> {
    ring(cluster).owners(&Place::of(key), &cluster.setup().options)
}

fn keys(seen: &Seen) -> BTreeSet<Arc<str>> {
    seen.states().iter().flat_map(|(_, node)| node.data().map(|(place, _)| place.key.clone())).collect()
}

fn versions(seen: &Seen, key: &Arc<str>) -> Vec<(NodeId, Siblings)> {
    seen.states().iter().map(|(id, node)| (*id, node.siblings_of(&Place::of(key)))).collect()
}

fn holders(seen: &Seen, key: &Arc<str>, dot: &Dot) -> NodeSet {
    versions(seen, key).iter().filter(|(_, held)| held.include(dot)).map(|(id, _)| *id).collect()
}

/// Whether the number of keys without a running holder, or whose read gets no answer, can be this one.
fn are_unreadable(seen: &Seen, count: usize) -> bool {
    let client = seen.now.clients().first().filter(|it| it.outstanding.is_none() && it.waiting.is_empty());
    let Some(client) = client.filter(|_| !seen.has_timed_actions() && seen.now.workload().is_none()) else {
        return true;
    };
    let (all, nodes) = (keys(seen), seen.those(|id| seen.runs(id)));
    let stride = if all.len() <= KEYS_READ_MAX { 1 } else { all.len().div_ceil(SAMPLE_KEYS) };
    let sample = Vec::from_iter(all.iter().step_by(stride));
    let fails = |key: &&&Arc<str>| {
        let mut fork = seen.run.fork(seen.now.steps());
        fork.intervene(Intervention::Command {
            client: client.id,
            command: Command::Get { key: Arc::clone(key) },
        })
        .unwrap();
        nodes.iter().all(|id| seen.now.node(id).unwrap().held(&Place::of(key)).is_none())
            || !(0..1_500).any(|_| fork.record().is_ok() && fork.head().clients()[0].done > client.done)
    };
    let failed = sample.iter().filter(fails).count();
    (failed..=failed + all.len() - sample.len()).contains(&count)
}

/// Once every node has restarted, the monitor knows each lost disk.
fn lost_writes(seen: &Seen) -> usize {
    let mut fork = seen.run.fork(seen.now.steps());
    seen.those(|id| seen.now.node(id).is_none())
        .iter()
        .for_each(|node| drop(fork.intervene(Intervention::Restart { node })));
    fork.head().monitor().lost_writes()
}

fn is_absent(seen: &Seen, absent: &Absent) -> bool {
    let is_fault = |fault: &Fault| match *fault {
        Fault::Down(id) => seen.now.node(id).is_none(),
        Fault::Paused(id) => seen.now.host(id).unwrap().paused,
        Fault::CutOff(id) => !seen.those(|other| !seen.are_linked(id, other)).is_empty(),
        Fault::LostDisk(_) => false,
    };
    let is_behind = |it: &Server| {
        it.transfer().is_some() || it.entry().status != Status::Member || it.ring() != ring(&seen.now)
    };
    let is_awaited = |source| {
        let mut waiting =
            absent.nodes.iter().filter(|id| seen.now.node(*id).is_some_and(|it| it.transfer().is_some()));
        waiting.any(|id| !seen.runs(source) || !seen.are_linked(id, source))
    };
    absent.faults.iter().all(|fault| is_fault(fault) && absent.nodes.contains(fault.node()))
        && absent.sources.iter().all(is_awaited)
        && absent.nodes.iter().all(|id| {
            absent.faults.iter().any(|it| it.node() == id) || seen.now.node(id).is_some_and(is_behind)
        })
}

fn is_true(seen: &Seen, entry: &Entry<Server>) -> bool {
    let fact = entry.any();
    if let Some(fact) = fact.downcast_ref() {
        is_availability(seen, fact)
    } else if let Some(fact) = fact.downcast_ref() {
        is_change(seen, fact)
    } else if let Some(fact) = fact.downcast_ref() {
        is_response(seen, fact)
    } else if let Some(Loss { keys, .. }) = fact.downcast_ref() {
        // A key may have lost several siblings.
        (1..=lost_writes(seen)).contains(keys)
    } else {
        fact.is::<NothingLost>() && lost_writes(seen) == 0
    }
}

fn is_availability(seen: &Seen, fact: &Availability) -> bool {
    let options = &seen.now.setup().options;
    let is_quorum = |quorum| quorum == (options.read_quorum, options.replicas);
    match fact {
        Availability::Unavailable { keys: count, all, absent, quorum, .. } => {
            (*count..=keys(seen).len()).contains(all)
                && quorum.is_none_or(is_quorum)
                && is_absent(seen, absent)
                && are_unreadable(seen, *count)
        }
        Availability::Stranded { first, absent, .. } => {
            let hidden = versions(seen, first).into_iter().filter(|(id, _)| absent.nodes.contains(*id));
            let mut dots = hidden.flat_map(|(_, held)| Vec::from_iter(held.iter().map(|it| it.dot)));
            let is_hidden = |dot| {
                let has =
                    |id| seen.runs(id) && seen.now.node(id).unwrap().has_on_disk(&Place::of(first), &dot);
                !seen
                    .those(|gate| {
                        seen.runs(gate) && seen.those(|id| has(id) && seen.are_linked(gate, id)).is_empty()
                    })
                    .is_empty()
            };
            is_absent(seen, absent) && dots.any(is_hidden)
        }
        Availability::Available { has_lost, basis } => {
            let members = || ring(&seen.now).members().iter().copied();
            let holds = match *basis {
                Basis::NoKeys => {
                    seen.states().iter().all(|(_, node)| node.data().all(|(_, held)| held.durable.is_empty()))
                }
                Basis::Whole => {
                    members().all(|id| seen.runs(id) && members().all(|other| seen.are_linked(id, other)))
                }
                Basis::Quorum(needed, all) => is_quorum((needed, all)) && needed < all,
                Basis::Reached => true,
            };
            holds && *has_lost == (lost_writes(seen) > 0) && are_unreadable(seen, 0)
        }
    }
}

fn has_happened(seen: &Seen, event: Event) -> bool {
    let is_in = |id| [&seen.before, &seen.now].map(|it| ring(it).members().contains(&id));
    let is_removed = |id| seen.states().iter().any(|(_, it)| it.membership().get(id).is_removed);
    match event {
        Event::Joined(id) => is_in(id) == [false, true],
        Event::Left(id) => is_in(id) == [true, false],
        Event::Removed(id) => is_in(id) == [true, false] && is_removed(id),
        Event::Several(nodes) => nodes.len() > 1 && nodes.iter().all(|id| is_in(id)[0] != is_in(id)[1]),
    }
}

fn is_change(seen: &Seen, fact: &Change) -> bool {
    let stays = |id, task| {
        let is_at_it = |it: &Server| match task {
            Task::Join => it.entry().status == Status::Joining,
            Task::Leave => it.entry().status == Status::Leaving,
            Task::Refill => it.entry().refilling,
            Task::TakeOver => it.transfer().is_some(),
        };
        !seen.runs(id)
            || is_at_it(seen.now.node(id).unwrap())
                && (seen.has_timed_actions() || !seen.comes_true(|it| !it.node(id).is_some_and(is_at_it)))
    };
    match *fact {
        Change::Stalled { node, task, ref wait } => {
            stays(node, task)
                && match wait {
                    Wait::Stopped(absent) => !seen.runs(node) && is_absent(seen, absent),
                    Wait::Membership => !seen.now.node(node).unwrap().knows_the_ring(),
                    Wait::For(absent) => {
                        is_absent(seen, absent)
                            && absent.nodes.iter().all(|id| !seen.runs(id) || !seen.are_linked(node, id))
                    }
                }
        }
        Change::NoSuccessor(node) => {
            stays(node, Task::Leave) && seen.now.node(node).unwrap().staying_ring().members().is_empty()
        }
        Change::Members(event) => has_happened(seen, event),
        Change::Moved { event, moved, all, are_keys, ref rule } => {
            let (options, lists) = (
                &seen.now.setup().options,
                keys(seen).into_iter().map(|key| [&seen.before, &seen.now].map(|it| owners(it, &key))),
            );
            let lists = Vec::from_iter(lists);
            let gained = || {
                lists
                    .iter()
                    .flat_map(|[old, new]| new.iter().filter(|id| !old.contains(id)).map(move |id| (old, id)))
            };
            let fits = match (rule, event) {
                (&Rule::Modulo(before, after), _) => {
                    options.algorithm == Algorithm::Modulo
                        && [before, after]
                            == [&seen.before, &seen.now].map(|it| ring(it).members().len() as u16)
                }
                (Rule::Own, Event::Joined(node)) => gained().all(|(_, id)| *id == node),
                (Rule::Own, Event::Left(node) | Event::Removed(node)) => {
                    gained().all(|(old, _)| old.contains(&node))
                }
                _ => *rule == Rule::Other,
            };
            let counts = (gained().count(), lists.iter().map(|[_, new]| new.len()).sum());
            fits && has_happened(seen, event) && counts == (moved, all) && are_keys == (options.replicas == 1)
        }
        Change::Back { node, was_wiped, has_keys } => {
            let (server, is_lost) = (seen.now.node(node).unwrap(), |it: Server| it.entry().refilling);
            seen.before.node(node).is_none()
                && !server.entry().refilling
                && has_keys == (server.data().len() > 0)
                && was_wiped
                    == (seen.before.on_disk(node).is_some_and(is_lost)
                        || seen.actions.contains(&Intervention::LoseDisk { node }))
        }
    }
}

fn is_response(seen: &Seen, fact: &Response) -> bool {
    let (options, responses) = (&seen.now.setup().options, seen.responses());
    let reads = || {
        responses.iter().filter_map(|(command, answer)| match answer {
            Answer::Versions { siblings } => Some((command.key(), siblings)),
            _ => None,
        })
    };
    let writes = || {
        responses.iter().filter_map(|(command, answer)| match answer {
            Answer::Written { dot, .. } => Some((command, holders(seen, command.key(), dot))),
            _ => None,
        })
    };
    let has_read = |key, values: &Vec<Arc<str>>| {
        reads().any(|(read, found)| {
            read == key && found.iter().filter(|it| !it.is_deleted).map(|it| &it.value).eq(values)
        })
    };
    // The holders of each version that a read has missed.
    let missed = || {
        reads().flat_map(|(key, found)| {
            let all = versions(seen, key)
                .into_iter()
                .flat_map(|(_, held)| Vec::from_iter(held.iter().map(|it| it.dot)));
            all.filter(|dot| !found.include(dot)).map(move |dot| (key, dot, holders(seen, key, &dot)))
        })
    };
    let belongs = |copies: &Copies, holders: NodeSet| {
        copies.replicas.is_empty()
            || copies.replicas == owners(&seen.now, &copies.key)
                && copies.is_held == copies.replicas.iter().any(|id| holders.contains(*id))
    };
    match fact {
        Response::Read { values, copies } => {
            let live = versions(seen, &copies.key)
                .into_iter()
                .filter(|(_, held)| held.iter().any(|it| !it.is_deleted));
            has_read(&copies.key, values) && belongs(copies, live.map(|(id, _)| id).collect())
        }
        Response::Written { is_delete, copies } => writes().any(|(command, holders)| {
            *is_delete == matches!(command, Command::Delete { .. }) && belongs(copies, holders)
        }),
        Response::TooManySiblings => responses.iter().any(|(_, answer)| *answer == Answer::TooManySiblings),
        Response::Stale { key } => missed().any(|(read, ..)| read == key),
        Response::ArrivedAt(nodes) => missed().any(|(.., holders)| nodes.without(holders).is_empty()),
        Response::OnlyOn { nodes, are_down } => {
            let had_it = |key, dot, id| {
                seen.before.node(id).is_none_or(|it| it.siblings_of(&Place::of(key)).include(&dot))
            };
            missed()
                .any(|(key, dot, holders)| holders == *nodes && nodes.iter().all(|id| had_it(key, dot, id)))
                && *are_down == nodes.iter().all(|id| seen.now.node(id).is_none())
        }
        Response::Forgotten { key, values } => {
            let is_replaced = |dot| seen.now.monitor().copies(&Place::of(key), &dot) == 0;
            has_read(key, values)
                && lost_writes(seen) > 0
                && reads().next_back().unwrap().1.iter().all(|it| is_replaced(it.dot))
        }
        Response::Hinted { fallback, replica } => writes().any(|(command, holders)| {
            let held = seen.states()[fallback.index()].1.held(&Place::of(command.key())).cloned();
            holders.contains(*fallback)
                && !holders.contains(*replica)
                && held.unwrap().hints.contains(replica)
        }),
        Response::MissedBy(absent) => {
            is_absent(seen, absent)
                && writes().any(|(_, holders)| absent.nodes.without(holders) == absent.nodes)
        }
        Response::Lacks { key, need, quorum: (needed, all), absent } => {
            let client = &seen.now.clients()[seen.client.unwrap().index()];
            let sent = &client.outstanding.as_ref().unwrap().command;
            let is_replica = |id| {
                seen.states().iter().any(|(_, it)| {
                    it.coming_ring().is_owner(id, &Place::of(key), options)
                        || it.ring().is_owner(id, &Place::of(key), options)
                })
            };
            let fits = match need {
                Need::Earlier => client.waiting.back().is_some_and(|it| it.key() != key),
                Need::Joiner => absent.nodes.iter().all(|id| !ring(&seen.now).members().contains(&id)),
                Need::Write => !sent.is_read() && *needed == options.write_quorum,
                Need::Read | Need::ReadFirst => {
                    sent.is_read() == (*need == Need::Read) && *needed == options.read_quorum
                }
            };
            let is_short = absent.nodes.is_empty()
                || matches!(need, Need::Joiner | Need::Earlier)
                || all - absent.nodes.len() < *needed;
            sent.key() == key
                && fits
                && is_short
                && *all == options.replicas
                && absent.nodes.iter().all(is_replica)
                && is_absent(seen, absent)
        }
    }
}

/// Compares the node before and after the step. A decision takes effect when it is durable, which repeats its reason.
fn is_cause(seen: &Seen, entry: &Entry<Server>, step: &Detail<Server>, reason: &Reason) -> bool {
    let has_decided = |is_decision: &dyn Fn(&Server, &Server) -> bool| {
        let own = seen
            .run
            .infos(step.index.saturating_sub(300))
            .filter(|it| it.party == step.party && it.index <= step.index);
        let steps = Detail::of_all(&seen.run, &Vec::from_iter(own.map(|it| it.index)));
        let mut alike = steps.iter().filter(|it| it.effects.iter().any(|effect| effect.why == *reason));
        alike.any(|it| {
            it.before
                .as_ref()
                .zip(it.after.as_ref())
                .is_some_and(|(before, after)| is_decision(before, after))
        })
    };
    match entry.any().downcast_ref() {
        Some(Change::Moved { .. }) => has_decided(&|before, after| before.ring() != after.ring()),
        Some(&Change::Back { node, .. }) if step.party != Some(node.into()) => false,
        Some(Change::Back { was_wiped: false, .. }) => step.before.is_none(),
        Some(Change::Back { .. }) => {
            has_decided(&|before, after| before.entry().refilling && !after.entry().refilling)
        }
        // The step must have led to a response that the reader's client has received.
        _ => {
            let mut received =
                seen.run.infos(step.index).filter(|info| info.party == seen.client.map(Into::into));
            let is_final = matches!(
                reason,
                Reason::ReadAnswered { .. }
                    | Reason::WriteAcknowledged { .. }
                    | Reason::TooManySiblings { .. }
            );
            let causes =
                |index| std::iter::successors(Some(index), |index| seen.run.info(*index)?.cause).take(4);
            entry.any().is::<Response>()
                && is_final
                && received.any(|info| causes(info.index).any(|index| index == step.index))
        }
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
fn the_check_accepts_a_decision_as_a_cause_and_refuses_another_step() {
    let wipe = Intervention::LoseDisk { node: NodeId(0) };
    for (stop, first, last) in
        [(FIRST_JOIN, operate(4, "join"), operate(5, "join")), (REPLICAS, wipe, restart(1))]
    {
        let mut player = TOUR.player_at(stop);
        make(&mut player, first);
        let from = player.bench().cursor();
        make(&mut player, last);
        let (seen, mut judgment) = Seen::of(player.bench(), from);
        assert_eq!(seen.check(&judgment, Some(&ORACLE)), Ok(()));
        let Some(Evidence::Reason { step, .. }) = &mut judgment.evidence else { panic!("{judgment:?}") };
        *step = from;
        assert!(seen.check(&judgment, Some(&ORACLE)).is_err());
    }
}

#[test]
fn a_crashed_replica_that_must_also_catch_up_gets_a_confirmed_cause() {
    let mut player = TOUR.player_at(10);
    for action in [crash(1), operate(2, "leave"), send("get melon")] {
        make(&mut player, action);
    }
    let from = player.bench().cursor();
    make(&mut player, crash(4));
    let (seen, judgment) = Seen::of(player.bench(), from);
    assert_eq!((seen.check(&judgment, Some(&ORACLE)), judgment.evidence), (Ok(()), Some(Evidence::Repaired)));
}
