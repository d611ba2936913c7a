//! What a server has written, and how its memory must agree with that.
//!
//! Each transaction has one predecessor, which its leader fixed when it proposed it. A log in which every transaction
//! follows its predecessor is identified by its last zxid.

use std::collections::BTreeMap;
use std::sync::Arc;

use lamplight_check::require;
use lamplight_protocol::{EffectBody, Input, SyncId};

use super::turn::{Checked, Turn};
use crate::protocol::{Record, Server, Txn, Zxid};

/// Every transaction that was ever proposed, with its predecessor.
#[derive(Default)]
pub(super) struct Ledger(BTreeMap<Zxid, (Zxid, Arc<Txn>)>);

impl Ledger {
    pub(super) fn add(&mut self, predecessor: Zxid, txn: &Arc<Txn>) {
        self.0.entry(txn.zxid).or_insert_with(|| (predecessor, txn.clone()));
    }

    /// The transaction with this zxid, if it directly follows `predecessor`.
    pub(super) fn after(&self, predecessor: Zxid, zxid: Zxid) -> Option<&Arc<Txn>> {
        self.0.get(&zxid).filter(|(known, _)| *known == predecessor).map(|(_, txn)| txn)
    }

    /// The zxids of the history that ends at `last`, newest first and ending with zero.
    pub(super) fn history(&self, last: Zxid) -> impl Iterator<Item = Zxid> {
        std::iter::successors(Some(last), |zxid| Some(self.0.get(zxid)?.0))
    }
}

/// The result of a sequence of records.
#[derive(Clone, Copy, PartialEq, Default)]
pub(super) struct Image {
    pub accepted_epoch: u32,
    pub current_epoch: u32,
    pub last: Zxid,
    pub snapshot: Zxid,
    /// How many transactions the snapshot covers.
    covered: u64,
}

impl Image {
    pub(super) fn add(&mut self, record: &Record) {
        match record {
            Record::AcceptedEpoch(epoch) => self.accepted_epoch = *epoch,
            Record::CurrentEpoch(epoch) => self.current_epoch = *epoch,
            Record::Txn(txn) => self.last = txn.zxid,
            Record::Truncate(zxid) => self.last = self.last.min(*zxid),
            Record::Snapshot(tree) => {
                (self.last, self.snapshot, self.covered) =
                    (tree.last_zxid(), tree.last_zxid(), tree.applied())
            }
        }
    }
}

/// The disk of a running server.
#[derive(Default)]
pub(super) struct Disk {
    /// What was written before this step, and after it.
    pub before: Image,
    pub written: Image,
    /// What the last finished fsync of this process covered.
    pub synced: Image,
    /// What is on the medium.
    pub durable: Image,
    /// The last snapshot that it loaded. It has no earlier transaction in memory.
    pub loaded: Zxid,
    /// If this step wrote currentEpoch, where the log ended at that moment.
    pub adopted: Option<Zxid>,
    /// The transactions that this step proposed.
    pub proposals: Vec<Arc<Txn>>,
    syncing: BTreeMap<SyncId, Image>,
}

impl Disk {
    pub(super) fn recover(turn: &Turn<'_>, records: &[Record], server: &Server) -> Checked<Disk> {
        let mut written = Image::default();
        records.iter().for_each(|record| written.add(record));
        let (node, snapshot) = (turn.id, written.snapshot);
        let applied = server.tree().map_or(Zxid::ZERO, |tree| tree.last_zxid());
        require!(
            applied == snapshot,
            "{node} starts at {applied}, but its snapshot ends at {snapshot}",
            "{node} 从 {applied} 启动，但它的快照止于 {snapshot}"
        );
        Ok(Disk { written, loaded: snapshot, ..Disk::default() })
    }

    pub(super) fn is_syncing(&self) -> bool {
        !self.syncing.is_empty()
    }

    pub(super) fn step(
        &mut self,
        turn: &Turn<'_>,
        leads: bool,
        server: &Server,
        ledger: &mut Ledger,
    ) -> Checked {
        let node = turn.id;
        (self.before, self.adopted) = (self.written, None);
        self.proposals.clear();
        if let Some(Input::Synced(sync)) = turn.input {
            self.synced = self.syncing.remove(sync).unwrap_or(self.synced);
        }
        for effect in turn.effects {
            match &effect.body {
                EffectBody::Append { record } => {
                    match record {
                        Record::Txn(txn) if leads => self.propose(turn, txn, ledger)?,
                        Record::CurrentEpoch(_) => self.adopted = Some(self.written.last),
                        _ => {}
                    }
                    write(turn, &mut self.written, record, ledger)?;
                }
                EffectBody::Rewrite { records } => {
                    let mut image = Image::default();
                    records.iter().try_for_each(|record| write(turn, &mut image, record, ledger))?;
                    let epochs = |image: Image| (image.accepted_epoch, image.current_epoch);
                    require!(
                        epochs(image) == epochs(self.written),
                        "{node}'s snapshot file changes its epochs",
                        "{node} 的快照文件改变了它的纪元"
                    );
                    self.written = image;
                }
                EffectBody::Sync { sync } => {
                    let applied = server.tree().map_or(0, |tree| tree.applied());
                    let behind = applied.saturating_sub(self.written.covered);
                    require!(
                        behind < turn.options.snapshot_every.into(),
                        "{node} takes no snapshot, although it has delivered {behind} transactions since its last",
                        "{node} 自上次快照以来已交付 {behind} 个事务，却没有生成快照"
                    );
                    self.syncing.insert(*sync, self.written);
                }
                _ => {}
            }
        }
        self.check_memory(turn, server)
    }

    fn propose(&mut self, turn: &Turn<'_>, txn: &Arc<Txn>, ledger: &mut Ledger) -> Checked {
        let (node, zxid, Image { last, current_epoch, .. }) = (turn.id, txn.zxid, self.written);
        let counter = if last.epoch == current_epoch { last.counter.saturating_add(1) } else { 1 };
        require!(
            zxid == Zxid { epoch: current_epoch, counter },
            "{node} proposes {zxid} after {last} in epoch {current_epoch}",
            "{node} 在纪元 {current_epoch} 中紧接 {last} 提议了 {zxid}"
        );
        require!(
            !ledger.0.contains_key(&zxid),
            "{node} proposes {zxid}, which has been proposed before",
            "{node} 提议了此前已被提议过的 {zxid}"
        );
        ledger.add(last, txn);
        self.proposals.push(txn.clone());
        Ok(())
    }

    fn check_memory(&self, turn: &Turn<'_>, server: &Server) -> Checked {
        let (node, Image { accepted_epoch, current_epoch, last, .. }) = (turn.id, self.written);
        let logged = server.log().map_or(Zxid::ZERO, |log| log.last_zxid());
        for (name, memory, written, before) in [
            ("acceptedEpoch", server.accepted_epoch(), accepted_epoch, self.before.accepted_epoch),
            ("currentEpoch", server.current_epoch(), current_epoch, self.before.current_epoch),
        ] {
            require!(
                memory == written,
                "{node} has {name} {memory} in memory, but {written} in its log file",
                "{node} 的 {name} 在内存中是 {memory}，在日志文件中却是 {written}"
            );
            require!(
                before <= written,
                "{node} lowers its {name} from {before} to {written}",
                "{node} 把 {name} 从 {before} 降到了 {written}"
            );
        }
        require!(
            logged == last,
            "{node}'s log ends at {logged} in memory, but at {last} in its log file",
            "{node} 的日志在内存中止于 {logged}，在日志文件中却止于 {last}"
        );
        Ok(())
    }
}

fn write(turn: &Turn<'_>, image: &mut Image, record: &Record, ledger: &Ledger) -> Checked {
    if let Record::Txn(txn) = record {
        let (node, zxid, last) = (turn.id, txn.zxid, image.last);
        require!(
            ledger.after(last, zxid) == Some(txn),
            "{node} logs {zxid} directly after {last}, but no leader proposed it there",
            "{node} 在 {last} 之后直接记录 {zxid}，但没有领导者在该位置提议过它"
        );
    }
    image.add(record);
    Ok(())
}
