//! Labels for the options in the setup dialog.

use lamplight_scene::{Lang, word};

pub(super) fn label(field: &str, lang: Lang) -> Option<&'static str> {
    Some(match field {
        "election_timeout_us_min" => word!(lang, "Shortest election timeout, µs", "最短选举超时（µs）"),
        "election_timeout_us_max" => word!(lang, "Longest election timeout, µs", "最长选举超时（µs）"),
        "heartbeat_interval_us" => word!(lang, "Time between heartbeats, µs", "心跳间隔（µs）"),
        "pre_vote" => word!(lang, "Ask before an election (PreVote)", "选举前先询问（预投票）"),
        "check_quorum" => word!(lang, "Leader steps down without a majority", "失去多数派的领导者退位"),
        "reads" => word!(lang, "How reads are served", "读取方式"),
        "entries_per_message_max" => word!(lang, "Most entries in a message", "每条消息最多条目数"),
        "messages_in_flight_max" => {
            word!(lang, "Most messages under way to a follower", "发往一个跟随者的在途消息上限")
        }
        "uncommitted_entries_max" => word!(lang, "Most uncommitted entries", "未提交条目上限"),
        "waiting_reads_max" => word!(lang, "Most waiting reads", "等待中的读取上限"),
        "snapshot_every_entries" => word!(lang, "Snapshot after so many entries", "每多少条目生成快照"),
        "log_tail_entries" => word!(lang, "Entries kept behind a snapshot", "快照之前保留的条目数"),
        "snapshot_chunk_bytes_max" => {
            word!(lang, "Most bytes of a snapshot in a message", "每条消息的快照字节上限")
        }
        _ => return None,
    })
}
