//! Compares the checker with exhaustive searches on small random inputs.

use std::collections::{BTreeMap, BTreeSet};

use rand::{Rng, SeedableRng};
use rand_pcg::Pcg32;

use super::anomaly::{Order, Shape};
use super::graph::Graph;
use super::*;
use crate::BUDGET_DEFAULT;

type State = BTreeMap<Value, Value>;

/// Returns the step with its result.
fn execute(state: &mut State, op: &MicroOp, datatype: Datatype) -> MicroOp {
    match op {
        MicroOp::Read { key, .. } => {
            MicroOp::Read { key: key.clone(), value: state.get(key).cloned().unwrap_or_default() }
        }
        MicroOp::Write { key, value } => {
            let old = state.entry(key.clone()).or_default();
            *old = match datatype {
                Datatype::Register => value.clone(),
                Datatype::List => {
                    Value::List(old.items().into_iter().flatten().chain([value]).cloned().collect())
                }
            };
            op.clone()
        }
    }
}

pub(super) fn run(state: &mut State, ops: &[MicroOp], datatype: Datatype) -> Vec<MicroOp> {
    ops.iter().map(|op| execute(state, op, datatype)).collect()
}

/// A store that reorders transactions, serves old snapshots, keeps aborted writes and corrupts reads.
fn random_history(seed: u64, datatype: Datatype) -> Vec<Transaction> {
    let mut rng = Pcg32::seed_from_u64(seed);
    let mut draw = |bound: usize| rng.next_u32() as usize % bound;
    let mut clocks = [0; 3];
    let mut history = Vec::new();
    for number in 0..3 + draw(3) {
        let ops =
            Arc::from_iter((0..1 + draw(3)).map(|step| match (Value::Integer(draw(2) as i64), draw(2)) {
                (key, 0) => MicroOp::Read { key, value: Value::Nil },
                (key, _) => MicroOp::Write { key, value: Value::Integer((number * 3 + step) as i64) },
            }));
        let process = draw(3);
        let start = clocks[process] + 1 + draw(4) as u32;
        clocks[process] = start + 1 + draw(4) as u32;
        let status =
            [Status::Failed, Status::Unknown].get(draw(9)).copied().unwrap_or(Status::Ok(clocks[process]));
        history.push(Transaction { process, start, status, ops });
    }
    history.sort_by_cached_key(|it| it.start as usize + draw(8));
    let mut states = vec![State::new()];
    for transaction in &mut history {
        let mut latest = states.last().unwrap().clone();
        let mut snapshot = states.get(draw(states.len() * 2)).unwrap_or(&latest).clone();
        transaction.ops = run(&mut snapshot, &transaction.ops, datatype).into();
        if transaction.status.end().is_some() || draw(2) == 0 {
            run(&mut latest, &transaction.ops, datatype);
            states.push(latest);
        }
    }
    let all = Vec::from_iter(history.iter().flat_map(|it| it.ops.to_vec()));
    for op in history.iter_mut().flat_map(|it| Arc::make_mut(&mut it.ops)) {
        if draw(8) == 0 {
            let mut state = states[draw(states.len())].clone();
            run(&mut state, &Vec::from_iter((0..draw(3)).map(|_| all[draw(all.len())].clone())), datatype);
            *op = execute(&mut state, op, datatype);
        }
    }
    history.sort_by_key(|it| it.start);
    history
}

#[derive(Clone, Copy, PartialEq)]
enum Isolation {
    ReadCommitted,
    Snapshot,
    Serializable,
}

/// Tries every commit order, by the state-based definitions of Crooks et al. (PODC 2017). It knows no dependencies.
struct Oracle<'a> {
    history: &'a [Transaction],
    datatype: Datatype,
    isolation: Isolation,
    order: Order,
}

impl Oracle<'_> {
    /// `states[n]` follows the first `n` commits.
    fn completes(&self, commits: &[usize], states: &[&State]) -> bool {
        let open = || {
            (0..self.history.len())
                .filter(|at| !commits.contains(at) && self.history[*at].status != Status::Failed)
        };
        open().all(|at| self.history[at].status == Status::Unknown)
            || open().filter(|at| self.may_commit(&self.history[*at], commits, states)).any(|at| {
                let mut state = states[commits.len()].clone();
                run(&mut state, &self.history[at].ops, self.datatype);
                self.completes(&[commits, &[at]].concat(), &[states, &[&state]].concat())
            })
    }

    fn may_commit(&self, next: &Transaction, commits: &[usize], states: &[&State]) -> bool {
        let precedes = |other: &Transaction| {
            let needed = if other.process == next.process { Order::Process } else { Order::Realtime };
            self.order >= needed && other.status.end().is_some_and(|end| end < next.start)
        };
        let is_fresh = |at: usize| {
            (0..self.history.len())
                .all(|other| !precedes(&self.history[other]) || commits[..at].contains(&other))
        };
        let now = commits.len();
        let fits = |at: usize, step: usize| {
            next.status == Status::Unknown
                || run(&mut states[at].clone(), &next.ops, self.datatype)[step] == next.ops[step]
        };
        let conflicts = |at: usize, ops: &[MicroOp]| {
            ops.iter().any(
                |op| matches!(op, MicroOp::Write { key, .. } if states[at].get(key) != states[now].get(key)),
            )
        };
        let steps = || 0..next.ops.len();
        let is_snapshot =
            |at| is_fresh(at) && !conflicts(at, &next.ops) && steps().all(|step| fits(at, step));
        match self.isolation {
            Isolation::Serializable => is_snapshot(now),
            Isolation::Snapshot => (0..=now).any(is_snapshot),
            Isolation::ReadCommitted => {
                is_fresh(now)
                    && steps()
                        .all(|step| (0..=now).any(|at| !conflicts(at, &next.ops[..step]) && fits(at, step)))
            }
        }
    }
}

/// The transactions did what the reason says.
fn is_true(reason: &Reason, from: &Transaction, to: &Transaction) -> bool {
    let wrote = |by: &Transaction, key: &Value, value: &Value| {
        by.ops.contains(&MicroOp::Write { key: key.clone(), value: value.clone() })
    };
    let read = |by: &Transaction, of: &Value, version: &Value| {
        let is_version = |value: &Value| value.items().and_then(<[_]>::last).unwrap_or(value) == version;
        by.ops.iter().any(|op| matches!(op, MicroOp::Read { key, value } if key == of && is_version(value)))
    };
    match reason {
        Reason::Ww { key, value, next, .. } => wrote(from, key, value) && wrote(to, key, next),
        Reason::Wr { key, value } => wrote(from, key, value) && read(to, key, value),
        Reason::Rw { key, value, next, .. } => read(from, key, value) && wrote(to, key, next),
        Reason::Process => from.process == to.process && from.start < to.start,
        Reason::Realtime => from.status.end().unwrap() < to.start,
    }
}

const SEEDS: u64 = 4_000;

#[test]
fn no_possible_history_fails_and_no_unserializable_list_passes() {
    let levels = [
        ("read-committed", Isolation::ReadCommitted),
        ("snapshot-isolation", Isolation::Snapshot),
        ("serializable", Isolation::Serializable),
    ];
    let orders = [("", Order::None), ("strong-session-", Order::Process), ("strong-", Order::Realtime)];
    let mut names = BTreeSet::new();
    let mut passes = 0;
    for seed in 0..SEEDS {
        let datatype = [Datatype::List, Datatype::Register][seed as usize % 2];
        let (prefix, order) = orders[seed as usize % 3];
        let history = &random_history(seed, datatype);
        for (name, isolation) in levels {
            let model = format!("{prefix}{name}").parse().unwrap();
            let is_possible = Oracle { history, datatype, isolation, order }.completes(&[], &[&State::new()]);
            let Verdict::Invalid(anomalies) = check(history, datatype, &[model], BUDGET_DEFAULT) else {
                let is_complete = datatype == Datatype::List && isolation == Isolation::Serializable;
                assert!(is_possible || !is_complete, "seed {seed}, {model}: {history:?}");
                passes += 1;
                continue;
            };
            assert!(!is_possible, "seed {seed}, {model}: {anomalies:?} in {history:?}");
            for anomaly in anomalies {
                let cited = |at: usize| &history[anomaly.transactions[at]];
                assert!(
                    anomaly.edges().all(|(from, to, why)| is_true(why, cited(from), cited(to))),
                    "seed {seed}"
                );
                names.insert(anomaly.name());
            }
        }
    }
    assert!(passes > SEEDS && names.len() >= 18, "{passes} passes, {names:?}");
}

/// Every simple cycle that extends `path` through transactions after its first.
fn all_cycles(edges: &[(usize, usize, Reason)], path: &[usize], reasons: &[Reason]) -> Vec<Vec<Reason>> {
    let mut cycles = Vec::new();
    for (_, to, reason) in edges.iter().filter(|edge| Some(&edge.0) == path.last()) {
        let reasons = Vec::from_iter(reasons.iter().chain([reason]).cloned());
        if *to == path[0] {
            cycles.push(reasons);
        } else if *to > path[0] && !path.contains(to) {
            cycles.extend(all_cycles(edges, &[path, &[*to]].concat(), &reasons));
        }
    }
    cycles
}

#[test]
fn the_first_cycle_is_the_smallest_and_no_budget_hides_one() {
    const NODES: usize = 8;
    let history = vec![Transaction { process: 0, start: 0, status: Status::Unknown, ops: [].into() }; NODES];
    let nil = &Value::Nil;
    let rw = Reason::Rw { key: nil, value: nil, next: nil, basis: Basis::List };
    let links = [
        rw,
        rw,
        Reason::Wr { key: nil, value: nil },
        Reason::Ww { key: nil, value: nil, next: nil, basis: Basis::List },
    ];
    for seed in 0..SEEDS {
        let mut rng = Pcg32::seed_from_u64(seed);
        let mut draw = |bound: usize| rng.next_u32() as usize % bound;
        let mut graph = Graph::new(&history);
        let mut edges = Vec::new();
        for from in (0..8 + draw(10)).map(|at| at % NODES) {
            let to = (from + 1 + draw(4)) % NODES;
            let link = links[draw(links.len())];
            graph.link(from, to, link);
            edges.push((from, to, graph.reason(link, to)));
        }
        let model: Consistency = ["PL-1", "PL-2", "PL-2+", "PL-SI", "PL-3"][draw(5)].parse().unwrap();
        let is_forbidden = |shape| model.forbids_cycle(shape, Order::None);
        let all = (0..NODES).flat_map(|start| all_cycles(&edges, &[start], &[]));
        let smallest = all.filter(|cycle| is_forbidden(Shape::of(cycle))).map(|cycle| cycle.len()).min();
        for budget in [0, BUDGET_DEFAULT] {
            let cycles = cycles::search(&graph, &[model], budget);
            let length = cycles.found.first().map(|first| first.transactions.len());
            assert!(length == smallest || (budget == 0 && cycles.is_exhausted), "seed {seed}");
            assert!(
                length.is_some() == smallest.is_some() || model == "PL-2+".parse().unwrap(),
                "seed {seed}"
            );
            for anomaly in cycles.found {
                let path = &anomaly.transactions;
                assert!(is_forbidden(anomaly.cycle_type().unwrap().0), "seed {seed}");
                assert_eq!(BTreeSet::from_iter(path).len(), path.len(), "seed {seed}");
                assert!(anomaly.edges().all(|(from, to, why)| edges.contains(&(
                    path[from],
                    path[to],
                    why.clone()
                ))));
            }
        }
    }
}
