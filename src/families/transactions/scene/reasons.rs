//! A sentence, a weight and a source for each reason.

use lamplight_protocol::{NodeId, RuleSet, Watched};
use lamplight_raft::member_narration;
use lamplight_raft::protocol::group;
use lamplight_scene::names::Names;
use lamplight_scene::{Lang, say, word};

use super::executions;
use super::names::{self, assignment, key_count, lock_count, message_kind, record_count, transaction};
use crate::describe::abort_text;
use crate::protocol::{AbortCause, Action, KeyRequest, KeyResponse, Move, Options, Reason as R, Rule};
use crate::protocol::{Timestamp, Transactions, TxnStatus};

/// The broken rules, of those that change a sentence.
pub(super) fn broken_rules(options: &Options) -> RuleSet {
    let mut broken = RuleSet::default();
    for rule in [Rule::ReuseTimestamps, Rule::ServeMovedSlot] {
        if options.break_rules.breaks(rule) {
            broken.insert(rule.into());
        }
    }
    broken
}

fn is_broken(rule: Rule, names: &dyn Names) -> bool {
    names.broken_rules().iter().any(|broken| broken == u8::from(rule))
}

/// `Prewrite (alice, T5)`.
fn request_text(kind: u8, request: Option<KeyRequest>, lang: Lang) -> String {
    let kind = message_kind(kind);
    match request {
        Some(KeyRequest { key, start_ts, .. }) => {
            say!(lang, "{kind} ({key}, T{start_ts})", "{kind}（{key}，T{start_ts}）")
        }
        None => kind.to_owned(),
    }
}

/// `slot 1 from shard 1 to shard 2`.
pub(super) fn move_text(Move { slots, from, to, .. }: Move, lang: Lang) -> String {
    let (slots, from, to) = (names::slots(slots, lang), names::shard(from, lang), names::shard(to, lang));
    say!(lang, "{slots} from {from} to {to}", "{slots}（{from} → {to}）")
}

/// Chinese text has a space before a digit, but not before a Han character.
fn spaced(text: String, lang: Lang) -> String {
    let before = if text.starts_with(|first: char| first.is_ascii()) { word!(lang, "", " ") } else { "" };
    format!("{before}{text}")
}

fn transaction_or_unnamed(start_ts: Option<Timestamp>, lang: Lang) -> String {
    start_ts.map_or_else(|| say!(lang, "a transaction", "一个事务"), |ts| spaced(transaction(ts), lang))
}

pub(super) fn text(why: &R, node: NodeId, names: &dyn Names) -> String {
    format!("{} {}", names.of(node), predicate(why, names))
}

/// The sentence without its subject.
fn predicate(why: &R, names: &dyn Names) -> String {
    let lang = names.lang();
    // The variables in brackets are nodes.
    macro_rules! it {
        ($([$($node:ident),*])? $en:literal, $zh:literal $(, $argument:expr)*) => {{
            $($(let $node = names.of($node);)*)?
            say!(lang, $en, $zh $(, $argument)*)
        }};
    }
    let slots_text = |slots| spaced(names::slots(slots, lang), lang);
    let moved = |current| spaced(move_text(current, lang), lang);
    match *why {
        R::GatewayStarts => it!(
            "starts with no transactions, because it keeps nothing on disk.",
            "启动。它不在磁盘上保存任何状态，因此没有任何事务。"
        ),
        R::Begins { client } => it!(
            "asks PD for a start timestamp for {client}'s transaction.",
            "为 {client} 的事务向 PD 申请开始时间戳。"
        ),
        R::Opens { client, start_ts } => it!(
            "opens T{start_ts} for {client}. Its reads will see the snapshot at start timestamp {start_ts}.",
            "为 {client} 开启 T{start_ts}。它的读取将看到开始时间戳 {start_ts} 处的快照。"
        ),
        R::Reads { start_ts, keys } => it!(
            "reads {} for T{start_ts} from the snapshot at its start timestamp, {start_ts}.",
            "为 T{start_ts} 从开始时间戳 {start_ts} 处的快照读取 {}。",
            key_count(keys.into(), lang)
        ),
        R::ReadsBuffer { start_ts, key } => it!(
            "asks no shard for {key}, because T{start_ts} has already read or written it.",
            "不必向分片读取 {key}，因为 T{start_ts} 已经读过或写过它。"
        ),
        R::ReturnsValue { client, key, value } => {
            it!("returns {} to {client}.", "向 {client} 返回 {}。", assignment(key, value, lang))
        }
        R::HasRead { start_ts, key, value } => {
            it!("has read {} for T{start_ts}.", "为 T{start_ts} 读到 {}。", assignment(key, value, lang))
        }
        R::Buffers { start_ts, key, value: Some(value) } => it!(
            "buffers T{start_ts}'s write {key} = {value}. No shard sees it before the commit begins.",
            "缓存 T{start_ts} 的写入 {key} = {value}。提交开始之前，任何分片都看不到它。"
        ),
        R::Buffers { start_ts, key, value: None } => it!(
            "buffers T{start_ts}'s deletion of {key}. No shard sees it before the commit begins.",
            "缓存 T{start_ts} 对 {key} 的删除。提交开始之前，任何分片都看不到它。"
        ),
        R::EndsReadOnly { start_ts } => it!(
            "completes T{start_ts}, which wrote nothing and so needs no locks and no commit timestamp.",
            "完成 T{start_ts}。它没有写入，因此不需要锁，也不需要提交时间戳。"
        ),
        R::Declines { start_ts } => it!(
            "declines T{start_ts} and writes nothing, because the balances in its snapshot do not allow the payment.",
            "拒绝 T{start_ts}，不写入任何内容，因为快照中的余额不允许这笔支付。"
        ),
        R::Prewrites { start_ts, primary, keys, read_locks: 0 } => it!(
            "prewrites {} for T{start_ts}, with {primary} as the primary key. This is phase 1 of the commit.",
            "为 T{start_ts} 预写 {}，以 {primary} 为主键。这是提交的第一阶段。",
            key_count(keys.into(), lang)
        ),
        R::Prewrites { start_ts, primary, keys, read_locks } => it!(
            "prewrites {} for T{start_ts}, with {primary} as the primary key. To be serializable, it includes {} that it only read.",
            "为 T{start_ts} 预写 {}，以 {primary} 为主键。为了可串行化，其中包括只读未写的 {}。",
            key_count(keys.into(), lang),
            key_count(read_locks.into(), lang)
        ),
        R::HasLocked { start_ts, key, remaining: 0 } => it!(
            "learns that T{start_ts} has locked {key}, the last of its keys.",
            "得知 T{start_ts} 已锁住最后一个键 {key}。"
        ),
        R::HasLocked { start_ts, key, remaining } => it!(
            "learns that T{start_ts} has locked {key}, and waits for {remaining} more.",
            "得知 T{start_ts} 已锁住 {key}，还要等待 {remaining} 个键。"
        ),
        R::RequestsCommitTs { start_ts, holds_locks: true } => it!(
            "asks PD for T{start_ts}'s commit timestamp, now that every prewrite has succeeded.",
            "得知所有预写都已成功，于是向 PD 申请 T{start_ts} 的提交时间戳。"
        ),
        R::RequestsCommitTs { start_ts, holds_locks: false } => it!(
            "asks PD for T{start_ts}'s commit timestamp before it has locked any key.",
            "还没有锁住任何键，就向 PD 申请 T{start_ts} 的提交时间戳。"
        ),
        R::CommitsPrimary { start_ts, commit_ts, primary } => it!(
            "starts to commit the primary key, {primary}, at timestamp {commit_ts}. That one record decides T{start_ts}.",
            "开始以时间戳 {commit_ts} 提交主键 {primary}。这一条记录决定 T{start_ts} 的结果。"
        ),
        R::CommitsSecondariesFirst { start_ts, commit_ts } => it!(
            "starts to commit T{start_ts}'s secondary keys at timestamp {commit_ts}, although the primary key is not committed.",
            "在主键尚未提交时，就开始以时间戳 {commit_ts} 提交 T{start_ts} 的从键。"
        ),
        R::ReportsCommit { client, start_ts, commit_ts, secondaries: 0 } => it!(
            "learns that {client}'s T{start_ts} has committed at timestamp {commit_ts}.",
            "得知 {client} 的 T{start_ts} 已在时间戳 {commit_ts} 提交。"
        ),
        R::ReportsCommit { client, start_ts, commit_ts, secondaries } => it!(
            "learns that {client}'s T{start_ts} has committed at timestamp {commit_ts}, and commits its secondary {} in the background.",
            "得知 {client} 的 T{start_ts} 已在时间戳 {commit_ts} 提交，并在后台提交它的{}。",
            if secondaries == 1 { word!(lang, "key", "从键") } else { word!(lang, "keys", "各个从键") }
        ),
        R::ReportsUnknown { start_ts } => it!(
            "cannot tell whether T{start_ts} has committed, because garbage collection may have deleted its record.",
            "无法确定 T{start_ts} 是否已提交，因为它的记录可能已被垃圾回收删除。"
        ),
        R::Aborts { start_ts, cause, keys, .. } => {
            let name = transaction_or_unnamed(start_ts, lang);
            let aborts = it!("aborts {name}: {}.", "中止{name}：{}。", abort_cause(cause, lang));
            match keys {
                0 => aborts,
                _ => it!("{aborts} It rolls back {}.", "{aborts}它回滚 {}。", key_count(keys.into(), lang)),
            }
        }
        R::HasFinishedKey { start_ts, key, .. } => it!(
            "learns that T{start_ts} has no lock on {key} any more.",
            "得知 T{start_ts} 在 {key} 上已没有锁。"
        ),
        R::Evicts { start_ts } => it!(
            "has too many unfinished transactions, and forgets {}. Other transactions will resolve its locks.",
            "未完成的事务太多，于是丢弃{}。它的锁将由其他事务清理。",
            transaction_or_unnamed(start_ts, lang)
        ),
        R::RefusesCommand { client } => it!(
            "refuses the command, because {client} has no transaction here that it could belong to.",
            "拒绝这条命令，因为 {client} 在这里没有可以执行它的事务。"
        ),
        R::IgnoresOldRequest { client } => {
            it!("ignores a repeated or outdated request from {client}.", "忽略 {client} 重复或过时的请求。")
        }

        R::ChecksPrimary { key, lock } if key == lock.primary => it!(
            "has met T{0}'s lock on {key}, which is the primary key, and asks for T{0}'s status.",
            "遇到 T{0} 在主键 {key} 上的锁，于是查询 T{0} 的状态。",
            lock.start_ts
        ),
        R::ChecksPrimary { key, lock } => it!(
            "has met T{0}'s lock on {key}, and asks for T{0}'s status at its primary key, {1}.",
            "遇到 T{0} 在 {key} 上的锁，于是到它的主键 {1} 处查询 T{0} 的状态。",
            lock.start_ts,
            lock.primary
        ),
        R::WaitsForLock { key, lock, status: TxnStatus::Pending } => it!(
            "backs off from {key}, because T{}'s primary lock has not expired and it may still commit.",
            "退避后再访问 {key}，因为 T{} 的主锁尚未过期，它仍可能提交。",
            lock.start_ts
        ),
        R::WaitsForLock { key, lock, .. } => it!(
            "backs off from {key}, because T{}'s prewrite of its primary key, {}, may still arrive.",
            "退避后再访问 {key}，因为 T{} 对主键 {} 的预写仍可能到达。",
            lock.start_ts,
            lock.primary
        ),
        R::ResolvesLock { key, lock, status } => {
            let (owner, primary) = (transaction(lock.start_ts), lock.primary);
            match status {
                Some(TxnStatus::Committed { commit_ts }) => it!(
                    "starts to commit {key} on {owner}'s behalf, because the primary key, {primary}, committed at timestamp {commit_ts}.",
                    "开始代 {owner} 提交 {key}，因为主键 {primary} 已在时间戳 {commit_ts} 提交。"
                ),
                Some(TxnStatus::RolledBack) => it!(
                    "starts to roll back {owner}'s lock on {key}, because the primary key, {primary}, is rolled back.",
                    "开始回滚 {owner} 在 {key} 上的锁，因为主键 {primary} 已回滚。"
                ),
                Some(_) => it!(
                    "starts to roll back {owner}'s lock on {key}, because the primary key, {primary}, has no record of {owner}.",
                    "开始回滚 {owner} 在 {key} 上的锁，因为主键 {primary} 上没有 {owner} 的记录。"
                ),
                None => it!(
                    "starts to roll back {owner}'s expired lock on {key} without checking the primary key, {primary}.",
                    "没有检查主键 {primary}，就开始回滚 {owner} 在 {key} 上过期的锁。"
                ),
            }
        }
        R::RetriesAfterLock { start_ts, key } => it!(
            "retries T{start_ts}'s request for {key}, now that the lock it met is gone.",
            "重试 T{start_ts} 对 {key} 的请求，因为先前遇到的锁已被清除。"
        ),

        R::SendsAfterBackoff { kind, to } => {
            it!([to] "sends {} to {to} after a backoff.", "退避结束，向 {to} 发送 {}。", message_kind(kind))
        }
        R::RetriesAfterTimeout { kind, to } => it!(
            [to] "has no response to {} in time, and retries at {to}.",
            "没有按时收到 {} 的响应，于是向 {to} 重试。",
            message_kind(kind)
        ),
        R::FollowsHint { kind, to } => it!(
            [to] "is redirected to {to}, and sends {} there.",
            "被重定向到 {to}，把 {} 发往那里。",
            message_kind(kind)
        ),
        R::FindsNoLeader { group } => it!(
            "has not reached a leader of {}, and backs off before it retries.",
            "没有联系到{} 的领导者，退避后再重试。",
            spaced(names::group(group, lang), lang)
        ),
        R::MissesRoute { key } => it!(
            "has reached a shard that does not serve {key}. It backs off, and will look up the owner again.",
            "访问到的分片不负责 {key}。它先退避，再重新查找该键所属的分片。"
        ),
        R::LearnsRoutes { epoch } => {
            it!("now has the routes of epoch {epoch}.", "现在使用纪元 {epoch} 的路由。")
        }
        R::IgnoresResponse => it!("ignores a response that it no longer needs.", "忽略一个不再需要的响应。"),
        R::EndsCall => it!("stops waiting for the response to an RPC.", "不再等待一个 RPC 的响应。"),

        R::Redirects { hint: Some(leader) } => it!(
            [leader] "is not the leader, and redirects the request to {leader}.",
            "不是领导者，把请求重定向到 {leader}。"
        ),
        R::Redirects { hint: None } => it!(
            "cannot serve the request now, and knows no other leader.",
            "现在无法处理请求，也不知道其他领导者。"
        ),
        R::Proposes { kind, caller, request } => it!(
            [caller] "appends {caller}'s {} to its Raft log. It takes effect once a majority has it.",
            "在 Raft 日志中追加 {caller} 的 {}，多数派保存之后才会生效。",
            request_text(kind, request, lang)
        ),
        R::ConfirmsRead { kind, caller, request } => it!(
            [caller] "checks that it is still the leader before it serves {caller}'s {}.",
            "先确认自己仍是领导者，再处理 {caller} 的 {}。",
            request_text(kind, request, lang)
        ),
        R::AlreadyProposed { kind, caller } => it!(
            [caller] "already has {caller}'s {} in its Raft log.",
            "的 Raft 日志中已有 {caller} 的 {}。",
            message_kind(kind)
        ),
        R::ProposesBootstrap => {
            it!("appends its group's initial state to the Raft log.", "把本组的初始状态追加到 Raft 日志。")
        }
        R::Bootstraps => {
            it!(
                "applies its group's initial state, and can serve requests.",
                "应用本组的初始状态，可以处理请求了。"
            )
        }
        R::Executes { request, response, has_changed } => {
            executions::predicate(request, response, has_changed, lang)
        }
        R::AppliesStaleEntry => it!(
            "applies a repeated or outdated entry, which changes nothing.",
            "应用一个重复或过时的条目，状态不变。"
        ),
        R::IssuesTimestamp { ts } if is_broken(Rule::ReuseTimestamps, names) => it!(
            "issues timestamp {ts} from memory, without recording it in the Raft log.",
            "直接从内存分配时间戳 {ts}，没有把它记入 Raft 日志。"
        ),
        R::IssuesTimestamp { ts } => it!(
            "issues timestamp {ts}, which is above all earlier ones.",
            "分配时间戳 {ts}，它大于此前所有的时间戳。"
        ),
        R::SendsRoutes { epoch } => it!("sends the routes of epoch {epoch}.", "发送纪元 {epoch} 的路由。"),

        R::RequestsPlacement => {
            it!("passes the operator's placement on to PD.", "把运维人员指定的放置方案转交给 PD。")
        }
        R::PlacementAccepted => it!("learns that PD has recorded the placement.", "得知 PD 已记录放置方案。"),
        R::RecordsPlacement { misplaced } => it!(
            "records the placement, which differs from the routes in {misplaced} of the 64 slots.",
            "记录放置方案，64 个槽位中有 {misplaced} 个与当前路由不同。"
        ),
        R::ProposesMove(next) => it!("proposes to move {}.", "提议迁移{}。", moved(next)),
        R::BeginsMove(next) => it!(
            "records the move of {}, so that any leader of PD can finish it.",
            "记下要迁移{}，这样 PD 的任何领导者都能完成它。",
            moved(next)
        ),
        R::RequestsFreeze(current) => it!(
            "starts to move {}, and asks the old owner to freeze the data.",
            "开始迁移{}，要求原分片冻结数据。",
            moved(current)
        ),
        R::Freezes { slots, .. } if is_broken(Rule::ServeMovedSlot, names) => it!(
            "hands over the data of {}, but keeps serving it.",
            "交出数据，却继续提供服务（{}）。",
            names::slots(slots, lang)
        ),
        R::Freezes { slots, .. } => it!(
            "freezes {}: it stops serving the data, and hands it over.",
            "冻结{}：停止提供服务，并交出其中的数据。",
            slots_text(slots)
        ),
        R::RequestsInstall(Move { to, .. }) => {
            it!("passes the slots' data on to {}.", "把槽位的数据转交给{}。", names::shard(to, lang))
        }
        R::Installs { slots, keys, locks, .. } => it!(
            "installs {}, with {} and {}, and starts to serve the data.",
            "接收{}，其中有 {}、{}，并开始提供服务。",
            slots_text(slots),
            key_count(keys.into(), lang),
            lock_count(locks.into(), lang)
        ),
        R::ProposesPublish(Move { to, epoch, .. }) => it!(
            "proposes the routes of epoch {epoch}, now that {} has the data.",
            "得知{} 已有数据，于是提议纪元 {epoch} 的路由。",
            names::shard(to, lang)
        ),
        R::Publishes(current) => it!(
            "publishes the routes of epoch {}, which reassign {}.",
            "发布纪元 {} 的路由，其中重新分配了{}。",
            current.epoch,
            moved(current)
        ),
        R::RequestsRelease(Move { from, .. }) => it!(
            "tells {} to delete its copy of the data that has moved.",
            "通知{} 删除已迁出数据的副本。",
            names::shard(from, lang)
        ),
        R::Releases { epoch } => it!(
            "deletes its copy of the data of move {epoch}, including any locks.",
            "删除第 {epoch} 次迁移所迁出数据的副本，其中的锁也一并删除。"
        ),
        R::EndsMove(last) => it!("has finished moving {}.", "已迁移完{}。", moved(last)),

        R::SchedulesReport => it!(
            "schedules a report of its oldest open transaction.",
            "设置定时器，以便上报最早的未结束事务。"
        ),
        R::ReportsOldest { start_ts: None } => {
            it!("has no open transaction to report.", "没有需要上报的未结束事务。")
        }
        R::ReportsOldest { start_ts: Some(ts) } => it!(
            "tells PD that T{ts} is its oldest open transaction.",
            "向 PD 上报：最早的未结束事务是 T{ts}。"
        ),
        R::HoldsSafePoint { start_ts } => it!(
            "keeps the next safe point below {start_ts}, because T{start_ts} was reported as open.",
            "得知 T{start_ts} 尚未结束，让下一个安全点小于 {start_ts}。"
        ),
        R::Probes { shard } => it!(
            "checks that {} is available before it moves slots there.",
            "在迁入槽位之前，先探测{} 是否可用。",
            names::shard(shard, lang)
        ),
        R::AcknowledgesProbe => it!(
            "has committed PD's probe, so its shard can take slots.",
            "已提交 PD 的探测请求，说明本分片可以接收槽位。"
        ),
        R::SkipsShard { shard } => it!(
            "stops waiting for {}, which owns no slots to collect.",
            "不再等待{}，因为它没有需要回收的槽位。",
            names::shard(shard, lang)
        ),
        R::MarksTimestamp { ts } => it!(
            "notes the latest timestamp, {ts}, as the safe point for the next round of garbage collection.",
            "记下最新的时间戳 {ts}，作为下一轮垃圾回收的安全点。"
        ),
        R::StartsCollection { safe_point } => it!(
            "starts garbage collection with safe point {safe_point}, and first asks every shard for its old locks.",
            "以 {safe_point} 为安全点开始垃圾回收，先向每个分片查询旧锁。"
        ),
        R::ScansLocks { safe_point, locks } => it!(
            "finds {} at or below safe point {safe_point}, and accepts no more prewrites that old.",
            "在安全点 {safe_point} 及之前找到 {}，并且不再接受这么旧的预写。",
            lock_count(locks.into(), lang)
        ),
        R::ContinuesCollection { remaining, .. } => it!(
            "receives a response for garbage collection, and waits for {remaining} more.",
            "收到垃圾回收的一个响应，还要等待 {remaining} 个。"
        ),
        R::PostponesCollection { safe_point } => it!(
            "postpones garbage collection, because it cannot be sure that all locks up to safe point {safe_point} are resolved.",
            "推迟垃圾回收，因为无法确定安全点 {safe_point} 及之前的锁都已清理。"
        ),
        R::RequestsCollect { safe_point, unresolved: 0 } => it!(
            "has no lock left to resolve, and tells the shards to delete obsolete records up to safe point {safe_point}.",
            "已没有需要清理的锁，于是通知各分片删除安全点 {safe_point} 及之前的过时记录。"
        ),
        R::RequestsCollect { safe_point, unresolved } => it!(
            "leaves {} unresolved, and still tells the shards to delete records up to safe point {safe_point}.",
            "还有 {}没有清理，就通知各分片删除安全点 {safe_point} 及之前的记录。",
            lock_count(unresolved.into(), lang)
        ),
        R::Collects { safe_point, deleted: 0 } => it!(
            "has no obsolete record at or below safe point {safe_point}.",
            "在安全点 {safe_point} 及之前没有过时的记录。"
        ),
        R::Collects { safe_point, deleted } => it!(
            "deletes {} that no snapshot above safe point {safe_point} can see.",
            "删除安全点 {safe_point} 之后的任何快照都看不到的 {}。",
            record_count(deleted as usize, lang)
        ),
        R::EndsCollection { safe_point } => it!(
            "finishes garbage collection up to safe point {safe_point}.",
            "完成安全点 {safe_point} 及之前的垃圾回收。"
        ),
        R::StopsDriving => it!(
            "no longer leads PD, and leaves moves and garbage collection to the next leader.",
            "不再是 PD 的领导者，把迁移和垃圾回收留给下一任领导者。"
        ),

        R::RefusesOperation => it!(
            "refuses the operation: it is for another kind of node, names a shard that does not exist, or too many are waiting.",
            "拒绝这项运维操作：它属于另一类节点、指定了不存在的分片，或者等待中的操作太多。"
        ),
        R::Ignores => it!("ignores an input that it does not expect.", "忽略一个意料之外的输入。"),
        R::Raft(reason) => member_narration::predicate(&reason, names),
    }
}

/// The clause after “aborts T5:”.
fn abort_cause(cause: AbortCause, lang: Lang) -> String {
    match cause {
        AbortCause::Requested => say!(lang, "its client asked for a rollback", "客户端要求回滚"),
        AbortCause::WriteConflict { key } => {
            say!(lang, "a concurrent transaction got to {key} first", "一个并发事务抢先锁住或提交了 {key}")
        }
        AbortCause::RolledBack => {
            say!(lang, "a shard reports that it can no longer commit", "分片报告它已无法提交")
        }
        AbortCause::TooOld => {
            say!(lang, "its snapshot is at or below the safe point", "它的快照不晚于安全点")
        }
        AbortCause::Abandoned => say!(lang, "its client has moved on", "客户端已不再等待它"),
        AbortCause::Full { .. } | AbortCause::TooLarge | AbortCause::NoTransaction => abort_text(cause, lang),
    }
}

/// Of the reasons in one step, the heaviest is narrated. Below 5, a step is routine.
pub(super) fn weight(why: &R) -> u8 {
    match why {
        R::CommitsSecondariesFirst { .. } | R::RequestsCollect { unresolved: 1.., .. } => 9,
        // Heavier than a refusal, so that a change after many refusals is not taken for one more of them.
        R::Executes { has_changed: true, .. }
        | R::Freezes { .. }
        | R::Installs { .. }
        | R::Releases { .. }
        | R::Collects { deleted: 1.., .. } => 9,
        _ if Transactions::is_milestone(why) => 8,
        R::Raft(group::Reason::BecameLeader { .. })
        | R::Executes { .. }
        | R::CommitsPrimary { .. }
        | R::ResolvesLock { .. }
        | R::ReportsUnknown { .. } => 7,
        R::ReturnsValue { .. }
        | R::RequestsCommitTs { .. }
        | R::IssuesTimestamp { .. }
        | R::RequestsFreeze(_) => 6,
        R::Proposes { request: None, .. }
        | R::ConfirmsRead { .. }
        | R::AlreadyProposed { .. }
        | R::HasRead { .. }
        | R::HasLocked { .. }
        | R::HasFinishedKey { .. }
        | R::SendsAfterBackoff { .. }
        | R::FollowsHint { .. }
        | R::FindsNoLeader { .. }
        | R::Redirects { .. }
        | R::GatewayStarts
        | R::ProposesBootstrap
        | R::Bootstraps
        | R::AppliesStaleEntry
        | R::PlacementAccepted
        | R::ContinuesCollection { .. }
        | R::Collects { .. }
        | R::StopsDriving => 4,
        R::Raft(reason) if reason.is_milestone() => 3,
        R::Raft(_)
        | R::MarksTimestamp { .. }
        | R::ReportsOldest { start_ts: None }
        | R::IgnoresResponse
        | R::Ignores => 2,
        R::EndsCall | R::SchedulesReport => 1,
        _ => 5,
    }
}

pub(super) fn source(why: &R) -> &'static str {
    match why {
        R::Executes {
            response: KeyResponse::WrongShard | KeyResponse::TooOld { .. } | KeyResponse::Full,
            ..
        } => "",
        R::Executes { request, .. } => match request.action {
            Action::Get => "TiKV, txn_types/src/lock.rs",
            Action::Prewrite { .. } => "TiKV, txn/actions/prewrite.rs",
            Action::Commit { .. } | Action::ResolveLock { commit_ts: Some(_) } => {
                "TiKV, txn/actions/commit.rs"
            }
            Action::Rollback | Action::ResolveLock { .. } => "TiKV, txn/actions/cleanup.rs",
            Action::CheckTxnStatus { .. } => "TiKV, txn/actions/check_txn_status.rs",
        },
        R::Prewrites { read_locks: 0, .. }
        | R::RequestsCommitTs { holds_locks: true, .. }
        | R::CommitsPrimary { .. } => "TiKV client-go, transaction/2pc.go",
        R::ChecksPrimary { .. } | R::WaitsForLock { .. } | R::ResolvesLock { status: Some(_), .. } => {
            "TiKV client-go, txnlock/lock_resolver.go"
        }
        R::StartsCollection { .. } | R::RequestsCollect { unresolved: 0, .. } => "TiKV client-go, tikv/gc.go",
        R::Collects { .. } => "TiKV, txn/actions/gc.rs",
        R::Raft(reason) => reason.section(),
        _ => "",
    }
}
