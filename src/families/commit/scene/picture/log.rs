//! The last votes and decisions in a node's log.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Fill, Label, Lane, Lanes, Tile};
use lamplight_scene::{Lang, word};

use crate::protocol::{COORDINATOR, Node, Presumption, Record, TransactionId, Write};
use crate::scenario::Staged;
use crate::scene::records;

/// The width of a row's name in a card.
pub(super) const ROW_NAME_WIDTH: u16 = 40;
/// How many of the last records are searched.
const RECORDS_SEARCHED: usize = 256;

fn kind(record: &Record, lang: Lang) -> Option<&'static str> {
    match record {
        Record::Initiation { .. } => Some(word!(lang, "begin", "开始")),
        Record::Prepared { .. } => Some(word!(lang, "prepared", "已准备")),
        Record::Commit { .. } => Some(word!(lang, "commit", "提交")),
        Record::Abort { .. } => Some(word!(lang, "abort", "中止")),
        _ => None,
    }
}

/// A row of `most` tiles. A single tile has no row header. `has_aborted` explains a coordinator's empty log.
/// Only records of other transactions than `focus` name theirs.
pub(super) fn tail<V: Staged>(
    moment: &Moment<'_, Node<V>>,
    focus: Option<TransactionId>,
    id: NodeId,
    most: usize,
    has_aborted: bool,
) -> Block {
    let (lang, is_down) = (moment.lang, moment.cluster.node(id).is_none());
    let mut tiles = Vec::new();
    if let Some(log) = moment.state(id).map(Node::log) {
        let first = log.len().saturating_sub(RECORDS_SEARCHED);
        // A crashed node is shown as it would restart, so leave out what recovery would append.
        let entries = (first..).zip(log.entries_from(first));
        let entries = entries.filter(|(_, entry)| !is_down || entry.write == Write::Recovered);
        let shown: Vec<_> =
            entries.filter_map(|(at, entry)| Some((at, entry, kind(&entry.record, lang)?))).collect();
        for (at, entry, kind) in shown.iter().skip(shown.len().saturating_sub(most)) {
            let is_durable = is_down || *at < log.durable();
            let fill = if is_durable { Fill::Filled } else { Fill::Outlined };
            let text = match entry.record.transaction() == focus {
                true => Label::from(*kind),
                false => Label::or(records::text(&entry.record, lang), *kind),
            };
            let tile = Tile::new(text, fill, Tone::Plain);
            tiles.push(Some(tile.hint(records::hint(&entry.record, entry.write, is_durable, lang))));
        }
        if tiles.is_empty() && first == 0 {
            let presumption = V::settings(moment.options()).presumption;
            let text = match id {
                COORDINATOR if has_aborted && presumption == Presumption::Abort => {
                    word!(lang, "empty means abort", "无记录即中止")
                }
                COORDINATOR => word!(lang, "no decision logged", "未记录决定"),
                _ => word!(lang, "no vote logged", "未记录投票"),
            };
            let text = Label::or(text, word!(lang, "no record", "没有记录"));
            tiles.push(Some(Tile::new(text, Fill::Bare, Tone::Plain)));
        }
    }
    Lanes {
        columns: vec![String::new(); most],
        rows: vec![Lane::new(None, word!(lang, "log", "日志"), tiles)],
        name_width: if most > 1 { ROW_NAME_WIDTH } else { 0 },
        tile_width: if id == COORDINATOR { 84 } else { 72 },
        ..Lanes::default()
    }
    .block()
}
