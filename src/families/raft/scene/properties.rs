//! The properties, breakable rules and example conditions, in words.

use lamplight_scene::lang::Language;
use lamplight_scene::model::Prompt;
use lamplight_scene::property::Property;
use lamplight_scene::{Lang, word};

use crate::protocol::{Options, ReadPolicy};

pub(super) fn list(options: &Options, lang: Lang) -> Vec<Property> {
    let uses_leases = options.reads == ReadPolicy::Lease;
    let drift = word!(
        lang,
        "Lease reads can be stale if a clock drifts by more than clock_drift_ppm_max.",
        "如果时钟漂移超过 clock_drift_ppm_max，租约读可能返回过时的数据。"
    );
    vec![
        Property::invariant(
            word!(lang, "Election Safety", "选举安全性"),
            word!(lang, "At most one leader is elected in a term.", "一个任期内最多选出一个领导者。"),
        ),
        Property::invariant(
            word!(lang, "Leader Append-Only", "领导者只追加"),
            word!(
                lang,
                "A leader never overwrites or deletes entries in its own log.",
                "领导者从不覆盖或删除自己日志中的条目。"
            ),
        ),
        Property::invariant(
            word!(lang, "Log Matching", "日志匹配"),
            word!(
                lang,
                "Two logs that have an entry with the same index and term are identical up to that entry.",
                "如果两份日志含有索引和任期都相同的条目，那么它们直到该条目为止完全相同。"
            ),
        ),
        Property::invariant(
            word!(lang, "Leader Completeness", "领导者完整性"),
            word!(
                lang,
                "A committed entry is in the log of every leader of a later term.",
                "已提交的条目存在于之后每个任期的领导者的日志中。"
            ),
        ),
        Property::invariant(
            word!(lang, "State Machine Safety", "状态机安全性"),
            word!(
                lang,
                "No two different entries are committed at the same index.",
                "同一索引处不会提交两个不同的条目。"
            ),
        ),
        Property::invariant(
            word!(lang, "Durability", "持久性"),
            word!(
                lang,
                "A write is acknowledged only after it is durable on a majority.",
                "写入在多数派上持久化之后才会被确认。"
            ),
        ),
        Property::invariant(
            word!(lang, "Linearizable reads", "线性一致读"),
            word!(
                lang,
                "A read reflects every write that was acknowledged before the read arrived.",
                "读操作能看到在它到达之前已确认的所有写入。"
            ),
        )
        .unless(uses_leases, drift),
        Property::client_history(
            word!(lang, "Linearizability", "线性一致性"),
            word!(
                lang,
                "Every operation appears to take effect at one moment between its request and its response. After a forced recovery, this holds only within each cluster.",
                "每个操作都像是在其请求与响应之间的某一时刻生效。强制恢复之后，这只在各个集群内部成立。"
            ),
        )
        .unless(uses_leases, drift),
    ]
}

/// A rule without an English text here is shown with its doc comment.
pub(super) fn rule_text(name: &str, lang: Lang) -> Option<&'static str> {
    let chinese = |text| (lang.language == Language::Zh).then_some(text);
    match name {
        "commit_earlier_term" => {
            chinese("领导者通过统计副本数来提交较早任期的条目（违反 Raft §5.4.2、图 8）。")
        }
        "vote_twice" => chinese("节点在一个任期内投票给多个候选人（违反 Raft §5.2）。"),
        "answer_before_sync" => {
            chinese("fsync 尚未完成，节点就发出响应，领导者就把自己的日志计入多数派（违反 Raft 图 2）。")
        }
        "skip_log_check_on_vote" => chinese("节点投票给日志不如自己新的候选人（违反 Raft §5.4.1）。"),
        "vote_before_sync" => chinese("节点在选票持久化之前就把它发出（违反 Raft 图 2）。"),
        "vote_not_persisted" => Some(word!(
            lang,
            "A node does not persist the votes it grants (violates Raft Figure 2: votedFor is persistent).",
            "节点不持久化自己投出的选票（违反 Raft 图 2：votedFor 是持久状态）。"
        )),
        "campaign_before_sync" => {
            chinese("候选人在投给自己的选票持久化之前就发送 RequestVote（违反 Raft 图 2）。")
        }
        "term_not_persisted" => Some(word!(
            lang,
            "A node adopts a higher term without persisting it (violates Raft Figure 2: currentTerm is persistent).",
            "节点采用更高的任期，却不将其持久化（违反 Raft 图 2：currentTerm 是持久状态）。"
        )),
        "loser_forgets_vote" => chinese("落选的候选人忘记自己已投票给自己（违反 Raft §5.2）。"),
        "vote_in_old_term" => chinese("节点同意来自过期任期的投票请求（违反 Raft §5.1）。"),
        "win_without_majority" => chinese("候选人离多数派还差一票就成为领导者（违反 Raft §5.2）。"),
        "ignore_higher_term" => chinese("领导者见到更高的任期后不退位（违反 Raft §5.1）。"),
        "follow_old_leader" => chinese("跟随者接受过期任期的领导者发来的条目（违反 Raft §5.1）。"),
        "transfer_without_election" => {
            chinese("领导权转移的目标节点不经选举就成为领导者（违反博士论文 §3.10）。")
        }
        "lead_without_quorum" => chinese("领导者与多数派失去联系后不退位（违反博士论文 §6.2）。"),
        "skip_consistency_check" => Some(word!(
            lang,
            "A follower appends entries without checking prevLogTerm (violates Raft §5.3).",
            "跟随者不检查 prevLogTerm 就追加条目（违反 Raft §5.3）。"
        )),
        "keep_conflicts" => chinese("跟随者保留与领导者冲突的条目（违反 Raft §5.3）。"),
        "truncate_on_stale" => chinese(
            "即使没有冲突，跟随者也截断 AppendEntries 最后一个条目之后的日志，而该请求可能已经过时（违反 Raft 图 2，AppendEntries 第 3 步）。",
        ),
        "commit_beyond_verified" => Some(word!(
            lang,
            "A follower advances commitIndex past the last entry that the AppendEntries verified (violates Raft Figure 2, AppendEntries step 5).",
            "跟随者把 commitIndex 推进到 AppendEntries 验证过的最后一个条目之后（违反 Raft 图 2，AppendEntries 第 5 步）。"
        )),
        "acknowledge_before_sync" => chinese("跟随者在条目持久化之前就确认它们（违反 Raft 图 2）。"),
        "leader_counts_unsynced" => {
            chinese("领导者在自己的副本持久化之前就把它计入多数派（违反博士论文 §10.2.1）。")
        }
        "commit_without_majority" => chinese("领导者离多数派还差一个副本就提交条目（违反 Raft §5.3）。"),
        "leader_drops_uncommitted" => {
            chinese("新领导者从日志中删除较早任期的未提交条目（违反 Raft §5.3：领导者只追加）。")
        }
        "trust_page_cache" => chinese(
            "重启的节点把读到的所有数据都视为已持久化，而其中一部分可能只在页缓存中（违反 Raft 图 2）。",
        ),
        "read_without_round" => chinese("领导者不确认自己的领导地位就响应读请求（违反博士论文 §6.4）。"),
        "read_before_own_commit" => {
            chinese("领导者在提交本任期的条目之前就响应读请求（违反博士论文 §6.4 第 1 步）。")
        }
        "read_at_follower" => chinese("跟随者直接用本地状态响应读请求（违反 Raft §8）。"),
        "count_old_rounds" => Some(word!(
            lang,
            "A leader counts a response to a heartbeat from an earlier term as confirming its leadership in the current term (violates thesis §6.4).",
            "对较早任期心跳的响应被计入当前任期中编号相同的一轮心跳（违反博士论文 §6.4）。"
        )),
        "ignore_sessions" => Some(word!(
            lang,
            "A node applies a retried command again (violates thesis §6.3).",
            "节点再次应用重试的命令（违反博士论文 §6.3）。"
        )),
        "answer_before_commit" => chinese("领导者在命令提交之前就响应客户端（违反 Raft §5.3）。"),
        "apply_uncommitted" => chinese("跟随者在得知条目已提交之前就应用它们（违反 Raft §5.3）。"),
        "snapshot_without_sessions" => Some(word!(
            lang,
            "A node leaves the client sessions out of its snapshots (violates thesis §6.3).",
            "节点生成的快照不包含客户端会话（违反博士论文 §6.3）。"
        )),
        "snapshot_before_sync" => chinese("跟随者在快照持久化之前就确认它（违反 Raft 图 2）。"),
        "keep_log_behind_snapshot" => chinese(
            "跟随者的日志与快照的最后一个条目冲突，却仍保留快照之后的条目（违反 Raft 图 13 第 6、7 步）。",
        ),
        "install_old_snapshot" => Some(word!(
            lang,
            "A follower installs a snapshot that is older than its commitIndex (violates Raft §7).",
            "跟随者安装比自己的 commitIndex 更旧的快照（违反 Raft §7）。"
        )),
        "trust_lost_disk" => chinese("丢失磁盘的节点像新节点一样重新加入（违反 Raft §5.2、§5.4.1）。"),
        "vote_while_out" => {
            chinese("被隔离停用的节点参与投票，因而可能在一个任期内投两次票（违反 Raft §5.2）。")
        }
        "count_kept_out" => chinese("领导者把被隔离停用的节点计入多数派（违反 Raft §5.3）。"),
        "ignore_incarnation" => {
            chinese("节点凭上一次磁盘丢失时的重新接纳条目重新加入（违反 Lamplight 的重新接纳协议）。")
        }
        "return_before_sync" => {
            chinese("被重新接纳的节点在恢复的状态持久化之前就重新加入（违反 Lamplight 的重新接纳协议）。")
        }
        "return_without_vote" => chinese(
            "被重新接纳的节点重新加入时，不记录投给当前领导者的选票（违反 Lamplight 的重新接纳协议）。",
        ),
        "return_without_entry" => chinese(
            "被隔离停用的节点一经运维人员允许就重新加入，不等重新接纳条目提交（违反 Lamplight 的重新接纳协议）。",
        ),
        "skip_joint_consensus" => chinese("领导者从旧配置直接切换到新配置（违反 Raft §6、图 10）。"),
        "ignore_old_majority" => Some(word!(
            lang,
            "During joint consensus, a node counts a majority of the new voters as a quorum and ignores the old voters (violates Raft §6).",
            "联合共识期间，节点把新配置的多数派当作法定人数，而忽略旧配置（违反 Raft §6）。"
        )),
        "count_learners" => Some(word!(
            lang,
            "A node counts learners toward a majority as if they were voters (violates Raft §6).",
            "节点把学习者当作投票成员计入多数派（违反 Raft §6）。"
        )),
        "keep_deleted_configuration" => {
            chinese("跟随者从日志中删除配置条目后，仍继续使用该配置（违反 Raft §6）。")
        }
        "snapshot_without_configuration" => Some(word!(
            lang,
            "A node leaves the cluster's configuration out of its snapshots (violates Raft §7).",
            "节点生成的快照不包含集群配置（违反 Raft §7）。"
        )),
        "heed_removed_server" => {
            chinese("领导者仍然存活，节点却接受已移除的服务器的投票请求（违反 Raft §6、博士论文 §4.2.3）。")
        }
        "read_after_lease_expiry" => chinese("租约到期后，领导者仍在本地响应读请求（违反博士论文 §6.4.1）。"),
        "read_before_read_index" => chinese("跟随者尚未应用到读索引就响应读请求（违反博士论文 §6.4）。"),
        "change_before_own_commit" => chinese(
            "使用单节点变更时，新领导者还没有提交本任期的条目就开始变更（Ongaro 于 2015 年在 raft-dev 上报告的博士论文 §4.1 的缺陷）。",
        ),
        "reset_timer_on_every_request" => {
            chinese("节点收到任何请求都重置选举定时器，包括它拒绝的请求（违反 Raft 图 2）。")
        }
        "ignore_cluster_id" => {
            chinese("强制恢复之后，节点仍接受另一个集群的消息（违反 Lamplight 自行设计的集群 ID 检查）。")
        }
        _ => None,
    }
}

pub(super) fn examples(lang: Lang) -> Vec<Prompt> {
    let example = |label: &str, condition: &str| Prompt { label: label.into(), example: condition.into() };
    vec![
        example(
            word!(lang, "Two nodes consider themselves leader", "两个节点都自认为是领导者"),
            "2 nodes lead",
        ),
        example(
            word!(lang, "Several candidates compete", "多个候选人同时竞选"),
            "at least 2 nodes are candidate",
        ),
        example(word!(lang, "A follower needs a snapshot", "跟随者需要快照"), "delivers InstallSnapshot"),
    ]
}
