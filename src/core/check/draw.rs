//! Random choices for setups and commands. Changing the order of the choices changes what a seed means.

use crate::sim::random::Stream;

/// Each choice is equally likely.
pub fn one_of<T: Copy + Default>(choices: &[T], stream: &mut Stream) -> T {
    choices.split_last().map_or_else(T::default, |(last, others)| one_of_or(*last, others, stream))
}

/// The same for a type without a default. `last` is as likely as each of the others.
pub fn one_of_or<T: Copy>(last: T, others: &[T], stream: &mut Stream) -> T {
    others.get(stream.between(0, others.len() as u64) as usize).copied().unwrap_or(last)
}
