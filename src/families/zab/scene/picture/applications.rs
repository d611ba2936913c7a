//! The applications, with their sessions, watches and requests.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, CardStyle, Label, Text};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Address;

use super::ensemble::Ensemble;
use crate::protocol::{self, Application, EventKind, Reply, Request, WatchEvent, Zab};
use crate::scene::commands;

/// The longest event that fits a narrow card.
const SHORT_EVENT_BYTES: usize = 18;
/// The longest value that fits there beside a watch.
const SHORT_DATA_BYTES: usize = 2;

pub(super) fn cards(ensemble: &Ensemble<'_>, is_wide: bool) -> Vec<Block> {
    let ids: Vec<NodeId> = ensemble.moment.node_ids().skip(ensemble.size().into()).collect();
    let shown = match (ids.len(), is_wide) {
        (0..=2, _) | (3, true) => ids.len(),
        (_, true) => 2,
        (_, false) => 1,
    };
    let mut cards: Vec<Card> = ids.iter().take(shown).map(|id| card(ensemble, *id, is_wide)).collect();
    if let more @ 1.. = ids.len() - shown {
        let title = Label::or(
            say!(ensemble.lang, "{more} more apps", "另 {more} 个应用"),
            say!(ensemble.lang, "{more} more", "另 {more} 个"),
        );
        cards.push(Card::new(ids.iter().skip(shown).map(|id| Address::Node(*id)), title));
    }
    cards.into_iter().map(|card| card.style(CardStyle::Supporting).block()).collect()
}

fn card(ensemble: &Ensemble<'_>, id: NodeId, is_wide: bool) -> Card {
    let lang = ensemble.lang;
    let application = ensemble.moment.cluster.node(id).and_then(Zab::application);
    let (status, tone) =
        application.map_or((Label::default(), Tone::Plain), |application| connection(ensemble, application));
    let card = Card::new([Address::Node(id)], ensemble.name(id)).status(status, tone);
    let request = application.and_then(|application| request(ensemble, id, application));
    let watch = application.and_then(|application| watch(application, lang));
    let blank = || Text::new("");
    if is_wide {
        card.with(request.unwrap_or_else(blank).lines(2)).with(watch.unwrap_or_else(blank).lines(2))
    } else {
        let watch = watch.filter(|_| application.is_none_or(|it| !has_recreated(ensemble, it)));
        let both = application.and_then(|application| read_and_watch(application, lang));
        card.with(both.or(watch).or(request).unwrap_or_else(blank))
    }
}

/// Whether its last request brought back the znode that its last notification reports as deleted.
fn has_recreated(ensemble: &Ensemble<'_>, application: &Application) -> bool {
    let Some((event, done)) = application.notifications().1.zip(application.completions().1) else {
        return false;
    };
    let tree = application.session().server().and_then(|id| ensemble.server(id)?.tree());
    matches!(event.kind, EventKind::NodeDeleted)
        && matches!(&done.request, Request::Create { path, .. } if *path == event.path)
        && done.result.is_ok()
        && tree.is_some_and(|tree| tree.get(&event.path).is_some())
}

/// A short value that it has just read, and its watch, on one line.
fn read_and_watch(application: &Application, lang: Lang) -> Option<Text> {
    let (watch, _) = application.session().watches().next()?;
    let Ok(Reply::Data { data, .. }) = &application.completions().1?.result else { return None };
    let text = say!(lang, "last read “{data}”; watches {}", "上次读到“{data}”；监视 {}", watch.path);
    let short = say!(lang, "read “{data}”; watches", "读到“{data}”；监视中");
    (1..=SHORT_DATA_BYTES).contains(&data.len()).then(|| Text::new(Label::or(text, short)).tone(Tone::Member))
}

fn connection(ensemble: &Ensemble<'_>, application: &Application) -> (Label, Tone) {
    let (lang, session) = (ensemble.lang, application.session());
    match (session.server(), session.id()) {
        (Some(server), _) if ensemble.server(server).is_some_and(|server| ensemble.is_deposed(server)) => {
            let short = say!(lang, "at {server}", "连到 {server}");
            (Label::or(say!(lang, "at old leader {server}", "连到旧领导者 {server}"), short), Tone::Bad)
        }
        (Some(server), id) => (
            Label::or(
                match id {
                    Some(id) => say!(lang, "session {id} at {server}", "会话 {id} 在 {server}"),
                    None => say!(lang, "session at {server}", "会话在 {server}"),
                },
                say!(lang, "at {server}", "连到 {server}"),
            ),
            Tone::Plain,
        ),
        (None, Some(_)) => (word!(lang, "reconnecting", "正在重连").into(), Tone::Contender),
        (None, None) if session.pending() > 0 => {
            (word!(lang, "connecting", "正在连接").into(), Tone::Contender)
        }
        (None, None) => (word!(lang, "no session", "没有会话").into(), Tone::Plain),
    }
}

/// The command that one of its clients waits for, or else its last result.
fn request(ensemble: &Ensemble<'_>, id: NodeId, application: &Application) -> Option<Text> {
    let (lang, cluster) = (ensemble.lang, ensemble.moment.cluster);
    let is_own = |client| Zab::application_of(client, cluster.setup().nodes, ensemble.moment.options()) == id;
    let waiting = cluster
        .clients()
        .iter()
        .filter(|client| is_own(client.id))
        .find_map(|client| client.outstanding.as_ref());
    let last = application.completions().1;
    if let Some(waiting) = waiting.filter(|_| application.session().pending() > 0) {
        let command = protocol::Label::from(&waiting.command);
        return Some(Text::new(Label::or(
            say!(lang, "waiting: {command}", "等待：{command}"),
            word!(lang, "waiting", "等待中"),
        )));
    }
    let done = last?;
    let command = protocol::Label::from(&done.request);
    let result = match &done.result {
        Ok(Reply::Data { data, .. }) if data.is_empty() => {
            let text = say!(lang, "last request: {command}", "上次请求：{command}");
            return Some(Text::new(Label::or(text, word!(lang, "request done", "请求已完成"))));
        }
        Ok(Reply::Data { data, .. }) => format!("“{data}”"),
        result => commands::result_text(result, lang),
    };
    let (short, tone) = match done.result {
        Ok(_) => (word!(lang, "request done", "请求已完成"), Tone::Plain),
        Err(_) => (word!(lang, "request failed", "请求失败"), Tone::Bad),
    };
    Some(Text::new(Label::or(format!("{command} → {result}"), short)).tone(tone))
}

/// A watch that is set, or else the last one that fired.
fn watch(application: &Application, lang: Lang) -> Option<Text> {
    if let Some((watch, _)) = application.session().watches().next() {
        let text = say!(lang, "watches {} for a change", "监视 {} 的变更", watch.path);
        return Some(Text::new(Label::or(text, word!(lang, "has a watch", "设有监视"))).tone(Tone::Member));
    }
    let event = event_text(application.notifications().1?, lang);
    let text = say!(lang, "was notified: {event}", "收到通知：{event}");
    let short =
        if event.len() <= SHORT_EVENT_BYTES { event } else { say!(lang, "was notified", "收到通知") };
    Some(Text::new(Label::or(text, short)).tone(Tone::Member))
}

pub(super) fn event_text(event: &WatchEvent, lang: Lang) -> String {
    let path = crate::scene::tree::shorten(&event.path);
    match event.kind {
        EventKind::NodeCreated => say!(lang, "{path} created", "{path} 已创建"),
        EventKind::NodeDeleted => say!(lang, "{path} deleted", "{path} 已删除"),
        EventKind::NodeDataChanged => say!(lang, "{path} changed", "{path} 已改变"),
        EventKind::NodeChildrenChanged => say!(lang, "children of {path}", "{path} 的子节点"),
    }
}
