//! Whether the running nodes can still end a transaction, and which transaction a move is about.

use lamplight_protocol::NodeId;
use lamplight_scene::moment::Moment;
use lamplight_scene::situation::{Fault, are_linked, running};
use lamplight_sim::step::{Body, Envelope, Event};
use lamplight_sim::{Address, Cluster};

use super::{faults, running_banks, settings};
use crate::protocol::site::HeuristicState;
use crate::protocol::{
    Answer, Branch, COORDINATOR, Coordination, Duty, Message, Node, Phase, Site, TransactionId,
};
use crate::scene::Drawn;
use crate::scene::picture::focus::{Focus, books, is_open, is_undecided};

/// Whether a bank that has not crashed since its vote will run the termination protocol of 3PC.
fn has_survivor<V: Drawn>(now: &Moment<'_, Node<V>>, t: TransactionId) -> bool {
    let mut in_doubt = running_banks(now).flat_map(|(_, site)| site.in_doubt());
    settings(now).asks_outcomes && in_doubt.any(|(other, branch)| other == t && !branch.recovered)
}

/// The faults that keep a bank in doubt, if no node can tell it the decision. In 2PC, it needs the coordinator. In 3PC, only a
/// bank that has crashed waits, and it needs every node (Bernstein, Hadzilacos and Goodman §7.4 and §7.5).
pub(super) fn blockers<V: Drawn>(
    now: &Moment<'_, Node<V>>,
    bank: NodeId,
    t: TransactionId,
    branch: &Branch,
) -> Vec<Fault> {
    let (cluster, has_backup) = (now.cluster, settings(now).asks_outcomes);
    let peers = branch.participants.iter().copied().filter(|_| has_backup);
    let mut blamed = faults(now, bank, peers.chain([COORDINATOR]));
    // A coordinator that has yet to finish its start answers no inquiry.
    let is_starting =
        running(cluster).next().is_some_and(|(id, it)| (id, it.duty()) == (COORDINATOR, Duty::Starting));
    blamed.extend(is_starting.then_some(Fault::Down(COORDINATOR)));
    let is_announced = |node: NodeId| {
        cluster.queue().iter().filter(|entry| !entry.held).any(|entry| {
            let Event::Message(Envelope { from, to, body: Body::Peer(message), .. }) = &entry.event else {
                return false;
            };
            matches!(message, Message::Decision { transaction, .. } if *transaction == t)
                && *to == Address::Node(node)
                && cluster.network().is_open(*from, *to)
        })
    };
    let will_be_told = |node| {
        let knows =
            !has_backup || books(cluster).any(|(other, book)| other == t && book.phase != Phase::Asking);
        (knows && !is_starting && faults(now, node, [COORDINATOR]).is_empty()) || is_announced(node)
    };
    let helps = |(peer, site): (NodeId, &Site)| {
        let is_in_doubt = site.in_doubt().any(|(other, _)| other == t);
        // A bank that has not voted aborts when it is asked.
        let can_tell = || site.ended(t).map_or(!site.has_forgotten(t), |it| it.outcome().is_some());
        peer != bank
            && branch.participants.contains(&peer)
            && are_linked(cluster, bank, peer)
            && if is_in_doubt { will_be_told(peer) } else { !site.heuristics.contains_key(&t) && can_tell() }
    };
    let goes_on = blamed.is_empty()
        || !branch.state.is_in_doubt()
        || has_survivor(now, t)
        || will_be_told(bank)
        || (V::asks_peers(now.options()) && running_banks(now).any(helps));
    if goes_on { Vec::new() } else { blamed }
}

/// The faults of the banks without which the coordinator cannot learn an outcome that it has not decided itself.
pub(super) fn withholders<V: Drawn>(
    now: &Moment<'_, Node<V>>,
    t: TransactionId,
    book: &Coordination,
) -> Vec<Fault> {
    let asks = book.phase == Phase::OnePhase || (book.phase == Phase::Asking && !has_survivor(now, t));
    faults(now, COORDINATOR, book.participants.iter().copied().filter(|_| asks))
}

/// The transactions that the running nodes are about to end. A response does not end one, because the banks may apply the
/// decision later.
pub(crate) fn settling<V: Drawn>(now: &Moment<'_, Node<V>>) -> Vec<TransactionId> {
    let mut open = Vec::new();
    if faults(now, COORDINATOR, [COORDINATOR]).is_empty() {
        let deciding = books(now.cluster)
            .filter(|(t, book)| is_undecided(book) && withholders(now, *t, book).is_empty());
        open.extend(deciding.map(|(t, _)| t));
    }
    for (bank, site) in running_banks(now) {
        let will_be_checked = |state| match state {
            HeuristicState::Logging { .. } => true,
            HeuristicState::Applied => faults(now, bank, [COORDINATOR]).is_empty(),
            HeuristicState::Damaged => false,
        };
        open.extend(
            site.branches().filter(|(t, branch)| blockers(now, bank, *t, branch).is_empty()).map(|(t, _)| t),
        );
        open.extend(
            site.heuristics.iter().filter(|(_, guess)| will_be_checked(guess.state)).map(|(t, _)| *t),
        );
    }
    open.extend(now.cluster.queue().iter().filter(|entry| !entry.held).filter_map(
        |entry| match &entry.event {
            Event::Message(Envelope { body: Body::Answer { answer, .. }, .. }) => transaction_of(answer),
            _ => None,
        },
    ));
    open
}

pub(crate) fn transaction_of(answer: &Answer) -> Option<TransactionId> {
    let (Answer::Committed { transaction, .. } | Answer::Aborted { transaction, .. }) = answer else {
        return None;
    };
    Some(*transaction)
}

/// A workload always has an open transaction, so only those that began before a move count then.
pub(super) fn counts<V: Drawn>(before: &Cluster<Node<V>>, t: TransactionId) -> bool {
    before.workload().is_none() || before.monitor().accounts().contains_key(&t)
}

/// The newest transaction that has ended since a move.
pub(crate) fn ended<'a, V: Drawn>(before: &Cluster<Node<V>>, now: &'a Cluster<Node<V>>) -> Option<Focus<'a>> {
    let was_over = |t| before.monitor().accounts().contains_key(&t) && !is_open(before, t);
    let recent = now.monitor().accounts().keys().rev().copied();
    let mut ended = recent.filter(|t| counts(before, *t) && !was_over(*t) && !is_open(now, *t));
    ended.find_map(|t| Focus::about(now, t).filter(|it| it.committed.is_empty() != it.aborted.is_empty()))
}
