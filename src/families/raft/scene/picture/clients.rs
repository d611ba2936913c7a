//! The clients beside the ring.

use lamplight_protocol::RequestId;
use lamplight_protocol::key_value::Command;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, CardStyle, Label, Part, Text};
use lamplight_scene::{key_value, say};
use lamplight_sim::client::Client;
use lamplight_sim::{Address, Intervention};

use super::situation::Situation;
use crate::Server;

const CARDS_MAX: usize = 3;

/// The column is empty until a client has something to do, so that the ring does not move when one does.
pub(super) fn column(now: &Situation<'_>, is_wide: bool) -> Block {
    let (cluster, lang) = (now.moment.cluster, now.lang);
    let clients = cluster.clients();
    let is_used = cluster.workload().is_some()
        || clients.iter().any(|client| client.issued > 0 || !client.waiting.is_empty())
        || cluster.setup().script.iter().any(|scripted| matches!(scripted.act, Intervention::Command { .. }));
    if !is_used || clients.is_empty() {
        return Part::Space.into();
    }
    let shown = if clients.len() > CARDS_MAX { CARDS_MAX - 1 } else { clients.len() };
    let mut cards: Vec<Card> = clients.iter().take(shown).map(|client| card(now, client, is_wide)).collect();
    if let more @ 1.. = clients.len() - shown {
        let title = Label::or(say!(lang, "{more} more clients", "另 {more} 个客户端"), format!("+{more}"));
        let card = Card::new(clients.iter().skip(shown).map(|client| Address::Client(client.id)), title);
        cards.push(if is_wide { card } else { card.status(say!(lang, "more", "客户端"), Tone::Plain) });
    }
    Block::column(cards.into_iter().map(|card| card.style(CardStyle::Supporting).block()).collect())
}

fn card(now: &Situation<'_>, client: &Client<Server>, is_wide: bool) -> Card {
    let (lang, id) = (now.lang, client.id);
    let card = Card::new([Address::Client(id)], id.to_string());
    if !is_wide {
        return card.status(say!(lang, "client", "客户端"), Tone::Plain);
    }
    let text = match &client.outstanding {
        Some(request) => {
            let (command, attempts) = (command_text(&request.command), request.attempts);
            let waits = say!(lang, "waiting", "等待中");
            match attempts {
                0 | 1 => Label::or(say!(lang, "waiting: {command}", "等待：{command}"), waits),
                _ => Label::or(
                    say!(lang, "{command}, attempt {attempts}", "{command}，第 {attempts} 次"),
                    waits,
                ),
            }
        }
        None => {
            let answered = say!(lang, "{} answered", "已响应 {} 个", client.done);
            // Only a write leaves its result in the session.
            let result =
                now.leader().and_then(|leader| leader.store().remembered(id, RequestId(client.issued)));
            match result.map(|outcome| key_value::outcome_text(outcome, lang)) {
                Some(result) => Label::or(say!(lang, "last write: {result}", "上次写入：{result}"), answered),
                None => answered.into(),
            }
        }
    };
    Card { title: say!(lang, "client {id}", "客户端 {id}").into(), ..card }.with(Text::new(text).lines(3))
}

/// Quotes a written value, which could otherwise read as English. A generated value means nothing, so it is left out.
pub(super) fn command_text(command: &Command) -> String {
    match command {
        Command::Put { key, value } if is_generated(value) => format!("put {key}"),
        Command::Put { key, value } => format!("put {key} = “{value}”"),
        Command::CompareAndSet { key, value, .. } if is_generated(value) => format!("update {key}"),
        Command::CompareAndSet { key, value, .. } => format!("update {key} to “{value}”"),
        _ => key_value::command_text(command),
    }
}

/// Whether a value has the form that [`Command::random`] gives it, such as `c1.8500`.
fn is_generated(value: &str) -> bool {
    let numbers = value.strip_prefix('c').and_then(|rest| rest.split_once('.'));
    numbers.is_some_and(|(client, random)| client.parse::<u16>().is_ok() && random.parse::<u16>().is_ok())
}
