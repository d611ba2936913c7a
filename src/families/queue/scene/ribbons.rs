//! The grid below the nodes: one ribbon per replica, and one for what the consumer group has processed.

use lamplight_protocol::{NodeId, wal};
use lamplight_scene::grid::{Grid, GridKey, GridRow, KeyStyle};
use lamplight_scene::model::{Cell, Tone};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Cluster;

use crate::protocol::broker::Replica;
use crate::protocol::{Queue, Role};

const COLUMNS: u64 = 12;
/// The positions of the marks in the legend.
const HIGH_WATERMARK: u8 = 0;
const COMMITTED_OFFSET: u8 = 2;
const POSITION: u8 = 3;

fn keys(has_group: bool, lang: Lang) -> Vec<GridKey> {
    let mut keys = vec![
        GridKey::new(
            word!(lang, "high watermark", "高水位"),
            word!(
                lang,
                "The replica knows that the records to the left are committed.",
                "该副本知道左侧的记录已提交。"
            ),
            KeyStyle::Line,
            Tone::Good,
        ),
        GridKey::new(
            word!(lang, "unflushed", "未刷盘"),
            word!(
                lang,
                "A power failure can lose a hollow record. A record's color is its leader epoch.",
                "断电可能丢失空心的记录。记录的颜色表示它的领导者纪元。"
            ),
            KeyStyle::Hollow,
            Tone::Plain,
        ),
        GridKey::new(
            word!(lang, "offset", "已提交位移"),
            word!(
                lang,
                "The group's committed offset. A new owner starts here.",
                "消费者组已提交的位移。新的持有者从这里开始。"
            ),
            KeyStyle::Below,
            Tone::Contender,
        ),
        GridKey::new(
            word!(lang, "position", "消费位置"),
            word!(lang, "A consumer processes the record to the right next.", "消费者接下来处理右侧的记录。"),
            KeyStyle::Above,
            Tone::Member,
        ),
    ];
    keys.truncate(if has_group { 4 } else { 2 });
    keys
}

/// A running broker's replica, or what a crashed broker's disk holds.
pub(super) fn replica(cluster: &Cluster<Queue>, node: NodeId, partition: u8) -> Option<Replica> {
    if let Some(process) = cluster.node(node) {
        return process.broker()?.replica(partition).cloned();
    }
    let disk = &cluster.host(node)?.disk;
    let mut replica = Replica::recover(partition, &wal::recover(&disk.bytes()));
    replica.flushed = if disk.has_unsynced() {
        Replica::recover(partition, &wal::recover(&disk.durable_bytes(0))).log.end()
    } else {
        replica.log.end()
    };
    Some(replica)
}

pub(super) fn grid(cluster: &Cluster<Queue>, lang: Lang) -> Grid {
    let (options, monitor) = (&cluster.setup().options, cluster.monitor());
    let (mut rows, mut starts) = (Vec::new(), Vec::<u64>::new());
    for (partition, (ledger, deliveries)) in (0..).zip(&monitor.partitions) {
        let replicas: Vec<_> =
            options.replicas(partition).map(|node| (node, replica(cluster, node, partition))).collect();
        let end = replicas.iter().filter_map(|(_, replica)| Some(replica.as_ref()?.log.end())).max();
        // The window moves a third of its width at a time, so that cells mostly stay in place.
        let start = end.unwrap_or(0).saturating_sub(COLUMNS).next_multiple_of(COLUMNS / 3);
        starts.push(start);
        let mut add = |name: &str, cell: &dyn Fn(u64) -> Option<Cell>, marks: &[(u64, u8)]| {
            let name = if options.partitions > 1 { format!("p{partition} {name}") } else { name.to_owned() };
            let mut row = GridRow::new(&name, (start..start + COLUMNS).map(cell).collect());
            let visible = marks.iter().filter(|(offset, _)| (start..=start + COLUMNS).contains(offset));
            row.marks = visible.map(|(offset, key)| ((offset - start) as u16, *key)).collect();
            rows.push(row);
        };
        for (node, replica) in &replicas {
            let cell = |offset| {
                let replica = replica.as_ref()?;
                let entry = replica.log.get(offset)?;
                let (item, epoch) = (entry.item, entry.epoch);
                let hint = say!(
                    lang,
                    "offset {offset}: record {item}, key {}, sequence {}, epoch {epoch}",
                    "位移 {offset}：记录 {item}，键 {}，序列号 {}，纪元 {epoch}",
                    item.key,
                    item.sequence
                );
                let (text, tone) = (item.to_string(), Tone::Era(epoch.into()));
                Some(Cell { text, tone, settled: offset < replica.flushed, changed: false, hint })
            };
            let high_watermark = replica.as_ref().map_or(0, |replica| replica.high_watermark);
            add(&node.to_string(), &cell, &[(high_watermark, HIGH_WATERMARK)]);
        }
        if options.consumers > 0 {
            let cell = |offset| {
                let count = *deliveries.counts.get(offset)?;
                let hint = say!(
                    lang,
                    "offset {offset}, times processed: {count}",
                    "位移 {offset}，处理次数：{count}"
                );
                let (text, tone) = match ledger.committed.get(offset) {
                    Some(entry) if count == 1 => (entry.item.to_string(), Tone::Good),
                    _ => (format!("{count}×"), if count == 1 { Tone::Good } else { Tone::Bad }),
                };
                Some(Cell { text, tone, settled: true, changed: false, hint })
            };
            let mut marks = vec![(monitor.metadata.group.offset(partition), COMMITTED_OFFSET)];
            for node in cluster.nodes() {
                if let Some(Queue(Role::Consumer(consumer))) = node {
                    let claims = consumer.claims.iter().filter(|claim| claim.partition == partition);
                    marks.extend(claims.map(|claim| (claim.position, POSITION)));
                }
            }
            add(word!(lang, "done", "已处理"), &cell, &marks);
        }
    }
    let shared = starts.first().filter(|first| starts.iter().all(|start| start == *first));
    let header = |column: u64| shared.map(|start| (start + column).to_string()).unwrap_or_default();
    Grid::new((0..COLUMNS).map(header).collect(), rows, keys(options.consumers > 0, lang))
}
