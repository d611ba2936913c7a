//! The rules of every node's log: each write is synced, the log is compacted, and a disk fault costs only the records
//! that cannot be read.

use lamplight_check::{evidence, evidence_word};
use lamplight_protocol::wal::{Recovered, Tail};
use lamplight_protocol::{EffectBody, Input, SyncId};

use super::cases::Cases;
use super::turn::{Checked, Incarnation, Turn, Write};
use crate::protocol::{INDEX, Monitoring, PROMETHEUS, Record};

/// A log is compacted after this many appends, or after a quarter of its records if that is more.
const APPENDS_MAX: usize = 256;

pub(super) struct Log {
    newest_sync: Option<SyncId>,
    appends_left: usize,
}

impl Log {
    pub(super) fn start(turn: &Turn<'_>, disk: &Recovered<Record>, cases: &mut Cases) -> Checked<Log> {
        let is_harmed = disk.records.is_empty() || matches!(disk.tail, Tail::Damaged { .. });
        let readable = disk.records.get(1..).unwrap_or_default();
        match (turn.writes().collect::<Vec<_>>().as_slice(), is_harmed) {
            ([], false) => {}
            ([Write::Rewrite(records)], true) if *records == readable => cases.repaired_logs += 1,
            (_, false) => {
                return Err(evidence!("changes its intact log when it starts", "启动时改动了完好的日志"));
            }
            (_, true) => {
                let count = readable.len();
                return Err(evidence!(
                    "does not replace its lost or damaged log by its {count} readable records",
                    "没有用 {count} 条可读的记录替换已丢失或损坏的日志"
                ));
            }
        }
        let mut log = Log { newest_sync: None, appends_left: APPENDS_MAX };
        log.follow(turn)?;
        log.newest_sync.ok_or(evidence_word!(
            "starts without syncing its log, which a kill may have left unsynced",
            "启动时没有同步日志，而进程被杀死时日志可能尚未同步"
        ))?;
        Ok(log)
    }

    fn follow(&mut self, turn: &Turn<'_>) -> Checked {
        let mut is_dirty = false;
        for effect in turn.effects {
            match &effect.body {
                EffectBody::Append { .. } => {
                    is_dirty = true;
                    self.appends_left = self
                        .appends_left
                        .checked_sub(1)
                        .ok_or(evidence_word!("does not compact its log", "没有压缩日志"))?;
                }
                EffectBody::Rewrite { records } if records.first() == Some(&Record::Header) => {
                    is_dirty = true;
                    self.appends_left = APPENDS_MAX.max(records.len() / 4);
                }
                EffectBody::Rewrite { .. } => {
                    return Err(evidence!("writes a log without a header", "写入的日志没有文件头"));
                }
                EffectBody::Sync { sync } if self.newest_sync < Some(*sync) => {
                    (is_dirty, self.newest_sync) = (false, Some(*sync));
                }
                EffectBody::Sync { sync } => {
                    return Err(evidence!("uses the sync number {} again", "再次使用了同步编号 {}", sync.0));
                }
                _ => {}
            }
        }
        if is_dirty {
            Err(evidence!("writes to its log without a sync", "写入日志却没有同步"))
        } else {
            Ok(())
        }
    }
}

impl Incarnation for Log {
    fn input(&mut self, turn: &Turn<'_>, _: &Input<Monitoring>, cases: &mut Cases) -> Checked {
        let compactions = match turn.id {
            PROMETHEUS => &mut cases.compactions_of_samples,
            INDEX => &mut cases.compactions_of_documents,
            _ => &mut cases.other_compactions,
        };
        *compactions += turn.writes().filter(|write| matches!(write, Write::Rewrite(_))).count() as u64;
        self.follow(turn)
    }
}
