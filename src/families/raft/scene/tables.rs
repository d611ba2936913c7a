//! The logs of all nodes side by side.

use lamplight_protocol::NodeId;
use lamplight_scene::Lang;
use lamplight_scene::model::{Cell, Row, Table, Tone};
use lamplight_scene::word;
use lamplight_sim::Address;

use super::{entry_hint, entry_text};
use crate::protocol::Server;
use crate::protocol::log::Entry;
use lamplight_protocol::key_value::Store;

/// The most columns that are shown: the end of the longest log.
const COLUMNS_MAX: u64 = 20;

pub(super) fn logs(nodes: &[Option<Server>], lang: Lang) -> Table {
    let last = nodes.iter().flatten().map(|node| node.log().last_index()).max().unwrap_or(0);
    let first = last.saturating_sub(COLUMNS_MAX - 1).max(1);
    let mut hints = Hints { columns: (first..=last).map(|_| None).collect(), first, lang };
    let rows: Vec<Row> = (0..)
        .map(NodeId)
        .zip(nodes)
        .map(|(id, node)| Row {
            name: id.to_string(),
            address: Some(Address::Node(id)),
            faint: node.is_none(),
            key: None,
            is_current: false,
            cells: (first..=last).map(|index| cell(node.as_ref()?, index, &mut hints)).collect(),
        })
        .collect();
    let mut note = word!(lang, "number = term, filled = committed", "数字 = 任期，实心 = 已提交").to_owned();
    if nodes.iter().flatten().any(|node| node.log().base_index() > 0) {
        note.push_str(word!(lang, ", S = compacted into the snapshot", "，S = 已压缩进快照"));
    }
    if nodes.iter().flatten().any(|node| node.configuration_index() > 0) {
        note.push_str(word!(
            lang,
            ", C = configuration, J = joint configuration",
            "，C = 配置，J = 联合配置"
        ));
    }
    Table {
        chart: None,
        title: word!(lang, "Logs", "日志").to_owned(),
        note,
        columns: (first..=last).map(|index| index.to_string()).collect(),
        rows,
    }
}

/// What the cells of a column mean. Nearly all nodes hold the same entry there (Log Matching, §5.3), so its words are
/// put together once and not for every node.
struct Hints<'a> {
    columns: Vec<Option<(&'a Entry<Store>, bool, String)>>,
    first: u64,
    lang: Lang,
}

impl<'a> Hints<'a> {
    fn of(&mut self, index: u64, entry: &'a Entry<Store>, committed: bool) -> String {
        let hint = || entry_hint(index, entry.term, &entry.payload, committed, &self.lang);
        let column = self.columns.get_mut((index - self.first) as usize);
        match column {
            Some(Some((known, was_committed, text))) if *known == entry && *was_committed == committed => {
                text.clone()
            }
            Some(column) => column.insert((entry, committed, hint())).2.clone(),
            None => hint(),
        }
    }
}

fn cell<'a>(node: &'a Server, index: u64, hints: &mut Hints<'a>) -> Option<Cell> {
    if index <= node.log().base_index() {
        // Compaction removed the entry; the snapshot holds what it did.
        return Some(Cell {
            text: "S".to_owned(),
            tone: Tone::Plain,
            settled: true,
            changed: false,
            hint: word!(hints.lang, "in the snapshot", "在快照中").to_owned(),
        });
    }
    let entry = node.log().get(index)?;
    let committed = index <= node.commit_index();
    Some(Cell {
        text: entry_text(entry),
        tone: Tone::Era(entry.term),
        settled: committed,
        changed: false,
        hint: hints.of(index, entry, committed),
    })
}
