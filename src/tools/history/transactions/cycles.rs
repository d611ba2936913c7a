//! Finds the smallest cycles that the models forbid.
//!
//! Strongly connected components decide in linear time whether a type of cycle exists, except for G-single. The budget
//! pays for that type, and for making a cycle the smallest.

use std::collections::BTreeMap;

use petgraph::algo::kosaraju_scc;
use petgraph::graph::{DiGraph, EdgeReference, NodeIndex};
use petgraph::visit::EdgeRef;

use super::Consistency;
use super::anomaly::{Anomaly, Evidence, Order, Reason, Shape};
use super::graph::{Graph, Link};

/// A transaction does not depend on itself.
const LENGTH_MIN: usize = 2;

/// Each transaction, and why it precedes the next.
type Cycle = Vec<(usize, Reason)>;

#[derive(Default)]
pub(super) struct Cycles {
    /// From the smallest. Each further one needs a weaker order, or fewer kinds of dependency.
    pub found: Vec<Anomaly>,
    /// Whether a search was cut short.
    pub is_exhausted: bool,
}

pub(super) fn search(graph: &Graph, models: &[Consistency], budget: u32) -> Cycles {
    let mut cycles = Cycles::default();
    let edges = cyclic_edges(&graph.links);
    for order in [Order::None, Order::Process, Order::Realtime] {
        for shape in [Shape::G0, Shape::G1c, Shape::Single, Shape::Nonadjacent, Shape::G2] {
            let bound = cycles.found.first().map_or(usize::MAX, |smallest| smallest.transactions.len());
            if bound == LENGTH_MIN || !models.iter().any(|model| model.forbids_cycle(shape, order)) {
                continue;
            }
            let mut search = Search::new(graph, &edges, shape, order, budget);
            let smallest = search.smallest(bound);
            cycles.is_exhausted |= search.is_exhausted;
            if let Some(mut cycle) = smallest {
                let first = cycle.iter().enumerate().min_by_key(|(_, step)| step.0).map_or(0, |(at, _)| at);
                cycle.rotate_left(first);
                let (transactions, reasons) = cycle.into_iter().unzip();
                let evidence = Evidence::Cycle { reasons, is_smallest: !search.is_exhausted };
                let anomaly = Anomaly { transactions, evidence };
                // A search that was cut short may have left a larger cycle of the same type.
                cycles.found.retain(|other| other.cycle_type() != anomaly.cycle_type());
                cycles.found.insert(0, anomaly);
            }
        }
    }
    cycles
}

/// The edges that lie on a cycle. Unlike `tarjan_scc`, `kosaraju_scc` does not recurse.
fn cyclic_edges<N, E>(graph: &DiGraph<N, E>) -> Vec<EdgeReference<'_, E>> {
    let mut components = vec![0; graph.node_count()];
    for (number, nodes) in kosaraju_scc(graph).into_iter().enumerate() {
        for node in nodes {
            if let Some(component) = components.get_mut(node.index()) {
                *component = number;
            }
        }
    }
    let component = |node: NodeIndex| components.get(node.index());
    graph.edge_references().filter(|edge| component(edge.source()) == component(edge.target())).collect()
}

/// A node of the dependency graph, and whether an rw edge led to it, so that none may follow.
fn state(node: NodeIndex, follows_rw: bool) -> NodeIndex {
    NodeIndex::new(node.index() * 2 + usize::from(follows_rw))
}

fn node_of(state: NodeIndex) -> usize {
    state.index() / 2
}

/// A transaction that a breadth-first search has reached.
#[derive(Clone, Copy)]
struct Visit<'a> {
    state: NodeIndex,
    /// Whether the path has the one rw edge of a G-single.
    has_rw: bool,
    length: usize,
    /// The position of the previous visit, and the edge from it.
    origin: Option<(usize, &'a Link<'a>)>,
}

/// The search for one type of cycle.
struct Search<'a> {
    graph: &'a Graph<'a>,
    /// The edges between [`state`]s that lie on a cycle of this type. For G-single, those of G-nonadjacent.
    states: DiGraph<(), Option<&'a Link<'a>>>,
    shape: Shape,
    /// For each state and each `has_rw`, the last round that reached it.
    reached: Vec<u32>,
    round: u32,
    budget: u32,
    is_exhausted: bool,
}

impl<'a> Search<'a> {
    fn new(
        graph: &'a Graph,
        edges: &[EdgeReference<'a, Option<Link>>],
        shape: Shape,
        order: Order,
        budget: u32,
    ) -> Self {
        let separates_rw = matches!(shape, Shape::Single | Shape::Nonadjacent);
        let transition = |edge: &EdgeReference<'a, Option<Link<'a>>>, before: bool| {
            let after = match edge.weight() {
                _ if before && !separates_rw => return None,
                Some(link) if link.order() > order => return None,
                Some(Reason::Wr { .. }) if shape < Shape::G1c => return None,
                Some(Reason::Rw { .. }) if shape < Shape::Single || before => return None,
                Some(Reason::Rw { .. }) => separates_rw,
                Some(_) => false,
                None => before,
            };
            Some((state(edge.source(), before), state(edge.target(), after), edge.weight().as_ref()))
        };
        let allowed = edges.iter().flat_map(|edge| [transition(edge, false), transition(edge, true)]);
        let allowed = DiGraph::<(), Option<&Link>>::from_edges(allowed.flatten());
        let cyclic =
            cyclic_edges(&allowed).into_iter().map(|edge| (edge.source(), edge.target(), *edge.weight()));
        let states = DiGraph::from_edges(cyclic);
        let reached = vec![0; states.node_count() * 2];
        Search { graph, states, shape, reached, round: 0, budget, is_exhausted: false }
    }

    /// The smallest cycle with fewer than `bound` transactions.
    fn smallest(&mut self, bound: usize) -> Option<Cycle> {
        let transactions =
            self.states.node_indices().take_while(|state| node_of(*state) < self.graph.history.len());
        let starts = Vec::from_iter(transactions.filter(|state| self.states.edges(*state).next().is_some()));
        let mut best: Option<Cycle> = None;
        for start in &starts {
            let bound = best.as_ref().map_or(bound, Vec::len);
            if bound == LENGTH_MIN {
                break;
            }
            if self.budget == 0 {
                self.is_exhausted = true;
                // One more round takes linear time, and only a G-single can escape it.
                return best.or_else(|| self.through(*start, usize::MAX, bound));
            }
            // Each cycle is found from its last transaction. Few edges lead back in time, so a round stays local.
            best = self.through(*start, node_of(*start), bound).or(best);
        }
        best
    }

    /// The smallest cycle through `start` with fewer than `bound` transactions, none of them after `last`.
    fn through(&mut self, start: NodeIndex, last: usize, bound: usize) -> Option<Cycle> {
        self.round += 1;
        let mut visits = vec![Visit { state: start, has_rw: false, length: 0, origin: None }];
        let mut at = 0;
        while let Some(&from) = visits.get(at).filter(|visit| visit.length + 1 < bound) {
            let edges = self.states.edges(from.state);
            let mut pending =
                Vec::from_iter(edges.filter_map(|edge| Some((edge.target(), (*edge.weight())?))));
            while let Some((state, link)) = pending.pop() {
                self.budget = self.budget.saturating_sub(1);
                let is_rw = self.shape == Shape::Single && matches!(link, Reason::Rw { .. });
                if (is_rw && from.has_rw)
                    || *self.graph.links.node_weight(NodeIndex::new(node_of(state)))? > last
                {
                    continue;
                }
                let has_rw = from.has_rw || is_rw;
                let visit = Visit { state, has_rw, length: from.length + 1, origin: Some((at, link)) };
                if state == start {
                    return self.trace(&visits, visit);
                }
                let reached = self.reached.get_mut(state.index() * 2 + usize::from(has_rw))?;
                if std::mem::replace(reached, self.round) == self.round {
                    continue;
                }
                if node_of(state) < self.graph.history.len() {
                    visits.push(visit);
                } else {
                    pending.extend(self.states.neighbors(state).map(|next| (next, link)));
                }
            }
            at += 1;
        }
        None
    }

    /// The path to `visit`, as a cycle that has no transaction twice.
    fn trace(&self, visits: &[Visit<'a>], mut visit: Visit<'a>) -> Option<Cycle> {
        let mut cycle = Cycle::new();
        let mut positions = BTreeMap::from([(node_of(visit.state), 0)]);
        while let Some((at, link)) = visit.origin {
            let reason = self.graph.reason(*link, node_of(visit.state));
            visit = *visits.get(at)?;
            cycle.push((node_of(visit.state), reason));
            let position = *positions.entry(node_of(visit.state)).or_insert(cycle.len());
            if position < cycle.len() {
                // A path can pass a transaction in two states. Either the loop or the rest has the path's shape.
                let inner = Cycle::from_iter(cycle.drain(position..).rev());
                if Shape::of(&Vec::from_iter(inner.iter().map(|(_, reason)| reason.clone()))) <= self.shape {
                    return Some(inner);
                }
                for (transaction, _) in inner.iter().skip(1) {
                    positions.remove(transaction);
                }
            }
        }
        None
    }
}
