//! Maps and sets as sorted lists.
//!
//! They do what `BTreeMap` and `BTreeSet` do, in the same order, with a fraction of the code: those are
//! compiled anew for each kind of element, an engine has dozens of kinds, and its size is what a reader of the page waits
//! for. [`SortedMap`] and [`SortedSet`] are for what is as many as nodes, clients or transactions under way: a list takes longer
//! for each key that is put into its middle. What grows with the keys of a store is in a [`LongMap`] or [`LongSet`], or,
//! if keyframes clone it, in a [`SharedMap`] or [`SharedSet`].
//!
//! The crate `litemap` has such a map, too, but neither sets nor ranges, and writes maps by numbers in another form.

mod long;
mod map;
mod set;
mod shared;

pub use long::{LongMap, LongSet};
pub use map::SortedMap;
pub use set::SortedSet;
pub use shared::{SharedMap, SharedSet};
