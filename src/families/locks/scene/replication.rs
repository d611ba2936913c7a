//! Sentences, without their subject, for the Raft inside etcd and the Zab inside ZooKeeper.

use lamplight_raft::group;
use lamplight_raft::protocol::Reason as B;
use lamplight_scene::{Lang, say};
use lamplight_zab::protocol::Reason as Z;

pub(super) fn raft(why: &group::Reason, lang: Lang) -> String {
    macro_rules! it {
        ($en:literal, $zh:literal) => {
            say!(lang, $en, $zh)
        };
    }
    let other = || it!("maintains the Raft log of leases and keys.", "维护记录租约和键的 Raft 日志。");
    let base = match *why {
        group::Reason::Base(base) => base,
        group::Reason::AppendedOwnCommand { index } => {
            return it!(
                "appends a change to the leases or keys as Raft entry {index}.",
                "把对租约或键的修改追加为 Raft 条目 {index}。"
            );
        }
        _ => return other(),
    };
    match base {
        B::Started { term, .. } => {
            it!("reads its Raft log and starts in term {term}.", "读取 Raft 日志，在任期 {term} 启动。")
        }
        B::WaitsForLeader { .. } => it!("waits to hear from a Raft leader.", "等待 Raft 领导者的消息。"),
        B::ElectionTimedOut { .. } => it!(
            "has not heard from a Raft leader within its election timeout.",
            "在选举超时之内没有收到 Raft 领导者的消息。"
        ),
        B::AsksForPreVote { term, .. } => {
            it!("asks for pre-votes for term {term}.", "为任期 {term} 请求预投票。")
        }
        B::PreVoteGranted { candidate, term } => {
            it!("would vote for {candidate} in term {term}.", "愿意在任期 {term} 投票给 {candidate}。")
        }
        B::PreVoteReceived { from, .. } => it!("receives {from}'s pre-vote.", "收到 {from} 的预投票。"),
        B::StandsForElection { term } | B::AsksForVote { term, .. } | B::WaitsForVotes { term } => {
            it!("is a candidate in Raft term {term}.", "在 Raft 任期 {term} 参选。")
        }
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
        B::BecameLeader { term, .. } => {
            it!("is elected Raft leader of term {term}.", "当选任期 {term} 的 Raft 领导者。")
        }
        B::SteppedDown { .. } | B::LostQuorum { .. } => {
            it!("steps down and becomes a Raft follower.", "退为 Raft 跟随者。")
        }
        B::HasQuorum { .. } => {
            it!("confirms that it still reaches a majority.", "确认自己仍能联系到多数派。")
        }
        B::HeardFromLeader { leader, .. } => {
            it!("hears from {leader}, the Raft leader.", "收到 Raft 领导者 {leader} 的消息。")
        }
        B::HeartbeatDue { .. } | B::KeepsAuthority { .. } => {
            it!("sends a Raft heartbeat to any followers.", "向跟随者（如果有）发送 Raft 心跳。")
        }
        B::Replicates { to, .. } | B::Probes { to, .. } => {
            it!("replicates its Raft log to {to}.", "向 {to} 复制 Raft 日志。")
        }
        B::Appended { leader, index, .. } => {
            it!("appends Raft entry {index} from {leader}.", "追加来自 {leader} 的 Raft 条目 {index}。")
        }
        B::Acknowledges { match_index } => it!(
            "acknowledges the Raft log up to entry {match_index}.",
            "确认 Raft 日志直到条目 {match_index}。"
        ),
        B::RefusedOldLeader { leader: from, .. } | B::LateAnswer { from, .. } => {
            it!("disregards an outdated Raft message from {from}.", "不理会 {from} 发来的过时 Raft 消息。")
        }
        B::MatchAdvanced { node, match_index } => it!(
            "learns that {node} has the Raft log up to entry {match_index}.",
            "得知 {node} 已有 Raft 日志直到条目 {match_index}。"
        ),
        B::HeartbeatAnswered { node, .. } => {
            it!("receives {node}'s response to a Raft heartbeat.", "收到 {node} 对 Raft 心跳的响应。")
        }
        B::Committed { index, .. } | B::CommitLearned { commit: index, .. } => it!(
            "knows that the Raft log is committed up to entry {index}.",
            "得知 Raft 日志已提交到条目 {index}。"
        ),
        B::SyncBeforeAnswering { .. } => {
            it!("starts an fsync of its Raft log.", "开始对 Raft 日志执行 fsync。")
        }
        B::Durable { .. } => it!("finishes an fsync of its Raft log.", "完成 Raft 日志的 fsync。"),
        _ => other(),
    }
}

/// Zab numbers the nodes in its own way, so these sentences name none.
pub(super) fn zab(why: &Z, lang: Lang) -> String {
    macro_rules! it {
        ($en:literal, $zh:literal) => {
            say!(lang, $en, $zh)
        };
    }
    match *why {
        Z::Fsyncs => it!("syncs its transaction log.", "同步事务日志。"),
        Z::Retransmits(_) => it!("resends an unacknowledged message.", "重发未被确认的消息。"),
        Z::StartsElection { round, .. } => {
            it!("starts round {round} of the leader election.", "开始第 {round} 轮领导者选举。")
        }
        Z::ChangesVote { round, .. } => {
            it!("updates its vote in round {round} of the election.", "在第 {round} 轮选举中更新投票。")
        }
        Z::CountsVote { .. } => it!("counts a vote in the leader election.", "在领导者选举中计入一票。"),
        Z::RepeatsVote(_) | Z::TellsVote { .. } => {
            it!("sends its vote to another server.", "把自己的投票发给其他服务器。")
        }
        Z::AwaitsBetterVote(_) => it!("waits briefly for a better vote.", "稍作等待，看是否有更好的投票。"),
        Z::Leads => it!("wins the election and waits for followers.", "赢得选举，等待跟随者。"),
        Z::Follows { .. } => it!("contacts the elected leader.", "联系当选的领导者。"),
        Z::CountsFollower(_) => it!("hears from a new follower.", "收到新跟随者的消息。"),
        Z::ProposesEpoch(epoch) => it!("proposes epoch {epoch}.", "提议纪元 {epoch}。"),
        Z::AcceptsEpoch { epoch, .. } => it!("accepts epoch {epoch}.", "接受纪元 {epoch}。"),
        Z::AcksEpoch { .. } => it!("acknowledges the new epoch.", "确认新纪元。"),
        Z::CountsAckEpoch(_) => it!("counts an acknowledgment of the new epoch.", "计入对新纪元的一个确认。"),
        Z::AdoptsEpoch(epoch) => it!("adopts epoch {epoch}.", "采用纪元 {epoch}。"),
        Z::SendsHistory { .. } => {
            it!("synchronizes a follower with its history.", "把自己的历史同步给一个跟随者。")
        }
        Z::ReceivesHistory(_) => it!("receives the leader's history.", "收到领导者的历史。"),
        Z::WritesHistory { .. } => it!("writes the leader's history to its log.", "把领导者的历史写入日志。"),
        Z::AcksNewLeader { .. } => it!("acknowledges the new leader.", "确认新的领导者。"),
        Z::CountsAckNewLeader(_) => it!("counts a synchronized server.", "计入一台已同步的服务器。"),
        Z::SendsUpToDate(_) => it!("tells a follower that it is up to date.", "告知一个跟随者它已同步完毕。"),
        Z::UpToDate(_) => it!("is up to date and can serve workers.", "已同步完毕，可以为工作节点服务。"),
        Z::Logs(_, change) => it!("logs {change}.", "把 {change} 写入日志。"),
        Z::Acks { zxid, .. } => it!("acknowledges proposal {zxid}.", "确认提案 {zxid}。"),
        Z::CountsAck { zxid, .. } => {
            it!("counts an acknowledgment of proposal {zxid}.", "计入对提案 {zxid} 的一个确认。")
        }
        Z::Commits(zxid) => it!("commits proposal {zxid}.", "提交提案 {zxid}。"),
        Z::Pings => it!("pings any followers.", "向跟随者（如果有）发送 ping。"),
        Z::AnswersPing(_) => it!("responds to a ping.", "响应一个 ping。"),
        Z::HearsFrom(_) => it!("notes that its peer is alive.", "记下对端仍然存活。"),
        Z::DropsFollower(_) | Z::DropsLaggingFollower { .. } => it!("drops a follower.", "断开一个跟随者。"),
        Z::LostQuorum => it!("has lost its quorum and steps down.", "失去法定人数，不再担任领导者。"),
        Z::LeaderTimedOut(_) | Z::LeaderClosed(_) => {
            it!("has lost contact with the leader.", "与领导者失去联系。")
        }
        Z::ForwardsConnect(_) => it!("forwards a session request to the leader.", "把会话请求转发给领导者。"),
        Z::Forwards(_, request) => it!("forwards {request} to the leader.", "把 {request} 转发给领导者。"),
        Z::Responds(_) => it!("responds to a worker.", "响应一个工作节点。"),
        Z::AcceptsSession(..) => it!("accepts a worker's session.", "接受一个工作节点的会话。"),
        Z::Connects(_) => it!("connects to a ZooKeeper server.", "连接一台 ZooKeeper 服务器。"),
        Z::Connected(..) => it!("has a ZooKeeper session.", "已建立 ZooKeeper 会话。"),
        Z::Completes { request, .. } => it!("receives the response to {request}.", "收到 {request} 的响应。"),
        Z::KeepsAlive(_) => {
            it!("pings ZooKeeper to keep its session alive.", "向 ZooKeeper 发送 ping 以保持会话。")
        }
        Z::Disconnected(_) => it!("loses its connection to ZooKeeper.", "与 ZooKeeper 断开连接。"),
        Z::SessionExpired => it!("learns that its session has expired.", "得知自己的会话已过期。"),
        _ => it!("handles a ZooKeeper message or timer.", "处理一条 ZooKeeper 消息或一个定时器。"),
    }
}
