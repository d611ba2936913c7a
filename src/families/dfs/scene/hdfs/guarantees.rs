//! The properties, their violations, and the rules that can be broken, in words.

use lamplight_scene::names::Names;
use lamplight_scene::property::Property;
use lamplight_scene::{Lang, word};

use crate::protocol::hdfs::{Rule, Violation};

fn invariant_names(lang: Lang) -> [&'static str; 6] {
    [
        word!(lang, "Pipeline Acknowledgement", "流水线确认"),
        word!(lang, "Durability", "持久性"),
        word!(lang, "Visibility", "可见性"),
        word!(lang, "Replica Agreement", "副本一致"),
        word!(lang, "Monotonic Stamps", "世代戳单调"),
        word!(lang, "Integrity", "完整性"),
    ]
}

pub(super) fn properties(lang: Lang) -> Vec<Property> {
    let statements = [
        word!(
            lang,
            "Every DataNode in a pipeline has received each byte that the pipeline acknowledged.",
            "流水线确认的每个字节，其中每个 DataNode 都已收到。"
        ),
        word!(
            lang,
            "A file keeps what hsync acknowledged while a disk of its pipeline survives, and what hflush acknowledged unless a DataNode loses bytes of that block in a crash.",
            "只要流水线中还有一块磁盘完好，文件就保留 hsync 确认的内容；除非有 DataNode 在崩溃中丢失该块的字节，文件也保留 hflush 确认的内容。"
        ),
        word!(
            lang,
            "A read of a block returns those bytes if they were acknowledged before it began.",
            "读取一个块时，会返回读取开始前已确认的这些字节。"
        ),
        word!(
            lang,
            "Replicas with the same generation stamp are prefixes of each other, and equal once finalized.",
            "世代戳相同的副本互为前缀，定稿后完全相同。"
        ),
        word!(
            lang,
            "A running DataNode never lowers a replica's generation stamp.",
            "运行中的 DataNode 从不降低副本的世代戳。"
        ),
        word!(lang, "A read never returns a corrupt byte.", "读取从不返回损坏的字节。"),
    ];
    // Durability can be violated by a single DataNode, while the others still serve the bytes.
    let names @ [_, _, visibility, _, _, integrity] = invariant_names(lang);
    let invariants = names.into_iter().zip(statements).map(|(name, statement)| {
        let property = Property::invariant(name, statement);
        if name == visibility || name == integrity { property.client_visible() } else { property }
    });
    let history = Property::client_history(
        word!(lang, "Read after hsync", "hsync 后可读"),
        word!(
            lang,
            "A read finds the text of every earlier hsync on that file at its offset.",
            "读取能在相应偏移量处找到此前对该文件每次 hsync 的文本。"
        ),
    );
    invariants.chain([history]).collect()
}

pub(super) fn violation_text(violation: &Violation, names: &dyn Names) -> (String, String) {
    let lang = names.lang();
    let [pipeline, durability, visibility, agreement, stamps, integrity] = invariant_names(lang);
    let (name, facts) = match *violation {
        Violation::PipelineAck { block, length, node } => (
            pipeline,
            tell!(names, [node] "{block} is acknowledged up to length {length}, but {node} in its pipeline has not received that much.",
                "{block} 已确认到长度 {length}，但流水线中的 {node} 还没有收到这么多。"
            ),
        ),
        Violation::Durability { block, promised, node, kept } => (
            durability,
            tell!(names, [node] "{block} was acknowledged up to length {promised}, but {node} keeps length {kept}.",
                "{block} 曾确认到长度 {promised}，但 {node} 只保留了长度 {kept}。"
            ),
        ),
        Violation::Visibility { block, promised, reader, read } => (
            visibility,
            tell!(names, [reader] "{block} was acknowledged up to length {promised}, but {reader}'s later read ends at length {read}.",
                "{block} 曾确认到长度 {promised}，但 {reader} 随后只读到长度 {read}。"
            ),
        ),
        Violation::ReplicaAgreement { block, stamp, nodes: (a, b) } => (
            agreement,
            tell!(names, [a, b] "{a} and {b} both have {block} with stamp {stamp}, but their contents differ.",
                "{a} 和 {b} 上 {block} 的世代戳都是 {stamp}，内容却不同。"
            ),
        ),
        Violation::MonotonicStamps { block, node, from, to } => (
            stamps,
            tell!(names, [node] "the stamp of {block} on {node} fell from {from} to {to}.",
                "{node} 上 {block} 的世代戳从 {from} 降到了 {to}。"
            ),
        ),
        Violation::Integrity { reader } => (
            integrity,
            tell!(names, [reader] "{reader} returned a byte that no client wrote.",
                "{reader} 返回了一个没有客户端写过的字节。"
            ),
        ),
    };
    (name.to_owned(), facts)
}

/// The English text is the rule's own description.
pub(super) fn rule_text(name: &str, lang: Lang) -> Option<&'static str> {
    let chinese = match name {
        "ack_before_downstream" => "DataNode 不等流水线下游就确认数据包。",
        "keep_generation_stamp" => "流水线恢复沿用块的世代戳，过时的副本因此看似最新。",
        "accept_older_stamp" => "DataNode 接受迟到的流水线建立请求，使副本的世代戳倒退（类似 HDFS-7065）。",
        "hsync_without_fsync" => "DataNode 把 hsync 当作 hflush，不调用 fsync。",
        "grant_second_lease" => "第一个写入者的租约仍有效时，NameNode 就把文件交给第二个写入者。",
        "skip_block_recovery" => "租约恢复不询问 DataNode，直接按编辑日志中的长度关闭文件。",
        "recover_longest" => "块恢复选择最长副本的长度，而不是最短的。",
        "recover_without_fencing" => "恢复中的副本仍接受原写入者的数据包。",
        "ignore_checksums" => "节点不验证所收字节的校验和。",
        "ignore_racks" => "NameNode 放置副本时不考虑机架。",
        "skip_edit_sync" => "NameNode 不同步编辑日志就响应。",
        _ => return None,
    };
    let rule = Rule::NAMES.iter().find(|rule| rule.name == name)?;
    Some(if lang.language == Lang::Zh.language { chinese } else { rule.meaning.trim() })
}
