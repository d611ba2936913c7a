//! Where owner names and keys are placed on the hash ring.

use super::circle::Range;

/// With more ranges than this, the names of their owners would not fit.
const RANGES_NAMED_MAX: usize = 120;

/// The longest range of each node, to write its name beside; none where there are too many.
pub fn names(ranges: &[Range]) -> Vec<Range> {
    let mut longest: Vec<Range> = Vec::new();
    if ranges.len() > RANGES_NAMED_MAX {
        return longest;
    }
    for range in ranges {
        match longest.iter_mut().find(|other| other.owners.then == range.owners.then) {
            Some(other) if other.to - other.from < range.to - range.from => *other = *range,
            Some(_) => {}
            None => longest.push(*range),
        }
    }
    longest
}

/// How far inside the circle a key is drawn: scattered by its lower bits, so that neighbours stay apart.
pub fn key_depth(position: u64, radius: f64) -> f64 {
    let part = (position & 0xffff) as f64 / 65_536.0;
    (0.1 + 0.2 * part) * radius
}
