//! Each node's share of the keys or of the requests, as a bar of tiles.

use std::cmp::Reverse;
use std::iter::repeat_n;

use lamplight_protocol::NodeId;
use lamplight_scene::circle::{Owners, Placed, ratio_text};
use lamplight_scene::lang::plural;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{
    Block, Card, CardStyle, Fill, Label, Lane, Lanes, Part, Pointer, PointerShape, Tile,
};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use crate::protocol::store::{Dynamo, Place, Status};
use crate::scene::circle::has_ranges;
use crate::scene::role_text;

const COLUMNS: usize = 18;
/// Up to this many nodes have a card each, with room for messages between them.
const CARDS_MAX: u16 = 6;
const WIDE_ROWS_MAX: usize = 12;
const NARROW_ROWS_MAX: usize = 5;
/// The room for messages beside the rows.
const NARROW_CORRIDOR: u16 = 92;

/// The keys of which a node is the primary, before and after the membership change.
#[derive(Clone, Copy, Default)]
pub(super) struct Share {
    kept: usize,
    arrived: usize,
    awaited: usize,
    given_up: usize,
    /// Given-up keys that their new primary still awaits.
    outgoing: usize,
    /// Awaited keys of which it is the primary already.
    pub missing: usize,
    /// Kept keys that it has yet to fetch again after losing its disk.
    unfilled: usize,
}

impl Share {
    fn before(self) -> usize {
        self.kept + self.given_up
    }

    fn after(self) -> usize {
        self.kept + self.arrived + self.awaited
    }
}

pub(super) fn shares(moment: &Moment<'_, Dynamo>, placed: &Placed) -> Vec<Share> {
    let mut shares = vec![Share::default(); moment.cluster.nodes().len()];
    for (index, key) in placed.keys.iter().enumerate() {
        let owners = key.owners;
        let is_awaited = moment.circle.is_some_and(|circle| circle.is_on_its_way(index));
        if let Some(share) = shares.get_mut(owners.then.index()) {
            let refilling = moment.cluster.node(owners.then).filter(|node| node.entry().refilling);
            let place = || Place { position: key.position, key: key.name.clone() };
            share.unfilled +=
                usize::from(!owners.moves() && refilling.is_some_and(|node| node.held(&place()).is_none()));
            share.kept += usize::from(!owners.moves());
            share.arrived += usize::from(owners.moves() && !is_awaited);
            share.awaited += usize::from(is_awaited);
            share.missing += usize::from(is_awaited && owners.now == owners.then);
        }
        if let Some(share) = shares.get_mut(owners.before.index()) {
            share.given_up += usize::from(owners.moves());
            share.outgoing += usize::from(is_awaited);
        }
    }
    shares
}

/// The node at one end of every move, if there is just one.
pub(super) fn sole(placed: &Placed, end: fn(Owners) -> NodeId) -> Option<NodeId> {
    let mut nodes = placed.keys.iter().map(|key| key.owners).filter(Owners::moves).map(end);
    nodes.next().filter(|first| nodes.all(|node| node == *first))
}

/// The color of keys that move, as on the ring.
pub(super) const MOVED: Tone = Tone::Leader;

/// The color of the keys that a node keeps. It differs between nodes only to match their ranges on the ring.
pub(super) fn kept_tone(moment: &Moment<'_, Dynamo>, node: NodeId) -> Tone {
    if has_ranges(moment.options().algorithm) { Tone::Owner(node.0) } else { Tone::Member }
}

fn mean(total: usize, members: usize) -> Option<usize> {
    (total + members / 2).checked_div(members).filter(|_| total > 0)
}

/// Rounds the running total rather than each segment, so that equal totals give equally long bars.
fn bar(segments: &[(usize, Fill, Tone)], unit: usize) -> Vec<Option<Tile>> {
    let mut tiles = Vec::new();
    let mut total = 0;
    for &(count, fill, tone) in segments {
        total += count;
        let length = ((total + unit / 2) / unit).saturating_sub(tiles.len());
        tiles.extend(repeat_n(Some(Tile::new("", fill, tone)), length));
    }
    tiles
}

fn even_share(moment: &Moment<'_, Dynamo>, total: usize, members: usize, unit: usize) -> Vec<Pointer> {
    let Some(mean) = mean(total, members) else {
        return Vec::new();
    };
    let label = say!(moment.lang, "mean: {mean}", "平均：{mean}");
    vec![Pointer::new(((mean + unit / 2) / unit).min(COLUMNS) as u16, PointerShape::Line, Tone::Plain, label)]
}

/// What is unusual about a node.
fn condition(
    moment: &Moment<'_, Dynamo>,
    placed: &Placed,
    id: NodeId,
    share: Share,
) -> Option<(Label, Tone)> {
    let lang = moment.lang;
    let members = &placed.members;
    let was_member = members.before.contains(&id);
    let (text, tone) = match moment.cluster.node(id) {
        None if was_member && !members.now.contains(&id) && !members.now.is_empty() => {
            (word!(lang, "removed", "已移除"), Tone::Absent)
        }
        None => (word!(lang, "not running", "未运行"), Tone::Absent),
        Some(node) => match node.entry().status {
            _ if node.entry().refilling => (word!(lang, "disk lost", "磁盘丢失"), Tone::Bad),
            Status::Member if share.missing > 0 && !node.is_recovering() => {
                (word!(lang, "keys missing", "缺少键"), Tone::Bad)
            }
            Status::Member if was_member => return None,
            Status::Member => (word!(lang, "joined", "已加入"), Tone::Leader),
            Status::Joining | Status::Leaving => (role_text(node.entry(), lang), Tone::Leader),
            Status::Outside if was_member => (word!(lang, "has left", "已离开"), Tone::Leader),
            Status::Outside => (word!(lang, "not a member", "不是成员"), Tone::Plain),
        },
    };
    Some((text.into(), tone))
}

pub(super) fn of_keys(moment: &Moment<'_, Dynamo>, placed: &Placed) -> Block {
    let options = moment.options();
    let lang = moment.lang;
    let shares = shares(moment, placed);
    let keys = placed.keys.len();
    let members = placed.members.then.len();
    // Room for twice the mean lets most membership changes keep the scale.
    let room = mean(2 * keys, shares.len()).unwrap_or(0);
    let longest = shares.iter().map(|share| share.before().max(share.after())).fold(room, usize::max);
    let receiver = sole(placed, |owners| owners.then);
    let unit = longest.div_ceil(COLUMNS).max(1);
    let row = |(id, share): (NodeId, &Share)| {
        let gained = share.arrived + share.awaited;
        let segments = [
            (share.kept - share.unfilled, Fill::Filled, kept_tone(moment, id)),
            (share.arrived, Fill::Solid, MOVED),
            (share.awaited + share.unfilled, Fill::Outlined, MOVED),
            // A bar with both incoming and outgoing keys would be longer than the share ever is.
            (if gained == 0 { share.outgoing } else { 0 }, Fill::Solid, MOVED),
        ];
        let before = share.before();
        let after = share.after();
        let count = if placed.has_change() { format!("{before} → {after}") } else { after.to_string() };
        let (note, tone) = condition(moment, placed, id, *share).unwrap_or_else(|| {
            if let Some(to) = receiver.filter(|_| share.given_up > 0) {
                let note = moment.label(|names| {
                    Label::or(say!(lang, "{} to {}", "{} 个迁往 {}", share.given_up, names.of(to)), "")
                });
                return (note, Tone::Plain);
            }
            let ratio = ratio_text(after, keys, members);
            let weight = options.weight(id);
            let text = if placed.has_change() {
                let given_up = share.given_up;
                let changes = [('+', gained), ('−', given_up)].into_iter().filter(|(_, count)| *count > 0);
                changes.map(|(sign, count)| format!("{sign}{count}")).collect::<Vec<_>>().join(" ")
            } else if options.weights.is_empty() {
                format!("{ratio} ×")
            } else {
                let all: usize = placed.members.then.iter().map(|id| options.weight(*id) as usize).sum();
                let expected = mean(keys * weight as usize, all).unwrap_or(0);
                say!(lang, "weight {weight}: ≈{expected}", "权重 {weight}：约 {expected} 个")
            };
            (Label::or(text, ""), Tone::Plain)
        });
        let count = Label::or(count, after.to_string());
        let tiles = bar(&segments, unit);
        Lane::new(Some(Address::Node(id)), moment.name(id), tiles).status(count, Tone::Plain).note(note, tone)
    };
    let rows: Vec<Lane> = moment.node_ids().zip(&shares).map(row).collect();
    let title = if moment.shows("scale") { title(moment, placed, unit) } else { Label::default() };
    let lines = moment.shows("mean").then(|| even_share(moment, keys, members, unit));
    let lanes = Lanes { title, lines, rows, ..empty() };
    let wide = if moment.cluster.setup().nodes <= CARDS_MAX {
        let mut cards = Lanes { machines: true, ..lanes.clone() };
        // The first card's partition tag takes the place of the line's label.
        if !moment.cluster.network().is_whole() {
            cards.lines.iter_mut().flatten().for_each(|line| line.label = Label::default());
        }
        cards.block()
    } else {
        shared_card(moment, lanes.clone(), WIDE_ROWS_MAX)
    };
    Block::either(wide, narrow(moment, lanes))
}

fn title(moment: &Moment<'_, Dynamo>, placed: &Placed, unit: usize) -> Label {
    let options = moment.options();
    let lang = moment.lang;
    let keys = placed.keys.len();
    let counted = match options.replicas {
        1 => say!(lang, "{keys} keys, ≈{unit} per tile", "{keys} 个键，每格约 {unit} 个"),
        _ => {
            say!(lang, "{keys} keys by primary, ≈{unit} per tile", "{keys} 个键按主节点计，每格约 {unit} 个")
        }
    };
    let long = match options.settings().virtual_nodes.filter(|_| moment.shows("virtual-nodes")) {
        Some(count) => say!(lang, "{counted} · virtual nodes: {count}", "{counted} · 虚拟节点：{count}"),
        None => counted,
    };
    Label::or(long, say!(lang, "≈{unit} key{} per tile", "每格约 {unit} 个键{:.0}", plural(unit)))
}

fn empty() -> Lanes {
    Lanes {
        columns: vec![String::new(); COLUMNS],
        focus: Some(0),
        name_width: 110,
        tile_width: 11,
        note_width: 190,
        ..Lanes::default()
    }
}

/// Keeps the rows that have something to report, then the first ones, and counts the others.
fn shorten(moment: &Moment<'_, Dynamo>, lanes: &mut Lanes, rows_max: usize) {
    if lanes.rows.len() <= rows_max {
        return;
    }
    let mut rows: Vec<_> = std::mem::take(&mut lanes.rows).into_iter().enumerate().collect();
    let hidden = rows.len() + 1 - rows_max;
    rows.sort_by_key(|(_, row)| Reverse(row.note_tone != Tone::Plain));
    rows.truncate(rows_max - 1);
    rows.sort_by_key(|(place, _)| *place);
    lanes.rows = rows.into_iter().map(|(_, row)| row).collect();
    lanes.rows.push(Lane::new(None, say!(moment.lang, "{hidden} more", "另有 {hidden} 个"), Vec::new()));
}

fn shared_card(moment: &Moment<'_, Dynamo>, mut lanes: Lanes, rows_max: usize) -> Block {
    shorten(moment, &mut lanes, rows_max);
    let title = std::mem::take(&mut lanes.title);
    Card::new(moment.node_ids().map(Address::Node), title).style(CardStyle::Zone).with(lanes).block()
}

fn narrow(moment: &Moment<'_, Dynamo>, mut lanes: Lanes) -> Block {
    shorten(moment, &mut lanes, NARROW_ROWS_MAX);
    // The nodes appear nowhere else in this arrangement.
    lanes.rows.iter_mut().for_each(|row| row.is_selectable = row.address.is_some());
    let lanes = Lanes { name_width: 88, tile_width: 4, ..lanes };
    Block::row(vec![Block::from(Part::Space).width(NARROW_CORRIDOR), lanes.block()]).gaps(0, 0)
}

/// How many requests each of these nodes has coordinated.
pub(super) fn of_requests(moment: &Moment<'_, Dynamo>, nodes: &[NodeId], members: usize) -> Block {
    let lang = moment.lang;
    let requests = |id| moment.cluster.node(id).map_or(0, Dynamo::coordinated) as usize;
    let total: usize = moment.node_ids().map(requests).sum();
    let unit = moment.node_ids().map(requests).max().unwrap_or(0).div_ceil(COLUMNS).max(1);
    let row = |&id: &NodeId| {
        let count = requests(id);
        let is_hot = is_hot(count as u64, total as u64, members);
        let (fill, tone) = if is_hot { (Fill::Solid, Tone::Bad) } else { (Fill::Filled, Tone::Plain) };
        let tiles = bar(&[(count, fill, tone)], unit);
        let note = if is_hot { word!(lang, "hot spot", "热点") } else { "" };
        let name = moment.label(|names| format!("{}: {count}", names.of(id)));
        Lane::new(Some(Address::Node(id)), name, tiles).note(note, Tone::Bad)
    };
    Lanes {
        title: word!(lang, "Requests coordinated", "已协调的请求").into(),
        rows: nodes.iter().map(row).collect(),
        lines: Some(even_share(moment, total, members, unit)),
        name_width: 70,
        tile_width: 9,
        note_width: 70,
        ..empty()
    }
    .block()
}

/// Whether a node has coordinated over three times its share of enough requests to tell.
pub(super) fn is_hot(requests: u64, total: u64, members: usize) -> bool {
    const REQUESTS_MIN: u64 = 8;
    total >= REQUESTS_MIN && requests * members as u64 > 3 * total
}
