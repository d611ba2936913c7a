//! The properties, breakable rules and example conditions, in words.

use crate::protocol::Node;
use crate::scene::Drawn;
use lamplight_scene::lang::Language;
use lamplight_scene::model::Prompt;
use lamplight_scene::property::Property;
use lamplight_scene::{Lang, word};
use lamplight_sim::{ClusterSetup, Intervention};

/// Whether the setup loses, delays or cuts off messages, or pauses nodes.
fn is_asynchronous<V: Drawn>(setup: &ClusterSetup<Node<V>>) -> bool {
    use Intervention as I;
    let mut script = setup.script.iter().map(|scripted| &scripted.act);
    setup.network.loss_ppm > 0
        || script.any(|act| matches!(act, I::Partition { .. } | I::Cut { .. } | I::Pause { .. }))
        || setup.chaos.is_some_and(|chaos| {
            chaos.loss_ppm > 0
                || [chaos.partition, chaos.cut, chaos.pause, chaos.drop, chaos.delay, chaos.hold]
                    .iter()
                    .any(|weight| *weight > 0)
        })
}

pub(super) fn list<V: Drawn>(setup: &ClusterSetup<Node<V>>, lang: Lang) -> Vec<Property> {
    let is_three_phase = V::NAME == "three-phase-commit";
    let is_unsafe = is_three_phase && is_asynchronous(setup);
    let asynchronous = word!(
        lang,
        "3PC assumes that a timeout means a crash, but this setup has message loss, delays, partitions or pauses.",
        "3PC 假定超时就意味着崩溃，但此设置中存在消息丢失、延迟、分区或暂停。"
    );
    let agreement = if is_three_phase {
        word!(
            lang,
            "All nodes that decide a transaction reach the same decision, provided that every message arrives within its time bound.",
            "只要每条消息都在时限内到达，对同一事务作出决定的所有节点的决定都相同。"
        )
    } else {
        word!(
            lang,
            "All nodes that decide a transaction reach the same decision, unless an operator decides for one.",
            "除非运维人员替某个节点作出决定，否则对同一事务作出决定的所有节点的决定都相同。"
        )
    };
    vec![Property::invariant(word!(lang, "All decide alike (AC1)", "决定一致（AC1）"), agreement).unless(is_unsafe, asynchronous),
Property::invariant(word!(lang, "What is decided stays decided (AC2)", "决定不可撤销（AC2）"), word!(lang, "A node never reverses its decision.", "节点不会推翻自己的决定。")).unless(is_unsafe, asynchronous),
Property::invariant(word!(lang, "Commit only if all vote yes (AC3)", "全体赞成才提交（AC3）"), word!(lang, "A transaction commits only if every participant has voted yes.", "只有所有参与者都投了赞成票，事务才会提交。")),
Property::invariant(word!(lang, "Isolation", "隔离性"), word!(lang, "Committed transactions are serializable, and read only committed data.", "已提交的事务可串行化，且只读取已提交的数据。")).unless(is_unsafe, asynchronous),
Property::invariant(word!(lang, "Durability", "持久性"), word!(lang, "Announced decisions and committed writes survive a restart.", "已宣布的决定和已提交的写入在重启后依然存在。")),
Property::invariant(word!(lang, "One outcome for one request", "请求结果唯一"), word!(lang, "A request commits at most once, and never after its client was told that it aborted.", "一个请求最多提交一次，且不会在客户端得知其中止之后提交。")).client_visible().unless(is_unsafe, asynchronous),
Property::invariant(word!(lang, "Locks held in doubt", "存疑期间持有锁"), word!(lang, "A participant keeps a transaction's locks while it is in doubt.", "参与者在事务存疑期间一直持有它的锁。")),
Property::client_history(word!(lang, "Strict serializability", "严格可串行化"), word!(lang, "Every committed transaction appears to take effect at one moment between its request and its response.", "每个已提交的事务都像是在其请求与响应之间的某一时刻生效。")).unless(is_unsafe, asynchronous),
Property::non_blocking(word!(lang, "Non-blocking", "非阻塞"), word!(lang, "Operational nodes decide every transaction without waiting for crashed nodes to recover.", "正常运行的节点无需等待崩溃的节点恢复，就能决定每个事务。")).unless(V::NAME == "two-phase-commit", word!(lang, "If the coordinator crashes, participants in doubt may have to wait until it recovers.", "如果协调者崩溃，存疑的参与者可能必须等到它恢复。"))]
}

/// A rule without an English text here is shown with its doc comment.
pub(super) fn rule_text(name: &str, lang: Lang) -> Option<&'static str> {
    let chinese = |text| (lang.language == Language::Zh).then_some(text);
    match name {
        "presume_the_opposite" => {
            chinese("协调者没有某个事务的记录时，回复与推定结果相反的结果（违反 Mohan 等，1986）。")
        }
        "forget_initiation_at_recovery" => chinese(
            "在推定提交下，恢复中的协调者遗忘有开始记录但没有决定的事务，而不是中止它（违反 Mohan 等，1986）。",
        ),
        "abort_when_all_are_in_doubt" => {
            chinese("其他参与者也都存疑时，存疑的参与者选择中止而不是阻塞（违反 Bernstein 等，1987，§7.4）。")
        }
        "forget_decision_left_to_one" => {
            chinese("在一阶段提交中，协调者仍可能询问时参与者就遗忘了自己的决定，随后报告其修改已丢失。")
        }
        "tell_unheard_request_aborted" => chinese(
            "崩溃后，协调者未收到唯一参与者的回复就告知客户端事务已中止，而该参与者可能已经一阶段提交。",
        ),
        "ignore_earlier_commit" => chinese("参与者再次执行已经一阶段提交的请求。"),
        "call_old_request_aborted" => {
            chinese("参与者以请求过时为由拒绝时，协调者报告中止，而双方都已不知道它的真实结果。")
        }
        "work_for_former_coordinator" => {
            chinese("参与者得知协调者已重启后，仍继续执行协调者重启之前的事务。")
        }
        "vote_before_prepare_is_durable" => {
            chinese("参与者在 prepared 记录持久化之前就投赞成票（违反 Gray，1978，§5.8）。")
        }
        "commit_on_majority" => chinese("只要多数参与者投了赞成票，协调者就提交（违反 AC3）。"),
        "abort_alone_while_in_doubt" => {
            chinese("存疑的参与者在超时后单方面中止（违反 Bernstein 等，1987，§7.4）。")
        }
        "vote_yes_when_overdrawn" => chinese("事务违反了约束（例如账户透支），参与者却仍投赞成票。"),
        "vote_otherwise_when_asked_again" => chinese("已投赞成票的参与者在 Prepare 重发时改投反对票。"),
        "vote_read_only_after_writing" => chinese("参与者有过写入，却投只读票（违反 Mohan 等，1986）。"),
        "release_locks_with_the_vote" => {
            chinese("参与者在投票时就释放锁，此时它还不知道结果（违反 Bernstein 等，1987，§3.5）。")
        }
        "vote_after_telling_abort" => {
            chinese("尚未投票的参与者告诉存疑的同伴事务已中止，自己却不中止，因而之后仍可能投赞成票。")
        }
        "commit_work_done_anew" => {
            chinese("在崩溃中丢失、又因迟到的重复消息而重新执行的操作，被当作最初的那次执行。")
        }
        "count_votes_of_earlier_starts" => {
            chinese("参与者已因重启丢失修改，协调者却仍计入它重启之前的响应。")
        }
        "tell_own_abort_before_durable" => chinese("参与者在中止记录持久化之前就宣布中止。"),
        "acknowledge_commit_before_durable" => {
            chinese("参与者在提交记录持久化之前就确认提交（违反 Mohan 等，1986）。")
        }
        "acknowledge_abort_before_durable" => chinese(
            "在要求强制写入的推定方式下，参与者在中止记录持久化之前就确认中止（违反 Mohan 等，1986）。",
        ),
        "tell_commit_before_durable" => {
            chinese("协调者在提交记录持久化之前就宣布提交（违反 Gray，1978，§5.8）。")
        }
        "decide_alone_before_durable" => {
            chinese("参与者在一阶段提交中或作为备份协调者决定提交时，在决定持久化之前就宣布它。")
        }
        "ask_before_initiation_is_durable" => {
            chinese("协调者在开始记录持久化之前就发送 Prepare（违反 Mohan 等，1986，推定提交）。")
        }
        "forget_before_all_acknowledged" => {
            chinese("协调者收到第一个确认后就遗忘事务（违反 Mohan 等，1986）。")
        }
        "take_part_before_start_is_durable" => {
            chinese("重启的节点在确定恢复出的日志已持久化之前就处理消息。")
        }
        "reuse_incarnation" => chinese("重启的节点重复使用启动计数，使它的消息和事务 ID 与崩溃前的混淆。"),
        "skip_undo_at_recovery" => chinese("恢复时不回滚尚未投票的事务（违反 Bernstein 等，1987，§6.4）。"),
        "skip_redo_at_recovery" => chinese("恢复时不重做日志中的更新（违反 Bernstein 等，1987，§6.4）。"),
        "recover_without_locks" => {
            chinese("恢复中的参与者不为存疑的事务重新获取写锁（违反 Bernstein 等，1987，§7.4）。")
        }
        "skip_undo_of_abort" => chinese("中止时不回滚事务的修改（违反 Bernstein 等，1987，§6.4）。"),
        "read_without_lock" => chinese("读操作不等待写者的锁（违反 Bernstein 等，1987，§3.5）。"),
        "write_without_lock" => chinese("写操作不等待其他事务的锁（违反 Bernstein 等，1987，§3.5）。"),
        "wait_for_older" => {
            chinese("在等待-死亡策略下，较新的事务等待较老的事务（违反 Rosenkrantz 等，1978，§3）。")
        }
        "keep_deadlocks" => {
            chinese("协调者在等待图中发现了环，却不中止任何事务（违反 Bernstein 等，1987，§3.11）。")
        }
        "drop_open_transactions_at_checkpoint" => {
            chinese("检查点丢弃活跃事务的记录（违反 Bernstein 等，1987，第 6 章）。")
        }
        "drop_sessions_at_checkpoint" => chinese("检查点丢弃每个客户端最近一次请求的结果。"),
        "carry_out_twice" => chinese("协调者再次执行已完成请求的重复副本。"),
        "tell_abort_before_it_is_remembered" => {
            chinese("协调者在中止持久化之前就告知客户端，因而崩溃后迟到的重复请求可能提交。")
        }
        "hide_heuristic_damage" => chinese(
            "参与者确认了与其启发式决定相反的决定，却不报告数据已不一致（违反 X/Open XA，1991，§2.3.3）。",
        ),
        "skip_pre_commit" => {
            chinese("所有参与者一投赞成票，协调者就提交，不发送 PreCommit（违反 Skeen，1981）。")
        }
        "count_recovered_as_live" => {
            chinese("投票后崩溃过的参与者像从未崩溃一样参加终止协议（违反 Bernstein 等，1987，§7.5）。")
        }
        "abort_though_some_are_committable" => chinese(
            "有正常运行的参与者处于可提交状态，备份协调者却中止事务（违反 TR4，Bernstein 等，1987，§7.5）。",
        ),
        "commit_without_telling_the_uncertain" => chinese(
            "备份协调者不先向不确定的参与者发送 PreCommit 就提交（违反 TR4，Bernstein 等，1987，§7.5）。",
        ),
        "commit_though_all_are_uncertain" => {
            chinese("所有正常运行的参与者都不确定，备份协调者却提交（违反 TR3，Bernstein 等，1987，§7.5）。")
        }
        "ignore_decision_as_backup" => {
            chinese("备份协调者忽略报告了决定的参与者（违反 TR1 和 TR2，Bernstein 等，1987，§7.5）。")
        }
        "decide_before_all_have_recovered" => chinese(
            "只要另有一个节点也已恢复，已恢复的节点就假定所有节点都崩溃过，并中止事务（违反 Bernstein 等，1987，§7.5）。",
        ),
        "forget_outcomes_asked_for" => chinese("协调者仍可能询问时，参与者就遗忘了事务的结果。"),
        "abort_at_recovery" => chinese(
            "恢复中的协调者没有记录任何决定时像 2PC 那样中止，而参与者可能已经提交（违反 Bernstein 等，1987，§7.5）。",
        ),
        _ => None,
    }
}

pub(super) fn examples(lang: Lang) -> Vec<Prompt> {
    let example = |label: &str, condition: &str| Prompt { label: label.into(), example: condition.into() };
    vec![
        example(
            word!(
                lang,
                "The coordinator is down while a participant is in doubt",
                "协调者宕机时有参与者存疑"
            ),
            "coordinator is down and any node is in doubt",
        ),
        example(
            word!(lang, "Transactions wait for locks at two nodes", "两个节点上都有事务在等待锁"),
            "at least 2 nodes.lock_waits >= 1",
        ),
        example(word!(lang, "A participant votes no", "有参与者投反对票"), "coordinator.no_votes >= 1"),
    ]
}
