//! What a node does, or should do.

use serde::Serialize;

use super::capture::{Notation, capture};
use super::value::{Shape, Value};
use crate::evidence;
use crate::protocol::{ClientId, EffectBody, NodeId, Participant, RequestId};

/// What an [`Action`] does with its value.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Verb {
    /// The receiver is `None` if the rule does not compare it.
    Send(Option<NodeId>),
    Reply(ClientId, RequestId),
    Append,
    Rewrite,
    Sync,
    /// The duration is in µs, and `None` if the rule allows several.
    SetTimer(Option<u64>),
    CancelTimer,
    /// Gives a reason on which invariants or statistics rely.
    Report,
    /// Has the value as this part of its state.
    Hold(String),
}

/// An effect or a state, without the types of its protocol.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Action {
    pub verb: Verb,
    pub value: Value,
}

impl Action {
    /// Names a tuple that holds the compared parts of a message.
    pub fn named(mut self, name: &'static str) -> Self {
        self.value.shape = Shape::Struct(name);
        self
    }

    pub(crate) fn reads_like(&self, other: &Action) -> bool {
        self.predicate("") == other.predicate("")
    }

    /// `s` follows the English verb: "s", or nothing for the infinitive.
    pub(super) fn predicate(&self, s: &str) -> String {
        let value = &self.value;
        match &self.verb {
            Verb::Send(Some(to)) => evidence!("send{s} {value} to {to}", "向 {to} 发送 {value}"),
            Verb::Send(None) => evidence!("send{s} {value}", "发送 {value}"),
            Verb::Reply(client, RequestId(number)) => evidence!(
                "respond{s} with {value} to {client}'s request {number}",
                "以 {value} 响应 {client} 的请求 {number}"
            ),
            Verb::Append => evidence!("append{s} {value} to its log", "向日志追加 {value}"),
            Verb::Rewrite => evidence!("replace{s} its log with {value}", "把日志替换为 {value}"),
            Verb::Sync => evidence!("start{s} an fsync", "发起 fsync"),
            Verb::SetTimer(Some(us)) => {
                evidence!("set{s} its {value} timer to {us} µs", "把“{value}”定时器设为 {us} µs")
            }
            Verb::SetTimer(None) => evidence!("set{s} its {value} timer", "设置“{value}”定时器"),
            Verb::CancelTimer => evidence!("cancel{s} its {value} timer", "取消“{value}”定时器"),
            Verb::Report => evidence!("report{s} {value}", "报告 {value}"),
            Verb::Hold(what) => evidence!("hold{s} {value} as {what}", "把“{what}”记为 {value}"),
        }
    }
}

/// Quotes a value that needs none of a protocol's notations.
pub fn quote<T: Serialize + ?Sized>(value: &T) -> Value {
    capture(value, Vec::new())
}

/// Turns a protocol's values into evidence. Call its methods only once a rule has failed, because they allocate.
pub trait Describe: Participant {
    /// The types that findings write as the narration does, instead of field by field.
    fn notations() -> Vec<Notation> {
        Vec::new()
    }

    /// The narration's text, if the protocol shares it with its checkers.
    fn caption(_message: &Self::Message) -> Option<String> {
        None
    }

    fn quote<T: Serialize + ?Sized>(value: &T) -> Value {
        capture(value, Self::notations())
    }

    fn quote_message(message: &Self::Message) -> Value {
        Value { notation: Self::caption(message).map(|text| format!("“{text}”")), ..Self::quote(message) }
    }

    fn action<T: Serialize + ?Sized>(verb: Verb, value: &T) -> Action {
        Action { verb, value: Self::quote(value) }
    }

    fn sending((to, message): (NodeId, &Self::Message)) -> Action {
        Action { verb: Verb::Send(Some(to)), value: Self::quote_message(message) }
    }

    fn replying((client, request, answer): (ClientId, RequestId, &Self::Answer)) -> Action {
        Self::action(Verb::Reply(client, request), answer)
    }

    fn appending(record: &Self::Record) -> Action {
        Self::action(Verb::Append, record)
    }

    fn emitting(effect: &EffectBody<Self>) -> Action {
        match effect {
            EffectBody::Send { to, message } => Self::sending((*to, message)),
            EffectBody::Reply { client, request, answer } => Self::replying((*client, *request, answer)),
            EffectBody::Append { record } => Self::appending(record),
            EffectBody::Rewrite { records } => Self::action(Verb::Rewrite, records),
            EffectBody::Sync { .. } => Self::action(Verb::Sync, &()),
            EffectBody::SetTimer { timer, after_us } => Self::action(Verb::SetTimer(Some(*after_us)), timer),
            EffectBody::CancelTimer { timer } => Self::action(Verb::CancelTimer, timer),
            EffectBody::Note => Self::action(Verb::Report, &()),
        }
    }
}
