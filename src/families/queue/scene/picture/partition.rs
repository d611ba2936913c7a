//! Which partition and which offsets the picture shows.

use std::ops::Range;

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Label, Text};
use lamplight_scene::{Lang, say};
use lamplight_sim::Cluster;

use crate::protocol::broker::Replica;
use crate::protocol::metadata::Partition;

use crate::protocol::{Append, Item, Options, Queue};
use crate::scene::{ribbons, roles};

const COLUMNS: u64 = 6;

pub(super) struct Shown<'a> {
    pub cluster: &'a Cluster<Queue>,
    pub options: &'a Options,
    pub lang: Lang,
    pub number: u8,
    /// As in the latest committed metadata.
    pub state: Partition,
    replicas: Vec<(NodeId, Replica)>,
    start: u64,
    columns: u64,
}

/// The first partition with an anomaly, or else without a leader, or else with records.
fn most_relevant(cluster: &Cluster<Queue>) -> u8 {
    let monitor = cluster.monitor();
    let ranked = (0..).zip(&monitor.partitions).map(|(number, (ledger, deliveries))| {
        let is_sound = ledger.lost_items().next().is_none()
            && ledger.duplicated + ledger.reordered + deliveries.skipped + deliveries.reprocessed == 0;
        (is_sound, monitor.metadata.partition(number).leader.is_some(), ledger.committed.end() == 0, number)
    });
    ranked.min().map_or(0, |(.., number)| number)
}

impl<'a> Shown<'a> {
    pub(super) fn new(moment: &Moment<'a, Queue>) -> Shown<'a> {
        let (cluster, lang) = (moment.cluster, moment.lang);
        let (options, number) = (&cluster.setup().options, most_relevant(cluster));
        let replica = |node| Some((node, ribbons::replica(cluster, node, number)?));
        let replicas: Vec<_> = options.replicas(number).filter_map(replica).collect();
        let end = replicas.iter().map(|(_, replica)| replica.log.end()).max().unwrap_or(0);
        // The window moves half its width at a time, so that tiles mostly stay in place.
        let start = end.saturating_sub(COLUMNS).next_multiple_of(COLUMNS / 2);
        let state = cluster.monitor().metadata.partition(number);
        // Short logs get fewer columns, so that the notes are next to the records.
        let columns = if end <= COLUMNS / 2 { COLUMNS / 2 } else { COLUMNS };
        Shown { cluster, options, lang, number, state, replicas, start, columns }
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

    /// Where leaders had put the records that are lost.
    pub(super) fn lost_places(&self) -> impl Iterator<Item = Append> {
        let partition = self.cluster.monitor().partitions.get(usize::from(self.number));
        let appends = partition.into_iter().flat_map(|(ledger, _)| ledger.appends.iter().copied());
        appends.filter(|append| self.lost().any(|item| item == append.item))
    }

    /// Whether some broker shows a copy of a record that the leader has lost.
    pub(super) fn shows_lost_record(&self) -> bool {
        let holds = |replica: &Replica, item| {
            self.offsets().any(|offset| replica.log.get(offset).is_some_and(|entry| entry.item == item))
        };
        self.lost().next().is_some_and(|item| self.replicas.iter().any(|(_, replica)| holds(replica, item)))
    }

    /// One line about a partition that is not shown.
    pub(super) fn summary(&self, number: u8) -> Text {
        let (monitor, lang) = (self.cluster.monitor(), self.lang);
        let Some(leader) = monitor.metadata.partition(number).leader.map(roles::broker) else {
            return Text::new(say!(lang, "p{number} has no leader", "p{number} 没有领导者")).tone(Tone::Bad);
        };
        let (committed, lost) = monitor
            .partitions
            .get(usize::from(number))
            .map_or((0, 0), |(ledger, _)| (ledger.committed.end(), ledger.lost_items().count()));
        if lost > 0 {
            let text = say!(lang, "p{number} has lost records", "p{number} 丢失了记录");
            return Text::new(text).tone(Tone::Bad);
        }
        Text::new(Label::or(
            say!(
                lang,
                "Partition {number} (p{number}), not drawn: led by {leader}, {committed} committed",
                "分区 {number}（p{number}）未画出：领导者为 {leader}，已提交 {committed} 条"
            ),
            say!(
                lang,
                "p{number}: led by {leader}, {committed} committed",
                "p{number}：领导者 {leader}，已提交 {committed} 条"
            ),
        ))
    }
}
