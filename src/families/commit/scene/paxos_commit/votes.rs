//! The votes per acceptor and instance, as cells and as a table.

use std::fmt::Display;

use lamplight_protocol::NodeId;
use lamplight_protocol::sorted::SortedSet;
use lamplight_scene::model::{Cell, Row, Table, Tone};
use lamplight_scene::names::Names;
use lamplight_scene::say;

use crate::describe::paxos_commit::vote_name;
use crate::protocol::paxos_commit::acceptor::Instances;
use crate::protocol::paxos_commit::{Ballot, PaxosCommit};

/// The most rows in the table of votes.
const ROWS_MAX: usize = 24;

pub(super) fn cell(text: String, tone: Tone, settled: bool, hint: String) -> Option<Cell> {
    Some(Cell { text, tone, settled, changed: false, hint })
}

fn vote_cell(ballot: Ballot, prepared: bool, settled: bool, hint: String) -> Option<Cell> {
    let (letter, tone) = if prepared { ('P', Tone::Good) } else { ('A', Tone::Bad) };
    cell(format!("{letter} {ballot}"), tone, settled, hint)
}

/// `t` is what its tooltip calls the transaction.
pub(super) fn accepted_cell(
    acceptor: NodeId,
    instances: &Instances,
    site: NodeId,
    t: &dyn Display,
    names: &dyn Names,
) -> Option<Cell> {
    let accepted = instances.vote_of(site)?;
    let (ballot, prepared, settled) =
        (accepted.ballot, accepted.vote.is_prepared(), instances.settled.contains(site));
    let (lang, acceptor, site) = (names.lang(), names.of(acceptor), names.of(site));
    let vote = vote_name(prepared);
    let hint = if settled {
        say!(
            lang,
            "{acceptor} accepted {vote} for {site} in ballot {ballot} of {t}",
            "{acceptor} 在 {t} 的提案 {ballot} 中为 {site} 接受了 {vote}"
        )
    } else {
        say!(
            lang,
            "{acceptor} has received {vote} for {site} in ballot {ballot} of {t}, and has not acknowledged it yet",
            "{acceptor} 在 {t} 的提案 {ballot} 中收到了 {site} 的 {vote}，尚未确认"
        )
    };
    vote_cell(ballot, prepared, settled, hint)
}

/// One row per instance that some acceptor stores, and one column per acceptor.
pub(super) fn table(nodes: &[Option<PaxosCommit>], names: &dyn Names) -> Table {
    let lang = names.lang();
    let acceptors = || nodes.iter().flatten().filter(|node| node.is_acceptor);
    let mut all = SortedSet::new();
    for (t, instances) in acceptors().flat_map(|node| node.acceptor.transactions.iter()) {
        // Reversed, so that the latest requests come first.
        all.extend(instances.txn.participants.iter().map(|site| (u32::MAX - t.number, *t, site)));
    }
    let rows = all.iter().take(ROWS_MAX).map(|(_, t, site)| Row {
        name: format!("{t} {}", names.of(*site)),
        address: None,
        faint: false,
        key: None,
        is_current: false,
        cells: acceptors()
            .map(|node| accepted_cell(node.id, node.acceptor.transactions.get(t)?, *site, t, names))
            .collect(),
    });
    Table {
        title: say!(lang, "Votes", "投票"),
        chart: None,
        note: say!(
            lang,
            "P = Prepared, A = Aborted, then the ballot; filled = accepted",
            "P = Prepared，A = Aborted，其后为提案编号；实心 = 已接受"
        ),
        columns: acceptors().map(|node| names.of(node.id)).collect(),
        rows: rows.collect(),
    }
}
