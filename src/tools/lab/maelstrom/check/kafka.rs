//! The anomalies that `jepsen.tests.kafka` forbids without transactions. A sentence starts with Jepsen's name for its anomaly.

use std::collections::{BTreeMap, BTreeSet};

use lamplight_protocol::ClientId;
use lamplight_scene::say;

use super::{Case, Checked, Compared, Contradiction, LostValue, Span};
use crate::maelstrom::history::Call;
use crate::maelstrom::request::LogKey;
use crate::maelstrom::{Reply, Request};
use crate::text::{VALUE_CHARS_MAX, clipped};

/// A message at an offset, according to one response.
#[derive(Clone, Copy)]
struct Sighting<'a> {
    offset: i64,
    msg: i64,
    call: &'a Call,
}

/// What the clients know about one key.
#[derive(Default)]
struct Log<'a> {
    /// By message.
    sends: BTreeMap<i64, &'a Call>,
    /// In the order of their responses, as are the polls.
    sightings: Vec<Sighting<'a>>,
    polls: Vec<Poll<'a>>,
    /// Each acknowledged send after the previous one of its client.
    successive_sends: Vec<[Sighting<'a>; 2]>,
    /// The highest offset that any client had asked to commit, by the step of each request.
    commits: BTreeMap<u32, i64>,
    /// The offsets that `list_committed_offsets` returned.
    listings: Vec<(&'a Call, i64)>,
}

struct Poll<'a> {
    call: &'a Call,
    from: i64,
    entries: &'a [(i64, i64)],
}

pub(super) fn check(case: &Case) -> Compared {
    let logs = logs(case);
    let checked = logs.iter().flat_map(|(key, log)| {
        let check = LogCheck { case, key, name: clipped(key, VALUE_CHARS_MAX), log };
        [
            check.sources(),
            check.offsets(),
            check.send_order(),
            check.poll_order(),
            check.listed_offsets(),
            check.delivery(),
        ]
    });
    let has_delivered = logs.values().flat_map(|log| &log.polls).any(|poll| !poll.entries.is_empty());
    checked.filter_map(Result::err).min_by_key(|it| it.finding.step).map_or(Ok(has_delivered), Err)
}

fn logs<'a>(case: &Case<'a>) -> BTreeMap<&'a LogKey, Log<'a>> {
    let mut logs = BTreeMap::<_, Log>::new();
    for call in &case.history.calls {
        if let Request::Send { key, msg } = &call.request {
            logs.entry(key).or_default().sends.entry(i64::from(*msg)).or_insert(call);
        }
        if let Request::CommitOffsets { offsets } = &call.request {
            for (key, &offset) in offsets {
                let commits = &mut logs.entry(key).or_default().commits;
                let highest = commits.last_key_value().map_or(offset, |(_, earlier)| offset.max(*earlier));
                commits.insert(call.asked, highest);
            }
        }
    }
    let mut last_sends = BTreeMap::<ClientId, BTreeMap<&LogKey, Sighting>>::new();
    for call in case.history.ended() {
        let own_sends = last_sends.entry(call.client).or_default();
        match (&call.request, &call.reply) {
            (Request::Send { key, msg }, &Reply::Offset(offset)) => {
                let (log, send) =
                    (logs.entry(key).or_default(), Sighting { offset, msg: i64::from(*msg), call });
                log.sightings.push(send);
                log.successive_sends.extend(own_sends.insert(key, send).map(|previous| [previous, send]));
            }
            // Jepsen forgets the sends to keys that a client gives up, and replaces a client whose outcome is unknown.
            (Request::ListCommittedOffsets { keys }, Reply::Listed(listed)) => {
                own_sends.retain(|key, _| keys.contains(key));
                for (key, &offset) in listed {
                    logs.entry(key).or_default().listings.push((call, offset));
                }
            }
            (_, Reply::Unknown) => own_sends.clear(),
            (Request::Poll { offsets }, Reply::Polled(polled)) => {
                for key in BTreeSet::from_iter(offsets.keys().chain(polled.keys())) {
                    let entries = polled.get(key).map(Vec::as_slice).unwrap_or_default();
                    let log = logs.entry(key).or_default();
                    log.sightings.extend(entries.iter().map(|&(offset, msg)| Sighting { offset, msg, call }));
                    log.polls.push(Poll { call, from: offsets.get(key).copied().unwrap_or(0), entries });
                }
            }
            _ => {}
        }
    }
    logs
}

struct LogCheck<'a> {
    case: &'a Case<'a>,
    key: &'a LogKey,
    /// The key, fit for a sentence.
    name: String,
    log: &'a Log<'a>,
}

impl LogCheck<'_> {
    /// Every message comes from a send that may have succeeded.
    fn sources(&self) -> Checked {
        let LogCheck { case, name, log, .. } = self;
        for &Sighting { msg, call, .. } in &log.sightings {
            let Some(&send) = log.sends.get(&msg).filter(|send| send.asked < call.ended) else {
                let evidence = say!(
                    case.lang,
                    "A poll of key {name} at {} returned message {msg}, which no client had sent.",
                    "在 {} 上拉取键 {name} 得到了消息 {msg}，但没有客户端发送过它。",
                    case.node(call)
                );
                return Err(call.contradicts(None, evidence));
            };
            if send.reply == Reply::Failed {
                let evidence = say!(
                    case.lang,
                    "G1a: a poll of key {name} at {} returned message {msg}, whose send got a definite error.",
                    "G1a：在 {} 上拉取键 {name} 得到了消息 {msg}，但发送它的请求已明确失败。",
                    case.node(call)
                );
                return Err(Contradiction::new(call.ended.max(send.ended), [send, call], evidence));
            }
        }
        Ok(())
    }

    /// An offset has one message, and a message has one offset.
    fn offsets(&self) -> Checked {
        let LogCheck { case, name, log, .. } = self;
        let mut by_offset = BTreeMap::new();
        let mut by_msg = BTreeMap::new();
        for &sighting in &log.sightings {
            let Sighting { offset, msg, call } = sighting;
            let first = by_offset.entry(offset).or_insert(sighting);
            if first.msg != msg {
                let evidence = say!(
                    case.lang,
                    "Inconsistent offsets: for offset {offset} of key {name}, {} reported message {}, and then {} reported message {msg}.",
                    "偏移量不一致：对于键 {name} 的偏移量 {offset}，{} 给出的消息是 {}，之后 {} 给出的却是 {msg}。",
                    case.node(first.call),
                    first.msg,
                    case.node(call)
                );
                return Err(call.contradicts(Some(first.call), evidence));
            }
            let first = by_msg.entry(msg).or_insert(sighting);
            if first.offset != offset {
                let evidence = say!(
                    case.lang,
                    "Duplicate: message {msg} of key {name} was sent once, but appears at offsets {} and {offset}.",
                    "消息重复：键 {name} 的消息 {msg} 只发送过一次，却同时出现在偏移量 {} 和 {offset} 处。",
                    first.offset
                );
                return Err(call.contradicts(Some(first.call), evidence));
            }
        }
        Ok(())
    }

    fn acknowledged(&self) -> impl Iterator<Item = Sighting<'_>> {
        self.log.sightings.iter().copied().filter(|it| matches!(it.call.reply, Reply::Offset(_)))
    }

    fn send_order(&self) -> Checked {
        for &[previous, Sighting { offset, call, .. }] in &self.log.successive_sends {
            if previous.offset > offset {
                let evidence = say!(
                    self.case.lang,
                    "Nonmonotonic send: {} sent to key {} and got offset {}, but its next message got offset {offset}.",
                    "发送乱序：{} 向键 {} 发送消息并得到偏移量 {}，但它的下一条消息得到的偏移量是 {offset}。",
                    call.client,
                    self.name,
                    previous.offset
                );
                return Err(call.contradicts(Some(previous.call), evidence));
            }
        }
        Ok(())
    }

    /// A consumer gets consecutive messages. Offsets may be sparse, so only a known message can be skipped.
    fn poll_order(&self) -> Checked {
        let LogCheck { case, name, log, .. } = self;
        let known = BTreeMap::from_iter(log.sightings.iter().rev().map(|it| (it.offset, it)));
        for &Poll { call, from, entries } in &log.polls {
            // A consumer asks for the offset after its last one. Its first poll may start anywhere.
            let mut last = (from > 0).then(|| from - 1);
            for &(offset, _) in entries {
                let Some(previous) = last.replace(offset) else { continue };
                if offset <= previous {
                    let evidence = say!(
                        case.lang,
                        "Nonmonotonic poll: a client that had read key {name} up to offset {previous} next got offset {offset} from {}.",
                        "拉取回退：客户端已读到键 {name} 的偏移量 {previous}，接着却从 {} 得到偏移量 {offset}。",
                        case.node(call)
                    );
                    return Err(call.contradicts(None, evidence));
                }
                if let Some((_, skipped)) = known.range(previous + 1..offset).next() {
                    let evidence = say!(
                        case.lang,
                        "Poll skip: a client that had read key {name} up to offset {previous} next got offset {offset} from {}, and missed message {} at offset {}.",
                        "拉取遗漏：客户端已读到键 {name} 的偏移量 {previous}，接着从 {} 得到偏移量 {offset}，漏掉了消息 {}（偏移量 {}）。",
                        case.node(call),
                        skipped.msg,
                        skipped.offset
                    );
                    return Err(self.lost(call.ended.max(skipped.call.ended), skipped, call, evidence));
                }
            }
        }
        Ok(())
    }

    /// A consumer that starts at a listed offset skips no uncommitted message (`commit_offsets!` in Maelstrom's
    /// `workload/kafka.clj`). The offset may be old, and may name either the last processed message or the next one.
    fn listed_offsets(&self) -> Checked {
        let LogCheck { case, name, log, .. } = self;
        let known = BTreeMap::from_iter(log.sightings.iter().rev().map(|it| (it.offset, it)));
        for &(call, listed) in &log.listings {
            let committed = log.commits.range(..call.ended).next_back().map(|(_, offset)| *offset);
            let last_skipped = known.range(..listed).next_back();
            let Some((_, skipped)) = last_skipped.filter(|(offset, _)| Some(**offset) > committed) else {
                continue;
            };
            let evidence = say!(
                case.lang,
                "Invented commit: {} listed offset {listed} of key {name} as committed, so a consumer would miss message {} at offset {}, which no client had committed.",
                "虚构的提交：{} 称键 {name} 已提交到偏移量 {listed}，消费者会因此漏掉消息 {}（偏移量 {}），而没有任何客户端提交过它。",
                case.node(call),
                skipped.msg,
                skipped.offset
            );
            return Err(Contradiction::new(
                call.ended.max(skipped.call.ended),
                [skipped.call, call],
                evidence,
            ));
        }
        Ok(())
    }

    /// By the end, some poll has returned each acknowledged message. This covers Jepsen's `:lost-write` and `:unseen`.
    fn delivery(&self) -> Checked {
        let LogCheck { case, name, log, .. } = self;
        let Some(poll) = log.polls.last() else { return Ok(()) };
        let Some(end) = case.history.completed else { return Ok(()) };
        let polled = BTreeSet::from_iter(log.polls.iter().flat_map(|it| it.entries).map(|(_, msg)| *msg));
        let lost = self.acknowledged().find(|it| it.call.is_settled(case.tape) && !polled.contains(&it.msg));
        let Some(send) = lost else { return Ok(()) };
        let evidence = say!(
            case.lang,
            "Lost write: {} acknowledged message {} at offset {} of key {name}, but no poll returned it, not even the final ones.",
            "写入丢失：{} 已确认键 {name} 的消息 {}（偏移量 {}），但直到最后也没有任何一次拉取返回它。",
            case.node(send.call),
            send.msg,
            send.offset
        );
        Err(self.lost(end, &send, poll.call, evidence))
    }

    fn lost(&self, step: u32, message: &Sighting, poll: &Call, evidence: String) -> Box<Contradiction> {
        let mut found = Contradiction::new(step, [message.call, poll], evidence);
        found.lost = self.log.sends.get(&message.msg).map(|send| LostValue {
            value: message.msg,
            key: Some(self.key.clone()),
            update: Span::of(send),
            read: Span::of(poll),
        });
        found
    }
}
