//! Labels for the options in the setup dialog.

use lamplight_scene::{Lang, word};

pub(super) fn label(field: &str, lang: Lang) -> Option<&'static str> {
    Some(match field {
        "presumption" => word!(lang, "What is presumed", "推定"),
        "read_only_vote" => word!(lang, "Readers drop out after their vote", "只读参与者投票后退出"),
        "one_phase" => word!(lang, "One phase for one participant", "唯一参与者只用一个阶段"),
        "cooperative_termination" => word!(lang, "Participants ask each other", "参与者互相询问"),
        "vote_timeout_us" => word!(lang, "Wait for votes, µs", "等待投票（µs）"),
        "decision_timeout_us" => word!(lang, "Wait for the decision, µs", "等待决定（µs）"),
        "answer_timeout_us" => word!(lang, "Wait for answers, µs", "等待答复（µs）"),
        "latency_us_max" => word!(lang, "Assumed longest latency, µs", "假设的最长延迟（µs）"),
        "sync_us_max" => word!(lang, "Assumed longest disk sync, µs", "假设的最长磁盘同步（µs）"),
        "clock_drift_ppm_max" => word!(lang, "Assumed drift of clocks, ppm", "假设的时钟漂移（ppm）"),
        _ => return None,
    })
}
