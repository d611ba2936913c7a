//! A brick's copy of a file with its AFR changelog, and what the changelogs of a replica set say together.

use lamplight_protocol::{NodeId, NodeSet};
use serde::{Deserialize, Serialize};

use super::options::{Options, REPLICA_MAX};
use crate::protocol::Word;

/// The contents of a file. The default is a file that does not exist.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Content {
    /// The text.
    pub text: Word,
    /// The transaction that wrote it. It is a random number that no node compares; the monitor identifies writes by it.
    pub(crate) write: u32,
}

/// One brick's copy of a file.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct FileCopy {
    /// An arbiter has none.
    pub content: Content,
    /// How many transactions have begun and not finished (`trusted.afr.dirty`).
    pub dirty: u32,
    /// How many writes each brick of the set has missed. A count above 0 blames that brick.
    pub pending: [u32; REPLICA_MAX as usize],
}

impl FileCopy {
    pub(crate) fn needs_heal(&self) -> bool {
        self.dirty > 0 || self.pending.iter().any(|count| *count > 0)
    }

    pub(crate) fn blames(&self, brick: NodeId, options: &Options) -> bool {
        self.pending.get(options.place(brick)).is_some_and(|count| *count > 0)
    }
}

/// The copies of one file on some bricks of its set.
pub(crate) type View = [(NodeId, FileCopy)];

fn accusers(view: &View, brick: NodeId, options: &Options) -> usize {
    view.iter().filter(|(other, copy)| *other != brick && copy.blames(brick, options)).count()
}

/// The data bricks that no other brick in the view blames.
///
/// With a quorum of three, a brick that missed an acknowledged write is blamed by both others. A single accusation can be
/// left by an interrupted post-op, so it is overruled if all three bricks are in view and there is no other source.
pub(crate) fn sources(view: &View, options: &Options) -> NodeSet {
    let within = |limit: usize| -> NodeSet {
        let bricks = view.iter().map(|(brick, _)| *brick);
        bricks
            .filter(|brick| !options.is_arbiter(*brick) && accusers(view, *brick, options) <= limit)
            .collect()
    };
    let unblamed = within(0);
    if unblamed.is_empty() && options.quorum && view.len() == 3 { within(1) } else { unblamed }
}
