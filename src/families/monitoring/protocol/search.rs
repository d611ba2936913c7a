//! Log lines, the search syntax, and an inverted index over one batch of lines.

use lamplight_protocol::NodeId;
use serde::{Deserialize, Serialize};

use super::promql::QUERY_BYTES_MAX;

/// The most lines in a batch. A posting list is a bit set of this size.
pub(super) const BATCH_MAX: usize = u32::BITS as usize;
/// A request that takes longer is logged as a warning.
pub(crate) const SLOW_US: u64 = 500_000;
const LEVELS: [&str; 3] = ["info", "warn", "error"];

/// The log line of one request.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Line {
    /// The ID that the shipper gave it.
    pub id: u64,
    /// The server that wrote it.
    pub host: NodeId,
    /// The request's number.
    pub request: u64,
    /// The HTTP status: 200 or 503.
    pub status: u16,
    /// The time in the queue and in service, in µs.
    pub latency_us: u64,
}

/// A field with a value.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Term {
    Id(u64),
    Host(NodeId),
    Request(u64),
    Status(u16),
    Level(&'static str),
}

impl Line {
    /// `error` for a rejected request, `warn` for one that took more than 500 ms, and otherwise `info`.
    pub fn level(&self) -> &'static str {
        let [info, warn, error] = LEVELS;
        match self.status {
            200 if self.latency_us > SLOW_US => warn,
            200 => info,
            _ => error,
        }
    }

    fn terms(&self) -> [Term; 5] {
        use Term as T;
        [
            T::Id(self.id),
            T::Host(self.host),
            T::Request(self.request),
            T::Status(self.status),
            T::Level(self.level()),
        ]
    }
}

/// Parses `field:value` terms. `*` matches every line.
pub(crate) fn parse(text: &str) -> Option<Vec<Term>> {
    if text.len() > QUERY_BYTES_MAX {
        return None;
    }
    let term = |word: &str| match word.split_once(':')? {
        ("host", name) => {
            Some(Term::Host(NodeId(name.strip_prefix('n')?.parse::<u16>().ok()?.checked_sub(1)?)))
        }
        ("request", number) => number.parse().ok().map(Term::Request),
        ("status", code) => code.parse().ok().map(Term::Status),
        ("level", level) => LEVELS.into_iter().find(|known| *known == level).map(Term::Level),
        _ => None,
    };
    text.split_whitespace().filter(|word| *word != "*").map(term).collect()
}

/// An immutable part of the index.
#[derive(PartialEq, Debug)]
pub(crate) struct Segment {
    /// The number of documents that were indexed before it.
    pub(super) first: u64,
    pub(crate) lines: Vec<Line>,
    /// How many of its lines an earlier segment also had.
    pub(super) repeats: u32,
    /// Each term, in order, with the positions of the lines that have it.
    postings: Vec<(Term, u32)>,
}

impl Segment {
    pub(super) fn new(first: u64, lines: Vec<Line>, repeats: u32) -> Segment {
        let mut postings: Vec<(Term, u32)> = Vec::new();
        for (position, line) in lines.iter().take(BATCH_MAX).enumerate() {
            for term in line.terms() {
                let at = postings.partition_point(|(other, _)| *other < term);
                match postings.get_mut(at) {
                    Some((other, positions)) if *other == term => *positions |= 1 << position,
                    _ => postings.insert(at, (term, 1 << position)),
                }
            }
        }
        Segment { first, lines, repeats, postings }
    }

    pub(super) fn end(&self) -> u64 {
        self.first + self.lines.len() as u64
    }

    /// The positions of the lines that have all the terms: the intersection of their posting lists.
    fn positions(&self, terms: &[Term]) -> u32 {
        let all = !u32::MAX.unbounded_shl(self.lines.len() as u32);
        terms.iter().fold(all, |positions, term| {
            let at = self.postings.binary_search_by_key(term, |(term, _)| *term).ok();
            positions & at.and_then(|at| self.postings.get(at)).map_or(0, |(_, positions)| *positions)
        })
    }

    /// How many lines have all the terms.
    pub(super) fn count(&self, terms: &[Term]) -> u32 {
        self.positions(terms).count_ones()
    }

    /// The lines that have all the terms, newest first.
    pub(super) fn find(&self, terms: &[Term]) -> impl Iterator<Item = &Line> {
        let positions = self.positions(terms);
        let lines = self.lines.iter().take(BATCH_MAX).enumerate().rev();
        lines.filter(move |(position, _)| positions >> position & 1 == 1).map(|(_, line)| line)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_segment_of_any_size_counts_its_matching_lines() {
        let line = |id| Line { id, host: NodeId(id as u16 % 2), request: id, status: 200, latency_us: 0 };
        for size in 0..=BATCH_MAX as u32 {
            let segment = Segment::new(0, (0..size.into()).map(line).collect(), 0);
            let count = |query| segment.count(&parse(query).unwrap());
            assert_eq!(["*", "host:n2 level:info", "status:503"].map(count), [size, size / 2, 0]);
        }
    }
}
