//! A client's card: what it waits for, or what it got.

use lamplight_protocol::ClientId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, CardStyle, Content, Fill, Label, Slots, Tile};
use lamplight_scene::playback::traffic::TokenLabel;
use lamplight_scene::word;
use lamplight_sim::Address;

use super::values::{pill, settled};
use super::{CARD_WIDTH, Scene};
use crate::body::Answer;
use crate::node::monitor::exchanges::Exchange;

pub(super) fn card(scene: &Scene, id: ClientId) -> Block {
    let name = scene.name(id);
    let last = scene.exchanges.latest.iter().rfind(|it| it.client == id);
    let (status, tone, content) = match last.map(|it| state(scene, it)) {
        Some((status, tone, tile)) => (status, tone, Content::Tile(tile)),
        None => ("", Tone::Plain, Content::Empty),
    };
    let title = Label::or(format!("{name} {status}").trim_end(), name);
    let card = Card::new([Address::Client(id)], title).style(CardStyle::Supporting);
    Card { tone, ..card }.with(Slots::new(CARD_WIDTH, [content.into()])).block()
}

fn state(scene: &Scene, exchange: &Exchange) -> (&'static str, Tone, Tile) {
    let lang = scene.lang;
    let request = pill(scene.figure, &exchange.command, lang);
    let open = |tone| Tile::new(label(&request), Fill::Outlined, tone);
    let mut response = match &exchange.answered {
        None => return (word!(lang, "waits", "等待中"), Tone::Plain, open(request.tone)),
        Some((_, Answer::Timeout)) => return (word!(lang, "gave up", "已超时"), Tone::Bad, open(Tone::Bad)),
        Some((_, Answer::Response(body))) => pill(scene.figure, body, lang),
    };
    if exchange.has_failed() {
        return (word!(lang, "failed", "请求失败"), Tone::Bad, open(Tone::Bad));
    }
    // A bare acknowledgment is about the request's value.
    if response.face.is_empty() {
        response = TokenLabel { name: response.name, ..request };
        return ("", Tone::Plain, settled(label(&response), response.tone));
    }
    if scene.store.as_ref().is_some_and(|store| store.missed_by(exchange).is_some()) {
        return (word!(lang, "✗ stale", "读到旧值"), Tone::Bad, settled(label(&response), response.tone));
    }
    (word!(lang, "got", "收到"), Tone::Plain, settled(label(&response), response.tone))
}

fn label(pill: &TokenLabel) -> Label {
    Label::or(pill.text(), if pill.face.is_empty() { &pill.name } else { &pill.face })
}
