//! Labels for the options in the setup dialog.

use lamplight_scene::{Lang, word};

pub(super) fn label(field: &str, lang: Lang) -> Option<&'static str> {
    Some(match field {
        "phase_1_quorum" => word!(lang, "Quorum of phase 1", "阶段一的法定数"),
        "phase_2_quorum" => word!(lang, "Quorum of phase 2", "阶段二的法定数"),
        "back_off" => word!(lang, "Wait after being outbid", "被压过后退避"),
        "back_off_us_min" => word!(lang, "Shortest such wait, µs", "最短退避（µs）"),
        "back_off_us_max" => word!(lang, "Longest first wait, µs", "首次最长退避（µs）"),
        "resend_us" => word!(lang, "Ask silent acceptors again after, µs", "重新询问接受者（µs）"),
        "ask_again_us" => word!(lang, "Learners ask again after, µs", "学习者再次询问（µs）"),
        "records_max" => word!(lang, "Most records in the log on disk", "磁盘日志记录上限"),
        _ => return None,
    })
}
