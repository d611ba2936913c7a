//! The tests of `lamplight-search`, which need real protocols.

#![cfg(not(target_arch = "wasm32"))]
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, clippy::panic)]

mod distribution;
mod properties;
mod search;
