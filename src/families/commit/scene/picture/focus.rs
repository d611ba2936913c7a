//! The transaction that the picture is about, and what the nodes have decided on it.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::moment::Moment;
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

pub(crate) fn is_split(account: &Account) -> bool {
    !deciders(account, Outcome::Commit).is_empty() && !deciders(account, Outcome::Abort).is_empty()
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

fn sites<V: Drawn>(cluster: &Cluster<Node<V>>) -> impl Iterator<Item = (NodeId, &Site)> {
    cluster.nodes().iter().flatten().filter_map(|node| Some((node.id(), node.site()?)))
}

pub(crate) fn branches<V: Drawn>(
    cluster: &Cluster<Node<V>>,
) -> impl Iterator<Item = (TransactionId, &Branch)> {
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

/// Whether a transaction that the running coordinator has decided waits for a bank that is stopped or cut off.
fn is_stalled<V: Drawn>(cluster: &Cluster<Node<V>>, t: TransactionId) -> bool {
    let is_absent = |bank: &NodeId| {
        let (here, there, network) = (COORDINATOR.into(), (*bank).into(), cluster.network());
        cluster.node(*bank).is_none()
            || cluster.host(*bank).is_some_and(|host| host.paused)
            || !(network.is_open(here, there) && network.is_open(there, here))
    };
    cluster.node(COORDINATOR).is_some()
        && !is_deciding(cluster, t)
        && cluster.monitor().accounts().get(&t).is_some_and(|it| it.participants.iter().any(is_absent))
}

fn is_deciding<V: Drawn>(cluster: &Cluster<Node<V>>, t: TransactionId) -> bool {
    books(cluster).any(|(other, book)| other == t && is_undecided(book))
}

/// The cluster before the latest intervention, if there is a choice of transactions and no workload.
fn before_last_move<V: Drawn>(moment: &Moment<'_, Node<V>>) -> Option<Cluster<Node<V>>> {
    let cluster = moment.cluster;
    let has_choice = cluster.monitor().accounts().len() > 1 && cluster.workload().is_none();
    let recording = moment.recording.filter(|_| has_choice)?;
    let (step, _) = recording.interventions().range(..cluster.steps()).next_back()?;
    Some(recording.at(*step))
}

impl<'a> Focus<'a> {
    /// A recent transaction with conflicting decisions or a wrong guess, or else the oldest open one, or else the newest.
    ///
    /// After a move, it is the one that the verdict is about. A transaction that the move started or met undecided displaces
    /// stalled ones. If there is none, the one that the move finished stays.
    pub(super) fn of<V: Drawn>(moment: &Moment<'a, Node<V>>) -> Option<Focus<'a>> {
        let (cluster, before) = (moment.cluster, before_last_move(moment));
        let accounts = cluster.monitor().accounts();
        let newest = *accounts.keys().next_back()?;
        let was_known = |before: &Cluster<Node<V>>, t| before.monitor().accounts().contains_key(&t);
        let is_fresh = |before: &Cluster<Node<V>>| !was_known(before, newest) || is_deciding(before, newest);
        let is_current = |t: &TransactionId| {
            before.as_ref().is_none_or(|before| {
                // The coordinator also keeps a finished transaction until every acknowledgment has arrived.
                let was_over = was_known(before, *t) && !is_open(before, *t) && !is_open(cluster, *t);
                !(was_over || (is_fresh(before) && is_stalled(cluster, *t)))
            })
        };
        let finished = before.as_ref().filter(|before| !is_fresh(before)).and_then(|before| {
            accounts.keys().copied().find(|t| is_open(before, *t) && !is_open(cluster, *t))
        });
        let is_wrong = |(guess, real): &(Guess, Option<Outcome>)| *real == Some(guess.guessed.opposite());
        let candidates = [
            accounts.iter().rev().find(|(_, account)| is_split(account)).map(|(t, _)| *t),
            cluster.monitor().guesses().filter(is_wrong).map(|(guess, _)| guess.transaction).max(),
            sites(cluster).filter_map(|(_, site)| site.heuristics.keys().next().copied()).min(),
            books(cluster).map(|(t, _)| t).find(is_current),
            sites(cluster).filter_map(|(_, site)| site.in_doubt().map(|(t, _)| t).find(is_current)).min(),
            finished,
            Some(newest),
        ];
        candidates.into_iter().flatten().find_map(|t| Focus::about(cluster, t))
    }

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

    pub(super) fn decision_of(&self, node: NodeId) -> Option<Outcome> {
        let aborted = self.aborted.contains(node).then_some(Outcome::Abort);
        self.committed.contains(node).then_some(Outcome::Commit).or(aborted)
    }

    /// Whether a node has reached the opposite decision.
    pub(super) fn is_wrong(&self, guess: &Guess) -> bool {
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
