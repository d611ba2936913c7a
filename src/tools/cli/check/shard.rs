//! One of several equal parts of a range of seeds.

use std::fmt;
use std::ops::Range;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

/// `I/N` on the command line. `I` counts from 0, like the index of a Kubernetes job or a Slurm array.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(in crate::cli) struct Shard {
    index: u32,
    count: u32,
}

impl Shard {
    /// Its consecutive part of the seeds. It is empty if there are more shards than seeds.
    pub(super) fn of(self, seeds: &Range<u64>) -> Range<u64> {
        let total = u128::from(seeds.end.saturating_sub(seeds.start));
        let start = |index: u32| {
            let offset = total * u128::from(index.min(self.count)) / u128::from(self.count.max(1));
            seeds.start + u64::try_from(offset).unwrap_or(0)
        };
        start(self.index)..start(self.index.saturating_add(1))
    }

    /// The shards of the same split that contain some of these seeds, as a first and a last one.
    pub(super) fn covering(self, all: &Range<u64>, some: &Range<u64>) -> (Shard, Shard) {
        let total = u128::from(all.end.saturating_sub(all.start)).max(1);
        let containing = |seed: u64| {
            let index = (u128::from(seed.saturating_sub(all.start)) + 1) * u128::from(self.count);
            Shard { index: u32::try_from(index.saturating_sub(1) / total).unwrap_or(u32::MAX), ..self }
        };
        (containing(some.start), containing(some.end.saturating_sub(1)))
    }

    /// Whether both split their seeds into as many parts.
    pub(super) fn has_count_of(self, other: Shard) -> bool {
        self.count == other.count
    }
}

impl fmt::Display for Shard {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.index, self.count)
    }
}

impl FromStr for Shard {
    type Err = String;

    fn from_str(text: &str) -> Result<Shard, String> {
        let parts = text.split_once('/').and_then(|(index, count)| {
            Some(Shard { index: index.trim().parse().ok()?, count: count.trim().parse().ok()? })
        });
        match parts {
            Some(shard) if shard.index < shard.count => Ok(shard),
            Some(Shard { count: count @ 1.., .. }) => {
                Err(format!("shards count from 0, so the last of {count} is {}/{count}", count - 1))
            }
            _ => Err(format!("{text:?} is not a shard; write I/N, such as 0/8 for the first of eight")),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Shard;

    #[test]
    fn shards_partition_the_seeds_and_are_found_again() {
        for (seeds, count) in [(0..10, 3), (5..7, 6), (100..101, 1), (0..u64::MAX, 7)] {
            let mut next = seeds.start;
            for shard in (0..count).map(|index| Shard { index, count }) {
                let part = shard.of(&seeds);
                assert_eq!(part.start, next);
                assert!(part.is_empty() || shard.covering(&seeds, &part) == (shard, shard));
                next = part.end;
            }
            assert_eq!(next, seeds.end);
        }
    }
}
