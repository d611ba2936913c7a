//! Messages in words.

use lamplight_protocol::NodeId;
use lamplight_scene::model::{Field, Tone};
use lamplight_scene::portray::Face;
use lamplight_scene::{Lang, say, word};

use super::words;
use crate::protocol::{Kind, Message, State};

pub(super) fn face(kind: u8) -> Face {
    let (letter, tone, answer) = match kind {
        0 => ('H', Tone::Member, false),
        1 => ('P', Tone::Member, false),
        2 => ('R', Tone::Contender, false),
        3 => ('A', Tone::Good, true),
        4 => ('N', Tone::Bad, true),
        5 => ('G', Tone::Leader, false),
        other => ('S', Tone::Plain, other != 6),
    };
    Face { letter, tone, answer }
}

/// A PingReq's target, or else the gravest news that a message carries.
pub(super) fn gist(message: &Message, name: &dyn Fn(NodeId) -> String, lang: Lang) -> String {
    if let Kind::PingReq(_, target) = message.kind {
        return say!(lang, "ping {} for me", "代我探测 {}", name(target));
    }
    let gravest = [State::Dead, State::Suspect, State::Left, State::Alive]
        .into_iter()
        .find_map(|state| message.updates.iter().find(|update| update.belief.state == state));
    let claim = |node: String, state| match state {
        State::Left => say!(lang, "“{node} has left”", "“{node} 已退出”"),
        _ => say!(lang, "“{node} is {}”", "“{node} {}”", words::state(state, lang)),
    };
    let more = if message.updates.len() > 1 { say!(lang, " and more", "等") } else { String::new() };
    let Some(update) = gravest else { return String::new() };
    let claim = claim(name(update.node), update.belief.state);
    match update.belief.incarnation {
        0 => claim + &more,
        number => say!(lang, "{claim} (inc. {number}){more}", "{claim}（inc. {number}）{more}"),
    }
}

pub(super) fn text(message: &Message, lang: Lang) -> String {
    let kind = match message.kind {
        Kind::PingReq(_, target) => say!(lang, "PingReq for {target}", "PingReq，目标 {target}"),
        kind => kind.name().to_owned(),
    };
    match message.updates.as_slice() {
        [] => kind,
        [update] => {
            let (node, belief) = (update.node, words::belief(update.belief, lang));
            say!(lang, "{kind} that lists {node} as {belief}", "{kind}，将 {node} 记为{belief}")
        }
        updates => say!(lang, "{kind} with {} updates", "{kind}，携带 {} 条更新", updates.len()),
    }
}

pub(super) fn fields(message: &Message, lang: Lang) -> Vec<Field> {
    let mut fields = Vec::new();
    if let Kind::Ping(sequence) | Kind::PingReq(sequence, _) | Kind::Ack(sequence) | Kind::Nack(sequence) =
        message.kind
    {
        fields.push(Field::shown(word!(lang, "sequence number", "序列号"), sequence.to_string()));
    }
    if let Kind::PingReq(_, target) = message.kind {
        fields.push(Field::shown(word!(lang, "target", "目标"), target.to_string()));
    }
    for update in &message.updates {
        let accuser = update.accuser.map(|node| say!(lang, ", accused by {node}", "，由 {node} 提出"));
        let value = words::belief(update.belief, lang) + &accuser.unwrap_or_default();
        fields.push(Field::shown(update.node.to_string(), value));
    }
    fields
}
