//! The parts that a protocol can add to its stage, as plain data.

pub mod chart;
#[doc(hidden)]
#[allow(missing_docs, reason = "only for Lamplight's other crates")]
pub mod commentary;
#[doc(hidden)]
#[allow(missing_docs, reason = "only for Lamplight's other crates")]
pub mod control;
pub mod grid;
pub mod picture;
pub mod slider;
pub mod tiers;
pub mod timeline;
#[doc(hidden)]
#[allow(missing_docs, reason = "only for Lamplight's other crates")]
pub mod tour;
#[doc(hidden)]
#[allow(missing_docs, reason = "only for Lamplight's other crates")]
pub mod traffic;
pub mod tree;
pub mod zone;
