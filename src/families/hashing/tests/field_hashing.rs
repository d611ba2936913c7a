//! Small inputs on which the store of consistent hashing once did wrong, each with what is right.

#![expect(clippy::disallowed_types, reason = "how long a handover takes is the machine's time")]

use std::sync::{Arc, LazyLock};
use std::time::{Duration, Instant};

use lamplight_check::Checkable;
use lamplight_check::judge::DiskReader;
use lamplight_check::run::{Plan, Subject};
use lamplight_hashing::protocol::store::{
    Answer, Command, Message, Operation, Options, Place, Reason, Record, Request, Ring, Server, Status,
    key_name,
};
use lamplight_protocol::{ClientId, EffectBody, NodeId};
use lamplight_scene::scenario::json;
use lamplight_sim::step::{Body, Event};
use lamplight_sim::{
    Address, Cluster, ClusterSetup, Doer, EventId, Intervention, InterventionOf, Scratch, Step, Unsynced,
    Watcher, Workload,
};
use lamplight_testkit::rules::rerun;

use crate::topology::without_racks;

#[derive(Default)]
struct Violations {
    found: Vec<String>,
    /// How often a node took no further key in for another one.
    refused: u32,
    /// What clients have read.
    read: Vec<String>,
}

impl Watcher<Server> for Violations {
    fn step(&mut self, _: &Cluster<Server>, step: &Step<'_, Server>) {
        self.found.extend(step.violation.map(|violation| format!("{violation:?}")));
        for effect in step.effects {
            if let EffectBody::Reply { answer: Answer::Versions { siblings }, .. } = &effect.body {
                let values: Vec<&str> = siblings.iter().map(|version| &*version.value).collect();
                self.read.push(values.join(" "));
            }
        }
        let refuses = |why: &Reason| matches!(why, Reason::TooManyHints { .. });
        self.refused += step.effects.iter().filter(|effect| refuses(&effect.why)).count() as u32;
    }
}

struct Run {
    cluster: Cluster<Server>,
    scratch: Scratch<Server>,
    seen: Violations,
}

impl Run {
    fn of(text: &str, adjust: impl Fn(&mut ClusterSetup<Server>)) -> Run {
        let scenario = json::read::<Server>(text).unwrap();
        let mut setup = (*scenario.setup).clone();
        adjust(&mut setup);
        setup.check().unwrap();
        let cluster = Cluster::new(Arc::new(setup), scenario.seed);
        Run { cluster, scratch: Scratch::default(), seen: Violations::default() }
    }

    fn step_until_us(&mut self, until_us: u64) {
        while self.cluster.next_due_us().is_some_and(|due| due <= until_us) {
            self.cluster.step(&mut self.scratch, &mut self.seen).unwrap();
        }
    }

    fn until_us(&mut self, until_us: u64) {
        self.step_until_us(until_us);
        assert_eq!(self.seen.found, [] as [String; 0]);
    }

    fn act(&mut self, act: InterventionOf<Server>) {
        self.cluster.intervene(&act, Doer::Person, &mut self.scratch, &mut self.seen).unwrap();
    }

    fn node(&self, node: u16) -> &Server {
        self.cluster.node(NodeId(node)).unwrap()
    }
}

/// A node that leaves waits for an owner that is dead. An operator who knows that it is dead says so to any other node;
/// then the leave ends, and every key has its owners.
#[test]
fn a_leave_that_waits_for_a_dead_owner_ends_when_an_operator_has_that_removed() {
    let mut run = Run::of(include_str!("field/leave-never-ends.json"), |_| {});
    run.until_us(10_000_000);
    assert_eq!(run.node(4).entry().status, Status::Leaving, "nobody may decide by itself that n6 is dead");
    assert!(run.node(4).data().len() > 0, "it has something to hand over");
    let remove = Operation::Remove { node: NodeId(5) };
    run.act(Intervention::Operation { node: NodeId(0), operation: remove });
    run.until_us(20_000_000);
    assert_eq!(run.node(4).entry().status, Status::Outside);
    for node in 0..4 {
        assert_eq!(run.node(node).ring().members(), [0, 1, 2, 3].map(NodeId), "n{}", node + 1);
        assert!(run.node(node).transfer().is_none(), "what it gained has arrived");
    }
    let options = run.cluster.setup().options.clone();
    // All keys, and not those of one node: with few points on the circle shares differ, and n1 owns 24 of the 50. And a
    // key that nobody had any more would not be missed among those that somebody has.
    for place in (0..options.initial_keys).map(|number| Place::of(&key_name(number))) {
        let owners = run.node(0).ring().owners(&place, &options);
        assert_eq!(owners.len(), 3, "{}", place.key);
        for owner in owners {
            assert!(!run.node(owner.0).on_disk(&place).is_empty(), "{owner} owns {} and lacks it", place.key);
        }
    }
    // The dead comes back, hears that it was removed, and hands over what it alone may have.
    run.act(Intervention::Restart { node: NodeId(5) });
    run.until_us(30_000_000);
    assert_eq!(run.node(5).entry().status, Status::Outside);
    assert_eq!(run.node(5).data().len(), 0);
}

/// Dynamo §4.4: "when the number of (node, counter) pairs in the vector clock reaches a threshold (say 10), the oldest
/// pair is removed". The bound gives way only to versions that are being replaced at this moment.
#[test]
fn version_vectors_are_bounded_however_often_members_change() {
    let longest = |vector_entries_max| {
        let text = include_str!("field/version-vectors-grow.json");
        // Tombstones that go take their vectors along.
        let mut run = Run::of(text, |setup| {
            setup.options.vector_entries_max = vector_entries_max;
            setup.options.tombstone_grace_us = 0;
        });
        run.until_us(125_000_000);
        let nodes = run.cluster.nodes().iter().flatten();
        let held = nodes.flat_map(|node| node.data().map(|(_, held)| held.siblings.clone()));
        let entries = held.flat_map(|siblings| {
            siblings.iter().map(|version| version.context.iter().len()).collect::<Vec<_>>()
        });
        entries.max().unwrap()
    };
    let (bounded, unbounded) = (longest(10), longest(0));
    assert!(bounded == 10 && unbounded > 25, "{bounded} and {unbounded}");
}

/// An owner that has a version on its disk counts among the W, also where its answer comes after somebody else was asked
/// in its place (Dynamo §4.5, §4.6). Where a time-out is shorter than a round trip, hardly any other answer comes.
#[test]
fn the_answer_of_an_owner_counts_however_late_it_is() {
    let mut run = Run::of(include_str!("field/owners-answer-late.json"), |_| {});
    run.until_us(20_000_000);
    let done: Vec<u64> = run.cluster.clients().iter().map(|client| client.done).collect();
    assert!(done.iter().sum::<u64>() > 100, "{done:?}");
}

/// A node that has given its keys to all owners leaves. It hears that one of those is leaving, too, before its own
/// decision is on disk; who owns the keys after that is that one's business (§4.9).
#[test]
fn a_leave_is_judged_by_the_ring_in_which_it_was_decided() {
    let mut run = Run::of(include_str!("field/leave-hears-of-a-leave.json"), |_| {});
    run.until_us(5_000_000);
    for node in [4, 5] {
        assert_eq!((run.node(node).entry().status, run.node(node).data().len()), (Status::Outside, 0));
    }
}

/// What a deleted key held need not be read any more, also where the record that the tombstone has gone never reached a
/// disk, because the log was compacted in the same step: then a new log without the key is what says so.
#[test]
fn a_tombstone_that_goes_with_a_compacted_log_is_gone() {
    let mut compacted = 0;
    for every in 1..=20 {
        let text = include_str!("field/tombstone-goes-with-the-log.json");
        let mut run = Run::of(text, |setup| setup.options.compact_every_records = every);
        let mut judged = Judged { reader: DiskReader::new(&run.cluster), found: Vec::new(), compacted: 0 };
        while run.cluster.next_due_us().is_some_and(|due| due <= 2_000_000) {
            run.cluster.step(&mut run.scratch, &mut judged).unwrap();
        }
        assert_eq!(judged.found, [] as [String; 0], "compacted after {every} records");
        compacted += judged.compacted;
    }
    assert!(compacted > 0, "no tombstone went with a log");
}

/// What the judge of the disks says.
struct Judged {
    reader: DiskReader<<Server as Checkable>::Judge, Record>,
    found: Vec<String>,
    compacted: u32,
}

impl Watcher<Server> for Judged {
    fn step(&mut self, cluster: &Cluster<Server>, step: &Step<'_, Server>) {
        self.found.extend(self.reader.step(cluster, step));
        let has = |is: fn(&EffectBody<Server>) -> bool| step.effects.iter().any(|effect| is(&effect.body));
        let collects = has(|body| matches!(body, EffectBody::Append { record: Record::Collected { .. } }));
        let rewrites = has(|body| matches!(body, EffectBody::Rewrite { .. }));
        self.compacted += u32::from(collects && rewrites);
    }
}

/// What an operator wrote to the disks is there before any process has synced: the loss of one of two disks loses nothing,
/// also while the node of the other one is paused and has not said so.
#[test]
fn what_the_cluster_begins_with_is_on_the_disks_before_anybody_says_so() {
    let mut run = Run::of(include_str!("field/initial-keys-are-durable.json"), |_| {});
    run.until_us(5_000_000);
    assert!(!run.node(1).entry().refilling);
    assert!(run.node(1).data().len() > 0);
}

/// A node that stands in for one that is dead is not filled up without end: beyond the bound it says why it takes no more
/// (§4.6). Once the owner is back, all it has is handed over.
#[test]
fn a_node_stands_in_with_no_more_keys_than_are_allowed() {
    let mut run = Run::of(include_str!("field/leave-never-ends.json"), |setup| {
        setup.script.truncate(1);
        setup.options = Options { write_quorum: 3, hinted_keys_max: 2, ..Options::default() };
        (setup.clients, setup.workload) =
            (4, Some(Workload { keys: 50, think_us_mean: 5_000, ..Workload::default() }));
    });
    let hinted = |run: &Run| -> Vec<usize> {
        let of = |node: &Server| node.data().filter(|(_, held)| !held.hints.is_empty()).count();
        run.cluster.nodes().iter().flatten().map(of).collect()
    };
    run.until_us(10_000_000);
    let done: u64 = run.cluster.clients().iter().map(|client| client.done).sum();
    assert!(hinted(&run).contains(&2) && hinted(&run).iter().all(|keys| *keys <= 2), "{:?}", hinted(&run));
    assert!(run.seen.refused > 0 && done > 0, "{} refused, {done} done", run.seen.refused);
    run.act(Intervention::Restart { node: NodeId(5) });
    run.act(Intervention::Workload { workload: None });
    run.until_us(20_000_000);
    assert_eq!(hinted(&run), [0; 6]);
}

/// A node that hears nobody says to everybody that it is up, so reads are passed on to it, and it answers none. Whoever
/// has waited for one of two such nodes tries the next node, and not those two in turn.
#[test]
fn a_request_is_not_passed_on_to_those_that_did_not_answer_it() {
    let mut run = Run::of(include_str!("field/deaf-coordinators.json"), |_| {});
    run.until_us(60_000_000);
    let done = run.cluster.clients()[0].done;
    assert!(done > 150, "{done}");
}

/// Three of five owners may fail where two answers are enough, and they may be the first three that a read is passed on to.
/// Whoever was asked goes on to the fourth.
#[test]
fn a_read_is_passed_on_until_an_owner_is_found_that_answers() {
    let mut run = Run::of(include_str!("field/three-deaf-coordinators.json"), |_| {});
    run.until_us(5_000_000);
    let before = run.cluster.clients()[0].done;
    run.until_us(30_000_000);
    let done = run.cluster.clients()[0].done - before;
    assert!(done > 20, "{done}");
}

/// What three members hold that all lost their disks before is held by nobody who is asked for it. Whoever joins
/// meanwhile waits for them, and owns nothing that it does not have (§4.9).
#[test]
fn whoever_joins_waits_for_members_that_get_back_what_they_lost() {
    let mut run = Run::of(include_str!("field/join-while-others-refill.json"), |_| {});
    run.until_us(7_900_000);
    assert_eq!(
        run.node(4).entry().status,
        Status::Joining,
        "n1 to n3 refill, and n4 is all that can be asked"
    );
    run.until_us(15_000_000);
    assert_eq!(run.node(4).entry().status, Status::Member);
    assert!((0..3).all(|node| !run.node(node).entry().refilling));
    let options = run.cluster.setup().options.clone();
    for place in (0..options.initial_keys).map(|number| Place::of(&key_name(number))) {
        for owner in run.node(4).ring().owners(&place, &options) {
            let held = run.node(owner.0).siblings_of(&place);
            assert!(held.iter().any(|version| &*version.value == "anew"), "{owner} lacks {}", place.key);
        }
    }
}

/// A node that comes back after it was removed says so under a number of its own. Who has not heard of the removal before
/// must not take it for a node that handed over what it had before it left (§4.9).
#[test]
fn a_node_that_was_removed_is_still_removed_when_it_says_so_itself() {
    let mut run = Run::of(include_str!("field/removed-says-so-itself.json"), |_| {});
    run.until_us(5_000_000);
    for node in 0..5 {
        let entry = run.node(node).membership().get(NodeId(4));
        assert_eq!((entry.status, entry.is_removed), (Status::Outside, true), "as n{} knows it", node + 1);
    }
}

/// A member that fetches what it gained when another one was removed counts in no read, so one member less may be out of
/// reach meanwhile, as while a lost disk is refilled.
#[test]
fn a_member_that_fetches_what_it_gained_takes_the_place_of_one_that_may_fail() {
    for (nodes, seed) in [(5, 4_900_499), (7, 4_900_497)] {
        let subject: Subject<Server> = Subject::Protocol { nodes, adjust: without_racks, broken: None };
        assert_eq!(rerun(&subject, seed, Plan::of::<Server>()).map(|failure| failure.finding), None);
    }
}

/// A write is on W disks, so nothing is promised of what was on W that are lost or belong to nodes that were removed. Who
/// gets back its own lost disk meanwhile owns what it can ask for, and what the removed bring along when they come back.
#[test]
fn a_disk_that_is_refilled_lacks_what_only_removed_nodes_hold_until_they_come_back() {
    let mut run = Run::of(include_str!("field/refill-after-removals.json"), |_| {});
    run.until_us(11_000_000);
    assert!(!run.node(1).entry().refilling, "it does not wait for nodes that may never come back");
    let options = run.cluster.setup().options.clone();
    let lacking = |run: &Run| -> Vec<Place> {
        let places = (0..options.initial_keys).map(|number| Place::of(&key_name(number)));
        let lacks = |place: &Place| {
            let owners = run.node(0).ring().owners(place, &options);
            owners.into_iter().any(|owner| run.node(owner.0).on_disk(place).is_empty())
        };
        places.filter(lacks).collect()
    };
    assert!(!lacking(&run).is_empty(), "two of two disks are out of reach");
    run.until_us(20_000_000);
    assert_eq!(lacking(&run), []);
    // The same where another one had its lost disk back already, and who asked had not been told.
    let subject: Subject<Server> = Subject::Protocol { nodes: 7, adjust: without_racks, broken: None };
    assert_eq!(rerun(&subject, 4_960_029, Plan::of::<Server>()).map(|failure| failure.finding), None);
}

/// What a node owns and does not have on its disk.
fn lacking(run: &Run, node: u16) -> Vec<Place> {
    let options = &run.cluster.setup().options;
    let node = run.node(node);
    let places = (0..options.initial_keys).map(|number| Place::of(&key_name(number)));
    let lacks =
        |place: &Place| node.ring().is_owner(node.id(), place, options) && node.on_disk(place).is_empty();
    places.filter(lacks).collect()
}

/// Two join at once, and hear nothing of each other. While n5 is cut off, n4 becomes a member and gets keys that n2 and n3
/// give up for it. When n5 asks those two for its ranges, n1 being out of reach, they must not say that they have sent
/// all: what they gave up is with n1 and n4, and n5 would own it without having it (§4.9).
#[test]
fn whoever_joins_is_told_of_another_member_before_it_takes_what_the_others_have_left() {
    let mut run = Run::of(include_str!("field/join-while-another-joins.json"), |_| {});
    run.until_us(1_900_000);
    assert_eq!((run.node(3).entry().status, run.node(4).entry().status), (Status::Member, Status::Joining));
    assert_eq!(run.node(4).ring().members(), [0, 1, 2].map(NodeId), "n5 has not heard of n4");
    run.until_us(3_900_000);
    assert_eq!(lacking(&run, 4), [], "what it owns it has");
    assert_eq!(run.node(4).ring().members(), [0, 1, 2, 3].map(NodeId), "those it asked have told it of n4");
    assert_eq!(run.node(4).entry().status, Status::Joining, "two of four are out of reach, n1 and n4");
    run.until_us(5_000_000);
    assert_eq!((run.node(4).entry().status, lacking(&run, 4)), (Status::Member, vec![]));
    // Whoever sends all the same lets n5 own what it lacks.
    let broken = |setup: &mut ClusterSetup<Server>| setup.options.break_rules.range_of_an_older_ring = true;
    let mut run = Run::of(include_str!("field/join-while-another-joins.json"), broken);
    run.step_until_us(3_900_000);
    assert!(
        matches!(&run.seen.found[..], [found] if found.starts_with("KeyAlwaysOwned")),
        "{:?}",
        run.seen.found
    );
    // The same where an operator had a node removed that held a key, and another one had its lost disk back.
    let subject: Subject<Server> = Subject::Protocol { nodes: 7, adjust: without_racks, broken: None };
    assert_eq!(rerun(&subject, 9_102_534, Plan::of::<Server>()).map(|failure| failure.finding), None);
}

/// n4 leaves while n5, which is told to join, is cut off. Of what n4 had n5 gains a part, and does not know that. When it asks
/// the others for what it would own beside n4, they must tell it first: otherwise it would own what it lacks (§4.9; found by a
/// seed of five nodes).
#[test]
fn whoever_joins_is_told_that_another_has_left_before_it_takes_too_little() {
    let text = include_str!("field/join-while-another-leaves.json");
    for is_broken in [false, true] {
        let mut run = Run::of(text, |setup| setup.options.break_rules.range_of_an_older_ring = is_broken);
        run.until_us(1_900_000);
        assert_eq!(
            (run.node(3).entry().status, run.node(4).entry().status),
            (Status::Outside, Status::Joining)
        );
        assert_eq!(
            run.node(4).ring().members(),
            [0, 1, 2, 3].map(NodeId),
            "n5 has not heard that n4 has left"
        );
        run.until_us(3_900_000);
        assert_eq!(run.node(4).entry().status, Status::Member);
        let options = run.cluster.setup().options.clone();
        let ring = Ring::new(&[0, 1, 2, 4].map(NodeId), run.cluster.setup().nodes, &options);
        let places = (0..options.initial_keys).map(|number| Place::of(&key_name(number)));
        let lacks = |place: &Place| {
            ring.is_owner(NodeId(4), place, &options) && run.node(4).on_disk(place).is_empty()
        };
        assert_eq!(places.filter(lacks).count() > 0, is_broken);
    }
}

/// The same, but n4 has died since and was removed, and n2 and n3 still wait for n1 to send what they gained by that. n5
/// has heard neither that n4 was a member nor that it is none any more, and what n2 and n3 gave up for n4 only n1 has.
#[test]
fn whoever_joins_counts_those_as_gone_whose_ranges_the_members_have_not_got_back() {
    let mut run = Run::of(include_str!("field/join-while-others-fill.json"), |_| {});
    run.until_us(8_900_000);
    for node in [1, 2] {
        assert!(run.node(node).membership().get(NodeId(3)).is_removed);
        assert!(run.node(node).transfer().is_some(), "n{} cannot reach n1", node + 1);
    }
    assert_eq!(run.node(4).membership().get(NodeId(3)).number, 1, "n5 has heard nothing of n4");
    run.until_us(11_900_000);
    assert_eq!(run.node(4).entry().status, Status::Joining, "n1 and n4 are two of two that may hold a key");
    run.until_us(14_000_000);
    assert_eq!((run.node(4).entry().status, lacking(&run, 4)), (Status::Member, vec![]));
}

/// A delete is on all disks, and its tombstone goes, before the client of an earlier write hears that this is written: the
/// answer of one replica was long under way. Nobody needs to have what was deleted.
#[test]
fn a_write_that_a_client_hears_of_after_its_delete_was_forgotten_is_not_lost() {
    let subject: Subject<Server> = Subject::Protocol { nodes: 3, adjust: without_racks, broken: None };
    assert_eq!(rerun(&subject, 9_300_597, Plan::of::<Server>()).map(|failure| failure.finding), None);
}

/// How long this thread has run on a processor, where the system says so: other tests run at the same time.
fn worked() -> Duration {
    static BEGUN: LazyLock<Instant> = LazyLock::new(Instant::now);
    let spent = std::fs::read_to_string("/proc/thread-self/schedstat").ok();
    let spent_ns = spent.and_then(|text| text.split(' ').next()?.parse().ok());
    spent_ns.map_or_else(|| BEGUN.elapsed(), Duration::from_nanos)
}

/// A handover takes work in proportion to its keys: four times as many keys take some four times as long, and not
/// sixteen times.
#[test]
fn a_handover_takes_work_in_proportion_to_its_keys() {
    let time = |text: &str, keys: u32| {
        let once = || {
            let mut run = Run::of(text, |setup| setup.options.initial_keys = keys);
            run.until_us(900_000);
            let begun = worked();
            while run.node(4).entry().status != Status::Outside {
                let next_us = run.cluster.now_us() + 100_000;
                assert!(next_us < 60_000_000, "the leave of {keys} keys does not end");
                run.until_us(next_us);
            }
            (worked() - begun, run.cluster.steps())
        };
        let runs = [once(), once(), once(), once()];
        (runs.iter().map(|(time, _)| *time).min().unwrap_or(Duration::ZERO), runs[0].1)
    };
    let (small, small_steps) = time(include_str!("field/leave-5000-keys.json"), 2_500);
    let (large, large_steps) = time(include_str!("field/leave-10000-keys.json"), 10_000);
    eprintln!("2,500 keys: {small:?}, {small_steps} steps; 10,000 keys: {large:?}, {large_steps} steps");
    assert!(large_steps < 5 * small_steps);
    assert!(large < small * 10, "{large:?} for four times the keys of {small:?}");
}

/// Owners do not count the grace of a tombstone from the same moment, because one of them was down. The one that drops it
/// first does not get it back from the others, and in the end nobody has any.
#[test]
fn tombstones_go_although_owners_count_their_grace_from_different_moments() {
    let mut run = Run::of(include_str!("field/tombstones-come-back.json"), |_| {});
    run.until_us(60_000_000);
    for node in 0..3 {
        let deleted = run.node(node).data().filter(|(_, held)| held.durable.are_deleted());
        assert_eq!(deleted.count(), 0, "n{}", node + 1);
    }
}

/// A node that has left acknowledges a write of a coordinator that has not heard of it. That is no disk on which a read
/// looks for the write, so it does not count: a read of R owners finds what W owners have.
#[test]
fn what_a_former_owner_acknowledges_does_not_count() {
    let mut run = Run::of(include_str!("field/write-counts-former-owner.json"), |_| {});
    run.until_us(2_500_000);
    let told: Vec<&str> = run.seen.read.iter().map(String::as_str).collect();
    assert_eq!(told, ["told"], "the read comes after the write was acknowledged");
}

/// All members are told to leave at once, and each sees enough others that stay. Nobody could take over what they hold, so
/// nobody ever leaves, until one is told to join again: it takes its leave back.
#[test]
fn a_leave_can_be_taken_back() {
    let mut run = Run::of(
        r#"{"format":1,"protocol":"consistent-hashing","setup":{"nodes":6,"options":{"initial_keys":20}}}"#,
        |_| {},
    );
    run.until_us(1_000_000);
    let members = run.node(0).ring().members().to_vec();
    for node in &members {
        run.act(Intervention::Operation { node: *node, operation: Operation::Leave });
    }
    run.until_us(20_000_000);
    let stands: Vec<Status> = members.iter().map(|node| run.node(node.0).entry().status).collect();
    assert!(stands.iter().all(|status| *status == Status::Leaving), "{stands:?}");
    run.act(Intervention::Operation { node: members[0], operation: Operation::Join });
    run.until_us(40_000_000);
    let stands: Vec<Status> = members.iter().map(|node| run.node(node.0).entry().status).collect();
    assert_eq!(stands[0], Status::Member);
    assert!(stands[1..].iter().all(|status| *status == Status::Outside), "{stands:?}");
    let keys = run.cluster.setup().options.initial_keys;
    let mut places = (0..keys).map(|number| Place::of(&key_name(number)));
    assert!(places.all(|place| !run.node(members[0].0).on_disk(&place).is_empty()), "it has what they had");
}

/// A client updates a key, and updates it again once it was told. Then a copy of the first request arrives.
/// Were it carried out once more, it would read the second value and write the first in its place.
#[test]
fn a_late_copy_of_an_update_does_not_replace_what_was_written_since() {
    for (is_delete, is_broken) in [(false, false), (true, false), (false, true), (true, true)] {
        let text = r#"{"format":1,"protocol":"consistent-hashing","setup":{"nodes":5,"clients":1}}"#;
        let mut run = Run::of(text, |setup| setup.options.break_rules.update_repeated = is_broken);
        run.until_us(500_000);
        let key = key_name(0);
        let update = |value: &str| Command::Update { key: key.clone(), value: value.into() };
        let ask = |run: &mut Run, command| run.act(Intervention::Command { client: ClientId(0), command });
        ask(&mut run, if is_delete { Command::Delete { key: key.clone() } } else { update("first") });
        let is_request = |event: &Event<Server>| matches!(event, Event::Message(sent) if matches!(sent.body, Body::Request { .. }));
        let asked = loop {
            let pending = run.cluster.queue().in_order();
            if let Some(entry) = pending.into_iter().find(|entry| is_request(&entry.event)) {
                break entry.id;
            }
            run.cluster.step(&mut run.scratch, &mut run.seen).unwrap();
        };
        run.act(Intervention::Duplicate { event: asked, after_us: 2_000_000 });
        run.until_us(1_000_000);
        ask(&mut run, update("second"));
        run.until_us(4_000_000);
        ask(&mut run, Command::Get { key: key.clone() });
        run.until_us(5_000_000);
        let is_right = run.seen.read == ["second"];
        assert_eq!(is_right, !is_broken, "{:?}", run.seen.read);
    }
}

/// While n4 fetches what it is going to own, clients write. n1 reaches only n3, whose place n4 takes for some keys. What is
/// acknowledged meanwhile has to be with W owners afterwards, or a read of R owners would miss it (§4.5, §4.9).
#[test]
fn what_is_written_while_a_node_joins_is_with_w_owners_afterwards() {
    for is_broken in [false, true] {
        let text = include_str!("field/write-during-a-join.json");
        let mut run = Run::of(text, |setup| setup.options.break_rules.joining_owner_missed = is_broken);
        let mut judged = Judged { reader: DiskReader::new(&run.cluster), found: Vec::new(), compacted: 0 };
        while run.cluster.next_due_us().is_some_and(|due| due <= 2_000_000) {
            run.cluster.step(&mut run.scratch, &mut judged).unwrap();
        }
        assert_eq!(run.node(3).entry().status, Status::Member);
        let misses = |found: &String| found.contains("n4 joined, but only 1 of 2 replicas have");
        assert_eq!(judged.found.iter().any(misses), is_broken, "{:?}", judged.found);
    }
}

/// n1 has written a key to its own disk and asked the others when it hears that n4 has joined and owns the key in its place.
/// Its copy counts no longer: W of those who own the key when the client is told have to have the write (§4.5, §4.9). What
/// n1 sends to n3 is lost, so that n2 is the only other one that has it.
#[test]
fn a_write_under_way_when_the_ring_changes_is_with_w_owners_when_it_is_acknowledged() {
    for is_broken in [false, true] {
        let text = include_str!("field/write-across-a-join.json");
        let mut run = Run::of(text, |setup| {
            // With R + W > N, n1 would be fenced off before it could begin the write.
            setup.options.read_quorum = 1;
            setup.workload = None;
            setup.options.break_rules.joining_owner_missed = is_broken;
        });
        let mut judged = Judged { reader: DiskReader::new(&run.cluster), found: Vec::new(), compacted: 0 };
        let until_us = |run: &mut Run, judged: &mut Judged, until_us| {
            while run.cluster.next_due_us().is_some_and(|due| due <= until_us) {
                run.cluster.step(&mut run.scratch, judged).unwrap();
            }
        };
        let sent = |run: &Run, to: u16, is: fn(&Message) -> bool| -> Vec<EventId> {
            let pending = run.cluster.queue().in_order().into_iter();
            let is_sent = |event: &Event<Server>| {
                matches!(event, Event::Message(sent) if sent.to == Address::Node(NodeId(to))
                    && matches!(&sent.body, Body::Peer(message) if is(message)))
            };
            pending.filter(|entry| is_sent(&entry.event)).map(|entry| entry.id).collect()
        };
        until_us(&mut run, &mut judged, 500_000);
        let mut news = Vec::new();
        let mut has_asked = false;
        loop {
            run.cluster.step(&mut run.scratch, &mut judged).unwrap();
            if !has_asked && (1..4).all(|node| run.node(node).ring().members().len() == 4) {
                let is_taken = |key: &Arc<str>| {
                    !run.node(3).ring().is_owner(NodeId(0), &Place::of(key), &Options::default())
                };
                let key = (0..200).map(key_name).find(is_taken).unwrap();
                let command = Command::Update { key, value: "new".into() };
                let ask = Intervention::Command { client: ClientId(0), command };
                run.cluster.intervene(&ask, Doer::Person, &mut run.scratch, &mut judged).unwrap();
                has_asked = true;
            }
            assert!(run.cluster.now_us() < 5_000_000, "n1 writes nothing that n4 owns in its place");
            let (n1, n4) = (run.node(0), run.node(3));
            let has_begun = |(request, is_write): &(&Request, bool)| {
                let answers = request.slots.iter().filter(|slot| slot.answer.is_some());
                let is_own = answers.map(|slot| slot.owner).eq([n1.id()]);
                *is_write && is_own && !n4.ring().is_owner(n1.id(), &request.place, &Options::default())
            };
            if n4.entry().owns() && n1.requests().any(|request| has_begun(&request)) {
                break;
            }
            // What tells n1 of n4 stays where it is, until the write is under way.
            let tells = |message: &Message| matches!(message, Message::Gossip { .. } | Message::Fetch { .. });
            for event in
                sent(&run, 0, tells).into_iter().filter(|event| !news.contains(event)).collect::<Vec<_>>()
            {
                news.push(event);
                let hold = Intervention::Hold { event };
                run.cluster.intervene(&hold, Doer::Person, &mut run.scratch, &mut judged).unwrap();
            }
        }
        let lost = sent(&run, 2, |message| matches!(message, Message::Write { .. }));
        let acts = lost.into_iter().map(|event| Intervention::Drop { event });
        for act in acts.chain(news.pop().map(|event| Intervention::DeliverNow { event })) {
            run.cluster.intervene(&act, Doer::Person, &mut run.scratch, &mut judged).unwrap();
        }
        assert!(run.node(0).ring().members().contains(&NodeId(3)));
        let soon_us = run.cluster.now_us() + 100_000;
        until_us(&mut run, &mut judged, soon_us);
        let misses = |found: &String| found.contains("acknowledged on only 1 of 2 replicas");
        assert_eq!(judged.found.iter().any(misses), is_broken, "{:?}", judged.found);
    }
}

/// Each write is on both of two members, so whoever joins or refills a lost disk needs to hear only one of them. Then both have to
/// know of a member, or the next one that asks may hear only the other one, and miss what is written since (§4.9).
#[test]
fn whoever_joins_is_known_to_w_members_before_it_owns_anything() {
    let text = r#"{"format":1,"protocol":"consistent-hashing","setup":{"nodes":3,"options":{
        "replicas":2,"write_quorum":2,"read_quorum":1,"initial_members":2,"initial_keys":20}}}"#;
    for is_broken in [false, true] {
        let mut run = Run::of(text, |setup| setup.options.break_rules.ranges_taken_too_early = is_broken);
        run.until_us(500_000);
        run.act(Intervention::Partition { groups: vec![vec![NodeId(0)]] });
        run.act(Intervention::Operation { node: NodeId(2), operation: Operation::Join });
        run.step_until_us(5_000_000);
        let expected = if is_broken { Status::Member } else { Status::Joining };
        assert_eq!(run.node(2).entry().status, expected, "n1 has not heard of it");
        assert!(is_broken || lacking(&run, 2).is_empty(), "all has arrived all the same");
        run.act(Intervention::Heal);
        run.step_until_us(8_000_000);
        assert_eq!(run.node(2).entry().status, Status::Member);
    }
}

/// n2 has lost its disk and is written to, as the owner that it is, before anybody tells it so. All it hears of is n4, which joins
/// and takes what n2 has. Who else owns that n2 cannot know, so it keeps it until it knows the members (§4.9).
#[test]
fn whoever_lost_its_disk_gives_nothing_away_before_it_knows_the_members() {
    let text = r#"{"format":1,"protocol":"consistent-hashing","setup":{"nodes":4,"clients":1,"options":{
        "write_quorum":2,"initial_members":3,"anti_entropy_interval_us":0}}}"#;
    for is_broken in [false, true] {
        let mut run = Run::of(text, |setup| setup.options.break_rules.lost_disk_not_told = is_broken);
        run.until_us(500_000);
        run.act(Intervention::Crash { node: NodeId(1), unsynced: Unsynced::Kept, unsent: 0 });
        run.act(Intervention::LoseDisk { node: NodeId(1) });
        run.act(Intervention::Restart { node: NodeId(1) });
        let (key, mut is_joining) = (key_name(0), false);
        let write = Command::Update { key: key.clone(), value: "new".into() };
        run.act(Intervention::Command { client: ClientId(0), command: write });
        while run.cluster.now_us() < 3_000_000 {
            let tells = |event: &Event<Server>| {
                matches!(event, Event::Message(sent) if sent.to == Address::Node(NodeId(1))
                    && matches!(&sent.body, Body::Peer(Message::Gossip { .. })))
            };
            let pending = run.cluster.queue().in_order().into_iter();
            let news: Vec<EventId> =
                pending.filter(|entry| tells(&entry.event)).map(|entry| entry.id).collect();
            news.into_iter().for_each(|event| run.act(Intervention::Drop { event }));
            if !is_joining && !run.node(1).on_disk(&Place::of(&key)).is_empty() {
                is_joining = true;
                run.act(Intervention::Operation { node: NodeId(3), operation: Operation::Join });
            }
            run.cluster.step(&mut run.scratch, &mut run.seen).unwrap();
        }
        let node = run.node(1);
        assert_eq!(node.membership().nodes_with(|entry| entry.number > 0), [NodeId(3)]);
        assert_eq!(node.on_disk(&Place::of(&key)).is_empty(), is_broken);
    }
}

/// Where one of the two members is dead, nobody can join any more. An operator has it removed as soon as somebody is there who is
/// about to take its place.
#[test]
fn a_dead_member_is_removed_when_another_one_joins_in_its_place() {
    let text = r#"{"format":1,"protocol":"consistent-hashing","setup":{"nodes":3,"options":{
        "replicas":2,"write_quorum":2,"read_quorum":1,"initial_members":2,"initial_keys":20}}}"#;
    let mut run = Run::of(text, |_| {});
    run.until_us(500_000);
    run.act(Intervention::Crash { node: NodeId(0), unsynced: Unsynced::Kept, unsent: 0 });
    run.until_us(2_000_000);
    let remove =
        || Intervention::Operation { node: NodeId(1), operation: Operation::Remove { node: NodeId(0) } };
    run.act(remove());
    run.until_us(3_000_000);
    assert_eq!(run.node(1).ring().members(), [0, 1].map(NodeId), "one member cannot hold two copies");
    run.act(Intervention::Operation { node: NodeId(2), operation: Operation::Join });
    run.until_us(5_000_000);
    assert_eq!(run.node(2).entry().status, Status::Joining, "n1 cannot hear of it");
    run.act(remove());
    run.until_us(8_000_000);
    assert_eq!(run.node(2).entry().status, Status::Member);
    assert_eq!(run.node(1).ring().members(), [1, 2].map(NodeId));
    assert_eq!(lacking(&run, 2), []);
}

/// n3 is told to leave just when n4 has joined, and nobody has heard that it has. Of what n3 hands over n4 gains a part (§4.9).
#[test]
fn whoever_leaves_hands_over_to_those_who_are_about_to_join() {
    let text = r#"{"format":1,"protocol":"consistent-hashing","setup":{"nodes":4,"options":{
        "replicas":2,"write_quorum":2,"read_quorum":1,"initial_members":3,"initial_keys":60,
        "anti_entropy_interval_us":0}}}"#;
    for is_broken in [false, true] {
        let mut run = Run::of(text, |setup| setup.options.break_rules.joining_owner_missed = is_broken);
        run.until_us(500_000);
        run.act(Intervention::Operation { node: NodeId(3), operation: Operation::Join });
        while run.node(3).entry().status != Status::Member {
            run.cluster.step(&mut run.scratch, &mut run.seen).unwrap();
        }
        assert_eq!(run.node(2).membership().get(NodeId(3)).status, Status::Joining);
        run.act(Intervention::Operation { node: NodeId(2), operation: Operation::Leave });
        while run.node(2).entry().status != Status::Outside {
            let tells = |entry: &Event<Server>| {
                matches!(entry, Event::Message(sent) if sent.from == Address::Node(NodeId(3))
                    && matches!(&sent.body, Body::Peer(Message::Gossip { rumours, .. })
                        if rumours[3].entry.status == Status::Member))
            };
            let pending = run.cluster.queue().in_order();
            let news: Vec<EventId> =
                pending.into_iter().filter(|entry| tells(&entry.event)).map(|entry| entry.id).collect();
            news.into_iter().for_each(|event| run.act(Intervention::Drop { event }));
            run.cluster.step(&mut run.scratch, &mut run.seen).unwrap();
            assert!(run.cluster.now_us() < 10_000_000, "n3 never leaves");
        }
        // Others would hand it over later. Until then a read of one owner would miss it.
        let options = run.cluster.setup().options.clone();
        let ring = Ring::new(&[0, 1, 3].map(NodeId), run.cluster.setup().nodes, &options);
        let places = (0..options.initial_keys).map(|number| Place::of(&key_name(number)));
        let lacks = |place: &Place| {
            ring.is_owner(NodeId(3), place, &options) && run.node(3).on_disk(place).is_empty()
        };
        assert_eq!(places.filter(lacks).count() > 0, is_broken);
    }
}

/// What n3 says of its leave is lost. It hands over all that it has and stays: who joins meanwhile may hear only those that do not
/// know, and would not ask for what it gains (§4.9).
#[test]
fn whoever_leaves_is_known_to_w_members_to_be_about_to() {
    let text = r#"{"format":1,"protocol":"consistent-hashing","setup":{"nodes":4,"options":{
        "replicas":2,"write_quorum":2,"read_quorum":1,"initial_members":3,"initial_keys":60}}}"#;
    let mut run = Run::of(text, |_| {});
    run.until_us(500_000);
    run.act(Intervention::Operation { node: NodeId(2), operation: Operation::Leave });
    while run.cluster.now_us() < 3_000_000 {
        let tells = |entry: &Event<Server>| {
            matches!(entry, Event::Message(sent) if matches!(&sent.body, Body::Peer(Message::Gossip { rumours, .. })
                if rumours[2].entry.status == Status::Leaving))
        };
        let pending = run.cluster.queue().in_order();
        let news: Vec<EventId> =
            pending.into_iter().filter(|entry| tells(&entry.event)).map(|entry| entry.id).collect();
        news.into_iter().for_each(|event| run.act(Intervention::Drop { event }));
        run.cluster.step(&mut run.scratch, &mut run.seen).unwrap();
    }
    assert_eq!(run.node(2).entry().status, Status::Leaving);
    run.until_us(6_000_000);
    assert_eq!(run.node(2).entry().status, Status::Outside);
}

/// Each key is on two nodes, and n3 and n4 have just been told to leave.
fn two_of_four_leave(is_broken: bool) -> Run {
    let text = r#"{"format":1,"protocol":"consistent-hashing","setup":{"nodes":4,"options":{
        "replicas":2,"write_quorum":2,"read_quorum":1,"initial_keys":60,"anti_entropy_interval_us":0}}}"#;
    let mut run = Run::of(text, |setup| setup.options.break_rules.ranges_taken_too_early = is_broken);
    run.until_us(500_000);
    for node in [2, 3] {
        run.act(Intervention::Operation { node: NodeId(node), operation: Operation::Leave });
    }
    run
}

/// n3 and n4 leave at once, and n3 is the first to go. It hands nothing to n4, which owns more from then on, and hears no answer to
/// what it hands over itself. Of what n4 gains it answers no reads before it has that.
#[test]
fn whoever_is_leaving_answers_no_reads_of_what_it_gains_and_lacks() {
    for is_broken in [false, true] {
        let mut run = two_of_four_leave(is_broken);
        let options = run.cluster.setup().options.clone();
        let (mut has_gone, mut answers_and_lacks) = (false, false);
        while run.cluster.now_us() < 4_000_000 {
            let confirms = |event: &Event<Server>| {
                matches!(event, Event::Message(sent) if sent.to == Address::Node(NodeId(3))
                    && matches!(&sent.body, Body::Peer(Message::OfferAnswer { .. } | Message::HandoffAnswer { .. })))
            };
            let pending = run.cluster.queue().in_order();
            let lost: Vec<EventId> =
                pending.into_iter().filter(|entry| confirms(&entry.event)).map(|entry| entry.id).collect();
            lost.into_iter().for_each(|event| run.act(Intervention::Drop { event }));
            run.cluster.step(&mut run.scratch, &mut run.seen).unwrap();
            let node = run.node(3);
            has_gone |= node.ring().members() == [0, 1, 3].map(NodeId);
            let mut places = (0..options.initial_keys).map(|number| Place::of(&key_name(number)));
            answers_and_lacks |=
                places.any(|place| node.counts_in_reads(&place, &options) && node.on_disk(&place).is_empty());
        }
        assert_eq!((run.node(3).entry().status, has_gone), (Status::Leaving, true));
        assert_eq!(answers_and_lacks, is_broken);
    }
}

/// n3 and n4 leave at once. n4 is cut off when n3 goes, and first hears of n3 again when that is about to join once more. Of what n4
/// has gained meanwhile it answers no reads before it has that.
#[test]
fn whoever_hears_of_a_leave_only_from_the_join_after_it_answers_no_reads_of_what_it_lacks() {
    let mut run = two_of_four_leave(false);
    let options = run.cluster.setup().options.clone();
    while run.node(2).membership().get(NodeId(3)).status != Status::Leaving {
        run.cluster.step(&mut run.scratch, &mut run.seen).unwrap();
    }
    run.act(Intervention::Partition { groups: vec![vec![NodeId(3)]] });
    run.step_until_us(3_000_000);
    assert_eq!(run.node(2).entry().status, Status::Outside);
    run.act(Intervention::Operation { node: NodeId(2), operation: Operation::Join });
    run.act(Intervention::Heal);
    let (mut heard, mut has_lacked) = (vec![Status::Leaving], false);
    while run.cluster.now_us() < 6_000_000 {
        run.cluster.step(&mut run.scratch, &mut run.seen).unwrap();
        let node = run.node(3);
        let status = node.membership().get(NodeId(2)).status;
        if heard.last() != Some(&status) {
            heard.push(status);
        }
        let places = (0..options.initial_keys).map(|number| Place::of(&key_name(number)));
        for place in places.filter(|place| node.on_disk(place).is_empty()) {
            has_lacked |= node.ring().is_owner(node.id(), &place, &options);
            assert!(!node.counts_in_reads(&place, &options), "n4 lacks {}", place.key);
        }
    }
    assert_eq!((heard, has_lacked), (vec![Status::Leaving, Status::Joining, Status::Member], true));
}

/// n3 and n4 leave at once. n4 is cut off and told to stay after all; n3, which has not heard of that, hands over to the others and
/// goes. So n4 owns more from then on than it has, and answers no reads of that before it has fetched it.
#[test]
fn whoever_stays_after_all_answers_no_reads_of_what_was_handed_over_without_it() {
    for is_broken in [false, true] {
        let mut run = two_of_four_leave(is_broken);
        let options = run.cluster.setup().options.clone();
        while run.node(2).membership().get(NodeId(3)).status != Status::Leaving {
            run.cluster.step(&mut run.scratch, &mut run.seen).unwrap();
        }
        run.act(Intervention::Partition { groups: vec![vec![NodeId(3)]] });
        run.act(Intervention::Operation { node: NodeId(3), operation: Operation::Join });
        run.step_until_us(3_000_000);
        assert_eq!([2, 3].map(|node| run.node(node).entry().status), [Status::Outside, Status::Member]);
        run.act(Intervention::Heal);
        let keys = || (0..options.initial_keys).map(|number| Place::of(&key_name(number)));
        let lacks = |node: &Server, place: &Place| node.on_disk(place).is_empty();
        let mut answers_and_lacks = false;
        while run.cluster.now_us() < 6_000_000 {
            run.cluster.step(&mut run.scratch, &mut run.seen).unwrap();
            let node = run.node(3);
            answers_and_lacks |=
                keys().any(|place| node.counts_in_reads(&place, &options) && lacks(node, &place));
        }
        assert_eq!(answers_and_lacks, is_broken);
        let owned = || keys().filter(|place| run.node(0).ring().is_owner(NodeId(3), place, &options));
        assert!(owned().count() > 0 && owned().all(|place| run.node(3).counts_in_reads(&place, &options)));
    }
}

/// A key is deleted while a node still keeps an older version for an owner that is about to leave. By the time that this version
/// arrives the tombstone would have gone from all owners, and the key would be back.
#[test]
fn a_tombstone_waits_until_nobody_keeps_anything_older_for_others() {
    let mut run = Run::of(include_str!("field/deleted-comes-back-hint.json"), |_| {});
    run.until_us(16_000_000);
    assert_eq!(run.seen.read.last().map(String::as_str), Some(""));
}

/// A node joins, and those that owned a part of its keys have thousands to hand over when some of these are deleted.
#[test]
fn what_is_deleted_while_keys_move_stays_deleted() {
    let text = r#"{"format":1,"protocol":"consistent-hashing","seed":1,"setup":{"nodes":6,"clients":8,"options":{
        "initial_members":5,"initial_keys":1500,"chunk_keys":1,"tombstone_grace_us":1000000}}}"#;
    let mut run = Run::of(text, |_| {});
    run.until_us(500_000);
    run.act(Intervention::Operation { node: NodeId(5), operation: Operation::Join });
    run.until_us(7_000_000);
    let places: Vec<Place> = (0..200).map(|number| Place::of(&key_name(number))).collect();
    for (client, place) in (0..8).cycle().zip(&places) {
        let command = Command::Delete { key: place.key.clone() };
        run.act(Intervention::Command { client: ClientId(client), command });
        run.until_us(run.cluster.now_us() + 5_000);
    }
    run.until_us(40_000_000);
    let nodes = || run.cluster.nodes().iter().flatten();
    let back: Vec<&Place> =
        places.iter().filter(|place| nodes().any(|node| !node.on_disk(place).is_empty())).collect();
    assert!(back.is_empty(), "{back:?}");
}

/// Clients write each key again and again. A node that leaves has handed over all it had, and leaves what is written from then on
/// to the others: there would always be a key that has changed since.
#[test]
fn a_leave_ends_although_clients_go_on_writing() {
    let mut run = Run::of(include_str!("field/leave-under-load.json"), |_| {});
    run.until_us(3_000_000);
    assert_eq!(run.node(0).entry().status, Status::Outside);
}

/// One node is so far away that its answers come later than others' would. It is given more time, so the leave ends.
#[test]
fn a_leave_ends_although_one_owner_is_far_away() {
    let mut run = Run::of(include_str!("field/leave-never-ends-far-node.json"), |_| {});
    run.until_us(10_000_000);
    assert_eq!(run.node(4).entry().status, Status::Outside);
}

/// Dynamo §4.4: a client has read two siblings and writes one version in their place. That its vector is cut must not bring
/// one of them back.
#[test]
fn a_write_replaces_all_that_its_client_has_read_although_its_vector_is_cut() {
    let mut run = Run::of(include_str!("field/put-does-not-replace.json"), |_| {});
    run.until_us(16_000_000);
    // An older version that nobody read may come back from a node that was down; that is what a cut vector costs.
    let last = run.seen.read.last().unwrap();
    assert!(last.contains('M') && !last.contains('P'), "{last}");
}

/// W members know of a join, so it is forgotten where W disks are lost at once. If all who are left to tell them have missed it,
/// they refill by the old ring and own what they lack, which the monitor says. What the forgotten member holds comes back when
/// it is heard again (§4.7; found by a straggler).
#[test]
fn members_that_have_all_forgotten_a_join_get_its_keys_back_when_they_hear_of_it() {
    let scenario = r#"{"format": 1, "protocol": "consistent-hashing", "seed": 1, "setup": {"nodes": 4, "options":
        {"replicas": 2, "write_quorum": 2, "initial_members": 2, "initial_keys": 40}}}"#;
    let mut run = Run::of(scenario, |setup| setup.workload = None);
    let apart = |node| Intervention::Partition { groups: vec![vec![NodeId(node)]] };
    run.until_us(100_000);
    run.act(apart(3));
    run.act(Intervention::Operation { node: NodeId(2), operation: Operation::Join });
    run.until_us(3_000_000);
    for node in [NodeId(0), NodeId(1)] {
        run.act(Intervention::LoseDisk { node });
    }
    run.act(apart(2));
    run.until_us(3_500_000);
    for node in [NodeId(0), NodeId(1)] {
        run.act(Intervention::Restart { node });
    }
    run.step_until_us(8_000_000);
    assert_eq!(run.node(0).ring().members(), [0, 1].map(NodeId));
    assert!(
        matches!(&run.seen.found[..], [found] if found.starts_with("KeyAlwaysOwned")),
        "{:?}",
        run.seen.found
    );
    let lacks_what_n3_has = |run: &Run| {
        (0..2).flat_map(|node| lacking(run, node)).any(|place| !run.node(2).on_disk(&place).is_empty())
    };
    assert!(lacks_what_n3_has(&run));
    run.act(Intervention::Heal);
    run.step_until_us(30_000_000);
    assert_eq!(run.node(0).ring().members(), [0, 1, 2].map(NodeId));
    assert!(!lacks_what_n3_has(&run));
}

/// With W = N = 3, the catch-up of a member of the initial ring needs no source, so it must not finish and begin again in one step.
#[test]
fn a_member_that_returns_to_the_initial_ring_keeps_running() {
    let mut run = Run::of(include_str!("field/back-to-the-initial-ring.json"), |_| {});
    let mut has_returned = false;
    for until_us in (0..10_000_000).step_by(1_000) {
        run.step_until_us(until_us);
        let mut members = run.cluster.nodes().iter().take(3).flatten();
        has_returned |= members.any(|node| node.ring().members().len() == 3 && node.transfer().is_some());
    }
    assert!(has_returned);
}

#[test]
fn a_join_is_not_told_again_when_its_fsync_finishes() {
    let file = r#"{ "format": 1, "protocol": "consistent-hashing", "setup": {
        "nodes": 4, "options": { "initial_members": 3 },
        "script": [{ "at_us": 100000, "act": { "operation": { "node": 3, "operation": "join" } } }] } }"#;
    let mut run =
        lamplight_scene::registry::open_among(lamplight_hashing::PROTOCOLS, file, None).ok().unwrap();
    let end = run.seek(300);
    let told = run.sentences(0, end, lamplight_scene::Lang::En);
    let count = |text| told.iter().filter(|sentence| sentence.text.contains(text)).count();
    assert_eq!(
        ["n4 starts joining", "n4 joins the ring", "gossips the membership change"].map(count),
        [1, 1, 2]
    );
}
