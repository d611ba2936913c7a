//! The words for Multi-Paxos.

use lamplight_check::evidence;
use lamplight_check::evidence::language;
use lamplight_protocol::key_value::{Command, Outcome};

use super::nothing;
use crate::describe::multi::message_text;
use crate::protocol::multi::{Answer, Message, Value};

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
    message_text(message, value, language())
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
