//! The applications, with their sessions, watches and requests.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, CardStyle, Content, Fill, Label, Slots, Tile};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Address;

use super::ensemble::Ensemble;
use super::servers::assignment;
use crate::describe::result_text;
use crate::protocol::{self, Application, EventKind, Reply, WatchEvent, Zab};

/// With more applications, the last card stands for the rest.
const CARDS_MAX: usize = 2;

pub(super) fn cards(ensemble: &Ensemble<'_>) -> Vec<Block> {
    let ids: Vec<NodeId> = ensemble.moment.node_ids().skip(ensemble.size().into()).collect();
    let shown = if ids.len() > CARDS_MAX { CARDS_MAX - 1 } else { ids.len() };
    let mut cards: Vec<Card> = ids.iter().take(shown).map(|id| card(ensemble, *id)).collect();
    if let more @ 1.. = ids.len() - shown {
        let title =
            Label::or(say!(ensemble.lang, "{more} more apps", "另 {more} 个应用"), format!("+{more}"));
        cards.push(Card::new(ids.iter().skip(shown).map(|id| Address::Node(*id)), title));
    }
    cards.into_iter().map(|card| card.style(CardStyle::Supporting).block()).collect()
}

pub(super) fn connections(ensemble: &Ensemble<'_>) -> Vec<(Address, Address)> {
    let applications = ensemble.applications().take(CARDS_MAX);
    applications
        .filter_map(|(id, it)| Some((Address::Node(id), Address::Node(it.session().server()?))))
        .collect()
}

fn card(ensemble: &Ensemble<'_>, id: NodeId) -> Card {
    let application = ensemble.moment.cluster.node(id).and_then(Zab::application);
    let status = application.map(|it| session(it, ensemble.lang)).unwrap_or_default();
    let request = Content::from(application.and_then(|it| request(ensemble, id, it)));
    let watch = application.and_then(|it| watch(it, ensemble.lang)).map(Content::Tile);
    let slots = Slots::new(124, std::iter::once(request).chain(watch).map(Into::into));
    let card = Card::new([Address::Node(id)], ensemble.name(id))
        .with(ensemble.moment.part("requests", slots.block()));
    if ensemble.moment.shows("sessions") {
        card.status(status, Tone::Plain)
    } else if ensemble.moment.is_chosen("sessions") {
        card.status("", Tone::Plain)
    } else {
        card
    }
}

fn session(application: &Application, lang: Lang) -> String {
    match application.session().id() {
        Some(id) => say!(lang, "session {id}", "会话 {id}"),
        None if application.session().pending() > 0 => say!(lang, "connecting", "正在连接"),
        None => say!(lang, "no session", "没有会话"),
    }
}

/// The command that one of its clients waits for, or else its last result.
fn request(ensemble: &Ensemble<'_>, id: NodeId, application: &Application) -> Option<Tile> {
    let cluster = ensemble.moment.cluster;
    let is_own = |client| Zab::application_of(client, cluster.setup().nodes, ensemble.moment.options()) == id;
    let waiting = cluster
        .clients()
        .iter()
        .filter(|client| is_own(client.id))
        .find_map(|client| client.outstanding.as_ref());
    if let Some(waiting) = waiting.filter(|_| application.session().pending() > 0) {
        return Some(Tile::new(
            protocol::Label::from(&waiting.command).as_str(),
            Fill::Outlined,
            Tone::Plain,
        ));
    }
    let done = application.completions().1?;
    let command = protocol::Label::from(&done.request);
    let result = result_text(&done.result, ensemble.lang);
    let (text, tone) = match (&done.result, done.request.path()) {
        (Ok(Reply::Data { data, .. }), Some(path)) => (assignment(path, data).into(), Tone::Plain),
        (Ok(_), _) => (Label::or(format!("{command} ✓"), "✓"), Tone::Plain),
        (Err(_), _) => (Label::or(&result, word!(ensemble.lang, "error", "出错")), Tone::Bad),
    };
    Some(Tile::new(text, Fill::Filled, tone).hint(format!("{command} → {result}")))
}

/// A watch that is set, or else the last one that fired.
fn watch(application: &Application, lang: Lang) -> Option<Tile> {
    if let Some((watch, _)) = application.session().watches().next() {
        let text = Label::or(say!(lang, "watch {}", "监视 {}", watch.path), word!(lang, "watch", "监视"));
        return Some(Tile::new(text, Fill::Solid, Tone::Member));
    }
    let event = event_text(application.notifications().1?, lang);
    Some(Tile::new(word!(lang, "notified", "已通知"), Fill::Filled, Tone::Member).hint(event))
}

pub(super) fn event_text(event: &WatchEvent, lang: Lang) -> String {
    let path = crate::scene::znodes::shorten(&event.path);
    match event.kind {
        EventKind::NodeCreated => say!(lang, "{path} created", "{path} 已创建"),
        EventKind::NodeDeleted => say!(lang, "{path} deleted", "{path} 已删除"),
        EventKind::NodeDataChanged => say!(lang, "{path} changed", "{path} 已改变"),
        EventKind::NodeChildrenChanged => say!(lang, "children of {path}", "{path} 的子节点"),
    }
}
