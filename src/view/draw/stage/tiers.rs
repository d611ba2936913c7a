//! The tier layout: one column of cards per tier, in the order in which requests flow.
//!
//! It depends only on names, headings and the viewport, so the cards stay in place while queues grow.

use std::rc::Rc;

use super::arrangement::Arrangement;
use super::glyphs::{SMALL, SMALL_BOLD, label};
use super::layout::{Slot, StageLayout, Status};
use super::wires::Wires;
use super::{cards, queues};
use crate::area::Area;
use crate::frame::Frame;
use crate::kit::tiers::Queue;
use crate::lang::Lang;
use crate::list::Item;
use crate::model::{Cut, Party, Stage};
use crate::palette::Paint;
use crate::path::Point;
use crate::sim::Address;
use crate::word;

/// The height of a heading with its rule, and the space below the last card.
const HEADING: f64 = 22.0;
const FOOT: f64 = 4.0;
/// The preferred sizes of a card without a queue, of one with a queue, and of a client.
const PLAIN: Point = (114.0, 54.0);
const QUEUED: Point = (200.0, 76.0);
const CLIENT: Point = (114.0, 32.0);
/// The width of a card that shows only a short name such as `n12`.
const CARD_WIDTH_MIN: f64 = 34.0;
/// The preferred and the least distance between two columns.
const GUTTER: f64 = 84.0;
const GUTTER_MIN: f64 = 16.0;
/// The space at the left and right edges, as a share of a gutter.
const EDGE: f64 = 0.25;
/// Narrower gutters have small messages without a letter.
const LETTERED_GUTTER_MIN: f64 = 38.0;
/// A tier wraps into several stacks when its rows would be lower than this.
const PITCH_MIN: f64 = 16.5;
const ROW_GAP_MAX: f64 = 14.0;
const STACK_GAP: f64 = 7.0;
/// This many clients fit below a first tier of as many nodes.
const SHARED_MAX: usize = 2;

/// Parties under one heading.
struct Group<'a> {
    heading: &'a str,
    parties: Vec<&'a Party>,
    /// The preferred size of a card.
    card: Point,
}

impl Group<'_> {
    /// The number of stacks side by side that the cards need in this height.
    fn stacks(&self, height: f64) -> f64 {
        let count = self.parties.len() as f64;
        (count / (height / PITCH_MIN).floor().max(1.0)).min((count / 3.0).sqrt()).ceil().max(1.0)
    }

    /// The least width that shows, from level 2 down to 0: the names and the heading, the names, or short names.
    fn width_min(&self, level: u8, height: f64) -> f64 {
        let has_queues = self.card == QUEUED;
        let names = self.parties.iter().map(|party| SMALL_BOLD.width(&party.name) + 10.0);
        let card = names.filter(|_| level > 0).fold(CARD_WIDTH_MIN, f64::max);
        let cards = (card + if has_queues { 22.0 } else { 0.0 }) * self.stacks(height);
        if level > 1 { cards.max(SMALL.width(self.heading) + 5.0 - GUTTER_MIN) } else { cards }
    }
}

/// The placed tiers.
struct Tiers {
    headings: Vec<Item>,
    wires: Wires,
}

/// Places the parties of a frame in the layout's room.
pub(super) fn arrange(layout: &mut StageLayout, frame: &Frame, lang: Lang) {
    let (width, bottom) = (layout.room.0, (layout.room.1 - FOOT).max(HEADING + 1.0));
    let columns = columns(frame, lang);
    let (widths, gutter) = widths(&columns, width, bottom - HEADING);
    let radius = if gutter >= LETTERED_GUTTER_MIN && frame.stage.parties.len() <= 24 { 8.0 } else { 4.0 };
    let mut tiers =
        Tiers { headings: Vec::new(), wires: Wires::new(radius, gutter, (HEADING, bottom), width) };
    let used = widths.iter().sum::<f64>() + gutter * (widths.len() as f64 - 1.0);
    let mut left = (width - used) / 2.0;
    for (groups, column_width) in columns.iter().zip(widths) {
        let (mut slots, mut end) = (Vec::new(), bottom);
        // The clients take what they need at the bottom, and the tier has the rest.
        for (at, group) in groups.iter().enumerate().rev() {
            let needed = HEADING + group.parties.len() as f64 * (group.card.1 + 5.0);
            let top = if at == 0 { 0.0 } else { end - needed.min(end * 0.5) };
            tiers.headings.push(heading(group.heading, (left, top), column_width, gutter, width));
            let start = (top + HEADING).min(end - 1.0);
            place(group, (left, column_width), (start, end), (HEADING + bottom) / 2.0, &mut slots);
            end = top;
        }
        tiers.wires.add_column(left, left + column_width, slots);
        left += column_width + gutter;
    }
    for party in &frame.stage.parties {
        let slots = if party.address.node().is_some() { &mut layout.nodes } else { &mut layout.clients };
        slots.extend(tiers.wires.slot(party.address));
    }
    tiers.wires.connect(&frame.annotations.load.tiers);
    // The legend explains the markers that the largest card can show.
    let largest = layout.nodes.iter().map(|slot| slot.body).max_by(|a, b| a.half.1.total_cmp(&b.half.1));
    (layout.detail.body, layout.detail.status) = (largest.unwrap_or_default(), Status::Inside);
    layout.arrangement = Some(Rc::new(tiers));
}

/// The groups of each column, from left to right and from top to bottom. Nodes without a tier come last.
fn columns(frame: &Frame, lang: Lang) -> Vec<Vec<Group<'_>>> {
    let (mut nodes, mut clients) = (Vec::new(), Vec::new());
    for party in &frame.stage.parties {
        if party.address.node().is_some() { nodes.push(party) } else { clients.push(party) }
    }
    let mut columns = Vec::new();
    for tier in &frame.annotations.load.tiers {
        let mut group = Group { heading: &tier.label, parties: Vec::new(), card: PLAIN };
        for (node, queue) in &tier.nodes {
            let found = nodes.iter().position(|party| party.address == Address::Node(*node));
            group.parties.extend(found.map(|at| nodes.remove(at)));
            group.card = if queue.is_some() { QUEUED } else { group.card };
        }
        columns.extend((!group.parties.is_empty()).then(|| vec![group]));
    }
    if !nodes.is_empty() {
        columns.push(vec![Group { heading: "", parties: nodes, card: PLAIN }]);
    }
    let clients = Group { heading: word!(lang, "Clients", "客户端"), parties: clients, card: CLIENT };
    let is_small = |group: &Group<'_>| group.parties.len() <= SHARED_MAX;
    match columns.first_mut() {
        _ if clients.parties.is_empty() => {}
        Some(first) if is_small(&clients) && first.iter().all(is_small) => first.push(clients),
        _ => columns.insert(0, vec![clients]),
    }
    columns
}

/// The width of each column and of the gutters. Each gets its minimum, and they share the rest by what they would prefer.
fn widths(columns: &[Vec<Group<'_>>], width: f64, height: f64) -> (Vec<f64>, f64) {
    let gutters = columns.len() as f64 - 1.0 + 2.0 * EDGE;
    let range = |groups: &[Group<'_>], level: u8| {
        groups.iter().fold((0.0, 0.0), |(least, preferred): Point, group| {
            let least = least.max(group.width_min(level, height));
            (least, preferred.max(group.card.0 * group.stacks(height)).max(least))
        })
    };
    let total = |level: u8| {
        let ranges = columns.iter().map(|groups| range(groups, level));
        ranges.fold((gutters * GUTTER_MIN, gutters * GUTTER), |sum, range| (sum.0 + range.0, sum.1 + range.1))
    };
    let level = (1..=2).rev().find(|level| total(*level).0 <= width).unwrap_or(0);
    let (least, preferred) = total(level);
    let between = |(low, high): Point| match () {
        () if width < least => low * width / least,
        () => low + (high - low) * ((width - least) / (preferred - least)).min(1.3),
    };
    (columns.iter().map(|groups| between(range(groups, level))).collect(), between((GUTTER_MIN, GUTTER)))
}

/// Stacks the cards of a group between `top` and `bottom`, as close to `middle` as they fit.
fn place(group: &Group<'_>, (left, width): Point, (top, bottom): Point, middle: f64, slots: &mut Vec<Slot>) {
    let stacks = group.stacks(bottom - top);
    let rows = (group.parties.len() as f64 / stacks).ceil();
    let pitch = ((bottom - top) / rows).min(group.card.1 + ROW_GAP_MAX);
    let height = (pitch - (pitch * 0.15).min(ROW_GAP_MAX)).min(group.card.1);
    let stack_gap = STACK_GAP.min(width / stacks * 0.12);
    let stride = (width + stack_gap) / stacks;
    let first = (middle - rows * pitch / 2.0).min(bottom - rows * pitch).max(top);
    for (at, party) in group.parties.iter().enumerate() {
        let stack = (at as f64 / rows).floor();
        let half = ((stride - stack_gap) / 2.0, height / 2.0);
        let centre = (left + stack * stride + half.0, first + (at as f64 - stack * rows + 0.5) * pitch);
        let body = Area { centre, half, corner: (half.0.min(half.1) * 0.45).min(8.0) };
        slots.push(Slot { address: party.address, body, annex: None });
    }
}

/// A heading over a rule. It may reach into the gutters.
fn heading(text: &str, (left, top): Point, width: f64, gutter: f64, stage_width: f64) -> Item {
    let (from, to) =
        ((left - gutter / 2.0 + 1.0).max(1.0), (left + width + gutter / 2.0 - 1.0).min(stage_width - 1.0));
    let shown = SMALL.fit(text, to - from);
    let half = SMALL.width(&shown) / 2.0;
    let x = (left + width / 2.0).min(to - half).max(from + half);
    let rule = Item::line((left, top + 18.0), (left + width, top + 18.0)).stroke(Paint::Edge, 1.0);
    Item::group(vec![rule, label((x, top + 10.0), shown, SMALL).fill(Paint::Muted)])
        .class("tier")
        .tooltip(text)
}

fn queue_of(address: Address, frame: &Frame) -> Option<&Queue> {
    let mut nodes = frame.annotations.load.tiers.iter().flat_map(|tier| &tier.nodes);
    nodes.find(|(node, _)| Address::Node(*node) == address)?.1.as_ref()
}

impl Arrangement for Tiers {
    fn message_radius(&self) -> f64 {
        self.wires.message_radius
    }

    fn route(&self, from: &Slot, to: &Slot) -> Vec<Point> {
        self.wires.route(from, to)
    }

    fn links(&self, stage: &Stage) -> Vec<Item> {
        self.wires.draw(stage)
    }

    fn link_at(&self, stage: &Stage, point: Point, reach: f64) -> Option<Cut> {
        self.wires.link_at(stage, point, reach)
    }

    fn contents(&self, party: &Party, body: Area, frame: &Frame, lang: Lang) -> (Vec<Item>, String) {
        let queue = queue_of(party.address, frame);
        let description = queue.filter(|_| party.up).map(|queue| queues::description(queue, lang));
        (
            cards::card(party, frame.annotations.given_name(party.address), body, queue),
            description.unwrap_or_default(),
        )
    }

    fn labels(&self) -> Vec<Item> {
        self.headings.clone()
    }

    fn legend(&self, frame: &Frame, lang: Lang) -> Vec<(Item, &'static str)> {
        let nodes = frame.annotations.load.tiers.iter().flat_map(|tier| &tier.nodes);
        queues::legend(nodes.filter_map(|(_, queue)| queue.as_ref()), lang)
    }
}
