//! The file that the picture shows for a replica set, and what its changelogs say together.

use lamplight_protocol::sorted::SortedSet;
use lamplight_protocol::{NodeId, NodeSet};

use super::{Moment, transaction};
use crate::protocol::Word;
use crate::protocol::gluster::changelog::sources;
use crate::protocol::gluster::{FileCopy, Gluster};
use crate::scene::gluster::copies::blamed;

/// In the order of how much a file deserves to be shown.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Health {
    Equal,
    Dirty,
    Blamed,
    /// The copies differ, and no changelog says so.
    Diverged,
    Split,
}

pub(super) struct File {
    pub(super) name: Word,
    /// A crashed brick has what its disk holds, and one whose disk is lost has nothing.
    pub(super) copies: Vec<(NodeId, FileCopy)>,
    pub(super) sources: NodeSet,
    pub(super) health: Health,
}

pub(super) struct Set {
    pub(super) number: u16,
    pub(super) bricks: NodeSet,
    pub(super) file: Option<File>,
    pub(super) files: usize,
}

impl Set {
    pub(super) fn of(moment: &Moment, number: u16) -> Set {
        let bricks = moment.options().set(number);
        let mut names = SortedSet::new();
        for (name, _) in bricks.iter().filter_map(|brick| moment.state(brick)).flat_map(Gluster::files) {
            names.insert(name);
        }
        let active = moment.node_ids().filter_map(|node| transaction(moment, node)).map(|active| active.file);
        for name in
            active.filter(|name| moment.options().set_of(*name, moment.cluster.setup().nodes) == bricks)
        {
            names.insert(name);
        }
        let file = names.iter().map(|name| File::new(moment, *name, bricks)).max_by_key(|file| file.health);
        Set { number, bricks, file, files: names.len() }
    }
}

impl File {
    fn new(moment: &Moment, name: Word, set: NodeSet) -> File {
        let options = moment.options();
        let copies: Vec<_> =
            set.iter().filter_map(|brick| Some((brick, moment.state(brick)?.copy(name)?))).collect();
        let sources = sources(&copies, options);
        let data = copies.iter().filter(|(brick, _)| !options.is_arbiter(*brick));
        let texts: Vec<_> = data.map(|(_, copy)| copy.content.text).collect();
        let health = if sources.is_empty() && copies.len() == usize::from(options.replica) {
            Health::Split
        } else if copies.iter().any(|(brick, copy)| !blamed(*brick, copy, options).is_empty()) {
            Health::Blamed
        } else if copies.iter().any(|(_, copy)| copy.dirty > 0) {
            Health::Dirty
        } else if texts.iter().any(|text| Some(text) != texts.first()) {
            Health::Diverged
        } else {
            Health::Equal
        };
        File { name, copies, sources, health }
    }

    pub(super) fn copy(&self, brick: NodeId) -> Option<&FileCopy> {
        self.copies.iter().find(|(other, _)| *other == brick).map(|(_, copy)| copy)
    }

    pub(super) fn blamed(&self, moment: &Moment) -> NodeSet {
        let by = |(brick, copy): &(NodeId, FileCopy)| {
            blamed(*brick, copy, moment.options()).without(NodeSet::of(*brick))
        };
        self.copies.iter().map(by).fold(NodeSet::EMPTY, NodeSet::union)
    }

    /// Whether an acknowledged write has replaced this brick's contents.
    pub(super) fn is_outdated(&self, moment: &Moment, brick: NodeId) -> bool {
        let copy = self.copy(brick).filter(|_| !moment.options().is_arbiter(brick));
        copy.is_some_and(|copy| moment.cluster.monitor().is_replaced(self.name, copy))
    }
}
