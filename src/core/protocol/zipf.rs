//! Zipf's law with exponent 1, in integer arithmetic and without a table.

use crate::Surroundings;

/// At least a third of the trials succeed, so this limit has no measurable effect.
const TRIALS_MAX: u32 = 64;

/// Draws a rank in `1..=ranks` with a probability proportional to 1 / rank.
///
/// A trial picks an octave and a rank within it uniformly, which gives the rank a weight of 1 / (start of the octave).
/// Rejection corrects that weight to 1 / rank.
pub fn draw_rank(ranks: u64, surroundings: &mut Surroundings<'_>) -> u64 {
    let trial = |_| {
        let start = 1 << surroundings.random_between(0, ranks.max(1).ilog2().into());
        let rank = surroundings.random_between(start, 2 * start - 1);
        (rank <= ranks && surroundings.random_between(1, rank) <= start).then_some(rank)
    };
    (0..TRIALS_MAX).find_map(trial).unwrap_or(1)
}
