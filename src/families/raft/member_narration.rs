//! What a machine does as a member of a Raft group inside a larger system.

use lamplight_scene::names::Names;
use lamplight_scene::say;

use crate::protocol::Reason;

/// The sentence without its subject.
pub fn predicate(why: &Reason, names: &dyn Names) -> String {
    use Reason as R;
    let lang = names.lang();
    // The variables in brackets are nodes.
    macro_rules! it {
        ($([$($node:ident),*])? $en:literal, $zh:literal $(, $argument:expr)*) => {{
            $($(let $node = names.of($node);)*)?
            say!(lang, $en, $zh $(, $argument)*)
        }};
    }
    match *why {
        R::Started { term, .. } => {
            it!("reads its Raft log, and starts in term {term}.", "读取 Raft 日志，在任期 {term} 启动。")
        }
        R::TornTailCut { .. } => {
            it!("discards a partly written entry of its Raft log.", "丢弃 Raft 日志中只写了一半的条目。")
        }
        R::NoLaterTerm { .. } => it!(
            "cannot start an election, because no later term exists.",
            "无法发起选举，因为没有更大的任期。"
        ),
        R::ImpossibleMessage { from, .. } => {
            it!([from] "discards an invalid Raft message from {from}.", "丢弃 {from} 发来的无效 Raft 消息。")
        }
        R::GaveUpHeldAnswer { to, .. } => {
            it!([to] "drops a response to {to} that was waiting for fsync.", "丢弃一个正在等待 fsync 的、给 {to} 的响应。")
        }
        R::WaitsForLeader { .. } => it!("waits to hear from a Raft leader.", "等待 Raft 领导者的消息。"),
        R::ElectionTimedOut { .. } => it!(
            "has not heard from a Raft leader within its election timeout.",
            "在选举超时之内没有收到 Raft 领导者的消息。"
        ),
        R::AsksForPreVote { term, .. } => it!(
            "asks whether its Raft group would elect it in term {term}.",
            "询问 Raft 组是否会在任期 {term} 选它。"
        ),
        R::PreVoteGranted { candidate, term } => {
            it!([candidate] "would vote for {candidate} in term {term}.", "愿意在任期 {term} 投票给 {candidate}。")
        }
        R::PreVoteReceived { from, .. } => {
            it!([from] "receives {from}'s pre-vote.", "收到 {from} 的预投票。")
        }
        R::StandsForElection { term } | R::AsksForVote { term, .. } | R::WaitsForVotes { term } => {
            it!("is a candidate in Raft term {term}.", "在 Raft 任期 {term} 参选。")
        }
        R::VoteGranted { candidate, term } => {
            it!([candidate] "votes for {candidate} in term {term}.", "在任期 {term} 投票给 {candidate}。")
        }
        R::VoteReceived { from, .. } => it!([from] "receives {from}'s vote.", "收到 {from} 的选票。"),
        R::PreVoteDenied { from, .. } | R::VoteDenied { from, .. } => {
            it!([from] "does not get {from}'s vote.", "没有得到 {from} 的选票。")
        }
        R::RefusedOldTerm { candidate, .. }
        | R::RefusedVotedAlready { candidate, .. }
        | R::RefusedLeaderKnown { candidate, .. }
        | R::RefusedOlderLastTerm { candidate, .. }
        | R::RefusedShorterLog { candidate, .. }
        | R::IgnoredLeaderAlive { candidate, .. } => {
            it!([candidate] "does not vote for {candidate}.", "不投票给 {candidate}。")
        }
        R::HigherTerm { from, term, .. } => {
            it!([from] "learns of Raft term {term} from {from}.", "从 {from} 得知 Raft 任期 {term}。")
        }
        R::ElectionLost { term } => {
            it!("loses the Raft election of term {term}.", "在任期 {term} 的 Raft 选举中落选。")
        }
        R::BecameLeader { term, .. } | R::NoOpOfNewLeader { term, .. } => {
            it!("is elected Raft leader of term {term}.", "当选任期 {term} 的 Raft 领导者。")
        }
        R::SteppedDown { .. } | R::LostQuorum { .. } => {
            it!("steps down and becomes a Raft follower.", "退为 Raft 跟随者。")
        }
        R::HasQuorum { .. } | R::ReadConfirmed { .. } => it!(
            "confirms that it still reaches a majority of its Raft group.",
            "确认自己仍能联系到 Raft 组的多数派。"
        ),
        R::HeardFromLeader { leader, .. } => {
            it!([leader] "hears from {leader}, the Raft leader.", "收到 Raft 领导者 {leader} 的消息。")
        }
        R::HeartbeatDue { .. } | R::KeepsAuthority { .. } => {
            it!("sends a Raft heartbeat to any followers.", "向跟随者（如果有）发送 Raft 心跳。")
        }
        R::Replicates { to, .. } | R::Probes { to, .. } => {
            it!([to] "replicates its Raft log to {to}.", "向 {to} 复制 Raft 日志。")
        }
        R::Appended { leader, index, .. } => {
            it!([leader] "appends Raft entry {index} from {leader}.", "追加来自 {leader} 的 Raft 条目 {index}。")
        }
        R::RemovedConflict { index, .. } => it!(
            "deletes conflicting Raft entries from index {index} on.",
            "删除从索引 {index} 起冲突的 Raft 条目。"
        ),
        R::RefusedToOverwriteCommitted { index, .. } => it!(
            "refuses to overwrite the committed Raft entry {index}.",
            "拒绝覆盖已提交的 Raft 条目 {index}。"
        ),
        R::Acknowledges { match_index } => it!(
            "acknowledges the Raft log up to entry {match_index}.",
            "确认截至条目 {match_index} 的 Raft 日志。"
        ),
        R::ReceivedWithoutCounting { match_index } => it!(
            "has the Raft log up to entry {match_index}, but does not count until it is readmitted.",
            "已有截至条目 {match_index} 的 Raft 日志，但重新加入之前不计入多数派。"
        ),
        R::DoesNotCount { node } => {
            it!([node] "does not count {node} toward a majority until it is readmitted.", "在 {node} 重新加入之前不把它计入多数派。")
        }
        R::RefusedOldLeader { leader: from, .. } | R::LateAnswer { from, .. } => {
            it!([from] "disregards an outdated Raft message from {from}.", "不理会 {from} 发来的过时 Raft 消息。")
        }
        R::RefusedNoSuchEntry { .. } => it!(
            "rejects Raft entries that do not follow on from its log.",
            "拒绝与自己的日志接不上的 Raft 条目。"
        ),
        R::MatchAdvanced { node, match_index } => {
            it!([node] "learns that {node} has the Raft log up to entry {match_index}.", "得知 {node} 已有截至条目 {match_index} 的 Raft 日志。")
        }
        R::HeartbeatAnswered { node, .. } => {
            it!([node] "receives {node}'s response to a Raft heartbeat.", "收到 {node} 对 Raft 心跳的响应。")
        }
        R::Backtracks { node, .. } => {
            it!([node] "goes back in the Raft log to find where {node} agrees.", "在 Raft 日志中回退，寻找与 {node} 一致的位置。")
        }
        R::Committed { index, .. }
        | R::CommitLearned { commit: index, .. }
        | R::AppliedAndAnswered { index, .. } => it!(
            "knows that the Raft log is committed up to entry {index}.",
            "得知 Raft 日志已提交到条目 {index}。"
        ),
        R::NotCommittedByCounting { index, .. } => it!(
            "cannot commit Raft entry {index} yet, because it is from an earlier term.",
            "还不能提交 Raft 条目 {index}，因为它来自更早的任期。"
        ),
        R::Durable { .. } => it!("finishes an fsync of its Raft log.", "完成 Raft 日志的 fsync。"),
        R::SyncBeforeAnswering { .. } => {
            it!("starts an fsync of its Raft log.", "开始对 Raft 日志执行 fsync。")
        }
        R::AppendedForClient { index, .. } | R::AlreadyInLog { index, .. } => {
            it!("has the request in its Raft log as entry {index}.", "已把请求记为 Raft 日志的条目 {index}。")
        }
        R::AnsweredFromSession { .. } | R::OlderThanPending { .. } => {
            it!("recognizes a repeated or outdated request.", "识别出一个重复或过时的请求。")
        }
        R::LeavesOutcomeOpen { index, .. } => it!(
            "cannot tell whether Raft entry {index} will be committed.",
            "无法确定 Raft 条目 {index} 是否会被提交。"
        ),
        R::OnlyLeaderServes { .. } | R::TransferNeedsLeader { .. } => {
            it!("refuses the request, because it is not the Raft leader.", "不是 Raft 领导者，因此拒绝请求。")
        }
        R::RefusedStoreFull | R::RefusedTooManyUncommitted { .. } | R::RefusedTooManyReads { .. } => {
            it!("refuses the request, because it has no room for more.", "已没有空间，因此拒绝请求。")
        }
        R::ReadWaitsForRound { .. } | R::ReadWaitsAlready { .. } | R::ReadRoundBegins { .. } => it!(
            "waits for a majority to confirm that it is still the Raft leader.",
            "等待多数派确认自己仍是 Raft 领导者。"
        ),
        R::TookSnapshot { .. } => {
            it!("replaces old Raft entries with a snapshot.", "用快照取代旧的 Raft 条目。")
        }
        R::NeedsSnapshot { node: to, .. } | R::SendsSnapshotChunk { to, .. } => {
            it!([to] "sends a snapshot to {to}.", "向 {to} 发送快照。")
        }
        R::ReceivedSnapshotChunk { .. } => it!("receives part of a snapshot.", "收到快照的一部分。"),
        R::SnapshotChunkConfirmed { node, .. } => {
            it!([node] "learns how much of the snapshot {node} has.", "得知 {node} 已收到多少快照。")
        }
        R::InstalledSnapshot { leader, .. } => {
            it!([leader] "installs {leader}'s snapshot.", "安装 {leader} 的快照。")
        }
        R::SnapshotNotNeeded { .. } => {
            it!("already has everything that the snapshot contains.", "已有快照中的全部内容。")
        }
        R::SnapshotUnreadable => it!("discards a snapshot that it cannot read.", "丢弃无法读取的快照。"),
        R::TransferBegins { to, .. } | R::TellsToTimeOutNow { to, .. } => {
            it!([to] "transfers the Raft leadership to {to}.", "把 Raft 领导权转交给 {to}。")
        }
        R::TransferImpossible { to } | R::TransferGivenUp { to, .. } => {
            it!([to] "cannot transfer the Raft leadership to {to}.", "无法把 Raft 领导权转交给 {to}。")
        }
        R::RefusedDuringTransfer => {
            it!("refuses the request during a leadership transfer.", "正在转交领导权，因此拒绝请求。")
        }
        R::ToldToTimeOutNow { leader, .. } => {
            it!([leader] "starts an election at {leader}'s request.", "应 {leader} 的要求发起选举。")
        }
        R::KeptOut { .. } | R::KeptOutOfElections { .. } | R::DamagedFileKept { .. } => it!(
            "has lost its Raft log, and does not vote until it is readmitted.",
            "丢失了 Raft 日志，重新加入之前不投票。"
        ),
        R::IsMember => it!("is already a member of its Raft group.", "已经是 Raft 组的成员。"),
        R::AsksForReadmission { .. } => {
            it!("asks to be readmitted to its Raft group.", "请求重新加入 Raft 组。")
        }
        R::ReadmissionProposed { node, .. } | R::ReadmissionInLog { node, .. } => {
            it!([node] "proposes to readmit {node}.", "提议让 {node} 重新加入。")
        }
        R::ReadmissionImpossible { .. } => it!(
            "cannot be readmitted: the rest of its Raft group is not a majority.",
            "无法重新加入：Raft 组的其余成员不构成多数派。"
        ),
        R::Returns { .. } | R::IsMemberAgain { .. } => {
            it!("is readmitted to its Raft group.", "重新加入 Raft 组。")
        }
        R::AppendedOwnCommand { index } => {
            it!(
                "appends a change to its Raft log as entry {index}.",
                "把一次变更追加为 Raft 日志的条目 {index}。"
            )
        }
        R::DamagedFileHidesVoters { .. } => {
            it!(
                "cannot read its damaged Raft log, and waits to be readmitted.",
                "无法读取损坏的 Raft 日志，等待重新加入。"
            )
        }
        // Neither system changes its group's members, breaks a rule of Raft, or reads from a lease or a follower.
        _ => it!("takes a step in its Raft group.", "在 Raft 组中执行一步。"),
    }
}
