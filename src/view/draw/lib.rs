//! One renderer: layouts produce a [`DisplayList`], and back ends draw its primitives. See `docs/internals/RENDERING.md`.
//!
//! The input is plain data: a [`model::Stage`], and the parts from the [`kit`] that a protocol adds to it. Nothing here
//! depends on a protocol.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, clippy::panic))]

// Modules name each layer as `crate::LAYER`.
use lamplight_lang::{self as lang, Lang, say, word};
use lamplight_protocol::{self as protocol, sorted};
use lamplight_sim as sim;

#[allow(missing_docs, reason = "internal, and most names explain themselves")]
pub mod animation;
mod area;
pub mod as_json;
pub mod circle;
#[allow(missing_docs, reason = "internal, and most names explain themselves")]
pub mod defect;
pub mod diagram;
#[allow(missing_docs, reason = "internal, and most names explain themselves")]
pub mod frame;
pub mod ink;
pub mod kit;
mod list;
pub mod model;
mod motion;
pub mod palette;
mod path;
mod scale;
mod selection;
pub mod slide;
pub mod sort;
mod sparse;
mod stage;
pub mod story;
#[allow(missing_docs, reason = "internal, and most names explain themselves")]
pub mod strip;
pub mod svg;
mod text;
#[allow(missing_docs, reason = "internal, and most names explain themselves")]
pub mod track;
pub mod turn;
mod view;
pub mod viewport;

pub use frame::{Annotations, Frame};
pub use list::{Anchor, DisplayList, Font, Item, Layer, Shape, Style, Target};
pub use motion::{Effect, Motion};
pub use palette::Paint;
pub use path::{Path, Point, Segment};
pub use scale::Scale;
pub use selection::Selection;
pub use stage::{StageLayout, stage};
pub use view::View;
