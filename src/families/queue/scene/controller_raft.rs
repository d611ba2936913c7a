//! What a controller does as a member of the Raft group that replicates the metadata.

use lamplight_raft::group::Reason;
use lamplight_raft::protocol::Reason as B;
use lamplight_scene::{Lang, say};

/// The sentence without its subject.
pub(super) fn predicate(why: &Reason, lang: Lang) -> String {
    macro_rules! it {
        ($en:literal, $zh:literal) => {
            say!(lang, $en, $zh)
        };
    }
    let unchanged = || {
        it!(
            "handles a Raft event that leaves the committed metadata unchanged.",
            "处理一个 Raft 事件，已提交的元数据不变。"
        )
    };
    let base = match *why {
        Reason::Base(base) => base,
        Reason::AppendedOwnCommand { index } => {
            return it!(
                "appends a metadata change to its Raft log as entry {index}.",
                "把一次元数据变更追加为 Raft 日志的条目 {index}。"
            );
        }
        Reason::DamagedFileHidesVoters { .. } => {
            return it!(
                "cannot read its damaged metadata log, and waits to be readmitted.",
                "无法读取损坏的元数据日志，等待重新加入。"
            );
        }
        _ => return unchanged(),
    };
    match base {
        B::Started { term, .. } => it!(
            "reads the metadata log from its disk, and starts in Raft term {term}.",
            "从磁盘读出元数据日志，在 Raft 任期 {term} 启动。"
        ),
        B::TornTailCut { .. } => {
            it!("discards a partly written entry of its metadata log.", "丢弃元数据日志中只写了一半的条目。")
        }
        B::WaitsForLeader { .. } => it!("waits to hear from an active controller.", "等待活跃控制器的消息。"),
        B::ElectionTimedOut { .. } => it!(
            "has not heard from an active controller within its election timeout.",
            "在选举超时之内没有收到活跃控制器的消息。"
        ),
        B::AsksForPreVote { term, .. } => it!(
            "asks whether the other controllers would elect it in term {term}.",
            "询问其他控制器是否会在任期 {term} 选它。"
        ),
        B::PreVoteGranted { candidate, term } => {
            it!("would vote for {candidate} in term {term}.", "愿意在任期 {term} 投票给 {candidate}。")
        }
        B::PreVoteReceived { from, .. } => it!("receives {from}'s pre-vote.", "收到 {from} 的预投票。"),
        B::StandsForElection { term } | B::AsksForVote { term, .. } | B::WaitsForVotes { term } => it!(
            "is a candidate for active controller in Raft term {term}.",
            "在 Raft 任期 {term} 竞选活跃控制器。"
        ),
        B::VoteGranted { candidate, term } => {
            it!("votes for {candidate} in term {term}.", "在任期 {term} 投票给 {candidate}。")
        }
        B::VoteReceived { from, .. } => it!("receives {from}'s vote.", "收到 {from} 的选票。"),
        B::PreVoteDenied { from, .. } | B::VoteDenied { from, .. } => {
            it!("does not get {from}'s vote.", "没有得到 {from} 的选票。")
        }
        B::RefusedOldTerm { candidate, .. }
        | B::RefusedVotedAlready { candidate, .. }
        | B::RefusedLeaderKnown { candidate, .. }
        | B::RefusedOlderLastTerm { candidate, .. }
        | B::RefusedShorterLog { candidate, .. }
        | B::IgnoredLeaderAlive { candidate, .. } => {
            it!("does not vote for {candidate}.", "不投票给 {candidate}。")
        }
        B::HigherTerm { from, term, .. } => {
            it!("learns of Raft term {term} from {from}.", "从 {from} 得知 Raft 任期 {term}。")
        }
        B::ElectionLost { term } => {
            it!("loses the controller election of term {term}.", "在任期 {term} 的控制器选举中落选。")
        }
        B::BecameLeader { term, .. } | B::NoOpOfNewLeader { term, .. } => it!(
            "is elected leader of the controllers in Raft term {term}.",
            "在 Raft 任期 {term} 当选控制器的领导者。"
        ),
        B::SteppedDown { .. } | B::LostQuorum { .. } => {
            it!("steps down as leader of the controllers.", "不再担任控制器的领导者。")
        }
        B::HasQuorum { .. } => it!(
            "confirms that it still reaches a majority of the controllers.",
            "确认自己仍能联系到多数控制器。"
        ),
        B::HeardFromLeader { leader, .. } => {
            it!("hears from {leader}, the leader of the controllers.", "收到控制器领导者 {leader} 的消息。")
        }
        B::HeartbeatDue { .. } | B::KeepsAuthority { .. } => it!(
            "sends a Raft heartbeat to any standby controllers.",
            "向备用控制器（如果有）发送 Raft 心跳。"
        ),
        B::Replicates { to, .. } | B::Probes { to, .. } => {
            it!("replicates the metadata log to {to}.", "向 {to} 复制元数据日志。")
        }
        B::Appended { leader, index, .. } => it!(
            "appends entry {index} of the metadata log from {leader}.",
            "追加来自 {leader} 的元数据日志条目 {index}。"
        ),
        B::RemovedConflict { index, .. } => it!(
            "deletes conflicting metadata entries from index {index} on.",
            "删除从索引 {index} 起冲突的元数据条目。"
        ),
        B::Acknowledges { match_index } => it!(
            "acknowledges the metadata log up to entry {match_index}.",
            "确认元数据日志直到条目 {match_index}。"
        ),
        B::RefusedOldLeader { leader, .. } | B::LateAnswer { from: leader, .. } => it!(
            "disregards an outdated Raft message from {leader}.",
            "不理会 {leader} 发来的过时 Raft 消息。"
        ),
        B::RefusedNoSuchEntry { .. } => it!(
            "rejects metadata entries that do not follow on from its log.",
            "拒绝与自己的日志接不上的元数据条目。"
        ),
        B::MatchAdvanced { node, match_index } => it!(
            "learns that {node} has the metadata log up to entry {match_index}.",
            "得知 {node} 已有元数据日志直到条目 {match_index}。"
        ),
        B::HeartbeatAnswered { node, .. } => {
            it!("receives {node}'s response to a Raft heartbeat.", "收到 {node} 对 Raft 心跳的响应。")
        }
        B::Backtracks { node, .. } => it!(
            "goes back in the metadata log to find where {node} agrees.",
            "在元数据日志中回退，寻找与 {node} 一致的位置。"
        ),
        B::Committed { index, .. }
        | B::CommitLearned { commit: index, .. }
        | B::AppliedAndAnswered { index, .. } => {
            it!("commits the metadata log up to entry {index}.", "提交元数据日志直到条目 {index}。")
        }
        B::Durable { .. } => it!("finishes an fsync of the metadata log.", "完成元数据日志的 fsync。"),
        B::SyncBeforeAnswering { .. } => {
            it!("starts an fsync of the metadata log.", "开始对元数据日志执行 fsync。")
        }
        B::TookSnapshot { .. } => {
            it!("replaces old metadata entries with a snapshot.", "用快照取代旧的元数据条目。")
        }
        B::NeedsSnapshot { node: to, .. } | B::SendsSnapshotChunk { to, .. } => {
            it!("sends a snapshot of the metadata to {to}.", "向 {to} 发送元数据快照。")
        }
        B::ReceivedSnapshotChunk { .. } => {
            it!("receives part of a snapshot of the metadata.", "收到元数据快照的一部分。")
        }
        B::InstalledSnapshot { leader, .. } => {
            it!("installs {leader}'s snapshot of the metadata.", "安装 {leader} 的元数据快照。")
        }
        B::KeptOut { .. } | B::KeptOutOfElections { .. } | B::DamagedFileKept { .. } => it!(
            "has lost its metadata log, and does not vote until it is readmitted.",
            "丢失了元数据日志，重新加入之前不投票。"
        ),
        B::AsksForReadmission { .. } => {
            it!("asks to be readmitted to the controllers' Raft group.", "请求重新加入控制器的 Raft 组。")
        }
        B::ReadmissionProposed { node, .. } => it!("proposes to readmit {node}.", "提议让 {node} 重新加入。"),
        B::ReadmissionImpossible { .. } => it!(
            "cannot be readmitted: the other controllers are not a majority.",
            "无法重新加入：其他控制器不构成多数。"
        ),
        B::Returns { .. } | B::IsMemberAgain { .. } => {
            it!("is readmitted to the controllers' Raft group.", "重新加入控制器的 Raft 组。")
        }
        _ => unchanged(),
    }
}
