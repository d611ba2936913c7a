//! A transaction, and what the nodes have decided on it.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_sim::Cluster;

use super::evidence::Evidence;
use crate::protocol::monitor::{Account, Guess};
use crate::protocol::{
    AbortCause, Branch, COORDINATOR, Coordination, Node, Outcome, Phase, Site, TransactionId,
};
use crate::scene::Drawn;

pub(crate) struct Focus<'a> {
    pub t: TransactionId,
    /// What the monitor has seen of it, whichever nodes remember that.
    pub account: &'a Account,
    /// The coordinator's state for it, if the coordinator runs and has any.
    pub book: Option<&'a Coordination>,
    /// The running participants that are in doubt about it.
    pub in_doubt: NodeSet,
    pub committed: NodeSet,
    pub aborted: NodeSet,
    /// The heuristic decisions on it.
    pub guesses: Vec<Guess>,
    /// What *Why?* marks of it.
    pub(super) evidence: Option<Evidence>,
}

fn deciders(account: &Account, outcome: Outcome) -> NodeSet {
    account.decided.iter().filter(|(_, other)| *other == outcome).map(|(node, _)| *node).collect()
}

pub(super) fn latest_aborts<V: Drawn>(cluster: &Cluster<Node<V>>) -> Vec<(TransactionId, AbortCause)> {
    cluster.node(COORDINATOR).and_then(Node::coordinator).map(|node| node.latest_aborts()).unwrap_or_default()
}

/// The coordinator's open transactions, if it is up.
pub(crate) fn books<V: Drawn>(
    cluster: &Cluster<Node<V>>,
) -> impl Iterator<Item = (TransactionId, &Coordination)> {
    cluster.node(COORDINATOR).and_then(Node::coordinator).into_iter().flat_map(|it| it.transactions())
}

pub(super) fn sites<V: Drawn>(cluster: &Cluster<Node<V>>) -> impl Iterator<Item = (NodeId, &Site)> {
    cluster.nodes().iter().flatten().filter_map(|node| Some((node.id(), node.site()?)))
}

fn branches<V: Drawn>(cluster: &Cluster<Node<V>>) -> impl Iterator<Item = (TransactionId, &Branch)> {
    cluster.nodes().iter().flatten().filter_map(Node::site).flat_map(Site::branches)
}

pub(crate) fn is_undecided(book: &Coordination) -> bool {
    !matches!(book.phase, Phase::Completing(_))
}

/// Whether a node has yet to decide or to apply a transaction. A crashed bank has nothing to apply after an abort.
pub(crate) fn is_open<V: Drawn>(cluster: &Cluster<Node<V>>, t: TransactionId) -> bool {
    let is_owed = |focus: Focus<'_>| {
        let owes = |bank: &NodeId| {
            cluster.node(*bank).is_none()
                && focus.agreed(*bank) == Some(true)
                && !focus.committed.contains(*bank)
        };
        focus.aborted.is_empty() && focus.account.participants.iter().any(owes)
    };
    is_deciding(cluster, t)
        || branches(cluster).any(|(other, _)| other == t)
        || Focus::about(cluster, t).is_some_and(is_owed)
}

fn is_deciding<V: Drawn>(cluster: &Cluster<Node<V>>, t: TransactionId) -> bool {
    books(cluster).any(|(other, book)| other == t && is_undecided(book))
}

impl<'a> Focus<'a> {
    /// `None` unless the transaction is recent.
    pub(crate) fn about<V: Drawn>(cluster: &'a Cluster<Node<V>>, t: TransactionId) -> Option<Focus<'a>> {
        let account = cluster.monitor().accounts().get(&t)?;
        let book = books(cluster).find(|(other, _)| *other == t).map(|(_, book)| book);
        let in_doubt = sites(cluster).filter(|(_, site)| site.in_doubt().any(|(other, _)| other == t));
        let in_doubt = in_doubt.map(|(id, _)| id).collect();
        let committed = deciders(account, Outcome::Commit);
        let aborted = deciders(account, Outcome::Abort);
        let durable = cluster.monitor().guesses().map(|(guess, _)| guess);
        let mut guesses: Vec<Guess> = durable.filter(|guess| guess.transaction == t).collect();
        for (id, site) in sites(cluster) {
            let logging = site.heuristics.get(&t).filter(|_| guesses.iter().all(|guess| guess.site != id));
            guesses.extend(logging.map(|it| Guess {
                transaction: t,
                site: id,
                guessed: it.guessed,
                is_reported: false,
            }));
        }
        let mut focus = Focus { t, account, book, in_doubt, committed, aborted, guesses, evidence: None };
        // The monitor counts a decision only once it is durable or announced, which is later than a node acts on it.
        if let Some(Phase::Completing(outcome)) = book.map(|book| book.phase) {
            focus.add(COORDINATOR, outcome);
        }
        for (id, site) in sites(cluster).filter(|(id, _)| account.participants.contains(id)) {
            if let Some(outcome) = site.ended(t).and_then(|ended| ended.outcome()) {
                focus.add(id, outcome);
            }
        }
        Some(focus)
    }

    /// Only the monitor may establish a conflict.
    fn add(&mut self, node: NodeId, outcome: Outcome) {
        match outcome {
            Outcome::Commit if self.aborted.is_empty() || !self.committed.is_empty() => {
                self.committed.insert(node)
            }
            Outcome::Abort if self.committed.is_empty() || !self.aborted.is_empty() => {
                self.aborted.insert(node)
            }
            _ => false,
        };
    }

    pub(crate) fn decision_of(&self, node: NodeId) -> Option<Outcome> {
        let aborted = self.aborted.contains(node).then_some(Outcome::Abort);
        self.committed.contains(node).then_some(Outcome::Commit).or(aborted)
    }

    /// Whether a node has reached the opposite decision.
    pub(crate) fn is_wrong(&self, guess: &Guess) -> bool {
        match guess.guessed {
            Outcome::Commit => !self.aborted.is_empty(),
            Outcome::Abort => !self.committed.is_empty(),
        }
    }

    pub(super) fn is_split(&self) -> bool {
        !self.committed.is_empty() && !self.aborted.is_empty()
    }

    /// The bank that aborted first, if it did so by the termination protocol of 3PC.
    pub(crate) fn aborting_backup<V: Drawn>(&self, cluster: &Cluster<Node<V>>) -> Option<NodeId> {
        let known = self.account.decided.iter().find(|(_, outcome)| *outcome == Outcome::Abort);
        let first = known.map(|(node, _)| *node).or(self.aborted.first()).filter(|node| *node != COORDINATOR);
        let settings = V::settings(&cluster.setup().options);
        let all_agreed = self.account.participants.iter().all(|site| self.agreed(*site) == Some(true));
        first.filter(|_| settings.asks_outcomes && !settings.break_rules.any() && all_agreed)
    }

    /// Why the coordinator aborted it, if it runs and remembers.
    pub(crate) fn abort_cause<V: Drawn>(&self, cluster: &Cluster<Node<V>>) -> Option<AbortCause> {
        let remembered = || latest_aborts(cluster).into_iter().find(|(t, _)| *t == self.t);
        self.book.and_then(|book| book.cause).or_else(|| Some(remembered()?.1))
    }

    /// Whether the first vote that a participant sent was not a no.
    pub(crate) fn agreed(&self, site: NodeId) -> Option<bool> {
        self.account.votes.iter().find(|(voter, _)| *voter == site).map(|(_, is_no)| !is_no)
    }
}
