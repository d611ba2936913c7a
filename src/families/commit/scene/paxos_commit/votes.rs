//! The votes per acceptor and instance: a grid for the transaction on the stage, and a table for all stored ones.

use std::fmt::Display;

use lamplight_protocol::sorted::SortedSet;
use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::grid::{Grid, GridKey, GridRow, KeyStyle};
use lamplight_scene::model::{Cell, Row, Table, Tone};
use lamplight_scene::names::{Names, Roles};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Cluster;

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

/// One row per acceptor and one column per instance, then the acceptor's promise. The last row is what was chosen.
pub(super) fn grid(cluster: &Cluster<PaxosCommit>, lang: Lang) -> Grid {
    let (options, nodes) = (&cluster.setup().options, cluster.setup().nodes);
    let (watch, names) = (cluster.monitor().focus(), &Roles::in_cluster(cluster.setup(), lang));
    let sites = watch.map_or_else(NodeSet::default, |watch| watch.txn.participants);
    let mut columns: Vec<String> =
        sites.iter().map(|site| say!(lang, "{}'s vote", "{} 的票", names.of(site))).collect();
    columns.push(say!(lang, "promised", "已承诺"));
    let mut rows = Vec::new();
    for acceptor in options.acceptors(nodes).iter() {
        let name = names.of(acceptor);
        let mut cells = vec![None; columns.len()];
        match (cluster.node(acceptor), watch) {
            (_, None) => {}
            (None, _) => {
                let hint = say!(lang, "{name} is down", "{name} 已宕机");
                cells.fill(cell(say!(lang, "down", "宕机"), Tone::Absent, false, hint));
            }
            (Some(node), Some(watch)) => {
                if let Some(instances) = node.acceptor.transactions.get(&watch.txn.id) {
                    let accepted = |site| accepted_cell(acceptor, instances, site, &watch.txn.id, names);
                    cells = sites.iter().map(accepted).collect();
                    let ballot = instances.promised;
                    let hint =
                        say!(lang, "{name} has promised ballot {ballot}", "{name} 已承诺提案 {ballot}");
                    cells.push(
                        cell(ballot.to_string(), Tone::Leader, true, hint).filter(|_| ballot.round > 0),
                    );
                }
            }
        }
        rows.push(GridRow::new(&name, cells));
    }
    let chosen = |site| {
        let (ballot, prepared) = watch?.chosen(site, options.quorum()).next()?;
        let (site, vote) = (names.of(site), vote_name(prepared));
        let hint = say!(
            lang,
            "A majority accepted {vote} for {site} in ballot {ballot}",
            "多数派在提案 {ballot} 中为 {site} 接受了 {vote}"
        );
        vote_cell(ballot, prepared, true, hint)
    };
    rows.push(GridRow::new(
        word!(lang, "chosen", "已选定"),
        sites.iter().map(chosen).chain([None]).collect(),
    ));
    let ballot = word!(lang, "The vote, followed by its ballot", "投票，后面是它的提案编号");
    let pending = word!(lang, "Received, but not yet acknowledged", "已收到，尚未确认");
    let keys = vec![
        GridKey::new("P: Prepared", ballot, KeyStyle::Filled, Tone::Good),
        GridKey::new("A: Aborted", ballot, KeyStyle::Filled, Tone::Bad),
        GridKey::new(word!(lang, "pending", "待确认"), pending, KeyStyle::Hollow, Tone::Good),
    ];
    Grid::new(columns, rows, keys)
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
