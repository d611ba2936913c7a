//! The strip under a tour's track. Its bands show what a fault would lead to at each moment, and its marker is that fault.

use std::ops::Range;

use crate::kit::tour::{Band, StripView, TRACK_END, TrackPosition};
use crate::list::{Anchor, DisplayList, Font, Item, Layer};
use crate::model::Tone;
use crate::palette::Paint;
use crate::path::{Path, Point};
use crate::track::MARGIN;

const HEIGHT: f64 = 44.0;
const TOP: f64 = 0.5;
const BAND_HEIGHT: f64 = 30.0;
const MARKER_RADIUS: f64 = 9.0;
/// The marker is smaller once it is placed, because it then runs below the bands, where it covers no label.
const PLACED_RADIUS: f64 = 7.0;
/// The room before the bands in which the marker waits.
const REST_WIDTH: f64 = 42.0;
/// A track that is at least this wide stays in view above the strip.
const ALIGNED_MIN: f64 = 480.0;
const TEXT: Font = Font::regular(12.0);
const BOLD: Font = Font::bold(12.0);

/// A strip at one width.
pub struct Strip<'a> {
    view: &'a StripView,
    width: f64,
    /// Where each cell starts, and where the last one ends.
    edges: Vec<f64>,
}

/// Neighboring cells that have the same band in one row.
struct Stretch<'a> {
    cells: Range<usize>,
    band: &'a Band,
    row: usize,
    rows: usize,
}

impl<'a> Strip<'a> {
    /// It has the track's scale, except that a short result borrows room for its label. A narrow one replaces the track, and
    /// so has all of the width.
    pub fn new(view: &'a StripView, width: f64) -> Strip<'a> {
        let on_track = |edge: &u16| MARGIN + (width - 2.0 * MARGIN) * f64::from(*edge) / f64::from(TRACK_END);
        let aligned = Strip { view, width, edges: view.edges.iter().map(on_track).collect() };
        let mut results: Vec<Range<usize>> = Vec::new();
        for cells in view.cells.chunk_by(|one, next| one == next) {
            let start = results.last().map_or(0, |result| result.end);
            results.push(start..start + cells.len());
        }
        let needs: Vec<f64> = results.iter().map(|result| aligned.need(result, &results)).collect();
        let spare: Vec<f64> = results
            .iter()
            .zip(&needs)
            .map(|(result, need)| (aligned.span(result).1 - need).max(0.01))
            .collect();
        let (needed, spared) = (needs.iter().sum::<f64>(), spare.iter().sum::<f64>());
        let (start, length) =
            if width < ALIGNED_MIN { (0.0, width) } else { aligned.span(&(0..view.cells.len())) };
        let length = length.max(needed).min(width - REST_WIDTH);
        let mut edges = vec![start.min(width - length).max(REST_WIDTH)];
        for ((result, need), spare) in results.iter().zip(needs).zip(spare) {
            let own = need * (length / needed).min(1.0) + (length - needed).max(0.0) * spare / spared;
            let left = edges.last().copied().unwrap_or(0.0);
            // Within a result, the cells keep their proportions. One that has none on the track still gets a sliver.
            let weight = |cell: usize| aligned.span(&(cell..cell + 1)).1.max(2.0);
            let (total, mut sum) = (result.clone().map(weight).sum::<f64>(), 0.0);
            edges.extend(result.clone().map(|cell| {
                sum += weight(cell);
                left + own * sum / total
            }));
        }
        Strip { edges, ..aligned }
    }

    /// The width that a result needs for its labels. One that spans several results is shared among them.
    fn need(&self, result: &Range<usize>, results: &[Range<usize>]) -> f64 {
        let share = |stretch: &Stretch<'_>| {
            let count = results.iter().filter(|other| stretch.cells.contains(&other.start)).count();
            (font(stretch.row).width(&stretch.band.label) + 10.0) / count.max(1) as f64
        };
        self.stretches().iter().filter(|it| it.cells.contains(&result.start)).map(share).fold(4.0, f64::max)
    }

    /// Where each cell starts, and where the last one ends.
    pub fn edges(&self) -> &[f64] {
        &self.edges
    }

    /// The cell at a distance from the left side, or else the nearest one.
    pub fn cell_at(&self, x: f64) -> usize {
        self.edges
            .iter()
            .skip(1)
            .filter(|edge| **edge <= x)
            .count()
            .min(self.view.cells.len().saturating_sub(1))
    }

    /// The same for a position of the input that lies over the strip, whose thumb stays within the track's margins.
    pub fn cell_at_position(&self, position: TrackPosition) -> usize {
        self.cell_at(MARGIN + (self.width - 2.0 * MARGIN) * f64::from(position) / f64::from(TRACK_END))
    }

    /// The marker's position on that input.
    pub fn marker_position(&self) -> TrackPosition {
        ((self.marker_x() - MARGIN) / (self.width - 2.0 * MARGIN) * f64::from(TRACK_END)).round()
            as TrackPosition
    }

    /// The marker's distance from the left side.
    pub fn marker_x(&self) -> f64 {
        self.view.marker.map_or(self.edge(0) - REST_WIDTH / 2.0, |cell| self.middle(cell))
    }

    fn middle(&self, cell: usize) -> f64 {
        f64::midpoint(self.edge(cell), self.edge(cell + 1))
    }

    fn edge(&self, index: usize) -> f64 {
        self.edges.get(index).copied().unwrap_or(self.width)
    }

    /// Where some cells start, and how wide they are.
    fn span(&self, cells: &Range<usize>) -> (f64, f64) {
        (self.edge(cells.start), self.edge(cells.end) - self.edge(cells.start))
    }

    fn stretches(&self) -> Vec<Stretch<'a>> {
        let mut stretches: Vec<Stretch<'a>> = Vec::new();
        for (cell, bands) in self.view.cells.iter().enumerate() {
            for (row, band) in bands.iter().enumerate() {
                let is_same = |it: &&mut Stretch<'_>| {
                    it.cells.end == cell && (it.row, it.rows, it.band) == (row, bands.len(), band)
                };
                match stretches.iter_mut().find(is_same) {
                    Some(stretch) => stretch.cells.end += 1,
                    None => stretches.push(Stretch { cells: cell..cell + 1, band, row, rows: bands.len() }),
                }
            }
        }
        stretches
    }

    pub fn list(&self) -> DisplayList {
        let mut items: Vec<Item> = self.stretches().iter().flat_map(|stretch| self.band(stretch)).collect();
        // It looks like the track's thumb, because it is the same moment.
        items.extend(self.view.present.map(|cell| {
            let center = (self.middle(cell), HEIGHT - PLACED_RADIUS);
            Item::circle(center, 5.0).class("present").fill(Paint::Amber).stroke(Paint::AmberText, 1.5)
        }));
        let x = self.marker_x();
        let (center, radius) = match self.view.marker {
            Some(_) => ((x.min(self.width - PLACED_RADIUS), HEIGHT - PLACED_RADIUS), PLACED_RADIUS),
            None => ((x, TOP + BAND_HEIGHT / 2.0), MARKER_RADIUS),
        };
        // The arrows tell it from a button that closes something.
        for side in [-1.0, 1.0] {
            let (base, tip, y) =
                (center.0 + (radius + 4.0) * side, center.0 + (radius + 8.0) * side, center.1);
            if tip < self.width {
                let arrow = Path::through([(base, y - 4.0), (tip, y), (base, y + 4.0)]);
                items.push(Item::path(arrow).stroke(Paint::Bad, 1.5).round());
            }
        }
        items.push(sized_marker(center, radius));
        let mut list = DisplayList::new(self.width, HEIGHT, "");
        list.layers.push(Layer::new("strip", items));
        list
    }

    fn band(&self, Stretch { cells, band, row, rows }: &Stretch<'_>) -> [Item; 2] {
        let ((left, width), height) = (self.span(cells), BAND_HEIGHT / *rows as f64);
        let top = TOP + height * *row as f64;
        let area = Item::rect((left + 1.0, top), (width - 2.0).max(1.0), height, 5.0).class("band");
        let (area, ink) = match band.tone {
            tone if *rows == 1 && tone != Tone::Leader => (area.fill(Paint::solid(tone)), Paint::on(tone)),
            tone => (area.fill(Paint::soft(tone)).stroke(Paint::line(tone), 1.0), Paint::text(tone)),
        };
        let (font, middle) = (font(*row), (left + width / 2.0, top + height / 2.0 + 4.2));
        [area, Item::text(middle, font.fit(&band.label, width - 4.0), font, Anchor::Middle).fill(ink)]
    }
}

fn font(row: usize) -> Font {
    if row == 0 { BOLD } else { TEXT }
}

/// The fault.
pub(crate) fn marker(center: Point) -> Item {
    sized_marker(center, MARKER_RADIUS)
}

fn sized_marker(center: Point, radius: f64) -> Item {
    let cross = Item::path(Path::cross(center, 0.4 * radius)).stroke(Paint::OnBad, 2.0).round();
    Item::group(vec![Item::circle(center, radius).fill(Paint::Bad), cross]).class("marker")
}
