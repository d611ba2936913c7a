//! The properties, breakable rules and example conditions, in words.

use lamplight_scene::lang::Language;
use lamplight_scene::model::Prompt;
use lamplight_scene::property::Property;
use lamplight_scene::{Lang, word};

pub(super) fn list(lang: Lang) -> Vec<Property> {
    vec![Property::invariant("Leadership1", word!(lang, "No two servers lead the same epoch at the same time.", "同一纪元不会同时有两个领导者。")),
Property::invariant("Leadership2", word!(lang, "An epoch has at most one leader in the whole run.", "在整个运行中，一个纪元最多有一个领导者。")),
Property::invariant("PrefixConsistency", word!(lang, "Every server's state is the result of a prefix of one sequence of transactions.", "每个服务器的状态都是同一事务序列的某个前缀的执行结果。")),
Property::invariant("Integrity", word!(lang, "A server delivers only transactions that a leader proposed.", "服务器只交付领导者提议过的事务。")),
Property::invariant("Agreement", word!(lang, "No two servers deliver different transactions at the same position of their histories.", "任何两个服务器都不会在各自历史的同一位置交付不同的事务。")),
Property::invariant("TotalOrder", word!(lang, "All servers deliver transactions in the same order.", "所有服务器按相同的顺序交付事务。")),
Property::invariant("LocalPrimaryOrder", word!(lang, "A leader's transactions are delivered in the order of its proposals, without gaps.", "同一领导者的事务按提议的顺序交付，且没有遗漏。")),
Property::invariant("GlobalPrimaryOrder", word!(lang, "Transactions of an earlier epoch are delivered before those of a later one.", "较早纪元的事务先于较晚纪元的事务交付。")),
Property::invariant("PrimaryIntegrity", word!(lang, "A leader has every transaction that was delivered in an earlier epoch before it broadcasts.", "领导者在开始广播之前，已拥有较早纪元中交付的所有事务。")),
Property::invariant(word!(lang, "Session order", "会话顺序"), word!(lang, "A client never gets a result that is older than one it has already seen.", "客户端得到的结果不会比它已见过的结果更旧。")).client_visible(),
Property::invariant(word!(lang, "Linearizability", "线性一致性"), word!(lang, "A write or sync is ordered after every write that completed before it was sent.", "写操作或 sync 排在其发出之前已完成的所有写操作之后。")).client_visible(),
Property::client_history(word!(lang, "Real-time order", "实时顺序"), word!(lang, "A write or sync reflects every response that any client received before it was sent.", "写操作或 sync 能反映在其发出之前任何客户端已收到的所有响应。")),
Property::fresh_reads(word!(lang, "Fresh reads", "读到最新写入"), word!(lang, "A read sees every write to its znode that was acknowledged before the read began.", "读操作能看到在它开始之前已确认的、对该 znode 的所有写入。")).unless(true, word!(lang, "A server answers reads from its local state. A client that needs a fresh read calls sync first.", "服务器用本地状态响应读请求。需要最新数据的客户端应先调用 sync。"))]
}

/// A rule without an English text here is shown with its doc comment.
pub(super) fn rule_text(name: &str, lang: Lang) -> Option<&'static str> {
    let chinese = |text| (lang.language == Language::Zh).then_some(text);
    match name {
        "ack_before_fsync" => chinese("跟随者在提议持久化之前就确认它。"),
        "ack_newleader_before_fsync" => {
            chinese("跟随者在领导者的历史持久化之前就确认 NEWLEADER（ZOOKEEPER-3911、ZOOKEEPER-4646）。")
        }
        "epoch_before_history" => {
            chinese("跟随者先持久化 currentEpoch，后持久化领导者的历史（ZOOKEEPER-4643）。")
        }
        "skip_truncation" => {
            chinese("对日志有分歧但并不超前的跟随者，领导者发送 DIFF 而不是 TRUNC（ZOOKEEPER-1154）。")
        }
        "hole_in_committed_log" => Some(word!(
            lang,
            "A follower does not add the transactions that it receives during synchronization to its committed log. If it later leads, its DIFF messages lack them (ZOOKEEPER-4925).",
            "跟随者不把同步期间收到的事务加入它日后担任领导者时用来生成 DIFF 的日志（ZOOKEEPER-4925）。"
        )),
        "propose_only_to_synced" => chinese("领导者只向已确认 NEWLEADER 的跟随者发送提议。"),
        "elect_by_id" => Some(word!(
            lang,
            "Servers ignore each other's histories in election and discovery, so the highest server ID wins.",
            "服务器在选举和发现阶段忽略彼此的历史，因此 ID 最大的服务器获胜。"
        )),
        "sync_without_quorum" => {
            chinese("领导者像 ZooKeeper 那样，未经多数派确认就响应 sync（ZOOKEEPER-1675）。")
        }
        "connect_without_zxid_check" => chinese("服务器接受见过比自己更新的 zxid 或纪元的客户端。"),
        "skip_missed_watches" => chinese("服务器恢复重连客户端的监视时，不触发那些错过了变更的监视。"),
        "forget_accepted_epoch" => chinese("重启的服务器忽略磁盘上的 acceptedEpoch，改用 currentEpoch。"),
        _ => None,
    }
}

pub(super) fn examples(lang: Lang) -> Vec<Prompt> {
    let example = |label: &str, condition: &str| Prompt { label: label.into(), example: condition.into() };
    vec![
        example(
            word!(lang, "Two servers consider themselves leader", "两个服务器都自认为是领导者"),
            "2 nodes lead",
        ),
        example(word!(lang, "A follower must truncate its log", "跟随者必须截断日志"), "delivers TRUNC"),
        example(word!(lang, "A follower needs a snapshot", "跟随者需要快照"), "delivers SNAP"),
    ]
}
