//! Who waits for whom in a cluster, and whether that wait can end without a repair.

use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::detail::Detail;
use lamplight_scene::moment::Moment;
use lamplight_sim::step::{Body, Envelope, Event};
use lamplight_sim::{Address, Cluster};

use crate::protocol::node::Settings;
use crate::protocol::site::HeuristicState;
use crate::protocol::{
    Answer, Branch, COORDINATOR, Command, Coordination, Duty, Ended, Node, Phase, Reason, Site, TransactionId,
};
use crate::scene::Drawn;
use crate::scene::picture::focus::{Focus, books, branches, is_open, is_undecided};

/// How many milestones after a move are searched for the source of a decision.
const MILESTONES_SEARCHED: usize = 16;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Fault {
    Down,
    Paused,
    DiskLost,
    Unreachable,
}

/// A node that another machine needs, and why it does not reply.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Obstacle {
    pub node: NodeId,
    pub fault: Fault,
}

/// Running banks that cannot learn the decision on a transaction.
pub(super) struct Blocked {
    pub t: TransactionId,
    pub banks: Vec<NodeId>,
    pub obstacle: Obstacle,
}

pub(super) struct Situation<'a, V: Drawn> {
    pub moment: &'a Moment<'a, Node<V>>,
    /// The cluster before the move.
    pub before: &'a Cluster<Node<V>>,
}

impl<'a, V: Drawn> Situation<'a, V> {
    pub(super) fn settings(&self) -> Settings<'a> {
        V::settings(&self.moment.cluster.setup().options)
    }

    pub(super) fn banks(&self) -> impl Iterator<Item = NodeId> + use<V> {
        self.moment.node_ids().skip(1)
    }

    pub(super) fn absence(&self, node: NodeId) -> Option<Obstacle> {
        let cluster = self.moment.cluster;
        let fault = match self.moment.state(node).map(Node::duty) {
            Some(Duty::Out(_)) => Fault::DiskLost,
            _ if cluster.node(node).is_none() => Fault::Down,
            _ if cluster.host(node)?.paused => Fault::Paused,
            _ => return None,
        };
        Some(Obstacle { node, fault })
    }

    pub(super) fn has_lost_disk(&self, node: NodeId) -> bool {
        self.absence(node).is_some_and(|it| it.fault == Fault::DiskLost)
    }

    /// What keeps a machine from getting a node's reply.
    pub(super) fn obstacle(&self, from: impl Into<Address>, node: NodeId) -> Option<Obstacle> {
        let (from, to, network) = (from.into(), Address::Node(node), self.moment.cluster.network());
        let is_cut = from != to && !(network.is_open(from, to) && network.is_open(to, from));
        self.absence(node).or(is_cut.then_some(Obstacle { node, fault: Fault::Unreachable }))
    }

    fn running(&self) -> impl Iterator<Item = &'a Node<V>> {
        self.moment.cluster.nodes().iter().flatten().filter(|node| self.absence(node.id()).is_none())
    }

    fn running_banks(&self) -> impl Iterator<Item = (NodeId, &'a Site)> {
        self.running().filter_map(|node| Some((node.id(), node.site()?)))
    }

    /// Whether a whole round of inquiries has followed both this time and the move, so that a node which knows the
    /// decision would have told it.
    fn has_asked_since(&self, since_us: u64) -> bool {
        self.moment.cluster.now_us()
            >= since_us.max(self.before.now_us()) + 2 * self.settings().decision_timeout_us
    }

    /// In 2PC, a bank in doubt needs the coordinator. In 3PC, only a bank that has crashed waits, and it needs every node
    /// (Bernstein, Hadzilacos and Goodman §7.4 and §7.5).
    fn blocker(&self, bank: NodeId, t: TransactionId, branch: &Branch) -> Option<Obstacle> {
        if !branch.state.is_in_doubt() || !self.has_asked_since(branch.in_doubt_since_us.unwrap_or(0)) {
            return None;
        }
        if !self.settings().asks_outcomes {
            return self.obstacle(bank, COORDINATOR);
        }
        let mut needed = [COORDINATOR].into_iter().chain(branch.participants.iter().copied());
        needed.find_map(|node| self.obstacle(bank, node)).filter(|_| !self.has_survivor(t))
    }

    /// Whether a bank that has not crashed since its vote will run the termination protocol of 3PC.
    fn has_survivor(&self, t: TransactionId) -> bool {
        let mut in_doubt = self.running_banks().flat_map(|(_, site)| site.in_doubt());
        in_doubt.any(|(other, branch)| other == t && !branch.recovered)
    }

    pub(super) fn blocked(&self) -> Option<Blocked> {
        let mut waits = self.running_banks().flat_map(|(bank, site)| {
            site.in_doubt().filter_map(move |(t, branch)| Some((bank, t, self.blocker(bank, t, branch)?)))
        });
        let (first, t, obstacle) = waits.next()?;
        let others = waits.filter(|(_, other, by)| (*other, *by) == (t, obstacle)).map(|(bank, ..)| bank);
        Some(Blocked { t, banks: [first].into_iter().chain(others).collect(), obstacle })
    }

    /// A committed transaction, and a stopped bank that has yet to apply it.
    pub(super) fn unapplied(&self) -> Option<(TransactionId, Obstacle)> {
        let is_committed = |t: &TransactionId| {
            Focus::about(self.moment.cluster, *t).is_some_and(|it| !it.committed.is_empty())
        };
        self.banks().filter_map(|bank| self.absence(bank)).find_map(|obstacle| {
            let site = self.moment.state(obstacle.node)?.site()?;
            Some((site.in_doubt().map(|(t, _)| t).find(is_committed)?, obstacle))
        })
    }

    /// Whether a bank had committed a transaction before the move, and has crashed without that record on its disk.
    pub(super) fn has_lost_commit(&self, bank: NodeId, t: TransactionId) -> bool {
        let ended = self.before.node(bank).and_then(|node| node.site()?.ended(t));
        ended == Some(Ended::Committed) && self.moment.cluster.node(bank).is_none()
    }

    /// The request that a client must finish before it sends the reader's latest one.
    pub(super) fn ahead_in_queue(&self, client: ClientId) -> Option<&'a Command> {
        let client = self.moment.cluster.clients().get(client.index()).filter(|it| !it.waiting.is_empty())?;
        Some(&client.outstanding.as_ref()?.command)
    }

    /// The bank without which the coordinator cannot learn an outcome that it has not decided itself.
    fn withholder(&self, t: TransactionId, book: &Coordination) -> Option<Obstacle> {
        let asks = book.phase == Phase::OnePhase || (book.phase == Phase::Asking && !self.has_survivor(t));
        let obstacle = book.participants.iter().find_map(|bank| self.obstacle(COORDINATOR, *bank));
        obstacle.filter(|_| asks && self.has_asked_since(0))
    }

    /// What keeps a client's request from ever getting its response.
    pub(super) fn silence(&self, client: ClientId) -> Option<Obstacle> {
        let cluster = self.moment.cluster;
        let outstanding = cluster.clients().get(client.index())?.outstanding.as_ref()?;
        if let Some(obstacle) = self.obstacle(client, COORDINATOR) {
            return Some(obstacle);
        }
        let mut own = books(cluster).filter(|(_, book)| book.client() == Some((client, outstanding.request)));
        if let Some(obstacle) = own.find_map(|(t, book)| self.withholder(t, book)) {
            return Some(obstacle);
        }
        // A restarted coordinator must hear from the only bank, which may have committed this request in one phase.
        let (coordinator, places) = (cluster.node(COORDINATOR)?, outstanding.command.places());
        let bank = places.first()?.site;
        let may_have_committed = self.settings().one_phase
            && coordinator.incarnation() > 1
            && places.iter().all(|place| place.site == bank)
            && outstanding.command.operations(cluster.setup().nodes).is_ok()
            && !coordinator.coordinator()?.has_ended(client, outstanding.request);
        self.obstacle(COORDINATOR, bank).filter(|_| may_have_committed && self.has_asked_since(0))
    }

    /// Whether the running nodes are about to end a transaction. A workload always has one, so only older ones count then.
    pub(super) fn is_settling(&self) -> bool {
        let cluster = self.moment.cluster;
        let counts = |t| cluster.workload().is_none() || self.before.monitor().accounts().contains_key(&t);
        let is_deciding = self.absence(COORDINATOR).is_none()
            && books(cluster)
                .any(|(t, book)| counts(t) && is_undecided(book) && self.withholder(t, book).is_none());
        let is_working = self.running_banks().any(|(bank, site)| {
            let will_be_checked = |state| match state {
                HeuristicState::Logging { .. } => true,
                HeuristicState::Applied => self.obstacle(bank, COORDINATOR).is_none(),
                HeuristicState::Damaged => false,
            };
            site.branches().any(|(t, branch)| counts(t) && self.blocker(bank, t, branch).is_none())
                || site.heuristics.values().any(|guess| will_be_checked(guess.state))
        });
        let is_answering = cluster.queue().iter().filter(|entry| !entry.held).any(|entry| {
            let Event::Message(Envelope { body: Body::Answer { answer, .. }, .. }) = &entry.event else {
                return false;
            };
            matches!(answer, Answer::Committed { transaction, .. } | Answer::Aborted { transaction, .. } if counts(*transaction))
        });
        is_deciding || is_working || is_answering || self.running().any(|node| node.duty() == Duty::Starting)
    }

    /// The oldest transaction that was open before the move, and has ended since.
    pub(super) fn ended(&self) -> Option<Focus<'a>> {
        let cluster = self.moment.cluster;
        let recent = self.before.monitor().accounts().keys();
        let ended = recent.filter(|t| is_open(self.before, **t) && !is_open(cluster, **t));
        let mut ended = ended.filter_map(|t| Focus::about(cluster, *t));
        ended.find(|focus| focus.committed.is_empty() != focus.aborted.is_empty())
    }

    /// Whether a transaction was executing a client's outstanding request before the move.
    pub(super) fn was_requested_by(&self, t: TransactionId, client: ClientId) -> bool {
        let outstanding = self.before.clients().get(client.index()).and_then(|it| it.outstanding.as_ref());
        let coordinated = books(self.before).map(|(t, book)| (t, book.client()));
        let mut origins = coordinated.chain(branches(self.before).map(|(t, branch)| (t, branch.asked_by)));
        outstanding.is_some_and(|it| origins.any(|origin| origin == (t, Some((client, it.request)))))
    }

    /// Searches the reasons of the first milestones since the move, each with its node.
    fn find_reason<T>(&self, find: impl Fn(NodeId, Reason) -> Option<T>) -> Option<T> {
        let recording = self.moment.recording?;
        let steps =
            (self.before.steps()..self.moment.cluster.steps()).filter_map(|index| recording.info(index));
        let milestones = steps.filter(|info| info.flags.is_worth_a_stop()).map(|info| info.index);
        Detail::of_all(recording, &Vec::from_iter(milestones.take(MILESTONES_SEARCHED))).iter().find_map(
            |step| {
                let node = step.party?.node()?;
                step.effects.iter().find_map(|effect| find(node, effect.why))
            },
        )
    }

    /// The first bank that has learned a transaction's decision since the move, and the node that told it.
    pub(super) fn learner(&self, t: TransactionId) -> Option<(NodeId, NodeId)> {
        self.find_reason(|node, reason| match reason {
            Reason::LearnsDecision { transaction, from, .. } if transaction == t => {
                (node != COORDINATOR && from != node).then_some((node, from))
            }
            _ => None,
        })
    }

    /// Whether 3PC has aborted a transaction since the move because all its nodes had crashed.
    pub(super) fn is_total_failure(&self, t: TransactionId) -> bool {
        let is_meant =
            |reason| matches!(reason, Reason::TotalFailure { transaction, .. } if transaction == t);
        self.settings().asks_outcomes
            && self.find_reason(|_, reason| is_meant(reason).then_some(())).is_some()
    }
}
