//! Ordered maps and sets.
//!
//! [`SortedMap`] and [`SortedSet`] are sorted vectors, for collections as small as the nodes, clients or open transactions.
//! State that grows with the keys of a store belongs in a `BTreeMap` or, if keyframes clone it, in a [`SharedMap`] or
//! [`SharedSet`].
//!
//! The sorted vectors exist for download size. Raft's engine has about 30 element types, and a test module with 30 is 43 KB
//! larger with `BTreeMap` (wasm32, opt-level "s", gzip), which is 2.7% of that engine.
//!
//! The crate `litemap` has such a map, too, but neither sets nor ranges, and writes maps by numbers in another form.

mod map;
mod set;
mod shared;

pub use map::SortedMap;
pub use set::SortedSet;
pub use shared::{SharedMap, SharedSet};
