//! Labels for the options in the setup dialog.

use lamplight_scene::{Lang, word};

pub(super) fn label(field: &str, lang: Lang) -> Option<&'static str> {
    Some(match field {
        "replicas" => word!(lang, "Replication factor (N)", "复制因子（N）"),
        "read_quorum" => word!(lang, "Read quorum (R)", "读法定人数（R）"),
        "write_quorum" => word!(lang, "Write quorum (W)", "写法定人数（W）"),
        "algorithm" => word!(lang, "Placement algorithm", "键的分配算法"),
        "virtual_nodes" => word!(lang, "Virtual nodes per node", "每节点的虚拟节点数"),
        "token_range" => word!(lang, "Token range", "令牌范围"),
        "initial_members" => word!(lang, "Initial members", "初始成员数"),
        "initial_keys" => word!(lang, "Initial keys", "初始键数"),
        "sloppy_quorum" => word!(lang, "Sloppy quorum", "宽松法定人数"),
        "clients_ask_members" => word!(lang, "Clients ask only members", "客户端只访问成员"),
        "read_repair" => word!(lang, "Read repair", "读修复"),
        "read_load_factor_thousandths" => {
            word!(lang, "Read load bound, thousandths", "读负载上限（‰）")
        }
        "gossip_interval_us" => word!(lang, "Gossip interval", "Gossip 间隔"),
        "suspect_after_us" => word!(lang, "Failure detection timeout", "故障检测超时"),
        "replica_timeout_us" => word!(lang, "Replica timeout", "副本超时"),
        "anti_entropy_interval_us" => word!(lang, "Anti-entropy interval", "反熵间隔"),
        "handoff_interval_us" => word!(lang, "Handoff interval", "移交间隔"),
        "chunk_keys" => word!(lang, "Max keys per message", "每条消息的键数上限"),
        "compact_every_records" => word!(lang, "Records between log compactions", "日志压缩间隔（记录数）"),
        "hinted_keys_max" => word!(lang, "Max hinted keys", "暂存键数上限"),
        "vector_entries_max" => word!(lang, "Max version vector entries", "版本向量项数上限"),
        "tombstone_grace_us" => word!(lang, "Tombstone grace period", "墓碑保留时间"),
        _ => return None,
    })
}
