//! The words for Multi-Paxos.

use lamplight_check::{evidence, evidence_word};
use lamplight_protocol::key_value::{Command, Outcome};

use super::nothing;
use crate::protocol::multi::{Answer, Message, Timer, Value};

pub(in crate::check) fn value(value: &Value) -> String {
    let Value::Command(sent) = value else { return evidence!("a no-op", "空操作") };
    let command = match &sent.command {
        Command::Get { key } => format!("get {key}"),
        Command::Put { key, value } => format!("put {key} {value}"),
        Command::Delete { key } => format!("delete {key}"),
        Command::CompareAndSet { key, expected, value } => {
            format!("cas {key} {} {value}", expected.as_deref().unwrap_or("-"))
        }
    };
    evidence!("{}'s “{command}”", "{} 的“{command}”", sent.client)
}

pub(in crate::check) fn message(message: &Message) -> String {
    match message {
        Message::Prepare { ballot, .. } => format!("Prepare {ballot}"),
        Message::Promise { ballot, .. } => format!("Promise {ballot}"),
        Message::Accept { ballot, slot, .. } => {
            evidence!("Accept {ballot} (slot {slot})", "Accept {ballot}（槽位 {slot}）")
        }
        Message::Accepted { ballot, slot } => {
            evidence!("Accepted {ballot} (slot {slot})", "Accepted {ballot}（槽位 {slot}）")
        }
        Message::Refused { ballot, promised } => {
            evidence!("Refused {ballot} (promised {promised})", "Refused {ballot}（已承诺 {promised}）")
        }
        Message::Decision { slot, .. } => evidence!("Decision (slot {slot})", "Decision（槽位 {slot}）"),
        Message::Heartbeat { ballot, .. } => format!("Heartbeat {ballot}"),
        Message::StillFollowing { ballot, .. } => format!("StillFollowing {ballot}"),
        Message::Canvass { ballot } => format!("Canvass {ballot}"),
        Message::WouldPromise { ballot } => format!("WouldPromise {ballot}"),
        Message::CatchUp { .. } => "CatchUp".to_owned(),
        Message::Decisions { .. } => "Decisions".to_owned(),
        Message::Snapshot { .. } => "Snapshot".to_owned(),
        Message::SnapshotMore { .. } => "SnapshotMore".to_owned(),
    }
}

pub(in crate::check) fn reply(reply: Option<&Answer>) -> String {
    match reply {
        None => nothing(),
        Some(Answer::Done(result)) => outcome(Some(result)),
        Some(Answer::NotLeader { hint: Some(leader) }) => {
            evidence!("“not the leader; try {leader}”", "“不是领导者；请改试 {leader}”")
        }
        Some(Answer::NotLeader { hint: None }) => evidence!("“not the leader”", "“不是领导者”"),
        Some(Answer::Overloaded) => evidence!("“overloaded”", "“过载”"),
    }
}

pub(in crate::check) fn outcome(outcome: Option<&Outcome>) -> String {
    match outcome {
        None => super::none(),
        Some(Outcome::Value(value)) => read_value(value.as_deref()),
        Some(Outcome::Applied) => evidence!("“done”", "“完成”"),
        Some(Outcome::Swapped(true)) => evidence!("“set”", "“已设置”"),
        Some(Outcome::Swapped(false)) => evidence!("“not set”", "“未设置”"),
        Some(Outcome::Stale) => evidence!("“stale”", "“过期”"),
    }
}

pub(in crate::check) fn read_value(value: Option<&str>) -> String {
    value.map_or_else(|| evidence!("no value", "空值"), |value| format!("“{value}”"))
}

pub(in crate::check) fn timer(timer: Timer) -> &'static str {
    match timer {
        Timer::Election => evidence_word!("election", "选举"),
        Timer::Heartbeat => evidence_word!("heartbeat", "心跳"),
        Timer::PrepareAgain => evidence_word!("Prepare retry", "重发"),
    }
}
