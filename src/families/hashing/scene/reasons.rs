//! The store's reasons in sentences: what a node did, and the rule that made it do so.

use lamplight_protocol::{NodeId, Watched};
use lamplight_scene::Lang;
use lamplight_scene::lang::plural;
use lamplight_scene::{say, word};

use super::routing;
use crate::describe::status_text;
use crate::protocol::store::{DiskLoss, Reason, Server, Violation};

/// How much a reader wants to hear this reason, of all those of a step.
pub(super) fn weight(why: &Reason) -> u8 {
    use Reason as R;
    match why {
        R::DiskLost { .. } | R::Joined { .. } | R::Left { .. } | R::Refilled { .. } | R::Removes { .. } => 10,
        _ if Server::is_milestone(why) => 9,
        // Always milestones. They are named so that a new reason does not compile without a rank.
        R::Joins { .. } | R::Leaves { .. } | R::Filled { .. } | R::TombstonesCollected { .. } => 9,
        R::ReadRepair { .. } | R::WriteAcknowledged { .. } | R::HintDelivered { .. } | R::Dropped { .. } => 9,
        R::LeaveRefused { .. } | R::RemovalRefused { .. } | R::RemovalOfTheLiving { .. } => 9,
        R::JoinGivenUp
        | R::LeaveTakenBack
        | R::TooManySiblings { .. }
        | R::TooManyHints { .. }
        | R::TooFewReplicas { .. } => 9,
        R::ReadAnswered { .. } | R::NewVersion { .. } | R::CarriedOutBefore { .. } | R::KeepsHint { .. } => 8,
        R::WritesToStandIn { .. } | R::RepairedByComparing { .. } | R::NoCoordinator { .. } => 8,
        R::HandsOver { .. } | R::TookOver { .. } | R::HandoverConfirmed { .. } => 7,
        R::SendsRange { .. } | R::RangeArrived { .. } | R::RangeArrives { .. } | R::TellsOfMembers { .. } => {
            7
        }
        R::JoinsItself { .. } => 7,
        R::TransferBegins { .. }
        | R::PassesOn { .. }
        | R::ReadSpread { .. }
        | R::LeavesDiffer { .. }
        | R::FoundSilent { .. } => 7,
        R::RefillingAnswersNoReads { .. } | R::HeardOf { .. } | R::RemembersStanding { .. } => 7,
        R::Coordinates { .. } | R::ReadBeforeWrite { .. } | R::WritesToOwner { .. } => 6,
        R::Stores { .. } | R::StoredDurably { .. } | R::AnswersRead { .. } | R::TakesOver { .. } => 6,
        R::ReplicaRead { .. } | R::ReplicaWrote { .. } | R::OffersKeys { .. } | R::AnswersOffer { .. } => 5,
        R::TreesDiffer { .. } | R::TreesAgree { .. } | R::AsksReplica { .. } | R::Started { .. } => 5,
        R::FetchesAgain => 5,
        R::ComparesTrees { .. } | R::Gossips { .. } | R::GossipsBack { .. } => 4,
        R::Durable { .. } | R::SyncBeforeAcknowledging { .. } => 2,
        R::WaitsToGossip | R::WaitsToCompare | R::WaitsForReplicas | R::WaitsForCoordinator { .. } => 1,
        R::TornTailCut { .. } | R::RemembersStarts { .. } | R::LogCompacted { .. } | R::NothingToJoin => 3,
        R::NothingToLeave | R::NothingToRemove { .. } | R::DiskNotReady { .. } => 3,
        R::VectorTruncated { .. } | R::FetchesNext { .. } | R::IsNoSource { .. } => 3,
        R::AnswerPassedBack { .. } | R::RequestUnderWay { .. } | R::NotReady | R::AsksOthers { .. } => 3,
        R::AllReplicasAnswered | R::LateAnswer { .. } | R::KeepsForItself { .. } => 3,
        R::WritesToJoining { .. } | R::HasKeysOfOthers | R::OfferedKeysOfOthers { .. } => 3,
        R::OtherRing { .. } | R::LeavesWritesToOthers => 3,
    }
}

/// A reason as a sentence about `node`.
#[expect(clippy::too_many_lines, reason = "one sentence for each rule, side by side")]
pub(super) fn text(why: &Reason, node: NodeId, lang: Lang) -> String {
    use Reason as R;
    match *why {
        R::Started { keys, .. } => {
            let s = plural(keys);
            say!(lang, "{node} starts with {keys} key{s} on disk.", "{node} 启动，磁盘上有 {keys} 个键。")
        }
        R::TornTailCut { at } => say!(
            lang,
            "{node} truncates a torn, unacknowledged log record at byte {at}.",
            "{node} 在第 {at} 字节处截断一条未写完、未确认的日志记录。"
        ),
        R::DiskLost { loss: DiskLoss::Empty } => say!(
            lang,
            "{node} finds its disk empty. It serves no reads until it has refilled its ranges from other replicas.",
            "{node} 发现磁盘为空。从其他副本补齐数据之前，它不处理读请求。"
        ),
        R::DiskLost { loss: DiskLoss::Damaged } => say!(
            lang,
            "{node} finds a corrupted log record and treats its disk as lost.",
            "{node} 发现日志记录损坏，按磁盘丢失处理。"
        ),
        R::RemembersStarts { starts } => say!(
            lang,
            "{node} moves to a new incarnation ({starts}) to avoid reusing version numbers.",
            "{node} 更新启动计数（{starts}），以免重用版本号。"
        ),
        R::RemembersStanding { status } => {
            let status = status_text(status, lang);
            say!(
                lang,
                "{node} recovers its membership status from a peer: it is {status}.",
                "{node} 从其他节点恢复成员状态：{status}。"
            )
        }
        R::LogCompacted { keys } => {
            let s = plural(keys);
            say!(lang, "{node} compacts its log to {keys} key{s}.", "{node} 压缩日志，保留 {keys} 个键。")
        }
        R::SyncBeforeAcknowledging { keys } => {
            let s = plural(keys);
            say!(
                lang,
                "{node} fsyncs {keys} key{s} before responding.",
                "{node} 先持久化 {keys} 个键，再响应。"
            )
        }
        R::Durable { keys } => {
            let s = plural(keys);
            say!(lang, "{node} completes an fsync of {keys} key{s}.", "{node} 已持久化 {keys} 个键。")
        }
        R::WaitsToGossip => {
            say!(lang, "{node} schedules its next gossip round.", "{node} 安排下一轮 gossip。")
        }
        R::Gossips { to } => say!(
            lang,
            "{node} gossips its membership view to {to}.",
            "{node} 通过 gossip 向 {to} 发送成员视图。"
        ),
        R::GossipsBack { to } => {
            say!(
                lang,
                "{node} replies to {to} with its own membership view.",
                "{node} 向 {to} 返回自己的成员视图。"
            )
        }
        R::HeardOf { node: other, status, from } => {
            let status = status_text(status, lang);
            say!(
                lang,
                "{node} learns from {from} that {other} is now {status}.",
                "{node} 从 {from} 得知：{other} 现在{status}。"
            )
        }
        R::FoundSilent { node: other } => say!(
            lang,
            "{node} suspects {other} after a timeout and avoids it until there is news of it.",
            "{other} 响应超时，{node} 怀疑它已故障，暂时改用其他节点。"
        ),
        R::Joins { members } => say!(
            lang,
            "{node} starts joining the {members}-node ring. It must fetch its ranges first.",
            "{node} 开始加入 {members} 个节点的哈希环，先拉取自己的区间。"
        ),
        R::Joined { keys } => {
            let s = plural(keys);
            say!(
                lang,
                "{node} joins the ring with {keys} key{s} on disk and now serves its ranges.",
                "{node} 加入哈希环，开始负责自己的区间，现有 {keys} 个键。"
            )
        }
        R::JoinGivenUp => {
            say!(lang, "{node} cancels its join and stays outside the ring.", "{node} 取消加入，留在环外。")
        }
        R::LeaveTakenBack => {
            say!(lang, "{node} cancels its departure and remains a member.", "{node} 取消离开，仍是成员。")
        }
        R::NothingToJoin => {
            say!(
                lang,
                "{node} ignores the join: it is already in the ring, joining, or not ready.",
                "{node} 忽略加入命令：它已在环中、正在加入或尚未就绪。"
            )
        }
        R::Leaves { keys } => {
            let s = plural(keys);
            say!(
                lang,
                "{node} starts leaving. It must first hand off its {keys} key{s}.",
                "{node} 开始离开，先移交自己的 {keys} 个键。"
            )
        }
        R::Left { keys } => {
            let s = plural(keys);
            say!(
                lang,
                "{node} leaves the ring after handing off its {keys} key{s}.",
                "{node} 移交完 {keys} 个键，离开哈希环。"
            )
        }
        R::LeaveRefused { remaining, needed } => {
            let s = plural(remaining);
            say!(
                lang,
                "{node} cannot leave: {remaining} member{s} would remain, but the replication factor is {needed}.",
                "{node} 不能离开：将只剩 {remaining} 个成员，而复制因子为 {needed}。"
            )
        }
        R::NothingToLeave => {
            say!(
                lang,
                "{node} cannot leave: only a member that has started and has all its keys can.",
                "{node} 不能离开：只有已完成启动且数据完整的成员才能离开。"
            )
        }
        R::TransferBegins { sources } => {
            let s = plural(sources);
            say!(
                lang,
                "{node} requests the keys in its ranges from {sources} node{s}.",
                "{node} 向 {sources} 个节点请求自己区间内的键。"
            )
        }
        R::FetchesNext { from } => {
            say!(lang, "{node} requests the next chunk from {from}.", "{node} 向 {from} 请求下一批键。")
        }
        R::FetchesAgain => {
            say!(lang, "{node} times out waiting for a chunk and retries.", "{node} 等待数据超时，重试。")
        }
        R::IsNoSource { from } => say!(
            lang,
            "{node} cannot serve as a source, so it sends {from} no keys.",
            "{node} 不能作为数据源，不向 {from} 发送键。"
        ),
        R::TellsOfMembers { to } => say!(
            lang,
            "{node} knows of a membership change that {to} has missed, so it sends its membership view instead of keys.",
            "{to} 漏掉了一次成员变更，{node} 先向它发送成员视图，暂不发送键。"
        ),
        R::JoinsItself { to } => say!(
            lang,
            "{node} is also joining and has no keys to send. It records that {to} is joining.",
            "{node} 也在加入，没有键可发送，只记下 {to} 正在加入。"
        ),
        R::SendsRange { to, keys, is_last: false } => {
            let s = plural(keys);
            say!(lang, "{node} sends {to} a chunk of {keys} key{s}.", "{node} 向 {to} 发送一批 {keys} 个键。")
        }
        R::SendsRange { to, keys: 0, is_last: true } => {
            say!(lang, "{node} has no more keys for {to}.", "{node} 没有更多的键要发给 {to}。")
        }
        R::SendsRange { to, keys, is_last: true } => {
            let s = plural(keys);
            say!(
                lang,
                "{node} sends {to} the last chunk, with {keys} key{s}.",
                "{node} 向 {to} 发送最后 {keys} 个键。"
            )
        }
        R::RangeArrives { from, keys } => {
            let s = plural(keys);
            say!(
                lang,
                "{node} writes {keys} key{s} from {from} to disk.",
                "{node} 把来自 {from} 的 {keys} 个键写入磁盘。"
            )
        }
        R::RangeArrived { from, keys, is_last } => {
            let s = plural(keys);
            let last = if is_last { word!(lang, "last ", "最后一批") } else { "" };
            say!(
                lang,
                "The {last}chunk from {from} is durable. {node} now has {keys} key{s}.",
                "来自 {from} 的{last}数据已持久化，{node} 现有 {keys} 个键。"
            )
        }
        R::Refilled { keys } => {
            let s = plural(keys);
            say!(
                lang,
                "{node} has refilled its disk with {keys} key{s} and serves reads again.",
                "{node} 已补齐数据，共 {keys} 个键，恢复处理读请求。"
            )
        }
        R::Removes { node: dead } => say!(
            lang,
            "{node} removes {dead} from the ring. Other nodes take over its ranges and fetch them from the surviving replicas.",
            "{node} 把 {dead} 移出哈希环。其他节点接管它的区间，从剩余副本拉取数据。"
        ),
        R::NothingToRemove { node: other } => {
            say!(
                lang,
                "{node} cannot remove {other}: it does not know it as another member.",
                "{node} 不能移除 {other}：它不是已知的其他成员。"
            )
        }
        R::RemovalOfTheLiving { node: other } => say!(
            lang,
            "{node} refuses to remove {other}, because it heard of {other} too recently to suspect it.",
            "{node} 拒绝移除 {other}：它不久前还收到过 {other} 的消息，尚未怀疑其已宕机。"
        ),
        R::RemovalRefused { node: other, remaining, needed } => {
            let s = plural(remaining);
            say!(
                lang,
                "{other} cannot be removed: {remaining} member{s} would remain, but the replication factor is {needed}.",
                "不能移除 {other}：将只剩 {remaining} 个成员，而复制因子为 {needed}。"
            )
        }
        R::Filled { keys } => {
            let s = plural(keys);
            say!(
                lang,
                "{node} has caught up on its new ranges and serves reads for its {keys} key{s}.",
                "{node} 已补齐新区间，{keys} 个键均可读取。"
            )
        }
        R::DiskNotReady { from } => say!(
            lang,
            "{node}'s disk is not ready, so it drops the request from {from}.",
            "{node} 的磁盘尚未就绪，丢弃 {from} 的请求。"
        ),
        R::VectorTruncated { entries: 1 } => say!(
            lang,
            "{node} truncates the version vector, dropping the oldest entry.",
            "{node} 截断版本向量，删除最旧的一项。"
        ),
        R::VectorTruncated { entries } => say!(
            lang,
            "{node} truncates the version vector, dropping the {entries} oldest entries.",
            "{node} 截断版本向量，删除最旧的 {entries} 项。"
        ),
        R::TombstonesCollected { keys } => {
            let s = plural(keys);
            say!(lang, "{node} garbage-collects {keys} tombstone{s}.", "{node} 回收 {keys} 个墓碑。")
        }
        R::PassesOn { .. } | R::ReadSpread { .. } | R::Coordinates { .. } => {
            routing::text(why, node, "", lang).unwrap_or_default()
        }
        R::WaitsForCoordinator { to } => say!(
            lang,
            "{node} will try another node if {to} times out.",
            "若 {to} 超时，{node} 将改试其他节点。"
        ),
        R::AnswerPassedBack { from } => say!(
            lang,
            "{node} relays {from}'s response to the client.",
            "{node} 把 {from} 的响应转发给客户端。"
        ),
        R::NoCoordinator { attempts } => {
            let s = plural(attempts);
            say!(
                lang,
                "{node} gives up after {attempts} attempt{s} to reach a coordinator.",
                "{node} 尝试 {attempts} 次仍联系不上协调节点，放弃请求。"
            )
        }
        R::RequestUnderWay { client, .. } => say!(
            lang,
            "{node} is already handling this request from {client}.",
            "{node} 已在处理 {client} 的这个请求。"
        ),
        R::NotReady => say!(
            lang,
            "{node} rejects the request: it is starting, overloaded, or does not know the ring.",
            "{node} 拒绝请求：它正在启动、过载或没有成员视图。"
        ),
        R::WaitsForReplicas => {
            say!(lang, "{node} starts the replica timer.", "{node} 启动定时器，等待副本响应。")
        }
        R::AsksReplica { to, stands_in_for, .. } if to == stands_in_for => {
            say!(lang, "{node} reads from replica {to}.", "{node} 从副本 {to} 读取。")
        }
        R::AsksReplica { to, stands_in_for, .. } => say!(
            lang,
            "{node} suspects {stands_in_for} and reads from fallback node {to}.",
            "{node} 怀疑 {stands_in_for} 已故障，改读后备节点 {to}。"
        ),
        R::AsksOthers { timeouts } => say!(
            lang,
            "{node} times out waiting for replicas and retries (retry {timeouts}).",
            "{node} 等待副本超时，第 {timeouts} 次重试。"
        ),
        R::AnswersRead { versions: 0, .. } => {
            say!(lang, "{node} replies that it has no version of the key.", "{node} 没有该键，返回空结果。")
        }
        R::AnswersRead { versions, .. } => {
            let s = plural(versions);
            say!(lang, "{node} replies with {versions} version{s}.", "{node} 返回 {versions} 个版本。")
        }
        R::RefillingAnswersNoReads { .. } => say!(
            lang,
            "{node} ignores the read because it is still refilling its disk.",
            "{node} 仍在补齐数据，不处理读请求。"
        ),
        R::ReplicaRead { from, versions: 0 } => {
            say!(lang, "{from} returns no version to {node}.", "{from} 向 {node} 返回空结果。")
        }
        R::ReplicaRead { from, versions } => {
            let s = plural(versions);
            say!(
                lang,
                "{from} returns {versions} version{s} to {node}.",
                "{from} 向 {node} 返回 {versions} 个版本。"
            )
        }
        R::ReadAnswered { versions: 0, have, needed } => say!(
            lang,
            "{node} has a read quorum ({have} of {needed} needed) and replies that the key was not found.",
            "{node} 收到 {have} 个读响应（需 {needed} 个），告知客户端未找到该键。"
        ),
        R::ReadAnswered { versions, have, needed } => {
            let s = plural(versions);
            say!(
                lang,
                "{node} has a read quorum ({have} of {needed} needed) and returns {versions} version{s} to the client.",
                "{node} 收到 {have} 个读响应（需 {needed} 个），向客户端返回 {versions} 个版本。"
            )
        }
        R::ReadBeforeWrite { versions, have, needed } => say!(
            lang,
            "{node} has a read quorum ({have} of {needed} needed). Its write will supersede the versions it read ({versions}).",
            "{node} 收到 {have} 个读响应（需 {needed} 个），新版本将取代读到的 {versions} 个版本。"
        ),
        R::ReadRepair { to, .. } => say!(
            lang,
            "{to} returned stale data, so {node} updates it by read repair.",
            "{to} 的数据已过时，{node} 对它执行读修复。"
        ),
        R::AllReplicasAnswered => {
            say!(
                lang,
                "All replicas have responded, so {node} closes the request.",
                "副本均已响应，{node} 结束请求。"
            )
        }
        R::TooFewReplicas { have, needed } => say!(
            lang,
            "{node} fails the request: it has no quorum ({have} of {needed} needed).",
            "{node} 只有 {have} 个有效响应（需 {needed} 个），请求失败。"
        ),
        R::LateAnswer { from } => {
            say!(lang, "{node} ignores a late response from {from}.", "{node} 忽略 {from} 迟到的响应。")
        }
        R::NewVersion { siblings: 1, .. } => say!(
            lang,
            "{node} creates a new version and writes it locally first.",
            "{node} 生成新版本，先写入本地。"
        ),
        R::NewVersion { siblings, .. } => say!(
            lang,
            "{node} creates a concurrent version. The key now has {siblings} siblings.",
            "{node} 生成新版本，该键现有 {siblings} 个并发版本。"
        ),
        R::CarriedOutBefore { .. } => say!(
            lang,
            "{node} detects a duplicate request and replicates the existing versions.",
            "{node} 发现请求重复，只复制现有版本。"
        ),
        R::TooManySiblings { siblings, .. } => say!(
            lang,
            "{node} rejects the write because the key already has {siblings} siblings.",
            "{node} 拒绝写入：该键已有 {siblings} 个并发版本。"
        ),
        R::TooManyHints { owner, keys, .. } => say!(
            lang,
            "{node} rejects a hinted write for {owner}: it is at its limit of {keys} hinted keys.",
            "{node} 拒绝替 {owner} 暂存：暂存键数已达上限 {keys}。"
        ),
        R::KeepsForItself { .. } => {
            say!(lang, "{node} stores its own copy of the key.", "{node} 在本地保存该键。")
        }
        R::WritesToOwner { to, .. } => {
            say!(lang, "{node} sends the write to replica {to}.", "{node} 把写入发给副本 {to}。")
        }
        R::WritesToStandIn { to, owner, .. } => say!(
            lang,
            "{node} suspects {owner} and sends the write to fallback node {to} with a hint.",
            "{node} 怀疑 {owner} 已故障，把写入连同提示发给后备节点 {to}。"
        ),
        R::WritesToJoining { to, .. } => say!(
            lang,
            "{to} is about to become a replica, so {node} also sends it the write and waits for one extra acknowledgment.",
            "{to} 即将成为副本，{node} 也向它发送写入，并多等一个确认。"
        ),
        R::KeepsHint { owner, .. } => say!(
            lang,
            "{node} stores the write with a hint to hand it off to {owner}.",
            "{node} 暂存该写入，并记下移交给 {owner} 的提示。"
        ),
        R::Stores { from, .. } => {
            say!(lang, "{node} stores the write from {from}.", "{node} 保存来自 {from} 的写入。")
        }
        R::StoredDurably { .. } => say!(
            lang,
            "{node} acknowledges the write, which is now durable.",
            "写入已持久化，{node} 回复确认。"
        ),
        R::ReplicaWrote { from } => {
            say!(lang, "{from} has acknowledged the write.", "{from} 已确认写入。")
        }
        R::WriteAcknowledged { have, needed } => say!(
            lang,
            "{node} has a write quorum ({have} of {needed} needed) and acknowledges the write to the client.",
            "{node} 收到 {have} 个写确认（需 {needed} 个），告知客户端写入成功。"
        ),
        R::HasKeysOfOthers => {
            say!(lang, "{node} schedules its next handoff.", "{node} 安排下一次移交。")
        }
        R::OffersKeys { to, keys } => {
            say!(
                lang,
                "{node} offers to hand off {keys} of its keys to {to}.",
                "{node} 提议向 {to} 移交 {keys} 个键。"
            )
        }
        R::AnswersOffer { to, wanted: 0, keys: 1 } => {
            say!(lang, "{node} already has the key that {to} offers.", "{node} 已有 {to} 要移交的键。")
        }
        R::AnswersOffer { to, wanted: 0, keys } => say!(
            lang,
            "{node} already has all {keys} keys that {to} offers.",
            "{node} 已有 {to} 要移交的全部 {keys} 个键。"
        ),
        R::AnswersOffer { to, keys: 1, .. } => {
            say!(lang, "{node} requests the key that {to} offers.", "{node} 请求 {to} 要移交的键。")
        }
        R::AnswersOffer { to, wanted, keys } => say!(
            lang,
            "{node} requests {wanted} of the {keys} keys that {to} offers.",
            "{to} 要移交 {keys} 个键，{node} 请求其中 {wanted} 个。"
        ),
        R::OfferedKeysOfOthers { from } => say!(
            lang,
            "{from} offers keys outside {node}'s ranges. One of them has a stale view of the ring.",
            "{from} 要移交的键不在 {node} 的区间内，有一方的成员视图已过时。"
        ),
        R::LeavesWritesToOthers => say!(
            lang,
            "{node} is about to leave and accepts no more writes.",
            "{node} 即将离开，不再接受写入。"
        ),
        R::HandsOver { to, keys } => {
            let s = plural(keys);
            say!(lang, "{node} hands off {keys} key{s} to {to}.", "{node} 向 {to} 移交 {keys} 个键。")
        }
        R::TakesOver { from, keys } => {
            let s = plural(keys);
            say!(lang, "{node} receives {keys} key{s} from {from}.", "{node} 从 {from} 接收 {keys} 个键。")
        }
        R::TookOver { from, keys } => {
            let s = plural(keys);
            say!(
                lang,
                "{node} has stored {keys} key{s} durably and acknowledges {from}'s handoff.",
                "{node} 已持久化 {keys} 个键，向 {from} 确认移交。"
            )
        }
        R::HandoverConfirmed { from, keys } => {
            let s = plural(keys);
            say!(lang, "{from} has acknowledged {keys} key{s}.", "{from} 确认了 {keys} 个键。")
        }
        R::HintDelivered { .. } => say!(
            lang,
            "Hinted handoff is complete, so {node} deletes the hint.",
            "提示移交完成，{node} 删除提示。"
        ),
        R::Dropped { keys } => {
            let s = plural(keys);
            say!(lang, "{node} deletes its copy of {keys} key{s}.", "{node} 删除 {keys} 个键的本地副本。")
        }
        R::WaitsToCompare => {
            say!(lang, "{node} schedules its next anti-entropy round.", "{node} 安排下一轮反熵。")
        }
        R::ComparesTrees { with } => say!(
            lang,
            "{node} starts anti-entropy with {with} by sending the Merkle root of their shared keys.",
            "{node} 向 {with} 发起反熵，发送共有键的 Merkle 树根。"
        ),
        R::TreesAgree { with } => {
            say!(lang, "The Merkle trees of {node} and {with} match.", "{node} 与 {with} 的 Merkle 树一致。")
        }
        R::TreesDiffer { with, nodes, level } => say!(
            lang,
            "{node} and {with} differ in {nodes} of the hashes at level {level} and compare the next level.",
            "{node} 与 {with} 在第 {level} 层有 {nodes} 个哈希值不同，继续比较下一层。"
        ),
        R::LeavesDiffer { with, leaves } => say!(
            lang,
            "{node} and {with} differ in {leaves} of the leaves, so {node} sends those keys.",
            "{node} 把 {leaves} 个不一致叶节点中的键发给 {with}。"
        ),
        R::RepairedByComparing { from, .. } => say!(
            lang,
            "Anti-entropy gives {node} a missing version from {from}.",
            "{node} 通过反熵从 {from} 补上缺失的版本。"
        ),
        R::OtherRing { from } => say!(
            lang,
            "{node} skips anti-entropy with {from} because their views of the ring differ.",
            "{node} 与 {from} 的成员视图不同，跳过反熵。"
        ),
    }
}

/// A violation: the property's name, and the facts that contradict each other.
pub(super) fn violation(violation: &Violation, lang: Lang) -> (String, String) {
    match *violation {
        Violation::ReplicasOnDistinctNodes { disks, needed, .. } => (
            word!(lang, "Replicas on distinct nodes", "副本在不同节点上").to_owned(),
            say!(
                lang,
                "A write was acknowledged while durable on only {disks} of the {needed} required nodes.",
                "一次写入已确认，却只在 {disks} 个节点上持久化（需 {needed} 个）。"
            ),
        ),
        Violation::KeyAlwaysOwned { owner, by, .. } if owner == by => (
            word!(lang, "A key is always owned", "键始终有节点负责").to_owned(),
            say!(
                lang,
                "{owner} took over a key without a version that other nodes have on disk.",
                "{owner} 接管了一个键，却缺少其他节点磁盘上已有的一个版本。"
            ),
        ),
        Violation::KeyAlwaysOwned { owner, by, .. } => (
            word!(lang, "A key is always owned", "键始终有节点负责").to_owned(),
            say!(
                lang,
                "{by} gave up a key before {owner}, which is now one of its replicas, had stored all its versions durably.",
                "{by} 放弃了一个键，而现任副本 {owner} 尚未将它的所有版本持久化。"
            ),
        ),
        Violation::MinimalDisruption { changed, from, to, .. } => (
            word!(lang, "Minimal disruption", "最小扰动").to_owned(),
            say!(
                lang,
                "{changed} joined or left, but a key moved from {from} to {to}.",
                "加入或离开的是 {changed}，却有一个键从 {from} 迁到 {to}。"
            ),
        ),
        Violation::AcknowledgedWriteLost { dot, lost, needed, .. } if dot.is_initial() => (
            word!(lang, "No acknowledged write is lost", "已确认的写入不丢失").to_owned(),
            say!(
                lang,
                "A key's initial value is gone, although W = {needed} disks should have held it and only {lost} failed.",
                "一个键的初始值丢失，而存有它的磁盘只丢失了 {lost} 块（W = {needed}）。"
            ),
        ),
        Violation::AcknowledgedWriteLost { lost, needed, .. } => (
            word!(lang, "No acknowledged write is lost", "已确认的写入不丢失").to_owned(),
            say!(
                lang,
                "An acknowledged write is on no disk. It had to be durable on W = {needed} disks, and only {lost} failed.",
                "一次已确认的写入不在任何磁盘上：本应存于 W = {needed} 块，而只丢失了 {lost} 块。"
            ),
        ),
        Violation::AcknowledgementKept { node, .. } => (
            word!(lang, "What was acknowledged is on disk", "确认的写入已持久化").to_owned(),
            say!(
                lang,
                "{node} treated a write as durable, but it is missing from {node}'s intact disk after a restart.",
                "{node} 曾把一次写入视为已持久化，重启后完好的磁盘上却没有它。"
            ),
        ),
        Violation::LoadBound { node, load, bound } => (
            word!(lang, "Bounded loads", "有界负载").to_owned(),
            say!(
                lang,
                "{node} was assigned {load} reads, but its bound is {bound}.",
                "{node} 分到 {load} 个读请求，上限是 {bound} 个。"
            ),
        ),
    }
}
