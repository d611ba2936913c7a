//! The sentences for membership changes, forced recovery, leases, follower reads and broken rules.

use lamplight_protocol::NodeId;
use lamplight_scene::lang::{plural, time};
use lamplight_scene::{Lang, say, word};

use super::reasons;
use crate::group::{ChangeStep, Reason, Refusal, Tally, VoteFlaw};

/// How much a reader wants to hear this reason, on the scale of [`reasons::weight`].
pub(super) fn weight(why: &Reason) -> u8 {
    use Reason as R;
    match why {
        R::Base(why) => reasons::weight(why),
        // These follow from a commit in the same step, and say more than it does.
        R::RemovedLeaderStepsDown { .. } => 12,
        R::ForcedNewCluster { .. }
        | R::ChangedBeforeOwnCommit { .. }
        | R::OtherCluster { is_accepted: true, .. } => 12,
        R::ChangeAwaitsOwnCommit { .. } | R::TimerResetAgainstRule { .. } | R::JoinedCluster { .. } => 10,
        R::NothingToRecover | R::OtherCluster { .. } => 8,
        R::ConfigurationCommitted { .. } => 10,
        R::ConfigurationAppended { .. } => 11,
        R::CommittedWithoutMajority { .. } | R::JointElected { .. } | R::JointCommitted { .. } => 9,
        R::GrantedAgainstRule { .. }
        | R::JointQuorumChecked { steps_down: true, .. }
        | R::ChangeRefused { .. }
        | R::ChangeAbandoned
        | R::UnsupportedEntry
        | R::DamagedFileHidesVoters { .. }
        | R::ConfigurationReverted { .. }
        | R::IgnoredNonVoter { .. }
        | R::IgnoredDuringLease { .. } => 8,
        R::JointVoteReceived { .. }
        | R::ChangeAccepted { .. }
        | R::ChangeCanceled
        | R::ConfigurationAdopted { .. }
        | R::NotAVoter
        | R::LeaseRead { .. }
        | R::FollowerRead { .. }
        | R::ReadIndexSent { .. } => 7,
        R::AppendedOwnCommand { .. }
        | R::AsksForReadIndex { .. }
        | R::ReadIndexWaits { .. }
        | R::AwaitsReadIndex { .. } => 6,
        R::JointQuorumChecked { .. } | R::NonVoterHeardFromLeader { .. } => 3,
    }
}

/// `2 of 3 old and 1 of 3 new voters`.
fn both(old: Tally, new: Tally, lang: Lang) -> String {
    let (a, b, c, d) = (old.count, old.voters, new.count, new.voters);
    say!(
        lang,
        "{a} of {b} old and {c} of {d} new voters",
        "旧配置 {b} 个投票成员中的 {a} 个和新配置 {d} 个中的 {c} 个"
    )
}

fn refusal_text(refusal: Refusal, lang: Lang) -> &'static str {
    match refusal {
        Refusal::NotLeader => word!(lang, "it is not the leader", "它不是领导者"),
        Refusal::InProgress => word!(lang, "the previous change has not finished", "上一次变更尚未完成"),
        Refusal::Transferring => word!(lang, "a leadership transfer is in progress", "领导权正在移交"),
        Refusal::NoVoters => word!(lang, "no voter would be left", "变更后将没有投票成员"),
        Refusal::NoSuchNode => word!(lang, "the cluster has no such node", "集群中没有该节点"),
        Refusal::Unchanged => word!(lang, "that is already the configuration", "当前配置已经如此"),
    }
}

fn flaw_text(flaw: VoteFlaw, term: u64, lang: Lang) -> String {
    match flaw {
        VoteFlaw::StaleTerm => say!(lang, "term {term} is stale", "任期 {term} 已过时"),
        VoteFlaw::AlreadyVoted(other) => {
            say!(lang, "it already voted for {other} in term {term}", "它在任期 {term} 已投票给 {other}")
        }
        VoteFlaw::StaleLog => {
            word!(lang, "the candidate's log is less up-to-date than its own", "候选人的日志不如它自己的新")
                .to_owned()
        }
    }
}

/// A reason as a sentence about `node`.
pub(super) fn text(why: &Reason, node: NodeId, lang: Lang) -> String {
    use Reason as R;
    let vote = |pre_vote: bool| {
        if pre_vote { word!(lang, "pre-vote", "预选票") } else { word!(lang, "vote", "选票") }
    };
    match *why {
        R::Base(why) => reasons::text(&why, node, lang),
        R::GrantedAgainstRule { candidate, term, pre_vote, flaw } => {
            let (vote, flaw) = (vote(pre_vote), flaw_text(flaw, term, lang));
            say!(
                lang,
                "{node} grants {candidate} a {vote} although {flaw}: that check is disabled.",
                "尽管{flaw}，{node} 仍把{vote}投给 {candidate}：该项检查已关闭。"
            )
        }
        R::CommittedWithoutMajority { index, stored, .. } => {
            let (count, voters, needed) = (stored.count, stored.voters, stored.needed());
            say!(
                lang,
                "{node} advances commitIndex to {index} although that entry is on only {count} of {voters} voters. A majority is {needed}, but that rule is disabled.",
                "{voters} 个投票成员中只有 {count} 个保存了该条目，{node} 却把 commitIndex 推进到 {index}。多数派需要 {needed} 个，但该规则已关闭。"
            )
        }
        R::AppendedOwnCommand { index } => {
            say!(
                lang,
                "{node} appends a command of its own at index {index}.",
                "{node} 在索引 {index} 追加一条自己的命令。"
            )
        }
        R::JointVoteReceived { from, pre_vote, old, new } => {
            let (vote, both) = (vote(pre_vote), both(old, new, lang));
            say!(
                lang,
                "{node} receives {from}'s {vote} and has {both}. It needs a majority of each.",
                "{node} 收到 {from} 的{vote}，已获得{both}。两边都需要多数派。"
            )
        }
        R::JointElected { term, old, new } => {
            let both = both(old, new, lang);
            say!(
                lang,
                "{node} becomes leader of term {term} with the votes of {both}.",
                "{node} 获得{both}的选票，成为任期 {term} 的领导者。"
            )
        }
        R::JointCommitted { index, old, new } => {
            let both = both(old, new, lang);
            say!(
                lang,
                "{node} advances commitIndex to {index}: that entry is on {both}.",
                "{node} 把 commitIndex 推进到 {index}：{both}已保存该条目。"
            )
        }
        R::JointQuorumChecked { steps_down, old, new } => {
            let both = both(old, new, lang);
            let result = if steps_down {
                word!(lang, "steps down", "退位")
            } else {
                word!(lang, "remains leader", "继续担任领导者")
            };
            say!(
                lang,
                "{node} {result}: CheckQuorum finds {both} active, and a quorum needs a majority of each.",
                "{node} {result}：CheckQuorum 发现{both}仍活跃，而两边都需要多数派。"
            )
        }
        R::ChangeRefused { refusal } => {
            let cause = refusal_text(refusal, lang);
            say!(lang, "{node} rejects the membership change: {cause}.", "{node} 拒绝成员变更：{cause}。")
        }
        R::ChangeAccepted { newcomers: 0 } => {
            say!(
                lang,
                "{node} accepts the membership change and prepares for it.",
                "{node} 接受成员变更并开始准备。"
            )
        }
        R::ChangeAccepted { newcomers } => {
            let s = plural(newcomers);
            say!(
                lang,
                "{node} accepts the membership change. {newcomers} new voter{s} must catch up first.",
                "{node} 接受成员变更。{newcomers} 个新的投票成员必须先追上日志。"
            )
        }
        R::ChangeCanceled => {
            say!(lang, "{node} cancels the pending membership change.", "{node} 取消尚未开始的成员变更。")
        }
        R::ChangeAbandoned => say!(
            lang,
            "{node} aborts the membership change: the new voters cannot keep up with the log.",
            "{node} 中止成员变更：新配置的投票成员跟不上日志。"
        ),
        R::ConfigurationAppended { index, step: ChangeStep::Learners } => say!(
            lang,
            "{node} appends a configuration at index {index} that changes only the learners. Every majority stays the same.",
            "{node} 在索引 {index} 追加一个只改变学习者的配置，多数派保持不变。"
        ),
        R::ConfigurationAppended { index, step: ChangeStep::Joint } => say!(
            lang,
            "{node} appends the joint configuration at index {index}. Decisions now need a majority of the old voters and of the new ones.",
            "{node} 在索引 {index} 追加联合配置。此后的决定需要旧配置和新配置各自的多数派。"
        ),
        R::ConfigurationAppended { index, step: ChangeStep::Final } => say!(
            lang,
            "The joint configuration is committed, so {node} appends the new one at index {index}. Only the new voters count from now on.",
            "联合配置已提交，{node} 于是在索引 {index} 追加新配置。此后只计算新的投票成员。"
        ),
        R::ConfigurationAppended { index, step: ChangeStep::Direct } => say!(
            lang,
            "{node} switches directly to the new voters at index {index}: joint consensus is disabled.",
            "{node} 在索引 {index} 直接切换到新的投票成员：联合共识已关闭。"
        ),
        R::ConfigurationAppended { index, step: ChangeStep::Single } => say!(
            lang,
            "{node} appends a configuration at index {index} that differs by one voter. Every old majority overlaps every new one, so it needs no joint configuration.",
            "{node} 在索引 {index} 追加只相差一个投票成员的配置。新旧配置的任意两个多数派都有交集，因此不需要联合配置。"
        ),
        R::ChangeAwaitsOwnCommit { term } => say!(
            lang,
            "{node} holds the membership change back until it commits an entry of term {term}. Until then, an earlier leader's uncommitted change could still win.",
            "{node} 暂缓成员变更，直到提交一个任期 {term} 的条目。在此之前，先前领导者未提交的变更仍可能胜出。"
        ),
        R::ChangedBeforeOwnCommit { index, term } => say!(
            lang,
            "{node} appends a configuration at index {index} although it has committed nothing in term {term}: that check is disabled.",
            "{node} 在任期 {term} 还没有提交任何条目，却在索引 {index} 追加配置：该项检查已关闭。"
        ),
        R::TimerResetAgainstRule { from } => say!(
            lang,
            "{node} resets its election timer on {from}'s request, although it neither follows {from} nor votes for it: that rule is disabled.",
            "{node} 既不跟随 {from}，也没有投票给它，却因它的请求重置了选举定时器：该规则已关闭。"
        ),
        R::ForcedNewCluster { index } => say!(
            lang,
            "{node} forms a new cluster from its own log, and makes itself the only voter at index {index}. Any committed entry that it lacks is lost to that cluster.",
            "{node} 用自己的日志组建新集群，并在索引 {index} 把自己设为唯一的投票成员。它缺少的已提交条目都不会出现在新集群中。"
        ),
        R::NothingToRecover => say!(
            lang,
            "{node} refuses the forced recovery: it is quarantined, so it has no log that it can trust.",
            "{node} 拒绝强制恢复：它已被隔离停用，没有可信的日志。"
        ),
        R::JoinedCluster { leader } => say!(
            lang,
            "{node} has no state of its own, so it joins the cluster that {leader} leads.",
            "{node} 没有任何状态，因此加入 {leader} 领导的集群。"
        ),
        R::OtherCluster { from, is_accepted: false } => say!(
            lang,
            "{node} ignores {from}'s message, because the two belong to different clusters since a forced recovery.",
            "{node} 忽略 {from} 的消息：强制恢复之后，两者属于不同的集群。"
        ),
        R::OtherCluster { from, is_accepted: true } => say!(
            lang,
            "{node} handles {from}'s message although it comes from another cluster: that check is disabled.",
            "{from} 的消息来自另一个集群，{node} 却照常处理：该项检查已关闭。"
        ),
        R::ConfigurationAdopted { index, joint } => {
            let kind = if joint {
                word!(lang, "joint configuration", "联合配置")
            } else {
                word!(lang, "configuration", "配置")
            };
            say!(
                lang,
                "{node} appends the {kind} at index {index} and uses it at once, whether or not it is committed.",
                "{node} 追加索引 {index} 的{kind}并立即使用，无论它是否已提交。"
            )
        }
        R::ConfigurationReverted { index: 0 } => say!(
            lang,
            "{node} deletes an uncommitted configuration and falls back to the initial one.",
            "{node} 删除未提交的配置，退回到初始配置。"
        ),
        R::ConfigurationReverted { index } => say!(
            lang,
            "{node} deletes an uncommitted configuration and falls back to the one at index {index}.",
            "{node} 删除未提交的配置，退回到索引 {index} 的配置。"
        ),
        R::ConfigurationCommitted { index, step: ChangeStep::Joint } => {
            say!(
                lang,
                "{node} commits the joint configuration at index {index}.",
                "{node} 提交索引 {index} 的联合配置。"
            )
        }
        R::ConfigurationCommitted { index, .. } => {
            say!(
                lang,
                "{node} commits the configuration at index {index}.",
                "{node} 提交索引 {index} 的配置。"
            )
        }
        R::RemovedLeaderStepsDown { successor: Some(successor) } => say!(
            lang,
            "{node} is not a voter in the committed configuration. It steps down and tells {successor} to start an election.",
            "{node} 不是已提交配置中的投票成员。它退位，并通知 {successor} 发起选举。"
        ),
        R::RemovedLeaderStepsDown { successor: None } => say!(
            lang,
            "{node} is not a voter in the committed configuration, so it steps down.",
            "{node} 不是已提交配置中的投票成员，因此退位。"
        ),
        R::DamagedFileHidesVoters { at } => say!(
            lang,
            "{node}'s log is corrupt from byte {at}; the file is left untouched. Rejoining takes an operator's approval and a quorum of the current voters, or a restored copy of the file.",
            "{node} 的日志从第 {at} 字节起损坏，文件保持原样。重新加入需要运维人员批准和当前投票成员的法定人数确认，或从副本恢复该文件。"
        ),
        R::UnsupportedEntry => say!(
            lang,
            "{node} rejects the request: its log cannot store that kind of entry.",
            "{node} 拒绝该请求：其日志无法保存这类条目。"
        ),
        R::NotAVoter => say!(
            lang,
            "{node} is not a voter, so it starts no elections.",
            "{node} 不是投票成员，因此不会发起选举。"
        ),
        R::NonVoterHeardFromLeader { leader, term } => {
            say!(
                lang,
                "{node} hears from {leader}, the leader in term {term}.",
                "{node} 收到任期 {term} 的领导者 {leader} 的消息。"
            )
        }
        R::IgnoredNonVoter { candidate } => say!(
            lang,
            "{node} ignores {candidate}'s vote request: {candidate} is not a voter in its configuration, and the term has a live leader.",
            "{node} 忽略 {candidate} 的投票请求：{candidate} 不是其配置中的投票成员，而且本任期的领导者仍然活跃。"
        ),
        R::IgnoredDuringLease { candidate, remaining_us } => {
            let remaining = time(remaining_us, lang);
            match candidate == node {
                true => say!(
                    lang,
                    "{node} does not start an election: a leader may hold a lease for another {remaining}.",
                    "{node} 不发起选举：领导者的租约可能还剩 {remaining}。"
                ),
                false => say!(
                    lang,
                    "{node} ignores {candidate}'s vote request: a leader may hold a lease for another {remaining}.",
                    "{node} 忽略 {candidate} 的投票请求：领导者的租约可能还剩 {remaining}。"
                ),
            }
        }
        R::LeaseRead { remaining_us: 0, applied } => say!(
            lang,
            "{node} serves the read from local state (lastApplied {applied}) although its lease has expired: that check is disabled.",
            "尽管租约已到期，{node} 仍用本地状态（lastApplied {applied}）响应读请求：该项检查已关闭。"
        ),
        R::LeaseRead { remaining_us, applied } => {
            let remaining = time(remaining_us, lang);
            say!(
                lang,
                "{node} serves the read from local state (lastApplied {applied}): by its own clock, its lease lasts another {remaining}.",
                "{node} 用本地状态（lastApplied {applied}）响应读请求：按它自己的时钟，租约还剩 {remaining}。"
            )
        }
        R::AsksForReadIndex { client, leader, .. } => say!(
            lang,
            "{node} holds {client}'s read and asks {leader} for a read index.",
            "{node} 暂存 {client} 的读请求，并向 {leader} 请求读索引。"
        ),
        R::ReadIndexWaits { follower } => say!(
            lang,
            "{node} must confirm its leadership before it gives {follower} a read index.",
            "{node} 必须先确认领导权，才能把读索引发给 {follower}。"
        ),
        R::ReadIndexSent { follower, read_index: Some(index) } => {
            say!(
                lang,
                "{node} sends {follower} the read index {index}.",
                "{node} 把读索引 {index} 发给 {follower}。"
            )
        }
        R::ReadIndexSent { follower, read_index: None } => say!(
            lang,
            "{node} refuses {follower} a read index: it is not the leader, or has too many pending reads.",
            "{node} 拒绝向 {follower} 提供读索引：它不是领导者，或待处理的读请求过多。"
        ),
        R::AwaitsReadIndex { read_index, applied } => say!(
            lang,
            "{node} holds the read until lastApplied ({applied}) reaches the read index ({read_index}).",
            "{node} 暂存读请求，等待 lastApplied（{applied}）达到读索引（{read_index}）。"
        ),
        R::FollowerRead { read_index, applied } if applied < read_index => say!(
            lang,
            "{node} serves the read although lastApplied ({applied}) is below the read index ({read_index}): that check is disabled.",
            "尽管 lastApplied（{applied}）低于读索引（{read_index}），{node} 仍响应读请求：该项检查已关闭。"
        ),
        R::FollowerRead { read_index, applied } => say!(
            lang,
            "{node} serves the read itself: lastApplied ({applied}) has reached the leader's read index ({read_index}).",
            "{node} 自己响应读请求：lastApplied（{applied}）已达到领导者给出的读索引（{read_index}）。"
        ),
    }
}
