//! A node's fields, and the tables that compare the servers.

use lamplight_protocol::NodeId;
use lamplight_protocol::sorted::SortedSet;
use lamplight_scene::model::{Cell, Field, Row, Table, Tone};
use lamplight_scene::{Lang, meaning, say, word};
use lamplight_sim::Address;

use super::headline::servers;
use crate::describe::{phase_text, result_text};
use crate::protocol::{Application, Label, Server, Txn, Watch, Zab, Zxid};

/// The most columns of a table.
const COLUMNS_MAX: usize = 12;

fn list(items: impl Iterator<Item = String>) -> String {
    let items: Vec<String> = items.collect();
    if items.is_empty() { "–".to_owned() } else { items.join(" ") }
}

fn or_none(value: Option<impl ToString>) -> String {
    value.map_or_else(|| "–".to_owned(), |value| value.to_string())
}

fn watches_field<'a>(watches: impl Iterator<Item = &'a Watch>, lang: Lang) -> Field {
    Field::new("watched", word!(lang, "watches", "监视"), list(watches.map(|watch| watch.path.to_string())))
        .hint(meaning!(lang, "watch"))
}

pub(super) fn server_fields(server: &Server, lang: Lang) -> Vec<Field> {
    let (Some(phase), Some((round, vote)), Some(log), Some(tree)) =
        (server.phase(), server.vote(), server.log(), server.tree())
    else {
        let cause = word!(lang, "its disk was lost or damaged", "磁盘丢失或损坏");
        return vec![Field::new("quarantined", word!(lang, "quarantined", "已停用"), cause)];
    };
    let followers = list(server.followers().iter().map(|id| id.to_string()));
    vec![
        Field::new("phase", word!(lang, "phase", "阶段"), phase_text(phase, lang)),
        Field::new("round", word!(lang, "election round", "选举轮次"), round.to_string()),
        Field::new("vote", word!(lang, "vote", "选票"), vote.leader.to_string()),
        Field::new("accepted_epoch", "acceptedEpoch", server.accepted_epoch().to_string())
            .hint(meaning!(lang, "accepted-epoch")),
        Field::new("current_epoch", "currentEpoch", server.current_epoch().to_string())
            .hint(meaning!(lang, "current-epoch")),
        Field::new("last_zxid", word!(lang, "last logged", "日志末尾"), log.last_zxid().to_string())
            .hint(meaning!(lang, "zxid")),
        Field::new("last_delivered", word!(lang, "last delivered", "已交付至"), tree.last_zxid().to_string()),
        Field::new("followers", word!(lang, "followers", "跟随者"), followers),
        Field::new(
            "sessions",
            word!(lang, "open sessions", "未结束的会话"),
            tree.sessions().len().to_string(),
        )
        .hint(meaning!(lang, "zk-session")),
        watches_field(server.watches().map(|(_, watch)| watch), lang),
    ]
}

pub(super) fn application_fields(application: &Application, lang: Lang) -> Vec<Field> {
    let session = application.session();
    let result = application
        .completions()
        .1
        .map(|done| format!("{} → {}", Label::from(&done.request), result_text(&done.result, lang)));
    let event = application.notifications().1.map(|event| format!("{:?} {}", event.kind, event.path));
    vec![
        Field::new("session", word!(lang, "session", "会话"), or_none(session.id()))
            .hint(meaning!(lang, "zk-session")),
        Field::new("server", word!(lang, "connected to", "连接到"), or_none(session.server())),
        Field::new(
            "last_zxid",
            word!(lang, "last zxid seen", "见过的最大 zxid"),
            session.last_zxid().to_string(),
        )
        .hint(meaning!(lang, "zxid")),
        Field::new("pending", word!(lang, "pending requests", "未完成的请求"), session.pending().to_string()),
        Field::new("result", word!(lang, "last result", "最近的结果"), or_none(result)),
        watches_field(session.watches().map(|(watch, _)| watch), lang),
        Field::new("notification", word!(lang, "last event", "最近的事件"), or_none(event)),
    ]
}

pub(super) fn txn_cell(server: &Server, txn: &Txn, lang: Lang) -> Cell {
    let (zxid, change) = (txn.zxid, Label::from(&txn.change));
    let settled = server.tree().is_some_and(|tree| zxid <= tree.last_zxid());
    let hint = if settled {
        say!(lang, "{zxid} {change}, delivered", "{zxid} {change}，已交付")
    } else {
        say!(lang, "{zxid} {change}, not delivered", "{zxid} {change}，未交付")
    };
    Cell { text: zxid.to_string(), tone: Tone::Era(zxid.epoch.into()), settled, changed: false, hint }
}

fn table(
    (title, note): (&str, &str),
    columns: Vec<String>,
    nodes: &[Option<Zab>],
    cell: &dyn Fn(&Server, usize) -> Option<Cell>,
) -> Table {
    let row = |(id, node): (NodeId, &Option<Zab>)| Row {
        name: id.to_string(),
        address: Some(Address::Node(id)),
        faint: node.is_none(),
        key: None,
        is_current: false,
        cells: (0..columns.len()).map(|column| cell(node.as_ref()?.server()?, column)).collect(),
    };
    let rows = (0..).map(NodeId).zip(nodes).map(row).collect();
    Table { title: title.to_owned(), chart: None, note: note.to_owned(), columns, rows }
}

/// One column for each recent zxid, so that a missing or surplus transaction stands out.
pub(super) fn logs(nodes: &[Option<Zab>], lang: Lang) -> Table {
    let logs = servers(nodes).filter_map(|(_, server)| server.log());
    let zxids: SortedSet<Zxid> =
        logs.flat_map(|log| log.tail(COLUMNS_MAX as u64)).map(|txn| txn.zxid).collect();
    let zxids: Vec<Zxid> = zxids.iter().skip(zxids.len().saturating_sub(COLUMNS_MAX)).copied().collect();
    let heading = (
        word!(lang, "Logs", "日志"),
        word!(
            lang,
            "epoch:counter, filled = delivered, S = before the log's start",
            "纪元:计数器，实心 = 已交付，S = 早于日志起点"
        ),
    );
    table(heading, zxids.iter().map(Zxid::to_string).collect(), nodes, &|server, column| {
        let (zxid, log) = (*zxids.get(column)?, server.log()?);
        if zxid > log.base() {
            return Some(txn_cell(server, log.get(zxid)?, lang));
        }
        let hint =
            say!(lang, "the snapshot replaces the log up to {}", "快照取代了 {} 及之前的日志", log.base());
        Some(Cell { text: "S".to_owned(), tone: Tone::Plain, settled: true, changed: false, hint })
    })
}

pub(super) fn znodes(nodes: &[Option<Zab>], lang: Lang) -> Table {
    let trees = servers(nodes).filter_map(|(_, server)| server.tree());
    let paths: SortedSet<&str> =
        trees.flat_map(|tree| tree.znodes().skip(1).take(COLUMNS_MAX)).map(|(path, _)| &**path).collect();
    let paths: Vec<String> = paths.iter().take(COLUMNS_MAX).map(|path| (*path).to_owned()).collect();
    let heading = (
        word!(lang, "Znodes", "znode"),
        word!(
            lang,
            "data and version at each server, filled = persistent",
            "各服务器上的数据和版本，实心 = 持久 znode"
        ),
    );
    table(heading, paths.clone(), nodes, &|server, column| {
        let path = paths.get(column)?;
        let znode = server.tree()?.get(path)?;
        Some(Cell {
            text: format!("{} v{}", super::znodes::shorten(&znode.data), znode.stat.version)
                .trim_start()
                .to_owned(),
            tone: Tone::Era(znode.stat.mzxid.epoch.into()),
            settled: znode.stat.ephemeral_owner.is_none(),
            changed: false,
            hint: super::znodes::znode_hint(path, znode, lang),
        })
    })
}
