//! The short sentences of playback.

use lamplight_scene::model::Tone;
use lamplight_scene::playback::{Cue, Parties};
use lamplight_scene::{Lang, say};

use crate::protocol::{Lookup, Message as M, Reason as R};

pub(super) fn cue(message: &M, from: &Parties, to: &Parties, lang: Lang) -> Option<Cue> {
    let s = from.s();
    let refusal = |action| Some(Cue::new(action).tone(Tone::Plain));
    Some(Cue::new(match *message {
        M::Get(_, key, _) => say!(lang, "{from} ask{s} {to} for {key}.", "{from} 到 {to} 查找 {key}。"),
        M::Lookup(_, key, Lookup::Hit(row)) | M::Row(_, key, row, true) => {
            say!(lang, "Hit: {from} return{s} {key} {row}.", "命中：{from} 返回 {key} {row}。")
        }
        M::Lookup(_, key, Lookup::Miss) => {
            say!(lang, "{from} report{s} a miss for {key}.", "{from} 报告 {key} 未命中。")
        }
        M::Lookup(.., Lookup::Lease(_)) => {
            say!(lang, "Miss: {from} grant{s} a lease.", "未命中：{from} 发放回填租约。")
        }
        M::Lookup(_, key, Lookup::Wait) => {
            return refusal(say!(
                lang,
                "{from} report{s} {key} as already leased.",
                "{from} 报告 {key} 的租约已发出。"
            ));
        }
        M::Set(key, row, ..) => {
            say!(lang, "{from} send{s} {key} {row} for caching.", "{from} 请求回填 {key} {row}。")
        }
        M::Delete(_, key, None) => {
            say!(lang, "{from} ask{s} to delete cached {key}.", "{from} 要求删除缓存的 {key}。")
        }
        M::Deleted(_) => say!(lang, "{from} acknowledge{s} the delete.", "{from} 确认删除请求。"),
        M::Read(_, key) => say!(lang, "{from} request{s} {key} from {to}.", "{from} 向 {to} 查询 {key}。"),
        M::Write(_, key, _) => say!(lang, "{from} send{s} a write of {key}.", "{from} 请求写入 {key}。"),
        M::Flush(..) => say!(lang, "{from} send{s} dirty rows to {to}.", "{from} 向 {to} 回写脏数据。"),
        M::Row(_, key, row, _) if !row.exists() => {
            say!(lang, "{from} report{s} no row for {key}.", "{from} 报告 {key} 不存在。")
        }
        M::Row(_, key, row, _) => {
            say!(lang, "{from} respond{s} with {key} {row}.", "{from} 返回 {key} {row}。")
        }
        M::Scan(_) => say!(lang, "{from} request{s} rows to warm up.", "{from} 请求数据以预热。"),
        M::Rows(..) => say!(lang, "{from} return{s} the rows.", "{from} 返回预热所需的数据。"),
        M::Invalidate(..) => {
            say!(lang, "{from} announce{s} which keys have changed.", "{from} 为变更的键发送失效通知。")
        }
        M::Error(_) | M::FlushError(_) => {
            return refusal(say!(lang, "{from} return{s} an error.", "{from} 返回错误。"));
        }
        M::Refused(_) => return refusal(say!(lang, "{from} refuse{s} the connection.", "{from} 拒绝连接。")),
        _ => return None,
    }))
}

/// An ejection keeps its narration, which names the cache node.
pub(super) fn outcome(why: &R, who: &Parties, lang: Lang) -> Option<String> {
    let s = who.s();
    Some(match *why {
        R::Stores(key, row) if !row.exists() => {
            say!(lang, "{who} record{s} {key} as nonexistent.", "{who} 记下 {key} 不存在。")
        }
        R::Stores(key, row) => say!(lang, "{who} store{s} {key} {row}.", "{who} 存入 {key} {row}。"),
        R::RefusesSet(_, row) => {
            say!(lang, "Invalid lease: {who} refuse{s} {row}.", "租约已失效，{who} 拒绝 {row}。")
        }
        R::Fills(key, row, _) => say!(lang, "{who} return{s} {key} {row}.", "{who} 返回 {key} {row}。"),
        R::Scans => say!(lang, "{who} start{s} warming up.", "{who} 开始预热。"),
        R::Deletes(key) => say!(lang, "{who} delete{s} {key}.", "{who} 删除 {key}。"),
        R::Revokes(key) => say!(lang, "{who} cancel{s} {key}'s lease.", "{who} 撤销 {key} 的租约。"),
        R::DeletesNothing(_) => say!(lang, "The delete removes nothing.", "没有删掉任何内容。"),
        R::Evicts(key) => {
            say!(lang, "{who} evict{s} least-recently-used {key}.", "{who} 淘汰最近最少使用的 {key}。")
        }
        R::Expires(1) => say!(lang, "An entry expires in {who}.", "{who} 的一个条目过期。"),
        R::Expires(count) => {
            say!(lang, "{count} entries expire in {who}.", "{who} 的 {count} 个条目同时过期。")
        }
        R::Joins(key) => say!(lang, "Reads of {key} share a query.", "对 {key} 的读取共用一个查询。"),
        R::BacksOff(_) => say!(lang, "{who} await{s} the lease holder.", "{who} 等待租约持有者回填。"),
        R::Buffers(_, row) => {
            say!(lang, "{who} acknowledge{s} {row} from memory.", "{who} 只写入内存就确认 {row}。")
        }
        R::Commits(key, row) => say!(lang, "{who} commit{s} {key} {row}.", "{who} 提交 {key} {row}。"),
        R::Rejects => say!(lang, "Queue full: {who} reject{s} a query.", "{who} 的队列已满，拒绝查询。"),
        R::DataLost => say!(lang, "{who} has lost its data.", "{who} 丢失了数据。"),
        _ => return None,
    })
}
