//! The two file systems, and the parts that they share.

pub mod gluster;
pub mod hdfs;
mod journal;
mod requests;
mod word;

use lamplight_protocol::{OptionError, Problem};
pub use word::Word;

/// The options that are outside their bounds, of `(field, value, lowest, highest)`.
fn out_of_range(ranges: &[(&str, u64, u64, u64)]) -> Vec<OptionError> {
    let invalid = |&(field, value, low, high): &(&str, u64, u64, u64)| {
        Problem::of_range(value, low, high).map(|problem| OptionError::new(field, problem))
    };
    ranges.iter().filter_map(invalid).collect()
}
