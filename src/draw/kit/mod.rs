//! The parts that a protocol can add to its stage, as plain data.

pub mod chart;
pub mod grid;
pub mod slider;
pub mod tiers;
pub mod timeline;
pub mod tree;
pub mod zone;
