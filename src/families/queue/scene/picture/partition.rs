//! Which partition and which offsets the picture shows.

use std::ops::Range;

use lamplight_protocol::NodeId;
use lamplight_protocol::chunked::Chunked;
use lamplight_scene::Lang;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::Label;
use lamplight_sim::{Cluster, Intervention};

use crate::protocol::broker::Replica;
use crate::protocol::metadata::Partition;
use crate::protocol::{Append, Command, Entry, Item, Options, Queue};
use crate::scene::replicas;

const COLUMNS_MIN: u64 = 4;
const COLUMNS_MAX: u64 = 6;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Misplacement {
    Duplicate,
    Late,
}

pub(super) struct Shown<'a> {
    pub moment: &'a Moment<'a, Queue>,
    pub cluster: &'a Cluster<Queue>,
    pub options: &'a Options,
    pub lang: Lang,
    pub number: u8,
    /// As in the latest committed metadata.
    pub state: Partition,
    replicas: Vec<(NodeId, Replica)>,
    start: u64,
    /// The end of the longest log.
    end: u64,
    columns: u64,
}

/// The first partition with an anomaly, or else without a leader, or else with records.
pub(super) fn most_relevant(cluster: &Cluster<Queue>) -> u8 {
    let monitor = cluster.monitor();
    let ranked = (0..).zip(&monitor.partitions).map(|(number, (ledger, deliveries))| {
        let is_sound = ledger.lost_items().next().is_none()
            && ledger.duplicated + ledger.reordered + deliveries.skipped + deliveries.reprocessed == 0;
        (is_sound, monitor.metadata.partition(number).leader.is_some(), ledger.committed.end() == 0, number)
    });
    ranked.min().map_or(0, |(.., number)| number)
}

/// It depends only on the setup, so that the logs keep their size during a run.
fn columns(cluster: &Cluster<Queue>) -> u64 {
    let sent = cluster.setup().script.iter().map(|scripted| match scripted.act {
        Intervention::Command { command: Command::Send { count, .. }, .. } => u64::from(count),
        _ => 0,
    });
    if sent.sum::<u64>() > COLUMNS_MIN { COLUMNS_MAX } else { COLUMNS_MIN }
}

impl<'a> Shown<'a> {
    pub(super) fn new(moment: &'a Moment<'a, Queue>, number: u8) -> Shown<'a> {
        let cluster = moment.cluster;
        let options = &cluster.setup().options;
        let columns = columns(cluster);
        let replica = |node| Some((node, replicas::replica(cluster, node, number)?));
        let replicas: Vec<_> = options.replicas(number).filter_map(replica).collect();
        let end = replicas.iter().map(|(_, replica)| replica.log.end()).max().unwrap_or(0);
        // The window moves half its width at a time, so that tiles mostly stay in place.
        let start = end.saturating_sub(columns).next_multiple_of(columns / 2);
        let state = cluster.monitor().metadata.partition(number);
        Shown { moment, cluster, options, lang: moment.lang, number, state, replicas, start, end, columns }
    }

    /// A label that names the partition if there are several.
    pub(super) fn qualified(&self, label: &str) -> String {
        if self.options.partitions > 1 { format!("p{} {label}", self.number) } else { label.to_owned() }
    }

    /// A broker's number, unless the script names it.
    pub(super) fn broker_number(&self, node: NodeId) -> Label {
        self.moment.name_or(node, (node.index() + 1).to_string())
    }

    /// The column that all logs keep in view where not all fit.
    pub(super) fn focus(&self) -> u16 {
        self.columns_before(self.end).saturating_sub(2)
    }

    pub(super) fn offsets(&self) -> Range<u64> {
        self.start..self.start + self.columns
    }

    /// How many columns are before an offset, if it is in view.
    pub(super) fn column(&self, offset: u64) -> Option<u16> {
        offset.checked_sub(self.start).filter(|column| *column <= self.columns).map(|column| column as u16)
    }

    /// How many of the columns are before an offset.
    pub(super) fn columns_before(&self, offset: u64) -> u16 {
        offset.saturating_sub(self.start).min(self.columns) as u16
    }

    pub(super) fn replica(&self, node: NodeId) -> Option<&Replica> {
        self.replicas.iter().find(|(other, _)| *other == node).map(|(_, replica)| replica)
    }

    /// The elected leader's replica, while it acts as the leader of the latest epoch.
    pub(super) fn leader(&self) -> Option<&Replica> {
        let replica = self.replica(self.state.leader?)?;
        (replica.is_leader() && replica.state.leader_epoch == self.state.leader_epoch).then_some(replica)
    }

    pub(super) fn lost(&self) -> impl Iterator<Item = Item> {
        let partition = self.cluster.monitor().partitions.get(usize::from(self.number));
        partition.into_iter().flat_map(|(ledger, _)| ledger.lost_items())
    }

    /// The lost record that a broker had appended at this offset as leader.
    pub(super) fn lost_at(&self, broker: NodeId, offset: u64) -> Option<Item> {
        let (ledger, _) = self.cluster.monitor().partitions.get(usize::from(self.number))?;
        self.lost().find(|&item| ledger.appends.contains(&Append { broker, offset, item }))
    }

    pub(super) fn committed(&self) -> Option<&Chunked<Entry>> {
        self.cluster.monitor().partitions.get(usize::from(self.number)).map(|(ledger, _)| &ledger.committed)
    }

    /// The committed record at an offset that the group has passed, and how often it was processed.
    pub(super) fn processed(&self, offset: u64) -> Option<(Entry, u8)> {
        let (ledger, deliveries) = self.cluster.monitor().partitions.get(usize::from(self.number))?;
        Some((*ledger.committed.get(offset)?, *deliveries.counts.get(offset)?))
    }

    /// Compares a record with the same producer's earlier records in view.
    pub(super) fn misplacement(&self, log: &Chunked<Entry>, offset: u64) -> Option<Misplacement> {
        let item = log.get(offset)?.item;
        let mut earlier = (self.start..offset).filter_map(|offset| Some(log.get(offset)?.item));
        if earlier.clone().any(|other| other == item) {
            return Some(Misplacement::Duplicate);
        }
        earlier
            .any(|other| other.producer == item.producer && other.sequence > item.sequence)
            .then_some(Misplacement::Late)
    }
}
