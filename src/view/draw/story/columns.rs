//! Where the lanes are, and their names above them.

use super::model::Lane;
use super::sheet::{BOLD, LINE_HEIGHT, MARGIN, centered, line};
use crate::list::{Anchor, DisplayList, Font, Item, Layer};
use crate::palette::Paint;
use crate::sim::Address;

/// Room for an address such as `n12`. With less, the diagram grows wider than asked.
const PITCH_MIN: f64 = 28.0;
const PITCH_MAX: f64 = 280.0;
/// The first lane is mostly a client's, which has few labels, so it is near the edge.
const INDENT_MAX: f64 = 56.0;
const WIDTH_MIN: f64 = 240.0;
const WIDTH_MAX: f64 = 4_000.0;
const LARGE: Font = Font::bold(14.0);
const ADDRESS: Font = Font::bold(12.0);

pub(super) struct Columns<'a> {
    pub lanes: &'a [Lane],
    pub width: f64,
    /// The distance between two lanes.
    pub pitch: f64,
    indent: f64,
}

/// The names of the lanes.
pub(super) struct Header<'a> {
    pub list: DisplayList,
    /// The lanes that only have room for their address.
    pub abbreviated: Vec<&'a Lane>,
}

impl<'a> Columns<'a> {
    pub(super) fn new(lanes: &'a [Lane], width: f64) -> Columns<'a> {
        let count = lanes.len().max(1) as f64;
        let width = if width.is_nan() { WIDTH_MIN } else { width.clamp(WIDTH_MIN, WIDTH_MAX) };
        let width = width.floor().max(count * PITCH_MIN);
        let pitch = (width / count).min(PITCH_MAX);
        let indent = (pitch / 2.0).min(INDENT_MAX) + (width - count * pitch) / 2.0;
        Columns { lanes, width, pitch, indent }
    }

    pub(super) fn x(&self, lane: usize) -> f64 {
        (self.indent + self.pitch * lane as f64).round()
    }

    pub(super) fn index(&self, party: Address) -> Option<usize> {
        self.lanes.iter().position(|lane| lane.address == party)
    }

    /// The range from `reach` left of a lane to `reach` right of it. Beside the outer lanes it extends to the edge.
    pub(super) fn around(&self, lane: usize, reach: f64) -> (f64, f64) {
        let low = if lane == 0 { 0.0 } else { self.x(lane) - reach };
        let high = if lane + 1 >= self.lanes.len() { self.width } else { self.x(lane) + reach };
        (low.max(0.0), high.min(self.width))
    }

    /// Names take one line if they can, and otherwise alternate between two.
    pub(super) fn header(&self) -> Header<'a> {
        let fits = |index: usize, lane: &Lane, font: Font, reach: f64| {
            let (low, high) = self.around(index, reach);
            font.width(&lane.name) <= high - low
        };
        let (near, far) = (self.pitch / 2.0 - 1.0, self.pitch - MARGIN);
        let in_one_line = [LARGE, BOLD, ADDRESS]
            .into_iter()
            .find(|font| self.lanes.iter().enumerate().all(|(index, lane)| fits(index, lane, *font, near)));
        let (font, reach, lines) = in_one_line.map_or((ADDRESS, far, 2), |font| (font, near, 1));
        let height = LINE_HEIGHT * lines as f64 + 10.0;
        let (mut items, mut abbreviated) = (Vec::new(), Vec::new());
        for (index, lane) in self.lanes.iter().enumerate() {
            let name = if fits(index, lane, font, reach) {
                lane.name.clone()
            } else {
                abbreviated.push(lane);
                lane.address.to_string()
            };
            let (x, width, (low, high)) = (self.x(index), font.width(&name), self.around(index, reach));
            let y = LINE_HEIGHT * (index % lines) as f64 + 12.0;
            let center = centered(x, width, low, high) + width / 2.0;
            items.push(line((center, y), name, font, Anchor::Middle).class("lane-name").tooltip(&lane.name));
            if lines > 1 {
                items.push(Item::line((x, y + 9.0), (x, height)).stroke(Paint::Edge, 1.5));
            }
        }
        let names: Vec<&str> = self.lanes.iter().map(|lane| lane.name.as_str()).collect();
        let mut list = DisplayList::new(self.width, height, names.join(", "));
        list.layers.push(Layer::new("names", items));
        Header { list, abbreviated }
    }
}
