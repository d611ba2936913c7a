//! One renderer: layouts produce a [`DisplayList`], and back ends draw its primitives. See `docs/RENDERING.md`.

mod list;
mod motion;
pub mod palette;
mod path;

pub use list::{Anchor, DisplayList, Font, Item, Layer, Shape, Style, Target};
pub use motion::{Effect, Motion};
pub use palette::Paint;
pub use path::{Path, Point, Segment};
