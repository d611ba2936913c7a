//! The violated properties in sentences.

use lamplight_scene::{Lang, say, word};

use crate::protocol::monitor::Violation;

/// A violation: the invariant's name, and the two facts that contradict each other.
pub(super) fn violation(violation: &Violation, lang: Lang) -> (String, String) {
    let facts = match *violation {
        Violation::ElectionSafety { term, first, second } => say!(
            lang,
            "{first} and {second} both became leader in term {term}.",
            "{first} 和 {second} 都在任期 {term} 成为了领导者。"
        ),
        Violation::LeaderAppendOnly { leader, term, index } => say!(
            lang,
            "{leader}, the leader in term {term}, overwrote entry {index} in its own log.",
            "任期 {term} 的领导者 {leader} 覆盖了自己日志中的条目 {index}。"
        ),
        Violation::LogMatching { index, term, first, second } if first == second => say!(
            lang,
            "{first} has held two logs with term {term} at index {index} that differ at or before that index.",
            "{first} 先后持有的两份日志在索引 {index} 处的任期都是 {term}，却在此处或之前不一致。"
        ),
        Violation::LogMatching { index, term, first, second } => say!(
            lang,
            "{first} and {second} both stored an entry from term {term} at index {index}, in logs that differ at or before that index.",
            "{first} 和 {second} 都在索引 {index} 处存储过任期 {term} 的条目，但两份日志在此处或之前不一致。"
        ),
        Violation::LeaderCompleteness { leader, term, index, committed_term, found_term } => {
            let found = match found_term {
                Some(found) => say!(lang, "an entry from term {found}", "是任期 {found} 的条目"),
                None => word!(lang, "no entry", "没有条目").to_owned(),
            };
            say!(
                lang,
                "entry {index} (term {committed_term}) was committed, but {leader}, the leader in term {term}, has {found} at that index.",
                "条目 {index}（任期 {committed_term}）已提交，但任期 {term} 的领导者 {leader} 在该索引处{found}。"
            )
        }
        Violation::StateMachineSafety { index, first, first_term, second, second_term }
            if first == second =>
        {
            say!(
                lang,
                "at index {index}, {first} committed an entry from term {first_term} and then one from term {second_term}.",
                "在索引 {index}，{first} 先提交了任期 {first_term} 的条目，后来又提交了任期 {second_term} 的条目。"
            )
        }
        Violation::StateMachineSafety { index, first, first_term, second, second_term } => say!(
            lang,
            "at index {index}, {first} committed an entry from term {first_term}, but {second} committed one from term {second_term}.",
            "在索引 {index}，{first} 提交了任期 {first_term} 的条目，而 {second} 提交了任期 {second_term} 的条目。"
        ),
        Violation::Durability { index, term, holders, needed } => say!(
            lang,
            "entry {index} (term {term}) was acknowledged to a client, but is durable on only {holders} of the {needed} disks required.",
            "条目 {index}（任期 {term}）已向客户端确认，但只持久化到 {holders} 块磁盘，需要 {needed} 块。"
        ),
        Violation::StaleRead { node, applied, acknowledged } => say!(
            lang,
            "{node} served a stale read at index {applied}; entry {acknowledged} had been acknowledged to a client before the read arrived.",
            "{node} 用索引 {applied} 处的过时状态响应了读请求，而条目 {acknowledged} 在该请求到达之前已向客户端确认。"
        ),
    };
    let name = match violation {
        Violation::ElectionSafety { .. } => word!(lang, "Election Safety", "选举安全性"),
        Violation::LeaderAppendOnly { .. } => word!(lang, "Leader Append-Only", "领导者只追加"),
        Violation::LogMatching { .. } => word!(lang, "Log Matching", "日志匹配"),
        Violation::LeaderCompleteness { .. } => word!(lang, "Leader Completeness", "领导者完整性"),
        Violation::StateMachineSafety { .. } => word!(lang, "State Machine Safety", "状态机安全性"),
        Violation::Durability { .. } => word!(lang, "Durability", "持久性"),
        Violation::StaleRead { .. } => word!(lang, "Linearizable reads", "线性一致读"),
    };
    (name.to_owned(), facts)
}
