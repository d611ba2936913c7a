//! The properties, breakable rules and example conditions, in words.

use lamplight_scene::lang::Language;
use lamplight_scene::model::Prompt;
use lamplight_scene::property::Property;
use lamplight_scene::{Lang, word};

use crate::protocol::store::Options;

pub(super) fn list(options: &Options, lang: Lang) -> Vec<Property> {
    vec![
        Property::invariant(
            word!(lang, "Replicas on distinct nodes", "副本在不同节点上"),
            word!(
                lang,
                "A write is acknowledged only after it is durable on W distinct nodes.",
                "写入在 W 个不同的节点上持久化之后才会被确认。"
            ),
        ),
        Property::invariant(
            word!(lang, "A key is always owned", "键始终有节点负责"),
            word!(
                lang,
                "A node takes over a key only after it has the key on its disk.",
                "节点先把键写入磁盘，然后才接管它。"
            ),
        ),
        Property::invariant(
            word!(lang, "Minimal disruption", "最小扰动"),
            word!(
                lang,
                "If the placement algorithm promises it, a membership change moves keys only to or from the node that joins or leaves.",
                "如果放置算法有此保证，成员变更只会把键迁入或迁出加入或离开的那个节点。"
            ),
        ),
        Property::invariant(
            word!(lang, "No acknowledged write is lost", "已确认的写入不丢失"),
            word!(
                lang,
                "An acknowledged write survives unless W of its disks are lost.",
                "除非存有它的磁盘丢失了 W 块，否则已确认的写入不会丢失。"
            ),
        )
        .client_visible(),
        Property::invariant(
            word!(lang, "What was acknowledged is on disk", "确认的写入已持久化"),
            word!(
                lang,
                "A node that restarts with an intact disk still has every write that it acknowledged.",
                "磁盘完好的节点重启后，仍保有它确认过的所有写入。"
            ),
        ),
        Property::invariant(
            word!(lang, "Bounded loads", "有界负载"),
            word!(
                lang,
                "A node that forwards reads gives no replica more than the load factor allows.",
                "转发读请求的节点分给每个副本的负载不超过负载系数所允许的上限。"
            ),
        )
        .unless(
            options.read_load_factor_thousandths == 0,
            word!(lang, "No load factor is set.", "未设置负载系数。"),
        ),
        Property::client_history(
            word!(lang, "Reads return written values", "读到的值都被写入过"),
            word!(
                lang,
                "Every version that a read returns is an initial value, or was written by a client.",
                "读操作返回的每个版本，要么是初始值，要么由某个客户端写入。"
            ),
        ),
        Property::fresh_reads(
            word!(lang, "Fresh reads", "读到最新写入"),
            word!(
                lang,
                "A read sees every write that was acknowledged before the read began.",
                "读操作能看到在它开始之前已确认的所有写入。"
            ),
        )
        .unless(
            options.read_quorum.saturating_add(options.write_quorum) <= options.replicas,
            word!(
                lang,
                "R + W ≤ N, so a read quorum can miss a write quorum.",
                "R + W ≤ N，因此读法定人数与写法定人数可能不相交。"
            ),
        )
        .unless(
            options.sloppy_quorum,
            word!(
                lang,
                "Quorums are sloppy, so a write can be on fallback nodes that a read does not ask.",
                "使用了宽松法定人数，写入可能位于读操作不会询问的后备节点上。"
            ),
        ),
    ]
}

/// A rule without an English text here is shown with its doc comment.
pub(super) fn rule_text(name: &str, lang: Lang) -> Option<&'static str> {
    let chinese = |text| (lang.language == Language::Zh).then_some(text);
    match name {
        "two_replicas_on_one_node" => {
            chinese("偏好列表不跳过同一物理节点的虚拟节点，因此前两项是同一个节点（违反 Dynamo §4.3）。")
        }
        "hints_dropped_at_a_crash" => {
            chinese("带提示的写入得到了确认，却只保存在内存中（违反 Dynamo §4.6）。")
        }
        "range_handed_over_before_it_arrived" => {
            chinese("加入的节点立即接管其区间，而原来的副本一发出键就将其删除。")
        }
        "acknowledged_before_durable" => chinese("副本在写入持久化之前就确认它。"),
        "told_before_own_disk" => {
            chinese("协调节点在自己的副本持久化之前就复制新版本，因而崩溃可能抹掉其他节点已有的版本。")
        }
        "acknowledged_by_too_few" => {
            chinese("只要有 W − 1 个节点保存了写入，写入就被确认（违反 Dynamo §4.5）。")
        }
        "read_of_too_few" => chinese("读操作只收到 R − 1 个响应就返回（违反 Dynamo §4.5）。"),
        "same_replica_counted_twice" => chinese("重复的响应在法定人数中被计算两次（违反 Dynamo §4.5）。"),
        "late_read_counted_as_write" => chinese("更新操作读阶段的迟到响应被当作写阶段的确认。"),
        "repair_overwrites" => {
            chinese("读修复覆盖副本上的版本（即使它们更新），而不是合并（违反 Dynamo §5）。")
        }
        "siblings_dropped" => chinese("多个并发版本中只保留最后一个（违反 Dynamo §4.4）。"),
        "context_covers_unread" => {
            chinese("写入取代协调节点上的所有版本，包括客户端没有读过的版本（违反 Dynamo §4.4）。")
        }
        "forgotten_when_sent" => chinese("移交的数据一经发出就被视为已确认（违反 Dynamo §4.6）。"),
        "old_confirmation_counts" => chinese("对一次移交的确认，也被用于在该移交发出之后才到达的版本。"),
        "offer_answered_from_memory" => chinese("节点响应移交提议时，声称自己已有尚未持久化的版本。"),
        "handover_confirmed_before_durable" => chinese("节点在键持久化之前就确认移交。"),
        "older_ring_accepted" => chinese("较旧的成员记录取代较新的记录（违反 Dynamo §4.8.1）。"),
        "starts_not_counted" => chinese("重启的节点重复使用版本计数器，使两个版本得到相同的标识（dot）。"),
        "comparing_deletes" => chinese("反熵删除对方副本所缺少的键（违反 Dynamo §4.7）。"),
        "tombstone_dropped_too_early" => {
            chinese("墓碑在所有副本确认之前就被清除，因而已删除的键可能重新出现。")
        }
        "left_before_handover" => chinese("节点在移交得到确认之前，或在 W 个成员得知它要离开之前就离开。"),
        "lost_disk_not_told" => chinese("丢失磁盘的节点继续运行，就像仍保有所有键一样。"),
        "ranges_taken_too_early" => chinese("还没有足够多的成员发来键或得知其加入，加入的节点就接管其区间。"),
        "range_of_an_older_ring" => {
            chinese("请求方的哈希环已过期，成员却仍向它传输键，导致请求方缺少本应持有的部分键。")
        }
        "joining_owner_missed" => chinese("写入不等待正在加入的副本，因而新副本可能缺少已确认的写入。"),
        "former_owner_counts" => {
            chinese("节点已不再是该键的副本、使用不同版本的环或尚未追上，却仍被计入法定人数。")
        }
        "update_repeated" => chinese("重复的更新被再次执行，并覆盖之后的写入。"),
        "old_tombstone_brought_back" => chinese("副本把已过期的墓碑发回给已将其清除的副本。"),
        "refilling_answers_reads" => chinese("节点仍在为丢失的磁盘回填数据，却响应读请求。"),
        "read_from_memory" => chinese("副本用尚未在本地持久化的版本响应读请求。"),
        "read_at_start_counts_as_durable" => {
            chinese("重启的进程假定读到的日志已持久化，而之前的进程可能在 fsync 之前就被终止。")
        }
        _ => None,
    }
}

pub(super) fn examples(lang: Lang) -> Vec<Prompt> {
    let example = |label: &str, condition: &str| Prompt { label: label.into(), example: condition.into() };
    vec![
        example(
            word!(lang, "Concurrent writes create siblings", "并发写入产生并发版本"),
            "any node.conflicts >= 1",
        ),
        example(word!(lang, "A fallback node holds a hint", "后备节点保存了提示"), "any node.hints >= 1"),
        example(
            word!(lang, "A running node is suspected", "运行中的节点被怀疑已故障"),
            "any node.suspects >= 1 and every node is up",
        ),
    ]
}
