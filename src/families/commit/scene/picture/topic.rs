//! Chooses the transaction that the picture is about, from the same facts as the verdict.

use lamplight_scene::moment::Moment;
use lamplight_sim::{Cluster, Intervention};

use super::focus::{Focus, books, sites};
use crate::protocol::{Node, TransactionId};
use crate::scene::Drawn;
use crate::scene::situation::{Loss, losses, obstacles, progress};

/// A recent transaction with a loss or a guess, or else that of the last move, the oldest open one, or the newest.
pub(super) fn of<'a, V: Drawn>(moment: &Moment<'a, Node<V>>) -> Option<Focus<'a>> {
    let cluster = moment.cluster;
    let candidates = [
        losses::all(moment).find_map(Loss::transaction),
        sites(cluster).filter_map(|(_, site)| site.heuristics.keys().next().copied()).min(),
        of_last_move(moment),
        books(cluster).map(|(t, _)| t).next(),
        sites(cluster).filter_map(|(_, site)| site.in_doubt().map(|(t, _)| t).next()).min(),
        cluster.monitor().accounts().keys().next_back().copied(),
    ];
    candidates.into_iter().flatten().find_map(|t| Focus::about(cluster, t))
}

/// The transaction of the verdict on the latest intervention, if there is a choice of transactions and no workload: one that
/// the nodes are ending, the one that answered the reader or ended last, or one that is held up.
fn of_last_move<V: Drawn>(moment: &Moment<'_, Node<V>>) -> Option<TransactionId> {
    let (cluster, accounts) = (moment.cluster, moment.cluster.monitor().accounts());
    let recording = moment.recording.filter(|_| accounts.len() > 1 && cluster.workload().is_none())?;
    let mut actions = recording.interventions().range(..cluster.steps()).rev().peekable();
    let step = *actions.peek()?.0;
    if let Some(t) = progress::settling(moment).into_iter().min() {
        return Some(t);
    }
    let before = recording.at(step);
    let answered = actions.find_map(|(_, action)| {
        let Intervention::Command { client, .. } = action else { return None };
        let done = |cluster: &Cluster<Node<V>>| cluster.clients().get(client.index()).map(|it| it.done);
        progress::transaction_of(cluster.result(*client).filter(|_| done(cluster) > done(&before))?)
    });
    answered
        .or_else(|| progress::ended(&before, cluster).map(|focus| focus.t))
        .or_else(|| obstacles::all(moment).iter().find_map(|(obstacle, _)| obstacle.transaction()))
        .or_else(|| accounts.keys().next_back().copied())
}
