//! A second reading of a run, from the disks: it replays the committed transactions into a tree of its own, and compares
//! that with the servers' trees and with everything that the applications are told.

use std::collections::BTreeMap;
use std::sync::Arc;

use lamplight_check::audit::Audit;
use lamplight_check::evidence;
use lamplight_check::judge::{Judge, Replacement};
use lamplight_protocol::{EffectBody, NodeId};
use lamplight_sim::{Cluster, ClusterSetup, Step};

use super::words;
use crate::protocol::{
    Application, Change, Completion, Label, Message, Packet, Reason, Record, Request, SessionId, SyncKind,
    Tree, Txn, Zab, Zxid,
};

const COUNTERS: [&str; 8] = [
    "DIFF synchronizations",
    "TRUNC synchronizations",
    "SNAP synchronizations",
    "expired sessions",
    "resumed sessions",
    "watch events",
    "checked reads",
    "checked writes",
];

/// What is durable on one disk.
#[derive(Clone, PartialEq, Debug, Default)]
struct Disk {
    accepted_epoch: u32,
    snapshot: Zxid,
    txns: BTreeMap<Zxid, Arc<Txn>>,
    /// If the disk was lost or damaged, the last transaction that it can have held.
    lost_up_to: Option<Zxid>,
}

/// The judge of Zab.
#[derive(Clone, PartialEq, Debug)]
pub struct Replay {
    disks: Vec<Disk>,
    /// Every transaction that has been durable on some disk.
    logged: BTreeMap<Zxid, Arc<Txn>>,
    /// The state after each committed transaction.
    states: BTreeMap<Zxid, Tree>,
    /// Each application's latest session.
    sessions: BTreeMap<NodeId, SessionId>,
    counts: [u64; COUNTERS.len()],
}

impl Replay {
    pub(super) fn audit(&self, audit: &mut Audit) {
        COUNTERS.into_iter().zip(self.counts).for_each(|(name, count)| audit.count(name, count));
    }

    fn count(&mut self, why: &Reason) {
        let [diff, trunc, snap, expired, resumed, events, reads, writes] = &mut self.counts;
        *match why {
            Reason::ReceivesHistory(SyncKind::Diff) => diff,
            Reason::ReceivesHistory(SyncKind::Trunc(_)) => trunc,
            Reason::ReceivesHistory(SyncKind::Snap(_)) => snap,
            Reason::ExpiresSession(_) => expired,
            Reason::Revalidates(_) => resumed,
            Reason::Notified(..) => events,
            Reason::ServesRead { .. } => reads,
            Reason::Completes { is_read: false, .. } => writes,
            _ => return,
        } += 1;
    }

    /// A transaction must be durable on a quorum when it is first delivered.
    fn commit(&mut self, node: NodeId, zxid: Zxid, quorum: usize) -> Result<(), String> {
        let Some((_, last)) = self.states.last_key_value().filter(|(last, _)| **last < zxid) else {
            return Ok(());
        };
        let holds = |disk: &&Disk| {
            disk.lost_up_to >= Some(zxid) || disk.snapshot >= zxid || disk.txns.contains_key(&zxid)
        };
        let holders = self.disks.iter().filter(holds).count();
        let txn = self.logged.get(&zxid).filter(|_| holders >= quorum);
        let txn = txn.ok_or_else(|| {
            evidence!(
                "{node} delivers {zxid}, which is durable on only {holders} disks",
                "{node} 交付了 {zxid}，但它只持久化到 {holders} 块磁盘"
            )
        })?;
        let mut tree = last.clone();
        tree.apply(txn);
        self.states.insert(zxid, tree);
        Ok(())
    }

    fn state(&self, node: NodeId, zxid: Zxid) -> Result<&Tree, String> {
        self.states.get(&zxid).ok_or_else(|| {
            evidence!("{node} is at {zxid}, which was never committed", "{node} 处于从未提交过的 {zxid}")
        })
    }

    /// A read returns the state at its zxid. A write is the transaction at its zxid, given the state before it.
    fn check_result(&self, node: NodeId, done: &Completion) -> Result<(), String> {
        let Completion { request, zxid, result } = done;
        let after = self.state(node, *zxid)?;
        let expected = match (request, self.sessions.get(&node), self.states.range(..zxid).next_back()) {
            _ if request.is_read() => after.read(request),
            (Request::Sync, ..) => after.result_of(&Change::Sync),
            (_, Some(session), Some((_, before))) if before.sessions().contains(session) => {
                let change = before.prepare(*session, request);
                if self.logged.get(zxid).is_none_or(|txn| txn.change != change) {
                    return Err(evidence!(
                        "{node}'s “{}” completed as {zxid}, which is not the expected “{}”",
                        "{node} 的“{}”以事务 {zxid} 完成，但该事务不是应有的“{}”",
                        Label::from(request),
                        Label::from(&change)
                    ));
                }
                after.result_of(&change)
            }
            _ => {
                return Err(evidence!(
                    "{node}'s “{}” completed as {zxid}, outside its session",
                    "{node} 的“{}”以事务 {zxid} 完成，但这发生在它的会话之外",
                    Label::from(request)
                ));
            }
        };
        if *result == expected {
            return Ok(());
        }
        Err(evidence!(
            "{node}'s “{}” returned {}, but the result at {zxid} is {}",
            "{node} 的“{}”返回了 {}，但 {zxid} 处的结果是 {}",
            Label::from(request),
            words::result(result),
            words::result(&expected)
        ))
    }

    /// A client must be notified of a change before it sees a state that includes the change.
    fn check_watches(&self, node: NodeId, application: &Application) -> Result<(), String> {
        let zxid = application.session().last_zxid();
        let tree = self.state(node, zxid)?;
        match application.session().watches().find_map(|(watch, since)| tree.missed_event(watch, since)) {
            Some(event) => Err(evidence!(
                "{node} has seen {zxid}, but its watch did not report {}",
                "{node} 已见过 {zxid}，但它的监视没有报告 {}",
                words::event(&event)
            )),
            None => Ok(()),
        }
    }

    fn check(&mut self, cluster: &Cluster<Zab>, step: &Step<'_, Zab>) -> Result<(), String> {
        let Some(node) = step.party.and_then(|party| party.node()) else { return Ok(()) };
        let Some(subject) = cluster.node(node) else { return Ok(()) };
        let (mut has_delivered, mut has_seen) = (false, false);
        for effect in step.effects {
            self.count(&effect.why);
            match (effect.why, &effect.body) {
                (Reason::Delivers { zxid, .. }, _) => {
                    self.commit(node, zxid, cluster.setup().options.quorum())?;
                    has_delivered = true;
                }
                (Reason::Connected(_, session), _) => {
                    self.sessions.insert(node, session);
                    has_seen = true;
                }
                (Reason::Completes { .. }, _) => has_seen = true,
                (Reason::AcksEpoch { .. }, EffectBody::Send { message: Message::Quorum(segment), .. })
                    if matches!(segment.message(), Some(Packet::AckEpoch { .. })) =>
                {
                    let durable = self.disks.get(node.index()).map(|disk| disk.accepted_epoch);
                    if durable != subject.server().map(|server| server.accepted_epoch()) {
                        return Err(evidence!(
                            "{node} sends ACKEPOCH before its acceptedEpoch is durable",
                            "{node} 在 acceptedEpoch 持久化之前就发送了 ACKEPOCH"
                        ));
                    }
                }
                _ => {}
            }
        }
        if let Some(tree) = subject.server().and_then(|server| server.tree()).filter(|_| has_delivered)
            && self.state(node, tree.last_zxid())? != tree
        {
            return Err(evidence!(
                "{node}'s tree differs from the replay up to {}",
                "{node} 的 znode 树与重放至 {} 的结果不同",
                tree.last_zxid()
            ));
        }
        let Some(application) = subject.application().filter(|_| has_seen) else { return Ok(()) };
        let has_completed = step.effects.iter().any(|effect| matches!(effect.why, Reason::Completes { .. }));
        if let Some(done) = application.completions().1.filter(|done| has_completed && done.is_response()) {
            self.check_result(node, done)?;
        }
        self.check_watches(node, application)
    }
}

impl Judge<Zab> for Replay {
    fn new(setup: &ClusterSetup<Zab>) -> Self {
        Replay {
            disks: vec![Disk::default(); setup.options.servers.into()],
            logged: BTreeMap::new(),
            states: BTreeMap::from([(Zxid::ZERO, Tree::default())]),
            sessions: BTreeMap::new(),
            counts: Default::default(),
        }
    }

    fn durable(&mut self, node: NodeId, record: Record) {
        let Some(disk) = self.disks.get_mut(node.index()) else { return };
        match record {
            Record::AcceptedEpoch(epoch) => disk.accepted_epoch = epoch,
            Record::CurrentEpoch(_) => {}
            Record::Txn(txn) => {
                self.logged.entry(txn.zxid).or_insert_with(|| txn.clone());
                disk.txns.insert(txn.zxid, txn);
            }
            Record::Truncate(last) => disk.txns.retain(|zxid, _| *zxid <= last),
            Record::Snapshot(tree) => disk.snapshot = tree.last_zxid(),
        }
    }

    fn replaced(&mut self, node: NodeId, cause: Replacement) {
        if let Some(disk) = self.disks.get_mut(node.index()) {
            let last = disk.txns.keys().copied().chain([disk.snapshot]).max();
            let lost_up_to = disk.lost_up_to.max(last.filter(|_| cause == Replacement::Harmed));
            *disk = Disk { lost_up_to, ..Disk::default() };
        }
    }

    fn step(&mut self, cluster: &Cluster<Zab>, step: &Step<'_, Zab>) -> Option<String> {
        self.check(cluster, step).err()
    }
}
