//! The facts of a node of Raft.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::facts::{FactInCluster, FactKind, FactOf, FactValue, Verb, VerbTest};
use lamplight_scene::{Lang, word};
use lamplight_sim::Cluster;

use super::membership::nonvoting_role;
use crate::protocol::progress::Progress;
use crate::protocol::{Index, Membership, Role, Server};

fn role(node: &Server) -> &'static str {
    match node.role() {
        Role::Follower => nonvoting_role(node, Lang::En).map_or("follower", |(role, _)| role),
        Role::PreCandidate => "pre-candidate",
        Role::Candidate => "candidate",
        Role::Leader => "leader",
    }
}

fn nodes(set: Option<NodeSet>) -> FactValue {
    FactValue::Nodes(set.into_iter().flat_map(NodeSet::iter).collect())
}

pub(super) const NODE_FACTS: &[FactOf<Server>] = &[
    FactOf::new(
        "role",
        FactKind::Word(&["follower", "pre-candidate", "candidate", "leader", "learner", "non-member"]),
        |lang| word!(lang, "its current role", "当前角色"),
        |node, _| FactValue::Word(role(node)),
    ),
    FactOf::new(
        "term",
        FactKind::Number,
        |lang| word!(lang, "its current term", "当前任期"),
        |node, _| FactValue::number(node.term()),
    ),
    FactOf::new(
        "voted_for",
        FactKind::Node,
        |lang| {
            word!(
                lang,
                "the candidate it voted for in this term (votedFor)",
                "本任期投票给的候选人（votedFor）"
            )
        },
        |node, _| FactValue::node(node.voted_for()),
    ),
    FactOf::new(
        "leader",
        FactKind::Node,
        |lang| word!(lang, "the node it believes is the leader of its term", "它所知的本任期领导者"),
        |node, _| FactValue::node(node.leader()),
    ),
    FactOf::new(
        "commit_index",
        FactKind::Number,
        |lang| {
            word!(
                lang,
                "the highest index known to be committed (commitIndex)",
                "已知已提交的最大索引（commitIndex）"
            )
        },
        |node, _| FactValue::number(node.commit_index()),
    ),
    FactOf::new(
        "last_applied",
        FactKind::Number,
        |lang| {
            word!(
                lang,
                "the highest index applied to its state machine (lastApplied)",
                "已应用到状态机的最大索引（lastApplied）"
            )
        },
        |node, _| FactValue::number(node.applied_index()),
    ),
    FactOf::new(
        "last_log_index",
        FactKind::Number,
        |lang| word!(lang, "the index of its last log entry", "最后一条日志条目的索引"),
        |node, _| FactValue::number(node.log().last_index()),
    ),
    FactOf::new(
        "last_log_term",
        FactKind::Number,
        |lang| word!(lang, "the term of its last log entry", "最后一条日志条目的任期"),
        |node, _| FactValue::number(node.log().last_term()),
    ),
    FactOf::new(
        "log_start",
        FactKind::Number,
        |lang| word!(lang, "the last index discarded by log compaction", "日志压缩丢弃的最后一个索引"),
        |node, _| FactValue::number(node.log().base_index()),
    ),
    FactOf::new(
        "durable_index",
        FactKind::Number,
        |lang| word!(lang, "the highest index that is durable on its disk", "已持久化的最大索引"),
        |node, _| FactValue::number(node.durable_index()),
    ),
    FactOf::new(
        "snapshot_index",
        FactKind::Number,
        |lang| {
            word!(
                lang,
                "the last index in its snapshot, or 0 if it has none",
                "快照包含的最后一个索引，没有快照时为 0"
            )
        },
        |node, _| FactValue::number(node.snapshot().last_included_index),
    ),
    FactOf::new(
        "votes",
        FactKind::Nodes,
        |lang| {
            word!(
                lang,
                "the nodes that granted it a vote, while it is a candidate",
                "作为候选人时，投票给它的节点"
            )
        },
        |node, _| nodes(node.votes().map(|votes| votes.granted)),
    ),
    FactOf::new(
        "refusals",
        FactKind::Nodes,
        |lang| {
            word!(
                lang,
                "the nodes that denied it a vote, while it is a candidate",
                "作为候选人时，拒绝投票的节点"
            )
        },
        |node, _| nodes(node.votes().map(|votes| votes.refused)),
    ),
    FactOf::new(
        "transferring_to",
        FactKind::Node,
        |lang| word!(lang, "the target of its leadership transfer", "领导权移交的目标节点"),
        |node, _| FactValue::node(node.transferring_to()),
    ),
    FactOf::new(
        "kept_out",
        FactKind::Flag,
        |lang| {
            word!(lang, "whether it is quarantined after losing disk data", "是否因磁盘数据丢失而被隔离停用")
        },
        |node, _| FactValue::Flag(matches!(node.membership(), Membership::Out(_))),
    ),
    FactOf::new(
        "voters",
        FactKind::Nodes,
        |lang| {
            word!(
                lang,
                "the voters in its configuration; during joint consensus, the new ones",
                "其配置中的投票成员；联合共识期间为新配置的成员"
            )
        },
        |node, _| nodes(Some(node.configuration().voters)),
    ),
    FactOf::new(
        "old_voters",
        FactKind::Nodes,
        |lang| {
            word!(
                lang,
                "the voters of the old configuration, during joint consensus",
                "联合共识期间旧配置的投票成员"
            )
        },
        |node, _| nodes(Some(node.configuration().old_voters)),
    ),
    FactOf::new(
        "learners",
        FactKind::Nodes,
        |lang| word!(lang, "the learners in its configuration", "其配置中的学习者"),
        |node, _| nodes(Some(node.configuration().learners)),
    ),
    FactOf::new(
        "joint",
        FactKind::Flag,
        |lang| word!(lang, "whether it uses a joint configuration", "是否正在使用联合配置"),
        |node, _| FactValue::Flag(node.configuration().is_joint()),
    ),
    FactOf::new(
        "changing",
        FactKind::Flag,
        |lang| {
            word!(
                lang,
                "whether it knows of a membership change that is not complete; a leader then refuses the next one",
                "是否知道有尚未完成的成员变更；此时领导者会拒绝下一次变更"
            )
        },
        |node, _| {
            let is_uncommitted = node.configuration_index() > node.commit_index();
            let is_requested = node.requested_configuration().is_some();
            FactValue::Flag(is_requested || is_uncommitted || node.configuration().is_joint())
        },
    ),
    FactOf::new(
        "configuration_index",
        FactKind::Number,
        |lang| {
            word!(
                lang,
                "the index of its configuration's entry, or 0 for the initial one",
                "其配置条目的索引，初始配置为 0"
            )
        },
        |node, _| FactValue::number(node.configuration_index()),
    ),
    FactOf::new(
        "recoveries",
        FactKind::Number,
        |lang| {
            word!(
                lang,
                "the generation of its cluster: 0 at first, and one more after each forced recovery",
                "它所属的集群经过了几次强制恢复，原集群为 0"
            )
        },
        |node, _| FactValue::number(u64::from(node.cluster().generation())),
    ),
    // The leader has these two, so `FACTS_IN_CLUSTER` reads them.
    FactOf::new(
        "next_index",
        FactKind::Number,
        |lang| {
            word!(
                lang,
                "the index of the next entry that the leader will send to it (nextIndex)",
                "领导者接下来要发给它的条目的索引（nextIndex）"
            )
        },
        |_, _| FactValue::None,
    ),
    FactOf::new(
        "match_index",
        FactKind::Number,
        |lang| {
            word!(
                lang,
                "the highest index that the leader knows it has replicated (matchIndex)",
                "领导者已知它复制到的最大索引（matchIndex）"
            )
        },
        |_, _| FactValue::None,
    ),
];

pub(super) const NEXT_INDEX: FactInCluster<Server> = FactInCluster {
    key: "next_index",
    read: |cluster, node| at_leader(cluster, node, |progress| progress.next_index),
};
pub(super) const MATCH_INDEX: FactInCluster<Server> = FactInCluster {
    key: "match_index",
    read: |cluster, node| at_leader(cluster, node, |progress| progress.match_index),
};

fn at_leader(cluster: &Cluster<Server>, node: NodeId, index: fn(&Progress) -> Index) -> FactValue {
    let progress = cluster.leader().and_then(|leader| cluster.node(leader)?.progress(node));
    progress.map_or(FactValue::None, |progress| FactValue::number(index(progress)))
}

/// A learner forgets a silent leader by its clock, without taking a step.
pub(super) const LIVE_LEADER: FactInCluster<Server> = FactInCluster {
    key: "leader",
    read: |cluster, id| {
        let leader = cluster.node(id).zip(cluster.host(id)).and_then(|(node, host)| {
            node.live_leader(host.process_us(cluster.now_us()), &cluster.setup().options)
        });
        FactValue::node(leader)
    },
};

pub(super) const VERBS: &[Verb] = &[
    Verb { one: "leads", many: "lead", fact: "role", test: VerbTest::Is("leader") },
    Verb { one: "follows", many: "follow", fact: "role", test: VerbTest::Is("follower") },
    Verb { one: "voted for", many: "voted for", fact: "voted_for", test: VerbTest::Object },
    Verb { one: "is kept out", many: "are kept out", fact: "kept_out", test: VerbTest::Flag(true) },
];
