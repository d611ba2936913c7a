//! What the disks must hold. A broker acknowledges records before it flushes them, but it must flush in time, and
//! resume from the checkpoints on its disk.

use lamplight_check::Replacement;
use lamplight_check::require;
use lamplight_check::rule::CheckedRule;
use lamplight_check::step_checker::StepChecker;
use lamplight_protocol::wal::{Recovered, Tail};
use lamplight_protocol::{EffectBody, Input, NodeId};
use lamplight_sim::{Cluster, ClusterSetup, Step};

use super::process::{ProcessStep, Verdict};
use super::rule_names::DISKS;
use crate::protocol::broker::Broker;
use crate::protocol::{Entry, Message, Queue, Record, Timer};

/// The partitions that a sequence of records describes.
#[derive(Clone, Default)]
struct File(Vec<Segment>);

#[derive(Clone, Default)]
struct Segment {
    entries: Vec<Entry>,
    checkpoint: u64,
    /// How many of the entries were written before the last fsync began, and before the last one that has finished.
    syncing: usize,
    synced: usize,
}

impl File {
    fn new(partitions: u8) -> File {
        File(vec![Segment::default(); partitions.into()])
    }

    /// A damaged file counts as empty.
    fn recover(disk: &Recovered<Record>, partitions: u8) -> File {
        let mut file = File::new(partitions);
        for record in disk.records.iter().filter(|_| !matches!(disk.tail, Tail::Damaged { .. })) {
            file.apply(record);
        }
        file
    }

    fn apply(&mut self, record: &Record) -> Option<()> {
        match *record {
            Record::Append(partition, entry) => self.0.get_mut(usize::from(partition))?.entries.push(entry),
            Record::Truncate(partition, end) => {
                let segment = self.0.get_mut(usize::from(partition))?;
                segment.entries.truncate(end as usize);
                segment.checkpoint = segment.checkpoint.min(end);
                segment.syncing = segment.syncing.min(end as usize);
                segment.synced = segment.synced.min(end as usize);
            }
            Record::HighWatermark(partition, offset) => {
                self.0.get_mut(usize::from(partition))?.checkpoint = offset;
            }
            _ => {}
        }
        Some(())
    }
}

/// The log of each partition on a starting broker's disk.
pub(super) fn stored_logs(step: &ProcessStep) -> impl Iterator<Item = Vec<Entry>> {
    File::recover(&step.disk(), step.options.partitions).0.into_iter().map(|segment| segment.entries)
}

#[derive(Clone, Default)]
struct BrokerDisk {
    written: File,
    durable: File,
    /// The ID of the last fsync, while it is in progress.
    last_sync: Option<u64>,
    has_contacted_controller: bool,
}

pub(super) struct DiskChecker {
    partitions: u8,
    brokers: Vec<BrokerDisk>,
    has_failed: bool,
}

impl DiskChecker {
    pub(super) fn new(setup: &ClusterSetup<Queue>) -> DiskChecker {
        let partitions = setup.options.partitions;
        let disk = BrokerDisk { durable: File::new(partitions), ..BrokerDisk::default() };
        DiskChecker { partitions, brokers: vec![disk; setup.options.brokers.into()], has_failed: false }
    }
}

impl StepChecker<Queue> for DiskChecker {
    fn rule(&self) -> CheckedRule {
        DISKS
    }

    fn checks_disks(&self) -> bool {
        true
    }

    fn durable(&mut self, node: NodeId, record: &Record) {
        if let Some(disk) = self.brokers.get_mut(node.index()) {
            disk.durable.apply(record);
        }
    }

    fn replaced(&mut self, node: NodeId, _: Replacement) {
        if let Some(disk) = self.brokers.get_mut(node.index()) {
            disk.durable = File::new(self.partitions);
        }
    }

    fn step(&mut self, cluster: &Cluster<Queue>, step: &Step<'_, Queue>) -> Option<String> {
        let step = ProcessStep::of(cluster, step).filter(|_| !self.has_failed)?;
        let verdict = self.brokers.get_mut(step.id.index())?.check(step.node.broker()?, &step);
        self.has_failed = verdict.is_err();
        verdict.err().map(|finding| format!("{} {finding}", step.id))
    }
}

impl BrokerDisk {
    fn check(&mut self, broker: &Broker, step: &ProcessStep) -> Verdict {
        match step.input {
            None => self.check_recovery(broker, step)?,
            Some(Input::Synced(sync)) if self.last_sync == Some(sync.0) => {
                self.last_sync = None;
                self.written.0.iter_mut().for_each(|segment| segment.synced = segment.syncing);
            }
            _ => {}
        }
        self.check_effects(step)?;

        let mut is_dirty = false;
        for replica in &broker.replicas {
            let (partition, flushed) = (replica.partition, replica.flushed as usize);
            let index = usize::from(partition);
            let Some((written, durable)) = self.written.0.get(index).zip(self.durable.0.get(index)) else {
                continue;
            };
            let (held, end) = (replica.log.end(), written.entries.len());
            require!(
                held == end as u64 && replica.log.last() == written.entries.last(),
                "holds a log of p{partition} that ends at {held}, and differs from the {end} records that it has written",
                "持有的 p{partition} 日志末端为 {held}，与它已写入的 {end} 条记录不同"
            );
            require!(
                flushed
                    .checked_sub(1)
                    .is_none_or(|last| durable.entries.get(last) == written.entries.get(last)),
                "considers {flushed} records of p{partition} flushed, but the last of them is not durable",
                "认为 p{partition} 已有 {flushed} 条记录刷盘，但其中最后一条尚未持久化"
            );
            require!(
                flushed == written.synced,
                "considers {flushed} records of p{partition} flushed, but its fsyncs have covered {}",
                "认为 p{partition} 已有 {flushed} 条记录刷盘，但它的 fsync 覆盖了 {} 条",
                written.synced
            );
            let (checkpoint, high_watermark) = (written.checkpoint, replica.high_watermark);
            let syncs = step.effects.iter().any(|effect| matches!(effect.body, EffectBody::Sync { .. }));
            require!(
                checkpoint == high_watermark || (checkpoint < high_watermark && !syncs),
                "has the checkpoint {checkpoint} for p{partition}, whose high watermark is {high_watermark}",
                "为 p{partition} 记录的检查点是 {checkpoint}，而高水位是 {high_watermark}"
            );
            is_dirty |= written.syncing < end || checkpoint < high_watermark;
        }
        require!(
            !is_dirty || self.last_sync.is_some() || step.is_running(Timer::Flush),
            "has unflushed changes, but no flush is scheduled",
            "有未刷盘的修改，却没有安排刷盘"
        );
        let flush_us = step.options.flush_us;
        require!(
            !step.restarts(Timer::Flush)
                && step.timer_set(Timer::Flush).is_none_or(|after_us| after_us == flush_us),
            "does not schedule its flush {flush_us} µs after the first unflushed change",
            "没有把刷盘安排在第一个未刷盘修改的 {flush_us} µs 之后"
        );
        Ok(())
    }

    fn check_recovery(&mut self, broker: &Broker, step: &ProcessStep) -> Verdict {
        let disk = step.disk();
        let is_damaged = matches!(disk.tail, Tail::Damaged { .. });
        let durable = std::mem::take(&mut self.durable);
        let written = File::recover(&disk, step.options.partitions);
        *self = BrokerDisk { written, durable, ..BrokerDisk::default() };
        let bodies = || step.effects.iter().map(|effect| &effect.body);
        let discards = bodies().any(|body| matches!(body, EffectBody::Rewrite { .. }));
        require!(discards || !is_damaged, "keeps writing to a damaged file", "继续写入已损坏的文件");
        require!(!discards || is_damaged, "discards a file that is intact", "丢弃了完好的文件");
        let is_first = bodies().any(|body| matches!(body, EffectBody::Append { record: Record::Started }));
        require!(
            !is_first || (disk.records == [Record::Formatted] && !is_damaged),
            "starts as the first process on a disk that is not freshly formatted",
            "在并非刚格式化的磁盘上以首个进程的身份启动"
        );
        require!(
            is_first || step.host.life > 1 || step.host.disk.harms() > 0,
            "does not record its first start",
            "没有记录自己的首次启动"
        );
        for replica in &broker.replicas {
            let partition = replica.partition;
            let Some(segment) = self.written.0.get(usize::from(partition)) else { continue };
            require!(
                replica.high_watermark == segment.checkpoint,
                "recovers p{partition} with high watermark {}, but the checkpoint on its disk is {}",
                "恢复出的 p{partition} 高水位为 {}，但磁盘上的检查点是 {}",
                replica.high_watermark,
                segment.checkpoint
            );
        }
        Ok(())
    }

    fn check_effects(&mut self, step: &ProcessStep) -> Verdict {
        let mut must_sync = step.input.is_none() || step.fired(Timer::Flush);
        for effect in step.effects {
            match &effect.body {
                EffectBody::Append { record } => {
                    self.written.apply(record);
                    must_sync |= matches!(record, Record::Truncate(..));
                }
                EffectBody::Sync { sync } => {
                    require!(
                        must_sync,
                        "starts an fsync before its flush is due",
                        "在刷盘时间未到时就开始 fsync"
                    );
                    require!(
                        self.last_sync != Some(sync.0),
                        "reuses the ID of an fsync in progress",
                        "重复使用了进行中的 fsync 的 ID"
                    );
                    (self.last_sync, must_sync) = (Some(sync.0), false);
                    self.written.0.iter_mut().for_each(|segment| segment.syncing = segment.entries.len());
                }
                EffectBody::Send {
                    message: Message::BrokerHeartbeat(..) | Message::BrokerRegistration(_),
                    ..
                } if !self.has_contacted_controller => {
                    require!(
                        step.input.is_some() && !step.host.disk.has_unsynced(),
                        "contacts the controller before what it has recovered is durable",
                        "在恢复出的数据持久化之前就联系控制器"
                    );
                    self.has_contacted_controller = true;
                }
                _ => {}
            }
        }
        require!(!must_sync, "does not start the fsync that is due", "没有开始应有的 fsync");
        Ok(())
    }
}
