//! The servers' logs. They are aligned by position, so that a truncation changes only its own log.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Content, Fill, Label, Lane, Lanes, Slots, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::ensemble::{Ensemble, Flaw};
use crate::protocol::{Change, Zxid};
use crate::scene::inspector::txn_cell;

const WIDE_COLUMNS: usize = 6;
const NARROW_COLUMNS: usize = 4;

pub(super) fn slots(ensemble: &Ensemble<'_>, id: NodeId, is_wide: bool) -> Slots {
    // Longer zxids than `1:1` need wider tiles.
    let count = match longest(ensemble) {
        _ if is_wide => WIDE_COLUMNS,
        ..=3 => NARROW_COLUMNS,
        4 => NARROW_COLUMNS - 1,
        _ => NARROW_COLUMNS - 2,
    };
    let latest = columns(ensemble).saturating_sub(count);
    let first = flawed_column(ensemble).map_or(latest, |column| column.min(latest));
    let row = row(ensemble, id);
    let tiles = (first..first + count).map(|column| tile(ensemble, id, *row.get(column)?));
    Slots::new(72, tiles.map(|tile| Content::from(tile).into()))
}

pub(super) fn table(ensemble: &Ensemble<'_>) -> Lanes {
    let lane = |id: &NodeId| {
        let tiles = row(ensemble, *id).iter().map(|zxid| tile(ensemble, *id, *zxid)).collect();
        Lane::new(Some(Address::Node(*id)), ensemble.moment.name(*id), tiles)
    };
    let mut rows: Vec<Lane> = ensemble.shown.iter().map(lane).collect();
    if let more @ 1.. = usize::from(ensemble.size()) - rows.len() {
        rows.push(Lane::new(None, format!("+{more}"), Vec::new()));
    }
    Lanes {
        focus: flawed_column(ensemble).map(|column| column as u16),
        // Empty columns keep the first tiles from changing their width as the history grows.
        columns: vec![String::new(); columns(ensemble).max(WIDE_COLUMNS)],
        rows,
        name_width: 40,
        tile_width: (8 * longest(ensemble) as u16 + 10).max(36),
        ..Lanes::default()
    }
}

/// The zxid in each of a server's columns. Only a committed transaction that it has skipped leaves a gap.
fn row(ensemble: &Ensemble<'_>, id: NodeId) -> Vec<Zxid> {
    let Some(server) = ensemble.server(id) else { return Vec::new() };
    let Some(log) = server.log() else { return Vec::new() };
    let has_column = |zxid: &Zxid| {
        log.get(*zxid).is_some()
            || (ensemble.is_committed(*zxid) && *zxid <= log.last_zxid())
            || ensemble.flaw(server, *zxid).is_some()
    };
    ensemble.zxids.iter().copied().filter(has_column).collect()
}

fn columns(ensemble: &Ensemble<'_>) -> usize {
    ensemble.shown.iter().map(|id| row(ensemble, *id).len()).max().unwrap_or(0)
}

fn longest(ensemble: &Ensemble<'_>) -> usize {
    ensemble.zxids.iter().map(|zxid| zxid.to_string().len()).max().unwrap_or(0)
}

fn flawed_column(ensemble: &Ensemble<'_>) -> Option<usize> {
    let (_, flawed, id) = ensemble.worst_flaw()?;
    row(ensemble, id).iter().position(|zxid| *zxid == flawed)
}

fn tile(ensemble: &Ensemble<'_>, id: NodeId, zxid: Zxid) -> Option<Tile> {
    let (lang, names) = (ensemble.lang, ensemble.moment.names());
    let server = ensemble.server(id)?;
    let log = server.log()?;
    let flaw = ensemble.flaw(server, zxid);
    if let Some(flaw @ Flaw::Missing) = flaw {
        let text = Label::or(word!(lang, "missing", "缺失"), "!");
        return Some(Tile::new(text, Fill::Solid, Tone::Bad).hint(flaw.text(id, zxid, names)));
    }
    let era = Tone::Era(zxid.epoch.into());
    if zxid <= log.base() {
        let hint = say!(lang, "{zxid} is in the snapshot", "{zxid} 在快照中");
        let text = Label::or(word!(lang, "snapshot", "快照"), "S");
        return ensemble.is_committed(zxid).then(|| Tile::new(text, Fill::Filled, era).hint(hint));
    }
    let txn = log.get(zxid)?;
    let cell = txn_cell(server, txn, lang);
    let text = match &txn.change {
        // A table would repeat each change too often.
        _ if ensemble.size() > super::CARDS_MAX => cell.text.into(),
        Change::Create { path, .. } => Label::or(format!("{zxid} {path}"), cell.text),
        Change::SetData { data, .. } => Label::or(format!("{zxid} “{data}”"), cell.text),
        _ => cell.text.into(),
    };
    if let Some(flaw) = flaw.filter(|flaw| *flaw == Flaw::Kept || ensemble.is_up(id)) {
        let tone = if flaw == Flaw::Kept { Tone::Bad } else { Tone::Contender };
        return Some(Tile::new(text, Fill::Solid, tone).hint(flaw.text(id, zxid, names)));
    }
    // A disk does not record commits, so a crashed server's log shows what the ensemble has committed.
    let is_committed = cell.settled || (!ensemble.is_up(id) && ensemble.is_committed(zxid));
    Some(Tile::new(text, if is_committed { Fill::Filled } else { Fill::Outlined }, era).hint(cell.hint))
}
