//! The logs, aligned by index and compared with the leader's or candidate's.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Content, Fill, Label, Lane, Lanes, Pointer, PointerShape, Slot, Slots, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::situation::Situation;
use super::window::Window;
use crate::Server;
use crate::group::{Index, Term};
use crate::scene::entry_hint;

const WIDE_ROWS_MAX: usize = 7;
const NARROW_ROWS_MAX: usize = 5;
const COLUMNS: u64 = 8;
/// Larger clusters have room for the logs of the paper's Figure 7.
const LARGE_CLUSTER_COLUMNS: u64 = 12;

/// The indexes that these nodes' logs show.
pub(super) fn window(now: &Situation<'_>, shown: &[NodeId]) -> Window {
    let ends = shown.iter().filter_map(|id| now.moment.state(*id)).map(|node| node.log().last_index());
    let longest = ends.clone().max().unwrap_or(0);
    // The subject's last entry stays in view even if another log is much longer.
    let focus = now.subject.map_or(longest, |node| node.log().last_index());
    let columns =
        if now.moment.node_ids().count() > NARROW_ROWS_MAX { LARGE_CLUSTER_COLUMNS } else { COLUMNS };
    let last = longest.min(focus + columns / 2).max(columns);
    Window::ending_at(last, columns, ends.filter(|end| *end > 0).min())
}

/// One node's log. Only its last entry is numbered.
pub(super) fn slots(now: &Situation<'_>, id: NodeId, window: &Window) -> Slots {
    let Lane { mut tiles, on_disk, .. } = lane(now, id, window);
    let headers = window.headers();
    tiles.resize(headers.len(), None);
    let last = tiles.iter().rposition(Option::is_some);
    let slot = |(at, (tile, index)): (usize, (Option<Tile>, String))| {
        let header = match at {
            _ if last == Some(at) && !index.is_empty() => {
                Some(Label::or(say!(now.lang, "entry {index}", "条目 {index}"), index))
            }
            0 => Some(Label::default()),
            _ => None,
        };
        Slot { header, content: Content::from(tile) }
    };
    Slots { on_disk, is_tall: true, ..Slots::new(42, tiles.into_iter().zip(headers).enumerate().map(slot)) }
}

pub(super) fn table(now: &Situation<'_>, is_wide: bool) -> Lanes {
    let lang = now.lang;
    let has_room = is_wide || now.moment.is_chosen("log");
    let (shown, others) = select(now, if has_room { WIDE_ROWS_MAX } else { NARROW_ROWS_MAX });
    let window = window(now, &shown);
    let longest = shown
        .iter()
        .filter_map(|id| now.moment.state(*id))
        .map(|node| node.log().last_index())
        .max()
        .unwrap_or(0);
    let focus = now.subject.map_or(longest, |node| node.log().last_index());
    let digits = window.headers().last().map_or(1, String::len) as u16;
    let mut rows: Vec<Lane> = shown.iter().map(|id| lane(now, *id, &window)).collect();
    if !others.is_empty() {
        rows.push(summary(now, &others));
    }
    Lanes {
        title: Label::default(),
        axis: word!(lang, "entry", "条目").into(),
        columns: window.headers(),
        focus: Some(window.columns_through(longest.min(focus + 2)).saturating_sub(1)),
        rows,
        machines: false,
        name_width: 60,
        tile_width: (7 * digits + 6).max(24),
        note_width: 0,
        lines: now.has_room_for("lines").then(|| lines(now, &window)),
    }
}

/// The nodes that get a row, and the others. In a large cluster, the subject and its rival replace the last rows.
fn select(now: &Situation<'_>, rows_max: usize) -> (Vec<NodeId>, Vec<NodeId>) {
    let mut nodes: Vec<NodeId> = now.moment.node_ids().collect();
    if nodes.len() <= rows_max {
        return (nodes, Vec::new());
    }
    let is_active = |id: NodeId| now.subject.into_iter().chain(now.rival).any(|node| node.id() == id);
    nodes.sort_by_key(|id| !is_active(*id));
    let others = nodes.split_off(NARROW_ROWS_MAX - 1);
    nodes.sort();
    (nodes, others)
}

fn summary(now: &Situation<'_>, others: &[NodeId]) -> Lane {
    let (lang, more) = (now.lang, others.len());
    let name = Label::or(say!(lang, "{more} more", "另 {more} 个"), format!("+{more}"));
    Lane { rule_above: true, ..Lane::new(None, name, Vec::new()) }
}

fn lines(now: &Situation<'_>, window: &Window) -> Vec<Pointer> {
    let lang = now.lang;
    let Some(subject) = now.subject.filter(|_| now.moment.shows("lines")) else { return Vec::new() };
    let id = subject.id();
    let log = subject.log();
    // Not the leader's commitIndex: a new leader may know of fewer commits, and the line would retreat.
    let commit = now.moment.cluster.monitor().committed_index();
    let mut lines = Vec::new();
    let mut draw = |index: Index, tone: Tone, label: Label| {
        if window.shows(index) || (index == 0 && window.shows(1)) {
            lines.push(Pointer::new(window.columns_through(index), PointerShape::Line, tone, label));
        }
    };
    if subject.is_leader() {
        let text = say!(lang, "committed up to here", "已提交到此处");
        draw(commit, Tone::Good, Label::or(text, say!(lang, "commit line", "提交线")));
    } else {
        let label = now.moment.label(|names| {
            let id = names.of(id);
            let text = say!(lang, "{id}'s log ends here", "{id} 的日志到此为止");
            Label::or(text, say!(lang, "{id} ends", "{id} 的末尾"))
        });
        draw(log.last_index(), Tone::Contender, label);
    }
    let base = log.base_index();
    if base > 0 && base != commit {
        let label = Label::or(say!(lang, "S: compacted", "S：已压缩"), say!(lang, "S ends", "压缩"));
        draw(base, Tone::Plain, label);
    }
    lines
}

/// Whether a follower's entry is one that the leader's log cannot have at this index.
fn conflicts(now: &Situation<'_>, index: Index, term: Term) -> bool {
    now.leader().is_some_and(|leader| {
        term < leader.term() && index >= leader.log().base_index() && leader.log().term(index) != Some(term)
    })
}

/// A restarted node counts nothing as durable until its first fsync, even if its whole log is.
fn durable_index(now: &Situation<'_>, node: &Server) -> Index {
    let host = now.moment.cluster.host(node.id());
    let is_synced = host.is_some_and(|host| host.life > 1 && !host.disk.has_unsynced());
    match node.durable_index() {
        0 if is_synced && !node.is_out() => node.log().last_index(),
        index => index,
    }
}

fn lane(now: &Situation<'_>, id: NodeId, window: &Window) -> Lane {
    let lane = Lane::new(Some(Address::Node(id)), now.moment.name(id), Vec::new());
    let Some(node) = now.moment.state(id) else { return lane };
    let is_down = now.is_down(id);
    let durable = if is_down { node.log().last_index() } else { durable_index(now, node) };
    Lane {
        tiles: window.tiles(|index| tile(now, node, index, is_down)),
        on_disk: if now.moment.shows("disk") { window.columns_through(durable) } else { 0 },
        ..lane
    }
}

fn tile(now: &Situation<'_>, node: &Server, index: Index, is_down: bool) -> Option<Tile> {
    if index <= node.log().base_index() {
        return Some(Tile::new("S", Fill::Filled, Tone::Plain).hint(word!(
            now.lang,
            "in the snapshot",
            "在快照中"
        )));
    }
    let entry = node.log().get(index)?;
    // A disk has no commitIndex, so a crashed node's entries show what was committed up to its own term.
    let was_committed = || {
        let commitment = now.moment.cluster.monitor().commitment(index);
        commitment.is_some_and(|(term, in_term)| term == entry.term && in_term <= node.term())
    };
    let is_committed = index <= node.commit_index() || (is_down && was_committed());
    let fill = if is_committed { Fill::Filled } else { Fill::Outlined };
    let term = entry.term.to_string();
    // The mark tells a conflict from a term of a similar color.
    let (text, tone) = if conflicts(now, index, entry.term) {
        (Label::or(format!("{term}!"), term), now.outdated_tone())
    } else {
        (term.into(), Tone::Era(entry.term))
    };
    let hint = entry_hint(index, entry.term, &entry.payload, is_committed, now.moment.names());
    Some(Tile::new(text, fill, tone).hint(hint))
}
