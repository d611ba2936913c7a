//! The requests for the key on the ring: which client waits, and which node coordinates.

use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Card, CardStyle, Label, Text};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::walk::Walk;
use crate::protocol::store::{Dynamo, Message, Place, Siblings};
use crate::scene::command_text;

/// How far the first request for the key has come at its coordinator.
pub(super) fn progress(walk: &Walk<'_>) -> Text {
    let lang = walk.moment.lang;
    let running = walk.moment.cluster.nodes().iter().flatten();
    let open = running.flat_map(|node| node.requests().map(|(request, writes)| (node.id(), request, writes)));
    let for_key = open.filter(|(_, request, _)| request.place == *walk.place);
    let is_receiving = |node| {
        let is_response =
            |message: &Message| matches!(message, Message::ReadAnswer { .. } | Message::WriteAnswer { .. });
        walk.moment.in_flight().any(|(_, to, message)| to == node && is_response(message))
    };
    // A write that was acknowledged can wait long for its last replica, and must not hide the other requests.
    let first = for_key
        .min_by_key(|(node, request, writes)| (*writes && request.is_answered(), !is_receiving(*node)));
    let Some((node, request, writes)) = first else {
        return Text::new("");
    };
    let responses = || request.slots.iter().filter_map(|slot| slot.answer.as_ref());
    let seen = responses().fold(Siblings::default(), |all, siblings| all.merge(siblings));
    let misses_latest = walk.copies.latest.iter().any(|version| !seen.include(&version.dot));
    if request.is_answered() && !writes && misses_latest {
        let short =
            say!(lang, "{node} answered a read without the latest value", "{node} 响应的读取不含最新的值");
        // With different responses, some may have arrived after the answer.
        let only = seen.iter().next().filter(|_| seen.len() == 1 && responses().all(|other| *other == seen));
        let text = only.map_or_else(
            || short.clone(),
            |version| {
                say!(
                    lang,
                    "{node} answered a read with stale “{}”",
                    "{node} 用过时的“{}”响应了读取",
                    walk.name(version)
                )
            },
        );
        return Text::new(Label::or(text, short)).tone(Tone::Bad);
    }
    let kind = if writes { word!(lang, "write", "写入") } else { word!(lang, "read", "读取") };
    let (count, asked) = (responses().count(), request.slots.len());
    let text = match request.is_answered() {
        true => say!(
            lang,
            "{node} completed a {kind}; {count} of {asked} responded",
            "{node} 已完成{kind}；{count} / {asked} 已响应"
        ),
        false => say!(
            lang,
            "{node} coordinates a {kind}; {count} of {asked} responded",
            "{node} 正在协调{kind}；{count} / {asked} 已响应"
        ),
    };
    // The messages on the ring may be for other keys.
    Text::new(Label::or(say!(lang, "Key {}: {text}", "键 {}：{text}", walk.place.key), text))
}

/// One card for all clients. Only a request for the key at `place` is spelled out.
pub(super) fn clients(moment: &Moment<'_, Dynamo>, place: &Place) -> Option<Block> {
    let (clients, lang) = (moment.cluster.clients(), moment.lang);
    let waiting =
        || clients.iter().filter_map(|client| Some((client.id, &client.outstanding.as_ref()?.command)));
    let status = match (waiting().find(|(_, command)| *command.key() == place.key), waiting().count()) {
        (Some((id, command)), _) => Label::or(
            format!("{id}: {}", command_text(command)),
            say!(lang, "{id} is waiting", "{id} 在等待"),
        ),
        (None, 0) => word!(lang, "none is waiting", "都没有在等待").into(),
        (None, count) => say!(lang, "{count} waiting on other keys", "{count} 个在等待其他键").into(),
    };
    let card =
        Card::new(clients.iter().map(|client| Address::Client(client.id)), word!(lang, "clients", "客户端"));
    (!clients.is_empty()).then(|| card.status(status, Tone::Plain).style(CardStyle::Supporting).block())
}
