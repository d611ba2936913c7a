//! What the controllers replicate, and every other node has a possibly stale copy of.

use std::ops::Range;
use std::sync::Arc;

use lamplight_protocol::{ClientId, NodeId, NodeSet, RequestId};
use lamplight_raft::protocol::group::StateMachine;
use serde::{Deserialize, Serialize};

use super::Options;
use super::options::PARTITIONS_MAX;

/// The state of the brokers, the partitions and the consumer group.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Metadata {
    /// Counts the committed changes.
    pub(crate) version: u64,
    pub(crate) brokers: Vec<Registration>,
    pub(crate) partitions: Vec<Partition>,
    pub(crate) group: ConsumerGroup,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Registration {
    /// The random ID of the registered process; 0 for the first process on a formatted disk.
    pub incarnation: u64,
    /// The broker epoch, which counts registrations.
    pub epoch: u32,
    pub is_fenced: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Partition {
    pub leader: Option<NodeId>,
    /// Counts the elections.
    pub leader_epoch: u32,
    /// The partition epoch, which grows with every change.
    pub epoch: u32,
    pub isr: NodeSet,
    /// Eligible leader replicas: they left an ISR that was then too small to commit, so they are still complete.
    pub elr: NodeSet,
    /// Former eligible replicas that have restarted, and may or may not be complete. With `elect_last_known_leader`,
    /// it holds the last leader of a leaderless partition instead, as in Kafka's `PartitionChangeBuilder.java`.
    pub last_known_elr: NodeSet,
}

#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub(crate) struct ConsumerGroup {
    pub generation: u32,
    pub is_rebalancing: bool,
    /// Sorted by node.
    pub members: Vec<Member>,
    /// The committed offset of each partition: the next record to process.
    ///
    /// With `auto_offset_reset`, two epochs per partition follow from index `PARTITIONS_MAX` on. A separate field would
    /// change the size of the controllers' disk records, and with it the torn writes of saved runs.
    offsets: Vec<u64>,
}

/// A place in a partition's log. Its epochs are used only with `auto_offset_reset`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Position {
    /// The epoch of the leader that served the record before `offset`.
    pub leader_epoch: u32,
    pub offset: u64,
    /// The epoch in which that record was appended.
    pub last_epoch: Option<u32>,
}

impl Position {
    /// A consumer rewinds only when the leader changes, so a lower offset is later if it is from a later leader.
    pub(crate) fn is_before(self, other: Position) -> bool {
        (self.leader_epoch, self.offset) < (other.leader_epoch, other.offset)
    }
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct Member {
    pub node: NodeId,
    /// The random ID of the consumer's process.
    pub id: u64,
    /// Whether it has given up its partitions and waits for the next generation.
    pub has_joined: bool,
    pub partitions: Vec<u8>,
}

impl Metadata {
    /// Version 0, which every node derives from the options: all replicas are empty and in sync.
    pub(crate) fn initial(options: &Options) -> Arc<Metadata> {
        let partition = |number| Partition {
            leader: options.replicas(number).next(),
            isr: options.replicas(number).collect(),
            ..Partition::default()
        };
        let slots = if options.auto_offset_reset.is_some() { 3 * PARTITIONS_MAX } else { options.partitions };
        Arc::new(Metadata {
            version: 0,
            brokers: vec![Registration::default(); options.brokers.into()],
            partitions: (0..options.partitions).map(partition).collect(),
            group: ConsumerGroup { offsets: vec![0; slots.into()], ..ConsumerGroup::default() },
        })
    }

    pub(crate) fn partition(&self, number: u8) -> Partition {
        self.partitions.get(usize::from(number)).copied().unwrap_or_default()
    }

    pub(crate) fn broker(&self, node: NodeId) -> Registration {
        self.brokers.get(node.index()).copied().unwrap_or_default()
    }
}

impl ConsumerGroup {
    pub(crate) fn member(&self, id: u64) -> Option<&Member> {
        self.members.iter().find(|member| member.id == id)
    }

    pub(crate) fn offset(&self, partition: u8) -> u64 {
        self.offsets.get(usize::from(partition)).copied().unwrap_or_default()
    }

    fn epoch_slots(partition: u8) -> Range<usize> {
        let first = usize::from(PARTITIONS_MAX) + 2 * usize::from(partition);
        first..first + 2
    }

    /// The committed position. Its offset is 0 if the group has never committed.
    pub(crate) fn position(&self, partition: u8) -> Position {
        let offset = self.offset(partition);
        match self.offsets.get(Self::epoch_slots(partition)) {
            Some(&[leader, last]) if offset > 0 => {
                Position { leader_epoch: leader as u32, offset, last_epoch: Some(last as u32) }
            }
            _ => Position { leader_epoch: 0, offset, last_epoch: None },
        }
    }

    pub(crate) fn set_position(&mut self, partition: u8, position: Position) {
        if let Some(offset) = self.offsets.get_mut(usize::from(partition)) {
            *offset = position.offset;
        }
        if let Some([leader, last]) = self.offsets.get_mut(Self::epoch_slots(partition)) {
            (*leader, *last) = (position.leader_epoch.into(), position.last_epoch.unwrap_or(0).into());
        }
    }
}

/// The controllers' state machine. Each command is the next version of the metadata.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Image(pub(crate) Option<Arc<Metadata>>);

impl StateMachine for Image {
    type Command = Arc<Metadata>;
    type Query = ();
    type Output = ();

    fn apply(&mut self, _: u64, _: Option<(ClientId, RequestId)>, metadata: &Arc<Metadata>) {
        self.0 = Some(metadata.clone());
    }

    fn query(&self, (): &()) {}
}
