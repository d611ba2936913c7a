//! The hash ring: ranges, virtual nodes, keys, and a summary in the middle.

use std::f64::consts::TAU;

use super::glyphs::{ORIGIN, SMALL, SMALL_BOLD, label};
use crate::area::Area;
use crate::circle::{Circle, Key, Owners, Placed};
use crate::circle_svg::{key_depth, names};
use crate::list::{Font, Item, Layer};
use crate::model::Party;
use crate::palette::Paint;
use crate::path::{Path, Point, Segment, distance};
use crate::protocol::NodeId;
use crate::say;
use crate::view::View;
use crate::{Selection, turn};

/// The width of a range, and of one that changes its owner.
const BAND: f64 = 8.0;
const BAND_MOVED: f64 = 14.0;
/// With more keys than this, each is a small square.
const LARGE_KEYS_MAX: usize = 1_500;
/// How close to a key a point must be to hit it.
const REACH: f64 = 9.0;
/// The diameter of a numbered stop on a key's preference list.
const STOP: f64 = 17.0;
const LINE_HEIGHT: f64 = 13.0;

/// Where the ring is drawn.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct HashRing {
    pub centre: Point,
    pub radius: f64,
    /// The size of the space that its labels must stay in.
    pub room: Point,
}

/// Collects shapes into one path per colour.
#[derive(Default)]
struct Batches(Vec<(Paint, Path)>);

impl Batches {
    fn add(&mut self, placed: &Placed, node: NodeId, draw: impl FnOnce(&mut Path)) {
        let paint = Paint::solid(placed.tone(node));
        if let Some((_, path)) = self.0.iter_mut().find(|(known, _)| *known == paint) {
            return draw(path);
        }
        let mut path = Path::default();
        draw(&mut path);
        self.0.push((paint, path));
    }

    fn stroked(self, width: f64) -> impl Iterator<Item = Item> {
        self.0.into_iter().map(move |(paint, path)| Item::path(path).stroke(paint, width))
    }

    fn filled(self) -> impl Iterator<Item = Item> {
        self.0.into_iter().map(|(paint, path)| Item::path(path).fill(paint))
    }
}

/// A multiplicative hash; revisions need speed, not collision resistance.
fn mix(hash: u64, value: u64) -> u64 {
    (hash.rotate_left(23) ^ value).wrapping_mul(0x9e37_79b9_7f4a_7c15)
}

impl HashRing {
    /// The static layers. Those with a known revision have no items.
    pub(crate) fn layers(self, circle: &Circle, known: &[u32]) -> Vec<Layer> {
        let placement = self.fingerprint(&circle.placed);
        let in_transit = (0..circle.placed.keys.len()).filter(|key| circle.is_on_its_way(*key));
        let progress = in_transit.map(|key| key as u64).fold(mix(placement, 1), mix);
        let layer = |key, hash: u64, draw: &dyn Fn() -> Vec<Item>| {
            let revision = (hash >> 32) as u32;
            let items = if known.contains(&revision) { Vec::new() } else { draw() };
            Layer { revision: Some(revision), dense: true, ..Layer::new(key, items) }
        };
        vec![
            layer("circle", placement, &|| {
                self.ranges(&circle.placed).into_iter().chain(self.keys(circle, false)).collect()
            }),
            layer("moved-keys", progress, &|| self.keys(circle, true)),
        ]
    }

    fn fingerprint(self, placed: &Placed) -> u64 {
        let owned = |turn: f64, Owners { before, now, then }: Owners| {
            mix(turn.to_bits(), u64::from(before.0) << 32 | u64::from(now.0) << 16 | u64::from(then.0))
        };
        let members = [&placed.members.before, &placed.members.now, &placed.members.then];
        [self.centre.0, self.centre.1, self.radius]
            .map(f64::to_bits)
            .into_iter()
            .chain(members.map(|nodes| nodes.iter().map(|node| u64::from(node.0)).fold(1, mix)))
            .chain(placed.ranges.iter().map(|range| owned(range.to, range.owners)))
            .chain(placed.points.iter().map(|point| mix(point.turn.to_bits(), point.node.0.into())))
            .chain(placed.keys.iter().map(|key| owned(key.turn, key.owners) ^ key.position))
            .fold(1, mix)
    }

    fn at(self, outwards: f64, turn: f64) -> Point {
        turn::at(self.centre, self.radius + outwards, turn)
    }

    fn key_position(self, key: &Key) -> Point {
        self.at(-key_depth(key.position, self.radius), key.turn)
    }

    pub(super) fn key_at(self, circle: &Circle, point: Point) -> Option<u64> {
        if !(self.radius * 0.6..self.radius + REACH).contains(&distance(point, self.centre)) {
            return None;
        }
        let keys =
            circle.placed.keys.iter().map(|key| (distance(self.key_position(key), point), key.position));
        keys.filter(|(away, _)| *away < REACH)
            .min_by(|a, b| a.0.total_cmp(&b.0))
            .map(|(_, position)| position)
    }

    fn ranges(self, placed: &Placed) -> Vec<Item> {
        let HashRing { centre, radius, .. } = self;
        let [mut kept, mut moved, mut points]: [Batches; 3] = Default::default();
        // A range that its new owner has not taken over yet is hollow.
        let (mut hollow, inset) = (Path::default(), 1.5 / (TAU * radius));
        for range in &placed.ranges {
            let owners = range.owners;
            let batches = if owners.moves() { &mut moved } else { &mut kept };
            batches.add(placed, owners.then, |path| path.arc(centre, radius, range.from, range.to));
            if owners.moves() && owners.now != owners.then && range.to - range.from > 2.0 * inset {
                hollow.arc(centre, radius, range.from + inset, range.to - inset);
            }
        }
        let are_ticks = placed.points.len() as f64 * 7.0 > TAU * radius;
        for point in &placed.points {
            points.add(placed, point.node, |path| match are_ticks {
                true => path
                    .polyline([self.at(BAND / 2.0 + 2.0, point.turn), self.at(BAND / 2.0 + 6.0, point.turn)]),
                false => path.arc(self.at(0.0, point.turn), 3.2, 0.0, 1.0),
            });
        }
        let mut items: Vec<Item> =
            kept.stroked(BAND).chain(moved.stroked(BAND_MOVED)).map(|item| item.class("ranges")).collect();
        items.push(match placed.ranges.is_empty() {
            true => Item::circle(centre, radius).stroke(Paint::Muted, 1.0),
            false => Item::path(hollow).stroke(Paint::Paper, BAND_MOVED - 4.0),
        });
        items.extend(points.stroked(if are_ticks { 0.8 } else { 1.6 }).map(|item| item.fill(Paint::Paper)));
        items
    }

    /// The keys that get a new primary, or the others. A key in transit is a hollow square, because a hollow circle is a node.
    fn keys(self, circle: &Circle, moved: bool) -> Vec<Item> {
        let placed = &circle.placed;
        let is_crowded = placed.keys.len() > LARGE_KEYS_MAX;
        let size = if is_crowded { 0.8 } else { (self.radius / 55.0).clamp(1.1, 1.9) }
            + if moved { 0.6 } else { 0.0 };
        let [mut solid, mut hollow]: [Batches; 2] = Default::default();
        for (index, key) in placed.keys.iter().enumerate().filter(|(_, key)| key.owners.moves() == moved) {
            let batches = if circle.is_on_its_way(index) { &mut hollow } else { &mut solid };
            batches.add(placed, key.owners.then, |path| match is_crowded || circle.is_on_its_way(index) {
                true => path.push(Segment::Square(self.key_position(key), size)),
                false => path.arc(self.key_position(key), size, 0.0, 1.0),
            });
        }
        solid
            .filled()
            .chain(hollow.stroked(1.2))
            .map(|item| Item { is_dispensable: true, ..item.class("keys") })
            .collect()
    }

    /// The space for text inside the keys.
    pub(super) fn summary_area(self) -> Area {
        Area::circle(self.centre, (self.radius * 0.68).min(78.0))
    }

    /// The names of range owners, the summary, and the preference list of the hovered or selected key.
    pub(crate) fn labels(
        self,
        circle: &Circle,
        parties: &[Party],
        view: &View,
        occupied: &[Area],
    ) -> Vec<Item> {
        let placed = &circle.placed;
        let selected =
            if let Some(Selection::Key(position)) = view.selection { Some(position) } else { None };
        let index = view.hovered_key.or(selected).and_then(|position| placed.find(position));
        let mut items = self.owner_names(placed, parties, occupied.to_vec());
        if let Some((index, key)) = index.and_then(|index| Some((index, placed.keys.get(index)?))) {
            let name = |node| node_name(node, parties);
            let replicas = Vec::from_iter(placed.owners_of(index).iter().copied().map(name));
            let mut lines = vec![key.place_text(), replicas.join(" → ")];
            if key.owners.moves() {
                let (from, to) = (name(key.owners.before), name(key.owners.then));
                lines.push(say!(view.lang, "moves {from} → {to}", "迁移 {from} → {to}"));
            }
            items.push(self.summary(&key.name, 15.0, &lines).tooltip(circle.key_text(index)));
            items.push(self.preference_list(placed, index, key));
        } else {
            let figure = circle.figure(view.lang);
            let tooltip = format!("{}, {}", figure.large, figure.lines.join(", "));
            items.push(self.summary(&figure.large, 26.0, &figure.lines).tooltip(tooltip));
        }
        items
    }

    /// Names each owner beside its longest range that has free space next to it.
    fn owner_names(self, placed: &Placed, parties: &[Party], mut occupied: Vec<Area>) -> Vec<Item> {
        let mut items = Vec::new();
        for owner in names(&placed.ranges).iter().map(|range| range.owners.then) {
            let name = node_name(owner, parties);
            let ranges = placed.ranges.iter().filter(|range| range.owners.then == owner);
            let spots = ranges.flat_map(|range| {
                [0.2, 0.8, 0.5].map(|part| {
                    let (length, width) = (range.to - range.from, SMALL_BOLD.width(&name) + 4.0);
                    let centre = self.at(8.0 + width / 2.0, range.from + length * part);
                    (length, Area { corner: 4.0, ..Area::rect(centre, width, 13.0) })
                })
            });
            let free = spots.filter(|(_, spot)| {
                spot.is_within(self.room) && occupied.iter().all(|area| area.gap(*spot) >= 6.0)
            });
            let Some((_, spot)) = free.max_by(|a, b| a.0.total_cmp(&b.0)) else { continue };
            occupied.push(spot);
            let text = label(spot.centre, name, SMALL_BOLD)
                .class("circle-owner")
                .fill(Paint::text(placed.tone(owner)));
            items.push(Item::group(vec![spot.item().class("box").fill(Paint::Paper), text]));
        }
        items
    }

    /// A heading above as many whole sentences as fit.
    fn summary(self, heading: &str, size_max: f64, sentences: &[String]) -> Item {
        let radius = self.summary_area().corner;
        let size = (radius * 0.34)
            .min(radius * 1.4 / Font::bold(1.0).width(heading))
            .min(size_max)
            .max(11.0)
            .floor();
        let font = Font::bold(size);
        let heading = font.fit(heading, radius * 1.6);
        let arrange = |count: usize, width: f64| {
            let lines: Vec<&str> =
                sentences.iter().take(count).flat_map(|text| SMALL.wrap_clauses(text, width)).collect();
            let mut top = -(size + 2.0 + lines.len() as f64 * LINE_HEIGHT) / 2.0;
            let rest = lines.into_iter().map(|line| (line, SMALL, Paint::Muted));
            let place = |(text, font, paint): (&str, Font, Paint)| {
                let y = top + font.size / 2.0 + 1.0;
                top += font.size + 2.0;
                let fits = distance(ORIGIN, (font.width(text) / 2.0, y.abs() + 0.4 * font.size)) <= radius;
                fits.then(|| label((0.0, y), text, font).fill(paint))
            };
            [(heading.as_str(), font, Paint::Ink)]
                .into_iter()
                .chain(rest)
                .map(place)
                .collect::<Option<Vec<Item>>>()
        };
        let lines = (0..=sentences.len())
            .rev()
            .find_map(|count| [1.9, 1.6, 1.4].iter().find_map(|wide| arrange(count, wide * radius)));
        Item::group(lines.unwrap_or_default()).key("summary").class("circle-middle").at(self.centre)
    }

    /// The clockwise walk from a key to its replicas.
    fn preference_list(self, placed: &Placed, index: usize, key: &Key) -> Item {
        let stops = placed.walk(index);
        let mut items = Vec::new();
        if let Some(last) = stops.last() {
            let mut path = Path::through([self.key_position(key), self.at(0.0, key.turn)]);
            let to = if last.turn < key.turn { last.turn + 1.0 } else { last.turn };
            path.push(Segment::Arc { centre: self.centre, radius: self.radius, from: key.turn, to });
            items.push(Item::path(path).stroke(Paint::Ink, 2.0).dash(1.0, 4.0).round());
        }
        let mut ahead = f64::NEG_INFINITY;
        for (rank, stop) in stops.iter().enumerate() {
            // A stop that would overlap the one before it moves on clockwise.
            ahead = (stop.turn - key.turn).rem_euclid(1.0).max(ahead + STOP / (TAU * self.radius));
            let disc = Item::circle(ORIGIN, 8.0)
                .class("box")
                .fill(Paint::Paper)
                .stroke(Paint::line(placed.tone(stop.node)), 2.0);
            let number = label(ORIGIN, (rank + 1).to_string(), SMALL_BOLD);
            items.push(
                Item::group(vec![disc, number]).class("circle-stop").at(self.at(0.0, key.turn + ahead)),
            );
        }
        items.push(
            Item::circle(self.key_position(key), 5.0)
                .class("circle-key")
                .fill(Paint::Amber)
                .stroke(Paint::Ink, 1.6),
        );
        Item::group(items).key("walk").class("circle-walk")
    }
}

/// The items of the ring alone, in the middle of a square with this side.
pub fn circle_alone(circle: &Circle, side: f64, radius: f64, lang: crate::lang::Lang) -> Vec<Item> {
    let ring = HashRing { centre: (side / 2.0, side / 2.0), radius, room: (side, side) };
    let view = View::new(side, side, lang);
    let layers = ring.layers(circle, &view.known_revisions);
    layers.into_iter().flat_map(|layer| layer.items).chain(ring.labels(circle, &[], &view, &[])).collect()
}

fn node_name(node: NodeId, parties: &[Party]) -> String {
    let party = parties.iter().find(|party| party.address.node() == Some(node));
    party.map_or_else(|| node.to_string(), |party| party.name.clone())
}
