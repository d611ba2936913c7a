//! The servers' histories, with one column for each zxid.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Fill, Label, Lane, Lanes, Tile};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Address;

use super::ensemble::{Ensemble, Flaw, lacks};
use super::phases::role;
use crate::protocol::{Change, Phase, Server, State, Zxid};
use crate::scene::headline;
use crate::scene::inspector::txn_cell;

/// Empty columns keep the first tiles from changing their width as the history grows.
const COLUMNS_MIN: usize = 6;

/// The servers' cards, whose tiles say what each transaction does. The zxids head the columns.
pub(super) fn detailed(ensemble: &Ensemble<'_>) -> Lanes {
    let mut lanes = lanes(ensemble, true);
    for (row, id) in lanes.rows.iter_mut().zip(&ensemble.shown) {
        let log = ensemble.server(*id).and_then(Server::log);
        for (tile, zxid) in row.tiles.iter_mut().zip(&ensemble.zxids) {
            let Some(tile) = tile.as_mut().filter(|tile| tile.fill != Fill::Bare) else { continue };
            let (kind, object) =
                summary(log.and_then(|log| log.get(*zxid)).map(|txn| &txn.change), ensemble.lang);
            (tile.corner, tile.text) = (kind.to_owned(), object);
        }
    }
    // The blank keeps the headers' line while the history is empty.
    let header = |column| ensemble.zxids.get(column).map_or_else(|| " ".to_owned(), Zxid::to_string);
    let columns = (0..lanes.columns.len()).map(header).collect();
    Lanes { axis: "zxid".into(), columns, tile_width: 64, ..lanes }
}

/// What a transaction does, as its kind and its object. `None` stands for one that is only in a snapshot.
fn summary(change: Option<&Change>, lang: Lang) -> (&'static str, Label) {
    let session = word!(lang, "session", "会话");
    match change {
        None => ("", word!(lang, "snapshot", "快照").into()),
        Some(Change::CreateSession) => (session, word!(lang, "opened", "建立").into()),
        Some(Change::CloseSession(_)) => (session, word!(lang, "closed", "关闭").into()),
        Some(Change::Create { path, .. }) => ("create", Label::from(&**path)),
        Some(Change::Delete { path }) => ("delete", Label::from(&**path)),
        Some(Change::SetData { path, data, .. }) => ("set", Label::or(format!("{path} = “{data}”"), &**path)),
        Some(Change::Sync) => ("", "sync".into()),
        Some(Change::Error(_)) => ("", word!(lang, "failed", "失败").into()),
    }
}

/// With `machines`, each row is the server's card.
pub(super) fn lanes(ensemble: &Ensemble<'_>, machines: bool) -> Lanes {
    let mut rows: Vec<Lane> = ensemble.shown.iter().map(|id| lane(ensemble, *id)).collect();
    if let more @ 1.. = usize::from(ensemble.size()) - rows.len() {
        let others =
            headline::servers(ensemble.moment.cluster.nodes()).filter(|(id, _)| !ensemble.shown.contains(id));
        let serving = others.filter(|(_, server)| server.phase() == Some(Phase::Broadcast)).count();
        let name = Label::or(say!(ensemble.lang, "{more} more", "另 {more} 台"), format!("+{more}"));
        let note = say!(ensemble.lang, "{serving} serving", "{serving} 台在服务");
        rows.push(Lane { rule_above: true, ..Lane::new(None, name, Vec::new()).note(note, Tone::Plain) });
    }
    let longest = ensemble.zxids.iter().map(|zxid| zxid.to_string().len()).max().unwrap_or(0);
    let is_flawed = |zxid: &Zxid| {
        let mut running =
            ensemble.shown.iter().filter(|id| ensemble.is_up(**id)).filter_map(|id| ensemble.server(*id));
        running.any(|server| ensemble.flaw(server, *zxid).is_some())
    };
    Lanes {
        title: if machines {
            Label::default()
        } else {
            word!(ensemble.lang, "Zab histories", "Zab 历史").into()
        },
        focus: ensemble.zxids.iter().rposition(is_flawed).map(|column| column as u16),
        columns: vec![String::new(); ensemble.zxids.len().max(COLUMNS_MIN)],
        rows,
        machines,
        name_width: if machines { 88 } else { 40 },
        tile_width: (8 * longest as u16 + 10).max(36),
        note_width: if machines { 140 } else { 130 },
        ..Lanes::default()
    }
}

fn lane(ensemble: &Ensemble<'_>, id: NodeId) -> Lane {
    let name = Label::or(say!(ensemble.lang, "server {id}", "服务器 {id}"), id.to_string());
    let lane = Lane::new(Some(Address::Node(id)), name, Vec::new());
    let Some(server) = ensemble.server(id) else { return lane };
    let ((status, tone), (note, note_tone)) = (role(ensemble, server), note(ensemble, id, server));
    let tiles = ensemble.zxids.iter().map(|zxid| tile(ensemble, id, server, *zxid)).collect();
    Lane { tiles, ..lane.status(status, tone).note(note, note_tone) }
}

fn tile(ensemble: &Ensemble<'_>, id: NodeId, server: &Server, zxid: Zxid) -> Option<Tile> {
    let (lang, log, flaw) = (ensemble.lang, server.log()?, ensemble.flaw(server, zxid));
    if flaw == Some(Flaw::Missing) {
        let text = Label::or(word!(lang, "missing", "缺失"), word!(lang, "gap", "缺失"));
        let hint = say!(lang, "{zxid} was committed, but is not here", "{zxid} 已提交，但这里没有");
        return Some(Tile::new(text, Fill::Bare, Tone::Bad).hint(hint));
    }
    let era = Tone::Era(zxid.epoch.into());
    if zxid <= log.base() {
        let hint = word!(lang, "in the snapshot", "在快照中");
        return ensemble
            .is_committed(zxid)
            .then(|| Tile::new(zxid.to_string(), Fill::Filled, era).hint(hint));
    }
    if lacks(server, zxid) && zxid < log.last_zxid() && !ensemble.is_committed(zxid) {
        let hint = say!(lang, "{zxid} is not part of this history", "{zxid} 不属于这段历史");
        return Some(Tile::new("–", Fill::Bare, Tone::Plain).hint(hint));
    }
    let cell = txn_cell(server, log.get(zxid)?, lang);
    // A disk does not record commits, so a crashed server's log shows what the ensemble has committed.
    let is_committed = cell.settled || (!ensemble.is_up(id) && ensemble.is_committed(zxid));
    let fill = if is_committed && flaw.is_none() { Fill::Filled } else { Fill::Outlined };
    Some(Tile::new(cell.text, fill, if flaw.is_some() { Tone::Bad } else { era }).hint(cell.hint))
}

fn note(ensemble: &Ensemble<'_>, id: NodeId, server: &Server) -> (Label, Tone) {
    let (lang, epoch) = (ensemble.lang, server.current_epoch());
    let Some((_, vote)) = server.vote() else {
        return (say!(lang, "lost disk data", "丢失过磁盘数据").into(), Tone::Bad);
    };
    if let Some((flaw, zxid)) = ensemble.worst_flaw(server) {
        let (text, short) = match flaw {
            Flaw::Missing => (
                say!(lang, "lacks committed {zxid}", "缺少已提交的 {zxid}"),
                say!(lang, "lacks {zxid}", "缺少 {zxid}"),
            ),
            Flaw::Kept => (
                say!(lang, "kept uncommitted {zxid}", "保留了未提交的 {zxid}"),
                say!(lang, "kept {zxid}", "保留了 {zxid}"),
            ),
            Flaw::Surplus => (
                say!(lang, "{zxid} must be truncated", "{zxid} 必须截断"),
                say!(lang, "must drop {zxid}", "须截断 {zxid}"),
            ),
        };
        return (Label::or(text, short), if flaw == Flaw::Surplus { Tone::Contender } else { Tone::Bad });
    }
    let is_held = |zxid: &&Zxid| server.log().is_some_and(|log| log.get(**zxid).is_some());
    if let Some(zxid) = ensemble.zxids.iter().filter(is_held).find(|zxid| ensemble.is_missed(**zxid)) {
        let text = say!(lang, "holds committed {zxid}", "存有已提交的 {zxid}");
        return (Label::or(text, say!(lang, "has {zxid}", "存有 {zxid}")), Tone::Plain);
    }
    let short = say!(lang, "epoch {epoch}", "纪元 {epoch}");
    let behind = ensemble
        .authority()
        .and_then(|(_, leader)| leader.log())
        .is_some_and(|log| lacks(server, log.last_zxid()));
    let is_writing = ensemble.moment.cluster.host(id).is_some_and(|host| host.disk.has_unsynced());
    let (remark, tone) = match server.state() {
        _ if !ensemble.is_up(id) => (say!(lang, "on its disk", "磁盘内容"), Tone::Plain),
        _ if ensemble.is_deposed(server) => (say!(lang, "replaced", "已被取代"), Tone::Bad),
        Some(State::Looking) => (say!(lang, "votes for {}", "投给 {}", vote.leader), Tone::Contender),
        _ if server.accepted_epoch() > epoch => {
            (say!(lang, "promised {}", "已承诺 {}", server.accepted_epoch()), Tone::Contender)
        }
        _ if is_writing => (say!(lang, "writing to disk", "正在写盘"), Tone::Plain),
        Some(State::Following) if server.phase() == Some(Phase::Synchronization) => {
            (say!(lang, "awaits commit", "等待提交"), Tone::Plain)
        }
        Some(State::Following) if behind => (say!(lang, "behind", "落后"), Tone::Plain),
        Some(State::Following) => (say!(lang, "follows {}", "跟随 {}", vote.leader), Tone::Plain),
        _ => return (short.into(), Tone::Plain),
    };
    (Label::or(say!(lang, "{short}, {remark}", "{short}，{remark}"), short), tone)
}
