//! Labels for the options in the setup dialog.

use lamplight_scene::{Lang, word};

pub(super) fn label(field: &str, lang: Lang) -> Option<&'static str> {
    Some(match field {
        "election_timeout_us_min" => word!(lang, "Shortest election timeout, µs", "最短选举超时（µs）"),
        "election_timeout_us_max" => word!(lang, "Longest election timeout, µs", "最长选举超时（µs）"),
        "heartbeat_interval_us" => word!(lang, "Time between heartbeats, µs", "心跳间隔（µs）"),
        "pre_election" => word!(lang, "Ask before a new ballot", "发起新编号前先询问"),
        "check_quorum" => word!(lang, "Leader steps down without a majority", "失去多数派的领导者退位"),
        "waiting_max" => word!(lang, "Most waiting requests", "等待中的请求上限"),
        "snapshot_every_slots" => word!(lang, "Snapshot after so many slots", "每多少槽位生成快照"),
        "kept_slots" => word!(lang, "Slots kept behind a snapshot", "快照之前保留的槽位数"),
        "snapshot_chunk_bytes_max" => {
            word!(lang, "Most bytes of a snapshot in a message", "每条消息的快照字节上限")
        }
        "window_slots" => word!(lang, "Most slots under way", "进行中的槽位上限"),
        "catch_up_slots_max" => word!(lang, "Most slots in an answer", "每次答复的槽位上限"),
        "phase_1_quorum" => word!(lang, "Quorum of phase 1", "阶段一的法定数"),
        "phase_2_quorum" => word!(lang, "Quorum of phase 2", "阶段二的法定数"),
        "back_off" => word!(lang, "Wait after being outbid", "被压过后退避"),
        _ => return None,
    })
}
