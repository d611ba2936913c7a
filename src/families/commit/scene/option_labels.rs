//! Labels for the options in the setup dialog.

use lamplight_scene::{Lang, word};

pub(super) fn label(field: &str, lang: Lang) -> Option<&'static str> {
    Some(match field {
        "presumption" => word!(lang, "Presumed outcome", "推定结果"),
        "read_only_vote" => word!(lang, "Read-only optimization", "只读优化"),
        "one_phase" => word!(lang, "One-phase commit optimization", "一阶段提交优化"),
        "cooperative_termination" => word!(lang, "Cooperative termination", "协作终止协议"),
        "vote_timeout_us" => word!(lang, "Vote timeout", "投票超时"),
        "decision_timeout_us" => word!(lang, "Decision timeout", "决定超时"),
        "answer_timeout_us" => word!(lang, "Response timeout", "响应超时"),
        "latency_us_max" => word!(lang, "Assumed max latency", "假定的最大延迟"),
        "sync_us_max" => word!(lang, "Assumed max fsync time", "假定的最大 fsync 耗时"),
        "clock_drift_ppm_max" => word!(lang, "Assumed max clock drift, ppm", "假定的最大时钟漂移（ppm）"),
        _ => return None,
    })
}
