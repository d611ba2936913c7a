//! A sentence and a source for each reason.

use lamplight_protocol::NodeId;
use lamplight_raft::protocol::group;
use lamplight_scene::lang::plural;
use lamplight_scene::names::Names;
use lamplight_scene::{Lang, say, word};
use lamplight_zab::protocol::Reason as Zab;

use super::embedded_zab;
use crate::protocol::Reason as R;
use crate::protocol::etcd::Call;

/// The clause that names a fencing token, if there is one.
pub(super) fn with_token(token: u64, lang: Lang) -> String {
    if token == 0 { String::new() } else { say!(lang, " with token {token}", "（令牌 {token}）") }
}

pub(super) fn text(why: &R, node: NodeId, names: &dyn Names) -> String {
    let (lang, node) = (names.lang(), names.of(node));
    // Each sentence starts with the node's name. The variables in brackets are nodes.
    macro_rules! it {
        ($([$($other:ident),*])? $en:literal, $zh:literal $(, $argument:expr)*) => {{
            $($(let $other = names.of($other);)*)?
            format!("{node}{}", say!(lang, $en, $zh $(, $argument)*))
        }};
    }
    match *why {
        R::Ignores => it!(" ignores a late or repeated input.", " 忽略一个迟到或重复的输入。"),
        R::Durable(to) => {
            it!([to] " finishes fsync and responds to {to}.", " 完成 fsync，向 {to} 发送响应。")
        }
        R::NotPromotable => {
            it!(" is not a Redis replica, so it cannot be promoted.", " 不是 Redis 副本，不能提升。")
        }

        R::WorkerStarts => it!(" starts.", " 启动。"),
        R::Queues(client) => {
            it!(" is busy, and queues {client}'s command.", " 正忙，把 {client} 的命令排入队列。")
        }
        R::RepeatsAnswer(client) => {
            it!(" repeats its last response to {client}.", " 向 {client} 重发上一个响应。")
        }
        R::Unavailable => it!(" cannot accept the command.", " 无法接受这条命令。"),
        R::Acquires { token } => it!(
            " acquires the lock{}, and reads the counter.",
            " 获得锁{}，读取计数器。",
            with_token(token, lang)
        ),
        R::ReleasesEarly => it!(
            " acquires the lock and releases it at once, before its work begins.",
            " 获得锁后立即释放，此时工作尚未开始。"
        ),
        R::AcquiresTooLate => it!(
            " gets the lock after its validity time has passed, and gives it up.",
            " 得到锁时有效期已过，于是放弃。"
        ),
        R::Works { value } => it!(" has read {value}, and starts to compute.", " 读到 {value}，开始计算。"),
        R::Writes { value, token } => it!(
            " finishes computing, and writes {value}{}.",
            " 计算完毕，写入 {value}{}。",
            with_token(token, lang)
        ),
        R::Resends => {
            it!(" has no response from the storage node, and retries.", " 未收到存储节点的响应，重试。")
        }
        R::Finishes { value } => it!(
            " leaves the critical section, and reports {value} to its client.",
            " 离开临界区，向客户端返回 {value}。"
        ),
        R::GivesUpFenced => it!(
            " learns that its token is outdated, and will start again.",
            " 得知令牌已过时，稍后从头再来。"
        ),
        R::ValidityEnds => it!(
            "'s lock is no longer valid, so it stops and will start again.",
            " 的锁已过有效期，于是停止工作，稍后从头再来。"
        ),
        R::AwaitsOutcome => it!(
            "'s lock is no longer valid, but its write is already in flight.",
            " 的锁已过有效期，但它的写入已经在途。"
        ),
        R::OutcomeUnknown => it!(
            " does not know whether its write was stored, and will start again.",
            " 不知道写入是否已保存，稍后从头再来。"
        ),
        R::IgnoresValidity => {
            it!("'s lock may have expired, but it carries on.", " 的锁可能已过期，但它继续工作。")
        }
        R::LockTimesOut => it!("'s lock request times out, so it backs off.", " 的加锁请求超时，于是退避。"),
        R::Redirected(server) => it!([server] " is redirected to {server}.", " 被重定向到 {server}。"),

        R::SendsSet { nx, expires, servers } => {
            let flags = [if nx { " NX" } else { "" }, if expires { " PX" } else { "" }].concat();
            match servers {
                1 if !expires => it!(
                    " requests the lock with SET{flags}. Without a TTL, it will act as the holder until it is done, even if Redis forgets the lock.",
                    " 用 SET{flags} 请求锁，由于没有 TTL，即使 Redis 忘记了这把锁，它也会一直以持有者自居，直到完成。"
                ),
                1 => it!(
                    " requests the lock with SET{flags}, and may use it only until the TTL ends.",
                    " 用 SET{flags} 请求锁，只能使用到 TTL 结束为止。"
                ),
                _ => it!(
                    " sends SET{flags} to all {servers} servers.",
                    " 向全部 {servers} 台服务器发送 SET{flags}。"
                ),
            }
        }
        R::SendsGet => it!(" checks with GET whether the lock is free.", " 用 GET 检查锁是否空闲。"),
        R::SetsAfterGet => {
            it!(" hears that the lock was free, and sends SET.", " 得知锁刚才是空闲的，于是发送 SET。")
        }
        R::CountsGrants { granted, needed } => it!(
            " has {granted} of the {needed} grants that it needs.",
            " 需要 {needed} 台服务器同意，目前有 {granted} 台。"
        ),
        R::LockIsTaken => it!(" does not get the lock, and backs off.", " 没有得到锁，于是退避。"),
        R::ReleaseConfirmed => it!(
            " receives a response for an attempt that has ended.",
            " 收到一个响应，对应的加锁尝试已经结束。"
        ),

        R::RequestsLease => it!(" requests a lease.", " 申请租约。"),
        R::JoinsQueue => {
            it!(" has a lease, and asks for a key in the queue.", " 得到租约，请求在队列中创建键。")
        }
        R::Waits { ahead } => it!(
            " is behind {ahead} other{}, and waits on a watch.",
            " 前面还有 {ahead} 个，通过监听等待。{:.0}",
            plural(ahead)
        ),
        R::WakesUp => {
            it!(" is woken by its watch, and reads the queue again.", " 被监听唤醒，重新读取队列。")
        }
        R::SendsKeepAlive => it!(" asks to renew its lease.", " 请求续租。"),
        R::Renewed => it!("'s lease is renewed.", " 续租成功。"),
        R::TriesNextServer(server) => {
            it!([server] " times out, and retries at {server}.", " 超时，向 {server} 重试。")
        }
        R::LeaseIsGone => {
            it!(" learns that its place in the queue has expired.", " 得知自己在队列中的位置已过期。")
        }

        R::StorageStarts { value } => it!(" starts. The counter is {value}.", " 启动，计数器为 {value}。"),
        R::StorageLost => it!(
            " has lost the counter and its highest token, and serves nothing.",
            " 丢失了计数器和最大令牌，不再提供服务。"
        ),
        R::Serves { worker, value, token } => {
            it!([worker] " serves {worker}'s read{}: the counter is {value}.",
                " 处理 {worker} 的读取{}：计数器为 {value}。",
                with_token(token, lang)
            )
        }
        R::Stores { worker, value, token } => it!([worker] " stores {worker}'s write of {value}{}.",
            " 保存 {worker} 写入的 {value}{}。",
            with_token(token, lang)
        ),
        R::AlreadyStored(worker) => {
            it!([worker] " has already stored this write of {worker}.", " 已保存过 {worker} 的这次写入。")
        }
        R::Rejects { worker, token, highest, is_write } => {
            let access =
                if is_write { word!(lang, "write", "写入") } else { word!(lang, "read", "读取") };
            if token == highest {
                it!([worker] " rejects {worker}'s {access}: token {token} belongs to another attempt.",
                    " 拒绝 {worker} 的{access}：令牌 {token} 属于另一次加锁。"
                )
            } else {
                it!([worker] " rejects {worker}'s {access} with token {token}, because it has seen token {highest}.",
                    " 拒绝 {worker} 带令牌 {token} 的{access}，因为它已见过令牌 {highest}。"
                )
            }
        }

        R::RedisStarts { owner: None } => it!(" starts without a lock.", " 启动，没有锁的记录。"),
        R::RedisStarts { owner: Some(owner) } => it!([owner] " starts, and loads {owner}'s lock from disk.",
            " 启动，从磁盘载入 {owner} 的锁。"
        ),
        R::DelaysRestart => it!(
            " may have forgotten a lock, so it waits for longer than the TTL.",
            " 可能遗忘了某个锁，因此等待一段比 TTL 更长的时间。"
        ),
        R::StillDelayed(worker) => {
            it!([worker] " refuses {worker} until its restart delay has passed.", " 在重启延迟结束之前拒绝 {worker}。")
        }
        R::Rejoins => it!(" has waited out the TTL, and serves requests again.", " 已等过 TTL，恢复服务。"),
        R::ReportsOwner { owner: None } => it!(" replies that the lock is free.", " 响应：锁是空闲的。"),
        R::ReportsOwner { owner: Some(owner) } => {
            it!([owner] " replies that {owner} has the lock.", " 响应：锁属于 {owner}。")
        }
        R::Sets { worker } => it!([worker] " sets the key for {worker}.", " 为 {worker} 设置键。"),
        R::Overwrites { worker, owner } => {
            it!([owner, worker] " overwrites {owner}'s key, because {worker}'s SET has no NX.",
                " 覆盖了 {owner} 的键，因为 {worker} 的 SET 没有 NX。"
            )
        }
        R::RefusesSet { worker, owner } => {
            it!([worker, owner] " refuses {worker}'s SET NX, because {owner}'s key exists.",
                " 拒绝 {worker} 的 SET NX，因为 {owner} 的键已存在。"
            )
        }
        R::Deletes { worker, owner } if worker == owner => {
            it!([owner] " deletes {owner}'s key.", " 删除 {owner} 的键。")
        }
        R::Deletes { worker, owner } => {
            it!([owner, worker] " deletes {owner}'s key, although the DEL comes from {worker}.",
                " 删除了 {owner} 的键，而这条 DEL 来自 {worker}。"
            )
        }
        R::KeepsKey { worker } => {
            it!([worker] " deletes nothing, because it has no key from this attempt of {worker}.",
                " 没有 {worker} 这次加锁的键，因此什么也不删除。"
            )
        }
        R::KeyExpires { owner } => {
            it!([owner] "'s clock has reached the expiry time of {owner}'s key, so it deletes the key.",
                " 的时钟已到 {owner} 的键的过期时间，于是删除该键。"
            )
        }
        R::ChecksExpiry => it!(" checks for expiry.", " 检查是否有锁过期。"),
        R::SyncsInBackground => it!(" syncs its append-only file.", " 对 AOF 文件执行 fsync。"),
        R::NotPrimary(primary) => {
            it!([primary] " is a replica, and points to {primary}.", " 是副本，告知主节点为 {primary}。")
        }
        R::Replicates => it!(" sends its keys to its replicas.", " 把键发给副本。"),
        R::PingsPrimary(primary) => {
            it!([primary] " tells {primary} that it is its replica.", " 告知 {primary} 自己是它的副本。")
        }
        R::IsPrimaryAlready(replica) => {
            it!([replica] " hears from its replica, {replica}.", " 收到副本 {replica} 的消息。")
        }
        R::ResumesAsPrimary(replica) => {
            it!([replica] " learns from {replica} of a promotion that it had forgotten, and becomes primary.",
                " 从 {replica} 得知自己遗忘了一次提升，于是成为主节点。"
            )
        }
        R::Copies { primary } => {
            it!([primary] " copies the keys of the primary, {primary}.", " 复制主节点 {primary} 的键。")
        }
        R::Promoted { owner: None } => {
            it!(" is promoted to primary. Its data has no lock.", " 被提升为主节点，它的数据中没有锁。")
        }
        R::Promoted { owner: Some(owner) } => {
            it!([owner] " is promoted to primary. Its data has {owner}'s lock.",
                " 被提升为主节点，它的数据中有 {owner} 的锁。"
            )
        }

        R::Proposes(worker, Call::Grant) => {
            it!([worker] " proposes a lease for {worker}.", " 提议为 {worker} 创建租约。")
        }
        R::Proposes(worker, Call::Revoke) => {
            it!([worker] " proposes to revoke {worker}'s lease.", " 提议撤销 {worker} 的租约。")
        }
        R::Proposes(worker, _) => it!([worker] " proposes a key for {worker}.", " 提议为 {worker} 创建键。"),
        R::ConfirmsLeadership(worker) => {
            it!([worker] " confirms its leadership before it renews {worker}'s lease.",
                " 先确认自己仍是领导者，再为 {worker} 续租。"
            )
        }
        R::Responds { worker, is_alive: true } => {
            it!([worker] " restarts the TTL of {worker}'s lease, and responds.",
                " 重置 {worker} 的租约的 TTL，并发送响应。"
            )
        }
        R::Responds { worker, .. } => {
            it!([worker] " tells {worker} that its lease has ended.", " 告知 {worker} 其租约已结束。")
        }
        R::NotLeader => it!(" cannot serve the request as leader.", " 无法以领导者身份处理该请求。"),
        R::RegistersWatch(worker) => it!([worker] " registers {worker}'s watch.", " 登记 {worker} 的监听。"),
        R::Notifies { waiters } => it!(
            " reports the deleted key to {waiters} waiter{}.",
            " 把键已删除的事件通知给 {waiters} 个等待者。{:.0}",
            plural(waiters)
        ),
        R::LeaseExpires { owner } => {
            it!([owner] " finds that {owner}'s lease has expired, and proposes to revoke it.",
                " 发现 {owner} 的租约已过期，提议撤销它。"
            )
        }
        R::Raft(reason) => format!("{node} {}", lamplight_raft::member_narration::predicate(&reason, names)),

        R::CreatesZnode => it!(" asks for an ephemeral sequential znode.", " 请求创建临时顺序 znode。"),
        R::ListsZnodes => it!(
            " lists the znodes to find its place in the queue.",
            " 列出各 znode，确定自己在队列中的位置。"
        ),
        R::HoldsWhileDisconnected => it!(
            " has lost its connection. It relies on the lock only while its session can still be alive.",
            " 失去了连接。只有在会话仍可能存活的时间内，它才继续依赖这把锁。"
        ),
        R::ResumesSession => it!(
            " is connected to ZooKeeper again, and continues where it was interrupted.",
            " 重新连上 ZooKeeper，从中断处继续。"
        ),
        R::AbandonsSession => {
            it!(" can no longer rely on its session, and abandons it.", " 无法再依赖当前会话，于是放弃它。")
        }
        R::Zab(reason) => format!("{node} {}", embedded_zab::predicate(&reason, lang)),
    }
}

/// Of the reasons in one step, the heaviest is narrated.
pub(super) fn weight(why: &R, is_milestone: bool) -> u8 {
    match why {
        R::ReleasesEarly => 9,
        _ if is_milestone => 8,
        R::Raft(group::Reason::BecameLeader { .. })
        | R::Zab(Zab::Establishes { .. } | Zab::FiresWatch { .. }) => 4,
        R::Zab(Zab::Proposes(..) | Zab::Delivers { .. } | Zab::Issues(..) | Zab::ServesRead { .. }) => 3,
        R::CountsGrants { .. } | R::ChecksExpiry | R::Replicates | R::Renewed | R::Ignores => 2,
        R::Raft(_) | R::Zab(_) => 1,
        _ => 5,
    }
}

pub(super) fn source(why: &R) -> &'static str {
    match why {
        R::SendsSet { nx: true, expires: true, .. }
        | R::RefusesSet { .. }
        | R::KeepsKey { .. }
        | R::CountsGrants { .. }
        | R::AcquiresTooLate
        | R::DelaysRestart => "Distributed Locks with Redis",
        R::JoinsQueue => "etcd concurrency.Mutex",
        R::CreatesZnode | R::ListsZnodes | R::ResumesSession => "ZooKeeper Recipes, Locks",
        R::Raft(reason) => reason.section(),
        _ => "",
    }
}
