//! What `lamplight check hdfs` draws and verifies.

mod contracts;
mod data_node;
mod due;
mod name_node;
mod namespace;
mod recovery;
mod writer;

use lamplight_check::audit::Audit;
use lamplight_check::history::OperationOf;
use lamplight_check::node_step::PerNode;
use lamplight_check::step_checker::StepChecker;
use lamplight_check::{Checkable, FaultModel, Judgement, Tolerance, evidence};
use lamplight_protocol::{ClientId, NodeId};
use lamplight_sim::random::Stream;
use lamplight_sim::{Cluster, ClusterSetup, Workload};

use self::recovery::{RecoveryChecker, is_unrecoverable};
use super::responses::Responses;
use super::roles::Incarnation;
use super::{audit_convergence, draw_name, draw_text, draw_unreliable_network};
use crate::protocol::hdfs::block::Lease;
use crate::protocol::hdfs::{
    Answer, Block, BlockId, Command, Error, Hdfs, NAME_NODE, Operation, Options, ReplicaState, Role,
};

const WRITERS: u16 = 2;

/// Whether injected faults can have left this complete block without a good replica.
fn may_be_missing(cluster: &Cluster<Hdfs>, block: BlockId) -> bool {
    cluster.monitor().is_harmed(block) || cluster.monitor().is_close_undone(block)
}

/// Why convergence does not cover every block.
fn exemption(cluster: &Cluster<Hdfs>) -> Option<&'static str> {
    let Some(name_node) = cluster.node(NAME_NODE).and_then(Hdfs::name_node) else {
        return Some("the NameNode lost its disk");
    };
    let mut open = name_node.files.values().filter_map(|inode| inode.under_construction());
    let is_missing =
        |block: &Block| name_node.holders(*block).is_empty() && may_be_missing(cluster, block.id);
    let block = open
        .find(|block| is_unrecoverable(cluster, *block))
        .or(name_node.complete_blocks().find(is_missing))?;
    Some(if cluster.monitor().is_close_undone(block.id) {
        "a power loss undid a close without fsync"
    } else {
        "a lost disk or bit rot left a block without a good replica"
    })
}

/// A file that existed at step `synced` stays until a client asks to delete it, and is gone once a later deletion is done.
fn check_existence(file: &str, inode: u32, synced: u32, history: &[OperationOf<Hdfs>]) -> Option<String> {
    let deletions =
        || history.iter().filter(|it| matches!(&it.command, Command::Delete { file: same } if same == file));
    let may_go = deletions().next().map_or(u32::MAX, |first| first.asked);
    let gone = deletions().find_map(|it| match it.answered {
        Some((at, Answer::Done)) if it.asked > synced => Some(at),
        _ => None,
    });
    let mut reads = history.iter().filter(|it| {
        it.asked > synced && matches!(&it.command, Command::Read { file: same } if same == file)
    });
    reads.find_map(|read| match read.answered.as_ref()? {
        (_, Answer::Data(same, _)) if *same == inode => (gone? < read.asked).then(|| {
            evidence!("{} read {file} after its deletion", "{} 在 {file} 删除之后仍读到了它", read.client)
        }),
        (at, Answer::Data(..) | Answer::Failed(Error::NotFound)) if *at < may_go => Some(evidence!(
            "{file} vanished after an hsync, although no client deleted it",
            "{file} 在 hsync 之后消失了，但没有客户端删除过它"
        )),
        _ => None,
    })
}

impl Checkable for Hdfs {
    type Judge = ();

    fn step_checkers(setup: &ClusterSetup<Self>) -> Vec<Box<dyn StepChecker<Self>>> {
        vec![
            PerNode::<Self, Incarnation<Self>>::boxed(setup),
            Box::<RecoveryChecker>::default(),
            PerNode::<Self, Responses>::boxed(setup),
            PerNode::<Self, namespace::Namespace>::boxed(setup),
        ]
    }

    const STEPS: u32 = 2_500;
    const OPERATION_KINDS: &'static [&'static str] = &["bit rot", "leave safe mode"];

    /// `data_nodes` counts the DataNodes. The NameNode and two writers are added.
    fn draw_setup(data_nodes: u16, stream: &mut Stream) -> ClusterSetup<Self> {
        let options = Options {
            writers: WRITERS,
            racks: stream.between(2, 3) as u16,
            replication: if stream.chance(250_000) { 2 } else { 3 },
            min_replication: (stream.between(1, 2) as u16).min(data_nodes),
            block_size: stream.between(3, 12) as u8,
            heartbeat_us: stream.between(60_000, 200_000),
            lease_us: stream.between(100_000, 400_000),
            ..Options::default()
        };
        let keys = stream.between(1, 3) as u16;
        let workload = Workload { think_us_mean: stream.between(1_000, 40_000), keys, ..Workload::default() };
        let nodes = data_nodes.saturating_add(1 + WRITERS);
        ClusterSetup { nodes, clients: 3, options, workload: Some(workload), ..ClusterSetup::default() }
    }

    /// A pipeline of one DataNode does not survive the loss of its disk.
    fn fault_model(setup: &ClusterSetup<Self>) -> FaultModel {
        let mut model = FaultModel::asynchronous(setup.nodes);
        model.chaos.disks_lost_max = u16::from(setup.options.min_replication > 1);
        model
    }

    /// Draws both switches for replacement and close, and in a third of the runs each option over its whole range.
    fn harden(setup: &mut ClusterSetup<Self>, faults: &mut FaultModel, stream: &mut Stream) {
        let options = &mut setup.options;
        options.replace_datanode = stream.chance(400_000);
        options.close_without_sync = stream.chance(300_000);
        if stream.chance(330_000) {
            let data_nodes = options.data_nodes(setup.nodes).len() as u16;
            options.writers = stream.between(1, 4) as u16;
            options.racks = stream.between(1, 4) as u16;
            options.replication = stream.between(1, 5) as u16;
            options.min_replication =
                stream.between(1, options.replication.min(data_nodes).max(1).into()) as u16;
            options.block_size =
                if stream.chance(400_000) { stream.between(1, 2) } else { stream.between(1, 16) } as u8;
            options.heartbeat_us = stream.between(40_000, 400_000);
            options.timeout_us = stream.between(50_000, 120_000);
            options.lease_us = stream.between(40_000, 600_000);
            setup.nodes = 1 + options.writers + data_nodes;
            *faults = Self::fault_model(setup);
        }
        draw_unreliable_network(faults, stream);
        // Bit rot on several DataNodes at once.
        faults.operators_ppm = if stream.chance(150_000) { 3_000 } else { 0 };
    }

    /// Long and invalid texts, and in one run of four enough files to fill the namespace. One place always remains for the
    /// workload's files.
    fn draw_command(
        cluster: &Cluster<Self>,
        _: ClientId,
        _: &[OperationOf<Self>],
        stream: &mut Stream,
    ) -> Option<Command> {
        let spreads = cluster.seed().is_multiple_of(4);
        let file = if spreads { draw_name(7, stream) } else { "log".to_owned() };
        Some(match stream.between(0, 9) {
            0..3 => Command::Hflush { file, text: draw_text(stream) },
            3..6 => Command::Hsync { file, text: draw_text(stream) },
            6 => Command::Read { file },
            7 => Command::Close { file },
            8 => Command::Recover { file },
            _ => return None,
        })
    }

    fn draw_operation(&self, _: &ClusterSetup<Self>, stream: &mut Stream) -> Option<Operation> {
        self.remedy().or(self.data_node().filter(|_| stream.chance(300_000)).map(|_| Operation::Corrupt))
    }

    fn operation_kind(operation: &Operation) -> &'static str {
        if *operation == Operation::Corrupt { "bit rot" } else { "leave safe mode" }
    }

    /// With a missing block, only an operator can end safe mode.
    fn remedy(&self) -> Option<Operation> {
        self.name_node()?.safe_mode.map(|_| Operation::LeaveSafeMode)
    }

    fn tolerance(setup: &ClusterSetup<Self>) -> Tolerance {
        let spare = setup.options.data_nodes(setup.nodes).len() > setup.options.min_replication.into();
        Tolerance { down: u16::from(spare), ..Tolerance::default() }
    }

    fn may_impair(node: NodeId, setup: &ClusterSetup<Self>) -> bool {
        setup.options.data_nodes(setup.nodes).contains(&node.0)
    }

    /// A pipeline must be able to acknowledge before its nodes give up on each other.
    fn promises_progress(setup: &ClusterSetup<Self>) -> bool {
        lamplight_check::expectations::round_trip_us(setup) < setup.options.timeout_us
    }

    /// Leases are not granted in order, and `recover` takes them away.
    fn may_pass_over(_: &ClusterSetup<Self>) -> bool {
        true
    }

    /// A file is unavailable while its last block may exist only on a DataNode that is down. The workload then makes
    /// progress only after it has deleted that file, and each command before that runs into its timeout.
    fn patience_us(_: &ClusterSetup<Self>) -> u64 {
        300_000_000
    }

    fn serves(answer: &Answer) -> bool {
        matches!(answer, Answer::Written { .. } | Answer::Data(..))
    }

    fn is_crippled(cluster: &Cluster<Self>) -> bool {
        cluster.node(NAME_NODE).is_some_and(|node| node.0 == Role::Lost)
    }

    /// A read returns the text of every hsync on that file that was acknowledged before the read began.
    fn judge(_: &ClusterSetup<Self>, history: &[OperationOf<Self>]) -> Judgement {
        for write in history {
            let (Command::Hsync { file, text }, Some((ended, Answer::Written { inode, offset }))) =
                (&write.command, &write.answered)
            else {
                continue;
            };
            if let Some(found) = check_existence(file, *inode, *ended, history) {
                return Judgement::Broken(found);
            }
            for read in history.iter().filter(|read| read.asked > *ended) {
                if let Some((_, Answer::Data(same, data))) = &read.answered
                    && same == inode
                    && !data.get(usize::from(*offset)..).is_some_and(|rest| rest.starts_with(text.as_str()))
                {
                    let (writer, reader) = (write.client, read.client);
                    return Judgement::Broken(evidence!(
                        "{writer} synced “{text}” at offset {offset} of {file}, and then {reader} read “{data}”",
                        "{writer} 在 {file} 的偏移量 {offset} 处同步了“{text}”，之后 {reader} 却读到“{data}”"
                    ));
                }
            }
        }
        Judgement::Kept
    }

    /// Every abandoned file is closed. Every complete block has exactly its replicas, on two racks, and no others remain.
    /// A block without a good replica is excused only if a lost disk, bit rot or an undone close touched that block.
    fn unsettled(cluster: &Cluster<Self>) -> Option<String> {
        let (options, nodes) = (&cluster.setup().options, cluster.setup().nodes);
        let Some(name_node) = cluster.node(NAME_NODE).and_then(Hdfs::name_node) else {
            let is_harmed = cluster.host(NAME_NODE).is_some_and(|host| host.disk.harms() > 0);
            return (!is_harmed).then(|| {
                evidence!(
                    "the NameNode has not started, although its disk is intact",
                    "NameNode 的磁盘完好，却没有启动"
                )
            });
        };
        let data_nodes = || options.data_nodes(nodes).map(NodeId);
        let replicas = |node| cluster.node(node).into_iter().flat_map(Hdfs::replicas);
        for (name, inode) in name_node.files.iter() {
            let has_stream = |node| match cluster.node(node).map(|node| &node.0) {
                Some(Role::Writer(writer)) => {
                    writer.stream.as_ref().is_some_and(|stream| stream.file == *name)
                }
                _ => false,
            };
            let is_gone = inode.under_construction().is_some_and(|block| is_unrecoverable(cluster, block));
            match inode.lease {
                Lease::Closed => {}
                Lease::Held(writer, _) if has_stream(writer) => {}
                Lease::Recovering(_) if is_gone => {}
                _ => {
                    return Some(evidence!(
                        "the lease of {name} has not been recovered",
                        "{name} 的租约还没有恢复"
                    ));
                }
            }
        }
        let wanted = data_nodes().count().min(options.replication.into());
        for block in name_node.complete_blocks() {
            let holders = name_node.holders(block);
            if holders.is_empty() && may_be_missing(cluster, block.id) {
                continue;
            }
            let actual = data_nodes().filter(|node| replicas(*node).any(|replica| replica.id == block.id));
            let mut copies = data_nodes().flat_map(replicas).filter(|replica| replica.id == block.id);
            let are_current = copies.all(|replica| replica.summary() == (block, ReplicaState::Finalized));
            if !are_current || holders.len() != wanted || !actual.eq(holders.iter().copied()) {
                return Some(evidence!(
                    "{} does not have exactly {wanted} replicas that are all current",
                    "{} 的副本不是恰好 {wanted} 个且全部为最新",
                    block.id
                ));
            }
            let racks = || holders.iter().map(|node| options.rack(*node, nodes));
            if wanted > 1 && options.racks > 1 && racks().min() == racks().max() {
                return Some(evidence!(
                    "all replicas of {} are in one rack",
                    "{} 的所有副本都在同一个机架",
                    block.id
                ));
            }
        }
        let orphan = data_nodes().flat_map(replicas).find(|replica| name_node.block(replica.id).is_none());
        orphan.map(|replica| {
            evidence!(
                "a replica of {} remains, which belongs to no file",
                "{} 不属于任何文件，却仍有副本残留",
                replica.id
            )
        })
    }

    fn audit(cluster: &Cluster<Self>, _: &(), history: &[OperationOf<Self>], audit: &mut Audit) {
        audit_convergence("replication of every block", exemption(cluster), audit);
        let monitor = cluster.monitor();
        audit.hazard("hflush acknowledged bytes without fsync", monitor.flushes);
        audit.count("acknowledged bytes lost after hflush", monitor.lost());
        audit.count("runs that replace failed DataNodes", cluster.setup().options.replace_datanode.into());
        audit.count("runs that close without fsync", cluster.setup().options.close_without_sync.into());
        audit.count("pipeline recoveries", monitor.pipeline_recoveries);
        audit.count("block recoveries", monitor.block_recoveries);
        audit.count("replicas copied", monitor.copies);
        audit.count("checksum errors", monitor.checksum_errors);
        let busy = history
            .iter()
            .filter(|operation| matches!(operation.answered, Some((_, Answer::Failed(Error::Busy)))));
        audit.count("second writers refused", busy.count() as u64);
    }
}
