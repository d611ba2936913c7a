//! One renderer: layouts produce a [`DisplayList`], and back ends draw its primitives. See `docs/RENDERING.md`.

mod list;
mod motion;
mod paint;
mod path;

pub use list::{Anchor, DisplayList, Font, Item, Layer, Shape, Style, Target};
pub use motion::{Effect, Motion};
pub use paint::Paint;
pub use path::{Path, Point, Segment};
