//! Narrates a step from the program's logs, or else from its input, its actions and the fields that changed.

use lamplight_protocol::{ClientId, Input, NodeId};
use lamplight_scene::detail::Detail;
use lamplight_scene::names::Names;
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Happening;

use super::NAME_CHARS_MAX;
use crate::body::Body;
use crate::guest::chain::Entry;
use crate::guest::output::{Action, Rpc};
use crate::node::{Foreign, Message, Reason, Verb};
use crate::tape::WAKE;
use crate::text::{self, clipped};

const LOG_CHARS_MAX: usize = 300;
const MESSAGE_CHARS_MAX: usize = 80;
const CHANGES_MAX: usize = 4;
const ACTIONS_MAX: usize = 5;
pub(super) const ITEMS_MAX: usize = 4;
/// How many of a node's steps are searched for the request of a reply.
const REQUEST_STEPS_MAX: usize = 500;

/// The node after the step, if its program ran in it.
pub(super) fn ran(detail: &Detail<Foreign>) -> Option<&Foreign> {
    detail.after.as_ref().filter(|_| !detail.effects.is_empty())
}

/// In the words of its pill.
pub(super) fn message(Message { figure, body, .. }: &Message, lang: Lang) -> String {
    if figure.is_drawn() { super::cards::values::pill(figure, body, lang).text() } else { body.summary() }
}

pub(super) fn step(detail: &Detail<Foreign>, names: &dyn Names) -> Option<String> {
    let lang = names.lang();
    let party = names.of(detail.party?.node()?);
    let node = ran(detail)?;
    // The monitor reports only a run's first violation, so a later error in the source is told here.
    let is_unreported = detail.violation.is_none() && node.error.as_ref().is_some_and(|it| it.line > 0);
    if let Some(error) = node.error.as_ref().filter(|_| node.is_off_tape() || is_unreported) {
        return Some(error.sentence(&party, lang));
    }
    let logs = node
        .entry
        .output
        .actions
        .iter()
        .filter_map(|(_, it)| if let Action::Log { text } = it { Some(text.as_str()) } else { None });
    let logs = clipped(&Vec::from_iter(logs).join(" · "), LOG_CHARS_MAX);
    match detail.happening {
        // The picture shows the rest, without the names and lines of the source.
        _ if logs.is_empty() && node.entry.figure.is_drawn() => input(detail, names),
        _ if logs.is_empty() => account(detail, names),
        Happening::Input { .. } => Some(say!(lang, "{party}: “{logs}”", "{party}：“{logs}”")),
        _ => Some(format!("{} “{logs}”", account(detail, names)?)),
    }
}

/// A step's input, its actions and the fields that changed.
pub(super) fn account(detail: &Detail<Foreign>, names: &dyn Names) -> Option<String> {
    let lang = names.lang();
    let node = ran(detail)?;
    let comma = word!(lang, ", ", "，");
    let actions = actions(node, names).join(comma);
    let changes = changes(node).join(comma);
    let sentences = [
        (!actions.is_empty()).then(|| say!(lang, " It {actions}.", "它{actions}。")),
        (!changes.is_empty()).then(|| say!(lang, " Now {changes}.", "现在 {changes}。")),
    ];
    Some(input(detail, names)? + &String::from_iter(sentences.into_iter().flatten()))
}

/// The request that a reply answers, if the node has sent it since it last started.
fn request_of(reply: &Body, entry: &Entry) -> Option<Body> {
    let id = reply.in_reply_to().filter(|_| !entry.figure.is_drawn())?;
    let digits = id.to_string();
    let earlier = entry.ancestry().skip(1).take(REQUEST_STEPS_MAX);
    earlier.flat_map(|it| &it.output.actions).find_map(|(_, action)| match action {
        Action::Send { body, .. } if body.contains(&digits) => {
            Some(Body(body.clone())).filter(|it| it.msg_id() == Some(id))
        }
        _ => None,
    })
}

fn input(detail: &Detail<Foreign>, names: &dyn Names) -> Option<String> {
    let lang = names.lang();
    let party = names.of(detail.party?.node()?);
    let node = ran(detail)?;
    Some(match &detail.happening {
        Happening::Input { input, .. } => match input.as_ref()? {
            Input::Message { from, message } => say!(
                lang,
                "{party} receives “{0}” from {1}{2}.",
                "{party} 收到 {1} 发来的“{0}”{2}。",
                clipped(&self::message(message, lang), MESSAGE_CHARS_MAX),
                names.of(*from),
                request_of(&message.body, &node.entry)
                    .map(|it| say!(
                        lang,
                        ", in reply to “{}”",
                        "，这是对“{}”的回复",
                        clipped(&it.summary(), MESSAGE_CHARS_MAX)
                    ))
                    .unwrap_or_default()
            ),
            Input::Request { client, command, .. } => say!(
                lang,
                "{party} receives {client}'s {}.",
                "{party} 收到 {client} 的 {} 请求。",
                node.entry.figure.label(&command.kind(), lang)
            ),
            Input::Synced(_) => say!(lang, "{party}'s sync completes.", "{party} 的 sync 完成。"),
            Input::Timer(WAKE) => {
                say!(lang, "{party} acts without a new message.", "{party} 在没有新消息时自行运行。")
            }
            _ => timeout(&party, &node.entry, lang),
        },
        Happening::Boot => say!(lang, "{party} starts.", "{party} 启动。"),
        _ => say!(lang, "{party} restarts.", "{party} 重启。"),
    })
}

fn timeout(node: &str, entry: &Entry, lang: Lang) -> String {
    let timer = entry.output.timer.as_ref();
    let line = at_line(timer.filter(|_| !entry.figure.is_drawn()).map_or(0, |timer| timer.line), lang);
    match timer.and_then(|timer| timer.rpc.as_ref()) {
        Some(Rpc { dest, kind }) => {
            let [dest, kind] = [dest, kind].map(|text| entry.figure.label(text, lang));
            say!(
                lang,
                "{node}'s {kind} RPC to {dest} times out{line}.",
                "{node} 发往 {dest} 的 {kind} RPC 超时{line}。"
            )
        }
        None => say!(lang, "{node}'s timer{line} fires.", "{node} 的定时器{line}触发。"),
    }
}

fn changes(node: &Foreign) -> Vec<String> {
    let before = node.entry.previous_view();
    let changed =
        node.view().0.iter().filter(|(name, shown)| before.and_then(|it| it.get(name)) != Some(shown));
    changed
        .take(CHANGES_MAX)
        .map(|(name, shown)| format!("{} = {}", clipped(name, NAME_CHARS_MAX), shown.text(ITEMS_MAX)))
        .collect()
}

/// The first actions of a step. Sends of one type from one line count as one.
fn actions(node: &Foreign, names: &dyn Names) -> Vec<String> {
    let (all, lang) = (&node.entry.output.actions, names.lang());
    let mut told = Vec::new();
    for (line, action) in all {
        let text = match action {
            Action::Send { kind, .. } => {
                let receivers = all.iter().filter_map(|other| match other {
                    (at, Action::Send { node, kind: other, .. }) if (at, other) == (line, kind) => {
                        Some(names.of(NodeId(*node)))
                    }
                    _ => None,
                });
                let receivers = Vec::from_iter(std::collections::BTreeSet::from_iter(receivers))
                    .join(word!(lang, ", ", "、"));
                say!(lang, "sends {} to {receivers}", "向 {receivers} 发送 {}", clipped(kind, NAME_CHARS_MAX))
            }
            Action::Reply { client, body, .. } => say!(
                lang,
                "responds to {} with “{}”",
                "向 {} 返回“{}”",
                ClientId(*client),
                Body(body.clone()).text()
            ),
            Action::Append { record } => say!(lang, "appends {}", "追加记录 {}", text::record(record)),
            Action::Rewrite { .. } => say!(lang, "replaces its records", "替换全部记录"),
            Action::Sync { .. } => say!(lang, "starts a sync", "开始 sync"),
            Action::Timer { .. } | Action::Cancel { .. } | Action::Log { .. } => continue,
        } + &at_line(*line, lang);
        if !told.contains(&text) {
            told.push(text);
        }
        if told.len() == ACTIONS_MAX {
            break;
        }
    }
    told
}

fn at_line(line: u32, lang: Lang) -> String {
    if line == 0 { String::new() } else { say!(lang, " (line {line})", "（第 {line} 行）") }
}

pub(super) fn reason(why: Reason, node: &str, lang: Lang) -> String {
    let what = match why.verb {
        Verb::Runs => word!(lang, "runs the program", "运行程序"),
        Verb::Sends => word!(lang, "sends a message", "发送消息"),
        Verb::Replies => word!(lang, "responds to a client", "响应客户端"),
        Verb::SetsTimer => word!(lang, "sets a timer", "设置定时器"),
        Verb::CancelsTimer => word!(lang, "cancels a timer", "取消定时器"),
        Verb::Appends => word!(lang, "appends a record", "追加一条记录"),
        Verb::Rewrites => word!(lang, "replaces its records", "替换全部记录"),
        Verb::Syncs => word!(lang, "starts a sync", "开始 sync"),
        Verb::Logs => word!(lang, "logs a line", "输出一行日志"),
        Verb::ChangesState => word!(lang, "changes its state", "改变状态"),
        Verb::ChangesRole => word!(lang, "changes its role", "改变角色"),
        Verb::Halts => word!(lang, "halts with an error", "因错误而停止"),
    };
    say!(lang, "{node} {what}{}.", "{node} {what}{}。", at_line(why.line, lang))
}
