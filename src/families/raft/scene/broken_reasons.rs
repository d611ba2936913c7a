//! The sentences that replace the usual ones while a rule is broken.
//!
//! A reason records what a node did, and its usual sentence adds what the rules then guarantee. Each sentence here is true
//! at every step with that reason, whether or not the broken rule made a difference in it.

use lamplight_protocol::{NodeId, RuleSet};
use lamplight_scene::{Lang, say};

use crate::protocol::{ChangeStep, Reason, Rule};

/// With one of these, a node can forget a vote that it has cast.
const FORGETS_VOTES: &[Rule] = &[
    Rule::AnswerBeforeSync,
    Rule::VoteBeforeSync,
    Rule::VoteNotPersisted,
    Rule::CampaignBeforeSync,
    Rule::LoserForgetsVote,
    Rule::TrustPageCache,
    Rule::TrustLostDisk,
    Rule::VoteWhileOut,
    Rule::IgnoreIncarnation,
    Rule::ReturnWithoutVote,
    Rule::ReturnWithoutEntry,
];
const ACKNOWLEDGES_EARLY: &[Rule] = &[Rule::AnswerBeforeSync, Rule::AcknowledgeBeforeSync];
/// With one of these, the responses that confirm a read need not come from a majority.
const MISCOUNTS_ROUNDS: &[Rule] =
    &[Rule::CountOldRounds, Rule::CountKeptOut, Rule::IgnoreOldMajority, Rule::CountLearners];

/// `None` if the usual sentence is true.
pub(super) fn text(why: &Reason, node: NodeId, broken: RuleSet, lang: Lang) -> Option<String> {
    let breaks =
        |rules: &[Rule]| broken.iter().any(|index| rules.iter().any(|rule| u8::from(*rule) == index));
    Some(match *why {
        Reason::ConfigurationAppended { index, step: ChangeStep::Joint }
            if breaks(&[Rule::IgnoreOldMajority]) =>
        {
            say!(
                lang,
                "{node} appends the joint configuration at index {index}, but counts only the new voters from now on.",
                "{node} 在索引 {index} 追加联合配置，但此后只计算新的投票成员。"
            )
        }
        Reason::ConfigurationAppended { index, step: ChangeStep::Learners }
            if breaks(&[Rule::CountLearners]) =>
        {
            say!(
                lang,
                "{node} appends a configuration at index {index} that changes only the learners, which it counts as voters.",
                "{node} 在索引 {index} 追加一个只改变学习者的配置，而它把学习者当作投票成员来计数。"
            )
        }
        Reason::VoteGranted { candidate, term } if breaks(FORGETS_VOTES) => say!(
            lang,
            "{node} grants its vote to {candidate}: it has no record of another vote in term {term}, and the candidate's log is at least as up-to-date.",
            "{node} 投票给 {candidate}：它没有在任期 {term} 投票给其他节点的记录，且候选人的日志至少和自己的一样新。"
        ),
        Reason::ToldToTimeOutNow { leader, .. } if breaks(&[Rule::TransferWithoutElection]) => say!(
            lang,
            "{node} receives TimeoutNow from {leader} and becomes leader without an election.",
            "{node} 收到 {leader} 的 TimeoutNow，不经选举就成为领导者。"
        ),
        Reason::HasQuorum { heard, needed, .. } if heard < needed => say!(
            lang,
            "{node} remains leader although CheckQuorum finds only {heard} of the {needed} active nodes that a quorum needs.",
            "CheckQuorum 只发现 {heard} 个活跃节点，法定人数为 {needed}，{node} 却继续担任领导者。"
        ),
        Reason::Appended { leader, index, term } if breaks(ACKNOWLEDGES_EARLY) => say!(
            lang,
            "{node} appends entry {index} (term {term}) from {leader}'s AppendEntries and does not wait for fsync.",
            "{node} 追加 {leader} 通过 AppendEntries 发来的条目 {index}（任期 {term}），不等待 fsync。"
        ),
        Reason::Acknowledges { match_index } if breaks(ACKNOWLEDGES_EARLY) => say!(
            lang,
            "{node} acknowledges the entries up to index {match_index}, whether or not they are durable.",
            "{node} 确认索引 {match_index} 及之前的条目，无论它们是否已持久化。"
        ),
        Reason::Durable { last_index } if breaks(&[Rule::AnswerBeforeSync]) => say!(
            lang,
            "{node} treats its log as durable up to index {last_index}, whether or not fsync has completed.",
            "{node} 把截至索引 {last_index} 的日志视为已持久化，无论 fsync 是否完成。"
        ),
        Reason::Committed { index, term, own_term, nodes }
            if term == own_term && (breaks(ACKNOWLEDGES_EARLY) || breaks(&[Rule::LeaderCountsUnsynced])) =>
        {
            say!(
                lang,
                "{node} advances commitIndex to {index}: it counts copies on a majority of the {nodes} nodes, including any that are not durable yet.",
                "{node} 将 commitIndex 推进到 {index}：它在 {nodes} 个节点中的多数派上统计到该条目的副本，尚未持久化的也计算在内。"
            )
        }
        Reason::CommitLearned { leader, commit } if breaks(&[Rule::ApplyUncommitted]) => say!(
            lang,
            "{node} applies the entries up to index {commit}, whether or not {leader} has committed them.",
            "{node} 应用索引 {commit} 及之前的条目，无论 {leader} 是否已提交它们。"
        ),
        Reason::AppliedAndAnswered { index, .. } if breaks(&[Rule::AnswerBeforeCommit]) => say!(
            lang,
            "{node} replies to the client with the result of entry {index}, whether or not that entry is committed.",
            "{node} 用条目 {index} 的结果响应客户端，无论该条目是否已提交。"
        ),
        Reason::ReadConfirmed { round: 0, applied, .. }
            if breaks(&[Rule::ReadAtFollower]) && !breaks(&[Rule::ReadWithoutRound]) =>
        {
            say!(
                lang,
                "{node} is not the leader, but serves the read from local state (lastApplied {applied}).",
                "{node} 不是领导者，却用本地状态（lastApplied {applied}）响应读请求。"
            )
        }
        Reason::ReadConfirmed { round: 1.., applied, .. } if breaks(MISCOUNTS_ROUNDS) => say!(
            lang,
            "{node} considers its leadership confirmed and serves the read from local state (lastApplied {applied}).",
            "{node} 认为自己的领导权已获确认，用本地状态（lastApplied {applied}）响应读请求。"
        ),
        Reason::LateAnswer { from, .. } if breaks(&[Rule::CountOldRounds]) => {
            say!(lang, "{node} receives a stale message from {from}.", "{node} 收到 {from} 发来的过时消息。")
        }
        Reason::DoesNotCount { node: other } if breaks(&[Rule::CountKeptOut]) => say!(
            lang,
            "{node} learns that {other} lost its disk data and has not been readmitted, but keeps counting it toward a quorum.",
            "{node} 得知 {other} 丢失了磁盘数据且尚未被重新接纳，却仍把它计入法定人数。"
        ),
        Reason::Returns { term, .. } if breaks(&[Rule::ReturnWithoutEntry, Rule::IgnoreIncarnation]) => say!(
            lang,
            "{node} begins to rejoin in term {term} without checking that a committed entry readmits it after this disk loss.",
            "{node} 在任期 {term} 开始重新加入，却不检查是否有针对这次磁盘丢失的重新接纳条目已提交。"
        ),
        Reason::InstalledSnapshot { leader, last_included_index: index, .. }
            if breaks(&[Rule::KeepLogBehindSnapshot]) =>
        {
            say!(
                lang,
                "{node} installs {leader}'s snapshot up to index {index}. If it has a conflicting entry there, it keeps that term, and so rejects every later entry.",
                "{node} 安装 {leader} 截至索引 {index} 的快照。如果它在该处有冲突的条目，就会保留那个任期，从而拒绝之后的所有条目。"
            )
        }
        Reason::Returns { term, .. } if breaks(&[Rule::ReturnBeforeSync]) => say!(
            lang,
            "{node}'s readmission is committed. It rejoins in term {term} before its state is durable.",
            "重新接纳 {node} 的条目已提交。它在状态持久化之前就在任期 {term} 重新加入。"
        ),
        Reason::Returns { leader, term, .. } if breaks(&[Rule::ReturnWithoutVote]) => say!(
            lang,
            "{node}'s readmission is committed. It persists its log and term {term}, but no vote for {leader}.",
            "重新接纳 {node} 的条目已提交。它持久化日志和任期 {term}，却不记录投给 {leader} 的选票。"
        ),
        _ => return None,
    })
}
