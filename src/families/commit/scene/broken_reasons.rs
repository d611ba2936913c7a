//! The sentences that replace the usual ones while a rule is broken.
//!
//! Each is true at every step with that reason, whether or not the broken rule made a difference in it.

use lamplight_protocol::NodeId;
use lamplight_scene::names::Names;
use lamplight_scene::say;

use super::causes::outcome_text;
use super::roles;
use crate::protocol::{COORDINATOR, NoVote, Outcome, Reason, Rule};

/// `None` if the usual sentence is true.
pub(super) fn text(why: &Reason, id: NodeId, names: &dyn Names) -> Option<String> {
    use Reason as R;
    let broken = Some(names.broken_rules()).filter(|broken| broken.iter().next().is_some())?;
    let breaks = |rule: Rule| broken.iter().any(|index| index == u8::from(rule));
    let (lang, node, t) = (names.lang(), names.of(id), why.transaction().unwrap_or_default());
    Some(match *why {
        R::Starts { incarnation } if breaks(Rule::ReuseIncarnation) => say!(
            lang,
            "{node} logs incarnation {incarnation}, a number that it does not raise at a restart.",
            "{node} 在日志中记下启动计数 {incarnation}，重启时不会增加它。"
        ),
        R::SendsWork { .. } if breaks(Rule::ReuseIncarnation) => say!(
            lang,
            "{node} names a new transaction {t}, and sends its operations. If it used that ID before a restart, a participant may take them for duplicates.",
            "{node} 把新事务命名为 {t} 并发出其操作。如果重启前用过这个 ID，参与者可能把它们当作重复消息。"
        ),
        R::TakesPart { in_doubt: 1.., .. } if breaks(Rule::RecoverWithoutLocks) => say!(
            lang,
            "{node} recovers from its log and is in doubt, but does not reacquire its write locks.",
            "{node} 从日志恢复并保持存疑，却不重新获取写锁。"
        ),
        R::UndoesLoser { .. } if breaks(Rule::SkipUndoAtRecovery) => say!(
            lang,
            "{node} aborts {t} because it had not voted before the crash, but does not roll back its changes.",
            "{node} 崩溃前尚未投票，因此中止 {t}，却不回滚它的修改。"
        ),
        R::AbortsOfFormerCoordinator { .. } | R::LearnsDecision { outcome: Outcome::Abort, .. }
            if id != COORDINATOR && breaks(Rule::SkipUndoOfAbort) =>
        {
            say!(
                lang,
                "{node} aborts {t}, but does not roll back its changes.",
                "{node} 中止 {t}，却不回滚它的修改。"
            )
        }
        R::RecordsAbortForClient { .. } if breaks(Rule::TellAbortBeforeItIsRemembered) => say!(
            lang,
            "{node} logs that the client's request aborted as {t}, and may reply before that is durable.",
            "{node} 记录客户端的请求已中止（{t}），并可能在持久化之前就响应。"
        ),
        R::WorkDone { .. } if breaks(Rule::ReadWithoutLock) || breaks(Rule::WriteWithoutLock) => say!(
            lang,
            "{node} has executed its part of {t}, whether or not it acquired every lock.",
            "{node} 已执行完 {t} 的操作，无论是否获得了全部所需的锁。"
        ),
        R::ForcesInitiation { .. } if breaks(Rule::AskBeforeInitiationIsDurable) => say!(
            lang,
            "{node} writes a begin record for {t}, but does not wait for fsync.",
            "{node} 写入 {t} 的开始记录，但不等待 fsync。"
        ),
        R::VotesYes { .. } if breaks(Rule::ReleaseLocksWithTheVote) => say!(
            lang,
            "{node} votes yes on {t} and releases its locks, although it is now in doubt.",
            "{node} 对 {t} 投赞成票并释放锁，尽管它已进入存疑状态。"
        ),
        R::VotesNo { why: NoVote::AlreadyAborted, .. } if breaks(Rule::VoteOtherwiseWhenAskedAgain) => say!(
            lang,
            "{node} votes no on {t}, whether or not it has already voted yes.",
            "{node} 对 {t} 投反对票，无论此前是否投过赞成票。"
        ),
        R::VotesReadOnly { .. } if breaks(Rule::VoteReadOnlyAfterWriting) => say!(
            lang,
            "{node} votes read-only on {t}, whether or not it wrote, and skips the rest of the protocol.",
            "{node} 无论是否有过写入，都对 {t} 投只读票，不再参与后续阶段。"
        ),
        R::DecidesCommit { .. } if breaks(Rule::TellCommitBeforeDurable) => say!(
            lang,
            "{node} decides to commit {t}, and announces it before the commit record is durable.",
            "{node} 决定提交 {t}，并在提交记录持久化之前就宣布。"
        ),
        R::Acknowledges { .. }
            if breaks(Rule::AcknowledgeCommitBeforeDurable)
                || breaks(Rule::AcknowledgeAbortBeforeDurable) =>
        {
            say!(
                lang,
                "{node} acknowledges the decision on {t}, whether or not its log is durable.",
                "{node} 确认 {t} 的决定，无论日志是否已持久化。"
            )
        }
        R::Forgets { .. } if breaks(Rule::ForgetBeforeAllAcknowledged) => say!(
            lang,
            "{node} forgets {t}, whether or not every participant has acknowledged the decision.",
            "{node} 遗忘 {t}，无论是否所有参与者都已确认决定。"
        ),
        R::ForgetsByPresumption { .. } if breaks(Rule::PresumeTheOpposite) => {
            say!(lang, "{node} forgets {t} immediately.", "{node} 立即清除 {t} 的状态。")
        }
        R::Presumes { outcome, .. } if breaks(Rule::PresumeTheOpposite) => {
            let outcome = outcome_text(outcome, lang);
            say!(
                lang,
                "{node} has no record of {t}, and replies with the opposite of the presumed outcome: {outcome}.",
                "{node} 没有 {t} 的记录，却返回与推定相反的结果：{outcome}。"
            )
        }
        R::Blocked { .. } if breaks(Rule::AbortWhenAllAreInDoubt) => say!(
            lang,
            "{node} finds that every participant in {t} is in doubt, and aborts instead of waiting for {}.",
            "{node} 发现 {t} 的参与者全部存疑，于是中止，而不等待{}。",
            roles::coordinator(names)
        ),
        R::PreCommits { .. } if breaks(Rule::CommitOnMajority) => say!(
            lang,
            "{node} sends pre-commit for {t}, whether or not every participant has voted yes.",
            "{node} 发送 {t} 的预提交，无论是否所有参与者都投了赞成票。"
        ),
        R::CommitsAfterPreCommit { .. } if id == COORDINATOR && breaks(Rule::SkipPreCommit) => {
            say!(lang, "{node} commits {t} without sending pre-commit.", "{node} 不发送预提交就提交 {t}。")
        }
        R::AllUncertain { .. } if breaks(Rule::AbortThoughSomeAreCommittable) => say!(
            lang,
            "{node} aborts {t}, whether or not an operational participant is committable.",
            "{node} 中止 {t}，无论是否有正常运行的参与者处于可提交状态。"
        ),
        R::SomeCommittable { committable: 0, .. } => say!(
            lang,
            "{node} commits {t}, although every participant it considers operational is uncertain.",
            "{node} 提交 {t}，尽管它认为正常运行的参与者都不确定。"
        ),
        R::SomeCommittable { committable, up, .. }
            if committable < up && breaks(Rule::CommitWithoutTellingTheUncertain) =>
        {
            say!(
                lang,
                "{node} commits {t} without first sending pre-commit to the uncertain participants.",
                "{node} 不先向不确定的参与者发送预提交，就提交 {t}。"
            )
        }
        R::TotalFailure { processes, .. } if breaks(Rule::DecideBeforeAllHaveRecovered) => say!(
            lang,
            "{node} assumes a total failure and aborts {t}, whether or not all {processes} nodes have recovered.",
            "{node} 假定所有节点都崩溃过并中止 {t}，无论 {processes} 个节点是否均已恢复。"
        ),
        _ => return None,
    })
}
