//! The random choices of a search.

use lamplight_protocol::NodeSet;
use lamplight_sim::random::Stream;

use super::plan::MS;

/// Apart from the simulator's streams.
const FIRST_STREAM: u64 = 1 << 42;

pub(super) struct Dice(pub Stream);

impl Dice {
    pub(super) fn new(seed: u64, number: usize) -> Dice {
        Dice(Stream::new(seed, FIRST_STREAM + number as u64))
    }

    pub(super) fn below(&mut self, count: u16) -> u16 {
        self.0.between(0, count.saturating_sub(1).into()) as u16
    }

    pub(super) fn ppm(&mut self, ppm: u32) -> bool {
        self.0.chance(ppm)
    }

    pub(super) fn percent(&mut self, percent: u32) -> bool {
        self.ppm(percent * 10_000)
    }

    pub(super) fn pick<'a, T>(&mut self, items: &'a [T]) -> Option<&'a T> {
        items.get(usize::from(self.below(items.len() as u16)))
    }

    pub(super) fn one_of<T: Copy, const N: usize>(&mut self, items: [T; N]) -> T {
        const { assert!(N > 0) };
        #[expect(clippy::indexing_slicing, reason = "the index is below N")]
        items[usize::from(self.below(N as u16))]
    }

    /// At least 1, and of any magnitude up to the maximum.
    pub(super) fn magnitude(&mut self, max: u16) -> u16 {
        let limit = max >> self.below(4);
        1 + self.below(limit)
    }

    /// A whole number of ms.
    pub(super) fn duration_us(&mut self, max_us: u64) -> u64 {
        u64::from(self.magnitude((max_us / MS) as u16)) * MS
    }

    pub(super) fn subset(&mut self, nodes: NodeSet, count: u16) -> NodeSet {
        let mut chosen = Vec::from_iter(nodes.iter());
        while chosen.len() > count.into() {
            chosen.swap_remove(self.below(chosen.len() as u16).into());
        }
        chosen.into_iter().collect()
    }
}
