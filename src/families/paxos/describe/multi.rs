//! The messages and timers of Multi-Paxos.

use lamplight_check::evidence::{Lang, say, word};
use lamplight_protocol::Participant;

use crate::protocol::multi::{Message, MultiPaxos, Timer, Value};

pub(crate) fn message_text(message: &Message, value_text: impl Fn(&Value) -> String, lang: Lang) -> String {
    let kind = MultiPaxos::message_kind_name(message);
    match message {
        Message::Prepare { ballot, from } => {
            say!(lang, "{kind} {ballot}, slots from {from}", "{kind} {ballot}，槽位 {from} 起")
        }
        Message::Promise { ballot, reports, .. } => {
            let count = reports.len();
            say!(lang, "{kind} {ballot}, slots reported: {count}", "{kind} {ballot}，报告 {count} 个槽位")
        }
        Message::Accept { ballot, slot, value } => {
            let value = value_text(value);
            say!(lang, "{kind} {ballot}, slot {slot}: {value}", "{kind} {ballot}，槽位 {slot}：{value}")
        }
        Message::Accepted { ballot, slot } => {
            say!(lang, "{kind} {ballot}, slot {slot}", "{kind} {ballot}，槽位 {slot}")
        }
        Message::Refused { ballot, promised } => {
            say!(lang, "{kind} {ballot}, promised {promised}", "{kind} {ballot}，已承诺 {promised}")
        }
        Message::Decision { slot, value } => {
            let value = value_text(value);
            say!(lang, "{kind}, slot {slot}: {value}", "{kind}，槽位 {slot}：{value}")
        }
        Message::Heartbeat { ballot, chosen_through, .. } => say!(
            lang,
            "{kind} {ballot}, chosen up to slot {chosen_through}",
            "{kind} {ballot}，已选定至槽位 {chosen_through}"
        ),
        Message::StillFollowing { ballot, .. } => format!("{kind} {ballot}"),
        Message::CatchUp { from } => say!(lang, "{kind}, slots from {from}", "{kind}，槽位 {from} 起"),
        Message::Decisions { first, values, .. } => {
            let count = values.len();
            say!(lang, "{kind}: {count} from slot {first}", "{kind}：自槽位 {first} 起 {count} 个")
        }
        Message::Snapshot { through, total, offset, bytes } => {
            let sent = offset.saturating_add(bytes.len() as u64);
            say!(
                lang,
                "{kind} up to slot {through}, {sent} of {total} bytes",
                "{kind}，至槽位 {through}，{sent} / {total} 字节"
            )
        }
        Message::SnapshotMore { through, offset } => say!(
            lang,
            "{kind}, slot {through}, from byte {offset}",
            "{kind}，槽位 {through}，自第 {offset} 字节起"
        ),
        Message::Canvass { ballot } | Message::WouldPromise { ballot } => format!("{kind} {ballot}"),
    }
}

pub(crate) fn timer_name(timer: Timer, lang: Lang) -> &'static str {
    match timer {
        Timer::Election => word!(lang, "election", "选举"),
        Timer::Heartbeat => word!(lang, "heartbeat", "心跳"),
        Timer::PrepareAgain => word!(lang, "Prepare retry", "重发"),
    }
}
