//! The boxes that parts are laid out in.

use std::iter::Sum;
use std::ops::Add;

use crate::area::Area;
use crate::list::Item;
use crate::path::Point;

#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub(super) struct Rect {
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub height: f64,
}

impl Rect {
    pub(super) fn new(x: f64, y: f64, width: f64, height: f64) -> Rect {
        Rect { x, y, width: width.max(0.0), height: height.max(0.0) }
    }

    pub(super) fn around((x, y): Point, width: f64, height: f64) -> Rect {
        Rect::new(x - width / 2.0, y - height / 2.0, width, height)
    }

    pub(super) fn of(area: Area) -> Rect {
        Rect::around(area.centre, 2.0 * area.half.0, 2.0 * area.half.1)
    }

    pub(super) fn right(self) -> f64 {
        self.x + self.width
    }

    pub(super) fn bottom(self) -> f64 {
        self.y + self.height
    }

    pub(super) fn center(self) -> Point {
        (self.x + self.width / 2.0, self.y + self.height / 2.0)
    }

    pub(super) fn inset(self, x: f64, y: f64) -> Rect {
        Rect::new(self.x + x, self.y + y, self.width - 2.0 * x, self.height - 2.0 * y)
    }

    /// Cuts a strip off the top and returns it.
    pub(super) fn take_top(&mut self, height: f64) -> Rect {
        let strip = Rect::new(self.x, self.y, self.width, height);
        *self = Rect::new(self.x, self.y + height, self.width, self.height - height);
        strip
    }

    /// Cuts a strip off the left side and returns it.
    pub(super) fn take_left(&mut self, width: f64) -> Rect {
        let strip = Rect::new(self.x, self.y, width, self.height);
        *self = Rect::new(self.x + width, self.y, self.width - width, self.height);
        strip
    }

    pub(super) fn contains(self, other: Rect) -> bool {
        other.x >= self.x
            && other.y >= self.y
            && other.right() <= self.right()
            && other.bottom() <= self.bottom()
    }

    pub(super) fn area(self, corner: f64) -> Area {
        Area { corner, ..Area::rect(self.center(), self.width, self.height) }
    }

    pub(super) fn item(self, corner: f64) -> Item {
        Item::rect((self.x, self.y), self.width, self.height, corner)
    }
}

/// The heights that a part can use.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub(super) struct Extent {
    pub min: f64,
    pub max: f64,
}

impl Extent {
    pub(super) const fn new(min: f64, max: f64) -> Extent {
        Extent { min, max }
    }

    pub(super) const fn fixed(height: f64) -> Extent {
        Extent::new(height, height)
    }

    pub(super) fn times(self, count: usize) -> Extent {
        Extent::new(self.min * count as f64, self.max * count as f64)
    }

    /// Where a height lies in the range, from 0 to 1.
    pub(super) fn share(self, height: f64) -> f64 {
        if self.max > self.min { ((height - self.min) / (self.max - self.min)).clamp(0.0, 1.0) } else { 0.0 }
    }

    pub(super) fn at(self, share: f64) -> f64 {
        self.min + (self.max - self.min) * share
    }
}

impl Add for Extent {
    type Output = Extent;

    fn add(self, other: Extent) -> Extent {
        Extent::new(self.min + other.min, self.max + other.max)
    }
}

impl Sum for Extent {
    fn sum<I: Iterator<Item = Extent>>(extents: I) -> Extent {
        extents.fold(Extent::default(), Add::add)
    }
}

/// Like `f64::clamp`, but it does not panic if a tiny stage inverts the bounds.
pub(super) fn within(value: f64, low: f64, high: f64) -> f64 {
    value.min(high).max(low)
}
