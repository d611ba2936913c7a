//! The NameNode's card: what it believes about each block that is shown.

use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, CardStyle, Label};

use super::blocks::{Blocks, ROWS, Shown, replica};
use super::{Moment, data_nodes};
use crate::protocol::hdfs::block::Lease;
use crate::protocol::hdfs::{Chunk, Hdfs, NAME_NODE, ReplicaState};
use crate::scene::parts::{self, Note, comma};

pub(super) fn card(moment: &Moment, blocks: &Blocks) -> Block {
    let mut card = parts::card(NAME_NODE, Label::or("HDFS NameNode", "NameNode"), status(moment, blocks))
        .style(CardStyle::Supporting);
    let line = |row: usize| blocks.shown.get(row).and_then(|block| belief(moment, blocks, block));
    let lines = (0..ROWS).map(|row| line(row).unwrap_or_else(Note::empty).text().block());
    card = card.with(Block::column(lines.collect()).gaps(0, 0));
    card.block()
}

fn status(moment: &Moment, blocks: &Blocks) -> Note {
    let lang = moment.lang;
    let Some(state) = moment.state(NAME_NODE) else { return Note::empty() };
    let Some(node) = state.name_node() else {
        return Note::new(label!(lang, "metadata lost", "元数据丢失", "disk lost", "磁盘丢失"), Tone::Bad);
    };
    let (live, all) = (node.peers.len(), moment.options().data_nodes(moment.cluster.setup().nodes).len());
    let total = blocks.shown.len() + blocks.omitted;
    if blocks.is_in_safe_mode {
        Note::new(
            label!(lang, "safe mode: no writes", "安全模式：不可写", "safe mode", "安全模式"),
            Tone::Plain,
        )
    } else if blocks.omitted > 0 {
        Note::new(
            label!(
                lang,
                "{ROWS} of {total} blocks shown",
                "显示 {total} 个块中的 {ROWS} 个",
                "{total} blocks",
                "共 {total} 个块"
            ),
            Tone::Plain,
        )
    } else if live == all {
        Note::new(
            label!(lang, "keeps track of the blocks", "记录各块的位置", "tracks blocks", "记录块位置"),
            Tone::Plain,
        )
    } else {
        let label = label!(
            lang,
            "counts {live} of {all} DataNodes alive",
            "认为 {live}/{all} 个 DataNode 存活",
            "{live} of {all} alive",
            "{live}/{all} 存活"
        );
        Note::new(label, Tone::Plain)
    }
}

/// The replicas on running DataNodes, whether or not the NameNode has heard of them.
fn usable_replicas(moment: &Moment, block: &Shown) -> usize {
    let running = moment.node_ids().filter(|node| moment.cluster.node(*node).is_some());
    running
        .filter_map(|node| replica(moment, node, block.id))
        .filter(|replica| replica.state == ReplicaState::Finalized)
        .filter(|replica| !block.is_stale(replica) && Chunk::are_intact(&replica.chunks))
        .count()
}

fn belief(moment: &Moment, blocks: &Blocks, block: &Shown) -> Option<Note> {
    let (lang, id, wanted) = (moment.lang, block.id, usize::from(moment.options().replication));
    let node = moment.state(NAME_NODE).and_then(Hdfs::name_node)?;
    let owner = node.files.iter().find(|(_, inode)| inode.blocks.iter().any(|other| other.id == id));
    let (Some((_, inode)), Some(stamp)) = (owner, block.stamp) else {
        return Some(Note::new(
            label!(
                lang,
                "block {id}: in no file",
                "块 {id}：不属于任何文件",
                "{id}: in no file",
                "{id}：无所属文件"
            ),
            Tone::Plain,
        ));
    };
    let is_open = inode.under_construction().is_some_and(|open| open.id == id);
    let length = inode.blocks.iter().find(|other| other.id == id)?.length;
    let (existing, expected) = (usable_replicas(moment, block), block.expected);
    let (label, tone) = match block.holders {
        _ if is_open && matches!(inode.lease, Lease::Recovering(_)) => (
            label!(
                lang,
                "block {id}: lease revoked, in recovery",
                "块 {id}：租约已撤销，恢复中",
                "{id}: in recovery",
                "{id}：恢复中"
            ),
            Tone::Plain,
        ),
        _ if is_open => {
            let nodes = data_nodes(moment, inode.pipeline.iter().copied(), comma(lang));
            let label = label!(
                lang,
                "block {id}, stamp (version) {stamp}: open on DataNodes {nodes}",
                "块 {id}，世代戳（版本）{stamp}：在 DataNode {nodes} 上构建",
                "{id}: stamp {stamp}",
                "{id}：世代戳 {stamp}"
            );
            (label, Tone::Plain)
        }
        None => (
            label!(
                lang,
                "block {id}: locations were only in memory",
                "块 {id}：位置信息只在内存中",
                "{id}: no locations",
                "{id}：位置未知"
            ),
            Tone::Plain,
        ),
        Some(count) if blocks.is_in_safe_mode => (
            label!(
                lang,
                "block {id}: {count} of {wanted} replicas reported",
                "块 {id}：已报告 {count}/{wanted} 个副本",
                "{id}: {count} of {wanted} reported",
                "{id}：已报告 {count}/{wanted}"
            ),
            Tone::Plain,
        ),
        Some(count) if count > 0 && count < existing => (
            label!(
                lang,
                "block {id}: {existing} replicas exist, {count} reported so far",
                "块 {id}：实有 {existing} 个副本，目前已报告 {count} 个",
                "{id}: {count} of {existing} reported",
                "{id}：已报告 {count}/{existing}"
            ),
            Tone::Plain,
        ),
        Some(0) => (
            label!(
                lang,
                "block {id} is missing: 0 of {wanted} replicas",
                "块 {id} 缺失：0/{wanted} 个副本",
                "{id}: 0 of {wanted} replicas",
                "{id}：0/{wanted} 个副本"
            ),
            Tone::Bad,
        ),
        Some(count) if count < wanted => (
            label!(
                lang,
                "block {id} is under-replicated: {count} of {wanted} replicas",
                "块 {id} 副本不足：{count}/{wanted}",
                "{id}: {count} of {wanted} replicas",
                "{id}：{count}/{wanted} 个副本"
            ),
            Tone::Plain,
        ),
        Some(_) if usize::from(length) < expected => (
            label!(
                lang,
                "block {id} has only {length} of {expected} acknowledged bytes",
                "块 {id}：已确认 {expected} 个字节，只剩 {length} 个",
                "{id}: {length} of {expected} bytes",
                "{id}：{length}/{expected} 个字节"
            ),
            Tone::Bad,
        ),
        Some(count) => (
            label!(
                lang,
                "block {id}, length {length}: {count} of {wanted} replicas reported",
                "块 {id}，长度 {length}：已报告 {count}/{wanted} 个副本",
                "{id}: {count} of {wanted} replicas",
                "{id}：{count}/{wanted} 个副本"
            ),
            Tone::Plain,
        ),
    };
    Some(Note::new(label, tone))
}
