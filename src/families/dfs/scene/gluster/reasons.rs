//! A sentence for each reason.

use lamplight_protocol::NodeId;
use lamplight_scene::names::Names;

use crate::describe::gluster::error_text;
use crate::protocol::gluster::{Error, Reason as R};
use crate::scene::list;

pub(super) fn text(why: &R, node: NodeId, names: &dyn Names) -> String {
    format!("{} {}", names.of(node), predicate(why, names))
}

fn predicate(why: &R, names: &dyn Names) -> String {
    let lang = names.lang();
    match *why {
        R::Starts => tell!(names, "starts.", "启动。"),
        R::Ignores => tell!(names, "ignores a late or repeated input.", "忽略一个迟到或重复的输入。"),
        R::NotApplicable => {
            tell!(names, "has nothing that this request applies to.", "没有适用于此请求的对象。")
        }
        R::Durable => tell!(
            names,
            "finishes fsync, and sends whatever was waiting for it.",
            "完成 fsync，并发出等待它的消息（如有）。"
        ),
        R::Compacts => tell!(names, "replaces its log with its current state.", "用当前状态替换日志。"),
        R::DiskLost => {
            tell!(names, "has lost its data, and stays out of the volume.", "丢失了数据，不再加入该卷。")
        }
        R::Reports(file) => tell!(
            names,
            "responds with its copy of {file} and the changelog.",
            "返回它的 {file} 副本及变更日志。"
        ),
        R::Grants(file, to) => {
            tell!(names, [to] "grants {to} the lock on {file}, and returns the changelog.",
                "把 {file} 的锁授予 {to}，并返回变更日志。"
            )
        }
        R::Refuses(file, to) => tell!(names, [to] "refuses: {to} does not have the lock on {file}.",
            "拒绝：{to} 没有 {file} 的锁。"
        ),
        R::MarksDirty(file) => tell!(names, "marks {file} dirty.", "把 {file} 标记为脏。"),
        R::Stores(file, text) => tell!(names, "stores “{text}” in {file}.", "把“{text}”存入 {file}。"),
        R::SkipsData(file) => tell!(
            names,
            "is an arbiter, and acknowledges the write to {file} without storing it.",
            "是仲裁 brick，确认对 {file} 的写入但不存储数据。"
        ),
        R::UpdatesChangelog(file, blame) if blame.is_empty() => tell!(
            names,
            "records in the changelog of {file} that the transaction has finished.",
            "在 {file} 的变更日志中记录事务已完成。"
        ),
        R::UpdatesChangelog(file, blame) => tell!(
            names,
            "blames {} for missing a write to {file}.",
            "把 {} 标记为待修复：错过了对 {file} 的一次写入。",
            list(blame.iter(), names)
        ),
        R::RepeatsReply => tell!(
            names,
            "has already executed this operation, and repeats its response.",
            "已执行过该操作，重发响应。"
        ),
        R::Releases(file) => tell!(names, "releases the lock on {file}.", "释放 {file} 的锁。"),
        R::Lists(count) => tell!(
            names,
            "counts its files with a pending changelog: {count}.",
            "统计变更日志未清零的文件：{count} 个。"
        ),
        R::Queues(client) => {
            tell!(names, "is busy, and queues {client}'s command.", "正忙，把 {client} 的命令排入队列。")
        }
        R::RepeatsAnswer(client) => {
            tell!(names, "repeats its last response to {client}.", "向 {client} 重发上一个响应。")
        }
        R::LooksUp(file, set) => tell!(
            names,
            "hashes {file} to {}, and asks for their changelogs.",
            "把 {file} 哈希到 {}，并请求它们的变更日志。",
            list(set.iter(), names)
        ),
        R::Reads(file, from) => tell!(names, [from] "reads {file} from {from}.", "从 {from} 读取 {file}。"),
        R::Locks(file, set) => tell!(
            names,
            "hashes {file} to {}, and asks them for its lock.",
            "把 {file} 哈希到 {}，并向它们请求锁。",
            list(set.iter(), names)
        ),
        R::BacksOff => {
            tell!(names, "cannot continue this attempt, and backs off.", "无法继续本次尝试，进行退避。")
        }
        R::SendsPreOp => {
            tell!(names, "has enough locks, and sends the pre-op.", "已获得足够的锁，发送 pre-op。")
        }
        R::Writes { file, to, .. } => {
            tell!(names, "writes {file} to {}.", "把 {file} 写入 {}。", list(to.iter(), names))
        }
        R::SendsPostOp { blame } if blame.is_empty() => {
            tell!(
                names,
                "sends the post-op, which blames no brick.",
                "发送 post-op，不把任何 brick 标记为待修复。"
            )
        }
        R::SendsPostOp { blame } => tell!(
            names,
            "sends the post-op, which blames {}.",
            "发送 post-op，把 {} 标记为待修复。",
            list(blame.iter(), names)
        ),
        R::Counts(from) => tell!(names, [from] "counts {from}'s response.", "记下 {from} 的响应。"),
        R::Retries => tell!(
            names,
            "repeats the operation to the bricks that have not responded.",
            "向尚未响应的 brick 重发操作。"
        ),
        R::Written { file, on, .. } => tell!(
            names,
            "acknowledges the write to {file}, which finished on {}.",
            "确认对 {file} 的写入，它已在 {} 上完成。",
            list(on.iter(), names)
        ),
        R::Returns(file, content) => {
            tell!(names, "returns “{}” as the contents of {file}.", "返回 {file} 的内容“{}”。", content.text)
        }
        R::Fails(file, error) => {
            tell!(names, "cannot access {file}: {}.", "无法访问 {file}：{}。", error_text(error, lang))
        }
        R::RejectsCommand => {
            tell!(names, "rejects the command: {}.", "拒绝该命令：{}。", error_text(Error::Invalid, lang))
        }
        R::Crawls => {
            tell!(names, "asks the bricks which files need healing.", "询问各 brick 哪些文件需要修复。")
        }
        R::NotesIndex(from) => {
            tell!(names, [from] "notes the files that {from} lists.", "记下 {from} 列出的文件。")
        }
        R::Resolves(source) => {
            tell!(names, [source] "will take {source} as the source for its split-brain files.",
                "将以 {source} 作为其脑裂文件的源。"
            )
        }
        R::Heals { file, source, sinks } => tell!(names, [source] "heals {file} from {source} to {}.",
            "以 {source} 为源，修复 {} 上的 {file}。",
            list(sinks.iter(), names)
        ),
        R::Healed(file) => {
            tell!(names, "finishes healing {file}, and unlocks it.", "完成对 {file} 的修复并解锁。")
        }
        R::LocksInOrder(file, brick) => {
            tell!(names, [brick] "has met contention for {file}, so it locks one brick at a time. It asks {brick}.",
                "在 {file} 上遇到锁竞争，因此逐个 brick 加锁。它向 {brick} 请求锁。"
            )
        }
        R::QueuesLock(file, waiter) => {
            tell!(names, [waiter] "queues {waiter}'s request, because the lock on {file} is taken.",
                "{file} 的锁已被占用，于是把 {waiter} 的请求排入队列。"
            )
        }
        R::WaitsForLock(file, brick) => {
            tell!(names, [brick] "waits in {brick}'s queue for the lock on {file}.",
                "在 {brick} 的队列中等待 {file} 的锁。"
            )
        }
        R::CannotHeal(file) => {
            tell!(names, "has nothing that it can heal in {file} now.", "目前对 {file} 没有可做的修复。")
        }
    }
}
