//! How messages and disk records look and read.

use lamplight_protocol::{NodeId, Participant};
use lamplight_raft::protocol::group;
use lamplight_scene::model::Tone;
use lamplight_scene::names::Names;
use lamplight_scene::portray::Face;
use lamplight_scene::{Lang, say, word};

use crate::protocol::{Error, Fetched, Item, Message, Queue, Record};

fn kind_name(kind: u8) -> &'static str {
    Queue::MESSAGE_KINDS.get(usize::from(kind)).copied().unwrap_or_default()
}

/// Writes are green, fetches are blue, group traffic is plum, and the rest is gray.
pub(super) fn face(kind: u8) -> Face {
    let name = kind_name(kind);
    let (letter, tone) = match name {
        "Produce" | "ProduceResponse" => ('P', Tone::Good),
        "Fetch" | "FetchResponse" => ('F', Tone::Member),
        "Records" => ('R', Tone::Member),
        "JoinGroup" => ('J', Tone::Contender),
        "OffsetCommit" => ('O', Tone::Contender),
        "AlterPartition" => ('A', Tone::Leader),
        "BrokerHeartbeat" | "GroupHeartbeat" => ('H', Tone::Plain),
        _ => (name.chars().next().unwrap_or('?'), Tone::Plain),
    };
    Face { letter, tone, answer: name.ends_with("Response") || matches!(name, "Metadata" | "Records") }
}

pub(super) fn error_text(error: Error, lang: Lang) -> &'static str {
    match error {
        Error::NotLeader => word!(lang, "not the leader", "不是领导者"),
        Error::WrongLeaderEpoch => word!(lang, "wrong leader epoch", "领导者纪元不符"),
        Error::NotEnoughReplicas => word!(lang, "too few in-sync replicas", "同步副本不足"),
        Error::OutOfOrderSequence => word!(lang, "sequence number out of order", "序列号乱序"),
        Error::LogFull => word!(lang, "the log is full", "日志已满"),
    }
}

/// What a message says besides its kind.
pub(super) fn content(message: &Message, names: &dyn Names) -> String {
    let lang = names.lang();
    match message {
        Message::Produce(produce) => {
            let (item, partition) = (produce.item, produce.partition);
            say!(
                lang,
                "{item} for p{partition}, sequence {}",
                "{item}，发往 p{partition}，序列号 {}",
                item.sequence
            )
        }
        Message::ProduceResponse(produce, Ok(receipt)) => {
            say!(lang, "{} is at offset {}", "{} 位于位移 {}", produce.item, receipt.offset)
        }
        Message::ProduceResponse(_, Err(error)) | Message::FetchResponse(_, Fetched::Refused(error)) => {
            error_text(*error, lang).to_owned()
        }
        Message::Fetch(fetch) if fetch.consumer.is_some_and(|epochs| epochs.wants_latest) => {
            say!(lang, "the latest offset of p{}", "p{} 的最新位移", fetch.partition)
        }
        Message::FetchResponse(_, Fetched::Latest(_, offset)) => {
            say!(lang, "the latest offset is {offset}", "最新位移为 {offset}")
        }
        Message::Fetch(fetch) => {
            let mut text =
                say!(lang, "p{} from offset {}", "p{}，从位移 {} 起", fetch.partition, fetch.offset);
            let of_consumer = fetch.consumer.and_then(|epochs| epochs.last_fetched);
            if let Some(epoch) = fetch.follower.and_then(|epochs| epochs.last_fetched).or(of_consumer) {
                text += &say!(lang, ", last epoch {epoch}", "，末条纪元 {epoch}");
            }
            text
        }
        Message::FetchResponse(fetch, Fetched::Records(entries, high_watermark)) => {
            let items: Vec<_> = entries.iter().map(|entry| entry.item.to_string()).collect();
            let (partition, items) = (fetch.partition, items.join(" "));
            say!(
                lang,
                "p{partition} [{items}], high watermark {high_watermark}",
                "p{partition} [{items}]，高水位 {high_watermark}"
            )
        }
        Message::FetchResponse(_, Fetched::Diverged(Some(epoch), end)) => {
            say!(
                lang,
                "the logs diverge; epoch {epoch} ends at {end}",
                "日志有分歧；纪元 {epoch} 结束于 {end}"
            )
        }
        Message::FetchResponse(_, Fetched::Diverged(None, _)) => {
            say!(lang, "the logs diverge from the start", "日志从头就有分歧")
        }
        Message::BrokerRegistration(_) => say!(lang, "a new incarnation", "新的进程实例"),
        Message::BrokerHeartbeat(epoch, _) => say!(lang, "broker epoch {epoch}", "broker 纪元 {epoch}"),
        Message::AlterPartition(request) => {
            let sign = if request.joins_in.is_some() { '+' } else { '−' };
            format!("p{} ISR {sign} {}", request.partition, names.of(request.follower))
        }
        Message::MetadataRequest => say!(lang, "the current leaders", "当前的领导者"),
        Message::Metadata(metadata) => say!(lang, "version {}", "版本 {}", metadata.version),
        Message::JoinGroup(_, generation) => {
            say!(lang, "after generation {generation}", "第 {generation} 代之后")
        }
        Message::GroupHeartbeat(_) => say!(lang, "still alive", "仍然存活"),
        Message::OffsetCommit(commit) => {
            say!(
                lang,
                "p{}, offset {}, generation {}",
                "p{}，位移 {}，第 {} 代",
                commit.partition,
                commit.offset,
                commit.generation
            )
        }
        Message::Raft(message) => say!(lang, "Raft, term {}", "Raft，任期 {}", message.term()),
    }
}

/// The one field that a message's pill shows. Partition 0 is not named, because it is usually the only one.
pub(super) fn gist(message: &Message, lang: Lang, broker: impl Fn(NodeId) -> String) -> String {
    let of = |partition: u8, text: String| if partition == 0 { text } else { format!("p{partition} {text}") };
    let record = |item: Item| say!(lang, "record {item}", "记录 {item}");
    match message {
        Message::Produce(produce) | Message::ProduceResponse(produce, Ok(_)) => {
            of(produce.partition, record(produce.item))
        }
        Message::ProduceResponse(produce, Err(Error::OutOfOrderSequence)) => {
            say!(lang, "{} #{} refused", "拒绝 {} #{}", produce.item, produce.item.sequence)
        }
        Message::ProduceResponse(_, Err(_)) | Message::FetchResponse(_, Fetched::Refused(_)) => {
            say!(lang, "refused", "拒绝")
        }
        Message::Fetch(fetch) if fetch.consumer.is_some_and(|epochs| epochs.wants_latest) => {
            of(fetch.partition, say!(lang, "latest offset", "最新位移"))
        }
        Message::Fetch(fetch) => of(fetch.partition, say!(lang, "offset {}", "位移 {}", fetch.offset)),
        Message::FetchResponse(fetch, fetched) => {
            let text = match fetched {
                Fetched::Records(entries, high_watermark) => match entries.as_slice() {
                    [] => say!(lang, "high watermark {high_watermark}", "高水位 {high_watermark}"),
                    [only] => record(only.item),
                    [first, .., last] => say!(lang, "records {}…{}", "记录 {}…{}", first.item, last.item),
                },
                Fetched::Diverged(Some(epoch), end) => {
                    say!(lang, "epoch {epoch} ends before {end}", "纪元 {epoch} 止于位移 {end} 前")
                }
                Fetched::Latest(_, offset) => say!(lang, "offset {offset}", "位移 {offset}"),
                _ => say!(lang, "logs diverge", "日志有分歧"),
            };
            of(fetch.partition, text)
        }
        Message::AlterPartition(request) => {
            let verb = if request.joins_in.is_some() {
                word!(lang, "add", "加入")
            } else {
                word!(lang, "remove", "移除")
            };
            of(request.partition, format!("{verb} {}", broker(request.follower)))
        }
        Message::OffsetCommit(commit) => {
            of(commit.partition, say!(lang, "offset {}", "位移 {}", commit.offset))
        }
        Message::Raft(message) => say!(lang, "term {}", "任期 {}", message.term()),
        Message::Metadata(metadata) => match metadata.partitions.as_slice() {
            [only] => match only.leader.map(broker) {
                Some(leader) => say!(lang, "{leader} leads", "{leader} 当选"),
                None => say!(lang, "no leader", "没有领导者"),
            },
            _ => say!(lang, "who leads", "谁是领导者"),
        },
        Message::BrokerRegistration(_)
        | Message::BrokerHeartbeat(..)
        | Message::MetadataRequest
        | Message::JoinGroup(..)
        | Message::GroupHeartbeat(_) => String::new(),
    }
}

pub(super) fn text(message: &Message, names: &dyn Names) -> String {
    say!(names.lang(), "{}: {}", "{}：{}", kind_name(message.kind()), content(message, names))
}

pub(super) fn record_text(record: &Record, lang: Lang) -> String {
    match record {
        Record::Formatted => say!(lang, "formatted", "已格式化"),
        Record::Started => say!(lang, "started", "已启动"),
        Record::Append(partition, entry) => {
            say!(lang, "p{partition}: {}, epoch {}", "p{partition}：{}，纪元 {}", entry.item, entry.epoch)
        }
        Record::Truncate(partition, end) => {
            say!(lang, "p{partition}: truncate to {end}", "p{partition}：截断到 {end}")
        }
        Record::HighWatermark(partition, offset) => {
            say!(lang, "p{partition}: high watermark {offset}", "p{partition}：高水位 {offset}")
        }
        Record::Raft(group::Record::Entry { index, .. }) => {
            say!(lang, "entry {index}", "条目 {index}")
        }
        Record::Raft(_) => say!(lang, "Raft state", "Raft 状态"),
    }
}
