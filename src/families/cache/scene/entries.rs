//! The contents of the cache nodes, beside the database's versions.

use lamplight_protocol::NodeId;
use lamplight_scene::lang::time;
use lamplight_scene::model::{Cell, Row as TableRow, Table, Tone};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Address;

use super::{guarantee_name, roles};
use crate::describe::row_text;
use crate::protocol::server::Server;
use crate::protocol::{Cache, Key, Options};

fn cell(text: String, tone: Tone, settled: bool, hint: String) -> Option<Cell> {
    Some(Cell { text, tone, settled, changed: false, hint })
}

/// The number of rows that a cache node can serve.
pub(super) fn count(server: &Server) -> usize {
    let dirty = &server.through.dirty;
    dirty.len()
        + server
            .keys
            .entries()
            .iter()
            .filter(|entry| entry.row.is_some() && !dirty.contains_key(&entry.key))
            .count()
}

/// A cache node's only entry, or the number of its entries.
pub(super) fn summary(server: &Server, lang: Lang) -> String {
    let dirty = server.through.dirty.iter().map(|(key, dirty)| (*key, Some(dirty.row)));
    let mut entries = dirty.chain(server.keys.entries().iter().map(|entry| (entry.key, entry.row)));
    match (entries.next(), entries.next(), count(server)) {
        (None, ..) => say!(lang, "empty", "空"),
        (Some((key, Some(row))), None, _) => format!("{key} {row}"),
        (Some((key, None)), None, _) => say!(lang, "{key} lease", "{key} 租约"),
        (.., 1) => say!(lang, "1 key", "1 个键"),
        (.., count) => say!(lang, "{count} keys", "{count} 个键"),
    }
}

/// The cells of one entry: its version and state, and its age.
fn describe(server: &Server, key: Key, committed: u32, lang: Lang) -> Option<[Option<Cell>; 2]> {
    if let Some(dirty) = server.through.dirty.get(&key) {
        let text = say!(lang, "{} dirty", "{} 脏", dirty.row);
        return Some([cell(text, Tone::Contender, false, row_text(dirty.row, lang)), None]);
    }
    let entry = server.keys.entry(key)?;
    let version = match entry.row {
        None => cell(say!(lang, "lease", "租约"), Tone::Plain, false, String::new()),
        Some(row) if row.version < committed => {
            cell(say!(lang, "{row} stale", "{row} 陈旧"), Tone::Bad, true, row_text(row, lang))
        }
        Some(row) => cell(row.to_string(), Tone::Member, true, row_text(row, lang)),
    };
    let ttl = crate::describe::ttl_text(entry.ttl_us, lang);
    let hint = say!(lang, "at the node's last step; TTL: {ttl}", "截至该节点的上一步；TTL：{ttl}");
    Some([version, cell(time(server.keys.age_us(entry), lang), Tone::Plain, false, hint)])
}

/// One row per entry, and one for each row of the database that is not cached.
pub(super) fn table(nodes: &[Option<Cache>], options: &Options, lang: Lang) -> Table {
    let database = nodes.last().and_then(Option::as_ref);
    let mut rows = Vec::new();
    for key in (0..=u8::MAX).map(Key) {
        let committed = database.and_then(|database| database.row(key));
        let row = |node: Option<NodeId>, [version, age]: [Option<Cell>; 2]| {
            let committed =
                committed.and_then(|row| cell(row.to_string(), Tone::Good, true, row_text(row, lang)));
            let name = node.map(|node| roles::role(node, nodes.len() as u16, options, lang).name);
            let name = name.and_then(|name| cell(name, Tone::Plain, false, String::new()));
            let (address, cells) = (node.map(Address::Node), vec![committed, version, name, age]);
            TableRow { name: key.to_string(), address, faint: false, key: None, is_current: false, cells }
        };
        let (before, version) = (rows.len(), committed.unwrap_or_default().version);
        for (id, node) in (0..).map(NodeId).zip(nodes) {
            let cells = node.as_ref().and_then(|node| describe(node.server()?, key, version, lang));
            rows.extend(cells.map(|cells| row(Some(id), cells)));
        }
        if rows.len() == before && version > 0 {
            rows.push(row(None, [None, None]));
        }
    }
    let columns = [
        word!(lang, "database", "数据库"),
        word!(lang, "cache", "缓存"),
        word!(lang, "node", "节点"),
        word!(lang, "age", "已缓存时长"),
    ];
    Table {
        title: say!(lang, "Entries", "缓存条目"),
        chart: None,
        note: say!(lang, "guarantee: {}", "保证：{}", guarantee_name(options.guarantee(), lang)),
        columns: columns.map(str::to_owned).into(),
        rows,
    }
}
