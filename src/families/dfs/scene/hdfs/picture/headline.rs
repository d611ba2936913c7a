//! The most important fact about the file system: harm, then what blocks writes, then the state of a block.

use lamplight_scene::lang::plural;
use lamplight_scene::model::Tone;
use lamplight_scene::{say, word};

use super::blocks::{Blocks, Shown, replica};
use super::{Moment, writers};
use crate::protocol::hdfs::block::Lease;
use crate::protocol::hdfs::{Chunk, Hdfs, NAME_NODE, ReplicaState};
use crate::scene::parts::about;

pub(super) fn headline(moment: &Moment, blocks: &Blocks) -> (String, Tone) {
    let harm = loss(moment)
        .or_else(|| wrong_read(moment))
        .or_else(|| blocks.shown.iter().find_map(|block| damage(moment, blocks, block)));
    if let Some(text) = harm {
        return (text, Tone::Bad);
    }
    // An open block comes first, and then the one with the fewest replicas.
    let known = blocks.shown.iter().filter(|block| block.stamp.is_some());
    let text = obstacle(moment, blocks)
        .or_else(|| known.min_by_key(|block| block.count()).map(|block| progress(moment, blocks, block)))
        .unwrap_or_else(|| say!(moment.lang, "The file system has no blocks.", "文件系统中没有数据块。"));
    (text, Tone::Plain)
}

fn loss(moment: &Moment) -> Option<String> {
    let lang = moment.lang;
    let monitor = moment.cluster.monitor();
    let lost = monitor.lost();
    let unsynced = monitor.unsynced();
    let s = plural(if lost > 0 { lost } else { unsynced });
    Some(match (lost, unsynced) {
        (0, 0) => return None,
        (0, _) => say!(
            lang,
            "HDFS acknowledged {unsynced} byte{s} without fsync.",
            "{unsynced} 个字节未经 fsync 就被确认。"
        ),
        (_, 0) if monitor.lost_unsynced() >= lost && monitor.has_crash_loss() => {
            say!(
                lang,
                "A crash lost {lost} byte{s} that hflush had acknowledged.",
                "崩溃丢失了 hflush 已确认的 {lost} 个字节。"
            )
        }
        (_, 0) => say!(lang, "HDFS has lost {lost} acknowledged byte{s}.", "丢失了 {lost} 个已确认的字节。"),
        _ => say!(
            lang,
            "HDFS lost {lost} byte{s}, and acknowledged {unsynced} without fsync.",
            "已丢失 {lost} 个字节；{unsynced} 个字节未经 fsync 就被确认。"
        ),
    })
}

fn wrong_read(moment: &Moment) -> Option<String> {
    let monitor = moment.cluster.monitor();
    let reader = writers::ids(moment).find(|node| writers::is_wrong_read(moment, *node))?;
    Some(match monitor.short_source.filter(|_| monitor.short_readers.contains(reader)) {
        Some(source) => about(moment.names(), source, |source| {
            say!(moment.lang, "{source} returned too few bytes.", "从 {source} 读到的字节不全。")
        }),
        None => say!(moment.lang, "A read returned corrupt data.", "读取返回了损坏的数据。"),
    })
}

fn damage(moment: &Moment, blocks: &Blocks, block: &Shown) -> Option<String> {
    let lang = moment.lang;
    let id = block.id;
    if block.count() == Some(0) && !blocks.is_in_safe_mode {
        return Some(say!(
            lang,
            "Block {id} is missing, with no known replica.",
            "块 {id} 缺失，没有已知的副本。"
        ));
    }
    moment.node_ids().find_map(|node| {
        let replica = replica(moment, node, id)?;
        let problem = if Chunk::are_intact(&replica.chunks) {
            (block.lacks(replica) > 0).then_some(word!(
                lang,
                "lacks acknowledged bytes",
                "缺少已确认的字节"
            ))?
        } else {
            word!(lang, "is corrupt", "已损坏")
        };
        Some(about(moment.names(), node, |node| {
            say!(lang, "{node}'s replica of {id} {problem}.", "{node} 上 {id} 的副本{problem}。")
        }))
    })
}

fn obstacle(moment: &Moment, blocks: &Blocks) -> Option<String> {
    let lang = moment.lang;
    let Some(name_node) = moment.cluster.node(NAME_NODE).and_then(Hdfs::name_node) else {
        return Some(about(moment.names(), NAME_NODE, |node| {
            say!(lang, "Without {node}, no file can be opened.", "{node} 不可用，无法打开文件。")
        }));
    };
    if blocks.is_in_safe_mode {
        return Some(about(moment.names(), NAME_NODE, |node| {
            say!(lang, "In safe mode, {node} allows no changes.", "{node} 处于安全模式，不允许修改。")
        }));
    }
    name_node.files.iter().find_map(|(file, inode)| match inode.lease {
        Lease::Recovering(_) => {
            Some(say!(lang, "Recovery must decide where “{file}” ends.", "恢复过程需要确定 {file} 的长度。"))
        }
        Lease::Held(node, _) if moment.cluster.node(node).is_none() => {
            Some(say!(lang, "A crashed writer still holds the lease.", "已崩溃的写入者仍持有租约。"))
        }
        _ => None,
    })
}

/// How many running DataNodes have finalized a block.
fn finalized(moment: &Moment, block: &Shown) -> usize {
    let running = moment.node_ids().filter(|node| moment.cluster.node(*node).is_some());
    running
        .filter_map(|node| replica(moment, node, block.id))
        .filter(|it| it.state == ReplicaState::Finalized)
        .count()
}

fn progress(moment: &Moment, blocks: &Blocks, block: &Shown) -> String {
    let lang = moment.lang;
    let id = block.id;
    let running = moment.node_ids().filter(|node| moment.cluster.node(*node).is_some());
    let mut held = running.filter_map(|node| Some((node, replica(moment, node, id)?)));
    if let Some((node, _)) = held.find(|(_, replica)| block.is_stale(replica)) {
        return about(moment.names(), node, |node| {
            say!(
                lang,
                "Its old stamp marks {node}'s replica as stale.",
                "{node} 的副本世代戳较旧，已经过时。"
            )
        });
    }
    let files =
        moment.state(NAME_NODE).and_then(Hdfs::name_node).into_iter().flat_map(|node| node.files.values());
    if let Some(node) =
        files.flat_map(|inode| &inode.pipeline).find(|node| moment.cluster.node(**node).is_none())
    {
        return about(moment.names(), *node, |node| {
            say!(lang, "{node} is down, which breaks the pipeline.", "{node} 宕机，流水线中断。")
        });
    }
    let bytes = block.acknowledged;
    let s = plural(bytes);
    let wanted = usize::from(moment.options().replication);
    let live = finalized(moment, block);
    let alike = blocks.shown.iter().filter(|it| it.count() == block.count() && finalized(moment, it) == live);
    let ids = Vec::from_iter(alike.map(|it| it.id.to_string()));
    let are_several = ids.len() > 1;
    let ids = ids.join(word!(lang, " and ", " 和 "));
    match block.count() {
        None => say!(
            lang,
            "Block {id} is open, with {bytes} byte{s} acknowledged.",
            "块 {id} 尚未写完，已确认 {bytes} 个字节。"
        ),
        Some(known) if known > live => about(moment.names(), NAME_NODE, |node| {
            say!(
                lang,
                "{node} still counts unavailable replicas of {ids}.",
                "{node} 尚未发现 {ids} 有副本不可用。"
            )
        }),
        Some(_) if live < wanted && are_several => say!(
            lang,
            "Blocks {ids} each have only {live} of {wanted} replicas.",
            "块 {ids} 各应有 {wanted} 个副本，现在都只有 {live} 个。"
        ),
        Some(_) if live < wanted => say!(
            lang,
            "Block {id} has only {live} of {wanted} replicas.",
            "块 {id} 应有 {wanted} 个副本，现在只有 {live} 个。"
        ),
        Some(known) if known < wanted => about(moment.names(), NAME_NODE, |node| {
            say!(lang, "Not all replicas of {ids} are reported yet.", "{ids} 还有副本未报告给 {node}。")
        }),
        Some(_) if are_several => say!(lang, "Blocks {ids} are fully replicated.", "块 {ids} 的副本齐全。"),
        Some(_) => say!(lang, "Block {id} is complete and fully replicated.", "块 {id} 已写完，副本齐全。"),
    }
}
