//! Facts for conditions, and the inspector's fields.

use lamplight_scene::facts::{ClusterFactOf, FactKind, FactOf, FactValue};
use lamplight_scene::model::Field;
use lamplight_scene::{Lang, meaning, say, word};

use crate::describe::hdfs::{lease_text, replica_text};
use crate::protocol::hdfs::block::Lease;
use crate::protocol::hdfs::writer::Stream;
use crate::protocol::hdfs::{Block, Hdfs, Options, ReplicaState, Role};
use crate::scene::{cluster_fact, list};

/// The role's name in conditions, and in the reader's language.
pub(super) fn role(node: &Hdfs, lang: Lang) -> (&'static str, &'static str) {
    match node.0 {
        Role::NameNode(_) | Role::Lost => ("namenode", "NameNode"),
        Role::Writer(_) => ("writer", word!(lang, "writer", "写入者")),
        Role::DataNode(_) => ("datanode", "DataNode"),
    }
}

pub(super) fn stream(node: &Hdfs) -> Option<&Stream> {
    if let Role::Writer(writer) = &node.0 { writer.stream.as_ref() } else { None }
}

fn newest(node: &Hdfs) -> Option<Block> {
    match &node.0 {
        Role::NameNode(node) => {
            node.files.values().filter_map(|inode| inode.blocks.last().copied()).max_by_key(|block| block.id)
        }
        Role::Writer(writer) => writer.stream.as_ref()?.last,
        _ => node.replicas().last().map(|replica| replica.block()),
    }
}

fn state(node: &Hdfs) -> Option<&'static str> {
    let stored = node.data_node()?.stored.values().next_back()?;
    Some(match stored.replica.state {
        _ if stored.recovery_id.is_some() => "rur",
        ReplicaState::Finalized => "finalized",
        ReplicaState::BeingWritten => "rbw",
        ReplicaState::WaitingForRecovery => "rwr",
    })
}

fn number(count: Option<usize>) -> FactValue {
    count.map_or(FactValue::None, FactValue::number)
}

pub(super) const FACTS: &[FactOf<Hdfs>] = &[
    FactOf::<Hdfs>::new(
        "role",
        FactKind::Word(&["namenode", "writer", "datanode"]),
        |lang| word!(lang, "its role", "它的角色"),
        |node, _| FactValue::Word(role(node, Lang::En).0),
    ),
    FactOf::<Hdfs>::new(
        "stamp",
        FactKind::Number,
        |lang| word!(lang, "the generation stamp of its newest block or replica", "它最新的块或副本的世代戳"),
        |node, _| number(newest(node).map(|block| block.stamp as usize)),
    ),
    FactOf::<Hdfs>::new(
        "length",
        FactKind::Number,
        |lang| {
            word!(
                lang,
                "the length of the block that `stamp` belongs to: a DataNode counts stored bytes, a writer acknowledged bytes, and the NameNode committed bytes",
                "该块的长度：DataNode 已存储的、写入者已获确认的，或 NameNode 已提交的"
            )
        },
        |node, _| number(newest(node).map(|block| block.length.into())),
    ),
    FactOf::<Hdfs>::new(
        "state",
        FactKind::Word(&["rbw", "rwr", "rur", "finalized"]),
        |lang| word!(lang, "the state of a DataNode's newest replica", "DataNode 上最新副本的状态"),
        |node, _| FactValue::word(state(node)),
    ),
    FactOf::<Hdfs>::new(
        "replicas",
        FactKind::Number,
        |lang| word!(lang, "how many replicas a DataNode stores", "DataNode 存储的副本数"),
        |node, _| number(node.data_node().map(|node| node.stored.len())),
    ),
    FactOf::<Hdfs>::new(
        "pipeline",
        FactKind::Nodes,
        |lang| word!(lang, "the DataNodes in a writer's pipeline", "写入者流水线中的 DataNode"),
        |node, _| FactValue::Nodes(stream(node).map(|stream| stream.pipeline.clone()).unwrap_or_default()),
    ),
    FactOf::<Hdfs>::new(
        "safe_mode",
        FactKind::Flag,
        |lang| word!(lang, "whether it is the NameNode and in safe mode", "它是否为处于安全模式的 NameNode"),
        |node, _| FactValue::Flag(node.name_node().is_some_and(|node| node.safe_mode.is_some())),
    ),
    FactOf::<Hdfs>::new(
        "live",
        FactKind::Nodes,
        |lang| word!(lang, "the DataNodes that the NameNode considers alive", "NameNode 认为存活的 DataNode"),
        |node, _| {
            FactValue::Nodes(
                node.name_node().map(|node| node.peers.keys().copied().collect()).unwrap_or_default(),
            )
        },
    ),
    FactOf::<Hdfs>::new(
        "open_files",
        FactKind::Number,
        |lang| word!(lang, "how many files the NameNode has not closed", "NameNode 尚未关闭的文件数"),
        |node, _| {
            number(
                node.name_node()
                    .map(|node| node.files.values().filter(|inode| inode.lease != Lease::Closed).count()),
            )
        },
    ),
    FactOf::<Hdfs>::new(
        "under_replicated",
        FactKind::Number,
        |lang| {
            word!(
                lang,
                "how many complete blocks have some known replicas, but too few",
                "有已知副本但数量不足的完整块数"
            )
        },
        |node, options| {
            number(node.name_node().map(|node| node.blocks_below(options.replication) - node.blocks_below(1)))
        },
    ),
    FactOf::<Hdfs>::new(
        "missing",
        FactKind::Number,
        |lang| {
            word!(lang, "how many complete blocks have no known good replica", "没有已知完好副本的完整块数")
        },
        |node, _| number(node.name_node().map(|node| node.blocks_below(1))),
    ),
];

pub(super) const CLUSTER_FACTS: &[ClusterFactOf<Hdfs>] = &[
    cluster_fact::<Hdfs>(
        "hazard",
        FactKind::Flag,
        |lang| {
            word!(
                lang,
                "whether an open block has bytes that hflush has acknowledged, but hsync has not",
                "正在写入的块是否有仅经 hflush 确认的字节"
            )
        },
        |monitor, _| FactValue::Flag(monitor.unsynced() > 0),
    ),
    cluster_fact::<Hdfs>(
        "lost",
        FactKind::Number,
        |lang| {
            word!(
                lang,
                "how many acknowledged bytes have been dropped from files, or have no replica left",
                "已从文件中去掉或已没有任何副本的已确认字节数"
            )
        },
        |monitor, _| FactValue::number(monitor.lost()),
    ),
    cluster_fact::<Hdfs>(
        "pipeline_recoveries",
        FactKind::Number,
        |lang| {
            word!(
                lang,
                "how often a writer has dropped a DataNode and continued",
                "写入者剔除 DataNode 后继续写入的次数"
            )
        },
        |monitor, _| FactValue::number(monitor.pipeline_recoveries),
    ),
    cluster_fact::<Hdfs>(
        "block_recoveries",
        FactKind::Number,
        |lang| {
            word!(lang, "how many block recoveries the NameNode has committed", "NameNode 已提交的块恢复次数")
        },
        |monitor, _| FactValue::number(monitor.block_recoveries),
    ),
    cluster_fact::<Hdfs>(
        "copies",
        FactKind::Number,
        |lang| word!(lang, "how many replicas re-replication has made", "重新复制产生的副本数"),
        |monitor, _| FactValue::number(monitor.copies),
    ),
    cluster_fact::<Hdfs>(
        "checksum_errors",
        FactKind::Number,
        |lang| word!(lang, "how often a checksum has revealed a corrupt replica", "校验和发现损坏副本的次数"),
        |monitor, _| FactValue::number(monitor.checksum_errors),
    ),
];

pub(super) fn fields(node: &Hdfs, options: &Options, lang: Lang) -> Vec<Field> {
    let mut fields = vec![Field::new("role", word!(lang, "role", "角色"), role(node, lang).1)];
    let mut add = |key: &'static str, name: &str, value: String| {
        fields.push(Field::new(key, name, if value.is_empty() { "–".to_owned() } else { value }));
    };
    let (stamp, length) =
        newest(node).map(|block| (block.stamp.to_string(), block.length.to_string())).unwrap_or_default();
    add("stamp", word!(lang, "newest block's stamp", "最新块的世代戳"), stamp);
    add("length", word!(lang, "newest block's length", "最新块的长度"), length);
    match &node.0 {
        Role::NameNode(node) => {
            let safe_mode =
                if node.safe_mode.is_some() { say!(lang, "yes", "是") } else { say!(lang, "no", "否") };
            let missing = node.blocks_below(1);
            add("safe_mode", word!(lang, "safe mode", "安全模式"), safe_mode);
            add(
                "live",
                word!(lang, "live DataNodes", "存活的 DataNode"),
                list(node.peers.keys().copied(), &lang),
            );
            let short = node.blocks_below(options.replication) - missing;
            add("under_replicated", word!(lang, "under-replicated", "副本不足"), short.to_string());
            add("missing", word!(lang, "missing", "缺失"), missing.to_string());
            for (name, inode) in node.files.iter() {
                fields.push(Field::new(
                    format!("file {name}"),
                    name.to_string(),
                    lease_text(inode.lease, lang, &|node| node.to_string()),
                ));
            }
        }
        Role::Writer(writer) => {
            let (file, pipeline) = writer
                .stream
                .as_ref()
                .map(|stream| (stream.file.to_string(), list(stream.pipeline.clone(), &lang)))
                .unwrap_or_default();
            add("file", word!(lang, "open file", "打开的文件"), file);
            add("pipeline", word!(lang, "pipeline", "流水线"), pipeline);
        }
        Role::DataNode(_) | Role::Lost => {
            for replica in node.replicas() {
                let field = Field::new(
                    format!("replica {}", replica.id),
                    replica.id.to_string(),
                    replica_text(replica, lang),
                );
                fields.push(field.hint(meaning!(lang, "generation-stamp")));
            }
        }
    }
    fields
}
