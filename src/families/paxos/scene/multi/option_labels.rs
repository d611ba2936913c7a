//! Labels for the options in the setup dialog.

use lamplight_scene::{Lang, word};

pub(super) fn label(field: &str, lang: Lang) -> Option<&'static str> {
    Some(match field {
        "election_timeout_us_min" => word!(lang, "Min election timeout", "最短选举超时"),
        "election_timeout_us_max" => word!(lang, "Max election timeout", "最长选举超时"),
        "heartbeat_interval_us" => word!(lang, "Heartbeat interval", "心跳间隔"),
        "pre_election" => word!(lang, "Pre-election (poll before phase 1)", "预选（阶段一之前先探询）"),
        "check_quorum" => word!(lang, "Leader steps down without a quorum", "领导者失去法定人数时退位"),
        "waiting_max" => word!(lang, "Max pending requests", "待处理的请求上限"),
        "snapshot_every_slots" => word!(lang, "Slots between snapshots", "快照间隔（槽位数）"),
        "kept_slots" => word!(lang, "Slots kept after compaction", "日志压缩后保留的槽位数"),
        "snapshot_chunk_bytes_max" => {
            word!(lang, "Max snapshot chunk size, bytes", "快照分块上限（字节）")
        }
        "window_slots" => word!(lang, "Max slots in flight", "在途槽位上限"),
        "catch_up_slots_max" => word!(lang, "Max slots per catch-up response", "每次追赶响应的槽位上限"),
        "phase_1_quorum" => word!(lang, "Phase 1 quorum", "阶段一法定人数"),
        "phase_2_quorum" => word!(lang, "Phase 2 quorum", "阶段二法定人数"),
        "back_off" => word!(lang, "Back off when preempted", "被抢占后退避"),
        _ => return None,
    })
}
