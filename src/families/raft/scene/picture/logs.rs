//! The logs, aligned by index and compared with the leader's or candidate's.

use std::cmp::Ordering;

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Fill, Label, Lane, Lanes, Pointer, PointerShape, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::situation::{Situation, needs_snapshot};
use super::window::Window;
use crate::Server;
use crate::group::{Index, Term};
use crate::scene::entry_hint;

const WIDE_ROWS_MAX: usize = 7;
const NARROW_ROWS_MAX: usize = 5;
const COLUMNS: u64 = 8;
/// Larger clusters have room for the logs of the paper's Figure 7.
const LARGE_CLUSTER_COLUMNS: u64 = 12;

pub(super) fn lanes(now: &Situation<'_>, is_wide: bool) -> Lanes {
    let lang = now.lang;
    let (shown, others) = select(now, if is_wide { WIDE_ROWS_MAX } else { NARROW_ROWS_MAX });
    let ends = shown.iter().filter_map(|id| now.moment.state(*id)).map(|node| node.log().last_index());
    let longest = ends.clone().max().unwrap_or(0);
    // The subject's last entry stays in view even if another log is much longer.
    let focus = now.subject.map_or(longest, |node| node.log().last_index());
    let columns =
        if now.moment.node_ids().count() > NARROW_ROWS_MAX { LARGE_CLUSTER_COLUMNS } else { COLUMNS };
    let last = longest.min(focus + columns / 2).max(columns);
    let window = Window::ending_at(last, columns, ends.filter(|end| *end > 0).min());
    let mut rows: Vec<Lane> = shown.iter().map(|id| lane(now, *id, &window)).collect();
    if !others.is_empty() {
        rows.push(summary(now, &others));
    }
    Lanes {
        title: Label::default(),
        axis: word!(lang, "Raft log", "Raft 日志").into(),
        columns: window.headers(),
        focus: Some(window.columns_through(longest.min(focus + 2)).saturating_sub(1)),
        rows,
        machines: false,
        name_width: 60,
        tile_width: (7 * last.to_string().len() as u16 + 6).max(24),
        note_width: 150,
        lines: Some(lines(now, &window)),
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
    let lane = Lane { rule_above: true, ..Lane::new(None, name, Vec::new()) };
    let Some(subject) = now.subject else { return lane };
    let running = others.iter().filter_map(|id| now.moment.cluster.node(*id));
    let (equal, id) = (running.filter(|node| end(node) == end(subject)).count(), subject.id());
    lane.note(say!(lang, "{equal} up and equal to {id}", "{equal} 个在线且与 {id} 相同"), Tone::Plain)
}

fn end(node: &Server) -> (Term, Index) {
    (node.log().last_term(), node.log().last_index())
}

fn lines(now: &Situation<'_>, window: &Window) -> Vec<Pointer> {
    let lang = now.lang;
    let Some(subject) = now.subject else { return Vec::new() };
    let (id, log, commit) = (subject.id(), subject.log(), subject.commit_index());
    let mut lines = Vec::new();
    let mut draw = |index: Index, tone: Tone, text: String, short: String| {
        if window.shows(index) || (index == 0 && window.shows(1)) {
            lines.push(Pointer::new(
                window.columns_through(index),
                PointerShape::Line,
                tone,
                Label::or(text, short),
            ));
        }
    };
    if subject.is_leader() {
        let text = match commit {
            0 => say!(lang, "{id} has committed nothing yet", "{id} 尚未提交任何条目"),
            _ => say!(lang, "{id} has committed up to entry {commit}", "{id} 已提交至条目 {commit}"),
        };
        // The label may stand over a pending entry, so it names the line unless it must tell two leaders apart.
        let short = if now.rival.is_some_and(Server::is_leader) {
            say!(lang, "{id}'s commit", "{id} 的提交线")
        } else {
            say!(lang, "commit line", "提交线")
        };
        draw(commit, Tone::Good, text, short);
    } else {
        let text = say!(lang, "{id}'s log ends here", "{id} 的日志到此为止");
        draw(log.last_index(), Tone::Contender, text, say!(lang, "{id} ends", "{id} 的末尾"));
    }
    let base = log.base_index();
    if base > 0 && base != commit {
        draw(base, Tone::Plain, say!(lang, "S: compacted", "S：已压缩"), say!(lang, "S ends", "压缩"));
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
    let lane = Lane::new(Some(Address::Node(id)), id.to_string(), Vec::new());
    let Some(node) = now.moment.state(id) else { return lane };
    let is_down = now.is_down(id);
    let durable = if is_down { node.log().last_index() } else { durable_index(now, node) };
    let (note, tone) = note(now, node);
    Lane {
        tiles: window.tiles(|index| tile(now, node, index, is_down)),
        on_disk: window.columns_through(durable),
        ..lane.note(note, tone)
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
    // A disk has no commitIndex, so a crashed node's entries show what the cluster has committed.
    let was_committed =
        || now.moment.cluster.monitor().commitment(index).is_some_and(|(term, _)| term == entry.term);
    let is_committed = index <= node.commit_index() || (is_down && was_committed());
    let fill = if is_committed { Fill::Filled } else { Fill::Outlined };
    let term = entry.term.to_string();
    // The cross tells a conflict from a term of a similar color.
    let (text, tone) = if conflicts(now, index, entry.term) {
        (Label::or(format!("{term}×"), term), now.outdated_tone())
    } else {
        (term.into(), Tone::Era(entry.term))
    };
    let hint = entry_hint(index, entry.term, &entry.payload, is_committed, now.lang);
    Some(Tile::new(text, fill, tone).hint(hint))
}

fn note(now: &Situation<'_>, node: &Server) -> (String, Tone) {
    let lang = now.lang;
    if node.is_out() {
        return (say!(lang, "lost disk data", "丢失过磁盘数据"), Tone::Bad);
    }
    match now.subject {
        _ if now.is_down(node.id()) => {
            (say!(lang, "crashed; log on disk", "已崩溃；日志在磁盘上"), Tone::Plain)
        }
        Some(subject) if subject.id() == node.id() => match now.lost_entry() {
            Some((index, _)) => (say!(lang, "lacks entry {index}", "缺少条目 {index}"), Tone::Bad),
            None if node.is_leader() => (say!(lang, "the leader", "领导者"), Tone::Leader),
            None => (say!(lang, "seeks election", "正在竞选"), Tone::Contender),
        },
        Some(leader) if leader.is_leader() => against_leader(now, node, leader),
        Some(candidate) => against_candidate(now, node, candidate),
        None => (String::new(), Tone::Plain),
    }
}

fn against_leader(now: &Situation<'_>, node: &Server, leader: &Server) -> (String, Tone) {
    let (lang, (term, last), configuration) = (now.lang, end(node), leader.configuration());
    let behind = leader.log().last_index().saturating_sub(last);
    if node.is_leader() && node.configuration().is_joint() {
        let index = node.configuration_index();
        return (say!(lang, "entry {index} changes voters", "条目 {index}：成员变更"), Tone::Contender);
    }
    if conflicts(now, last, term) && last > 0 {
        return (say!(lang, "conflicts with {}", "与 {} 冲突", leader.id()), now.outdated_tone());
    }
    if needs_snapshot(leader, node) {
        return (say!(lang, "needs a snapshot", "需要快照"), Tone::Contender);
    }
    let text = match node.id() {
        id if !configuration.members().contains(id) => say!(lang, "not a member", "不是成员"),
        id if !configuration.is_voter(id) => say!(lang, "learner: no vote", "学习者：不投票"),
        _ if term > leader.term() => say!(lang, "has a later term", "有更晚的任期"),
        _ if behind == 1 => say!(lang, "1 entry behind", "落后 1 条"),
        _ if behind > 1 => say!(lang, "{behind} entries behind", "落后 {behind} 条"),
        _ if durable_index(now, node) < last => {
            say!(lang, "{} not on disk yet", "{} 条尚未落盘", last - durable_index(now, node))
        }
        _ if end(node) == end(leader) => say!(lang, "up to date", "已是最新"),
        _ => String::new(),
    };
    (text, Tone::Plain)
}

/// The election restriction (Raft §5.4.1), and the node's response if the candidate has it.
fn against_candidate(now: &Situation<'_>, node: &Server, candidate: &Server) -> (String, Tone) {
    let (lang, (term, last), (their_term, their_last)) = (now.lang, end(node), end(candidate));
    let log = match (term.cmp(&their_term), last.cmp(&their_last)) {
        (Ordering::Greater, _) => word!(lang, "newer", "更新"),
        (Ordering::Less, _) => word!(lang, "older", "更旧"),
        (_, Ordering::Greater) => word!(lang, "longer", "更长"),
        (_, Ordering::Less) => word!(lang, "shorter", "更短"),
        (_, Ordering::Equal) => word!(lang, "equal", "相同"),
    };
    let votes = candidate.votes().unwrap_or_default();
    let refused = votes.refused.union(now.refusing(candidate));
    if votes.granted.contains(node.id()) {
        (say!(lang, "{log} log: granted", "日志{log}：同意"), Tone::Plain)
    } else if refused.contains(node.id()) && end(node) > end(candidate) {
        (say!(lang, "{log} log: refused", "日志{log}：拒绝"), Tone::Contender)
    } else {
        (say!(lang, "{log} log", "日志{log}"), Tone::Plain)
    }
}
