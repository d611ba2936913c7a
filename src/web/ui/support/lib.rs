//! The workbench's helpers that need no browser, so that they are tested natively.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, clippy::panic))]

pub mod excerpt;
pub mod highlight;
pub mod pacing;
pub mod reorder;
pub mod sparkline;
