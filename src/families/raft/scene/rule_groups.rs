//! The breakable rules, by topic.

use lamplight_scene::option_group::OptionGroup;
use lamplight_scene::{Lang, word};

pub(super) fn all(lang: Lang) -> Vec<OptionGroup> {
    vec![
        OptionGroup::new(
            word!(lang, "Leader election", "领导者选举"),
            "vote_twice skip_log_check_on_vote win_without_majority vote_in_old_term loser_forgets_vote \
             ignore_higher_term lead_without_quorum transfer_without_election reset_timer_on_every_request",
        ),
        OptionGroup::new(
            word!(lang, "Log replication", "日志复制"),
            "follow_old_leader skip_consistency_check keep_conflicts truncate_on_stale leader_drops_uncommitted",
        ),
        OptionGroup::new(
            word!(lang, "Committing entries", "提交条目"),
            "commit_without_majority commit_earlier_term commit_beyond_verified apply_uncommitted",
        ),
        OptionGroup::new(
            word!(lang, "Persistent state", "持久状态"),
            "answer_before_sync vote_before_sync vote_not_persisted campaign_before_sync term_not_persisted \
             acknowledge_before_sync leader_counts_unsynced trust_page_cache",
        ),
        OptionGroup::new(word!(lang, "Client writes", "客户端写入"), "answer_before_commit ignore_sessions"),
        OptionGroup::new(
            word!(lang, "Linearizable reads", "线性一致读"),
            "read_without_round read_before_own_commit read_at_follower count_old_rounds read_after_lease_expiry \
             read_before_read_index",
        ),
        OptionGroup::new(
            word!(lang, "Snapshots", "快照"),
            "snapshot_without_sessions snapshot_without_configuration snapshot_before_sync \
             keep_log_behind_snapshot install_old_snapshot",
        ),
        OptionGroup::new(
            word!(lang, "Membership changes", "成员变更"),
            "skip_joint_consensus ignore_old_majority count_learners keep_deleted_configuration \
             heed_removed_server change_before_own_commit",
        ),
        OptionGroup::new(
            word!(lang, "Lost disks", "磁盘丢失"),
            "trust_lost_disk vote_while_out count_kept_out return_without_entry ignore_incarnation \
             return_before_sync return_without_vote ignore_cluster_id",
        ),
    ]
}
