//! The last votes and decisions in a node's log.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::names::phrase;
use lamplight_scene::picture::{Block, Content, Fill, Label, Slots, Tile};
use lamplight_scene::{Lang, word};

use super::evidence::Evidence;
use super::focus::Focus;
use crate::protocol::{COORDINATOR, Node, Record, Site, Write};
use crate::scene::Drawn;
use crate::scene::beats::{transaction_name, transaction_tag};
use crate::scene::records;

/// How many of the last records are searched.
const RECORDS_SEARCHED: usize = 256;

fn kind(record: &Record, shows_ends: bool, lang: Lang) -> Option<&'static str> {
    match record {
        Record::Initiation { .. } => Some(word!(lang, "begin", "开始")),
        Record::Prepared { .. } => Some(word!(lang, "prepared", "已准备")),
        Record::Commit { .. } => Some(word!(lang, "commit", "提交")),
        Record::Abort { .. } => Some(word!(lang, "abort", "中止")),
        Record::Heuristic { guessed, .. } => Some(records::heuristic_kind(*guessed, lang)),
        Record::End { .. } if shows_ends => Some(word!(lang, "end", "结束")),
        _ => None,
    }
}

/// An abort needs no record before the vote, nor under presumed abort (Mohan, Lindsay and Obermarck, 1986).
fn unlogged_abort(lang: Lang) -> Tile {
    let text = Label::or(word!(lang, "abort, no record", "中止，不写日志"), word!(lang, "abort", "中止"));
    Tile::new(text, Fill::Outlined, Tone::Plain).hint(word!(
        lang,
        "The coordinator has aborted. Its log has no abort record, because nothing commits without a commit record.",
        "协调者已经中止。日志里没有中止记录，因为没有提交记录就不会提交。"
    ))
}

/// A row of `most` tiles. Only records of other transactions than the one in focus name theirs.
pub(super) fn tail<V: Drawn>(
    moment: &Moment<'_, Node<V>>,
    focus: Option<&Focus<'_>>,
    id: NodeId,
    most: usize,
    is_titled: bool,
) -> Block {
    let lang = moment.lang;
    // They would displace the decisions, so only a lesson about them asks for them.
    let shows_ends = moment.is_chosen("end-records") && moment.shows("end-records");
    let evidence = focus.and_then(|focus| focus.evidence);
    let has_aborted =
        |focus: &Focus<'_>| focus.aborted.contains(id) || focus.abort_cause(moment.cluster).is_some();
    let is_abort = id == COORDINATOR && moment.cluster.node(id).is_some() && focus.is_some_and(has_aborted);
    let focus = focus.map(|focus| focus.t);
    // An earlier commit record beside an abort would read as that transaction's outcome.
    let oldest = focus.filter(|_| !moment.is_chosen("earlier-records"));
    let is_down = moment.cluster.node(id).is_none();
    // A crashed coordinator's log has the decision that a bank in doubt waits for.
    let is_concerned = |node: &NodeId| *node == id || (id == COORDINATOR && is_down);
    let sites = || moment.node_ids().filter(is_concerned).filter_map(|node| moment.state(node)?.site());
    let is_current = |t| Some(t) >= oldest || sites().flat_map(Site::in_doubt).any(|(other, _)| other == t);
    // A commit record can survive a killed process without an fsync. The monitor counts it only after one.
    let is_unsynced = |record: &Record| {
        let Record::Commit { transaction, .. } = record else { return false };
        let account = moment.cluster.monitor().accounts().get(transaction);
        account.is_some_and(|it| it.decided.is_empty())
    };
    let mut tiles = Vec::new();
    if let Some(log) = moment.state(id).map(Node::log) {
        let first = log.len().saturating_sub(RECORDS_SEARCHED);
        // A crashed node is shown as it would restart, so leave out what recovery would append.
        let entries = (first..).zip(log.entries_from(first));
        let entries = entries.filter(|(_, entry)| !is_down || entry.write == Write::Recovered);
        // In 3PC, every transaction has this record, which would appear under the last phase while the first one runs.
        let omits_begin = V::settings(moment.options()).asks_outcomes && !moment.is_chosen("log");
        let shown: Vec<_> = entries
            .filter(|(_, entry)| !(omits_begin && matches!(entry.record, Record::Initiation { .. })))
            .filter(|(_, entry)| entry.record.transaction().is_some_and(is_current))
            .filter_map(|(at, entry)| Some((at, entry, kind(&entry.record, shows_ends, lang)?)))
            .collect();
        for (at, entry, kind) in shown.iter().skip(shown.len().saturating_sub(most)) {
            let is_durable =
                *at < log.durable() || (entry.write == Write::Recovered && !is_unsynced(&entry.record));
            let (fill, tone) = match entry.record {
                Record::Heuristic { .. } => (Fill::Solid, Tone::Contender),
                Record::Commit { .. } => (Fill::Solid, Tone::Good),
                Record::Abort { .. } => (Fill::Solid, Tone::Plain),
                _ => (Fill::Filled, Tone::Member),
            };
            let t = entry.record.transaction().unwrap_or_default();
            let text = match focus == Some(t) {
                _ if matches!(entry.record, Record::Heuristic { .. }) => {
                    Label::or(*kind, word!(lang, "manual", "手动"))
                }
                true => Label::from(*kind),
                false => Label::or(format!("{kind} {}", transaction_tag(t)), *kind),
            };
            let mut tile = Tile::new(text, if is_durable { fill } else { Fill::Outlined }, tone);
            tile.is_evidence = focus == Some(t)
                && match entry.record {
                    Record::Prepared { .. } => evidence == Some(Evidence::Promises),
                    Record::Commit { .. } | Record::Abort { .. } | Record::Heuristic { .. } => {
                        evidence == Some(Evidence::Decisions)
                            || (id == COORDINATOR && evidence == Some(Evidence::Votes))
                    }
                    _ => false,
                };
            let record = phrase(&lang, &|_| format!("{kind} {}", transaction_name(t, lang)));
            tiles.push(Some(tile.hint(records::hint(&record, entry.write, is_durable, lang))));
        }
    }
    // An empty box would read as "undecided".
    if is_abort && tiles.is_empty() {
        tiles.push(Some(unlogged_abort(lang)));
    } else {
        tiles.resize(most, None);
    }
    if id != COORDINATOR && moment.is_chosen("earlier-records") {
        // A narrow card has room for two records only if they are stacked.
        let records = tiles.into_iter().map(|tile| Slots::new(120, [Content::from(tile).into()]).block());
        return moment.part("log", Block::wrap(72, records.collect()).gaps(3, 2));
    }
    let slots = Slots::new(120, tiles.into_iter().map(|tile| Content::from(tile).into()));
    let slots = if is_titled { slots.titled(word!(lang, "log", "日志")) } else { slots };
    moment.part("log", slots.block())
}
