//! Narrates a step from the node's notes, or else from its input, its actions and the fields that changed.

use lamplight_protocol::{EffectBody, Input, NodeId, Participant};
use lamplight_scene::detail::Detail;
use lamplight_scene::telling::listed;
use lamplight_scene::{Lang, Portray, say, word};
use lamplight_sim::Happening;

use crate::Protocol;
use crate::debug_text::{NAME_CHARS_MAX, clipped, shown};
use crate::node::{Node, Verb};

const ACTIONS_MAX: usize = 3;
const CHANGES_MAX: usize = 3;
const RECEIVERS_MAX: usize = 5;

pub(crate) fn step<P: Protocol>(detail: &Detail<Node<P>>, lang: Lang) -> Option<String> {
    let party = detail.party?;
    let node = detail.after.as_ref().filter(|_| !detail.effects.is_empty())?;
    let notes = node.runtime.notes.join(" ");
    let mut text = match &detail.happening {
        Happening::Input { .. } if !notes.is_empty() => return Some(notes),
        Happening::Input { input, .. } => match input.as_ref()? {
            Input::Message { from, message } => {
                say!(
                    lang,
                    "{party} receives {} from {from}.",
                    "{party} 收到 {from} 发来的 {}。",
                    shown(message)
                )
            }
            Input::Request { client, command, .. } => {
                say!(
                    lang,
                    "{party} receives “{}” from {client}.",
                    "{party} 收到 {client} 发来的“{}”。",
                    command.text()
                )
            }
            Input::Timer(timer) => {
                say!(lang, "{party}'s {} timer fires.", "{party} 的 {} 定时器触发。", shown(timer))
            }
            Input::Synced(_) => say!(lang, "{party}'s fsync completes.", "{party} 的 fsync 完成。"),
            Input::Operation(never) => match *never {},
        },
        Happening::Boot => say!(lang, "{party} starts.", "{party} 启动。"),
        _ => say!(lang, "{party} restarts.", "{party} 重启。"),
    };
    let actions = actions(detail, lang).join(word!(lang, " and ", "，"));
    let changes = changes(detail.before.as_ref(), node).join(word!(lang, ", ", "，"));
    text.extend((!actions.is_empty()).then(|| say!(lang, " It {actions}.", "它{actions}。")));
    text.extend((!changes.is_empty()).then(|| say!(lang, " Now {changes}.", "现在 {changes}。")));
    text.extend((!notes.is_empty()).then(|| format!(" {notes}")));
    Some(text)
}

/// A long value is left to the inspector, because its start rarely shows what has changed.
fn changes<P: Protocol>(before: Option<&Node<P>>, after: &Node<P>) -> Vec<String> {
    let before = before.map(Node::field_texts).unwrap_or_default();
    let fields = after.field_texts().into_iter();
    let changed = fields.filter(|field| field.text.len() <= NAME_CHARS_MAX && !before.contains(field));
    changed
        .take(CHANGES_MAX)
        .map(|it| format!("{} = {}", it.name, clipped(&it.text, NAME_CHARS_MAX)))
        .collect()
}

/// The first actions of a step. Consecutive sends of one kind count as one.
fn actions<P: Protocol>(detail: &Detail<Node<P>>, lang: Lang) -> Vec<String> {
    let sent = |body: &EffectBody<Node<P>>| match body {
        EffectBody::Send { to, message } => Some((Node::<P>::message_kind_name(message), *to)),
        _ => None,
    };
    let groups =
        detail.effects.chunk_by(|a, b| sent(&a.body).zip(sent(&b.body)).is_some_and(|(a, b)| a.0 == b.0));
    let texts = groups.filter_map(|group| {
        let first = group.first()?;
        Some(match &first.body {
            EffectBody::Send { message, .. } => {
                let kind = Node::<P>::message_kind_name(message);
                let to = Vec::from_iter(group.iter().filter_map(|it| Some(sent(&it.body)?.1.to_string())));
                match to.len() {
                    ..=RECEIVERS_MAX => {
                        say!(lang, "sends {kind} to {}", "向 {} 发送 {kind}", listed(&to, lang))
                    }
                    count => say!(lang, "sends {count} {kind} messages", "发送 {count} 条 {kind} 消息"),
                }
            }
            EffectBody::Reply { client, answer, .. } => {
                let answer = Node::<P>::answer_text(answer, &lang);
                say!(lang, "responds to {client} with “{answer}”", "向 {client} 返回“{answer}”")
            }
            _ if matches!(first.why.verb, Verb::Writes | Verb::Syncs | Verb::Leads | Verb::Halts) => {
                phrase(first.why.verb, lang).to_owned()
            }
            _ => return None,
        })
    });
    let mut texts = Vec::from_iter(texts);
    texts.dedup();
    texts.truncate(ACTIONS_MAX);
    texts
}

fn phrase(verb: Verb, lang: Lang) -> &'static str {
    match verb {
        Verb::Runs => word!(lang, "handles the event", "处理该事件"),
        Verb::Sends => word!(lang, "sends a message", "发送消息"),
        Verb::Replies => word!(lang, "responds to a client", "响应客户端"),
        Verb::SetsTimer => word!(lang, "sets a timer", "设置定时器"),
        Verb::CancelsTimer => word!(lang, "cancels a timer", "取消定时器"),
        Verb::Writes => word!(lang, "writes to its log", "写入日志"),
        Verb::Syncs => word!(lang, "starts an fsync", "开始 fsync"),
        Verb::Notes => word!(lang, "reaches a milestone", "到达一个关键步骤"),
        Verb::Leads => word!(lang, "becomes the leader", "成为领导者"),
        Verb::Halts => word!(lang, "halts with an error", "因错误而停止"),
    }
}

pub(crate) fn reason(verb: Verb, node: NodeId, lang: Lang) -> String {
    say!(lang, "{node} {}.", "{node} {}。", phrase(verb, lang))
}
