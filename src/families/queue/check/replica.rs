//! A replica as its broker's inputs determine it, and what a broker does to one partition in a step.

use lamplight_check::{evidence, evidence_word, require};
use lamplight_protocol::{EffectBody, NodeId};

use super::process::{ProcessStep, Verdict, require_exactly};
use crate::protocol::{AlterPartition, Entry, Error, Fetch, Fetched, Item, Message, Receipt, Record, broker};

pub(super) struct Replica {
    pub partition: u8,
    pub log: Vec<Entry>,
    pub high_watermark: u64,
    /// Whether an fsync has yet to cover its last truncation.
    pub is_truncating: bool,
}

impl Replica {
    pub(super) fn recovered(partition: u8, held: Option<&broker::Replica>) -> Replica {
        Replica {
            partition,
            log: held.iter().flat_map(|held| held.log.iter_from(0)).copied().collect(),
            high_watermark: held.map_or(0, |held| held.high_watermark),
            is_truncating: false,
        }
    }

    pub(super) fn end(&self) -> u64 {
        self.log.len() as u64
    }

    pub(super) fn epoch_before(&self, offset: u64) -> Option<u32> {
        self.log.get((offset as usize).checked_sub(1)?).map(|entry| entry.epoch)
    }

    pub(super) fn last_epoch(&self) -> Option<u32> {
        self.epoch_before(self.end())
    }

    /// The last epoch and the end offset of the log without the records of epochs after `epoch`.
    pub(super) fn end_of(&self, epoch: Option<u32>) -> (Option<u32>, u64) {
        let last = self.log.iter().rposition(|entry| Some(entry.epoch) <= epoch);
        let end = last.map_or(0, |last| last as u64 + 1);
        (self.epoch_before(end), end)
    }
}

#[derive(Default)]
pub(super) struct Actions {
    pub appended: Vec<Entry>,
    pub truncation: Option<u64>,
    pub fetches: Vec<(NodeId, Fetch)>,
    pub responses: Vec<(NodeId, Fetch, Fetched)>,
    pub receipts: Vec<(NodeId, Item, Result<Receipt, Error>)>,
    pub proposals: Vec<AlterPartition>,
}

impl Actions {
    pub(super) fn of(partition: u8, step: &ProcessStep) -> Actions {
        let mut done = Actions::default();
        for effect in step.effects {
            match effect.body {
                EffectBody::Append { record: Record::Append(of, entry) } if of == partition => {
                    done.appended.push(entry);
                }
                EffectBody::Append { record: Record::Truncate(of, end) } if of == partition => {
                    done.truncation = Some(end);
                }
                _ => {}
            }
        }
        for (to, message) in step.sends() {
            match message {
                Message::Fetch(fetch) if fetch.partition == partition => done.fetches.push((to, *fetch)),
                Message::FetchResponse(fetch, fetched) if fetch.partition == partition => {
                    done.responses.push((to, *fetch, fetched.clone()));
                }
                Message::ProduceResponse(produce, result) if produce.partition == partition => {
                    done.receipts.push((to, produce.item, *result));
                }
                Message::AlterPartition(request) if request.partition == partition => {
                    done.proposals.push(request.clone());
                }
                _ => {}
            }
        }
        done
    }

    pub(super) fn require_log(&self, due: &Actions, partition: u8) -> Verdict {
        let text = |end: Option<u64>| {
            end.map_or(evidence!("no truncation", "不截断"), |end| {
                evidence!("a truncation to {end}", "截断到 {end}")
            })
        };
        require!(
            self.truncation == due.truncation,
            "writes {} in p{partition}, but the leader's epochs call for {}",
            "对 p{partition} 的操作是“{}”，但按领导者的纪元应为“{}”",
            text(self.truncation),
            text(due.truncation)
        );
        require!(
            self.appended == due.appended,
            "appends [{}] to p{partition}, but its input calls for [{}]",
            "向 p{partition} 追加了 [{}]，但按其输入应为 [{}]",
            entries_text(&self.appended),
            entries_text(&due.appended)
        );
        Ok(())
    }

    pub(super) fn require_messages(&self, due: &Actions, partition: u8) -> Verdict {
        require_exactly(&self.fetches, &due.fetches, fetch_text)?;
        require_exactly(&self.proposals, &due.proposals, |request| {
            let verb = if request.joins_in.is_some() {
                evidence_word!("add", "加入")
            } else {
                evidence_word!("remove", "移出")
            };
            let (follower, epoch) = (request.follower, request.epoch);
            evidence!(
                "a request to {verb} {follower} in the ISR of p{partition} in partition epoch {epoch}",
                "在分区纪元 {epoch} 把 {follower} {verb} p{partition} 的 ISR 的请求"
            )
        })?;
        require_exactly(&self.receipts, &due.receipts, |(to, item, result)| match result {
            Ok(Receipt { offset, leader_epoch, .. }) => {
                evidence!(
                    "an acknowledgment to {to} of {item} at offset {offset} of p{partition} in epoch {leader_epoch}",
                    "给 {to} 的确认（{item} 位于 p{partition} 的位移 {offset}，纪元 {leader_epoch}）"
                )
            }
            Err(error) => evidence!(
                "the error “{}” to {to} for {item}",
                "给 {to} 的关于 {item} 的错误“{}”",
                error_text(*error)
            ),
        })?;
        require_exactly(&self.responses, &due.responses, |(to, fetch, fetched)| {
            let content = match fetched {
                Fetched::Records(entries, high_watermark) => {
                    evidence!(
                        "[{}] with high watermark {high_watermark}",
                        "[{}]，高水位 {high_watermark}",
                        entries_text(entries)
                    )
                }
                Fetched::Diverged(epoch, end) => evidence!(
                    "“diverged; {} ends at {end}”",
                    "“有分歧；{} 的末端是 {end}”",
                    epoch_text(*epoch)
                ),
                Fetched::Latest(epoch, end) => evidence!(
                    "“latest offset {end}, after {}”",
                    "“最新位移 {end}，此前为{}”",
                    epoch_text(*epoch)
                ),
                Fetched::Refused(error) => format!("“{}”", error_text(*error)),
            };
            evidence!(
                "the response {content} to {to}'s fetch of p{partition} from offset {}",
                "对 {to} 从位移 {} 起拉取 p{partition} 的响应（{content}）",
                fetch.offset
            )
        })
    }
}

fn error_text(error: Error) -> &'static str {
    match error {
        Error::NotLeader => evidence_word!("not the leader", "不是领导者"),
        Error::WrongLeaderEpoch => evidence_word!("wrong leader epoch", "领导者纪元不符"),
        Error::NotEnoughReplicas => evidence_word!("too few in-sync replicas", "同步副本不足"),
        Error::OutOfOrderSequence => evidence_word!("sequence number out of order", "序列号乱序"),
        Error::LogFull => evidence_word!("the log is full", "日志已满"),
    }
}

fn entries_text(entries: &[Entry]) -> String {
    let texts: Vec<_> = entries
        .iter()
        .map(|entry| evidence!("{} of epoch {}", "{}（纪元 {}）", entry.item, entry.epoch))
        .collect();
    texts.join(", ")
}

/// Names the epoch of a last record, which an empty log lacks.
pub(super) fn epoch_text(epoch: Option<u32>) -> String {
    epoch.map_or(evidence!("the empty log", "空日志"), |epoch| evidence!("epoch {epoch}", "纪元 {epoch}"))
}

pub(super) fn fetch_text((to, fetch): &(NodeId, Fetch)) -> String {
    let details = match (fetch.follower, fetch.consumer) {
        (Some(it), _) => {
            evidence!(
                " (after {}, leader epoch {}, broker epoch {})",
                "（此前为{}，领导者纪元 {}，broker 纪元 {}）",
                epoch_text(it.last_fetched),
                it.leader,
                it.broker
            )
        }
        (_, Some(it)) if it.wants_latest => evidence!(
            " (for the latest offset, leader epoch {})",
            "（请求最新位移，领导者纪元 {}）",
            it.leader
        ),
        (_, Some(it)) => evidence!(
            " (after {}, leader epoch {})",
            "（此前为{}，领导者纪元 {}）",
            epoch_text(it.last_fetched),
            it.leader
        ),
        _ => String::new(),
    };
    evidence!(
        "a fetch of p{} from offset {}{details} to {to}",
        "给 {to} 的拉取请求，拉取 p{}，起始位移 {}{details}",
        fetch.partition,
        fetch.offset
    )
}
