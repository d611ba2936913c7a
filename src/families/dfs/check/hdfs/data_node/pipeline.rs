//! Which requests in a pipeline a DataNode must execute or refuse, and when it must acknowledge them.

use lamplight_check::evidence_word;
use lamplight_protocol::NodeId;

use super::{DataNodeContract, REPLICAS_MAX, Tracked};
use crate::check::hdfs::due::is_corrupt;
use crate::check::roles::Turn;
use crate::protocol::hdfs::ReplicaState::{BeingWritten, Finalized, WaitingForRecovery};
use crate::protocol::hdfs::message::{Envelope, Replacement};
use crate::protocol::hdfs::{Block, BlockId, Chunk, Hdfs, Message, Record, Replica, Stage};

/// The latest request that a replica has executed.
#[derive(Clone, Copy)]
pub(super) struct Request {
    sequence: u32,
    upstream: NodeId,
    arrived_us: u64,
    is_acknowledged: bool,
    /// The replica's length with it.
    end: u8,
}

impl DataNodeContract {
    /// Why a new request must be refused.
    fn objection(&self, block: Block, stage: &Stage, turn: &Turn<'_, Hdfs>) -> Option<&'static str> {
        let first =
            |all: &[(bool, &'static str)]| all.iter().find(|(applies, _)| *applies).map(|(_, why)| *why);
        let (tracked, (own, state)) = match (self.replicas.get(&block.id), stage) {
            (None, Stage::Create(nodes)) => {
                return first(&[
                    (
                        !nodes.contains(&(turn.id, self.version.incarnation)),
                        evidence_word!(
                            "the block was allocated to an earlier incarnation",
                            "该块是分配给更早的 incarnation 的"
                        ),
                    ),
                    (
                        block.id <= self.fence,
                        evidence_word!(
                            "it has deleted this or a later block, or seen one in recovery",
                            "它已删除该块或更晚的块，或见过其中之一处于恢复中"
                        ),
                    ),
                    (self.replicas.len() >= REPLICAS_MAX, evidence_word!("it is full", "它已满")),
                ]);
            }
            (None, _) => return Some(evidence_word!("it has no replica of the block", "它没有该块的副本")),
            (Some(_), Stage::Create(_)) => {
                return Some(evidence_word!("it already has a replica of the block", "它已有该块的副本"));
            }
            (Some(tracked), _) => (tracked, tracked.summary()),
        };
        let oldest = if let Stage::Reopen(oldest) = stage { Some(*oldest) } else { None };
        first(&[
            (state == WaitingForRecovery, evidence_word!("its replica is RWR", "它的副本处于 RWR 状态")),
            (
                tracked.recovery_id.is_some(),
                evidence_word!("its replica is under recovery", "它的副本正在恢复"),
            ),
            (
                own.length < block.length,
                evidence_word!("its replica lacks acknowledged bytes", "它的副本缺少已确认的字节"),
            ),
            (
                own.stamp > block.stamp,
                evidence_word!(
                    "its replica has a newer stamp than the request",
                    "它的副本的世代戳比请求的更新"
                ),
            ),
            (
                own.stamp < oldest.unwrap_or(block.stamp),
                evidence_word!("its replica is stale", "它的副本已过时"),
            ),
            (
                oldest.is_none() && state == Finalized,
                evidence_word!("its replica is finalized", "它的副本已定稿"),
            ),
            (
                own.stamp == block.stamp && oldest.is_some() && tracked.request.is_none(),
                evidence_word!("the setup is older than its replica", "该建立请求比它的副本更旧"),
            ),
        ])
    }

    fn execute(&mut self, Block { id, stamp, length }: Block, stage: &Stage, turn: &Turn<'_, Hdfs>) {
        let empty = || Tracked::new(Replica { id, stamp, state: BeingWritten, chunks: Vec::new() });
        let tracked = self.replicas.entry(id).or_insert_with(empty);
        tracked.replica.stamp = stamp;
        tracked.replica.state = if *stage == Stage::Finalize { Finalized } else { BeingWritten };
        if let Stage::Packet { chunks, sync } = stage {
            let known = tracked.replica.chunks.len();
            let new = (usize::from(length)..).zip(chunks).filter(|(offset, _)| *offset >= known);
            tracked.replica.chunks.extend(new.map(|(_, chunk)| *chunk));
            tracked.is_hsynced |= sync;
            self.skips_sync = !sync;
            self.due.records.push(Record::Replica(tracked.replica.clone()));
        } else {
            self.skips_sync =
                *stage == Stage::Finalize && turn.options.close_without_sync && !tracked.is_hsynced;
            self.changed(
                id,
                evidence_word!(
                    "a DataNode executes and reports a valid request",
                    "DataNode 应执行并报告有效的请求"
                ),
            );
        }
    }

    pub(super) fn on_request(&mut self, envelope: &Envelope, stage: &Stage, turn: &Turn<'_, Hdfs>) {
        let Envelope { block, sequence, ref route } = *envelope;
        let Some(&upstream) = route.iter().take_while(|node| **node != turn.id).last() else { return };
        let downstream = || route.iter().skip_while(|node| **node != turn.id).skip(1);
        let current = self.replicas.get(&block.id).filter(|tracked| tracked.replica.stamp == block.stamp);
        let request = match current
            .and_then(|tracked| tracked.request)
            .filter(|last| last.sequence >= sequence)
        {
            Some(last) if last.sequence > sequence => return,
            Some(repeated) => repeated,
            None => {
                if let Some(objection) = self.objection(block, stage, turn) {
                    return self.due.send(
                        upstream,
                        Message::Ack(block.id, sequence, Some(turn.id)),
                        objection,
                    );
                }
                self.execute(block, stage, turn);
                let end = block.length
                    + if let Stage::Packet { chunks, .. } = stage { chunks.len() as u8 } else { 0 };
                let request =
                    Request { sequence, upstream, arrived_us: turn.clock_us(), is_acknowledged: false, end };
                self.replicas
                    .get_mut(&block.id)
                    .into_iter()
                    .for_each(|tracked| tracked.request = Some(request));
                request
            }
        };
        let patience_us = (2 * downstream().count() as u64 + 1) * turn.options.timeout_us / 2;
        match downstream().next().filter(|_| !request.is_acknowledged) {
            None => self.on_ack(block.id, sequence, None),
            Some(&next) if turn.since_us(request.arrived_us) > patience_us => {
                self.due.send(
                    upstream,
                    Message::Ack(block.id, sequence, Some(next)),
                    evidence_word!("the next DataNode has timed out", "下一个 DataNode 已超时"),
                );
            }
            Some(&next) => {
                let rule = evidence_word!(
                    "a valid request is forwarded until the rest of the pipeline acknowledges it or times out",
                    "有效的请求应持续转发，直到流水线下游确认或超时"
                );
                self.due.send(next, Message::Downstream(envelope.clone(), stage.clone()), rule);
            }
        }
    }

    pub(super) fn on_ack(&mut self, id: BlockId, sequence: u32, failed: Option<NodeId>) {
        let Some(Tracked { request: Some(request), visible, .. }) = self.replicas.get_mut(&id) else {
            return;
        };
        if request.sequence == sequence {
            if failed.is_none() {
                (request.is_acknowledged, *visible) = (true, request.end.max(*visible));
            }
            let rule = evidence_word!(
                "the result of the latest request goes upstream once the rest of the pipeline has responded",
                "流水线下游响应之后，最新请求的结果应发往上游"
            );
            self.due.send(request.upstream, Message::Ack(id, sequence, failed), rule);
        }
    }

    pub(super) fn on_copy_request(&mut self, request: Replacement, turn: &Turn<'_, Hdfs>) {
        let Replacement { block, newest_stamp, sequence, writer, target } = request;
        let rule = evidence_word!(
            "a replacement gets exactly the acknowledged bytes, from a replica with one of the writer's stamps",
            "替补节点应恰好得到已确认的字节，且来源副本须带有写入者的某个世代戳"
        );
        match self.replicas.get(&block.id).map(|tracked| (tracked.summary().0, &tracked.replica.chunks)) {
            Some((own, chunks))
                if block.stamp <= own.stamp && own.stamp <= newest_stamp && own.length >= block.length =>
            {
                let acknowledged = chunks.iter().take(block.length.into()).copied().collect();
                self.due.send(target, Message::PartialReplica(request, acknowledged), rule);
            }
            _ => self.due.send(writer, Message::Ack(block.id, sequence, Some(turn.id)), rule),
        }
    }

    pub(super) fn on_partial_replica(
        &mut self,
        request: Replacement,
        chunks: &[Chunk],
        turn: &Turn<'_, Hdfs>,
    ) {
        let Block { id, stamp, .. } = request.block;
        let rule = evidence_word!(
            "a replacement acknowledges a copy only if it stores it intact, in place of nothing newer",
            "替补节点只有完好地存下副本且没有覆盖更新的副本，才能确认它"
        );
        if self.accepts_copy(id, stamp) && !is_corrupt(chunks) {
            self.replicas.insert(
                id,
                Tracked::new(Replica { id, stamp, state: BeingWritten, chunks: chunks.to_vec() }),
            );
            self.changed(id, rule);
        }
        let has_copy =
            self.replicas.get(&id).is_some_and(|own| own.summary() == (request.block, BeingWritten));
        self.due.send(
            request.writer,
            Message::Ack(id, request.sequence, (!has_copy).then_some(turn.id)),
            rule,
        );
    }
}
