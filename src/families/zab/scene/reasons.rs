//! A sentence for each reason.

use lamplight_protocol::NodeId;
use lamplight_scene::lang::plural;
use lamplight_scene::names::Names;
use lamplight_scene::say;

use crate::protocol::{Error, Reason, Reason as R, SyncKind, Vote, Zxid};

/// A reason as a sentence about the node whose effect it explains.
/// Only applications have a name, so a node that must be a server is written as it is.
pub(super) fn reason_text(why: &Reason, id: NodeId, names: &dyn Names) -> String {
    let (lang, node) = (names.lang(), names.of(id));
    match *why {
        R::Quarantined => say!(
            lang,
            "{node} lost disk data, including its promises, so it is quarantined and takes no part.",
            "{node} 丢失了磁盘数据及其中的承诺，因此被隔离停用。"
        ),
        R::Fsyncs => say!(lang, "{node} starts an fsync.", "{node} 开始 fsync。"),
        R::Compacts(zxid) => say!(
            lang,
            "{node} replaces its log up to {zxid} with a snapshot.",
            "{node} 用快照取代 {zxid} 及之前的日志。"
        ),
        R::Retransmits(to) => {
            let to = names.of(to);
            say!(
                lang,
                "{node} retransmits what {to} has not acknowledged.",
                "{node} 重传 {to} 尚未确认的消息。"
            )
        }
        R::NoConnection(from) => {
            let from = names.of(from);
            say!(
                lang,
                "{node} has no such connection with {from}, and resets it.",
                "{node} 与 {from} 之间没有这条连接，于是将其重置。"
            )
        }
        R::NothingInOrder(from) => {
            let from = names.of(from);
            say!(
                lang,
                "{from}'s message is a duplicate or follows a gap, so {node} cannot process it now.",
                "{from} 的消息是重复的，或之前还有消息未到，{node} 暂不处理。"
            )
        }
        R::StaleSegment(from) => {
            let from = names.of(from);
            say!(
                lang,
                "{node} ignores a message of another connection with {from}.",
                "{node} 忽略来自 {from} 的另一条连接的消息。"
            )
        }
        R::StartsElection { round, vote: Vote { epoch, zxid, .. } } => say!(
            lang,
            "{node} starts election round {round} and votes for itself (epoch {epoch}, zxid {zxid}).",
            "{node} 开始第 {round} 轮选举，投票给自己（纪元 {epoch}，zxid {zxid}）。"
        ),
        R::ChangesVote { round, vote: Vote { epoch, zxid, leader } } => say!(
            lang,
            "{node} now votes for {leader} (epoch {epoch}, zxid {zxid}) in round {round}, and tells the other servers.",
            "{node} 在第 {round} 轮改投 {leader}（纪元 {epoch}，zxid {zxid}），并通知其他服务器。"
        ),
        R::CountsVote { from, leader } => {
            say!(lang, "{node} notes that {from} votes for {leader}.", "{node} 记下 {from} 投票给 {leader}。")
        }
        R::RepeatsVote(leader) => say!(
            lang,
            "{node} still has no leader, and repeats its vote for {leader}.",
            "{node} 仍没有领导者，重发投给 {leader} 的选票。"
        ),
        R::TellsVote { to, leader } => say!(
            lang,
            "{node} tells {to} that its choice is {leader}.",
            "{node} 告诉 {to}，自己选的是 {leader}。"
        ),
        R::IgnoresVote(from) => say!(
            lang,
            "{node} has already chosen a leader, and ignores {from}'s vote.",
            "{node} 已选定领导者，忽略 {from} 的选票。"
        ),
        R::Abstains => say!(
            lang,
            "{node} stays out of the election for now: as leader, it was still waiting for its disk when initLimit passed.",
            "{node} 暂不参加选举：它担任领导者时，直到超过 initLimit 仍在等待磁盘。"
        ),
        R::AwaitsBetterVote(leader) => say!(
            lang,
            "{node} sees a quorum for {leader}, and waits briefly for a better vote.",
            "{node} 看到过半节点支持 {leader}，再稍等是否有更优的选票。"
        ),
        R::DefersFollower(from) => say!(
            lang,
            "{node} is still in the election, so {from}'s connection waits.",
            "{node} 仍在选举中，{from} 的连接先等待。"
        ),
        R::Leads => say!(
            lang,
            "{node} wins the election. It cannot serve clients before discovery and synchronization.",
            "{node} 赢得选举，但在完成发现和同步之前不能处理客户端请求。"
        ),
        R::Follows { leader, accepted_epoch } => say!(
            lang,
            "{node} follows {leader} and reports acceptedEpoch {accepted_epoch}.",
            "{node} 跟随 {leader}，报告 acceptedEpoch 为 {accepted_epoch}。"
        ),
        R::CountsFollower(from) => {
            say!(lang, "{node} accepts {from}'s connection.", "{node} 接受 {from} 的连接。")
        }
        R::ProposesEpoch(epoch) => say!(
            lang,
            "{node} announces epoch {epoch}, chosen to exceed every acceptedEpoch in a quorum.",
            "{node} 宣布纪元 {epoch}，它大于过半节点各自的 acceptedEpoch。"
        ),
        R::AcceptsEpoch { epoch, is_promise: true } => say!(
            lang,
            "{node} writes acceptedEpoch {epoch}: a promise to reject earlier leaders.",
            "{node} 写入 acceptedEpoch {epoch}，承诺拒绝更早的领导者。"
        ),
        R::AcceptsEpoch { epoch, .. } => say!(
            lang,
            "{node} has already accepted epoch {epoch}, so its acknowledgement will not count as a new promise.",
            "{node} 此前已接受纪元 {epoch}，这次确认不算新的承诺。"
        ),
        R::AcksEpoch { current_epoch, last_zxid } => say!(
            lang,
            "{node}'s promise is durable. It reports currentEpoch {current_epoch} and last zxid {last_zxid}.",
            "{node} 的承诺已持久化，它报告 currentEpoch {current_epoch} 和最后的 zxid {last_zxid}。"
        ),
        R::CountsAckEpoch(from) if from == id => {
            say!(lang, "{node}'s own acceptedEpoch is durable.", "{node} 自己的 acceptedEpoch 已持久化。")
        }
        R::CountsAckNewLeader(from) if from == id => {
            say!(
                lang,
                "{node}'s own history and currentEpoch are durable.",
                "{node} 自己的历史和 currentEpoch 已持久化。"
            )
        }
        R::CountsAck { from, zxid } if from == id => {
            say!(lang, "{node}'s own log is durable up to {zxid}.", "{node} 自己的日志已持久化至 {zxid}。")
        }
        R::CountsAckEpoch(from) => say!(
            lang,
            "{node} notes that {from} has accepted the new epoch.",
            "{node} 记下 {from} 已接受新纪元。"
        ),
        R::RejectsEpoch { epoch, accepted_epoch } => say!(
            lang,
            "{node} has promised epoch {accepted_epoch}, so it rejects epoch {epoch} and returns to election.",
            "{node} 已承诺纪元 {accepted_epoch}，因此拒绝纪元 {epoch}，重新选举。"
        ),
        R::YieldsTo(other) => say!(
            lang,
            "{other} has a later epoch or history, so {node} gives up leading.",
            "{other} 的纪元或历史较新，{node} 不再担任领导者。"
        ),
        R::AdoptsEpoch(epoch) => say!(
            lang,
            "A quorum has promised epoch {epoch}. {node}'s log becomes the initial history, and synchronization begins.",
            "过半节点已承诺纪元 {epoch}。{node} 的日志成为初始历史，同步开始。"
        ),
        R::SendsHistory { to, kind: SyncKind::Diff, txns: 0, .. } => say!(
            lang,
            "{node} sends {to} an empty DIFF, then NEWLEADER.",
            "{node} 向 {to} 发送空的 DIFF，随后发送 NEWLEADER。"
        ),
        R::SendsHistory { to, last_zxid, kind: SyncKind::Diff, txns } => {
            let s = plural(txns);
            say!(
                lang,
                "{to}'s log ends at {last_zxid}. {node} sends DIFF with {txns} transaction{s}, then NEWLEADER.",
                "{to} 的日志止于 {last_zxid}。{node} 发送 DIFF（{txns} 个事务），随后发送 NEWLEADER。"
            )
        }
        R::SendsHistory { to, last_zxid, kind: SyncKind::Trunc(zxid), .. } => say!(
            lang,
            "{to}'s log ends at {last_zxid}, which is not in {node}'s history. {node} sends TRUNC to {zxid}, then NEWLEADER.",
            "{to} 的日志止于 {last_zxid}，而 {node} 的历史中没有它。{node} 发送 TRUNC（截断至 {zxid}），随后发送 NEWLEADER。"
        ),
        R::SendsHistory { to, last_zxid, kind: SyncKind::Snap(zxid), .. } => say!(
            lang,
            "{to}'s log ends at {last_zxid}, too far back for DIFF. {node} sends SNAP as of {zxid}, then NEWLEADER.",
            "{to} 的日志止于 {last_zxid}，落后太多，无法使用 DIFF。{node} 发送 SNAP（快照至 {zxid}），随后发送 NEWLEADER。"
        ),
        R::SendsSnapAcrossEpochs { to, last_zxid, zxid } => say!(
            lang,
            "{to}'s log ends at {last_zxid}, and TRUNC would cross an epoch boundary. {node} sends SNAP as of {zxid}, then NEWLEADER.",
            "{to} 的日志止于 {last_zxid}，而 TRUNC 会跨越纪元边界。{node} 发送 SNAP（快照至 {zxid}），随后发送 NEWLEADER。"
        ),
        R::ReceivesHistory(_) => say!(
            lang,
            "{node} keeps the leader's history in memory until NEWLEADER arrives.",
            "{node} 先把领导者的历史留在内存中，等待 NEWLEADER。"
        ),
        R::WritesHistory { epoch, kind: SyncKind::Diff, last_zxid } => say!(
            lang,
            "{node}'s log now ends at {last_zxid}. It writes currentEpoch {epoch} after that history.",
            "{node} 的日志现在止于 {last_zxid}，它在这段历史之后写入 currentEpoch {epoch}。"
        ),
        R::WritesHistory { epoch, kind: SyncKind::Trunc(zxid), .. } => say!(
            lang,
            "{node} discards its transactions after {zxid}, logs any that the leader sent, then writes currentEpoch {epoch}.",
            "{node} 丢弃 {zxid} 之后的事务，记录领导者发来的事务，再写入 currentEpoch {epoch}。"
        ),
        R::WritesHistory { epoch, kind: SyncKind::Snap(zxid), .. } => say!(
            lang,
            "{node} replaces its state with the snapshot as of {zxid}, then writes currentEpoch {epoch}.",
            "{node} 用截至 {zxid} 的快照取代自己的状态，再写入 currentEpoch {epoch}。"
        ),
        R::WritesEpochFirst(epoch) => say!(
            lang,
            "Rule broken: {node} writes currentEpoch {epoch} before the history that it stands for.",
            "缺陷在此触发：{node} 先写入 currentEpoch {epoch}，而它所代表的历史尚未写入。"
        ),
        R::WritesHistoryLate => say!(
            lang,
            "{node}'s currentEpoch is already durable. Only now does it log the leader's history.",
            "{node} 的 currentEpoch 已经持久化，它现在才把领导者的历史写入日志。"
        ),
        R::AcksNewLeader { is_durable: true } => say!(
            lang,
            "The leader's history is durable at {node}, so it acknowledges NEWLEADER.",
            "领导者的历史已在 {node} 上持久化，它确认 NEWLEADER。"
        ),
        R::AcksNewLeader { .. } => say!(
            lang,
            "Rule broken: {node} acknowledges NEWLEADER before the history is durable.",
            "缺陷在此触发：历史尚未持久化，{node} 就确认了 NEWLEADER。"
        ),
        R::CountsAckNewLeader(from) => say!(
            lang,
            "{node} notes that {from} has adopted the initial history.",
            "{node} 记下 {from} 已采纳初始历史。"
        ),
        R::Establishes { epoch, last_zxid: Zxid::ZERO } => say!(
            lang,
            "A quorum has acknowledged NEWLEADER. {node} is the established leader of epoch {epoch}.",
            "过半节点已确认 NEWLEADER，{node} 正式成为纪元 {epoch} 的领导者。"
        ),
        R::Establishes { epoch, last_zxid } => say!(
            lang,
            "A quorum has acknowledged NEWLEADER. {node} leads epoch {epoch}, and its history up to {last_zxid} is committed.",
            "过半节点已确认 NEWLEADER。{node} 成为纪元 {epoch} 的领导者，其历史提交至 {last_zxid}。"
        ),
        R::SendsUpToDate(to) => say!(
            lang,
            "{node} sends UPTODATE, which lets {to} serve clients.",
            "{node} 发送 UPTODATE，允许 {to} 处理客户端请求。"
        ),
        R::UpToDate(zxid) => say!(
            lang,
            "{node} is told that everything up to {zxid} is committed, and starts serving clients.",
            "{node} 得知 {zxid} 及之前的事务均已提交，开始处理客户端请求。"
        ),
        R::Proposes(zxid, change) => say!(
            lang,
            "{node} proposes transaction {zxid} ({change}).",
            "{node} 提议事务 {zxid}（{change}）。"
        ),
        R::Logs(zxid, change) => say!(
            lang,
            "{node} logs {zxid} ({change}) and waits for fsync.",
            "{node} 把 {zxid}（{change}）写入日志，等待 fsync。"
        ),
        R::Acks { zxid, is_durable: true } => say!(
            lang,
            "{node}'s log is durable up to {zxid}, so it sends ACK.",
            "{node} 的日志已持久化至 {zxid}，于是发送 ACK。"
        ),
        R::Acks { zxid, .. } => say!(
            lang,
            "Rule broken: {node} acknowledges {zxid} before it is durable.",
            "缺陷在此触发：{zxid} 尚未持久化，{node} 就予以确认。"
        ),
        R::CountsAck { from, zxid } => say!(
            lang,
            "{node} counts {from}'s acknowledgement of {zxid}.",
            "{node} 计入 {from} 对 {zxid} 的确认。"
        ),
        R::Commits(zxid) => say!(
            lang,
            "A quorum has acknowledged {zxid}, so {node} commits it.",
            "过半节点已确认 {zxid}，{node} 将其提交。"
        ),
        R::Delivers { zxid, change, .. } => say!(
            lang,
            "{node} applies {zxid} ({change}) to its tree.",
            "{node} 把 {zxid}（{change}）应用到 znode 树。"
        ),
        R::Pings => say!(lang, "{node} pings its followers.", "{node} 向跟随者发送 PING。"),
        R::AnswersPing(from) => {
            say!(lang, "{node} responds to {from}'s ping.", "{node} 响应 {from} 的 PING。")
        }
        R::HearsFrom(from) => {
            say!(lang, "{node} notes that {from} is alive.", "{node} 得知 {from} 仍然存活。")
        }
        R::Waits => say!(lang, "{node} waits for the next tick.", "{node} 等待下一个 tick。"),
        R::DropsFollower(other) => say!(
            lang,
            "{node} no longer counts {other} as a follower: the connection was closed or timed out.",
            "连接已关闭或超时，{node} 不再把 {other} 算作跟随者。"
        ),
        R::DropsLaggingFollower { follower, zxid } => say!(
            lang,
            "{follower} has not acknowledged {zxid} within syncLimit, so {node} closes its connection.",
            "{follower} 未在 syncLimit 之内确认 {zxid}，{node} 于是关闭与它的连接。"
        ),
        R::LostQuorum => say!(
            lang,
            "{node} has too few followers for a quorum, so it steps down and closes its connections.",
            "{node} 的跟随者不足以构成法定人数，于是退位并关闭所有连接。"
        ),
        R::InitLimitPassed => say!(
            lang,
            "{node} did not finish synchronization within initLimit, and returns to election.",
            "{node} 未能在 initLimit 内完成同步，重新选举。"
        ),
        R::EpochExhausted => say!(
            lang,
            "{node} has run out of zxids, and returns to election.",
            "{node} 的 zxid 已用尽，重新选举。"
        ),
        R::LeaderTimedOut(leader) => say!(
            lang,
            "{node}'s connection to {leader} has timed out, so it starts an election.",
            "{node} 与 {leader} 的连接超时，于是发起选举。"
        ),
        R::LeaderClosed(leader) => say!(
            lang,
            "{leader} has closed the connection, so {node} starts an election.",
            "{leader} 关闭了连接，{node} 于是发起选举。"
        ),
        R::NotServing(client) => {
            let client = names.of(client);
            say!(
                lang,
                "{node} is not in the broadcast phase, so it refuses {client}'s connection.",
                "{node} 不在广播阶段，拒绝 {client} 的连接。"
            )
        }
        R::ClientIsAhead { client, seen, own } => {
            let client = names.of(client);
            say!(
                lang,
                "{client} has seen {seen}, but {node} has only {own}, so it refuses the connection.",
                "{client} 已见过 {seen}，而 {node} 只到 {own}，因此拒绝连接。"
            )
        }
        R::ClientHasLaterEpoch(client, epoch) => {
            let client = names.of(client);
            say!(
                lang,
                "{client} has been served in the later epoch {epoch}, so {node} refuses the connection.",
                "{client} 已在更晚的纪元 {epoch} 中得到过服务，{node} 因此拒绝连接。"
            )
        }
        R::ForwardsConnect(client) => {
            let client = names.of(client);
            say!(
                lang,
                "{node} asks the leader to open or resume {client}'s session.",
                "{node} 请领导者创建或恢复 {client} 的会话。"
            )
        }
        R::Forwards(client, request) => {
            let client = names.of(client);
            say!(
                lang,
                "{node} forwards {client}'s “{request}” to the leader.",
                "{node} 把 {client} 的“{request}”转发给领导者。"
            )
        }
        R::ServesRead { client, request, zxid } => {
            let client = names.of(client);
            say!(
                lang,
                "{node} answers {client}'s “{request}” from its own tree, as of {zxid}.",
                "{node} 用自己截至 {zxid} 的 znode 树响应 {client} 的“{request}”。"
            )
        }
        R::Responds(to) => {
            let to = names.of(to);
            say!(lang, "{node} sends the result to {to}.", "{node} 把结果发给 {to}。")
        }
        R::AcceptsSession(client, session) => {
            let client = names.of(client);
            say!(
                lang,
                "{node} now serves {client} in session {session}.",
                "{node} 开始在会话 {session} 中为 {client} 提供服务。"
            )
        }
        R::ReportsExpiry(client) => {
            let client = names.of(client);
            say!(
                lang,
                "{node} tells {client} that its session has ended.",
                "{node} 告知 {client} 其会话已结束。"
            )
        }
        R::ClosesClient(client) => {
            let client = names.of(client);
            say!(
                lang,
                "{node} drops {client}'s connection and its watches.",
                "{node} 丢弃 {client} 的连接及其监视。"
            )
        }
        R::Revalidates(session) => say!(
            lang,
            "{node} checks whether session {session} is still open.",
            "{node} 检查会话 {session} 是否仍然有效。"
        ),
        R::SyncsWithoutQuorum => say!(
            lang,
            "{node} answers sync after its own pending proposals, without checking that it still leads.",
            "{node} 只等自己未决的提议就响应 sync，不确认自己是否仍是领导者。"
        ),
        R::ProbesClient(client) => {
            let client = names.of(client);
            say!(
                lang,
                "{node} already has a connection with {client}, so this Connect may be stale. It pings that connection to find out.",
                "{node} 与 {client} 之间已有连接，这条 Connect 可能已过时。它在原连接上发送 PING 来确认。"
            )
        }
        R::RefusesCall => say!(
            lang,
            "{node} refuses the request: it is overloaded, or the session has moved to another connection.",
            "{node} 拒绝请求：它已过载，或会话已转移到另一条连接。"
        ),
        R::ExpiresSession(session) => say!(
            lang,
            "{node} has not heard from session {session} within its timeout, and proposes to close it.",
            "{node} 在超时时间内未收到会话 {session} 的消息，提议将其关闭。"
        ),
        R::FiresWatch { client, kind, path } => {
            let client = names.of(client);
            say!(
                lang,
                "{node} sends {kind:?} for {path} to {client}, and removes the watch.",
                "{node} 向 {client} 发送 {path} 的 {kind:?} 事件，并移除该监视。"
            )
        }
        R::Queues(request) => say!(lang, "{node} queues “{request}”.", "{node} 把“{request}”加入队列。"),
        R::Connects(server) => say!(lang, "{node} connects to {server}.", "{node} 连接 {server}。"),
        R::Connected(server, session) => say!(
            lang,
            "{node} is connected to {server} in session {session}.",
            "{node} 已连接到 {server}，会话为 {session}。"
        ),
        R::Issues(server, request) => {
            say!(lang, "{node} sends “{request}” to {server}.", "{node} 把“{request}”发给 {server}。")
        }
        R::Completes { request, zxid, error: None, .. } => say!(
            lang,
            "{node}'s “{request}” succeeds as of zxid {zxid}.",
            "{node} 的“{request}”成功，对应 zxid {zxid}。"
        ),
        R::Completes { request, zxid, error: Some(error), .. } => say!(
            lang,
            "{node}'s “{request}” fails with {error:?} as of zxid {zxid}.",
            "{node} 的“{request}”失败（{error:?}），对应 zxid {zxid}。"
        ),
        R::Fails(request, Error::ConnectionLoss) => say!(
            lang,
            "{node}'s “{request}” ends with ConnectionLoss: its outcome is unknown.",
            "{node} 的“{request}”以 ConnectionLoss 结束，结果未知。"
        ),
        R::Fails(request, error) => say!(
            lang,
            "{node}'s “{request}” fails with {error:?}.",
            "{node} 的“{request}”失败（{error:?}）。"
        ),
        R::Notified(kind, path) => say!(
            lang,
            "{node}'s watch fires: {kind:?} for {path}.",
            "{node} 的监视被触发：{path} 发生 {kind:?}。"
        ),
        R::KeepsAlive(server) => say!(
            lang,
            "{node} pings {server} to keep its session alive.",
            "{node} 向 {server} 发送 PING 以维持会话。"
        ),
        R::Disconnected(server) => say!(
            lang,
            "{node} has no connection to {server}, and will try the next server.",
            "{node} 与 {server} 的连接不可用，将尝试下一台服务器。"
        ),
        R::SessionExpired => say!(
            lang,
            "{node} learns that its session has expired, along with its ephemeral znodes and watches.",
            "{node} 得知会话已过期，其临时 znode 和监视也随之消失。"
        ),
        R::Redirects(home) => {
            let home = names.of(home);
            say!(
                lang,
                "{node} redirects the client to {home}, which holds its session.",
                "{node} 让客户端改问持有其会话的 {home}。"
            )
        }
        R::Replies => say!(lang, "{node} passes the result on.", "{node} 转交结果。"),
        R::IgnoresRetry => say!(
            lang,
            "{node} has already submitted this command, and ignores the copy.",
            "{node} 已提交过这条命令，忽略重复的副本。"
        ),
        R::NotAnApplication => say!(
            lang,
            "{node} is a server. Only applications run commands.",
            "{node} 是服务器，只有应用才执行命令。"
        ),
    }
}

/// The part of the specification that describes a reason, if there is one.
pub fn reason_source(why: &Reason) -> &'static str {
    match why {
        R::StartsElection { .. } | R::ChangesVote { .. } | R::TellsVote { .. } | R::Leads => {
            "FastLeaderElection.tla"
        }
        R::ProposesEpoch(_) | R::AcceptsEpoch { .. } | R::AcksEpoch { .. } | R::AdoptsEpoch(_) => {
            "Zab.tla, Discovery"
        }
        R::AcksNewLeader { is_durable: true }
        | R::Establishes { .. }
        | R::SendsUpToDate(_)
        | R::UpToDate(_) => "Zab.tla, Synchronization",
        R::Proposes(..) | R::Logs(..) | R::Commits(_) => "Zab.tla, Broadcast",
        R::AcksNewLeader { .. } => "ZOOKEEPER-4646",
        R::WritesEpochFirst(_) | R::WritesHistoryLate => "ZOOKEEPER-4643",
        R::SyncsWithoutQuorum => "ZOOKEEPER-1675",
        R::DropsLaggingFollower { .. } | R::SendsSnapAcrossEpochs { .. } => "LearnerHandler.java",
        _ => "",
    }
}

/// How much a reason matters. The heaviest reason of a step is told.
pub fn reason_weight(why: &Reason) -> u8 {
    match why {
        R::AcksNewLeader { is_durable: false } | R::Acks { is_durable: false, .. } => 9,
        _ if why.is_milestone() => 8,
        R::Abstains
        | R::AdoptsEpoch(_)
        | R::ChangesVote { .. }
        | R::DropsLaggingFollower { .. }
        | R::FiresWatch { .. }
        | R::Follows { .. }
        | R::InitLimitPassed
        | R::LeaderClosed(_)
        | R::RejectsEpoch { .. }
        | R::SyncsWithoutQuorum
        | R::UpToDate(_)
        | R::YieldsTo(_) => 7,
        R::Delivers { .. } | R::DropsFollower(_) | R::Proposes(..) | R::Connected(..) => 6,
        R::CountsVote { .. }
        | R::CountsFollower(_)
        | R::CountsAckEpoch(_)
        | R::CountsAckNewLeader(_)
        | R::CountsAck { .. }
        | R::Queues(_)
        | R::Pings
        | R::AnswersPing(_)
        | R::KeepsAlive(_) => 3,
        R::Compacts(_) | R::Retransmits(_) => 4,
        R::Fsyncs | R::HearsFrom(_) | R::Waits => 1,
        _ => 5,
    }
}
