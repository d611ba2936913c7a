//! Labels for the options in the setup dialog.

use lamplight_scene::{Lang, word};

pub(super) fn label(field: &str, lang: Lang) -> Option<&'static str> {
    Some(match field {
        "replicas" => word!(lang, "Replicas of each key (N)", "每个键的副本数（N）"),
        "read_quorum" => word!(lang, "Answers to a read (R)", "读取所需答复数（R）"),
        "write_quorum" => word!(lang, "Disks for a write (W)", "写入所需磁盘数（W）"),
        "algorithm" => word!(lang, "How keys find their nodes", "键的分配算法"),
        "virtual_nodes" => word!(lang, "Points of a node on the circle", "每个节点在环上的点数"),
        "initial_members" => word!(lang, "Members at the start", "起始成员数"),
        "initial_keys" => word!(lang, "Keys at the start", "起始键数"),
        "sloppy_quorum" => word!(lang, "Others stand in for owners", "由别的节点顶替拥有者"),
        "read_repair" => word!(lang, "Reads repair replicas", "读修复"),
        "read_load_factor_thousandths" => {
            word!(lang, "Bound of a node's reads, thousandths", "读负载上限（千分之）")
        }
        "gossip_interval_us" => word!(lang, "Time between gossip, µs", "传播消息间隔（µs）"),
        "suspect_after_us" => word!(lang, "Taken for down after, µs", "多久无音讯视为停机（µs）"),
        "replica_timeout_us" => word!(lang, "Wait for a replica, µs", "等待副本（µs）"),
        "anti_entropy_interval_us" => word!(lang, "Time between comparisons, µs", "反熵间隔（µs）"),
        "handoff_interval_us" => word!(lang, "Time between handovers, µs", "移交间隔（µs）"),
        "chunk_keys" => word!(lang, "Most keys in a message", "每条消息的键数上限"),
        "compact_every_records" => word!(lang, "Compact the log after so many records", "每多少记录压缩日志"),
        "hinted_keys_max" => word!(lang, "Most keys kept for others", "代管键数上限"),
        "vector_entries_max" => word!(lang, "Most writers in a version vector", "版本向量的写入者上限"),
        "tombstone_grace_us" => word!(lang, "Tombstones stay for, µs", "墓碑保留时间（µs）"),
        _ => return None,
    })
}
