//! A sentence, a weight and a source for each reason.

use lamplight_protocol::{NodeId, Watched};
use lamplight_scene::names::Names;
use lamplight_scene::{Lang, word};

use super::roles::name_node;
use crate::describe::hdfs::{error_text, obstacle_text};
use crate::protocol::hdfs::{Block, Hdfs, Reason as R, Surplus};
use crate::scene::list;

fn surplus_text(surplus: Surplus, lang: Lang) -> &'static str {
    match surplus {
        Surplus::Orphan => word!(lang, "the block belongs to no file", "该块不属于任何文件"),
        Surplus::Stale => word!(lang, "it is stale", "它已过时"),
        Surplus::Corrupt => word!(lang, "it is corrupt", "它已损坏"),
        Surplus::Excess => word!(lang, "the block has enough others", "该块的其他副本已经足够"),
    }
}

pub(super) fn text(why: &R, node: NodeId, names: &dyn Names) -> String {
    format!("{} {}", names.of(node), predicate(why, names))
}

fn predicate(why: &R, names: &dyn Names) -> String {
    let lang = names.lang();
    match *why {
        R::Ignores => tell!(names, "ignores a late or repeated input.", "忽略一个迟到或重复的输入。"),
        R::Durable => tell!(
            names,
            "finishes fsync, and sends whatever was waiting for it.",
            "完成 fsync，并发出等待它的消息（如有）。"
        ),
        R::Compacts => tell!(names, "replaces its log with its current state.", "用当前状态替换日志。"),
        R::NotApplicable => {
            tell!(names, "has nothing that this request applies to.", "没有适用于此请求的对象。")
        }
        R::NameNodeStarts { safe_mode: false } => {
            tell!(names, "starts with no blocks.", "启动，还没有任何块。")
        }
        R::NameNodeStarts { safe_mode: true } => tell!(
            names,
            "replays its edit log. It knows no block locations yet, so it enters safe mode.",
            "重放编辑日志。它还不知道任何块的位置，于是进入安全模式。"
        ),
        R::MetadataLost => tell!(
            names,
            "has lost its image or edit log, and cannot serve the file system.",
            "丢失了镜像或编辑日志，无法提供文件系统服务。"
        ),
        R::Checks => {
            tell!(names, "runs its periodic check of DataNodes and leases.", "定期检查 DataNode 和租约。")
        }
        R::LeavesSafeMode { forced: false } => tell!(
            names,
            "knows a replica of every complete block, and leaves safe mode.",
            "已知每个完整块的副本，退出安全模式。"
        ),
        R::LeavesSafeMode { forced: true } => {
            tell!(names, "leaves safe mode at the operator's request.", "应运维人员的要求退出安全模式。")
        }
        R::HearsHeartbeat(from) => {
            tell!(names, [from] "receives {from}'s heartbeat.", "收到 {from} 的心跳。")
        }
        R::RequestsReport(from) => {
            tell!(names, [from] "asks {from} for a full block report.", "要求 {from} 发送完整的块报告。")
        }
        R::RecordsReport(from) => tell!(names, [from] "updates its block map from {from}'s report.",
            "根据 {from} 的报告更新块映射。"
        ),
        R::DeclaresDead(other) => {
            tell!(names, [other] "has had no heartbeat from {other} for four intervals, and considers it dead.",
                "已有四个间隔没有收到 {other} 的心跳，认为它已宕机。"
            )
        }
        R::MarksCorrupt(block, other) => {
            tell!(names, [other] "marks the replica of {block} on {other} as corrupt.",
                "把 {other} 上 {block} 的副本标记为损坏。"
            )
        }
        R::OrdersDeletion(block, other, surplus) => {
            tell!(names, [other] "tells {other} to delete its replica of {block}: {}.",
                "要求 {other} 删除 {block} 的副本：{}。",
                surplus_text(surplus, lang)
            )
        }
        R::OrdersTransfer { block, from, to } => {
            tell!(names, [from, to] "tells {from} to copy {block} to {to}.",
                "要求 {from} 把 {block} 复制到 {to}。"
            )
        }
        R::GrantsLease(file, writer) => {
            tell!(names, [writer] "grants {writer} the lease on {file}.", "把 {file} 的租约授予 {writer}。")
        }
        R::RenewsLease(writer) => tell!(names, [writer] "renews {writer}'s lease.", "为 {writer} 续租。"),
        R::Allocates(Block { id, stamp, .. }, nodes) => tell!(
            names,
            "allocates {id} with generation stamp {stamp} on {}.",
            "分配 {id}，世代戳为 {stamp}，放在 {} 上。",
            list(nodes.iter(), names)
        ),
        R::Abandons(block) => {
            tell!(names, "removes the unused block {block}.", "移除未使用的块 {block}。")
        }
        R::IssuesStamp(stamp) => {
            tell!(names, "issues generation stamp {stamp}.", "分配世代戳 {stamp}。")
        }
        R::KeepsStamp(stamp) => {
            tell!(names, "lets the block keep generation stamp {stamp}.", "让该块沿用世代戳 {stamp}。")
        }
        R::UpdatesPipeline(Block { id, stamp, .. }, nodes) => tell!(
            names,
            "logs that {id} has stamp {stamp} and is written to {}.",
            "记录 {id} 的世代戳为 {stamp}，写入 {}。",
            list(nodes.iter(), names)
        ),
        R::Closes(file) => {
            tell!(names, "closes {file}, and releases its lease.", "关闭 {file}，释放其租约。")
        }
        R::ClosesWithoutRecovery(file) => tell!(
            names,
            "closes {file} at the length in its edit log, without block recovery.",
            "不做块恢复，按编辑日志中的长度关闭 {file}。"
        ),
        R::Deletes(file) => {
            tell!(names, "deletes {file} from the namespace.", "从命名空间中删除 {file}。")
        }
        R::Locates(file) => tell!(
            names,
            "lists the blocks of {file} and their DataNodes.",
            "列出 {file} 的各个块及其 DataNode。"
        ),
        R::Confirms => tell!(names, "responds that the call has taken effect.", "回复该调用已经生效。"),
        R::Postpones(obstacle) => tell!(
            names,
            "asks the caller to retry: {}.",
            "要求调用方重试：{}。",
            obstacle_text(obstacle, lang)
        ),
        R::Refuses(error) => {
            tell!(names, "refuses the call: {}.", "拒绝该调用：{}。", error_text(error, lang))
        }
        R::RevokesLease(file) => tell!(
            names,
            "revokes the lease on {file}. Its last block needs block recovery.",
            "收回 {file} 的租约。它的最后一个块需要块恢复。"
        ),
        R::OrdersRecovery { block, id, primary } => {
            tell!(names, [primary] "makes {primary} the primary for recovering {block}, with recovery ID {id}.",
                "指定 {primary} 主持 {block} 的恢复，恢复 ID 为 {id}。"
            )
        }
        R::CommitsRecovery(Block { id, length: 0, .. }) => tell!(
            names,
            "removes {id}, of which recovery found no bytes, and closes the file.",
            "移除 {id}（恢复没有找到它的任何字节），并关闭文件。"
        ),
        R::CommitsRecovery(Block { id, stamp, length }) => tell!(
            names,
            "commits {id} with stamp {stamp} and length {length}, and closes the file.",
            "以世代戳 {stamp}、长度 {length} 提交 {id}，并关闭文件。"
        ),
        R::DataNodeStarts { replicas: 0, .. } => {
            tell!(names, "starts with no replicas.", "启动，没有任何副本。")
        }
        R::DataNodeStarts { replicas, waiting } => tell!(
            names,
            "loads its replicas: {} finalized, {waiting} waiting to be recovered.",
            "载入副本：{} 个已定稿，{waiting} 个等待恢复。",
            replicas - waiting
        ),
        R::DiscardsDisk => tell!(
            names,
            "finds its disk damaged, and starts without replicas.",
            "发现磁盘损坏，丢弃全部副本后启动。"
        ),
        R::SendsHeartbeat => tell!(names, "sends a heartbeat.", "发送心跳。"),
        R::Reports => tell!(names, "sends a full block report.", "发送完整的块报告。"),
        R::CreatesReplica(Block { id, stamp, .. }) => tell!(
            names,
            "creates an empty replica of {id} with stamp {stamp}.",
            "创建 {id} 的空副本，世代戳为 {stamp}。"
        ),
        R::Restamps(Block { id, stamp, .. }) => tell!(
            names,
            "reopens its replica of {id} under stamp {stamp}.",
            "以世代戳 {stamp} 重新打开 {id} 的副本。"
        ),
        R::Receives { block: Block { id, length, .. }, syncs: true } => tell!(
            names,
            "writes {id} up to length {length}, and calls fsync.",
            "把 {id} 写到长度 {length}，并调用 fsync。"
        ),
        R::Receives { block: Block { id, length, .. }, syncs: false } => tell!(
            names,
            "writes {id} up to length {length}, without fsync.",
            "把 {id} 写到长度 {length}，不调用 fsync。"
        ),
        R::Finalizes(Block { id, length, .. }) => tell!(
            names,
            "finalizes its replica of {id} at length {length}.",
            "以长度 {length} 将 {id} 的副本定稿。"
        ),
        R::Forwards(next) => tell!(names, [next] "forwards the request to {next}.", "把请求转发给 {next}。"),
        R::Acknowledges(to) => {
            tell!(names, [to] "acknowledges the request to {to}.", "向 {to} 确认该请求。")
        }
        R::RefusesWrite(block) => tell!(
            names,
            "refuses the request: it has no replica of {block} that this pipeline may write.",
            "拒绝该请求：它没有可供这条流水线写入的 {block} 副本。"
        ),
        R::Blames(next) => {
            tell!(names, [next] "has no acknowledgement from {next}, and reports it as failed.",
                "没有收到 {next} 的确认，报告它已故障。"
            )
        }
        R::RelaysFailure(failed) => {
            tell!(names, [failed] "reports upstream that the pipeline failed at {failed}.",
                "向上游报告流水线在 {failed} 处失败。"
            )
        }
        R::Serves(block) => {
            tell!(names, "sends the visible bytes of {block}.", "发送 {block} 的可见字节。")
        }
        R::CannotServe(block) => tell!(
            names,
            "has no readable replica of this version of {block}.",
            "没有 {block} 这一版本的可读副本。"
        ),
        R::DeletesReplica(Block { id, stamp, .. }) => tell!(
            names,
            "deletes its replica of {id}, which has stamp {stamp}.",
            "删除 {id} 的副本，其世代戳为 {stamp}。"
        ),
        R::Transfers(block, to) => tell!(names, [to] "copies {block} to {to}.", "把 {block} 复制到 {to}。"),
        R::StoresCopy(Block { id, stamp, .. }) => tell!(
            names,
            "stores a copy of {id} with stamp {stamp}.",
            "存储 {id} 的一个副本，世代戳为 {stamp}。"
        ),
        R::Rots(block) => tell!(
            names,
            "now has a flipped bit in its replica of {block}, and does not notice.",
            "上 {block} 的副本发生比特翻转，而它并未察觉。"
        ),
        R::DetectsCorruption(block, from) => {
            tell!(names, [from] "finds that {block} from {from} fails its checksum, and tells {}.",
                "发现来自 {from} 的 {block} 校验和不符，并告知 {}。",
                name_node(names)
            )
        }
        R::LeadsRecovery(block) => tell!(
            names,
            "starts to recover {block}, and asks its DataNodes how long their replicas are.",
            "开始恢复 {block}，向其各 DataNode 询问副本的长度。"
        ),
        R::ReportsReplica(block) => {
            tell!(names, "tells the primary what it has of {block}.", "把自己所存 {block} 的情况告知主节点。")
        }
        R::AwaitsReplicas => tell!(
            names,
            "counts the response, and waits for the other DataNodes.",
            "记下该响应，继续等待其他 DataNode。"
        ),
        R::ChoosesLength(Block { id, stamp, length }) => tell!(
            names,
            "chooses length {length} for {id}, under stamp {stamp}.",
            "为 {id} 选定长度 {length}，世代戳为 {stamp}。"
        ),
        R::Recovers(Block { id, stamp, length }) => tell!(
            names,
            "finalizes its replica of {id} with stamp {stamp} and length {length}.",
            "以世代戳 {stamp}、长度 {length} 将 {id} 的副本定稿。"
        ),
        R::ReportsRecovery(Block { id, length, .. }) => tell!(
            names,
            "tells {} that the recovery of {id} ends at length {length}.",
            "告知 {}：{id} 恢复后的长度为 {length}。",
            name_node(names)
        ),
        R::AbortsRecovery(block) => tell!(
            names,
            "has reached no usable replica of {block}, and gives up this attempt.",
            "没有联系到 {block} 的可用副本，放弃本次尝试。"
        ),
        R::WriterStarts => tell!(names, "starts.", "启动。"),
        R::Queues(client) => {
            tell!(names, "is busy, and queues {client}'s command.", "正忙，把 {client} 的命令排入队列。")
        }
        R::RepeatsAnswer(client) => {
            tell!(names, "repeats its last response to {client}.", "向 {client} 重发上一个响应。")
        }
        R::Opens(file) => {
            tell!(names, "asks {} for the lease on {file}.", "向 {} 申请 {file} 的租约。", name_node(names))
        }
        R::RequestsBlock => {
            tell!(names, "asks {} for a new block.", "向 {} 申请一个新块。", name_node(names))
        }
        R::SetsUpPipeline(Block { id, stamp, .. }) => tell!(
            names,
            "sets up a pipeline for {id} under stamp {stamp}.",
            "以世代戳 {stamp} 为 {id} 建立流水线。"
        ),
        R::SendsPacket { block, sync } => tell!(
            names,
            "sends a packet of {block} down the pipeline, for {}.",
            "沿流水线发送 {block} 的一个数据包，用于 {}。",
            if sync { "hsync" } else { "hflush" }
        ),
        R::SendsLastPacket(block) => tell!(
            names,
            "sends the last packet of {block}, which finalizes it.",
            "发送 {block} 的最后一个数据包，使其定稿。"
        ),
        R::Acknowledged { block: Block { id, length, .. }, synced: true, .. } => tell!(
            names,
            "is told that {id} is on disk up to length {length}.",
            "得到确认：{id} 已落盘到长度 {length}。"
        ),
        R::Acknowledged { block: Block { id, length, .. }, synced: false, .. } => tell!(
            names,
            "is told that {id} has been received up to length {length}.",
            "得到确认：{id} 已接收到长度 {length}。"
        ),
        R::RequestsStamp => tell!(
            names,
            "asks for a new generation stamp, to append to the last block.",
            "申请新的世代戳，以便向最后一个块追加。"
        ),
        R::DropsNode(failed) => {
            tell!(names, [failed] "drops {failed} from the pipeline, and asks for a new generation stamp.",
                "把 {failed} 从流水线中剔除，并申请新的世代戳。"
            )
        }
        R::Replaces(failed) => {
            tell!(names, [failed] "drops {failed} from the pipeline, and asks {} for a replacement.",
                "把 {failed} 从流水线中剔除，并向 {} 申请替补节点。",
                name_node(names)
            )
        }
        R::RequestsReplacement => tell!(
            names,
            "has a short pipeline, and asks {} for another DataNode.",
            "流水线长度不足，向 {} 再申请一个 DataNode。",
            name_node(names)
        ),
        R::ChoosesReplacement(other) => {
            tell!(names, [other] "chooses {other} to join the pipeline.", "选择 {other} 加入流水线。")
        }
        R::RequestsCopy { block, from, to } => {
            tell!(names, [from, to] "asks {from} to copy the acknowledged bytes of {block} to {to}.",
                "请求 {from} 把 {block} 已确认的字节复制到 {to}。"
            )
        }
        R::AddsNode(other) => {
            tell!(names, [other] "adds {other} to the pipeline, and asks for a new generation stamp.",
                "把 {other} 加入流水线，并申请新的世代戳。"
            )
        }
        R::AbandonsBlock(failed) => {
            tell!(names, [failed] "cannot set up the pipeline at {failed}, and abandons the block.",
                "无法在 {failed} 处建立流水线，放弃该块。"
            )
        }
        R::AnnouncesPipeline => tell!(
            names,
            "tells {} that the new pipeline is ready.",
            "告知 {} 新的流水线已就绪。",
            name_node(names)
        ),
        R::Completes(file) => {
            tell!(names, "asks {} to close {file}.", "请求 {} 关闭 {file}。", name_node(names))
        }
        R::StartsRead(file) => tell!(
            names,
            "asks {} where the blocks of {file} are.",
            "向 {} 询问 {file} 各块的位置。",
            name_node(names)
        ),
        R::RequestsDeletion(file) => {
            tell!(names, "asks {} to delete {file}.", "请求 {} 删除 {file}。", name_node(names))
        }
        R::RequestsRecovery(file) => tell!(
            names,
            "asks {} to recover the lease on {file}.",
            "请求 {} 恢复 {file} 的租约。",
            name_node(names)
        ),
        R::ReadsBlock(block, from) => {
            tell!(names, [from] "requests {block} from {from}.", "向 {from} 请求 {block}。")
        }
        R::HasRead { block, length, from } => {
            tell!(names, [from] "reads {block} up to length {length} from {from}.",
                "从 {from} 读取 {block}，长度为 {length}。"
            )
        }
        R::Waits => tell!(
            names,
            "cannot continue yet, and will ask {} again.",
            "暂时无法继续，稍后再询问 {}。",
            name_node(names)
        ),
        R::Retries => tell!(names, "repeats its request.", "重发请求。"),
        R::Renews => tell!(names, "renews its lease.", "续租。"),
        R::Succeeds => {
            tell!(names, "finishes the command, and responds to the client.", "完成命令，响应客户端。")
        }
        R::Fails(error) => {
            tell!(names, "fails the command: {}.", "执行命令失败：{}。", error_text(error, lang))
        }
    }
}

/// Of the reasons in one step, the heaviest is narrated.
pub(super) fn weight(why: &R) -> u8 {
    match why {
        _ if Hdfs::is_milestone(why) => 8,
        R::DiscardsDisk | R::HasRead { .. } | R::ReportsRecovery(_) => 6,
        R::Checks | R::HearsHeartbeat(_) | R::Compacts => 2,
        _ => 5,
    }
}

pub(super) fn source(why: &R) -> &'static str {
    match why {
        R::NameNodeStarts { safe_mode: true } | R::LeavesSafeMode { forced: false } => {
            "HDFS Architecture, Safemode"
        }
        R::DeclaresDead(_) | R::OrdersTransfer { .. } => "HDFS Architecture, Robustness",
        R::DetectsCorruption(..) => "HDFS Architecture, Data Integrity",
        R::ChoosesLength(_) => "Hadoop BlockRecoveryWorker",
        _ => "",
    }
}
