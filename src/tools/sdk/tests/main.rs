//! The SDK as its users see it. Each protocol type compiles the whole simulator again, so there are only two.

#![cfg(test)]

mod counter;
mod macros;
mod rumor;
