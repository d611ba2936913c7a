//! The dependency graph.
//!
//! A transaction often precedes a whole range of others, such as all that began after it completed. One edge into a
//! [`Chain`] stands for those edges, which keeps the graph linear in size without making its cycles longer.

use std::collections::BTreeMap;

use petgraph::graph::{DiGraph, NodeIndex};

use super::anomaly::{Order, Reason};
use super::{MicroOp, Transaction};
use crate::value::Value;

/// How many earlier members of its own chain a transaction can always be linked to.
const DIRECT_LINKS: usize = 8;

/// The `next` of an edge into a chain, where it depends on the member. Nil is never written.
pub(super) const LAST_WRITE: &Value = &Value::Nil;

pub(super) type Link<'a> = Reason<&'a Value>;

pub(super) struct Graph<'a> {
    pub history: &'a [Transaction],
    /// The transactions, and then the chains' junctions. A node's weight is the first transaction that it stands for.
    /// An edge that leaves a junction has no weight.
    pub links: DiGraph<usize, Option<Link<'a>>>,
    /// The strongest order that a model requires.
    order: Order,
}

/// Transactions in the order of their invocations. Each has a junction that leads to it and to the next junction.
pub(super) struct Chain {
    members: Vec<(usize, NodeIndex)>,
    /// Bounds the edges that bypass the junctions. It suffices for one member, and a second one that read the same
    /// version is a lost update.
    spare_links: usize,
}

impl<'a> Graph<'a> {
    pub(super) fn new(history: &'a [Transaction]) -> Self {
        let mut links = DiGraph::new();
        for index in 0..history.len() {
            links.add_node(index);
        }
        Graph { history, links, order: Order::None }
    }

    /// Adds the edges of `order` between the `committed` transactions, and admits other edges that rest on it.
    pub(super) fn require(&mut self, order: Order, committed: &[bool]) {
        self.order = order;
        let mut all = Vec::new();
        let mut sessions = BTreeMap::<_, Vec<_>>::new();
        for (index, transaction) in self.history.iter().enumerate() {
            if committed.get(index) == Some(&true) {
                all.push(index);
                sessions.entry(transaction.process).or_default().push(index);
            }
        }
        let sessions = sessions.into_values().map(|session| (session, Reason::Process));
        for (members, link) in [(all, Reason::Realtime)].into_iter().chain(sessions) {
            let mut chain = self.chain(members.iter().copied());
            for member in members {
                // A transaction of unknown outcome can commit at any later time.
                if let Some(end) = self.end(member) {
                    self.link_all(member, &mut chain, Some(end), link);
                }
            }
        }
    }

    pub(super) fn end(&self, transaction: usize) -> Option<u32> {
        self.history.get(transaction)?.status.end()
    }

    /// `members` ascend.
    pub(super) fn chain(&mut self, members: impl Iterator<Item = usize>) -> Chain {
        let members = Vec::from_iter(members.map(|member| (member, self.links.add_node(member))));
        for (at, &(member, junction)) in members.iter().enumerate() {
            self.links.add_edge(junction, NodeIndex::new(member), None);
            if let Some(&(_, next)) = members.get(at + 1) {
                self.links.add_edge(junction, next, None);
            }
        }
        Chain { spare_links: members.len(), members }
    }

    pub(super) fn link(&mut self, from: usize, to: usize, link: Link<'a>) {
        if from != to && link.order() <= self.order {
            self.links.add_edge(NodeIndex::new(from), NodeIndex::new(to), Some(link));
        }
    }

    /// Links `from` to the other members of a chain, or to those that began `after` an event.
    pub(super) fn link_all(&mut self, from: usize, chain: &mut Chain, after: Option<u32>, link: Link<'a>) {
        let start = |member: usize| self.history.get(member).map(|transaction| transaction.start);
        let mut first = chain.members.partition_point(|(member, _)| start(*member) <= after);
        // An earlier junction would lead back to `from`.
        if let Ok(own) = chain.members.binary_search_by_key(&from, |(member, _)| *member)
            && let Some(earlier) = chain.members.get(first..own)
        {
            for (member, _) in earlier.iter().take(chain.spare_links.max(DIRECT_LINKS)) {
                self.link(from, *member, link);
            }
            chain.spare_links = chain.spare_links.saturating_sub(earlier.len());
            first = own + 1;
        }
        if let Some((_, junction)) = chain.members.get(first) {
            self.link(from, junction.index(), link);
        }
    }

    /// What a link says about the transaction `to`.
    pub(super) fn reason(&self, link: Link, to: usize) -> Reason {
        let resolve = |linked: &Value, next: &Value| {
            let mut ops = self.history.get(to).into_iter().flat_map(|it| it.ops.iter().rev());
            let last = ops.find_map(|op| match op {
                MicroOp::Write { key, value } if key == linked => Some(value),
                _ => None,
            });
            last.filter(|_| next == LAST_WRITE).unwrap_or(next).clone()
        };
        match link {
            Reason::Ww { key, value, next, basis } => {
                Reason::Ww { key: key.clone(), value: value.clone(), next: resolve(key, next), basis }
            }
            Reason::Rw { key, value, next, basis } => {
                Reason::Rw { key: key.clone(), value: value.clone(), next: resolve(key, next), basis }
            }
            Reason::Wr { key, value } => Reason::Wr { key: key.clone(), value: value.clone() },
            Reason::Process => Reason::Process,
            Reason::Realtime => Reason::Realtime,
        }
    }
}
