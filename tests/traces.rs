//! A validator that knows nothing of this program but what `docs/reference/TRACE.md` says. It reads traces and follows published
//! specifications, with nothing to go by but what the disks of the nodes hold.
//!
//! * Paxos and Multi-Paxos have to be runs of `Voting`, the specification that Paxos implements (L. Lamport,
//!   "Byzantizing Paxos by Refinement", 2011, §2).
//! * Two-phase and three-phase commit have to be runs of `TCommit` (J. Gray and L. Lamport, "Consensus on Transaction
//!   Commit", 2006, §2).
//! * The store has to keep what "Dynamo" says of W (G. DeCandia et al., 2007, §4.5).

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use lamplight::scene::open;
use lamplight_check::Checkable;
use lamplight_commit::protocol::{ThreePhaseCommit, TwoPhaseCommit};
use lamplight_hashing::protocol::store;
use lamplight_paxos::protocol::{multi, synod};
use lamplight_protocol::sorted::SortedMap;
use lamplight_scene::scenario::{About, Presets, Scenario, link};
use lamplight_sim::random::Stream;
use serde_json::Value;

const NODES: u16 = 5;

type Verdict = Result<(), String>;

/// A specification that a trace is held against.
trait Specification {
    /// What a node's disk holds for certain from now on.
    fn durable(&mut self, node: u64, state: &Value) -> Verdict;
    /// What a node says about itself after a step.
    fn step(&mut self, node: u64, state: &Value) -> Verdict;
    /// What a client is told, and what it had asked for.
    fn answered(&mut self, _answered: &Value) -> Verdict {
        Ok(())
    }
}

/// The states that nodes had when they asked for a sync, until it has finished.
#[derive(Default)]
struct Disks(BTreeMap<u64, VecDeque<(u64, Value)>>);

impl Disks {
    /// Takes the next step of a node, and returns the states that became durable with it.
    fn take(&mut self, node: u64, line: &Value) -> Vec<Value> {
        let waiting = self.0.entry(node).or_default();
        if line["state"].is_null() {
            // The process is gone, and nobody will hear of its syncs.
            waiting.clear();
        }
        let mut durable = Vec::new();
        if let Some(finished) = line["input"]["synced"].as_u64() {
            // What was written before is durable, too.
            while let Some((_, state)) = waiting.pop_front_if(|(sync, _)| *sync <= finished) {
                durable.push(state);
            }
        }
        for effect in line["effects"].as_array().unwrap() {
            if let Some(sync) = effect["sync"]["sync"].as_u64() {
                waiting.push_back((sync, line["state"].clone()));
            }
        }
        durable
    }
}

/// Holds a trace against a specification, up to the first step that is none of it.
fn follow(trace: &[Value], specification: &mut dyn Specification) -> Verdict {
    let mut disks = Disks::default();
    for line in trace {
        let told = match (line["node"].as_u64(), &line["input"]["answered"]) {
            (Some(node), _) => {
                let mut durable = disks.take(node, line).into_iter();
                let told = durable.try_for_each(|state| specification.durable(node, &state));
                told.and_then(|()| match &line["state"] {
                    Value::Null => Ok(()),
                    state => specification.step(node, state),
                })
            }
            (None, Value::Null) => Ok(()),
            (None, answered) => specification.answered(answered),
        };
        told.map_err(|why| format!("step {}: {why}", line["step"]))?;
    }
    Ok(())
}

/// A ballot as a trace writes it: its round, then the node that owns it.
type Ballot = (u64, u64);

fn ballot(data: &Value) -> Option<Ballot> {
    Some((data["round"].as_u64()?, data["node"].as_u64()?))
}

/// `Voting`: acceptors promise and vote. A value is chosen in a slot once a quorum has voted for it in one ballot.
#[derive(Default)]
struct Voting {
    promised: BTreeMap<u64, Ballot>,
    votes: BTreeMap<(u64, Ballot), (Value, BTreeSet<u64>)>,
    chosen: BTreeMap<u64, Value>,
}

fn is_quorum(size: usize) -> bool {
    size > usize::from(NODES) / 2
}

impl Voting {
    /// The last vote of an acceptor in a slot before a ballot.
    fn last_vote(&self, node: u64, slot: u64, before: Ballot) -> Option<Ballot> {
        let ballots = self.votes.range((slot, (0, 0))..(slot, before));
        ballots.rev().find(|(_, (_, by))| by.contains(&node)).map(|((_, ballot), _)| *ballot)
    }

    /// `ShowsSafeAt`: a quorum will vote in no earlier ballot any more, and the last one in which one of its members voted was
    /// for the same value, if there was any.
    fn is_safe(&self, slot: u64, at: Ballot, value: &Value) -> bool {
        let ready = self.promised.iter().filter(|(_, promised)| **promised >= at);
        let last: Vec<Option<Ballot>> = ready.map(|(node, _)| self.last_vote(*node, slot, at)).collect();
        last.iter().chain([&None]).any(|latest| {
            let is_same = latest.is_none_or(|ballot| self.votes[&(slot, ballot)].0 == *value);
            is_same && is_quorum(last.iter().filter(|other| *other <= latest).count())
        })
    }

    fn vote(&mut self, node: u64, slot: u64, accepted: &Value) -> Verdict {
        let Some(at) = ballot(&accepted["ballot"]) else { return Ok(()) };
        let value = &accepted["value"];
        if !self.votes.contains_key(&(slot, at)) && !self.is_safe(slot, at, value) {
            return Err(format!(
                "node {node} votes for {value} in ballot {at:?} of slot {slot}, which is not safe"
            ));
        }
        let (proposed, by) = self.votes.entry((slot, at)).or_insert_with(|| (value.clone(), BTreeSet::new()));
        if proposed != value {
            return Err(format!("two values in ballot {at:?} of slot {slot}: {proposed} and {value}"));
        }
        by.insert(node);
        Ok(())
    }

    fn learn(&mut self, node: u64, slot: u64, value: &Value) -> Verdict {
        if value.is_null() {
            return Ok(());
        }
        let mut ballots = self.votes.range((slot, (0, 0))..=(slot, (u64::MAX, u64::MAX)));
        if !ballots.any(|(_, (proposed, by))| proposed == value && is_quorum(by.len())) {
            return Err(format!(
                "node {node} takes {value} for chosen in slot {slot}, and no quorum has voted for it"
            ));
        }
        let first = self.chosen.entry(slot).or_insert_with(|| value.clone());
        if first != value { Err(format!("two values are chosen in slot {slot}")) } else { Ok(()) }
    }

    /// A promise is never taken back, whatever happens to the process.
    fn promise(&mut self, node: u64, to: &Value) -> Verdict {
        let Some(to) = ballot(to) else { return Ok(()) };
        let known = self.promised.entry(node).or_insert(to);
        if to < *known {
            return Err(format!("node {node} promised {known:?} and now {to:?}"));
        }
        *known = to;
        Ok(())
    }
}

/// Single-decree Paxos: one slot.
struct Synod(Voting);

impl Specification for Synod {
    fn durable(&mut self, node: u64, state: &Value) -> Verdict {
        self.0.promise(node, &state["promised"])?;
        self.0.vote(node, 0, &state["accepted"])
    }

    fn step(&mut self, node: u64, state: &Value) -> Verdict {
        self.0.learn(node, 0, &state["chosen"]["value"])
    }
}

/// Multi-Paxos: a promise is for all slots.
struct MultiPaxos(Voting);

impl Specification for MultiPaxos {
    fn durable(&mut self, node: u64, state: &Value) -> Verdict {
        self.0.promise(node, &state["promised"])?;
        let slots = state["slots_changed"].as_array().unwrap();
        slots.iter().try_for_each(|slot| self.0.vote(node, slot["slot"].as_u64().unwrap(), &slot["accepted"]))
    }

    fn step(&mut self, node: u64, state: &Value) -> Verdict {
        let slots = state["slots_changed"].as_array().unwrap();
        slots.iter().try_for_each(|slot| self.0.learn(node, slot["slot"].as_u64().unwrap(), &slot["chosen"]))
    }
}

/// `TCommit`: a transaction is committed only once all of its participants are prepared, and never aborted by one and
/// committed by another.
#[derive(Default)]
struct TransactionCommit {
    /// What the log of each node says, such as `commit T1`.
    records: BTreeSet<(u64, String)>,
    /// Who takes part, as the coordinator sees it, but for those that have only read.
    participants: BTreeMap<String, BTreeSet<u64>>,
}

impl Specification for TransactionCommit {
    fn durable(&mut self, node: u64, state: &Value) -> Verdict {
        let written = state["records_written"].as_array().unwrap().iter().map(|record| &record["record"]);
        for record in written.chain(state["records_recovered"].as_array().unwrap()) {
            let record = record.as_str().unwrap();
            if let Some(transaction) = record.strip_prefix("commit ") {
                // One alone decides for itself.
                let all = self.participants.get(transaction).filter(|all| all.len() > 1);
                let mut all = all.into_iter().flatten();
                if let Some(site) = all.find(|site| !self.holds(**site, "prepared", transaction)) {
                    return Err(format!(
                        "node {node} commits {transaction}, and node {site} is not prepared"
                    ));
                }
            }
            self.records.insert((node, record.to_owned()));
            let Some((outcome, transaction)) = record.split_once(' ') else { continue };
            let other = match outcome {
                "commit" => "abort",
                "abort" => "commit",
                _ => continue,
            };
            let nodes: BTreeSet<u64> = self.records.iter().map(|(node, _)| *node).collect();
            if let Some(site) = nodes.into_iter().find(|site| self.holds(*site, other, transaction)) {
                return Err(format!("{transaction}: {outcome} on node {node}, {other} on node {site}"));
            }
        }
        Ok(())
    }

    fn step(&mut self, _: u64, state: &Value) -> Verdict {
        for transaction in state["transactions"].as_array().unwrap() {
            let has_only_read = |site: &u64| {
                let votes = transaction["votes"].as_array().unwrap();
                votes.iter().any(|vote| vote["node"] == *site && vote["vote"] == "read_only")
            };
            let sites =
                transaction["participants"].as_array().unwrap().iter().map(|site| site.as_u64().unwrap());
            let name = transaction["transaction"].as_str().unwrap();
            self.participants.insert(name.to_owned(), sites.filter(|site| !has_only_read(site)).collect());
        }
        Ok(())
    }
}

impl TransactionCommit {
    fn holds(&self, node: u64, what: &str, transaction: &str) -> bool {
        self.records.contains(&(node, format!("{what} {transaction}")))
    }
}

/// The W of the store's runs.
const WRITE_QUORUM: u16 = 2;

/// A client is told that its write is done only once W nodes have it on disk.
#[derive(Default)]
struct DurableWrites {
    /// By key and value, the nodes on whose disks it has been.
    disks: BTreeMap<(String, String), BTreeSet<u64>>,
}

impl Specification for DurableWrites {
    fn durable(&mut self, _: u64, _: &Value) -> Verdict {
        Ok(())
    }

    fn step(&mut self, node: u64, state: &Value) -> Verdict {
        for key in state["durable"].as_array().unwrap() {
            for value in key["values"].as_array().unwrap() {
                let write = [&key["key"], value].map(|text| text.as_str().unwrap().to_owned());
                self.disks.entry(write.into()).or_default().insert(node);
            }
        }
        Ok(())
    }

    fn answered(&mut self, answered: &Value) -> Verdict {
        let put = &answered["command"]["put"];
        let (Some(key), Some(value), false) =
            (put["key"].as_str(), put["value"].as_str(), answered["answer"]["written"].is_null())
        else {
            return Ok(());
        };
        let disks = self.disks.get(&(key.to_owned(), value.to_owned())).map_or(0, BTreeSet::len);
        if disks < usize::from(WRITE_QUORUM) {
            return Err(format!("{value} in {key} is written, and on {disks} disks only"));
        }
        Ok(())
    }
}

/// A run under drawn faults as a trace. `broken` is a rule that its nodes do not keep.
fn run<P: Presets + Checkable>(seed: u64, adjust: fn(&mut P::Options), broken: Option<&str>) -> Vec<Value> {
    let mut stream = Stream::new(seed, 0);
    let mut setup = P::draw_setup(NODES, &mut stream);
    let faults = P::fault_model(&setup);
    faults.draw_surroundings(&mut setup, &mut stream);
    adjust(&mut setup.options);
    if let Some(broken) = broken {
        let rule = P::RULES.iter().find(|rule| rule.name == broken).unwrap();
        P::break_rule(&mut setup.options, rule.index);
    }
    setup.chaos = Some(faults.draw_chaos(NODES, &mut stream));
    let link = link::write(&Scenario {
        preset: None,
        setup: Arc::new(setup),
        seed,
        interventions: SortedMap::new(),
        cursor: 0,
        about: About::default(),
    });
    let mut bench = open(&link).map_err(|error| error.cause).unwrap();
    bench.seek(1_500);
    let mut lines: Vec<Value> = Vec::new();
    assert!(bench.trace(&mut |line| {
        lines.push(serde_json::from_str(line).unwrap());
        true
    }));
    // Between the first line and the last one there is one for each step.
    lines[1..lines.len() - 1].to_vec()
}

/// What is wrong with the runs of some seeds, held against a specification.
fn refused<P: Presets + Checkable, S: Specification>(
    specification: fn() -> S,
    adjust: fn(&mut P::Options),
    broken: Option<&str>,
) -> Vec<String> {
    // One run is enough to show that a broken rule is noticed; the search for a rare one starts at its seed.
    let first = if broken == Some("commit_on_majority") { 30 } else { 0 };
    let (seeds, enough) = if broken.is_some() {
        (first..250, 1)
    } else {
        (0..lamplight_testkit::soak::count(8, 25), usize::MAX)
    };
    let verdicts = seeds.map(|seed| follow(&run::<P>(seed, adjust, broken), &mut specification()));
    verdicts.filter_map(Result::err).take(enough).collect()
}

/// The specification speaks of majorities of all nodes.
fn plain_synod(options: &mut synod::Options) {
    (options.acceptors, options.phase_1_quorum, options.phase_2_quorum) = (None, None, None);
}

fn plain_multi(options: &mut multi::Options) {
    (options.acceptors, options.phase_1_quorum, options.phase_2_quorum) = (None, None, None);
}

#[test]
fn every_run_of_paxos_is_one_of_voting_and_one_whose_proposers_ignore_votes_is_not() {
    let refused = |broken| refused::<synod::Synod, _>(|| Synod(Voting::default()), plain_synod, broken);
    assert_eq!(refused(None), [""; 0]);
    assert_ne!(refused(Some("ignore_accepted_value")), [""; 0]);
}

#[test]
fn every_run_of_multi_paxos_is_one_of_voting_in_each_slot_and_one_whose_promises_are_taken_back_is_not() {
    let refused =
        |broken| refused::<multi::MultiPaxos, _>(|| MultiPaxos(Voting::default()), plain_multi, broken);
    assert_eq!(refused(None), [""; 0]);
    assert_ne!(refused(Some("promise_below_promise")), [""; 0]);
}

#[test]
fn every_run_of_two_phase_commit_is_one_of_transaction_commit_and_one_whose_sites_lose_patience_is_not() {
    let refused = |broken| refused::<TwoPhaseCommit, _>(TransactionCommit::default, |_| {}, broken);
    assert_eq!(refused(None), [""; 0]);
    assert_ne!(refused(Some("abort_alone_while_in_doubt")), [""; 0]);
}

/// Three phases keep the same promise: they only end it sooner.
#[test]
fn every_run_of_three_phase_commit_is_one_of_transaction_commit_and_one_that_goes_by_a_majority_is_not() {
    let refused = |broken| refused::<ThreePhaseCommit, _>(TransactionCommit::default, |_| {}, broken);
    assert_eq!(refused(None), [""; 0]);
    assert_ne!(refused(Some("commit_on_majority")), [""; 0]);
}

#[test]
fn every_write_of_the_store_is_on_w_disks_when_its_client_is_told_and_one_told_too_early_is_not() {
    let adjust = |options: &mut store::Options| (options.replicas, options.write_quorum) = (3, WRITE_QUORUM);
    let refused = |broken| refused::<store::Server, _>(DurableWrites::default, adjust, broken);
    assert_eq!(refused(None), [""; 0]);
    assert_ne!(refused(Some("acknowledged_by_too_few")), [""; 0]);
}
