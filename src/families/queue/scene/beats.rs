//! The short sentences of playback.

use lamplight_scene::model::Tone;
use lamplight_scene::playback::{Cue, Parties};
use lamplight_scene::{Lang, say};

use super::messages;
use crate::protocol::{Error, Fetched, Message, Reason as R};

pub(super) fn cue(message: &Message, from: &Parties, to: &Parties, lang: Lang) -> Option<Cue> {
    let cue = sentence(message, from, to, lang)?;
    // A record travels under the name that it has in the logs.
    Some(match message {
        Message::Produce(produce) => cue.face(produce.item.to_string()),
        Message::ProduceResponse(produce, Ok(_)) => cue.face(format!("{}✓", produce.item)).tone(Tone::Good),
        Message::FetchResponse(_, Fetched::Records(entries, _)) => match entries.as_slice() {
            [] => cue,
            [only] => cue.face(only.item.to_string()),
            [first, .., last] => cue.face(format!("{}…{}", first.item, last.item)),
        },
        Message::AlterPartition(_) | Message::Metadata(_) => {
            cue.face(messages::gist(message, lang, |node| from.other(node)))
        }
        _ => cue,
    })
}

fn sentence(message: &Message, from: &Parties, to: &Parties, lang: Lang) -> Option<Cue> {
    let s = from.s();
    let refusal = |action| Some(Cue::new(action).tone(Tone::Plain));
    Some(Cue::new(match message {
        // Different records share one sentence when they travel together, so only their tokens name them.
        Message::Produce(_) => say!(lang, "{from} write{s} to {to}.", "{from} 向 {to} 发送记录。"),
        Message::ProduceResponse(_, Ok(_)) => {
            say!(lang, "{from} acknowledge{s} the write.", "{from} 确认写入。")
        }
        Message::ProduceResponse(..) => {
            return refusal(say!(lang, "{from} report{s} a write error.", "{from} 返回写入错误。"));
        }
        // This fetch asks for an offset instead of records.
        Message::Fetch(fetch) if fetch.consumer.is_some_and(|consumer| consumer.wants_latest) => return None,
        Message::Fetch(_) => say!(lang, "{from} request{s} records.", "{from} 请求后续记录。"),
        Message::FetchResponse(_, Fetched::Records(entries, _)) if !entries.is_empty() => {
            say!(lang, "{from} send{s} records.", "{from} 发送记录。")
        }
        Message::FetchResponse(_, Fetched::Records(..) | Fetched::Latest(..)) => {
            say!(lang, "{from} report{s} the high watermark.", "{from} 告知高水位。")
        }
        Message::FetchResponse(_, Fetched::Diverged(..)) => {
            return refusal(say!(lang, "{from} report{s} log divergence.", "{from} 报告日志有分歧。"));
        }
        Message::FetchResponse(_, Fetched::Refused(_)) => {
            return refusal(say!(lang, "{from} refuse{s} the fetch.", "{from} 拒绝拉取。"));
        }
        Message::BrokerRegistration(_) => say!(lang, "{from} ask{s} to register.", "{from} 请求注册。"),
        Message::AlterPartition(_) => say!(lang, "{from} ask{s} to change the ISR.", "{from} 请求变更 ISR。"),
        Message::BrokerHeartbeat(..) | Message::GroupHeartbeat(_) => {
            say!(lang, "{from} send{s} heartbeats.", "{from} 发送心跳。")
        }
        Message::MetadataRequest => {
            say!(lang, "{from} ask{s} which brokers lead.", "{from} 询问谁是领导者。")
        }
        Message::Metadata(_) => {
            say!(lang, "{from} send{s} metadata.", "{from} 发送集群元数据。")
        }
        Message::JoinGroup(..) => say!(lang, "{from} ask{s} to join.", "{from} 请求加入消费者组。"),
        Message::OffsetCommit(commit) => {
            say!(lang, "{from} ask{s} to save offset {}.", "{from} 请求保存位移 {}。", commit.offset)
        }
        _ => return None,
    }))
}

pub(super) fn outcome(why: &R, who: &Parties, lang: Lang) -> Option<String> {
    let s = who.s();
    Some(match *why {
        R::Leads { epoch, .. } => {
            say!(lang, "{who} lead{s} in epoch {epoch}.", "{who} 成为纪元 {epoch} 的领导者。")
        }
        R::Appends { item, .. } => say!(lang, "{who} append{s} record {item}.", "{who} 追加记录 {item}。"),
        R::Copies { .. } => say!(lang, "{who} append{s} the records.", "{who} 追加这些记录。"),
        R::Commits { high_watermark: mark, .. } => {
            say!(lang, "The high watermark reaches {mark}.", "高水位推进到 {mark}。")
        }
        R::ProposesIsr { joins: true, .. } => {
            say!(lang, "{who} propose{s} a larger ISR.", "{who} 提议扩大 ISR。")
        }
        R::Diverges(_) => say!(lang, "The logs have diverged.", "日志出现分歧。"),
        R::Truncates { end, .. } => {
            say!(lang, "{who} truncate{s} at offset {end}.", "{who} 把日志截断到位移 {end}。")
        }
        R::Rewinds { offset, .. } => {
            say!(lang, "{who} rewind{s} to offset {offset}.", "{who} 回退到位移 {offset}。")
        }
        R::StopsWithoutOffset { .. } => {
            say!(lang, "Without a saved offset, {who} stop{s}.", "没有保存的位移，{who} 停止读取。")
        }
        R::StopsAtTruncation { .. } => say!(lang, "{who} stop{s} reading.", "{who} 停止读取。"),
        R::Deduplicates { item, .. } => {
            say!(lang, "{who} skip{s} the duplicate {item}.", "{who} 跳过重复的 {item}。")
        }
        R::Refuses { error: Error::NotEnoughReplicas, .. } => {
            say!(lang, "{who} refuse{s}: ISR too small.", "ISR 太小，{who} 拒绝请求。")
        }
        R::Refuses { error: Error::OutOfOrderSequence, .. } => {
            say!(lang, "{who} refuse{s} an out-of-order record.", "{who} 拒绝乱序的记录。")
        }
        R::FindsNoLeader { .. } => {
            say!(lang, "No replica may lead.", "没有可以当选的副本。")
        }
        R::Rebalances { .. } => {
            say!(lang, "{who} assign{s} partitions.", "{who} 为消费者组分配分区。")
        }
        R::Processes { item, .. } => say!(lang, "{who} finished processing {item}.", "{who} 处理完 {item}。"),
        R::RefusesOffset { .. } => {
            say!(lang, "{who} refuse{s} the stale offset.", "{who} 拒绝过期的位移。")
        }
        _ => return None,
    })
}
