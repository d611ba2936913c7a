//! The response and the edit that each call to the NameNode must get.

use lamplight_check::evidence_word;
use lamplight_protocol::NodeId;

use super::{NameNodeContract, split};
use crate::check::roles::Turn;
use crate::protocol::Word;
use crate::protocol::hdfs::Response::{Done, Later, Refused};
use crate::protocol::hdfs::block::{Inode, Lease};
use crate::protocol::hdfs::message::Caller;
use crate::protocol::hdfs::{Block, BlockId, Call, Error, Hdfs, Message, Obstacle, Response};

const FILES_MAX: usize = 8;
const BLOCKS_MAX: usize = 8;
const DELETIONS_MAX: usize = 64;

/// A response, and the rule that requires it.
type Ruling = (Response, &'static str);

/// The DataNodes that the response places a replica on. They decide only where the policy leaves a choice.
fn claimed(turn: &Turn<'_, Hdfs>) -> Vec<NodeId> {
    match turn.sent.first() {
        Some((_, Message::Response(_, Response::Allocated(_, nodes)))) => {
            nodes.iter().map(|(node, _)| *node).collect()
        }
        Some((_, Message::Response(_, Response::DataNode(node)))) => vec![*node],
        _ => Vec::new(),
    }
}

impl NameNodeContract {
    pub(super) fn respond(
        &mut self,
        from: NodeId,
        caller: Caller,
        call: &Call,
        turn: &Turn<'_, Hdfs>,
    ) -> Ruling {
        let (name, lease) = (caller.file, Lease::Held(from, caller.stream));
        let recovery = |is_over| {
            (
                if is_over { Done } else { Later(Obstacle::Recovering) },
                evidence_word!(
                    "a recovery is done exactly when it has closed the file",
                    "恢复恰好在关闭文件时才算完成"
                ),
            )
        };
        match (call, self.namespace.files.get(&name).cloned()) {
            (Call::GetLocations, Some(inode)) => self.locate(&inode),
            _ if self.is_in_safe_mode() && *call != Call::GetLocations => {
                (Later(Obstacle::SafeMode), evidence_word!("it is in safe mode", "它处于安全模式"))
            }
            (Call::Delete, inode) => self.delete(name, (from, caller.number), inode.is_some(), turn),
            (Call::Open, None) if self.namespace.files.len() >= FILES_MAX => {
                (Refused(Error::Full), evidence_word!("the namespace is full", "命名空间已满"))
            }
            (Call::Open, None) => {
                self.namespace.counters.inode += 1;
                self.grant(name, Inode { id: self.namespace.counters.inode, lease, ..Inode::default() }, turn)
            }
            (_, None) => {
                (Refused(Error::NotFound), evidence_word!("the file does not exist", "该文件不存在"))
            }
            (Call::Open, Some(inode)) => self.open(from, caller, inode, turn),
            (Call::RecoverLease, Some(inode)) => recovery(self.revoke(name, &inode, turn)),
            (Call::AwaitRecovery, Some(inode)) => recovery(!matches!(inode.lease, Lease::Recovering(_))),
            (Call::Complete(last), Some(inode))
                if inode.lease == Lease::Closed && inode.blocks.last() == last.as_ref() =>
            {
                (Done, evidence_word!("the file is already closed with this block", "该文件已经以这个块关闭"))
            }
            (_, Some(inode)) if (inode.lease, inode.grant) == (lease, caller.grant) => {
                self.change(name, inode, call, turn).unwrap_or_else(|refusal| refusal)
            }
            _ => (
                Refused(Error::LeaseLost),
                evidence_word!(
                    "the caller does not hold the current grant of the lease",
                    "调用方不持有当前授予的租约"
                ),
            ),
        }
    }

    fn delete(&mut self, name: Word, call: (NodeId, u32), exists: bool, turn: &Turn<'_, Hdfs>) -> Ruling {
        let earlier = self.deletions.iter().find(|(other, _)| *other == call).map(|(_, existed)| *existed);
        if earlier.is_none() {
            self.deletions.insert(0, (call, exists));
            self.deletions.truncate(DELETIONS_MAX);
            if exists {
                self.edit(name, None, turn);
            }
        }
        let response = if earlier.unwrap_or(exists) { Done } else { Refused(Error::NotFound) };
        (
            response,
            evidence_word!(
                "a deletion is executed once, and a retry gets the first result",
                "删除只执行一次，重试应得到第一次的结果"
            ),
        )
    }

    fn locate(&self, inode: &Inode) -> Ruling {
        let (complete, open) = split(inode);
        let mut blocks =
            Vec::from_iter(complete.iter().map(|block| (*block, self.map.holders(*block), true)));
        if blocks.iter().any(|(_, holders, _)| holders.is_empty()) {
            let response =
                if self.is_in_safe_mode() { Later(Obstacle::SafeMode) } else { Refused(Error::BlockMissing) };
            return (
                response,
                evidence_word!(
                    "a complete block has no good reported replica",
                    "某个完整块没有已报告的完好副本"
                ),
            );
        }
        blocks.extend(open.map(|block| (block, self.map.candidates(block, inode), false)));
        (
            Response::Locations(inode.id, blocks),
            evidence_word!(
                "a reader is sent to exactly the DataNodes that may have a current replica",
                "读取者应恰好被引向可能有最新副本的 DataNode"
            ),
        )
    }

    fn grant(&mut self, name: Word, inode: Inode, turn: &Turn<'_, Hdfs>) -> Ruling {
        self.namespace.counters.grant += 1;
        let inode = Inode { grant: self.namespace.counters.grant, ..inode };
        self.edit(name, Some(inode.clone()), turn);
        (
            Response::Opened(inode),
            evidence_word!(
                "a free lease is granted under a new number, with the good replicas of a partial last block",
                "空闲的租约应以新的编号授予，并附上未写满的最后一个块的完好副本"
            ),
        )
    }

    fn open(&mut self, from: NodeId, caller: Caller, inode: Inode, turn: &Turn<'_, Hdfs>) -> Ruling {
        let (name, lease) = (caller.file, Lease::Held(from, caller.stream));
        let is_valid = self.idle_us(name, turn) < turn.options.lease_us;
        if inode.lease == lease {
            return (
                Response::Opened(inode),
                evidence_word!("the caller already holds the lease", "调用方已持有该租约"),
            );
        }
        if matches!(inode.lease, Lease::Held(holder, _) if holder != from && is_valid) {
            return (
                Refused(Error::Busy),
                evidence_word!(
                    "another writer has renewed the lease within the soft limit",
                    "另一个写入者已在软限制内续租"
                ),
            );
        }
        if inode.lease != Lease::Closed {
            self.revoke(name, &inode, turn);
            return (
                Later(Obstacle::Recovering),
                evidence_word!(
                    "an expired or abandoned lease is recovered first",
                    "过期或被放弃的租约应先恢复"
                ),
            );
        }
        let partial = inode.blocks.last().filter(|last| last.length < turn.options.block_size);
        match partial.map(|last| self.map.holders(*last)) {
            Some(holders) if holders.is_empty() => (
                Refused(Error::BlockMissing),
                evidence_word!(
                    "the last block has no good reported replica",
                    "最后一个块没有已报告的完好副本"
                ),
            ),
            Some(holders) if holders.len() < turn.options.min_replication.into() => (
                Later(Obstacle::TooFewReplicas),
                evidence_word!(
                    "the last block has fewer than min_replication good replicas",
                    "最后一个块的完好副本少于 min_replication 个"
                ),
            ),
            holders => {
                self.grant(name, Inode { lease, pipeline: holders.unwrap_or_default(), ..inode }, turn)
            }
        }
    }

    /// Completes the last block with the writer's length.
    fn commit(&self, inode: &mut Inode, block: Option<Block>) -> Result<(), Ruling> {
        let version = |block: Block| (block.id, block.stamp);
        if inode.blocks.pop().map(version) != block.map(version) {
            return Err((
                Refused(Error::LeaseLost),
                evidence_word!(
                    "the caller names another last block than the file has",
                    "调用方给出的最后一个块与文件的不同"
                ),
            ));
        }
        if !inode.pipeline.is_empty() && block.is_some_and(|block| self.map.holders(block).is_empty()) {
            return Err((
                Later(Obstacle::TooFewReplicas),
                evidence_word!(
                    "no DataNode has reported the last block finalized at this length",
                    "没有 DataNode 报告最后一个块已按此长度定稿"
                ),
            ));
        }
        inode.blocks.extend(block);
        inode.pipeline.clear();
        Ok(())
    }

    fn allocation(&self, block: Block, pipeline: &[NodeId]) -> Response {
        let incarnation = |node| Some(self.map.reporters.get(node)?.version?.incarnation);
        Response::Allocated(
            block,
            pipeline.iter().map(|node| (*node, incarnation(node).unwrap_or(0))).collect(),
        )
    }

    /// A call by the holder of the lease. `Err` leaves the file unchanged.
    fn change(
        &mut self,
        name: Word,
        mut inode: Inode,
        call: &Call,
        turn: &Turn<'_, Hdfs>,
    ) -> Result<Ruling, Ruling> {
        let (previous, open) = (split(&inode).0.last().copied(), split(&inode).1);
        let placement = evidence_word!(
            "a replica goes to a registered DataNode in the right rack with the fewest replicas",
            "副本应放到正确机架中副本最少的已注册 DataNode 上"
        );
        let ruling = match (call, open) {
            (Call::AddBlock(last, _), Some(open)) if *last == previous => {
                return Err((
                    self.allocation(open, &inode.pipeline),
                    evidence_word!(
                        "a retry gets the block that was already allocated",
                        "重试应得到已经分配的块"
                    ),
                ));
            }
            (Call::AddBlock(last, excluded), _) => {
                self.commit(&mut inode, *last)?;
                if inode.blocks.len() >= BLOCKS_MAX {
                    return Err((Refused(Error::Full), evidence_word!("the file is full", "该文件已满")));
                }
                let claimed = claimed(turn);
                for at in 0..turn.options.replication.into() {
                    let next = self.map.target(&inode.pipeline, excluded, claimed.get(at).copied(), turn);
                    inode.pipeline.extend(next);
                }
                if inode.pipeline.len() < turn.options.min_replication.into() {
                    return Err((
                        Later(Obstacle::TooFewNodes),
                        evidence_word!(
                            "fewer than min_replication DataNodes are available",
                            "可用的 DataNode 少于 min_replication 个"
                        ),
                    ));
                }
                self.namespace.counters.block += 1;
                let block = Block {
                    id: BlockId(self.namespace.counters.block),
                    stamp: self.namespace.next_stamp(),
                    length: 0,
                };
                inode.blocks.push(block);
                (self.allocation(block, &inode.pipeline), placement)
            }
            (Call::AddDataNode { pipeline, excluded }, _) => {
                let target = self.map.target(pipeline, excluded, claimed(turn).first().copied(), turn);
                return Err((target.map_or(Refused(Error::PipelineFailed), Response::DataNode), placement));
            }
            (Call::AbandonBlock(id), Some(open)) if open.id == *id => {
                inode.blocks.pop();
                inode.pipeline.clear();
                (Done, evidence_word!("an abandoned block leaves its file", "被放弃的块应从文件中移除"))
            }
            (Call::AbandonBlock(_), _) => {
                return Err((
                    Done,
                    evidence_word!("only the open block can be abandoned", "只有正在写入的块才能被放弃"),
                ));
            }
            (Call::NewStamp { .. }, _) => (
                Response::Stamp(self.namespace.next_stamp()),
                evidence_word!(
                    "each pipeline gets a new, logged stamp",
                    "每条流水线都应得到一个已记入日志的新世代戳"
                ),
            ),
            (Call::UpdatePipeline(block, pipeline), Some(open))
                if open.id == block.id && open.stamp <= block.stamp =>
            {
                inode.blocks.pop();
                inode.blocks.push(Block { stamp: block.stamp, ..open });
                inode.pipeline.clone_from(pipeline);
                (
                    Done,
                    evidence_word!(
                        "a new pipeline is logged with its stamp and the last committed length",
                        "新的流水线应连同其世代戳和最后提交的长度一起记入日志"
                    ),
                )
            }
            (Call::Complete(last), _) => {
                self.commit(&mut inode, *last)?;
                inode.lease = Lease::Closed;
                (
                    Done,
                    evidence_word!(
                        "a file with a reported last block is closed at the writer's length",
                        "最后一个块已被报告的文件应按写入者给出的长度关闭"
                    ),
                )
            }
            _ => {
                return Err((
                    Refused(Error::LeaseLost),
                    evidence_word!(
                        "the pipeline is not that of the open block, or is outdated",
                        "该流水线不属于正在写入的块，或已过时"
                    ),
                ));
            }
        };
        self.edit(name, Some(inode), turn);
        Ok(ruling)
    }
}
