//! What a sentence can cite in a picture.

use std::fmt;

use crate::protocol::NodeId;
use crate::sim::Address;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Subject {
    Machine(Address),
    /// A log's entry, or a slot, by its index.
    Entry(u64),
    Term(u64),
    Ballot {
        round: u32,
        node: NodeId,
    },
    Key(String),
}

impl fmt::Display for Subject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Subject::Machine(address) => address.fmt(f),
            Subject::Entry(number) | Subject::Term(number) => number.fmt(f),
            Subject::Ballot { round, node } => write!(f, "{round}.{node}"),
            Subject::Key(key) => f.write_str(key),
        }
    }
}
