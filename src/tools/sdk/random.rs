//! What a workload draws its requests from.

use std::ops::RangeInclusive;

use lamplight_protocol::Surroundings;
use lamplight_protocol::rand::Rng;

use crate::NodeId;

/// A client's seeded randomness.
pub struct Random<'a> {
    pub(crate) source: &'a mut dyn Rng,
    pub(crate) nodes: u16,
    pub(crate) keys: u16,
    pub(crate) unique: u64,
}

impl Random<'_> {
    /// A number in this range.
    pub fn between(&mut self, range: RangeInclusive<u64>) -> u64 {
        Surroundings { now_us: 0, random: self.source }.random_between(*range.start(), *range.end())
    }

    /// True in one of `count` calls, on average.
    pub fn one_in(&mut self, count: u64) -> bool {
        self.between(1..=count) == 1
    }

    /// One of the cluster's nodes.
    pub fn node(&mut self) -> NodeId {
        NodeId(self.between(0..=self.nodes.saturating_sub(1).into()) as u16)
    }

    /// One of `k1`, `k2` and so on, up to the scenario's `workload.keys`.
    pub fn key(&mut self) -> String {
        format!("k{}", self.between(1..=self.keys.into()))
    }

    /// A number above 100 that no other drawn request has. Writing unique values makes stale reads visible.
    pub fn unique(&self) -> u64 {
        self.unique
    }
}
