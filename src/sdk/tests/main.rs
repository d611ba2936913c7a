//! The SDK as its users see it. Each protocol type compiles the whole simulator again, so there are only two.

#![cfg(test)]

mod counter;
#[path = "../../../tests/compat/sdk_macros.rs"]
mod released_macros;
mod rumor;
