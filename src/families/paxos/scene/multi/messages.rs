//! The fields of Multi-Paxos messages.

use lamplight_scene::Lang;
use lamplight_scene::model::Field;
use lamplight_scene::{say, word};

use super::value_text;
use crate::protocol::multi::Message;

pub(super) fn fields(message: &Message, lang: Lang) -> Vec<Field> {
    let mut fields = Vec::new();
    let mut put = |name: &str, value: String| fields.push(Field::shown(name, value));
    let (ballot_name, slot_name) = (word!(lang, "ballot", "提案编号"), word!(lang, "slot", "槽位"));
    match message {
        Message::Prepare { ballot, from } => {
            put(ballot_name, ballot.to_string());
            put(word!(lang, "first slot", "起始槽位"), from.to_string());
        }
        Message::Promise { ballot, trimmed, reports } => {
            put(ballot_name, ballot.to_string());
            if *trimmed > 0 {
                put(word!(lang, "compacted up to", "已压缩至"), trimmed.to_string());
            }
            for report in reports.iter() {
                let (slot, value) = (report.slot, value_text(&report.value, &lang));
                let value = match report.accepted {
                    Some(ballot) => say!(lang, "accepted {ballot} {value}", "接受 {ballot} {value}"),
                    None => say!(lang, "chosen {value}", "选定 {value}"),
                };
                put(&say!(lang, "slot {slot}", "槽位 {slot}"), value);
            }
        }
        Message::Accept { ballot, slot, value } => {
            put(ballot_name, ballot.to_string());
            put(slot_name, slot.to_string());
            put(word!(lang, "value", "值"), value_text(value, &lang));
        }
        Message::Accepted { ballot, slot } => {
            put(ballot_name, ballot.to_string());
            put(slot_name, slot.to_string());
        }
        Message::Refused { ballot, promised } => {
            put(ballot_name, ballot.to_string());
            put(word!(lang, "promised", "已承诺"), promised.to_string());
        }
        Message::Decision { slot, value } => {
            put(slot_name, slot.to_string());
            put(word!(lang, "value", "值"), value_text(value, &lang));
        }
        Message::Heartbeat { ballot, chosen_through, round } => {
            put(ballot_name, ballot.to_string());
            put(word!(lang, "chosen up to", "已选定至"), chosen_through.to_string());
            put(word!(lang, "read round", "读确认轮次"), round.to_string());
        }
        Message::StillFollowing { ballot, round } => {
            put(ballot_name, ballot.to_string());
            put(word!(lang, "read round", "读确认轮次"), round.to_string());
        }
        Message::CatchUp { from } => put(word!(lang, "first slot", "起始槽位"), from.to_string()),
        Message::Decisions { first, values, chosen_through } => {
            put(word!(lang, "chosen up to", "已选定至"), chosen_through.to_string());
            for (slot, value) in (*first..).zip(values.iter()) {
                put(&say!(lang, "slot {slot}", "槽位 {slot}"), value_text(value, &lang));
            }
        }
        Message::Snapshot { through, total, offset, bytes } => {
            put(word!(lang, "last slot", "最后槽位"), through.to_string());
            put(word!(lang, "total bytes", "总字节数"), total.to_string());
            put(word!(lang, "offset", "偏移量"), offset.to_string());
            put(word!(lang, "bytes", "字节数"), bytes.len().to_string());
        }
        Message::SnapshotMore { through, offset } => {
            put(word!(lang, "last slot", "最后槽位"), through.to_string());
            put(word!(lang, "offset", "偏移量"), offset.to_string());
        }
        Message::Canvass { ballot } | Message::WouldPromise { ballot } => {
            put(ballot_name, ballot.to_string());
        }
    }
    fields
}
